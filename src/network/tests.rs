use super::*;
use crate::base::rng::{Purpose, Stream};
use crate::base::time::Span;
use crate::message::Packet;
use crate::protocol::packets::{LIST, REQUEST};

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

fn latency(network: &mut Wire, span: Span) {
    let now = network.now();
    let latency = LinkSetting::Latency(Some(Latency::Constant(span)));
    network.links.set(LinkSelector::Everywhere, latency, now);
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

// -- order --

#[test]
fn events_happen_in_order_of_time() {
    let mut network = network();
    network.wake(A, SECOND, "late");
    send(&mut network, A, B);
    network.wake(B, Span::from_millis(50), "early");
    assert_eq!(
        log(&mut network),
        [
            "50ms 82 woken: early",
            "100ms #1 81->82 arrived",
            "1s 81 woken: late"
        ]
    );
}

#[test]
fn events_at_one_instant_happen_in_the_order_of_scheduling() {
    let mut network = network();
    network.wake(C, Span::from_millis(100), "first");
    send(&mut network, A, B);
    network.wake(A, Span::from_millis(100), "third");
    send(&mut network, B, A);
    assert_eq!(
        log(&mut network),
        [
            "100ms 83 woken: first",
            "100ms #1 81->82 arrived",
            "100ms 81 woken: third",
            "100ms #2 82->81 arrived"
        ]
    );
}

#[test]
fn a_new_event_happens_after_others_due_at_its_instant() {
    let mut network = network();
    latency(&mut network, Span::ZERO);
    send(&mut network, A, B);
    send(&mut network, A, C);
    let first = network.next(SimTime::ZERO, |_, _| {}).map(|o| describe(&o));
    assert_eq!(first.as_deref(), Some("#1 81->82 arrived"));
    send(&mut network, B, D);
    assert_eq!(
        log(&mut network),
        ["0s #2 81->83 arrived", "0s #3 82->84 arrived"]
    );
}

#[test]
fn a_deadline_includes_its_own_instant() {
    let mut network = network();
    send(&mut network, A, B);
    assert_eq!(network.next_at(), Some(at(100_000)));
    assert_eq!(log_until(&mut network, at(99_999)), [""; 0]);
    assert_eq!(network.now(), SimTime::ZERO, "the clock stays");
    assert_eq!(
        log_until(&mut network, at(100_000)),
        ["100ms #1 81->82 arrived"]
    );
    assert_eq!(network.next_at(), None);
    network.advance_past(at(300_000));
    assert_eq!(network.now(), at(300_000));
    network.advance_to(at(200_000));
    assert_eq!(network.now(), at(300_000), "the clock never goes back");
}

#[test]
fn a_new_latency_applies_to_messages_sent_after_it() {
    let mut network = network();
    send(&mut network, A, B);
    latency(&mut network, Span::from_millis(10));
    send(&mut network, A, B);
    assert_eq!(
        log(&mut network),
        ["10ms #2 81->82 arrived", "100ms #1 81->82 arrived"]
    );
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

// -- paused ports --

#[test]
fn a_resumed_port_receives_everything_in_order_of_arrival() {
    let mut network = network();
    network.pause(B);
    latency(&mut network, Span::from_millis(300));
    send(&mut network, A, B);
    latency(&mut network, Span::from_millis(100));
    send(&mut network, C, B);
    network.wake(B, Span::from_millis(200), "ring");
    assert_eq!(
        log_until(&mut network, at(1_000_000)),
        ["100ms #2 83->82 waits", "300ms #1 81->82 waits"]
    );
    assert_eq!((network.waiting(B), network.in_flight()), (2, 2));
    network.advance_to(at(1_000_000));
    network.resume(B);
    assert_eq!(
        log(&mut network),
        [
            "1s #2 83->82 arrived",
            "1s 82 woken: ring",
            "1s #1 81->82 arrived"
        ]
    );
    assert_eq!((network.waiting(B), network.in_flight()), (0, 0));
}

#[test]
fn waiting_messages_arrive_after_events_due_at_that_instant() {
    let mut network = network();
    network.pause(B);
    send(&mut network, A, B);
    log_until(&mut network, at(150_000));
    network.advance_to(at(150_000));
    latency(&mut network, Span::from_millis(50));
    send(&mut network, C, B);
    send(&mut network, C, A);
    network.advance_to(at(200_000));
    network.resume(B);
    assert_eq!(
        log(&mut network),
        [
            "200ms #2 83->82 arrived",
            "200ms #3 83->81 arrived",
            "200ms #1 81->82 arrived"
        ]
    );
}

#[test]
fn pausing_one_port_does_not_affect_others() {
    let mut network = network();
    network.pause(B);
    send(&mut network, A, B);
    send(&mut network, B, A);
    assert_eq!(
        log(&mut network),
        ["100ms #1 81->82 waits", "100ms #2 82->81 arrived"]
    );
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
    let handed = network.hand(B, REQUEST, 10);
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
    network.count_end(&flights[0], End::Lost);
    assert!(!network.is_conserved(), "{:?}", network.tally());
}

// -- closed ports --

#[test]
fn closing_a_paused_port_loses_its_waiting_messages() {
    let mut network = network();
    network.pause(B);
    network.wake(B, Span::from_millis(20), "ring");
    send(&mut network, A, B);
    send(&mut network, C, B);
    log(&mut network);
    let lost: Vec<u64> = network.close(B).iter().map(|f| f.number).collect();
    assert_eq!(lost, [1, 2]);
    assert_eq!((network.tally().dead, network.in_flight()), (2, 0));
    assert!(network.is_conserved(), "{:?}", network.tally());
    network.open(B);
    assert_eq!(
        log(&mut network),
        [""; 0],
        "a message arrived at a closed port"
    );
}

#[test]
fn messages_to_closed_or_unknown_ports_are_dead() {
    let mut network = network();
    send(&mut network, A, B);
    send(&mut network, A, STRANGER);
    assert_eq!(network.close(B).len(), 0, "nothing waits at an open port");
    assert_eq!(
        log(&mut network),
        ["100ms #1 81->82 dead", "100ms #2 81->65536 dead"]
    );
    let handed = network.hand(B, REQUEST, 10);
    assert_eq!(describe(&handed), "#3 hand->82 dead");
    assert_eq!(network.tally().dead, 3);
}

#[test]
fn timers_set_before_a_port_closed_never_fire() {
    let mut network = network();
    network.wake(B, SECOND, "old");
    network.wake(C, SECOND, "another's");
    network.close(B);
    network.open(B);
    network.wake(B, SECOND, "new");
    assert_eq!(
        log(&mut network),
        ["1s 83 woken: another's", "1s 82 woken: new"]
    );
}

#[test]
fn a_timer_due_at_a_closed_port_is_void() {
    let mut network = network();
    network.close(B);
    network.wake(B, Span::from_millis(100), "while it is closed");
    network.wake(B, Span::from_millis(300), "when it is open again");
    assert_eq!(log_until(&mut network, at(200_000)), [""; 0]);
    network.open(B);
    assert_eq!(log(&mut network), ["300ms 82 woken: when it is open again"]);
}

#[test]
fn a_message_to_an_earlier_incarnation_never_reaches_a_later_one() {
    let mut network = network();
    send(&mut network, A, B);
    send(&mut network, A, C);
    network.close(B);
    network.open(B);
    send(&mut network, A, B);
    network.close(B);
    network.close(C);
    network.open(B);
    network.open(C);
    send(&mut network, A, B);
    assert_eq!(
        log(&mut network),
        [
            "100ms #1 81->82 dead",
            "100ms #2 81->83 dead",
            "100ms #3 81->82 dead",
            "100ms #4 81->82 arrived"
        ]
    );
    assert_eq!(network.tally().dead, 3);
}

#[test]
fn a_message_to_an_earlier_incarnation_does_not_wait_at_a_paused_port() {
    let mut network = network();
    send(&mut network, A, B);
    network.close(B);
    network.open(B);
    network.pause(B);
    assert_eq!(log(&mut network), ["100ms #1 81->82 dead"]);
    assert_eq!(network.waiting(B), 0);
}

#[test]
fn a_message_is_dead_if_its_resumed_port_closes_before_it_arrives() {
    let mut network = network();
    network.pause(B);
    send(&mut network, A, B);
    log(&mut network);
    network.resume(B);
    network.close(B);
    network.open(B);
    assert_eq!(log(&mut network), ["100ms #1 81->82 dead"]);
}

#[test]
fn a_message_to_a_closed_port_arrives_if_the_port_opens_in_time() {
    let mut network = network();
    network.close(B);
    send(&mut network, A, B);
    let newcomer = NodeId(85);
    send(&mut network, A, newcomer);
    network.open(B);
    network.open(newcomer);
    assert_eq!(
        log(&mut network),
        ["100ms #1 81->82 arrived", "100ms #2 81->85 arrived"]
    );
}

// -- events without effect --

#[test]
fn void_and_waiting_timers_do_not_advance_the_clock() {
    let mut network = network();
    network.wake(A, Span::from_millis(200), "void");
    network.close(A);
    network.open(A);
    network.wake(B, Span::from_millis(300), "waits");
    network.pause(B);
    assert_eq!(log(&mut network), [""; 0]);
    assert_eq!(network.now(), SimTime::ZERO);
    network.wake(C, SECOND, "happens");
    assert_eq!(log(&mut network), ["1s 83 woken: happens"]);
}

#[test]
fn a_search_for_the_next_event_moves_no_timer() {
    let mut network = network();
    for (a, span, what) in [(A, 200, "late"), (B, 100, "early"), (A, 100, "both")] {
        network.wake(a, Span::from_millis(span), what);
    }
    network.pause(A);
    network.pause(B);
    assert!(
        network.next(SimTime::MAX, |_, _| {}).is_none(),
        "both are paused"
    );
    network.resume(A);
    network.resume(B);
    assert_eq!(
        log(&mut network),
        [
            "100ms 82 woken: early",
            "100ms 81 woken: both",
            "200ms 81 woken: late"
        ]
    );
}

#[test]
fn timers_due_at_a_paused_port_wait_in_order() {
    let mut network = network();
    network.wake(A, Span::from_millis(200), "late");
    network.wake(A, Span::from_millis(100), "early");
    network.wake(A, SECOND, "in time");
    network.pause(A);
    network.advance_past(at(300_000));
    assert_eq!(network.now(), at(300_000));
    network.resume(A);
    assert_eq!(
        log(&mut network),
        [
            "300ms 81 woken: early",
            "300ms 81 woken: late",
            "1s 81 woken: in time"
        ]
    );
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
fn messages_from_a_closed_port_still_arrive() {
    let mut network = network();
    send(&mut network, B, A);
    network.close(B);
    assert_eq!(log(&mut network), ["100ms #1 82->81 arrived"]);
}

// -- cuts --

#[test]
fn a_cut_stops_messages_sent_after_it_or_due_during_it() {
    let mut network = network();
    send(&mut network, A, B);
    log_until(&mut network, at(50_000));
    network.advance_to(at(50_000));
    network.links.cuts.cut(A, B);
    send(&mut network, A, B);
    send(&mut network, B, A);
    let log = log_until(&mut network, at(120_000));
    let mut fates: Vec<&str> = log
        .iter()
        .map(|line| line.split_once(' ').expect("words").1)
        .collect();
    fates.sort_unstable();
    assert_eq!(fates, ["#1 81->82 cut", "#2 81->82 cut"], "{log:?}");
    assert!(log.contains(&"100ms #1 81->82 cut".to_owned()), "{log:?}");
    assert_eq!(network.tally().cut, 2);
    assert_eq!(network.port_tally(A).cut, 2);
    network.advance_to(at(120_000));
    send(&mut network, A, B);
    network.links.cuts.heal();
    send(&mut network, A, B);
    assert_eq!(
        self::log(&mut network),
        [
            "150ms #3 82->81 arrived",
            "179.6ms #4 81->82 cut",
            "220ms #5 81->82 arrived"
        ],
        "messages sent before the heal are lost, and later ones are not"
    );
    assert_eq!(network.tally().cut, 3);
}

#[test]
fn a_cut_and_its_repair_between_sending_and_arriving_change_nothing() {
    let mut network = network();
    send(&mut network, A, B);
    network.links.cuts.isolate(B);
    log_until(&mut network, at(50_000));
    network.links.cuts.heal();
    assert_eq!(log(&mut network), ["100ms #1 81->82 arrived"]);
}

#[test]
fn a_cut_does_not_stop_messages_waiting_at_a_port() {
    let mut network = network();
    network.pause(B);
    send(&mut network, A, B);
    log(&mut network);
    network.links.cuts.cut(A, B);
    network.resume(B);
    assert_eq!(log(&mut network), ["100ms #1 81->82 arrived"]);
}

#[test]
fn injected_messages_are_never_cut() {
    let mut network = network();
    network.links.cuts.isolate(B);
    let handed = network.hand(B, REQUEST, 10);
    assert_eq!(describe(&handed), "#1 hand->82 arrived");
    network.pause(B);
    network.hand(B, REQUEST, 10);
    network.resume(B);
    assert_eq!(log(&mut network), ["0s #2 hand->82 arrived"]);
}

#[test]
fn a_cut_takes_precedence_over_a_closed_port() {
    let mut network = network();
    send(&mut network, A, B);
    send(&mut network, A, C);
    network.close(B);
    network.pause(C);
    network.links.cuts.partition(&[vec![A]]);
    assert_eq!(
        log(&mut network),
        ["100ms #1 81->82 cut", "100ms #2 81->83 cut"]
    );
}

// -- holding --

fn progress(network: &Wire, number: u64) -> u32 {
    let (_, flight) = network.find(number).expect("it is in flight");
    flight.progress_ppm(network.now())
}

#[test]
fn a_released_message_continues_from_where_it_was_held() {
    let mut network = network();
    send(&mut network, A, B);
    network.advance_to(at(30_000));
    network.hold(A, B);
    assert_eq!(progress(&network, 1), 300_000);
    network.advance_to(at(500_000));
    send(&mut network, A, B);
    send(&mut network, B, A);
    assert_eq!(
        log_until(&mut network, at(900_000)),
        ["600ms #3 82->81 arrived"]
    );
    assert_eq!((progress(&network, 1), progress(&network, 2)), (300_000, 0));
    assert_eq!((network.in_flight(), network.next_at()), (2, None));
    network.advance_to(at(900_000));
    network.release(A, B);
    network.advance_to(at(935_000));
    assert_eq!(
        (progress(&network, 1), progress(&network, 2)),
        (650_000, 350_000)
    );
    send(&mut network, A, B);
    assert_eq!(
        log(&mut network),
        [
            "970ms #1 81->82 arrived",
            "1s #2 81->82 arrived",
            "1.035s #4 81->82 arrived"
        ]
    );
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
fn holding_does_not_change_the_outcome_of_a_message() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    send(&mut network, A, B);
    network.links.loss = Ratio::NONE.into();
    send(&mut network, A, B);
    send(&mut network, A, B);
    network.hold(A, B);
    network.advance_to(at(1_000_000));
    network.close(B);
    network.open(B);
    network.release(A, B);
    let log = log(&mut network);
    assert!(log[0].ends_with("#1 81->82 lost"), "{log:?}");
    assert_eq!(log[1..], ["1.1s #2 81->82 dead", "1.1s #3 81->82 dead"]);
}

#[test]
fn messages_waiting_at_a_paused_port_are_not_held() {
    let mut network = network();
    network.pause(B);
    send(&mut network, A, B);
    log(&mut network);
    network.hold(A, B);
    network.resume(B);
    assert_eq!(log(&mut network), ["100ms #1 81->82 arrived"]);
    assert_eq!(network.holds(), [(A, B)]);
}

// -- single messages --

fn find(network: &Wire, number: u64) -> InFlight {
    network.find(number).expect("it is in flight").0
}

#[test]
fn dropping_delivering_or_delaying_a_message_does_not_affect_others() {
    let mut network = network();
    (0..5).for_each(|_| send(&mut network, A, B));
    network.advance_to(at(40_000));
    let dropped = network.drop_one(find(&network, 2));
    assert_eq!((dropped.number, network.tally().dropped), (2, 1));
    let delivered = network.deliver(find(&network, 4));
    assert_eq!(describe(&delivered), "#4 81->82 arrived");
    network.delay(find(&network, 1), Span::from_millis(300));
    assert_eq!(progress(&network, 1), 400_000, "it stays where it is");
    assert!(network.is_conserved(), "{:?}", network.tally());
    network.hold_one(find(&network, 5), true);
    network.delay(find(&network, 5), SECOND);
    assert_eq!(
        log(&mut network),
        ["100ms #3 81->82 arrived", "400ms #1 81->82 arrived"]
    );
    assert!(network.is_held_alone(find(&network, 5)), "it is not");
    network.release_one(find(&network, 5));
    assert_eq!(log(&mut network), ["1.46s #5 81->82 arrived"]);
}

#[test]
fn delivering_by_hand_overrides_loss_and_cuts() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    send(&mut network, A, B);
    network.links.cuts.cut(A, B);
    send(&mut network, A, B);
    network.hold(A, B);
    for number in [1, 2] {
        let delivered = network.deliver(find(&network, number));
        assert_eq!(describe(&delivered), format!("#{number} 81->82 arrived"));
    }
    network.pause(C);
    send(&mut network, B, C);
    assert_eq!(
        describe(&network.deliver(find(&network, 3))),
        "#3 82->83 waits"
    );
    network.drop_one(find(&network, 3));
    assert_eq!((network.waiting(C), network.in_flight()), (0, 0));
    network.close(C);
    send(&mut network, B, C);
    assert_eq!(
        describe(&network.deliver(find(&network, 4))),
        "#4 82->83 dead"
    );
}

#[test]
fn a_duplicate_made_by_hand_is_never_lost_at_random() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    send(&mut network, A, B);
    network.advance_to(at(10_000));
    let outcomes = network.duplicate(find(&network, 1));
    assert!(
        matches!(&outcomes[..], [SendOutcome::Duplicated { copy, of: 1 }] if copy.number == 2),
        "{outcomes:?}"
    );
    assert_eq!(
        (progress(&network, 1), progress(&network, 2)),
        (100_000, 100_000)
    );
    network.hold(A, B);
    network.duplicate(find(&network, 2));
    network.release(A, B);
    let log = log(&mut network);
    assert!(log[0].ends_with("#1 81->82 lost"), "{log:?}");
    assert_eq!(
        log[1..],
        ["100ms #2 81->82 arrived", "100ms #3 81->82 arrived"]
    );
    assert_eq!((network.tally().sent, network.tally().duplicated), (1, 2));
}

#[test]
fn a_redirected_message_is_subject_to_its_new_link() {
    let mut network = network();
    network.hold(A, C);
    network.links.cuts.cut(A, B);
    network.links.cuts.cut(A, D);
    for _ in 0..3 {
        send(&mut network, A, B);
    }
    send(&mut network, A, C);
    network.advance_to(at(20_000));
    assert_eq!(network.redirect(find(&network, 1), C), B);
    network.redirect(find(&network, 2), STRANGER);
    network.redirect(find(&network, 3), D);
    network.redirect(find(&network, 4), STRANGER);
    let log = log(&mut network);
    let mut ends: Vec<&str> = log
        .iter()
        .map(|line| line.split_once(' ').expect("a time").1)
        .collect();
    ends.sort_unstable();
    assert_eq!(
        ends,
        ["#2 81->65536 dead", "#3 81->84 cut", "#4 81->65536 dead"],
        "{log:?}"
    );
    assert_eq!(progress(&network, 1), 200_000);
    network.release(A, C);
    assert!(
        self::log(&mut network)[0].ends_with("#1 81->83 arrived"),
        "it is free"
    );
}

#[test]
fn a_redirected_message_reaches_the_current_incarnation() {
    let mut network = network();
    network.close(C);
    network.open(C);
    send(&mut network, A, B);
    network.redirect(find(&network, 1), C);
    send(&mut network, A, B);
    network.close(B);
    network.open(B);
    network.redirect(find(&network, 2), D);
    assert_eq!(
        log(&mut network),
        ["100ms #1 81->83 arrived", "100ms #2 81->84 arrived"]
    );
}

#[test]
fn a_message_redirected_between_held_links_stays_held() {
    let mut network = network();
    network.hold(A, B);
    network.hold(A, C);
    send(&mut network, A, B);
    network.redirect(find(&network, 1), C);
    assert_eq!(log(&mut network), [] as [&str; 0]);
    network.redirect(find(&network, 1), D);
    assert_eq!(log(&mut network).len(), 1, "that one is free");
}

#[test]
fn a_message_held_individually_is_only_released_individually() {
    let mut network = network();
    (0..3).for_each(|_| send(&mut network, A, B));
    network.hold_one(find(&network, 1), true);
    network.hold(A, B);
    network.hold_one(find(&network, 2), true);
    network.release_one(find(&network, 3));
    assert_eq!(
        log(&mut network),
        ["100ms #3 81->82 arrived"],
        "its own release, though its link is held"
    );
    network.release(A, B);
    assert_eq!(log(&mut network), [""; 0], "both are held individually");
    network.release_one(find(&network, 2));
    network.release_one(find(&network, 1));
    assert_eq!(log(&mut network).len(), 2);
}

#[test]
fn an_edited_message_has_the_new_content() {
    let mut network = network();
    send(&mut network, A, B);
    let before = network.edit(find(&network, 1), Packet::Peers(LIST, [A].into()));
    assert_eq!(before, REQUEST);
    let Some(NetworkEvent::Arrived(flight)) = network.next(SimTime::MAX, |_, _| {}) else {
        panic!("it did not arrive");
    };
    assert_eq!(flight.packet, Packet::Peers(LIST, [A].into()));
}

// -- duplicates --

#[test]
fn a_duplicate_has_its_own_number_latency_and_outcome() {
    let mut network = network();
    let uniform = Latency::Uniform {
        min: Span::from_millis(20),
        max: Span::from_millis(200),
    };
    network.links.set(
        LinkSelector::Everywhere,
        LinkSetting::Latency(Some(uniform)),
        SimTime::ZERO,
    );
    network.links.loss = Ratio::from_ppm(300_000).into();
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
    let as_lost = |a: bool, b: bool| {
        let fates = pairs().map(|(a, b)| {
            (
                a.fate == DeliveryOutcome::Lost,
                b.fate == DeliveryOutcome::Lost,
            )
        });
        fates.filter(|fates| *fates == (a, b)).count()
    };
    assert!(
        (40..90).contains(&as_lost(true, false)),
        "{}",
        as_lost(true, false)
    );
    assert!(
        (10..50).contains(&as_lost(true, true)),
        "{}",
        as_lost(true, true)
    );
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
fn injected_messages_are_never_duplicated() {
    let mut network = network();
    network.links.duplicate = Ratio::ALL;
    network.hand(B, REQUEST, 10);
    assert_eq!((network.tally().duplicated, network.in_flight()), (0, 0));
}

// -- loss --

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
fn a_lost_message_is_lost_in_any_state_of_its_port() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    send(&mut network, A, B);
    send(&mut network, A, C);
    send(&mut network, A, STRANGER);
    network.pause(B);
    network.close(C);
    assert_eq!(log(&mut network).len(), 3);
    let tally = network.tally();
    assert_eq!((tally.lost, tally.dead, network.waiting(B)), (3, 0, 0));
}

#[test]
fn injected_messages_are_never_lost() {
    let mut network = network();
    network.links.loss = Ratio::ALL.into();
    let NetworkEvent::Arrived(flight) = network.hand(B, REQUEST, 10) else {
        panic!("it did not arrive");
    };
    assert_eq!((flight.from, flight.hops, flight.parent), (None, 0, 0));
    assert_eq!(flight.arrives_at, network.now());
}

/// Returns for 200 messages from A to B whether each is lost and how long it takes, while `others` adds traffic.
fn outcomes_with_traffic(others: impl Fn(&mut Wire, u64)) -> Vec<(bool, Span)> {
    let mut network = network();
    network.links.loss = Ratio::from_ppm(300_000).into();
    let uniform = Latency::Uniform {
        min: Span::from_millis(20),
        max: Span::from_millis(200),
    };
    network.links.set(
        LinkSelector::Everywhere,
        LinkSetting::Latency(Some(uniform)),
        SimTime::ZERO,
    );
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

// -- counting --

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
    network.close(A);
    network.hand(B, REQUEST, 10);
    log(&mut network);
    let tally = |sent, delivered| PortTally {
        sent,
        delivered,
        cut: 0,
    };
    assert_eq!(network.port_tally(A), tally(2, 0));
    assert_eq!(network.port_tally(B), tally(1, 2));
    assert_eq!(network.port_tally(STRANGER), tally(0, 0));
}

#[test]
fn every_message_is_accounted_for_after_any_change_of_ports() {
    for links in [ACCOUNTS_MAX, 3] {
        is_accounted_for(links);
    }
}

/// Changes ports at random, in a network that counts only `links` links individually, and checks the accounts.
fn is_accounted_for(links: u32) {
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
        let (a, b) = (draw(0, 4), draw(1, 4));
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
                (is_closed[a], is_paused[a]) = (true, false);
            }
            3 if is_closed[a] => {
                network.open(ports[a]);
                is_closed[a] = false;
            }
            4 => {
                network.hand(ports[a], REQUEST, 10);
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
