//! A message from its sending to its end.

use super::ledger;
use super::link::DeliveryOutcome;
use crate::base::time::SimTime;
use crate::message::{NodeId, Packet};

/// A message in flight.
#[derive(Clone, Debug)]
pub(crate) struct Flight {
    /// Its number in the run: the first message sent is 1.
    pub number: u64,
    /// The number of the message whose arrival triggered this one; 0 if none did.
    pub parent: u64,
    /// The sender; `None` if a person injected the message.
    pub from: Option<NodeId>,
    /// The receiver.
    pub to: NodeId,
    /// The content.
    pub packet: Packet,
    /// The size in bytes on the wire when it was sent.
    pub bytes: u32,
    /// The ledger account that counts it.
    pub(super) account: ledger::AccountId,
    /// The number of links the news will have crossed on arrival.
    pub hops: u32,
    /// The time of sending.
    pub sent_at: SimTime,
    /// The time of arrival, even if the message is lost or cut before.
    pub arrives_at: SimTime,
    /// How much earlier than `arrives_at` it is lost or cut, in microseconds: at most [`LATENCY_MAX`](super::LATENCY_MAX). Hidden from
    /// users until it happens.
    pub(super) ends_early: u32,
    /// The outcome, decided when the message was sent.
    pub(super) fate: DeliveryOutcome,
    pub(super) stage: FlightStage,
    /// Whether it is a duplicate, made in transit.
    pub is_copy: bool,
    /// Whether a person has changed when or where it arrives.
    pub is_touched: bool,
    /// The progress at `progress_at`, in millionths of the way. From then on it moves at constant speed.
    pub(super) done_ppm: u32,
    /// When its speed last changed.
    pub(super) progress_at: SimTime,
    /// The incarnation of the receiver when the message was sent. Later incarnations do not receive it.
    pub(super) incarnation: u32,
}

/// The stages of a message between sending and delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FlightStage {
    /// On the link.
    Moving,
    /// Held on the link.
    Held,
    /// Past the link: it waits at the receiver's port, or did. Cuts no longer affect it.
    Crossed,
    /// Past the link, and a slow receiver is processing it or has done so. It is delivered when its event is due.
    Served,
}

/// A message to be sent.
#[derive(Clone, Debug)]
#[cfg(any(test, feature = "internal"))]
pub(crate) struct OutgoingMessage {
    /// See [`Flight::parent`].
    pub parent: u64,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The content.
    pub packet: Packet,
    /// The size in bytes on the wire.
    pub bytes: u32,
    /// See [`Flight::hops`].
    pub hops: u32,
}

#[cfg(any(test, feature = "internal"))]
impl OutgoingMessage {
    pub(super) fn without_receiver(&self) -> Multicast<'_> {
        Multicast {
            parent: self.parent,
            from: self.from,
            packet: &self.packet,
            bytes: self.bytes,
            hops: self.hops,
        }
    }
}

/// A message for any number of receivers.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Multicast<'a> {
    pub(crate) parent: u64,
    pub(crate) from: NodeId,
    pub(crate) packet: &'a Packet,
    pub(crate) bytes: u32,
    pub(crate) hops: u32,
}

/// Side effects of [`Network::send`](super::Network::send) that the caller must log; usually there are none.
#[derive(Clone, Debug)]
pub(crate) enum SendOutcome {
    /// The message was duplicated.
    Duplicated {
        /// The duplicate.
        copy: Flight,
        /// The number of the original.
        of: u64,
    },
    /// The message, or its duplicate, was dropped: too many are in flight.
    Dropped(Flight),
    /// The message was dropped: the queue of its link is full. That is tail drop.
    Crowded(Flight),
}

/// An event in the network.
#[derive(Clone, Debug)]
pub(crate) enum NetworkEvent<W> {
    /// A message arrived at an open port.
    Arrived(Flight),
    /// A message arrived at a paused port and waits there.
    Waits(Flight),
    /// A message arrived at a slow port and waits in its queue.
    StandsInLine(Flight),
    /// A message was lost in transit.
    Lost(Flight),
    /// A message was stopped by a cut.
    Cut(Flight),
    /// A message arrived at a closed port, or at none.
    Dead(Flight),
    /// A message arrived at a paused port whose queue is full.
    Dropped(Flight),
    /// A timer fired.
    Woken(NodeId, W),
}

impl Flight {
    /// Returns whether it has crossed its link and waits for its receiver.
    pub(crate) fn waits(&self) -> bool {
        matches!(self.stage, FlightStage::Crossed | FlightStage::Served)
    }
}

/// Returns how much earlier than its arrival a message ends, in microseconds. It fits into 32 bits: no latency exceeds
/// an hour.
#[inline(always)]
pub(super) fn ends_early(arrives_at: SimTime, ends_at: SimTime) -> u32 {
    u32::try_from(arrives_at.since(ends_at).as_micros()).unwrap_or(u32::MAX)
}
