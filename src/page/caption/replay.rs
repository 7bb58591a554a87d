//! Rules for the exchange that the room follows, step by step. A scenario's own exchange leaves the caption to the room once it is over.

use std::collections::BTreeSet;

use super::facts::Facts;
use super::parts::{Button, Headline, Kind, Line, fitting_after};
use crate::analysis::exchange::{Exchange, Step, words};
use crate::page::action::Action;
use crate::page::subject::action::FollowAction;

/// The most steps of one instant that the caption tells.
const SENTENCES_MAX: usize = 3;

/// Tells of the message that the visitor has clicked, until the next step.
pub(super) fn chosen_message(facts: &Facts<'_>) -> Option<Headline> {
    let (exchange, step) =
        latest_step(facts).filter(|_| facts.subject.tracker.is_just_chosen(facts.run.now()))?;
    Some(about_step(
        words::chosen_message(facts.run, exchange)?,
        exchange,
        step,
    ))
}

/// Tells the steps of this instant, and the rule that the first one follows.
pub(super) fn step(facts: &Facts<'_>) -> Option<Headline> {
    let now = facts.run.now();
    let (exchange, step) = latest_step(facts).filter(|(exchange, _)| now < exchange.end())?;
    let mut steps = exchange.steps_at(now);
    // Many answers of one kind must not crowd out an objection.
    if steps.len() > SENTENCES_MAX {
        let mut rules = BTreeSet::new();
        steps.retain(|step| rules.insert(exchange.rule_of(step)));
    }

    let rule = exchange.rule_of(steps[0]);
    let rule = rule.map(|(number, text)| format!("Rule {number}: {text}"));
    let wordings = (1..=SENTENCES_MAX)
        .rev()
        .map(|count| words::sentences(steps.iter().copied(), count));
    let sentences = Some(fitting_after("", wordings))
        .filter(|text| !text.is_empty())
        .unwrap_or_else(|| steps[0].sentence.to_string());
    let line = Line::new(rule.unwrap_or_default()).announced();
    Some(
        about_step(sentences, exchange, step)
            .line(line)
            .button(facts.page.task.clone()),
    )
}

/// Sums up an exchange that the visitor has chosen, and offers to watch it again.
pub(super) fn end(facts: &Facts<'_>) -> Option<Headline> {
    let (exchange, step) = latest_step(facts).filter(|_| facts.subject.tracker.is_chosen())?;
    let is_one_message = exchange.arrows.len() == 1 && exchange.has_beginning && exchange.has_end;
    let (lead, rest) = match words::chosen_message(facts.run, exchange) {
        Some(message) if is_one_message => (message, String::new()),
        Some(message) => (message, words::total(exchange)),
        None if exchange.has_end => (
            words::total(exchange),
            format!("The last step: {}", step.sentence),
        ),
        None => (words::total(exchange), String::new()),
    };
    let again = Button::new(
        "Watch it again",
        Action::Follow(FollowAction::ReplayExchange),
    );
    Some(about_step(lead, exchange, step).line(rest).button(again))
}

/// Returns the followed exchange and its latest step, once it has begun. An action of the visitor's since that step comes first.
fn latest_step<'a>(facts: &Facts<'a>) -> Option<(&'a Exchange, &'a Step)> {
    let exchange = facts.subject.tracker.exchange()?;
    let step = exchange.step_at(facts.run.now())?;
    // The task of a showcase is what its exchange shows.
    let action = facts
        .actions
        .last_of_visitor()
        .filter(|_| facts.showcase_progress.is_none());
    let is_overtaken = action.is_some_and(|given| given.moment.at >= step.at);
    (!is_overtaken).then_some((exchange, step))
}

fn about_step(lead: String, exchange: &Exchange, step: &Step) -> Headline {
    Headline::new(lead)
        .naming([exchange.acts[step.act].node])
        .kind(Kind::Other)
        .live()
}
