//! The titles that messages carry in the picture while there are few of them.

use crate::analysis::narration::Narrator;
use crate::base::sort;
use crate::base::text::printable;
use crate::draw::layout::PLANNED_MAX;
use crate::draw::people::WHOLE_TITLE_LETTERS;
use crate::draw::people::shortened;
use crate::message::{NodeId, Packet};
use crate::network::Flight;
use crate::protocol::settings::EXPIRE;
use crate::protocol::{PacketMark, kind};
use crate::simulation::{Simulation, Ways};

/// The most messages in flight that have titles.
const TITLES_MAX: usize = 48;
/// The most messages in flight among which those that move are looked for, in every frame.
const IN_FLIGHT_MAX: usize = 2_000;

/// The numbers of messages and their titles, the oldest first.
pub(crate) type Titles = Vec<(u64, String)>;

/// Returns the titles of the messages in flight: the book of a rumor, otherwise the kind of message. Empty if there are too many.
///
/// If the picture is `about` one node, the rumors of other nodes have no titles.
pub(crate) fn titles(run: &Simulation, about: Option<NodeId>) -> Titles {
    titled(run, about, false)
}

/// The same, with or without the TTL of each rumor.
pub(crate) fn titled(run: &Simulation, about: Option<NodeId>, has_ttl: bool) -> Titles {
    let network = run.network();
    // Messages pile up before a frozen node, and would take the room of those that move.
    let moving = || network.flights_unsorted().filter(|flight| !flight.waits());
    if network.in_flight() > IN_FLIGHT_MAX || moving().nth(TITLES_MAX).is_some() {
        return Titles::new();
    }
    let title = |flight: &Flight| {
        let is_news = kind(flight.packet.kind()).mark == PacketMark::News;
        let title = title_of(run, &flight.packet);
        match flight.packet.rumor().filter(|_| is_news && has_ttl) {
            Some(rumor) => (flight.number, format!("{title}, TTL {}", rumor.ttl)),
            None => (flight.number, title),
        }
    };
    let matters = |flight: &&Flight| {
        let origin = flight.packet.rumor().map(|rumor| rumor.origin);
        origin
            .zip(about)
            .is_none_or(|(origin, about)| origin == about)
    };
    let mut titles: Titles = moving().filter(matters).map(title).collect();
    sort::sort_by_key(&mut titles, |(number, _)| *number);
    titles
}

/// Returns whether the TTL may end a rumor before it has reached everyone.
pub(crate) fn ttl_matters(run: &Simulation) -> bool {
    let count = run.members().len();
    let reach = usize::from(run.settings().ttl()) + 1;
    // If everyone has d peers, a shortest way has at most 3n / (d + 1) nodes.
    let is_thin = |peers: usize| reach < 3 * count / (peers + 1);
    let may_matter = run.choice().about().floods
        && !run.is_switched_off(EXPIRE)
        && reach < count
        && run
            .members()
            .values()
            .any(|member| is_thin(member.node.peers().len()));
    // In a small room the shortest ways decide. With unequal latencies or losses, a rumor may take a longer way and end all the same.
    may_matter && (count > PLANNED_MAX || Ways::to_peers(run).diameter(0) as usize >= reach)
}

/// Returns the TTL of each rumor of one origin as its title. Empty if there are too many, or the protocol has no use for a TTL.
pub(crate) fn ttl_titles(run: &Simulation, origin: NodeId) -> Titles {
    if !run.choice().about().floods || run.network().in_flight() > IN_FLIGHT_MAX {
        return Titles::new();
    }
    let moving = run
        .network()
        .flights_unsorted()
        .filter(|flight| !flight.waits());
    let titles = moving.filter_map(|flight| {
        let rumor = flight
            .packet
            .rumor()
            .filter(|rumor| rumor.origin == origin)?;
        Some((flight.number, format!("TTL {}", rumor.ttl)))
    });
    let mut titles: Titles = titles.take(TITLES_MAX + 1).collect();
    if titles.len() > TITLES_MAX {
        return Titles::new();
    }
    sort::sort_by_key(&mut titles, |(number, _)| *number);
    titles
}

/// Returns the words on a message: its book, or else its kind.
pub(crate) fn title_of(run: &Simulation, packet: &Packet) -> String {
    /// The most letters of a kind. Those of the built-in protocols are whole.
    const KIND_LETTERS: usize = 24;
    let (whole, letters) = match packet
        .rumor()
        .filter(|_| kind(packet.kind()).mark == PacketMark::News)
    {
        Some(rumor) => (
            run.directory().title(rumor.book).to_string(),
            WHOLE_TITLE_LETTERS,
        ),
        None => (Narrator::of(run).brief(packet), KIND_LETTERS),
    };
    shortened(&printable(&whole), letters).replace(" …", "…")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    fn words(lines: &str) -> Vec<String> {
        let titles = titles(&played(lines), None).into_iter();
        titles.map(|(_, title)| title).collect()
    }

    #[test]
    fn a_rumor_carries_its_book_and_other_messages_their_kind() {
        let pair = "protocol mail\nset gossip off\nnew ada\nnew tod";
        let book = |title| words(&format!("{pair}\nlink ada tod\nbook ada \"{title}\""));
        assert_eq!(book("Emma"), ["Emma"]);
        assert_eq!(book("The Left Hand of Darkness"), ["The Left Hand of…"]);
        assert_eq!(words(&format!("{pair}\njoin ada tod")), ["GET /peers"]);
    }

    #[test]
    fn a_picture_about_one_node_has_only_its_titles() {
        let run = played(
            "protocol mail\nset gossip off\nnew ada:1\nnew tod:2\nlink ada tod\nbook ada Kim\nbook tod Emma",
        );
        let titles = titles(&run, Some(NodeId(2))).into_iter();
        assert_eq!(titles.map(|(_, title)| title).collect::<Vec<_>>(), ["Emma"]);
    }

    #[test]
    fn messages_that_wait_for_a_frozen_node_take_no_room() {
        let frozen = "protocol mail\nset gossip off\nnew ada\nnew tod\nlink ada tod\nfreeze tod";
        assert_eq!(
            words(&format!("{frozen}\nbook ada Kim\nrun 9s\nbook ada Emma")),
            ["Emma"]
        );
    }

    #[test]
    fn a_crowd_of_messages_has_no_titles() {
        assert_eq!(words("set gossip 1s\nlatency 1s\nnew 50\nrun 3s"), [""; 0]);
    }
}
