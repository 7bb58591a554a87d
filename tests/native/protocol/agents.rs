//! Comparison of the check of settings with real agents. `benches/agents/` has measured them: `tests/agents/serf.json`.

use serde_json::Value;
use watercooler::base::time::Span;
use watercooler::internal::check::safety::{Conditions, Figures, RUNS, SafetyCheck};
use watercooler::internal::check::systems::Configuration;
use watercooler::internal::experiments::job::{JobRunner as _, JobSpec as _};

/// The largest deviation of a median from that of the real agents.
const TOLERANCE: f64 = 0.15;

/// Returns the groups of a measurement.
fn measured(what: &str) -> Vec<Value> {
    let text =
        std::fs::read_to_string("tests/agents/serf.json").expect("the measurements are there");
    let all: Value = serde_json::from_str(&text).expect("it is JSON");
    let groups = all[what]["groups"].as_array();
    groups.expect("groups of agents").clone()
}

/// Returns the figures of a configuration, for the same number of agents.
fn simulated(group: &Value, (system, text): (&str, &str), pause: u64) -> Figures {
    let nodes = group["agents"].as_u64();
    let nodes = nodes.and_then(|nodes| u32::try_from(nodes).ok());
    let given = Conditions {
        nodes: nodes.expect("a number of agents"),
        pause: Span::from_secs(pause),
        ..Conditions::default()
    };
    let configuration = Configuration::read(text, Some(system)).expect("a configuration");
    let mut safety = SafetyCheck::new(&configuration, given).expect("it can be simulated");
    for number in 0..RUNS / 2 {
        let outcome = serde_json::from_str(&safety.make(number)).expect("an outcome");
        safety.take(outcome);
    }
    safety.figures(0)
}

fn assert_close(what: &str, simulated: f64, group: &Value, who: &str) {
    let real = group["summary"][who]["median"].as_f64().expect("a median");
    let off = simulated / real - 1.0;
    let agents = &group["agents"];
    assert!(
        off.abs() < TOLERANCE,
        "{agents} agents, {what}: {real} s, here {simulated} s"
    );
}

#[test]
fn crashes_are_noticed_as_fast_as_by_real_agents() {
    for group in measured("crash") {
        let figures = simulated(&group, ("serf", ""), 1);
        assert_close(
            "the first notices",
            figures.get("first_detection_s").middle,
            &group,
            "first",
        );
        assert_close(
            "all notice",
            figures.get("all_detected_s").middle,
            &group,
            "last",
        );
    }
}

#[test]
fn pauses_are_forgiven_as_by_real_agents() {
    // Near the limit, at 5 to 8 seconds, chance decides in both.
    for group in measured("pause") {
        let pause = group["pause"].as_u64().expect("seconds");
        if [3, 12].contains(&pause) && group["agents"] == 10 {
            let real = group["summary"]["reported"]["median"].as_f64();
            let share = simulated(&group, ("serf", ""), pause)
                .get("declared_dead_after_pause")
                .middle;
            let agents = &group["agents"];
            assert_eq!(
                share > 0.5,
                real > Some(0.0),
                "{agents} agents, {pause} s: {share}"
            );
        }
    }
}

#[test]
fn a_split_heals_as_soon_as_with_real_agents() {
    for group in measured("split") {
        if group["split"] == 60 {
            let figures = simulated(&group, ("serf", ""), 1);
            let real = group["summary"]["last"]["median"].as_f64();
            // Chance decides who calls whom first, so only the magnitude is compared.
            assert_eq!(figures.splits.0, 0, "every split heals");
            let [real, here] = [real, Some(figures.get("healed_after_split_s").middle)]
                .map(Option::unwrap_or_default);
            assert!(real < 10.0 && here < 10.0, "{real} s, here {here} s");
        }
    }
}

#[test]
fn a_node_that_is_alone_gives_up_as_soon_as_a_real_agent() {
    for group in measured("alone") {
        let text = format!("SuspicionMult = {}", group["suspicion_mult"]);
        let figures = simulated(&group, ("memberlist", &text), 1);
        let found = figures.get("cut_off_gives_up_s").middle;
        assert_close("a node that is alone gives up", found, &group, "first");
    }
}
