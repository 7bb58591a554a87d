//! Heartbeats with a deadline. Only the phases of the timers are left to chance.

use serde::{Deserialize, Serialize};

use super::{Conditions, Draws, RETRANSMISSION, Silence, loss, rounded, tcp_delay};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Deadline {
    /// The time between two heartbeats.
    pub(crate) period: f64,
    /// Whether each period is drawn from between one and two times that.
    pub(crate) is_staggered: bool,
    /// The time by which a heartbeat may be late.
    pub(crate) grace: f64,
    /// The number of nodes that watch a node, each with timers of its own.
    pub(crate) watchers: u32,
    /// The time between two looks at the deadline; 0 if a timer is set for it.
    pub(crate) check: f64,
    /// The time from the suspicion to the death, if these are two stages.
    pub(crate) wait: Option<f64>,
    /// The time that a node needs after a pause to be seen again.
    pub(crate) recovery: f64,
    /// The time that a watcher waits in addition if no answer comes at all.
    pub(crate) overtime: f64,
    /// The messages of a node in a second, if they are known.
    pub(crate) messages: Option<f64>,
}

impl Deadline {
    /// Returns the time beyond the mean gap at which phi reaches a threshold, if gaps are taken to have a normal distribution.
    pub(crate) fn phi_margin(threshold: f64, least_deviation: f64, given: Conditions) -> f64 {
        // The programs approximate the normal distribution by a logistic one; phi grows with the number of deviations.
        let phi = |y: f64| libm::log10(1.0 + libm::exp(y * (1.5976 + 0.070_566 * y * y)));
        let mut ends = [-10.0, 20.0];
        for _ in 0..40 {
            let middle = (ends[0] + ends[1]) / 2.0;
            ends[usize::from(phi(middle) >= threshold)] = middle;
        }
        // Latencies are spread evenly from half to one and a half times their mean.
        ends[1] * least_deviation.max(given.latency.as_secs_f64() * 0.58)
    }

    /// Returns the longest pause that is survived if it begins just before a heartbeat.
    pub(super) fn floor(&self, given: Conditions) -> f64 {
        self.grace + self.wait.unwrap_or(0.0) - self.recovery - tcp_delay(given)
    }

    /// Returns how often in an hour the repetitions of a lost heartbeat take so long that its node is declared dead.
    pub(crate) fn false_deaths(&self, given: Conditions) -> f64 {
        let patience = self.grace + self.wait.unwrap_or(0.0) - self.recovery;
        let mut chance = 1.0;
        let mut wait = RETRANSMISSION;
        let mut delay = 0.0;
        while delay < patience {
            delay += wait;
            wait *= 2.0;
            chance *= loss(given);
        }
        chance * f64::from(self.watchers) * 3_600.0 / self.period
    }

    pub(super) fn draw(&self, draws: &mut Draws) -> Silence {
        draws.seen.messages = self.messages.map(rounded);
        let mut soonest = f64::MAX;
        let mut latest = 0.0_f64;
        for _ in 0..self.watchers {
            // A silence begins more often in a long period than in a short one.
            let stretch = self.is_staggered.then(|| (1.0 + 3.0 * draws.unit()).sqrt());
            let stretch = stretch.unwrap_or(1.0);
            let late = self.period * stretch * draws.unit() + self.check * draws.unit();
            soonest = soonest.min(late);
            latest = latest.max(late);
        }
        let suspected = (soonest + self.grace + self.overtime).max(0.0);
        let first = suspected + self.wait.unwrap_or(0.0);
        Silence {
            limit: soonest + self.floor(draws.given),
            suspected: self.wait.map(|_| suspected),
            first,
            // With two stages, one node decides for all.
            all: Some(first + self.wait.map_or(latest - soonest, |_| 0.0)),
        }
    }
}
