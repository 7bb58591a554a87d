//! *Messages* as a tree: who has first heard the followed book or rumor from whom.

use std::rc::Rc;

use crate::analysis::lanes::tree::Tree;
use crate::analysis::snapshot::keep_if_equal;
use crate::page::chart::tree::Across;
use crate::page::feature::Cx;
use crate::page::side_views::trace::Trace;
use crate::page::spread::book_curve::{Bill, missing_in_words};

/// What the tree shows.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct TreeView {
    /// The tree of the rumor, and the number of its hearings by the current instant.
    pub tree: Rc<Tree>,
    pub heard_count: usize,
    /// The same for the followed book.
    pub of_book: Option<(Rc<Tree>, usize)>,
    /// The cost of that book, and the sentence about the nodes without it.
    pub bill: Option<Rc<Bill>>,
    pub missing: Rc<str>,
    pub across: Across,
}

#[derive(Default)]
pub(super) struct TreeState {
    view: TreeView,
    /// What the rumor's tree was made from: the edition of the trace, the run's steps and the rumor's events.
    made_from: Option<(u64, u64, usize)>,
}

impl TreeState {
    pub(super) fn view(&self) -> &TreeView {
        &self.view
    }

    pub(super) fn set_axis(&mut self, across: Across) {
        self.view.across = across;
    }

    /// Updates the trees. They show the whole run, independent of the position in it.
    pub(super) fn draw(&mut self, trace: &Trace, cx: &Cx<'_>) {
        let run = cx.session.run();
        let live = cx.session.history.current().live();
        let view = &mut self.view;

        let source = Some((
            trace.edition,
            live.steps(),
            trace
                .spread
                .as_ref()
                .map_or(0, |spread| spread.happened.len()),
        ));
        if std::mem::replace(&mut self.made_from, source) != source {
            let tree = trace
                .settled_spread()
                .map_or_else(Tree::default, |spread| Tree::in_run(spread, live));
            keep_if_equal(&mut view.tree, tree);
        }
        view.heard_count = view.tree.heard_by(run.now());

        view.of_book = trace.book.trace.as_ref().map(|book| {
            let mut tree = view
                .of_book
                .take()
                .map(|(tree, _)| tree)
                .unwrap_or_default();
            keep_if_equal(&mut tree, Tree::of_book(book, live.directory()));
            let heard_count = tree.heard_by(run.now());
            (tree, heard_count)
        });
        let present = trace.present_audience(run);
        view.bill = present
            .as_ref()
            .zip(trace.book.trace.as_ref())
            .and_then(|(present, book)| Bill::of(run, present, &book.counts))
            .map(Rc::new);
        view.missing = present
            .map(|present| missing_in_words(run, &present))
            .unwrap_or_default()
            .into();
    }
}
