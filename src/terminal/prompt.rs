//! Talking to a room: line by line at a prompt, or from a script in a pipe.

use std::io::IsTerminal as _;

use rustyline::completion::{Completer, FilenameCompleter, Pair};
use rustyline::config::{CompletionType, Config};
use rustyline::error::ReadlineError;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::history::MemHistory;
use rustyline::validate::{ValidationContext, ValidationResult, Validator};
use rustyline::{Context, Editor, Helper};

use super::arguments::unknown;
use super::help::explain;
use super::input;
use super::interactive_run::{Answer, InteractiveRun, PROMPT_VERBS, is_prompt_word};
use super::knowledge_table::{Screen, wrapped};
use super::output::{VERSION, print, print_coloured, say};
use super::run::about_loners;
use crate::base::text::printable;
use crate::command::{Vocabulary, complete, parse, split_titles, statements};

/// Opens a room: with a first line, if there is one, and then with the lines from the terminal or the pipe.
///
/// Returns whether every planned command took effect.
pub(super) fn open(first: &[String]) -> Result<bool, String> {
    let mut room = InteractiveRun::new();
    let mut is_whole = true;
    let screen = Screen::found();
    let has_keyboard = std::io::stdin().is_terminal();
    // With its output in a file or a pipe, nobody sees a prompt.
    let is_watched = has_keyboard && std::io::stdout().is_terminal();
    if !first.is_empty() {
        let line = line_of(first);
        if parse(&room.simulation().usual_line(&line)?.line).is_err()
            && !PROMPT_VERBS.contains(&first[0].as_str())
            && let Some(why) = unknown(&first[0])
        {
            return Err(why);
        }
        let answer = room.follow(&line)?;
        if is_watched {
            show(&mut room, screen, answer);
        } else {
            if let Answer::Text(text) = answer {
                print(&text);
            }
            is_whole = tell_failed(&mut room);
        }
    }
    if is_watched {
        if first.is_empty() {
            let greeting = format!(
                "Watercooler {VERSION}: people at a water cooler tell each other their favourite books.\n\
                 \n  new 5        five people come in\n  run 5s       five seconds pass\n  kill 8002    a node \
                 crashes\n\nhelp lists all commands, Tab completes them, and Ctrl+D leaves.\n"
            );
            let lines = greeting.split('\n').map(|line| {
                if line.starts_with(' ') {
                    line.to_owned()
                } else {
                    wrapped(line, screen.width)
                }
            });
            print(&lines.collect::<Vec<_>>().join("\n"));
        }
        converse(&mut room, screen)?;
        return Ok(true);
    }
    let script = if has_keyboard {
        String::new()
    } else {
        input::read("-")?.text()?.text
    };
    if first.is_empty() && script.trim().is_empty() {
        return explain(None);
    }
    let titles = split_titles(&script, is_prompt_word);
    for piece in statements(&script) {
        let here = titles
            .iter()
            .filter(|title| title.line == piece.line && piece.column == 0);
        let answer = room
            .advise_quotes(here)
            .and_then(|()| room.follow(piece.text));
        match answer.map_err(|why| format!("line {}: {why}", piece.line))? {
            Answer::Text(text) => {
                print(&text);
            }
            Answer::Leave => break,
            Answer::Nothing | Answer::Room => {}
        }
        is_whole &= tell_failed(&mut room);
    }
    print_coloured(&screen.room(room.simulation()));
    if let Some(advice) = about_loners(room.simulation()) {
        say(&advice);
    }
    Ok(is_whole)
}

/// Reports the planned commands that failed; returns whether there were none.
fn tell_failed(room: &mut InteractiveRun) -> bool {
    let failed = room.failed();
    for why in &failed {
        say(why);
    }
    failed.is_empty()
}

/// Returns the arguments as a line. The shell has removed the quotes around texts with spaces.
fn line_of(arguments: &[String]) -> String {
    let quoted = |argument: &String| {
        if argument.contains(char::is_whitespace) && !argument.starts_with('{') {
            serde_json::Value::from(argument.as_str()).to_string()
        } else {
            argument.clone()
        }
    };
    let line: Vec<String> = arguments.iter().map(quoted).collect();
    let line = line.join(" ");
    match parse(&line) {
        Ok(_) => line,
        // Quotes around several words, like "ada | tod".
        Err(_) => arguments.join(" "),
    }
}

/// Reads lines at a prompt until the user leaves.
fn converse(room: &mut InteractiveRun, screen: Screen) -> Result<(), String> {
    let config = Config::builder()
        .completion_type(CompletionType::List)
        .auto_add_history(true)
        .build();
    let cannot = |e: ReadlineError| format!("the terminal cannot be read: {e}");
    let mut editor = Editor::with_history(config, MemHistory::new()).map_err(cannot)?;
    loop {
        editor.set_helper(Some(Words(room.vocabulary())));
        match editor.readline(&format!("{}> ", room.simulation().now())) {
            Ok(line) => match room.follow(&line) {
                Ok(Answer::Leave) => return Ok(()),
                Ok(answer) => show(room, screen, answer),
                Err(why) => {
                    print(&(wrapped(&why, screen.width) + "\n"));
                }
            },
            Err(ReadlineError::Interrupted) => {
                print("Ctrl+D leaves.\n");
            }
            Err(ReadlineError::Eof) => return Ok(()),
            Err(e) => return Err(cannot(e)),
        }
    }
}

/// Shows an answer on the terminal.
fn show(room: &mut InteractiveRun, screen: Screen, answer: Answer) {
    for why in room.failed() {
        print(&(wrapped(&why, screen.width) + "\n"));
    }
    match answer {
        Answer::Nothing | Answer::Leave => {}
        Answer::Text(text) => {
            print(&text);
        }
        Answer::Room => {
            if let Some(caption) = room.caption() {
                print(&(wrapped(&caption, screen.width) + "\n\n"));
            }
            print_coloured(&screen.room(room.simulation()));
            if let Some(advice) = about_loners(room.simulation()) {
                print(&(wrapped(&advice, screen.width) + "\n"));
            }
        }
    }
}

/// Completes words at the prompt.
struct Words(Vocabulary);

impl Completer for Words {
    type Candidate = Pair;

    fn complete(
        &self,
        line: &str,
        position: usize,
        _: &Context<'_>,
    ) -> rustyline::Result<(usize, Vec<Pair>)> {
        let line = &line[..position];
        let takes_file = ["open ", "save ", "script "];
        if takes_file.iter().any(|verb| line.starts_with(verb)) {
            let (start, mut files) = FilenameCompleter::new().complete_path(line, position)?;
            // The prompt prints them as they are.
            files.retain(|file| printable(&file.replacement) == file.replacement);
            return Ok((start, files));
        }
        let verbs = PROMPT_VERBS.into_iter();
        let verbs = verbs.filter(|verb| !line.is_empty() && verb.starts_with(line));
        let verbs = verbs.map(|verb| Pair {
            display: verb.to_owned(),
            replacement: format!("{verb} "),
        });
        let completions = complete(line, &self.0).into_iter();
        let pairs = completions.map(|completion| Pair {
            display: completion.label,
            replacement: completion.line,
        });
        let pairs = pairs.chain(verbs);
        Ok((0, pairs.collect()))
    }
}

impl Validator for Words {
    /// A message in braces, and a script between lines of three backquotes, may have several lines.
    fn validate(&self, context: &mut ValidationContext<'_>) -> rustyline::Result<ValidationResult> {
        let count = |brace| context.input().matches(brace).count();
        let is_open = match context.input().matches("```").count() {
            0 => count('{') > count('}'),
            fences => fences == 1,
        };
        Ok(if is_open {
            ValidationResult::Incomplete
        } else {
            ValidationResult::Valid(None)
        })
    }
}

impl Hinter for Words {
    type Hint = String;
}

impl Highlighter for Words {}

impl Helper for Words {}
