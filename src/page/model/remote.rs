//! Decides where Page Down on a presentation clicker pauses: at results in the playground, and at a protocol's steps in a lecture.
//!
//! `page/caption/results.rs` finds the next result by playing a copy of the run ahead. If the plan comes from a file,
//! `teaching/lesson/lecture.rs` splits that file into its parts.
//!
//! The walk through a protocol has two halves, before the task of the protocol's scenario and after it. Each half shows a few steps of an
//! exchange, and then the result.

use super::Model;
use crate::base::time::{SimTime, Span};
use crate::page::action::Travel;
use crate::page::caption::results;
use crate::runs::session::Progress;

/// The most steps of the exchange before the task, and after it. With both results, the task and the way out, that makes twelve presses.
const STEPS_MAX: (usize, usize) = (5, 3);
/// The farthest that a result is looked for.
const HORIZON: Span = Span::from_secs(3_600);

impl Model {
    /// Returns the nearest new result between now and a mark, or beyond the last mark.
    pub(super) fn result_before_mark(&self, way: Travel, mark: Option<SimTime>) -> Option<SimTime> {
        let now = self.session.run().now();
        let (from, until) = match way {
            Travel::On => (now, mark.unwrap_or(now + HORIZON)),
            Travel::Back => (mark.unwrap_or(SimTime::ZERO), now),
        };

        self.with_facts(None, |facts| {
            let results = results::within(&self.session.history, from..=until, facts);
            let mut instants = results
                .filter(|it| it.is_new && it.at < until)
                .map(|it| it.at);
            match way {
                Travel::On => instants.next(),
                Travel::Back => instants.last(),
            }
        })
    }

    /// Goes to the next stop of a protocol's walk. Returns whether one was left.
    pub(super) fn advance_protocol(&mut self) -> bool {
        let now = self.session.run().now();
        if let Some(stop) = self.protocol_stops().into_iter().find(|stop| *stop > now) {
            self.show_stop(stop);
            return true;
        }
        if self.open_task().is_none() {
            return false;
        }

        self.try_task();
        self.pause();
        self.tell_choice();
        self.bar.echo.refused().is_none()
    }

    /// Takes the rest of a protocol's walk at once. Its room is small.
    pub(super) fn finish_protocol(&mut self) {
        while self.advance_protocol() {
            while self.session.is_seeking()
                && matches!(self.session.advance(&|| false), Progress::GoesOn)
            {}
            self.tell_choice();
        }
    }

    /// Goes to the previous stop of a protocol's walk. Returns whether there was one.
    pub(super) fn rewind_protocol(&mut self) -> bool {
        let now = self.session.run().now();
        if now == SimTime::ZERO {
            return false;
        }

        let mut stop = self.protocol_stops().into_iter().rfind(|stop| *stop < now);
        if stop.is_none() {
            // The part begins again, which takes the task back.
            let has_commands = self.user_command_times().contains(&now);
            self.go(self.route.clone());
            stop = self
                .protocol_stops()
                .into_iter()
                .rfind(|stop| has_commands && *stop <= now);
        }
        if let Some(stop) = stop {
            self.show_stop(stop);
        }
        true
    }

    fn show_stop(&mut self, stop: SimTime) {
        self.texts.notes.clear();
        self.story.forget_picks();
        self.seek(stop);
        self.tell_choice();
    }

    /// Returns the stops of the present half of the walk, in order.
    fn protocol_stops(&self) -> Vec<SimTime> {
        let now = self.session.run().now();
        let commands = self.user_command_times();
        let (earlier, later) = commands.split_at(commands.partition_point(|at| *at <= now));
        let mut stops = Vec::from_iter(earlier.last().copied());

        // The result comes after the exchange, and after all that the scenario does.
        let mut end = self
            .last_scenario_command_time()
            .max(earlier.last().copied())
            .unwrap_or(SimTime::ZERO);
        if let Some(exchange) = self.story.subject.tracker.exchange() {
            stops.extend(exchange.key_stops(if earlier.is_empty() {
                STEPS_MAX.0
            } else {
                STEPS_MAX.1
            }));
            end = end.max(exchange.end());
        }
        let result = self.with_facts(None, |facts| {
            results::within(&self.session.history, end..=end + HORIZON, facts).next()
        });
        stops.push(result.map_or(end, |result| result.at));

        // After a seek into the past, the second half is there already.
        if let Some(next) = later.first() {
            stops.retain(|stop| stop < next);
            stops.push(*next);
        }
        stops
    }

    fn user_command_times(&self) -> Vec<SimTime> {
        let run = self.session.history.current();
        let set_up = self.session.history.beginning().commands().len();
        let given = run.live().commands().iter().enumerate().skip(set_up);
        given
            .filter(|(index, _)| !run.is_by_scenario(*index))
            .map(|(_, given)| given.moment.at)
            .collect()
    }

    fn last_scenario_command_time(&self) -> Option<SimTime> {
        let run = self.session.history.current();
        let given = run.live().commands().iter().enumerate();
        let past = given
            .filter(|(index, _)| run.is_by_scenario(*index))
            .map(|(_, given)| given.moment.at);
        past.chain(run.to_come().iter().map(|(moment, _)| moment.at))
            .max()
    }
}
