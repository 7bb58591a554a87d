//! The past messages that a lesson's picture shows.

use super::short;
use crate::analysis::snapshot::Dot;
use crate::analysis::snapshot::titles::title_of;
use crate::base::english::grouped;
use crate::base::text::printable;
use crate::base::time::Span;
use crate::protocol::kind;
use crate::simulation::Simulation;
use crate::simulation::journal::EventKind;
use crate::teaching::lesson::presentation::PictureOptions;

/// The time for which a delivered message or a lost connection stays.
pub(super) const RECENT: Span = Span::from_micros(1_000_000);
/// The most past messages, and the most log entries that are searched for them.
const TRACES_MAX: usize = 60;
const SEARCHED_MAX: usize = 5_000;
/// The fraction of its way at which a delivered message is drawn, so that it does not cover its answer.
const DRAWN_AT: f64 = 0.3;

/// Returns the receiver and the content of a message that was just delivered by hand.
pub(super) fn delivered(run: &Simulation) -> Option<(usize, String)> {
    let entries = run.journal().latest_first().map(|(_, entry)| entry);
    let mut recent = entries.take_while(|entry| entry.at + RECENT >= run.now());
    recent.find_map(|entry| match &entry.what {
        EventKind::Heard {
            transit, message, ..
        } if transit.from.is_none() => {
            let title = short(&printable(run.directory().title(message.book)));
            let content = format!("{title}, version {}", grouped(message.version));
            Some((run.members().place(entry.node)?, content))
        }
        _ => None,
    })
}

/// Returns the lost and the recent messages that the lesson asks for, with their titles: the latest in each direction of a link.
pub(super) fn traces(
    run: &Simulation,
    show: &PictureOptions,
    is_shown: impl Fn(&Dot) -> bool,
) -> Vec<(Dot, String)> {
    let mut traces: Vec<(Dot, String)> = Vec::new();
    if !show.keeps_losses && !show.keeps_traffic {
        return traces;
    }
    let members = run.members();
    let entries = run.journal().latest_first().take(SEARCHED_MAX);
    let found = entries.filter_map(|(_, entry)| {
        let (transit, is_lost) = match &entry.what {
            EventKind::Lost(transit, _) | EventKind::Cut(transit, _) if show.keeps_losses => {
                (transit, true)
            }
            what if show.keeps_traffic && entry.at + RECENT > run.now() => (what.arrival()?, false),
            _ => return None,
        };
        let packet = entry.what.said()?;
        let dot = Dot {
            number: transit.number,
            from: members.place(transit.from?)?,
            to: members.place(transit.to)?,
            origin: packet.rumor().and_then(|it| members.place(it.origin)),
            mark: kind(packet.kind()).mark,
            progress: if is_lost {
                f64::from(transit.done_ppm) / 1e6
            } else {
                DRAWN_AT
            },
            is_lost,
            is_held: false,
            is_copy: false,
        };
        Some((dot, packet))
    });
    for (dot, packet) in found.filter(|(dot, _)| is_shown(dot)) {
        let is_covered = |(other, _): &(Dot, String)| (other.from, other.to) == (dot.from, dot.to);
        if traces.len() < TRACES_MAX && !traces.iter().any(is_covered) {
            traces.push((dot, title_of(run, &packet)));
        }
    }
    traces
}
