//! A comparison of Watercooler's SWIM, and of the news that rides on it, with the crate foca: same network, parameters and faults.
//!
//! `--nocapture` prints the means over several runs, and `docs/validation.md` lists them.
//! Comments beside the assertions explain the differences; `src/protocol/swim.rs` has a summary.

use std::cell::Cell;
use std::convert::Infallible;
use std::num::{NonZeroU8, NonZeroUsize};
use std::rc::Rc;
use std::time::Duration;

use foca::{
    AccumulatingRuntime, BroadcastHandler, Config, Foca, Identity, Member, PeriodicParams,
    PostcardCodec, State, Timer,
};
use rayon::prelude::*;
use serde::{Deserialize, Serialize};
use watercooler::arguments::{Latency, Ratio};
use watercooler::internal::{Belief, Wire, WireEvent, belief, times_log10};
use watercooler::{NodeId, Purpose, Seed, Simulation, Span, Stream};

use crate::Draws;

// Parameters of both. The time for an ack and the number of transmissions are those that Watercooler uses for 10 to 99 nodes.
const PERIOD: Span = Span::from_secs(1);
const ACK_WITHIN: Duration = Duration::from_millis(500);
const HELPERS: usize = 3;
const TRANSMISSIONS_MAX: u8 = 8;
/// The suspicion timeout in periods, before multiplication by the decimal logarithm of the number of nodes.
const SUSPICION: u64 = 4;
const LATENCY: Latency = Latency::Uniform {
    min: Span::from_millis(5),
    max: Span::from_millis(50),
};
/// The number of periods between two attempts to reach a dead node.
const RETRY: u64 = 5;

const NODES: usize = 32;
/// The interval between two observations of the nodes' beliefs.
const LOOK: Span = Span::from_millis(100);

#[derive(Clone, Copy, Debug)]
enum Swim {
    Plain,
    Lifeguard,
    Foca,
}

#[derive(Clone, Copy, Debug)]
enum Fault {
    Kill(usize),
    Freeze(usize),
    Thaw(usize),
    /// Takes 400 ms to process a message, so that it handles less than half of its messages in time.
    Slow(usize),
    /// A partition into two halves.
    Split,
    Heal,
    /// A number of new nodes, which all join through the first node at the same time.
    Join(usize),
    /// The percentage of messages that are lost from now on.
    Loss(u32),
}

/// A cluster with a failure detector. Nodes are identified by their index.
trait Room {
    fn size(&self) -> usize;
    fn pass(&mut self, span: Span);
    fn inject(&mut self, fault: Fault);
    /// Returns a node's beliefs about all nodes, in order.
    fn beliefs(&self, of: usize) -> Vec<Option<Belief>>;
    /// Gives the first node news that rides on the probes.
    fn publish(&mut self);
    /// Returns the number of nodes that have that news.
    fn holders(&self) -> usize;
}

/// Returns a stable cluster in which every node knows every other.
fn room(swim: Swim, size: usize, retry: u64, seed: u64) -> Box<dyn Room> {
    let mut room: Box<dyn Room> = match swim {
        Swim::Plain => Box::new(Ours::new("mail", "plain", size, retry, seed)),
        Swim::Lifeguard => Box::new(Ours::new("mail", "lifeguard", size, retry, seed)),
        Swim::Foca => Box::new(Theirs::new(size, retry, seed)),
    };
    // Each seed stops at another phase of the period.
    room.pass(Span::from_millis(20_000 + seed * 137 % 1_000));
    room
}

fn port(place: usize) -> NodeId {
    NodeId(8001 + u32::try_from(place).expect("rooms are small"))
}

fn place(port: NodeId) -> usize {
    port.0 as usize - 8001
}

fn halves(size: usize) -> [Vec<NodeId>; 2] {
    let half = |places: std::ops::Range<usize>| places.map(port).collect();
    [half(0..size / 2), half(size / 2..size)]
}

// -- ours --

struct Ours(Simulation);

impl Ours {
    fn new(news: &str, health: &str, size: usize, retry: u64, seed: u64) -> Self {
        let mut room = Self(Simulation::new(Seed(seed)));
        room.give(&format!("latency {LATENCY}"));
        room.give(&format!("set gossip {PERIOD}"));
        room.give("set topology complete");
        room.give(&format!(
            "protocol {news} over swim helpers {HELPERS} suspicion {SUSPICION} {health} retry {retry}"
        ));
        room.give(&format!("new {size}"));
        room
    }

    fn give(&mut self, line: &str) {
        crate::give(&mut self.0, line);
    }
}

impl Room for Ours {
    fn size(&self) -> usize {
        self.0.summary().nodes
    }

    fn pass(&mut self, span: Span) {
        self.0.run_until(self.0.now() + span, u64::MAX);
    }

    fn inject(&mut self, fault: Fault) {
        match fault {
            Fault::Kill(one) => self.give(&format!("kill {}", port(one).0)),
            Fault::Freeze(one) => self.give(&format!("freeze {}", port(one).0)),
            Fault::Thaw(one) => self.give(&format!("thaw {}", port(one).0)),
            Fault::Slow(one) => self.give(&format!("slow {} 400ms", port(one).0)),
            Fault::Split => {
                let list = |half: Vec<NodeId>| {
                    let ports = half.iter().map(|port| port.0.to_string());
                    ports.collect::<Vec<_>>().join(",")
                };
                let [one, other] = halves(self.size()).map(list);
                self.give(&format!("partition {one} | {other}"));
            }
            Fault::Heal => self.give("heal"),
            Fault::Join(count) => {
                for nth in 0..count {
                    self.give(&format!("new newcomer{nth} join {}", port(0).0));
                }
            }
            Fault::Loss(percent) => self.give(&format!("loss {percent}%")),
        }
    }

    fn publish(&mut self) {
        self.give(&format!("book {} \"News\"", port(0).0));
    }

    fn holders(&self) -> usize {
        self.0.coverage().holders(port(0)) as usize
    }

    fn beliefs(&self, of: usize) -> Vec<Option<Belief>> {
        let of_node = |about| belief(&self.0, port(of), port(about));
        (0..self.size()).map(of_node).collect()
    }
}

// -- theirs --

/// A node's identity in foca. A node that was declared dead returns with a new one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Name {
    place: usize,
    generation: u32,
}

impl Name {
    fn first(place: usize) -> Self {
        Self {
            place,
            generation: 0,
        }
    }
}

impl Identity for Name {
    type Addr = usize;

    fn renew(&self) -> Option<Self> {
        let generation = self.generation + 1;
        Some(Self {
            generation,
            ..*self
        })
    }

    fn addr(&self) -> usize {
        self.place
    }

    fn win_addr_conflict(&self, other: &Self) -> bool {
        self.generation > other.generation
    }
}

/// A node's handler of foca's custom broadcasts. A run has one of them, which a node passes on when it first gets it.
struct Inbox {
    has_news: bool,
    /// The number of nodes that have it.
    holders: Rc<Cell<usize>>,
}

impl BroadcastHandler<Name> for Inbox {
    type Key = &'static [u8];
    type Error = Infallible;

    fn receive_item(
        &mut self,
        _: &[u8],
        _: Option<&Name>,
    ) -> Result<Option<Self::Key>, Infallible> {
        let is_new = !std::mem::replace(&mut self.has_news, true);
        self.holders.update(|holders| holders + usize::from(is_new));
        Ok(is_new.then_some(NEWS))
    }
}

const NEWS: &[u8] = b"News";

type Node = Foca<Name, PostcardCodec, Draws, Inbox>;

struct Theirs {
    seed: Seed,
    config: Config,
    /// The simulated network. Its timers carry foca's timers; `None` starts a node.
    network: Wire<Option<Timer<Name>>>,
    nodes: Vec<Node>,
    holders: Rc<Cell<usize>>,
}

impl Theirs {
    fn new(size: usize, retry: u64, seed: u64) -> Self {
        let seed = Seed(seed);
        let period = Duration::from_micros(PERIOD.as_micros());
        let count = |count: usize| NonZeroUsize::new(count).expect("more than none");
        let suspicion = Span::from_micros(PERIOD.as_micros() * SUSPICION);
        let suspicion = times_log10(suspicion, size as u64).as_micros();
        let tries = PeriodicParams {
            frequency: period * u32::try_from(retry).expect("a few periods"),
            num_members: count(1),
        };
        let config = Config {
            probe_period: period,
            probe_rtt: ACK_WITHIN,
            num_indirect_probes: count(HELPERS),
            max_transmissions: NonZeroU8::new(TRANSMISSIONS_MAX).expect("more than none"),
            suspect_to_down_after: Duration::from_micros(suspicion),
            // As in Watercooler.
            notify_down_members: true,
            periodic_announce_to_down_members: (retry > 0).then_some(tries),
            ..Config::simple()
        };
        let mut room = Self {
            seed,
            config,
            network: Wire::new(seed, LATENCY),
            nodes: Vec::new(),
            holders: Rc::default(),
        };
        for place in 0..size {
            room.add();
            let phase = Stream::new(seed, Purpose::Phase, place as u64).draw(0);
            let phase = phase.below(PERIOD.as_micros() as u32);
            let phase = Span::from_micros(phase.into());
            room.network.set_timer(port(place), phase, None);
        }
        room
    }

    fn add(&mut self) {
        let place = self.nodes.len();
        let stream = Stream::new(self.seed, Purpose::Choice, place as u64);
        let draws = Draws::of(stream);
        let config = self.config.clone();
        let inbox = Inbox {
            has_news: false,
            holders: Rc::clone(&self.holders),
        };
        let node =
            Foca::with_custom_broadcast(Name::first(place), config, draws, PostcardCodec, inbox);
        self.nodes.push(node);
        self.network.open(port(place));
    }

    /// Calls a node and carries out its output: messages to send and timers to set.
    fn with(
        &mut self,
        place: usize,
        act: impl FnOnce(&mut Node, &mut AccumulatingRuntime<Name>) -> Result<(), foca::Error>,
    ) {
        let mut out = AccumulatingRuntime::new();
        act(&mut self.nodes[place], &mut out).expect("valid input");
        while let Some((to, datagram)) = out.to_send() {
            self.network.send(port(place), port(to.place), &datagram);
        }
        while let Some((after, timer)) = out.to_schedule() {
            let after = u64::try_from(after.as_micros()).expect("runs are short");
            let after = Span::from_micros(after);
            self.network.set_timer(port(place), after, Some(timer));
        }
    }
}

impl Room for Theirs {
    fn size(&self) -> usize {
        self.nodes.len()
    }

    fn pass(&mut self, span: Span) {
        let end = self.network.now() + span;
        while let Some((who, event)) = self.network.next(end) {
            let who = place(who);
            match event {
                WireEvent::Timer(Some(timer)) => {
                    self.with(who, |node, out| node.handle_timer(timer, out))
                }
                WireEvent::Timer(None) => {
                    let others = (0..self.nodes.len()).filter(|other| *other != who);
                    let others = others.map(|other| Member::alive(Name::first(other)));
                    self.with(who, |node, out| node.apply_many(others, false, out));
                }
                WireEvent::Datagram(datagram) => {
                    self.with(who, |node, out| node.handle_data(&datagram, out))
                }
            }
        }
    }

    fn inject(&mut self, fault: Fault) {
        match fault {
            Fault::Kill(one) => self.network.kill(port(one)),
            Fault::Freeze(one) => self.network.freeze(port(one)),
            Fault::Thaw(one) => self.network.thaw(port(one)),
            Fault::Slow(one) => self.network.slow(port(one), Span::from_millis(400)),
            Fault::Split => {
                let halves = halves(self.size());
                self.network.partition(&halves);
            }
            Fault::Heal => self.network.heal(),
            Fault::Join(count) => {
                for _ in 0..count {
                    self.add();
                    let newcomer = self.nodes.len() - 1;
                    self.with(newcomer, |node, out| node.announce(Name::first(0), out));
                }
            }
            Fault::Loss(percent) => self.network.loss(Ratio::from_ppm(percent * 10_000)),
        }
    }

    fn publish(&mut self) {
        self.nodes[0].add_broadcast(NEWS).expect("it is small");
    }

    fn holders(&self) -> usize {
        self.holders.get()
    }

    fn beliefs(&self, of: usize) -> Vec<Option<Belief>> {
        let mut all = vec![None; self.size()];
        for member in self.nodes[of].iter_membership_state() {
            all[member.id().place] = Some(match member.state() {
                State::Alive => Belief::Alive,
                State::Suspect => Belief::Suspect,
                State::Down => Belief::Dead,
            });
        }
        all
    }
}

// -- measurements --

/// Returns the means of a measurement over several runs: for Watercooler, for Watercooler with Lifeguard, and for foca.
fn means<const N: usize>(what: &str, runs: u64, run: fn(Swim, u64) -> [f64; N]) -> [[f64; N]; 3] {
    let means = [Swim::Plain, Swim::Lifeguard, Swim::Foca].map(|swim| {
        let all = (1..=runs).into_par_iter().map(|seed| run(swim, seed));
        let all: Vec<_> = all.collect();
        let sum = |at: usize| all.iter().map(|run| run[at]).sum::<f64>();
        std::array::from_fn(|at| sum(at) / runs as f64)
    });
    println!("{what}: ours, with Lifeguard, foca {means:.2?}");
    means
}

/// Runs until a condition holds; returns the number of periods.
fn until(room: &mut dyn Room, is_so: impl Fn(&dyn Room) -> bool) -> f64 {
    let mut looks = 0;
    while !is_so(room) {
        room.pass(LOOK);
        looks += 1;
        assert!(
            looks < 1_000,
            "the condition does not hold after 100 periods"
        );
    }
    f64::from(looks) / 10.0
}

/// Counts the pairs of nodes of which the first has this belief about the second.
fn count(room: &dyn Room, is: Belief) -> usize {
    let of = |of: usize| {
        let beliefs = room.beliefs(of).into_iter().enumerate();
        let others = beliefs.filter(|(about, _)| *about != of);
        others.filter(|(_, opinion)| *opinion == Some(is)).count()
    };
    (0..room.size()).map(of).sum()
}

fn all_know_all(room: &dyn Room) -> bool {
    count(room, Belief::Alive) == room.size() * (room.size() - 1)
}

/// Runs for some periods and returns each new suspicion or declaration of death: the accuser, the accused and the belief.
fn accusations(room: &mut dyn Room, periods: u64) -> Vec<(usize, usize, Belief)> {
    let look =
        |room: &dyn Room| -> Vec<_> { (0..room.size()).map(|of| room.beliefs(of)).collect() };
    let mut before = look(room);
    let mut all = Vec::new();
    for _ in 0..periods * 10 {
        room.pass(LOOK);
        let now = look(room);
        for (of, (now, before)) in now.iter().zip(&before).enumerate() {
            for (about, (now, before)) in now.iter().zip(before).enumerate() {
                let is = now.filter(|is| *is != Belief::Alive && Some(*is) != *before);
                all.extend(is.map(|is| (of, about, is)));
            }
        }
        before = now;
    }
    all
}

// -- tests --

#[test]
fn a_crash_is_detected_as_fast_as_in_foca_and_known_to_all_sooner() {
    let means = means("crash: first, all", 12, |swim, seed| {
        let mut room = room(swim, NODES, RETRY, seed);
        room.inject(Fault::Kill(0));
        let knows = |room: &dyn Room, of| room.beliefs(of)[0] == Some(Belief::Dead);
        let first = until(&mut *room, |room| (1..NODES).any(|of| knows(room, of)));
        let rest = until(&mut *room, |room| (1..NODES).all(|of| knows(room, of)));
        [first, first + rest]
    });
    let [plain, lifeguard, foca] = means;
    for [first, all] in [plain, lifeguard] {
        assert!((first - foca[0]).abs() < 1.5, "{means:?}");
        // Here every node that hears of a suspicion runs its own timeout. In foca only the accuser does, and then its
        // verdict has to spread.
        assert!((0.0..4.0).contains(&(foca[1] - all)), "{means:?}");
    }
}

#[test]
fn a_node_frozen_for_less_than_the_suspicion_timeout_is_suspected_but_not_declared_dead() {
    let means = means("frozen: suspect, dead, alive", 6, |swim, seed| {
        let mut room = room(swim, NODES, RETRY, seed);
        room.inject(Fault::Freeze(0));
        let mut all = accusations(&mut *room, 4);
        room.inject(Fault::Thaw(0));
        all.extend(accusations(&mut *room, 12));
        let how_often = |is| all.iter().filter(|change| change.2 == is).count() as f64;
        let alive = count(&*room, Belief::Alive) as f64;
        [how_often(Belief::Suspect), how_often(Belief::Dead), alive]
    });
    for [suspected, dead, alive] in means {
        // About half of the other nodes suspect it at least once, and few of them twice.
        assert!((15.0..45.0).contains(&suspected), "{means:?}");
        let all_pairs = (NODES * (NODES - 1)) as f64;
        assert_eq!((dead, alive), (0.0, all_pairs), "{means:?}");
    }
}

#[test]
fn a_slow_node_suspects_as_many_others_as_in_foca_and_few_with_lifeguard() {
    let what = "slow: suspicions by it, other nodes declared dead, it declared dead";
    let means = means(what, 6, |swim, seed| {
        let mut room = room(swim, NODES, RETRY, seed);
        room.inject(Fault::Slow(0));
        let all = accusations(&mut *room, 20);
        let how_often = |is_it: fn(usize, usize, Belief) -> bool| {
            let all = all
                .iter()
                .filter(|change| is_it(change.0, change.1, change.2));
            all.count() as f64
        };
        [
            how_often(|of, _, is| of == 0 && is == Belief::Suspect),
            how_often(|of, about, is| of != 0 && about != 0 && is == Belief::Dead),
            how_often(|_, about, is| about == 0 && is == Belief::Dead),
        ]
    });
    let [plain, lifeguard, foca] = means;
    assert!((plain[0] / foca[0] - 1.0).abs() < 0.25, "{means:?}");
    // This is the purpose of Lifeguard.
    assert!(lifeguard[0] < foca[0] / 3.0, "{means:?}");
    // When the slow node declares a suspect dead, the suspect has long refuted it with a new incarnation. Here, as in
    // memberlist, the death of an earlier incarnation is ignored. In foca, as in the paper, it counts, and the node has
    // to return with a new identity.
    assert!(plain[1] < 2.0 && lifeguard[1] < 2.0, "{means:?}");
    assert!(foca[1] > 10.0, "{means:?}");
    // Few of its acks arrive in time, so most nodes consider it dead for a while.
    for [.., dead] in [plain, lifeguard] {
        assert!((0.5..2.0).contains(&(dead / foca[2])), "{means:?}");
    }
}

#[test]
fn a_partition_heals_as_fast_as_in_foca_if_nodes_retry_the_dead() {
    let means = means("split: apart, together", 6, |swim, seed| {
        let mut room = room(swim, NODES, RETRY, seed);
        room.inject(Fault::Split);
        let is_apart = |room: &dyn Room| count(room, Belief::Dead) == NODES * NODES / 2;
        let apart = until(&mut *room, is_apart);
        // Heals at a different time between two retries for each seed.
        room.pass(Span::from_millis(seed * 731 % 5_000));
        room.inject(Fault::Heal);
        [apart, until(&mut *room, all_know_all)]
    });
    let [plain, lifeguard, foca] = means;
    // The same reason as after a crash, but with 16 deaths to spread. A node that misses one detects it when it probes that node.
    assert!(plain[0] < foca[0], "{means:?}");
    // With Lifeguard, a node without answers from half of the cluster doubts its own health and extends its timeouts.
    assert!((1.0..2.0).contains(&(lifeguard[0] / foca[0])), "{means:?}");
    // Here a node that is retried refutes its death with a new incarnation. In foca it is notified of its death and
    // returns with a new identity.
    for [_, together] in [plain, lifeguard] {
        let apart = (together - foca[1]).abs();
        assert!(apart < RETRY as f64, "{means:?}");
    }
}

#[test]
fn a_partition_never_heals_if_nodes_do_not_retry_the_dead() {
    for swim in [Swim::Plain, Swim::Lifeguard, Swim::Foca] {
        let mut room = room(swim, NODES, 0, 1);
        room.inject(Fault::Split);
        room.pass(Span::from_secs(60));
        room.inject(Fault::Heal);
        room.pass(Span::from_secs(30));
        let dead = count(&*room, Belief::Dead);
        assert_eq!(dead, NODES * NODES / 2, "{swim:?}");
    }
}

#[test]
fn nodes_that_join_together_are_known_later_than_in_foca_because_messages_carry_less() {
    let means = means("join: all know all", 12, |swim, seed| {
        let mut room = room(swim, NODES / 2, RETRY, seed);
        room.inject(Fault::Join(NODES / 2));
        [until(&mut *room, all_know_all)]
    });
    let [plain, lifeguard, [foca]] = means;
    // A message here carries eight updates. foca fills a datagram, which has space for all 32; with as much space
    // Watercooler takes 3.2 periods.
    assert!((0.75..4.0).contains(&(plain[0] / foca)), "{means:?}");
    assert_eq!(lifeguard, plain, "no node doubts its own health");
}

/// Publishes news in a quiet room; returns the seconds until the last node that gets it has it, and the percentage of the nodes that do.
fn spread(mut room: impl Room, loss: u32, seed: u64) -> [f64; 2] {
    // By then our nodes have told their first favourites.
    room.pass(Span::from_millis(25_000 + seed * 137 % 1_000));
    room.inject(Fault::Loss(loss));
    room.publish();

    let mut last = 0;
    for looks in 1..=100 {
        let before = room.holders();
        room.pass(LOOK);
        if room.holders() > before {
            last = looks;
        }
    }
    [
        f64::from(last) / 10.0,
        100.0 * room.holders() as f64 / NODES as f64,
    ]
}

#[test]
fn piggybacked_news_spreads_as_fast_as_a_custom_broadcast_of_foca() {
    const RUNS: u64 = 60;
    let mean = |run: &(dyn Fn(u64) -> [f64; 2] + Sync)| {
        let all: Vec<_> = (1..=RUNS).into_par_iter().map(run).collect();
        [0, 1].map(|at| all.iter().map(|run| run[at]).sum::<f64>() / RUNS as f64)
    };

    for loss in [0, 20] {
        let ours = mean(&|seed| {
            spread(
                Ours::new("piggyback", "plain", NODES, RETRY, seed),
                loss,
                seed,
            )
        });
        let theirs = mean(&|seed| spread(Theirs::new(NODES, RETRY, seed), loss, seed));
        println!(
            "piggyback, {loss}% loss: seconds to the last node, percent reached: ours {ours:.2?}, foca {theirs:.2?}"
        );
        assert!(
            (ours[0] / theirs[0] - 1.0).abs() < 0.15,
            "{ours:?}, {theirs:?}"
        );
        assert!((ours[1] - theirs[1]).abs() < 1.0, "{ours:?}, {theirs:?}");
    }
}
