//! A log entry in words: the parts of its row and its sentence, written side by side so that they agree.

use std::rc::Rc;

use super::{Narrator, Tone, names};
use crate::base::english::{capital, counted};
use crate::base::text::printable;
use crate::base::time::{SimTime, seconds};
use crate::command::Command;
use crate::message::{BookId, Kind, Liveness, Message, NodeId, Packet, Place};
use crate::protocol::{Memory, Reason};
use crate::simulation::journal::{Entry, EventKind, NOBODY, ScheduleAction, ScheduleResult};

mod messages;

/// A sentence, and how it begins.
#[derive(Clone, Debug)]
pub(crate) enum Sentence {
    /// With a name, which keeps its case.
    Named(String),
    /// With another word, which is in lower case here.
    Plain(String),
    /// With the source of a command, which is the user unless [said otherwise](Self::by). This is what follows.
    Deed(String),
}

impl Sentence {
    /// Returns it on its own.
    pub(crate) fn whole(self) -> String {
        match self {
            Self::Named(text) => text,
            Self::Plain(text) => capital(&text),
            Self::Deed(text) => format!("You {text}"),
        }
    }

    /// Returns it with its time first: `At 1.200 s ada was frozen.`
    pub(crate) fn timed(&self, at: SimTime) -> String {
        format!("At {}", self.after(&seconds(at)))
    }

    /// Returns it after some other words.
    pub(crate) fn after(&self, words: &str) -> String {
        match self {
            Self::Named(text) | Self::Plain(text) => format!("{words} {text}"),
            Self::Deed(text) => format!("{words} you {text}"),
        }
    }

    /// Returns it with another source of its command, if it has one.
    pub(crate) fn by(self, source: &str) -> Self {
        match self {
            Self::Deed(text) => Self::Plain(format!("{} {text}", source.to_lowercase())),
            other => other,
        }
    }

    /// Returns it with another sentence after it.
    pub(crate) fn followed_by(mut self, other: &str) -> Self {
        let (Self::Named(text) | Self::Plain(text) | Self::Deed(text)) = &mut self;
        text.push(' ');
        text.push_str(other);
        self
    }
}

/// The words for an entry.
#[derive(Clone, Debug)]
pub(crate) struct Wording {
    /// The sender, or the node it is about.
    pub from: Rc<str>,
    /// The receiver; empty if only one node is involved.
    pub to: Rc<str>,
    /// The content; may be empty.
    pub said: String,
    pub ttl: Option<u8>,
    /// The effect in a word or two.
    pub effect: String,
    /// What follows the effect where there is room, with its punctuation: `, was v1`.
    pub detail: String,
    /// What follows that if the node had to pass a rumor on: `, passed on to 2`.
    pub onward: String,
    pub tone: Tone,
    pub sentence: Sentence,
}

impl Wording {
    fn toned(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    fn saying(self, said: impl Into<String>) -> Self {
        Self {
            said: said.into(),
            ..self
        }
    }
}

/// Words the entries of one node.
#[derive(Clone, Copy)]
struct Writer<'a> {
    narrator: Narrator<'a>,
    id: NodeId,
    /// The node's name.
    node: &'a Rc<str>,
}

impl Narrator<'_> {
    /// Returns the words for an entry.
    pub(crate) fn wording(self, entry: &Entry) -> Wording {
        let node = &self.directory.label(entry.node);
        Writer {
            narrator: self,
            id: entry.node,
            node,
        }
        .entry(&entry.what)
    }
}

impl Writer<'_> {
    fn entry(self, what: &EventKind) -> Wording {
        match what {
            EventKind::Heard {
                transit,
                message,
                verdict,
                onward,
                learned,
            } => self.heard(transit, message, *verdict, onward, *learned),
            EventKind::Gossiped { message, to } => self.gossiped(message, to),
            EventKind::Asked { introducer } => self.asked(*introducer),
            EventKind::Answered {
                transit,
                peers,
                books,
            } => self.answered(transit, *peers, *books),
            EventKind::Introduced { transit, learned } => self.introduced(transit, learned),
            EventKind::Stopped(message) => self.stopped(message),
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
            } => self.ended(what, transit, packet),
            EventKind::Touched(transit, packet, touch) => self.intercepted(transit, packet, touch),
            EventKind::Scheduled(action) => self.scheduled(action),
            EventKind::Commanded(line) => self.commanded(
                "you",
                &line.command,
                "done",
                format!("you {}.", line.command.past_tense()),
            ),
            EventKind::Picked { book, version } => self.picked(*book, *version),
            EventKind::Linked(peer) => self.to(
                *peer,
                "linked",
                &format!("made {} a peer", self.name(*peer)),
            ),
            EventKind::Unlinked(peer) => self.to(
                *peer,
                "unlinked",
                &format!("forgot {} as a peer", self.name(*peer)),
            ),
            EventKind::Noted { text, place } => self.noted(text, *place),
            EventKind::Believes { about, is, because } => self.believes(*about, *is, *because),
            EventKind::Created => self.did(
                "created",
                &format!(
                    "joined on port {}",
                    self.narrator.directory.address(self.id).1
                ),
            ),
            EventKind::Killed { waiting } => {
                self.did("killed", &format!("was killed{}", lost_with_it(*waiting)))
            }
            EventKind::Left { waiting, .. } => self.did(
                "left for good",
                &format!("left for good{}", lost_with_it(*waiting)),
            ),
            EventKind::Restarted { memory } => self.restarted(*memory),
            EventKind::Frozen => self.did("frozen", "was frozen"),
            EventKind::Thawed { waiting: 0 } => self.did("thawed", "was thawed"),
            EventKind::Thawed { waiting } => self.did(
                "thawed",
                &format!(
                    "was thawed, with {} to catch up on",
                    counted((*waiting).into(), "message")
                ),
            ),
        }
    }

    fn name(self, id: NodeId) -> Rc<str> {
        self.narrator.directory.label(id)
    }

    /// Returns the words for an event that involves only this node.
    fn alone(self, effect: &str, sentence: Sentence) -> Wording {
        Wording {
            from: Rc::clone(self.node),
            to: Rc::from(""),
            said: String::new(),
            ttl: None,
            effect: effect.to_owned(),
            detail: String::new(),
            onward: String::new(),
            tone: Tone::Act,
            sentence,
        }
    }

    /// The same, with a sentence of which the node is the subject.
    fn did(self, effect: &str, predicate: &str) -> Wording {
        self.alone(
            effect,
            Sentence::Named(format!("{} {predicate}.", self.node)),
        )
    }

    /// Returns the words for something that the node did to another.
    fn to(self, other: NodeId, effect: &str, predicate: &str) -> Wording {
        Wording {
            to: self.name(other),
            ..self.did(effect, predicate)
        }
    }

    /// Returns the words for something that the node did with a rumor.
    fn with_rumor(self, message: &Message, effect: &str, predicate: &str) -> Wording {
        let said = self.narrator.brief(&Packet::Rumor(Kind::RUMOR, *message));
        Wording {
            said,
            ttl: Some(message.ttl),
            ..self.did(effect, predicate)
        }
    }

    fn gossiped(self, message: &Message, to: &[NodeId]) -> Wording {
        let told = names(self.narrator.directory, to);
        let title = self.narrator.directory.title(message.book);
        let predicate = if to.is_empty() {
            format!("had nobody to tell about {title}")
        } else if message.origin != self.id {
            format!("lied to {told}: {}", self.narrator.rumor(message))
        } else {
            format!(
                "sent {told} its favourite, {title} (version {})",
                message.version
            )
        };
        let effect = format!("told {}", counted(to.len() as u64, "peer"));
        self.with_rumor(message, &effect, &predicate)
            .toned(Tone::Said)
    }

    fn asked(self, introducer: NodeId) -> Wording {
        let predicate = format!("asked {} for peers", self.name(introducer));
        self.to(introducer, "asked", &predicate)
            .saying("GET /peers")
            .toned(Tone::Said)
    }

    fn stopped(self, message: &Message) -> Wording {
        let (effect, predicate) = if message.book == BookId::GONE {
            (
                "forgot the deletion",
                format!(
                    "forgot that the favourite of {} was deleted",
                    self.name(message.origin)
                ),
            )
        } else {
            (
                "stopped telling it",
                format!("stopped telling about {}", self.narrator.rumor(message)),
            )
        };
        self.with_rumor(message, effect, &predicate)
            .toned(Tone::Old)
    }

    fn picked(self, book: BookId, version: u64) -> Wording {
        let title = self.narrator.directory.title(book);
        let predicate = format!("has a new favourite, {title} (version {version})");
        self.did("new favourite", &predicate)
            .saying(format!("{title} @ v{version}"))
    }

    /// Returns the words for a command of the user or of a schedule, on this node if there is one.
    fn commanded(self, by: &str, command: &Command, effect: &str, sentence: String) -> Wording {
        Wording {
            from: Rc::from(by),
            to: if self.id == NOBODY {
                Rc::from("")
            } else {
                Rc::clone(self.node)
            },
            ..self
                .alone(effect, Sentence::Plain(sentence))
                .saying(command.to_string())
        }
    }

    fn scheduled(self, action: &ScheduleAction) -> Wording {
        let by = format!("schedule {}", action.schedule);
        let line = &action.line.command;
        let (effect, predicate) = match &action.how {
            ScheduleResult::Done => ("done", line.past_tense()),
            ScheduleResult::Undone => ("undone", format!("undid: {line}")),
            ScheduleResult::Refused(why) => ("no effect", format!("had no effect: {line}; {why}")),
        };
        self.commanded(&by, line, effect, format!("{by} {predicate}."))
    }

    fn noted(self, text: &str, place: Option<Place>) -> Wording {
        let node = self.node;
        let text = printable(text);
        let Some(place) = place else {
            return self
                .alone("printed", Sentence::Named(format!("{node} says: {text}")))
                .saying(text);
        };
        let stop = if text.ends_with('?') { "" } else { "." };
        let sentence = format!(
            "{node}'s protocol stopped at an error in line {}: {text}{stop}",
            place.line
        );
        self.alone("error", Sentence::Named(sentence))
            .saying(place.to_string())
            .toned(Tone::Lost)
    }

    fn believes(self, about: NodeId, is: Liveness, because: Reason) -> Wording {
        let whom = self.name(about);
        let (thinks, effect, tone) = match is {
            Liveness::Alive => (
                format!("thinks {whom} is alive"),
                "thought alive",
                Tone::Said,
            ),
            Liveness::Suspect => (
                format!("suspects that {whom} is dead"),
                "suspected",
                Tone::Lost,
            ),
            Liveness::Dead => (format!("thinks {whom} is dead"), "thought dead", Tone::Lost),
        };
        let why = match because {
            Reason::Given => "it was told so at the start".to_owned(),
            Reason::Word => format!("it heard from {whom}"),
            Reason::Silence => "it got no answer".to_owned(),
            Reason::Answer => "its script says so".to_owned(),
            Reason::Told(by) => format!("{} said so", self.name(by)),
        };
        self.did(effect, &format!("{thinks}: {why}"))
            .saying(&*whom)
            .toned(tone)
    }

    fn restarted(self, memory: Memory) -> Wording {
        let (effect, knowing) = match memory {
            Memory::Books => ("restarted", "with its books"),
            Memory::Blank => ("restarted blank", "without table and peers"),
            Memory::Amnesia => (
                "restarted with amnesia",
                "knowing nothing, not even how many favourites it has had",
            ),
        };
        self.did(effect, &format!("came back, {knowing}"))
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
