//! Finds the mistakes in a file of lessons, also those that do not keep it from opening, so that the teacher meets them before the class
//! does.

use super::built_in::{FAILURE_LESSONS, PUZZLES};
use super::count::unknown_name_sentence;
use super::fixes::has_fixes;
use super::lecture::{Section, has_part_inside_lesson, is_list, names_part, sections};
use super::part::{Part, mistakes};
use super::presentation::PictureOptions;
use super::puzzle::is_puzzle;
use super::rehearsal::{Halt, REHEARSALS_WORK_MAX, Rehearsal};
use super::{
    BuiltInLesson, Count, KEYS, KeyedLine, Lesson, Problem, Try, find_node, lines_with_keys,
    split_off_button,
};
use crate::base::comment::{Comment, Field};
use crate::base::sort;
use crate::base::text::{joined, nearest, printable};
use crate::simulation::Simulation;
use crate::teaching::arrow::split_at_arrow;

/// The most problems that are listed.
const LISTED_PROBLEMS_MAX: usize = 20;
/// The placeholders that are not a [`Count`].
pub(super) const OTHER_PLACEHOLDERS: [&str; 3] = ["missing", "unreached", "time"];
/// The placeholders and counts that mean nothing without `# about:`.
const WORDS_THAT_NEED_ABOUT: [&str; 5] = ["heard", "know", "missing", "unreached", "owners"];
/// The keys that nearly every lesson has.
const TYPICAL_KEYS: [&str; 4] = ["question", "guesses", "at", "answer"];
/// The keys that a lesson has at most once.
const UNREPEATABLE_KEYS: [&str; 7] = [
    "question", "guesses", "answer", "about", "count", "moves", "turns",
];
/// The keys that have an effect in a puzzle.
const PUZZLE_KEYS: [&str; 9] = [
    "question",
    "goal",
    "moves",
    "protected",
    "turns",
    "hint",
    "answer",
    "failure",
    "speed",
];
/// The keys whose values are shown as prose, with placeholders and stars.
const PROSE_KEYS: [&str; 6] = ["question", "at", "answer", "after", "next", "hint"];

/// Returns a sentence for each mistake in a text that is a lesson or is meant to be one: those in names of parts, then the others by line.
pub(crate) fn describe_problems(text: &str) -> Vec<String> {
    if !is_meant_as_lesson(text) {
        return Vec::new();
    }
    let mut work_left = REHEARSALS_WORK_MAX;
    let mut sentences = describe_part_problems(text);
    for section in sections(text) {
        sentences.extend(if section.has_lesson() {
            describe_lesson_problems(&section, &mut work_left)
        } else {
            describe_remark_problems(&section)
        });
    }

    if sentences.len() > LISTED_PROBLEMS_MAX {
        let omitted_count = sentences.len() - (LISTED_PROBLEMS_MAX - 1);
        sentences.truncate(LISTED_PROBLEMS_MAX - 1);
        sentences.push(format!("and {omitted_count} more"));
    }
    sentences
}

/// Returns a sentence for each name of a part that is unknown or missing.
fn describe_part_problems(text: &str) -> Vec<String> {
    let are_left_out = has_part_inside_lesson(text);
    let of_line = |(line, list)| {
        let sentences = match list {
            "" => vec!["the part needs a name, like # part: swim".to_owned()],
            _ if are_left_out => {
                vec!["this part is left out; put each # part: between whole lessons".to_owned()]
            }
            list if !is_list(list) && !Part::listed(list).is_empty() => vec![format!(
                "the plan leaves out {}, because a line with other words is a remark; write only names after # part:",
                names_of_parts(list)
            )],
            list => mistakes(list),
        };
        sentences
            .into_iter()
            .map(move |sentence| Problem { line, sentence }.sentence_with_line(0))
    };
    let mut sentences = Vec::from_iter(lines_with_keys(text, &["part"]).flat_map(of_line));
    sentences.extend(describe_wrapped_lists(text));
    sentences
}

/// Returns a sentence for each line that goes on with the list of parts above it. Such a line is a remark.
fn describe_wrapped_lists(text: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    // The line above, if it is one of a list.
    let mut list_above: Option<&str> = None;
    for (line, text) in (1..).zip(text.lines()) {
        if let Some(keyed) = KeyedLine::parse(text) {
            list_above = (keyed.key == "part").then_some(keyed.value);
            continue;
        }

        let continues = |comment: &Comment<'_>| {
            let is_wrapped = list_above.is_some_and(|it| it.ends_with(',') || comment.indent() > 1);
            is_wrapped && is_list(comment.text())
        };
        list_above = Comment::of(text).filter(continues).map(Comment::text);
        if let Some(list) = list_above {
            let names = names_of_parts(list);
            let sentence = format!(
                "the plan leaves out {names}, because a list has one line; begin this one with # part: too"
            );
            sentences.push(Problem { line, sentence }.sentence_with_line(0));
        }
    }
    sentences
}

fn names_of_parts(list: &str) -> String {
    let names = Vec::from_iter(Part::listed(list).iter().filter_map(Part::name));
    joined(&names, "and")
}

/// Returns a sentence for each remark between two parts that looks like a misspelt key.
fn describe_remark_problems(section: &Section) -> Vec<String> {
    let remarks = (1..)
        .zip(section.text.lines())
        .filter(|(_, text)| KeyedLine::parse(text).is_none());
    let problems = remarks.filter_map(|(line, text)| {
        misspelt_key_sentence(text, true, false).map(|sentence| Problem { line, sentence })
    });
    problems
        .map(|problem| problem.sentence_with_line(section.lines_before))
        .collect()
}

/// Returns a sentence for each mistake in one lesson: first those in its lines, then one about the whole.
fn describe_lesson_problems(section: &Section, work_left: &mut u64) -> Vec<String> {
    let LineProblems {
        mut problems,
        has_misspelt_key,
    } = check_lines(&section.text);
    let whole_lesson_error = match Lesson::read_leniently(&section.text, section.lines_before) {
        Ok((lesson, parse_problems)) => {
            // A missing line is only a consequence of a misspelt one.
            let missing_line_sentence = lesson
                .missing_line_sentence(section.lines_before)
                .filter(|_| !has_misspelt_key && parse_problems.is_empty());
            problems.extend(rehearsal_problems(&lesson, &parse_problems, work_left));
            problems.extend(parse_problems);
            missing_line_sentence
        }
        Err(sentence) => Some(sentence),
    };
    sort::sort_by_key(&mut problems, |problem| problem.line);
    problems.dedup();
    let sentences = problems
        .iter()
        .map(|problem| problem.sentence_with_line(section.lines_before));
    sentences.chain(whole_lesson_error).collect()
}

/// Returns whether a text has two of the [`TYPICAL_KEYS`], misspelt or not. A scenario's story hardly has.
fn is_meant_as_lesson(text: &str) -> bool {
    let key_of = |line| {
        KeyedLine::parse(line)
            .map(|line| line.key)
            .or_else(|| intended_key(line))
    };
    let keys: Vec<&str> = text.lines().filter_map(key_of).collect();
    TYPICAL_KEYS.iter().filter(|key| keys.contains(key)).count() >= 2
        || is_puzzle(text)
        || names_part(text)
        || keys.contains(&"question") && keys.contains(&"goal") && keys.contains(&"moves")
}

/// Returns the key that a comment was probably meant to have.
fn intended_key(line: &str) -> Option<&'static str> {
    /// The shortest beginning of a key that is taken for it, like `guess` for `guesses`.
    const PREFIX_BYTES_MIN: usize = 4;
    let head = Field::of(line)?.head;
    // Without its time or number.
    let head_without_time = head.split(|c: char| c.is_ascii_digit()).next()?.trim();
    let begins_with_head = |key: &&str| {
        key.starts_with(&head_without_time.to_lowercase())
            && head_without_time.len() >= PREFIX_BYTES_MIN
    };
    let key = nearest(head_without_time, KEYS.into_iter())
        .or_else(|| KEYS.into_iter().find(begins_with_head));
    // Too many words are near `at` and `after`: these count only with a time after them, or if they are spelt exactly.
    key.filter(|key| {
        !matches!(*key, "at" | "after") || head_without_time != head || head_without_time == *key
    })
}

/// The mistakes in single lines.
struct LineProblems {
    problems: Vec<Problem>,
    has_misspelt_key: bool,
}

/// Returns the mistakes that can be seen without playing the lesson.
fn check_lines(text: &str) -> LineProblems {
    let has_words =
        |line: &str| Comment::of(line).is_some_and(|comment| !comment.text().is_empty());
    let title_line_number = text.lines().position(has_words).map(|index| index + 1);
    let has_about = lines_with_keys(text, &["about"]).next().is_some();
    let is_puzzle = is_puzzle(text);
    let has_fixes = has_fixes(text);
    let last_caption_line_number = lines_with_keys(text, &["at"])
        .last()
        .map(|(number, _)| number);
    let mut problems = Vec::new();
    let mut keys_so_far = Vec::new();
    let mut has_misspelt_key = false;
    let mut is_sentence_open = false;
    for (number, line) in (1..).zip(text.lines()) {
        let mut report = |sentence: String| {
            problems.push(Problem {
                line: number,
                sentence,
            });
        };
        let continues_sentence = std::mem::take(&mut is_sentence_open);
        let Some(KeyedLine { key, value, .. }) = KeyedLine::parse(line) else {
            // The title is free, and so is the story unless it looks like the lines that every lesson has.
            let is_after_first_key = !keys_so_far.is_empty();
            let misspelling = misspelt_key_sentence(line, is_after_first_key, continues_sentence);
            if let Some(sentence) = misspelling.filter(|_| Some(number) != title_line_number) {
                has_misspelt_key = true;
                report(sentence);
            } else if continues_sentence && has_words(line) {
                report("this line is not shown; join it to the line above".to_owned());
            }
            continue;
        };
        if UNREPEATABLE_KEYS.contains(&key) && keys_so_far.contains(&key) {
            report(format!(
                "this # {key}: replaces the one above; begin another lesson with # lesson:"
            ));
        }
        if is_puzzle && key != "part" && !PUZZLE_KEYS.contains(&key) {
            report(format!(
                "# {key} has no effect in a puzzle; remove the line"
            ));
        }
        keys_so_far.push(key);
        let has_button = split_at_arrow(value).is_some();
        if key == "fix" && has_button && !has_fixes && !is_puzzle {
            report("this fix is not shown; give each fix a result like # after 9s:, and remove any # try: or # go on:".to_owned());
        }
        if key == "guesses" && has_fixes {
            report("the fixes replace # guesses:; remove this line".to_owned());
        }
        // Prose that ends in a letter or a comma may be meant to continue in the next line.
        is_sentence_open = PROSE_KEYS.contains(&key)
            && !has_button
            && value.ends_with(|c: char| c.is_alphabetic() || c == ',');
        describe_value_problems(key, value, has_about)
            .into_iter()
            .for_each(&mut report);
        if has_button && Some(number) == last_caption_line_number {
            report(
                "the button of the last caption does nothing; add a caption after it".to_owned(),
            );
        }
    }
    LineProblems {
        problems,
        has_misspelt_key,
    }
}

/// Returns a sentence for each mistake in the value of a line, in a lesson that may have an `# about:` line.
fn describe_value_problems(key: &str, value: &str, has_about: bool) -> Vec<String> {
    match key {
        _ if PROSE_KEYS.contains(&key) => {
            let prose = split_at_arrow(value).map_or(value, |(prose, _)| prose);
            let has_lone_star = prose.matches('*').count() % 2 == 1;
            let lone_star = has_lone_star
                .then(|| "a star has no partner; write new terms like *this*".to_owned());
            describe_placeholder_problems(prose, has_about)
                .chain(lone_star)
                .collect()
        }
        "show" => {
            let (_, sentences) = PictureOptions::parse(value);
            sentences
        }
        "puzzle" => Vec::from_iter(unknown_slug_sentence("built-in puzzle", PUZZLES, value)),
        "failure" => Vec::from_iter(unknown_slug_sentence(
            "real failure",
            FAILURE_LESSONS,
            value,
        )),
        "used in" => Vec::from_iter(split_off_button(value).err()),
        "count" if !has_about && WORDS_THAT_NEED_ABOUT.contains(&value) => {
            vec![needs_about_sentence(value)]
        }
        "beside" if !has_about => vec![needs_about_sentence(value)],
        "race" if !has_about => vec![needs_about_sentence("a race")],
        "race" => Vec::from_iter(super::presentation::read_rival(value).err()),
        "guesses" if value.matches('*').count() > 2 => {
            vec!["only the first guess with stars counts as right".to_owned()]
        }
        _ => Vec::new(),
    }
}

/// Returns the sentence about a comment with a misspelt key, or with a key without its colon. Before the first key only typical keys count.
fn misspelt_key_sentence(
    line: &str,
    is_after_first_key: bool,
    continues_sentence: bool,
) -> Option<String> {
    let comment = Comment::of(line)?.text();
    let example_of = |key: &str| match key {
        "at" | "after" => format!("# {key} 5s:"),
        key => format!("# {key}:"),
    };
    if let Some(key) =
        intended_key(line).filter(|key| is_after_first_key || TYPICAL_KEYS.contains(key))
    {
        let head = line
            .trim()
            .split_inclusive([':', '：'])
            .next()
            .unwrap_or_default();
        let head = printable(head);
        let example = example_of(key);
        return Some(format!(
            "a lesson has no line {head}; did you mean {example}?"
        ));
    }
    if continues_sentence {
        return None;
    }
    let mut keys = KEYS
        .into_iter()
        .filter(|key| is_after_first_key || *key == "question");
    let key = keys.find(|key| {
        comment
            .strip_prefix(key)
            .is_some_and(|rest| rest.starts_with(' '))
    })?;
    Some(format!(
        "the colon is missing; did you mean {}?",
        example_of(key)
    ))
}

/// Returns a sentence if a series has no lesson of this name.
fn unknown_slug_sentence(noun: &str, series: &[BuiltInLesson], slug: &str) -> Option<String> {
    let slugs = || series.iter().map(|lesson| lesson.slug);
    let example = nearest(slug, slugs()).or_else(|| slugs().next())?;
    let is_unknown = slugs().all(|known| known != slug);
    is_unknown.then(|| {
        format!(
            "there is no {noun} {}; write its name as in its address, like {example}",
            printable(slug)
        )
    })
}

/// Returns the sentence for a word that needs an `# about:` line.
fn needs_about_sentence(word: &str) -> String {
    format!("{word} needs a person; add a line like # about: ada")
}

/// Returns what is wrong with the words in braces.
fn describe_placeholder_problems(text: &str, has_about: bool) -> impl Iterator<Item = String> {
    let placeholders = || Count::keywords().chain(OTHER_PLACEHOLDERS);
    text.split('{').skip(1).filter_map(move |rest| {
        let Some((word, _)) = rest.split_once('}') else {
            return Some("a brace is not closed; write numbers like {heard}".to_owned());
        };
        if placeholders().any(|placeholder| placeholder == word) {
            let lacks_about = !has_about && WORDS_THAT_NEED_ABOUT.contains(&word);
            return lacks_about.then(|| needs_about_sentence(&format!("{{{word}}}")));
        }
        let advice = match nearest(word.trim(), placeholders()) {
            Some(suggestion) => format!("did you mean {{{suggestion}}}?"),
            None => format!(
                "these are: {}",
                placeholders().collect::<Vec<_>>().join(", ")
            ),
        };
        Some(format!("{{{}}} is no number; {advice}", printable(word)))
    })
}

/// Plays the lesson with every button that could be read, and returns what fails. `parse_problems` names the lines that were skipped.
fn rehearsal_problems(
    lesson: &Lesson,
    parse_problems: &[Problem],
    work_left: &mut u64,
) -> Vec<Problem> {
    let was_read = |line: &usize| parse_problems.iter().all(|problem| problem.line != *line);
    let line_numbers = |keys| lines_with_keys(&lesson.text, keys).map(|(number, _)| number);
    // Without one of its captions, the run would be another one.
    if lesson.steps.is_empty() || !line_numbers(&["at"]).all(|line| was_read(&line)) {
        return Vec::new();
    }
    let run_at_start = match Rehearsal::begin(lesson, work_left) {
        Ok(run_at_start) => run_at_start,
        // An error without a line is put at the title.
        Err(halt) => return vec![halt_problem(1, halt)],
    };
    let mut problems = Vec::new();
    let mut main_run = run_at_start.clone();
    let has_reached_answer = play_captions(lesson, &mut main_run, work_left, &mut problems);
    for (line, commands) in lines_with_keys(&lesson.text, &["race"]) {
        let halt = run_at_start.clone().apply_commands(commands).err();
        problems.extend(halt.map(|halt| halt_problem(line, halt)));
    }

    let mut tried_runs = Vec::new();
    let try_keys: &[&str] = if lesson.has_fixes() {
        &["fix"]
    } else {
        &["try", "go on"]
    };
    for (thing_to_try, line) in lesson
        .tries_as_written()
        .iter()
        .zip(line_numbers(try_keys).filter(was_read))
    {
        if has_reached_answer {
            problems.extend(early_result_problem(
                thing_to_try,
                line,
                main_run.simulation(),
            ));
            match Rehearsal::play_try(thing_to_try, &run_at_start, &main_run, work_left) {
                Ok(run) => tried_runs.push(run),
                Err(halt) => problems.push(halt_problem(line, halt)),
            }
        } else if thing_to_try.begins_again {
            // The commands of a run that begins again can be checked without playing it.
            let halt = run_at_start
                .clone()
                .apply_commands(&thing_to_try.order.commands)
                .err();
            problems.extend(halt.map(|halt| halt_problem(line, halt)));
        }
    }
    let runs: Vec<&Simulation> = [&run_at_start, &main_run]
        .into_iter()
        .chain(&tried_runs)
        .map(Rehearsal::simulation)
        .collect();
    problems.extend(unknown_name_problems(
        &lesson.text,
        &runs,
        main_run.simulation(),
    ));
    problems
}

/// Plays from caption to caption with their buttons, and adds what fails to `problems`. Returns whether the last one was reached.
fn play_captions(
    lesson: &Lesson,
    rehearsal: &mut Rehearsal,
    work_left: &mut u64,
    problems: &mut Vec<Problem>,
) -> bool {
    for (index, (stop, (line, _))) in lesson
        .steps
        .iter()
        .zip(lines_with_keys(&lesson.text, &["at"]))
        .enumerate()
    {
        if let Err(halt) = rehearsal.play_to(stop.at, work_left) {
            problems.push(halt_problem(line, halt));
            return false;
        }
        // The button of the last caption does nothing.
        let button = stop
            .order
            .as_ref()
            .filter(|_| index + 1 < lesson.steps.len());
        let halt = button.and_then(|button| rehearsal.apply_commands(&button.commands).err());
        problems.extend(halt.map(|halt| halt_problem(line, halt)));
    }
    true
}

/// Returns the problem of a rehearsal that halts at a line of the lesson. An error of the scenario keeps its own line.
fn halt_problem(line: usize, halt: Halt) -> Problem {
    let (line, sentence) = match halt {
        Halt::Scenario(error) if error.line > 0 => (error.line, error.sentence),
        Halt::Scenario(error) => (line, error.sentence),
        Halt::Refused(sentence) => (line, sentence),
        Halt::OutOfWork => (
            line,
            "the run is too long to check from here on; play it once before class".to_owned(),
        ),
    };
    Problem { line, sentence }
}

/// Returns a problem if a thing to try continues the run from the answer, and its result is due before the answer.
fn early_result_problem(
    thing_to_try: &Try,
    line: usize,
    run_at_answer: &Simulation,
) -> Option<Problem> {
    let result = &thing_to_try.result;
    let now = run_at_answer.now();
    let is_early = !thing_to_try.begins_again && !result.text.is_empty() && result.at < now;
    is_early.then(|| Problem {
        line,
        sentence: format!("# after counts from the start; give a time after {now}"),
    })
}

/// Returns a problem for each name in `# about:` or on a card that none of the `runs` has. It suggests a name from `run_at_end`.
fn unknown_name_problems(
    text: &str,
    runs: &[&Simulation],
    run_at_end: &Simulation,
) -> Vec<Problem> {
    let about_names = lines_with_keys(text, &["about"]).map(|(line, name)| (line, name.to_owned()));
    let card_names = lines_with_keys(text, &["show"]).filter_map(|(line, value)| {
        let (options, _) = PictureOptions::parse(value);
        Some((line, options.card_node_name?))
    });
    let has_node = |run: &Simulation, name: &str| {
        find_node(run, Some(name)).is_some_and(|id| run.members().get(id).is_some())
    };
    about_names
        .chain(card_names)
        .filter(|(_, name)| !runs.iter().any(|run| has_node(run, name)))
        .map(|(line, name)| Problem {
            line,
            sentence: unknown_name_sentence(run_at_end, &name),
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teaching::lesson::{FAILURE_LESSONS, LESSONS};

    const GOOD_LESSON: &str = "# Two\n\nnew ada\nnew bob join ada\nrun 9s\n\n# question: Who hears?\n# guesses: \
        *Bob* / nobody\n# about: ada\n\
                        # show: hops, card bob\n# at 1s: {heard} have heard. Stop him -> kill bob\n# at 9s: Done.\n# answer: *Talk*.\n\
                        # go on: Wake him -> restart bob\n# after 12s: Back.\n";

    #[test]
    fn a_mistake_is_reported_with_its_line_and_a_suggestion() {
        assert_eq!(describe_problems(GOOD_LESSON), [""; 0]);
        let cases = [
            "# question|# qestion|line 7: a lesson has no line # qestion:; did you mean # question:?",
            "# question:|# Question:|line 7: a lesson has no line # Question:; did you mean # question:?",
            "# guesses|# guess|line 8: a lesson has no line # guess:; did you mean # guesses:?",
            "# answer|# anwser|line 13: a lesson has no line # anwser:; did you mean # answer:?",
            "# answer:|# answer|line 13: the colon is missing; did you mean # answer:?",
            "{heard}|{herd}|line 11: {herd} is no number; did you mean {heard}?",
            "{heard}|{heard|line 11: a brace is not closed",
            "# about: ada|#|line 11: {heard} needs a person",
            "about: ada|about: adda|line 9: there is no node adda; did you mean ada?",
            "card bob|card rob|line 10: there is no node rob; did you mean bob?",
            "hops|hopps|line 10: the picture cannot show hopps; did you mean hops?",
            "restart bob|restart bobb|line 14: there is no node",
            "after 12s|after 3s|line 14: # after counts from the start; give a time after 9s",
            "Done.|Done. Again -> heal|line 12: the button of the last caption does nothing",
            "*Talk*|*Talk|line 13: a star has no partner",
            "Who hears?|Who\n# hears?|line 8: this line is not shown",
            "run 9s|at 2s kill cyd\nrun 9s|line 5: ",
            "# about: ada|# about: ada\n# count: herd|line 10: herd cannot be counted; did you mean heard?",
            "# about: ada|# about: ada\n# race: kill nobody|line 10: there is no node",
            "at 9s|at nine|line 12: nine is not a time",
        ];
        for case in cases {
            let [from, to, expected] = case.split('|').collect::<Vec<_>>()[..] else {
                panic!("{case}")
            };
            let reported = describe_problems(&GOOD_LESSON.replace(from, to));
            assert!(
                matches!(&reported[..], [only] if only.starts_with(expected)),
                "{case}: {reported:?}"
            );
        }
    }

    #[test]
    fn a_line_that_cannot_be_read_hides_no_other_mistake() {
        let text = GOOD_LESSON.replace("about: ada", "about: adda\n# count: herd")
            + "# try: Lose: loss 5%\n# after 2s: Lost.\n# try: Stop -> kill bobb\n# afer 2s: Gone.\n";
        let reported = describe_problems(&text);
        let lines = reported
            .iter()
            .filter_map(|sentence| sentence.split(':').next());
        let expected = ["line 9", "line 10", "line 17", "line 19", "line 20"];
        assert_eq!(lines.collect::<Vec<_>>(), expected, "{reported:?}");
    }

    #[test]
    fn a_run_that_is_too_long_says_so_and_its_names_are_checked_anyway() {
        let text = GOOD_LESSON.replace(
            "go on: Wake him -> restart bob",
            "try: Stop him -> kill bobb",
        );
        let lesson = Lesson::read(&text.replace("at 9s", "at 9h"), 0).expect("a lesson");
        let reported = rehearsal_problems(&lesson, &[], &mut 2_000);
        let lines: Vec<usize> = reported.iter().map(|problem| problem.line).collect();
        assert_eq!(lines, [12, 14], "{reported:?}");
        assert!(reported[0].sentence.contains("too long") && reported[1].sentence.contains("bob?"));
    }

    #[test]
    fn lines_count_from_the_top_of_a_file_of_several_lessons() {
        let two_lessons = format!(
            "{GOOD_LESSON}# lesson:\n{}",
            GOOD_LESSON.replace("{heard}", "{herd}")
        );
        assert!(describe_problems(&two_lessons)[0].starts_with("line 27: {herd}"));
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn scenarios_and_the_lessons_that_we_ship_have_no_problems() {
        let released = include_str!("../../../tests/released/lessons/c190ec9.txt");
        let scenario = "# A room\n#\n# Question: why?\n# Note: it is small.\nnew 3";
        let built_in = LESSONS
            .iter()
            .chain(FAILURE_LESSONS)
            .map(|lesson| lesson.text);
        for text in built_in.chain([released, scenario]) {
            assert_eq!(describe_problems(text), [""; 0], "{text}");
        }
    }
}
