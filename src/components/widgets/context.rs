//! The facts about the run that any part of the page may need, however deep in a menu it is. Only `app/markup.rs` provides them.

use std::rc::Rc;

use yew::Callback;

use super::picture_controls::PictureControls;
use crate::display::question::QuestionView;
use crate::display::snapshot::{ManualFaults, Snapshot};
use crate::page::action::PageAction;

/// Components also work without it, and then leave out what needs it.
#[derive(Clone)]
pub(crate) struct PageContext {
    pub snapshot: Rc<Snapshot>,
    /// The room's question, unless that is about books.
    pub question: Option<Rc<QuestionView>>,
    pub manual_faults: Rc<ManualFaults>,
    pub has_inspector: bool,
    pub act: Callback<PageAction>,
    /// Takes the picture's controls for the toolbar, or `None` when the picture goes.
    pub on_picture: Callback<Option<PictureControls>>,
}

impl PartialEq for PageContext {
    /// Compares addresses only, because it is called in every frame.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.snapshot, &other.snapshot)
            && self.question.as_ref().map(Rc::as_ptr) == other.question.as_ref().map(Rc::as_ptr)
            && Rc::ptr_eq(&self.manual_faults, &other.manual_faults)
            && self.has_inspector == other.has_inspector
    }
}
