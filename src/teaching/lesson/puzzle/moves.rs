//! The moves of a puzzle: their kinds, the things that they can be made on, and their commands.

use crate::base::english::capital;
use crate::base::sort;
use crate::base::text::{nearest, printable};
use crate::base::time::Span;
use crate::command::{Command, LinkRef, Memory, MessageAction, NodeRef, Target};
use crate::message::NodeId;
use crate::simulation::{Simulation, Status};

/// The most moves of a puzzle.
const MOVES_MAX: usize = 3;
/// An example of each kind of move.
pub(super) const EXAMPLES: [&str; 7] = [
    "freeze",
    "restart",
    "restart amnesia",
    "cut",
    "link",
    "drop",
    "delay 2s",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MoveKind {
    Freeze,
    /// A person who is not dead is killed first.
    Restart(Memory),
    Cut,
    Link,
    Drop,
    Delay(Span),
}

/// The moves that a player has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Allowance {
    pub count: usize,
    pub kind: MoveKind,
}

/// The thing that a move is made on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Subject {
    Person(NodeId),
    /// Two people, the smaller id first.
    Pair(NodeId, NodeId),
    Message {
        number: u64,
        from: NodeId,
        to: NodeId,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Move {
    /// The index of its turn.
    pub turn: usize,
    pub subject: Subject,
}

impl Allowance {
    /// Reads a text like `1 delay 2s`.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let mut words = text.split_whitespace();
        let count = words.next().and_then(|word| word.parse().ok());
        let Some(count @ 1..=MOVES_MAX) = count else {
            return Err(format!(
                "the moves begin with their number, from 1 to {MOVES_MAX}, like 2 freeze"
            ));
        };

        if text.contains(", ") {
            return Err("a puzzle has only one kind of move, like 2 drop".to_owned());
        }

        let kind = match words.collect::<Vec<_>>().as_slice() {
            ["freeze"] => MoveKind::Freeze,
            ["restart"] => MoveKind::Restart(Memory::Books),
            ["restart", "amnesia"] => MoveKind::Restart(Memory::Amnesia),
            ["cut"] => MoveKind::Cut,
            ["link"] => MoveKind::Link,
            ["drop"] => MoveKind::Drop,
            ["delay", time] => MoveKind::Delay(Span::parse(time)?),
            ["delay"] => return Err(format!("a delay needs a time, like {count} delay 2s")),
            unknown => {
                if let Some(near) = nearest(&unknown.join(" "), EXAMPLES.into_iter()) {
                    return Err(format!(
                        "{} is no move; did you mean {count} {near}?",
                        printable(text)
                    ));
                }
                return Err(format!(
                    "{} is no move; after the number comes one of: {}",
                    printable(text),
                    EXAMPLES.join(", ")
                ));
            }
        };
        Ok(Self { count, kind })
    }
}

impl Subject {
    /// Returns the people at its two ends; a person is at both.
    pub(crate) fn ends(self) -> [NodeId; 2] {
        match self {
            Self::Person(node) => [node, node],
            Self::Pair(from, to) | Self::Message { from, to, .. } => [from, to],
        }
    }
}

impl MoveKind {
    /// Returns the things on which it has an effect now, in order.
    pub(super) fn subjects(self, run: &Simulation) -> Vec<Subject> {
        let ids = run.members().ids();
        let pairs = ids
            .iter()
            .flat_map(|a| ids.iter().map(move |b| (*a, *b)))
            .filter(|(a, b)| a < b);
        let are_linked = |(a, b): &(NodeId, NodeId)| run.can_tell(*a, *b) || run.can_tell(*b, *a);
        let pair = |(a, b)| Subject::Pair(a, b);

        let mut subjects: Vec<Subject> = match self {
            Self::Freeze | Self::Restart(_) => ids.iter().copied().map(Subject::Person).collect(),
            Self::Cut => pairs
                .filter(are_linked)
                .filter(|(a, b)| {
                    !run.network().links.is_cut(*a, *b) || !run.network().links.is_cut(*b, *a)
                })
                .map(pair)
                .collect(),
            Self::Link => pairs.filter(|ends| !are_linked(ends)).map(pair).collect(),
            Self::Drop | Self::Delay(_) => {
                let moving = run
                    .network()
                    .flights_unsorted()
                    .filter(|flight| !flight.waits());
                moving
                    .filter_map(|flight| {
                        Some(Subject::Message {
                            number: flight.number,
                            from: flight.from?,
                            to: flight.to,
                        })
                    })
                    .collect()
            }
        };

        subjects.retain(|subject| {
            self.commands(run, *subject)
                .first()
                .is_some_and(|command| run.why_not(command).is_none())
        });
        sort::sort_by_key(&mut subjects, |subject| *subject);
        subjects
    }

    /// Returns the commands that make it; none if it cannot be made on such a thing.
    pub(super) fn commands(self, run: &Simulation, subject: Subject) -> Vec<Command> {
        let [from, to] = subject
            .ends()
            .map(|id| NodeRef::Name(run.directory().label(id).to_string()));

        match (self, subject) {
            (Self::Freeze, Subject::Person(_)) => vec![Command::Freeze(Target::Node(from))],
            (Self::Restart(memory), Subject::Person(id)) => {
                let is_alive = run
                    .members()
                    .get(id)
                    .is_some_and(|member| member.status != Status::Dead);
                let kill = is_alive.then_some(Command::Kill(Target::Node(from)));
                kill.into_iter()
                    .chain([Command::Restart {
                        target: Target::Node(to),
                        memory,
                    }])
                    .collect()
            }
            (Self::Cut, Subject::Pair(..)) => vec![Command::Cut(LinkRef {
                from,
                to,
                both_ways: true,
            })],
            (Self::Link, Subject::Pair(..)) => vec![Command::Link(from, to)],
            (Self::Drop, Subject::Message { number, .. }) => vec![Command::Message {
                number,
                action: MessageAction::Drop,
            }],
            (Self::Delay(span), Subject::Message { number, .. }) => vec![Command::Message {
                number,
                action: MessageAction::Delay(span),
            }],
            _ => Vec::new(),
        }
    }

    pub(crate) fn verb(self) -> &'static str {
        match self {
            Self::Freeze => "freeze",
            Self::Restart(_) => "restart",
            Self::Cut => "cut",
            Self::Link => "link",
            Self::Drop => "drop",
            Self::Delay(_) => "delay",
        }
    }

    pub(crate) fn past_tense(self) -> &'static str {
        match self {
            Self::Freeze => "froze",
            Self::Restart(_) => "restarted",
            Self::Cut => "cut",
            Self::Link => "linked",
            Self::Drop => "dropped",
            Self::Delay(_) => "delayed",
        }
    }

    /// Returns the words after its verb, like `the message from Ada to Grace`.
    pub(crate) fn object(self, run: &Simulation, subject: Subject) -> String {
        let [from, to] = subject.ends().map(|id| capital(&run.directory().label(id)));

        match subject {
            Subject::Person(_) => from,
            Subject::Pair(..) if self == Self::Link => format!("{from} and {to}"),
            Subject::Pair(..) => format!("the link between {from} and {to}"),
            Subject::Message { .. } => format!("the message from {from} to {to}"),
        }
    }
}
