//! The sentences about the condition of a script that keeps news from a node: what it prevents, and how it came to have its result.

use super::disagreement::Gap;
use super::{AFTER, Story};
use crate::experiments::bugs::replay::Sent;
use crate::experiments::bugs::what_if::{CriticalCondition, HarmfulChange};
use crate::message::NodeId;
use crate::protocol::script::Call;
use crate::protocol::script::values::brief;

/// The most characters of a value that is named.
const VALUE_MAX: usize = 40;

impl Story<'_> {
    pub(super) fn tell_critical_condition(&mut self, gap: Gap, critical: &CriticalCondition) {
        let (at, step) = (critical.step, &self.replay.steps[critical.step]);
        let (node, arrived) = (step.node.unwrap_or(gap.lacking), self.replay.arrived(step));
        let value = self.tell_stuck_field(critical, node).unwrap_or_default();
        let (name, condition) = (
            self.name(node),
            self.blame_condition(critical.condition, at) + &value,
        );
        self.decisive = at;
        let is_about_kind = self
            .source
            .as_ref()
            .is_some_and(|source| source.is_about_kind(critical.condition.line));
        let Some(omission) = self.omission(gap, critical).filter(|_| !is_about_kind) else {
            let when = self.tell_lead_up(at, node, 1);
            let (lacking, news) = (self.name(gap.lacking), self.with_owner(gap.news));
            let sentence = format!("{when}, {condition}. Otherwise {lacking} would learn {news}.");
            self.sentences.insert((at, AFTER), sentence);
            return;
        };
        // Nothing is told between the sending of a message and its arrival.
        let arrives_uneventfully = |sent: &&Sent| {
            let has_command = self.replay.steps[sent.step + 1..=at]
                .iter()
                .any(|step| step.command.is_some());
            self.fault_clause(sent, 0).is_none()
                && sent.original.is_none()
                && !has_command
                && !self.sentences.contains_key(&(at, 0))
        };
        let (key, beginning) = match arrived.filter(arrives_uneventfully) {
            Some(sent) => {
                let has_come = |other: &Sent| {
                    other.is_like(sent) && other.arrival().is_some_and(|arrival| arrival < at)
                };
                let is_repeated = self.replay.carries(sent, gap.news)
                    && self.carriers(gap.news, node).any(has_come);
                let again = if is_repeated { " again" } else { "" };
                (
                    (sent.step, sent.flight.number),
                    format!("{}{again}, but", self.sending_clause(sent)),
                )
            }
            None => match (arrived, &step.call) {
                (None, Some(call)) => ((at, AFTER), format!("When {} runs,", call.function)),
                _ => ((at, AFTER), self.tell_lead_up(at, node, 1) + ","),
            },
        };
        self.leading_up = Some(key);
        self.sentences.insert(
            key,
            format!("{beginning} {name} {omission}, because {condition}."),
        );
    }

    /// Returns what a node does in the run and not in the fork, or the other way round, if that shows from outside.
    fn omission(&self, gap: Gap, critical: &CriticalCondition) -> Option<String> {
        let (replay, fork, news) = (self.replay, &critical.fork, gap.news);
        let step = &replay.steps[critical.step];
        let arrived = replay.arrived(step);
        let has_heard = arrived.is_some_and(|sent| replay.carries(sent, news));
        if fork.steps.first()?.learned().any(|learned| learned == news)
            && step.node == Some(gap.lacking)
        {
            return Some(if has_heard {
                "ignores it".to_owned()
            } else {
                format!("does not store {}", self.with_owner(news))
            });
        }
        let mut only_in_fork = critical.new_messages(replay);
        let unsent =
            only_in_fork.find(|sent| [gap.lacking, gap.holder].contains(&sent.flight.to))?;
        let (to, message) = (
            self.name(unsent.flight.to),
            self.message_name(&unsent.flight.packet),
        );
        let (has_news, favourite) = (
            fork.shows_news(unsent, news),
            self.with_owner_unless(news, unsent.from),
        );
        let is_answer = arrived.is_some_and(|sent| sent.from == unsent.flight.to);
        let is_silent = replay.sent(step).all(|sent| sent.link() != unsent.link());
        let sends_similar = replay.sent(step).any(|sent| sent.is_like(unsent));
        if sends_similar && has_news && unsent.flight.packet.rumor().is_none() {
            Some(format!("leaves {favourite} out of the {message} for {to}"))
        } else if has_news && has_heard {
            Some(format!("does not pass it on to {to}"))
        } else if is_answer && is_silent {
            Some("does not answer".to_owned())
        } else if has_news {
            Some(format!("does not send {favourite} to {to}"))
        } else {
            (!sends_similar).then(|| format!("does not send {to} {message}"))
        }
    }

    /// Tells of a message that changes a field, and what would happen otherwise.
    pub(super) fn tell_harmful_change(
        &mut self,
        HarmfulChange { step: at, field }: &HarmfulChange,
        otherwise: &str,
    ) {
        let step = &self.replay.steps[*at];
        let Some(node) = step.node else { return };
        let value = self
            .trace(step)
            .and_then(|trace| trace.state.get(field).cloned());
        let change = match value.filter(|value| value.to_string().len() <= VALUE_MAX) {
            Some(value) => format!("becomes {}", brief(&value, 4 * VALUE_MAX)),
            None => "changes".to_owned(),
        };
        let when = self.tell_lead_up(*at, node, 1);
        let line = self.blame_line(self.changing_line(step, field), ", at");
        let sentence =
            format!("{when}, this.{field} {change}{line}. Without that change, {otherwise}.");
        self.sentences.insert((*at, AFTER), sentence);
        self.decisive = *at;
    }

    /// Returns `: this.busy stays 6`, if the condition reads a field that is stuck at a short value, and tells when it got that value.
    fn tell_stuck_field(&mut self, critical: &CriticalCondition, node: NodeId) -> Option<String> {
        let steps = &self.replay.steps;
        let calls = || {
            let at_node = steps
                .iter()
                .enumerate()
                .filter(|(_, step)| step.node == Some(node));
            at_node.filter_map(|(at, step)| Some((at, step.call.as_ref()?)))
        };
        let after = self.trace(&steps[critical.step])?.state;
        let source = self.source.as_ref()?;
        let (field, value) = source
            .fields_in_condition(critical.condition.line)
            .filter(|field| source.is_variable(field))
            .find_map(|field| {
                let value = after.get(field)?;
                let mut later = calls().filter(|(at, _)| *at >= critical.step);
                let is_stuck = later.all(|(_, call)| call.field(field).as_ref() == Some(value));
                (is_stuck && value.to_string().len() <= VALUE_MAX).then_some((field, value))
            })?;
        let text = brief(value, 4 * VALUE_MAX);
        let has_other = |(at, call): &(usize, &Call)| {
            *at < critical.step && call.field(field).as_ref() != Some(value)
        };
        if let Some((at, call)) = calls().rfind(has_other)
            && call.function != "on_start"
            && self.trace(&steps[at])?.state.get(field) == Some(value)
        {
            let when = self.tell_lead_up(at, node, 1);
            let line = self.blame_line(self.changing_line(&steps[at], field), ", at");
            let sentence = format!("{when}, this.{field} becomes {text}{line}.");
            self.sentences.insert((at, AFTER), sentence);
        }
        Some(format!(": this.{field} stays {text}"))
    }
}
