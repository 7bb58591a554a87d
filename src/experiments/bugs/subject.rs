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
const DEFAULT_NODES_MAX: u32 = 24;
pub(crate) const NODES_MAX: u32 = 64;
/// The same for the question who is alive, where all nodes know all.
const DEFAULT_MEMBERS_MAX: u32 = 10;

/// A protocol counts as one that falls silent if a quiet room sends its last message within so many rounds, of so many that it is watched.
const ROUNDS_TO_SILENCE_MAX: u64 = 200;
const QUIET_ROOM_ROUNDS: u64 = 1_200;
/// The most work of that room.
const QUIET_ROOM_WORK_MAX: u64 = 3_000_000;
/// The seeds with which that room is watched if the nodes need not agree. Then it may fall silent by chance, as when a token is lost.
const QUIET_ROOM_SEEDS: u64 = 12;

/// A rule with its name.
#[derive(Clone)]
pub(crate) struct Rule {
    pub(crate) name: String,
    pub(crate) holds: Rc<dyn Fn(&Room) -> bool>,
}

/// The rounds after which rooms of two and of three nodes without faults send nothing any more, if they ever do.
#[derive(Clone, Copy, Default)]
pub(super) struct RoundsToSilence {
    pub(super) of_two: Option<u64>,
    pub(super) of_three: Option<u64>,
}

/// What all runs of a search have in common.
#[derive(Clone, Default)]
pub(crate) struct Subject {
    /// Returns an empty run with a protocol in Rust.
    pub(crate) rust_protocol: Option<Rc<dyn Fn(Seed) -> Simulation>>,
    /// Returns the file, line and column of its latest panic.
    pub(crate) panic_location: Option<fn() -> Option<String>>,
    pub(crate) rules: Vec<Rule>,
    /// Whether the nodes need not agree.
    pub(crate) may_disagree: bool,
    /// The time after the last fault or request in which all nodes have to be right.
    pub(super) time_limit: Option<Span>,
    /// What the runs are judged by, if the protocol is a script.
    pub(super) criterion: Option<Criterion>,
    /// The script's question, and whether it takes requests.
    pub(super) question: Option<Question>,
    pub(super) takes_requests: bool,
    /// The commands before the first node.
    pub(super) settings: Vec<Command>,
    /// The index of the search's own setting that keeps nodes from adding peers, which would hide many bugs.
    pub(super) no_new_peers_index: Option<usize>,
    /// The length of a round, in milliseconds.
    pub(super) round_ms: u64,

    pub(super) rounds_to_silence: RoundsToSilence,
    /// The name of the protocol.
    pub(super) name: String,
    /// The nodes of the largest room.
    pub(super) nodes_max: u8,
    /// Whether the protocols find peers by themselves.
    pub(super) finds_peers: bool,
    /// Whether the scenario has commands that are not used.
    pub(super) has_unused_commands: bool,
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
    pub(super) fn empty_room(&self, seed: Seed) -> Room {
        let simulation = match &self.rust_protocol {
            Some(new_run) => new_run(seed),
            None => Simulation::new(seed),
        };
        Room { simulation }
    }

    pub(super) fn broken_rule(&self, room: &Room) -> Option<&Rule> {
        self.rules.iter().find(|rule| !(rule.holds)(room))
    }

    pub(super) fn asks_for_members(&self) -> bool {
        self.question == Some(Question::Members)
    }

    /// Returns it with the protocol of a scenario, and the settings with which that begins.
    pub(super) fn with_settings_of(mut self, file: &ScenarioFile) -> Result<Self, String> {
        let run = self.adopt_settings(file)?;
        let (choice, protocol) = (run.choice(), run.choice().about());
        if self.rust_protocol.is_some() && (!protocol.is_custom || run.script().is_some()) {
            return Err("a line chooses another protocol than yours; remove it".to_owned());
        }
        let script = run.script().filter(|_| protocol.is_custom);
        if let Some(script) = script {
            self.adopt_script(script);
        } else if !protocol.tells_favourites {
            return Err(format!(
                "{} spreads no favourites, so there is nothing that the nodes have to agree on; choose another protocol",
                protocol.name
            ));
        }
        let sets_peers = |command: &_| matches!(command, &Command::Set(Setting::Number(PEERS, _)));
        if choice.learns_peers()
            && !self.settings.iter().any(sets_peers)
            && !self.asks_for_members()
        {
            self.no_new_peers_index = Some(self.settings.len());
            self.settings.push(Command::Set(Setting::Number(PEERS, 0)));
        }
        self.finds_peers =
            choice.knows_everybody() || choice.about_membership().writes_to_strangers;
        self.name = script
            .map_or(protocol.name, |script| script.name())
            .to_owned();
        self.round_ms = (run.round().as_micros() / 1_000).max(1);
        let default_max = if self.asks_for_members() {
            DEFAULT_MEMBERS_MAX
        } else {
            DEFAULT_NODES_MAX
        };
        self.nodes_max = created_node_count(file).clamp(default_max, NODES_MAX) as u8;
        // A failure detector cannot fall silent.
        if !self.asks_for_members() {
            // A panic shows again in the first run.
            let measure =
                |nodes| catch_unwind(AssertUnwindSafe(|| self.measure_rounds_to_silence(nodes)));
            let [of_two, of_three] = [2, 3].map(|nodes| measure(nodes).ok().flatten());
            self.rounds_to_silence = RoundsToSilence { of_two, of_three };
        }
        Ok(self)
    }

    /// Keeps the commands of a scenario that all rooms get, and returns an empty run with them.
    fn adopt_settings(&mut self, file: &ScenarioFile) -> Result<Simulation, String> {
        let (mut run, mut has_begun) = (self.empty_room(Seed(0)).simulation, false);
        for step in &file.steps {
            let ScenarioAction::Do(command) = &step.action else {
                (has_begun, self.has_unused_commands) = (true, true);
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
            self.has_unused_commands |= !is_used;
            self.has_gossip_off |= is_gossip_off;
            if is_used {
                run.apply(command)
                    .map_err(|why| format!("line {}: {why}", step.line))?;
                self.settings.push(command.clone());
            }
        }
        Ok(run)
    }

    fn adopt_script(&mut self, script: &Program) {
        (self.question, self.takes_requests) = (script.question(), script.takes_requests());
        let criterion = if self.takes_requests || self.asks_for_members() {
            Criterion::Question
        } else if self.question.is_some() {
            Criterion::QuestionWithoutRequests
        } else if Source::new(script).mentions("books") {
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
    fn measure_rounds_to_silence(&self, node_count: u32) -> Option<u64> {
        let seeds = if self.may_disagree {
            QUIET_ROOM_SEEDS
        } else {
            1
        };
        (0..seeds).try_fold(0, |longest, seed| {
            Some(
                self.measure_rounds_to_silence_with(Seed(seed), node_count)?
                    .max(longest),
            )
        })
    }

    fn measure_rounds_to_silence_with(&self, seed: Seed, node_count: u32) -> Option<u64> {
        let mut run = self.empty_room(seed).simulation;
        for setting in &self.settings[..self.no_new_peers_index.unwrap_or(self.settings.len())] {
            run.apply(setting).ok()?;
        }
        run.apply(&Command::NewMany {
            count: node_count,
            join: None,
        })
        .ok()?;
        let (mut last_busy_round, mut messages_sent) = (0, 0);
        let step = Span::from_millis(self.round_ms * self.rounds_per_second());
        for rounds in 1..=QUIET_ROOM_ROUNDS {
            let work_left = QUIET_ROOM_WORK_MAX.saturating_sub(run.work());
            if run.run_until(run.now() + step, work_left) == Ran::OutOfWork
                || last_busy_round > ROUNDS_TO_SILENCE_MAX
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
            if std::mem::replace(&mut messages_sent, run.network().last_number()) < messages_sent {
                last_busy_round = rounds;
            }
        }
        (last_busy_round <= ROUNDS_TO_SILENCE_MAX)
            .then_some(last_busy_round * self.rounds_per_second())
    }
}

/// Returns the number of nodes that a scenario creates.
fn created_node_count(file: &ScenarioFile) -> u32 {
    let created = file.steps.iter().map(|step| match step.action {
        ScenarioAction::Do(Command::NewMany {
            count: node_count, ..
        }) => node_count,
        ScenarioAction::Do(Command::New { .. }) => 1,
        _ => 0,
    });
    created.fold(0, u32::saturating_add)
}
