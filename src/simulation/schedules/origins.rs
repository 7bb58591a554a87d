//! The origin of a fault: a person or a schedule. Each has its own cuts, holds and link settings.

use std::rc::Rc;

use super::{is_of_links, link_named, timing};
use crate::command::{Command, NodeRef, Target};
use crate::message::NodeId;
use crate::network::{Cuts, Links};
use crate::simulation::journal::{
    CommandLine, EventKind, NAMED_MAX, ScheduleAction, ScheduleResult,
};
use crate::simulation::pending::{Refusal, Steps};
use crate::simulation::{CommandOrigin, Simulation, Status};

impl Simulation {
    /// Logs an action of a schedule. By default it succeeded; `how` gives another result.
    pub(in crate::simulation) fn log_scheduled(
        &mut self,
        number: u32,
        command: &Command,
        how: Option<ScheduleResult>,
    ) {
        let line = self.line(command);
        self.add_text_cost(&command.to_string());
        let owner = line.owner();
        let deed = ScheduleAction {
            schedule: number,
            line,
            how: how.unwrap_or(ScheduleResult::Done),
        };
        self.log(owner, EventKind::Scheduled(Rc::new(deed)));
    }

    /// Logs a command of a person.
    pub(in crate::simulation) fn log_command(&mut self, command: &Command) {
        let line = self.line(command);
        self.add_text_cost(&command.to_string());
        self.log(line.owner(), EventKind::Commanded(Rc::new(line)));
    }

    /// Returns the journal form of a command, with the nodes and links it names.
    fn line(&self, command: &Command) -> CommandLine {
        let named = command.nodes();
        let mut nodes: Vec<NodeId> = Vec::new();
        if named.iter().map(NodeRef::count).sum::<usize>() <= NAMED_MAX {
            nodes.extend(named.iter().flat_map(|node| self.find_some(node)).flatten());
        }
        nodes.sort_unstable();
        nodes.dedup();
        let link = link_named(command);
        CommandLine {
            command: command.clone(),
            nodes,
            ways: link.map_or_else(Vec::new, |link| self.find_links(link).unwrap_or_default()),
        }
    }

    /// Returns the schedule that gives the current command; `None` if a person does.
    pub(in crate::simulation) fn acting_schedule(&self) -> Option<u32> {
        match self.command_origin {
            CommandOrigin::Person => None,
            CommandOrigin::Schedule(number) | CommandOrigin::Reapplied(number) => Some(number),
        }
    }

    /// Returns the cuts made by the current origin.
    pub(in crate::simulation) fn cuts(&self) -> Option<&Cuts> {
        let Some(number) = self.acting_schedule() else {
            return Some(&self.network.links.cuts);
        };
        let mut layers = self.network.links.layers().iter();
        layers.find(|(n, _)| *n == number).map(|(_, cuts)| cuts)
    }

    /// Returns the cuts made by the current origin, for changes.
    pub(in crate::simulation) fn cuts_mut(&mut self) -> &mut Cuts {
        match self.acting_schedule() {
            None => &mut self.network.links.cuts,
            Some(number) => self.network.links.layer(number),
        }
    }

    /// Names the schedules that cut links now, as a hint for the user.
    pub(in crate::simulation) fn name_cutting_schedules(&self) -> String {
        let layers = self.network.links.layers().iter();
        let numbers: Vec<String> = layers.map(|(n, _)| n.to_string()).collect();
        match numbers.as_slice() {
            [one] => format!("calm {one} ends those of schedule {one}"),
            all => format!("calm ends those of schedules {}", all.join(", ")),
        }
    }

    /// Returns the number of a schedule that holds a link.
    pub(in crate::simulation) fn holding_schedule(&self, from: NodeId, to: NodeId) -> Option<u32> {
        let mut held = self.network.held_by().iter();
        held.find(|(_, a, b)| (*a, *b) == (from, to))
            .map(|(number, ..)| *number)
    }

    /// Returns the targets of a person's command, and also the nodes that a schedule has already put into the requested
    /// state. The person takes these over, so no schedule undoes their state.
    pub(in crate::simulation) fn with_taken_over(
        &self,
        fitting: Result<Vec<NodeId>, Refusal>,
        target: &Target,
        status: Status,
    ) -> Result<(Vec<NodeId>, Vec<NodeId>), Refusal> {
        if self.command_origin != CommandOrigin::Person || self.schedules.schedules.is_empty() {
            return fitting.map(|ids| (ids, Vec::new()));
        }
        let mut theirs = self.ids_where(|member| member.status == status && member.by.is_some());
        if let Target::Node(node) = target {
            theirs.retain(|id| self.means(node, *id));
        }
        match fitting {
            Err(why) if theirs.is_empty() => Err(why),
            fitting => Ok((fitting.unwrap_or_default(), theirs)),
        }
    }

    /// Returns the link settings made by a person, without those of schedules. Its cuts are meaningless.
    pub(crate) fn links_by_hand(&self) -> &Links {
        let manual_links = self.schedules.manual_links.as_deref();
        manual_links.unwrap_or(&self.network.links)
    }

    /// Performs a command of a person, with link settings applied beneath those of schedules.
    ///
    /// While a schedule has link settings in force, there are two layers: the settings made by a person (`manual_links`),
    /// and the settings in force, which are the same with those of each schedule on top, the latest last. A setting
    /// made during scheduled loss therefore applies when the loss ends. This function restores the lower layer, applies
    /// the command, and then applies the schedules' settings again.
    pub(in crate::simulation) fn perform_below_schedules(
        &mut self,
        command: &Command,
    ) -> Result<Steps, Refusal> {
        let manual_links = self.schedules.manual_links.clone();
        let Some(manual_links) = manual_links.filter(|_| is_of_links(command)) else {
            return self.perform(command);
        };
        let effect = self.check(command)?;
        let now = self.now();
        self.network
            .links
            .copy_settings((*manual_links).clone(), now);
        self.record(command);
        let steps = effect(self);
        self.schedules.manual_links = None;
        self.reapply_schedules();
        Ok(steps)
    }

    /// Applies the link settings of all schedules on top of those made by a person.
    pub(in crate::simulation) fn reapply_schedules(&mut self) {
        let now = self.now();
        if let Some(manual_links) = self.schedules.manual_links.take() {
            let manual_links = Rc::unwrap_or_clone(manual_links);
            self.network.links.copy_settings(manual_links, now);
        }
        let link_layers = self.schedules.link_layers.clone();
        if link_layers.is_empty() {
            return;
        }
        self.schedules.manual_links = Some(Rc::new(self.network.links.clone()));
        for number in link_layers {
            let schedule = self.schedules.get_mut(number);
            let Some((command, ..)) = schedule.and_then(|s| timing(&s.plan)) else {
                continue;
            };
            self.work += self.cost(&command);
            self.command_origin = CommandOrigin::Reapplied(number);
            // The command succeeded before. It fails only if a node that it names has left, and then there is nothing
            // to set.
            let _ = self.perform(&command);
            self.command_origin = CommandOrigin::Person;
        }
    }
}
