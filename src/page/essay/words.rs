//! What each figure measures, and its words.

use crate::analysis::film::{Film, Mark};
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, Span, tenths};
use crate::experiments::essay::{FAULT_AT, Outcome, Setup, Topic};

/// A result of a run, with its chart.
pub(crate) struct Measure {
    pub title: &'static str,
    pub of: fn(&Outcome) -> Option<f64>,
    /// The top of the axis. It is fixed, so that the dots stand still while the reader adds others.
    pub most: f64,
}

const HEARD: Measure = Measure {
    title: "Nodes that heard, in percent",
    of: |outcome| Some(100.0 * outcome.heard as f64 / outcome.nodes as f64),
    most: 100.0,
};
const TIME: Measure = Measure {
    title: "Seconds until all have heard",
    of: |outcome| outcome.time.map(Span::as_secs_f64),
    most: 10.0,
};
const LEFT_OUT: Measure = Measure {
    title: "Nodes left out",
    of: |outcome| Some((outcome.nodes - outcome.heard) as f64),
    most: 15.0,
};
const COST: Measure = Measure {
    title: "Calls for each node",
    of: |outcome| Some(outcome.messages as f64 / outcome.nodes as f64),
    most: 10.0,
};
const WRONGLY_DEAD: Measure = Measure {
    title: "Healthy nodes ever declared dead",
    of: |outcome| Some(outcome.wrongly_dead as f64),
    most: 23.0,
};

/// A mark of the picture by its CSS class, and its meaning.
pub(crate) type Key = (&'static str, &'static str);
const HAS_HEARD: Key = ("film-heard", "has heard");
const HAS_NOT: Key = ("film-unheard", "has not");
const TELLS: Key = ("film-heard", "tells");
const HAS_STOPPED: Key = ("film-stopped", "has stopped");
const HAS_NOT_HEARD: Key = ("film-unheard", "has not heard");
const NEWS: Key = ("film-way", "news");
const REPEAT: Key = ("film-repeat", "repeat");
const CALL: Key = ("film-call", "call without Emma");
const LINK: Key = ("film-link", "link");
const OF_TELLERS: &[Key] = &[TELLS, HAS_STOPPED, HAS_NOT_HEARD, NEWS, REPEAT];
pub(crate) const OF_RACE: &[Key] = &[
    HAS_HEARD,
    HAS_NOT,
    ("film-crashed", "crashed"),
    NEWS,
    REPEAT,
    CALL,
    ("film-lost", "lost"),
];

#[derive(Clone, Copy)]
pub(crate) struct Design {
    /// The name of the control, and its place at first.
    pub control: &'static str,
    pub first_position: usize,
    /// The simulated seconds that the film plays in a real one.
    pub speed: f64,
    pub legend: &'static [Key],
    pub measures: &'static [Measure],
    /// The end of the chart of curves, if the figure has one.
    pub curves_until: Option<SimTime>,
}

impl Design {
    pub(super) fn of(topic: Topic) -> Self {
        let wave = Self {
            control: "Loss",
            first_position: 2,
            speed: 0.7,
            legend: &[HAS_HEARD, HAS_NOT, LINK, NEWS, REPEAT],
            measures: &[HEARD],
            curves_until: None,
        };
        let rounds = Self {
            first_position: 0,
            speed: 1.2,
            ..wave
        };
        let after = |seconds| Some(SimTime::ZERO + Span::from_secs(seconds));

        match topic {
            Topic::Fanout => Self {
                control: "Fanout",
                first_position: 1,
                legend: OF_TELLERS,
                ..wave
            },
            Topic::Mail | Topic::Tree => Self {
                speed: 0.5,
                legend: &[HAS_HEARD, HAS_NOT, ("film-lost", "lost message")],
                ..wave
            },
            Topic::Flooding => Self {
                legend: &[
                    HAS_HEARD,
                    HAS_NOT,
                    LINK,
                    NEWS,
                    REPEAT,
                    ("film-lost", "loss that left a node out"),
                ],
                ..wave
            },
            Topic::Size => Self {
                control: "Nodes",
                first_position: 0,
                measures: &[Measure { most: 3.0, ..TIME }],
                curves_until: after(3),
                ..wave
            },
            Topic::Rumor => Self {
                control: "Patience",
                legend: OF_TELLERS,
                measures: &[LEFT_OUT, COST],
                ..rounds
            },
            Topic::AntiEntropy => Self {
                control: "Direction",
                legend: &[HAS_HEARD, HAS_NOT, NEWS, REPEAT, CALL],
                measures: &[Measure { most: 15.0, ..TIME }],
                curves_until: after(13),
                ..rounds
            },
            Topic::Split => Self {
                control: "Length of the split",
                first_position: 2,
                speed: 2.0,
                legend: &[
                    ("film-heard", "believes Emma"),
                    ("film-old", "old book, now or until the repair"),
                    NEWS,
                    REPEAT,
                    CALL,
                ],
                measures: &[Measure {
                    title: "Seconds from the repair until all agree",
                    most: 6.0,
                    ..TIME
                }],
                ..rounds
            },
            Topic::Swim => Self {
                control: "Suspicion",
                first_position: 3,
                speed: 3.0,
                legend: &[
                    ("film-heard", "knows of the crash"),
                    ("film-unheard", "does not"),
                    ("film-suspected", "suspected"),
                    ("film-condemned", "once declared dead"),
                    ("film-call", "ping"),
                    ("film-lost", "lost (one in five), or to the dead"),
                ],
                measures: &[
                    Measure {
                        title: "Seconds until the crash is declared",
                        most: 15.0,
                        ..TIME
                    },
                    WRONGLY_DEAD,
                ],
                ..rounds
            },
        }
    }

    /// Returns how to read the charts.
    pub(crate) fn chart_note(&self) -> &'static str {
        if self.curves_until.is_some() {
            "Each dot is a run. Above, each grey curve is their median."
        } else {
            "Each dot is one run."
        }
    }
}

/// Returns the seed of the run that plays first: of the twenty, the one closest to the medians. An odd run would mislead.
pub(super) fn first_seed(topic: Topic) -> u64 {
    match topic {
        Topic::AntiEntropy | Topic::Size => 2,
        Topic::Split => 3,
        Topic::Swim => 8,
        Topic::Mail => 10,
        Topic::Fanout => 14,
        Topic::Rumor => 18,
        Topic::Flooding => 19,
        Topic::Tree => 20,
    }
}

/// Returns a value of the control as the axis has it.
pub(super) fn tick(Setup { topic, value }: Setup) -> String {
    match topic {
        Topic::Mail | Topic::Tree | Topic::Flooding => format!("{value}%"),
        Topic::AntiEntropy => ["push", "pull", "both"][value as usize].to_owned(),
        Topic::Split => format!("{value} s"),
        Topic::Fanout | Topic::Size | Topic::Rumor | Topic::Swim => grouped(value.into()),
    }
}

/// Returns a value of the control in words.
pub(crate) fn setting(setup @ Setup { topic, value }: Setup) -> String {
    let tick = tick(setup);
    match topic {
        Topic::Fanout => format!("Each tells {} at random", counted(value.into(), "other")),
        Topic::Mail | Topic::Tree | Topic::Flooding => format!("{tick} of the messages get lost"),
        Topic::Size => format!("{tick} nodes"),
        Topic::Rumor if value == 1 => "Stop at the first “I knew that”".to_owned(),
        Topic::Rumor => format!("Stop after {tick} “I knew that” in a row"),
        Topic::AntiEntropy => [
            "Push: the caller tells",
            "Pull: the caller asks",
            "Both: they tell each other",
        ][value as usize]
            .to_owned(),
        Topic::Split => format!("The split lasts {tick}"),
        Topic::Swim => format!(
            "Suspicion {tick}: about {:.1} s to object",
            f64::from(value) * SUSPICION_UNIT_S
        ),
    }
}

/// The time that each unit of SWIM's option `suspicion` gives among 24 nodes: a round, times the logarithm of their number.
pub(super) const SUSPICION_UNIT_S: f64 = 1.38;

/// Returns the state of a run at an instant of its film: the strong part, and the rest.
pub(super) fn headline(topic: Topic, film: &Film, outcome: &Outcome, now: SimTime) -> [String; 2] {
    let since = |start: SimTime| tenths(SimTime::ZERO + now.since(start));
    let time = tenths(SimTime::ZERO + outcome.time.unwrap_or_default());
    let heard = film.count_so_far(Mark::Heard, now);
    let count = format!(
        "{} of {}",
        grouped(heard as u64),
        grouped(outcome.nodes as u64)
    );

    if topic == Topic::Swim {
        let state = match heard {
            _ if now < FAULT_AT => "All are running.".to_owned(),
            0 => format!("One crashed {} ago.", since(FAULT_AT)),
            _ if outcome.time == Some(Span::ZERO) => {
                "It was thought dead before it crashed.".to_owned()
            }
            _ => format!("Declared dead {time} after its crash."),
        };
        let wrongly_dead = counted(
            film.count_so_far(Mark::Condemned, now) as u64,
            "healthy node",
        );
        return [state, format!("Wrongly declared dead: {wrongly_dead}")];
    }
    match film.healed_at {
        Some(_) if heard == outcome.nodes => [
            format!("All {heard} agree,"),
            format!("{time} after the repair"),
        ],
        Some(at) if now >= at => [
            format!("{count} have heard,"),
            format!("{} after the repair", since(at)),
        ],
        Some(_) => [
            format!("{count} have heard,"),
            format!("{} into the split", since(film.from)),
        ],
        None if now < film.until => {
            // Not the clock, which would pass the time of the result while the last repeats arrive.
            let latest = film.latest(Mark::Heard, now).unwrap_or(film.from);
            [
                format!("{count} heard"),
                format!("in {}", tenths(SimTime::ZERO + latest.since(film.from))),
            ]
        }
        None if topic.repairs() => [format!("{count} heard"), format!("in {time}")],
        None if heard == 1 => [
            "Nobody else heard".to_owned(),
            format!("of it, after {}", counted(outcome.messages, "message")),
        ],
        None => [
            format!("{count} heard"),
            format!("in {time}, with {}", counted(outcome.messages, "message")),
        ],
    }
}
