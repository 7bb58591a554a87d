//! A failed run once more, event by event, with all that an explanation needs: each message with its end, and the calls of the script.

use std::collections::{BTreeMap, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde_json::Value;

use super::plan::Plan;
use super::subject::Subject;
use super::tables::{Change, Difference, News, Tables};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, MessageAction, NodeRef, Scope};
use crate::journal::{Entry, EventKind};
use crate::message::{Kind, NodeId, Packet};
use crate::network::{Flight, LinkSetting};
use crate::protocol::Answer;
use crate::protocol::script::{Call, Trace};
use crate::scenario::room::Room;
use crate::simulation::{Ran, Simulation};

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
    /// The new rows in tables, and those that are gone.
    pub(super) changes: Vec<Change>,
    pub(super) forgotten: Vec<News>,
    /// The node that has acted.
    pub(super) node: Option<NodeId>,
    /// The numbers of the message that arrived, and of those that were sent.
    pub(super) arrived: Option<u64>,
    pub(super) sent: Vec<u64>,
    /// The call of the script.
    pub(super) call: Option<Call>,
    /// Its node's answer to the script's question afterwards.
    pub(super) answer: Option<Answer>,
}

/// A step after which its node gives another answer.
pub(super) struct AnswerChange<'a> {
    pub(super) step: usize,
    pub(super) before: &'a Answer,
    pub(super) after: &'a Answer,
}

/// A message. Steps are given by their index.
#[derive(Debug)]
pub(super) struct Sent {
    pub(super) flight: Flight,
    pub(super) from: NodeId,
    pub(super) step: usize,
    /// Its number on its link; 0 for a duplicate.
    nth: u64,
    /// How its way has ended, and in which step.
    pub(super) end: Option<(End, usize)>,
    pub(super) delay: Option<Span>,
    /// The message that it is a duplicate of, and whether it has one itself.
    pub(super) original: Option<u64>,
    pub(super) is_duplicated: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Arrived,
    Lost,
    Cut,
    Dead,
}

#[derive(Debug)]
pub(super) struct Replay {
    pub(super) room: Room,
    pub(super) steps: Vec<Step>,
    pub(super) messages: BTreeMap<u64, Sent>,
    /// The number of messages on each link.
    counts: BTreeMap<(NodeId, NodeId), u64>,
    tables: Tables,
    /// The commands that are still to come, and the end.
    commands: VecDeque<(SimTime, Command)>,
    until: SimTime,
}

impl Step {
    /// Returns what its node has learned.
    pub(super) fn learned(&self) -> impl Iterator<Item = News> {
        self.changes.iter().map(|change| change.now)
    }

    /// Returns the fields of `this` that its call changes, given the trace of that call.
    pub(super) fn changed_fields<'a>(&self, trace: &'a Trace) -> impl Iterator<Item = &'a str> {
        let before = |field: &str| self.call.as_ref()?.field(field);
        let after = trace.state.as_object().into_iter().flatten();
        after
            .filter(move |(field, value)| before(field).as_ref() != Some(value))
            .map(|(field, _)| field.as_str())
    }

    /// Returns its node's new favourite.
    pub(super) fn picked(&self) -> Option<News> {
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

impl Sent {
    /// Returns the step in which it arrived, if it did.
    pub(super) fn arrival(&self) -> Option<usize> {
        self.end
            .filter(|(end, _)| *end == End::Arrived)
            .map(|(_, step)| step)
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
    pub(super) fn is_like(&self, other: &Self) -> bool {
        (self.link(), self.kind()) == (other.link(), other.kind())
    }

    /// Returns whether its way has ended before its receiver.
    pub(super) fn is_stopped(&self) -> bool {
        self.end.is_some() && self.arrival().is_none()
    }

    /// Returns whether a partition, a cut or a crash has stopped it.
    pub(super) fn is_blocked(&self) -> bool {
        matches!(self.end, Some((End::Cut | End::Dead, _)))
    }
}

impl Replay {
    /// Runs a plan up to an instant, to a panic, or until `is_over` returns true.
    pub(super) fn of(
        subject: &Subject,
        plan: &Plan,
        until: SimTime,
        is_over: &dyn Fn(&Self) -> bool,
    ) -> Self {
        let mut replay = Self::begin(subject, plan, until);
        let is_empty =
            |replay: &Self| replay.room.members().is_empty() && !replay.commands.is_empty();
        while (is_empty(&replay) || !is_over(&replay)) && replay.advance() {}
        replay.note_delays(plan);
        replay
    }

    /// Returns the run before its first step.
    pub(super) fn begin(subject: &Subject, plan: &Plan, until: SimTime) -> Self {
        let commands = plan.commands.iter().filter(|(at, _)| *at <= until);
        Self {
            room: subject.room(plan.seed),
            steps: Vec::new(),
            messages: BTreeMap::new(),
            counts: BTreeMap::new(),
            tables: Tables::default(),
            commands: commands.cloned().collect(),
            until,
        }
    }

    /// Returns a copy without the steps and the messages so far.
    pub(super) fn fork(&self) -> Self {
        Self {
            room: self.room.clone(),
            steps: Vec::new(),
            messages: BTreeMap::new(),
            counts: self.counts.clone(),
            tables: self.tables.clone(),
            commands: self.commands.clone(),
            until: self.until,
        }
    }

    /// Takes the next step. Returns false at the end, and after a panic.
    pub(super) fn advance(&mut self) -> bool {
        let next = self.commands.front().map(|(at, _)| *at);
        let deadline = next.unwrap_or(self.until);
        let has_event = self.room.next_at().is_some_and(|at| at <= deadline);
        if has_event && next != Some(SimTime::ZERO) {
            return self.step(None, &|run| {
                if !run.step_until(deadline) {
                    run.run_until(deadline, u64::MAX);
                }
            });
        }
        let Some((at, command)) = self.commands.pop_front() else {
            self.room.simulation.run_until(self.until, u64::MAX);
            return false;
        };
        self.step(Some(&command), &|run| {
            apply_at(run, at, &command, u64::MAX);
        })
    }

    /// Runs up to an instant after the last command, without noting anything. Returns false after so much work, and after a panic.
    pub(super) fn skip_to(&mut self, end: SimTime, work: u64) -> bool {
        let (run, commands) = (&mut self.room.simulation, &mut self.commands);
        let enough = run.work().saturating_add(work);
        let left = |run: &Simulation| enough.saturating_sub(run.work());
        let skip = || {
            commands
                .drain(..)
                .all(|(at, command)| apply_at(run, at, &command, left(run)))
                && run.run_until(end, left(run)) == Ran::ToTheEnd
        };
        catch_unwind(AssertUnwindSafe(skip)).unwrap_or(false)
    }

    /// Takes a step and notes what happens in it. Returns false after a panic.
    fn step(&mut self, command: Option<&Command>, act: &dyn Fn(&mut Simulation)) -> bool {
        let run = &mut self.room.simulation;
        let (first_entry, first_message) =
            (run.journal().length(), run.network().last_number() + 1);
        let (script, mut has_panicked) = (run.script().cloned(), false);
        let mut act_safely = || has_panicked = catch_unwind(AssertUnwindSafe(|| act(run))).is_err();
        let mut calls = Vec::new();
        match script {
            Some(script) => calls = script.watched(act_safely),
            None => act_safely(),
        }
        let journal = self.room.journal();
        let entry = |number| Some((number, journal.get(number)?.clone()));
        let Difference { changes, forgotten } = self.tables.compare(&self.room);
        let mut step = Step {
            at: self.room.now(),
            command: command.cloned(),
            changes,
            forgotten,
            entries: (first_entry..journal.length()).filter_map(entry).collect(),
            call: calls
                .into_iter()
                .find(|call| call.function.starts_with("on_")),
            ..Step::default()
        };
        self.note_sent(first_message, &mut step);
        self.note_ends(&mut step);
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

    /// Notes the messages of the next step, from a number on.
    fn note_sent(&mut self, first: u64, step: &mut Step) {
        for flight in self
            .room
            .network()
            .flights_unsorted()
            .filter(|flight| flight.number >= first)
        {
            let Some(from) = flight.from else { continue };
            let sent = Sent {
                flight: flight.clone(),
                from,
                step: self.steps.len(),
                nth: 0,
                end: None,
                delay: None,
                original: None,
                is_duplicated: false,
            };
            self.messages.insert(flight.number, sent);
        }
        for (number, sent) in self
            .messages
            .range_mut(first..)
            .filter(|(_, sent)| !sent.flight.is_copy)
        {
            let count = self.counts.entry(sent.link()).or_default();
            *count += 1;
            sent.nth = *count;
            step.sent.push(*number);
        }
    }

    /// Notes the messages that arrive, get lost or are duplicated in the next step.
    fn note_ends(&mut self, step: &mut Step) {
        for (_, Entry { what, .. }) in &step.entries {
            let Some(number) = what.transit().map(|transit| transit.number) else {
                continue;
            };
            let end = match what {
                EventKind::Duplicated { of, .. } => {
                    self.messages
                        .entry(*of)
                        .and_modify(|sent| sent.is_duplicated = true);
                    self.messages
                        .entry(number)
                        .and_modify(|sent| sent.original = Some(*of));
                    continue;
                }
                EventKind::Cut(..) => End::Cut,
                EventKind::Dead(..) => End::Dead,
                _ if what.undelivered().is_some() => End::Lost,
                _ if what.arrival().is_some() => End::Arrived,
                _ => continue,
            };
            step.arrived = step.arrived.or((end == End::Arrived).then_some(number));
            self.messages
                .entry(number)
                .and_modify(|sent| sent.end = Some((end, self.steps.len())));
        }
    }

    /// Finds the message that was being handled during a panic, about which the log has nothing.
    fn note_unlogged_arrival(&mut self, step: &mut Step) {
        let network = self.room.network();
        let is_gone = |sent: &&mut Sent| {
            sent.end.is_none()
                && sent.flight.arrives_at <= step.at
                && network.find(sent.flight.number).is_none()
        };
        if let Some(sent) = self.messages.values_mut().rfind(is_gone) {
            (step.arrived, sent.end) = (
                Some(sent.flight.number),
                Some((End::Arrived, self.steps.len())),
            );
        }
    }

    fn acting_node(&self, step: &Step) -> Option<NodeId> {
        let logged = step.entries.first().map(|(_, entry)| entry.node);
        let receiver = self.arrived(step).map(|sent| sent.flight.to);
        receiver
            .or(step.call.as_ref().and_then(Call::node))
            .or(self.sent(step).last().map(|sent| sent.from))
            .or(logged.filter(|node| self.room.members().get(*node).is_some()))
    }

    fn note_delays(&mut self, plan: &Plan) {
        for (_, command) in &plan.commands {
            if let Command::Intercept {
                action: MessageAction::Delay(by),
                ..
            } = command
            {
                for number in self.intercepted(command) {
                    self.messages
                        .entry(number)
                        .and_modify(|sent| sent.delay = sent.delay.max(Some(*by)));
                }
            }
        }
    }

    /// Returns the messages that a command has intercepted.
    pub(super) fn intercepted(&self, command: &Command) -> Vec<u64> {
        let Command::Intercept {
            messages: (first, last),
            link,
            ..
        } = command
        else {
            return Vec::new();
        };
        let links = self.room.find_links(link).unwrap_or_default();
        let is_meant = |sent: &Sent| {
            (*first..=*last).contains(&sent.nth) && links.contains(&(sent.from, sent.flight.to))
        };
        let meant = self.messages.iter().filter(|(_, sent)| is_meant(sent));
        meant.map(|(number, _)| *number).collect()
    }

    /// Returns a message, or the original if it is a duplicate.
    pub(super) fn message(&self, number: u64) -> Option<&Sent> {
        let sent = self.messages.get(&number)?;
        sent.original
            .map_or(Some(sent), |original| self.messages.get(&original))
    }

    /// Returns whether it has the same messages as another replay, at the same times.
    pub(super) fn has_messages_of<'a>(&'a self, other: &'a Self) -> bool {
        let told = |sent: &'a Sent| (sent.link(), sent.flight.sent_at, &sent.flight.packet);
        self.messages
            .values()
            .map(told)
            .eq(other.messages.values().map(told))
    }

    /// Returns the message that arrives in a step.
    pub(super) fn arrived(&self, step: &Step) -> Option<&Sent> {
        self.messages.get(&step.arrived?)
    }

    /// Returns the messages that are sent in a step.
    pub(super) fn sent<'a>(&'a self, step: &'a Step) -> impl Iterator<Item = &'a Sent> {
        step.sent
            .iter()
            .filter_map(|number| self.messages.get(number))
    }

    /// Returns the first message that the receiver of one sends back.
    pub(super) fn reply_to(&self, sent: &Sent) -> Option<&Sent> {
        let mut caused = self.sent(&self.steps[sent.arrival()?]);
        caused.find(|answer| answer.flight.to == sent.from)
    }

    /// Returns the message that one is an answer to.
    pub(super) fn answered_by(&self, sent: &Sent) -> Option<&Sent> {
        let cause = self.message(sent.flight.parent);
        cause.filter(|cause| cause.from == sent.flight.to)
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
        let changes = pairs.map(|((_, before), (step, after))| AnswerChange {
            step,
            before,
            after,
        });
        changes.filter(|change| change.before != change.after)
    }

    /// Returns the messages on links that a command has given a latency of their own.
    pub(super) fn slow_messages(&self) -> impl Iterator<Item = &Sent> {
        let slowed = self.steps.iter().filter_map(|step| match &step.command {
            Some(Command::Links(LinkSetting::Latency(_), Scope::Link(link))) => {
                self.room.find_links(link).ok()
            }
            _ => None,
        });
        let links: Vec<(NodeId, NodeId)> = slowed.flatten().collect();
        self.messages
            .values()
            .filter(move |sent| links.contains(&sent.link()))
    }

    /// Returns the step in which a node has crashed last.
    pub(super) fn crash_step(&self, node: NodeId) -> Option<usize> {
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

    /// Returns the last step with a command or a fault.
    pub(super) fn last_fault_step(&self) -> usize {
        let commanded = self.steps.iter().rposition(|step| step.command.is_some());
        let blocked = self.messages.values().rfind(|sent| sent.is_blocked());
        let blocked = blocked.map(|sent| sent.step);
        self.last_intercepted()
            .max(commanded.max(blocked).unwrap_or_default())
    }

    /// Returns the last step in which a message is sent that is lost, duplicated or delayed.
    pub(super) fn last_intercepted(&self) -> usize {
        let is_hit = |sent: &&Sent| {
            sent.delay.is_some() || sent.is_duplicated || matches!(sent.end, Some((End::Lost, _)))
        };
        self.messages
            .values()
            .rfind(is_hit)
            .map_or(0, |sent| sent.step)
    }

    /// Returns whether a message contains that news: by its form, or because its receiver has learned it.
    pub(super) fn carries(&self, sent: &Sent, news: News) -> bool {
        self.shows_news(sent, news) || self.learned_from(sent).any(|taught| taught == news)
    }

    /// Returns what the receiver of a message has learned from it.
    pub(super) fn learned_from(&self, sent: &Sent) -> impl Iterator<Item = News> {
        let arrival = sent.arrival().into_iter();
        arrival.flat_map(|step| self.steps[step].learned())
    }

    /// Returns whether the form of a message shows that news.
    pub(super) fn shows_news(&self, sent: &Sent, news: News) -> bool {
        let packet = &sent.flight.packet;
        if packet.rumors().iter().any(|rumor| News::of(rumor) == news) {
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
        let is_about_sender = sent.from == news.origin && !has_port(&data, None);
        has_row(
            &data,
            (&port.to_string(), title, news.version),
            is_about_sender,
        )
    }
}

/// Lets time pass and gives a command, which the trial has accepted. Returns false if that takes more than so much work.
fn apply_at(run: &mut Simulation, at: SimTime, command: &Command, work: u64) -> bool {
    let is_there = at == SimTime::ZERO || run.run_until(at, work) == Ran::ToTheEnd;
    is_there && run.apply(command).is_ok()
}

/// Returns whether data names a certain port, or any.
fn has_port(data: &Value, port: Option<&str>) -> bool {
    let is_it = |text: &str| {
        port.map_or(text.len() == 4 && text.starts_with("80"), |port| {
            text == port
        })
    };
    match data {
        Value::String(text) => is_it(text),
        Value::Array(items) => port.is_none() && items.iter().any(|item| has_port(item, port)),
        Value::Object(fields) => {
            port.is_none()
                && fields
                    .iter()
                    .any(|(key, value)| is_it(key) || has_port(value, port))
        }
        _ => false,
    }
}

/// Returns whether data has a list or a map with a title and a version, which is about a port: by one of its values, or by its key.
fn has_row(data: &Value, row: (&str, &str, u64), is_about: bool) -> bool {
    let (port, title, version) = row;
    let parts: Vec<(&str, &Value)> = match data {
        Value::Array(items) => items.iter().map(|item| ("", item)).collect(),
        Value::Object(fields) => fields
            .iter()
            .map(|(key, value)| (key.as_str(), value))
            .collect(),
        _ => return false,
    };
    let has = |fits: &dyn Fn(&Value) -> bool| parts.iter().any(|(_, value)| fits(value));
    let is_about = is_about || has(&|value| has_port(value, Some(port)));
    let is_version =
        |(key, value): &(&str, &Value)| *key != "ttl" && value.as_u64() == Some(version);
    if is_about && has(&|value| value.as_str() == Some(title)) && parts.iter().any(is_version) {
        return true;
    }
    let is_its =
        |key: &str| key == port || is_about && key.parse::<u16>().is_err() && !key.is_empty();
    parts
        .iter()
        .any(|(key, value)| has_row(value, row, is_its(key)))
}
