//! Rules for a protocol's scenario within a lesson plan, which a lecturer steps through with a clicker.

use super::facts::Facts;
use super::parts::{Headline, Kind, Line};
use super::{books, causes, showcase};
use crate::analysis::standing::Standing;
use crate::base::english::whole;
use crate::base::text::joined;
use crate::page::subject::showcase::Progress;
use crate::protocol::guide::Entry;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;

/// Says what the task was, because the class has seen no button being pressed. Its effect waits, so that the lecturer can ask first.
pub(super) fn task_done(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let beginning = facts.page.lecture?;
    let label = facts.subject.done_task?;
    let is_at_task = !facts.page.is_playing && run.commands().last()?.moment.at == run.now();
    let protocol = facts.page.showcase.filter(|_| is_at_task)?.entry();

    let headline = Headline::new(format!("You tried this: {label}."));
    Some(
        headline
            .line(changed_rules(protocol, beginning, run))
            .kind(Kind::Attempt),
    )
}

/// Tells the effect of the task, with the state of the room, once the replay is over.
pub(super) fn result(facts: &Facts<'_>) -> Option<Headline> {
    let Progress::TaskDone(showcase) = facts
        .showcase_progress
        .filter(|_| facts.page.lecture.is_some())?
    else {
        return None;
    };
    if !facts.subject.tracker.is_over(facts.run.now()) {
        return None;
    }

    let headline = Headline::new(showcase.effect_of_task())
        .result("")
        .line(state(facts, showcase).announced())
        .button(showcase::onward(facts, showcase));
    Some(
        headline
            .about(facts.book.as_ref().map(|book| book.news))
            .kind(Kind::Attempt)
            .live(),
    )
}

/// Returns how the room stands: its answers, its members, or its book with what that has cost.
fn state(facts: &Facts<'_>, showcase: Showcase) -> Line {
    let book = match (&facts.question, &facts.book) {
        (Some(question), _) => return Line::new(question.caption.to_string()),
        _ if showcase.is_about_members() => return Line::new(Standing::of(facts.run).headline),
        (None, None) => return Line::new(books::coverage(facts)),
        (None, Some(book)) => book,
    };

    let count = format!(
        "{} heard of {}.",
        books::count(book, "has", "have"),
        book.title
    );
    let stop = facts.stop(book);
    let cause = stop.map(|stop| whole(&causes::wording(facts).brief(&stop.diagnosis.findings[0])));
    Line::new(count)
        .also(showcase::cost_of_compared_book(facts.run, showcase))
        .also(cause)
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
