use super::*;
use crate::base::rng::Seed;
use crate::command::Statement;
use crate::simulation::journal::EventKind;
use crate::simulation::tests::{room, statement};

/// Parses the goal of a `run` line.
fn until(line: &str) -> Until {
    match statement(line) {
        Statement::Run(until) => until,
        other => panic!("{other} is no run"),
    }
}

/// Runs for at most so many seconds, until a goal is reached.
fn wait(run: &mut Simulation, goal: Goal, secs: u64) -> bool {
    let deadline = run.now() + Span::from_secs(secs);
    run.run_until_either([goal, Goal::Nothing], deadline, u64::MAX)
}

fn goal(run: &Simulation, line: &str) -> Goal {
    match run.ending(&until(line)) {
        Ok(StopCondition::When(goal)) => goal,
        other => panic!("{line} is over {other:?}"),
    }
}

fn at(run: &Simulation, line: &str) -> String {
    match run.ending(&until(line)) {
        Ok(StopCondition::At(moment)) => moment.to_string(),
        other => panic!("{line} is over {other:?}"),
    }
}

/// ada and bob are peers, cy knows no node. The latency is half a second, and gossip is off.
const THREE: &str = "set gossip off\nset peers 0\nlatency 500ms\nnew ada:81 book Dune\nnew bob:82 book Emma\n\
    new cy:83 book Walden\nlink ada bob";

#[test]
fn a_span_counts_from_now_and_a_moment_is_absolute() {
    let run = room("new 2\nrun 1500ms");
    assert_eq!(at(&run, "run 5s"), "6.5s");
    assert_eq!(at(&run, "run 0s"), "1.5s");
    assert_eq!(at(&run, "run to 2s#3"), "2s#3");
    assert_eq!(at(&run, "run to 1.5s"), "1.5s");
    assert_eq!(at(&run, "run 2400h"), "2400h", "no run goes on for longer");
}

#[test]
fn rounds_include_the_current_one() {
    let mut run = room("set gossip 2s\nnew 2");
    assert_eq!(at(&run, "run 1 round"), "2s");
    assert_eq!(at(&run, "run 3 rounds"), "6s");
    run.play("run 1999999us");
    assert_eq!(at(&run, "run 1 round"), "2s");
    run.play("run 1us");
    assert_eq!(at(&run, "run 1 round"), "4s", "the second has begun");
    run.play("run 500ms");
    assert_eq!(at(&run, "run 2 rounds"), "6s");
    assert_eq!(at(&run, "run 1000000 rounds"), "2000002s");
}

#[test]
fn without_gossip_a_round_is_a_second() {
    let run = room("set gossip off\nnew 2\nrun 2.5s");
    assert_eq!(at(&run, "run 2 rounds"), "4s");
}

#[test]
fn the_goal_nothing_is_never_reached() {
    let mut run = room("new 3");
    assert!(!run.is_reached(Goal::Nothing), "nothing has");
    assert!(!wait(&mut run, Goal::Nothing, 30), "nothing has");
    assert_eq!(run.now().to_string(), "30s");
    assert!(
        !Simulation::new(Seed(7)).is_reached(Goal::default()),
        "nothing has"
    );
}

#[test]
fn agreement_is_reached_when_the_last_node_knows() {
    let mut run = room("set topology ring\nnew 5");
    let agreement = goal(&run, "run until converged");
    assert_eq!(agreement, Goal::Agreement);
    assert!(wait(&mut run, agreement, 60), "they never agree");
    assert_eq!(run.coverage().pairs(), (25, 25));
    assert_eq!(run.coverage().converged_at(), Some(run.now()));
    run.play("book 8001 \"A new one\"");
    assert!(
        !run.is_reached(agreement),
        "no other node knows the new favourite"
    );
    let empty = Simulation::new(Seed(7));
    assert!(!empty.is_reached(agreement), "an empty room cannot agree");
}

#[test]
fn the_goal_loss_means_the_next_loss() {
    let mut run = room("set topology ring\nloss 20%\nset gossip 500ms\nnew 5");
    let lost = |run: &Simulation| run.summary().lost;
    let is_loss = |run: &Simulation| {
        let last = run.journal().latest_first().next();
        last.is_some_and(|(_, entry)| matches!(entry.what, EventKind::Lost(..)))
    };
    for nth in 1..=10 {
        let loss = goal(&run, "run until loss");
        assert_eq!(loss, Goal::Loss { beyond: nth - 1 });
        assert!(!run.is_reached(loss), "the one before is over");
        assert!(wait(&mut run, loss, 60), "nothing is lost");
        assert_eq!(lost(&run), nth);
        assert!(is_loss(&run), "it stopped at something else");
    }
    run.play("loss 0%\nrun 5s");
    let loss = goal(&run, "run until loss");
    let now = run.now();
    assert!(!wait(&mut run, loss, 10), "a message was lost without loss");
    assert_eq!(run.now(), now + Span::from_secs(10));
}

#[test]
fn a_favourite_is_known_from_the_message_that_brings_it() {
    let mut run = room(THREE);
    let knows = goal(&run, "run until ada knows bob");
    let ada = NodeId(81);
    let bob = NodeId(82);
    assert_eq!(
        knows,
        Goal::Favourite {
            node: ada,
            origin: bob
        }
    );
    assert!(!wait(&mut run, knows, 5), "no favourite was sent");
    run.play("join ada bob");
    assert!(wait(&mut run, knows, 5), "bob has answered");
    assert_eq!(run.moment().to_string(), "6s");
    let back = goal(&run, "run until bob knows ada");
    assert!(!run.is_reached(back), "ada has told nothing");
    run.play("book bob Walden");
    assert!(!run.is_reached(knows), "it knows his old one");
}

#[test]
fn nodes_know_their_own_favourites_and_dead_nodes_keep_their_knowledge() {
    let mut run = room(&format!("{THREE}\njoin ada bob\nrun 1s"));
    assert!(
        run.is_reached(goal(&run, "run until cy knows 83")),
        "its own"
    );
    run.play("kill ada\nkill bob");
    for line in ["run until ada knows bob", "run until ada knows \"Emma\""] {
        assert!(run.is_reached(goal(&run, line)), "{line}");
    }
    run.play("restart ada blank");
    let knows = goal(&run, "run until ada knows bob");
    assert!(!run.is_reached(knows), "it has forgotten");
}

#[test]
fn a_forged_favourite_is_not_known() {
    let forged = r#"{"uuid": "f", "address": "127.0.0.1", "port": 82, "version": 1, "ttl": 1, "payload": "a lie"}"#;
    let run = room(&format!("{THREE}\nsend ada {forged}"));
    let of_bob = goal(&run, "run until ada knows bob");
    assert!(!run.is_reached(of_bob), "it knows a lie");
    let lie = goal(&run, "run until ada knows \"a lie\"");
    assert!(run.is_reached(lie), "it does know of the lie");
}

#[test]
fn a_book_is_known_as_anyones_favourite() {
    let mut run = room(THREE);
    let of = |run: &Simulation, who: &str, title: &str| {
        let line = format!("run until {who} knows {title:?}");
        run.is_reached(goal(run, &line))
    };
    assert!(of(&run, "ada", "Dune"), "its own");
    assert!(!of(&run, "ada", "Emma"), "nobody has told it");
    run.play("book cy Emma\nlink ada cy\njoin ada cy");
    run.play("run until ada knows \"Emma\"");
    assert_eq!(run.now().to_string(), "1s");
    assert!(of(&run, "ada", "Emma"), "from cy, though it is bob's too");
    assert!(
        !run.is_reached(goal(&run, "run until ada knows bob")),
        "not from bob"
    );
    run.play("book ada Beloved");
    assert!(!of(&run, "ada", "Dune"), "it likes another by now");
}

#[test]
fn the_first_of_two_goals_ends_the_wait_without_an_extra_step() {
    let mut run = room(&format!("{THREE}\njoin ada bob"));
    let knows = goal(&run, "run until ada knows bob");
    let never = goal(&run, "run until loss");
    let both = [knows, never];
    for pair in [both, [never, knows]] {
        let mut run = run.clone();
        assert!(run.run_until_either(pair, SimTime::MAX, u64::MAX));
        assert_eq!((run.now().to_string().as_str(), run.events()), ("1s", 3));
    }
    // An event costs more than one unit of work, so each of these limits allows one event.
    for events in [1, 2] {
        assert!(!run.run_until_either(both, SimTime::MAX, 1), "too few");
        assert_eq!(run.events(), events);
    }
    assert!(!run.run_until_either(both, run.now(), 0), "none at all");
    assert!(run.run_until_either(both, SimTime::MAX, 1), "the third");
    assert!(run.run_until_either(both, SimTime::MAX, 0), "reached");
    assert_eq!(run.events(), 3);
}

#[test]
fn waiting_leaves_no_trace_in_the_journal() {
    let mut waited = room(THREE);
    waited.play("join ada bob\nrun until ada knows bob\nrun 5s");
    let mut plain = room(THREE);
    plain.play("join ada bob\nrun 6s");
    assert_eq!(waited.summary(), plain.summary());
}
