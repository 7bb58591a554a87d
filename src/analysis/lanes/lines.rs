//! The lines of messages: those that have ended, and those in flight.

use super::arrangement::{LANES_MAX, LaneOrder};
use super::{
    LaneOptions, LanePlace, LaneUse, Lanes, MessageLine, MessageOutcome, arrangement, lanes_between,
};
use crate::base::english::counted;
use crate::base::time::SimTime;
use crate::message::{Message, NodeId};
use crate::network::Flight;
use crate::node::Verdict;
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind, Transit};

/// Returns each node's priority for a lane of its own.
pub(super) fn claims(
    run: &Simulation,
    live: &Simulation,
    look: &LaneOptions<'_>,
    found: &LaneUse<'_>,
) -> Vec<arrangement::Claim> {
    let members = run.members();
    let count = members.len();
    let mut rank: Vec<u64> = (0..count as u64).collect();
    let mut need = rank.clone();
    match look.arrangement.order {
        LaneOrder::Created if count <= LANES_MAX => {}
        LaneOrder::Created => {
            // More messages mean a higher priority.
            let messages = found.messages.iter();
            need = messages.map(|messages| u64::MAX - messages).collect();
        }
        LaneOrder::Heard => {
            // Entries come latest first, so the last value written is the first time that the node heard it.
            let mut heard = vec![u64::MAX; count];
            for (number, entry) in live.journal().latest_first() {
                if let EventKind::Heard { message, .. } = &entry.what
                    && look.following == Some(message.key())
                    && let Some(place) = members.place(entry.node)
                {
                    heard[place] = number;
                }
            }
            rank = heard.clone();
            need = heard;
        }
        LaneOrder::Peers => {
            let peers = members.values().map(|member| member.node.peers().len());
            rank = peers.map(|peers| u64::MAX - peers as u64).collect();
            need.clone_from(&rank);
        }
        LaneOrder::Lag => {
            rank = (0..count)
                .map(|place| u64::MAX - u64::from((look.lag)(place)))
                .collect();
            need.clone_from(&rank);
        }
    }
    let selected = look.selected.and_then(|id| members.get(id));
    let peers = selected.map_or(&[][..], |member| member.node.peers());
    members
        .ids()
        .iter()
        .enumerate()
        .map(|(place, &id)| arrangement::Claim {
            id,
            rank: rank[place],
            need: need[place],
            is_near: look.selected == Some(id) || peers.binary_search(&id).is_ok(),
        })
        .collect()
}

/// Returns the transit, the outcome and the rumor of the message that an entry ends.
pub(super) fn ended(entry: &Entry) -> Option<(&Transit, MessageOutcome, Option<&Message>)> {
    match &entry.what {
        EventKind::Heard {
            transit,
            message,
            verdict,
            ..
        } => {
            let fate = match verdict {
                Verdict::New { .. } => MessageOutcome::News,
                Verdict::Stale { .. } | Verdict::Duplicate | Verdict::Forged { .. } => {
                    MessageOutcome::Repeat
                }
            };
            Some((transit, fate, Some(message)))
        }
        EventKind::Read(transit, said) if !said.rumors().is_empty() => {
            Some((transit, MessageOutcome::Repeat, None))
        }
        what => match what.undelivered() {
            Some((transit, said)) => Some((transit, MessageOutcome::Lost, said.rumor())),
            None => Some((what.arrival()?, MessageOutcome::Other, None)),
        },
    }
}

/// Returns the progress of a rumor in a sentence, as far as the diagram shows it; `None` if it shows nothing of it.
pub(crate) fn followed(lanes: &Lanes, rumor: u64) -> Option<String> {
    let (_, words) = lanes.rumors.iter().find(|(key, _)| *key == rumor)?;
    if lanes.every.0 > 1 {
        return Some(format!("{words}: only some of its messages are drawn."));
    }

    let is_it = |line: &&MessageLine| line.rumor == Some(rumor) && !line.is_to_come;
    let of = lanes.lines.iter().filter(is_it);
    let count = |fate| of.clone().filter(|line| line.fate == fate).count() as u64;
    Some(format!(
        "{words}: {} ({} news, {}, {} lost, {} in flight) {}.",
        counted(of.clone().count() as u64, "message"),
        count(MessageOutcome::News),
        counted(count(MessageOutcome::Repeat), "repeat"),
        count(MessageOutcome::Lost),
        count(MessageOutcome::InFlight),
        if lanes.every.1 > 1 {
            "drawn"
        } else {
            "in view"
        },
    ))
}

/// Returns the distance that a message had covered at an instant, in thousandths.
pub(super) fn distance_covered(transit: &Transit, at: SimTime) -> u32 {
    let whole = transit.arrives_at.since(transit.sent_at).as_micros();
    if whole == 0 || at >= transit.arrives_at {
        return 1_000;
    }
    u32::try_from(at.since(transit.sent_at).as_micros() * 1_000 / whole).unwrap_or(1_000)
}

pub(super) fn in_flight(
    flight: &Flight,
    now: SimTime,
    place_of: &dyn Fn(NodeId) -> LanePlace,
    among: &mut u64,
) -> Option<MessageLine> {
    let transit = Transit::of(flight);
    let (from, to) = lanes_between(transit.from, transit.to, place_of, among)?;
    let rumor = flight.packet.rumor().map(Message::key);
    // A held message does not move.
    let come = flight.progress_ppm(now) / 1_000;
    Some(MessageLine {
        number: transit.number,
        from,
        to,
        sent_at: transit.sent_at,
        landed_at: if flight.waits() {
            now.min(transit.arrives_at)
        } else {
            now
        },
        until: now,
        come,
        fate: MessageOutcome::InFlight,
        rumor,
        entry: None,
        is_to_come: false,
    })
}
