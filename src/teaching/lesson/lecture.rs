//! A file as a lecture: its own lessons, and the built-in parts that it names between them.

use super::part::Part;
use super::{KeyedLine, Lesson, is_lesson, lines_with_keys};
use crate::base::comment::Comment;
use crate::base::text::is_blank;
use crate::runs::scenario::ScenarioFile;

/// The lines of a file from one `# lesson:` or `# part:` to the next.
#[derive(Default)]
pub(super) struct Section {
    /// The built-in parts that come before its text.
    parts: Vec<Part>,
    /// The number of lines of the file before its text.
    pub lines_before: usize,
    pub text: String,
    is_titled: bool,
    /// The words after the `# lesson:` above it, if they have no letter.
    number: Option<String>,
}

impl Section {
    /// Returns whether its text is more than remarks.
    pub(super) fn has_lesson(&self) -> bool {
        let counts = |line: &str| match KeyedLine::parse(line) {
            Some(line) => line.key != "part",
            None => Comment::of(line).is_none() && !line.chars().all(is_blank),
        };
        self.is_titled || self.text.lines().any(counts)
    }

    fn lacks_title(&self) -> bool {
        // A scenario takes its first comment as its title, even if that is a lesson's line such as `# question:`.
        let first_line = self.text.lines().find(|line| !line.chars().all(is_blank));
        first_line.and_then(KeyedLine::parse).is_some()
            || ScenarioFile::parse(&self.text).is_ok_and(|file| file.title.is_empty())
    }

    /// Makes its number its title, if its lesson has no other. Earlier releases only counted lessons with that number.
    fn take_number_as_title(&mut self) {
        if let Some(number) = self.number.take()
            && self.has_lesson()
            && self.lacks_title()
        {
            self.text.insert_str(0, &format!("# {number}\n"));
            self.lines_before -= 1;
        }
    }
}

/// Splits a file. In earlier releases `# part:` was a remark, so it splits nothing if it is prose, or would tear a lesson apart.
pub(super) fn sections(file: &str) -> Vec<Section> {
    split(file, !has_part_inside_lesson(file))
}

/// Returns whether the lessons of a file are whole only if no `# part:` splits them.
pub(super) fn has_part_inside_lesson(file: &str) -> bool {
    let is_whole = |section: &Section| {
        lines_with_keys(&section.text, &["question"]).count() == 1
            && Lesson::read(&section.text, 0).is_ok_and(|lesson| !lesson.title.is_empty())
    };
    let are_whole = |at_parts| {
        split(file, at_parts)
            .iter()
            .filter(|section| section.has_lesson())
            .all(is_whole)
    };

    names_part(file) && !are_whole(true) && are_whole(false)
}

/// Returns whether the words after `# part:` are a list with a known name, unlike "2 of the gossip course".
pub(super) fn is_list(words: &str) -> bool {
    let is_prose = |item: &str| item.split_whitespace().count() > Part::listed(item).len().max(1);
    words
        .split(',')
        .any(|item| !is_prose(item) && !Part::listed(item).is_empty())
}

/// Splits a file at each `# lesson:`, and at each `# part:` if asked to.
fn split(file: &str, at_parts: bool) -> Vec<Section> {
    let lines = Vec::from_iter(file.lines());
    let mut all = Vec::new();
    let mut section = Section::default();

    for (index, line) in lines.iter().enumerate() {
        let mut next = Section {
            lines_before: index + 1,
            ..Section::default()
        };
        match KeyedLine::parse(line).map(|line| (line.key, line.value)) {
            Some(("lesson", title)) if !title.contains(char::is_alphabetic) => {
                next.number = title.contains(char::is_numeric).then(|| title.to_owned());
            }
            Some(("lesson", _)) if begins_with_title(&lines[index + 1..]) => {}
            Some(("lesson", title)) => {
                next.lines_before = index;
                next.is_titled = true;
                next.text = format!("# {title}\n");
            }
            Some(("part", list)) if at_parts && is_list(list) => {
                next.parts = Part::listed(list);
            }
            _ => {
                section.text.extend([line, "\n"]);
                continue;
            }
        }
        all.push(std::mem::replace(&mut section, next));
    }

    all.push(section);
    all.iter_mut().for_each(Section::take_number_as_title);
    all
}

/// Returns whether the first words of some lines are a title: a comment of one line that is no sentence.
fn begins_with_title(lines: &[&str]) -> bool {
    let mut words = lines
        .iter()
        .skip_while(|line| line.trim().is_empty())
        .map(|line| {
            let comment = Comment::of(line).filter(|_| KeyedLine::parse(line).is_none());
            comment.map(Comment::text).filter(|text| !text.is_empty())
        });

    words
        .next()
        .flatten()
        .is_some_and(|first| !first.ends_with('.'))
        && words.next().flatten().is_none()
}

/// Returns whether a file names a built-in part.
pub(super) fn names_part(file: &str) -> bool {
    lines_with_keys(file, &["part"]).any(|(_, list)| is_list(list))
}

/// Returns whether a file has a lesson, or nothing but built-in parts.
pub(crate) fn is_lecture(file: &str) -> bool {
    is_lesson(file) || names_part(file) && !sections(file).iter().any(Section::has_lesson)
}

/// Reads all parts of a file. A [lecture](is_lecture) has at least one.
///
/// # Errors
/// One sentence with the line that is wrong, and what it should look like.
pub(crate) fn read_parts(file: &str) -> Result<Vec<Part>, String> {
    let mut parts = Vec::new();
    for mut section in sections(file) {
        parts.append(&mut section.parts);
        if section.has_lesson() {
            parts.push(Part::Own(
                Lesson::read(&section.text, section.lines_before)?.into(),
            ));
        }
    }
    Ok(parts)
}

/// Returns the text of the first lesson of a file that is split; `None` if the file is that lesson. Empty lines stand for those before it,
/// so that an error names the line of the file.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn first_lesson_if_several(file: &str) -> Option<String> {
    let all = Some(sections(file)).filter(|all| all.len() > 1 && is_lesson(file))?;
    all.into_iter()
        .find(Section::has_lesson)
        .map(|section| "\n".repeat(section.lines_before) + &section.text)
}

#[cfg(test)]
mod tests;
