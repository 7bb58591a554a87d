//! The command language: every change that a person, a scenario file, a button or a link can make to a run, as data.
//!
//! Commands are the only way to change a run. A [`Command`] is read from a line by [`parse`](parse::parse), written in its
//! canonical form by `Display`, and described in words by [`Command::meaning`]. [`GRAMMAR`] is the table of the language,
//! used by `help` and by completion.

use std::fmt;

use crate::base::rng::Seed;
use crate::base::text::{escaped, printable};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::message::WireMessage;
use crate::message::directory::Directory;
use crate::network::topology::Topology;
use crate::protocol::settings::SettingId;

// The values in commands, for components, which do not import the network.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) use crate::network::{
    Bandwidth, CITIES, CITIES_SOURCE, City, Latency, LinkSelector, LinkSetting, Loss, Order,
    QUEUE_USUAL,
};
pub(crate) use crate::protocol::Memory;
pub use commands::Command;
pub(crate) use commands::REQUEST_VALUE_MAX;
pub(crate) use commands::protocols_after;
pub(crate) use complete::{Completion, Vocabulary, complete};
pub(crate) use lexer::{Piece, first_statement, statements};
pub use nemesis::{Flapping, Lie, Nemesis, NodeFault, Per, Rate};
pub(crate) use nemesis::{SCHEDULES_MAX, SLOW_MAX};
pub(crate) use parse::command_of;
pub(crate) use parse::grammar::{GRAMMAR, settings};
pub(crate) use parse::{ParseError, Parsed, begins_like_a_command, parse, parse_recorded};

pub(crate) use sweep::{Axis, Sweep, Variation, between};
pub(crate) use typed::{SplitTitle, UsualLine, split_titles, usual_line};

use parse::grammar::TOPOLOGY;

mod commands;
mod complete;
mod lexer;
mod link_settings;
mod nemesis;
pub(crate) mod parse;
mod past_tense;
pub(crate) mod placeholders;
mod sweep;
mod typed;
mod words;

/// The most nodes that a run can have at one time.
pub(crate) const NODES_MAX: u32 = 5_000;
/// The most nodes of a run without a log.
pub(crate) const CROWD_MAX: u32 = 100_000;
/// The most nodes that a run can ever have, including removed ones.
pub(crate) const NODES_EVER_MAX: u32 = 20_000;
/// The most ports in the ranges of a command: all that there are.
pub(crate) const RANGE_MAX: usize = u16::MAX as usize;
/// The most links that a command can name.
pub(crate) const LINKS_NAMED_MAX: usize = 5_000;
/// The maximum length of a node's name, in characters.
pub(crate) const NAME_CHARS_MAX: usize = 24;
/// The first automatic port. The next ones count up from here and skip ports in use.
pub(crate) const FIRST_PORT: u16 = 8001;

/// A reference to one or more nodes: `jimmy`, `81`, `jimmy:81` or `8001..8025`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeRef {
    /// A name.
    Name(String),
    /// A port.
    Port(u16),
    /// A name and a port, which must belong to the same node.
    Both(String, u16),
    /// All nodes with ports in a range, including both ends: `8001..8025`.
    Ports(u16, u16),
    /// Several nodes, separated by commas.
    Several(Vec<Self>),
}

impl NodeRef {
    /// Refers to all ports from the first to the last of some ascending ones.
    ///
    /// # Panics
    /// Without a port.
    pub(crate) fn spanning(ports: &[u16]) -> Self {
        match *ports {
            [first, .., last] => Self::Ports(first, last),
            _ => Self::Port(ports[0]),
        }
    }

    /// Refers to all of some nodes, in the form in which their line is read back.
    pub(crate) fn all_of(nodes: impl IntoIterator<Item = Self>) -> Self {
        match <[Self; 1]>::try_from(Vec::from_iter(nodes)) {
            Ok([only]) => only,
            Err(nodes) => Self::Several(nodes),
        }
    }

    /// Returns the maximum number of nodes that the reference can match.
    pub(crate) fn count(&self) -> usize {
        match self {
            Self::Name(_) | Self::Port(_) | Self::Both(..) => 1,
            Self::Ports(from, to) => usize::from(to.saturating_sub(*from)) + 1,
            Self::Several(all) => all.iter().map(Self::count).sum(),
        }
    }
}

impl Directory {
    /// Returns a node by its name, for a command.
    pub(crate) fn by_name(&self, id: NodeId) -> NodeRef {
        NodeRef::Name(self.label(id).to_string())
    }

    /// Returns a node by its port, for a command.
    pub(crate) fn by_port(&self, id: NodeId) -> NodeRef {
        NodeRef::Port(self.address(id).1)
    }
}

impl From<NodeRef> for Target {
    fn from(node: NodeRef) -> Self {
        Self::Node(node)
    }
}

/// The nodes that a command applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// Every node that the command can apply to.
    All,
    /// The referenced nodes.
    Node(NodeRef),
}

/// A link, in one direction or both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkRef {
    /// The node where it begins.
    pub from: NodeRef,
    /// The node where it ends.
    pub to: NodeRef,
    /// Whether it includes the opposite direction.
    pub both_ways: bool,
}

impl LinkRef {
    pub(crate) fn one_way(from: NodeRef, to: NodeRef) -> Self {
        Self {
            from,
            to,
            both_ways: false,
        }
    }

    pub(crate) fn both_ways(from: NodeRef, to: NodeRef) -> Self {
        Self {
            from,
            to,
            both_ways: true,
        }
    }
}

/// The links that a setting applies to. Later variants are more specific and take precedence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// All links.
    Everywhere,
    /// All links to a node.
    To(NodeRef),
    /// All links from a node.
    From(NodeRef),
    /// One link, or both directions between two nodes.
    Link(LinkRef),
}

/// A change to one message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageAction {
    /// Drops it.
    Drop,
    /// Delivers it now.
    Deliver,
    /// Delays it by that time.
    Delay(Span),
    /// Sends a second copy of it.
    Duplicate,
    /// Holds it on its link.
    Hold,
    /// Releases it.
    Release,
    /// Exchanges its arrival time with that of the next message on its link.
    Swap,
    /// Sends it to another node.
    Redirect(NodeRef),
    /// Replaces its content.
    Edit(WireMessage),
    /// Flips one bit of its version, the one worth 2147483648.
    Flip,
}

/// A setting with its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// A setting of all nodes, and its value as a number.
    Number(SettingId, u64),
    /// The topology of nodes that are created together.
    Topology(Topology),
    /// The seed for the names of automatically created nodes; `None`: the seed of the run. With a fixed seed for names, a file can
    /// run with another seed, and ada is still ada.
    Names(Option<Seed>),
    /// The built-in protocol that the room is about, by its name. It changes nothing in the run: the page tells of that protocol, and
    /// not of its partner.
    Chosen(Option<&'static str>),
}

/// The name of [`Setting::Chosen`], and its value in a new run.
pub(crate) const CHOSEN: &str = "chosen";
pub(crate) const NONE: &str = "none";

/// The name of [`Setting::Names`].
pub(crate) const NAMES: &str = "names";
/// The value of [`Setting::Names`] in a new run.
pub(crate) const OWN: &str = "own";

impl Setting {
    /// Returns the name of the setting.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Number(id, _) => id.info().name,
            Self::Topology(_) => TOPOLOGY,
            Self::Names(_) => NAMES,
            Self::Chosen(_) => CHOSEN,
        }
    }

    /// Returns the same setting with its default value.
    #[must_use]
    pub(crate) fn at_first(self) -> Self {
        match self {
            Self::Number(id, _) => Self::Number(id, id.info().usual),
            Self::Topology(_) => Self::Topology(Topology::default()),
            Self::Names(_) => Self::Names(None),
            Self::Chosen(_) => Self::Chosen(None),
        }
    }

    /// Returns its value as written in a line.
    pub(crate) fn value(self) -> String {
        match self {
            Self::Number(id, value) => id.info().write(value),
            Self::Topology(topology) => topology.to_string(),
            Self::Names(seed) => seed.map_or(OWN.to_owned(), |seed| seed.to_string()),
            Self::Chosen(name) => name.unwrap_or(NONE).to_owned(),
        }
    }
}

/// The end of a `run`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Until {
    /// After that much simulated time.
    For(Span),
    /// After so many rounds, including the current one.
    Rounds(u32),
    /// At that moment of the run.
    To(Moment),
    /// When every up node knows every up node's newest favourite.
    Converged,
    /// When the next message is lost.
    Loss,
    /// When a node knows a favourite or a book.
    Knows {
        /// The node.
        node: NodeRef,
        /// The favourite or book.
        what: Known,
    },
}

/// Knowledge that a node can gain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Known {
    /// The newest favourite of a node.
    Node(NodeRef),
    /// The book with that title, as the favourite of any node.
    Book(String),
}

/// The most rounds of one `run`.
pub(crate) const ROUNDS_MAX: u32 = 1_000_000;

/// A moment of a run: an instant, and the number of its events that have happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The instant.
    pub at: SimTime,
    /// The number of events; `None`: all events of the instant.
    pub events: Option<u64>,
}

impl Moment {
    /// The beginning of every run, before its first event.
    pub const START: Self = Self {
        at: SimTime::ZERO,
        events: Some(0),
    };

    /// Returns the end of an instant, after all of its events.
    #[must_use]
    pub const fn end_of(at: SimTime) -> Self {
        Self { at, events: None }
    }

    /// Reads `2.5s` or `2.5s#3`.
    ///
    /// # Errors
    /// Returns one sentence if the text is not a time, or a hash mark is not followed by a number.
    pub fn parse(text: &str) -> Result<Self, String> {
        let (time, events) = match text.split_once('#') {
            None => (text, None),
            Some((time, events)) => {
                let wrong = |_| format!("{text} should end in a number of events, like 2.5s#3");
                (time, Some(events.parse().map_err(wrong)?))
            }
        };
        let at = SimTime::ZERO + Span::parse(time)?;
        Ok(Self { at, events })
    }
}

/// The content of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Statement {
    /// Changes the run.
    Do(Command),
    /// Lets simulated time pass.
    Run(Until),
    /// Runs the same room at every point of a grid, with many seeds.
    Sweep(Sweep),
    /// Sets the run's seed; only at the beginning of a file.
    Seed(Seed),
    /// Explains the language, or one command.
    Help(Option<&'static str>),
}

/// A line of the language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CommandLine {
    /// The moment when it takes effect; `None`: now.
    pub at: Option<Moment>,
    /// The content.
    pub statement: Statement,
}

impl From<Command> for CommandLine {
    fn from(command: Command) -> Self {
        Self {
            at: None,
            statement: Statement::Do(command),
        }
    }
}

/// Writes several commands on one line.
pub(crate) fn one_line<T: fmt::Display>(commands: impl IntoIterator<Item = T>) -> String {
    Vec::from_iter(commands.into_iter().map(|command| command.to_string())).join("; ")
}

/// Writes a text in double quotes, escaped as in JSON.
fn quote(text: &str) -> String {
    escaped(&serde_json::Value::from(text).to_string()).into_owned()
}

impl fmt::Display for NodeRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Name(name) => f.write_str(name),
            Self::Port(port) => port.fmt(f),
            Self::Both(name, port) => write!(f, "{name}:{port}"),
            Self::Ports(from, to) => write!(f, "{from}..{to}"),
            Self::Several(all) => {
                let all: Vec<String> = all.iter().map(ToString::to_string).collect();
                f.write_str(&all.join(","))
            }
        }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::All => f.write_str("all"),
            Self::Node(node) => node.fmt(f),
        }
    }
}

impl fmt::Display for LinkRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arrow = if self.both_ways { "<->" } else { "->" };
        write!(f, "{} {arrow} {}", self.from, self.to)
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.at.fmt(f)?;
        match self.events {
            None => Ok(()),
            Some(events) => write!(f, "#{events}"),
        }
    }
}

impl fmt::Display for Until {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::For(span) => span.fmt(f),
            Self::Rounds(1) => f.write_str("1 round"),
            Self::Rounds(rounds) => write!(f, "{rounds} rounds"),
            Self::To(moment) => write!(f, "to {moment}"),
            Self::Converged => f.write_str("until converged"),
            Self::Loss => f.write_str("until loss"),
            Self::Knows { node, what } => write!(f, "until {node} knows {what}"),
        }
    }
}

impl fmt::Display for Known {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => node.fmt(f),
            Self::Book(title) => f.write_str(&quote(title)),
        }
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name(), self.value())
    }
}

impl fmt::Display for MessageAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Drop => f.write_str("drop"),
            Self::Deliver => f.write_str("deliver"),
            Self::Delay(span) => write!(f, "delay {span}"),
            Self::Duplicate => f.write_str("duplicate"),
            Self::Hold => f.write_str("hold"),
            Self::Release => f.write_str("release"),
            Self::Swap => f.write_str("swap"),
            Self::Redirect(node) => write!(f, "to {node}"),
            Self::Flip => f.write_str("flip"),
            Self::Edit(message) => write!(f, "edit {}", escaped(&message.to_string())),
        }
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Do(command) => command.fmt(f),
            Self::Run(until) => write!(f, "run {until}"),
            Self::Sweep(sweep) => sweep.fmt(f),
            Self::Seed(seed) => write!(f, "seed {seed}"),
            Self::Help(None) => f.write_str("help"),
            Self::Help(Some(verb)) => write!(f, "help {verb}"),
        }
    }
}

impl fmt::Display for CommandLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(moment) = self.at {
            write!(f, "at {moment} ")?;
        }
        self.statement.fmt(f)
    }
}

impl Statement {
    /// Describes the statement.
    pub(crate) fn meaning(&self) -> String {
        match self {
            Self::Do(command) => command.meaning(),
            Self::Run(until) => match until {
                Until::For(span) => format!("skips {span} ahead"),
                Until::Rounds(1) => "skips to the end of the round".to_owned(),
                Until::Rounds(rounds) => format!("skips {rounds} rounds ahead"),
                Until::To(moment) => format!("skips to {moment}"),
                Until::Converged => "skips ahead until every node knows every favourite".to_owned(),
                Until::Loss => "skips ahead until a message is lost".to_owned(),
                Until::Knows { node, what } => match what {
                    Known::Node(origin) => {
                        format!("skips ahead until {node} knows {origin}'s favourite")
                    }
                    Known::Book(title) => {
                        let title = printable(title);
                        format!("skips ahead until {node} knows of {title}")
                    }
                },
            },
            Self::Sweep(sweep) => sweep.meaning(),
            Self::Seed(seed) => format!("makes {seed} the seed of the run"),
            Self::Help(None) => "explains the commands".to_owned(),
            Self::Help(Some(verb)) => format!("explains {verb}"),
        }
    }
}

#[cfg(test)]
mod tests;
