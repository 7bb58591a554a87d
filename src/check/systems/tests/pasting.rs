//! Advice is pasted back into the configuration, and read again.

use super::*;
use crate::check::configuration::Doubt;
use crate::check::configuration::paste::Destination;

/// Gives a setting another value, and checks that nothing else changes.
fn paste_back(config: &Configuration, name: &str, factor: f64) {
    let wanted = match config.default_amount(name) {
        Amount::Time(millis) => Amount::Time(millis.max(1e3) * factor + 0.4),
        Amount::Number(number) => Amount::Number(number * factor),
        Amount::Flag(is_on) => Amount::Flag(!is_on),
        Amount::Word(_) => Amount::Word("wan".to_owned()),
    };
    let paste = config.paste(name, wanted);
    let changed = config.pasted(&config.document.text, &paste);
    let again = read(&changed, config.system.name);
    // The ring of another product changes which product the file is taken for.
    if again.profile() != config.profile() && name.contains("ring.") {
        return;
    }
    assert_eq!(again.amount(name), paste.amount, "{name}: {changed}");
    // A new flag goes into one service, and the answer then asks for it in the others.
    let is_for_all = |it: &Doubt| it.sentence.ends_with("give it to all");
    let doubts = again.doubts().iter().filter(|it| !is_for_all(it)).count();
    assert!(doubts <= config.doubts().len(), "{changed}");
    let is_refused = |it: &Mistake| it.warning.sentence.contains("without a unit");
    let refusals = |config: &Configuration| config.failures().filter(is_refused).count();
    assert!(refusals(&again) <= refusals(config), "{changed}");
    // An alias of YAML gives two settings one value.
    let own = config.found_as(name).and_then(|it| config.entry_of(it));
    let is_alias = |it: &Found| {
        own.zip(config.entry_of(it))
            .is_some_and(|(a, b)| (a.line, &a.name) == (b.line, &b.name))
    };
    let mut others = config
        .found
        .iter()
        .filter(|it| it.key.names[0] != name && !is_alias(it));
    let are_kept = others.all(|it| again.amount(it.name) == config.amount(it.name));
    assert!(are_kept || name == "profile", "{changed}");
}

#[test]
#[ignore = "slow"]
fn a_pasted_value_is_read_back() {
    for text in examples() {
        for config in read(text, "").pools() {
            let keys = config.keys().filter(|key| key.concept.is_some());
            let keys = keys.filter(|key| config.system.vendor.spelling(config, key).is_some());
            let keys = keys.filter(|key| !matches!(config.role(key), Unmodelled(_)));
            // Advice only changes an option of Go, and adds none.
            let keys = keys.filter(|key| !key.names[0].starts_with("With"));
            for name in keys
                .map(|key| key.names[0])
                .filter(|it| config.is_certain(it))
            {
                paste_back(config, name, 0.37);
                paste_back(config, name, 3.0);
            }
        }
    }
}

#[test]
#[rustfmt::skip]
fn a_value_that_is_pasted_into_a_program_reaches_the_library() {
    for (text, name) in [
        ("list, err := memberlist.Create(memberlist.DefaultLocalConfig())", "suspicion-mult"),
        ("let foca = Foca::new(id, Config::new_lan(size()), rng, codec);", "suspicion-time"),
        ("Config mine = new Config();\nHazelcast.newHazelcastInstance(mine);", "failure-timeout"),
        ("Hazelcast.newHazelcastInstance(new Config());", "failure-timeout"),
        ("ps, err := pubsub.NewGossipSub(ctx, h)", "D"),
    ] {
        paste_back(&read(text, ""), name, 2.0);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn pasted_fixes_mend_all_failures() {
    let mesh = |d, low| {
        format!("p := pubsub.DefaultGossipSubParams()\np.D = {d}\np.Dlo = {low}\np.Dhi = 7")
    };
    let meshes = (0..81).map(|nth| mesh(nth / 9, nth % 9));
    for mut text in examples().into_iter().map(str::to_owned).chain(meshes) {
        for round in 0.. {
            let config = read(&text, "");
            let fix = config.pools().find_map(|pool| {
                let (name, value) = pool.failures().find_map(|it| it.fix)?;
                Some(pool.paste(name, value))
            });
            let Some(fix) = fix else { break };
            assert!(round < 4, "{text}");
            text = config.pasted(&text, &fix);
        }
    }
}

#[test]
#[rustfmt::skip]
fn a_line_has_the_syntax_of_the_file_and_the_units_of_the_vendor() {
    use Destination::{Below, End, Instead, Within};
    let timeout = "failure-timeout";
    let interval = "probe-interval";
    for (text, name, line, place) in [
        ("cluster-enabled yes", timeout, "cluster-node-timeout 7501", End),
        ("redis-server --port 1 --cluster-node-timeout 5", timeout, "--cluster-node-timeout 7501", Within(1)),
        ("gossip_lan {\n  probe_interval = 1\n}", interval, "  probe_interval = \"7501ms\"", Instead(2)),
        ("retry_join = []", interval, "gossip_lan {\n  probe_interval = \"7501ms\"\n}", End),
        ("{\n \"gossip_lan\": {\n  \"gossip_nodes\": 3\n }\n}", interval, "  \"probe_interval\": \"7501ms\",", Below(2)),
        ("-Dhazelcast.max.no.heartbeat.seconds=5", timeout, "-Dhazelcast.max.no.heartbeat.seconds=8", Instead(1)),
        ("c := memberlist.DefaultLANConfig()", interval, "c.ProbeInterval = 7501 * time.Millisecond", Below(1)),
        ("memberlistConfig:\n  join_members: [a]", "reconnect-interval", "  rejoin_interval: 7501ms", Below(1)),
        ("peer_seeds: [a]", "heartbeat-interval", "gossip_interval_ms: 7501", End),
    ] {
        let paste = read(text, "").paste(name, Amount::Time(7_500.4));
        assert_eq!((&*paste.line, paste.place), (line, place));
    }
    for (wanted, value) in [(4.0, "5"), (9.123, "9.13"), (40.0, "16")] {
        assert_eq!(read("num_tokens: 16", "").paste("phi-threshold", Amount::Number(wanted)).value, value);
    }
}

#[test]
fn a_change_within_a_line_names_the_text_that_it_replaces() {
    let pool = r#"{"probe_interval": "9s"}"#;
    let lan = format!(r#"{{"gossip_lan": {pool}}}"#);
    let both = format!(r#"{{"gossip_wan": {pool}, "gossip_lan": {pool}}}"#);
    for (text, instruction) in [(lan, "replace"), (both, "replace the second")] {
        let config = read(&text, "");
        let paste = config.paste("suspicion-mult", Amount::Number(12.0));
        assert_eq!(paste.instruction(), format!("in line 1, {instruction}"));
        let changed = config.pasted(&text, &paste);
        assert_eq!(
            paste.replaced().expect("a part").shown_old,
            "\"probe_interval\""
        );
        let expected = r#""gossip_lan": {"suspicion_mult": 12, "probe_interval": "9s"}"#;
        assert!(changed.contains(expected), "{changed}");
    }
}

#[test]
#[rustfmt::skip]
fn advice_does_not_go_into_a_statement_of_several_lines() {
    for (text, name) in [
        ("Config mine = new Config();\nvar member =\n  Hazelcast.newHazelcastInstance(mine);", "failure-timeout"),
        ("import com.hazelcast.config.Config; Config mine = new Config();\nvar member = Hazelcast\n  .newHazelcastInstance(mine);", "failure-timeout"),
        ("func main() {\nlist, err := memberlist.Create(\n  // ours\n  memberlist.DefaultLANConfig(),\n)\n}", "probe-interval"),
        ("func main() {\nnode := Node{\n  name: name,\n  conf: memberlist.DefaultLANConfig(),\n}\n}", "probe-interval"),
        ("fn main() {\nlet foca = Foca::new(id,\n  Config::new_lan(size()),\n  rng);\n}", "suspicion-time"),
    ] {
        let paste = read(text, "").paste(name, Amount::Time(8_000.0));
        assert_eq!(paste.place, Destination::Below(1), "{text}");
        assert!(!paste.line.contains("config."), "{}", paste.line);
    }
}

#[test]
fn advice_with_a_hidden_string_does_not_compile_until_that_is_filled_in() {
    for name in ["\"ada\"", "`ada`"] {
        let text = format!(
            "list, err := memberlist.Create(named({name}, memberlist.DefaultLocalConfig()))"
        );
        let config = read(&text, "");
        let paste = config.paste("suspicion-mult", Amount::Number(8.0));
        assert!(paste.line.contains("named(…, settings)"), "{}", paste.line);

        let changed = config.pasted(&text, &paste);
        assert!(
            changed.contains(&format!("named({name}, settings)")),
            "{changed}"
        );
    }
}
