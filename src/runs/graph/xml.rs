//! Reads GraphML and GEXF: nodes, edges and labels; ports are ignored and nested graphs flattened.
//!
//! See graphml.graphdrawing.org and gexf.net. Entities declared in the document type are refused,
//! because a short file can expand to a huge one.

use std::collections::BTreeMap;

use roxmltree::{Document, Node, ParsingOptions};

use super::builder::{GraphBuilder, Location, Read, refusal, refuse};
use crate::base::sort;

/// The most elements of a file.
const ELEMENTS_MAX: usize = 200_000;
/// The most attributes of an element: checking for duplicates takes quadratic time.
const ATTRIBUTES_MAX: usize = 200;
/// The most namespace prefixes of a file, for the same reason.
const NAMESPACES_MAX: usize = 50;
/// The deepest nesting of elements.
const DEPTH_MAX: usize = 64;

/// The names of GraphML's data keys that hold a label, in order of preference.
#[rustfmt::skip]
const LABELS: [&str; 8] = [
    "label", "name", "shared name", "title", "displayname", "fullname", "node_label", "nodelabel",
];

/// Reads a graph.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    check(text)?;
    let options = ParsingOptions {
        allow_dtd: true,
        ..ParsingOptions::default()
    };
    let document = Document::parse_with_options(text, options).map_err(|e| {
        let at = e.pos();
        // The error's text ends with the place, which is reported separately.
        let why = e.to_string();
        let why = why.rsplit_once(" at ").map_or(why.as_str(), |(why, _)| why);
        let place = Location::Column(at.row as usize, at.col as usize);
        refusal(place, format!("this is not valid XML: {why}"))
    })?;
    let root = document.root_element();
    match root.tag_name().name() {
        "graphml" => graph(root, false, builder),
        "gexf" => graph(root, true, builder),
        other => {
            let what = if other == "graph" && root.attribute("label").is_some() {
                "XGMML"
            } else {
                "something else"
            };
            let why = format!(
                "this is neither GraphML nor GEXF but {what}: it begins with {other:.40}; save the graph as GraphML"
            );
            refuse(place(&root), why)
        }
    }
}

/// Checks a text, in one pass, for anything that would take the XML parser long.
fn check(text: &str) -> Read {
    let too_many = |at, what: &str, most| {
        let why = format!("{what}; the limit is {most}, so save a simpler file");
        refuse(Location::Byte(at), why)
    };
    let mut at = 0;
    let mut depth = 0_usize;
    let mut namespaces = 0;
    let mut elements = 0;
    while let Some(next) = text[at..].find('<') {
        at += next;
        let rest = &text[at..];
        let begins = [("<!--", "-->"), ("<![CDATA[", "]]>"), ("<?", "?>")];
        if let Some((_, end)) = begins.iter().find(|(begin, _)| rest.starts_with(begin)) {
            // The parser reports an unclosed one.
            at += rest.find(end).map_or(rest.len(), |to| to + end.len());
            continue;
        }
        if rest.starts_with("<!") {
            let end = rest.find(['>', '[']).unwrap_or(rest.len());
            let (begin, inner) = rest.split_at(end);
            let inner = &inner[..inner.find("]>").unwrap_or(inner.len())];
            if inner.contains("<!ENTITY") {
                let row = text[..at].matches('\n').count() + 1;
                let why = "the document type declares entities, which are not supported";
                let why = format!("{why}; delete it from line {row} to its ]>");
                return refuse(Location::Line(row), why);
            }
            at += begin.len();
            if inner.starts_with('[') {
                at += inner.len();
            }
            continue;
        }
        let (tag, attributes) = tag_of(rest);
        elements += usize::from(!tag.starts_with("</"));
        if elements > ELEMENTS_MAX {
            return too_many(at, "there are too many elements", ELEMENTS_MAX);
        }
        if attributes > ATTRIBUTES_MAX {
            let what = format!("an element has {attributes} attributes");
            return too_many(at, &what, ATTRIBUTES_MAX);
        }
        namespaces += tag.matches("xmlns:").count();
        if namespaces > NAMESPACES_MAX {
            return too_many(at, "there are too many namespace prefixes", NAMESPACES_MAX);
        }
        if tag.starts_with("</") {
            depth = depth.saturating_sub(1);
        } else if !tag.ends_with('/') {
            depth += 1;
            if depth > DEPTH_MAX {
                return too_many(at, "elements are nested too deeply", DEPTH_MAX);
            }
        }
        at += tag.len();
    }
    Ok(())
}

/// Returns the tag at the start of a text, without its closing bracket, and the number of its attributes.
fn tag_of(text: &str) -> (&str, usize) {
    let mut quote = None;
    let mut attributes = 0;
    for (at, byte) in text.bytes().enumerate() {
        match (quote, byte) {
            (Some(open), _) if byte == open => quote = None,
            (None, b'"' | b'\'') => quote = Some(byte),
            (None, b'=') => attributes += 1,
            (None, b'>') => return (&text[..at], attributes),
            _ => {}
        }
    }
    (text, attributes)
}

fn place(element: &Node<'_, '_>) -> Location {
    Location::Byte(element.range().start)
}

/// Reads the graph below the root of GraphML, or of GEXF.
fn graph(root: Node<'_, '_>, is_gexf: bool, builder: &mut GraphBuilder) -> Read {
    let elements = || root.descendants().filter(Node::is_element);
    // The data keys that hold a label, with their rank.
    let mut keys: BTreeMap<&str, usize> = BTreeMap::new();
    for key in elements().filter(|e| e.tag_name().name() == "key" && !is_gexf) {
        let name = key.attribute("attr.name").unwrap_or_default();
        let name = name.trim().to_lowercase();
        let rank = LABELS.iter().position(|label| *label == name);
        let is_for_nodes = matches!(key.attribute("for"), None | Some("node" | "all"));
        if let (Some(id), Some(rank), true) = (key.attribute("id"), rank, is_for_nodes) {
            keys.insert(id, rank);
        }
    }
    let (direction, of_edge) = if is_gexf {
        ("defaultedgetype", ("type", "directed"))
    } else {
        ("edgedefault", ("directed", "true"))
    };
    let mut graphs = 0;
    // An edge may come before its nodes.
    let mut edges = Vec::new();
    for element in elements() {
        match element.tag_name().name() {
            "graph" => {
                graphs += 1;
                builder.is_directed |= element.attribute(direction) == Some("directed");
            }
            "node" => {
                let Some(id) = element.attribute("id") else {
                    return refuse(place(&element), "this node has no id");
                };
                let node = builder.node(id, place(&element))?;
                let label = if is_gexf {
                    element.attribute("label")
                } else {
                    label(&element, &keys)
                };
                builder.call(node, label.unwrap_or_default());
            }
            "edge" => edges.push(element),
            "hyperedge" if !is_gexf => {
                let why = "a hyperedge may join any number of nodes, and a link joins two; write an edge for each pair that is linked";
                return refuse(place(&element), why);
            }
            _ => {}
        }
    }
    if graphs == 0 && !is_gexf {
        return refuse(place(&root), "there is no graph in this file");
    }
    for edge in edges {
        builder.is_directed |= edge.attribute(of_edge.0) == Some(of_edge.1);
        let a = builder.end("source", edge.attribute("source"), place(&edge))?;
        let b = builder.end("target", edge.attribute("target"), place(&edge))?;
        builder.edge(a, b, place(&edge))?;
    }
    builder.note_if(graphs > 1, "nested graphs flattened");
    if is_gexf {
        skip_gexf_fields(root, builder);
    } else {
        skip_graphml_fields(root, &keys, builder);
    }
    Ok(())
}

/// Records the data of GraphML that is no label, by the names that its keys declare.
fn skip_graphml_fields(
    root: Node<'_, '_>,
    labels: &BTreeMap<&str, usize>,
    builder: &mut GraphBuilder,
) {
    let called = |tag: &'static str| {
        root.descendants()
            .filter(move |e| e.tag_name().name() == tag)
    };
    let names = sort::map_of(called("key").filter_map(|key| {
        key.attribute("id")
            .zip(key.attribute("attr.name").or(key.attribute("yfiles.type")))
    }));

    let written = called("data").filter_map(|data| data.attribute("key"));
    let defaults = called("default").filter_map(|default| default.parent()?.attribute("id"));
    for id in written
        .chain(defaults)
        .filter(|id| !labels.contains_key(id))
    {
        builder.skip_field(names.get(id).unwrap_or(&id));
    }
}

/// Records the attributes that a GEXF file declares, and the built-in ones that it has.
fn skip_gexf_fields(root: Node<'_, '_>, builder: &mut GraphBuilder) {
    for element in root.descendants() {
        match element.tag_name().name() {
            "attribute" => builder.skip_field(element.attribute("title").unwrap_or_default()),
            tag @ ("color" | "position" | "size" | "shape" | "thickness" | "spells") => {
                builder.skip_field(tag);
            }
            "node" | "edge" => {
                let is_node = element.tag_name().name() == "node";
                let used: &[&str] = if is_node {
                    &["id", "label"]
                } else {
                    &["id", "source", "target", "type"]
                };
                for attribute in element.attributes().filter(|it| !used.contains(&it.name())) {
                    builder.skip_field(attribute.name());
                }
            }
            _ => {}
        }
    }
}

/// Returns the label of a GraphML node: from a data key that holds labels, or from yEd's drawing.
fn label<'a>(node: &Node<'a, '_>, keys: &BTreeMap<&str, usize>) -> Option<&'a str> {
    let data = node.children().filter(|e| e.tag_name().name() == "data");
    let labels = data.filter_map(|data| {
        if let Some(rank) = data.attribute("key").and_then(|key| keys.get(key)) {
            return Some((*rank, data.text()?));
        }
        let mut drawn = data.descendants();
        let text = drawn.find_map(|e| e.text().filter(|_| e.tag_name().name() == "NodeLabel"));
        Some((LABELS.len(), text?))
    });
    let written = labels.filter(|(_, text)| !text.trim().is_empty());
    written.min_by_key(|(rank, _)| *rank).map(|(_, text)| text)
}
