//! The files that the commands read.

use std::io::{ErrorKind, Read};
use std::path::Path;

use super::output::say;
use crate::base::encoding::Text;
use crate::base::text::{nearest, quoted};
use crate::command::{Command, Piece, statements};
use crate::protocol::ProtocolConfig;
use crate::protocol::script::Program;
use crate::runs::graph::{self, Graph, GraphForm};
use crate::runs::link;
use crate::runs::loader::{Content, check_size, decoded};
use crate::runs::scenario::{FILE_BYTES_MAX, SCENARIOS, STEPS_MAX, ScenarioParser};
use crate::teaching::exercise::PROTOCOL_NAME;

pub(super) use crate::runs::loader::is_script_name as is_script;

mod links;

/// Something to run.
#[derive(Clone, Debug)]
pub(super) enum Source {
    /// A scenario, a recording or a graph.
    File(File),
    /// A link to a run.
    Link(String),
}

/// A file that has been read.
#[derive(Clone, Debug)]
pub(super) struct File {
    /// Its name in messages.
    pub(super) name: String,
    /// Its text, or why it has none.
    read: Result<Text, String>,
    /// Whether it is a graph, whatever its name.
    pub(super) is_graph: bool,
    /// The scenario, and notes on it, if it opens graphs in other files: with their nodes and links in place of those lines.
    with_graphs: Option<(String, Vec<String>)>,
}

/// The file name that stands for standard input.
const INPUT: &str = "-";
/// The longest name of a file on the usual systems.
const NAME_BYTES_MAX: usize = 255;

impl Source {
    /// Returns the name in messages.
    pub(super) fn name(&self) -> &str {
        match self {
            Self::File(file) => &file.name,
            Self::Link(_) => "the link",
        }
    }

    /// Finds what a word on the command line means: a file, standard input, a link, or a built-in scenario.
    ///
    /// # Errors
    /// One sentence if it is none of them, or the file cannot be read.
    pub(super) fn find(word: &str, is_graph: bool) -> Result<Self, String> {
        if word == INPUT || Path::new(word).exists() {
            return Ok(Self::File(File {
                is_graph,
                ..read(word)?
            }));
        }
        let is_version = |text: &str| {
            let number = text
                .strip_prefix('w')
                .and_then(|text| text.split('.').next());
            text.contains('.') && number.is_some_and(|number| number.parse::<u32>().is_ok())
        };
        if let Some(why) = links::without_run(word) {
            return Err(why);
        }
        if word.contains('#') || word.contains("://") || is_version(word) {
            return Ok(match link::commands(word) {
                Some(text) => Self::File(File::new("the link", text.as_bytes())),
                None => Self::Link(word.to_owned()),
            });
        }
        let slugs = || SCENARIOS.iter().map(|scenario| scenario.slug);
        if let Some(scenario) = SCENARIOS.iter().find(|scenario| scenario.slug == word) {
            return Ok(Self::File(File::new(word, scenario.text.as_bytes())));
        }
        match nearest(word, slugs()) {
            Some(near) => Err(format!(
                "there is no file and no scenario {}; did you mean {near}?",
                quoted(word)
            )),
            // The usual error.
            None => read(word).map(Self::File),
        }
    }
}

impl File {
    /// Decodes a file. A guessed encoding is named here, so that no command can forget it.
    fn new(name: &str, bytes: &[u8]) -> Self {
        let read = decoded(name, bytes).and_then(|read| {
            if links::is_code(read.text.trim()) {
                return Err(format!(
                    "{name} contains only a link; open that link in the page"
                ));
            }
            name_guess(name, &read);
            Ok(read)
        });
        Self {
            name: name.to_owned(),
            read,
            is_graph: false,
            with_graphs: None,
        }
    }

    /// Reads a file, but none that it opens.
    fn read(path: &str) -> Result<Self, String> {
        let cannot = |e| unreadable(path, &e);
        check_size(path, std::fs::metadata(path).map_err(cannot)?.len())?;
        let bytes = std::fs::File::open(path).and_then(read_bounded);
        let bytes = bytes.map_err(cannot)?;
        check_size(path, bytes.len() as u64)?;
        Ok(Self::new(path, &bytes))
    }

    /// Returns its content, of which a scenario is not parsed yet.
    ///
    /// # Errors
    /// One sentence if it is invalid.
    pub(super) fn content(&self) -> Result<Content, String> {
        match &self.with_graphs {
            Some((text, notes)) => {
                let reading =
                    ScenarioParser::new(text.clone()).map_err(|e| format!("{}: {e}", self.name))?;
                Ok(Content::Script(reading, notes.clone()))
            }
            None => Content::of_decoded(&self.name, self.text()?, self.is_graph),
        }
    }

    /// Returns its text.
    ///
    /// # Errors
    /// One sentence if it is not text.
    pub(super) fn text(&self) -> Result<Text, String> {
        self.read.clone()
    }

    /// Returns the graph in it.
    ///
    /// # Errors
    /// One sentence if it is none.
    pub(super) fn graph(&self) -> Result<Graph, String> {
        let text = self.text()?.text;
        let form = graph::form_of(&self.name, &text).unwrap_or(GraphForm::EdgeList);
        graph::read(form, &text).map_err(|e| format!("{}: {e}", self.name))
    }

    /// Reads the graphs and scripts that a scenario opens.
    fn open_graphs(&mut self, folder: &Path) -> Result<(), String> {
        // Text that cannot be decoded has an error of its own later.
        let Ok(read) = self.text() else {
            return Ok(());
        };
        let text = read.text;
        if !statements(&text).any(|piece| opened(&piece).is_some())
            || graph::form_of(&self.name, &text).is_some()
        {
            return Ok(());
        }
        let mut whole = String::new();
        let mut written = 0;
        let mut notes = read.notes;
        for piece in statements(&text) {
            let Some(path) = opened(&piece) else {
                continue;
            };
            let of_line = |why: String| format!("{}: line {}: {why}", self.name, piece.line);
            let (lines, notes_on_graph) = opened_lines(&folder.join(path)).map_err(of_line)?;
            notes.extend(notes_on_graph.iter().map(|note| format!("{path}: {note}")));
            let start = piece.text.as_ptr() as usize - text.as_ptr() as usize;
            whole += &text[written..start];
            whole += &lines;
            written = start + piece.text.len();
        }
        whole += &text[written..];
        self.with_graphs = Some((whole, notes));
        Ok(())
    }
}

/// Reads a file, or standard input, and the graphs that it opens.
///
/// # Errors
/// One sentence if it cannot be read or is too large.
pub(super) fn read(path: &str) -> Result<File, String> {
    let mut file = read_alone(path)?;
    file.open_graphs(Path::new(path).parent().unwrap_or(Path::new("")))?;
    Ok(file)
}

/// Reads a file, or standard input, in which no line opens another file.
///
/// # Errors
/// One sentence if it cannot be read or is too large.
pub(super) fn read_alone(path: &str) -> Result<File, String> {
    if path == INPUT {
        let bytes = read_bounded(std::io::stdin());
        let bytes = bytes.map_err(|e| format!("standard input cannot be read: {e}"))?;
        let name = "standard input";
        check_size(name, bytes.len() as u64)?;
        return Ok(File::new(name, &bytes));
    }
    if Path::new(path).is_dir() {
        return Err(format!("{path} is a folder; name a file in it"));
    }
    File::read(path)
}

/// Names the encoding of a file on standard error, if that is a guess.
pub(super) fn name_guess(name: &str, read: &Text) {
    if let Some(guess) = read.guess_note() {
        say(&format!("{name}: {guess}"));
    }
}

/// Returns the sentence for a path that cannot be read. It may be a link in place of a file.
fn unreadable(path: &str, error: &std::io::Error) -> String {
    if let Some(why) = links::in_place_of_file(path) {
        why
    } else if path.len() > NAME_BYTES_MAX && error.kind() == ErrorKind::InvalidFilename {
        // It is not repeated, because it may be the content of a file, with secrets in it.
        "this is too long for the name of a file; save a text as a file, and open a link in the page".to_owned()
    } else {
        format!("{path} cannot be read: {error}; check its name")
    }
}

/// Reads up to just above the size limit: the length of a pipe or a device is unknown.
fn read_bounded(from: impl Read) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let most = FILE_BYTES_MAX as u64 + 1;
    from.take(most).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Returns the file name in a line like `open friends.csv`.
pub(super) fn opened<'a>(piece: &Piece<'a>) -> Option<&'a str> {
    let line = piece.text.trim();
    let (verb, path) = line.split_once(char::is_whitespace)?;
    let path = path.trim();
    let quoted = path.strip_prefix('"').and_then(|path| path.split_once('"'));
    let path = match quoted {
        Some((path, _)) => path,
        None => path.split(" #").next().unwrap_or(path).trim_end(),
    };
    (verb.eq_ignore_ascii_case("open") && !path.is_empty()).then_some(path)
}

/// Returns the command that runs the script in a file. Without a name it gets that of the file, if a protocol can have it.
///
/// # Errors
/// One sentence if it cannot be read or has a mistake.
pub(super) fn script_line(name: Option<&str>, path: &str) -> Result<String, String> {
    let text = File::read(path)?.text()?.text;
    let stem = Path::new(path).file_stem().and_then(|stem| stem.to_str());
    let stem = stem.filter(|stem| ProtocolConfig::is_custom_name(stem));
    let name = name.or(stem).unwrap_or(PROTOCOL_NAME).to_owned();
    Program::compile(&name, &text).map_err(|mistake| format!("{path}: {mistake}"))?;
    Ok(Command::Script { name, text }.to_string())
}

/// Returns the commands that create the graph or run the script in a file, on one line, so that the lines below keep their numbers;
/// and notes on it.
///
/// # Errors
/// One sentence if it cannot be read or is neither.
pub(super) fn opened_lines(path: &Path) -> Result<(String, Vec<String>), String> {
    let path = path.to_string_lossy();
    if is_script(&path) {
        return Ok((script_line(None, &path)?, Vec::new()));
    }
    let graph = File::read(&path)?.graph()?;
    let script = graph::to_script(&path, &graph);
    let lines = script
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let lines: Vec<&str> = lines.collect();
    debug_assert!(lines.len() <= STEPS_MAX, "a graph fits into a file");
    Ok((lines.join("; "), graph::notes(&graph)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_that_opens_a_graph_names_its_file() {
        for (line, path) in [
            ("open friends.csv", Some("friends.csv")),
            ("  Open my friends.csv  # mine", Some("my friends.csv")),
            ("open \"a # b.csv\" # mine", Some("a # b.csv")),
            ("open", None),
            ("opening x", None),
            ("new open", None),
        ] {
            let piece = Piece {
                text: line,
                line: 1,
                column: 0,
            };
            assert_eq!(opened(&piece), path, "{line}");
        }
    }
}
