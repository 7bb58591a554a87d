//! Every timer at its default and at its ends. `tests/data/timers.txt` says what the real programs do there.

use rayon::prelude::*;

use super::*;
use crate::check::configuration::keys::Quirk;
use crate::check::configuration::{Key, System};

const MONTH_MS: f64 = 30.0 * 86.4e6;

/// Returns the settings that take a time, each with its system.
fn timers() -> impl Iterator<Item = (&'static System, &'static Key)> {
    let is_timer = |system: &System, key: &Key| {
        !key.is_fixed
            && (matches!(Amount::read(key.usual), Amount::Time(_))
                || system.row(key).has(Quirk::TimeOrOff))
    };
    // The profiles of a library have the same timers.
    let systems = SYSTEMS
        .iter()
        .filter(|system| system.info.profile.is_empty());
    let keys = systems.flat_map(|system| system.keys.iter().map(move |key| (system, key)));
    keys.filter(move |(system, key)| is_timer(system, key))
}

/// Returns the line that gives a timer so many milliseconds, or the next value that its unit allows.
fn line(system: &System, key: &Key, millis: f64) -> String {
    if system.row(key).has(Quirk::Bare) {
        let number = millis / key.unit();
        let number = if system.row(key).has(Quirk::Fraction) {
            number
        } else {
            number.ceil()
        };
        return format!("{} = {number}\n", key.names[0]);
    }
    format!("{} = {millis}ms\n", key.names[0])
}

/// Returns a complete configuration whose timers fit, without that timer.
fn fitting(system: &System, key: &Key) -> String {
    let name = key.names[0];
    let lines = match system.name {
        "Loki, Mimir, Tempo" => {
            "memberlist.rejoin_interval = 60s\nmemberlist.cluster_label = north"
        }
        "foca" => "periodic_announce_to_down_members = 65s",
        "Akka, Pekko" => "fact.has-a-cluster = true\nfact.has-a-downing-provider = true",
        "Hazelcast" if name.contains("phiaccrual") => {
            "hazelcast.heartbeat.failuredetector.type = phi-accrual"
        }
        "Quickwit (chitchat)" => "fact.is-a-program = true",
        _ => "",
    };
    let lines = lines
        .lines()
        .filter(|line| !line.starts_with(&format!("{name} ")));
    let lines: String = lines.map(|line| format!("{line}\n")).collect();
    format!("fact.has-the-defaults = true\n{lines}")
}

#[test]
#[ignore = "slow"]
fn a_default_that_is_written_out_changes_no_verdict() {
    let mut all = Vec::from_iter(timers().map(|(system, key)| (system, key, fitting(system, key))));
    for product in [
        "is-mimir",
        "is-tempo",
        "has-a-live-store",
        "has-a-common-ring",
    ] {
        for choice in [
            "",
            "fact.target-is-compactor = true",
            "compactor.ring.heartbeat_timeout = 10m",
            "heartbeat_timeout = 10m",
        ] {
            let is_loki = product == "has-a-common-ring";
            // In Loki the other rings inherit this timeout, so their default is no longer that of the table.
            let rings = timers().filter(|(it, _)| {
                it.info.is_called("mimir") && !(is_loki && choice.starts_with("heartbeat"))
            });
            let unset = rings.filter(|(_, key)| !choice.starts_with(key.names[0]));
            all.extend(unset.map(|(system, key)| {
                (
                    system,
                    key,
                    format!("{}fact.{product} = true\n{choice}\n", fitting(system, key)),
                )
            }));
        }
    }

    all.into_par_iter().for_each(|(system, key, text)| {
        let left_out = read(&text, system.name);
        let Amount::Time(usual) = left_out.default_amount(key.names[0]) else {
            return;
        };
        let text = text + &line(system, key, usual);
        let written_out = read(&text, system.name);
        // The section of a ring can show that the file is another product's.
        if written_out.profile() != left_out.profile() {
            return;
        }

        for pause in [2.0, 180.0] {
            let judged = |config: &Configuration| {
                let setup = Values::of(config, among(6, pause)).setup().expect(&text);
                (
                    Setup {
                        notes: Vec::new(),
                        method: Vec::new(),
                        ..setup
                    },
                    config.doubts(),
                    config.warnings(),
                )
            };
            assert_eq!(judged(&left_out), judged(&written_out), "{text}");
        }
    });
}

/// Returns the verdict on a timer of so many milliseconds, as the table writes it.
fn verdict(system: &System, key: &Key, millis: f64) -> &'static str {
    let component = key.names[0]
        .split('.')
        .next()
        .unwrap_or_default()
        .replace('_', "-");
    let target = if key.names[0].contains("ring.") {
        format!("fact.target-is-{component} = true\n")
    } else {
        String::new()
    };
    let safety = asked(
        &(fitting(system, key) + &target + &line(system, key, millis)),
        system.info.products.first().unwrap_or(&system.name),
        rejoining(3, 2.0, "30s"),
    );
    let answer = if safety.report().verdict == Running {
        begun(safety)
    } else {
        safety
    }
    .report();
    match answer.verdict {
        Safe if answer.cautions.is_empty() => "fits",
        Safe => "caution",
        verdict => verdict.name(),
    }
}

#[test]
#[ignore = "slow"]
fn each_timer_is_judged_at_zero_and_at_a_tiny_and_a_huge_value() {
    let table = include_str!("../../../../tests/data/timers.txt");
    let row = |system: &System, key: &Key| {
        let mut sections = table.split("\n=== ").skip(1);
        let section = sections.find(|it| {
            it.lines()
                .next()
                .is_some_and(|head| head.split("; ").any(|name| name == system.name))
        })?;
        let mut rows = section
            .lines()
            .map(|row| Vec::from_iter(row.split('|').map(str::trim)));
        rows.find(|cells| cells.len() == 3 && cells[0].split(' ').any(|name| name == key.names[0]))
    };

    let faults = Vec::from_iter(timers())
        .into_par_iter()
        .filter_map(|(system, key)| {
            let found = [0.0, 1.0, MONTH_MS]
                .map(|millis| verdict(system, key, millis))
                .join(" ");
            let is_listed =
                row(system, key).is_some_and(|cells| cells[1] == found && !cells[2].is_empty());
            (!is_listed).then(|| format!("{}: {} | {found}\n", system.name, key.names[0]))
        });
    let faults: String = faults.collect();
    assert!(faults.is_empty(), "{faults}");
}
