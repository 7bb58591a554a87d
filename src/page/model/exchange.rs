//! The exchange that the playground follows: choosing it, stepping through it, and the rules beside it.

use std::rc::Rc;

use super::Model;
use crate::base::time::Span;
use crate::display::exchange::Target;
use crate::display::exchange::view::ExchangeView;
use crate::page::action::{Place, Travel, View};
use crate::page::room::membership::Standing;
use crate::page::room::switches::Switches;
use crate::protocol::Layer;
use crate::protocol::guide::running;

impl Model {
    /// Follows the exchange for a target. Returns whether there is one.
    pub(super) fn follow_exchange(&mut self, target: Option<Target>) -> bool {
        let tracker = &mut self.story.subject.tracker;
        let is_found = !self.route.has_lesson()
            && target.is_some_and(|target| tracker.choose(&self.session.history, target));
        if is_found {
            self.tell_choice();
        }
        is_found
    }

    pub(super) fn replay_exchange(&mut self) {
        if let Some(start) = self
            .story
            .subject
            .tracker
            .exchange()
            .map(|exchange| exchange.start())
        {
            // There is no instant before the first.
            self.seek(start - Span::from_micros(start.as_micros().min(1)));
            if !self.session.is_seeking() {
                self.play();
            }
        }
    }

    /// Goes to the next or the previous step of the exchange. Returns whether there is one.
    pub(super) fn step_in_exchange(&mut self, way: Travel) -> bool {
        let now = self.session.run().now();
        let stop = self
            .story
            .subject
            .tracker
            .exchange()
            .and_then(|exchange| match way {
                Travel::On => exchange.stop_after(now),
                Travel::Back => exchange.stop_before(now),
            });
        let Some(stop) = stop else { return false };
        self.seek(stop);
        self.tell_choice();
        true
    }

    /// Sets the pace of the next frame, so that the steps of the exchange can be read.
    pub(super) fn pace_exchange(&mut self) {
        let now = self.session.run().now();
        let stride = self
            .story
            .subject
            .tracker
            .exchange()
            .and_then(|exchange| exchange.stride(now));
        self.session.playback.set_stride(stride);
    }

    /// Returns whether flooding's rules are open in free play, where no exchange needs a large picture.
    pub(crate) fn has_opened_switches(&self) -> bool {
        self.story.room.shows_rules
            && self.story.room.switches.is_some()
            && self.showcase().is_none()
    }

    /// Updates what picture, rules and meter show of the exchange and its protocol.
    pub(super) fn refresh_exchange(&mut self) {
        let run = self.session.run();
        let showcase = self.showcase();
        let exchange = self.story.subject.tracker.exchange();
        let room = &mut self.story.room;
        // In a plan the result comes next, and old arrows would bury it.
        let view = exchange
            .filter(|exchange| self.route.showcase().is_none() || run.now() < exchange.end())
            .filter(|_| room.is_interactive && !self.story.subject.has_left_exchange(run))
            .map(|exchange| ExchangeView::of(exchange, run));
        if room.exchange.as_deref() != view.as_ref() {
            room.exchange = view.map(Rc::new);
        }
        room.done_task = self.story.subject.done_task;
        let membership = run.choice().about_membership();
        let layer = match showcase {
            Some(showcase) => showcase.layer(),
            None if membership.keeps_watch || membership.has_partial_views() => Layer::Membership,
            None => Layer::Dissemination,
        };
        let protocol = exchange.map_or_else(
            || running(run.choice(), layer),
            |exchange| exchange.protocol,
        );
        let config = exchange.map_or(run.choice(), |exchange| &exchange.acts[0].config);
        room.set_rules(
            protocol.filter(|entry| !entry.guide.rules.is_empty()),
            config,
        );
        room.shows_rules = room.rules.is_some()
            && self.story.wants_rules.unwrap_or(showcase.is_some())
            && !(self.story.hides_rules_for_case
                && self.story.subject.cases.running_in(run).is_some())
            && self.stage.view == View::Both
            && self.route.place() != Place::Write;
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

        let is_about_members = showcase.is_some_and(|showcase| {
            showcase.is_about_members() && showcase.entry().is_in(run.choice())
        });
        self.story.room.standing = is_about_members.then(|| Standing::of(run));
    }
}
