//! The causes of a message's outcome: the commands and schedules that cut, lost, held, froze or killed.
//!
//! Commands are found in the recording, which has all of them, actions of schedules in the journal.

use crate::base::time::{SimTime, Span, seconds};
use crate::command::MessageAction;
use crate::command::{Command, LinkRef, NodeFault, NodeRef, Scope, Target};
use crate::message::NodeId;
use crate::network::{LinkSetting, Loss};
use crate::simulation::Simulation;
use crate::simulation::journal::{EventKind, Intervention, ScheduleResult, Transit};

/// A cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cause {
    /// Its time.
    pub at: SimTime,
    pub command: Command,
    /// The schedule that gave it; `None` if it was the user.
    pub schedule: Option<u32>,
}

impl Cause {
    /// Returns it as a clause: `, because at 5.000 s you cut ada -> tod`.
    fn because(&self) -> String {
        let did = self.command.past_tense();
        let at = seconds(self.at);
        match self.schedule {
            None => format!(", because at {at} you {did}"),
            Some(number) => format!(", because at {at} schedule {number} {did}"),
        }
    }
}

/// Returns a cause as the end of a sentence; empty if none is known.
pub(super) fn because(cause: Option<&Cause>) -> String {
    cause.map_or(String::new(), Cause::because)
}

/// An action of a schedule, with the time during which it was active.
struct ScheduledAction {
    from: SimTime,
    to: SimTime,
    schedule: u32,
    command: Command,
}

impl ScheduledAction {
    fn cause(&self) -> Cause {
        Cause {
            at: self.from,
            command: self.command.clone(),
            schedule: Some(self.schedule),
        }
    }
}

/// All possible causes.
pub(super) struct Causes<'a> {
    run: &'a Simulation,
    /// The actions of schedules, latest first.
    actions: Vec<ScheduledAction>,
}

/// The sender and the receiver of a message.
type Way = (NodeId, NodeId);

impl<'a> Causes<'a> {
    pub(super) fn of(run: &'a Simulation) -> Self {
        let mut actions: Vec<ScheduledAction> = Vec::new();
        // The journal is read backwards, so the end of an action comes before its start.
        let mut ends: Vec<(u32, SimTime)> = Vec::new();
        let has_schedules = || {
            let mut commands = run.commands().iter();
            commands.any(|given| matches!(given.command, Command::Nemesis(_)))
        };
        if !has_schedules() {
            return Self { run, actions };
        }
        for (_, entry) in run.journal().latest_first() {
            let EventKind::Scheduled(action) = &entry.what else {
                continue;
            };
            match action.how {
                ScheduleResult::Undone => ends.push((action.schedule, entry.at)),
                ScheduleResult::Done => {
                    let at = ends.iter().rposition(|(n, _)| *n == action.schedule);
                    let to = at.map_or(SimTime::MAX, |at| ends.remove(at).1);
                    actions.push(ScheduledAction {
                        from: entry.at,
                        to,
                        schedule: action.schedule,
                        command: action.line.command.clone(),
                    });
                }
                ScheduleResult::Refused(_) => {}
            }
        }
        Self { run, actions }
    }

    // -- the nodes and links of a command --

    fn is_it(&self, node: &NodeRef, id: NodeId) -> bool {
        self.run.means(node, id)
    }

    fn is_for(&self, target: &Target, id: NodeId) -> bool {
        match target {
            Target::All => true,
            Target::Node(node) => self.is_it(node, id),
        }
    }

    fn is_on(&self, link: &LinkRef, (from, to): Way) -> bool {
        let is = |a, b| self.is_it(&link.from, a) && self.is_it(&link.to, b);
        is(from, to) || link.both_ways && is(to, from)
    }

    fn divides(&self, groups: &[Vec<NodeRef>], (from, to): Way) -> bool {
        let group = |id| {
            let mut groups = groups.iter();
            groups.position(|group| group.iter().any(|node| self.is_it(node, id)))
        };
        group(from) != group(to)
    }

    /// Returns whether a command cuts a link.
    fn cuts(&self, command: &Command, way: Way) -> bool {
        match command {
            Command::Partition(groups) => self.divides(groups, way),
            Command::Cut(link) => self.is_on(link, way),
            Command::Isolate(node) => self.is_it(node, way.0) || self.is_it(node, way.1),
            _ => false,
        }
    }

    /// Returns how specific a setting is for a link, 3 being the most; `None` if it does not apply.
    fn specificity(&self, scope: &Scope, way: Way) -> Option<u8> {
        match scope {
            Scope::Everywhere => Some(0),
            Scope::To(node) => self.is_it(node, way.1).then_some(1),
            Scope::From(node) => self.is_it(node, way.0).then_some(2),
            Scope::Link(link) => self.is_on(link, way).then_some(3),
        }
    }

    // -- the state at an instant --

    fn by_hand(at: SimTime, command: &Command) -> Cause {
        Cause {
            at,
            command: command.clone(),
            schedule: None,
        }
    }

    fn by_schedule(&self, at: SimTime, is_meant: impl Fn(&Command) -> bool) -> Option<Cause> {
        let mut actions = self.actions.iter();
        let action = actions.find(|it| it.from <= at && at <= it.to && is_meant(&it.command));
        action.map(ScheduledAction::cause)
    }

    /// Returns the user's command that kept a link cut at an instant. A cut that ended at that very instant counts only if there is no
    /// other.
    fn cut_by_hand(&self, way: Way, at: SimTime) -> Option<Cause> {
        self.cut_before(way, |given| given <= at)
            .or_else(|| self.cut_before(way, |given| given < at))
    }

    fn cut_before(&self, way: Way, is_early: impl Fn(SimTime) -> bool) -> Option<Cause> {
        // Partitions, isolations and cuts are separate; the latest one is reported.
        let mut in_force: [Option<(usize, SimTime, &Command)>; 3] = [None; 3];
        for (place, given) in self.run.commands().iter().enumerate() {
            if !is_early(given.moment.at) {
                break;
            }
            let it = Some((place, given.moment.at, &given.command));
            match &given.command {
                Command::Partition(groups) => {
                    in_force[0] = it.filter(|_| self.divides(groups, way));
                }
                Command::Isolate(_) if self.cuts(&given.command, way) => {
                    in_force[1] = in_force[1].or(it);
                }
                Command::Cut(link) if self.is_on(link, way) => in_force[2] = in_force[2].or(it),
                Command::Heal(None) => in_force = [None; 3],
                Command::Heal(Some(link)) if self.is_on(link, way) => in_force[2] = None,
                _ => {}
            }
        }
        let latest = in_force
            .into_iter()
            .flatten()
            .max_by_key(|(place, ..)| *place);
        latest.map(|(_, at, command)| Self::by_hand(at, command))
    }

    /// Returns the cause of a message being cut off, and a remark if the cut began after it was sent or ended before it would have
    /// arrived.
    pub(super) fn of_cut(&self, transit: &Transit, ended_at: SimTime) -> (Option<Cause>, String) {
        let Some(from) = transit.from else {
            return (None, String::new());
        };
        let way = (from, transit.to);
        let found = |at: SimTime| {
            let scheduled = || self.by_schedule(at, |command| self.cuts(command, way));
            self.cut_by_hand(way, at).or_else(scheduled)
        };
        let when_sent = found(transit.sent_at);
        let Some(cause) = when_sent.clone().or_else(|| found(ended_at)) else {
            return (None, String::new());
        };
        let mut words = cause.because();
        let sent = seconds(transit.sent_at);
        if when_sent.is_none() {
            words.push_str(&format!("; the message had been in flight since {sent}"));
        } else if let Some(healed_at) = self.over_at(&cause, way, (transit.sent_at, ended_at)) {
            words.push_str(&format!(
                "; it was sent at {sent}, and the link was cut until {}",
                seconds(healed_at)
            ));
        }
        (Some(cause), words)
    }

    /// Returns the time at which the cut of a link ended, if that was between two instants.
    fn over_at(
        &self,
        cause: &Cause,
        way: Way,
        (from, until): (SimTime, SimTime),
    ) -> Option<SimTime> {
        let is_within = |at: SimTime| from <= at && at <= until;
        if let Some(schedule) = cause.schedule {
            let mut actions = self.actions.iter();
            let action =
                actions.find(|action| (action.schedule, action.from) == (schedule, cause.at))?;
            return Some(action.to).filter(|at| is_within(*at));
        }
        let heals = |command: &Command| match command {
            Command::Heal(None) => true,
            Command::Heal(Some(link)) => self.is_on(link, way),
            _ => false,
        };
        let mut commands = self.run.commands().iter();
        commands
            .find(|given| is_within(given.moment.at) && heals(&given.command))
            .map(|given| given.moment.at)
    }

    /// Returns the cause of a link setting at an instant, of the kind that `is_meant` selects: a schedule, otherwise the user.
    fn setting(
        &self,
        transit: &Transit,
        is_meant: impl Fn(&LinkSetting) -> Option<bool>,
    ) -> Option<Cause> {
        let way = (transit.from?, transit.to);
        let at = transit.sent_at;
        let scheduled = self.by_schedule(at, |command| {
            matches!(command, Command::Links(setting, scope) if is_meant(setting) == Some(true) && self.specificity(scope, way).is_some())
        });
        if scheduled.is_some() {
            return scheduled;
        }
        let mut by_specificity: [Option<Cause>; 4] = [const { None }; 4];
        for given in self.run.commands() {
            if given.moment.at > at {
                break;
            }
            if let Command::Links(setting, scope) = &given.command
                && let (Some(is_set), Some(level)) =
                    (is_meant(setting), self.specificity(scope, way))
            {
                let cause = || Self::by_hand(given.moment.at, &given.command);
                by_specificity[usize::from(level)] = is_set.then(cause);
            }
        }
        by_specificity.into_iter().rev().flatten().next()
    }

    /// Returns the cause of a message being lost.
    pub(super) fn of_loss(&self, transit: &Transit) -> Option<Cause> {
        self.setting(transit, |setting| match setting {
            LinkSetting::Loss(loss) => Some(loss.is_some_and(|loss| loss != Loss::NONE)),
            _ => None,
        })
    }

    /// Returns the cause of a full queue on a message's link.
    pub(super) fn of_full_queue(&self, transit: &Transit) -> Option<Cause> {
        self.setting(transit, |setting| match setting {
            LinkSetting::Bandwidth(bandwidth) => Some(bandwidth.is_some()),
            _ => None,
        })
    }

    /// Returns the cause of a message being held.
    pub(super) fn of_hold(&self, transit: &Transit, now: SimTime) -> Option<Cause> {
        let touched = self.run.journal().latest_first().find_map(|(_, entry)| {
            let EventKind::Touched(held, _, Intervention::Held) = &entry.what else {
                return None;
            };
            (held.number == transit.number).then(|| Cause {
                at: entry.at,
                command: Command::message(transit.number, MessageAction::Hold),
                schedule: None,
            })
        });
        let way = (transit.from?, transit.to);
        let mut by_hand = None;
        for given in self.run.commands() {
            match &given.command {
                Command::Hold(link) if self.is_on(link, way) => {
                    by_hand = Some(Self::by_hand(given.moment.at, &given.command));
                }
                Command::Release(link) if self.is_on(link, way) => by_hand = None,
                _ => {}
            }
        }
        let scheduled = || {
            self.by_schedule(
                now,
                |command| matches!(command, Command::Hold(link) if self.is_on(link, way)),
            )
        };
        by_hand.or_else(scheduled).or(touched)
    }

    /// Returns the latest action on a node up to an instant that `is_meant` selects, by the user or a schedule.
    fn done_to(&self, at: SimTime, is_meant: impl Fn(&Command) -> bool) -> Option<Cause> {
        let mut commands = self.run.commands().iter().rev();
        let by_hand = commands
            .find(|given| given.moment.at <= at && is_meant(&given.command))
            .map(|given| Self::by_hand(given.moment.at, &given.command));
        let mut actions = self.actions.iter();
        let scheduled = actions
            .find(|action| action.from <= at && is_meant(&action.command))
            .map(ScheduledAction::cause);
        [by_hand, scheduled]
            .into_iter()
            .flatten()
            .max_by_key(|cause| cause.at)
    }

    /// Returns the latest entry before an instant at which a node entered the state that `is_meant` selects, and its cause.
    fn state(
        &self,
        id: NodeId,
        at: SimTime,
        is_meant: impl Fn(&EventKind) -> bool,
        does: impl Fn(&Command) -> bool,
    ) -> Option<Cause> {
        let last = self.run.members().get(id)?.last_entry;
        let mut entries = self.run.journal().of_node(last);
        let (_, entry) = entries.find(|(_, entry)| entry.at <= at && is_meant(&entry.what))?;
        self.done_to(entry.at, does)
            .filter(|cause| cause.at == entry.at)
    }

    /// Returns the cause of a node being dead at an instant.
    pub(super) fn of_death(&self, id: NodeId, at: SimTime) -> Option<Cause> {
        self.state(
            id,
            at,
            |what| matches!(what, EventKind::Killed { .. }),
            |command| matches!(command, Command::Kill(target) if self.is_for(target, id)),
        )
    }

    /// Returns the cause of a node being frozen at an instant.
    pub(super) fn of_freeze(&self, id: NodeId, at: SimTime) -> Option<Cause> {
        self.state(
            id,
            at,
            |what| matches!(what, EventKind::Frozen),
            |command| matches!(command, Command::Freeze(target) if self.is_for(target, id)),
        )
    }

    /// Returns the cause of a node being slow at an instant.
    pub(super) fn of_delay(&self, id: NodeId, at: SimTime) -> Option<Cause> {
        self.done_to(at, |command| {
            matches!(command, Command::Fault(target, NodeFault::Slow(span)) if *span != Span::ZERO && self.is_for(target, id))
        })
    }
}
