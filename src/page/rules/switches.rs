//! Flooding's rules as switches: their settings, their words, and which of them act on the followed book.

use crate::base::time::Span;
use crate::command::{Command, Setting};
use crate::message::NodeId;
use crate::page::rules::acting_rules::LIT_MICROS;
use crate::protocol::guide::entries;
use crate::protocol::settings::{
    DEDUP, EXPIRE, FORWARD, GOSSIP, PEERS, REFUTE, RETRY_JOIN, SettingId, VERSIONS,
};
use crate::protocol::{Forwarding, Verdict};
use crate::simulation::Simulation;
use crate::simulation::journal::EventKind;
use crate::simulation::recording::TimedCommand;

/// The latest entries of the log in which the acts of rules are looked for.
const RECENT_ENTRIES: usize = 3_000;

/// A rule that a setting switches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Deserialize, serde::Serialize)]
pub(crate) enum Rule {
    Rounds,
    Forward,
    Uuid,
    Ttl,
    Version,
    Refute,
    Peers,
    RetryJoin,
}

impl Rule {
    /// The rules in the protocol's guide, in the order of their numbers.
    pub(crate) const NUMBERED: [Self; 5] = [
        Self::Rounds,
        Self::Forward,
        Self::Uuid,
        Self::Ttl,
        Self::Version,
    ];
    const MORE: [Self; 3] = [Self::Refute, Self::Peers, Self::RetryJoin];

    /// Returns its setting, and the value that switches it off.
    pub(crate) fn setting(self) -> (SettingId, u64) {
        match self {
            Self::Rounds => (GOSSIP, 0),
            Self::Forward => (FORWARD, 1),
            Self::Uuid => (DEDUP, 1),
            Self::Ttl => (EXPIRE, 1),
            Self::Version => (VERSIONS, 1),
            Self::Refute => (REFUTE, 1),
            Self::Peers => (PEERS, 0),
            Self::RetryJoin => (RETRY_JOIN, 0),
        }
    }

    /// Returns its words, without a full stop.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Rounds | Self::Forward | Self::Uuid | Self::Ttl | Self::Version => {
                let flooding = entries().find(|entry| entry.about.floods);
                let rules = flooding.expect("flooding is built in").guide.rules;
                rules[self as usize].trim_end_matches('.')
            }
            Self::Refute => "Correct lies about yourself",
            Self::Peers => "Add peers that you hear of",
            Self::RetryJoin => "Ask the introducer again",
        }
    }

    /// Returns the field of a message that it needs.
    pub(crate) fn field(self) -> Option<&'static str> {
        match self {
            Self::Uuid => Some("uuid"),
            Self::Ttl => Some("ttl"),
            Self::Version => Some("version"),
            _ => None,
        }
    }

    pub(crate) fn is_on(self, run: &Simulation) -> bool {
        let (setting, off) = self.setting();
        run.settings()[setting] != off
    }

    /// Returns the command that switches it off, or on with the value that the room had last.
    pub(crate) fn command(self, run: &Simulation, is_on: bool) -> Command {
        let (setting, off) = self.setting();
        let usual = match self {
            Self::Rounds if let Some(round) = run.choice().round() => round.as_micros(),
            Self::RetryJoin => 1,
            _ => setting.info().usual,
        };
        let earlier = || {
            self.values_in(run.commands())
                .find(|value| *value != off)
                .unwrap_or(usual)
        };
        Command::Set(Setting::Number(
            setting,
            if is_on { earlier() } else { off },
        ))
    }

    /// Returns the values that commands give its setting, the latest first.
    fn values_in(self, commands: &[TimedCommand]) -> impl Iterator<Item = u64> {
        commands
            .iter()
            .rev()
            .filter_map(move |given| match given.command {
                Command::Set(Setting::Number(setting, value)) if setting == self.setting().0 => {
                    Some(value)
                }
                _ => None,
            })
    }

    fn applies_to(self, run: &Simulation) -> bool {
        let config = run.choice();
        match self {
            _ if !config.about().floods => false,
            Self::Peers => config.learns_peers(),
            Self::RetryJoin => !config.knows_everybody(),
            _ => true,
        }
    }

    /// Returns the rule that the run's last command has switched off, or on again.
    pub(crate) fn last_switched(run: &Simulation) -> Option<Self> {
        Self::switched_by_last(run.commands()).filter(|rule| rule.applies_to(run))
    }

    /// Returns the rule that the last of a run's first commands switches off, or on again.
    pub(crate) fn switched_by_last(commands: &[TimedCommand]) -> Option<Self> {
        let (earlier, last) = commands.split_at(commands.len().checked_sub(1)?);
        let rule = Self::NUMBERED
            .into_iter()
            .chain(Self::MORE)
            .find(|rule| rule.values_in(last).next().is_some())?;

        let (setting, off) = rule.setting();
        let was_off = rule
            .values_in(earlier)
            .next()
            .unwrap_or(setting.info().usual)
            == off;
        let is_off = rule.values_in(last).next() == Some(off);
        (was_off || is_off).then_some(rule)
    }

    /// Returns whether it has acted in an event on the books of an origin.
    fn acts_in(self, event: &EventKind, origin: NodeId) -> bool {
        match event {
            EventKind::Gossiped { message, .. } => self == Self::Rounds && message.origin == origin,
            EventKind::Heard {
                message,
                verdict,
                onward,
                learned,
                ..
            } if message.origin == origin => match (self, *verdict) {
                (Self::Forward, _) => matches!(onward, Forwarding::Forwarded(_)),
                (Self::Ttl, _) => *onward == Forwarding::Expired,
                (Self::Peers, _) => *learned,
                (Self::Version, Verdict::New { before }) => before.is_some(),
                (Self::Version, Verdict::Stale { known }) => known > message.version,
                (Self::Uuid, Verdict::Duplicate) | (Self::Refute, Verdict::Forged { .. }) => true,
                _ => false,
            },
            _ => false,
        }
    }
}

/// A rule as the panel shows it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Switch {
    pub rule: Rule,
    pub is_on: bool,
    /// It has just acted on the followed book.
    pub is_lit: bool,
    /// The command that flips it.
    pub command: Command,
}

/// The switches of a room that floods.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Switches {
    pub numbered: Vec<Switch>,
    pub more: Vec<Switch>,
    /// The number of peers up to which a node adds those that it hears of.
    pub peer_limit: usize,
}

impl Switches {
    /// `followed` is the owner of the followed book, and `speed` the factor of playback. At full speed nothing lights up.
    pub(crate) fn of(
        run: &Simulation,
        followed: Option<NodeId>,
        speed: Option<f64>,
    ) -> Option<Self> {
        if !run.choice().about().floods {
            return None;
        }

        let lit_span = Span::from_micros((LIT_MICROS * speed.unwrap_or(0.0)) as u64);
        let entries = run
            .journal()
            .latest_first()
            .take(RECENT_ENTRIES)
            .map(|(_, entry)| entry);
        let recent = Vec::from_iter(
            entries.take_while(|entry| followed.is_some() && run.now().since(entry.at) < lit_span),
        );
        let switch = |rule: Rule| {
            let is_on = rule.is_on(run);
            Switch {
                rule,
                is_on,
                is_lit: is_on
                    && followed.is_some_and(|origin| {
                        recent.iter().any(|entry| rule.acts_in(&entry.what, origin))
                    }),
                command: rule.command(run, !is_on),
            }
        };
        Some(Self {
            numbered: Rule::NUMBERED.map(switch).into(),
            more: Rule::MORE
                .into_iter()
                .filter(|rule| rule.applies_to(run))
                .map(switch)
                .collect(),
            peer_limit: run.settings().peers(),
        })
    }
}
