//! Robustness tests: mutated, truncated, huge and random links, recordings and files are opened or
//! refused with a message; they never cause a panic or violate an invariant.
//!
//! The inputs are the same in every run; `make fuzz` tries others.

use proptest::prelude::*;
use proptest::sample::Index;
use serde_json::Value;

use checks::{Kind, corpus, sealed, tried, unsealed};

use crate::runs::link::{CHARS_MAX, Link};
use crate::runs::loader::LoadedRun;
use crate::simulation::recording::{BYTES_MAX, Recording};

mod checks;
mod storms;
mod work;

#[test]
fn every_valid_example_is_accepted_and_satisfies_the_invariants() {
    for kind in Kind::ALL {
        let examples = corpus(kind);
        assert!(examples.len() >= 3, "few {kind}");
        for (path, content) in examples {
            assert_eq!(tried(kind, &content), Ok(true), "{}", path.display());
        }
    }
}

#[test]
fn an_example_truncated_anywhere_is_opened_or_refused() {
    for kind in Kind::ALL {
        for (path, content) in corpus(kind) {
            let content = content.trim_ascii();
            for end in (0..content.len()).step_by(1 + content.len() / 60) {
                let tried = tried(kind, &content[..end]);
                // A truncated file may still be valid. A truncated link never is, because of its checksum.
                let is_right = match kind {
                    Kind::Links => tried == Ok(false),
                    Kind::Recordings | Kind::Scenarios | Kind::Graphs | Kind::Protocols => {
                        tried.is_ok()
                    }
                };
                assert!(is_right, "{} up to {end}: {tried:?}", path.display());
            }
        }
    }
}

#[test]
fn a_link_with_a_flipped_bit_is_refused() {
    for (path, content) in corpus(Kind::Links) {
        let content = content.trim_ascii();
        for bit in 0..content.len() * 8 {
            let mut damaged = content.to_vec();
            damaged[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(
                tried(Kind::Links, &damaged),
                Ok(false),
                "{} bit {bit}",
                path.display()
            );
        }
    }
}

#[test]
fn too_large_a_file_is_refused_with_any_content() {
    for filler in [
        "#", "{", "[", "\"", "w1.", "a", " ", "\n", "\u{0}", "☕", "new 5\n",
    ] {
        let large = filler.repeat(BYTES_MAX / filler.len() + 1);
        assert!(Link::decode(&format!("w1.{large}")).is_err(), "{filler:?}");
        assert!(Recording::from_json(&large).is_err(), "{filler:?}");
        assert!(LoadedRun::file("large", &large).is_err(), "{filler:?}");
        let within = large.chars().take(CHARS_MAX / 2).collect::<String>();
        assert_eq!(
            tried(Kind::Links, sealed(&within).as_bytes()),
            Ok(false),
            "{filler:?}"
        );
    }
}

#[test]
fn too_deep_a_nesting_is_refused() {
    let deep = |n: usize| format!("{}{}", "[".repeat(n), "]".repeat(n));
    for n in [1, 100, 1_000_000] {
        let json = format!(
            r#"{{"watercooler": 1, "seed": 1, "commands": {}, "end": "0s"}}"#,
            deep(n)
        );
        assert!(Recording::from_json(&json).is_err() || n == 1, "{n} deep");
        let json = format!(r#"{{"commands": {}}}"#, "{\"a\":".repeat(n));
        assert_eq!(
            tried(Kind::Recordings, json.as_bytes()),
            Ok(false),
            "{n} deep"
        );
    }
    let send = format!("new ada\nsend ada {{\"uuid\": {}}}", deep(5_000));
    assert_eq!(tried(Kind::Scenarios, send.as_bytes()), Ok(false));
}

/// A mutation of an input at a position.
#[derive(Clone, Debug)]
enum Damage {
    FlipBit(Index, u8),
    Insert(Index, Vec<u8>),
    Remove(Index, usize),
    Repeat(Index, usize),
    InsertWord(Index, Index),
    InsertLine(Index, Index),
}

/// Tokens with a meaning in one of the formats.
#[rustfmt::skip]
const WORDS: &[&str] = &[
    "at 0s ", "at 1s#0 ", "0s ", "1s#1 ", "\n", "#", "\"", "\\", "{", "}", "[", "]", ":", ",", "|", "->", "..", ".", "-",
    "new 7", "new ada:81 book \"Dune\" join 8001", "kill ", "restart ", " blank", "stop", "freeze", "thaw", "book all ", "send all ",
    "{\"uuid\":\"r\",\"address\":\"127.0.0.1\",\"port\":\"8001\",\"version\":9007199254740991,\"ttl\":3,\"payload\":\"p\"}",
    "join ", "link ", "unlink ", "loss 100%", "loss 0%", "latency 0s", "latency 1h", "latency uniform 0s..1us", "set gossip off",
    "set gossip 1ms", "set repick 1ms", "set cache 1", "set peers 0", "set peers 1000", "set ttl 255", "set topology complete",
    "set topology random 20", "run 2400h", "run to ", "run until converged", "run until loss", "run until 8001 knows 8002",
    "run until ada knows \"Dune\"", "run 1000000 rounds", "partition a | b", "heal", "protocol push", "message 1 drop", "seed ",
    "all", "ada", "8001", "65535", "0", "1", "-1", "18446744073709551615", "9999999999999999999999", "2400h", "1us", "99%", "☕", "\u{feff}", "\u{0}", "\\u0000",
    "every 10ms for 1ms ", "every 1s ", " for ", "flap ada up 1ms down 9ms", "churn 1000/s down 1ms", "calm", "slow all 1us", "slow all 1h",
    "drift all -90%", "drift all +1000%", "lie all version", "lie all origin", "lie all ttl", "honest all", "partition 8001 | 8002",
    "graph {", "digraph {", "subgraph ", " -- ", "<graphml>", "<graph>", "<node id='a'/>", "<edge source='a' target='a'/>", "/*", "<", ">", ";",
    "first-rumor", "fifty-people", "empty-room", "w1.", "w2.", "w3.", "0s",
    "loop { }", "loop { this.a = [this.a]; }", "loop { this.a = #{ a: this.a }; }", "let s = \"ab\"; loop { s += s; }", "let a = [1]; loop { a += a; }",
    "this.on_timer();", "this = ();", "this.books = this;", "this.books = [];", "this.peers = \"x\";", "this.seen = 7;", "return;", "throw \"\";",
    "fn on_message(m, from) { }", "fn send(peer, m) { }", "fn on_wake(what) { wake(0, what); }", "wake(1, 1);", "send(this.peers[0], this);",
    "print(this);", "0x7fffffffffffffff", "-9223372036854775808", "[[[[[[[[", "#{", "`${", "'\\u{1F600}'", "1_0", "while true { }", "for i in 0..9999999999 { }",
    "random_peers(-1)", "new_id()", "new_id", "Fn(\"loop\")", ".call()", "switch m { _ => 1 }", "do { } until false;", "&&", "??", "%", "**", "<<",
];

fn damage() -> impl Strategy<Value = Vec<Damage>> {
    let at = any::<Index>;
    let one = prop_oneof![
        3 => (at(), 0..8_u8).prop_map(|(at, bit)| Damage::FlipBit(at, bit)),
        1 => (at(), prop::collection::vec(any::<u8>(), 1..6)).prop_map(|(at, bytes)| Damage::Insert(at, bytes)),
        2 => (at(), 1..20_usize).prop_map(|(at, length)| Damage::Remove(at, length)),
        2 => (at(), 1..60_usize).prop_map(|(at, length)| Damage::Repeat(at, length)),
        4 => (at(), at()).prop_map(|(at, word)| Damage::InsertWord(at, word)),
        3 => (at(), at()).prop_map(|(at, line)| Damage::InsertLine(at, line)),
    ];
    prop::collection::vec(one, 1..6)
}

fn damaged(text: &[u8], damage: &[Damage]) -> Vec<u8> {
    let mut text = text.to_vec();
    for one in damage {
        let place = |at: &Index| at.index(text.len() + 1);
        match one {
            Damage::FlipBit(at, bit) if !text.is_empty() => {
                let at = at.index(text.len());
                text[at] ^= 1 << bit;
            }
            Damage::FlipBit(..) => {}
            Damage::Insert(at, bytes) => {
                let at = place(at);
                text.splice(at..at, bytes.iter().copied());
            }
            Damage::Remove(at, length) => {
                let at = place(at);
                let end = (at + length).min(text.len());
                text.drain(at..end);
            }
            Damage::Repeat(at, length) => {
                let at = place(at);
                let end = (at + length).min(text.len());
                let again = text[at..end].to_vec();
                text.splice(at..at, again);
            }
            Damage::InsertWord(at, word) => {
                let at = place(at);
                let word = word.get(WORDS);
                text.splice(at..at, word.bytes());
            }
            Damage::InsertLine(at, line) => {
                let lines = text.split_inclusive(|byte| *byte == b'\n');
                let mut lines = Vec::from_iter(lines);
                if !lines.is_empty() {
                    lines.insert(at.index(lines.len()), *line.get(&lines));
                    text = lines.concat();
                }
            }
        }
    }
    text
}

/// Opens an input; fails and shows it if a condition is violated.
fn check(kind: Kind, input: &[u8]) -> Result<(), TestCaseError> {
    match tried(kind, input) {
        Ok(_) => Ok(()),
        Err(why) => {
            let input = String::from_utf8_lossy(input);
            Err(TestCaseError::fail(format!("{kind}: {input:?}\n{why}")))
        }
    }
}

fn example(kind: Kind, index: Index) -> Vec<u8> {
    let mut all = corpus(kind);
    all.swap_remove(index.index(all.len())).1
}

proptest! {
    #![proptest_config(crate::tests::config(300))]

    #[test]
    fn a_damaged_example_is_opened_or_refused(
        kind in prop::sample::select(Kind::ALL.to_vec()),
        index in any::<Index>(),
        damage in damage(),
    ) {
        check(kind, &damaged(&example(kind, index), &damage))?;
    }

    #[test]
    fn a_damaged_link_with_a_valid_checksum_is_opened_or_refused(
        index in any::<Index>(),
        damage in damage(),
    ) {
        let link = String::from_utf8(example(Kind::Links, index)).expect("a link is a text");
        let text = unsealed(&link).expect("the text in a link");
        let text = damaged(text.as_bytes(), &damage);
        check(Kind::Links, sealed(&String::from_utf8_lossy(&text)).as_bytes())?;
    }

    #[test]
    fn a_recording_with_damaged_commands_is_opened_or_refused(
        index in any::<Index>(),
        damage in damage(),
    ) {
        let mut json: Value = serde_json::from_slice(&example(Kind::Recordings, index)).expect("a recording is JSON");
        let commands: Vec<String> = serde_json::from_value(json["commands"].take()).expect("its commands");
        let commands = damaged(commands.join("\n").as_bytes(), &damage);
        json["commands"] = String::from_utf8_lossy(&commands).lines().collect();
        check(Kind::Recordings, json.to_string().as_bytes())?;
    }

    #[test]
    fn a_random_text_is_opened_or_refused(
        kind in prop::sample::select(Kind::ALL.to_vec()),
        bytes in prop::collection::vec(any::<u8>(), 0..200),
        text in "\\PC{0,200}",
    ) {
        check(kind, &bytes)?;
        check(kind, text.as_bytes())?;
        check(Kind::Links, sealed(&text).as_bytes())?;
        check(Kind::Links, format!("w1.{text}").as_bytes())?;
    }
}
