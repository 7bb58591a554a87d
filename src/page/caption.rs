//! The caption above the room: a headline, a second line, and a button for the next step.
//!
//! [`Caption::of`] makes it in three steps:
//!
//! 1. `facts.rs` gathers typed facts: the run, the subject, the last action, and what rehearsals have found.
//! 2. `headlines.rs` and `second_lines.rs` each have an ordered table of rules. The first rule that applies wins, and brings its button.
//! 3. `parts.rs` puts the two results together. Components draw that value, and transcripts print it.
//!
//! `pace.rs` decides when a new caption replaces the one on the page. CONTRIBUTING.md has the recipe for a new sentence.
//!
//! The rules share these words:
//!
//! | word | meaning |
//! |---|---|
//! | subject | what the visitor follows or attempts: a book, a question, a replay, a dare or a case |
//! | lead | the bold beginning of a headline |
//! | audience | the nodes that have heard one book, with when and from whom |
//! | finding | one cause that keeps a book from some nodes; its *remedy* is the command that ends it |
//! | stop | the findings for a book that has stopped spreading |
//! | blockage | the findings for a question, such as an average, that some nodes keep answering wrongly |
//! | divide | one book that some nodes lack, with its finding. It stands for a room that has fallen into parts |
//! | rehearsal | a trial on a copy of the run. `Prospects` keeps what the rehearsals have found |
//! | forecast | what a rehearsal has found about the next book |
//! | case | a demonstration of the harm that follows if a rule of flooding is off. To *stage* it is to give its commands |
//! | dare | the challenge to keep a node's next book, the *secret*, from one node, the *outsider* |
//! | doubt | a node that is down or suspected, with the opinions of the *witnesses* that watch it |
//! | showcase | the scenario that presents one protocol. Its *task* is the command that it asks the visitor to try |
//! | premise | the first sentences of a scenario's text |
//! | first minute | the four steps that greet a new visitor on the home page. The *path* is the visitor's place in them |
//! | ending | the kind of result that a room has come to: it has settled, or is stuck |

pub(crate) use facts::{Facts, Notice, PageFacts, Work};
pub(crate) use first_minute::viewpoint_for_others;
pub(crate) use parts::{Button, Caption};

use crate::analysis::news::News;

mod action;
mod activity;
mod books;
mod buttons;
mod causes;
mod dare;
mod effects;
mod ending;
mod facts;
mod faults;
mod first_minute;
mod headlines;
mod hidden_causes;
mod lecture;
mod offers;
pub(crate) mod pace;
mod page;
pub(crate) mod parts;
mod question;
mod recovery;
mod replay;
pub(crate) mod results;
mod rounds;
pub(crate) mod scene;
mod second_lines;
mod showcase;
mod switch;
pub(crate) mod switch_cases;
mod trouble;

impl Caption {
    pub(crate) fn of(facts: &Facts<'_>) -> Self {
        let (headline_rule, headline) = headlines::choose(facts);
        let (line_rule, line) = second_lines::choose(facts, &headline);
        let onward = first_minute::onward(facts, &headline);
        let greeting = page::shared_trouble(facts, &headline);

        let mut caption = Self::assemble(
            headline,
            line,
            onward,
            facts.page.path.is_some(),
            [headline_rule, line_rule],
        );
        caption.notes.extend(greeting);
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
