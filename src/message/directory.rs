//! Names and titles: the texts behind a [`NodeId`] and a [`BookId`].
//!
//! Numbers are assigned in the order in which things are first mentioned, so they are the same in every
//! replay. They are never reused: a node that has left keeps its name in the journal, while its name and
//! port are free for others.

use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;

use uuid::Uuid;

use crate::base::names::{PEOPLE, SHELF};
use crate::base::text::printable;
use crate::message::node_map::NodeMap;
use crate::message::{BookId, HOME, Message, NodeId, WireMessage};

mod sizes;

/// The maximum number of origins outside the room.
pub(crate) const STRANGERS_MAX: usize = 10_000;
/// The maximum number of book titles.
pub(crate) const BOOKS_MAX: usize = 100_000;

/// The text in place of a deleted title.
const DELETED: &str = "† deleted";

/// The address book and the titles of a run.
#[derive(Clone, Debug)]
pub struct Directory {
    /// All nodes ever created in the room, by number.
    names: NodeMap<Name>,
    /// The present nodes without an automatic name, in order of name.
    nodes: Vec<NodeId>,
    /// The automatic names in use: the first round is the list of people, the second is ada2, grace2 and
    /// so on.
    rounds: Vec<Round>,
    /// The latest node on each port that several nodes have had. The last port comes first, since crowds reuse the last ports first.
    successors: Vec<(u16, NodeId)>,
    /// The address and port of each stranger; the first has the number [`NodeId::FIRST_STRANGER`].
    strangers: Vec<(Rc<str>, u16)>,
    /// Titles by number; the first ones are the [`SHELF`], in its order.
    books: Vec<Rc<str>>,
    /// The titles as shown in sentences.
    titles: Vec<Rc<str>>,
    /// The length of each title in JSON, without quotes, in bytes.
    title_bytes: Vec<u32>,
    /// The text for a book that does not exist any more.
    gone: Rc<str>,
    /// The original spelling of uuids that were written in an unusual form, in order of uuid.
    spellings: Vec<(Uuid, Rc<str>)>,
}

/// The name of a node.
#[derive(Clone)]
enum Name {
    Given(Rc<str>),
    /// The round and the index of an automatic name. Its text is made on request: most nodes of a crowd are never shown.
    Automatic(u16, u16, OnceCell<Rc<str>>),
}

impl fmt::Debug for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text().fmt(f)
    }
}

impl Name {
    fn text(&self) -> &Rc<str> {
        match self {
            Self::Given(text) => text,
            Self::Automatic(round, place, text) => {
                text.get_or_init(|| automatic_name((*round).into(), (*place).into()).into())
            }
        }
    }
}

/// A round of automatic names, with the number of free ones so that a full round is skipped at once.
#[derive(Clone, Debug)]
struct Round {
    /// The node with each name, or [`NOBODY`].
    owners: Vec<NodeId>,
    free: usize,
}

/// No node has this number.
const NOBODY: NodeId = NodeId(0);

/// Returns the automatic name with that round and index.
fn automatic_name(round: usize, place: usize) -> String {
    match round {
        0 => PEOPLE[place].to_owned(),
        _ => format!("{}{}", PEOPLE[place], round + 1),
    }
}

/// The maximum number of full rounds, in a crowd of 100,000 nodes.
const ROUNDS_MAX: usize = 100_000 / PEOPLE.len() + 1;

/// Returns the round of an automatic name and its index among the [`PEOPLE`]; `None` for other names.
fn place_in_rounds(name: &str) -> Option<(usize, usize)> {
    let person = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let round = match &name[person.len()..] {
        "" => 0,
        number if number.starts_with('0') => return None,
        number => number.parse::<usize>().ok()? - 1,
    };
    // There is no ada1.
    let is_drawn = round < ROUNDS_MAX && (round > 0 || person == name);
    // Comparing the first byte is enough for most names.
    let is_it = |other: &&str| other.bytes().next() == person.bytes().next() && *other == person;
    let place = PEOPLE.iter().position(is_it);
    place.filter(|_| is_drawn).map(|place| (round, place))
}

impl Default for Directory {
    fn default() -> Self {
        let books: Vec<Rc<str>> = SHELF.iter().map(|&title| Rc::from(title)).collect();
        Self {
            names: NodeMap::default(),
            nodes: Vec::new(),
            rounds: Vec::new(),
            successors: Vec::new(),
            strangers: Vec::new(),
            titles: books.clone(),
            books,
            title_bytes: SHELF.iter().map(|title| json_bytes(title)).collect(),
            gone: Rc::from(DELETED),
            spellings: Vec::new(),
        }
    }
}

impl Directory {
    /// Adds a node of the room.
    pub(crate) fn add_node(&mut self, id: NodeId, name: &str) {
        if self.named(name).is_some() {
            return;
        }
        match place_in_rounds(name) {
            Some((round, place)) => self.set_owner(round, place, id),
            None => self
                .nodes
                .insert(self.place_of(name).unwrap_or_else(|at| at), id),
        }
        self.add_name(id, Name::Given(name.into()));
    }

    /// Adds a node of the room with a [free name](Self::free_name).
    pub(crate) fn add_unnamed(&mut self, id: NodeId, first: usize) {
        let (round, place) = self.free_place(first);
        self.set_owner(round, place, id);
        self.add_name(
            id,
            Name::Automatic(round as u16, place as u16, OnceCell::new()),
        );
    }

    fn add_name(&mut self, id: NodeId, name: Name) {
        self.names.add(id, name);
        if let Some(port) = id.port().filter(|port| NodeId::from(*port) != id) {
            match self.successor(port) {
                Ok(at) => self.successors[at].1 = id,
                Err(at) => self.successors.insert(at, (port, id)),
            }
        }
    }

    /// Notes that some nodes have been removed, given in order of number: their names are free again.
    pub(crate) fn leave(&mut self, gone: &[NodeId]) {
        for id in gone {
            if let Some((round, place)) = self.name(*id).and_then(|name| place_in_rounds(name)) {
                self.set_owner(round, place, NOBODY);
            }
        }
        self.nodes.retain(|id| gone.binary_search(id).is_err());
    }

    fn set_owner(&mut self, round: usize, place: usize, id: NodeId) {
        while self.rounds.len() <= round {
            self.rounds.push(Round {
                owners: vec![NOBODY; PEOPLE.len()],
                free: PEOPLE.len(),
            });
        }
        let round = &mut self.rounds[round];
        let before = std::mem::replace(&mut round.owners[place], id);
        round.free = round.free + usize::from(id == NOBODY) - usize::from(before == NOBODY);
    }

    /// Returns a free name: that of the person at index `first`, or the next free one in the list; if
    /// all are taken, one of ada2, grace2 and so on.
    pub(crate) fn free_name(&self, first: usize) -> String {
        let (round, place) = self.free_place(first);
        automatic_name(round, place)
    }

    fn free_place(&self, first: usize) -> (usize, usize) {
        let first_with_room = self.rounds.iter().position(|round| round.free > 0);
        let number = first_with_room.unwrap_or(self.rounds.len());
        let round = self.rounds.get(number);
        let is_free = |place: &usize| round.is_none_or(|round| round.owners[*place] == NOBODY);
        let mut places = (first..PEOPLE.len()).chain(0..first);
        (number, places.find(is_free).unwrap_or(first))
    }

    fn successor(&self, port: u16) -> Result<usize, usize> {
        self.successors
            .binary_search_by(|(other, _)| port.cmp(other))
    }

    /// Returns the latest node on a port, even if it has left; before the first node, the number that it
    /// will get.
    #[must_use]
    pub fn at_port(&self, port: u16) -> NodeId {
        match self.successor(port) {
            Ok(at) => self.successors[at].1,
            Err(_) => NodeId::from(port),
        }
    }

    /// Returns the number that a new node on a free port would get.
    pub(crate) fn next_at_port(&self, port: u16) -> NodeId {
        let last = self.at_port(port);
        match self.name(last) {
            Some(_) => last.successor(),
            None => last,
        }
    }

    /// Returns whether a node of the room has been removed.
    pub(crate) fn has_left(&self, id: NodeId) -> bool {
        self.name(id)
            .is_some_and(|name| self.named(name) != Some(id))
    }

    /// Returns the latest removed node with that name.
    pub(crate) fn last_named(&self, name: &str) -> Option<NodeId> {
        let mut latest = self.names.iter().rev();
        let found = latest.find(|(id, other)| &**other.text() == name && self.has_left(*id));
        found.map(|(id, _)| id)
    }

    /// Returns the number of nodes ever created in the room.
    pub(crate) fn ever(&self) -> usize {
        self.names.len()
    }

    /// Returns the number of nodes that have not been removed.
    pub(crate) fn present(&self) -> usize {
        let in_rounds = self.rounds.iter().map(|round| PEOPLE.len() - round.free);
        self.nodes.len() + in_rounds.sum::<usize>()
    }

    fn place_of(&self, name: &str) -> Result<usize, usize> {
        let name_of = |id: &NodeId| self.name(*id).map(|name| &**name);
        self.nodes
            .binary_search_by(|id| name_of(id).cmp(&Some(name)))
    }

    /// Returns the node with that name.
    #[must_use]
    pub fn named(&self, name: &str) -> Option<NodeId> {
        match place_in_rounds(name) {
            Some((round, place)) => {
                Some(self.rounds.get(round)?.owners[place]).filter(|id| *id != NOBODY)
            }
            None => self.place_of(name).ok().map(|at| self.nodes[at]),
        }
    }

    /// Returns the name of a node of the room; `None` for others.
    #[must_use]
    pub fn name(&self, id: NodeId) -> Option<&Rc<str>> {
        self.names.get(id).map(Name::text)
    }

    /// Returns the name of a node, or else its address and port.
    #[must_use]
    pub fn label(&self, id: NodeId) -> Rc<str> {
        if let Some(name) = self.name(id) {
            return Rc::clone(name);
        }
        let (address, port) = self.address(id);
        Rc::from(format!("{}:{port}", printable(address)))
    }

    /// Returns the address and port of a node.
    pub(crate) fn address(&self, id: NodeId) -> (&str, u16) {
        match id.port() {
            Some(port) => (HOME, port),
            None => {
                let (address, port) = &self.strangers[(id.0 - NodeId::FIRST_STRANGER) as usize];
                (address, *port)
            }
        }
    }

    /// Returns the title of a book for sentences.
    #[must_use]
    pub fn title(&self, book: BookId) -> &Rc<str> {
        self.titles.get(book.0 as usize).unwrap_or(&self.gone)
    }

    /// Checks that a title has a number or can get one.
    pub(crate) fn check_book(&self, title: &str) -> Result<(), String> {
        if self.books.len() >= BOOKS_MAX && self.find_book(title).is_none() {
            return Err(format!("this run already has {BOOKS_MAX} books, the limit"));
        }
        Ok(())
    }

    /// Returns the number of a [checked](Self::check_book) title.
    pub(crate) fn add_book(&mut self, title: &str) -> BookId {
        if let Some(book) = self.find_book(title) {
            return book;
        }
        let book: Rc<str> = Rc::from(title);
        self.titles.push(match printable(title) {
            as_shown if as_shown == title => Rc::clone(&book),
            as_shown => Rc::from(as_shown),
        });
        self.books.push(book);
        self.title_bytes.push(json_bytes(title));
        numbered(self.books.len() - 1)
    }

    /// Returns the number of a title, if it has one.
    pub(crate) fn find_book(&self, title: &str) -> Option<BookId> {
        let at = self.books.iter().position(|book| &**book == title)?;
        Some(numbered(at))
    }

    /// Returns the number of titles and strangers, which a search has to go through.
    pub(crate) fn books_and_strangers(&self) -> usize {
        self.books.len() + self.strangers.len()
    }

    /// Checks that the origin and the title of a message have numbers or can get them.
    pub(crate) fn check_message(&self, wire: &WireMessage) -> Result<(), String> {
        if self.strangers.len() >= STRANGERS_MAX && self.origin(wire).is_none() {
            return Err(format!(
                "this run already has {STRANGERS_MAX} strangers, the limit"
            ));
        }
        self.check_book(&wire.payload)
    }

    /// Converts a [checked](Self::check_message) message.
    pub(crate) fn add_message(&mut self, wire: &WireMessage) -> Message {
        let origin = self.origin(wire).unwrap_or_else(|| {
            self.strangers
                .push((wire.address.as_str().into(), wire.port));
            NodeId(NodeId::FIRST_STRANGER + self.strangers.len() as u32 - 1)
        });
        let book = self.add_book(&wire.payload);
        let uuid = wire.identity();
        if wire.uuid != uuid.to_string() {
            let spelling: Rc<str> = Rc::from(wire.uuid.as_str());
            match self.spelling(uuid) {
                Ok(at) => self.spellings[at].1 = spelling,
                Err(at) => self.spellings.insert(at, (uuid, spelling)),
            }
        }
        Message {
            uuid,
            origin,
            version: wire.version,
            ttl: wire.ttl,
            book,
        }
    }

    /// Returns a message in its wire format.
    pub(crate) fn write_out(&self, message: &Message) -> WireMessage {
        let (address, port) = self.address(message.origin);
        WireMessage {
            uuid: match self.spelling(message.uuid) {
                Ok(at) => self.spellings[at].1.to_string(),
                Err(_) => message.uuid.to_string(),
            },
            address: address.to_owned(),
            port,
            version: message.version,
            ttl: message.ttl,
            payload: match self.books.get(message.book.0 as usize) {
                Some(title) => title.to_string(),
                None => DELETED.to_owned(),
            },
        }
    }

    fn spelling(&self, uuid: Uuid) -> Result<usize, usize> {
        self.spellings
            .binary_search_by_key(&uuid, |(other, _)| *other)
    }

    /// Returns the origin of a message, if it has a number.
    fn origin(&self, wire: &WireMessage) -> Option<NodeId> {
        if wire.address == HOME {
            return Some(self.at_port(wire.port));
        }
        let is_it =
            |(address, port): &(Rc<str>, u16)| **address == wire.address && *port == wire.port;
        Some(NodeId(
            NodeId::FIRST_STRANGER + self.strangers.iter().position(is_it)? as u32,
        ))
    }
}

/// Returns the length of a text in JSON, without quotes, in bytes.
fn json_bytes(text: &str) -> u32 {
    let is_plain = |b: u8| b >= 0x20 && b != b'"' && b != b'\\';
    let bytes = if text.bytes().all(is_plain) {
        text.len()
    } else {
        serde_json::to_string(text).map_or(0, |json| json.len() - 2)
    };
    u32::try_from(bytes).expect("texts are bounded far below this")
}

/// Returns the number of digits.
#[inline(always)]
fn digits(number: u64) -> u32 {
    match number {
        // The common cases need a comparison or two.
        0..10 => 1,
        10..100 => 2,
        1_000..10_000 => 4,
        _ => number.ilog10() + 1,
    }
}

fn numbered(at: usize) -> BookId {
    BookId(u32::try_from(at).expect("the number of books is bounded"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::Kind;
    use crate::message::Packet;

    impl Directory {
        /// Returns the number of a title, which gets one if it is new.
        pub(crate) fn book(&mut self, title: &str) -> Result<BookId, String> {
            self.check_book(title).map(|()| self.add_book(title))
        }

        /// Converts a message written by hand, and adds its origin and title.
        pub(crate) fn take_in(&mut self, wire: &WireMessage) -> Result<Message, String> {
            self.check_message(wire).map(|()| self.add_message(wire))
        }
    }

    const JSON: &str = r#"{"uuid":"a1","address":"196.18.1.0","port":"80","version":3,"ttl":4,"payload":"gatsby"}"#;

    fn wire() -> WireMessage {
        WireMessage::read(JSON).expect(JSON).message
    }

    #[test]
    fn a_message_is_written_out_as_it_was_read() {
        let mut directory = Directory::default();
        let message = directory.take_in(&wire()).expect("there is room");
        assert_eq!(message.origin, NodeId(NodeId::FIRST_STRANGER));
        assert_eq!(directory.write_out(&message).to_string(), JSON);
    }

    #[test]
    fn a_stranger_has_one_number_and_home_ports_are_their_own() {
        let mut directory = Directory::default();
        let mut of = |address: &str, port| {
            let message = WireMessage {
                address: address.into(),
                port,
                ..wire()
            };
            directory.take_in(&message).expect("there is room").origin
        };
        assert_eq!(of("196.18.1.0", 80), of("196.18.1.0", 80));
        assert_ne!(of("196.18.1.0", 80), of("196.18.1.0", 81));
        assert_ne!(of("196.18.1.0", 80), of("196.18.1.1", 80));
        assert_eq!(of(HOME, 81), NodeId(81));
    }

    #[test]
    fn the_shelf_comes_first_and_a_title_has_one_number() {
        let mut directory = Directory::default();
        assert_eq!(&**directory.title(BookId(0)), SHELF[0]);
        let new = directory
            .book("A title nobody shelved")
            .expect("there is room");
        assert_eq!(new.0 as usize, SHELF.len());
        assert_eq!(directory.book("A title nobody shelved"), Ok(new));
    }

    #[test]
    fn nodes_are_shown_by_name_and_strangers_by_address() {
        let mut directory = Directory::default();
        directory.add_node(NodeId(81), "jimmy");
        let stranger = directory.take_in(&wire()).expect("there is room").origin;
        assert_eq!(&*directory.label(NodeId(81)), "jimmy");
        assert_eq!(&*directory.label(stranger), "196.18.1.0:80");
        assert_eq!(&*directory.label(NodeId(99)), "127.0.0.1:99");
        assert_eq!(directory.named("jimmy"), Some(NodeId(81)));
        assert_eq!(directory.named("tod"), None);
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn a_free_name_is_the_first_unused_one_from_an_index_on() {
        let mut directory = Directory::default();
        let first_free = |directory: &Directory, first: usize| {
            let numbers = std::iter::once(String::new()).chain((2..).map(|n: u32| n.to_string()));
            let names = numbers.flat_map(|number| {
                let round = PEOPLE.iter().cycle().skip(first).take(PEOPLE.len());
                round.map(move |person| format!("{person}{number}"))
            });
            let mut free = names.filter(|name| directory.named(name).is_none());
            free.next().expect("names do not run out")
        };
        // Names that are not automatic, or nearly so.
        for (port, name) in (1..).zip(["ada1", "ada02", "ada0", "ada3", "tod", "ada99999999999"]) {
            directory.add_node(NodeId(port), name);
        }
        let all = 3 * PEOPLE.len();
        for n in 0..all {
            let first = n * 37 % PEOPLE.len();
            let name = directory.free_name(first);
            assert_eq!(name, first_free(&directory, first));
            directory.add_node(NodeId::from(8_000 + n as u16), &name);
            if n % 5 == 0 {
                directory.leave(&[NodeId::from(8_000 + (n / 2) as u16)]);
            }
        }
        assert!(
            directory.named("ada2").is_some(),
            "a second round was never needed"
        );
    }

    #[test]
    fn a_removed_node_keeps_its_name_and_frees_it_for_others() {
        let mut directory = Directory::default();
        let first = directory.next_at_port(81);
        assert_eq!(first, NodeId(81));
        directory.add_node(first, "jimmy");
        assert!(!directory.has_left(first));
        directory.leave(&[first]);
        assert!(directory.has_left(first));
        assert_eq!(directory.named("jimmy"), None);
        assert_eq!(directory.last_named("jimmy"), Some(first));
        let origin = |directory: &mut Directory| {
            let wire = WireMessage {
                address: HOME.into(),
                port: 81,
                ..wire()
            };
            directory.take_in(&wire).expect("there is room").origin
        };
        assert_eq!(origin(&mut directory), first, "there is no other node yet");
        let second = directory.next_at_port(81);
        assert_eq!((second.port(), second == first), (Some(81), false));
        directory.add_node(second, "jimmy");
        assert_eq!(directory.named("jimmy"), Some(second));
        assert_eq!(origin(&mut directory), second);
        assert_eq!(&*directory.label(first), "jimmy");
        assert_eq!(directory.address(second), (HOME, 81));
        assert_eq!(directory.next_at_port(81), second.successor());
        assert_eq!(second.successor().port(), Some(81));
        assert!(!directory.has_left(NodeId(82)), "it was never created");
        assert_eq!(directory.ever(), 2);
    }

    #[test]
    fn the_size_of_a_packet_is_that_of_its_text() {
        let mut directory = Directory::default();
        let longest = format!(
            r#"{{"uuid":"8f14e45f-ceea-467f-a0f6-7d1d1b0a2c11","address":"{}","port":"1","version":0,"ttl":0,"payload":"{}"}}"#,
            "a".repeat(100),
            "x".repeat(200)
        );
        for json in [
            JSON,
            &longest,
            concat!(
                r#"{"uuid":"quo\"te","address":"back\\slash","port":"65535","version":9007199254740991,"#,
                r#""ttl":255,"payload":"Gödel, \"Escher\", Bach ☕\u0001\n"}"#
            ),
            r#"{"uuid":"8f14e45f-ceea-467f-a0f6-7d1d1b0a2c12","address":"127.0.0.1","port":"8001","version":10,"ttl":9,"payload":"Emma"}"#,
        ] {
            let wire = WireMessage::read(json).expect(json).message;
            let message = directory.take_in(&wire).expect(json);
            let written = directory.write_out(&message).to_string();
            assert_eq!(written, json, "the original spelling is kept");
            let bytes = directory.wire_bytes(&Packet::Rumor(Kind::RUMOR, message));
            assert_eq!(bytes as usize, written.len(), "{written}");
        }
        let bytes = |packet: &Packet| directory.wire_bytes(packet) as usize;
        assert_eq!(
            bytes(&Packet::Request(Kind::RUMOR, "GET /peers")),
            "GET /peers".len()
        );
        let stranger = NodeId(NodeId::FIRST_STRANGER);
        for (peers, written) in [
            (vec![], "[]"),
            (vec![NodeId(81)], r#"["127.0.0.1:81"]"#),
            (
                vec![NodeId(8001), stranger],
                r#"["127.0.0.1:8001","196.18.1.0:80"]"#,
            ),
        ] {
            assert_eq!(
                bytes(&Packet::Peers(Kind::RUMOR, Rc::from(peers))),
                written.len()
            );
        }
    }
}
