//! A comparison of Watercooler's HyParView and Plumtree with the state machines of `iroh-gossip` 0.101. Both run the
//! same joins, news, crashes and partition over links with the same latency.
//!
//! One difference is known: active views are full here, but a tenth smaller in iroh-gossip. There, a node accepts a
//! neighbour by a request in return. The node that sends the last request never gets an answer, but its pending request
//! still takes a place in the view. So the first news crosses fewer links, and after a partition some views have a free
//! place for a node of the other side.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::{Duration, Instant};

use iroh_gossip::proto::Scope;
use iroh_gossip::proto::state::MessageKind;
use iroh_gossip::proto::topic::{Command, Config, Event, InEvent, OutEvent, State};
use rayon::prelude::*;
use watercooler::internal::{hops_of_newest, spare_count};
use watercooler::{NodeId, Purpose, Seed, Status, Stream};

use crate::Draws;

const SEEDS: u64 = 4;
const NODES: u32 = 64;
const ACTIVE: usize = 5;
const PASSIVE: usize = 30;

/// The latency of a link.
const LATENCY: Duration = Duration::from_millis(20);
/// The interval between two shuffles of a node.
const ROUND: Duration = Duration::from_secs(1);
/// The time that a node waits for announced news before it requests it.
const WAIT: Duration = Duration::from_millis(500);

/// The result of a broadcast.
#[derive(Clone, Copy, Debug)]
struct Broadcast {
    /// The number of messages with the payload.
    payloads: u32,
    /// The number of nodes that have the news, including its origin.
    reached: u32,
    /// The last delivery hop.
    ldh: u32,
}

impl Broadcast {
    /// Returns the relative message redundancy.
    fn rmr(self) -> f64 {
        f64::from(self.payloads) / f64::from(self.reached - 1) - 1.0
    }
}

/// The active view and the size of the passive view of each node.
type Views = BTreeMap<u32, (Vec<u32>, usize)>;

/// A cluster of nodes, numbered from 0, that initially do not know each other.
trait Room {
    fn join(&mut self, node: u32, through: u32);
    fn pass(&mut self, time: Duration);
    fn news(&mut self, origin: u32);
    /// Returns the result of the last broadcast.
    fn result(&self) -> Broadcast;
    fn kill(&mut self, node: u32);
    /// Separates the nodes with even numbers from those with odd numbers.
    fn split(&mut self);
    fn heal(&mut self);
    /// Returns the views of all nodes that are up.
    fn views(&self) -> Views;
}

// -- ours --

struct Ours {
    room: watercooler::Room,
    origin: u32,
    /// The number of messages with payloads before the last broadcast.
    before: u64,
}

fn port(node: u32) -> u32 {
    8001 + node
}

impl Ours {
    fn new(seed: u64) -> Self {
        let mut ours = Self {
            room: watercooler::Room::new(seed),
            origin: 0,
            before: 0,
        };
        // Nodes start without news and without peers.
        ours.give(&format!("latency {}ms", LATENCY.as_millis()));
        ours.give("set repick off");
        ours.give("set gossip off");
        ours.give("set topology er 0%");
        ours.give(&format!(
            "protocol plumtree wait {} threshold 7 over hyparview active {ACTIVE} passive {PASSIVE}",
            WAIT.as_millis()
        ));
        ours.give(&format!("new {NODES}"));
        ours.give(&format!("set gossip {}s", ROUND.as_secs()));
        ours
    }

    fn give(&mut self, line: &str) {
        self.room.tell(line).expect(line);
    }

    fn payloads(&self) -> u64 {
        let summary = self.room.summary();
        summary.sent - summary.control
    }

    /// Returns the index and the name of each running node.
    fn up(&self) -> impl Iterator<Item = (u32, &str)> {
        let all = (0..).zip(self.room.names());
        all.filter(|(_, name)| self.room.status(name) == Some(Status::Up))
    }
}

impl Room for Ours {
    fn join(&mut self, node: u32, through: u32) {
        self.give(&format!("join {} {}", port(node), port(through)));
    }

    fn pass(&mut self, time: Duration) {
        self.give(&format!("run {}us", time.as_micros()));
    }

    fn news(&mut self, origin: u32) {
        self.before = self.payloads();
        self.origin = origin;
        self.give(&format!("book {} \"Volume {}\"", port(origin), self.before));
    }

    fn result(&self) -> Broadcast {
        let origin = NodeId(port(self.origin));
        let hops_at = |(node, _)| hops_of_newest(&self.room, NodeId(port(node)), origin);
        let hops: Vec<u32> = self.up().filter_map(hops_at).collect();
        Broadcast {
            payloads: (self.payloads() - self.before) as u32,
            reached: hops.len() as u32 + 1,
            ldh: hops.into_iter().max().unwrap_or(0),
        }
    }

    fn kill(&mut self, node: u32) {
        self.give(&format!("kill {}", port(node)));
    }

    fn split(&mut self) {
        let half = |first: u32| {
            let ports = (first..NODES).step_by(2).map(|node| port(node).to_string());
            ports.collect::<Vec<_>>().join(",")
        };
        self.give(&format!("partition {} | {}", half(0), half(1)));
    }

    fn heal(&mut self) {
        self.give("heal");
    }

    fn views(&self) -> Views {
        let views = self.up().map(|(node, name)| {
            let active = self.room.peers(name).iter().map(|peer| peer.0 - port(0));
            let passive = spare_count(&self.room, NodeId(port(node)));
            (node, (active.collect(), passive))
        });
        views.collect()
    }
}

// -- theirs --

/// A node of iroh-gossip.
type Machine = State<u32, Draws>;

/// A cluster of iroh-gossip's nodes with a minimal network: links of equal latency, connections that can break, and a clock.
struct Theirs {
    began: Instant,
    now: Duration,
    /// The nodes; `None` if dead.
    nodes: Vec<Option<Machine>>,
    /// Future events with their node, by time and, at equal times, by number.
    due: BTreeMap<(Duration, u64), (u32, InEvent<u32>)>,
    /// The number of events so far.
    events: u64,
    /// Connected pairs, each in both directions.
    connections: BTreeSet<(u32, u32)>,
    is_split: bool,
    payloads: u32,
    heard: BTreeSet<u32>,
}

impl Theirs {
    fn new(seed: u64) -> Self {
        let mut config = Config::default();
        // Their defaults already match ours for the walks of 6 and 3 steps, the shuffles of 3 and 4 nodes, and the threshold of 7.
        config.membership.active_view_capacity = ACTIVE;
        config.membership.passive_view_capacity = PASSIVE;
        config.membership.shuffle_interval = ROUND;
        config.broadcast.graft_timeout_1 = WAIT;
        config.broadcast.graft_timeout_2 = WAIT / 2;
        config.broadcast.dispatch_timeout = WAIT / 2;
        let node = |id: u32| {
            let from = Stream::new(Seed(seed), Purpose::Choice, id.into());
            let draws = Draws::of(from);
            Some(State::with_rng(id, None, config.clone(), draws))
        };
        #[expect(
            clippy::disallowed_methods,
            reason = "iroh-gossip needs an Instant, and this is the only way to get one; simulated times are added to it"
        )]
        let began = Instant::now();
        Self {
            began,
            now: Duration::ZERO,
            nodes: (0..NODES).map(node).collect(),
            due: BTreeMap::new(),
            events: 0,
            connections: BTreeSet::new(),
            is_split: false,
            payloads: 0,
            heard: BTreeSet::new(),
        }
    }

    fn up(&self) -> impl Iterator<Item = (u32, &Machine)> {
        let all = (0..).zip(&self.nodes);
        all.filter_map(|(node, state)| Some((node, state.as_ref()?)))
    }

    fn schedule(&mut self, time: Duration, node: u32, event: InEvent<u32>) {
        self.events += 1;
        let when = (self.now + time, self.events);
        self.due.insert(when, (node, event));
    }

    fn can_reach(&self, one: u32, other: u32) -> bool {
        self.nodes[other as usize].is_some() && !(self.is_split && one % 2 != other % 2)
    }

    fn handle(&mut self, node: u32, event: InEvent<u32>) {
        if let InEvent::RecvMessage(from, _) = event {
            if !self.can_reach(from, node) {
                // As here, the sender notices that the receiver is out of reach after a round trip.
                return self.schedule(LATENCY, from, InEvent::PeerDisconnected(node));
            }
            self.connections.extend([(from, node), (node, from)]);
        }
        let now = self.began + self.now;
        let Some(state) = &mut self.nodes[node as usize] else {
            return;
        };
        let out: Vec<_> = state.handle(event, now.into()).collect();
        for event in out {
            match event {
                OutEvent::SendMessage(to, message) => {
                    self.payloads += u32::from(matches!(message.kind(), MessageKind::Data));
                    self.schedule(LATENCY, to, InEvent::RecvMessage(node, message));
                }
                OutEvent::ScheduleTimer(time, timer) => {
                    self.schedule(time, node, InEvent::TimerExpired(timer));
                }
                OutEvent::DisconnectPeer(other) => {
                    if self.connections.remove(&(node, other)) {
                        self.connections.remove(&(other, node));
                        self.schedule(LATENCY, other, InEvent::PeerDisconnected(node));
                    }
                }
                OutEvent::EmitEvent(Event::Received(_)) => {
                    self.heard.insert(node);
                }
                OutEvent::EmitEvent(_) | OutEvent::PeerData(..) => {}
            }
        }
    }

    /// Breaks the connections between nodes that can no longer reach each other.
    fn disconnect(&mut self) {
        let all = std::mem::take(&mut self.connections);
        for (one, other) in all {
            if self.can_reach(one, other) && self.can_reach(other, one) {
                self.connections.insert((one, other));
            } else {
                self.schedule(LATENCY, one, InEvent::PeerDisconnected(other));
            }
        }
    }
}

/// Returns one of a node's lists. They are private, so this parses the node's debug output.
fn listed(state: &Machine, name: &str) -> Vec<u32> {
    let printed = format!("{state:?}");
    let (_, rest) = printed
        .split_once(&format!(" {name}: "))
        .expect("a list of this name");
    let rest = rest.trim_start_matches("IndexSet { inner: ");
    let (all, _) = rest
        .trim_start_matches('{')
        .split_once('}')
        .expect("the end of the list");
    let all = all.split(", ").filter(|id| !id.is_empty());
    all.map(|id| id.parse().expect("a node's number")).collect()
}

impl Room for Theirs {
    fn join(&mut self, node: u32, through: u32) {
        self.handle(node, InEvent::Command(Command::Join(vec![through])));
    }

    fn pass(&mut self, time: Duration) {
        let end = self.now + time;
        while let Some(next) = self.due.first_entry().filter(|next| next.key().0 <= end) {
            let ((at, _), (node, event)) = next.remove_entry();
            self.now = at;
            self.handle(node, event);
        }
        self.now = end;
    }

    fn news(&mut self, origin: u32) {
        self.payloads = 0;
        self.heard = BTreeSet::from([origin]);
        let up = self.nodes.iter_mut().flatten();
        up.for_each(State::reset_stats);
        // Messages are identified by their content, so each has to be different.
        let news = self.events.to_le_bytes().to_vec();
        let news = Command::Broadcast(news.into(), Scope::Swarm);
        self.handle(origin, InEvent::Command(news));
    }

    fn result(&self) -> Broadcast {
        let hops = self
            .up()
            .map(|(_, state)| state.gossip_stats().max_last_delivery_hop);
        Broadcast {
            payloads: self.payloads,
            reached: self.heard.len() as u32,
            // iroh-gossip counts the first hop as 0.
            ldh: u32::from(hops.max().unwrap_or(0)) + 1,
        }
    }

    fn kill(&mut self, node: u32) {
        self.nodes[node as usize] = None;
        self.disconnect();
    }

    fn split(&mut self) {
        self.is_split = true;
        self.disconnect();
    }

    fn heal(&mut self) {
        self.is_split = false;
    }

    fn views(&self) -> Views {
        let views = self.up().map(|(node, state)| {
            let passive = listed(state, "passive_view").len();
            (node, (listed(state, "active_view"), passive))
        });
        views.collect()
    }
}

// -- the comparison --

/// The compared figures, each with the maximum difference between the two means.
const FIGURES: [(&str, f64); 10] = [
    ("active view", 0.6),
    ("passive view", 1.0),
    ("RMR of the first news", 0.6),
    ("LDH of the first news", 0.7),
    ("RMR of later news", 0.0),
    ("LDH of later news", 0.7),
    // Plumtree announces no old news to a new peer, so a survivor that has lost all its peers may miss it.
    ("share of the survivors that news reaches at once", 0.01),
    ("active view of the survivors", 0.8),
    ("RMR after the tree is repaired", 0.0),
    ("LDH after the tree is repaired", 1.5),
];

/// Lets each node join through a random earlier one, and waits until the views are filled.
fn join_all(room: &mut dyn Room, draws: Stream) {
    for node in 1..NODES {
        room.join(node, draws.draw(node.into()).below(node));
        room.pass(ROUND / 10);
    }
    room.pass(ROUND * 15);
}

/// Broadcasts news from the first node and returns the result.
fn broadcast(room: &mut dyn Room) -> Broadcast {
    room.news(0);
    room.pass(ROUND * 3);
    room.result()
}

/// Returns the mean sizes of the active and the passive views.
fn sizes(views: &Views) -> [f64; 2] {
    let active: usize = views.values().map(|(active, _)| active.len()).sum();
    let passive: usize = views.values().map(|(_, passive)| passive).sum();
    [active, passive].map(|all| all as f64 / views.len() as f64)
}

/// Returns the number of nodes that can be reached from the first one, and the distance of the farthest.
fn reachable(views: &Views) -> (usize, u32) {
    let mut found = BTreeSet::from([0]);
    let mut next = VecDeque::from([(0, 0)]);
    let mut farthest = 0;
    while let Some((node, away)) = next.pop_front() {
        farthest = away;
        let (active, _) = &views[&node];
        next.extend(
            active
                .iter()
                .filter(|peer| found.insert(**peer))
                .map(|peer| (*peer, away + 1)),
        );
    }
    (found.len(), farthest)
}

/// Checks the invariants of stable views: sizes within the limits, and symmetric active views.
fn check(views: &Views, whose: &str) {
    for (node, (active, passive)) in views {
        assert!(
            active.len() <= ACTIVE && *passive <= PASSIVE,
            "{whose}: the views of {node} are too large"
        );
        for peer in active {
            let is_mutual = views
                .get(peer)
                .is_some_and(|(theirs, _)| theirs.contains(node));
            assert!(
                peer != node && is_mutual,
                "{whose}: {node} has {peer} in its active view, but not the other way round"
            );
        }
    }
}

/// Runs a cluster through all events and returns its figures.
fn figures(seed: u64, whose: &str, room: &mut dyn Room) -> [f64; FIGURES.len()] {
    let draws = Stream::new(Seed(seed), Purpose::Choice, u64::MAX);
    let whose = format!("{whose}, seed {seed}");

    join_all(room, draws);
    let views = room.views();
    check(&views, &whose);
    let [active, passive] = sizes(&views);
    let links: usize = views.values().map(|(active, _)| active.len()).sum();
    let first = broadcast(room);
    // The first news is flooded: each node forwards it to all peers except the sender, and it takes the shortest paths.
    assert_eq!(reachable(&views), (NODES as usize, first.ldh), "{whose}");
    assert_eq!(
        (first.payloads, first.reached),
        (links as u32 - (NODES - 1), NODES),
        "{whose}"
    );
    broadcast(room);
    let later = broadcast(room);

    let dying = draws.inner(1).shuffled(0, (1..NODES).collect());
    let (dying, _) = dying.split_at(NODES as usize / 3);
    dying.iter().for_each(|node| room.kill(*node));
    let survivors = f64::from(NODES) - dying.len() as f64;
    room.news(0);
    room.pass(ROUND * 10);
    let at_once = room.result();
    let views = room.views();
    check(&views, &whose);
    // New links are eager until they have carried news, and grafts make others eager, so two broadcasts precede the measurement.
    broadcast(room);
    broadcast(room);
    let repaired = broadcast(room);

    [
        active,
        passive,
        first.rmr(),
        first.ldh.into(),
        later.rmr(),
        later.ldh.into(),
        f64::from(at_once.reached) / survivors,
        sizes(&views)[0],
        repaired.rmr(),
        repaired.ldh.into(),
    ]
}

fn mean_of<R: Room>(whose: &str, new: fn(u64) -> R) -> [f64; FIGURES.len()] {
    let all = (0..SEEDS).into_par_iter();
    let all: Vec<_> = all
        .map(|seed| figures(seed, whose, &mut new(seed)))
        .collect();
    std::array::from_fn(|place| all.iter().map(|one| one[place]).sum::<f64>() / SEEDS as f64)
}

#[test]
fn our_figures_match_those_of_iroh_gossip() {
    let ours = mean_of("ours", Ours::new);
    let theirs = mean_of("theirs", Theirs::new);
    let mut far = Vec::new();
    for ((name, most), (ours, theirs)) in FIGURES.into_iter().zip(ours.into_iter().zip(theirs)) {
        let line = format!("{name}: ours {ours:.3}, theirs {theirs:.3}");
        println!("{line}");
        if (ours - theirs).abs() > most {
            far.push(line);
        }
    }
    assert!(far.is_empty(), "{far:#?}");
}

/// Broadcasts from all nodes in turn, with a few broadcasts in flight at any time; returns the number of payloads sent
/// for each that was needed.
fn redundancy_when_all_talk(room: &mut dyn Room, seed: u64) -> f64 {
    join_all(room, Stream::new(Seed(seed), Purpose::Choice, u64::MAX));
    let mut payloads = 0;
    let mut needed = 0;
    for nth in 0..NODES * 10 {
        room.news(nth % NODES);
        room.pass(ROUND / NODES);
        // Skips the first two broadcasts of each node, whose flood builds the tree.
        if nth >= NODES * 2 {
            payloads += room.result().payloads;
            needed += NODES - 1;
        }
    }
    f64::from(payloads) / f64::from(needed)
}

#[test]
fn redundancy_with_many_senders_is_no_higher_than_in_iroh_gossip() {
    let all = (0..SEEDS).into_par_iter().map(|seed| {
        let ours = redundancy_when_all_talk(&mut Ours::new(seed), seed);
        let theirs = redundancy_when_all_talk(&mut Theirs::new(seed), seed);
        [ours, theirs]
    });
    for [ours, theirs] in all.collect::<Vec<_>>() {
        println!("ours {ours:.3}, theirs {theirs:.3}");
        assert!((1.0..2.0).contains(&ours), "{ours:.3}");
        assert!(ours < theirs + 0.1, "ours {ours:.3}, theirs {theirs:.3}");
    }
}

/// Verifies why iroh-gossip's views are not full. If a later version fails this test, the tolerances in `FIGURES` can be reduced.
#[test]
fn a_pending_request_takes_each_free_place_in_the_views_of_iroh_gossip() {
    let mut room = Theirs::new(0);
    join_all(&mut room, Stream::new(Seed(0), Purpose::Choice, u64::MAX));
    let mut lacking = 0;
    for (node, state) in room.up() {
        let active = listed(state, "active_view").len();
        let asked = listed(state, "pending_neighbor_requests").len();
        lacking += ACTIVE - active;
        assert!(
            active + asked >= ACTIVE,
            "{node} has {active} neighbours and {asked} pending requests"
        );
    }
    assert!(lacking > 0, "all views are full");
}

/// HyParView does not guarantee to merge the sides of a partition: nodes that found new neighbours on their own side
/// have no place for others.
#[test]
fn news_stays_on_its_side_of_a_partition_and_later_reaches_all_nodes_linked_by_views() {
    (0..SEEDS).into_par_iter().for_each(|seed| {
        let rooms: [(_, Box<dyn Room>); 2] = [
            ("ours", Box::new(Ours::new(seed))),
            ("theirs", Box::new(Theirs::new(seed))),
        ];
        for (whose, mut room) in rooms {
            join_all(
                &mut *room,
                Stream::new(Seed(seed), Purpose::Choice, u64::MAX),
            );
            room.split();
            room.pass(ROUND * 10);
            let reached = broadcast(&mut *room).reached;
            assert_eq!(reached, NODES / 2, "{whose}, seed {seed}, split");
            room.heal();
            room.pass(ROUND * 10);
            let (all, _) = reachable(&room.views());
            let reached = broadcast(&mut *room).reached;
            assert_eq!(reached, all as u32, "{whose}, seed {seed}, healed");
        }
    });
}
