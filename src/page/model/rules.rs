//! The rules under the picture: whose they are, their numbers and switches, and whether they are open.

use std::rc::Rc;

use super::Model;
use crate::analysis::snapshot::keep_if_equal;
use crate::page::action::{Place, View};
use crate::page::room::view::RulesFold;
use crate::page::rules::rule_numbers::RuleNumbers;
use crate::page::rules::switches::Switches;
use crate::page::subject::following::UNFOLLOWED_MAX;
use crate::protocol::Layer;
use crate::protocol::guide::{Entry, running};
use crate::runs::showcase::Showcase;

impl Model {
    /// Updates the rules. They are those of the exchange that is followed, or else of the protocol that the room is about.
    pub(super) fn refresh_rules(&mut self) {
        let run = self.session.run();
        let showcase = self.showcase();
        let exchange = self.story.subject.tracker.exchange();
        let chosen = run.chosen_protocol();
        let membership = run.choice().about_membership();
        let layer = match showcase {
            Some(showcase) => showcase.layer(),
            None if let Some(chosen) = chosen.filter(|it| !it.guide.rules.is_empty()) => {
                chosen.layer
            }
            None if membership.keeps_watch || membership.has_partial_views() => Layer::Membership,
            None => Layer::Dissemination,
        };
        let protocol = exchange.map_or_else(
            || running(run.choice(), layer),
            |exchange| exchange.protocol,
        );
        let config = exchange.map_or(run.choice(), |exchange| &exchange.acts[0].config);
        let fold = self.rules_fold();

        let room = &mut self.story.room;
        room.set_rules(
            protocol.filter(|entry| !entry.guide.rules.is_empty()),
            config,
        );
        room.chosen_protocol = chosen;
        room.rules_fold = fold;
        room.has_wide_picture = showcase.is_some() && self.route.place() != Place::Write;
        if !self.mode.is_embedded {
            // An exchange from before a switch has the rules as they were then.
            let shown = room.rules.filter(|_| config == run.choice());
            keep_if_equal(&mut room.numbers, RuleNumbers::of(run, shown));
        }

        let is_about_other_protocol =
            showcase.is_some() && room.rules.is_some_and(|entry| !entry.about.floods);
        let followed = room
            .followed_news
            .as_ref()
            .map(|it| it.audience.news.origin);
        let mut switches = Switches::of(run, followed, self.session.playback.speed().factor)
            .filter(|_| !is_about_other_protocol && self.route.place() != Place::Write);
        // An exchange has a pace of its own, and its caption names one rule at a time.
        if let Some((switches, exchange)) = switches
            .as_mut()
            .zip(room.exchange.as_ref())
            .filter(|(_, exchange)| !exchange.is_over)
        {
            for (number, switch) in (1..).zip(&mut switches.numbered) {
                switch.is_lit = room.rules.is_some_and(|entry| entry.about.floods)
                    && exchange.lit_rules.contains(&number);
            }
        }
        room.switches = switches.map(Rc::new);

        let is_in_sight = matches!(fold, RulesFold::Open | RulesFold::OpenIfTheyFit);
        // Flooding's switches light up by themselves.
        let watched = room
            .rules
            .filter(|entry| is_in_sight && room.exchange.is_none() && !entry.about.floods);
        let speed = self.session.playback.speed().factor;
        let acting = watched.map(|entry| {
            self.story
                .rule_watch
                .acting(&self.session.history, entry.layer, speed)
        });
        room.acting_rules = acting.unwrap_or_default();
    }

    /// Returns the protocol that the room suits: the one that it was fitted to, that of its scenario, or flooding.
    pub(crate) fn suited_protocol(&self) -> Option<Entry> {
        let config = self.session.run().choice();
        let of_scenario = self
            .showcase()
            .map(Showcase::entry)
            .filter(|entry| entry.is_in(config));
        let flooding = running(config, Layer::Dissemination).filter(|entry| entry.about.floods);
        self.story.room.chosen_protocol.or(of_scenario).or(flooding)
    }

    fn rules_fold(&self) -> RulesFold {
        let view = self.stage.view;
        let is_wanted = self
            .story
            .wants_rules
            .or((self.showcase().is_some() && view == View::Both).then_some(true));
        let needs_picture = view == View::Picture
            || self.mode.is_presenting
            || self.snapshot.nodes.len() > UNFOLLOWED_MAX;

        match is_wanted {
            _ if self.route.place() == Place::Write => RulesFold::Absent,
            Some(true) if view != View::Cards => RulesFold::Open,
            _ if self.mode.is_embedded => RulesFold::Absent,
            None if view == View::Both && !needs_picture => RulesFold::OpenIfTheyFit,
            _ => RulesFold::Folded,
        }
    }
}
