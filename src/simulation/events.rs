//! Event processing: network events become inputs of nodes, whose outputs are carried out, checked and logged.

use super::node_faults;
use super::{Cause, Goal, NodeFaults, STEPS_PER_HEADROOM, Simulation, Status, traffic_of};
use crate::base::heap::{CAN_PREFETCH, keep_headroom, prefetch, unshare};
use crate::base::time::{SimTime, Span};
use crate::invariants::Invariant;
use crate::journal::{Transit, What};
use crate::message::{NodeId, Packet};
use crate::network::{Flight, Mailing, Network, NetworkEvent, SendOutcome};
use crate::node::{Input, Output, ProtocolTimer, Surroundings, Timer};

mod checks;
mod idle;
mod reports;

/// The number of nodes from which a run outgrows the processor's cache, so that it pays to fetch data early.
const LARGE: usize = 400;

impl Simulation {
    /// Processes the next event, if it is due at `deadline` or before. Returns whether it was; otherwise nothing
    /// changes.
    pub fn step_until(&mut self, deadline: SimTime) -> bool {
        self.finish_command();
        self.process_events([Goal::Nothing; 2], deadline, self.work + 1)
    }

    /// Processes events until a goal is reached or [`work`](Self::work) is `enough`. Returns `false` if it stops before, because no
    /// other event is due at `deadline` or before.
    pub(super) fn process_events(
        &mut self,
        goals: [Goal; 2],
        deadline: SimTime,
        enough: u64,
    ) -> bool {
        let mut outputs = std::mem::take(&mut self.outputs);
        let awaits_loss = goals.iter().any(|goal| matches!(goal, Goal::Loss { .. }));
        let (mut is_due, mut was_timer) = (true, false);
        while is_due
            && self.work < enough
            && !self.is_reached(goals[0])
            && !self.is_reached(goals[1])
        {
            if self.has_idle_messages() && !awaits_loss {
                self.pass_idle_messages(deadline, enough);
            } else if was_timer {
                self.pass_idle_rounds(enough);
            }
            if self.work < enough {
                is_due = self.process_next(deadline, &mut outputs, &mut was_timer);
            }
        }
        self.outputs = outputs;
        is_due
    }

    /// Processes the next event, if it is due, and notes whether it was a timer.
    #[inline(always)]
    fn process_next(
        &mut self,
        deadline: SimTime,
        outputs: &mut Vec<Output>,
        was_timer: &mut bool,
    ) -> bool {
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
            Some(event) => self.process(event, outputs),
            None => self.process_scheduled(),
        }
        self.add_script_cost();
        self.coverage.settle(now);
        if self.series.is_due(now) {
            self.series.note(self.point());
        }
        *was_timer = matches!(event, Some(NetworkEvent::Woken(..)));
        true
    }

    #[inline(always)]
    pub(super) fn process(&mut self, event: &NetworkEvent<Timer>, outputs: &mut Vec<Output>) {
        match event {
            NetworkEvent::Arrived(flight) => self.receive(flight, outputs),
            NetworkEvent::Woken(node, timer) => self.wake(*node, timer, outputs),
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
        self.check_conservation(1, Some(flight));
        self.log_message(flight, what);
    }

    #[inline(never)]
    fn wake(&mut self, id: NodeId, timer: &Timer, outputs: &mut Vec<Output>) {
        self.check_conservation(1, None);
        self.input_inline(id, Input::Timer(*timer), Cause::Other, outputs);
    }

    #[inline(never)]
    fn receive(&mut self, flight: &Flight, outputs: &mut Vec<Output>) {
        self.check_conservation(1, Some(flight));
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
        self.input_inline(flight.to, input, Cause::Arrival(flight), outputs);
    }

    /// Passes an input to a node, and carries out the node's outputs.
    #[inline(never)]
    pub(super) fn input(&mut self, id: NodeId, input: Input<'_>, cause: Cause<'_>) {
        let mut outputs = std::mem::take(&mut self.outputs);
        self.input_inline(id, input, cause, &mut outputs);
        self.outputs = outputs;
    }

    /// The same, for messages and timers: each gets a copy without the code for other inputs.
    #[inline(always)]
    fn input_inline(
        &mut self,
        id: NodeId,
        input: Input<'_>,
        cause: Cause<'_>,
        outputs: &mut Vec<Output>,
    ) {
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
        unshare(&mut member.node).handle(now, input, around, outputs);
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
            self.falsify(id, lie, cause, outputs);
        }
        let mut is_counted = false;
        // By reference: copying an output that was just written stalls the processor.
        let mut rest = outputs.as_slice();
        while let [output, others @ ..] = rest {
            rest = match *output {
                Output::Send { .. } => self.send(id, rest, cause),
                Output::Report(ref report) => {
                    self.log_report(id, report, cause, &mut is_counted);
                    others
                }
                Output::Wake { after, timer } => {
                    self.network.wake(id, drift.of(after), timer);
                    others
                }
                Output::Ring { after, timer } => {
                    self.network.ring(id, after, timer);
                    others
                }
            };
        }
        outputs.clear();
        if is_newer {
            self.recount_newer(id, version > version_before);
        }
    }

    /// Sends the packet of the first output. If that is a rumor, the outputs that follow and send the same are carried out with it.
    /// Returns the other outputs.
    #[inline(never)]
    fn send<'a>(&mut self, from: NodeId, outputs: &'a [Output], cause: Cause<'_>) -> &'a [Output] {
        let Output::Send {
            ref packet, hops, ..
        } = outputs[0]
        else {
            unreachable!("BUG: the output sends nothing");
        };
        let is_same = |other: &&Output| {
            matches!((packet, other), (
                Packet::Rumor(kind, rumor),
                Output::Send { packet: Packet::Rumor(their_kind, theirs), hops: their_hops, .. },
            ) if (kind, rumor, hops) == (their_kind, theirs, *their_hops))
        };
        let (same, others) = outputs.split_at(1 + outputs[1..].iter().take_while(is_same).count());
        let receivers = same.iter().map(|output| match output {
            Output::Send { to, .. } => *to,
            _ => from,
        });
        self.work += same.len() as u64;
        if CAN_PREFETCH && self.members.len() >= LARGE && same.len() > 1 {
            receivers
                .clone()
                .for_each(|to| self.network.prepare(from, to));
        }
        self.check_receivers(from, receivers.clone(), packet, cause);
        let parent = match cause {
            Cause::Arrival(flight) => {
                self.check_reaction(from, flight, (packet, hops), same.len() as u64);
                flight.number
            }
            Cause::Other => 0,
        };
        let bytes = self.directory.wire_bytes(packet);
        let message = Mailing {
            parent,
            from,
            packet,
            bytes,
            hops,
        };
        for outcome in &self.network.send_to_all(message, receivers) {
            self.log_outcome(outcome);
        }
        others
    }

    pub(super) fn log_message(
        &mut self,
        flight: &Flight,
        what: impl FnOnce(Transit, Packet) -> What,
    ) {
        if self.is_only_measured {
            return self.work += 1;
        }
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
}
