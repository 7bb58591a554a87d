//! Tests of trials: their commands, their rules to stop, and other seeds.

use super::{Stop, Timetable, Trial};
use crate::analysis::news::News;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::test_support::cases;
use crate::test_support::played;
use crate::test_support::rooms::Room;
use crate::test_support::sessions::assert_same;

const LINE: &str =
    "set gossip off; latency 100ms; new ada; new bob; new eve; link ada bob; link bob eve";

fn timetable(lines: &str) -> Timetable {
    let run = played(lines);
    Timetable::of(run.recording(), &run)
}

fn waited(mut trial: Trial, stop: Stop) -> Trial {
    while !trial.wait_for(stop, &mut ()) {}
    trial
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_trial_without_a_change_is_the_run_itself() {
    for seed in 0..cases(60, 1_500) {
        let mut run = Room::of(seed).run;
        let until = run.now();
        run.run_until(until, u64::MAX);
        let mut trial = Trial::of(Timetable::of(run.recording(), &run));
        trial.run_until(until, &mut ());
        assert_eq!(trial.refused, []);
        assert_same(&trial.run, &run);
    }
}

#[test]
fn no_rule_ends_a_trial_before_its_last_command() {
    let room = timetable(&format!("{LINE}; kill bob; run 5m; restart bob"));
    for stop in [Stop::Quiet, Stop::Settled, Stop::Landed(None)] {
        let trial = waited(Trial::of(room.with_seed(Seed(9))), stop);
        let last = trial.run.commands().last().unwrap();
        assert_eq!(
            (last.moment.at.to_string(), last.command.to_string()),
            ("5m".to_owned(), "restart bob".to_owned())
        );
    }
}

#[test]
fn each_rule_waits_for_its_own_state() {
    let mut run = played(&format!("{LINE}; book ada Kim; gossip ada"));
    let news = News::newest(&run, NodeId(8001)).unwrap();
    assert!(
        ![
            Stop::Quiet,
            Stop::Heard(news),
            Stop::Landed(Some(news)),
            Stop::Landed(None)
        ]
        .iter()
        .any(|stop| stop.holds_in(&run))
    );

    let trial = Trial::going_on(run.clone(), Timetable::new(run.seed(), Vec::new()))
        .looking_every(Span::from_millis(10));
    assert_eq!(
        waited(trial, Stop::Heard(news)).run.now(),
        SimTime::from_micros(200_000)
    );

    // A message to a dead node will never land.
    run.apply(&"kill bob".parse().unwrap()).unwrap();
    assert!(Stop::Landed(Some(news)).holds_in(&run) && !Stop::Quiet.holds_in(&run));
}

#[test]
fn a_command_on_a_message_follows_its_link() {
    let mut room = timetable(&format!("{LINE}; book ada Kim; gossip ada; message 1 drop"));
    let gossip = room.commands.len() - 2;
    let mut earlier = room.commands[gossip].clone();
    earlier.command = "gossip eve".parse().unwrap();
    room.commands.insert(gossip, earlier);
    let trial = waited(Trial::of(room.clone()), Stop::Quiet);
    assert_eq!(
        trial.run.commands().last().unwrap().command.to_string(),
        "message 2 drop"
    );

    room.commands.remove(gossip + 1);
    let refused = waited(Trial::of(room), Stop::Quiet).refused;
    assert_eq!(
        Vec::from_iter(refused.iter().map(|given| given.command.to_string())),
        ["message 1 drop"]
    );
}
