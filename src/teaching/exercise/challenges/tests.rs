//! For each challenge, right solutions in three styles pass, and wrong ones fail at their step with a true hint.

use super::*;
use crate::base::time::Span;
use crate::teaching::exercise::Exercise;
use crate::teaching::exercise::grading::{Grading, Scope};

macro_rules! solutions {
    ($challenge:literal: $($name:literal)+) => {
        [$(include_str!(concat!("../../../../tests/scripts/", $challenge, "/", $name, ".rhai"))),+]
    };
}

const COUNTERS: [&str; 3] = solutions!("counter": "counts" "log" "pull");
const BROADCASTS: [&str; 3] = solutions!("broadcast": "batches" "cursors" "repair");
const DETECTORS: [&str; 3] = solutions!("alive": "heartbeats" "all-to-all" "probes");

/// A wrong counter: it takes the highest sum for the total.
const ONE_SUM: &str = r#"const QUESTION = "sum";
fn on_start(book) { this.sum = 0; }
fn on_request(request) { this.sum += request.value; this.on_timer(); }
fn on_timer() { for peer in this.peers { send(peer, #{ sum: this.sum }); } }
fn on_message(m, from) { this.sum = max(this.sum, m.sum); }
fn answer() { this.sum }"#;

/// Returns a challenge with one seed for each room, and with a fifth of the requests in the grid. The benchmark grades it whole.
fn shortened_challenge(name: &str) -> Exercise {
    let text = Challenge::named(name)
        .expect(name)
        .text
        .replace("50/s for 10s", "50/s for 2s")
        .replace("within 16 s", "within 12 s");
    let mut exercise = Exercise::read(&text).expect(name);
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
        let fault = grading
            .first_fault()
            .map(|(item, fault)| (&item.title, &fault.hint));
        assert_eq!((fault, grading.warnings()), (None, &[][..]), "{code}");
    }
}

/// A right solution with one part replaced.
struct WrongSolution {
    solution: &'static str,
    from: &'static str,
    to: &'static str,
    /// The step that it fails, from 1.
    step: usize,
    /// Texts that the hint has to contain.
    hint_parts: [&'static str; 2],
}

fn assert_all_fail(name: &str, solutions: &[WrongSolution]) {
    let wrong_hints = solutions.iter().filter_map(
        |WrongSolution {
             solution,
             from,
             to,
             step,
             hint_parts,
         }| {
            assert!(solution.contains(from), "{from}");
            let mut exercise = shortened_challenge(name);
            exercise.steps = vec![exercise.steps.swap_remove(step - 1)];
            let grading = grade_fully(&exercise, &solution.replacen(from, to, 1));
            let hint = grading
                .first_fault()
                .map_or("it passes", |(_, fault)| &fault.hint);
            (!hint_parts.iter().all(|part| hint.contains(part))).then(|| format!("{to}: {hint}"))
        },
    );
    assert_eq!(wrong_hints.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_beginning_of_each_challenge_compiles_and_earns_nothing() {
    for challenge in CHALLENGES {
        let mut exercise = shortened_challenge(challenge.name);
        assert_eq!(
            (exercise.question, &*exercise.title),
            (Some(challenge.question), challenge.title())
        );
        assert!(exercise.search.is_some() && exercise.steps[0].begin.contains("}\n\nfn "));
        exercise.steps.truncate(1);
        let grading = grade_fully(&exercise, &exercise.steps[0].begin);
        assert!(
            grading.obstacle().is_none() && grading.warnings().is_empty() && !grading.passes(0)
        );
    }
}

#[test]
fn a_script_for_another_question_does_not_run() {
    let obstacle_of = |exercise: &Exercise| {
        grade_fully(exercise, COUNTERS[0])
            .obstacle()
            .map(|fault| (fault.hint.clone(), fault.mistake.is_some()))
    };
    assert_eq!(
        obstacle_of(&shortened_challenge("alive")),
        Some((
            "This exercise needs const QUESTION = \"members\"; and fn answer().".to_owned(),
            false
        ))
    );
    let flooding = Exercise::read(crate::teaching::exercise::BUILT_IN).expect("the exercise");
    assert!(
        obstacle_of(&flooding)
            .is_some_and(|(hint, has_mistake)| hint.contains("Choose a challenge") && !has_mistake)
    );
}

#[test]
fn right_counters_pass() {
    assert_all_pass("counter", COUNTERS);
}

#[test]
fn right_broadcasts_pass() {
    assert_all_pass("broadcast", BROADCASTS);
}

#[test]
fn right_detectors_pass() {
    assert_all_pass("alive", DETECTORS);
}

#[test]
fn wrong_counters_get_true_hints() {
    let [counts, log, _] = COUNTERS;
    assert_all_fail(
        "counter",
        &[
            WrongSolution {
                solution: counts,
                from: "+ request.value",
                to: "+ 0",
                step: 1,
                hint_parts: ["answers 0, but the sum is", "itself. Does on_request keep"],
            },
            WrongSolution {
                solution: counts,
                from: "+ request.value",
                to: "+ 1",
                step: 1,
                hint_parts: ["answers 10, but the sum is", "itself. Does on_request keep"],
            },
            WrongSolution {
                solution: ONE_SUM,
                from: "",
                to: "",
                step: 2,
                hint_parts: ["but the sum is", "higher of two sums"],
            },
            WrongSolution {
                solution: counts,
                from: "max(this.counts[port] ?? 0, m.counts[port])",
                to: "m.counts[port]",
                step: 3,
                hint_parts: ["its answer fell from", "an old message overwrite"],
            },
            WrongSolution {
                solution: counts,
                from: "random_peers(1)",
                to: "[]",
                step: 2,
                hint_parts: ["but the sum is", "Nobody sent any message"],
            },
            WrongSolution {
                solution: log,
                from: "if id in this.log { return; }",
                to: "",
                step: 2,
                hint_parts: ["add up to only", "counted again"],
            },
            WrongSolution {
                solution: log,
                from: "entries[id] = this.log[id];",
                to: "entries[id] = this.log[id]; this.confirmed[peer + id] = true;",
                step: 4,
                hint_parts: ["but the sum is", "try again?"],
            },
            WrongSolution {
                solution: counts,
                from: "fn on_timer() {",
                to: "fn on_timer() { if now() > 20000 { return; }",
                step: 4,
                hint_parts: ["but the sum is", "lost"],
            },
        ],
    );
}

#[test]
fn wrong_broadcasts_get_true_hints() {
    let [batches, _, repair] = BROADCASTS;
    let to_strangers = "for peer in [\"8001\", \"8005\"].filter(|port| port != this.port) {";
    assert_all_fail(
        "broadcast",
        &[
            WrongSolution {
                solution: batches,
                from: "for peer in this.peers {",
                to: to_strangers,
                step: 1,
                hint_parts: ["sent a message to", "who is not its peer"],
            },
            WrongSolution {
                solution: batches,
                from: "this.values.values()",
                to: "this.values.values() + [0]",
                step: 1,
                hint_parts: ["the value 0, which nobody", "request.value?"],
            },
            WrongSolution {
                solution: batches,
                from: "now() - sent.at > 500",
                to: "false",
                step: 2,
                hint_parts: ["lacks the value", "never crossed it"],
            },
            WrongSolution {
                solution: repair,
                from: "wake(80)",
                to: "wake(1)",
                step: 3,
                hint_parts: ["has to send fewer than 40", "Could one message"],
            },
            WrongSolution {
                solution: repair,
                from: "wake(80)",
                to: "wake(900)",
                step: 3,
                hint_parts: ["and its 2 s are over", "about 150 ms at each node"],
            },
            WrongSolution {
                solution: repair,
                from: "values: this.values.keys()",
                to: "values: { let all = this.values.keys().map(|key| parse_int(key)); all.sort(); all.extract(-40) }",
                step: 3,
                hint_parts: ["lacks the value", "not only the latest"],
            },
        ],
    );
}

#[test]
fn wrong_detectors_get_true_hints() {
    let [heartbeats, all_to_all, _] = DETECTORS;
    let forgets = "fn on_timer() \
        { for port in this.members.keys() { if now() - this.members[port].at > 11000 { this.members.remove(port); } }";
    assert_all_fail(
        "alive",
        &[
            WrongSolution {
                solution: all_to_all,
                from: "for port in m.known { this.meet(port); }",
                to: "",
                step: 1,
                hint_parts: ["does not list", "whom its sender knows"],
            },
            WrongSolution {
                solution: heartbeats,
                from: "12000",
                to: "12",
                step: 1,
                hint_parts: ["does not list", "now() counts milliseconds"],
            },
            WrongSolution {
                solution: heartbeats,
                from: "12000",
                to: "40000",
                step: 2,
                hint_parts: [
                    "who is dead, and its 30 s are over",
                    "leave out the silent ones, and soon enough?",
                ],
            },
            WrongSolution {
                solution: heartbeats,
                from: "fn on_timer() {",
                to: forgets,
                step: 2,
                hint_parts: ["who is dead", "and then took it back"],
            },
            WrongSolution {
                solution: heartbeats,
                from: "targets.shuffle();",
                to: "if this.port != \"8001\" { targets = [\"8001\"]; } \
                targets.shuffle();",
                step: 3,
                hint_parts: ["who is alive", "No message has come to"],
            },
            WrongSolution {
                solution: all_to_all,
                from: "> 8",
                to: "> 2",
                step: 4,
                hint_parts: ["dropped", "wait long enough"],
            },
        ],
    );
}

#[test]
fn the_cost_of_a_broadcast_is_known_also_if_it_is_late() {
    let mut exercise = shortened_challenge("broadcast");
    exercise.steps.drain(..2);
    let grading = grade_fully(&exercise, &BROADCASTS[2].replace("wake(80)", "wake(900)"));
    let (item, fault) = grading.first_fault().expect("it is late");
    let (cost, run) = item.cost.zip(fault.run.as_ref()).expect("a cost and a run");
    assert!(
        cost.messages < 20 && cost.slowest > Span::from_secs(3),
        "{cost:?}"
    );
    assert!(
        run.recording.end.at.as_secs_f64() < 2.5,
        "the run ends at the deadline"
    );
}

#[test]
fn lines_about_questions_are_refused_where_they_have_no_effect() {
    for (question, line, expected) in [
        (
            "",
            "room deadline: 2 s",
            "needs a line # script question: members, set, sum or same above it",
        ),
        (
            "# script question: members",
            "room messages: 40",
            "needs a line # script question: set, sum or same",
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
        (
            "# script question: books",
            "hint: No.",
            "members, set, sum or same",
        ),
    ] {
        let refusal = Exercise::read(&format!(
            "# A\n{question}\nnew 2\n# step: B\n# room: C, within 5 s\n# {line}\n"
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
