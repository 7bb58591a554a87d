//! Tests that each figure of docs/gossip.md opens its very run in the playground.

use super::open;
use crate::experiments::essay::race::LENGTH;
use crate::experiments::essay::{FigureRun, Topic};
use crate::page::essay::close_up::{CloseUp, Method};
use crate::page::essay::crowd::CrowdFigure;
use crate::page::essay::race::Race;
use crate::page::figure::Target;

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_figure_opens_the_run_that_it_plays() {
    for (topic, name) in Topic::ALL {
        let mut figure = CrowdFigure::new(topic);
        figure.take_another_seed();
        figure.work(&|| true);
        let mut played = FigureRun::finished(figure.setup(), figure.seed);
        let outcome = played.outcome();
        let end = played.trial.run.now();
        played.trial.run.run_until(end, u64::MAX);

        let mut tab = open(figure.address.trim_start_matches("./"));
        tab.give(&format!("run {}", end.since(tab.model.session.run().now())));
        assert_eq!(
            tab.model.session.run().network().tally(),
            played.trial.run.network().tally(),
            "{name}"
        );
        if topic != Topic::Swim {
            let room = &tab.model.room;
            let audience = &room.followed_news.as_ref().expect(name).audience;
            assert_eq!(
                (&*audience.title, audience.heard),
                ("Emma", outcome.heard),
                "{name}"
            );
            assert!(
                topic.repairs() || room.followed_messages == Some(outcome.messages),
                "{name}"
            );
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_room_of_the_race_opens_with_its_result() {
    let mut race = Race::default();
    while race.has_work() {
        race.work();
    }
    race.skip_to_end();

    for standing in race.standings() {
        let mut tab = open(standing.address.trim_start_matches("./"));
        tab.give(&format!("run {LENGTH}"));
        let audience = &tab
            .model
            .room
            .followed_news
            .as_ref()
            .expect(standing.method)
            .audience;
        assert_eq!(
            format!("{} of {} heard", audience.heard, audience.alive),
            standing.heard
        );
    }
}

#[test]
fn a_close_up_opens_with_the_readers_faults() {
    let mut close_up = CloseUp::new(Method::Flooding);
    close_up.press(Target::Link(0, 1));
    close_up.play(500.0);
    close_up.press(Target::Person(2));
    close_up.play(60_000.0);
    assert_eq!(close_up.count()[0], "1 of 6");

    let mut tab = open(close_up.address.trim_start_matches("./"));
    tab.give("run 20s");
    let audience = &tab
        .model
        .room
        .followed_news
        .as_ref()
        .expect("Emma")
        .audience;
    assert_eq!((audience.heard, audience.alive), (1, 6));
}
