//! Decides where Page Down on a presentation clicker pauses: at results in the playground, and at a protocol's steps in a lecture.
//!
//! `page/story/results.rs` finds the next result by playing a copy of the run ahead. If the plan comes from a file,
//! `teaching/lesson/lecture.rs` splits that file into its parts.
//!
//! The walk through a protocol has two halves, before the task of the protocol's scenario and after it. Each half shows a few steps of an
//! exchange, and then the result.

use super::Model;
use crate::base::english::counted;
use crate::base::text::joined;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Target};
use crate::display::news::News;
use crate::history::session::Progress;
use crate::page::action::Travel;
use crate::page::story::{Figures, Story};
use crate::protocol::guide::Entry;
use crate::scenario::showcase::Showcase;
use crate::simulation::Simulation;

/// The most steps of the exchange before the task, and after it. With both results, the task and the way out, that makes twelve presses.
const STEPS_MAX: (usize, usize) = (5, 3);
/// The farthest that a result is looked for.
const HORIZON: Span = Span::from_secs(3_600);

impl Model {
    /// Returns the nearest new result between now and a mark, or beyond the last mark.
    pub(super) fn result_before_mark(
        &mut self,
        way: Travel,
        mark: Option<SimTime>,
    ) -> Option<SimTime> {
        let now = self.session.run().now();
        let (from, until) = match way {
            Travel::On => (now, mark.unwrap_or(now + HORIZON)),
            Travel::Back => (mark.unwrap_or(SimTime::ZERO), now),
        };

        self.with_teller(|teller, situation, history| {
            let results = teller.results(history, from..=until, situation);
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
        let Some((_, commands)) = self.open_task() else {
            return false;
        };

        self.try_line(commands);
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

    /// Tells the story of a protocol in a plan as a lecturer would. The stop at the task says what was done, since the class has seen
    /// no button being pressed. The task's effect waits for the result, so that the lecturer can ask first.
    pub(super) fn as_lectured(&self, mut story: Story) -> Story {
        let Some(showcase) = self.route.showcase() else {
            return story;
        };
        let run = self.session.run();
        let is_paused = !self.session.playback.is_playing;
        let exchange = self.story.teller.tracker.exchange();
        let is_past_exchange = exchange.is_none_or(|it| run.now() >= it.end());

        if is_past_exchange
            && story.outcome.is_some()
            && let Some(cost) = cost_of_compared_book(run, showcase)
        {
            story.left_out = format!("{} {cost}", story.left_out).trim_start().to_owned();
        }
        let Some(label) = self.story.teller.done_task else {
            return story;
        };

        let last_command = run.commands().last();
        if is_paused && last_command.is_some_and(|given| given.moment.at == run.now()) {
            return Story {
                lead: format!("You tried this: {label}."),
                aside: changed_rules(showcase.entry(), self.session.history.beginning(), run),
                named: story.named,
                is_attempt: true,
                ..Story::default()
            };
        }

        story.aside.clear();
        // Some tasks have no result that lasts, and the remote stops where their exchange ends.
        if is_past_exchange && (is_paused || story.outcome.is_some()) {
            story = Story {
                lead: showcase.effect_of_task(),
                outcome: Some(story.text()),
                left_out: String::new(),
                figures: Figures::Everywhere,
                is_attempt: true,
                ..story
            };
        }
        story
    }

    fn show_stop(&mut self, stop: SimTime) {
        self.texts.notes.clear();
        self.story.forget_picks();
        self.seek(stop);
        self.tell_choice();
    }

    /// Returns the stops of the present half of the walk, in order.
    fn protocol_stops(&mut self) -> Vec<SimTime> {
        let now = self.session.run().now();
        let commands = self.user_command_times();
        let (earlier, later) = commands.split_at(commands.partition_point(|at| *at <= now));
        let mut stops = Vec::from_iter(earlier.last().copied());

        // The result comes after the exchange, and after all that the scenario does.
        let mut end = self
            .last_scenario_command_time()
            .max(earlier.last().copied())
            .unwrap_or(SimTime::ZERO);
        if let Some(exchange) = self.story.teller.tracker.exchange() {
            stops.extend(exchange.key_stops(if earlier.is_empty() {
                STEPS_MAX.0
            } else {
                STEPS_MAX.1
            }));
            end = end.max(exchange.end());
        }
        let result = self.with_teller(|teller, situation, history| {
            teller
                .results(history, end..=end + HORIZON, situation)
                .next()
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

/// Returns a sentence about the rules that a task has changed or taken away; empty if there are none.
fn changed_rules(protocol: Entry, before: &Simulation, after: &Simulation) -> String {
    let rules_after = protocol.rules(after.choice());
    let mut numbers = Vec::new();
    for (index, rule) in protocol.rules(before.choice()).iter().enumerate() {
        if rules_after.get(index) != Some(rule) {
            numbers.push((index + 1).to_string());
        }
    }

    match &numbers[..] {
        [] => String::new(),
        [number] => format!("That changes rule {number}."),
        _ => format!("That changes rules {}.", joined(&numbers, "and")),
    }
}

/// Returns what the newest book of a node has cost, if the task changes the protocol and then gives that node another book. The results
/// before and after the task then show what the change saves.
fn cost_of_compared_book(run: &Simulation, showcase: Showcase) -> Option<String> {
    let [
        Command::Protocol(_),
        Command::Book {
            target: Target::Node(node),
            ..
        },
    ] = &showcase.task()[..]
    else {
        return None;
    };

    let owner = run
        .members()
        .ids()
        .iter()
        .find(|id| run.means(node, **id))?;
    let news = News::newest(run, *owner)?;
    let messages = counted(news.messages(run)?, "message");
    Some(format!(
        "{} has cost {messages}.",
        run.directory().title(news.book)
    ))
}
