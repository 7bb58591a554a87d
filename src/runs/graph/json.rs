//! Reads graphs in JSON: the nodes and links of D3, NetworkX, vis.js, Cytoscape.js, graphology, Graphviz and the
//! JSON Graph Format, and lists of neighbours or pairs.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::builder::{GraphBuilder, Location, Read, Refusal, refusal, refuse, too_many};
use super::json_shapes::{self, Rows, cells, is_square};
use super::{dot, heading, list, literal, members};
use crate::base::english::counted;

/// The most commas of a text, which has at most one value more.
const COMMAS_MAX: usize = 500_000;
/// The keys of the list of nodes, and of the list of links.
const NODES: &[&str] = &["nodes", "vertices"];
const LINKS: &[&str] = &["links", "edges", "relationships", "relations"];
/// The keys of a list of graphs.
const GRAPHS: &[&str] = &["graphs", "collection"];
/// The keys of a node's id and label, and the usual ones of the ends of a link.
const IDS: &[&str] = &["id", "key", "name"];
const LABELS: &[&str] = &["label", "name", "title", "caption", "lab"];
#[rustfmt::skip]
const SOURCES: &[&str] = &["source", "from", "src", "fromId", "sourceId", "startNode", "start"];
#[rustfmt::skip]
const TARGETS: &[&str] = &["target", "to", "dst", "tgt", "toId", "targetId", "endNode", "end"];
/// The keys of a list with both ends of a link.
const ENDS: &[&str] = &["endpoints", "ends"];
/// The keys of an object that only groups further fields.
const GROUPS: &[&str] = &["data", "attributes", "properties", "metadata", "graph"];
/// The keys that say what kind of graph it is.
const KINDS: &[&str] = &["directed", "multigraph"];
/// The key of the nodes below a node of a tree.
const CHILDREN: &str = "children";
/// The keys of a matrix.
#[rustfmt::skip]
const MATRICES: &[&str] = &["matrix", "adjacency_matrix", "adjacencyMatrix", "adjacency"];
/// The keys of a node's list of neighbours.
#[rustfmt::skip]
const NEIGHBOURS: &[&str] = &[
    "neighbors", "neighbours", "adjacent", "adjacency", "adjacencies", "links", "edges", "targets",
    "friends", "peers", "connections", "imports", "knows", "follows",
];

/// Guesses, without parsing, whether a JSON text is a graph and not a recording.
pub(super) fn is_graph(text: &str) -> bool {
    let is_key = |key: &str| {
        let key = format!("\"{key}\"");
        let mut after = text.split(&key).skip(1);
        after.any(|rest| rest.trim_start().starts_with(':'))
    };
    match text.trim_start().chars().next() {
        Some('[') => true,
        Some('{') => {
            let is_list = || text.contains(['[', '(']) || text.matches('{').nth(1).is_some();
            !["watercooler", "uuid", "commands"].into_iter().any(is_key) && is_list()
        }
        _ => false,
    }
}

/// Reads a graph.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    if text.matches(',').count() > COMMAS_MAX {
        return Err(too_many(Location::File, COMMAS_MAX, "commas"));
    }
    let plain = || literal::to_json(super::without_comments(text));
    let value: Value = match serde_json::from_str(text) {
        Ok(value) => value,
        Err(e) => match serde_json::from_str(&plain()) {
            Ok(value) => {
                builder.note("read although it is not valid JSON");
                value
            }
            // A table printed by a program begins like this too.
            Err(_) if text.trim_start().starts_with('[') && is_rows(text) => {
                return list::read(text, builder);
            }
            Err(later) => {
                // Reports the error that is further down: the lenient reader may get past the first
                // one.
                let place = |e: &serde_json::Error| (e.line(), e.column());
                let e = if place(&later) > place(&e) { later } else { e };
                let why = e.to_string();
                let why = why.rsplit_once(" at line").map_or(&*why, |(why, _)| why);
                let place = Location::Column(e.line(), e.column());
                return refuse(place, format!("this is not JSON: {why}"));
            }
        },
    };
    match &value {
        Value::Array(items) => read_array(items, builder),
        Value::Object(map) => read_object(map, builder),
        _ => Err(unknown()),
    }
}

/// Returns whether every line is in brackets, as matrices are printed.
fn is_rows(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.clone().nth(1).is_some() && lines.all(|line| line.starts_with('[') && line.contains(']'))
}

fn unknown() -> Refusal {
    let why = "this JSON is neither a Watercooler recording nor a graph";
    let advice = "a graph has the lists nodes and links, with source and target";
    refusal(Location::File, format!("{why}; {advice}"))
}

/// Refuses a link, by its index in the list.
fn no_link<T>(at: usize, why: &str) -> Read<T> {
    let why = format!("link {} of the list has {why}", at + 1);
    refuse(Location::File, why)
}

fn get<'a>(map: &'a Map<String, Value>, keys: &[&str]) -> Option<&'a Value> {
    let value = keys.iter().find_map(|key| map.get(*key));
    value.filter(|value| !value.is_null())
}

/// Returns the list with one of these keys.
fn list_of<'a>(map: &'a Map<String, Value>, keys: &[&str]) -> Option<&'a Vec<Value>> {
    get(map, keys)?.as_array()
}

/// Returns a text or a number as a text.
fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Returns the id of an object, or the value itself: after drawing a graph, D3 has the node at each end of a link.
fn id_of(value: &Value) -> &Value {
    let id = value.as_object().and_then(|map| get(map, IDS));
    id.unwrap_or(value)
}

/// Records the fields of an object as unused, except those with these keys.
fn skip_fields(map: &Map<String, Value>, used: &[&[&str]], builder: &mut GraphBuilder) {
    for (key, value) in map {
        match value {
            _ if used.iter().any(|keys| keys.contains(&key.as_str())) => {}
            // A bare "name" would read as if the names of the nodes were left out.
            Value::Object(group) if key == "graph" && group.contains_key("name") => {
                builder.skip_field("graph.name");
                skip_fields(group, &[used, &[&["name"]]].concat(), builder);
            }
            Value::Object(group) if GROUPS.contains(&key.as_str()) => {
                skip_fields(group, used, builder);
            }
            _ => builder.skip_field(key),
        }
    }
}

/// Records what stands beside the ends of a link: its fields, or a value without a name.
fn skip_link_data(data: &Value, builder: &mut GraphBuilder) {
    match data {
        Value::Object(map) => skip_fields(map, &[], builder),
        Value::Null | Value::Bool(_) => {}
        _ => builder.has_weights = true,
    }
}

fn read_object(map: &Map<String, Value>, builder: &mut GraphBuilder) -> Read {
    // The JSON Graph Format and Cytoscape.js wrap the graph in an object.
    for wrapper in ["graph", "elements", "data"] {
        match map.get(wrapper) {
            Some(Value::Object(inner))
                if get(inner, NODES).is_some() || get(inner, LINKS).is_some() =>
            {
                skip_fields(map, &[&[wrapper], KINDS], builder);
                return read_object(inner, builder);
            }
            Some(Value::Array(items)) if wrapper == "elements" => {
                skip_fields(map, &[&[wrapper], KINDS], builder);
                return read_elements(items, builder);
            }
            _ => {}
        }
    }
    if let Some(graphs) = list_of(map, GRAPHS) {
        if let [Value::Object(inner)] = &graphs[..] {
            return read_object(inner, builder);
        }
        let graphs = counted(graphs.len() as u64, "graph");
        let why = format!("there are {graphs} in it; take one into a file of its own");
        return refuse(Location::File, why);
    }
    if let Some(Value::Array(items)) = map.get("members") {
        return members::read_named(items.iter().filter_map(member), builder);
    }
    builder.is_directed |= map.get("directed") == Some(&Value::Bool(true));
    if map.contains_key("_subgraph_cnt") {
        return read_graphviz(map, builder);
    }
    let nodes = get(map, NODES);
    let links = get(map, LINKS);
    let listed: Vec<&Value> = match nodes {
        Some(Value::Array(items)) => {
            for (at, item) in items.iter().enumerate() {
                read_node(at, item, builder)?;
            }
            items.iter().collect()
        }
        Some(Value::Object(nodes)) => {
            for (id, inside) in nodes {
                let node = builder.node(id, Location::File)?;
                label(node, inside, builder);
            }
            nodes.values().collect()
        }
        Some(_) => return Err(unknown()),
        None if links.is_some() => Vec::new(),
        None if map.get(CHILDREN).is_some_and(Value::is_array) => return read_tree(map, builder),
        None if let Some(rows) = list_of(map, MATRICES) => {
            skip_fields(map, &[MATRICES, KINDS], builder);
            return read_adjacency(rows, builder);
        }
        None => return read_neighbours(map, builder),
    };
    skip_fields(map, &[NODES, LINKS, MATRICES, KINDS], builder);
    let is_array = nodes.is_some_and(Value::is_array);
    let is_node = |cell: &Value| {
        index(cell, builder).is_some() || spellings(cell).any(|it| builder.found(&it).is_some())
    };
    if let Some(Value::Array(lists)) = map.get("adjacency").filter(|_| is_array)
        && !(lists.len() == listed.len() && json_shapes::is_adjacency_matrix(lists, is_node)?)
    {
        let items = lists.iter().filter_map(Value::as_array).flatten();
        let naming = Naming::of(&Vec::from_iter(items.map(id_of)), true, builder);
        for (at, list) in lists.iter().enumerate().take(listed.len()) {
            for item in list.as_array().ok_or_else(unknown)? {
                let b = end(id_of(item), at, naming, builder)?;
                if let Some(map) = item.as_object() {
                    skip_fields(map, &[IDS], builder);
                }
                // An undirected link is listed at both its ends.
                if b >= at || !builder.has_edge(at, b) {
                    builder.edge(at, b, Location::File)?;
                }
            }
        }
        return Ok(());
    }
    if let Some(matrix) = list_of(map, MATRICES).filter(|_| is_array)
        && is_square(matrix)
        && matrix.len() == listed.len()
    {
        return read_matrix(matrix, builder);
    }
    if links.is_none() && read_lists(&listed, builder)? {
        return Ok(());
    }
    let links = links.and_then(Value::as_array).ok_or_else(unknown)?;
    read_links(links, nodes.is_some(), builder)
}

/// Reads what `dot -Tjson` writes. Its list `objects` has the subgraphs first, and then the nodes, which links name by `_gvid`.
fn read_graphviz(map: &Map<String, Value>, builder: &mut GraphBuilder) -> Read {
    let subgraph_count = map["_subgraph_cnt"].as_u64().unwrap_or(0) as usize;
    for object in list_of(map, &["objects"])
        .into_iter()
        .flatten()
        .skip(subgraph_count)
    {
        let id = object.get("_gvid").and_then(scalar).ok_or_else(unknown)?;
        let node = builder.node(&id, Location::File)?;
        builder.call(node, object["name"].as_str().unwrap_or_default());
        builder.call(
            node,
            &dot::plain(object["label"].as_str().unwrap_or_default()),
        );
    }

    for (at, link) in list_of(map, LINKS).into_iter().flatten().enumerate() {
        let end = |key| builder.found(&scalar(link.get(key)?)?);
        let Some((tail, head)) = end("tail").zip(end("head")) else {
            return no_link(at, "no tail and head among the objects");
        };
        builder.edge(tail, head, Location::File)?;
        if let Some(fields) = link.as_object() {
            // Graphviz adds its own fields, which only tell how to draw the link.
            let is_data = |key: &&String| {
                !key.starts_with('_') && !["tail", "head", "pos"].contains(&key.as_str())
            };
            for key in fields.keys().filter(is_data) {
                builder.skip_field(key);
            }
        }
    }
    Ok(())
}

/// Returns the name and the status of a member of a cluster.
fn member(item: &Value) -> Option<(&str, &str)> {
    let item = item.as_object()?;
    let status = get(item, &["status", "state"]).and_then(Value::as_str);
    Some((get(item, IDS)?.as_str()?, status.unwrap_or_default()))
}

/// Reads a tree as in D3: each node is linked to its children; several may have the same name.
fn read_tree(map: &Map<String, Value>, builder: &mut GraphBuilder) -> Read {
    let mut left = vec![(None, map)];
    while let Some((parent, map)) = left.pop() {
        let node = builder.node(&builder.labels.len().to_string(), Location::File)?;
        let label = get(map, LABELS).or(get(map, IDS)).and_then(scalar);
        builder.call(node, &label.unwrap_or_default());
        skip_fields(map, &[IDS, LABELS, &[CHILDREN]], builder);
        if let Some(parent) = parent {
            builder.edge(parent, node, Location::File)?;
        }
        let children = list_of(map, &[CHILDREN]).into_iter().flatten();
        let children = children.rev().filter_map(Value::as_object);
        left.extend(children.map(|child| (Some(node), child)));
    }
    builder.note("read as a tree: each node is linked to its children");
    Ok(())
}

/// Reads the neighbour lists of the first nodes; returns whether there are any.
fn read_lists<'a>(nodes: &[&'a Value], builder: &mut GraphBuilder) -> Read<bool> {
    let list = |node: &&'a Value, key: &str| inside(node)?.get(key).filter(|list| is_list(list));
    let has_lists = |key: &&&str| nodes.iter().any(|node| list(node, key).is_some());
    let Some(key) = NEIGHBOURS.iter().find(has_lists) else {
        return Ok(false);
    };
    for (a, node) in nodes.iter().enumerate() {
        if let Some(list) = list(node, key) {
            read_list(a, list, builder)?;
        }
    }
    builder.use_field(key);
    builder.note(format!(
        "read as an adjacency list: each node is linked to the names in its list {key}"
    ));
    Ok(true)
}

fn is_list(value: &Value) -> bool {
    value.is_array() || value.is_object()
}

/// Links a node to all others in a list, or to the keys of an object, unless one of those already lists it.
fn read_list(a: usize, list: &Value, builder: &mut GraphBuilder) -> Read {
    let id_of = |item: &Value| {
        let inner = item.as_object();
        let id = inner.and_then(|map| get(map, TARGETS).or_else(|| get(map, IDS)));
        let id = id.unwrap_or(item);
        let known = spellings(id).find(|it| builder.found(it).is_some());
        known.or_else(|| scalar(id)).ok_or_else(unknown)
    };
    let ids: Vec<String> = match list {
        Value::Object(inner) => inner.keys().cloned().collect(),
        _ => (list.as_array().into_iter().flatten().map(id_of)).collect::<Read<_>>()?,
    };
    for data in list.as_object().into_iter().flat_map(Map::values) {
        skip_link_data(data, builder);
    }
    for map in list
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_object)
    {
        skip_fields(map, &[TARGETS, IDS], builder);
    }

    for id in ids {
        let b = builder.node(&id, Location::File)?;
        if a <= b || !builder.has_edge(a, b) {
            builder.edge(a, b, Location::File)?;
        }
    }
    Ok(())
}

/// Returns the attributes of an item: Cytoscape.js has them in `data`.
fn inside(item: &Value) -> Option<&Map<String, Value>> {
    let map = item.as_object()?;
    let data = map.get("data").and_then(Value::as_object);
    data.or(Some(map))
}

fn read_node(at: usize, item: &Value, builder: &mut GraphBuilder) -> Read {
    let id = match inside(item) {
        Some(map) => get(map, IDS).and_then(scalar),
        None => scalar(item),
    };
    // A node without an id is known by its index, as in D3.
    let id = id.unwrap_or_else(|| at.to_string());
    let before = builder.labels.len();
    let node = builder.node(&id, Location::File)?;
    if node < before {
        let what = format!("node {} of the list has the id {id:.40}", at + 1);
        // A number with more digits than 64 bits hold has been rounded.
        let fault = if id_of(item)
            .as_f64()
            .is_some_and(|number| number.abs() > u64::MAX as f64)
        {
            "which has too many digits to tell it from another; put the ids in quotes"
        } else {
            "the same as another"
        };
        return refuse(Location::File, format!("{what}, {fault}"));
    }
    label(node, item, builder);
    Ok(())
}

/// Reads the label of a node, and skips its other fields.
fn label(node: usize, item: &Value, builder: &mut GraphBuilder) {
    if let Some(map) = item.as_object() {
        skip_fields(map, &[IDS, LABELS], builder);
    }

    let inner = inside(item);
    let attributes = inner.and_then(|map| map.get("attributes")?.as_object());
    for map in inner.into_iter().chain(attributes) {
        let label = get(map, LABELS).and_then(scalar);
        builder.call(node, &label.unwrap_or_default());
    }
}

fn read_links<'a>(
    links: impl IntoIterator<Item = &'a Value>,
    has_nodes: bool,
    builder: &mut GraphBuilder,
) -> Read {
    let links = Vec::from_iter(links.into_iter().map(|link| (link, ends_of_link(link))));
    let pairs = links.iter().filter_map(|(_, ends)| *ends);
    let all_ends = Vec::from_iter(pairs.flat_map(|(a, b)| [id_of(a), id_of(b)]));
    let naming = Naming::of(&all_ends, has_nodes, builder);

    for (at, (link, ends)) in links.into_iter().enumerate() {
        let Some((source, target)) = ends else {
            return no_link(at, "no source and target");
        };
        let a = end(id_of(source), at, naming, builder)?;
        let b = end(id_of(target), at, naming, builder)?;
        builder.edge(a, b, Location::File)?;

        for data in link.as_array().into_iter().flatten().skip(2) {
            skip_link_data(data, builder);
        }
        if let Some((map, fields)) = link.as_object().zip(inside(link)) {
            let is_end = |value: &Value| std::ptr::eq(value, source) || std::ptr::eq(value, target);
            let ends = fields.iter().filter(|(_, value)| is_end(value));
            let keys: Vec<&str> = ends.map(|(key, _)| key.as_str()).collect();
            skip_fields(map, &[&keys, ENDS, &["id", "key"]], builder);
        }
    }
    Ok(())
}

/// Returns the two ends of a link that is a list or an object.
fn ends_of_link(link: &Value) -> Option<(&Value, &Value)> {
    match link {
        Value::Array(pair) => pair.first().zip(pair.get(1)),
        _ => ends(inside(link)?),
    }
}

/// Returns the two ends of a link: by the usual keys, in a list, or by other keys that would name them in a table.
fn ends(map: &Map<String, Value>) -> Option<(&Value, &Value)> {
    if let Some([a, b]) = list_of(map, ENDS).map(Vec::as_slice) {
        return Some((a, b));
    }
    get(map, SOURCES).zip(get(map, TARGETS)).or_else(|| {
        let keys = map.keys().filter(|key| !heading::is_data(key));
        let keys: Vec<String> = keys.cloned().collect();
        let (a, b) = heading::find(&keys)?.ids;
        Some((&map[&keys[a]], &map[&keys[b]]))
    })
}

/// How the ends of a file's links name their nodes. Programs write the same number as `2` in one column, and as `2.0` in another.
#[derive(Clone, Copy)]
enum Naming {
    /// There is no list of nodes, and each end is a name.
    AsWritten,
    /// The same, but some number is written in both ways. So `2.0` is the node `2`.
    WithoutPoint,
    /// Every end is the id of a listed node, in one of its spellings.
    Ids,
    /// Some end is no id, and every end is an index in the list, as D3 had them up to version 3.
    Indexes,
    /// Some end is neither. Then `2` is not the id `2.0`, but an index in the list.
    IdsOrIndexes,
}

impl Naming {
    fn of(ends: &[&Value], has_nodes: bool, builder: &GraphBuilder) -> Self {
        if has_nodes {
            let is_id = |end: &&Value| spellings(end).any(|it| builder.found(&it).is_some());
            return if ends.iter().all(is_id) {
                Self::Ids
            } else if ends.iter().all(|end| index(end, builder).is_some()) {
                Self::Indexes
            } else {
                Self::IdsOrIndexes
            };
        }

        let integers = BTreeSet::from_iter(ends.iter().filter_map(|it| it.as_u64()));
        let floats = ends.iter().filter(|it| it.is_f64());
        if floats
            .filter_map(|it| whole_number(it))
            .any(|it| integers.contains(&it))
        {
            Self::WithoutPoint
        } else {
            Self::AsWritten
        }
    }
}

/// Returns the node at an end of a link, by its id or its index.
fn end(value: &Value, at: usize, naming: Naming, builder: &mut GraphBuilder) -> Read<usize> {
    let Some(id) = scalar(value) else {
        return no_link(at, "an end that is not a name");
    };
    let plain = whole_number(value).map_or_else(|| id.clone(), |it| it.to_string());

    let node = match naming {
        Naming::AsWritten => return builder.node(&id, Location::File),
        Naming::WithoutPoint => return builder.node(&plain, Location::File),
        Naming::Ids => spellings(value).find_map(|it| builder.found(&it)),
        Naming::Indexes => index(value, builder),
        Naming::IdsOrIndexes => builder
            .found(&id)
            .or(builder.found(&plain))
            .or(index(value, builder)),
    };
    match node {
        Some(node) => Ok(node),
        None => no_link(at, &format!("the end {id:.40}, but there is no such node")),
    }
}

/// Returns a value as an index in the list of nodes, if it can be one.
fn index(value: &Value, builder: &GraphBuilder) -> Option<usize> {
    usize::try_from(whole_number(value)?)
        .ok()
        .filter(|it| *it < builder.labels.len())
}

/// Returns the ids that a value can stand for: itself, and then a whole number without and with its point.
fn spellings(value: &Value) -> impl Iterator<Item = String> {
    let of_number = whole_number(value).map(|it| [it.to_string(), format!("{it}.0")]);
    scalar(value)
        .into_iter()
        .chain(of_number.into_iter().flatten())
}

/// Returns a whole number from 0 on, also in the form `2.0`, which programs write for a column of floats.
fn whole_number(value: &Value) -> Option<u64> {
    let text = value.as_number()?.to_string();
    text.strip_suffix(".0").unwrap_or(&text).parse().ok()
}

/// Reads the elements of Cytoscape.js in one list: those with a source are links.
fn read_elements(items: &[Value], builder: &mut GraphBuilder) -> Read {
    let is_link = |item: &&Value| {
        inside(item).is_some_and(|map| {
            get(map, SOURCES).is_some() || get(map, IDS).is_none() && ends(map).is_some()
        })
    };
    for (at, item) in items.iter().enumerate().filter(|(_, item)| !is_link(item)) {
        read_node(at, item, builder)?;
    }
    let has_nodes = !builder.labels.is_empty();
    let links: Vec<&Value> = items.iter().filter(is_link).collect();
    if links.is_empty() && read_lists(&items.iter().collect::<Vec<_>>(), builder)? {
        return Ok(());
    }
    read_links(links, has_nodes, builder)
}

/// Reads an object that maps each node to its neighbours.
fn read_neighbours(map: &Map<String, Value>, builder: &mut GraphBuilder) -> Read {
    if !map.values().all(is_list) {
        return Err(unknown());
    }
    // pandas writes a table with a key for each row, or for each column.
    let is_link = |row: &Value| {
        let has = |keys| {
            inside(row)
                .and_then(|row| get(row, keys))
                .and_then(scalar)
                .is_some()
        };
        has(SOURCES)
            && has(TARGETS)
            && row
                .as_object()
                .is_some_and(|row| !row.keys().any(|key| map.contains_key(key)))
    };
    if map.values().all(is_link) {
        return read_links(map.values(), false, builder);
    }
    if let Some((a, b)) = json_shapes::columns(map)? {
        skip_fields(map, &[&[a, b]], builder);
        return read_pairs(cells(&map[a]).zip(cells(&map[b])), builder);
    }

    for id in map.keys() {
        builder.node(id, Location::File)?;
    }
    if json_shapes::is_named_matrix(map)? {
        let rows = map
            .values()
            .map(|row| Value::from_iter(cells(row).cloned()));
        return read_matrix(&Vec::from_iter(rows), builder);
    }
    if read_lists(&map.values().collect::<Vec<_>>(), builder)? {
        for node in map.values().filter_map(Value::as_object) {
            skip_fields(node, &[NEIGHBOURS], builder);
        }
        return Ok(());
    }
    for (a, list) in map.values().enumerate() {
        if list.as_array().into_iter().flatten().any(is_list) {
            return Err(unknown());
        }
        read_list(a, list, builder)?;
    }
    builder.note("read as an adjacency list: each key is linked to the names in its list");
    Ok(())
}

/// Reads links that are given by their two ends.
fn read_pairs<'a>(
    pairs: impl Iterator<Item = (&'a Value, &'a Value)>,
    builder: &mut GraphBuilder,
) -> Read {
    let links = pairs.map(|(a, b)| Value::from_iter([a.clone(), b.clone()]));
    read_links(&Vec::from_iter(links), false, builder)
}

fn read_matrix(items: &[Value], builder: &mut GraphBuilder) -> Read {
    let is_joined = |i: usize, j: usize| {
        let cell = &items[i][j];
        cell.as_bool() == Some(true) || cell.as_f64().is_some_and(|number| number != 0.0)
    };
    builder.matrix(items.len(), |_| Location::File, is_joined)?;
    Ok(())
}

/// Reads the rows under the key of a matrix, in a file without a list of nodes.
fn read_adjacency(rows: &[Value], builder: &mut GraphBuilder) -> Read {
    if let Some(matrix) = json_shapes::as_zeros_and_ones(rows) {
        let Some(at) = matrix.iter().position(|row| row.len() != rows.len()) else {
            return read_array(
                &Vec::from_iter(matrix.into_iter().map(Value::from)),
                builder,
            );
        };
        let cells = counted(matrix[at].len() as u64, "cell");
        return refuse(
            Location::File,
            format!(
                "row {} of the matrix has {cells}, but there are {} rows",
                at + 1,
                rows.len()
            ),
        );
    }
    if is_square(rows) {
        return read_rows(rows, &Rows::Matrix, builder);
    }
    match json_shapes::first_number(rows) {
        Some(first) => read_rows(rows, &Rows::Neighbours(first), builder),
        None => read_array(rows, builder),
    }
}

/// Reads a list of rows, links or elements.
fn read_array(items: &[Value], builder: &mut GraphBuilder) -> Read {
    if items.iter().all(Value::is_array) {
        read_rows(items, &json_shapes::of_rows(items)?, builder)
    } else {
        read_elements(items, builder)
    }
}

/// Reads a list of lists whose meaning is known.
fn read_rows(rows: &[Value], meaning: &Rows, builder: &mut GraphBuilder) -> Read {
    match *meaning {
        Rows::Matrix => {
            builder.numbered(rows.len(), Location::File)?;
            let nodes = counted(rows.len() as u64, "node");
            builder.note(format!("its {nodes} are numbered from 1"));
            read_matrix(rows, builder)
        }
        Rows::Neighbours(first) => {
            for number in (first..).take(rows.len()) {
                builder.node(&number.to_string(), Location::File)?;
            }
            for (at, row) in rows.iter().enumerate() {
                read_list(at, row, builder)?;
            }
            builder.note(format!("each row is read as the neighbours of a node, and the nodes are numbered from {first}"));
            Ok(())
        }
        Rows::Links => read_links(rows, false, builder),
        Rows::Table(a, b) => {
            builder.note("row 1 read as a heading");
            let others = cells(&rows[0])
                .enumerate()
                .filter(|(at, _)| ![a, b].contains(at));
            for (_, name) in others {
                builder.skip_field(name.as_str().unwrap_or_default());
            }
            read_pairs(rows[1..].iter().map(|row| (&row[a], &row[b])), builder)
        }
    }
}
