//! Recognises the heading of a table, and the columns with the two ends of each link.

use super::table::Table;
use crate::base::sort;
use crate::base::text::is_of_name;

/// The columns of the two ends of a link, and of their labels if there are any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Ends {
    /// The columns of the ids.
    pub(super) ids: (usize, usize),
    /// The columns of the labels, if there are others.
    pub(super) names: Option<(usize, usize)>,
}

/// The most columns that are searched.
pub(super) const COLUMNS_MAX: usize = 100;

/// Headings for the two ends, as exporters write them.
#[rustfmt::skip]
const PAIRS: &[(&str, &str)] = &[
    ("source", "target"), ("source", "destination"), ("source", "dest"), ("source", "sink"),
    ("src", "dst"), ("src", "dest"), ("src", "tgt"), ("src", "target"), ("from", "to"),
    ("origin", "destination"), ("origin", "dest"), ("origin", "target"), ("start", "end"),
    ("sender", "receiver"), ("sender", "recipient"), ("caller", "callee"), ("follower", "followee"),
    ("follower", "followed"), ("parent", "child"), ("employee", "manager"), ("name", "manager"),
    ("citing", "cited"), ("tail", "head"), ("subject", "object"), ("quelle", "ziel"),
    ("von", "nach"), ("von", "zu"), ("origen", "destino"), ("origine", "destination"), ("de", "a"),
    ("de", "vers"), ("ego", "alter"), ("u", "v"), ("i", "j"), ("von", "an"), ("start", "ziel"),
    ("sender", "empfänger"), ("absender", "empfänger"), ("départ", "arrivée"),
    ("depart", "arrivee"), ("da", "a"), ("sorgente", "destinazione"), ("desde", "hasta"),
    ("origem", "destino"), ("bron", "doel"), ("źródło", "cel"), ("откуда", "куда"), ("от", "до"),
    ("источник", "цель"), ("起点", "终点"), ("源", "目标"), ("出発", "到着"), ("来源", "目标"), ("发送者", "接收者"),
    ("送信者", "受信者"), ("от", "к"), ("отправитель", "получатель"), ("من", "إلى"), ("स्रोत", "लक्ष्य"),
    ("kaynak", "hedef"), ("van", "naar"), ("od", "do"), ("fra", "til"), ("från", "till"),
    ("person", "friend"), ("name", "friend"), ("person", "contact"), ("person", "kontakt"),
    ("person", "freund"), ("wer", "wen"), ("who", "whom"), ("local", "remote"),
];

/// Headings for a column of neighbour lists.
#[rustfmt::skip]
const LISTS: &[&str] = &[
    "friends", "neighbors", "neighbours", "adjacent", "adjacency", "peers", "connections",
    "contacts", "links", "edges", "targets", "knows", "follows", "connectedto", "linkedto",
    "freunde", "nachbarn", "kennt", "amis", "voisins", "amigos", "vecinos",
];

/// Words that mark the two ends when 1 and 2, or a and b, follow them.
#[rustfmt::skip]
const NUMBERED: &[&str] = &[
    "node", "vertex", "person", "name", "id", "user", "actor", "entity", "member", "people",
    "player", "character", "protein", "gene", "interactor", "city", "station", "knoten", "noeud",
    "nodo", "v", "n", "peer", "host", "end", "endpoint",
];

/// Headings of attributes: such a column never holds a name.
#[rustfmt::skip]
const DATA: &[&str] = &[
    "id", "type", "weight", "label", "value", "kind", "category", "class", "relation",
    "relationship", "interaction", "directed", "timestamp", "time", "date", "year", "count",
    "timeset", "interval", "color", "colour", "group", "score", "strength", "distance", "length",
    "capacity", "cost", "edge", "edgeid", "suid", "sharedinteraction", "sharedname", "selected",
    "gewicht", "typ", "poids", "peso", "tipo", "index", "rownames", "modularityclass", "degree",
    "size", "attribute", "attributes", "sign", "name", "key",
];

/// Words that turn a pair of ends into something else, such as a start date and an end date.
#[rustfmt::skip]
const OTHER: &[&str] = &[
    "date", "time", "year", "day", "month", "x", "y", "lat", "lon", "lng", "latitude", "longitude",
    "weight", "type", "degree", "age", "score", "value", "count", "port", "index", "color",
    "colour", "size", "class",
];

/// Returns whether a character is part of a word: a letter, a combining mark or a digit.
fn is_of_word(c: char) -> bool {
    is_of_name(c) && !matches!(c, '-' | '_')
}

/// Splits a heading into words: `fromNodeId`, `FROM_NODE_ID` and `From node id` are three words each.
fn words(heading: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut before = ' ';
    for c in heading.chars() {
        let is_begin = !is_of_word(before)
            || before.is_lowercase() && c.is_uppercase()
            || before.is_numeric() != c.is_numeric();
        match words.last_mut() {
            _ if !is_of_word(c) => {}
            Some(word) if !is_begin => word.extend(c.to_lowercase()),
            _ => words.push(c.to_lowercase().collect()),
        }
        before = c;
    }
    // Words without a gap, like sourceid.
    if let [word] = &words[..] {
        for suffix in ["nodeid", "nodename", "id", "name", "label", "node"] {
            if let Some(side) = word.strip_suffix(suffix)
                && PAIRS.iter().any(|(a, b)| side == *a || side == *b)
            {
                return vec![side.to_owned(), suffix.replace("node", "")];
            }
        }
    }
    words
}

fn bare(heading: &str) -> String {
    let chars = heading.chars().filter(|c| is_of_word(*c));
    chars.flat_map(char::to_lowercase).collect()
}

/// Returns the name of a column for a sentence.
pub(super) fn shown(heading: &str) -> String {
    match heading {
        "" => "without a heading".to_owned(),
        heading => heading.chars().take(40).collect(),
    }
}

/// Returns whether a heading names an attribute.
pub(super) fn is_data(heading: &str) -> bool {
    DATA.contains(&bare(heading).as_str())
}

/// Returns whether a heading names a column of lists.
pub(super) fn is_of_lists(heading: &str) -> bool {
    LISTS.contains(&bare(heading).as_str())
}

/// One reading of a heading as an end of a link: the pair of words, whether it is the second of them,
/// and its other words.
type End = ((&'static str, &'static str), bool, Vec<String>);

/// Returns all readings of a heading as an end; `is_alone`: there are only two columns, so any word with
/// a number will do.
fn ends(heading: &str, is_alone: bool) -> Vec<End> {
    let words = words(heading);
    let mut ends = Vec::new();
    for (at, word) in words.iter().enumerate() {
        let others = || {
            let others = words[..at].iter().chain(&words[at + 1..]);
            others.filter(|word| *word != "node").cloned().collect()
        };
        for &(a, b) in PAIRS {
            // A single letter that is a word in some languages must be alone.
            if word == a || word == b && (b.len() > 1 || words.len() == 1) {
                ends.push(((a, b), word != a, others()));
            }
        }
    }
    if let [stem, number] = &words[..]
        && (is_alone || NUMBERED.contains(&stem.as_str()))
    {
        for pair in [("1", "2"), ("a", "b")] {
            if number == pair.0 || number == pair.1 {
                ends.push((pair, number == pair.1, vec![stem.clone()]));
            }
        }
    }
    ends
}

/// Finds the columns of the two ends by their headings.
pub(super) fn find(headings: &[String]) -> Option<Ends> {
    let is_alone = headings.len() == 2;
    let headings = headings.iter().take(COLUMNS_MAX);
    let all: Vec<Vec<End>> = headings.map(|heading| ends(heading, is_alone)).collect();
    // Ranked: the words alone, with an id, with another word, with a name.
    let mut found: Vec<(usize, (usize, usize))> = Vec::new();
    for (i, firsts) in all.iter().enumerate() {
        for (pair, is_second, rest) in firsts {
            if *is_second || rest.iter().any(|word| OTHER.contains(&word.as_str())) {
                continue;
            }
            let is_match = |end: &End| end.0 == *pair && end.1 && end.2 == *rest;
            let other = (0..all.len()).find(|&j| j != i && all[j].iter().any(is_match));
            let Some(j) = other else { continue };
            let has = |words: &[&str]| rest.iter().any(|word| words.contains(&word.as_str()));
            let kind = match () {
                () if rest.is_empty() => 0,
                () if has(&["id", "key", "code", "number", "nr"]) => 1,
                () if has(&["name", "label", "title"]) => 3,
                () => 2,
            };
            found.push((kind, (i, j)));
        }
    }
    sort::sort(&mut found);
    let &(kind, ids) = found.first()?;
    let names = found
        .into_iter()
        .filter(|(found_kind, _)| *found_kind == 3 && kind < 3);
    let names = names.map(|(_, ends)| ends).find(|ends| *ends != ids);
    Some(Ends { ids, names })
}

/// Returns whether a heading is unlikely to be somebody's name; those of a numbered pair could be names.
pub(super) fn is_certain(heading: &str) -> bool {
    let is_weak = |(pair, _, rest): &End| {
        matches!(
            pair.0,
            "1" | "a" | "da" | "de" | "u" | "i" | "head" | "tail" | "ego" | "parent" | "start"
        ) && rest.len() < 2
    };
    ends(heading, false).iter().any(|end| !is_weak(end))
}

/// Splits `node 1` into its stem and its number.
fn parts(text: &str) -> Option<(String, String)> {
    let parts: [String; 2] = words(text).try_into().ok()?;
    Some(parts.into())
}

/// Returns whether the first row shares a name with a later one, or a numbering such as `node 1`: then it
/// holds names and is no heading.
pub(super) fn recurs(table: &Table<'_>, (a, b): (usize, usize)) -> bool {
    let is_numbered = |text: &str| {
        let number = parts(text).map(|(_, number)| number);
        matches!(number.as_deref(), Some("1" | "2" | "a" | "b"))
    };
    let headings = [table.row(0).raw(a), table.row(0).raw(b)];
    let stems = headings.map(|text| parts(text).map(|(stem, _)| stem));
    let are_numbered = headings.into_iter().all(is_numbered);
    let mut cells = table.column(a, 1).chain(table.column(b, 1));
    cells.any(|cell| {
        let stem = parts(cell).map(|(stem, _)| stem);
        headings.contains(&cell)
            || stem.is_some() && stems.contains(&stem)
            || are_numbered && is_numbered(cell)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(headings: &str) -> Option<Ends> {
        let headings: Vec<String> = headings.split(',').map(str::to_owned).collect();
        find(&headings)
    }

    #[test]
    fn the_two_ends_are_found_in_any_spelling_and_order() {
        for (headings, a, b, names) in [
            ("Source,Target,Type,Id,Label,timeset,Weight", 0, 1, None),
            ("id,SOURCE,weight,TARGET", 1, 3, None),
            ("Target,Source", 1, 0, None),
            ("source,destination", 0, 1, None),
            ("FromNodeId,ToNodeId", 0, 1, None),
            ("from_id,to_id,from_name,to_name", 0, 1, Some((2, 3))),
            ("from_name,to_name,from_id,to_id", 2, 3, Some((0, 1))),
            ("sourceid,targetid", 0, 1, None),
            ("id_from,id_to", 0, 1, None),
            ("Source Node,Target Node", 0, 1, None),
            (":START_ID,:END_ID,:TYPE", 0, 1, None),
            ("start_date,source,target,end_date", 1, 2, None),
            ("node1,node2", 0, 1, None),
            ("Person A,x,Person B", 0, 2, None),
            ("\u{131}d,From,To", 1, 2, None),
            (
                "source airport,source airport id,destination airport,destination airport id",
                1,
                3,
                None,
            ),
            ("Quelle,Ziel,Gewicht", 0, 1, None),
            ("V1,V2", 0, 1, None),
        ] {
            let ends = Ends { ids: (a, b), names };
            assert_eq!(found(headings), Some(ends), "{headings}");
        }
        for headings in [
            "id,label",
            "start_date,end_date",
            "source,weight",
            "from,weight,total",
            "name,age",
            "",
        ] {
            assert_eq!(found(headings), None, "{headings}");
        }
    }
}
