//! The lines of a lesson that direct its picture, and say where its idea is used.
//!
//! Files may have such lines as mere comments, so a mistake in one is a warning and never an error.

use super::{Lesson, keyed_line};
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

/// The choices of a `# show:` line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Show {
    /// `None` chooses one that suits the room.
    pub arrangement: Option<Arrangement>,
    /// The person whose card stands beside the picture.
    pub card: Option<String>,
    /// Books have their versions.
    pub versions: bool,
    /// Lost messages stay.
    pub losses: bool,
    /// The messages of the last second stay.
    pub traffic: bool,
}

/// The words of a `# show:` line.
pub(super) const WORDS: [&str; 10] = [
    "ring", "star", "hops", "tree", "groups", "rows", "card", "versions", "losses", "traffic",
];

impl Show {
    /// Reads a list of choices; returns a sentence for each that it cannot read.
    pub(super) fn read(said: &str) -> (Self, Vec<String>) {
        let (mut show, mut problems) = (Self::default(), Vec::new());
        let mut words = said.split([',', ' ']).filter(|word| !word.is_empty());
        while let Some(word) = words.next() {
            match word {
                "ring" => show.arrangement = Some(Arrangement::Ring),
                "star" => show.arrangement = Some(Arrangement::Star),
                "hops" => show.arrangement = Some(Arrangement::Hops),
                "tree" => show.arrangement = Some(Arrangement::Tree),
                "groups" => show.arrangement = Some(Arrangement::Groups),
                "rows" => show.arrangement = Some(Arrangement::Rows),
                "versions" => show.versions = true,
                "losses" => show.losses = true,
                "traffic" => show.traffic = true,
                "card" => match words.next() {
                    Some(name) => show.card = Some(name.to_owned()),
                    None => problems.push("a card needs a name, like card ada".to_owned()),
                },
                _ => {
                    let advice = match nearest(word, WORDS.into_iter()) {
                        Some(near) => format!("did you mean {near}?"),
                        None => format!("it can show: {}", WORDS.join(", ")),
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

/// The directions of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Directions {
    /// The picture of the question, of each caption, and of the result of each thing to try.
    pub question: Show,
    pub steps: Vec<Show>,
    pub results: Vec<Show>,
    pub usage: Option<Usage>,
}

impl Directions {
    pub(crate) fn of(lesson: &Lesson) -> Self {
        let (mut directions, mut show) = (Self::default(), Show::default());
        for (key, _, said) in lesson.text.lines().filter_map(keyed_line) {
            match key {
                "show" => show = Show::read(said).0,
                "question" => directions.question = show.clone(),
                "at" => directions.steps.push(show.clone()),
                "try" | "go on" => directions.results.push(show.clone()),
                "after" => {
                    if let Some(result) = directions.results.last_mut() {
                        result.clone_from(&show);
                    }
                }
                "used in" => {
                    let (text, commands) = split_at_arrow(said).unwrap_or((said, ""));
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
