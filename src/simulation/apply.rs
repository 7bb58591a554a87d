//! The effect of each command on a run. Every command first checks everything and then changes the run, so a refused
//! command changes nothing.

use std::rc::Rc;

use super::node_faults::Forger;
use super::pending::{Refusal, Steps};
use super::{Cause, CommandOrigin, Gone, Health, NodeEntry, Simulation, Status};
use crate::base::names::{PEOPLE, SHELF};
use crate::base::order;
use crate::base::rng::{Purpose, Stream};
use crate::base::time::Span;
use crate::command::{
    CROWD_MAX, Command, FIRST_PORT, LINKS_NAMED_MAX, LinkRef, NAME_CHARS_MAX, NODES_EVER_MAX,
    NODES_MAX, NodeRef, Setting, Statement, Target, parse_recorded,
};
use crate::journal::What;
use crate::message::{BookId, NodeId, WireMessage};
use crate::node::{Input, Node, PEERS_MAX};
use crate::protocol::script::{Program, Script};
use crate::protocol::{Memory, ProtocolConfig};
use crate::recording::{COMMANDS_BYTES_MAX, COMMANDS_MAX};
use crate::settings::{GOSSIP, REPICK, ROUNDS};

/// The most pairs of nodes where one remembers something about the other: those of ten thousand nodes.
const PAIRS_MAX: u64 = 100_000_000;
/// The most nodes of a run that has a script. Each can remember about a megabyte.
const SCRIPT_NODES_MAX: usize = 200;

impl Simulation {
    /// Applies a command to the run and records it.
    ///
    /// # Errors
    /// Returns one sentence with the reason and what to try instead. The run is then unchanged.
    pub fn apply(&mut self, command: &Command) -> Result<(), String> {
        self.begin(command)?;
        self.finish_command();
        Ok(())
    }

    /// Checks that the recording has room for one more command.
    pub(super) fn check_recordable(&self) -> Result<(), Refusal> {
        if self.commands.len() >= COMMANDS_MAX || self.commands_bytes >= COMMANDS_BYTES_MAX {
            return Err(format!(
                "this run has {} commands, and its recording is full; start a new run",
                self.commands.len()
            ));
        }
        Ok(())
    }

    /// Returns the reason why a command would be refused now, if it would.
    #[must_use]
    pub fn why_not(&self, command: &Command) -> Option<String> {
        self.clone().begin(command).err()
    }

    /// Performs a command for the current origin. Returns the steps that are still to be done.
    pub(super) fn perform(&mut self, command: &Command) -> Result<Steps, Refusal> {
        let done = match command {
            Command::New {
                name,
                port,
                book,
                join,
            } => self.new_node(command, name, *port, book.as_deref(), join.as_ref()),
            Command::NewMany { count, join } => {
                return self.new_nodes(command, *count, join.as_ref());
            }
            Command::Kill(target) => self.kill(command, target),
            Command::Remove(target) => self.remove(command, target),
            Command::Restart { target, memory } => self.restart(command, target, *memory),
            Command::Freeze(target) => self.freeze(command, target),
            Command::Thaw(target) => self.thaw(command, target),
            Command::Book { target, title } => self.choose_book(command, target, Some(title)),
            Command::Delete(target) => self.choose_book(command, target, None),
            Command::Send { target, message } => {
                return self.send_by_hand(command, target, message);
            }
            Command::Join { node, introducer } => self.join(command, node, introducer),
            Command::Link(a, b) => self.link(command, a, b),
            Command::Unlink(a, b) => self.unlink(command, a, b),
            Command::Links(setting, scope) => self.set_links(command, setting, scope),
            Command::Place { target, city } => self.place(command, target, *city),
            Command::Set(setting) => {
                self.record(command);
                self.set(*setting);
                Ok(())
            }
            Command::Partition(groups) => self.partition(command, groups),
            Command::Cut(link) => self.cut(command, link),
            Command::Isolate(node) => self.isolate(command, node),
            Command::Heal(link) => self.heal(command, link.as_ref()),
            Command::Hold(link) => self.hold(command, link),
            Command::Release(link) => self.release(command, link),
            Command::Message { number, action } => self.message(command, *number, action),
            Command::Fault(target, fault) => self.set_fault(command, target, *fault),
            Command::Clock { target, ahead } => self.put_clock_ahead(command, target, *ahead),
            Command::Nemesis(nemesis) => self.nemesis(command, nemesis),
            Command::Script { name, text } => {
                let program =
                    Program::compile(name, text).map_err(|mistake| mistake.to_string())?;
                if self.members.len() > SCRIPT_NODES_MAX {
                    return Err(format!(
                        "a script runs in rooms of up to {SCRIPT_NODES_MAX} nodes, and this one has {}",
                        self.members.len()
                    ));
                }
                let program = Rc::new(program);
                let protocol = Script::new(Rc::clone(&program));
                let choice = ProtocolConfig::custom(&protocol).over_that_of(&self.choice);
                self.custom = Some(Rc::new(protocol));
                self.script = Some(program);
                self.record(command);
                self.run_protocols(choice);
                Ok(())
            }
            Command::Protocol(choice) => {
                // The recording contains the options that the nodes really use.
                let choice = choice.with_custom(self.custom.as_deref())?;
                let (choice, _) = choice.settled();
                self.record(&Command::Protocol(choice));
                self.run_protocols(choice);
                Ok(())
            }
        };
        done.map(|()| Steps::None)
    }

    // -- finding nodes --

    pub(super) fn member(&self, id: NodeId) -> &NodeEntry {
        self.members
            .get(id)
            .expect("BUG: a node that was found is not there")
    }

    /// Returns the name of a node for messages to the user.
    pub(super) fn name(&self, id: NodeId) -> String {
        self.directory.label(id).to_string()
    }

    pub(super) fn find(&self, node: &NodeRef) -> Result<NodeId, Refusal> {
        let by_port = |port: u16| {
            let id = self.directory.at_port(port);
            self.members.get(id).map(|_| id)
        };
        let by_name = |name: &str| self.directory.named(name);
        match node {
            NodeRef::Ports(..) | NodeRef::Several(_) => {
                Err(format!("{node} can be several nodes; name one here"))
            }
            NodeRef::Port(port) => by_port(*port).ok_or_else(|| {
                let last = self.directory.at_port(*port);
                self.has_left(last).unwrap_or_else(|| {
                    format!("there is no node on port {port}; {}", self.list_nodes())
                })
            }),
            NodeRef::Name(name) => by_name(name).ok_or_else(|| {
                let last = self.directory.last_named(name);
                last.and_then(|last| self.has_left(last))
                    .unwrap_or_else(|| {
                        format!("there is no node named {name}; {}", self.suggest_node(name))
                    })
            }),
            NodeRef::Both(name, port) => match (by_name(name), by_port(*port)) {
                (Some(id), _) if id.port() == Some(*port) => Ok(id),
                (Some(id), _) => Err(format!(
                    "{name} is on port {}, not on {port}",
                    self.port(id)
                )),
                (None, Some(id)) => {
                    Err(format!("port {port} is {}'s, not {name}'s", self.name(id)))
                }
                (None, None) => {
                    let last = self.directory.at_port(*port);
                    let last = Some(last).filter(|last| *self.name(*last) == **name);
                    Err(last
                        .and_then(|last| self.has_left(last))
                        .unwrap_or_else(|| {
                            format!("there is no node {name}:{port}; {}", self.list_nodes())
                        }))
                }
            },
        }
    }

    /// Returns an error if the node has left.
    fn has_left(&self, id: NodeId) -> Option<Refusal> {
        let gone = self.gone.get(id)?;
        let (name, port) = (self.name(id), self.port(id));
        Some(format!(
            "{name} left at {}; new {name}:{port} creates another",
            gone.at
        ))
    }

    fn port(&self, id: NodeId) -> u16 {
        self.directory.address(id).1
    }

    fn list_nodes(&self) -> String {
        const SHOWN: usize = 5;
        let ids = self.members.ids();
        if ids.is_empty() {
            return "the room is empty; try new 12".to_owned();
        }
        let names: Vec<String> = ids
            .iter()
            .take(SHOWN)
            .map(|&id| format!("{}:{}", self.name(id), self.port(id)))
            .collect();
        let more = match ids.len().saturating_sub(SHOWN) {
            0 => String::new(),
            more => format!(" and {more} more"),
        };
        let are = if ids.len() == 1 { "is only" } else { "are" };
        format!("there {are} {}{more}", names.join(", "))
    }

    fn suggest_node(&self, name: &str) -> String {
        let near = self
            .members
            .ids()
            .iter()
            .map(|&id| self.name(id))
            .map(|known| {
                let (lower, known_lower) = (name.to_lowercase(), known.to_lowercase());
                let distance = match lower == known_lower {
                    true => 0,
                    false => strsim::damerau_levenshtein(name, &known),
                };
                (distance, known)
            })
            .min()
            .filter(|(distance, _)| *distance <= 2);
        match near {
            Some((_, near)) => format!("did you mean {near}?"),
            None => self.list_nodes(),
        }
    }

    /// Returns all nodes that a reference names, in order of their numbers; a range of ports names those that exist.
    pub fn find_some(&self, node: &NodeRef) -> Result<Vec<NodeId>, Refusal> {
        let mut ids = match node {
            NodeRef::Ports(from, to) => {
                // In a crowd two nodes can share a port.
                let ids = (*from..=*to)
                    .flat_map(|port| [NodeId::from(port), self.directory.at_port(port)]);
                ids.filter(|id| self.members.get(*id).is_some()).collect()
            }
            NodeRef::Several(all) => {
                let all = all.iter().map(|node| self.find_some(node));
                all.collect::<Result<Vec<_>, _>>()?.concat()
            }
            node => vec![self.find(node)?],
        };
        if ids.is_empty() {
            return Err(format!(
                "no node has a port in {node}; {}",
                self.list_nodes()
            ));
        }
        order::sort(&mut ids);
        ids.dedup();
        Ok(ids)
    }

    /// Returns a command as it is recorded: of a range of ports, those that have nodes now. A schedule keeps its ranges.
    pub(super) fn as_recorded(&self, command: &Command) -> Command {
        let is_range = |node: &NodeRef| node.count() > 1;
        if matches!(command, Command::Nemesis(_)) || !command.nodes().iter().any(is_range) {
            return command.clone();
        }
        let mut recorded = command.clone();
        recorded.for_each_node(&mut |node| {
            if let NodeRef::Ports(from, to) = *node {
                let there: Vec<u16> = (from..=to).filter(|port| !self.is_free(*port)).collect();
                let runs = there.chunk_by(|port, next| port + 1 == *next);
                let runs = runs.map(|run| match *run {
                    [port] => NodeRef::Port(port),
                    _ => NodeRef::Ports(run[0], run[run.len() - 1]),
                });
                *node = NodeRef::Several(runs.collect());
            }
        });
        // What is recorded is what its line says.
        match parse_recorded(&recorded.to_string()).map(|read| Some(read?.line.statement)) {
            Ok(Some(Statement::Do(recorded))) => recorded,
            _ => command.clone(),
        }
    }

    /// Returns the nodes that a command targets, among those in a `fitting` state.
    ///
    /// If none of the named nodes is in one, the first is refused with `advice`, and a target `all` with
    /// `nobody`.
    pub(super) fn find_all(
        &self,
        target: &Target,
        fitting: &[Status],
        nobody: &str,
        advice: impl Fn(&str, Status) -> String,
    ) -> Result<Vec<NodeId>, Refusal> {
        match target {
            Target::Node(node) => {
                let ids = self.find_some(node)?;
                let status = |id: &NodeId| self.member(*id).status;
                let fits = |id: &NodeId| fitting.contains(&status(id));
                if !ids.iter().any(fits) {
                    return Err(advice(&self.name(ids[0]), status(&ids[0])));
                }
                Ok(ids.into_iter().filter(fits).collect())
            }
            Target::All => {
                let fits = |(id, member): (NodeId, &NodeEntry)| {
                    fitting.contains(&member.status).then_some(id)
                };
                let all: Vec<NodeId> = self.members.iter().filter_map(fits).collect();
                if !all.is_empty() {
                    return Ok(all);
                }
                Err(match self.members.iter().next() {
                    None => "the room is empty; try new 12".to_owned(),
                    Some(_) => nobody.to_owned(),
                })
            }
        }
    }

    /// Returns the link or the two links that a command names.
    pub fn find_links(&self, link: &LinkRef) -> Result<Vec<(NodeId, NodeId)>, Refusal> {
        let (from, to) = (self.find_some(&link.from)?, self.find_some(&link.to)?);
        let count = from.len() * to.len();
        if count > LINKS_NAMED_MAX {
            return Err(format!(
                "these are {count} links; the limit for a command is {LINKS_NAMED_MAX}; partition separates groups"
            ));
        }
        let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b)));
        let links = pairs.filter(|(a, b)| a != b).flat_map(|(a, b)| {
            let back = link.both_ways.then_some((b, a));
            [(a, b)].into_iter().chain(back)
        });
        let links: Vec<_> = links.collect();
        match links.is_empty() {
            true => Err(format!("{} has no link to itself", self.name(from[0]))),
            false => Ok(links),
        }
    }

    // -- creating nodes --

    /// Returns a hint to restart a node if it is dead.
    fn restart_instead(&self, id: NodeId) -> Option<String> {
        let name = self.name(id);
        (self.member(id).status == Status::Dead)
            .then(|| format!("dead; restart {name} brings it back"))
    }

    fn is_free(&self, port: u16) -> bool {
        self.members.get(self.directory.at_port(port)).is_none()
    }

    /// Returns the first free port from `from` upwards; wraps around after the last.
    fn free_port(&self, from: u16) -> Option<u16> {
        (from..=u16::MAX)
            .chain(1..from)
            .find(|&port| self.is_free(port))
    }

    fn check_room_for(&self, count: u32) -> Result<(), Refusal> {
        let present = u32::try_from(self.members.len()).unwrap_or(u32::MAX);
        let most = match (&self.script, self.is_crowd) {
            (Some(_), _) => SCRIPT_NODES_MAX as u32,
            (None, true) => CROWD_MAX,
            (None, false) => NODES_MAX,
        };
        if present.saturating_add(count) > most {
            return Err(format!(
                "the room holds {most} nodes and has {present}; there is room for {} more",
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
                "{all} nodes that all gossip need {pairs} table rows, more than the limit of {PAIRS_MAX}; set gossip off first, then give one node a new favourite"
            ));
        }
        Ok(())
    }

    fn new_node(
        &mut self,
        command: &Command,
        name: &str,
        port: Option<u16>,
        book: Option<&str>,
        join: Option<&NodeRef>,
    ) -> Result<(), Refusal> {
        self.check_room_for(1)?;
        let port = match port {
            None => self.free_port(FIRST_PORT),
            Some(port) if self.is_free(port) => Some(port),
            Some(port) => {
                let owner = self.directory.at_port(port);
                let taken_by = self.name(owner);
                let next = self.free_port(port).unwrap_or(FIRST_PORT);
                let why = match self.restart_instead(owner) {
                    Some(restart) => format!(
                        "port {port} is taken by {taken_by}, who is {restart}, or try {next}"
                    ),
                    None => format!("port {port} is taken by {taken_by}; try {next}"),
                };
                return Err(why);
            }
        };
        let port = port.ok_or("every port is taken")?;
        if let Some(id) = self.directory.named(name) {
            let short: String = name.chars().take(NAME_CHARS_MAX - 4).collect();
            let mut free = (2..).map(|n| format!("{short}{n}"));
            let free = free.find(|n| self.directory.named(n).is_none());
            let (port, free) = (self.port(id), free.unwrap_or_default());
            return Err(match self.restart_instead(id) {
                Some(restart) => format!(
                    "the name {name} is taken by {name}:{port}, who is {restart}, or try {free}"
                ),
                None => format!("the name {name} is taken by {name}:{port}; try {free}"),
            });
        }
        let introducer = join.map(|node| self.find(node)).transpose()?;
        let id = self.directory.next_at_port(port);
        let book = match book {
            Some(title) => Rc::make_mut(&mut self.directory).book(title)?,
            None => self.draw_favourite(id),
        };
        self.record(command);
        Rc::make_mut(&mut self.directory).add_node(id, name);
        self.create(id, book);
        self.input(id, Input::Start, Cause::Other);
        if let Some(introducer) = introducer {
            self.input(id, Input::Join(introducer), Cause::Other);
        }
        Ok(())
    }

    fn new_nodes(
        &mut self,
        command: &Command,
        count: u32,
        join: Option<&NodeRef>,
    ) -> Result<Steps, Refusal> {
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
        let shared = (1..=u16::MAX).rev().map(|port| match self.is_free(port) {
            true => next(port).successor(),
            false => next(port),
        });
        let created: Vec<NodeId> = free.chain(shared).take(count as usize).collect();
        // The key is the first new node, so earlier nodes do not affect the draw.
        let salt = created.first().map_or(0, |first| u64::from(first.0));
        let links = match introducer {
            None => self.topology.links(count, self.seed, salt),
            Some(_) => Vec::new(),
        };
        self.check_degrees(count, &links)?;
        self.record(command);
        self.members.reserve(created.len());
        self.network.reserve(created.len());
        Ok(Steps::Create {
            introducers: if introducer.is_some() {
                Vec::new()
            } else {
                self.introducers()
            },
            created,
            links,
            introducer,
        })
    }

    /// Returns the possible introducers of new nodes: those that are up, or else the frozen ones, which answer once
    /// thawed.
    fn introducers(&self) -> Vec<NodeId> {
        let with = |status: Status| -> Vec<NodeId> {
            let all = self
                .members
                .iter()
                .filter(|(_, member)| member.status == status);
            all.map(|(id, _)| id).collect()
        };
        let up = with(Status::Up);
        if up.is_empty() {
            with(Status::Frozen)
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

    /// Changes the protocols of all nodes. Dead nodes adopt them on restart.
    fn run_protocols(&mut self, choice: ProtocolConfig) {
        self.choice = choice;
        let everybody = || Rc::new(self.members.ids().to_vec());
        self.everybody = choice.knows_everybody().then(everybody);
        self.input_to_all_up(&Input::ProtocolChanged);
        if self.settings.take_round(choice.round()) {
            self.input_to_all_up(&Input::GossipChanged);
        }
    }

    /// Adds a node that is in the directory. It is up but has not started yet.
    pub(super) fn create(&mut self, id: NodeId, book: BookId) {
        self.network.open(id);
        self.members.add(
            id,
            NodeEntry {
                node: Rc::new(Node::new(id, book)),
                status: Status::Up,
                by: None,
                health: Health::default(),
                accused: (0, 0),
                last_entry: None,
                revision: 0,
            },
        );
        if let Some(everybody) = &mut self.everybody {
            Rc::make_mut(everybody).push(id);
        }
        self.log(id, What::Created);
        self.add_to_coverage(id);
    }

    pub(super) fn draw_favourite(&self, id: NodeId) -> BookId {
        let shelf = u32::try_from(SHELF.len()).unwrap_or(u32::MAX);
        let stream = Stream::new(self.people, Purpose::Favourite, u64::from(id.0));
        BookId(stream.draw(0).below(shelf))
    }

    /// Adds a node to the directory with an unused name: a random one from the list, or the next free one after it.
    pub(super) fn draw_name(&mut self, id: NodeId) {
        let people = u32::try_from(PEOPLE.len()).unwrap_or(u32::MAX);
        let stream = Stream::new(self.names, Purpose::Name, u64::from(id.0));
        Rc::make_mut(&mut self.directory).add_unnamed(id, stream.draw(0).below(people) as usize);
    }

    /// Adds a node to the coverage.
    fn add_to_coverage(&mut self, id: NodeId) {
        if self.is_recounting {
            return;
        }
        let holders = self.count_holders(id);
        let knows = self.newest_known_to(id);
        self.coverage.came_up(id, holders, knows.into_iter());
    }

    /// Returns the other origins whose newest favourites a node knows.
    fn newest_known_to(&mut self, id: NodeId) -> Vec<NodeId> {
        self.add_scan_cost(self.member(id).node.books().len());
        let origins = self
            .member(id)
            .node
            .books()
            .iter()
            .map(|(origin, _)| origin);
        origins
            .filter(|&origin| self.holds_newest(id, origin))
            .collect()
    }

    // -- killing and restarting --

    fn kill(&mut self, command: &Command, target: &Target) -> Result<(), Refusal> {
        let nobody = "every node is dead already; restart all brings them back";
        let ids = self.find_all(target, &[Status::Up, Status::Frozen], nobody, |name, _| {
            format!("{name} is dead already; restart {name} brings it back")
        });
        let (ids, taken) = self.with_taken_over(ids, target, Status::Dead)?;
        self.record(command);
        for id in taken {
            self.set_status(id, Status::Dead);
        }
        self.update_many(ids.len(), |run| {
            for id in ids {
                if !run.is_recounting {
                    let knew = run.newest_known_to(id);
                    run.coverage.went_down(id, knew.into_iter());
                }
                run.set_status(id, Status::Dead);
                let lost = run.network.close(id);
                let waiting = u32::try_from(lost.len()).unwrap_or(u32::MAX);
                run.log(id, What::Killed { waiting });
            }
        });
        Ok(())
    }

    /// Removes nodes for good. Messages to them are lost, messages from them still arrive, and other nodes keep what
    /// they know of them. Cuts, holds and link settings that name them are removed.
    fn remove(&mut self, command: &Command, target: &Target) -> Result<(), Refusal> {
        let any = [Status::Up, Status::Frozen, Status::Dead];
        let mut ids = self.find_all(target, &any, "", |_, _| String::new())?;
        self.record(command);
        for &id in &ids {
            let was_up = self.member(id).status != Status::Dead;
            if was_up {
                let knew = self.newest_known_to(id);
                self.coverage.went_down(id, knew.into_iter());
            }
            let waiting = u32::try_from(self.network.close(id).len()).unwrap_or(u32::MAX);
            self.log(id, What::Left { waiting, was_up });
        }
        let now = self.now();
        for &id in &ids {
            let member = self.member(id);
            let gone = Gone {
                at: now,
                favourite: member.node.favourite(),
                version: member.node.version(),
                last_entry: member.last_entry,
            };
            Rc::make_mut(&mut self.gone).add(id, gone);
        }
        order::sort(&mut ids);
        self.members.remove(&ids);
        if let Some(everybody) = &mut self.everybody {
            Rc::make_mut(everybody).retain(|id| ids.binary_search(id).is_err());
        }
        Rc::make_mut(&mut self.directory).leave(&ids);
        self.network.forget(&ids);
        self.schedules.forget(&ids, now);
        Ok(())
    }

    fn restart(
        &mut self,
        command: &Command,
        target: &Target,
        memory: Memory,
    ) -> Result<(), Refusal> {
        let nobody = "no node is dead; kill one first";
        let ids = self.find_all(target, &[Status::Dead], nobody, |name, _| {
            format!("{name} is not dead; kill {name} first")
        })?;
        self.record(command);
        self.update_many(ids.len(), |run| {
            for id in ids {
                run.restart_node(id, memory);
            }
        });
        Ok(())
    }

    /// Restarts a dead node as a new incarnation.
    pub(super) fn restart_node(&mut self, id: NodeId, memory: Memory) {
        if let Some(member) = self.members.get_mut(id) {
            Rc::make_mut(&mut member.node).reincarnate(memory);
        }
        if memory == Memory::Amnesia {
            // The node no longer knows what it said before, but others still pass it on.
            self.forger.get_or_insert(Forger::Amnesiac(id));
        }
        self.set_status(id, Status::Up);
        self.network.open(id);
        self.log(id, What::Restarted { memory });
        self.add_to_coverage(id);
        self.input(id, Input::Start, Cause::Other);
    }

    fn freeze(&mut self, command: &Command, target: &Target) -> Result<(), Refusal> {
        let nobody = "no node is up and running; thaw or restart all brings them back";
        let ids = self.find_all(target, &[Status::Up], nobody, |name, status| match status {
            Status::Dead => format!("{name} is dead; restart {name} brings it back"),
            Status::Frozen | Status::Up => {
                format!("{name} is frozen already; thaw {name} lets it go on")
            }
        });
        let (ids, taken) = self.with_taken_over(ids, target, Status::Frozen)?;
        self.record(command);
        for id in taken {
            self.set_status(id, Status::Frozen);
        }
        for id in ids {
            self.set_status(id, Status::Frozen);
            self.network.pause(id);
            self.log(id, What::Frozen);
        }
        Ok(())
    }

    fn thaw(&mut self, command: &Command, target: &Target) -> Result<(), Refusal> {
        let nobody = "no node is frozen; freeze one first";
        let ids = self.find_all(
            target,
            &[Status::Frozen],
            nobody,
            |name, status| match status {
                Status::Dead => format!("{name} is dead; restart {name} brings it back"),
                Status::Frozen | Status::Up => format!("{name} is not frozen"),
            },
        )?;
        self.record(command);
        for id in ids {
            self.thaw_node(id);
        }
        Ok(())
    }

    /// Thaws a frozen node.
    pub(super) fn thaw_node(&mut self, id: NodeId) {
        let waiting = u32::try_from(self.network.waiting(id)).unwrap_or(u32::MAX);
        self.set_status(id, Status::Up);
        self.network.resume(id);
        self.log(id, What::Thawed { waiting });
    }

    /// Sets the state of a node, on behalf of the current origin.
    fn set_status(&mut self, id: NodeId, status: Status) {
        let by = match self.command_origin {
            CommandOrigin::Schedule(number) if status != Status::Up => Some(number),
            CommandOrigin::Person | CommandOrigin::Schedule(_) | CommandOrigin::Reapplied(_) => {
                None
            }
        };
        if let Some(member) = self.members.get_mut(id) {
            member.status = status;
            member.by = by;
            member.revision += 1;
        }
    }

    // -- inputs from a person --

    /// Returns the targets, which must be up; for others the error says what to do first.
    fn find_up(&self, target: &Target) -> Result<Vec<NodeId>, Refusal> {
        let nobody = "no node is up and running; thaw or restart all first";
        self.find_all(target, &[Status::Up], nobody, |name, status| match status {
            Status::Dead => format!("{name} is dead; restart {name} first"),
            Status::Frozen | Status::Up => format!("{name} is frozen; thaw {name} first"),
        })
    }

    fn choose_book(
        &mut self,
        command: &Command,
        target: &Target,
        title: Option<&str>,
    ) -> Result<(), Refusal> {
        let ids = self.find_up(target)?;
        let book = match title {
            Some(title) => Rc::make_mut(&mut self.directory).book(title)?,
            None => BookId::GONE,
        };
        self.record(command);
        self.update_many(ids.len(), |run| {
            for id in ids {
                run.input(id, Input::Pick(book), Cause::Other);
            }
        });
        Ok(())
    }

    fn put_clock_ahead(
        &mut self,
        command: &Command,
        target: &Target,
        ahead: Span,
    ) -> Result<(), Refusal> {
        let ids = self.find_up(target)?;
        self.record(command);
        for id in ids {
            self.input(id, Input::ClockAhead(ahead), Cause::Other);
        }
        Ok(())
    }

    fn send_by_hand(
        &mut self,
        command: &Command,
        target: &Target,
        message: &WireMessage,
    ) -> Result<Steps, Refusal> {
        let nobody = "every node is dead; restart all first";
        let ids = self.find_all(target, &[Status::Up, Status::Frozen], nobody, |name, _| {
            format!("{name} is dead; restart {name} first")
        })?;
        let message = Rc::make_mut(&mut self.directory).take_in(message)?;
        self.note_manual_forgery(&message);
        self.record(command);
        Ok(Steps::Inject { to: ids, message })
    }

    fn join(
        &mut self,
        command: &Command,
        node: &NodeRef,
        introducer: &NodeRef,
    ) -> Result<(), Refusal> {
        let ids = self.find_up(&Target::Node(node.clone()))?;
        let introducer = self.find(introducer)?;
        if ids.contains(&introducer) {
            return Err(format!(
                "{} cannot join through itself",
                self.name(introducer)
            ));
        }
        self.record(command);
        for id in ids {
            self.input(id, Input::Join(introducer), Cause::Other);
        }
        Ok(())
    }

    /// Returns a node and others, none of which is dead.
    fn find_peers(&self, a: &NodeRef, b: &NodeRef) -> Result<(NodeId, Vec<NodeId>), Refusal> {
        let (a, mut others) = (self.find(a)?, self.find_some(b)?);
        others.retain(|b| *b != a);
        if others.is_empty() {
            return Err(format!("{} cannot be its own peer", self.name(a)));
        }
        for &id in [a].iter().chain(&others) {
            if self.member(id).status == Status::Dead {
                let name = self.name(id);
                return Err(format!("{name} is dead; restart {name} first"));
            }
        }
        Ok((a, others))
    }

    fn knows(&self, a: NodeId, b: NodeId) -> bool {
        self.member(a).node.peers().binary_search(&b).is_ok()
    }

    fn link(&mut self, command: &Command, a: &NodeRef, b: &NodeRef) -> Result<(), Refusal> {
        let (a, mut others) = self.find_peers(a, b)?;
        let names = format!("{} and {}", self.name(a), self.name(others[0]));
        others.retain(|&b| !self.knows(a, b) || !self.knows(b, a));
        if others.is_empty() {
            return Err(format!("{names} are peers already"));
        }
        let new = others.iter().filter(|b| !self.knows(a, **b)).count();
        let more = others.iter().map(|&b| (b, usize::from(!self.knows(b, a))));
        for (id, more) in [(a, new)].into_iter().chain(more) {
            if more > 0 && self.member(id).node.peers().len() + more > PEERS_MAX {
                let name = self.name(id);
                return Err(format!(
                    "{name} has {PEERS_MAX} peers, the limit; unlink one first"
                ));
            }
        }
        self.record(command);
        for b in others {
            self.input(a, Input::Link(b), Cause::Other);
            self.input(b, Input::Link(a), Cause::Other);
        }
        Ok(())
    }

    fn unlink(&mut self, command: &Command, a: &NodeRef, b: &NodeRef) -> Result<(), Refusal> {
        let (a, mut others) = self.find_peers(a, b)?;
        let names = format!("{} and {}", self.name(a), self.name(others[0]));
        others.retain(|&b| self.knows(a, b) || self.knows(b, a));
        if others.is_empty() {
            return Err(format!("{names} are not peers"));
        }
        self.record(command);
        for b in others {
            self.input(a, Input::Unlink(b), Cause::Other);
            self.input(b, Input::Unlink(a), Cause::Other);
        }
        Ok(())
    }

    fn set(&mut self, setting: Setting) {
        let setting = match setting {
            Setting::Number(setting, value) => {
                self.settings.set(setting, value);
                setting
            }
            Setting::Topology(topology) => {
                self.topology = topology;
                return;
            }
            Setting::Names(seed) => {
                self.names = seed.unwrap_or(self.people);
                return;
            }
        };
        // Other settings take effect when they are next read; these belong to timers, which must be set again.
        let input = match setting {
            GOSSIP | ROUNDS => Input::GossipChanged,
            REPICK => Input::RepickChanged,
            _ => return,
        };
        self.input_to_all_up(&input);
    }

    fn input_to_all_up(&mut self, input: &Input<'_>) {
        let up = self
            .members
            .iter()
            .filter(|(_, member)| member.status != Status::Dead);
        let ids: Vec<NodeId> = up.map(|(id, _)| id).collect();
        for id in ids {
            self.input(id, input.clone(), Cause::Other);
        }
    }
}
