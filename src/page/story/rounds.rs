//! What a story says of rounds: that a book waits for one, and that they go on after everyone has heard.

use super::Situation;
use crate::base::time::{SimTime, Span};
use crate::display::news::Audience;
use crate::page::room::rounds::working_round;
use crate::simulation::{Simulation, Status};

/// Returns the caption's second line for the visitor's book, if rounds explain what can be seen.
pub(super) fn aside(situation: Situation<'_>, audience: &Audience) -> Option<&'static str> {
    let run = situation.run;
    if audience.alive < 2 || !audience.news.is_newest(run) {
        None
    } else if audience.is_complete() {
        goes_on_talking(run).then_some(
            "Messages still fly, because no node knows that all have heard. Each goes on with its rounds.",
        )
    } else {
        // The sentence stays after the book has left, so that the caption changes only once.
        let waits = audience.news.first_sent_at(run).is_none() || wait(run, audience).is_some();
        // A script need not do anything in its rounds.
        let waits = waits && (!run.choice().about().is_custom || goes_on_talking(run));
        let sentence = if run.choice().about().floods && run.forwards_news() {
            "A node tells its own book each time the bar on its card is full. The others pass it on at once."
        } else {
            "Nodes gossip in rounds: each one when the bar on its card is full."
        };
        (waits && situation.has_round_bars).then_some(sentence)
    }
}

/// Returns the time for which news has waited for a round before it left its origin; `None` if it left at once, has not left,
/// or has waited for something else.
pub(super) fn wait(run: &Simulation, audience: &Audience) -> Option<Span> {
    let born = audience.hearings[audience.origin]?.at;
    let wait = audience.news.first_sent_at(run)?.since(born);
    let round = working_round(run)?;
    // A round with jitter can outlast its period. A still longer wait has another cause, such as a freeze or a lack of peers.
    (Span::from_millis(1)..=round + round)
        .contains(&wait)
        .then_some(wait)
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
