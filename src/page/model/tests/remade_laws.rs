//! The laws of runs that are made from runs, in random visits under every protocol.

use super::browser::Tab;
use super::fits::choose;
use super::undo::REDO;
use super::{UNDO, open};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::page::action::Action;
use crate::page::toolbar::action::RunAction;
use crate::page::what_if::action::WhatIfAction;
use crate::protocol::guide::{Entry, entries};
use crate::runs::trial::{Timetable, Trial};
use crate::test_support::cases;

/// Returns all commands of the open run, given or planned.
fn timetable(tab: &Tab) -> Vec<String> {
    let commands = tab.model.session.history.current().recording().commands;
    Vec::from_iter(
        commands
            .iter()
            .map(|given| format!("{} {}", given.moment.at, given.command)),
    )
}

fn keep(tab: &mut Tab, change: &str) {
    tab.act(Action::WhatIf(WhatIfAction::Type(change.to_owned())));
    while tab
        .model
        .features
        .what_if
        .view()
        .is_some_and(|view| view.rooms.is_none())
    {
        tab.frame();
    }
    if tab
        .model
        .features
        .what_if
        .view()
        .is_some_and(|view| view.refusal.is_none())
    {
        super::what_if::act(tab, WhatIfAction::Keep);
    }
}

#[track_caller]
fn assert_replay_is_same(tab: &Tab, what: &str) {
    let run = tab.model.session.history.current();
    let mut trial = Trial::of(Timetable::of(run.recording(), run.live()));
    let mut original = run.live().clone();
    let until = original.now();
    original.run_until(until, u64::MAX);
    trial.run_until(until, &mut ());
    assert_eq!(trial.run.fingerprint(), original.fingerprint(), "{what}");
}

/// Takes a step, and returns its name. It is at most one action.
fn take_step(tab: &mut Tab, dice: Stream, entry: Entry, steps: &[String]) -> String {
    let draw = |nth, below| dice.draw(nth).below(below);
    let port = 8001 + draw(1, 5);
    let later = tab.model.snapshot.now.as_micros() / 1_000_000 + 1 + u64::from(draw(2, 6));
    let flight = tab
        .model
        .session
        .run()
        .network()
        .flights_unsorted()
        .map(|flight| flight.number)
        .min();
    let line = match draw(0, 24) {
        0 => format!("kill {port}"),
        1 => format!("freeze {port}"),
        2 => format!("at {later}s book {port} Plan{later}"),
        3 => format!("book {port} Now{later}"),
        4 => format!("delete {port}"),
        5 => format!("loss {}% from {port}", 10 * draw(2, 9)),
        6 => "partition 8001,8002 | 8003,8004".to_owned(),
        7 => "heal".to_owned(),
        8 => format!("restart {port}"),
        9 => format!("every 4s for 1s isolate {port}"),
        10 => format!("message {} drop", flight.unwrap_or(1)),
        11 => format!("at {later}s thaw {port}"),
        12..16 => format!("run {}ms", 100 + draw(2, 3_000)),
        16..19 => {
            tab.reload();
            return "reload".to_owned();
        }
        19 | 20 => {
            let change = ["loss 20%", "latency 70ms", "at 2s kill 8005"][draw(2, 3) as usize];
            keep(tab, change);
            return format!("keep {change}");
        }
        21 => {
            tab.act(Action::Runs(RunAction::StartAfresh));
            return "start afresh".to_owned();
        }
        _ => {
            choose(tab, entry);
            let once = timetable(tab);
            choose(tab, entry);
            assert_eq!(timetable(tab), once, "{steps:?}");
            tab.act(UNDO);
            return "fit".to_owned();
        }
    };
    tab.try_to_give(&line);
    line
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_visit_can_be_replayed_and_undone_under_every_protocol() {
    for (index, entry) in (0..).zip(entries()) {
        for seed in 0..cases(1, 12) {
            let mut tab = open("?explore");
            let mut earlier = vec![timetable(&tab)];
            choose(&mut tab, entry);
            earlier.push(timetable(&tab));
            let mut steps = vec![format!("{} with seed {seed}", entry.about.name)];

            for step in 0..24 {
                let dice = Stream::new(Seed(seed), Purpose::Topology, 100 * index + step);
                let name = take_step(&mut tab, dice, entry, &steps);
                steps.push(name);
                let what = format!("{steps:?}");
                earlier.push(timetable(&tab));
                assert_replay_is_same(&tab, &what);

                if step % 4 == 3 {
                    let room = |tab: &Tab| {
                        (
                            timetable(tab),
                            tab.model.snapshot.now,
                            tab.model.session.run().fingerprint(),
                        )
                    };
                    let before = room(&tab);
                    tab.act(UNDO);
                    if step % 8 == 7 {
                        tab.reload();
                    }
                    tab.act(REDO);
                    assert_eq!(room(&tab), before, "{what}");
                }
            }

            let mut passed = vec![timetable(&tab)];
            while tab.model.features.time.strip().can_undo {
                tab.act(UNDO);
                if passed.len() % 3 == 0 {
                    tab.reload();
                }
                passed.push(timetable(&tab));
            }
            passed.reverse();
            passed.dedup();
            earlier.dedup();
            assert_eq!(passed, earlier, "{steps:?}");
        }
    }
}
