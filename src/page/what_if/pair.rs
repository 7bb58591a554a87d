//! The two rooms of a question, and the event from which both are measured.

use super::premise::{Premise, is_fault, lasting_failure};
use super::stage::Stage;
use crate::analysis::measures::own::Focus;
use crate::base::time::{SimTime, seconds, tenths};
use crate::command::Command;
use crate::experiments::what_if::Plan;
use crate::page::remake::calm_copy::{Kept, calm_copy};
use crate::page::remake::named;
use crate::page::remake::replay::{Change, Replay, with_round_of_race};
use crate::page::rules::rule_numbers::span_in_words;
use crate::protocol::Layer;
use crate::protocol::guide::running;
use crate::runs::trial::Timetable;
use crate::simulation::Status;
use crate::simulation::recording::TimedCommand;

/// The most commands whose times in two runs are named.
const MOVED_MAX: usize = 2;

pub(crate) struct Pair {
    pub plans: [Plan; 2],
    /// From which event on they are measured, as a sentence.
    pub counted: String,
    /// What else differs between them, a sentence each.
    pub remarks: Vec<String>,
    /// Why a room gets another book before the one that is added.
    pub first_book: Option<&'static str>,
    /// What the first has that the visitor's room has not: "rounds of 1 s".
    pub our_change: Option<String>,
    /// The visitor's commands that the second lacks, although the change does not take them out.
    pub left_out: Vec<Command>,
}

impl Pair {
    pub(crate) fn of(premise: &Premise, change: &Change) -> Self {
        let Premise { plan, room, .. } = premise;
        if let Change::Crowd(count) = change {
            return Self::of_sizes(premise, *count);
        }
        let mut replay = Replay::of(&plan.room, room, change);
        let other_event = match plan.focus {
            Focus::Book(_) | Focus::Crash(_) => added_event(premise, change, &replay),
            Focus::Trust => None,
            Focus::Agreement | Focus::Guesses | Focus::Peers => {
                other_start(plan, change, &replay.timetable)
            }
        };
        let (mut ours, counted) =
            other_event.unwrap_or_else(|| (plan.clone(), premise.remark.clone()));

        let mut our_change = None;
        match change {
            Change::Protocol(rival)
                if let Some((timetable, round)) = with_round_of_race(&plan.room, room, *rival) =>
            {
                ours.room = timetable;
                our_change = Some(format!("rounds of {}", span_in_words(round)));
            }
            Change::Run(other) => replay.remarks = differences(&plan.room, other),
            _ => {}
        }
        let theirs = Plan {
            room: replay.timetable,
            ..ours.clone()
        };
        let plans = [ours, theirs];
        Self {
            first_book: plans.iter().find_map(first_book),
            plans,
            counted,
            remarks: replay.remarks,
            our_change,
            left_out: replay.left_out,
        }
    }

    /// Returns two rooms in which a danger is staged, with the room's own value and with another.
    pub(super) fn staged(premise: &Premise, stage: &Stage, changes: [&Change; 2]) -> Self {
        Self::of_new_rooms(
            changes.map(|change| stage.plan(change)),
            stage.remark(premise),
        )
    }

    fn of_sizes(premise: &Premise, count: usize) -> Self {
        let plans = [premise.room.members().len(), count].map(|count| {
            let (room, _) = calm_copy(&premise.plan.room, &premise.room, count, Kept::Network);
            Premise::of(room.recording(), &room, premise.entry, None)
                .expect("BUG: a calm room has all its nodes running")
                .plan
        });
        let remark = "Both rooms are new. They have your protocols, settings, latency and loss, and the \
                      links that the protocol usually gets.";
        let change = Change::Crowd(count);
        Self {
            left_out: Replay::of(&premise.plan.room, &premise.room, &change).left_out,
            ..Self::of_new_rooms(plans, remark.to_owned())
        }
    }

    fn of_new_rooms(plans: [Plan; 2], remark: String) -> Self {
        Self {
            first_book: plans.iter().find_map(first_book),
            plans,
            counted: String::new(),
            remarks: vec![remark],
            our_change: None,
            left_out: Vec::new(),
        }
    }
}

fn first_book(plan: &Plan) -> Option<&'static str> {
    let is_added = plan.since.is_none() && matches!(plan.focus, Focus::Book(_));
    let config = plan
        .room
        .commands
        .iter()
        .rev()
        .find_map(|given| match &given.command {
            Command::Protocol(config) => Some(config),
            _ => None,
        });
    running(config.filter(|_| is_added)?, Layer::Dissemination)?
        .guide
        .first_book
}

/// Returns a plan with a new book or crash, if the premise's event would not show what the change does.
fn added_event(premise: &Premise, change: &Change, replay: &Replay) -> Option<(Plan, String)> {
    let Plan {
        room: ours, since, ..
    } = &premise.plan;
    match *change {
        Change::Without(index)
            if replay
                .repaired_at
                .is_some_and(|repaired| since.is_none_or(|since| since >= repaired)) =>
        {
            let at = ours.commands[index].moment.at;
            premise.with_added_event(Some(at), &[ours.without_time(at)])
        }
        Change::Add(_) | Change::Run(_)
            if !premise.has_event_in(&replay.timetable)
                || spoils_event(&premise.plan, &replay.timetable) =>
        {
            let at = typed_fault(premise, change);
            let others = at
                .into_iter()
                .chain([SimTime::MAX])
                .map(|at| replay.timetable.without_time(at));
            premise.with_added_event(at, &Vec::from_iter(others))
        }
        _ => None,
    }
}

/// Returns the time of the first typed fault after the room's last command. A book that comes later may find the fault repaired.
fn typed_fault(premise: &Premise, change: &Change) -> Option<SimTime> {
    let (Change::Add(added), Focus::Book(_)) = (change, premise.plan.focus) else {
        return None;
    };
    // The book that has to come before the measured one might not be over by then.
    if first_book(&premise.plan).is_some() {
        return None;
    }
    let last = premise.plan.room.commands.last()?.moment.at;
    let times = added
        .iter()
        .filter(|(_, command)| is_fault(command))
        .filter_map(|(at, _)| *at);
    times.filter(|at| *at > last).min()
}

/// Returns whether the measured book could not be picked in another room, or the measured node fails at another time there, or comes back.
fn spoils_event(plan: &Plan, other: &Timetable) -> bool {
    match plan.focus {
        Focus::Book(owner) => {
            other
                .without_time(plan.since.unwrap_or(SimTime::MAX))
                .status_of(owner)
                != Some(Status::Up)
        }
        Focus::Crash(victim) => lasting_failure(other, victim) != plan.since,
        Focus::Agreement | Focus::Trust | Focus::Guesses | Focus::Peers => false,
    }
}

/// Returns a plan that counts from the first news after the two rooms have parted. A fault may be over by the last command, and look
/// cheap.
fn other_start(plan: &Plan, change: &Change, theirs: &Timetable) -> Option<(Plan, String)> {
    let ours = &plan.room.commands;
    let shared = ours
        .iter()
        .zip(&theirs.commands)
        .take_while(|(one, other)| one == other)
        .count();
    let parted_at = [ours, &theirs.commands]
        .into_iter()
        .filter_map(|commands| Some(commands.get(shared)?.moment.at))
        .min()?;
    let all = ours.iter().chain(&theirs.commands);
    let news = all.filter(|given| given.moment.at >= parted_at && brings_news(&given.command));
    let start = news.map(|news| news.moment.at).min().unwrap_or(parted_at);

    let what = match change {
        Change::Without(_) if plan.focus != Focus::Peers && Some(start) < plan.since => "fault",
        Change::Add(_) | Change::Run(_) if parted_at > SimTime::ZERO => "difference",
        _ => return None,
    };
    let counted = format!(
        "Counted from {}, when the {what} could first matter.",
        tenths(start)
    );
    Some((
        Plan {
            since: Some(start),
            ..plan.clone()
        },
        counted,
    ))
}

fn brings_news(command: &Command) -> bool {
    command.adds_nodes()
        || matches!(
            command,
            Command::Book { .. }
                | Command::Delete(_)
                | Command::Send { .. }
                | Command::Request { .. }
        )
}

/// Names the commands that only one of two runs has, or that they give at different times.
fn differences(ours: &Timetable, theirs: &Timetable) -> Vec<String> {
    let mut only_ours = only_in(ours, theirs);
    let mut only_theirs = only_in(theirs, ours);
    let mut sentences = Vec::new();

    while sentences.len() < MOVED_MAX
        && let Some((our_index, their_index)) = first_in_both(&only_ours, &only_theirs)
    {
        let [our_time, their_time] =
            [only_ours[our_index], only_theirs[their_index]].map(|given| seconds(given.moment.at));
        let name = named([&only_ours.remove(our_index).command]).unwrap_or_default();
        only_theirs.remove(their_index);
        sentences.push(format!(
            "Your room has {name} at {our_time}, and the other at {their_time}."
        ));
    }

    // The same names on both sides would contradict each other.
    if first_in_both(&only_ours, &only_theirs).is_some() {
        sentences.push("They differ in further commands.".to_owned());
    } else {
        let [our_names, their_names] =
            [only_ours, only_theirs].map(|only| named(only.iter().map(|given| &given.command)));
        sentences.extend(our_names.map(|names| format!("Only your room has {names}.")));
        sentences.extend(their_names.map(|names| format!("Only the other has {names}.")));
    }
    sentences.extend((ours.seed != theirs.seed).then(|| "Their seeds differ.".to_owned()));
    sentences
}

/// Returns the commands of one run that another does not give at the same time.
fn only_in<'a>(one: &'a Timetable, other: &Timetable) -> Vec<&'a TimedCommand> {
    let is_shared = |given: &TimedCommand| {
        other
            .commands
            .iter()
            .any(|it| it.moment.at == given.moment.at && it.command == given.command)
    };
    one.commands
        .iter()
        .filter(|given| !is_shared(given))
        .collect()
}

/// Returns the places of the first command that two lists have, at whatever times.
fn first_in_both(ours: &[&TimedCommand], theirs: &[&TimedCommand]) -> Option<(usize, usize)> {
    let place_in_theirs = |given: &TimedCommand| {
        theirs
            .iter()
            .position(|other| other.command == given.command)
    };
    (0..)
        .zip(ours)
        .find_map(|(index, given)| Some((index, place_in_theirs(given)?)))
}
