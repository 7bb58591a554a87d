//! The answer to "Is my setting safe?", as the terminal and the page show it.

use serde::{Deserialize, Serialize};

use crate::base::text::joined;
use crate::check::configuration::{Doubt, Paste, Warning};
use crate::check::figure::Basis;

/// The conclusion of a check. Of the verdicts on several pools, the first in this order counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Verdict {
    Unsafe,
    /// The runs with the user's settings are not done.
    Running,
    /// There is no evidence for either.
    Unknown,
    /// The timers fit: everything was read and tried, and nothing failed. Whether the cluster forms is not tried.
    Safe,
}

impl Verdict {
    /// Returns its name in `--json`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Safe => "safe",
            Self::Unsafe => "unsafe",
            Self::Unknown | Self::Running => "unknown",
        }
    }

    /// Returns the words with which it begins.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Safe => "The timers fit",
            Self::Unsafe => "Not safe",
            Self::Unknown => "Cannot tell",
            Self::Running => "Checking",
        }
    }

    /// Returns its label with the mark that leads to its reason.
    pub(crate) fn heading(self) -> String {
        let mark = match self {
            Self::Safe => ": ",
            Self::Unsafe | Self::Unknown => ". ",
            Self::Running => "…",
        };
        format!("{}{mark}", self.label())
    }
}

/// The basis of the verdict. Each figure has a [`Basis`] of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Evidence {
    /// A model whose times were compared with those of a real program, which it names.
    Measured(String),
    /// A model of the program's source code.
    Modelled,
    /// The known mistakes, without a model. Such an answer is never "safe".
    #[default]
    MistakesOnly,
}

impl Evidence {
    /// Returns it in a few words, without a capital.
    pub(crate) fn label(&self) -> String {
        match self {
            Self::Measured(program) => format!("failure detection measured against {program}"),
            Self::Modelled => "modelled from the source code".to_owned(),
            Self::MistakesOnly => "known errors only".to_owned(),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Answer {
    pub(crate) verdict: Verdict,
    /// The sentence before the verdict, with a space after it, if the verdict is one on the defaults; otherwise empty.
    pub(crate) preface: &'static str,
    /// Its reason: the text after the verdict's [heading](Verdict::heading), with a full stop.
    pub(crate) sentence: String,
    /// The same as the doubt, the mistake or the pool has it, without what was assumed.
    pub(crate) reason: String,
    /// The experiment behind the verdict and its limits, in sentences that follow "Tried: ".
    pub(crate) tried: String,
    pub(crate) evidence: Evidence,
    /// The groups of nodes that have settings of their own. Most systems have one.
    pub(crate) pools: Vec<Pool>,
    /// The changes that cure what fails. They belong together.
    pub(crate) advice: Vec<Advice>,
    /// The reasons why the configuration may differ from what was read.
    pub(crate) doubts: Vec<Doubt>,
    /// The known mistakes in it with which the system certainly fails.
    pub(crate) mistakes: Vec<Warning>,
    /// Those that do harm only in some deployments. They do not change the verdict.
    pub(crate) cautions: Vec<Warning>,
    /// The number of runs that are done, and of those that are known to be needed. Advice can add more.
    pub(crate) progress: (u64, u64),
}

impl Answer {
    /// The most doubts that are listed beside the verdict.
    const DOUBTS_SHOWN: usize = 20;

    /// Returns the doubts that the verdict does not name, without capitals and full stops. Equal ones are said once.
    pub(crate) fn further_doubts(&self) -> Vec<String> {
        let (named, others): (Vec<_>, Vec<_>) = self
            .doubts
            .iter()
            .partition(|it| it.sentence == self.reason);
        let mut groups: Vec<(&Doubt, Vec<String>)> = Vec::new();
        for doubt in named.into_iter().chain(others) {
            let place = doubt.line.map(|line| match &doubt.name {
                Some(name) => format!("{name} (line {line})"),
                None => format!("line {line}"),
            });
            match groups.iter_mut().find(|(first, _)| first.is_like(doubt)) {
                Some((_, places)) => places.extend(place),
                None => groups.push((doubt, Vec::new())),
            }
        }

        let said = groups.into_iter().filter_map(|(first, mut places)| {
            if places.len() > Self::DOUBTS_SHOWN {
                let more = places.split_off(Self::DOUBTS_SHOWN).len();
                places.push(format!("{more} more"));
            }
            let all = joined(&places, "and");
            Some(match (first.sentence == self.reason, places.is_empty()) {
                (true, true) => return None,
                (true, false) => format!("{all}, for the reason that the verdict gives"),
                (false, true) => first.sentence.clone(),
                (false, false) => format!("{}. The same holds for {all}", first.sentence),
            })
        });
        said.take(Self::DOUBTS_SHOWN).collect()
    }

    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn conclusion(&self) -> String {
        format!(
            "{}{}{}",
            self.preface,
            self.verdict.heading(),
            self.sentence
        )
    }
}

/// The answer for a group of nodes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pool {
    /// Its name, such as `LAN pool`; empty if the system has only one.
    pub(crate) name: String,
    /// The part of the system that its figures are about, like `in the ring of the rulers`.
    pub(crate) scope: Option<String>,
    /// Its own verdict, without the known mistakes.
    pub(crate) verdict: Verdict,
    /// The reason: a sentence with a full stop.
    pub(crate) sentence: String,
    /// The main figures; none if its settings cannot be modelled.
    pub(crate) figures: Vec<Headline>,
    /// The chance of being declared dead, with the user's settings. Empty until it is known, and for systems that only spread news.
    pub(crate) curve: Curve,
    /// The same with the defaults; empty too if these are the user's settings.
    pub(crate) default_curve: Curve,
    /// Further facts, a sentence each.
    pub(crate) notes: Vec<String>,
    /// The messages of a node at rest, as a sentence.
    pub(crate) traffic: Option<String>,
    /// Notes on how the figures were made, which are shown on request.
    pub(crate) method: Vec<String>,
    /// A sentence that says which figures come from a smaller cluster, if any do.
    pub(crate) extrapolated: Option<String>,
    /// The point of the check whose runs the playground can show, if it has the protocol.
    pub(crate) watch: Option<usize>,
}

/// Pairs of the length of a pause in seconds and a chance from 0 to 1, ascending from (0, 0). Straight lines connect them.
pub(crate) type Curve = Vec<(f64, f64)>;

pub(crate) fn chance(curve: &[(f64, f64)], pause: f64) -> f64 {
    let after = curve.partition_point(|(length, _)| *length < pause);
    match (after.checked_sub(1).map(|at| curve[at]), curve.get(after)) {
        (Some((from, low)), Some((to, high))) => low + (high - low) * (pause - from) / (to - from),
        (Some((_, last)), None) => last,
        (None, _) => 0.0,
    }
}

/// A figure, beside that of the defaults.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Headline {
    /// The words before the value: `Survives a pause of`.
    pub(crate) label: &'static str,
    /// The value with the user's settings: `2.6 s`, `heals`; `None` until it is known.
    pub(crate) value: Option<String>,
    /// A few words after the value: `within 30 s`; may be empty.
    pub(crate) detail: String,
    /// The value with the defaults; `None` until it is known, and if these are the user's settings.
    pub(crate) default: Option<String>,
    pub(crate) basis: Basis,
    /// Whether this figure is a reason for "not safe".
    pub(crate) fails: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Advice {
    /// The text to paste, in the syntax of the file.
    pub(crate) line: String,
    /// Its purpose and its margin, in sentences. Changes that belong together have the same reason and follow each other.
    pub(crate) reason: String,
    /// The setting with its exact place, to apply it to the text.
    pub(crate) paste: Paste,
    /// The further settings in its text, which belong into the same new section.
    pub(crate) also: Vec<Paste>,
}

impl Advice {
    pub(super) fn new(paste: Paste, reason: &str) -> Self {
        Self {
            line: paste.line.clone(),
            reason: reason.to_owned(),
            paste,
            also: Vec::new(),
        }
    }

    pub(crate) fn pastes(&self) -> impl Iterator<Item = &Paste> {
        std::iter::once(&self.paste).chain(&self.also)
    }

    /// Returns changes in which those that open the same section are one. A section that stands twice is an error in most formats.
    pub(super) fn merged(changes: Vec<Self>) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for change in changes {
            let place = change.paste.place;
            let mut beside = all.iter_mut().filter(|it| it.paste.place == place);
            let merged = beside.find_map(|it| Some((in_one_section(&it.line, &change.line)?, it)));
            let Some((line, earlier)) = merged else {
                all.push(change);
                continue;
            };
            earlier.line = line;
            if earlier.reason != change.reason {
                earlier.reason = format!("{} {}", earlier.reason, change.reason);
            }
            earlier.also.push(change.paste);
        }
        all
    }
}

/// Returns the text with the settings of two texts, if these begin by opening the same section.
fn in_one_section(one: &str, other: &str) -> Option<String> {
    if !one.contains('\n') {
        // JSON in one line.
        let parts = |text: &'_ str| {
            let (opener, rest) = text.split_once(": { ")?;
            let (settings, closer) = rest.rsplit_once(" }")?;
            Some([opener, settings, closer].map(str::to_owned))
        };
        let [opener, first, closer] = parts(one)?;
        let [other_opener, second, _] = parts(other)?;
        let both = format!("{opener}: {{ {first}, {second} }}{closer}");
        return (opener == other_opener).then_some(both);
    }
    let [one, other] = [one, other].map(|text| text.lines().collect::<Vec<_>>());
    let openers = one.iter().zip(&other).take_while(|(a, b)| a == b).count();
    let first = &one[openers..];
    let second = &other[openers..];
    // The closers of the shared sections come from the second text.
    let indent = |line: &str| line.len() - line.trim_start().len();
    let head = first.first().filter(|_| openers > 0)?;
    let settings = first.iter().take_while(|line| indent(line) >= indent(head));
    let is_json = head.trim_start().starts_with('"');
    let [start, end] = [&one[..openers + settings.count()], second].map(|it| it.join("\n"));
    Some(format!("{start}{}\n{end}", if is_json { "," } else { "" }))
}
