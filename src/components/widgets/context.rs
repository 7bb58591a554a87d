//! The facts about the run that any part of the page may need, however deep in a menu it is. Only `app/markup.rs` provides them.

use std::rc::Rc;

use crate::display::question::QuestionView;
use crate::display::snapshot::{ManualFaults, Snapshot};

/// Components also work without it, and then leave out what needs it.
#[derive(Clone)]
pub(crate) struct PageContext {
    pub snapshot: Rc<Snapshot>,
    /// The room's question, unless that is about books.
    pub question: Option<Rc<QuestionView>>,
    pub manual_faults: Rc<ManualFaults>,
}

impl PartialEq for PageContext {
    /// Compares addresses only, because it is called in every frame.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.snapshot, &other.snapshot)
            && self.question.as_ref().map(Rc::as_ptr) == other.question.as_ref().map(Rc::as_ptr)
            && Rc::ptr_eq(&self.manual_faults, &other.manual_faults)
    }
}
