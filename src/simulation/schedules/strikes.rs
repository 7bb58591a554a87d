//! The events of schedules: their strikes, and the end of their effects.

use std::rc::Rc;

use super::{ScheduledEvent, is_of_links, timing};
use crate::base::rng::{Purpose, Stream};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Nemesis, NodeRef, Target};
use crate::message::NodeId;
use crate::network::Latency;
use crate::protocol::Memory;
use crate::simulation::journal::ScheduleResult;
use crate::simulation::{CommandOrigin, NodeEntry, Simulation, Status};

impl Simulation {
    /// Processes the next scheduled event.
    pub(in crate::simulation) fn process_scheduled(&mut self) {
        match self.schedules.pop() {
            None => {}
            Some(ScheduledEvent::Strike(number)) => self.strike(number),
            Some(ScheduledEvent::End(number)) => self.end(number),
            Some(ScheduledEvent::Freeze { schedule, node }) => self.freeze_node_for(schedule, node),
            Some(ScheduledEvent::Return { schedule, node }) => {
                let is_still_dead = |member: &NodeEntry| {
                    member.status == Status::Dead && member.by == Some(schedule)
                };
                if self.members.get(node).is_some_and(is_still_dead) {
                    self.restart_node(node, Memory::Books);
                }
            }
        }
    }

    /// Freezes a node on behalf of a schedule, if it is still up.
    fn freeze_node_for(&mut self, schedule: u32, node: NodeId) {
        let is_up = |member: &NodeEntry| member.status == Status::Up;
        if !self.members.get(node).is_some_and(is_up) {
            return;
        }
        if let Some(running) = self.schedules.get_mut(schedule) {
            running.strikes += 1;
        }
        let name = NodeRef::Name(self.name(node));
        self.perform_for(schedule, &Command::Freeze(Target::Node(name)));
    }

    fn strike(&mut self, number: u32) {
        let now = self.now();
        let Some(schedule) = self.schedules.get_mut(number) else {
            return;
        };
        schedule.strikes += 1;
        let plan = schedule.plan.clone();
        let strikes = schedule.strikes;
        let since = schedule.since;
        match timing(&plan) {
            Some((command, lasts, _, again)) => {
                self.schedule_strike(number, now + again);
                if self.perform_for(number, &command)
                    && let Some(lasts) = lasts
                {
                    if let Some(schedule) = self.schedules.get_mut(number) {
                        schedule.in_force_since = Some(now);
                    }
                    self.schedules.put(now + lasts, ScheduledEvent::End(number));
                }
            }
            None => {
                let next_at = now + self.wait_for_strike(&plan, number, strikes);
                self.schedule_strike(number, next_at);
                match plan {
                    Nemesis::Churn { down, .. } => self.crash_random_node(down, number, strikes),
                    Nemesis::Requests { lasts, .. } => {
                        self.request_at_random_node(number, strikes);
                        if lasts.is_some_and(|lasts| next_at > since + lasts)
                            || self.requests.is_full()
                        {
                            self.schedules.remove(number);
                        }
                    }
                    _ => {}
                }
            }
        }
    }

    fn schedule_strike(&mut self, number: u32, at: SimTime) {
        // A repeating event must not recur forever at the last instant.
        if at <= self.now() {
            return;
        }
        if let Some(schedule) = self.schedules.get_mut(number) {
            schedule.next_at = at;
        }
        self.schedules.put(at, ScheduledEvent::Strike(number));
    }

    /// Performs a command on behalf of a schedule. Returns whether it succeeded.
    fn perform_for(&mut self, number: u32, command: &Command) -> bool {
        let is_of_links = is_of_links(command);
        let previous = self.schedules.manual_links.clone();
        if is_of_links && previous.is_none() {
            self.schedules.manual_links = Some(Rc::new(self.network.links.clone()));
        }
        self.work += self.cost(command);
        self.command_origin = CommandOrigin::Schedule(number);
        let result = self.perform(command);
        let result = result.map(|steps| self.perform_all(&steps));
        self.command_origin = CommandOrigin::Person;
        if is_of_links {
            match &result {
                Ok(()) => self.schedules.link_layers.push(number),
                Err(_) => self.schedules.manual_links = previous,
            }
        }
        if let Err(why) = &result {
            self.log_scheduled(number, command, Some(ScheduleResult::Refused(why.clone())));
            if let Some(schedule) = self.schedules.get_mut(number) {
                schedule.in_vain += 1;
            }
        }
        result.is_ok()
    }

    /// Undoes the effect of a schedule, if it is in force.
    pub(super) fn end(&mut self, number: u32) {
        let Some(schedule) = self.schedules.get_mut(number) else {
            return;
        };
        if schedule.in_force_since.take().is_none() {
            return;
        }
        let Some((command, ..)) = timing(&schedule.plan) else {
            return;
        };
        self.log_scheduled(number, &command, Some(ScheduleResult::Undone));
        match &command {
            Command::Partition(_) | Command::Cut(_) | Command::Isolate(_) => {
                self.network.links.take_layer(number);
            }
            Command::Hold(_) => self.network.release_by(number),
            Command::Kill(_) | Command::Freeze(_) => self.restore_nodes(number),
            Command::Fault(..) => self.clear_faults(number),
            _ if is_of_links(&command) => {
                self.schedules.link_layers.retain(|other| *other != number);
                self.reapply_schedules();
            }
            _ => {}
        }
    }

    /// Restarts or thaws the nodes that a schedule killed or froze, unless their state was changed since.
    pub(super) fn restore_nodes(&mut self, number: u32) {
        self.add_scan_cost(self.members.len());
        for id in self.ids_where(|member| member.by == Some(number)) {
            match self.member(id).status {
                Status::Frozen => self.thaw_node(id),
                Status::Dead => self.restart_node(id, Memory::Books),
                Status::Up => {}
            }
        }
    }

    // -- random nodes --

    /// Returns the time until the next strike of churn, which is random, or of requests.
    pub(super) fn wait_for_strike(&self, plan: &Nemesis, number: u32, strikes: u64) -> Span {
        match plan {
            Nemesis::Churn { rate, .. } => {
                let draw =
                    Stream::new(self.seed, Purpose::Churn, u64::from(number)).draw(strikes * 2);
                let wait = Latency::Exponential { mean: rate.mean() }.sample(draw);
                wait.max(Span::from_micros(1))
            }
            Nemesis::Requests { rate, .. } => rate.mean(),
            _ => Span::MAX,
        }
    }

    /// Picks the node for a strike among those that are up. Without one, the strike counts as having no effect.
    fn pick_node(&mut self, number: u32, strikes: u64) -> Option<NodeId> {
        self.add_scan_cost(self.members.len());
        let mut up = self.members.sorted_ids().to_vec();
        up.retain(|&id| self.member(id).status == Status::Up);
        let bound = u32::try_from(up.len()).unwrap_or(u32::MAX);
        let draw = Stream::new(self.seed, Purpose::Churn, u64::from(number)).draw(strikes * 2 + 1);
        let node = up.get(draw.below(bound) as usize).copied();
        if node.is_none() {
            self.schedules.get_mut(number)?.in_vain += 1;
        }
        node
    }

    fn crash_random_node(&mut self, down: Span, number: u32, strikes: u64) {
        let Some(node) = self.pick_node(number, strikes) else {
            return;
        };
        let name = NodeRef::Name(self.name(node));
        if self.perform_for(number, &Command::Kill(Target::Node(name))) {
            let due = ScheduledEvent::Return {
                schedule: number,
                node,
            };
            let at = self.now() + down;
            self.schedules.put(at, due);
        }
    }

    fn request_at_random_node(&mut self, number: u32, strikes: u64) {
        let Some(node) = self.pick_node(number, strikes) else {
            return;
        };
        let target = Target::Node(NodeRef::Name(self.name(node)));
        self.perform_for(
            number,
            &Command::Request {
                target,
                value: Some(self.next_request_value()),
            },
        );
    }
}
