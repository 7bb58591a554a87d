//! Reads the steps of an exercise from the comments of its file.
//!
//! A check that is silently ignored would let wrong code pass. So a line whose meaning is clear is accepted in any
//! spelling, and a line that is nearly one of the format is an error. All other comments are the teacher's own.

use std::sync::Arc;

use super::own_judge::OwnJudge;
use super::{Check, Exercise, ExerciseStep, GradedSearch, TestRoom};
use crate::base::comment::{Comment, Field, single_spaced};
use crate::base::ratio::Ratio;
use crate::base::text::{is_blank, joined, printable};
use crate::base::time::Span;
use crate::command::{parse, statements};
use crate::protocol::Question;
use crate::search::Extreme;
use crate::teaching::arrow::split_at_arrow;

/// The most seeds that an exercise can ask for.
const SEED_COUNT_MAX: u64 = 1_000;
/// The longest cut of a graded search.
const EXTREME_CUT_MAX: Span = Span::from_secs(3_600);
/// The indentation from which a line is code, whatever it says.
const CODE_INDENT: usize = 5;
const RULES: [&str; 3] = ["forwarding", "peers only", "nobody dropped"];
const STRAY_JUDGE: &str = "a judge needs the line # room judge: above it, with the colon";
/// The advice for a room that cannot be read.
const ROOM_ADVICE: &str = "write a room like # room: Half of it is lost, within 30 s -> loss 50%";

/// The words before the colon of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Key {
    Helpers,
    Step,
    Say,
    StarterCode,
    Check,
    Room,
    CheckRoom,
    Hint,
    Seeds,
    Rules,
    MessagesPerRound,
    Question,
    MessagesPerRequest,
    Bytes,
    Deadline,
    BugSearch,
    GradedSearch,
    Judge,
}

/// The spellings of the keys. The first of each is the documented one.
const KEY_SPELLINGS: [(&str, Key); 22] = [
    ("check helpers", Key::Helpers),
    ("helpers", Key::Helpers),
    ("step", Key::Step),
    ("say", Key::Say),
    ("begin", Key::StarterCode),
    ("check", Key::Check),
    ("room", Key::Room),
    ("check room", Key::CheckRoom),
    ("hint", Key::Hint),
    ("room seeds", Key::Seeds),
    ("seeds", Key::Seeds),
    ("room rules", Key::Rules),
    ("rules", Key::Rules),
    ("room budget", Key::MessagesPerRound),
    ("budget", Key::MessagesPerRound),
    // These have no short forms, because older files may use `question:` and its like for remarks.
    ("script question", Key::Question),
    ("room messages", Key::MessagesPerRequest),
    ("room bytes", Key::Bytes),
    ("room deadline", Key::Deadline),
    ("bug search", Key::BugSearch),
    ("graded search", Key::GradedSearch),
    ("room judge", Key::Judge),
];

impl Key {
    /// Returns the key with that name, in the singular or the plural.
    fn from_name(name: &str) -> Option<Self> {
        let has_name =
            |spelling: &str| spelling.trim_end_matches('s') == name.trim_end_matches('s');
        KEY_SPELLINGS
            .into_iter()
            .find_map(|(spelling, key)| has_name(spelling).then_some(key))
    }

    /// Returns the key that a name misses by a letter, or by two if the key is long.
    fn from_misspelling(name: &str) -> Option<Self> {
        /// The length of a key from which it may have a second typo.
        const LONG_KEY_BYTES: usize = 8;
        let is_near = |spelling: &str| {
            // Too many ordinary words are near the other keys.
            let allows_typos = !["say", "seeds", "rules"].contains(&spelling);
            // Older files may have `room notes:`.
            let extra_typos = if spelling == "room bytes" {
                0
            } else {
                spelling.len() / LONG_KEY_BYTES
            };
            allows_typos && strsim::damerau_levenshtein(name, spelling) <= 1 + extra_typos
        };
        KEY_SPELLINGS
            .into_iter()
            .find_map(|(spelling, key)| is_near(spelling).then_some(key))
    }

    /// Returns the key of a limit that some words in lower case begin with, if the rest is a value for it.
    fn of_limit_without_colon(words: &str) -> Option<Self> {
        let words = words.replacen('=', " ", 1);
        words.match_indices(' ').take(2).find_map(|(at, _)| {
            let key = Self::from_name(&words[..at])?;
            let value = words[at..]
                .trim_start_matches([' ', '-', ';'])
                .trim_end_matches('.');
            let is_readable = match key {
                Self::Seeds | Self::MessagesPerRound => parse_positive_number(value).is_some(),
                Self::Bytes => parse_bytes(value).is_some(),
                Self::MessagesPerRequest => value
                    .split(' ')
                    .take(3)
                    .any(|it| parse_positive_number(it).is_some()),
                Self::Deadline => parse_deadline(value).is_some(),
                Self::Rules => value.split(',').all(|rule| RULES.contains(&rule.trim())),
                Self::Question => parse_question(value).is_ok(),
                Self::GradedSearch => parse_graded_search(value).is_ok(),
                Self::CheckRoom => parse_room(value).is_ok(),
                _ => false,
            };
            is_readable.then_some(key)
        })
    }

    /// Returns the documented beginning of its line, like `# step:`.
    fn line_prefix(self) -> String {
        let spelling = KEY_SPELLINGS.into_iter().find(|(_, key)| *key == self);
        format!("# {}:", spelling.map_or("", |(name, _)| name))
    }
}

/// A comment that is not empty.
struct CommentLine<'a> {
    number: usize,
    /// The width of the spaces after the `#`.
    indent: usize,
    /// What follows them.
    text: &'a str,
    /// Its parts around the colon, if it has one.
    field: Option<Field<'a>>,
}

impl<'a> CommentLine<'a> {
    /// Reads a line of the file; `None` if it is no comment, or an empty one.
    fn parse(number: usize, line: &'a str) -> Option<Self> {
        let comment = Comment::of(line)?;
        let indent = comment.indent();
        let text = comment.text();
        let field = comment.field().filter(|_| indent < CODE_INDENT);

        (!text.is_empty()).then_some(Self {
            number,
            indent,
            text,
            field,
        })
    }

    /// Returns its key and the text after the colon.
    fn key_and_value(&self) -> Option<(Key, &'a str)> {
        Some((Key::from_name(&self.name()?)?, self.field?.value))
    }

    /// Returns the words before its colon, in lower case and without a number.
    fn name(&self) -> Option<String> {
        let key = self.field?.key();
        Some(
            key.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ')
                .to_owned(),
        )
    }

    /// Refuses a remark that sets a limit, such as `deadline: 2 s`, which would never be tested. `deadline: 12 March` sets none.
    fn refuse_limit(&self, is_in_story: bool) -> Result<(), String> {
        let Some((name, field)) = self
            .name()
            .zip(self.field)
            .filter(|(_, it)| is_amount(it.value))
        else {
            return Ok(());
        };
        // A story may describe its room, or say how long the class has.
        if is_in_story && (name.starts_with("room ") || field.value.contains("min")) {
            return Ok(());
        }

        let advice = match Key::from_name(&format!("room {name}")) {
            Some(key) => format!(
                "write {} {} below its room",
                key.line_prefix(),
                printable(field.value)
            ),
            None if name.starts_with("room ") => {
                "remove it, or the colon if it is a remark".to_owned()
            }
            None => return Ok(()),
        };
        Err(format!(
            "an exercise has no line # {}:, so nothing would test it; {advice}",
            printable(&name)
        ))
    }

    fn key(&self) -> Option<Key> {
        self.key_and_value().map(|(key, _)| key)
    }

    /// Returns whether its key is one that can follow the line `# step:`.
    fn begins_step_body(&self) -> bool {
        matches!(
            self.key(),
            Some(Key::Say | Key::StarterCode | Key::Check | Key::Room | Key::CheckRoom)
        )
    }

    /// Returns whether it is code wherever it stands.
    fn is_surely_code(&self) -> bool {
        self.indent >= CODE_INDENT || self.key().is_none() && looks_like_code(self.text)
    }
}

/// Returns whether a text begins with a number, alone or with a unit that a limit of a room may have.
fn is_amount(text: &str) -> bool {
    const UNITS: &str = "ms millisecond s sec second min minute round b byte kb mb message for per";
    let rest = text
        .trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',' || is_blank(c));
    let word = rest
        .split(|c: char| !c.is_alphabetic())
        .next()
        .unwrap_or_default()
        .to_lowercase();
    let is_unit = |unit| word == unit || word.strip_suffix('s') == Some(unit);

    // A date such as 12.3.2027 has two points.
    let is_number = text.starts_with(|c: char| c.is_ascii_digit());
    let is_bare = rest.is_empty() && text.trim_end_matches('.').matches('.').count() < 2;
    is_number && (is_bare || UNITS.split(' ').any(is_unit))
}

fn looks_like_code(text: &str) -> bool {
    let is_call = text.ends_with(");") || text.starts_with("expect(");
    is_call || text.ends_with(['{', '}']) || text.ends_with(';') && text.contains('=')
}

/// Returns whether a text in lower case has no word that would be out of place in a mistyped `room judge:`.
fn may_be_judge_heading(text: &str) -> bool {
    const WORDS: [&str; 5] = ["room", "judge", "roomjudge", "referee", "grader"];
    let is_near = |word| {
        WORDS
            .iter()
            .any(|it| strsim::damerau_levenshtein(word, it) <= 1)
    };
    let words = text.split(|c: char| !c.is_alphabetic());
    words.filter(|word| !word.is_empty()).all(is_near)
}

/// Returns the comments of a file that are not empty.
fn comment_lines(text: &str) -> impl Iterator<Item = CommentLine<'_>> {
    (1..)
        .zip(text.lines())
        .filter_map(|(number, line)| CommentLine::parse(number, line))
}

/// Returns whether a text is an exercise.
pub(crate) fn is_exercise(text: &str) -> bool {
    // A scenario's story may have steps too, but no checks.
    let has_any_key = |keys: &[Key]| {
        comment_lines(text)
            .filter_map(|line| line.key())
            .any(|key| keys.contains(&key))
    };
    text.lines().any(|line| line.starts_with("# step: "))
        || has_any_key(&[Key::Step]) && has_any_key(&[Key::Check, Key::Room, Key::CheckRoom])
}

/// Reads the steps of an exercise, its question and its searches for bugs. The other fields stay empty.
///
/// # Errors
/// One sentence with the line that is wrong, and what it should look like.
pub(super) fn read(text: &str) -> Result<Exercise, String> {
    let lines: Vec<CommentLine<'_>> = comment_lines(text).collect();
    let mut reader = Reader::default();
    for (index, line) in lines.iter().enumerate() {
        reader
            .read_line(line, lines.get(index + 1))
            .map_err(|error| format!("line {}: {error}", line.number))?;
    }
    reader.finish()
}

/// The code that indented lines belong to.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum CodeBlock {
    /// There is no block: they are part of the story.
    #[default]
    None,
    Helpers,
    /// The starter code of the latest step.
    StarterCode,
    /// The latest check.
    Check,
    /// The latest judge.
    Judge,
}

/// A judge as it is read.
struct JudgeBlock {
    /// The number of the line with its key.
    line_number: usize,
    /// The index of its room among all; `None` if it is for every room.
    room_index: Option<usize>,
    code: String,
}

/// The latest line with a key.
#[derive(Clone, Copy)]
struct LatestKeyedLine {
    key: Key,
    /// The number of the last line of its text, which may continue below it.
    last_line_number: usize,
}

/// Reads an exercise line by line.
#[derive(Default)]
struct Reader {
    steps: Vec<ExerciseStep>,
    helpers: String,
    question: Option<Question>,
    bug_search_text: Option<String>,
    graded_search: Option<GradedSearch>,
    judges: Vec<JudgeBlock>,
    /// The number of the first remark that defines a judge.
    remarked_judge_line_number: Option<usize>,
    block: CodeBlock,
    /// The indentation of the block's first line of code.
    block_indent: Option<usize>,
    latest_keyed_line: Option<LatestKeyedLine>,
    /// The number of the latest line of code.
    latest_code_line_number: Option<usize>,
    /// The number of the line of each check.
    check_line_numbers: Vec<usize>,
    line_warnings: Vec<String>,
}

impl Reader {
    /// Reads a comment. The `next` one helps to decide what it is.
    fn read_line(
        &mut self,
        line: &CommentLine<'_>,
        next: Option<&CommentLine<'_>>,
    ) -> Result<(), String> {
        match line.key_and_value() {
            Some((key, _)) if self.is_story(key, line, next) => Ok(()),
            Some((key, value)) => {
                self.latest_keyed_line = Some(LatestKeyedLine {
                    key,
                    last_line_number: line.number,
                });
                self.check_line_numbers
                    .extend((key == Key::Check).then_some(line.number));
                self.apply_keyed_line(key, value, line.number)
            }
            None if self.is_stray_judge(line) => self.read_stray_judge(line),
            None if self.is_code(line) => {
                // One skipped line between two lines of starter code is an empty line of it.
                if self.block == CodeBlock::StarterCode
                    && self
                        .latest_code_line_number
                        .is_some_and(|latest_number| latest_number + 2 == line.number)
                    && self.block_indent.is_some()
                {
                    self.current_step(Key::StarterCode)?.begin.push('\n');
                }
                self.latest_code_line_number = Some(line.number);
                self.add_code(line.text, line.indent, line.number)
            }
            None => self.read_prose(line, next),
        }
    }

    /// Returns whether a line with a key is a sentence of the story, like `Step 1: write the message`. The story ends at the first step.
    fn is_story(&self, key: Key, line: &CommentLine<'_>, next: Option<&CommentLine<'_>>) -> bool {
        let is_as_documented = line.text.starts_with(&key.line_prefix()["# ".len()..]);
        let is_meant_as_key = match key {
            Key::Step => is_as_documented || next.is_some_and(CommentLine::begins_step_body),
            Key::Helpers | Key::Check => {
                is_as_documented || next.is_some_and(CommentLine::is_surely_code)
            }
            Key::Room | Key::CheckRoom => line
                .key_and_value()
                .is_some_and(|(_, room)| parse_room(room).is_ok()),
            Key::Question
            | Key::MessagesPerRequest
            | Key::Bytes
            | Key::Deadline
            | Key::BugSearch
            | Key::GradedSearch
            | Key::Judge => true,
            Key::Say
            | Key::StarterCode
            | Key::Hint
            | Key::Seeds
            | Key::Rules
            | Key::MessagesPerRound => false,
        };
        self.steps.is_empty() && !is_meant_as_key
    }

    /// Returns whether a comment without a key defines a judge that would never run.
    fn is_stray_judge(&self, line: &CommentLine<'_>) -> bool {
        let text = single_spaced(line.text).replace(" (", "(");
        let Some((before, after)) = text.split_once("fn judge(") else {
            return false;
        };
        if before.is_empty() && self.is_code(line) {
            // A helper of the checks may have that name too.
            return self.block != CodeBlock::Judge && after.starts_with("room)");
        }

        // A sentence or a comment in the code may mention the function.
        let rest = after.split_once(')').unwrap_or_default().1.trim_start();
        let is_definition = rest.starts_with('{') || before.is_empty() && rest.is_empty();
        let is_in_code = line.indent >= CODE_INDENT && self.is_code(line);
        is_definition && !is_in_code && !before.contains('`')
    }

    /// Refuses a judge that would never run, unless prose precedes it, as in `Last year: fn judge(room) { … }`.
    fn read_stray_judge(&mut self, line: &CommentLine<'_>) -> Result<(), String> {
        let text = single_spaced(line.text).to_lowercase();
        let (before, _) = text.split_once("fn judge").unwrap_or_default();
        if !before.starts_with("//") && may_be_judge_heading(before) {
            return Err(STRAY_JUDGE.to_owned());
        }

        let number = line.number;
        self.remarked_judge_line_number.get_or_insert(number);
        self.line_warnings.push(format!(
            "line {number} is only a remark, so its judge never runs; {STRAY_JUDGE}"
        ));
        Ok(())
    }

    /// Returns whether a comment without a key is a line of the current block of code.
    fn is_code(&self, line: &CommentLine<'_>) -> bool {
        let judge = self
            .judges
            .last()
            .filter(|_| self.block == CodeBlock::Judge);
        if judge.is_some_and(|it| it.code.matches('{').count() > it.code.matches('}').count()) {
            return true;
        }

        let follows_code_key = matches!(
            self.latest_keyed_line.map(|latest| latest.key),
            Some(Key::Helpers | Key::StarterCode | Key::Check | Key::Judge)
        );
        // Below code with the documented indentation, a line with less is a remark.
        let is_indented =
            line.indent > 1 && self.block_indent.is_none_or(|indent| indent < CODE_INDENT);
        self.block != CodeBlock::None && (line.is_surely_code() || follows_code_key && is_indented)
    }

    /// Reads the value of a line with a key.
    fn apply_keyed_line(
        &mut self,
        key: Key,
        value: &str,
        line_number: usize,
    ) -> Result<(), String> {
        match key {
            Key::Helpers if self.steps.is_empty() => self.begin_block(CodeBlock::Helpers),
            Key::Helpers => return Err("the helpers come before the first # step: …".to_owned()),
            Key::Step => {
                let title = value.to_owned();
                self.steps.push(ExerciseStep {
                    title,
                    ..ExerciseStep::default()
                });
                // Code directly below the title is starter code too.
                self.begin_block(CodeBlock::StarterCode);
            }
            Key::Say => append_to_task(&mut self.current_step(key)?.text, value),
            Key::StarterCode => {
                self.begin_block(CodeBlock::StarterCode);
                if looks_like_code(value) {
                    self.add_code(value, CODE_INDENT, line_number)?;
                }
            }
            Key::Check => {
                let check = Check {
                    title: value.to_owned(),
                    code: String::new(),
                    helpers: self.helpers.clone(),
                };
                self.current_step(key)?.checks.push(check);
                self.begin_block(CodeBlock::Check);
            }
            Key::Room | Key::CheckRoom => {
                let is_specific_to_exercise = key == Key::CheckRoom;
                let room = TestRoom {
                    is_specific_to_exercise,
                    ..parse_room(value)?
                };
                self.current_step(key)?.rooms.push(room);
            }
            Key::Hint => append_words(&mut self.current_room(key)?.hint, value),
            Key::Seeds => {
                let seed_count =
                    parse_positive_number(value).filter(|seed_count| *seed_count <= SEED_COUNT_MAX);
                self.current_room(key)?.seed_count =
                    Some(seed_count.ok_or(format!("a room has 1 to {SEED_COUNT_MAX} seeds"))?);
            }
            Key::MessagesPerRound => {
                let advice = "write the most messages of a round like # room budget: 15000";
                self.current_room(key)?.messages_per_round_max =
                    Some(parse_positive_number(value).ok_or(advice)?);
            }
            Key::Rules => value
                .split(',')
                .try_for_each(|rule| self.apply_rule(&single_spaced(rule).to_lowercase()))?,
            Key::Question => self.question = Some(parse_question(value)?),
            Key::MessagesPerRequest => self.apply_messages_per_request(value)?,
            Key::Bytes => {
                let advice =
                    "write the most bytes of all messages together like # room bytes: 500000";

                self.current_room(key)?.bytes_max = Some(parse_bytes(value).ok_or(advice)?);
            }
            Key::Judge => self.begin_judge(value, line_number)?,
            Key::Deadline => self.apply_deadline(value)?,
            Key::BugSearch => append_words(self.bug_search_text.get_or_insert_default(), value),
            Key::GradedSearch if self.graded_search.is_some() => {
                return Err(format!(
                    "an exercise has one {}; remove the other",
                    key.line_prefix()
                ));
            }
            Key::GradedSearch => self.graded_search = Some(parse_graded_search(value)?),
        }
        Ok(())
    }

    /// Begins the judge of the latest room, or before the first step that of all rooms.
    fn begin_judge(&mut self, value: &str, line_number: usize) -> Result<(), String> {
        self.require_question(Key::Judge, |_| true)?;
        if self.steps.last().is_some_and(|step| step.rooms.is_empty()) {
            return Err("# room judge: comes after its # room: …, or for all rooms before the first # step: …".to_owned());
        }

        let room_index = self
            .steps
            .iter()
            .flat_map(|step| &step.rooms)
            .count()
            .checked_sub(1);
        if let Some(other) = self.judges.last().filter(|it| it.room_index == room_index) {
            return Err(format!(
                "a room has one judge; join this one with that in line {}",
                other.line_number
            ));
        }

        self.judges.push(JudgeBlock {
            line_number,
            room_index,
            code: String::new(),
        });
        self.begin_block(CodeBlock::Judge);
        if looks_like_code(value) {
            self.add_code(value, CODE_INDENT, line_number)?;
        }
        Ok(())
    }

    /// Gives the rooms their judges. Refuses one that does not compile, and lines that rely on the built-in truth.
    fn assign_judges(&mut self) -> Result<(), String> {
        if let Some(number) = self.remarked_judge_line_number
            && self.judges.is_empty()
        {
            return Err(format!("line {number}: {STRAY_JUDGE}"));
        }

        for judge in &self.judges {
            let refuse = |why: &str| Err(format!("line {}: {why}", judge.line_number));
            if judge.code.is_empty() {
                return refuse(
                    "this judge has no code; write fn judge(room) { … } below, indented after the #",
                );
            }
            if self.graded_search.is_some() || self.bug_search_text.is_some() {
                return refuse(
                    "a search does not know this judge; remove # graded search: and # bug search:",
                );
            }
            OwnJudge::new(&judge.code)?;

            let code: Arc<str> = judge.code.as_str().into();
            let rooms = self
                .steps
                .iter_mut()
                .flat_map(|step| &mut step.rooms)
                .enumerate();
            for (_, room) in
                rooms.filter(|(index, _)| judge.room_index.is_none_or(|it| it == *index))
            {
                if room.messages_per_request_limit.is_some() {
                    return refuse(
                        "# room messages: does not work with a judge; let the judge add up node.sent instead",
                    );
                }
                if room.judge.is_some() {
                    self.line_warnings.push(format!(
                        "in the room \"{}\", the judge in line {} replaces the general judge in line {}; \
                         if that judge's tests should apply too, repeat them",
                        printable(&room.title),
                        judge.line_number,
                        self.judges[0].line_number
                    ));
                }
                room.judge = Some(Arc::clone(&code));
            }
        }
        Ok(())
    }

    /// Sets the messages for each request that the latest room has to stay below.
    fn apply_messages_per_request(&mut self, value: &str) -> Result<(), String> {
        let advice = "write the messages that a room has to stay below like # room messages: 40 for each request";
        let count = value
            .split_whitespace()
            .find_map(parse_positive_number)
            .ok_or(advice)?;
        self.require_question(Key::MessagesPerRequest, |question| {
            !question.is_about_nodes()
        })?;
        self.current_room(Key::MessagesPerRequest)?
            .messages_per_request_limit = Some(count);
        Ok(())
    }

    /// Sets the deadline of the latest room.
    fn apply_deadline(&mut self, value: &str) -> Result<(), String> {
        self.require_question(Key::Deadline, |_| true)?;
        let deadline = parse_deadline(value).ok_or("write a deadline like # room deadline: 2 s")?;
        self.current_room(Key::Deadline)?.deadline = Some(deadline);
        Ok(())
    }

    /// Turns on a rule of the latest room.
    fn apply_rule(&mut self, rule: &str) -> Result<(), String> {
        match rule {
            "forwarding" => self.current_room(Key::Rules)?.has_forwarding_rules = true,
            "peers only" => self.current_room(Key::Rules)?.is_peers_only = true,
            "nobody dropped" => {
                self.require_question(Key::Rules, |question| question == Question::Members)?;
                self.current_room(Key::Rules)?
                    .forbids_dropping_running_nodes = true;
            }
            _ => {
                return Err(format!("the rules of a room are {}", joined(&RULES, "and")));
            }
        }
        Ok(())
    }

    /// Refuses a line that would have no effect with the exercise's question.
    fn require_question(&self, key: Key, is_suitable: fn(Question) -> bool) -> Result<(), String> {
        if self.question.is_some_and(is_suitable) {
            return Ok(());
        }
        let names = Question::OF_SCRIPTS
            .into_iter()
            .filter(|question| is_suitable(*question))
            .map(|question| question.name().to_owned());
        Err(format!(
            "this {} needs a line {} {} above it",
            key.line_prefix(),
            Key::Question.line_prefix(),
            joined(&Vec::from_iter(names), "or")
        ))
    }

    /// Reads a comment that is neither code nor has a key: a misspelt line, the rest of a sentence, or a remark.
    fn read_prose(
        &mut self,
        line: &CommentLine<'_>,
        next: Option<&CommentLine<'_>>,
    ) -> Result<(), String> {
        if let Some(key) = self.intended_key(line, next) {
            let first_words = line.text.split_inclusive(':').next().unwrap_or_default();
            return Err(format!(
                "an exercise has no line # {}; did you mean {}?",
                printable(first_words),
                key.line_prefix()
            ));
        }
        line.refuse_limit(self.steps.is_empty())?;

        let Some(LatestKeyedLine { key, .. }) = self
            .latest_keyed_line
            .filter(|latest| latest.last_line_number + 1 == line.number)
        else {
            return Ok(());
        };
        let text = match key {
            Key::Say => &mut self.current_step(key)?.text,
            Key::Hint => &mut self.current_room(key)?.hint,
            _ => return Ok(()),
        };
        // It continues the text if it is indented, or if the sentence has not ended.
        if line.indent > 1 || !text.ends_with(['.', '?', '!']) {
            append_words(text, line.text);
            self.latest_keyed_line = Some(LatestKeyedLine {
                key,
                last_line_number: line.number,
            });
        }
        Ok(())
    }

    /// Returns the key that a comment without one was probably meant to have.
    fn intended_key(&self, line: &CommentLine<'_>, next: Option<&CommentLine<'_>>) -> Option<Key> {
        let misspelt = line.name().and_then(|name| Key::from_misspelling(&name));
        if let Some(key) = misspelt {
            return Some(key).filter(|key| !self.is_story(*key, line, next));
        }
        let words = single_spaced(line.text).to_lowercase();
        if let Some(key) = Key::of_limit_without_colon(&words) {
            return Some(key).filter(|key| !self.is_story(*key, line, next));
        }
        let is_judge_heading = matches!(words.trim_end_matches(':'), "room judge" | "judge");
        if is_judge_heading && next.is_some_and(CommentLine::is_surely_code) {
            return Some(Key::Judge);
        }

        let has_key_without_colon =
            |key: Key| words.split(' ').next().and_then(Key::from_name) == Some(key);
        let is_in_step = !self.steps.is_empty();
        let could_be_room = line.field.is_some() || has_key_without_colon(Key::Room);
        if is_in_step && could_be_room && parse_room(line.text).is_ok() {
            Some(Key::Room)
        } else if is_in_step && has_key_without_colon(Key::Check) && next?.is_surely_code() {
            Some(Key::Check)
        } else {
            (has_key_without_colon(Key::Step) && next?.begins_step_body()).then_some(Key::Step)
        }
    }

    fn begin_block(&mut self, block: CodeBlock) {
        self.block = block;
        self.block_indent = None;
    }

    /// Adds a line to the current block. It keeps its indentation beyond that of the block.
    fn add_code(&mut self, text: &str, indent: usize, line_number: usize) -> Result<(), String> {
        let block_indent = *self.block_indent.get_or_insert(indent.min(CODE_INDENT));
        let code = match self.block {
            CodeBlock::None | CodeBlock::Helpers => &mut self.helpers,
            CodeBlock::StarterCode if text.starts_with("expect(") => {
                return Err(
                    "expect belongs to a check; write # check: and a title above this code"
                        .to_owned(),
                );
            }
            CodeBlock::StarterCode => &mut self.current_step(Key::StarterCode)?.begin,
            CodeBlock::Judge => {
                let judge = self
                    .judges
                    .last_mut()
                    .expect("BUG: the block of a judge begins with it");
                let skipped = line_number - 1 - judge.code.matches('\n').count();
                judge.code += &"\n".repeat(skipped);
                &mut judge.code
            }
            CodeBlock::Check => {
                let check = self.current_step(Key::Check)?.checks.last_mut();
                &mut check
                    .expect("BUG: the block of a check begins with it")
                    .code
            }
        };
        *code += &format!(
            "{}{text}\n",
            " ".repeat(indent.saturating_sub(block_indent))
        );
        Ok(())
    }

    /// Returns the step that a line with this key belongs to.
    fn current_step(&mut self, key: Key) -> Result<&mut ExerciseStep, String> {
        let step = self.steps.last_mut();
        step.ok_or_else(|| format!("{} comes after its # step: …", key.line_prefix()))
    }

    /// Returns the room that a line with this key belongs to.
    fn current_room(&mut self, key: Key) -> Result<&mut TestRoom, String> {
        let room = self.current_step(key)?.rooms.last_mut();
        room.ok_or_else(|| format!("{} comes after its # room: …", key.line_prefix()))
    }

    /// Returns what was read, unless there is no step, or one would pass without evidence.
    fn finish(mut self) -> Result<Exercise, String> {
        self.assign_judges()?;

        let checks = self.steps.iter().flat_map(|step| &step.checks);
        for (check, number) in checks.zip(&self.check_line_numbers) {
            if check
                .code
                .lines()
                .all(|line| line.trim_start().starts_with("//"))
            {
                return Err(format!(
                    "line {number}: this check has no code; write it below, indented after the #, like \
                     expect(sent().len(), 2, \"Tell both.\");"
                ));
            }
        }
        let is_untested = |step: &&ExerciseStep| step.checks.is_empty() && step.rooms.is_empty();
        if let Some(step) = self.steps.iter().find(is_untested) {
            let title = printable(&step.title);
            return Err(format!(
                "the step {title} has neither a # check: nor a # room:"
            ));
        }
        if self.steps.is_empty() {
            return Err("an exercise needs a step, like # step: The message".to_owned());
        }
        // Rooms crash fixed nodes, so some constant passes them all.
        if self.question == Some(Question::Leader)
            && self.graded_search.is_none()
            && self.judges.is_empty()
        {
            return Err(
                "only a search crashes the current leader, so a fixed leader would pass; \
                add # graded search: Rooms in which the leader crashes, all right within 60 s -> cut 10m"
                    .to_owned(),
            );
        }
        Ok(Exercise {
            steps: self.steps,
            question: self.question,
            bug_search_text: self.bug_search_text,
            graded_search: self.graded_search,
            line_warnings: self.line_warnings,
            ..Exercise::default()
        })
    }
}

/// Reads the name of a question, with or without quotes.
fn parse_question(text: &str) -> Result<Question, String> {
    let name = text.trim_matches(['"', '“', '”']).to_lowercase();
    let question = Question::OF_SCRIPTS
        .into_iter()
        .find(|question| question.name() == name);
    question.ok_or_else(|| {
        format!(
            "the question of a script is {}",
            joined(&Question::OF_SCRIPTS.map(Question::name), "or")
        )
    })
}

/// Reads a room: its title, `within` a time, and its commands after an arrow.
fn parse_room(text: &str) -> Result<TestRoom, String> {
    const WITHIN: &str = "within ";
    let (title, commands) = split_at_arrow(text).unwrap_or((text, ""));
    let title = single_spaced(title);
    let time_byte_index = title
        .to_ascii_lowercase()
        .rfind(WITHIN)
        .ok_or(ROOM_ADVICE)?
        + WITHIN.len();
    let time = title[time_byte_index..]
        .trim_end_matches('.')
        .replace(' ', "");
    let within = Span::parse(&time)
        .map_err(|_| format!("{} is not a time; {ROOM_ADVICE}", &title[time_byte_index..]))?;
    for statement in statements(commands) {
        parse(statement.text)
            .map_err(|error| format!("{}: {error}", printable(statement.text.trim())))?;
    }
    Ok(TestRoom {
        title,
        within,
        commands: commands.trim().to_owned(),
        ..TestRoom::default()
    })
}

/// Reads a search: its title, `within` a time, and its extremes after an arrow.
fn parse_graded_search(text: &str) -> Result<GradedSearch, String> {
    let advice = "write a search like # graded search: Rooms with faults, all right within 60 s";
    let (title, extremes) = split_at_arrow(text).unwrap_or((text, ""));
    let TestRoom { title, within, .. } = parse_room(title).ok().ok_or(advice)?;

    let extremes = extremes
        .split([';', ','])
        .map(single_spaced)
        .filter(|text| !text.is_empty());
    let extremes = extremes.map(|text| {
        parse_extreme(&text).ok_or_else(|| {
            format!("a search cannot begin with {}; write loss 30%, cut 10m (at most {EXTREME_CUT_MAX}) or small values", printable(&text))
        })
    });
    Ok(GradedSearch {
        title,
        within,
        extremes: extremes.collect::<Result<_, _>>()?,
    })
}

fn parse_extreme(text: &str) -> Option<Extreme> {
    let text = text.to_lowercase();
    let (word, amount) = text.split_once(' ')?;
    match (word, amount.replace(' ', "").as_str()) {
        ("loss", share) => Ratio::parse(share).ok().map(Extreme::Loss),
        ("cut", span) => Span::parse(span)
            .ok()
            .filter(|span| *span <= EXTREME_CUT_MAX)
            .map(Extreme::Cut),
        ("small", "values") => Some(Extreme::SmallValues),
        _ => None,
    }
}

fn parse_bytes(text: &str) -> Option<u64> {
    parse_positive_number(text.trim_end_matches('.').trim_end_matches("bytes"))
}

fn parse_deadline(text: &str) -> Option<Span> {
    Span::parse(&text.trim_end_matches('.').replace(is_blank, "")).ok()
}

/// Reads a number above 0, like `15,000`.
fn parse_positive_number(text: &str) -> Option<u64> {
    let digits = text.replace(|c| is_blank(c) || c == ',', "");
    digits.parse().ok().filter(|number| *number > 0)
}

/// Appends words to a text, after a space if that is not empty.
/// Appends the value of a `say` line. An empty one ends the paragraph, and one with a dash begins an item of a list.
fn append_to_task(text: &mut String, value: &str) {
    let is_break = value.is_empty() || value.starts_with("- ");
    if is_break && !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }
    append_words(text, value);
}

fn append_words(text: &mut String, words: &str) {
    if !text.is_empty() && !text.ends_with('\n') {
        text.push(' ');
    }
    text.push_str(words);
}

#[cfg(test)]
mod tests;
