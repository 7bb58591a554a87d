//! Refused commands and impossible goals, with their reasons.
//!
//! A case in the tables is a list of commands, and its answer is that to the last one. `room:` begins a new room, and `then:`
//! continues it. Every other case runs in its own copy of that room.

use std::cell::RefCell;

use crate::base::rng::Seed;
use crate::command::{Statement, parse, statements};
use crate::simulation::{Simulation, StopCondition};

/// Carries out a line, or returns why that is impossible. A goal is only checked. A refusal must leave no trace in the run.
fn carry_out(run: &mut Simulation, line: &str) -> Result<(), String> {
    match parse(line).expect(line).expect(line).line.statement {
        Statement::Do(command) => {
            let Some(why) = run.why_not(&command) else {
                run.apply(&command).expect(line);
                return Ok(());
            };
            let before = format!("{run:?}");
            assert_eq!(run.apply(&command).as_ref(), Err(&why), "{line}");
            assert!(before == format!("{run:?}"), "{line} left a trace");
            Err(why)
        }
        Statement::Run(until) => match run.ending(&until)? {
            StopCondition::At(moment) => run.run_to(moment),
            StopCondition::When(goal) => run.why_unreachable(goal).map_or(Ok(()), Err),
        },
        other => panic!("{other} is not for a run"),
    }
}

fn answer(run: &mut Simulation, lines: &str) -> String {
    let mut last = Ok(());
    for piece in statements(lines) {
        last.expect(lines);
        last = carry_out(run, piece.text);
    }
    last.err().unwrap_or("ok".to_owned())
}

fn check(table: &str) {
    let room = RefCell::new(Simulation::new(Seed(7)));
    crate::tests::cases::check(table, |case| {
        let room = &mut *room.borrow_mut();
        match case.split_once(": ") {
            Some(("room", lines)) => {
                *room = Simulation::new(Seed(7));
                answer(room, lines)
            }
            Some(("then", lines)) => answer(room, lines),
            _ => answer(&mut room.clone(), case),
        }
    });
}

#[test]
fn a_refused_command_changes_nothing_and_gives_a_reason() {
    check("src/tests/simulation/faults/refusals.txt");
}

#[test]
fn only_an_impossible_goal_is_explained_with_a_suggestion() {
    check("src/tests/simulation/faults/goals.txt");
}
