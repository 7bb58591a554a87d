//! Tests of what the room is about after a visitor's actions.

use super::browser::Tab;
use super::{UNDO, caption, open};
use crate::page::action::{Action, RoomAction, TimeAction};

/// Returns the owner of the book that the room is about, after checking that caption, picture and cards agree.
fn subject(tab: &Tab) -> Option<u16> {
    let model = &tab.model;
    let pictured = model.story.room.followed_news.as_ref();
    let origin = pictured.map(|followed| followed.audience.news.origin);

    let story = model.story.teller.shown().expect("a story");
    assert_eq!(
        story.topic.map(|news| news.origin),
        origin,
        "{}",
        caption(tab)
    );
    for card in model.snapshotter.cards().contents() {
        let lit = card.table.iter().find(|row| row.is_followed);
        assert_eq!(lit.map(|row| row.person.id), origin);
    }
    origin?.port()
}

fn press(tab: &mut Tab, line: &str) {
    tab.act(Action::Command(line.to_owned()));
    assert_eq!(tab.model.bar.echo.refused(), None);
}

fn playing(address: &str) -> Tab {
    let mut tab = open(address);
    tab.act(Action::Time(TimeAction::Play));
    tab.wait(500);
    tab
}

#[test]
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
                .story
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
        let has_doubt = |tab: &Tab| tab.model.snapshotter.cards().question().is_some();

        press(&mut tab, "kill barbara");
        tab.wait(5_000);
        assert_eq!((subject(&tab), has_doubt(&tab)), (None, true), "{address}");

        press(&mut tab, "book ada Emma");
        assert_eq!(
            (subject(&tab), has_doubt(&tab)),
            (Some(8001), false),
            "{address}"
        );
        assert_eq!(*tab.model.story.room.suspicions, []);
    }
}

#[test]
fn a_choice_holds_until_the_next_news_and_outlasts_a_reload() {
    let mut tab = playing("?explore");
    tab.wait(9_000);
    tab.act(Action::Room(RoomAction::FollowAll));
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
    let offer = |tab: &Tab| tab.model.story.teller.shown()?.offer.clone();

    let adjust = offer(&tab).expect("a button");
    assert_eq!(adjust.label, "Adjust the timing");
    assert_eq!(tab.model.caption_with_notes().notes, [""; 0]);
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
            tab.model.story.room.shared_rows[0].port(),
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
