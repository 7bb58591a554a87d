//! What Knowledge, Messages and Spread show of the room, and of the book that it follows.

use std::rc::Rc;

use super::picture::shade::Shade;
use super::room::view::RoomView;
use super::spread::book_curve::{Bill, BookCurve};
use crate::analysis::lanes::RumorColours;
use crate::analysis::lanes::labels::Annotations;
use crate::analysis::lanes::tree::Tree;
use crate::analysis::snapshot::Snapshot;
use crate::draw::people::Colours;
use crate::message::NodeId;

/// The data of the three views that only the page has.
#[derive(Default)]
pub(crate) struct SideViews {
    pub room: RoomFacts,
    pub book: BookFacts,
    pub diagram: DiagramFacts,
}

/// The people as the room shows them, and what the room is about.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct RoomFacts {
    pub colours: Colours,
    pub lacks_books: bool,
    /// The nodes give answers to a question instead.
    pub is_about_answers: bool,
    /// The view is about the copies of one message, whatever the room follows.
    pub follows_wave: bool,
    /// The owner of the followed book, its colour, and the nodes that have it.
    pub owner: Option<NodeId>,
    pub news_colour: Option<usize>,
    pub hearers: Rc<[NodeId]>,
}

impl RoomFacts {
    pub(crate) fn of(snapshot: &Snapshot, room: &RoomView, follows_wave: bool) -> Self {
        let without_book = Self {
            lacks_books: !room.has_books,
            is_about_answers: room.is_about_answers(),
            follows_wave,
            colours: Colours::of(snapshot.nodes.iter().map(|node| (node.id, node.port))),
            ..Self::default()
        };
        if follows_wave {
            return without_book;
        }

        let nodes = snapshot.nodes.iter().enumerate();
        let hearers = nodes.filter(|(index, _)| room.shade(*index) == Shade::Heard(true));
        let followed = room.followed_news.as_ref();
        Self {
            owner: followed.map(|followed| followed.audience.news.origin),
            news_colour: room.news_colour(),
            hearers: hearers.map(|(_, node)| node.id).collect(),
            ..without_book
        }
    }
}

/// How the followed book has spread.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct BookFacts {
    /// The sentence about the nodes that do not have it.
    pub missing: Rc<str>,
    pub curve: Option<Rc<BookCurve>>,
    /// The tree of its first hearings, and the number of those by the current instant.
    pub tree: Option<(Rc<Tree>, usize)>,
    pub bill: Option<Rc<Bill>>,
    /// A part of its spread is still being read from a replay.
    pub is_replaying: bool,
}

/// The colours and words of the space-time diagram, and the state of its switches.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct DiagramFacts {
    pub rumor_colours: Rc<RumorColours>,
    pub annotations: Rc<Annotations>,
    pub has_other_talk: bool,
    /// Whether the diagram shows the time of what is followed; `None` if nothing is.
    pub fits_subject: Option<bool>,
}
