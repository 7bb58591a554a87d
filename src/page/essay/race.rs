//! The race of five methods, on one clock.

use super::{address, passed};
use crate::analysis::film::Mark;
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, Span, tenths};
use crate::draw::svg::Shape;
use crate::experiments::essay::SETTLED_AT;
use crate::experiments::essay::race::{Conditions, LENGTH, Lane, METHODS, NODES};

/// The simulated seconds that play in a real one.
const SPEED: f64 = 1.5;
/// A method that has sent nothing for that long has ended.
const ROUND: Span = Span::from_secs(1);

pub(crate) struct Race {
    pub conditions: Conditions,
    /// The runs under these conditions, as far as they are computed.
    lanes: Vec<Lane>,
    /// The address of each in the playground.
    addresses: Vec<String>,
    now: SimTime,
}

/// One method at an instant.
pub(crate) struct Standing {
    pub method: &'static str,
    pub address: String,
    pub picture: Vec<Shape>,
    pub heard: String,
    pub time: String,
    pub messages: String,
}

impl Default for Race {
    fn default() -> Self {
        Self::under(Conditions {
            loss_percent: 20,
            crashes: 5,
            seed: 1,
        })
    }
}

impl Race {
    pub(crate) fn under(conditions: Conditions) -> Self {
        Self {
            conditions,
            lanes: Vec::new(),
            addresses: Vec::new(),
            now: SETTLED_AT,
        }
    }

    pub(crate) fn has_work(&self) -> bool {
        self.lanes.len() < METHODS.len()
    }

    /// Computes the next run.
    pub(crate) fn work(&mut self) {
        if let Some((method, _)) = METHODS.get(self.lanes.len()) {
            let lane = Lane::of(method, self.conditions);
            self.addresses.push(address(&lane.run, SETTLED_AT));
            self.lanes.push(lane);
        }
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.now < SETTLED_AT + LENGTH
    }

    pub(crate) fn play(&mut self, elapsed_ms: f64) {
        if !self.has_work() {
            self.now = (self.now + passed(elapsed_ms, SPEED)).min(SETTLED_AT + LENGTH);
        }
    }

    pub(crate) fn rewind(&mut self) {
        self.now = SETTLED_AT;
    }

    pub(crate) fn skip_to_end(&mut self) {
        self.now = SETTLED_AT + LENGTH;
    }

    /// Returns the time since the start.
    pub(crate) fn clock(&self) -> String {
        since_start(self.now)
    }

    pub(crate) fn standings(&self) -> Vec<Standing> {
        let standing = |(index, lane): (usize, &Lane)| {
            let heard = lane.film.count_so_far(Mark::Heard, self.now);
            let last = lane
                .film
                .latest(Mark::Heard, self.now)
                .filter(|_| heard > 1);
            let sent = lane.messages(self.now);
            let goes_on = !self.is_playing() && sent > lane.messages(self.now - ROUND);
            Standing {
                method: METHODS[index].1,
                address: self.addresses[index].clone(),
                picture: lane.film.shapes(self.now),
                heard: format!("{heard} of {} heard", NODES - self.conditions.crashes),
                time: last.map_or("only the first".to_owned(), |at| {
                    format!("the last at {}", since_start(at))
                }),
                messages: if goes_on {
                    format!("{} sent so far", grouped(sent))
                } else {
                    counted(sent, "message")
                },
            }
        };
        self.lanes.iter().enumerate().map(standing).collect()
    }
}

fn since_start(at: SimTime) -> String {
    tenths(SimTime::ZERO + at.since(SETTLED_AT))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finished(mut race: Race) -> Vec<String> {
        while race.has_work() {
            race.work();
        }
        race.play(60_000.0);
        assert_eq!(
            (race.clock().as_str(), race.is_playing()),
            ("15.0 s", false)
        );
        let standings = race.standings().into_iter();
        standings
            .map(|it| format!("{}: {}, {}, {}", it.method, it.heard, it.time, it.messages))
            .collect()
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn only_the_news_and_the_steady_talk_are_counted() {
        assert_eq!(
            finished(Race::under(Conditions {
                loss_percent: 0,
                crashes: 0,
                seed: 1
            })),
            [
                "Mail: 63 of 63 heard, the last at 0.2 s, 62 messages",
                "Tree: 63 of 63 heard, the last at 1.0 s, 62 messages",
                "Flooding: 63 of 63 heard, the last at 1.0 s, 190 messages",
                "Rumor: 60 of 63 heard, the last at 8.4 s, 374 messages",
                "Anti-entropy: 63 of 63 heard, the last at 4.0 s, 1,890 sent so far"
            ]
        );
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn the_first_race_is_the_one_that_its_still_describes() {
        assert_eq!(
            finished(Race::default()),
            [
                "Mail: 48 of 58 heard, the last at 0.2 s, 62 messages",
                "Tree: 26 of 58 heard, the last at 1.0 s, 30 messages",
                "Flooding: 57 of 58 heard, the last at 1.2 s, 172 messages",
                "Rumor: 57 of 58 heard, the last at 14.0 s, 445 sent so far",
                "Anti-entropy: 58 of 58 heard, the last at 5.2 s, 1,509 sent so far"
            ]
        );
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn under_heavy_loss_the_methods_that_try_again_beat_the_flood() {
        let heard_in_ten_runs = |method| {
            let lanes = (1..=10).map(|seed| {
                Lane::of(
                    method,
                    Conditions {
                        loss_percent: 60,
                        crashes: 5,
                        seed,
                    },
                )
            });
            lanes
                .map(|lane| lane.film.count_so_far(Mark::Heard, SimTime::MAX))
                .sum::<usize>()
        };
        let [flood, rumor, anti_entropy] =
            ["race-flooding", "race-rumor", "race-anti-entropy"].map(heard_in_ten_runs);
        assert!(
            2 * flood < rumor.min(anti_entropy),
            "{flood}, {rumor}, {anti_entropy}"
        );
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn the_most_crashes_hit_different_nodes_and_spare_the_first() {
        for seed in 1..=3 {
            let lane = Lane::of(
                "race-mail",
                Conditions {
                    loss_percent: 0,
                    crashes: 40,
                    seed,
                },
            );
            assert_eq!(
                [Mark::Crashed, Mark::Heard].map(|mark| lane.film.count_so_far(mark, SimTime::MAX)),
                [40, 23]
            );
        }
    }
}
