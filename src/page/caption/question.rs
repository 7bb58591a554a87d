//! Rules for a room whose question is not about books: who is alive, an average, a set, or what a script answers.

use super::facts::Facts;
use super::parts::Headline;
use super::{buttons, causes};
use crate::base::english::{capital, counted};
use crate::display::caption::suspicion::suspicion;
use crate::display::question::QuestionView;
use crate::protocol::Question;

/// Tells the answers without a verdict, because an exercise's own judge gives that.
pub(super) fn under_judge(facts: &Facts<'_>) -> Option<Headline> {
    let view = facts
        .page
        .is_under_judge
        .then(|| QuestionView::without_verdict(facts.run))??;
    Some(
        Headline::new(view.caption.strong)
            .progress(view.caption.rest)
            .live(),
    )
}

/// Tells what the nodes answer, and what keeps them from the right answer.
pub(super) fn answers(facts: &Facts<'_>) -> Option<Headline> {
    let view = facts.question.as_ref()?;
    let task = facts.page.task.clone();
    let headline = Headline::new(&view.caption.strong)
        .naming(view.doubt.as_ref().map(|doubt| doubt.about))
        .live();
    // A fault changes an average only while the guesses differ, so that task is offered early.
    let is_task_early = view.question == Question::Average;

    if view.is_settled {
        let request = || buttons::request(facts).filter(|_| view.takes_requests);
        let button = task.filter(|_| !is_task_early).or_else(request);
        return Some(
            headline
                .progress(format!("{}.", view.meter))
                .result(&view.caption.rest)
                .button(button),
        );
    }

    let headline = headline
        .progress(&view.caption.rest)
        .button(task.filter(|_| is_task_early));
    Some(match facts.prospects.blockage(facts.run) {
        Some(blockage) => headline
            .because(causes::of_blockage(facts, &blockage))
            .remedy(buttons::for_blockage(facts, &blockage)),
        None => headline,
    })
}

/// Tells what a failure detector makes of a node that the last command has silenced or brought back.
pub(super) fn back_from_silence(facts: &Facts<'_>) -> Option<Headline> {
    let sentence =
        suspicion(facts.run, facts.snapshot).filter(|_| !facts.subject.is_about_book())?;
    Some(Headline::plain(capital(&sentence)).live())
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
