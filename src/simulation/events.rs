//! Event processing: network events become inputs of nodes, whose outputs are carried out, checked and logged.

use super::node_faults;
use super::overflow::Limit;
use super::trail::Trigger;
use super::{
    Cause, FaultSet, Goal, NodeEntry, RunMode, STEPS_PER_HEADROOM, Simulation, traffic_of,
};
use crate::base::heap::{keep_heap_headroom, unshare};
use crate::base::ratio::ClockDrift;
use crate::base::time::{SimTime, Span};
use crate::command::Lie;
use crate::message::node_map::NodeMap;
use crate::message::{Message, NodeId, Packet};
use crate::network::{Flight, Multicast, Network, NetworkEvent, SendOutcome};
use crate::node::{Input, NodeEnv, Output, Timer};
use crate::protocol::Outbox;
use crate::simulation::invariants::Invariant;
use crate::simulation::journal::{EventKind, Transit};
use crate::simulation::metrics::TrafficSeries;

mod checks;
mod connections;
mod fast_path;
mod prefetch;
mod reports;

/// The facts that the run needs about a node that has just handled an input.
struct Handled {
    /// The subject of the node's lies, if it lies.
    lie: Option<Lie>,
    /// The drift of the node's clock.
    drift: ClockDrift,
    /// Whether the node's favourite or its version has changed.
    has_new_favourite: bool,
    /// Whether the node's version has risen.
    has_later_version: bool,
}

/// The node whose outputs are being carried out.
#[derive(Clone, Copy)]
struct Actor<'a> {
    id: NodeId,
    /// The reason why the node acted.
    cause: Cause<'a>,
    /// The drift of the node's clock, which stretches the timers that it sets.
    drift: ClockDrift,
}

impl Simulation {
    /// Processes the next event, if it is due at `deadline` or before. Returns whether it was; otherwise nothing
    /// changes.
    pub fn step_until(&mut self, deadline: SimTime) -> bool {
        self.finish_command();
        if self.should_prefetch() {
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
        // The fast path returns `true` once a goal is reached or the work is enough. Otherwise it has stopped at an event that it
        // cannot handle, which `process_next` then takes.
        while !self.process_fast_events(goals, deadline, enough) {
            if !self.process_next(deadline) {
                return false;
            }
        }
        true
    }

    /// Processes the next event or scheduled fault, whatever its kind, and takes the samples and polls that are due. Returns whether an
    /// event or fault was due at `deadline` or before.
    #[inline(never)]
    fn process_next(&mut self, deadline: SimTime) -> bool {
        let time_before = self.now();

        // Scheduled faults come before all other events of their instant.
        let fault_at = self.schedules.next_at().filter(|at| *at <= deadline);
        let network_deadline = fault_at.map_or(deadline, |at| at - Span::from_micros(1));
        let traffic = &mut self.traffic;
        let event = self.network.next(network_deadline, |network, next| {
            sample_traffic(traffic, network, next);
        });
        if event.is_none() {
            let Some(fault_at) = fault_at else {
                return false;
            };
            sample_traffic(&mut self.traffic, &self.network, fault_at);
            // Clear the idle timers before the fault. Then move the clock to its instant, whose other events stay queued.
            self.network.advance_past(network_deadline);
            self.network.advance_to(fault_at);
        }

        // A poll sees the new time, but not yet the effect of this event.
        self.poll_answers_if_due();
        self.begin_event(time_before);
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

    /// Counts an event, and checks that the clock has not gone back. The clock showed `before` until this event.
    #[inline(always)]
    fn begin_event(&mut self, before: SimTime) {
        let now = self.now();
        // The product restarts the count when the clock has moved, without a branch.
        self.events_of_instant = self.events_of_instant * u64::from(now == before) + 1;
        self.invariants
            .check(Invariant::Clock, now >= before, now, move || {
                format!("the clock went from {before} to {now}")
            });
        self.events += 1;
        if self.events.is_multiple_of(STEPS_PER_HEADROOM) {
            // Grows the memory of WebAssembly in advance, now and then.
            keep_heap_headroom();
        }
        self.work += 1;
        self.has_time_passed_since_step = false;
    }

    /// Updates what an event may have changed.
    #[inline(always)]
    fn end_event(&mut self) {
        self.settle_coverage();
    }

    /// Gives an event of the network to its node, or logs why a message has not reached its node. A message that meets a cut or a dead
    /// node may also break a connection.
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
            NetworkEvent::Dropped(flight) => {
                self.count_overflow(Limit::Waiting);
                self.log_end(flight, EventKind::Dropped);
            }
        }
        self.outputs = outputs;
    }

    /// Logs a message that is gone or has to wait, and checks that the network has accounted for it.
    pub(super) fn log_end(
        &mut self,
        flight: &Flight,
        event_kind: impl FnOnce(Transit, Packet) -> EventKind,
    ) {
        self.check_conservation(1, Some(flight));
        self.log_message(flight, event_kind);
    }

    /// Gives a timer that has fired to its node.
    #[inline(never)]
    fn wake(&mut self, id: NodeId, timer: &Timer, outputs: &mut Outbox) {
        self.check_conservation(1, None);
        self.input_inline(id, Input::Timer(*timer), Cause::Other, outputs);
    }

    /// Gives a message that has arrived to its receiver.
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

    /// Passes an input to a node, and carries out the node's outputs. `outputs` is empty before and after.
    ///
    /// It is inlined so that [`receive`](Self::receive) and [`wake`](Self::wake) each get a copy without the code for other inputs.
    #[inline(always)]
    fn input_inline(
        &mut self,
        id: NodeId,
        input: Input<'_>,
        cause: Cause<'_>,
        outputs: &mut Outbox,
    ) {
        let trigger = trigger_of(&input, cause);
        outputs.keeps_citations = self.trail.is_some();

        // A custom protocol, such as a script, gets the run's budget for the length of the call.
        if self.custom.is_some() {
            self.lend_budget(outputs);
        }
        let Some(handled) = self.call_node(id, input, outputs) else {
            return;
        };
        if self.custom.is_some() {
            self.take_budget_back(id, outputs);
        }

        // A new favourite is noted before the messages that carry it are sent.
        if handled.has_new_favourite {
            self.note_new_favourite(id);
        }
        if let Some(lie) = handled.lie {
            self.falsify(id, lie, cause, outputs.expand_multicast());
        }

        let actor = Actor {
            id,
            cause,
            drift: handled.drift,
        };
        if outputs.keeps_citations {
            // A trail is being kept. This call empties `outputs`, so `carry_out_all` below has nothing left to do.
            self.carry_out_with_trail(actor, trigger, outputs);
        }
        self.carry_out_all(actor, outputs);

        if handled.has_new_favourite {
            self.recount_newer(id, handled.has_later_version);
        }
    }

    /// Lets a node handle an input and fill `outputs`, between the checks of its status and of its version. Returns `None` if there
    /// is no such node.
    #[inline(always)]
    fn call_node(&mut self, id: NodeId, input: Input<'_>, outputs: &mut Outbox) -> Option<Handled> {
        let now = self.now();
        let member = self.members.get_mut(id)?;
        let FaultSet { lie, drift, .. } = member.health.faults();

        // A node that lies about the TTL gets a copy of the rumor with the TTL from before the last hop.
        // `input` is bound again so that it may borrow this local copy.
        let restored;
        let mut input = input;
        if lie.is_some() {
            restored = node_faults::with_ttl_restored(lie, &input);
            if let (Some(restored), Input::Receive { packet, .. }) = (&restored, &mut input) {
                *packet = restored;
            }
        }

        self.work += 1;
        checks::check_silence(&mut self.invariants, now, id, member.status, &input);

        let version_before = member.node.version();
        let favourite_before = member.node.favourite();
        let env = NodeEnv {
            seed: self.seed,
            rules: &self.settings,
            choice: &self.choice,
            directory: &self.directory,
            everybody: self.everybody.as_deref().map(Vec::as_slice),
            custom: self.custom.as_ref(),
        };
        unshare(&mut member.node).act(now, input, env, outputs);
        member.revision += 1;

        let version = member.node.version();
        // At the highest version, a new favourite does not change the version.
        let has_new_favourite =
            version != version_before || member.node.favourite() != favourite_before;
        checks::check_own_version(&mut self.invariants, now, id, version_before, version);

        Some(Handled {
            lie,
            drift,
            has_new_favourite,
            has_later_version: version > version_before,
        })
    }

    /// Starts to measure the spread and the cost of a node's new favourite.
    #[inline(always)]
    fn note_new_favourite(&mut self, id: NodeId) {
        self.coverage.picked(id);
        self.open_book_account(id);
        self.note_possible_change(self.script_question().is_none());
    }

    /// Carries out a node's outputs in order, and removes them.
    #[inline(always)]
    fn carry_out_all(&mut self, actor: Actor<'_>, outputs: &mut Outbox) {
        let mut is_usefulness_counted = false;
        // By reference: copying an output that was just written stalls the processor.
        for (index, output) in outputs.iter().enumerate() {
            self.carry_out(actor, outputs, index, output, &mut is_usefulness_counted);
        }
        outputs.clear();
    }

    /// Carries out `output`, which is at `index` in `outputs`. The outbox knows the receivers of a rumor that goes to several nodes.
    /// `is_usefulness_counted` is for [`report`](Self::report).
    #[inline(always)]
    fn carry_out(
        &mut self,
        actor: Actor<'_>,
        outputs: &Outbox,
        index: usize,
        output: &Output,
        is_usefulness_counted: &mut bool,
    ) {
        let Actor { id, cause, drift } = actor;
        match *output {
            Output::Report(ref report) => self.report(id, report, cause, is_usefulness_counted),
            Output::Send {
                ref to,
                ref packet,
                hops,
            } => {
                self.send(id, outputs.receivers(index, to), packet, hops, cause);
            }
            Output::Rider { to } => self.network.count_rider(id, to),
            Output::Wake { after, timer } => self.network.wake(id, drift.of(after), timer),
            Output::Ring { after, timer } => self.network.set_aligned_timer(id, after, timer),
        }
    }

    /// Carries out a node's outputs with one message for each receiver, adds them to the trail, and removes them.
    #[cold]
    fn carry_out_with_trail(&mut self, actor: Actor<'_>, trigger: Trigger, outputs: &mut Outbox) {
        let now = self.now();
        if let (Some(trail), Cause::Arrival(flight)) = (&mut self.trail, actor.cause) {
            trail.journeys.note(&Transit::of(flight), Some(now), None);
        }

        outputs.expand_multicast();
        let mut message_numbers = Vec::new();
        let mut is_usefulness_counted = false;
        for (index, output) in outputs.iter().enumerate() {
            if matches!(output, Output::Send { .. }) {
                // The network is about to give the message this number.
                message_numbers.push(self.network.last_number() + 1);
            }
            self.carry_out(actor, outputs, index, output, &mut is_usefulness_counted);
        }

        self.extend_trail(
            actor.id,
            trigger,
            outputs,
            &outputs.citations,
            &message_numbers,
        );
        outputs.citations.clear();
        outputs.clear();
    }

    /// Checks a packet, counts it, and sends it to each receiver.
    ///
    /// In WebAssembly it is not inlined, so that the page is smaller and loads sooner.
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
        if self.should_prefetch() {
            self.network.prefetch_for_send(from, receivers);
        }
        if self.mode.is_checked() {
            self.check_sending(from, receivers, packet, hops, cause);
        }

        self.note_if_favourite_is_sent(from, receivers, packet);
        if self.mode == RunMode::Full {
            self.count_for_books(from, packet, receivers.len() as u64);
        }

        let parent = match cause {
            Cause::Arrival(flight) => flight.number,
            // Messages are numbered from 1, so 0 means that there is no parent.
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

    /// Starts to time the spread of a node's favourite, if this packet is the first to carry it to another node. It looks at the
    /// packet because not every protocol reports that it sends the node's own favourite.
    #[inline(always)]
    fn note_if_favourite_is_sent(&mut self, from: NodeId, receivers: &[NodeId], packet: &Packet) {
        let rumors = packet.rumors();
        // This test is cheap, and saves the look-up for a single rumor that is only passed on.
        let may_carry_favourite =
            rumors.len() > 1 || rumors.first().is_some_and(|rumor| rumor.origin == from);
        if !may_carry_favourite {
            return;
        }

        let members = &self.members;
        self.coverage.sent_if(from, self.network.now(), || {
            !receivers.is_empty()
                && rumors
                    .iter()
                    .any(|rumor| is_current_favourite(members, from, rumor))
        });
    }

    /// Sends a message that may be duplicated, held or dropped to each receiver, and then logs the duplicates and drops.
    #[inline(never)]
    fn send_with_effects(&mut self, message: Multicast<'_>, receivers: &[NodeId]) {
        let mut outcomes = Vec::new();
        for to in receivers {
            self.network.send_with_effects(message, *to, &mut outcomes);
        }
        for outcome in &outcomes {
            self.log_outcome(outcome);
        }
    }

    /// Adds an entry about a message to the log of its receiver.
    pub(super) fn log_message(
        &mut self,
        flight: &Flight,
        event_kind: impl FnOnce(Transit, Packet) -> EventKind,
    ) {
        if self.mode.is_only_measured() {
            // A run that is only measured needs no entry, but counts the same work as `log` does.
            self.work += 1;
            return;
        }

        let transit = Transit {
            done_ppm: flight.progress_ppm(self.now()),
            ..Transit::of(flight)
        };
        let what = event_kind(transit, flight.packet.clone());
        if what.loss().is_some() {
            self.book_costs
                .note_outcome(flight, |outcomes| outcomes.lost += 1);
        } else if matches!(what, EventKind::Duplicated { .. }) {
            self.book_costs
                .note_outcome(flight, |outcomes| outcomes.duplicated += 1);
        }
        self.log(flight.to, what);
    }

    /// Logs that a message was dropped or duplicated when it was sent.
    pub(super) fn log_outcome(&mut self, outcome: &SendOutcome) {
        match outcome {
            SendOutcome::Dropped(flight) => {
                self.count_overflow(Limit::InFlight);
                self.log_message(flight, EventKind::Dropped);
            }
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

/// Adds a sample to the traffic series, if one is due before the clock moves to `next`.
#[inline(always)]
fn sample_traffic(traffic: &mut TrafficSeries, network: &Network<Timer>, next: SimTime) {
    if traffic.is_due(next) {
        traffic.note(next, traffic_of(network));
    }
}

/// Returns the message or timer by which the trail links an input to an earlier action. An injected message has no such link.
#[inline(always)]
fn trigger_of(input: &Input<'_>, cause: Cause<'_>) -> Trigger {
    match (input, cause) {
        (_, Cause::Arrival(flight)) if flight.from.is_some() => Trigger::Arrival(flight.number),
        (Input::Timer(Timer::Own(timer)), _) => Trigger::Timer(*timer),
        _ => Trigger::Other,
    }
}

/// Returns whether a rumor is about the favourite of node `id`, in the version that this node has now.
#[inline(always)]
fn is_current_favourite(members: &NodeMap<NodeEntry>, id: NodeId, rumor: &Message) -> bool {
    rumor.origin == id
        && members
            .get(id)
            .is_some_and(|member| member.node.version() == rumor.version)
}
