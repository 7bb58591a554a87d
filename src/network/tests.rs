//! The internals and the statistics of the network. Its events after a few calls are in `src/tests/simulation/faults/network.txt`.

use super::accounting::PortTally;
use super::*;
use crate::base::rng::{Purpose, Stream};
use crate::base::time::Span;
use crate::message::Packet;
use crate::protocol::packets::{LIST, REQUEST};

impl<W: Clone> Network<W> {
    /// Returns whether every message is accounted for and the counters match the messages in flight. Linear time.
    pub(crate) fn is_conserved(&self) -> bool {
        let bytes = self
            .flights_unsorted()
            .map(|flight| u64::from(flight.bytes));
        let found = Amount {
            messages: self.flights_unsorted().count() as u64,
            bytes: bytes.sum(),
        };
        let mut sum = Account::default();
        let mut is_balanced = self.ledger.is_balanced();
        let links = self.accounts().map(|(_, _, account)| account);
        let others = self.other_accounts().map(|(_, out, _)| out);
        for account in links.chain(others) {
            is_balanced &= account.is_balanced();
            sum += account;
        }
        let tally = self.tally();
        is_balanced
            && found == self.ledger.in_flight()
            && found == sum.in_flight
            && tally.sent == sum.sent.messages
            && tally.delivered == sum.delivered.messages
            && self.tally_of_bytes().delivered == sum.delivered.bytes
    }
}

const A: NodeId = NodeId(81);
const B: NodeId = NodeId(82);
const C: NodeId = NodeId(83);
const D: NodeId = NodeId(84);
const STRANGER: NodeId = NodeId(NodeId::FIRST_STRANGER);

const SECOND: Span = Span::from_secs(1);

type Wire = Network<&'static str>;

/// Returns a network with open ports A to D, a latency of 100 ms and no loss.
fn network() -> Wire {
    let mut network = Network::new(Seed(7));
    [A, B, C, D].into_iter().for_each(|id| network.open(id));
    network
}

fn message(from: NodeId, to: NodeId) -> OutgoingMessage {
    OutgoingMessage {
        parent: 0,
        from,
        to,
        packet: REQUEST,
        bytes: 100,
        hops: 1,
    }
}

/// Sends a message, and expects no side effects.
fn send(network: &mut Wire, from: NodeId, to: NodeId) {
    let outcomes = network.send(message(from, to));
    let is_dropped = |outcome: &SendOutcome| matches!(outcome, SendOutcome::Dropped(_));
    assert!(!outcomes.iter().any(is_dropped), "{outcomes:?}");
}

/// Returns a network with a latency of 20 to 200 ms and a loss of 30%.
fn unreliable() -> Wire {
    let mut network = network();
    let min = Span::from_millis(20);
    let max = Span::from_millis(200);
    let latency = LinkSetting::Latency(Some(Latency::Uniform { min, max }));
    network.links.set(LinkSelector::Everywhere, latency, at(0));
    network.links.loss = Ratio::from_ppm(300_000).into();
    network
}

fn at(micros: u64) -> SimTime {
    SimTime::from_micros(micros)
}

/// Describes an event: `#3 81->82 arrived`.
fn describe(event: &NetworkEvent<&'static str>) -> String {
    let flight = |flight: &Flight, fate: &str| {
        let from = flight.from.map_or("hand".to_owned(), |id| id.0.to_string());
        format!("#{} {from}->{} {fate}", flight.number, flight.to.0)
    };
    match event {
        NetworkEvent::Arrived(f) => flight(f, "arrived"),
        NetworkEvent::StandsInLine(flight) => format!("{} in line", flight.number),
        NetworkEvent::Waits(f) => flight(f, "waits"),
        NetworkEvent::Lost(f) => flight(f, "lost"),
        NetworkEvent::Cut(f) => flight(f, "cut"),
        NetworkEvent::Dead(f) => flight(f, "dead"),
        NetworkEvent::Dropped(f) => flight(f, "dropped"),
        NetworkEvent::Woken(node, what) => format!("{} woken: {what}", node.0),
    }
}

/// Describes all events up to `deadline`, each with its time, and checks after each that every message is accounted
/// for.
fn log_until(network: &mut Wire, deadline: SimTime) -> Vec<String> {
    let mut log = Vec::new();
    while let Some(event) = network.next(deadline, |_, _| {}) {
        log.push(format!("{} {}", network.now(), describe(&event)));
        assert!(network.is_conserved(), "{:?} at {log:?}", network.tally());
    }
    log
}

fn log(network: &mut Wire) -> Vec<String> {
    log_until(network, SimTime::MAX)
}

#[test]
fn a_message_knows_its_number_its_parent_and_its_times() {
    let mut network = network();
    network.advance_to(at(1_000_000));
    send(&mut network, A, B);
    network.send(OutgoingMessage {
        parent: 1,
        hops: 5,
        ..message(B, C)
    });
    network.next(SimTime::MAX, |_, _| {});
    let Some(NetworkEvent::Arrived(flight)) = network.next(SimTime::MAX, |_, _| {}) else {
        panic!("it did not arrive");
    };
    assert_eq!((flight.number, flight.parent, flight.hops), (2, 1, 5));
    assert_eq!((flight.from, flight.to), (Some(B), C));
    assert_eq!(flight.sent_at, at(1_000_000));
    assert_eq!(flight.arrives_at, at(1_100_000));
    assert_eq!(flight.ends_at(), flight.arrives_at);
}

#[test]
fn pausing_and_resuming_at_one_instant_changes_nothing() {
    let run = |blinks: bool| {
        let mut network = network();
        send(&mut network, A, B);
        network.wake(B, Span::from_millis(100), "ring");
        if blinks {
            network.pause(B);
            network.resume(B);
        }
        send(&mut network, C, B);
        log(&mut network)
    };
    assert_eq!(run(true), run(false));
}

#[test]
fn too_many_messages_at_a_paused_port_are_dropped_and_counted() {
    let mut network = network();
    network.pause(B);
    for _ in 0..WAITING_MAX + 2 {
        send(&mut network, A, B);
    }
    // Not by `log`, which counts all messages after each event.
    let mut fates = Vec::new();
    while let Some(event) = network.next(SimTime::MAX, |_, _| {}) {
        fates.push(describe(&event));
    }
    assert_eq!(
        fates[WAITING_MAX - 1..],
        [
            "#10000 81->82 waits",
            "#10001 81->82 dropped",
            "#10002 81->82 dropped"
        ]
    );
    assert_eq!(network.waiting(B), WAITING_MAX);
    let handed = network.inject(B, REQUEST, 10);
    assert_eq!(describe(&handed), "#10003 hand->82 dropped");
    assert_eq!(network.tally().dropped, 3);
    assert!(network.is_conserved(), "{:?}", network.tally());
}

#[test]
fn a_message_that_is_counted_wrongly_is_noticed() {
    let mut network = network();
    send(&mut network, A, B);
    let flights: Vec<Flight> = network.flights_unsorted().cloned().collect();
    assert!(network.is_conserved(), "{:?}", network.tally());
    // It counts as lost, but is still in flight.
    network.count_end(flights[0].accounting_info(), End::Lost);
    assert!(!network.is_conserved(), "{:?}", network.tally());
}

#[test]
fn a_timer_beyond_the_end_of_time_is_not_set() {
    let mut network = network();
    network.advance_to(SimTime::MAX - SECOND);
    network.wake(A, SECOND, "at the very last");
    network.wake(A, SECOND + Span::from_micros(1), "too late");
    network.wake(A, Span::MAX, "far too late");
    assert_eq!(log(&mut network), ["2400h 81 woken: at the very last"]);
    network.wake(A, Span::from_micros(1), "again and again");
    assert_eq!(network.next_at(), None);
}

#[test]
fn holding_and_releasing_at_one_instant_changes_nothing() {
    let run = |blinks: bool| {
        let mut network = network();
        network.links.loss = Ratio::from_ppm(300_000).into();
        for _ in 0..20 {
            send(&mut network, A, B);
            send(&mut network, C, B);
        }
        let mut log = log_until(&mut network, at(50_000));
        network.advance_to(at(50_000));
        if blinks {
            network.hold(A, B);
            network.release(A, B);
        }
        log.extend(self::log(&mut network));
        log
    };
    assert_eq!(run(true), run(false), "holding changed the order");
}

#[test]
fn an_edited_message_has_the_new_content() {
    let mut network = network();
    send(&mut network, A, B);
    let (found, _) = network.find(1).expect("it is in flight");
    let before = network.edit(found, Packet::Peers(LIST, [A].into()));
    assert_eq!(before, REQUEST);
    let Some(NetworkEvent::Arrived(flight)) = network.next(SimTime::MAX, |_, _| {}) else {
        panic!("it did not arrive");
    };
    assert_eq!(flight.packet, Packet::Peers(LIST, [A].into()));
}

#[test]
fn a_duplicate_has_its_own_number_latency_and_outcome() {
    let mut network = unreliable();
    let plain: Vec<_> = (0..300)
        .map(|n| network.links.passage(Seed(7), A, B, n))
        .collect();
    network.links.duplicate = Ratio::ALL;
    for _ in 0..300 {
        let outcomes = network.send(OutgoingMessage {
            parent: 99,
            ..message(A, B)
        });
        assert!(
            matches!(outcomes[..], [SendOutcome::Duplicated { .. }]),
            "{outcomes:?}"
        );
    }
    let mut flights: Vec<Flight> = network.flights_unsorted().cloned().collect();
    flights.sort_by_key(|flight| flight.number);
    let passage = |f: &Flight| Transmission {
        whole: f.arrives_at.since(at(0)),
        ends: f.ends_at().since(at(0)),
        fate: f.fate,
    };
    let (first, second): (Vec<&Flight>, Vec<&Flight>) = flights.iter().partition(|f| !f.is_copy);
    assert_eq!(
        first.iter().map(|f| passage(f)).collect::<Vec<_>>(),
        plain,
        "duplicates change the timing of originals"
    );
    let pairs = || first.iter().zip(&second);
    assert!(
        pairs().all(|(a, b)| b.number == a.number + 1 && b.parent == 99),
        "numbers"
    );
    let is_lost = |flight: &Flight| flight.fate == DeliveryOutcome::Lost;
    for (is_copy_lost, expected) in [(false, 40..90), (true, 10..50)] {
        let found = pairs()
            .filter(|(a, b)| is_lost(a) && is_lost(b) == is_copy_lost)
            .count();
        assert!(expected.contains(&found), "{found}");
    }
    assert!(
        pairs().any(|(a, b)| b.arrives_at < a.arrives_at),
        "none overtakes"
    );
    assert_eq!(
        (network.tally().sent, network.tally().duplicated),
        (300, 300)
    );
    assert!(network.is_conserved(), "{:?}", network.tally());
}

#[test]
fn a_lost_message_is_counted_when_it_is_lost_and_not_when_sent() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    send(&mut network, A, B);
    assert_eq!((network.tally().lost, network.in_flight()), (0, 1));
    let Some(NetworkEvent::Lost(flight)) = network.next(SimTime::MAX, |_, _| {}) else {
        panic!("it was not lost");
    };
    assert_eq!(flight.arrives_at, at(100_000));
    assert_eq!(flight.ends_at(), network.now());
    assert!(
        (25_000..75_000).contains(&network.now().as_micros()),
        "{}",
        network.now()
    );
    assert_eq!((network.tally().lost, network.in_flight()), (1, 0));
}

#[test]
fn injected_messages_are_never_lost() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    let NetworkEvent::Arrived(flight) = network.inject(B, REQUEST, 10) else {
        panic!("it did not arrive");
    };
    assert_eq!((flight.from, flight.hops, flight.parent), (None, 0, 0));
    assert_eq!(flight.arrives_at, network.now());
}

/// Returns for 200 messages from A to B whether each is lost and how long it takes, while `others` adds traffic.
fn outcomes_with_traffic(others: impl Fn(&mut Wire, u64)) -> Vec<(bool, Span)> {
    let mut network = unreliable();
    for nth in 0..200 {
        others(&mut network, nth);
        send(&mut network, A, B);
    }
    let mut flights: Vec<Flight> = network.flights_unsorted().cloned().collect();
    flights.retain(|flight| (flight.from, flight.to) == (Some(A), B));
    flights.sort_by_key(|flight| flight.number);
    let fate = |flight: &Flight| {
        (
            flight.fate == DeliveryOutcome::Lost,
            flight.arrives_at.since(at(0)),
        )
    };
    flights.iter().map(fate).collect()
}

#[test]
fn a_link_does_not_depend_on_traffic_elsewhere() {
    let alone = outcomes_with_traffic(|_, _| {});
    assert_eq!(alone.len(), 200);
    let lost = alone.iter().filter(|(is_lost, _)| *is_lost).count();
    assert!((40..80).contains(&lost), "{lost}");
    let beside = outcomes_with_traffic(|network, nth| {
        send(network, B, A);
        send(network, A, C);
        (0..nth % 3).for_each(|_| send(network, C, D));
        let loss = LinkSetting::Loss(Some(Ratio::from_ppm(nth as u32).into()));
        network
            .links
            .set(LinkSelector::Link(C, D), loss, SimTime::ZERO);
    });
    assert_eq!(alone, beside);
}

#[test]
fn too_many_messages_in_flight_are_dropped_at_once_and_counted() {
    let mut network = network();
    for _ in 0..IN_FLIGHT_MAX {
        send(&mut network, A, B);
    }
    let dropped = |outcomes: Vec<SendOutcome>| -> Vec<(u64, bool)> {
        let facts = outcomes.into_iter().map(|outcome| match outcome {
            SendOutcome::Duplicated { copy, .. } => (copy.number, true),
            SendOutcome::Dropped(flight) | SendOutcome::Crowded(flight) => (flight.number, false),
        });
        facts.collect()
    };
    let first = IN_FLIGHT_MAX as u64 + 1;
    assert_eq!(dropped(network.send(message(A, B))), [(first, false)]);
    assert_eq!(network.in_flight(), IN_FLIGHT_MAX);
    assert_eq!(network.tally().dropped, 1);
    assert!(network.is_conserved(), "{:?}", network.tally());
    network.links.duplicate = Ratio::ALL;
    assert_eq!(
        dropped(network.send(message(A, B))),
        [(first + 1, false), (first + 2, true), (first + 2, false)]
    );
    assert_eq!(
        (network.tally().dropped, network.tally().duplicated),
        (3, 1)
    );
    // A duplicate made by hand has the same bound.
    let (original, _) = network.find(1).expect("it is in flight");
    assert_eq!(
        dropped(network.duplicate(original)),
        [(first + 3, true), (first + 3, false)]
    );
    assert!(network.is_conserved(), "{:?}", network.tally());
    network.links.duplicate = Ratio::NONE;
    network.next(SimTime::MAX, |_, _| {});
    send(&mut network, A, B);
    assert!(network.is_conserved(), "{:?}", network.tally());
}

#[test]
fn each_port_counts_sent_and_delivered_messages() {
    let mut network = network();
    send(&mut network, A, B);
    send(&mut network, A, STRANGER);
    send(&mut network, B, A);
    network.links.cuts.cut(A, C);
    send(&mut network, A, C);
    network.close(A);
    network.inject(B, REQUEST, 10);
    log(&mut network);
    let tally = |sent, delivered, cut| PortTally {
        sent,
        delivered,
        cut,
    };
    assert_eq!(network.port_tally(A), tally(3, 0, 1));
    assert_eq!(network.port_tally(B), tally(1, 2, 0));
    assert_eq!(network.port_tally(STRANGER), tally(0, 0, 0));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_message_is_accounted_for_after_any_change_of_ports() {
    for links in [ACCOUNTS_MAX, 3] {
        is_reported(links);
    }
}

/// Changes ports at random, in a network that counts only `links` links individually, and checks the accounts.
fn is_reported(links: u32) {
    let mut network = network();
    network.count_links(links);
    network.links.loss = Ratio::from_ppm(200_000).into();
    network.links.duplicate = Ratio::from_ppm(100_000);
    let draws = Stream::new(Seed(1), Purpose::Seed, 0);
    let ports = [A, B, C, D];
    let mut is_paused = [false; 4];
    let mut is_closed = [false; 4];
    for step in 0..3_000 {
        let draw = |n: u64, bound| draws.draw(step * 8 + n).below(bound) as usize;
        let a = draw(0, 4);
        let b = draw(1, 4);
        match draw(2, 12) {
            0 if !is_closed[a] => {
                network.pause(ports[a]);
                is_paused[a] = true;
            }
            1 if is_paused[a] => {
                network.resume(ports[a]);
                is_paused[a] = false;
            }
            2 if !is_closed[a] && draw(3, 3) == 0 => {
                network.close(ports[a]);
                is_closed[a] = true;
                is_paused[a] = false;
            }
            3 if is_closed[a] => {
                network.open(ports[a]);
                is_closed[a] = false;
            }
            4 => {
                network.inject(ports[a], REQUEST, 10);
            }
            5 => {
                network.next(SimTime::MAX, |_, _| {});
            }
            6 => send(&mut network, ports[a], STRANGER),
            7 if !is_closed[a] => network.wake(ports[a], Span::from_millis(30), "ring"),
            8 => network.hold(ports[a], ports[b]),
            9 => network.release(ports[a], ports[b]),
            _ => send(&mut network, ports[a], ports[b]),
        }
        assert!(
            network.is_conserved(),
            "{:?} at step {step}",
            network.tally()
        );
    }
    for (from, to) in network.holds().to_vec() {
        network.release(from, to);
    }
    (0..4)
        .filter(|&a| is_paused[a])
        .for_each(|a| network.resume(ports[a]));
    log(&mut network);
    let tally = network.tally();
    assert_eq!(network.in_flight(), 0);
    assert_eq!(tally.sent + tally.duplicated, tally.ended());
    assert!(
        [tally.delivered, tally.lost, tally.dead, tally.duplicated]
            .iter()
            .all(|&n| n > 100),
        "{tally:?} leaves something untried"
    );
    let counted = network.accounts().filter(|(from, ..)| from.is_some());
    assert_eq!(counted.count() as u32, links.min(20), "to the stranger too");
}

#[test]
fn links_without_their_own_account_still_draw_for_each_message() {
    let mut network = network();
    network.count_links(0);
    network.links.loss = Ratio::from_ppm(500_000).into();
    (0..200).for_each(|_| send(&mut network, A, B));
    log(&mut network);
    let lost = network.tally().lost;
    assert!((70..130).contains(&lost), "{lost} of 200");
}
