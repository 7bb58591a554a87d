//! Advice is pasted back into the configuration, and read again.

use super::*;
use crate::check::systems::mistakes::Failure;

/// Gives each setting of a configuration other values; returns what goes wrong.
pub(super) fn faults(text: &str) -> Vec<String> {
    let mut faults = Vec::new();
    let Ok(first) = Configuration::read(text, None) else {
        return faults;
    };
    for read in std::iter::once(&first).chain(first.other_pool()) {
        let keys = read.system.keys.iter().filter(|key| key.concept.is_some());
        let names = keys.map(|key| key.names[0]);
        for name in names.filter(|name| read.can_set(name) && read.is_certain(name)) {
            for factor in [0.37, 3.0] {
                let wanted = match read.default_amount(name) {
                    Amount::Time(millis) => Amount::Time(millis.max(1e3) * factor + 0.4),
                    Amount::Number(number) => Amount::Number(number * factor),
                    Amount::Flag(is_on) => Amount::Flag(!is_on),
                    Amount::Word(_) => Amount::Word("wan".to_owned()),
                };
                let paste = read.paste(name, wanted);
                let changed = read.pasted(text, &paste);
                let again =
                    Configuration::read(&changed, Some(read.system.name)).expect("a system");
                let is_refused = |own: &Failure| own.warning.sentence.contains("without a unit");
                let refusals =
                    |read: &Configuration| read.failures().into_iter().filter(is_refused).count();
                let is_other_kept = |own: &Found| {
                    own.key.names[0] == name || again.amount(own.name) == read.amount(own.name)
                };
                if again.amount(name) != paste.amount
                    || again.doubts().len() > read.doubts().len()
                    || refusals(&again) > refusals(read)
                    || name != "profile" && !read.found.iter().all(is_other_kept)
                {
                    faults.push(format!(
                        "{name}: {:?} {:?} {:?}\n{changed}",
                        paste.line,
                        paste.place,
                        again.doubts()
                    ));
                    break;
                }
            }
        }
    }
    faults
}

#[test]
fn a_pasted_value_is_read_back() {
    let faults: Vec<String> = examples().into_iter().flat_map(faults).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn pasted_fixes_mend_all_failures() {
    let meshes = (0..9).flat_map(|d| {
        (0..9).map(move |low| {
            format!("p := pubsub.DefaultGossipSubParams()\np.D = {d}\np.Dlo = {low}\np.Dhi = 7")
        })
    });
    for mut text in examples().into_iter().map(str::to_owned).chain(meshes) {
        for round in 0.. {
            let read = Configuration::read(&text, None).expect("an example");
            let pools = std::iter::once(&read).chain(read.other_pool());
            let Some(fix) = pools
                .flat_map(Configuration::failures)
                .find_map(|own| own.fix)
            else {
                break;
            };
            assert!(round < 4, "{text}");
            text = read.pasted(&text, &fix);
        }
    }
}

#[test]
fn a_line_has_the_syntax_of_the_file_and_the_units_of_the_vendor() {
    use Place::{Below, End, Instead, Within};
    let time = Amount::Time(7_500.4);
    for (text, name, line, place) in [
        (
            "cluster-enabled yes",
            "failure-timeout",
            "cluster-node-timeout 7501",
            End,
        ),
        (
            "redis-server --port 1 --cluster-node-timeout 5",
            "failure-timeout",
            "--cluster-node-timeout 7501",
            Within(1),
        ),
        (
            "gossip_lan {\n  probe_interval = 1\n}",
            "probe-interval",
            "  probe_interval = \"7501ms\"",
            Instead(2),
        ),
        (
            "retry_join = []",
            "probe-interval",
            "gossip_lan {\n  probe_interval = \"7501ms\"\n}",
            End,
        ),
        (
            "{\n \"gossip_lan\": {\n  \"gossip_nodes\": 3\n }\n}",
            "probe-interval",
            "  \"probe_interval\": \"7501ms\",",
            Below(2),
        ),
        (
            "-Dhazelcast.max.no.heartbeat.seconds=5",
            "failure-timeout",
            "-Dhazelcast.max.no.heartbeat.seconds=8",
            Instead(1),
        ),
        (
            "c := memberlist.DefaultLANConfig()",
            "probe-interval",
            "c.ProbeInterval = 7501 * time.Millisecond",
            Below(1),
        ),
        (
            "peer_seeds: [a]",
            "heartbeat-interval",
            "gossip_interval_ms: 7501",
            End,
        ),
    ] {
        let paste = Configuration::read(text, None)
            .expect(text)
            .paste(name, time.clone());
        assert_eq!((&*paste.line, paste.place), (line, place));
    }
    let cassandra = Configuration::read("num_tokens: 16", None).expect("a file");
    for (wanted, value) in [(4.0, "5"), (9.123, "9.13"), (40.0, "16")] {
        assert_eq!(
            cassandra
                .paste("phi-threshold", Amount::Number(wanted))
                .value,
            value
        );
    }
}

#[test]
fn a_change_within_a_line_names_the_text_that_it_replaces() {
    let pool = r#"{"probe_interval": "9s"}"#;
    let lan = format!(r#"{{"gossip_lan": {pool}}}"#);
    let both = format!(r#"{{"gossip_wan": {pool}, "gossip_lan": {pool}}}"#);
    for (text, instruction) in [(lan, "replace"), (both, "replace the second")] {
        let read = Configuration::read(&text, None).expect("Consul");
        let paste = read.paste("suspicion-mult", Amount::Number(12.0));
        assert_eq!(paste.instruction(), format!("in line 1, {instruction}"));
        assert_eq!(
            paste.replaced().map(|(old, _)| old),
            Some("\"probe_interval\"")
        );
        let changed = read.pasted(&text, &paste);
        let expected = r#""gossip_lan": {"suspicion_mult": 12, "probe_interval": "9s"}"#;
        assert!(changed.contains(expected), "{changed}");
    }
}
