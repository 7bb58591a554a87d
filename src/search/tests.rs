//! Tests of the search's parts. Those of whole searches with planted bugs are in `src/tests/search.rs`.

use super::case::{CaseAction, TimedAction};
use super::*;
use crate::runs::job::{AnyJob as _, Job};
use crate::runs::link::Link;
use crate::worker::job_runner;

mod layouts;
mod questions;
mod standstills;

const LINE_OF_THREE: &str = "set peers 0; set topology line; new 3";
/// The lines of [`PUZZLE_SCRIPT`] that have its bug.
const PUZZLE_BUG: &str = "if known != () && m.version <= known.version { return; }
    this.books[m.port] = #{ book: m.payload, version: m.version };";

/// A right protocol that repeats each row until the peer has acknowledged it.
pub(super) const ACKING_SCRIPT: &str = r#"fn on_start(book) {
    this.todo = #{};
    for key in this.books.keys() { this.offer(key, ()); }
    wake(700, "retry");
}
fn on_news() { this.offer(this.port, ()); }
fn offer(key, except) {
    for peer in this.peers {
        if peer == except { continue; }
        let m = #{ kind: "row", to: peer, key: key, row: this.books[key], tries: 0 };
        this.todo[peer + key] = m;
        send(peer, m);
    }
}
fn on_wake(what) {
    for m in this.todo.values() { send(m.to, m); }
    wake(700, "retry");
}
fn on_message(m, from) {
    if m.kind == "ack" {
        let open = this.todo[from + m.key];
        if open != () && open.row.version <= m.version { this.todo.remove(from + m.key); }
        return;
    }
    send(from, #{ kind: "ack", key: m.key, version: m.row.version });
    let row = this.books[m.key];
    if row == () || m.row.version > row.version {
        this.books[m.key] = m.row;
        this.offer(m.key, from);
    }
}"#;

/// Returns the verdict on a scenario with a script.
pub(super) fn check_scenario(code: &str, scenario: &str) -> Result<Option<Bug>, String> {
    Search::of_single_run(&format!("script mine\n```\n{code}\n```\n{scenario}"))?.find_bug()
}

pub(super) fn bug_in(code: &str, scenario: &str) -> Bug {
    check_scenario(code, scenario)
        .expect(scenario)
        .expect(scenario)
}

fn mended_puzzle() -> String {
    assert!(PUZZLE_SCRIPT.contains(PUZZLE_BUG), "the puzzle has changed");
    let fix = "if known == () || m.version > known.version {
        this.books[m.port] = #{ book: m.payload, version: m.version };
    }";
    PUZZLE_SCRIPT.replace(PUZZLE_BUG, fix)
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_puzzle_works_in_a_quiet_room_and_one_lost_message_breaks_it() {
    assert_eq!(
        check_scenario(
            PUZZLE_SCRIPT,
            "set peers 0; new 12; at 3s book 8001 \"Emma\""
        ),
        Ok(None)
    );
    let bug = bug_in(
        PUZZLE_SCRIPT,
        "set peers 0; set topology star; new 3; message 1 of 8001 -> 8003 drop; run 70s",
    );
    for part in [
        "Kiran tells Alba \"Ivo likes A Farewell to Arms (version 1)\", but the message is lost.",
        "is true, which skips a `send`. If it were always false from then on, at every node, \
         Alba would learn Ivo's A Farewell to Arms (version 1).",
        "without a fault. 1 message was lost on the way to Alba.",
    ] {
        assert!(bug.to_string().contains(part), "{bug}");
    }
    assert_eq!((bug.line, bug.port), (Some(14), 8001));
    assert_eq!(bug.times.len(), bug.explanation.len());
    assert!(bug.times.is_sorted() && bug.at < bug.until);

    let link = Link::decode(&bug.link).expect("a link");
    assert_eq!(link.moment.map(|moment| moment.at), Some(bug.at));
    assert_eq!(link.selected, Some(8001));

    let recheck = Search::of_single_run(&bug.scenario_with_script(&mended_puzzle()));
    assert_eq!(recheck.and_then(Search::find_bug), Ok(None));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_mended_puzzle_passes_and_the_search_says_what_it_tried() {
    let search = Search::of_script(&mended_puzzle(), Faults::default(), 30, Seed(1));
    let search = search.expect("a script").run_to_end();
    assert_eq!(search.bug, None);
    let summary = search.tried.to_string();
    assert!(
        summary.starts_with("30 runs in rooms of up to 3 nodes: ")
            && summary.contains(" lost messages, "),
        "{summary}"
    );
    assert!(!summary.contains("correct"), "{summary}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn nodes_need_not_agree_while_a_fault_lasts_or_nothing_connects_them() {
    for fault in [
        "partition 8001 | 8002,8003",
        "freeze 8003",
        "kill 8002",
        "unlink 8001 8002",
        "hold 8001 -> 8002",
    ] {
        let result = check_scenario(&mended_puzzle(), &format!("{LINE_OF_THREE}; {fault}"));
        assert!(
            result.is_err_and(|why| why.starts_with("cannot tell")),
            "{fault}"
        );
    }
    // The TTL is too short for this line.
    assert!(check_scenario(&mended_puzzle(), "set peers 0; set topology line; new 10").is_err());
    assert_eq!(
        check_scenario(&mended_puzzle(), &format!("{LINE_OF_THREE}; kill 8003")),
        Ok(None)
    );
}

#[test]
fn a_protocol_that_repairs_only_every_half_hour_is_not_accused() {
    let rare_timer = "fn on_start(book) { this.rounds = 0; }\nfn on_timer() \
        {\n    this.rounds += 1;\n    if this.rounds % 900 != 1 { return; }";
    let code = mended_puzzle().replace("fn on_timer() {", rare_timer);
    assert_eq!(
        check_scenario(&code, "new 2; message 1 of 8001 -> 8002 drop"),
        Ok(None)
    );
}

#[test]
fn a_node_that_has_emptied_its_table_at_a_restart_does_not_go_back() {
    let code = format!(
        "{}\nfn on_start(book) {{ this.books = #{{}}; this.books[this.port] = #{{ book: book, version: 1 }}; }}",
        mended_puzzle()
    );
    let scenario = "new 2; at 3s book 8002 \"Emma\"; at 10s freeze 8002
        at 11s kill 8001; at 11s restart 8001; at 12s send 8001 \
        {\"uuid\": \"a\", \"address\": \"127.0.0.1\", \"port\": 8002, \"version\": 1, \"ttl\": 1, \"payload\": \"Dune\"}
        at 30s thaw 8002";
    assert_eq!(check_scenario(&code, scenario), Ok(None));
}

#[test]
#[ignore = "slow"]
fn a_periodic_protocol_is_not_endless_but_an_echo_is() {
    let greeting = "fn on_timer() { for peer in this.peers { send(peer, #{ kind: \"hi\" }); } }\nfn invariant() { true }";
    assert_eq!(check_scenario(greeting, "new 2; run 20min"), Ok(None));
    let echo = format!("{greeting}\nfn on_message(m, from) {{\n    send(from, m);\n}}");
    let bug = bug_in(&echo, "new 2");
    assert_eq!((bug.kind, bug.line), (BugKind::EndlessMessages, Some(4)));
}

/// Runs a scenario with a script as if it had been drawn.
fn run_as_random(code: &str, scenario: &str) -> (SearchRun, Verdict) {
    let text = format!("script mine\n```\n{code}\n```\n{scenario}");
    let Search {
        subject,
        plan_to_check,
        ..
    } = Search::of_single_run(&text).expect("a case");
    let mut plan = plan_to_check.expect("a plan");
    plan.is_random = true;
    let mut trial = SearchRun::new(&subject, plan, Patience::Short(1));
    let verdict = std::iter::repeat_with(|| trial.advance()).flatten().next();
    (trial, verdict.expect("a verdict"))
}

#[test]
#[ignore = "slow"]
fn a_room_that_is_too_large_for_a_script_is_neither_a_bug_nor_a_pass() {
    const MEMORY_HOG: &str =
        "fn on_timer() { let a = []; a.pad(900, #{ k: 1 }); for i in 0..9 { this[`a${i}`] = a; } }";
    let (trial, verdict) = run_as_random(MEMORY_HOG, "set topology star; new 13");
    let mut tried = trial.count_tried(&verdict);
    for _ in 0..9 {
        let (trial, verdict) = run_as_random(ACKING_SCRIPT, "new 2");
        assert!(trial.count_tried(&verdict).is_conclusive());
        tried.add(&trial.count_tried(&verdict));
    }
    let summary = "No bug was found in rooms of up to 12 nodes. But in 1 run with more, the script reached a limit, at \
        line 1: the script was stopped at all nodes: this node remembers more than 4000 kB";
    assert!(
        !tried.is_conclusive() && tried.to_string().starts_with(summary),
        "{tried}"
    );

    assert!(matches!(
        run_as_random(MEMORY_HOG, "new 8").1,
        Verdict::Failed(_)
    ));
    for faulty_script in [
        "fn on_timer() { loop { } }",
        "fn on_timer() { print(1 + ()); }",
    ] {
        assert!(
            matches!(run_as_random(faulty_script, "new 13").1, Verdict::Failed(_)),
            "{faulty_script}"
        );
    }
}

#[test]
fn a_right_protocol_with_a_large_table_passes() {
    let (_, verdict) = run_as_random(ACKING_SCRIPT, "set topology star; new 13");
    assert!(matches!(verdict, Verdict::Passed), "{verdict:?}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_timer_of_a_millisecond_is_a_bug_and_a_longer_one_is_not() {
    let code = "fn on_start(b) { wake(1, 1); }\nfn on_wake(w) { wake(1, 1); }";
    let bug = bug_in(code, "new 2");
    assert_eq!(
        (bug.kind, bug.line),
        (BugKind::BusyTimers, Some(2)),
        "{bug}"
    );
    assert!(
        bug.to_string()
            .ends_with("6,000 fire in a row, less than 2ms apart."),
        "{bug}"
    );
    let slower_script = format!(
        "{}\n{}",
        code.replace("wake(1,", "wake(2,"),
        include_str!("../../protocols/anti-entropy.rhai")
    );
    let mut room = crate::runs::room::Room::new(1);
    room.tell(&format!(
        "script mine\n```\n{slower_script}\n```\nnew 1; run 13s"
    ))
    .expect("a run");
    assert_eq!(room.protocol_status().busy_node, None);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_timer_of_no_time_is_a_bug_and_does_not_hang_a_room() {
    use crate::protocol::{CustomProtocol, Host};
    #[derive(Clone, Debug)]
    struct ZeroDelayTimer;
    impl CustomProtocol for ZeroDelayTimer {
        fn name(&self) -> &'static str {
            "zero"
        }
        fn start(&mut self, node: &mut Host<'_, '_>) {
            self.timer(0, node);
        }
        fn timer(&mut self, _: u32, node: &mut Host<'_, '_>) {
            node.set_timer(crate::base::time::Span::from_micros(0), 0);
        }
    }
    let bug = crate::BugSearch::new(ZeroDelayTimer)
        .runs(1)
        .run()
        .expect_err("a bug");
    assert_eq!(bug.kind, BugKind::BusyTimers, "{bug}");
    let mut room = crate::Room::new(1).with_protocol(ZeroDelayTimer);
    let why = room
        .tell("new 1; run 1s")
        .expect_err("a timer is dropped")
        .sentence;
    assert!(why.contains("fired while no time passed"), "{why}");
    assert_eq!(room.run("1s"), Ok(()));
}

/// Returns a script whose rounds count as much work and take little time: it looks at a long text so many times.
fn costly_script(iterations: u32) -> String {
    format!(
        r#"fn on_start(book) {{ this.text = "x"; this.text.pad(90000, "x"); }}
        fn on_timer() {{ let text = this.text; for i in 0..{iterations} {{ text.is_empty(); }} }}"#
    )
}

#[test]
fn a_run_that_takes_too_much_work_ends_without_a_verdict() {
    let code = format!("{}\nfn invariant() {{ true }}", costly_script(100));
    let (_, verdict) = run_as_random(&code, "set gossip 1s; new 2; at 10m book 8001 \"Emma\"");
    assert!(matches!(verdict, Verdict::Unjudged), "{verdict:?}");
}

#[test]
fn a_costly_protocol_is_judged_before_its_work_runs_out() {
    let code = format!(
        "{}\nfn on_message(m, from) {{ this.books[m.port] = m.row; }}",
        costly_script(15)
    );
    let bug = bug_in(&code, "set gossip 1s; new 2");
    assert!(bug.to_string().contains("never learns"), "{bug}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn silence_is_claimed_only_of_the_room_that_was_tried() {
    let greeting = r#"fn on_timer() {
        if this.has_heard == true && this.has_greeted == true { return; }
        for peer in this.peers { send(peer, #{ kind: "hi" }); this.has_greeted = true; }
    }
    fn on_message(m, from) { this.has_heard = true; }
    fn invariant() { true }"#;
    let bug = bug_in(
        greeting,
        "set topology complete; new 2; message 1 of 8001 -> 8002 drop",
    );
    let expected_ending = "A small room that was tried without faults fell silent.";
    assert!(bug.to_string().ends_with(expected_ending), "{bug}");
}

#[test]
fn a_token_that_can_get_lost_is_not_taken_for_a_protocol_that_falls_silent() {
    let token = r#"fn on_timer() {
        if this.began == () { this.began = true; this.has = this.port == "8001"; }
        if this.has { this.has = false; send(random_peer(), #{ kind: "token" }); }
    }
    fn on_message(m, from) { this.has = true; }
    fn invariant() { true }"#;
    let search = Search::of_script(token, Faults::parse("none").expect("none"), 20, Seed(1));
    assert_eq!(search.expect("a script").run_to_end().bug, None);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_long_freeze_does_not_make_a_storm_of_a_right_flood() {
    let solution = include_str!("../../tests/protocols/solution.rhai");
    let new_uuid_per_peer = "{ send(peer, this.news(mine.book, mine.version)); }\n}";
    let code = solution.replace("{ send(peer, m); }\n}", new_uuid_per_peer);
    assert_ne!(code, solution);
    let (trial, verdict) = run_as_random(&code, "new 5; freeze 8003; at 170s thaw 8003; run 1s");
    assert!(matches!(verdict, Verdict::Passed), "{verdict:?}");
    assert!(trial.plan.earliest_end.as_micros() < 30_000_000);
}

#[test]
#[ignore = "slow"]
fn a_flood_may_pass_on_again_what_it_was_made_to_forget() {
    let code = format!(
        "{}\nconst FLOODS = true;",
        include_str!("../../tests/protocols/solution.rhai")
    );
    let scenario = "set gossip 100ms; new 3; message 1 of 8001 -> 8002 delay 25s";
    assert_eq!(check_scenario(&code, scenario), Ok(None));
}

#[test]
#[ignore = "slow"]
fn messages_that_multiply_by_timers_are_stopped_early() {
    let code = "fn on_start(book) { wake(700, 0); }
        fn on_wake(what) { send(this.peers[0], #{ kind: \"hi\" }); wake(700, 0); }
        fn on_message(m, from) { wake(900, 0); }";
    let bug = bug_in(code, "new 2");
    assert_eq!(
        (bug.kind, bug.line),
        (BugKind::EndlessMessages, Some(2)),
        "{bug}"
    );
    assert!(bug.to_string().ends_with("messages in one round."), "{bug}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn endless_repeats_are_found_in_a_pair_although_three_nodes_never_fall_silent() {
    let ack = "send(from, #{ kind: \"ack\", key: m.key, version: m.row.version });";
    let code = ACKING_SCRIPT.replace(ack, "").replace(
        "this.offer(m.key, from);",
        &format!("this.offer(m.key, from); {ack}"),
    );
    assert_eq!(check_scenario(&code, "new 3"), Ok(None));
    let bug = bug_in(&code, "new 2; message 2 of 8001 -> 8002 drop");
    assert_eq!(
        (bug.kind, bug.line),
        (BugKind::EndlessMessages, Some(27)),
        "{bug}"
    );
}

#[test]
#[ignore = "slow"]
fn shrinking_turns_favourites_that_change_by_themselves_into_single_lines() {
    let code = include_str!("../../tests/bugs/last-wins.rhai");
    let search = Search::of_script(code, Faults::parse("none").expect("none"), 1, Seed(1));
    let subject = search.expect("a script").subject;
    let delay_fault = case::MessageFault {
        link: (0, 1),
        first_ordinal: 1,
        count: 1,
        interception: case::Interception::Delayed(9_000),
    };
    let case = Case {
        seed: Seed(1),
        setup_command_indices: vec![0],
        topology_index: 0,
        node_count: 2,
        actions: [
            CaseAction::Intercept(delay_fault),
            CaseAction::Repick(2_000),
        ]
        .map(|action| TimedAction { at_ms: 0, action })
        .to_vec(),
        earliest_end_ms: 12_000,
    };
    let mut shrinker = Shrinker::new(&subject, Faults::parse("none").expect("none"), case, true);
    let Some(ShrinkResult::Smallest(plan, _)) = std::iter::repeat_with(|| shrinker.advance())
        .flatten()
        .next()
    else {
        panic!("the case does not fail");
    };
    let prefix = |(_, command): &(_, Command)| command.to_string()[..3].to_owned();
    let prefixes: Vec<String> = plan.commands.iter().map(prefix).collect();
    assert_eq!(prefixes, ["scr", "new", "mes", "boo"]);
}

#[test]
fn the_largest_room_can_be_chosen() {
    let search = Search::of_scenario("protocol anti-entropy", Faults::default(), 150, Seed(1));
    let search = search.expect("a protocol");
    let worker_search = Search::ordered(&search.clone().with_nodes_max(3).expect("three").order());
    assert_eq!(worker_search.expect("an order").run_to_end().tried.nodes, 3);
    assert!(search.clone().with_nodes_max(1).is_err() && search.with_nodes_max(65).is_err());
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_search_uses_only_the_faults_that_were_chosen() {
    for (index, name) in Faults::NAMES.into_iter().enumerate() {
        let faults = Faults::parse(name).expect(name);
        let search = Search::of_scenario("protocol anti-entropy", faults, 25, Seed(1));
        let tried = search.expect(name).run_to_end().tried;
        let used_indices: Vec<usize> = (0..Faults::NAMES.len())
            .filter(|index| tried.faults[*index] > 0)
            .collect();
        assert_eq!(used_indices, [index], "{name}");
    }
}

#[test]
fn faults_are_read_and_written() {
    let read = |text| Faults::parse(text).map(|faults| faults.to_string());
    assert_eq!(read("Partition, loss"), Ok("loss,partition".to_owned()));
    assert_eq!(read("none"), Ok("none".to_owned()));
    assert_eq!(
        read("all"),
        Ok("loss,duplicate,reorder,partition,freeze,restart,amnesia".to_owned())
    );
    assert_eq!(
        read("lag,all"),
        Ok(Faults::default()
            .toggled("amnesia")
            .toggled("lag")
            .to_string())
    );
    assert!(!Faults::default().has("amnesia") && Faults::default().has("restart"));
    assert_eq!(
        read("los"),
        Err("there is no fault los; did you mean loss?".to_owned())
    );
    assert!(read(",").is_err());
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn workers_find_the_same_bug_in_any_order() {
    let search = Search::of_scenario("protocol infect-and-die", Faults::default(), 20, Seed(1));
    let search = search.expect("a protocol");
    let run_on_worker = |search: Search| {
        let mut job = Job::of(search);
        let worker = job_runner(job.order()).expect("an order");
        let piece_numbers: Vec<u64> = (0..).take_while(|number| job.work.needs(*number)).collect();
        for number in piece_numbers.into_iter().rev() {
            job.bring(number, &worker.make(number)).expect("an outcome");
        }
        assert!(job.is_over(), "all pieces are there");
        job.work
    };
    let shrink_job = run_on_worker(search.clone()).shrink_job();
    let from_workers = run_on_worker(shrink_job.expect("a failed run"));
    let from_this_thread = search.run_to_end();
    assert_eq!(
        (&from_workers.bug, &from_workers.tried),
        (&from_this_thread.bug, &from_this_thread.tried)
    );
    // Infect and die misses a node.
    let explanation = from_this_thread.bug.expect("a bug").to_string();
    assert!(
        explanation.contains("but the message is lost.") && explanation.contains("never learns"),
        "{explanation}"
    );
}

#[test]
fn a_scenario_gives_its_protocol_and_its_first_settings() {
    let text =
        "set gossip 1s; loss 50%; protocol flooding over fixed; new 40; at 5s set ttl 1; run 9s";
    let search = Search::of_scenario(text, Faults::default(), 1, Seed(1)).expect(text);
    let settings = search
        .subject
        .setup_commands
        .iter()
        .map(ToString::to_string);
    let prefixes: Vec<String> = settings.map(|line| line[..8].to_owned()).collect();
    assert_eq!(prefixes, ["set goss", "protocol"]);
    assert_eq!(
        (search.subject.round_ms, search.subject.nodes_max),
        (1_000, 40)
    );
    assert!(search.unused_commands_note().is_some());
    let search_without_gossip =
        Search::of_scenario("set gossip off", Faults::default(), 1, Seed(1));
    let note = search_without_gossip
        .expect("a scenario")
        .unused_commands_note();
    assert!(note.is_some_and(|note| note.contains("not set gossip off")));

    let refused = Search::of_scenario("protocol push-sum", Faults::default(), 1, Seed(1));
    assert!(refused.is_err_and(|why| why.starts_with("push-sum spreads no favourites")));
}
