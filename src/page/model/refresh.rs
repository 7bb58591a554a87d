//! What the root works out for all features: the snapshot, the subject, and the highlights.

use super::Model;
use crate::analysis::snapshot::keep_if_equal;
use crate::page::action::{Dialog, View};
use crate::page::caption;
use crate::page::caption::Caption;
use crate::page::env::Effect;
use crate::page::selection::nodes_of_present_entry;
use crate::page::share::ShareData;
use crate::page::side_views::default_book;
use crate::runs::link::Extent;

impl Model {
    /// Takes a snapshot of the run. An embedded page reports its summary.
    pub(super) fn refresh_snapshot(&mut self) {
        self.snapshot = self.snapshotter.snapshot(self.session.run());

        if self.mode.is_embedded {
            let summary = &self.snapshot.summary;
            self.effects.push(Effect::Report {
                time_us: summary.time_us,
                agreement: summary.coverage,
                messages: summary.sent,
            });
        }
    }

    /// Lets the subject take note of the run, and the picture show what the caption counts.
    pub(super) fn refresh_subject(&mut self) {
        // A lesson has its own story, and a puzzle tells the room by itself what to show.
        if self.route.has_lesson() {
            return;
        }
        if self.story.recall_subject(&self.session) {
            self.pacer.interrupt();
        }

        let run = self.session.run();
        let default_book = self
            .stage
            .is_view_of_spread()
            .then(|| default_book(run, &self.room))
            .flatten();
        let path = self
            .features
            .first_minute
            .path_in_sight(&self.route, self.mode);
        let (is_urgent, has_new_step) =
            self.story
                .look(&self.session, &self.snapshot, path, self.pacer.attention());
        if is_urgent {
            self.pacer.interrupt();
        }

        let is_free = self.story.subject.goes_by_caption(run);
        let topic = is_free.then(|| self.with_facts(None, caption::topic).or(default_book));
        self.story.subject.set_captioned(run, topic.flatten());

        // *What if* has pictures of its own.
        self.room.is_interactive = self.stage.view != View::Compare;
        self.room.is_under_judge = self.features.write.is_under_judge(run);
        self.story.describe(
            &mut self.room,
            &self.session,
            self.route.showcase().is_some(),
        );

        if has_new_step && self.session.playback.is_playing {
            let caption = self.with_facts(None, Caption::of);
            self.feedback.announce(&caption);
        }
    }

    pub(super) fn refresh_answer(&mut self) {
        let is_about_life =
            self.stage.view == View::Matrix && self.features.knowledge.is_about_life();
        self.selection
            .explain_cell(self.session.run(), is_about_life);
    }

    pub(super) fn refresh_highlights(&mut self) {
        let run = self.session.run();
        let mut lit = if self.route.has_lesson() {
            self.features.lesson.highlights(run, self.stage.view)
        } else {
            self.selection.highlights(run, self.room.open_message)
        };

        // On a projector the picture names some nodes first.
        if self.mode.is_presenting {
            lit.named = if self.selection.pointed.is_some() && !self.route.has_lesson() {
                lit.nodes.clone()
            } else if self.session.is_moving() {
                // No name moves while time passes.
                self.selection.lit.named.clone()
            } else {
                // Right after a command or a suspicion the caption tells of that event, so the event's nodes come first.
                [
                    nodes_of_present_entry(run),
                    self.pacer.shown().named.clone(),
                ]
                .concat()
            };
        }
        keep_if_equal(&mut self.selection.lit, lit);
    }

    pub(super) fn refresh_shared(&mut self) {
        if self.session.is_moving() {
            return;
        }

        let extent = match self.overlays.dialog {
            Some(Dialog::Share(extent)) => extent,
            Some(Dialog::Code) => Extent::default(),
            _ => return,
        };
        let viewpoint = || self.with_facts(None, caption::viewpoint_for_others);
        let data = self
            .sharing()
            .data(extent, &self.env.location().base, viewpoint);
        self.overlays.shared = ShareData {
            copied: self.overlays.shared.copied,
            ..data
        };
    }
}
