//! Lessons: scenario files that also ask a question, explain what happens, and offer something to try.
//!
//! The lesson is written in comments below the commands, so every lesson is also a scenario that opens anywhere.
//! docs/lessons.md describes the format.

use crate::base::text::{is_blank, nearest, printable};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Statement, parse, statements};
use crate::history::playback::{REAL_TIME, SPEEDS};
use crate::scenario::file::ScenarioFile;
use crate::scenario::scheduled_run::ScenarioAction;
use crate::simulation::Simulation;
use crate::teaching::comments::{comment_text, split_at_arrow};

pub use built_in::{BuiltIn, FAILURES, LESSONS, named, recognise};
pub(crate) use count::time_in_words;
pub use count::{Count, fill, heard, node};
pub use link::{LINK, link_of_text, text_of_link};

mod built_in;
pub(crate) mod check;
mod count;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub(crate) mod directions;
pub(crate) mod link;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub(crate) mod rehearsal;

/// The most bytes of a lesson. It is set up at once, without asking.
const BYTES_MAX: usize = 50_000;
/// The most nodes of a lesson, where each other command counts like a node.
const NODES_MAX: u64 = 1_000;

/// A line of a lesson, and a sentence about it.
type Problem = (usize, String);

/// A lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lesson {
    /// Its title.
    pub title: String,
    /// Why it matters, in a sentence or two: the first paragraph of the story.
    pub why: String,
    /// The whole story, by paragraph.
    pub story: Vec<String>,
    /// The file.
    pub text: String,
    /// The question.
    pub question: String,
    /// The answers to choose from, and the index of the right one.
    pub guesses: Vec<String>,
    /// The index of the right answer.
    pub right: usize,
    /// The name of the node whose news colours the picture, or whose false alarms are counted.
    pub about: Option<String>,
    /// The number on the screen.
    pub count: Option<Count>,
    /// Whether the picture says beside each node which favourite of the node in `about` it knows.
    pub names_books: bool,
    /// The playback speed, as an index of [`SPEEDS`].
    pub speed: usize,
    /// The moments at which playback stops to explain something, in order.
    pub steps: Vec<Stop>,
    /// The idea, after it has been seen.
    pub answer: String,
    /// Things to try.
    pub tries: Vec<Try>,
    /// The question that leads to the next lesson.
    pub next: String,
    /// The report, if the lesson repeats a real failure.
    pub account: Option<IncidentReport>,
}

/// The report of a real failure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IncidentReport {
    /// The systems it was reported for, and the year.
    pub whose: String,
    /// What happened.
    pub story: String,
    /// The sources: addresses and names.
    pub sources: Vec<(String, String)>,
}

/// A moment at which playback stops.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stop {
    /// The moment.
    pub at: SimTime,
    /// The caption, with `{places}` for numbers.
    pub text: String,
    /// The commands given before time goes on, with the label of their button.
    pub order: Option<CommandButton>,
}

/// A button and its commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandButton {
    /// The label.
    pub label: String,
    /// The commands, separated by semicolons.
    pub commands: String,
}

/// Something to try after the answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Try {
    /// The button.
    pub order: CommandButton,
    /// The run begins again; otherwise it goes on.
    pub begins_again: bool,
    /// The result, and the moment at which it is shown.
    pub result: Stop,
}

/// Returns whether a text is a lesson and not only a scenario, whose comments may contain a question too.
#[must_use]
pub fn is_lesson(text: &str) -> bool {
    let has = |keys: &[&str]| {
        let mut keyed = text.lines().filter_map(keyed_line);
        keyed.any(|(key, ..)| keys.contains(&key))
    };
    has(&["question"]) && has(&["at", "answer"])
}

/// The words that begin a line of a lesson.
const KEYS: [&str; 17] = [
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
    "after",
    "next",
    "lesson",
    "reported for",
    "source",
    "show",
    "used in",
];

/// Returns the key of a line, what follows it before the colon, and the text.
fn keyed_line(line: &str) -> Option<(&'static str, &str, &str)> {
    let (head, text) = comment_text(line)?.split_once(':')?;
    let (key, rest) = KEYS.into_iter().find_map(|key| {
        let rest = key.split(' ').try_fold(head, |head, word| {
            let rest = head.strip_prefix(word)?;
            (rest.is_empty() || rest.starts_with(is_blank)).then(|| rest.trim_matches(is_blank))
        });
        Some((key, rest?))
    })?;
    // Times are the only words that a key takes: a sentence with a colon is no line of a lesson.
    let takes_time = matches!(key, "at" | "after");
    (takes_time != rest.is_empty()).then_some((key, rest, text.trim_matches(is_blank)))
}

/// Returns the text of each lesson in a file, after the number of lines before it.
fn parts(text: &str) -> Vec<(usize, String)> {
    let mut parts = vec![(0, String::new())];
    for (number, line) in text.lines().enumerate() {
        if let Some(("lesson", ..)) = keyed_line(line) {
            parts.push((number + 1, String::new()));
        } else if let Some((_, part)) = parts.last_mut() {
            *part += line;
            part.push('\n');
        }
    }
    parts.retain(|(_, part)| !part.trim().is_empty());
    parts
}

/// Returns the text of the first lesson, if a file has several.
#[cfg_attr(target_arch = "wasm32", allow(dead_code))]
pub(crate) fn first_of_several(text: &str) -> Option<String> {
    let mut parts = parts(text);
    (parts.len() > 1 && is_lesson(text)).then(|| parts.swap_remove(0).1)
}

impl Lesson {
    /// Reads the lessons of a file. Each begins with its scenario; a line `# lesson:` separates them.
    ///
    /// # Errors
    /// One sentence with the line that is wrong, and what it should look like.
    pub fn read_all(text: &str) -> Result<Vec<Self>, String> {
        let parts = parts(text);
        let lessons = parts.iter().map(|(before, part)| Self::read(part, *before));
        lessons.collect()
    }

    /// Returns the lesson's number in two runs, each with its name, in a sentence.
    #[must_use]
    pub fn compared(&self, runs: [(&str, &Simulation); 2]) -> Option<String> {
        let count = self.count?;
        let [one, other] = runs.map(|(name, run)| {
            let (number, words) = count.of(run, self.about.as_deref());
            format!("{number} {words} in {name}")
        });
        Some(format!("{one}, {other}."))
    }

    /// Reads a lesson that begins after so many lines of its file.
    fn read(text: &str, before: usize) -> Result<Self, String> {
        let (lesson, unread) = Self::read_leniently(text, before)?;
        match unread.first() {
            Some((line, why)) => Err(format!("line {}: {why}", before + line)),
            None => lesson.missing_line().map_or(Ok(lesson), Err),
        }
    }

    /// Reads a lesson without the lines that cannot be read, and returns those too.
    fn read_leniently(text: &str, before: usize) -> Result<(Self, Vec<Problem>), String> {
        if text.len() > BYTES_MAX {
            return Err(format!("a lesson has at most {} kB", BYTES_MAX / 1_000));
        }
        let script = ScenarioFile::parse(text).map_err(|mut e| {
            e.line += if e.line > 0 { before } else { 0 };
            e.to_string()
        })?;
        let created = script.steps.iter().map(|step| match &step.action {
            ScenarioAction::Do(Command::NewMany { count, .. }) => u64::from(*count),
            _ => 1,
        });
        if created.sum::<u64>() > NODES_MAX {
            return Err(format!("a lesson has at most {NODES_MAX} nodes"));
        }
        let mut lesson = Self {
            title: script.title.clone(),
            why: script.story.first().cloned().unwrap_or_default(),
            story: script.story.clone(),
            text: text.to_owned(),
            speed: REAL_TIME,
            ..Self::default()
        };
        let (mut unread, mut is_try_unread) = (Vec::new(), false);
        for (number, line) in (1..).zip(text.lines()) {
            let Some((key, time, said)) = keyed_line(line) else {
                continue;
            };
            if key == "after" && is_try_unread {
                continue;
            }
            let why = lesson.read_line(key, time, said).err();
            if matches!(key, "try" | "go on") {
                is_try_unread = why.is_some();
            }
            unread.extend(why.map(|why| (number, why)));
        }
        Ok((lesson, unread))
    }

    /// Returns a sentence about the first required line that is missing.
    fn missing_line(&self) -> Option<String> {
        let missing = [
            (
                self.title.is_empty(),
                "a title in its first line, like # My lesson",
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
                    .any(|experiment| experiment.result.text.is_empty()),
                "a result after each thing to try, like # after 9s: All have heard.",
            ),
            (
                self.answer.is_empty(),
                "an answer, like # answer: This is gossip.",
            ),
        ];
        let (_, what) = missing.into_iter().find(|(is_missing, _)| *is_missing)?;
        Some(format!("the lesson needs {what}"))
    }

    /// Reads a line of the lesson.
    fn read_line(&mut self, key: &str, time: &str, said: &str) -> Result<(), String> {
        match key {
            "question" => said.clone_into(&mut self.question),
            "answer" => said.clone_into(&mut self.answer),
            "next" => said.clone_into(&mut self.next),
            "about" => self.about = Some(said.to_owned()),
            "beside" if said == "books" => self.names_books = true,
            "beside" => {
                return Err(format!(
                    "the picture cannot show {} beside people; write books",
                    printable(said)
                ));
            }
            "reported for" => {
                // The first paragraph of the story introduces the lesson, the second one tells what happened.
                let story = self.story.get(1).cloned().unwrap_or_default();
                self.account = Some(IncidentReport {
                    whose: said.to_owned(),
                    story,
                    sources: Vec::new(),
                });
            }
            "source" => {
                let account = self.account.as_mut();
                let account = account.ok_or("a source comes after # reported for: …")?;
                let source = said
                    .split_once(' ')
                    .filter(|(address, _)| address.starts_with("https://"));
                let (address, name) =
                    source.ok_or("a source is an https:// address and its name")?;
                account
                    .sources
                    .push((address.to_owned(), name.trim().to_owned()));
            }
            "guesses" => {
                let all: Vec<&str> = said.split('/').map(str::trim).collect();
                let right = all
                    .iter()
                    .position(|one| one.starts_with('*') && one.ends_with('*'));
                self.right =
                    right.ok_or("the right guess has stars around it, like 5 / *12* / 19")?;
                self.guesses = all
                    .iter()
                    .map(|one| one.trim_matches('*').to_owned())
                    .collect();
            }
            "count" => {
                let count = Count::named(said);
                let count = count.ok_or_else(|| {
                    let words = Count::words().collect::<Vec<_>>().join(", ");
                    let advice = match nearest(said, Count::words()) {
                        Some(near) => format!("did you mean {near}?"),
                        None => format!("these can: {words}"),
                    };
                    format!("{} cannot be counted; {advice}", printable(said))
                })?;
                self.count = Some(count);
            }
            "speed" => {
                let speed = SPEEDS.iter().position(|speed| speed.label == said);
                let labels = SPEEDS.map(|speed| speed.label).join(", ");
                self.speed = speed.ok_or(format!(
                    "{} is no speed; these are: {labels}",
                    printable(said)
                ))?;
            }
            "at" => {
                let at = SimTime::ZERO + Span::parse(time)?;
                if self.steps.last().is_some_and(|last| last.at >= at) {
                    return Err(format!("{time} is not after the caption before it"));
                }
                let (text, order) = split_off_button(said)?;
                self.steps.push(Stop { at, text, order });
            }
            "try" | "go on" => {
                let (label, order) = split_off_button(said)?;
                let order =
                    order.ok_or("a thing to try ends in -> and a command, like -> kill ada")?;
                self.tries.push(Try {
                    order: CommandButton { label, ..order },
                    begins_again: key == "try",
                    result: Stop::default(),
                });
            }
            "after" => {
                let last = self.tries.last_mut();
                let last = last.ok_or("a result comes after the thing to try, # try: …")?;
                last.result = Stop {
                    at: SimTime::ZERO + Span::parse(time)?,
                    text: said.to_owned(),
                    order: None,
                };
            }
            _ => {}
        }
        Ok(())
    }
}

/// Splits a text from the commands after its arrow, and checks them. The label is the last sentence before the arrow.
fn split_off_button(said: &str) -> Result<(String, Option<CommandButton>), String> {
    let Some((text, commands)) = split_at_arrow(said) else {
        return Ok((said.to_owned(), None));
    };
    let (text, commands) = (text.trim(), commands.trim());
    for piece in statements(commands) {
        match parse(piece.text) {
            Ok(Some(read)) if matches!(read.line.statement, Statement::Do(_)) => {}
            Ok(_) => return Err(format!("{} does not change the room", printable(commands))),
            Err(e) => return Err(format!("{}: {e}", printable(commands))),
        }
    }
    let (text, label) = match text.rsplit_once(". ") {
        Some((text, label)) => (format!("{text}."), label),
        None => (text.to_owned(), text),
    };
    let order = CommandButton {
        label: label.trim_end_matches('.').to_owned(),
        commands: commands.to_owned(),
    };
    Ok((text, Some(order)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::sessions::finished;

    const SMALL: &str = "# Small\n\nnew ada\nnew bob\nrun 2s\n\n# question: How many?\n# at 1s: One.\n# answer: *One*.\n";

    #[test]
    fn a_file_can_have_several_lessons() {
        let both = format!("{SMALL}# lesson:\n{}", SMALL.replace("Small", "Second"));
        let titles = Lesson::read_all(&both).map(|all| all.into_iter().map(|lesson| lesson.title));
        let titles: Vec<String> = titles.expect("both can be read").collect();
        assert_eq!(titles, ["Small", "Second"]);
        assert!(is_lesson(&both) && !is_lesson("# question: why?\nnew 5"));
    }

    #[test]
    fn a_lesson_is_read_as_people_type_it() {
        let plain = format!(
            "{SMALL}# at 2s: News goes ada → bob. Stop him -> kill bob\n# go on: Wake him -> restart bob\n# after 3s: Back.\n"
        );
        let read = |text: &str| Lesson {
            text: String::new(),
            ..Lesson::read(text, 0).expect(text)
        };
        assert_eq!(read(&plain).steps[1].text, "News goes ada → bob.");
        for typed in [
            format!("\n \n#\n{plain}"),
            plain.replace("->", "→"),
            plain.replace("->", "=>"),
            plain.replace("->", "-->"),
            plain.replace("# ", "\u{200b}#\u{a0}"),
            plain.replace("go on", "go\u{a0}on"),
            plain.replace("at ", "at\u{a0}"),
        ] {
            assert_eq!(read(&typed), read(&plain), "{typed}");
        }
    }

    #[test]
    fn a_mistake_is_reported_with_its_line() {
        for (from, to, says) in [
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
            ("new ada", "new 1000", "a lesson has at most 1000 nodes"),
            (
                "# Small",
                &"# ".repeat(30_000),
                "a lesson has at most 50 kB",
            ),
        ] {
            let why = Lesson::read_all(&SMALL.replace(from, to)).expect_err(to);
            assert!(why.starts_with(says), "{why}");
        }
    }

    #[test]
    fn words_agree_with_their_number() {
        let room = "set gossip 1s\nlatency 50ms\nnew ada\nnew bob\nlink ada bob";
        let [before, after] = ["1ms", "5s"].map(|time| finished(&format!("{room}\nrun {time}")));
        let lesson = Lesson {
            count: Some(Count::Heard),
            about: Some("ada".to_owned()),
            ..Lesson::default()
        };
        let compared = lesson.compared([("A", &before), ("B", &after)]);
        let says = "0 of 1 have heard in A, 1 of 1 has heard in B.";
        assert_eq!(compared.as_deref(), Some(says));
        let filled = [before, after].map(|run| fill("{heard} have heard", &run, Some("ada")));
        assert_eq!(filled, ["0 have heard", "1 has heard"]);
    }

    #[test]
    fn the_example_in_the_documentation_is_a_lesson() {
        let page = include_str!("../../docs/lessons.md");
        let example = page
            .split("```")
            .nth(1)
            .expect("there is an example")
            .trim_start();
        let lessons = Lesson::read_all(example).expect("it can be read");
        assert_eq!((lessons.len(), lessons[0].steps.len()), (1, 2));
        for word in directions::WORDS {
            assert!(page.contains(&format!("| `{word}")), "{word}");
        }
        assert_eq!(check::problems(example), [""; 0]);
        for word in Count::words().chain(check::OTHER_NUMBERS) {
            assert!(page.contains(&format!("`{{{word}}}`")), "{word}");
        }
        let keys = KEYS
            .iter()
            .filter(|key| !page.contains(&format!("# {key}")));
        assert_eq!(keys.count(), 0);
    }
}
