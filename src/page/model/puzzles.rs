//! Keeps the room of the open puzzle in step with its play, and remembers which puzzles are solved.

use std::rc::Rc;

use super::Model;
use crate::analysis::snapshot::{CutLinks, keep_if_equal};
use crate::base::english::counted;
use crate::page::action::{Dialog, View};
use crate::page::lesson::open::OpenLesson;
use crate::page::lesson::progress;
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::seat_plan::SeatPlan;
use crate::page::room::view::{RoomView, RulesFold};
use crate::protocol::guide::running;
use crate::runs::link::Extent;
use crate::teaching::lesson::puzzle::review::deciding_layer;
use crate::teaching::lesson::rooms::PuzzleRoom;

/// The dialog that shares the moves with the puzzle.
const SHARED_SOLUTION: Extent = Extent::Commands;

impl Model {
    /// Opens the puzzle of the lesson that has just begun, and seats its people.
    pub(super) fn open_puzzle(&mut self) {
        let student = self.screens.homework.student();
        self.screens
            .lesson
            .open_puzzle(self.route.homework(), student.as_ref());
        let Some(game) = self
            .screens
            .lesson
            .puzzle
            .as_ref()
            .map(|puzzle| puzzle.game())
        else {
            return;
        };

        self.story.room.seats = Some(Rc::new(SeatPlan::of(game.run())));
        if let Some(person) = game.goal().people(game.run()).first() {
            self.story.pick(*person);
        }

        self.screens.lesson.resume_play(&*self.env);
        self.show_view(View::Both);
        self.set_puzzle_up();
    }

    pub(super) fn close_puzzle(&mut self) {
        if self.screens.lesson.close_puzzle(&*self.env) {
            self.story.room = RoomView::default();
        }
    }

    /// Returns the open puzzle and its room, if it is built in.
    pub(super) fn puzzle_room(&self) -> Option<PuzzleRoom> {
        self.screens.lesson.open.as_ref()?.room()
    }

    pub(super) fn set_puzzle_up(&mut self) {
        match self
            .screens
            .lesson
            .puzzle
            .as_ref()
            .map(|puzzle| puzzle.session())
        {
            Some(Ok(session)) => self.session = session,
            Some(Err(why)) => self.refuse(why),
            None => return,
        }
        self.jumped();
    }

    /// Updates the words, and what picture, rules and cards are told. Playback stops at a turn and at the outcome.
    pub(super) fn refresh_puzzle(&mut self) {
        let onward = match (
            self.screens.lesson.is_last_of_series(),
            self.mode.is_embedded,
        ) {
            _ if let Some(plan) = self.route.plan() => plan.onward_label(),
            _ if self.route.homework().is_some() => "Back to the list",
            (false, _) => "Next puzzle",
            (true, false) => "All puzzles",
            (true, true) => "Play again",
        };
        let Some(puzzle) = &mut self.screens.lesson.puzzle else {
            return;
        };
        let run = self.session.run();
        let room = &mut self.story.room;
        let has_arrived = puzzle.look(run.now());
        keep_if_equal(
            &mut self.screens.lesson.puzzle_view,
            puzzle.view(run.now(), onward),
        );

        keep_if_equal(
            room.allowed_actions.get_or_insert_default(),
            puzzle.actions(),
        );
        keep_if_equal(&mut room.suspicions, puzzle.suspicions(run));
        keep_if_equal(&mut room.implied_links, implied_links(run));
        keep_if_equal(&mut room.cuts, CutLinks::of(run));

        if let Some(seats) = room
            .seats
            .as_ref()
            .and_then(|seats| seats.with_additions(run))
        {
            room.seats = Some(Rc::new(seats));
        }
        room.followed_news = puzzle.followed(run).map(Rc::new);
        room.has_books = room.followed_news.is_some();
        let rules = running(run.choice(), deciding_layer(puzzle.game().goal()));
        room.set_rules(
            rules.filter(|entry| !entry.guide.rules.is_empty()),
            run.choice(),
        );
        room.opened_links = puzzle.opened_links();
        room.rules_fold = RulesFold::Open;
        room.has_wide_picture = true;
        room.lit_rules = puzzle.lit_rules();

        if let Some(slug) = self
            .screens
            .lesson
            .open
            .as_ref()
            .and_then(OpenLesson::slug)
            .filter(|_| puzzle.is_solved())
        {
            progress::add(&*self.env.shared_storage(), slug);
        }
        if has_arrived {
            self.session.pause();
        }
        room.is_puzzle_waiting = !self.session.is_moving();
        if let Some((moves, room)) = puzzle.solution().zip(self.puzzle_room()) {
            self.screens
                .homework
                .add_win(&*self.env, self.route.homework(), room, moves);
        }
    }

    /// Returns the puzzle's texts that are on the screen.
    pub(super) fn puzzle_texts(&self) -> Vec<String> {
        let view = &self.screens.lesson.puzzle_view;
        let texts = [
            &view.question,
            &view.setting,
            &view.turn,
            &view.lead,
            &view.text,
        ];
        let hints = (1..)
            .zip(&view.hints)
            .map(|(number, hint)| format!("Hint {number}: {hint}"));

        texts
            .into_iter()
            .cloned()
            .chain(self.turn_texts())
            .chain(self.story.room.quoted_rules())
            .chain(hints)
            .collect()
    }

    /// Returns the moves that are left, and the messages that wait in the picture; nothing unless it is the user's turn.
    fn turn_texts(&self) -> Vec<String> {
        let is_over = self
            .screens
            .lesson
            .puzzle
            .as_ref()
            .is_none_or(|puzzle| puzzle.game().outcome().is_some());
        if is_over || self.session.is_moving() {
            return Vec::new();
        }

        let frame = self.animation.frame();
        let nodes = &self.snapshot.nodes;
        let message = |(number, label): &(u64, String)| {
            let dot = frame.dots.iter().find(|dot| dot.number == *number)?;
            Some(format!(
                "From {} to {}: {label}",
                nodes.get(dot.from)?.name,
                nodes.get(dot.to)?.name
            ))
        };

        let mut texts = vec![format!(
            "{} left",
            counted(self.screens.lesson.puzzle_view.moves_left as u64, "move")
        )];
        texts.extend(self.animation.titles().iter().filter_map(message));
        texts
    }

    /// Returns the option of the address with the user's moves, if those are what is being shared.
    pub(crate) fn shared_moves(&self) -> Option<String> {
        let moves = self
            .own_solution()
            .filter(|_| self.overlays.dialog == Some(Dialog::Share(SHARED_SOLUTION)))?;
        Some(format!("moves={moves}"))
    }

    /// Returns the dialog that *Share* opens.
    pub(crate) fn share_dialog(&self) -> Dialog {
        if self.lecture().is_some() {
            // Unlike the default, it is not taken for a solution.
            Dialog::Share(Extent::Setup)
        } else if self.own_solution().is_some() {
            Dialog::Share(SHARED_SOLUTION)
        } else if self.route.has_lesson() {
            Dialog::Code
        } else if self.place().has_room() && !self.is_only_greeting() {
            // Otherwise the link would open before all that the visitor has built.
            Dialog::Share(Extent::Moment)
        } else {
            Dialog::Share(Extent::default())
        }
    }

    /// Returns the user's solution of the open puzzle, also from an earlier visit. That of a homework is not for sharing.
    pub(crate) fn own_solution(&self) -> Option<String> {
        let puzzle = self
            .screens
            .lesson
            .puzzle
            .as_ref()
            .filter(|puzzle| !puzzle.is_homework)?;
        puzzle.solution().or_else(|| {
            self.screens
                .homework
                .wins
                .get(&*self.env.shared_storage(), None, self.puzzle_room()?)
        })
    }
}
