//! Reads Pajek's networks: numbered vertices, then edges, arcs, lists of them or a matrix.

use super::builder::{GraphBuilder, Location, Read, refusal, refuse};

#[derive(Clone, Copy, PartialEq)]
enum Section {
    None,
    Vertices,
    Pairs,
    Lists,
    Matrix,
    Other,
}

/// Reads a graph.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    let mut section = Section::None;
    let mut nodes = 0_usize;
    let mut row = 0;
    let mut has_relations = false;
    let mut has_other = false;
    let mut listed = 0;
    // Whether the vertices that follow belong to another object, such as a partition or a vector.
    let mut is_of_other = false;
    for (number, line) in (1..).zip(text.lines()) {
        let line = line.trim();
        let place = Location::Line(number);
        if line.is_empty() || line.starts_with(['%', '#']) || line.starts_with("/*") {
            continue;
        }
        if let Some(head) = line.strip_prefix('*') {
            let mut words = head.split_whitespace();
            let word = words.next().unwrap_or_default().to_lowercase();
            section = match word.as_str() {
                "vertices" if is_of_other => Section::Other,
                "vertices" if nodes > 0 => {
                    let why = "a second graph begins here; only one can be opened";
                    return refuse(place, why);
                }
                "vertices" => {
                    let count = words.next().and_then(|count| count.parse().ok());
                    let why = "the number of vertices is missing; write it like *Vertices 12";
                    nodes = count.ok_or_else(|| refusal(place, why))?;
                    // A file need not list them.
                    builder.numbered(nodes, place)?;
                    Section::Vertices
                }
                "edges" | "arcs" | "links" => Section::Pairs,
                "edgeslist" | "arcslist" => Section::Lists,
                "matrix" => Section::Matrix,
                "network" => {
                    is_of_other = false;
                    Section::None
                }
                _ => {
                    has_other = true;
                    is_of_other = true;
                    Section::Other
                }
            };
            builder.is_directed |= word.starts_with("arcs");
            continue;
        }
        let vertex = |word: Option<&str>| {
            let number = word.and_then(|word| word.parse().ok());
            let number = number.filter(|number: &usize| (1..=nodes).contains(number));
            number.map(|number| number - 1).ok_or_else(|| {
                let why = "there should be the number of a vertex here";
                refusal(place, format!("{why}, from 1 to {nodes}"))
            })
        };
        // A link of a network with several relations may begin with the number of its relation.
        let relation = line.split_once(':');
        let relation = relation.filter(|(number, _)| number.trim().parse::<u32>().is_ok());
        has_relations |= relation.is_some() && section != Section::Vertices;
        let mut words = relation.map_or(line, |(_, ends)| ends).split_whitespace();
        match section {
            Section::Vertices => {
                let (number, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
                let node = vertex(Some(number))?;
                listed += 1;
                if listed > nodes {
                    let why = format!("there are more than the {nodes} vertices announced above");
                    return refuse(place, why);
                }
                let rest = rest.trim_start();
                let label = match rest.strip_prefix('"') {
                    Some(quoted) => match quoted.split_once('"') {
                        Some((label, _)) => label,
                        None => return refuse(place, "a closing quote is missing"),
                    },
                    None => rest.split_whitespace().next().unwrap_or_default(),
                };
                builder.call(node, label);
            }
            Section::Pairs => {
                let a = vertex(words.next())?;
                let b = vertex(words.next())?;
                builder.has_weights |= words.next().is_some();
                builder.edge(a, b, place)?;
            }
            Section::Lists => {
                let a = vertex(words.next())?;
                for word in words {
                    builder.edge(a, vertex(Some(word))?, place)?;
                }
            }
            Section::Matrix => {
                let a = vertex(Some(&(row + 1).to_string()))?;
                for (at, word) in (1_usize..).zip(words) {
                    // A link usually has an entry on both sides of the diagonal.
                    if word.parse() != Ok(0.0)
                        && let b = vertex(Some(&at.to_string()))?
                        && !builder.has_edge(a, b)
                    {
                        builder.edge(a, b, place)?;
                    }
                }
                row += 1;
            }
            Section::None => {
                return refuse(place, "a line like *Vertices 12 must come before this");
            }
            Section::Other => {}
        }
    }
    builder.note_if(has_relations, "the numbers of relations left out");
    builder.note_if(has_other, "everything except vertices and edges left out");
    Ok(())
}
