//! A node: one person at the water cooler, as a state machine.
//!
//! A [`Node`] takes an [`Input`] and returns [`Output`]s. It knows neither the network nor the clock: the time comes with each input, and
//! the [simulation](crate::simulation) carries out the outputs. No input is an error; a [`Report`] says what the node made of it.
//!
//! Every node has a favourite book, a table of other nodes' favourites, peers, and the messages it has seen: its [`NodeState`]. Two
//! [protocols](crate::protocol) work on that state. *Membership* decides who the peers are, and *dissemination* what to tell them.
//!
//! # The way of one message
//!
//! 1. Ada gets [`Input::Pick`]. She raises her version, and tells her protocols that there is news.
//! 2. Her dissemination protocol chooses peers, and adds an [`Output::Send`] for each. Some protocols do that at once. Flooding waits
//!    for her next round, which begins with an [`Input::Timer`].
//! 3. `simulation/events.rs` gives these to the [network](crate::network), which carries one copy to Grace. She gets [`Input::Receive`].
//! 4. Grace hands the packet to the protocol that it belongs to. Flooding, for example, ignores a uuid that it has seen. Otherwise it
//!    updates her table and, while the TTL lasts, passes the message on.
//!
//! The [message](crate::message) is in `src/message.rs`. Flooding is in `src/protocol/flooding.rs`, and as a short script in
//! `protocols/flooding.rhai`. Grace's card is drawn by `src/components/cards/card.rs`, and her table by `card/table.rs` beside it.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `layers` | starts, calls and replaces the two protocols |
//! | `joining` | waits for the introducer's answer, and asks again |
//! | `timers` | schedules rounds and new favourites |
//! | `idle` | recognises inputs that change nothing, so that large runs can skip them |

use std::ops::Deref;

use crate::base::time::{SimTime, Span};
use crate::message::{BookId, Kind, NodeId, Packet};
use crate::protocol::{Arrival, Dissemination, Membership, Memory, Outbox};

pub(crate) use crate::protocol::{
    Books, Forwarding, KnownBook, NodeEnv, NodeState, Output, PEERS_MAX, ProtocolTimer, Report,
    Source, Timer, Verdict, identity,
};

use layers::Layer;

mod idle;
mod joining;
mod layers;
mod timers;

/// One participant: its state, its two protocols and its timers.
///
/// A timer cannot be cancelled. It carries a token instead, and the node ignores it unless that is still the current one.
#[derive(Clone, Debug)]
#[repr(C)] // Keeps the fields that every message reads side by side.
pub(crate) struct Node {
    /// The protocol that spreads news.
    dissemination: Layer<Dissemination>,
    /// The protocol that finds and drops peers.
    membership: Layer<Membership>,
    /// The token of the timer for the next round.
    gossip_token: u32,
    /// Whether the run has switched to a protocol that has not started here yet.
    is_about_to_start: bool,
    /// Whether its request to join has had no answer yet.
    is_joining: bool,
    /// What the node knows, whichever protocols it runs.
    state: NodeState,
    /// The token of the timer that starts a protocol after a switch.
    protocol_token: u32,
    /// The token of the timer for the next favourite.
    repick_token: u32,
    /// The number of favourites that it has picked at random, in all its incarnations.
    repicks_drawn: u64,
    /// The time of its request to join, not counting repeats.
    asked_to_join_at: SimTime,
}

/// An input of a node.
#[derive(Clone, Debug)]
pub(crate) enum Input<'a> {
    /// It has started, for the first time or again.
    Start,
    /// A packet arrived.
    Receive {
        /// The sender; `None` if the user injected it.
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
    /// The user chose its favourite book.
    Pick(BookId),
    /// The user told it to join the room through that introducer.
    Join(NodeId),
    /// The user made that node its peer.
    Link(NodeId),
    /// The user removed that peer.
    Unlink(NodeId),
    /// The period or the kind of rounds has changed.
    GossipChanged,
    /// The period of picking a new favourite has changed.
    RepickChanged,
    /// Its clock was set ahead by that much.
    ClockAhead(Span),
    /// The run has changed its protocol for news, and perhaps its membership protocol.
    ProtocolChanged,
    /// The run has kept its protocol for news, and has chosen a membership protocol.
    MembershipChanged,
    /// It has one round now. Its timer for rounds stays as it is.
    Round,
}

/// What a node works with while it handles one input.
struct Step<'a> {
    now: SimTime,
    /// The seed, the settings and the names of the run.
    env: &'a NodeEnv<'a>,
    out: &'a mut Outbox,
}

impl Node {
    /// Returns a node that has not started, with its first favourite as version 1. It gets the run's protocols when it is
    /// [started](Input::Start).
    #[must_use]
    pub(crate) fn new(id: NodeId, favourite: BookId) -> Self {
        Self {
            dissemination: Layer::dissemination(0, 0),
            membership: Layer::membership(0, 0),
            gossip_token: 0,
            is_about_to_start: false,
            is_joining: false,
            state: NodeState::new(id, favourite),
            protocol_token: 0,
            repick_token: 0,
            repicks_drawn: 0,
            asked_to_join_at: SimTime::ZERO,
        }
    }

    /// Handles `input` and appends the node's outputs to `out`, in order.
    pub(crate) fn handle(
        &mut self,
        now: SimTime,
        input: Input<'_>,
        env: NodeEnv<'_>,
        out: &mut Vec<Output>,
    ) {
        let mut outbox = Outbox::default();
        self.act(now, input, env, &mut outbox);
        out.append(outbox.expand_multicast());
    }

    /// Does the work of [`handle`](Self::handle). The simulation calls it directly, with an empty outbox that it reuses.
    #[inline(always)]
    pub(crate) fn act(
        &mut self,
        now: SimTime,
        input: Input<'_>,
        env: NodeEnv<'_>,
        out: &mut Outbox,
    ) {
        let env = &env;
        let step = &mut Step { now, env, out };

        match input {
            Input::Start => self.start(step),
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
                self.receive(packet, arrival, step);
            }
            Input::Timer(timer) => self.wake(timer, step),
            Input::Round => self.round(step),
            Input::Pick(book) => self.pick(book, step),
            Input::Join(introducer) => self.join(introducer, step),
            Input::Link(peer) => self.link(peer, step),
            Input::Unlink(peer) => self.unlink(peer, step),
            Input::GossipChanged => self.schedule_first_round(step),
            Input::RepickChanged => self.schedule_first_repick(step),
            Input::ClockAhead(by) => self.set_clock_ahead(by, step),
            Input::ProtocolChanged => self.change_protocols(step),
            Input::MembershipChanged => self.change_membership(step),
        }

        // On any input, membership may have dropped peers, or sent packets that news can ride on.
        self.report_lost_peers(step);
        if env.choice.about().rides_along {
            self.piggyback(step);
        }
    }

    /// Starts the timers, and the protocols that the run has chosen.
    fn start(&mut self, step: &mut Step<'_>) {
        self.reset_protocols(step);
        self.schedule_first_round(step);
        self.schedule_first_repick(step);

        // After a restart, membership joins through the introducer again.
        self.await_introducer(step.now);
        self.call_membership(step, Membership::start);
        self.start_dissemination(step);
    }

    /// Makes a book the favourite, and tells the protocols.
    fn pick(&mut self, book: BookId, step: &mut Step<'_>) {
        self.state
            .pick(step.env.rules.round_began(step.now), step.now, book);

        let report = |version| Output::Report(Report::Picked { book, version });
        let report_index = step.out.len();
        step.out.push(report(self.version()));

        self.call_membership(step, Membership::news);
        self.call_dissemination(step, Dissemination::news);

        // A protocol may have chosen another version, such as the time.
        step.out.replace(report_index, report(self.version()));
    }

    /// Hands a packet to the protocol that it belongs to. Every packet gets a report, for the log.
    #[inline(always)]
    fn receive(&mut self, packet: &Packet, arrival: Arrival, step: &mut Step<'_>) {
        let kind = packet.kind();

        let mut cx;
        if kind == Kind::RUMOR || kind.protocol == self.dissemination.number {
            cx = self.dissemination.context(&mut self.state, step);
            cx.arrival = Some(arrival);
            self.dissemination
                .protocol
                .receive(arrival.from, packet, &mut cx);
        } else if kind.protocol == self.membership.number {
            if self.is_joining {
                self.note_join_answer(arrival.from, kind);
            }
            cx = self.membership.context(&mut self.state, step);
            cx.arrival = Some(arrival);
            self.membership
                .protocol
                .receive(arrival.from, packet, &mut cx);
        } else {
            // It belongs to a protocol that this node does not run.
            step.out.push(Output::Report(Report::Unread));
            return;
        }

        // The log needs a line for this arrival, unless the protocol has reported it as heard, answered or introduced.
        if !cx.is_reported {
            step.out.push(Output::Report(Report::Read));
        }
    }

    /// Handles a timer, unless it is out of date.
    #[inline(always)]
    fn wake(&mut self, timer: Timer, step: &mut Step<'_>) {
        match timer {
            Timer::Gossip(token) if token == self.gossip_token => {
                self.round(step);
                self.schedule_next_round(step);
            }
            Timer::Repick(token) if token == self.repick_token => {
                let book = self.draw_another_book(step.env);
                self.pick(book, step);
                self.schedule_next_repick(step);
            }
            Timer::Protocol(token) if token == self.protocol_token => {
                self.start_dissemination(step);
            }
            Timer::Own(timer) if self.dissemination.has_set(timer) => {
                self.call_dissemination(step, |protocol, cx| protocol.wake(timer, cx));
            }
            Timer::Own(timer) if self.membership.has_set(timer) => {
                self.call_membership(step, |protocol, cx| protocol.wake(timer, cx));
            }
            _out_of_date => {}
        }
    }

    #[inline(always)]
    fn round(&mut self, step: &mut Step<'_>) {
        self.state.begin_round();
        if self.is_joining {
            self.repeat_join(step);
        }
        self.call_membership(step, Membership::round);
        self.report_lost_peers(step);
        self.call_dissemination(step, Dissemination::round);
    }

    fn link(&mut self, peer: NodeId, step: &mut Step<'_>) {
        self.stop_awaiting(peer);
        if self.state.add_peer(peer) {
            step.out.push(Output::Report(Report::Linked(peer)));
        }

        self.call_membership(step, |protocol, cx| protocol.linked(peer, true, cx));
        self.call_dissemination(step, |protocol, cx| protocol.linked(peer, true, cx));
    }

    fn unlink(&mut self, peer: NodeId, step: &mut Step<'_>) {
        self.stop_awaiting(peer);
        if self.state.remove_peer(peer) {
            step.out.push(Output::Report(Report::Unlinked(peer)));
        }

        // Dissemination hears of it at the end of the step, as of any lost peer.
        self.call_membership(step, |protocol, cx| protocol.linked(peer, false, cx));
    }

    fn set_clock_ahead(&mut self, by: Span, step: &mut Step<'_>) {
        self.state.put_clock_ahead(by);

        self.call_membership(step, |protocol, cx| protocol.clock_ahead(by, cx));
        self.call_dissemination(step, |protocol, cx| protocol.clock_ahead(by, cx));
    }

    /// Makes it a new incarnation, before [`Input::Start`]: its protocols start anew, and part of its
    /// [state](NodeState) is forgotten.
    pub(crate) fn reincarnate(&mut self, memory: Memory) {
        if memory != Memory::Books {
            self.dissemination = Layer::dissemination(self.dissemination.number, 0);
        }
        self.state.reincarnate(memory);
    }

    /// Returns the table of other nodes' favourites. If it runs a script, this is the script's `this.books`.
    #[inline]
    pub(crate) fn books(&self) -> &Books {
        self.state
            .script_books
            .as_deref()
            .unwrap_or(self.state.books())
    }

    /// Returns the record of an origin in that [table](Self::books). The origin may be the node itself.
    pub(crate) fn row(&self, origin: NodeId) -> Option<KnownBook> {
        if origin == self.id() {
            self.state.row(origin)
        } else {
            self.books().get(origin).copied()
        }
    }

    /// Returns the version in that [record](Self::row).
    pub(crate) fn known_version(&self, origin: NodeId) -> Option<u64> {
        self.row(origin).map(|row| row.version)
    }

    /// Returns its dissemination protocol.
    pub(crate) fn dissemination(&self) -> &Dissemination {
        &self.dissemination.protocol
    }

    /// Returns its membership protocol.
    pub(crate) fn membership(&self) -> &Membership {
        &self.membership.protocol
    }
}

/// Gives read access to the state that all nodes have.
impl Deref for Node {
    type Target = NodeState;

    #[inline]
    fn deref(&self) -> &NodeState {
        &self.state
    }
}

#[cfg(test)]
mod tests;
