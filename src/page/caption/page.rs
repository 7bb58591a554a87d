//! Rules about the page itself: long work, the opening of a scenario, a paused run, and a stored one.

use super::facts::{Facts, Halt, Notice};
use super::parts::{Button, Headline, Kind, Line, LineStyle, Look};
use crate::analysis::caption;
use crate::base::english::capital;
use crate::command::Command;
use crate::page::action::Action;
use crate::page::toolbar::action::RunAction;
use crate::protocol::Verdict;
use crate::simulation::journal::EventKind;

pub(crate) const RECORDING_ENDS: &str = "The recording ends here; press Play to go on.";

/// Tells how far the page has come with loading a file or a link, or with going to another time.
pub(super) fn work(facts: &Facts<'_>) -> Option<Headline> {
    let work = facts.page.work.as_ref()?;
    let (label, action) = &work.stop;
    let stop = Button::new(*label, action.clone());
    let headline = if work.asks {
        Headline::plain(format!("This may take a while. {}", work.sentence))
            .button(Button::new("Go on", Action::Runs(RunAction::GoOn)))
            .look(Look::Strong)
            .other_button(stop)
    } else {
        Headline::plain(&work.sentence)
            .button(stop)
            .look(Look::Outlined)
    };
    Some(headline.without_line().kind(Kind::Work).live())
}

/// Shows why something was refused.
pub(super) fn refusal(facts: &Facts<'_>) -> Option<Headline> {
    match facts.page.notice.as_ref()? {
        Notice::Refusal(sentence) => Some(Headline::plain(sentence).kind(Kind::Other)),
        Notice::Event(_) => None,
    }
}

/// Shows the log's sentence about the event to which the visitor has stepped.
pub(super) fn event(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    match facts.page.notice.as_ref()? {
        Notice::Event(sentence) => Some(Line::new(sentence)),
        Notice::Refusal(_) => None,
    }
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
    let notes = notes.filter(|note| !opening.text.contains(note));
    let task = facts.page.task.clone().filter(|_| !facts.page.is_playing);

    let headline = Headline::new(format!("{}{full_stop}", opening.title))
        .line(Line::new(&opening.text).announced());
    Some(
        headline
            .button(task)
            .notes(notes.collect())
            .kind(Kind::Other),
    )
}

/// Shows the verdict of an exercise's own judge.
pub(super) fn ruling(facts: &Facts<'_>) -> Option<Headline> {
    Some(Headline::new(facts.page.ruling?).kind(Kind::Attempt).live())
}

/// Tells what has become of a message that the visitor has just sent or intercepted, or what a schedule has just done.
pub(super) fn incident(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let Facts {
        run,
        snapshot,
        actions,
        ..
    } = facts;
    let by_hand = caption::message_by_hand(run, snapshot, actions.first_mentioned, &|index| {
        actions.source(index)
    });
    let scheduled = || caption::scheduled_action(run, snapshot).filter(|_| !facts.page.is_playing);
    Line::if_fitting(by_hand.or_else(scheduled)?).map(Line::announced)
}

/// Tells in brief that a handwritten message was believed, if there is no space for the whole event.
pub(super) fn believed_message(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let given = facts
        .actions
        .last()
        .filter(|given| matches!(given.command, Command::Send { .. }))?;
    let entries = facts.run.journal().latest_first().map(|(_, entry)| entry);
    let mut of_now = entries.take_while(|entry| entry.at == given.moment.at);
    let believer = of_now.find_map(|entry| match &entry.what {
        EventKind::Heard {
            transit,
            verdict: Verdict::New { .. },
            ..
        } if transit.from.is_none() => Some(entry.node),
        _ => None,
    })?;
    Some(
        Line::new(format!(
            "It was news to {}, who now treats it like any other book.",
            facts.name(believer)
        ))
        .announced(),
    )
}

/// Tells somebody who has come by a shared link what the page is.
pub(super) fn shared_room(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let text = "Someone has shared this simulation of a gossip protocol: each card is one computer. Press Play to go on.";
    (facts.page.halt == Some(Halt::FirstSight) && !headline.has_reason())
        .then(|| Line::new(text).style(LineStyle::Introduction("gossip protocol")))
}

/// Returns the same in brief, as a note, if the second line has to tell why somebody is left out.
pub(super) fn shared_trouble(facts: &Facts<'_>, headline: &Headline) -> Option<String> {
    (facts.page.halt == Some(Halt::FirstSight) && headline.has_reason())
        .then(|| "Someone has shared this simulation of a gossip protocol.".to_owned())
}

/// Offers a returning visitor the run of the last visit.
pub(super) fn welcome_back(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let link = Button::new(facts.page.stored_run?, Action::Runs(RunAction::OpenKept));
    Some(Line::new("Welcome back.").style(LineStyle::WithLink(link)))
}

/// Says how to go on from the end of a recording, or from the start of a room that the visitor has changed.
pub(super) fn halt(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let sentence = match facts.page.halt? {
        Halt::RecordingEnds | Halt::FirstSight => RECORDING_ENDS,
        Halt::Rewound => "Press Start to replay your commands, or press Start afresh.",
        Halt::NotStarted => return None,
    };
    Some(Line::new(sentence).announced())
}

/// Asks to start a run that has not begun, if it has enough nodes for a message.
pub(super) fn not_started(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let can_start = matches!(facts.page.halt?, Halt::NotStarted) && facts.snapshot.summary.up > 1;
    (can_start && headline.kind == Kind::Room)
        .then(|| Line::new("Press Start to let time run.").announced())
}

/// Shows the premise below a headline that is not about the room. That keeps all later rules from remarking on the room.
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
