//! A newcomer's request to its introducer: whether it has had an answer, and its repeats under the setting `retry-join`.

use super::{Node, Step};
use crate::base::time::{SimTime, Span};
use crate::message::{Kind, NodeId};

impl Node {
    /// Lets both protocols join through an introducer.
    pub(super) fn join(&mut self, introducer: NodeId, step: &mut Step<'_>) {
        self.state.set_introducer(introducer);
        self.await_introducer(step.now);
        self.call_membership(step, |protocol, cx| protocol.join(introducer, cx));
        self.call_dissemination(step, |protocol, cx| protocol.join(introducer, cx));
    }

    /// Begins to wait for the introducer's answer, if the membership protocol has such an answer.
    pub(super) fn await_introducer(&mut self, now: SimTime) {
        let has_introducer = self
            .introducer()
            .is_some_and(|introducer| introducer != self.id());
        self.is_joining = has_introducer && self.membership.protocol.join_answer().is_some();
        self.asked_to_join_at = now;
    }

    /// Ends the wait if a membership packet is the introducer's answer.
    pub(super) fn note_join_answer(&mut self, from: Option<NodeId>, kind: Kind) {
        if from == self.introducer() && Some(kind) == self.membership.protocol.join_answer() {
            self.is_joining = false;
        }
    }

    /// Ends the wait if the user has linked or unlinked the introducer. A repeat would undo the latter.
    pub(super) fn stop_awaiting(&mut self, peer: NodeId) {
        if Some(peer) == self.introducer() {
            self.is_joining = false;
        }
    }

    /// Repeats the request at the beginning of a round, if the settings say so.
    #[cold]
    pub(super) fn repeat_join(&mut self, step: &mut Step<'_>) {
        let settings = step.env.rules;
        // A node's first round can follow its request at once, before any answer could be there.
        let waited = step.now.since(self.asked_to_join_at);
        let has_waited = waited + waited >= settings.gossip().unwrap_or(Span::ZERO);

        if settings.retries_join()
            && has_waited
            && let Some(introducer) = self.awaited_introducer()
        {
            self.call_membership(step, |protocol, cx| protocol.repeat_join(introducer, cx));
        }
    }

    /// Returns the time of its request to join, not counting repeats.
    pub(crate) fn asked_to_join_at(&self) -> SimTime {
        self.asked_to_join_at
    }

    /// Returns the introducer, while the node has had no answer from it.
    pub(crate) fn awaited_introducer(&self) -> Option<NodeId> {
        // The run may have switched to a membership protocol without such answers.
        let is_waiting = self.is_joining && self.membership.protocol.join_answer().is_some();
        self.introducer().filter(|_| is_waiting)
    }
}
