//! Event processing: network events become inputs of nodes, whose outputs are carried out, checked and logged.

use super::node_faults;
use super::trail::Trigger;
use super::{Cause, Goal, NodeFaults, RunMode, STEPS_PER_HEADROOM, Simulation, Status, traffic_of};
use crate::base::heap::{keep_headroom, unshare};
use crate::base::ratio::ClockDrift;
use crate::base::time::{SimTime, Span};
use crate::invariants::Invariant;
use crate::journal::{EventKind, Transit};
use crate::message::{NodeId, Packet};
use crate::network::{Flight, Multicast, Network, NetworkEvent, SendOutcome};
use crate::node::{Input, NodeEnv, Output, Timer};
use crate::protocol::Outbox;

mod checks;
mod connections;
mod fast_path;
mod prefetch;
mod reports;

impl Simulation {
    /// Processes the next event, if it is due at `deadline` or before. Returns whether it was; otherwise nothing
    /// changes.
    pub fn step_until(&mut self, deadline: SimTime) -> bool {
        self.finish_command();
        if self.is_large() {
            self.look_far_ahead();
        }
        self.process_next(deadline)
    }

    /// Processes events until a goal is reached or [`work`](Self::work) is `enough`. Returns `false` if it stops before, because no
    /// other event is due at `deadline` or before.
    pub(super) fn process_events(
        &mut self,
        goals: [Goal; 2],
        deadline: SimTime,
        enough: u64,
    ) -> bool {
        while !self.process_fast_events(goals, deadline, enough) {
            if !self.process_next(deadline) {
                return false;
            }
        }
        true
    }

    /// Processes the next event, if it is due, in the way that works for all of them.
    #[inline(never)]
    fn process_next(&mut self, deadline: SimTime) -> bool {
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
        self.watch_answers();
        self.begin_event(before);
        match &event {
            Some(event) => self.process(event),
            None => self.process_scheduled(),
        }
        self.end_event();
        let now = self.now();
        if self.series.is_due(now) {
            self.series.note(self.point());
            self.sample_answers();
        }
        true
    }

    /// Counts an event; the one before it happened at `before`.
    #[inline(always)]
    fn begin_event(&mut self, before: SimTime) {
        let now = self.now();
        self.events_of_instant = self.events_of_instant * u64::from(now == before) + 1;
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
    }

    /// Updates what an event may have changed.
    #[inline(always)]
    fn end_event(&mut self) {
        self.settle_coverage();
    }

    pub(super) fn process(&mut self, event: &NetworkEvent<Timer>) {
        let mut outputs = std::mem::take(&mut self.outputs);
        match event {
            NetworkEvent::Arrived(flight) => self.receive(flight, &mut outputs),
            NetworkEvent::Woken(node, timer) => self.wake(*node, timer, &mut outputs),
            NetworkEvent::Waits(flight) => self.log_end(flight, EventKind::Waits),
            NetworkEvent::StandsInLine(flight) => self.log_end(flight, EventKind::StandsInLine),
            NetworkEvent::Lost(flight) => self.log_end(flight, EventKind::Lost),
            NetworkEvent::Cut(flight) => {
                self.log_end(flight, EventKind::Cut);
                self.break_connection(flight);
            }
            NetworkEvent::Dead(flight) => {
                self.log_end(flight, EventKind::Dead);
                self.break_connection(flight);
            }
            NetworkEvent::Dropped(flight) => self.log_end(flight, EventKind::Dropped),
        }
        self.outputs = outputs;
    }

    pub(super) fn log_end(
        &mut self,
        flight: &Flight,
        what: impl FnOnce(Transit, Packet) -> EventKind,
    ) {
        self.check_conservation(1, Some(flight));
        self.log_message(flight, what);
    }

    #[inline(never)]
    fn wake(&mut self, id: NodeId, timer: &Timer, outputs: &mut Outbox) {
        self.check_conservation(1, None);
        self.input_inline(id, Input::Timer(*timer), Cause::Other, outputs);
    }

    #[inline(never)]
    fn receive(&mut self, flight: &Flight, outputs: &mut Outbox) {
        if self.mode.is_checked() {
            self.check_arrival(flight);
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
        outputs: &mut Outbox,
    ) {
        let now = self.now();
        let is_timed = matches!(input, Input::Timer(_) | Input::Receive { .. });
        if self.custom.is_some() {
            self.lend_budget(outputs);
        }
        let trigger = match (&input, cause) {
            (_, Cause::Arrival(flight)) if flight.from.is_some() => Trigger::Arrival(flight.number),
            (Input::Timer(Timer::Own(timer)), _) => Trigger::Timer(*timer),
            _ => Trigger::Other,
        };
        outputs.keeps_citations = self.trail.is_some();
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
            move || format!("node {id} acted although it is not running"),
        );
        let version_before = member.node.version();
        let favourite_before = member.node.favourite();

        let around = NodeEnv {
            seed: self.seed,
            rules: &self.settings,
            choice: &self.choice,
            directory: &self.directory,
            everybody: self.everybody.as_deref().map(Vec::as_slice),
            custom: self.custom.as_ref(),
        };
        unshare(&mut member.node).act(now, input, around, outputs);
        member.revision += 1;
        let version = member.node.version();
        // At the highest version, a new favourite does not change the version.
        let is_newer = (version, member.node.favourite()) != (version_before, favourite_before);
        self.invariants.check(
            Invariant::Versions,
            version >= version_before,
            now,
            move || format!("node {id} went from version {version_before} back to {version}"),
        );
        if self.custom.is_some() {
            self.take_budget_back(id, outputs);
        }
        if is_newer {
            self.coverage.picked(id);
            self.open_book_account(id);
            self.note_possible_change(self.script_question().is_none());
        }
        if let Some(lie) = lie {
            self.falsify(id, lie, cause, outputs.expand_multicast());
        }
        if outputs.keeps_citations {
            self.carry_out_with_trail(id, trigger, cause, drift, outputs);
        }
        let mut is_counted = false;
        // By reference: copying an output that was just written stalls the processor.
        for (index, output) in outputs.iter().enumerate() {
            self.carry_out(
                (id, cause, drift),
                (outputs, index, output),
                &mut is_counted,
            );
        }
        outputs.clear();
        if is_newer {
            self.recount_newer(id, version > version_before);
        }
    }

    /// Carries out the output with that index.
    #[inline(always)]
    fn carry_out(
        &mut self,
        (id, cause, drift): (NodeId, Cause<'_>, ClockDrift),
        (outputs, index, output): (&Outbox, usize, &Output),
        is_counted: &mut bool,
    ) {
        match *output {
            Output::Report(ref report) => self.report(id, report, cause, is_counted),
            Output::Send {
                ref to,
                ref packet,
                hops,
            } => {
                self.send(id, outputs.receivers(index, to), packet, hops, cause);
            }
            Output::Wake { after, timer } => self.network.wake(id, drift.of(after), timer),
            Output::Ring { after, timer } => self.network.set_aligned_timer(id, after, timer),
        }
    }

    /// Carries out all outputs one by one, adds them to the trail, and removes them.
    #[cold]
    fn carry_out_with_trail(
        &mut self,
        id: NodeId,
        trigger: Trigger,
        cause: Cause<'_>,
        drift: ClockDrift,
        outputs: &mut Outbox,
    ) {
        let now = self.now();
        if let (Some(trail), Cause::Arrival(flight)) = (&mut self.trail, cause) {
            trail.journeys.note(&Transit::of(flight), Some(now), None);
        }

        outputs.expand_multicast();
        let mut numbers = Vec::new();
        let mut is_counted = false;
        for (index, output) in outputs.iter().enumerate() {
            numbers.extend(
                matches!(output, Output::Send { .. }).then(|| self.network.last_number() + 1),
            );
            self.carry_out(
                (id, cause, drift),
                (outputs, index, output),
                &mut is_counted,
            );
        }
        self.extend_trail(id, trigger, outputs, &outputs.citations, &numbers);
        outputs.citations.clear();
        outputs.clear();
    }

    /// Checks a packet and sends it to each receiver. The page has a single copy of this, to load sooner.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn send(
        &mut self,
        from: NodeId,
        receivers: &[NodeId],
        packet: &Packet,
        hops: u32,
        cause: Cause<'_>,
    ) {
        self.work += receivers.len() as u64;
        if self.is_large() {
            self.network.prepare(from, receivers);
        }
        if self.mode.is_checked() {
            self.check_sending(from, receivers, packet, hops, cause);
        }
        // Not every protocol reports that it sends the node's own favourite.
        let rumors = packet.rumors();
        if rumors.len() > 1 || rumors.first().is_some_and(|rumor| rumor.origin == from) {
            let is_own = |rumor: &crate::message::Message| {
                rumor.origin == from
                    && self
                        .members
                        .get(from)
                        .is_some_and(|it| it.node.version() == rumor.version)
            };
            self.coverage.sent_if(from, self.network.now(), || {
                !receivers.is_empty() && rumors.iter().any(is_own)
            });
        }
        if self.mode == RunMode::Full {
            self.count_for_books(from, packet, receivers.len() as u64);
        }
        let parent = match cause {
            Cause::Arrival(flight) => flight.number,
            Cause::Other => 0,
        };
        let bytes = self.directory.wire_bytes(packet);
        let message = Multicast {
            parent,
            from,
            packet,
            bytes,
            hops,
        };
        if !self.network.try_fast_send(&message, receivers) {
            self.send_with_effects(message, receivers);
        }
    }

    #[inline(never)]
    fn send_with_effects(&mut self, message: Multicast<'_>, receivers: &[NodeId]) {
        let mut outcomes = Vec::new();
        for to in receivers {
            self.network.send_with_effects(message, *to, &mut outcomes);
        }
        outcomes
            .iter()
            .for_each(|outcome| self.log_outcome(outcome));
    }

    pub(super) fn log_message(
        &mut self,
        flight: &Flight,
        what: impl FnOnce(Transit, Packet) -> EventKind,
    ) {
        if self.mode.is_only_measured() {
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
            SendOutcome::Dropped(flight) => self.log_message(flight, EventKind::Dropped),
            SendOutcome::Crowded(flight) => self.log_message(flight, EventKind::Crowded),
            SendOutcome::Duplicated { copy, of } => {
                let of = *of;
                self.log_message(copy, |transit, said| EventKind::Duplicated {
                    transit,
                    said,
                    of,
                });
            }
        }
    }
}
