//! The protocol that is searched, with its settings and the user's rules.

use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use super::source::Source;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Scope, Setting, Target};
use crate::network::LinkSetting;
use crate::scenario::file::ScenarioFile;
use crate::scenario::room::Room;
use crate::scenario::scheduled_run::ScenarioAction;
use crate::settings::{GOSSIP, PEERS, REPICK, period};
use crate::simulation::{Ran, Simulation};

/// The most nodes of a room, unless the scenario has more, and the most in any case.
const NODES_USUAL: u32 = 24;
pub(crate) const NODES_MAX: u32 = 64;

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
    pub(crate) rules: Vec<Rule>,
    /// Whether the nodes need not agree.
    pub(crate) may_disagree: bool,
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

    /// Returns it with the protocol of a scenario, and the settings with which that begins.
    pub(super) fn with_settings_of(mut self, file: &ScenarioFile) -> Result<Self, String> {
        let mut run = self.room(Seed(0)).simulation;
        let (mut has_begun, mut nodes) = (false, 0_u32);
        for step in &file.steps {
            let ScenarioAction::Do(command) = &step.action else {
                (has_begun, self.has_left_out) = (true, true);
                continue;
            };
            let is_first = !has_begun && step.at.is_none_or(|moment| moment.at == SimTime::ZERO);
            let is_used = match *command {
                Command::Protocol(_) | Command::Script { .. } => true,
                // Without rounds nobody tells its first favourite.
                Command::Set(Setting::Number(GOSSIP, value)) => is_first && value != period(None),
                Command::Set(Setting::Number(setting, _)) => is_first && setting != REPICK,
                Command::Links(ref setting, Scope::Everywhere) => {
                    is_first && !matches!(setting, LinkSetting::Loss(_) | LinkSetting::Duplicate(_))
                }
                _ => false,
            };
            nodes = nodes.saturating_add(match command {
                Command::NewMany { count, .. } => *count,
                _ => u32::from(matches!(command, Command::New { .. })),
            });
            self.has_left_out |= !is_used;
            self.has_gossip_off |= matches!(*command, Command::Set(Setting::Number(GOSSIP, value)) if value == period(None));
            if is_used {
                let given = run.apply(command);
                given.map_err(|why| format!("line {}: {why}", step.line))?;
                self.settings.push(command.clone());
            }
        }
        let (choice, about) = (run.choice(), run.choice().about());
        if self.rust_protocol.is_some() && (!about.is_custom || run.script().is_some()) {
            return Err("a line chooses another protocol than yours; remove it".to_owned());
        }
        if !about.tells_favourites {
            return Err(format!(
                "{} spreads no favourites, so there is nothing that the nodes have to agree on; choose another protocol",
                about.name
            ));
        }
        // A script with a rule of its own may be about something else, like a leader.
        let script = run.script().filter(|_| about.is_custom);
        self.may_disagree |= script
            .is_some_and(|script| script.has_invariant() && !Source::of(script).mentions("books"));
        let has_peers = |command: &_| matches!(command, &Command::Set(Setting::Number(PEERS, _)));
        if choice.learns_peers() && !self.settings.iter().any(has_peers) {
            self.sparse = Some(self.settings.len());
            self.settings.push(Command::Set(Setting::Number(PEERS, 0)));
        }
        self.finds_peers =
            choice.knows_everybody() || choice.about_membership().writes_to_strangers;
        self.name = script.map_or(about.name, |script| script.name()).to_owned();
        self.round_ms = (run.round().as_micros() / 1_000).max(1);
        self.nodes = nodes.clamp(NODES_USUAL, NODES_MAX) as u8;
        // A panic shows again in the first run.
        let watch = |nodes| catch_unwind(AssertUnwindSafe(|| self.watch_quiet_rooms(nodes)));
        self.silent_after = [2, 3].map(|nodes| watch(nodes).ok().flatten());
        Ok(self)
    }

    /// Returns how many rounds last at least a second: the timers of a protocol do not get shorter with its rounds.
    pub(super) fn stretch(&self) -> u64 {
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
        let step = Span::from_millis(self.round_ms * self.stretch());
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
                run.apply(&Command::Book { target, title }).ok()?;
            }
            if std::mem::replace(&mut sent, run.network().last_number()) < sent {
                last = rounds;
            }
        }
        (last <= SILENT_AFTER_MAX).then_some(last * self.stretch())
    }
}
