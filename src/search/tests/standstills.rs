//! Tests of the lines and the table that explain a standstill.

use super::{bug_in, check_scenario};

const SAME_INSTANT: &str = "set gossip 1s; new 2; at 2s request 8001 5; at 2s request 8002 7";

const HEARTBEAT: &str = include_str!("../../../protocols/heartbeat.rhai");
const PLUMTREE: &str = include_str!("../../../protocols/plumtree.rhai");

/// Asserts the best line of a script in a scenario, and a part of the explanation, in which one space stands for any number.
#[track_caller]
fn assert_shows(code: &str, scenario: &str, line: usize, part: &str) {
    let bug = bug_in(code, scenario);
    let text = Vec::from_iter(bug.to_string().split_whitespace()).join(" ");
    assert!(
        bug.line == Some(line) && text.contains(part),
        "{:?}\n{bug}",
        bug.line
    );
    assert!(bug.times.is_sorted(), "{:?}", bug.times);
    assert!(
        bug.explanation.iter().all(|it| it.chars().count() <= 240),
        "{bug}"
    );
    assert!(text.to_lowercase().matches("line ").count() <= 4, "{bug}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_tie_is_shown_in_the_table() {
    let code = include_str!("../../../tests/bugs/clock-tie.rhai");
    assert_shows(code, SAME_INSTANT, 8, "r.t 2000 2000 2000 2000");
    let mended = code.replace(
        "m.t > this.r.t",
        "m.t > this.r.t || m.t == this.r.t && m.by > this.r.by",
    );
    assert_eq!(check_scenario(&mended, SAME_INSTANT), Ok(None));
}

#[test]
#[ignore = "slow"]
fn the_line_that_writes_a_wrong_count_is_named() {
    let code = include_str!("../../../tests/protocols/counter/counts.rhai").replace("max(", "min(");
    assert_shows(
        &code,
        "set gossip 1s; new 2; request 8001 1",
        15,
        "writes `0` into `this.counts[\"8001\"]`",
    );
    assert_shows(
        include_str!("../../../tests/bugs/slot-zero.rhai"),
        SAME_INSTANT,
        8,
        "c[\"0\"] 7 7 5 7",
    );
}

#[test]
fn the_conditions_that_remove_a_living_member_or_revive_a_dead_one_are_named() {
    let forgets = HEARTBEAT.replace("silent > CLEANUP", "silent != CLEANUP");
    assert_shows(
        &forgets,
        "set gossip 1s; new 2",
        33,
        "is true, and it removes `this.members[",
    );
    let hearsay = HEARTBEAT.replace("m.beats[port] > ", "m.beats[port] >= ");
    assert_shows(
        &hearsay,
        "set gossip 1s; new 3; kill ivo",
        49,
        "If it were always false from then on, at every node, Kiran would drop Ivo.",
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_return_that_ends_a_repair_is_named() {
    let scenario = "new 2; message 1 of ivo -> kiran duplicate";
    let never_grafts = PLUMTREE.replace("if id !in", "if id in");
    assert_shows(&never_grafts, scenario, 62, "is true, which skips a `send`");
    let refuses = PLUMTREE.replace("if from == ()", "if m.kind == \"ihave\" && m.id.len() > 3");
    assert_shows(&refuses, scenario, 43, "kind \"ihave\" id \"");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_shortcut_that_skips_a_removal_is_named() {
    let code = r#"const QUESTION = "same";
        fn on_start(book) { this.clock = 0; this.items = []; }
        fn answer() { this.items }
        fn on_request(r) { if r.value == 1 { this.items.clear(); } else { this.clock += 1; this.items.push(r.value); } }
        fn on_timer() { if this.port == "8001" { send("8002", #{ clock: this.clock, items: this.items }); } }
        fn on_message(m, from) {
            if m.clock <= this.clock { return; }
            this.clock = m.clock; this.items = m.items;
        }"#;
    assert_shows(
        code,
        "set gossip 1s; new 2; request 8001 2; at 3s request 8001 1",
        7,
        "items [] [] [2] [2] clock 1 1 1 1",
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_field_that_was_written_long_ago_is_not_traced_to_its_first_value() {
    let code = include_str!("../../../tests/protocols/wrong/broadcast-quiet-backoff.rhai");
    let scenario = "set gossip 1s; new 2; partition 8001 | 8002; request 8001 7; at 1500s heal; run to 1501s\n# expect: no bug within 60s";
    assert_shows(
        code,
        scenario,
        12,
        "`this.pause` is 1024, `this.quiet` is 479)",
    );
    assert_shows(code, scenario, 12, "writes `1024` into `this.pause`");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_line_that_leaves_a_value_out_is_blamed() {
    let code = include_str!("../../../tests/bugs/short-cache.rhai");
    let scenario = "set gossip 1s; new 2; partition 8001 | 8002; request 8001 61; at 40s heal";
    assert_shows(code, scenario, 10, "Ivo would have the value 61.");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_cursor_under_a_computed_name_is_blamed_with_its_line() {
    let code = include_str!("../../../tests/bugs/split-batch.rhai");
    let scenario = "set gossip 1s; new 2; request 8001 29; at 200ms request 8001 33";
    assert_shows(code, scenario, 11, "writes `0` into `this[\"8001\"]`");
}
