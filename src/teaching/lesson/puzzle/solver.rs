//! The check of a puzzle: tries all ways to play it, a step at a time.

use std::rc::Rc;

use super::game::{Game, Outcome};
use super::moves::Move;
use crate::base::english::{counted, grouped};
use crate::base::rng::Seed;
use crate::base::time_slice::in_slices;

/// The most ways that are tried. Three new links among ten people have fewer.
const WAYS_MAX: u64 = 20_000;
/// The most [work](crate::simulation::Simulation::work) for all of them.
const WORK_MAX: u64 = 10_000_000;
/// The number of other seeds with which the solution is tried.
const OTHER_SEEDS: u64 = 5;

/// The result of a check. A way is a set of moves, and doing nothing is one.
#[derive(Clone, Default)]
pub(crate) struct Findings {
    pub ways: u64,
    pub winning_ways: u64,
    /// The first of the shortest wins that were found.
    pub solution: Option<Game>,
    /// The reason why not all ways were judged.
    pub doubt: Option<String>,
    /// The advice for a goal that does not suit the room.
    pub misfit: Option<&'static str>,
    /// The number of other seeds with which the solution does not win.
    pub unlucky_seeds: u64,
}

/// A depth-first search of all ways, and then a trial of the solution with other seeds.
pub(crate) struct Solver {
    /// The plays that are still to be continued, each with the move to make first; `None` passes.
    open: Vec<(Rc<Game>, Option<Move>)>,
    work: u64,
    seeds_left: u64,
    findings: Findings,
}

impl Solver {
    pub(crate) fn new(start: &Game) -> Self {
        let mut solver = Self {
            open: Vec::new(),
            work: 0,
            seeds_left: OTHER_SEEDS,
            findings: Findings {
                misfit: start
                    .puzzle()
                    .goals
                    .iter()
                    .find_map(|goal| goal.misfit(start.run())),
                ..Findings::default()
            },
        };
        solver.visit(start.clone());
        solver
    }

    /// Checks a puzzle in one go.
    pub(crate) fn solve(start: &Game) -> Findings {
        let mut solver = Self::new(start);
        solver.advance(&|| false);
        solver.findings
    }

    /// Returns the result, once the check is over.
    pub(crate) fn findings(&self) -> Option<&Findings> {
        (self.seeds_left == 0).then_some(&self.findings)
    }

    /// Goes on until the check is over or `is_late` returns true.
    pub(crate) fn advance(&mut self, is_late: &dyn Fn() -> bool) {
        in_slices(is_late, || {
            self.step();
            self.findings().map(|_| ())
        });
    }

    fn step(&mut self) {
        let Some((game, option)) = self.open.pop() else {
            return self.try_another_seed();
        };
        if self.findings.ways >= WAYS_MAX || self.work >= WORK_MAX {
            self.findings.doubt.get_or_insert_with(|| {
                "the check has reached its limit; allow fewer moves or turns".to_owned()
            });
            return self.open.clear();
        }

        let mut game = Rc::unwrap_or_clone(game);
        let work_before = game.run().work();
        match option {
            Some(option) => game.make(option),
            None => game.pass(),
        }
        self.work += game.run().work() - work_before;
        self.visit(game);
    }

    fn try_another_seed(&mut self) {
        if let Some(solution) = self
            .findings
            .solution
            .as_ref()
            .filter(|_| self.seeds_left > 0)
        {
            let seed = Seed(solution.run().seed().0.wrapping_add(self.seeds_left));
            self.findings.unlucky_seeds += u64::from(!solution.wins_with_seed(seed));
        }
        self.seeds_left = self.seeds_left.saturating_sub(1);
    }

    /// Counts a play that is over, or else notes how it can go on. Moves are made in order, so that each set comes once.
    fn visit(&mut self, game: Game) {
        if game.outcome().is_some() {
            return self.findings.count(game);
        }

        let game = Rc::new(game);
        let later = game
            .options()
            .filter(|option| Some(option) > game.moves().last());
        self.open
            .extend(later.map(|option| (Rc::clone(&game), Some(option))));
        self.open.push((game, None));
    }
}

impl Findings {
    fn count(&mut self, game: Game) {
        self.ways += 1;

        match game.outcome() {
            Some(Outcome::Won) => {
                self.winning_ways += 1;
                if self
                    .solution
                    .as_ref()
                    .is_none_or(|best| game.moves().len() < best.moves().len())
                {
                    self.solution = Some(game);
                }
            }
            Some(Outcome::CannotTell(why)) => self.doubt = Some(why.clone()),
            Some(Outcome::Lost) | None => {}
        }
    }

    /// Returns the fewest moves that win; `None` if none do, or if a way that was not judged might be shorter.
    pub(crate) fn fewest_moves(&self) -> Option<usize> {
        let count = self.solution.as_ref()?.moves().len();
        (self.doubt.is_none() || count == 0).then_some(count)
    }

    /// Returns the verdict, as a sentence without a full stop.
    pub(crate) fn verdict(&self) -> String {
        let wins = grouped(self.winning_ways);
        let ways = counted(self.ways, "way");

        match (self.fewest_moves(), &self.doubt) {
            (Some(0), _) => {
                "the puzzle is won by doing nothing; change the room or the goal".to_owned()
            }
            (Some(fewest), _) => format!(
                "the puzzle takes {}, and is won in {wins} of {ways}",
                counted(fewest as u64, "move")
            ),
            (None, Some(why)) => {
                format!("cannot tell the fewest moves, with {wins} of {ways} won so far: {why}")
            }
            (None, None) if self.ways == 1 => {
                "the puzzle cannot be won: no turn has a move to make; choose other turns"
                    .to_owned()
            }
            (None, None) => format!(
                "the puzzle cannot be won in any of its {ways}; {}",
                self.misfit.unwrap_or("allow more moves, or other turns")
            ),
        }
    }

    /// Returns a warning, as a sentence without a full stop, if the solution depends on random draws.
    pub(crate) fn luck_warning(&self) -> Option<String> {
        let count = self.unlucky_seeds;
        let advice =
            "let players see the random choices before they move, or use a room without any";
        (count > 0).then(|| format!("luck decides: the solution fails with {count} of {OTHER_SEEDS} other seeds; {advice}"))
    }

    /// Returns the solution as a sentence without a full stop, if it has moves.
    #[cfg(any(test, not(target_arch = "wasm32")))]
    pub(crate) fn solution_sentence(&self) -> Option<String> {
        let game = self
            .solution
            .as_ref()
            .filter(|game| !game.moves().is_empty())?;
        let allowance = &game.puzzle().allowance;
        let turns = &game.puzzle().turns;
        let describe = |it: &Move| {
            format!(
                "at {} {} {}",
                turns[it.turn],
                it.kind.verb(),
                allowance.object(game.run(), *it)
            )
        };

        let moves: Vec<String> = game.moves().iter().map(describe).collect();
        Some(format!("a solution: {}", moves.join(", ")))
    }
}
