//! Which of a protocol's rules act at present. A run does not record that, so it is read off a replay of some rounds around now.

use std::ops::Range;

use crate::base::time::{SimTime, Span};
use crate::protocol::Layer;
use crate::runs::history::{History, RunId};
use crate::simulation::trail::By;

/// The real time for which a rule stays lit after it has acted, in microseconds.
pub(crate) const LIT_MICROS: f64 = 1_200_000.0;
/// The highest speed at which a lit rule can be read.
const SPEED_MAX: f64 = 4.0;
/// The rounds without an act after which a rule lights up again. One that acts in every round would blink for ever.
const QUIET_ROUNDS: u64 = 2;
/// The rounds that a replay looks ahead.
const ROUNDS_AHEAD: u64 = 6;

/// The numbers of the rules that act.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ActingRules {
    /// They have acted within the last round.
    pub busy: Vec<u8>,
    /// They have just begun to.
    pub lit: Vec<u8>,
}

/// The acts of the latest replay.
#[derive(Default)]
pub(crate) struct RuleWatch {
    /// The run, its number of commands, and the layer.
    of: Option<(RunId, usize, Layer)>,
    serves: Range<SimTime>,
    acts: Vec<(SimTime, u8)>,
}

impl RuleWatch {
    /// `speed` is the factor of playback; `None` is full speed.
    pub(crate) fn acting(
        &mut self,
        history: &History,
        layer: Layer,
        speed: Option<f64>,
    ) -> ActingRules {
        let run = history.simulation();
        let Some(speed) = speed.filter(|speed| *speed <= SPEED_MAX && run.is_marked()) else {
            return ActingRules::default();
        };
        let now = run.now();
        let rounds = |count: u64| Span::from_micros(run.round().as_micros().saturating_mul(count));
        let lit_span = Span::from_micros((LIT_MICROS * speed) as u64);

        let of = Some((history.current().id, run.commands().len(), layer));
        if self.of != of || !self.serves.contains(&now) {
            let until = now + rounds(ROUNDS_AHEAD);
            let longest_lit = Span::from_micros((LIT_MICROS * SPEED_MAX) as u64);
            let from = now - longest_lit - rounds(QUIET_ROUNDS);
            *self = Self {
                of,
                serves: now..until,
                acts: acts(history, from..until, layer),
            };
        }

        let mut acting = ActingRules::default();
        let mut last_acted = [None; 1 << u8::BITS];
        for &(at, rule) in self.acts.iter().take_while(|(at, _)| *at <= now) {
            let before = last_acted[usize::from(rule)].replace(at);
            let was_quiet = before.is_none_or(|before| at.since(before) > rounds(QUIET_ROUNDS));
            if was_quiet && now.since(at) < lit_span && !acting.lit.contains(&rule) {
                acting.lit.push(rule);
            }
            if now.since(at) < rounds(1).max(lit_span) && !acting.busy.contains(&rule) {
                acting.busy.push(rule);
            }
        }
        acting
    }
}

/// Returns the times at which some node applies a rule of a layer, in order, each with that rule.
fn acts(history: &History, period: Range<SimTime>, layer: Layer) -> Vec<(SimTime, u8)> {
    let replay = history.retrace(period.start, period.end);
    let acts = replay.trail().into_iter().flat_map(|trail| &trail.acts);
    acts.filter_map(|act| match act.by {
        By::Rule(rule) if act.layer == layer && act.has_effect() => Some((act.at, rule)),
        _ => None,
    })
    .collect()
}
