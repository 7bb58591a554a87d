//! Lessons: scenario files that also ask a question, explain what happens, and offer something to try.
//!
//! The lesson is written in comments below the commands, so every lesson is also a scenario that opens anywhere.
//! docs/authors.md describes the format.

use crate::base::comment::Field;
use crate::base::text::{is_blank, nearest, printable};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Statement, parse, statements};
use crate::runs::playback::{REAL_TIME, SPEEDS};
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScenarioAction;
use crate::teaching::arrow::split_at_arrow;

pub(crate) use built_in::{
    BuiltInLesson, FAILURE_LESSONS, LESSONS, find_built_in, restore_failure_story,
};
pub(crate) use count::format_run_time;
pub(crate) use count::{Count, fill_placeholders, find_node, informed_nodes};
pub(crate) use link::{LINK_PREFIX, encode_link_body};
use puzzle::{Puzzle, is_puzzle};

pub(crate) mod built_in;
mod count;
pub(crate) mod fixes;
pub(crate) mod lecture;
pub(crate) mod link;
pub(crate) mod lint;
pub(crate) mod part;
pub(crate) mod presentation;
pub(crate) mod puzzle;
pub(crate) mod rehearsal;
pub(crate) mod rooms;

/// The most bytes of a lesson. The page sets it up as soon as it opens, so it has to be small.
const BYTES_MAX: usize = 50_000;
/// The most nodes of a lesson.
const NODES_MAX: u64 = 1_000;
/// The most commands of a lesson.
const COMMANDS_MAX: usize = 1_000;

/// What is wrong with a line of a lesson.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Problem {
    /// The number of the line within its lesson, from 1.
    line: usize,
    sentence: String,
}

impl Problem {
    /// Returns the sentence with its line in the file. `lines_before` is the number of lines above the lesson.
    fn sentence_with_line(&self, lines_before: usize) -> String {
        format!("line {}: {}", lines_before + self.line, self.sentence)
    }
}

/// A lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Lesson {
    /// Its title.
    pub title: String,
    /// Why it matters, in a sentence or two: the first paragraph of the story.
    pub why: String,
    /// The whole story, by paragraph.
    pub story: Vec<String>,
    /// The text of its file.
    pub text: String,
    /// The question.
    pub question: String,
    /// The answers or the fixes to choose from.
    pub guesses: Vec<String>,
    /// The index of the right answer.
    pub right: usize,
    /// The name of the node that the lesson is about: its news colours the picture of the room, or its false alarms are counted.
    pub about: Option<String>,
    /// The number on the screen.
    pub count: Option<Count>,
    /// Whether the picture shows beside each node the book that it takes for the favourite of the `about` node.
    pub names_books: bool,
    /// The playback speed, as an index of [`SPEEDS`].
    pub speed: usize,
    /// The moments at which playback stops to explain something, in order.
    pub steps: Vec<Stop>,
    /// The explanation that is shown at the end.
    pub answer: String,
    /// Things to try. In a real failure, the first is the fix that works.
    pub tries: Vec<Try>,
    /// The question that leads to the next lesson.
    pub next: String,
    /// The report, if the lesson repeats a real failure.
    pub account: Option<IncidentReport>,
}

/// The report of a real failure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct IncidentReport {
    /// The systems it was reported for, and the year.
    pub whose: String,
    /// What happened.
    pub story: String,
    /// The sources, each as its address and its name.
    pub sources: Vec<(String, String)>,
}

/// A moment at which playback stops.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Stop {
    /// The moment.
    pub at: SimTime,
    /// The caption, with `{placeholders}` for numbers.
    pub text: String,
    /// The button whose commands are given before time continues.
    pub order: Option<CommandButton>,
}

/// A button and its commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CommandButton {
    /// The label.
    pub label: String,
    /// The commands, separated by semicolons.
    pub commands: String,
}

/// Something to try after the answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Try {
    /// The button.
    pub order: CommandButton,
    /// Whether the run starts from the beginning; otherwise it continues from the answer.
    pub begins_again: bool,
    /// The result, and the moment at which it is shown.
    pub result: Stop,
}

/// Returns whether a text is a lesson and not only a scenario, whose comments may contain a question too.
pub(crate) fn is_lesson(text: &str) -> bool {
    let has_any_key = |keys: &[&str]| {
        text.lines()
            .filter_map(KeyedLine::parse)
            .any(|line| keys.contains(&line.key))
    };
    has_any_key(&["question"]) && (has_any_key(&["at", "answer"]) || is_puzzle(text))
}

/// The words that begin a line of a lesson.
const KEYS: [&str; 27] = [
    "question",
    "guesses",
    "about",
    "count",
    "beside",
    "speed",
    "at",
    "answer",
    "try",
    "go on",
    "fix",
    "after",
    "next",
    "lesson",
    "part",
    "reported for",
    "source",
    "show",
    "race",
    "used in",
    "puzzle",
    "goal",
    "moves",
    "protected",
    "turns",
    "hint",
    "failure",
];

/// A line of a lesson, like `# at 2s: Ada tells two others.`
#[derive(Clone, Copy)]
struct KeyedLine<'a> {
    /// One of the [`KEYS`].
    key: &'static str,
    /// The time between the key and the colon; empty for keys that take none.
    time: &'a str,
    /// The text after the colon.
    value: &'a str,
}

impl<'a> KeyedLine<'a> {
    /// Reads a line of a file; `None` if it is no comment with a key.
    fn parse(line: &'a str) -> Option<Self> {
        let Field { head, value, .. } = Field::of(line).filter(|field| field.is_plain)?;
        let (key, time) = KEYS
            .into_iter()
            .find_map(|key| Some((key, strip_words(head, key)?)))?;
        // Times are the only words that a key takes: a sentence with a colon is no line of a lesson.
        let takes_time = matches!(key, "at" | "after");
        (takes_time != time.is_empty()).then_some(Self { key, time, value })
    }
}

/// Returns the number and the value of each line with one of these keys.
fn lines_with_keys<'a>(text: &'a str, keys: &'a [&str]) -> impl Iterator<Item = (usize, &'a str)> {
    (1..).zip(text.lines()).filter_map(|(number, line)| {
        let KeyedLine { key, value, .. } = KeyedLine::parse(line)?;
        keys.contains(&key).then_some((number, value))
    })
}

/// Returns the rest of a text that begins with these whole words, however they are spaced.
fn strip_words<'a>(text: &'a str, words: &str) -> Option<&'a str> {
    words.split(' ').try_fold(text, |text, word| {
        let rest = text.strip_prefix(word)?;
        (rest.is_empty() || rest.starts_with(is_blank)).then(|| rest.trim_matches(is_blank))
    })
}

/// Returns the new terms of a lesson's answer, separated by commas.
pub(crate) fn new_terms(text: &str) -> String {
    let answers = lines_with_keys(text, &["answer"]);
    let terms = answers.flat_map(|(_, answer)| answer.split('*').skip(1).step_by(2));
    terms.collect::<Vec<_>>().join(", ")
}

impl Lesson {
    /// Reads the lessons of a file. Each begins with its scenario; a line `# lesson:` separates them.
    ///
    /// # Errors
    /// One sentence with the line that is wrong, and what it should look like.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn read_all(text: &str) -> Result<Vec<Self>, String> {
        let sections = lecture::sections(text)
            .into_iter()
            .filter(lecture::Section::has_lesson);
        sections
            .map(|section| Self::read(&section.text, section.lines_before))
            .collect()
    }

    /// Reads a lesson. `lines_before` is the number of lines above it in its file, for errors.
    fn read(text: &str, lines_before: usize) -> Result<Self, String> {
        let (lesson, problems) = Self::read_leniently(text, lines_before)?;
        match problems.first() {
            Some(problem) => Err(problem.sentence_with_line(lines_before)),
            None => lesson
                .missing_line_sentence(lines_before)
                .map_or(Ok(lesson), Err),
        }
    }

    /// Reads a lesson, and skips the lines that cannot be read. Returns their problems too.
    fn read_leniently(text: &str, lines_before: usize) -> Result<(Self, Vec<Problem>), String> {
        if text.len() > BYTES_MAX {
            return Err(format!("a lesson has at most {} kB", BYTES_MAX / 1_000));
        }
        let scenario = ScenarioFile::parse(text).map_err(|mut error| {
            error.line += if error.line > 0 { lines_before } else { 0 };
            error.to_string()
        })?;
        check_size(&scenario)?;
        let mut lesson = Self {
            title: scenario.title.clone(),
            why: scenario.story.first().cloned().unwrap_or_default(),
            story: scenario.story.clone(),
            text: text.to_owned(),
            speed: REAL_TIME,
            ..Self::default()
        };
        let mut problems = Vec::new();
        let mut has_latest_try_failed = false;
        let has_fixes = lesson.has_fixes();
        for (number, line) in (1..).zip(text.lines()) {
            let Some(line) = KeyedLine::parse(line).filter(|line| has_fixes || line.key != "fix")
            else {
                continue;
            };
            // The `after` of a broken `try` is skipped, or it would overwrite the previous result.
            if line.key == "after" && has_latest_try_failed {
                continue;
            }
            let error = lesson.read_line(line).err();
            if matches!(line.key, "try" | "go on" | "fix") {
                has_latest_try_failed = error.is_some();
            }
            problems.extend(error.map(|sentence| Problem {
                line: number,
                sentence,
            }));
        }
        if has_fixes {
            problems.extend(lesson.finish_fixes());
        }
        if is_puzzle(text) {
            problems.extend(lesson.read_puzzle(&scenario));
        }
        Ok((lesson, problems))
    }

    /// Returns what keeps its puzzle from being played. As a lesson, a puzzle has one stop: its first turn.
    fn read_puzzle(&mut self, scenario: &ScenarioFile) -> Vec<Problem> {
        let puzzle = match Puzzle::read(&self.text, scenario) {
            Ok(puzzle) => puzzle,
            Err(problems) => return problems,
        };

        self.steps = vec![Stop {
            at: puzzle.turns[0],
            text: self.question.clone(),
            order: None,
        }];
        Vec::from_iter(puzzle::game::Game::begin(self).err())
    }

    /// Returns a sentence about the first required line that is missing. It says where a later lesson of a file begins.
    fn missing_line_sentence(&self, lines_before: usize) -> Option<String> {
        let requirements = [
            (
                self.title.is_empty(),
                "a title in its first line, like # My lesson",
            ),
            (
                self.question.is_empty() && is_puzzle(&self.text),
                "the task of its puzzle, like # question: Keep Solaris from Barbara.",
            ),
            (
                self.question.is_empty(),
                "a question, like # question: How many will hear?",
            ),
            (
                self.steps.is_empty(),
                "a caption, like # at 2s: Ada tells two others.",
            ),
            (
                self.tries
                    .iter()
                    .any(|thing_to_try| thing_to_try.result.text.is_empty()),
                "a result after each fix or thing to try, like # after 9s: All have heard.",
            ),
            (
                self.answer.is_empty() && !is_puzzle(&self.text),
                "an answer, like # answer: This is gossip.",
            ),
        ];
        let (_, description) = requirements
            .into_iter()
            .find(|(is_missing, _)| *is_missing)?;
        Some(match lines_before {
            0 => format!("the lesson needs {description}"),
            _ => format!("line {}: the lesson needs {description}", lines_before + 1),
        })
    }

    /// Reads a line into the lesson. Other keys are left to [`presentation`] and [`puzzle`], and [`lecture`] has split the file.
    fn read_line(&mut self, KeyedLine { key, time, value }: KeyedLine<'_>) -> Result<(), String> {
        match key {
            "question" => value.clone_into(&mut self.question),
            "answer" => value.clone_into(&mut self.answer),
            "next" => value.clone_into(&mut self.next),
            "about" => self.about = Some(value.to_owned()),
            "beside" if value == "books" => self.names_books = true,
            "beside" => {
                return Err(format!(
                    "the picture cannot show {} beside people; write books",
                    printable(value)
                ));
            }
            "reported for" => {
                // The first paragraph of the story introduces the lesson, the second one tells what happened.
                let story = self.story.get(1).cloned().unwrap_or_default();
                self.account = Some(IncidentReport {
                    whose: value.to_owned(),
                    story,
                    sources: Vec::new(),
                });
            }
            "source" => self.add_report_source(value)?,
            "guesses" => self.set_guesses(value)?,
            "count" => self.count = Some(read_count(value)?),
            "speed" => self.speed = read_speed_index(value)?,
            "at" => self.add_caption(time, value)?,
            "try" | "go on" => self.tries.push(Try {
                order: read_try_button(value)?,
                begins_again: key == "try",
                result: Stop::default(),
            }),
            "fix" => self.add_fix(value)?,
            "after" => self.set_try_result(time, value)?,
            _ => {}
        }
        Ok(())
    }

    /// Adds a source, written as its address and its name, to the report of the failure.
    fn add_report_source(&mut self, text: &str) -> Result<(), String> {
        let report = self
            .account
            .as_mut()
            .ok_or("a source comes after # reported for: …")?;
        let source = text
            .split_once(' ')
            .filter(|(address, _)| address.starts_with("https://"));
        let (address, name) = source.ok_or("a source is an https:// address and its name")?;
        report
            .sources
            .push((address.to_owned(), name.trim().to_owned()));
        Ok(())
    }

    /// Sets the guesses and the right one, from a text like `5 / *12* / 19`.
    fn set_guesses(&mut self, text: &str) -> Result<(), String> {
        let guesses: Vec<&str> = text.split('/').map(str::trim).collect();
        let right = guesses
            .iter()
            .position(|guess| guess.starts_with('*') && guess.ends_with('*'));
        self.right = right.ok_or("the right guess has stars around it, like 5 / *12* / 19")?;
        self.guesses = guesses
            .iter()
            .map(|guess| guess.trim_matches('*').to_owned())
            .collect();
        Ok(())
    }

    /// Adds a caption, which may end in a button.
    fn add_caption(&mut self, time: &str, caption: &str) -> Result<(), String> {
        let at = SimTime::ZERO + Span::parse(time)?;
        if self.steps.last().is_some_and(|previous| previous.at >= at) {
            return Err(format!("{time} is not after the caption before it"));
        }
        let (text, button) = split_off_button(caption)?;
        self.steps.push(Stop {
            at,
            text,
            order: button,
        });
        Ok(())
    }

    /// Sets the result of the latest thing to try.
    fn set_try_result(&mut self, time: &str, text: &str) -> Result<(), String> {
        let thing_to_try = self
            .tries
            .last_mut()
            .ok_or("a result comes after the thing to try, # try: …")?;
        thing_to_try.result = Stop {
            at: SimTime::ZERO + Span::parse(time)?,
            text: text.to_owned(),
            order: None,
        };
        Ok(())
    }
}

/// Refuses a scenario that is too large for a lesson.
fn check_size(scenario: &ScenarioFile) -> Result<(), String> {
    let node_counts = scenario.steps.iter().map(|step| match &step.action {
        ScenarioAction::Do(Command::NewMany { count, .. }) => u64::from(*count),
        ScenarioAction::Do(Command::New { .. }) => 1,
        _ => 0,
    });
    let nodes = node_counts.sum::<u64>();
    let commands = scenario.steps.len();

    if nodes > NODES_MAX {
        return Err(format!(
            "a lesson has at most {NODES_MAX} nodes, and this one creates {nodes}"
        ));
    }
    if commands > COMMANDS_MAX {
        return Err(format!(
            "a lesson has at most {COMMANDS_MAX} commands, and this one has {commands}"
        ));
    }
    Ok(())
}

/// Reads the word for a number, like `heard`.
fn read_count(word: &str) -> Result<Count, String> {
    Count::from_keyword(word).ok_or_else(|| {
        let advice = match nearest(word, Count::keywords()) {
            Some(suggestion) => format!("did you mean {suggestion}?"),
            None => format!(
                "these can: {}",
                Count::keywords().collect::<Vec<_>>().join(", ")
            ),
        };
        format!("{} cannot be counted; {advice}", printable(word))
    })
}

/// Reads the label of a playback speed, and returns its index in [`SPEEDS`].
fn read_speed_index(label: &str) -> Result<usize, String> {
    SPEEDS
        .iter()
        .position(|speed| speed.label == label)
        .ok_or_else(|| {
            let labels = SPEEDS.map(|speed| speed.label).join(", ");
            format!("{} is no speed; these are: {labels}", printable(label))
        })
}

/// Reads the button of a thing to try, like `Stop him -> kill bob`.
fn read_try_button(text: &str) -> Result<CommandButton, String> {
    let (label, button) = split_off_button(text)?;
    let button = button.ok_or("a thing to try ends in -> and a command, like -> kill ada")?;
    Ok(CommandButton { label, ..button })
}

/// Splits a text from the commands after its arrow, and checks them. The last sentence before the arrow is the label of the button, and
/// stays in the text only if it is the only one.
fn split_off_button(value: &str) -> Result<(String, Option<CommandButton>), String> {
    let Some((text, commands)) = split_at_arrow(value) else {
        return Ok((value.to_owned(), None));
    };
    let text = text.trim();
    let commands = commands.trim();
    for piece in statements(commands) {
        match parse(piece.text) {
            Ok(Some(parsed)) if matches!(parsed.line.statement, Statement::Do(_)) => {}
            Ok(_) => return Err(format!("{} does not change the room", printable(commands))),
            Err(error) => return Err(format!("{}: {error}", printable(commands))),
        }
    }
    let (text, label) = match text.rsplit_once(". ") {
        Some((text, label)) => (format!("{text}."), label),
        None => (text.to_owned(), text),
    };
    let button = CommandButton {
        label: label.trim_end_matches('.').to_owned(),
        commands: commands.to_owned(),
    };
    Ok((text, Some(button)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::sessions::finished;

    const SMALL_LESSON: &str = "# Small\n\nnew ada\nnew bob\nrun 2s\n\n# question: How many?\n# at 1s: One.\n# answer: *One*.\n";

    #[test]
    fn a_file_can_have_several_lessons() {
        let two_lessons = format!(
            "{SMALL_LESSON}# lesson:\n{}",
            SMALL_LESSON.replace("Small", "Second")
        );
        let titles = Lesson::read_all(&two_lessons)
            .map(|lessons| lessons.into_iter().map(|lesson| lesson.title));
        let titles: Vec<String> = titles.expect("both can be read").collect();
        assert_eq!(titles, ["Small", "Second"]);
        assert!(is_lesson(&two_lessons) && !is_lesson("# question: why?\nnew 5"));
    }

    #[test]
    fn a_lesson_is_read_as_people_type_it() {
        let documented_form = format!(
            "{SMALL_LESSON}# at 2s: News goes ada → bob. Stop him -> kill bob\n# go on: Wake him -> restart bob\n# after 3s: Back.\n"
        );
        let read_lesson = |text: &str| Lesson {
            text: String::new(),
            ..Lesson::read(text, 0).expect(text)
        };
        assert_eq!(
            read_lesson(&documented_form).steps[1].text,
            "News goes ada → bob."
        );
        for typed_form in [
            format!("\n \n#\n{documented_form}"),
            documented_form.replace("->", "→"),
            documented_form.replace("->", "=>"),
            documented_form.replace("->", "-->"),
            documented_form.replace("# ", "\u{200b}#\u{a0}"),
            documented_form.replace("go on", "go\u{a0}on"),
            documented_form.replace("at ", "at\u{a0}"),
        ] {
            assert_eq!(
                read_lesson(&typed_form),
                read_lesson(&documented_form),
                "{typed_form}"
            );
        }
    }

    #[test]
    fn a_mistake_is_reported_with_its_line() {
        for (from, to, expected) in [
            (
                "# at 1s: One.",
                "# at noon: One.",
                "line 8: noon is not a time; write it like 500ms, 2.5s or 3m",
            ),
            (
                "# at 1s: One.",
                "# at 1s: One. Go -> kil ada",
                "line 8: kil ada: there is no command kil",
            ),
            (
                "# at 1s: One.",
                "# at 1s: One.\n# at 1s: Two.",
                "line 9: 1s is not after the caption before it",
            ),
            (
                "# answer: *One*.\n",
                "",
                "the lesson needs an answer, like # answer: This is gossip.",
            ),
            (
                "# answer",
                "# guesses: 1 / 2\n# answer",
                "line 9: the right guess has stars around it, like 5 / *12* / 19",
            ),
            (
                "# answer",
                "# count: sheep\n# answer",
                "line 9: sheep cannot be counted; these can: heard, know, messages,",
            ),
            ("new ada", "nw ada", "line 3"),
            (
                "new ada",
                "new 1000",
                "a lesson has at most 1000 nodes, and this one creates 1001",
            ),
            (
                "new ada",
                &"heal\n".repeat(999),
                "a lesson has at most 1000 commands, and this one has 1001",
            ),
            (
                "# Small",
                &"# ".repeat(30_000),
                "a lesson has at most 50 kB",
            ),
        ] {
            let error = Lesson::read_all(&SMALL_LESSON.replace(from, to)).expect_err(to);
            assert!(error.starts_with(expected), "{error}");
        }
    }

    #[test]
    fn only_nodes_count_as_nodes() {
        let text = SMALL_LESSON.replace("new ada", "set ttl 2\nnew 999");
        assert_eq!(Lesson::read_all(&text).err(), None);
    }

    #[test]
    fn words_agree_with_their_number() {
        let setup_commands = "set gossip 1s\nlatency 50ms\nnew ada\nnew bob\nlink ada bob";
        let [before, after] =
            ["1ms", "5s"].map(|time| finished(&format!("{setup_commands}\nrun {time}")));
        let captions =
            [before, after].map(|run| fill_placeholders("{heard} have heard", &run, Some("ada")));
        assert_eq!(captions, ["0 have heard", "1 has heard"]);
    }

    #[test]
    fn the_example_in_the_documentation_is_a_lesson() {
        let page = include_str!("../../docs/authors.md");
        let example = page
            .split("```")
            .nth(1)
            .expect("there is an example")
            .trim_start();
        let lessons = Lesson::read_all(example).expect("it can be read");
        assert_eq!((lessons.len(), lessons[0].steps.len()), (1, 2));
        for word in presentation::SHOW_WORDS {
            assert!(page.contains(&format!("| `{word}")), "{word}");
        }
        assert_eq!(lint::describe_problems(example), [""; 0]);
        for word in Count::keywords().chain(lint::OTHER_PLACEHOLDERS) {
            assert!(page.contains(&format!("`{{{word}}}`")), "{word}");
        }
        let undocumented_keys = KEYS
            .iter()
            .filter(|key| !page.contains(&format!("# {key}")));
        assert_eq!(undocumented_keys.count(), 0);
    }
}
