//! Tests of what a class sees on the stage, and of the owner's exercise.

use super::browser::Tab;
use super::{caption, open};
use crate::page::action::{Action, SelectAction, StageAction};
use crate::page::command_bar::action::BarAction;
use crate::page::env::Effect;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path;
use crate::page::model::Event;
use crate::page::room::action::RoomAction;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::test_support::commands_in;

/// Returns the book that the picture follows, and the number of filled discs.
fn pictured(tab: &Tab) -> Option<(&str, usize)> {
    let audience = &tab.model.room.followed_news.as_ref()?.audience;
    Some((&audience.title, audience.heard))
}

fn offer(tab: &Tab) -> (String, Action) {
    let story = tab.model.pacer.shown();
    let offer = story.button.clone().expect("an offer");
    (offer.label, offer.action)
}

fn enter(tab: &mut Tab, line: &str) {
    tab.act(Action::Bar(BarAction::Type(line.to_owned())));
    tab.act(Action::Bar(BarAction::Submit));
}

fn favourite(tab: &Tab, name: &str) -> String {
    let mut nodes = tab.model.snapshot.nodes.iter();
    nodes
        .find(|node| &*node.name == name)
        .expect(name)
        .favourite
        .to_string()
}

#[test]
fn the_picture_of_a_small_room_shows_what_the_caption_counts() {
    let mut tab = open("?scenario=to-tell-or-to-ask&present=1");
    assert_eq!(pictured(&tab), None);

    tab.give("run to 25s");
    assert!(
        caption(&tab).contains("4 of 12 have heard"),
        "{}",
        caption(&tab)
    );
    assert_eq!(pictured(&tab), Some(("Emma", 4)));
}

#[test]
fn the_picture_stays_with_a_new_favourite_after_a_fault() {
    let mut tab = open("?explore");
    tab.give("run 20s; book grace Kim");
    assert_eq!(pictured(&tab), Some(("Kim", 1)));

    tab.give("run 20s");
    assert_eq!(pictured(&tab), Some(("Kim", 5)));

    tab.give("freeze ada");
    assert_eq!(pictured(&tab), Some(("Kim", 5)));
}

#[test]
fn a_favourite_that_a_link_gives_at_the_start_is_followed_too() {
    let mut tab = open("#set topology line; set peers 0; new 7; freeze 8004; book 8002 Kim");
    tab.give("run 9s");
    assert_eq!(pictured(&tab), Some(("Kim", 3)));
    assert!(caption(&tab).contains("Kim"), "{}", caption(&tab));
}

#[test]
fn the_users_choice_of_news_lasts_until_the_next_favourite() {
    let mut tab = open("?explore");
    tab.give("run 20s; book grace Kim");

    tab.act(Action::Follow(FollowAction::All));
    assert_eq!(pictured(&tab), None);

    tab.give("book ada Emma");
    assert_eq!(pictured(&tab), Some(("Emma", 1)));
}

#[test]
fn a_large_room_turns_to_a_planned_favourite() {
    let mut tab = open(
        "#set gossip 1s; protocol anti-entropy push over everyone; new 30; at 15s book 8007 Kim",
    );
    tab.give("run to 16s");
    assert_eq!(pictured(&tab).map(|(title, _)| title), Some("Kim"));
}

#[test]
fn the_caption_names_a_switch_of_protocol_when_it_happens() {
    const SWITCH: &str = "Now the protocol is Anti-entropy (push).";
    let mut tab = open("?scenario=to-tell-or-to-ask&present=1");
    tab.give("run to 14.5s");
    tab.act(Action::Time(TimeAction::Play));
    assert!(!caption(&tab).contains("protocol"), "{}", caption(&tab));

    tab.wait(1_000);
    assert!(
        tab.model.caption().second_line.contains(SWITCH),
        "{:?}",
        tab.model.caption()
    );
    tab.give("run to 25s");
    assert!(
        tab.model.caption().second_line.contains(SWITCH),
        "{:?}",
        tab.model.caption()
    );

    tab.give("book 8002 Kim; run 1s");
    assert!(!caption(&tab).contains("protocol"), "{}", caption(&tab));
}

#[test]
fn the_caption_says_when_forgotten_ids_cost_messages() {
    let aside = |tab: &Tab| tab.model.pacer.shown().second_line.clone();

    for (line, is_costly) in [
        ("set forget 1ms", true),
        ("set cache 1", true),
        ("set forget 60s", false),
        ("set cache 500", false),
    ] {
        let mut tab = open("#latency 400ms; set topology complete; new 5");
        tab.give(&format!("{line}; run 8s"));
        assert_eq!(
            aside(&tab).starts_with("People forget which messages"),
            is_costly,
            "{line}"
        );

        if is_costly {
            tab.act(offer(&tab).1);
            tab.give("run 1s");
            assert_eq!(aside(&tab), "", "{line}");
        }
    }
}

#[test]
fn present_gives_the_keys_to_the_stage() {
    let mut model = open("?explore").model;
    model.update(Event::Act(Action::Stage(StageAction::Present)));
    assert!(
        model
            .take_effects()
            .contains(&Effect::Focus("stage".to_owned()))
    );
}

#[test]
fn only_the_first_example_of_check_takes_the_focus_to_its_answer() {
    let mut model = open("?check").model;
    let mut moves_focus = |text| {
        model.update(Event::Act(super::offers::question(text)));
        model
            .take_effects()
            .contains(&Effect::Focus("check-answer".to_owned()))
    };
    assert!(moves_focus("cluster-node-timeout 5000"));
    assert!(!moves_focus("cluster-node-timeout 9000"));
}

#[test]
fn on_the_stage_the_command_bar_closes_after_a_command_that_worked() {
    let mut tab = open("?present=1");
    tab.act(Action::Select(SelectAction::Focus("command-input")));
    enter(&mut tab, "frieze ada");
    assert!(tab.model.features.command_bar.is_open());

    enter(&mut tab, "freeze ada");
    assert!(!tab.model.features.command_bar.is_open());
}

#[test]
fn the_key_that_opens_the_command_bar_does_no_harm_in_it() {
    let mut tab = open("?explore");
    enter(&mut tab, "/book ada Kim");
    assert_eq!(favourite(&tab, "ada"), "Kim");
}

#[test]
fn a_node_without_peers_is_announced_and_then_introduced() {
    for address in ["", "?explore"] {
        let mut tab = open(address);
        tab.act(Action::Bar(BarAction::Type(
            "watercooler new jimmy:81".to_owned(),
        )));
        assert!(
            tab.model.feedback.echo.text().contains("join ada"),
            "{}",
            tab.model.feedback.echo.text()
        );

        tab.act(Action::Bar(BarAction::Submit));
        let (label, action) = offer(&tab);
        assert_eq!(label, "Let Jimmy join through Ada", "at {address:?}");
        tab.act(action);
        assert_eq!(tab.model.snapshot.nodes[5].peer_count, 1);
    }
}

#[test]
fn after_stop_all_the_caption_offers_to_restart_all() {
    for address in ["", "?explore", "?scenario=fifty-people"] {
        let mut tab = open(address);
        tab.give("new jimmy:81 join 8001; book jimmy Kim; stop");

        let (label, action) = offer(&tab);
        assert_eq!(label, "Restart all", "at {address:?}");
        tab.act(action);
        let summary = &tab.model.snapshot.summary;
        assert_eq!(summary.up as usize, summary.nodes);
    }
}

#[test]
fn a_repair_gives_nobody_the_book_of_another() {
    let mut tab = open("");
    tab.give("new jimmy:81 join ada; book jimmy Kim; kill jimmy");

    tab.act(Action::Path(PathAction::Again));
    assert_eq!(
        [favourite(&tab, "ada"), favourite(&tab, "jimmy")],
        ["Dune", "Kim"]
    );
}

#[test]
fn the_third_step_compares_its_hops_with_those_of_the_small_room() {
    let mut tab = open("");
    tab.act(path::Step::Block.action());
    tab.give("freeze grace");
    tab.act(path::Step::Grow.action());
    tab.wait(16_000);

    let story = tab.model.pacer.shown();
    assert!(
        story
            .headline()
            .starts_with("12 times the people, and only "),
        "{}",
        story.headline()
    );
    assert!(!story.second_line.contains("TTL"), "{}", story.second_line);
}

#[test]
fn a_ttl_of_one_is_one_link() {
    let mut tab = open("?explore");
    tab.give("set ttl 1");
    let echo = tab.model.feedback.echo.text();
    assert!(
        echo.contains("1 link") && !echo.contains("1 links"),
        "{echo}"
    );
}

#[test]
fn a_button_that_opens_or_breaks_a_room_leaves_the_keys_to_the_stage() {
    let task = Action::Room(RoomAction::Try(commands_in("kill ada")));
    let swim = super::scenario("ping-ask-suspect");

    for (address, action, expected) in [
        ("?learn", &swim, true),
        ("?present=1", &swim, true),
        ("?explore", &swim, false),
        ("?present=1", &task, true),
        ("?lesson=swim,ttl&present=1", &task, true),
        ("?explore", &task, false),
    ] {
        let mut model = open(address).model;
        model.update(Event::Act(action.clone()));
        let moves_focus = model
            .take_effects()
            .contains(&Effect::Focus("stage".to_owned()));
        assert_eq!(moves_focus, expected, "{address}: {action:?}");
    }
}

#[test]
fn the_premise_outlasts_the_start_and_the_timetable_but_not_a_command() {
    let mut tab = open("?scenario=a-rumor-at-a-wall");
    let premise = tab.model.caption().second_line;
    assert!(
        premise.starts_with("Twelve people spread each rumor"),
        "{premise}"
    );

    tab.give("run 14s");
    assert_eq!(tab.model.caption().second_line, premise);

    tab.give("kill 8002");
    assert_ne!(tab.model.caption().second_line, premise);
    tab.reload();
    assert_ne!(tab.model.caption().second_line, premise);
}

#[test]
fn a_newcomer_in_the_first_minute_is_followed() {
    let mut tab = open("");
    tab.act(Action::Path(PathAction::Tell("Kim".to_owned())));
    tab.give("new momo book Momo join ada");

    assert!(
        caption(&tab).contains("Momo likes Momo"),
        "{}",
        caption(&tab)
    );
    assert_eq!(pictured(&tab), Some(("Momo", 1)));
}

#[test]
fn a_finished_exchange_stays_until_the_caption_is_about_another_book() {
    let mut tab = open("?scenario=a-tree-from-a-flood");
    tab.give("run to 2500ms");
    assert!(tab.model.room.exchange.is_some());

    tab.give("run to 12100ms");
    assert!(tab.model.room.exchange.is_none());
    assert_eq!(pictured(&tab), Some(("Solaris", 1)));
}

#[test]
fn the_card_beside_an_exchange_is_of_the_node_that_acts_unless_one_is_selected() {
    let mut tab = open("?scenario=ping-ask-suspect&present=1");
    tab.give("run 10s");
    tab.act(offer(&tab).1);
    // Only a room with tiles has to choose.
    tab.give("run 4s; new 20");

    let edsger = tab.model.snapshot.nodes[2].id;
    assert_ne!(*tab.model.features.cards.view().full_card_nodes, [edsger]);
    tab.act(Action::Select(SelectAction::Node(Some(edsger))));
    assert_eq!(*tab.model.features.cards.view().full_card_nodes, [edsger]);

    tab.act(super::scenario("lossy-room"));
    assert_eq!(
        tab.model.selection.node, None,
        "its port is another person's now"
    );
}

#[test]
fn a_split_room_says_whose_news_is_cut_off() {
    let mut tab = open("?explore");
    tab.give("partition ada,grace | edsger,barbara,leslie; run 1s");

    let said = caption(&tab);
    assert!(
        said.contains("cannot reach everyone: Ada and Grace are cut off."),
        "{said}"
    );
}
