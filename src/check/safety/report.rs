//! The answer in words, from the runs that are done.

use super::SafetyCheck;
use super::estimates::{Failing, Figure, Figures};
use super::models::{Deadline, Model};
use super::plan::{PoolFindings, PoolPlan, add_new};
use super::vendors::{Setup, Split};
use super::words::{limit, number, time};
use crate::base::english::capital;
use crate::base::stats::Interval;
use crate::check::answer::{Advice, Answer, Headline, Pool, Verdict};

/// The words before the three figures of systems that watch their nodes, and of those that only spread news.
const LABELS: [[&str; 3]; 2] = [
    [
        "Survives a pause of",
        "Notices a crash after",
        "After a split",
    ],
    [
        "After a tenth of the nodes crash",
        "All have a message after",
        "Repeats per useful message",
    ],
];

fn sentence(text: &str) -> String {
    // The name of a setting keeps its spelling.
    let first = text.split(' ').next().unwrap_or_default();
    if first.chars().all(char::is_alphabetic) {
        format!("{}.", capital(text))
    } else {
        format!("{text}.")
    }
}

fn middle(figures: &Figures, figure: Figure) -> Option<f64> {
    figures.estimate(figure).map(|estimate| estimate.middle)
}

impl SafetyCheck {
    /// Returns the answer so far.
    pub(crate) fn report(&self) -> Answer {
        let none = PoolFindings::default();
        let findings = |pool: usize| self.findings.pools.get(pool).unwrap_or(&none);
        let (mut pools, mut doubts, mut advice) = (Vec::new(), Vec::new(), Vec::new());
        for (at, plan) in self.pools.iter().enumerate() {
            let mut pool = self.pool(plan, findings(at));
            if let Some(mistake) = findings(at)
                .mistake
                .as_ref()
                .filter(|_| pool.verdict != Verdict::Unsafe)
            {
                (pool.verdict, pool.sentence) = (Verdict::Unsafe, sentence(mistake));
            }
            pools.push(pool);
            add_new(&mut doubts, findings(at).doubts.iter().cloned());
            add_new(&mut advice, self.advice(plan, findings(at)));
        }
        let with = |verdict| {
            let pool = pools.iter().find(|pool: &&Pool| pool.verdict == verdict)?;
            let is_named = !pool.name.is_empty() && verdict != Verdict::Running;
            let name = if is_named {
                format!("{}: ", pool.name)
            } else {
                String::new()
            };
            Some((verdict, format!("{name}{}", pool.sentence)))
        };
        let mistake = self.findings.failures.first();
        let (verdict, sentence) = mistake
            .map(|mistake| (Verdict::Unsafe, sentence(&mistake.sentence)))
            .or_else(|| with(Verdict::Unsafe))
            .or_else(|| with(Verdict::Running))
            .or_else(|| with(Verdict::Unknown))
            .unwrap_or_else(|| match &pools[..] {
                [] => (Verdict::Unknown, "There is nothing to check.".to_owned()),
                [pool] => (Verdict::Safe, pool.sentence.clone()),
                [pool, ..] => (Verdict::Safe, format!("Both pools: {}", pool.sentence)),
            });
        let done = self.outcomes.len() as u64;
        Answer {
            verdict,
            sentence,
            evidence: self.evidence.clone(),
            pools,
            advice: Advice::merged(advice),
            doubts,
            mistakes: self.findings.failures.clone(),
            cautions: self.findings.cautions.clone(),
            progress: (done, self.runs_needed().max(done)),
        }
    }

    fn pool(&self, plan: &PoolPlan, findings: &PoolFindings) -> Pool {
        let mut pool = Pool {
            name: plan.name.clone(),
            verdict: Verdict::Unknown,
            sentence: sentence(plan.refusal.as_deref().unwrap_or_default()),
            figures: Vec::new(),
            curve: Vec::new(),
            default_curve: Vec::new(),
            notes: Vec::new(),
            extrapolated: None,
            watch: None,
        };
        let Some(point) = plan.yours else {
            return pool;
        };
        let (setup, own) = (&self.setups[point], self.results.get(point));
        let default = plan
            .default
            .and_then(|point| Some((point, self.results.get(point)?)));
        let values = own.map(|own| self.headlines(setup, own));
        let defaults = default.map(|(point, default)| self.headlines(&self.setups[point], default));
        let failing = own.and_then(|own| own.failing);
        let fails = [
            matches!(
                failing,
                Some(Failing::Pause | Failing::FalseDeaths | Failing::Missed)
            ),
            failing == Some(Failing::Slow),
            own.is_some_and(|own| own.split_stays || own.has_flaw),
        ];
        let headline = |at: usize| Headline {
            label: LABELS[usize::from(self.is_about_news)][at],
            value: values.as_ref().map(|all| all[at].0.clone()),
            detail: values
                .as_ref()
                .map_or(String::new(), |all| all[at].1.clone()),
            default: defaults.as_ref().map(|all| match &all[at] {
                (value, detail) if at == 2 && !detail.is_empty() => format!("{value} {detail}"),
                (value, _) => value.clone(),
            }),
            fails: fails[at],
        };
        pool.figures = (0..3).map(headline).collect();
        pool.extrapolated = setup.model.extrapolated(self.given.nodes);
        pool.watch = matches!(setup.model, Model::Room(_)).then_some(point);
        pool.default_curve = default.map_or(Vec::new(), |(_, default)| default.curve.clone());
        (pool.verdict, pool.sentence) = match own {
            None if self.is_abandoned() => (
                Verdict::Unknown,
                "The other pool was too much work to simulate.".to_owned(),
            ),
            None => (
                Verdict::Running,
                "Your settings are being tried.".to_owned(),
            ),
            Some(own) => {
                pool.curve.clone_from(&own.curve);
                pool.notes = self.notes(plan, setup, own);
                let (verdict, why) = self.judge(setup, own, findings);
                (verdict, sentence(&why))
            }
        };
        pool
    }

    /// Returns the verdict on a pool, and its reason without a full stop.
    fn judge(&self, setup: &Setup, own: &Figures, findings: &PoolFindings) -> (Verdict, String) {
        let in_runs = own.failing.map(|failing| self.failure(failing, setup, own));
        let in_time = in_runs
            .filter(|_| !own.is_unfinished)
            .or(setup.flaw.clone());
        let in_split = own.split_stays.then(|| match &setup.split {
            Split::Stays(why) => format!("a long split never heals: {why}"),
            _ => format!(
                "the halves did not find each other after {} of {} splits",
                own.splits.0, own.splits.1
            ),
        });
        let in_time = in_time.filter(|_| !findings.times_in_doubt);
        let certain = [in_time, in_split.filter(|_| !findings.split_in_doubt)];
        let certain: Vec<String> = certain.into_iter().flatten().collect();
        if !certain.is_empty() {
            return (Verdict::Unsafe, certain.join(", and "));
        }
        let open = match findings.doubts.first() {
            Some(doubt) => &doubt.sentence,
            None if own.is_unfinished => {
                "these settings are too much work to simulate; check the units of very short \
                intervals, or try a shorter pause"
            }
            None if own.is_inconclusive => {
                "nodes did not always tell a crashed node from a living one; \
                check the timeouts and their units, the latency and the loss"
            }
            None if self.is_about_news && self.detect_within.is_some() => {
                "these nodes do not watch each other, so no \
                time can be asked for noticing a crash; leave it out"
            }
            None if self.is_about_news => {
                return (
                    Verdict::Safe,
                    "every message reached every running node, even right \
                after a tenth of the nodes had crashed"
                        .to_owned(),
                );
            }
            None => {
                let noticed = self
                    .haste()
                    .map_or(String::new(), |haste| format!(" within {}", time(haste)));
                let is_suspected = |deadline: &Deadline| {
                    deadline.wait.is_some() && deadline.grace < self.given.pause.as_secs_f64()
                };
                let although = match &setup.model {
                    Model::Deadline(deadline) if is_suspected(deadline) => {
                        " (but can make the node unreachable for a while)"
                    }
                    _ => "",
                };
                let split = if matches!(setup.split, Split::Downs(_)) {
                    "is resolved"
                } else {
                    "heals"
                };
                return (
                    Verdict::Safe,
                    format!(
                        "a pause of {} is survived{although}, a crash is noticed{noticed}, and \
                    a split {split}",
                        self.pause()
                    ),
                );
            }
        };
        (Verdict::Unknown, open.to_owned())
    }

    /// Returns the user's longest pause in words, without rounding it.
    fn pause(&self) -> String {
        format!("{} s", self.given.pause.as_secs_f64())
    }

    /// Returns what the runs show to be wrong, without a full stop.
    fn failure(&self, failing: Failing, setup: &Setup, own: &Figures) -> String {
        let (dead, (harmed, all)) = (&setup.dead, own.harmed);
        match failing {
            Failing::Pause => {
                let how = match harmed {
                    0 => format!("can be {dead}"),
                    _ if harmed == all => format!("is {dead}"),
                    _ => format!("is {dead} in {harmed} of {all} cases"),
                };
                format!("a node that pauses for {} {how}", self.pause())
            }
            Failing::FalseDeaths => {
                let rate = middle(own, Figure::FalseAlarms).unwrap_or(1.0);
                format!(
                    "living nodes are {dead} without a pause, each about every {}",
                    time(3_600.0 / rate)
                )
            }
            Failing::Slow => format!(
                "it takes {} until nine of ten crashes are noticed, and {} was asked for",
                time(own.most_noticed.unwrap_or_default()),
                time(self.haste().unwrap_or_default())
            ),
            Failing::Missed => format!(
                "right after a tenth of the nodes had crashed, messages did not reach everyone in {harmed} of {all} runs"
            ),
        }
    }

    /// Returns the three figures, each with the words after it.
    fn headlines(&self, setup: &Setup, figures: &Figures) -> [(String, String); 3] {
        let plain =
            |value: Option<String>| (value.unwrap_or("not known".to_owned()), String::new());
        let pair = |value: &str, detail: &str| (value.to_owned(), detail.to_owned());
        if figures.is_unfinished {
            return [None, None, None].map(plain);
        }
        if self.is_about_news {
            let reach = match figures.harmed {
                (0, _) => pair("all arrives", ""),
                (harmed, all) => pair("news is lost", &format!("in {harmed} of {all} runs")),
            };
            let heard = middle(figures, Figure::HeardByAll).map(time);
            return [
                reach,
                plain(heard),
                plain(middle(figures, Figure::RepeatsPerNews).map(number)),
            ];
        }
        let mut crash = plain(middle(figures, Figure::FirstDetection).map(time));
        crash.1 = match (
            &setup.suspect,
            middle(figures, Figure::Suspected),
            figures.most_noticed,
        ) {
            (Some(suspect), Some(after), _) if self.detect_within.is_none() => {
                format!("{suspect} after {}", time(after))
            }
            (.., Some(most)) => format!("9 of 10 within {}", time(most)),
            _ => String::new(),
        };
        let within = |seconds: Option<f64>| {
            seconds.map_or(String::new(), |seconds| format!("within {}", time(seconds)))
        };
        let split = match setup.split {
            _ if figures.split_stays => pair("never heals", ""),
            Split::Downs(after) => pair("one side is downed", &format!("after {}", time(after))),
            Split::Heals(seconds) => pair("heals", &within(seconds)),
            _ if figures.splits.0 > 0 => pair("heals", "but some take very long"),
            _ => pair("heals", &within(figures.slowest_healing)),
        };
        [plain(figures.longest_pause.map(limit)), crash, split]
    }

    fn notes(&self, plan: &PoolPlan, setup: &Setup, own: &Figures) -> Vec<String> {
        let mut notes = setup.notes.clone();
        let pause = self.given.pause.as_secs_f64();
        if own.failing.is_none()
            && own
                .longest_pause
                .is_some_and(|longest| longest < 1.2 * pause)
        {
            notes.push(
                "The margin is thin: a slightly longer pause than yours is not survived."
                    .to_owned(),
            );
        }
        if own.missed > 0 {
            notes.push(format!(
                "After {} of {} pauses a few nodes missed the objection, and listed the paused node as dead for a \
                 while. The others did not follow them.",
                own.missed, own.harmed.1
            ));
        }
        let alarms = own
            .estimate(Figure::FalseAlarms)
            .filter(|rate| rate.middle == 0.0 && rate.high > 0.0);
        notes.extend(alarms.filter(|_| self.given.loss > 0).map(|rate| {
            format!("Lost messages led to no false death in these runs. They would miss one that is rarer than once in \
                {} for each node.", time(3_600.0 / rate.high))
        }));
        let cut_off = middle(own, Figure::CutOffGivesUp).map(time);
        notes.extend(
            cut_off.map(|after| {
                format!("A node that is cut off gives up on the others after {after}.")
            }),
        );
        notes.extend(middle(own, Figure::MessageRate).map(|rate| {
            let bytes = middle(own, Figure::ByteRate)
                .map_or(String::new(), |bytes| format!(", about {bytes:.0} bytes"));
            let rate = number(rate);
            let noun = if rate == "1" { "message" } else { "messages" };
            format!("A node sends {rate} {noun} a second{bytes}.")
        }));
        let is_tried = self.runs_needed() <= self.outcomes.len() as u64;
        if own.failing.is_some() && is_tried && self.advised(plan).is_none() {
            notes.push(match self.detect_within {
                Some(_) => "No value was found that survives your pause and is that fast: a node that pauses looks \
                    like one that has crashed. Allow more time, or shorten the pauses.",
                None if self.is_about_news => "No value was found that cures this: give each node more peers, or improve the network.",
                None => "No value was found that cures this. Shorten the pauses, or improve the network.",
            }.to_owned());
        }
        notes
    }

    /// Returns the changes for a pool: the mends, and those of the point that the runs have shown to be good.
    fn advice(&self, plan: &PoolPlan, findings: &PoolFindings) -> Vec<Advice> {
        let mut all = findings.mends.clone();
        let point = self.advised(plan).filter(|_| !findings.times_in_doubt);
        let Some((point, changes)) =
            point.and_then(|point| Some((point, self.findings.changes.get(point)?)))
        else {
            return all;
        };
        let figures = &self.results[point];
        let own = plan.yours.and_then(|point| self.results[point].failing);
        let reason = match (
            figures.longest_pause,
            middle(figures, Figure::FirstDetection),
        ) {
            (Some(longest), Some(crash)) if own == Some(Failing::FalseDeaths) => format!(
                "Then no living node was declared dead. The margin is wide, because short runs miss rare false alarms: \
                 a pause of {} is survived. A crash is noticed after {}.",
                limit(longest),
                time(crash)
            ),
            (Some(longest), Some(crash)) => {
                let times = number(longest / self.given.pause.as_secs_f64());
                let margin = match self.detect_within {
                    _ if self.given.pause.as_micros() == 0 => String::new(),
                    Some(_) => {
                        format!(", {times} times your longest: as much margin as the speed allows")
                    }
                    None => format!(
                        ", {times} times your longest, because the next pause may be longer than those that you have seen"
                    ),
                };
                format!(
                    "Then a pause of {} is survived{margin}. A crash is noticed after {}.",
                    limit(longest),
                    time(crash)
                )
            }
            _ => "With the defaults, every message reached every running node.".to_owned(),
        };
        all.retain(|mend| changes.iter().all(|change| change.name != mend.name));
        all.extend(changes.iter().map(|change| Advice {
            reason: reason.clone(),
            ..change.clone()
        }));
        all
    }

    /// Returns the answer for the configuration, a sentence each: the verdict first. It is empty until there is a verdict.
    #[must_use]
    pub fn answer(&self) -> Vec<String> {
        let answer = self.report();
        if answer.verdict == Verdict::Running {
            return Vec::new();
        }
        let mut said = vec![answer.conclusion()];
        for pool in answer.pools {
            let figures = pool.figures.iter().filter_map(|figure| {
                let words = format!(
                    "{} {} {} {}",
                    pool.name,
                    figure.label,
                    figure.value.as_ref()?,
                    figure.detail
                );
                Some(format!("{}.", words.trim()))
            });
            said.extend(figures.collect::<Vec<_>>());
            said.extend(pool.notes.into_iter().chain(pool.extrapolated));
        }
        said.extend(answer.advice.iter().map(|advice| {
            let settings: Vec<String> = advice
                .pastes()
                .map(|paste| format!("{} to {}", paste.name, paste.value))
                .collect();
            format!("Set {}. {}", settings.join(" and "), advice.reason)
        }));
        said
    }

    /// Returns the headings of the table of values.
    #[must_use]
    pub fn columns(&self) -> [&'static str; 3] {
        if self.is_about_news {
            ["Heard by all after", "Repeats", "Missed messages"]
        } else {
            ["Crash noticed after", "By all after", "False alarms"]
        }
    }

    /// Returns the name of the figure in the first column.
    pub(crate) fn time_figure(&self) -> Figure {
        if self.is_about_news {
            Figure::HeardByAll
        } else {
            Figure::FirstDetection
        }
    }

    /// Returns the cells of a value under these headings.
    #[must_use]
    pub fn cells(&self, point: usize) -> [String; 3] {
        let figures = self.figures(point);
        let cell = |figure, write: fn(f64) -> String| {
            middle(&figures, figure).map_or("-".to_owned(), write)
        };
        let (first, (harmed, all)) = (cell(self.time_figure(), time), figures.harmed);
        if self.is_about_news {
            [
                first,
                cell(Figure::RepeatsPerNews, number),
                format!("{harmed} of {all}"),
            ]
        } else {
            [
                first,
                cell(Figure::AllDetected, time),
                format!("{harmed} of {all} pauses"),
            ]
        }
    }

    /// Returns the bytes that a node sends in a second: for news those of the simulation, otherwise those of the real system, or `None`
    /// if they are not known.
    #[must_use]
    pub fn bytes(&self, figures: &Figures) -> Option<Interval> {
        figures.estimate(Figure::ByteRate)
    }

    /// Returns a word for what follows a split with the values of a point, as `--json` has it.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn after_split(&self, point: usize) -> Option<&'static str> {
        let figures = self.results.get(point).filter(|_| !self.is_about_news)?;
        Some(match self.setups[point].split {
            _ if figures.split_stays => "never_heals",
            Split::Downs(_) => "one_side_downed",
            _ => "heals",
        })
    }
}
