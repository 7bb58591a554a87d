//! The exchange that the playground follows: choosing it, and stepping through it.

use std::rc::Rc;

use super::Model;
use crate::analysis::exchange::view::ExchangeView;
use crate::analysis::exchange::{Stride, Target};
use crate::base::time::Span;
use crate::page::action::Travel;
use crate::page::subject::membership::Standing;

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

    pub(super) fn watch_exchange(&mut self, target: Target) {
        if self.follow_exchange(Some(target)) {
            self.replay_exchange();
        }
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
            if self.session.is_seeking() {
                self.session.play_after_seek();
            } else {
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

    /// Returns the pace of the next frame at which the steps of the exchange can be read.
    pub(super) fn stride_of_exchange(&self) -> Option<Stride> {
        let now = self.session.run().now();
        self.story.subject.tracker.exchange()?.stride(now)
    }

    /// Updates what picture and meter show of the exchange.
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
        let is_about_members = showcase.is_some_and(|showcase| {
            showcase.is_about_members() && showcase.entry().is_in(run.choice())
        });
        self.story.room.standing = is_about_members.then(|| Standing::of(run));
    }
}
