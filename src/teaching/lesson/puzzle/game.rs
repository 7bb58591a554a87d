//! One play of a puzzle: advances it from turn to turn, and judges whether it is won.
//!
//! The page (`page/lesson/puzzle.rs`) and the check of a puzzle (`solver.rs`) both play through this module, so they follow the same rules.
//! The check tries every way to play, and then tries the solution that it found with other seeds. After a lost play, `review.rs` reads the
//! reason from the log and from the trail of applied rules.

use std::rc::Rc;

use super::goal::PuzzleGoal;
use super::moves::Move;
use super::{Puzzle, line_number};
use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::NodeId;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::Simulation;
use crate::teaching::lesson::count::unknown_name_sentence;
use crate::teaching::lesson::rehearsal::{Halt, Rehearsal};
use crate::teaching::lesson::{Lesson, Problem, find_node, lines_with_keys};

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
    scenario: Rc<ScenarioFile>,
    rehearsal: Rehearsal,
    work_left: u64,
    turn: usize,
    /// The moves that could be made when this turn began, in order.
    offered: Rc<[Move]>,
    moves: Vec<Move>,
    commands: Vec<(SimTime, Command)>,
    /// Whether each goal is met, once that is decided.
    results: Vec<Option<bool>>,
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

        let mut game = Self::at_first_turn(Rc::new(puzzle), scenario).map_err(halted)?;

        let run = game.run();
        if !(1..=PEOPLE_MAX).contains(&run.members().len()) {
            let count = run.members().len();
            return Err(problem(
                "goal",
                format!("a puzzle has 1 to {PEOPLE_MAX} people, and this one has {count}"),
            ));
        }

        let in_goals = game.puzzle.goals.iter().flat_map(PuzzleGoal::names);
        let protected = game.puzzle.protected.iter().map(String::as_str);
        let is_unknown = |name: &&str| {
            find_node(run, Some(name)).is_none_or(|id| run.members().get(id).is_none())
        };
        if let Some(name) = in_goals.chain(protected).find(is_unknown) {
            let mut lines = lines_with_keys(&lesson.text, &["goal", "protected"]);
            let line = lines.find(|(_, value)| value.split([' ', ',']).any(|word| word == name));
            return Err(Problem {
                line: line.map_or(line_number(&lesson.text, "protected"), |(number, _)| number),
                sentence: unknown_name_sentence(run, name),
            });
        }

        game.find_offers();
        Ok(game)
    }

    /// Plays up to the first turn. It offers no moves yet, because the room may be too large for that.
    fn at_first_turn(puzzle: Rc<Puzzle>, scenario: ScenarioFile) -> Result<Self, Halt> {
        let mut work_left = PLAY_WORK_MAX;
        let mut rehearsal = Rehearsal::of_scenario(&scenario, &mut work_left)?;
        rehearsal.play_to(puzzle.turns[0], &mut work_left)?;

        let results = puzzle
            .goals
            .iter()
            .map(|goal| goal.early_result(rehearsal.simulation()))
            .collect();
        Ok(Self {
            puzzle,
            scenario: Rc::new(scenario),
            rehearsal,
            work_left,
            turn: 0,
            offered: Rc::default(),
            moves: Vec::new(),
            commands: Vec::new(),
            results,
            outcome: None,
        })
    }

    /// Returns whether its moves win with another seed. Messages have other numbers there, so any on the same link may stand in.
    pub(super) fn wins_with_seed(&self, seed: Seed) -> bool {
        let Ok(mut game) =
            Self::at_first_turn(Rc::clone(&self.puzzle), self.scenario.with_seed(seed))
        else {
            return false;
        };
        game.find_offers();

        for made in &self.moves {
            game = game.replayed(&[], made.turn);
            let is_alike =
                |it: &Move| (it.kind, it.subject.ends()) == (made.kind, made.subject.ends());
            if let Some(option) = game.options().filter(is_alike).min_by_key(|it| it != made) {
                game.make(option);
            }
        }

        game.finish();
        game.outcome == Some(Outcome::Won)
    }

    /// Returns the goal that the play is about: the first that it has missed, or else the first of all.
    pub(crate) fn goal(&self) -> &PuzzleGoal {
        self.goals_with(false)
            .next()
            .unwrap_or(&self.puzzle.goals[0])
    }

    /// Returns the goals that are decided in this way.
    pub(super) fn goals_with(&self, is_met: bool) -> impl Iterator<Item = &PuzzleGoal> {
        let goals = self.puzzle.goals.iter().zip(&self.results);
        goals
            .filter(move |(_, result)| **result == Some(is_met))
            .map(|(goal, _)| goal)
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

    /// Returns the moves that can be made now, in order. A thing takes one move in a turn.
    pub(crate) fn options(&self) -> impl Iterator<Item = Move> {
        let can_move = self.outcome.is_none() && self.moves_left() > 0;
        let is_taken = |option: &Move| {
            self.moves
                .iter()
                .any(|made| (made.turn, made.subject) == (option.turn, option.subject))
        };
        self.offered
            .iter()
            .copied()
            .filter(move |option| can_move && !is_taken(option))
    }

    /// Makes one of the [options](Self::options).
    pub(super) fn make(&mut self, option: Move) {
        self.moves.push(option);
        for command in option.kind.commands(self.run(), option.subject) {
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
            self.find_offers();
        }
    }

    /// Plays on to the outcome, without another move.
    pub(crate) fn finish(&mut self) {
        let end = self.puzzle.end;

        while self.outcome.is_none() {
            let awaits_deadline = self.open_goals().any(PuzzleGoal::has_deadline);
            if awaits_deadline && self.run().now() >= end {
                self.judge(|goal, run| goal.has_deadline().then(|| goal.holds(run)));
            } else if self.has_settled() {
                self.judge(|goal, run| Some(goal.holds(run)));
            } else {
                self.step(if awaits_deadline { end } else { SimTime::MAX });
            }
        }
    }

    /// Returns a copy that has made those of the `moves` that are due up to a turn, and waits there unless it is over.
    ///
    /// The moves of one turn are always made in the same order, so that the player's order cannot matter.
    pub(crate) fn replayed(&self, moves: &[Move], turn: usize) -> Self {
        let mut game = self.clone();
        let mut moves = moves.to_vec();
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

    fn find_offers(&mut self) {
        let turn = self.turn;
        let protected = self.protected();
        let moves = self.puzzle.allowance.kinds.iter().flat_map(|&kind| {
            let subjects = kind.subjects(self.run()).into_iter();
            subjects.map(move |subject| Move {
                turn,
                kind,
                subject,
            })
        });

        self.offered = moves
            .filter(|it| !it.subject.ends().iter().any(|end| protected.contains(end)))
            .collect();
    }

    fn open_goals(&self) -> impl Iterator<Item = &PuzzleGoal> {
        let goals = self.puzzle.goals.iter().zip(&self.results);
        goals
            .filter(|(_, result)| result.is_none())
            .map(|(goal, _)| goal)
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
        } else {
            self.judge(PuzzleGoal::early_result);
        }
    }

    /// Returns whether nothing that is still to happen can matter for a goal.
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
        run.next_at().is_none()
            || !is_busy && self.open_goals().all(|goal| goal.is_out_of_reach(run))
    }

    /// Decides the open goals for which `result_of` has a result. One missed goal loses the play.
    fn judge(&mut self, result_of: fn(&PuzzleGoal, &Simulation) -> Option<bool>) {
        for (goal, result) in self.puzzle.goals.iter().zip(&mut self.results) {
            *result = result.or_else(|| result_of(goal, self.rehearsal.simulation()));
        }

        if self.results.contains(&Some(false)) {
            self.outcome = Some(Outcome::Lost);
        } else if !self.results.contains(&None) {
            self.outcome = Some(Outcome::Won);
        }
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
