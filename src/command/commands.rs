//! The commands: their data, the words of their lines, and their descriptions.

use super::words::{Line, Word, line};
use super::{
    LinkRef, MessageAction, Nemesis, NodeFault, NodeRef, Scope, Setting, Target, link_settings,
    quote,
};
use crate::base::text::{escaped, printable};
use crate::base::time::Span;
use crate::message::WireMessage;
use crate::network::Latency;
use crate::network::Loss;
use crate::network::{City, LinkSetting};
use crate::protocol::settings::GOSSIP;
use crate::protocol::settings::SettingId;
use crate::protocol::settings::period;
use crate::protocol::{Memory, ProtocolConfig};

/// A change to a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Creates a node.
    New {
        /// The name; unique in the run.
        name: String,
        /// The port; `None`: the next free one.
        port: Option<u16>,
        /// The title of the first favourite; `None`: a random draw from the shelf.
        book: Option<String>,
        /// The introducer.
        join: Option<NodeRef>,
    },
    /// Creates many nodes.
    NewMany {
        /// The number of nodes.
        count: u32,
        /// The introducer of every node; `None`: the topology links the nodes.
        join: Option<NodeRef>,
    },
    /// Crashes nodes; for all nodes the line is `stop`.
    Kill(Target),
    /// Removes nodes for good. Their names and ports are free again.
    Remove(Target),
    /// Restarts killed nodes.
    Restart {
        /// The nodes.
        target: Target,
        /// The memory that survives the crash.
        memory: Memory,
    },
    /// Freezes nodes; for all nodes the line is a bare `freeze`.
    Freeze(Target),
    /// Thaws frozen nodes; for all nodes the line is a bare `thaw`.
    Thaw(Target),
    /// Gives nodes a new favourite.
    Book {
        /// The nodes.
        target: Target,
        /// The title.
        title: String,
    },
    /// Deletes the favourite of nodes.
    Delete(Target),
    /// Delivers a message to nodes.
    Send {
        /// The nodes.
        target: Target,
        /// The message.
        message: WireMessage,
    },
    /// Makes one node ask another for peers.
    Join {
        /// The node that asks.
        node: NodeRef,
        /// The node that answers.
        introducer: NodeRef,
    },
    /// Makes two nodes peers of each other.
    Link(NodeRef, NodeRef),
    /// Makes two nodes forget each other as peers.
    Unlink(NodeRef, NodeRef),
    /// Splits the room into groups that cannot reach each other.
    Partition(Vec<Vec<NodeRef>>),
    /// Cuts a link.
    Cut(LinkRef),
    /// Cuts every link to and from a node.
    Isolate(NodeRef),
    /// Repairs one link; `None`: every partition, cut and isolation.
    Heal(Option<LinkRef>),
    /// Sets the loss, duplication, latency, bandwidth or order of links.
    Links(LinkSetting, Scope),
    /// Puts nodes in a city.
    Place {
        /// The nodes.
        target: Target,
        /// The city.
        city: City,
    },
    /// Holds the messages on a link.
    Hold(LinkRef),
    /// Releases the messages held on a link.
    Release(LinkRef),
    /// Changes one message in flight.
    Message {
        /// The number of the message.
        number: u64,
        /// The change.
        action: MessageAction,
    },
    /// Drops, duplicates or delays certain messages of a link when they are sent.
    Intercept {
        /// The first and the last of them, counted on that link from 1 since the run began.
        messages: (u64, u64),
        /// The link.
        link: LinkRef,
        /// The change: drop, duplicate or delay.
        action: MessageAction,
    },
    /// Sets a fault of nodes: slowness, clock drift or lies.
    Fault(Target, NodeFault),
    /// Sets the clocks of nodes ahead. To such a node, its peers seem to have been silent for that much longer.
    Clock {
        /// The nodes.
        target: Target,
        /// The time by which the clocks jump.
        ahead: Span,
    },
    /// Starts or ends scheduled faults.
    Nemesis(Nemesis),
    /// Chooses and configures the gossip protocol.
    Protocol(ProtocolConfig),
    /// Lets every node run a script.
    Script {
        /// The name of the protocol.
        name: String,
        /// The script.
        text: String,
    },
    /// Changes a setting.
    Set(Setting),
    /// Gives nodes a request, which their script takes in `on_request`.
    Request {
        /// The nodes.
        target: Target,
        /// The value; `None`: one that suits the script's question.
        value: Option<u32>,
    },
    /// Gives nodes one round now, besides those of their timers.
    Gossip(Target),
}

/// The highest value of a request.
pub(crate) const REQUEST_VALUE_MAX: u32 = 1_000_000_000;

/// Short ways to build the commands that many buttons give.
impl Command {
    pub(crate) const HEAL: Self = Self::Heal(None);
    pub(crate) const CALM: Self = Self::Nemesis(Nemesis::Calm(None));

    pub(crate) fn new_nodes(count: u32) -> Self {
        Self::NewMany { count, join: None }
    }

    pub(crate) fn restart(target: impl Into<Target>, memory: Memory) -> Self {
        Self::Restart {
            target: target.into(),
            memory,
        }
    }

    pub(crate) fn set(setting: SettingId, value: impl Into<u64>) -> Self {
        Self::Set(Setting::Number(setting, value.into()))
    }

    pub(crate) fn set_gossip(round: Span) -> Self {
        Self::set(GOSSIP, period(Some(round)))
    }

    pub(crate) fn latency(latency: Latency) -> Self {
        Self::Links(LinkSetting::Latency(Some(latency)), Scope::Everywhere)
    }

    pub(crate) fn loss(loss: Loss) -> Self {
        Self::Links(LinkSetting::Loss(Some(loss)), Scope::Everywhere)
    }

    pub(crate) fn message(number: u64, action: MessageAction) -> Self {
        Self::Message { number, action }
    }

    pub(crate) fn end_schedule(number: u32) -> Self {
        Self::Nemesis(Nemesis::Calm(Some(number)))
    }
}

impl Command {
    /// Returns the words of the command's line in canonical form. The parser reads them back as the same command.
    pub(super) fn words(&mut self) -> Line<'_> {
        match self {
            Self::New {
                name,
                port,
                book,
                join,
            } => {
                let port = port.map_or(String::new(), |port| format!(":{port}"));
                let new = line("new").say(format!("{name}{port}"));
                let book = book.iter().map(|book| format!("book {}", quote(book)));
                book.fold(new, Line::say).join(join)
            }
            Self::NewMany { count, join } => line("new").say(count).join(join),
            Self::Kill(Target::All) => line("stop").and(Word::Everyone),
            Self::Kill(target) => line("kill").whom(target),
            Self::Remove(target) => line("remove").whom(target),
            Self::Restart { target, memory } => {
                line("restart").whom(target).say(memory.word().trim_start())
            }
            Self::Freeze(Target::All) => line("freeze").and(Word::Everyone),
            Self::Freeze(target) => line("freeze").whom(target),
            Self::Thaw(Target::All) => line("thaw").and(Word::Everyone),
            Self::Thaw(target) => line("thaw").whom(target),
            Self::Book { target, title } => line("book").whom(target).say(quote(title)),
            Self::Delete(target) => line("delete").whom(target),
            Self::Gossip(target) => line("gossip").whom(target),
            Self::Send { target, message } => {
                let message = message.to_string();
                line("send").whom(target).say(escaped(&message))
            }
            Self::Join { node, introducer } => line("join").node(node).node(introducer),
            Self::Link(a, b) => line("link").node(a).node(b),
            Self::Unlink(a, b) => line("unlink").node(a).node(b),
            Self::Partition(groups) => {
                let mut words = line("partition");
                for (place, group) in groups.iter_mut().enumerate() {
                    let bar = if place > 0 { words.say("|") } else { words };
                    words = bar.and(Word::Nodes(group));
                }
                words
            }
            Self::Cut(link) => line("cut").link(link),
            Self::Isolate(node) => line("isolate").node(node),
            Self::Heal(None) => line("heal"),
            Self::Heal(Some(link)) => line("heal").link(link),
            Self::Links(setting, scope) => line(setting).scope(scope),
            Self::Place { target, city } => line("place").whom(target).say(city.name()),
            Self::Hold(link) => line("hold").link(link),
            Self::Release(link) => line("release").link(link),
            Self::Message { number, action } => match action {
                MessageAction::Redirect(node) => line("message").say(number).say("to").node(node),
                action => line("message").say(number).say(action),
            },
            Self::Intercept {
                messages,
                link,
                action,
            } => {
                let of = line("message").say(range(*messages)).say("of");
                of.link(link).say(action)
            }
            Self::Fault(target, fault) => {
                let (verb, how) = fault.words();
                line(verb).whom(target).say(how)
            }
            Self::Clock { target, ahead } => line("clock").whom(target).say(ahead),
            Self::Nemesis(nemesis) => nemesis.words(),
            Self::Protocol(choice) => line("protocol").say(choice),
            Self::Script { name, text } => line("script").say(name).say(quote(text)),
            Self::Set(setting) => line("set").say(setting),
            Self::Request { target, value } => {
                value.iter().fold(line("request").whom(target), Line::say)
            }
        }
    }

    /// Returns whether the command affects only nodes that are created later.
    #[must_use]
    pub fn is_for_newcomers(&self) -> bool {
        matches!(self, Self::Set(Setting::Topology(_)))
    }

    /// Describes the command: "creates node jimmy on port 81".
    #[must_use]
    pub fn meaning(&self) -> String {
        match self {
            Self::New {
                name,
                port,
                book,
                join,
            } => new_node_meaning(name, *port, book.as_deref(), join.as_ref()),
            Self::NewMany { count, join } => new_nodes_meaning(*count, join.as_ref()),
            Self::Kill(target) => format!("kills {}; what arrives is lost", who(target)),
            Self::Remove(target) => {
                format!(
                    "removes {}; the name and port of a removed node are free again",
                    who(target)
                )
            }
            Self::Restart { target, memory } => restart_meaning(target, *memory),
            Self::Freeze(target) => format!("freezes {}; arriving messages wait", who(target)),
            Self::Thaw(target) => format!("thaws {}; the waiting messages arrive now", who(target)),
            Self::Book { target, title } => {
                format!(
                    "makes {} the favourite of {}",
                    printable(title),
                    who(target)
                )
            }
            Self::Gossip(target) => format!("gives {} one round, now", who(target)),
            Self::Delete(target) => format!(
                "deletes the favourite of {}; the deletion spreads like news",
                who(target)
            ),
            Self::Send { target, message } => send_meaning(target, message),
            Self::Join { node, introducer } => {
                format!("makes {node} ask {introducer} for peers")
            }
            Self::Link(a, b) => format!("makes {a} and {b} peers"),
            Self::Unlink(a, b) => format!("makes {a} and {b} forget each other"),
            Self::Partition(groups) => {
                format!(
                    "splits the room into {} groups that cannot talk to each other; any remaining nodes form another group",
                    groups.len()
                )
            }
            Self::Cut(link) => format!("cuts the link {}", way(link)),
            Self::Isolate(node) => format!("cuts all links to and from {node}"),
            Self::Heal(None) => "repairs every partition, cut and isolation".to_owned(),
            Self::Heal(Some(link)) => format!("repairs the link {}", way(link)),
            Self::Links(setting, scope) => link_settings::meaning(setting, scope),
            Self::Place { target, city } => format!("places {} in {}", who(target), city.name()),
            Self::Hold(link) => format!("holds messages {}", way(link)),
            Self::Release(link) => format!("releases messages {}", way(link)),
            Self::Message { number, action } => message_meaning(*number, action),
            Self::Intercept {
                messages,
                link,
                action,
            } => intercept_meaning(*messages, link, action),
            Self::Fault(target, fault) => fault.meaning(&who(target)),
            Self::Clock { target, ahead } => {
                format!("sets the clock of {} ahead by {ahead}", who(target))
            }
            Self::Nemesis(nemesis) => nemesis.meaning(),
            Self::Protocol(choice) => choice.meaning(),
            Self::Script { name, .. } => format!("lets every node run your protocol {name}"),
            Self::Request { target, value } => request_meaning(target, *value),
            Self::Set(setting) => setting_meaning(*setting),
        }
    }

    /// Describes the command as one that is planned for later.
    pub(crate) fn planned_meaning(&self) -> String {
        match self {
            Self::Nemesis(nemesis) => nemesis.meaning_from("then"),
            _ => self.meaning(),
        }
    }
}

/// Returns the protocols that a room runs after some commands, if it ran `first` before them.
pub(crate) fn protocols_after<'a>(
    first: ProtocolConfig,
    commands: impl Iterator<Item = &'a Command>,
) -> ProtocolConfig {
    commands.fold(first, |before, command| match command {
        Command::Protocol(config) => config.after(&before),
        _ => before,
    })
}

/// Names the nodes of a target: `ada`, or `every node`.
fn who(target: &Target) -> String {
    match target {
        Target::All => "every node".to_owned(),
        Target::Node(node) => node.to_string(),
    }
}

/// Names the ends of a link: `from ada to tod`, or `between ada and tod`.
fn way(link: &LinkRef) -> String {
    if link.both_ways {
        format!("between {} and {}", link.from, link.to)
    } else {
        format!("from {} to {}", link.from, link.to)
    }
}

/// Describes [`Command::New`].
fn new_node_meaning(
    name: &str,
    port: Option<u16>,
    book: Option<&str>,
    join: Option<&NodeRef>,
) -> String {
    let port = port.map_or("the next free port".to_owned(), |p| format!("port {p}"));
    let book = book.map_or(String::new(), |title| {
        format!(", favourite book {}", printable(title))
    });
    let join = join.map_or(String::new(), |node| format!(", joining through {node}"));
    format!("creates node {name} on {port}{book}{join}")
}

/// Describes [`Command::NewMany`].
fn new_nodes_meaning(count: u32, join: Option<&NodeRef>) -> String {
    match (count, join) {
        (1, Some(join)) => format!("creates a node, which joins through {join}"),
        (_, Some(join)) => format!("creates {count} nodes, each of which joins through {join}"),
        (1, None) => "creates a node".to_owned(),
        (_, None) => format!("creates {count} nodes, linked by the topology"),
    }
}

/// Describes [`Command::Restart`].
fn restart_meaning(target: &Target, memory: Memory) -> String {
    let knowing = match memory {
        Memory::Books => "with the books from before",
        Memory::Blank => "without books",
        Memory::Amnesia => "without books and without a version counter",
    };
    match target {
        Target::All => format!("restarts every dead node {knowing}"),
        Target::Node(_) => format!("restarts {} {knowing}", who(target)),
    }
}

/// Describes [`Command::Send`].
fn send_meaning(target: &Target, message: &WireMessage) -> String {
    format!(
        "delivers to {} the news that {}:{} likes {} (version {})",
        who(target),
        printable(&message.address),
        message.port,
        printable(&message.payload),
        message.version
    )
}

/// Describes [`Command::Message`].
fn message_meaning(number: u64, action: &MessageAction) -> String {
    match action {
        MessageAction::Drop => format!("drops message {number}"),
        MessageAction::Deliver => format!("delivers message {number} at once"),
        MessageAction::Delay(span) => format!("delays message {number} by {span}"),
        MessageAction::Duplicate => format!("duplicates message {number}"),
        MessageAction::Hold => format!("holds message {number}"),
        MessageAction::Release => format!("releases message {number}"),
        MessageAction::Swap => {
            format!("swaps message {number} with the next one on its link")
        }
        MessageAction::Redirect(node) => {
            format!("sends message {number} to {node} instead")
        }
        MessageAction::Edit(_) => format!("edits message {number}"),
        MessageAction::Flip => {
            format!("flips one bit of the version in message {number}")
        }
    }
}

/// Describes [`Command::Intercept`].
fn intercept_meaning(messages: (u64, u64), link: &LinkRef, action: &MessageAction) -> String {
    let which = match messages {
        (first, last) if first == last => format!("message {first} {}", way(link)),
        (first, last) => format!("messages {first} to {last} {}", way(link)),
    };
    match action {
        MessageAction::Delay(span) => format!("delays {which} by {span}"),
        MessageAction::Duplicate => format!("duplicates {which}"),
        _ => format!("loses {which}"),
    }
}

/// Describes [`Command::Request`].
fn request_meaning(target: &Target, value: Option<u32>) -> String {
    match value {
        None => format!("gives {} a request", who(target)),
        Some(value) => format!("gives {} the request {value}", who(target)),
    }
}

/// Describes [`Command::Set`].
fn setting_meaning(setting: Setting) -> String {
    match setting {
        Setting::Number(id, value) => id.info().meaning(value),
        Setting::Topology(topology) => {
            format!("applies to the next new COUNT, whose nodes it links as a {topology} topology")
        }
        Setting::Chosen(None) => "lets the page decide which protocol it tells of".to_owned(),
        Setting::Chosen(Some(name)) => {
            format!("lets the page tell of {name}, and not of its partner")
        }
        Setting::Names(None) => "takes the names of new nodes from the seed of the run".to_owned(),
        Setting::Names(Some(seed)) => {
            format!("takes the names of new nodes from seed {seed}")
        }
    }
}

/// Writes a range of numbers: `2..5`, or `2` if it has only one.
fn range((first, last): (u64, u64)) -> String {
    if first == last {
        first.to_string()
    } else {
        format!("{first}..{last}")
    }
}
