//! Finds the mistakes in a file of lessons that do not keep it from opening, before a class does.

use super::directions::Show;
use super::rehearsal::{Halt, Rehearsal, WORK_MAX};
use super::{Count, KEYS, Lesson, Problem, keyed_line, node, parts, split_off_button};
use crate::base::sort;
use crate::base::text::{nearest, printable};
use crate::simulation::Simulation;
use crate::teaching::comments::{comment_text, split_at_arrow};

/// The most problems that are listed.
const LISTED_MAX: usize = 20;
/// The numbers that are not a [`Count`].
pub(super) const OTHER_NUMBERS: [&str; 2] = ["missing", "time"];
/// The numbers that mean nothing without `# about:`.
const NEED_ABOUT: [&str; 4] = ["heard", "know", "missing", "owners"];
/// The keys that nearly every lesson has.
const TYPICAL_KEYS: [&str; 4] = ["question", "guesses", "at", "answer"];

/// Returns a sentence for each mistake in a text that is a lesson or is meant to be one, in the order of the lines.
pub(crate) fn problems(text: &str) -> Vec<String> {
    if !is_meant_as_lesson(text) {
        return Vec::new();
    }
    let (mut found, mut work) = (Vec::new(), WORK_MAX);
    for (before, part) in parts(text) {
        let LineProblems {
            found: mut of_part,
            has_misspelt_key,
        } = check_lines(&part);
        let of_whole = match Lesson::read_leniently(&part, before) {
            Ok((lesson, unread)) => {
                // A missing line is only a consequence of a misspelt one.
                let lack = lesson
                    .missing_line()
                    .filter(|_| !has_misspelt_key && unread.is_empty());
                of_part.extend(rehearse(&lesson, &unread, &mut work));
                of_part.extend(unread);
                lack
            }
            Err(why) => Some(why),
        };
        sort::sort_by_key(&mut of_part, |(line, _)| *line);
        of_part.dedup();
        let numbered = |(line, why): Problem| format!("line {}: {why}", before + line);
        found.extend(of_part.into_iter().map(numbered));
        found.extend(of_whole);
    }
    if found.len() > LISTED_MAX {
        let more = found.len() - (LISTED_MAX - 1);
        found.truncate(LISTED_MAX - 1);
        found.push(format!("and {more} more"));
    }
    found
}

/// Returns whether a text has two kinds of lines that a scenario's story would hardly have, misspelt or not.
fn is_meant_as_lesson(text: &str) -> bool {
    let key = |line| {
        keyed_line(line)
            .map(|(key, ..)| key)
            .or_else(|| meant_key(line))
    };
    let keys: Vec<&str> = text.lines().filter_map(key).collect();
    TYPICAL_KEYS.iter().filter(|key| keys.contains(key)).count() >= 2
}

/// Returns the key that a comment was probably meant to have.
fn meant_key(line: &str) -> Option<&'static str> {
    let said = comment_text(line)?.trim_start_matches('#');
    let head = said.split_once(':')?.0.trim();
    // Without its time or number.
    let word = head.split(|c: char| c.is_ascii_digit()).next()?.trim();
    let other_form = |key: &&str| key.starts_with(&word.to_lowercase()) && word.len() >= 4;
    let near = nearest(word, KEYS.into_iter()).or_else(|| KEYS.into_iter().find(other_form));
    // Too many words are near these.
    near.filter(|key| !matches!(*key, "at" | "after") || word != head || word == *key)
}

/// The mistakes in single lines.
struct LineProblems {
    found: Vec<Problem>,
    has_misspelt_key: bool,
}

/// Returns the mistakes that can be seen without playing the lesson.
fn check_lines(text: &str) -> LineProblems {
    let has_words = |line: &str| comment_text(line).is_some_and(|text| !text.is_empty());
    let title_line = text.lines().position(has_words).map(|index| index + 1);
    let mut has_misspelt_key = false;
    let has_about = lines(text, &["about"]).next().is_some();
    let last_step = lines(text, &["at"]).last().map(|(line, _)| line);
    let (mut found, mut keys) = (Vec::new(), Vec::new());
    // Whether the line before ended in the middle of a sentence.
    let mut is_open = false;
    for (line, whole) in (1..).zip(text.lines()) {
        let mut say = |why: String| found.push((line, why));
        let was_open = std::mem::take(&mut is_open);
        let Some((key, _, said)) = keyed_line(whole) else {
            // The title is free, and so is the story unless it looks like the lines that every lesson has.
            if let Some(why) =
                misspelt_key(whole, !keys.is_empty(), was_open).filter(|_| Some(line) != title_line)
            {
                has_misspelt_key = true;
                say(why);
            } else if was_open && has_words(whole) {
                say("this line is not shown; join it to the line above".to_owned());
            }
            continue;
        };
        let is_single = matches!(key, "question" | "guesses" | "answer" | "about" | "count");
        if is_single && keys.contains(&key) {
            say(format!(
                "this # {key}: replaces the one above; begin another lesson with # lesson:"
            ));
        }
        keys.push(key);
        let button = split_at_arrow(said);
        let words = button.map_or(said, |(words, _)| words);
        if matches!(key, "question" | "at" | "answer" | "after" | "next") {
            is_open = button.is_none() && said.ends_with(|c: char| c.is_alphabetic() || c == ',');
            check_placeholders(words, has_about).for_each(&mut say);
            if words.matches('*').count() % 2 == 1 {
                say("a star has no partner; write new terms like *this*".to_owned());
            }
        }
        match key {
            "show" => Show::read(said).1.into_iter().for_each(say),
            "used in" => split_off_button(said).err().into_iter().for_each(say),
            "count" if !has_about && NEED_ABOUT.contains(&said) => say(needs_about(said)),
            "beside" if !has_about => say(needs_about(said)),
            "guesses" if said.matches('*').count() > 2 => {
                say("only the first guess with stars counts as right".to_owned());
            }
            "at" if Some(line) == last_step && button.is_some() => {
                say(
                    "the button of the last caption does nothing; add a caption after it"
                        .to_owned(),
                );
            }
            _ => {}
        }
    }
    LineProblems {
        found,
        has_misspelt_key,
    }
}

/// Returns the sentence about a comment that was meant as a line of a lesson.
fn misspelt_key(line: &str, is_in_lesson: bool, continues_sentence: bool) -> Option<String> {
    let said = comment_text(line)?;
    let form = |key: &str| match key {
        "at" | "after" => format!("# {key} 5s:"),
        key => format!("# {key}:"),
    };
    if let Some(key) = meant_key(line).filter(|key| is_in_lesson || TYPICAL_KEYS.contains(key)) {
        let head = said.split(':').next().unwrap_or_default();
        let (head, form) = (printable(head), form(key));
        return Some(format!(
            "a lesson has no line # {head}:; did you mean {form}?"
        ));
    }
    if continues_sentence {
        return None;
    }
    let mut keys = KEYS
        .into_iter()
        .filter(|key| is_in_lesson || *key == "question");
    let key = keys.find(|key| {
        said.strip_prefix(key)
            .is_some_and(|rest| rest.starts_with(' '))
    })?;
    Some(format!(
        "a lesson has no line without a colon; did you mean {}?",
        form(key)
    ))
}

fn needs_about(word: &str) -> String {
    format!("{word} needs a person; add a line like # about: ada")
}

/// Returns what is wrong with the words in braces.
fn check_placeholders(text: &str, has_about: bool) -> impl Iterator<Item = String> {
    let known = || Count::words().chain(OTHER_NUMBERS);
    text.split('{').skip(1).filter_map(move |rest| {
        let Some((word, _)) = rest.split_once('}') else {
            return Some("a brace is not closed; write numbers like {heard}".to_owned());
        };
        if known().any(|known| known == word) {
            let is_lost = !has_about && NEED_ABOUT.contains(&word);
            return is_lost.then(|| needs_about(&format!("{{{word}}}")));
        }
        let advice = match nearest(word.trim(), known()) {
            Some(near) => format!("did you mean {{{near}}}?"),
            None => format!("these are: {}", known().collect::<Vec<_>>().join(", ")),
        };
        Some(format!("{{{}}} is no number; {advice}", printable(word)))
    })
}

/// Returns the numbers and texts of the lines with these keys.
fn lines<'a>(text: &'a str, keys: &'a [&str]) -> impl Iterator<Item = (usize, &'a str)> {
    (1..).zip(text.lines()).filter_map(|(number, line)| {
        let (key, _, said) = keyed_line(line)?;
        keys.contains(&key).then_some((number, said))
    })
}

/// Plays the lesson with every button that could be read, and returns what fails.
fn rehearse(lesson: &Lesson, unread: &[Problem], work: &mut u64) -> Vec<Problem> {
    let text = &lesson.text;
    let is_read = |(line, _): &(usize, &str)| unread.iter().all(|(unread, _)| unread != line);
    // Without one of its captions, the run would be another one.
    if lesson.steps.is_empty() || !lines(text, &["at"]).all(|caption| is_read(&caption)) {
        return Vec::new();
    }
    let problem = |line: usize, halt: Halt| match halt {
        Halt::Scenario(e) if e.line > 0 => (e.line, e.sentence),
        Halt::Scenario(e) => (line, e.sentence),
        Halt::Refused(why) => (line, why),
        Halt::TooLong => {
            let why = "the run is too long to check from here on; play it once before class";
            (line, why.to_owned())
        }
    };
    let start = match Rehearsal::begin(lesson, work) {
        Ok(start) => start,
        Err(halt) => return vec![problem(1, halt)],
    };
    let (mut found, mut run) = (Vec::new(), start.clone());
    let (mut runs, mut has_stopped) = (vec![start.clone()], false);
    for (at, (step, (line, _))) in lesson.steps.iter().zip(lines(text, &["at"])).enumerate() {
        if let Err(halt) = run.play_to(step.at, work) {
            found.push(problem(line, halt));
            has_stopped = true;
            break;
        }
        let order = step.order.as_ref().filter(|_| at + 1 < lesson.steps.len());
        let refused = order.and_then(|order| run.give(&order.commands).err());
        found.extend(refused.map(|halt| problem(line, halt)));
    }
    for (experiment, (line, _)) in lesson
        .tries
        .iter()
        .zip(lines(text, &["try", "go on"]).filter(is_read))
    {
        if has_stopped {
            // The commands of a run that begins again can be checked without playing it.
            let given = experiment
                .begins_again
                .then(|| start.clone().give(&experiment.order.commands));
            found.extend(given.and_then(Result::err).map(|halt| problem(line, halt)));
            continue;
        }
        let now = run.run().now();
        if !experiment.begins_again
            && !experiment.result.text.is_empty()
            && experiment.result.at < now
        {
            let why = format!("# after counts from the start; give a time after {now}");
            found.push((line, why));
        }
        match Rehearsal::tried([&start, &run], experiment, work) {
            Ok(tried) => runs.push(tried),
            Err(halt) => found.push(problem(line, halt)),
        }
    }
    runs.push(run);
    let about = lines(text, &["about"]).map(|(line, name)| (line, name.to_owned()));
    let cards = lines(text, &["show"]);
    let cards = cards.filter_map(|(line, said)| Some((line, Show::read(said).0.card?)));
    for (line, name) in about.chain(cards) {
        let has = |run: &Simulation| {
            node(run, Some(&name)).is_some_and(|id| run.members().get(id).is_some())
        };
        if !runs.iter().any(|run| has(run.run())) {
            found.push((
                line,
                unknown_name_sentence(runs[runs.len() - 1].run(), &name),
            ));
        }
    }
    found
}

/// Says that a room has nobody of this name.
fn unknown_name_sentence(run: &Simulation, name: &str) -> String {
    let names = run.members().ids().iter();
    let near = names.map(|id| run.directory().label(*id)).map(|known| {
        let distance = strsim::damerau_levenshtein(&name.to_lowercase(), &known.to_lowercase());
        (distance, known)
    });
    let advice = match near.min() {
        Some((0..=2, known)) => format!("did you mean {known}?"),
        Some((_, known)) => format!("write a name like {known}, or a port"),
        None => "the room is empty".to_owned(),
    };
    format!("there is no node {}; {advice}", printable(name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teaching::lesson::{FAILURES, LESSONS};

    const GOOD: &str = "# Two\n\nnew ada\nnew bob join ada\nrun 9s\n\n# question: Who hears?\n# guesses: *Bob* / nobody\n# about: ada\n\
                        # show: hops, card bob\n# at 1s: {heard} have heard. Stop him -> kill bob\n# at 9s: Done.\n# answer: *Talk*.\n\
                        # go on: Wake him -> restart bob\n# after 12s: Back.\n";

    #[test]
    fn a_mistake_is_named_with_its_line_and_a_suggestion() {
        assert_eq!(problems(GOOD), [""; 0]);
        let cases = [
            "# question|# qestion|line 7: a lesson has no line # qestion:; did you mean # question:?",
            "# question:|# Question:|line 7: a lesson has no line # Question:; did you mean # question:?",
            "# guesses|# guess|line 8: a lesson has no line # guess:; did you mean # guesses:?",
            "# answer|# anwser|line 13: a lesson has no line # anwser:; did you mean # answer:?",
            "# answer:|# answer|line 13: a lesson has no line without a colon; did you mean # answer:?",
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
            "at 9s|at nine|line 12: nine is not a time",
        ];
        for case in cases {
            let [from, to, says] = case.split('|').collect::<Vec<_>>()[..] else {
                panic!("{case}")
            };
            let found = problems(&GOOD.replace(from, to));
            assert!(
                matches!(&found[..], [only] if only.starts_with(says)),
                "{case}: {found:?}"
            );
        }
    }

    #[test]
    fn a_line_that_cannot_be_read_hides_no_other_mistake() {
        let text = GOOD.replace("about: ada", "about: adda\n# count: herd")
            + "# try: Lose: loss 5%\n# after 2s: Lost.\n# try: Stop -> kill bobb\n# afer 2s: Gone.\n";
        let found = problems(&text);
        let lines = found.iter().filter_map(|it| it.split(':').next());
        let expected = ["line 9", "line 10", "line 17", "line 19", "line 20"];
        assert_eq!(lines.collect::<Vec<_>>(), expected, "{found:?}");
    }

    #[test]
    fn a_run_that_is_too_long_says_so_and_its_names_are_checked_anyway() {
        let text = GOOD.replace(
            "go on: Wake him -> restart bob",
            "try: Stop him -> kill bobb",
        );
        let lesson = Lesson::read(&text.replace("at 9s", "at 9h"), 0).expect("a lesson");
        let found = rehearse(&lesson, &[], &mut 2_000);
        let lines: Vec<usize> = found.iter().map(|(line, _)| *line).collect();
        assert_eq!(lines, [12, 14], "{found:?}");
        assert!(found[0].1.contains("too long") && found[1].1.contains("bob?"));
    }

    #[test]
    fn lines_count_from_the_top_of_a_file_of_several_lessons() {
        let both = format!("{GOOD}# lesson:\n{}", GOOD.replace("{heard}", "{herd}"));
        assert!(problems(&both)[0].starts_with("line 27: {herd}"));
    }

    #[test]
    fn scenarios_and_the_lessons_that_we_ship_have_no_problems() {
        let released = include_str!("../../../tests/released/c190ec9/lessons.txt");
        let scenario = "# A room\n#\n# Question: why?\n# Note: it is small.\nnew 3";
        let built_in = LESSONS.iter().chain(FAILURES).map(|it| it.text);
        for text in built_in.chain([released, scenario]) {
            assert_eq!(problems(text), [""; 0], "{text}");
        }
    }
}
