//! A close-up: a few nodes, slowly, with the words on every message. The reader moves its time, kills nodes and cuts links.

use super::{address, passed};
use crate::analysis::news::{Audience, News};
use crate::base::english::capital;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, LinkRef, NodeRef};
use crate::experiments::essay::{SETTLED_AT, room, timetable};
use crate::message::{Liveness, NodeId};
use crate::page::figure::{Target, opinion};
use crate::runs::trial::{Stop, Trial};
use crate::simulation::{Simulation, Status};
pub(crate) use scenes::{Method, Scene};

mod picture;
mod scenes;
#[cfg(test)]
mod tests;

/// The time between two looks at whether the story is over, and the most that it lasts after the last fault.
const STEP: Span = Span::from_millis(100);
const LENGTH_MAX: Span = Span::from_secs(12);
/// The time that it goes on after the last fault, and after its end.
const LENGTH_MIN: Span = Span::from_secs(3);
const EPILOGUE: Span = Span::from_millis(700);
/// It plays that many times as fast while no message is in flight.
const HURRY: f64 = 3.0;
/// The person who crashes under SWIM, unless the reader takes that back.
const VICTIM: Target = Target::Person(2);

pub(crate) struct CloseUp {
    pub method: Method,
    pub scene: Scene,
    /// The address of the story in the playground.
    pub address: String,
    /// The run at the start of the story, and at the instant that is shown.
    start: Trial,
    trial: Trial,
    /// In order of time.
    faults: Vec<(SimTime, Target)>,
    until: SimTime,
    pub is_paused: bool,
}

impl CloseUp {
    pub(crate) fn new(method: Method) -> Self {
        let crash = (method == Method::Swim).then_some((SETTLED_AT, VICTIM));
        Self::with_faults(method, Vec::from_iter(crash))
    }

    /// Returns the story of another method in the same room, with the reader's faults.
    pub(crate) fn under(&self, method: Method) -> Self {
        Self::with_faults(method, self.faults.clone())
    }

    fn with_faults(method: Method, faults: Vec<(SimTime, Target)>) -> Self {
        let scene = method.scene();
        let room = room(scene.room).replace("{}", &room("people"));
        let mut lines = vec![(SimTime::ZERO, room)];
        lines.extend((method != Method::Swim).then(|| (SETTLED_AT, "book ada Emma".to_owned())));
        let mut trial = Trial::of(timetable(scene.seed, &lines));
        trial.run_until(SETTLED_AT, &mut ());

        let mut close_up = Self {
            method,
            scene,
            address: String::new(),
            start: trial.clone(),
            trial,
            faults,
            until: SETTLED_AT,
            is_paused: false,
        };
        close_up.replay_to(SETTLED_AT);
        close_up
    }

    pub(crate) fn is_playing(&self) -> bool {
        !self.is_paused && !self.is_over()
    }

    pub(crate) fn is_over(&self) -> bool {
        self.trial.run.now() >= self.until
    }

    /// Returns the time since the start, and the length of the story.
    pub(crate) fn progress(&self) -> (Span, Span) {
        (
            self.trial.run.now().since(SETTLED_AT),
            self.until.since(SETTLED_AT),
        )
    }

    /// Lets it play for some real time.
    pub(crate) fn play(&mut self, elapsed_ms: f64) {
        let haste = if self.trial.run.network().in_flight() == 0 {
            HURRY
        } else {
            1.0
        };
        let now = self.trial.run.now() + passed(elapsed_ms, self.scene.speed * haste);
        self.trial.run_until(now.min(self.until), &mut ());
    }

    /// Pauses or goes on. At the end it plays again.
    pub(crate) fn pause_or_play(&mut self) {
        self.is_paused = self.is_playing();
        if self.is_over() {
            self.replay_to(SETTLED_AT);
        }
    }

    /// Pauses at a time since the start.
    pub(crate) fn seek(&mut self, time: Span) {
        self.is_paused = true;
        self.replay_to(SETTLED_AT + time);
    }

    /// Kills a node or cuts a link, or takes that back. At the end there would be nothing to see, so the story begins again.
    pub(crate) fn press(&mut self, target: Target) {
        let was_over = self.is_over();
        let now = self.trial.run.now();
        let is_in_force = self
            .faults
            .iter()
            .any(|(at, other)| *other == target && *at <= now);
        let now = if was_over { SETTLED_AT } else { now };

        self.faults.retain(|(_, other)| *other != target);
        if !is_in_force {
            self.faults.insert(
                self.faults.partition_point(|(at, _)| *at <= now),
                (now, target),
            );
        }
        self.is_paused &= !was_over;
        self.replay_to(now);
    }

    /// Computes the story with the present faults, and shows an instant of it.
    fn replay_to(&mut self, now: SimTime) {
        let mut trial = self.start.clone();
        for &(at, target) in &self.faults {
            trial.plan(at, fault(target));
        }
        // The flood has no rounds. It begins after the first faults, so that a dead Ada tells nobody.
        if self.method == Method::Flooding
            && !self.faults.contains(&(SETTLED_AT, Target::Person(0)))
        {
            trial.plan(
                SETTLED_AT,
                Command::Gossip(trial.run.directory().by_name(id(0)).into()),
            );
        }
        self.trial = trial.clone();

        let last_fault_at = self.faults.last().map_or(SETTLED_AT, |(at, _)| *at);
        trial.run_until(last_fault_at + LENGTH_MIN, &mut ());
        while !self.has_ended(&trial.run) && trial.run.now() < last_fault_at + LENGTH_MAX {
            trial.run_until(trial.run.now() + STEP, &mut ());
        }
        self.until = trial.run.now() + EPILOGUE;
        self.address = address(&trial.run, SETTLED_AT);
        self.trial.run_until(now.min(self.until), &mut ());
    }

    fn has_ended(&self, run: &Simulation) -> bool {
        match self.method {
            Method::Flooding | Method::Rumor => Stop::Quiet.holds_in(run),
            Method::Push | Method::Pull => self
                .news()
                .is_none_or(|news| Stop::Heard(news).holds_in(run)),
            Method::Swim => {
                let dead = indexes(run, Status::Dead);
                // Without a crash, each node gets the time to ping all others.
                let all_know =
                    |dead: &usize| believers(run, *dead) == indexes(run, Status::Up).len();
                (!dead.is_empty() || run.now() >= SETTLED_AT + LENGTH_MIN + LENGTH_MIN)
                    && dead.iter().all(all_know)
                    && !has_open_suspicion(run)
            }
        }
    }

    fn news(&self) -> Option<News> {
        News::last_changed(&self.start.run)
    }

    fn audience(&self, run: &Simulation) -> Option<Audience> {
        Audience::of(run, self.news()?)
    }

    /// Returns the node that has died last.
    fn victim(&self) -> Option<usize> {
        self.faults_so_far().rev().find_map(|target| match target {
            Target::Person(index) => Some(index),
            Target::Link(..) => None,
        })
    }

    fn faults_so_far(&self) -> impl DoubleEndedIterator<Item = Target> {
        let given = self
            .faults
            .iter()
            .filter(|(at, _)| *at <= self.trial.run.now());
        given.map(|(_, target)| *target)
    }

    /// Returns the count below the picture: the strong part, and the rest.
    pub(crate) fn count(&self) -> [String; 2] {
        let running = indexes(&self.trial.run, Status::Up);
        let is_condemned = |index: &&usize| believers(&self.trial.run, **index) > 0;
        let condemned = running.iter().filter(is_condemned).count();
        let (count, rest) = match (self.audience(&self.trial.run), self.victim()) {
            (Some(audience), _) => (audience.heard, "heard".to_owned()),
            (None, Some(victim)) if condemned == 0 => {
                let name = capital(&self.trial.run.directory().label(id(victim)));
                (
                    believers(&self.trial.run, victim),
                    format!("think {name} is dead"),
                )
            }
            (None, _) => (condemned, "wrongly thought dead".to_owned()),
        };
        [format!("{count} of {}", running.len()), rest]
    }
}

/// Returns the node at an index. Ports are given in order.
fn id(index: usize) -> NodeId {
    NodeId(8001 + index as u32)
}

fn fault(target: Target) -> Command {
    let node = |index| NodeRef::Port(id(index).0 as u16);
    match target {
        Target::Person(index) => Command::Kill(node(index).into()),
        Target::Link(a, b) => Command::Cut(LinkRef::both_ways(node(a), node(b))),
    }
}

fn indexes(run: &Simulation, status: Status) -> Vec<usize> {
    let members = run.members().values().enumerate();
    members
        .filter_map(|(index, member)| (member.status == status).then_some(index))
        .collect()
}

/// Returns the number of running nodes that think a node is dead.
fn believers(run: &Simulation, dead: usize) -> usize {
    let running = indexes(run, Status::Up).into_iter();
    running
        .filter(|index| opinion(run, *index, dead) == Some(Liveness::Dead))
        .count()
}

/// Returns whether a running node suspects another, so that a verdict or an objection is still to come.
fn has_open_suspicion(run: &Simulation) -> bool {
    let running = indexes(run, Status::Up);
    let suspects_another = |of: &usize| {
        running
            .iter()
            .any(|about| opinion(run, *of, *about) == Some(Liveness::Suspect))
    };
    running.iter().any(suspects_another)
}
