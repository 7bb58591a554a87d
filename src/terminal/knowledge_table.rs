//! The table of a room on the terminal: each node's answer to the room's question.

use std::io::IsTerminal as _;

use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

use crate::analysis::notices::state;
use crate::analysis::question::{AnswerView, QuestionView};
use crate::base::text::printable;
use crate::base::time::seconds;
use crate::message::{Liveness, NodeId};
use crate::protocol::{MemberView, Question};
use crate::simulation::question::Poll;
use crate::simulation::{NodeEntry, Simulation, Status};

/// The most nodes that are listed.
const ROWS_MAX: usize = 40;
/// The width without a terminal, in characters.
const WIDTH_USUAL: usize = 100;
/// The narrowest column, in characters.
const COLUMN_MIN: usize = 8;

/// The width and the colours of the output.
#[derive(Clone, Copy, Debug)]
pub(super) struct Screen {
    /// The width in columns of one letter.
    pub(super) width: usize,
    /// Whether it shows colours.
    pub(super) has_colours: bool,
}

/// A colour of the terminal.
#[derive(Clone, Copy, Debug)]
pub(super) enum Colour {
    Red = 31,
    Green = 32,
    Blue = 34,
    Grey = 90,
}

impl Screen {
    /// Returns the properties of standard output.
    pub(super) fn found() -> Self {
        let size = terminal_size::terminal_size();
        let is_set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
        Self {
            width: size.map_or(WIDTH_USUAL, |(width, _)| usize::from(width.0)),
            // https://no-color.org
            has_colours: std::io::stdout().is_terminal() && !is_set("NO_COLOR"),
        }
    }

    pub(super) fn paint(self, colour: Option<Colour>, text: &str) -> String {
        match colour.filter(|_| self.has_colours) {
            Some(colour) => format!("\u{1b}[{}m{text}\u{1b}[0m", colour as u8),
            None => text.to_owned(),
        }
    }

    /// Returns the table of a room: each node with its favourite and its answer.
    pub(super) fn room(self, run: &Simulation) -> String {
        let view = QuestionView::of(run);
        let state = match &view {
            Some(view) => format!("{}. {}", seconds(run.now()), view.caption),
            None => state(
                &run.summary(),
                run.now().as_micros() / run.round().as_micros(),
            ),
        };
        let question = view.map_or(Question::Books, |view| view.question);
        self.table(run, question) + &wrapped(&state, self.width) + "\n"
    }

    fn table(self, run: &Simulation, question: Question) -> String {
        let poll = run.poll(question);
        let members = run.members().iter().take(ROWS_MAX);
        let rows: Vec<Row> = members
            .map(|(id, member)| Row::of(run, id, member, &poll))
            .collect();
        if rows.is_empty() {
            return String::new();
        }
        let longest = |text: fn(&Row) -> &str, heading: &str| {
            let cells = rows.iter().map(|row| text(row).width());
            cells.max().unwrap_or_default().max(heading.len())
        };
        // The last column gets at least a third.
        let fair = (self.width / 3).max(COLUMN_MIN);
        let name = longest(|row| &row.name, "node").min(fair);
        let book = longest(|row| &row.book, "favourite").min(fair);
        let rest = self.width.saturating_sub(name + book + 5).max(COLUMN_MIN);
        let last = match question {
            Question::Books => ["knows the newest favourite of", "knows"],
            Question::Alive => ["suspects or thinks dead", "doubts"],
            _ => ["answer"; 2],
        };
        let last = last
            .into_iter()
            .find(|last| last.len() <= rest)
            .unwrap_or_default();
        let heading = format!(
            "{}  {}  {last}",
            cell("node", name),
            cell("favourite", book)
        );
        let mut text = format!("{}\n", self.paint(Some(Colour::Grey), &heading));
        for row in &rows {
            let (colour, answer) = match row.status {
                Status::Up => (None, row.answer.clone()),
                Status::Frozen => (Some(Colour::Blue), format!("(frozen) {}", row.answer)),
                Status::Dead => (Some(Colour::Red), "(dead)".to_owned()),
            };
            text += &format!(
                "{}  {}  {}\n",
                self.paint(colour, &cell(&row.name, name)),
                cell(&row.book, book),
                self.paint(
                    colour.or(row.is_right.then_some(Colour::Green)),
                    &cut(&answer, rest)
                )
            );
        }
        let more = run.members().len() - rows.len();
        if more > 0 {
            text += &format!("… and {more} more\n");
        }
        text
    }
}

/// A node in the table.
struct Row {
    name: String,
    status: Status,
    book: String,
    answer: String,
    is_right: bool,
}

impl Row {
    fn of(run: &Simulation, id: NodeId, member: &NodeEntry, poll: &Poll) -> Self {
        let directory = run.directory();
        let answer = match poll.question {
            Question::Books => known(run, id),
            Question::Alive => doubts(run, member),
            _ => poll
                .reply(id)
                .and_then(|reply| AnswerView::of(run, poll, reply))
                .map(|view| format!("{}: {}", view.value, view.verdict))
                .unwrap_or_default(),
        };
        Self {
            name: format!("{}:{}", directory.label(id), id.port().unwrap_or_default()),
            status: member.status,
            book: printable(directory.title(member.node.favourite())).into_owned(),
            answer,
            // A node that is alone has achieved nothing.
            is_right: poll.replies.len() > 1
                && poll
                    .replies
                    .iter()
                    .any(|reply| reply.node == id && reply.is_right),
        }
    }
}

/// Returns the other living nodes whose newest favourite a node knows.
fn known(run: &Simulation, id: NodeId) -> String {
    let others = run
        .members()
        .iter()
        .filter(|(other, member)| *other != id && member.status != Status::Dead);
    let others: Vec<NodeId> = others.map(|(other, _)| other).collect();
    let known = others.iter().filter(|other| run.holds_newest(id, **other));
    let names: Vec<_> = known.map(|other| run.directory().label(*other)).collect();
    match names.len() {
        0 => "nobody".to_owned(),
        count if count == others.len() => "everyone".to_owned(),
        count => format!("{count} of {}: {}", others.len(), names.join(", ")),
    }
}

/// Returns the nodes that a node suspects or thinks dead.
fn doubts(run: &Simulation, member: &NodeEntry) -> String {
    let beliefs = member
        .node
        .membership()
        .members()
        .into_iter()
        .flat_map(MemberView::iter);
    let doubts = beliefs
        .map(|belief| belief.said)
        .filter(|said| said.is != Liveness::Alive);
    let doubts: Vec<String> = doubts
        .map(|said| format!("{} ({})", run.directory().label(said.about), said.is.word()))
        .collect();
    if doubts.is_empty() {
        "nobody".to_owned()
    } else {
        doubts.join(", ")
    }
}

/// Returns a text, shortened to a number of columns.
fn cut(text: &str, width: usize) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let mut kept = String::new();
    for c in text.chars() {
        if kept.width() + c.width().unwrap_or_default() >= width {
            break;
        }
        kept.push(c);
    }
    kept + "…"
}

/// Returns a text, shortened or filled up with spaces to a number of columns.
fn cell(text: &str, width: usize) -> String {
    let text = cut(text, width);
    let rest = width.saturating_sub(text.width());
    text + &" ".repeat(rest)
}

/// Returns a text in lines of at most that many columns, unless a word is longer.
pub(super) fn wrapped(text: &str, width: usize) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if line.width() + 1 + word.width() <= width => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines.join("\n")
}
