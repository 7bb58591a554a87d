//! One play of a puzzle, from turn to turn and on to its outcome. The page and the check both play by it.

use std::rc::Rc;

use super::moves::{Move, Subject};
use super::{Puzzle, line_number};
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::NodeId;
use crate::scenario::file::ScenarioFile;
use crate::simulation::Simulation;
use crate::teaching::lesson::count::unknown_name_sentence;
use crate::teaching::lesson::rehearsal::{Halt, Rehearsal};
use crate::teaching::lesson::{Lesson, Problem, find_node};

/// The most people of a puzzle.
const PEOPLE_MAX: usize = 10;
/// The most [work](Simulation::work) of one play. The page does it between two frames.
const PLAY_WORK_MAX: u64 = 50_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Won,
    Lost,
    /// With the reason, a sentence without a full stop.
    CannotTell(String),
}

/// A play that waits at a turn, or is over.
#[derive(Clone)]
pub(crate) struct Game {
    puzzle: Rc<Puzzle>,
    rehearsal: Rehearsal,
    work_left: u64,
    turn: usize,
    /// The things that a move could be made on when this turn began.
    subjects: Rc<[Subject]>,
    moves: Vec<Move>,
    commands: Vec<(SimTime, Command)>,
    outcome: Option<Outcome>,
}

impl Game {
    /// Returns the puzzle of a lesson at its first turn.
    ///
    /// # Errors
    /// The first line that keeps it from being played.
    pub(crate) fn begin(lesson: &Lesson) -> Result<Self, Problem> {
        let problem = |key, sentence| Problem {
            line: line_number(&lesson.text, key),
            sentence,
        };
        let halted = |halt| match halt {
            Halt::Scenario(error) => Problem {
                line: error.line.max(1),
                sentence: error.sentence,
            },
            _ => problem(
                "turns",
                "too much happens before the first turn; begin earlier, or let people talk less"
                    .to_owned(),
            ),
        };
        let scenario =
            ScenarioFile::parse(&lesson.text).map_err(|error| halted(Halt::Scenario(error)))?;
        let puzzle = Puzzle::read(&lesson.text, &scenario)
            .map_err(|mut problems| problems.swap_remove(0))?;

        let mut work_left = PLAY_WORK_MAX;
        let mut rehearsal = Rehearsal::begin(lesson, &mut work_left).map_err(halted)?;
        rehearsal
            .play_to(puzzle.turns[0], &mut work_left)
            .map_err(halted)?;

        let run = rehearsal.simulation();
        if !(1..=PEOPLE_MAX).contains(&run.members().len()) {
            let count = run.members().len();
            return Err(problem(
                "goal",
                format!("a puzzle has 1 to {PEOPLE_MAX} people, and this one has {count}"),
            ));
        }
        let in_goal = puzzle.goal.names().into_iter().map(|name| ("goal", name));
        for (key, name) in in_goal.chain(
            puzzle
                .protected
                .iter()
                .map(|name| ("protected", name.as_str())),
        ) {
            if find_node(run, Some(name))
                .and_then(|id| run.members().get(id))
                .is_none()
            {
                return Err(problem(key, unknown_name_sentence(run, name)));
            }
        }

        let mut game = Self {
            puzzle: Rc::new(puzzle),
            rehearsal,
            work_left,
            turn: 0,
            subjects: Rc::default(),
            moves: Vec::new(),
            commands: Vec::new(),
            outcome: None,
        };
        game.find_subjects();
        Ok(game)
    }

    pub(crate) fn puzzle(&self) -> &Puzzle {
        &self.puzzle
    }

    pub(crate) fn run(&self) -> &Simulation {
        self.rehearsal.simulation()
    }

    /// Returns the index of the turn.
    pub(crate) fn turn(&self) -> usize {
        self.turn
    }

    pub(crate) fn moves(&self) -> &[Move] {
        &self.moves
    }

    /// Returns the commands of the moves, with their times.
    pub(crate) fn commands(&self) -> &[(SimTime, Command)] {
        &self.commands
    }

    pub(crate) fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }

    pub(crate) fn moves_left(&self) -> usize {
        self.puzzle.allowance.count - self.moves.len()
    }

    /// Returns whether a move could be made in a later turn.
    pub(crate) fn has_next_turn(&self) -> bool {
        self.outcome.is_none() && self.moves_left() > 0 && self.turn + 1 < self.puzzle.turns.len()
    }

    pub(crate) fn protected(&self) -> Vec<NodeId> {
        self.puzzle
            .protected
            .iter()
            .filter_map(|name| find_node(self.run(), Some(name)))
            .collect()
    }

    /// Returns the moves that can be made now, in order.
    pub(crate) fn options(&self) -> impl Iterator<Item = Move> {
        let can_move = self.outcome.is_none() && self.moves_left() > 0;
        let all = self.subjects.iter().map(|&subject| Move {
            turn: self.turn,
            subject,
        });
        all.filter(move |option| can_move && !self.moves.contains(option))
    }

    /// Makes one of the [options](Self::options).
    pub(super) fn make(&mut self, option: Move) {
        self.moves.push(option);
        for command in self
            .puzzle
            .allowance
            .kind
            .commands(self.run(), option.subject)
        {
            if let Err(halt) = self.rehearsal.apply(&command) {
                return self.halt(halt);
            }
            self.commands.push((self.run().now(), command));
        }
    }

    /// Plays on to the next turn, or else to the outcome.
    pub(crate) fn pass(&mut self) {
        if !self.has_next_turn() {
            return self.finish();
        }

        let at = self.puzzle.turns[self.turn + 1];
        while self.outcome.is_none() && self.run().now() < at {
            self.step(at);
        }
        if self.outcome.is_none() {
            self.turn += 1;
            self.find_subjects();
        }
    }

    /// Plays on to the outcome, without another move.
    pub(crate) fn finish(&mut self) {
        let deadline = self.puzzle.deadline().unwrap_or(SimTime::MAX);

        while self.outcome.is_none() {
            if self.run().now() >= deadline || self.has_settled() {
                self.decide(self.puzzle.goal.holds(self.run()));
            } else {
                self.step(deadline);
            }
        }
    }

    /// Returns a copy that has made those of the `moves` that are due up to a turn, and waits there unless it is over.
    ///
    /// The moves of one turn are always made in the same order, so that the player's order cannot matter.
    pub(crate) fn replayed(&self, moves: &[Move], turn: usize) -> Self {
        let (mut game, mut moves) = (self.clone(), moves.to_vec());
        sort::sort_by_key(&mut moves, |it| *it);

        loop {
            for &wanted in &moves {
                if game.options().any(|option| option == wanted) {
                    game.make(wanted);
                }
            }
            if game.turn >= turn || game.outcome.is_some() {
                return game;
            }
            game.pass();
        }
    }

    /// Returns a copy that has made the `moves`, and is over.
    pub(crate) fn played_out(&self, moves: &[Move]) -> Self {
        let last_turn = moves.iter().map(|it| it.turn).max().unwrap_or(0);
        let mut game = self.replayed(moves, last_turn);
        game.finish();
        game
    }

    fn find_subjects(&mut self) {
        let protected = self.protected();
        let mut subjects = self.puzzle.allowance.kind.subjects(self.run());
        subjects.retain(|subject| !subject.ends().iter().any(|end| protected.contains(end)));
        self.subjects = subjects.into();
    }

    /// Plays the next instant in which something happens, but not beyond `limit`.
    fn step(&mut self, limit: SimTime) {
        let now = self.run().now();
        let next = self
            .rehearsal
            .scheduled_run()
            .next_at()
            .unwrap_or(now + self.run().round());
        // An instant without work costs something too, so that every play ends.
        self.work_left = self.work_left.saturating_sub(1);

        if let Err(halt) = self.rehearsal.play_to(
            next.max(now + Span::from_micros(1)).min(limit),
            &mut self.work_left,
        ) {
            self.halt(halt);
        } else if let Some(is_met) = self.puzzle.goal.early_result(self.run()) {
            self.decide(is_met);
        }
    }

    /// Returns whether nothing that is still to happen can matter for the goal.
    fn has_settled(&self) -> bool {
        let run = self.run();
        if self.rehearsal.scheduled_run().has_more() {
            return false;
        }

        // Some rooms never fall silent. After the end of their run, only a delayed message is waited for.
        let mut moving = run
            .network()
            .flights_unsorted()
            .filter(|flight| !flight.waits());
        let is_busy = moving.any(|flight| flight.is_touched || run.now() < self.puzzle.end);
        run.next_at().is_none() || !is_busy && self.puzzle.goal.is_out_of_reach(run)
    }

    fn decide(&mut self, is_met: bool) {
        self.outcome = Some(if is_met { Outcome::Won } else { Outcome::Lost });
    }

    fn halt(&mut self, halt: Halt) {
        self.outcome = Some(Outcome::CannotTell(match halt {
            Halt::Scenario(error) => format!("a command of the file fails: {}", error.sentence),
            Halt::Refused(why) => format!("a move fails: {why}"),
            Halt::OutOfWork => {
                "the room is still busy when the limit for one play is reached".to_owned()
            }
        }));
    }
}
