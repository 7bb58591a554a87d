//! The sentences about a run's commands, and about the messages that they have stopped.

use super::{Key, Story};
use crate::base::english::{capital, plural};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Memory, Scope, Setting};
use crate::experiments::bugs::tables::News;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::network::{Latency, LinkSetting};
use crate::settings::{GOSSIP, PEERS, REPICK};

/// If partitions and crashes stop so few messages, each of them may matter.
const BLOCKED_MAX: usize = 2;

/// The latest sentence about new favourites of one node in a row.
struct Picks {
    node: NodeId,
    key: Key,
    count: u64,
}

impl Story<'_> {
    /// Tells of the commands, and of the messages that they have intercepted.
    pub(super) fn tell_commands(&mut self) {
        let replay = self.replay;
        let blocked = replay.messages.values().filter(|sent| sent.is_blocked());
        if blocked.clone().count() <= BLOCKED_MAX {
            blocked.for_each(|sent| self.tell_message(sent.flight.number, 0));
        }
        let mut picks = None;
        for (index, step) in replay.steps.iter().enumerate() {
            if let Some(news) = step
                .picked()
                .filter(|news| step.command.is_some() || self.news.contains(news))
            {
                picks = Some(self.tell_pick(index, news, picks));
            } else if let Some(command) = &step.command {
                self.tell_intercepted(command);
                if let Some(sentence) = self.command_sentence(command, index) {
                    self.sentences.insert((index, 0), sentence);
                }
            }
        }
    }

    /// Tells of a new favourite; in one sentence with the `earlier` ones of its node, if nothing is told between them.
    fn tell_pick(&mut self, step: usize, news: News, earlier: Option<Picks>) -> Picks {
        let (key, node) = ((step, 0), news.origin);
        let last_told = self.sentences.range(..key).next_back().map(|(key, _)| *key);
        let mut count = 1;
        if let Some(earlier) =
            earlier.filter(|earlier| earlier.node == node && Some(earlier.key) == last_told)
        {
            self.sentences.remove(&earlier.key);
            count += earlier.count;
        }
        let (name, book) = (self.name(node), self.book(news));
        let sentence = match count {
            1 => format!("{name} gets a new favourite, {book}."),
            _ => format!("{name} gets {count} new favourites, of which the last is {book}."),
        };
        self.sentences.insert(key, sentence);
        Picks { node, key, count }
    }

    fn tell_intercepted(&mut self, command: &Command) {
        let [first, more @ ..] = &self.replay.intercepted(command)[..] else {
            return;
        };
        self.tell_message(*first, more.len() as u64);
        // An answer makes no sense without its question.
        if let Some(sent) = self.replay.message(*first)
            && let Some(cause) = self.replay.message(sent.flight.parent)
            && sent.kind() != cause.kind()
        {
            self.tell_message(cause.flight.number, 0);
        }
    }

    /// Returns the sentence for the command of a step, unless it only sets the room up.
    fn command_sentence(&self, command: &Command, index: usize) -> Option<String> {
        let (replay, step) = (self.replay, &self.replay.steps[index]);
        let nodes = replay.nodes_of(command);
        let who = self.names(&nodes);
        let previous = index
            .checked_sub(1)
            .and_then(|previous| replay.steps[previous].command.as_ref());
        Some(match (command, &nodes[..]) {
            (
                Command::Request {
                    value: Some(value), ..
                },
                [_],
            ) => format!("{who} gets the request {value}."),
            (Command::New { name, .. }, _)
                if step.at > SimTime::ZERO || self.initial_nodes().is_some() =>
            {
                format!("{} joins.", capital(name))
            }
            (Command::Kill(_), [_]) => format!("{who} crashes."),
            (Command::Restart { memory, .. }, [_]) => {
                let after = self.outage_duration(index, |begin| {
                    matches!(begin, Command::Kill(_)) && replay.nodes_of(begin) == nodes
                });
                match memory {
                    Memory::Books => format!(
                        "{who} restarts{after}, and has forgotten everything but the books and the peers."
                    ),
                    Memory::Blank => {
                        format!("{who} restarts{after}, without the books and the peers.")
                    }
                    Memory::Amnesia => format!(
                        "{who} restarts{after}, without any memory, and counts versions from 1 again."
                    ),
                }
            }
            (Command::Link(..), [node, peers @ ..]) => {
                let again = if matches!(previous, Some(Command::Restart { .. })) {
                    " again"
                } else {
                    ""
                };
                format!(
                    "{} is linked to {}{again}.",
                    self.name(*node),
                    self.names(peers)
                )
            }
            (
                Command::Links(
                    LinkSetting::Latency(Some(Latency::Constant(time))),
                    Scope::Link(link),
                ),
                _,
            ) if link.both_ways => {
                format!("The link between {who} is slow: its messages take {time}.")
            }
            (Command::Freeze(_), [_]) => format!("{who} freezes."),
            (Command::Thaw(_), [_]) => {
                let after = self.outage_duration(index, |begin| {
                    matches!(begin, Command::Freeze(_)) && replay.nodes_of(begin) == nodes
                });
                match step.entries.first().map(|(_, entry)| &entry.what) {
                    Some(&EventKind::Thawed {
                        waiting: waiting @ 1..,
                    }) => {
                        let waited =
                            plural(waiting.into(), "message that has", "messages that have");
                        format!("{who} thaws{after}, and gets {waited} waited.")
                    }
                    _ => format!("{who} thaws{after}."),
                }
            }
            (Command::Partition(groups), _) if groups.len() == 2 => {
                let [one, other] = [0, 1].map(|side| self.names(&replay.find_nodes(&groups[side])));
                format!("A partition separates {one} from {other}.")
            }
            (Command::Cut(link), &[from, to]) if !link.both_ways => {
                format!(
                    "The link from {} to {} is cut.",
                    self.name(from),
                    self.name(to)
                )
            }
            (Command::Heal(None), _) => {
                let after = self.outage_duration(index, |begin| {
                    matches!(begin, Command::Partition(_) | Command::Cut(_))
                });
                format!("The network heals{after}.")
            }
            (&Command::Set(Setting::Number(REPICK, every)), _) => match every {
                0 => "The favourites stop changing.".to_owned(),
                _ => format!(
                    "From now on everyone picks a new favourite every {}.",
                    Span::from_micros(every)
                ),
            },
            (&Command::Set(Setting::Number(GOSSIP, round @ 1..)), _)
                if step.at == SimTime::ZERO =>
            {
                format!("A round lasts {}.", Span::from_micros(round))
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

    /// Returns ` after 8s`: the time from the latest command that begins an outage to the step that ends it, unless that is none.
    fn outage_duration(&self, end: usize, is_beginning: impl Fn(&Command) -> bool) -> String {
        let steps = &self.replay.steps;
        let beginning = steps[..end]
            .iter()
            .rfind(|step| step.command.as_ref().is_some_and(&is_beginning));
        let beginning = beginning.filter(|step| step.at < steps[end].at);
        beginning.map_or(String::new(), |step| {
            format!(" after {}", steps[end].at.since(step.at))
        })
    }
}
