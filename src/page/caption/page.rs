//! Rules about the page itself: long work, the opening of a scenario, a paused run, and a stored one.

use super::facts::{Facts, Halt};
use super::parts::{Button, Headline, Kind, Line, LineStyle, Look, Pace};
use crate::base::english::capital;
use crate::display::caption;
use crate::page::action::Action;

pub(crate) const RECORDING_ENDS: &str = "The recording ends here; press Play to go on.";

/// Tells how far an opening or a seek has come.
pub(super) fn work(facts: &Facts<'_>) -> Option<Headline> {
    let work = facts.page.work.as_ref()?;
    let stop = Button::new(work.stop.0, work.stop.1.clone());
    let headline = if work.asks {
        Headline::plain(format!("This may take a while. {}", work.sentence))
            .button(Button::new("Go on", Action::GoOn))
            .look(Look::Strong)
            .other_button(stop)
    } else {
        Headline::plain(&work.sentence)
            .button(stop)
            .look(Look::Outlined)
    };
    Some(headline.line("").kind(Kind::Work).live())
}

pub(super) fn notice(facts: &Facts<'_>) -> Option<Headline> {
    Some(Headline::plain(facts.page.notice.as_ref()?).kind(Kind::Other))
}

/// Shows the title of the scenario, and the beginning of its text.
pub(super) fn opening(facts: &Facts<'_>) -> Option<Headline> {
    let opening = facts.page.opening.as_ref()?;
    let full_stop = if opening.title.ends_with(['?', '!', '.']) {
        ""
    } else {
        "."
    };
    let notes = opening.notes.iter().map(|note| capital(note) + ".");
    let task = facts.page.task.clone().filter(|_| !facts.page.is_playing);

    let headline = Headline::new(format!("{}{full_stop}", opening.title)).because(&opening.text);
    Some(
        headline
            .line("")
            .button(task)
            .notes(notes.collect())
            .kind(Kind::Other),
    )
}

/// Shows the verdict of an exercise's own judge.
pub(super) fn ruling(facts: &Facts<'_>) -> Option<Headline> {
    Some(Headline::new(facts.page.ruling?).kind(Kind::Attempt).live())
}

/// Tells of a message that the visitor has just sent or intercepted, or of the event at which a paused run stands.
pub(super) fn incident(facts: &Facts<'_>) -> Option<Headline> {
    if facts.page.has_just_chosen {
        return None;
    }
    let Facts {
        run,
        snapshot,
        actions,
        ..
    } = facts;
    let by_hand = caption::message_by_hand(run, snapshot, actions.set_up, actions.source);
    let sentence = if facts.page.is_playing {
        by_hand
    } else {
        by_hand.or_else(|| caption::incident(run, snapshot))
    };
    let pace = if facts.page.is_playing {
        Pace::Steady
    } else {
        Pace::Live
    };
    Some(
        Headline::plain(sentence?)
            .about(facts.book.as_ref().map(|book| book.news))
            .pace(pace),
    )
}

pub(super) fn empty_room(facts: &Facts<'_>) -> Option<Headline> {
    facts
        .snapshot
        .nodes
        .is_empty()
        .then(|| Headline::plain("Nobody is here."))
}

/// Offers a returning visitor the run of the last visit.
pub(super) fn welcome_back(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let link = Button::new(facts.page.stored_run?, Action::OpenKept);
    Some(Line::new("Welcome back.").style(LineStyle::WithLink(link)))
}

/// Says how to go on from the end of a recording, or from the start of a room that the visitor has changed.
pub(super) fn halt(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let sentence = match facts.page.halt? {
        Halt::RecordingEnds => RECORDING_ENDS,
        // Otherwise time would pass without a message, or the caption asks for something else.
        Halt::NotStarted if headline.kind == Kind::Room && facts.snapshot.summary.up > 1 => {
            "Press Start to let time run."
        }
        Halt::NotStarted => return None,
        Halt::Rewound => "Press Start to replay your commands, or press Start afresh.",
    };
    Some(Line::new(sentence))
}

/// Keeps remarks on the room away from a headline that is about something else.
pub(super) fn premise_only(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    premise(facts, headline).filter(|_| headline.kind != Kind::Room)
}

/// Says what the scenario is about. The line is empty once the visitor has changed the room.
pub(super) fn premise(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let premise = facts
        .page
        .premise
        .clone()
        .filter(|_| facts.page.path.is_none());
    Some(Line::new(premise.unwrap_or_default()).style(LineStyle::Optional))
}
