//! A node's two protocols: how they are started, called and replaced, and what one hears of the other.

use super::{Node, NodeState, Output, ProtocolTimer, Step, Timer};
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::{Context, Dissemination, Membership};

/// A protocol as one node runs it.
#[derive(Clone, Debug)]
pub(super) struct Layer<P> {
    pub(super) protocol: P,
    /// The number by which packets and timers name the protocol.
    pub(super) number: u8,
    /// How often the node had started protocols when this one began. Timers of earlier starts are void.
    start_count: u32,
}

impl Layer<Dissemination> {
    /// Returns the dissemination protocol with this index, in its initial state.
    pub(super) fn dissemination(index: u8, start_count: u32) -> Self {
        Self {
            protocol: Dissemination::new(index),
            number: index,
            start_count,
        }
    }
}

impl Layer<Membership> {
    /// Returns the membership protocol with this index, in its initial state.
    pub(super) fn membership(index: u8, start_count: u32) -> Self {
        Self {
            protocol: Membership::new(index),
            number: Membership::FIRST + index,
            start_count,
        }
    }
}

impl<P> Layer<P> {
    /// Returns the protocol's access to its node for one call.
    #[inline(always)]
    pub(super) fn context<'a>(
        &self,
        state: &'a mut NodeState,
        step: &'a mut Step<'_>,
    ) -> Context<'a> {
        Context::new(
            state,
            self.number,
            self.start_count,
            step.now,
            step.env,
            step.out,
        )
    }

    /// Returns whether the protocol has set this timer since it began.
    pub(super) fn has_set(&self, timer: ProtocolTimer) -> bool {
        timer.protocol == self.number && timer.begun == self.start_count
    }

    /// Returns a timer that the protocol accepts as [its own](Self::has_set).
    fn timer(&self, purpose: u8, about: NodeId, nth: u32) -> ProtocolTimer {
        ProtocolTimer {
            protocol: self.number,
            what: purpose,
            about,
            nth,
            begun: self.start_count,
        }
    }
}

impl Node {
    /// Calls a hook of the dissemination protocol.
    #[inline(always)]
    pub(super) fn call_dissemination(
        &mut self,
        step: &mut Step<'_>,
        hook: impl FnOnce(&mut Dissemination, &mut Context<'_>),
    ) {
        let mut cx = self.dissemination.context(&mut self.state, step);
        hook(&mut self.dissemination.protocol, &mut cx);
    }

    /// Calls a hook of the membership protocol.
    #[inline(always)]
    pub(super) fn call_membership(
        &mut self,
        step: &mut Step<'_>,
        hook: impl FnOnce(&mut Membership, &mut Context<'_>),
    ) {
        let mut cx = self.membership.context(&mut self.state, step);
        hook(&mut self.membership.protocol, &mut cx);
    }

    /// Replaces both protocols with those of the run, not yet started. The protocol for news gets what it has saved to disk.
    pub(super) fn reset_protocols(&mut self, step: &Step<'_>) {
        let (dissemination, membership) = step.env.choice.numbers();
        let start_count = self.state.begin_protocols(step.now);

        self.dissemination = if dissemination == self.dissemination.number {
            Layer {
                protocol: self.dissemination.protocol.saved(),
                number: dissemination,
                start_count,
            }
        } else {
            Layer::dissemination(dissemination, start_count)
        };
        self.membership = Layer::membership(membership, start_count);
    }

    /// Switches to the run's membership protocol. One that stays the same keeps its state and its timers.
    #[inline(never)]
    pub(super) fn change_membership(&mut self, step: &Step<'_>) {
        let (_, membership) = step.env.choice.numbers();
        if !self.runs_membership(membership) {
            let start_count = self.state.begin_protocols(step.now);
            self.membership = Layer::membership(membership, start_count);
        }
    }

    fn runs_membership(&self, index: u8) -> bool {
        self.membership.number == Membership::FIRST + index
    }

    /// Switches to the run's protocols, and keeps everything else but a script's table of books. Dissemination is started by a timer,
    /// which waits while the node is frozen.
    #[inline(never)]
    pub(super) fn change_protocols(&mut self, step: &mut Step<'_>) {
        self.drop_script_books(step);

        let (dissemination, membership) = step.env.choice.numbers();
        let start_count = self.state.begin_protocols(step.now);
        self.dissemination = Layer::dissemination(dissemination, start_count);
        if !self.runs_membership(membership) {
            self.membership = Layer::membership(membership, start_count);
        }

        // Each switch has its own token, which tells its timer from that of an earlier switch.
        self.protocol_token += 1;
        self.is_about_to_start = true;
        step.out.push(Output::Wake {
            after: Span::ZERO,
            timer: Timer::Protocol(self.protocol_token),
        });
    }

    /// Drops a script's table of books, which ends with the script. Reports every row of either table as changed.
    fn drop_script_books(&mut self, step: &mut Step<'_>) {
        let Some(script_books) = self.state.script_books.take() else {
            return;
        };

        for (origin, _) in script_books.iter().chain(self.state.books().iter()) {
            step.out
                .event_report()
                .note_row_change(origin, script_books.get(origin).copied());
        }
    }

    /// Starts the dissemination protocol, when the node starts or after a switch of protocols.
    pub(super) fn start_dissemination(&mut self, step: &mut Step<'_>) {
        self.is_about_to_start = false;
        self.call_dissemination(step, Dissemination::start);
    }

    /// Returns whether the run has switched to a protocol that has not started at this node yet.
    pub(crate) fn is_about_to_start(&self) -> bool {
        self.is_about_to_start
    }

    /// Tells the dissemination protocol which peers the node has lost.
    #[inline(always)]
    pub(super) fn report_lost_peers(&mut self, step: &mut Step<'_>) {
        if self.state.has_lost() {
            self.report_each_lost_peer(step);
        }
    }

    /// Calls the dissemination protocol for each lost peer. It is separate and cold because most inputs lose no peer.
    #[cold]
    fn report_each_lost_peer(&mut self, step: &mut Step<'_>) {
        while let Some(peer) = self.state.next_lost() {
            self.call_dissemination(step, |protocol, cx| protocol.linked(peer, false, cx));
        }
    }

    /// Lets news travel with the packets that the membership protocol has just sent to peers, and in the gossip that it offers.
    #[inline(never)]
    pub(super) fn piggyback(&mut self, step: &mut Step<'_>) {
        for (to, used_bytes) in self.take_carriers(step) {
            let is_peer = self.peers().binary_search(&to).is_ok();
            if is_peer {
                self.call_dissemination(step, |protocol, cx| protocol.ride(to, used_bytes, cx));
            }
        }

        if self.dissemination.protocol.has_news() {
            self.call_membership(step, Membership::on_pending_broadcasts);
        }
    }

    /// Returns the packets that news can ride on, each as its receiver and the bytes already used. First come the packets that the
    /// membership protocol has just sent, then the empty ones that it offers for gossip.
    #[inline(always)]
    fn take_carriers(&mut self, step: &Step<'_>) -> Vec<(NodeId, u32)> {
        let sent = step.out.iter().filter_map(|output| match output {
            Output::Send { to, packet, .. } if packet.kind().protocol == self.membership.number => {
                Some((*to, step.env.directory.wire_bytes(packet)))
            }
            _ => None,
        });
        let mut carriers: Vec<(NodeId, u32)> = sent.collect();

        let offered = self.membership.protocol.take_gossip_targets();
        carriers.extend(offered.into_iter().map(|to| (to, 0)));
        carriers
    }

    /// Returns a timer of its current membership protocol, with its purpose and the node it is about.
    pub(crate) fn membership_timer(&self, purpose: u8, about: NodeId) -> ProtocolTimer {
        self.membership.timer(purpose, about, 0)
    }

    /// Returns a timer of its current dissemination protocol, with its purpose and the node it is about.
    pub(crate) fn dissemination_timer(&self, purpose: u8, about: NodeId) -> ProtocolTimer {
        self.dissemination.timer(purpose, about, 0)
    }

    /// Returns the timer that gives its script a request.
    pub(crate) fn request_timer(&self, value: u32) -> Timer {
        Timer::Own(
            self.dissemination
                .timer(ProtocolTimer::REQUEST, self.id(), value),
        )
    }
}
