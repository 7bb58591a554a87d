//! The words for a cause, which are the same wherever it is told.

use super::{
    Barrier, Cause, DeadEnd, Finding, Forgetting, Imbalance, LostCopy, Outlook, Silence,
    thinks_dead,
};
use crate::base::english::{capital, counted, grouped, listed, plural};
use crate::base::time::{SimTime, tenths};
use crate::message::NodeId;
use crate::protocol::Layer;
use crate::protocol::guide::running;
use crate::simulation::{PendingJoin, Simulation, Status};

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
            Self::SeveralFaults => "several faults",
            Self::TooLate => "even if all faults ended now",
            Self::Untried => "too large to try out",
            Self::Detour(_) => "a detour",
            Self::Silent { .. } => "the script has sent nothing",
            Self::NotForwarded(_) => "reaches only the peers",
            Self::NoRoom => "no room",
            Self::Outranked(_) => "does not look newer",
            Self::Forged { .. } => "look newer than it is",
            Self::Overwritten => "another message has replaced it",
            Self::Revived(_) => "the deleted book is back",
            Self::NoLastingWay(_) => "the membership protocol keeps no chain of peers",
            Self::NoWay(_) => "no chain of peers leads",
            Self::Unjoined(_) => "wants to join through",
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
        let who_are = format!("{who} {}", is_or_are(nodes));
        let who_were = format!("{who} {}", if nodes.len() == 1 { "was" } else { "were" });
        match &finding.cause {
            Cause::Frozen | Cause::Dead => format!("{who_are} {cause}"),
            Cause::TellersDown(down) if self.as_people && self.run.choice().about().floods => {
                format!(
                    "only {}, {cause} to {who}: a node repeats no book but its own",
                    self.down_tellers(down)
                )
            }
            Cause::TellersDown(down) => {
                format!("only {}, {cause} to {who}", self.down_tellers(down))
            }
            Cause::Behind(down) => {
                let depend = if nodes.len() == 1 {
                    "depends"
                } else {
                    "depend"
                };
                // Where every node could tell every other, only the random choices have made it so.
                let network = self.run.network();
                let is_all_open = network.links.is_whole()
                    && network.holds().is_empty()
                    && self.run.closed_by_loss().next().is_none();
                let is_chance = self.run.choice().knows_everybody() && is_all_open;
                let chance = if is_chance { "by chance, " } else { "" };
                format!("{chance}{who} {depend} on {} {cause}", self.names(down))
            }
            Cause::CutOff(Barrier::Cut) => format!("{who_are} {cause}"),
            Cause::CutOff(Barrier::Hold(..) | Barrier::HeldMessage(_)) => {
                format!("{who_are} {cause}: messages there are held")
            }
            Cause::CutOff(Barrier::Loss(_)) => {
                format!("{who_are} {cause}: all messages there are lost")
            }
            Cause::NoReply(barrier) => format!(
                "{who_are} {cause}: this protocol needs replies, and {}",
                fate_of_replies(*barrier)
            ),
            Cause::Unanswered(dead_end) => {
                format!("{who_are} {cause}: {}", self.fate_at(*dead_end))
            }
            Cause::SeveralFaults => format!(
                "{cause} together keep it from {who}, so the end of just one would not help"
            ),
            Cause::TooLate => format!("it would not reach {who}, {cause}"),
            Cause::Untried => format!("the room is {cause} what keeps it from {who}"),
            Cause::Detour(at) => format!(
                "{cause} reached {} first, with its TTL spent, so the direct copy was a duplicate",
                self.name(*at)
            ),
            Cause::Silent { since, is_all_open } => {
                silence_sentence(cause, &who, *since, *is_all_open)
            }
            Cause::Overwritten => format!("{cause} at {who}, because versions were ignored"),
            Cause::NotForwarded(origin) if self.run.choice().about().floods => {
                format!(
                    "without forwarding, a book {cause} of {}, and {who_are} not among them",
                    self.name(*origin)
                )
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
            Cause::NoWay(from) if thinks_dead(self.run, *from, nodes) => {
                format!(
                    "{cause} from {0} to {who}, whom {0} has declared dead",
                    self.name(*from)
                )
            }
            Cause::NoWay(from) | Cause::NoLastingWay(from) => {
                format!("{cause} from {} to {who}", self.name(*from))
            }
            Cause::Unjoined(join) => self.join_sentence(cause, *join),
            Cause::TtlRanOut { ttl: Some(ttl), .. } => {
                format!(
                    "{cause} after {}, and {who_are} farther away",
                    counted((*ttl).into(), "hop")
                )
            }
            Cause::TtlRanOut { at, .. } => {
                format!("{cause} at {}, before it reached {who}", self.name(*at))
            }
            Cause::Lost(copies) => loss_sentence(finding, copies, nodes, &who, &self.repeater()),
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
                format!("{who_were} {cause}, and {} the news", self.repeater())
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
            Cause::Forgotten(what) => format!(
                "{cause} by {who}: {}",
                self.proof_of_knowledge(nodes[0], *what)
            ),
            Cause::Unbalanced(imbalance) => imbalance_sentence(cause, *imbalance),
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

    /// Returns the same for a place with little space. A long sentence loses a remark, and keeps the cause's name.
    pub(crate) fn brief(self, finding: &Finding) -> String {
        let who = self.names(&finding.nodes);
        let cause = finding.cause.name();
        let are = is_or_are(&finding.nodes);
        match &finding.cause {
            Cause::TellersDown(down) => {
                format!("only {}, {cause} to the others", self.down_tellers(down))
            }
            Cause::NoReply(barrier) => format!(
                "{who} {are} {cause}: replies are needed, and {}",
                fate_of_replies(*barrier)
            ),
            Cause::SeveralFaults => format!("{cause} together keep it from {who}"),
            Cause::NotForwarded(origin) => {
                format!("a book {cause} of {}, and not {who}", self.name(*origin))
            }
            Cause::Outranked(_) => format!("it {cause} to {who}"),
            Cause::Forged { liar, .. } => format!(
                "{} made a book {cause}, which has fooled {who}",
                self.name(*liar)
            ),
            Cause::Lost(_) if finding.outlook != Outlook::Open => {
                format!("it was {cause} on the way to {who}, and is not repeated")
            }
            Cause::PassedOver => format!("it was {cause} to {who}, and is not repeated"),
            Cause::UpToScript => format!("no fault blocks the way to {who}: {cause}"),
            Cause::CannotTell(_) => format!("{cause} why it has not reached {who}"),
            _ => self.sentence(finding, &finding.nodes),
        }
    }

    /// Returns the beginning of the clause that says why news does not come again.
    fn repeater(self) -> String {
        let choice = self.run.choice();
        if choice.about().floods && self.run.settings().gossip().is_none() {
            return "without rounds nobody repeats".to_owned();
        }
        // Where a membership protocol was chosen, "this protocol" would be taken for that one.
        let is_partner = self
            .run
            .chosen_protocol()
            .is_some_and(|entry| entry.layer == Layer::Membership);
        let partner = running(choice, Layer::Dissemination).filter(|_| is_partner);
        format!(
            "{} does not repeat",
            partner.map_or("this protocol", |entry| entry.title(choice))
        )
    }

    /// Returns the sentence for [`Cause::Unjoined`]. `cause` is its name.
    fn join_sentence(self, cause: &str, join: PendingJoin) -> String {
        let run = self.run;
        let newcomer = self.name(join.newcomer);
        let introducer = self.name(join.introducer);
        let fate = match run.status_of(join.introducer) {
            None => format!("{introducer} has left"),
            Some(Status::Dead) => format!("{introducer} is dead"),
            Some(Status::Frozen) => format!("{introducer} is frozen"),
            Some(Status::Up) if run.join_barrier(join).is_some() => {
                "messages between them cannot pass".to_owned()
            }
            Some(Status::Up) if run.repeats_joins() => {
                "has had no answer, and asks again in each round".to_owned()
            }
            Some(Status::Up) if run.settings().gossip().is_none() => {
                "has had no answer, and gossip is off".to_owned()
            }
            Some(Status::Up) => {
                "the request or its answer was lost, and retry-join is off".to_owned()
            }
        };
        format!("{newcomer} {cause} {introducer}, but {fate}")
    }

    /// Names the nodes that could tell the news, with their state: `ada, who is frozen`.
    fn down_tellers(self, down: &[NodeId]) -> String {
        let status = |id: &NodeId| self.run.members().get(*id).map(|it| it.status);
        let state = match status(&down[0]) {
            first if down.iter().any(|id| status(id) != first) => "frozen or dead",
            Some(Status::Frozen) => "frozen",
            Some(_) => "dead",
            None => "gone",
        };
        format!("{}, who {} {state}", self.names(down), is_or_are(down))
    }

    /// Returns a clause about the messages on a closed link: `messages from ada to grace are held`.
    fn fate_at(self, dead_end: DeadEnd) -> String {
        let link = format!(
            "from {} to {}",
            self.name(dead_end.from),
            self.name(dead_end.to)
        );
        match dead_end.barrier {
            Barrier::Cut => format!("messages keep dying on the cut {link}"),
            Barrier::Hold(..) | Barrier::HeldMessage(_) => format!("messages {link} are held"),
            Barrier::Loss(_) => format!("all messages {link} are lost"),
        }
    }

    /// Returns a clause that shows that a node once knew what it has forgotten: `ada had heard it at 1.2 s`.
    fn proof_of_knowledge(self, node: NodeId, forgotten: Forgetting) -> String {
        let name = self.name(node);
        match forgotten {
            Forgetting::Rumor(at) => format!("{name} had heard it at {}", tenths(at)),
            Forgetting::Request(value) => format!("{name} took the request {value} itself"),
            Forgetting::Requests(sum) => format!("{name} took requests for {sum} itself"),
            Forgetting::Death { of, at } => {
                format!("{name} had dropped {} at {}", self.name(of), tenths(at))
            }
        }
    }
}

fn is_or_are(nodes: &[NodeId]) -> &'static str {
    if nodes.len() == 1 { "is" } else { "are" }
}

/// Returns a clause about the replies that a barrier stops.
fn fate_of_replies(barrier: Barrier) -> &'static str {
    match barrier {
        Barrier::Cut => "the way back is cut",
        Barrier::Hold(..) | Barrier::HeldMessage(_) => "they are held",
        Barrier::Loss(_) => "they are all lost",
    }
}

/// Returns the sentence for [`Cause::Silent`]. `cause` is its name, and `who` names the nodes that lack the news.
fn silence_sentence(cause: &str, who: &str, since: Option<SimTime>, is_all_open: bool) -> String {
    let ways = if is_all_open {
        "every way".to_owned()
    } else {
        format!("a way to {who}")
    };
    let time = since.map_or("at all".to_owned(), |at| format!("since {}", tenths(at)));
    format!("{ways} is open, but {cause} {time}")
}

/// Returns the sentence for a finding of [`Cause::Lost`] with these copies. `who` names the `nodes` that lack the news.
fn loss_sentence(
    finding: &Finding,
    copies: &[LostCopy],
    nodes: &[NodeId],
    who: &str,
    repeater: &str,
) -> String {
    let cause = finding.cause.name();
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
        (_, 1) => format!("{lost}, and {repeater} it"),
        _ => format!("{lost}, and {repeater} them"),
    }
}

/// Returns the sentence for [`Cause::Unbalanced`]. `cause` is its name.
fn imbalance_sentence(cause: &str, imbalance: Imbalance) -> String {
    match imbalance {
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
    }
}
