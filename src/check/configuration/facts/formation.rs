//! The signs in a text that its nodes may not start, or may not find each other.

use std::net::Ipv4Addr;

use super::{Fact, Test, Text, fact};
use crate::check::document::{Entry, Form};

/// The words that put containers into one network, or publish a port in another way.
const SHARED: &str = "--net --link network_mode ipv4_address published:";

#[rustfmt::skip]
pub(super) const FACTS: [Fact; 5] = [
    fact("no-service-has-a-peer", Test::NoCluster(has_lone_services, "none of its services names a peer, so it forms no cluster; check \
        the file of a cluster")),
    fact("port-is-tcp-only", Test::Obstacle(has_closed_port, "the container does not publish the port of gossip, so nodes on other hosts \
        cannot reach it; publish it for TCP and UDP, or name the network that the nodes share")),
    fact("has-one-replica", Test::Obstacle(|text| text.all("spec.replicas").map(|it| &it.value).eq(["1"]), "it runs one replica, which \
        has no peer; give it the number of replicas in production")),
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
    let mut marks = info.peers.split(' ').chain(info.files.split_whitespace());
    let has_peer = marks.any(|mark| code.contains(mark)) || text.has("env_file");
    is_compose(text) && !has_peer && text.config.readings.is_empty()
}

/// Returns whether a file has no setting about gossip, and lacks something that a whole file has.
pub(super) fn is_incomplete(text: &Text<'_>) -> bool {
    let is_key = |it: &Entry| matches!(it.form, Form::Yaml | Form::Json | Form::Assigned);
    let is_file = !text.has("image:") && text.others().any(is_key);
    let mut required = text.config.system.info.required.iter();
    let lacks = required.any(|words| !text.has_one_of(words));
    is_file && lacks && text.config.readings.is_empty()
}

/// Returns the value of the first of these settings that the text has.
fn first_set<'a>(text: &'a Text<'_>, names: &str) -> Option<&'a str> {
    let set = |name| text.written(name).filter(|it| !it.is_empty());
    names.split_whitespace().find_map(set)
}

/// Returns the address under which others know a node, as it is written.
fn address<'a>(text: &'a Text<'_>) -> Option<&'a str> {
    let info = &text.config.system.info;
    first_set(text, info.announced.first()?).or(first_set(text, info.listens))
}

/// Returns the numeric addresses in a value.
fn hosts(value: &str) -> Vec<Ipv4Addr> {
    let value = value.replace("localhost", "127.0.0.1");
    let words = value.split(|c: char| !c.is_alphanumeric() && c != '.');
    words.filter_map(|word| word.parse().ok()).collect()
}

/// Returns whether a container has a network of its own. Services share one, unless they are known by the address of their host.
fn has_closed_port(text: &Text<'_>) -> bool {
    let announced = hosts(address(text).unwrap_or_default());
    let is_known_by_host = announced.iter().any(|it| !it.is_unspecified()) && is_compose(text);
    let is_apart = text.has("docker run") || text.has("podman run") || is_known_by_host;
    let with_protocol = text.config.system.info.port;
    let usual = with_protocol.trim_end_matches("/udp");
    let chosen = address(text).and_then(|it| it.rsplit_once(':'));
    let port = chosen.map_or(usual, |(_, port)| port);
    let is_published = |word: &str| match word.split_once(port) {
        Some((_, rest)) if usual != with_protocol => rest.contains("/udp"),
        Some((_, rest)) => rest.starts_with([':', '-']),
        None => false,
    };
    let is_open = text.has_one_of(SHARED) || text.code().split_whitespace().any(is_published);
    is_apart && !usual.is_empty() && !is_open
}

fn announces_wildcard(text: &Text<'_>) -> bool {
    let announced = text.config.system.info.announced.iter();
    let mut values = announced.filter_map(|names| first_set(text, names));
    values.any(|value| hosts(value) == [Ipv4Addr::UNSPECIFIED])
}

fn is_cut_off(text: &Text<'_>) -> bool {
    let words = || text.config.system.info.peers.split_whitespace();
    let is_peer = |it: &&Entry| words().any(|word| it.name.to_lowercase().contains(word));
    let entries = text.entries().filter(is_peer);
    let peers: Vec<_> = entries.flat_map(|it| hosts(&it.value)).collect();
    let is_local = peers.iter().all(Ipv4Addr::is_loopback);
    let is_apart = |node: &Ipv4Addr| !node.is_unspecified() && node.is_loopback() != is_local;
    !peers.is_empty()
        && hosts(address(text).unwrap_or_default())
            .iter()
            .any(is_apart)
}
