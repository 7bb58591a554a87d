//! Leads through a teacher's plan with a presentation remote.
//!
//! The walk through a protocol has two halves, before the task of the protocol's scenario and after it. Each half shows a few steps of an
//! exchange, and then the result. `page/caption/results.rs` finds that by playing a copy of the run ahead.

use super::LessonScreen;
use crate::analysis::exchange::Exchange;
use crate::base::time::{SimTime, Span};
use crate::page::action::Travel;
use crate::page::caption::{Facts, results};
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::plan::is_at_end;
use crate::page::route::Route;
use crate::runs::history::History;
use crate::runs::session::Session;
use crate::runs::timeline::neighbour;
use crate::teaching::lesson::part::Part;

/// The most steps of the exchange before the task, and after it. With both results, the task and the way out, that makes twelve presses.
const STEPS_MAX: (usize, usize) = (5, 3);
/// The farthest that a result is looked for.
const HORIZON: Span = Span::from_secs(3_600);

impl LessonScreen {
    /// Returns whether the open part of a plan is at its start, and whether it is over. One that is no lesson is both.
    pub(crate) fn place_in_part(&self) -> (bool, bool) {
        match (&self.puzzle, &self.open) {
            (Some(puzzle), _) => (!self.puzzle_view.can_undo, puzzle.is_won()),
            (None, Some(_)) => (
                self.step_context.progress.0 == 0,
                is_at_end(&self.step_context),
            ),
            (None, None) => (true, true),
        }
    }

    /// Returns the action of the key that goes on. In a puzzle that is untried or lost, it gives the hints and then a solution.
    pub(crate) fn onward_action(&self) -> LessonAction {
        let view = &self.puzzle_view;
        let is_stuck = self
            .puzzle
            .as_ref()
            .is_some_and(|puzzle| !view.can_undo || puzzle.game().outcome().is_some());
        if is_stuck && view.hint_label.is_some() {
            LessonAction::Hint
        } else {
            LessonAction::Next
        }
    }

    /// Returns the options of the plan's address while its first part has not begun, so that phones can load the page meanwhile.
    /// A file is too long for so small a code.
    pub(crate) fn invitation(
        &self,
        route: &Route,
        session: &Session,
        has_crowd_begun: bool,
    ) -> Option<String> {
        let plan = route
            .plan()
            .filter(|plan| plan.at == 0 && plan.link.is_none())?;
        let has_begun = match plan.part() {
            Part::Lesson(_) | Part::Own(_) if self.puzzle.is_some() => {
                self.puzzle_view.can_begin_again
            }
            Part::Lesson(_) | Part::Own(_) => {
                self.step_context.progress.0 > 0 || session.is_moving()
            }
            Part::Crowd => has_crowd_begun,
            Part::Protocol(_) | Part::Write => session.run().now() > SimTime::ZERO,
        };
        (!has_begun).then(|| plan.options(0))
    }
}

/// Returns the nearest new result between now and the next mark, or beyond the last mark.
pub(crate) fn result_before_mark(
    history: &History,
    way: Travel,
    facts: &Facts<'_>,
) -> Option<SimTime> {
    let now = facts.run.now();
    let mark = neighbour(&history.marks(), now, way == Travel::On);
    let (from, until) = match way {
        Travel::On => (now, mark.unwrap_or(now + HORIZON)),
        Travel::Back => (mark.unwrap_or(SimTime::ZERO), now),
    };

    let results = results::within(history, from..=until, facts);
    let mut instants = results
        .filter(|it| it.is_new && it.at < until)
        .map(|it| it.at);
    match way {
        Travel::On => instants.next(),
        Travel::Back => instants.last(),
    }
}

/// Returns the stops of the present half of the walk, in order.
pub(crate) fn protocol_stops(
    history: &History,
    exchange: Option<&Exchange>,
    facts: &Facts<'_>,
) -> Vec<SimTime> {
    let now = facts.run.now();
    let commands = user_command_times(history);
    let (earlier, later) = commands.split_at(commands.partition_point(|at| *at <= now));
    let mut stops = Vec::from_iter(earlier.last().copied());

    // The result comes after the exchange, and after all that the scenario does.
    let mut end = last_scenario_command_time(history)
        .max(earlier.last().copied())
        .unwrap_or(SimTime::ZERO);
    if let Some(exchange) = exchange {
        stops.extend(exchange.key_stops(if earlier.is_empty() {
            STEPS_MAX.0
        } else {
            STEPS_MAX.1
        }));
        end = end.max(exchange.end());
    }
    let result = results::within(history, end..=end + HORIZON, facts).next();
    stops.push(result.map_or(end, |result| result.at));

    // After a seek into the past, the second half is there already.
    if let Some(next) = later.first() {
        stops.retain(|stop| stop < next);
        stops.push(*next);
    }
    stops
}

pub(crate) fn user_command_times(history: &History) -> Vec<SimTime> {
    let run = history.current();
    let set_up = history.beginning().commands().len();
    let given = run.live().commands().iter().enumerate().skip(set_up);
    given
        .filter(|(index, _)| !run.is_by_scenario(*index))
        .map(|(_, given)| given.moment.at)
        .collect()
}

fn last_scenario_command_time(history: &History) -> Option<SimTime> {
    let run = history.current();
    let given = run.live().commands().iter().enumerate();
    let past = given
        .filter(|(index, _)| run.is_by_scenario(*index))
        .map(|(_, given)| given.moment.at);
    past.chain(run.to_come().iter().map(|(moment, _)| moment.at))
        .max()
}
