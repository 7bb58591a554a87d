//! Reads lists of members, as `serf members`, `nodetool status` and similar commands print them, and the services of a Docker Compose
//! file. Such lists do not say who knows whom, so each member is linked to all others.

use super::builder::{GraphBuilder, Location, Read};
use super::heading;
use super::naming::first_of;

/// The most lines that are examined to recognise a list.
const LINES_MAX: usize = 100;
/// The states of members, in lower case. The pairs of letters are those of `nodetool`: up or down, then normal, joining, leaving or moving.
#[rustfmt::skip]
const UP: [&str; 14] = [
    "alive", "up", "un", "uj", "ul", "um", "ready", "started", "suspect", "leaving", "master",
    "slave", "healthy", "online",
];
#[rustfmt::skip]
const DOWN: [&str; 11] = [
    "failed", "fail", "down", "dn", "dj", "dl", "dm", "dead", "notready", "unhealthy", "offline",
];
const GONE: &str = "left";

#[derive(Clone, Copy, PartialEq)]
enum State {
    Up,
    Down,
    Gone,
}

fn state(word: &str) -> Option<State> {
    let word = word.to_ascii_lowercase();
    match word.as_str() {
        GONE => Some(State::Gone),
        word if DOWN.contains(&word) => Some(State::Down),
        word if UP.contains(&word) => Some(State::Up),
        _ => None,
    }
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    let words = line.split(|c: char| c.is_whitespace() || matches!(c, ',' | '|'));
    words.filter(|word| !word.is_empty())
}

/// Returns whether a word is an IP address or a URL, not a version or a host's name.
fn is_address(word: &str) -> bool {
    let is_of_address =
        |c: char| c.is_ascii_hexdigit() || matches!(c, '.' | ':' | '[' | ']' | '@' | '/');
    word.contains("://")
        || word.chars().all(is_of_address)
            && (word.matches('.').count() == 3 || word.matches(':').count() > 1)
}

/// Returns whether a word is a random id, such as a node's in Redis, etcd or Docker.
fn is_id(word: &str) -> bool {
    let is_hex = |c: char| c.is_ascii_hexdigit() || c == '-';
    word.contains(|c: char| c.is_ascii_digit())
        && (word.len() > 11 && word.chars().all(is_hex)
            || word.len() > 19 && word.chars().all(char::is_alphanumeric))
}

/// Returns the name and the state in a line: what comes before the address, or else the address. Under a heading with a state the
/// address may be missing.
fn member(line: &str, has_heading: bool) -> Option<(&str, State)> {
    let states = || words(line).filter_map(state);
    let state_of_all = states()
        .find(|state| *state != State::Up)
        .or(states().next())?;
    let address = words(line).position(is_address);
    if address.is_none() && !has_heading {
        return None;
    }
    let is_name = |(at, word): &(usize, &str)| {
        let is_state = state(word).is_some() && (*at > 0 || word.len() == 2);
        !is_state && !is_id(word) && word.contains(char::is_alphabetic)
    };
    let mut before = words(line).enumerate().take(address.unwrap_or(usize::MAX));
    let name = before.find(is_name).map(|(_, word)| word);
    let name = name.or_else(|| words(line).nth(address?))?;
    Some((name, state_of_all))
}

/// Returns whether a text begins with a heading over names and states.
fn is_headed(text: &str) -> bool {
    let first = text.lines().find(|line| !line.trim().is_empty());
    let first = first.unwrap_or_default().to_lowercase();
    let has = |names: &[&str]| words(&first).any(|word| names.contains(&word));
    // With commas it could be a table of anything.
    !first.contains(',') && has(&["status", "state"]) && has(&["name", "node", "hostname"])
}

/// Returns the names of the services in a Compose file; none if it is something else.
fn services(text: &str) -> Vec<&str> {
    let is_content = |line: &&str| !line.trim().is_empty() && !line.trim().starts_with('#');
    let mut lines = text.lines().filter(is_content);
    if !lines.any(|line| line.trim_end() == "services:") {
        return Vec::new();
    }
    let indent = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let below: Vec<&str> = lines.take_while(|line| indent(line) > 0).collect();
    let least = below.first().map_or(0, |line| indent(line));
    let children = below.iter().filter(|line| indent(line) == least);
    let names = children.filter_map(|line| Some(line.split_once(':')?.0.trim()));
    names.map(|name| name.trim_matches(['"', '\''])).collect()
}

/// Returns whether a text is a list of members: lines without a state contain no address, and under a heading there are none.
pub(super) fn is_it(text: &str) -> bool {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let lines: Vec<&str> = lines.take(LINES_MAX).collect();
    let has_heading = is_headed(text);
    let is_member = |line: &&str| member(line, has_heading).is_some();
    let is_other = |line: &&str| !is_member(line) && (has_heading || words(line).any(is_address));
    let first = words(lines.first().unwrap_or(&""));
    let first: Vec<String> = first.map(str::to_owned).collect();
    lines.iter().any(is_member)
        && !lines[usize::from(has_heading)..].iter().any(is_other)
        && heading::find(&first).is_none()
        || !services(text).is_empty()
}

/// Reads the members.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    let services = services(text);
    if !services.is_empty() {
        return link_all(services.into_iter().map(|name| (name, State::Up)), builder);
    }
    let has_heading = is_headed(text);
    let lines = text.lines();
    link_all(lines.filter_map(|line| member(line, has_heading)), builder)
}

/// Reads members in JSON: their names, and their states if they have any.
pub(super) fn read_named<'a>(
    members: impl Iterator<Item = (&'a str, &'a str)>,
    builder: &mut GraphBuilder,
) -> Read {
    let members = members.map(|(name, word)| (name, state(word).unwrap_or(State::Up)));
    link_all(members, builder)
}

fn link_all<'a>(
    members: impl Iterator<Item = (&'a str, State)>,
    builder: &mut GraphBuilder,
) -> Read {
    let mut down = Vec::new();
    let mut gone = Vec::new();
    for (name, state) in members {
        match state {
            State::Gone => gone.push(name),
            State::Down => down.push(name),
            State::Up => {}
        }
        if state != State::Gone {
            builder.node(name, Location::File)?;
        }
    }
    for a in 0..builder.labels.len() {
        for b in a + 1..builder.labels.len() {
            builder.edge(a, b, Location::File)?;
        }
    }
    builder.note("read as a list of members: each is linked to all others");
    if !down.is_empty() {
        let them = if down.len() == 1 { "it" } else { "them" };
        let down = first_of(&down);
        builder.note(format!(
            "down in this list, but alive here: {down}; kill {them} for the same state"
        ));
    }
    if !gone.is_empty() {
        let gone = first_of(&gone);
        builder.note(format!("left the cluster and left out: {gone}"));
    }
    Ok(())
}
