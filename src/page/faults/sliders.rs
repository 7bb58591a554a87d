//! The sliders for the loss and the latency of all links, with the command for each position.

use crate::analysis::snapshot::LinkSettings;
use crate::base::ratio::Ratio;
use crate::base::time::Span;
use crate::command::Command;
use crate::network::{Latency, LinkSelector};

const LOSS_PERCENTS: [u32; 7] = [0, 10, 20, 30, 50, 70, 90];
const LATENCY_MILLIS: [u64; 7] = [0, 10, 50, 100, 300, 1_000, 3_000];

/// A setting with a few positions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Slider {
    /// The verb of its commands.
    pub name: &'static str,
    /// The current value.
    pub value: String,
    /// The index of the position at the current value, or of the last one below it.
    pub place: usize,
    /// The command for each position, from the lowest value to the highest.
    pub commands: Vec<Command>,
}

pub(crate) fn sliders(settings: &LinkSettings) -> [Slider; 2] {
    let loss = settings.loss(LinkSelector::Everywhere);
    let shares = LOSS_PERCENTS.map(Ratio::percent);
    let latency = settings.latency(LinkSelector::Everywhere);
    let spans = LATENCY_MILLIS.map(Span::from_millis);
    [
        Slider {
            name: "loss",
            value: loss.to_string(),
            place: place(&shares, &loss.share()),
            commands: shares
                .map(|share| Command::loss(loss.with_share(share)))
                .into(),
        },
        Slider {
            name: "latency",
            value: latency.to_string(),
            place: place(&spans, &typical_time(latency)),
            commands: spans.map(Latency::Constant).map(Command::latency).into(),
        },
    ]
}

/// Returns the index of a value, or of the last one below it. Only zero has the first, so that a slider can always be moved there.
fn place<T: Ord>(values: &[T], value: &T) -> usize {
    let below = values.iter().rposition(|step| step <= value).unwrap_or(0);
    below.max(usize::from(*value > values[0]))
}

/// Returns the time that stands for a latency on its slider.
fn typical_time(latency: &Latency) -> Span {
    match *latency {
        Latency::Uniform {
            min: Span::ZERO,
            max,
        } => max,
        Latency::Constant(first)
        | Latency::Uniform { min: first, .. }
        | Latency::Normal { mean: first, .. }
        | Latency::Exponential { mean: first }
        | Latency::Lognormal { median: first, .. } => first,
        Latency::Empirical(_) => latency.usual_most(),
        Latency::Cities | Latency::Regions => Span::from_millis(100),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::snapshot::Snapshotter;
    use crate::test_support::played;

    fn of(text: &str) -> [Slider; 2] {
        sliders(&Snapshotter::default().snapshot(&played(text)).link_settings)
    }

    #[test]
    fn losses_stay_in_bursts_when_their_share_changes() {
        for share in ["0%", "10%"] {
            let [loss, _] = of(&format!("new 5\nloss burst {share} 3"));
            assert_eq!(loss.commands[3].to_string(), "loss burst 30% 3");
            assert_eq!(loss.commands[6].to_string(), "loss burst 90% 10");
        }
    }

    #[test]
    fn every_position_is_a_command_that_leads_there() {
        for begun in ["new 5", "new 5\nloss burst 10% 3"] {
            for (index, slider) in of(begun).into_iter().enumerate() {
                for (place, command) in slider.commands.iter().enumerate() {
                    assert_eq!(
                        of(&format!("{begun}\n{command}"))[index].place,
                        place,
                        "{command}"
                    );
                }
            }
        }
    }

    #[test]
    fn only_zero_is_at_the_first_position() {
        for latency in [
            "1ms",
            "uniform 0s..1s",
            "cities",
            "regions",
            "empirical 0%:0ms 100%:2ms",
        ] {
            let found = of(&format!("loss 1%\nlatency {latency}\nnew 3"));
            assert!(found.iter().all(|slider| slider.place > 0), "{latency}");
        }
    }

    #[test]
    fn a_value_between_two_positions_is_at_the_lower_one() {
        let found = of("loss burst 29.5% 5\nlatency uniform 60ms..2s\nnew 3");
        assert_eq!(found.map(|slider| slider.place), [2, 2]);
    }
}
