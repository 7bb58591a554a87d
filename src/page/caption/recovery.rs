//! Rules that tell how a repair has ended, under a membership protocol that drops silent peers.

use super::facts::Facts;
use super::faults::is_after_repair;
use super::parts::{Headline, Kind, Line};
use super::{buttons, effects};
use crate::analysis::diagnosis::{Awaited, Remedy};
use crate::analysis::standing::Standing;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::page::subject::forecast::Impact;
use crate::page::subject::recovery::{Damage, Outcome, is_due};

/// Says why the room has stayed apart, and offers the links that reunite it.
pub(super) fn lasting_damage(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let (damage, remedy) = lasting(facts).filter(|_| headline.kind == Kind::Room)?;
    // Where no links help, it is not for lack of talk.
    let of_restart =
        effects::of_restart(facts).filter(|_| damage == Damage::Doubts || remedy.is_empty());
    let line = match damage {
        Damage::Parts => {
            Line::new("The room stays apart: its parts have dropped every link to each other.")
        }
        Damage::MutualVerdicts if of_restart.is_none() => Line::new(
            "The false verdicts stay: nodes that have declared each other dead no longer talk.",
        ),
        Damage::Doubts | Damage::MutualVerdicts => {
            Line::new("The false verdicts stay.").also(of_restart)
        }
    };
    // A book that has stopped because of it may need more, and its cure begins with those links or joins, if there are any.
    let cure = || {
        let audience = facts.book.as_ref().filter(|_| headline.has_reason())?;
        let awaited = Awaited::BookOf(audience.news.origin);
        buttons::for_finding(
            facts,
            &facts.stop(audience)?.diagnosis.findings[0],
            &awaited,
        )
    };
    let button = cure().or_else(|| buttons::reunion(facts, &remedy));
    Some(line.button(button).announced())
}

/// Says that the faults have left nothing behind.
pub(super) fn recovered(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    let is_join = matches!(
        facts.actions.last_of_visitor()?.command,
        Command::Join { .. }
    );
    let is_news = headline.kind == Kind::Room
        && (is_join || is_after_repair(facts))
        && facts.actions.newcomer_count().is_none();
    if !is_news || outcome(facts)? != Outcome::Recovered {
        return None;
    }
    // Nodes that have never met have no opinion of each other.
    if run.detects_failures() && !Standing::of(run).is_settled {
        return None;
    }
    let sentence = if run.detects_failures() {
        "The room has recovered: no running node is suspected or declared dead."
    } else {
        "The room has recovered: links connect all running nodes."
    };
    Some(Line::new(sentence).live())
}

/// Returns the damage that stays in the room, with its remedy.
pub(super) fn lasting(facts: &Facts<'_>) -> Option<(Damage, Vec<Remedy>)> {
    match outcome(facts)? {
        Outcome::Damaged(damage, remedy) => Some((damage, remedy)),
        Outcome::Recovered => None,
    }
}

/// Returns what has become of the room, if the visitor has made a fault, and a repair after the last one, or if it is in parts.
fn outcome(facts: &Facts<'_>) -> Option<Outcome> {
    let run = facts.run;
    let in_play = run
        .commands()
        .iter()
        .rev()
        .take_while(|given| given.moment.at > SimTime::ZERO);
    let mut repairs =
        in_play.filter_map(|given| Some(Impact::of(run, &given.command)? == Impact::Repair));
    let is_repaired = repairs.next() == Some(true) && repairs.any(|is_repair| !is_repair);
    // An overlay with small views can also fall apart without a fault.
    let has_parted = || {
        run.is_about_members() && !run.detects_failures() && facts.prospects.damage(run).is_some()
    };
    let is_free_play = facts.actions.has_visitor_acted() && facts.showcase_progress.is_none();
    (is_free_play && is_due(run) && (is_repaired || has_parted()))
        .then(|| facts.prospects.outcome(run))?
}
