//! Links: a run encoded in an address, so that it can be shared.
//!
//! A link is `w3.`, the run as a few lines of text in URL-safe base64, and a checksum. The text contains the built-in scenario and the
//! seed that the run started with, and the commands since; without a scenario, all commands. It also contains the end of the run, and
//! optionally a moment at which to stop and a selected node. Links are untrusted input: everything is checked before it is used.
//!
//! Links stay valid. A link opens if its commands are known, however they are worded. Because a scenario may change, a link names the
//! edition of its scenario; `w1.` links do not, and mean the editions of that time. After the edition come the versions of the
//! scenario's protocols that were corrected since the first release, like `rumor@2`; commands contain their own.
//! The commands of `w1.` and `w2.` links are [migrated](crate::simulation::recording::migration).
//!
//! People write links by hand as commands: `#new 12; loss 20%`.

use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::base::rng::{Fingerprint, Seed};
use crate::base::sort;
use crate::base::text::{printable, quoted};
use crate::command::{
    CommandLine, Moment, Statement, Sweep, begins_like_a_command, parse, parse_recorded,
};
use crate::runs::scenario::{Editions, Scenario};
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::Simulation;
use crate::simulation::recording::migration::{is_former_default, migrate, note_on_kept_state};
use crate::simulation::recording::{COMMANDS_MAX, Recording, TimedCommand};

/// The version that is written; earlier versions can still be read.
pub(crate) const VERSION: u32 = 3;
/// The most characters of a link.
pub(crate) const CHARS_MAX: usize = 200_000;
/// The length above which a file is safer, because some programs truncate longer links.
pub(crate) const CHARS_SAFE: usize = 2_000;

/// The editions that `w1.` links refer to.
const FIRST_EDITIONS: [(&str, &str); 11] = [
    ("first-rumor", "7deeae25"),
    ("the-exercise", "b4e233d1"),
    ("fifty-people", "6a0cb73f"),
    ("a-slow-line", "c1b1709f"),
    ("lossy-room", "6f33e18c"),
    ("the-introducer", "cdc05c17"),
    ("ten-cities", "367258f3"),
    ("a-wall-now-and-then", "c89d5fc4"),
    ("one-who-lies", "5d5c4c07"),
    ("a-crowd", "e158c003"),
    ("empty-room", "373b9115"),
];

/// The content of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    /// The built-in scenario, in the edition that the run started with; `None` for an empty room.
    pub scenario: Option<Scenario>,
    /// The [versions](crate::protocol::ProtocolConfig::versions) of the scenario's protocols that the run was made with.
    pub versions: Vec<String>,
    /// The seed.
    pub seed: Seed,
    /// The commands after the scenario's set-up, given and planned, in order.
    pub commands: Vec<TimedCommand>,
    /// The end of the run; `None` if unknown.
    pub end: Option<Moment>,
    /// The moment at which to stop; `None` for the start.
    pub moment: Option<Moment>,
    /// The number of its commands given at that moment; present only if there are commands at that very instant.
    pub given: Option<usize>,
    /// The port of the selected node.
    pub selected: Option<u16>,
    /// The grid to run it over.
    pub sweep: Option<Sweep>,
}

/// The part of a run that goes into a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Extent {
    /// Only the set-up.
    Setup,
    /// Also the later commands, given and planned.
    #[default]
    Commands,
    /// Also the present moment and the selected node.
    Moment,
}

/// The reason why a link cannot be opened: one sentence without a full stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LinkError(pub String);

impl std::error::Error for LinkError {}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

fn wrong<T>(sentence: impl Into<String>) -> Result<T, LinkError> {
    Err(LinkError(sentence.into()))
}

/// The placeholder for a missing field.
const NOTHING: &str = "-";

impl Link {
    /// Returns the link to a run at its end; `selected` is the port of the selected node.
    #[must_use]
    pub(crate) fn to(recording: &Recording, extent: Extent, selected: Option<u16>) -> Self {
        Self::to_one_of(&Editions::BUILT_IN, recording, extent, selected)
    }

    fn to_one_of(
        editions: &Editions,
        recording: &Recording,
        extent: Extent,
        selected: Option<u16>,
    ) -> Self {
        let (scenario, set_up) = scenario_of(editions, recording);
        let from = if extent == Extent::Setup {
            // Without a scenario the set-up is every command before time passes.
            let later = |given: &TimedCommand| given.moment.at > Moment::START.at;
            let first_later = recording.commands.iter().position(later);
            let end = first_later.unwrap_or(recording.commands.len());
            let start = if scenario.is_some() { end } else { 0 };
            start..end
        } else {
            set_up..recording.commands.len()
        };
        let link = Self {
            scenario,
            versions: scenario.as_ref().map_or_else(Vec::new, versions_of),
            seed: recording.seed,
            commands: recording.commands[from].to_vec(),
            end: (extent != Extent::Setup).then_some(recording.end),
            moment: None,
            given: None,
            selected: None,
            sweep: None,
        };
        if extent == Extent::Moment {
            return link.stopped_at(recording.end, recording.commands.len(), selected);
        }
        link
    }

    /// Sets the moment at which to stop; `given` is the number of all commands of the run given by then.
    #[must_use]
    pub(crate) fn stopped_at(self, moment: Moment, given: usize, selected: Option<u16>) -> Self {
        let is_at_it = |given: &TimedCommand| given.moment.at == moment.at;
        Self {
            moment: Some(moment),
            given: (self.commands.iter().any(is_at_it))
                .then(|| given.saturating_sub(self.given_before())),
            selected,
            ..self
        }
    }

    /// Returns the number of all commands of the run given at the moment where the link stops, if it is present.
    pub(crate) fn given_in_all(&self) -> Option<usize> {
        self.given
            .map(|given| given.saturating_add(self.given_before()))
    }

    /// Returns the number of commands in the set-up of its scenario.
    fn given_before(&self) -> usize {
        self.scenario
            .map_or(0, |scenario| scenario.set_up().count())
    }

    /// Returns the run at its start, with all of its commands still to come.
    ///
    /// # Errors
    /// One sentence if the scenario or a command is invalid.
    pub(crate) fn begin(&self) -> Result<ScheduledRun, LinkError> {
        let mut room = set_up_of(self.scenario.as_ref(), &self.versions, self.seed)?;
        let says_what_comes = self.end.is_some()
            || self.moment.is_some()
            || !self.commands.iter().all(is_former_default);
        if says_what_comes {
            room.clear_timetable();
        }
        let scheduled = room.schedule_all(&self.commands);
        scheduled.map_err(|e| LinkError(format!("the link cannot be opened: {}", e.sentence)))?;
        // `w1.` links contain only the moment at which to stop.
        if let Some(end) = self.end.or(self.moment) {
            room.set_known_end(end);
        }
        Ok(room)
    }

    /// Encodes the link in its canonical form.
    pub(crate) fn encode(&self) -> String {
        sealed(&self.to_text(&canonical))
    }

    /// Returns the text of the link, with commands formatted by `words`.
    fn to_text(&self, words: &dyn Fn(&TimedCommand) -> String) -> String {
        let or_nothing = |text: Option<String>| text.unwrap_or_else(|| NOTHING.to_owned());
        let stop = self.moment.map(|moment| match self.given {
            Some(given) => format!("{moment} {given}"),
            None => moment.to_string(),
        });
        let scenario = self.scenario.map(|scenario| {
            let words = [scenario.slug.to_owned(), scenario.edition()];
            let words = words.iter().chain(&self.versions);
            words.map(String::as_str).collect::<Vec<_>>().join(" ")
        });
        let mut text = format!(
            "{}\n{}\n{}\n{}\n{}",
            or_nothing(scenario),
            self.seed,
            or_nothing(stop),
            or_nothing(self.selected.map(|port| port.to_string())),
            or_nothing(self.end.map(|end| end.to_string())),
        );
        for given in &self.commands {
            text.push('\n');
            text.push_str(&words(given));
        }
        if let Some(sweep) = &self.sweep {
            text.push_str(&format!("\n{sweep}"));
        }
        text
    }

    /// Decodes a link, with or without the address before it.
    ///
    /// # Errors
    /// One sentence with the problem and the remedy.
    pub(crate) fn decode(link: &str) -> Result<Self, LinkError> {
        Self::decode_with(&Editions::BUILT_IN, link)
    }

    /// Returns how many commands the migration of a link adds to its set-up. All later ones move by so many places.
    pub(crate) fn gained_commands(link: &str) -> usize {
        let read = Self::read_migrated(&Editions::BUILT_IN, link);
        read.map_or(0, |(_, gained)| gained)
    }

    /// Returns a note if it was decoded from a link of an earlier version, whose run no migration can keep.
    pub(crate) fn note_on_migration(&self, link: &str) -> Option<String> {
        unsealed(link).ok().filter(|(version, _)| *version <= 2)?;
        let scenario = self
            .scenario
            .as_ref()
            .map(Scenario::commands)
            .unwrap_or_default();
        let later = self.commands.iter().map(|given| &given.command);
        note_on_kept_state(scenario.iter().chain(later))
    }

    /// Returns a link in the current version, and how many commands it has gained on the way.
    fn read_migrated(editions: &Editions, link: &str) -> Result<(Self, usize), LinkError> {
        let (version, text) = unsealed(link)?;
        let mut link = Self::read(editions, version, &text)?;
        if version > 2 {
            return Ok((link, 0));
        }

        let scenario = link.scenario.as_ref().map(Scenario::commands);
        let gained = migrate(&scenario.unwrap_or_default(), &mut link.commands);
        let stops_at_start = link
            .moment
            .is_some_and(|moment| moment.at == Moment::START.at);
        if gained > 0 && (link.given.is_some() || stops_at_start) {
            link.given = Some(link.given.unwrap_or(0).saturating_add(gained));
        }
        Ok((link, gained))
    }

    /// Returns whether an unreadable link was written by another version of Watercooler; otherwise it is damaged.
    pub(crate) fn is_of_another_version(link: &str) -> bool {
        let version = link.split('.').next().and_then(version_number);
        version.is_some_and(|version| version > VERSION) || unsealed(link).is_ok()
    }

    fn decode_with(editions: &Editions, link: &str) -> Result<Self, LinkError> {
        let (read, _) = Self::read_migrated(editions, link)?;
        // A link that cannot be written again would lose something when the run is shared.
        let again = Self::read(editions, VERSION, &read.to_text(&canonical));
        if again.as_ref() != Ok(&read) {
            return wrong(
                "the link contains something that this version cannot write; ask for the run as a file",
            );
        }
        Ok(read)
    }

    fn read(editions: &Editions, version: u32, text: &str) -> Result<Self, LinkError> {
        let mut lines = text.split('\n');
        let mut next = |what: &str| {
            lines
                .next()
                .ok_or_else(|| LinkError(format!("the link does not say {what}; ask for it again")))
        };
        let (scenario, versions) = match next("how the run begins")? {
            NOTHING => (None, Vec::new()),
            text => {
                let mut words = text.split(' ');
                let slug = words.next().unwrap_or_default();
                let of = words.next();
                let scenario = edition(editions, version, slug, of.unwrap_or_default())?;
                (Some(scenario), words.map(str::to_owned).collect())
            }
        };
        let seed = next("its seed")?;
        let seed = number(seed, "seed", seed, "must be a whole number")?;
        let (moment, given) = match next("its moment")? {
            NOTHING => (None, None),
            text => {
                let (moment, given) = text.split_once(' ').unzip();
                let moment = Moment::parse(moment.unwrap_or(text));
                let moment = moment
                    .map_err(|e| LinkError(format!("the moment in the link: {}", printable(&e))))?;
                let read = |given| number(given, "moment", text, "should be like 5s, or 5s 2");
                (Some(moment), given.map(read).transpose()?)
            }
        };
        let selected = match next("which node to look at")? {
            NOTHING => None,
            text => Some(number(text, "node", text, "must be a port")?),
        };
        let end = match version {
            1 => NOTHING,
            _ => next("how far the run went")?,
        };
        let end = (end != NOTHING).then(|| Moment::parse(end)).transpose();
        let end = end.map_err(|e| LinkError(format!("the end in the link: {e}")))?;
        let mut commands: Vec<TimedCommand> = Vec::new();
        let mut sweep = None;
        for line in lines {
            if sweep.is_some() {
                return wrong("the link goes on after its sweep; ask for it again");
            }
            if line.starts_with("sweep ") {
                let read = parse_recorded(line).map_err(|e| LinkError(e.to_string()))?;
                if let Some(Statement::Sweep(parsed)) = read.map(|read| read.line.statement) {
                    sweep = Some(parsed);
                }
                continue;
            }
            if commands.len() >= COMMANDS_MAX {
                return wrong(format!("the link has more than {COMMANDS_MAX} commands"));
            }
            let place = format!("command {} of the link", commands.len() + 1);
            let given = read_command(line).map_err(|e| LinkError(format!("{place}: {e}")))?;
            let is_later = |last: &TimedCommand| last.moment.at > given.moment.at;
            if commands.last().is_some_and(is_later) {
                return wrong(format!("{place} comes before the one above it"));
            }
            commands.push(given);
        }
        Ok(Self {
            scenario,
            versions,
            seed: Seed(seed),
            commands,
            end,
            moment,
            given,
            selected,
            sweep,
        })
    }
}

/// Parses a number in a field of a link; the error names the field, quotes its whole text, and says what is `expected`.
fn number<T: FromStr>(
    text: &str,
    field: &str,
    whole: &str,
    expected: &str,
) -> Result<T, LinkError> {
    let why = || {
        format!(
            "the {field} in the link is {}, but {expected}",
            quoted(whole)
        )
    };
    text.parse().map_err(|_| LinkError(why()))
}

fn canonical(given: &TimedCommand) -> String {
    format!("{} {}", given.moment, given.command)
}

/// Returns the built-in scenario with the longest set-up that a recording begins with, and the number of its commands.
fn scenario_of(editions: &Editions, recording: &Recording) -> (Option<Scenario>, usize) {
    let begins = |scenario: &Scenario| {
        let mut commands = recording.commands.iter();
        let is_its = scenario
            .set_up()
            .all(|command| commands.next() == Some(&command));
        is_its.then(|| (*scenario, recording.commands.len() - commands.len()))
    };
    // `max_by_key` takes the last of equal ones, so current scenarios come after former ones.
    let all = editions.former.iter().chain(editions.offered);
    let longest = all.filter_map(begins).max_by_key(|(_, length)| *length);
    match longest {
        Some((scenario, length)) if length > 0 => (Some(scenario), length),
        _ => (None, 0),
    }
}

/// Returns the scenario that a link refers to, in the right edition.
fn edition(
    editions: &Editions,
    version: u32,
    slug: &str,
    edition: &str,
) -> Result<Scenario, LinkError> {
    let first = FIRST_EDITIONS.iter().find(|(first, _)| *first == slug);
    let edition = match (version, first) {
        (1, Some((_, first))) => first,
        _ => edition,
    };
    let mut all = editions.offered.iter().chain(editions.former);
    let of_that_name = all.clone().any(|scenario| scenario.slug == slug);
    let meant = all.find(|scenario| scenario.slug == slug && scenario.edition() == edition);
    match meant {
        Some(scenario) => Ok(*scenario),
        None if of_that_name => wrong(format!(
            "the link begins with the scenario {} in the edition of another version of Watercooler, {}; \
             reload the page, or ask for the run as a file",
            printable(slug),
            quoted(edition)
        )),
        None => wrong(format!(
            "the link begins with a scenario that is not here, {}; reload the page",
            quoted(slug)
        )),
    }
}

fn read_command(line: &str) -> Result<TimedCommand, String> {
    let read = parse_recorded(&format!("at {line}")).map_err(|e| e.sentence)?;
    match read.map(|read| read.line) {
        Some(CommandLine {
            at: Some(moment),
            statement: Statement::Do(command),
        }) => Ok(TimedCommand { moment, command }),
        _ => Err("it should be like: 2.5s kill ada".to_owned()),
    }
}

/// Returns the protocol versions of a scenario that a link must contain, sorted.
fn versions_of(scenario: &Scenario) -> Vec<String> {
    let mut versions: Vec<String> = Vec::new();
    for protocol in scenario.script().protocols_mut() {
        versions.extend(protocol.versions());
    }
    sort::sort(&mut versions);
    versions.dedup();
    versions
}

/// Returns a scenario after its set-up, with these protocol versions; without a scenario, an empty room.
fn set_up_of(
    scenario: Option<&Scenario>,
    versions: &[String],
    seed: Seed,
) -> Result<ScheduledRun, LinkError> {
    let Some(scenario) = scenario else {
        return Ok(ScheduledRun::of(Simulation::new(seed)));
    };
    let mut script = scenario.script();
    for protocol in script.protocols_mut() {
        *protocol = protocol.made_with(versions).map_err(LinkError)?;
    }
    let mut room = script
        .begin(Some(seed), &[])
        .expect("a test sets every built-in scenario up");
    room.set_up()
        .expect("a test sets every built-in scenario up");
    Ok(room)
}

/// Parses the version prefix of a link, like `w2`.
fn version_number(text: &str) -> Option<u32> {
    text.strip_prefix('w')?.parse().ok()
}

/// Returns the commands in a link that was written by hand, with or without the address before it; `None` if it is another link.
pub(crate) fn commands(link: &str) -> Option<String> {
    let text = percent_decode_str(link.trim())
        .decode_utf8_lossy()
        .into_owned();
    let is_of_commands = |text: &str| {
        let line = text.lines().next().unwrap_or_default();
        let word = line.split(['.', ' ']).next().unwrap_or_default();
        // A single word is more often an anchor in a page than a misspelt command.
        let is_like = line.contains(' ') && begins_like_a_command(line);
        !word.is_empty() && version_number(word).is_none() && (is_like || parse(line).is_ok())
    };
    // A # among the commands begins a comment.
    let (address, rest) = text.split_once('#').unwrap_or(("", &text));
    if is_of_commands(address) {
        Some(text)
    } else {
        is_of_commands(rest).then(|| rest.to_owned())
    }
}

/// Returns the decoded value of an option in an address, or in its query alone.
pub(crate) fn query_value(address: &str, name: &str) -> Option<String> {
    let mut options = address.split('#').next()?.rsplit(['?', '&']);
    options
        .find_map(|option| option.strip_prefix(name)?.strip_prefix('='))
        .map(|value| percent_decode_str(value).decode_utf8_lossy().into_owned())
}

/// Encodes a text as the value of an option in an address.
pub(crate) fn percent_encoded(text: &str) -> String {
    utf8_percent_encode(text, NON_ALPHANUMERIC).to_string()
}

/// Checks the length, the version and the checksum of a link; returns its version and its text.
fn unsealed(link: &str) -> Result<(u32, String), LinkError> {
    let link = link.trim();
    let link = link.rsplit_once('#').map_or(link, |(_, link)| link);
    if link.len() > CHARS_MAX {
        return wrong(format!(
            "the link is {} characters long; the limit is {CHARS_MAX}; ask for the run as a file",
            link.len()
        ));
    }
    let mut parts = link.split('.');
    let version = parts.next();
    let payload = parts.next();
    let sum = parts.next();
    let number = version.and_then(version_number);
    let (Some(number), Some(payload)) = (number, payload) else {
        return wrong(format!(
            "this is not a link to a run; a link has w{VERSION}. after the #, or commands like new 12"
        ));
    };
    if !(1..=VERSION).contains(&number) {
        return wrong(format!(
            "the link has version {number}, and this Watercooler reads versions up to {VERSION}; \
             reload the page, or ask for the run as a file"
        ));
    }
    let (Some(sum), None) = (sum, parts.next()) else {
        return wrong("the link is cut off; copy it whole");
    };
    let text = BASE64
        .decode(payload)
        .ok()
        .and_then(|bytes| String::from_utf8(bytes).ok());
    let Some(text) = text.filter(|text| checksum(number, text) == sum) else {
        return wrong("the link is damaged; copy it again, whole");
    };
    Ok((number, text))
}

/// Returns a link of the current version that contains this text.
pub(super) fn sealed(text: &str) -> String {
    let sum = checksum(VERSION, text);
    format!("w{VERSION}.{}.{sum}", BASE64.encode(text))
}

/// Returns eight hexadecimal digits of a hash of the text.
pub(crate) fn checksum(version: u32, text: &str) -> String {
    let mut sum = Fingerprint::new(Seed(u64::from(version)));
    sum.add_text(text);
    sum.to_string()[..8].to_owned()
}

#[cfg(test)]
mod tests;
