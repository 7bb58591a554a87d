//! The parts of sentences: nodes, books, messages and what happens to them, lines of a script.

use super::Story;
use crate::analysis::narration::Narrator;
use crate::base::english::{capital, counted};
use crate::base::text::{joined, quoted};
use crate::command::Command;
use crate::experiments::bugs::replay::{End, Sent, Step};
use crate::experiments::bugs::tables::News;
use crate::message::{NodeId, Packet};
use crate::protocol::script::Condition;
use crate::topology::Topology;

/// The most nodes that are named in the first sentence.
const NAMED_MAX: usize = 9;

/// The most bytes of a packet from Rust that are shown.
const BYTES_MAX: usize = 12;

impl Story<'_> {
    pub(super) fn name(&self, node: NodeId) -> String {
        capital(&self.replay.room.directory().label(node))
    }

    pub(super) fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|node| self.name(*node)).collect();
        joined(&names, "and")
    }

    /// Returns `Dune (version 2)`.
    pub(super) fn book(&self, news: News) -> String {
        let title = self.replay.room.directory().title(news.book);
        format!("{title} (version {})", news.version)
    }

    /// Returns `Ada likes Dune (version 2)`.
    pub(super) fn likes(&self, news: News) -> String {
        format!("{} likes {}", self.name(news.origin), self.book(news))
    }

    /// Returns `Ada's Dune (version 2)`.
    pub(super) fn with_owner(&self, news: News) -> String {
        format!("{}'s {}", self.name(news.origin), self.book(news))
    }

    /// The same in a sentence about a node, without that node's own name.
    pub(super) fn with_owner_unless(&self, news: News, node: NodeId) -> String {
        if node == news.origin {
            self.book(news)
        } else {
            self.with_owner(news)
        }
    }

    /// Notes the line of a condition in a step, and returns `the condition in line 13 is true`.
    pub(super) fn blame_condition(
        &mut self,
        Condition { line, is_true, .. }: Condition,
        step: usize,
    ) -> String {
        self.line = Some(line);
        let Some(source) = &self.source else {
            return String::new();
        };
        let arrived = self.replay.arrived(&self.replay.steps[step]);
        let rumor = arrived.and_then(|sent| sent.flight.packet.rumor());
        let ttl = rumor
            .filter(|_| source.is_about_ttl(line))
            .map(|rumor| format!(" for TTL {}", rumor.ttl));
        format!(
            "the condition in {} is {is_true}{}",
            source.cite_condition(line),
            ttl.unwrap_or_default()
        )
    }

    /// Notes the line that decides, and cites it after some words: `, at line 13`.
    pub(super) fn blame_line(&mut self, line: Option<usize>, words: &str) -> String {
        self.line = line;
        let cited = self
            .source
            .as_ref()
            .zip(line)
            .map(|(source, line)| source.cite_line(line));
        cited.map_or(String::new(), |cited| format!("{words} {cited}"))
    }

    /// Returns the number of nodes that the topology has linked at the start, if one command has created them.
    pub(super) fn initial_nodes(&self) -> Option<usize> {
        let mut given = self
            .replay
            .room
            .commands()
            .iter()
            .map(|given| &given.command);
        match given
            .find(|command| matches!(command, Command::New { .. } | Command::NewMany { .. }))?
        {
            Command::NewMany { count, .. }
                if !given.any(|later| matches!(later, Command::NewMany { .. })) =>
            {
                Some(*count as usize)
            }
            _ => None,
        }
    }

    /// Returns the first sentence: the nodes of the start, and their links.
    pub(super) fn room_sentence(&self) -> String {
        let run = &self.replay.room;
        let Some(count) = self.initial_nodes() else {
            return format!("The room has {}.", self.names_or_count(run.members().ids()));
        };
        let nodes = &run.members().ids()[..count.min(run.members().len())];
        let first = nodes.first().map_or(0, |id| id.0.into());
        let links = run
            .topology()
            .links(nodes.len() as u32, run.seed(), first)
            .len();
        let shape = self.topology_sentence(nodes, links);
        let peers: usize = run
            .members()
            .values()
            .map(|member| member.node.peers().len())
            .sum();
        if peers > 2 * links && !run.choice().knows_everybody() {
            format!("At first {shape}")
        } else {
            shape
        }
    }

    fn names_or_count(&self, nodes: &[NodeId]) -> String {
        match nodes.len() {
            ..=NAMED_MAX => self.names(nodes),
            many => format!("{many} nodes"),
        }
    }

    /// Returns a sentence about nodes that the topology has joined by so many links.
    fn topology_sentence(&self, nodes: &[NodeId], links: usize) -> String {
        let (run, all) = (&self.replay.room, self.names_or_count(nodes));
        let is_complete = links * 2 == nodes.len() * nodes.len().saturating_sub(1);
        match run.topology() {
            _ if nodes.len() == 2 => format!("{all} are peers."),
            _ if is_complete || run.choice().knows_everybody() => {
                format!("{all} are all peers of each other.")
            }
            Topology::Line => format!("{all} form a line: only neighbours are peers."),
            Topology::Star => format!(
                "{all} form a star, with {} in the middle.",
                self.name(nodes[0])
            ),
            Topology::Random(_) if links > nodes.len() => {
                format!(
                    "{all} form a ring with {}.",
                    counted((links - nodes.len()) as u64, "shortcut")
                )
            }
            Topology::Ring | Topology::Random(_) => {
                format!("{all} form a ring: only neighbours are peers.")
            }
            topology => format!("{all} form a {topology}."),
        }
    }

    /// Returns the name of a message.
    pub(super) fn message_name(&self, packet: &Packet) -> String {
        match packet {
            Packet::Custom(_, packet) => quoted(&packet.name),
            Packet::Rumor(_, rumor) => self.with_owner(News::of(rumor)),
            packet => Narrator::of(&self.replay.room).said(packet),
        }
    }

    /// Returns who tells whom what, without the end of the message.
    pub(super) fn sending_clause(&self, sent: &Sent) -> String {
        let (from, to) = (self.name(sent.from), self.name(sent.flight.to));
        let packet = &sent.flight.packet;
        let only = match packet.rumors() {
            [only] => Some(News::of(only)),
            _ => None,
        };
        let mut news = self.news.iter().copied();
        let news = news.find(|news| self.replay.carries(sent, *news)).or(only);
        let said = news.map(|news| {
            if news.origin == sent.from {
                format!("\"I like {}\"", self.book(news))
            } else {
                format!("\"{}\"", self.likes(news))
            }
        });
        let what = match packet {
            Packet::Custom(_, custom)
                if self.source.is_none() && (1..=BYTES_MAX).contains(&custom.data.len()) =>
            {
                let bytes: Vec<String> = custom.data.iter().map(u8::to_string).collect();
                format!(
                    "{} with the bytes [{}]",
                    self.message_name(packet),
                    bytes.join(", ")
                )
            }
            _ => self.message_name(packet),
        };
        match (said, packet) {
            (Some(said), Packet::Rumor(..)) => format!("{from} tells {to} {said}"),
            (Some(said), _) => format!("{from} sends {to} {what}, which says {said}"),
            (None, _) => format!("{from} sends {to} {what}"),
        }
    }

    /// Returns what happens to a message on its way, if anything does; `more` is the number of later ones that share its fate.
    pub(super) fn fault_clause(&self, sent: &Sent, more: u64) -> Option<String> {
        let to = self.name(sent.flight.to);
        let (it, is, arrives) = match more {
            0 => ("the message".to_owned(), "is", "arrives"),
            1 => (
                format!("this message and the next to {to}"),
                "are",
                "arrive",
            ),
            _ => (
                format!("this message and the next {more} to {to}"),
                "are",
                "arrive",
            ),
        };
        Some(
            match (sent.end.map(|(end, _)| end), sent.delay, sent.is_duplicated) {
                (Some(End::Cut), ..) => match self.later_fault_name(sent) {
                    Some(fault) => format!(", but {it} {is} lost in the {fault} that follows"),
                    None => format!(", but {it} cannot get through"),
                },
                (Some(End::Dead), None, _) => format!(", but {to} has crashed and never gets it"),
                (Some(End::Lost), _, false) => format!(", but {it} {is} lost"),
                (_, Some(by), true) => {
                    format!(", and {it} {arrives} twice, the second time {by} later")
                }
                (_, Some(by), false) => format!(", but {it} {is} delayed by {by}"),
                (Some(End::Lost), None, true) | (_, None, false) => return None,
                (_, None, true) => format!(", and {it} {arrives} twice"),
            },
        )
    }

    /// Returns the word for the fault that stops a message, if the network was whole when that was sent.
    fn later_fault_name(&self, sent: &Sent) -> Option<&'static str> {
        let changes_links = |step: &&Step| {
            matches!(
                step.command,
                Some(Command::Partition(_) | Command::Cut(_) | Command::Heal(None))
            )
        };
        let fault_name = |step: &Step| match step.command {
            Some(Command::Partition(_)) => Some("partition"),
            Some(Command::Cut(_)) => Some("cut"),
            _ => None,
        };
        let (_, ended_in) = sent.end?;
        let (before, after) = self.replay.steps[..ended_in].split_at(sent.step);
        let was_whole = before
            .iter()
            .rfind(changes_links)
            .and_then(fault_name)
            .is_none();
        after
            .iter()
            .find(changes_links)
            .and_then(fault_name)
            .filter(|_| was_whole)
    }

    /// Refers to a message that was told of, at its arrival.
    pub(super) fn reference_to(&self, sent: &Sent) -> String {
        let told = self.replay.message(sent.flight.number).unwrap_or(sent);
        let from = self.name(sent.from);
        match (
            told.is_duplicated,
            sent.delay.is_some(),
            sent.original.is_some(),
        ) {
            (true, true, _) => format!("the late copy of {from}'s message"),
            (true, false, true) if told.delay.is_none() => {
                format!("the second copy of {from}'s message")
            }
            (false, true, _) => format!("the late message from {from}"),
            _ if self.is_second_answer(sent) => format!("{from}'s answer to the other copy too"),
            _ => format!("that message from {from}"),
        }
    }

    /// Returns whether a message answers a copy of one whose other copy was answered before.
    fn is_second_answer(&self, sent: &Sent) -> bool {
        let question = |sent: &Sent| Some(self.replay.message(sent.flight.parent)?.flight.number);
        let is_first = |other: &Sent| {
            other.flight.parent != sent.flight.parent
                && question(other) == question(sent)
                && other.is_like(sent)
                && other
                    .arrival()
                    .is_some_and(|step| Some(step) < sent.arrival())
        };
        self.replay.answered_by(sent).is_some() && self.replay.messages.values().any(is_first)
    }
}
