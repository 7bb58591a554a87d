//! An opened message: its fields, what each field meant to the receiver, what changed at the receiver, and which nodes it told.
//!
//! `runs/history/retracing.rs` replays the run to just before and just after the message's arrival. The modules in `view/` compare
//! these two states. They read the rule that the receiver applied, and its replies, from the trail that the replay records
//! (`simulation/trail.rs`).

use std::rc::Rc;

use crate::analysis::exchange::Target;
use crate::analysis::narration::Narrator;
use crate::analysis::news::News;
use crate::analysis::snapshot::Difference;
use crate::base::english::capital;
use crate::base::time::{Span, tenths};
use crate::command::{Command, MessageAction};
use crate::message::{NodeId, Packet, WireMessage};
use crate::network::Flight;
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::things::reach::Anchor;
use crate::runs::history::History;
use crate::simulation::journal::loss::Loss;
use crate::simulation::journal::{Entry, Transit};
use crate::simulation::{Simulation, Status};
use arrival::Arrival;

mod arrival;
mod fields;
#[cfg(test)]
mod tests;

/// The most fields and the most changes that are listed.
const LISTED_MAX: usize = 12;

/// The message to open, and the place of its panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Opening {
    pub number: u64,
    /// The numbers of all messages that its sender sent with the same content at once; empty if there are no others.
    pub copies: Vec<u64>,
    /// In CSS pixels of the window.
    pub anchor: Anchor,
}

/// A field of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    pub name: String,
    pub value: String,
    /// What it meant to the receiver; may be empty.
    pub meaning: String,
}

/// The content of the panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MessageView {
    pub number: u64,
    /// Sender and receiver: `Ada → Grace`.
    pub route: String,
    /// What has become of it: `arrived at 21.3 s`.
    pub fate: String,
    pub receiver: NodeId,
    pub fields: Vec<Field>,
    pub unlisted_field_count: usize,
    /// What the receiver did, or why it did nothing.
    pub sentences: Vec<String>,
    /// What it changed in the receiver, and the row of a single rumor even if that stayed.
    pub changes: Vec<Difference>,
    pub unlisted_change_count: usize,
    /// The rules that the receiver applied, or the lines of its script.
    pub rules: Vec<String>,
    /// The message as a person would write it, if it is a single rumor.
    pub wire: Option<WireMessage>,
    /// The exchange that it belongs to; `None` for a message from the user.
    pub exchange: Option<Target>,
    /// The news in it, if that is a single piece.
    pub news: Option<News>,
    /// The labels and actions of what can be done to it; empty unless it is in flight.
    pub interventions: Vec<(&'static str, Action)>,
    /// The numbers and the receivers of its [copies](Opening::copies).
    pub copies: Vec<(u64, Rc<str>)>,
}

/// The place where a run has the latest word on a message.
#[derive(Clone, Copy)]
enum Whereabouts<'a> {
    InFlight(&'a Flight),
    /// The entry of its arrival or its loss, with that entry's number.
    Logged(u64, &'a Entry, &'a Transit),
}

impl<'a> Whereabouts<'a> {
    fn of(run: &'a Simulation, message: u64) -> Option<Self> {
        if let Some((_, flight)) = run.network().find(message) {
            return Some(Self::InFlight(flight));
        }

        run.journal().latest_first().find_map(|(number, entry)| {
            let transit = entry.what.transit()?;
            (transit.number == message).then_some(Self::Logged(number, entry, transit))
        })
    }

    fn transit(self) -> Transit {
        match self {
            Self::InFlight(flight) => Transit::of(flight),
            Self::Logged(.., transit) => *transit,
        }
    }
}

impl MessageView {
    /// Returns a message as the current run knows it now; `None` if it is neither in flight nor in the log.
    pub(crate) fn of(history: &History, opening: &Opening) -> Option<Self> {
        let run = history.simulation();
        let whereabouts = Whereabouts::of(run, opening.number)?;
        let transit = whereabouts.transit();

        let mut view = match whereabouts {
            Whereabouts::InFlight(flight) => Self::in_flight(run, flight),
            Whereabouts::Logged(number, entry, _) if entry.what.arrival().is_some() => {
                let [before, after] = history.around_entry(number, entry.at)?;
                Self::arrived(&Arrival::of(&before, &after, transit)?)
            }
            Whereabouts::Logged(_, entry, _) => Self::undelivered(run, entry, transit)?,
        };

        let copy = |&number: &u64| {
            let receiver = Whereabouts::of(run, number)?.transit().to;
            Some((number, run.directory().label(receiver)))
        };
        view.copies = opening
            .copies
            .iter()
            .take(LISTED_MAX)
            .filter_map(copy)
            .collect();
        view.unlisted_field_count = view.fields.len().saturating_sub(LISTED_MAX);
        view.unlisted_change_count = view.changes.len().saturating_sub(LISTED_MAX);
        view.fields.truncate(LISTED_MAX);
        view.changes.truncate(LISTED_MAX);
        Some(view)
    }

    /// Returns a message that nobody has read.
    fn unread(run: &Simulation, transit: Transit, packet: &Packet, fate: String) -> Self {
        let sender = transit.from.map_or("You".to_owned(), |id| name(run, id));
        let number = transit.number;
        let sent_at = transit.sent_at;

        Self {
            number,
            route: format!("{sender} → {}", name(run, transit.to)),
            fate,
            receiver: transit.to,
            fields: fields::of(run, transit, packet, None),
            unlisted_field_count: 0,
            sentences: Vec::new(),
            changes: Vec::new(),
            unlisted_change_count: 0,
            rules: Vec::new(),
            wire: packet.rumor().map(|rumor| run.directory().write_out(rumor)),
            exchange: transit.from.map(|_| Target::Message { number, sent_at }),
            news: News::in_packet(packet),
            interventions: Vec::new(),
            copies: Vec::new(),
        }
    }

    fn in_flight(run: &Simulation, flight: &Flight) -> Self {
        let receiver = name(run, flight.to);
        let status = run.members().get(flight.to).map(|member| member.status);
        let (fate, state) = if flight.is_held() {
            ("held", "It is held.".to_owned())
        } else if flight.waits() && status == Some(Status::Frozen) {
            ("waits", format!("It waits, because {receiver} is frozen."))
        } else if flight.waits() {
            ("in line", format!("It waits for its turn at {receiver}."))
        } else {
            (
                "in flight",
                format!("It is due at {}.", tenths(flight.arrives_at)),
            )
        };

        let view = Self::unread(run, Transit::of(flight), &flight.packet, fate.to_owned());
        let sent = format!(
            "Message {} was sent at {}.",
            flight.number,
            tenths(flight.sent_at)
        );
        Self {
            sentences: vec![sent, state],
            interventions: interventions(flight, view.wire.as_ref()),
            ..view
        }
    }

    fn undelivered(run: &Simulation, entry: &Entry, transit: Transit) -> Option<Self> {
        // A message that waited for a node is lost when that node ends, without an entry of its own.
        let (fate, sentence) = match entry.what.loss() {
            Some(loss) => (
                format!("{} at {}", loss.word(), tenths(entry.at)),
                capital(&Narrator::of(run).sentence(entry)),
            ),
            None => (
                Loss::Dead.word().to_owned(),
                format!("{} stopped before reading it.", name(run, transit.to)),
            ),
        };

        Some(Self {
            sentences: vec![sentence],
            ..Self::unread(run, transit, &entry.what.said()?, fate)
        })
    }

    fn arrived(arrival: &Arrival<'_>) -> Self {
        let run = arrival.after;
        let transit = arrival.transit;
        let packet = &arrival.packet;
        let fate = format!("arrived at {}", tenths(run.now()));

        Self {
            fields: fields::of(run, transit, packet, Some(arrival)),
            sentences: arrival.sentences(),
            changes: arrival.changes(),
            rules: arrival.rules(),
            ..Self::unread(run, transit, packet, fate)
        }
    }
}

fn name(run: &Simulation, node: NodeId) -> String {
    capital(&run.directory().label(node))
}

/// Returns what can be done to a message in flight, except to redirect it.
fn interventions(flight: &Flight, wire: Option<&WireMessage>) -> Vec<(&'static str, Action)> {
    let number = flight.number;
    let hold_or_release = if flight.is_held() {
        ("Release", MessageAction::Release)
    } else {
        ("Hold", MessageAction::Hold)
    };
    let commands = [
        ("Drop", MessageAction::Drop),
        ("Deliver now", MessageAction::Deliver),
        ("Delay 500 ms", MessageAction::Delay(Span::from_millis(500))),
        hold_or_release,
        ("Duplicate", MessageAction::Duplicate),
        ("Swap with the next", MessageAction::Swap),
    ];
    let commands = commands.map(|(label, action)| (label, Command::message(number, action).into()));

    let edit =
        wire.map(|wire| BarAction::Fill(format!("watercooler message {number} edit {wire}")));
    let edit = edit.map(|action| ("Edit…", Action::Bar(action)));
    commands.into_iter().chain(edit).collect()
}
