//! The data that the stage gives to its charts, whose properties are released.

use std::rc::Rc;

use yew::Callback;

use crate::display::messages::RumorColours;
use crate::display::messages::labels::Annotations;
use crate::display::messages::tree::Tree;
use crate::display::people::Colours;
use crate::message::NodeId;
use crate::page::action::PageAction;
use crate::page::spread::book_curve::{Bill, BookCurve};

#[derive(Clone, Default, PartialEq)]
pub(crate) struct ChartContext {
    pub act: Callback<PageAction>,
    pub colours: Colours,
    pub lacks_books: bool,
    /// The nodes give answers to a question instead.
    pub is_about_answers: bool,

    /// The view is about the copies of one message, whatever the room follows.
    pub follows_wave: bool,
    /// The owner of the followed book, and the nodes that have it.
    pub owner: Option<NodeId>,
    pub hearers: Rc<[NodeId]>,
    /// The sentence about those that do not.
    pub missing: Rc<str>,
    pub curve: Option<Rc<BookCurve>>,
    /// The tree of its first hearings, and the number of those by the current instant.
    pub tree: Option<(Rc<Tree>, usize)>,
    pub bill: Option<Rc<Bill>>,
    /// A part of the book's spread is still being read from a replay.
    pub is_replaying: bool,

    /// The colours of the lines in the space-time diagram, and its words.
    pub rumor_colours: Rc<RumorColours>,
    pub annotations: Rc<Annotations>,
    pub has_other_talk: bool,
    /// Whether the diagram shows the time of what is followed; `None` if nothing is.
    pub fits_subject: Option<bool>,
}
