//! The colours of the diagram's lines: a rumor has the colour of the person whose news it is.

use std::collections::BTreeMap;

use super::{Lanes, MessageLine, ended};
use crate::draw::people::colours;
use crate::simulation::Simulation;

/// The colour of each rumor in a diagram, by the rumor's id.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct RumorColours(BTreeMap<u64, usize>);

impl RumorColours {
    /// Returns the colours for the diagram of `run`; `live` is the same run at its live edge.
    pub(crate) fn of(lanes: &Lanes, run: &Simulation, live: &Simulation) -> Self {
        let members = run.members();
        let people = colours(members.ids().iter().map(|id| id.port().unwrap_or_default()));
        let landed = lanes.lines.iter().filter_map(|line| {
            let (.., rumor) = ended(live.journal().get(line.entry?)?)?;
            Some((line.rumor?, rumor?.origin))
        });
        let in_flight = run
            .network()
            .flights_unsorted()
            .filter_map(|flight| flight.packet.rumor());
        let in_flight = in_flight.map(|rumor| (rumor.key(), rumor.origin));

        // The subject's lines have the colour that the room gives it.
        let all = landed
            .chain(in_flight)
            .filter(|(rumor, _)| *rumor != super::subject::SUBJECT);
        Self(
            all.filter_map(|(rumor, origin)| Some((rumor, people[members.place(origin)?])))
                .collect(),
        )
    }

    /// Returns the colour of a line; `None` if it carries no news of anyone in the room.
    pub(crate) fn of_line(&self, line: &MessageLine) -> Option<usize> {
        self.0.get(&line.rumor?).copied()
    }
}
