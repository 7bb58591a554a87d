//! The story of a fault or a repair in a room whose news has arrived: what changes from now on, a new book that tries it out, and after
//! that book the repair.

use super::showcase::Progress;
use super::{Offer, Situation, Story, left_out};
use crate::analysis::diagnosis::{Barrier, Cause, Remedy, Wording, missing};
use crate::base::english::counted;
use crate::command::{Command, Scope};
use crate::display::caption::YOU;
use crate::display::geometry::FULL_CARDS_MAX;
use crate::display::news::{Audience, News};
use crate::message::NodeId;
use crate::network::{LinkSetting, Loss};
use crate::page::action::{Action, RoomAction};
use crate::page::room::forecast::{Change, Fate, Forecast, have_all_running_heard};
use crate::simulation::{Simulation, Status};

/// Returns the story of the visitor's last command; `None` if that changes no way, or while news on its way shows the effect.
pub(super) fn story(situation: Situation<'_>, followed: Option<&Audience>) -> Option<Story> {
    let run = situation.run;
    let command = own_command(situation, run.commands().len().checked_sub(1)?)?;
    let change = Change::of(run, command)?;
    if situation.snapshot.summary.up < 2
        || situation.newcomer_count().is_some()
        || !has_news_arrived(run, followed, &change)
    {
        return None;
    }

    let forecast = situation.prospects?.forecast(run)?;
    let offer = match forecast.fate {
        Fate::Blocked(_, Some(remedy)) if change == Change::Repair => {
            left_out::offer(situation, remedy)
        }
        Fate::Unknown if lacks_rounds(run) => left_out::offer(situation, Remedy::StartGossip),
        _ => Offer {
            label: format!(
                "Try it: give {} a new book",
                situation.name(forecast.origin)
            ),
            action: Action::Room(RoomAction::NewFavourite(forecast.origin)).into(),
        },
    };
    Some(Story {
        topic: followed.map(|audience| audience.news),
        lead: situation.deed()?,
        outcome: Some(effect(situation, command, &change)),
        left_out: prospect(situation, &forecast, &change),
        offer: Some(offer),
        named: vec![forecast.origin],
        ..Story::default()
    })
}

/// Returns the sentence and the remedy if the visitor's last command is a repair that does not bring the room together again.
pub(super) fn failed_repair(situation: Situation<'_>) -> Option<(String, Option<Offer>)> {
    let run = situation.run;
    let command = own_command(situation, run.commands().len().checked_sub(1)?)?;
    let change = Change::of(run, command)
        .filter(|change| *change == Change::Repair && run.tells_favourites())?;

    let forecast = situation.prospects?.forecast(run)?;
    let Fate::Blocked(_, remedy) = forecast.fate else {
        return None;
    };
    let sentence = format!(
        "{} {}",
        situation.deed()?,
        prospect(situation, &forecast, &change)
    );
    Some((
        sentence,
        remedy.map(|remedy| left_out::offer(situation, remedy)),
    ))
}

/// Returns a reminder of the faults that the visitor has left in effect while doing something else; empty if there are none.
pub(super) fn standing_faults(situation: Situation<'_>) -> String {
    let run = situation.run;
    let last_index = run.commands().len().checked_sub(1);
    let Some(last) = last_index.and_then(|index| own_command(situation, index)) else {
        return String::new();
    };

    let mut sentences = Vec::new();
    if !situation.snapshot.sides.is_empty() && !matches!(last, Command::Partition(_)) {
        sentences
            .push("The room is still split, so each side spreads only what it has.".to_owned());
    }
    let frozen = run.ids_where(|member| member.status == Status::Frozen);
    if !frozen.is_empty() && !matches!(last, Command::Freeze(_)) {
        sentences.push(format!(
            "{} still frozen.",
            situation.subject(&frozen, "is", "are")
        ));
    }
    let loss = run.commands()[situation.opening..]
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
    sentences.join(" ")
}

/// Returns the command with an index, if the visitor has given it freely. A protocol's task has its own words, and a schedule may
/// undo anything.
fn own_command(situation: Situation<'_>, index: usize) -> Option<&Command> {
    let is_own = index >= situation.opening && (situation.giver)(index) == YOU;
    let is_free = Progress::of(situation).is_none() && situation.snapshot.schedules.is_empty();
    (is_own && is_free).then(|| &situation.run.commands()[index].command)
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
fn effect(situation: Situation<'_>, command: &Command, change: &Change) -> String {
    match (command, change) {
        (Command::Kill(_), Change::Without(dead)) if is_unnoticed(situation.run, dead) => {
            format!(
                "Messages to {} are lost, and no sender notices.",
                situation.names(dead)
            )
        }
        (Command::Freeze(_), Change::Without(frozen)) => format!(
            "Messages to {} wait until the thaw.",
            situation.names(frozen)
        ),
        (Command::Partition(_), _) => "No message gets from one side to another.".to_owned(),
        (Command::Links(LinkSetting::Loss(_), _), Change::Conditions(_))
            if situation.run.choice().about().floods
                && situation.run.settings().gossip().is_some() =>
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
fn prospect(situation: Situation<'_>, forecast: &Forecast, change: &Change) -> String {
    let run = situation.run;
    let book = format!("{}'s next book", situation.name(forecast.origin));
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
                situation.names(&finding.nodes),
                counted(ttl.into(), "hop")
            )
        }
        Fate::Blocked(finding, _) => {
            let cause = Wording {
                run,
                as_people: true,
            }
            .sentence(finding, &finding.nodes);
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
            format!("{book} can still go round by {}.", situation.name(*node))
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

/// Adds to the story of a book that has tried a fault out: its way around the fault, and the repair.
pub(super) fn add_result(situation: Situation<'_>, audience: &Audience, story: &mut Story) {
    let run = situation.run;
    let Some((command, change)) = tried_fault(situation, audience.news) else {
        return;
    };
    if story.outcome.is_none() || !have_all_running_heard(run, audience) {
        return;
    }

    if let Some(node) = change.detour(run, audience) {
        story.aside = format!("It went round by {}.", situation.name(node));
    }
    if let Some(offer) = repair(situation, command, &change) {
        story.offer = Some(offer);
    }
}

/// Returns the command before the one that has given a book, if that book is the visitor's last action.
fn tried_fault(situation: Situation<'_>, news: News) -> Option<(&Command, Change)> {
    let run = situation.run;
    let count = run.commands().len();
    let command = own_command(situation, count.checked_sub(2)?)?;
    News::changed_by(run, own_command(situation, count - 1)?).filter(|given| *given == news)?;
    Some((command, Change::of(run, command)?))
}

/// Offers to end a fault of the network. A node that is down has missed the book, so the diagnosis offers to bring it back.
fn repair(situation: Situation<'_>, command: &Command, change: &Change) -> Option<Offer> {
    let (label, opposite) = match (command, change) {
        (Command::Cut(_) | Command::Isolate(_) | Command::Partition(_), _) => {
            return Some(left_out::offer(situation, Remedy::Remove(Barrier::Cut)));
        }
        (Command::Unlink(..), Change::Severed(a, b)) if !situation.run.can_tell(*a, *b) => {
            return Some(left_out::offer(situation, Remedy::Link(*a, *b)));
        }
        (Command::Hold(link), _) => ("Release what is held", Command::Release(link.clone())),
        (Command::Links(LinkSetting::Loss(_), scope), Change::Conditions(_)) => (
            "Turn the loss off",
            Command::Links(LinkSetting::Loss(None), scope.clone()),
        ),
        _ => return None,
    };
    Some(Offer {
        label: label.to_owned(),
        action: Action::Room(RoomAction::Try(opposite.to_string())).into(),
    })
}
