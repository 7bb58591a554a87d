//! The words for a message to a node: its arrival, its loss, and what a person did to it.

use std::rc::Rc;

use super::{Sentence, Wording, Writer};
use crate::analysis::narration::{Tone, names};
use crate::base::english::counted;
use crate::message::{Kind, Message, NodeId, Packet};
use crate::protocol::{Forwarding, Verdict, kind};
use crate::simulation::journal::loss::Loss;
use crate::simulation::journal::{EventKind, Intervention, Transit};

/// What became of a message.
struct Fate {
    /// In a word or two.
    effect: &'static str,
    /// What follows that where there is room.
    detail: String,
    tone: Tone,
    /// As a part of a sentence.
    clause: String,
}

impl Fate {
    fn new(
        effect: &'static str,
        detail: impl Into<String>,
        tone: Tone,
        clause: impl Into<String>,
    ) -> Self {
        Self {
            effect,
            detail: detail.into(),
            tone,
            clause: clause.into(),
        }
    }
}

impl Writer<'_> {
    fn sender(self, transit: &Transit) -> Rc<str> {
        transit.from.map_or(Rc::from("you"), |from| self.name(from))
    }

    /// Returns the words for a message to the node, without its content.
    fn received(self, transit: &Transit, wording: Wording) -> Wording {
        Wording {
            from: self.sender(transit),
            to: Rc::clone(self.node),
            ..wording
        }
    }

    /// The same with its content.
    fn received_packet(self, transit: &Transit, packet: &Packet, wording: Wording) -> Wording {
        let ttl = packet.rumor().map(|message| message.ttl);
        Wording {
            ttl,
            ..self
                .received(transit, wording)
                .saying(self.narrator.brief(packet))
        }
    }

    pub(super) fn heard(
        self,
        transit: &Transit,
        message: &Message,
        verdict: Verdict,
        onward: &Forwarding,
        learned: bool,
    ) -> Wording {
        let node = self.node;
        let fate = self.verdict(verdict, transit, message);
        let mut text = format!(
            "{} told {node} about {}{}",
            self.sender(transit),
            self.narrator.rumor(message),
            fate.clause
        );
        if learned {
            text += &format!("; {node} made {} a peer", self.name(message.origin));
        }
        let mut further = String::new();
        if let Some((briefly, predicate)) = self.onward(onward) {
            further = format!(", {briefly}");
            text += &format!("; {node} {predicate}");
        }
        text.push('.');
        let sentence = if transit.from.is_some() {
            Sentence::Named(text)
        } else {
            Sentence::Plain(text)
        };
        let wording = Wording {
            detail: fate.detail,
            onward: further,
            ..self.alone(fate.effect, sentence).toned(fate.tone)
        };
        self.received_packet(transit, &Packet::Rumor(Kind::RUMOR, *message), wording)
    }

    /// Returns the effect of a rumor on its receiver.
    fn verdict(self, verdict: Verdict, transit: &Transit, message: &Message) -> Fate {
        let node = self.node;
        match verdict {
            Verdict::New { before: None } => Fate::new("new", "", Tone::New, ": it was news"),
            // A script stores whatever it likes.
            Verdict::New {
                before: Some(before),
            } if before >= message.version => Fate::new(
                "new",
                format!(", was v{before}"),
                Tone::New,
                format!(": it replaced version {before}, although it was not newer"),
            ),
            Verdict::New {
                before: Some(before),
            } => Fate::new(
                "new",
                format!(", was v{before}"),
                Tone::New,
                format!(": it was newer than version {before}"),
            ),
            Verdict::Stale { known } if known == message.version => Fate::new(
                "stale",
                ": known",
                Tone::Old,
                // A handwritten message may have another book under the same version.
                match transit.from {
                    Some(_) => format!("; {node} already knew"),
                    None => format!("; {node} already had a version {known}, and kept it"),
                },
            ),
            Verdict::Stale { known } => Fate::new(
                "stale",
                format!(": has v{known}"),
                Tone::Old,
                format!("; {node} already knew version {known}"),
            ),
            Verdict::Duplicate => Fate::new(
                "duplicate",
                "",
                Tone::Old,
                ": the same message had come before",
            ),
            Verdict::Forged { version } => {
                let clause = format!(
                    ": that claimed to be its own favourite, so it moved on to version {version} (set refute off prevents this)"
                );
                Fate::new("forged", format!(", now v{version}"), Tone::Lost, clause)
            }
        }
    }

    /// Returns where a rumor was passed on to: in a few words, and as a predicate. `None` if there is nothing to say.
    fn onward(self, onward: &Forwarding) -> Option<(String, String)> {
        Some(match onward {
            Forwarding::Forwarded(to) => (
                format!("passed on to {}", to.len()),
                format!("passed it on to {}", names(self.narrator.directory, to)),
            ),
            Forwarding::Expired => (
                "expired".to_owned(),
                "could not pass it on: its TTL was used up".to_owned(),
            ),
            Forwarding::NobodyElse => (
                "nobody else".to_owned(),
                "had nobody else to tell".to_owned(),
            ),
            Forwarding::Kept => return None,
        })
    }

    pub(super) fn answered(self, transit: &Transit, peers: u32, books: u32) -> Wording {
        let peers = counted(peers.into(), "peer");
        let books = counted(books.into(), "book");
        let wording = self.did(
            "answered",
            &format!("told {} of {peers} and {books}", self.sender(transit)),
        );
        let detail = format!(": {peers}, {books}");
        Wording {
            detail,
            ..self
                .received(transit, wording)
                .saying("GET /peers")
                .toned(Tone::Said)
        }
    }

    pub(super) fn introduced(self, transit: &Transit, learned: &[NodeId]) -> Wording {
        let from = self.sender(transit);
        let predicate = match learned {
            [] => format!("learned of no new peer from {from}"),
            _ => format!(
                "learned from {from} of {}",
                names(self.narrator.directory, learned)
            ),
        };
        let wording = self.did(&counted(learned.len() as u64, "new peer"), &predicate);
        self.received(transit, wording)
            .saying("peers")
            .toned(Tone::New)
    }

    /// Returns the words for a message that was not heard as a rumor.
    pub(super) fn ended(self, what: &EventKind, transit: &Transit, packet: &Packet) -> Wording {
        let fate = self.fate(what, transit);
        let text = format!("{} {}.", self.narrator.said(packet), fate.clause);
        let begins_with_content = kind(packet.kind()).says.starts_with("{}");
        let sentence = if begins_with_content {
            Sentence::Named(text)
        } else {
            Sentence::Plain(text)
        };
        let wording = Wording {
            detail: fate.detail,
            ..self.alone(fate.effect, sentence).toned(fate.tone)
        };
        self.received_packet(transit, packet, wording)
    }

    fn fate(self, what: &EventKind, transit: &Transit) -> Fate {
        let node = self.node;
        let from = format!("from {}", self.sender(transit));
        let way = format!("on its way {from} to {node}");
        let lost = |loss: Loss, clause| Fate::new(loss.word(), "", Tone::Lost, clause);
        match what {
            EventKind::Unread(..) => {
                let clause =
                    format!("{from} reached {node}, which runs another protocol and ignored it");
                Fate::new("unread", ": another protocol", Tone::Lost, clause)
            }
            EventKind::Waits(..) => Fate::new(
                "waits",
                ": frozen",
                Tone::Act,
                format!("{from} waits for {node}, which is frozen"),
            ),
            EventKind::StandsInLine(..) => Fate::new(
                "in line",
                ": slow",
                Tone::Act,
                format!("{from} waits in line for {node}, which is slow"),
            ),
            EventKind::Lost(..) => lost(Loss::Lost, format!("was lost {way}")),
            EventKind::Cut(..) => lost(Loss::Cut, format!("was cut off {way}")),
            EventKind::Dead(..) => lost(
                Loss::Dead,
                format!("{from} could not be delivered to {node}"),
            ),
            EventKind::Dropped(..) => lost(
                Loss::Overflow,
                format!("{from} to {node} was dropped: too many messages were in flight"),
            ),
            EventKind::Crowded(..) => lost(
                Loss::QueueFull,
                format!("{from} to {node} was dropped: the queue of their link was full"),
            ),
            EventKind::Duplicated { of, .. } => Fate::new(
                "duplicated",
                "",
                Tone::Said,
                format!(
                    "was duplicated {way}: message {of} and message {}",
                    transit.number
                ),
            ),
            _ => Fate::new("read", "", Tone::Old, format!("{from} reached {node}")),
        }
    }

    /// Returns the words for what a person did to a message.
    pub(super) fn intercepted(
        self,
        transit: &Transit,
        packet: &Packet,
        touch: &Intervention,
    ) -> Wording {
        let message = format!("message {}", transit.number);
        let said = self.narrator.said(packet);
        let way = format!("from {} to {}", self.sender(transit), self.node);
        let (effect, predicate) = match touch {
            Intervention::Dropped => (
                Loss::Intercepted.word().to_owned(),
                format!("dropped {message}, {said}, on its way {way}"),
            ),
            Intervention::Delivered => (
                "delivered by you".to_owned(),
                format!("delivered {message} {way} at once"),
            ),
            Intervention::Delayed(span) => (
                format!("{span} later"),
                format!("delayed {message} {way} by {span}"),
            ),
            Intervention::Held => (
                "held".to_owned(),
                format!("held {message} on its way {way}"),
            ),
            Intervention::Released => ("released".to_owned(), format!("released {message} {way}")),
            Intervention::Swapped(other) => (
                format!("swapped with {other}"),
                format!("swapped {message} {way} with message {other}, the next on its way there"),
            ),
            Intervention::Redirected(before) => {
                let before = self.name(*before);
                (
                    format!("was for {before}"),
                    format!("sent {message} {way} instead of {before}"),
                )
            }
            Intervention::Edited(before) => {
                let before = self.narrator.rumor(before);
                (
                    "changed by you".to_owned(),
                    format!("changed {message} {way}: it said {before}, and now says {said}"),
                )
            }
        };
        let tone = if *touch == Intervention::Dropped {
            Tone::Lost
        } else {
            Tone::Act
        };
        let wording = self.alone(&effect, Sentence::Deed(format!("{predicate}.")));
        self.received_packet(transit, packet, wording.toned(tone))
    }
}
