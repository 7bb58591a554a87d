//! What the picture and the cards of a room show.

pub(crate) mod acting_rules;
pub(crate) mod dragged_seats;
pub(crate) mod excerpt;
pub(crate) mod favourite;
pub(crate) mod following;
pub(crate) mod forecast;
pub(crate) mod implied_links;
pub(crate) mod lasting_faults;
pub(crate) mod membership;
pub(crate) mod node_form;
pub(crate) mod notes;
pub(crate) mod opinion;
pub(crate) mod prospect;
pub(crate) mod rehearsal;
pub(crate) mod rounds;
pub(crate) mod row_state;
pub(crate) mod rule_numbers;
pub(crate) mod seat_plan;
pub(crate) mod shade;
pub(crate) mod short_log;
pub(crate) mod shortcuts;
pub(crate) mod suspicions;
pub(crate) mod switches;
pub(crate) mod welcome;
