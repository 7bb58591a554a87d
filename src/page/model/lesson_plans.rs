//! Leads through a teacher's plan: opens its parts, and gives the keys of a presentation remote a meaning in each.

use super::Model;
use crate::base::time::SimTime;
use crate::page::action::{Action, LessonAction};
use crate::page::keyboard::keys::Focus;
use crate::page::lesson::plan::is_at_end;
use crate::page::route::Route;
use crate::teaching::lesson::part::Part;

impl Model {
    /// Returns the plan's address while its first screen is presented, so that phones can load the page while the teacher begins.
    /// A file is too long for so small a code.
    pub(crate) fn invitation_address(&self) -> Option<String> {
        let plan = self
            .route
            .plan()
            .filter(|plan| plan.at == 0 && plan.link.is_none() && self.mode.is_presenting)?;
        let has_begun = match plan.part() {
            Part::Lesson(_) | Part::Own(_) if self.screens.lesson.puzzle.is_some() => {
                self.screens.lesson.puzzle_view.can_begin_again
            }
            Part::Lesson(_) | Part::Own(_) => {
                self.screens.lesson.step_context.progress.0 > 0 || self.session.is_moving()
            }
            Part::Crowd => self
                .screens
                .experiments
                .crowd
                .as_ref()
                .is_some_and(|crowd| crowd.job.is_some()),
            Part::Protocol(_) | Part::Write => self.session.run().now() > SimTime::ZERO,
        };

        (!has_begun).then(|| format!("{}?{}", self.env.location().base, plan.options(0)))
    }

    /// Carries out an action unless it is one for the open lesson or puzzle; returns whether it did.
    pub(super) fn act_on_plan(&mut self, action: &LessonAction) -> bool {
        if let (Route::PlanEnd(plan), LessonAction::Back) = (&self.route, action) {
            self.go_to_result(Route::Plan(plan.clone()));
            return true;
        }
        let Some(plan) = self.route.plan().cloned() else {
            return false;
        };
        let is_protocol = matches!(plan.part(), Part::Protocol(_));
        let (is_at_start, is_over) = match (&self.screens.lesson.puzzle, &self.screens.lesson.open)
        {
            (Some(puzzle), _) => (!self.screens.lesson.puzzle_view.can_undo, puzzle.is_won()),
            (None, Some(_)) => (
                self.screens.lesson.step_context.progress.0 == 0,
                is_at_end(&self.screens.lesson.step_context),
            ),
            (None, None) => (true, true),
        };

        let at = match action {
            LessonAction::Open(at) => *at,
            LessonAction::Next if is_protocol && self.advance_protocol() => return true,
            LessonAction::Next if is_over => plan.at + 1,
            LessonAction::Back if is_protocol && self.rewind_protocol() => return true,
            LessonAction::Back if is_at_start && let Some(before) = plan.at.checked_sub(1) => {
                self.go_to_result(Route::in_plan(plan, before));
                return true;
            }
            LessonAction::Back if is_at_start => 0,
            _ => return false,
        };

        self.go(Route::in_plan(plan, at));
        true
    }

    /// Opens a lesson or a protocol at its last screen, so that Page Up takes back one press too many. Other parts begin again.
    fn go_to_result(&mut self, part: Route) {
        self.go(part);

        let screen = &mut self.screens.lesson;
        if let (Some(lesson), None) = (&mut screen.open, &screen.puzzle) {
            let cues = lesson.jump_to_end();
            self.follow_cues(cues);
        } else if self.route.showcase().is_some() {
            self.finish_protocol();
        }
    }

    /// Returns the action of a remote's key in a plan. In a puzzle that is untried or lost, it gives the hints and then a solution.
    pub(super) fn plan_key(&self, key: &str, focus: Focus) -> Option<Action> {
        if matches!(self.route, Route::PlanEnd(_)) && key == "PageUp" {
            return Some(Action::Lesson(LessonAction::Back));
        }
        self.route.plan()?;
        let is_forward = match key {
            _ if focus == Focus::Field && !self.route.has_lesson() => return None,
            "ArrowRight" | "ArrowLeft" if focus != Focus::Page => return None,
            "PageDown" | "ArrowRight" => true,
            "PageUp" | "ArrowLeft" => false,
            _ => return None,
        };
        if !is_forward {
            return Some(Action::Lesson(LessonAction::Back));
        }

        if let Some(crowd) = &self.screens.experiments.crowd
            && crowd.job.as_ref().is_none_or(|job| !job.is_over())
        {
            return self.crowd_key("PageDown", focus);
        }

        let view = &self.screens.lesson.puzzle_view;
        let is_stuck = self
            .screens
            .lesson
            .puzzle
            .as_ref()
            .is_some_and(|puzzle| !view.can_undo || puzzle.game().outcome().is_some());
        Some(Action::Lesson(if is_stuck && view.hint_label.is_some() {
            LessonAction::Hint
        } else {
            LessonAction::Next
        }))
    }
}
