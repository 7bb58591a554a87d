//! Captures snapshots, and reuses the parts that have not changed.

use std::rc::Rc;

use super::faults::Fault;
use super::keep_if_equal;
use super::links::LinkMark;
use super::nemesis::ScheduleView;
use super::{COMMANDS_MAX, LinkSettings, NodeView, Snapshot, faults, links, nemesis};
use crate::analysis::why::why_doubted;
use crate::base::time::SimTime;
use crate::message::{BookId, Liveness, NodeId};
use crate::network::{Bandwidth, Order, Ratio};
use crate::node::{KnownBook, Node};
use crate::protocol::MemberView;
use crate::protocol::script::values::brief_fields;
use crate::simulation::invariants::Invariant;
use crate::simulation::{Islands, Status};
use crate::simulation::{NodeEntry, Simulation};

/// Takes snapshots, and reuses the parts that have not changed since the last one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Snapshotter {
    nodes: Vec<KeptView>,
    /// The newest favourites by index of the node, as version and book; `None` for dead nodes.
    newest_by_place: Vec<Option<(u64, BookId)>>,
    settings: Rc<Vec<(&'static str, String)>>,
    /// The peers of each node when the links were last computed, and whether every node knew every other.
    peers: Vec<Rc<Vec<NodeId>>>,
    knew_everybody: bool,
    links: Rc<Vec<(usize, usize, bool)>>,
    marks: Rc<Vec<LinkMark>>,
    doubts: Rc<Vec<[u32; 2]>>,
    sides: Rc<Vec<u32>>,
    islands: Rc<Islands>,
    faults: Rc<Vec<Fault>>,
    link_settings: Rc<LinkSettings>,
    schedules: Rc<Vec<ScheduleView>>,
    flapping: Vec<(NodeId, u32)>,
    commands: Rc<Vec<(SimTime, String)>>,
    /// The city of the first node, if latencies depend on cities. If this changes, all nodes are read again.
    first_city: Option<&'static str>,
}

#[derive(Clone, Debug)]
struct KeptView {
    revision: u64,
    view: Rc<NodeView>,
}

/// The most nodes whose opinions are counted.
const DOUBTERS_MAX: usize = 100;

/// Counts, for each node, the others that suspect it and those that think it is dead. Returns an empty list if no failure detector
/// runs, or if the room has more than [`DOUBTERS_MAX`] nodes.
pub(super) fn doubts(run: &Simulation) -> Vec<[u32; 2]> {
    let members = run.members();
    if !run.choice().about_membership().keeps_watch || members.len() > DOUBTERS_MAX {
        return Vec::new();
    }
    let mut doubts = vec![[0; 2]; members.len()];
    let up = members
        .values()
        .filter(|member| member.status != Status::Dead);
    let opinions = up.filter_map(|member| member.node.membership().members());
    for said in opinions
        .flat_map(MemberView::iter)
        .map(|belief| belief.said)
    {
        let column = match said.is {
            Liveness::Alive => continue,
            Liveness::Suspect => 0,
            Liveness::Dead => 1,
        };
        if let Some(place) = members.place(said.about) {
            doubts[place][column] += 1;
        }
    }
    doubts
}

impl Snapshotter {
    /// Makes the next snapshot read everything again, because the run has jumped in time. Equal values still keep their `Rc`.
    pub(crate) fn forget(&mut self) {
        for kept in &mut self.nodes {
            kept.revision = u64::MAX;
        }
    }

    /// Takes a snapshot.
    pub(crate) fn snapshot(&mut self, simulation: &Simulation) -> Rc<Snapshot> {
        let newest = newest_by_place(simulation);
        let flapping = nemesis::flapping(simulation);
        let first = simulation.members().ids().first();
        let first_city = first.and_then(|id| simulation.network().links.place_name(*id));
        // A node's view also depends on these values, which can change while the node's revision stays the same.
        let is_stale = newest != self.newest_by_place
            || flapping != self.flapping
            || first_city != self.first_city;
        self.first_city = first_city;
        let node_count_before = self.nodes.len();
        if is_stale || self.nodes.len() > simulation.members().len() {
            self.nodes.clear();
        }
        self.newest_by_place = newest;
        self.flapping = flapping;
        let mut has_node_changed = node_count_before != simulation.members().len();
        for (place, (id, member)) in simulation.members().iter().enumerate() {
            let waiting = simulation.network().waiting(id);
            let is_up_to_date = self.nodes.get(place).is_some_and(|kept| {
                kept.revision == member.revision
                    && kept.view.id == id
                    && kept.view.waiting == waiting
                    && kept.view.health.in_line == simulation.network().in_line(id)
            });
            if is_up_to_date {
                continue;
            }
            has_node_changed = true;
            let mut kept = KeptView {
                revision: member.revision,
                view: Rc::new(self.capture(simulation, id, member)),
            };
            match self.nodes.get_mut(place) {
                Some(old) => {
                    // An equal view keeps its `Rc`, so that the page sees at once that the node has not changed.
                    if old.view == kept.view {
                        kept.view = Rc::clone(&old.view);
                    }
                    *old = kept;
                }
                None => self.nodes.push(kept),
            }
        }
        if self.update_peers(simulation) {
            keep_if_equal(&mut self.links, links::links(simulation));
        }
        keep_if_equal(&mut self.marks, links::marks(simulation, &self.links));
        keep_if_equal(&mut self.sides, links::sides(simulation));
        keep_if_equal(&mut self.doubts, doubts(simulation));
        let faults_before = Rc::clone(&self.faults);
        keep_if_equal(&mut self.faults, faults::faults(simulation));
        let schedules_before = Rc::clone(&self.schedules);
        keep_if_equal(&mut self.schedules, nemesis::schedules(simulation));
        // The islands depend on nodes and faults, and on whether there are schedules, because a schedule may restart dead nodes.
        if has_node_changed
            || !Rc::ptr_eq(&faults_before, &self.faults)
            || schedules_before.is_empty() != self.schedules.is_empty()
        {
            keep_if_equal(&mut self.islands, simulation.islands());
        }
        keep_if_equal(&mut self.settings, settings(simulation));
        keep_if_equal(
            &mut self.link_settings,
            LinkSettings::of(&simulation.network().links),
        );
        keep_if_equal(&mut self.commands, commands(simulation));
        Rc::new(Snapshot {
            now: simulation.now(),
            round: simulation.rounds_passed(),
            is_over: simulation.next_at().is_none(),
            nodes: self
                .nodes
                .iter()
                .map(|kept| Rc::clone(&kept.view))
                .collect(),
            links: Rc::clone(&self.links),
            marks: Rc::clone(&self.marks),
            doubts: Rc::clone(&self.doubts),
            sides: Rc::clone(&self.sides),
            islands: Rc::clone(&self.islands),
            faults: Rc::clone(&self.faults),
            schedules: Rc::clone(&self.schedules),
            summary: simulation.summary(),
            choice: *simulation.choice(),
            outlasts: simulation.outlasts_a_round(),
            settings: Rc::clone(&self.settings),
            link_settings: Rc::clone(&self.link_settings),
            topology: simulation.topology(),
            invariants: Invariant::ALL
                .iter()
                .map(|&i| (i, simulation.invariants().standing(i).clone()))
                .collect(),
            commands: Rc::clone(&self.commands),
            commands_given: simulation.commands().len(),
        })
    }

    /// Stores the peers of each node; returns whether anything about them has changed.
    pub(super) fn update_peers(&mut self, simulation: &Simulation) -> bool {
        let peers = || {
            let members = simulation.members().values();
            members.map(|member| member.node.peers_to_keep())
        };
        // Two nodes never share a list, and while it is kept here its address cannot be reused.
        let knows_everybody = simulation.choice().knows_everybody();
        let are_same = self.knew_everybody == knows_everybody
            && self.peers.len() == simulation.members().len()
            && self
                .peers
                .iter()
                .zip(peers())
                .all(|(a, b)| Rc::ptr_eq(a, b));
        self.knew_everybody = knows_everybody;
        if !are_same {
            self.peers = peers().map(Rc::clone).collect();
        }
        !are_same
    }

    /// Builds the view of one node.
    fn capture(&self, simulation: &Simulation, id: NodeId, member: &NodeEntry) -> NodeView {
        let directory = simulation.directory();
        let node = &member.node;
        let knows = known_newest(simulation, member, &self.newest_by_place);
        let tally = simulation.network().port_tally(id);
        NodeView {
            id,
            name: directory.label(id),
            port: id.port().unwrap_or_default(),
            status: member.status,
            city: self
                .first_city
                .and_then(|_| simulation.network().links.place_name(id)),
            incarnation: node.incarnation(),
            favourite: Rc::clone(directory.title(node.favourite())),
            version: node.version(),
            knows: u32::try_from(knows).unwrap_or(u32::MAX),
            of: simulation.coverage().up(),
            peer_count: node.peers().len(),
            knows_everybody: simulation.choice().knows_everybody(),
            facts: facts(node),
            sent: tally.sent,
            delivered: tally.delivered,
            waiting: simulation.network().waiting(id),
            health: nemesis::health(simulation, id, member, &self.flapping),
            seen: (node.seen().len(), node.seen().forgotten()),
            doubted: None,
            variables: Vec::new(),
        }
    }

    /// Returns one node with its details: who doubts it, and its protocol's variables.
    pub(crate) fn detail(&self, simulation: &Simulation, id: NodeId) -> Option<Rc<NodeView>> {
        let member = simulation.members().get(id)?;
        Some(Rc::new(NodeView {
            doubted: why_doubted(simulation, id),
            variables: brief_fields(&member.node.dissemination().variables()),
            ..self.capture(simulation, id, member)
        }))
    }
}

/// Returns the facts of a node's protocols, the most telling first.
pub(super) fn facts(node: &Node) -> Vec<(&'static str, String)> {
    let mut facts = node.dissemination().facts(node);
    // Failure detectors begin with what is usual: the nodes that are alive.
    facts.extend(node.membership().facts(node).into_iter().rev());
    facts
}

/// Returns the newest favourites by index of the node, as version and book; `None` for dead nodes.
fn newest_by_place(simulation: &Simulation) -> Vec<Option<(u64, BookId)>> {
    let newest = |member: &NodeEntry| {
        let node = &member.node;
        (member.status != Status::Dead).then(|| (node.version(), node.favourite()))
    };
    simulation.members().values().map(newest).collect()
}

/// Returns the number of newest favourites that a node knows, its own included. The favourites of dead nodes do not count, not even a dead
/// node's own: `newest` has `None` for them. Goes through the node's own table only, because in a large room this is most of a snapshot's
/// work.
fn known_newest(
    simulation: &Simulation,
    member: &NodeEntry,
    newest: &[Option<(u64, BookId)>],
) -> usize {
    let node = &member.node;
    // `newest` is empty before the first snapshot.
    let newest_of = |origin| *newest.get(simulation.members().place(origin)?)?;
    let is_newest = |&(origin, row): &(NodeId, &KnownBook)| {
        origin != node.id()
            && newest_of(origin).is_some_and(|(version, book)| row.is(version, book))
    };
    node.books().iter().filter(is_newest).count() + usize::from(newest_of(node.id()).is_some())
}

/// Returns the settings of the run and of its links as names and values. Duplication, bandwidth and order are listed only if in use.
pub(super) fn settings(simulation: &Simulation) -> Vec<(&'static str, String)> {
    let links = &simulation.network().links;
    let mut settings = simulation.settings().listed();
    settings.extend([
        ("topology", simulation.topology().to_string()),
        ("loss", links.loss.to_string()),
        ("latency", links.latency().to_string()),
    ]);
    if links.duplicate != Ratio::NONE {
        settings.push(("duplicate", links.duplicate.to_string()));
    }
    if links.bandwidth() != Bandwidth::Unlimited {
        settings.push(("bandwidth", links.bandwidth().to_string()));
    }
    if links.order() != Order::Free {
        settings.push(("order", links.order().to_string()));
    }
    settings
}

/// Returns the latest [`COMMANDS_MAX`] commands with their times, latest first.
pub(super) fn commands(simulation: &Simulation) -> Vec<(SimTime, String)> {
    let latest = simulation.commands().iter().rev().take(COMMANDS_MAX);
    latest
        .map(|given| (given.moment.at, given.command.to_string()))
        .collect()
}
