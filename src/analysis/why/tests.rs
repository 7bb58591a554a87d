use super::*;
use crate::test_support::played;

fn ask(text: &str, node: u32, origin: u32) -> Answer {
    why(&played(text), NodeId(node), NodeId(origin)).expect("both are there")
}

/// Returns an answer without the diagnosis and its remedy, which have their own tests.
fn evidence(text: &str, node: u32, origin: u32) -> String {
    let run = played(text);
    let node = NodeId(node);
    let origin = NodeId(origin);
    let said = why(&run, node, origin).expect("both are there").sentence;
    let finding = finding_for(&run, node, origin).expect("a cause");
    let cause = Wording::of(&run).sentence(&finding, &[node]);
    let said = said
        .replacen(&format!("{} ", whole(&cause)), "", 1)
        .replacen(&format!("{cause}. "), "", 1);
    said.split(" Try: ").next().expect("a text").to_owned()
}

/// Three nodes in a line, a second apart; only handwritten messages travel.
const LINE: &str = "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nnew cyd:3\nlink ada bob\nlink bob cyd\n";

fn told_by_bob(ttl: u8) -> String {
    // Ada's own news, told to Bob as if by her.
    format!(
        "{LINE}book ada \"Dune\"\nsend bob {{\"uuid\": \"x\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": \
         2, \"ttl\": {ttl}, \"payload\": \"Dune\"}}\n"
    )
}

#[test]
fn news_is_traced_back_to_its_source() {
    let answer = ask(&(told_by_bob(8) + "run 3s"), 3, 1);
    assert_eq!(answer.question, "Why does cyd know ada's favourite?");
    assert_eq!(
        answer.sentence,
        "cyd knows ada's favourite, Dune (version 2), because you told bob at 0.000 s and bob told cyd at 1.000 s."
    );
    let chain: Vec<_> = answer
        .chain
        .iter()
        .map(|link| (link.from, link.to, link.at))
        .collect();
    let second = SimTime::from_micros(1_000_000);
    assert_eq!(
        chain,
        [
            (None, NodeId(2), SimTime::ZERO),
            (Some(NodeId(2)), NodeId(3), second)
        ]
    );
    assert_eq!(answer.chances, []);
}

#[test]
fn a_node_knows_its_own_favourite() {
    let answer = ask(LINE, 1, 1);
    assert_eq!(
        answer.sentence,
        "It is ada's own favourite, version 1, so no message was needed."
    );
    assert_eq!(why(&played(LINE), NodeId(1), NodeId(99)), None);
}

#[test]
fn a_message_in_flight_is_the_latest_chance() {
    let answer = ask(&(told_by_bob(8) + "run 500ms"), 3, 1);
    assert_eq!(
        answer.question,
        "Why does cyd not know ada's favourite, Dune (version 2)?"
    );
    assert_eq!(
        answer.sentence,
        "It is still on its way to cyd. Now bob's message is in flight until 1.000 s."
    );
}

/// Only Bob knows the news. Each case has a different end of his message to Cyd, and the complete answer.
#[test]
fn every_outcome_of_a_message_has_its_sentence() {
    let dune = |uuid: &str| {
        format!(
            "{{\"uuid\": \"{uuid}\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": 2, \"ttl\": 8, \"payload\": \"Dune\"}}"
        )
    };
    let emma = dune("x").replace("Dune", "Emma").replace(": 2", ": 1");
    let after = |lines: &str| format!("{}{lines}", told_by_bob(8));
    let before = |line: &str| told_by_bob(8).replace("send", &format!("{line}\nsend"));
    for (what, text, says) in [
        (
            "lost",
            before("loss 100% bob -> cyd") + "run 3s",
            "At 0.419 s bob's message was lost on its way, because at 0.000 s you set loss to 100% bob -> cyd.",
        ),
        (
            "cut",
            before("cut bob -> cyd") + "run 3s",
            "At 0.419 s bob's message was cut off on its way, because at 0.000 s you cut bob -> cyd.",
        ),
        (
            "frozen",
            after("freeze cyd\nrun 3s"),
            "Now bob's message waits for cyd, which is frozen, because at 0.000 s you froze cyd.",
        ),
        (
            "killed while frozen",
            after("freeze cyd\nrun 3s\nkill cyd\nrun 1s\nrestart cyd"),
            "At 1.000 s bob's message waited for cyd, which was frozen, and was lost with it, because at 3.000 s you killed cyd.",
        ),
        (
            "dead",
            after("kill cyd\nrun 3s\nrestart cyd"),
            "At 1.000 s bob's message arrived while cyd was dead, because at 0.000 s you killed cyd.",
        ),
        (
            "TTL spent",
            told_by_bob(1) + "run 3s",
            "At 0.000 s bob heard it with its TTL used up, and told nobody.",
        ),
        (
            "deduplicated",
            // Cyd has seen the uuid, with another text.
            format!(
                "{LINE}book ada \"Dune\"\nsend cyd {emma}\nsend cyd {}\nrun 3s",
                dune("x")
            ),
            "cyd knows ada's favourite, Emma (version 1), because you told cyd at 0.000 s. At 0.000 s your message had \
             a uuid that cyd had already seen, and was ignored.",
        ),
        (
            "on its way",
            after("run 500ms"),
            "Now bob's message is in flight until 1.000 s.",
        ),
        (
            "held",
            before("hold bob -> cyd") + "run 3s",
            "Now bob's message is held on its way, because at 0.000 s you held bob -> cyd.",
        ),
        (
            "dropped by hand",
            after("run 500ms\nmessage 3 drop\nrun 3s"),
            "At 0.500 s you dropped bob's message.",
        ),
        (
            "sent elsewhere",
            after("run 500ms\nmessage 3 to ada\nrun 3s"),
            "At 0.500 s you sent bob's message to ada instead.",
        ),
        (
            "never chosen",
            told_by_bob(8).replace("link bob cyd\n", "") + "run 3s",
            "Try: link ada cyd.",
        ),
    ] {
        assert_eq!(evidence(&text, 3, 1), says, "{what}");
    }
}

#[test]
fn a_script_is_not_said_to_know_a_uuid() {
    let script = "script deaf \"fn on_message(from, message) {}\"\n";
    let text = format!("{script}{}run 3s", told_by_bob(8));
    let sentence = ask(&text, 2, 1).sentence;
    assert!(
        sentence.contains("bob's script did not store it"),
        "{sentence}"
    );
}

#[test]
#[ignore = "slow"]
fn messages_dropped_at_a_limit_are_explained() {
    // As many messages wait for Cyd as the limit allows; the one with news is one too many.
    let waiting: String = (0..crate::network::WAITING_MAX)
        .map(|n| {
            format!("send cyd {{\"uuid\": \"{n}\", \"address\": \"127.0.0.1\", \"port\": 2, \"version\": 1, \"ttl\": \
                1, \"payload\": \"It\"}}\n")
        })
        .collect();
    let text = told_by_bob(8).replace("send", &format!("freeze cyd\n{waiting}send")) + "run 3s";
    assert_eq!(
        evidence(&text, 3, 1),
        "At 1.000 s bob's message was dropped because too many were waiting."
    );
}

#[test]
fn the_answer_may_be_that_nobody_has_told_it() {
    let alone = ask(&format!("{LINE}run 1s"), 3, 1);
    assert_eq!(
        alone.sentence,
        "It was never sent, because gossip is off. Only bob could tell cyd, but bob does not know it either; so far only ada does. \
         Try: set gossip 1s."
    );
    let silent = ask(&format!("{LINE}run 1s"), 2, 1);
    assert_eq!(
        evidence(&format!("{LINE}run 1s"), 2, 1),
        "ada could tell bob, but had no reason to yet: news travels when it is new, or when ada gossips."
    );
    assert_eq!(silent.chances, []);
}

#[test]
fn possible_sources_are_named_however_many_there_are() {
    let line = LINE.replace("new cyd:3", "new cyd:3\nnew dan:4\nlink dan cyd");
    for (then, says) in [
        (
            "run 1s",
            "Only bob and dan could tell cyd, but they do not know it either; so far only ada does.",
        ),
        (
            "kill ada\nrun 1s",
            "Only bob and dan could tell cyd, but they do not know it either; no running node does.",
        ),
        (
            "kill dan\nrun 1s",
            "Only bob could tell cyd, but bob does not know it either; so far only ada does.",
        ),
        (
            "new eve:5\nbook ada \"Dune\"\nsend eve \
             {\"uuid\": \"x\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": 2, \"ttl\": 1, \"payload\": \"Dune\"}\nrun 1s",
            "Only bob and dan could tell cyd, but they do not know it either; 2 nodes do.",
        ),
    ] {
        assert_eq!(evidence(&format!("{line}{then}"), 3, 1), says, "{then}");
    }
}

#[test]
fn an_answer_admits_that_the_log_has_dropped_the_evidence() {
    let mut run = played("protocol mail over everyone\nnew 2\nloss 100%\nrun 5s\nloss 0%");
    run.disable_log();
    let told = why(&run, NodeId(8001), NodeId(8002)).expect("both are there");
    assert!(told.sentence.contains("does not repeat it"), "{told:?}");
    let mut run = played("protocol mail over everyone\nnew 2\nloss 99%");
    run.disable_log();
    run.run_until(SimTime::from_micros(5_000_000), u64::MAX);
    let told = why(&run, NodeId(8001), NodeId(8002)).expect("both are there");
    assert!(told.sentence.starts_with("The log cannot tell"), "{told:?}");
}

#[test]
fn an_old_version_and_the_missed_news_are_both_explained() {
    let text = told_by_bob(8) + "run 3s\nbook ada \"Emma\"";
    let said = evidence(&text, 3, 1);
    let known = "cyd knows ada's favourite, Dune (version 2), because you told bob";
    let missed = "Only bob could tell cyd, but bob does not know it either; so far only ada does.";
    assert!(said.starts_with(known) && said.ends_with(missed), "{said}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_answer_about_a_long_run_agrees_with_the_tables() {
    let run = played(
        "seed 5\nset topology random 2\nloss 20%\nset repick 5s\nnew 20\nrun 40s\nkill 8003\nfreeze 8004\nrun 10s",
    );
    for (node, member) in run.members().iter() {
        for (origin, other) in run.members().iter() {
            let answer = why(&run, node, origin).expect("both are there");
            let chain = &answer.chain;
            let question = &answer.question;
            let row = member.node.books().get(origin);
            let Some(row) = row.filter(|_| node != origin) else {
                assert_eq!(*chain, [], "{question}");
                continue;
            };
            let last = chain.last().expect("the log is whole");
            assert_eq!((last.to, last.at), (node, row.heard_at), "{question}");
            let is_known = row.version == other.node.version();
            assert!(answer.chances.is_empty() || !is_known, "{question}");
            let leads = |a: &Hop, b: &Hop| a.at <= b.sent_at && Some(a.to) == b.from;
            assert!(chain.is_sorted_by(leads), "{question}");
            assert!(chain[0].at <= last.at, "{question}");
        }
    }
}

#[test]
fn schedules_and_slow_nodes_are_named_as_causes() {
    let cut = "set gossip off\nset peers 0\nlatency 100ms\nnew ada:1\nnew bob:2\nlink ada bob\nevery 1s for 900ms \
        isolate bob\nrun 1.2s\nset gossip 10ms\nrun 20ms\nset gossip off\nrun 200ms\n";
    let answer = ask(cut, 2, 1);
    let latest = answer.chances.first().expect("a chance");
    assert!(
        latest.sentence.ends_with(
            "ada's message was cut off on its way, because at 1.000 s schedule 1 isolated bob"
        ),
        "{latest:?}"
    );
    let second = SimTime::from_micros(1_000_000);
    let cause = latest.cause.as_ref().expect("a cause");
    assert_eq!((cause.at, cause.schedule), (second, Some(1)));
    // The user's cut is not blamed on a schedule that was active before.
    let by_hand = "set gossip off\nset peers 0\nlatency 100ms\nnew ada:1\nnew bob:2\nlink ada bob\n\
        every 1s for 100ms isolate bob\nrun 1.2s\ncut ada -> bob\nset gossip 10ms\nrun 20ms\nset gossip off\n\
        run 200ms\n";
    let latest = ask(by_hand, 2, 1).chances.remove(0);
    assert!(
        latest.sentence.ends_with(
            "ada's message was cut off on its way, because at 1.200 s you cut ada -> bob"
        ),
        "{latest:?}"
    );
    let slow = told_by_bob(8) + "slow cyd 5s\nrun 2s";
    assert_eq!(
        evidence(&slow, 3, 1),
        "Now bob's message waits in line for cyd, which is slow, because at 0.000 s you slowed cyd down to 5s per message."
    );
}

#[test]
fn a_version_that_never_existed_is_blamed_on_the_liar() {
    let text = told_by_bob(8) + "lie bob version\nrun 0s\n";
    let lied = format!("{LINE}lie bob version\nset gossip 10s\nrun 10s\nset gossip off\nrun 5s");
    let said = ask(&lied, 3, 1).sentence;
    assert!(
        said.contains("; that version never existed: bob lies."),
        "{said}"
    );
    // Handwritten, without a liar in the chain.
    let forged = format!(
        "{LINE}cut bob -> ada\nsend bob {{\"uuid\": \"x\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": \
         7, \"ttl\": 8, \"payload\": \"Dune\"}}\nrun 3s"
    );
    let said = ask(&forged, 3, 1).sentence;
    assert!(
        said.contains("that version never existed: it was forged."),
        "{said}"
    );
    assert!(
        !ask(&text, 2, 1).sentence.contains("never existed"),
        "it existed"
    );
}

#[test]
fn the_favourites_of_removed_nodes_are_explained_too() {
    let answer = ask(&(told_by_bob(8) + "run 3s\nremove ada\nremove bob"), 3, 1);
    assert_eq!(
        answer.sentence,
        "cyd knows ada's favourite, Dune (version 2), because you told bob at 0.000 s and bob told cyd at 1.000 s. \
         ada left for good at 3.000 s."
    );
    assert_eq!((answer.chain.len(), answer.chances.len()), (2, 0));
    let answer = ask(
        &format!("{LINE}book ada \"Dune\"\nremove ada\nrun 1s"),
        2,
        1,
    );
    assert_eq!(
        answer.sentence,
        "Only ada, who is gone, could tell it to bob. ada left for good at 0.000 s."
    );
    let gone = played(&format!("{LINE}remove ada"));
    assert_eq!(
        why(&gone, NodeId(1), NodeId(2)),
        None,
        "it is not there to be asked"
    );
}

#[test]
fn messages_sent_before_a_heal_and_cut_off_after_it_are_explained() {
    let cut =
        told_by_bob(8).replace("send", "partition ada,bob | cyd\nsend") + "run 100ms\nheal\nrun 3s";
    assert_eq!(
        evidence(&cut, 3, 1),
        "At 0.419 s bob's message was cut off on its way, because at 0.000 s you split the room: ada,bob | cyd; \
         it was sent at 0.000 s, and the link was cut until 0.100 s."
    );
    let cut_late = told_by_bob(8) + "run 500ms\nisolate cyd\nrun 3s";
    assert_eq!(
        evidence(&cut_late, 3, 1),
        "At 1.000 s bob's message was cut off on its way, because at 0.500 s you isolated cyd; the message had been in \
         flight since 0.000 s."
    );
}

#[test]
fn the_cause_of_a_frozen_or_dead_node_is_named() {
    let frozen =
        told_by_bob(8).replace("send", "every 900ms for 850ms freeze cyd\nsend") + "run 1.2s";
    assert_eq!(
        evidence(&frozen, 3, 1),
        "Now bob's message waits for cyd, which is frozen, because at 0.900 s schedule 1 froze cyd."
    );
    let killed =
        told_by_bob(8).replace("send", "every 900ms for 850ms kill cyd\nsend") + "run 1.2s";
    assert_eq!(
        evidence(&killed, 3, 1),
        "At 1.000 s bob's message arrived while cyd was dead, because at 0.900 s schedule 1 killed cyd."
    );
    // The most specific setting is the cause, and one that was removed is not.
    let lost = told_by_bob(8).replace(
        "send",
        "loss 100% to cyd\nloss 100%\nloss 50% bob -> ada\nsend",
    ) + "run 3s";
    assert_eq!(
        evidence(&lost, 3, 1),
        "At 0.419 s bob's message was lost on its way, because at 0.000 s you set loss to 100% to cyd."
    );
}

#[test]
fn messages_that_were_ignored_are_explained() {
    let file = include_str!("../../../scenarios/incidents/the-year-old-cluster.txt");
    let answer = ask(file, 8002, 8001);
    assert!(
        answer.sentence.contains("message arrived, but") && answer.sentence.contains("ignored it"),
        "{answer:?}"
    );
}
