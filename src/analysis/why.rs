//! The answer to "Why does this node know this, or not?": the chain of messages that brought the news, or the missed chances to hear it.
//!
//! The cause of a lack is that of the diagnosis. Chain and chances come from the journal,
//! so they agree with the log and cover the same time.

use crate::analysis::diagnosis::blame::briefly_verified;
use crate::analysis::diagnosis::{Awaited, Cause as Reason, Finding, Lack, Wording, diagnose};
use crate::analysis::narration::Narrator;
use crate::base::english::{counted, listed, whole};
use crate::base::sort;
use crate::base::time::{SimTime, seconds};
use crate::message::{Message, NodeId, Packet};
use crate::network::Flight;
use crate::node::{Forwarding, Verdict};
use crate::protocol::script::values::brief;
use crate::simulation::journal::{Entry, EventKind, Intervention, Transit};
use crate::simulation::{NodeEntry, Simulation, Status};

pub(crate) use self::beliefs::why_doubted;
pub(crate) use self::causes::Cause;
use self::causes::{Causes, because};

pub(crate) mod beliefs;
mod causes;

/// The longest chain. A TTL allows at most 255 links.
const HOPS_MAX: usize = 256;
/// The most missed chances in an answer, the latest ones.
const CHANCES_MAX: usize = 6;

/// A message in the chain of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Hop {
    /// Its number.
    pub number: u64,
    /// The sender; `None` if it was handwritten.
    pub from: Option<NodeId>,
    /// The receiver.
    pub to: NodeId,
    /// The time it was sent.
    pub sent_at: SimTime,
    /// The time it arrived.
    pub at: SimTime,
    /// It answered a request by the receiver.
    pub was_asked: bool,
    /// Its sentence.
    pub sentence: String,
}

/// A chance to hear the newest version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Chance {
    /// The time at which it ended, or at which its message was sent if it has not ended.
    pub at: SimTime,
    /// The reason, without a full stop.
    pub sentence: String,
    /// The command or schedule that caused it.
    pub cause: Option<Cause>,
}

/// An answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    /// The node in question.
    pub node: NodeId,
    /// The node whose favourite it is about.
    pub origin: NodeId,
    /// The question.
    pub question: String,
    /// The answer, in a sentence or two.
    pub sentence: String,
    /// The messages that brought what the node knows, in order; empty if it knows nothing.
    pub chain: Vec<Hop>,
    /// The missed chances to hear the newest version, latest first; empty if the node knows it.
    pub chances: Vec<Chance>,
}

/// Returns the reason why a node knows its version of an origin's favourite and, if it is not the newest, why not.
///
/// Returns `None` if the node is not in the room, or the origin never was.
pub(crate) fn why(run: &Simulation, node: NodeId, origin: NodeId) -> Option<Answer> {
    let asked = run.members().get(node)?;
    let (favourite, newest) = run.favourite_of(origin)?;
    let directory = run.directory();
    let narrator = Narrator { directory };
    let name = |id: NodeId| directory.label(id).to_string();
    let title = |book| directory.title(book).to_string();
    if node == origin {
        return Some(Answer {
            node,
            origin,
            question: format!("Why does {} like {}?", name(node), title(favourite)),
            sentence: format!(
                "It is {}'s own favourite, version {newest}, so no message was needed.",
                name(node)
            ),
            chain: Vec::new(),
            chances: Vec::new(),
        });
    }
    let row = asked.node.books().get(origin);
    let chain = chain(run, narrator, node, origin);
    let is_newest = run.holds_newest(node, origin);
    let known = row.map(|row| {
        let source = chain_in_words(&chain, &name) + &liars(run, &chain, row.version, newest);
        format!(
            "{} knows {}'s favourite, {} (version {}), {source}.",
            name(node),
            name(origin),
            title(row.book),
            row.version,
        )
    });
    let (question, missing, chances) = if is_newest {
        let question = format!("Why does {} know {}'s favourite?", name(node), name(origin));
        (question, None, Vec::new())
    } else {
        let chances = chances(run, narrator, node, origin);
        let question = format!(
            "Why does {} not know {}'s favourite, {} (version {})?",
            name(node),
            name(origin),
            title(favourite),
            newest
        );
        let because = why_not(run, node, origin, chances.first());
        (question, Some(because), chances)
    };
    let memory = remembered(asked, origin).map(|(key, value)| {
        let name = name(node);
        format!("In {name}'s protocol, {key} is {value}.")
    });
    let left = run.gone().get(origin);
    let left = left.map(|gone| format!("{} left for good at {}.", name(origin), seconds(gone.at)));
    let sentence = [known, missing, memory, left].into_iter().flatten();
    Some(Answer {
        node,
        origin,
        question,
        sentence: sentence.collect::<Vec<_>>().join(" "),
        chain,
        chances,
    })
}

/// Returns what a node whose protocol is a script remembers about another: the expression and its value.
fn remembered(asked: &NodeEntry, origin: NodeId) -> Option<(String, String)> {
    /// The length of the value, in characters.
    const VALUE_CHARS: usize = 100;
    let all = asked.node.dissemination().variables();
    let books = all.get("books")?;
    let port = origin.port()?.to_string();
    let row = books.get(&port).unwrap_or(&serde_json::Value::Null);
    Some((format!("this.books[\"{port}\"]"), brief(row, VALUE_CHARS)))
}

/// Returns the messages that brought a node's copy of a favourite, from the source on.
fn chain(run: &Simulation, narrator: Narrator<'_>, node: NodeId, origin: NodeId) -> Vec<Hop> {
    let mut hops = Vec::new();
    let row = run.members().get(node).map(|member| member.node.books());
    let Some(row) = row.and_then(|books| books.get(origin)) else {
        return hops;
    };
    let mut next = arrival(run, node, row.copy, origin);
    while let Some((number, entry, message)) = next.take() {
        let Some(&transit) = entry.what.arrival() else {
            break;
        };
        let cause = transit.from.filter(|_| transit.parent > 0);
        let cause = cause.and_then(|from| arrival(run, from, transit.parent, origin));
        hops.push(Hop {
            number: transit.number,
            from: transit.from,
            to: entry.node,
            sent_at: transit.sent_at,
            at: entry.at,
            was_asked: cause.is_some_and(|(_, cause, told)| {
                let asker = cause.what.arrival().and_then(|transit| transit.from);
                told.is_none() && asker == Some(entry.node)
            }),
            sentence: narrator.sentence(entry),
        });
        let Some(from) = transit.from.filter(|_| hops.len() < HOPS_MAX) else {
            break;
        };
        next = match cause {
            // The sender passed it on as it arrived.
            Some((_, _, Some(_))) => cause,
            // The sender sent it in its own round, or as an answer.
            _ => message.and_then(|message| news(run, from, &message, number)),
        };
    }
    hops.reverse();
    hops
}

/// A log entry with its number and its news of a favourite.
type Found<'a> = (u64, &'a Entry, Option<Message>);

/// Returns the entry about a message's arrival: the one with news of the origin, if there is one.
fn arrival(run: &Simulation, node: NodeId, number: u64, origin: NodeId) -> Option<Found<'_>> {
    let entries = run.journal().of_node(run.last_entry(node));
    let mut found = None;
    for (at, entry) in entries {
        match entry.what.arrival() {
            Some(transit) if transit.number == number => {}
            // All entries of one message are consecutive.
            _ if found.is_some() => break,
            _ => continue,
        }
        match &entry.what {
            EventKind::Heard { message, .. } if message.origin == origin => {
                return Some((at, entry, Some(*message)));
            }
            _ => found = Some((at, entry, None)),
        }
    }
    found
}

/// Returns the entry by which a node learned the news `told`, from before entry `later`.
fn news<'a>(run: &'a Simulation, node: NodeId, told: &Message, later: u64) -> Option<Found<'a>> {
    let entries = run.journal().of_node(run.last_entry(node));
    let mut earlier = entries.skip_while(|(at, _)| *at >= later);
    earlier.find_map(|(at, entry)| match &entry.what {
        EventKind::Heard {
            message,
            verdict: Verdict::New { .. },
            ..
        } if (message.origin, message.version) == (told.origin, told.version) => {
            Some((at, entry, Some(*message)))
        }
        _ => None,
    })
}

/// Describes a chain: `because ada told grace at 1.200 s and grace told edsger at 1.500 s`.
fn chain_in_words(chain: &[Hop], name: &dyn Fn(NodeId) -> String) -> String {
    let steps: Vec<String> = chain
        .iter()
        .map(|hop| {
            let from = hop.from.map_or("you".to_owned(), name);
            let to = name(hop.to);
            let at = seconds(hop.at);
            if hop.was_asked {
                format!("{to} asked {from}, who told it at {at}")
            } else {
                format!("{from} told {to} at {at}")
            }
        })
        .collect();
    match steps.len() {
        0 => "heard before the log begins".to_owned(),
        1..=4 => format!("because {}", listed(&steps)),
        n => format!(
            "because {}, and so on over {}, until {}",
            steps[0],
            counted(n as u64, "link"),
            steps[n - 1]
        ),
    }
}

/// Returns that a version newer than the truth never existed, and the nodes in the chain that lie.
fn liars(run: &Simulation, chain: &[Hop], known: u64, newest: u64) -> String {
    let lies = |id: NodeId| {
        let member = run.members().get(id)?;
        member.health.faults().lie?;
        Some(format!("{} lies", run.directory().label(id)))
    };
    let mut liars: Vec<String> = chain.iter().filter_map(|hop| lies(hop.from?)).collect();
    liars.dedup();
    let never_was = known > newest;
    match (never_was, liars.is_empty()) {
        (false, true) => String::new(),
        (false, false) => format!("; {}", listed(&liars)),
        (true, true) => "; that version never existed: it was forged".to_owned(),
        (true, false) => format!("; that version never existed: {}", listed(&liars)),
    }
}

/// Returns the node's missed chances to hear the newest version, latest first.
fn chances(run: &Simulation, narrator: Narrator<'_>, node: NodeId, origin: NodeId) -> Vec<Chance> {
    let Some((_, newest)) = run.favourite_of(origin) else {
        return Vec::new();
    };
    let finder = ChanceFinder {
        run,
        narrator,
        node,
        name: narrator.directory.label(node).to_string(),
        origin,
        newest,
        causes: Causes::of(run),
    };

    let mut chances = finder.open_chances();
    finder.add_past_chances(&mut chances);
    chances.truncate(CHANCES_MAX);
    chances
}

/// Finds a node's chances to hear the newest version of a favourite.
struct ChanceFinder<'a> {
    run: &'a Simulation,
    narrator: Narrator<'a>,
    /// The node that lacks the news.
    node: NodeId,
    /// That node's name.
    name: String,
    /// The node whose favourite is the news.
    origin: NodeId,
    /// The newest version of that favourite.
    newest: u64,
    causes: Causes<'a>,
}

impl ChanceFinder<'_> {
    /// Returns a chance for each message with the news that is still on its way to the node, latest first.
    fn open_chances(&self) -> Vec<Chance> {
        let flights = self.run.network().flights_unsorted();
        let mut flights: Vec<&Flight> = flights
            .filter(|flight| flight.to == self.node && self.has_news(&flight.packet))
            .collect();
        sort::sort_by_key(&mut flights, |flight| {
            std::cmp::Reverse((flight.sent_at, flight.number))
        });
        flights
            .into_iter()
            .map(|flight| self.open_chance(flight))
            .collect()
    }

    /// Returns the chance of a message that waits, is held or is in flight.
    fn open_chance(&self, flight: &Flight) -> Chance {
        let name = &self.name;
        let now = self.run.now();
        let transit = Transit::of(flight);
        let whose = self.whose_message(&transit);
        let member = self.run.members().get(self.node);
        let is_frozen = member.is_some_and(|member| member.status == Status::Frozen);

        let (what, cause) = if flight.waits() && !is_frozen {
            let what = format!("{whose} waits in line for {name}, which is slow");
            (what, self.causes.of_delay(self.node, now))
        } else if flight.waits() {
            let what = format!("{whose} waits for {name}, which is frozen");
            (what, self.causes.of_freeze(self.node, now))
        } else if flight.is_held() {
            let what = format!("{whose} is held on its way");
            (what, self.causes.of_hold(&transit, now))
        } else {
            let until = seconds(flight.arrives_at);
            (format!("{whose} is in flight until {until}"), None)
        };
        Chance {
            at: flight.sent_at,
            sentence: format!("now {what}{}", because(cause.as_ref())),
            cause,
        }
    }

    /// Adds the missed chances in the log, latest first, until there are [`CHANCES_MAX`] chances.
    fn add_past_chances(&self, chances: &mut Vec<Chance>) {
        // Messages that waited for the node were lost when it was killed.
        let mut killed_at = None;
        for (_, entry) in self.run.journal().latest_first() {
            if chances.len() >= CHANCES_MAX {
                break;
            }
            let is_here = entry.node == self.node;
            match &entry.what {
                EventKind::Killed { waiting } if is_here => {
                    killed_at = (*waiting > 0).then_some(entry.at);
                }
                EventKind::Thawed { .. } if is_here => killed_at = None,
                _ => chances.extend(self.past_chance(entry, killed_at)),
            }
        }
    }

    /// Returns the missed chance that a log entry shows, if any. `killed_at` is the time of a later kill that lost the waiting messages.
    fn past_chance(&self, entry: &Entry, killed_at: Option<SimTime>) -> Option<Chance> {
        let (what, cause) = match self.miss_without_fault(entry) {
            Some(what) => (what, None),
            None => self.fate_of_message(entry, killed_at)?,
        };
        Some(Chance {
            at: entry.at,
            sentence: format!("at {} {what}", seconds(entry.at)),
            cause,
        })
    }

    /// Describes an entry in which the user has intercepted the news, or a protocol has chosen not to store it or pass it on.
    fn miss_without_fault(&self, entry: &Entry) -> Option<String> {
        let name = &self.name;
        let is_here = entry.node == self.node;
        let can_tell = || self.run.can_tell(entry.node, self.node);
        let other = || self.narrator.directory.label(entry.node);
        Some(match &entry.what {
            EventKind::Touched(transit, said, Intervention::Dropped)
                if is_here && self.has_news(said) =>
            {
                format!("you dropped {}", self.whose_message(transit))
            }
            EventKind::Touched(transit, said, Intervention::Redirected(before))
                if *before == self.node && self.has_news(said) =>
            {
                let whose = self.whose_message(transit);
                format!("you sent {whose} to {} instead", other())
            }
            // Only the script knows its reasons.
            EventKind::Heard {
                transit,
                message,
                verdict: Verdict::Duplicate | Verdict::Stale { .. },
                ..
            } if is_here && self.is_news(message) && self.run.script().is_some() => {
                let whose = self.whose_message(transit);
                format!("{whose} arrived, and {name}'s script did not store it")
            }
            EventKind::Heard {
                transit,
                message,
                verdict: Verdict::Duplicate,
                ..
            } if is_here && self.is_news(message) => {
                let whose = self.whose_message(transit);
                format!("{whose} had a uuid that {name} had already seen, and was ignored")
            }
            EventKind::Heard {
                message,
                onward: Forwarding::Expired,
                ..
            } if self.is_news(message) && can_tell() => {
                format!("{} heard it with its TTL used up, and told nobody", other())
            }
            EventKind::Stopped(message) if self.is_news(message) && can_tell() => {
                format!("{} stopped telling it after too many repeats", other())
            }
            _ => return None,
        })
    }

    /// Describes an entry in which a message with the news for the node ends without effect. Also returns the command that caused that.
    fn fate_of_message(
        &self,
        entry: &Entry,
        killed_at: Option<SimTime>,
    ) -> Option<(String, Option<Cause>)> {
        if entry.node != self.node || !self.has_news(&entry.what.said()?) {
            return None;
        }
        let transit = entry.what.transit()?;
        let name = &self.name;

        let (did, cause) = match &entry.what {
            EventKind::Waits(..) => {
                let at = killed_at?;
                let did = format!("waited for {name}, which was frozen, and was lost with it");
                (did, self.causes.of_death(self.node, at))
            }
            EventKind::Dead(..) => {
                let did = format!("arrived while {name} was dead");
                (did, self.causes.of_death(self.node, entry.at))
            }
            EventKind::Lost(..) => {
                let did = "was lost on its way".to_owned();
                (did, self.causes.of_loss(transit))
            }
            // A cut comes with its own words for the cause.
            EventKind::Cut(..) => {
                let (cause, because) = self.causes.of_cut(transit, entry.at);
                let whose = self.whose_message(transit);
                return Some((format!("{whose} was cut off on its way{because}"), cause));
            }
            EventKind::Crowded(..) => {
                let did = "was dropped because the queue of its link was full".to_owned();
                (did, self.causes.of_full_queue(transit))
            }
            EventKind::Dropped(..) => {
                let did = "was dropped because too many were waiting".to_owned();
                (did, None)
            }
            // The node did not believe it, or has forgotten it since.
            EventKind::Read(..) => (format!("arrived, but {name} ignored it"), None),
            _ => return None,
        };
        let whose = self.whose_message(transit);
        let what = format!("{whose} {did}{}", because(cause.as_ref()));
        Some((what, cause))
    }

    /// Names a message by its sender: `ada's message`.
    fn whose_message(&self, transit: &Transit) -> String {
        match transit.from {
            Some(from) => format!("{}'s message", self.narrator.directory.label(from)),
            None => "your message".to_owned(),
        }
    }

    /// Returns whether a rumor is the version that the node lacks.
    fn is_news(&self, message: &Message) -> bool {
        (message.origin, message.version) == (self.origin, self.newest)
    }

    /// Returns whether a packet carries the version that the node lacks.
    fn has_news(&self, packet: &Packet) -> bool {
        packet.rumors().iter().any(|rumor| self.is_news(rumor))
    }
}

/// Returns the time of the oldest entry in the log, if the origin's newest book is older than that.
fn log_start_after_news(run: &Simulation, origin: NodeId) -> Option<SimTime> {
    let journal = run.journal();
    let oldest = journal
        .get(journal.dropped())
        .filter(|_| journal.dropped() > 0)?;
    let picked_at = run.members().get(origin)?.node.picked_at();
    (picked_at < oldest.at).then_some(oldest.at)
}

/// Returns the diagnosis for one node, its evidence and its remedy.
fn why_not(run: &Simulation, node: NodeId, origin: NodeId, latest: Option<&Chance>) -> String {
    let Some(finding) = &finding_for(run, node, origin) else {
        return String::new();
    };
    let cause = Wording::of(run).sentence(finding, &[node]);
    // Names keep their case.
    let is_name = cause.starts_with(&format!("{} ", run.directory().label(node)));
    let cause = if is_name { cause + "." } else { whole(&cause) };
    let evidence = match (latest, &finding.cause) {
        (Some(latest), _) => Some(whole(&latest.sentence)),
        (None, _) if let Some(at) = log_start_after_news(run, origin) => Some(format!(
            "The log no longer has the chances that it missed before {}.",
            seconds(at)
        )),
        (None, Reason::OnItsWay | Reason::PassedOver | Reason::NeverSent(_)) => {
            Some(nobody_told(run, node, origin))
        }
        (None, _) => None,
    };
    let remedy = finding
        .remedy(run)
        .map(|it| format!("Try: {}.", it.line(run)));
    let sentences = [Some(cause), evidence, remedy].into_iter().flatten();
    sentences.collect::<Vec<_>>().join(" ")
}

/// Returns what keeps the newest version from one node. As in the caption, a fault is blamed only if its end helps.
fn finding_for(run: &Simulation, node: NodeId, origin: NodeId) -> Option<Finding> {
    let diagnosis = diagnose(run, Lack::RumorAt { node, origin });
    let first_obstacle = diagnosis.of(node)?.clone();
    if first_obstacle.remedy(run).is_none() {
        return Some(first_obstacle);
    }

    // An answer shows its evidence, so it can name an obstacle that could not be tried out.
    let verified = briefly_verified(run, diagnosis, &Awaited::BookOf(origin));
    let tried = verified
        .of(node)
        .filter(|finding| finding.cause != Reason::Untried);
    Some(tried.cloned().unwrap_or(first_obstacle))
}

/// Returns the reason why the node was never sent the newest version: the nodes that could tell it, and those that know it.
fn nobody_told(run: &Simulation, node: NodeId, origin: NodeId) -> String {
    let name = |id: NodeId| run.directory().label(id).to_string();
    let others = run.members().iter();
    let others = others.filter(|(id, member)| *id != node && member.status != Status::Dead);
    let (knowing, unknowing): (Vec<_>, Vec<_>) =
        others.partition(|(id, _)| run.holds_newest(*id, origin));
    let could_tell = |some: &[(NodeId, &NodeEntry)]| -> Vec<String> {
        let some = some.iter().filter(|(id, _)| run.can_tell(*id, node));
        some.map(|(id, _)| name(*id)).collect()
    };
    let tellers = could_tell(&knowing);
    let has_left = run.directory().has_left(origin);
    if !tellers.is_empty() {
        let tellers = listed(&tellers);
        let node = name(node);
        let origin = name(origin);
        let not_yet = run.choice().about().not_yet[usize::from(has_left)].replace("{}", &origin);
        return format!("{tellers} could tell {node}, but {not_yet}.");
    }
    let silent = could_tell(&unknowing);
    if silent.is_empty() {
        return format!(
            "Nobody has {} as a peer, so nobody tells it anything.",
            name(node)
        );
    }
    let do_not = match silent.as_slice() {
        [one] => format!("{one} does not"),
        _ => "they do not".to_owned(),
    };
    let who_knows = match knowing.as_slice() {
        [] => "no running node does".to_owned(),
        [(one, _)] => format!("so far only {} does", name(*one)),
        many => format!("{} do", counted(many.len() as u64, "node")),
    };
    format!(
        "Only {} could tell {}, but {do_not} know it either; {who_knows}.",
        listed(&silent),
        name(node)
    )
}

#[cfg(test)]
mod tests;
