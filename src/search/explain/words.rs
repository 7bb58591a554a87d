//! The parts of sentences: nodes, books, messages and what happens to them, lines of a script.

use super::Explainer;
use crate::analysis::narration::Narrator;
use crate::base::english::{capital, counted};
use crate::base::text::{joined, quoted};
use crate::command::Command;
use crate::message::{NodeId, Packet};
use crate::network::topology::Topology;
use crate::protocol::script::ConditionResult;
use crate::search::excerpt::excerpt;
use crate::search::replay::{DeliveryOutcome, SentMessage, Step};
use crate::search::tables::News;

/// The most nodes that are named in the first sentence.
const NAMED_NODES_MAX: usize = 9;

/// The most bytes of a packet from Rust that are shown.
const SHOWN_RAW_BYTES_MAX: usize = 12;

/// The most bytes of JSON that a script's message may have in order to be shown.
const SHOWN_JSON_BYTES_MAX: usize = 60;

/// Returns a script's message as it was written, if it is short and has no `kind` that tells it from others.
fn spelt_out_message(data: &[u8]) -> Option<String> {
    let message: serde_json::Value = serde_json::from_slice(data).ok()?;
    let is_shown = data.len() <= SHOWN_JSON_BYTES_MAX && !message["kind"].is_string();
    is_shown.then(|| excerpt(&message, &[], ""))
}

impl Explainer<'_> {
    pub(super) fn node_name(&self, node: NodeId) -> String {
        capital(&self.replay.room.directory().label(node))
    }

    pub(super) fn node_names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|node| self.node_name(*node)).collect();
        joined(&names, "and")
    }

    /// Returns `Dune (version 2)`.
    pub(super) fn versioned_title(&self, news: News) -> String {
        let title = self.replay.room.directory().title(news.book);
        format!("{title} (version {})", news.version)
    }

    /// Returns `Ada likes Dune (version 2)`.
    pub(super) fn likes_clause(&self, news: News) -> String {
        format!(
            "{} likes {}",
            self.node_name(news.origin),
            self.versioned_title(news)
        )
    }

    /// Returns `Ada's Dune (version 2)`.
    pub(super) fn title_with_origin(&self, news: News) -> String {
        format!(
            "{}'s {}",
            self.node_name(news.origin),
            self.versioned_title(news)
        )
    }

    /// Returns `Ada's Dune (version 2)`, or `Dune (version 2)` if Ada is the sender.
    pub(super) fn title_as_sent_by(&self, news: News, sender: NodeId) -> String {
        if sender == news.origin {
            self.versioned_title(news)
        } else {
            self.title_with_origin(news)
        }
    }

    /// Returns ` for TTL 2`, if a condition reads the TTL of the rumor that arrives in a step.
    pub(super) fn ttl_phrase(&self, condition: ConditionResult, step_index: usize) -> String {
        let message = self.replay.arrived_in(&self.replay.steps[step_index]);
        let rumor = message.and_then(|message| message.flight.packet.rumor());
        let rumor = rumor.filter(|_| {
            self.source
                .is_some_and(|it| it.condition_reads_ttl(condition))
        });
        rumor.map_or(String::new(), |rumor| format!(" for TTL {}", rumor.ttl))
    }

    /// Notes the line that is to blame, in place of any earlier one, and cites it after a connective: `, at line 13`.
    pub(super) fn blame_line(&mut self, line: Option<usize>, connective: &str) -> String {
        self.blamed_line = line;
        self.named_lines.extend(line);
        let citation = self
            .source
            .as_ref()
            .zip(line)
            .map(|(source, line)| source.cite_line(line));
        citation.map_or(String::new(), |citation| format!("{connective} {citation}"))
    }

    /// Returns the number of nodes that the topology has linked, if the first command that creates nodes is the only `new N`.
    pub(super) fn initial_node_count(&self) -> Option<usize> {
        let mut commands = self
            .replay
            .room
            .commands()
            .iter()
            .map(|timed| &timed.command);
        match commands
            .find(|command| matches!(command, Command::New { .. } | Command::NewMany { .. }))?
        {
            Command::NewMany { count, .. }
                if !commands.any(|later| matches!(later, Command::NewMany { .. })) =>
            {
                Some(*count as usize)
            }
            _ => None,
        }
    }

    /// Returns the first sentence: the nodes of the start, and their links.
    pub(super) fn room_sentence(&self) -> String {
        let room = &self.replay.room;
        let Some(count) = self.initial_node_count() else {
            return format!(
                "The room has {}.",
                self.names_or_count(room.members().ids())
            );
        };
        let nodes = &room.members().ids()[..count.min(room.members().len())];
        let first_id = nodes.first().map_or(0, |id| id.0.into());
        let link_count = room
            .topology()
            .links(nodes.len() as u32, room.seed(), first_id)
            .len();
        let topology_sentence = self.topology_sentence(nodes, link_count);
        let directed_link_count: usize = room
            .members()
            .values()
            .map(|member| member.node.peers().len())
            .sum();
        if directed_link_count > 2 * link_count && !room.choice().knows_everybody() {
            format!("At first {topology_sentence}")
        } else {
            topology_sentence
        }
    }

    fn names_or_count(&self, nodes: &[NodeId]) -> String {
        match nodes.len() {
            ..=NAMED_NODES_MAX => self.node_names(nodes),
            count => format!("{count} nodes"),
        }
    }

    /// Returns a sentence about nodes that the topology has joined by so many links.
    fn topology_sentence(&self, nodes: &[NodeId], link_count: usize) -> String {
        let room = &self.replay.room;
        let names = self.names_or_count(nodes);
        let is_complete = link_count * 2 == nodes.len() * nodes.len().saturating_sub(1);
        match room.topology() {
            _ if nodes.len() == 2 => format!("{names} are peers."),
            _ if is_complete || room.choice().knows_everybody() => {
                format!("{names} are all peers of each other.")
            }
            Topology::Line => format!("{names} form a line: only neighbours are peers."),
            Topology::Star => format!(
                "{names} form a star, with {} in the middle.",
                self.node_name(nodes[0])
            ),
            Topology::Random(_) if link_count > nodes.len() => {
                format!(
                    "{names} form a ring with {}.",
                    counted((link_count - nodes.len()) as u64, "shortcut")
                )
            }
            Topology::Ring | Topology::Random(_) => {
                format!("{names} form a ring: only neighbours are peers.")
            }
            topology => format!("{names} form a {topology}."),
        }
    }

    /// Returns what a message is called: its name, or for a rumor the favourite in it.
    pub(super) fn message_name(&self, packet: &Packet) -> String {
        match packet {
            Packet::Custom(_, packet) => quoted(&packet.label()),
            Packet::Rumor(_, rumor) => self.title_with_origin(News::from_rumor(rumor)),
            packet => Narrator::of(&self.replay.room).said(packet),
        }
    }

    /// Returns `Ada sends Ivo "ack"`, without what becomes of the message.
    pub(super) fn sending_clause(&self, message: &SentMessage) -> String {
        let from = self.node_name(message.from);
        let to = self.node_name(message.flight.to);
        let packet = &message.flight.packet;
        let only_news = match packet.rumors() {
            [rumor] => Some(News::from_rumor(rumor)),
            _ => None,
        };
        let mut news = self.relevant_news.iter().copied();
        let news = news
            .find(|news| self.replay.carries_or_teaches(message, *news))
            .or(only_news);
        let quotation = news.map(|news| {
            if news.origin == message.from {
                format!("\"I like {}\"", self.versioned_title(news))
            } else {
                format!("\"{}\"", self.likes_clause(news))
            }
        });
        let description = match packet {
            Packet::Custom(_, custom)
                if self.source.is_none()
                    && (1..=SHOWN_RAW_BYTES_MAX).contains(&custom.data.len()) =>
            {
                let bytes: Vec<String> = custom.data.iter().map(u8::to_string).collect();
                format!(
                    "{} with the bytes [{}]",
                    self.message_name(packet),
                    bytes.join(", ")
                )
            }
            Packet::Custom(_, custom) if self.source.is_some() && quotation.is_none() => {
                spelt_out_message(&custom.data).unwrap_or_else(|| self.message_name(packet))
            }
            _ => self.message_name(packet),
        };
        match (quotation, packet) {
            (Some(quotation), Packet::Rumor(..)) => format!("{from} tells {to} {quotation}"),
            (Some(quotation), _) => {
                format!("{from} sends {to} {description}, which says {quotation}")
            }
            (None, _) => format!("{from} sends {to} {description}"),
        }
    }

    /// Returns what happens to a message on its way, if anything does; `further_hit_count` is the number of later ones
    /// that the same fault hits.
    pub(super) fn fault_clause(
        &self,
        message: &SentMessage,
        further_hit_count: u64,
    ) -> Option<String> {
        let to = self.node_name(message.flight.to);
        let (noun_phrase, is_or_are, arrive_verb) = match further_hit_count {
            0 => ("the message".to_owned(), "is", "arrives"),
            1 => (
                format!("this message and the next to {to}"),
                "are",
                "arrive",
            ),
            _ => (
                format!("this message and the next {further_hit_count} to {to}"),
                "are",
                "arrive",
            ),
        };
        Some(
            match (
                message.outcome(),
                message.injected_delay,
                message.has_duplicate,
            ) {
                (Some(DeliveryOutcome::Cut), ..) => match self.later_fault_name(message) {
                    Some(fault) => {
                        format!(", but {noun_phrase} {is_or_are} lost in the {fault} that follows")
                    }
                    None => format!(", but {noun_phrase} cannot get through"),
                },
                (Some(DeliveryOutcome::ReceiverDead), None, _) => {
                    format!(", but {to} has crashed and never gets it")
                }
                (Some(DeliveryOutcome::Lost), _, false) => {
                    format!(", but {noun_phrase} {is_or_are} lost")
                }
                (_, Some(delay), true) => {
                    format!(
                        ", and {noun_phrase} {arrive_verb} twice, the second time {delay} later"
                    )
                }
                (_, Some(delay), false) => {
                    format!(", but {noun_phrase} {is_or_are} delayed by {delay}")
                }
                (Some(DeliveryOutcome::Lost), None, true) | (_, None, false) => return None,
                (_, None, true) => format!(", and {noun_phrase} {arrive_verb} twice"),
            },
        )
    }

    /// Returns the word for the fault that stops a message, if the network was whole when that was sent.
    fn later_fault_name(&self, message: &SentMessage) -> Option<&'static str> {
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
        let delivery_step = message.delivery?.step_index;
        let (steps_before_sending, steps_in_flight) =
            self.replay.steps[..delivery_step].split_at(message.sending_step);
        let was_whole = steps_before_sending
            .iter()
            .rfind(changes_links)
            .and_then(fault_name)
            .is_none();
        steps_in_flight
            .iter()
            .find(changes_links)
            .and_then(fault_name)
            .filter(|_| was_whole)
    }

    /// Returns `the late message from Ada`: the words for the arrival of a message whose sending has a sentence.
    pub(super) fn arrival_phrase(&self, message: &SentMessage) -> String {
        let original = self
            .replay
            .original_message(message.flight.number)
            .unwrap_or(message);
        let from = self.node_name(message.from);
        match (
            original.has_duplicate,
            message.injected_delay.is_some(),
            message.duplicate_of.is_some(),
        ) {
            (true, true, _) => format!("the late copy of {from}'s message"),
            (true, false, true) if original.injected_delay.is_none() => {
                format!("the second copy of {from}'s message")
            }
            (false, true, _) => format!("the late message from {from}"),
            _ if self.is_reply_to_second_copy(message) => {
                format!("{from}'s answer to the other copy too")
            }
            _ => format!("that message from {from}"),
        }
    }

    /// Returns whether a message answers a copy of one whose other copy was answered before.
    fn is_reply_to_second_copy(&self, message: &SentMessage) -> bool {
        let replied_to_number = |message: &SentMessage| {
            Some(
                self.replay
                    .original_message(message.flight.parent)?
                    .flight
                    .number,
            )
        };
        let is_earlier_reply = |other: &SentMessage| {
            other.flight.parent != message.flight.parent
                && replied_to_number(other) == replied_to_number(message)
                && other.has_same_link_and_kind(message)
                && other
                    .arrival_step()
                    .is_some_and(|step| Some(step) < message.arrival_step())
        };
        self.replay.message_replied_to(message).is_some()
            && self.replay.messages.values().any(is_earlier_reply)
    }
}
