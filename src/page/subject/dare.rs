//! The dare to keep a node's next favourite from someone.

use serde::{Deserialize, Serialize};

use crate::analysis::news::News;
use crate::message::NodeId;
use crate::protocol::settings::EXPIRE;
use crate::simulation::{Simulation, Status};

/// A dare that the user has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct Dare {
    /// The origin's favourite when the dare was accepted. The next one is the secret.
    pub before: News,
    /// The node that must not hear it.
    pub outsider: NodeId,
}

impl Dare {
    /// Returns whether both nodes are in the room, and the origin has no later favourite than the secret.
    pub(crate) fn fits(self, run: &Simulation) -> bool {
        let is_current =
            |news: News| news == self.before || news.version == self.before.version + 1;
        run.members().get(self.outsider).is_some()
            && News::newest(run, self.before.origin).is_some_and(is_current)
    }

    /// Returns the secret, once the origin has picked it.
    pub(crate) fn secret(self, run: &Simulation) -> Option<News> {
        News::newest(run, self.before.origin).filter(|news| *news != self.before)
    }

    /// Returns the outsider's neighbours that the next favourite can reach without the outsider, and that can pass it on.
    pub(crate) fn open_tellers(self, run: &Simulation) -> Vec<NodeId> {
        let is_open = |from, to| run.can_tell(from, to) && run.can_cross(from, to);
        let mut unreached = run.ids_where(|member| member.status == Status::Up);
        unreached.retain(|id| *id != self.outsider);

        let mut reached: Vec<NodeId> = unreached
            .extract_if(.., |id| *id == self.before.origin)
            .collect();
        // The last hop is the one to the outsider.
        for _ in 1..hops_max(run) {
            let next = Vec::from_iter(
                unreached.extract_if(.., |id| reached.iter().any(|teller| is_open(*teller, *id))),
            );
            if next.is_empty() {
                break;
            }
            reached.extend(next);
        }

        let ids = run.members().ids().iter().copied();
        ids.filter(|id| is_open(*id, self.outsider) && reached.contains(id))
            .collect()
    }
}

/// Returns the most links that a book can cross.
fn hops_max(run: &Simulation) -> usize {
    if !run.forwards_news() {
        1
    } else if !run.choice().about().floods || run.is_switched_off(EXPIRE) {
        usize::MAX
    } else {
        run.settings().ttl().into()
    }
}
