//! The pace of the caption: a sentence stays long enough to be read, unless the visitor acts.

use super::parts::{Caption, Kind, Pace};
use crate::page::subject::Attention;

/// The least time for which a sentence stays, in real milliseconds.
const STAYS_MS: f64 = 4_000.0;

/// Keeps the caption that is on the page.
#[derive(Debug, Default)]
pub(crate) struct Pacer {
    shown: Caption,
    /// The shown caption belongs to the present state of the run. Otherwise the next one replaces it at once.
    is_current: bool,
    /// The time of the first frame with the shown sentences, in the browser's milliseconds.
    shown_ms: Option<f64>,
    /// The shown caption tells a result, and has been there long enough.
    has_read_result: bool,
}

impl Pacer {
    pub(crate) fn shown(&self) -> &Caption {
        &self.shown
    }

    pub(crate) fn is_current(&self) -> bool {
        self.is_current
    }

    /// Returns whether the shown caption is about an attempt or a result, which keeps the subject from moving on.
    pub(crate) fn attention(&self) -> Attention {
        Attention {
            is_attempting: self.is_current && self.shown.kind == Kind::Attempt,
            has_result: self.is_current && self.shown.result.is_some(),
            has_read_result: self.has_read_result,
            ..Attention::default()
        }
    }

    /// Lets the next caption replace the shown one at once.
    pub(crate) fn interrupt(&mut self) {
        self.is_current = false;
        self.has_read_result = false;
    }

    /// Shows a caption at once.
    pub(crate) fn show(&mut self, caption: Caption) {
        *self = Self {
            shown: caption,
            is_current: true,
            ..Self::default()
        };
    }

    /// Updates the numbers of the shown caption. It replaces the sentences too, if they have stayed long enough, and then returns true.
    pub(crate) fn advance(&mut self, next: Caption, now_ms: f64) -> bool {
        let has_stayed = now_ms - *self.shown_ms.get_or_insert(now_ms) >= STAYS_MS;
        if self.is_current {
            if !has_stayed && self.is_outdated_by(&next) {
                self.shown = next;
                return false;
            }
            if self.counts_like(&next) {
                self.shown.progress.clone_from(&next.progress);
            }
            // Another button is no new sentence, and must not hold up the next one.
            if has_stayed {
                self.shown.button.clone_from(&next.button);
            }
            if !has_stayed || self.shown == next {
                self.has_read_result = has_stayed && self.shown.result.is_some();
                return false;
            }
        }

        self.show(next);
        self.shown_ms = Some(now_ms);
        true
    }

    /// Returns whether the shown caption has figures that must not lag behind the run.
    fn is_outdated_by(&self, next: &Caption) -> bool {
        match self.shown.pace {
            Pace::Steady => false,
            Pace::UntilCountChanges => {
                self.shown.topic == next.topic && self.shown.progress != next.progress
            }
            Pace::Live => true,
        }
    }

    /// Returns whether the progress of the next caption is the shown one with other numbers.
    fn counts_like(&self, next: &Caption) -> bool {
        let shown = &self.shown;
        // The progress names the book if the lead does not, so its words depend on the lead.
        let has_same_words =
            shown.lead == next.lead || shown.topic.is_none() || next.result.is_some();
        let turns_live = shown.pace == Pace::Steady && next.pace == Pace::Live;
        let have_progress = !shown.progress.is_empty() && !next.progress.is_empty();
        shown.topic == next.topic && has_same_words && have_progress && !turns_live
    }
}
