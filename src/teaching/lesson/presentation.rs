//! Reads the lines of a lesson that set up its picture (`# show:`) and that name a system which uses its idea (`# used in:`).
//!
//! Files may have such lines as mere comments, so a mistake in one is a warning and never an error.

use super::{KeyedLine, Lesson};
use crate::base::text::{nearest, printable};
use crate::teaching::comments::split_at_arrow;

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
pub(crate) struct Show {
    /// `None` chooses one that suits the room.
    pub arrangement: Option<Arrangement>,
    /// The person whose card stands beside the picture.
    pub card: Option<String>,
    /// Whether books are shown with their versions.
    pub has_versions: bool,
    /// Whether lost messages stay in the picture.
    pub keeps_losses: bool,
    /// Whether the messages of the last second stay in the picture.
    pub keeps_traffic: bool,
}

/// The words of a `# show:` line.
pub(super) const SHOW_WORDS: [&str; 10] = [
    "ring", "star", "hops", "tree", "groups", "rows", "card", "versions", "losses", "traffic",
];

impl Show {
    /// Reads a list of options. Also returns a sentence for each that cannot be read.
    pub(super) fn read(text: &str) -> (Self, Vec<String>) {
        let (mut show, mut problems) = (Self::default(), Vec::new());
        let mut words = text.split([',', ' ']).filter(|word| !word.is_empty());
        while let Some(word) = words.next() {
            match word {
                "ring" => show.arrangement = Some(Arrangement::Ring),
                "star" => show.arrangement = Some(Arrangement::Star),
                "hops" => show.arrangement = Some(Arrangement::Hops),
                "tree" => show.arrangement = Some(Arrangement::Tree),
                "groups" => show.arrangement = Some(Arrangement::Groups),
                "rows" => show.arrangement = Some(Arrangement::Rows),
                "versions" => show.has_versions = true,
                "losses" => show.keeps_losses = true,
                "traffic" => show.keeps_traffic = true,
                "card" => match words.next() {
                    Some(name) => show.card = Some(name.to_owned()),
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
        (show, problems)
    }
}

/// A system that uses the idea of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Usage {
    pub text: String,
    /// The commands that set up its protocol in the playground.
    pub commands: Option<String>,
}

/// The pictures of a lesson, and the system that uses its idea.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Directions {
    /// The picture of the question.
    pub question: Show,
    /// The picture of each caption.
    pub steps: Vec<Show>,
    /// The picture of the result of each thing to try.
    pub results: Vec<Show>,
    pub usage: Option<Usage>,
}

impl Directions {
    /// Reads them from the text of a lesson. A `# show:` line holds for all lines below it, up to the next.
    pub(crate) fn of(lesson: &Lesson) -> Self {
        let (mut directions, mut show) = (Self::default(), Show::default());
        for KeyedLine { key, value, .. } in lesson.text.lines().filter_map(KeyedLine::parse) {
            match key {
                "show" => (show, _) = Show::read(value),
                "question" => directions.question = show.clone(),
                "at" => directions.steps.push(show.clone()),
                "try" | "go on" => directions.results.push(show.clone()),
                "after" => {
                    if let Some(result) = directions.results.last_mut() {
                        result.clone_from(&show);
                    }
                }
                "used in" => {
                    let (text, commands) = split_at_arrow(value).unwrap_or((value, ""));
                    directions.usage = Some(Usage {
                        text: text.trim().to_owned(),
                        commands: Some(commands.trim().to_owned())
                            .filter(|commands| !commands.is_empty()),
                    });
                }
                _ => {}
            }
        }
        directions
    }
}
