//! The view *Knowledge*: who knows what.

use std::rc::Rc;

use crate::analysis::snapshot::keep_if_equal;
use crate::draw::svg::Svg;
use crate::page::action::View;
use crate::page::feature::{Changed, Cx, Feature};
use crate::page::knowledge::action::KnowledgeAction;
use crate::page::knowledge::matrix::{Matrix, RowOrder, Topic, matrix, sheet};
use crate::runs::session::Session;

pub(crate) mod action;
pub(crate) mod matrix;

/// The most nodes whose matrix is updated with everything else during playback; larger ones have
/// millions of cells.
const MATRIX_AT_ONCE_MAX: usize = 500;
/// The interval between updates of a larger matrix, in milliseconds.
const MATRIX_MS: f64 = 1_000.0;

/// What the view shows.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct KnowledgeView {
    pub matrix: Rc<Matrix>,
    /// The order of its rows.
    pub order: RowOrder,
}

#[derive(Default)]
pub(crate) struct Knowledge {
    view: KnowledgeView,
    topic: Topic,
    /// The time of its last refresh during playback.
    refreshed_ms: f64,
}

impl Feature for Knowledge {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.shows_room() && cx.stage.view == View::Matrix
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        let is_due = cx.snapshot.nodes.len() <= MATRIX_AT_ONCE_MAX
            || !cx.session.is_moving()
            || cx.now_ms - self.refreshed_ms >= MATRIX_MS;
        if is_due {
            self.refreshed_ms = cx.now_ms;
            let matrix = matrix(cx.session.run(), self.view.order, self.topic);
            keep_if_equal(&mut self.view.matrix, matrix);
        }
    }
}

impl Knowledge {
    pub(crate) fn view(&self) -> &KnowledgeView {
        &self.view
    }

    pub(crate) fn is_about_life(&self) -> bool {
        self.view.matrix.topic == Topic::Alive
    }

    pub(crate) fn update(&mut self, action: &KnowledgeAction, cx: &mut Cx<'_>) {
        match action {
            KnowledgeAction::Order(order) => self.view.order = *order,
            KnowledgeAction::Topic(topic) => self.topic = *topic,
        }
        cx.changed(Changed::Run);
    }

    /// Draws the matrix for a file.
    pub(crate) fn sheet(&self, session: &Session) -> Result<Svg, String> {
        let run = session.run();
        sheet(
            &matrix(run, self.view.order, self.topic),
            &session.title,
            run.now(),
        )
    }
}
