//! Rules for the steps of the first minute, and their controls. `dare.rs` tells the second step.

use super::facts::Facts;
use super::parts::{Button, Caption, Headline, Kind, Line, LineStyle, Steps};
use super::{books, rounds};
use crate::analysis::news::{Audience, News};
use crate::base::english::{counted, grouped};
use crate::base::time::Span;
use crate::page::action::Action;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path::{Path, Step, first_running};
use crate::page::subject::viewpoint::Viewpoint;
use crate::page::toolbar::action::RunAction;
use crate::runs::scenario::SCENARIOS;

/// The time after which news that is still on its way is no longer waited for.
const PATIENCE: Span = Span::from_secs(25);

/// Sums up after the last step.
pub(super) fn ending(facts: &Facts<'_>) -> Option<Headline> {
    facts.path().filter(|path| path.step == Step::Crowd)?;
    let empty_room = SCENARIOS.iter().position(|it| it.slug == "empty-room");
    let headline = Headline::new("That is gossip: each tells a few, and a crowd finds out.")
        .button(Button::new("Back to five people", Step::Spread.action()))
        .other_button(empty_room.map(|index| {
            Button::new(
                "Build your own room",
                Action::Runs(RunAction::Scenario(index)),
            )
        }));
    Some(headline.without_line().kind(Kind::Attempt))
}

/// Tells the lesson of the grown room: many more people need only a few more hops.
pub(super) fn growth(facts: &Facts<'_>) -> Option<Headline> {
    let (path, audience) =
        book_in_grown_room(facts).filter(|(_, audience)| audience.is_complete())?;
    let (few, hops_of_few) = path.small_room?;
    let hops = books::longest_way(&audience);
    let times = audience.alive / few;
    let more = hops.saturating_sub(hops_of_few);
    if times < 2 || more == 0 {
        return None;
    }

    let over = if audience.alive.is_multiple_of(few) {
        ""
    } else {
        "Over "
    };
    let headline = Headline::new(format!(
        "{over}{times} times the people, and only {}.",
        counted(more.into(), "more hop")
    ))
    .progress(count(&audience))
    .result("Everyone has heard.")
    .line(
        Line::new(format!(
            "It took {hops} hops. Among {few} people, {hops_of_few} were enough."
        ))
        .announced(),
    )
    .naming([audience.news.origin]);
    Some(as_attempt(facts, path, &audience, headline))
}

/// Counts who has heard in the grown room.
pub(super) fn growing(facts: &Facts<'_>) -> Option<Headline> {
    let (path, audience) =
        book_in_grown_room(facts).filter(|(_, audience)| !audience.is_complete())?;
    let people = grouped(audience.alive as u64);
    let headline = Headline::new(format!(
        "Now there are {people} people, each with only a few peers."
    ))
    .progress(count(&audience))
    // The people of the small room may have the same title from the first step.
    .line(
        Line::new(format!(
            "{} tells {} anew.",
            facts.name(audience.news.origin),
            audience.title
        ))
        .also([&path.preparation]),
    )
    .naming([audience.news.origin]);
    Some(as_attempt(facts, path, &audience, headline))
}

/// Tells how the visitor's favourite spreads.
pub(super) fn spreading(facts: &Facts<'_>) -> Option<Headline> {
    let (path, audience) = own_book(facts)?;
    Some(as_attempt(
        facts,
        path,
        &audience,
        books::spread(facts, &audience),
    ))
}

/// Greets the visitor, while the field beside it asks for a title.
pub(super) fn invitation(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    facts
        .path()
        .filter(|path| path.step == Step::Spread && path.news(run).is_none())?;
    if facts.actions.last().is_some() || facts.subject.is_about_book() {
        return None;
    }

    // The picture begins with one book.
    let followed = facts.followed.map(|audience| audience.news.origin);
    let owner = followed
        .or(run.members().ids().first().copied())
        .filter(|_| !facts.is_about_everything());
    let headline = Headline::new("Nobody is in charge. Everyone finds out.").button(tell(facts));
    Some(
        headline
            .about(owner.and_then(|owner| News::newest(run, owner)))
            .kind(Kind::Attempt),
    )
}

/// Returns what somebody else needs beside the run to get the same headline.
pub(crate) fn viewpoint_for_others(facts: &Facts<'_>) -> Viewpoint {
    let mut viewpoint = Viewpoint::of(facts.subject, facts.actions)
        .for_others(facts.actions.first_mentioned, facts.dare);
    viewpoint.is_greeted = invitation(facts).is_some();
    viewpoint
}

/// Says what was done to get the room ready for the step, until there is a reason to tell.
pub(super) fn preparation(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let path = facts.path().filter(|path| !path.preparation.is_empty())?;
    let is_due = headline.kind == Kind::Attempt && headline.reason().is_none();
    is_due.then(|| Line::new(&path.preparation))
}

/// Says what the page is, during the first step.
pub(super) fn introduction(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    facts
        .path()
        .filter(|path| path.step == Step::Spread && headline.topic.is_some())?;
    let text = "Computers tell their neighbours their favourite books: a gossip protocol. Each card shows what one believes.";
    Some(Line::new(text).style(LineStyle::Introduction("gossip protocol")))
}

/// Explains the rounds below a step's headline.
pub(super) fn rounds(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    facts.path().filter(|_| headline.kind == Kind::Attempt)?;
    rounds::go_on(facts, headline).or_else(|| rounds::come_first(facts, headline))
}

/// Returns the button that leads on in the four steps, while the headline is about the room and not about a step.
pub(super) fn onward(facts: &Facts<'_>, headline: &Headline) -> Option<Button> {
    let run = facts.run;
    let path = facts.path().filter(|_| headline.kind == Kind::Room)?;
    let has_book = match path.step {
        Step::Block => {
            path.since <= run.commands().len() && path.dare.is_some_and(|dare| dare.fits(run))
        }
        _ => path.news(run).is_some(),
    };

    match path.step {
        // The visitor has turned to another subject.
        _ if has_book => Some(next(path.step.next())),
        Step::Spread => Some(tell(facts)),
        // The visitor has undone the step, or gone back in time.
        step if run.commands().len() < path.since => Some(next(step)),
        _ => fresh_start(facts, true),
    }
}

/// Returns the controls beside a caption, while the first minute is in sight.
pub(super) fn steps(facts: &Facts<'_>, caption: &Caption) -> Option<Steps> {
    facts.page.path?;
    let current = facts.path().map(|path| path.step);
    let asks_for_title = caption.button == Some(tell(facts));
    let request = if caption.kind == Kind::Attempt {
        format!("Give {} your favourite book.", first_name(facts))
    } else {
        "Your favourite book".to_owned()
    };

    let has_way_on =
        |step: &Step| *step == Step::Crowd || caption.button == Some(next(step.next()));
    Some(Steps {
        current,
        request: asks_for_title.then_some(request),
        skip_to: current
            .filter(|step| !asks_for_title && !has_way_on(step))
            .map(Step::next),
    })
}

pub(super) fn next(step: Step) -> Button {
    Button::new(
        format!("Next: {}", step.label().to_lowercase()),
        step.action(),
    )
}

pub(super) fn again(label: &str) -> Button {
    Button::new(label, Action::Path(PathAction::Again))
}

/// Offers to repair the room and begin the step again, if the step `has_failed` or its book is long overdue.
pub(super) fn fresh_start(facts: &Facts<'_>, has_failed: bool) -> Option<Button> {
    const LABEL: &str = "Repair the room, and try again";
    let run = facts.run;
    let is_overdue = run
        .commands()
        .last()
        .is_some_and(|given| run.now().since(given.moment.at) > PATIENCE);
    Some(
        match facts.path().filter(|_| has_failed || is_overdue)?.step {
            Step::Block => Button::new(LABEL, Step::Block.action()),
            _ => again(LABEL),
        },
    )
}

/// Returns the button that sends the title in the field.
fn tell(facts: &Facts<'_>) -> Button {
    Button::new(
        format!("Tell {}", first_name(facts)),
        Action::Path(PathAction::Tell(String::new())),
    )
}

/// Returns the name of the node that gets the visitor's favourite.
fn first_name(facts: &Facts<'_>) -> String {
    let node = first_running(facts.run).or(facts.run.members().ids().first().copied());
    node.map_or("someone".to_owned(), |id| facts.name(id))
}

/// Returns the step and the audience of the visitor's book, unless the visitor now follows another book.
fn own_book<'a>(facts: &Facts<'a>) -> Option<(&'a Path, Audience)> {
    let followed = facts.followed.map(|audience| audience.news.origin);
    let path = facts
        .path()
        .filter(|path| path.step != Step::Block && !path.is_left_for(followed, facts.run))?;
    Some((path, Audience::of(facts.run, path.news(facts.run)?)?))
}

/// Returns [`own_book`] in the step *Grow it*, unless the visitor has given another command or the book has stopped.
fn book_in_grown_room<'a>(facts: &Facts<'a>) -> Option<(&'a Path, Audience)> {
    let (path, audience) = own_book(facts)?;
    let is_undisturbed =
        facts.run.commands().len() == path.since + 1 && facts.stop(&audience).is_none();
    (path.step == Step::Grow && is_undisturbed).then_some((path, audience))
}

fn count(audience: &Audience) -> String {
    format!("{} heard.", books::count(audience, "has", "have"))
}

/// Marks a headline as a step's, and offers the next step once all who run have heard.
fn as_attempt(facts: &Facts<'_>, path: &Path, audience: &Audience, headline: Headline) -> Headline {
    let has_reached_all = facts.stop(audience).map_or(audience.is_complete(), |stop| {
        stop.has_reached_all_running()
    });
    let button = if has_reached_all && audience.heard > 1 {
        Some(next(path.step.next()))
    } else {
        fresh_start(facts, headline.has_result())
    };
    // The way on comes before the remedy for a frozen or dead node.
    let reason = headline.reason().map(|reason| {
        reason.button(
            button
                .clone()
                .filter(|_| has_reached_all)
                .or(headline.remedy()),
        )
    });
    headline
        .because(reason)
        .about(audience.news)
        .button(button)
        .kind(Kind::Attempt)
}
