//! The message of the exercise, its JSON format, and the packets that nodes send each other.
//!
//! On the wire a message is `{"uuid": …, "address": …, "port": …, "version": …, "ttl": …, "payload": …}`. Inside the
//! core it is a few small numbers ([`Message`]). The [`Directory`](crate::message::directory::Directory) maps them to texts.

use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::base::heap::RC_OVERHEAD;
use crate::base::text::printable;

pub(crate) use parse::{SyntaxError, extent, quoted_text, read_message};

pub(crate) mod directory;
pub(crate) mod node_map;
mod parse;

/// The number of a node in the room, or of a stranger that a message mentioned.
///
/// All nodes in the room have the address `127.0.0.1`, so a node's number is its port (1 to 65,535). Origins with other
/// addresses get the next 65,536 numbers, in the order in which they are first mentioned. When a node has left for
/// good, a new node on its port gets another number: the port plus 65,536 times one more than the number of earlier
/// nodes on that port. So the number of a node, and with it its random draws, does not depend on events on other ports.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct NodeId(pub u32);

/// The address of every node in the room.
pub(crate) const HOME: &str = "127.0.0.1";

impl NodeId {
    /// The first number that is not a port.
    pub const FIRST_STRANGER: u32 = 65_536;

    /// Returns the port of a node in the room; `None` for a stranger.
    #[must_use]
    pub fn port(self) -> Option<u16> {
        let port = (self.0 % Self::FIRST_STRANGER) as u16;
        (self.0 / Self::FIRST_STRANGER != 1).then_some(port)
    }

    /// Returns the number of the next node on the same port, after this one has left for good.
    #[must_use]
    pub fn successor(self) -> Self {
        let is_first = self.0 < Self::FIRST_STRANGER;
        // The first numbers above the ports are reserved for strangers.
        let numbers = if is_first { 2 } else { 1 };
        Self(self.0 + numbers * Self::FIRST_STRANGER)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<u16> for NodeId {
    fn from(port: u16) -> Self {
        Self(u32::from(port))
    }
}

/// The number of a book title in the directory. A book is the papers' value, or payload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct BookId(pub u32);

impl fmt::Display for BookId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl BookId {
    /// No book: the favourite of a node whose favourite was deleted. The message about the deletion is its death
    /// certificate (\[Demers87\], section 2).
    pub const GONE: Self = Self(u32::MAX);
}

/// A rumor: one version of one node's favourite book.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message {
    /// The identity by which duplicates are recognised.
    pub uuid: Uuid,
    /// The node whose favourite it is.
    pub origin: NodeId,
    /// The version, counted by the origin, so that old news never overwrites newer news.
    pub version: u64,
    /// The number of links that it may still cross, this one included. It decreases by one each time the message is
    /// forwarded.
    pub ttl: u8,
    /// The favourite book.
    pub book: BookId,
}

impl Message {
    /// Returns the TTL of a rumor that has crossed `hops` links, in protocols without a limit. There it starts at the
    /// maximum, and its decrease counts the links.
    #[must_use]
    pub fn ttl_after(hops: u32) -> u8 {
        u8::MAX - u8::try_from(hops).unwrap_or(u8::MAX)
    }

    /// Returns the id used to trace this rumor, which all its copies share.
    #[must_use]
    pub fn key(&self) -> u64 {
        let (high, low) = self.uuid.as_u64_pair();
        high ^ low
    }

    /// Returns the number of links that such a rumor has crossed on arrival, at most 256. That is its hop count.
    #[must_use]
    pub fn crossed(&self) -> u32 {
        u32::from(u8::MAX - self.ttl) + 1
    }
}

/// A packet kind: the protocol's number and the index among its kinds.
///
/// Aligned so that it is copied as a unit, because packets are copied often.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(align(2))]
pub(crate) struct Kind {
    /// The number of the protocol.
    pub protocol: u8,
    /// The index in the protocol's [kinds](crate::protocol::ProtocolInfo::kinds).
    pub index: u8,
}

impl Kind {
    /// A plain rumor, as people send it. Every protocol accepts it.
    pub(crate) const RUMOR: Self = Self {
        protocol: 0,
        index: 0,
    };
}

/// Returns the books of some rumors, each once, in the order of their ids. A deletion counts only if there is nothing else.
pub(crate) fn distinct_books(rumors: &[Message]) -> Vec<BookId> {
    let mut books = Vec::from_iter(rumors.iter().map(|rumor| rumor.book));
    books.sort_unstable();
    books.dedup();
    if books.len() > 1 {
        books.retain(|book| *book != BookId::GONE);
    }
    books
}

/// The contents of a message between nodes, with its kind.
///
/// Each variant contains the kind, because a separate field would make every message in flight larger.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Packet {
    /// A rumor: `POST /gossip`.
    Rumor(Kind, Message),
    /// Several rumors.
    Rumors(Kind, Rc<[Message]>),
    /// A digest: the known versions by origin, without books.
    Versions(Kind, Rc<[(NodeId, u64)]>),
    /// A list of nodes.
    Peers(Kind, Rc<[NodeId]>),
    /// The sender's opinions about other nodes, and a number whose meaning depends on the protocol, such as the id of a
    /// probe or the remaining steps of a random walk.
    Opinions(Kind, u32, Rc<[Opinion]>),
    /// A share of a sum and its weight, and a number that identifies the exchange.
    Mass(Kind, u32, Mass),
    /// A line of text, as it is on the wire.
    Request(Kind, &'static str),
    /// A packet of a [custom protocol](crate::protocol::CustomProtocol).
    Custom(Kind, Rc<CustomPacket>),
}

/// A packet of a [custom protocol](crate::protocol::CustomProtocol).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CustomPacket {
    /// The name of its kind in logs and pictures, like `a digest`.
    pub name: String,
    /// The favourites in it. Lying nodes falsify these.
    pub rumors: Vec<Message>,
    /// Any other contents, in a format of the protocol's choice.
    pub data: Vec<u8>,
}

impl CustomPacket {
    /// The name of a script's message that has no `kind`.
    pub(crate) const UNNAMED: &str = "data";
    /// The most characters of a message's `kind` or `type` that are used.
    pub(crate) const LABEL_CHARS_MAX: usize = 24;

    /// Returns what logs and pictures call it: its name, or the `type` of a script's message without one. The name counts towards the
    /// packet's size, so it cannot follow the `type` without changing recorded runs.
    pub(crate) fn label(&self) -> String {
        #[derive(Deserialize)]
        struct Typed {
            r#type: String,
        }

        if self.name == Self::UNNAMED
            && self.data.starts_with(b"{")
            && let Ok(Typed { r#type }) = serde_json::from_slice(&self.data)
            && !r#type.trim().is_empty()
        {
            return printable(&r#type)
                .chars()
                .take(Self::LABEL_CHARS_MAX)
                .collect();
        }
        self.name.clone()
    }

    /// Returns an empty packet with that name.
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            ..Self::default()
        }
    }

    /// Returns it with these favourites.
    #[must_use]
    pub fn with_rumors(self, rumors: Vec<Message>) -> Self {
        Self { rumors, ..self }
    }

    /// Returns it with these other contents.
    #[must_use]
    pub fn with_data(self, data: impl Into<Vec<u8>>) -> Self {
        Self {
            data: data.into(),
            ..self
        }
    }
}

/// The state of a node as another one sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Liveness {
    /// The node is running.
    Alive,
    /// The node may be dead.
    Suspect,
    /// The node is dead.
    Dead,
}

impl Liveness {
    /// Returns it as a word.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Alive => "alive",
            Self::Suspect => "suspect",
            Self::Dead => "dead",
        }
    }
}

/// A node's opinion about another one, as it is sent. SWIM calls it a membership update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Opinion {
    /// The node that it is about.
    pub about: NodeId,
    /// The state of that node.
    pub is: Liveness,
    /// The incarnation, heartbeat or age that orders the opinions about a node.
    pub number: u32,
    /// The node that first formed the opinion.
    pub by: NodeId,
}

/// An entry of a partial view, as a protocol for peer sampling sends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ViewEntry {
    pub peer: NodeId,
    /// In rounds; 0 if the protocol has no ages.
    pub age: u32,
}

/// A share of a total that is being averaged, in units of 2^-40.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Mass {
    /// The share of the sum.
    pub sum: i64,
    /// The share of the weight.
    pub weight: i64,
}

impl Mass {
    /// The number 1 in its units.
    pub(crate) const ONE: i64 = 1 << 40;
}

impl Packet {
    /// Returns a packet with entries of a view. They travel as opinions that the peers are alive, because released runs count those bytes.
    pub(crate) fn of_view(
        kind: Kind,
        number: u32,
        entries: impl Iterator<Item = ViewEntry>,
    ) -> Self {
        let opinion = |ViewEntry { peer, age }| Opinion {
            about: peer,
            is: Liveness::Alive,
            number: age,
            by: peer,
        };
        Self::Opinions(kind, number, entries.map(opinion).collect())
    }

    /// Returns the kind, the number and the entries that [`of_view`](Self::of_view) has packed.
    pub(crate) fn as_view(&self) -> Option<(Kind, u32, impl Iterator<Item = ViewEntry>)> {
        let Self::Opinions(kind, number, opinions) = self else {
            return None;
        };
        let entries = opinions.iter().map(|opinion| ViewEntry {
            peer: opinion.about,
            age: opinion.number,
        });
        Some((*kind, *number, entries))
    }

    /// Returns its kind.
    #[inline]
    pub(crate) fn kind(&self) -> Kind {
        match self {
            Self::Rumor(kind, _)
            | Self::Rumors(kind, _)
            | Self::Versions(kind, _)
            | Self::Peers(kind, _)
            | Self::Opinions(kind, ..)
            | Self::Mass(kind, ..)
            | Self::Request(kind, _)
            | Self::Custom(kind, _) => *kind,
        }
    }

    /// Returns the rumor if it is a single one; `None` otherwise.
    #[inline]
    pub(crate) fn rumor(&self) -> Option<&Message> {
        match self {
            Self::Rumor(_, message) => Some(message),
            _ => None,
        }
    }

    /// Returns whether it contains what its protocol spreads: favourites, or shares of a sum.
    #[inline]
    pub(crate) fn brings_news(&self) -> bool {
        match self {
            Self::Rumor(..) | Self::Mass(..) => true,
            Self::Rumors(_, all) => !all.is_empty(),
            Self::Custom(_, packet) => !packet.rumors.is_empty(),
            Self::Versions(..) | Self::Peers(..) | Self::Opinions(..) | Self::Request(..) => false,
        }
    }

    /// Returns all rumors in it.
    pub(crate) fn rumors(&self) -> &[Message] {
        match self {
            Self::Rumor(_, message) => std::slice::from_ref(message),
            Self::Rumors(_, messages) => messages,
            Self::Custom(_, packet) => &packet.rumors,
            _ => &[],
        }
    }

    /// Returns all rumors in it for changing them.
    pub(crate) fn rumors_mut(&mut self) -> &mut [Message] {
        match self {
            Self::Rumor(_, message) => std::slice::from_mut(message),
            Self::Rumors(_, messages) => Rc::make_mut(messages),
            Self::Custom(_, packet) => &mut Rc::make_mut(packet).rumors,
            _ => &mut [],
        }
    }

    /// Returns its list of nodes; `None` if it is something else.
    pub(crate) fn peers(&self) -> Option<&[NodeId]> {
        match self {
            Self::Peers(_, peers) => Some(peers),
            _ => None,
        }
    }

    /// Returns the opinions in it.
    pub(crate) fn opinions(&self) -> &[Opinion] {
        match self {
            Self::Opinions(_, _, all) => all,
            _ => &[],
        }
    }

    /// Returns the nodes that it mentions: the origins of its rumors, and the nodes in its lists and opinions.
    pub(crate) fn names(&self) -> impl Iterator<Item = NodeId> {
        let origins = self.rumors().iter().map(|message| message.origin);
        let subjects = self.opinions().iter().map(|opinion| opinion.about);
        let peers = self.peers().into_iter().flatten().copied();
        origins.chain(peers).chain(subjects)
    }

    /// Returns the heap size of its lists in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        match self {
            Self::Rumors(_, all) => size_of_val(&**all) + RC_OVERHEAD,
            Self::Versions(_, all) => size_of_val(&**all) + RC_OVERHEAD,
            Self::Peers(_, all) => size_of_val(&**all) + RC_OVERHEAD,
            Self::Opinions(_, _, all) => size_of_val(&**all) + RC_OVERHEAD,
            Self::Custom(_, packet) => {
                let overhead = size_of::<CustomPacket>() + RC_OVERHEAD;
                overhead + packet.name.len() + size_of_val(&*packet.rumors) + packet.data.len()
            }
            Self::Rumor(..) | Self::Mass(..) | Self::Request(..) => 0,
        }
    }
}

/// The maximum length of a message's JSON in bytes.
pub(crate) const JSON_BYTES_MAX: usize = 16_384;
/// The maximum length of a payload, which is a book title, in characters.
pub(crate) const PAYLOAD_CHARS_MAX: usize = 200;
/// The maximum length of an address, and of a uuid not in the RFC 4122 form, in characters.
pub(crate) const NAME_CHARS_MAX: usize = 100;
/// The maximum version: the greatest whole number that every JSON parser represents exactly (2^53 - 1).
pub(crate) const VERSION_MAX: u64 = (1 << 53) - 1;

/// A message in its wire format, before its address and title are looked up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WireMessage {
    /// Any text of 1 to 100 characters, not necessarily an RFC 4122 uuid.
    pub uuid: String,
    /// The origin's address: 1 to 100 characters without spaces; `127.0.0.1` if it is missing.
    pub address: String,
    /// The origin's port, 1 to 65,535. It is written as a string, and read as a string or a number.
    #[serde(serialize_with = "port_as_text")]
    pub port: u16,
    /// The version, 0 to 2⁵³ - 1; 0 if it is missing.
    pub version: u64,
    /// The TTL, 0 to 255.
    pub ttl: u8,
    /// The book title, 1 to 200 characters.
    pub payload: String,
}

fn port_as_text<S: serde::Serializer>(port: &u16, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(port)
}

impl fmt::Display for WireMessage {
    /// Formats it as JSON on one line, with the fields in the exercise's order.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

/// A parsed message, with notes about its parsing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReadMessage {
    /// The message.
    pub message: WireMessage,
    /// One sentence for each thing that was omitted or filled in, in the order of the text.
    pub notes: Vec<String>,
}

/// An error in a message's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MessageError {
    /// The start of the wrong part, as a byte offset in the text.
    pub start: usize,
    /// The end of the wrong part.
    pub end: usize,
    /// The problem and its solution in one sentence, without a full stop.
    pub sentence: String,
}

impl std::error::Error for MessageError {}

impl fmt::Display for MessageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence)
    }
}

impl WireMessage {
    /// Parses a message from JSON or similar text.
    ///
    /// # Errors
    /// Returns one sentence with the problem, its position and its solution.
    pub(crate) fn read(text: &str) -> Result<ReadMessage, String> {
        Self::read_in(text, false).map_err(|e| {
            let position = Place::of(text, e.start);
            if e.end > text.trim_end().len() || e.start == 0 && e.end >= text.trim_end().len() {
                // The error is about the message as a whole.
                e.sentence
            } else {
                format!("{} ({position})", e.sentence)
            }
        })
    }

    /// Parses a message inside a line. With `is_exact` the text was written by Watercooler itself, and nothing in it is
    /// reinterpreted.
    ///
    /// # Errors
    /// Returns the problem, its position and its solution.
    pub(crate) fn read_in(text: &str, is_exact: bool) -> Result<ReadMessage, MessageError> {
        Ok(read_message(text, is_exact)?)
    }

    /// Returns the message as JSON with one field per line.
    pub(crate) fn over_lines(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default()
    }

    /// Returns the identity by which duplicates of this message are recognised.
    ///
    /// An RFC 4122 uuid with hyphens, in upper or lower case, is used directly. For any other text it is the uuid
    /// derived from it by name (version 5).
    pub(crate) fn identity(&self) -> Uuid {
        match Uuid::try_parse(&self.uuid) {
            Ok(uuid) if self.uuid.len() == uuid::fmt::Hyphenated::LENGTH => uuid,
            _ => Uuid::new_v5(&Uuid::NAMESPACE_OID, self.uuid.as_bytes()),
        }
    }
}

/// A position in a text, with lines and columns counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    /// The line.
    pub line: usize,
    /// The column, in characters.
    pub column: usize,
}

impl Place {
    /// Returns the position of a byte offset.
    #[must_use]
    pub(crate) fn of(text: &str, byte: usize) -> Self {
        let before = text.get(..byte).unwrap_or(text);
        let line = before.rsplit('\n').next().unwrap_or_default();
        Self {
            line: before.matches('\n').count() + 1,
            column: line.chars().count() + 1,
        }
    }
}

impl fmt::Display for Place {
    /// Omits the line if it is the first.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 1 {
            write!(f, "line {}, ", self.line)?;
        }
        write!(f, "column {}", self.column)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(json: &str) -> WireMessage {
        WireMessage::read(json).expect(json).message
    }

    fn refused(json: &str) -> String {
        WireMessage::read(json).expect_err(json)
    }

    const SEED_EXAMPLE: &str = r#"{"uuid": "asdijfaojf3232", "address": "196.18.1.0", "port": "80", "ttl": 4, "payload": "bookname"}"#;

    #[test]
    fn the_exercises_own_example_loads_and_counts_as_version_0() {
        let read = WireMessage::read(SEED_EXAMPLE).expect("the seed example");
        assert_eq!(
            read.message,
            WireMessage {
                uuid: "asdijfaojf3232".into(),
                address: "196.18.1.0".into(),
                port: 80,
                version: 0,
                ttl: 4,
                payload: "bookname".into(),
            }
        );
        assert_eq!(
            read.notes,
            ["there is no version, so it counts as version 0"]
        );
    }

    #[test]
    fn a_message_is_written_exactly_and_parsed_back() {
        let json = r#"{"uuid":"a1","address":"196.18.1.0","port":"80","version":3,"ttl":4,"payload":"Dune \"1\""}"#;
        assert_eq!(read(json).to_string(), json);
        assert_eq!(WireMessage::read(json).expect(json).notes, [] as [&str; 0]);
        let lines = read(json).over_lines();
        assert_eq!(lines.lines().count(), 8, "{lines}");
        assert_eq!(read(&lines).to_string(), json);
    }

    /// Returns a message of the exercise whose origin is these fields.
    fn from(origin: &str) -> String {
        format!(r#"{{"uuid": "a1", {origin}, "version": 3, "ttl": 4, "payload": "Emma"}}"#)
    }

    #[test]
    fn a_port_alone_names_a_node_of_the_room() {
        let whole = read(&from(r#""address": "127.0.0.1", "port": 8002"#));
        for origin in [
            r#""port": 8002"#,
            r#""originating_port": "8002""#,
            r#""originatingPort": 8002"#,
            r#""originator": 8002"#,
            r#""origin": {"port": 8002}"#,
            r#""port": 8002, "originating_port": "8002""#,
            r#""port": 8002, "from": 8002"#,
            r#""port": 8002, "sender_port": 8001"#,
            r#""port": 8002, "id": 7"#,
            r#""port": 8002, "name": "tod""#,
            r#""port": 8002, "sent": "12:30", "client": "1.2.3", "note": "see you:1""#,
            r#""port": 8002, "from": "localhost""#,
        ] {
            assert_eq!(read(&from(origin)), whole, "{origin}");
        }
        let five = WireMessage::read(&from(r#""port": 8002"#)).expect("five fields");
        assert_eq!(five.notes, [] as [&str; 0]);
    }

    #[test]
    #[rustfmt::skip]
    fn a_message_with_two_readings_is_refused() {
        for (origin, words) in [
            (r#""adress": "far", "port": 80"#, r#"perhaps "adress" is meant"#),
            (r#""peer_addr": "far", "port": 80"#, r#"perhaps "peer_addr" is meant"#),
            (r#""server": "196.18.1.0", "port": 80"#, r#"perhaps "server" is meant"#),
            (r#""url": "http://far:80", "port": 80"#, r#"perhaps "url" is meant"#),
            (r#""origin": {"server": "196.18.1.0", "port": 80}"#, r#"perhaps "server" is meant"#),
            (r#""sender": "ada", "port": 8001"#, r#""sender" may name a node or a computer"#),
            (r#""port": 8001, "originating_port": 8002"#, "the port is there twice, as 8001 and as 8002"),
            (r#""origin_port": 8001, "sender_port": 8002"#, "the port is there twice"),
            (r#""port": 8001, "from": 8002"#, "the port is there twice"),
            (r#""port": 81, "origin": {"address": "far", "port": 80}"#, "the port is there twice"),
            (r#""port": 81, "address": ["far", 80]"#, "the port is there twice"),
            (r#""ip": "196.18.1.0", "host": "far", "port": 80"#, "the address is there twice"),
        ] {
            let why = refused(&from(origin));
            assert!(why.contains(words), "{origin}: {why}");
        }
        let one = from(r#""port": 8002"#);
        assert!(refused(&format!(r#"{{"a": {one}, "b": {one}}}"#)).starts_with("a second message begins here"));
        let titles = one.replace(r#""Emma""#, r#"{"book": "Emma", "title": "Dr"}"#);
        assert!(refused(&titles).starts_with("the payload is an object"));
    }

    #[test]
    fn a_computer_is_named_in_many_ways() {
        let whole = read(&from(r#""address": "far.org", "port": 80"#));
        for origin in [
            r#""sender": "far.org", "port": 80"#,
            r#""sender": "far.org:80""#,
            r#""sender": "ada", "host": "far.org", "port": 80"#,
            r#""originating_address": "far.org", "originating_port": 80"#,
            r#""address": ["far.org", 80], "port": "80""#,
            r#""address": "far.org", "port": 80, "server": "196.18.1.0""#,
        ] {
            assert_eq!(read(&from(origin)), whole, "{origin}");
        }
    }

    #[test]
    fn a_port_can_be_a_number() {
        let number = SEED_EXAMPLE.replace("\"80\"", "80");
        assert_eq!(read(&number), read(SEED_EXAMPLE));
    }

    #[test]
    fn extra_fields_are_ignored_with_a_note() {
        let json = SEED_EXAMPLE.replace("\"ttl\"", "\"colour\": \"red\", \"ttl\"");
        assert_eq!(
            WireMessage::read(&json).expect(&json).notes,
            [
                "the field \"colour\" is not part of a message and was left out",
                "there is no version, so it counts as version 0"
            ]
        );
    }

    #[test]
    #[rustfmt::skip]
    fn errors_contain_the_position_and_a_correction() {
        for (from, to, sentence) in [
            ("\"uuid\": \"asdijfaojf3232\", ", "", "the message has no uuid; add \"uuid\": \"asdijfaojf3232\""),
            ("\"uuid\"", "\"uiud\"", "the message has no uuid; add \"uuid\": \"asdijfaojf3232\" (perhaps \"uiud\" is meant for it)"),
            ("\"asdijfaojf3232\"", "null", "the uuid is null, but must be a text, like \"asdijfaojf3232\" (column 10)"),
            ("\"asdijfaojf3232\"", "\" \"", "the uuid is empty; write something like \"asdijfaojf3232\" (column 10)"),
            ("\"80\"", "\"eighty\"", "the port is \"eighty\", but must be a whole number from 1 to 65535 (column 61)"),
            ("\"80\"", "0", "the port is 0, but must be a whole number from 1 to 65535 (column 61)"),
            ("\"80\"", "70000", "the port is 70000, but must be a whole number from 1 to 65535 (column 61)"),
            ("\"80\"", "80.5", "the port is 80.5, but must be a whole number from 1 to 65535 (column 61)"),
            (" 4", " -1", "the ttl is -1, but must be a whole number from 0 to 255 (column 74)"),
            (" 4", " 256", "the ttl is 256, but must be a whole number from 0 to 255 (column 74)"),
            (" 4", " \"four\"", "the ttl is \"four\", but must be a whole number from 0 to 255 (column 74)"),
            ("\"ttl\": 4", "\"ttl\": 4, \"version\": 9007199254740992", "the version is 9007199254740992, but must be \
                a whole number from 0 to 9007199254740991 (column 88)"),
            ("\"ttl\": 4", "\"ttl\": 4, \"TTL\": 5", "the field \"TTL\" is there twice; keep one (column 77)"),
            ("196.18.1.0", "196. 18", "the address \"196. 18\" has a space in it (column 39)"),
            ("196.18.1.0", "http://", "the address \"http://\" names no computer (column 39)"),
            ("196.18.1.0", "196.18.1.0:81", "the address says port 81, and the port says 80; keep one (column 39)"),
            ("\"bookname\"", "[1]", "the payload is a list, but must be a text, like \"gatsby\" (column 88)"),
            ("\"bookname\"", "{\"a\": \"b\", \"c\": \"d\"}", "the payload is an object, but must be a text, like \"gatsby\" (column 88)"),
        ] {
            assert_eq!(refused(&SEED_EXAMPLE.replacen(from, to, 1)), sentence);
        }
        let long = refused(&SEED_EXAMPLE.replace("bookname", &"x".repeat(201)));
        assert!(long.starts_with("the payload is 201 characters long; the limit is 200"), "{long}");
        assert_eq!(
            refused(&" ".repeat(16_385)),
            "the message is longer than 16 kB, the limit"
        );
    }

    #[test]
    #[rustfmt::skip]
    fn positions_in_errors_count_characters() {
        for (json, sentence) in [
            ("{\"uuid\" \"a\"}", "a colon and a value are missing after \"uuid\", like \"ttl\": 4 (column 2)"),
            ("{\"uuid\": }", "\"uuid\" has no value; write one after the colon (column 2)"),
            ("{\"uuid\": \"a", "a closing quote is missing (column 10)"),
            ("{\"uuid\": \"\\q\"}", "\\q is not a valid escape; write a backslash as \\\\ and a quote as \\\" (column 11)"),
            ("{\"ttl\": 4", "the message begins here and has no end; its closing } is missing"),
            ("{\"ttl\": [1}", "a ] is missing before this (column 11)"),
            ("{\"ttl\": 4, …}", "the dots leave something out; write it in full (column 12)"),
            ("{\n  \"uuid\": \"ä☕\", port: }", "\"port\" has no value; write one after the colon (line 2, column 17)"),
            ("[1, 2]", "a message is a JSON object: {\"uuid\": …, \"address\": …, \"port\": …, \"ttl\": …, \"payload\": …}"),
            ("gatsby", "a message is a JSON object: {\"uuid\": …, \"address\": …, \"port\": …, \"ttl\": …, \"payload\": …}"),
            ("[{\"ttl\": 4}, {\"ttl\": 5}]", "these are 2 messages; send them one at a time"),
            ("{\"ttl\": 4} {\"ttl\": 5}", "a second message begins here; send them one at a time (column 12)"),
            ("curl -X POST http://localhost:81 -d @{file}", "the message is in a file that is not here; paste what it says (column 1)"),
        ] {
            assert_eq!(refused(json), sentence, "{json}");
        }
        assert!(refused("  ").starts_with("there is no message here"), "{}", refused("  "));
        let deep = format!("{}{}", "{a:".repeat(50), "}".repeat(50));
        assert!(refused(&deep).starts_with("it is nested too deeply for a message"), "{}", refused(&deep));
    }

    const READ: &str = "it is not quite JSON, but was read anyway: ";

    #[test]
    #[rustfmt::skip]
    fn text_similar_to_json_is_accepted_with_a_note() {
        let json = r#"{"uuid":"a1","address":"196.18.1.0","port":"80","version":3,"ttl":4,"payload":"gatsby"}"#;
        let habit = |words: &str| format!("{READ}{words}");
        let program = |name: &str| format!("the text around the fields was left out: \"{name}\" and more");
        let no_brace = habit("no braces around it, names without quotes, texts without quotes");
        for (text, notes) in [
            (json.to_owned(), vec![]),
            (format!("\u{feff}  {json}\r\n"), vec![]),
            (json.replace(':', " : ").replace(',', " ,\n "), vec![]),
            (json.replace("\"80\"", "80"), vec![]),
            (json.replace('"', "'"), vec![habit("single quotes")]),
            (json.replace("\"uuid\"", "“uuid”").replace("\"a1\"", "„a1“"), vec![habit("curly quotes")]),
            (json.replace("\"a1\"", "‘a1’"), vec![habit("curly quotes")]),
            (json.replace(',', "\n"), vec![habit("commas missing")]),
            (json.replace('}', ",}"), vec![habit("a comma too many")]),
            (json.replace(",\"port\"", ", # whose\n\"port\" /* which */"), vec![habit("comments")]),
            (json.replace(':', "="), vec![habit("other signs for a colon")]),
            (json.replace("\"gatsby\"", "gatsby"), vec![habit("texts without quotes")]),
            (json.replace("gatsby", "gats\u{200b}by"), vec![habit("invisible characters")]),
            ("uuid: a1\naddress: 196.18.1.0\nport: 80\nversion: 3\nttl: 4\npayload: \
              gatsby\n".to_owned(), vec![no_brace.replace(", texts", ", commas missing, texts")]),
            ("uuid=a1 address=196.18.1.0 port=80 version=3 ttl=4 payload=gatsby".to_owned(), vec![no_brace.replace(", texts", ", other signs for a colon, commas missing, texts")]),
            (json.replace("uuid", "UUID").replace("ttl", "TTL"), vec!["\"UUID\" and \"TTL\" were taken for uuid and ttl".to_owned()]),
            (json.replace("\"uuid\"", "\"message_id\""), vec!["\"message_id\" was taken for uuid".to_owned()]),
            (json.replace("payload", "book"), vec!["\"book\" was taken for payload".to_owned()]),
            (json.replace(":4", ":\"4\"").replace(":3", ":\"3\""), vec!["the version \"3\" was taken for 3".to_owned(), "the ttl \"4\" was taken for 4".to_owned()]),
            (json.replace(":4", ":4.0"), vec!["the ttl 4.0 was taken for 4".to_owned()]),
            (json.replace("196.18.1.0\",\"port\":\"80\"", "196.18.1.0:80\""), vec!["the address \"196.18.1.0:80\" was taken for 196.18.1.0 and port 80".to_owned()]),
            (json.replace("\"address\":\"196.18.1.0\",\"port\":\"80\"", "\"originator\":{\"address\":\"196.18.1.0\",\"port\":80}"), vec!["\"originator\" was taken for address and port".to_owned()]),
            (json.replace("\"gatsby\"", "{\"book\":\"gatsby\"}"), vec!["the \"book\" in the payload was taken for the payload".to_owned()]),
            (format!("{{\"message\": {json}}}"), vec!["the content of \"message\" was taken for the message".to_owned()]),
            (format!("[{json}]"), vec!["the one message of the list was taken".to_owned()]),
            (serde_json::Value::from(json).to_string(), vec!["the quotes around the whole message were left out".to_owned()]),
            (format!("watercooler send jimmy {json}"), vec!["the text before the message was left out: \
                \"watercooler send jimmy\"".to_owned()]),
            (format!("curl -d '{json}' http://localhost:81/gossip"), vec!["the text before the message was left out: \"curl -d\"".to_owned(), "the text after the message was left out: \"http://localhost:81/gossip\"".to_owned()]),
            (format!("curl -d \"{}\"", json.replace('"', "\\\"")), vec![habit("other quotes than \""), "the text before the message was left out: \"curl -d\"".to_owned()]),
            (format!("curl -d \"{}\" localhost", json.replace('"', "\"\"")), vec![habit("other quotes than \""), "the text before the message was left out: \"curl -d\"".to_owned(), "the text after the message was left out: \"localhost\"".to_owned()]),
            (format!("Invoke-RestMethod localhost -Body \"{}\"", json.replace('"', "`\"")), vec![habit("other quotes than \""), "the text before the message was left out: \"Invoke-RestMethod localhost -Body\"".to_owned()]),
            (format!("curl -H 'X: {{y}}' -d '{json}'"), vec!["the text before the message was left out: \"curl -H 'X: {y}' -d\"".to_owned()]),
            (format!("fetch(url, {{method: \"POST\", body: JSON.stringify({json})}})"), vec!["the text before the \
                message was left out: \"fetch(url, \
                {method: \"POST\", body: JSON.s\"…".to_owned(), "the text after the message was left out: \"}\"".to_owned()]),
            ("http POST localhost:81/gossip uuid=a1 address=196.18.1.0 port=80 version:=3 ttl:=4 \
              payload='gatsby'".to_owned(), vec![habit("no braces around it, texts without quotes"), program("http")]),
            ("curl localhost:81 -d uuid=a1 -d address=196.18.1.0 -d port=80 -d version=3 -d ttl=4 -d \
              payload=gatsby".to_owned(), vec![habit("no braces around it, texts without quotes"), program("curl")]),
            ("curl -d 'uuid=a1&address=196.18.1.0&port=80&version=3&ttl=4&payload=gatsby' \
              localhost:81".to_owned(), vec![habit("no braces around it, texts without quotes"), program("curl")]),
            ("uuid=a1&address=196.18.1.0&port=80&version=3&ttl=4&payload=gats%62y".to_owned(), vec![habit("no braces around it, texts without quotes")]),
            ("Message(uuid='a1', address='196.18.1.0', port=80, version=3, ttl=4, \
              payload='gatsby')".to_owned(), vec![habit("no braces around it, names without quotes, other signs for a colon, single quotes")]),
            ("Message[uuid=a1, address=196.18.1.0, port=80, version=3, ttl=4, payload=gatsby]".to_owned(), vec![habit("no braces around it, names without quotes, other signs for a colon, texts without quotes")]),
            (format!("[{}]", json.trim_matches(['{', '}']).replace(':', " => ")), vec![habit("no braces around it, other signs for a colon")]),
            (json.replace("\"uuid\":", ":uuid => "), vec![habit("names without quotes, other signs for a colon")]),
            (json.replace("\"a1\"", "\"a1\".to_string()"), vec![]),
            (format!("```json\n{json}\n```"), vec!["the text before the message was left out: \"```json\"".to_owned()]),
        ] {
            let read = WireMessage::read(&text).unwrap_or_else(|e| panic!("{text}: {e}"));
            assert_eq!(read.message.to_string(), json, "{text}");
            assert_eq!(read.notes, notes, "{text}");
        }
    }

    #[test]
    fn this_machine_has_many_names() {
        for name in [
            "localhost",
            "LocalHost",
            "0.0.0.0",
            "127.0.1.1",
            "::1",
            "[::1]",
        ] {
            let read = WireMessage::read(&SEED_EXAMPLE.replace("196.18.1.0", name)).expect(name);
            assert_eq!(
                (read.message.address.as_str(), read.message.port),
                (HOME, 80),
                "{name}"
            );
            let said = read.notes.join("; ");
            assert!(
                said.contains("is this machine, 127.0.0.1, so it is about the node on port 80"),
                "{said}"
            );
        }
        let with_port = SEED_EXAMPLE.replace("196.18.1.0\", \"port\": \"80\"", "localhost:82\"");
        let read = WireMessage::read(&with_port).expect(&with_port);
        assert_eq!(
            (read.message.address.as_str(), read.message.port),
            (HOME, 82)
        );
        // A recorded message is not reinterpreted.
        let kept = SEED_EXAMPLE.replace("196.18.1.0", "localhost");
        let read = WireMessage::read_in(&kept, true).expect(&kept);
        assert_eq!(read.message.address, "localhost");
    }

    #[test]
    fn a_null_version_is_missing_and_a_number_can_be_a_text() {
        let json = SEED_EXAMPLE.replace("\"ttl\"", "\"version\": None, \"ttl\"");
        let json = json.replace("\"bookname\"", "1984");
        let read = WireMessage::read(&json).expect(&json);
        assert_eq!(
            (read.message.version, read.message.payload.as_str()),
            (0, "1984")
        );
        assert_eq!(
            read.notes,
            [
                format!("{READ}words of Python"),
                "there is no version, so it counts as version 0".to_owned(),
                "the payload 1984 was taken for the text \"1984\"".to_owned(),
            ]
        );
    }

    #[test]
    fn any_text_is_an_identity_and_rfc_4122_ones_ignore_case() {
        let identity = |uuid: &str| read(&SEED_EXAMPLE.replace("asdijfaojf3232", uuid)).identity();
        assert_eq!(identity("asdijfaojf3232"), identity("asdijfaojf3232"));
        assert_ne!(identity("asdijfaojf3232"), identity("asdijfaojf3233"));
        assert_eq!(
            identity("0b0f9c3e-7f11-4b7b-9d3e-0c2f6a1d5e77"),
            identity("0B0F9C3E-7F11-4B7B-9D3E-0C2F6A1D5E77")
        );
        assert_ne!(
            identity("0b0f9c3e-7f11-4b7b-9d3e-0c2f6a1d5e77"),
            identity("0b0f9c3e7f114b7b9d3e0c2f6a1d5e77"),
            "only the form with hyphens is recognised"
        );
    }
}
