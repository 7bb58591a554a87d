//! For each challenge, right solutions in three styles pass, and wrong ones fail at their step with a true hint.

use super::*;
use crate::base::time::Span;
use crate::search::Extreme;
use crate::teaching::exercise::Exercise;
use crate::teaching::exercise::grading::{Grading, Scope};

macro_rules! solutions {
    ($challenge:literal: $($name:literal)+) => {
        [$(include_str!(concat!("../../../../tests/protocols/", $challenge, "/", $name, ".rhai"))),+]
    };
}

const COUNTER_SOLUTIONS: [&str; 3] = solutions!("counter": "counts" "log" "pull");
const BROADCAST_SOLUTIONS: [&str; 3] = solutions!("broadcast": "batches" "cursors" "repair");
const DETECTOR_SOLUTIONS: [&str; 3] = solutions!("alive": "heartbeats" "all-to-all" "probes");

/// A wrong counter: it takes the highest sum for the total.
const MAX_OF_SUMS_COUNTER: &str = r#"const QUESTION = "sum";
fn on_start(book) { this.sum = 0; }
fn on_request(request) { this.sum += request.value; this.on_timer(); }
fn on_timer() { for peer in this.peers { send(peer, #{ sum: this.sum }); } }
fn on_message(m, from) { this.sum = max(this.sum, m.sum); }
fn answer() { this.sum }"#;

/// Returns a challenge that is quick to grade: with one seed for each room, with fewer requests and less time in its largest, and without
/// the search.
fn shortened_challenge(name: &str) -> Exercise {
    let text = Challenge::named(name)
        .expect(name)
        .text
        .replace("50/s for 10s", "50/s for 2s")
        .replace("within 16 s", "within 12 s");
    let mut exercise = Exercise::read(&text).expect(name);
    exercise.graded_search = None;
    for room in exercise.steps.iter_mut().flat_map(|step| &mut step.rooms) {
        room.seed_count = Some(1);
    }
    exercise
}

fn grade_fully(exercise: &Exercise, code: &str) -> Grading {
    let mut grading = Grading::new(exercise, code, Scope::All);
    while !grading.advance(u64::MAX) {}
    grading
}

fn assert_all_pass(name: &str, solutions: [&str; 3]) {
    for code in solutions {
        let grading = grade_fully(&shortened_challenge(name), code);
        let failure = grading
            .first_failure()
            .map(|(item, report)| (&item.title, &report.explanation));
        assert_eq!((failure, grading.warnings()), (None, &[][..]), "{code}");
    }
}

/// A script with one part replaced, which makes it wrong unless it already is.
struct WrongSolution {
    base_code: &'static str,
    original: &'static str,
    replacement: &'static str,
    /// The step that it fails, from 1.
    failing_step_number: usize,
    /// Texts that the failure with its stock hints has to contain.
    explanation_parts: [&'static str; 2],
}

fn assert_all_fail(name: &str, solutions: &[WrongSolution]) {
    let mismatches = solutions.iter().filter_map(
        |WrongSolution {
             base_code,
             original,
             replacement,
             failing_step_number,
             explanation_parts,
         }| {
            assert!(base_code.contains(original), "{original}");
            let mut exercise = shortened_challenge(name);
            exercise.steps = vec![exercise.steps.swap_remove(failing_step_number - 1)];
            let code = base_code.replacen(original, replacement, 1);
            let grading = Grading::new(&exercise, &code, Scope::All).finish_with_stock_hints();
            let explanation = grading
                .first_failure()
                .map_or("it passes".to_owned(), |(_, report)| report.full_text());
            (!explanation_parts
                .iter()
                .all(|part| explanation.contains(part)))
            .then(|| format!("{replacement}: {explanation}"))
        },
    );
    assert_eq!(mismatches.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_starter_code_of_each_challenge_compiles_and_fails_step_one() {
    for challenge in CHALLENGES {
        let mut exercise = shortened_challenge(challenge.name);
        assert_eq!(
            (exercise.question, &*exercise.title),
            (Some(challenge.question), challenge.title())
        );
        let whole = Exercise::read(challenge.text).expect("a challenge");
        assert!(whole.graded_search.is_some() && whole.bug_search_text.is_none());
        assert!(exercise.steps[0].begin.contains("}\n\nfn "));
        exercise.steps.truncate(1);
        let grading = grade_fully(&exercise, &exercise.steps[0].begin);
        assert!(
            grading.reason_nothing_runs().is_none()
                && grading.warnings().is_empty()
                && !grading.passes_step(0)
        );
    }
}

#[test]
fn a_script_for_another_question_does_not_run() {
    let reason_nothing_runs_in = |exercise: &Exercise| {
        grade_fully(exercise, COUNTER_SOLUTIONS[0])
            .reason_nothing_runs()
            .map(|report| (report.explanation.clone(), report.mistake.is_some()))
    };
    assert_eq!(
        reason_nothing_runs_in(&shortened_challenge("alive")),
        Some((
            "The script names the question \"sum\", that of the challenge counter. This exercise needs const QUESTION = \"members\"; \
             and fn answer().".to_owned(),
            false
        ))
    );
    let flooding =
        Exercise::read(crate::teaching::exercise::BUILT_IN_EXERCISE).expect("the exercise");
    assert!(
        reason_nothing_runs_in(&flooding).is_some_and(|(explanation, has_mistake)| explanation
            .contains("Choose a challenge")
            && !has_mistake)
    );
}

#[test]
fn a_script_without_the_question_is_told_what_it_has_instead() {
    let misspelt = COUNTER_SOLUTIONS[0].replace("\"sum\"", "\"Sum\"");
    for (code, beginning) in [
        (" // soon", "The script is empty. "),
        ("fn on_timer() {}", "The script names no question. "),
        (&misspelt, "In line 2, QUESTION is \"Sum\""),
    ] {
        let grading = grade_fully(&shortened_challenge("counter"), code);
        let explanation = &grading.reason_nothing_runs().expect(code).explanation;
        assert!(explanation.starts_with(beginning), "{explanation}");
    }
}

/// Returns a challenge of which only the search is left.
fn search_of_challenge(name: &str) -> Exercise {
    let mut exercise = Exercise::read(Challenge::named(name).expect(name).text).expect(name);
    exercise
        .steps
        .iter_mut()
        .for_each(|step| step.rooms.clear());
    exercise
}

/// The benchmark grades all nine right solutions with the search, and a test of the terminal grades one.
#[test]
#[ignore = "slow"]
fn a_bug_that_the_rooms_miss_costs_the_last_point_and_is_its_hint() {
    let counts = COUNTER_SOLUTIONS[0];
    let heartbeats = DETECTOR_SOLUTIONS[0];
    for (name, code, hint) in [
        (
            "counter",
            counts.replace(
                "this.counts[this.port] = (this.counts[this.port] ?? 0) +",
                "this.counts[`${this.port}@${now()}`] =",
            ),
            "answers 1, but the sum is 2",
        ),
        (
            "counter",
            counts.replace(
                "fn answer() {",
                "fn answer() { if now() % 90000 > 89700 { return 0; }",
            ),
            "answers 0, but the sum is",
        ),
        (
            "alive",
            heartbeats.replace("12000", "150000"),
            "who is dead, 30s after the last fault",
        ),
    ] {
        let exercise = search_of_challenge(name);
        let grading = grade_fully(&exercise, &code);
        let (item, report) = grading.first_failure().expect(hint);
        assert!(report.explanation.contains(hint), "{}", report.explanation);
        assert_eq!(item.step_index, exercise.steps.len() - 1);
        assert!(report.more[0].starts_with("(1) ") && report.run.is_some());
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_search_that_cannot_tell_is_no_pass_and_only_the_last_step_has_one() {
    let exercise = search_of_challenge("counter");
    let idle = "const QUESTION = \"sum\"; fn answer() { 0 }";
    assert!(Grading::new(&exercise, idle, Scope::UpTo(2)).is_over());
    assert!(Grading::new(&exercise, idle, Scope::Rooms).is_over());
    let mut grading = Grading::new(&exercise, idle, Scope::UpTo(3));
    while !grading.advance(7) {}
    let (_, report) = grading.first_failure().expect("no pass");
    assert!(
        report.explanation.starts_with("The search cannot tell"),
        "{}",
        report.explanation
    );
}

#[test]
#[ignore = "slow"]
fn right_counters_pass() {
    assert_all_pass("counter", COUNTER_SOLUTIONS);
}

#[test]
#[ignore = "slow"]
fn right_broadcasts_pass() {
    assert_all_pass("broadcast", BROADCAST_SOLUTIONS);
}

#[test]
#[ignore = "slow"]
fn right_detectors_pass() {
    assert_all_pass("alive", DETECTOR_SOLUTIONS);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn wrong_counters_get_true_hints() {
    let [counts, log, _] = COUNTER_SOLUTIONS;
    assert_all_fail(
        "counter",
        &[
            WrongSolution {
                base_code: counts,
                original: "+ request.value",
                replacement: "+ 0",
                failing_step_number: 1,
                explanation_parts: ["answers 0, but the sum is", "itself. Does on_request keep"],
            },
            WrongSolution {
                base_code: counts,
                original: "+ request.value",
                replacement: "+ 1",
                failing_step_number: 1,
                explanation_parts: ["answers 10, but the sum is", "itself. Does on_request keep"],
            },
            WrongSolution {
                base_code: MAX_OF_SUMS_COUNTER,
                original: "",
                replacement: "",
                failing_step_number: 2,
                explanation_parts: ["but the sum is", "higher of two sums"],
            },
            WrongSolution {
                base_code: counts,
                original: "max(this.counts[port] ?? 0, m.counts[port])",
                replacement: "m.counts[port]",
                failing_step_number: 3,
                explanation_parts: ["its answer fell from", "an old message overwrite"],
            },
            WrongSolution {
                base_code: counts,
                original: "random_peers(1)",
                replacement: "[]",
                failing_step_number: 2,
                explanation_parts: ["but the sum is", "Nobody sent any message"],
            },
            WrongSolution {
                base_code: log,
                original: "if id in this.log { return; }",
                replacement: "",
                failing_step_number: 2,
                explanation_parts: ["add up to only", "counted again"],
            },
            WrongSolution {
                base_code: log,
                original: "entries[id] = this.log[id];",
                replacement: "entries[id] = this.log[id]; this.confirmed[peer + id] = true;",
                failing_step_number: 4,
                explanation_parts: ["but the sum is", "does it try again"],
            },
            WrongSolution {
                base_code: counts,
                original: "fn on_timer() {",
                replacement: "fn on_timer() { if now() > 20000 { return; }",
                failing_step_number: 4,
                explanation_parts: ["but the sum is", "lost"],
            },
        ],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn wrong_broadcasts_get_true_hints() {
    let [batches, _, repair] = BROADCAST_SOLUTIONS;
    let loop_over_non_peers = "for peer in [\"8001\", \"8005\"].filter(|port| port != this.port) {";
    assert_all_fail(
        "broadcast",
        &[
            WrongSolution {
                base_code: batches,
                original: "for peer in this.peers {",
                replacement: loop_over_non_peers,
                failing_step_number: 1,
                explanation_parts: ["sent a message to", "who is not its peer"],
            },
            WrongSolution {
                base_code: batches,
                original: "this.values.values()",
                replacement: "this.values.values() + [0]",
                failing_step_number: 1,
                explanation_parts: ["the value 0, which nobody", "request.value?"],
            },
            WrongSolution {
                base_code: batches,
                original: "now() - sent.at > 500",
                replacement: "false",
                failing_step_number: 2,
                explanation_parts: ["lacks the value", "until its peer has it"],
            },
            WrongSolution {
                base_code: repair,
                original: "wake(80)",
                replacement: "wake(1)",
                failing_step_number: 3,
                explanation_parts: ["has to send fewer than 40", "Could one message"],
            },
            WrongSolution {
                base_code: repair,
                original: "wake(80)",
                replacement: "wake(900)",
                failing_step_number: 3,
                explanation_parts: ["and its 2 s are over", "about 150 ms at each node"],
            },
            WrongSolution {
                base_code: repair,
                original: "values: this.values.keys()",
                replacement: "values: { let all = this.values.keys().map(|key| parse_int(key)); all.sort(); all.extract(-40) }",
                failing_step_number: 3,
                explanation_parts: ["lacks the value", "not only the latest"],
            },
        ],
    );
}

#[test]
#[ignore = "slow"]
fn wrong_detectors_get_true_hints() {
    let [heartbeats, all_to_all, _] = DETECTOR_SOLUTIONS;
    let forgetting_timer_code = "fn on_timer() \
        { for port in this.members.keys() { if now() - this.members[port].at > 11000 { this.members.remove(port); } }";
    assert_all_fail(
        "alive",
        &[
            WrongSolution {
                base_code: all_to_all,
                original: "for port in m.known { this.meet(port); }",
                replacement: "",
                failing_step_number: 1,
                explanation_parts: ["does not list", "whom its sender knows"],
            },
            WrongSolution {
                base_code: heartbeats,
                original: "12000",
                replacement: "12",
                failing_step_number: 1,
                explanation_parts: ["does not list", "now() counts milliseconds"],
            },
            WrongSolution {
                base_code: heartbeats,
                original: "12000",
                replacement: "40000",
                failing_step_number: 2,
                explanation_parts: [
                    "who is dead, and its 30 s are over",
                    "It is only slow: it notices the crash after 4",
                ],
            },
            WrongSolution {
                base_code: heartbeats,
                original: "fn on_timer() {",
                replacement: forgetting_timer_code,
                failing_step_number: 2,
                explanation_parts: ["who is dead", "an old message about a dead node"],
            },
            WrongSolution {
                base_code: heartbeats,
                original: "targets.shuffle();",
                replacement: "if this.port != \"8001\" { targets = [\"8001\"]; } \
                targets.shuffle();",
                failing_step_number: 3,
                explanation_parts: ["who is alive", "No message has come to"],
            },
            WrongSolution {
                base_code: all_to_all,
                original: "> 8",
                replacement: "> 2",
                failing_step_number: 4,
                explanation_parts: ["dropped", "wait long enough"],
            },
        ],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_cost_of_a_broadcast_is_known_also_if_it_is_late() {
    let mut exercise = shortened_challenge("broadcast");
    exercise.steps.drain(..2);
    let grading = grade_fully(
        &exercise,
        &BROADCAST_SOLUTIONS[2].replace("wake(80)", "wake(900)"),
    );
    let (item, report) = grading.first_failure().expect("it is late");
    let (cost, run) = item
        .cost
        .zip(report.run.as_ref())
        .expect("a cost and a run");
    assert!(
        cost.messages_per_request < 20 && cost.longest_delay > Span::from_secs(3),
        "{cost:?}"
    );
    assert!(
        run.recording.end.at.as_secs_f64() < 2.5,
        "the run ends at the deadline"
    );
}

#[test]
#[ignore = "slow"]
fn mean_is_solved_in_two_styles_and_not_by_plain_push_sum_or_a_table() {
    let solutions = solutions!("mean": "running-sums" "flows");
    for code in solutions {
        let grading = grade_fully(&shortened_challenge("mean"), code);
        assert_eq!(
            grading
                .first_failure()
                .map(|(_, report)| &report.explanation),
            None
        );
    }

    let unchanged = |base_code, failing_step_number, explanation_parts| WrongSolution {
        base_code,
        original: "",
        replacement: "",
        failing_step_number,
        explanation_parts,
    };
    let plain = include_str!("../../../../tests/protocols/wrong/mean-plain-push-sum.rhai");
    let table = include_str!("../../../../tests/protocols/mean-table.rhai");
    assert_all_fail(
        "mean",
        &[
            unchanged(
                plain,
                3,
                ["agree on a wrong number", "make up for a lost one"],
            ),
            WrongSolution {
                original: "for peer in this.peers { send(peer, this.rows); }",
                replacement: "send(random_peer(), this.rows);",
                ..unchanged(table, 2, ["used up its 720,000 bytes", "shorter"])
            },
            WrongSolution {
                original: "this.sum += request.value;",
                replacement: "this.sum = request.value;",
                ..unchanged(
                    plain,
                    2,
                    ["but the average is", "give up exactly what it sends"],
                )
            },
        ],
    );
}

#[test]
#[ignore = "slow"]
fn the_examples_for_authors_pass_a_right_solution_and_no_wrong_one() {
    macro_rules! example {
        ($name:literal) => {
            (
                include_str!(concat!("../../../../examples/exercises/", $name, ".txt")),
                include_str!(concat!("../../../../tests/protocols/", $name, ".rhai")),
            )
        };
    }

    for ((text, right), slips) in [
        (
            example!("maximum"),
            [
                (
                    "max(this.highest, m.highest)",
                    "min(this.highest, m.highest)",
                    "but the highest request is",
                ),
                (
                    "max(this.highest, request.value)",
                    "request.value",
                    "but the highest request is",
                ),
            ],
        ),
        (
            example!("leader"),
            [
                ("    leader\n", "    \"8003\"\n", "names"),
                (
                    "    leader\n",
                    "    if now() % 4000 < 2000 { leader } else { \"8002\" }\n",
                    "it has to last 3 rounds",
                ),
            ],
        ),
        (
            example!("membership"),
            [
                (
                    "< 12000",
                    "< 999000",
                    "lists 8003, which is dead or cut off",
                ),
                (
                    "targets.truncate(2);",
                    "targets = if this.port == \"8001\" { targets } else { [\"8001\"] };",
                    "Share the work",
                ),
            ],
        ),
        (
            example!("sampling"),
            [
                ("extract(7)", "extract(99)", "and may have 7"),
                ("this.view[p] += 1;", "", "view"),
            ],
        ),
        (
            example!("digests"),
            [
                ("m.lengths.get(port, 0)", "0", "used up its 60,000 bytes"),
                ("log.len() - m.rests[port][0]", "1", "lacks the value"),
            ],
        ),
    ] {
        let exercise = Exercise::read(text).expect(text);
        let failure = |code: &str| {
            grade_fully(&exercise, code)
                .first_failure()
                .map(|(_, report)| report.full_text())
        };
        assert_eq!(failure(right), None);
        for (original, replacement, words) in slips {
            assert!(right.contains(original), "{original}");
            let failure = failure(&right.replace(original, replacement));
            assert!(
                failure.as_ref().is_some_and(|it| it.contains(words)),
                "{replacement}: {failure:?}"
            );
        }
    }
}

#[test]
fn lines_about_questions_are_refused_where_they_have_no_effect() {
    for (question_line, line, expected) in [
        (
            "",
            "room deadline: 2 s",
            "needs a line # script question: members, set, sum, same, average, max or leader above it",
        ),
        (
            "# script question: members",
            "room messages: 40",
            "needs a line # script question: set, sum, same, average or max",
        ),
        (
            "# script question: set",
            "room rules: peers only, nobody dropped",
            "needs a line # script question: members",
        ),
        (
            "# script question: set",
            "room deadline: soon",
            "write a deadline like",
        ),
        (
            "# script question: set",
            "room dedline: 2 s",
            "did you mean # room deadline:?",
        ),
        ("", "graded search: Faults", "write a search like"),
        (
            "# script question: books",
            "hint: No.",
            "members, set, sum, same, average, max or leader",
        ),
        (
            "# script question: leader",
            "hint: No.",
            "a fixed leader would pass",
        ),
        ("", "room bytes: few", "write the most bytes"),
        ("", "room byts: 5", "did you mean # room bytes:?"),
    ] {
        let refusal = Exercise::read(&format!(
            "# A\n{question_line}\nnew 2\n# step: B\n# room: C, within 5 s\n# {line}\n"
        ))
        .expect_err(line);
        assert!(refusal.contains(expected), "{refusal}");
    }
    assert!(
        Exercise::read(
            "# A\n# Question: why?\nnew 2\n# step: B\n# room: C, within 5 s\n# Deadline: Friday\n"
        )
        .is_ok()
    );
}

/// Returns why a solution fails first.
fn first_explanation(exercise: &Exercise, code: &str) -> String {
    let grading = grade_fully(exercise, code);
    grading.first_failure().expect(code).1.full_text()
}

#[test]
#[ignore = "slow"]
fn nodes_that_never_agree_are_not_called_slow() {
    let [code] = solutions!("wrong": "counter-equal-totals");
    let text = first_explanation(&search_of_challenge("counter"), code);
    assert!(
        text.starts_with("The answers never become right") && text.contains("Look at line 8. At "),
        "{text}"
    );
}

#[test]
fn a_failed_room_names_the_line_instead_of_stock_hints() {
    let [code] = solutions!("wrong": "counter-second-stamps");
    let mut exercise = shortened_challenge("counter");
    exercise.steps.truncate(2);
    exercise.steps[1].rooms[0].seed_count = Some(2);
    let text = first_explanation(&exercise, code);
    assert!(
        text.contains("Look at line 12.") && !text.contains("usual slips"),
        "{text}"
    );
}

#[test]
fn a_counter_may_call_a_field_payload() {
    let code = COUNTER_SOLUTIONS[0]
        .replace("counts: ", "payload: ")
        .replace("m.counts", "m.payload");
    assert_eq!(
        grade_fully(&shortened_challenge("counter"), &code).first_failure(),
        None
    );
}

#[test]
fn a_search_has_only_the_extremes_that_its_file_names() {
    let extremes = |rest: &str| {
        let file = format!(
            "# A\nnew 2\n# step: B\n# room: C, within 5 s\n# graded search: D, within 9 s{rest}\n"
        );
        Exercise::read(&file).map(|it| it.graded_search.expect(rest).extremes)
    };
    assert_eq!(extremes(""), Ok(Vec::new()));
    assert_eq!(
        extremes(" -> Cut 90 s, small values"),
        Ok(vec![
            Extreme::Cut(Span::from_secs(90)),
            Extreme::SmallValues
        ])
    );
    for rest in [" -> kill 8001", " -> cut 2h", " -> loss", " -> loss 120%"] {
        assert!(
            extremes(rest).is_err_and(|why| why.contains("write loss 30%")),
            "{rest}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_detector_that_reads_its_peers_once_is_told_of_newcomers() {
    let [code] = solutions!("wrong": "alive-peers-at-start");
    let with_helper = code.replace(
        "= this.peers; }",
        "= this.others(); } fn others() { this.peers }",
    );
    let text = first_explanation(&search_of_challenge("alive"), &with_helper);
    assert!(
        text.contains("A newcomer gets its peers only after on_start"),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn a_detector_that_takes_a_member_back_is_not_called_slow() {
    let mut exercise = shortened_challenge("alive");
    exercise.steps = vec![exercise.steps.swap_remove(1)];
    for timeout in [
        "if now() in 40000..50000 { 99000 } else { 12000 }",
        "if now() > 55000 { 99000 } else { 32000 }",
    ] {
        let code = DETECTOR_SOLUTIONS[0]
            .replace("12000", "0")
            .replace("< TIMEOUT", &format!("< ({timeout})"));
        let grading = Grading::new(&exercise, &code, Scope::All).finish_with_stock_hints();
        let text = grading.first_failure().expect(timeout).1.full_text();
        assert!(
            text.contains("about a dead node count as news") && !text.contains("only slow"),
            "{text}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn differences_of_lists_fit_the_limit_that_the_task_states_and_a_costly_function_is_named() {
    let code = include_str!("../../../../tests/protocols/broadcast-difference.rhai");
    let mut exercise = Exercise::read(Challenge::named("broadcast").expect("a challenge").text)
        .expect("an exercise");
    exercise.graded_search = None;
    exercise.steps.drain(..2);
    exercise.steps[0].rooms.truncate(1);
    assert_eq!(grade_fully(&exercise, code).first_failure(), None);

    let costly = code.replace(
        " - this.theirs.get(peer, [])",
        ".filter(|x| x !in this.theirs.get(peer, []))",
    );
    let text = first_explanation(&exercise, &costly);
    assert!(
        text.contains("30 million steps per second, above all in on_wake")
            && !text.contains("loop"),
        "{text}"
    );
    assert!(exercise.steps[0].text.contains("30 million"));
}
