//! The order of the rules for the second line. The first rule that applies wins.
//!
//! A rule gets the headline too. It can see what that is about, but not its words.

use super::facts::Facts;
use super::headlines::table;
use super::parts::{Headline, Line};
use super::{faults, first_minute, hidden_rules, page, rounds, rules, showcase, switch, trouble};

/// A rule with its name.
type Rule = (&'static str, fn(&Facts<'_>, &Headline) -> Option<Line>);

const SECOND_LINES: &[Rule] = table! {
    page::welcome_back, rules::leftovers, own_line,
    first_minute::preparation, showcase::effect, showcase::idea, page::halt,
    first_minute::introduction, first_minute::rounds, page::premise_only,
    // From here on, the headline is about the room.
    trouble::unsuitable_timing, trouble::late_answers, trouble::forgotten_ids, trouble::waiting_newcomer,
    trouble::stuck_book, trouble::unformed_cluster,
    faults::detour,
    hidden_rules::of_last_command, hidden_rules::corrected_lie, hidden_rules::rivals, hidden_rules::lost_count, hidden_rules::liars,
    hidden_rules::added_peers, faults::standing, switch::recent,
    hidden_rules::introducer, rounds::go_on, rounds::come_first,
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
