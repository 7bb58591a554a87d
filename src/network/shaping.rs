//! The effect of bandwidth limits and of kept order on arrival times.
//!
//! Arrival times are computed when a message is sent, from the state of its link: when the link becomes free, and when
//! its last message arrives. Lost messages keep their slot in the queue, so random loss does not change the timing of
//! others. A duplicate is made in transit: it needs no bandwidth, delays no other message, and on a link that keeps the
//! order never arrives before its original. A message that a person has moved no longer takes part in the order.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use super::queue::QueueEntry;
use super::{Bandwidth, Flight, FlightStage, Network, Order};
use crate::base::heap::RC_OVERHEAD;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;

/// The number of links at which idle ones are first removed.
const SWEEP_THRESHOLD: usize = 64;

/// The state of a link with a bandwidth limit or a kept order.
#[derive(Clone, Debug, Default)]
struct LinkState {
    /// When the link has transmitted everything sent so far.
    free_at: SimTime,
    /// The latest arrival of the messages sent so far, except duplicates and messages moved by a person.
    last_arrival: SimTime,
    /// When transmission begins, for each message that waits for the link.
    waiting: VecDeque<SimTime>,
}

/// The state of all such links. Idle links are removed whenever the number of links has doubled since the last time.
#[derive(Clone, Debug, Default)]
pub(super) struct LinkStates {
    /// By sender and receiver. Shared between snapshots until one of them changes it.
    links: Rc<BTreeMap<(NodeId, NodeId), LinkState>>,
    /// The number of busy links when idle ones were last removed.
    busy: usize,
}

impl LinkStates {
    /// Returns the state of a link for changes.
    fn of(&mut self, link: (NodeId, NodeId), now: SimTime) -> &mut LinkState {
        let links = Rc::make_mut(&mut self.links);
        if links.len() >= SWEEP_THRESHOLD.max(self.busy * 2) {
            links.retain(|_, state| state.free_at.max(state.last_arrival) > now);
            self.busy = links.len();
        }
        links.entry(link).or_default()
    }

    /// Returns its memory in bytes; 0 if it is shared with `other`.
    pub(super) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        if other.is_some_and(|other| Rc::ptr_eq(&self.links, &other.links)) {
            return 0;
        }
        let waiting = self.links.values().map(|state| state.waiting.len());
        self.links.len() * size_of::<((NodeId, NodeId), LinkState)>()
            + waiting.sum::<usize>() * size_of::<SimTime>()
            + RC_OVERHEAD
    }
}

impl<W: Clone> Network<W> {
    /// Queues a message that is being sent, which postpones its arrival and its end. Returns whether the queue had
    /// room.
    #[inline(never)]
    pub(super) fn schedule_on_link(
        &mut self,
        from: NodeId,
        to: NodeId,
        bytes: u32,
        is_copy: bool,
        (arrives_at, ends_at): &mut (SimTime, SimTime),
    ) -> bool {
        let (bandwidth, order) = self.links.shape(from, to);
        if (bandwidth, order) == (Bandwidth::Unlimited, Order::Free) {
            return true;
        }
        let now = self.now;
        let mut postpone = |span: Span| {
            *arrives_at = *arrives_at + span;
            *ends_at = *ends_at + span;
            *arrives_at
        };
        let state = self.link_states.of((from, to), now);
        if let Bandwidth::Limited { queue, .. } = bandwidth {
            let begins = state.free_at.max(now);
            if is_copy {
                // It is made when its original has been transmitted.
                postpone(begins.since(now));
            } else {
                while state.waiting.front().is_some_and(|begins| *begins <= now) {
                    state.waiting.pop_front();
                }
                if begins > now {
                    if state.waiting.len() >= queue as usize {
                        return false;
                    }
                    state.waiting.push_back(begins);
                }
                state.free_at = begins + bandwidth.time_for(bytes);
                postpone(state.free_at.since(now));
            }
        }
        if order == Order::Kept {
            let behind = state.last_arrival.since(postpone(Span::ZERO));
            let arrives_at = postpone(behind);
            if !is_copy {
                state.last_arrival = arrives_at;
            }
        }
        true
    }

    /// Returns the number of messages that wait for a link, and when the link becomes free.
    pub(crate) fn queue_on(&self, from: NodeId, to: NodeId) -> (usize, SimTime) {
        let Some(state) = self.link_states.links.get(&(from, to)) else {
            return (0, SimTime::ZERO);
        };
        let waiting = state.waiting.iter().filter(|begins| **begins > self.now);
        (waiting.count(), state.free_at)
    }

    /// Updates the latest arrival on each link that keeps the order, after a change of settings.
    pub(crate) fn order_changed(&mut self) {
        let in_line = self
            .flights_unsorted()
            .filter(|flight| flight.affects_order());
        let mut last: Vec<((NodeId, NodeId), SimTime)> = in_line
            .filter_map(|flight| Some(((flight.from?, flight.to), flight.arrives_at)))
            .filter(|((from, to), _)| self.links.shape(*from, *to).1 == Order::Kept)
            .collect();
        last.sort_unstable();
        for (link, arrives_at) in last {
            let state = self.link_states.of(link, self.now);
            state.last_arrival = state.last_arrival.max(arrives_at);
        }
    }

    /// Restores the order on a link that keeps it, after some of its messages were held longer than others.
    pub(super) fn restore_order(&mut self, from: NodeId, to: NodeId) {
        if !self.links.is_shaped() || self.links.shape(from, to).1 == Order::Free {
            return;
        }
        let is_on_link = |flight: &Flight| {
            (flight.from, flight.to) == (Some(from), to)
                && flight.stage == FlightStage::Moving
                && !flight.is_touched
        };
        let slots: Vec<u32> = self.slots(is_on_link).collect();
        let mut order: Vec<(u64, u32)> = slots
            .into_iter()
            .map(|slot| (self.flight_mut(slot).number, slot))
            .collect();
        order.sort_unstable();
        let now = self.now;
        let mut last = SimTime::ZERO;
        for (_, slot) in order {
            let flight = self.flight_mut(slot);
            let behind = last.since(flight.arrives_at);
            if !flight.is_copy {
                last = last.max(flight.arrives_at);
            }
            if behind.as_micros() > 0
                && let Some(due) = self.unschedule(slot)
            {
                let flight = self.flight_mut(slot);
                flight.save_progress(now);
                flight.postpone(behind);
                let at = due.at + behind;
                self.queue.push(QueueEntry { at, ..due });
            }
        }
        let state = self.link_states.of((from, to), now);
        state.last_arrival = state.last_arrival.max(last);
    }
}

impl Flight {
    /// Returns whether later messages on its link may have to wait for it.
    fn affects_order(&self) -> bool {
        !self.is_copy && !self.is_touched && !self.waits()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::Seed;
    use crate::message::{Kind, Packet};
    use crate::network::{
        Latency, LinkSelector, LinkSetting, NetworkEvent, OutgoingMessage, Ratio, SendOutcome,
    };

    const A: NodeId = NodeId(81);
    const B: NodeId = NodeId(82);
    const C: NodeId = NodeId(83);

    type Wire = Network<()>;

    fn network(settings: &[LinkSetting]) -> Wire {
        let mut network = Network::new(Seed(7));
        [A, B, C].into_iter().for_each(|id| network.open(id));
        for setting in settings {
            set(&mut network, setting.clone());
        }
        network
    }

    fn set(network: &mut Wire, setting: LinkSetting) {
        let now = network.now();
        network.links.set(LinkSelector::Everywhere, setting, now);
        network.order_changed();
    }

    fn takes(ms: u64) -> LinkSetting {
        LinkSetting::Latency(Some(Latency::Constant(Span::from_millis(ms))))
    }

    fn bandwidth(rate: u64, queue: u32) -> LinkSetting {
        LinkSetting::Bandwidth(Some(Bandwidth::Limited { rate, queue }))
    }

    const KEPT: LinkSetting = LinkSetting::Order(Some(Order::Kept));

    /// Sends so many bytes. Returns whether the queue had room.
    fn send(network: &mut Wire, from: NodeId, to: NodeId, bytes: u32) -> bool {
        let outcomes = network.send(OutgoingMessage {
            parent: 0,
            from,
            to,
            packet: Packet::Request(Kind::RUMOR, "GET /peers"),
            bytes,
            hops: 1,
        });
        !matches!(outcomes.last(), Some(SendOutcome::Crowded(_)))
    }

    /// Returns all events as text: the time in milliseconds, the outcome if it is not delivery, and the message number.
    fn log(network: &mut Wire) -> Vec<String> {
        let mut log = Vec::new();
        while let Some(event) = network.next(SimTime::MAX, |_, _| {}) {
            assert!(network.is_conserved(), "after {log:?}");
            let (word, flight) = match &event {
                NetworkEvent::Arrived(flight) => ("", flight),
                NetworkEvent::Lost(flight) => ("lost ", flight),
                other => panic!("{other:?}"),
            };
            let ms = network.now().as_micros() / 1_000;
            log.push(format!("{ms} {word}{}", flight.number));
        }
        log
    }

    #[test]
    fn a_message_waits_until_earlier_ones_are_transmitted() {
        // 1 kB/s: a millisecond for each byte.
        let mut network = network(&[takes(100), bandwidth(1_000, 10)]);
        for bytes in [50, 20, 30] {
            assert!(send(&mut network, A, B, bytes));
        }
        assert!(send(&mut network, A, C, 5), "another link");
        assert!(send(&mut network, B, A, 7), "the link back is another");
        assert_eq!(network.queue_on(A, B), (2, SimTime::from_micros(100_000)));
        assert_eq!(network.queue_on(C, A), (0, SimTime::ZERO));
        assert_eq!(
            log(&mut network),
            ["105 4", "107 5", "150 1", "170 2", "200 3"]
        );
        assert!(send(&mut network, A, B, 10));
        assert_eq!(log(&mut network), ["310 6"], "the link is free again");
    }

    #[test]
    fn the_state_of_idle_links_is_removed() {
        let mut network = network(&[takes(0), bandwidth(1_000, 10)]);
        for round in 1..=3 {
            for other in 100..100 + SWEEP_THRESHOLD as u32 {
                send(&mut network, A, NodeId(other * round), 10);
            }
            assert!(
                send(&mut network, A, B, 500),
                "it is busy for half a second"
            );
            let end = network.now() + Span::from_millis(100);
            while network.next(end, |_, _| {}).is_some() {}
            network.advance_past(end);
        }
        assert!(network.link_states.links.len() <= 2 * SWEEP_THRESHOLD);
        assert_eq!(network.queue_on(A, B).0, 2, "a busy link is remembered");
    }

    #[test]
    fn a_message_dropped_at_a_full_queue_delays_no_other() {
        let mut network = network(&[takes(0), bandwidth(1_000, 2)]);
        let rooms = [10, 10, 10, 10, 10].map(|bytes| send(&mut network, A, B, bytes));
        // One is being transmitted, two wait.
        assert_eq!(rooms, [true, true, true, false, false]);
        assert_eq!(network.tally().dropped, 2);
        assert_eq!(network.tally_of_bytes().dropped, 20);
        assert!(
            network
                .next(SimTime::from_micros(10_000), |_, _| {})
                .is_some()
        );
        assert!(send(&mut network, A, B, 10), "the second has begun by now");
        assert!(!send(&mut network, A, B, 10));
        assert_eq!(log(&mut network), ["20 2", "30 3", "40 6"]);
        set(&mut network, bandwidth(1_000, 0));
        let rooms = [1, 1].map(|bytes| send(&mut network, A, B, bytes));
        assert_eq!(rooms, [true, false], "the queue has no room");
        assert_eq!(log(&mut network), ["41 8"]);
    }

    #[test]
    fn queued_messages_keep_their_times_when_the_bandwidth_changes() {
        let mut network = network(&[takes(0), bandwidth(1_000, 9)]);
        (0..2).for_each(|_| assert!(send(&mut network, A, B, 100)));
        set(&mut network, bandwidth(10_000, 9));
        send(&mut network, A, B, 100);
        set(&mut network, LinkSetting::Bandwidth(None));
        send(&mut network, A, B, 100);
        assert_eq!(log(&mut network), ["0 4", "100 1", "200 2", "210 3"]);
    }

    #[test]
    fn no_message_overtakes_on_a_link_that_keeps_the_order() {
        let run = |order: LinkSetting| {
            let mut network = network(&[takes(100), order]);
            send(&mut network, A, B, 1);
            set(&mut network, takes(30));
            send(&mut network, A, B, 1);
            send(&mut network, B, A, 1);
            set(&mut network, takes(200));
            send(&mut network, A, B, 1);
            log(&mut network)
        };
        assert_eq!(run(KEPT), ["30 3", "100 1", "100 2", "200 4"]);
        let free = LinkSetting::Order(None);
        assert_eq!(run(free), ["30 2", "30 3", "100 1", "200 4"]);
    }

    #[test]
    fn keeping_the_order_includes_messages_already_in_flight() {
        let mut network = network(&[takes(100)]);
        send(&mut network, A, B, 1);
        set(&mut network, takes(10));
        send(&mut network, A, B, 1);
        set(&mut network, KEPT);
        send(&mut network, A, B, 1);
        assert_eq!(log(&mut network), ["10 2", "100 1", "100 3"]);
    }

    #[test]
    fn a_lost_message_keeps_its_place_in_the_queue() {
        let mut network = network(&[takes(100), KEPT]);
        set(&mut network, LinkSetting::Loss(Some(Ratio::ALL.into())));
        send(&mut network, A, B, 1);
        set(&mut network, LinkSetting::Loss(None));
        set(&mut network, takes(10));
        send(&mut network, A, B, 1);
        let log = log(&mut network);
        assert!(log[0].ends_with("lost 1"), "{log:?}");
        assert_eq!(log[1], "100 2");
    }

    #[test]
    fn a_duplicate_needs_no_bandwidth_and_arrives_after_its_original() {
        let uniform = Latency::Uniform {
            min: Span::ZERO,
            max: Span::from_millis(400),
        };
        let settings = [
            LinkSetting::Latency(Some(uniform)),
            KEPT,
            bandwidth(1_000, 99),
        ];
        let run = |twice: bool| {
            let mut network = network(&settings);
            if twice {
                set(&mut network, LinkSetting::Duplicate(Some(Ratio::ALL)));
            }
            (0..40).for_each(|_| assert!(send(&mut network, A, B, 10)));
            let mut firsts = Vec::new();
            let mut order = Vec::new();
            while let Some(NetworkEvent::Arrived(flight)) = network.next(SimTime::MAX, |_, _| {}) {
                order.push((flight.number, flight.is_copy));
                if !flight.is_copy {
                    firsts.push(network.now());
                }
            }
            (firsts, order)
        };
        let (plain, _) = run(false);
        let (firsts, order) = run(true);
        assert_eq!(
            plain, firsts,
            "the firsts travel as if there were no copies"
        );
        assert_eq!(order.len(), 80);
        let position = |number: u64| order.iter().position(|(n, _)| *n == number);
        for (number, _) in order.iter().filter(|(_, is_copy)| *is_copy) {
            assert!(
                position(*number) > position(*number - 1),
                "copy {number} came first"
            );
        }
    }

    #[test]
    fn released_messages_keep_the_order() {
        let mut network = network(&[takes(100), KEPT]);
        send(&mut network, A, B, 1);
        network.advance_to(SimTime::from_micros(50_000));
        network.hold(A, B);
        network.advance_to(SimTime::from_micros(60_000));
        set(&mut network, takes(45));
        // Held from now on with 45 ms to go, 5 less than the first.
        send(&mut network, A, B, 1);
        network.advance_to(SimTime::from_micros(200_000));
        network.release(A, B);
        set(&mut network, takes(10));
        send(&mut network, A, B, 1);
        assert_eq!(log(&mut network), ["250 1", "250 2", "250 3"]);
    }

    #[test]
    fn swapping_exchanges_arrival_times_even_if_the_link_keeps_the_order() {
        let mut network = network(&[takes(100), KEPT]);
        send(&mut network, A, B, 1);
        set(&mut network, takes(130));
        send(&mut network, A, B, 1);
        send(&mut network, A, C, 1);
        set(&mut network, takes(170));
        send(&mut network, A, B, 1);
        let (first, _) = network.find(1).expect("it is in flight");
        let (next, number) = network.next_on_link(first).expect("there is one");
        assert_eq!(number, 2, "the next on its link, not the one to C");
        network.swap(first, next);
        assert_eq!(
            network.next_on_link(first).map(|(_, number)| number),
            Some(4)
        );
        let (last, _) = network.find(4).expect("it is in flight");
        assert!(network.next_on_link(last).is_none());
        assert_eq!(log(&mut network), ["100 2", "130 1", "130 3", "170 4"]);
    }
}
