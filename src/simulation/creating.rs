//! The commands that create nodes.

use std::rc::Rc;

use super::pending::{Checked, Refusal, Steps, effect};
use super::{Cause, Health, NodeEntry, Simulation, Status};
use crate::base::names::{PEOPLE, SHELF};
use crate::base::rng::{Purpose, Stream};
use crate::base::time::SimTime;
use crate::command::{CROWD_MAX, FIRST_PORT, NAME_CHARS_MAX, NODES_EVER_MAX, NODES_MAX, NodeRef};
use crate::message::{BookId, NodeId};
use crate::node::{Input, Node, PEERS_MAX};
use crate::simulation::journal::EventKind;

/// The most pairs of nodes where one remembers something about the other: those of ten thousand nodes.
const PAIRS_MAX: u64 = 100_000_000;

/// The most nodes of a run that has a script. Each can remember about a megabyte.
pub(super) const SCRIPT_NODES_MAX: usize = 200;

impl Simulation {
    /// Returns the refusal of a port or a name that a node has; `owner` is how the sentence calls it, and `free` is another one.
    fn taken(&self, what: &str, id: NodeId, owner: &str, free: &str) -> Refusal {
        let name = self.name(id);
        let restart = match self.member(id).status {
            Status::Dead => format!(", who is dead; restart {name} brings it back, or"),
            Status::Up | Status::Frozen => ";".to_owned(),
        };
        format!("{what} is taken by {owner}{restart} try {free}")
    }

    /// Returns the first free port from `from` upwards; wraps around after the last.
    fn free_port(&self, from: u16) -> Option<u16> {
        (from..=u16::MAX)
            .chain(1..from)
            .find(|&port| self.is_free(port))
    }

    fn check_room_for(&self, count: u32) -> Result<(), Refusal> {
        let present = u32::try_from(self.members.len()).unwrap_or(u32::MAX);
        let most = match (&self.script, self.mode.allows_crowd()) {
            (Some(_), _) => SCRIPT_NODES_MAX as u32,
            (None, true) => CROWD_MAX,
            (None, false) => NODES_MAX,
        };
        if present.saturating_add(count) > most {
            return Err(format!(
                "the room can hold {most} nodes and has {present}; there is room for {} more",
                most - present
            ));
        }
        let ever = u32::try_from(self.directory.ever()).unwrap_or(u32::MAX);
        let most = NODES_EVER_MAX.max(most);
        if ever.saturating_add(count) > most {
            return Err(format!(
                "this run has had {ever} nodes, and the limit is {most}; start a new run"
            ));
        }
        let all = present + count;
        let pairs = u64::from(all) * u64::from(all);
        let all_hear =
            self.choice.about().tells_favourites || self.choice.about_membership().keeps_watch;
        if pairs > PAIRS_MAX && all_hear && self.settings.gossip().is_some() {
            return Err(format!(
                "{all} nodes that all gossip need {pairs} table rows, more than the limit of {PAIRS_MAX}; \
                 set gossip off first, then give one node a new favourite"
            ));
        }
        Ok(())
    }

    pub(super) fn new_node(
        &self,
        name: &str,
        port: Option<u16>,
        book: Option<&str>,
        join: Option<&NodeRef>,
    ) -> Checked {
        self.check_room_for(1)?;
        let port = match port {
            None => self.free_port(FIRST_PORT),
            Some(port) if self.is_free(port) => Some(port),
            Some(port) => {
                let owner = self.directory.at_port(port);
                let free = self.free_port(port).unwrap_or(FIRST_PORT).to_string();
                return Err(self.taken(&format!("port {port}"), owner, &self.name(owner), &free));
            }
        };
        let port = port.ok_or("every port is taken")?;
        if let Some(id) = self.directory.named(name) {
            let short: String = name.chars().take(NAME_CHARS_MAX - 4).collect();
            let mut free = (2..).map(|n| format!("{short}{n}"));
            let free = free.find(|n| self.directory.named(n).is_none());
            let what = format!("the name {name}");
            let owner = format!("{name}:{}", self.port(id));
            return Err(self.taken(&what, id, &owner, &free.unwrap_or_default()));
        }
        let introducer = join.map(|node| self.find(node)).transpose()?;
        let id = self.directory.next_at_port(port);
        book.map_or(Ok(()), |title| self.directory.check_book(title))?;
        let title = book.map(str::to_owned);
        let name = name.to_owned();
        effect(move |run| {
            let book = match title {
                Some(title) => Rc::make_mut(&mut run.directory).add_book(&title),
                None => run.draw_favourite(id),
            };
            Rc::make_mut(&mut run.directory).add_node(id, &name);
            run.create(id, book);
            run.input(id, Input::Start, Cause::Other);
            if let Some(introducer) = introducer {
                run.input(id, Input::Join(introducer), Cause::Other);
            }
        })
    }

    pub(super) fn new_nodes(&self, count: u32, join: Option<&NodeRef>) -> Checked {
        self.check_room_for(count)?;
        let introducer = join.map(|node| self.find(node)).transpose()?;
        if introducer.is_none() {
            self.topology.check_beforehand(count, PEERS_MAX)?;
        }
        let next = |port: u16| self.directory.next_at_port(port);
        let ports = (FIRST_PORT..=u16::MAX).chain(1..FIRST_PORT);
        let free = ports.filter(|port| self.is_free(*port)).map(next);
        // A crowd can have more nodes than there are ports. Further nodes share a port, as if they were on two
        // machines, beginning with the last ports: a port refers to the later of its two nodes, and people refer to low
        // ports.
        let shared = (1..=u16::MAX).rev().map(|port| {
            if self.is_free(port) {
                next(port).successor()
            } else {
                next(port)
            }
        });
        let created: Vec<NodeId> = free.chain(shared).take(count as usize).collect();
        // The key is the first new node, so earlier nodes do not affect the draw.
        let salt = created.first().map_or(0, |first| u64::from(first.0));
        let (links, introducers) = match introducer {
            None => (
                self.topology.links(count, self.seed, salt),
                self.introducers(),
            ),
            Some(_) => Default::default(),
        };
        self.check_degrees(count, &links)?;
        Ok(Box::new(move |run| {
            run.members.reserve(created.len());
            run.network.reserve(created.len());
            Steps::Create {
                introducers,
                created,
                links,
                introducer,
            }
        }))
    }

    /// Returns the possible introducers of new nodes: those that are up, or else the frozen ones, which answer once
    /// thawed.
    fn introducers(&self) -> Vec<NodeId> {
        let up = self.ids_where(|member| member.status == Status::Up);
        if up.is_empty() {
            self.ids_where(|member| member.status == Status::Frozen)
        } else {
            up
        }
    }

    fn check_degrees(&self, count: u32, links: &[(u32, u32)]) -> Result<(), Refusal> {
        let mut degrees = vec![0_u64; count as usize];
        for &(a, b) in links {
            degrees[a as usize] += 1;
            degrees[b as usize] += 1;
        }
        let most = degrees.into_iter().max().unwrap_or_default();
        let links = links.len() as u64;
        self.topology.check(count, most, links, PEERS_MAX)
    }

    /// Adds a node that is in the directory. It is up but has not started yet.
    pub(super) fn create(&mut self, id: NodeId, book: BookId) {
        self.network.open(id);
        let member = NodeEntry {
            node: Rc::new(Node::new(id, book)),
            status: Status::Up,
            down_since: SimTime::ZERO,
            by: None,
            health: Health::default(),
            accused: (0, 0),
            last_entry: None,
            revision: 0,
        };
        self.members.add(id, member);
        if let Some(everybody) = &mut self.everybody {
            Rc::make_mut(everybody).push(id);
        }
        self.log(id, EventKind::Created);
        self.add_to_coverage(id);
    }

    pub(super) fn draw_favourite(&self, id: NodeId) -> BookId {
        let shelf = u32::try_from(SHELF.len()).unwrap_or(u32::MAX);
        let stream = Stream::new(self.people, Purpose::Favourite, u64::from(id.0));
        BookId(stream.draw(0).below(shelf))
    }

    /// Adds a node to the directory with an unused name: a random one from the list, or the next free one after it.
    pub(super) fn draw_name(&mut self, id: NodeId) {
        let first = self.draw_person(id);
        Rc::make_mut(&mut self.directory).add_unnamed(id, first);
    }

    fn draw_person(&self, id: NodeId) -> usize {
        let people = u32::try_from(PEOPLE.len()).unwrap_or(u32::MAX);
        let stream = Stream::new(self.names, Purpose::Name, u64::from(id.0));
        stream.draw(0).below(people) as usize
    }

    /// Returns the name and the port that `new 1` would give to a node.
    pub(crate) fn next_newcomer(&self) -> (String, u16) {
        let port = self.free_port(FIRST_PORT).unwrap_or(FIRST_PORT);
        let first = self.draw_person(self.directory.next_at_port(port));
        (self.directory.free_name(first), port)
    }
}
