//! The simulated settings of a configuration, and those near them that a check compares.

use super::Point;
use crate::protocol::ProtocolConfig;
use crate::session::vendors::{Amount, Concept, Configuration, write_time};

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

/// Returns the name of the setting to vary, which is empty if there is none, and the points to compare; the first is the configuration's own.
pub(super) fn of(configuration: &Configuration) -> Result<(String, Vec<Point>), String> {
    let mut points = vec![point(configuration, None)?];
    let mut decisive = DECISIVE.iter().filter_map(|name| configuration.usual(name));
    let Some((key, usual)) = decisive.find(|(key, _)| !key.is_fixed) else {
        return Ok((String::new(), points));
    };
    let found = configuration.value_of(key);
    points[0].value = found.map_or(key.usual, |found| &found.written).to_owned();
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
    let profile = profile.map(|found| found.written.clone());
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
        let found = values.iter().find(|(concept, ..)| is_it(concept));
        found.and_then(|(_, value, _)| value.number())
    };
    let round = match number(|concept| concept.option == "round") {
        // Redis pings every half of its timeout.
        Some(0.0) => number(|concept| concept.name == "failure-timeout").unwrap_or(1_000.0) / 2.0,
        Some(round) => round,
        None => read(&words)?
            .round()
            .map_or(1_000.0, |round| round.as_micros() as f64 / 1e3),
    };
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
    }
    read(&words).map_err(|why| format!("the simulation cannot have these settings: {why}"))?;
    Ok(Point {
        value: String::new(),
        protocol: words,
        round: round.max(1.0) as u64,
        is_low: false,
    })
}
