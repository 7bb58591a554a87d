//! What *Knowledge*, *Messages* and *Spread* show of the room.

use std::rc::Rc;

use super::trace::Trace;
use crate::analysis::snapshot::Snapshot;
use crate::draw::people::Colours;
use crate::message::NodeId;
use crate::page::action::View;
use crate::page::picture::shade::Shade;
use crate::page::room::view::RoomView;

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
    pub(crate) fn of(snapshot: &Snapshot, room: &RoomView, trace: &Trace, view: View) -> Self {
        // The table is about everybody's books, whatever wave the other views follow.
        let follows_wave = trace.follows_wave() && view != View::Matrix;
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
