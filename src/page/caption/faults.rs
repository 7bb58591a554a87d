//! Rules for a fault or a repair in a room whose news has arrived: what changes from now on, a new book that tries it out, and after
//! that book the repair.

use super::facts::Facts;
use super::parts::{Button, Headline, Line};
use super::{buttons, causes, hidden_rules};
use crate::analysis::diagnosis::{Barrier, Cause, Remedy, missing};
use crate::base::english::counted;
use crate::command::{Command, Scope};
use crate::display::geometry::FULL_CARDS_MAX;
use crate::display::news::{Audience, News};
use crate::message::NodeId;
use crate::network::{LinkSetting, Loss};
use crate::page::action::{Action, RoomAction};
use crate::page::room::forecast::{Change, Fate, Forecast, have_all_running_heard};
use crate::simulation::{Simulation, Status};

/// Tells what the visitor's last command changes for the next book, unless news on its way is showing that.
pub(super) fn forecast(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let command = own_command(facts, run.commands().len().checked_sub(1)?)?;
    let change = Change::of(run, command).filter(|_| run.tells_favourites())?;
    if facts.snapshot.summary.up < 2
        || facts.actions.newcomer_count().is_some()
        || !has_news_arrived(run, facts.followed, &change)
    {
        return None;
    }

    let forecast = facts.prospects.forecast(run)?;
    let remedy = match forecast.fate {
        Fate::Blocked(_, remedy) if change == Change::Repair => remedy,
        Fate::Unknown if lacks_rounds(run) => Some(Remedy::StartGossip),
        _ => None,
    };
    let label = format!("Try it: give {} a new book", facts.name(forecast.origin));
    let headline = Headline::new(facts.action()?)
        .result(effect(facts, command, &change))
        .because(next_book(facts, &forecast, &change))
        .remedy(remedy.map(|remedy| buttons::remedy(facts, remedy)))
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

/// Returns the sentence and the remedy if the visitor's last command is a repair that does not bring the room together again.
pub(super) fn failed_repair(facts: &Facts<'_>) -> Option<(String, Option<Button>)> {
    let run = facts.run;
    let command = own_command(facts, run.commands().len().checked_sub(1)?)?;
    let change = Change::of(run, command)
        .filter(|change| *change == Change::Repair && run.tells_favourites())?;

    let forecast = facts.prospects.forecast(run)?;
    let Fate::Blocked(_, remedy) = forecast.fate else {
        return None;
    };
    let sentence = format!(
        "{} {}",
        facts.action()?,
        next_book(facts, &forecast, &change)
    );
    Some((
        sentence,
        remedy.map(|remedy| buttons::remedy(facts, remedy)),
    ))
}

/// Reminds of the rules that are switched off, and of the faults that the visitor has left in effect while doing something else.
pub(super) fn standing(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    if headline.has_remedy() || !facts.snapshot.schedules.is_empty() {
        return None;
    }
    let sentences = Vec::from_iter(
        hidden_rules::switched_off(facts)
            .into_iter()
            .chain(standing_faults(facts)),
    );
    (!sentences.is_empty()).then(|| Line::new(sentences.join(" ")))
}

fn standing_faults(facts: &Facts<'_>) -> Vec<String> {
    let run = facts.run;
    let last_index = run.commands().len().checked_sub(1);
    let Some(last) = last_index.and_then(|index| own_command(facts, index)) else {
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
        .told()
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

/// Returns the command with an index, if the visitor has given it freely. A protocol's task has its own words, and a schedule may
/// undo anything.
fn own_command<'a>(facts: &Facts<'a>, index: usize) -> Option<&'a Command> {
    let is_own = index >= facts.actions.told_from && facts.actions.is_by_visitor(index);
    let is_free = facts.progress.is_none() && facts.snapshot.schedules.is_empty();
    (is_own && is_free).then(|| &facts.run.commands()[index].command)
}

/// Returns whether the followed book, or else all books, can no longer show the effect of the last command.
fn has_news_arrived(run: &Simulation, followed: Option<&Audience>, change: &Change) -> bool {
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
    have_running && (was_earlier || have_all && is_first_book && *change != Change::Repair)
}

/// Returns the sentence about what a command does to messages; empty if the command says it all.
fn effect(facts: &Facts<'_>, command: &Command, change: &Change) -> String {
    match (command, change) {
        (Command::Kill(_), Change::Without(dead)) if is_unnoticed(facts.run, dead) => {
            format!(
                "Messages to {} are lost, and no sender notices.",
                facts.names(dead)
            )
        }
        (Command::Freeze(_), Change::Without(frozen)) => {
            format!("Messages to {} wait until the thaw.", facts.names(frozen))
        }
        (Command::Partition(_), _) => "No message gets from one side to another.".to_owned(),
        (Command::Links(LinkSetting::Loss(_), _), Change::Conditions(_))
            if facts.run.choice().about().floods && facts.run.settings().gossip().is_some() =>
        {
            "A lost book has to come by another way, or in another round.".to_owned()
        }
        (Command::Set(_), _) => format!("That {}.", command.meaning()),
        _ => String::new(),
    }
}

/// Returns whether running nodes still have a dead one as a peer, and their protocols have no means to find out.
fn is_unnoticed(run: &Simulation, dead: &[NodeId]) -> bool {
    let news = run.choice().about();
    let mut running = run
        .members()
        .iter()
        .filter(|(_, member)| member.status == Status::Up);
    let is_unaware = running.any(|(id, member)| {
        member.node.membership().is_idle(run.choice())
            && dead.iter().any(|node| run.can_tell(id, *node))
    });
    is_unaware && !news.is_custom && !news.is_connected
}

/// Returns whether a new book would wait for a round that never comes. A larger room may have its rounds off to stay fast.
fn lacks_rounds(run: &Simulation) -> bool {
    run.choice().about().floods
        && run.settings().gossip().is_none()
        && run.members().len() <= FULL_CARDS_MAX
}

/// Returns the sentence about the next book.
fn next_book(facts: &Facts<'_>, forecast: &Forecast, change: &Change) -> String {
    let run = facts.run;
    let book = format!("{}'s next book", facts.name(forecast.origin));
    let is_anyone_down = run
        .members()
        .values()
        .any(|member| member.status != Status::Up);
    let everyone = if is_anyone_down {
        "every running node"
    } else {
        "everyone"
    };

    match &forecast.fate {
        Fate::Blocked(finding, _)
            if let Cause::TtlRanOut { ttl: Some(ttl), .. } = finding.cause =>
        {
            format!(
                "{book} cannot reach {}: the TTL ends it after {}.",
                facts.names(&finding.nodes),
                counted(ttl.into(), "hop")
            )
        }
        Fate::Blocked(finding, _) => {
            let cause = causes::clause(facts, finding);
            let cannot = if *change == Change::Repair {
                "still cannot"
            } else {
                "cannot"
            };
            format!("{book} {cannot} reach everyone: {cause}.")
        }
        Fate::Arrives { .. } if run.ids_where(|member| member.status == Status::Up).len() < 2 => {
            format!("No running node is left to hear {book}.")
        }
        Fate::Arrives { detour: Some(node) } => {
            format!("{book} can still go round by {}.", facts.name(*node))
        }
        Fate::Arrives { detour: None } if *change == Change::Repair => {
            format!("{book} can reach {everyone}.")
        }
        Fate::Arrives { detour: None } => format!("{book} can still reach {everyone}."),
        Fate::Unknown if lacks_rounds(run) => {
            "Without rounds, no book leaves by itself.".to_owned()
        }
        Fate::Unknown => "Only a new book can show what that changes.".to_owned(),
    }
}

/// Names the way by which a book has got round the fault that it was to try out.
pub(super) fn detour(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let audience = facts
        .followed
        .filter(|audience| headline.topic == Some(audience.news) && headline.has_result())?;
    let (_, change) = tried_fault(facts, audience)?;
    Some(Line::new(format!(
        "It went round by {}.",
        facts.name(change.detour(facts.run, audience)?)
    )))
}

/// Returns the command before the one that has given a book, if that book is the visitor's last action and all who run have heard it.
fn tried_fault<'a>(facts: &Facts<'a>, audience: &Audience) -> Option<(&'a Command, Change)> {
    let run = facts.run;
    let count = run.commands().len();
    let command = own_command(facts, count.checked_sub(2)?)?;
    News::changed_by(run, own_command(facts, count - 1)?)
        .filter(|given| *given == audience.news)?;
    have_all_running_heard(run, audience).then_some((command, Change::of(run, command)?))
}

/// Offers to end the fault of the network that a book has tried out. For a node that is down, the diagnosis has the remedy.
pub(super) fn repair_after(facts: &Facts<'_>, audience: &Audience) -> Option<Button> {
    let (command, change) = tried_fault(facts, audience)?;
    let (label, opposite) = match (command, change) {
        (Command::Cut(_) | Command::Isolate(_) | Command::Partition(_), _) => {
            return Some(buttons::remedy(facts, Remedy::Remove(Barrier::Cut)));
        }
        (Command::Unlink(..), Change::Severed(a, b)) if !facts.run.can_tell(a, b) => {
            return Some(buttons::remedy(facts, Remedy::Link(a, b)));
        }
        (Command::Hold(link), _) => ("Release what is held", Command::Release(link.clone())),
        (Command::Links(LinkSetting::Loss(_), scope), Change::Conditions(_)) => (
            "Turn the loss off",
            Command::Links(LinkSetting::Loss(None), scope.clone()),
        ),
        _ => return None,
    };
    Some(Button::giving(label, opposite.to_string()))
}
