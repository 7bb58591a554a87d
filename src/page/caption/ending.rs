//! Whether a room has come to a result, at which a lecture can pause.

use super::facts::Facts;
use super::parts::Headline;
use crate::analysis::diagnosis::Cause;
use crate::analysis::news::Audience;
use crate::analysis::standing::Standing;
use crate::message::Liveness;
use crate::runs::showcase::Showcase;

/// The kind of result that a room has come to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    Settled,
    /// Somebody is left out.
    Stuck,
}

/// Returns whether the room has settled or is stuck; `None` while it is neither. `headline` is the one about the room.
pub(super) fn of(facts: &Facts<'_>, headline: &Headline) -> Option<Ending> {
    let run = facts.run;
    if let Some(view) = &facts.question {
        return match &view.doubt {
            // A doubt ends when all have declared the node dead, which leaves that node out.
            Some(doubt) => {
                (doubt.count(Liveness::Dead) == doubt.witnesses.len()).then_some(Ending::Stuck)
            }
            None if view.is_settled => Some(Ending::Settled),
            None => facts.prospects.blockage(run).map(|_| Ending::Stuck),
        };
    }
    if facts.page.showcase.is_some_and(Showcase::is_about_members)
        || facts.subject.is_about_members(run)
    {
        return Standing::of(run).is_settled.then_some(Ending::Settled);
    }

    if !headline.has_result() {
        return None;
    }
    let audience = headline.topic.and_then(|news| Audience::of(run, news));
    match audience.and_then(|audience| facts.stop(&audience)) {
        // A protocol that tries again has only had bad luck.
        Some(stop) if matches!(stop.cause(), Cause::Lost(_)) && !stop.diagnosis.has_stopped() => {
            None
        }
        Some(_) => Some(Ending::Stuck),
        None => Some(Ending::Settled),
    }
}
