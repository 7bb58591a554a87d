//! Fixed membership: a node knows only the peers that it was given.

use super::guide::{Fit, Guide, Purpose, Wiring};
use super::{Context, Peering, Protocol, ProtocolConfig, ProtocolInfo, Reach};
use crate::message::NodeId;

/// The state, which is empty: the node itself stores its peers.
#[derive(Clone, Debug, Default)]
pub(crate) struct State;

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "fixed",
        version: 1,
        is: "Links stay as they were drawn. No node finds new peers by itself.",
        paper: "the usual assumption in the theory of gossip on graphs",
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Connect,
        title: "Fixed peers",
        tagline: "links as drawn",
        scenario: "a-bridge",
        fit: |_| Fit::new("flooding over fixed", Wiring::Ring, 6_000, 600),
        needs_rounds: false,
        ..Guide::DEFAULT
    };

    fn is_idle(&self, _: &ProtocolConfig) -> bool {
        true
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        cx.link(introducer);
    }
}

impl Reach for State {
    fn peering(&self) -> Peering {
        Peering::Fixed
    }
}
