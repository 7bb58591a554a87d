//! The words for a cause, which are the same wherever it is told.

use super::{Barrier, Cause, DeadEnd, Finding, Forgetting, Imbalance, Outlook, Silence};
use crate::base::english::{capital, counted, grouped, listed, plural};
use crate::base::time::tenths;
use crate::message::NodeId;
use crate::simulation::{Simulation, Status};

/// The most nodes that are named; more are counted.
const NAMED_MAX: usize = 3;

/// Puts findings into words.
#[derive(Clone, Copy)]
pub(crate) struct Wording<'a> {
    pub run: &'a Simulation,
    /// Whether nodes are people with capital names, as in a caption.
    pub as_people: bool,
}

impl Cause {
    /// Returns a clause that names it, without nodes or evidence.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Frozen => "frozen",
            Self::Dead => "dead",
            Self::TellersDown(_) => "could tell it",
            // Another way may be open, on which nobody tells the news any more.
            Self::Behind(_) => "for the news",
            Self::CutOff(_) | Self::NoReply(_) | Self::Unanswered(_) => "cut off",
            Self::Silent { .. } => "the script has sent nothing",
            Self::NotForwarded(_) => "reaches only the peers",
            Self::NoRoom => "no room",
            Self::Outranked(_) => "does not look newer",
            Self::Forged { .. } => "look newer than it is",
            Self::Revived(_) => "the deleted book is back",
            Self::NoLastingWay(_) => "the membership protocol keeps no chain of peers",
            Self::NoWay(_) => "no chain of peers leads",
            Self::TtlRanOut { .. } => "the TTL ran out",
            Self::Lost(_) => "lost",
            Self::LostInterest { .. } => "the tellers lost interest",
            Self::PassedOver => "never told",
            Self::NeverSent(_) => "it was never sent",
            Self::SameId => "under the same ID",
            Self::Refused { .. } => "it arrived and was refused",
            Self::Forgotten(_) => "it was known and forgotten",
            Self::Unbalanced(_) => "all nodes agree on a wrong number",
            Self::UpToScript => "it is up to the script",
            Self::OnItsWay => "it is still on its way",
            Self::CannotTell(_) => "the log cannot tell",
        }
    }
}

impl<'a> Wording<'a> {
    /// Returns the wording of panels and the terminal.
    pub(crate) fn of(run: &'a Simulation) -> Self {
        Self {
            run,
            as_people: false,
        }
    }

    pub(crate) fn name(self, id: NodeId) -> String {
        let name = self.run.directory().label(id);
        if self.as_people {
            capital(&name)
        } else {
            name.to_string()
        }
    }

    /// Returns the names of a few nodes, or else their number.
    pub(crate) fn names(self, nodes: &[NodeId]) -> String {
        if nodes.len() > NAMED_MAX {
            let noun = if self.as_people { "people" } else { "nodes" };
            return format!("{} {noun}", grouped(nodes.len() as u64));
        }
        listed(&nodes.iter().map(|id| self.name(*id)).collect::<Vec<_>>())
    }

    /// Returns a cause for these nodes as a sentence, without its capital and its full stop. It contains the cause's [name](Cause::name).
    pub(crate) fn sentence(self, finding: &Finding, nodes: &[NodeId]) -> String {
        let who = self.names(nodes);
        let cause = finding.cause.name();
        let are = |nodes: &[NodeId]| if nodes.len() == 1 { "is" } else { "are" };
        let who_are = format!("{who} {}", are(nodes));
        let who_were = format!("{who} {}", if nodes.len() == 1 { "was" } else { "were" });
        let first = self.name(nodes[0]);
        match &finding.cause {
            Cause::Frozen | Cause::Dead => format!("{who_are} {cause}"),
            Cause::TellersDown(down) => {
                let status = |id: &NodeId| self.run.members().get(*id).map(|it| it.status);
                let state = match status(&down[0]) {
                    first if down.iter().any(|id| status(id) != first) => "frozen or dead",
                    Some(Status::Frozen) => "frozen",
                    Some(_) => "dead",
                    None => "gone",
                };
                format!(
                    "only {}, who {} {state}, {cause} to {who}",
                    self.names(down),
                    are(down)
                )
            }
            Cause::Behind(down) => {
                let depend = if nodes.len() == 1 {
                    "depends"
                } else {
                    "depend"
                };
                format!("{who} {depend} on {} {cause}", self.names(down))
            }
            Cause::CutOff(Barrier::Cut) => format!("{who_are} {cause}"),
            Cause::CutOff(Barrier::Hold(..) | Barrier::HeldMessage(_)) => {
                format!("{who_are} {cause}: messages there are held")
            }
            Cause::CutOff(Barrier::Loss(_)) => {
                format!("{who_are} {cause}: all messages there are lost")
            }
            Cause::NoReply(barrier) => {
                let fate = match barrier {
                    Barrier::Cut => "the way back is cut",
                    Barrier::Hold(..) | Barrier::HeldMessage(_) => "they are held",
                    Barrier::Loss(_) => "they are all lost",
                };
                format!("{who_are} {cause}: this protocol needs replies, and {fate}")
            }
            Cause::Unanswered(DeadEnd { from, to, barrier }) => {
                let link = format!("from {} to {}", self.name(*from), self.name(*to));
                match barrier {
                    Barrier::Cut => {
                        format!("{who_are} {cause}: messages keep dying on the cut {link}")
                    }
                    Barrier::Hold(..) | Barrier::HeldMessage(_) => {
                        format!("{who_are} {cause}: messages {link} are held")
                    }
                    Barrier::Loss(_) => format!("{who_are} {cause}: all messages {link} are lost"),
                }
            }
            Cause::Silent { since, is_all_open } => {
                let ways = if *is_all_open {
                    "every way".to_owned()
                } else {
                    format!("a way to {who}")
                };
                let time = since.map_or("at all".to_owned(), |at| format!("since {}", tenths(at)));
                format!("{ways} is open, but {cause} {time}")
            }
            Cause::NotForwarded(origin) => format!(
                "direct mail {cause} of {}, and {who_are} not among them",
                self.name(*origin)
            ),
            Cause::NoRoom => {
                format!("the messages that could carry it to {who} have {cause} for it")
            }
            Cause::Outranked(_) => {
                format!("it {cause} to {who}, who heard the same or a higher version before")
            }
            Cause::Forged {
                liar,
                is_other_book,
                ..
            } => format!(
                "{} made {} {cause}, and {who_are} stuck with that forged version",
                self.name(*liar),
                if *is_other_book { "another book" } else { "it" }
            ),
            Cause::Revived(keeper) => format!(
                "{cause}: {} still had it, and {who} had forgotten the deletion",
                self.name(*keeper)
            ),
            Cause::NoWay(from) | Cause::NoLastingWay(from) => {
                format!("{cause} from {} to {who}", self.name(*from))
            }
            Cause::TtlRanOut { ttl: Some(ttl), .. } => {
                format!(
                    "{cause} after {}, and {who_are} farther away",
                    counted((*ttl).into(), "hop")
                )
            }
            Cause::TtlRanOut { at, .. } => {
                format!("{cause} at {}, before it reached {who}", self.name(*at))
            }
            Cause::Lost(copies) => {
                let own = copies
                    .iter()
                    .filter(|copy| nodes.len() > 1 || copy.to == nodes[0])
                    .count();
                let place = if !copies.is_empty() && copies.iter().all(|copy| copy.was_cut) {
                    " while the network was cut"
                } else {
                    ""
                };
                let lost = match own {
                    0 => format!("the messages that would have led to {who} were {cause}"),
                    own => format!(
                        "{} {cause} on the way to {who}{place}",
                        plural(own as u64, "message was", "messages were")
                    ),
                };
                match (finding.outlook, own) {
                    (Outlook::Open, _) => lost,
                    (_, 1) => format!("{lost}, and this protocol does not repeat it"),
                    _ => format!("{lost}, and this protocol does not repeat them"),
                }
            }
            // A script has no interest to lose, so the sentence shows what it did.
            Cause::LostInterest { teller, at } if self.run.choice().about().is_custom => format!(
                "{cause} before {who} had heard: {} stopped sending at {}",
                self.name(*teller),
                tenths(*at)
            ),
            Cause::LostInterest { .. } => format!("{cause} before {who} had heard"),
            Cause::PassedOver if self.run.choice().about().chooses_links => format!(
                "{who_were} {cause}: nodes forward only over the links that they have chosen by then, \
                 and this protocol does not repeat the news"
            ),
            Cause::PassedOver => {
                format!("{who_were} {cause}, and this protocol does not repeat the news")
            }
            Cause::NeverSent(Silence::Since(at)) => format!(
                "{cause} to {who}: no message has come since {}",
                tenths(*at)
            ),
            Cause::NeverSent(_) if self.run.settings().gossip().is_none() => {
                format!("{cause}, because gossip is off")
            }
            Cause::NeverSent(_) => format!("{cause} to {who}"),
            Cause::SameId => format!("it is repeated {cause}, so the repeats never reach {who}"),
            Cause::Refused { .. } => format!("{cause} by {who}"),
            Cause::Forgotten(what) => {
                let when = match what {
                    Forgetting::Rumor(at) => format!(": {first} had heard it at {}", tenths(*at)),
                    Forgetting::Request(value) => {
                        format!(": {first} took the request {value} itself")
                    }
                    Forgetting::Requests(sum) => {
                        format!(": {first} took requests for {sum} itself")
                    }
                    Forgetting::Death { of, at } => format!(
                        ": {first} had dropped {} at {}",
                        self.name(*of),
                        tenths(*at)
                    ),
                };
                format!("{cause} by {who}{when}")
            }
            Cause::Unbalanced(imbalance) => match *imbalance {
                Imbalance::Death => format!(
                    "{cause}: a node has died, and the shares of the others may still have its value"
                ),
                Imbalance::Loss(count) => {
                    format!(
                        "{cause}: {} lost, and a share that no other message carries is gone for good",
                        plural(count, "message was", "messages were")
                    )
                }
                Imbalance::Duplicates(count) => {
                    format!(
                        "{cause}: {} twice, and a share that is added twice is too much",
                        plural(count, "message came", "messages came")
                    )
                }
                Imbalance::Nothing => format!("{cause}, although no message was lost or doubled"),
            },
            Cause::UpToScript => format!(
                "messages keep reaching {who}, and no fault blocks the way from the nodes that know better: {cause}"
            ),
            Cause::OnItsWay => format!("{cause} to {who}"),
            Cause::CannotTell(None) => format!("{cause} why it has not reached {who}"),
            Cause::CannotTell(Some(at)) if finding.outlook == Outlook::Never => format!(
                "{cause} why it has not reached {who}: it has no messages from before {}, and nobody passes the news on any more",
                tenths(*at)
            ),
            Cause::CannotTell(Some(at)) => format!(
                "{cause} why it has not reached {who}: it has no messages from before {}",
                tenths(*at)
            ),
        }
    }
}
