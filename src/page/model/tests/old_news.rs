//! Tests that a view which is opened after the log has dropped a book's spread equals one that was open all along.

use super::browser::Tab;
use super::{UNDO, open};
use crate::page::action::{Action, SelectAction, StageAction, View};
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;

/// Returns a room in which Kim has spread at about 12 s, and whose log no longer has that.
fn long_after_kim(settings: &str, view: View) -> Tab {
    let mut tab = open(&format!("#{settings}; new 24"));
    tab.act(Action::Stage(StageAction::View(view)));
    tab.give("run 9s; kill 8009; run 1s; book 8001 Kim");
    let length = tab.model.session.run().journal().length();
    while tab.model.session.run().journal().dropped() < length + 20_000 {
        tab.give("run 20s");
    }
    tab
}

fn finish_replays(tab: &mut Tab) {
    while tab
        .model
        .features
        .side_views
        .trace()
        .replay_percent
        .is_some()
    {
        tab.frame();
    }
}

#[test]
#[ignore = "slow"]
fn a_chart_that_is_opened_late_equals_one_that_was_opened_early() {
    for settings in [
        "set ttl 12",
        "set peers 0; set ttl 30; loss 10%",
        "protocol anti-entropy over swim",
    ] {
        let mut early = long_after_kim(settings, View::Curves);
        let mut late = long_after_kim(settings, View::Both);

        for action in [
            Action::Stage(StageAction::View(View::Tree)),
            Action::Stage(StageAction::View(View::Curves)),
            Action::Follow(FollowAction::All),
        ] {
            for tab in [&mut early, &mut late] {
                tab.act(action.clone());
                while tab.model.is_working() {
                    tab.frame();
                }
            }
            assert_eq!(
                late.model.features.side_views.messages().tree_view().tree,
                early.model.features.side_views.messages().tree_view().tree,
                "{settings}"
            );
            if action != Action::Stage(StageAction::View(View::Tree)) {
                assert_eq!(
                    late.model.features.side_views.spread().view().curves,
                    early.model.features.side_views.spread().view().curves,
                    "{settings}: {action:?}"
                );
            }
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_playing_room_shows_no_tree_until_it_has_the_true_one() {
    let mut tab = long_after_kim("set ttl 12", View::Both);
    tab.act(Action::Time(TimeAction::Play));
    tab.act(Action::Stage(StageAction::View(View::Tree)));
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .tree_view()
            .tree
            .nodes
            .is_empty()
    );

    finish_replays(&mut tab);
    let seconds = tab
        .model
        .features
        .side_views
        .messages()
        .tree_view()
        .tree
        .nodes[0]
        .at
        .as_micros()
        / 1_000_000;
    assert!((10..=12).contains(&seconds), "{seconds}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn cards_keep_the_arrival_of_the_followed_book_through_undo() {
    let mut tab = long_after_kim("set ttl 12", View::Both);
    tab.give("kill 8005; run 2s");
    tab.act(UNDO);
    tab.act(Action::Select(SelectAction::Node(Some(
        crate::message::NodeId(8003),
    ))));

    let cards = tab.model.features.cards.view().contents.clone();
    let card = cards.get(crate::message::NodeId(8003)).unwrap();
    let line = card
        .log
        .iter()
        .find(|line| Some(line.id()) == card.news_line)
        .unwrap();
    assert_eq!(
        (&*line.content, line.at.as_micros() / 5_000_000),
        ("Kim", 2)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn why_not_says_that_the_missed_chances_are_no_longer_kept() {
    let mut tab = open("#set ttl 12; new 24");
    tab.give("run 9s; isolate 8005; book 8001 Kim; run 6s; kill 8001; run 6s; heal; run 200s");
    let [node, origin] = [8005, 8001].map(crate::message::NodeId);
    let answer = crate::analysis::why::why(tab.model.session.run(), node, origin).unwrap();
    assert!(
        answer.sentence.contains("no longer has the chances"),
        "{}",
        answer.sentence
    );
}
