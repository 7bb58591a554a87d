//! Complete membership: every node knows all nodes in the room, without any messages.

use super::guide::{Fit, Guide, Purpose, Wiring};
use super::{Peering, Protocol, ProtocolConfig, ProtocolInfo, Reach};

/// The state, which is empty: the simulation keeps the list of all nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct State;

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "everyone",
        version: 1,
        is: "Each node knows everybody in the room, dead or alive. This costs no messages.",
        paper: "Demers et al. 1987, section 1",
        knows_everybody: true,
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Connect,
        title: "Everyone",
        tagline: "all know all",
        scenario: "all-know-all",
        fit: |_| Fit::new("anti-entropy over everyone", Wiring::Complete, 3_000, 600),
        needs_rounds: false,
        ..Guide::DEFAULT
    };

    fn is_idle(&self, _: &ProtocolConfig) -> bool {
        true
    }
}

impl Reach for State {
    fn peering(&self) -> Peering {
        Peering::Fixed
    }
}
