//! The order of the rules for the headline. The first rule that applies wins.
//!
//! A rule stands in the file of its topic, or at the end of this one. CONTRIBUTING.md has the recipe for a new rule.

use super::ending::{self, Ending};
use super::facts::Facts;
use super::parts::Headline;
use super::{
    books, dare, faults, first_minute, lecture, offers, page, question, replay, showcase,
    switch_cases, trouble,
};

/// A rule with its name.
type Rule = (&'static str, fn(&Facts<'_>) -> Option<Headline>);

macro_rules! table {
    ($($rule:path),* $(,)?) => { &[$((stringify!($rule), $rule)),*] };
}
pub(super) use table;

/// What the page itself has to say.
const OF_PAGE: &[Rule] = table! {
    page::work, page::refusal, page::opening, page::ruling,
    lecture::task_done, lecture_result,
};

/// What the visitor is attempting or watching.
const OF_ATTEMPTS: &[Rule] = table! {
    switch_cases::storm, switch_cases::case_waiting, switch_cases::case_under_way, switch_cases::case_result, switch_cases::switch,
    dare::lost, dare::foul, dare::briefing, dare::won, dare::under_way,
    replay::chosen_message, replay::step, replay::end,
    first_minute::ending, first_minute::growth, first_minute::growing, first_minute::spreading, first_minute::invitation,
};

/// What the room is doing.
const OF_ROOM: &[Rule] = table! {
    empty_room, trouble::nobody_runs, trouble::stranded_newcomer, trouble::loners, trouble::silent_script, trouble::script_error,
    question::under_judge, question::doubt, question::answers, books::all_frozen,
    showcase::members, books::other_book_stuck, faults::forecast, books::too_few,
    books::old_book, books::one_book, books::all_known, books::least_known, books::all_books,
    question::traffic,
};

/// Returns the headline, and the name of its rule.
pub(super) fn choose(facts: &Facts<'_>) -> (&'static str, Headline) {
    let (rule, headline) = first_of(&[OF_PAGE, OF_ATTEMPTS, OF_ROOM], facts);
    let is_of_room = OF_ROOM.iter().any(|(name, _)| *name == rule);
    match is_of_room
        .then(|| offers::of_protocol(facts, &headline))
        .flatten()
    {
        // A reason brings its remedy, which takes the first place.
        Some(offer) if headline.has_reason() => (rule, headline.other_button(offer)),
        Some(offer) => (rule, headline.button(offer)),
        None => (rule, headline),
    }
}

/// Returns the headline without what the page itself has to say.
pub(super) fn of_run(facts: &Facts<'_>) -> Headline {
    first_of(&[OF_ATTEMPTS, OF_ROOM], facts).1
}

/// Returns the result that the caption would tell if the visitor only watched the room.
pub(super) fn room_ending(facts: &Facts<'_>) -> Option<Ending> {
    ending::of(facts, &first_of(&[OF_ROOM], facts).1)
}

fn first_of(tables: &[&[Rule]], facts: &Facts<'_>) -> (&'static str, Headline) {
    let mut rules = tables.iter().copied().flatten();
    let found = rules.find_map(|(name, rule)| Some((*name, rule(facts)?)));
    found.expect("BUG: the last rule always applies")
}

/// Lets a lecture tell the effect of its task only at a pause or a result. Some tasks have no result that lasts.
fn lecture_result(facts: &Facts<'_>) -> Option<Headline> {
    lecture::result(facts).filter(|_| !facts.page.is_playing || room_ending(facts).is_some())
}

/// Says that the room has no nodes.
fn empty_room(facts: &Facts<'_>) -> Option<Headline> {
    facts
        .snapshot
        .nodes
        .is_empty()
        .then(|| Headline::plain("Nobody is here."))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::model::tests::caption_rules::assert_reached;

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn every_rule_is_reached() {
        let rules = [OF_PAGE, OF_ATTEMPTS, OF_ROOM].concat();
        // Each example is what a visitor types at `?explore`. `page/model/tests/caption_rules.rs` makes the other visits.
        assert_reached(rules.iter().map(|(name, _)| *name), &["remove all"]);
    }
}
