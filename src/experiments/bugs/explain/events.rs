//! The explanations of bugs that show in one event: a mistake, a panic, a broken rule, an older version.

use super::{CHAIN_MAX, Story};
use crate::base::english::whole;
use crate::base::text::quoted;
use crate::base::time::SimTime;
use crate::experiments::bugs::replay::Sent;
use crate::experiments::bugs::subject::Subject;
use crate::experiments::bugs::tables::Change;
use crate::invariants::Invariant;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::protocol::script::Finding;
use crate::scenario::room::Room;

/// The most messages of which it is tried whether a broken rule depends on them.
const CAUSES_TRIED_MAX: usize = 40;

impl Story<'_> {
    /// Tells what has led to the last event, which is at a node if one is given. Returns how a sentence about that event begins.
    pub(super) fn tell_last_event(&mut self, node: Option<NodeId>) -> String {
        match node.or(self.replay.steps.last().and_then(|step| step.node)) {
            Some(node) => self.tell_lead_up(self.decisive, node, CHAIN_MAX),
            None => format!("After {}", self.replay.room.now()),
        }
    }

    /// Tells of the mistake in an entry of the log, and returns the last sentence.
    pub(super) fn tell_mistake(&mut self, entry: u64) -> String {
        let entry = self.replay.room.journal().get(entry);
        let when = self.tell_last_event(entry.map(|entry| entry.node));
        let Some(EventKind::Noted { text, place }) = entry.map(|entry| &entry.what) else {
            return format!("{when}, the script fails.");
        };
        let line = self.blame_line(place.map(|place| place.line), " at");
        whole(&format!("{when}, the script fails{line}: {text}"))
    }

    pub(super) fn tell_broken_rule(
        &mut self,
        name: &str,
        at: SimTime,
        subject: &Subject,
    ) -> String {
        let when = self.tell_last_event(None);
        self.tell_causes(at, subject);
        format!("{when}, the rule {} no longer holds.", quoted(name))
    }

    pub(super) fn tell_broken_invariant(&mut self, at: SimTime, subject: &Subject) -> String {
        let finding = self.replay.room.broken_invariant();
        let when = self.tell_last_event(finding.map(|finding| finding.node));
        self.tell_causes(at, subject);
        let Some(Finding { mistake, .. }) = finding else {
            return format!("{when}, the rule is broken.");
        };
        let (line, why) = (mistake.place.line, mistake.sentence.trim_end_matches('.'));
        self.line = Some(line);
        format!("{when}, the rule at line {line} is broken: {why}.")
    }

    /// Tells of the last few other messages without which all rules would still hold at an instant.
    fn tell_causes(&mut self, at: SimTime, subject: &Subject) {
        let replay = self.replay;
        let untold = |step: &usize| {
            let sent = replay.arrived(&replay.steps[*step]);
            sent.is_some_and(|sent| {
                !self
                    .sentences
                    .contains_key(&(sent.step, sent.flight.number))
            })
        };
        let steps = (0..self.decisive)
            .rev()
            .filter(untold)
            .take(CAUSES_TRIED_MAX);
        let holds =
            |room: &Room| room.broken_invariant().is_none() && subject.broken_rule(room).is_none();
        let causes = self.what_if.harmful_arrivals(steps, Some(at), &holds);
        for number in causes
            .iter()
            .rev()
            .take(CHAIN_MAX)
            .filter_map(|step| replay.steps[*step].arrived)
        {
            self.tell_message(number, 0);
        }
    }

    /// Tells of a script that breaks a rule of flooding, although it claims these.
    pub(super) fn tell_broken_claim(&mut self, rule: Invariant) -> String {
        let (replay, last) = (self.replay, self.replay.steps.last());
        let step = last
            .and_then(|step| Some((step.node?, replay.arrived(step)?, replay.sent(step).next()?)));
        let Some((node, arrived, sent)) = step else {
            return format!("A rule of flooding is broken: {}.", rule.name());
        };
        let ttl = |sent: &Sent| sent.flight.packet.rumor().map_or(0, |rumor| rumor.ttl);
        let id = |sent: &Sent| sent.flight.packet.rumor().map(|rumor| rumor.uuid);
        let is_earlier =
            |other: &&Sent| other.from == node && other.step < sent.step && id(other) == id(sent);
        let how = match replay.messages.values().find(is_earlier) {
            _ if rule == Invariant::Ttl => format!(
                "with TTL {}, although it came with TTL {}",
                ttl(sent),
                ttl(arrived)
            ),
            Some(earlier) => {
                self.tell_chain(earlier.flight.number, 2);
                "a second time".to_owned()
            }
            None => "with far too many others".to_owned(),
        };
        let (when, name) = (self.tell_lead_up(self.decisive, node, 2), self.name(node));
        let line = self.blame_line(self.line_of(sent), ", at");
        format!(
            "{when}, {name} passes it on {how}{line}. That breaks a rule of flooding, which the script claims."
        )
    }

    pub(super) fn tell_older_version(&mut self, Change { node, now, before }: Change) -> String {
        let (last, newer) = (self.replay.steps.last(), before.unwrap_or(now));
        self.news = vec![now, newer];
        self.tell_path(node, newer, self.decisive);
        // A timer may store what has arrived before.
        for news in [now, newer]
            .into_iter()
            .filter(|_| last.is_some_and(|step| step.arrived.is_none()))
        {
            if let Some(sent) = self
                .carriers(news, node)
                .filter(|sent| sent.arrival().is_some())
                .last()
            {
                self.tell_message(sent.flight.number, 0);
            }
        }
        let line = last.and_then(|step| self.changing_line(step, "books"));
        let line = self.blame_line(line, " at");
        let (newer, older) = (self.with_owner(newer), self.book(now));
        let when = self.tell_lead_up(self.decisive, node, 2);
        format!("{when}, {newer} is replaced by the older {older}{line}.")
    }

    /// Tells of the messages that have led to a step of a node, up to so many, and returns how a sentence about that step begins.
    pub(super) fn tell_lead_up(&mut self, step: usize, node: NodeId, messages: usize) -> String {
        let (name, Some(step)) = (self.name(node), self.replay.steps.get(step)) else {
            return "At the start".to_owned();
        };
        match (self.replay.arrived(step), &step.call) {
            (Some(sent), _) => {
                self.tell_chain(sent.flight.number, messages);
                format!("When {name} gets {}", self.reference_to(sent))
            }
            (None, Some(call)) if call.function == "on_request" => {
                format!("When {name} takes that request")
            }
            (None, Some(call)) => format!("When {} runs at {name}", call.function),
            (None, None) if step.command.is_some() => "Right then".to_owned(),
            (None, None) => format!("When a round or a timer of {name} is due"),
        }
    }
}
