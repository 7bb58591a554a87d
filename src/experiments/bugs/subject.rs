//! The protocol that is searched, with its settings and the user's rules.

use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use super::report::Criterion;
use super::source::Source;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Scope, Setting, Target};
use crate::network::LinkSetting;
use crate::protocol::Question;
use crate::protocol::script::Program;
use crate::scenario::file::ScenarioFile;
use crate::scenario::room::Room;
use crate::scenario::scheduled_run::ScenarioAction;
use crate::settings::{GOSSIP, PEERS, REPICK, period};
use crate::simulation::{Ran, Simulation};

/// The most nodes of a room, unless the scenario has more, and the most in any case.
const NODES_USUAL: u32 = 24;
pub(crate) const NODES_MAX: u32 = 64;
/// The same for the question who is alive, where all nodes know all.
const MEMBERS_USUAL: u32 = 10;

/// A protocol counts as one that falls silent if a quiet room sends its last message within so many rounds, of so many that it is watched.
const SILENT_AFTER_MAX: u64 = 200;
const WATCHED_ROUNDS: u64 = 1_200;
/// The most work of that room.
const WATCHED_WORK: u64 = 3_000_000;
/// The seeds with which that room is watched if the nodes need not agree. Then it may fall silent by chance, as when a token is lost.
const WATCHED_SEEDS: u64 = 12;

/// A rule with its name.
#[derive(Clone)]
pub(crate) struct Rule {
    pub(crate) name: String,
    pub(crate) holds: Rc<dyn Fn(&Room) -> bool>,
}

/// What all runs of a search have in common.
#[derive(Clone, Default)]
pub(crate) struct Subject {
    /// Returns an empty run with a protocol in Rust.
    pub(crate) rust_protocol: Option<Rc<dyn Fn(Seed) -> Simulation>>,
    /// Returns the file, line and column of its latest panic.
    pub(crate) place_of_panic: Option<fn() -> Option<String>>,
    pub(crate) rules: Vec<Rule>,
    /// Whether the nodes need not agree.
    pub(crate) may_disagree: bool,
    /// The time after the last fault or request in which all nodes have to be right.
    pub(super) within: Option<Span>,
    /// What the runs are judged by, if the protocol is a script.
    pub(super) criterion: Option<Criterion>,
    /// The script's question, and whether it takes requests.
    pub(super) question: Option<Question>,
    pub(super) takes_requests: bool,
    /// The commands before the first node.
    pub(super) settings: Vec<Command>,
    /// The index of the search's own setting that keeps nodes from adding peers, which would hide many bugs.
    pub(super) sparse: Option<usize>,
    /// The length of a round, in milliseconds.
    pub(super) round_ms: u64,
    /// The rounds after which quiet rooms of two and of three send nothing any more, if they ever do.
    pub(super) silent_after: [Option<u64>; 2],
    /// The name of the protocol.
    pub(super) name: String,
    /// The nodes of the largest room.
    pub(super) nodes: u8,
    /// Whether the protocols find peers by themselves.
    pub(super) finds_peers: bool,
    /// Whether the scenario has commands that are not used.
    pub(super) has_left_out: bool,
    /// Whether one of them turns the rounds off.
    pub(super) has_gossip_off: bool,
}

impl fmt::Debug for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(&self.settings).finish()
    }
}

impl Subject {
    /// Returns an empty room.
    pub(super) fn room(&self, seed: Seed) -> Room {
        let simulation = match &self.rust_protocol {
            Some(new_run) => new_run(seed),
            None => Simulation::new(seed),
        };
        Room { simulation }
    }

    pub(super) fn broken_rule(&self, room: &Room) -> Option<&Rule> {
        self.rules.iter().find(|rule| !(rule.holds)(room))
    }

    pub(super) fn is_about_members(&self) -> bool {
        self.question == Some(Question::Members)
    }

    /// Returns it with the protocol of a scenario, and the settings with which that begins.
    pub(super) fn with_settings_of(mut self, file: &ScenarioFile) -> Result<Self, String> {
        let run = self.take_settings(file)?;
        let (choice, about) = (run.choice(), run.choice().about());
        if self.rust_protocol.is_some() && (!about.is_custom || run.script().is_some()) {
            return Err("a line chooses another protocol than yours; remove it".to_owned());
        }
        let script = run.script().filter(|_| about.is_custom);
        if let Some(script) = script {
            self.take_script(script);
        } else if !about.tells_favourites {
            return Err(format!(
                "{} spreads no favourites, so there is nothing that the nodes have to agree on; choose another protocol",
                about.name
            ));
        }
        let sets_peers = |command: &_| matches!(command, &Command::Set(Setting::Number(PEERS, _)));
        if choice.learns_peers()
            && !self.settings.iter().any(sets_peers)
            && !self.is_about_members()
        {
            self.sparse = Some(self.settings.len());
            self.settings.push(Command::Set(Setting::Number(PEERS, 0)));
        }
        self.finds_peers =
            choice.knows_everybody() || choice.about_membership().writes_to_strangers;
        self.name = script.map_or(about.name, |script| script.name()).to_owned();
        self.round_ms = (run.round().as_micros() / 1_000).max(1);
        let usual = if self.is_about_members() {
            MEMBERS_USUAL
        } else {
            NODES_USUAL
        };
        self.nodes = nodes_in(file).clamp(usual, NODES_MAX) as u8;
        // A failure detector cannot fall silent.
        if !self.is_about_members() {
            // A panic shows again in the first run.
            let watch = |nodes| catch_unwind(AssertUnwindSafe(|| self.watch_quiet_rooms(nodes)));
            self.silent_after = [2, 3].map(|nodes| watch(nodes).ok().flatten());
        }
        Ok(self)
    }

    /// Keeps the commands of a scenario that all rooms get, and returns an empty run with them.
    fn take_settings(&mut self, file: &ScenarioFile) -> Result<Simulation, String> {
        let (mut run, mut has_begun) = (self.room(Seed(0)).simulation, false);
        for step in &file.steps {
            let ScenarioAction::Do(command) = &step.action else {
                (has_begun, self.has_left_out) = (true, true);
                continue;
            };
            let is_at_start = !has_begun && step.at.is_none_or(|moment| moment.at == SimTime::ZERO);
            let is_gossip_off = *command == Command::Set(Setting::Number(GOSSIP, period(None)));
            let is_used = match *command {
                Command::Protocol(_) | Command::Script { .. } => true,
                // Without rounds nobody tells its first favourite.
                Command::Set(Setting::Number(setting, _)) => {
                    is_at_start && setting != REPICK && !is_gossip_off
                }
                Command::Links(ref setting, Scope::Everywhere) => {
                    is_at_start
                        && !matches!(setting, LinkSetting::Loss(_) | LinkSetting::Duplicate(_))
                }
                _ => false,
            };
            self.has_left_out |= !is_used;
            self.has_gossip_off |= is_gossip_off;
            if is_used {
                run.apply(command)
                    .map_err(|why| format!("line {}: {why}", step.line))?;
                self.settings.push(command.clone());
            }
        }
        Ok(run)
    }

    fn take_script(&mut self, script: &Program) {
        (self.question, self.takes_requests) = (script.question(), script.takes_requests());
        let criterion = if self.takes_requests || self.is_about_members() {
            Criterion::Question
        } else if self.question.is_some() {
            Criterion::QuestionWithoutRequests
        } else if Source::of(script).mentions("books") {
            Criterion::Books
        } else if script.has_invariant() {
            Criterion::Invariant
        } else {
            Criterion::Missing
        };
        self.criterion = Some(criterion);
        self.may_disagree |= matches!(criterion, Criterion::Invariant | Criterion::Missing);
    }

    /// Returns how many rounds last at least a second: the timers of a protocol do not get shorter with its rounds.
    pub(super) fn rounds_per_second(&self) -> u64 {
        1_000_u64.div_ceil(self.round_ms)
    }

    /// Returns the rounds after which so many nodes without faults have sent their last message, if they fall silent with each seed.
    fn watch_quiet_rooms(&self, count: u32) -> Option<u64> {
        let seeds = if self.may_disagree { WATCHED_SEEDS } else { 1 };
        (0..seeds).try_fold(0, |most, seed| {
            Some(self.watch_quiet_room(Seed(seed), count)?.max(most))
        })
    }

    fn watch_quiet_room(&self, seed: Seed, count: u32) -> Option<u64> {
        let mut run = self.room(seed).simulation;
        for setting in &self.settings[..self.sparse.unwrap_or(self.settings.len())] {
            run.apply(setting).ok()?;
        }
        run.apply(&Command::NewMany { count, join: None }).ok()?;
        let (mut last, mut sent) = (0, 0);
        let step = Span::from_millis(self.round_ms * self.rounds_per_second());
        for rounds in 1..=WATCHED_ROUNDS {
            let work = WATCHED_WORK.saturating_sub(run.work());
            if run.run_until(run.now() + step, work) == Ran::OutOfWork
                || last > SILENT_AFTER_MAX
                || run.budget().busy_node.is_some()
            {
                return None;
            }
            if rounds == 1 {
                let (target, title) = (Target::All, "Emma".to_owned());
                let news = if self.takes_requests {
                    Command::Request {
                        target,
                        value: None,
                    }
                } else {
                    Command::Book { target, title }
                };
                run.apply(&news).ok()?;
            }
            if std::mem::replace(&mut sent, run.network().last_number()) < sent {
                last = rounds;
            }
        }
        (last <= SILENT_AFTER_MAX).then_some(last * self.rounds_per_second())
    }
}

/// Returns the number of nodes that a scenario creates.
fn nodes_in(file: &ScenarioFile) -> u32 {
    let created = file.steps.iter().map(|step| match step.action {
        ScenarioAction::Do(Command::NewMany { count, .. }) => count,
        ScenarioAction::Do(Command::New { .. }) => 1,
        _ => 0,
    });
    created.fold(0, u32::saturating_add)
}
