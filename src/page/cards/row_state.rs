//! A protocol's own state about a row of a card, in as many words as the row has room for.

use crate::base::english::plural;
use crate::message::Liveness;
use crate::page::cards::contents::{RowState, TableRow};
use crate::page::cards::geometry::table::TableColumns;
use crate::protocol::{Layer, Mark};

/// The words at the end of a row.
#[derive(Debug)]
pub(crate) struct StateNote {
    pub words: String,
    /// What they mean, for a tooltip.
    pub sentence: String,
}

impl StateNote {
    /// Returns `None` if the row has no state, no room for it, or something more urgent to say: that it is out of date, or that its node
    /// is doubted.
    pub(crate) fn beside(title: &str, row: &TableRow, columns: TableColumns) -> Option<Self> {
        let (layer, mark) = row.mark?;
        let is_doubted = row.seems.as_ref().is_some_and(|seems| {
            seems.is != Liveness::Alive || seems.is_mistaken && mark != Mark::Waiting
        });
        let is_outdated = matches!(
            row.state,
            RowState::Old | RowState::Wrong | RowState::Disputed
        );
        if is_doubted || is_outdated && row.seems.is_none() && mark != Mark::Waiting {
            return None;
        }

        let (long, short, sentence) = match mark {
            Mark::Waiting if layer == Layer::Membership => {
                same("pinged", "It waits for this node's ack")
            }
            Mark::Waiting => same(
                "waiting",
                "It has heard an announcement, and waits for the book",
            ),
            Mark::Tries { left: 0, .. } => return None,
            Mark::Tries { left, .. } => {
                let tries = plural(left.into(), "try left", "tries left");
                (
                    tries.clone(),
                    format!("{left} left"),
                    format!("It still tells this book: {tries}"),
                )
            }
            Mark::Level {
                name,
                value,
                threshold,
            } => (
                format!("{name} {value}"),
                format!("{value} of {threshold}"),
                format!("It still tells this book: its {name} is at {value} of {threshold}"),
            ),
            Mark::Announcing => (
                "announcing".to_owned(),
                "ihave".to_owned(),
                "It still announces this book outside its mesh".to_owned(),
            ),
            Mark::Spare => same("spare", "It keeps this node in reserve for a lost peer"),
            Mark::Age(age) => same(
                &format!("age {age}"),
                "The rounds since this node made the link to itself",
            ),
            Mark::Slots { added, removed } => same(
                &format!("+{added} −{removed}"),
                "This node's slots: the favourites that it has picked and deleted",
            ),
            Mark::Incarnation(number) => (
                format!("incarnation {number}"),
                format!("inc. {number}"),
                format!("Alive in incarnation {number}: a node raises it to object to a suspicion"),
            ),
        };
        let words = if columns.fits(title, &long) {
            long
        } else {
            short
        };
        columns
            .nearly_fits(title, &words)
            .then_some(Self { words, sentence })
    }
}

/// Returns words that have no shorter form.
fn same(words: &str, sentence: &str) -> (String, String, String) {
    (words.to_owned(), words.to_owned(), sentence.to_owned())
}
