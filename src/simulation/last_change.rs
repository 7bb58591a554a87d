//! The last change that the nodes have to agree on, and the messages that they have sent until they did.
//!
//! In a room that agrees, a change is anything that ends the agreement. In any other it is a new favourite, a request, or a command
//! that [starts afresh](Command::starts_afresh).

use super::Simulation;
use crate::base::time::{SimTime, Span};
use crate::command::Command;

/// An instant, and the number of messages that were sent before it.
#[derive(Clone, Copy, Debug, Default)]
struct Reading {
    at: SimTime,
    sent: u64,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LastChange {
    /// The latest command, favourite or request. It becomes the change if the agreement ends.
    candidate: Reading,
    change: Reading,
    /// The number of messages that had been sent when all agreed; `None` while they do not.
    sent_at_agreement: Option<u64>,
}

/// The time and the messages from the last change until all agreed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Effort {
    pub time: Span,
    pub messages: u64,
}

impl Command {
    /// Returns whether it creates or restarts nodes.
    pub(crate) fn adds_nodes(&self) -> bool {
        matches!(
            self,
            Self::New { .. } | Self::NewMany { .. } | Self::Restart { .. }
        )
    }

    /// Returns whether it gives a room that does not agree a new start: with more nodes, an open way or another protocol.
    pub(crate) fn starts_afresh(&self) -> bool {
        let opens_way = matches!(
            self,
            Self::Heal(_) | Self::Thaw(_) | Self::Release(_) | Self::Link(..) | Self::Join { .. }
        );

        self.adds_nodes() || opens_way || matches!(self, Self::Protocol(_) | Self::Script { .. })
    }
}

impl Simulation {
    /// Returns the time of the last change.
    pub(crate) fn changed_at(&self) -> SimTime {
        self.last_change.change.at
    }

    /// Returns what agreement has taken since the last change; `None` unless all agree.
    pub(crate) fn effort(&self) -> Option<Effort> {
        let LastChange {
            change,
            sent_at_agreement,
            ..
        } = self.last_change;

        // A script's answers may have become right since the latest poll.
        let sent = sent_at_agreement.unwrap_or_else(|| self.network.tally().sent);
        Some(Effort {
            time: self.agreed_at()?.max(change.at).since(change.at),
            messages: sent - change.sent,
        })
    }

    /// Notes a command, a favourite or a request, before it causes any message.
    pub(super) fn note_possible_change(&mut self, starts_afresh: bool) {
        let at = self.now();
        let sent = self.network.tally().sent;
        let last = &mut self.last_change;
        if last.candidate.at != at {
            last.candidate = Reading { at, sent };
        }

        if starts_afresh && last.sent_at_agreement.is_none() {
            last.change = last.candidate;
        }
    }

    /// Notes whether all nodes agree now.
    #[cold]
    pub(super) fn note_agreement(&mut self, is_agreed: bool) {
        let last = &mut self.last_change;
        if is_agreed {
            last.sent_at_agreement
                .get_or_insert(self.network.tally().sent);
        } else if last.sent_at_agreement.take().is_some() {
            last.change = last.candidate;
        }
    }

    /// Notes it if the nodes have just begun or ceased to know all favourites.
    #[inline(always)]
    pub(super) fn settle_coverage(&mut self) {
        let is_complete = self.coverage.is_complete();
        if is_complete == self.coverage.converged_at().is_some() {
            return;
        }

        self.coverage.settle(self.now());
        if self.script_question().is_none() {
            self.note_agreement(is_complete);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::test_support::{at, logged, played};

    const RING: &str = "set gossip 1s\nset peers 0\nset topology ring\nnew 5\nrun 10s";

    #[test]
    fn time_and_messages_count_from_the_last_change_until_all_agree() {
        for (lines, changed_ms) in [
            ("", 0),
            ("kill 8002", 0),
            ("isolate 8002; run 5s; heal", 0),
            ("book 8001 Kim", 10_000),
            ("book 8001 Kim; run 50ms; set ttl 7", 10_000),
            ("book 8001 Kim; run 50ms; book 8002 Emma", 10_050),
            ("book 8001 Kim; run 5s; kill 8003", 10_000),
            ("isolate 8002; book 8001 Kim; run 30s; heal", 40_000),
            ("kill 8002; run 5s; restart 8002 blank", 15_000),
        ] {
            let run = played(&format!("{RING}\n{lines}\nrun 20s"));
            let changed_at = at(changed_ms);
            let agreed_at = run.agreed_at().expect(lines);
            let effort = run.effort().expect(lines);

            assert_eq!(
                (run.changed_at(), effort.time),
                (changed_at, agreed_at.since(changed_at)),
                "{lines}"
            );

            // Agreement may come amid an instant.
            let all = logged(&run, changed_at..=agreed_at);
            let last = logged(&run, agreed_at..=agreed_at);
            assert!(
                (all - last..=all).contains(&effort.messages),
                "{lines}: {effort:?}, {all}"
            );
        }
    }

    #[test]
    fn a_script_with_a_question_counts_from_its_last_request() {
        let code = include_str!("../../tests/protocols/counter/counts.rhai");
        let run = played(&format!(
            "script mine\n```\n{code}```\n{RING}\nrequest 8001\nrun 20s\nbook 8002 Kim\nrun 5s"
        ));
        let effort = run.effort().expect("all have the sum");

        assert_eq!(run.changed_at(), at(10_000));
        assert_eq!(
            effort.messages,
            logged(&run, at(10_000)..=at(10_000) + effort.time)
        );
    }
}
