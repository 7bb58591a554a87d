//! Tests of what the room is about after a visitor's actions.

use super::browser::Tab;
use super::visitor::checklist::Checklist;
use super::visitor::oracle;
use super::{UNDO, caption, open, scenario};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::message::NodeId;
use crate::page::action::tests::pressed;
use crate::page::action::{Action, StageAction};
use crate::page::caption::parts::Look;
use crate::page::cards::contents::RowState;
use crate::page::first_minute::path::Step;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::test_support::played;

/// Returns the owner of the book that the room is about, after checking that caption, picture and cards agree.
fn subject(tab: &Tab) -> Option<u16> {
    let model = &tab.model;
    let pictured = model.room.followed_news.as_ref();
    let origin = pictured.map(|followed| followed.audience.news.origin);

    let story = model.pacer.shown();
    assert_eq!(
        story.topic.map(|news| news.origin),
        origin,
        "{}",
        caption(tab)
    );
    for card in model.features.cards.view().contents.clone().contents() {
        let lit = card.table.iter().find(|row| row.is_followed);
        assert_eq!(lit.map(|row| row.person.id), origin);
    }
    origin?.port()
}

fn press(tab: &mut Tab, line: &str) {
    tab.act(pressed(line));
    assert_eq!(tab.model.feedback.echo.refused(), None);
}

fn playing(address: &str) -> Tab {
    let mut tab = open(address);
    tab.act(Action::Time(TimeAction::Play));
    tab.wait(500);
    tab
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_fault_a_repair_a_setting_or_a_crowd_leaves_the_subject_as_it_is() {
    for address in ["", "?explore"] {
        let mut tab = playing(address);
        press(&mut tab, "book grace Kim");
        tab.wait(12_000);
        for line in [
            "kill edsger",
            "partition ada | grace",
            "heal",
            "loss 5%",
            "new 3",
            "new 12",
        ] {
            press(&mut tab, line);
            assert_eq!(subject(&tab), Some(8002), "{address}: {line}");
            tab.wait(9_000);
            assert_eq!(subject(&tab), Some(8002), "{address}: after {line}");
        }
    }
}

#[test]
fn the_book_of_the_first_screen_stays_after_a_fault() {
    let mut tab = playing("");
    press(&mut tab, "kill edsger");
    assert_eq!(subject(&tab), Some(8001));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_newcomer_brings_the_subject_and_undo_takes_it_back() {
    for address in ["", "?explore"] {
        let mut tab = playing(address);
        press(&mut tab, "book ada Kim");
        for port in 8006..=8030 {
            press(&mut tab, "new 1");
            tab.wait(600);
            assert_eq!(subject(&tab), Some(port), "{address}");
        }

        let pictured = |tab: &Tab| {
            tab.model
                .room
                .followed_news
                .as_ref()?
                .audience
                .news
                .origin
                .port()
        };
        tab.act(UNDO);
        assert_eq!(pictured(&tab), Some(8029));
        tab.act(Action::Time(TimeAction::Redo));
        assert_eq!(pictured(&tab), Some(8030));
    }
}

#[test]
fn under_a_failure_detector_a_death_takes_the_book_out_and_a_new_favourite_brings_it_back() {
    for address in ["", "?explore"] {
        let mut tab = playing(address);
        tab.give("latency 100ms; set gossip 1s; protocol flooding over swim; book grace Kim");
        tab.wait(9_000);
        let has_doubt = |tab: &Tab| {
            tab.model
                .features
                .cards
                .view()
                .contents
                .clone()
                .question()
                .is_some()
        };

        press(&mut tab, "kill barbara");
        tab.wait(5_000);
        assert_eq!((subject(&tab), has_doubt(&tab)), (None, true), "{address}");

        press(&mut tab, "book ada Emma");
        assert_eq!(
            (subject(&tab), has_doubt(&tab)),
            (Some(8001), false),
            "{address}"
        );
        assert_eq!(*tab.model.room.suspicions, []);
    }
}

#[test]
fn a_choice_holds_until_the_next_news_and_outlasts_a_reload() {
    let mut tab = playing("?explore");
    tab.wait(9_000);
    tab.act(Action::Follow(FollowAction::All));
    press(&mut tab, "freeze grace");
    assert_eq!(subject(&tab), None);

    press(&mut tab, "new 1");
    tab.wait(2_000);
    tab.reload();
    tab.act(Action::Time(TimeAction::Play));
    tab.wait(5_000);
    assert_eq!(subject(&tab), Some(8006));
}

#[test]
fn a_protocol_that_does_not_suit_the_timing_offers_a_button() {
    let mut tab = playing("?explore");
    press(&mut tab, "protocol anti-entropy");
    let offer = |tab: &Tab| tab.model.pacer.shown().button.clone();

    let adjust = offer(&tab).expect("a button");
    assert_eq!(adjust.label, "Adjust the timing");
    assert_eq!(tab.model.caption().notes, [""; 0]);
    tab.act(adjust.action);
    assert_ne!(offer(&tab).map(|offer| offer.label), Some(adjust.label));
}

#[test]
fn the_first_row_that_shortened_tables_share_is_the_subjects() {
    let mut tab = playing("?explore");
    tab.give("latency 100ms; set gossip 1s; protocol flooding over swim; new 7");
    tab.wait(9_000);
    for (line, port) in [
        ("book edsger Kim", 8003),
        ("new 1", 8013),
        ("kill grace", 8002),
    ] {
        press(&mut tab, line);
        assert_eq!(
            tab.model.features.cards.view().shared_rows[0].port(),
            Some(port),
            "{line}"
        );
    }
}

#[test]
fn the_first_minute_yields_to_a_protocol_without_books() {
    let mut tab = playing("");
    press(&mut tab, "book ada Kim");
    press(&mut tab, "protocol push-sum");
    tab.wait(1_000);

    assert_eq!(subject(&tab), None);
    assert!(!caption(&tab).contains("Kim"), "{}", caption(&tab));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn after_any_actions_the_story_holds_and_only_an_action_changes_its_subject() {
    const LINES: [&str; 16] = [
        "book grace Kim",
        "book leslie Emma",
        "new 1",
        "new 1",
        "new 9",
        "kill edsger",
        "kill ada",
        "restart all",
        "freeze leslie",
        "freeze grace",
        "thaw all",
        "partition ada,grace | edsger,barbara,leslie",
        "isolate barbara",
        "heal",
        "loss 20%",
        "set ttl 1",
    ];
    let list = &mut Checklist::default();
    for seed in 0..12 {
        let mut tab = playing(["", "?explore"][seed as usize % 2]);
        let mut given = Vec::new();
        for index in 0..8 {
            let draw = Stream::new(Seed(seed), Purpose::Name, index).draw(0);
            let line = LINES[draw.below(LINES.len() as u32) as usize];
            if tab.try_to_give(line).is_some() {
                continue;
            }
            given.push(line);

            let pictured =
                |tab: &Tab| Some(tab.model.room.followed_news.as_ref()?.audience.news.origin);
            let before = pictured(&tab);
            let at_once = oracle::check(&tab.model, list);
            tab.wait(14_000);
            tab.act(Action::Time(TimeAction::Pause));
            if let Err(fault) = at_once.and_then(|()| oracle::check(&tab.model, list)) {
                panic!("{given:?}: {fault:?}");
            }
            assert_eq!(pictured(&tab), before, "{given:?}");
            tab.act(Action::Time(TimeAction::Play));
        }
    }
}

#[test]
fn an_action_gets_the_same_sentence_whether_the_room_plays_or_not() {
    for line in [
        "new 1",
        "new 3",
        "new jimmy:81",
        "book grace Kim",
        "freeze grace",
        "kill grace",
        "partition ada | grace",
        "loss 20%",
        "protocol anti-entropy",
        r#"send ada {"uuid": "a", "address": "1.2.3.4", "port": 80, "version": 1, "ttl": 2, "payload": "Kim"}"#,
    ] {
        let [paused, playing] = [false, true].map(|plays| {
            let mut tab = open("?explore");
            tab.give("run 9s");
            if plays {
                tab.act(Action::Time(TimeAction::Play));
            }
            tab.give(line);
            caption(&tab)
        });
        assert_eq!(paused, playing);
    }
}

#[test]
fn the_result_counts_from_the_pick_and_tells_why_messages_still_fly() {
    let aside = |tab: &Tab| tab.model.pacer.shown().second_line.clone();
    for (protocol, result, goes_on) in [
        ("flooding", "It took 3.2 s and 1 hop.", true),
        ("mail", "It took 0.2 s and 1 hop.", false),
    ] {
        let mut tab = Tab::with_room(played(&format!(
            "protocol {protocol}; set gossip 4s; set rounds synchronous; latency 200ms; set topology complete; new 3; run 5s"
        )));
        tab.give("book 8001 Kim");
        assert_eq!(aside(&tab).contains("bar"), goes_on, "{protocol}");
        tab.act(Action::Time(TimeAction::Play));
        tab.wait(9_000);

        assert!(caption(&tab).ends_with(result), "{}", caption(&tab));
        assert_eq!(aside(&tab).contains("still fly"), goes_on, "{protocol}");
        let messages = tab.model.room.followed_messages.expect("a count");
        assert!(
            (2..tab.model.snapshot.summary.sent).contains(&messages),
            "{messages}"
        );
    }
}

#[test]
fn a_long_wait_for_a_peer_is_not_blamed_on_a_round() {
    let mut tab = open("?scenario=empty-room");
    for line in [
        "new jimmy:81",
        "run 60s",
        "new tod:82",
        "link tod jimmy",
        "run 30s",
    ] {
        tab.give(line);
    }
    tab.act(Action::Follow(FollowAction::Row {
        holder: NodeId(82),
        origin: NodeId(81),
    }));

    assert!(
        caption(&tab).contains("Everyone has heard. It took"),
        "{}",
        caption(&tab)
    );
}

#[test]
fn an_undone_subject_does_not_return_with_the_scenarios_next_command() {
    let mut tab = open("?scenario=a-false-alarm");
    tab.give("book 8001 Kim");
    assert!(tab.model.story.subject.is_about_book());

    tab.act(UNDO);
    tab.give("run to 16s");
    assert!(!tab.model.story.subject.is_about_book());
    assert!(
        caption(&tab).contains("The scenario thawed Edsger"),
        "{}",
        caption(&tab)
    );
}

#[test]
fn another_title_with_the_same_version_is_not_the_arrival_of_the_followed_book() {
    let mut tab = open("?scenario=empty-room");
    tab.give("set gossip 1s; new ada:81; new tod:82; link ada tod; book ada Emma; run 3s");
    let arrival = |tab: &Tab| {
        tab.model
            .features
            .cards
            .view()
            .contents
            .clone()
            .get(NodeId(82))
            .expect("a card")
            .news_line
    };
    assert!(arrival(&tab).is_some());

    tab.give("kill ada; restart ada amnesia; book ada Kim");
    assert_eq!(subject(&tab), Some(81));
    assert!(arrival(&tab).is_none());
}

#[test]
fn a_book_in_a_scripts_own_format_gets_no_count_of_hops_and_no_endless_countdown() {
    let code = "fn on_timer() { for peer in this.peers { send(peer, #{ row: this.books[\"8001\"] }); } }\n\
        fn on_message(m, from) { if m.row?.version == 2 { this.books[\"8001\"] = m.row; } }";
    let room = format!("set gossip 4s; set topology line\nscript mine\n```\n{code}\n```\nnew 4");
    let mut tab = Tab::with_room(played(&room));
    tab.give("book 8001 Kim");
    assert!(tab.model.room.countdown.is_some());

    tab.give("run 30s");
    let text = caption(&tab);
    assert!(
        text.contains("Everyone has heard. It took") && !text.contains("hop"),
        "{text}"
    );
    assert_eq!(tab.model.room.countdown, None);
}

#[test]
fn a_quick_spread_is_told_in_milliseconds() {
    let mut tab = open("?explore#latency 5ms; set gossip 20ms; new 5");
    tab.give("run 1s");
    assert!(caption(&tab).ends_with(" ms."), "{}", caption(&tab));
}

#[test]
fn the_dare_marks_its_outsider_and_names_only_those_who_can_tell() {
    let mut tab = playing("");
    tab.act(Step::Block.action());
    let story = |tab: &Tab| tab.model.pacer.shown().clone();
    assert_eq!(story(&tab).look, Look::Outlined);
    assert_eq!(tab.model.room.outsider.and_then(NodeId::port), Some(8004));

    press(&mut tab, "freeze leslie");
    assert_eq!(
        story(&tab).second_line,
        "Barbara can still hear it from Edsger."
    );
    assert_eq!(story(&tab).look, Look::Strong);
    press(&mut tab, "kill grace");
    assert_eq!(
        story(&tab).second_line,
        "Nobody can pass the news on to Barbara now."
    );
}

#[test]
fn a_scenarios_command_does_not_stop_the_count_of_the_visitors_book() {
    let mut tab = playing("?scenario=who-is-still-there");
    tab.give("run to 9s");
    tab.act(Action::Time(TimeAction::Play));
    press(&mut tab, "new 1");

    while tab.model.snapshot.now.as_micros() < 13_000_000 {
        tab.wait(500);
        let story = tab.model.pacer.shown();
        let count = tab
            .model
            .room
            .heard_count(&tab.model.snapshot)
            .expect("a book");
        let words = format!("{} of {}", count.heard, count.alive);
        assert!(
            count.heard == count.alive || story.headline().contains(&words),
            "{words}: {story:?}"
        );
    }
}

#[test]
fn a_room_that_undo_brings_back_has_its_subject() {
    let mut tab = playing("?scenario=who-is-still-there");
    press(&mut tab, "new 1");
    tab.give("run to 14s");
    let before = subject(&tab);
    assert!(before.is_some());

    tab.act(scenario("lossy-room"));
    tab.act(UNDO);
    assert_eq!(subject(&tab), before);
}

#[test]
fn after_a_switch_to_push_sum_chart_and_caption_are_true_from_the_start() {
    let mut tab = playing("?explore");
    tab.give("new 20; run 11.9s");
    tab.act(Action::Time(TimeAction::Play));
    press(&mut tab, "protocol push-sum");
    tab.wait(3_000);

    assert!(caption(&tab).contains("true average"), "{}", caption(&tab));
    let cards = tab.model.features.cards.view().contents.clone();
    let answers = cards.question().and_then(|view| view.answers.as_ref());
    let history = &answers.expect("an average").history;
    assert!(
        history
            .iter()
            .all(|sample| sample.truth == history[0].truth)
    );
}

#[test]
fn the_cards_call_a_followed_book_old_even_if_its_owner_is_dead() {
    let mut tab = open("?explore");
    tab.give("protocol anti-entropy; run 60s");
    tab.give("book leslie Hamlet");
    tab.give("kill leslie; run 9s");

    let cards = tab.model.features.cards.view().contents.clone();
    let table = &cards.get(NodeId(8001)).expect("a card").table;
    let row = table.iter().find(|row| row.is_followed).expect("a row");
    assert_eq!(row.state, RowState::Old);
    assert_eq!(tab.model.room.followed_messages, Some(0));
}

#[test]
fn the_first_screen_gives_way_to_a_choice_and_keeps_its_book_on_the_stage() {
    let mut tab = playing("");
    tab.act(Action::Stage(StageAction::Present));
    tab.act(Action::Time(TimeAction::Pause));
    assert_eq!(subject(&tab), Some(8001));

    let mut tab = playing("");
    let edsger = NodeId(8003);
    tab.act(Action::Follow(FollowAction::Row {
        holder: edsger,
        origin: edsger,
    }));
    tab.act(Action::Time(TimeAction::Pause));
    assert_eq!(subject(&tab), Some(8003));
    assert!(caption(&tab).contains("Walden"), "{}", caption(&tab));
}
