//! Tests of the playground's runs: commands, Undo, links and the browser's storage.

use super::browser::{BASE, Browser, Tab};
use super::{UNDO, caption, open, scenario, status};
use crate::base::time::SimTime;
use crate::page::action::tests::pressed;
use crate::page::action::{Action, Dialog};
use crate::page::command_bar::action::BarAction;
use crate::page::lesson::action::LessonAction;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::runs::history::MarkKind;
use crate::runs::link::Extent;
use crate::runs::storage::PREFIX;
use crate::runs::storage::backend::Storage as _;
use crate::simulation::Status;

fn echo(tab: &Tab) -> String {
    tab.model.feedback.echo.text().to_string()
}

fn link(tab: &Tab) -> String {
    tab.model.session.link(Extent::Moment, None)
}

#[test]
fn undo_after_a_reload_takes_the_last_command_back() {
    let mut tab = open("?explore");
    tab.give("book ada One");
    tab.act(scenario("fifty-people"));
    tab.give("kill 8003");

    tab.reload();
    assert_eq!(status(&tab, 8003), Status::Dead);
    tab.act(UNDO);
    assert_eq!(
        (tab.model.snapshot.nodes.len(), status(&tab, 8003)),
        (50, Status::Up)
    );
}

#[test]
fn commands_that_were_entered_together_are_undone_together_after_a_reload_and_after_back() {
    for leaves_room in [false, true] {
        let mut tab = open("?explore");
        tab.give("kill 8002; kill 8003");
        if leaves_room {
            tab.act(scenario("lossy-room"));
            tab.give("kill 8002; kill 8003; kill 8004");
            tab.back();
        } else {
            tab.reload();
        }

        tab.act(UNDO);
        assert_eq!([8002, 8003].map(|port| status(&tab, port)), [Status::Up; 2]);
    }
}

#[test]
fn undo_brings_the_previous_run_back_also_after_a_reload() {
    let mut tab = open("?explore");
    tab.give("run 9s; freeze grace");
    let own = link(&tab);

    for leave in [
        Action::Runs(RunAction::Seed("5".to_owned())),
        Action::Runs(RunAction::FreshSeed),
        scenario("lossy-room"),
    ] {
        tab.act(leave);
        assert!(
            echo(&tab).ends_with("; Undo brings back the previous run"),
            "{}",
            echo(&tab)
        );
        tab.act(UNDO);
        assert!(
            echo(&tab).starts_with("went back to: First rumor"),
            "{}",
            echo(&tab)
        );
        assert_eq!(link(&tab), own);
    }

    tab.act(scenario("lossy-room"));
    tab.reload();
    assert_eq!(tab.model.session.title, "Lossy room");
    tab.act(UNDO);
    assert_eq!(link(&tab), own);

    tab.act(scenario("fifty-people"));
    tab.give("run 1s");
    let (key, _) = tab
        .model
        .features
        .stored_runs
        .view()
        .kept
        .iter()
        .find(|(_, label)| label == "First rumor, 9.0 s")
        .cloned()
        .unwrap();
    tab.act(Action::Runs(RunAction::BringBack(key)));
    assert_eq!(link(&tab), own);
}

#[test]
fn a_reload_at_once_keeps_another_seed() {
    let mut tab = open("?explore");
    tab.act(Action::Runs(RunAction::Seed("7".to_owned())));

    tab.reload();
    assert_eq!(tab.model.session.seed().0, 7);
}

#[test]
fn two_tabs_store_a_run_each() {
    let browser = Browser::default();
    let mut tabs = [browser.open("?explore"), browser.open("?explore")];
    for (index, line) in [(0, "run 7s"), (1, "run 3s"), (1, "run 1s"), (0, "run 1s")] {
        tabs[index].give(line);
        tabs[index].wait(1_000);
    }
    assert_eq!(browser.storage.keys(PREFIX).unwrap().len(), 2);

    let own = link(&tabs[1]);
    tabs[1].act(scenario("lossy-room"));
    tabs[1].act(UNDO);
    assert_eq!(link(&tabs[1]), own);
}

#[test]
fn a_stored_run_offers_no_task_that_its_room_would_refuse() {
    for (line, is_offered) in [("freeze grace", true), ("freeze ada", false)] {
        let browser = Browser::default();
        let mut first = browser.open("?explore");
        first.give(line);
        first.wait(1_000);

        let mut second = browser.open("?explore");
        second.act(Action::Runs(RunAction::OpenKept));
        assert_eq!(
            second
                .model
                .story
                .open_task(&second.model.session)
                .is_some(),
            is_offered,
            "{line}"
        );
    }
}

#[test]
fn the_offer_of_the_last_run_ends_with_the_room_that_it_was_made_in() {
    let browser = Browser::default();
    let mut first = browser.open("?explore");
    first.give("freeze grace");
    first.wait(1_000);
    let key = browser.storage.keys(PREFIX).unwrap().remove(0);

    for action in [
        Action::Runs(RunAction::BringBack(key)),
        scenario("lossy-room"),
    ] {
        let mut later = browser.open("?explore");
        assert_eq!(later.model.caption().second_line, "Welcome back.");
        later.act(action);
        assert_ne!(later.model.caption().second_line, "Welcome back.");
    }
}

#[test]
fn a_damaged_stored_run_is_reported_and_deleted() {
    let browser = Browser::default();
    browser
        .storage
        .set(PREFIX, r#"{"version": 1, "link": "<img src=x>"}"#)
        .unwrap();

    let tab = browser.open("");
    let refusal = tab.model.feedback.echo.refused().unwrap();
    assert!(
        refusal.starts_with("the last run stored in this browser cannot be opened: ")
            && refusal.ends_with("; it was deleted")
    );
    assert_eq!(
        (
            browser.storage.get(PREFIX),
            &tab.model.features.stored_runs.offer()
        ),
        (None, &None)
    );
    assert!(caption(&tab).starts_with("Nobody is in charge."));
}

#[test]
fn the_link_has_the_sweep_that_is_on_the_screen() {
    let mut tab = open("?explore");
    tab.give("sweep ttl 1..2, seeds 2");
    tab.act(Action::Dialog(Some(Dialog::Share(Extent::Moment))));

    let guest = open(
        tab.model
            .overlays
            .shared
            .address
            .strip_prefix(BASE)
            .unwrap(),
    );
    assert!(
        guest
            .model
            .features
            .experiments
            .sweep_in_sight(&guest.model.route)
            .is_some()
    );
    assert_eq!(
        guest
            .model
            .features
            .experiments
            .sweep_in_sight(&guest.model.route),
        tab.model
            .features
            .experiments
            .sweep_in_sight(&tab.model.route)
    );
}

#[test]
fn a_button_that_grows_the_room_raises_the_ttl_and_says_so_and_a_typed_line_does_not() {
    let ttl = |tab: &Tab| tab.model.session.run().settings().ttl();
    let mut tab = open("?explore");

    tab.act(pressed("new 12"));
    let note = format!(
        "A TTL of 4 would not reach everyone, so it is now {}.",
        ttl(&tab)
    );
    assert_eq!(tab.model.caption().notes, [note]);
    assert!(
        echo(&tab).ends_with(&format!("; with set ttl {}", ttl(&tab))),
        "{}",
        echo(&tab)
    );

    tab.act(UNDO);
    assert_eq!((tab.model.snapshot.nodes.len(), ttl(&tab)), (5, 4));
    tab.give("new 12");
    assert_eq!(ttl(&tab), 4);
}

#[test]
fn after_a_reload_the_commands_are_still_the_users_but_not_for_a_guest() {
    let mut tab = open("?explore");
    tab.give("run 1s; kill ada");
    let guest = open(&format!("#{}", link(&tab)));
    assert!(
        caption(&guest).starts_with("The recording killed "),
        "{}",
        caption(&guest)
    );

    tab.reload();
    assert!(
        caption(&tab).starts_with("You killed ") && !caption(&tab).contains("recording"),
        "{}",
        caption(&tab)
    );
}

#[test]
fn undo_brings_back_the_run_that_was_on_the_screen_last() {
    let to_lessons_room = |tab: &mut super::Tab| {
        tab.act(Action::Lesson(LessonAction::Open(2)));
        tab.act(Action::Lesson(LessonAction::Leave));
    };
    let replacements: [&dyn Fn(&mut super::Tab); 3] = [
        &|tab| tab.act(scenario("a-slow-line")),
        &|tab| tab.act(Action::Runs(RunAction::FreshSeed)),
        &to_lessons_room,
    ];

    for replace in replacements {
        let mut tab = open("?explore");
        tab.give("new bob");
        tab.act(scenario("lossy-room"));
        tab.give("run 1s");
        tab.act(UNDO);
        tab.give("new eve");

        replace(&mut tab);
        tab.act(UNDO);
        assert_eq!(
            (&*tab.model.session.title, tab.model.snapshot.nodes.len()),
            ("First rumor", 7)
        );
    }
}

#[test]
fn the_address_stops_naming_a_scenario_that_undo_has_left() {
    let mut tab = open("?explore");
    tab.give("new bob");
    tab.act(scenario("lossy-room"));

    tab.act(UNDO);
    tab.wait(3_000);
    assert_eq!(tab.model.env.location().query, "?scenario=first-rumor");
}

#[test]
fn a_reload_keeps_the_title_of_a_lessons_room() {
    let mut tab = open("?lesson=ttl");
    tab.act(Action::Lesson(LessonAction::Leave));
    tab.give("run 1s");
    tab.wait(3_000);

    tab.reload();
    assert_eq!(tab.model.session.title, "How far it goes");
}

#[test]
fn a_second_reload_during_a_long_seek_keeps_the_title_the_time_and_the_actions() {
    let mut tab = open("?lesson=ttl");
    tab.act(Action::Lesson(LessonAction::Leave));
    tab.give("set topology ring; new 30; set gossip 1s; run 1s");
    tab.give("run 2m");
    tab.wait(3_000);
    let now = tab.model.snapshot.now;

    tab.begin_reload();
    while tab.model.opening.is_some() {
        tab.frame();
    }
    assert!(tab.model.session.is_seeking());
    tab.reload();

    assert_eq!(tab.model.session.title, "How far it goes");
    assert_eq!(tab.model.snapshot.now, now);
    assert!(!tab.model.session.history.edits().is_empty());

    tab.begin_reload();
    while tab.model.opening.is_some() {
        tab.frame();
    }
    tab.send(crate::page::model::Event::Act(pressed("kill 8001")));
    assert!(tab.model.session.is_seeking());
    tab.reload();
    let commands = super::undo::recording(&tab);
    assert!(commands.iter().any(|it| it.ends_with("kill 8001")));
}

#[test]
fn a_half_typed_favourite_stays_with_its_person() {
    use crate::page::cards::action::CardsAction;

    let typed = |tab: &Tab| {
        let first = &tab.model.snapshot.nodes[0];
        tab.model.features.cards.view().typed_title(first)
    };
    let mut tab = open("#new zoe");
    let zoe = tab.model.snapshot.nodes[0].id;
    tab.act(Action::Cards(CardsAction::TypeFavourite(
        zoe,
        Some("Ki".to_owned()),
    )));

    tab.act(scenario("first-rumor"));
    assert_eq!(tab.model.snapshot.nodes[0].id, zoe);
    assert_eq!(typed(&tab), None);
    tab.back();
    assert_eq!(typed(&tab).as_deref(), Some("Ki"));
}

#[test]
fn each_command_reaches_the_address_while_time_runs() {
    let mut tab = open("?explore");
    tab.act(Action::Time(TimeAction::Play));
    for line in ["kill ada", "kill grace"] {
        let before = tab.hash();
        tab.give(line);
        tab.wait(2_000);
        assert_ne!(tab.hash(), before, "{line}");
    }
}

#[test]
fn a_typed_undo_takes_back_a_whole_line() {
    let mut tab = open("?explore");
    let before = tab.model.session.run().commands().len();
    tab.give("kill ada; kill grace");
    tab.give("undo");

    assert_eq!(tab.model.session.run().commands().len(), before);
}

#[test]
fn a_planned_name_in_another_case_works_here_and_in_the_link() {
    let mut tab = open("?explore");
    tab.give("at 4s kill Grace");
    let link = tab
        .model
        .session
        .link(crate::runs::link::Extent::Commands, None);

    for mut tab in [tab, open(&format!("#{link}"))] {
        tab.give("run 5s");
        assert_eq!(super::status(&tab, 8002), crate::simulation::Status::Dead);
    }
}

#[test]
fn undo_lets_the_room_play_on_and_shows_no_other_run() {
    for plays in [false, true] {
        let mut tab = open("?explore");
        tab.give("run 9s");
        tab.give("kill grace");
        if plays {
            tab.act(Action::Time(TimeAction::Play));
        }

        for action in [UNDO, Action::Time(TimeAction::Redo), UNDO] {
            tab.act(action);
            assert_eq!(tab.model.session.playback.is_playing, plays);
            assert!(
                ["", "A"].contains(&&*tab.model.features.time.strip().run)
                    && !echo(&tab).contains("run ")
            );
            assert!(
                tab.model
                    .features
                    .time
                    .strip()
                    .marks
                    .iter()
                    .all(|mark| mark.kind != MarkKind::Fork)
            );
        }
        assert_eq!(status(&tab, 8002), Status::Up);
    }
}

#[test]
fn undo_keeps_the_bookmarks() {
    for command in ["kill grace", "at 20s kill grace"] {
        let mut tab = open("?explore");
        tab.give("run 9s");
        tab.act(Action::Time(TimeAction::Bookmark));
        tab.give(command);
        tab.act(UNDO);

        let marks = tab.model.features.time.strip().marks.iter();
        assert_eq!(
            marks.filter(|mark| mark.kind == MarkKind::Bookmark).count(),
            1,
            "{command}"
        );
    }
}

#[test]
fn undo_of_several_commands_in_the_past_names_them() {
    let mut tab = open("?explore");
    tab.give("run 9s");
    tab.act(Action::Time(TimeAction::Seek(SimTime::from_micros(
        4_000_000,
    ))));
    tab.give("kill ada; kill grace");
    tab.act(UNDO);

    assert!(
        echo(&tab).contains("undid kill ada; kill grace"),
        "{}",
        echo(&tab)
    );
}

#[test]
fn one_press_introduces_at_most_twenty_nodes() {
    let mut tab = open("?scenario=empty-room");
    for port in 81..=110 {
        tab.give(&format!("new n{port}:{port}"));
    }

    let story = tab.model.pacer.shown();
    let offer = story.button.clone().expect("a button");
    assert_eq!(offer.label, "Let 20 of them join through N81");
    tab.act(offer.action);
    assert_eq!(tab.model.snapshot.links.len(), 20);
}

#[test]
fn undo_of_a_command_in_the_past_returns_to_the_run_that_was_left() {
    let mut tab = open("?explore");
    tab.give("run 80s");
    tab.act(Action::Time(TimeAction::Seek(SimTime::from_micros(
        4_000_000,
    ))));
    tab.give("kill grace");
    tab.give("freeze ada");
    assert_eq!(tab.model.features.time.strip().run, "B");

    tab.act(UNDO);
    assert_eq!(
        (status(&tab, 8002), &*tab.model.features.time.strip().run),
        (Status::Dead, "B")
    );
    tab.act(UNDO);
    let strip = tab.model.features.time.strip();
    assert_eq!((&*strip.run, strip.live_at.as_micros()), ("A", 80_000_000));
    assert_eq!(tab.model.session.run().now().as_micros(), 4_000_000);

    tab.act(Action::Time(TimeAction::Redo));
    assert_eq!(status(&tab, 8002), Status::Dead);
}

#[test]
fn after_the_owners_command_enter_takes_the_join_and_typing_replaces_it() {
    let enter = |tab: &mut Tab, line: &str| {
        tab.act(Action::Bar(BarAction::Type(line.to_owned())));
        tab.act(Action::Bar(BarAction::Submit));
        tab.model
            .features
            .command_bar
            .offered_line(&tab.model.session)
            .map(str::to_owned)
    };
    let mut tab = open("?scenario=empty-room");
    assert_eq!(enter(&mut tab, "watercooler new jimmy:81"), None);
    assert_eq!(
        enter(&mut tab, "watercooler new tod:82").as_deref(),
        Some("join tod jimmy")
    );
    assert_eq!(enter(&mut tab, ""), None);
    assert_eq!(tab.model.snapshot.nodes[1].peer_count, 1);

    assert_eq!(enter(&mut tab, "new ann join tod"), None);
    assert_eq!(
        enter(&mut tab, "new bob").as_deref(),
        Some("join bob jimmy")
    );
    assert_eq!(enter(&mut tab, "freeze all"), None);
    assert_eq!(enter(&mut tab, "new cy"), None, "no other node runs");
}

#[test]
fn one_button_introduces_all_who_are_alone_before_the_caption_suggests_start() {
    let mut tab = open("?scenario=empty-room");
    for line in ["new jimmy:81", "new tod:82", "new ann:83"] {
        tab.give(line);
        assert!(!caption(&tab).contains("Start"), "{}", caption(&tab));
    }

    let offer = tab.model.caption().button;
    tab.act(offer.expect("a button").action);
    assert_eq!(tab.model.snapshot.links.len(), 2);
    assert_eq!(
        tab.model.caption().second_line,
        "Press Start to let time run."
    );
}
