//! Regression tests of whole runs: the fingerprints of every built-in scenario, of four long runs with all features, and of scripts.
//!
//! This file is compiled natively and to WebAssembly. A fingerprint is a hash over every event. If one differs on one target
//! only, runs depend on the target: never release that. If it differs on both, old recordings now give other runs. If that is
//! intended, `BLESS=1 cargo test --features internal --test fingerprints` updates the table.

use watercooler::internal::{play, scenarios};
use watercooler::{Seed, Summary};

/// Name, fingerprint, events, microseconds.
type Pin = (&'static str, &'static str, u64, u64);

#[rustfmt::skip]
const PINNED: &[Pin] = &[
    // pinned: from here
    ("first-rumor", "36ac38a0bc41e2ae", 31, 6649134),
    ("the-exercise", "777fa248560a112d", 15, 10000000),
    ("fifty-people", "d83f02209e9c3820", 8495, 10958621),
    ("a-slow-line", "c4937048c2c5e881", 155, 13029050),
    ("lossy-room", "969f6b1039476e6e", 882, 8480299),
    ("the-introducer", "88d236a2a050cfde", 469, 12000000),
    ("ten-cities", "6a83318145139ef0", 541, 1987416),
    ("a-wall-now-and-then", "1e8edd05d3d1df1b", 16672, 40000000),
    ("one-who-lies", "3b14303322859fd5", 2592, 20000000),
    ("a-crowd", "b20e28e8733d6505", 198988, 51141040),
    ("a-rumor-at-a-wall", "e491c52d03963ef2", 2271, 60000000),
    ("to-tell-or-to-ask", "0cb19e8f2e1c0127", 1565, 60000000),
    ("who-comes-late", "0100c67054278635", 194, 30000000),
    ("a-grid-of-25", "0073345bec10d9c9", 1425, 22000000),
    ("how-many-books", "cd94279b1984d756", 1164, 30000000),
    ("one-rumor-many-ways", "615b8f6d40aa0212", 8355, 25000000),
    ("two-who-keep-it", "de5ccdca1b6c9b1b", 702, 28000000),
    ("the-deleted-book", "8593ac9f0cc7fe9d", 1531, 45000000),
    ("the-florida-assignment", "f553547bdd49efc9", 11195, 31000000),
    ("empty-room", "0985bf511ce9314e", 0, 1000000),
    ("who-is-still-there", "c311f486f4c8caf7", 402, 30000000),
    ("a-false-alarm", "b2c477ff455a96f3", 755, 20000000),
    ("a-mesh", "e12ee7d1b5e8d891", 670, 20000000),
    ("a-tree-from-a-flood", "92af826b1aea22bf", 141, 18000000),
    ("a-flood", "d5813ff6da16a183", 246, 10000000),
    ("one-letter-each", "94c44eabc7721a88", 31, 10000000),
    ("tell-a-few", "0d2dbbe98bfc6b24", 64, 10000000),
    ("until-it-is-old", "d8d5fb6743e93bec", 302, 15000000),
    ("knowing-when-to-stop", "b71840bc45a21e6d", 418, 15000000),
    ("a-free-ride", "67e7bb4bc4eeabb5", 205, 10000000),
    ("comparing-notes", "76112d8f16e1c335", 71, 10000000),
    ("only-what-is-missing", "7b55eaab5118fa6b", 89, 10000000),
    ("sets-that-merge", "1093832a9234e650", 62, 10000000),
    ("giving-half-away", "48366b2a6d1e7ab8", 197, 15000000),
    ("meeting-halfway", "0827b5a4a3c3115b", 149, 15000000),
    ("counting-heartbeats", "7d3fd51b7b12693f", 219, 12000000),
    ("growing-doubt", "e5746f5a9db27021", 404, 12000000),
    ("ping-ask-suspect", "9448782bb6f3b07a", 230, 10000000),
    ("a-bridge", "415a534fbb340d10", 290, 10000000),
    ("all-know-all", "6d8ad97f8abf91aa", 75, 10000000),
    ("spare-friends", "1f2aa6c1e6a93dc9", 915, 12000000),
    ("swapping-peers", "4208c8e55e3a666f", 465, 12000000),
    ("friends-in-reserve", "d55f66b07033b8da", 577, 12000000),
    ("stress", "57be534cc957f0c3", 79411, 9000000),
    ("stress, seed 0", "7dab7f8a93ef5374", 69698, 9000000),
    ("stress, seed 1", "660dcb9a25521c3b", 58187, 9000000),
    ("stress, seed 9223372036854775808", "44e860101ba023ff", 56852, 9000000),
    ("faults", "8ad8c0d613713cb0", 26673, 6000000),
    ("faults, seed 1", "32f100aaad3eef6c", 26862, 6000000),
    ("nemesis", "255d68cf654948cb", 25999, 8000000),
    ("nemesis, seed 1", "faa1eb17f870b195", 26967, 8000000),
    ("links", "248f931a5e837633", 11333, 6000000),
    ("links, seed 1", "edd68b34bd8dd6c4", 13459, 6000000),
    ("script flooding", "a07286b45ad0f273", 1867, 10000000),
    ("script infect-and-die", "de2925043b25e42b", 231, 10000000),
    ("script anti-entropy", "4761c9a478007830", 124, 10000000),
    ("script rumor", "c9117b34884438e2", 159, 10000000),
    ("script draws", "6496f23f7de9703d", 159, 10000000),
    ("script closure", "3697e50296b130cd", 87, 10000000),
    ("script fractions", "3a3a9c1d1e6ad8b4", 87, 10000000),
    // pinned: to here
];

/// A run with all commands and settings of nodes and messages, and extreme values.
#[rustfmt::skip]
const STRESS: &str = r#"
seed 18446744073709551615
set gossip 700ms
set ttl 5
set peers 5
set cache 40
set topology random 2
latency uniform 5ms..450ms
loss 12.5%
new 20
new jimmy:81 book "gatsby" join 8003
new tod:82 book "Gödel, Escher, Bach ☕" join 81
new sally:65535
link sally tod
set repick 2.9s
loss 60% 8001 -> 8002
loss 0% 8002 -> 8001
latency 1.5s jimmy -> tod
latency uniform 0s..1us tod -> jimmy
at 900ms send 8004 {"uuid": "asdijfaojf3232", "address": "196.18.1.0", "port": "80", "ttl": 4, "payload": "bookname"}
at 900ms send 8004 {"uuid": "asdijfaojf3232", "address": "196.18.1.0", "port": "80", "ttl": 4, "payload": "bookname"}
at 1.1s send all {"uuid": "0B0F9C3E-7F11-4B7B-9D3E-0C2F6A1D5E77", "address": "10.0.0.7", "port": 9, "version": 9007199254740991, "ttl": 12, "payload": "☃"}
at 1.3s send 8005 {"uuid": "forged", "address": "127.0.0.1", "port": 8006, "version": 12, "ttl": 9, "payload": "a lie"}
at 1.7s freeze 8007
at 1.75s freeze 8008
at 1.9s send 8007 {"uuid": "late", "address": "x", "port": 1, "ttl": 3, "payload": "post"}
at 2.2s kill 8008
at 2.2s kill 8009
at 2.4s book all "Dune"
at 2.5s restart 8008
at 2.6s thaw
at 3s freeze
at 3.6s thaw
at 3.6s restart 8009 blank
at 3.7s new 3
at 4s set cache 15
at 4s unlink 8001 8002
at 4.2s join 8001 sally
at 4.4s set ttl 7
at 4.6s latency 0s
at 4.8s latency 35ms
at 5s set gossip off
at 5.4s set gossip 1.1s
at 5.5s set repick off
at 5.6s loss 0%
at 6s stop
at 6.2s restart all
at 6.4s set topology complete
at 6.4s set peers 0
at 6.4s new 5
at 6.5s kill 8010
run 9s
"#;

/// A run with all faults of the network, and several latency distributions and topologies.
const FAULTS: &str = r#"
seed 77
set gossip 400ms
set peers 4
set topology ws 4 20%
latency lognormal 40ms 300ms
new 16
set topology ba 2
new 8
loss burst 20% 4
duplicate 15%
at 1s latency normal 80ms 30ms
at 1.5s partition 8001,8002,8003,8004,8005 | 8006,8007,8008,8009,8010,8011
at 2s latency exponential 60ms
at 2.2s cut 8012 -> 8013
at 2.3s isolate 8014
at 2.5s hold 8001 -> 8002
at 3s heal
at 3.2s release 8001 -> 8002
at 3.4s loss burst 5% 10 8003 -> 8004
at 3.6s duplicate 100% 8005 -> 8006
at 4s set topology er 30%
at 4s new 6
run 6s
"#;

/// A run with scheduled faults and all faults of nodes.
const NEMESIS: &str = r#"
seed 4711
set gossip 300ms
set repick 1.7s
set peers 4
set topology ws 4 20%
latency lognormal 40ms 300ms
loss 5%
new 20
drift 8001 +35%
drift 8002 -60.5%
slow 8003 45ms
lie 8004 version
lie 8005 origin
lie 8006 ttl
every 700ms for 300ms partition 8001,8002,8003,8004,8005 | 8006,8007,8008,8009,8010
every 900ms for 250ms loss burst 60% 4
every 1.1s for 400ms latency exponential 150ms
every 1.3s for 200ms hold 8007 -> 8008
every 1.9s for 1s slow all 8ms
every 650ms book 8009 "Dune"
flap 8011 up 800ms down 200ms
flap 8012 -> 8013 up 50ms down 70ms
churn 90/min down 1.5s
at 2s freeze
at 2.2s thaw
at 2.5s cut 8001 -> 8002
at 3s loss 1%
at 3.3s honest 8005
at 3.5s kill 8014
at 4s calm 3
at 5s slow 8003 off
at 6s calm
run 8s
"#;

/// A run with all settings of links.
const LINKS: &str = r#"
seed 2024
set gossip 300ms
set peers 4
set topology random 2
latency cities
new 14
place 8004 London
place 8005 London
loss 5% from 8001
at 500ms latency empirical 0%:5ms 50%:20ms 90%:60ms 99.9%:400ms 100%:2s
at 600ms order kept from 8002
at 700ms order kept to 8003
at 800ms latency uniform 1ms..300ms 8006 <-> 8007
at 1s bandwidth 2kB/s queue 3
at 1s bandwidth off 8008 -> 8009
at 1.5s duplicate 30% from 8002
at 2s order kept
at 2.1s hold 8002 <-> 8001
at 2.3s loss burst 20% 3 to 8010
at 2.6s release 8001 <-> 8002
at 3s bandwidth 1.5kB/s queue 20
at 3.2s bandwidth default 8008 -> 8009
at 3.5s loss default from 8001
at 4s order default
at 4.2s latency default
at 4.5s bandwidth off
at 4.6s latency cities to 8003
run 6s
"#;

/// Scripts by their names: with the draws of a built-in protocol by a constant and by the name, with their own, and with a closure.
const SCRIPTS: [(&str, &str); 7] = [
    ("flooding", include_str!("../protocols/flooding.rhai")),
    (
        "infect-and-die",
        include_str!("../protocols/infect-and-die.rhai"),
    ),
    (
        "anti-entropy",
        include_str!("../protocols/anti-entropy.rhai"),
    ),
    ("rumor", DRAWS),
    ("draws", DRAWS),
    (
        "closure",
        "fn on_timer() { let f = |x| x + 1; print(f); send(random_peer(), #{ f: f }); }",
    ),
    ("fractions", FRACTIONS),
];
const FRACTIONS: &str = "fn on_timer() { let x = 1 + random(); send(random_peer(), [x ** 0.3, x ** 37, sqrt(x) / 7, 5.5 % x]); }
fn on_message(m, from) { print(m); print([m.sum() ** -1.7, round(m[0], 3), m[2] * 7 == sqrt(m[0] ** (1 / 0.3))]); }";
const DRAWS: &str = "fn on_timer() { wake(random(900), shuffle([1, 2, 3])); }
fn on_wake(list) { for peer in random_peers(2) { send(peer, #{ list: list, id: new_id() }); } }
fn on_message(m, from) { print(m); }";

fn outcome(text: &str, seed: Option<Seed>) -> Summary {
    let summary = play(text, seed, || ()).summary();
    assert_eq!(summary.violations, [""; 0], "violated invariants");
    summary
}

/// Makes every run of the table; returns its name and summary.
fn outcomes() -> Vec<(String, Summary)> {
    let mut outcomes: Vec<(String, Summary)> = scenarios()
        .map(|(slug, text)| (slug.to_owned(), outcome(text, None)))
        .collect();
    outcomes.push(("stress".to_owned(), outcome(STRESS, None)));
    for seed in [0, 1, 1 << 63] {
        let name = format!("stress, seed {seed}");
        outcomes.push((name, outcome(STRESS, Some(Seed(seed)))));
    }
    for seed in [None, Some(Seed(1))] {
        let name = seed.map_or("faults".to_owned(), |seed| format!("faults, seed {seed}"));
        outcomes.push((name, outcome(FAULTS, seed)));
    }
    for seed in [None, Some(Seed(1))] {
        let name = seed.map_or("nemesis".to_owned(), |seed| format!("nemesis, seed {seed}"));
        outcomes.push((name, outcome(NEMESIS, seed)));
    }
    for seed in [None, Some(Seed(1))] {
        let name = seed.map_or("links".to_owned(), |seed| format!("links, seed {seed}"));
        outcomes.push((name, outcome(LINKS, seed)));
    }
    for (name, code) in SCRIPTS {
        let text = format!(
            "seed 5\nloss 10%\nset topology random 3\nnew 8\nscript {name}\n```\n{}\n```\nrun 10s",
            code.trim_end()
        );
        outcomes.push((format!("script {name}"), outcome(&text, None)));
    }
    outcomes
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn every_run_has_its_recorded_fingerprint() {
    let outcomes = outcomes();
    let row = |(name, s): &(String, Summary)| {
        format!(
            "    ({name:?}, {:?}, {}, {}),\n",
            s.fingerprint, s.events, s.time_us
        )
    };
    let table: String = outcomes.iter().map(row).collect();
    if std::env::var_os("BLESS").is_some() {
        bless(&table);
        return;
    }
    let as_pinned = |(name, fingerprint, events, time_us): &Pin| {
        format!("    ({name:?}, {fingerprint:?}, {events}, {time_us}),\n")
    };
    let pinned: String = PINNED.iter().map(as_pinned).collect();
    assert!(pinned == table, "expected\n{pinned}actual\n{table}");
}

/// Replaces the table in this file.
fn bless(table: &str) {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fingerprints.rs");
    let text = std::fs::read_to_string(file).expect("this file");
    let from = "    // pinned: from here\n";
    let to = "    // pinned: to here\n";
    let begin = text.find(from).expect("the first mark") + from.len();
    let end = text.find(to).expect("the last mark");
    let text = format!("{}{table}{}", &text[..begin], &text[end..]);
    std::fs::write(file, text).expect("this file can be written");
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn the_stress_run_has_every_outcome_of_messages() {
    let s = outcome(STRESS, None);
    for (what, count) in [
        ("events", s.events),
        ("lost", s.lost),
        ("dead", s.dead),
        ("new", s.new),
        ("duplicates", s.duplicates),
        ("stale", s.stale),
        ("forged", s.forged),
        ("expired", s.expired),
    ] {
        let enough = if what == "forged" { 1 } else { 100 };
        assert!(count >= enough, "only {count} {what}");
    }
    assert_ne!(s.converged_at_us, None, "the run did not converge");
    assert_eq!((s.nodes, s.up), (31, 30), "nodes, and those up");
}

/// A browser may collect garbage whenever the memory grows.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test::wasm_bindgen_test]
fn the_memory_grows_by_megabytes() {
    let bytes = || core::arch::wasm32::memory_size(0) << 16;
    // Uses up what other tests have freed.
    let mut taken = Vec::new();
    let before = bytes();
    while bytes() == before {
        taken.push(vec![0_u8; 1_000]);
    }
    let file = "protocol infect-and-die over everyone\nset gossip off\nnew 5000\nbook 8001 \"Dune\"\nrun 5s";
    let mut sizes = vec![bytes()];
    let _run = play(file, None, || sizes.push(bytes()));
    sizes.dedup();
    let grown = bytes() - sizes[0];
    assert!(grown / sizes.len() > 1 << 20, "{sizes:?}");
}
