//! Comparison of the check of settings with real programs. `tests/data/agents/` has their measurements, and says how they were taken.

use crate::base::time::Span;
use crate::check::safety::{Conditions, Figures, SafetyCheck};
use crate::check::systems::Configuration;
use crate::runs::job::{JobRunner as _, JobSpec as _};
use serde_json::Value;

/// The largest deviation of a median from that of the real agents.
const TOLERANCE: f64 = 0.15;

/// The measured programs, each with the setting that was varied: its field in the measurements, and the text around its value.
const PROGRAMS: [(&str, &str, [&str; 2]); 5] = [
    ("serf", "", ["", ""]),
    ("valkey", "timeout_ms", ["cluster-node-timeout ", ""]),
    (
        "alertmanager",
        "probe_interval_ms",
        ["--cluster.probe-interval=", "ms"],
    ),
    (
        "nomad",
        "heartbeat_grace_s",
        ["server { heartbeat_grace = \"", "s\" }"],
    ),
    (
        "chitchat",
        "gossip_interval_ms",
        ["gossip_interval_ms: ", ""],
    ),
];

/// Returns the groups of a measurement.
pub(super) fn measured(program: &str, what: &str) -> Vec<Value> {
    let text = std::fs::read_to_string(format!("tests/data/agents/{program}.json"));
    let all: Value =
        serde_json::from_str(&text.expect("the measurements are there")).expect("it is JSON");
    let groups = all[what]["groups"].as_array();
    groups.expect("groups of agents").clone()
}

/// Returns the groups of all programs, each with its program and its configuration.
fn of_all(what: &str) -> impl Iterator<Item = (&'static str, String, Value)> {
    PROGRAMS
        .into_iter()
        .flat_map(move |(program, field, [before, after])| {
            // The model of chitchat is that of a cluster that has filled its windows: 1,000 gaps, about 400 rounds.
            let is_old = |group: &Value| {
                let age = group["age"]
                    .as_f64()
                    .zip(group["gossip_interval_ms"].as_f64());
                age.is_none_or(|(age, round)| age * 1e3 / round > 400.0)
            };
            let groups = measured(program, what).into_iter().filter(is_old);
            groups.map(move |group| {
                let text = group
                    .get(field)
                    .map(|value| format!("{before}{value}{after}"));
                (program, text.unwrap_or_default(), group)
            })
        })
}

/// Returns the figures of a configuration, for the same number of agents and the same pause.
fn simulated(group: &Value, system: &str, text: &str) -> Figures {
    let nodes = group["agents"].as_u64();
    let nodes = nodes.and_then(|nodes| u32::try_from(nodes).ok());
    let given = Conditions {
        nodes: nodes.expect("a number of agents"),
        pause: Span::from_millis((group["pause"].as_f64().unwrap_or(1.0) * 1e3) as u64),
        ..Conditions::default()
    };
    let configuration = Configuration::read(text, Some(system)).expect("a configuration");
    let mut safety = SafetyCheck::new(&configuration, given).expect("it can be simulated");
    let mut number = 0;
    // The runs of the configuration come first.
    while safety.needs(number) && safety.figures(1).runs == 0 {
        let outcome = serde_json::from_str(&safety.make(number)).expect("an outcome");
        safety.take(outcome);
        number += 1;
    }
    safety.figures(0)
}

fn assert_close(what: &str, simulated: f64, group: &Value, who: &str) {
    let real = group["summary"][who]["median"].as_f64().expect("a median");
    let off = simulated / real - 1.0;
    let agents = &group["agents"];
    println!("{what}, {agents} agents, {who}: {real}, here {simulated:.2}");
    assert!(
        off.abs() < TOLERANCE,
        "{what}, {agents} agents, {who}: {real}, here {simulated}"
    );
}

#[test]
fn crashes_are_noticed_as_fast_as_by_real_agents() {
    for (program, text, group) in of_all("crash") {
        let figures = simulated(&group, program, &text);
        let what = format!("{program} {text}");
        assert_close(
            &what,
            figures.get("first_detection_s").middle,
            &group,
            "first",
        );
        // In that measurement, nodes that had been stopped before judge late.
        if program != "chitchat" {
            assert_close(&what, figures.get("all_detected_s").middle, &group, "last");
        }
    }
}

#[test]
fn pauses_are_forgiven_as_by_real_agents() {
    for (program, text, group) in of_all("pause") {
        if program == "serf" && group["agents"] != 10 {
            continue;
        }
        let runs = group["runs"].as_array().expect("runs");
        let dead = runs.iter().filter(|run| run["failed"][0].is_number());
        let real = dead.count() as f64 / runs.len() as f64;
        let figures = simulated(&group, program, &text);
        let here = figures.get("declared_dead_after_pause").middle;
        let what = format!(
            "{program} {text}, {} agents, {} s",
            group["agents"], group["pause"]
        );
        println!("{what}: {real:.2} of {} runs, here {here:.2}", runs.len());
        // A dozen runs leave much to chance.
        assert!((here - real).abs() < 0.35, "{what}: {real}, here {here}");
        assert!(real == 0.0 || !figures.is_safe(), "{what} is not safe");
    }
}

#[test]
fn a_split_heals_as_soon_as_with_real_agents() {
    for group in measured("serf", "split") {
        if group["split"] == 60 {
            let figures = simulated(&group, "serf", "");
            let real = group["summary"]["last"]["median"].as_f64();
            // Chance decides who calls whom first, so only the magnitude is compared.
            assert_eq!(figures.splits, (0, 9), "every split heals");
            let [real, here] = [real, Some(figures.get("healed_after_split_s").middle)]
                .map(|seconds| seconds.expect("the split was measured"));
            println!(
                "split, {} agents: {real} s, here {here:.2} s",
                group["agents"]
            );
            assert!(real < 10.0 && here < 10.0, "{real} s, here {here} s");
        }
    }
}

#[test]
fn a_node_that_is_alone_gives_up_as_soon_as_a_real_agent() {
    for group in measured("serf", "alone") {
        let text = format!("SuspicionMult = {}", group["suspicion_mult"]);
        let found = simulated(&group, "memberlist", &text).get("cut_off_gives_up_s");
        assert_close(&text, found.middle, &group, "first");
    }
}

#[test]
fn an_update_reaches_everyone_as_soon_as_an_event_of_real_agents() {
    for group in measured("serf", "event") {
        let text = format!("{{ \"profile\": {} }}", group["profile"]);
        let found = simulated(&group, "serf", &text).get("update_reached_all_s");
        assert_close(&text, found.middle, &group, "all");
    }
}

#[test]
fn a_node_at_rest_sends_as_many_bytes_as_a_real_agent() {
    for group in measured("serf", "traffic") {
        let found = simulated(&group, "serf", "").get("bytes_per_node_s");
        assert_close("traffic", found.middle, &group, "bytes");
    }
}
