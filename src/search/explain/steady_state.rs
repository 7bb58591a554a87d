//! The sentences about what a node that lacks news and a peer that has it keep doing, or no longer do.

use super::disagreement::Gap;
use super::{CHAIN_MESSAGES_MAX, Explainer, SentencePosition, Slot};
use crate::base::sort;
use crate::base::text::joined;
use crate::message::{NodeId, Packet};
use crate::search::replay::{MessageKind, SentMessage, Step};

/// So many messages of a kind after the faults show that a node keeps sending them.
const REPEATS_MIN: usize = 3;

/// A kind of exchange by which news travels.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct ExchangeKind<'a> {
    opening_message_kind: MessageKind<'a>,
    /// Whether the node that opens it is the one that learns.
    is_pull: bool,
}

impl<'a> Explainer<'a> {
    /// Says why news does not cross a gap after a step.
    pub(super) fn narrate_steady_state(&mut self, gap: Gap, first_calm_step: usize) {
        let example_arrival_at = |to| {
            let arrivals = || {
                self.messages_with_news(gap.news, to)
                    .filter(|message| message.arrival_step().is_some())
            };
            arrivals()
                .find(|message| message.arrival_step() >= Some(first_calm_step))
                .or(arrivals().next())
        };
        let example_to_lacking = example_arrival_at(gap.lacking_node);
        let example_to_holder = example_arrival_at(gap.holder);
        let had_no_effect = |message: &&SentMessage| {
            self.replay
                .learned_from(message)
                .all(|learned| learned != gap.news)
        };
        if let Some(message) = example_to_lacking.filter(had_no_effect) {
            return self.narrate_ignored_news(message, gap);
        }
        let has_holder_sent_it = self
            .messages_with_news(gap.news, gap.lacking_node)
            .any(|message| message.from == gap.holder);
        // The holder is at fault if it has never passed the news on, or does not do so again after the faults.
        let example_to_holder = example_to_holder.filter(|message| {
            gap.holder != gap.news.origin
                && (!has_holder_sent_it || message.arrival_step() > Some(first_calm_step))
        });
        if example_to_holder.is_some_and(|message| self.try_narrate_faulty_forwarding(message, gap))
        {
            return;
        }
        let last_narrated_step = self
            .sentences
            .keys()
            .next_back()
            .map(|position| position.step_index);
        let after_step = first_calm_step
            .max(self.decisive_step)
            .max(last_narrated_step.unwrap_or_default());
        let kinds = self.exchange_kinds();
        let is_narrated = kinds
            .iter()
            .any(|kind| self.try_narrate_fruitless_exchange(gap, *kind, after_step))
            || kinds
                .iter()
                .any(|kind| self.try_narrate_skipped_peer(gap, *kind, after_step));
        if !is_narrated {
            self.narrate_silence(gap, kinds.first().copied(), after_step);
        }
    }

    /// Returns the kinds of exchanges by which nodes have learned news; or if none has, those by which they might.
    fn exchange_kinds(&self) -> Vec<ExchangeKind<'a>> {
        let replay = self.replay;
        let mut kinds = Vec::new();
        let messages = || replay.messages.values();
        let has_brought_news =
            |message: &&SentMessage| replay.learned_from(message).next().is_some();
        let has_any_brought_news = messages().any(|message| has_brought_news(&message));
        let may_bring_news = |message: &&SentMessage| match message.flight.packet {
            _ if has_any_brought_news => has_brought_news(message),
            // These are about membership.
            Packet::Peers(..) | Packet::Opinions(..) => false,
            _ => true,
        };
        for message in messages().filter(may_bring_news) {
            let opening_message =
                std::iter::successors(Some(message), |message| replay.message_replied_to(message))
                    .last();
            let kind = opening_message.map(|opening_message| ExchangeKind {
                opening_message_kind: opening_message.kind(),
                is_pull: opening_message.from == message.flight.to,
            });
            kinds.extend(kind.filter(|kind| !kinds.contains(kind)));
        }
        kinds
    }

    /// Returns the messages with which a node begins exchanges of a kind.
    fn opening_messages(
        &self,
        from: NodeId,
        kind: ExchangeKind<'a>,
    ) -> impl Iterator<Item = &'a SentMessage> + use<'a> {
        let replay = self.replay;
        let is_opening = move |message: &&SentMessage| {
            message.from == from
                && message.kind() == kind.opening_message_kind
                && replay.message_replied_to(message).is_none()
                && message.duplicate_of.is_none()
        };
        replay.messages.values().filter(is_opening)
    }

    /// Narrates an exchange that is repeated without bringing the news, if there is one. Returns whether there is.
    fn try_narrate_fruitless_exchange(
        &mut self,
        gap: Gap,
        kind: ExchangeKind<'a>,
        after_step: usize,
    ) -> bool {
        let replay = self.replay;
        let (from, to) = opener_and_partner(gap, kind);
        let repeats: Vec<&SentMessage> = self
            .opening_messages(from, kind)
            .filter(|message| message.sending_step > after_step && message.flight.to == to)
            .take(REPEATS_MIN)
            .collect();
        if repeats.len() < REPEATS_MIN {
            return false;
        }
        let first = repeats[0];
        let exchange = std::iter::successors(Some(first), |message| replay.reply_to(message));
        // Of a built-in protocol, the request and its reply are enough.
        let is_worth_a_clause = |(index, message): &(usize, &SentMessage)| {
            *index < 2 || matches!(message.flight.packet, Packet::Custom(..))
        };
        let exchange = exchange
            .take(CHAIN_MESSAGES_MAX)
            .enumerate()
            .filter(is_worth_a_clause);
        let exchange: Vec<&SentMessage> = exchange.map(|(_, message)| message).collect();
        let last = exchange[exchange.len() - 1];
        let clause = |message: &&SentMessage| {
            let from = self.node_name(message.from);
            let description = self.message_name(&message.flight.packet);
            if message.flight.number != first.flight.number {
                format!("{from} answers with {description}")
            } else if message.flight.packet.rumor().is_some() {
                self.sending_clause(message)
            } else {
                format!("{from} sends {} {description}", self.node_name(to))
            }
        };
        let clauses = joined(&exchange.iter().map(clause).collect::<Vec<_>>(), "and");
        let news_phrase = self.title_with_origin(gap.news);
        let unanswered_step = last
            .arrival_step()
            .filter(|_| replay.reply_to(last).is_none() && self.is_kind_ever_replied_to(last));
        self.decisive_step = unanswered_step.unwrap_or(last.sending_step);
        let ending = match unanswered_step {
            // Silence after a reply is normal.
            Some(_) if exchange.len() == 1 => {
                format!("{} does not answer", self.node_name(last.flight.to))
            }
            _ => format!(
                "that never brings {news_phrase} to {}",
                self.node_name(gap.lacking_node)
            ),
        };
        let sentence = format!("Again and again {clauses}, but {ending}.");
        self.sentences
            .insert(SentencePosition::of_sending(first), sentence);
        true
    }

    /// Says that a node begins exchanges with others, but never across the gap, if that is so. Returns whether it is.
    fn try_narrate_skipped_peer(
        &mut self,
        gap: Gap,
        kind: ExchangeKind<'a>,
        after_step: usize,
    ) -> bool {
        let replay = self.replay;
        let (from, to) = opener_and_partner(gap, kind);
        let is_relevant = |message: &&SentMessage| {
            if kind.is_pull {
                message.sending_step > after_step
            } else {
                replay.carries_or_teaches(message, gap.news)
            }
        };
        let messages: Vec<&SentMessage> = self
            .opening_messages(from, kind)
            .filter(is_relevant)
            .collect();
        let is_partner_skipped = messages.iter().all(|message| message.flight.to != to);
        let Some(first) = messages.first().filter(|_| is_partner_skipped) else {
            return false;
        };
        let mut receivers: Vec<NodeId> = messages.iter().map(|message| message.flight.to).collect();
        sort::sort_by_key(&mut receivers, |node| *node);
        receivers.dedup();
        let description = if kind.is_pull {
            self.message_name(&first.flight.packet)
        } else {
            self.title_as_sent_by(gap.news, from)
        };
        let citation = self.blame_line(self.sending_line_of(first), ", at");
        let from = self.node_name(from);
        let receivers = self.node_names(&receivers);
        let to = self.node_name(to);
        let sentence =
            format!("{from} sends {description} to {receivers}{citation}, but never to {to}.");
        self.sentences
            .insert(SentencePosition::of_sending(first), sentence);
        self.decisive_step = first.sending_step;
        true
    }

    /// Says that no exchange begins across the gap any more. Without a kind of exchange, it is the holder that would have to begin.
    fn narrate_silence(&mut self, gap: Gap, kind: Option<ExchangeKind<'a>>, after_step: usize) {
        let replay = self.replay;
        let (from, to) = opener_and_partner(gap, kind.unwrap_or_default());
        let messages_on_link = || {
            replay
                .messages
                .values()
                .filter(|message| message.link() == (from, to))
        };
        let last_opening = kind.and_then(|kind| {
            self.opening_messages(from, kind)
                .filter(|message| message.flight.to == to)
                .last()
        });
        let opener = self.node_name(from);
        let partner = self.node_name(to);
        let after_step = after_step.max(last_opening.map_or(0, |message| message.sending_step));
        let silence = match last_opening {
            _ if messages_on_link().next().is_none() => {
                format!("{opener} never sends {partner} anything")
            }
            _ if messages_on_link().all(|message| message.sending_step <= after_step) => {
                format!("From then on {opener} sends {partner} nothing")
            }
            Some(last_opening) if last_opening.flight.packet.rumor().is_none() => {
                format!(
                    "From then on {opener} sends {partner} no {}",
                    self.message_name(&last_opening.flight.packet)
                )
            }
            _ if !kind.is_some_and(|kind| kind.is_pull)
                && !messages_on_link()
                    .any(|message| replay.carries_or_teaches(message, gap.news)) =>
            {
                format!(
                    "{opener} never sends {} to {partner}",
                    self.title_as_sent_by(gap.news, from)
                )
            }
            _ => format!(
                "From then on {opener} does not send {} to {partner}",
                self.title_as_sent_by(gap.news, from)
            ),
        };
        let reason = if last_opening.is_some_and(|message| self.has_timer_chain_ended_with(message))
        {
            ": on_wake has set no new timer"
        } else {
            ""
        };
        self.sentences.insert(
            Slot::Silence.in_step(after_step),
            format!("{silence}{reason}."),
        );
    }

    /// Returns whether a message was sent by the last call of `on_wake` at its node, which has set no new timer.
    fn has_timer_chain_ended_with(&self, message: &SentMessage) -> bool {
        let is_wake = |step: &Step| {
            step.node == Some(message.from)
                && step
                    .call
                    .as_ref()
                    .is_some_and(|call| call.function == "on_wake")
        };
        self.replay.steps.iter().rposition(is_wake) == Some(message.sending_step)
            && self
                .trace(&self.replay.steps[message.sending_step])
                .is_some_and(|trace| trace.last_timer_line.is_none())
    }

    /// Says that a node gets the news and does not store it, or stores something else.
    fn narrate_ignored_news(
        &mut self,
        message: &SentMessage,
        Gap {
            news, lacking_node, ..
        }: Gap,
    ) {
        let Some(arrival_step) = message.arrival_step() else {
            return;
        };
        let step = &self.replay.steps[arrival_step];
        self.narrate_path_of_news(message.from, news, message.sending_step);
        let lead_up_clause = self.narrate_lead_up(arrival_step, lacking_node, 1);
        let name = self.node_name(lacking_node);
        let wrong_row = step.learned_news().find(|row| {
            row.version == news.version && (row.origin == news.origin || row.book == news.book)
        });
        let sentence = match wrong_row {
            Some(stored) => {
                let citation = self.blame_line(self.line_that_changes_books(arrival_step), ", at");
                format!(
                    "{lead_up_clause}, {name} stores instead that {}{citation}.",
                    self.likes_clause(stored)
                )
            }
            None => {
                let member = self.replay.room.members().get(lacking_node);
                match member.and_then(|member| member.node.books().get(news.origin)) {
                    Some(row) if row.version >= news.version => {
                        format!(
                            "{lead_up_clause}, {name} does not store it, having version {} already.",
                            row.version
                        )
                    }
                    _ => format!("{lead_up_clause}, {name} does not store it."),
                }
            }
        };
        self.sentences
            .insert(Slot::Effect.in_step(arrival_step), sentence);
        self.decisive_step = arrival_step;
    }

    /// Says that a node hears the news and does not pass it on as it is. Returns false if nodes never pass on such messages anyway.
    fn try_narrate_faulty_forwarding(&mut self, message: &SentMessage, gap: Gap) -> bool {
        let replay = self.replay;
        let Some(arrival_step) = message.arrival_step() else {
            return false;
        };
        let is_forwarded_message = |other: &SentMessage| {
            let cause = replay
                .original_message(other.flight.parent)
                .filter(|cause| cause.from != other.flight.to);
            other.kind() == message.kind()
                && cause.is_some_and(|cause| cause.kind() == message.kind())
        };
        let is_ttl_spent = message
            .flight
            .packet
            .rumor()
            .is_some_and(|rumor| rumor.ttl <= 1);
        if !is_ttl_spent && !replay.messages.values().any(is_forwarded_message) {
            return false;
        }
        let reason = if is_ttl_spent {
            ": its TTL is used up"
        } else {
            ""
        };
        let again = if replay
            .learned_from(message)
            .any(|learned| learned == gap.news)
        {
            ""
        } else {
            " again"
        };
        let holder = self.node_name(gap.holder);
        let lacking = self.node_name(gap.lacking_node);
        let forwarded = replay
            .sent_in(&replay.steps[arrival_step])
            .filter(|other| other.kind() == message.kind());
        let forwarded: Vec<&SentMessage> = forwarded.collect();
        let outcome_clause = match forwarded
            .iter()
            .find(|other| other.flight.to == gap.lacking_node)
        {
            Some(altered) => {
                let citation = self.blame_line(self.sending_line_of(altered), ", at");
                format!("then {}{citation}", self.sending_clause(altered))
            }
            None if forwarded.is_empty() || !reason.is_empty() => {
                format!("{holder} does not pass it on to {lacking}{reason}")
            }
            None => {
                let receivers: Vec<NodeId> =
                    forwarded.iter().map(|other| other.flight.to).collect();
                let citation = self.blame_line(self.sending_line_of(forwarded[0]), ", at");
                format!(
                    "{holder} passes it on only to {}{citation}, not to {lacking}",
                    self.node_names(&receivers)
                )
            }
        };
        let sentence = format!(
            "{}{again}, but {outcome_clause}.",
            self.sending_clause(message)
        );
        self.sentences
            .insert(SentencePosition::of_sending(message), sentence);
        self.decisive_step = arrival_step;
        true
    }
}

/// Returns the node that begins an exchange across a gap, and the other.
fn opener_and_partner(gap: Gap, kind: ExchangeKind<'_>) -> (NodeId, NodeId) {
    if kind.is_pull {
        (gap.lacking_node, gap.holder)
    } else {
        (gap.holder, gap.lacking_node)
    }
}
