//! The sentences about a run's commands, and about the messages that they have stopped.

use super::{Key, Story};
use crate::base::english::plural;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Memory, NodeRef, Setting};
use crate::experiments::bugs::replay::Step;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::settings::{PEERS, REPICK};

/// If partitions and crashes stop so few messages, each of them may matter.
const BLOCKED_MAX: usize = 2;

impl Story<'_> {
    /// Tells of the commands, and of the messages that they have intercepted.
    pub(super) fn tell_commands(&mut self) {
        let (replay, steps) = (self.replay, &self.replay.steps);
        let blocked = replay.messages.values().filter(|sent| sent.is_blocked());
        if blocked.clone().count() <= BLOCKED_MAX {
            blocked.for_each(|sent| self.tell_message(sent.flight.number, 0));
        }
        // The node that has just changed its favourite, the sentence about that, and how often it has.
        let mut changes: Option<(NodeId, Key, u64)> = None;
        for (index, step) in steps.iter().enumerate() {
            if let Some(news) = step
                .picked()
                .filter(|news| step.command.is_some() || self.news.contains(news))
            {
                let (name, book) = (self.name(news.origin), self.book(news));
                let is_last = |key: &Key| {
                    self.sentences
                        .range(..(index, 0))
                        .next_back()
                        .is_some_and(|(last, _)| last == key)
                };
                let earlier = changes.filter(|(node, key, _)| *node == news.origin && is_last(key));
                let count = earlier.map_or(1, |(_, key, count)| {
                    self.sentences.remove(&key);
                    count + 1
                });
                self.sentences.insert(
                    (index, 0),
                    match count {
                        1 => format!("{name} gets a new favourite, {book}."),
                        _ => format!(
                            "{name} gets {count} new favourites, of which the last is {book}."
                        ),
                    },
                );
                changes = Some((news.origin, (index, 0), count));
            } else if let Some(command) = &step.command {
                if let [first, more @ ..] = &self.replay.intercepted(command)[..] {
                    self.tell_message(*first, more.len() as u64);
                    // An answer makes no sense without its question.
                    if let Some(sent) = self.replay.message(*first)
                        && let Some(cause) = self.replay.message(sent.flight.parent)
                        && sent.kind() != cause.kind()
                    {
                        self.tell_message(cause.flight.number, 0);
                    }
                }
                if let Some(sentence) = self.command_sentence(command, step) {
                    self.sentences.insert((index, 0), sentence);
                }
            }
        }
    }

    /// Returns the sentence for a command, unless it only sets the room up.
    fn command_sentence(&self, command: &Command, step: &Step) -> Option<String> {
        let run = &self.replay.room;
        let find = |nodes: &[NodeRef]| -> Vec<NodeId> {
            nodes
                .iter()
                .filter_map(|node| run.find_some(node).ok())
                .flatten()
                .collect()
        };
        let nodes = find(&command.nodes());
        let who = self.names(&nodes);
        Some(match (command, &nodes[..]) {
            (Command::Kill(_), [_]) => format!("{who} crashes."),
            (Command::Restart { memory, .. }, [_]) => match memory {
                Memory::Books => format!(
                    "{who} restarts, and has forgotten everything but the books and the peers."
                ),
                Memory::Blank => format!("{who} restarts without the books and the peers."),
                Memory::Amnesia => {
                    format!("{who} restarts without any memory, and counts versions from 1 again.")
                }
            },
            (Command::Link(..), [node, peers @ ..]) => format!(
                "{} is linked to {} again.",
                self.name(*node),
                self.names(peers)
            ),
            (Command::Freeze(_), [_]) => format!("{who} freezes."),
            (Command::Thaw(_), [_]) => match step.entries.first().map(|(_, entry)| &entry.what) {
                Some(&EventKind::Thawed {
                    waiting: waiting @ 1..,
                }) => {
                    let waited = plural(waiting.into(), "message that has", "messages that have");
                    format!("{who} thaws, and gets {waited} waited.")
                }
                _ => format!("{who} thaws."),
            },
            (Command::Partition(groups), _) if groups.len() == 2 => {
                let [one, other] = [0, 1].map(|side| self.names(&find(&groups[side])));
                format!("A partition separates {one} from {other}.")
            }
            (Command::Cut(link), &[from, to]) if !link.both_ways => {
                format!(
                    "The link from {} to {} is cut.",
                    self.name(from),
                    self.name(to)
                )
            }
            (Command::Heal(None), _) => "The network heals.".to_owned(),
            (&Command::Set(Setting::Number(REPICK, every)), _) => match every {
                0 => "The favourites stop changing.".to_owned(),
                _ => format!(
                    "From now on everyone picks a new favourite every {}.",
                    Span::from_micros(every)
                ),
            },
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
}
