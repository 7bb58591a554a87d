//! Event processing: network events become inputs of nodes, whose outputs are carried out, checked and logged.

use std::rc::Rc;

use super::fingerprint::fingerprint_heard;
use super::node_faults;
use super::{Cause, NodeFaults, STEPS_PER_HEADROOM, Simulation, Status, traffic_of};
use crate::base::heap::{CAN_PREFETCH, keep_headroom, prefetch, unshare};
use crate::base::time::{SimTime, Span};

use crate::invariants::Invariant;
use crate::journal::{Transit, What};
use crate::message::{Liveness, Message, NodeId, Packet};
use crate::network::{Flight, Network, NetworkEvent, OutgoingMessage, SendOutcome};
use crate::node::{Input, Onward, Output, ProtocolTimer, Report, Surroundings, Timer, Verdict};
use crate::protocol::Grounds;

mod checks;

/// The number of nodes from which a run outgrows the processor's cache, so that it pays to fetch data early.
const LARGE: usize = 400;

impl Simulation {
    /// Processes the next event, if it is due at `deadline` or before. Returns whether it was; otherwise nothing
    /// changes.
    pub fn step_until(&mut self, deadline: SimTime) -> bool {
        self.finish_command();
        self.look_ahead();
        let before = self.now();
        // Scheduled faults come before all other events of their instant.
        let scheduled = self.schedules.next_at().filter(|at| *at <= deadline);
        let others_until = scheduled.map_or(deadline, |at| at - Span::from_micros(1));
        let traffic = &mut self.traffic;
        let mut note = |network: &Network<Timer>, next| {
            if traffic.is_due(next) {
                traffic.note(next, traffic_of(network));
            }
        };
        let event = self.network.next(others_until, &mut note);
        match (&event, scheduled) {
            (Some(_), _) => {}
            (None, Some(at)) => {
                note(&self.network, at);
                self.network.advance_past(others_until);
                self.network.advance_to(at);
            }
            (None, None) => return false,
        }
        let now = self.now();
        if now > before {
            self.events_of_instant = 0;
        }
        self.events_of_instant += 1;
        self.invariants
            .check(Invariant::Clock, now >= before, now, move || {
                format!("the clock went from {before} to {now}")
            });
        self.events += 1;
        if self.events.is_multiple_of(STEPS_PER_HEADROOM) {
            keep_headroom();
        }
        self.work += 1;
        self.has_passed = false;
        match &event {
            Some(event) => self.process(event),
            None => self.process_scheduled(),
        }
        self.add_script_cost();
        self.coverage.settle(now);
        if self.series.is_due(now) {
            self.series.note(self.point());
        }
        true
    }

    #[inline(always)]
    pub(super) fn process(&mut self, event: &NetworkEvent<Timer>) {
        match event {
            NetworkEvent::Arrived(flight) => self.receive(flight),
            NetworkEvent::Woken(node, timer) => self.wake(*node, timer),
            NetworkEvent::Waits(flight) => self.log_end(flight, What::Waits),
            NetworkEvent::StandsInLine(flight) => self.log_end(flight, What::StandsInLine),
            NetworkEvent::Lost(flight) => self.log_end(flight, What::Lost),
            NetworkEvent::Cut(flight) => {
                self.log_end(flight, What::Cut);
                self.break_connection(flight);
            }
            NetworkEvent::Dead(flight) => {
                self.log_end(flight, What::Dead);
                self.break_connection(flight);
            }
            NetworkEvent::Dropped(flight) => self.log_end(flight, What::Dropped),
        }
    }

    /// Fetches what the next messages need, see `network/ahead.rs`.
    #[inline(always)]
    fn look_ahead(&self) -> Option<()> {
        if !CAN_PREFETCH {
            return None;
        }
        if self.members.len() < LARGE {
            return self.network.fetch_event(2);
        }
        self.network.fetch_event(8)?;
        let id = self.network.upcoming(6)?.to;
        self.network.fetch_port(id)?;
        prefetch(self.members.get(id)?);
        let upcoming = |nth| {
            let flight = self.network.upcoming(nth)?;
            Some((&*self.members.get(flight.to)?.node, flight))
        };
        prefetch(upcoming(5)?.0);
        let (node, _) = upcoming(3)?;
        node.books().prefetch(false);
        node.seen().prefetch(None);
        let (node, flight) = upcoming(2)?;
        node.books().prefetch(true);
        node.seen()
            .prefetch(flight.packet.rumor().map(|message| message.uuid));
        Some(())
    }

    pub(super) fn log_end(&mut self, flight: &Flight, what: impl FnOnce(Transit, Packet) -> What) {
        self.check_conservation(Some(flight));
        self.log_message(flight, what);
    }

    #[inline(never)]
    fn wake(&mut self, id: NodeId, timer: &Timer) {
        self.check_conservation(None);
        self.input_inline(id, Input::Timer(*timer), Cause::Other);
    }

    #[inline(never)]
    fn receive(&mut self, flight: &Flight) {
        self.check_conservation(Some(flight));
        let (now, flight_at) = (self.now(), flight.sent_at);
        if let Some(from) = flight.from {
            let least = self.network.links.least(from, flight.to);
            // The bound only applies if the latency has not changed since the message was sent.
            let holds = flight.is_touched
                || self.network.links.changed_at() >= flight_at
                || now >= flight_at + least;
            self.invariants
                .check(Invariant::Clock, holds, now, move || {
                    format!(
                        "message {} arrived sooner than its link allows",
                        flight.number
                    )
                });
        }
        let input = Input::Receive {
            from: flight.from,
            copy: flight.number,
            hops: flight.hops,
            packet: &flight.packet,
        };
        self.input_inline(flight.to, input, Cause::Arrival(flight));
    }

    /// Passes an input to a node, and carries out the node's outputs.
    #[inline(never)]
    pub(super) fn input(&mut self, id: NodeId, input: Input<'_>, cause: Cause<'_>) {
        self.input_inline(id, input, cause);
    }

    /// The same, for messages and timers: each gets a copy without the code for other inputs.
    #[inline(always)]
    fn input_inline(&mut self, id: NodeId, input: Input<'_>, cause: Cause<'_>) {
        let now = self.now();
        let is_timed = matches!(input, Input::Timer(_) | Input::Receive { .. });
        let Some(member) = self.members.get_mut(id) else {
            return;
        };
        let NodeFaults { lie, drift, .. } = member.health.now();
        let restored;
        let mut input = input;
        if lie.is_some() {
            restored = node_faults::with_ttl_restored(lie, &input);
            if let (Some(restored), Input::Receive { packet, .. }) = (&restored, &mut input) {
                *packet = restored;
            }
        }
        self.work += 1;
        let status = member.status;
        self.invariants.check(
            Invariant::Silence,
            status == Status::Up || !is_timed,
            now,
            move || format!("{id:?} acted although it is {status:?}"),
        );
        let (version_before, favourite_before) = (member.node.version(), member.node.favourite());

        let around = Surroundings {
            seed: self.seed,
            rules: &self.settings,
            choice: &self.choice,
            directory: &self.directory,
            everybody: self.everybody.as_deref().map(Vec::as_slice),
            custom: self.custom.as_ref(),
        };
        let mut outputs = std::mem::take(&mut self.outputs);
        unshare(&mut member.node).handle(now, input, around, &mut outputs);
        member.revision += 1;
        let version = member.node.version();
        // At the highest version, a new favourite does not change the version.
        let is_newer = (version, member.node.favourite()) != (version_before, favourite_before);
        self.invariants.check(
            Invariant::Versions,
            version >= version_before,
            now,
            move || format!("{id:?} went from version {version_before} back to {version}"),
        );
        if is_newer {
            self.coverage.picked(id);
        }
        if let Some(lie) = lie {
            self.falsify(id, lie, cause, &mut outputs);
        }
        if CAN_PREFETCH && outputs.len() > 1 && self.members.len() >= LARGE {
            for output in &outputs {
                if let Output::Send { to, .. } = output {
                    self.network.prepare(id, *to);
                }
            }
        }
        let mut is_counted = false;
        let mut last_size = None;
        // By reference: copying an output that was just written stalls the processor.
        for output in &outputs {
            match *output {
                Output::Report(ref report) => self.log_report(id, report, cause, &mut is_counted),
                Output::Wake { after, timer } => self.network.wake(id, drift.of(after), timer),
                Output::Ring { after, timer } => self.network.ring(id, after, timer),
                Output::Send {
                    to,
                    ref packet,
                    hops,
                } => self.send((id, to), packet, hops, cause, &mut last_size),
            }
        }
        outputs.clear();
        self.outputs = outputs;
        if is_newer {
            self.recount_newer(id, version > version_before);
        }
    }

    /// Returns the wire size of a packet. A rumor equal to the one before is not measured again.
    #[inline]
    fn wire_bytes<'a>(&self, packet: &'a Packet, before: &mut Option<(&'a Message, u32)>) -> u32 {
        match *before {
            Some((other, bytes)) if packet.rumor() == Some(other) => bytes,
            _ => {
                let bytes = self.directory.wire_bytes(packet);
                *before = packet.rumor().map(|message| (message, bytes));
                bytes
            }
        }
    }

    #[inline(never)]
    fn send<'a>(
        &mut self,
        (from, to): (NodeId, NodeId),
        packet: &'a Packet,
        hops: u32,
        cause: Cause<'_>,
        last_size: &mut Option<(&'a Message, u32)>,
    ) {
        let now = self.now();
        self.work += 1;
        let is_answer = matches!(cause, Cause::Arrival(flight) if flight.from == Some(to));
        let is_allowed = self.can_tell(from, to)
            || from != to && self.may_send_to_stranger(from, to, packet, is_answer);
        self.invariants
            .check(Invariant::Targets, is_allowed, now, move || {
                format!("{from:?} sent something to {to:?}, who is not its peer")
            });
        let parent = match cause {
            Cause::Arrival(flight) => {
                if self.floods.react(flight.number) {
                    self.check_amount();
                }
                flight.number
            }
            Cause::Other => 0,
        };
        if let (Packet::Rumor(_, child), Cause::Arrival(flight)) = (packet, cause)
            && let Packet::Rumor(_, parent) = &flight.packet
            && parent.uuid == child.uuid
        {
            if self.floods.is_first(flight.number) {
                self.check_passed_on(from, parent);
            }
            let holds = child.ttl > 0
                && child.ttl.checked_add(1) == Some(parent.ttl)
                && hops == flight.hops + 1;
            self.check_ttl(from, holds, move || {
                format!(
                    "message {} came with ttl {} and went on with {}",
                    flight.number, parent.ttl, child.ttl
                )
            });
        }
        let message = OutgoingMessage {
            parent,
            from,
            to,
            bytes: self.wire_bytes(packet, last_size),
            packet: packet.clone(),
            hops,
        };
        for outcome in &self.network.send(message) {
            self.log_outcome(outcome);
        }
    }

    pub(super) fn log_message(
        &mut self,
        flight: &Flight,
        what: impl FnOnce(Transit, Packet) -> What,
    ) {
        let transit = Transit {
            done_ppm: flight.progress_ppm(self.now()),
            ..Transit::of(flight)
        };
        self.log(flight.to, what(transit, flight.packet.clone()));
    }

    pub(super) fn log_outcome(&mut self, outcome: &SendOutcome) {
        match outcome {
            SendOutcome::Dropped(flight) => self.log_message(flight, What::Dropped),
            SendOutcome::Crowded(flight) => self.log_message(flight, What::Crowded),
            SendOutcome::Duplicated { copy, of } => {
                let of = *of;
                self.log_message(copy, |transit, said| What::Duplicated { transit, said, of });
            }
        }
    }

    /// Logs a node's report. `is_counted` tells whether the usefulness of the current message has been counted; one
    /// message may bring several rumors.
    #[inline(never)]
    pub(super) fn log_report(
        &mut self,
        id: NodeId,
        report: &Report,
        cause: Cause<'_>,
        is_counted: &mut bool,
    ) {
        let flight = match cause {
            Cause::Arrival(flight) => Some(flight),
            Cause::Other => None,
        };
        let flight = || flight.expect("BUG: a node answers a message that did not arrive");
        let what = match *report {
            Report::Read => {
                let packet = flight().packet.clone();
                if let Some(message) = packet.rumors().first() {
                    let known = message.version;
                    let verdict = Verdict::Stale { known };
                    self.usefulness.count(verdict, &Onward::Kept);
                }
                What::Read(Transit::of(flight()), packet)
            }
            Report::Unread => What::Unread(Transit::of(flight()), flight().packet.clone()),
            Report::Stopped(message) => What::Stopped(message),
            Report::Heard {
                ref message,
                verdict,
                ref onward,
                learned,
            } => {
                if !std::mem::replace(is_counted, true) {
                    self.usefulness.count(verdict, onward);
                }
                self.check_verdict(id, message.origin, message.version, verdict);
                let flight = flight();
                if self.journal.is_brief() {
                    self.work += 1;
                    let place = (self.now(), id);
                    return fingerprint_heard(
                        &mut self.fingerprint,
                        place,
                        flight.number,
                        message,
                        verdict,
                        onward,
                    );
                }
                let mut transit = Transit::of(flight);
                if let Packet::Rumors(..) = flight.packet {
                    // Each rumor in the packet has its own number of hops.
                    transit.hops = message.crossed();
                }
                What::Heard {
                    transit,
                    message: *message,
                    verdict,
                    onward: onward.clone(),
                    learned,
                }
            }
            Report::Gossiped { message, ref to } => {
                if !to.is_empty() {
                    self.coverage.told(id, self.network.now());
                }
                What::Gossiped {
                    message,
                    to: Rc::clone(to),
                }
            }
            Report::Answered {
                newcomer: _,
                peers,
                books,
            } => What::Answered {
                transit: Transit::of(flight()),
                peers,
                books,
            },
            Report::Introduced { by: _, ref learned } => What::Introduced {
                transit: Transit::of(flight()),
                learned: Rc::clone(learned),
            },
            Report::Asked { introducer } => What::Asked { introducer },
            Report::Picked { book, version } => What::Picked { book, version },
            Report::Noted { ref text, place } => {
                self.mistakes += u64::from(place.is_some());
                What::Noted {
                    text: Rc::clone(text),
                    place,
                }
            }
            Report::Linked(peer) => What::Linked(peer),
            Report::Unlinked(peer) => What::Unlinked(peer),
            Report::Believes { about, is, because } => {
                self.count_accusation(id, about, is, because);
                What::Believes { about, is, because }
            }
        };
        self.log(id, what);
    }

    /// Tells a connected sender that its peer is dead or unreachable, after the latency of the way back.
    fn break_connection(&mut self, flight: &Flight) {
        let Some(from) = flight.from else { return };
        let member = self.members.get(from);
        let member = member.filter(|member| member.status != Status::Dead);
        if let (true, Some(member)) = (self.choice.about_membership().is_connected, member) {
            let timer = member
                .node
                .membership_timer(ProtocolTimer::BROKEN, flight.to);
            let back = self.network.links.least(flight.to, from);
            self.network.wake(from, back, Timer::Own(timer));
        }
    }

    /// Counts a node's own suspicions, and whether they are right. A frozen node counts as dead, because it is as
    /// silent.
    fn count_accusation(&mut self, id: NodeId, about: NodeId, is: Liveness, because: Grounds) {
        let by_itself = because == Grounds::Silence;
        if is == Liveness::Alive || !by_itself {
            return;
        }
        let accused = self.members.get(about).map(|member| member.status);
        if let Some(member) = self.members.get_mut(id) {
            let (rightly, wrongly) = &mut member.accused;
            *if accused == Some(Status::Up) {
                wrongly
            } else {
                rightly
            } += 1;
        }
    }
}
