//! The sentence about the last action: "You froze Edsger."

use super::facts::Facts;
use super::parts::{ACTION_WORDS_MAX, word_count};
use super::switch;
use crate::base::english::{capital, counted};
use crate::command::{Command, Memory, Nemesis, NodeRef, Target};
use crate::draw::geometry::FULL_CARDS_MAX;
use crate::message::NodeId;
use crate::page::rules::switches::Rule;
use crate::page::subject::forecast::Impact;
use crate::page::subject::showcase::Progress;
use crate::simulation::Status;

impl Facts<'_> {
    /// Returns the last action as a sentence; `None` if there has been none since the subject was chosen.
    pub(super) fn action(&self) -> Option<String> {
        if let Some(label) = self.showcase_progress.and_then(Progress::tried) {
            return Some(format!("You tried this: {label}."));
        }
        let command = &self.actions.last()?.command;
        if let Some(sentence) = switch::to_own_script(command) {
            return Some(sentence);
        }
        if let Some(rule) = Rule::last_switched(self.run) {
            return Some(switch::of_rule(self.run, rule).to_owned());
        }

        let several = |verb: &str, nodes: &NodeRef| {
            let ids = self.run.members().ids().iter().copied();
            let meant: Vec<NodeId> = ids.filter(|id| self.run.means(nodes, *id)).collect();
            format!("{verb} {}", self.names(&meant))
        };
        let is_few = self.run.members().len() <= FULL_CARDS_MAX;
        let newcomer = || self.run.members().ids().last().map(|id| self.name(*id));
        let did = match command {
            _ if self.actions.newcomer_count() == Some(1) => format!("added {}", newcomer()?),
            _ if let Some(count) = self.actions.newcomer_count() => {
                format!("added {}", counted(count.into(), "node"))
            }
            _ if self.has_ended_all_faults() => "ended all faults".to_owned(),
            Command::Kill(Target::Node(nodes)) if is_few => several("killed", nodes),
            Command::Freeze(Target::Node(nodes)) if is_few => several("froze", nodes),
            Command::Thaw(Target::Node(nodes)) if is_few => several("thawed", nodes),
            Command::Restart {
                target: Target::Node(nodes),
                memory: Memory::Amnesia,
            } if is_few && self.run.tells_favourites() => {
                several("restarted", nodes) + " at version 1"
            }
            Command::Join { introducer, .. }
                if let Some(introducer) = self.run.meant(introducer) =>
            {
                format!(
                    "made {} ask {} for peers",
                    self.names(&self.last_joiners()),
                    self.name(introducer)
                )
            }
            Command::Link(..) if let count @ 3.. = self.links_at_once() => {
                format!("linked {count} pairs of nodes")
            }
            Command::Partition(_) => "split the room".to_owned(),
            Command::Restart {
                target: Target::All,
                memory: Memory::Books,
            } => "restarted all dead nodes".to_owned(),
            Command::Cut(link)
                if let Some((a, b)) = self.run.meant(&link.from).zip(self.run.meant(&link.to)) =>
            {
                let (before, between) = if link.both_ways {
                    ("between", "and")
                } else {
                    ("from", "to")
                };
                format!(
                    "cut the link {before} {} {between} {}",
                    self.name(a),
                    self.name(b)
                )
            }
            Command::Protocol(_) => switch::change(self),
            Command::Book {
                target: Target::Node(nodes),
                ..
            } => several("gave", nodes) + " a new favourite",
            Command::Nemesis(Nemesis::Calm(_)) => command.past_tense(),
            Command::Nemesis(_) => "started a schedule".to_owned(),
            Command::Send { .. } => "sent a message by hand".to_owned(),
            Command::Message { .. } | Command::Intercept { .. } => {
                "intercepted a message".to_owned()
            }
            _ => self.with_names(command).past_tense(),
        };
        let did = if word_count(&did) > ACTION_WORDS_MAX {
            format!("gave the command “{}…”", beginning(command))
        } else {
            did
        };
        Some(format!(
            "{} {did}.",
            self.actions.source(self.run.commands().len() - 1)
        ))
    }

    /// Returns how many of the last commands are links between two nodes, at one instant.
    fn links_at_once(&self) -> usize {
        let instant = self.actions.last().map(|given| given.moment.at);
        let is_pair = |command: &Command| matches!(command, Command::Link(a, b) if self.run.meant(a).and(self.run.meant(b)).is_some());
        let latest_first = self.actions.mentionable().iter().rev();
        latest_first
            .take_while(|given| Some(given.moment.at) == instant && is_pair(&given.command))
            .count()
    }

    /// Returns whether the last two commands are repairs of the whole room at one instant, after which no fault is left.
    fn has_ended_all_faults(&self) -> bool {
        let [.., before, last] = self.actions.mentionable() else {
            return false;
        };
        let is_repair = |command: &Command| {
            let is_of_one_node = matches!(
                command,
                Command::Link(..)
                    | Command::Thaw(Target::Node(_))
                    | Command::Restart {
                        target: Target::Node(_),
                        ..
                    }
            );
            !is_of_one_node && Impact::of(self.run, command) == Some(Impact::Repair)
        };
        let do_all_run = self
            .run
            .members()
            .values()
            .all(|member| member.status == Status::Up);

        before.moment.at == last.moment.at
            && is_repair(&before.command)
            && is_repair(&last.command)
            && do_all_run
            && self.snapshot.faults.is_empty()
    }

    /// Returns the nodes that the last commands have told to join, at one instant.
    fn last_joiners(&self) -> Vec<NodeId> {
        let commands = self.actions.mentionable();
        let instant = commands.last().map(|given| given.moment.at);
        let of_instant = commands
            .iter()
            .rev()
            .take_while(|given| Some(given.moment.at) == instant);
        let joins = of_instant.map_while(|given| match &given.command {
            Command::Join { node, .. } => Some(node),
            _ => None,
        });

        let ids = self.run.members().ids().iter().copied();
        Vec::from_iter(ids.filter(|id| joins.clone().any(|nodes| self.run.means(nodes, *id))))
    }

    /// Returns a command with names in place of ports.
    fn with_names(&self, command: &Command) -> Command {
        let mut command = command.clone();
        command.for_each_node(&mut |node| {
            if let Some(id) = self.run.meant(node) {
                *node = NodeRef::Name(self.name(id));
            } else if let NodeRef::Port(port) = node {
                // It has left.
                *node = NodeRef::Name(self.name(self.run.directory().at_port(*port)));
            } else if let NodeRef::Name(name) = node {
                *name = capital(name);
            }
        });
        command
    }
}

/// Returns the first two words of a command.
fn beginning(command: &Command) -> String {
    Vec::from_iter(command.to_string().split(' ').take(2)).join(" ")
}
