//! The caption above the room: a headline, a second line, and a button for the next step.
//!
//! [`Caption::of`] makes it in three steps:
//!
//! 1. `facts.rs` gathers typed facts: the run, the subject, the last action, and what rehearsals have found.
//! 2. `headlines.rs` and `second_lines.rs` each have an ordered table of rules. The first rule that applies wins, and brings its button.
//! 3. `parts.rs` puts the two results together. Components draw that value, and transcripts print it.
//!
//! `pace.rs` decides when a new caption replaces the one on the page. CONTRIBUTING.md has the recipe for a new sentence.

pub(crate) use facts::{Facts, Halt, Notice, Opening, PageFacts, Work};
pub(crate) use pace::Pacer;
pub(crate) use page::RECORDING_ENDS;
pub(crate) use parts::{Button, Caption};

use crate::display::news::News;

mod action;
mod activity;
mod books;
mod buttons;
mod causes;
mod dare;
mod effects;
mod facts;
mod faults;
mod first_minute;
mod headlines;
mod hidden_rules;
mod lecture;
mod pace;
mod page;
pub(crate) mod parts;
mod question;
mod replay;
pub(crate) mod results;
mod rounds;
pub(crate) mod rules;
mod second_lines;
mod showcase;
mod switch;
mod trouble;

impl Caption {
    pub(crate) fn of(facts: &Facts<'_>) -> Self {
        let (headline_rule, headline) = headlines::choose(facts);
        let (line_rule, line) = second_lines::choose(facts, &headline);
        let onward = first_minute::onward(facts, &headline);

        let mut caption = Self::assemble(
            headline,
            line,
            onward,
            facts.page.path.is_some(),
            [headline_rule, line_rule],
        );
        caption.steps = first_minute::steps(facts, &caption);
        caption
    }
}

/// Returns the book that the caption is about, or would be about if the page had nothing of its own to say.
pub(crate) fn topic(facts: &Facts<'_>) -> Option<News> {
    headlines::of_run(facts).topic
}

#[cfg(test)]
pub(crate) mod tests;
