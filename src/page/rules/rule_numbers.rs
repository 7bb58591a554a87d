//! The numbers that stand in the rules: the length of a round, the TTL and the protocol's own, each with the values to choose from.

use crate::base::english::grouped;
use crate::base::sort;
use crate::base::time::{Span, elapsed};
use crate::command::{Command, Setting};
use crate::page::action::Action;
use crate::page::room::rounds::has_rounds;
use crate::page::rules::action::RulesAction;
use crate::protocol::guide::{Entry, Piece, entries, running};
use crate::protocol::settings::{GOSSIP, SettingId, TTL};
use crate::protocol::{Layer, ProtocolConfig};
use crate::simulation::{Simulation, Status};

/// The values to choose from, besides the room's own.
const ROUNDS_MS: [u64; 9] = [200, 500, 1_000, 2_000, 3_000, 6_000, 10_000, 30_000, 60_000];
const TTLS: [u64; 9] = [1, 2, 3, 4, 5, 6, 8, 12, 20];
const FANOUTS: [u32; 6] = [1, 2, 3, 4, 6, 8];

pub(crate) const ROUND_LABEL: &str = "Length of a round";
pub(crate) const TTL_LABEL: &str = "TTL";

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
    /// The change itself, and the action that makes it in the visitor's room.
    pub command: Command,
    pub action: Action,
}

/// The numbers that act in a room.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RuleNumbers {
    pub round: Option<RuleNumber>,
    pub ttl: Option<RuleNumber>,
    /// The fanout, unless a rule holds it.
    pub fanout: Option<RuleNumber>,
    /// The rules that hold numbers, each after its own number.
    pub rules: Vec<(u8, Vec<RulePiece>)>,
    /// The partner on the other layer, and then the options that have no place above.
    pub more: Vec<OtherOption>,
}

/// A row under *More*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OtherOption {
    pub label: &'static str,
    /// Its explanation.
    pub is: &'static str,
    /// The choice of its word, that of its number, or both.
    pub fields: Vec<RuleNumber>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RulePiece {
    Words(String),
    Number(RuleNumber),
}

impl RuleNumbers {
    /// `shown` is the protocol whose rules are in sight, if the room runs it.
    pub(crate) fn of(run: &Simulation, shown: Option<Entry>) -> Self {
        let config = run.choice();
        let protocol = config.about();
        let rules = shown.iter().flat_map(|entry| {
            let numbers = entry
                .guide
                .rules_with_numbers
                .iter()
                .map(|(number, _)| *number);
            numbers.filter_map(|number| {
                Some((number, pieces(run, *entry, entry.pieces(number, config)?)?))
            })
        });
        let rules = Vec::from_iter(rules);

        let fanout = running(config, Layer::Dissemination)
            .and_then(|entry| option_number(run, entry, "fanout", &FANOUTS));
        let is_in_rule = |label: &str| {
            let mut all = rules.iter().flat_map(|(_, pieces)| pieces);
            all.any(|piece| matches!(piece, RulePiece::Number(other) if other.label == label))
        };
        let fanout = fanout.filter(|number| !is_in_rule(number.label));
        let is_above = |label: &str| {
            is_in_rule(label) || fanout.as_ref().is_some_and(|number| number.label == label)
        };
        let more = shown.into_iter().flat_map(|entry| {
            let options = (0..entry.about.options.len()).filter_map(move |index| {
                other_option(run, entry, index, is_above(entry.guide.labels[index]))
            });
            partner(config, entry).into_iter().chain(options)
        });
        Self {
            round: has_rounds(run).then(|| round(run)),
            // A script can read the TTL.
            ttl: (protocol.floods || protocol.is_custom).then(|| ttl(run)),
            more: more.collect(),
            fanout,
            rules,
        }
    }
}

impl RuleNumber {
    /// `describe` returns the words and the command for a value, unless it is not allowed. A `protocol` that changes the options of
    /// `refitted` begins the room again.
    fn new(
        refitted: Option<Entry>,
        label: &'static str,
        current: u64,
        usual: &[u64],
        describe: impl Fn(u64) -> Option<(String, Command)>,
    ) -> Self {
        let mut values = [usual, &[current]].concat();
        sort::sort(&mut values);
        values.dedup();

        let values = values.into_iter().filter_map(|value| {
            let (words, command) = describe(value)?;
            let action = match (refitted, &command) {
                (Some(entry), Command::Protocol(config)) => {
                    Action::Rules(RulesAction::Fit(entry, Box::new(*config)))
                }
                _ => command.clone().into(),
            };
            Some(NumberValue {
                value,
                words,
                command,
                action,
            })
        });
        Self {
            label,
            current,
            values: values.collect(),
        }
    }
}

fn set(setting: SettingId, value: u64) -> Command {
    Command::Set(Setting::Number(setting, value))
}

fn round(run: &Simulation) -> RuleNumber {
    let current = run.settings().gossip().unwrap_or_default().as_micros();
    RuleNumber::new(
        None,
        ROUND_LABEL,
        current,
        &ROUNDS_MS.map(|ms| ms * 1_000),
        |micros| {
            let words = match micros {
                0 => "never".to_owned(),
                _ => span_in_words(Span::from_micros(micros)),
            };
            Some((words, set(GOSSIP, micros)))
        },
    )
}

/// Formats a span without a fraction that is zero.
pub(crate) fn span_in_words(span: Span) -> String {
    match span.as_micros() {
        micros if micros.is_multiple_of(1_000_000) => format!("{} s", micros / 1_000_000),
        // In tenths of a second, it would look like another value.
        micros if micros > 100_000 && !micros.is_multiple_of(100_000) => {
            format!("{} ms", grouped(micros / 1_000))
        }
        _ => elapsed(span),
    }
}

fn ttl(run: &Simulation) -> RuleNumber {
    RuleNumber::new(None, TTL_LABEL, run.settings().ttl().into(), &TTLS, |ttl| {
        Some((ttl.to_string(), set(TTL, ttl)))
    })
}

/// Returns a rule with its numbers; `None` if the options have chosen another word in the place of one.
fn pieces(run: &Simulation, entry: Entry, pieces: &[Piece]) -> Option<Vec<RulePiece>> {
    let mut rule = Vec::new();
    for piece in pieces {
        match *piece {
            Piece::Words(words) => rule.push(RulePiece::Words(words.to_owned())),
            Piece::Number(word, values, [one, several]) => {
                let number = option_number(run, entry, word, values)?;
                let unit = if number.current == 1 { one } else { several };
                rule.extend([RulePiece::Number(number), RulePiece::Words(unit.to_owned())]);
            }
            Piece::Here(words) => rule.extend(
                words(
                    entry.options(run.choice()),
                    run.ids_where(|it| it.status != Status::Dead).len(),
                )
                .map(RulePiece::Words),
            ),
        }
    }
    Some(rule)
}

/// Returns the number of the option with a word, if the protocol runs with that word.
pub(crate) fn option_number(
    run: &Simulation,
    entry: Entry,
    word: &str,
    values: &[u32],
) -> Option<RuleNumber> {
    let index = entry.option_index(word)?;
    let (word_index, _) = run.choice().option(entry.layer, index);
    (entry.about.options[index].words[word_index] == word)
        .then(|| number_of(run, entry, index, values))
}

fn number_of(run: &Simulation, entry: Entry, index: usize, values: &[u32]) -> RuleNumber {
    let config = run.choice();
    let (_, current) = config.option(entry.layer, index);
    let values = Vec::from_iter(values.iter().map(|value| u64::from(*value)));

    RuleNumber::new(
        refitted(run, entry),
        entry.guide.labels[index],
        current.into(),
        &values,
        |value| {
            let changed = config.with_dependants(entry.layer, index, value.try_into().ok()?);
            let is_allowed = u64::from(changed.option(entry.layer, index).1) == value
                && changed.conflict().is_none();
            is_allowed.then(|| (grouped(value), Command::Protocol(changed)))
        },
    )
}

/// Returns the choice among the words of the option at an index.
pub(crate) fn word_of(run: &Simulation, entry: Entry, index: usize) -> RuleNumber {
    let config = run.choice();
    let (current, _) = config.option(entry.layer, index);
    let words = entry.about.options[index].words;

    RuleNumber::new(
        refitted(run, entry),
        entry.guide.labels[index],
        current as u64,
        &Vec::from_iter(0..words.len() as u64),
        |word| {
            let changed = config.with_word(entry.layer, index, word as usize);
            changed
                .conflict()
                .is_none()
                .then(|| (words[word as usize].to_owned(), Command::Protocol(changed)))
        },
    )
}

/// Returns a protocol if the room has to begin again when its options change. Such a change restarts the protocol for news, which
/// forgets its mesh or its hot rumors.
fn refitted(run: &Simulation, entry: Entry) -> Option<Entry> {
    run.chosen_protocol()
        .filter(|chosen| *chosen == entry && entry.layer == Layer::Dissemination)
}

/// Returns an option without the number that stands above; `None` if nothing is left of it.
fn other_option(
    run: &Simulation,
    entry: Entry,
    index: usize,
    is_number_above: bool,
) -> Option<OtherOption> {
    let option = &entry.about.options[index];
    let mut fields = Vec::from_iter((option.words.len() > 1).then(|| word_of(run, entry, index)));
    if let Some((min, _, usual)) = option.number.filter(|_| !is_number_above) {
        let scaled = [
            usual / 4,
            usual / 2,
            usual,
            usual.saturating_mul(2),
            usual.saturating_mul(4),
        ];
        let values = [&[min, 1, 2, 3, 5, 10][..], &scaled].concat();
        let mut number = number_of(run, entry, index, &values);
        // Beside a word, the number is the parameter that the papers call k.
        if !fields.is_empty() {
            number.label = "K";
        }
        fields.push(number);
    }
    (!fields.is_empty()).then_some(OtherOption {
        label: entry.guide.labels[index],
        is: option.is,
        fields,
    })
}

/// Returns the choice of the protocol on the other layer, by its number there.
fn partner(config: &ProtocolConfig, entry: Entry) -> Option<OtherOption> {
    let others = || entries().filter(|other| other.layer != entry.layer);
    let current = others().find(|other| other.is_in(config))?;
    let label = if entry.layer == Layer::Membership {
        "Books travel by"
    } else {
        "Peers are found by"
    };
    let numbers = Vec::from_iter(others().map(|other| u64::from(other.number)));

    let choice = RuleNumber::new(None, label, current.number.into(), &numbers, |number| {
        let other = others().find(|other| u64::from(other.number) == number)?;
        Some((
            other.guide.title.to_owned(),
            Command::Protocol(other.applied_to(*config)),
        ))
    });
    Some(OtherOption {
        label,
        is: current.about.is,
        fields: vec![choice],
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::remake::begin_again::fitted_config;
    use crate::test_support::played;

    fn of(text: &str, layer: Layer) -> RuleNumbers {
        let run = played(text);
        RuleNumbers::of(&run, running(run.choice(), layer))
    }

    fn all(numbers: RuleNumbers) -> Vec<RuleNumber> {
        let in_rules = numbers
            .rules
            .into_iter()
            .flat_map(|(_, pieces)| pieces)
            .filter_map(|piece| match piece {
                RulePiece::Number(number) => Some(number),
                RulePiece::Words(_) => None,
            });
        [numbers.round, numbers.ttl, numbers.fanout]
            .into_iter()
            .flatten()
            .chain(in_rules)
            .collect()
    }

    fn rule(text: &str, layer: Layer, wanted: u8) -> Option<String> {
        let (_, pieces) = of(text, layer)
            .rules
            .into_iter()
            .find(|(number, _)| *number == wanted)?;
        let words = pieces.into_iter().map(|piece| match piece {
            RulePiece::Words(words) => words,
            RulePiece::Number(number) => format!("[{}]", number.current),
        });
        Some(words.collect())
    }

    #[test]
    fn a_number_beside_a_word_has_a_label_of_its_own() {
        let numbers = of("protocol rumor coin 2\nnew 3", Layer::Dissemination);
        let mut options = numbers.more.iter();
        let pair = options.find(|option| option.fields.len() == 2).unwrap();
        assert_eq!(
            [pair.fields[0].label, pair.fields[1].label],
            [pair.label, "K"]
        );
    }

    #[test]
    fn only_numbers_that_act_are_offered() {
        let labels = |protocol| {
            let numbers = all(of(
                &format!("protocol {protocol}\nnew 3"),
                Layer::Dissemination,
            ));
            Vec::from_iter(numbers.iter().map(|number| number.label))
        };
        assert_eq!(labels("flooding"), ["Length of a round", "TTL"]);
        assert_eq!(labels("rumor coin 2"), ["Length of a round", "Fanout"]);
        assert_eq!(labels("infect-and-die over everyone"), ["Fanout"]);
        assert_eq!(labels("mail over everyone"), [""; 0]);
    }

    #[test]
    fn a_rule_has_the_unit_of_its_number_and_says_how_it_scales() {
        let of_swim = |options, count, number| {
            rule(
                &format!("protocol mail over swim {options}\nnew {count}"),
                Layer::Membership,
                number,
            )
        };
        assert_eq!(
            of_swim("helpers 1", 5, 2).unwrap(),
            "No ack in time? Ask [1] other to ping it for you."
        );
        assert_eq!(of_swim("lifeguard", 5, 6), None);
        assert_eq!(
            of_swim("suspicion 3", 5, 6).unwrap(),
            "A suspect has [3] rounds to object. Then it is dead."
        );
        assert_eq!(
            of_swim("suspicion 3", 30, 6).unwrap(),
            "A suspect has [3] rounds, here 4.4, to object. Then it is dead."
        );
    }

    #[test]
    fn every_value_of_every_protocol_has_the_command_that_leads_there() {
        for entry in entries() {
            let room = format!(
                "set ttl 7\nprotocol {}\nset gossip 1.5s\nnew 3",
                fitted_config(entry, 5)
            );
            let numbers = of(&room, entry.layer);
            assert_eq!(
                numbers.rules.len(),
                entry.guide.rules_with_numbers.len(),
                "{room}"
            );

            for number in all(numbers) {
                assert!(
                    number.values.len() >= 4
                        && number.values.iter().any(|it| it.value == number.current),
                    "{number:?}"
                );
                for NumberValue { value, action, .. } in &number.values {
                    let Action::Commands(commands) = action else {
                        panic!("{action:?}")
                    };
                    let line = crate::command::one_line(commands);
                    let after = all(of(&format!("{room}\n{line}"), entry.layer));
                    let same = after.iter().find(|other| other.label == number.label);
                    assert_eq!(same.map(|it| it.current), Some(*value), "{line}");
                }
            }
        }
    }
}
