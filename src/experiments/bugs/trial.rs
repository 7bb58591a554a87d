//! One run of a search, and the decision whether it shows a bug.

use std::any::Any;
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};

use super::faults::Fault;
use super::report::{BugKind, Tried};
use super::subject::Subject;
use super::tables::{Change, Tables};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Memory, MessageAction};
use crate::invariants::Invariant;
use crate::journal::{Entry, EventKind};
use crate::message::NodeId;
use crate::network::Flight;
use crate::scenario::file::{SEED, ScenarioFile};
use crate::scenario::room::Room;
use crate::simulation::{Simulation, Status};

/// The most links between two nodes that have to agree: the exercise's TTL.
pub(super) const HOPS_MAX: u8 = 8;

/// The most nodes of a room in which a script is to blame for reaching a limit. In a larger one, a right protocol that keeps a message
/// for each peer and each favourite reaches it too.
const LIMITED_NODES_MAX: usize = 8;

/// The faults of a drawn run end early when so many messages wait for frozen nodes. More would push IDs out of `this.seen` while their
/// messages are still in flight, and so start a storm that is not the protocol's fault.
const WAITING_MAX: usize = 400;
/// Messages multiply if their number has grown by a fifth in each of so many rounds without a fault, and is large.
const GROWING_ROUNDS: u32 = 2;

/// The work of one step.
const SLICE_WORK: u64 = 2_000;

/// The rounds without a fault and without progress after which a room is suspected of never agreeing.
const SUSPECT_ROUNDS: u64 = 30;
/// The rounds without a message after which a room has fallen silent.
const SILENT_ROUNDS: u64 = 12;
/// The suspicion is certain after so many rounds, and so many more for each pair of nodes. A protocol may be slow because it sends little,
/// so one that has sent very many messages, or worked very much, gets fewer rounds.
const CERTAIN_ROUNDS: u64 = 3_000;
const CERTAIN_ROUNDS_PER_PAIR: u64 = 100;
const BUSY_MESSAGES: u64 = 15_000;
const BUSY_WORK: u64 = 10_000_000;
const BUSY_ROUNDS: u64 = 400;
/// In any case a room gets so many times as long as its progress since the latest fault has taken.
const SLOW_FACTOR: u64 = 20;
/// The rounds after the last command in which random faults have to end, and the messages after which any run does.
const FAULT_ROUNDS_MAX: u64 = 20_000;
const MESSAGES_MAX: u64 = 5_000_000;
/// The work after which any run ends: some ten seconds of a usual machine.
const RUN_WORK_MAX: u64 = 60_000_000;

/// A seed and timed commands.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) seed: Seed,
    /// Those of time zero come before all events, the others at the end of their instants.
    pub(super) commands: Vec<(SimTime, Command)>,
    /// The time for which it runs at least.
    pub(super) end: SimTime,
    /// Whether it was drawn at random, so that commands that are refused do not matter.
    pub(super) is_draft: bool,
}

impl Plan {
    pub(super) fn of_file(file: &ScenarioFile) -> Result<Self, String> {
        let run = file.begin(None, &[]).map_err(|e| e.to_string())?;
        if run.is_open_ended() {
            return Err("a command comes after run until; give it a time, like at 5s".to_owned());
        }
        let commands = run.to_come().into_iter();
        Ok(Self {
            seed: file.seed.unwrap_or(SEED),
            commands: commands
                .map(|(moment, command)| (moment.at, command.clone()))
                .collect(),
            end: file.end().map_or(SimTime::ZERO, |end| end.at),
            is_draft: false,
        })
    }
}

/// How long a trial waits for agreement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Patience {
    /// Until it suspects that the nodes never agree, which takes so many times as long as usual.
    Short(u64),
    /// Until that is as good as certain.
    Full,
}

#[derive(Clone, Debug)]
pub(super) enum Verdict {
    Passed,
    /// The nodes do not agree, but need not.
    Unclear,
    /// The room is too large for the limits of scripts, as this sentence says.
    Limited(String),
    Failed(Failure),
}

/// The first sign of a bug.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub(super) kind: BugKind,
    /// The time at which it shows.
    pub(super) at: SimTime,
    pub(super) sign: Sign,
}

#[derive(Clone, Debug)]
pub(super) enum Sign {
    /// The entry of the log with that number.
    Entry(u64),
    /// A row is replaced by an older one.
    Row(Change),
    /// The message of that number has caused so many others.
    Cascade(u64, u64),
    /// Messages multiply, until so many are in this place.
    Crowd(u64, &'static str),
    /// The name of the rule that is broken, or the text of a panic.
    Text(String),
    /// The script's invariant is broken.
    Script,
    /// A rule of flooding is broken, which the script claims.
    Claim(Invariant),
    /// Nothing has been learned for that long.
    Silence(Span),
    /// Messages have been sent for that long after all was known.
    Chatter(Span),
    /// The timers of this node fire without a pause.
    Busy(NodeId),
}

/// A run in progress.
#[derive(Debug)]
pub(super) struct Trial {
    subject: Subject,
    /// The commands of a drawn run may come earlier than they were drawn.
    pub(super) plan: Plan,
    patience: Patience,
    pub(super) room: Room,
    /// For each command so far, whether it was accepted.
    pub(super) accepted: Vec<bool>,
    /// The number of entries of the log that were read.
    read: u64,
    /// For each message that has arrived, by number, the first message of the chain that led to it; and the number of its consequences.
    chains: Vec<(u64, u64)>,
    tables: Tables,
    next_look: SimTime,
    /// The time of the latest fault or progress, the messages sent until then, and the most favourites that were known since that fault.
    still_since: (SimTime, u64),
    known: u64,
    disturbed_at: SimTime,
    /// The time at which the room was first suspected since then, and whether it agreed and only did not fall silent.
    suspected: Option<(SimTime, bool)>,
    /// The latest look before which a message was sent, and the messages sent until then.
    last_sent: (SimTime, u64),
    /// The messages of the latest round, and for how many rounds their number has been growing.
    growth: (u64, u32),
    /// The last message that was sent before the room had settled.
    last_to_end: Option<u64>,
    /// The time and the node of each new favourite.
    pub(super) favourites: Vec<(SimTime, NodeId)>,
}

impl Trial {
    pub(super) fn new(subject: &Subject, plan: Plan, patience: Patience) -> Self {
        Self {
            room: subject.room(plan.seed),
            subject: subject.clone(),
            plan,
            patience,
            accepted: Vec::new(),
            read: 0,
            chains: Vec::new(),
            tables: Tables::default(),
            next_look: SimTime::ZERO + Span::from_millis(subject.round),
            still_since: (SimTime::ZERO, 0),
            known: 0,
            disturbed_at: SimTime::ZERO,
            suspected: None,
            last_sent: (SimTime::ZERO, 0),
            growth: (0, 0),
            last_to_end: None,
            favourites: Vec::new(),
        }
    }

    /// Takes a short step; returns the verdict once there is one.
    pub(super) fn advance(&mut self) -> Option<Verdict> {
        let stepped = catch_unwind(AssertUnwindSafe(|| self.step()));
        let verdict = stepped.unwrap_or_else(|panic| {
            let sign = Sign::Text(panic_text(&*panic).to_owned());
            Some(failed(BugKind::Panic, self.room.now(), sign))
        })?;
        // A script that keeps everything breaks a limit during the long wait, which must not hide that the nodes do not agree.
        let is_late = matches!(&verdict, Verdict::Failed(failure) if failure.kind == BugKind::Mistake);
        let is_large = self.plan.is_draft && self.room.members().len() > LIMITED_NODES_MAX;
        Some(match (self.suspected.filter(|_| is_late), verdict) {
            (Some(suspicion), _) => self.confirmed(suspicion),
            (None, Verdict::Failed(failure)) if is_large => self
                .limit(&failure)
                .map_or(Verdict::Failed(failure), Verdict::Limited),
            (None, verdict) => verdict,
        })
    }

    /// Returns the line and the text of a failure, if it is that the script has reached a limit of its memory or its room.
    fn limit(&self, failure: &Failure) -> Option<String> {
        let Sign::Entry(number) = failure.sign else {
            return None;
        };
        let EventKind::Noted { text, place } = &self.room.journal().get(number)?.what else {
            return None;
        };
        let place = place.filter(|_| self.room.budget().is_stopped)?;
        Some(format!("line {}: {text}", place.line))
    }

    fn step(&mut self) -> Option<Verdict> {
        let due = self.plan.commands.get(self.accepted.len());
        let due = due.map(|(at, _)| *at).filter(|at| *at <= self.next_look);
        let mut broken = None;
        let is_there =
            due == Some(SimTime::ZERO) || self.run(due.unwrap_or(self.next_look), &mut broken);
        if is_there && due.is_some() {
            let (_, command) = &self.plan.commands[self.accepted.len()];
            // A command that panics is part of the case.
            self.accepted.push(true);
            if self.room.simulation.apply(command).is_ok() {
                self.disturb();
                broken = self.older_version().or_else(|| self.broken_rule());
            } else if self.plan.is_draft {
                *self.accepted.last_mut()? = false;
            } else {
                return Some(Verdict::Unclear);
            }
        }
        let found = [
            self.read_log(),
            self.broken_script(),
            broken,
            self.crowd(),
            self.busy_node(),
        ];
        if let Some(first) = found.into_iter().flatten().min_by_key(|failure| failure.at) {
            return Some(Verdict::Failed(first));
        }
        if self.sent() > MESSAGES_MAX || self.room.work() > RUN_WORK_MAX {
            return Some(Verdict::Unclear);
        }
        if !is_there || due.is_some() {
            return None;
        }
        self.next_look = self.next_look + self.rounds(1);
        self.look()
    }

    /// Lets a little time pass, and stops at a bug that shows in the nodes' states. Returns whether the run has reached the deadline.
    fn run(&mut self, deadline: SimTime, broken: &mut Option<Failure>) -> bool {
        let enough = self.room.work() + SLICE_WORK;
        while self.room.simulation.step_until(deadline) {
            *broken = self.older_version().or_else(|| self.broken_rule());
            if broken.is_some() || self.room.work() >= enough {
                return false;
            }
        }
        self.room.simulation.run_until(deadline, u64::MAX);
        true
    }

    fn rounds(&self, rounds: u64) -> Span {
        Span::from_millis(self.subject.round * rounds)
    }

    pub(super) fn sent(&self) -> u64 {
        self.room.network().last_number()
    }

    fn disturb(&mut self) {
        self.disturbed_at = self.room.now();
        self.still_since = (self.room.now(), self.sent());
        (self.known, self.suspected, self.last_to_end) = (0, None, None);
        self.growth.1 = 0;
    }

    // -- bugs that show in one event --

    fn older_version(&mut self) -> Option<Failure> {
        let mut changes = self.tables.changes(&self.room).0.into_iter();
        Some(Failure {
            kind: BugKind::OlderVersion,
            at: self.room.now(),
            sign: Sign::Row(changes.find(Change::goes_back)?),
        })
    }

    fn broken_rule(&self) -> Option<Failure> {
        let mut rules = self.subject.rules.iter();
        let has_nodes = !self.room.members().is_empty();
        let (name, _) = rules.find(|(_, holds)| has_nodes && !holds(&self.room))?;
        Some(Failure {
            kind: BugKind::Invariant,
            at: self.room.now(),
            sign: Sign::Text(name.clone()),
        })
    }

    fn broken_script(&self) -> Option<Failure> {
        let by_invariant = self
            .room
            .broken_invariant()
            .map(|finding| (finding.at, Sign::Script));
        // They count as broken only if the script claims them.
        let claimed = [Invariant::Ttl, Invariant::Floods]
            .into_iter()
            .filter_map(|rule| {
                let (at, _) = self.room.invariants().standing(rule).violation.as_ref()?;
                self.room.script().map(|_| (*at, Sign::Claim(rule)))
            });
        let (at, sign) = by_invariant.into_iter().chain(claimed).min_by_key(|(at, _)| *at)?;
        let kind = BugKind::Invariant;
        Some(Failure { kind, at, sign })
    }

    fn busy_node(&self) -> Option<Failure> {
        let sign = Sign::Busy(self.room.budget().busy_node?);
        Some(Failure {
            kind: BugKind::BusyTimers,
            at: self.room.now(),
            sign,
        })
    }

    /// Returns the most messages that one message may cause. Flooding every favourite over every link, with answers, takes half as many,
    /// and a rumor with the highest TTL can cross 255 links.
    fn cascade_max(&self) -> u64 {
        300 + 4 * (self.room.members().len() as u64).pow(3)
    }

    /// Finds messages that multiply by way of timers.
    fn crowd(&self) -> Option<Failure> {
        let in_flight = self.room.network().in_flight() as u64;
        if in_flight <= 20 * self.cascade_max() {
            return None;
        }
        // Answers come in bursts when a node thaws, and those that multiply are a cascade.
        let is_moving = |flight: &&Flight| {
            flight.parent == 0 && !flight.waits() && !flight.is_touched && !flight.is_held()
        };
        let moving = self.room.network().flights_unsorted().filter(is_moving);
        let moving = moving.count() as u64;
        (moving > 20 * self.cascade_max()).then(|| Failure {
            kind: BugKind::EndlessMessages,
            at: self.room.now(),
            sign: Sign::Crowd(moving, "in flight"),
        })
    }

    fn read_log(&mut self) -> Option<Failure> {
        let (most, mut is_disturbed) = (self.cascade_max(), false);
        let journal = self.room.simulation.journal();
        for number in std::mem::replace(&mut self.read, journal.length())..journal.length() {
            let Some(Entry { at, node, what, .. }) = journal.get(number) else {
                continue;
            };
            let failure = |kind, sign| {
                Some(Failure {
                    kind,
                    at: *at,
                    sign,
                })
            };
            match what {
                EventKind::Noted { place: Some(_), .. } => {
                    return failure(BugKind::Mistake, Sign::Entry(number));
                }
                EventKind::Lost(..) | EventKind::Duplicated { .. } => is_disturbed = true,
                EventKind::Picked { .. } => self.favourites.push((*at, *node)),
                _ => {}
            }
            let Some(transit) = what.arrival() else {
                continue;
            };
            let place = transit.number as usize;
            if self.chains.len() <= place {
                self.chains.resize(place + 1, (0, 0));
            }
            // A message with several favourites has several entries.
            if self.chains[place].0 == 0 {
                let first = first_of(&self.chains, transit.number, transit.parent);
                self.chains[place].0 = first;
                let caused = &mut self.chains[first as usize].1;
                *caused += u64::from(first != transit.number);
                if *caused > most {
                    return failure(BugKind::EndlessMessages, Sign::Cascade(first, *caused));
                }
            }
        }
        if is_disturbed {
            self.disturb();
        }
        None
    }

    // -- the end of a run --

    /// Decides, once a round, whether the room has settled or never will.
    fn look(&mut self) -> Option<Verdict> {
        let now = self.room.now();
        let commanded = self
            .plan
            .commands
            .last()
            .map_or(SimTime::ZERO, |(at, _)| *at);
        let new = self.sent() - self.last_sent.1;
        if new > 0 {
            self.last_sent = (now, self.sent());
        }
        if now < commanded {
            self.hurry();
            return None;
        }
        let is_growing = 5 * new > 6 * self.growth.0;
        self.growth = (new, if is_growing { self.growth.1 + 1 } else { 0 });
        if self.growth.1 >= GROWING_ROUNDS && new > 10 * self.cascade_max() {
            return Some(failed(
                BugKind::EndlessMessages,
                now,
                Sign::Crowd(new, "in one round"),
            ));
        }
        let is_late = |flight: &Flight| flight.is_touched && !flight.is_held() && !flight.waits();
        if self.room.network().flights_unsorted().any(is_late) {
            self.disturb();
            return None;
        }
        let agrees = self.subject.may_disagree || self.room.coverage().is_complete();
        // A protocol that falls silent in a quiet room has to do so after faults too, unless it waits for a dead node.
        let is_whole = running(&self.room).len() == self.room.members().len();
        let silent_after = self.silent_after().filter(|_| agrees && is_whole);
        let is_noisy = now < self.last_sent.0 + self.rounds(SILENT_ROUNDS * self.subject.stretch());
        if agrees && !(silent_after.is_some() && is_noisy) {
            self.suspected = None;
            return self.has_settled(commanded).then_some(Verdict::Passed);
        }
        let (known, pairs) = self.room.coverage().pairs();
        if known > self.known || self.suspected.is_some_and(|(_, agreed)| agreed != agrees) {
            (self.known, self.suspected) = (known.max(self.known), None);
            self.still_since = (now, self.sent());
        }
        let (since, sent) = self.still_since;
        if self.disturbed_at > commanded + self.rounds(FAULT_ROUNDS_MAX) {
            return Some(Verdict::Unclear);
        }
        let has_waited = |rounds| now >= since + self.rounds(rounds);
        let usual = silent_after.map_or(0, |rounds| {
            2 * rounds + SILENT_ROUNDS * self.subject.stretch()
        });
        if !has_waited(SUSPECT_ROUNDS + usual) {
            return None;
        }
        let stretch = self.subject.stretch();
        let taken = since.since(self.disturbed_at).as_micros();
        let is_long = has_waited(stretch * (CERTAIN_ROUNDS + CERTAIN_ROUNDS_PER_PAIR * pairs))
            || has_waited(stretch * BUSY_ROUNDS)
                && (self.sent() - sent > BUSY_MESSAGES || self.room.work() > BUSY_WORK);
        let is_short = |times| has_waited(times * SUSPECT_ROUNDS);
        let is_certain = matches!(self.patience, Patience::Short(times) if is_short(times))
            || is_long && now.since(since).as_micros() >= SLOW_FACTOR * taken;
        if (is_certain || self.suspected.is_none()) && !has_to_agree(&self.room) {
            return Some(if agrees {
                Verdict::Passed
            } else {
                Verdict::Unclear
            });
        }
        let suspicion = *self.suspected.get_or_insert((now, agrees));
        is_certain.then(|| self.confirmed(suspicion))
    }

    /// Returns the rounds after which a room like this one falls silent without faults, if it does.
    fn silent_after(&self) -> Option<u64> {
        // A protocol may be silent as a pair and periodic as soon as it meets duplicates, so a pair counts only after a loss.
        let tally = self.room.network().tally();
        let is_pair = self.room.members().len() == 2 && tally.lost + tally.dropped > 0;
        let [of_two, of_three] = self.subject.silent_after;
        of_three.or(of_two.filter(|_| is_pair))
    }

    /// Gives the remaining commands of a drawn run now, if too many messages wait.
    fn hurry(&mut self) {
        let waiting = self
            .room
            .network()
            .flights_unsorted()
            .filter(|flight| flight.waits());
        if self.plan.is_draft && waiting.count() > WAITING_MAX {
            self.plan.end = self.room.now();
            for (at, _) in &mut self.plan.commands[self.accepted.len()..] {
                *at = self.plan.end;
            }
        }
    }

    /// Returns whether a room that agrees has had its time, and the messages of that time have had all their consequences.
    fn has_settled(&mut self, commanded: SimTime) -> bool {
        // Without agreement to wait for, news gets the time to cross the room.
        let rounds = if self.subject.may_disagree {
            HOPS_MAX.into()
        } else {
            2
        };
        if self.room.now() < self.plan.end.max(commanded + self.rounds(rounds)) {
            return false;
        }
        let sent = self.sent();
        let last = *self.last_to_end.get_or_insert(sent);
        let goes_on = |flight: &Flight| {
            let is_old = first_of(&self.chains, flight.number, flight.parent) <= last;
            is_old && !flight.waits() && !flight.is_held()
        };
        !self.room.network().flights_unsorted().any(goes_on)
    }

    fn confirmed(&self, (at, agrees): (SimTime, bool)) -> Verdict {
        let waited = self.room.now().since(self.still_since.0);
        if agrees {
            failed(BugKind::EndlessMessages, at, Sign::Chatter(waited))
        } else {
            failed(BugKind::Disagreement, at, Sign::Silence(waited))
        }
    }

    /// Returns what the run has tried.
    pub(super) fn tried(&self, verdict: &Verdict) -> Tried {
        let (run, network) = (&*self.room, self.room.network());
        let mut tried = Tried {
            runs: 1,
            unclear: matches!(verdict, Verdict::Unclear).into(),
            limited: matches!(verdict, Verdict::Limited(_)).into(),
            limit: match verdict {
                Verdict::Limited(what) => Some((run.members().len() as u64, what.clone())),
                _ => None,
            },
            nodes: run.members().len() as u64,
            time_us: run.now().as_micros(),
            messages: network.tally().sent,
            favourites: self.favourites.len() as u64,
            ..Tried::default()
        };
        tried.faults[Fault::Loss as usize] = network.tally().lost + network.tally().dropped;
        tried.faults[Fault::Duplicate as usize] = network.tally().duplicated;
        for given in run.commands() {
            let (fault, count) = match &given.command {
                Command::Intercept {
                    messages: (first, last),
                    link,
                    action: MessageAction::Delay(_),
                } => {
                    let links = run.find_links(link).unwrap_or_default().into_iter();
                    let late = |link| (network.sent_on(link).min(*last) + 1).saturating_sub(*first);
                    (Fault::Reorder, links.map(late).sum())
                }
                Command::Partition(_) | Command::Cut(_) => (Fault::Partition, 1),
                Command::Freeze(_) => (Fault::Freeze, 1),
                Command::Restart {
                    memory: Memory::Books,
                    ..
                } => (Fault::Restart, 1),
                Command::Restart { .. } => (Fault::Amnesia, 1),
                _ => continue,
            };
            tried.faults[fault as usize] += count;
        }
        tried
    }
}

/// Returns the text of a panic.
pub(crate) fn panic_text(panic: &dyn Any) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
    text.unwrap_or("no reason is given")
}

fn failed(kind: BugKind, at: SimTime, sign: Sign) -> Verdict {
    Verdict::Failed(Failure { kind, at, sign })
}

/// Returns the first message of the chain that has led to a message.
fn first_of(chains: &[(u64, u64)], number: u64, parent: u64) -> u64 {
    match chains.get(parent as usize) {
        Some(&(first, _)) if first > 0 => first,
        _ => number,
    }
}

/// Returns the nodes that are not dead.
pub(super) fn running(run: &Simulation) -> Vec<NodeId> {
    let members = run.members().iter();
    let running = members.filter(|(_, member)| member.status != Status::Dead);
    running.map(|(id, _)| id).collect()
}

/// Returns whether the faults are over, and a short chain of peers leads from each running node to each other.
fn has_to_agree(run: &Simulation) -> bool {
    let network = run.network();
    let is_calm = network.links.is_whole()
        && network.holds().is_empty()
        && run.schedules().all().is_empty()
        && run.settings().repick().is_none()
        && run
            .members()
            .values()
            .all(|member| member.status != Status::Frozen);
    let nodes = running(run);
    let reaches_all = |from: &NodeId| {
        let mut left: Vec<NodeId> = nodes.iter().copied().filter(|id| id != from).collect();
        let mut next = VecDeque::from([(*from, 0)]);
        while let Some((node, hops)) = next.pop_front().filter(|(_, hops)| *hops < HOPS_MAX) {
            let peers = left.extract_if(.., |peer| run.can_tell(node, *peer));
            next.extend(peers.map(|peer| (peer, hops + 1)));
        }
        left.is_empty()
    };
    is_calm && nodes.len() > 1 && nodes.iter().all(reaches_all)
}
