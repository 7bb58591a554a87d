//! Reads GML, the Graph Modelling Language of yEd, NetworkX and Gephi: keys and values, lists in
//! brackets.
//!
//! See Himsolt, GML: A portable Graph File Format, 1996. Nodes are named by their labels, or else their
//! ids.

use super::builder::{GraphBuilder, Location, Read, refuse};
use super::unescaped;

/// The keys that a file can begin with.
const BEGINS: [&str; 5] = ["graph", "creator", "version", "comment", "directed"];

/// Returns whether a text without leading comments begins like GML.
pub(super) fn is_it(begin: &str) -> bool {
    let word = begin.split(|c: char| c.is_whitespace() || c == '[').next();
    let is_begin =
        word.is_some_and(|word| BEGINS.iter().any(|begin| word.eq_ignore_ascii_case(begin)));
    let is_graph = |(at, _): (usize, &str)| {
        let before = begin[..at].trim_end();
        let word = before.get(before.len().saturating_sub(5)..);
        word.is_some_and(|word| word.eq_ignore_ascii_case("graph"))
    };
    is_begin && begin.match_indices('[').any(is_graph)
}

/// The deepest nesting of lists.
const DEPTH_MAX: usize = 50;

enum GmlToken<'a> {
    Word(&'a str),
    Text(&'a str),
    Open,
    Close,
}

struct GmlLexer<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> GmlLexer<'a> {
    fn next(&mut self) -> Read<Option<(GmlToken<'a>, Location)>> {
        let mut rest = self.text[self.at..].trim_start();
        while rest.starts_with('#') {
            rest = rest[rest.find('\n').unwrap_or(rest.len())..].trim_start();
        }
        self.at = self.text.len() - rest.len();
        let place = Location::Byte(self.at);
        let Some(first) = rest.chars().next() else {
            return Ok(None);
        };
        let (token, length) = match first {
            '[' => (GmlToken::Open, 1),
            ']' => (GmlToken::Close, 1),
            '"' => match rest[1..].find('"') {
                Some(end) => (GmlToken::Text(&rest[1..=end]), end + 2),
                None => return refuse(place, "a closing quote is missing"),
            },
            _ => {
                let is_end = |c: char| c.is_whitespace() || matches!(c, '[' | ']' | '"');
                let end = rest.find(is_end).unwrap_or(rest.len());
                (GmlToken::Word(&rest[..end]), end)
            }
        };
        self.at += length;
        Ok(Some((token, place)))
    }
}

/// A node or an edge while it is read.
#[derive(Default)]
struct GmlPiece<'a> {
    depth: usize,
    is_edge: bool,
    place: Location,
    id: Option<&'a str>,
    label: Option<&'a str>,
    source: Option<&'a str>,
    target: Option<&'a str>,
}

/// Reads a graph.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    let mut lexer = GmlLexer { text, at: 0 };
    let mut open: Vec<&str> = Vec::new();
    let mut piece: Option<GmlPiece<'_>> = None;
    let mut edges = Vec::new();
    let mut graphs = 0;
    while let Some((token, place)) = lexer.next()? {
        let key = match token {
            GmlToken::Close => {
                if open.pop().is_none() {
                    return refuse(place, "there is a ] that closes nothing");
                }
                match piece.take_if(|piece| open.len() < piece.depth) {
                    Some(edge) if edge.is_edge => edges.push(edge),
                    Some(node) => add_node(&node, builder)?,
                    None => {}
                }
                continue;
            }
            GmlToken::Word(key) => key,
            GmlToken::Text(_) | GmlToken::Open => {
                return refuse(place, "a key should be here, like node or edge");
            }
        };
        let is_key = |word: &str| key.eq_ignore_ascii_case(word);
        let value = match lexer.next()? {
            Some((GmlToken::Open, _)) => {
                let is_in_graph = open.len() == 1 && open[0].eq_ignore_ascii_case("graph");
                open.push(key);
                let depth = open.len();
                if depth > DEPTH_MAX {
                    let why = format!("lists are nested more than {DEPTH_MAX} levels deep");
                    return refuse(place, why);
                }
                graphs += usize::from(depth == 1 && is_key("graph"));
                if is_in_graph && (is_key("edge") || is_key("node")) {
                    piece = Some(GmlPiece {
                        depth,
                        is_edge: is_key("edge"),
                        place,
                        ..GmlPiece::default()
                    });
                } else if is_in_graph
                    || piece.as_ref().is_some_and(|piece| piece.depth + 1 == depth)
                {
                    builder.skip_field(key);
                }
                continue;
            }
            Some((GmlToken::Word(value) | GmlToken::Text(value), _)) => value,
            Some((GmlToken::Close, _)) | None => {
                return refuse(place, format!("{key:.40} has no value"));
            }
        };
        match &mut piece {
            Some(piece) if piece.depth == open.len() => match key.to_ascii_lowercase().as_str() {
                "id" => piece.id = Some(value),
                "label" if !piece.is_edge => piece.label = Some(value),
                "name" if !piece.is_edge => piece.label = piece.label.or(Some(value)),
                "source" => piece.source = Some(value),
                "target" => piece.target = Some(value),
                _ => builder.skip_field(key),
            },
            // The place where yEd writes labels.
            Some(piece) if piece.depth + 1 == open.len() && is_key("text") => {
                piece.label = piece.label.or(Some(value));
            }
            None if open.len() == 1 && is_key("directed") => builder.is_directed |= value == "1",
            None if open.len() == 1 => builder.skip_field(key),
            _ => {}
        }
    }
    if let Some(key) = open.last() {
        let why = format!("the file ends where a ] should close the list {key:.40}");
        return refuse(Location::Byte(text.len()), why);
    }
    if graphs != 1 {
        let why = format!("there are {graphs} graphs in it; only one can be opened");
        return refuse(Location::File, why);
    }
    for edge in edges {
        let a = builder.end("source", edge.source, edge.place)?;
        let b = builder.end("target", edge.target, edge.place)?;
        builder.edge(a, b, edge.place)?;
    }
    Ok(())
}

fn add_node(piece: &GmlPiece<'_>, builder: &mut GraphBuilder) -> Read {
    let Some(id) = piece.id else {
        return refuse(piece.place, "this node has no id");
    };
    let node = builder.node(id, piece.place)?;
    builder.call(node, &unescaped(piece.label.unwrap_or_default()));
    Ok(())
}
