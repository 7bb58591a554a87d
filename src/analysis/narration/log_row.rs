//! A log entry in words: the columns of its row and the whole sentence, written side by side so that they agree.

use std::rc::Rc;

use super::{Narrator, names, past_tense};
use crate::base::english::{capital, counted};
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::journal::{Entry, EventKind, Intervention, NOBODY, ScheduleResult, Transit};
use crate::message::{BookId, Kind, Liveness, Message, NodeId, Packet};
use crate::protocol::{Forwarding, Memory, Reason, Verdict, kind};

/// The kind of an event, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// News.
    New,
    /// Nothing new.
    Old,
    /// A message or a question.
    Said,
    /// A loss.
    Lost,
    /// Something done to a node.
    Act,
}

impl Tone {
    /// Returns its name in CSS.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::New => "new",
            Self::Old => "old",
            Self::Said => "said",
            Self::Lost => "lost",
            Self::Act => "act",
        }
    }
}

/// A row of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogRow {
    /// The number of the entry.
    pub number: u64,
    /// Its time.
    pub at: SimTime,
    /// The sender, or the node it is about.
    pub from: Rc<str>,
    /// The receiver; empty if only one node is involved.
    pub to: Rc<str>,
    /// The node that a click selects.
    pub node: NodeId,
    /// The number of the message, if it is about one.
    pub message: Option<u64>,
    /// The content: book and version, or the kind of message; empty if there is none.
    pub said: String,
    /// The TTL on arrival.
    pub ttl: Option<u8>,
    /// The effect.
    pub effect: String,
    /// The kind of event.
    pub tone: Tone,
    /// The complete sentence.
    pub sentence: String,
}

impl LogRow {
    /// Returns the row in a few words, for the card of `node`: the other node, the content, and the first effect. There is no room for
    /// more.
    #[must_use]
    pub fn short(&self, node: &str) -> String {
        let other = match (&*self.from, &*self.to) {
            (from, to) if to == node => format!("{from}: "),
            (_, "") => String::new(),
            (_, to) => format!("to {to}: "),
        };
        let said = match self.said.rsplit_once(" @ v") {
            Some((title, _)) => format!("{title}, "),
            None if self.said.is_empty() => String::new(),
            None => format!("{}, ", self.said),
        };
        let effect = self.effect.split([',', ':']).next().unwrap_or_default();
        format!("{other}{said}{effect}")
    }

    fn toned(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }
}

impl Narrator<'_> {
    /// Returns a log entry in words, with its number.
    #[must_use]
    pub fn row(self, number: u64, entry: &Entry) -> LogRow {
        let label = |id| self.directory.label(id);
        let node = self.name(entry.node);
        let row = |from, to, said: &str, effect: &str, sentence| LogRow {
            number,
            at: entry.at,
            from,
            to,
            node: entry.node,
            message: entry.what.transit().map(|transit| transit.number),
            said: said.to_owned(),
            ttl: None,
            effect: effect.to_owned(),
            tone: Tone::Act,
            sentence,
        };
        // An event that involves only this node, with a content or without.
        let about_it = |said: &str, effect, sentence| {
            row(label(entry.node), Rc::from(""), said, effect, sentence)
        };
        let alone = |effect, sentence| about_it("", effect, sentence);
        // An event about a rumor, without another node.
        let of_rumor = |message: &Message, effect, sentence| LogRow {
            ttl: Some(message.ttl),
            said: self.brief(&Packet::Rumor(Kind::RUMOR, *message)),
            ..alone(effect, sentence)
        };
        // A message to the node.
        let from_of = |transit: &Transit| transit.from.map_or(Rc::from("you"), label);
        let sent = |transit: &Transit, packet: &Packet, effect: &str, sentence| LogRow {
            ttl: packet.rumor().map(|message| message.ttl),
            ..row(
                from_of(transit),
                label(entry.node),
                &self.brief(packet),
                effect,
                sentence,
            )
        };
        // An action of the user or of a schedule, on a node if there is one.
        let done_by = |by: Rc<str>, line: &str, how, sentence| {
            let to = if entry.node == NOBODY {
                Rc::from("")
            } else {
                label(entry.node)
            };
            row(by, to, line, how, sentence)
        };
        match &entry.what {
            EventKind::Heard {
                transit,
                message,
                verdict,
                onward,
                learned,
            } => {
                let sender = transit
                    .from
                    .map_or("You".to_owned(), |from| self.name(from));
                let (effect, tone, was) = self.verdict(&node, *verdict, message);
                let (further, went) = self.onward(onward);
                let mut sentence =
                    format!("{sender} told {node} about {}{was}", self.rumor(message));
                if *learned {
                    let origin = self.name(message.origin);
                    sentence.push_str(&format!("; {node} made {origin} a peer"));
                }
                if !went.is_empty() {
                    sentence.push_str(&format!("; {node} {went}"));
                }
                sentence.push('.');
                let packet = Packet::Rumor(Kind::RUMOR, *message);
                sent(transit, &packet, &(effect + &further), sentence).toned(tone)
            }
            EventKind::Gossiped { message, to } => {
                let told = names(self.directory, to);
                let title = self.directory.title(message.book);
                let sentence = if to.is_empty() {
                    format!("{node} had nobody to tell about {title}.")
                } else if message.origin != entry.node {
                    format!("{node} lied to {told}: {}.", self.rumor(message))
                } else {
                    let version = message.version;
                    format!("{node} told {told} its favourite, {title} (version {version}).")
                };
                let effect = format!("told {}", counted(to.len() as u64, "peer"));
                of_rumor(message, &effect, sentence).toned(Tone::Said)
            }
            EventKind::Asked { introducer } => {
                let whom = label(*introducer);
                let sentence = format!("{node} asked {whom} for peers.");
                row(label(entry.node), whom, "GET /peers", "asked", sentence).toned(Tone::Said)
            }
            EventKind::Answered {
                transit,
                peers,
                books,
            } => {
                let peers = counted(u64::from(*peers), "peer");
                let books = counted(u64::from(*books), "book");
                let (from, to) = (from_of(transit), label(entry.node));
                let sentence = format!("{node} told {from} of {peers} and {books}.");
                let effect = format!("answered: {peers}, {books}");
                row(from, to, "GET /peers", &effect, sentence).toned(Tone::Said)
            }
            EventKind::Introduced { transit, learned } => {
                let (from, to) = (from_of(transit), label(entry.node));
                let sentence = match &learned[..] {
                    [] => format!("{node} learned of no new peer from {from}."),
                    learned => {
                        let learned = names(self.directory, learned);
                        format!("{node} learned from {from} of {learned}.")
                    }
                };
                let effect = counted(learned.len() as u64, "new peer");
                row(from, to, "peers", &effect, sentence).toned(Tone::New)
            }
            EventKind::Stopped(message) if message.book == BookId::GONE => {
                let whose = self.name(message.origin);
                let sentence = format!("{node} forgot that the favourite of {whose} was deleted.");
                of_rumor(message, "forgot the deletion", sentence).toned(Tone::Old)
            }
            EventKind::Stopped(message) => {
                let sentence = format!("{node} stopped telling about {}.", self.rumor(message));
                of_rumor(message, "stopped telling it", sentence).toned(Tone::Old)
            }
            EventKind::Read(transit, packet)
            | EventKind::Unread(transit, packet)
            | EventKind::Waits(transit, packet)
            | EventKind::StandsInLine(transit, packet)
            | EventKind::Lost(transit, packet)
            | EventKind::Cut(transit, packet)
            | EventKind::Dead(transit, packet)
            | EventKind::Dropped(transit, packet)
            | EventKind::Crowded(transit, packet)
            | EventKind::Duplicated {
                transit,
                said: packet,
                ..
            } => {
                let (effect, tone, outcome) = self.outcome(&node, &entry.what, transit);
                let said = self.said(packet);
                // Names keep their case.
                let said = if kind(packet.kind()).says.starts_with("{}") {
                    said
                } else {
                    capital(&said)
                };
                let sentence = format!("{said} {outcome}.");
                sent(transit, packet, effect, sentence).toned(tone)
            }
            EventKind::Touched(transit, packet, touch) => {
                let (effect, sentence) = self.intercepted(&node, transit, packet, touch);
                let tone = match touch {
                    Intervention::Dropped => Tone::Lost,
                    _ => Tone::Act,
                };
                sent(transit, packet, &effect, sentence).toned(tone)
            }
            EventKind::Scheduled(scheduled) => {
                let (schedule, line) = (scheduled.schedule, &*scheduled.line.text);
                let (how, sentence) = match &scheduled.how {
                    ScheduleResult::Done => {
                        ("done", format!("Schedule {schedule} {}.", past_tense(line)))
                    }
                    ScheduleResult::Undone => {
                        ("undone", format!("Schedule {schedule} undid: {line}."))
                    }
                    ScheduleResult::Refused(why) => {
                        let sentence = format!("Schedule {schedule} had no effect: {line}; {why}.");
                        ("no effect", sentence)
                    }
                };
                let by = Rc::from(format!("schedule {schedule}"));
                done_by(by, line, how, sentence)
            }
            EventKind::Commanded(line) => {
                let sentence = format!("You {}.", past_tense(&line.text));
                done_by(Rc::from("you"), &line.text, "done", sentence)
            }
            EventKind::Picked { book, version } => {
                let title = self.directory.title(*book);
                let sentence = format!("{node} has a new favourite, {title} (version {version}).");
                about_it(&format!("{title} @ v{version}"), "new favourite", sentence)
            }
            EventKind::Linked(peer) => {
                let sentence = format!("{node} made {} a peer.", self.name(*peer));
                row(label(entry.node), label(*peer), "", "linked", sentence)
            }
            EventKind::Unlinked(peer) => {
                let sentence = format!("{node} forgot {} as a peer.", self.name(*peer));
                row(label(entry.node), label(*peer), "", "unlinked", sentence)
            }
            EventKind::Noted { text, place: None } => {
                let sentence = format!("{node} says: {}", printable(text));
                about_it(&printable(text), "printed", sentence)
            }
            EventKind::Noted {
                text,
                place: Some(place),
            } => {
                let sentence = format!(
                    "{node}'s protocol stopped at a mistake in line {}: {}{}",
                    place.line,
                    printable(text),
                    if text.ends_with('?') { "" } else { "." }
                );
                about_it(&place.to_string(), "mistake", sentence).toned(Tone::Lost)
            }
            EventKind::Believes { about, is, because } => {
                let whom = self.name(*about);
                let (thinks, effect, tone) = match is {
                    Liveness::Alive => ("thinks {} is alive", "thought alive", Tone::Said),
                    Liveness::Suspect => ("suspects that {} is dead", "suspected", Tone::Lost),
                    Liveness::Dead => ("thinks {} is dead", "thought dead", Tone::Lost),
                };
                let why = match because {
                    Reason::Given => "it was told so at the start".to_owned(),
                    Reason::Word => format!("it heard from {whom}"),
                    Reason::Silence => "it got no answer".to_owned(),
                    Reason::Told(by) => format!("{} said so", self.name(*by)),
                };
                let sentence = format!("{node} {}: {why}.", thinks.replace("{}", &whom));
                about_it(&whom, effect, sentence).toned(tone)
            }
            EventKind::Created => {
                let (_, port) = self.directory.address(entry.node);
                alone("created", format!("{node} joined on port {port}."))
            }
            EventKind::Killed { waiting } => {
                let with = lost_with_it(*waiting);
                alone("killed", format!("{node} was killed{with}."))
            }
            EventKind::Left { waiting, .. } => {
                let with = lost_with_it(*waiting);
                alone("left for good", format!("{node} left for good{with}."))
            }
            EventKind::Restarted { memory } => {
                let (word, knowing) = match memory {
                    Memory::Books => ("restarted", "with its books"),
                    Memory::Blank => ("restarted blank", "knowing nothing"),
                    Memory::Amnesia => (
                        "restarted with amnesia",
                        "knowing nothing, not even how many favourites it has had",
                    ),
                };
                alone(word, format!("{node} came back, {knowing}."))
            }
            EventKind::Frozen => alone("frozen", format!("{node} was frozen.")),
            EventKind::Thawed { waiting: 0 } => alone("thawed", format!("{node} was thawed.")),
            EventKind::Thawed { waiting } => {
                let waited = counted(u64::from(*waiting), "message");
                let sentence = format!("{node} was thawed, with {waited} to catch up on.");
                alone("thawed", sentence)
            }
        }
    }

    /// Returns the effect of a rumor on its receiver: in a word or two, and as the end of a sentence: `; ada already knew`.
    fn verdict(self, node: &str, verdict: Verdict, message: &Message) -> (String, Tone, String) {
        match verdict {
            Verdict::New { before: None } => {
                ("new".to_owned(), Tone::New, ": it was news".to_owned())
            }
            Verdict::New {
                before: Some(before),
            } => (
                format!("new, was v{before}"),
                Tone::New,
                format!(": it was newer than version {before}"),
            ),
            Verdict::Stale { known } if known == message.version => (
                "stale: known".to_owned(),
                Tone::Old,
                format!("; {node} already knew"),
            ),
            Verdict::Stale { known } => (
                format!("stale: has v{known}"),
                Tone::Old,
                format!("; {node} already knew version {known}"),
            ),
            Verdict::Duplicate => (
                "duplicate".to_owned(),
                Tone::Old,
                ": the same message had come before".to_owned(),
            ),
            Verdict::Forged { version } => (
                format!("forged, now v{version}"),
                Tone::Lost,
                format!(
                    ": that claimed to be its own favourite, so it moved on to version {version}"
                ),
            ),
        }
    }

    /// Returns the nodes that a rumor was passed on to: after the effect, `, passed on to 2`, and without a subject, `passed it on to
    /// grace and alan`. Both are empty if there is nothing to say.
    fn onward(self, onward: &Forwarding) -> (String, String) {
        match onward {
            Forwarding::Forwarded(to) => (
                format!(", passed on to {}", to.len()),
                format!("passed it on to {}", names(self.directory, to)),
            ),
            Forwarding::Expired => (
                ", expired".to_owned(),
                "could not pass it on: its TTL was used up".to_owned(),
            ),
            Forwarding::NobodyElse => (
                ", nobody else".to_owned(),
                "had nobody else to tell".to_owned(),
            ),
            Forwarding::Kept => Default::default(),
        }
    }

    /// Returns the outcome of a message that was not heard as a rumor: in a word or two, and as the end of a sentence.
    fn outcome(
        self,
        node: &str,
        what: &EventKind,
        transit: &Transit,
    ) -> (&'static str, Tone, String) {
        let sender = self.sender(transit);
        let from = format!("from {sender}");
        let on_its_way = format!("on its way from {sender} to {node}");
        match what {
            EventKind::Unread(..) => (
                "unread: another protocol",
                Tone::Lost,
                format!("{from} reached {node}, which runs another protocol and ignored it"),
            ),
            EventKind::Waits(..) => (
                "waits: frozen",
                Tone::Act,
                format!("{from} waits for {node}, which is frozen"),
            ),
            EventKind::StandsInLine(..) => (
                "in line: slow",
                Tone::Act,
                format!("{from} waits in line for {node}, which is slow"),
            ),
            EventKind::Lost(..) => ("lost", Tone::Lost, format!("was lost {on_its_way}")),
            EventKind::Cut(..) => ("cut off", Tone::Lost, format!("was cut off {on_its_way}")),
            EventKind::Dead(..) => (
                "undeliverable",
                Tone::Lost,
                format!("{from} could not be delivered to {node}"),
            ),
            EventKind::Dropped(..) => (
                "dropped",
                Tone::Lost,
                format!("{from} to {node} was dropped: too many messages were in flight"),
            ),
            EventKind::Crowded(..) => (
                "queue full",
                Tone::Lost,
                format!("{from} to {node} was dropped: the queue of their link was full"),
            ),
            EventKind::Duplicated { of, .. } => (
                "duplicated",
                Tone::Said,
                format!(
                    "was duplicated {on_its_way}: message {of} and message {}",
                    transit.number
                ),
            ),
            _ => ("read", Tone::Old, format!("{from} reached {node}")),
        }
    }

    /// Returns what the user did to a message for `node`: in a word or two, and as a sentence.
    fn intercepted(
        self,
        node: &str,
        transit: &Transit,
        packet: &Packet,
        touch: &Intervention,
    ) -> (String, String) {
        let message = format!("message {}", transit.number);
        let sender = self.sender(transit);
        let said = self.said(packet);
        match touch {
            Intervention::Dropped => (
                "dropped by you".to_owned(),
                format!("You dropped {message}, {said}, on its way from {sender} to {node}."),
            ),
            Intervention::Delivered => (
                "delivered by you".to_owned(),
                format!("You delivered {message} from {sender} to {node} at once."),
            ),
            Intervention::Delayed(span) => (
                format!("{span} later"),
                format!("You delayed {message} from {sender} to {node} by {span}."),
            ),
            Intervention::Held => (
                "held".to_owned(),
                format!("You held {message} on its way from {sender} to {node}."),
            ),
            Intervention::Released => (
                "released".to_owned(),
                format!("You released {message} from {sender} to {node}."),
            ),
            Intervention::Swapped(other) => (
                format!("swapped with {other}"),
                format!(
                    "You swapped {message} from {sender} to {node} with message {other}, the next on its way there."
                ),
            ),
            Intervention::Redirected(before) => {
                let before = self.name(*before);
                (
                    format!("was for {before}"),
                    format!("You sent {message} from {sender} to {node} instead of {before}."),
                )
            }
            Intervention::Edited(before) => (
                "changed by you".to_owned(),
                format!(
                    "You changed {message} from {sender} to {node}: it said {}, and now says {said}.",
                    self.rumor(before)
                ),
            ),
        }
    }
}

/// Returns the messages that were lost with a killed or removed node, to end a sentence; empty if none waited for it.
fn lost_with_it(waiting: u32) -> String {
    match waiting {
        0 => String::new(),
        _ => format!(
            ", losing {} that waited for it",
            counted(u64::from(waiting), "message")
        ),
    }
}
