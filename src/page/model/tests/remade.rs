//! A changed room is still the visitor's room: another protocol, a kept change, and the rooms of *What if*.

use super::browser::{Browser, Tab};
use super::fits::{choose, named};
use super::undo::{REDO, after, recording};
use super::what_if::{act, ask, finish, rooms, titles, view};
use super::{UNDO, caption, open, status};
use crate::base::time::SimTime;
use crate::command::Command;
use crate::page::action::Action;
use crate::page::experiments::action::SweepAction;
use crate::page::time::action::TimeAction;
use crate::page::what_if::action::WhatIfAction;
use crate::runs::link::Extent;
use crate::simulation::Status;

fn asked(lines: &[&str]) -> Tab {
    let mut tab = after(lines);
    act(&mut tab, WhatIfAction::Open);
    tab
}

fn keep(tab: &mut Tab, change: &str) {
    act(tab, WhatIfAction::Type(change.to_owned()));
    act(tab, WhatIfAction::Keep);
}

/// Asks the first question about a fault, which has no values.
#[track_caller]
fn ask_about_fault(tab: &mut Tab, words: &str) {
    let subjects = Vec::from_iter(
        view(tab)
            .subjects
            .iter()
            .map(|(_, subject)| subject.clone()),
    );
    let subject = subjects.iter().find(|subject| subject.contains(words));
    ask(tab, subject.unwrap_or_else(|| panic!("{subjects:?}")));
}

fn chosen(tab: &Tab) -> Option<&str> {
    Some(tab.model.session.run().chosen_protocol()?.about.name)
}

fn has(tab: &Tab, words: &str) -> bool {
    let commands = tab.model.session.history.current().recording().commands;
    commands
        .iter()
        .any(|given| given.line().to_string().contains(words))
}

#[test]
fn after_a_reload_the_first_undo_takes_back_a_kept_change() {
    let mut tab = after(&["run 12s", "book ada Kim", "run 5s", "kill grace"]);
    let before = tab.model.session.run().fingerprint();
    keep(&mut tab, "loss 30%");
    assert!(has(&tab, "loss 30%"));
    assert_eq!(tab.model.feedback.last_line.as_deref(), Some("loss 30%"));

    tab.reload();
    tab.act(UNDO);
    assert_eq!(tab.model.session.run().fingerprint(), before);
    tab.act(UNDO);
    assert_eq!(&*tab.model.feedback.echo.text(), "undid kill grace");
}

#[test]
fn redo_leads_to_the_chosen_protocol_after_a_reload() {
    let mut tab = after(&["book ada Kim"]);
    choose(&mut tab, named("swim"));
    tab.give("run 10s");
    let swim = tab.model.session.run().fingerprint();

    tab.reload();
    tab.act(UNDO);
    assert_eq!((chosen(&tab), recording(&tab).len()), (None, 1));
    tab.reload();
    tab.act(REDO);
    assert_eq!(
        (chosen(&tab), tab.model.session.run().fingerprint()),
        (Some("swim"), swim)
    );
}

#[test]
fn each_undo_goes_back_by_one_protocol() {
    let names = [
        "swim",
        "plumtree",
        "cyclon",
        "scuttlebutt",
        "heartbeat",
        "mail",
    ];
    let mut tab = open("?explore");
    for name in names {
        choose(&mut tab, named(name));
    }
    for name in names.into_iter().rev() {
        assert_eq!(chosen(&tab), Some(name));
        tab.act(UNDO);
    }
    assert!(chosen(&tab).is_none() && !tab.model.features.time.strip().can_undo);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_fault_goes_together_with_its_repair() {
    for (fault, repair, words) in [
        ("kill grace", "restart grace", "Grace had not died"),
        ("freeze grace", "thaw grace", "Grace"),
        (
            "partition ada,grace | edsger,barbara,leslie",
            "heal",
            "had not split",
        ),
    ] {
        let mut tab = asked(&[
            "run 10s",
            fault,
            "book ada Kim",
            "run 15s",
            repair,
            "run 10s",
        ]);
        let before = recording(&tab);
        ask_about_fault(&mut tab, words);
        act(&mut tab, WhatIfAction::Keep);

        assert_eq!(recording(&tab), ["10s book ada \"Kim\""]);
        assert_eq!(
            (
                tab.model.snapshot.now.to_string(),
                tab.model.feedback.echo.refused()
            ),
            ("35s".to_owned(), None)
        );
        tab.act(UNDO);
        assert_eq!(recording(&tab), before);
    }
}

#[test]
fn after_a_kept_change_the_actions_are_still_the_visitors() {
    let mut tab = after(&["run 5s", "new frances join ada", "run 1s"]);
    let title = tab.model.session.title.clone();
    keep(&mut tab, "set ttl 3");
    for _ in 0..2 {
        assert!(
            caption(&tab).contains("You added Frances"),
            "{}",
            caption(&tab)
        );
        assert_eq!(tab.model.session.title, title);
        tab.reload();
    }
}

#[test]
fn another_protocol_keeps_deleted_books_and_plans() {
    let mut tab = after(&[
        "run 10s",
        "delete grace",
        "freeze edsger",
        "at 30s thaw edsger",
    ]);
    choose(&mut tab, named("swim"));
    assert!(has(&tab, "delete grace"));
    tab.give("run 19s");
    assert_eq!(status(&tab, 8003), Status::Frozen);
    tab.give("run 1s");
    assert_eq!(status(&tab, 8003), Status::Up);
}

#[test]
fn what_another_protocol_cannot_keep_is_named() {
    let mut tab = after(&[
        "every 10s for 3s partition ada,grace | edsger,leslie",
        "run 5s",
        "remove leslie",
    ]);
    choose(&mut tab, named("plumtree"));
    let notes = tab.model.caption().notes;
    assert!(
        notes[0].starts_with("The new run could not keep “every 10s for 3s partition"),
        "{notes:?}"
    );
}

#[test]
fn another_protocol_keeps_or_names_whatever_still_acts() {
    for (lines, is_kept) in [
        ("message 9 of ada -> leslie drop", Some(true)),
        ("message 1..99 of ada -> leslie drop; run 30s", Some(true)),
        ("set repick 20s", Some(true)),
        ("set rounds synchronous", Some(true)),
        ("set retry-join off", Some(true)),
        ("clock grace 30s", Some(false)),
        ("set gossip 7s", Some(false)),
        ("gossip ada; message 1 hold", Some(false)),
        (
            "gossip ada; message 1 hold; message 1 release; run 5s",
            None,
        ),
        ("message 1 of ada -> leslie drop; run 30s", None),
        ("set gossip 7s; set gossip 1s", None),
        ("at 9s clock grace 30s", Some(true)),
    ] {
        let lines = Vec::from_iter(lines.split("; "));
        let mut tab = after(&lines);
        choose(&mut tab, named("heartbeat"));

        let line = lines
            .iter()
            .find(|line| !line.starts_with("gossip"))
            .unwrap()
            .trim_start_matches("at 9s ");
        let is_named = tab.model.caption().notes.concat().contains(line);
        assert_eq!(
            (has(&tab, line), is_named),
            (is_kept == Some(true), is_kept == Some(false)),
            "{lines:?}"
        );
    }
}

#[test]
fn many_lost_settings_are_all_named_and_the_new_set_up_is_one_mark() {
    let mut tab = after(&[
        "set cache 5",
        "set forget 3s",
        "set refute off",
        "set peers 3",
        "clock ada 9s",
    ]);
    choose(&mut tab, named("rumor"));
    assert_eq!(
        tab.model.caption().notes,
        [
            "The new run could not keep your settings (cache, forget, refute, peers) and “clock ada 9s”."
        ]
    );
    assert_eq!(tab.model.session.history.marks()[0].what, "the beginning");
}

#[test]
fn back_from_a_run_of_a_sweep_finds_its_results() {
    let mut tab = after(&["run 5s", "book ada Kim"]);
    let room = recording(&tab);
    tab.act(Action::Sweep(SweepAction::Begin(
        "ttl 1..2, seeds 2".to_owned(),
    )));
    finish(&mut tab);
    tab.act(Action::Sweep(SweepAction::Open(0)));
    assert!(has(&tab, "set ttl 1"));

    assert!(tab.back());
    assert!(
        tab.model
            .features
            .experiments
            .sweep_in_sight(&tab.model.route)
            .is_some()
    );
    assert_eq!((recording(&tab), has(&tab, "set ttl 1")), (room, false));
    assert!(tab.forward() && has(&tab, "set ttl 1"));
}

#[test]
fn a_moment_of_the_home_page_has_its_headline_in_another_browser() {
    for millis in [1_000, 2_000, 3_000, 5_000] {
        let mut tab = open("");
        while tab.model.snapshot.now < SimTime::from_micros(1_000 * millis) {
            tab.frame();
        }
        tab.act(Action::Time(TimeAction::Pause));
        let address = tab.shared_address(Extent::Moment);

        let other = Browser::default().open(&address[address.find(['?', '#']).unwrap()..]);
        let seen = |tab: &Tab| {
            (
                tab.model.caption().headline(),
                tab.model
                    .story
                    .subject
                    .followed()
                    .map(|it| it.audience.news),
            )
        };
        assert_eq!(seen(&other), seen(&tab), "at {millis} ms");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn your_room_has_the_messages_that_you_dropped() {
    let mut tab = asked(&[
        "set gossip off",
        "book ada Kim",
        "gossip ada",
        "message 1 drop",
        "message 2 drop",
        "run 10s",
    ]);
    assert_eq!(rooms(&tab)[0].result.strong, "1 of 5");
    keep(&mut tab, "latency 50ms");
    assert_eq!(
        recording(&tab)
            .iter()
            .filter(|line| line.ends_with(" drop"))
            .count(),
        2
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn another_seed_has_the_whole_time_between_a_fault_and_its_repair() {
    let mut tab = open("?explore");
    choose(&mut tab, named("memberlist"));
    tab.give("run 10s; partition ada,grace | edsger,barbara,leslie; run 5m; heal; run 1m");
    act(&mut tab, WhatIfAction::Open);
    ask_about_fault(&mut tab, "had not split");
    act(&mut tab, WhatIfAction::OpenRun(0));
    assert!(
        has(&tab, "10s partition") && has(&tab, "310s heal"),
        "{:?}",
        recording(&tab)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_book_is_added_during_the_fault_that_is_asked_about() {
    let mut tab = asked(&[
        "run 2s",
        "partition ada,grace | edsger,barbara,leslie",
        "run 20s",
        "heal",
        "run 20s",
    ]);
    ask_about_fault(&mut tab, "had not split");
    let [ours, theirs] = rooms(&tab).each_ref().map(|room| &room.result);
    assert_ne!(ours, theirs);
    assert!(
        view(&tab).remarks[0].contains("2.0 s"),
        "{:?}",
        view(&tab).remarks
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_rival_comes_when_the_room_has_switched_its_protocol() {
    let mut tab = open("?scenario=a-rumor-at-a-wall");
    act(&mut tab, WhatIfAction::Open);
    ask(&mut tab, "the protocol");
    let switches = |tab: &Tab| {
        let commands = tab
            .model
            .session
            .history
            .current()
            .recording()
            .commands
            .into_iter();
        Vec::from_iter(
            commands
                .filter(|given| matches!(given.command, Command::Protocol(_)))
                .map(|given| (given.moment.at, given.command)),
        )
    };
    let before = switches(&tab);
    act(&mut tab, WhatIfAction::Keep);
    let after = switches(&tab);
    assert_eq!(
        (&after[0], after[1].0.to_string()),
        (&before[0], "50s".to_owned())
    );
    assert_ne!(after[1], before[1]);
}

#[test]
fn the_room_and_what_if_count_from_the_pick() {
    let mut tab = after(&["run 11s", "book ada Kim", "run 12s"]);
    let said = caption(&tab);
    act(&mut tab, WhatIfAction::Type("loss 10%".to_owned()));
    let time = rooms(&tab)[0]
        .result
        .rest
        .split_once(" in ")
        .expect("a time")
        .1;
    assert!(said.contains(&format!("It took {time} ")), "{time}: {said}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn loss_from_one_node_is_a_fault_to_ask_about() {
    let mut tab = asked(&["loss 100% from ada", "book ada Kim", "run 20s"]);
    ask_about_fault(&mut tab, "loss 100% from ada");
    assert_eq!(
        rooms(&tab).each_ref().map(|room| &*room.result.strong),
        ["1 of 5", "5 of 5"],
        "{:?}",
        titles(&tab)
    );
}
