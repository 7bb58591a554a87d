//! The rounds of the nodes as a visitor sees them: a progress bar on each card, and the wait of a new book for its owner's next round.

use std::rc::Rc;

use crate::analysis::news::Audience;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::Layer;
use crate::protocol::guide::running;
use crate::runs::playback::Speed;
use crate::simulation::{Simulation, Status};

/// The shortest round that can be watched, in real microseconds.
const WATCHABLE_US: f64 = 750_000.0;

/// A node's way to its next round.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct RoundProgress {
    pub node: NodeId,
    /// The number of rounds that it has had.
    pub count: u64,
    /// From 0 just after a round, to 1 at the next.
    pub share: f64,
}

/// The progress of the nodes that have a bar.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RoundBars(Rc<Vec<RoundProgress>>);

impl RoundBars {
    pub(crate) fn of_node(&self, node: NodeId) -> Option<RoundProgress> {
        self.0.iter().copied().find(|bar| bar.node == node)
    }

    /// Returns the bars of these nodes as the run is now. That of a frozen node stays as it is in `self`.
    pub(crate) fn updated(&self, run: &Simulation, nodes: &[NodeId], speed: Speed) -> Self {
        let Some(round) = watchable_round(run, speed) else {
            return Self::default();
        };

        // One pass over the network's queue serves all cards.
        let is_round_timer = |node: NodeId, timer| {
            let member = run.members().get(node);
            nodes.contains(&node) && member.is_some_and(|it| it.node.round_timer() == timer)
        };
        let due: Vec<_> = run
            .timers()
            .filter(|(node, _, timer)| is_round_timer(*node, **timer))
            .collect();

        let mut bars = Vec::new();
        for &node in nodes {
            let Some(member) = run.members().get(node) else {
                continue;
            };
            let count = member.node.rounds();
            let held = self.of_node(node).filter(|bar| bar.count == count);
            // A round that came due during a freeze has left the queue, and begins at the thaw.
            let timer = due.iter().find(|(of, ..)| *of == node);
            let wait = timer.map_or(Span::ZERO, |(_, at, _)| at.since(run.now()));
            let period = member.health.faults().drift.of(round);
            let share = 1.0 - wait.as_micros() as f64 / period.as_micros().max(1) as f64;

            match (member.status, held) {
                (Status::Dead, _) => {}
                (Status::Frozen, Some(held)) => bars.push(held),
                _ => bars.push(RoundProgress {
                    node,
                    count,
                    // Random rounds can be longer than the period.
                    share: share.max(0.0),
                }),
            }
        }
        Self(Rc::new(bars))
    }
}

/// Returns whether the protocols work in rounds.
pub(crate) fn has_rounds(run: &Simulation) -> bool {
    // A script has no guide, and gets a call in every round.
    let needs_rounds =
        |layer| running(run.choice(), layer).is_none_or(|entry| entry.guide.needs_rounds);
    needs_rounds(Layer::Dissemination) || needs_rounds(Layer::Membership)
}

/// Returns the length of a round, if the protocols work in rounds.
pub(crate) fn working_round(run: &Simulation) -> Option<Span> {
    run.settings().gossip().filter(|_| has_rounds(run))
}

/// Returns that length, if a round can be watched at this speed.
pub(crate) fn watchable_round(run: &Simulation, speed: Speed) -> Option<Span> {
    let factor = speed.factor?;
    working_round(run).filter(|round| round.as_micros() as f64 / factor >= WATCHABLE_US)
}

/// Returns the words beside the owner of a book that has not left yet, with the seconds to the owner's next round.
pub(crate) fn countdown(run: &Simulation, audience: &Audience, speed: Speed) -> Option<String> {
    let news = audience.news;
    // A script can send a book in a format of its own, and then only its hearers show that it has left.
    let is_unsent = news.is_newest(run) && news.first_sent_at(run).is_none() && audience.heard <= 1;
    if !is_unsent || watchable_round(run, speed).is_none() {
        return None;
    }

    let seconds = news.wait(run)?.as_micros().div_ceil(1_000_000);
    let owner = &run.members().get(news.origin)?.node;
    // In a round of another protocol, a node may only ask or compare.
    let will_tell = run.choice().about().floods
        && (run.choice().knows_everybody() || !owner.peers().is_empty());
    Some(if will_tell {
        format!("tells in {seconds} s")
    } else {
        format!("round in {seconds} s")
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::news::News;
    use crate::runs::playback::{REAL_TIME, SPEEDS};
    use crate::test_support::{give, played};

    const ADA: NodeId = NodeId(8001);
    const ROOM: &str = "set gossip 4s; set rounds synchronous; latency 100ms; new 3; run 5s";

    fn pass(run: &mut Simulation, seconds: u64) {
        run.run_until(run.now() + Span::from_secs(seconds), u64::MAX);
    }

    fn share(bars: &mut RoundBars, run: &Simulation) -> Option<f64> {
        *bars = bars.updated(run, &[ADA], SPEEDS[REAL_TIME]);
        bars.of_node(ADA).map(|bar| bar.share)
    }

    #[test]
    fn a_bar_fills_until_the_round_and_stops_while_its_node_is_frozen() {
        let mut run = played(ROOM);
        let bars = &mut RoundBars::default();
        assert_eq!(share(bars, &run), Some(0.25));
        pass(&mut run, 1);
        assert_eq!(share(bars, &run), Some(0.5));

        give(&mut run, "freeze 8001");
        pass(&mut run, 1);
        assert_eq!(share(bars, &run), Some(0.5));
        give(&mut run, "thaw 8001");
        pass(&mut run, 2);
        assert_eq!(share(bars, &run), Some(0.25));

        give(&mut run, "kill 8001");
        assert_eq!(share(bars, &run), None);
    }

    #[test]
    fn there_is_no_bar_without_rounds_that_can_be_watched() {
        for (line, speed, has_bar) in [
            ("set gossip off", REAL_TIME, false),
            ("protocol mail over fixed", REAL_TIME, false),
            ("protocol mail over swim", REAL_TIME, true),
            ("set gossip 200ms", REAL_TIME, false),
            ("set gossip 200ms", REAL_TIME - 2, true),
            ("", SPEEDS.len() - 1, false),
        ] {
            let run = played(&format!("{ROOM}\n{line}"));
            let bars = RoundBars::default().updated(&run, &[ADA], SPEEDS[speed]);
            assert_eq!(bars.of_node(ADA).is_some(), has_bar, "{line} at {speed}");
        }
    }

    #[test]
    fn the_countdown_lasts_until_the_book_leaves() {
        for (lines, words) in [
            ("book 8001 Kim", Some("tells in 3 s")),
            ("book 8001 Kim; run 2.5s", Some("tells in 1 s")),
            ("book 8001 Kim; loss 100%; run 4s", None),
            ("book 8001 Kim; freeze 8001", None),
            ("protocol anti-entropy; book 8001 Kim", Some("round in 3 s")),
        ] {
            let run = played(&format!("{ROOM}\n{lines}"));
            let news = News::newest(&run, ADA).expect("a node");
            let audience = Audience::of(&run, news).expect("a node");
            let countdown = countdown(&run, &audience, SPEEDS[REAL_TIME]);
            assert_eq!(countdown.as_deref(), words, "{lines}");
        }
    }
}
