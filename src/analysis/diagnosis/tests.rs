//! Tests of the diagnosis. That all parts of the product name a cause alike is tested with the story, in `page`.

use super::*;
use crate::test_support::{give, played};

const LINE: &str = "set gossip 1s\nset peers 0\nlatency 100ms\nset topology line\n";
const FIRST: NodeId = NodeId(8001);

/// Returns each finding about the first node's favourite: the name of its cause, its number of nodes and its outlook.
fn found(lines: &str) -> Vec<(&'static str, usize, Outlook)> {
    let diagnosis = diagnose(&played(lines), Lack::Rumor(FIRST));
    let findings = diagnosis.findings.iter();
    findings
        .map(|it| (it.cause.name(), it.nodes.len(), it.outlook))
        .collect()
}

#[test]
fn news_cannot_pass_a_stopped_node_or_a_closed_link() {
    for (fault, left_out) in [
        ("loss 10%", vec![]),
        ("freeze 8003", vec![8004, 8005, 8003]),
        ("kill 8005", vec![8005]),
        ("cut 8003 -> 8004", vec![8004, 8005]),
        ("cut 8004 -> 8003", vec![]),
        ("hold 8001 -> 8002", vec![8002, 8003, 8004, 8005]),
        ("protocol flooding over everyone\ncut 8001 -> 8002", vec![]),
        ("protocol flooding over everyone\nisolate 8002", vec![8002]),
    ] {
        let run = played(&format!("{LINE}new 5\nrun 5s\n{fault}\nbook 8001 Solaris"));
        let diagnosis = diagnose(&run, Lack::Rumor(FIRST));
        let nodes = diagnosis.obstacles().flat_map(|it| &it.nodes);
        assert_eq!(
            nodes.map(|id| id.0).collect::<Vec<_>>(),
            left_out,
            "{fault}"
        );
    }
}

#[test]
fn a_ttl_is_certain_only_if_peers_cannot_change() {
    for (lines, outlook) in [
        ("", Outlook::Never),
        ("set peers 1\n", Outlook::Never),
        ("set peers 3\n", Outlook::Open),
        ("protocol flooding over cyclon\n", Outlook::Open),
        ("every 1h set ttl 9\n", Outlook::Stopped),
    ] {
        let found = found(&format!("{LINE}set ttl 2\n{lines}new 9"));
        assert_eq!(found[0], ("the TTL ran out", 6, outlook), "{lines}");
    }
    let earlier = format!("{LINE}new 9\nrun until 8002 knows 8001\nset ttl 2");
    assert_eq!(
        found(&earlier)[0].2,
        Outlook::Open,
        "a copy with the earlier TTL is in flight"
    );
}

#[test]
fn the_books_that_a_newcomer_is_handed_are_not_taken_for_messages_of_a_script() {
    let stores = "this.books[m.port] = #{ book: m.payload, version: m.version };";
    for on_message in ["", stores] {
        let script = format!(
            "script mine \"fn on_timer() {{ }} fn on_message(m, from) {{ {on_message} }}\""
        );
        let found = found(&format!("set gossip 1s\n{script}\nnew ada\nnew 6\nrun 8s"));

        assert_eq!(
            (found[0].0, found[0].1),
            ("it was never sent", 5),
            "{found:?}"
        );
    }
}

#[test]
fn the_ttl_that_is_offered_is_the_least_for_all_news() {
    let mut run = played(&format!("{LINE}set ttl 2\nnew 9\nrun 5s"));
    let diagnosis = diagnose(&run, Lack::Rumor(NodeId(8005)));
    let remedy = diagnosis.findings[0].remedy(&run);
    assert_eq!(remedy, Some(Remedy::RaiseTtl(8)));
    give(&mut run, "set ttl 8");
    run.run_until(SimTime::from_micros(9_000_000), u64::MAX);
    assert!(run.coverage().is_complete());
}

#[test]
fn a_rumor_that_anti_entropy_backs_up_is_still_on_its_way() {
    let room = |backed| {
        format!(
            "seed 5\nprotocol rumor blind counter 1 backed {backed} over everyone\nnew 30\nrun 60s"
        )
    };
    assert_eq!(found(&room(0))[0].0, "the tellers lost interest");
    assert_eq!(found(&room(900))[0].0, "it is still on its way");
}

#[test]
fn a_stuck_wait_ends_early_and_at_the_same_event_whatever_its_slices() {
    for (room, says, seconds) in [
        (
            "set topology line\nset peers 0\nset ttl 3\nnew 12",
            "3 hops, and 8 nodes are farther away; set ttl 11 ",
            4,
        ),
        (
            "protocol rumor over everyone\nnew 30",
            "the tellers lost interest",
            32,
        ),
        (
            "protocol mail over everyone\nloss 30%\nnew 9",
            "lost on the way to 5 nodes, and this protocol does not repeat them",
            4,
        ),
    ] {
        let ends = [7, 1_000, u64::MAX].map(|slice| {
            let file = crate::runs::scenario::ScenarioFile::parse(&format!(
                "seed 5\n{room}\nrun until converged"
            ));
            let mut run = file.expect(room).begin(None, &[]).expect(room);
            let why = run
                .finish_in_pieces(slice, &mut |_| {})
                .expect_err(room)
                .sentence;
            (why, run.simulation.now(), run.simulation.fingerprint())
        });
        assert!(ends.iter().all(|end| *end == ends[0]), "{ends:?}");
        assert!(
            ends[0].0.contains(says) && ends[0].1.as_micros() == seconds * 1_000_000,
            "{ends:?}"
        );
    }
}

#[test]
fn the_end_of_a_wait_has_advice_that_fits() {
    for (room, says) in [
        (
            "protocol push-sum over everyone\nnew 8",
            "the protocol spreads none",
        ),
        (
            "protocol mail over everyone\nnew 4\nrun 9s\nisolate 8002\nbook 8001 Kim\nrun 9s\nheal",
            "while the network was cut",
        ),
        ("protocol piggyback over fixed\nnew 4", "it was never sent"),
        (
            "new 6\npartition 8001..8003 | 8004..8006\nfreeze 8005",
            "heal repairs it, and thaw",
        ),
    ] {
        let file =
            crate::runs::scenario::ScenarioFile::parse(&format!("{room}\nrun until converged"));
        let why = file
            .expect(room)
            .begin(None, &[])
            .expect(room)
            .finish()
            .expect_err(room);
        assert!(why.sentence.contains(says), "{}", why.sentence);
    }
}

#[test]
fn the_standstill_is_named_once_nothing_has_arrived_for_three_rounds() {
    for (lines, says) in [
        ("set ttl 2\nnew 5\nrun 9s", "the TTL ran out after 2 hops"),
        ("set ttl 2\nnew 5\nrun 2s", ""),
        ("set ttl 9\nnew 5\nrun 9s", ""),
        (
            "new 5\ncut 8001 <-> 8002\nrun 9s",
            "is cut off; heal repairs it",
        ),
        ("new 5\nfreeze 8005\nrun 9s", "is frozen; thaw"),
        ("new 5\nloss 100%\nrun 9s", "loss 0% lets them through"),
        ("new 2\nloss 99%\nrun 9s", "loss 0% lets them through"),
    ] {
        let told =
            goals::standstill(&played(&format!("{LINE}{lines}"))).map_or_default(|it| it.sentence);
        assert!(
            told.contains(says) && told.is_empty() == says.is_empty(),
            "{lines}: {told}"
        );
    }
}

/// Runs a file. Returns its run, and why it was given up.
fn finished(lines: &str) -> (Simulation, String) {
    let file = crate::runs::scenario::ScenarioFile::parse(lines).expect(lines);
    let mut run = file.begin(None, &[]).expect(lines);
    let why = run.finish().err().map(|error| error.sentence);
    (run.simulation, why.unwrap_or_default())
}

#[test]
fn a_room_whose_protocols_find_another_way_is_not_given_up() {
    for room in [
        "protocol anti-entropy over swim; set topology line; new 3; cut 8001 -> 8002",
        "protocol flooding over hyparview; set topology star; new 8",
        "protocol crdt delta over fixed; new 2; protocol crdt lww delta over fixed; kill 8002; run 9s; restart 8002 blank",
        "protocol rumor blind counter 1 backed 20 over everyone; new 9",
        "seed 8; protocol rumor over everyone; new 3; new zed join 8001; run 16s; protocol anti-entropy over everyone",
        "protocol mail over everyone; loss 100%; new 3; run 9s; loss 0%; protocol plumtree over everyone",
    ] {
        assert_eq!(
            finished(&format!("{room}; run until converged")).1,
            "",
            "{room}"
        );
    }
}

#[test]
fn a_stuck_wait_soon_names_the_obstacle_and_a_remedy_that_works() {
    let line = "set peers 0; set topology line";
    for (room, until, says, remedy) in [
        (
            &*format!("{line}; new 5; run 9s; freeze 8002; kill 8004; book 8003 Kim"),
            "8005 knows 8003",
            "on daphne for the news;",
            "restart daphne",
        ),
        (
            &format!("{line}; protocol mail; loss 20%; new 6; run 5s"),
            "8006 knows 8001",
            "direct mail reaches only the peers",
            "protocol anti-entropy",
        ),
        (
            "new 24; run 10s; book 8001 Emma; freeze 8001",
            "converged",
            "who is frozen, could tell it",
            "thaw kiran",
        ),
        (
            "protocol rumor; new 2; new zed join 8002",
            "converged",
            "lost interest",
            "protocol anti-entropy",
        ),
        (
            "protocol scuttlebutt; new 2; run 10s; book 8001 Emma; cut 8002 -> 8001",
            "converged",
            "needs replies",
            "heal",
        ),
        (
            "seed 62; protocol piggyback over memberlist; new 6; hold 8002 <-> 8003",
            "converged",
            "dora was never told",
            "protocol anti-entropy over memberlist",
        ),
        (
            "protocol rumor over everyone; new 3; run 60s; new zed",
            "converged",
            "lost interest",
            "protocol anti-entropy over everyone",
        ),
        (
            "seed 8; protocol rumor over everyone; new 3; new zed join 8001; run 16s; protocol anti-entropy over introducer",
            "converged",
            "no chain of peers",
            "link theodore zed",
        ),
    ] {
        let (run, why) = finished(&format!("{room}; run until {until}"));
        assert!(
            why.contains(says) && run.now() < crate::test_support::at(90_000),
            "{room}: at {}, {why}",
            run.now()
        );

        let (_, advice) = why.rsplit_once("; ").expect(&why);
        assert!(advice.starts_with(remedy), "{room}: {why}");
        let mended = format!("{room}; run to {}; {remedy}; run until {until}", run.now());
        assert_eq!(finished(&mended).1, "", "{mended}");
    }
}

#[test]
fn the_last_of_many_tellers_is_enough() {
    let cuts = |last| String::from_iter((8001..=last).map(|port| format!("cut {port} -> 8080\n")));
    let room = |last| {
        format!(
            "protocol anti-entropy over everyone\nnew 80\n{}",
            cuts(last)
        )
    };
    assert_eq!(
        found(&room(8078)),
        [("it is still on its way", 79, Outlook::Open)]
    );
    assert_eq!(found(&room(8079))[1], ("cut off", 1, Outlook::Never));
}

#[test]
fn nodes_behind_different_barriers_get_different_remedies() {
    let run = played(&format!("{LINE}new 3\ncut 8002 -> 8001\nloss 100% to 8003"));
    let findings = diagnose(&run, Lack::Rumor(NodeId(8002))).findings;
    let loss = Barrier::Loss(crate::network::LinkSelector::To(NodeId(8003)));
    assert_eq!(
        Vec::from_iter(findings.iter().map(|it| (it.nodes[0].0, it.remedy(&run)))),
        [
            (8001, Some(Remedy::Remove(Barrier::Cut))),
            (8003, Some(Remedy::Remove(loss)))
        ]
    );
}

#[test]
fn a_forgotten_version_is_named_also_after_its_copies_have_arrived() {
    let lines = format!(
        "{LINE}set refute off\nnew 3\nbook 8001 Solaris\nrun 5s\nkill 8001\nrestart 8001 amnesia\nlink 8001 8002\nrun 5s"
    );
    assert_eq!(found(&lines)[0].0, "does not look newer");

    let remedy = goals::standstill(&played(&lines))
        .and_then(|it| it.remedy)
        .expect("a remedy");
    assert_eq!(remedy.matches("book kiran ").count(), 2, "{remedy}");
    assert_eq!(
        finished(&format!("{lines}; {remedy}; run until converged")).1,
        ""
    );
}

fn finished_with_script(code: &str, lines: &str) -> (Simulation, String) {
    finished(&format!(
        "script mine\n```\n{code}```\n{lines}; run until converged"
    ))
}

#[test]
fn a_message_or_the_memory_of_a_script_may_have_the_news() {
    let room = |wait: u32| {
        format!("latency 1s; new 2; run 10s; book 8001 Zork; run {wait}ms; freeze 8001")
    };
    let tables = include_str!("../../../protocols/anti-entropy.rhai");
    let (run, why) = finished_with_script(tables, &room(2_000));
    assert_eq!((run.now().as_micros() / 1_000, &*why), (12_161, ""));
    assert!(
        finished_with_script(tables, &room(1))
            .1
            .contains("thaw kiran")
    );

    let slow_link =
        "new 2; run 10s; latency 100s 8001 -> 8002; book 8001 Zork; run 5s; freeze 8001";
    assert_eq!(finished_with_script(tables, slow_link).1, "");
    for wait in (2_400..5_000).step_by(200) {
        let lines = room(wait).replace("freeze", "isolate").replace("1s", "1ms");
        assert_eq!(
            finished_with_script(include_str!("../../../tests/protocols/inbox.rhai"), &lines).1,
            "",
            "{lines}"
        );
    }
}

#[test]
fn a_wait_for_answers_names_the_node_that_is_in_the_way() {
    for (lines, says) in [
        ("freeze 8003; request 8001 5", "alba is frozen; thaw alba"),
        ("freeze 8003; request 8003 5", "alba is frozen; thaw alba"),
        ("request 8001 5; freeze 8001", "only kiran, who is frozen"),
        (
            "isolate 8003; request 8001 5; request 8003 5",
            "alba is cut off; heal",
        ),
        (
            "kill 8002; request 8001 5",
            "on ivo for the news; restart ivo",
        ),
    ] {
        let code = include_str!("../../../tests/protocols/counter/counts.rhai");
        let (_, why) =
            finished_with_script(code, &format!("set topology line; new 3; run 1s; {lines}"));
        assert!(why.contains(says) && !why.contains("slow"), "{why}");
    }
}

#[test]
fn replicas_keep_their_protocol_and_are_not_stuck_when_all_are_right() {
    let (_, why) = finished(
        "protocol crdt g-set op over everyone; new 3; isolate 8003; run 10s; heal; run until converged",
    );
    assert!(
        why.contains("is stuck") && !why.contains("anti-entropy"),
        "{why}"
    );

    let (run, why) = finished(
        "protocol crdt lww op over everyone; new 3; run 10s; new zed join 8001; run until converged; run to 99s",
    );
    assert_eq!((run.now(), &*why), (crate::test_support::at(99_000), ""));
    assert!(!run.coverage().is_complete());
}

const SET: &str =
    "const QUESTION = \"set\"; fn on_start(book) { this.values = []; } fn answer() { this.values }";
const PULL: &str = "fn on_request(request) { this.values.add(request.value); }
fn on_timer() { for p in this.peers { send(p, #{ kind: \"pull\" }); } }
fn on_message(m, from) { if m.kind == \"pull\" { send(from, #{ values: this.values }); } else { this.values.update(m.values); } }";
const PUSH: &str = "fn on_request(request) { this.values.add(request.value); }
fn on_timer() { for p in this.peers { send(p, this.values); } } fn on_message(m, from) { this.values.update(m); }";
const TELL_ONCE: &str = "fn learn(v) { if v !in this.values { this.values.push(v); for p in this.peers { send(p, v); } } }
fn on_request(request) { this.learn(request.value); } fn on_message(m, from) { this.learn(m); }";

fn line_with(script: &str, then: &str) -> Simulation {
    played(&format!("{LINE}script mine\n```\n{script}\n```\n{then}"))
}

fn obstacle(run: &Simulation) -> Option<String> {
    goals::of_answers(run, Outlook::Open).map(|it| it.sentence)
}

#[test]
fn a_cut_before_a_node_that_is_right_is_not_blamed_for_those_behind_it() {
    let tells_own = "fn on_request(request) { this.values.add(request.value); }
        fn on_timer() { for p in this.peers { send(p, if this.port == \"8001\" { this.values } else { [] }); } }
        fn on_message(m, from) { this.values.update(m); }";
    let run = line_with(
        &format!("{SET}{tells_own}"),
        "new 4\ncut 8002 -> 8001\nrequest 8001 7\nrun 20s",
    );
    let poll = run.poll(run.news_question());
    let wrong = run
        .wrong_answer(&poll, &poll.replies[2])
        .expect("it lacks 7");

    let diagnosis = diagnose(&run, Lack::Answer(&wrong, SimTime::ZERO));
    assert_eq!(
        (obstacle(&run), &diagnosis.findings[0].cause),
        (None, &Cause::UpToScript)
    );
}

#[test]
fn a_pull_is_stuck_behind_the_link_on_which_its_questions_end() {
    let books = "fn on_timer() { for p in this.peers { send(p, ()); } }
        fn on_message(m, from) { if m == () { send(from, this.books); } else { this.books = m + this.books; } }";
    for (fault, words) in [
        (
            "cut 8003 -> 8002",
            "messages keep dying on the cut from alba to ivo; heal repairs it",
        ),
        (
            "hold 8003 -> 8002",
            "messages from alba to ivo are held; release alba -> ivo lets them go on",
        ),
        (
            "loss 100% 8003 -> 8002",
            "all messages from alba to ivo are lost; loss 0% alba -> ivo lets them through",
        ),
    ] {
        let script = format!("{SET}{PULL}");
        let lines = format!("new 4\n{fault}\nrequest 8001 7\nrun 20s");
        let run = line_with(&script, &lines);
        let found = goals::of_answers(&run, Outlook::Open).expect(fault);
        assert_eq!(
            found.sentence,
            format!("news from kiran is stuck: alba and daphne are cut off: {words}")
        );

        let run = line_with(
            &script,
            &format!("{lines}\n{}\nrun 10s", found.remedy.expect(fault)),
        );
        assert!(
            run.is_reached(crate::simulation::Goal::Agreement),
            "{fault}"
        );

        let run = line_with(books, &format!("new 4\n{fault}\nrun 20s"));
        let diagnosis = diagnose(&run, Lack::Rumor(FIRST));
        assert!(
            matches!(diagnosis.findings[0].cause, Cause::Unanswered(_)),
            "{diagnosis:?}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_push_is_never_called_stuck_behind_a_cut_in_the_other_direction() {
    for seconds in 1..25 {
        let run = line_with(
            &format!("{SET}{PUSH}"),
            &format!("new 20\ncut 8013 -> 8012\nrequest 8001 7\nrun {seconds}s"),
        );
        assert_eq!(obstacle(&run), None, "{seconds}");
    }
}

#[test]
fn a_script_that_has_gone_silent_is_said_to_have() {
    let after = |then: &str| {
        let lines =
            format!("new 4\npartition 8001,8002 | 8003,8004\nrequest 8001 7\nrun 3s\n{then}");
        obstacle(&line_with(&format!("{SET}{TELL_ONCE}"), &lines))
    };
    let advice = "; Find a bug, or watercooler find-bug, looks for the reason";
    assert_eq!(
        after("heal\nrun 10s"),
        Some(format!(
            "every way is open, but the script has sent nothing since 0.1 s{advice}"
        ))
    );
    assert_eq!(
        after("heal\ncut 8002 -> 8001\nrun 10s"),
        Some(format!(
            "a way to alba and daphne is open, but the script has sent nothing since 0.1 s{advice}"
        ))
    );
    assert_eq!(after("heal\nrun 1s"), None);
    assert!(after("run 10s").is_some_and(|it| it.contains("cut off")));
}

#[test]
fn news_that_a_script_has_had_no_round_to_send_is_not_called_stuck() {
    let run = line_with(
        include_str!("../../../protocols/flooding.rhai"),
        "new 6\nfreeze 8006",
    );
    let sentence = run.why_unreachable(crate::simulation::Goal::Agreement);
    assert_eq!(
        sentence.as_deref(),
        Some("news from kiran is stuck: sembene is frozen; thaw sembene lets it go on")
    );
}

#[test]
fn a_forged_version_names_its_liar_and_the_remedies_help() {
    let mut lines = format!("{LINE}new 5\nrun 5s\nlie 8003 version\nrun 5s");
    let forged = Cause::Forged {
        origin: FIRST,
        liar: NodeId(8003),
        is_other_book: false,
    };

    // The first remedy ends the lies, and the second overtakes them.
    for _ in 0..2 {
        let run = played(&lines);
        let finding = &diagnose(&run, Lack::Rumor(FIRST)).findings[0];
        assert_eq!(finding.cause, forged);
        assert_eq!(finding.nodes, [NodeId(8004), NodeId(8005)]);

        let remedy = finding.remedy(&run).expect("a remedy").line(&run);
        lines = format!("{lines}; {remedy}; run 5s");
    }
    assert_eq!(found(&lines), []);
}

#[test]
fn a_handwritten_version_is_neither_forgotten_nor_blamed_on_a_liar() {
    let message = r#"{"uuid": "x", "address": "127.0.0.1", "port": 8001, "version": 99, "ttl": 9, "payload": "No"}"#;
    let found = found(&format!(
        "{LINE}set refute off\nnew 5\nrun 5s\nlie 8003 version\nrun 2s\nhonest 8003\nsend 8002 {message}\nrun 5s"
    ));
    assert_eq!((found[0].0, found[0].1), ("does not look newer", 4));
}
