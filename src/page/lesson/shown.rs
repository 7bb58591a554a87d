//! What the page shows and says of the open lesson or puzzle.

use std::rc::Rc;

use super::LessonScreen;
use crate::analysis::highlight::Highlights;
use crate::analysis::snapshot::titles::{Titles, titles, ttl_titles};
use crate::analysis::snapshot::{CutLinks, keep_if_equal};
use crate::base::english::counted;
use crate::page::action::{Action, Place, View};
use crate::page::env::Env;
use crate::page::feature::{Cx, Request};
use crate::page::figure::{Figure, FigureInputs, PEOPLE_MAX, Theme};
use crate::page::homework::action::HomeworkAction;
use crate::page::homework::wins::Wins;
use crate::page::lesson::open::OpenLesson;
use crate::page::lesson::progress;
use crate::page::lesson::request::LessonRequest;
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::{frame_of, show_frame};
use crate::page::route::Route;
use crate::page::rules::view::RulesFold;
use crate::protocol::guide::running;
use crate::simulation::Simulation;
use crate::teaching::lesson::puzzle::review::deciding_layer;
use crate::teaching::lesson::rooms::PuzzleRoom;
use crate::teaching::lesson::{Count, informed_nodes};

impl LessonScreen {
    /// Updates the lesson's texts and numbers. Playback stops where the lesson has something to say.
    pub(super) fn follow_run(&mut self, cx: &mut Cx<'_>) {
        let is_seeking = cx.session.is_seeking() || cx.has_waiting_commands;
        let Some(lesson) = &mut self.open else {
            return;
        };
        let has_arrived = !is_seeking && lesson.look(cx.session.run().now());
        let mut view = lesson.view(cx.session.run());
        if lesson.keeps_caption() {
            view.text.clone_from(&self.view.text);
        }
        let mut step_context = lesson.step_context();
        if let Some(plan) = cx.route.plan() {
            plan.adapt(&mut view, &mut step_context);
        }
        view.titles[view.at] += &self.room_suffix();
        self.view = view;
        if self.puzzle.is_some() {
            return self.follow_puzzle(cx);
        }
        keep_if_equal(&mut self.step_context, step_context);
        self.figure = self.draw_figure(cx);
        let plays_to = self.plays_to.take_if(|_| !is_seeking);
        if has_arrived {
            cx.ask(Request::Pause);
        } else if let Some(at) = plays_to {
            cx.ask(Request::PlayTo(at));
        }
    }

    fn draw_figure(&self, cx: &Cx<'_>) -> Option<Rc<Figure>> {
        let open = self.open.as_ref()?;
        let run = cx.session.run();
        if run.members().len() > PEOPLE_MAX || cx.stage.view == View::Compare {
            return None;
        }
        let subject = FigureInputs {
            theme: Theme::of(open.lesson()),
            show: &open.show(),
            caption: &self.view.text,
            run,
            snapshot: cx.snapshot,
            dots: &frame_of(run, None, cx).dots,
        };
        // A room at its start has nothing to do with the picture before it.
        let before = self.figure.clone().filter(|_| run.events() > 0);
        let mut before = before.unwrap_or_default();
        let mut figure = Figure::of(&subject, &before.plan);
        if self.step_context.is_playing {
            figure.keep_keys(&before);
        }
        keep_if_equal(&mut before, figure);
        Some(before)
    }

    /// Updates the words, and what picture, rules and cards are told. Playback stops at a turn and at the outcome.
    fn follow_puzzle(&mut self, cx: &mut Cx<'_>) {
        let onward = match (self.is_last_of_series(), cx.mode.is_embedded) {
            _ if let Some(plan) = cx.route.plan() => plan.onward_label(),
            _ if cx.route.homework().is_some() => "Back to the list",
            (false, _) => "Next puzzle",
            (true, false) => "All puzzles",
            (true, true) => "Play again",
        };
        let Some(puzzle) = &mut self.puzzle else {
            return;
        };
        let run = cx.session.run();
        let room = &mut *cx.room;
        let has_arrived = puzzle.look(run.now());
        keep_if_equal(&mut self.puzzle_view, puzzle.view(run.now(), onward));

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
        room.rules.set(
            rules.filter(|entry| !entry.guide.rules.is_empty()),
            run.choice(),
        );
        room.opened_links = puzzle.opened_links();
        room.rules.fold = RulesFold::Open;
        room.has_wide_picture = true;
        room.rules.lit = puzzle.lit_rules();

        if let Some(slug) = self
            .open
            .as_ref()
            .and_then(OpenLesson::slug)
            .filter(|_| puzzle.is_solved())
        {
            progress::add(&*cx.env.shared_storage(), slug);
        }
        room.is_puzzle_waiting = has_arrived || !cx.session.is_moving();
        if has_arrived {
            cx.ask(Request::Pause);
        }
        if let Some((moves, room)) = puzzle.solution().zip(self.puzzle_room()) {
            cx.ask(LessonRequest::KeepWin(room, moves));
        }
    }

    /// Gives the animation the messages in flight, with their titles.
    pub(super) fn show_messages(&self, cx: &Cx<'_>) {
        let run = cx.session.run();
        match &self.puzzle {
            Some(_) if run.is_amid_command() => {}
            Some(puzzle) => {
                let mut frame = frame_of(run, None, cx);
                cx.animation
                    .set_titles(puzzle.label_messages(run, &mut frame));
                cx.animation.show(frame);
            }
            None => show_frame(|| self.titles(cx), cx),
        }
    }

    /// Returns the titles of the messages in the lesson's picture.
    fn titles(&self, cx: &Cx<'_>) -> Titles {
        let shows_ttl = self.open.as_ref().is_some_and(|open| open.show().shows_ttl);
        match cx.selection.node {
            Some(origin) if shows_ttl => ttl_titles(cx.session.run(), origin),
            about => titles(cx.session.run(), about),
        }
    }

    /// Returns the nodes that have heard the lesson's news, as highlights.
    pub(crate) fn highlights(&self, run: &Simulation, view: View) -> Highlights {
        if let Some(puzzle) = &self.puzzle {
            return puzzle.highlights(run);
        }
        // Each side of a race has its own.
        if view == View::Compare {
            return Highlights::default();
        }

        let lesson = self.open.as_ref().map(OpenLesson::lesson);
        let lesson = lesson.filter(|lesson| lesson.count != Some(Count::FalseAlarms));
        let about = lesson.and_then(|lesson| lesson.about.as_deref());
        Highlights {
            nodes: informed_nodes(run, about),
            ..Highlights::default()
        }
    }

    /// Returns the words that are on the screen, for screen readers.
    pub(crate) fn texts(&self, cx: &Cx<'_>) -> Vec<String> {
        let mut texts = if self.puzzle.is_some() {
            self.puzzle_texts(cx)
        } else {
            self.lesson_texts(cx)
        };
        texts.extend(cx.feedback.echo.refused().map(str::to_owned));
        texts
    }

    fn lesson_texts(&self, cx: &Cx<'_>) -> Vec<String> {
        let view = &self.view;
        let step = &self.step_context;
        let count = view.count.as_ref().filter(|_| !cx.session.is_moving());
        let count = count.map_or(String::new(), |(number, label)| format!("{number} {label}"));

        let mut texts = vec![
            view.lead.clone(),
            view.text.clone(),
            count,
            view.leads_to.clone(),
        ];
        texts.extend(
            step.fixes
                .iter()
                .map(|fix| format!("Fix {}: {}", fix.letter, fix.label)),
        );
        texts.extend(step.story.iter().map(|report| report.story.clone()));
        texts
    }

    /// Returns the puzzle's texts that are on the screen.
    fn puzzle_texts(&self, cx: &Cx<'_>) -> Vec<String> {
        let view = &self.puzzle_view;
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
            .chain(self.turn_texts(cx))
            .chain(cx.room.rules.quoted())
            .chain(hints)
            .collect()
    }

    /// Returns the moves that are left, and the messages that wait in the picture; nothing unless it is the user's turn.
    fn turn_texts(&self, cx: &Cx<'_>) -> Vec<String> {
        let is_over = self
            .puzzle
            .as_ref()
            .is_none_or(|puzzle| puzzle.game().outcome().is_some());
        if is_over || cx.session.is_moving() {
            return Vec::new();
        }

        let frame = cx.animation.frame();
        let nodes = &cx.snapshot.nodes;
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
            counted(self.puzzle_view.moves_left as u64, "move")
        )];
        texts.extend(cx.animation.titles().iter().filter_map(message));
        texts
    }

    /// Returns the label and the action of the button that leaves the open lesson.
    pub(crate) fn way_back(&self, route: &Route) -> Option<(String, Action)> {
        self.open.as_ref()?;
        let view = &self.view;

        Some(if route.homework().is_some() {
            (
                "Homework".to_owned(),
                Action::Homework(HomeworkAction::List),
            )
        } else {
            (
                format!("{} {}{}", view.called, view.at + 1, self.room_suffix()),
                Action::Go(Place::Learn),
            )
        })
    }

    /// Returns the words that follow the name of a puzzle in another room than its original.
    fn room_suffix(&self) -> String {
        self.puzzle_room()
            .and_then(PuzzleRoom::number)
            .map_or(String::new(), |number| format!(", room {number}"))
    }

    /// Returns the open puzzle and its room, if it is built in.
    pub(crate) fn puzzle_room(&self) -> Option<PuzzleRoom> {
        self.open.as_ref()?.room()
    }

    /// Returns the user's solution of the open puzzle, also from an earlier visit. That of a homework is not for sharing.
    pub(crate) fn own_solution(&self, wins: &Wins, env: &dyn Env) -> Option<String> {
        let puzzle = self.puzzle.as_ref().filter(|puzzle| !puzzle.is_homework)?;
        puzzle
            .solution()
            .or_else(|| wins.get(&*env.shared_storage(), None, self.puzzle_room()?))
    }
}
