//! Reads from the log which nodes were away, and who suspected them.

use std::collections::BTreeMap;

use super::{Detection, Failure, SuspicionCurve, law};
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::{Liveness, NodeId};
use crate::protocol::Reason;
use crate::simulation::journal::turn::{Turn, Way};
use crate::simulation::journal::{Entry, EventKind};
use crate::simulation::watchers::FAILURES_MAX;
use crate::simulation::{Simulation, Status};

/// The time since which a node has doubted another, and the time since which it has thought it dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Suspicion {
    doubted: SimTime,
    dead: Option<SimTime>,
}

/// The opinions about one node, by the node that holds them.
type Doubters = BTreeMap<NodeId, Suspicion>;

/// A time during which a node was gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Absence {
    /// The node.
    pub node: NodeId,
    /// The cause.
    pub way: Way,
    /// Its start.
    pub from: SimTime,
    /// Its end; `None` if the node is still gone.
    pub until: Option<SimTime>,
    /// The detection times of the observers, stored once the node is back, and only for the latest failures.
    pub(super) known: Vec<Known>,
}

/// A node's detection time for a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Known {
    /// The observer.
    pub by: NodeId,
    /// The time until it suspected the other or thought it dead; `None` if it did not.
    pub doubted: Option<Span>,
    /// The time until it thought the other dead.
    pub dead: Option<Span>,
}

/// The failures and opinions in a journal.
#[derive(Clone, Debug, Default)]
pub(crate) struct Absences {
    pub(super) all: Vec<Absence>,
    /// The indexes of those that have not ended.
    pub(super) gone: BTreeMap<NodeId, usize>,
    doubts: BTreeMap<NodeId, Doubters>,
    /// The first verdict of each observer on each node that is gone. It stays if the observer forgets the node and takes it back.
    first_verdicts: BTreeMap<NodeId, Doubters>,
    /// False alarms: the time, and the node that raised it by itself.
    pub(super) alarms: Vec<(SimTime, NodeId)>,
    /// The times of those in which a living node was declared dead.
    false_deaths: Vec<SimTime>,
    /// The times at which a node was declared dead that was only frozen or cut off.
    deaths_of_absent: Vec<SimTime>,
    /// The time since which each node has been running without interruption.
    present_since: BTreeMap<NodeId, SimTime>,
    /// The end of the last cut, and the time at which no running node doubted another any more.
    healing: Option<(SimTime, Option<SimTime>)>,
    next: u64,
    /// The time before which nothing is known, because the journal has dropped entries that were not read.
    pub(super) blind_until: Option<SimTime>,
    /// Increases whenever something relevant is read.
    revision: u64,
}

impl Absences {
    /// Reads the new entries of a run's journal, or all of them if the run has gone back.
    pub(crate) fn read(&mut self, run: &Simulation) {
        let journal = run.journal();
        // A run gets its whole journal back at the end of a seek.
        let is_restored = !self.is_complete() && journal.dropped() == 0;
        if journal.length() < self.next || is_restored {
            *self = Self {
                revision: self.revision + 1,
                ..Self::default()
            };
        }
        if self.next < journal.dropped() {
            self.next = journal.dropped();
            self.blind_until = Some(journal.get(self.next).map_or(run.now(), |entry| entry.at));
            // A later cut may be among the dropped entries.
            self.healing = None;
            self.revision += 1;
        }
        while let Some(entry) = journal.get(self.next) {
            self.read_entry(entry, run);
            self.next += 1;
        }
    }

    /// Reads the next entry. The run may be far ahead of it, so its nodes must not be asked.
    fn read_entry(&mut self, entry: &Entry, run: &Simulation) {
        if !entry.what.is_about_failures() {
            return;
        }
        let at = entry.at;
        let node = entry.node;
        if let Some(turn) = entry.turn() {
            self.apply_turn(turn, at, run);
        }
        if let Some(effect) = entry.what.effect() {
            let is_cut = matches!(effect.command, Command::Isolate(_) | Command::Partition(_));
            if is_cut || *effect.command == Command::HEAL {
                self.healing = (is_cut != effect.is_done).then_some((at, None));
            }
        }
        match &entry.what {
            EventKind::Created => {
                self.present_since.insert(node, at);
            }
            EventKind::Restarted { .. } => {
                // A restarted node has no opinions.
                for doubters in self.doubts.values_mut() {
                    doubters.remove(&node);
                }
            }
            EventKind::Believes { about, is, because } => {
                let is_alarm =
                    *is != Liveness::Alive && matches!(because, Reason::Silence | Reason::Answer);
                if is_alarm && !self.gone.contains_key(about) {
                    self.alarms.push((at, node));
                    self.false_deaths
                        .extend((*is == Liveness::Dead).then_some(at));
                }
                let absence = self.gone.get(about).map(|place| &self.all[*place]);
                if is_alarm
                    && *is == Liveness::Dead
                    && absence.is_some_and(|it| it.way != Way::Killed)
                {
                    self.deaths_of_absent.push(at);
                }
                let doubters = self.doubts.entry(*about).or_default();
                if *is == Liveness::Alive {
                    let withdrawn = doubters.remove(&node);
                    // A verdict from before the failure was a false alarm.
                    if let Some(held) = withdrawn
                        && let Some(place) = self.gone.get(about)
                        && held.dead.is_some_and(|at| at >= self.all[*place].from)
                    {
                        let verdicts = self.first_verdicts.entry(*about).or_default();
                        verdicts.entry(node).or_insert(held);
                    }
                } else {
                    let held = Suspicion {
                        doubted: at,
                        dead: None,
                    };
                    let held = doubters.entry(node).or_insert(held);
                    held.dead = (*is == Liveness::Dead).then(|| held.dead.unwrap_or(at));
                }
            }
            _ => {}
        }
        self.revision += 1;
        if let Some((_, None)) = self.healing
            && !self.is_any_doubted()
        {
            self.healing = self.healing.map(|(healed_at, _)| (healed_at, Some(at)));
        }
    }

    /// Returns whether a running node suspects another one or thinks it dead.
    pub(crate) fn is_any_doubted(&self) -> bool {
        let is_there = |node: &NodeId| !self.gone.contains_key(node);
        let mut doubts = self.doubts.iter().filter(|(about, _)| is_there(about));
        doubts.any(|(_, doubters)| doubters.keys().any(is_there))
    }

    /// Returns the end of the last cut, and the time since which no running node has doubted another; `None` if nothing was healed.
    pub(crate) fn healing(&self) -> Option<(SimTime, Option<SimTime>)> {
        self.healing
    }

    fn apply_turn(&mut self, turn: Turn<'_>, at: SimTime, run: &Simulation) {
        match turn {
            Turn::Gone(nodes, way) => nodes.iter().for_each(|node| self.mark_gone(*node, way, at)),
            Turn::Back(nodes) => nodes.iter().for_each(|node| self.mark_back(*node, at, run)),
            Turn::Healed => {
                let gone = self.gone.iter();
                let cut_off = gone.filter(|(_, place)| self.all[**place].way == Way::CutOff);
                let cut_off: Vec<NodeId> = cut_off.map(|(node, _)| *node).collect();
                self.apply_turn(Turn::Back(&cut_off), at, run);
            }
        }
    }

    fn mark_gone(&mut self, node: NodeId, way: Way, from: SimTime) {
        if let Some(place) = self.gone.get(&node) {
            // A node that is killed while it is cut off does not return when the links are healed.
            self.all[*place].way = way;
            return;
        }
        if let Some(too_old) = self.all.len().checked_sub(FAILURES_MAX) {
            self.all[too_old].known = Vec::new();
        }
        self.gone.insert(node, self.all.len());
        self.all.push(Absence {
            node,
            way,
            from,
            until: None,
            known: Vec::new(),
        });
    }

    fn mark_back(&mut self, node: NodeId, at: SimTime, run: &Simulation) {
        if let Some(place) = self.gone.remove(&node) {
            self.all[place].until = Some(at);
            if let Some(watchers) = run.watchers_at_return(node, self.next) {
                self.all[place].known = self.known(&self.all[place], watchers);
            }
        }
        self.first_verdicts.remove(&node);
        self.present_since.insert(node, at);
    }

    /// Returns the detection times for a failure, up to the last entry read: those of nodes that watched the failed one and were running
    /// all the time.
    fn known(&self, absence: &Absence, watchers: &[(NodeId, bool)]) -> Vec<Known> {
        let opinions = [&self.first_verdicts, &self.doubts].map(|all| all.get(&absence.node));
        let others = watchers.iter().filter(|(id, _)| {
            let since = self.present_since.get(id);
            *id != absence.node
                && since.is_none_or(|since| *since <= absence.from)
                && !self.gone.contains_key(id)
        });
        let known = others.filter_map(|&(by, watches)| {
            let held = opinions
                .iter()
                .flatten()
                .find_map(|doubters| doubters.get(&by));
            let after = |at: SimTime| at.max(absence.from).since(absence.from);
            (watches || held.is_some()).then(|| Known {
                by,
                doubted: held.map(|held| after(held.doubted)),
                dead: held.and_then(|held| held.dead).map(after),
            })
        });
        known.collect()
    }

    /// Returns whether it has read every entry of the journal, before any was dropped.
    pub(crate) fn is_complete(&self) -> bool {
        self.blind_until.is_none()
    }

    /// Returns a number that changes whenever there may be something new.
    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the false alarms, in order of time, with the node that raised each by itself.
    pub(crate) fn alarms(&self) -> &[(SimTime, NodeId)] {
        &self.alarms
    }

    /// Returns the times at which a node declared a living one dead by itself.
    pub(crate) fn false_deaths(&self) -> &[SimTime] {
        &self.false_deaths
    }

    /// Returns the times at which a node declared one dead by itself that was only frozen or cut off.
    pub(crate) fn deaths_of_absent(&self) -> &[SimTime] {
        &self.deaths_of_absent
    }

    /// Returns the node that most others doubt; the first one if there are several.
    fn most_doubted(&self) -> Option<NodeId> {
        let doubted = self
            .doubts
            .iter()
            .filter(|(_, doubters)| !doubters.is_empty());
        let most =
            doubted.max_by_key(|(about, doubters)| (doubters.len(), std::cmp::Reverse(**about)));
        most.map(|(about, _)| *about)
    }

    /// Returns the node that has doubted another for the longest time.
    fn first_to_doubt(&self, about: NodeId) -> Option<NodeId> {
        let doubters = self.doubts.get(&about)?.iter();
        doubters
            .min_by_key(|(by, held)| (held.doubted, **by))
            .map(|(by, _)| *by)
    }

    /// Returns a suspicion level: that of the selected node, otherwise that of the node doubted by most; `None` if the protocol has none.
    pub(crate) fn doubted(
        &self,
        run: &Simulation,
        selected: Option<NodeId>,
    ) -> Option<SuspicionCurve> {
        let members = run.members();
        let present = |id: &NodeId| members.get(*id).is_some();
        let about = selected.filter(present);
        let about = about.or_else(|| self.most_doubted().filter(present));
        let last = self.all.last().map(|absence| absence.node);
        let about = about.or(last.filter(present));
        let about = about.or_else(|| members.ids().first().copied())?;
        let doubt = |by: NodeId| {
            let member = members
                .get(by)
                .filter(|member| member.status == Status::Up)?;
            let membership = member.node.membership();
            let doubt = membership.doubt(about, run.now(), run.choice(), run.round())?;
            Some((by, doubt))
        };
        let first = self.first_to_doubt(about).and_then(doubt);
        let (by, doubt) = first.or_else(|| members.ids().iter().copied().find_map(doubt))?;
        let gone = self.all.iter().filter(|absence| absence.node == about);
        let label = |id| run.directory().label(id);
        Some(SuspicionCurve {
            by: label(by),
            about: label(about),
            doubt,
            gone: gone.map(|absence| (absence.from, absence.until)).collect(),
        })
    }

    /// Returns the detection times of the latest forty failures; `None` if there were none.
    pub(crate) fn detection(&self, run: &Simulation) -> Option<Detection> {
        let latest = &self.all[self.all.len().saturating_sub(FAILURES_MAX)..];
        let directory = run.directory();
        let failures = latest.iter().map(|absence| Failure {
            node: absence.node,
            name: directory.label(absence.node),
            way: absence.way,
            at: absence.from,
            known: match absence.until {
                None => {
                    // The log may no longer tell which other nodes are gone.
                    let is_up = |known: &Known| {
                        let member = run.members().get(known.by);
                        member.is_some_and(|member| member.status == Status::Up)
                    };
                    let mut known = self.known(absence, &run.watchers(absence.node));
                    known.retain(is_up);
                    known
                }
                Some(_) => absence.known.clone(),
            },
        });
        let failures: Vec<Failure> = failures.collect();
        (!failures.is_empty()).then(|| Detection {
            blind_until: self.blind_until,
            law: law(&failures, run),
            failures,
        })
    }
}
