//! The theory of push, pull and push-pull among many nodes that each call one random other a round (\[Demers87\], \[Karp2000\]).
//!
//! If the share u has not heard, a synchronous round of push leaves u·e^-(1-u), one of pull u², and one of both u²·e^-(1-u). The papers
//! have no other rounds; here the same two laws are applied to each small part of a round, to those nodes whose turn it is.

use crate::protocol::GossipDirection;
use crate::protocol::settings::Rounds;

/// The number of parts of a round.
const PARTS: usize = 50;

/// A room as the theory sees it. All times are in rounds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RandomCalls {
    pub calls: GossipDirection,
    pub rounds: Rounds,
    /// Less than half a round.
    pub latency: f64,
    /// The share of messages that arrive.
    pub arriving: f64,
}

impl RandomCalls {
    /// Returns times up to `end`, each with the share that has heard by then, on the curve that has this share at that time.
    ///
    /// The laws hold for large numbers. How long the first few nodes take is chance, so the curve needs one point of the run.
    pub(crate) fn curve_through(self, (time, share): (f64, f64), end: f64) -> Vec<(f64, f64)> {
        let mut low = 1e-14_f64;
        let mut high = 1.0;
        for _ in 0..16 {
            let middle = (low * high).sqrt();
            if self
                .curve(middle, time)
                .last()
                .is_some_and(|(_, heard)| *heard < share)
            {
                low = middle;
            } else {
                high = middle;
            }
        }
        self.curve(high, end)
    }

    /// Returns the curve from a share at the start of a round.
    fn curve(self, first: f64, end: f64) -> Vec<(f64, f64)> {
        match self.rounds {
            Rounds::Synchronous => self.in_step(first, end),
            Rounds::Staggered | Rounds::Poisson => self.out_of_step(first, end),
        }
    }

    /// Returns the chances that a call pushes and that it pulls. Pulling takes two messages.
    fn chances(self) -> (f64, f64) {
        let push = self.arriving;
        let pull = self.arriving * self.arriving;
        match self.calls {
            GossipDirection::Push => (push, 0.0),
            GossipDirection::Pull => (0.0, pull),
            GossipDirection::PushPull => (push, pull),
        }
    }

    fn in_step(self, first: f64, end: f64) -> Vec<(f64, f64)> {
        let (push, pull) = self.chances();
        let mut curve = vec![(0.0, first)];
        let mut heard = first;
        for round in 0..=end as u32 {
            // Pushes arrive after one trip, and answers after two.
            for (trips, missed) in [(1.0, libm::exp(-push * heard)), (2.0, 1.0 - pull * heard)] {
                let time = f64::from(round) + trips * self.latency;
                if time <= end {
                    curve.push((time, heard));
                    heard = 1.0 - (1.0 - heard) * missed;
                    curve.push((time, heard));
                }
            }
        }
        curve.push((end, heard));
        curve
    }

    fn out_of_step(self, first: f64, end: f64) -> Vec<(f64, f64)> {
        let (push, pull) = self.chances();
        let parts = PARTS as f64;
        let trip = ((self.latency * parts).round() as usize).max(1);

        // The share that has not heard, among the nodes that call in each part of a round.
        let mut unheard = [1.0 - first; PARTS];
        // The share that has heard at each step: among all, and among its callers.
        let mut all = Vec::<f64>::new();
        let mut callers = Vec::<f64>::new();
        for step in 0..=(end * parts).round() as usize {
            if let Some(sent) = step.checked_sub(trip) {
                let told = if self.rounds == Rounds::Poisson {
                    (push + pull) * all[sent]
                } else {
                    unheard[(sent + PARTS - trip) % PARTS] *= 1.0 - pull * all[sent];
                    push * callers[sent]
                };
                let missed = libm::exp(-told / parts);
                unheard = unheard.map(|share| share * missed);
            }

            all.push(1.0 - unheard.iter().sum::<f64>() / parts);
            callers.push(1.0 - unheard[step % PARTS]);
        }
        (0_u32..)
            .map(|step| f64::from(step) / parts)
            .zip(all)
            .collect()
    }
}
