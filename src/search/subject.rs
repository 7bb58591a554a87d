//! The protocol that is searched, with its settings and the user's rules.

use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use super::report::Criterion;
use super::source::ScriptSource;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Scope, Setting, Target};
use crate::network::LinkSetting;
use crate::network::topology::Topology;
use crate::protocol::Question;
use crate::protocol::script::Program;
use crate::protocol::settings::{GOSSIP, PEERS, REPICK, period};
use crate::runs::room::Room;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScenarioAction;
use crate::simulation::{Ran, Simulation};

/// The most nodes of a room in any search.
pub(crate) const NODES_MAX: u32 = 64;
/// The nodes of the largest room, unless the scenario has more.
const DEFAULT_NODES_MAX: u32 = 24;
/// The same for the questions who is alive and who leads, where all nodes know all.
const DEFAULT_NODES_MAX_FOR_MEMBERSHIP: u32 = 10;

/// A protocol falls silent if a room without faults sends its last message within so many rounds, each stretched to at least a second.
const STRETCHED_ROUNDS_TO_SILENCE_MAX: u64 = 200;
/// The stretched rounds for which that room is watched.
const FAULTLESS_ROOM_STRETCHED_ROUNDS: u64 = 1_200;
/// The most work of that room.
const FAULTLESS_ROOM_WORK_MAX: u64 = 3_000_000;
/// The seeds with which that room is watched if the nodes need not agree. Then it may fall silent by chance, as when a token is lost.
const FAULTLESS_ROOM_SEED_COUNT: u64 = 12;

/// A rule with its name.
#[derive(Clone)]
pub(crate) struct Rule {
    pub(crate) name: String,
    pub(crate) holds: Rc<dyn Fn(&Room) -> bool>,
}

/// The rounds after which rooms of two and of three nodes without faults send nothing any more, if they ever do.
#[derive(Clone, Copy, Default)]
pub(super) struct RoundsToSilence {
    pub(super) with_two_nodes: Option<u64>,
    pub(super) with_three_nodes: Option<u64>,
}

/// How long a trial waits for agreement.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Patience {
    /// Until it suspects that the nodes never agree: for so many times the usual rounds to suspicion.
    Short(u64),
    /// Until that is as good as certain.
    #[default]
    Full,
}

/// What all runs of a search have in common.
#[derive(Clone, Default)]
pub(crate) struct SearchSetup {
    /// Returns an empty run with a protocol in Rust.
    pub(crate) new_rust_simulation: Option<Rc<dyn Fn(Seed) -> Simulation>>,
    /// Returns the file, line and column of its latest panic.
    pub(crate) latest_panic_location: Option<fn() -> Option<String>>,
    pub(crate) rules: Vec<Rule>,
    /// Whether the nodes need not agree.
    pub(crate) may_disagree: bool,
    /// The time after the last fault or request in which all nodes have to be right.
    pub(super) agreement_time_limit: Option<Span>,
    /// Whether a run goes on after that time, to see that they stay right.
    pub(super) must_agreement_last: bool,
    pub(super) patience: Patience,
    /// What the runs are judged by, if the protocol is a script.
    pub(super) criterion: Option<Criterion>,
    /// The script's question.
    pub(super) question: Option<Question>,
    pub(super) takes_requests: bool,
    pub(super) reads_clock: bool,
    /// The commands before the first node.
    pub(super) setup_commands: Vec<Command>,
    /// The index of the search's own setting that keeps nodes from adding peers, which would hide many bugs.
    pub(super) peer_limit_command_index: Option<usize>,
    /// The length of a round, in milliseconds.
    pub(super) round_ms: u64,

    pub(super) rounds_to_silence: RoundsToSilence,
    /// The name of the protocol.
    pub(super) protocol_name: String,
    /// The nodes of the largest room.
    pub(super) nodes_max: u8,
    /// Whether a node may write to others than its first peers.
    pub(super) may_write_to_any_node: bool,
    /// Whether the scenario has commands that are not used.
    pub(super) has_unused_commands: bool,
    /// Whether one of them turns the rounds off.
    pub(super) has_ignored_gossip_off: bool,
    /// The last topology that the scenario sets.
    pub(super) scenario_topology: Option<Topology>,
    /// The topology of all rooms, if the user has chosen to keep that.
    pub(super) kept_topology: Option<Topology>,
}

impl fmt::Debug for SearchSetup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(&self.setup_commands).finish()
    }
}

impl SearchSetup {
    /// Returns an empty room.
    pub(super) fn empty_room(&self, seed: Seed) -> Room {
        let simulation = match &self.new_rust_simulation {
            Some(new_simulation) => new_simulation(seed),
            None => Simulation::new(seed),
        };
        Room { simulation }
    }

    pub(super) fn broken_rule(&self, room: &Room) -> Option<&Rule> {
        self.rules.iter().find(|rule| !(rule.holds)(room))
    }

    pub(super) fn has_members_question(&self) -> bool {
        self.question == Some(Question::Members)
    }

    /// Returns whether the truth follows crashes and newcomers. Then all nodes know all, and are watched for longer.
    pub(super) fn has_question_about_nodes(&self) -> bool {
        self.question.is_some_and(Question::is_about_nodes)
    }

    /// Adopts the protocol and the first settings of a scenario, or refuses a protocol that cannot be searched.
    /// Nodes add no peers, unless the scenario says how many they have.
    pub(super) fn adopt_scenario(&mut self, file: &ScenarioFile) -> Result<(), String> {
        let simulation = self.adopt_settings(file)?;
        let choice = simulation.choice();
        let protocol = simulation.choice().about();
        if self.new_rust_simulation.is_some()
            && (!protocol.is_custom || simulation.script().is_some())
        {
            return Err("a line chooses another protocol than yours; remove it".to_owned());
        }
        let script = simulation.script().filter(|_| protocol.is_custom);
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
            && !self.setup_commands.iter().any(sets_peers)
            && !self.has_question_about_nodes()
        {
            self.peer_limit_command_index = Some(self.setup_commands.len());
            self.setup_commands
                .push(Command::Set(Setting::Number(PEERS, 0)));
        }
        self.may_write_to_any_node =
            choice.knows_everybody() || choice.about_membership().writes_to_strangers;
        self.protocol_name = script
            .map_or(protocol.name, |script| script.name())
            .to_owned();
        self.round_ms = (simulation.round().as_micros() / 1_000).max(1);
        let default_max = if self.has_question_about_nodes() {
            DEFAULT_NODES_MAX_FOR_MEMBERSHIP
        } else {
            DEFAULT_NODES_MAX
        };
        self.nodes_max = created_node_count(file).clamp(default_max, NODES_MAX) as u8;
        Ok(())
    }

    /// Runs a few rooms without faults, to learn whether the protocol falls silent. A failure detector cannot.
    pub(super) fn probe_for_silence(&mut self) {
        if self.has_question_about_nodes() || self.patience != Patience::Full {
            return;
        }
        // A panic shows again in the first run.
        let measure = |node_count| {
            catch_unwind(AssertUnwindSafe(|| {
                self.measure_rounds_to_silence(node_count)
            }))
        };
        let [with_two_nodes, with_three_nodes] =
            [2, 3].map(|node_count| measure(node_count).ok().flatten());
        self.rounds_to_silence = RoundsToSilence {
            with_two_nodes,
            with_three_nodes,
        };
    }

    /// Keeps the commands of a scenario that all rooms get, and returns an empty run with them.
    fn adopt_settings(&mut self, file: &ScenarioFile) -> Result<Simulation, String> {
        let mut simulation = self.empty_room(Seed(0)).simulation;
        let mut has_time_passed = false;
        for step in &file.steps {
            let ScenarioAction::Do(command) = &step.action else {
                has_time_passed = true;
                self.has_unused_commands = true;
                continue;
            };
            let is_at_start =
                !has_time_passed && step.at.is_none_or(|moment| moment.at == SimTime::ZERO);
            let is_gossip_off = *command == Command::Set(Setting::Number(GOSSIP, period(None)));
            if let Command::Set(Setting::Topology(topology)) = *command {
                self.scenario_topology = Some(topology);
                continue;
            }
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
            self.has_ignored_gossip_off |= is_gossip_off;
            if is_used {
                simulation
                    .apply(command)
                    .map_err(|why| format!("line {}: {why}", step.line))?;
                self.setup_commands.push(command.clone());
            }
        }
        Ok(simulation)
    }

    fn adopt_script(&mut self, script: &Program) {
        self.question = script.question();
        self.takes_requests = script.takes_requests();
        self.reads_clock = script.reads_clock();
        let criterion = if self.takes_requests || self.has_question_about_nodes() {
            Criterion::Question
        } else if self.question.is_some() {
            Criterion::QuestionWithoutRequests
        } else if ScriptSource::new(script).mentions("books") {
            Criterion::Books
        } else if script.has_invariant() {
            Criterion::Invariant
        } else {
            Criterion::Missing
        };
        self.criterion = Some(criterion);
        self.may_disagree |= matches!(criterion, Criterion::Invariant | Criterion::Missing);
    }

    /// Returns the factor that stretches a round to at least a second: the timers of a protocol do not get shorter with its rounds.
    pub(super) fn round_stretch_factor(&self) -> u64 {
        1_000_u64.div_ceil(self.round_ms)
    }

    /// Returns the rounds after which so many nodes without faults have sent their last message, if they fall silent with each seed.
    fn measure_rounds_to_silence(&self, node_count: u32) -> Option<u64> {
        let seed_count = if self.may_disagree {
            FAULTLESS_ROOM_SEED_COUNT
        } else {
            1
        };
        (0..seed_count).try_fold(0, |longest, seed| {
            Some(
                self.measure_rounds_to_silence_with_seed(Seed(seed), node_count)?
                    .max(longest),
            )
        })
    }

    fn measure_rounds_to_silence_with_seed(&self, seed: Seed, node_count: u32) -> Option<u64> {
        let mut simulation = self.empty_room(seed).simulation;
        // The search's own limit on peers is the last command, and no part of the protocol.
        for command in &self.setup_commands[..self
            .peer_limit_command_index
            .unwrap_or(self.setup_commands.len())]
        {
            simulation.apply(command).ok()?;
        }
        simulation
            .apply(&Command::NewMany {
                count: node_count,
                join: None,
            })
            .ok()?;
        let mut last_sending_round = 0;
        let mut messages_sent = 0;
        let stretched_round_length = Span::from_millis(self.round_ms * self.round_stretch_factor());
        for stretched_rounds in 1..=FAULTLESS_ROOM_STRETCHED_ROUNDS {
            let work_left = FAULTLESS_ROOM_WORK_MAX.saturating_sub(simulation.work());
            if simulation.run_until(simulation.now() + stretched_round_length, work_left)
                == Ran::OutOfWork
                || last_sending_round > STRETCHED_ROUNDS_TO_SILENCE_MAX
                || simulation.protocol_status().busy_node.is_some()
            {
                return None;
            }
            if stretched_rounds == 1 {
                let target = Target::All;
                let title = "Emma".to_owned();
                let input = if self.takes_requests {
                    Command::Request {
                        target,
                        value: None,
                    }
                } else {
                    Command::Book { target, title }
                };
                simulation.apply(&input).ok()?;
            }
            if simulation.network().last_number() > messages_sent {
                messages_sent = simulation.network().last_number();
                last_sending_round = stretched_rounds;
            }
        }
        (last_sending_round <= STRETCHED_ROUNDS_TO_SILENCE_MAX)
            .then_some(last_sending_round * self.round_stretch_factor())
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
