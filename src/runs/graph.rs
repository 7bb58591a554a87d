//! Imports graphs made elsewhere (lists and matrices, DOT, GraphML, GEXF, GML, Pajek and JSON) as files
//! in the command language.
//!
//! Only nodes, links and labels are read; notes say what was left out, such as directions, weights,
//! attributes and positions. An ambiguous file is refused with both readings. A file that cannot be read
//! completely is refused with the line and column.

use std::fmt;

use builder::{GraphBuilder, Location, Read, refusal};

use crate::base::english::{capital, counted};
use crate::command::FIRST_PORT;

mod adjacency;
mod builder;
mod cleaning;
mod detection;
mod dot;
mod fields;
mod gml;
mod headed;
mod heading;
mod json;
mod json_shapes;
mod list;
mod literal;
mod matrix;
mod members;
mod naming;
mod pajek;
mod prose;
mod remarks;
mod separator;
mod table;
mod trim;
mod xml;

/// The most nodes of a graph.
pub(crate) const NODES_MAX: usize = 2_000;
/// The most links of a graph: with the nodes they fit into a run's commands.
pub(crate) const LINKS_MAX: usize = 17_000;
/// The most edges that are read, repeated ones included.
pub(crate) const EDGES_MAX: usize = 100_000;
/// The longest entity that is decoded, in characters.
const ENTITY_CHARS_MAX: usize = 12;

/// The supported ways to write a graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GraphForm {
    /// Names in lines: two in each, with or without a heading, an adjacency list, a matrix or a list of
    /// members; the content decides.
    EdgeList,
    /// A name and its neighbours in each line.
    AdjacencyList,
    /// The coordinate format of Matrix Market.
    Coordinates,
    /// The simple interaction format of Cytoscape.
    Sif,
    /// The language of Graphviz.
    Dot,
    /// The XML of yEd, Gephi, NetworkX and igraph: GraphML or GEXF.
    Xml,
    /// The Graph Modelling Language.
    Gml,
    /// The networks of Pajek.
    Pajek,
    /// Nodes and links, or neighbours, in JSON.
    Json,
    /// A known format that is not supported.
    Unread(&'static str),
}

/// A known format that is not supported: its name, how such files begin, and their extensions.
type Unread = (
    &'static str,
    &'static [&'static str],
    &'static [&'static str],
);

#[rustfmt::skip]
const UNREAD: [Unread; 13] = [
    ("GDF, of GUESS", &["nodedef>"], &[]),
    ("DL, of UCINET", &["dl n", "dl,n"], &[]),
    ("graph6", &[">>graph6<<"], &["g6", "s6", "d6"]),
    ("sparse6", &[">>sparse6<<"], &[]),
    ("LEDA's format", &["leda.graph"], &[]),
    ("DIMACS's format", &["p edge ", "p col ", "p sp "], &["col", "clq"]),
    ("PlantUML", &["@startuml"], &["puml", "plantuml"]),
    ("RDF", &["<http", "@prefix"], &[]),
    ("YAML", &["nodes:", "edges:", "links:", "---\n"], &["yaml", "yml"]),
    ("Mermaid", &[], &["mmd", "mermaid"]),
    ("the Trivial Graph Format", &[], &["tgf"]),
    ("LGL", &[], &["lgl"]),
    ("METIS's format", &[], &["graph", "metis"]),
];

/// The reason why a graph cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ImportError {
    /// The line, counted from 1; 0 for the file as a whole.
    pub line: usize,
    /// The column in characters, counted from 1; 0 for the line as a whole.
    pub column: usize,
    /// The error and its remedy, in one sentence without a full stop.
    pub sentence: String,
}

impl std::error::Error for ImportError {}

impl fmt::Display for ImportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.column) {
            (0, _) => f.write_str(&self.sentence),
            (line, 0) => write!(f, "line {line}: {}", self.sentence),
            (line, column) => write!(f, "line {line}, column {column}: {}", self.sentence),
        }
    }
}

/// Nodes and links.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Graph {
    /// The labels of the nodes, in the order in which the file names them first.
    pub labels: Vec<String>,
    /// Pairs of node indices, the smaller first, in order.
    pub links: Vec<(usize, usize)>,
    /// Notes on what was left out or changed, a sentence without a full stop each.
    pub notes: Vec<String>,
}

/// Guesses the format of a graph from the beginning of the file, and from its name if that is ambiguous;
/// `None` if it is no graph.
///
/// A text in the command language is never taken for a list because of its content: no command begins
/// with a number, and names make a list only if the file's name says so or all lines have commas,
/// semicolons or tabs.
pub(crate) fn form_of(name: &str, text: &str) -> Option<GraphForm> {
    let text = text.trim_start_matches('\u{feff}');
    if text.starts_with("%%MatrixMarket") {
        return Some(GraphForm::Coordinates);
    }
    let begin = without_comments(text);
    let is_word = |word: &str| {
        let head = begin.get(..word.len());
        head.is_some_and(|head| head.eq_ignore_ascii_case(word))
    };
    match begin.chars().next() {
        Some('<') if !is_word("<http") => return Some(GraphForm::Xml),
        Some('{' | '[') if json::is_graph(begin) => return Some(GraphForm::Json),
        Some('*') if is_word("*vertices") || is_word("*network") => return Some(GraphForm::Pajek),
        _ => {}
    }
    if members::is_it(text) {
        return Some(GraphForm::EdgeList);
    }
    let has = |sign: &str| begin.lines().any(|line| line.starts_with(sign));
    let begins = |(_, begins, _): &&Unread| begins.iter().any(|word| is_word(word));
    let form = match UNREAD.iter().find(begins) {
        Some((what, ..)) => GraphForm::Unread(what),
        None if is_word("c ") && has("p ") && (has("e ") || has("a ")) => {
            GraphForm::Unread("DIMACS's format")
        }
        None if is_mermaid(begin) => GraphForm::Unread("Mermaid"),
        None if detection::is_trivial(text) => GraphForm::Unread("the Trivial Graph Format"),
        None if dot::is_it(begin) => GraphForm::Dot,
        None if gml::is_it(begin) => GraphForm::Gml,
        None => form_by_name(name, text)?,
    };
    Some(form)
}

/// Guesses the format of a graph from the extension of its file.
fn form_by_name(name: &str, text: &str) -> Option<GraphForm> {
    let extension = name.rsplit_once('.')?.1.to_lowercase();
    let unread = |(.., endings): &&Unread| endings.contains(&extension.as_str());
    match extension.as_str() {
        _ if let Some((what, ..)) = UNREAD.iter().find(unread) => Some(GraphForm::Unread(what)),
        "graphml" | "xml" | "gexf" => Some(GraphForm::Xml),
        "dot" | "gv" => Some(GraphForm::Dot),
        "gml" => Some(GraphForm::Gml),
        "net" | "paj" => Some(GraphForm::Pajek),
        "sif" => Some(GraphForm::Sif),
        "adjlist" | "adj" => Some(GraphForm::AdjacencyList),
        "mtx" => Some(GraphForm::Coordinates),
        "edges" | "edgelist" | "el" | "ncol" | "csv" | "tsv" | "tab" => Some(GraphForm::EdgeList),
        "json" => None,
        _ => detection::is_it(text).then_some(GraphForm::EdgeList),
    }
}

/// Returns whether a text without leading comments begins like a Mermaid diagram.
fn is_mermaid(begin: &str) -> bool {
    let begin = begin.trim_start_matches("```mermaid").trim_start();
    let Some((word, rest)) = begin.split_once(' ') else {
        return false;
    };
    let rest = rest.trim_start();
    let is_way = ["TD", "TB", "BT", "LR", "RL"].iter().any(|way| {
        // In DOT it would be the name of the graph.
        let after = rest.strip_prefix(way).map(str::trim_start);
        after.is_some_and(|after| !after.starts_with(['{', '-']))
    });
    matches!(word, "graph" | "flowchart") && is_way
}

/// Returns a text from its first content on: after whitespace, comments and an assignment.
fn without_comments(text: &str) -> &str {
    let mut rest = text.trim_start();
    loop {
        let end = match rest {
            _ if rest.starts_with("/*") => rest.find("*/").map(|end| end + 2),
            _ if rest.starts_with(['#', '%']) || rest.starts_with("//") => rest.find('\n'),
            _ => return assigned(rest),
        };
        rest = rest[end.unwrap_or(rest.len())..].trim_start();
    }
}

/// Returns the value of an assignment such as `edges = [`, or the whole text if it is none.
fn assigned(text: &str) -> &str {
    let Some((name, value)) = text.split_once('=') else {
        return text;
    };
    let value = value.trim_start();
    let mut words = name.split_whitespace().rev();
    let is_name = |word: &str| word.chars().all(|c| c.is_alphanumeric() || c == '_');
    let is_named = words.next().is_some_and(is_name)
        && words.all(|word| matches!(word, "const" | "let" | "var"));
    if is_named && value.starts_with(['[', '{']) {
        value
    } else {
        text
    }
}

/// Reads a graph.
///
/// # Errors
/// The first thing that is invalid or over a limit, with its place.
pub(crate) fn read(form: GraphForm, text: &str) -> Result<Graph, ImportError> {
    let text = text.trim_start_matches('\u{feff}');
    let read: fn(&str, &mut GraphBuilder) -> Read = match form {
        GraphForm::EdgeList => list::read,
        GraphForm::AdjacencyList => list::read_adjacency,
        GraphForm::Coordinates => list::read_coordinates,
        GraphForm::Sif => list::read_sif,
        GraphForm::Dot => dot::read,
        GraphForm::Xml => xml::read,
        GraphForm::Gml => gml::read,
        GraphForm::Pajek => pajek::read,
        GraphForm::Json => json::read,
        GraphForm::Unread(what) => {
            let advice = "save it as GraphML, or as CSV with the columns source and target";
            let why = format!("this is a graph in {what}, which is not supported; {advice}");
            return Err(refusal(Location::File, why).in_text(text));
        }
    };
    let mut builder = GraphBuilder::default();
    let graph = read(text, &mut builder).and_then(|()| builder.finish());
    graph.map_err(|refusal| refusal.in_text(text))
}

/// Decodes the entities of a text.
fn unescaped(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some(at) = rest.find('&') {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        let mut chars = rest.char_indices().take(ENTITY_CHARS_MAX);
        let end = chars.find(|(_, c)| *c == ';').map(|(end, _)| end);
        let c = end.and_then(|end| match &rest[1..end] {
            "quot" => Some('"'),
            "amp" => Some('&'),
            "lt" => Some('<'),
            "gt" => Some('>'),
            "apos" => Some('\''),
            number => {
                let number = number.strip_prefix('#')?;
                let code = match number.strip_prefix('x') {
                    Some(digits) => u32::from_str_radix(digits, 16),
                    None => number.parse(),
                };
                char::from_u32(code.ok()?)
            }
        });
        let length = end.filter(|_| c.is_some()).map_or(1, |end| end + 1);
        out.push(c.unwrap_or('&'));
        rest = &rest[length..];
    }
    out + rest
}

/// Returns the notes on an imported graph: its size, and what was left out or changed. Each is a
/// sentence without a full stop.
pub(crate) fn notes(graph: &Graph) -> Vec<String> {
    let nodes = counted(graph.labels.len() as u64, "node");
    let links = counted(graph.links.len() as u64, "link");
    let mut notes = vec![format!("{nodes} and {links}")];
    notes.extend(graph.notes.iter().cloned());
    notes.extend(naming::notes(&graph.labels));
    notes.extend(naming::alike(&graph.labels));
    notes
}

/// Returns a graph as a file in the command language: a title, notes, and the commands that build the
/// room. Nodes get no other peers, so the graph keeps its links.
pub(crate) fn to_script(title: &str, graph: &Graph) -> String {
    let one_line = |text: &str| text.chars().filter(|c| !c.is_control()).collect::<String>();
    let mut text = format!("# {}\n", one_line(title));
    for (at, note) in notes(graph).iter().enumerate() {
        let whole = match at {
            0 => format!("{note}. The links stay exactly as in the file"),
            _ => one_line(&capital(note)),
        };
        text.push_str(&format!("#\n# {whole}.\n"));
    }
    text.push_str("\nset peers 0\n");
    let port = |at: usize| usize::from(FIRST_PORT) + at;
    let (names, _) = naming::names(&graph.labels);
    for (at, name) in names.iter().enumerate() {
        text.push_str(&format!("new {name}:{}\n", port(at)));
    }
    for &(a, b) in &graph.links {
        text.push_str(&format!("link {} {}\n", port(a), port(b)));
    }
    text
}

#[cfg(test)]
mod tests;
