//! The signs in a text that its nodes may not start, or may not find each other.

use std::net::Ipv4Addr;

use super::facts::{Fact, Test, Text, fact};
use super::names::before;
use crate::check::document::{Entry, Form};

/// The way in which the nodes of a system find each other. A text that lists words separates them by spaces.
#[derive(Debug, Default)]
pub(crate) struct Network {
    /// The words, in small letters, of which a deployment needs one to give a node a peer. Empty if there are other ways.
    pub(crate) peers: &'static str,
    /// The usual port of gossip, like `7000` or `7946/udp`.
    pub(crate) port: &'static str,
    /// The addresses that a node gives to others, that of gossip first. Each is a list of settings, of which the first that is set counts.
    pub(crate) announced: &'static [&'static str],
    /// The settings with the address on which it listens, where a wildcard is right.
    pub(crate) listens: &'static str,
    /// Lists of words. A whole file has one word of each.
    pub(crate) required: &'static [&'static str],
}

#[rustfmt::skip]
pub(super) const FACTS: [Fact; 4] = [
    fact("no-service-has-a-peer", Test::NoCluster(has_lone_services, "none of its services names a peer, so it forms no cluster; check \
        the file of a cluster")),
    fact("port-is-tcp-only", Test::Obstacle(has_closed_port, "the container does not publish the port of gossip, so nodes on other hosts \
        cannot reach it; publish it for TCP and UDP, or name the network that the nodes share")),
    fact("announces-a-wildcard", Test::Obstacle(announces_wildcard, "a node gives others the address 0.0.0.0, so it may not start or not \
        be reached; set the address that it advertises or broadcasts")),
    fact("is-cut-off-by-loopback", Test::Obstacle(is_cut_off, "either the node or all its peers have a loopback address, which other \
        hosts cannot reach; put in the addresses of production")),
];

fn is_compose(text: &Text<'_>) -> bool {
    text.entries().any(|it| it.path == "services") && text.has("image:")
}

/// Returns whether a Compose file names no peer, and no file that could. One with settings about gossip is taken for an excerpt.
fn has_lone_services(text: &Text<'_>) -> bool {
    let (info, code) = (&text.config.system.info, text.code().to_lowercase());
    let mut marks = info
        .network
        .peers
        .split(' ')
        .chain(info.files.split_whitespace());
    let has_peer = marks.any(|mark| code.contains(mark)) || text.has("env_file");
    is_compose(text) && !has_peer && text.config.readings.is_empty()
}

/// Returns whether a file has no setting about gossip, and lacks something that a whole file has.
pub(super) fn is_incomplete(text: &Text<'_>) -> bool {
    let is_command = |it: &Entry| matches!(it.form, Form::Flag | Form::Environment);
    let is_file = !text.has("image:")
        && text
            .others()
            .any(|it| !is_command(it) && it.form != Form::Spaced);
    let mut required = text.config.system.info.network.required.iter();
    let lacks = required.any(|words| !words.split(' ').any(|word| text.has(word)));
    is_file && lacks && text.config.readings.is_empty()
}

/// Returns the value of the first of these settings that the text has.
fn first_set<'a>(text: &'a Text<'_>, names: &str) -> Option<&'a str> {
    let is = |it: &Entry, name| {
        before(&it.path, name).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    let set = |name| text.entries().rfind(|it| !it.is_empty() && is(it, name));
    Some(&names.split_whitespace().find_map(set)?.value)
}

/// Returns the address under which others know a node, as it is written.
fn address<'a>(text: &'a Text<'_>) -> Option<&'a str> {
    let network = &text.config.system.info.network;
    first_set(text, network.announced.first()?).or(first_set(text, network.listens))
}

/// Returns the numeric addresses in a value.
fn hosts(value: &str) -> Vec<Ipv4Addr> {
    let value = value.replace("localhost", "127.0.0.1");
    let words = value.split(|c: char| !c.is_alphanumeric() && c != '.');
    words.filter_map(|word| word.parse().ok()).collect()
}

/// Returns whether a container has a network of its own. Services share one, unless they are known by the address of their host.
fn has_closed_port(text: &Text<'_>) -> bool {
    let network = &text.config.system.info.network;
    let announced = hosts(address(text).unwrap_or_default());
    let is_known_by_host = announced.iter().any(|it| !it.is_unspecified()) && is_compose(text);
    let is_shared = text.has_any(&[
        "--net",
        "--link",
        "network_mode",
        "ipv4_address",
        "protocol: udp",
    ]);
    let is_apart = (text.has_any(&["docker run", "podman run"]) || is_known_by_host) && !is_shared;
    let (usual, is_udp) = (
        network.port.trim_end_matches("/udp"),
        network.port.ends_with("/udp"),
    );
    let chosen = address(text).and_then(|it| it.rsplit_once(':'));
    let port = chosen.map_or(usual, |(_, port)| port);
    let is_published = |word: &str| match word.split_once(port) {
        Some((_, rest)) if is_udp => rest.contains("/udp"),
        Some((_, rest)) => rest.starts_with([':', '-']),
        None => false,
    };
    is_apart && !usual.is_empty() && !text.code().split_whitespace().any(is_published)
}

fn announces_wildcard(text: &Text<'_>) -> bool {
    let announced = text.config.system.info.network.announced.iter();
    let mut values = announced.filter_map(|names| first_set(text, names));
    values.any(|value| hosts(value) == [Ipv4Addr::UNSPECIFIED])
}

fn is_cut_off(text: &Text<'_>) -> bool {
    let words = text.config.system.info.network.peers.split_whitespace();
    let is_peer = |it: &&Entry| {
        words
            .clone()
            .any(|word| it.name.to_lowercase().contains(word))
    };
    let peers: Vec<_> = text
        .entries()
        .filter(is_peer)
        .flat_map(|it| hosts(&it.value))
        .collect();
    let [node] = hosts(address(text).unwrap_or_default())[..] else {
        return false;
    };
    !peers.is_empty()
        && !node.is_unspecified()
        && node.is_loopback() != peers.iter().all(Ipv4Addr::is_loopback)
}
