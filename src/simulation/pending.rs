//! Long commands, performed in steps: creating thousands of nodes, or injecting a message at every node.
//!
//! A command is checked and recorded when it is given. Its steps are then performed one by one, as time allows. Nothing
//! else happens to the run in between: the remaining steps are completed before time passes or another command begins.
//! The result therefore does not depend on how the work is sliced.

use std::rc::Rc;

use super::work::NODE_COST;
use super::{Cause, STEPS_PER_HEADROOM, Simulation};
use crate::base::heap::keep_heap_headroom;
use crate::base::rng::{Purpose, Stream};
use crate::command::Command;
use crate::message::{Kind, Message, NodeId, Packet};
use crate::node::Input;

/// The reason why a command was refused: one sentence, without a full stop.
pub(super) type Refusal = String;

/// The change that a checked command makes. It cannot fail, and returns the steps that are still to be done.
pub(super) type Effect = Box<dyn FnOnce(&mut Simulation) -> Steps>;

/// The result of checking a command.
pub(super) type Checked = Result<Effect, Refusal>;

/// Accepts a command whose change is made in one step.
pub(super) fn effect(change: impl FnOnce(&mut Simulation) + 'static) -> Checked {
    Ok(Box::new(|run| {
        change(run);
        Steps::None
    }))
}

/// A command whose steps are not all done.
#[derive(Clone, Debug)]
pub(super) struct PendingCommand {
    command: Command,
    /// The length of the journal when it was given.
    entries: u64,
    steps: Rc<Steps>,
    /// The number of steps done.
    done: usize,
}

/// The steps of a command.
#[derive(Debug)]
pub(super) enum Steps {
    /// No steps are left.
    None,
    /// Creates nodes, links them by index, starts them, and lets the first join through one of `introducers`.
    Create {
        created: Vec<NodeId>,
        links: Vec<(u32, u32)>,
        introducers: Vec<NodeId>,
        /// The introducer of every new node, if there is one.
        introducer: Option<NodeId>,
    },
    /// Injects a message at each node.
    Inject { to: Vec<NodeId>, message: Message },
}

impl Steps {
    fn count(&self) -> usize {
        match self {
            Self::None => 0,
            Self::Create { created, links, .. } => 2 * created.len() + links.len() + 1,
            Self::Inject { to, .. } => to.len(),
        }
    }

    /// Returns the number of affected nodes, and the number of final steps that come after coverage is recomputed.
    fn counted_after(&self) -> (usize, usize) {
        match self {
            Self::None => (0, 0),
            Self::Create { created, .. } => (created.len(), 1),
            Self::Inject { to, .. } => (to.len(), 0),
        }
    }
}

impl Simulation {
    /// Starts a command and records it. A long command stays pending: its steps are performed by
    /// [`advance_command`](Self::advance_command), or before anything else happens to the run.
    ///
    /// # Errors
    /// The same as [`apply`](Self::apply).
    pub fn begin(&mut self, command: &Command) -> Result<(), String> {
        self.finish_command();
        self.check_recordable()?;
        let entries = self.journal.length();
        let cost = self.cost(command);
        let steps = self.perform_below_schedules(command)?;
        self.work += cost;
        self.is_recounting = self.are_many(steps.counted_after().0);
        let pending = PendingCommand {
            command: command.clone(),
            entries,
            steps: Rc::new(steps),
            done: 0,
        };
        if pending.steps.count() == 0 {
            self.conclude_command(&pending);
        } else {
            self.pending = Some(Box::new(pending));
        }
        Ok(())
    }

    /// Returns whether a command is pending. The run is then in an intermediate state.
    #[must_use]
    pub fn is_amid_command(&self) -> bool {
        self.pending.is_some()
    }

    /// Continues the pending command, if there is one, until [`work`](Self::work) reaches `enough`. Returns whether no
    /// command is pending any more.
    #[inline]
    pub fn advance_command(&mut self, enough: u64) -> bool {
        let pending = self.pending.take();
        pending.is_none_or(|pending| self.resume_command(pending, enough))
    }

    #[inline(never)]
    fn resume_command(&mut self, mut pending: Box<PendingCommand>, enough: u64) -> bool {
        let steps = Rc::clone(&pending.steps);
        if !self.perform_steps(&steps, &mut pending.done, enough) {
            self.pending = Some(pending);
            return false;
        }
        self.conclude_command(&pending);
        true
    }

    /// Performs the remaining steps. Returns whether all are done.
    fn perform_steps(&mut self, steps: &Steps, done: &mut usize, enough: u64) -> bool {
        let count = steps.count();
        let (_, uncounted) = steps.counted_after();
        while *done < count {
            if self.work >= enough {
                return false;
            }
            if *done + uncounted == count {
                self.recount_if_due();
            }
            if count as u64 > STEPS_PER_HEADROOM
                && (*done as u64).is_multiple_of(STEPS_PER_HEADROOM)
            {
                keep_heap_headroom();
            }
            self.perform_step(steps, *done);
            *done += 1;
        }
        self.recount_if_due();
        true
    }

    pub(super) fn recount_if_due(&mut self) {
        if std::mem::take(&mut self.is_recounting) {
            self.recount_all();
        }
    }

    /// Performs all steps of a command at once.
    pub(super) fn perform_all(&mut self, steps: &Steps) {
        self.is_recounting = self.are_many(steps.counted_after().0);
        self.perform_steps(steps, &mut 0, u64::MAX);
    }

    /// Completes the pending command.
    #[inline]
    pub(super) fn finish_command(&mut self) {
        self.advance_command(u64::MAX);
    }

    fn conclude_command(&mut self, done: &PendingCommand) {
        if self.journal.length() == done.entries {
            self.log_command(&done.command);
        }
        self.settle_coverage();
    }

    fn perform_step(&mut self, steps: &Steps, nth: usize) {
        match steps {
            Steps::None => {}
            Steps::Create {
                created,
                links,
                introducers,
                introducer,
            } => {
                self.perform_creation_step(created, links, introducers, nth);
                let up = nth.checked_sub(created.len() + links.len());
                let started = up.and_then(|nth| created.get(nth));
                if let (Some(&id), Some(introducer)) = (started, *introducer) {
                    self.input(id, Input::Join(introducer), Cause::Other);
                }
            }
            Steps::Inject { to, message } => self.inject(to[nth], *message),
        }
    }

    fn perform_creation_step(
        &mut self,
        created: &[NodeId],
        links: &[(u32, u32)],
        introducers: &[NodeId],
        nth: usize,
    ) {
        let as_linked = created.len();
        let as_up = created.len() + links.len();
        if nth < as_linked {
            self.work += NODE_COST;
            let id = created[nth];
            self.draw_name(id);
            let book = self.draw_favourite(id);
            return self.create(id, book);
        }
        if nth < as_up {
            let (a, b) = links[nth - as_linked];
            let a = created[a as usize];
            let b = created[b as usize];
            self.input(a, Input::Link(b), Cause::Other);
            return self.input(b, Input::Link(a), Cause::Other);
        }
        if let Some(&id) = created.get(nth - as_up) {
            return self.input(id, Input::Start, Cause::Other);
        }
        if let (Some(&first), false) = (created.first(), introducers.is_empty()) {
            let bound = u32::try_from(introducers.len()).unwrap_or(u32::MAX);
            let stream = Stream::new(self.seed, Purpose::Topology, u64::from(first.0));
            let introducer = introducers[stream.draw(u64::MAX).below(bound) as usize];
            self.input(first, Input::Join(introducer), Cause::Other);
        }
    }

    fn inject(&mut self, id: NodeId, message: Message) {
        let packet = Packet::Rumor(Kind::RUMOR, message);
        let bytes = self.directory.wire_bytes(&packet);
        let event = self.network.inject(id, packet, bytes);
        self.process(&event);
    }
}
