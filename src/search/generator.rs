//! Random cases: small rooms first, each with its own subset of the faults.
//!
//! Random loss, duplicates and delays are drawn here, as faults of single messages, so that shrinking can take them away one by one.

use super::case::{
    COMPLETE_TOPOLOGY_INDEX, Case, CaseAction, Interception, LINE_TOPOLOGY_INDEX, MessageFault,
    NodeIndex, TITLES, TOPOLOGIES, TimedAction, join_count, node_id,
};
use super::fairness::HOPS_MAX;
use super::faults::{FaultKind, Faults};
use super::preview::Preview;
use super::subject::SearchSetup;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::network::topology::Topology;
use crate::protocol::Question;
use crate::runs::scenario::SEED;

/// The limit for the number of nodes times the rounds with faults. A script that keeps an ID for each rumor stays within its memory.
const NODE_ROUNDS_MAX: u64 = 600;
/// The fewest rounds of a long run.
const LONG_RUN_ROUNDS_MIN: u64 = 20;
/// About the most actions of one kind of fault.
const ACTIONS_PER_FAULT_KIND_MAX: u64 = 200;
/// The most requests of a run.
const REQUESTS_MAX: u64 = 40;
/// The most nodes of a room in which everyone is everyone's peer.
const COMPLETE_NODES_MAX: NodeIndex = 7;
/// How often the leader of a run fails.
const LEADER_OUTAGE_COUNTS: [u64; 6] = [0, 1, 1, 2, 3, 8];
/// The most of these outages that are crashes.
const LEADER_CRASHES_MAX: u64 = 3;
/// The rounds after which it does: during an election, just after one, or long after.
const ROUNDS_BETWEEN_LEADER_OUTAGES: [u64; 4] = [3, 8, 12, 30];
/// The rounds for which it freezes, in which the others should elect another.
const LEADER_FREEZE_ROUNDS: u64 = 15;

/// A sequence of random draws.
#[derive(Clone, Debug)]
pub(super) struct Draws {
    stream: Stream,
    count: u64,
}

impl Draws {
    pub(super) fn new(seed: Seed, stream_number: u64) -> Self {
        let stream = Stream::new(seed, Purpose::Seed, 1).inner(stream_number);
        Self { stream, count: 0 }
    }

    fn bits(&mut self) -> u64 {
        self.count += 1;
        self.stream.draw(self.count).bits()
    }

    /// Returns a number in a range that includes both ends.
    pub(super) fn between(&mut self, min: u64, max: u64) -> u64 {
        min + self.bits() % (max.max(min) - min + 1)
    }

    /// Returns true once in so many draws, on average.
    pub(super) fn one_in(&mut self, odds: u64) -> bool {
        self.between(1, odds) == 1
    }

    pub(super) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.between(1, items.len() as u64) as usize - 1]
    }

    /// Returns a number from 1 to `max`, small ones more often.
    fn mostly_small(&mut self, max: u64) -> u64 {
        let max = self.between(1, max);
        self.between(1, max)
    }

    /// Returns the seed of a room; often the one that needs no line.
    pub(super) fn room_seed(&mut self) -> Seed {
        if self.one_in(2) {
            SEED
        } else {
            Seed(self.between(2, 999))
        }
    }

    /// Returns the index of a topology in which no two of so many nodes are too far apart, and messages not too many.
    pub(super) fn topology_index(&mut self, subject: &SearchSetup, node_count: NodeIndex) -> usize {
        if subject.kept_topology.is_some() {
            return 0;
        }
        if subject.has_question_about_nodes() {
            // Up to three nodes all know all anyway.
            return if node_count > 3 {
                COMPLETE_TOPOLOGY_INDEX
            } else {
                0
            };
        }
        loop {
            // Sparse rooms show most bugs, because no other path makes up for them.
            let max = self.pick(&[2, TOPOLOGIES.len() as u64 - 1]);
            let index = self.between(0, max) as usize;
            let fits = match TOPOLOGIES[index] {
                Topology::Line => node_count <= HOPS_MAX + 1,
                Topology::Ring => node_count <= 2 * HOPS_MAX + 1,
                Topology::Complete => node_count <= COMPLETE_NODES_MAX,
                Topology::Tree | Topology::Grid => node_count <= 25,
                _ => true,
            };
            if fits {
                return if node_count == 2 { 0 } else { index };
            }
        }
    }
}

/// Returns the case of a search's run with that number.
pub(super) fn case_of_run(
    subject: &SearchSetup,
    faults: Faults,
    seed: Seed,
    run_number: u64,
) -> Case {
    let mut draws = Draws::new(seed, run_number);
    // The first runs have the smallest rooms. Later ones are mostly small, by a draw in percent.
    let (nodes_min, nodes_max) = match (run_number, draws.between(1, 100)) {
        (..10, _) => (2, 2),
        (10..50, _) => (2, 3),
        (50..120, _) => (3, 5),
        (_, ..=65) => (2, 5),
        (_, 66..=88) => (5, 8),
        (_, 89..=97) => (8, 13),
        _ => (13, subject.nodes_max.into()),
    };
    let node_count = (draws.between(nodes_min, nodes_max) as NodeIndex).min(subject.nodes_max);
    let kinds: Vec<FaultKind> = faults.kinds().collect();
    random_case(subject, &kinds, node_count, &mut draws)
}

/// Returns a case with so many nodes, and some of these faults.
pub(super) fn random_case(
    subject: &SearchSetup,
    faults: &[FaultKind],
    node_count: NodeIndex,
    draws: &mut Draws,
) -> Case {
    let mut setup_command_indices: Vec<usize> = (0..subject.setup_commands.len()).collect();
    if draws.one_in(8) && node_count <= COMPLETE_NODES_MAX {
        setup_command_indices.retain(|index| Some(*index) != subject.peer_limit_command_index);
    }
    // Long runs are cheap in the smallest rooms.
    let rounds = if node_count <= 5 && draws.one_in(if node_count == 2 { 3 } else { 6 }) {
        draws.pick(&[1, 1, 2, 2, 4, 8, 15]) * LONG_RUN_ROUNDS_MIN
    } else {
        draws.pick(&[2, 3, 4, 6, 8, 12])
    };
    let rounds = rounds.min(NODE_ROUNDS_MAX / u64::from(node_count));
    let mut case = Case {
        seed: draws.room_seed(),
        setup_command_indices,
        topology_index: draws.topology_index(subject, node_count),
        node_count,
        actions: Vec::new(),
        earliest_end_ms: rounds * subject.round_ms,
    };
    // In a line that is longer than the TTL, only a slow shortcut connects the ends. The copy that arrives first may
    // have too few hops left.
    let is_longer_than_ttl = faults.contains(&FaultKind::Lag)
        && node_count > HOPS_MAX + 1
        && !subject.has_question_about_nodes()
        && subject.kept_topology.is_none()
        && draws.one_in(2);
    if is_longer_than_ttl {
        case.node_count = HOPS_MAX + 2;
        case.topology_index = LINE_TOPOLOGY_INDEX;
    }
    let mut builder = CaseBuilder::new(subject, case, draws);
    if is_longer_than_ttl {
        builder.add_slow_shortcut();
    }
    let fault_odds = builder.draws.pick(&[1, 2, 2, 3, 4]);
    for fault in faults {
        if builder.draws.one_in(fault_odds) {
            builder.add_faults_of_kind(*fault);
        }
    }
    builder.add_all_inputs();
    if subject.question == Some(Question::Leader) {
        builder.add_leader_outages(faults);
    }
    builder.finish()
}

/// A case to which random actions are added. Its times are in milliseconds.
pub(super) struct CaseBuilder<'a> {
    case: Case,
    draws: &'a mut Draws,
    subject: &'a SearchSetup,
    round_ms: u64,
    /// The links on which messages are likely.
    likely_links: Vec<(NodeIndex, NodeIndex)>,
    /// The node that gets most new favourites, requests and faults.
    focus_node: NodeIndex,
}

impl<'a> CaseBuilder<'a> {
    pub(super) fn new(subject: &'a SearchSetup, case: Case, draws: &'a mut Draws) -> Self {
        let node_count = case.node_count;
        // A script may also write to a node that it has only heard of.
        let initial_links = case.initial_links(subject);
        let links = if subject.may_write_to_any_node
            || initial_links.is_empty()
            || node_count <= 5 && draws.one_in(8)
        {
            let others = |a| {
                (0..node_count)
                    .filter(move |b| a != *b)
                    .map(move |b| (a, b))
            };
            (0..node_count).flat_map(others).collect()
        } else {
            initial_links
        };
        Self {
            focus_node: draws.between(1, node_count.into()) as NodeIndex - 1,
            case,
            draws,
            subject,
            round_ms: subject.round_ms,
            likely_links: links,
        }
    }

    pub(super) fn finish(mut self) -> Case {
        self.case.sort_actions();
        self.case
    }

    fn add(&mut self, at_ms: u64, action: CaseAction) {
        self.case.actions.push(TimedAction { at_ms, action });
    }

    fn pick_node(&mut self) -> NodeIndex {
        if self.draws.one_in(2) {
            self.focus_node
        } else {
            self.draws.between(1, self.case.node_count.into()) as NodeIndex - 1
        }
    }

    /// Returns a span up to `max`, in steps that are fine enough for races between messages.
    fn pick_span_ms(&mut self, max: u64) -> u64 {
        let grain_ms = if self.round_ms >= 500 { 50 } else { 1 };
        self.draws.between(0, max / grain_ms) * grain_ms
    }

    /// Returns an instant; often one close to another command, where races are.
    fn pick_instant_ms(&mut self) -> u64 {
        let times = self.case.actions.iter().map(|timed| timed.at_ms);
        let times: Vec<u64> = times.filter(|at_ms| *at_ms > 0).collect();
        if times.is_empty() || self.draws.one_in(2) {
            let max = self.draws.pick(&[
                self.case.earliest_end_ms.min(3 * self.round_ms),
                self.case.earliest_end_ms,
            ]);
            return self.pick_span_ms(max);
        }
        let anchor = self.draws.pick(&times);
        let divisor = self.draws.pick(&[8, 1]);
        let offset = self.pick_span_ms(self.round_ms / divisor);
        if self.draws.one_in(3) {
            anchor.saturating_sub(offset)
        } else {
            anchor + offset
        }
    }

    /// Returns the beginning and the end of an outage, or of a time with repicks.
    fn pick_interval_ms(&mut self) -> (u64, u64) {
        let start_ms = self.pick_instant_ms();
        let end_ms = self.case.earliest_end_ms;
        // Nodes give up on each other only after long, and that shows only if news is still on its way.
        if end_ms >= LONG_RUN_ROUNDS_MIN * self.round_ms && self.draws.one_in(3) {
            return (
                self.pick_span_ms(self.round_ms / 2),
                end_ms - self.pick_span_ms(end_ms / 2),
            );
        }
        let max = self
            .draws
            .pick(&[self.round_ms / 4, 2 * self.round_ms, end_ms, end_ms]);
        let until_ms = start_ms + self.pick_span_ms(max);
        (start_ms, until_ms.min(end_ms.max(start_ms) + self.round_ms))
    }

    /// Adds a new favourite, or a request if the script has a question and takes any.
    pub(super) fn add_input(&mut self) {
        match self.subject.question {
            None => self.add_favourite(),
            Some(question) if self.subject.takes_requests => self.add_request(question),
            Some(_) => {}
        }
    }

    fn add_all_inputs(&mut self) {
        if self.subject.question.is_none() {
            return self.add_favourites();
        }
        let large_input_count = self.draws.pick(&[12, 12, 12, REQUESTS_MAX]);
        for _ in 0..self.draws.pick(&[1, 1, 2, 2, 3, 4, 6, large_input_count]) {
            self.add_input();
        }
    }

    fn add_request(&mut self, question: Question) {
        let at_ms = self.pick_instant_ms();
        let node = self.pick_node();
        let value = match question {
            // Equal values show a counter that takes them for duplicates.
            Question::Sum => self.draws.between(1, 5),
            // There are many, since a set refuses a value twice. Those of one and of two digits sort differently as texts.
            _ => self.draws.between(2, 99),
        };
        self.add(at_ms, CaseAction::Request(node, value as u32));
    }

    fn add_favourite(&mut self) {
        let at_ms = self.pick_instant_ms();
        let node = self.pick_node();
        let title_index = self.draws.between(1, TITLES.len() as u64) as usize - 1;
        self.add(at_ms, CaseAction::NewFavourite(node, title_index));
    }

    fn add_favourites(&mut self) {
        if self.draws.one_in(8) {
            let (start_ms, until_ms) = self.pick_interval_ms();
            let period_ms = (self.round_ms / self.draws.pick(&[1, 2, 4, 10])).max(100);
            // The first comes after a whole period.
            let until_ms = (until_ms + 2 * period_ms)
                .min(start_ms + period_ms * 300 / u64::from(self.case.node_count));
            self.add(start_ms, CaseAction::Repick(period_ms));
            return self.add(until_ms, CaseAction::Repick(0));
        }
        for _ in 0..self.draws.pick(&[0, 1, 1, 2, 2, 3, 4, 6, 12]) {
            self.add_favourite();
        }
    }

    /// Adds one fault.
    pub(super) fn add_one_fault(&mut self, fault: FaultKind) {
        let node = self.pick_node();
        let (start_ms, until_ms) = self.pick_interval_ms();
        let (first_action, last_action) = match fault {
            FaultKind::Loss | FaultKind::Duplicate | FaultKind::Reorder => {
                let link = self.draws.pick(&self.likely_links);
                let messages_on_link = self.guess_messages_on_link();
                let first_ordinal = self.draws.mostly_small(messages_on_link);
                let count = self.draws.pick(&[1, 1, 1, 1, 2, 3, 5, 8, messages_on_link]);
                let count = if self.must_be_brief(fault) { 1 } else { count };
                return self.add_message_fault(fault, link, first_ordinal, count);
            }
            FaultKind::Crash => return self.try_add_crash(start_ms, node),
            FaultKind::Join => return self.try_add_join(start_ms, node),
            FaultKind::Lag => {
                let link = self.draws.pick(&self.likely_links);
                return self.try_add_slow_link(link);
            }
            FaultKind::Partition if self.draws.one_in(4) => {
                let (from, to) = self.draws.pick(&self.likely_links);
                (CaseAction::Cut(from, to), CaseAction::Heal)
            }
            FaultKind::Partition => {
                let all_nodes_mask = u64::MAX >> (u64::BITS - u32::from(self.case.node_count));
                let random_mask = self.draws.between(1, all_nodes_mask - 1);
                // One side is a single node, the first few nodes, or any of them.
                let side_mask = self
                    .draws
                    .pick(&[1 << node, (1 << node.max(1)) - 1, random_mask]);
                (CaseAction::Partition(side_mask), CaseAction::Heal)
            }
            FaultKind::Freeze => (CaseAction::Freeze(node), CaseAction::Thaw(node)),
            FaultKind::Restart => (CaseAction::Kill(node), CaseAction::Restart(node)),
            FaultKind::Amnesia if self.draws.one_in(3) => {
                (CaseAction::Kill(node), CaseAction::RestartBlank(node))
            }
            FaultKind::Amnesia => (CaseAction::Kill(node), CaseAction::RestartWithAmnesia(node)),
        };
        self.add(start_ms, first_action);
        self.add(until_ms, last_action);
        if fault == FaultKind::Amnesia {
            self.add(until_ms, CaseAction::Relink(node));
        }
    }

    /// Returns whether a fault may hit only single messages, and those briefly. A failure detector would take anything worse for a crash.
    fn must_be_brief(&self, fault: FaultKind) -> bool {
        self.subject.has_members_question() && fault != FaultKind::Duplicate
    }

    /// Adds a crash for good, unless the other nodes could not reach each other then.
    fn try_add_crash(&mut self, at_ms: u64, node: NodeIndex) {
        let is_killed = |other: &NodeIndex| {
            self.case
                .actions
                .iter()
                .any(|timed| timed.action == CaseAction::Kill(*other))
        };
        let mut unreached: Vec<NodeIndex> = (0..self.case.node_count)
            .filter(|other| *other != node && !is_killed(other))
            .collect();
        let survivors_min = match self.subject.question {
            Some(Question::Members) => 1,
            Some(Question::Leader) => self.case.majority(),
            _ => 2,
        };
        if unreached.len() < survivors_min {
            return;
        }
        let links = self.case.initial_links(self.subject);
        let mut frontier = vec![unreached.remove(0)];
        while let Some(reached) = frontier.pop() {
            frontier.extend(unreached.extract_if(.., |other| links.contains(&(reached, *other))));
        }
        if unreached.is_empty() {
            self.add(at_ms, CaseAction::Kill(node));
        }
    }

    /// Adds outages one after the other, each of the node that leads at its time: a crash, or else a freeze.
    fn add_leader_outages(&mut self, faults: &[FaultKind]) {
        self.case.sort_actions();
        let mut preview = Preview::of(self.case.plan(self.subject), self.subject);
        let mut at_ms = 0;

        for outages_left in (0..self.draws.pick(&LEADER_OUTAGE_COUNTS)).rev() {
            at_ms += self.draws.pick(&ROUNDS_BETWEEN_LEADER_OUTAGES) * self.round_ms
                + self.pick_span_ms(self.round_ms);
            let leader = preview.leader_at(at_ms);
            // No action may name a node that has joined.
            let Some(leader) =
                (0..self.case.node_count).find(|node| leader == Some(node_id(*node)))
            else {
                continue;
            };

            let first_new = self.case.actions.len();
            // The crashes come last: nodes that have stopped electing are right again after a thaw.
            if faults.contains(&FaultKind::Crash) && outages_left < LEADER_CRASHES_MAX {
                self.try_add_crash(at_ms, leader);
            }
            if faults.contains(&FaultKind::Freeze) && self.case.actions.len() == first_new {
                self.add(at_ms, CaseAction::Freeze(leader));
                at_ms += LEADER_FREEZE_ROUNDS * self.round_ms;
                self.add(at_ms, CaseAction::Thaw(leader));
            }
            for index in first_new..self.case.actions.len() {
                preview.add(
                    self.case.actions[index].at_ms,
                    self.case.commands_of(index, self.subject),
                );
            }
        }
    }

    fn try_add_join(&mut self, at_ms: u64, peer: NodeIndex) {
        if self.case.node_count + join_count(&self.case.actions) < self.subject.nodes_max {
            self.add(at_ms, CaseAction::Join(peer));
        }
    }

    /// Makes a link slow, unless another is. Its messages take less than a round, or newer ones would overtake them on other ways.
    fn try_add_slow_link(&mut self, link: (NodeIndex, NodeIndex)) {
        if !self
            .case
            .actions
            .iter()
            .any(|timed| matches!(timed.action, CaseAction::SlowLink(..)))
        {
            let quarters = self.draws.between(1, 3);
            self.add(0, CaseAction::SlowLink(link, quarters * self.round_ms / 4));
        }
    }

    /// Adds a slow link between two nodes of a line that are not neighbours.
    fn add_slow_shortcut(&mut self) {
        let last = u64::from(self.case.node_count) - 1;
        let from = self.draws.between(0, last - 2);
        let to = from + 1 + self.draws.mostly_small(last - from - 1);
        self.try_add_slow_link((from as NodeIndex, to as NodeIndex));
    }

    /// Adds a few faults of a kind, or for messages sometimes a share of all.
    fn add_faults_of_kind(&mut self, fault: FaultKind) {
        let hits_messages = matches!(
            fault,
            FaultKind::Loss | FaultKind::Duplicate | FaultKind::Reorder
        );
        if !hits_messages || self.must_be_brief(fault) || self.draws.one_in(2) {
            for _ in 0..self.draws.pick(&[1, 1, 2, 3]) {
                self.add_one_fault(fault);
            }
            return;
        }
        let percent = self.draws.pick(&[10, 25, 50, 75]);
        let last_ordinal = self.guess_messages_on_link();
        let first_ordinal = if self.draws.one_in(2) {
            1
        } else {
            self.draws.between(1, last_ordinal)
        };
        let expected_hits =
            self.likely_links.len() as u64 * (last_ordinal - first_ordinal + 1) * percent / 100;
        // Long storms come in bursts, which need fewer actions.
        let burst_length = expected_hits.div_ceil(ACTIONS_PER_FAULT_KIND_MAX).max(1);
        for link in self.likely_links.clone() {
            for ordinal in (first_ordinal..=last_ordinal).step_by(burst_length as usize) {
                if self.draws.between(1, 100) <= percent {
                    self.add_message_fault(fault, link, ordinal, burst_length);
                }
            }
        }
    }

    /// Returns a guess at the number of messages on a link during the time with faults.
    fn guess_messages_on_link(&mut self) -> u64 {
        let rounds = (self.case.earliest_end_ms / self.round_ms).max(2);
        let node_count = u64::from(self.case.node_count);
        self.draws
            .pick(&[node_count, rounds, 2 * rounds, node_count * rounds])
    }

    fn add_message_fault(
        &mut self,
        fault: FaultKind,
        link: (NodeIndex, NodeIndex),
        first_ordinal: u64,
        count: u64,
    ) {
        let interception = match fault {
            FaultKind::Loss => Interception::Lost,
            FaultKind::Duplicate => Interception::Duplicated,
            _ if self.must_be_brief(fault) => Interception::Delayed(
                self.pick_span_ms(self.round_ms / 2)
                    .max(self.round_ms / 8)
                    .max(1),
            ),
            _ => {
                let max = [
                    self.round_ms / 4,
                    self.round_ms,
                    3 * self.round_ms,
                    self.case.earliest_end_ms,
                ];
                let max = self.draws.pick(&max);
                Interception::Delayed(self.pick_span_ms(max) + 50)
            }
        };
        let message_fault = MessageFault {
            link,
            first_ordinal,
            count,
            interception,
        };
        self.add(0, CaseAction::Intercept(message_fault));
    }
}
