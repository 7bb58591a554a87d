//! Parses a word as the name or the port of a node.

use crate::base::text::{composed, is_name, quoted};
use crate::command::{NAME_CHARS_MAX, NodeRef};

/// Reads `jimmy`, `81`, `jimmy:81` or `81..85`.
pub(super) fn node_ref(word: &str, is_exact: bool) -> Result<NodeRef, String> {
    // A port may have a colon before it.
    let word = word.strip_prefix(':').filter(|_| !is_exact).unwrap_or(word);
    let port = |text: &str| match text.parse::<u16>() {
        Ok(port) if port > 0 => Ok(port),
        _ => Err(format!("{text} is not a port; ports go from 1 to 65535")),
    };
    if word.bytes().all(|b| b.is_ascii_digit()) {
        return port(word).map(NodeRef::Port);
    }
    let ends = word.split_once("..");
    let ends = ends.or_else(|| word.split_once('-').filter(|_| !is_exact));
    if let Some((from, to)) = ends.filter(|_| word.starts_with(|c: char| c.is_ascii_digit())) {
        return match (port(from)?, port(to)?) {
            (from, to) if from > to => Err(format!(
                "{from} is more than {to}; write the lower port first: {to}..{from}"
            )),
            (from, to) => Ok(NodeRef::Ports(from, to)),
        };
    }
    match word.split_once(':') {
        Some((name, number)) => Ok(NodeRef::Both(node_name(name, is_exact)?, port(number)?)),
        None => node_name(word, is_exact).map(NodeRef::Name),
    }
}

/// Checks a name and composes its accents with their letters.
fn node_name(name: &str, is_exact: bool) -> Result<String, String> {
    let name = if is_exact {
        name.into()
    } else {
        composed(name)
    };
    if !is_name(&name) {
        let name = quoted(&name);
        let rule = "a name is a letter, then letters, digits, - or _";
        return Err(format!("{name} is not a name; {rule}"));
    }
    if name == "all" || !is_exact && name.eq_ignore_ascii_case("all") {
        return Err("all means every node; choose another name".to_owned());
    }
    if name.chars().count() > NAME_CHARS_MAX {
        return Err(format!(
            "the name {name} is too long; the limit is {NAME_CHARS_MAX} characters"
        ));
    }
    Ok(name.into_owned())
}
