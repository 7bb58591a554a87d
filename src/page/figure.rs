//! The picture of a lesson or of a close-up, as plain values: what each person, link and message shows, and the legend.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::analysis::snapshot::{Dot, Snapshot, Status};
use crate::base::english::listed;
use crate::base::sort;
use crate::draw::geometry::width_of;
use crate::draw::layout::figure::{Plan, Widths};
use crate::draw::people::{colours, mentions, shortened};
use crate::message::NodeId;
use crate::protocol::PacketMark;
use crate::simulation::Simulation;
use crate::teaching::lesson::presentation::PictureOptions;
use crate::teaching::lesson::{Count, Lesson, find_node};

pub(crate) use links::{Link, Stroke};
pub(crate) use states::{Tone, opinion};

mod abbreviations;
mod card;
mod links;
mod messages;
mod plan;
mod states;

/// The most people in a lesson's picture. A larger room has the picture of the playground.
pub(crate) const PEOPLE_MAX: usize = 100;
/// The most letters of a name or a note.
const LETTERS_MAX: usize = 18;

/// A person in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub id: NodeId,
    pub name: Rc<str>,
    /// One or two letters that nobody else in the picture has, for where the name does not fit.
    pub abbreviation: String,
    pub colour: usize,
    pub tone: Tone,
    /// The meaning of the tone; empty if it has none.
    pub state: String,
    /// The caption or the lesson is about this person.
    pub is_marked: bool,
    /// The book that this person believes in, if the lesson shows books.
    pub book: Option<String>,
    /// This person's faults, if few have any.
    pub fault: Option<String>,
    /// What has just happened here. It takes the place of the faults.
    pub remark: Option<String>,
}

/// A person or a link that can be pressed, by the indexes of the people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Person(usize),
    Link(usize, usize),
}

/// The facts about one person beside the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PersonCard {
    pub person: usize,
    pub facts: Vec<(String, String)>,
}

/// The picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Figure {
    pub people: Vec<Person>,
    pub links: Vec<Link>,
    pub plan: Plan,
    /// The groups of the plan have walls between them.
    pub has_walls: bool,
    /// The person whose news it shows.
    pub about: Option<usize>,
    /// Rumors are left out, except those of that person.
    pub is_only_about: bool,
    /// Every message has its title, whatever that covers, and a line back to its sender.
    pub is_close_up: bool,
    /// Past messages that stay, with their titles.
    pub traces: Vec<(Dot, String)>,
    /// The receiver and the content of a message that was just delivered by hand.
    pub delivered: Option<(usize, String)>,
    pub card: Option<PersonCard>,
    /// The legend: CSS classes and their meanings.
    pub keys: Vec<(&'static str, String)>,
}

/// What a picture is about.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Theme<'a> {
    /// The name of the person whose news or fate it shows.
    pub about: Option<&'a str>,
    /// The number beside it, which decides what the colours mean.
    pub count: Option<Count>,
    /// Each person's book is shown.
    pub names_books: bool,
}

impl<'a> Theme<'a> {
    pub(crate) fn of(lesson: &'a Lesson) -> Self {
        Self {
            about: lesson.about.as_deref(),
            count: lesson.count,
            names_books: lesson.names_books,
        }
    }
}

/// The inputs of a picture.
pub(crate) struct FigureInputs<'a> {
    pub theme: Theme<'a>,
    pub show: &'a PictureOptions,
    pub caption: &'a str,
    pub run: &'a Simulation,
    pub snapshot: &'a Snapshot,
    /// The messages in flight.
    pub dots: &'a [Dot],
}

impl Figure {
    /// Returns the picture. Groups stay as they were `before` when their wall is gone.
    pub(crate) fn of(subject: &FigureInputs<'_>, before: &Plan) -> Self {
        let FigureInputs { theme, run, .. } = *subject;
        let nodes = &subject.snapshot.nodes;
        let show = subject.show;
        let place =
            |name: Option<&str>| find_node(run, name).and_then(|id| run.members().place(id));
        let about = place(theme.about);
        let delivered = messages::delivered(run);
        let card = place(show.card_node_name.as_deref());
        let names: Vec<&str> = nodes.iter().map(|node| &*node.name).collect();
        let named = mentions(subject.caption, &names);
        let mut marked: Vec<usize> = named.into_iter().map(|(_, person)| person).collect();
        marked.extend(
            [about, card, delivered.as_ref().map(|it| it.0)]
                .iter()
                .flatten(),
        );
        let states = states::of(subject, about);
        let faults = card::faults(subject.snapshot, about);
        let colours = colours(nodes.iter().map(|node| node.port));
        let abbreviations = abbreviations::of(&names);
        let people = states.iter().zip(faults).enumerate();
        let people = people.map(|(at, (state, fault))| Person {
            id: nodes[at].id,
            name: Rc::clone(&nodes[at].name),
            abbreviation: abbreviations[at].clone(),
            colour: colours[at],
            tone: state.tone,
            state: state.words.clone(),
            is_marked: marked.contains(&at),
            book: state.book.as_deref().map(short),
            fault,
            remark: None,
        });
        let tellers: Vec<Option<usize>> = states.iter().map(|state| state.teller).collect();
        let arranged = plan::of(subject, about, &tellers, before);
        // Unless all messages are counted, or the news is a stranger's, other rumors would only distract.
        let is_only_about = match theme.count {
            Some(Count::Messages | Count::Copies | Count::Lost) | None => false,
            Some(Count::Alone | Count::Unlinked | Count::Apart | Count::Notes) => true,
            Some(_) => about.is_some(),
        };
        let mut figure = Self {
            people: people.collect(),
            links: links::of(subject, about, &tellers),
            has_walls: matches!(arranged, Plan::Groups(_)) && plan::is_split(subject.snapshot),
            plan: arranged,
            about,
            is_only_about,
            is_close_up: false,
            traces: Vec::new(),
            delivered,
            card: card.map(|person| PersonCard {
                person,
                facts: card::facts(subject, person, about),
            }),
            keys: Vec::new(),
        };
        figure.traces = messages::traces(run, show, |dot| figure.shows(dot));
        figure.keys = figure.legend(subject.dots);
        figure
    }

    /// Returns whether a message is drawn.
    pub(crate) fn shows(&self, dot: &Dot) -> bool {
        let is_of_other = dot.origin.is_some() && dot.origin != self.about;
        dot.from.max(dot.to) < self.people.len() && !(self.is_only_about && is_of_other)
    }

    /// Returns the widths of its texts.
    pub(crate) fn widths(&self) -> Widths {
        let name = |it: &Person| (width_of(&short(&it.name)), it.is_marked);
        let books = self.people.iter().filter_map(|it| it.book.as_deref());
        Widths {
            names: self.people.iter().map(name).collect(),
            // Rounded up, so that people do not move for each new book.
            note: (books.map(width_of).fold(0.0, f64::max) / 2.0).ceil() * 2.0,
        }
    }

    /// Returns a key for each kind of person, link and message on the screen.
    pub(crate) fn legend(&self, dots: &[Dot]) -> Vec<(&'static str, String)> {
        let people = self.people.iter().filter(|it| !it.state.is_empty());
        let mut states: Vec<(Tone, &str)> = people.map(|it| (it.tone, &*it.state)).collect();
        sort::sort(&mut states);
        states.dedup();
        let mut keys = Vec::new();
        for same in states.chunk_by(|a, b| a.0 == b.0) {
            let words = match same {
                [(_, words)] => words,
                _ => "believes in another book",
            };
            keys.push((same[0].0.class(), words.to_owned()));
        }
        let mut strokes: Vec<Stroke> = self.links.iter().map(|link| link.stroke).collect();
        sort::sort(&mut strokes);
        strokes.dedup();
        keys.extend(strokes.iter().map(|it| (it.class(), it.words().to_owned())));
        let traces = self.traces.iter().map(|(dot, _)| dot);
        let all = dots.iter().filter(|dot| self.shows(dot)).chain(traces);
        let kinds: Vec<&str> = all.map(message_class).collect();
        let present = MESSAGES.iter().filter(|(class, _)| kinds.contains(class));
        keys.extend(present.map(|(class, words)| (*class, (*words).to_owned())));
        keys
    }

    /// Keeps the keys of the messages in an earlier picture, so that the legend does not flicker while time passes.
    pub(crate) fn keep_keys(&mut self, before: &Self) {
        for (class, words) in MESSAGES {
            let has = |figure: &Self| figure.keys.iter().any(|key| key.0 == class);
            if has(before) || has(self) {
                self.keys.retain(|key| key.0 != class);
                self.keys.push((class, words.to_owned()));
            }
        }
    }

    /// Returns a person's name, state, book, fault and lines.
    pub(crate) fn person_in_words(&self, index: usize) -> String {
        let person = &self.people[index];
        let mut clauses = vec![
            format!("{} {}", person.name, person.state)
                .trim_end()
                .to_owned(),
        ];
        clauses.extend(person.book.iter().chain(&person.fault).cloned());

        let mut others: BTreeMap<Stroke, Vec<String>> = BTreeMap::new();
        for link in &self.links {
            let (a, b) = link.ends;
            if a == index || b == index {
                others
                    .entry(link.stroke)
                    .or_default()
                    .push(self.people[a + b - index].name.to_string());
            }
        }
        clauses.extend(others.iter().map(|(stroke, names)| match stroke {
            Stroke::Known => format!("linked to {}", listed(names)),
            _ => format!("line to {} ({})", listed(names), stroke.words()),
        }));

        clauses.join("; ")
    }

    /// Returns what it shows in words, for screen readers.
    pub(crate) fn words(&self) -> String {
        let mut words = format!("{} people.", self.people.len());
        let mut states: Vec<&str> = self.people.iter().map(|it| &*it.state).collect();
        sort::sort(&mut states);
        states.dedup();
        for state in states.into_iter().filter(|state| !state.is_empty()) {
            let such = self.people.iter().filter(|it| it.state == state);
            let names: Vec<&str> = such.map(|it| &*it.name).collect();
            words += &format!(" {}: {state}.", names.join(", "));
        }
        if self.has_walls {
            words += " A wall splits the room.";
        }
        words
    }
}

/// The CSS classes of messages, and their meanings.
pub(crate) const MESSAGES: [(&str, &str); 4] = [
    ("sent-news", "message"),
    ("sent-question", "question or note"),
    ("sent-answer", "answer"),
    ("sent-lost", "lost"),
];

/// Returns the CSS class of a message.
pub(crate) fn message_class(dot: &Dot) -> &'static str {
    let kind = match dot.mark {
        _ if dot.is_lost => 3,
        PacketMark::News => 0,
        PacketMark::Question => 1,
        PacketMark::Answer => 2,
    };
    MESSAGES[kind].0
}

/// Shortens a name or a title for the picture.
pub(crate) fn short(text: &str) -> String {
    shortened(text, LETTERS_MAX)
}

/// Returns whether a person of a snapshot is running or frozen.
fn is_alive(snapshot: &Snapshot, at: usize) -> bool {
    snapshot.nodes[at].status != Status::Dead
}
