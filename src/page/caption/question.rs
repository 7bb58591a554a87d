//! Rules for a room whose question is not about books: who is alive, an average, a set, or what a script answers.

use super::facts::Facts;
use super::parts::{Button, Headline, Line, fitting_after};
use super::{buttons, causes};
use crate::analysis::caption;
use crate::analysis::diagnosis::{Awaited, Barrier, Blockage, Cause, is_long_ago};
use crate::analysis::question::{QuestionView, relisted_since, why_relisted};
use crate::base::english::counted;
use crate::base::time::{Span, clock_label};
use crate::command::Command;
use crate::message::Liveness;
use crate::protocol::Question;
use crate::simulation::Status;
use crate::simulation::question::{Doubt, Witness};

/// Tells the answers without a verdict, because an exercise's own judge gives that.
pub(super) fn under_judge(facts: &Facts<'_>) -> Option<Headline> {
    if !facts.page.is_under_judge {
        return None;
    }

    let view = QuestionView::without_verdict(facts.run)?;
    Some(
        Headline::new(view.caption.strong)
            .line(view.caption.rest)
            .live(),
    )
}

/// Tells how many nodes suspect a node, or have declared it dead.
pub(super) fn doubt(facts: &Facts<'_>) -> Option<Headline> {
    let view = facts.question.as_ref()?;
    let doubt = view.doubt.as_ref()?;
    let lead = facts
        .action()
        .unwrap_or_else(|| view.caption.strong.clone());
    let count = if has_doubters(doubt) {
        format!("{}.", view.meter)
    } else {
        format!("Nobody suspects {} now.", facts.name(doubt.about))
    };

    let count = fitting_after(&lead, [count]);
    Some(of_question(facts, view, Headline::new(lead), count).naming([doubt.about]))
}

/// Tells what the nodes answer.
pub(super) fn answers(facts: &Facts<'_>) -> Option<Headline> {
    let view = facts.question.as_ref()?;
    let meter = format!("{}.", view.meter);
    let (lead, wordings) = match facts.action() {
        Some(action) => (action, [view.caption.strong.clone(), meter]),
        None => (
            view.caption.strong.clone(),
            [view.caption.rest.clone(), meter],
        ),
    };

    let state = fitting_after(&lead, wordings);
    Some(of_question(facts, view, Headline::new(lead), state))
}

/// Completes a headline with the state of the answers, with what keeps them from being right, and with something to try.
fn of_question(
    facts: &Facts<'_>,
    view: &QuestionView,
    headline: Headline,
    state: String,
) -> Headline {
    let headline = headline.button(next_step(facts, view)).live();
    if view.is_settled {
        return headline.result(state);
    }

    let blockage = facts.prospects.blockage(facts.run);
    let reason = blockage.and_then(|(blockage, awaited)| match &view.doubt {
        Some(doubt) => obstacle_to_trust(facts, doubt, &blockage, &awaited),
        None => Some(causes::of_blockage(facts, &blockage, &awaited)),
    });
    headline.progress(state).because(reason)
}

/// Returns what stands between a running node and those who doubt it; `None` if the blockage was found for another node.
fn obstacle_to_trust(
    facts: &Facts<'_>,
    doubt: &Doubt,
    blockage: &Blockage,
    awaited: &Awaited,
) -> Option<Line> {
    let finding = &blockage.diagnosis.findings[0];
    // "Ada is cut off" would hide that her whole side is.
    if finding.cause == Cause::CutOff(Barrier::Cut) && !facts.snapshot.sides.is_empty() {
        return Some(
            Line::new("The room is split.").button(buttons::for_blockage(facts, blockage, awaited)),
        );
    }
    let is_about_it = blockage.source == Some(doubt.about) || finding.nodes.contains(&doubt.about);
    is_about_it.then(|| causes::of_blockage(facts, blockage, awaited))
}

/// Returns the scenario's task, or else an action that matters to the question.
fn next_step(facts: &Facts<'_>, view: &QuestionView) -> Option<Button> {
    let task = facts.page.task.clone();
    match view.question {
        // A fault changes an average only while the guesses differ.
        Question::Average if !view.is_settled => {
            task.or_else(|| buttons::loss(facts).filter(|_| !view.is_of_script))
        }
        Question::Average if !view.is_of_script => {
            Some(buttons::add_node("Add a node with its own number"))
        }
        _ if !view.is_settled => None,
        _ if view.takes_requests => task.or_else(|| buttons::request(facts)),
        Question::Alive => task,
        _ => task.or_else(|| buttons::new_favourite(facts, None).filter(|_| !view.is_of_script)),
    }
}

/// Returns whether some node suspects the node in question, or has declared it dead.
fn has_doubters(doubt: &Doubt) -> bool {
    doubt
        .witnesses
        .iter()
        .any(|witness| witness.is != Liveness::Alive)
}

/// Explains why a dead node counts as alive again: some have forgotten its death while others still list it.
pub(super) fn ghost(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let run = facts.run;
    let doubt = facts
        .question
        .as_ref()?
        .doubt
        .as_ref()
        .filter(|doubt| doubt.status == Some(Status::Dead))?;
    let last_kill = run
        .commands()
        .iter()
        .rfind(|given| matches!(given.command, Command::Kill(_)))?;
    relisted_since(run, doubt.about, last_kill.moment.at)
        .map(|_| Line::new(why_relisted(run, doubt.about)))
}

/// Tells who thinks what of a suspected node. Shortly after an action it stays silent, so that the action's effect is told first.
pub(super) fn opinions(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let view = facts
        .question
        .as_ref()
        .filter(|view| view.doubt.as_ref().is_some_and(has_doubters))?;
    let is_action_recent = facts
        .actions
        .last_of_visitor()
        .is_some_and(|given| !is_long_ago(facts.run, given.moment.at));
    let line =
        || first_to_notice(facts, view).unwrap_or_else(|| Line::default().also(&view.details));
    (!is_action_recent).then(|| line().announced())
}

/// Tells the details of the answers, if the headline has no space for them.
pub(super) fn details(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let view = facts.question.as_ref()?;
    let is_left_out = facts.action().is_some()
        || view.doubt.is_some()
        || fitting_after(&view.caption.strong, [view.caption.rest.clone()]).is_empty();
    let (first, others) = view.details.split_first().filter(|_| is_left_out)?;
    Some(first_to_notice(facts, view).unwrap_or_else(|| Line::new(first).also(others)))
}

/// Tells who has declared a node dead first, once all list it so. The details would only repeat the headline's count.
fn first_to_notice(facts: &Facts<'_>, view: &QuestionView) -> Option<Line> {
    let doubt = view.doubt.as_ref()?;
    let is_convinced = |witness: &Witness| witness.is == Liveness::Dead && witness.is_listing;
    // The first may be among the nodes that are down now.
    let are_all_here = doubt.witnesses.len() + 1 == facts.snapshot.nodes.len();
    if !are_all_here || !doubt.witnesses.iter().all(is_convinced) {
        return None;
    }

    let (at, first) = doubt
        .witnesses
        .iter()
        .filter_map(|witness| Some((witness.noticed_at?, witness.node)))
        .min()?;
    // After a later action, it would read as the result of that.
    if facts
        .actions
        .last()
        .is_some_and(|given| given.moment.at > at)
    {
        return None;
    }
    Some(Line::new(format!(
        "{} was the first to declare {} dead, at {}.",
        facts.name(first),
        facts.name(doubt.about),
        clock_label(at)
    )))
}

/// Names the node that has raised most of the false alarms.
pub(super) fn false_accuser(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let (node, member) = caption::worst_accuser(facts.run)
        .filter(|_| !facts.page.is_playing && facts.run.detects_failures())?;
    let (_, wrongly) = member.accused;
    let is_slow = member.health.faults().slow > Span::ZERO;

    let line = Line::new(format!(
        "{} has wrongly suspected others {wrongly} times.",
        facts.name(node)
    ));
    Some(line.also(is_slow.then_some("It is slow itself, so it reads answers too late.")))
}

/// Counts the messages of a room that has nothing else to tell.
pub(super) fn traffic(facts: &Facts<'_>) -> Option<Headline> {
    let sent = format!(
        "The nodes have sent {}.",
        counted(facts.snapshot.summary.sent, "message")
    );
    Some(
        Headline::new(facts.action().unwrap_or_default())
            .progress(sent)
            .button(facts.page.task.clone())
            .live(),
    )
}
