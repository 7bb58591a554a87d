use super::*;
use crate::base::stats::Interval;
use crate::check::amount::Amount;
use crate::check::answer::Verdict::{self, Running, Safe, Unsafe};
use crate::check::answer::chance;
use crate::check::configuration::Configuration;
use crate::check::configuration::keys::Role;
use crate::check::configuration::setup::Values;
use crate::check::systems::SYSTEMS;
use crate::check::systems::tests::read;
use crate::runs::job::{AnyJob as _, Job, JobRunner as _};
use crate::runs::scenario::ScenarioFile;

mod advice;
mod cases;
mod figures;
mod joins;
mod places;
mod timers;

impl Figures {
    /// Returns an estimate by its name in `--json`; zero if there is none.
    pub(crate) fn get(&self, name: &str) -> Interval {
        let found = self.estimates.iter().find(|(it, _)| *it == name);
        found.expect(name).1
    }

    /// Returns whether the longest pause is survived, crashes are noticed and splits are resolved, or every message reached everyone.
    pub(crate) fn is_safe(&self) -> bool {
        let has_failed = self.failing.is_some() || self.split_stays || self.has_flaw;
        self.runs > 0 && !has_failed && !self.is_inconclusive
    }
}

impl SafetyCheck {
    /// Returns the answer for the configuration, a sentence each: the verdict first. It is empty until there is a verdict.
    pub(crate) fn answer(&self) -> Vec<String> {
        let answer = self.report();
        if answer.verdict == Verdict::Running {
            return Vec::new();
        }
        let mut said = vec![answer.conclusion()];
        for pool in answer.pools {
            for figure in &pool.figures {
                let name = &pool.name;
                let label = figure.label;
                let detail = &figure.detail;
                let value = figure.value.as_deref().unwrap_or_default();
                let words = format!("{name} {label} {value} {detail}");
                said.push(match figure.basis {
                    Basis::Borrowed(..) => format!("{} ({}).", words.trim(), figure.basis.label()),
                    Basis::Measured(_) | Basis::Modelled => format!("{}.", words.trim()),
                });
            }
            said.extend(
                pool.notes
                    .into_iter()
                    .chain(pool.method)
                    .chain(pool.extrapolated),
            );
        }
        said.push(format!("Tried: {}", answer.tried));
        for advice in &answer.advice {
            let pastes = advice.pastes();
            let settings = pastes.map(|it| format!("{} to {}", it.name, it.value));
            let settings = settings.collect::<Vec<_>>().join(" and ");
            said.push(format!("Set {settings}. {}", advice.reason));
        }
        said
    }
}

impl SafetyCheck {
    /// Returns the check of a configuration.
    pub(crate) fn new(configuration: &Configuration, given: Conditions) -> Result<Self, String> {
        given.check()?;
        let check = Self::plan(configuration, given, None)?;
        match check.pools.iter().find_map(|pool| pool.refusal.clone()) {
            Some(why) if check.points.is_empty() => Err(why),
            _ => Ok(check),
        }
    }
}

const RESOLVER: &str =
    "akka.cluster.downing-provider-class = \"akka.cluster.sbr.SplitBrainResolverProvider\"\n";

fn among(nodes: u32, pause: f64) -> Conditions {
    Conditions {
        nodes,
        pause: Span::from_millis((pause * 1e3) as u64),
        rejoin: Some(Rejoin::NEVER),
        ..Conditions::default()
    }
}

fn rejoining(nodes: u32, pause: f64, rejoin: &str) -> Conditions {
    let rejoin = Rejoin::parse(rejoin).ok();
    Conditions {
        rejoin,
        ..among(nodes, pause)
    }
}

fn lossy(nodes: u32, loss: u32) -> Conditions {
    let given = among(nodes, 2.0);
    Conditions { loss, ..given }
}

/// Returns a check whose runs with the user's values are done.
fn begun(safety: SafetyCheck) -> SafetyCheck {
    let mut job = Job::of(safety);
    while job.work.results.is_empty() {
        let outcome = job.work.make(job.done());
        job.bring(job.done(), &outcome).expect("an outcome");
    }
    job.work
}

fn asked(text: &str, system: &str, given: Conditions) -> SafetyCheck {
    SafetyCheck::plan(&read(text, system), given, None).expect(text)
}

fn with_goal(text: &str, given: Conditions, within: Option<u64>) -> SafetyCheck {
    SafetyCheck::plan(&read(text, ""), given, within.map(Span::from_secs)).expect(text)
}

fn finished(safety: SafetyCheck) -> SafetyCheck {
    let mut job = Job::of(safety);
    job.go_on(&|| false);
    job.work
}

/// Returns the finished check of a configuration; an empty `system` is found from the text.
fn checked(text: &str, system: &str, given: Conditions) -> SafetyCheck {
    finished(asked(text, system, given))
}

fn first_outcome(safety: &SafetyCheck) -> SafetyOutcome {
    serde_json::from_str(&safety.make(0)).expect("an outcome")
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_defaults_of_every_system_are_safe_unless_a_split_stays() {
    for system in SYSTEMS.iter() {
        let safety = checked("", system.name, among(3, 2.0));
        let answer = safety.report();
        assert_ne!(answer.evidence, Evidence::MistakesOnly, "{}", system.name);
        let never_heals = ["memberlist", "Loki, Mimir, Tempo", "foca"].contains(&system.name);
        let expected = if never_heals { (Unsafe, 1) } else { (Safe, 0) };
        let found = (answer.verdict, answer.advice.len());
        assert_eq!(found, expected, "{answer:?}");
        ScenarioFile::parse(&safety.example(0, safety.variants[0].runs[0])).expect("a scenario");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
#[rustfmt::skip]
fn figures_follow_from_the_rules_of_each_system() {
    let phi = "hazelcast.heartbeat.failuredetector.type = phi-accrual";
    let foca = "suspect_to_down_after = 4s";
    let about = |seconds: f64| seconds - 0.02..seconds + 0.02;
    let any = || 0.0..f64::MAX;
    // The longest pause, and the times until the first node and all nodes notice a crash.
    for (system, text, given, ranges) in [
        ("Nomad", "", among(20, 2.0), [about(10.0), 16.0..19.0, any()]),
        // 50 heartbeats a second stretch the TTL to 100 s.
        ("Nomad", "", among(5_000, 2.0), [about(10.0), 75.0..100.0, any()]),
        ("ScyllaDB", "", among(20, 2.0), [about(20.0), 22.0..22.3, any()]),
        // Over TCP, 99 of 100 messages need at most one repetition, after 200 ms.
        ("ScyllaDB", "", lossy(6, 50_000), [about(19.8), any(), any()]),
        ("Hazelcast", "", among(20, 2.0), [about(55.0), 59.0..61.0, any()]),
        ("Hazelcast", phi, among(20, 2.0), [about(60.58), 64.5..66.5, any()]),
        ("Loki", "", among(20, 2.0), [about(53.37), 57.0..58.5, any()]),
        // Unreachable after 3 s and 5.2 deviations, and downed 20 s later.
        ("Akka", RESOLVER, among(20, 2.0), [about(21.52), 23.5..24.5, any()]),
        ("Redis", "", among(6, 2.0), [about(15.0), 20.0..24.0, any()]),
        // Eighteen mean gaps.
        ("Cassandra", "", among(20, 2.0), [any(), 20.0..22.0, 23.5..26.0]),
        // A pause is not survived if the objection does not spread.
        ("Consul", "gossip_lan { retransmit_mult = 0 }", among(8, 3.0), [0.0..3.0, 5.0..f64::MAX, any()]),
        // Its suspicion does not grow with the room.
        ("foca (LAN)", foca, among(5, 1.0), [4.4..5.1, any(), any()]),
        ("foca (LAN)", foca, among(60, 1.0), [4.4..5.1, any(), any()]),
    ] {
        let figures = begun(asked(text, system, given)).figures(0);
        let [first, all] = ["first_detection_s", "all_detected_s"].map(|name| figures.get(name).middle);
        let times = [figures.longest_pause.expect(system), first, all];
        assert!(ranges.iter().zip(times).all(|(range, it)| range.contains(&it)), "{system} {text}: {times:?}");
    }
}

#[test]
#[ignore = "slow"]
fn no_system_is_safe_if_nearly_all_messages_are_lost() {
    for system in SYSTEMS.iter() {
        let safety = begun(asked("", system.name, lossy(3, 990_000)));
        assert!(safety.runs_before(1) <= 100, "{}", system.name);
        assert_ne!(safety.report().verdict, Safe, "{}", system.name);
    }
}

#[test]
fn there_is_no_verdict_before_the_runs_of_the_user_are_done() {
    let mut job = Job::of(asked("cluster-node-timeout 5000", "", among(6, 2.0)));
    for number in 0..job.work.runs_before(1) {
        assert_eq!(job.work.report().verdict, Running);
        assert!(job.work.answer().is_empty() && !job.work.figures(0).is_safe());
        let outcome = job.work.make(number);
        job.bring(number, &outcome).expect("an outcome");
    }
    let pause = |safety: &SafetyCheck| safety.report().pools[0].figures[0].clone();
    assert_eq!(job.work.report().verdict, Safe);
    assert_eq!(pause(&job.work).value.as_deref(), Some("5 s"));
    assert_eq!(pause(&job.work).default, None);
    // The defaults follow, and nothing else.
    job.go_on(&|| false);
    assert_eq!(pause(&job.work).default.as_deref(), Some("15 s"));
    assert_eq!(job.done(), job.work.runs_before(2));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn workers_come_to_the_same_answer() {
    for (system, pause) in [("Serf", 6), ("Quickwit", 5), ("Nomad", 15), ("Lotus", 1)] {
        let safety = asked("", system, among(4, pause.into()));
        let worker = SafetyCheck::ordered(&safety.order()).expect("an order");
        let mut job = Job::of(safety.clone());
        while let Some(number) = job.hand_out(&|_| false) {
            job.bring(number, &worker.make(number)).expect("an outcome");
        }
        assert_eq!(job.work.report(), finished(safety).report(), "{system}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_crash_tells_the_same_chance_as_pauses_of_that_length() {
    // A pause that is survived leaves the curve as the crashes give it.
    let [short, long] = [1.0, 6.0].map(|pause| checked("", "Serf", among(10, pause)).figures(0));
    let estimated = chance(&short.curve, 6.0);
    let tried = long.get("declared_dead_after_pause").middle;
    assert!((estimated - tried).abs() < 0.2, "{estimated} {tried}");
}

#[test]
#[ignore = "slow"]
fn the_curve_passes_through_the_share_that_the_verdict_names() {
    let consul = "gossip_lan {\n probe_interval = \"500ms\"\n probe_timeout = \"200ms\"\n suspicion_mult = 2\n}";
    for (text, nodes, pause) in [(consul, 20, 2.0), ("cluster-node-timeout 5000", 6, 7.0)] {
        let safety = checked(text, "", among(nodes, pause));
        let answer = safety.report();
        let (harmed, all) = safety.figures(0).harmed;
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
#[cfg_attr(feature = "quick-tests", ignore)]
fn rare_false_deaths_are_counted_in_calm_runs() {
    // `watercooler run` counts 1.8 for each node and hour in a day of this room.
    let safety = begun(asked("", "Alertmanager", lossy(3, 200_000)));
    let rate = safety.figures(0).get("false_alarms_per_node_hour");
    assert!((rate.low..rate.high).contains(&1.8), "{rate:?}");
    assert!(rate.high < 3.0, "{rate:?}");
    assert_eq!(safety.report().verdict, Unsafe);
    for (system, loss, verdict) in [
        ("Cassandra", 50_000, Safe),
        ("Quickwit", 700_000, Verdict::Unknown),
        ("ScyllaDB", 50_000, Safe),
        ("ScyllaDB", 900_000, Unsafe),
    ] {
        let answer = begun(asked("", system, lossy(3, loss))).report();
        assert_eq!(answer.verdict, verdict, "{system}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_large_room_holds_many_trials_and_a_larger_one_is_extrapolated() {
    let safety = asked("", "Consul", among(200, 2.0));
    assert_eq!(safety.runs_before(1), 4 + 4 + 7 + 9);
    let silences = first_outcome(&safety).silences.into_iter().flatten();
    // A probe, and a suspicion of 4 s times log10 200.
    let in_time = silences.filter(|one| (10.1..16.0).contains(&one.first));
    assert_eq!(in_time.count(), 10);
    for (system, nodes, expected) in [
        ("Consul", 30, None),
        ("Consul", 5_000, Some("from 1,000 nodes")),
        ("Redis", 5_000, Some("from 100 nodes")),
        ("Lotus", 101, Some("from 100 nodes")),
        ("Cassandra", 5_000, None),
    ] {
        let mut answer = asked("", system, among(nodes, 2.0)).report();
        let said = answer.pools.remove(0).extrapolated.unwrap_or_default();
        assert_eq!(said.is_empty(), expected.is_none(), "{system}: {said}");
        assert!(said.contains(expected.unwrap_or("")), "{system}: {said}");
    }
}

#[test]
fn the_gossip_factor_decides_how_many_peers_get_gossip() {
    let messages = |factor| {
        let text = format!("Dlazy = 0\nGossipFactor = {factor}");
        first_outcome(&asked(&text, "gossipsub (Go)", among(30, 1.0))).messages
    };
    assert!(messages(0.1) < messages(0.25) && messages(0.25) < messages(0.9));
    let lotus = asked("", "Lotus", among(6, 1.0));
    assert!(lotus.points[0].protocol.contains(" factor 10 "));
}

/// Returns the names of all times and numbers that a model reads, each with its system.
fn modelled_settings() -> impl Iterator<Item = (&'static str, &'static str)> {
    SYSTEMS.iter().flat_map(|system| {
        let is_modelled = |key: &&_| system.row(key).role == Role::Modelled;
        let keys = system.keys.iter().filter(is_modelled);
        let keys = keys.filter(|key| !key.is_fixed && Amount::read(key.usual).number().is_some());
        keys.map(|key| (system.name, key.names[0]))
    })
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_setting_that_is_listed_as_modelled_changes_the_model() {
    // Some count only in these modes.
    let modes = format!(
        "{RESOLVER}hazelcast.heartbeat.failuredetector.type = phi-accrual\nmemberlist.retransmit_factor = 1"
    );
    for (system, name) in modelled_settings() {
        let matters = |text: &str| {
            let config = read(text, system);
            let values = Values::of(&config, among(3, 2.0));
            let usual = config.default_amount(name);
            let changes = [0.01, 5e3].map(|it| vec![(name, usual.with_number(it))]);
            let differs = |changes| values.with(changes).setup() != values.setup();
            changes.iter().any(differs)
        };
        assert!(matters("") || matters(&modes), "{system}: {name}");
    }
}

#[test]
#[ignore = "slow"]
fn an_impossible_value_is_never_safe_and_an_extreme_one_is_refused_or_simulated() {
    let settings = Vec::from_iter(modelled_settings());
    let count = crate::test_support::cases(10, settings.len() as u64);
    let step = settings.len().div_ceil(count as usize);
    for (system, name) in settings.into_iter().step_by(step) {
        let with = |value| asked(&format!("{name} = {value}"), system, among(3, 2.0));
        for value in ["\"18446744073709551616\"", "\"0,2s\"", "\"${TIME}\""] {
            let answer = with(value).report();
            let is_forbidden = answer.verdict != Running || !answer.doubts.is_empty();
            assert!(is_forbidden, "{system}: {name} {value}");
        }
        for safety in "0 1ms 100 2400h 1000000000".split(' ').map(with) {
            // The commands of a run are checked when it begins.
            for point in 0..safety.points.len() {
                safety.begin(safety.runs_before(point + 1) - 1);
            }
            first_outcome(&safety);
        }
    }
}

#[test]
fn rounds_that_cannot_be_simulated_are_refused() {
    let consul = read("gossip_lan { probe_interval = \"8h\" }", "");
    let why = SafetyCheck::new(&consul, among(3, 2.0)).err();
    let expected = "gossip_lan.probe_interval gives rounds of 8h, and the simulation can have 1ms to 1h; check its value and its unit";
    assert_eq!(why.as_deref(), Some(expected));
}

#[test]
fn a_check_that_needs_too_much_work_ends_without_a_verdict() {
    // News that is sent to nobody keeps the ticks going.
    let text =
        "gossip_lan { probe_interval = \"1h\", gossip_interval = \"1ms\", gossip_nodes = 0 }";
    let safety = checked(text, "Consul", among(3, 2.0));
    assert_eq!(safety.outcomes.len(), 1);
    assert!(safety.answer()[0].starts_with("Cannot tell. These settings are too much work"));
}

#[test]
fn the_evidence_names_a_program_whose_measurements_are_there() {
    let bases = SYSTEMS
        .iter()
        .flat_map(|it| it.vendor.bases(&read("fact.is-valkey = true", it.name)));
    let of_figures = bases.filter_map(|(basis, _)| match basis {
        Basis::Measured(program) => Some(*program),
        Basis::Modelled | Basis::Borrowed(..) => None,
    });
    for words in SYSTEMS
        .iter()
        .filter_map(|it| it.info.measured_against)
        .chain(of_figures)
    {
        let mut words = words.trim_start_matches("the ").split([' ', ',', '\'']);
        let file = format!(
            "tests/data/agents/{}.json",
            words.next().unwrap_or_default()
        );
        std::fs::metadata(file.to_lowercase()).expect(&file);
    }
}

#[test]
fn the_varied_setting_is_that_of_the_first_release_whatever_is_advised() {
    for (text, within, varied, value) in [
        (RESOLVER, None, "acceptable-heartbeat-pause", "3s"),
        ("gossip_lan {}", Some(3), "suspicion_mult", "4"),
        ("gossip_interval_ms: 100", None, "phi_threshold", "8"),
    ] {
        let safety = with_goal(text, among(6, 2.0), within);
        assert!(safety.varied.ends_with(varied), "{}", safety.varied);
        assert_eq!(safety.points[0].value, value);
    }
}
