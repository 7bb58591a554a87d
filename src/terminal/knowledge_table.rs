//! The table of a room on the terminal: who knows what.

use std::io::IsTerminal as _;

use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

use crate::base::text::printable;
use crate::message::NodeId;
use crate::page::notices::state;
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
enum Colour {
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

    fn paint(self, colour: Option<Colour>, text: &str) -> String {
        match colour.filter(|_| self.has_colours) {
            Some(colour) => format!("\u{1b}[{}m{text}\u{1b}[0m", colour as u8),
            None => text.to_owned(),
        }
    }

    /// Returns the table of a room: each node with its favourite, and the nodes whose newest favourite it knows.
    pub(super) fn room(self, run: &Simulation) -> String {
        let directory = run.directory();
        let rows: Vec<Row> = run
            .members()
            .iter()
            .take(ROWS_MAX)
            .map(|(id, member)| {
                let port = id.port().unwrap_or_default();
                Row {
                    name: format!("{}:{port}", directory.label(id)),
                    status: member.status,
                    book: printable(directory.title(member.node.favourite())).into_owned(),
                    knows: knows(run, id),
                }
            })
            .collect();
        let mut text = String::new();
        if !rows.is_empty() {
            let longest = |text: fn(&Row) -> &str, heading: &str| {
                let cells = rows.iter().map(|row| text(row).width());
                cells.max().unwrap_or_default().max(heading.len())
            };
            // The last column gets at least a third.
            let fair = (self.width / 3).max(COLUMN_MIN);
            let name = longest(|row| &row.name, "node").min(fair);
            let book = longest(|row| &row.book, "favourite").min(fair);
            let rest = self.width.saturating_sub(name + book + 5).max(COLUMN_MIN);
            let last = ["knows the newest favourite of", "knows"];
            let last = last.into_iter().find(|last| last.len() <= rest);
            let last = last.unwrap_or_default();
            let heading = format!(
                "{}  {}  {last}",
                cell("node", name),
                cell("favourite", book)
            );
            text += &format!("{}\n", self.paint(Some(Colour::Grey), &heading));
            for row in &rows {
                let (colour, knows) = row.last();
                let first = match row.status {
                    Status::Up => None,
                    Status::Frozen => Some(Colour::Blue),
                    Status::Dead => Some(Colour::Red),
                };
                text += &format!(
                    "{}  {}  {}\n",
                    self.paint(first, &cell(&row.name, name)),
                    cell(&row.book, book),
                    self.paint(colour, &cut(&knows, rest))
                );
            }
            let more = run.members().len() - rows.len();
            if more > 0 {
                text += &format!("… and {more} more\n");
            }
        }
        let state = state(
            &run.summary(),
            run.now().as_micros() / run.round().as_micros(),
        );
        text + &wrapped(&state, self.width) + "\n"
    }
}

/// A node in the table.
struct Row {
    name: String,
    status: Status,
    book: String,
    knows: Known,
}

/// The nodes whose newest favourite a node knows, except itself.
struct Known {
    names: Vec<String>,
    /// The number of nodes besides it that are not dead.
    others: usize,
}

impl Row {
    /// Returns the text of the last column and its colour.
    fn last(&self) -> (Option<Colour>, String) {
        let Known { names, others } = &self.knows;
        let is_everyone = names.len() == *others && *others > 0;
        let known = match names.len() {
            0 => "nobody".to_owned(),
            _ if is_everyone => "everyone".to_owned(),
            count => format!("{count} of {others}: {}", names.join(", ")),
        };
        match self.status {
            Status::Dead => (Some(Colour::Red), "(dead)".to_owned()),
            Status::Frozen => (Some(Colour::Blue), format!("(frozen) {known}")),
            Status::Up => (is_everyone.then_some(Colour::Green), known),
        }
    }
}

fn knows(run: &Simulation, id: NodeId) -> Known {
    let is_up = |(_, member): &(NodeId, &NodeEntry)| member.status != Status::Dead;
    let others = run.members().iter().filter(is_up).map(|(other, _)| other);
    let others: Vec<NodeId> = others.filter(|other| *other != id).collect();
    let known = others.iter().filter(|other| run.holds_newest(id, **other));
    Known {
        names: known
            .map(|other| run.directory().label(*other).to_string())
            .collect(),
        others: others.len(),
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
