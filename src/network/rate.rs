//! The recent traffic of the nodes' two protocols, each by itself.

use super::Amount;
use crate::base::time::{SimTime, Span};
use crate::protocol::Layer;

/// A rate covers the present window and the one before it.
const WINDOW: Span = Span::from_secs(10);
/// The shortest time that a rate covers. The first instant would otherwise make it infinite.
const COVERED_MIN: Span = Span::from_secs(1);

/// Messages and bytes a second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Rate {
    pub messages: f64,
    pub bytes: f64,
}

/// What was sent in two consecutive windows, by layer.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct RecentTraffic {
    /// The beginning of the later window.
    since: SimTime,
    earlier: [Amount; 2],
    later: [Amount; 2],
}

impl RecentTraffic {
    #[inline(always)]
    pub(super) fn count(&mut self, now: SimTime, layer: Layer, sent: Amount) {
        if now >= self.since + WINDOW {
            *self = self.moved_to(now);
        }
        self.later[layer as usize] += sent;
    }

    /// Takes back the latest message with news, which rides on another. Its bytes stay counted.
    pub(super) fn count_rider(&mut self) {
        let messages = &mut self.later[Layer::Dissemination as usize].messages;
        *messages = messages.saturating_sub(1);
    }

    pub(super) fn rate(&self, now: SimTime, layer: Layer) -> Rate {
        let windows = self.moved_to(now);
        let mut sent = windows.earlier[layer as usize];
        sent += windows.later[layer as usize];
        let covered = (now.since(windows.since) + WINDOW).min(now.since(SimTime::ZERO));
        let seconds = covered.max(COVERED_MIN).as_secs_f64();
        Rate {
            messages: sent.messages as f64 / seconds,
            bytes: sent.bytes as f64 / seconds,
        }
    }

    /// Returns the windows of which the later one has an instant.
    #[cold]
    fn moved_to(self, now: SimTime) -> Self {
        let passed = now.since(self.since).as_micros() / WINDOW.as_micros();
        let since = self.since + Span::from_micros(passed * WINDOW.as_micros());
        match passed {
            0 => self,
            1 => Self {
                since,
                earlier: self.later,
                ..Self::default()
            },
            _ => Self {
                since,
                ..Self::default()
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::protocol::Layer;
    use crate::simulation::Simulation;
    use crate::test_support::played;

    const ROOM: &str = "set gossip 500ms\nset topology complete\nprotocol mail over phi\nnew 4\n";

    #[test]
    fn a_rate_counts_one_layer_and_forgets_what_is_long_past() {
        let run = played(&format!("{ROOM}run 35s"));
        let rate = |run: &Simulation, layer| run.network().rate(layer).messages.round();
        // Each node sends a heartbeat to three others twice a second, and the books have long been told.
        assert_eq!(
            [Layer::Membership, Layer::Dissemination].map(|layer| rate(&run, layer)),
            [24.0, 0.0]
        );

        let run = played(&format!("{ROOM}run 35s\nkill all\nrun 15s"));
        assert_eq!(rate(&run, Layer::Membership), 0.0);
    }

    #[test]
    fn in_the_first_window_the_rates_add_up_to_what_was_sent_without_riders() {
        let run = played(
            "set gossip 500ms\nset topology complete\nprotocol piggyback over swim\nnew 4\nrun 4s",
        );
        let [news, members] =
            [Layer::Dissemination, Layer::Membership].map(|layer| run.network().rate(layer));
        assert!(run.summary().riders > 0 && news.bytes > 0.0);
        assert_eq!(
            (news.messages, members.messages * 4.0),
            (0.0, run.summary().sent as f64)
        );
    }
}
