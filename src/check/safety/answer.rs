//! The answer in words.

use super::estimates::Figure;
use super::{Figures, PATIENCE, Point, SPLIT, SafetyCheck};
use crate::base::english::counted;
use crate::base::stats::Interval;
use crate::check::systems::write_time;

/// Formats a number with two digits that matter: `0.003`, `0.82`, `6.1`, `14`.
fn seconds(value: f64) -> String {
    match value {
        value if 0.0 < value && value < 0.1 => format!("{value:.3}"),
        value if value < 1.0 => format!("{value:.2}"),
        value if value < 10.0 => format!("{value:.1}"),
        value => format!("{value:.0}"),
    }
}

fn between(interval: &Interval) -> String {
    let [low, middle, high] = [interval.low, interval.middle, interval.high].map(seconds);
    match low == high {
        true => format!("{middle} s"),
        false => format!("{middle} s ({low} to {high})"),
    }
}

impl SafetyCheck {
    /// Returns the answer for the configuration, a sentence each: the verdict first.
    #[must_use]
    pub fn answer(&self) -> Vec<String> {
        let own = self.figures(0);
        if own.runs == 0 {
            return Vec::new();
        }
        if let Some(why) = self.why_unanswered() {
            return vec![format!("Cannot tell: {why}.")];
        }
        let mut said = match self.is_about_news {
            true => self.about_news(&own),
            false => self.about_failures(&own),
        };
        let bytes = self.bytes(&own).map_or(String::new(), |bytes| {
            format!(", about {:.0} bytes", bytes.middle)
        });
        said.push(format!(
            "A node sends {} messages a second{bytes}.",
            seconds(own.estimate(Figure::MessageRate).middle)
        ));
        said.extend(self.surprise(&own));
        said.extend(self.advice(&own));
        said
    }

    /// Returns the reason, without a full stop, if the runs so far show neither that the configuration is safe nor that it is not.
    pub(crate) fn why_unanswered(&self) -> Option<String> {
        if self.is_abandoned() {
            return Some(
                "these settings are too much work to simulate; check the units of very short intervals, or try a shorter pause".to_owned(),
            );
        }
        let own = self.figures(0);
        (own.is_inconclusive && !own.has_failed()).then(|| {
            let patience = write_time((self.points[0].round * PATIENCE) as f64);
            format!(
                "nodes did not tell a crashed node from a living one within {patience}; check the timeouts and their units, the latency and the loss"
            )
        })
    }

    fn about_news(&self, own: &Figures) -> Vec<String> {
        let (missed, all) = own.harmed;
        let crashed = counted(self.crashed().into(), "node");
        let verdict = match missed {
            0 => format!(
                "Safe in these runs: all messages reached all running nodes, even right after {crashed} had crashed ({all} times)."
            ),
            _ => format!(
                "Not safe: right after {crashed} had crashed, some messages did not reach everyone, in {missed} of {all} runs."
            ),
        };
        let time = between(&own.estimate(Figure::HeardByAll));
        let repeats = seconds(own.estimate(Figure::RepeatsPerNews).middle);
        let cost = format!(
            "All have a message after {time}, with {repeats} repeats for each useful copy."
        );
        vec![verdict, cost]
    }

    fn about_failures(&self, own: &Figures) -> Vec<String> {
        let pause = write_time(self.given.pause.as_micros() as f64 / 1e3);
        let (dead, pauses) = own.harmed;
        let verdict = match dead {
            0 if own.is_safe() => format!(
                "Safe in these runs: no living node was declared dead, not even one that paused for {pause} ({pauses} times)."
            ),
            0 => format!(
                "Not safe: living nodes are declared dead without a pause, {}.",
                alarms(own)
            ),
            _ => format!(
                "Not safe: a node that pauses for {pause} is declared dead, in {dead} of {pauses} runs."
            ),
        };
        let mut said = vec![verdict];
        let after = |figure| between(&own.estimate(figure));
        let [first, all] = [Figure::FirstDetection, Figure::AllDetected].map(after);
        let [cut_off, healed] = [Figure::CutOffGivesUp, Figure::HealedAfterSplit].map(after);
        said.push(match own.estimate(Figure::FirstDetection).middle > 0.0 {
            true => format!("A crash is noticed after {first}, and by all after {all}."),
            false => "A crash was not noticed in these runs.".to_owned(),
        });
        if own.estimate(Figure::CutOffGivesUp).middle > 0.0 {
            said.push(format!(
                "A node that is cut off declares the others dead after {cut_off}."
            ));
        }
        let split = write_time(self.points[0].round as f64 * SPLIT as f64);
        said.extend(match own.splits {
            (_, 0) => None,
            (0, _) => Some(format!("After a split of {split}, all nodes find each other again within {healed}.")),
            (open, splits) => Some(format!("After a split of {split}, the halves do not find each other again in {open} of {splits} runs.")),
        });
        said
    }

    /// Returns the headings of the table of values.
    #[must_use]
    pub fn columns(&self) -> [&'static str; 3] {
        match self.is_about_news {
            true => ["Heard by all after", "Repeats", "Missed messages"],
            false => ["Crash noticed after", "By all after", "False alarms"],
        }
    }

    /// Returns the name of the figure in the first column.
    pub(crate) fn time_figure(&self) -> Figure {
        match self.is_about_news {
            true => Figure::HeardByAll,
            false => Figure::FirstDetection,
        }
    }

    /// Returns the cells of a value under these headings.
    #[must_use]
    pub fn cells(&self, point: usize) -> [String; 3] {
        let figures = self.figures(point);
        if figures.is_inconclusive && !figures.has_failed() {
            return ["-", "-", "cannot tell"].map(str::to_owned);
        }
        let number = |figure| seconds(figures.estimate(figure).middle);
        let time = format!("{} s", number(self.time_figure()));
        let (harmed, all) = figures.harmed;
        let harmed = format!("{harmed} of {all}");
        if self.is_about_news {
            return [time, number(Figure::RepeatsPerNews), harmed];
        }
        let others = match figures.estimate(Figure::FalseAlarms).middle > 0.0 {
            true => format!("; otherwise {}", alarms(&figures)),
            false => String::new(),
        };
        let by_all = format!("{} s", number(Figure::AllDetected));
        [time, by_all, format!("{harmed} pauses{others}")]
    }

    /// Returns the bytes that a node sends in a second: for news those of the simulation, otherwise those of a real system with the IP
    /// headers, or `None` if none of this kind has been measured.
    #[must_use]
    pub fn bytes(&self, figures: &Figures) -> Option<Interval> {
        /// The mean of a message of Serf at rest, its exchanges of full lists included (`tests/agents/serf.json`).
        const BYTES: f64 = 155.0;
        if self.is_about_news {
            return Some(figures.estimate(Figure::ByteRate));
        }
        let Interval { low, middle, high } = figures.estimate(Figure::MessageRate);
        let is_measured = self.points[0].protocol.contains("memberlist");
        is_measured.then_some(Interval {
            low: low * BYTES,
            middle: middle * BYTES,
            high: high * BYTES,
        })
    }

    /// Returns the setting with which a node that is cut off gives up later although its value is lower. In memberlist, a high
    /// `SuspicionMult` has this effect in a small room.
    fn surprise(&self, own: &Figures) -> Option<String> {
        let number = |point: &Point| point.value.parse::<f64>().ok();
        let value = number(&self.points[0])?;
        let lower = (1..self.points.len())
            .filter(|at| number(&self.points[*at]).is_some_and(|other| other < value));
        let better = lower
            .map(|at| (at, self.figures(at).estimate(Figure::CutOffGivesUp)))
            .find(|(_, time)| time.low > own.estimate(Figure::CutOffGivesUp).high)?;
        Some(format!(
            "With {} nodes, {} {value} leaves others less time to object than {} does: a node that is cut off gives up sooner, not after {}.",
            self.given.nodes,
            self.varied,
            self.points[better.0].value,
            between(&better.1)
        ))
    }

    /// Returns what to change.
    fn advice(&self, own: &Figures) -> Option<String> {
        let point = self.recommended().filter(|point| *point != 0)?;
        let (value, best) = (&self.points[point].value, self.figures(point));
        let gain = match own.is_safe() {
            // A difference that chance could have made is no advice.
            true if best.estimate(self.cost()).high >= own.estimate(self.cost()).low => {
                return None;
            }
            true if self.is_about_news => "sends fewer messages, and was as safe in these runs",
            true => "finds crashes sooner, and was as safe in these runs",
            false => "was safe",
        };
        let effect = match self.is_about_news {
            true => "all have a message",
            false => "a crash is noticed",
        };
        let (name, time) = (&self.varied, between(&best.estimate(self.time_figure())));
        Some(format!("{name} {value} {gain}: {effect} after {time}."))
    }
}

/// Returns the rate of false alarms in words.
fn alarms(figures: &Figures) -> String {
    match 1.0 / figures.estimate(Figure::FalseAlarms).middle {
        hours if hours >= 1.5 => format!("one for each node in {hours:.0} hours"),
        hours => format!("one for each node in {:.0} minutes", hours * 60.0),
    }
}
