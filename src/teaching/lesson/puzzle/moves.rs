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
/// The most kinds of moves of a puzzle. Each may be a button of the same menu.
const KINDS_MAX: usize = EXAMPLES.len();
/// An example of each kind of move.
pub(super) const EXAMPLES: [&str; 9] = [
    "freeze",
    "kill",
    "restart",
    "restart amnesia",
    "cut",
    "heal",
    "link",
    "drop",
    "delay 2s",
];

/// The moves of a turn are made in this order, so that none takes away what a later one needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MoveKind {
    Drop,
    Delay(Span),
    Link,
    Cut,
    Heal,
    /// A person who is not dead is killed first.
    Restart {
        has_amnesia: bool,
    },
    Freeze,
    Kill,
}

/// The moves that a player has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Allowance {
    pub count: usize,
    /// The kinds to choose from for each move, in order; at least one.
    pub kinds: Vec<MoveKind>,
}

/// The thing that a move is made on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MoveTarget {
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
    pub kind: MoveKind,
    pub subject: MoveTarget,
}

impl Allowance {
    /// Reads a text like `2 drop or delay 2s`.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let mut words = text.split_whitespace();
        let count = words.next().and_then(|word| word.parse().ok());
        let Some(count @ 1..=MOVES_MAX) = count else {
            return Err(format!(
                "the moves begin with their number, from 1 to {MOVES_MAX}, like 2 freeze"
            ));
        };

        if text.contains(", ") || text.contains(" and ") {
            return Err("several kinds of moves share one number, like 2 drop or cut".to_owned());
        }

        let words: Vec<&str> = words.collect();
        let kinds = words
            .split(|word| *word == "or")
            .map(|words| MoveKind::parse(words, count));
        let mut kinds = kinds.collect::<Result<Vec<_>, _>>()?;
        sort::sort_by_key(&mut kinds, |kind| *kind);
        kinds.dedup();

        if kinds.len() > KINDS_MAX {
            return Err(format!("a puzzle has at most {KINDS_MAX} kinds of moves"));
        }
        Ok(Self { count, kinds })
    }

    pub(crate) fn has_restart(&self) -> bool {
        self.kinds
            .iter()
            .any(|kind| matches!(kind, MoveKind::Restart { .. }))
    }

    /// Returns the words after the verb of a move, like `the message from Ada to Grace`. They tell kinds with the same verb apart.
    pub(crate) fn object(&self, run: &Simulation, Move { kind, subject, .. }: Move) -> String {
        let [from, to] = subject.ends().map(|id| capital(&run.directory().label(id)));
        let thing = match subject {
            MoveTarget::Person(_) => from,
            MoveTarget::Pair(..) if kind == MoveKind::Link => format!("{from} and {to}"),
            MoveTarget::Pair(..) => format!("the link between {from} and {to}"),
            MoveTarget::Message { .. } => format!("the message from {from} to {to}"),
        };

        if self.shares_verb(kind) {
            thing + &kind.detail()
        } else {
            thing
        }
    }

    /// Returns whether another of its kinds has the same verb.
    pub(crate) fn shares_verb(&self, kind: MoveKind) -> bool {
        self.kinds
            .iter()
            .any(|other| *other != kind && other.verb() == kind.verb())
    }
}

impl MoveTarget {
    /// Returns the people at its two ends; a person is at both.
    pub(crate) fn ends(self) -> [NodeId; 2] {
        match self {
            Self::Person(node) => [node, node],
            Self::Pair(from, to) | Self::Message { from, to, .. } => [from, to],
        }
    }
}

impl MoveKind {
    /// Reads one of the [`EXAMPLES`]. `count` is for the advice.
    fn parse(words: &[&str], count: usize) -> Result<Self, String> {
        Ok(match words {
            ["freeze"] => Self::Freeze,
            ["kill"] => Self::Kill,
            ["restart"] => Self::Restart { has_amnesia: false },
            ["restart", "amnesia"] => Self::Restart { has_amnesia: true },
            ["cut"] => Self::Cut,
            ["heal"] => Self::Heal,
            ["link"] => Self::Link,
            ["drop"] => Self::Drop,
            ["delay", time] => Self::Delay(Span::parse(time)?),
            ["delay"] => return Err(format!("a delay needs a time, like {count} delay 2s")),
            [] => {
                return Err(format!(
                    "a kind of move is missing, like {count} drop or cut"
                ));
            }
            unknown => {
                let unknown = unknown.join(" ");
                let advice = match nearest(&unknown, EXAMPLES.into_iter()) {
                    Some(near) => format!("did you mean {count} {near}?"),
                    None => format!("after the number comes one of: {}", EXAMPLES.join(", ")),
                };
                return Err(format!(
                    "{count} {} is no move; {advice}",
                    printable(&unknown)
                ));
            }
        })
    }

    /// Returns the things on which it has an effect now, in order.
    pub(super) fn subjects(self, run: &Simulation) -> Vec<MoveTarget> {
        let ids = run.members().ids();
        let pairs = ids
            .iter()
            .flat_map(|a| ids.iter().map(move |b| (*a, *b)))
            .filter(|(a, b)| a < b);
        let are_linked = |(a, b): &(NodeId, NodeId)| run.can_tell(*a, *b) || run.can_tell(*b, *a);
        let pair = |(a, b)| MoveTarget::Pair(a, b);

        let mut subjects: Vec<MoveTarget> = match self {
            Self::Freeze | Self::Kill | Self::Restart { .. } => {
                ids.iter().copied().map(MoveTarget::Person).collect()
            }
            Self::Cut => pairs
                .filter(are_linked)
                .filter(|(a, b)| {
                    !run.network().links.is_cut(*a, *b) || !run.network().links.is_cut(*b, *a)
                })
                .map(pair)
                .collect(),
            Self::Heal => pairs.map(pair).collect(),
            Self::Link => pairs.filter(|ends| !are_linked(ends)).map(pair).collect(),
            Self::Drop | Self::Delay(_) => {
                let moving = run
                    .network()
                    .flights_unsorted()
                    .filter(|flight| !flight.waits());
                moving
                    .filter_map(|flight| {
                        Some(MoveTarget::Message {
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
    pub(super) fn commands(self, run: &Simulation, subject: MoveTarget) -> Vec<Command> {
        let [from, to] = subject
            .ends()
            .map(|id| NodeRef::Name(run.directory().label(id).to_string()));

        match (self, subject) {
            (Self::Freeze, MoveTarget::Person(_)) => vec![Command::Freeze(Target::Node(from))],
            (Self::Kill, MoveTarget::Person(_)) => vec![Command::Kill(Target::Node(from))],
            (Self::Restart { has_amnesia }, MoveTarget::Person(id)) => {
                let memory = if has_amnesia {
                    Memory::Amnesia
                } else {
                    Memory::Books
                };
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
            (Self::Cut, MoveTarget::Pair(..)) => vec![Command::Cut(LinkRef {
                from,
                to,
                both_ways: true,
            })],
            (Self::Heal, MoveTarget::Pair(..)) => vec![Command::Heal(Some(LinkRef {
                from,
                to,
                both_ways: true,
            }))],
            (Self::Link, MoveTarget::Pair(..)) => vec![Command::Link(from, to)],
            (Self::Drop, MoveTarget::Message { number, .. }) => vec![Command::Message {
                number,
                action: MessageAction::Drop,
            }],
            (Self::Delay(span), MoveTarget::Message { number, .. }) => vec![Command::Message {
                number,
                action: MessageAction::Delay(span),
            }],
            _ => Vec::new(),
        }
    }

    pub(crate) fn verb(self) -> &'static str {
        match self {
            Self::Freeze => "freeze",
            Self::Kill => "kill",
            Self::Restart { .. } => "restart",
            Self::Heal => "heal",
            Self::Cut => "cut",
            Self::Link => "link",
            Self::Drop => "drop",
            Self::Delay(_) => "delay",
        }
    }

    pub(crate) fn past_tense(self) -> &'static str {
        match self {
            Self::Freeze => "froze",
            Self::Kill => "killed",
            Self::Restart { .. } => "restarted",
            Self::Heal => "healed",
            Self::Cut => "cut",
            Self::Link => "linked",
            Self::Drop => "dropped",
            Self::Delay(_) => "delayed",
        }
    }

    /// Returns what its verb leaves open, after a space; empty if nothing.
    pub(crate) fn detail(self) -> String {
        match self {
            Self::Delay(span) => format!(" by {} s", span.as_secs_f64()),
            Self::Restart { has_amnesia: true } => " with amnesia".to_owned(),
            _ => String::new(),
        }
    }
}
