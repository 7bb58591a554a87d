//! A node's answer to the question of its script. It is computed on demand, and has no effect on the run.

use std::cell::{Cell, RefCell};

use super::engine::AnswerCall;
use super::{Diagnostic, Script};
use crate::base::time::SimTime;
use crate::protocol::{Answer, Context, Question};

/// The cached answer of a node, its first one, and what its answers have cost.
#[derive(Clone, Debug, Default)]
pub(super) struct AnswerState {
    /// The node's own port, which every answer about the members implies.
    port: u16,
    /// The latest call since the node's last event.
    latest_call: RefCell<Option<AnswerCall>>,
    /// The work of the calls that the run has not counted yet.
    uncounted_work: Cell<u64>,
    /// The answer after `on_start`, if the question is whether all nodes give the same.
    initial: Option<Answer>,
    /// Whether some event has left it with another answer than that.
    has_changed: bool,
}

impl Script {
    pub(in crate::protocol) fn has_question(&self) -> bool {
        self.program.question().is_some()
    }

    /// Returns the node's answer; `None` if the script has no question.
    pub(crate) fn answer(&self, now: SimTime) -> Option<Result<Answer, Diagnostic>> {
        let AnswerState {
            port,
            latest_call,
            uncounted_work,
            ..
        } = &self.answer_state;
        let mut latest_call = latest_call.borrow_mut();
        // An answer holds until the next event; one that has read the clock holds only for its instant.
        if latest_call
            .as_ref()
            .is_none_or(|call| call.clock_read_at.is_some_and(|read_time| read_time != now))
        {
            let call = self.program.call_answer(&self.state, *port, now)?;
            uncounted_work.set(uncounted_work.get() + call.work);
            *latest_call = Some(call);
        }
        latest_call.as_ref().map(|call| call.result.clone())
    }

    /// Returns whether the latest answer has read the clock, so that it can change without an event.
    pub(crate) fn answer_depends_on_time(&self) -> bool {
        self.answer_state
            .latest_call
            .borrow()
            .as_ref()
            .is_some_and(|call| call.clock_read_at.is_some())
    }

    /// Returns the work of its answers since the last call of this function.
    pub(crate) fn take_answer_work(&self) -> u64 {
        self.answer_state.uncounted_work.take()
    }

    /// Returns its answer at the start, if the question is whether all give the same.
    pub(crate) fn initial_answer(&self) -> Option<&Answer> {
        self.answer_state.initial.as_ref()
    }

    /// Returns whether its answer has ever differed from the [initial one](Self::initial_answer).
    pub(crate) fn has_changed_answer(&self) -> bool {
        self.answer_state.has_changed
    }

    /// Prepares the answers of a node that has just started.
    pub(super) fn init_answers(&mut self, cx: &Context<'_>) {
        self.answer_state.port = cx.me.id().port().unwrap_or_default();
        if self.program.question() == Some(Question::Same) {
            self.answer_state.initial = self.answer(cx.now).and_then(Result::ok);
        }
    }

    /// Drops the cached answer after an event, and updates `this.peers` for the next one.
    pub(super) fn prepare_next_answer(&mut self, cx: &Context<'_>) {
        if self.program.question().is_some() {
            self.update_peers(cx);
            self.answer_state.latest_call.take();
        }

        // Polls would miss an answer that changes and changes back between two of them.
        if self.answer_state.initial.is_some() && !self.answer_state.has_changed {
            let answer = self.answer(cx.now).and_then(Result::ok);
            self.answer_state.has_changed = answer != self.answer_state.initial;
        }
    }
}
