//! A room as the exercise's own judge sees it.

use rhai::Dynamic;

use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::protocol::Answer;
use crate::protocol::script::values::{brief, from_json, integer, to_json};
use crate::protocol::script::{ClosedMap, Diagnostic, Fact, JudgeProgram, STATUS_WORDS};
use crate::simulation::{Simulation, Status};

const ROOM: ClosedMap = ClosedMap {
    noun: "a room",
    fields: &["time", "is_over", "requests", "nodes"],
};
const REQUEST: ClosedMap = ClosedMap {
    noun: "a request",
    fields: &["time", "port", "value"],
};
const NODE: ClosedMap = ClosedMap {
    noun: "a node",
    fields: &[
        "name", "port", "answer", "status", "side", "sent", "restarts",
    ],
};
const ANSWER_CHARS_MAX: usize = 120;

pub(super) fn compile_judge(code: &str) -> Result<JudgeProgram, Diagnostic> {
    JudgeProgram::compile(code, &[ROOM, REQUEST, NODE])
}

/// All that can give a judge a reason to run again.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Scene {
    request_count: usize,
    pub(super) nodes: Vec<SeenNode>,
}

#[derive(Debug, PartialEq)]
pub(super) struct SeenNode {
    id: NodeId,
    incarnation: u32,
    /// `None` if it is dead.
    answer: Option<Answer>,
    status: Status,
    side: u64,
    sent: u64,
}

impl Scene {
    pub(super) fn of(run: &Simulation) -> Self {
        Self::with_statuses(run, |_, status| status)
    }

    /// Returns the room as it was just before some nodes crashed, if one of them had an answer that this earlier scene lacks. A dead node
    /// keeps its state, so it can still be asked.
    pub(super) fn before_crash(&self, run: &Simulation, crashed: &[NodeId]) -> Option<Self> {
        let seen = |id: NodeId| self.nodes.iter().find(|node| node.id == id);
        let has_unseen_answer = |id: &NodeId| {
            let earlier = seen(*id).and_then(|node| node.answer.as_ref());
            run.answer(*id)
                .is_some_and(|answer| earlier != Some(&answer))
        };
        if !crashed.iter().any(has_unseen_answer) {
            return None;
        }

        Some(Self::with_statuses(run, |id, status| {
            if !crashed.contains(&id) {
                status
            } else if seen(id).is_some_and(|node| node.status == Status::Frozen) {
                Status::Frozen
            } else {
                Status::Up
            }
        }))
    }

    /// Returns the room with the status that a function gives to each node, in place of its real one.
    fn with_statuses(run: &Simulation, status_of: impl Fn(NodeId, Status) -> Status) -> Self {
        let mut nodes = Vec::new();
        for (id, member) in run.members().iter() {
            let status = status_of(id, member.status);
            let answer = (status != Status::Dead).then(|| run.answer(id)).flatten();
            nodes.push(SeenNode {
                id,
                incarnation: member.node.incarnation(),
                // A node lives once its script has started.
                status: answer.as_ref().map_or(Status::Dead, |_| status),
                answer,
                side: 0,
                sent: run.network().port_tally(id).sent,
            });
        }

        number_sides(&mut nodes, run);
        Self {
            request_count: run.requests().taken().len(),
            nodes,
        }
    }

    /// Returns whether it differs from another by more than what the scripts do.
    pub(super) fn is_disturbed_since(&self, earlier: &Self) -> bool {
        let situation = |it: &SeenNode| (it.id, it.incarnation, it.status, it.side);
        self.request_count != earlier.request_count
            || self
                .nodes
                .iter()
                .map(situation)
                .ne(earlier.nodes.iter().map(situation))
    }
}

/// Gives running nodes the same number, from 1, if a path of links that are open both ways joins them. Other nodes keep 0.
fn number_sides(nodes: &mut [SeenNode], run: &Simulation) {
    let is_open =
        |one, other| run.barrier(one, other).is_none() && run.barrier(other, one).is_none();
    let mut left = Vec::from_iter(nodes.iter_mut().rev().filter(|it| it.status == Status::Up));

    let mut side = 0;
    while let Some(first) = left.pop() {
        side += 1;
        let mut reached = vec![first];
        while let Some(node) = reached.pop() {
            node.side = side;
            reached.extend(left.extract_if(.., |other| is_open(node.id, other.id)));
        }
    }
}

/// Returns the argument of a judge, with these nodes.
pub(super) fn room_value(run: &Simulation, nodes: &[SeenNode], is_over: bool) -> Dynamic {
    let millis = |at: SimTime| integer(at.as_micros() / 1_000);
    let requests = run.requests().taken().iter();
    let requests = requests
        .map(|it| REQUEST.with([millis(it.at), port_value(it.node), integer(it.value.into())]));

    let nodes = nodes.iter().map(|it| {
        NODE.with([
            Fact::Name.value(&run.directory().label(it.id)),
            port_value(it.id),
            it.answer_value(),
            Fact::Status.value(status_word(it.status)),
            integer(it.side),
            integer(it.sent),
            integer(it.incarnation.into()),
        ])
    });
    ROOM.with([
        millis(run.now()),
        is_over.into(),
        requests.collect(),
        nodes.collect(),
    ])
}

fn port_value(node: NodeId) -> Dynamic {
    node.port().map_or(Dynamic::UNIT, port_text)
}

fn port_text(port: u16) -> Dynamic {
    Fact::Port.value(&port.to_string())
}

fn status_word(status: Status) -> &'static str {
    let [running, frozen, dead] = STATUS_WORDS;
    match status {
        Status::Up => running,
        Status::Frozen => frozen,
        Status::Dead => dead,
    }
}

impl SeenNode {
    pub(super) fn answer_value(&self) -> Dynamic {
        match &self.answer {
            Some(Answer::Ports(ports)) => ports.iter().copied().map(port_text).collect(),
            Some(Answer::Values(values)) => values.iter().copied().collect(),
            Some(Answer::Sum(number) | Answer::Max(number)) => (*number).into(),
            Some(Answer::Guess(number)) => (*number).into(),
            Some(Answer::Leader(Some(port))) => port_text(*port),
            Some(Answer::Any(json)) => from_json(json),
            _ => Dynamic::UNIT,
        }
    }

    /// Returns `ada answered [1, 2]`.
    pub(super) fn answer_clause(&self, run: &Simulation) -> String {
        let name = run.directory().label(self.id);
        match self.answer {
            Some(_) => format!(
                "{name} answered {}",
                brief(&to_json(&self.answer_value()), ANSWER_CHARS_MAX)
            ),
            None => format!("{name} was dead, with the answer ()"),
        }
    }
}
