//! The figures of a check, and the evidence for each.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Figure {
    HeardByAll,
    MessagesMissed,
    RepeatsPerNews,
    MessageRate,
    ByteRate,
    Suspected,
    FirstDetection,
    AllDetected,
    CutOffGivesUp,
    HealedAfterSplit,
    DeadAfterPause,
    FalseAlarms,
    UpdateReachedAll,
}

impl Figure {
    /// Returns the figures of systems that only spread news, or those of the others, with their names in `--json`.
    pub(crate) fn all(is_about_news: bool) -> &'static [(Self, &'static str)] {
        if is_about_news {
            &NAMES[..5]
        } else {
            &NAMES[3..]
        }
    }

    pub(crate) fn name(self) -> &'static str {
        NAMES[self as usize].1
    }
}

/// The figures in their order: three about news, two about traffic, those about failures, and one about updates.
const NAMES: [(Figure, &str); 13] = [
    (Figure::HeardByAll, "heard_by_all_s"),
    (Figure::MessagesMissed, "messages_missed"),
    (Figure::RepeatsPerNews, "repeats_per_news"),
    (Figure::MessageRate, "messages_per_node_s"),
    (Figure::ByteRate, "bytes_per_node_s"),
    (Figure::Suspected, "suspected_s"),
    (Figure::FirstDetection, "first_detection_s"),
    (Figure::AllDetected, "all_detected_s"),
    (Figure::CutOffGivesUp, "cut_off_gives_up_s"),
    (Figure::HealedAfterSplit, "healed_after_split_s"),
    (Figure::DeadAfterPause, "declared_dead_after_pause"),
    (Figure::FalseAlarms, "false_alarms_per_node_hour"),
    (Figure::UpdateReachedAll, "update_reached_all_s"),
];

/// The evidence for a figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    /// Its model agrees with measurements of this program, which are in `tests/data/agents/`.
    Measured(&'static str),
    /// Its model follows the program's source code.
    Modelled,
    /// It is that of another program, and holds only under an assumption, which follows "assuming that". It never causes a caution.
    Borrowed(&'static str, &'static str),
}

/// The figures of a system that are not just [modelled](Basis::Modelled).
pub(crate) type Bases = &'static [(Basis, &'static [Figure])];

/// The traffic of a system that only spreads news is that of the simulated runs.
pub(crate) const TRAFFIC_OF_NEWS: Bases = &[(
    Basis::Borrowed("the playground", "you publish as its runs do"),
    &[Figure::MessageRate, Figure::ByteRate],
)];

impl Basis {
    pub(crate) fn of(figure: Figure, bases: Bases) -> Self {
        let found = bases.iter().find(|(_, figures)| figures.contains(&figure));
        found.map_or(Self::Modelled, |(basis, _)| *basis)
    }

    /// Returns it in a few words, without a capital.
    pub(crate) fn label(self) -> String {
        match self {
            Self::Measured(program) => format!("measured with {program}"),
            Self::Modelled => "modelled from the source".to_owned(),
            Self::Borrowed(program, condition) => {
                format!("borrowed from {program}, assuming that {condition}")
            }
        }
    }
}
