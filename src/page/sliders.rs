//! The most used settings, with the command for each position.

use crate::base::ratio::Ratio;
use crate::base::time::Span;
use crate::protocol::{Layer, ProtocolConfig};

/// A setting with a few positions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Slider {
    /// Its name, which identifies it.
    pub name: &'static str,
    /// The label.
    pub label: &'static str,
    /// The current value.
    pub value: String,
    /// The index of the position at the current value, or of the last one below it.
    pub place: usize,
    /// The command for each position, from the lowest value to the highest.
    pub commands: Vec<String>,
}

/// The name and the label of each setting, the command before the value, and the values.
const DIALS: [(&str, &str, &str, &[&str]); 4] = [
    (
        "ttl",
        "TTL",
        "set ttl ",
        &["1", "2", "3", "4", "5", "6", "8", "12", "20"],
    ),
    (
        "loss",
        "Loss",
        "loss ",
        &["0%", "10%", "20%", "30%", "50%", "70%", "90%"],
    ),
    (
        "latency",
        "Latency",
        "latency ",
        &["0s", "10ms", "50ms", "100ms", "300ms", "1s", "3s"],
    ),
    (
        "gossip",
        "A round every",
        "set gossip ",
        &["200ms", "500ms", "1s", "3s", "10s", "1m"],
    ),
];

/// Returns the settings for a run: those for messages and rounds and, if its protocol has one, the fanout.
pub(crate) fn sliders(settings: &[(&'static str, String)], choice: &ProtocolConfig) -> Vec<Slider> {
    let of_run = DIALS.iter().map(|&(name, label, command, values)| {
        let value = settings.iter().find(|(setting, _)| *setting == name);
        let value = value.map_or_else(|| values[0].to_owned(), |(_, value)| value.clone());
        // Losses that come in bursts keep doing so.
        let burst = value
            .strip_prefix("burst ")
            .and_then(|rest| rest.split(' ').nth(1));
        let commands = values.iter().map(|value| match burst {
            Some(length) => format!("{command}burst {value} {length}"),
            None => format!("{command}{value}"),
        });
        let commands = commands.collect();
        Slider {
            name,
            label,
            place: place(values, &value),
            value,
            commands,
        }
    });
    of_run.chain(fanout(choice)).collect()
}

fn fanout(choice: &ProtocolConfig) -> Option<Slider> {
    const NAME: &str = "fanout";
    let mut options = choice.about().options.iter();
    let at = options.position(|option| option.words.contains(&NAME))?;
    let (_, now) = choice.option(Layer::Dissemination, at);
    let commands = (1..=8).filter_map(|count| {
        let with = choice.with_number(NAME, count).ok()?;
        Some(format!("protocol {with}"))
    });
    Some(Slider {
        name: NAME,
        label: "Fanout",
        value: now.to_string(),
        place: now.clamp(1, 8) as usize - 1,
        commands: commands.collect(),
    })
}

/// Returns the index of a value, or of the last one below it.
fn place(values: &[&str], value: &str) -> usize {
    let exact = values.iter().position(|step| *step == value);
    let below = || values.iter().rposition(|step| size(step) <= size(value));
    exact.or_else(below).unwrap_or(0)
}

/// Returns a number by which values of the same setting can be compared. Of a distribution, its first time counts.
fn size(value: &str) -> u64 {
    let words = || value.split(' ').flat_map(|word| word.split(".."));
    let time = || words().find_map(|word| Span::parse(word).ok());
    let share = || words().find_map(|word| Ratio::parse(word).ok());
    let number = || words().find_map(|word| word.parse().ok());
    let share = share().map(|share| u64::from(share.ppm()));
    share
        .or_else(number)
        .or_else(|| time().map(Span::as_micros))
        .unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::{Statement, parse};
    use crate::display::snapshot::Snapshotter;
    use crate::test_support::played;

    fn of(text: &str) -> Vec<Slider> {
        let snapshot = Snapshotter::default().snapshot(&played(text));
        sliders(&snapshot.settings, &snapshot.choice)
    }

    #[test]
    fn losses_stay_in_bursts_when_their_share_changes() {
        for share in ["0%", "10%"] {
            let all = of(&format!("new 5\nloss burst {share} 3"));
            assert_eq!(all[1].commands[3], "loss burst 30% 3");
        }
    }

    #[test]
    fn every_position_is_a_command_that_leads_there() {
        let begun = "protocol rumor push fanout 2 over everyone\nnew 5\n";
        for dial in of(begun) {
            for (place, command) in dial.commands.iter().enumerate() {
                let read = parse(command).expect(command).expect(command);
                assert!(matches!(read.line.statement, Statement::Do(_)), "{command}");
                let now = of(&format!("{begun}{command}"));
                let now = now
                    .iter()
                    .find(|slider| slider.name == dial.name)
                    .expect(command);
                assert_eq!(now.place, place, "{command}: {}", now.value);
            }
        }
    }

    #[test]
    fn a_value_between_two_positions_is_at_the_lower_one() {
        let lines =
            "set ttl 7\nloss burst 29.5% 5\nlatency uniform 60ms..2s\nset gossip off\nnew 3\n";
        let found = of(lines);
        let places: Vec<(&str, usize)> = found
            .iter()
            .map(|slider| (slider.name, slider.place))
            .collect();
        assert_eq!(
            places,
            [("ttl", 5), ("loss", 2), ("latency", 2), ("gossip", 5)]
        );
    }
}
