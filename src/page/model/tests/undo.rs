//! Tests of *Undo* and *Redo*: examples, and random visits against a plain list of recordings.

use super::browser::Tab;
use super::{UNDO, open};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::page::action::Action;
use crate::page::action::tests::pressed;
use crate::page::command_bar::action::BarAction;
use crate::page::model::Event;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::page::undo::notes::{RoomNote, RunNotes};
use crate::test_support::cases;

pub(super) const REDO: Action = Action::Time(TimeAction::Redo);

pub(super) fn after(lines: &[&str]) -> Tab {
    let mut tab = open("?explore");
    for line in lines {
        tab.give(line);
    }
    tab
}

fn drag(tab: &mut Tab, millis: u64) {
    tab.act(Action::Time(TimeAction::Seek(SimTime::from_micros(
        millis * 1_000,
    ))));
}

/// Returns the run's commands after its set-up, given or planned.
pub(super) fn recording(tab: &Tab) -> Vec<String> {
    let history = &tab.model.session.history;
    let commands = history.current().recording().commands;
    let own = &commands[history.beginning().commands().len()..];
    own.iter()
        .map(|given| format!("{} {}", given.moment.at, given.command))
        .collect()
}

fn run_names(tab: &Tab) -> Vec<&str> {
    tab.model
        .session
        .history
        .runs()
        .iter()
        .map(|run| &*run.name)
        .collect()
}

#[test]
fn undo_takes_back_the_last_action_wherever_the_timeline_stands() {
    let mut tab = after(&["run 5s", "freeze ada", "run 10s", "kill grace", "run 5s"]);
    drag(&mut tab, 10_000);
    tab.act(UNDO);

    assert_eq!(&*tab.model.feedback.echo.text(), "undid kill grace");
    assert_eq!(recording(&tab), ["5s freeze ada"]);
    let times = [
        tab.model.snapshot.now,
        tab.model.features.time.strip().live_at,
    ];
    assert_eq!(times.map(|at| at.to_string()), ["10s", "20s"]);
    assert_eq!(tab.model.session.history.runs().len(), 1);
}

#[test]
fn undo_of_a_fork_returns_to_the_run_that_was_left_and_redo_forks_again() {
    let mut tab = after(&["run 20s", "at 30s freeze ada"]);
    drag(&mut tab, 15_000);
    tab.give("kill grace");

    tab.act(UNDO);
    assert_eq!(recording(&tab), ["30s freeze ada"]);
    assert_eq!(run_names(&tab), ["A"]);
    tab.act(REDO);
    assert_eq!(recording(&tab), ["15s kill grace", "30s freeze ada"]);
    assert_eq!(run_names(&tab), ["A", "B"]);
}

#[test]
fn many_undos_neither_push_out_a_fork_nor_use_up_names() {
    let mut tab = after(&["run 5s", "kill ada", "undo"]);
    let first = tab.model.session.history.current().id;
    drag(&mut tab, 2_000);
    tab.give("kill grace");
    tab.act(Action::Runs(RunAction::Switch(first)));
    tab.act(Action::Time(TimeAction::SeekLive));

    for _ in 0..32 {
        tab.give("freeze ada");
        tab.act(UNDO);
    }
    assert_eq!(run_names(&tab), ["A", "B"]);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_second_undo_need_not_wait_for_the_replay_of_the_first() {
    let mut tab = after(&[
        "new 12",
        "run 5s",
        "freeze ada",
        "run 5s",
        "kill grace",
        "run 300s",
    ]);
    tab.send(Event::Act(UNDO));
    assert!(tab.model.session.is_seeking());
    tab.act(UNDO);

    assert_eq!(recording(&tab).last().unwrap(), "0s new 12");
    assert_eq!(tab.model.snapshot.now.as_micros(), 310_000_000);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn undo_and_redo_walk_a_plain_list_of_recordings() {
    for seed in 0..cases(40, 600) {
        let dice = Stream::new(Seed(seed), Purpose::Topology, 0);
        let mut tab = open("?explore");
        let mut list = vec![recording(&tab)];
        let mut at = 0;
        let mut steps = Vec::new();

        for step in 0..40_u64 {
            let draw =
                |nth: u64, below: u64| u64::from(dice.draw(4 * step + nth).below(below as u32));
            let port = 8001 + draw(1, 5);
            let later = tab.model.snapshot.now.as_micros() / 1_000_000 + 1 + draw(2, 6);
            let line = match draw(0, 16) {
                0 => format!("kill {port}"),
                1 => format!("freeze {port}; loss {step}%"),
                2 => format!("at {later}s kill {port}"),
                3 => format!("at {later}s book Ada Plan{step}"),
                4 => format!("book {port} Now{step}; run 1s; new 1"),
                5 => "restart all".to_owned(),
                6 | 7 => "run 3s".to_owned(),
                8..11 if at > 0 => "undo".to_owned(),
                11 | 12 if at + 1 < list.len() => "redo".to_owned(),
                13 => "reload".to_owned(),
                _ => "drag".to_owned(),
            };

            match &*line {
                "undo" => {
                    tab.act(UNDO);
                    at -= 1;
                }
                "redo" => {
                    tab.act(REDO);
                    at += 1;
                }
                "reload" => tab.reload(),
                "drag" => {
                    let seconds = tab.model.features.time.strip().live_at.as_micros() / 1_000_000;
                    drag(&mut tab, 1_000 * draw(2, seconds + 1));
                }
                _ => {
                    let count = tab.model.session.history.edits().done.len();
                    tab.try_to_give(&line);
                    // In the past, a command can take the place of the same one.
                    if recording(&tab) != list[at]
                        || tab.model.session.history.edits().done.len() > count
                    {
                        at += 1;
                        list.splice(at.., [recording(&tab)]);
                    }
                }
            }
            steps.push(format!("{line} -> {}", tab.model.snapshot.now));
            assert_eq!(recording(&tab), list[at], "seed {seed}: {steps:?}");
            let strip = tab.model.features.time.strip();
            assert_eq!(
                (strip.can_undo, strip.can_redo),
                (at > 0, at + 1 < list.len()),
                "seed {seed}: {steps:?}"
            );
        }

        // The run is the one that its recording gives.
        tab.act(Action::Time(TimeAction::SeekLive));
        let fingerprint = tab.model.session.run().fingerprint();
        tab.reload();
        assert_eq!(
            tab.model.session.run().fingerprint(),
            fingerprint,
            "seed {seed}: {steps:?}"
        );
    }
}

#[test]
fn start_afresh_is_undone_with_its_forks_and_redone_with_what_followed() {
    let redo = Action::Time(TimeAction::Redo);
    let mut tab = open("?explore");
    tab.give("run 4s; kill ada; run 4s");
    tab.act(Action::Time(TimeAction::Seek(
        SimTime::ZERO + Span::from_secs(2),
    )));
    tab.give("kill leslie");
    tab.act(crate::page::action::Action::Runs(RunAction::StartAfresh));
    tab.give("book ada Mine");

    tab.act(UNDO);
    tab.act(UNDO);
    assert_eq!(tab.model.session.history.runs().len(), 2);
    assert!(tab.model.features.time.strip().can_redo);

    tab.act(redo.clone());
    tab.act(redo);
    assert_eq!(&*tab.model.snapshot.nodes[0].favourite, "Mine");

    tab.act(UNDO);
    tab.act(UNDO);
    tab.give("kill grace");
    assert!(!tab.model.features.time.strip().can_redo);
}

#[test]
fn a_line_that_was_refused_halfway_is_named_by_what_it_did() {
    let mut tab = open("?explore");
    tab.try_to_give("kill ada; kill nobody; kill grace");
    assert_eq!(
        tab.model
            .session
            .history
            .edits()
            .done
            .last()
            .unwrap()
            .label(),
        "kill ada"
    );
}

#[test]
fn a_line_is_named_by_its_own_commands_that_undo_takes_back() {
    for (line, name) in [
        ("new 1; kill nobody", "new 1"),
        ("run 1s; kill ada; run 1s", "kill ada"),
        (
            "kill ada; at 9s freeze grace",
            "kill ada; at 9s freeze grace",
        ),
    ] {
        let mut tab = open("?explore");
        tab.try_to_give(line);
        assert_eq!(
            tab.model
                .session
                .history
                .edits()
                .done
                .last()
                .unwrap()
                .label(),
            name
        );
    }
}

/// Returns a tab in the middle of a line's `run`.
fn amid_a_line() -> Tab {
    let mut tab = open("?explore");
    let line = "freeze leslie; run 3000s; kill ada".to_owned();
    tab.send(Event::Act(Action::Bar(BarAction::Enter(line))));
    assert!(tab.model.session.is_seeking());
    tab
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_rest_of_a_line_neither_joins_another_action_nor_vanishes_in_silence() {
    let mut tab = amid_a_line();
    tab.act(pressed("freeze grace"));
    for name in ["kill ada", "freeze grace", "freeze leslie"] {
        tab.act(UNDO);
        assert_eq!(*tab.model.feedback.echo.text(), format!("undid {name}"));
    }

    let mut tab = amid_a_line();
    tab.act(UNDO);
    assert_eq!(
        &*tab.model.feedback.echo.text(),
        "undid freeze leslie; skipped what was still waiting: kill ada"
    );

    let mut tab = amid_a_line();
    tab.send(Event::Act(Action::Bar(BarAction::Enter(
        "kill grace".to_owned(),
    ))));
    assert!(
        tab.model
            .feedback
            .echo
            .text()
            .ends_with("waiting: kill ada")
    );
}

#[test]
fn undo_does_not_let_an_earlier_agreement_end_the_wait_of_a_file() {
    let mut tab = open(
        "#latency 1s; set gossip 6s; new 5; run 20s; book 8001 Kim; run until converged; kill 8002",
    );
    drag(&mut tab, 0);
    tab.give("run 20500ms; freeze 8005");
    tab.act(UNDO);
    assert_eq!(recording(&tab), [r#"20s book 8001 "Kim""#]);

    tab.give("run 30s");
    assert!(recording(&tab)[1].ends_with("kill 8002"));
}

#[test]
fn undo_removes_the_line_of_a_file_that_has_failed() {
    let mut tab = open("#new 3; at 1s remove 8002; at 2s kill 8002");
    assert!(tab.try_to_give("run 10s").unwrap().contains("undo back to"));
    tab.act(UNDO);
    assert_eq!(recording(&tab), ["1s remove 8002"]);
}

#[test]
fn undo_keeps_the_length_of_a_run_in_which_a_plan_now_fails() {
    let mut tab = after(&["at 10s kill jimmy", "new jimmy", "run 60s"]);
    tab.act(UNDO);

    let echo = tab.model.feedback.echo.text();
    assert!(
        echo.contains("undid new jimmy") && echo.contains("kill jimmy failed"),
        "{echo}"
    );
    assert_eq!(tab.model.snapshot.now.to_string(), "1m");
    assert_eq!(tab.model.session.notes, [""; 0]);
}

#[test]
fn a_reload_does_not_turn_commands_into_plans() {
    let mut tab = after(&["run 5s; kill ada; at 7s kill leslie; run 5s"]);
    tab.reload();
    drag(&mut tab, 2_000);
    tab.give("freeze grace");
    assert_eq!(recording(&tab), ["2s freeze grace", "7s kill leslie"]);
}

#[test]
fn undo_takes_back_a_protocol_that_has_kept_the_membership() {
    for line in ["protocol rumor", "at 3s protocol rumor"] {
        let mut tab = after(&["protocol mail over swim", line]);
        tab.give("run 5s");
        tab.act(UNDO);

        let protocols = *tab.model.session.run().choice();
        assert_eq!(protocols.about().name, "mail", "{line}");
        assert_eq!(recording(&tab).len(), 1, "{line}");
    }
}

#[test]
fn a_scenario_goes_on_if_the_visitor_has_done_its_command_already() {
    for lines in ["restart 8012", "remove 8012"] {
        let mut tab = open("?scenario=the-deleted-book");
        tab.give(&format!("run 25s; {lines}"));
        tab.act(Action::Time(TimeAction::Play));
        tab.wait(7_000);
        assert_eq!(tab.model.feedback.echo.refused(), None);
        assert!(tab.model.session.playback.is_playing);

        tab.reload();
        assert_eq!(tab.model.feedback.echo.refused(), None);
    }

    let mut tab = open("?scenario=the-deleted-book");
    tab.give("run 25s; restart 8012; run 10s");
    tab.act(UNDO);
    assert_eq!(recording(&tab).last().unwrap(), "30s restart 8012");
    tab.act(REDO);
    assert_eq!(tab.model.feedback.echo.refused(), None);
    assert!(tab.try_to_give("at 40s restart 8012; run 10s").is_some());
}

#[test]
fn a_scenario_says_so_if_it_has_to_skip_its_split() {
    let mut tab = open("?scenario=a-rumor-at-a-wall");
    let why = tab
        .try_to_give("run 1s; remove 8003; run 15s")
        .expect("a report");
    assert!(why.contains("partition"), "{why}");
}

#[test]
fn notes_of_the_second_version_lead_undo_and_redo_to_their_rooms() {
    let mut tab = open("?explore");
    let notes: Vec<RoomNote> = serde_json::from_str(include_str!(
        "../../../../tests/data/links/run-notes-2.json"
    ))
    .expect("notes");
    let storage = tab.model.env.tab_storage();
    storage
        .set(
            "watercooler.run-notes.2",
            &serde_json::to_string(&notes).expect("text"),
        )
        .expect("room");
    tab.model.undo.rooms = RunNotes::read(&*storage)
        .of_room(notes[0].number)
        .expect("a note")
        .rooms;

    tab.give("redo");
    assert_eq!(tab.model.session.run().choice().about().name, "plumtree");
    for _ in 0..3 {
        tab.give("undo");
    }
    assert_eq!(&*tab.model.feedback.echo.text(), "undid kill grace");
}

#[test]
fn the_batch_of_an_older_note_is_undone_together() {
    let mut tab = open("?explore");
    tab.give("kill ada");
    tab.give("kill grace; kill edsger");
    let until = tab.model.session.run().commands().len();
    let link = tab.model.run_note().link;
    let older = serde_json::json!({"link": link, "stored_at": null, "set_up": 0, "batch": [until, 2], "view": "Both"});
    tab.model
        .recall_run(serde_json::from_value(older).expect("a note"));

    for left in [until - 2, until - 3] {
        tab.give("undo");
        assert_eq!(tab.model.session.run().commands().len(), left);
    }
}

#[test]
fn a_reload_after_undo_shows_the_first_room_again() {
    let mut tab = open("");
    let first = tab.model.session.title.clone();
    tab.act(super::scenario("fifty-people"));
    tab.act(UNDO);
    tab.reload();
    assert_eq!(tab.model.session.title, first);
}

#[test]
fn a_kept_change_of_a_scenario_outlasts_a_reload_and_a_fresh_start() {
    use crate::page::what_if::action::WhatIfAction;

    let mut tab = after(&["run 3s"]);
    super::what_if::act(&mut tab, WhatIfAction::Type("loss 30%".to_owned()));
    super::what_if::act(&mut tab, WhatIfAction::Keep);
    tab.reload();
    assert_eq!(tab.model.session.scenario, None);
}

#[test]
fn undo_takes_back_a_plan_for_more_ports_than_have_nodes() {
    for is_reloaded in [false, true] {
        let mut tab = after(&["remove 8003", "at 2s kill 8002..8010", "run 5s"]);
        if is_reloaded {
            tab.reload();
        }
        tab.act(UNDO);
        assert_eq!(recording(&tab), ["0s remove 8003"], "{is_reloaded}");
    }
}

#[test]
fn a_plan_means_what_it_would_have_meant_without_the_undone_action() {
    for (plan, undone) in [
        ("at 10s protocol rumor", "protocol flooding over swim"),
        ("at 10s kill 8002..8004", "remove 8003"),
    ] {
        let mut tab = after(&[plan, "run 5s", undone, "run 10s"]);
        tab.act(UNDO);
        assert_eq!(recording(&tab), recording(&after(&[plan, "run 15s"])));
    }
}

#[test]
fn a_new_tab_offers_the_room_to_which_undo_has_returned() {
    let mut tab = after(&["run 1s; kill ada"]);
    let first = tab.model.session.title.clone();
    tab.act(super::scenario("fifty-people"));
    tab.give("run 1s; kill 8001");
    tab.wait(2_000);
    tab.act(UNDO);
    tab.act(UNDO);
    tab.wait(2_000);

    let mut other = tab.open_other("");
    other.act(Action::Runs(RunAction::OpenKept));
    assert_eq!(other.model.session.title, first);
}

#[test]
fn after_a_fresh_start_playback_passes_the_time_of_a_kept_change() {
    use crate::page::what_if::action::WhatIfAction;

    let mut tab = after(&["run 3s"]);
    super::what_if::act(&mut tab, WhatIfAction::Type("loss 30%".to_owned()));
    super::what_if::act(&mut tab, WhatIfAction::Keep);
    tab.act(Action::Runs(RunAction::StartAfresh));
    tab.act(Action::Time(TimeAction::Play));
    tab.wait(6_000);
    assert!(tab.model.session.playback.is_playing);
}
