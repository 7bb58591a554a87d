//! The words and buttons of the open puzzle.

use super::{OpenPuzzle, Source};
use crate::base::english::{capital, listed, whole};
use crate::base::time::{SimTime, tenths};
use crate::message::{Liveness, NodeId};
use crate::page::lesson::action::LessonAction;
use crate::protocol::Layer;
use crate::teaching::lesson::FAILURE_LESSONS;
use crate::teaching::lesson::built_in::named_in_line;
use crate::teaching::lesson::puzzle::goal::opinion;
use crate::teaching::lesson::puzzle::moves::{Move, MoveKind, MoveTarget};
use crate::teaching::lesson::puzzle::review::{deciding_layer, names};
use crate::teaching::lesson::puzzle::solver::Solver;

/// The puzzle as the page shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PuzzleView {
    /// What the player has to know about the room.
    pub setting: String,
    pub question: String,
    pub moves_left: usize,
    /// The time, and the deadline if there is one.
    pub clock: String,
    /// The number of the turn; empty if there is only one, or none now.
    pub turn: String,
    /// The first sentence of the caption, and the rest, in which words between stars are new terms.
    pub lead: String,
    pub text: String,
    pub hints: Vec<String>,
    pub is_won: bool,
    /// Time runs towards a turn or the outcome.
    pub is_running: bool,
    /// The goal is about who is thought dead, so books play no part.
    pub is_about_members: bool,
    /// After a win: the index and the title of the real failure.
    pub failure: Option<(usize, String)>,
    /// The check, if the puzzle is from a file.
    pub check: Option<CheckView>,
    pub can_begin_again: bool,
    pub can_undo: bool,
    /// The label of the button for hints; `None` if it has nothing to give.
    pub hint_label: Option<&'static str>,
    /// The button beside the main one.
    pub other_button: Option<(&'static str, LessonAction)>,
    pub main_label: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CheckView {
    pub verdict: String,
    pub is_warning: bool,
}

impl OpenPuzzle {
    /// Returns what the page shows at a time. `onward` is the label of the main button after a win.
    pub(crate) fn view(&self, now: SimTime, onward: &'static str) -> PuzzleView {
        let puzzle = self.game.puzzle();
        let is_won = self.is_won();
        let is_waiting = self.towards.is_none() && self.review.is_none();
        let is_helped = is_won || self.watched.is_some();
        let (lead, text) = self.caption();
        let (other_button, main_label) = self.buttons(onward);

        PuzzleView {
            setting: self.lesson.why.clone(),
            question: self.lesson.question.clone(),
            moves_left: self.game.moves_left(),
            clock: match puzzle.deadline() {
                Some(deadline) => format!("{}, deadline {}", tenths(now), tenths(deadline)),
                None => tenths(now),
            },
            turn: match puzzle.turns.len() {
                count if count > 1 && is_waiting => {
                    format!("Turn {} of {count}", self.game.turn() + 1)
                }
                _ => String::new(),
            },
            lead,
            text,
            hints: puzzle.hints[..if is_helped { 0 } else { self.hints_shown }].to_vec(),
            is_won,
            is_running: self.towards.is_some(),
            is_about_members: deciding_layer(self.game.goal()) == Layer::Membership,
            failure: is_won
                .then(|| named_in_line(&self.lesson, "failure", FAILURE_LESSONS))
                .flatten(),
            check: self.is_from_file.then(|| self.check_view()),
            can_begin_again: !self.earlier.is_empty() || self.watched.is_some(),
            can_undo: !self.earlier.is_empty(),
            hint_label: if self.hints_shown < puzzle.hints.len() {
                (!is_helped).then_some("Hint")
            } else {
                (!is_helped && !self.is_homework).then_some("Show a solution")
            },
            other_button,
            main_label,
        }
    }

    fn check_view(&self) -> CheckView {
        match self.solver.as_ref().and_then(Solver::findings) {
            Some(findings) => match findings.luck_warning() {
                Some(warning) => CheckView {
                    verdict: format!("{} {}", whole(&findings.verdict()), whole(&warning)),
                    is_warning: true,
                },
                None => CheckView {
                    verdict: whole(&findings.verdict()),
                    is_warning: matches!(findings.fewest_moves(), None | Some(0)),
                },
            },
            None => CheckView {
                verdict: "Trying all ways to play…".to_owned(),
                is_warning: false,
            },
        }
    }

    fn buttons(
        &self,
        onward: &'static str,
    ) -> (Option<(&'static str, LessonAction)>, &'static str) {
        let replay = Some(("Watch it again", LessonAction::Replay));

        if self.towards.is_some() {
            (None, "Playing…")
        } else if self.is_solved() {
            (replay, onward)
        } else if self.is_won() {
            (Some(("Try it yourself", LessonAction::Again)), onward)
        } else if self.review.is_some() {
            (replay, "Try again")
        } else if self.watched.is_some() {
            (None, "Play on")
        } else if self.game.has_next_turn() {
            (Some(("Play to the end", LessonAction::Finish)), "Next turn")
        } else {
            (None, "Play to the end")
        }
    }

    /// Returns the first sentence of the caption, and the rest.
    fn caption(&self) -> (String, String) {
        if self.is_solution_wanted {
            return (self.check_view().verdict, String::new());
        }
        if let Some(review) = &self.review {
            return if self.is_solved() {
                (
                    format!("Solved! {}", review.result),
                    self.lesson.answer.clone(),
                )
            } else if self.is_won() {
                (review.result.clone(), self.lesson.answer.clone())
            } else if self.game.moves().is_empty() {
                (
                    format!("Not solved: you made no move. {}", review.result),
                    review.reason.clone(),
                )
            } else {
                (
                    format!("Not solved. {}", review.result),
                    review.reason.clone(),
                )
            };
        }
        if self.towards.is_some() && self.watched.is_none() {
            return ("Time runs.".to_owned(), String::new());
        }
        if let Some((source, _)) = &self.watched {
            let lead = match source {
                Source::User => "Your play, once more.",
                Source::Check => "A solution.",
                Source::Link => "Somebody's play.",
            };
            let text = match self.due_moves(&self.game).as_slice() {
                _ if self.towards.is_some() => "Time runs.".to_owned(),
                [] => "No move in this turn.".to_owned(),
                due => format!("The move now: {}.", self.described(due, MoveKind::verb)),
            };
            return (lead.to_owned(), text);
        }

        let made: Vec<Move> = self
            .game
            .moves()
            .iter()
            .copied()
            .filter(|it| it.turn == self.game.turn())
            .collect();
        if made.is_empty() {
            (
                "Time waits for you.".to_owned(),
                self.doubts() + &self.prompt(),
            )
        } else {
            (
                format!("You {}.", self.described(&made, MoveKind::past_tense)),
                self.prompt(),
            )
        }
    }

    /// Returns who doubts the person that the goal is about, in sentences that each end with a space.
    fn doubts(&self) -> String {
        let run = self.game.run();
        let &[_, whom] = self.game.goal().people(run).as_slice() else {
            return String::new();
        };

        let sentence = |(is, verb, ending)| {
            let everyone = run.members().ids().iter().copied();
            let doubters: Vec<NodeId> = everyone
                .filter(|who| opinion(run, *who, whom) == Some(is))
                .collect();
            let s = if doubters.len() == 1 { "s" } else { "" };
            (!doubters.is_empty()).then(|| {
                format!(
                    "{} {verb}{s} {}{ending}. ",
                    names(run, &doubters),
                    names(run, &[whom])
                )
            })
        };
        let kinds = [
            (Liveness::Dead, "think", " dead"),
            (Liveness::Suspect, "suspect", ""),
        ];
        kinds.into_iter().filter_map(sentence).collect()
    }

    /// Returns moves in words, with one verb for each kind.
    fn described(&self, moves: &[Move], verb: fn(MoveKind) -> &'static str) -> String {
        let phrases = moves.chunk_by(|a, b| a.kind == b.kind).map(|alike| {
            let objects: Vec<String> = alike
                .chunk_by(|a, b| a.subject.ends() == b.subject.ends())
                .map(|same| {
                    let run = self.game.run();
                    if let [_, _, ..] = same
                        && let MoveTarget::Message { from, to, .. } = same[0].subject
                    {
                        return format!(
                            "{} messages from {} to {}",
                            same.len(),
                            names(run, &[from]),
                            names(run, &[to])
                        );
                    }
                    self.allowance().object(run, same[0])
                })
                .collect();
            format!("{} {}", verb(alike[0].kind), listed(&objects))
        });
        phrases.collect::<Vec<_>>().join(", and ")
    }

    /// Returns what the user can do in this turn.
    fn prompt(&self) -> String {
        if self.game.moves_left() == 0 {
            return "Play to the end, and see what comes of it.".to_owned();
        }
        if self.options().is_empty() {
            return "There is no move to make in this turn.".to_owned();
        }

        let mut kinds: Vec<MoveKind> = self.options().iter().map(|it| it.kind).collect();
        kinds.dedup_by_key(|kind| kind.verb());
        let choices = kinds
            .chunk_by(|a, b| thing_to_pick(*a) == thing_to_pick(*b))
            .map(|alike| {
                let buttons: Vec<String> = alike.iter().map(|kind| capital(kind.verb())).collect();
                format!(
                    "a {} and press {}",
                    thing_to_pick(alike[0]),
                    buttons.join(" or ")
                )
            });
        let choices = choices.collect::<Vec<_>>().join(", or ");

        let is_fresh_delay =
            |it: &Move| it.turn == self.game.turn() && matches!(it.kind, MoveKind::Delay(_));
        let or_wait = if self.game.has_next_turn() && self.game.moves().iter().any(is_fresh_delay) {
            ". The same message can be delayed again only in a later turn"
        } else if self.game.has_next_turn() {
            ", or wait for a later turn"
        } else {
            ""
        };
        let limits = match self.game.protected().as_slice() {
            [] => String::new(),
            protected => format!(
                " Your moves have to leave {} alone.",
                names(self.game.run(), protected)
            ),
        };
        format!("Pick {choices}{or_wait}.{limits}")
    }
}

fn thing_to_pick(kind: MoveKind) -> &'static str {
    match kind {
        MoveKind::Freeze | MoveKind::Kill | MoveKind::Restart { .. } | MoveKind::Link => "person",
        MoveKind::Cut | MoveKind::Heal => "link",
        MoveKind::Drop | MoveKind::Delay(_) => "message",
    }
}
