//! The quantities in words: as a clause in the caption, and as the title and the figures of a chart.

use super::results::Results;
use crate::analysis::measures::own::Focus;
use crate::analysis::snapshot::bytes;
use crate::base::english::grouped;
use crate::base::time::{Span, elapsed};
use crate::protocol::safeguard::Quantity;

/// Returns a number with one decimal, unless it is large or whole.
pub(super) fn rate(number: f64) -> String {
    if (0.05..9.95).contains(&number) {
        format!("{number:.1}")
    } else {
        grouped(number.round() as u64)
    }
}

impl Results {
    /// Returns a figure as a chart has it.
    pub(super) fn write(&self, quantity: Quantity, figure: f64) -> String {
        match quantity {
            Quantity::Time => elapsed(Span::from_micros((figure * 1e6).round() as u64)),
            Quantity::Bytes => bytes(figure.round() as u64),
            Quantity::Entries => rate(figure),
            Quantity::Messages if self.is_rate || self.is_per_node => rate(figure),
            _ => grouped(figure.round() as u64),
        }
    }

    /// Says what happens in a run with a harm.
    fn harm(&self, quantity: Quantity) -> &'static str {
        match (quantity, self.focus) {
            (Quantity::Storm, _) => "copies multiply into a storm",
            (Quantity::FalseVerdict, _) => "a living node is declared dead",
            (Quantity::Comeback, _) => "the dead node comes back",
            (_, Focus::Book(_)) => "somebody is left out",
            (_, Focus::Agreement) => "not all agree in the end",
            (_, Focus::Crash(_)) => "somebody misses the crash",
            (_, Focus::Trust) => "false verdicts stay",
            (_, Focus::Guesses) => "a guess stays more than 1% off",
            (_, Focus::Peers) => "the room falls apart",
        }
    }

    /// Says what the time is counted to.
    fn goal(&self) -> &'static str {
        match self.focus {
            Focus::Book(_) => "all have heard",
            Focus::Agreement => "all agree",
            Focus::Crash(_) => "all have noticed the crash",
            Focus::Trust => "all trust each other again",
            Focus::Guesses => "all guesses are within 1%",
            Focus::Peers => "no link leads to the dead",
        }
    }

    /// Returns "in 16 of 20 runs", or "in none" if the runs need no count.
    pub(super) fn in_runs(&self, count: f64, names_all: bool) -> String {
        let count = if count == 0.0 {
            "none".to_owned()
        } else {
            grouped(count as u64)
        };
        if names_all {
            format!("in {count} of {} runs", self.seeds())
        } else {
            format!("in {count}")
        }
    }

    /// Returns a figure as a clause.
    pub(super) fn clause(&self, quantity: Quantity, figure: f64) -> String {
        let written = self.write(quantity, figure);
        let amount = if quantity == Quantity::Messages {
            format!("{written} messages")
        } else {
            written.clone()
        };
        let sender = if self.is_per_node {
            "a node"
        } else {
            "the room"
        };
        match quantity {
            Quantity::Time => format!("{} after a median of {written}", self.goal()),
            Quantity::Messages | Quantity::Bytes if self.is_rate => {
                format!("{sender} sends {amount} a second")
            }
            Quantity::Messages | Quantity::Bytes if self.is_per_node => {
                format!("a node sends {amount}")
            }
            Quantity::Messages if self.is_per_book => {
                format!("spreading the book takes {amount}")
            }
            Quantity::Messages | Quantity::Bytes => format!("it takes {amount}"),
            Quantity::LeftOut => format!("the book misses {written} of the nodes"),
            Quantity::Copies => format!("the book is sent {written} times"),
            Quantity::Entries => format!("a node keeps {written} others in its lists"),
            harm => format!("{} {}", self.harm(harm), self.in_runs(figure, true)),
        }
    }

    /// Returns the condition of a figure.
    pub(super) fn condition_of(&self, quantity: Quantity) -> String {
        let is_after_repair = quantity == Quantity::Time && self.repair.is_some();
        format!(
            "{}{}",
            self.condition,
            if is_after_repair {
                ", counted from the repair"
            } else {
                ""
            }
        )
    }

    /// Returns the title of a chart.
    pub(super) fn title(&self, quantity: Quantity) -> String {
        let each = if self.is_per_node { " of one node" } else { "" };
        let period = if self.is_rate {
            "a second"
        } else {
            "until the room has settled"
        };
        match quantity {
            Quantity::Time => format!("median time until {}", self.goal()),
            Quantity::Messages if self.is_per_book => {
                "messages that carry, announce or ask for the book, without later repeats"
                    .to_owned()
            }
            Quantity::Messages => format!("messages{each} {period}"),
            Quantity::Bytes => format!("bytes{each} {period}"),
            Quantity::Copies if self.is_per_book => {
                "copies of the book, without later repeats".to_owned()
            }
            Quantity::Copies => "copies of the book".to_owned(),
            Quantity::LeftOut => "nodes that the book misses".to_owned(),
            Quantity::Entries => "others in a node's lists".to_owned(),
            harm => format!("runs of {} in which {}", self.seeds(), self.harm(harm)),
        }
    }
}
