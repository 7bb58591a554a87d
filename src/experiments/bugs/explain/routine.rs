//! The sentences about what a node that lacks news and a peer that has it keep doing, or no longer do.

use super::disagreement::Gap;
use super::{AFTER, CHAIN_MAX, Story};
use crate::base::sort;
use crate::base::text::joined;
use crate::experiments::bugs::replay::{MessageKind, Sent, Step};
use crate::message::{NodeId, Packet};

/// So many messages of a kind after the faults show that a node keeps sending them.
const REPEATS: usize = 3;

/// A kind of exchange by which news travels.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Exchange<'a> {
    opened_by: MessageKind<'a>,
    /// Whether the node that opens it is the one that learns.
    is_pull: bool,
}

impl<'a> Story<'a> {
    /// Tells why news does not cross a gap after a step.
    pub(super) fn tell_routine(&mut self, gap: Gap, calm: usize) {
        let first_arrived = |to| {
            let arrived = || {
                self.carriers(gap.news, to)
                    .filter(|sent| sent.arrival().is_some())
            };
            arrived()
                .find(|sent| sent.arrival() >= Some(calm))
                .or(arrived().next())
        };
        let (ignored, heard) = (first_arrived(gap.lacking), first_arrived(gap.holder));
        let is_untaught = |sent: &&Sent| {
            self.replay
                .learned_from(sent)
                .all(|taught| taught != gap.news)
        };
        if let Some(sent) = ignored.filter(is_untaught) {
            return self.tell_ignored(sent, gap);
        }
        let is_sent = self
            .carriers(gap.news, gap.lacking)
            .any(|sent| sent.from == gap.holder);
        let heard = heard.filter(|sent| {
            gap.holder != gap.news.origin && (!is_sent || sent.arrival() > Some(calm))
        });
        if heard.is_some_and(|sent| self.tell_kept(sent, gap)) {
            return;
        }
        let told = self.sentences.keys().next_back().map(|(step, _)| *step);
        let after = calm.max(self.decisive).max(told.unwrap_or_default());
        let ways = self.ways_of_learning();
        let is_told = ways.iter().any(|way| self.tell_repeated(gap, *way, after))
            || ways
                .iter()
                .any(|way| self.tell_passed_over(gap, *way, after));
        if !is_told {
            self.tell_silent(gap, ways.first().copied(), after);
        }
    }

    /// Returns the ways in which nodes have learned news; or if none has, those in which they might.
    fn ways_of_learning(&self) -> Vec<Exchange<'a>> {
        let (replay, mut ways) = (self.replay, Vec::new());
        let all = || replay.messages.values();
        let has_taught = |sent: &&Sent| replay.learned_from(sent).next().is_some();
        let is_any_taught = all().any(|sent| has_taught(&sent));
        let may_teach = |sent: &&Sent| match sent.flight.packet {
            _ if is_any_taught => has_taught(sent),
            // These are about membership.
            Packet::Peers(..) | Packet::Opinions(..) => false,
            _ => true,
        };
        for sent in all().filter(may_teach) {
            let first = std::iter::successors(Some(sent), |sent| replay.answered_by(sent)).last();
            let way = first.map(|first| Exchange {
                opened_by: first.kind(),
                is_pull: first.from == sent.flight.to,
            });
            ways.extend(way.filter(|way| !ways.contains(way)));
        }
        ways
    }

    /// Returns the messages with which a node begins exchanges in some way.
    fn opening_messages(
        &self,
        from: NodeId,
        way: Exchange<'a>,
    ) -> impl Iterator<Item = &'a Sent> + use<'a> {
        let replay = self.replay;
        let is_one = move |sent: &&Sent| {
            sent.from == from
                && sent.kind() == way.opened_by
                && replay.answered_by(sent).is_none()
                && sent.original.is_none()
        };
        replay.messages.values().filter(is_one)
    }

    /// Tells of an exchange that is repeated without bringing the news, if there is one. Returns whether there is.
    fn tell_repeated(&mut self, gap: Gap, way: Exchange<'a>, after: usize) -> bool {
        let (replay, (from, to)) = (self.replay, opener_and_partner(gap, way));
        let mut late = self
            .opening_messages(from, way)
            .filter(|sent| sent.step > after && sent.flight.to == to);
        let Some(first) = late.next().filter(|_| late.nth(REPEATS - 2).is_some()) else {
            return false;
        };
        let exchange = std::iter::successors(Some(first), |sent| replay.reply_to(sent));
        let is_told = |(place, sent): &(usize, &Sent)| {
            *place < 2 || matches!(sent.flight.packet, Packet::Custom(..))
        };
        let exchange = exchange.take(CHAIN_MAX).enumerate().filter(is_told);
        let exchange: Vec<&Sent> = exchange.map(|(_, sent)| sent).collect();
        let last = exchange[exchange.len() - 1];
        let part = |sent: &&Sent| {
            let (from, what) = (self.name(sent.from), self.message_name(&sent.flight.packet));
            if sent.flight.number != first.flight.number {
                format!("{from} answers with {what}")
            } else if sent.flight.packet.rumor().is_some() {
                self.sending_clause(sent)
            } else {
                format!("{from} sends {} {what}", self.name(to))
            }
        };
        let parts = joined(&exchange.iter().map(part).collect::<Vec<_>>(), "and");
        let news = self.with_owner(gap.news);
        let unanswered = last
            .arrival()
            .filter(|_| replay.reply_to(last).is_none() && self.is_ever_answered(last));
        let because = unanswered.map(|step| self.because_of_silence(step, last.from));
        self.decisive = unanswered.unwrap_or(last.step);
        let end = match because {
            // An answer need not be answered.
            Some(because) if exchange.len() == 1 || !because.is_empty() => {
                format!("{} does not answer{because}", self.name(last.flight.to))
            }
            _ => format!("that never brings {news} to {}", self.name(gap.lacking)),
        };
        let sentence = format!("Again and again {parts}, but {end}.");
        self.sentences
            .insert((first.step, first.flight.number), sentence);
        true
    }

    /// Tells that a node begins exchanges with others, but never across the gap, if that is so. Returns whether it is.
    fn tell_passed_over(&mut self, gap: Gap, way: Exchange<'a>, after: usize) -> bool {
        let (replay, (from, to)) = (self.replay, opener_and_partner(gap, way));
        let is_about_it = |sent: &&Sent| {
            if way.is_pull {
                sent.step > after
            } else {
                replay.carries(sent, gap.news)
            }
        };
        let all: Vec<&Sent> = self
            .opening_messages(from, way)
            .filter(is_about_it)
            .collect();
        let (Some(first), false) = (all.first(), all.iter().any(|sent| sent.flight.to == to))
        else {
            return false;
        };
        let mut others: Vec<NodeId> = all.iter().map(|sent| sent.flight.to).collect();
        sort::sort_by_key(&mut others, |node| *node);
        others.dedup();
        let what = if way.is_pull {
            self.message_name(&first.flight.packet)
        } else {
            self.with_owner_unless(gap.news, from)
        };
        let line = self.blame_line(self.line_of(first), ", at");
        let (from, others, to) = (self.name(from), self.names(&others), self.name(to));
        let sentence = format!("{from} sends {what} to {others}{line}, but never to {to}.");
        self.sentences
            .insert((first.step, first.flight.number), sentence);
        self.decisive = first.step;
        true
    }

    /// Tells that no exchange begins across the gap any more.
    fn tell_silent(&mut self, gap: Gap, way: Option<Exchange<'a>>, after: usize) {
        let (replay, (from, to)) = (
            self.replay,
            opener_and_partner(gap, way.unwrap_or_default()),
        );
        let on_link = || {
            replay
                .messages
                .values()
                .filter(|sent| sent.link() == (from, to))
        };
        let last = way.and_then(|way| {
            self.opening_messages(from, way)
                .filter(|sent| sent.flight.to == to)
                .last()
        });
        let (name, other) = (self.name(from), self.name(to));
        let after = after.max(last.map_or(0, |sent| sent.step));
        let silent = match last {
            _ if on_link().next().is_none() => format!("{name} never sends {other} anything"),
            _ if on_link().all(|sent| sent.step <= after) => {
                format!("From then on {name} sends {other} nothing")
            }
            Some(last) if last.flight.packet.rumor().is_none() => {
                format!(
                    "From then on {name} sends {other} no {}",
                    self.message_name(&last.flight.packet)
                )
            }
            _ if !way.is_some_and(|way| way.is_pull)
                && !on_link().any(|sent| replay.carries(sent, gap.news)) =>
            {
                format!(
                    "{name} never sends {} to {other}",
                    self.with_owner_unless(gap.news, from)
                )
            }
            _ => format!(
                "From then on {name} does not send {} to {other}",
                self.with_owner_unless(gap.news, from)
            ),
        };
        let is_wake = |step: &Step| {
            step.node == Some(from)
                && step
                    .call
                    .as_ref()
                    .is_some_and(|call| call.function == "on_wake")
        };
        let is_last_wake = |sent: &&Sent| replay.steps.iter().rposition(is_wake) == Some(sent.step);
        let has_no_timer = |sent: &&Sent| {
            self.trace(&replay.steps[sent.step])
                .is_some_and(|trace| trace.timer_line.is_none())
        };
        let why = match last.filter(is_last_wake).filter(has_no_timer) {
            Some(_) => ": on_wake has set no new timer",
            None => "",
        };
        self.sentences
            .insert((after, AFTER - 1), format!("{silent}{why}."));
    }

    /// Tells that a node gets the news and does not store it, or stores something else.
    fn tell_ignored(&mut self, sent: &Sent, Gap { news, lacking, .. }: Gap) {
        let Some(at) = sent.arrival() else { return };
        let step = &self.replay.steps[at];
        self.tell_path(sent.from, news, sent.step);
        let (when, name) = (self.tell_lead_up(at, lacking, 1), self.name(lacking));
        let garbled = step.learned().find(|row| {
            row.version == news.version && (row.origin == news.origin || row.book == news.book)
        });
        let sentence = match garbled {
            Some(stored) => {
                let line = self.blame_line(self.changing_line(step, "books"), ", at");
                format!(
                    "{when}, {name} stores instead that {}{line}.",
                    self.likes(stored)
                )
            }
            None => {
                let member = self.replay.room.members().get(lacking);
                match member.and_then(|member| member.node.books().get(news.origin)) {
                    Some(row) if row.version >= news.version => {
                        format!(
                            "{when}, {name} does not store it, having version {} already.",
                            row.version
                        )
                    }
                    _ => format!("{when}, {name} does not store it."),
                }
            }
        };
        self.sentences.insert((at, AFTER), sentence);
        self.decisive = at;
    }

    /// Tells that a node hears the news and does not pass it on, if nodes pass on such messages at all. Returns whether they do.
    fn tell_kept(&mut self, sent: &Sent, gap: Gap) -> bool {
        let (replay, Some(step)) = (self.replay, sent.arrival()) else {
            return false;
        };
        let is_passed_on = |next: &Sent| {
            let cause = replay
                .message(next.flight.parent)
                .filter(|cause| cause.from != next.flight.to);
            next.kind() == sent.kind() && cause.is_some_and(|cause| cause.kind() == sent.kind())
        };
        let is_spent = sent
            .flight
            .packet
            .rumor()
            .is_some_and(|rumor| rumor.ttl <= 1);
        if !is_spent && !replay.messages.values().any(is_passed_on) {
            return false;
        }
        let mut why = self.because_of_silence(step, gap.lacking);
        if is_spent && why.is_empty() {
            why += ", because its TTL is used up";
        }
        let again = if replay.learned_from(sent).any(|taught| taught == gap.news) {
            ""
        } else {
            " again"
        };
        let (holder, lacking) = (self.name(gap.holder), self.name(gap.lacking));
        let onward = replay
            .sent(&replay.steps[step])
            .filter(|next| next.kind() == sent.kind());
        let onward: Vec<&Sent> = onward.collect();
        let instead = match onward.iter().find(|next| next.flight.to == gap.lacking) {
            Some(changed) => {
                let line = self.blame_line(self.line_of(changed), ", at");
                format!("then {}{line}", self.sending_clause(changed))
            }
            None if onward.is_empty() || !why.is_empty() => {
                format!("{holder} does not pass it on to {lacking}{why}")
            }
            None => {
                let others: Vec<NodeId> = onward.iter().map(|next| next.flight.to).collect();
                let line = self.blame_line(self.line_of(onward[0]), ", at");
                format!(
                    "{holder} passes it on only to {}{line}, not to {lacking}",
                    self.names(&others)
                )
            }
        };
        let sentence = format!("{}{again}, but {instead}.", self.sending_clause(sent));
        self.sentences
            .insert((sent.step, sent.flight.number), sentence);
        self.decisive = step;
        true
    }
}

/// Returns the node that begins an exchange across a gap, and the other.
fn opener_and_partner(gap: Gap, way: Exchange<'_>) -> (NodeId, NodeId) {
    if way.is_pull {
        (gap.lacking, gap.holder)
    } else {
        (gap.holder, gap.lacking)
    }
}
