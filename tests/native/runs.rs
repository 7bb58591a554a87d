//! Runs that are set up by lines of the command language.

use watercooler::base::rng::Seed;
use watercooler::command::{Command, Statement, parse};
use watercooler::simulation::Simulation;

/// Parses a command.
pub(crate) fn command(line: &str) -> Command {
    match parse(line).expect(line).expect(line).line.statement {
        Statement::Do(command) => command,
        other => panic!("{other} is no command"),
    }
}

/// Applies commands, one in each line, all of which must be accepted.
pub(crate) fn give(run: &mut Simulation, lines: &str) {
    for line in lines.lines() {
        run.apply(&command(line)).expect(line);
    }
}

/// Returns a new run that was given some commands.
pub(crate) fn set_up(seed: u64, lines: &str) -> Simulation {
    let mut run = Simulation::new(Seed(seed));
    give(&mut run, lines);
    run
}
