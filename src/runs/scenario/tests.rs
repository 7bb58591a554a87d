use std::rc::Rc;

use super::*;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::settings::{PEERS, TTL};
use crate::runs::scheduled_run::StopReason;
use crate::simulation::Goal;
use crate::simulation::Summary;
use crate::simulation::recording::TimedCommand;
use crate::test_support::sessions::{
    begin, command, finished, in_words, moment, ms, pass, script, set_up,
};

/// Returns the reason why the file cannot be run to its end.
fn error_of(text: &str) -> String {
    begin(text).finish().expect_err(text).to_string()
}

fn given(run: &Simulation) -> Vec<String> {
    in_words(run.commands())
}

fn at(micros: u64) -> SimTime {
    SimTime::from_micros(micros)
}

// -- reading --

#[test]
fn a_script_may_be_indented_and_have_long_comments() {
    let comments = "    // A remark.\n".repeat(2_000);
    for (between, indent) in [("\n", "    "), ("\n\n", "\t"), (" ", "\u{a0} ")] {
        let code = format!("{comments}{indent}fn on_timer() {{ }}");
        let file = format!("new 2\nscript mine{between}{indent}```\n{code}\n{indent}```\nrun 1s");
        let steps = ScenarioFile::parse(&file).expect("a scenario").steps;
        let name = "mine".to_owned();
        let script = ScenarioAction::Do(Command::Script { name, text: code });
        assert!(steps.len() == 3 && steps[1].action == script, "{indent:?}");
    }
}

#[test]
fn the_comment_at_the_top_is_the_title_and_the_story() {
    let read = script(
        "#   A title \n#\n# One line\n#   and another.\n#\n#\n# A second paragraph.\n\n# Not the story.\nseed 4\nnew 3\n",
    );
    assert_eq!(read.title, "A title");
    assert_eq!(read.story, ["One line and another.", "A second paragraph."]);
    assert_eq!(read.seed, Some(Seed(4)));
    assert_eq!(read.steps.len(), 1);
    assert_eq!(read.steps[0].line, 11, "lines are counted from 1");
}

#[test]
fn a_file_needs_no_title_no_story_no_seed_and_no_lines() {
    assert_eq!(script(""), ScenarioFile::default());
    let titled = script("# Only a title");
    assert_eq!(
        (titled.title.as_str(), titled.story.len()),
        ("Only a title", 0)
    );
    let run = finished("");
    assert_eq!((run.now(), run.seed()), (SimTime::ZERO, SEED));
}

#[test]
fn only_a_comment_at_the_very_top_is_the_title_and_the_story() {
    for (text, title) in [
        ("new 3\n# A remark\nrun 1s\n", ""),
        ("\n# A title\nnew 3\n", "A title"),
    ] {
        let read = script(text);
        assert_eq!(
            (read.title.as_str(), read.story.len()),
            (title, 0),
            "{text}"
        );
    }
    let read = script("  # A title\n  #\n  # A story.\nnew 3\n# A remark\n");
    assert_eq!(
        (read.title.as_str(), &read.story[..]),
        ("A title", &["A story.".to_owned()][..])
    );
}

#[test]
fn a_byte_order_mark_and_windows_line_endings_change_nothing() {
    let text = "# T\n#\n# S\nseed 3\nnew 2\nrun 1s\n";
    assert_eq!(script(&format!("\u{feff}{text}")), script(text));
    assert_eq!(script(&text.replace('\n', "\r\n")), script(text));
}

#[test]
fn a_file_that_is_too_long_is_not_read() {
    let why = ScenarioFile::parse(&"#".repeat(FILE_BYTES_MAX + 1)).expect_err("too long");
    assert_eq!(why.to_string(), "the file is larger than 4 MB, the limit");
    let comments = format!("{}\n", "#".repeat(999)).repeat(FILE_BYTES_MAX / 1_000);
    assert_eq!(script(&comments).steps.len(), 0);
}

// -- executing --

/// bob joins ada. The request and the answer take half a second each, so the answer arrives at 1 s exactly.
const JOINS: &str = "set gossip off\nlatency 500ms\nnew ada\nnew bob join ada";

/// Returns a file in which bob joins ada and is killed at a moment.
fn killed_at(moment: &str) -> String {
    format!("{JOINS}\nat {moment} kill bob\nrun 2s")
}

#[test]
fn a_line_without_a_time_takes_effect_when_it_is_reached() {
    let run = finished("new 2\nrun 1s\nkill 8001\nrun 500ms\nkill 8002");
    assert_eq!(given(&run), ["0s new 2", "1s kill 8001", "1.5s kill 8002"]);
}

#[test]
fn a_line_with_a_time_waits_for_a_run_to_reach_it() {
    let run = finished("new 3\nat 2s kill 8002\nat 1s kill 8001\nkill 8003\nrun 1500ms\nrun 1s");
    assert_eq!(
        given(&run),
        ["0s new 3", "0s kill 8003", "1s kill 8001", "2s kill 8002"]
    );
    assert_eq!(run.now(), ms(2_500));
}

#[test]
fn lines_for_one_instant_take_effect_in_file_order() {
    let lines = "at 1s book 8001 Emma\nat 2s book 8002 Dune\nat 1s book 8002 Emma\nat 1s kill 8001";
    let run = finished(&format!(
        "new 2\n{lines}\nrun 1s\nat 1s restart 8001\nrun 1s\n"
    ));
    assert_eq!(
        given(&run)[1..],
        [
            "1s book 8001 \"Emma\"",
            "1s book 8002 \"Emma\"",
            "1s kill 8001",
            "1s restart 8001",
            "2s book 8002 \"Dune\""
        ]
    );
}

#[test]
fn a_line_with_a_time_comes_after_all_events_of_that_instant() {
    let run = finished(&killed_at("1s"));
    assert_eq!(run.summary().dead, 0, "bob died before the answer came");
    assert_eq!(run.summary().delivered, 3);
}

#[test]
fn a_line_may_name_a_place_within_an_instant() {
    for (place, delivered, dead) in [
        ("1s#0", 1, 2),
        ("1s#1", 2, 1),
        ("1s#2", 3, 0),
        ("1s#3", 3, 0),
    ] {
        let summary = finished(&killed_at(place)).summary();
        assert_eq!(
            (summary.delivered, summary.dead),
            (delivered, dead),
            "{place}"
        );
    }
}

#[test]
fn a_run_to_a_moment_ends_there() {
    let text = |end: &str| format!("{JOINS}\n{end}\nkill bob\nrun 2s");
    for (end, moment, events) in [
        ("run to 700ms", "700ms", 1),
        ("run to 1s#0", "1s#0", 1),
        ("run to 1s#1", "1s#1", 2),
        ("run to 1s", "1s", 3),
        ("run to 1s#3", "1s", 3),
        ("run 200ms\nrun to 1s#2", "1s", 3),
        ("run to 1s#1\nrun 0s", "1s", 3),
        ("run to 1s#1\nrun to 1s#1", "1s#1", 2),
        ("run 1s\nrun to 1s", "1s", 3),
    ] {
        let run = finished(&text(end));
        assert_eq!(given(&run)[4..], [format!("{moment} kill bob")], "{end}");
        let delivered_and_dead = (run.summary().delivered, run.summary().dead);
        assert_eq!(delivered_and_dead, (events, 3 - events), "{end}");
    }
    assert_eq!(
        error_of(&text("run 2s\nrun to 1s")),
        "line 6: 1s has passed: the run has reached 2s"
    );
}

/// Runs the file up to a moment.
fn up_to(text: &str, end: &str) -> Result<Simulation, ScenarioError> {
    let mut room = begin(text);
    room.run_to(moment(end))?;
    Ok(room.simulation)
}

#[test]
fn a_moment_comes_after_the_command_that_caused_it() {
    let message = r#"{"uuid": "r", "address": "x", "port": 1, "ttl": 4, "payload": "p"}"#;
    // Messages held for the frozen ada arrive at 1 s when she is thawed, after everything else at that instant.
    let text = format!(
        "set gossip off\nnew ada\nfreeze ada\nsend ada {message}\nat 1s thaw ada\nat 1s#1 kill ada\nrun 2s"
    );
    let run = up_to(&text, "1s#0").expect("it comes");
    assert_eq!(given(&run)[4..], ["1s thaw ada"]);
    assert_eq!(
        (run.moment().to_string().as_str(), run.events()),
        ("1s#0", 0)
    );
    for moment in ["1s#1", "1s", "2s"] {
        let run = up_to(&text, moment).expect("it comes");
        assert_eq!(given(&run)[4..], ["1s thaw ada", "1s kill ada"], "{moment}");
    }
    let asks = &killed_at("1s");
    for (moment, commands) in [
        ("1s#0", 4),
        ("1s#1", 4),
        ("1s#2", 5),
        ("1s#3", 5),
        ("1s", 5),
    ] {
        let run = up_to(asks, moment).expect("it comes");
        assert_eq!(given(&run).len(), commands, "{moment}");
    }
}

#[test]
fn running_to_a_moment_notices_goals_within_its_instant() {
    let text = "set gossip off\nset peers 0\nlatency 500ms\nnew ada\nnew bob\nnew cy\njoin ada bob\njoin cy bob\n\
        run until ada knows bob\nset ttl 3\nrun 1s";
    let whole = finished(text);
    assert_eq!(given(&whole)[8..], ["1s#2 set ttl 3"]);
    for (moment, commands) in [("1s#1", 8), ("1s#2", 9), ("1s#3", 9), ("1s", 9)] {
        let run = up_to(text, moment).expect("it comes");
        assert_eq!(given(&run), given(&whole)[..commands], "{moment}");
    }
}

#[test]
fn a_line_for_the_last_instant_of_a_file_takes_effect() {
    let run = finished("new 2\nat 5s kill 8001\nrun 5s");
    assert_eq!(given(&run)[1..], ["5s kill 8001"]);
}

#[test]
fn a_refused_line_undoes_nothing_and_the_rest_may_follow() {
    let mut room = set_up("new 2\nat 1s kill 8003\nat 2s kill 8001\nrun 3s");
    let refused = room.run_until(ms(3_000), u64::MAX, Goal::Nothing);
    assert_eq!(refused.map_err(|e| e.line), Err(2));
    assert_eq!(room.simulation.now(), ms(1_000));
    pass(&mut room, ms(3_000));
    assert_eq!(given(&room.simulation)[1..], ["2s kill 8001"]);
}

#[test]
fn lines_after_a_run_take_effect_at_its_end_however_time_passes() {
    let text = "new 3\nrun 1s\nkill 8001\nat 2s kill 8002\nrun 1500ms\nrestart 8001\nrun 1s";
    let whole = finished(text);
    assert_eq!(
        given(&whole)[1..],
        ["1s kill 8001", "2s kill 8002", "2.5s restart 8001"]
    );
    let mut watched = begin(text);
    pass(&mut watched, ms(1_700));
    assert_eq!(given(&watched.simulation)[1..], ["1s kill 8001"]);
    pass(&mut watched, whole.now());
    assert_eq!(watched.simulation.summary(), whole.summary());
    let mut stepped = begin(text);
    while given(&stepped.simulation).len() < 4 {
        assert_eq!(stepped.step(), Ok(true));
    }
    assert_eq!(stepped.finish(), Ok(()));
    assert_eq!(stepped.simulation.summary(), whole.summary());
}

#[test]
fn lines_after_run_until_converged_take_effect_at_that_event_however_time_passes() {
    let text = "set topology ring\nnew 5\nrun until converged\nbook 8001 Emma\nrun 1s\nkill 8002";
    let mut watched = begin(text);
    pass(&mut watched, ms(60_000));
    let mut stepped = begin(text);
    while given(&stepped.simulation).len() < 4 {
        assert_eq!(stepped.step(), Ok(true));
    }
    assert_eq!(given(&stepped.simulation), given(&watched.simulation));
    let mut alone = finished("set topology ring\nnew 5");
    assert!(
        alone.run_until_either([Goal::Agreement, Goal::Nothing], ms(60_000), u64::MAX),
        "it never converges"
    );
    let agreed = alone.moment();
    assert_eq!(
        given(&watched.simulation)[2..],
        [
            format!("{agreed} book 8001 \"Emma\""),
            format!("{} kill 8002", agreed.at + Span::from_secs(1))
        ]
    );
}

#[test]
fn a_run_with_a_goal_stops_when_it_is_reached() {
    let mut room = begin("set topology ring\nnew 5");
    assert_eq!(
        room.run_until(SimTime::MAX, u64::MAX, Goal::Agreement),
        Ok(StopReason::GoalReached)
    );
    let run = &room.simulation;
    assert_eq!(run.coverage().converged_at(), Some(run.now()));
    let now = run.now();
    assert_eq!(
        room.run_until(SimTime::MAX, u64::MAX, Goal::Agreement),
        Ok(StopReason::GoalReached)
    );
    assert_eq!(room.simulation.now(), now, "it was so already");
    let mut never = begin("loss 100%\nset topology ring\nnew 4");
    assert_eq!(
        never.run_until(ms(5_000), u64::MAX, Goal::Agreement),
        Ok(StopReason::Deadline)
    );
    assert_eq!(never.simulation.now(), ms(5_000));
}

#[test]
fn a_seed_and_settings_may_be_overridden_and_nothing_else_changes() {
    let text = "seed 3\nset ttl 4\nset gossip 1s\nnew 3\nrun 1s\nset ttl 5\nrun 1s";
    let settings = [Setting::Number(TTL, 9), Setting::Number(PEERS, 2)];
    let mut room = script(text)
        .begin(Some(Seed(8)), &settings)
        .expect("both can be set");
    room.finish().expect("a good file");
    let run = room.simulation;
    assert_eq!(run.seed(), Seed(8));
    assert_eq!(
        given(&run),
        [
            "0s set ttl 9",
            "0s set peers 2",
            "0s set gossip 1s",
            "0s new 3"
        ]
    );
    assert_eq!(run.settings().ttl(), 9);
    assert_eq!(finished(text).seed(), Seed(3));
    assert_eq!(finished("new 1").seed(), SEED);
}

#[test]
fn a_run_until_converged_stops_at_that_event() {
    let run = finished("new 5\nrun until converged\nbook 8001 Emma");
    assert!(run.now() > SimTime::ZERO, "a room of five agreed at once");
    let book = run.commands().last().map(|given| given.moment.at);
    assert_eq!(book, Some(run.now()));
    let before = finished("new 5\nrun until converged");
    assert_eq!(before.coverage().converged_at(), Some(before.now()));
}

#[test]
fn a_run_until_converged_gives_due_commands() {
    let run = finished("loss 100%\nset topology ring\nnew 4\nat 7s loss 0%\nrun until converged");
    assert_eq!(given(&run)[3..], ["7s loss 0%"]);
    let converged = run.coverage().converged_at();
    assert!(converged > Some(ms(7_000)), "{converged:?}");
}

#[test]
fn a_run_until_converged_gives_commands_within_an_instant() {
    // Two events happen at 1 s, and the book arrives with the second: bob is dead by then.
    let run = finished(&format!("{JOINS}\nat 1s#1 kill bob\nrun until converged"));
    assert_eq!(given(&run)[4..], ["1s#1 kill bob"]);
    assert_eq!(run.coverage().pairs(), (1, 1));
    assert_eq!(run.events(), 2);
}

#[test]
fn a_command_may_cause_convergence() {
    // Nothing arrives, so two nodes never agree.
    let text = "loss 100%\nset topology ring\nnew 2\nat 7s kill 8002\nrun until converged\nbook 8001 Emma\nrun 1s";
    let whole = finished(text);
    assert_eq!(
        given(&whole)[3..],
        ["7s kill 8002", "7s book 8001 \"Emma\""]
    );
    assert_eq!(whole.now(), ms(8_000));
    let mut watched = begin(text);
    pass(&mut watched, ms(8_000));
    assert_eq!(watched.simulation.summary(), whole.summary());
    assert_eq!(stepped(text, 2), given(&whole)[3..]);
    let mut waiting = begin("loss 100%\nset topology ring\nnew 2\nat 7s kill 8002");
    assert_eq!(
        waiting.run_until(ms(60_000), u64::MAX, Goal::Agreement),
        Ok(StopReason::GoalReached)
    );
    assert_eq!(waiting.simulation.now(), ms(7_000));
}

#[test]
fn a_goal_that_is_already_reached_takes_no_time() {
    let run = finished("new ada\nrun until converged\nbook ada Emma\nrun until converged");
    assert_eq!(given(&run), ["0s new ada", "0s book ada \"Emma\""]);
    assert_eq!((run.now(), run.events()), (SimTime::ZERO, 0));
}

/// ada asks bob, and two answers arrive at 1 s: his peers, and then his book.
const ASKS: &str =
    "set gossip off\nset peers 0\nlatency 500ms\nnew ada\nnew bob book Emma\njoin ada bob";

#[test]
fn a_goal_reached_at_the_instant_of_a_line_comes_before_the_line() {
    let goal_first = ["1s set ttl 3", "1s loss 10%"];
    let line_first = ["1s loss 10%", "1s set ttl 3"];
    for (wait, last) in [
        ("run until ada knows bob", goal_first),
        ("run until ada knows \"Emma\"", goal_first),
        ("loss 0%\nrun until ada knows bob\nrun to 1s", line_first),
    ] {
        let text = format!("{ASKS}\nat 1s loss 10%\n{wait}\nset ttl 3\nrun 1s");
        let whole = finished(&text);
        assert_eq!(given(&whole)[whole.commands().len() - 2..], last, "{text}");
        let commands = given(&whole).len();
        let mut stepped = begin(&text);
        while given(&stepped.simulation).len() < commands {
            assert_eq!(stepped.step(), Ok(true));
        }
        assert_eq!(given(&stepped.simulation), given(&whole), "{text}");
        let mut watched = begin(&text);
        for end in [999_999, 1_000_000, 2_000_000] {
            pass(&mut watched, at(end));
        }
        assert_eq!(watched.simulation.summary(), whole.summary(), "{text}");
    }
}

#[test]
fn a_goal_reached_within_the_instant_of_a_line_keeps_its_place() {
    // Two nodes ask bob at once: ada knows his book before cy does.
    let text = "set gossip off\nset peers 0\nlatency 500ms\nnew ada\nnew bob\nnew cy\njoin ada bob\njoin cy bob\n\
        at 1s loss 10%\nrun until ada knows bob\nset ttl 3\nrun 1s";
    let whole = finished(text);
    assert_eq!(given(&whole)[8..], ["1s#2 set ttl 3", "1s loss 10%"]);
    assert_eq!(stepped(text, 2), ["1s#2 set ttl 3", "1s loss 10%"]);
    let again = finished(&whole.recording().to_script());
    assert_eq!(again.summary(), whole.summary());
}

#[test]
fn a_run_until_loss_stops_at_the_next_one_and_a_run_of_rounds_at_the_end_of_the_last() {
    let text = "loss 50%\nset gossip 1s\nset topology ring\nnew 4\nrun 2 rounds\nset ttl 3\nrun until loss\nset ttl 4\n\
        run until loss\nset ttl 5\nrun 1 round";
    let run = finished(text);
    let moments: Vec<SimTime> = run.commands()[4..].iter().map(|g| g.moment.at).collect();
    assert_eq!(moments[0], ms(2_000));
    assert!(moments.is_sorted_by(|a, b| a < b), "{moments:?}");
    let mut losses = run.journal().latest_first().map(|(_, entry)| entry);
    let is_loss = |instant: SimTime| {
        losses.any(|entry| {
            entry.at == instant
                && matches!(entry.what, crate::simulation::journal::EventKind::Lost(..))
        })
    };
    let at_losses: Vec<bool> = moments[1..].iter().rev().copied().map(is_loss).collect();
    assert_eq!(at_losses, [true, true], "it stopped at something else");
    let end = moments[2].as_micros().div_euclid(1_000_000) + 1;
    assert_eq!(run.now(), at(end * 1_000_000));
}

#[test]
fn an_impossible_goal_is_given_up() {
    let quiet = "set gossip off\nnew ada\nnew bob";
    let divided = "line 5: news from bob is stuck: no chain of peers leads from bob to ada; link bob ada makes them peers";
    for (wait, says) in [
        (
            "run until loss",
            "line 5: no link loses messages; try loss 10%",
        ),
        ("run until ada knows bob", divided),
        ("run until ada knows \"Nostromo\"", divided),
    ] {
        let text = format!("{quiet}\nbook bob Nostromo\n{wait}");
        let mut room = begin(&text);
        assert_eq!(
            room.finish().map_err(|e| e.to_string()),
            Err(says.to_owned())
        );
        assert_eq!(room.simulation.now(), SimTime::ZERO, "{wait}");
    }
    assert_eq!(
        error_of(&format!("{quiet}\nrun until ada knows cy")),
        "line 4: there is no node named cy; there are ada:8001, bob:8002"
    );
}

#[test]
fn a_run_to_the_end_of_time_ends_even_without_events() {
    for text in [
        "",
        "set gossip off\nnew 3",
        "set gossip 1h\nnew 2\nfreeze",
        "set gossip 1h\nset repick 1h\nset ttl 1\nnew 2",
    ] {
        for forever in ["run 2400h", "run 1000000 rounds\nrun 2400h", "run to 2400h"] {
            let mut room = begin(&format!("{text}\n{forever}\nrun 2400h\nset ttl 3"));
            assert_eq!(room.finish(), Ok(()), "{text}");
            let run = &room.simulation;
            assert_eq!(run.now(), SimTime::MAX, "{text}");
            assert_eq!(
                given(run).last().map(String::as_str),
                Some("2400h set ttl 3")
            );
            assert!(run.events() < 20_000, "{} events", run.events());
            assert_eq!(room.step(), Ok(false), "time is over");
        }
    }
}

#[test]
fn a_run_stops_when_its_work_is_used_up() {
    let mut room = begin("loss 100%\nset topology ring\nnew 4");
    assert_eq!(room.finish(), Ok(()));
    assert_eq!(
        room.run_until(SimTime::MAX, 100, Goal::Agreement),
        Ok(StopReason::Work)
    );
    let work = room.work();
    let few = room.run_until(SimTime::MAX, 100, Goal::Agreement);
    assert_eq!(few, Ok(StopReason::Work));
    let done = room.work() - work;
    assert!((100..110).contains(&done), "{done}");
}

// -- splitting a run --

const SPLIT_FILE: &str = "seed 5
    latency uniform 20ms..900ms
    loss 10%
    set gossip 700ms
    set topology ring
    new 7
    at 500ms new sally:83 book emma join 8002
    at 1s freeze 8003
    at 1s book 8004 dune
    at 2.25s thaw 8003
    at 2.25s kill 8005
    at 3s restart 8005 blank
    at 3s loss 50%
    at 4s set gossip 300ms
    at 5s stop";

const END: SimTime = SimTime::from_micros(6_000_000);

fn whole() -> Summary {
    let run = finished(&format!("{SPLIT_FILE}\nrun 6s"));
    assert!(run.events() > 500, "not much of a run");
    run.summary()
}

#[test]
fn splitting_a_run_at_any_time_does_not_change_it() {
    let whole = whole();
    let boundaries = [
        0, 499_999, 500_000, 500_001, 1_000_000, 2_250_000, 3_000_000,
    ];
    let anywhere = (1..40).map(|n| n * 151_003);
    for cut in boundaries.into_iter().chain(anywhere) {
        let mut room = set_up(SPLIT_FILE);
        for end in [at(cut).min(END), END] {
            pass(&mut room, end);
            assert_eq!(room.simulation.now(), end);
        }
        assert_eq!(room.simulation.summary(), whole, "cut at {cut}");
    }
}

#[test]
fn splitting_a_run_by_work_does_not_change_it() {
    let whole = whole();
    for few in [1, 2, 7, 100] {
        let mut room = set_up(SPLIT_FILE);
        let mut pieces = 0;
        while room.run_until(END, few, Goal::Nothing) == Ok(StopReason::Work) {
            pieces += 1;
            assert!(pieces < 10_000, "it never ends");
        }
        assert_eq!(room.simulation.summary(), whole, "{few} at a time");
        assert!(pieces >= whole.events / few / 2, "{pieces} pieces of {few}");
    }
}

#[test]
fn the_time_of_the_next_event_or_line_is_known() {
    let mut room = set_up("set gossip off\nnew ada\nat 2s book ada Emma\nat 1s book ada Dune");
    assert_eq!(room.next_at(), Some(ms(1_000)));
    assert_eq!(room.step(), Ok(true));
    assert_eq!(room.simulation.now(), ms(1_000));
    assert_eq!(room.next_at(), Some(ms(2_000)));
    assert_eq!(room.step(), Ok(true));
    assert_eq!(given(&room.simulation).len(), 4);
    assert_eq!((room.step(), room.next_at()), (Ok(false), None));
}

#[test]
fn stepping_does_not_change_a_run() {
    let whole = whole();
    let mut room = begin(&format!("{SPLIT_FILE}\nrun 6s"));
    loop {
        let before = room.clone();
        let stepped = room.step();
        if stepped == Ok(false) || room.simulation.now() > END {
            room = before;
            break;
        }
        assert_eq!(stepped, Ok(true));
    }
    assert!(room.simulation.events() > 500, "few steps");
    assert_eq!(room.finish(), Ok(()));
    assert_eq!(room.simulation.summary(), whole);
}

/// Steps until this many commands have been given, and returns those after `set_up`.
fn stepped(text: &str, commands: usize) -> Vec<String> {
    let mut room = set_up(text);
    let before = given(&room.simulation).len();
    while given(&room.simulation).len() < before + commands {
        let stepped = room.step();
        assert_eq!(stepped, Ok(true), "{}", room.simulation.moment());
    }
    given(&room.simulation).split_off(before)
}

#[test]
fn a_step_skips_no_line_between_timers_of_a_dead_node() {
    // a's gossip timer would fire between 0 s and 2 s, but a is dead.
    let text = "set gossip 2s\nnew a:1\nnew b:2\nkill a\nat 1s freeze b\nrun 5s";
    assert_eq!(stepped(text, 1), ["1s freeze b"]);
}

#[test]
fn a_step_stops_for_a_line_within_an_instant() {
    for place in ["1s#0", "1s#1"] {
        assert_eq!(stepped(&killed_at(place), 1), [format!("{place} kill bob")]);
    }
    assert_eq!(stepped(&killed_at("1s#2"), 1), ["1s kill bob"]);
}

#[test]
fn a_step_stops_for_a_line_before_all_events_at_time_zero() {
    let text = "latency 0s\nset gossip off\nnew a\nnew b join a\nrun to 0s#0\nkill b\nrun 1s";
    assert_eq!(stepped(text, 1), ["0s#0 kill b"]);
    assert_eq!(given(&finished(text))[4..], ["0s#0 kill b"]);
}

#[test]
fn a_step_in_a_frozen_room_reaches_the_line_that_thaws_it() {
    let text = "set gossip 2s\nnew 3\nfreeze\nat 1s thaw\nrun 5s";
    assert_eq!(stepped(text, 1), ["1s thaw"]);
}

#[test]
fn a_step_is_one_event_or_one_line() {
    let mut room = begin(&killed_at("1s"));
    let mut tale = Vec::new();
    while room.simulation.now() < ms(1_000) || tale.len() < 8 {
        assert_eq!(room.step(), Ok(true));
        let run = &room.simulation;
        tale.push((run.moment().to_string(), run.events(), run.commands().len()));
    }
    let tale: Vec<_> = tale.iter().map(|(m, e, c)| (m.as_str(), *e, *c)).collect();
    assert_eq!(
        tale,
        [
            ("0s", 0, 1),
            ("0s", 0, 2),
            ("0s", 0, 3),
            ("0s", 0, 4),
            ("500ms", 1, 4),
            ("1s#1", 2, 4),
            ("1s", 3, 4),
            ("1s", 3, 5)
        ]
    );
}

#[test]
fn the_script_of_a_recording_ends_at_the_same_event() {
    let message = r#"{"uuid": "r", "address": "x", "port": 1, "ttl": 4, "payload": "p"}"#;
    let thawed =
        format!("set gossip off\nnew ada\nrun 1s\nfreeze ada\nsend ada {message}\nthaw ada");
    for (text, moment) in [
        (thawed.as_str(), "1s#0"),
        (&format!("{thawed}\nrun 0s"), "1s"),
        ("new 3", "0s"),
        ("", "0s"),
    ] {
        let run = finished(text);
        assert_eq!(run.moment().to_string(), moment, "{text}");
        let again = finished(&run.recording().to_script());
        assert_eq!(
            (again.moment(), again.summary()),
            (run.moment(), run.summary())
        );
        let seed = format!("seed {}\n", run.seed());
        assert_eq!(run.recording().to_script(), again.recording().to_script());
        assert!(run.recording().to_script().starts_with(&seed), "{text}");
    }
}

#[test]
fn a_run_without_a_timetable_can_go_on() {
    let mut room = ScheduledRun::of(finished("new 3\nrun 1s"));
    pass(&mut room, END);
    assert_eq!(
        room.simulation.summary(),
        finished("new 3\nrun 6s").summary()
    );
}

// -- built-in scenarios --

#[test]
fn every_built_in_scenario_has_a_title_a_story_and_a_seed_of_its_own() {
    let mut seeds = Vec::new();
    for scenario in SCENARIOS {
        let script = scenario.script();
        let slug = scenario.slug;
        assert!(
            !scenario.title().is_empty() && !scenario.summary().is_empty(),
            "{slug}"
        );
        assert!(!script.story.is_empty(), "{slug} has no story");
        let seed = script.seed.unwrap_or_else(|| panic!("{slug} has no seed"));
        assert!(!seeds.contains(&seed), "{slug} has another's seed");
        seeds.push(seed);
        if let Some((label, line)) = scenario.task() {
            let mut run = finished(scenario.text);
            for piece in crate::command::statements(line) {
                assert_eq!(run.apply(&command(piece.text)), Ok(()), "{slug}: {label}");
            }
        }
    }
}

#[test]
fn the_set_up_of_every_built_in_scenario_equals_its_recording() {
    for scenario in SCENARIOS.iter().chain(FORMER) {
        let room = set_up(scenario.text);
        let said: Vec<TimedCommand> = scenario.set_up().collect();
        assert_eq!(said, room.simulation.commands(), "{}", scenario.slug);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_built_in_scenario_converges_within_a_minute_without_violations() {
    for scenario in SCENARIOS {
        let mut room = set_up(scenario.text);
        let all_agree = room.run_until(ms(60_000), 1_000_000, Goal::Agreement);
        let is_empty = room.simulation.summary().nodes == 0;
        // Lost news is not repeated in one, only one book is told in another, and numbers are nobody's favourite.
        let has_books = room.simulation.choice().about().tells_favourites;
        let never_agree = !has_books || ["who-comes-late", "tell-a-few"].contains(&scenario.slug);
        let expected = if is_empty || never_agree {
            StopReason::Deadline
        } else {
            StopReason::GoalReached
        };
        assert_eq!(all_agree, Ok(expected), "{}", scenario.slug);
        let ran = room.run_until(ms(60_000), 1_000_000, Goal::Nothing);
        assert_eq!(ran, Ok(StopReason::Deadline), "{}", scenario.slug);
        let summary = room.simulation.summary();
        assert_eq!(summary.violations, [""; 0], "{}", scenario.slug);
    }
}

#[test]
fn the_measures_of_a_line_and_a_grid_match_the_computed_ones() {
    let measures = |run: &Simulation| {
        let summary = run.summary();
        let millis = |us: Option<u64>| us.map(|us| us / 1_000);
        (
            summary.sent_per_rumor,
            millis(summary.latency_median_us),
            millis(summary.latency_max_us),
        )
    };
    // In a line of five, the end nodes are four hops from the other end, and the others three, three and two: 2, 3, 3, 4, 4.
    let line = "set peers 0\nset gossip 20s\nlatency 100ms\nset topology line\nnew 5";
    let line = finished(&format!("{line}\nrun until converged"));
    assert_eq!(measures(&line), (Some(4.0), Some(300), Some(400)));
    // In a 5 by 5 grid, the farthest node is four hops from the centre, five from 4 nodes, six from 8, seven from 8 and eight from the 4
    // corners.
    let grid = SCENARIOS
        .iter()
        .find(|scenario| scenario.slug == "a-grid-of-25");
    let grid = finished(grid.expect("it is offered").text);
    assert_eq!(measures(&grid), (Some(56.0), Some(600), Some(800)));
    // A node that tells nobody has no such times.
    let alone = finished("new 1\nrun 9s");
    assert_eq!(measures(&alone), (None, None, None));
}

#[test]
fn push_alone_takes_many_times_as_long_as_push_pull() {
    let scenario = SCENARIOS
        .iter()
        .find(|scenario| scenario.slug == "to-tell-or-to-ask");
    let mut room = set_up(scenario.expect("it is offered").text);
    let mut took_after = |heal: u64, end: u64| {
        pass(&mut room, ms(end * 1_000));
        let agreed = room.simulation.coverage().converged_at();
        let agreed = agreed.expect("all agree again");
        agreed.since(at(heal * 1_000_000)).as_micros() / 1_000_000
    };
    assert_eq!([took_after(10, 14), took_after(20, 60)], [1, 33]);
}

#[test]
fn scheduling_unsorted_commands_moves_no_others() {
    let at = |millis| TimedCommand {
        moment: Moment::end_of(ms(millis)),
        command: command("freeze"),
    };
    // Alternately the earliest and the latest that remain, so each belongs in the middle of those before it.
    let mixed: Vec<TimedCommand> = (0..1_000).flat_map(|n| [at(n), at(5_000 - n)]).collect();
    let mut room = ScheduledRun::of(Simulation::new(Seed(1)));
    room.schedule_all(&mixed).expect("nothing has passed");
    assert_eq!(room.work(), 0, "they were moved");
    let waiting: Vec<Moment> = room.waiting().map(|(moment, _)| moment).collect();
    assert!(waiting.is_sorted_by_key(|moment| moment.at), "out of order");
    assert_eq!(waiting.len(), mixed.len());
}

#[test]
fn with_seed_changes_everything_but_the_names() {
    let script = script("seed 4\nset gossip 1s\nnew 6\nrun 5s");
    let ended = |script: &ScenarioFile, seed| {
        let mut room = script.begin(seed, &[]).expect("it begins");
        room.finish().expect("it ends");
        let directory = Rc::clone(room.simulation.directory());
        let names = (8001..=8006).map(|port| directory.label(NodeId(port)).to_string());
        (room.simulation.summary(), names.collect::<Vec<_>>())
    };
    let (ours, names) = ended(&script, None);
    assert_eq!(
        ended(&script.with_seed(Seed(4)), None),
        (ours.clone(), names.clone())
    );
    let (other, same_names) = ended(&script.with_seed(Seed(5)), None);
    let (released, other_names) = ended(&script, Some(Seed(5)));
    assert_eq!((&other, &same_names), (&released, &names));
    assert!(other != ours && other_names != names);
    let written = format!("seed 5\n{}", script.with_seed(Seed(5)).lines());
    let read = ScenarioFile::parse(&written).expect(&written);
    assert_eq!(ended(&read, None), (other, names), "{written}");
}
