//! The numbers that stand in the rules: the length of a round, the TTL and the fanout, each with the values to choose from.

use crate::base::sort;
use crate::base::time::{Span, elapsed};
use crate::page::room::rounds::has_rounds;
use crate::protocol::{Layer, ProtocolConfig};
use crate::simulation::Simulation;

/// The values to choose from, besides the room's own.
const ROUNDS_MS: [u64; 9] = [200, 500, 1_000, 2_000, 3_000, 6_000, 10_000, 30_000, 60_000];
const TTLS: [u64; 9] = [1, 2, 3, 4, 5, 6, 8, 12, 20];
const FANOUTS: [u64; 8] = [1, 2, 3, 4, 5, 6, 7, 8];

/// A number that the visitor can change.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RuleNumber {
    /// Its name for screen readers.
    pub label: &'static str,
    pub current: u64,
    /// In ascending order.
    pub values: Vec<NumberValue>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NumberValue {
    pub value: u64,
    pub words: String,
    pub command: String,
}

/// The numbers that act in a room.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RuleNumbers {
    pub round: Option<RuleNumber>,
    pub ttl: Option<RuleNumber>,
    pub fanout: Option<RuleNumber>,
}

impl RuleNumbers {
    pub(crate) fn of(run: &Simulation) -> Self {
        let protocol = run.choice().about();
        Self {
            round: has_rounds(run).then(|| round(run)),
            // A script can read the TTL.
            ttl: (protocol.floods || protocol.is_custom).then(|| ttl(run)),
            fanout: fanout(run.choice()),
        }
    }
}

impl RuleNumber {
    /// `describe` returns the words and the command for a value, unless it is not allowed.
    fn new(
        label: &'static str,
        current: u64,
        usual: &[u64],
        describe: impl Fn(u64) -> Option<(String, String)>,
    ) -> Self {
        let mut values = [usual, &[current]].concat();
        sort::sort(&mut values);
        values.dedup();

        let values = values.into_iter().filter_map(|value| {
            let (words, command) = describe(value)?;
            Some(NumberValue {
                value,
                words,
                command,
            })
        });
        Self {
            label,
            current,
            values: values.collect(),
        }
    }
}

fn round(run: &Simulation) -> RuleNumber {
    let current = run.settings().gossip().unwrap_or_default().as_micros();
    RuleNumber::new(
        "Length of a round",
        current,
        &ROUNDS_MS.map(|ms| ms * 1_000),
        |micros| {
            let span = Span::from_micros(micros);
            Some(match micros {
                0 => ("never".to_owned(), "set gossip off".to_owned()),
                _ if micros.is_multiple_of(1_000_000) => (
                    format!("{} s", micros / 1_000_000),
                    format!("set gossip {span}"),
                ),
                _ => (elapsed(span), format!("set gossip {span}")),
            })
        },
    )
}

fn ttl(run: &Simulation) -> RuleNumber {
    RuleNumber::new("TTL", run.settings().ttl().into(), &TTLS, |ttl| {
        Some((ttl.to_string(), format!("set ttl {ttl}")))
    })
}

fn fanout(config: &ProtocolConfig) -> Option<RuleNumber> {
    const WORD: &str = "fanout";
    let index = config
        .about()
        .options
        .iter()
        .position(|option| option.words.contains(&WORD))?;
    let (_, current) = config.option(Layer::Dissemination, index);
    Some(RuleNumber::new(
        "Fanout",
        current.into(),
        &FANOUTS,
        |count| {
            let changed = config.with_number(WORD, count.try_into().ok()?).ok()?;
            Some((count.to_string(), format!("protocol {changed}")))
        },
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    fn all(text: &str) -> Vec<RuleNumber> {
        let RuleNumbers { round, ttl, fanout } = RuleNumbers::of(&played(text));
        [round, ttl, fanout].into_iter().flatten().collect()
    }

    #[test]
    fn only_numbers_that_act_are_offered() {
        let labels = |protocol| {
            Vec::from_iter(
                all(&format!("protocol {protocol}\nnew 3"))
                    .iter()
                    .map(|number| number.label),
            )
        };
        assert_eq!(labels("flooding"), ["Length of a round", "TTL"]);
        assert_eq!(labels("rumor"), ["Length of a round", "Fanout"]);
        assert_eq!(labels("mail over everyone"), [""; 0]);
    }

    #[test]
    fn every_value_has_the_command_that_leads_there() {
        for room in [
            "set gossip 1.5s\nset ttl 7\nnew 3",
            "protocol rumor fanout 9\nset gossip off\nnew 3",
        ] {
            for (index, number) in all(room).into_iter().enumerate() {
                assert!(
                    number.values.iter().any(|it| it.value == number.current),
                    "{number:?}"
                );
                for NumberValue { value, command, .. } in number.values {
                    assert_eq!(
                        all(&format!("{room}\n{command}"))[index].current,
                        value,
                        "{command}"
                    );
                }
            }
        }
    }
}
