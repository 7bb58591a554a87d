//! Tests of captions in rooms that the transcripts do not visit.

use super::browser::Tab;
use super::{caption, open};
use crate::page::action::Action;
use crate::page::first_minute::path::Step;
use crate::page::room::action::RoomAction;
use crate::page::time::action::TimeAction;
use crate::page::write::action::WriteAction;
use crate::test_support::played;

const LEADER: &str = include_str!("../../../../tests/protocols/leader.rhai");
const PLAY: Action = Action::Time(TimeAction::Play);

#[test]
fn a_switch_to_the_users_script_is_told_in_plain_words() {
    for code in ["fn on_timer() { } fn on_message(m, from) { }", LEADER] {
        let mut tab = open("?write");
        tab.give("run 2s; protocol mail");
        tab.act(Action::Write(WriteAction::Edit(code.to_owned())));
        tab.act(Action::Write(WriteAction::Run));

        let text = caption(&tab) + &tab.model.caption().second_line;
        assert!(text.contains("The room now runs your script."), "{text}");
        assert!(!text.contains("mine"), "{text}");
    }
}

#[test]
fn an_error_in_the_answer_is_not_blamed_on_the_network() {
    for (start, is_blamed) in [("return this.port;", true), ("[1][this.port];", false)] {
        let code = LEADER.replace("fn answer() {", &format!("fn answer() {{ {start}"));
        let mut tab = Tab::with_room(played(&format!(
            "set gossip 1s; set topology line\nscript mine\n```\n{code}```\nnew 4; isolate 8002; run 9s"
        )));
        tab.act(PLAY);
        tab.wait(5_000);

        let text = caption(&tab);
        assert_eq!(text.contains("cut off"), is_blamed, "{text}");
    }
}

#[test]
fn a_new_favourite_is_one_that_the_node_has_not_had() {
    let mut tab = open("?explore");
    tab.give("book ada Solaris; book ada Zork");

    tab.act(Action::Room(RoomAction::NewFavourite(
        tab.model.snapshot.nodes[0].id,
    )));
    assert_eq!(&*tab.model.snapshot.nodes[0].favourite, "The Cyberiad");
}

#[test]
fn the_ending_of_the_first_minute_outlasts_a_reload_and_leads_to_an_empty_room() {
    let mut tab = open("");
    tab.act(Step::Grow.action());
    tab.act(Step::Crowd.action());
    tab.reload();
    tab.back();

    let offer = tab.model.pacer.shown().other_button.clone();
    tab.act(offer.expect("an ending").action);
    assert!(
        tab.model.snapshot.nodes.is_empty()
            && tab
                .model
                .features
                .first_minute
                .path_in_sight(&tab.model.route, tab.model.mode)
                .is_none()
    );
}

#[test]
fn a_link_to_several_nodes_is_not_counted_as_one_pair() {
    let said = |links: &str| {
        let mut tab = open("?explore");
        tab.give("run 12s");
        tab.give(links);
        caption(&tab)
    };

    let three = said("link 8001 8003; link 8002 8004; link 8003 8005");
    assert!(three.contains("You linked 3 pairs"), "{three}");
    let five = said("link 8001 8003..8004; link 8002 8004..8005; link 8003 8005");
    assert!(!five.contains("3 pairs"), "{five}");
}
