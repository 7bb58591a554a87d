use super::*;
use crate::analysis::narration::Narrator;
use crate::command::Statement;
use crate::test_support::sessions::{command, in_words, moment, ms, statement, timetable};

const NEVER_LATE: &dyn Fn() -> bool = &|| false;

fn until(line: &str) -> Until {
    match statement(line) {
        Statement::Run(until) => until,
        other => panic!("{other} is not a run line"),
    }
}

fn give(session: &mut Session, line: &str) -> Option<String> {
    session.apply(&command(line)).expect(line)
}

fn plan(session: &mut Session, at: &str, line: &str) -> Option<String> {
    session.schedule(moment(at), command(line)).expect(line)
}

fn empty_room() -> Session {
    Session::of_text("seed 1\nrun 1s").expect("an empty room")
}

fn first_rumor() -> Session {
    Session::scenario(0, None).expect("a built-in scenario")
}

/// Runs to the end of the line's condition, in as many frames as it takes.
fn run(session: &mut Session, line: &str) -> Progress {
    session.begin_seek(&until(line)).expect(line);
    session.advance(NEVER_LATE)
}

#[test]
fn a_scenario_begins_paused_at_its_first_instant() {
    let session = first_rumor();
    assert_eq!(session.title, "First rumor");
    assert_eq!((session.scenario, session.seed()), (Some(0), Seed(4)));
    assert_eq!(
        (session.run().now(), session.is_moving()),
        (SimTime::ZERO, false)
    );
    let other = Session::scenario(99, Some(Seed(9))).expect("the empty room");
    assert_eq!(
        (other.title.as_str(), other.seed()),
        ("Empty room", Seed(9))
    );
}

#[test]
fn a_frame_lets_as_much_time_pass_as_it_lasted() {
    let mut session = first_rumor();
    session.play();
    for (frame_ms, now) in [(1_000.0, 0), (1_050.0, 50), (1_100.0, 100)] {
        let passed = session.play_on(frame_ms, Goal::Nothing, NEVER_LATE);
        assert_eq!((passed, session.run().now()), (Progress::Over, ms(now)));
    }
}

#[test]
fn a_frame_that_is_late_goes_on_in_the_next() {
    let mut session = Session::scenario(2, None).expect("fifty people");
    session.begin_seek(&until("run 5s")).expect("it is to come");
    let mut frames = 1;
    while session.advance(&|| true) == Progress::GoesOn {
        assert!(session.is_seeking(), "the seek has stopped");
        frames += 1;
    }
    assert!(frames > 3, "{frames} frames");
    assert_eq!(
        (session.run().now(), session.is_moving()),
        (ms(5_000), false)
    );
}

#[test]
fn a_command_stops_a_seek_in_the_history_but_not_a_run_line() {
    let interruptions: [fn(&mut Session) -> Option<String>; 2] = [
        |session| give(session, "freeze ada"),
        |session| plan(session, "60s", "freeze ada"),
    ];
    for interrupt in interruptions {
        let mut session = first_rumor();
        session.begin_seek(&until("run 5s")).expect("it is to come");
        interrupt(&mut session);
        assert!(session.is_seeking(), "the run line has stopped");
        session.advance(NEVER_LATE);
        assert_eq!(session.run().now(), ms(5_000));

        let mut session = first_rumor();
        run(&mut session, "run 5s");
        give(&mut session, "kill grace");
        session.history.list_last_command();
        session.history.begin_undo().expect("a command was given");
        session.start_history_seek("Undoing".to_owned(), None);
        assert!(session.history.is_seeking());
        interrupt(&mut session);
        assert_eq!(
            (session.is_seeking(), session.history.is_seeking()),
            (false, false)
        );
    }
}

#[test]
fn a_seek_ends_at_the_very_event() {
    let mut session = first_rumor();
    assert_eq!(
        run(&mut session, "run until converged"),
        Progress::GoalReached
    );
    let agreed = session.run().coverage().converged_at();
    assert_eq!(Some(session.run().now()), agreed);
    assert_eq!(
        session.begin_seek(&until("run until converged")),
        Err(
            "everyone knows everything already; change something first, like book ada \"Emma\""
                .to_owned()
        )
    );
    assert_eq!(
        session.begin_seek(&until("run until ada knows grace")),
        Err("ada knows grace's newest favourite already".to_owned())
    );
    assert_eq!(
        session.begin_seek(&until("run to 1s")),
        Err(format!(
            "1s has passed: the run has reached {}",
            session.run().now()
        ))
    );
    assert!(!session.is_moving(), "a refused seek moves");
}

#[test]
fn a_goal_that_cannot_be_met_is_refused_at_once() {
    let refused = |lines: &[&str], wanted: &str| {
        let mut session = first_rumor();
        for line in lines {
            give(&mut session, line);
        }
        let why = session.begin_seek(&until(wanted)).expect_err(wanted);
        assert_eq!(session.run().now(), SimTime::ZERO, "{wanted}");
        assert!(!session.is_moving(), "{wanted}");
        why
    };
    for (lines, wanted, why) in [
        (
            &["kill all"] as &[&str],
            "run until converged",
            "no node is up, so nothing will change; restart all brings them back",
        ),
        (
            &["loss 0%"],
            "run until loss",
            "no link loses messages; try loss 10%",
        ),
        (
            &["kill ada"],
            "run until ada knows grace",
            "news from grace is stuck: ada is dead; restart ada brings it back",
        ),
    ] {
        assert_eq!(refused(lines, wanted), why);
    }
}

#[test]
fn a_planned_command_may_remove_the_obstacle() {
    let mut session = first_rumor();
    plan(&mut session, "2s", "restart all");
    give(&mut session, "kill all");
    assert_eq!(
        run(&mut session, "run until converged"),
        Progress::GoalReached
    );
}

#[test]
fn a_seek_that_lasts_a_day_says_how_far_it_got() {
    let mut session = empty_room();
    for line in [
        "set gossip 1h",
        "set peers 0",
        "new ada",
        "new bob",
        "link ada bob",
        "every 23h for 1s slow bob 1s",
        "cut bob -> ada",
    ] {
        give(&mut session, line);
    }
    assert_eq!(
        run(&mut session, "run until converged"),
        Progress::Stuck(
            "gave up after a simulated day, at 24h: 1 favourite never arrived; news from bob is stuck: ada is cut off; \
             heal repairs it".to_owned()
        )
    );
}

#[test]
fn running_to_the_present_moment_is_refused() {
    let mut session = first_rumor();
    run(&mut session, "run 3s");
    for here in ["run 0s", "run to 3s"] {
        assert_eq!(
            session.begin_seek(&until(here)),
            Err("the run is already at 3s; try run 5s".to_owned())
        );
    }
}

#[test]
fn with_nothing_left_to_happen_full_speed_is_stuck() {
    let mut session = empty_room();
    session.playback.speed = crate::runs::playback::SPEEDS.len() - 1;
    session.play();
    let passed = session.play_on(0.0, Goal::Nothing, NEVER_LATE);
    assert_eq!(passed, Progress::Stuck(String::new()));
}

#[test]
fn a_link_to_a_moment_seeks_that_moment() {
    let mut session = first_rumor();
    run(&mut session, "run 3s");
    give(&mut session, "kill grace");
    run(&mut session, "run 2s");
    session.history.step().expect("something happens");
    let port = NodeId::from(8003);
    let link = session.link(Extent::Moment, Some(port));

    let opened = LoadedRun::link(&link).expect("a good link");
    assert_eq!((opened.selected, opened.scenario), (Some(8003), Some(0)));
    let mut there = Session::opened(opened);
    assert_eq!(there.run().now(), SimTime::ZERO);
    assert!(there.is_seeking(), "it stays at the start");
    assert_eq!(there.advance(NEVER_LATE), Progress::Over);
    assert_eq!(there.run().summary(), session.run().summary());
    assert_eq!(there.link(Extent::Moment, Some(port)), link);
}

#[test]
fn a_link_with_commands_opens_at_the_start_with_all_of_them_to_come() {
    let mut session = first_rumor();
    run(&mut session, "run 3s");
    give(&mut session, "kill grace");
    let link = session.link(Extent::Commands, None);
    let mut there = Session::opened(LoadedRun::link(&link).expect("a good link"));
    assert!(!there.is_moving(), "it begins by itself");
    run(&mut there, "run 3s");
    assert_eq!(there.run().summary(), session.run().summary());
}

#[test]
fn files_hold_the_whole_run_when_saved_in_the_past() {
    let mut session = first_rumor();
    run(&mut session, "run 3s");
    give(&mut session, "kill grace");
    run(&mut session, "run 3s");
    session.history.seek(ms(2_000));
    for text in [session.to_json(), session.to_script()] {
        let mut there = Session::opened(LoadedRun::file("a run.txt", &text).expect(&text));
        assert!(!there.is_moving(), "it begins by itself");
        run(&mut there, "run to 2s");
        assert_eq!(
            there.run().fingerprint(),
            session.run().fingerprint(),
            "{text}"
        );
    }
    assert!(
        session.to_script().starts_with("# First rumor\n#\n# "),
        "{}",
        session.to_script()
    );
}

#[test]
fn a_command_in_the_past_returns_the_name_of_the_new_run() {
    let mut session = first_rumor();
    run(&mut session, "run 3s");
    assert_eq!(session.apply(&command("kill grace")), Ok(None));
    session.history.seek(ms(1_000));
    assert_eq!(
        session.apply(&command("kill ada")),
        Ok(Some("B".to_owned()))
    );
    session.history.seek(ms(500));
    assert_eq!(plan(&mut session, "2s", "kill ada").as_deref(), Some("C"));
    session.history.seek(ms(200));

    assert_eq!(
        session.schedule(moment("0.1s"), command("kill ada")),
        Err("100ms has passed: the run has reached 200ms".to_owned())
    );
    assert_eq!(session.history.runs().len(), 3);
}

#[test]
fn a_moment_in_a_crowded_instant_takes_several_frames() {
    let mut session = empty_room();
    let lines = [
        "set topology complete",
        "set peers 0",
        "latency 0s",
        "new 60",
        "send all {\"uuid\": \"x\", \"address\": \"x\", \"port\": 1, \"ttl\": 9, \"payload\": \"p\"}",
    ];
    for line in lines {
        give(&mut session, line);
        while session.advance(&|| true) == Progress::GoesOn {}
    }
    // Every node tells 59 others at once.
    let crowd = moment("0s#3000");
    session
        .begin_seek(&Until::To(crowd))
        .expect("it is to come");
    let mut frames = 1;
    while session.advance(&|| true) == Progress::GoesOn {
        frames += 1;
    }
    assert_eq!(
        (frames, session.run().events_at(SimTime::ZERO)),
        (18, 3_000)
    );
    assert_eq!(session.run().moment(), crowd);
}

// -- the whole run, at any position --

fn open(link: &str) -> Session {
    let mut session = Session::opened(LoadedRun::link(link).expect(link));
    session.advance(NEVER_LATE);
    session
}

#[test]
fn every_link_and_file_holds_the_whole_run_at_any_position() {
    let mut session = first_rumor();

    run(&mut session, "run 5s");
    give(&mut session, "partition ada | grace");
    plan(&mut session, "15s", "heal");
    run(&mut session, "run to 12s");
    let whole = |session: &Session| {
        let commands = session.link(Extent::Commands, None);
        (commands, session.to_json(), session.to_script())
    };
    let at_the_edge = whole(&session);
    assert!(
        at_the_edge.1.contains("at 15s heal") && at_the_edge.2.contains("at 15s heal\nrun to 15s")
    );
    for instant in [0, 3_000, 5_000, 11_000] {
        session.history.seek(ms(instant));
        assert_eq!(whole(&session), at_the_edge, "at {instant}");
        // Only the link to this moment depends on the position.
        let there = open(&session.link(Extent::Moment, None));
        assert_eq!(there.run().now(), ms(instant));
        assert_eq!(
            there.run().summary(),
            session.run().summary(),
            "at {instant}"
        );
        assert_eq!(whole(&there), at_the_edge, "at {instant}");
        assert_eq!(there.history.current().goes_to(), ms(15_000));
    }
    // Played to its end, each has the same result.
    session.history.seek_live();
    run(&mut session, "run to 20s");
    let mut opened = open(&at_the_edge.0);
    let mut file = Session::opened(LoadedRun::file("x", &at_the_edge.1).expect("a recording"));
    let mut script = Session::opened(LoadedRun::file("x", &at_the_edge.2).expect("a file"));
    for other in [&mut opened, &mut file, &mut script] {
        assert_eq!(other.run().now(), SimTime::ZERO);
        run(other, "run to 20s");
        assert_eq!(other.run().fingerprint(), session.run().fingerprint());
    }
}

#[test]
fn a_moment_between_two_commands_of_one_instant_is_opened_there() {
    let mut session = first_rumor();
    run(&mut session, "run 4s");
    for line in ["freeze ada", "freeze grace", "thaw ada"] {
        give(&mut session, line);
    }
    run(&mut session, "run 4s");
    session.history.seek(ms(4_000));
    for left in [3, 2, 1, 0] {
        let opened = open(&session.link(Extent::Moment, None));
        assert_eq!(opened.run().summary(), session.run().summary(), "{left}");
        assert_eq!(opened.run().commands(), session.run().commands(), "{left}");
        session.history.step_back();
    }
}

#[test]
fn an_opened_run_plays_to_its_end_and_stops_there_once() {
    let mut session = first_rumor();
    run(&mut session, "run 300ms");
    let mut opened = open(&session.link(Extent::Commands, None));
    assert_eq!(opened.history.current().goes_to(), ms(300));
    opened.play();
    let mut passed = Vec::new();
    for frame in 0..8 {
        passed.push(opened.play_on(f64::from(frame) * 50.0, Goal::Nothing, NEVER_LATE));
    }
    let ended = passed
        .iter()
        .position(|passing| *passing == Progress::Ended);
    assert_eq!(ended, Some(6));
    assert!(
        opened.run().now() > ms(300),
        "playback can go on after the end"
    );
}

#[test]
fn a_run_has_begun_once_there_is_something_to_lose() {
    let mut session = first_rumor();
    assert!(!session.has_begun());
    plan(&mut session, "5s", "kill ada");
    assert!(session.has_begun());
    let mut session = first_rumor();
    run(&mut session, "run 1s");
    session.history.seek_start();
    assert!(session.has_begun());
}

// -- commands that fail when their time comes --

/// A room with a plan to kill a node that will have been removed by then.
fn doomed() -> Session {
    let mut session = empty_room();
    for line in ["new ada", "new bob", "set gossip off"] {
        give(&mut session, line);
    }
    plan(&mut session, "2s", "kill bob");
    give(&mut session, "remove bob");
    session
}

const WHY: &str = "at 2s kill bob failed: bob left at 0s; new bob:8002 creates another";

#[test]
fn a_planned_command_that_fails_stops_time_and_stays_in_the_timetable() {
    let mut session = doomed();
    let before = timetable(&session.history);
    assert_eq!(before[4], "2s kill bob");
    let stuck = Progress::Stuck(format!(
        "{WHY}; go on without it, or undo back to that plan to remove it from the timetable"
    ));
    assert_eq!(run(&mut session, "run 5s"), stuck);
    assert_eq!(session.run().now(), ms(2_000));
    assert_eq!(timetable(&session.history), before, "it is gone");
    let refused = session.history.current().refused();
    let refused: Vec<_> = refused.iter().map(|one| one.given.clone()).collect();
    assert_eq!(in_words(&refused), ["2s kill bob"]);
    // Time goes on past it, and it stays in the timetable.
    assert_eq!(run(&mut session, "run 3s"), Progress::Over);
    give(&mut session, "kill ada");
    assert_eq!(
        timetable(&session.history)[4..],
        ["2s kill bob", "5s kill ada"]
    );
    // Opened from a link or a file, the run is the same.
    for opened in [
        LoadedRun::link(&session.link(Extent::Commands, None)).expect("a link"),
        LoadedRun::file("it.json", &session.to_json()).expect("a recording"),
        LoadedRun::file("it.txt", &session.to_script()).expect("a file"),
    ] {
        let mut there = Session::opened(opened);
        let why = match run(&mut there, "run 5s") {
            Progress::Stuck(why) => why,
            other => panic!("{other:?}"),
        };
        assert!(why.contains(WHY), "{why}");
        assert_eq!(run(&mut there, "run 3s"), Progress::Over);
        assert_eq!(there.run().fingerprint(), session.run().fingerprint());
        assert_eq!(timetable(&there.history), timetable(&session.history));
    }
    // A link to the current moment opens there, past the failure.
    let mut there = open(&session.link(Extent::Moment, None));
    assert_eq!(there.run().now(), ms(5_000));
    assert_eq!(there.run().fingerprint(), session.run().fingerprint());
    assert_eq!(there.history.current().refused().len(), 1);
    there.history.seek(ms(1_000));
    assert_eq!(
        run(&mut there, "run 5s"),
        Progress::Over,
        "it was reported before"
    );
}

#[test]
fn a_failed_command_is_tried_again_in_another_run_and_can_be_undone() {
    let mut session = doomed();
    run(&mut session, "run 5s");
    run(&mut session, "run 1s");
    // In a run forked earlier, bob exists again.
    session.history.seek(ms(1_000));
    assert_eq!(session.apply(&command("new bob")), Ok(Some("B".to_owned())));
    assert_eq!(run(&mut session, "run 5s"), Progress::Over);
    assert_eq!(
        timetable(&session.history)[4..],
        ["1s new bob", "2s kill bob"]
    );
    assert_eq!(session.history.current().refused(), []);
    // If it fails again, that is not reported again.
    session.history.switch(crate::runs::history::RunId(0));
    session.history.seek(ms(1_000));
    assert_eq!(session.apply(&command("new eve")), Ok(Some("C".to_owned())));
    assert_eq!(run(&mut session, "run 5s"), Progress::Over);
    assert_eq!(
        timetable(&session.history)[4..],
        ["1s new eve", "2s kill bob"]
    );
    assert_eq!(session.history.current().refused().len(), 1);
    let mut session = doomed();
    run(&mut session, "run 5s");
    session.history.undo().expect("remove bob is taken back");
    assert_eq!(
        timetable(&session.history)[3..],
        ["2s kill bob"],
        "it can succeed now"
    );
}

#[test]
fn time_stops_at_the_event_in_which_a_script_makes_a_mistake() {
    let mut session = empty_room();
    let script = Command::Script {
        name: "mine".to_owned(),
        text: "fn on_timer() {\n    nobody();\n}".to_owned(),
    };
    for command in [command("new 3"), script] {
        session.apply(&command).expect("an empty room");
    }
    session.play();
    let mut frames =
        (0..100).map(|frame| session.play_on(f64::from(frame) * 100.0, Goal::Nothing, NEVER_LATE));
    assert!(frames.any(|passing| passing == Progress::GoalReached));
    let run = session.run();
    let latest = run
        .journal()
        .latest_first()
        .next()
        .map(|(_, latest)| latest);
    assert_eq!(latest.map(|latest| latest.at), Some(run.now()));
    let said = Narrator::of(run).timed(latest.expect("an entry"));
    let what = "protocol stopped at an error in line 2: there is no function nobody.";
    assert!(run.mistakes() == 1 && said.ends_with(what), "{said}");
}

#[test]
fn a_seek_that_the_user_has_asked_for_stops_at_a_mistake_of_the_script() {
    for line in ["run 5s", "run until converged"] {
        let text = "script mine\n```\nfn on_start(book) { wake(1200); } fn on_wake(what) { throw \"no\"; }\n```\nnew 2";
        let mut session = Session::of_text(text).expect("a room");
        session.begin_seek(&until(line)).expect(line);
        session.stop_seek_at_mistake();

        let progress = session.advance(NEVER_LATE);
        assert!(
            matches!(&progress, Progress::Stuck(why) if why.contains("the script has an error: no (line 1")),
            "{progress:?}"
        );
        assert!(line != "run 5s" || session.run().now() == ms(1_200));
    }
}
