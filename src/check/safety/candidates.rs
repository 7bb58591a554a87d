//! The values that are tried as advice, if the user's values fail. A guess chooses them, and runs decide.

use super::Conditions;
use super::vendors::{Changes, Setup, Values};
use crate::check::systems::{Amount, Configuration};

/// The longest pause that advice survives, as a multiple of the user's.
pub(super) const MARGIN: f64 = 1.5;
/// The factors by which the candidates after the first one go further.
const FURTHER: [f64; 3] = [1.1, 1.6, 3.0];

/// Returns round times in milliseconds, ascending from that one.
fn times(least: f64) -> impl Iterator<Item = f64> {
    let steps = [10.0, 12.0, 15.0, 20.0, 25.0, 30.0, 40.0, 50.0, 60.0, 80.0];
    let all = [1e1, 1e2, 1e3, 1e4, 1e5].map(|scale| steps.map(|step| step * scale));
    all.into_iter().flatten().filter(move |time| *time >= least)
}

/// Returns the ways to make a system more or less patient, the better ways first. Each is a list of changes.
fn ladders(values: &Values<'_>, is_in_haste: bool) -> Vec<Vec<Changes>> {
    let millis = |name| values.number(name) * 1e3;
    let time = |name, least| {
        times(least)
            .map(|time| vec![(name, Amount::Time(time))])
            .collect()
    };
    let number = |name, all: &[u8]| {
        let changes = |number: &u8| vec![(name, Amount::Number((*number).into()))];
        all.iter().map(changes).collect()
    };
    // A second time that has to stay below a share of the first.
    let pair = |name, least, (other, share, step): (&'static str, f64, f64)| {
        let changes = |time: f64| {
            let most = ((time * share / step).floor() * step).max(step);
            let lowered = (millis(other) > most).then_some((other, Amount::Time(most)));
            [(name, Amount::Time(time))]
                .into_iter()
                .chain(lowered)
                .collect()
        };
        times(least).map(changes).collect()
    };
    let probes = || pair("probe-interval", 100.0, ("probe-timeout", 0.6, 10.0));
    match values.family() {
        "Consul" | "memberlist" if is_in_haste => vec![probes()],
        "Consul" | "memberlist" => vec![
            number("suspicion-mult", &[3, 4, 5, 6, 7, 8, 10, 12]),
            probes(),
        ],
        "Alertmanager" => vec![probes()],
        "Serf" => {
            let profile = |name: &str| vec![("profile", Amount::Word(name.to_owned()))];
            vec![["local", "lan", "wan"].map(profile).into()]
        }
        "foca" => vec![time("suspicion-time", 500.0)],
        "Loki" => vec![pair("ring-timeout", 5e3, ("ring-heartbeat", 0.25, 1e3))],
        "Nomad" => vec![
            time("heartbeat-grace", 1e3),
            pair("heartbeat-grace", 1e3, ("heartbeat-ttl", 0.5, 500.0)),
        ],
        "Akka" if values.has_resolver() => {
            vec![time("stable-after", millis("acceptable-pause") + 1.0)]
        }
        "Akka" => vec![time("acceptable-pause", 1e3)],
        "Cassandra" => vec![number(
            "phi-threshold",
            &[5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16],
        )],
        "ScyllaDB" => vec![time("failure-timeout", 1e3)],
        "Redis" => vec![time("failure-timeout", 500.0)],
        "Hazelcast" => vec![pair(
            "failure-timeout",
            3e3,
            ("heartbeat-interval", 1.0 / 3.0, 1e3),
        )],
        "Quickwit" if values.configuration.can_set("phi-intervals") => {
            vec![number(
                "phi-intervals",
                &[
                    4, 5, 6, 8, 10, 12, 16, 20, 25, 30, 40, 50, 60, 80, 100, 150, 200,
                ],
            )]
        }
        "Quickwit" => vec![time("heartbeat-interval", 100.0)],
        _ => Vec::new(),
    }
}

/// Returns the changes to try on top of `base`, the most promising first. Crashes should be noticed within `haste` seconds.
pub(super) fn of(
    configuration: &Configuration,
    base: &Changes,
    given: Conditions,
    haste: Option<f64>,
) -> Vec<Changes> {
    let guess = |changes: &Changes| {
        let changes = [&base[..], changes].concat();
        let setup = Setup::of(&Values::of(configuration, &changes), given).ok()?;
        setup.flaw.is_none().then(|| setup.model.guess(given))
    };
    let Some((survives, notices)) = guess(&Vec::new()) else {
        return Vec::new();
    };
    let pause = given.pause.as_secs_f64();
    let is_in_haste = haste.is_some_and(|haste| notices > 0.85 * haste && survives >= pause);
    // If the guess says that the pause is survived, the failure has another cause, which more patience may cure.
    let wanted = (MARGIN * pause).max(1.2 * survives);
    let mut best: Vec<Changes> = Vec::new();
    for ladder in ladders(&Values::of(configuration, base), is_in_haste) {
        let rungs = ladder
            .into_iter()
            .filter_map(|changes| Some((guess(&changes)?, changes)));
        // The guesses can be a little off in both directions.
        let fits = |(survives, notices): (f64, f64)| {
            survives >= 0.9 * pause && haste.is_none_or(|haste| notices <= 1.1 * haste)
        };
        let mut rungs: Vec<_> = rungs.filter(|(guess, _)| fits(*guess)).collect();
        let chosen: Vec<&Changes> = match haste {
            // The most patient values that are fast enough.
            Some(_) => rungs
                .iter()
                .rev()
                .take(4)
                .map(|(_, changes)| changes)
                .collect(),
            None => {
                rungs.retain(|(guess, _)| guess.0 > survives);
                let reaching = |least: f64| rungs.iter().find(|(guess, _)| guess.0 >= least);
                let first = reaching(wanted).map_or(wanted, |(guess, _)| guess.0);
                let all = [1.0]
                    .into_iter()
                    .chain(FURTHER)
                    .filter_map(|factor| reaching(first * factor).or(rungs.last()));
                all.map(|(_, changes)| changes).collect()
            }
        };
        let is_enough = haste.is_some() || rungs.last().is_some_and(|(guess, _)| guess.0 >= wanted);
        if !chosen.is_empty() {
            best = chosen.into_iter().cloned().collect();
            best.dedup();
            if is_enough {
                break;
            }
        }
    }
    best
}
