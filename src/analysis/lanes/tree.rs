//! The infection tree of a rumor: the first delivery to each node, and the cost of all others.
//!
//! A node's parent is the sender of the first copy it received. In the layout every leaf has its own row, and a parent is halfway between
//! its first and last child.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::analysis::book_trace::{BookTrace, Fate};
use crate::analysis::narration::Narrator;
use crate::analysis::news::News;
use crate::analysis::snapshot::seconds;
use crate::analysis::spread::{BegunRumor, Delivery, RumorCost, Spread, SpreadEvent, in_flight};
use crate::base::english::{capital, counted};
use crate::base::time::SimTime;
use crate::base::{csv, sort};
use crate::message::directory::Directory;
use crate::message::{BookId, Message, NodeId};
use crate::simulation::{Simulation, Status};

/// The most nodes with a name in the drawing.
pub(crate) const NAMED_MAX: usize = 60;
/// The most nodes in a drawing; for larger trees the page shows the counts by hop and the nodes with the most children.
pub(crate) const DRAWN_MAX: usize = 400;
/// The most repeats that are drawn as lines.
pub(crate) const REPEATS_MAX: usize = 400;
/// The number of nodes in the list of those with the most children.
pub(crate) const FERTILE: usize = 12;

/// A node that heard the rumor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Heard {
    /// The node.
    pub id: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// The index of the sender of its first copy; `None` if it began the rumor.
    pub parent: Option<usize>,
    /// The time of its first copy.
    pub at: SimTime,
    /// The number of links that copy had crossed.
    pub hop: u32,
    /// The number of the message that brought it; 0 if the node began the rumor.
    pub message: u64,
    /// The number of further copies.
    pub repeats: u32,
    /// The number of nodes that first heard it from this one.
    pub children: u32,
    /// The number of nodes in its subtree, itself included.
    pub below: u32,
}

/// The cost and the reach of a rumor.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Numbers {
    /// The number of nodes that heard it, its origins included.
    pub reached: u64,
    /// The number of nodes in the room, also dead ones, and of removed ones that heard it.
    pub nodes: u64,
    /// The number of messages that carried it: the sum of the following four.
    pub messages: u64,
    /// Messages that brought news.
    pub news: u64,
    /// Messages that were repeats.
    pub repeats: u64,
    /// Messages that were lost.
    pub lost: u64,
    /// Messages in flight.
    pub in_flight: u64,
    /// The last delivery hop (LDH): the most links that any first copy crossed (\[Leitao2007\], section 4).
    pub last_hop: u32,
    /// The relative message redundancy (RMR): messages / (reached - 1) - 1, which is 0 if there were no extra messages; `None` if only
    /// its origin has heard it (\[Leitao2007\], section 4).
    pub redundancy: Option<f64>,
}

/// The tree.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Tree {
    /// The id used to trace the rumor; `None` if there is no rumor.
    pub rumor: Option<u64>,
    /// The rumor's description.
    pub words: String,
    /// The log has its beginning.
    pub is_whole: bool,
    /// The time at which it began.
    pub began_at: SimTime,
    /// The time of the last delivery.
    pub until: SimTime,
    /// The nodes that heard it, in order of time; parents are before their children.
    pub nodes: Vec<Heard>,
    /// Repeats: the indexes of sender and receiver, in order; at most [`REPEATS_MAX`].
    pub repeats: Vec<(usize, usize)>,
    /// Its cost and reach.
    pub numbers: Numbers,
}

/// A node in the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TreeSeat {
    /// The index of the node in the tree.
    pub place: usize,
    /// Its vertical position in rows; the first leaf is at 0.
    pub row: f64,
    /// Its depth below the root of the drawing.
    pub depth: u32,
}

/// The layout of a tree.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct TreeLayout {
    /// The nodes, from top to bottom and from parent to child.
    pub seats: Vec<TreeSeat>,
    /// The number of rows.
    pub rows: usize,
    /// The largest depth.
    pub depth: u32,
}

impl Tree {
    /// Returns the tree of a rumor in a run. Dead nodes count only if they have heard it.
    pub(crate) fn in_run(spread: &Spread, run: &Simulation) -> Self {
        let mut tree = Self::from_beginning(spread, run);
        if let Some((book, version)) = run.favourite_of(spread.message.origin)
            && version > spread.message.version
            && ![spread.message.book, BookId::GONE].contains(&book)
        {
            tree.words += &format!(", later replaced by {}", run.directory().title(book));
        }

        let dead = run
            .ids_where(|member| member.status == Status::Dead)
            .into_iter();
        tree.numbers.nodes -= dead
            .filter(|id| tree.nodes.iter().all(|node| node.id != *id))
            .count() as u64;
        tree
    }

    /// Returns the tree of a book's first hearings, without its other messages.
    pub(crate) fn of_book(trace: &BookTrace, directory: &Directory) -> Self {
        let News {
            origin,
            version,
            book,
        } = trace.news;
        let message = Message {
            uuid: uuid::Uuid::nil(),
            origin,
            version,
            ttl: 0,
            book,
        };
        let mut spread = Spread::awaited(&BegunRumor {
            message,
            entry: 0,
            news: 0,
            cost: RumorCost::default(),
            is_whole: true,
        });
        let first_heard_at = |id: NodeId| trace.nodes.get(&id)?.first_heard_at();

        spread
            .happened
            .extend(first_heard_at(origin).map(|at| (at, origin, SpreadEvent::Began)));
        let mut reached = BTreeSet::from([origin]);
        for carrier in &trace.carriers {
            if carrier.fate == Fate::News && reached.insert(carrier.transit.to) {
                spread.happened.push((
                    carrier.at,
                    carrier.transit.to,
                    SpreadEvent::First(Delivery::of(&carrier.transit)),
                ));
            }
        }
        Self::of(&spread, directory, 0)
    }

    fn from_beginning(spread: &Spread, run: &Simulation) -> Self {
        let in_flight = in_flight(run, &spread.message);
        if spread.is_whole || run.journal().dropped() > 0 {
            return Self::of(spread, run.directory(), in_flight);
        }

        // The log is whole, but has no entry for a rumor that an introducer hands over. It began with the sender of its first copy.
        let mut spread = spread.clone();
        let first = spread.happened.iter().find_map(|(.., event)| match event {
            SpreadEvent::First(delivery) => Some((delivery.sent_at, delivery.from?)),
            _ => None,
        });
        let has_beginning = spread
            .happened
            .iter()
            .any(|(.., event)| *event == SpreadEvent::Began);
        if let Some((sent_at, sender)) = first.filter(|_| !has_beginning) {
            spread
                .happened
                .insert(0, (sent_at, sender, SpreadEvent::Began));
            spread.began_at = sent_at;
        }
        spread.is_whole = true;
        Self::of(&spread, run.directory(), in_flight)
    }

    /// Returns the tree of a rumor with `in_flight` copies in flight.
    #[must_use]
    pub(crate) fn of(spread: &Spread, directory: &Directory, in_flight: u64) -> Self {
        let mut nodes: Vec<Heard> = Vec::new();
        let mut places: BTreeMap<NodeId, usize> = BTreeMap::new();
        let mut repeats = Vec::new();
        for (at, id, happening) in &spread.happened {
            let delivery = match happening {
                SpreadEvent::Again(delivery) => {
                    if let Some(&place) = places.get(id) {
                        nodes[place].repeats += 1;
                        let from = delivery.from.and_then(|from| places.get(&from));
                        if let (Some(&from), true) = (from, repeats.len() < REPEATS_MAX) {
                            repeats.push((from, place));
                        }
                    }
                    continue;
                }
                SpreadEvent::First(delivery) => Some(delivery),
                // After amnesia an origin can begin the same rumor again.
                SpreadEvent::Began if !places.contains_key(id) => None,
                _ => continue,
            };
            let parent = delivery
                .and_then(|delivery| places.get(&delivery.from?))
                .copied();
            if let Some(parent) = parent {
                nodes[parent].children += 1;
            }
            places.insert(*id, nodes.len());
            nodes.push(Heard {
                id: *id,
                name: directory.label(*id),
                parent,
                at: *at,
                hop: delivery.map_or(0, |delivery| delivery.hops),
                message: delivery.map_or(0, |delivery| delivery.number),
                repeats: 0,
                children: 0,
                below: 1,
            });
        }
        for place in (0..nodes.len()).rev() {
            if let Some(parent) = nodes[place].parent {
                nodes[parent].below += nodes[place].below;
            }
        }
        let (usefulness, lost) = spread.usefulness();
        let reached = nodes.len() as u64;
        let removed = nodes.iter().filter(|node| directory.has_left(node.id));
        let messages = usefulness.new + usefulness.duplicates + lost + in_flight;
        let numbers = Numbers {
            reached,
            nodes: (directory.present() + removed.count()) as u64,
            messages,
            news: usefulness.new,
            repeats: usefulness.duplicates,
            lost,
            in_flight,
            last_hop: nodes.iter().map(|node| node.hop).max().unwrap_or(0),
            redundancy: (reached > 1).then(|| messages as f64 / (reached - 1) as f64 - 1.0),
        };
        Self {
            rumor: Some(spread.rumor),
            words: capital(&Narrator { directory }.rumor(&spread.message)),
            is_whole: spread.is_whole,
            began_at: spread.began_at,
            until: spread.last_at(),
            nodes,
            repeats,
            numbers,
        }
    }

    /// Returns the number of nodes that had heard it by an instant; they are the first in the list.
    pub(crate) fn heard_by(&self, instant: SimTime) -> usize {
        self.nodes.partition_point(|node| node.at <= instant)
    }

    /// Returns the number of nodes at each hop, from 0 on.
    pub(crate) fn by_hop(&self) -> Vec<u64> {
        let mut counts = vec![0; self.numbers.last_hop as usize + 1];
        for node in &self.nodes {
            counts[node.hop as usize] += 1;
        }
        counts
    }

    /// Returns the indexes of the nodes with the most children, the most first; of equal ones the earlier.
    pub(crate) fn most_children(&self) -> Vec<usize> {
        let mut places: Vec<usize> = (0..self.nodes.len())
            .filter(|&at| self.nodes[at].children > 0)
            .collect();
        sort::sort_by_key(&mut places, |&at| {
            std::cmp::Reverse(self.nodes[at].children)
        });
        places.truncate(FERTILE);
        places
    }

    /// Returns the layout of the whole tree or of a subtree; `None` if that has more than [`DRAWN_MAX`] nodes.
    pub(crate) fn layout(&self, root: Option<usize>) -> Option<TreeLayout> {
        let count = root.map_or(self.nodes.len(), |root| self.nodes[root].below as usize);
        if count > DRAWN_MAX {
            return None;
        }
        let mut children: Vec<Vec<usize>> = vec![Vec::new(); self.nodes.len()];
        let mut roots = Vec::new();
        for (place, node) in self.nodes.iter().enumerate() {
            match node.parent {
                Some(parent) => children[parent].push(place),
                None => roots.push(place),
            }
        }
        if let Some(root) = root {
            roots = vec![root];
        }
        let mut layout = TreeLayout::default();
        // Each node is visited twice: on the way down it gets its seat, on the way up its row.
        let mut todo: Vec<(usize, u32, Option<usize>)> = roots
            .into_iter()
            .rev()
            .map(|root| (root, 0, None))
            .collect();
        while let Some((place, depth, seat)) = todo.pop() {
            if let Some(seat) = seat {
                let is_child = |other: &&TreeSeat| other.depth == depth + 1;
                let below = &layout.seats[seat + 1..];
                let first = below.iter().find(is_child).map_or(0.0, |child| child.row);
                let last = below
                    .iter()
                    .rev()
                    .find(is_child)
                    .map_or(0.0, |child| child.row);
                layout.seats[seat].row = f64::midpoint(first, last);
                continue;
            }
            let seat = layout.seats.len();
            let row = layout.rows as f64;
            layout.seats.push(TreeSeat { place, row, depth });
            layout.depth = layout.depth.max(depth);
            if children[place].is_empty() {
                layout.rows += 1;
            } else {
                todo.push((place, depth, Some(seat)));
                todo.extend(
                    children[place]
                        .iter()
                        .rev()
                        .map(|&child| (child, depth + 1, None)),
                );
            }
        }
        Some(layout)
    }

    /// Describes the tree in words, for screen readers.
    pub(crate) fn in_words(&self) -> String {
        let Some(root) = self.nodes.first() else {
            return "No rumor has spread yet.".to_owned();
        };
        let n = self.numbers;
        let last = self.nodes.last().map_or(root, |last| last);
        let redundancy = n.redundancy.map_or(String::new(), |rmr| {
            format!(", with a relative redundancy of {rmr:.2}")
        });
        format!(
            "{}: started by {} at {}, heard by {} of {}, last by {} at {}, over at most {}, in {}{redundancy}.",
            self.words,
            root.name,
            seconds(root.at),
            n.reached,
            counted(n.nodes, "node"),
            last.name,
            seconds(last.at),
            counted(u64::from(n.last_hop), "link"),
            counted(n.messages, "message"),
        )
    }

    /// Returns the cost and the reach of the rumor in one line.
    pub(crate) fn numbers_in_words(&self) -> String {
        let n = self.numbers;
        let rmr = n
            .redundancy
            .map_or("-".to_owned(), |rmr| format!("{rmr:.2}"));
        let in_flight = match n.in_flight {
            0 => String::new(),
            n => format!(", {n} in flight"),
        };
        format!(
            "reached {} of {} · last delivery hop {} · {} so far ({} news, {}, {} lost{in_flight}) · relative redundancy {rmr}",
            n.reached,
            n.nodes,
            n.last_hop,
            counted(n.messages, "message"),
            n.news,
            counted(n.repeats, "repeat"),
            n.lost,
        )
    }

    /// Returns the tree as comma-separated values, with a header line.
    pub(crate) fn csv(&self) -> String {
        let heading = [
            "node",
            "port",
            "heard_from",
            "heard_at_us",
            "hop",
            "message",
            "repeats",
            "children",
        ];
        let rows = self.nodes.iter().map(|node| {
            let from = node.parent.map_or("", |parent| &*self.nodes[parent].name);
            [
                node.name.to_string(),
                node.id.port().unwrap_or_default().to_string(),
                from.to_owned(),
                node.at.as_micros().to_string(),
                node.hop.to_string(),
                node.message.to_string(),
                node.repeats.to_string(),
                node.children.to_string(),
            ]
        });
        csv::table(&heading, rows)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::spread::tests::run_with;
    use crate::base::time::Span;
    use crate::test_support::rooms::Room;
    use crate::test_support::{at, cases, latest_spread, played, rumors};

    fn tree(lines: &[&str], until: Span) -> Tree {
        let run = run_with(1, lines, SimTime::ZERO + until);
        Tree::in_run(&latest_spread(&run), &run)
    }

    const SEND: &str = r#"at 1s send 8001 {"uuid":"x","address":"10.0.0.1","port":"80","version":1,"ttl":9,"payload":"Dune"}"#;

    fn room<'a>(topology: &'a str, new: &'a str) -> Vec<&'a str> {
        vec!["set gossip off", "set peers 0", topology, new, SEND]
    }

    fn told(tree: &Tree) -> Vec<(u32, Option<u32>, u32, u32)> {
        let told = |node: &Heard| {
            let parent = node.parent.map(|parent| tree.nodes[parent].id.0 - 8_000);
            (node.id.0 - 8_000, parent, node.hop, node.repeats)
        };
        tree.nodes.iter().map(told).collect()
    }

    #[test]
    fn a_nodes_parent_is_the_sender_of_its_first_copy() {
        let tree = tree(&room("set topology ring", "new 6"), Span::from_secs(3));
        assert_eq!(
            told(&tree),
            [
                (1, None, 0, 0),
                (2, Some(1), 1, 0),
                (6, Some(1), 1, 0),
                (3, Some(2), 2, 0),
                (5, Some(6), 2, 1),
                (4, Some(3), 3, 1)
            ]
        );
        assert_eq!(tree.nodes[0].below, 6);
        assert_eq!(tree.repeats, [(4, 5), (5, 4)]);
        // Seven messages told five others, two of them twice.
        let n = tree.numbers;
        assert_eq!(
            (n.reached, n.messages, n.repeats, n.lost, n.last_hop),
            (6, 7, 2, 0, 3)
        );
    }

    #[test]
    fn redundancy_counts_the_messages_beyond_one_per_node() {
        let tree_of = |topology, new| tree(&room(topology, new), Span::from_secs(5)).numbers;
        let line = tree_of("set topology line", "new 8");
        assert_eq!((line.messages, line.redundancy), (7, Some(0.0)));
        let complete = tree_of("set topology complete", "new 25");
        assert_eq!((complete.messages, complete.redundancy), (576, Some(23.0)));
        let alone = tree_of("set topology line", "new 1");
        assert_eq!(
            (alone.messages, alone.reached, alone.redundancy),
            (0, 1, None)
        );
    }

    #[test]
    fn messages_in_flight_and_lost_ones_count_as_sent() {
        let mut lines = room("set topology star", "new 5");
        let early = tree(&lines, Span::from_millis(1_050)).numbers;
        assert_eq!((early.reached, early.messages), (1, 4));
        lines.insert(4, "loss 100% 8001 -> 8003");
        let lossy = tree(&lines, Span::from_secs(3)).numbers;
        assert_eq!(
            (lossy.reached, lossy.messages, lossy.lost, lossy.redundancy),
            (4, 4, 1, Some(4.0 / 3.0 - 1.0))
        );
    }

    #[test]
    fn the_numbers_add_up_and_never_exceed_the_number_of_nodes() {
        let mut lines = room("set topology ring", "new 6");
        let said = |lines: &[&str], until| tree(lines, until).numbers_in_words();
        assert_eq!(
            said(&lines, Span::from_millis(1_150)),
            "reached 3 of 6 · last delivery hop 1 · 4 messages so far (2 news, 0 repeats, 0 lost, 2 in flight) · relative redundancy 1.00"
        );
        // Nodes that heard it and died still count.
        lines.push("at 2s kill 8002");
        assert_eq!(
            said(&lines, Span::from_secs(3)),
            "reached 6 of 6 · last delivery hop 3 · 7 messages so far (5 news, 2 repeats, 0 lost) · relative redundancy 0.40"
        );
        assert!(
            tree(&lines, Span::from_secs(3))
                .in_words()
                .contains(", heard by 6 of 6 nodes, last by ")
        );
    }

    #[test]
    fn an_origin_that_begins_its_rumor_again_is_listed_once() {
        let run = played(
            "set gossip off; protocol mail over everyone; new ada; new 4
             loss 100% ada -> 8005; book ada \"Emma\"; gossip ada; run 2s; kill ada; restart ada amnesia
             loss 0% ada -> 8005; book ada \"Emma\"; gossip ada; run 2s",
        );
        let spread = latest_spread(&run);
        let beginnings = spread
            .happened
            .iter()
            .filter(|(.., event)| *event == SpreadEvent::Began);
        assert_eq!(beginnings.count(), 2);

        let tree = Tree::of(&spread, run.directory(), 0);
        assert_eq!((tree.numbers.reached, tree.numbers.nodes), (5, 5));
        assert_eq!((tree.nodes[0].children, tree.nodes[0].below), (4, 5));
    }

    #[test]
    fn a_book_that_an_introducer_hands_over_begins_with_the_introducer() {
        let lines = ["set gossip off", "new ada:8001", "new eve:8002 join ada"];
        let run = run_with(1, &lines, at(2_000));
        let rumors = rumors(&run);
        let of_ada = rumors
            .with_news()
            .find(|(_, heading)| heading.message.origin == NodeId(8_001));
        let (rumor, heading) = of_ada.expect("eve has heard ada's book");
        let spread = Spread::of(rumor, heading, run.journal()).expect("its copy");
        assert!(!spread.is_whole);

        let tree = Tree::in_run(&spread, &run);
        assert_eq!(told(&tree), [(1, None, 0, 0), (2, Some(1), 1, 0)]);
        assert!(tree.is_whole);
    }

    #[test]
    fn a_removed_node_counts_only_if_it_heard_the_rumor() {
        let mut lines = room("set topology ring", "new 6");
        lines.insert(4, "new tod");
        lines.insert(5, "remove 8006,tod");
        lines.push("at 2s remove 8002");
        let numbers = tree(&lines, Span::from_secs(3)).numbers;
        assert_eq!((numbers.reached, numbers.nodes), (5, 5));
    }

    #[test]
    fn in_generated_rooms_a_tree_lists_each_node_that_heard_once() {
        for seed in 0..cases(26, 234) {
            let Room { run, lines, .. } = Room::of(seed);
            for (rumor, heading) in rumors(&run).with_news().take(5) {
                let Some(spread) = Spread::of(rumor, heading, run.journal()) else {
                    continue;
                };
                let tree = Tree::of(&spread, run.directory(), 0);
                assert_eq!(tree.nodes.len(), spread.reached(), "{lines}");

                let removed = tree
                    .nodes
                    .iter()
                    .filter(|node| run.members().get(node.id).is_none());
                let nodes = run.members().len() + removed.count();
                assert_eq!(tree.numbers.nodes, nodes as u64, "{lines}");
            }
        }
    }

    fn seats(layout: &TreeLayout, tree: &Tree) -> Vec<(u32, f64, u32)> {
        let seat = |seat: &TreeSeat| (tree.nodes[seat.place].id.0 - 8_000, seat.row, seat.depth);
        layout.seats.iter().map(seat).collect()
    }

    #[test]
    fn every_leaf_has_a_row_and_a_parent_is_centred_on_its_children() {
        let tree = tree(&room("set topology tree", "new 8"), Span::from_secs(3));
        let layout = tree.layout(None).expect("it is small");
        assert_eq!(
            seats(&layout, &tree),
            [
                (1, 1.5, 0),
                (2, 0.5, 1),
                (4, 0.0, 2),
                (8, 0.0, 3),
                (5, 1.0, 2),
                (3, 2.5, 1),
                (6, 2.0, 2),
                (7, 3.0, 2)
            ]
        );
        assert_eq!((layout.rows, layout.depth), (4, 3));
        let place = tree.nodes.iter().position(|node| node.id.0 == 8_003);
        let part = tree.layout(place).expect("it is small");
        assert_eq!(seats(&part, &tree), [(3, 0.5, 0), (6, 0.0, 1), (7, 1.0, 1)]);
        assert_eq!(Tree::default().layout(None), Some(TreeLayout::default()));
    }

    #[test]
    fn many_nodes_are_counted_and_not_drawn() {
        let tree = tree(&room("set topology star", "new 500"), Span::from_secs(3));
        assert_eq!(tree.layout(None), None);
        let counts = tree.by_hop();
        assert_eq!(counts.iter().sum::<u64>(), 500);
        assert_eq!(counts.last(), Some(&499));
        let fertile = tree.most_children();
        assert_eq!(fertile.len(), 1);
        assert_eq!(tree.nodes[fertile[0]].children, 499);
    }

    #[test]
    fn the_tree_has_words_and_values() {
        let mut lines = room("new ada:8001", "new tod:8002");
        lines.insert(4, "link ada 8002");
        let tree = tree(&lines, Span::from_secs(3));
        assert_eq!(
            tree.in_words(),
            "10.0.0.1:80's favourite, Dune (version 1): started by ada at 1.000 s, heard by 2 of 2 nodes, last by tod \
             at 1.100 s, over at most 1 link, in 1 message, with a relative redundancy of 0.00."
        );
        assert_eq!(
            tree.csv(),
            "node,port,heard_from,heard_at_us,hop,message,repeats,children\nada,8001,,1000000,0,0,0,1\ntod,8002,ada,1100000,1,2,0,0\n"
        );
        assert_eq!(Tree::default().in_words(), "No rumor has spread yet.");
    }

    #[test]
    fn a_tree_says_that_its_book_has_been_replaced() {
        let lines = [
            "set gossip off",
            "new ada book Dune",
            "new tod",
            "link ada tod",
            "gossip ada",
            "at 2s book ada Emma",
        ];
        let words = |lines| tree(lines, Span::from_secs(3)).words;

        assert_eq!(words(&lines[..5]), "Ada's favourite, Dune (version 1)");
        assert_eq!(
            words(&lines),
            "Ada's favourite, Dune (version 1), later replaced by Emma"
        );
    }
}
