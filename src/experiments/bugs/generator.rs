//! Random cases: small rooms first, each with its own subset of the faults.
//!
//! Random loss, duplicates and delays are drawn here, as faults of single messages, so that shrinking can take them away one by one.

use super::case::{
    Action, COMPLETE, Case, Fate, LINE, Line, MessageFault, NodeIndex, TITLES, TOPOLOGIES,
    join_count,
};
use super::fairness::HOPS_MAX;
use super::faults::{Fault, Faults};
use super::subject::Subject;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::protocol::Question;
use crate::scenario::file::SEED;
use crate::topology::Topology;

/// The most nodes times rounds of the time with faults. A script that keeps an ID for each rumor stays within its limits.
const NODE_ROUNDS_MAX: u64 = 600;
/// The fewest rounds of a long run.
const LONG_ROUNDS: u64 = 20;
/// About the most lines of one kind of fault.
const LINES_MAX: u64 = 200;
/// The most requests of a run.
const REQUESTS_MAX: u64 = 40;
/// The most nodes of a room in which everyone is everyone's peer.
const COMPLETE_MAX: NodeIndex = 7;

/// A sequence of random draws.
#[derive(Clone, Debug)]
pub(super) struct Draws {
    stream: Stream,
    drawn: u64,
}

impl Draws {
    pub(super) fn new(seed: Seed, number: u64) -> Self {
        let stream = Stream::new(seed, Purpose::Seed, 1).inner(number);
        Self { stream, drawn: 0 }
    }

    fn bits(&mut self) -> u64 {
        self.drawn += 1;
        self.stream.draw(self.drawn).bits()
    }

    pub(super) fn between(&mut self, least: u64, most: u64) -> u64 {
        least + self.bits() % (most.max(least) - least + 1)
    }

    pub(super) fn one_in(&mut self, many: u64) -> bool {
        self.between(1, many) == 1
    }

    pub(super) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.between(1, items.len() as u64) as usize - 1]
    }

    /// Returns a number from 1 to `most`, small ones more often.
    fn mostly_small(&mut self, most: u64) -> u64 {
        let most = self.between(1, most);
        self.between(1, most)
    }

    /// Returns the seed of a room; often the one that needs no line.
    pub(super) fn seed(&mut self) -> Seed {
        if self.one_in(2) {
            SEED
        } else {
            Seed(self.between(2, 999))
        }
    }

    /// Returns a topology in which no two of so many nodes are too far apart, and messages not too many.
    pub(super) fn topology(&mut self, subject: &Subject, nodes: NodeIndex) -> usize {
        if subject.is_about_members() {
            // Up to three nodes all know all anyway.
            return if nodes > 3 { COMPLETE } else { 0 };
        }
        loop {
            // Sparse rooms show most bugs, because no other path makes up for them.
            let most = self.pick(&[2, TOPOLOGIES.len() as u64 - 1]);
            let index = self.between(0, most) as usize;
            let fits = match TOPOLOGIES[index] {
                Topology::Line => nodes <= HOPS_MAX + 1,
                Topology::Ring => nodes <= 2 * HOPS_MAX + 1,
                Topology::Complete => nodes <= COMPLETE_MAX,
                Topology::Tree | Topology::Grid => nodes <= 25,
                _ => true,
            };
            if fits {
                return if nodes == 2 { 0 } else { index };
            }
        }
    }
}

/// Returns the case of a search's run with that number.
pub(super) fn numbered(subject: &Subject, faults: Faults, seed: Seed, run: u64) -> Case {
    let mut draws = Draws::new(seed, run);
    let (least, most) = match (run, draws.between(1, 100)) {
        (..10, _) => (2, 2),
        (10..50, _) => (2, 3),
        (50..120, _) => (3, 5),
        (_, ..=65) => (2, 5),
        (_, 66..=88) => (5, 8),
        (_, 89..=97) => (8, 13),
        _ => (13, subject.nodes.into()),
    };
    let nodes = (draws.between(least, most) as NodeIndex).min(subject.nodes);
    let kinds: Vec<Fault> = faults.kinds().collect();
    drawn(subject, &kinds, nodes, &mut draws)
}

/// Returns a case with so many nodes, and some of these faults.
pub(super) fn drawn(
    subject: &Subject,
    faults: &[Fault],
    nodes: NodeIndex,
    draws: &mut Draws,
) -> Case {
    let mut settings: Vec<usize> = (0..subject.settings.len()).collect();
    if draws.one_in(8) && nodes <= COMPLETE_MAX {
        settings.retain(|setting| Some(*setting) != subject.sparse);
    }
    // Long runs are cheap in the smallest rooms.
    let rounds = if nodes <= 5 && draws.one_in(if nodes == 2 { 3 } else { 6 }) {
        draws.pick(&[1, 1, 2, 2, 4, 8, 15]) * LONG_ROUNDS
    } else {
        draws.pick(&[2, 3, 4, 6, 8, 12])
    };
    let rounds = rounds.min(NODE_ROUNDS_MAX / u64::from(nodes));
    let mut case = Case {
        seed: draws.seed(),
        settings,
        topology: draws.topology(subject, nodes),
        nodes,
        lines: Vec::new(),
        end: rounds * subject.round_ms,
    };
    // Here only a slow shortcut brings the ends within the hops of a rumor, so the copy that arrives first may have too few left.
    let is_too_long = faults.contains(&Fault::Lag)
        && nodes > HOPS_MAX + 1
        && !subject.is_about_members()
        && draws.one_in(2);
    if is_too_long {
        (case.nodes, case.topology) = (HOPS_MAX + 2, LINE);
    }
    let mut draft = Draft::of(subject, case, draws);
    if is_too_long {
        draft.add_slow_shortcut();
    }
    let share = draft.draws.pick(&[1, 2, 2, 3, 4]);
    for fault in faults {
        if draft.draws.one_in(share) {
            draft.add_many(*fault);
        }
    }
    draft.add_all_news();
    draft.finish()
}

/// A case to which lines are added.
pub(super) struct Draft<'a> {
    case: Case,
    draws: &'a mut Draws,
    subject: &'a Subject,
    round: u64,
    /// The links on which messages are likely.
    links: Vec<(NodeIndex, NodeIndex)>,
    /// The node that gets most new favourites, requests and faults.
    busy: NodeIndex,
}

impl<'a> Draft<'a> {
    pub(super) fn of(subject: &'a Subject, case: Case, draws: &'a mut Draws) -> Self {
        let nodes = case.nodes;
        // A script may also write to a node that it has only heard of.
        let links = if subject.finds_peers || nodes <= 5 && draws.one_in(8) {
            let others = |a| (0..nodes).filter(move |b| a != *b).map(move |b| (a, b));
            (0..nodes).flat_map(others).collect()
        } else {
            case.links()
        };
        Self {
            busy: draws.between(1, nodes.into()) as NodeIndex - 1,
            case,
            draws,
            subject,
            round: subject.round_ms,
            links,
        }
    }

    pub(super) fn finish(mut self) -> Case {
        self.case.sort();
        self.case
    }

    fn add(&mut self, at: u64, action: Action) {
        self.case.lines.push(Line { at, action });
    }

    fn pick_node(&mut self) -> NodeIndex {
        if self.draws.one_in(2) {
            self.busy
        } else {
            self.draws.between(1, self.case.nodes.into()) as NodeIndex - 1
        }
    }

    /// Returns a span up to `most`, in steps that are fine enough for races between messages.
    fn pick_span(&mut self, most: u64) -> u64 {
        let step = if self.round >= 500 { 50 } else { 1 };
        self.draws.between(0, most / step) * step
    }

    /// Returns an instant; often one close to another command, where races are.
    fn pick_instant(&mut self) -> u64 {
        let times = self.case.lines.iter().map(|line| line.at);
        let times: Vec<u64> = times.filter(|at| *at > 0).collect();
        if times.is_empty() || self.draws.one_in(2) {
            let most = self
                .draws
                .pick(&[self.case.end.min(3 * self.round), self.case.end]);
            return self.pick_span(most);
        }
        let (other, most) = (self.draws.pick(&times), self.draws.pick(&[8, 1]));
        let apart = self.pick_span(self.round / most);
        if self.draws.one_in(3) {
            other.saturating_sub(apart)
        } else {
            other + apart
        }
    }

    /// Returns the beginning and the end of an outage.
    fn pick_outage(&mut self) -> (u64, u64) {
        let (from, end) = (self.pick_instant(), self.case.end);
        // Nodes give up on each other only after long, and that shows only if news is still on its way.
        if end >= LONG_ROUNDS * self.round && self.draws.one_in(3) {
            return (
                self.pick_span(self.round / 2),
                end - self.pick_span(end / 2),
            );
        }
        let most = self.draws.pick(&[self.round / 4, 2 * self.round, end, end]);
        let until = from + self.pick_span(most);
        (from, until.min(end.max(from) + self.round))
    }

    /// Adds a new favourite, or a request if the script has a question and takes any.
    pub(super) fn add_news(&mut self) {
        match self.subject.question {
            None => self.add_favourite(),
            Some(question) if self.subject.takes_requests => self.add_request(question),
            Some(_) => {}
        }
    }

    fn add_all_news(&mut self) {
        if self.subject.question.is_none() {
            return self.add_favourites();
        }
        let many = self.draws.pick(&[12, 12, 12, REQUESTS_MAX]);
        for _ in 0..self.draws.pick(&[1, 1, 2, 2, 3, 4, 6, many]) {
            self.add_news();
        }
    }

    fn add_request(&mut self, question: Question) {
        let (at, node) = (self.pick_instant(), self.pick_node());
        let value = match question {
            // Equal values show a counter that takes them for duplicates.
            Question::Sum => self.draws.between(1, 5),
            // A set refuses a value that it has had. Values of one digit sort differently as texts.
            _ => self.draws.between(2, 99),
        };
        self.add(at, Action::Request(node, value as u32));
    }

    fn add_favourite(&mut self) {
        let (at, node) = (self.pick_instant(), self.pick_node());
        let title = self.draws.between(1, TITLES.len() as u64) as usize - 1;
        self.add(at, Action::Book(node, title));
    }

    fn add_favourites(&mut self) {
        if self.draws.one_in(8) {
            let (from, until) = self.pick_outage();
            let every = (self.round / self.draws.pick(&[1, 2, 4, 10])).max(100);
            // The first comes after a whole period.
            let until = (until + 2 * every).min(from + every * 300 / u64::from(self.case.nodes));
            self.add(from, Action::Repick(every));
            return self.add(until, Action::Repick(0));
        }
        for _ in 0..self.draws.pick(&[0, 1, 1, 2, 2, 3, 4, 6, 12]) {
            self.add_favourite();
        }
    }

    /// Adds one fault.
    pub(super) fn add_one(&mut self, fault: Fault) {
        let (node, (from, until)) = (self.pick_node(), self.pick_outage());
        let (begin, end) = match fault {
            Fault::Loss | Fault::Duplicate | Fault::Reorder => {
                let (link, most) = (self.draws.pick(&self.links), self.guess_messages_on_link());
                let first = self.draws.mostly_small(most);
                let count = self.draws.pick(&[1, 1, 1, 1, 2, 3, 5, 8, most]);
                let count = if self.is_brief(fault) { 1 } else { count };
                return self.add_messages(fault, link, first, count);
            }
            Fault::Crash => return self.add_crash(from, node),
            Fault::Join => return self.add_join(from, node),
            Fault::Lag => {
                let link = self.draws.pick(&self.links);
                return self.add_lag(link);
            }
            Fault::Partition if self.draws.one_in(4) => {
                let (from, to) = self.draws.pick(&self.links);
                (Action::Cut(from, to), Action::Heal)
            }
            Fault::Partition => {
                let all = u64::MAX >> (u64::BITS - u32::from(self.case.nodes));
                let any = self.draws.between(1, all - 1);
                let side = self.draws.pick(&[1 << node, (1 << node.max(1)) - 1, any]);
                (Action::Partition(side), Action::Heal)
            }
            Fault::Freeze => (Action::Freeze(node), Action::Thaw(node)),
            Fault::Restart => (Action::Kill(node), Action::Restart(node)),
            Fault::Amnesia => (
                Action::Kill(node),
                Action::Wipe(node, !self.draws.one_in(3)),
            ),
        };
        self.add(from, begin);
        self.add(until, end);
        if fault == Fault::Amnesia {
            self.add(until, Action::Relink(node));
        }
    }

    /// Returns whether a fault may hit only single messages, and those briefly. A failure detector takes more for a crash.
    fn is_brief(&self, fault: Fault) -> bool {
        self.subject.is_about_members() && fault != Fault::Duplicate
    }

    /// Adds a crash for good, unless the other nodes could not reach each other then.
    fn add_crash(&mut self, at: u64, node: NodeIndex) {
        let is_killed = |other: &NodeIndex| {
            self.case
                .lines
                .iter()
                .any(|line| line.action == Action::Kill(*other))
        };
        let mut unreached: Vec<NodeIndex> = (0..self.case.nodes)
            .filter(|other| *other != node && !is_killed(other))
            .collect();
        let fewest = if self.subject.is_about_members() {
            1
        } else {
            2
        };
        if unreached.len() < fewest {
            return;
        }
        let (links, mut next) = (self.case.links(), vec![unreached.remove(0)]);
        while let Some(reached) = next.pop() {
            next.extend(unreached.extract_if(.., |other| links.contains(&(reached, *other))));
        }
        if unreached.is_empty() {
            self.add(at, Action::Kill(node));
        }
    }

    fn add_join(&mut self, at: u64, peer: NodeIndex) {
        if self.case.nodes + join_count(&self.case.lines) < self.subject.nodes {
            self.add(at, Action::Join(peer));
        }
    }

    /// Makes a link slow, unless another is. Its messages take less than a round, or newer ones would overtake them on other ways.
    fn add_lag(&mut self, link: (NodeIndex, NodeIndex)) {
        if !self
            .case
            .lines
            .iter()
            .any(|line| matches!(line.action, Action::Lag(..)))
        {
            let quarters = self.draws.between(1, 3);
            self.add(0, Action::Lag(link, quarters * self.round / 4));
        }
    }

    /// Adds a slow link between two nodes of a line that are not neighbours.
    fn add_slow_shortcut(&mut self) {
        let last = u64::from(self.case.nodes) - 1;
        let from = self.draws.between(0, last - 2);
        let to = from + 1 + self.draws.mostly_small(last - from - 1);
        self.add_lag((from as NodeIndex, to as NodeIndex));
    }

    /// Adds a few faults of a kind, or for messages sometimes a share of all.
    fn add_many(&mut self, fault: Fault) {
        let is_of_messages = matches!(fault, Fault::Loss | Fault::Duplicate | Fault::Reorder);
        if !is_of_messages || self.is_brief(fault) || self.draws.one_in(2) {
            for _ in 0..self.draws.pick(&[1, 1, 2, 3]) {
                self.add_one(fault);
            }
            return;
        }
        let (percent, last) = (
            self.draws.pick(&[10, 25, 50, 75]),
            self.guess_messages_on_link(),
        );
        let first = if self.draws.one_in(2) {
            1
        } else {
            self.draws.between(1, last)
        };
        let expected = self.links.len() as u64 * (last - first + 1) * percent / 100;
        // Long storms come in bursts, which need fewer lines.
        let burst = expected.div_ceil(LINES_MAX).max(1);
        for link in self.links.clone() {
            for nth in (first..=last).step_by(burst as usize) {
                if self.draws.between(1, 100) <= percent {
                    self.add_messages(fault, link, nth, burst);
                }
            }
        }
    }

    /// Returns a guess at the number of messages on a link during the time with faults.
    fn guess_messages_on_link(&mut self) -> u64 {
        let rounds = (self.case.end / self.round).max(2);
        let nodes = u64::from(self.case.nodes);
        self.draws
            .pick(&[nodes, rounds, 2 * rounds, nodes * rounds])
    }

    fn add_messages(&mut self, fault: Fault, link: (NodeIndex, NodeIndex), first: u64, count: u64) {
        let fate = match fault {
            Fault::Loss => Fate::Lost,
            Fault::Duplicate => Fate::Duplicated,
            _ if self.is_brief(fault) => {
                Fate::Delayed(self.pick_span(self.round / 2).max(self.round / 8).max(1))
            }
            _ => {
                let most = [self.round / 4, self.round, 3 * self.round, self.case.end];
                let most = self.draws.pick(&most);
                Fate::Delayed(self.pick_span(most) + 50)
            }
        };
        let messages = MessageFault {
            link,
            first,
            count,
            fate,
        };
        self.add(0, Action::Messages(messages));
    }
}
