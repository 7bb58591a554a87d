use super::*;
use crate::experiments::job::JobRunner as _;

fn safety(text: &str, system: &str, nodes: u32, pause: u64) -> SafetyCheck {
    let configuration = Configuration::read(text, Some(system)).expect(text);
    let given = Conditions {
        nodes,
        pause: Span::from_secs(pause),
        ..Conditions::default()
    };
    SafetyCheck::new(&configuration, given).expect(text)
}

/// Computes some runs of one kind for a value.
fn fill(safety: &mut SafetyCheck, point: usize, trouble: Fault, runs: usize) {
    let of_kind = |number: &u64| safety.place(*number).1 == trouble;
    let numbers = (0..RUNS)
        .map(|nth| point as u64 * RUNS + nth)
        .filter(of_kind)
        .take(runs);
    let all: Vec<SafetyOutcome> = numbers
        .map(|number| serde_json::from_str(&safety.make(number)).expect("an outcome"))
        .collect();
    safety.outcomes[point].extend(all);
}

#[test]
fn serf_forgives_a_pause_of_four_seconds_but_not_one_of_twelve() {
    // Real agents do the same. In a small room news is sent only four times, so a few do not hear an objection in time.
    for (pause, is_condemned) in [(4, false), (12, true)] {
        let mut safety = safety("", "serf", 8, pause);
        fill(&mut safety, 0, Fault::Pause, 20);
        let (dead, pauses) = safety.figures(0).harmed;
        assert_eq!(pauses, 20);
        assert_eq!(dead == pauses, is_condemned, "{pause} s: {dead}");
        assert!(is_condemned || dead < 5, "{pause} s: {dead}");
    }
}

#[test]
fn a_trial_that_ends_early_always_ends_at_the_same_point() {
    let mut safety = safety("", "serf", 30, 2);
    fill(&mut safety, 0, Fault::Crash, 3);
    let sent = safety.outcomes[0]
        .iter()
        .filter_map(|run| run.values.value(MeasureId::Messages));
    assert_eq!(sent.collect::<Vec<_>>(), [2941, 2893, 2899]);
}

#[test]
fn chitchat_gives_up_after_eight_mean_intervals() {
    // `SamplingWindow::phi` in chitchat 0.13 is the silence divided by the mean interval, without the factor of Cassandra.
    let mut safety = safety("", "quickwit", 8, 2);
    fill(&mut safety, 0, Fault::Crash, 10);
    let found = safety.figures(0).get("first_detection_s").middle;
    assert!((7.0..8.1).contains(&found), "{found}");
}

#[test]
fn five_nodes_with_a_higher_suspicion_mult_have_less_time_to_object() {
    // With real agents, four of five of which were stopped, the fifth gave up after 26 s with 4 and after 8 s with 6.
    let mut safety = safety("SuspicionMult = 6", "memberlist", 5, 2);
    let four = safety
        .points
        .iter()
        .position(|point| point.value == "4")
        .expect("the default is compared");
    for (point, expected) in [(0, 7.0..10.0), (four, 25.0..28.0)] {
        fill(&mut safety, point, Fault::CutOff, 20);
        let found = safety.figures(point).get("cut_off_gives_up_s").middle;
        assert!(
            expected.contains(&found),
            "{}: {found}",
            safety.points[point].value
        );
    }
    let said = safety.answer().join(" ");
    assert!(
        said.contains("SuspicionMult 6 leaves others less time to object than 4 does"),
        "{said}"
    );
}

#[test]
fn every_system_can_be_simulated() {
    let mut about_news = Vec::new();
    for system in crate::check::systems::SYSTEMS.iter() {
        let mut safety = safety("", system.name, 20, 2);
        let trouble = safety.place(1).1;
        fill(&mut safety, 0, trouble, 1);
        let figures = safety.figures(0);
        if safety.is_about_news {
            about_news.push(system.name);
            assert_eq!(figures.harmed, (0, 1), "{}", system.name);
        } else {
            let first = figures.get("first_detection_s").middle;
            assert!(first > 1.0, "{}: {first}", system.name);
        }
    }
    let spreading = about_news
        .iter()
        .filter(|name| name.contains("gossip") || ["Ethereum", "Lotus"].contains(name));
    assert_eq!(spreading.count(), about_news.len(), "{about_news:?}");
    assert!(about_news.len() > 4);
}

#[test]
fn false_alarms_while_nodes_start_do_not_count() {
    // Redis forgives a silence of 15 s, but some of its nodes declare others dead in the first half minute.
    let mut safety = safety("", "redis", 5, 2);
    fill(&mut safety, 0, Fault::Pause, 10);
    assert_eq!(safety.figures(0).harmed, (0, 10));
}

#[test]
fn a_thin_mesh_misses_messages_when_nodes_crash() {
    let mut safety = safety("active_view_capacity = 2", "iroh-gossip", 20, 2);
    let five = safety.points.iter().position(|point| point.value == "5");
    let missed = [0, five.expect("the default is compared")].map(|point| {
        fill(&mut safety, point, Fault::Outage, 3);
        safety.figures(point).harmed
    });
    assert_eq!(missed, [(3, 3), (0, 3)]);
    let said = safety.answer().join(" ");
    assert!(
        said.starts_with("Not safe: right after 2 nodes had crashed, some messages did not"),
        "{said}"
    );
}

#[test]
fn advice_keeps_a_margin_and_is_never_far_below_the_default() {
    // All values pass every run: a low one is as safe as the others only by luck, or because the model is kinder than the world.
    let mut safety = safety("SuspicionMult = 16", "memberlist", 8, 1);
    let of = |at: usize, is_harmful: bool| {
        let values = vec![None::<u64>; crate::analysis::measures::MEASURES.len()];
        let mut values = serde_json::json!(values);
        // The time, false alarms, and the first detection.
        values[5] = 60_000_000.into();
        values[6] = u64::from(is_harmful).into();
        values[9] = (1_000_000 * (at as u64 + 1)).into();
        serde_json::json!({ "trouble": "Crash", "values": values, "gave_up": null })
    };
    let order = safety.in_order();
    let value =
        |safety: &SafetyCheck, at: Option<usize>| at.map(|at| safety.points[at].value.clone());
    for (place, point) in order.iter().enumerate() {
        let outcome: SafetyOutcome = serde_json::from_value(of(place, false)).expect("an outcome");
        safety.outcomes[*point] = vec![outcome; 80];
    }
    // The default is 4.
    assert_eq!(value(&safety, safety.recommended()).as_deref(), Some("2"));
    // If 2 has a false alarm, 3 has no margin.
    let two = safety.points.iter().position(|point| point.value == "2");
    let outcome = serde_json::from_value(of(0, true)).expect("an outcome");
    safety.outcomes[two.expect("half of the default")][0] = outcome;
    assert_eq!(value(&safety, safety.recommended()).as_deref(), Some("4"));
    // A few runs prove nothing.
    for outcomes in &mut safety.outcomes {
        outcomes.truncate(20);
    }
    assert_eq!(safety.recommended(), None);
}

/// Returns the check of one setting among three nodes, or the refusal.
fn with_setting(system: &str, name: &str, value: &str) -> Result<SafetyCheck, String> {
    let configuration = Configuration::read(&format!("{name} = {value}"), Some(system))?;
    let given = Conditions {
        nodes: 3,
        ..Conditions::default()
    };
    SafetyCheck::new(&configuration, given)
}

/// Returns the names of all settings that change the simulation, each with its system.
fn simulated_settings() -> impl Iterator<Item = (&'static str, &'static str)> {
    crate::check::systems::SYSTEMS.iter().flat_map(|system| {
        let keys = system.keys.iter().filter(|key| !key.is_fixed);
        let keys = keys.filter(|key| key.concept.is_some_and(|own| !own.option.is_empty()));
        keys.map(|key| (system.name, key.names[0]))
    })
}

#[test]
fn a_value_that_no_setting_can_have_is_refused_by_name() {
    let endless = "9".repeat(400);
    let values =
        "-1|-5s|time.Duration(-5)|NaN|inf|1e9|18446744073709551616|9999999h|0,2s|${TIME}|\"\"";
    for (system, name) in simulated_settings() {
        for value in values.split('|').chain([&*endless]) {
            // Outside quotes, a brace or a comma would end the value.
            let value = format!("\"{}\"", value.trim_matches('"'));
            let why = with_setting(system, name, &value).err().unwrap_or_default();
            let expected = format!("the value of {name} cannot be read as ");
            assert!(why.starts_with(&expected), "{name} {value}: {why}");
        }
    }
}

#[test]
fn an_extreme_value_is_refused_or_simulated() {
    for (system, name) in simulated_settings() {
        for value in "0 0.001ms 1ms 100 1h 8h 2400h 1000000000 true".split(' ') {
            let Ok(safety) = with_setting(system, name, value) else {
                continue;
            };
            // The commands of a run are checked when it begins.
            for point in 0..safety.points.len() as u64 {
                safety.begin(point * RUNS + 9);
            }
            safety.make(0);
        }
    }
}

#[test]
fn rounds_that_cannot_be_simulated_are_refused() {
    for (system, name, value, round) in [
        ("Consul", "gossip_lan.probe_interval", "8h", "8h"),
        ("Consul", "gossip_lan.probe_interval", "0s", "0ms"),
        ("memberlist", "ProbeInterval", "500us", "0.5ms"),
        (
            "Hazelcast",
            "hazelcast.heartbeat.interval.seconds",
            "0",
            "0ms",
        ),
        ("Redis", "cluster-node-timeout", "0", "0ms"),
        ("Redis", "cluster-node-timeout", "14400000", "2h"),
    ] {
        let expected = format!(
            "{name} gives rounds of {round}, and the simulation can have 1ms to 1h; check its value and its unit"
        );
        assert_eq!(with_setting(system, name, value).err(), Some(expected));
    }
}

#[test]
fn settings_that_never_notice_a_crash_are_not_called_safe() {
    let name = "cluster.failure-detector.acceptable-heartbeat-pause";
    let mut safety = with_setting("Akka", name, "1h").expect("it can be simulated");
    fill(&mut safety, 0, Fault::Pause, 2);
    fill(&mut safety, 0, Fault::Crash, 2);
    assert!(!safety.figures(0).is_safe());
    let said = safety.answer().join(" ");
    let expected = "Cannot tell: nodes did not tell a crashed node from a living one within 300s";
    assert!(said.starts_with(expected), "{said}");
}

#[test]
fn a_check_that_needs_too_much_work_ends_without_a_verdict() {
    // News that is sent to nobody keeps the ticks going.
    let text = "ProbeInterval = 1h\nGossipInterval = 1ms\nGossipNodes = 0";
    let mut safety = safety(text, "memberlist", 3, 2);
    fill(&mut safety, 0, Fault::Crash, 1);
    assert!(!safety.needs(1) && !safety.figures(0).is_safe());
    let said = safety.answer().join(" ");
    let expected = "Cannot tell: these settings are too much work";
    assert!(said.starts_with(expected), "{said}");
}

#[test]
fn a_very_long_pause_is_not_simulated_to_its_end() {
    let mut safety = safety("cluster-node-timeout 10", "Redis", 3, 3_600);
    fill(&mut safety, 0, Fault::Pause, 1);
    assert_eq!(safety.figures(0).harmed, (1, 1));
    assert_eq!(safety.why_unanswered(), None);
}
