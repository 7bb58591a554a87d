//! Tests of `watercooler check`: its links, its verdicts, and input that it cannot answer.

use std::fs;
use std::path::Path;
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};

/// Returns the content of a link to a check.
fn question(link: &str) -> Value {
    let rest = link.strip_prefix("check.3.").expect(link);
    let (body, _checksum) = rest.split_once('.').expect(link);
    serde_json::from_slice(&BASE64.decode(body).expect(link)).expect(link)
}

/// Checks a configuration in a file of that name; returns the exit status, the output and the errors.
fn check(name: &str, text: &str, options: &str) -> (Option<i32>, String, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    fs::write(folder.join(name), text).expect("a writable folder");
    let output = Command::new(env!("CARGO_BIN_EXE_watercooler"))
        .args(["check", name])
        .args(options.split(' '))
        .current_dir(folder)
        .output()
        .expect("the command runs");
    let text = |bytes| String::from_utf8(bytes).expect("output in UTF-8");
    let status = output.status.code();
    (status, text(output.stdout), text(output.stderr))
}

#[test]
fn a_link_has_the_question_and_no_text_of_the_file() {
    let text = "requirepass invented\ncluster-enabled yes\ncluster-node-timeout 500\n";
    let (status, link, errors) = check("check-link.conf", text, "--link --nodes 6");
    assert_eq!((status, &*errors), (Some(0), ""));
    let expected = json!({
        "system": "Redis, Valkey",
        "given": { "nodes": 6, "latency": 1_000, "loss": 0, "pause": 2_000_000 },
        "settings": [["cluster-node-timeout", "500"]],
    });
    assert_eq!(question(&link), expected);
}

#[test]
fn a_link_is_printed_even_if_nothing_can_be_simulated() {
    let text = "gossip_lan { probe_interval = \"8h\" }";
    let (status, link, errors) = check("check-link.hcl", text, "--link");
    assert_eq!((status, &*errors), (Some(0), ""));
    assert!(link.starts_with("check."), "{link}");
}

#[test]
fn the_last_line_and_the_json_have_the_verdict_of_the_exit_status() {
    // In a scenario, the last line would open a graph.
    let text = "cluster-enabled yes\ncluster-node-timeout 5000\nopen files.csv\n";
    for (options, expected, last, verdict) in [
        (
            "--nodes 6 --pause 4s",
            0,
            "The timers fit: among 3 primaries and their replicas, a node survives a pause of 5 s (you need 4 s), \
             a crash is noticed after 7.3 s, and a split heals.",
            "safe",
        ),
        ("--nodes 6 --pause 9s", 1, "Not safe. ", "unsafe"),
        ("--nodes 6 --detect-within 6s", 1, "Not safe. ", "unsafe"),
        ("--nodes 2", 2, "Cannot tell. ", "unknown"),
    ] {
        let (status, output, _) = check("check-verdict.conf", text, options);
        assert_eq!(status, Some(expected), "{output}");
        let line = output.lines().last().unwrap_or_default();
        assert!(line.starts_with(last), "{output}");
        let tried = output
            .lines()
            .nth_back(2)
            .and_then(|it| it.strip_prefix("Tried: "))
            .expect(&output);
        let (status, output, _) = check("check-verdict.conf", text, &format!("{options} --json"));
        let answer: Value = serde_json::from_str(&output).expect("one object");
        assert_eq!(
            (status, &answer["verdict"]),
            (Some(expected), &json!(verdict))
        );
        assert_eq!(answer["is_safe"], expected == 0);
        assert_eq!(answer["tried"], tried);
        assert!(
            line.ends_with(answer["reason"].as_str().expect("a text")),
            "{output}"
        );
        assert_eq!(
            answer["advice"][0]["line"].is_string(),
            expected == 1,
            "{output}"
        );
    }
}

#[test]
fn an_answer_is_short_unless_details_are_asked_for() {
    let text = r#"{ "profile": "lan", "retry_join": ["10.0.0.1"] }"#;
    let [short, long] = ["--nodes 3", "--nodes 3 --details"]
        .map(|options| check("check-details.json", text, options).1);

    assert!(short.split_whitespace().count() <= 170, "{short}");
    for detail in [
        "usually lan",
        "measured with Serf",
        "Chance that",
        "This counts",
        "Evidence: ",
    ] {
        assert!(long.contains(detail) && !short.contains(detail), "{detail}");
    }
    assert_eq!(short.lines().last(), long.lines().last());
}

#[test]
fn the_json_compares_three_values_and_has_null_for_what_did_not_happen() {
    let text = "cfg := memberlist.DefaultLANConfig()\ncfg.SuspicionMult = 3\n";
    let (_, output, _) = check(
        "check-values.go",
        text,
        "--nodes 3 --pause 5s --rejoin never --json",
    );
    let answer: Value = serde_json::from_str(&output).expect("one object");
    let values = answer["values"].as_array().expect("a list").iter();
    let roles: Vec<&Value> = values.map(|value| &value["role"]).collect();
    assert_eq!(roles, ["yours", "default", "advised"]);
    let unknown = json!({ "median": null, "low": null, "high": null });
    assert_eq!(answer["healed_after_split_s"], unknown);
    assert_eq!(answer["after_split"], "never_heals");
    assert_eq!(answer["evidence"], "measured");
    let evidence = &answer["evidence_by_figure"];
    let bases = [
        "longest_pause_s",
        "messages_per_node_s",
        "update_reached_all_s",
    ]
    .map(|name| &evidence[name]["basis"]);
    assert_eq!(bases, ["measured", "modelled", "borrowed"]);
    assert_eq!(evidence["bytes_per_node_s"]["program"], "Serf");
    assert!(
        evidence["bytes_per_node_s"]["assumption"].is_string()
            && evidence["healed_after_split_s"].is_null()
    );
    assert_eq!(answer["unread"], json!([]));
    let survives = |at: usize| answer["values"][at]["longest_pause_s"].as_f64();
    assert!(
        survives(0) < Some(5.0) && survives(2) > Some(6.5),
        "{output}"
    );
}

#[test]
fn a_question_without_an_answer_has_status_two() {
    let consul = "gossip_lan { probe_interval = \"8h\" }";
    for (text, options, expected) in [
        (consul, "--nodes 3", "gives rounds of 8h"),
        (consul, "--json", "gives rounds of 8h"),
        (
            "cluster-node-timeout 5000",
            "--nodes 2",
            "three nodes or more",
        ),
        ("consul", "--loss 100%", "choose a loss below 100%"),
        ("consul", "--loss NaN", "write it like 1%"),
        ("consul", "--loss 0.4", "write 0.4% or 40%"),
        ("consul", "--loss .007", "write 0.007% or 0.7%"),
        ("consul", "--rejoin 0s", "like 30s, or never"),
        ("consul", "--rejoin often", "like 30s, or never"),
        ("retry_join = []", "--rejoin 30s", "only for memberlist"),
        ("consul", "--nodes 0", "it can be 2 to 5000"),
        ("consul", "--nodes 4294967295", "it can be 2 to 5000"),
        ("consul", "--pause 2400h", "can pause for up to 1h"),
    ] {
        let (status, output, errors) = check("check-unanswered.txt", text, options);
        assert_eq!(status, Some(2), "{text} {options}: {errors}");
        assert!(errors.contains(expected), "{errors}");
        assert_eq!(errors.lines().count(), 1, "{errors}");
        assert!(!output.contains("timers fit"), "{output}");
    }
}

#[test]
fn a_loss_or_a_rejoin_with_one_meaning_is_taken() {
    let given = |options: &str| {
        let text = "c := memberlist.DefaultLANConfig()";
        let (_, link, errors) = check("check-given.go", text, &format!("--link {options}"));
        assert_eq!(errors, "");
        question(&link)["given"].take()
    };
    for (loss, ppm) in [
        ("0.4%", 4_000),
        ("40%", 400_000),
        ("40", 400_000),
        ("1", 10_000),
        ("1.5", 15_000),
        ("0", 0),
        ("0.0", 0),
    ] {
        assert_eq!(given(&format!("--loss {loss}"))["loss"], ppm, "{loss}");
    }
    for (rejoin, millis) in [
        ("never", 0),
        ("Never", 0),
        ("30s", 30_000),
        ("0.5s", 500),
        ("1ms", 1),
        ("2m", 120_000),
    ] {
        assert_eq!(
            given(&format!("--rejoin {rejoin}"))["rejoin"],
            millis * 1_000,
            "{rejoin}"
        );
    }
}

#[test]
fn control_characters_and_invisible_ones_are_never_printed() {
    const HIDDEN: [char; 5] = ['\u{1b}', '\u{7}', '\u{9b}', '\u{7f}', '\u{202e}'];
    let odd = String::from_iter(HIDDEN);
    let text = format!(
        "gossip_lan {{\n probe_interval = \"a{odd}b\"\n \"c{odd}\" = 1\n}}\n\"d{odd}\" = 1\n"
    );
    for options in ["--nodes 3", "--json", "--pause 1@", "--system @", "--@"] {
        let options = options.replace('@', &odd);
        let (status, output, errors) = check("check-\u{202e}.hcl", &text, &options);
        assert_eq!(status, Some(2), "{options:?}");
        let all = format!("{output}{errors}");
        assert!(!all.contains(HIDDEN) && !all.contains("\\u"), "{all:?}");
    }
}

#[test]
fn advice_within_a_line_shows_the_old_text_and_the_new() {
    let text = "redis-server --cluster-enabled yes --cluster-node-timeout 500";
    let (_, output, _) = check("check-within.sh", text, "--nodes 6");
    let advice = "in line 1, replace\n    --cluster-node-timeout 500\nwith\n    --cluster-node-timeout 3000\n";
    assert!(output.contains(advice), "{output}");
}

#[test]
fn the_json_has_the_users_value_and_every_figure_even_without_runs() {
    let akka = "akka.cluster {\n auto-down-unreachable-after = 10s\n heartbeat-interval = 2s\n}";
    let mesh = "p := pubsub.DefaultGossipSubParams()\np.D = 20";
    for (text, expected, figure) in [
        ("cluster-node-timeout 15000", 0, "cut_off_gives_up_s"),
        (akka, 1, "first_detection_s"),
        (mesh, 1, "heard_by_all_s"),
        (
            "gossip_lan { probe_interval = \"8h\" }",
            2,
            "all_detected_s",
        ),
    ] {
        let (status, output, _) = check("check-fields.txt", text, "--nodes 3 --json");
        let answer: Value = serde_json::from_str(&output).expect("one object");
        assert_eq!(status, Some(expected), "{output}");
        let yours = &answer["values"][0];
        assert!(
            yours["role"] == "yours" && yours["value"].is_string(),
            "{output}"
        );
        for figures in [&answer, yours] {
            assert!(figures[figure].get("median").is_some(), "{output}");
        }
    }
}

#[test]
fn the_advice_does_not_repeat_a_mistake() {
    let text = "akka.cluster.seed-nodes = []";
    let (_, output, _) = check("check-mistake.conf", text, "--nodes 3");
    let lines = output.lines().filter(|line| line.contains("never removed"));
    let starts = lines.filter_map(|line| line.split([':', '.']).next());
    assert!(starts.eq(["Error", "Not safe"]), "{output}");
}

#[test]
fn without_a_size_the_figures_are_those_of_twenty_and_three_have_a_say() {
    let text = "akka.cluster {\n downing-provider-class = akka.cluster.sbr.SplitBrainResolverProvider\n \
        split-brain-resolver.stable-after = 10s\n}";
    let (status, output, _) = check("check-size.conf", text, "--json");
    let answer: Value = serde_json::from_str(&output).expect("one object");
    assert_eq!((status, &answer["given"]["nodes"]), (Some(2), &json!(20)));
    for (options, expected) in [("--nodes 3", 0), ("--nodes 20", 1)] {
        assert_eq!(check("check-size.conf", text, options).0, Some(expected));
    }
}

#[test]
fn a_property_without_a_model_is_listed_and_a_call_is_not() {
    let text = "Config config = new Config();\nconfig.setProperty(\"hazelcast.max.join.seconds\", \"20\");\n\
        Hazelcast.newHazelcastInstance(config);\n";
    let (_, output, _) = check("check-property.java", text, "--nodes 3");
    assert!(
        output.contains("not modelled: hazelcast.max.join.seconds\n"),
        "{output}"
    );
}
