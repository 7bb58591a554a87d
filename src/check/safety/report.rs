//! The answer in words, from the runs that are done.

use super::estimates::Failing;
use super::plan::PoolPlan;
use super::verdict::Judgement;
use super::{SafetyCheck, Tried};
use crate::base::english::{capital, grouped};
use crate::base::text::joined;
use crate::check::answer::{Advice, Answer, Headline, Pool, Verdict};
use crate::check::configuration::Warning;
use crate::check::configuration::setup::{Split, Traffic};
use crate::check::figure::{Basis, Figure};
use crate::check::models::{Model, Updates};
use crate::check::words::{hours, limit, number, time};

/// The seconds from which noticing a crash, and healing a split, get a caution.
const SLOW_DETECTION: f64 = 900.0;
const SLOW_HEALING: f64 = 3_600.0;
/// The same for the slowest update.
const SLOW_STRAGGLER: f64 = 600.0;

const DEFAULTS: &str = "These are the defaults: none of the simulated timers is set. ";

/// One of the figures that stand at the top of an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Pause,
    Crash,
    Split,
    Update,
    Delivery,
    Delay,
    Repeats,
}

impl Topic {
    /// Returns the figure on whose evidence it rests.
    fn figure(self) -> Figure {
        match self {
            Self::Pause => Figure::DeadAfterPause,
            Self::Crash => Figure::FirstDetection,
            Self::Split => Figure::HealedAfterSplit,
            Self::Update => Figure::UpdateReachedAll,
            Self::Delivery => Figure::MessagesMissed,
            Self::Delay => Figure::HeardByAll,
            Self::Repeats => Figure::RepeatsPerNews,
        }
    }

    fn label(self) -> &'static str {
        match self {
            Self::Pause => "Survives a pause of",
            Self::Crash => "Notices a crash after",
            Self::Split => "After a split",
            Self::Update => "All have an update after",
            Self::Delivery => "After a tenth of the nodes crash",
            Self::Delay => "All have a message after",
            Self::Repeats => "Repeats per useful message",
        }
    }
}

/// A figure in words: `heals`, and `within 30 s`.
struct Phrase {
    value: String,
    detail: String,
}

/// Returns a text as a sentence. The name of a setting at its beginning keeps its spelling.
fn sentence(text: &str) -> String {
    let first = text.split([' ', ',']).next().unwrap_or_default();
    if first.chars().all(char::is_alphabetic) {
        return capital(text) + ".";
    }
    format!("{text}.")
}

/// Adds the longest split that heals to the detail of its figure.
fn with_limit(detail: String, memory: Option<f64>) -> String {
    match memory.map(hours) {
        Some(length) if detail.is_empty() => format!("if shorter than {length}"),
        Some(length) => format!("{detail}, if shorter than {length}"),
        None => detail,
    }
}

fn per_second(messages: f64) -> String {
    let rate = number(messages);
    let noun = if rate == "1" { "message" } else { "messages" };
    format!("{rate} {noun} a second")
}

/// Returns the items without those that came before.
pub(super) fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    items.fold(Vec::new(), |mut all, item| {
        all.extend((!all.contains(&item)).then_some(item));
        all
    })
}

impl Tried<'_> {
    /// Returns the seconds within which a split heals: the bound of the rules, unless a run took longer.
    pub(super) fn healing(&self) -> Option<f64> {
        match self.setup.split {
            Split::Heals(bound) => Some(bound?.max(self.figures.slowest_healing.unwrap_or(0.0))),
            _ => None,
        }
    }

    /// Returns the cautions about figures that are far beyond what people wait for.
    fn cautions(self) -> impl Iterator<Item = Warning> {
        let caution = |what: &str, seconds: Option<f64>, most| {
            let long = time(seconds.filter(|it| *it > most)?);
            let sentence = format!("{what} {long}; check the values and their units");
            let source = String::new();
            Some(Warning { sentence, source })
        };
        let crash = self.figures.middle(Figure::FirstDetection);
        let crash = caution("a crash is noticed only after", crash, SLOW_DETECTION);
        let split = caution("a split can stay for", self.healing(), SLOW_HEALING);
        let all = [
            (Topic::Crash, crash),
            (Topic::Split, split),
            (Topic::Update, self.slow_updates()),
        ];
        let is_own =
            move |topic: Topic| !matches!(self.check.basis(topic.figure()), Basis::Borrowed(..));
        all.into_iter()
            .filter_map(move |(topic, caution)| caution.filter(|_| is_own(topic)))
    }

    /// Returns a caution if most updates take long to reach everyone, or some take very long.
    fn slow_updates(self) -> Option<Warning> {
        let slowest = self.figures.slowest_update?;
        let median = self.figures.middle(Figure::UpdateReachedAll);
        let slowness = match median {
            None => "most updates never reach everyone".to_owned(),
            Some(seconds) if seconds > Updates::SLOW => {
                format!("an update reaches everyone only after {}", time(seconds))
            }
            Some(_) if slowest.is_infinite() => "some updates never reach everyone".to_owned(),
            Some(_) if slowest > SLOW_STRAGGLER => {
                format!("some updates reach everyone only after {}", time(slowest))
            }
            Some(_) => return None,
        };

        let effect = match &self.setup.model {
            Model::Deadline(deadline) if self.figures.most_updated > Some(deadline.grace) => {
                "; heartbeats travel so too, and a node that misses several takes a healthy one for unhealthy"
            }
            _ => "",
        };
        let sentence = format!(
            "{slowness}, which the verdict does not judge{effect}; check the interval, the fanout and the retransmissions of the gossip"
        );
        let source = String::new();
        Some(Warning { sentence, source })
    }

    /// Returns a figure in words, if it is known.
    fn phrase(&self, topic: Topic) -> Option<Phrase> {
        let figures = self.figures;
        let (harmed, all) = self.figures.harmed;
        let time_of = |figure| figures.middle(figure).map(time);
        let value = match (topic, &self.setup.split) {
            _ if figures.is_unfinished => return None,
            (Topic::Pause, _) => limit(figures.longest_pause?),
            (Topic::Crash, _) => time_of(Figure::FirstDetection)?,
            (Topic::Split, _) if figures.split_stays => "never heals".to_owned(),
            (Topic::Split, Split::Downs(_)) => "one side is downed".to_owned(),
            (Topic::Split, _) => "heals".to_owned(),
            (Topic::Update, _) => time_of(Figure::UpdateReachedAll).unwrap_or("never".to_owned()),
            (Topic::Delivery, _) if harmed == 0 => "all test messages arrive".to_owned(),
            (Topic::Delivery, _) => "news is lost".to_owned(),
            (Topic::Delay, _) => time_of(Figure::HeardByAll)?,
            (Topic::Repeats, _) => number(figures.middle(Figure::RepeatsPerNews)?),
        };
        let detail = match topic {
            Topic::Crash => self.crash_detail(),
            Topic::Split if !figures.split_stays => self.split_detail(),
            Topic::Update => self.update_detail(),
            Topic::Delivery if harmed > 0 => Some(format!("in {harmed} of {all} runs")),
            _ => None,
        };
        let detail = detail.unwrap_or_default();
        Some(Phrase { value, detail })
    }

    fn crash_detail(&self) -> Option<String> {
        let suspected = self.figures.middle(Figure::Suspected).map(time);
        let stage = self.setup.suspect.as_ref().zip(suspected);
        Some(match (stage, self.check.detect_within) {
            (Some((suspect, after)), None) => format!("{suspect} after {after}"),
            _ => format!("9 of 10 within {}", time(self.figures.most_noticed?)),
        })
    }

    fn update_detail(&self) -> Option<String> {
        let most = self.figures.most_updated?;
        let (patchy, all) = self.figures.patchy;
        Some(if most.is_finite() {
            format!("9 of 10 within {}", time(most))
        } else {
            format!("for some nodes, {patchy} of {all} are lost")
        })
    }

    /// Returns what becomes of updates with which gossip misses a node, if there were any.
    fn patchy_note(&self) -> Option<String> {
        let (patchy @ 1.., all) = self.figures.patchy else {
            return None;
        };
        let updates = self.setup.updates?;
        let exchange = updates.exchange_among(self.setup.given.nodes);
        let is_renewed = updates
            .renewal
            .is_some_and(|period| exchange.is_none_or(|it| period < it));
        let then = match exchange {
            _ if is_renewed => "Such a node gets it with a later heartbeat".to_owned(),
            Some(period) if period > updates.exchange => format!(
                "Such a node waits for an exchange of the full state, which each starts every {}: memberlist stretches the \
                 interval above 32 nodes",
                time(period)
            ),
            Some(period) => format!(
                "Such a node waits for an exchange of the full state, which each starts every {}",
                time(period)
            ),
            None => "Without exchanges of the full state, such a node never gets it".to_owned(),
        };
        Some(format!(
            "Gossip missed a node with {patchy} of {all} updates. {then}."
        ))
    }

    /// Returns the traffic of a node with what it includes, or the reason why it is not known.
    fn traffic_note(&self) -> String {
        let (rate, what) = match (&self.setup.traffic, self.figures.middle(Figure::MessageRate)) {
            (Traffic::Unknown(why), _) => return format!("Traffic is not given: {why}."),
            (_, None) => return "Traffic is not given: so many nodes with these timers are too much work to simulate at rest.".to_owned(),
            (Traffic::Counts(what), Some(rate)) => (per_second(rate), what),
        };

        match self.figures.middle(Figure::ByteRate) {
            Some(bytes) => format!(
                "A node sends {rate}, about {} bytes. This counts {what}. The bytes are {}.",
                grouped(bytes.round() as u64),
                self.check.basis(Figure::ByteRate).label()
            ),
            None => {
                format!("A node sends {rate}, whose bytes are not modelled. This counts {what}.")
            }
        }
    }

    fn split_detail(&self) -> Option<String> {
        match (self.figures.splits, &self.setup.split) {
            ((1.., _), _) => Some("but some take very long".to_owned()),
            (_, Split::Downs(wait)) => Some(format!("after {}", time(*wait))),
            _ => self.healing().map(|it| format!("within {}", time(it))),
        }
    }

    fn notes(&self) -> Vec<String> {
        let figures = self.figures;
        let given = self.setup.given;
        let mut notes = self.setup.notes.clone();
        let thin = 1.2 * given.pause.as_secs_f64();
        if figures.failing.is_none() && figures.longest_pause.is_some_and(|it| it < thin) {
            let note = "The margin is thin: a slightly longer pause than yours is not survived.";
            notes.push(note.to_owned());
        }
        if let (missed @ 1.., all) = (figures.missed, figures.harmed.1) {
            notes.push(format!(
                "After {missed} of {all} pauses, only a few nodes listed the paused node as dead for a while, which does not count."
            ));
        }
        if let (Some(rate), 1..) = (figures.estimate(Figure::FalseAlarms), given.loss) {
            let rate = match rate.low {
                0.001.. => number(rate.middle),
                _ => format!("at most {}", number(rate.high.max(0.001))),
            };
            let note = format!("Lost messages cause {rate} false deaths for each node and hour.");
            notes.push(note);
        }

        // The verdict names a doubt only if nothing fails.
        notes.extend(
            self.setup
                .doubt
                .iter()
                .filter(|_| figures.failing.is_some() || figures.split_stays || figures.has_flaw)
                .map(|it| sentence(it)),
        );
        notes
    }

    /// Returns the messages of a node at rest, as a sentence. Those of a system that only spreads news depend on its application.
    fn traffic(&self) -> Option<String> {
        let is_known = matches!(self.setup.traffic, Traffic::Counts(_))
            && !self.check.is_about_news
            && !self.figures.is_unfinished;
        let rate = self
            .figures
            .middle(Figure::MessageRate)
            .filter(|_| is_known)?;
        Some(format!(
            "Failure detection costs a node {}.",
            per_second(rate)
        ))
    }

    /// Returns the notes on how the figures were made, and the lesser figures.
    fn method(&self) -> Vec<String> {
        let figures = self.figures;
        let mut notes = self.setup.method.clone();
        if let Some(after) = figures.middle(Figure::CutOffGivesUp).map(time) {
            let note = format!("A node that is cut off gives up on the others after {after}.");
            notes.push(note);
        }
        notes.extend(self.patchy_note());
        notes.extend((!figures.is_unfinished).then(|| self.traffic_note()));
        notes.push("These figures hold if all nodes have these timers.".to_owned());
        notes
    }

    /// Returns what advised values achieve, in sentences. They may bring back the usual gossip.
    fn effect(&self, restores_gossip: bool) -> String {
        let given = self.setup.given;
        let crash = self.figures.middle(Figure::FirstDetection);
        let (Some(longest), Some(crash)) = (self.figures.longest_pause, crash.map(time)) else {
            return "With the defaults, every message reached every running node.".to_owned();
        };
        let times = number(longest / given.pause.as_secs_f64());
        let margin = match self.check.detect_within {
            _ if given.pause.as_micros() == 0 || restores_gossip => String::new(),
            Some(_) => format!(", {times} times your longest: as much margin as the speed allows"),
            None => format!(", {times} times your longest, as a margin"),
        };
        let mut effect = format!("Then a pause of {} is survived{margin}.", limit(longest));
        if restores_gossip {
            effect.insert_str(
                0,
                "Your gossip is too slow to tell the others in time that a node is alive. ",
            );
        }
        if given.loss > 0 {
            effect += " A node has less than one false death a day.";
        }
        format!("{effect} A crash is noticed after {crash}.")
    }
}

impl SafetyCheck {
    /// Returns the answer so far.
    pub(crate) fn report(&self) -> Answer {
        let plans = || self.pools.iter();
        let worst =
            plans().min_by_key(|it| (it.findings.failures.is_empty(), self.judge(it).verdict));
        let worst = worst.expect("BUG: a check has a pool");
        let Judgement { verdict, why } = self.judge(worst);
        let failing = plans().filter(|plan| self.judge(plan).verdict == Verdict::Unsafe);
        let of_runs = plans().filter_map(|it| self.tried(it.yours));
        let of_rules = plans().flat_map(|it| it.findings.cautions.clone());
        let done = self.outcomes.len() as u64;
        Answer {
            verdict,
            preface: if self.is_on_defaults(worst, verdict) {
                DEFAULTS
            } else {
                ""
            },
            sentence: self.reason(worst, verdict, &why),
            reason: why,
            tried: self.experiment(),
            evidence: self.evidence.clone(),
            pools: plans().map(|plan| self.pool(plan)).collect(),
            advice: Advice::merged(distinct(failing.flat_map(|plan| self.advice(plan)))),
            doubts: distinct(plans().flat_map(|it| it.findings.doubts.clone())),
            mistakes: distinct(plans().flat_map(|it| it.findings.failures.clone())),
            cautions: distinct(of_rules.chain(of_runs.flat_map(Tried::cautions))),
            progress: (done, self.runs_needed().max(done)),
        }
    }

    /// Returns the text after the heading of the verdict, which is that of the `worst` pool.
    fn reason(&self, worst: &PoolPlan, verdict: Verdict, why: &str) -> String {
        let assumed = self.assumptions(worst, verdict);
        let is_alone = self.pools.len() == 1;
        let assumed = (!assumed.is_empty()).then(|| joined(&assumed, "and"));
        if verdict == Verdict::Safe {
            let pools = self.pools.iter().map(|plan| self.judge(plan).why);
            let figures = Vec::from_iter(pools).join("; ");
            let assumed = assumed.map(|it| format!(" This assumes {it}."));
            return format!("{figures}.{}", assumed.unwrap_or_default());
        }
        let is_of_pool =
            !is_alone && worst.findings.failures.is_empty() && verdict != Verdict::Running;
        let pool = is_of_pool.then(|| format!("{}: ", worst.name));
        let assumed = assumed.map(|it| format!("assuming {it}, "));
        sentence(&format!(
            "{}{}{why}",
            assumed.unwrap_or_default(),
            pool.unwrap_or_default()
        ))
    }

    fn pool(&self, plan: &PoolPlan) -> Pool {
        let Judgement { verdict, why } = self.judge(plan);
        let curve = |point| self.tried(point).map(|it| it.figures.curve.clone());
        let model = plan.yours.map(|point| &self.variants[point].setup.model);
        let notes = self.tried(plan.yours).into_iter().flat_map(|it| it.notes());
        let has_updates = plan
            .yours
            .is_some_and(|point| self.variants[point].setup.updates.is_some());
        let topics: &[Topic] = match model {
            None => &[],
            _ if self.is_about_news => &[Topic::Delivery, Topic::Delay, Topic::Repeats],
            _ if has_updates => &[Topic::Pause, Topic::Crash, Topic::Split, Topic::Update],
            _ => &[Topic::Pause, Topic::Crash, Topic::Split],
        };
        Pool {
            name: plan.name.clone(),
            scope: plan
                .yours
                .and_then(|point| self.variants[point].setup.scope.clone()),
            verdict,
            sentence: sentence(&why),
            figures: topics
                .iter()
                .map(|topic| self.headline(plan, *topic))
                .collect(),
            curve: curve(plan.yours).unwrap_or_default(),
            default_curve: curve(plan.default).unwrap_or_default(),
            notes: self
                .caveats(plan, verdict)
                .into_iter()
                .chain(notes)
                .chain(self.way_out(plan))
                .collect(),
            traffic: self.tried(plan.yours).and_then(|it| it.traffic()),
            method: self
                .tried(plan.yours)
                .map(|it| it.method())
                .unwrap_or_default(),
            extrapolated: model.and_then(|it| it.extrapolated(self.given.nodes)),
            watch: plan.yours.filter(|_| matches!(model, Some(Model::Room(_)))),
        }
    }

    /// Returns what the doubts about the text mean for the figures, a sentence each.
    fn caveats(&self, plan: &PoolPlan, verdict: Verdict) -> Vec<String> {
        let findings = &plan.findings;
        let Some(yours) = self.tried(plan.yours) else {
            return Vec::new();
        };
        let mut all = Vec::new();
        if findings.times_in_doubt || findings.is_piece && !findings.doubts.is_empty() {
            all.push("These figures may not be yours: they have the defaults for everything that was not read.".to_owned());
        }
        // Otherwise the verdict says so.
        if let (Split::Stays(why), true) = (
            &yours.setup.split,
            findings.split_in_doubt
                && yours.figures.failing.is_some()
                && yours.setup.open_split.is_none(),
        ) {
            all.push(format!(
                "With what was read, a long split never heals: {why}."
            ));
        }
        // The verdict "safe" states the condition itself.
        if let Some(condition) = &yours.setup.healing_condition
            && verdict != Verdict::Safe
        {
            all.push(format!("A split heals only if {condition}."));
        }
        all
    }

    /// Returns one of the figures of a pool.
    fn headline(&self, plan: &PoolPlan, topic: Topic) -> Headline {
        const UNKNOWN: &str = "not known";
        let yours = self.tried(plan.yours);
        let is_split = topic == Topic::Split;
        let split_stays = yours.is_some_and(|it| it.figures.split_stays);
        let is_open = is_split && split_stays && plan.findings.split_in_doubt;
        let phrase = yours.filter(|_| !is_open).and_then(|it| it.phrase(topic));
        let (value, detail) = phrase.map(|it| (it.value, it.detail)).unzip();
        // The defaults repeat the limit of a split only if theirs differs.
        let memory = |it: Tried<'_>| {
            it.setup
                .memory
                .filter(|_| is_split && !it.figures.split_stays && !it.figures.is_unfinished)
        };
        let own_memory = yours.and_then(memory);
        Headline {
            label: topic.label(),
            basis: self.basis(topic.figure()),
            value: yours.map(|_| value.unwrap_or(UNKNOWN.to_owned())),
            detail: with_limit(detail.unwrap_or_default(), own_memory),
            default: self.tried(plan.default).map(|it| match it.phrase(topic) {
                Some(Phrase { value, detail }) if is_split => {
                    let detail =
                        with_limit(detail, memory(it).filter(|_| memory(it) != own_memory));
                    format!("{value} {detail}").trim_end().to_owned()
                }
                Some(phrase) => phrase.value,
                None => UNKNOWN.to_owned(),
            }),
            fails: yours.is_some_and(|it| match it.figures.failing {
                _ if is_split => {
                    let downs_badly =
                        it.figures.has_flaw && matches!(it.setup.split, Split::Downs(_));
                    split_stays && !is_open || downs_badly
                }
                Some(Failing::Slow) => topic == Topic::Crash,
                Some(_) => matches!(topic, Topic::Pause | Topic::Delivery),
                None => false,
            }),
        }
    }

    /// Returns what the user can do if the runs fail with all values.
    fn way_out(&self, plan: &PoolPlan) -> Option<String> {
        self.tried(plan.yours)?.figures.failing?;
        let way_out = match self.detect_within {
            _ if self.runs_needed() > self.outcomes.len() as u64 => return None,
            _ if self.advised(plan).is_some() => return None,
            Some(_) => "A pause looks like a crash: allow more time, or shorten the pauses",
            None if self.is_about_news => "Give each node more peers, or improve the network",
            None => "Shorten the pauses, or improve the network",
        };
        Some(format!("No value was found that cures this. {way_out}."))
    }

    /// Returns the changes for a pool: the fixes, and those of the point that the runs have shown to be good.
    fn advice(&self, plan: &PoolPlan) -> Vec<Advice> {
        let mut all = plan.findings.fixes.clone();
        let point = self.advised(plan).filter(|_| !plan.findings.times_in_doubt);
        if let Some((point, tried)) = point.zip(self.tried(point)) {
            let was_slow = self
                .tried(plan.yours)
                .is_some_and(|yours| yours.setup.has_slow_gossip());
            let effect = tried.effect(was_slow && !tried.setup.has_slow_gossip());
            let mended = match self.tried(plan.yours).and_then(|it| it.figures.failing) {
                Some(Failing::Pause) | None => "false deaths after a pause",
                Some(Failing::FalseDeaths) => "false deaths at this latency and loss",
                Some(Failing::Slow) => "the time to notice the crashes that were tried",
                Some(Failing::Missed) => "the loss of messages after a crash",
            };
            let effect = format!("This mends only {mended}. {effect}");
            for paste in &self.variants[point].changes {
                all.retain(|fix| fix.paste.name != paste.name);
                all.push(Advice::new(paste.clone(), &effect));
            }
        }
        all
    }

    /// Returns a word for what follows a split with the values of a point, as `--json` has it.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn after_split(&self, point: usize) -> Option<&'static str> {
        let figures = self.results.get(point).filter(|_| !self.is_about_news)?;
        let mut pools = self.pools.iter();
        let is_open = pools.any(|it| it.yours == Some(point) && it.findings.split_in_doubt);
        Some(match self.variants[point].setup.split {
            _ if figures.split_stays && is_open => return None,
            _ if figures.split_stays => "never_heals",
            Split::Downs(_) => "one_side_downed",
            _ => "heals",
        })
    }
}
