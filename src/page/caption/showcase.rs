//! Rules for a protocol's own scenario: the protocol's idea, and what its task does.

use super::buttons;
use super::facts::Facts;
use super::parts::{Button, Headline, Line, LineStyle, fitting_after};
use crate::analysis::news::News;
use crate::analysis::standing::Standing;
use crate::base::english::counted;
use crate::command::{Command, Target};
use crate::page::action::Action;
use crate::page::subject::showcase::Progress;
use crate::page::toolbar::action::RunAction;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;

/// Tells who is connected or right about the others, under a membership protocol that was chosen, or in its scenario.
pub(super) fn members(facts: &Facts<'_>) -> Option<Headline> {
    let is_shown = facts
        .showcase_progress
        .and(facts.page.showcase)
        .is_some_and(Showcase::is_about_members);
    if !is_shown && !facts.subject.is_about_members(facts.run) {
        return None;
    }

    let Standing {
        headline, brief, ..
    } = Standing::of(facts.run);
    // A scenario is there to show the links to the dead, even if its task then has no space.
    let wordings = if is_shown {
        vec![headline.clone()]
    } else {
        vec![headline.clone(), brief]
    };
    let after_action = facts
        .action()
        .map(|action| (fitting_after(&action, wordings), action));
    let headline = match after_action.filter(|(state, _)| !is_shown || !state.is_empty()) {
        Some((state, action)) => Headline::new(action).progress(state),
        None => Headline::new(headline),
    };
    Some(
        headline
            .button(buttons::new_favourite(facts, None).filter(|_| !is_shown))
            .live(),
    )
}

/// Tells the protocol's idea, and offers the task.
///
/// In a lecture, a result has the cost of the book instead, if the task is going to lower that cost.
pub(super) fn idea(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let Progress::Watching(showcase) = facts.showcase_progress? else {
        return None;
    };

    let is_lectured_result = facts.page.lecture.is_some() && headline.has_result();
    let line = match cost_of_compared_book(facts.run, showcase).filter(|_| is_lectured_result) {
        Some(cost) => Line::new(cost),
        None => Line::new(showcase.idea()).style(LineStyle::Optional),
    };
    Some(line.button(facts.page.task.clone()))
}

/// Tells what the task does, and offers the next protocol once the replay is over. In a lecture, `lecture::result` tells the effect.
pub(super) fn effect(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let Progress::TaskDone(showcase) = facts.showcase_progress? else {
        return None;
    };

    let text = if facts.page.lecture.is_some() {
        String::new()
    } else {
        showcase.effect_of_task()
    };
    let is_over = facts.subject.tracker.is_over(facts.run.now());
    Some(Line::new(text).button(is_over.then(|| onward(facts, showcase))))
}

/// Returns the button to the next part of the lesson plan, or else to the next protocol.
pub(super) fn onward(facts: &Facts<'_>, showcase: Showcase) -> Button {
    let next = showcase.next();
    let next_protocol = || {
        Button::new(
            format!("Next: {}", next.guide.title),
            Action::Runs(RunAction::Scenario(Showcase::of(&next).index)),
        )
    };
    facts.page.next_part.clone().unwrap_or_else(next_protocol)
}

/// Returns how many messages the newest book has cost, in a showcase whose task switches the protocol and then sends another book.
///
/// The class can then compare the costs before and after the task.
pub(super) fn cost_of_compared_book(run: &Simulation, showcase: Showcase) -> Option<String> {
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
