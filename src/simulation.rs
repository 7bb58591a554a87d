//! A run: the nodes, the network between them, and the recording of all commands.
//!
//! There are two ways to change a run: [`apply`](Simulation::apply) a command, or let simulated time pass
//! ([`step`](Simulation::step), [`run_until`](Simulation::run_until)). Both are deterministic: equal recordings give
//! equal runs, event for event, with equal [fingerprints](Simulation::fingerprint). Splitting a span of time into
//! several calls does not change the result.
//!
//! A run can be cloned at any instant. The clone is independent.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::rng::{Fingerprint, Seed};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, NodeRef, Setting};
use crate::message::directory::Directory;
use crate::message::node_map::NodeMap;
use crate::message::{BookId, NodeId};
use crate::network::topology::Topology;
use crate::network::{Flight, Network};
use crate::node::{Node, Timer};
use crate::protocol::guide;
use crate::protocol::script::{Budget, Diagnostic, Finding, Program, ProtocolStatus};
use crate::protocol::settings::Settings;
use crate::protocol::{CustomProtocol, Outbox, ProtocolConfig};
use crate::simulation::invariants::{FloodWatch, Invariants};
use crate::simulation::journal::{Entry, EventKind, Journal};
use crate::simulation::metrics::{Coverage, Point, Series, Traffic, TrafficSeries, Usefulness};
use crate::simulation::recording::migration::is_former_default;
use crate::simulation::recording::{Recording, RecordingError, TimedCommand};

pub(crate) use book_costs::{BookCost, BookOutcomes};
pub(crate) use goals::{Goal, StopCondition};
use mode::RunMode;
pub(crate) use node_faults::FaultSet;
pub(crate) use node_faults::{Forger, Health};
pub(crate) use reachability::Islands;
pub(crate) use reachability::{Barrier, Block, Obstacle, PendingJoin, Tellers, Ways};
pub(crate) use resolve::EMPTY_ROOM;
pub(crate) use schedules::{Schedule, Schedules};
pub(crate) use stored::CompactRun;
pub use summary::Summary;

mod apply;
mod book_costs;
mod coverage;
mod creating;
mod events;
mod faults;
mod findings;
mod fingerprint;
mod goals;
pub(crate) mod invariants;
pub(crate) mod journal;
mod last_change;
mod lifecycle;
pub(crate) mod metrics;
mod mode;
mod node_faults;
mod node_inputs;
pub(crate) mod overflow;
mod pending;
pub(crate) mod question;
mod reachability;
pub(crate) mod recording;
mod replay;
pub(crate) mod requests;
mod resolve;
mod schedules;
mod state;
mod stored;
mod summary;
pub(crate) mod switches;
pub(crate) mod trail;
pub(crate) mod watchers;
mod work;

use fingerprint::fingerprint_entry;

/// The number of ports in ranges of a command that cost a unit of work.
const PORTS_PER_UNIT: u64 = 64;

/// The number of events, or of steps of a command, between two calls of [`keep_heap_headroom`](crate::base::heap::keep_heap_headroom).
const STEPS_PER_HEADROOM: u64 = 1_024;

/// The state of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Running.
    Up,
    /// Frozen; arriving messages wait.
    Frozen,
    /// Killed; arriving messages are lost.
    Dead,
}

/// A node, and what the run keeps about it. It fills one line of the processor's cache.
#[derive(Clone, Debug)]
#[repr(align(64))]
pub(crate) struct NodeEntry {
    /// The node itself. Shared between snapshots until one of them changes it.
    pub node: Rc<Node>,
    /// Increases whenever anything about this node changes.
    pub revision: u64,
    /// The number of its latest journal entry.
    pub last_entry: Option<u64>,
    /// Its state.
    pub status: Status,
    /// The time at which it last stopped running.
    pub down_since: SimTime,
    /// Its other faults.
    pub health: Health,
    /// The schedule that froze or killed it; `None` if a person did, or has changed its state since.
    pub by: Option<u32>,
    /// The number of times that it suspected a node or declared it dead on its own evidence: rightly, and wrongly.
    pub accused: (u32, u32),
}

/// What the run keeps about a node that has left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DepartedNode {
    /// The time at which it left.
    pub at: SimTime,
    /// Its last favourite.
    pub favourite: BookId,
    /// The version of its last favourite.
    pub version: u64,
    /// The number of its latest journal entry.
    pub last_entry: Option<u64>,
}

/// The result of running for a limited amount of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ran {
    /// The run reached its deadline.
    ToTheEnd,
    /// The run stopped early, because the work limit was reached.
    OutOfWork,
}

/// A run.
#[derive(Clone, Debug)]
pub struct Simulation {
    seed: Seed,
    /// The seed for names and first favourites; the run's own, unless the people are those of another run.
    people: Seed,
    /// The seed for names, if it was set separately.
    names: Seed,
    /// The protocol that the room is about, if a command has said so.
    chosen: Option<guide::Entry>,
    /// Shared between snapshots until one of them is given another command.
    commands: Rc<Vec<TimedCommand>>,
    /// The number of events before each command.
    given_after: Rc<Vec<u64>>,
    /// The size of the recorded commands, in bytes.
    commands_bytes: usize,
    settings: Settings,
    /// The protocols that the nodes run.
    choice: ProtocolConfig,
    /// The protocol of another crate that nodes can run. Each gets a copy.
    custom: Option<Rc<dyn CustomProtocol>>,
    /// Whether the nodes have not been told to run that yet. It may have the name of the one that they run.
    is_custom_new: bool,
    /// The latest script.
    script: Option<Rc<Program>>,
    /// What it has used.
    budget: Budget,
    protocol_status: ProtocolStatus,
    /// All nodes in order of creation, if every node knows all others without being told. Shared between snapshots
    /// until a node comes or goes.
    everybody: Option<Rc<Vec<NodeId>>>,
    topology: Topology,
    directory: Rc<Directory>,
    members: NodeMap<NodeEntry>,
    /// The nodes that have left. Shared between snapshots until one of them changes it.
    gone: Rc<NodeMap<DepartedNode>>,
    network: Network<Timer>,
    coverage: Coverage,
    last_change: last_change::LastChange,
    book_costs: book_costs::BookCosts,
    usefulness: Usefulness,
    series: Series,
    traffic: TrafficSeries,
    /// Shared between snapshots until one of them takes a sample.
    answers: Rc<question::AnswerHistory>,
    /// What the polls of a script's answers have shown.
    watch: question::Watch,
    /// Shared between snapshots until one of them gets a request.
    requests: Rc<requests::Requests>,
    journal: Journal,
    /// Shared between snapshots until a node fails or comes back.
    failures: Rc<watchers::Failures>,
    mode: RunMode,
    invariants: Invariants,
    floods: FloodWatch,
    fingerprint: Fingerprint,
    schedules: Schedules,
    /// The first source of forged messages, if there is any.
    forger: Option<Forger>,
    /// The origin of the current command.
    command_origin: CommandOrigin,
    /// The command whose steps are not all done, if there is one.
    pending: Option<Box<pending::PendingCommand>>,
    events: u64,
    /// The number of times that a node declared a silent one dead on its own evidence.
    found_dead: u64,
    overflows: overflow::Overflows,
    /// The number of mistakes that nodes made whose protocol is a script.
    mistakes: u64,
    /// The latest of them. The log may have dropped it.
    latest_mistake: Option<Rc<Diagnostic>>,
    script_warnings: Vec<Finding>,
    broken_invariant: Option<Box<Finding>>,
    /// Whether scripts note which of their statements run.
    notes_reach: bool,
    /// Whether coverage is to be recomputed when the current command completes.
    is_recounting: bool,
    /// The computing cost so far, used for time slices. It never affects results.
    work: u64,
    /// The number of events so far at the current instant.
    events_of_instant: u64,
    /// Whether time has passed since the last step. Then the clock may be later than the last event, and void timers
    /// may have been removed.
    has_time_passed_since_step: bool,
    /// The incarnation with which each node has last objected, as far as the journal has a note of it.
    noted_objections: BTreeMap<NodeId, u32>,
    /// Reused between events, which avoids allocations.
    outputs: Outbox,
    /// The rules that were applied, if this is a replay that asks for them.
    trail: Option<Box<trail::Trail>>,
}

/// The origin of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CommandOrigin {
    /// A person. The command is recorded.
    Person,
    /// A schedule, by number. The command is noted in the journal.
    Schedule(u32),
    /// A schedule whose command is applied again after the settings beneath it changed. Nothing is noted.
    Reapplied(u32),
}

/// The cause of a node's action.
#[derive(Clone, Copy)]
enum Cause<'a> {
    Arrival(&'a Flight),
    Other,
}

impl Simulation {
    /// Returns an empty run at time zero.
    #[must_use]
    pub fn new(seed: Seed) -> Self {
        Self::with_people(seed, seed)
    }

    /// Returns an empty run at time zero. Nodes created automatically get the names and favourites that they would have
    /// in a run with the seed `people`, so that commands which name them work in both runs.
    #[must_use]
    pub fn with_people(seed: Seed, people: Seed) -> Self {
        Self {
            seed,
            people,
            names: people,
            chosen: None,
            commands: Rc::default(),
            given_after: Rc::default(),
            commands_bytes: 0,
            settings: Settings::default(),
            choice: ProtocolConfig::default(),
            custom: None,
            is_custom_new: false,
            script: None,
            budget: Budget::default(),
            protocol_status: ProtocolStatus::default(),
            everybody: None,
            topology: Topology::default(),
            directory: Rc::default(),
            members: NodeMap::default(),
            gone: Rc::default(),
            network: Network::new(seed),
            coverage: Coverage::default(),
            last_change: last_change::LastChange::default(),
            book_costs: book_costs::BookCosts::default(),
            usefulness: Usefulness::default(),
            series: Series::default(),
            traffic: TrafficSeries::default(),
            answers: Rc::default(),
            watch: question::Watch::default(),
            requests: Rc::default(),
            journal: Journal::default(),
            failures: Rc::default(),
            mode: RunMode::Full,
            invariants: Invariants::default(),
            floods: FloodWatch::default(),
            fingerprint: Fingerprint::new(seed),
            schedules: Schedules::default(),
            forger: None,
            command_origin: CommandOrigin::Person,
            pending: None,
            events: 0,
            found_dead: 0,
            overflows: overflow::Overflows::default(),
            mistakes: 0,
            latest_mistake: None,
            script_warnings: Vec::new(),
            broken_invariant: None,
            notes_reach: false,
            is_recounting: false,
            work: 0,
            events_of_instant: 0,
            has_time_passed_since_step: false,
            outputs: Outbox::default(),
            noted_objections: BTreeMap::new(),
            trail: None,
        }
    }

    /// Reduces the log to failures and opinions from now on, which leaves memory for a crowd
    /// of nodes. Meant for the terminal, where nobody inspects single nodes.
    pub fn disable_log(&mut self) {
        self.journal.set_brief(true);
        self.mode = self.mode.max(RunMode::WithoutLog);
    }

    /// [Disables the log](Self::disable_log) and stops the fingerprint, for one run of a series of which only the measures are read.
    /// The [revisions](NodeEntry::revision) of its nodes miss some changes.
    pub(crate) fn measure_and_check(&mut self) {
        self.disable_log();
        self.mode = RunMode::MeasuredAndChecked;
    }

    /// Like [`measure_and_check`](Self::measure_and_check), for a run whose [invariants](Self::invariants) are not read
    /// either. Most of them are no longer checked.
    pub(crate) fn measure_only(&mut self) {
        self.disable_log();
        self.mode = RunMode::Measured;
    }

    /// Returns it with a protocol that the command `protocol custom` makes the nodes run.
    #[must_use]
    pub fn with_protocol(mut self, protocol: impl CustomProtocol + 'static) -> Self {
        self.custom = Some(Rc::new(protocol));
        self.is_custom_new = true;
        self
    }

    /// Returns the protocol that the room is about, while it still runs. Piggyback and SWIM run as the same pair, for example.
    pub(crate) fn chosen_protocol(&self) -> Option<guide::Entry> {
        self.chosen.filter(|entry| entry.is_in(&self.choice))
    }

    /// Returns whether that protocol is about who is alive, or about who knows whom.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn is_about_members(&self) -> bool {
        self.chosen_protocol()
            .is_some_and(|entry| entry.about.is_about_members())
    }

    /// Returns an empty run at time zero with the seed, the people and the custom protocol of this one.
    #[must_use]
    pub fn anew(&self) -> Self {
        Self {
            custom: self.custom.clone(),
            ..Self::with_people(self.seed, self.people)
        }
    }

    /// Replays a recording up to its end. Commands planned for later are ignored.
    ///
    /// # Errors
    /// Returns one sentence if a command cannot be applied at its moment. This never happens with a recording of a run.
    pub fn replay(recording: &Recording) -> Result<Self, RecordingError> {
        Self::new(recording.seed).replay_with(recording)
    }

    /// Replays a recording like [`replay`](Self::replay), with the custom protocol of this run.
    ///
    /// # Errors
    /// As [`replay`](Self::replay).
    pub fn replay_with(&self, recording: &Recording) -> Result<Self, RecordingError> {
        let mut simulation = self.anew();
        if recording.seed != self.seed {
            simulation = Self {
                custom: simulation.custom,
                ..Self::new(recording.seed)
            };
        }
        let is_past = |given: &&TimedCommand| given.moment.at <= recording.end.at;
        for given in recording.commands.iter().filter(is_past) {
            simulation.run_to(given.moment).map_err(RecordingError)?;
            simulation.apply(&given.command).map_err(|why| {
                RecordingError(format!("at {} {}: {why}", given.moment, given.command))
            })?;
        }
        simulation.run_to(recording.end).map_err(RecordingError)?;
        Ok(simulation)
    }

    // -- passing time --

    /// Processes the next event, however far away. Returns whether there was one.
    pub fn step(&mut self) -> bool {
        self.step_until(SimTime::MAX)
    }

    /// Processes all events up to and including `deadline`, and then moves the clock there. No event begins after
    /// [`work`](Self::work) has grown by `work_max`.
    pub fn run_until(&mut self, deadline: SimTime, work_max: u64) -> Ran {
        if self.run_at_most(work_max, deadline) == Ran::ToTheEnd {
            return Ran::ToTheEnd;
        }
        if self.is_amid_command() || self.next_at().is_some_and(|at| at <= deadline) {
            return Ran::OutOfWork;
        }
        self.pass(deadline);
        Ran::ToTheEnd
    }

    /// Does the same as [`run_until`](Self::run_until), but leaves the clock at the last event if the work limit was
    /// reached.
    pub fn run_at_most(&mut self, work_max: u64, deadline: SimTime) -> Ran {
        self.run_towards([Goal::Nothing; 2], deadline, work_max)
    }

    /// Runs until the deadline, the work limit or one of the goals is reached. Only the deadline counts as [`Ran::ToTheEnd`], and moves
    /// the clock past the last event.
    fn run_towards(&mut self, goals: [Goal; 2], deadline: SimTime, work_max: u64) -> Ran {
        let enough = self.work.saturating_add(work_max);
        let is_ready = self.work < enough && self.advance_command(enough);
        if !is_ready || self.process_events(goals, deadline, enough) {
            return Ran::OutOfWork;
        }
        self.pass(deadline);
        Ran::ToTheEnd
    }

    /// Runs to a moment of an instant that has not passed yet, or as near to it as the instant's events allow. A saved file counts the
    /// events of the run that it was saved from, and another seed or default changes their number.
    ///
    /// # Errors
    /// Returns one sentence if the instant has passed.
    pub fn run_to(&mut self, moment: Moment) -> Result<(), String> {
        let now = self.now();
        if moment.at < now {
            return Err(format!("{moment} has passed: the run has reached {now}"));
        }
        let Some(events) = moment.events else {
            self.run_until(moment.at, u64::MAX);
            return Ok(());
        };
        if moment.at > now {
            self.run_until(moment.at - Span::from_micros(1), u64::MAX);
            self.pass_to(moment.at);
        }
        while self.events_of_instant < events && self.step_until(moment.at) {}
        Ok(())
    }

    /// Returns whether no event is due up to and including an instant.
    #[must_use]
    pub fn is_over(&self, instant: SimTime) -> bool {
        let is_scheduled = self.schedules.next_at().is_some_and(|at| at <= instant);
        !is_scheduled && !self.network.has_until(instant)
    }

    /// Returns the number of events so far at an instant that has not passed.
    #[must_use]
    pub fn events_at(&self, instant: SimTime) -> u64 {
        if instant == self.now() {
            self.events_of_instant
        } else {
            0
        }
    }

    /// Returns the current moment, in the form that recordings use.
    #[must_use]
    pub fn moment(&self) -> Moment {
        let is_amid = self.next_at() == Some(self.now());
        Moment {
            at: self.now(),
            events: is_amid.then_some(self.events_of_instant),
        }
    }

    /// Moves the clock to an instant up to which no event is due, except void and waiting timers.
    fn pass(&mut self, instant: SimTime) {
        if instant > self.now() {
            self.events_of_instant = 0;
        }
        self.has_time_passed_since_step = true;
        self.network.advance_past(instant);
        self.poll_answers_if_due();
    }

    /// Moves the clock to an instant before which no event is due.
    fn pass_to(&mut self, instant: SimTime) {
        if instant > self.now() {
            self.events_of_instant = 0;
            self.has_time_passed_since_step = true;
            self.network.advance_to(instant);
            self.poll_answers_if_due();
        }
    }

    /// Returns the current values as a point of the time series.
    pub(crate) fn point(&self) -> Point {
        let tally = self.network.tally();
        let rumors = self.usefulness;
        Point {
            at: self.now(),
            coverage_ppm: self
                .watch
                .right_ppm()
                .unwrap_or_else(|| self.coverage.share_ppm()),
            sent: tally.sent,
            new: rumors.new,
            repeats: rumors.stale + rumors.duplicates + rumors.forged,
            lost: tally.lost + tally.cut + tally.dead + tally.dropped,
        }
    }

    // -- journal and recording --

    fn log(&mut self, id: NodeId, what: EventKind) {
        let at = self.now();
        self.work += 1;
        if !self.mode.is_only_measured() {
            fingerprint_entry(&mut self.fingerprint, at, id, &what);
        }
        if let Some(trail) = &mut self.trail {
            trail.journeys.note_entry(at, &what);
        }
        self.add_entry(at, id, what);
    }

    /// Adds an entry to the journal, and nothing to the fingerprint.
    #[inline(always)]
    fn add_entry(&mut self, at: SimTime, id: NodeId, what: EventKind) {
        if !self.journal.keeps(at, &what) {
            if let Some(member) = self.members.get_mut(id) {
                member.revision += 1;
            }
            return;
        }
        let previous = self.last_entry(id);
        let entry = Entry {
            at,
            node: id,
            what,
            previous,
        };
        if let Some(turn) = entry.turn() {
            self.note_turn(turn);
        }
        let member = self.members.get_mut(id);
        let number = self.journal.add(entry);
        if let Some(member) = member {
            member.last_entry = number.or(previous);
            member.revision += 1;
        } else if self.gone.get(id).is_some()
            && let Some(gone) = Rc::make_mut(&mut self.gone).get_mut(id)
        {
            gone.last_entry = number.or(previous);
        }
    }

    fn record(&mut self, command: &Command) {
        // Each port of a range is looked up, so that a long range costs time even in a small room.
        let ports: usize = command.nodes().iter().map(NodeRef::count).sum();
        self.work += ports as u64 / PORTS_PER_UNIT;
        self.note_possible_change(command.starts_afresh());
        match self.command_origin {
            CommandOrigin::Person => {}
            CommandOrigin::Schedule(number) => return self.log_scheduled(number, command, None),
            CommandOrigin::Reapplied(_) => return,
        }
        let moment = self.moment();
        let command = self.as_recorded(command);
        let text = command.to_string();
        let given = TimedCommand { moment, command };
        // Names and the chosen protocol do not affect the fingerprint. Nor does the line that gives an earlier recording its default back.
        if !matches!(
            given.command,
            Command::Set(Setting::Names(_) | Setting::Chosen(_))
        ) && !is_former_default(&given)
        {
            self.fingerprint.add(moment.at.as_micros());
            self.fingerprint.add_text(&text);
        }
        self.add_text_cost(&text);
        self.commands_bytes += given.recorded_bytes();
        Rc::make_mut(&mut self.commands).push(given);
        Rc::make_mut(&mut self.given_after).push(self.events);
        self.has_time_passed_since_step = false;
    }
}

/// Returns the traffic since the beginning.
fn traffic_of(network: &Network<Timer>) -> Traffic {
    let messages = network.tally();
    let bytes = network.tally_of_bytes();
    Traffic {
        sent: messages.sent + messages.duplicated,
        delivered: messages.delivered,
        gone: messages.ended() - messages.delivered,
        bytes: bytes.sent + bytes.duplicated,
    }
}

#[cfg(test)]
mod tests;
