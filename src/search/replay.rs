//! A failed run once more, event by event, with all that an explanation needs: each message with its outcome, and the calls of the script.

use std::collections::{BTreeMap, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde_json::{Value, json};

use super::plan::Plan;
use super::subject::SearchSetup;
use super::tables::{News, RowChange, TableDiff, TableSnapshots};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, MessageAction, NodeRef, Scope};
use crate::message::{Kind, NodeId, Packet};
use crate::network::{Flight, LinkSetting};
use crate::protocol::Answer;
use crate::protocol::script::Call;
use crate::runs::room::Room;
use crate::simulation::journal::{Entry, EventKind};
use crate::simulation::{Ran, Simulation};
use payload::SoughtRow;

mod payload;

/// The kind of a message: its [`Kind`], and the name that a custom protocol has given it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MessageKind<'a> {
    protocol: u8,
    index: u8,
    name: &'a str,
}

/// An event or a command.
#[derive(Debug, Default)]
pub(super) struct Step {
    pub(super) at: SimTime,
    pub(super) command: Option<Command>,
    /// Its entries of the log, with their numbers.
    pub(super) entries: Vec<(u64, Entry)>,
    pub(super) row_changes: Vec<RowChange>,
    /// The rows that are gone from a table.
    pub(super) forgotten_rows: Vec<News>,
    /// The node that has acted.
    pub(super) node: Option<NodeId>,
    /// The number of the message that arrived.
    pub(super) arrived_message_number: Option<u64>,
    pub(super) sent_message_numbers: Vec<u64>,
    /// The call of the script.
    pub(super) call: Option<Call>,
    /// Its node's answer to the script's question afterwards.
    pub(super) answer: Option<Answer>,
}

/// A step after which its node gives another answer.
pub(super) struct AnswerChange<'a> {
    pub(super) step_index: usize,
    pub(super) before: &'a Answer,
    pub(super) after: &'a Answer,
}

/// A message. Steps are given by their index.
#[derive(Debug)]
pub(super) struct SentMessage {
    pub(super) flight: Flight,
    pub(super) from: NodeId,
    pub(super) sending_step: usize,
    /// Its number on its link; 0 for a duplicate.
    number_on_link: u64,
    /// `None` while it is in flight.
    pub(super) delivery: Option<Delivery>,
    /// The longest delay that a command has added to its latency.
    pub(super) injected_delay: Option<Span>,
    pub(super) duplicate_of: Option<u64>,
    pub(super) has_duplicate: bool,
}

/// How the way of a message has ended, and in which step.
#[derive(Clone, Copy, Debug)]
pub(super) struct Delivery {
    outcome: DeliveryOutcome,
    pub(super) step_index: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DeliveryOutcome {
    Arrived,
    Lost,
    Cut,
    ReceiverDead,
}

/// A run that records each of its steps and messages.
#[derive(Debug)]
pub(super) struct Replay {
    pub(super) room: Room,
    pub(super) steps: Vec<Step>,
    pub(super) messages: BTreeMap<u64, SentMessage>,
    /// The number of messages on each link.
    sent_counts_by_link: BTreeMap<(NodeId, NodeId), u64>,
    tables: TableSnapshots,
    /// The commands that are still to come.
    pending_commands: VecDeque<(SimTime, Command)>,
    until: SimTime,
}

impl Step {
    /// Returns what its node has learned.
    pub(super) fn learned_news(&self) -> impl Iterator<Item = News> {
        self.row_changes.iter().map(|change| change.new)
    }

    /// Returns its node's new favourite.
    pub(super) fn new_favourite(&self) -> Option<News> {
        self.entries.iter().find_map(|(_, entry)| match entry.what {
            EventKind::Picked { book, version } => Some(News {
                origin: entry.node,
                book,
                version,
            }),
            _ => None,
        })
    }
}

impl SentMessage {
    /// Returns the step in which it arrived, if it did.
    pub(super) fn arrival_step(&self) -> Option<usize> {
        self.delivery
            .filter(|delivery| delivery.outcome == DeliveryOutcome::Arrived)
            .map(|delivery| delivery.step_index)
    }

    pub(super) fn outcome(&self) -> Option<DeliveryOutcome> {
        self.delivery.map(|delivery| delivery.outcome)
    }

    pub(super) fn link(&self) -> (NodeId, NodeId) {
        (self.from, self.flight.to)
    }

    pub(super) fn kind(&self) -> MessageKind<'_> {
        let Kind { protocol, index } = self.flight.packet.kind();
        let name = match &self.flight.packet {
            Packet::Custom(_, packet) => &packet.name,
            _ => "",
        };
        MessageKind {
            protocol,
            index,
            name,
        }
    }

    /// Returns whether another message is of the same kind and on the same link.
    pub(super) fn has_same_link_and_kind(&self, other: &Self) -> bool {
        (self.link(), self.kind()) == (other.link(), other.kind())
    }

    /// Returns whether its way has ended before its receiver.
    pub(super) fn is_undelivered(&self) -> bool {
        self.delivery.is_some() && self.arrival_step().is_none()
    }

    /// Returns whether a partition, a cut or a crash has stopped it.
    pub(super) fn is_blocked(&self) -> bool {
        matches!(
            self.outcome(),
            Some(DeliveryOutcome::Cut | DeliveryOutcome::ReceiverDead)
        )
    }
}

impl Replay {
    /// Runs a plan up to an instant, to a panic, or until `should_stop` returns true.
    pub(super) fn run_until(
        subject: &SearchSetup,
        plan: &Plan,
        until: SimTime,
        should_stop: &dyn Fn(&Self) -> bool,
    ) -> Self {
        let mut replay = Self::new(subject, plan, until);
        let has_no_nodes_yet =
            |replay: &Self| replay.room.members().is_empty() && !replay.pending_commands.is_empty();
        while (has_no_nodes_yet(&replay) || !should_stop(&replay)) && replay.advance() {}
        replay.note_injected_delays(plan);
        replay
    }

    /// Returns the run before its first step.
    pub(super) fn new(subject: &SearchSetup, plan: &Plan, until: SimTime) -> Self {
        let commands = plan.commands.iter().filter(|(at, _)| *at <= until);
        Self {
            room: subject.empty_room(plan.seed),
            steps: Vec::new(),
            messages: BTreeMap::new(),
            sent_counts_by_link: BTreeMap::new(),
            tables: TableSnapshots::default(),
            pending_commands: commands.cloned().collect(),
            until,
        }
    }

    /// Returns a copy without the steps and the messages so far.
    pub(super) fn fork(&self) -> Self {
        Self {
            room: self.room.clone(),
            steps: Vec::new(),
            messages: BTreeMap::new(),
            sent_counts_by_link: self.sent_counts_by_link.clone(),
            tables: self.tables.clone(),
            pending_commands: self.pending_commands.clone(),
            until: self.until,
        }
    }

    /// Takes the next step. Returns false at the end, and after a panic.
    pub(super) fn advance(&mut self) -> bool {
        let next_command_at = self.pending_commands.front().map(|(at, _)| *at);
        let deadline = next_command_at.unwrap_or(self.until);
        let has_event = self.room.next_at().is_some_and(|at| at <= deadline);
        // The commands of time zero come before the events of that instant.
        if has_event && next_command_at != Some(SimTime::ZERO) {
            return self.record_step(None, &|simulation| {
                if !simulation.step_until(deadline) {
                    simulation.run_until(deadline, u64::MAX);
                }
            });
        }
        let Some((at, command)) = self.pending_commands.pop_front() else {
            self.room.simulation.run_until(self.until, u64::MAX);
            return false;
        };
        self.record_step(Some(&command), &|simulation| {
            apply_at(simulation, at, &command, u64::MAX);
        })
    }

    /// Gives the remaining commands and runs up to an instant, without recording. Returns false after so much work, and after a panic.
    pub(super) fn run_unrecorded_to(&mut self, end: SimTime, work_max: u64) -> bool {
        let simulation = &mut self.room.simulation;
        let commands = &mut self.pending_commands;
        let work_limit = simulation.work().saturating_add(work_max);
        let work_left = |simulation: &Simulation| work_limit.saturating_sub(simulation.work());
        let run_to_end = || {
            commands
                .drain(..)
                .all(|(at, command)| apply_at(simulation, at, &command, work_left(simulation)))
                && simulation.run_until(end, work_left(simulation)) == Ran::ToTheEnd
        };
        catch_unwind(AssertUnwindSafe(run_to_end)).unwrap_or(false)
    }

    /// Takes a step and notes what happens in it. Returns false after a panic.
    fn record_step(&mut self, command: Option<&Command>, action: &dyn Fn(&mut Simulation)) -> bool {
        let simulation = &mut self.room.simulation;
        let first_entry_number = simulation.journal().length();
        let first_message_number = simulation.network().last_number() + 1;
        let script = simulation.script().cloned();
        let mut has_panicked = false;
        let mut act_and_catch_panic =
            || has_panicked = catch_unwind(AssertUnwindSafe(|| action(simulation))).is_err();
        let mut calls = Vec::new();
        match script {
            Some(script) => calls = script.record_calls(act_and_catch_panic),
            None => act_and_catch_panic(),
        }
        let journal = self.room.journal();
        let entry = |number| Some((number, journal.get(number)?.clone()));
        let TableDiff {
            changes,
            forgotten_rows,
        } = self.tables.update(&self.room);
        let mut step = Step {
            at: self.room.now(),
            command: command.cloned(),
            row_changes: changes,
            forgotten_rows,
            entries: (first_entry_number..journal.length())
                .filter_map(entry)
                .collect(),
            call: calls
                .into_iter()
                .find(|call| call.function.starts_with("on_")),
            ..Step::default()
        };
        self.note_sent(first_message_number, &mut step);
        self.note_deliveries(&mut step);
        if has_panicked && command.is_none() {
            self.note_unlogged_arrival(&mut step);
        }
        step.node = self.acting_node(&step);
        step.answer = self
            .room
            .script_question()
            .and(step.node)
            .and_then(|node| self.room.answer(node));
        self.steps.push(step);
        !has_panicked
    }

    /// Notes the messages of the step that is being recorded, from a number on.
    fn note_sent(&mut self, first_number: u64, step: &mut Step) {
        for flight in self
            .room
            .network()
            .flights_unsorted()
            .filter(|flight| flight.number >= first_number)
        {
            let Some(from) = flight.from else { continue };
            let message = SentMessage {
                flight: flight.clone(),
                from,
                sending_step: self.steps.len(),
                number_on_link: 0,
                delivery: None,
                injected_delay: None,
                duplicate_of: None,
                has_duplicate: false,
            };
            self.messages.insert(flight.number, message);
        }
        for (number, message) in self
            .messages
            .range_mut(first_number..)
            .filter(|(_, message)| !message.flight.is_copy)
        {
            let count = self.sent_counts_by_link.entry(message.link()).or_default();
            *count += 1;
            message.number_on_link = *count;
            step.sent_message_numbers.push(*number);
        }
    }

    /// Notes the messages that arrive, get lost or are duplicated in the step that is being recorded.
    fn note_deliveries(&mut self, step: &mut Step) {
        for (_, Entry { what, .. }) in &step.entries {
            let Some(number) = what.transit().map(|transit| transit.number) else {
                continue;
            };
            let outcome = match what {
                EventKind::Duplicated { of, .. } => {
                    self.messages
                        .entry(*of)
                        .and_modify(|message| message.has_duplicate = true);
                    self.messages
                        .entry(number)
                        .and_modify(|message| message.duplicate_of = Some(*of));
                    continue;
                }
                EventKind::Cut(..) => DeliveryOutcome::Cut,
                EventKind::Dead(..) => DeliveryOutcome::ReceiverDead,
                _ if what.undelivered().is_some() => DeliveryOutcome::Lost,
                _ if what.arrival().is_some() => DeliveryOutcome::Arrived,
                _ => continue,
            };
            step.arrived_message_number = step
                .arrived_message_number
                .or((outcome == DeliveryOutcome::Arrived).then_some(number));
            self.messages.entry(number).and_modify(|message| {
                message.delivery = Some(Delivery {
                    outcome,
                    step_index: self.steps.len(),
                });
            });
        }
    }

    /// Finds the message that was being handled during a panic, about which the log has nothing.
    fn note_unlogged_arrival(&mut self, step: &mut Step) {
        let network = self.room.network();
        let is_gone = |message: &&mut SentMessage| {
            message.delivery.is_none()
                && message.flight.arrives_at <= step.at
                && network.find(message.flight.number).is_none()
        };
        if let Some(message) = self.messages.values_mut().rfind(is_gone) {
            step.arrived_message_number = Some(message.flight.number);
            message.delivery = Some(Delivery {
                outcome: DeliveryOutcome::Arrived,
                step_index: self.steps.len(),
            });
        }
    }

    fn acting_node(&self, step: &Step) -> Option<NodeId> {
        let logged_node = step.entries.first().map(|(_, entry)| entry.node);
        let receiver = self.arrived_in(step).map(|message| message.flight.to);
        receiver
            .or(step.call.as_ref().and_then(Call::node))
            .or(self.sent_in(step).last().map(|message| message.from))
            .or(logged_node.filter(|node| self.room.members().get(*node).is_some()))
    }

    fn note_injected_delays(&mut self, plan: &Plan) {
        for (_, command) in &plan.commands {
            if let Command::Intercept {
                action: MessageAction::Delay(by),
                ..
            } = command
            {
                for number in self.intercepted_by(command) {
                    self.messages.entry(number).and_modify(|message| {
                        message.injected_delay = message.injected_delay.max(Some(*by));
                    });
                }
            }
        }
    }

    /// Returns the messages that a command has intercepted.
    pub(super) fn intercepted_by(&self, command: &Command) -> Vec<u64> {
        let Command::Intercept {
            messages: (first, last),
            link,
            ..
        } = command
        else {
            return Vec::new();
        };
        let links = self.room.find_links(link).unwrap_or_default();
        let is_intercepted = |message: &SentMessage| {
            (*first..=*last).contains(&message.number_on_link)
                && links.contains(&(message.from, message.flight.to))
        };
        let intercepted = self
            .messages
            .iter()
            .filter(|(_, message)| is_intercepted(message));
        intercepted.map(|(number, _)| *number).collect()
    }

    /// Returns a message, or the original if it is a duplicate.
    pub(super) fn original_message(&self, number: u64) -> Option<&SentMessage> {
        let message = self.messages.get(&number)?;
        message
            .duplicate_of
            .map_or(Some(message), |original| self.messages.get(&original))
    }

    /// Returns whether it has the same messages as another replay, at the same times.
    pub(super) fn has_same_messages<'a>(&'a self, other: &'a Self) -> bool {
        let identity = |message: &'a SentMessage| {
            (
                message.link(),
                message.flight.sent_at,
                &message.flight.packet,
            )
        };
        self.messages
            .values()
            .map(identity)
            .eq(other.messages.values().map(identity))
    }

    /// Returns the message that arrives in a step.
    pub(super) fn arrived_in(&self, step: &Step) -> Option<&SentMessage> {
        self.messages.get(&step.arrived_message_number?)
    }

    /// Returns the messages that are sent in a step.
    pub(super) fn sent_in<'a>(&'a self, step: &'a Step) -> impl Iterator<Item = &'a SentMessage> {
        step.sent_message_numbers
            .iter()
            .filter_map(|number| self.messages.get(number))
    }

    /// Returns the first message that the receiver of one sends back.
    pub(super) fn reply_to(&self, message: &SentMessage) -> Option<&SentMessage> {
        let mut sent_on_arrival = self.sent_in(&self.steps[message.arrival_step()?]);
        sent_on_arrival.find(|reply| reply.flight.to == message.from)
    }

    /// Returns the message that one is an answer to.
    pub(super) fn message_replied_to(&self, message: &SentMessage) -> Option<&SentMessage> {
        let cause = self.original_message(message.flight.parent);
        cause.filter(|cause| cause.from == message.flight.to)
    }

    /// Returns the steps after which a node answers differently than after its step before.
    pub(super) fn answer_changes(&self, node: NodeId) -> impl Iterator<Item = AnswerChange<'_>> {
        let steps = self
            .steps
            .iter()
            .enumerate()
            .filter(move |(_, step)| step.node == Some(node));
        let answers = steps.filter_map(|(index, step)| Some((index, step.answer.as_ref()?)));
        let pairs = answers.clone().zip(answers.skip(1));
        let changes = pairs.map(|((_, before), (step_index, after))| AnswerChange {
            step_index,
            before,
            after,
        });
        changes.filter(|change| change.before != change.after)
    }

    /// Returns `this` of a node's script before a step.
    pub(super) fn state_before(&self, node: NodeId, step_index: usize) -> Value {
        let mut calls = self
            .steps
            .iter()
            .skip(step_index)
            .filter_map(|step| step.call.as_ref());
        match (
            calls.find(|call| call.node() == Some(node)),
            self.room.members().get(node),
        ) {
            (Some(call), _) => call.state_before(),
            (None, Some(member)) => member.node.dissemination().variables(),
            (None, None) => Value::Null,
        }
    }

    /// Returns a script's message as data. A rumor is without its ID and address.
    pub(super) fn data_of(&self, message: &SentMessage) -> Value {
        match &message.flight.packet {
            Packet::Custom(_, packet) => serde_json::from_slice(&packet.data).unwrap_or_default(),
            packet => packet.rumor().map_or(Value::Null, |rumor| {
                let port = rumor.origin.to_string();
                let title = self.room.directory().title(rumor.book);
                json!({ "port": port, "payload": title.to_string(), "version": rumor.version, "ttl": rumor.ttl })
            }),
        }
    }

    /// Returns the name and the fields of a script's message. Messages without a `kind` differ only in the latter.
    pub(super) fn shape_of(&self, message: &SentMessage) -> Vec<String> {
        let data = self.data_of(message);
        let fields = data
            .as_object()
            .into_iter()
            .flat_map(|fields| fields.keys().cloned());
        fields.chain([message.kind().name.to_owned()]).collect()
    }

    /// Returns the messages on links that a command has given a latency of their own.
    pub(super) fn messages_on_slow_links(&self) -> impl Iterator<Item = &SentMessage> {
        let slow_links = self.steps.iter().filter_map(|step| match &step.command {
            Some(Command::Links(LinkSetting::Latency(_), Scope::Link(link))) => {
                self.room.find_links(link).ok()
            }
            _ => None,
        });
        let links: Vec<(NodeId, NodeId)> = slow_links.flatten().collect();
        self.messages
            .values()
            .filter(move |message| links.contains(&message.link()))
    }

    /// Returns the step in which a node has crashed last.
    pub(super) fn last_crash_step(&self, node: NodeId) -> Option<usize> {
        self.steps.iter().rposition(|step| {
            step.command.as_ref().is_some_and(|command| {
                matches!(command, Command::Kill(_)) && self.nodes_of(command) == [node]
            })
        })
    }

    /// Returns the last step in which a crash, a freeze, a partition or a cut begins.
    pub(super) fn last_outage_step(&self) -> Option<usize> {
        self.steps.iter().rposition(|step| {
            matches!(
                step.command,
                Some(
                    Command::Kill(_) | Command::Freeze(_) | Command::Partition(_) | Command::Cut(_)
                )
            )
        })
    }

    /// Returns the nodes that a command names.
    pub(super) fn nodes_of(&self, command: &Command) -> Vec<NodeId> {
        self.find_nodes(&command.nodes())
    }

    pub(super) fn find_nodes(&self, nodes: &[NodeRef]) -> Vec<NodeId> {
        nodes
            .iter()
            .filter_map(|node| self.room.find_some(node).ok())
            .flatten()
            .collect()
    }

    /// Returns the last step with a command or a fault, also if that is only a message to a dead node.
    pub(super) fn last_fault_step(&self) -> usize {
        let last_blocked = self.messages.values().rfind(|message| message.is_blocked());
        self.last_intervention_step()
            .max(last_blocked.map_or(0, |message| message.sending_step))
    }

    /// Returns the last step with a command or an intercepted message.
    pub(super) fn last_intervention_step(&self) -> usize {
        let last_command_step = self.steps.iter().rposition(|step| step.command.is_some());
        self.last_interception_step()
            .max(last_command_step.unwrap_or_default())
    }

    /// Returns the last step in which a message is sent that is lost, duplicated or delayed; 0 if there is none.
    pub(super) fn last_interception_step(&self) -> usize {
        let is_intercepted = |message: &&SentMessage| {
            message.injected_delay.is_some()
                || message.has_duplicate
                || message.outcome() == Some(DeliveryOutcome::Lost)
        };
        self.messages
            .values()
            .rfind(is_intercepted)
            .map_or(0, |message| message.sending_step)
    }

    /// Returns whether a message contains that news: by its form, or because its receiver has learned it.
    pub(super) fn carries_or_teaches(&self, message: &SentMessage, news: News) -> bool {
        self.visibly_carries(message, news)
            || self.learned_from(message).any(|learned| learned == news)
    }

    /// Returns what the receiver of a message has learned from it.
    pub(super) fn learned_from(&self, message: &SentMessage) -> impl Iterator<Item = News> {
        let arrival = message.arrival_step().into_iter();
        arrival.flat_map(|step| self.steps[step].learned_news())
    }

    /// Returns whether the form of a message shows that news.
    pub(super) fn visibly_carries(&self, message: &SentMessage, news: News) -> bool {
        let packet = &message.flight.packet;
        if packet
            .rumors()
            .iter()
            .any(|rumor| News::from_rumor(rumor) == news)
        {
            return true;
        }
        let Packet::Custom(_, packet) = packet else {
            return false;
        };
        let (Ok(data), Some(port)) = (serde_json::from_slice(&packet.data), news.origin.port())
        else {
            return false;
        };
        let title = self.room.directory().title(news.book);
        let row = SoughtRow {
            port: &port.to_string(),
            title,
            version: news.version,
        };
        row.is_in_message(&data, message.from == news.origin)
    }
}

/// Lets time pass and gives a command. Returns false if that takes more than so much work, or the command is refused.
fn apply_at(simulation: &mut Simulation, at: SimTime, command: &Command, work_max: u64) -> bool {
    let has_reached_time =
        at == SimTime::ZERO || simulation.run_until(at, work_max) == Ran::ToTheEnd;
    has_reached_time && simulation.apply(command).is_ok()
}
