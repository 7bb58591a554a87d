//! A new room with the people, protocols and settings of another, but without its history, and in any size.

use super::begin_again::{link, wired};
use crate::base::time::SimTime;
use crate::command::{Command, NodeRef, Scope, Setting};
use crate::network::LinkSetting;
use crate::page::room::rehearsal::Rehearsal;
use crate::protocol::Layer;
use crate::protocol::guide::{Wiring, running};
use crate::protocol::settings::REPICK;
use crate::runs::trial::Timetable;
use crate::simulation::Simulation;

/// The port of its first node. The others follow.
pub(crate) const FIRST_PORT: u16 = 8001;

/// What a copy takes over, besides the latency.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kept {
    /// The links that the room began with, if it has the same nodes, and if they connect all.
    FirstLinks,
    /// The loss, and the other settings of all links.
    Network,
}

/// How the nodes of a copy are linked.
#[derive(Clone, Copy)]
pub(crate) enum Links {
    /// As the old room began.
    First,
    Wired(Wiring),
    /// All join through the first node, as in the papers on overlays. A ring would stay one, and decide which crashes do harm.
    Joined,
}

/// Returns the copy with so many nodes, and how they are linked. `room` is the old one after all its commands.
pub(crate) fn calm_copy(
    old: &Timetable,
    room: &Simulation,
    count: usize,
    kept: Kept,
) -> (Simulation, Links) {
    let mut copy = Rehearsal::of(&Simulation::new(old.seed));
    let is_kept = |command: &&Command| match command {
        Command::Set(Setting::Number(setting, _)) => *setting != REPICK,
        Command::Set(_) | Command::Protocol(_) | Command::Script { .. } => true,
        Command::Links(setting, Scope::Everywhere) => {
            kept == Kept::Network || matches!(setting, LinkSetting::Latency(_))
        }
        _ => false,
    };
    for command in old
        .commands
        .iter()
        .map(|given| &given.command)
        .filter(is_kept)
    {
        copy.give(command.clone());
    }

    let mut people = Rehearsal::of(room);
    if let Some(lacking) = count
        .checked_sub(room.members().len())
        .filter(|lacking| *lacking > 0)
    {
        people.give(Command::new_nodes(lacking as u32));
    }
    let ports = Vec::from_iter((FIRST_PORT..).take(count));
    let is_overlay = room.choice().about_membership().has_partial_views();
    for (node, port) in people.snapshot().nodes.iter().zip(&ports) {
        let join = (is_overlay && *port != FIRST_PORT).then_some(NodeRef::Port(FIRST_PORT));
        copy.give(Command::New {
            name: node.name.to_string(),
            port: Some(*port),
            book: None,
            join,
        });
    }
    if is_overlay {
        return (copy.run, Links::Joined);
    }

    let (links, pairs) = match first_links(old, room)
        .filter(|_| kept == Kept::FirstLinks && count == room.members().len())
    {
        Some(pairs) => (Links::First, pairs),
        None => (
            Links::Wired(wiring(room, count)),
            wired(wiring(room, count), &ports),
        ),
    };
    if !room.choice().knows_everybody() {
        link(&mut copy, &ports, &pairs);
    }
    (copy.run, links)
}

/// Returns the wiring that the protocol for members needs, or else the one for news.
fn wiring(room: &Simulation, count: usize) -> Wiring {
    let layer = if room.choice().about_membership().is_about_members() {
        Layer::Membership
    } else {
        Layer::Dissemination
    };
    running(room.choice(), layer).map_or(Wiring::Shortcuts(1), |entry| {
        (entry.guide.fit)(count).wiring
    })
}

/// Returns the links at 0 s, by the ports of the copy. A protocol for members chooses its links itself, so it has none.
fn first_links(old: &Timetable, room: &Simulation) -> Option<Vec<(u16, u16)>> {
    let start = old.without_time(SimTime::ZERO);
    let is_whole = start.members().ids() == room.members().ids()
        && start.greatest_part() == room.members().len();
    let port = |index: usize| FIRST_PORT + index as u16;
    (is_whole && !room.choice().about_membership().is_about_members()).then(|| {
        Rehearsal::of(&start)
            .snapshot()
            .links
            .iter()
            .map(|&(a, b, _)| (port(a), port(b)))
            .collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_copy_picks_no_books_by_itself_and_has_the_loss_only_if_asked() {
        let room = played("set repick 5s\nloss 10%\nnew 4\nkill 8002");
        let old = Timetable::of(room.recording(), &room);
        for (kept, loss) in [(Kept::FirstLinks, "0%"), (Kept::Network, "10%")] {
            let (copy, _) = calm_copy(&old, &room, 6, kept);
            assert_eq!((copy.greatest_part(), copy.settings()[REPICK]), (6, 0));
            assert_eq!(copy.links_by_hand().loss.to_string(), loss);
        }
    }
}
