//! The order of the rules for the second line. The first rule that applies wins.
//!
//! A rule gets the headline too. It can see what that is about, but not its words. A rule stands in the file of its topic, or at the end of
//! this one. CONTRIBUTING.md has the recipe for a new rule.

use super::facts::Facts;
use super::headlines::table;
use super::parts::{Headline, Line};
use super::{
    effects, faults, first_minute, hidden_causes, page, question, recovery, rounds, showcase,
    switch, switch_cases, trouble,
};

/// A rule with its name.
type Rule = (&'static str, fn(&Facts<'_>, &Headline) -> Option<Line>);

const SECOND_LINES: &[Rule] = table! {
    page::event, page::welcome_back, page::shared_room, switch_cases::leftovers, own_line, first_minute::preparation,
    // Why somebody is left out.
    showcase::effect, hidden_causes::lost_count, hidden_causes::rivals, hidden_causes::uncorrected_lie, question::ghost,
    recovery::lasting_damage, reason,
    // What the page is, and how to go on.
    showcase::idea, page::halt, first_minute::introduction, first_minute::rounds, page::premise_only,
    // From here on, the headline is about the room. First comes what may be wrong with that.
    switch::other_options, trouble::unsuitable_timing, trouble::late_answers, page::not_started, trouble::forgotten_ids,
    trouble::waiting_newcomer, trouble::stuck_book, trouble::unformed_cluster,
    // What has just happened.
    page::incident, page::believed_message, question::opinions, faults::detour, hidden_causes::of_last_command, recovery::recovered,
    effects::of_last_action, hidden_causes::corrected_lie, hidden_causes::liars, hidden_causes::added_peers, question::false_accuser,
    // What goes on.
    switch::recent, question::details, faults::reminder, hidden_causes::introducer, rounds::go_on, rounds::come_first,
    page::premise,
};

/// Returns the second line, and the name of its rule.
pub(super) fn choose(facts: &Facts<'_>, headline: &Headline) -> (&'static str, Line) {
    let mut rules = SECOND_LINES.iter();
    let found = rules.find_map(|(name, rule)| Some((*name, rule(facts, headline)?)));
    found.expect("BUG: the last rule always applies")
}

/// Shows the line that the headline's rule has brought.
fn own_line(_: &Facts<'_>, headline: &Headline) -> Option<Line> {
    headline.own_line()
}

/// Shows the reason that the headline's rule has brought. In a protocol's scenario, the task comes before any remedy.
fn reason(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let task = facts.showcase_progress.and(facts.page.task.clone());
    let remarks = [
        faults::way_round(facts, headline),
        switch::by_scenario(facts, headline),
        effects::of_last_fault(facts),
    ];
    let reason = headline.reason()?.also(remarks.into_iter().flatten());
    Some(reason.button(task.or(headline.remedy())).announced())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::model::tests::caption_rules::assert_reached;

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn every_rule_is_reached() {
        // Each example is what a visitor types at `?explore`. `page/model/tests/caption_rules.rs` makes the other visits.
        assert_reached(
            SECOND_LINES.iter().map(|(name, _)| *name),
            &[
                "run 20s; clock ada 5s",
                "run 20s; latency 50ms; protocol flooding over swim; run 9s; partition ada,grace | 8003..8005; run 300s; heal; run 30s",
                "run 20s; latency 50ms; protocol flooding over swim; run 9s; join 8002..8005 8001; run 30s; freeze ada; thaw ada; run 20s",
                "run 1s; protocol flooding over cyclon; protocol flooding over cyclon view 5 shuffle 2",
            ],
        );
    }
}
