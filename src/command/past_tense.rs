//! Commands in the past tense, for captions and the log.

use super::{Command, Nemesis, NodeFault, Target, quote};
use crate::base::ratio::ClockDrift;
use crate::base::text::{escaped, printable};
use crate::base::time::Span;
use crate::protocol::Memory;

impl Command {
    /// Returns it in the past tense, without a subject: `isolated tod`, `set loss to 10%`.
    pub(crate) fn past_tense(&self) -> String {
        // Long arguments are repeated as the command writes them.
        let line = self.to_string();
        let arguments = line.split_once(' ').map_or("", |(_, rest)| rest);
        let words = match self {
            Self::New { .. } | Self::NewMany { .. } => format!("created {arguments}"),
            Self::Kill(target) => format!("killed {}", whom(target)),
            Self::Remove(target) => format!("removed {} for good", whom(target)),
            Self::Restart { target, memory } => {
                let knowing = match memory {
                    Memory::Books => "",
                    Memory::Blank => " without table and peers",
                    Memory::Amnesia => " with amnesia",
                };
                format!("restarted {}{knowing}", whom(target))
            }
            Self::Freeze(target) => format!("froze {}", whom(target)),
            Self::Thaw(target) => format!("thawed {}", whom(target)),
            Self::Book { target, title } => {
                format!("gave {} a new favourite, {}", whom(target), quote(title))
            }
            Self::Gossip(target) => format!("gave {} a round", whom(target)),
            Self::Delete(target) => format!("deleted {}'s favourite", whom(target)),
            Self::Send { target, message } => {
                format!("sent {} {}", whom(target), escaped(&message.to_string()))
            }
            Self::Join { node, introducer } => format!("made {node} ask {introducer} for peers"),
            Self::Link(a, b) => format!("linked {a} and {b}"),
            Self::Unlink(a, b) => format!("unlinked {a} and {b}"),
            Self::Partition(_) => format!("split the room: {arguments}"),
            Self::Cut(link) => format!("cut {link}"),
            Self::Isolate(node) => format!("isolated {node}"),
            Self::Heal(None) => "healed the network".to_owned(),
            Self::Heal(Some(link)) => format!("healed {link}"),
            Self::Links(setting, _) => format!("set {} to {arguments}", setting.verb()),
            Self::Place { target, city } => format!("put {} in {}", whom(target), city.name()),
            Self::Hold(link) => format!("held {link}"),
            Self::Release(link) => format!("released {link}"),
            Self::Fault(target, fault) => caused(*fault, &whom(target)),
            Self::Clock { target, ahead } => {
                format!("set {}'s clock ahead by {ahead}", whom(target))
            }
            Self::Nemesis(Nemesis::Calm(None)) => "ended all schedules".to_owned(),
            Self::Nemesis(Nemesis::Calm(Some(number))) => format!("ended schedule {number}"),
            Self::Nemesis(_) => format!("scheduled {line}"),
            Self::Script { name, .. } => format!("let all nodes run the script “{name}”"),
            Self::Protocol(_) => {
                let without_versions = arguments.split(' ').flat_map(|word| word.split('@').next());
                let words: Vec<&str> = without_versions.collect();
                format!("switched all nodes to {}", words.join(" "))
            }
            Self::Set(setting) => format!("set {} to {}", setting.name(), setting.value()),
            Self::Request {
                target,
                value: None,
            } => format!("gave {} a request", whom(target)),
            Self::Request {
                target,
                value: Some(value),
            } => format!("gave {} the request {value}", whom(target)),
            Self::Message { .. } | Self::Intercept { .. } => {
                format!("gave the command {line}")
            }
        };
        printable(&words).into_owned()
    }
}

fn whom(target: &Target) -> String {
    match target {
        Target::All => "everyone".to_owned(),
        Target::Node(node) => node.to_string(),
    }
}

fn caused(fault: NodeFault, node: &str) -> String {
    match fault {
        NodeFault::Slow(Span::ZERO) => format!("made {node} fast again"),
        NodeFault::Slow(span) => format!("slowed {node} down to {span} per message"),
        NodeFault::Drift(ClockDrift::NONE) => format!("corrected {node}'s clock"),
        NodeFault::Drift(drift) => format!("made {node}'s clock drift by {drift}"),
        NodeFault::Lie(None) => format!("made {node} honest"),
        NodeFault::Lie(Some(lie)) => format!("made {node} lie about the {}", lie.word()),
    }
}
