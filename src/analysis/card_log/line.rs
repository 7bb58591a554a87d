//! A line of the log on a card: something that the node has sent, received or decided.

use super::sent::{Burst, Content};
use crate::analysis::narration::{Narrator, Tone, Wording};
use crate::base::english::listed;
use crate::base::time::{SimTime, seconds};
use crate::message::{BookId, Message, NodeId};
use crate::protocol::{KnownBook, Reason, Source, Verdict};
use crate::simulation::Simulation;
use crate::simulation::journal::note::Note;
use crate::simulation::journal::{Entry, EventKind};

/// The most receivers that a line names.
const NAMED_MAX: usize = 2;
/// The outcome of a new message with nothing new in it.
pub(super) const NO_NEWS: &str = "no news";
/// The outcome of messages that a node sent. It does not learn what becomes of them.
const SENT: &str = "sent";

/// A line of the log on a card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogLine {
    /// The number of its entry. That of an outgoing line is in the receiver's log.
    pub number: u64,
    /// The numbers of the messages that it stands for; empty if it is about none.
    pub messages: Vec<u64>,
    pub at: SimTime,
    /// The node is the sender.
    pub is_outgoing: bool,
    /// The other end; empty if the event involves only this node.
    pub partner: String,
    /// The book, the kind of message, or the event; may be empty.
    pub content: String,
    /// A word or two; may be empty.
    pub outcome: String,
    pub tone: Tone,
    /// A script has printed it.
    pub is_print: bool,
    /// The event in full, with its exact time.
    pub sentence: String,
    /// What only the network knows about its messages, in a word or two, such as "lost". A card does not show it.
    pub fate: Option<String>,
}

impl LogLine {
    /// The number of a line that has no entry. No run gets that far.
    pub(super) const FROM_TABLE: u64 = 1 << 52;

    /// Returns the line for the arrival of a book in a node's table.
    pub(super) fn of_row(run: &Simulation, node: NodeId, row: &KnownBook) -> Self {
        let partner = match row.source {
            Source::Node(teller) => name_of(run, teller),
            Source::Hand => "you".to_owned(),
        };
        let content = title_of(run, row.book);
        Self {
            number: Self::FROM_TABLE,
            messages: Vec::new(),
            at: row.heard_at,
            is_outgoing: false,
            sentence: format!(
                "At {} {} heard of {content} from {partner}. The message is no longer kept.",
                seconds(row.heard_at),
                name_of(run, node)
            ),
            partner,
            content,
            outcome: "new".to_owned(),
            tone: Tone::New,
            is_print: false,
            fate: None,
        }
    }

    /// Returns a number that no other line of its log has. One entry can have an incoming and an outgoing line.
    pub(crate) fn id(&self) -> u64 {
        Self::id_of_entry(self.number) + u64::from(self.is_outgoing)
    }

    /// Returns the id of the incoming line for the entry with this number.
    pub(super) fn id_of_entry(number: u64) -> u64 {
        number * 2
    }

    /// Returns the line for messages that a node sent together.
    pub(super) fn sent(run: &Simulation, node: NodeId, burst: &Burst<'_>) -> Self {
        let narrator = Narrator::of(run);
        let sender = name_of(run, node);
        let receivers: Vec<String> = burst.to.iter().map(|&id| name_of(run, id)).collect();
        let content = match burst.content {
            Content::Packet(packet) => narrator.gist(packet),
            Content::Outline(outline, rumor) => narrator.outlined(outline, rumor),
        };
        Self {
            number: burst.number,
            messages: burst.messages.clone(),
            at: burst.at,
            is_outgoing: true,
            is_print: false,
            partner: short_list(&receivers),
            outcome: SENT.to_owned(),
            fate: fate_of(burst),
            tone: Tone::Said,
            sentence: format!(
                "At {} {sender} sent {}: {content}.",
                seconds(burst.at),
                listed(&receivers)
            ),
            content,
        }
    }

    /// Returns the line for an entry, as the entry's own node sees it.
    pub(super) fn logged(run: &Simulation, number: u64, entry: &Entry) -> Self {
        let wording = Narrator::of(run).wording(entry);
        let mut content = content_of_entry(run, entry, &wording);
        let (mut outcome, tone) = outcome_of_entry(run, number, entry, &wording);
        let fate = entry.what.is_unnoticed().then(|| outcome.clone());
        // A line without content shows its outcome in the content's column.
        if content.is_empty() {
            content = std::mem::take(&mut outcome);
        }

        let mut sentence = wording.sentence.timed(entry.at);
        if let Some(Note::Objection(incarnation)) = run.journal().note(number) {
            content = "I am doubted".to_owned();
            sentence += &format!(" It objects, and raises its incarnation to {incarnation}.");
        }

        let has_sender = entry.what.transit().is_some() || entry.what.line().is_some();
        Self {
            number,
            messages: Vec::from_iter(entry.what.transit().map(|transit| transit.number)),
            at: entry.at,
            is_outgoing: false,
            fate,
            is_print: matches!(entry.what, EventKind::Noted { place: None, .. }),
            partner: if has_sender {
                wording.from.to_string()
            } else {
                String::new()
            },
            content,
            outcome,
            tone,
            sentence,
        }
    }
}

fn name_of(run: &Simulation, node: NodeId) -> String {
    run.directory().label(node).to_string()
}

fn title_of(run: &Simulation, book: BookId) -> String {
    run.directory().title(book).to_string()
}

/// Returns a list of names that fits a line: `ada, grace`, or `ada +2` if there are more than [`NAMED_MAX`].
fn short_list(names: &[String]) -> String {
    if names.len() <= NAMED_MAX {
        names.join(", ")
    } else {
        format!("{} +{}", names[0], names.len() - 1)
    }
}

/// Returns the subject of an entry in a few words: a book, a node, a kind of message, or the event. It may be empty.
fn content_of_entry(run: &Simulation, entry: &Entry, wording: &Wording) -> String {
    match &entry.what {
        EventKind::Gossiped { message, .. }
        | EventKind::Heard { message, .. }
        | EventKind::Stopped(message) => title_of(run, message.book),
        EventKind::Picked { book, .. } => title_of(run, *book),
        EventKind::Linked(peer) | EventKind::Unlinked(peer) => name_of(run, *peer),
        EventKind::Believes { about, because, .. } => {
            let evidence = match because {
                Reason::Silence => "no word from",
                Reason::Word => "word from",
                Reason::Given | Reason::Told(_) => "news of",
                Reason::Answer => "its answer:",
            };
            format!("{evidence} {}", name_of(run, *about))
        }
        kind => match kind.said() {
            Some(packet) => Narrator::of(run).gist(&packet),
            None => wording.said.clone(),
        },
    }
}

/// Returns the outcome of an entry in a word or two, with its tone, for cards and inspector alike.
pub(crate) fn outcome_of_entry(
    run: &Simulation,
    number: u64,
    entry: &Entry,
    wording: &Wording,
) -> (String, Tone) {
    let word = match (&entry.what, run.journal().note(number)) {
        (EventKind::Gossiped { to, .. }, _) if to.is_empty() => "not sent",
        (EventKind::Gossiped { .. } | EventKind::Asked { .. }, _) => SENT,
        (
            EventKind::Heard {
                message, verdict, ..
            },
            _,
        ) => return outcome_of_rumor(message, *verdict, wording),
        (EventKind::Introduced { learned, .. }, _) if learned.is_empty() => {
            return ("nobody new".to_owned(), Tone::Old);
        }
        (
            EventKind::Picked {
                book: BookId::GONE, ..
            },
            _,
        ) => "its own book",
        (EventKind::Waits(..), _) => "had to wait",
        (EventKind::Believes { is, .. }, _) => is.word(),
        (EventKind::Read(..), Some(Note::Guess(guess))) => {
            return (format!("now {guess:.1}"), Tone::New);
        }
        (EventKind::Read(..), Some(Note::Objection(_))) => {
            return ("objects".to_owned(), Tone::New);
        }
        (EventKind::Read(..), Some(Note::Merged(size))) => {
            return (
                size.map_or("merged".to_owned(), |books| format!("now {books}")),
                Tone::New,
            );
        }
        (EventKind::Read(_, packet), _) if packet.rumors().is_empty() => "",
        (EventKind::Read(..), _) => NO_NEWS,
        _ => &wording.effect,
    };
    (word.to_owned(), wording.tone)
}

/// Returns in a word or two what a node made of a rumor that it heard.
fn outcome_of_rumor(rumor: &Message, verdict: Verdict, wording: &Wording) -> (String, Tone) {
    let version = rumor.version;
    let words = match verdict {
        Verdict::New {
            before: Some(before),
        } if before > version => return (format!("back to v{version}"), Tone::Lost),
        Verdict::Stale { known } if known > version => &format!("old: v{version}, has v{known}"),
        // Only a node that does not correct lies, or a script, refuses a higher version.
        Verdict::Stale { known } if known < version => "ignored",
        Verdict::Stale { .. } => NO_NEWS,
        Verdict::Duplicate => "duplicate",
        Verdict::New { .. } | Verdict::Forged { .. } => &wording.effect,
    };
    (words.to_owned(), wording.tone)
}

/// Returns how some of the messages that were sent together were lost; `None` if none was.
pub(super) fn fate_of(burst: &Burst<'_>) -> Option<String> {
    let first = burst.losses.first()?;
    let are_alike = burst.losses.iter().all(|loss| loss == first);
    let word = if are_alike {
        first.word()
    } else {
        "not delivered"
    };

    Some(if burst.losses.len() < burst.to.len() {
        format!("{} of {} {word}", burst.losses.len(), burst.to.len())
    } else {
        word.to_owned()
    })
}
