//! The simulated settings of a configuration, and those near them that a check compares.

use std::ops::RangeInclusive;

use super::Point;
use crate::base::text::joined;
use crate::check::systems::{Amount, Concept, Configuration, Found, write_time};
use crate::protocol::ProtocolConfig;

/// The concepts that decide most about safety, the most important first.
const DECISIVE: [&str; 9] = [
    "suspicion-mult",
    "suspicion-time",
    "acceptable-pause",
    "failure-timeout",
    "phi-threshold",
    "phi-intervals",
    "probe-interval",
    "D",
    "active-view",
];

/// Factors for the default of a setting that give the values to compare.
const FACTORS: [f64; 8] = [0.25, 0.5, 0.75, 1.0, 1.5, 2.0, 3.0, 4.0];

/// The lengths of a round that the simulation can have, in milliseconds.
const ROUNDS: RangeInclusive<f64> = 1.0..=3.6e6;

/// Returns the name of the setting to vary, which is empty if there is none, and the points to compare; the first is the configuration's own.
pub(super) fn of(configuration: &Configuration) -> Result<(String, Vec<Point>), String> {
    configuration.found.iter().try_for_each(check_value)?;
    let mut points = vec![point(configuration, None)?];
    let mut decisive = DECISIVE.iter().filter_map(|name| configuration.usual(name));
    let Some((key, usual)) = decisive.find(|(key, _)| !key.is_fixed) else {
        return Ok((String::new(), points));
    };
    let found = configuration.value_of(key);
    points[0].value = found.map_or(key.usual, |found| &found.plain).to_owned();
    let concept = key.concept.expect("BUG: a varied setting has a meaning");
    for factor in FACTORS {
        let number = (usual.number().unwrap_or(1.0) * factor).round().max(1.0);
        let (value, written) = match usual {
            Amount::Time(_) => (Amount::Time(number), write_time(number)),
            _ => (Amount::Number(number), number.to_string()),
        };
        // A value that the simulation cannot have is left out.
        let Ok(near) = point(configuration, Some((concept, &value))) else {
            continue;
        };
        let is_same = |other: &Point| other.protocol == near.protocol && other.round == near.round;
        if !points.iter().any(is_same) {
            points.push(Point {
                value: written,
                is_low: factor < 0.5,
                ..near
            });
        }
    }
    let name = found.map_or(key.names[0], |found| found.name);
    Ok((name.to_owned(), points))
}

/// Refuses a simulated setting whose value was not understood.
fn check_value(found: &Found) -> Result<(), String> {
    let (name, usual, choices) = (found.name, found.key.usual, found.key.choices());
    let is_simulated = found.key.concept.is_some_and(|own| !own.option.is_empty());
    let is_understood = !matches!(found.value, Amount::Word(_)) || choices.contains(&&*found.plain);
    if is_understood || !is_simulated {
        return Ok(());
    }
    let needed = match Amount::read(usual) {
        Amount::Time(_) => format!(
            "a time from 0s to {}",
            write_time(Amount::TIME_MAX.as_secs_f64() * 1e3)
        ),
        Amount::Number(_) => format!("a number from 0 to {}", Amount::NUMBER_MAX),
        Amount::Flag(_) => "true or false".to_owned(),
        Amount::Word(_) => joined(choices, "or"),
    };
    Err(format!(
        "the value of {name} cannot be read as {needed}; write it like {usual}"
    ))
}

/// Reads the arguments of the command `protocol`.
pub(super) fn read(words: &str) -> Result<ProtocolConfig, String> {
    let words: Vec<&str> = words.split(' ').collect();
    ProtocolConfig::read(&words).map_err(|error| error.sentence)
}

/// Returns the simulated settings of a configuration, with another value for one concept.
fn point(
    configuration: &Configuration,
    changed: Option<(&Concept, &Amount)>,
) -> Result<Point, String> {
    let mut found = configuration.found.iter();
    let profile = found.find(|found| found.key.names[0] == "profile");
    let profile = profile.map(|found| found.plain.clone());
    let mut words = configuration.system.protocol.to_owned();
    words.extend(profile.iter().map(|name| format!(" profile {name}")));

    let is_usual = profile.as_deref().is_none_or(|name| name == "lan");
    let mut values: Vec<(&Concept, Amount, &str)> = Vec::new();
    for key in &configuration.system.keys {
        let Some(concept) = key.concept.filter(|concept| concept.name != "profile") else {
            continue;
        };
        let found = configuration.value_of(key);
        let changed = changed.filter(|(own, _)| own.name == concept.name);
        let changed = changed.map(|(_, value)| value);
        // A profile has defaults of its own.
        let value = changed.or(found.map(|found| &found.value)).cloned();
        if let Some(value) = value.or_else(|| is_usual.then(|| Amount::read(key.usual))) {
            values.push((concept, value, key.names[0]));
        }
    }
    let number = |is_it: fn(&Concept) -> bool| {
        let (_, value, name) = values.iter().find(|(concept, ..)| is_it(concept))?;
        Some((value.number()?, *name))
    };
    let interval = number(|concept| concept.option == "round");
    let timeout = number(|concept| concept.name == "failure-timeout");
    let usual = configuration.usual("heartbeat-interval");
    let is_derived = usual.is_some_and(|(_, usual)| usual.number() == Some(0.0));
    let (round, name) = match (interval, timeout) {
        // Redis pings every half of its timeout.
        (Some((0.0, _)), Some((timeout, name))) if is_derived => (timeout / 2.0, name),
        (Some(interval), _) => interval,
        (None, _) => {
            let round = read(&words)?.round();
            let round = round.map_or(1_000.0, |round| round.as_micros() as f64 / 1e3);
            (round, "the profile")
        }
    };
    if !ROUNDS.contains(&round) {
        let [round, least, most] = [round, *ROUNDS.start(), *ROUNDS.end()].map(write_time);
        return Err(format!(
            "{name} gives rounds of {round}, and the simulation can have {least} to {most}; check its value and its unit"
        ));
    }
    for (concept, value, name) in &values {
        let option = concept.option;
        let yes_or_no = option.split_once(" or ");
        words += &match (value, yes_or_no, option.strip_suffix(" in rounds")) {
            _ if ["", "round"].contains(&option) => continue,
            (Amount::Flag(is_on), Some((yes, no)), _) => {
                format!(" {}", if *is_on { yes } else { no })
            }
            (Amount::Time(millis), _, Some(option)) => {
                format!(" {option} {}", (millis / round).ceil())
            }
            (Amount::Time(number) | Amount::Number(number), None, None) => {
                format!(" {option} {}", number.round())
            }
            _ => return Err(format!("the value of {name} is no number")),
        };
        read(&words)
            .map_err(|why| format!("the simulation cannot have this value of {name}: {why}"))?;
    }
    Ok(Point {
        value: String::new(),
        protocol: words,
        round: round as u64,
        is_low: false,
    })
}
