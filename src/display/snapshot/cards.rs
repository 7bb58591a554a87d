//! The content of full cards: a node's table of books, its peers and its log.

use std::rc::Rc;

use super::{BookRow, NodeView, Snapshot, Snapshotter};
use crate::base::english::capital;
use crate::base::time::{SimTime, Span};
use crate::display::geometry::FULL_CARDS_MAX;
use crate::display::people::colours;
use crate::message::{Liveness, NodeId};
use crate::node::Node;
use crate::simulation::Simulation;

pub(crate) use log::LogLine;

mod log;

/// The most rows in a table.
pub(crate) const TABLE_ROWS_MAX: usize = 300;
/// The most nodes that are named in a group of peers.
const PEERS_MAX: usize = 50;
/// The longest time for which a row counts as just learnt.
const JUST_LEARNT: Span = Span::from_micros(1_500_000);
/// The facts of protocols that only count what the groups of peers list.
const LISTED_FACTS: [&str; 6] = [
    "thinks alive",
    "suspects",
    "thinks dead",
    "in its mesh",
    "eager",
    "lazy",
];

/// A node as a card names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub id: NodeId,
    pub name: Rc<str>,
    pub port: Option<u16>,
    /// `None` if it is not in the room.
    pub colour: Option<usize>,
    pub has_left: bool,
}

impl Person {
    /// Returns the nodes of a room, in order of creation.
    pub(crate) fn all(snapshot: &Snapshot) -> Vec<Self> {
        let colours = colours(snapshot.nodes.iter().map(|node| node.port));
        let person = |(node, colour): (&Rc<NodeView>, usize)| Self {
            id: node.id,
            name: Rc::clone(&node.name),
            port: Some(node.port),
            colour: Some(colour),
            has_left: false,
        };
        snapshot.nodes.iter().zip(colours).map(person).collect()
    }

    fn find(room: &[Self], id: NodeId, name: &Rc<str>, has_left: bool) -> Self {
        let found = room.iter().find(|person| person.id == id);
        found.cloned().unwrap_or_else(|| Self {
            id,
            name: Rc::clone(name),
            port: id.port(),
            colour: None,
            has_left,
        })
    }
}

/// How a row compares with the favourite that its node has now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowState {
    /// Nothing was heard of the node.
    Missing,
    /// The node has a newer favourite.
    Old,
    /// The node does not have this favourite, although the version is not behind.
    Wrong,
    /// It is right, and has just arrived.
    JustLearnt,
    /// It is right.
    Current,
}

/// A row of a table of books.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TableRow {
    pub person: Person,
    /// The title and its version; `None` if the row is missing.
    pub book: Option<(Rc<str>, u64)>,
    pub state: RowState,
}

/// The peers that have the same role, or of which the node thinks the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PeerGroup {
    pub label: String,
    pub people: Vec<Person>,
    /// The number of others that are not named.
    pub more: usize,
}

/// The label of peers that the protocols do not tell apart.
pub(crate) const PEERS: &str = "Peers";

/// The content of a full card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CardView {
    pub id: NodeId,
    /// The nodes of the room in order of creation, then others that it has heard of.
    pub table: Rc<Vec<TableRow>>,
    /// The number of books that the table leaves out.
    pub more_books: usize,
    /// Never empty.
    pub peers: Vec<PeerGroup>,
    /// What its protocols add.
    pub facts: Vec<String>,
    /// Latest first.
    pub log: Vec<Rc<LogLine>>,
}

impl CardView {
    /// Returns as much of a card as a snapshot has. Rows that were heard since `fresh_since` may count as just learnt.
    pub(crate) fn of(node: &NodeView, room: &[Person], fresh_since: SimTime) -> Self {
        let table = table(node, room, fresh_since);
        let listed = table.iter().filter(|row| row.book.is_some()).count();
        let peers = node.peers.iter().take(PEERS_MAX);
        let peers = peers.map(|peer| Person::find(room, peer.id, &peer.label, peer.has_left));
        let people: Vec<Person> = peers.collect();
        let line = |row: &Rc<_>| Rc::new(LogLine::of(row, &node.name));
        Self {
            id: node.id,
            table: Rc::new(table),
            more_books: node.books.len() + node.more_books - listed,
            peers: vec![PeerGroup {
                label: PEERS.to_owned(),
                more: node.peer_count() - people.len(),
                people,
            }],
            facts: facts(node, &[]),
            log: node.last.iter().map(line).collect(),
        }
    }

    /// Returns the whole card. The lines of the log are taken from the card `before` where it has them.
    fn whole(run: &Simulation, view: &NodeView, room: &[Person], before: Option<&Self>) -> Self {
        let mut card = Self::of(view, room, run.now() - JUST_LEARNT);
        let Some(member) = run.members().get(view.id) else {
            return card;
        };
        let known = before.map_or(&[][..], |before| &before.log);
        card.log = log::lines(run, member.last_entry, &view.name, known);
        let groups = peer_groups(run, &member.node, room);
        if !groups.is_empty() {
            card.peers = groups;
            card.facts = facts(view, &LISTED_FACTS);
        }
        card
    }
}

/// Returns the facts that say something: a count of nothing does not.
fn facts(node: &NodeView, without: &[&str]) -> Vec<String> {
    let facts = node.facts.iter();
    let facts = facts.filter(|(what, fact)| !without.contains(what) && fact != "0");
    facts.map(|(what, fact)| format!("{what} {fact}")).collect()
}

fn table(node: &NodeView, room: &[Person], fresh_since: SimTime) -> Vec<TableRow> {
    let row = |person, book: Option<&BookRow>| TableRow {
        person,
        book: book.map(|book| (Rc::clone(&book.title), book.version)),
        state: book.map_or(RowState::Missing, |book| match book.newest {
            Some(newest) if book.version < newest => RowState::Old,
            Some(_) => RowState::Wrong,
            None if book.is_fresh && book.heard_at >= Some(fresh_since) => RowState::JustLearnt,
            None => RowState::Current,
        }),
    };
    let members = room.iter().filter_map(|person| {
        let book = node.books.iter().find(|book| book.origin == person.id);
        // A book that is not listed may be known all the same.
        (book.is_some() || node.more_books == 0).then(|| row(person.clone(), book))
    });
    let strangers = node.books.iter().filter_map(|book| {
        let person = Person {
            port: Some(book.port),
            ..Person::find(room, book.origin, &book.label, book.has_left)
        };
        person.colour.is_none().then(|| row(person, Some(book)))
    });
    members.chain(strangers).take(TABLE_ROWS_MAX).collect()
}

/// Returns a node's peers by what it thinks of them and by their roles, the most telling group first; empty if its protocols do not
/// tell peers apart.
fn peer_groups(run: &Simulation, node: &Node, room: &[Person]) -> Vec<PeerGroup> {
    let beliefs = node.membership().members();
    let thought = |is| beliefs.map(|beliefs| beliefs.all(is)).unwrap_or_default();
    let mut groups = vec![
        ("Suspect", thought(Liveness::Suspect)),
        ("Dead", thought(Liveness::Dead)),
    ];
    let (mut roles, mut others): (Vec<(&str, Vec<NodeId>)>, _) = (Vec::new(), Vec::new());
    for &peer in node.peers() {
        let Some(role) = node.dissemination().role(peer) else {
            others.push(peer);
            continue;
        };
        let label = if role == "eager" { "Tree" } else { role };
        match roles.iter_mut().find(|(other, _)| *other == label) {
            Some((_, peers)) => peers.push(peer),
            None if role == super::links::SPARE => roles.push((label, vec![peer])),
            None => roles.insert(0, (label, vec![peer])),
        }
    }
    let rest = match beliefs {
        Some(_) => ("Alive", thought(Liveness::Alive)),
        None if roles.is_empty() => return Vec::new(),
        None => ("Others", others),
    };
    groups.extend(roles);
    groups.push(rest);
    groups.retain(|(_, peers)| !peers.is_empty());
    let directory = run.directory();
    let person =
        |&id: &NodeId| Person::find(room, id, &directory.label(id), directory.has_left(id));
    let group = |(label, peers): (&str, Vec<NodeId>)| PeerGroup {
        label: capital(label),
        people: peers.iter().take(PEERS_MAX).map(person).collect(),
        more: peers.len().saturating_sub(PEERS_MAX),
    };
    groups.into_iter().map(group).collect()
}

/// The full cards of a room.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CardViews(Rc<Vec<Rc<CardView>>>);

impl CardViews {
    /// Returns the card of a node.
    pub(crate) fn get(&self, id: NodeId) -> Option<&Rc<CardView>> {
        self.0.iter().find(|card| card.id == id)
    }
}

impl Snapshotter {
    /// Updates the cards for the latest snapshot: all in a room that has full cards, otherwise that of the selected node.
    pub(crate) fn update_cards(
        &mut self,
        run: &Simulation,
        snapshot: &Snapshot,
        selected: Option<NodeId>,
    ) {
        let nodes = match snapshot.nodes.len() {
            0..=FULL_CARDS_MAX => snapshot.nodes.clone(),
            _ => Vec::from_iter(selected.and_then(|id| self.detail(run, id))),
        };
        if nodes.is_empty() {
            self.cards = CardViews::default();
            return;
        }
        let room = Person::all(snapshot);
        let card = |node: &Rc<NodeView>| {
            let before = self.cards.get(node.id);
            let card = CardView::whole(run, node, &room, before.map(|card| &**card));
            let same = before.filter(|before| ***before == card);
            same.map_or_else(|| Rc::new(card), Rc::clone)
        };
        self.cards = CardViews(Rc::new(nodes.iter().map(card).collect()));
    }

    /// Returns the cards as last updated.
    pub(crate) fn cards(&self) -> CardViews {
        self.cards.clone()
    }
}

#[cfg(test)]
mod tests;
