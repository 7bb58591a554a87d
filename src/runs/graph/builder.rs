//! The graph while it is read, its limits, and errors with their places.

use std::collections::{BTreeMap, BTreeSet};

use super::{EDGES_MAX, Graph, ImportError, LINKS_MAX, NODES_MAX};
use crate::base::english::counted;
use crate::base::text::{joined, printable};
use crate::message;
use crate::node::PEERS_MAX;

/// The longest label of a node, in characters.
const LABEL_CHARS_MAX: usize = 200;
/// The most unused columns or fields that a note names.
const UNUSED_NAMED_MAX: usize = 20;

/// The part of a file that an error is about.
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum Location {
    #[default]
    File,
    /// A line, counted from 1.
    Line(usize),
    /// A line and a column, counted from 1.
    Column(usize, usize),
    /// The offset of a byte. Its line and column are found only for an error, because that reads all text before it.
    Byte(usize),
}

/// The reason why a graph cannot be read, in one sentence without a full stop.
#[derive(Debug)]
pub(super) struct Refusal {
    place: Location,
    sentence: String,
}

pub(super) type Read<T = ()> = Result<T, Refusal>;

pub(super) fn refusal(place: Location, sentence: impl Into<String>) -> Refusal {
    let sentence = sentence.into();
    Refusal { place, sentence }
}

pub(super) fn refuse<T>(place: Location, sentence: impl Into<String>) -> Read<T> {
    Err(refusal(place, sentence))
}

/// Returns the refusal of a file that has more than `most` of something.
pub(super) fn too_many(place: Location, most: usize, what: &str) -> Refusal {
    let why = format!("there are more than {most} {what}, the limit; open a part of the graph");
    refusal(place, why)
}

impl Refusal {
    /// Returns the error with its line and column in a text.
    pub(super) fn in_text(self, text: &str) -> ImportError {
        let (line, column) = match self.place {
            Location::File => (0, 0),
            Location::Line(line) => (line, 0),
            Location::Column(line, column) => (line, column),
            Location::Byte(byte) => {
                // A sign that replaces a longer one, like a curly quote, may stand in the middle of that.
                let place = message::Place::of(text, text.floor_char_boundary(byte));
                (place.line, place.column)
            }
        };
        ImportError {
            line,
            column,
            sentence: self.sentence,
        }
    }
}

/// A graph while it is read.
#[derive(Debug, Default)]
pub(super) struct GraphBuilder {
    places: BTreeMap<String, usize>,
    pub(super) labels: Vec<String>,
    links: BTreeSet<(usize, usize)>,
    /// The links of adjacency lists, by direction.
    listed: BTreeSet<(usize, usize)>,
    pub(super) degrees: Vec<usize>,
    edges: usize,
    loops: u64,
    repeats: u64,
    pub(super) is_directed: bool,
    /// The names of the file's fields that were not used.
    unused_fields: BTreeSet<String>,
    /// Whether links have values without a name.
    pub(super) has_weights: bool,
    notes: Vec<String>,
}

impl GraphBuilder {
    /// Returns the index of a node, which is added if it is new.
    pub(super) fn node(&mut self, label: &str, at: Location) -> Read<usize> {
        if let Some(&place) = self.places.get(label) {
            return Ok(place);
        }
        if label.trim().is_empty() {
            return refuse(at, "a node has no name; give it one");
        }
        let chars = label.chars().count();
        if chars > LABEL_CHARS_MAX {
            let limit = format!("{chars} characters long; the limit is {LABEL_CHARS_MAX}");
            return refuse(at, format!("the name of a node is {limit}"));
        }
        if self.labels.len() >= NODES_MAX {
            return Err(too_many(at, NODES_MAX, "nodes"));
        }
        let place = self.labels.len();
        self.places.insert(label.to_owned(), place);
        self.labels.push(label.to_owned());
        self.degrees.push(0);
        Ok(place)
    }

    /// Adds nodes that are called 1, 2, 3 and so on.
    pub(super) fn numbered(&mut self, count: usize, at: Location) -> Read {
        (1..=count).try_for_each(|number| self.node(&number.to_string(), at).map(drop))
    }

    /// Returns the index of a known node.
    pub(super) fn found(&self, id: &str) -> Option<usize> {
        self.places.get(id).copied()
    }

    /// Returns the index of the node at an end of an edge: its source or its target.
    pub(super) fn end(&self, end: &str, id: Option<&str>, at: Location) -> Read<usize> {
        let Some(id) = id else {
            return refuse(at, format!("this edge has no {end}"));
        };
        self.found(id).ok_or_else(|| {
            let why = format!("this edge has the {end} {id:.40}, but there is no such node");
            refusal(at, why)
        })
    }

    /// Sets the label of a node, made one line; an empty label changes nothing.
    pub(super) fn call(&mut self, node: usize, label: &str) {
        let words: Vec<&str> = label.split_whitespace().collect();
        if !words.is_empty() {
            let label = words.join(" ");
            self.labels[node] = label.chars().take(LABEL_CHARS_MAX).collect();
        }
    }

    pub(super) fn note(&mut self, note: impl Into<String>) {
        self.notes.push(note.into());
    }

    /// Notes something if it was found.
    pub(super) fn note_if(&mut self, is_found: bool, note: &str) {
        self.notes.extend(is_found.then(|| note.to_owned()));
    }

    /// Notes something unless a count is 0. The count and its noun, like `2 lines`, replace the `{}` in the note.
    pub(super) fn note_count(&mut self, count: u64, noun: &str, note: &str) {
        self.note_if(count > 0, &note.replace("{}", &counted(count, noun)));
    }

    /// Notes lines that were left out, if there are any; `one` and `several` say what they are.
    pub(super) fn note_lines(
        &mut self,
        lines: impl Iterator<Item = usize>,
        one: &str,
        several: &str,
    ) {
        let lines: Vec<String> = lines.map(|line| line.to_string()).collect();
        match &lines[..] {
            [] => {}
            [line] => self.note(format!("line {line}, {one}, left out")),
            _ => self.note(format!("lines {}, {several}, left out", lines.join(", "))),
        }
    }

    /// Notes the columns or fields that were left out, if there are any.
    pub(super) fn note_unused(&mut self, noun: &str, names: &[String]) {
        let named = names.iter().take(UNUSED_NAMED_MAX);
        let mut shown: Vec<String> = named
            .map(|name| format!("{:.40}", printable(name)))
            .collect();
        if names.len() > shown.len() {
            shown.push(format!("{} more", names.len() - shown.len()));
        }

        match &shown[..] {
            [] => {}
            [name] => self.note(format!("the {noun} {name} left out")),
            _ => self.note(format!("the {noun}s {} left out", joined(&shown, "and"))),
        }
    }

    /// Records a field that was not used. One note names them all.
    pub(super) fn skip_field(&mut self, name: &str) {
        let name = if name.is_empty() {
            "without a name"
        } else {
            name
        };
        if !self.unused_fields.contains(name) {
            self.unused_fields.insert(name.to_owned());
        }
    }

    /// Records that a skipped field was used after all.
    pub(super) fn use_field(&mut self, name: &str) {
        self.unused_fields.remove(name);
    }

    pub(super) fn has_edge(&self, a: usize, b: usize) -> bool {
        self.links.contains(&(a.min(b), a.max(b)))
    }

    /// Links two nodes.
    pub(super) fn edge(&mut self, a: usize, b: usize, at: Location) -> Read {
        self.edges += 1;
        if self.edges > EDGES_MAX {
            return Err(too_many(at, EDGES_MAX, "edges"));
        }
        if a == b {
            self.loops += 1;
            return Ok(());
        }
        if !self.links.insert((a.min(b), a.max(b))) {
            self.repeats += 1;
            return Ok(());
        }
        if self.links.len() > LINKS_MAX {
            return Err(too_many(at, LINKS_MAX, "links"));
        }
        for place in [a, b] {
            self.degrees[place] += 1;
            if self.degrees[place] > PEERS_MAX {
                let label = &self.labels[place];
                let limit = format!("more than {PEERS_MAX} links, the limit for a node");
                return refuse(at, format!("{label} has {limit}; remove some"));
            }
        }
        Ok(())
    }

    /// Links a node to one in its list of neighbours, unless that one has already listed it: most adjacency lists have
    /// each link at both its ends.
    pub(super) fn neighbour(&mut self, a: usize, b: usize, at: Location) -> Read {
        let is_new = self.listed.insert((a, b));
        if is_new && a != b && self.listed.contains(&(b, a)) {
            return Ok(());
        }
        self.edge(a, b, at)
    }

    /// Links the first `size` nodes as in an adjacency matrix. Returns whether the matrix is directed.
    pub(super) fn matrix(
        &mut self,
        size: usize,
        place: impl Fn(usize) -> Location,
        is_joined: impl Fn(usize, usize) -> bool,
    ) -> Read<bool> {
        // Whether there are links only below the diagonal, only above it, and on both sides.
        let mut below = false;
        let mut above = false;
        let mut both = false;
        for i in 0..size {
            for j in 0..=i {
                let one = is_joined(i, j);
                let other = is_joined(j, i);
                if one || other {
                    below |= one && !other;
                    above |= other && !one;
                    both |= one && other && i != j;
                    self.edge(i, j, place(i))?;
                }
            }
        }
        self.note("read as an adjacency matrix: every value except 0 is a link");
        // If one half is empty, the matrix is undirected.
        Ok((below || above) && (both || below && above))
    }

    pub(super) fn finish(mut self) -> Read<Graph> {
        if self.labels.is_empty() {
            let why = "this graph has no nodes; add some, or open an empty room";
            return refuse(Location::File, why);
        }
        let fields = Vec::from_iter(std::mem::take(&mut self.unused_fields));
        self.note_unused("field", &fields);
        self.note_if(self.has_weights, "weights left out");
        let note = "edge directions left out: links go both ways here";
        self.note_if(self.is_directed, note);
        self.note_count(self.loops, "edge", "{} from a node to itself left out");
        self.note_count(self.repeats, "repeated edge", "{} left out");
        Ok(Graph {
            labels: self.labels,
            links: self.links.into_iter().collect(),
            notes: self.notes,
        })
    }
}
