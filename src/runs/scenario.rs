//! Built-in scenarios, and the parser of files in the command language.
//!
//! A file has one command per line. A line without a time takes effect at the time the file has reached; a line that begins with `at
//! 2.5s` waits for a `run` to reach that time. The comment at the top is the title and the story.

use std::cell::RefCell;
use std::collections::BTreeMap;

use crate::base::comment::values;
use crate::base::rng::{Fingerprint, Seed};
use crate::base::time::SimTime;
use crate::command::{
    Command, CommandLine, Moment, Scope, Setting, Statement, Sweep, Until, Variation,
};
use crate::protocol::ProtocolConfig;
use crate::runs::scheduled_run::{ScenarioAction, ScenarioError, ScheduledRun, Step};
use crate::simulation::Simulation;
use crate::simulation::recording::{COMMANDS_MAX, TimedCommand, written};

use parser::{comment, heading};

pub(crate) use parser::ScenarioParser;

mod parser;

/// The most bytes of a file.
pub(crate) const FILE_BYTES_MAX: usize = 4_000_000;
/// The most lines of a file that contain a command or a `run`.
pub(crate) const STEPS_MAX: usize = 2 * COMMANDS_MAX;
/// The seed of a file that names none.
pub(crate) const SEED: Seed = Seed(1);

/// A built-in scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Scenario {
    /// Its name in links and files.
    pub slug: &'static str,
    /// Its text, in the command language.
    pub text: &'static str,
}

macro_rules! scenarios {
    ($($slug:literal)*; $($of_protocol:literal)*) => {
        &[
            $(Scenario { slug: $slug, text: include_str!(concat!("../../scenarios/", $slug, ".txt")) },)*
            $(Scenario { slug: $of_protocol, text: include_str!(concat!("../../scenarios/protocols/", $of_protocol, ".txt")) },)*
        ]
    };
}

/// The built-in scenarios, in the order in which they are offered; then those in `scenarios/protocols/`.
pub(crate) const SCENARIOS: &[Scenario] = scenarios! {
    "first-rumor"
    "the-exercise"
    "fifty-people"
    "a-slow-line"
    "lossy-room"
    "the-introducer"
    "ten-cities"
    "a-wall-now-and-then"
    "one-who-lies"
    "a-crowd"
    "a-rumor-at-a-wall"
    "to-tell-or-to-ask"
    "who-comes-late"
    "a-grid-of-25"
    "how-many-books"
    "one-rumor-many-ways"
    "two-who-keep-it"
    "the-deleted-book"
    "the-florida-assignment"
    "empty-room"
    "who-is-still-there"
    "a-false-alarm"
    "a-mesh"
    "a-tree-from-a-flood";
    "a-flood"
    "one-letter-each"
    "tell-a-few"
    "until-it-is-old"
    "knowing-when-to-stop"
    "a-free-ride"
    "comparing-notes"
    "only-what-is-missing"
    "sets-that-merge"
    "giving-half-away"
    "meeting-halfway"
    "counting-heartbeats"
    "growing-doubt"
    "ping-ask-suspect"
    "a-bridge"
    "all-know-all"
    "spare-friends"
    "swapping-peers"
    "friends-in-reserve"
};

/// Former texts of built-in scenarios. Links refer to them, so when the commands of a scenario change, its old text is kept here (as
/// `scenarios/former/SLUG-EDITION.txt`).
pub(crate) const FORMER: &[Scenario] = &[
    Scenario {
        slug: "empty-room",
        text: include_str!("../../scenarios/former/empty-room-373b9115.txt"),
    },
    Scenario {
        slug: "the-florida-assignment",
        text: include_str!("../../scenarios/former/the-florida-assignment-a2bcd39e.txt"),
    },
];

/// The built-in scenarios that links can refer to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Editions<'a> {
    /// The current ones.
    pub offered: &'a [Scenario],
    /// Former texts.
    pub former: &'a [Scenario],
}

impl Editions<'_> {
    /// The scenarios of this program.
    pub(crate) const BUILT_IN: Editions<'static> = Editions {
        offered: SCENARIOS,
        former: FORMER,
    };
}

impl Scenario {
    /// Returns the title.
    pub(crate) fn title(&self) -> String {
        comment(self.text).next().unwrap_or_default()
    }

    /// Returns the first sentence of the story.
    pub(crate) fn summary(&self) -> String {
        let (_, story) = heading(self.text);
        let first = story.first().map_or("", String::as_str);
        let end = first.find(['.', '?']).map_or(first.len(), |end| end + 1);
        first[..end].to_owned()
    }

    /// Returns a paragraph of the story, counted from 0; empty if it has fewer.
    pub(crate) fn paragraph(&self, place: usize) -> String {
        let (_, story) = heading(self.text);
        story.into_iter().nth(place).unwrap_or_default()
    }

    /// Returns what the user is asked to try, and the commands that do it: the line `# task: LABEL -> COMMAND`.
    pub(crate) fn task(&self) -> Option<(&'static str, &'static str)> {
        values(self.text, "task").last()?.split_once(" -> ")
    }

    /// Returns eight hexadecimal digits that identify the commands of the scenario. They do not depend on its title, its story or its
    /// seed; a link has its own seed.
    ///
    /// They are computed from the lines as written in the file, so that a change in how commands are formatted does not change them.
    pub(crate) fn edition(&self) -> String {
        let mut sum = Fingerprint::new(Seed(0));
        for line in self.text.lines() {
            let words: Vec<&str> = line.split_whitespace().collect();
            if words
                .first()
                .is_some_and(|first| !first.starts_with('#') && *first != "seed")
            {
                sum.add_text(&words.join(" "));
            }
        }
        sum.to_string()[..8].to_owned()
    }

    /// Returns the commands that it gives before time passes, as a run records them.
    ///
    /// # Panics
    /// Never: a test parses every built-in scenario.
    pub(crate) fn set_up(&self) -> impl Iterator<Item = TimedCommand> {
        thread_local! {
            /// The set-ups by their texts. Each new link is compared with all of them.
            static PARSED: RefCell<BTreeMap<&'static str, Vec<TimedCommand>>> = RefCell::default();
        }

        let commands = PARSED.with_borrow_mut(|parsed| {
            parsed
                .entry(self.text)
                .or_insert_with(|| self.parse_set_up())
                .clone()
        });
        commands.into_iter()
    }

    /// Returns all of its commands, in the order of their lines.
    pub(super) fn commands(&self) -> Vec<Command> {
        let steps = self.script().steps.into_iter();
        let commands = steps.filter_map(|step| match step.action {
            ScenarioAction::Do(command) => Some(command),
            ScenarioAction::Run(_) => None,
        });
        commands.collect()
    }

    fn parse_set_up(&self) -> Vec<TimedCommand> {
        let commands = self
            .script()
            .steps
            .into_iter()
            .map_while(|step| match step.action {
                ScenarioAction::Do(command) => Some((step.at, command)),
                ScenarioAction::Run(_) => None,
            });
        let moment = Moment::end_of(SimTime::ZERO);
        commands
            .filter(|(at, _)| at.is_none())
            .map(|(_, command)| TimedCommand { moment, command })
            .collect()
    }

    /// Returns the scenario's script.
    ///
    /// # Panics
    /// Never: a test parses every built-in scenario.
    pub(crate) fn script(&self) -> ScenarioFile {
        ScenarioFile::parse(self.text).expect("a test reads every built-in scenario")
    }
}

/// A parsed file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ScenarioFile {
    /// The first line of the comment at the top; empty if there is none.
    pub title: String,
    /// The rest of that comment, by paragraphs; empty if there is none.
    pub story: Vec<String>,
    /// Its seed, if it has one.
    pub seed: Option<Seed>,
    /// Its sweep, if it has one, and the line of it.
    pub sweep: Option<(usize, Sweep)>,
    /// Its lines, in order.
    pub steps: Vec<Step>,
    /// Notes on what was ignored, filled in or changed, a sentence each, with its line.
    pub notes: Vec<String>,
}

impl ScenarioFile {
    /// Parses a file.
    ///
    /// # Errors
    /// The first invalid line, and why.
    pub(crate) fn parse(text: &str) -> Result<Self, ScenarioError> {
        ScenarioParser::new(text.to_owned())?.finish()
    }

    /// Returns the moment at which the file ends, if its `run` lines give only times.
    pub(crate) fn end(&self) -> Option<Moment> {
        let mut end = Some(Moment::START);
        for step in &self.steps {
            match &step.action {
                ScenarioAction::Run(Until::For(span)) => {
                    end = end.map(|end| Moment::end_of(end.at + *span));
                }
                ScenarioAction::Run(Until::To(moment)) => end = Some(*moment),
                ScenarioAction::Run(_) => end = None,
                ScenarioAction::Do(_) => {}
            }
        }
        end.filter(|end| end.at > SimTime::ZERO)
    }

    /// Returns the run that the file describes, before its first line.
    ///
    /// `seed` replaces the file's own, and each of `settings` replaces every line of the file that sets the same thing.
    ///
    /// # Errors
    /// None in practice: no setting is refused in an empty room.
    pub(crate) fn begin(
        &self,
        seed: Option<Seed>,
        settings: &[Setting],
    ) -> Result<ScheduledRun, ScenarioError> {
        let seed = seed.or(self.seed).unwrap_or(SEED);
        let mut simulation = Simulation::new(seed);
        for setting in settings {
            simulation
                .apply(&Command::Set(*setting))
                .map_err(|sentence| ScenarioError { line: 0, sentence })?;
        }
        let overridden = |step: &Step| {
            let is_it = |ours| matches!(&step.action, ScenarioAction::Do(theirs) if is_same_thing(&Command::Set(ours), theirs));
            settings.iter().copied().any(is_it)
        };
        let steps = self.steps.iter().filter(|step| !overridden(step));
        Ok(ScheduledRun::with_steps(
            simulation,
            steps.cloned().collect(),
        ))
    }

    /// Returns the same file with another seed. Nodes keep the names of the old seed, because the file refers to them.
    #[must_use]
    pub(crate) fn with_seed(&self, seed: Seed) -> Self {
        let file_seed = self.seed.unwrap_or(SEED);
        let names = Step::added(ScenarioAction::Do(Command::Set(Setting::Names(Some(
            file_seed,
        )))));
        let names = (seed != file_seed).then_some(names);
        Self {
            seed: Some(seed),
            steps: names
                .into_iter()
                .chain(self.steps.iter().cloned())
                .collect(),
            ..self.clone()
        }
    }

    /// Applies one variation of a sweep.
    ///
    /// # Errors
    /// One sentence if the file has nothing that it could vary.
    pub(crate) fn change(&mut self, change: &Variation) -> Result<(), String> {
        let commands = self
            .steps
            .iter_mut()
            .filter_map(|step| match &mut step.action {
                ScenarioAction::Do(command) => Some(command),
                ScenarioAction::Run(_) => None,
            });
        match change {
            Variation::Nodes(count) => {
                let mut created = commands.filter_map(|command| match command {
                    Command::NewMany { count, .. } => Some(count),
                    _ => None,
                });
                match (created.next(), created.next()) {
                    (Some(first_count), None) => *first_count = *count,
                    _ => {
                        let why = "n needs a file with exactly one line like new 50";
                        return Err(why.to_owned());
                    }
                }
            }
            Variation::Protocol(word, _) => self.change_option(word, change)?,
            Variation::Command(Command::Protocol(choice)) if choice.keeps_membership() => {
                self.change_news_protocol(*choice);
            }
            Variation::Command(command) => {
                let same = |step: &Step| matches!(&step.action, ScenarioAction::Do(other) if is_same_thing(command, other));
                self.steps.retain(|step| !same(step));
                let step = Step::added(ScenarioAction::Do(command.clone()));
                self.steps.insert(0, step);
            }
        }
        Ok(())
    }

    /// Gives an option its number in every `protocol` line. A line that keeps the membership also keeps that one's options.
    fn change_option(&mut self, word: &str, change: &Variation) -> Result<(), String> {
        let mut is_found = false;
        for choice in self.protocols_mut() {
            match change.of_protocol(*choice) {
                Ok(changed) => *choice = changed,
                Err(_) if is_found && choice.keeps_membership() => {}
                Err(why) => return Err(why),
            }
            is_found = true;
        }
        if is_found {
            return Ok(());
        }
        Err(format!(
            "{word} is a protocol option: choose a protocol that has it before the sweep; help protocol lists them"
        ))
    }

    /// Lets one protocol spread the news from the start. The file still chooses the membership protocols.
    fn change_news_protocol(&mut self, news: ProtocolConfig) {
        let mut first = news;
        let mut is_set_up = true;
        self.steps.retain_mut(|step| {
            is_set_up &= !matches!(step.action, ScenarioAction::Run(_));
            let ScenarioAction::Do(Command::Protocol(choice)) = &mut step.action else {
                return true;
            };
            if choice.keeps_membership() {
                return false;
            }
            *choice = news.after(choice);
            let is_at_start = is_set_up && step.at.is_none_or(|moment| moment.at == SimTime::ZERO);
            if is_at_start {
                first = *choice;
            }
            !is_at_start
        });
        let step = Step::added(ScenarioAction::Do(Command::Protocol(first)));
        self.steps.insert(0, step);
    }

    /// Applies several variations, the protocol before its options. Two options may [conflict](Self::conflict) afterwards.
    pub(crate) fn change_all<'a>(
        &mut self,
        changes: impl Iterator<Item = &'a Variation>,
    ) -> Result<(), String> {
        let (options, others): (Vec<_>, Vec<_>) =
            changes.partition(|change| matches!(change, Variation::Protocol(..)));
        let mut in_order = others.into_iter().chain(options);
        in_order.try_for_each(|change| self.change(change))
    }

    /// Returns the first conflict between two options of a protocol, as a sentence.
    pub(crate) fn conflict(&self) -> Option<String> {
        self.steps.iter().find_map(|step| match &step.action {
            ScenarioAction::Do(Command::Protocol(choice)) => choice.conflict(),
            _ => None,
        })
    }

    /// Returns the protocols that its lines choose.
    pub(super) fn protocols_mut(&mut self) -> impl Iterator<Item = &mut ProtocolConfig> {
        let steps = self.steps.iter_mut();
        steps.filter_map(|step| match &mut step.action {
            ScenarioAction::Do(Command::Protocol(choice)) => Some(choice),
            _ => None,
        })
    }

    /// Formats its lines in the command language, without title, story, seed and sweep.
    pub(crate) fn lines(&self) -> String {
        let line = |step: &Step| CommandLine {
            at: step.at,
            statement: match &step.action {
                ScenarioAction::Do(command) => Statement::Do(command.clone()),
                ScenarioAction::Run(until) => Statement::Run(until.clone()),
            },
        };
        written(self.steps.iter().map(line))
    }

    /// Returns its [lines](Self::lines) with what they leave to defaults, so that two files with the same text have the same results.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn meaning(mut self) -> String {
        let mut latest = ProtocolConfig::default();
        let mut has_riders = false;
        for choice in self.protocols_mut() {
            *choice = choice.after(&latest);
            latest = *choice;
            has_riders |= choice.about().rides_along;
        }
        let commands = self.steps.iter().filter_map(|step| match &step.action {
            ScenarioAction::Do(command) => Some(command),
            ScenarioAction::Run(_) => None,
        });

        let mut text = self.lines();
        if crate::simulation::recording::migration::joins_by_default(commands) {
            text += "set retry-join on\n";
        }
        if has_riders {
            text += "# A rider is no message.\n";
        }
        text
    }
}

/// Adds notes, each only once, on protocol versions in a command that have been corrected since.
pub(super) fn note_corrections(notes: &mut Vec<String>, command: &Command) {
    if let Command::Protocol(choice) = command {
        for note in choice.corrected() {
            if !notes.contains(&note) {
                notes.push(note);
            }
        }
    }
}

/// Returns whether two commands change the same setting of the whole room.
pub(crate) fn is_same_thing(one: &Command, other: &Command) -> bool {
    match (one, other) {
        (Command::Set(one), Command::Set(other)) => one.name() == other.name(),
        (Command::Links(one, Scope::Everywhere), Command::Links(other, Scope::Everywhere)) => {
            std::mem::discriminant(one) == std::mem::discriminant(other)
        }
        (Command::Protocol(_), Command::Protocol(_)) => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests;
