//! The choice and the order of lanes.

use std::collections::BTreeMap;

use crate::base::sort;
use crate::message::NodeId;

/// The most nodes that each have their own lane. If there are more, [`INVOLVED_MAX`] do, and the others share one.
pub(crate) const LANES_MAX: usize = 40;
/// The number of nodes with their own lanes if there are more than [`LANES_MAX`]: pinned ones, the selected one, its peers, then the
/// first by the order.
pub(crate) const INVOLVED_MAX: usize = 24;

/// The place that the user has given a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LaneSeat {
    /// At the top.
    Pinned,
    /// In the shared lane.
    Merged,
    /// Hidden.
    Hidden,
}

/// The order of lanes, which also decides which nodes get one if there are too many.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum LaneOrder {
    /// By creation; the nodes with the most messages get lanes.
    #[default]
    Created,
    /// By the time at which they first heard the traced rumor; those that have not are last.
    Heard,
    /// By number of peers, most first.
    Peers,
    /// By the number of favourites they are behind, most first.
    Lag,
}

impl LaneOrder {
    /// All orders, in menu order.
    pub(crate) const ALL: [Self; 4] = [Self::Created, Self::Heard, Self::Peers, Self::Lag];

    /// Returns its label.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Created => "by creation",
            Self::Heard => "first to hear first",
            Self::Peers => "most peers first",
            Self::Lag => "most behind first",
        }
    }
}

/// The user's arrangement of the lanes, with at most one place per node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Arrangement {
    pub(super) seats: BTreeMap<NodeId, LaneSeat>,
    /// The order of the lanes.
    pub order: LaneOrder,
}

impl Arrangement {
    /// Returns the place that the user has given a node's lane; `None` if it is automatic.
    pub(crate) fn seat(&self, id: NodeId) -> Option<LaneSeat> {
        self.seats.get(&id).copied()
    }

    /// Gives a node's lane a place, or makes it automatic again.
    pub(crate) fn put(&mut self, id: NodeId, seat: Option<LaneSeat>) {
        match seat {
            Some(seat) => self.seats.insert(id, seat),
            None => self.seats.remove(&id),
        };
    }

    /// Makes all lanes with this place automatic again.
    pub(crate) fn take_back(&mut self, seat: LaneSeat) {
        self.seats.retain(|_, of| *of != seat);
    }

    /// Returns the number of lanes with this place.
    pub(crate) fn count(&self, seat: LaneSeat) -> usize {
        self.seats.values().filter(|of| **of == seat).count()
    }
}

/// The data that decides whether a node gets its own lane, and where.
#[derive(Clone, Copy, Debug)]
pub(super) struct Claim {
    /// The node.
    pub id: NodeId,
    /// Its position: smaller ranks are further up.
    pub rank: u64,
    /// Its priority: smaller numbers come first.
    pub need: u64,
    /// It is the selected node or one of its peers.
    pub is_near: bool,
}

/// Returns the nodes with their own lanes, from the top down, and the number of nodes that share one. The claims are in order of
/// creation.
pub(super) fn seated(arrangement: &Arrangement, claims: &[Claim]) -> (Vec<NodeId>, usize) {
    let seat = |claim: &Claim| arrangement.seat(claim.id);
    let merged = claims.iter().filter(|c| seat(c) == Some(LaneSeat::Merged));
    let merged = merged.count();
    let is_pinned = |claim: &Claim| seat(claim) == Some(LaneSeat::Pinned);
    let mut with_lane: Vec<&Claim> = claims
        .iter()
        .filter(|c| !matches!(seat(c), Some(LaneSeat::Merged | LaneSeat::Hidden)))
        .collect();
    let before = with_lane.len();
    if with_lane.len() > LANES_MAX {
        // Equal ranks stay in order of creation.
        sort::sort_by_key(&mut with_lane, |c| (!is_pinned(c), !c.is_near, c.need));
        let pinned = with_lane.iter().filter(|c| is_pinned(c)).count();
        with_lane.truncate(INVOLVED_MAX.max(pinned.min(LANES_MAX)));
    }
    let left_out = before - with_lane.len();
    sort::sort_by_key(&mut with_lane, |c| (!is_pinned(c), c.rank));
    (with_lane.iter().map(|c| c.id).collect(), merged + left_out)
}
