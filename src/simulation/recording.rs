//! Recordings: the seed of a run and its commands, each with its moment.
//!
//! Everything else about the run can be computed from these. A recording is stored as JSON, or as a scenario in the
//! command language.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::rng::Seed;
use crate::command::{Command, CommandLine, Moment, Statement, Until, parse, parse_recorded};

pub(crate) mod migration;

/// The version of the JSON format that is written; earlier versions can still be read.
pub(crate) const FORMAT: u32 = 2;
/// The most commands in a recording.
pub(crate) const COMMANDS_MAX: usize = 20_000;
/// The largest JSON file, in bytes.
pub(crate) const BYTES_MAX: usize = 4_000_000;
/// The size of recorded commands, in bytes, from which a run accepts no more. The last command still fits.
pub(crate) const COMMANDS_BYTES_MAX: usize = BYTES_MAX - 200_000;

/// The comment below which a file is read literally, as in a recording. Elsewhere, text is normalised as people expect,
/// which would change a few texts: `localhost`, or a name with decomposed accents.
pub(crate) const EXACT: &str = "# Below, every character stands for itself.";

/// A command with its moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedCommand {
    /// The moment.
    pub moment: Moment,
    /// The command.
    pub command: Command,
}

/// A run in the form in which it can be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// The seed of all random draws.
    pub seed: Seed,
    /// The commands given, in order, followed by those planned for later.
    pub commands: Vec<TimedCommand>,
    /// The moment that the run had reached.
    pub end: Moment,
}

impl TimedCommand {
    /// Reads a line of a recording.
    pub(crate) fn read(line: &str) -> Result<Self, String> {
        match parse_recorded(line)
            .map_err(|e| e.to_string())?
            .map(|read| read.line)
        {
            Some(CommandLine {
                at: Some(moment),
                statement: Statement::Do(command),
            }) => Ok(Self { moment, command }),
            _ => Err("it should be like: at 2.5s kill ada".to_owned()),
        }
    }

    /// Returns its size in a recording's JSON, in bytes: an upper bound.
    pub(crate) fn recorded_bytes(&self) -> usize {
        // The 16 bytes are for quotes, comma, line break and indentation.
        let line = self.line().to_string();
        serde_json::Value::from(line).to_string().len() + 16
    }

    pub(crate) fn line(&self) -> CommandLine {
        CommandLine {
            at: Some(self.moment),
            statement: Statement::Do(self.command.clone()),
        }
    }
}

/// The reason why a recording cannot be read or replayed: one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordingError(pub String);

impl std::error::Error for RecordingError {}

impl fmt::Display for RecordingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Json {
    watercooler: u32,
    seed: Seed,
    commands: Vec<String>,
    end: String,
}

impl Recording {
    /// Returns the recording of a run at its beginning.
    #[must_use]
    pub fn new(seed: Seed) -> Self {
        Self {
            seed,
            commands: Vec::new(),
            end: Moment::START,
        }
    }

    /// Returns the recording as JSON: the seed, one line of the command language for each command, and the end.
    #[must_use]
    pub fn to_json(&self) -> String {
        let json = Json {
            watercooler: FORMAT,
            seed: self.seed,
            commands: self.lines().map(|line| line.to_string()).collect(),
            end: self.end.to_string(),
        };
        serde_json::to_string_pretty(&json).expect("numbers and texts can always be written")
    }

    /// Returns whether a text is meant to be JSON. A file in the command language never begins with a brace.
    #[must_use]
    pub fn is_json(text: &str) -> bool {
        text.trim_start_matches('\u{feff}')
            .trim_start()
            .starts_with('{')
    }

    /// Parses a recording from JSON.
    ///
    /// # Errors
    /// Returns one sentence if the text is too long, is not JSON, has another version, or contains an invalid line.
    pub fn from_json(text: &str) -> Result<Self, RecordingError> {
        Ok(Self::read_json(text)?.0)
    }

    /// Reads a recording, and returns a note too if it has an earlier version, whose run no migration can keep.
    pub(crate) fn read_json(text: &str) -> Result<(Self, Option<String>), RecordingError> {
        let wrong = |sentence: String| Err(RecordingError(sentence));
        if text.len() > BYTES_MAX {
            let limit = BYTES_MAX / 1_000_000;
            return wrong(format!(
                "the recording is larger than {limit} MB, the limit"
            ));
        }
        let json: Json = match serde_json::from_str(text.trim_start_matches('\u{feff}')) {
            Ok(json) => json,
            Err(e) => return wrong(format!("this is not a recording of Watercooler: {e}")),
        };
        if !(1..=FORMAT).contains(&json.watercooler) {
            return wrong(format!(
                "the recording has version {}, and this Watercooler reads versions up to {FORMAT}; open it with the one that wrote it",
                json.watercooler
            ));
        }
        if json.commands.len() > COMMANDS_MAX {
            return wrong(format!(
                "the recording has {} commands; the limit is {COMMANDS_MAX}",
                json.commands.len()
            ));
        }
        let mut recording = Self::new(json.seed);
        recording.end = Moment::parse(&json.end)
            .map_err(|e| RecordingError(format!("the end of the recording: {e}")))?;
        for (i, line) in json.commands.iter().enumerate() {
            let wrong = |e: &dyn fmt::Display| {
                RecordingError(format!("command {} of the recording: {e}", i + 1))
            };
            let given = TimedCommand::read(line).map_err(|e| wrong(&e))?;
            if recording
                .commands
                .last()
                .is_some_and(|last| last.moment.at > given.moment.at)
            {
                return Err(wrong(&"it comes before the one above it"));
            }
            recording.commands.push(given);
        }
        if json.watercooler > 1 {
            return Ok((recording, None));
        }
        migration::migrate(&[], &mut recording.commands);
        let note =
            migration::note_on_kept_state(recording.commands.iter().map(|given| &given.command));
        Ok((recording, note))
    }

    /// Returns the recording as a scenario: the same run in the command language.
    #[must_use]
    pub fn to_script(&self) -> String {
        // The script must run until its last command.
        let last = self.commands.last().map(|given| given.moment);
        let end = last
            .filter(|last| last.at > self.end.at)
            .unwrap_or(self.end);
        let run = CommandLine {
            at: None,
            statement: Statement::Run(Until::To(end)),
        };
        let lines = self.lines().chain([run]);
        format!("{}\n{}", Statement::Seed(self.seed), written(lines))
    }

    fn lines(&self) -> impl Iterator<Item = CommandLine> {
        self.commands.iter().map(TimedCommand::line)
    }
}

/// Stores commands as the lines that a recording has.
pub(crate) mod as_lines {
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    use crate::simulation::recording::TimedCommand;

    pub(crate) fn serialize<S: Serializer>(
        commands: &[TimedCommand],
        to: S,
    ) -> Result<S::Ok, S::Error> {
        to.collect_seq(commands.iter().map(|given| given.line().to_string()))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Vec<TimedCommand>, D::Error> {
        let lines = Vec::<String>::deserialize(from)?;
        lines
            .iter()
            .map(|line| TimedCommand::read(line).map_err(D::Error::custom))
            .collect()
    }
}

/// Returns lines as the text of a file that reads back unchanged; adds [`EXACT`] if needed.
pub(crate) fn written(lines: impl Iterator<Item = CommandLine>) -> String {
    let mut text = String::new();
    let mut is_plain = true;
    for line in lines {
        let written = match &line.statement {
            Statement::Do(Command::Script { name, text }) if !text.contains("\n```") => {
                let at = line
                    .at
                    .map_or(String::new(), |moment| format!("at {moment} "));
                format!("{at}script {name}\n```\n{text}\n```")
            }
            _ => line.to_string(),
        };
        is_plain = is_plain
            && parse(&written).is_ok_and(|read| read.is_some_and(|read| read.line == line));
        text.push_str(&written);
        text.push('\n');
    }
    if is_plain {
        text
    } else {
        format!("{EXACT}\n{text}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn recording() -> Recording {
        Recording::from_json(
            r#"{"watercooler": 1, "seed": 7, "commands": ["at 0s new 3", "at 1.5s#2 kill 8001"], "end": "2s"}"#,
        )
        .expect("a good recording")
    }

    #[test]
    fn a_recording_survives_json() {
        assert_eq!(
            Recording::from_json(&recording().to_json()),
            Ok(recording())
        );
    }

    #[test]
    fn a_recording_can_be_written_as_a_scenario() {
        assert_eq!(
            recording().to_script(),
            "seed 7\nat 0s new 3\nat 1.5s#2 kill 8001\nrun to 2s\n"
        );
    }

    #[test]
    fn an_invalid_recording_is_refused_with_a_reason() {
        let refused = |text: &str| Recording::from_json(text).expect_err(text).0;
        let with = |commands: &str, version: u32| {
            format!(
                r#"{{"watercooler": {version}, "seed": 1, "commands": [{commands}], "end": "0s"}}"#
            )
        };
        assert!(refused("{").starts_with("this is not a recording of Watercooler: "));
        assert!(
            refused("{\"seed\": 1}")
                .starts_with("this is not a recording of Watercooler: missing field")
        );
        assert_eq!(
            refused(&with("", 3)),
            "the recording has version 3, and this Watercooler reads versions up to 2; open it with the one that wrote it"
        );
        assert_eq!(
            refused(&with("\"at 1s kil ada\"", 1)),
            "command 1 of the recording: there is no command kil; did you mean kill? (column 7)"
        );
        for not_a_given in ["\"kill ada\"", "\"at 1s run 5s\"", "\"\""] {
            assert_eq!(
                refused(&with(not_a_given, 1)),
                "command 1 of the recording: it should be like: at 2.5s kill ada"
            );
        }
        assert_eq!(
            refused(&with("\"at 2s stop\", \"at 1s stop\"", 1)),
            "command 2 of the recording: it comes before the one above it"
        );
        assert_eq!(
            refused(&" ".repeat(BYTES_MAX + 1)),
            "the recording is larger than 4 MB, the limit"
        );
    }
}
