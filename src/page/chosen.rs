//! The protocol that a room was fitted to.

use crate::base::time::SimTime;
use crate::command::Command;
use crate::protocol::guide::{Entry, running};
use crate::protocol::{Layer, ProtocolConfig};
use crate::simulation::Simulation;

/// Returns the protocol that the room was fitted to, while it still runs.
///
/// Piggyback and SWIM get the same pair of protocols. So a fitted run names its own protocol alone before it names the pair, and that
/// survives in links and files.
pub(crate) fn chosen_protocol(run: &Simulation) -> Option<Entry> {
    let [first, second, ..] = run.commands() else {
        return None;
    };
    let (Command::Protocol(alone), Command::Protocol(_)) = (&first.command, &second.command) else {
        return None;
    };
    let is_for_news = alone.numbers().0 != ProtocolConfig::default().numbers().0;
    let entry = running(
        alone,
        if is_for_news {
            Layer::Dissemination
        } else {
            Layer::Membership
        },
    )?;
    (second.moment.at == SimTime::ZERO && entry.is_in(run.choice())).then_some(entry)
}
