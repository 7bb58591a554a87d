//! The values that are tried as advice, if the user's values fail. A guess chooses them, and runs decide.

use crate::check::amount::Amount;
use crate::check::configuration::setup::{Changes, Setting, Values};
use crate::check::models::Guess;

/// The most candidates.
pub(super) const COUNT_MAX: usize = 4;
/// The longest pause that advice survives, as a multiple of the user's.
pub(super) const MARGIN: f64 = 1.5;
/// The factors by which the candidates go further than the first one.
const FURTHER: [f64; COUNT_MAX] = [1.0, 1.1, 1.6, 3.0];
/// The settings that decide how fast updates spread.
const GOSSIP: [Setting; 4] = ["gossip-interval", "fanout", "retransmit-mult", "push-pull"];

/// Returns the changes to try on top of `base`, the most promising first. Crashes should be noticed `within` that many seconds.
pub(super) fn of(values: Values<'_>, base: &Changes, within: Option<f64>) -> Vec<Changes> {
    let restored = usual_gossip(values.with(base));
    if restored.is_empty() {
        return timers(values, base, within);
    }

    // A timeout that outlasts slow gossip would only hide it.
    let further = timers(values, &[&base[..], &restored].concat(), within);
    let further = further
        .into_iter()
        .map(|changes| [restored.clone(), changes].concat());
    std::iter::once(restored.clone())
        .chain(further)
        .take(COUNT_MAX)
        .collect()
}

/// Returns the defaults of the settings that make the gossip slow; nothing if it is not.
fn usual_gossip(values: Values<'_>) -> Changes {
    if !values.setup().is_ok_and(|setup| setup.has_slow_gossip()) {
        return Changes::new();
    }

    let is_slower = |name: &Setting| match (values.amount(name), values.config.default_amount(name))
    {
        (Amount::Time(yours), Amount::Time(usual)) => yours > usual || yours == 0.0,
        (Amount::Number(yours), Amount::Number(usual)) => yours < usual,
        _ => false,
    };
    let settable = GOSSIP
        .into_iter()
        .filter(|name| values.config.setting(name).is_some_and(|key| !key.is_fixed));
    settable
        .filter(is_slower)
        .map(|name| (name, values.config.default_amount(name)))
        .collect()
}

/// Returns other timeouts and intervals, from the ladders of the system.
fn timers(values: Values<'_>, base: &Changes, within: Option<f64>) -> Vec<Changes> {
    let guess = |changes: &Changes| {
        let setup = values.with(&[&base[..], changes].concat()).setup().ok()?;
        let guess = setup.model.guess(values.given);
        setup.flaw.is_none().then_some(guess)
    };
    let Some(Guess { survives, notices }) = guess(&Vec::new()) else {
        return Vec::new();
    };
    let pause = values.given.pause.as_secs_f64();
    let vendor = values.config.system.vendor;
    let is_too_slow = within.is_some_and(|within| notices > 0.85 * within && survives >= pause);
    // If the guess says that the pause is survived, the failure has another cause, which more patience may cure.
    let wanted = (MARGIN * pause).max(1.2 * survives);
    // The guesses can be a little off in both directions.
    let latest = 1.1 * within.unwrap_or(f64::INFINITY);
    let fits = |it: &Guess| it.survives >= 0.9 * pause && it.notices <= latest;
    let mut best: Vec<Changes> = Vec::new();
    for ladder in vendor.ladders(&values.with(base), is_too_slow) {
        let rung = |changes| Some((guess(&changes).filter(fits)?.survives, changes));
        let mut rungs: Vec<(f64, Changes)> = ladder.into_iter().filter_map(rung).collect();
        if within.is_some() && !rungs.is_empty() {
            // The most patient values that are fast enough.
            let fast = rungs.into_iter().rev().take(COUNT_MAX);
            return fast.map(|(_, changes)| changes).collect();
        }
        rungs.retain(|(patience, _)| *patience > survives);
        let Some(last) = rungs.last() else { continue };
        let reaching = |least: f64| rungs.iter().find(|(it, _)| *it >= least).unwrap_or(last);
        let first = reaching(wanted).0;
        best = Vec::from(FURTHER.map(|factor| reaching(first * factor).1.clone()));
        best.dedup();
        if last.0 >= wanted {
            break;
        }
    }
    best
}
