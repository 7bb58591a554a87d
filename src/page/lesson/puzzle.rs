//! The open puzzle: the play so far, its undoing, hints, and moves to watch.

use crate::base::time::SimTime;
use crate::command::Moment;
use crate::message::NodeId;
use crate::page::lesson::action::LessonAction;
use crate::runs::playback::SPEEDS;
use crate::runs::session::Session;
use crate::teaching::lesson::Lesson;
use crate::teaching::lesson::puzzle::game::{Game, Outcome};
use crate::teaching::lesson::puzzle::moves::{Allowance, Move};
use crate::teaching::lesson::puzzle::notation;
use crate::teaching::lesson::puzzle::review::{Review, origin};
use crate::teaching::lesson::puzzle::solver::Solver;

mod picture;
pub(crate) mod view;

/// The longest that the user waits for the next turn or the outcome, in real seconds. A longer stretch is played faster.
const WAIT_SECONDS_MAX: f64 = 8.0;
/// Stands for the turn in a play that has its outcome.
const OVER: &str = "over";

/// The source of moves that are watched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    User,
    Check,
    Link,
}

/// A puzzle as the user plays it.
pub(crate) struct OpenPuzzle {
    lesson: Lesson,
    /// The node whose news the book of the goal is.
    origin: Option<NodeId>,
    start: Game,
    game: Game,
    /// The play before each move and each turn, the latest last.
    earlier: Vec<Game>,
    /// The turn or the outcome that playback leads to.
    towards: Option<Game>,
    /// The moves that are made for the user.
    watched: Option<(Source, Vec<Move>)>,
    review: Option<Review>,
    hints_shown: usize,
    solver: Option<Solver>,
    is_solution_wanted: bool,
    /// It is from a file, so its check is shown.
    is_from_file: bool,
    /// It is homework, so no solution is shown.
    pub is_homework: bool,
}

impl OpenPuzzle {
    /// Opens the puzzle of a lesson; `None` if it has none.
    pub(crate) fn of(lesson: &Lesson, is_from_file: bool) -> Option<Self> {
        let start = Game::begin(lesson).ok()?;

        Some(Self {
            lesson: lesson.clone(),
            origin: origin_in(&start, &start),
            game: start.clone(),
            earlier: Vec::new(),
            towards: None,
            watched: None,
            review: None,
            hints_shown: 0,
            solver: is_from_file.then(|| Solver::new(&start)),
            is_solution_wanted: false,
            is_from_file,
            is_homework: false,
            start,
        })
    }

    pub(crate) fn game(&self) -> &Game {
        &self.game
    }

    pub(crate) fn is_won(&self) -> bool {
        self.game.outcome() == Some(&Outcome::Won)
    }

    /// Returns whether it was won by the user's own moves.
    pub(crate) fn is_solved(&self) -> bool {
        self.is_won() && matches!(self.watched, None | Some((Source::User, _)))
    }

    /// Carries out an action. Returns whether the room has to be [set up](Self::session) anew.
    pub(crate) fn act(&mut self, action: &LessonAction) -> bool {
        match action {
            LessonAction::Hint => return self.hint(),
            LessonAction::Again => self.begin_again(None),
            LessonAction::Back => self.undo(),
            LessonAction::Next | LessonAction::Finish | LessonAction::SkipAhead
                if self.towards.is_some() =>
            {
                self.arrive();
            }
            LessonAction::Next | LessonAction::Finish if self.review.is_some() => {
                self.begin_again(None);
            }
            LessonAction::Next => self.play_on(false),
            LessonAction::Finish => self.play_on(true),
            LessonAction::Replay => {
                let source = self
                    .watched
                    .as_ref()
                    .map_or(Source::User, |(source, _)| *source);
                self.begin_again(Some((source, self.game.moves().to_vec())));
            }
            LessonAction::Move(index) => {
                let Some(&option) = self.options().get(*index) else {
                    return false;
                };
                self.earlier.push(self.game.clone());
                self.put(
                    self.start
                        .replayed(&[self.game.moves(), &[option]].concat(), option.turn),
                );
            }
            _ => return false,
        }
        true
    }

    /// Notes the time; returns whether playback has arrived where it led to.
    pub(crate) fn look(&mut self, now: SimTime) -> bool {
        let has_arrived = self
            .towards
            .as_ref()
            .is_some_and(|game| now >= game.run().now());
        if has_arrived {
            self.arrive();
        }
        has_arrived
    }

    /// Returns the room as the play has it. It plays if it is on its way to a turn or to the outcome.
    ///
    /// # Errors
    /// One sentence if a command fails.
    pub(crate) fn session(&self) -> Result<Session, String> {
        let mut session = Session::of_text(&self.lesson.text)?;
        let now = self.game.run().now();
        for (at, command) in self.game.commands() {
            session
                .history
                .run_to_in(Moment::end_of(*at), u64::MAX)
                .map_err(|error| error.to_string())?;
            session.apply(command)?;
        }
        // A play that was given up may have stopped within an instant that never ends.
        session
            .history
            .run_to_in(self.game.run().moment(), u64::MAX)
            .map_err(|error| error.to_string())?;

        if let Some(until) = self.towards.as_ref().map(|game| game.run().now()) {
            let is_fast_enough = |speed: &usize| {
                SPEEDS[*speed].factor.is_none_or(|factor| {
                    until.since(now).as_secs_f64() <= WAIT_SECONDS_MAX * factor
                })
            };
            session.playback.speed = (self.lesson.speed..SPEEDS.len())
                .find(is_fast_enough)
                .unwrap_or(self.lesson.speed);
            session.stop_at = Some(until);
            session.play();
        }
        Ok(session)
    }

    pub(crate) fn is_checking(&self) -> bool {
        self.solver
            .as_ref()
            .is_some_and(|solver| solver.findings().is_none())
    }

    /// Advances the check. Returns whether a solution has begun, for which the room has to be set up anew.
    pub(crate) fn check(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        if let Some(solver) = &mut self.solver {
            solver.advance(is_late);
        }
        self.is_solution_wanted && self.watch_solution()
    }

    /// Returns the moves of the user's win, as an address has them.
    pub(crate) fn solution(&self) -> Option<String> {
        (self.is_solved() && !self.game.moves().is_empty()).then(|| notation::write(&self.game))
    }

    /// Begins to show the moves of an address.
    ///
    /// # Errors
    /// One sentence if they cannot be made in this puzzle.
    pub(crate) fn watch(&mut self, list: &str) -> Result<(), String> {
        let moves = notation::read(&self.start, list)
            .ok_or("the moves in the address do not fit this puzzle; copy the link again, whole")?;
        self.begin_again(Some((Source::Link, moves)));
        Ok(())
    }

    /// Returns the user's play as a text like `2 1.8006`: the index of the turn that it waits in, or `over`, and its moves. It is empty
    /// before the first move, and `None` while moves are watched.
    pub(crate) fn play_so_far(&self) -> Option<String> {
        let game = self.towards.as_ref().unwrap_or(&self.game);
        let moves = notation::write(game);

        self.watched.is_none().then(|| match game.outcome() {
            _ if moves.is_empty() => moves,
            Some(_) => format!("{OVER} {moves}"),
            None => format!("{} {moves}", game.turn()),
        })
    }

    /// Goes on with a [play](Self::play_so_far), each move of which can be taken back. One that does not fit the puzzle changes nothing.
    pub(crate) fn resume(&mut self, play: &str) {
        let Some((turn, list)) = play.split_once(' ') else {
            return;
        };
        let Some(moves) = notation::read(&self.start, list) else {
            return;
        };
        let game = match turn.parse() {
            Ok(turn) => self.start.replayed(&moves, turn),
            Err(_) => self.start.played_out(&moves),
        };

        let mut before = self.start.clone();
        for (count, made) in moves.iter().enumerate() {
            if before.turn() < made.turn {
                self.earlier.push(before);
            }
            self.earlier
                .push(self.start.replayed(&moves[..count], made.turn));
            before = self.start.replayed(&moves[..=count], made.turn);
        }
        if before.turn() < game.turn() || game.outcome().is_some() {
            self.earlier.push(before);
        }
        self.put(game);
    }

    fn allowance(&self) -> &Allowance {
        &self.start.puzzle().allowance
    }

    /// Returns the moves that the user can make now.
    fn options(&self) -> Vec<Move> {
        self.game
            .options()
            .filter(|_| self.towards.is_none() && self.watched.is_none())
            .collect()
    }

    /// Returns the watched moves that are still to be made in the turn at which a play waits.
    fn due_moves(&self, game: &Game) -> Vec<Move> {
        let is_watched = |option: &Move| {
            self.watched
                .as_ref()
                .is_some_and(|(_, moves)| moves.contains(option))
        };
        game.options().filter(is_watched).collect()
    }

    fn put(&mut self, game: Game) {
        self.review = game.outcome().map(|_| Review::of(&game, &self.start));
        self.origin = origin_in(&game, &self.start);
        self.game = game;
        self.towards = None;
        self.is_solution_wanted = false;
    }

    fn arrive(&mut self) {
        if let Some(game) = self.towards.take() {
            self.put(game);
        }
    }

    /// Goes back to the first turn. Time runs up to the first of the moves to watch.
    fn begin_again(&mut self, watched: Option<(Source, Vec<Move>)>) {
        self.watched = watched;
        self.earlier.clear();
        self.put(self.start.clone());

        if self.watched.is_some() && self.due_moves(&self.game).is_empty() {
            self.play_on(false);
        }
    }

    /// Takes back the last move or turn. After the outcome it goes back before the last move.
    fn undo(&mut self) {
        let made = self.game.moves().len();
        if self.review.is_some() && made > 0 {
            self.earlier.retain(|game| game.moves().len() < made);
        }
        self.watched.take_if(|(source, _)| *source == Source::User);

        if let Some(game) = self.earlier.pop() {
            self.put(game);
        }
    }

    /// Lets time pass up to the next turn in which there is something to do, or to the outcome.
    fn play_on(&mut self, is_to_end: bool) {
        self.earlier.push(self.game.clone());
        if let Some((_, moves)) = &self.watched {
            self.game = self.start.replayed(moves, self.game.turn());
        }

        let is_stop = |game: &Game| match self.watched {
            Some(_) => !self.due_moves(game).is_empty(),
            None => !is_to_end && game.options().next().is_some(),
        };
        let mut game = self.game.clone();
        game.pass();
        while game.outcome().is_none() && !is_stop(&game) {
            game.pass();
        }
        self.towards = Some(game);
    }

    /// Shows the next hint, and after the last one a solution. Returns whether that has begun.
    fn hint(&mut self) -> bool {
        if self.hints_shown < self.start.puzzle().hints.len() {
            self.hints_shown += 1;
            return false;
        }
        if self.is_homework {
            return false;
        }

        self.solver.get_or_insert_with(|| Solver::new(&self.start));
        self.is_solution_wanted = true;
        self.watch_solution()
    }

    /// Begins to show the solution; returns whether there is one yet.
    fn watch_solution(&mut self) -> bool {
        let findings = self.solver.as_ref().and_then(Solver::findings);
        let Some(solution) = findings.and_then(|findings| findings.solution.as_ref()) else {
            return false;
        };

        self.begin_again(Some((Source::Check, solution.moves().to_vec())));
        true
    }
}

/// Returns the node whose news a play is about. The book may be picked only later.
fn origin_in(game: &Game, start: &Game) -> Option<NodeId> {
    game.goal().title()?;
    origin(game.goal(), game.run()).or_else(|| origin(game.goal(), start.played_out(&[]).run()))
}

#[cfg(test)]
mod tests;
