//! A participant as a state machine: it receives [`Input`]s and returns [`Output`]s.
//!
//! A node consists of the state that all nodes have ([`NodeState`]: a favourite book, a table of other nodes'
//! favourites, peers, the messages it has seen) and of two [protocols](crate::protocol): one spreads
//! news, the other one manages membership. The node itself schedules their rounds and picks its
//! favourites. It knows neither the network nor the clock: time comes with every input, and outputs are
//! carried out by the caller. No input is an error; a [`Report`] says what the node made of it.

use std::ops::Deref;

use crate::base::names::SHELF;
use crate::base::quantile::exponential;
use crate::base::rng::{Purpose, Stream};
use crate::base::time::{SimTime, Span};
use crate::message::{BookId, Kind, NodeId, Packet};
use crate::protocol::{Arrival, Context, Dissemination, Membership, Memory, Outbox};
use crate::settings::Rounds;

pub use crate::protocol::{
    Books, CACHE_MAX, Forwarding, KnownBook, NodeEnv, NodeState, Output, PEERS_MAX, ProtocolTimer,
    Report, SeenCache, Source, Timer, Verdict, identity,
};

pub use crate::compat::renamed::node::*;

mod idle;

/// An input of a node.
#[derive(Clone, Debug)]
pub enum Input<'a> {
    /// It has started, for the first time or again.
    Start,
    /// A packet arrived.
    Receive {
        /// The sender; `None` if a person injected it.
        from: Option<NodeId>,
        /// The number of this copy of the message in the run.
        copy: u64,
        /// The number of links that the news has crossed since its origin.
        hops: u32,
        /// Its content.
        packet: &'a Packet,
    },
    /// A timer went off.
    Timer(Timer),
    /// A person chose its favourite book.
    Pick(BookId),
    /// A person told it to join the room through that introducer.
    Join(NodeId),
    /// A person made that node its peer.
    Link(NodeId),
    /// A person removed that peer.
    Unlink(NodeId),
    /// The period or the kind of rounds has changed.
    GossipChanged,
    /// The period of picking a new favourite has changed.
    RepickChanged,
    /// Its clock was set ahead by that much.
    ClockAhead(Span),
    /// The run has changed its protocols.
    ProtocolChanged,
}

/// The context of a node's dissemination protocol. A macro because a function could not borrow the
/// protocol and the node's state side by side.
macro_rules! dissemination_context {
    ($self:ident, $now:expr, $around:expr, $out:expr) => {
        Context::new(
            &mut $self.me,
            ($self.runs.0, $self.begun.0),
            $now,
            $around,
            $out,
        )
    };
}

/// The context of its membership protocol.
macro_rules! membership_context {
    ($self:ident, $now:expr, $around:expr, $out:expr) => {
        Context::new(
            &mut $self.me,
            (Membership::FIRST + $self.runs.1, $self.begun.1),
            $now,
            $around,
            $out,
        )
    };
}

/// A node. The fields that every message touches come first, side by side.
#[derive(Clone, Debug)]
#[repr(C)]
pub struct Node {
    dissemination: Dissemination,
    /// The numbers of its two protocols.
    runs: (u8, u8),
    is_about_to_start: bool,
    /// Their start counts, which void timers of earlier starts.
    begun: (u32, u32),
    gossip_token: u32,
    membership: Membership,
    me: NodeState,
    repick_token: u32,
    protocol_token: u32,
    /// Survives restarts.
    repicks_drawn: u64,
}

/// Gives read access to the state that all nodes have.
impl Deref for Node {
    type Target = NodeState;

    #[inline]
    fn deref(&self) -> &NodeState {
        &self.me
    }
}

impl Node {
    /// Returns a node that has not started, with its first favourite as version 1. It has the exercise's
    /// protocols until it is [started](Input::Start).
    #[must_use]
    pub fn new(id: NodeId, favourite: BookId) -> Self {
        Self {
            me: NodeState::new(id, favourite),
            dissemination: Dissemination::new(0),
            membership: Membership::new(0),
            runs: (0, 0),
            begun: (0, 0),
            gossip_token: 0,
            repick_token: 0,
            protocol_token: 0,
            is_about_to_start: false,
            repicks_drawn: 0,
        }
    }

    /// Returns whether the run has switched to a protocol that has not started at this node yet.
    pub(crate) fn is_about_to_start(&self) -> bool {
        self.is_about_to_start
    }

    /// Returns a timer of its current membership protocol, with its purpose and the node it is about.
    #[must_use]
    pub fn membership_timer(&self, what: u8, about: NodeId) -> ProtocolTimer {
        ProtocolTimer {
            protocol: Membership::FIRST + self.runs.1,
            what,
            about,
            nth: 0,
            begun: self.begun.1,
        }
    }

    /// Returns the timer that gives its script a request.
    pub(crate) fn request_timer(&self, value: u32) -> Timer {
        Timer::Own(ProtocolTimer {
            protocol: self.runs.0,
            what: ProtocolTimer::REQUEST,
            about: self.id(),
            nth: value,
            begun: self.begun.0,
        })
    }

    /// Returns the table of other nodes' favourites. If it runs a script, this is the script's `this.books`.
    #[must_use]
    #[inline]
    pub fn books(&self) -> &Books {
        self.me.believed.as_deref().unwrap_or(self.me.books())
    }

    /// Returns the record of an origin in that [table](Self::books). The origin may be the node itself.
    #[must_use]
    pub fn row(&self, origin: NodeId) -> Option<KnownBook> {
        if origin == self.id() {
            self.me.row(origin)
        } else {
            self.books().get(origin).copied()
        }
    }

    /// Returns the version in that [record](Self::row).
    #[must_use]
    pub fn known_version(&self, origin: NodeId) -> Option<u64> {
        self.row(origin).map(|row| row.version)
    }

    /// Returns its dissemination protocol.
    #[must_use]
    pub fn dissemination(&self) -> &Dissemination {
        &self.dissemination
    }

    /// Returns its membership protocol.
    #[must_use]
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Makes it a new incarnation, before [`Input::Start`]: its protocols start anew, and part of its
    /// [state](NodeState) is forgotten.
    pub fn reincarnate(&mut self, memory: Memory) {
        self.me.reincarnate(memory);
    }

    /// Handles `input` and appends the node's outputs to `out`, in order.
    pub fn handle(
        &mut self,
        now: SimTime,
        input: Input<'_>,
        around: NodeEnv<'_>,
        out: &mut Vec<Output>,
    ) {
        let mut outbox = Outbox::default();
        self.act(now, input, around, &mut outbox);
        out.append(outbox.spell_out());
    }

    /// Like [`handle`](Self::handle), with an empty outbox.
    #[inline(always)]
    pub(crate) fn act(
        &mut self,
        now: SimTime,
        input: Input<'_>,
        around: NodeEnv<'_>,
        out: &mut Outbox,
    ) {
        let around = &around;
        match input {
            Input::Start => {
                self.is_about_to_start = false;
                let begun = self.me.begin_protocols(now);
                self.begun = (begun, begun);
                self.runs = around.choice.numbers();
                self.dissemination = Dissemination::new(self.runs.0);
                self.membership = Membership::new(self.runs.1);
                self.start_gossip(now, around, out);
                self.start_repick(around, out);
                self.membership
                    .start(&mut membership_context!(self, now, around, out));
                self.dissemination
                    .start(&mut dissemination_context!(self, now, around, out));
            }
            Input::Receive {
                from,
                copy,
                hops,
                packet,
            } => {
                let arrival = Arrival {
                    from,
                    copy,
                    hops,
                    is_rumor: packet.rumor().is_some(),
                };
                self.receive(now, arrival, packet, around, out);
            }
            Input::Timer(Timer::Gossip(token)) => {
                if token == self.gossip_token {
                    self.me.begin_round();
                    self.membership
                        .round(&mut membership_context!(self, now, around, out));
                    self.drop_lost_peers(now, around, out);
                    self.dissemination
                        .round(&mut dissemination_context!(self, now, around, out));
                    self.rearm_gossip(now, around, out);
                }
            }
            Input::Timer(Timer::Repick(token)) => {
                if token == self.repick_token {
                    let book = self.another_book(around);
                    self.pick(book, now, around, out);
                    self.rearm_repick(around, out);
                }
            }
            Input::Timer(Timer::Protocol(token)) => {
                if token == self.protocol_token {
                    self.is_about_to_start = false;
                    self.dissemination
                        .start(&mut dissemination_context!(self, now, around, out));
                }
            }
            Input::Timer(Timer::Own(timer)) => {
                if timer.protocol == self.runs.0 && timer.begun == self.begun.0 {
                    let cx = &mut dissemination_context!(self, now, around, out);
                    self.dissemination.wake(timer, cx);
                } else if timer.protocol == Membership::FIRST + self.runs.1
                    && timer.begun == self.begun.1
                {
                    let cx = &mut membership_context!(self, now, around, out);
                    self.membership.wake(timer, cx);
                }
            }
            Input::Pick(book) => self.pick(book, now, around, out),
            Input::Join(introducer) => {
                self.me.has_joined_through(introducer);
                let cx = &mut membership_context!(self, now, around, out);
                self.membership.join(introducer, cx);
                let cx = &mut dissemination_context!(self, now, around, out);
                self.dissemination.join(introducer, cx);
            }
            Input::Link(peer) => {
                if self.me.add_peer(peer) {
                    out.push(Output::Report(Report::Linked(peer)));
                }
                let cx = &mut membership_context!(self, now, around, out);
                self.membership.linked(peer, true, cx);
                let cx = &mut dissemination_context!(self, now, around, out);
                self.dissemination.linked(peer, true, cx);
            }
            Input::Unlink(peer) => {
                if self.me.remove_peer(peer) {
                    out.push(Output::Report(Report::Unlinked(peer)));
                }
                let cx = &mut membership_context!(self, now, around, out);
                self.membership.linked(peer, false, cx);
            }
            Input::GossipChanged => self.start_gossip(now, around, out),
            Input::RepickChanged => self.start_repick(around, out),
            Input::ClockAhead(by) => {
                self.me.put_clock_ahead(by);
                let mut cx = membership_context!(self, now, around, out);
                self.membership.clock_ahead(by, &mut cx);
                let mut cx = dissemination_context!(self, now, around, out);
                self.dissemination.clock_ahead(by, &mut cx);
            }
            Input::ProtocolChanged => self.change_protocols(now, around, out),
        }
        self.drop_lost_peers(now, around, out);
        if around.choice.about().rides_along {
            self.piggyback(now, around, out);
        }
    }

    /// Tells the dissemination protocol which peers the node has lost.
    #[inline(always)]
    fn drop_lost_peers(&mut self, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        if self.me.has_lost() {
            self.report_lost_peers(now, around, out);
        }
    }

    #[cold]
    fn report_lost_peers(&mut self, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        while let Some(peer) = self.me.next_lost() {
            let cx = &mut dissemination_context!(self, now, around, out);
            self.dissemination.linked(peer, false, cx);
        }
    }

    /// Lets news travel with the packets that the membership protocol has just sent to peers.
    #[inline(never)]
    fn piggyback(&mut self, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        let membership = Membership::FIRST + self.runs.1;
        let sent = out.iter().filter_map(|output| match output {
            Output::Send { to, packet, .. } if packet.kind().protocol == membership => {
                Some((*to, around.directory.wire_bytes(packet)))
            }
            _ => None,
        });
        let sent: Vec<(NodeId, u32)> = sent.collect();
        for (to, used) in sent {
            if self.me.peers().binary_search(&to).is_ok() {
                let mut cx = dissemination_context!(self, now, around, out);
                self.dissemination.ride(to, used, &mut cx);
            }
        }
    }

    #[inline(always)]
    fn receive(
        &mut self,
        now: SimTime,
        arrival: Arrival,
        packet: &Packet,
        around: &NodeEnv<'_>,
        out: &mut Outbox,
    ) {
        let kind = packet.kind();
        let from = arrival.from;
        let is_accounted_for = if kind == Kind::RUMOR || kind.protocol == self.runs.0 {
            let mut cx = dissemination_context!(self, now, around, out);
            cx.arrival = Some(arrival);
            self.dissemination.receive(from, packet, &mut cx);
            cx.is_accounted_for
        } else if kind.protocol == Membership::FIRST + self.runs.1 {
            let mut cx = membership_context!(self, now, around, out);
            cx.arrival = Some(arrival);
            self.membership.receive(from, packet, &mut cx);
            cx.is_accounted_for
        } else {
            return out.push(Output::Report(Report::Unread));
        };
        if !is_accounted_for {
            out.push(Output::Report(Report::Read));
        }
    }

    /// Switches protocols and keeps everything else. They are started by a timer, which waits while the
    /// node is frozen.
    #[inline(never)]
    fn change_protocols(&mut self, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        if let Some(believed) = self.me.believed.take() {
            for (origin, _) in believed.iter().chain(self.me.books().iter()) {
                out.event_report()
                    .note_row_change(origin, believed.get(origin).copied());
            }
        }
        let (dissemination, membership) = around.choice.numbers();
        self.dissemination = Dissemination::new(dissemination);
        let is_other = membership != self.runs.1;
        if is_other {
            self.membership = Membership::new(membership);
        }
        self.runs = (dissemination, membership);
        self.begun.0 = self.me.begin_protocols(now);
        if is_other {
            self.begun.1 = self.begun.0;
        }
        self.protocol_token += 1;
        self.is_about_to_start = true;
        out.push(Output::Wake {
            after: Span::ZERO,
            timer: Timer::Protocol(self.protocol_token),
        });
    }

    /// Returns a random offset in a period, drawn anew for each `n`.
    fn place_in(&self, period: Span, n: u64, around: &NodeEnv<'_>) -> Span {
        let draw = self.phases(around).draw(n);
        let bound = u32::try_from(period.as_micros()).unwrap_or(u32::MAX);
        Span::from_micros(u64::from(draw.below(bound)))
    }

    fn phases(&self, around: &NodeEnv<'_>) -> Stream {
        let who = u64::from(self.id().0) | u64::from(self.incarnation()) << 32;
        Stream::new(around.seed, Purpose::Phase, who)
    }

    /// Restarts the gossip timer at the node's own offset in the period.
    #[inline(never)]
    fn start_gossip(&mut self, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        self.gossip_token += 1;
        let Some(period) = around.rules.gossip() else {
            return;
        };
        if around.rules.rounds() != Rounds::Staggered {
            return self.rearm_gossip(now, around, out);
        }
        out.push(Output::Wake {
            after: self.place_in(period, u64::from(self.gossip_token) * 2, around),
            timer: Timer::Gossip(self.gossip_token),
        });
    }

    #[inline(always)]
    fn rearm_gossip(&self, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        let Some(period) = around.rules.gossip() else {
            return;
        };
        let timer = Timer::Gossip(self.gossip_token);
        out.push(match around.rules.rounds() {
            Rounds::Staggered => Output::Wake {
                after: period,
                timer,
            },
            Rounds::Synchronous => Output::Ring {
                after: around.rules.until_next_round(now).unwrap_or(period),
                timer,
            },
            Rounds::Poisson => {
                let draw = Stream::new(around.seed, Purpose::Round, u64::from(self.id().0));
                let draw = draw.draw(self.rounds() << 20 | u64::from(self.gossip_token));
                let micros = u128::from(period.as_micros()) * u128::from(exponential(draw));
                Output::Wake {
                    after: Span::from_micros(u64::try_from(micros >> 32).unwrap_or(u64::MAX)),
                    timer,
                }
            }
        });
    }

    /// Restarts the repick timer at the node's own offset in the second period, so that others hear of
    /// the first favourite before it changes.
    #[inline(never)]
    fn start_repick(&mut self, around: &NodeEnv<'_>, out: &mut Outbox) {
        self.repick_token += 1;
        if let Some(period) = around.rules.repick() {
            let place = self.place_in(period, u64::from(self.repick_token) * 2 + 1, around);
            out.push(Output::Wake {
                after: period + place,
                timer: Timer::Repick(self.repick_token),
            });
        }
    }

    fn rearm_repick(&self, around: &NodeEnv<'_>, out: &mut Outbox) {
        if let Some(after) = around.rules.repick() {
            let timer = Timer::Repick(self.repick_token);
            out.push(Output::Wake { after, timer });
        }
    }

    /// Draws a different book from the shelf.
    #[inline(never)]
    fn another_book(&mut self, around: &NodeEnv<'_>) -> BookId {
        let shelf = u32::try_from(SHELF.len()).unwrap_or(u32::MAX);
        let stream = Stream::new(around.seed, Purpose::Repick, u64::from(self.id().0));
        let draw = stream.draw(self.repicks_drawn);
        self.repicks_drawn += 1;
        let favourite = self.favourite().0;
        if favourite < shelf {
            // One book fewer to choose from, and those from the current favourite on move up by one:
            // never the same book again.
            let choice = draw.below(shelf - 1);
            BookId(choice + u32::from(choice >= favourite))
        } else {
            BookId(draw.below(shelf))
        }
    }

    #[inline(never)]
    fn pick(&mut self, book: BookId, now: SimTime, around: &NodeEnv<'_>, out: &mut Outbox) {
        self.me.pick(around.rules.round_began(now), now, book);
        let at = out.len();
        let picked = |version| Output::Report(Report::Picked { book, version });
        out.push(picked(self.version()));
        self.membership
            .news(&mut membership_context!(self, now, around, out));
        self.dissemination
            .news(&mut dissemination_context!(self, now, around, out));
        // A protocol may have given it another version, like the time.
        out.replace(at, picked(self.version()));
    }
}

#[cfg(test)]
mod tests;
