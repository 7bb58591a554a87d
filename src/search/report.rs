//! The results of a search: a bug, or what was tried.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::expectation::NoBugExpectation;
use super::faults::FaultKind;
use crate::base::english::{counted, grouped, plural, whole};
use crate::base::rng::Seed;
use crate::base::text::joined;
use crate::base::time::{SimTime, Span, tenths};
use crate::command::Statement;
use crate::protocol::script::{CLOCK_CAVEAT, StatementStart};
use crate::runs::scenario::SEED;

/// The reasons why a run cannot be judged.
pub(super) const REASONS_FOR_NO_VERDICT: &str = "the running nodes were not connected in the end, none was left, a fault did not end, \
    a command was refused, or the run took too much work";

/// What to do about a protocol whose runs differ.
pub(super) const NONDETERMINISM_ADVICE: &str = "The protocol does not give the same run twice: \
    look for a HashMap or HashSet, a clock, random numbers of its own, or state that nodes share.";

/// A reason why a script's runs prove nothing although they pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Vacuity {
    NoCriterion,
    NoMessages,
    /// It takes no requests, and all nodes have kept their first answers.
    ConstantAnswers,
}

impl Vacuity {
    /// Returns the reason and the remedy, in full sentences.
    pub(super) fn explanation(self) -> &'static str {
        match self {
            Self::NoCriterion => {
                "The script has no books, no question and no invariant to be judged by. Name its question, as in \
                 const QUESTION = \"members\"; (or another, like \"sum\"), and write fn answer()."
            }
            Self::NoMessages => {
                "No node has sent any message, so passing says nothing. Let the nodes talk, and name what they have to find \
                 out, as in const QUESTION = \"sum\"; with fn answer() and fn on_request(request)."
            }
            Self::ConstantAnswers => {
                "No node has changed its answer, so passing says nothing. Write fn on_request(request), so that the search can \
                 give the nodes requests."
            }
        }
    }
}

const PASSING_ERRORS: &str = "The search does not look for passing errors: an outdated answer is no bug if it becomes right in time.";

/// A kind of bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum BugKind {
    /// The running nodes never agree, although they are connected.
    Disagreement,
    /// A node replaces a version by an older one.
    OlderVersion,
    /// Messages cause ever more messages.
    EndlessMessages,
    /// The script has an error.
    Mistake,
    /// A protocol in Rust panics.
    Panic,
    /// A rule of the user is broken.
    Invariant,
    /// The timers of a node keep firing without a pause.
    BusyTimers,
    /// The answers to a script's question never become right, or never stay so.
    WrongAnswers,
    /// A node answers with more than was requested.
    ImpossibleAnswer,
    /// The nodes are not right within the time that the user allows.
    Late,
}

impl BugKind {
    /// Returns it as a heading.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Disagreement => "The nodes never agree",
            Self::OlderVersion => "A node goes back to an older version",
            Self::EndlessMessages => "Messages multiply or never end",
            Self::Mistake => "The script has an error",
            Self::Panic => "The protocol panics",
            Self::Invariant => "Your rule is broken",
            Self::BusyTimers => "Timers fire without a pause",
            Self::WrongAnswers => "The answers never become right",
            Self::ImpossibleAnswer => "A node answers with more than was requested",
            Self::Late => "The nodes take too long",
        }
    }
}

/// A small run in which a protocol fails, and what happens in it. It is displayed as its title and its numbered explanation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bug {
    // Users can serialise it, so its fields keep their names.
    pub(crate) kind: BugKind,
    /// Its heading, if that of its kind would claim to know a right answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) title: Option<String>,
    /// The number of nodes.
    pub(crate) nodes: usize,
    pub(crate) scenario: String,
    /// A link that stops at the decisive event.
    pub(crate) link: String,
    pub(crate) explanation: Vec<String>,
    /// The moment that each sentence leads to.
    pub(crate) times: Vec<SimTime>,
    /// The time of the decisive event.
    pub(crate) at: SimTime,
    /// The port of its node.
    pub(crate) port: u16,
    /// The port of the node whose favourite the explanation is about, if it is about one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) origin: Option<u16>,
    /// The number of its entry in the log.
    pub(crate) entry: Option<u64>,
    /// The time up to which a diagram shows all that the sentences tell.
    pub(crate) until: SimTime,
    /// The line of the script that decides.
    pub(crate) line: Option<usize>,
    /// The sentence of the explanation that says what is wrong in the end.
    #[serde(default)]
    pub(crate) conclusion: String,
    /// What each sentence shows of a script.
    #[serde(default)]
    pub(crate) details: Vec<Detail>,
}

/// The code and the data behind a sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Detail {
    /// The line that the sentence names.
    pub(crate) line: Option<usize>,
    /// All lines of the code that it names.
    pub(crate) lines: Vec<usize>,
    /// What a fork has shown about that line, in words that need no other sentence.
    pub(crate) proof: Option<String>,
    /// The lines that ran in its step, each with the results of its conditions and the values that it wrote.
    pub(crate) notes: Vec<(usize, String)>,
    /// The fields that differ or were read, below a row of headings; or nothing.
    pub(crate) table: Vec<Vec<String>>,
}

impl Detail {
    /// Returns the rows of the table with aligned columns.
    pub(crate) fn table_lines(&self) -> impl Iterator<Item = String> {
        let width = |column: usize| {
            self.table
                .iter()
                .filter_map(|row| Some(row.get(column)?.chars().count()))
                .max()
        };
        self.table.iter().map(move |row| {
            let padded = |(column, cell)| format!("{cell:0$}", width(column).unwrap_or(0));
            Vec::from_iter(row.iter().enumerate().map(padded))
                .join("   ")
                .trim_end()
                .to_owned()
        })
    }
}

impl Bug {
    /// Returns the likeliest line and the sentence about it, if a fork has shown that it is a cause.
    pub(crate) fn confirmed_line(&self) -> Option<(usize, &str)> {
        let mut about_line = self.details.iter().filter(|it| it.line == self.line);
        self.line.zip(about_line.find_map(|it| it.proof.as_deref()))
    }

    /// Returns what goes wrong, in a few words.
    #[must_use]
    pub fn title(&self) -> &str {
        self.title.as_deref().unwrap_or(self.kind.title())
    }

    /// Returns the number of nodes.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.nodes
    }

    /// Returns the run in the command language.
    #[must_use]
    pub fn scenario(&self) -> &str {
        &self.scenario
    }

    /// Returns what happens, in a few sentences.
    #[must_use]
    pub fn explanation(&self) -> &[String] {
        &self.explanation
    }
}

impl std::error::Error for Bug {}

impl fmt::Display for Bug {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}:", self.title())?;
        for (number, sentence) in (1_usize..).zip(&self.explanation) {
            write!(f, "\n{number:>2}. {sentence}")?;
            for line in self
                .details
                .get(number - 1)
                .into_iter()
                .flat_map(Detail::table_lines)
            {
                write!(f, "\n      {line}")?;
            }
        }
        Ok(())
    }
}

/// Returns the text of the scenario that shows a bug.
pub(super) fn scenario_text(
    title: &str,
    seed: Option<Seed>,
    lines: &str,
    expectation: NoBugExpectation,
) -> String {
    let seed = seed.filter(|seed| *seed != SEED);
    let seed = seed.map_or(String::new(), |seed| format!("{}\n", Statement::Seed(seed)));
    format!("# {title}\n\n{seed}{lines}{expectation}\n")
}

/// What a search has tried. It is displayed as a few sentences.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tried {
    // Users can serialise it, so its fields keep their names.
    pub(crate) runs: u64,
    /// The number of runs that could not be judged.
    pub(crate) unclear: u64,
    /// The number of runs whose rooms were too large for the limits of scripts.
    pub(crate) limited: u64,
    /// The smallest of these rooms.
    pub(crate) limit: Option<ReachedLimit>,
    /// The bug of a run that has failed once, but has passed when it was repeated.
    pub(crate) unrepeated: Option<BugKind>,
    /// The number of nodes in the largest room.
    pub(crate) nodes: u64,
    /// The simulated time of all runs together.
    pub(crate) time_us: u64,
    pub(crate) messages: u64,
    /// The number of new favourites.
    pub(crate) favourites: u64,
    #[serde(default)]
    pub(crate) requests: u64,
    /// Whether some node has ended a run with another answer to the question `"same"` than it began with.
    #[serde(default)]
    pub(crate) has_changed_answer: bool,
    /// The number of faults of each kind that took effect, in the order of [`Faults::NAMES`](super::Faults::NAMES).
    pub(crate) faults: Vec<u64>,
    #[serde(default)]
    pub(crate) criterion: Option<Criterion>,
    /// The statements of a script that no run has reached.
    #[serde(default)]
    pub(crate) unreached: Option<BTreeSet<StatementStart>>,
    /// Whether the script calls `now()`.
    #[serde(default)]
    pub(crate) reads_clock: bool,
}

/// What the runs of a script are judged by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Criterion {
    Books,
    Question,
    /// A question that is made for requests, in a script that takes none.
    QuestionWithoutRequests,
    Invariant,
    /// It has none of these, so only its mistakes can show.
    Missing,
}

/// A room of so many nodes, in which a script has reached a limit.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct ReachedLimit {
    pub(crate) nodes: u64,
    /// The line and the text of the mistake that names the limit.
    pub(crate) mistake: String,
}

impl Tried {
    /// Returns the number of runs.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.runs
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.runs += other.runs;
        self.unclear += other.unclear;
        self.limited += other.limited;
        self.limit = self
            .limit
            .take()
            .into_iter()
            .chain(other.limit.clone())
            .min();
        self.nodes = self.nodes.max(other.nodes);
        self.time_us = self.time_us.saturating_add(other.time_us);
        self.messages += other.messages;
        self.favourites += other.favourites;
        self.requests += other.requests;
        self.has_changed_answer |= other.has_changed_answer;
        self.criterion = self.criterion.or(other.criterion);
        self.reads_clock |= other.reads_clock;
        if let Some(unreached) = &other.unreached {
            self.unreached = Some(self.unreached.as_ref().unwrap_or(unreached) & unreached);
        }
        self.faults.resize(FaultKind::ALL.len(), 0);
        for (count, other) in self.faults.iter_mut().zip(&other.faults) {
            *count += other;
        }
    }

    /// Returns the lines of a script with a statement that never ran.
    pub(crate) fn unreached_lines(&self) -> BTreeSet<usize> {
        self.unreached.iter().flatten().map(|it| it.line).collect()
    }

    /// Names them, if there are any.
    fn unreached_sentence(&self) -> Option<String> {
        let unreached = self.unreached.as_ref().filter(|it| !it.is_empty())?;
        let is_whole = |&line: &usize| unreached.contains(&StatementStart { line, index: 0 });
        let (wholly, partly): (Vec<_>, Vec<_>) =
            self.unreached_lines().into_iter().partition(is_whole);

        let subject = match (lines_phrase(&wholly), lines_phrase(&partly)) {
            (Some(wholly), Some(partly)) => format!("{wholly}, and part of {partly},"),
            (None, Some(partly)) => format!("part of {partly}"),
            (wholly, None) => wholly?,
        };
        Some(format!(
            "In the script, {subject} never ran, so that code is untested."
        ))
    }

    /// Returns why passing says nothing about a script, if that is so.
    pub(crate) fn vacuity(&self) -> Option<Vacuity> {
        match self.criterion? {
            Criterion::Missing => Some(Vacuity::NoCriterion),
            _ if self.messages == 0 => Some(Vacuity::NoMessages),
            Criterion::QuestionWithoutRequests if !self.has_changed_answer => {
                Some(Vacuity::ConstantAnswers)
            }
            _ => None,
        }
    }

    /// Returns whether most runs could be judged, none has ended at a limit, none has failed without failing again, and a script has
    /// really been put to the test.
    #[must_use]
    pub fn is_conclusive(&self) -> bool {
        self.unclear * 2 < self.runs
            && self.limit.is_none()
            && self.unrepeated.is_none()
            && self.vacuity().is_none()
    }

    /// Returns it in sentences, for a search that has found nothing.
    pub(crate) fn sentences(&self) -> Vec<String> {
        let input_amount = match self.criterion {
            Some(Criterion::Question | Criterion::QuestionWithoutRequests) => {
                (self.requests > 0).then(|| counted(self.requests, "request"))
            }
            _ => Some(counted(self.favourites, "new favourite")),
        };
        let time = rough_duration(Span::from_micros(self.time_us));
        let mut amounts = vec![
            format!("{time} of simulated time"),
            counted(self.messages, "message"),
        ];
        amounts.extend(input_amount);
        let runs = counted(self.runs, "run");
        let nodes = counted(self.nodes, "node");
        let mut sentences = vec![format!(
            "{runs} in rooms of up to {nodes}: {}.",
            joined(&amounts, "and")
        )];
        let fault_counts = FaultKind::ALL.into_iter().zip(self.faults.iter().copied());
        let faults = fault_counts.filter(|(_, count)| *count > 0);
        let faults = faults.map(|(fault, count)| match fault {
            FaultKind::Loss => counted(count, "lost message"),
            FaultKind::Duplicate => counted(count, "duplicate"),
            FaultKind::Reorder => counted(count, "late message"),
            FaultKind::Partition => counted(count, "partition"),
            FaultKind::Freeze => counted(count, "freeze"),
            FaultKind::Restart => counted(count, "restart"),
            FaultKind::Amnesia => {
                plural(count, "restart without memory", "restarts without memory")
            }
            FaultKind::Crash => plural(count, "crash", "crashes"),
            FaultKind::Join => plural(count, "node that joined", "nodes that joined"),
            FaultKind::Lag => counted(count, "slow link"),
        });
        sentences.push(match faults.collect::<Vec<_>>() {
            faults if faults.is_empty() => "There were no faults.".to_owned(),
            faults => format!("Faults: {}.", joined(&faults, "and")),
        });
        if self.unclear > 0 {
            let runs = grouped(self.unclear);
            sentences.push(format!(
                "{runs} of the runs could not be judged: {REASONS_FOR_NO_VERDICT}."
            ));
        }
        if let Some(ReachedLimit { nodes, mistake }) = &self.limit {
            let runs = counted(self.limited, "run");
            let no_bug = format!("No bug was found in rooms of up to {} nodes.", nodes - 1);
            let limit_sentence = format!(
                "{no_bug} But in {runs} with more, the script reached a limit, at {mistake}"
            );
            sentences.insert(0, whole(&limit_sentence));
        } else if let Some(vacuity) = self.vacuity() {
            return vec![vacuity.explanation().to_owned(), sentences.remove(0)];
        }
        if let Some(kind) = self.unrepeated {
            let failure = format!(
                "The last run failed (\"{}\"), but not when it was repeated.",
                kind.title()
            );
            sentences.insert(0, format!("{failure} {NONDETERMINISM_ADVICE}"));
        }
        sentences.extend(self.unreached_sentence());
        if matches!(
            self.criterion,
            Some(Criterion::Question | Criterion::QuestionWithoutRequests)
        ) {
            sentences.push(PASSING_ERRORS.to_owned());
        }
        if self.reads_clock {
            sentences.push(format!("Wrong clocks were not tried: {CLOCK_CAVEAT}."));
        }
        if let Some(mean_us) = self.time_us.checked_div(self.runs) {
            let mean = tenths(SimTime::from_micros(mean_us));
            sentences.push(format!("A run lasted {mean} on average, so the search misses faults that need much more uptime."));
        }
        sentences
            .push("A rarer bug, or one that needs other faults, may still be there.".to_owned());
        sentences
    }
}

impl fmt::Display for Tried {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentences().join("\n"))
    }
}

/// Returns `lines 3, 8 to 11 and 20` for numbers in order.
fn lines_phrase(lines: &[usize]) -> Option<String> {
    let ranges = lines
        .chunk_by(|line, next| line + 1 == *next)
        .flat_map(|range| match range {
            [first, _, .., last] => vec![format!("{first} to {last}")],
            _ => range.iter().map(usize::to_string).collect(),
        });
    let noun = if lines.len() == 1 { "line" } else { "lines" };
    (!lines.is_empty()).then(|| format!("{noun} {}", joined(&Vec::from_iter(ranges), "and")))
}

/// Returns a span in its largest unit of which it has at least two, or else in seconds, rounded down.
pub(super) fn rough_duration(span: Span) -> String {
    let seconds = span.as_micros() / 1_000_000;
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute")];
    let unit = units
        .into_iter()
        .find(|(unit_seconds, _)| seconds >= 2 * unit_seconds);
    let (unit_seconds, unit) = unit.unwrap_or((1, "second"));
    counted(seconds / unit_seconds, unit)
}
