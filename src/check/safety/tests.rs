use super::*;
use crate::check::answer::{Answer, Verdict, chance};
use crate::check::systems::SYSTEMS;
use crate::experiments::job::{AnyJob as _, Job, JobRunner as _};
use crate::scenario::file::ScenarioFile;

mod advice;
mod cases;

const RESOLVER: &str =
    "akka.cluster.downing-provider-class = \"akka.cluster.sbr.SplitBrainResolverProvider\"\n";

fn among(nodes: u32, pause: f64) -> Conditions {
    Conditions {
        nodes,
        pause: Span::from_millis((pause * 1e3) as u64),
        ..Conditions::default()
    }
}

fn asked(text: &str, system: &str, given: Conditions, within: Option<u64>) -> SafetyCheck {
    let system = Some(system).filter(|name| !name.is_empty());
    let configuration = Configuration::read(text, system).expect(text);
    SafetyCheck::asked(&configuration, given, within.map(Span::from_secs)).expect(text)
}

fn finished(safety: SafetyCheck) -> SafetyCheck {
    let mut job = Job::of(safety);
    job.go_on(&|| false);
    job.work
}

/// Returns the finished check of a configuration; an empty `system` is found from the text.
fn checked(text: &str, system: &str, given: Conditions) -> SafetyCheck {
    finished(asked(text, system, given, None))
}

/// Returns the advice as `name value`, without sections.
fn advice_in(answer: &Answer) -> Vec<String> {
    let short = |name: &str| name.rsplit('.').next().unwrap_or_default().to_owned();
    let all = answer.advice.iter();
    all.map(|advice| format!("{} {}", short(&advice.name), advice.value.trim_matches('"')))
        .collect()
}

fn survives(safety: &SafetyCheck) -> f64 {
    safety.figures(0).longest_pause.expect("a longest pause")
}

fn notices(safety: &SafetyCheck) -> f64 {
    safety.figures(0).get("first_detection_s").middle
}

#[test]
fn every_system_has_a_model_and_its_defaults_get_no_advice_to_lower_anything() {
    for system in SYSTEMS.iter() {
        let configuration = Configuration::read("", Some(system.name)).expect("defaults");
        let safety = checked("", system.name, among(6, 2.0));
        let answer = safety.report();
        assert_ne!(answer.evidence, Evidence::MistakesOnly, "{}", system.name);
        assert!(safety.runs_before(1) <= RUNS, "{}", system.name);
        let never_heals = ["memberlist", "Loki, Mimir, Tempo", "foca"].contains(&system.name);
        let expected = if never_heals {
            Verdict::Unsafe
        } else {
            Verdict::Safe
        };
        assert_eq!(
            answer.pools[0].verdict, expected,
            "{}: {answer:?}",
            system.name
        );
        for advice in &answer.advice {
            let default = configuration.default_amount(&advice.name).number();
            assert!(advice.paste.amount.number() >= default, "{advice:?}");
        }
        assert!(
            answer.verdict == Verdict::Unsafe || answer.advice.is_empty(),
            "{answer:?}"
        );
        ScenarioFile::parse(&safety.example(0, safety.place(0).1)).expect("a scenario");
    }
}

#[test]
fn deadlines_follow_from_the_rules_of_each_system() {
    let phi = "hazelcast.heartbeat.failuredetector.type = phi-accrual";
    for (system, text, nodes, pause, crash) in [
        ("Nomad", "", 20, 10.0, 16.0..19.0),
        // 50 heartbeats a second stretch the TTL to 100 s.
        ("Nomad", "", 5_000, 10.0, 75.0..100.0),
        ("ScyllaDB", "", 20, 20.0, 22.0..22.3),
        ("Hazelcast", "", 20, 55.0, 59.0..61.0),
        ("Hazelcast", phi, 20, 60.58, 64.5..66.5),
        ("Loki", "", 20, 53.37, 57.0..58.5),
        // Unreachable after 3 s and 5.2 deviations, and downed 20 s later.
        ("Akka", RESOLVER, 20, 21.52, 23.5..24.5),
        ("Redis", "", 6, 15.0, 20.0..24.0),
    ] {
        let safety = checked(text, system, among(nodes, 2.0));
        let found = (survives(&safety), notices(&safety));
        assert!(
            (found.0 - pause).abs() < 0.02 && crash.contains(&found.1),
            "{system} {text}: {found:?}"
        );
    }
}

#[test]
fn cassandra_convicts_after_eighteen_mean_gaps() {
    let figures = checked("", "Cassandra", among(20, 2.0)).figures(0);
    let [first, all] = ["first_detection_s", "all_detected_s"].map(|name| figures.get(name).middle);
    assert!(
        (20.0..22.0).contains(&first) && (23.5..26.0).contains(&all),
        "{first} {all}"
    );
}

#[test]
fn over_tcp_a_lost_packet_is_a_delay() {
    let with = |loss| {
        checked(
            "",
            "ScyllaDB",
            Conditions {
                loss,
                ..among(6, 2.0)
            },
        )
    };
    // 99 of 100 messages need at most one repetition, after 200 ms.
    assert!((survives(&with(50_000)) - 19.8).abs() < 1e-6);
    assert_eq!(with(50_000).report().verdict, Verdict::Safe);
    assert_eq!(with(900_000).report().verdict, Verdict::Unsafe);
}

#[test]
fn no_system_is_safe_if_nearly_all_messages_are_lost() {
    for system in SYSTEMS.iter() {
        let given = Conditions {
            loss: 990_000,
            ..among(3, 2.0)
        };
        let mut job = Job::of(asked("", system.name, given, None));
        while job.work.results.is_empty() {
            job.bring(job.done(), &job.work.make(job.done()))
                .expect("an outcome");
        }
        assert_ne!(job.work.report().verdict, Verdict::Safe, "{}", system.name);
    }
}

#[test]
fn there_is_no_verdict_before_the_runs_of_the_user_are_done() {
    let mut job = Job::of(asked("cluster-node-timeout 5000", "", among(6, 2.0), None));
    for number in 0..job.work.runs_before(1) {
        assert_eq!(job.work.report().verdict, Verdict::Running);
        assert!(job.work.answer().is_empty() && !job.work.figures(0).is_safe());
        job.bring(number, &job.work.make(number))
            .expect("an outcome");
    }
    let answer = job.work.report();
    let pause = &answer.pools[0].figures[0];
    assert_eq!(
        (answer.verdict, pause.value.as_deref(), &pause.default),
        (Verdict::Safe, Some("5 s"), &None)
    );
    // The defaults follow, and nothing else.
    job.go_on(&|| false);
    assert_eq!(
        job.work.report().pools[0].figures[0].default.as_deref(),
        Some("15 s")
    );
    assert_eq!(job.done(), job.work.runs_before(2));
}

#[test]
fn workers_come_to_the_same_answer() {
    for (system, pause) in [
        ("Serf", 6.0),
        ("Quickwit", 5.0),
        ("Nomad", 15.0),
        ("Lotus", 1.0),
    ] {
        let safety = asked("", system, among(4, pause), None);
        let worker = SafetyCheck::ordered(&safety.order()).expect("an order");
        let mut job = Job::of(safety.clone());
        while let Some(number) = job.hand_out(&|_| false) {
            job.bring(number, &worker.make(number)).expect("an outcome");
        }
        assert_eq!(job.work.report(), finished(safety).report(), "{system}");
    }
}

#[test]
fn a_crash_tells_the_same_chance_as_pauses_of_that_length() {
    // A pause that is survived leaves the curve as the crashes give it.
    let [short, long] = [1.0, 6.0].map(|pause| checked("", "Serf", among(10, pause)).figures(0));
    let estimated = chance(&short.curve, 6.0);
    let tried = long.get("declared_dead_after_pause").middle;
    assert!((estimated - tried).abs() < 0.2, "{estimated} {tried}");
}

#[test]
fn the_curve_passes_through_the_share_that_the_verdict_names() {
    let consul = "gossip_lan {\n probe_interval = \"500ms\"\n probe_timeout = \"200ms\"\n suspicion_mult = 2\n}";
    for (text, nodes, pause) in [(consul, 20, 2.0), ("cluster-node-timeout 5000", 6, 7.0)] {
        let safety = checked(text, "", among(nodes, pause));
        let (answer, (harmed, all)) = (safety.report(), safety.figures(0).harmed);
        let cases = format!("in {harmed} of {all} cases");
        assert!(answer.sentence.contains(&cases), "{}", answer.sentence);
        let curve = &answer.pools[0].curve;
        let off = chance(curve, pause) - harmed as f64 / all as f64;
        assert!(off.abs() < 1e-9, "{cases}: {curve:?}");
        assert!(curve.is_sorted_by(|one, next| one.0 <= next.0 && one.1 <= next.1));
        assert_eq!(curve.last().map(|last| last.1), Some(1.0));
    }
}

#[test]
fn advice_against_false_deaths_does_not_rest_on_luck() {
    let safety = checked(
        "",
        "Consul",
        Conditions {
            loss: 300_000,
            ..among(12, 2.0)
        },
    );
    assert_eq!(safety.results[0].failing, Some(Failing::FalseDeaths));
    let advised = safety.advised(&safety.pools[0]).expect("advice");
    assert!(safety.results[advised].longest_pause > Some(1.8 * survives(&safety)));
}

#[test]
fn a_pause_is_not_survived_if_the_objection_does_not_spread() {
    let text = "gossip_lan { retransmit_mult = 0 }";
    let safety = checked(text, "Consul", among(8, 3.0));
    assert!(
        survives(&safety) < 3.0 && notices(&safety) > 5.0,
        "{:?}",
        safety.answer()
    );
}

#[test]
fn a_large_room_holds_many_trials_and_a_larger_one_is_extrapolated() {
    let safety = asked("", "Consul", among(200, 2.0), None);
    assert_eq!(safety.runs_before(1), 4 + 4 + 7 + 9);
    let outcome: SafetyOutcome = serde_json::from_str(&safety.make(0)).expect("an outcome");
    let firsts: Vec<f64> = outcome
        .silences
        .iter()
        .flatten()
        .map(|one| one.first)
        .collect();
    // A probe, and a suspicion of 4 s times log10 200.
    assert!(
        firsts.len() == 10 && firsts.iter().all(|first| (10.1..16.0).contains(first)),
        "{firsts:?}"
    );
    for (system, nodes, expected) in [
        ("Consul", 30, None),
        ("Consul", 5_000, Some("from 1,000 nodes")),
        ("Redis", 5_000, Some("from 100 nodes")),
        ("Lotus", 101, Some("from 100 nodes")),
        ("Cassandra", 5_000, None),
    ] {
        let said = asked("", system, among(nodes, 2.0), None)
            .report()
            .pools
            .remove(0)
            .extrapolated;
        assert_eq!(said.is_some(), expected.is_some(), "{system}");
        assert!(
            said.unwrap_or_default()
                .contains(expected.unwrap_or_default()),
            "{system}"
        );
    }
}

#[test]
fn the_suspicion_of_foca_does_not_grow_with_the_room() {
    let text = "suspect_to_down_after = 4s";
    let [few, many] =
        [5, 60].map(|nodes| survives(&checked(text, "foca (LAN)", among(nodes, 1.0))));
    assert!(
        (4.4..5.1).contains(&few) && (4.4..5.1).contains(&many),
        "{few} {many}"
    );
}

#[test]
fn the_gossip_factor_decides_how_many_peers_get_gossip() {
    let messages = |factor| {
        let text = format!("Dlazy = 0\nGossipFactor = {factor}");
        let outcome = asked(&text, "gossipsub (Go)", among(30, 1.0), None).make(0);
        serde_json::from_str::<SafetyOutcome>(&outcome)
            .expect("an outcome")
            .messages
    };
    assert!(messages(0.1) < messages(0.25) && messages(0.25) < messages(0.9));
    assert!(
        asked("", "Lotus", among(6, 1.0), None).points[0]
            .protocol
            .ends_with("factor 10")
    );
}

#[test]
fn a_thin_mesh_misses_messages_and_gets_the_default_back() {
    let answer = checked("active_view_capacity = 2", "iroh-gossip", among(20, 2.0)).report();
    assert!(
        answer
            .conclusion()
            .starts_with("Not safe. Right after a tenth"),
        "{answer:?}"
    );
    assert_eq!(advice_in(&answer), ["active_view_capacity 5"]);
}

/// Returns the names of all settings that change a model, each with its system.
fn modelled_settings() -> impl Iterator<Item = (&'static str, &'static str)> {
    SYSTEMS.iter().flat_map(|system| {
        let configuration = Configuration::read("", Some(system.name)).expect("defaults");
        let values = vendors::Values::of(&configuration, &[]);
        Setup::of(&values, among(3, 2.0)).expect("a model");
        let keys = values.keys_read().into_iter();
        let keys = keys.filter(|key| !key.is_fixed && Amount::read(key.usual).number().is_some());
        keys.map(|key| (system.name, key.names[0]))
    })
}

#[test]
fn a_value_that_no_setting_can_have_is_never_safe() {
    for (system, name) in modelled_settings() {
        for value in ["18446744073709551616", "0,2s", "${TIME}"] {
            let safety = asked(
                &format!("{name} = \"{value}\""),
                system,
                among(3, 2.0),
                None,
            );
            let answer = safety.report();
            let is_forbidden = answer.verdict != Verdict::Running || !answer.doubts.is_empty();
            assert!(is_forbidden, "{system}: {name} {value}");
        }
    }
}

#[test]
fn an_extreme_value_is_refused_or_simulated() {
    for (system, name) in modelled_settings() {
        for value in "0 1ms 100 2400h 1000000000".split(' ') {
            let safety = asked(&format!("{name} = {value}"), system, among(3, 2.0), None);
            // The commands of a run are checked when it begins.
            for point in 0..safety.points.len() {
                safety.begin(safety.runs_before(point + 1) - 1);
            }
            let outcome = serde_json::from_str::<SafetyOutcome>(&safety.make(0));
            assert!(outcome.is_ok(), "{system}: {name} {value}");
        }
    }
}

#[test]
fn rounds_that_cannot_be_simulated_are_refused() {
    let configuration = Configuration::read("gossip_lan { probe_interval = \"8h\" }", None);
    let why = SafetyCheck::new(&configuration.expect("Consul"), among(3, 2.0)).err();
    let expected = "gossip_lan.probe_interval gives rounds of 8h, and the simulation can have 1ms to 1h; check its value and its unit";
    assert_eq!(why.as_deref(), Some(expected));
}

#[test]
fn a_check_that_needs_too_much_work_ends_without_a_verdict() {
    // News that is sent to nobody keeps the ticks going.
    let text =
        "gossip_lan {\n probe_interval = \"1h\"\n gossip_interval = \"1ms\"\n gossip_nodes = 0\n}";
    let safety = checked(text, "Consul", among(3, 2.0));
    assert_eq!(safety.outcomes.len(), 1);
    let said = safety.answer().join(" ");
    assert!(
        said.starts_with("Cannot tell. These settings are too much work"),
        "{said}"
    );
}

#[test]
fn the_evidence_names_a_program_whose_measurements_are_there() {
    for system in SYSTEMS.iter() {
        let evidence = asked("", system.name, among(6, 2.0), None).evidence;
        if let Evidence::Measured(words) = evidence {
            let program = words
                .trim_start_matches("the ")
                .split([' ', ',', '\''])
                .next();
            let program = program.unwrap_or_default().to_lowercase();
            let file = format!("tests/agents/{program}.json");
            assert!(std::path::Path::new(&file).exists(), "{}", system.name);
        }
    }
    let consul = asked("", "Consul", among(6, 2.0), None).evidence.label();
    assert!(
        consul.starts_with("model measured against Serf"),
        "{consul}"
    );
}

#[test]
fn the_varied_setting_is_that_of_the_first_release_whatever_is_advised() {
    for (text, within, varied, value) in [
        (RESOLVER, None, "acceptable-heartbeat-pause", "3s"),
        ("gossip_lan {}", Some(3), "suspicion_mult", "4"),
        ("gossip_interval_ms: 100", None, "phi_threshold", "8"),
    ] {
        let safety = asked(text, "", among(6, 2.0), within);
        assert!(safety.varied.ends_with(varied), "{}", safety.varied);
        assert_eq!(safety.points[0].value, value);
    }
}
