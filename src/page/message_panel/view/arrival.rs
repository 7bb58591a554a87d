//! The arrival of one message, read off the run just before and just after it.

use std::collections::BTreeSet;

use serde_json::Value;

use super::name;
use crate::analysis::narration::Narrator;
use crate::analysis::snapshot::Difference;
use crate::base::english::{capital, counted, listed};
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::message::{Mass, Message, NodeId, Packet};
use crate::node::Node;
use crate::protocol::guide::running;
use crate::protocol::script::values::brief;
use crate::protocol::{Forwarding, MemberView, Verdict};
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind, Transit};
use crate::simulation::trail::{Act, By};

/// The most receivers that a sentence names.
const NAMED_MAX: usize = 6;
/// The most entries of a node that are searched for an earlier copy.
const SEARCHED_MAX: usize = 5_000;
/// The length of a script's value, in characters.
pub(super) const VALUE_CHARS_MAX: usize = 80;

pub(super) struct Arrival<'a> {
    pub before: &'a Simulation,
    pub after: &'a Simulation,
    pub transit: Transit,
    pub packet: Packet,
    /// The receiver before and after.
    pub nodes: [&'a Node; 2],
    /// What the receiver logged, in order.
    entries: Vec<&'a Entry>,
    acts: Vec<&'a Act>,
}

impl<'a> Arrival<'a> {
    pub(super) fn of(
        before: &'a Simulation,
        after: &'a Simulation,
        transit: Transit,
    ) -> Option<Self> {
        let receiver = transit.to;
        let logged = after.journal().of_node(after.last_entry(receiver));
        let logged = logged.take_while(|(number, _)| *number >= before.journal().length());
        let mut entries: Vec<&Entry> = logged.map(|(_, entry)| entry).collect();
        entries.reverse();

        // A message from the user is never in flight.
        let packet = match before.network().find(transit.number) {
            Some((_, flight)) => flight.packet.clone(),
            None => entries.iter().find_map(|entry| entry.what.said())?,
        };
        let node = |run: &'a Simulation| Some(&*run.members().get(receiver)?.node);
        let acts = after
            .trail()?
            .acts
            .iter()
            .filter(|act| act.node == receiver);

        Some(Self {
            before,
            after,
            transit,
            packet,
            nodes: [node(before)?, node(after)?],
            entries,
            acts: acts.collect(),
        })
    }

    /// Returns whether a script has handled it. A script may ignore any field.
    pub(super) fn is_by_script(&self) -> bool {
        self.after.script().is_some()
    }

    /// Returns what the receiver logged about the news of an origin.
    pub(super) fn verdict(&self, origin: NodeId) -> Option<(Verdict, &'a Forwarding)> {
        self.entries.iter().find_map(|entry| match &entry.what {
            EventKind::Heard {
                message,
                verdict,
                onward,
                ..
            } if message.origin == origin => Some((*verdict, onward)),
            _ => None,
        })
    }

    /// Returns the time and the sender of the receiver's first copy of a rumor, if it had one before and the log still has that.
    pub(super) fn first_copy(&self, rumor: &Message) -> Option<(SimTime, Option<NodeId>)> {
        let entries = self
            .before
            .journal()
            .of_node(self.before.last_entry(self.transit.to));
        let copies = entries
            .take(SEARCHED_MAX)
            .filter_map(|(_, entry)| match &entry.what {
                EventKind::Heard {
                    transit, message, ..
                } if message.uuid == rumor.uuid => Some((entry.at, transit.from)),
                _ => None,
            });
        copies.last()
    }

    /// Returns the rumor as the receiver passed it on.
    pub(super) fn passed_on(&self) -> Option<&'a Message> {
        let uuid = self.packet.rumor()?.uuid;
        let sent = self.acts.iter().flat_map(|act| &act.sent);
        sent.filter_map(|sent| sent.packet.rumor())
            .find(|rumor| rumor.uuid == uuid)
    }

    /// Tells what the receiver made of the message, and whom it told.
    pub(super) fn sentences(&self) -> Vec<String> {
        let narrator = Narrator::of(self.after);
        let remarks = self
            .entries
            .iter()
            .filter(|entry| matches!(entry.what, EventKind::Noted { .. } | EventKind::Unread(..)));
        let remarks = remarks.map(|entry| capital(&narrator.sentence(entry)));

        let mut sentences: Vec<String> = self.judgement().into_iter().chain(remarks).collect();
        sentences.extend(self.told());
        if let Some(sender) = self
            .transit
            .from
            .filter(|_| self.after.choice().about().floods && self.passed_on().is_some())
        {
            sentences.push(format!(
                "Nothing goes back to {}, who has it already.",
                name(self.after, sender)
            ));
        }
        sentences
    }

    /// Tells why a single rumor was stored or ignored.
    fn judgement(&self) -> Option<String> {
        let rumor = self.packet.rumor()?;
        let (verdict, _) = self.verdict(rumor.origin)?;
        let node = name(self.after, self.transit.to);
        let version = rumor.version;

        Some(match verdict {
            Verdict::New {
                before: Some(known),
            } if known >= version => {
                format!("{node} stored it, although it is no newer than version {known}.")
            }
            Verdict::New { .. } => format!("{node} stored the news."),
            Verdict::Forged { version } => {
                format!("{node} knows its own favourite better, and moved on to version {version}.")
            }
            _ if self.is_by_script() => format!("{node}'s script left the row as it was."),
            Verdict::Duplicate => {
                format!("{node} ignored this duplicate, because it had seen the uuid before.")
            }
            Verdict::Stale { known } if known == version => {
                format!("{node} kept its row, because it had version {known} already.")
            }
            Verdict::Stale { known } if known < version => {
                format!("{node} ignored this lie, because refute is off.")
            }
            Verdict::Stale { known } => {
                format!("{node} kept its row, because its version {known} is newer.")
            }
        })
    }

    /// Tells what the receiver sent at once, with a sentence for each content.
    fn told(&self) -> Vec<String> {
        let narrator = Narrator::of(self.after);
        let node = name(self.after, self.transit.to);
        let uuid = |packet: &Packet| packet.rumor().map(|rumor| rumor.uuid);

        let mut groups: Vec<(String, Vec<String>)> = Vec::new();
        for sent in self.acts.iter().flat_map(|act| &act.sent) {
            let deed = if uuid(&sent.packet).is_some() && uuid(&sent.packet) == uuid(&self.packet) {
                "passed the message on".to_owned()
            } else {
                format!("sent “{}”", narrator.gist(&sent.packet))
            };
            let receiver = name(self.after, sent.to);
            match groups.iter_mut().find(|(other, _)| *other == deed) {
                Some((_, receivers)) => receivers.push(receiver),
                None => groups.push((deed, vec![receiver])),
            }
        }
        if groups.is_empty() {
            return vec![format!("{node} sent nothing in response.")];
        }

        let sentence = |(deed, receivers): &(String, Vec<String>)| {
            format!("{node} {deed} to {}.", few(receivers))
        };
        let mut sentences: Vec<String> = groups.iter().take(NAMED_MAX).map(sentence).collect();
        let others: usize = groups
            .iter()
            .skip(NAMED_MAX)
            .map(|(_, receivers)| receivers.len())
            .sum();
        if others > 0 {
            sentences.push(format!(
                "It sent {}.",
                counted(others as u64, "more message")
            ));
        }
        sentences
    }

    /// Returns the rules that the receiver applied, or the lines in which its script sent something.
    pub(super) fn rules(&self) -> Vec<String> {
        let text = |act: &Act| match act.by {
            By::Rule(number) => {
                let rule = running(&act.config, act.layer)?.rule(number, &act.config)?;
                Some(format!("Rule {number}: {rule}"))
            }
            By::Line(number) => {
                let line = self
                    .after
                    .script()?
                    .source()
                    .lines()
                    .nth(number.checked_sub(1)?)?;
                Some(format!("Line {number}: {}", printable(line.trim())))
            }
            By::Nothing => None,
        };

        // A rule without effect, like that to answer an answer, is named only if there is no other.
        let mut acts = self.acts.clone();
        if acts
            .iter()
            .any(|act| act.by != By::Nothing && act.has_effect())
        {
            acts.retain(|act| act.has_effect());
        }

        let mut rules = Vec::new();
        for rule in acts.into_iter().filter_map(text) {
            if !rules.contains(&rule) {
                rules.push(rule);
            }
        }
        rules
    }

    /// Returns the receiver's state before and after, where it differs. The row of a single rumor is always there.
    pub(super) fn changes(&self) -> Vec<Difference> {
        let directory = self.after.directory();
        let origin = self.packet.rumor().map(|rumor| rumor.origin);
        let row = |origin: NodeId| {
            self.change(format!("{}'s row", name(self.after, origin)), |node| {
                let row = node.row(origin)?;
                Some(format!("{} v{}", directory.title(row.book), row.version))
            })
        };

        let rows = self
            .nodes
            .iter()
            .flat_map(|node| node.books().iter().map(|(origin, _)| origin));
        let origins: BTreeSet<NodeId> = rows
            .chain([self.transit.to])
            .filter(|other| Some(*other) != origin)
            .collect();
        let others = origins
            .into_iter()
            .map(row)
            .chain(self.opinions())
            .chain(self.peers());
        let others = others.chain(self.variables()).chain([self.guess()]);

        origin
            .map(row)
            .into_iter()
            .chain(others.filter(Difference::is_change))
            .collect()
    }

    fn change(&self, what: String, value: impl Fn(&Node) -> Option<String>) -> Difference {
        let [before, after] = self.nodes.map(|node| value(node).unwrap_or_default());
        Difference {
            what,
            before,
            after,
        }
    }

    fn opinions(&self) -> Vec<Difference> {
        let views = self
            .nodes
            .iter()
            .filter_map(|node| node.membership().members());
        let members: BTreeSet<NodeId> = views
            .flat_map(MemberView::iter)
            .map(|belief| belief.said.about)
            .collect();

        let opinion = |about: NodeId| {
            self.change(format!("{} seems", name(self.after, about)), |node| {
                let said = node.membership().members()?.get(about)?.said;
                Some(format!("{} ({})", said.is.word(), said.number))
            })
        };
        members.into_iter().map(opinion).collect()
    }

    fn peers(&self) -> Vec<Difference> {
        let peers: BTreeSet<NodeId> = self
            .nodes
            .iter()
            .flat_map(|node| node.peers())
            .copied()
            .collect();

        let role = |peer: NodeId| {
            self.change(format!("Link to {}", name(self.after, peer)), |node| {
                let role = node.dissemination().role(peer).unwrap_or("peer");
                node.peers().contains(&peer).then(|| role.to_owned())
            })
        };
        peers.into_iter().map(role).collect()
    }

    /// Returns the fields of a script's `this`, and the entries of those that are maps. Books and peers have rows of their own.
    fn variables(&self) -> Vec<Difference> {
        let [before, after] = self.nodes.map(|node| node.dissemination().variables());
        let keys = |before: &Value, after: &Value| -> BTreeSet<String> {
            let maps = [before, after].into_iter().filter_map(Value::as_object);
            maps.flat_map(|map| map.keys().cloned()).collect()
        };
        let change = |what: String, before: &Value, after: &Value| {
            let text = |value: &Value| {
                if value.is_null() {
                    String::new()
                } else {
                    brief(value, VALUE_CHARS_MAX)
                }
            };
            Difference {
                what: printable(&what).into_owned(),
                before: text(before),
                after: text(after),
            }
        };

        let mut changes = Vec::new();
        for field in keys(&before, &after) {
            let before = &before[&field];
            let after = &after[&field];
            if before == after
                || field == "peers"
                || field == "books" && self.after.tells_favourites()
            {
                continue;
            }

            if before.is_object() && after.is_object() {
                let entry = |key: String| {
                    change(format!("this.{field}[{key}]"), &before[&key], &after[&key])
                };
                changes.extend(keys(before, after).into_iter().map(entry));
            } else {
                changes.push(change(format!("this.{field}"), before, after));
            }
        }
        changes
    }

    /// Returns the share of the total that the receiver holds, if its protocol averages.
    fn guess(&self) -> Difference {
        self.change("Its share".to_owned(), |node| {
            let Mass { sum, weight } = node.dissemination().mass()?;
            Some(format!("sum {}, weight {}", units(sum), units(weight)))
        })
    }
}

/// Returns a part of a [`Mass`] as a decimal number.
pub(super) fn units(count: i64) -> String {
    format!("{:.2}", count as f64 / Mass::ONE as f64)
}

/// Lists the first names, and counts the others.
fn few(names: &[String]) -> String {
    let (named, others) = names.split_at(names.len().min(NAMED_MAX));
    let mut parts = named.to_vec();
    if !others.is_empty() {
        parts.push(counted(others.len() as u64, "other"));
    }
    listed(&parts)
}
