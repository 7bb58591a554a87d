//! Data that the app passes to components through a context, because their properties are public API and cannot get new fields.

use std::rc::Rc;

use crate::display::lanes::RumorColours;
use crate::display::snapshot::Snapshot;
use crate::page::panels::PanelData;

/// The context of the whole page. Components also work without it, and then leave out what needs it.
#[derive(Clone)]
pub(crate) struct PageContext {
    pub(crate) snapshot: Rc<Snapshot>,
    /// The inspector's data. Its list of runs is up to date while Compare is open.
    pub(crate) inspector_data: PanelData,
    /// The colours of the lines in the space-time diagram; up to date while Messages is open.
    pub(crate) rumor_colours: Rc<RumorColours>,
}

impl PartialEq for PageContext {
    /// Compares addresses only, because it is called in every frame.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.snapshot, &other.snapshot)
            && Rc::ptr_eq(&self.inspector_data.runs, &other.inspector_data.runs)
            && Rc::ptr_eq(&self.rumor_colours, &other.rumor_colours)
    }
}
