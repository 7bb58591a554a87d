//! A danger or a price, staged in a calm copy of the visitor's room.

use super::premise::Premise;
use crate::analysis::measures::own::Focus;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, NodeRef, Statement, Target, Until, parse, statements};
use crate::experiments::what_if::Plan;
use crate::page::remake::begin_again::fitted_config;
use crate::page::remake::calm_copy::{FIRST_PORT, Kept, Links, calm_copy};
use crate::page::remake::replay::{Change, Replay};
use crate::protocol::guide::Wiring;
use crate::protocol::safeguard::{Condition, Number, Quantity};
use crate::protocol::{Layer, ProtocolConfig, Question};
use crate::runs::trial::{ROUNDS_MAX, Timetable};
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

pub(crate) struct Stage {
    pub condition: Condition,
    room: Simulation,
    links: Links,
    /// What is measured.
    quantity: Quantity,
    /// The options that it gets because it is larger, each as its layer, its index and its number.
    refitted: Vec<(Layer, usize, u32)>,
}

/// Returns a condition in words, with its size if the visitor's room is too small for it.
pub(super) fn condition_in_words(premise: &Premise, condition: &Condition) -> String {
    if premise.room.members().len() < condition.nodes_min {
        format!("{}, among {} nodes", condition.words, condition.nodes_min)
    } else {
        condition.words.to_owned()
    }
}

/// Returns the options that suit a larger room, except the number that is asked about. Options that the visitor has changed stay.
fn refitted(premise: &Premise, number: Number, count: usize) -> Vec<(Layer, usize, u32)> {
    let room = &premise.room;
    let Some(entry) = premise
        .entry
        .filter(|entry| fitted_config(*entry, room.members().len()) == *room.choice())
    else {
        return Vec::new();
    };
    let asked = match number {
        Number::InRules(word) | Number::Other(word, _) | Number::Choice(word) => {
            entry.option_index(word)
        }
        Number::Round | Number::Ttl | Number::Switch(_) => None,
    };
    let larger = fitted_config(entry, count);
    let differs = |index: &usize| {
        Some(*index) != asked
            && larger.option(entry.layer, *index) != room.choice().option(entry.layer, *index)
    };
    let indexes = (0..entry.about.options.len()).filter(differs);
    indexes
        .map(|index| (entry.layer, index, larger.option(entry.layer, index).1))
        .collect()
}

impl Stage {
    pub(super) fn of(
        premise: &Premise,
        number: Number,
        condition: Condition,
        quantity: Quantity,
    ) -> Self {
        let count = premise.room.members().len().max(condition.nodes_min);
        let (room, links) = calm_copy(&premise.plan.room, &premise.room, count, Kept::FirstLinks);
        Self {
            condition,
            room,
            links,
            quantity,
            refitted: refitted(premise, number, count),
        }
    }

    /// Says how its room differs from the visitor's.
    pub(super) fn remark(&self, premise: &Premise) -> String {
        let links = match self.links {
            _ if self.room.choice().knows_everybody() => "",
            Links::First => ", with its first links",
            Links::Joined => ", in which all have joined through one node",
            Links::Wired(Wiring::Ring) => ", linked in a ring",
            Links::Wired(Wiring::Shortcuts(_)) => ", linked in a ring with shortcuts",
            Links::Wired(Wiring::Complete | Wiring::Cluster) => "",
        };
        let size = match self.room.members().len() {
            count if !self.refitted.is_empty() => {
                format!(" It takes {count} nodes to show this, and the other numbers suit so many.")
            }
            count if count > premise.room.members().len() => {
                format!(" It takes {count} nodes to show this.")
            }
            _ => String::new(),
        };
        let faults = if premise.has_fault() {
            " Your faults are left out."
        } else {
            ""
        };
        format!("This is staged in a copy of your room{links}.{size}{faults}")
    }

    /// Returns the plan of the room with a change.
    pub(super) fn plan(&self, change: &Change) -> Plan {
        let calm = Timetable::of(self.room.recording(), &self.room);
        let mut room = Replay::of(&calm, &self.room, change).timetable;
        let changed = room.without_time(SimTime::ZERO);
        if !self.refitted.is_empty() {
            let with = |config: ProtocolConfig, &(layer, index, number): &(Layer, usize, u32)| {
                config.with_dependants(layer, index, number)
            };
            let config = self.refitted.iter().fold(*changed.choice(), with);
            room = Replay::of(&room, &changed, &Change::Set(Command::Protocol(config))).timetable;
        }
        let (staged, end) = self.commands(&changed);
        let (focus, since) = event(&changed, &staged, end);
        room.commands.extend(staged);
        Plan {
            room,
            focus,
            since: Some(since),
            added: None,
            is_brief: !self.quantity.is_harm(),
            rounds_max: self.condition.rounds_max.unwrap_or(ROUNDS_MAX),
        }
    }

    /// Returns the commands of the condition, and the time of its end. Its rounds are those of the changed room.
    fn commands(&self, changed: &Simulation) -> (Vec<TimedCommand>, SimTime) {
        let count = changed.members().len() as u16;
        let [middle, last] = [count.div_ceil(2), count - 1].map(|index| FIRST_PORT + index);
        let text = self
            .condition
            .commands
            .replace("{half}", &format!("{middle}..{last}"));
        let round = changed
            .round()
            .max(changed.links_by_hand().latency().usual_most());

        let mut commands = Vec::new();
        let mut now = SimTime::ZERO;
        for piece in statements(&text) {
            let parsed = parse(piece.text).expect("BUG: a test stages every condition");
            match parsed.map(|parsed| parsed.line.statement) {
                Some(Statement::Do(command)) => commands.push(TimedCommand {
                    moment: Moment::end_of(now),
                    command,
                }),
                Some(Statement::Run(Until::For(span))) => now = now + span,
                Some(Statement::Run(Until::Rounds(count))) => {
                    now = now + Span::from_micros(round.as_micros() * u64::from(count));
                }
                None => {}
                Some(_) => unreachable!("a test stages every condition"),
            }
        }
        (commands, now)
    }
}

/// Returns what the staged commands are about, and the time from which that is measured.
fn event(room: &Simulation, staged: &[TimedCommand], end: SimTime) -> (Focus, SimTime) {
    let one_node = |target: &Target| match target {
        Target::Node(node @ NodeRef::Port(_)) => room.meant(node),
        _ => None,
    };
    let mut picks = staged
        .iter()
        .rev()
        .filter_map(|given| match &given.command {
            Command::Book { target, .. } => Some((one_node(target), given.moment.at)),
            _ => None,
        });
    let crash = staged.iter().find_map(|given| match &given.command {
        Command::Kill(target) => Some((one_node(target)?, given.moment.at)),
        _ => None,
    });

    match (picks.next(), crash) {
        // Two books at once may overtake each other, which only the whole tables show.
        (Some((Some(owner), at)), _)
            if room.news_question() == Question::Books
                && picks.next().is_none_or(|(_, before)| before < at) =>
        {
            (Focus::Book(owner), at)
        }
        (Some((_, at)), _) => (Focus::Agreement, at),
        (None, Some((node, at))) if room.detects_failures() => (Focus::Crash(node), at),
        _ if room.detects_failures() && end > SimTime::ZERO => (
            Focus::Trust,
            staged
                .first()
                .map_or(SimTime::ZERO, |given| given.moment.at),
        ),
        _ if end > SimTime::ZERO => (Focus::Peers, end),
        _ => (Focus::Guesses, end),
    }
}
