//! The sentences about a run's commands, and about the messages that they have stopped.

use super::{Explainer, SentencePosition, Slot};
use crate::base::english::{capital, plural};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Memory, Scope, Setting};
use crate::message::NodeId;
use crate::network::{Latency, LinkSetting};
use crate::protocol::settings::{GOSSIP, PEERS, REPICK};
use crate::search::replay::Step;
use crate::search::tables::News;
use crate::simulation::journal::EventKind;

/// If partitions and crashes stop so few messages, each of them may matter.
const NARRATED_BLOCKED_MAX: usize = 2;

/// The latest sentence about new favourites, which grows while the same node gets more.
struct FavouritesSentence {
    node: NodeId,
    position: SentencePosition,
    count: u64,
}

impl Explainer<'_> {
    /// Narrates the messages that partitions and crashes have stopped, if there are only a few.
    pub(super) fn narrate_blocked_messages(&mut self) {
        let replay = self.replay;
        let blocked = replay
            .messages
            .values()
            .filter(|message| message.is_blocked());
        if blocked.clone().count() <= NARRATED_BLOCKED_MAX {
            blocked.for_each(|message| self.narrate_message(message.flight.number, 0));
        }
    }

    /// Narrates the commands with the messages that they intercept, and the new favourites that matter.
    pub(super) fn narrate_commands(&mut self) {
        let replay = self.replay;
        let mut last_favourites_sentence = None;
        for (step_index, step) in replay.steps.iter().enumerate() {
            if let Some(news) = step
                .new_favourite()
                .filter(|news| step.command.is_some() || self.relevant_news.contains(news))
            {
                last_favourites_sentence =
                    Some(self.narrate_new_favourite(step_index, news, last_favourites_sentence));
            } else if let Some(command) = &step.command {
                self.narrate_intercepted_messages(command);
                if let Some(sentence) = self.command_sentence(command, step_index) {
                    self.sentences
                        .insert(Slot::Trigger.in_step(step_index), sentence);
                }
            }
        }
    }

    /// Narrates a new favourite; in one sentence with the `earlier` ones of its node, if no other sentence is between them.
    fn narrate_new_favourite(
        &mut self,
        step_index: usize,
        news: News,
        earlier: Option<FavouritesSentence>,
    ) -> FavouritesSentence {
        let position = Slot::Trigger.in_step(step_index);
        let node = news.origin;
        let previous_position = self
            .sentences
            .range(..position)
            .next_back()
            .map(|(position, _)| *position);
        let mut count = 1;
        if let Some(earlier) = earlier
            .filter(|earlier| earlier.node == node && Some(earlier.position) == previous_position)
        {
            self.sentences.remove(&earlier.position);
            count += earlier.count;
        }
        let name = self.node_name(node);
        let title = self.versioned_title(news);
        let sentence = match count {
            1 => format!("{name} gets a new favourite, {title}."),
            _ => format!("{name} gets {count} new favourites, of which the last is {title}."),
        };
        self.sentences.insert(position, sentence);
        FavouritesSentence {
            node,
            position,
            count,
        }
    }

    fn narrate_intercepted_messages(&mut self, command: &Command) {
        let [first, later @ ..] = &self.replay.intercepted_by(command)[..] else {
            return;
        };
        self.narrate_message(*first, later.len() as u64);
        // An answer makes no sense without its question.
        if let Some(message) = self.replay.original_message(*first)
            && let Some(cause) = self.replay.original_message(message.flight.parent)
            && message.kind() != cause.kind()
        {
            self.narrate_message(cause.flight.number, 0);
        }
    }

    /// Returns the sentence for the command of a step, unless it only sets the room up or intercepts messages.
    fn command_sentence(&self, command: &Command, step_index: usize) -> Option<String> {
        let replay = self.replay;
        let step = &self.replay.steps[step_index];
        let nodes = replay.nodes_of(command);
        let names = self.node_names(&nodes);
        Some(match (command, &nodes[..]) {
            (
                Command::Request {
                    value: Some(value), ..
                },
                [_],
            ) => self.request_sentence(&names, *value, step_index),
            (Command::New { name, .. }, _)
                if step.at > SimTime::ZERO || self.initial_node_count().is_some() =>
            {
                format!("{} joins.", capital(name))
            }
            (Command::Kill(_), [_]) => format!("{names} crashes."),
            (Command::Restart { memory, .. }, [_]) => {
                let after_phrase = self.outage_duration_phrase(step_index, |earlier| {
                    matches!(earlier, Command::Kill(_)) && replay.nodes_of(earlier) == nodes
                });
                restart_sentence(&names, &after_phrase, *memory)
            }
            (Command::Link(..), [node, peers @ ..]) => self.link_sentence(*node, peers, step_index),
            (
                Command::Links(
                    LinkSetting::Latency(Some(Latency::Constant(latency))),
                    Scope::Link(link),
                ),
                _,
            ) if link.both_ways => {
                format!("The link between {names} is slow: its messages take {latency}.")
            }
            (Command::Links(LinkSetting::Loss(Some(loss)), Scope::Everywhere), _) => {
                format!("From now on the loss of messages is {loss}.")
            }
            (Command::Freeze(_), [_]) => format!("{names} freezes."),
            (Command::Thaw(_), [_]) => {
                let after_phrase = self.outage_duration_phrase(step_index, |earlier| {
                    matches!(earlier, Command::Freeze(_)) && replay.nodes_of(earlier) == nodes
                });
                thaw_sentence(&names, &after_phrase, step)
            }
            (Command::Partition(groups), _) if groups.len() == 2 => {
                let first_side = self.node_names(&replay.find_nodes(&groups[0]));
                let second_side = self.node_names(&replay.find_nodes(&groups[1]));
                format!("A partition separates {first_side} from {second_side}.")
            }
            (Command::Cut(link), &[from, to]) if !link.both_ways => {
                format!(
                    "The link from {} to {} is cut.",
                    self.node_name(from),
                    self.node_name(to)
                )
            }
            (Command::Heal(None), _) => {
                let after_phrase = self.outage_duration_phrase(step_index, |earlier| {
                    matches!(earlier, Command::Partition(_) | Command::Cut(_))
                });
                format!("The network heals{after_phrase}.")
            }
            (&Command::Set(Setting::Number(REPICK, period_us)), _) => repick_sentence(period_us),
            (&Command::Set(Setting::Number(GOSSIP, round_us @ 1..)), _)
                if step.at == SimTime::ZERO =>
            {
                format!("A round lasts {}.", Span::from_micros(round_us))
            }
            (&Command::Set(Setting::Number(setting, _)), _)
                if setting != PEERS && step.at == SimTime::ZERO =>
            {
                format!("The room has the setting `{command}`.")
            }
            (Command::Intercept { .. }, _) => return None,
            _ if step.at == SimTime::ZERO => return None,
            _ => format!("A command {}.", command.meaning()),
        })
    }

    /// Returns the sentence for a request, and says so if an earlier request came at the same instant.
    fn request_sentence(&self, name: &str, value: u32, step_index: usize) -> String {
        let steps = &self.replay.steps;
        let is_simultaneous = steps[..step_index].iter().any(|earlier| {
            earlier.at == steps[step_index].at
                && matches!(earlier.command, Some(Command::Request { .. }))
        });
        let time_phrase = if is_simultaneous {
            " at the same instant"
        } else {
            ""
        };
        format!("{name} gets the request {value}{time_phrase}.")
    }

    /// Returns the sentence for a new link. Right after a restart, the node is linked "again".
    fn link_sentence(&self, node: NodeId, peers: &[NodeId], step_index: usize) -> String {
        let previous_command = step_index
            .checked_sub(1)
            .and_then(|previous| self.replay.steps[previous].command.as_ref());
        let again = if matches!(previous_command, Some(Command::Restart { .. })) {
            " again"
        } else {
            ""
        };
        format!(
            "{} is linked to {}{again}.",
            self.node_name(node),
            self.node_names(peers)
        )
    }

    /// Returns ` after 8s`: the time from the latest command that begins an outage to the step that ends it. Empty if no time has passed.
    fn outage_duration_phrase(
        &self,
        end_step_index: usize,
        is_beginning: impl Fn(&Command) -> bool,
    ) -> String {
        let steps = &self.replay.steps;
        let beginning = steps[..end_step_index]
            .iter()
            .rfind(|step| step.command.as_ref().is_some_and(&is_beginning));
        let beginning = beginning.filter(|step| step.at < steps[end_step_index].at);
        beginning.map_or(String::new(), |step| {
            format!(" after {}", steps[end_step_index].at.since(step.at))
        })
    }
}

/// Returns the sentence for a restart. `after_phrase` says how long the node was dead.
fn restart_sentence(name: &str, after_phrase: &str, memory: Memory) -> String {
    match memory {
        Memory::Books => format!(
            "{name} restarts{after_phrase}, and has forgotten everything but the books and the peers."
        ),
        Memory::Blank => {
            format!("{name} restarts{after_phrase}, without the books and the peers.")
        }
        Memory::Amnesia => format!(
            "{name} restarts{after_phrase}, without any memory, and counts versions from 1 again."
        ),
    }
}

/// Returns the sentence for the step in which a node thaws. `after_phrase` says how long the node was frozen.
fn thaw_sentence(name: &str, after_phrase: &str, step: &Step) -> String {
    match step.entries.first().map(|(_, entry)| &entry.what) {
        Some(&EventKind::Thawed {
            waiting: waiting @ 1..,
        }) => {
            let waiting_messages = plural(waiting.into(), "message that has", "messages that have");
            format!("{name} thaws{after_phrase}, and gets {waiting_messages} waited.")
        }
        _ => format!("{name} thaws{after_phrase}."),
    }
}

/// Returns the sentence for a new period of picking favourites; 0 turns that off.
fn repick_sentence(period_us: u64) -> String {
    match period_us {
        0 => "The favourites stop changing.".to_owned(),
        _ => format!(
            "From now on everyone picks a new favourite every {}.",
            Span::from_micros(period_us)
        ),
    }
}
