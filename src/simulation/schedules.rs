//! Scheduled faults: their times, their effects, and how these are undone.
//!
//! The effects of schedules and of a person are stored separately. A schedule's cuts are a layer of their own, its
//! holds carry its number, its link settings override those set by a person, and a node that it froze or killed is
//! marked with its number until someone changes the node's state. A schedule therefore undoes exactly its own effects,
//! and `heal` does not affect schedules.
//!
//! A schedule never strikes at the instant at which it is created. Scheduled events come before all other events of
//! their instant, in the order of scheduling.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::pending::{Checked, effect};
use super::{CommandOrigin, Simulation};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Flapping, LinkRef, Nemesis, NodeRef, SCHEDULES_MAX, Scope};
use crate::message::{BookId, NodeId};
use crate::network::Links;

mod origins;
mod strikes;

/// A schedule of a recurring fault.
#[derive(Clone, Debug)]
pub(crate) struct Schedule {
    /// Its number: the first in a run is 1, and numbers are never reused.
    pub number: u32,
    /// The scheduled fault.
    pub plan: Nemesis,
    /// The time at which it was scheduled.
    pub since: SimTime,
    /// The time at which it strikes next.
    pub next_at: SimTime,
    /// The time since which its effect has been in force; `None` if it is not. Always `None` for churn, which affects
    /// nodes individually.
    pub in_force_since: Option<SimTime>,
    /// The number of strikes so far.
    pub strikes: u64,
    /// The number of strikes that had no effect.
    pub in_vain: u64,
}

/// All schedules of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Schedules {
    /// In order of number; at most [`SCHEDULES_MAX`].
    schedules: Vec<Schedule>,
    numbered: u32,
    /// Pending events by time and sequence number; at most two for each schedule, and one for each node.
    due: BTreeMap<(SimTime, u64), ScheduledEvent>,
    /// For each node killed by churn, the key in `due` of its restart. Only the latest restart counts.
    returns: BTreeMap<NodeId, (SimTime, u64)>,
    sequence: u64,
    /// The time of the first event in `due`, cached because it is read at every event.
    next_at: Option<SimTime>,
    /// The link settings made by a person, while schedules have link settings in force.
    manual_links: Option<Rc<Links>>,
    /// The schedules with link settings in force, from the lowest layer to the highest.
    link_layers: Vec<u32>,
    poisons: Vec<Poison>,
}

/// A book that freezes the nodes that learn of it.
#[derive(Clone, Copy, Debug)]
struct Poison {
    schedule: u32,
    book: BookId,
    after: Span,
}

/// A pending event of a schedule.
#[derive(Clone, Copy, Debug)]
enum ScheduledEvent {
    /// The schedule strikes.
    Strike(u32),
    /// The effect of the schedule ends.
    End(u32),
    /// A node that churn killed restarts, if it is still dead.
    Return { schedule: u32, node: NodeId },
    /// A node that learned of a poisoned book freezes.
    Freeze { schedule: u32, node: NodeId },
}

impl Schedules {
    /// Returns all schedules, in order of number.
    pub(crate) fn all(&self) -> &[Schedule] {
        &self.schedules
    }

    /// Returns the time of the next scheduled event.
    pub(crate) fn next_at(&self) -> Option<SimTime> {
        self.next_at
    }

    /// Returns whether any book is poisoned.
    pub(super) fn has_poison(&self) -> bool {
        !self.poisons.is_empty()
    }

    /// Returns the number of pending events.
    #[cfg(test)]
    pub(super) fn due_count(&self) -> usize {
        self.due.len()
    }

    fn get_mut(&mut self, number: u32) -> Option<&mut Schedule> {
        self.schedules.iter_mut().find(|s| s.number == number)
    }

    fn put(&mut self, at: SimTime, due: ScheduledEvent) {
        let key = (at, self.sequence);
        if let ScheduledEvent::Return { node, .. } = due
            && let Some(void) = self.returns.insert(node, key)
        {
            self.due.remove(&void);
        }
        self.due.insert(key, due);
        self.sequence += 1;
        self.next_at = self.due.keys().next().map(|(at, _)| *at);
    }

    fn pop(&mut self) -> Option<ScheduledEvent> {
        let (_, due) = self.due.pop_first()?;
        if let ScheduledEvent::Return { node, .. } = due {
            self.returns.remove(&node);
        }
        self.next_at = self.due.keys().next().map(|(at, _)| *at);
        Some(due)
    }

    /// Removes the settings for nodes that have left, which must be sorted, from the layer set by a person.
    pub(super) fn forget(&mut self, gone: &[NodeId], now: SimTime) {
        if let Some(manual_links) = &mut self.manual_links {
            Rc::make_mut(manual_links).forget(gone, now);
        }
    }

    /// Removes a schedule and its pending events.
    fn remove(&mut self, number: u32) {
        self.schedules.retain(|s| s.number != number);
        self.due.retain(|_, due| match due {
            ScheduledEvent::Strike(n)
            | ScheduledEvent::End(n)
            | ScheduledEvent::Return { schedule: n, .. }
            | ScheduledEvent::Freeze { schedule: n, .. } => *n != number,
        });
        self.poisons.retain(|poison| poison.schedule != number);
        let due = &self.due;
        self.returns.retain(|_, key| due.contains_key(key));
        self.next_at = self.due.keys().next().map(|(at, _)| *at);
    }
}

/// Returns the command of a schedule, how long its effect lasts, and the times until the first and each following
/// strike. Returns `None` for churn, poison and requests, which have no fixed command.
fn timing(plan: &Nemesis) -> Option<(Command, Option<Span>, Span, Span)> {
    match plan {
        Nemesis::Every {
            period,
            lasts,
            command,
        } => Some(((**command).clone(), *lasts, *period, *period)),
        Nemesis::Flap { what, up, down } => {
            let command = match what {
                Flapping::Node(node) => Command::Isolate(node.clone()),
                Flapping::Link(link) => Command::Cut(link.clone()),
            };
            Some((command, Some(*down), *up, *up + *down))
        }
        Nemesis::Churn { .. }
        | Nemesis::Poison { .. }
        | Nemesis::Requests { .. }
        | Nemesis::Calm(_) => None,
    }
}

/// Returns whether a command changes link settings.
fn is_of_links(command: &Command) -> bool {
    matches!(command, Command::Links(..))
}

fn link_named(command: &Command) -> Option<&LinkRef> {
    match command {
        Command::Cut(link)
        | Command::Hold(link)
        | Command::Release(link)
        | Command::Heal(Some(link))
        | Command::Links(_, Scope::Link(link))
        | Command::Nemesis(Nemesis::Flap {
            what: Flapping::Link(link),
            ..
        }) => Some(link),
        Command::Nemesis(Nemesis::Every { command, .. }) => link_named(command),
        _ => None,
    }
}

impl Simulation {
    /// Returns the schedules.
    pub(crate) fn schedules(&self) -> &Schedules {
        &self.schedules
    }

    /// Returns the node that a reference names, if it exists.
    pub(crate) fn meant(&self, node: &NodeRef) -> Option<NodeId> {
        self.find(node).ok()
    }

    /// Returns the usual form of a command that was typed at a prompt of this room.
    ///
    /// # Errors
    /// One sentence if it has two readings.
    pub(crate) fn usual_line(&self, typed: &str) -> Result<crate::command::UsualLine, String> {
        crate::command::usual_line(typed, &Vec::from_iter(self.names()), |command| {
            self.why_not(command).is_none()
        })
    }

    /// Returns the names of the nodes that have one.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let ids = self.members.ids().iter();
        ids.filter_map(|id| self.directory.name(*id).map(|name| &**name))
    }

    /// Returns whether a reference names a node, alone or with others.
    pub(crate) fn means(&self, node: &NodeRef, id: NodeId) -> bool {
        self.find_some(node).is_ok_and(|ids| ids.contains(&id))
    }

    // -- creating and ending schedules --

    pub(super) fn nemesis(&self, nemesis: &Nemesis) -> Checked {
        nemesis.check()?;
        if self.command_origin != CommandOrigin::Person {
            let why = "a schedule cannot create schedules; give this command directly";
            return Err(why.to_owned());
        }
        if let Nemesis::Calm(number) = nemesis {
            return self.calm(*number);
        }
        if let Some((deed, ..)) = timing(nemesis) {
            for node in deed.nodes() {
                self.find_some(&node)?;
            }
            if let Command::Cut(link) | Command::Hold(link) = &deed {
                self.find_links(link)?;
            }
        }
        if self.schedules.schedules.len() >= SCHEDULES_MAX {
            return Err(format!(
                "there are {SCHEDULES_MAX} schedules, the limit; calm one of them first"
            ));
        }
        if let Nemesis::Poison { title, .. } = nemesis {
            self.directory.check_book(title)?;
        }
        if let Nemesis::Requests { .. } = nemesis {
            self.check_takes_requests()?;
        }
        let nemesis = nemesis.clone();
        effect(move |run| {
            run.schedules.numbered += 1;
            let number = run.schedules.numbered;
            let since = run.now();
            let first = match timing(&nemesis) {
                Some((_, _, first, _)) => first,
                None => run.wait_for_strike(&nemesis, number, 0),
            };
            run.schedules.schedules.push(Schedule {
                number,
                plan: nemesis.clone(),
                since,
                next_at: since + first,
                in_force_since: None,
                strikes: 0,
                in_vain: 0,
            });
            let schedules = &mut run.schedules;
            if let Nemesis::Poison { title, after } = nemesis {
                let book = Rc::make_mut(&mut run.directory).add_book(&title);
                schedules.poisons.push(Poison {
                    schedule: number,
                    book,
                    after,
                });
            } else {
                schedules.put(since + first, ScheduledEvent::Strike(number));
            }
        })
    }

    /// Schedules a freeze for a node that has learned of a book, if the book is poisoned.
    pub(super) fn check_poison(&mut self, node: NodeId, book: BookId) {
        let now = self.now();
        for poison in self.schedules.poisons.clone() {
            if poison.book == book {
                let schedule = poison.schedule;
                let freeze = ScheduledEvent::Freeze { schedule, node };
                self.schedules.put(now + poison.after, freeze);
            }
        }
    }

    pub(super) fn calm(&self, number: Option<u32>) -> Checked {
        let all: Vec<u32> = self.schedules.all().iter().map(|s| s.number).collect();
        let ended = match (number, &all[..]) {
            (_, []) => {
                return Err("nothing is scheduled; every, flap and churn make schedules".to_owned());
            }
            (None, _) => all,
            (Some(number), _) if all.contains(&number) => vec![number],
            (Some(number), _) => {
                let are = if all.len() == 1 { "is" } else { "are" };
                let all: Vec<String> = all.iter().map(u32::to_string).collect();
                let all = all.join(", ");
                return Err(format!("there is no schedule {number}; there {are} {all}"));
            }
        };
        effect(move |run| {
            // Logged first, because the entries that follow describe what the schedules undo.
            run.log_command(&Command::Nemesis(Nemesis::Calm(number)));
            for number in ended {
                run.end(number);
                run.restore_nodes(number);
                run.schedules.remove(number);
            }
        })
    }
}
