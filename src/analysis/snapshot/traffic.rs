//! The traffic of a run in messages and bytes: in total, per node, on the busiest links, and over time.

use std::rc::Rc;

use crate::base::sort;
use crate::base::time::Span;
use crate::message::NodeId;
pub(crate) use crate::network::{ACCOUNTS_MAX, Account, Amount};
use crate::simulation::Simulation;
use crate::simulation::metrics::Traffic;

/// The most links in the list.
pub(crate) const LINKS_LISTED_MAX: usize = 12;
/// The most nodes in the list.
pub(crate) const NODES_LISTED_MAX: usize = 200;
/// The most periods in the list.
pub(crate) const SPANS_LISTED_MAX: usize = 12;

/// The traffic of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TrafficView {
    /// All messages, handwritten ones included.
    pub all: Account,
    /// The handwritten messages.
    pub by_hand: Account,
    /// The traffic of each node, the busiest first; at most [`NODES_LISTED_MAX`].
    pub nodes: Vec<NodeTraffic>,
    /// The number of nodes.
    pub nodes_total: usize,
    /// The links that carried most bytes, the busiest first; at most [`LINKS_LISTED_MAX`].
    pub links: Vec<LinkTraffic>,
    /// The number of links that are counted individually.
    pub links_total: usize,
    /// The traffic sent on all other links, if there are more than [`ACCOUNTS_MAX`].
    pub other_links: Amount,
    /// The length of a period.
    pub span: Span,
    /// The traffic of each period, from the beginning; at most [`SPANS_LISTED_MAX`]. The last one is not over.
    pub spans: Vec<Traffic>,
}

/// The traffic on a node's links; handwritten messages count as sent to the node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeTraffic {
    /// The node.
    pub id: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// The messages from it.
    pub out: Account,
    /// The messages to it.
    pub into: Account,
}

/// The traffic on a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LinkTraffic {
    /// Its sender.
    pub from: Rc<str>,
    /// Its receiver.
    pub to: Rc<str>,
    /// Its messages by outcome.
    pub account: Account,
    /// The number of messages in its queue, if its bandwidth is limited.
    pub waiting: usize,
}

/// Returns the traffic of a run.
pub(crate) fn traffic(run: &Simulation) -> TrafficView {
    let members = run.members();
    let label = |id: NodeId| run.directory().label(id);
    let mut nodes: Vec<NodeTraffic> = members
        .ids()
        .iter()
        .map(|&id| NodeTraffic {
            id,
            name: label(id),
            out: Account::default(),
            into: Account::default(),
        })
        .collect();
    let mut all = Account::default();
    let mut by_hand = Account::default();
    let mut links = Vec::new();
    for (from, to, account) in run.network().accounts() {
        all += account;
        if let Some(place) = members.place(to) {
            nodes[place].into += account;
        }
        let Some(from) = from else {
            by_hand += account;
            continue;
        };
        if let Some(place) = members.place(from) {
            nodes[place].out += account;
        }
        links.push((from, to, account));
    }
    let mut other_links = Amount::default();
    for (id, out, into) in run.network().other_accounts() {
        all += out;
        other_links += out.sent;
        if let Some(place) = members.place(id) {
            nodes[place].out += out;
            nodes[place].into += into;
        }
    }
    let nodes_total = nodes.len();
    let links_total = links.len();
    // The sort is stable: equal nodes stay in order of creation.
    sort::sort_by_key(&mut nodes, |node| {
        std::cmp::Reverse(node.out.sent.bytes + node.into.sent.bytes)
    });
    nodes.truncate(NODES_LISTED_MAX);
    sort::sort_by_key(&mut links, |(_, _, account)| {
        std::cmp::Reverse(account.sent.bytes)
    });
    links.truncate(LINKS_LISTED_MAX);
    let links = links.into_iter().map(|(from, to, account)| LinkTraffic {
        from: label(from),
        to: label(to),
        account,
        waiting: run.network().queue_on(from, to).0,
    });
    let (span, spans) = run.traffic();
    let (span, spans) = joined(span, &spans);
    TrafficView {
        all,
        by_hand,
        nodes,
        nodes_total,
        links: links.collect(),
        links_total,
        other_links,
        span,
        spans,
    }
}

/// Merges periods until there are few enough.
fn joined(span: Span, spans: &[Traffic]) -> (Span, Vec<Traffic>) {
    let each = spans.len().div_ceil(SPANS_LISTED_MAX).max(1);
    let sum = |some: &[Traffic]| {
        some.iter().fold(Traffic::default(), |sum, one| Traffic {
            sent: sum.sent + one.sent,
            delivered: sum.delivered + one.delivered,
            gone: sum.gone + one.gone,
            bytes: sum.bytes + one.bytes,
        })
    };
    let whole = Span::from_micros(span.as_micros() * each as u64);
    (whole, spans.chunks(each).map(sum).collect())
}

impl TrafficView {
    /// Returns all messages by outcome, in the order on display; outcomes that did not occur are left out, except for the first two.
    pub(crate) fn ends(&self) -> Vec<(&'static str, Amount)> {
        let Account {
            sent,
            riders,
            duplicated,
            delivered,
            lost,
            cut,
            dead,
            dropped,
            in_flight,
        } = self.all;
        let arrived = if riders.messages > 0 {
            "Delivered, with riders"
        } else {
            "Delivered"
        };
        let all = [
            ("Sent", sent),
            (arrived, delivered),
            ("Riders (bytes are in Sent)", riders),
            ("Second copies", duplicated),
            ("Lost", lost),
            ("Cut off", cut),
            ("Undeliverable", dead),
            ("Dropped", dropped),
            ("In flight", in_flight),
        ];
        let is_shown = |(place, (_, amount)): &(usize, (&str, Amount))| {
            *place < 2 || *amount != Amount::default()
        };
        let shown = all.into_iter().enumerate().filter(is_shown);
        shown.map(|(_, row)| row).collect()
    }
}

/// Formats a number of bytes: `840 B`, `12.3 kB`, `4.5 MB`.
pub(crate) fn bytes(bytes: u64) -> String {
    let tenths = |unit: u64, name: &str| {
        let tenths = bytes / (unit / 10);
        format!("{}.{} {name}", tenths / 10, tenths % 10)
    };
    match bytes {
        0..1_000 => format!("{bytes} B"),
        1_000..1_000_000 => tenths(1_000, "kB"),
        1_000_000..1_000_000_000 => tenths(1_000_000, "MB"),
        _ => tenths(1_000_000_000, "GB"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn the_traffic_of_nodes_and_links_adds_up_to_the_total() {
        let text = "set gossip 300ms\nset topology random 2\nlatency uniform 20ms..200ms\nloss 10%\nduplicate 5%\nnew 30\nrun 2s\n\
                    kill 8003\nisolate 8004\nbandwidth 2kB/s queue 1\nsend all \
                    {\"uuid\": \"x\", \"address\": \"9.9.9.9\", \"port\": 9, \"version\": 1, \"ttl\": 8, \"payload\": \"Dune\"}\nrun 3s\n";
        let script = crate::runs::scenario::ScenarioFile::parse(text).expect(text);
        for links in [ACCOUNTS_MAX, 40] {
            let mut room = script.begin(None, &[]).expect(text);
            room.simulation.network_mut().count_links(links);
            room.finish().expect(text);
            assert!(room.simulation.network().is_conserved());
            add_up(&room.simulation);
            let others = traffic(&room.simulation).other_links;
            assert_eq!(others.messages > 0, links == 40, "{others:?}");
        }
    }

    fn add_up(run: &Simulation) {
        let budget = traffic(run);
        let tally = run.network().tally();
        assert_eq!(
            [
                budget.all.sent,
                budget.all.lost,
                budget.all.cut,
                budget.all.dead,
                budget.all.dropped
            ]
            .map(|amount| amount.messages),
            [tally.sent, tally.lost, tally.cut, tally.dead, tally.dropped]
        );
        assert!(
            [
                tally.lost,
                tally.cut,
                tally.dead,
                tally.dropped,
                tally.duplicated
            ]
            .iter()
            .all(|n| *n > 0)
        );
        let bytes = run.network().tally_of_bytes();
        assert_eq!(budget.all.delivered.bytes, bytes.delivered);
        let mut out = budget.by_hand;
        let mut into = Account::default();
        for node in &budget.nodes {
            out += node.out;
            into += node.into;
        }
        assert_eq!((out, into), (budget.all, budget.all));
        assert_eq!(
            budget.by_hand.sent.messages, 29,
            "every node that is not dead"
        );
        assert_eq!(budget.nodes.len(), 30);
        assert_eq!(budget.links.len(), LINKS_LISTED_MAX);
        let busy = budget.links.windows(2);
        assert!(
            busy.into_iter()
                .all(|pair| pair[0].account.sent.bytes >= pair[1].account.sent.bytes)
        );
        let sum = |of: fn(&Traffic) -> u64| budget.spans.iter().map(of).sum::<u64>();
        assert_eq!(sum(|t| t.sent), tally.sent + tally.duplicated);
        assert_eq!(sum(|t| t.delivered), tally.delivered);
        assert_eq!(sum(|t| t.gone), tally.ended() - tally.delivered);
        assert_eq!(sum(|t| t.bytes), bytes.sent + bytes.duplicated);
        assert!(budget.spans.len() <= SPANS_LISTED_MAX && budget.spans.len() > 5);
    }

    #[test]
    fn bytes_have_readable_units() {
        let all = [0, 999, 1_000, 12_345, 999_999, 4_560_000, 7_000_000_000];
        let written = [
            "0 B", "999 B", "1.0 kB", "12.3 kB", "999.9 kB", "4.5 MB", "7.0 GB",
        ];
        assert_eq!(all.map(bytes), written);
    }
}
