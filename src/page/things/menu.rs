//! The menu of a thing: its title, its actions, and the things next to it.

use std::collections::{BTreeMap, BTreeSet};

use super::person::Features;
use super::{Icon, Thing, ThingAction, person};
use crate::analysis::snapshot::{CutLinks, Dot, Snapshot, Status};
use crate::base::english::{counted, listed};
use crate::base::time::Span;
use crate::command;
use crate::command::{Command, LinkRef};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::picture::implied_links::is_implied;

/// The most messages that the menu of a link leads to.
const MESSAGES_MAX: usize = 4;

/// The content of the panel beside a thing.
#[derive(Debug, PartialEq)]
pub(crate) struct Menu {
    pub title: String,
    pub actions: Vec<ThingAction>,
    /// The number of the first actions that are shown at once. The others come on request.
    pub frequent_count: usize,
    /// Other things with their titles: the way to those that the keyboard cannot reach, or that a click has missed.
    pub nearby: Vec<(Thing, String)>,
}

/// The things in a picture.
pub(crate) struct Things<'a> {
    pub snapshot: &'a Snapshot,
    pub dots: &'a [Dot],
    /// The labels of messages, by their numbers.
    pub labels: &'a [(u64, String)],
    /// The lines of a room in which everyone knows everyone, by index.
    pub implied_links: &'a [(usize, usize)],
    pub cuts: &'a CutLinks,
    /// The actions that replace those of the playground.
    pub allowed: Option<&'a [ThingAction]>,
    pub features: Features,
}

impl Menu {
    /// Returns the menu of a node; `None` if it is gone.
    pub(crate) fn of_person(snapshot: &Snapshot, id: NodeId, features: &Features) -> Option<Self> {
        let index = snapshot.nodes.iter().position(|node| node.id == id)?;
        let [frequent, rest] = person::actions(snapshot, index, features);

        Some(Self {
            title: snapshot.nodes[index].name.to_string(),
            frequent_count: frequent.len(),
            actions: [frequent, rest].concat(),
            nearby: Vec::new(),
        })
    }

    fn new(title: String, actions: Vec<ThingAction>) -> Self {
        Self {
            title,
            frequent_count: actions.len(),
            actions,
            nearby: Vec::new(),
        }
    }
}

impl Things<'_> {
    /// Returns the menu of a thing; `None` if the thing is gone, or the menu would be empty.
    pub(crate) fn menu(&self, thing: Thing, is_for_keyboard: bool) -> Option<Menu> {
        let title = self.title(thing)?;
        let menu = match (self.allowed, thing) {
            (Some(allowed), _) => {
                let actions = allowed.iter().filter(|action| action.thing == thing);
                Menu::new(title, actions.cloned().collect())
            }
            (None, Thing::Person(id)) => Menu::of_person(self.snapshot, id, &self.features)?,
            (None, Thing::Link(a, b)) => Menu::new(
                title,
                self.link_actions(self.index_of(a)?, self.index_of(b)?),
            ),
            (None, Thing::Message(number)) => Menu::new(title, message_actions(number)),
        };

        let nearby = match thing {
            Thing::Person(id) if is_for_keyboard => self.around_person(self.index_of(id)?),
            Thing::Person(_) => Vec::new(),
            Thing::Link(..) => {
                let on_link = self
                    .messages()
                    .filter(|dot| self.link_at(dot.from, dot.to) == Some(thing));
                on_link
                    .map(|dot| Thing::Message(dot.number))
                    .take(MESSAGES_MAX)
                    .collect()
            }
            Thing::Message(number) => {
                let dot = self.message(number)?;
                self.link_at(dot.from, dot.to).into_iter().collect()
            }
        };
        let nearby = nearby.into_iter().filter(|other| self.has_actions(*other));
        let nearby: Vec<_> = nearby
            .filter_map(|other| Some((other, self.title(other)?)))
            .collect();

        (!menu.actions.is_empty() || !nearby.is_empty()).then_some(Menu { nearby, ..menu })
    }

    pub(crate) fn has_actions(&self, thing: Thing) -> bool {
        self.allowed
            .is_none_or(|allowed| allowed.iter().any(|action| action.thing == thing))
    }

    pub(crate) fn title(&self, thing: Thing) -> Option<String> {
        let name = |id| Some(&self.snapshot.node(id)?.name);
        let name_at = |index: usize| Some(&self.snapshot.nodes.get(index)?.name);

        Some(match thing {
            Thing::Person(id) => name(id)?.to_string(),
            Thing::Link(a, b) => {
                let by_hand = &self.cuts.by_hand;
                let is_cut = by_hand.is_cut(a, b)
                    || by_hand.is_cut(b, a)
                    || self.cuts.schedule_between(a, b).is_some();
                let state = if is_cut { ", cut" } else { "" };
                format!("Link between {} and {}{state}", name(a)?, name(b)?)
            }
            Thing::Message(number) => {
                let dot = self.message(number)?;
                let label = self.labels.iter().find(|(labelled, _)| *labelled == number);
                let label = label.map_or(String::new(), |(_, label)| format!(": {label}"));
                format!(
                    "Message {number}, {} → {}{label}",
                    name_at(dot.from)?,
                    name_at(dot.to)?
                )
            }
        })
    }

    pub(crate) fn index_of(&self, id: NodeId) -> Option<usize> {
        self.snapshot.nodes.iter().position(|node| node.id == id)
    }

    /// Returns the link between the people at two indexes.
    pub(crate) fn link_at(&self, a: usize, b: usize) -> Option<Thing> {
        let nodes = &self.snapshot.nodes;
        Some(Thing::link(nodes.get(a)?.id, nodes.get(b)?.id))
    }

    /// Returns the ends of the links, by index. A link that only the dead know is gone.
    pub(crate) fn links(&self) -> impl Iterator<Item = (usize, usize)> {
        let is_alive = |index: usize| self.snapshot.nodes[index].status != Status::Dead;
        let is_left_out = is_implied(
            self.snapshot.nodes.len(),
            self.snapshot.links.len(),
            &self.snapshot.marks,
        );
        let known = self
            .snapshot
            .links
            .iter()
            .enumerate()
            .filter(move |(index, _)| !is_left_out(*index))
            .map(|(_, link)| link)
            .filter(move |&&(a, b, is_mutual)| is_alive(a) || (is_mutual && is_alive(b)));
        let implied = self.implied_links.iter().chain(&self.cuts.implied);

        known.map(|&(a, b, _)| (a, b)).chain(implied.copied())
    }

    /// Returns each person's links in words, such as "linked to ada and bob (cut)".
    pub(crate) fn links_in_words(&self) -> Vec<String> {
        /// The most links of a person that are told by name.
        const NAMED_MAX: usize = 10;
        let Snapshot {
            nodes,
            links,
            marks,
            ..
        } = self.snapshot;

        let mut states = BTreeMap::new();
        for mark in marks.iter() {
            let (a, b, _) = links[mark.link];
            for (way, ends) in mark.ways.iter().zip([(a, b), (b, a)]) {
                let words = [
                    way.is_cut.then_some("cut"),
                    way.is_held.then_some("held"),
                    way.role,
                    way.latency.as_deref(),
                ];
                states.insert(ends, words.into_iter().flatten().collect::<Vec<_>>());
            }
        }
        for &(a, b) in &self.cuts.implied {
            states.extend([((a, b), vec!["cut"]), ((b, a), vec!["cut"])]);
        }

        let mut others = vec![BTreeSet::new(); nodes.len()];
        for (a, b) in self.links() {
            others[a].insert(b);
            others[b].insert(a);
        }

        let name = |person: usize, other: usize| match states.get(&(person, other)) {
            Some(words) if !words.is_empty() => {
                format!("{} ({})", nodes[other].name, words.join(", "))
            }
            _ => nodes[other].name.to_string(),
        };
        let in_words = |(person, others): (usize, &BTreeSet<usize>)| match others.len() {
            0 if nodes[person].knows_everybody => "knows everyone".to_owned(),
            0 if nodes[person].peer_count > 0 => counted(nodes[person].peer_count as u64, "peer"),
            0 => "no links".to_owned(),
            1..=NAMED_MAX => format!(
                "linked to {}",
                listed(&Vec::from_iter(
                    others.iter().map(|other| name(person, *other))
                ))
            ),
            count => format!("{count} links"),
        };
        others.iter().enumerate().map(in_words).collect()
    }

    /// Returns the messages in flight.
    pub(crate) fn messages(&self) -> impl Iterator<Item = &Dot> {
        self.dots.iter().filter(|dot| !dot.is_lost)
    }

    pub(crate) fn message(&self, number: u64) -> Option<&Dot> {
        self.messages().find(|dot| dot.number == number)
    }

    /// Returns a person's links, and the messages from and to that person.
    fn around_person(&self, index: usize) -> Vec<Thing> {
        let links = self.links().filter(|&(a, b)| a == index || b == index);
        let messages = self
            .messages()
            .filter(|dot| dot.from == index || dot.to == index);

        links
            .filter_map(|(a, b)| self.link_at(a, b))
            .chain(messages.map(|dot| Thing::Message(dot.number)))
            .collect()
    }

    fn link_actions(&self, a: usize, b: usize) -> Vec<ThingAction> {
        let are_peers = self
            .snapshot
            .links
            .iter()
            .any(|&(from, to, _)| (from, to) == (a, b) || (from, to) == (b, a));
        let a = &self.snapshot.nodes[a];
        let b = &self.snapshot.nodes[b];
        let both_ways = LinkRef::both_ways(a.by_name(), b.by_name());
        let thing = Thing::link(a.id, b.id);
        let cuts = &self.cuts.by_hand;

        let mut actions = Vec::new();
        let mut add = |icon, label: &str, command| {
            actions.push(ThingAction::command(thing, icon, label, command));
        };

        if let Some(number) = self.cuts.schedule_between(a.id, b.id) {
            add(
                Icon::Heal,
                &format!("End schedule {number}"),
                Command::end_schedule(number),
            );
        }
        // A partition or an isolation cannot be healed link by link.
        if cuts.group(a.id) != cuts.group(b.id) || cuts.is_isolated(a.id) || cuts.is_isolated(b.id)
        {
            add(Icon::Heal, "Heal everything", Command::HEAL);
        } else if cuts.is_cut(a.id, b.id) || cuts.is_cut(b.id, a.id) {
            add(Icon::Heal, "Heal", Command::Heal(Some(both_ways)));
        } else {
            add(Icon::Cut, "Cut", Command::Cut(both_ways));
        }

        if are_peers && a.status != Status::Dead && b.status != Status::Dead {
            add(
                Icon::Unlink,
                "Unlink",
                Command::Unlink(a.by_name(), b.by_name()),
            );
        }

        for (from, to) in [(a, b), (b, a)] {
            if !cuts.is_cut(from.id, to.id) {
                add(
                    Icon::Cut,
                    &format!("Cut {} → {}", from.name, to.name),
                    Command::Cut(LinkRef::one_way(from.by_name(), to.by_name())),
                );
            }
        }
        actions
    }
}

fn message_actions(number: u64) -> Vec<ThingAction> {
    let thing = Thing::Message(number);
    let action = |icon, label, action| {
        ThingAction::command(thing, icon, label, Command::message(number, action))
    };

    vec![
        action(Icon::Drop, "Drop", command::MessageAction::Drop),
        action(
            Icon::Delay,
            "Delay by 2 s",
            command::MessageAction::Delay(Span::from_secs(2)),
        ),
        action(
            Icon::Duplicate,
            "Duplicate",
            command::MessageAction::Duplicate,
        ),
        ThingAction::sending(
            thing,
            Icon::Details,
            "Details",
            Action::Message(MessagePanelAction::OpenNumber(number)),
        ),
    ]
}
