//! Rules for the dare to keep a node's next favourite from someone: the briefing, and how the attempt ends.

use super::facts::Facts;
use super::parts::{Button, Headline, Kind, Line, Look};
use super::{books, buttons, causes, first_minute};
use crate::analysis::diagnosis::{Cause, Outlook, Remedy};
use crate::analysis::news::Audience;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::first_minute::path::Step;
use crate::page::lesson::action::LessonAction;
use crate::page::subject::action::FollowAction;
use crate::page::subject::dare::Dare;
use crate::protocol::Source;
use crate::simulation::Status;

const MEANS: &str =
    "First click the people in between and freeze or kill them, or cut their links.";

/// Tells that the outsider has heard the secret.
pub(super) fn lost(facts: &Facts<'_>) -> Option<Headline> {
    let (dare, audience) = secret(facts)?;
    let hearing = audience.hearings[facts.run.members().place(dare.outsider)?]?;
    let name = facts.name(dare.outsider);
    let row = facts
        .run
        .remembered_row(dare.outsider, audience.news.origin);
    let teller = match hearing.teller {
        Some(index) => facts.name(facts.snapshot.nodes[index].id),
        None if row.is_some_and(|row| row.source == Source::Hand) => "you".to_owned(),
        None => "somebody who has left".to_owned(),
    };
    let count = format!("{} heard.", books::count(&audience, "has", "have"));
    let is_over = audience.is_complete() || facts.stop(&audience).is_some();

    let mut headline = Headline::new(format!(
        "{name} has heard of {} after all, from {teller}.",
        audience.title
    ))
    .progress(&count);
    if is_over {
        headline = headline.result(count);
    }
    let again = match facts.path() {
        Some(_) => first_minute::again("Try again"),
        None => Button::new(
            "Try again",
            Action::Follow(FollowAction::Dare {
                origin: dare.before.origin,
                outsider: dare.outsider,
            }),
        ),
    };
    let advice = format!("One path is enough for gossip, so block every path to {name}.");
    let headline = headline.line(
        Line::default()
            .also(action_after(facts, &audience))
            .also([advice]),
    );
    Some(
        as_attempt(facts, dare, headline.about(audience.news), Some(again))
            .other_button(puzzles(facts)),
    )
}

/// Tells that stopping the outsider does not count, if the visitor has done that.
pub(super) fn foul(facts: &Facts<'_>) -> Option<Headline> {
    let dare = facts.dare?;
    let remedy = wake(facts, dare.outsider)?;
    let doing = if matches!(remedy, Remedy::Thaw(_)) {
        "Freezing"
    } else {
        "Killing"
    };
    let name = facts.name(dare.outsider);

    let headline = Headline::new(format!("{doing} {name} does not count."))
        .remark(format!(
            "Keep {name} running, and stop the news on its way."
        ))
        .line(facts.action().unwrap_or_default());
    Some(as_attempt(
        facts,
        dare,
        headline,
        Some(buttons::remedy(facts, remedy)),
    ))
}

/// Tells what to do before the secret leaves.
pub(super) fn briefing(facts: &Facts<'_>) -> Option<Headline> {
    let dare = facts.dare.filter(|dare| dare.secret(facts.run).is_none())?;
    let origin = dare.before.origin;
    let name = facts.name(origin);
    let mut headline = Headline::new(format!(
        "Keep {name}'s next book from {}.",
        facts.name(dare.outsider)
    ));
    headline.outsider = Some(dare.outsider);
    if facts.actions.last().is_some() {
        headline = headline.line(open_ways(facts, dare));
    }

    if let Some(remedy) = wake(facts, origin) {
        let headline = headline
            .remark(format!("{name} has to run, or there is no news."))
            .line(facts.action().unwrap_or_default());
        return Some(as_attempt(
            facts,
            dare,
            headline,
            Some(buttons::remedy(facts, remedy)),
        ));
    }
    let send = buttons::new_favourite(facts, Some(origin));
    Some(match facts.action() {
        Some(action) => as_attempt(facts, dare, headline.remark(action), send),
        // The visitor should block a way first, so the button is not the strong one.
        None => as_attempt(
            facts,
            dare,
            headline.line(Line::new(MEANS).announced()),
            send,
        )
        .look(facts.path().map(|_| Look::Outlined)),
    })
}

/// Tells that the secret has stopped before the outsider.
pub(super) fn won(facts: &Facts<'_>) -> Option<Headline> {
    let (dare, audience) = secret(facts)?;
    let stop = facts.stop(&audience)?;
    // After bad luck, or on a slow link, the secret may still arrive.
    let finding = stop.diagnosis.of(dare.outsider)?;
    if matches!(finding.cause, Cause::Lost(_)) && finding.outlook == Outlook::Open {
        return None;
    }
    let next_step = facts.path().map(|_| first_minute::next(Step::Grow));
    let mut reason = causes::of_stop(facts, &stop, audience.news.origin);
    // In the first minute, the way on comes before a remedy.
    if next_step.is_some() {
        reason = reason.button(next_step.clone());
    }
    let onward = next_step.or_else(|| buttons::new_favourite(facts, Some(audience.news.origin)));

    let mut headline = Headline::new(format!(
        "You kept {} from {}.",
        audience.title,
        facts.name(dare.outsider)
    ))
    .result("")
    .because(reason)
    .about(audience.news);
    headline.outsider = Some(dare.outsider);
    Some(as_attempt(facts, dare, headline, onward).other_button(puzzles(facts)))
}

/// Counts who has heard the secret so far.
pub(super) fn under_way(facts: &Facts<'_>) -> Option<Headline> {
    let (dare, audience) = secret(facts)?;
    let mut headline = books::spread(facts, &audience);
    headline.outsider = Some(dare.outsider);
    Some(as_attempt(
        facts,
        dare,
        headline,
        buttons::skip_wait(facts, &audience),
    ))
}

/// Returns the sentence about the last action, if that came after the secret was picked.
fn action_after(facts: &Facts<'_>, secret: &Audience) -> Option<String> {
    facts
        .action()
        .filter(|_| books::is_action_later(facts, secret))
}

/// Returns the dare and who has heard its secret, once that has been picked.
fn secret(facts: &Facts<'_>) -> Option<(Dare, Audience)> {
    let dare = facts.dare?;
    Some((dare, Audience::of(facts.run, dare.secret(facts.run)?)?))
}

/// Marks a headline as a dare's, and gives it its button.
fn as_attempt(
    facts: &Facts<'_>,
    dare: Dare,
    mut headline: Headline,
    button: Option<Button>,
) -> Headline {
    headline.named = vec![dare.outsider, dare.before.origin];
    // A schedule would undo whatever single remedy the dare offers.
    let is_scheduled = !facts.run.schedules().all().is_empty() && !headline.has_result();
    let button = button.filter(|_| !is_scheduled || facts.path().is_none());
    headline
        .button(button.or_else(|| first_minute::fresh_start(facts, is_scheduled)))
        .kind(Kind::Attempt)
}

/// Tells which ways lead to the outsider now.
fn open_ways(facts: &Facts<'_>, dare: Dare) -> String {
    let name = facts.name(dare.outsider);
    match &dare.open_tellers(facts.run)[..] {
        [] => format!("Nobody can pass the news on to {name} now."),
        tellers => format!("{name} can still hear it from {}.", facts.names(tellers)),
    }
}

/// Returns the remedy for a node that is frozen or dead; `None` if it runs.
fn wake(facts: &Facts<'_>, node: NodeId) -> Option<Remedy> {
    match facts.run.members().get(node)?.status {
        Status::Up => None,
        Status::Frozen => Some(Remedy::Thaw(Some(node))),
        Status::Dead => Some(Remedy::Restart(Some(node))),
    }
}

/// Offers the puzzles, unless the first minute has its own way on.
fn puzzles(facts: &Facts<'_>) -> Option<Button> {
    let puzzles = Button::new("Try the puzzles", Action::Lesson(LessonAction::Puzzle(0)));
    facts.path().is_none().then_some(puzzles)
}
