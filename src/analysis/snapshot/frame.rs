//! The moving part of the picture: messages at their current positions, and lost ones where they were lost.

use std::collections::BTreeSet;

use crate::analysis::news::News;
use crate::base::time::SimTime;
use crate::message::Packet;
use crate::network::Flight;
use crate::protocol::{PacketMark, kind};
use crate::simulation::Simulation;
use crate::simulation::journal::{EventKind, Intervention};

/// The approximate most messages in flight that are drawn; if there are more, a fixed share of them is.
const DOTS_MAX: usize = 2_500;
/// The same while news is followed: for the messages that carry it, which must not hide the nodes, and for the others.
const FOLLOWED_MAX: usize = 400;
const OTHERS_MAX: usize = 6;

/// A message in the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Dot {
    /// Its number.
    pub number: u64,
    /// The index of its sender.
    pub from: usize,
    /// The index of its receiver.
    pub to: usize,
    /// The index of the node whose news it carries.
    pub origin: Option<usize>,
    /// Its shape.
    pub mark: PacketMark,
    /// The distance it has covered, 0 to 1.
    pub progress: f64,
    /// It was lost there.
    pub is_lost: bool,
    /// It is held there.
    pub is_held: bool,
    /// It is a second copy.
    pub is_copy: bool,
}

/// The moving part of the picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Frame {
    /// The instant.
    pub now: SimTime,
    /// The messages to draw: first the lost ones, then those in flight, at most `DOTS_MAX` of each.
    pub dots: Vec<Dot>,
}

impl Frame {
    /// Leaves out the messages of the protocol for news that will tell their receivers nothing new.
    pub(crate) fn hide_idle_news(&mut self, run: &Simulation) {
        let brings_news = |flight: &Flight| {
            let known = |origin| run.members().get(flight.to)?.node.known_version(origin);
            flight
                .packet
                .rumors()
                .iter()
                .any(|rumor| known(rumor.origin) < Some(rumor.version))
        };
        let flights = run.network().flights_unsorted();
        let idle = flights
            .filter(|flight| flight.packet.kind().is_of_dissemination() && !brings_news(flight));
        let idle = BTreeSet::from_iter(idle.map(|flight| flight.number));
        self.dots
            .retain(|dot| dot.is_held || !idle.contains(&dot.number));
    }

    /// Keeps the messages on cut links away from their receivers. The network ends those that a cut has overtaken only when they are due.
    pub(crate) fn stop_at_cuts(&mut self, run: &Simulation) {
        /// The farthest that a message gets which is sent into a cut.
        const PROGRESS_MAX: f64 = 0.75;

        let links = &run.network().links;
        if links.is_whole() {
            return;
        }
        let ids = run.members().ids();
        for dot in &mut self.dots {
            let waits_at_port = dot.progress >= 1.0 && !dot.is_lost;
            if !waits_at_port && links.is_cut(ids[dot.from], ids[dot.to]) {
                dot.progress = dot.progress.min(PROGRESS_MAX);
            }
        }
    }
}

/// Selects messages when there are too many. When their number grows, some disappear, but none that was hidden appears.
struct FrameShare(u64);

impl FrameShare {
    fn of(in_flight: usize) -> Self {
        Self::at_most(DOTS_MAX, in_flight)
    }

    fn at_most(most: usize, in_flight: usize) -> Self {
        let all = in_flight.max(1) as u128;
        let share = ((most as u128) << 64) / all;
        Self(u64::try_from(share).unwrap_or(u64::MAX))
    }

    /// Returns whether a message is selected. The golden ratio spreads consecutive numbers evenly.
    fn has(&self, number: u64) -> bool {
        number.wrapping_mul(0x9e37_79b9_7f4a_7c15) <= self.0
    }
}

/// Returns the moving part of the picture: the messages in flight, and those that were lost since `lost_since`.
pub(crate) fn frame(simulation: &Simulation, lost_since: SimTime) -> Frame {
    frame_following(simulation, lost_since, None)
}

/// Returns the same while news may be followed. Then only the messages that carry it have an origin, and few of the others are drawn.
pub(crate) fn frame_following(
    simulation: &Simulation,
    lost_since: SimTime,
    followed: Option<News>,
) -> Frame {
    let now = simulation.now();
    let members = simulation.members();
    let origin = |packet: &Packet| match followed {
        Some(news) => news.is_in(packet).then(|| members.place(news.origin))?,
        // A packet of several rumors has no single origin.
        None => members.place(packet.rumor()?.origin),
    };
    let in_flight = simulation.network().in_flight();
    let share = if followed.is_some() {
        FrameShare::at_most(OTHERS_MAX, in_flight)
    } else {
        FrameShare::of(in_flight)
    };
    let is_drawn = |number: u64, packet: &Packet| {
        share.has(number) || followed.is_some_and(|news| news.is_in(packet))
    };
    let flying = simulation
        .network()
        .flights_unsorted()
        .filter(|flight| is_drawn(flight.number, &flight.packet))
        .filter_map(|flight| {
            Some(Dot {
                number: flight.number,
                from: members.place(flight.from?)?,
                to: members.place(flight.to)?,
                origin: origin(&flight.packet),
                mark: kind(flight.packet.kind()).mark,
                progress: f64::from(flight.progress_ppm(now)) / 1e6,
                is_lost: false,
                is_held: flight.is_held(),
                is_copy: flight.is_copy,
            })
        });
    let recent = simulation.journal().latest_first().map(|(_, entry)| entry);
    // A busy room logs tens of thousands of entries in that time.
    let tally = simulation.network().tally();
    let has_losses = tally.lost + tally.cut + tally.dropped > 0;
    let lost = recent
        .take_while(|entry| has_losses && entry.at > lost_since)
        .filter_map(|entry| match &entry.what {
            EventKind::Lost(transit, said)
            | EventKind::Cut(transit, said)
            | EventKind::Touched(transit, said, Intervention::Dropped) => Some((transit, said)),
            _ => None,
        })
        .filter(|(_, said)| followed.is_none_or(|news| news.is_in(said)))
        .take(DOTS_MAX)
        .filter_map(|(transit, said)| {
            Some(Dot {
                number: transit.number,
                from: members.place(transit.from?)?,
                to: members.place(transit.to)?,
                origin: origin(said),
                mark: kind(said.kind()).mark,
                progress: f64::from(transit.done_ppm) / 1e6,
                is_lost: true,
                is_held: false,
                is_copy: false,
            })
        });
    let mut dots: Vec<Dot> = lost.collect();
    dots.extend(flying);
    if followed.is_some() {
        let share = FrameShare::at_most(FOLLOWED_MAX, dots.len());
        dots.retain(|dot| dot.origin.is_none() || share.has(dot.number));
    }
    Frame { now, dots }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_too_many_messages_about_the_limit_is_drawn() {
        let shown = |in_flight: usize| {
            let share = FrameShare::of(in_flight);
            // Numbers are consecutive, and those in flight are nearly all from one range.
            let of_a_stretch =
                |from: u64| (from..from + in_flight as u64).filter(|n| share.has(*n));
            [0, 1, 1_000_000, u64::MAX / 3].map(|from| of_a_stretch(from).count())
        };
        assert_eq!(shown(0), [0; 4]);
        assert_eq!(shown(DOTS_MAX), [DOTS_MAX; 4]);
        for in_flight in [DOTS_MAX + 1, 3_000, 5_000, 40_000] {
            let counts = shown(in_flight);
            let is_about = |count: usize| count.abs_diff(DOTS_MAX) <= DOTS_MAX / 100;
            assert!(counts.into_iter().all(is_about), "{in_flight}: {counts:?}");
        }
    }

    #[test]
    fn followed_news_has_all_its_messages_and_others_recede() {
        let run =
            crate::test_support::played("set gossip 1s\nlatency 500ms\nset ttl 9\nnew 40\nrun 2s");
        let news = News::newest(&run, crate::message::NodeId(8001)).expect("a node");
        let carriers = run
            .network()
            .flights_unsorted()
            .filter(|flight| news.is_in(&flight.packet))
            .count();
        let dots = frame_following(&run, run.now(), Some(news)).dots;
        let others = dots.iter().filter(|dot| dot.origin.is_none()).count();
        assert!(carriers > 0 && run.network().in_flight() > 4 * OTHERS_MAX);
        assert_eq!(dots.len() - others, carriers);
        assert!(others.abs_diff(OTHERS_MAX) < 20, "{others}");
    }

    #[test]
    fn a_message_shown_among_many_is_shown_among_fewer() {
        let few = FrameShare::of(3_000);
        let many = FrameShare::of(9_000);
        assert!((0..9_000).any(|number| many.has(number)));
        assert!((0..9_000).all(|number| few.has(number) || !many.has(number)));
    }
}
