//! Exchanges in generated rooms, compared with what the runs have sent.

use std::collections::BTreeMap;

use super::*;
use crate::analysis::exchange::words;
use crate::base::rng::mix;
use crate::base::time::Span;
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::journal::Transit;
use crate::simulation::{Goal, Simulation};
use crate::test_support::cases;
use crate::test_support::rooms::Room;
use crate::test_support::sessions::set_up;

/// A run, with every message that its log or its network has shown.
struct Observed {
    history: History,
    messages: BTreeMap<u64, Transit>,
    entries_read: u64,
}

impl Observed {
    fn new(run: ScheduledRun) -> Self {
        Self {
            history: History::new(run),
            messages: BTreeMap::new(),
            entries_read: 0,
        }
    }

    fn run(&self) -> &Simulation {
        self.history.simulation()
    }

    /// Lets time pass, in slices so short that the log drops nothing unread.
    fn run_until(&mut self, end: SimTime, work: u64) {
        for _ in 0..work / 1_000 {
            self.history
                .run_until(end, 1_000, Goal::Nothing)
                .expect("the commands were given before");
            let journal = self.history.simulation().journal();
            let unread = journal
                .latest_first()
                .take_while(|(number, _)| *number >= self.entries_read);
            self.messages.extend(
                unread
                    .filter_map(|(_, entry)| entry.what.transit())
                    .map(|transit| (transit.number, *transit)),
            );
            self.entries_read = journal.length();
        }
        let flights = self.history.simulation().network().flights_unsorted();
        self.messages
            .extend(flights.map(|flight| (flight.number, Transit::of(flight))));
    }

    /// Returns the target for a message picked at random: for every other seed, one of the latest.
    fn pick(&self, seed: u64) -> Option<Target> {
        let among = if seed.is_multiple_of(2) {
            usize::MAX
        } else {
            20
        };
        let place = (mix(seed) as usize).checked_rem(self.messages.len().min(among))?;
        let Transit {
            number, sent_at, ..
        } = *self.messages.values().nth_back(place)?;
        Some(Target::Message { number, sent_at })
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_whole_flood_crosses_each_link_twice_except_those_of_its_tree() {
    for seed in 0..cases(8, 45) {
        let nodes = [8, 2, 10, 3, 12, 24, 5, 60, 80][seed as usize % 9];
        let topology = ["random 1", "line", "grid", "star", "tree"][seed as usize % 5];
        let lines = format!(
            "seed {seed}\nprotocol flooding over fixed\nset ttl 100\nset topology {topology}\nnew {nodes}"
        );
        let mut room = Observed::new(set_up(&lines));
        room.run_until(SimTime::ZERO + Span::from_secs(20), 150_000);

        let ends_of_links: usize = room
            .run()
            .members()
            .values()
            .map(|member| member.node.peers().len())
            .sum();
        let exchange = find(&room.history, &room.pick(seed).expect(&lines)).expect(&lines);
        let total = words::total(&exchange);
        // Along a line of many nodes a flood takes longer than a replay can follow.
        if topology == "line" && nodes > 24 && total.contains("cut short") {
            continue;
        }
        assert!(
            total.contains(&format!("has {} message", ends_of_links - nodes + 1)),
            "{lines}\n{total}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_exchange_has_the_messages_that_the_run_sent() {
    let mut whole = 0;
    let mut cut_short = 0;
    let mut silent = 0;
    for seed in 0..cases(26, 240) {
        let generated = Room::of(seed * 7);
        let lines = &generated.lines;
        let mut room = Observed::new(set_up(lines));
        room.run_until(generated.run.now() + Span::from_secs(5), 40_000);
        let Some(target) = room.pick(seed) else {
            silent += 1;
            continue;
        };
        let exchange = find(&room.history, &target).unwrap_or_else(|| panic!("{lines}{target:?}"));
        assert!(
            words::chosen_message(room.run(), &exchange).is_some(),
            "{lines}{target:?}"
        );

        room.run_until(target.at() + Span::from_secs(60), 40_000);
        for arrow in &exchange.arrows {
            let act = &exchange.acts[arrow.act];
            let sent = room
                .messages
                .get(&arrow.number)
                .map(|sent| (sent.from, sent.to, sent.sent_at));
            assert!(
                act.at >= room.run().now() || sent == Some((Some(act.node), arrow.to, act.at)),
                "{lines}{arrow:?}"
            );
        }
        if !exchange.has_beginning || !exchange.has_end {
            assert!(!words::total(&exchange).contains("in all"), "{lines}");
            cut_short += 1;
            continue;
        }

        // A replay of all of the run finds no further message.
        let replay = room
            .history
            .retrace_in_slices(SimTime::ZERO..=room.run().now(), 10, &|_| false);
        let trail = replay.trail().expect("a trail");
        for act in trail.exchange(target.act(&replay).expect(lines)) {
            for sent in &trail.acts[act].sent {
                assert!(
                    exchange
                        .arrows
                        .iter()
                        .any(|arrow| arrow.number == sent.number),
                    "{lines}{target:?} lacks {:?}",
                    trail.acts[act]
                );
            }
        }
        whole += 1;
    }
    println!("{whole} whole, {cut_short} cut short, {silent} rooms without a message");
    assert!(
        whole > 2 * (cut_short + silent),
        "{whole} {cut_short} {silent}"
    );
}
