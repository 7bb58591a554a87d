//! The data that the stage gives to its charts, whose properties are released.

use std::rc::Rc;

use crate::display::lanes::RumorColours;
use crate::display::people::Colours;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct ChartContext {
    pub colours: Colours,
    /// The colours of the lines in the space-time diagram.
    pub rumor_colours: Rc<RumorColours>,
    pub lacks_books: bool,
    /// The nodes give answers to a question instead.
    pub is_about_answers: bool,
}
