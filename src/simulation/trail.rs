//! The trail of a run: which rule each node applied, and because of what. It is kept only in a replay that asks for it, and has no
//! effect on the run.

use std::collections::{BTreeMap, VecDeque};

use super::{Simulation, Status};
use crate::base::time::{SimTime, Span};
use crate::message::{BookId, Kind, Message, NodeId, Packet};
use crate::node::{Node, Output, ProtocolTimer, Report, Timer, Verdict};
use crate::protocol::guide::running;
use crate::protocol::{Citation, Effect, Layer, MemberView, Membership, ProtocolConfig};
use crate::simulation::journal::Transit;
use journeys::{Journey, Journeys};

mod journeys;

/// The most nodes whose links and tables a trail keeps. The picture of a larger room has no space for them.
pub(crate) const MARKED_NODES_MAX: usize = 24;
/// The rounds without an act after which no node is expected to take an exchange up again.
const QUIET_ROUNDS: u64 = 6;

/// One application of a rule at one node, or what a node did by no rule.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Act {
    pub at: SimTime,
    pub node: NodeId,
    /// The index of the act that sent the message, set the timer, or is continued. It is an earlier one.
    pub cause: Option<usize>,
    /// It follows on a message, a timer or an earlier act. If it has no `cause`, that is before the trail.
    pub is_reaction: bool,
    /// The number of the message whose arrival this is.
    pub arrival: Option<u64>,
    pub layer: Layer,
    /// The protocols that ran.
    pub config: ProtocolConfig,
    pub by: By,
    /// What the node does, as a phrase with placeholders; empty if the protocol does not say.
    pub does: &'static str,
    /// What has to happen for that phrase to be true.
    pub needs: Effect,
    /// The node that it concerns, or whose news it concerns.
    pub about: Option<NodeId>,
    /// The longest time for which the node waits from now on.
    pub awaits: Option<Span>,
    pub sent: Vec<Sent>,
    /// The news that the node has stored.
    pub learned: Vec<Message>,
    /// The strong links that the node has gained (`true`) or lost.
    pub links: Vec<(NodeId, bool)>,
    /// The node's table before and after the event, if the protocol compares tables.
    pub tables: Option<Box<[Table; 2]>>,
}

/// The authority for an act.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum By {
    Nothing,
    Rule(u8),
    /// A line of a script.
    Line(usize),
}

/// A message that was sent.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sent {
    pub number: u64,
    pub to: NodeId,
    pub packet: Packet,
}

/// A node's table: for each node the version and the book, or the count and no book.
pub(crate) type Table = BTreeMap<NodeId, (u64, Option<BookId>)>;

/// The state of a node after its last input.
#[derive(Clone, Debug, Default)]
struct Seen {
    links: Vec<NodeId>,
    /// The table of each layer.
    tables: [Table; 2],
}

/// The identity of a timer: its node, protocol, purpose, subject and number.
type TimerKey = (NodeId, u8, u8, NodeId, u32);

/// The acts of a run from some instant on, in order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Trail {
    pub acts: Vec<Act>,
    pub journeys: Journeys,
    /// The act that sent each message.
    senders: BTreeMap<u64, usize>,
    /// The acts that have set the timers that still run, the earliest first.
    timers: BTreeMap<TimerKey, VecDeque<usize>>,
    /// The latest act of a node that concerned another, and whether it is of the membership protocol.
    concerns: BTreeMap<(NodeId, bool, NodeId), usize>,
    seen: BTreeMap<NodeId, Seen>,
}

/// What set a node going.
#[derive(Clone, Copy)]
pub(super) enum Trigger {
    Arrival(u64),
    Timer(ProtocolTimer),
    Other,
}

fn key(node: NodeId, timer: ProtocolTimer) -> TimerKey {
    (node, timer.protocol, timer.what, timer.about, timer.nth)
}

fn compares(config: &ProtocolConfig, layer: Layer) -> bool {
    running(config, layer).is_some_and(|entry| entry.guide.compares)
}

impl Act {
    /// Returns whether it has done what its phrase says. A rule may find nobody to send to, or nothing to store.
    pub(crate) fn has_effect(&self) -> bool {
        match self.needs {
            Effect::Any => true,
            Effect::Sending => !self.sent.is_empty(),
            Effect::Storing => !self.learned.is_empty(),
        }
    }

    /// Returns whether nothing is known of it yet but what the node has stored.
    fn is_blank(&self) -> bool {
        self.by == By::Nothing && self.does.is_empty() && self.sent.is_empty()
    }

    fn is_membership(&self) -> bool {
        self.layer == Layer::Membership
    }
}

impl Trail {
    /// Returns the index of the act that sent a message.
    pub(crate) fn sender(&self, message: u64) -> Option<usize> {
        self.senders.get(&self.journeys.original(message)).copied()
    }

    /// Returns the index of the first act of an act's exchange.
    pub(crate) fn root(&self, mut act: usize) -> usize {
        while let Some(cause) = self.acts[act].cause {
            act = cause;
        }
        act
    }

    /// Returns the indexes of all acts of an act's exchange, in order.
    pub(crate) fn exchange(&self, act: usize) -> Vec<usize> {
        let root = self.root(act);
        let mut members = vec![root];
        for (index, act) in self.acts.iter().enumerate().skip(root + 1) {
            if act
                .cause
                .is_some_and(|cause| members.binary_search(&cause).is_ok())
            {
                members.push(index);
            }
        }
        members
    }

    /// Notes a timer that the network has set because a message did not arrive.
    pub(super) fn note_notice(&mut self, node: NodeId, timer: ProtocolTimer, message: u64) {
        let sender = self.sender(message);
        self.timers
            .entry(key(node, timer))
            .or_default()
            .extend(sender);
    }

    /// Adds the acts of one input. `numbers` are those of the messages among the outputs.
    fn note(
        &mut self,
        blank: Act,
        outputs: &[Output],
        citations: &[(usize, Citation)],
        numbers: &[u64],
    ) {
        let mut citations = citations.iter().peekable();
        let mut numbers = numbers.iter();
        // The next act is caused by the one before it, if the input has a cause at all.
        let mut next = blank;
        self.acts.push(next.clone());
        for place in 0..=outputs.len() {
            while let Some((_, citation)) = citations.next_if(|(at, _)| *at <= place) {
                self.cite(*citation, &mut next);
            }
            match outputs.get(place) {
                Some(Output::Send { to, packet, .. }) => {
                    let kind = packet.kind();
                    let layer = if kind.protocol < Membership::FIRST {
                        Layer::Dissemination
                    } else {
                        Layer::Membership
                    };
                    if kind != Kind::RUMOR && layer != self.last().layer {
                        self.open(layer, By::Nothing, "", &mut next);
                    }
                    let number = numbers.next().copied().unwrap_or(0);
                    let to = *to;
                    let packet = packet.clone();
                    self.senders.insert(number, self.acts.len() - 1);
                    self.last().sent.push(Sent { number, to, packet });
                }
                Some(Output::Wake {
                    timer: Timer::Own(timer),
                    ..
                }) => {
                    let waiting = self.timers.entry(key(next.node, *timer)).or_default();
                    waiting.push_back(self.acts.len() - 1);
                }
                Some(Output::Report(Report::Heard {
                    message,
                    verdict: Verdict::New { .. },
                    ..
                })) => {
                    self.last().learned.push(*message);
                    self.concern(message.origin);
                }
                _ => {}
            }
        }
    }

    fn last(&mut self) -> &mut Act {
        self.acts.last_mut().expect("BUG: an input has no act")
    }

    /// Goes on with an act of that kind: the current one if it is the same or still blank, or else a new one.
    fn open(&mut self, layer: Layer, by: By, does: &'static str, next: &mut Act) {
        let index = self.acts.len() - 1;
        let act = self.last();
        let is_same = (act.layer, act.by, act.does) == (layer, by, does);
        let is_continuation = act.cause != next.cause;
        if !act.is_blank() && (!is_same || is_continuation) {
            if next.cause.is_some() && !is_continuation {
                next.cause = Some(index);
            }
            self.acts.push(next.clone());
        }
        let act = self.last();
        act.layer = layer;
        act.by = by;
        act.does = does;
    }

    fn cite(&mut self, citation: Citation, next: &mut Act) {
        match citation {
            Citation::Rule(layer, number, does, needs) => {
                let by = if number == 0 {
                    By::Nothing
                } else {
                    By::Rule(number)
                };
                self.open(layer, by, does, next);
                self.last().needs = needs;
            }
            Citation::Line(line) => self.open(Layer::Dissemination, By::Line(line), "", next),
            Citation::Concerns(about) => self.concern(about),
            Citation::Continues(about) => {
                if self.last().about.is_some_and(|other| other != about) {
                    let Act {
                        layer,
                        by,
                        does,
                        needs,
                        ..
                    } = *self.last();
                    self.acts.push(Act {
                        layer,
                        by,
                        does,
                        needs,
                        ..next.clone()
                    });
                }
                let index = self.acts.len() - 1;
                let is_membership = self.last().is_membership();
                let earlier = self
                    .concerns
                    .get(&(next.node, is_membership, about))
                    .copied();
                if earlier != Some(index) {
                    let act = self.last();
                    act.cause = earlier;
                    act.arrival = None;
                    act.is_reaction = true;
                }
                self.concern(about);
            }
            Citation::Awaits(about, span) => {
                self.last().awaits = Some(span);
                self.concern(about);
            }
        }
    }

    fn concern(&mut self, about: NodeId) {
        let index = self.acts.len() - 1;
        let act = self.last();
        act.about.get_or_insert(about);
        let key = (act.node, act.is_membership(), about);
        self.concerns.insert(key, index);
    }

    /// Gives the acts from `first` on the changes of their node's links and tables.
    fn note_changes(&mut self, first: usize, node: &Node, config: &ProtocolConfig) {
        let after = Seen::of(node, config);
        let before = self
            .seen
            .insert(node.id(), after.clone())
            .unwrap_or_default();
        let acts = &mut self.acts[first..];
        for act in acts.iter_mut() {
            if compares(config, act.layer) {
                let layer = usize::from(act.is_membership());
                act.tables = Some(Box::new([
                    before.tables[layer].clone(),
                    after.tables[layer].clone(),
                ]));
            }
        }
        let gained = after
            .links
            .iter()
            .filter(|peer| !before.links.contains(peer))
            .map(|peer| (*peer, true));
        let lost = before
            .links
            .iter()
            .filter(|peer| !after.links.contains(peer))
            .map(|peer| (*peer, false));
        for (peer, is_gained) in gained.chain(lost) {
            let writer = acts
                .iter()
                .position(|act| act.sent.iter().any(|sent| sent.to == peer));
            acts[writer.unwrap_or(0)].links.push((peer, is_gained));
        }
    }
}

impl Seen {
    fn of(node: &Node, config: &ProtocolConfig) -> Self {
        let is_strong = |peer: &NodeId| {
            if config.about().chooses_links {
                node.dissemination()
                    .role(*peer)
                    .is_some_and(|role| role != SPARE)
            } else {
                !config.about_membership().keeps_watch
            }
        };
        let links = node.peers().iter().copied().filter(is_strong).collect();
        if !compares(config, Layer::Dissemination) && !compares(config, Layer::Membership) {
            return Self {
                links,
                ..Self::default()
            };
        }

        let own = node.row(node.id()).map(|row| (node.id(), row));
        let rows = node
            .books()
            .iter()
            .map(|(origin, row)| (origin, *row))
            .chain(own);
        let beliefs = node
            .membership()
            .members()
            .into_iter()
            .flat_map(MemberView::iter);
        Self {
            links,
            tables: [
                rows.map(|(origin, row)| (origin, (row.version, Some(row.book))))
                    .collect(),
                beliefs
                    .map(|belief| (belief.said.about, (belief.said.number.into(), None)))
                    .collect(),
            ],
        }
    }
}

/// The [role](crate::protocol::Protocol::role) of a link that news does not travel on.
pub(crate) const SPARE: &str = "lazy";

impl Simulation {
    /// Returns the table that a node has now, if the protocol of that layer compares tables.
    pub(crate) fn compared_table(&self, node: NodeId, layer: Layer) -> Option<Table> {
        let member = self
            .members
            .get(node)
            .filter(|_| compares(&self.choice, layer))?;
        let [books, counts] = Seen::of(&member.node, &self.choice).tables;
        Some(if layer == Layer::Membership {
            counts
        } else {
            books
        })
    }

    /// Returns this run before its first command, keeping a trail.
    pub(crate) fn unbegun_with_trail(&self) -> Self {
        Self::with_people(self.seed, self.people).with_trail()
    }

    /// Returns the run, keeping a trail from now on.
    pub(crate) fn with_trail(mut self) -> Self {
        let marked = self
            .members
            .iter()
            .filter(|(_, member)| self.is_marked() && member.status != Status::Dead);
        self.trail = Some(Box::new(Trail {
            seen: marked
                .map(|(id, member)| (id, Seen::of(&member.node, &self.choice)))
                .collect(),
            ..Trail::default()
        }));
        self
    }

    /// Returns the run at the end of a replay: its trail also has the journeys of the messages that are still in flight.
    pub(crate) fn with_flights_in_trail(mut self) -> Self {
        if let Some(trail) = &mut self.trail {
            for flight in self.network.flights_unsorted() {
                trail.journeys.note(&Transit::of(flight), None, None);
            }
        }
        self
    }

    /// Returns whether the trail has the end of an act's exchange: none of its messages and timers is pending, and no node is likely to
    /// take it up in a later round.
    pub(crate) fn has_exchange_ended(&self, act: usize) -> bool {
        let Some(trail) = self.trail() else {
            return false;
        };
        let members = trail.exchange(act);
        let is_member = |act: &usize| members.binary_search(act).is_ok();

        let mut sent = members.iter().flat_map(|act| &trail.acts[*act].sent);
        let mut flights = self.network.flights_unsorted();
        let is_pending = sent.any(|sent| {
            !trail
                .journeys
                .get(sent.number)
                .is_some_and(Journey::has_ended)
        }) || flights
            .any(|flight| trail.sender(flight.number).as_ref().is_some_and(is_member))
            || trail.timers.values().flatten().any(is_member);

        let last = &trail.acts[members[members.len() - 1]];
        let is_quiet =
            self.now().since(last.at).as_micros() / QUIET_ROUNDS >= self.round().as_micros();
        // A flooding node is done with a message when it has passed it on.
        let is_flood = !last.is_membership() && last.config.about().floods;
        !is_pending && (is_flood || is_quiet || !trail.concerns.values().any(is_member))
    }

    pub(crate) fn trail(&self) -> Option<&Trail> {
        self.trail.as_deref()
    }

    /// Returns whether the room is small enough for marks.
    pub(crate) fn is_marked(&self) -> bool {
        self.members.len() <= MARKED_NODES_MAX
    }

    /// Adds an input of a node to the trail.
    pub(super) fn extend_trail(
        &mut self,
        node: NodeId,
        trigger: Trigger,
        outputs: &[Output],
        citations: &[(usize, Citation)],
        numbers: &[u64],
    ) {
        let at = self.now();
        let is_marked = self.is_marked();
        let Some(trail) = &mut self.trail else { return };
        let (cause, arrival) = match trigger {
            Trigger::Arrival(number) => {
                (trail.sender(number), Some(trail.journeys.original(number)))
            }
            Trigger::Timer(timer) => (
                trail
                    .timers
                    .get_mut(&key(node, timer))
                    .and_then(VecDeque::pop_front),
                None,
            ),
            Trigger::Other => (None, None),
        };
        let blank = Act {
            at,
            node,
            cause,
            is_reaction: !matches!(trigger, Trigger::Other),
            arrival,
            layer: cause.map_or(Layer::Dissemination, |cause| trail.acts[cause].layer),
            config: self.choice,
            by: By::Nothing,
            does: "",
            needs: Effect::Any,
            about: None,
            awaits: None,
            sent: Vec::new(),
            learned: Vec::new(),
            links: Vec::new(),
            tables: None,
        };
        let first = trail.acts.len();
        trail.note(blank, outputs, citations, numbers);
        if let Some(member) = self.members.get(node).filter(|_| is_marked) {
            trail.note_changes(first, &member.node, &self.choice);
        }
    }
}
