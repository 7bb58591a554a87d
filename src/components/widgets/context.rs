//! The facts about the run that any part of the page may need, however deep in a menu it is. Only `app/markup.rs` provides them.

use std::rc::Rc;

use yew::prelude::*;

use super::picture_controls::PictureControls;
use crate::analysis::question::QuestionView;
use crate::analysis::snapshot::Snapshot;
use crate::page::action::Action;

#[derive(Clone)]
pub(crate) struct PageContext {
    pub snapshot: Rc<Snapshot>,
    /// The room's question, unless that is about books.
    pub question: Option<Rc<QuestionView>>,
    pub has_inspector: bool,
    pub dispatch: Callback<Action>,
    /// Takes the picture's controls for the toolbar, or `None` when the picture goes.
    pub on_picture: Callback<Option<PictureControls>>,
}

/// Returns the facts about the run.
#[hook]
pub(crate) fn use_page() -> PageContext {
    use_context().expect("BUG: only the page has this component")
}

impl PartialEq for PageContext {
    /// Compares addresses only, because it is called in every frame.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.snapshot, &other.snapshot)
            && self.question.as_ref().map(Rc::as_ptr) == other.question.as_ref().map(Rc::as_ptr)
            && self.has_inspector == other.has_inspector
    }
}
