//! Tests that each figure of docs/gossip.md opens its very run in the playground.

use super::open;
use crate::base::time::SimTime;
use crate::experiments::essay::{Topic, Trial};
use crate::page::essay::Figure;

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_figure_opens_the_run_that_it_plays() {
    for (topic, name) in Topic::ALL {
        let mut figure = Figure::new(topic);
        figure.take_another_seed();
        let mut trial = Trial::finished(figure.setup(), figure.seed);
        let outcome = trial.outcome();
        let end = trial.run.now();
        trial.run.run_until(end, u64::MAX);

        let mut tab = open(figure.address().trim_start_matches("./"));
        tab.give(&format!("run {}", end.since(SimTime::ZERO)));
        assert_eq!(
            tab.model.session.run().network().tally(),
            trial.run.network().tally(),
            "{name}"
        );
        if topic != Topic::Swim {
            let room = &tab.model.story.room;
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
