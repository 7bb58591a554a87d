//! Reads the lines of a lesson that are only for its presentation: the options of its picture (`# show:`, `# race:`), and a real system
//! that uses its idea (`# used in:`).
//!
//! Files may have such lines as mere comments, so a mistake in one is a warning and never an error.

use super::{KeyedLine, Lesson, split_off_button};
use crate::base::text::{nearest, printable};
use crate::teaching::arrow::split_at_arrow;

/// An arrangement of the people in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arrangement {
    Ring,
    /// Around the person that the lesson is about.
    Star,
    /// By the number of links from that person.
    Hops,
    /// By the links that the news takes.
    Tree,
    /// By the sides of a partition, or by connected parts.
    Groups,
    Rows,
}

/// The options of the picture, from a `# show:` line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PictureOptions {
    /// `None` chooses one that suits the room.
    pub arrangement: Option<Arrangement>,
    /// The name of the node whose card, with its table of books, stands beside the picture.
    pub card_node_name: Option<String>,
    /// Whether books are shown with their versions.
    pub shows_versions: bool,
    /// Whether messages show their TTL instead of their book.
    pub shows_ttl: bool,
    /// Whether lost messages stay in the picture.
    pub keeps_losses: bool,
    /// Whether the messages of the last second stay in the picture.
    pub keeps_traffic: bool,
}

/// The words of a `# show:` line.
pub(super) const SHOW_WORDS: [&str; 11] = [
    "ring", "star", "hops", "tree", "groups", "rows", "card", "versions", "losses", "traffic",
    "ttl",
];

impl PictureOptions {
    /// Reads a list of options, up to the first unknown word. Also returns a sentence for each mistake.
    pub(super) fn parse(text: &str) -> (Self, Vec<String>) {
        let mut options = Self::default();
        let mut problems = Vec::new();
        let mut words = text.split([',', ' ']).filter(|word| !word.is_empty());
        while let Some(word) = words.next() {
            match word {
                "ring" => options.arrangement = Some(Arrangement::Ring),
                "star" => options.arrangement = Some(Arrangement::Star),
                "hops" => options.arrangement = Some(Arrangement::Hops),
                "tree" => options.arrangement = Some(Arrangement::Tree),
                "groups" => options.arrangement = Some(Arrangement::Groups),
                "rows" => options.arrangement = Some(Arrangement::Rows),
                "versions" => options.shows_versions = true,
                "ttl" => options.shows_ttl = true,
                "losses" => options.keeps_losses = true,
                "traffic" => options.keeps_traffic = true,
                "card" => match words.next() {
                    Some(name) => options.card_node_name = Some(name.to_owned()),
                    None => problems.push("a card needs a name, like card ada".to_owned()),
                },
                _ => {
                    let advice = match nearest(word, SHOW_WORDS.into_iter()) {
                        Some(suggestion) => format!("did you mean {suggestion}?"),
                        None => format!("it can show: {}", SHOW_WORDS.join(", ")),
                    };
                    let word = printable(word);
                    problems.push(format!("the picture cannot show {word}; {advice}"));
                    break;
                }
            }
        }
        (options, problems)
    }
}

/// Returns the commands of a `# race:` line, or what is wrong with them.
pub(super) fn read_rival(commands: &str) -> Result<String, String> {
    let (_, button) = split_off_button(&format!("Race -> {commands}"))?;
    let commands = button
        .map(|button| button.commands)
        .filter(|commands| !commands.is_empty());
    commands
        .ok_or_else(|| "a race needs a command for the other run, like # race: loss 30%".to_owned())
}

/// A real system that uses the idea of a lesson, from a `# used in:` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UsedIn {
    pub text: String,
    /// The commands that set up its protocol in the playground.
    pub commands: Option<String>,
}

/// What the page presents beside the text of a lesson: a picture for each part, and the system that uses its idea.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LessonPresentation {
    /// The picture of the question.
    pub question_picture: PictureOptions,
    /// The picture of each caption.
    pub caption_pictures: Vec<PictureOptions>,
    /// The picture of the result of each thing to try.
    pub result_pictures: Vec<PictureOptions>,
    /// The commands with which a second run begins, if the picture is a race against that.
    pub rival: Option<String>,
    pub used_in: Option<UsedIn>,
}

impl LessonPresentation {
    /// Reads it from the text of a lesson. A `# show:` line holds for all lines below it, up to the next, which resets every option.
    pub(crate) fn of(lesson: &Lesson) -> Self {
        let mut presentation = Self::default();
        let mut options = PictureOptions::default();
        for KeyedLine { key, value, .. } in lesson.text.lines().filter_map(KeyedLine::parse) {
            match key {
                "show" => (options, _) = PictureOptions::parse(value),
                "question" => presentation.question_picture = options.clone(),
                // A caption.
                "at" => presentation.caption_pictures.push(options.clone()),
                // A thing to try, and in `after` its result.
                "try" | "go on" => presentation.result_pictures.push(options.clone()),
                "fix" if lesson.has_fixes() => presentation.result_pictures.push(options.clone()),
                "after" => {
                    if let Some(result) = presentation.result_pictures.last_mut() {
                        result.clone_from(&options);
                    }
                }
                "race" => presentation.rival = read_rival(value).ok(),
                "used in" => {
                    let (text, commands) = split_at_arrow(value).unwrap_or((value, ""));
                    presentation.used_in = Some(UsedIn {
                        text: text.trim().to_owned(),
                        commands: Some(commands.trim().to_owned())
                            .filter(|commands| !commands.is_empty()),
                    });
                }
                _ => {}
            }
        }
        presentation
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_released_lesson_keeps_its_race() {
        let lessons = Lesson::read_all(include_str!(
            "../../../tests/released/output/a183744/race.txt"
        ))
        .expect("a lesson");
        let rival = LessonPresentation::of(&lessons[0]).rival.expect("a race");
        assert!(rival.contains("pull over everyone"), "{rival}");
    }
}
