//! The room's question, such as "who is alive?": each node's answer, the true answer, and which nodes are right.
//!
//! This module asks each node that is not dead for its answer, and compares the replies with the truth. A node that runs a script is asked
//! through the script's `fn answer()`. `question/watch.rs` polls a script's answers ten times a simulated second, and
//! `question/judgement.rs` distinguishes an answer that is only late from one that no delay can explain.
//!
//! The cards, the meter, the grader and the search for bugs all read the same polls. Polling never affects the run.

use super::{NodeEntry, Simulation, Status};
use crate::base::time::SimTime;
use crate::message::{Liveness, NodeId};
use crate::protocol::script::Diagnostic;
use crate::protocol::{Answer, Belief, Dissemination, MemberView, Question};

pub(crate) use history::AnswerHistory;
pub(crate) use judgement::{Flaw, Judgement, WrongAnswer};
pub(crate) use watch::POLL_PERIOD;
pub(super) use watch::Watch;

pub(crate) mod history;
mod judgement;
mod watch;

/// A running node's answer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reply {
    pub node: NodeId,
    /// `None` if the answer is a table of the node, or if it has none yet.
    pub answer: Option<Answer>,
    /// The mistake that its script has made instead of answering.
    pub mistake: Option<Diagnostic>,
    pub is_right: bool,
}

/// The answers of all nodes that are not dead, in order of creation. A script for members or a leader is not asked at frozen nodes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Poll {
    pub question: Question,
    /// `None` if the answers are tables, if nobody runs, or if nobody has the right one.
    pub truth: Option<Answer>,
    pub replies: Vec<Reply>,
}

impl Poll {
    /// Returns the number of nodes that are right.
    pub(crate) fn right(&self) -> usize {
        self.replies.iter().filter(|reply| reply.is_right).count()
    }

    /// Returns whether there are nodes, and all are right.
    pub(crate) fn is_all_right(&self) -> bool {
        !self.replies.is_empty() && self.right() == self.replies.len()
    }

    /// Returns the reply of a node.
    pub(crate) fn reply(&self, node: NodeId) -> Option<&Reply> {
        self.replies.iter().find(|reply| reply.node == node)
    }

    /// Returns their share, 0 to 1; `None` if nobody runs.
    pub(crate) fn share(&self) -> Option<f64> {
        (!self.replies.is_empty()).then(|| self.right() as f64 / self.replies.len() as f64)
    }

    /// Returns whether several nodes guess, all within 1% of each other, and none is right.
    pub(crate) fn is_false_agreement(&self) -> bool {
        let is_narrow = |[low, high]: [f64; 2]| Answer::Guess(low).is_right(&Answer::Guess(high));
        self.question == Question::Average
            && self.replies.len() > 1
            && self.right() == 0
            && self.range().is_some_and(is_narrow)
    }

    /// Returns the lowest and the highest answer, if the answers have numbers.
    pub(crate) fn range(&self) -> Option<[f64; 2]> {
        let numbers = self
            .replies
            .iter()
            .filter_map(|reply| reply.answer.as_ref()?.number());
        let ranges = numbers.map(|number| [number; 2]);
        ranges.reduce(|[low, high], [number, _]| [low.min(number), high.max(number)])
    }
}

/// A node's belief about another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Witness {
    pub node: NodeId,
    pub is: Liveness,
    /// When it has come to its belief by noticing the silence itself; `None` if it was just told.
    pub noticed_at: Option<SimTime>,
    /// It still lists the node. Otherwise it has declared the node dead, and then forgotten it.
    pub is_listing: bool,
    /// It has declared the node dead, forgotten it, and listed it again, although the node has been down all the while.
    pub has_taken_back: bool,
}

impl Witness {
    /// Returns what a node with that view thinks of another; `None` if it has no opinion.
    fn of(
        node: NodeId,
        view: &MemberView,
        about: NodeId,
        down_since: Option<SimTime>,
    ) -> Option<Self> {
        let relisted_at = view.relisted_at(about);
        let belief = view.get(about);
        let forgotten = view.has_forgotten_dead(about).then_some(Liveness::Dead);
        Some(Self {
            node,
            is: belief.map(|belief| belief.said.is).or(forgotten)?,
            is_listing: belief.is_some(),
            noticed_at: view.noticed_at(about),
            has_taken_back: down_since
                .zip(relisted_at)
                .is_some_and(|(down, back)| back > down),
        })
    }
}

/// A node that is down or suspected, and what the others think of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Doubt {
    pub about: NodeId,
    /// `None` if it has left.
    pub status: Option<Status>,
    /// The other nodes that are neither dead nor frozen and have an opinion of it, in order of creation.
    pub witnesses: Vec<Witness>,
    /// Those that have no opinion, for example because they have never heard from it.
    pub strangers: Vec<NodeId>,
}

impl Doubt {
    /// Returns the number of witnesses with this belief.
    pub(crate) fn count(&self, is: Liveness) -> usize {
        self.witnesses
            .iter()
            .filter(|witness| witness.is == is)
            .count()
    }

    /// Returns whether the node is down, and all witnesses have declared it dead.
    fn is_settled(&self) -> bool {
        self.status != Some(Status::Up) && self.count(Liveness::Dead) == self.witnesses.len()
    }
}

/// Returns a node's beliefs about the others.
fn beliefs(member: &NodeEntry) -> impl Iterator<Item = &Belief> {
    member
        .node
        .membership()
        .members()
        .into_iter()
        .flat_map(MemberView::iter)
}

impl Simulation {
    /// Returns the room's question: that of the protocol for news, unless a built-in failure detector has a node that is down or suspected.
    #[cfg_attr(
        target_arch = "wasm32",
        allow(dead_code, reason = "the page asks for the doubt itself")
    )]
    pub(crate) fn question(&self) -> Question {
        match self.doubt() {
            Some(_) => Question::Alive,
            None => self.news_question(),
        }
    }

    /// Returns the question of the protocol for news, or of the script in its place.
    pub(crate) fn news_question(&self) -> Question {
        self.script_question()
            .unwrap_or_else(|| self.choice.question())
    }

    /// Returns the question of the script that the nodes run, if they run one and it names one.
    #[inline]
    pub(crate) fn script_question(&self) -> Option<Question> {
        self.script
            .as_ref()
            .filter(|_| self.choice.about().is_custom)?
            .question()
    }

    /// Returns whether the nodes' purpose is to spread favourites.
    pub(crate) fn tells_favourites(&self) -> bool {
        self.choice.about().tells_favourites && self.script_question().is_none()
    }

    /// Returns whether the nodes have opinions about who is alive.
    pub(crate) fn detects_failures(&self) -> bool {
        self.choice.about_membership().keeps_watch
            || self.script_question() == Some(Question::Members)
    }

    /// Asks every node that is not dead.
    pub(crate) fn poll(&self, question: Question) -> Poll {
        // Built-in protocols have an average too.
        let is_built_in = question == Question::Average && self.script_question().is_none();
        if Question::OF_SCRIPTS.contains(&question) && !is_built_in {
            return self.poll_script(question, self.now());
        }
        let truth = question.has_one_answer().then(|| self.truth()).flatten();
        let reply = |(node, member): (NodeId, &NodeEntry)| {
            let answer = truth.as_ref().and_then(|_| self.answer(node));
            let is_right = match question {
                Question::Books => self.knows_all_books(node, member),
                Question::Alive => self.knows_who_is_alive(node, member),
                _ => answer
                    .as_ref()
                    .zip(truth.as_ref())
                    .is_some_and(|(answer, truth)| answer.is_right(truth)),
            };
            Reply {
                node,
                answer,
                mistake: None,
                is_right,
            }
        };
        let replies = self.living().map(reply).collect();
        Poll {
            question,
            truth,
            replies,
        }
    }

    /// Returns a node's answer to the question of the protocol for news, if that is a single value.
    pub(crate) fn answer(&self, node: NodeId) -> Option<Answer> {
        let protocol = self.members.get(node)?.node.dissemination();
        protocol.script().map_or_else(
            || protocol.answer(),
            |script| script.answer(self.now())?.ok(),
        )
    }

    /// Returns the right answer to the question of a built-in protocol. Dead nodes do not count.
    fn truth(&self) -> Option<Answer> {
        let nodes = self.living().map(|(_, member)| member.node.dissemination());
        Dissemination::truth(&nodes.collect::<Vec<_>>())
    }

    /// Returns the node that matters most to a failure detector: the latest failure that is still being detected, or else the running
    /// node that is doubted most, or else the latest failure. `None` without a detector, or if nobody is down or suspected.
    pub(crate) fn doubt(&self) -> Option<Doubt> {
        if !self.choice.about_membership().keeps_watch || self.script_question().is_some() {
            return None;
        }
        let is_down = |node: &NodeId| self.status(*node) != Some(Status::Up);
        // The list of the latest failures is short, so it may lack a node that has been down for long.
        let earlier = self.members.ids().iter().copied().find(is_down);
        let down = self.latest_failures().filter(is_down).chain(earlier);
        let (settled, open): (Vec<_>, Vec<_>) = down
            .map(|node| self.doubt_about(node))
            .partition(Doubt::is_settled);
        let accused = || self.most_doubted().map(|node| self.doubt_about(node));
        // A node that has left is no longer part of the room.
        let settled = || settled.into_iter().find(|doubt| doubt.status.is_some());
        open.into_iter().next().or_else(accused).or_else(settled)
    }

    /// Returns the time since which a node has been dead, frozen or gone.
    fn down_since(&self, node: NodeId) -> Option<SimTime> {
        match self.members.get(node) {
            Some(member) => (member.status != Status::Up).then_some(member.down_since),
            None => self.gone.get(node).map(|gone| gone.at),
        }
    }

    fn status(&self, node: NodeId) -> Option<Status> {
        self.members.get(node).map(|member| member.status)
    }

    pub(super) fn living(&self) -> impl Iterator<Item = (NodeId, &NodeEntry)> {
        self.members
            .iter()
            .filter(|(_, member)| member.status != Status::Dead)
    }

    fn awake(&self) -> impl Iterator<Item = (NodeId, &NodeEntry)> {
        self.members
            .iter()
            .filter(|(_, member)| member.status == Status::Up)
    }

    fn knows_all_books(&self, node: NodeId, member: &NodeEntry) -> bool {
        // Most tables of a crowd are too short, which saves looking up every pair.
        let is_long_enough = member.node.books().len() + 1 >= self.coverage.up() as usize;
        is_long_enough
            && self
                .living()
                .all(|(origin, _)| self.holds_newest(node, origin))
    }

    fn knows_who_is_alive(&self, node: NodeId, member: &NodeEntry) -> bool {
        let thought_alive = beliefs(member).filter(|belief| belief.said.is == Liveness::Alive);
        let others = self.members.sorted_ids().iter().copied();
        let running =
            others.filter(|other| *other != node && self.status(*other) == Some(Status::Up));
        thought_alive.map(|belief| belief.said.about).eq(running)
    }

    pub(crate) fn doubt_about(&self, about: NodeId) -> Doubt {
        let mut doubt = Doubt {
            about,
            status: self.status(about),
            witnesses: Vec::new(),
            strangers: Vec::new(),
        };
        for (node, member) in self.awake().filter(|(node, _)| *node != about) {
            let Some(view) = member.node.membership().members() else {
                continue;
            };
            match Witness::of(node, view, about, self.down_since(about)) {
                Some(witness) => doubt.witnesses.push(witness),
                None => doubt.strangers.push(node),
            }
        }
        doubt
    }

    /// Returns the running node that the most others suspect or think dead; of several, the first.
    fn most_doubted(&self) -> Option<NodeId> {
        let mut doubts = vec![0_u32; self.members.len()];
        let all = self.awake().flat_map(|(_, member)| beliefs(member));
        let doubted = all.filter(|belief| belief.said.is != Liveness::Alive);
        for place in doubted.filter_map(|belief| self.members.place(belief.said.about)) {
            doubts[place] += 1;
        }
        let accused = self
            .members
            .iter()
            .zip(doubts)
            .filter(|((_, member), doubts)| member.status == Status::Up && *doubts > 0);
        accused
            .min_by_key(|(_, doubts)| std::cmp::Reverse(*doubts))
            .map(|((node, _), _)| node)
    }
}

#[cfg(test)]
mod script_tests;
#[cfg(test)]
mod tests;
