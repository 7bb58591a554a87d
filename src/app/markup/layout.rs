//! The layout of the page: which of its parts are on the screen.

use yew::prelude::*;

use crate::components::stage::crowd_class;
use crate::page::action::{Place, View};
use crate::page::cards::contents::CardViews;
use crate::page::model::Model;
use crate::page::write::writing::Writing;

/// The facts that decide which parts of the page are on the screen.
pub(super) struct PageLayout<'a> {
    pub(super) place: Place,
    /// Whether the page has the room's controls. A lesson has a room, but not its controls.
    pub(super) has_controls: bool,
    pub(super) is_lesson: bool,
    pub(super) is_puzzle: bool,
    /// The exercise in the editor, if the editor is on the screen.
    pub(super) writing: Option<&'a Writing>,
    pub(super) is_inspector_open: bool,
    /// Whether the playground is being presented to a class.
    pub(super) is_on_stage: bool,
    /// Whether that presentation leaves out the header and the room's toolbar.
    pub(super) is_bare: bool,
}

impl<'a> PageLayout<'a> {
    /// Returns the layout that the model has now.
    pub(super) fn of(model: &'a Model) -> Self {
        let place = model.route.place();
        let writing = model.features.write.writing();
        let is_on_stage = model.route.is_on_stage(model.mode);

        Self {
            place,
            has_controls: place.has_room(),
            is_lesson: model.route.has_lesson(),
            is_puzzle: model.features.lesson.puzzle().is_some(),
            writing: writing.filter(|_| !model.mode.is_embedded),
            is_inspector_open: model.features.inspector.is_open()
                && model.mode.has_inspector(model.route.place()),
            is_on_stage,
            is_bare: is_on_stage && !model.stage.shows_more,
        }
    }

    /// Returns the contents of the full cards. A lesson has none.
    pub(super) fn cards(&self, model: &Model) -> CardViews {
        if self.is_lesson && !self.is_puzzle {
            CardViews::default()
        } else {
            model.features.cards.view().contents.clone()
        }
    }

    /// Returns the CSS classes of the root element, by which the style sheet arranges the parts.
    pub(super) fn root_classes(&self, model: &Model) -> Classes {
        let nodes = &model.snapshot.nodes;
        // Beside the cards the inspector has no column of its own, which would rearrange them.
        let inspector_place = match model.stage.view {
            _ if !self.is_inspector_open || nodes.is_empty() => None,
            View::Both => Some("inspector-in-room"),
            View::Cards => Some("inspector-on-cards"),
            _ => None,
        };
        let has_inspector_column = self.is_inspector_open && inspector_place.is_none();
        let has_side_column = has_inspector_column || self.writing.is_some();
        let is_playground =
            self.place == Place::Playground && !self.is_lesson && !model.mode.is_embedded;
        let is_in_room = is_playground && model.stage.view.kind() == View::Both;

        classes!(
            "app",
            (!has_side_column).then_some("no-inspector"),
            inspector_place,
            self.has_controls.then(|| crowd_class(nodes.len())),
            (model.room.has_wide_picture && !self.is_puzzle).then_some("wide-picture"),
            is_in_room.then_some("in-room"),
            self.writing.map(|_| "writing"),
            model.mode.is_embedded.then_some("embedded"),
            self.is_on_stage.then_some("on-stage"),
            self.is_bare.then_some("bare"),
            self.is_lesson.then_some("lesson"),
            self.is_puzzle.then_some("puzzle"),
            (!self.has_controls && !self.is_lesson).then_some("roomless"),
        )
    }
}
