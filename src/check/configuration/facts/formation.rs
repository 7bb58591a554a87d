//! The signs in a text that its nodes may not start, or may not find each other.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use super::{Fact, Test, Text, fact};
use crate::check::document::{Entry, Form};

/// The words that put containers into one network, or publish a port in another way.
const SHARED: &str = "--net --link network_mode ipv4_address .IPAddress published:";
/// The words in the names of the settings that give a node its peers.
pub(super) const PEERS: [&str; 3] = ["join", "seed", "peer"];
/// The most lines of a list of peers that are read.
const LIST_LINES_MAX: usize = 20;

#[rustfmt::skip]
pub(super) const FACTS: [Fact; 5] = [
    fact("no-service-has-a-peer", Test::NoCluster(names_no_peer, "it names no peer, so it forms no cluster; check the file or the \
        command of a node that joins others")),
    fact("port-is-tcp-only", Test::Obstacle(has_closed_port, "the container does not publish the port of gossip, so nodes on other hosts \
        cannot reach it; publish it to them for each transport that it needs, or name the network that the nodes share")),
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

/// Returns whether a Compose file or a command names no peer, and no file that could. One with settings about gossip is
/// taken for an excerpt.
fn names_no_peer(text: &Text<'_>) -> bool {
    let info = &text.config.system.info;
    let code = text.code().to_lowercase();
    let mut marks = info.peers.split(' ').chain(info.files.split_whitespace());
    let has_peer = marks.any(|mark| code.contains(mark)) || text.has("env_file");
    let is_command = text.entries().any(|it| it.form == Form::Flag);
    (is_compose(text) || is_command && !text.is_of_chart())
        && !has_peer
        && text.config.readings.is_empty()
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

/// Returns whether a word like `10.0.0.1:8300-8302:8300-8302/udp` publishes a port to other hosts.
fn publishes(word: &str, port: u32, transport: &str) -> bool {
    let (mapping, of) = word.split_once('/').unwrap_or((word, "tcp"));
    let range = |part: &str| {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        Some(first.parse::<u32>().ok()?..=last.parse().ok()?)
    };
    let mut ranges = mapping.rsplit(':').map(range);
    let sides = ranges.next().flatten().zip(ranges.next().flatten());
    let has_port =
        sides.is_some_and(|(inner, outer)| inner.contains(&port) || outer.contains(&port));
    has_port && of == transport && !hosts(mapping).iter().any(Ipv4Addr::is_loopback)
}

/// Returns whether a container has a network of its own. Services share one, unless they or their peers are known by the address of a host.
fn has_closed_port(text: &Text<'_>) -> bool {
    let system = text.config.system;
    let address = address(text).unwrap_or_default();
    let mut addresses = peer_texts(text)
        .into_iter()
        .chain([address])
        .flat_map(hosts);
    let is_known_by_host = addresses.any(|it| !it.is_unspecified()) && is_compose(text);
    let is_apart = text.has("docker run") || text.has("podman run") || is_known_by_host;
    let (usual, transports) = system.info.port;
    let in_address = address
        .rsplit_once(':')
        .and_then(|(_, port)| port.parse().ok());
    let port = system.vendor.port(text).or(in_address).unwrap_or(usual);

    // One container's ports do not stand for those of another that joins it.
    let is_node = |command: &&str| system.info.words.split(' ').any(|it| command.contains(it));
    let commands = text.code().split("docker run").skip(1).filter(is_node);
    let is_port = |word: &str| word.starts_with("-p") || word.starts_with("--publish");
    let has_none = |command: &str| !command.split_whitespace().any(is_port);
    let has_peer = |command: &&str| PEERS.iter().any(|it| command.to_lowercase().contains(it));
    let is_one_closed = commands.filter(has_peer).any(has_none);

    let words = || {
        text.code()
            .split(|c: char| c.is_whitespace() || "\"'=,[]".contains(c))
    };
    let is_closed =
        |transport| is_one_closed || !words().any(|word| publishes(word, port, transport));
    is_apart && !text.has_one_of(SHARED) && transports.split_whitespace().any(is_closed)
}

fn announces_wildcard(text: &Text<'_>) -> bool {
    let announced = text.config.system.info.announced.iter();
    let mut values = announced.filter_map(|names| first_set(text, names));
    values.any(|value| hosts(value) == [Ipv4Addr::UNSPECIFIED])
}

/// Returns the values that name peers, and the lines of those that are lists.
fn peer_texts<'a>(text: &'a Text<'_>) -> Vec<&'a str> {
    let entries = &text.config.document.entries;
    let is_peer = |it: &Entry| {
        PEERS
            .iter()
            .any(|word| it.name.to_lowercase().contains(word))
    };
    let peers = || {
        (1..)
            .zip(entries)
            .filter(|(_, it)| is_peer(it) && !it.is_section)
    };
    let lists = peers().filter(|(_, it)| it.value.starts_with('['));
    let end = |next: usize| entries.get(next).map_or(usize::MAX, |it| it.line);
    let listed: BTreeSet<usize> = lists
        .flat_map(|(next, it)| (it.line..end(next).max(it.line + 1)).take(LIST_LINES_MAX))
        .collect();
    let lines = (1..).zip(text.code().lines());
    let lines = lines.filter_map(|(number, line)| listed.contains(&number).then_some(line));
    lines.chain(peers().map(|(_, it)| &*it.value)).collect()
}

/// Returns whether a node has a loopback address and no peer has one, or the reverse, or whether it listens only there.
fn is_cut_off(text: &Text<'_>) -> bool {
    let is_local = |all: &[Ipv4Addr]| !all.is_empty() && all.iter().all(Ipv4Addr::is_loopback);
    let named = peer_texts(text);
    let peers: Vec<_> = named.iter().flat_map(|it| hosts(it)).collect();
    let listens = first_set(text, text.config.system.info.listens);
    let [node, listens] = [address(text), listens].map(|it| hosts(it.unwrap_or_default()));
    if is_local(&node) {
        return !named.is_empty() && !peers.iter().any(Ipv4Addr::is_loopback);
    }
    node.iter().any(|it| !it.is_unspecified()) && (is_local(&peers) || is_local(&listens))
}
