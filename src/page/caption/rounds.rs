//! Rules about rounds: a book waits for one, and they go on after everyone has heard.

use super::facts::Facts;
use super::parts::{Headline, Line};
use crate::analysis::news::Audience;
use crate::base::time::{SimTime, Span};
use crate::page::room::rounds::working_round;
use crate::protocol::Layer;
use crate::protocol::guide::{Entry, running};
use crate::runs::trial::{is_telling, never_rests};
use crate::simulation::{Simulation, Status};

/// Explains why messages still fly after everyone has heard.
pub(super) fn go_on(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let audience = spreading_book(facts, headline)?;
    if !audience.is_complete() || !goes_on_talking(facts.run) {
        return None;
    }
    Some(Line::new(match talker(facts.run).and_then(|entry| entry.guide.goes_on) {
        Some(doing) => format!("Messages still fly: {doing}"),
        None => "Messages still fly, because no node knows that all have heard. Each goes on with its rounds.".to_owned(),
    }))
}

/// Returns the protocol to whose messages the sentence is to point: the chosen one if it has its own, or else the one that talks.
fn talker(run: &Simulation) -> Option<Entry> {
    let is_news_over = !never_rests(run) && !is_telling(run);
    let of_members = running(run.choice(), Layer::Membership)
        .filter(|entry| is_news_over && entry.guide.goes_on.is_some());
    let chosen = run
        .chosen_protocol()
        .filter(|entry| entry.guide.goes_on.is_some());
    chosen
        .or(of_members)
        .or(running(run.choice(), Layer::Dissemination))
}

/// Explains why a new book waits. The sentence stays after the book has left, so that the caption changes only once.
pub(super) fn come_first(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    let audience = spreading_book(facts, headline).filter(|audience| !audience.is_complete())?;
    let waits = audience.news.first_sent_at(run).is_none() || has_waited_for_round(run, audience);
    // A script need not do anything in its rounds.
    let has_rounds =
        facts.page.has_round_bars && (!run.choice().about().is_custom || goes_on_talking(run));

    let sentence = if run.choice().about().floods && run.forwards_news() {
        "A node tells its own book each time the bar on its card is full. The others pass it on at once."
    } else {
        "Nodes gossip in rounds: each one when the bar on its card is full."
    };
    (waits && has_rounds).then(|| Line::new(sentence))
}

/// Returns who has heard the visitor's book, if the headline is about that and names nothing that is in its way.
pub(super) fn spreading_book<'a>(facts: &Facts<'a>, headline: &Headline) -> Option<&'a Audience> {
    let audience = facts
        .followed
        .filter(|audience| headline.topic == Some(audience.news))?;
    let is_spreading =
        audience.alive > 1 && audience.news.is_newest(facts.run) && !headline.has_reason();
    (facts.subject.is_about_book() && is_spreading).then_some(audience)
}

/// Returns whether news has waited for a round before it left its origin, and for nothing else.
fn has_waited_for_round(run: &Simulation, audience: &Audience) -> bool {
    let (Some(pick), Some(sent_at), Some(round)) = (
        audience.hearings[audience.origin],
        audience.news.first_sent_at(run),
        working_round(run),
    ) else {
        return false;
    };
    // A round with jitter can outlast its period. A still longer wait has another cause, such as a freeze or a lack of peers.
    (Span::from_millis(1)..=round + round).contains(&sent_at.since(pick.at))
}

/// Returns whether nodes have work in their rounds, and have sent something in the last one.
fn goes_on_talking(run: &Simulation) -> bool {
    let Some(round) = working_round(run) else {
        return false;
    };

    let has_work = run.members().values().any(|member| {
        let node = &member.node;
        member.status == Status::Up && !node.is_idle(node.round_timer(), run.choice())
    });
    let since: SimTime = run.now() - round;
    let mut recent = run
        .journal()
        .latest_first()
        .take_while(|(_, entry)| entry.at >= since);
    has_work && recent.any(|(_, entry)| entry.what.transit().is_some())
}
