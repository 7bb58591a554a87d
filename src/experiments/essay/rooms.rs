//! The rooms of the figures, in the command language.

use serde::{Deserialize, Serialize};

use crate::base::time::{SimTime, Span};

/// The time of a split or a crash. By then the nodes know each other and their books.
pub(crate) const FAULT_AT: SimTime = SimTime::from_micros(8_000_000);

/// The time by which the first favourites have spread, and are no longer told as rumors.
pub(crate) const SETTLED_AT: SimTime = SimTime::from_micros(60_000_000);

/// A figure of a crowd. Each has one control.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Topic {
    Fanout,
    Mail,
    Tree,
    Flooding,
    Size,
    Rumor,
    AntiEntropy,
    Split,
    Swim,
}

impl Topic {
    /// The figures in order, with their names in rooms.txt and in docs/pictures/.
    pub(crate) const ALL: [(Self, &str); 9] = [
        (Self::Fanout, "gossip-fanout"),
        (Self::Mail, "gossip-mail"),
        (Self::Tree, "gossip-tree"),
        (Self::Flooding, "gossip-flooding"),
        (Self::Size, "gossip-size"),
        (Self::Rumor, "gossip-rumor"),
        (Self::AntiEntropy, "gossip-anti-entropy"),
        (Self::Split, "gossip-split"),
        (Self::Swim, "gossip-swim"),
    ];

    /// Returns the values of its control.
    pub(crate) fn values(self) -> &'static [u32] {
        match self {
            Self::Rumor => &[1, 2, 3, 4, 5],
            Self::Mail | Self::Tree | Self::Flooding => &[
                0, 5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60, 65, 70, 75, 80, 85, 90, 95, 100,
            ],
            Self::Size => &[10, 30, 100, 300, 1_000],
            Self::AntiEntropy => &[0, 1, 2],
            Self::Split => &[5, 10, 20, 40, 60],
            Self::Fanout | Self::Swim => &[1, 2, 3, 4, 5, 6, 7, 8],
        }
    }

    /// Returns whether its protocol goes on until every node has heard.
    pub(crate) fn repairs(self) -> bool {
        matches!(self, Self::AntiEntropy | Self::Split)
    }
}

/// A figure with its control at one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Setup {
    pub topic: Topic,
    pub value: u32,
}

impl Setup {
    /// Returns its lines of commands, in order of time.
    pub(crate) fn lines(self) -> Vec<(SimTime, String)> {
        let value = self.value;
        let argument = match self.topic {
            Topic::AntiEntropy => ["push", "pull", "push-pull"][value as usize].to_owned(),
            _ => value.to_string(),
        };
        let (_, name) = Topic::ALL[self.topic as usize];
        let beginning = room(name).replace("{}", &argument);

        let mut timetable = vec![(SimTime::ZERO, beginning)];
        if self.topic == Topic::Split {
            timetable.push((
                FAULT_AT,
                "partition 8001..8012 | 8013..8024; book 8001 Emma".to_owned(),
            ));
            timetable.push((FAULT_AT + Span::from_secs(value.into()), "heal".to_owned()));
        } else if self.topic == Topic::Swim {
            timetable.push((FAULT_AT, "kill 8001".to_owned()));
        } else if self.topic == Topic::Rumor {
            timetable.push((SETTLED_AT, "book 8001 Emma".to_owned()));
        }
        timetable
    }
}

/// Returns the commands below a name in rooms.txt, as one line.
pub(crate) fn room(name: &str) -> String {
    let below_name = include_str!("rooms.txt")
        .lines()
        .skip_while(|line| *line != name)
        .skip(1);
    Vec::from_iter(below_name.take_while(|line| !line.is_empty())).join("; ")
}
