//! The verdict on a pool, from its runs and its doubts, with its reason.

use super::estimates::Failing;
use super::plan::{Findings, PoolPlan};
use super::{SafetyCheck, Tried};
use crate::base::sort;
use crate::check::answer::Verdict::{self, Running, Safe, Unknown, Unsafe};
use crate::check::configuration::Doubt;
use crate::check::configuration::setup::Split;
use crate::check::figure::Figure;
use crate::check::models::Model;
use crate::check::words::{hours, limit, rounded_down, time};

const INCONCLUSIVE: &str = "nodes did not always tell a crashed node from a living one; check the timeouts, their units, \
    the latency and the loss";

pub(super) struct Judgement {
    pub(super) verdict: Verdict,
    /// The reason, without a capital and a full stop.
    pub(super) why: String,
}

impl Verdict {
    fn because(self, why: impl Into<String>) -> Judgement {
        let verdict = self;
        let why = why.into();
        Judgement { verdict, why }
    }
}

impl SafetyCheck {
    /// Returns the verdict on a pool. If the text can be for several products, all have to get the same.
    pub(super) fn judge(&self, plan: &PoolPlan) -> Judgement {
        let yours = self.judge_product(plan);
        let rivals = plan.rivals.iter().map(|it| (it, self.judge_product(it)));
        let differing = rivals.filter(|(_, it)| it.verdict != yours.verdict);
        let first = differing.min_by_key(|(_, it)| (it.verdict != Running, it.verdict));
        match first.filter(|_| matches!(yours.verdict, Safe | Unsafe)) {
            None => yours,
            Some((_, other)) if other.verdict == Running => other,
            Some((rival, other)) => {
                let both = [(plan, &yours), (rival, &other)].map(|(plan, it)| match it.verdict {
                    Safe => format!("for {} nothing fails", plan.product),
                    Unsafe => format!("for {} it is not safe, because {}", plan.product, it.why),
                    _ => format!("for {} it is open, because {}", plan.product, it.why),
                });
                Unknown.because(format!(
                    "the text does not tell its system, and that decides: {}; choose the system",
                    both.join(", but ")
                ))
            }
        }
    }

    /// Returns the verdict on a pool of one product. If its size is assumed, that of a cluster of another size has to be the same.
    fn judge_product(&self, plan: &PoolPlan) -> Judgement {
        let judge = |point| match self.tried(Some(point)) {
            Some(tried) => tried.judge(&plan.findings),
            None if self.is_abandoned() => Unknown.because("other runs were too much work"),
            None => Running.because("your settings are being tried"),
        };
        let yours = match (plan.findings.failures.first(), plan.yours) {
            (Some(mistake), _) => return Unsafe.because(&mistake.sentence),
            (_, None) => return Unknown.because(plan.refusal.clone().unwrap_or_default()),
            (_, Some(point)) => judge(point),
        };
        let is_reached = matches!(yours.verdict, Safe | Unsafe);
        match plan.resized.filter(|_| is_reached).map(judge) {
            Some(other) if other.verdict == Running => other,
            Some(other) if other.verdict != yours.verdict => {
                let mut both = [(self.other_size(plan), &other), (self.given.nodes, &yours)];
                sort::sort_by_key(&mut both, |(nodes, _)| *nodes);
                let both = both.map(|(nodes, it)| match it.verdict {
                    Safe => format!("with {nodes} nodes nothing fails"),
                    _ => format!("with {nodes} nodes {}", it.why),
                });
                let both = both.join(", and ");
                Unknown.because(format!(
                    "the size decides: {both}; give the number of nodes"
                ))
            }
            _ => yours,
        }
    }

    fn other_size(&self, plan: &PoolPlan) -> u32 {
        let given = plan.resized.map(|point| self.variants[point].setup.given);
        given.unwrap_or(self.given).nodes
    }

    /// Returns what a verdict from runs assumes, in words; nothing if the question and the text say it all.
    pub(super) fn assumptions(&self, plan: &PoolPlan, verdict: Verdict) -> Vec<String> {
        let nodes = self.given.nodes;
        let other = self.other_size(plan);
        let is_sized = plan.resized.is_none();
        let all = match verdict {
            Unsafe if plan.findings.failures.is_empty() => {
                vec![(
                    !is_sized,
                    format!("{} or {} nodes", other.min(nodes), other.max(nodes)),
                )]
            }
            Safe => vec![
                (!is_sized, format!("{nodes} nodes ({other} fit too)")),
                (!is_sized && self.given.loss == 0, "no loss".to_owned()),
                (
                    plan.findings.is_piece,
                    "the defaults for what the file leaves out".to_owned(),
                ),
            ],
            _ => Vec::new(),
        };
        let assumed = all.into_iter().filter(|(is_assumed, _)| *is_assumed);
        let is_of_runs = verdict == Safe || verdict == Unsafe && plan.findings.failures.is_empty();
        let of_model = plan
            .resized
            .or(plan.yours)
            .filter(|_| is_of_runs)
            .and_then(|point| self.variants[point].setup.assumption.clone());
        assumed.map(|(_, words)| words).chain(of_model).collect()
    }

    /// Returns whether a verdict is one on the default timers, because the text sets none. Another setting may be what fails.
    pub(super) fn is_on_defaults(&self, plan: &PoolPlan, verdict: Verdict) -> bool {
        let sets_none = |plan: &PoolPlan| !plan.findings.sets_a_timer;
        match verdict {
            Safe => self.pools.iter().all(sets_none),
            Unsafe => {
                self.pools.iter().all(sets_none)
                    && plan.findings.failures.is_empty()
                    && plan.default.is_none()
            }
            Unknown | Running => false,
        }
    }
}

impl Tried<'_> {
    fn judge(&self, findings: &Findings) -> Judgement {
        let figures = self.figures;
        let (stayed, splits) = self.figures.splits;
        let in_runs = figures.failing.filter(|_| !figures.is_unfinished);
        let flaw = self.setup.flaw.clone();
        let in_time = in_runs.map(|it| self.failure(it)).or(flaw);
        let in_split = figures.split_stays.then(|| match &self.setup.split {
            Split::Stays(why) => format!("a long split never heals: {why}"),
            _ => format!("the halves did not find each other after {stayed} of {splits} splits"),
        });
        let of_times = in_time.iter().filter(|_| !findings.times_in_doubt);
        let of_split = in_split.iter().filter(|_| !findings.split_in_doubt);
        let certain: Vec<&str> = of_times.chain(of_split).map(String::as_str).collect();
        let failure = in_time.as_ref().or(in_split.as_ref());
        let is_left_open = failure.is_some() && findings.is_bare;
        match (findings.doubts.first(), failure) {
            _ if !certain.is_empty() => Unsafe.because(certain.join(", and ")),
            (Some(doubt), _) if !is_left_open => Unknown.because(&doubt.sentence),
            (_, Some(failure)) => {
                let but = Doubt::left_out("other values").sentence;
                Unknown.because(format!("with the defaults {failure}; but {but}"))
            }
            _ if let Some(why) = self.why_open() => Unknown.because(why),
            _ if let Some(figures) = self.success() => Safe.because(figures),
            _ => Unknown.because(INCONCLUSIVE),
        }
    }

    /// Returns why runs in which nothing failed are no evidence.
    fn why_open(&self) -> Option<String> {
        let figures = self.figures;
        let dead = &self.setup.dead;
        Some(if figures.is_unfinished {
            "these settings are too much work to simulate; check the units of very short intervals, or try a shorter pause".into()
        } else if figures.is_rate_open {
            let every = time(3_600.0 / figures.estimate(Figure::FalseAlarms)?.high);
            format!(
                "lost messages may get each living node {dead} once in {every}, and the runs cannot show that it is less than once \
                a day; make it more patient"
            )
        } else if figures.is_inconclusive {
            INCONCLUSIVE.into()
        } else if let Model::Deadline(deadline) = &self.setup.model
            && figures.most_updated > Some(deadline.grace)
        {
            format!(
                "heartbeats travel by gossip, and more than one in ten is so slow that a healthy node may be {dead}; check the \
                interval, the fanout and the retransmissions of the gossip"
            )
        } else if self.check.is_about_news && self.check.detect_within.is_some() {
            "these nodes do not watch each other, so no time can be asked for noticing a crash; leave it out".into()
        } else {
            return self.setup.doubt.clone();
        })
    }

    /// Returns the figures of runs in which nothing fails; `None` if one is missing.
    fn success(&self) -> Option<String> {
        let time_of = |figure| self.figures.middle(figure).map(time);
        if self.check.is_about_news {
            return Some(format!(
                "in a quiet, formed mesh, a message reaches every running node after {}, even if a tenth have just crashed",
                time_of(Figure::HeardByAll)?
            ));
        }
        let pause = self.setup.given.pause.as_secs_f64();
        let longest = self.figures.longest_pause?;
        let survived = if rounded_down(longest) < pause {
            format!("{pause} s")
        } else {
            limit(longest)
        };
        let although = match &self.setup.model {
            Model::Deadline(it) if it.wait.is_some() && it.grace < pause => {
                ", which can make it unreachable for a while"
            }
            _ => "",
        };
        let mut crash = time_of(Figure::FirstDetection)?;
        if let Some(within) = self.check.within_secs() {
            let most = time(self.figures.most_noticed?);
            crash += &format!(" (nine of ten within {most}; you need {})", time(within));
        }
        let split = match (&self.setup.split, self.healing()) {
            (Split::Downs(wait), _) => {
                format!("is resolved by downing one side after {}", time(*wait))
            }
            _ if self.figures.splits.0 > 0 => "heals, but sometimes very late".to_owned(),
            (_, Some(bound)) => format!("heals within {}", time(bound)),
            (_, None) => "heals".to_owned(),
        };
        let length = self
            .setup
            .memory
            .map(|it| format!(" of less than {}", hours(it)));
        let length = length.unwrap_or_default();
        let scope = self.setup.scope.as_ref().map(|scope| format!("{scope}, "));
        let scope = scope.unwrap_or_default();
        let condition = self.setup.healing_condition.as_ref();
        let condition = condition.map(|it| format!(" if {it}")).unwrap_or_default();
        Some(format!(
            "{scope}a node survives a pause of {survived} (you need {pause} s{although}), a crash is noticed after {crash}, and a \
            split{length} {split}{condition}"
        ))
    }

    /// Returns what the runs show to be wrong.
    fn failure(&self, failing: Failing) -> String {
        let dead = &self.setup.dead;
        let figures = self.figures;
        let (harmed, all) = self.figures.harmed;
        let pause = self.setup.given.pause.as_secs_f64();
        let node = format!("a node that pauses for {pause} s");
        let every = time(3_600.0 / figures.middle(Figure::FalseAlarms).unwrap_or(1.0));
        let [most, within] =
            [figures.most_noticed, self.check.within_secs()].map(|it| time(it.unwrap_or(0.0)));
        // With several pools, the verdict begins with the name of this one.
        let scope = self
            .setup
            .scope
            .iter()
            .filter(|_| self.check.pools.len() == 1);
        let scope: String = scope.map(|scope| format!("{scope}, ")).collect();
        match failing {
            Failing::Pause if harmed == 0 => format!("{node} can be {dead}"),
            Failing::Pause if harmed == all => format!("{node} is {dead}"),
            Failing::Pause => format!("{node} is {dead} in {harmed} of {all} cases"),
            Failing::FalseDeaths => format!("each living node is {dead} about every {every}"),
            Failing::Slow => {
                format!("{scope}nine of ten crashes are noticed within {most}, not {within}")
            }
            Failing::Missed => format!(
                "right after a tenth of the nodes had crashed, messages did not reach everyone in {harmed} of \
                {all} runs"
            ),
        }
    }
}
