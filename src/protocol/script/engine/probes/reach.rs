//! Which statements of a script have run. Only the runs of a search note that.

use std::cell::RefCell;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::base::sort;
use crate::message::Place;

/// The place of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct StatementStart {
    pub(crate) line: usize,
    /// The number of statements before it in its line.
    pub(crate) index: usize,
}

/// Statements that follow each other without a branch, and share a probe.
#[derive(Default)]
struct Stretch {
    places: Vec<Place>,
    has_run: bool,
}

/// The stretches of a script, by number.
#[derive(Default)]
pub(in crate::protocol::script::engine) struct Reach(RefCell<Vec<Stretch>>);

impl Reach {
    pub(super) fn new_stretch(&self) -> usize {
        let mut stretches = self.0.borrow_mut();
        stretches.push(Stretch::default());
        stretches.len() - 1
    }

    pub(super) fn add_statement(&self, stretch: usize, place: Place) {
        self.0.borrow_mut()[stretch].places.push(place);
    }

    pub(super) fn note_run(&self, stretch: usize) {
        self.0.borrow_mut()[stretch].has_run = true;
    }

    pub(in crate::protocol::script::engine) fn unreached(&self) -> BTreeSet<StatementStart> {
        let stretches = self.0.borrow();
        let places = stretches.iter().flat_map(|it| &it.places);
        let all = sort::set_of(places.map(|it| (it.line, it.column)));

        let start_at = |&Place { line, column }: &Place| StatementStart {
            line,
            index: all.range((line, 0)..(line, column)).count(),
        };
        let unreached = stretches.iter().filter(|it| !it.has_run);
        unreached.flat_map(|it| &it.places).map(start_at).collect()
    }
}
