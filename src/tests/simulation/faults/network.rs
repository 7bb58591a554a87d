//! The network without nodes: the events that follow from each sequence of calls in `network.txt`.

use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::{Kind, NodeId, Packet};
use crate::network::{
    Flight, Latency, LinkSelector, LinkSetting, Network, NetworkEvent, OutgoingMessage, Ratio,
};

type Wire = Network<String>;

const PORTS: [NodeId; 4] = [NodeId(81), NodeId(82), NodeId(83), NodeId(84)];
const PACKET: Packet = Packet::Request(Kind::RUMOR, "GET /peers");

/// Describes an event: `100ms #3 81->82 arrived`.
fn describe(network: &Wire, event: &NetworkEvent<String>) -> String {
    let now = network.now();
    let (flight, fate) = match event {
        NetworkEvent::Arrived(flight) => (flight, "arrived"),
        NetworkEvent::StandsInLine(flight) => (flight, "in line"),
        NetworkEvent::Waits(flight) => (flight, "waits"),
        NetworkEvent::Lost(flight) => (flight, "lost"),
        NetworkEvent::Cut(flight) => (flight, "cut"),
        NetworkEvent::Dead(flight) => (flight, "dead"),
        NetworkEvent::Dropped(flight) => (flight, "dropped"),
        NetworkEvent::Woken(node, what) => return format!("{now} {} woken: {what}", node.0),
    };
    let from = flight.from.map_or("hand".to_owned(), |id| id.0.to_string());
    format!("{now} #{} {from}->{} {fate}", flight.number, flight.to.0)
}

/// Describes the clock, the messages in flight with their progress in ppm, and the counters.
fn state(network: &Wire) -> String {
    let now = network.now();
    let tally = network.tally();
    let next = network.next_at().map_or("-".into(), |at| at.to_string());
    let progress = |flight: &Flight| (flight.number, flight.progress_ppm(now));
    let mut flights: Vec<_> = network.flights_unsorted().map(progress).collect();
    flights.sort_unstable();
    let waiting = PORTS.map(|id| network.waiting(id));
    format!("now {now}, next {next}, in flight {flights:?}, waiting {waiting:?}\n{tally:?}")
}

/// Makes one call, and adds its results to the log.
fn call(network: &mut Wire, line: &str, log: &mut Vec<String>) {
    let id = |word: &str| NodeId(word.parse().expect(line));
    let span = |word| Span::parse(word).expect(line);
    let instant = |word| SimTime::ZERO + span(word);
    let message = |from, to| OutgoingMessage {
        parent: 0,
        from: id(from),
        to: id(to),
        packet: PACKET,
        bytes: 100,
        hops: 1,
    };
    let mut run = |network: &mut Wire, deadline, most| {
        for _ in 0..most {
            let Some(event) = network.next(deadline, |_, _| {}) else {
                break;
            };
            log.push(describe(network, &event));
            assert!(network.is_conserved(), "{log:?}");
        }
    };
    match line.split(' ').collect::<Vec<_>>()[..] {
        ["step"] => run(network, SimTime::MAX, 1),
        ["run"] => run(network, SimTime::MAX, u32::MAX),
        ["run", deadline] => run(network, instant(deadline), u32::MAX),
        ["at", time] => network.advance_to(instant(time)),
        ["past", time] => network.advance_past(instant(time)),
        ["look"] => log.push(state(network)),
        ["send", from, to] => assert!(network.send(message(from, to)).is_empty(), "{line}"),
        ["hand", to] => {
            let event = network.inject(id(to), PACKET, 10);
            log.push(describe(network, &event));
        }
        ["wake", node, after, what] => network.wake(id(node), span(after), what.to_owned()),
        ["open", node] => network.open(id(node)),
        ["close", node] => {
            let lost = network.close(id(node)).into_iter();
            log.extend(lost.map(|flight| format!("#{} had waited", flight.number)));
        }
        ["pause", node] => network.pause(id(node)),
        ["resume", node] => network.resume(id(node)),
        ["latency", time] => {
            let latency = LinkSetting::Latency(Some(Latency::Constant(span(time))));
            let now = network.now();
            network.links.set(LinkSelector::Everywhere, latency, now);
        }
        ["loss", "100%"] => network.links.loss = Ratio::ALL.into(),
        ["loss", "0%"] => network.links.loss = Ratio::NONE.into(),
        ["duplicate", "100%"] => network.links.duplicate = Ratio::ALL,
        ["cut", from, to] => network.links.cuts.cut(id(from), id(to)),
        ["isolate", node] => network.links.cuts.isolate(id(node)),
        ["partition", node] => network.links.cuts.partition(&[vec![id(node)]]),
        ["heal"] => network.links.cuts.heal(),
        ["hold", from, to] => network.hold(id(from), id(to)),
        ["release", from, to] => network.release(id(from), id(to)),
        ["message", number, ref action @ ..] => {
            let (found, _) = network.find(number.parse().expect(line)).expect(line);
            match action {
                ["drop"] => log.push(format!("#{} dropped", network.drop_one(found).number)),
                ["deliver"] => {
                    let event = network.deliver(found);
                    log.push(describe(network, &event));
                }
                ["delay", time] => network.delay(found, span(time)),
                ["duplicate"] => assert_eq!(network.duplicate(found).len(), 1, "{line}"),
                ["hold"] => network.hold_one(found, true),
                ["release"] => network.release_one(found),
                ["to", to] => log.push(format!("was for {}", network.redirect(found, id(to)).0)),
                _ => panic!("{line} is no action"),
            }
        }
        _ => panic!("{line} is no call"),
    }
    assert!(network.is_conserved(), "after {line}");
}

#[test]
fn calls_cause_the_events_in_the_table() {
    crate::tests::cases::check("src/tests/simulation/faults/network.txt", |calls| {
        let mut network = Network::new(Seed(7));
        PORTS.into_iter().for_each(|id| network.open(id));
        let mut log = Vec::new();
        for line in calls.split("; ") {
            call(&mut network, line, &mut log);
        }
        log.join("\n")
    });
}
