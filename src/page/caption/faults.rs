//! Rules for a fault or a repair in a room where everyone has heard the news. They say what it changes for the next book, offer such a
//! book, and afterwards offer the repair.

use super::facts::Facts;
use super::parts::{Button, Headline, Line, Pace, fitting_after};
use super::{buttons, causes, hidden_causes};
use crate::analysis::diagnosis::{Awaited, Barrier, Cause, Remedy, missing};
use crate::analysis::news::{Audience, News};
use crate::base::english::counted;
use crate::command::{Command, Scope};
use crate::draw::geometry::FULL_CARDS_MAX;
use crate::network::{LinkSetting, Loss};
use crate::page::action::Action;
use crate::page::room::action::RoomAction;
use crate::page::subject::forecast::{Fate, Forecast, Impact, have_all_running_heard};
use crate::simulation::{Simulation, Status};

/// Tells what the visitor's last command changes for the next book. It stays silent while a book still spreads, which shows the effect.
pub(super) fn forecast(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let command = free_play_command(facts, run.commands().len().checked_sub(1)?)?;
    let change = Impact::of(run, command).filter(|_| run.tells_favourites())?;
    if facts.snapshot.summary.up < 2
        || facts.actions.newcomer_count().is_some()
        || !has_news_arrived(run, facts.followed, &change)
    {
        return None;
    }

    let forecast = facts.prospects.forecast(run)?;
    let action = facts.action()?;
    let next_book = fitting_after(&action, next_book(facts, &forecast, &change, command));
    let label = format!("Try it: give {} a new book", facts.name(forecast.origin));
    let is_passing = matches!(forecast.fate, Fate::Blocked(_)) && run.detects_failures();
    let headline = Headline::new(action)
        .pace(if is_passing { Pace::Live } else { Pace::Steady })
        .result(next_book)
        .because(obstacle(facts, &forecast, &change))
        .button(Button::new(
            label,
            Action::Room(RoomAction::NewFavourite(forecast.origin)),
        ));
    Some(
        headline
            .about(facts.followed.map(|audience| audience.news))
            .naming([forecast.origin]),
    )
}

/// Returns what will stop the next book. Its remedy is offered only after a repair: a visitor who has just made a fault wants to try it.
fn obstacle(facts: &Facts<'_>, forecast: &Forecast, change: &Impact) -> Option<Line> {
    match &forecast.fate {
        Fate::Blocked(finding)
            if let Some(line) = causes::wall_before_dropped_peers(facts, finding) =>
        {
            Some(line)
        }
        Fate::Blocked(finding) => {
            let line = match finding.cause {
                Cause::TtlRanOut { ttl: Some(ttl), .. } => {
                    let hops = counted(ttl.into(), "hop");
                    Line::new(format!(
                        "The TTL ends it after {hops}, before it reaches {}.",
                        facts.names(&finding.nodes)
                    ))
                }
                _ => causes::of_finding(facts, None, finding),
            };
            let awaited = Awaited::NextBookOf(forecast.origin);
            let remedy =
                (*change == Impact::Repair).then(|| buttons::for_finding(facts, finding, &awaited));
            Some(line.button(remedy.flatten()))
        }
        Fate::Unknown if lacks_rounds(facts.run) => {
            let running = facts.run.ids_where(|member| member.status == Status::Up);
            let remedy = buttons::tried(
                facts,
                Remedy::StartGossip,
                &running,
                &Awaited::NextBookOf(forecast.origin),
            );
            Some(Line::new("Without rounds, no book leaves by itself.").button(remedy))
        }
        Fate::Unknown | Fate::Arrives { .. } => None,
    }
}

/// Returns the obstacle that is left if the visitor's last command is a repair that does not bring the room together again.
pub(super) fn failed_repair(facts: &Facts<'_>) -> Option<Line> {
    let run = facts.run;
    if !is_after_repair(facts) || !run.tells_favourites() {
        return None;
    }

    let Forecast {
        origin,
        fate: Fate::Blocked(finding),
    } = facts.prospects.forecast(run)?
    else {
        return None;
    };
    let book = format!("{}'s next book", facts.name(origin));
    Some(
        causes::with_beginning(
            facts,
            [
                format!("{book} still cannot reach everyone"),
                "Still blocked".to_owned(),
            ],
            &finding,
        )
        .button(buttons::for_finding(
            facts,
            &finding,
            &Awaited::NextBookOf(origin),
        )),
    )
}

/// Returns whether the last command is a repair that the visitor has made in free play.
pub(super) fn is_after_repair(facts: &Facts<'_>) -> bool {
    let last_index = facts.run.commands().len().checked_sub(1);
    let command = last_index.and_then(|index| free_play_command(facts, index));
    command.and_then(|command| Impact::of(facts.run, command)) == Some(Impact::Repair)
}

/// Reminds of the rules that are switched off, and of the faults that the visitor has left in effect while doing something else.
pub(super) fn reminder(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    if !facts.snapshot.schedules.is_empty() {
        return None;
    }
    let sentences = Vec::from_iter(
        hidden_causes::switched_off(facts)
            .into_iter()
            .chain(lasting_faults(facts)),
    );
    (!sentences.is_empty()).then(|| Line::default().also(sentences))
}

/// Returns a sentence for each fault that is left from before the last command: a split, frozen nodes, a loss.
pub(super) fn lasting_faults(facts: &Facts<'_>) -> Vec<String> {
    let run = facts.run;
    let last_index = run.commands().len().checked_sub(1);
    let Some(last) = last_index.and_then(|index| free_play_command(facts, index)) else {
        return Vec::new();
    };

    let mut sentences = Vec::new();
    if !facts.snapshot.sides.is_empty() && !matches!(last, Command::Partition(_)) {
        sentences
            .push("The room is still split, so each side spreads only what it has.".to_owned());
    }
    let frozen = run.ids_where(|member| member.status == Status::Frozen);
    if !frozen.is_empty() && !matches!(last, Command::Freeze(_)) {
        sentences.push(format!(
            "{} still frozen.",
            facts.names_with(&frozen, "is", "are")
        ));
    }
    let loss = facts
        .actions
        .mentionable()
        .iter()
        .rev()
        .find_map(|given| match given.command {
            Command::Links(LinkSetting::Loss(loss), Scope::Everywhere) => Some(loss),
            _ => None,
        });
    if let Some(loss) = loss.flatten().filter(|loss| *loss != Loss::NONE)
        && !matches!(last, Command::Links(..))
    {
        sentences.push(format!("The loss of messages is still {loss}."));
    }
    sentences
}

/// Returns the command with an index, if the visitor has given it in free play.
///
/// A showcase explains its commands itself, and under a schedule no forecast would last.
fn free_play_command<'a>(facts: &Facts<'a>, index: usize) -> Option<&'a Command> {
    let is_own = index >= facts.actions.first_mentioned && facts.actions.is_by_visitor(index);
    let is_free = facts.showcase_progress.is_none() && facts.snapshot.schedules.is_empty();
    (is_own && is_free).then(|| &facts.run.commands()[index].command)
}

/// Returns whether the followed book, or else all books, can no longer show the effect of the last command.
fn has_news_arrived(run: &Simulation, followed: Option<&Audience>, change: &Impact) -> bool {
    let (have_running, have_all, last_heard_at) = match followed {
        Some(audience) => (
            have_all_running_heard(run, audience),
            audience.is_complete(),
            audience.last_heard_at(),
        ),
        None => (
            missing(run).next().is_none(),
            run.coverage().converged_at().is_some(),
            run.coverage().progressed_at(),
        ),
    };
    // A node that catches up is the effect of a repair, and a frozen node that misses the book is the effect of its freeze.
    let was_earlier = run
        .commands()
        .last()
        .is_some_and(|given| last_heard_at < given.moment.at);
    // A visitor's own book that has met the fault on its way is the result that the visitor is waiting for.
    let is_first_book = followed.is_none_or(|audience| audience.news.version == 1);
    have_running && (was_earlier || have_all && is_first_book && *change != Impact::Repair)
}

/// Returns whether a new book would wait for a round that never comes. A larger room may have its rounds off to stay fast.
fn lacks_rounds(run: &Simulation) -> bool {
    run.choice().about().floods
        && run.settings().gossip().is_none()
        && run.members().len() <= FULL_CARDS_MAX
}

/// Returns what will become of the next book, in a longer and a shorter wording.
fn next_book(
    facts: &Facts<'_>,
    forecast: &Forecast,
    change: &Impact,
    command: &Command,
) -> [String; 2] {
    let run = facts.run;
    let running_count = run.ids_where(|member| member.status == Status::Up).len();
    let everyone = if running_count < run.members().len() {
        "every running node"
    } else {
        "everyone"
    };
    let is_repair = *change == Impact::Repair;

    // Of a link's settings, only a total loss puts up a wall. Any other wall is that of an earlier fault.
    let is_earlier = |cause: &Cause| {
        matches!(command, Command::Links(..))
            && !matches!(
                cause,
                Cause::Lost(_) | Cause::CutOff(Barrier::Loss(_)) | Cause::NoReply(Barrier::Loss(_))
            )
            && !lasting_faults(facts).is_empty()
    };

    let (long, short) = match forecast.fate {
        Fate::Blocked(ref finding) if is_repair || is_earlier(&finding.cause) => {
            ("still cannot reach everyone".to_owned(), "is still blocked")
        }
        Fate::Blocked(_) => ("cannot reach everyone".to_owned(), "is blocked"),
        Fate::Arrives { .. } if running_count < 2 => {
            ("has no running node to reach".to_owned(), "has no listener")
        }
        Fate::Arrives { detour: Some(node) } => (
            format!("can still go round by {}", facts.name(node)),
            "can go round",
        ),
        Fate::Arrives { detour: None } if is_repair => {
            (format!("can reach {everyone}"), "can get through")
        }
        Fate::Arrives { detour: None } => {
            (format!("can still reach {everyone}"), "can get through")
        }

        Fate::Unknown => ("can show what that changes".to_owned(), "will show more"),
    };
    [&*long, short].map(|fate| format!("{}'s next book {fate}.", facts.name(forecast.origin)))
}

/// Shows [`way_round`] as the second line.
pub(super) fn detour(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    way_round(facts, headline).map(Line::new)
}

/// Names the way by which a book has got round the fault that it was to try out.
pub(super) fn way_round(facts: &Facts<'_>, headline: &Headline) -> Option<String> {
    let audience = facts
        .followed
        .filter(|audience| headline.topic == Some(audience.news) && headline.has_result())?;
    let (_, change) = tried_fault(facts, audience)?;
    Some(format!(
        "The book went round by {}.",
        facts.name(change.detour(facts.run, audience)?)
    ))
}

/// Returns the fault that a book has just tried out, and what that fault changes.
///
/// That is so if the visitor's last two commands are the fault and the book, and all running nodes have heard the book.
fn tried_fault<'a>(facts: &Facts<'a>, audience: &Audience) -> Option<(&'a Command, Impact)> {
    let run = facts.run;
    let count = run.commands().len();
    let command = free_play_command(facts, count.checked_sub(2)?)?;
    News::changed_by(run, free_play_command(facts, count - 1)?)
        .filter(|given| *given == audience.news)?;
    have_all_running_heard(run, audience).then_some((command, Impact::of(run, command)?))
}

/// Offers to end the fault of the network that a book has tried out. For a node that is down, the diagnosis has the remedy.
pub(super) fn repair_after(facts: &Facts<'_>, audience: &Audience) -> Option<Button> {
    let (command, change) = tried_fault(facts, audience)?;
    let (label, opposite) = match (command, change) {
        (Command::Cut(_) | Command::Isolate(_) | Command::Partition(_), _) => {
            return Some(buttons::remedy(facts, Remedy::Remove(Barrier::Cut)));
        }
        (Command::Unlink(..), Impact::Severed(a, b)) if !facts.run.can_tell(a, b) => {
            return Some(buttons::remedy(facts, Remedy::Link(a, b)));
        }
        (Command::Hold(link), _) => ("Release what is held", Command::Release(link.clone())),
        (Command::Links(LinkSetting::Loss(_), scope), Impact::Conditions(_)) => (
            "Turn the loss off",
            Command::Links(LinkSetting::Loss(None), scope.clone()),
        ),
        _ => return None,
    };
    Some(Button::giving(label, [opposite]))
}
