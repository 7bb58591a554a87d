//! Scripts in rooms: the protocols that students write, and their mistakes.

use super::*;
use crate::analysis::narration::Narrator;
use crate::base::rng::Seed;
use crate::command::Command;
use crate::runs::room::Room;
use crate::simulation::Simulation;
use crate::simulation::journal::EventKind;

mod findings;

/// The solution of the built-in exercise: flooding.
const SOLUTION: &str = include_str!("../../../tests/protocols/solution.rhai");

/// Returns a room whose nodes run a script.
fn scripted_room(seed: u64, name: &str, text: &str, setup_commands: &str) -> Room {
    let mut room = Room::new(seed);
    let script = Command::Script {
        name: name.to_owned(),
        text: text.to_owned(),
    };
    room.tell(&format!("{setup_commands}\n{script}"))
        .expect("a good room");
    room
}

/// Returns all mistakes and printed texts of a run.
fn logged_notes(run: &Simulation) -> Vec<String> {
    let entries = run.journal().entries();
    let texts = entries.filter_map(|entry| match &entry.what {
        EventKind::Noted { text, place } => {
            Some(place.map_or(text.to_string(), |place| format!("{text} ({place})")))
        }
        _ => None,
    });
    texts.collect()
}

#[test]
fn the_solution_of_the_exercise_spreads_everything() {
    for seed in 1..=3 {
        let mut run = scripted_room(seed, "mine", SOLUTION, "new 20");
        run.run("to 6s").expect("time passes");
        assert_eq!(logged_notes(&run), Vec::<String>::new());
        assert!(
            run.coverage().is_complete(),
            "seed {seed}: {:?}",
            run.coverage()
        );
        assert_eq!(run.invariants().violations().count(), 0);
        for member in run.members().values() {
            let state = member.node.dissemination().variables();
            let table = member.node.books();
            let script_books = state["books"].as_object().expect("a map");
            assert_eq!(
                script_books.len(),
                table.len() + 1,
                "the node's own row, and its table"
            );
            for (origin, row) in table.iter() {
                let script_row = &script_books[&origin.port().expect("a port").to_string()];
                let title = &**run.directory().title(row.book);
                assert_eq!(
                    script_row,
                    &serde_json::json!({ "book": title, "version": row.version })
                );
            }
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn built_in_protocols_as_scripts_give_the_same_runs() {
    use crate::protocol::Verdict;
    for (label, text) in EXAMPLES {
        let name = label.to_lowercase().replace(' ', "-");
        let setup_commands = "loss 10%\nset topology random 3\nnew 12";
        let mut built_in_room = Room::new(5);
        built_in_room
            .tell(&format!("{setup_commands}\nprotocol {name}"))
            .expect("a good room");
        let outcome_of = |mut run: Room| {
            run.tell("run 8s\nbook all Emma\nrun 12s").expect("news");
            assert_eq!(logged_notes(&run), Vec::<String>::new());
            // Who learned what, when and from whom.
            let entries = run
                .journal()
                .entries()
                .filter_map(|entry| match &entry.what {
                    EventKind::Heard {
                        transit,
                        message,
                        verdict: Verdict::New { .. },
                        ..
                    } => Some((
                        entry.at,
                        entry.node,
                        transit.from,
                        transit.number,
                        message.origin,
                        message.version,
                    )),
                    _ => None,
                });
            let mut learned: Vec<_> = entries.collect();
            learned.sort_unstable();
            (learned, run.network().tally())
        };
        let scripted = outcome_of(scripted_room(5, "another-name", text, setup_commands));
        let built_in = outcome_of(built_in_room);
        let (learned, _) = &scripted;
        assert!(learned.len() > 100, "{name}: {}", learned.len());
        assert_eq!(scripted, built_in, "{name}");
    }
}

#[test]
fn the_name_selects_the_reference_protocol_only_without_same_as() {
    let (_, text_with_same_as) = EXAMPLES[1];
    let text_without_same_as = text_with_same_as.replace("const SAME_AS", "const OTHER");
    let events_after_checking_warnings = |name: &str, text: &str, warning_count: usize| {
        let mut run = scripted_room(1, name, text, "new 20");
        run.run("5s").expect("time passes");
        assert_eq!(run.script_warnings().len(), warning_count, "{name}: {text}");
        let events = run.journal().entries().map(|entry| (entry.at, entry.node));
        events.collect::<Vec<_>>()
    };
    let events_with_reference = events_after_checking_warnings("a", text_with_same_as, 0);
    let events_without_reference = events_after_checking_warnings("a", &text_without_same_as, 0);
    assert_ne!(events_with_reference, events_without_reference);
    assert_eq!(
        events_after_checking_warnings("flooding", text_with_same_as, 0),
        events_with_reference
    );
    assert_eq!(
        events_after_checking_warnings("infect-and-die", &text_without_same_as, 1),
        events_with_reference
    );
    let text_empty_same_as = format!("{text_without_same_as} const SAME_AS = \"\";");
    assert_eq!(
        events_after_checking_warnings("infect-and-die", &text_empty_same_as, 0),
        events_without_reference
    );
    let text_misspelt_same_as = format!("{text_without_same_as} const SAME_AS = \"floding\";");
    assert_eq!(
        events_after_checking_warnings("a", &text_misspelt_same_as, 1),
        events_without_reference
    );
}

#[test]
fn three_tables_of_200_nodes_and_5000_numbers_fit() {
    let text = r#"fn on_start(book) { this.members = #{}; this.beats = #{}; this.set = #{}; }
    fn on_timer() {
        if this.port != "8001" || this.set.len() == 5000 { return; }
        for port in 8001..8201 {
            this.books[`${port}`] = this.books[this.port];
            this.members[`${port}`] = #{ state: "alive", incarnation: 1 };
            this.beats[`${port}`] = #{ count: 1, at: now() };
        }
        for i in 0..1000 { this.set[`${this.set.len()}`] = true; }
        let copy = this;
        print(copy.members.len() + copy.beats.len() + copy.books.len() + copy.set.len());
    }"#;
    let mut run = scripted_room(1, "mine", text, "set gossip 1s\nset topology line\nnew 200");
    run.run("7s").expect("time passes");
    assert_eq!(logged_notes(&run), ["1600", "2600", "3600", "4600", "5600"]);
}

#[test]
fn a_memory_that_is_too_large_is_blamed_on_its_largest_field() {
    let text = "fn on_timer() {
        let rows = []; rows.pad(900, #{ k: 1 });
        this.hoard = []; for i in 0..9 { this.hoard.push(rows); }
        this.innocent = 1;
    }";
    let mut run = scripted_room(1, "mine", text, "set gossip 1s\nnew 1");
    run.run("2s").expect("time passes");
    let notes = logged_notes(&run).concat();
    assert!(
        notes.contains("forget old things, above all in this.hoard"),
        "{notes}"
    );
}

#[test]
fn a_memory_that_keeps_growing_gets_a_warning_and_no_mistake() {
    let text = "fn on_start(book) { this.ids = []; }\nfn on_timer() { for i in 0..10 { this.ids.push(new_id()); } }";
    let mut run = scripted_room(1, "mine", text, "set gossip 1s\nnew 1");
    run.run("10min").expect("time passes");
    let [Finding { mistake, .. }] = run.script_warnings() else {
        panic!("{:?}", run.script_warnings());
    };
    assert!(
        mistake.sentence.contains("keeps growing: this.ids") && mistake.place.line == 2,
        "{mistake}"
    );
    assert_eq!(run.mistakes(), 0);
}

#[test]
fn the_log_does_not_call_an_older_version_newer() {
    let text =
        "fn on_message(m, from) { this.books[m.port] = #{ book: m.payload, version: m.version }; }";
    let mut run = scripted_room(1, "mine", text, "new 1");
    for version in [2, 1] {
        let rumor = format!(
            r#"{{"uuid": "{version}", "address": "127.0.0.1", "port": 80, "version": {version}, "ttl": 1, "payload": "Dune"}}"#
        );
        run.tell(&format!("run 1s\nsend 8001 {rumor}\nrun 1s"))
            .expect("a rumor");
    }
    let log: String = run.log().collect();
    assert!(
        log.contains("(version 1): it replaced version 2, although it was not newer"),
        "{log}"
    );
    let heard_entries = run
        .journal()
        .entries()
        .filter(|entry| matches!(entry.what, EventKind::Heard { .. }));
    let prediction = Narrator::of(&run)
        .predicted_delivery(heard_entries.last().expect("the older rumor"), false);
    assert!(prediction.contains("it replaces version 2"), "{prediction}");
}

#[test]
fn mistakes_are_explained_with_their_place() {
    for (text, expected) in [
        (
            "fn on_timer() {\n    let x = bok;\n}",
            "there is no variable bok (line 2, column 13)",
        ),
        (
            "fn on_timer() {",
            "a } is missing to terminate this block (line 1",
        ),
        (
            "fn on_message(m) { }",
            "write it as fn on_message(m, from) (line 1, column 1)",
        ),
        (
            "let seen = [];",
            "functions cannot see seen; set this.seen in on_start instead",
        ),
        (
            "fn on_timer() { books; }",
            "there is no variable books; did you mean this.books? (line 1, column 17)",
        ),
    ] {
        let sentence = Program::compile("mine", text)
            .map(|_| ())
            .expect_err(text)
            .to_string();
        assert!(sentence.starts_with(expected), "{sentence}");
    }
    for (text, expected) in [
        (
            "let x = this.a.b;",
            "the field a is missing or holds (), but .b needs a value; set it first, or check with == () (column",
        ),
        (
            "loop { }",
            "stopped after 50000 steps; is there a loop that never ends? (column",
        ),
        (
            "this.on_timer();",
            "functions call each other more than 32 deep; does one call itself without end?",
        ),
        (
            "sleep(5);",
            "a node cannot sleep; use on_timer, or wake and on_wake",
        ),
        (
            "send(\"ada\", #{});",
            "the function send needs the port of a peer, like \"8002\", not \"ada\" (column 17)",
        ),
        (
            "send(this.peers[0], #{ payload: \"x\" });",
            "the message has no port, which one with a payload needs; add it, or rename payload (column 17)",
        ),
        (
            "let s = \"ab\"; loop { s += s; }",
            "a text is longer than 100 kB",
        ),
        (
            "let a = [1]; loop { a += a; }",
            "a list has more than 50,000 items",
        ),
        ("foo(1, \"x\");", "there is no function foo (column 17)"),
        (
            "print(1 + ());",
            "there is nothing here, but + needs a value",
        ),
        ("print(\"hello\");", "hello"),
    ] {
        let mut run = scripted_room(1, "mine", &format!("fn on_timer() {{ {text} }}"), "new 2");
        run.run("to 4s").expect("time passes");
        let notes = logged_notes(&run);
        assert!(
            notes
                .first()
                .is_some_and(|first| first.starts_with(expected)),
            "{text}: {notes:?}"
        );
        // A printed text is logged too, but is no mistake.
        assert_eq!(run.mistakes() > 0, !text.starts_with("print(\""));
    }
}

#[test]
fn a_run_with_a_script_can_be_recorded_and_replayed() {
    let mut run = scripted_room(3, "mine", SOLUTION, "new 8\nloss 20%");
    run.run("to 9s").expect("time passes");
    let replayed = Simulation::replay(&run.recording()).expect("a recording");
    assert_eq!(replayed.fingerprint(), run.fingerprint());
    let file = run.recording().to_script();
    assert!(
        file.contains("script mine\n```\nfn news(book, version) {"),
        "{file}"
    );
    let scenario = crate::runs::scenario::ScenarioFile::parse(&file).expect("a file");
    let mut from_file = scenario.begin(Some(Seed(3)), &[]).expect("a start");
    from_file.finish().expect("a run");
    assert_eq!(from_file.simulation.fingerprint(), run.fingerprint());
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn hostile_scripts_end_in_a_sentence() {
    let on_timer = |body: &str| format!("fn on_timer() {{\n{body}\n}}");
    let nested = |depth: usize| {
        on_timer(&format!(
            "this.a = {}1{};",
            "[".repeat(depth),
            "]".repeat(depth)
        ))
    };
    let texts = [
        on_timer("loop { this.a = [this.a]; }"),
        on_timer("loop { this.a = #{ a: this.a }; }"),
        on_timer("let a = []; loop { a.push(a); }"),
        on_timer("let a = []; for i in 0..900 { a.push(i); } loop { let b = a; }"),
        on_timer("let s = \"ab\"; loop { s += s; }"),
        on_timer("let s = \"x\"; s.pad(1000000000, \"x\"); this.s = s;"),
        on_timer("let a = []; a.pad(1000000000, 0); this.a = a;"),
        on_timer("for i in 0..9223372036854775807 { this.i = i; }"),
        on_timer("loop { print(this); }"),
        on_timer("loop { wake(0, 1); }"),
        on_timer("loop { send(this.peers[0], this); }"),
        on_timer("loop { random_peers(1000000000); }"),
        on_timer("throw \"two\\nlines.\";"),
        on_timer("throw #{ a: [1, 2] };"),
        on_timer("let x = 9223372036854775807 + 1;"),
        on_timer("let x = 1 / 0;"),
        on_timer("this = 1; this.a = 2;"),
        on_timer("this.books = this; this.peers = 1; this.books = 7; this.on_timer();"),
        nested(60),
        nested(5_000),
        "fn send(peer, m) { send(peer, m); }\nfn on_timer() { send(1, 2); }".to_owned(),
        "fn on_timer() { a() }\nfn a() { b() }\nfn b() { a() }".to_owned(),
        "fn on_timer() { this.a = 0x; }".to_owned(),
        "const A = 1; fn on_timer() { A = 2; }".to_owned(),
        "\"".to_owned(),
    ];
    let mut scripts_without_mistake = Vec::new();
    for text in &texts {
        let excerpt = &text[..text.len().min(80)];
        if let Err(mistake) = Program::compile("mine", text) {
            assert!(!mistake.sentence.contains('\n'), "{mistake}");
            continue;
        }

        let run_to_first_mistake = |events_max: u64| {
            let mut run = (*scripted_room(1, "mine", text, "new 2")).clone();
            while run.mistakes() == 0 && run.events() < events_max {
                run.step();
            }
            run
        };
        let run = run_to_first_mistake(20);
        let Some(Diagnostic {
            place, sentence, ..
        }) = run.latest_error().cloned()
        else {
            scripts_without_mistake.push(excerpt);
            continue;
        };
        let is_short = !sentence.contains('\n') && sentence.chars().count() <= 300;
        assert!(place.line > 0 && is_short, "{excerpt}: {sentence}");
        assert_eq!(
            run.fingerprint(),
            run_to_first_mistake(20).fingerprint(),
            "{excerpt}"
        );
    }
    assert_eq!(scripts_without_mistake, Vec::<&str>::new());
}

#[test]
#[ignore = "slow"]
fn a_room_stops_a_script_at_its_limits() {
    let send_to_all = |message: &str| format!("for p in this.peers {{ send(p, {message}); }}");
    let echo_storm_script = |first_message: &str, on_message_code: &str| {
        let first_send_code = send_to_all(first_message);
        let resend_code = send_to_all("m");
        format!(
            "fn text(n) {{ let s = \"x\"; while s.len < n {{ s += s; }} s }} fn on_timer() {{ {first_send_code} }} fn \
             on_message(m, f) {{ {on_message_code} {resend_code} }}"
        )
    };
    for (text, expected) in [
        (
            "fn on_start(b) { wake(500, 1); } fn on_wake(w) { for p in this.peers { wake(500, 1); } }".to_owned(),
            "more than 5000 timers",
        ),
        (
            echo_storm_script("#{ a: 1 }", "let s = text(50000); for i in 0..99 { s.bytes(); }"),
            "more than 16 million steps per second",
        ),
        (
            "fn on_start(b) { wake(1, 1); } fn on_wake(w) { wake(1, 1); this.on_start(0); this.deep(); } fn deep() \
             { this.deep(); }".to_owned(),
            "more than 16 million steps per second",
        ),
        (echo_storm_script("#{ a: text(50000) }", ""), "more than 48 MB of messages"),
        (
            "fn on_timer() { let a = []; a.pad(900, #{ k: 1 }); for i in 0..3 { this[new_id()] = a; } }".to_owned(),
            "remembers more than 4000 kB",
        ),
    ] {
        let mut run = scripted_room(1, "mine", &text, "set topology complete\nnew 12");
        run.run("to 20s").expect("time passes");
        let last_sentence = run.latest_error().cloned().expect(&text).sentence;
        assert!(last_sentence.starts_with("the script was stopped") && last_sentence.contains(expected), "{text}: {last_sentence}");
        assert_eq!(run.network().in_flight(), 0, "{text}");
        assert_eq!(run.invariants().violations().count(), 0, "{text}");
        // The next script starts anew.
        let mistake_count = run.mistakes();
        run.tell("script next\n```\nfn on_timer() { print(\"again\"); }\n```\nrun 5s").expect("a script");
        assert_eq!((run.mistakes(), logged_notes(&run).pop()), (mistake_count, Some("again".to_owned())));
    }
}

#[test]
fn a_copy_of_a_run_has_its_own_budget() {
    let text = "fn on_start(b) { wake(9, 1); } fn on_wake(w) { wake(9, 1); deep(); } fn deep() { deep(); }";
    let mut run = scripted_room(1, "mine", text, "new 6");
    run.run("to 100ms").expect("time passes");
    let mut copy = (*run).clone();
    run.run("to 3s").expect("time passes");
    let last_sentence = run.latest_error().cloned().expect("a mistake").sentence;
    assert!(
        last_sentence.starts_with("the script was stopped"),
        "{last_sentence}"
    );
    while copy.run_until(run.now(), 500) == crate::simulation::Ran::OutOfWork {}
    assert_eq!(copy.fingerprint(), run.fingerprint());
}

#[test]
fn sorting_with_a_random_comparator_shuffles() {
    let text = "fn on_timer() { let a = []; for i in 0..50 { a.push(i); } let b = a;
        b.sort(|a, b| random(3) - 1); let is_moved = a != b; b.sort(); print(is_moved && a == b); }";
    let mut run = scripted_room(1, "mine", text, "new 3");
    run.run("to 5s").expect("time passes");
    let notes = logged_notes(&run);
    assert!(
        notes.len() >= 3 && notes.iter().all(|text| text == "true"),
        "{notes:?}"
    );
}

#[test]
fn an_oversized_message_is_a_mistake() {
    let text =
        r#"fn on_timer() { let s = ""; s.pad(50000, "\x01"); send(this.peers[0], #{ s: s }); }"#;
    let mut run = scripted_room(1, "mine", text, "new 2");
    run.run("to 3s").expect("time passes");
    assert_eq!(
        run.latest_error().cloned().expect("a mistake").sentence,
        "a message has at most 250 kB"
    );
}

#[test]
fn extreme_arguments_do_no_harm_to_the_run() {
    let text = r#"fn on_timer() {
        const MOST = 9223372036854775807;
        wake(MOST, 4294967295); wake(MOST / 1000, 0); random(MOST); random(-MOST); random_peers(-1);
        random_peers(MOST, #{ port: 65535, version: MOST });
        let mine = this.books[this.port];
        for port in [0, 1, 65535] {
            this.books[`${port}`] = #{ book: mine.book, version: MOST };
            send(port, ());
            send(this.peers[0], #{ uuid: (), port: port, version: MOST, ttl: 0, payload: mine.book });
            send(this.peers[0], #{ uuid: this, port: port, version: 1, ttl: 255, payload: mine.book });
        }
        for peer in this.peers { this.books[peer] = #{ book: mine.book, version: MOST }; send(peer, |x| x); }
    }"#;
    let mut run = scripted_room(1, "mine", text, "new 3");
    run.run("to 9s").expect("time passes");
    assert!(run.network().tally().delivered > 0);
}

#[test]
fn a_node_may_send_to_its_own_port_only_for_a_peer_that_had_it_before() {
    let run_with = |statement: &str, commands: &str| {
        let code = format!(
            "fn on_timer() {{ if now() > 3000 && this.port == \"8001\" {{ {statement} }} }}"
        );
        let script = Command::Script {
            name: "mine".to_owned(),
            text: code,
        };
        crate::test_support::played(&format!(
            "new ada; new bob; link ada bob\n{script}\nrun 1s; {commands}; run 20s"
        ))
    };
    let takeover = "remove ada; new cleo:8001 join bob";
    let to_all = "for peer in this.peers { send(peer, 1); }";

    for (statement, commands) in [
        (to_all, takeover),
        (to_all, "remove ada; new ada:8001 join bob"),
        (
            to_all,
            &format!("{takeover}; run 1s; remove cleo; new dora:8001 join bob"),
        ),
        ("send(random_peer(), 1);", takeover),
        (
            "for peer in this.peers { send(parse_int(peer), 1); }",
            takeover,
        ),
    ] {
        let run = run_with(statement, commands);
        assert_eq!(logged_notes(&run), [""; 0], "{statement} {commands}");
        assert!(run.network().tally().dead > 0, "{statement} {commands}");
        assert_eq!(run.invariants().violations().count(), 0);
    }
    for commands in [
        "kill ada; restart ada",
        "remove ada; new cleo:8001; link cleo bob",
    ] {
        let notes = logged_notes(&run_with("send(this.port, 1);", commands));
        assert!(
            notes[0].starts_with("a node cannot send to itself"),
            "{commands}"
        );
    }
}
