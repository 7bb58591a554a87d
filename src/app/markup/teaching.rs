//! The markup of lessons, puzzles and homework.

use yew::prelude::*;

use crate::app::Page;
use crate::app::marking::MarkingDesk;
use crate::components::homework::{HomeworkPage, homework_toolbar};
use crate::components::lesson::page::{LessonPage, lesson_toolbar};
use crate::components::lesson::puzzle::PuzzlePage;
use crate::components::stage::Stage;
use crate::components::widgets::keys::renewed_with;
use crate::page::route::Route;
use crate::teaching::homework::Homework;

impl Page {
    pub(super) fn view_lesson_tools(&self) -> Html {
        let model = &self.model;
        if let Route::Homework(homework, Some(part)) = &model.route {
            return homework_toolbar(
                &self.dispatch,
                homework,
                *part,
                model.features.homework.typed_name().trim(),
            );
        }

        lesson_toolbar(
            &self.dispatch,
            model.features.lesson.view(),
            model
                .features
                .lesson
                .puzzle()
                .is_none()
                .then_some(model.features.lesson.step_context()),
        )
    }

    pub(super) fn view_lesson(&self, stage: &Stage<'_>) -> Html {
        let model = &self.model;
        if model.features.lesson.puzzle().is_some() {
            return self.view_puzzle(stage);
        }

        let dispatch = &self.dispatch;
        let lesson = &model.features.lesson;
        html! {
            <LessonPage
                {dispatch}
                view={lesson.view().clone()}
                step_context={lesson.step_context()}
                figure={lesson.figure().cloned()}
                animation={model.animation.clone()}
                file_errors={lesson.problems()}
                refusal={model.feedback.echo.refused().map(str::to_owned)}
                is_motion_reduced={model.appearance.is_still}
                text_scale={model.appearance.chosen_scale(model.mode.is_presenting)}
                large_room_picture={lesson.figure().is_none().then(|| stage.view(dispatch))}
            />
        }
    }

    pub(super) fn view_puzzle(&self, stage: &Stage<'_>) -> Html {
        let model = &self.model;
        let puzzle = model.features.lesson.puzzle();
        let has_outcome = puzzle.is_some_and(|puzzle| puzzle.game().outcome().is_some());
        html! {
            <PuzzlePage
                dispatch={&self.dispatch}
                view={model.features.lesson.puzzle_view()}
                figure={model.features.lesson.figure().cloned()}
                quoted_rules={model.room.rules.quoted()}
                has_another_room={model.route.another_room().is_some()}
                has_rules={model.room.rules.entry.is_some()}
                is_over={has_outcome && !model.session.is_moving()}
                file_errors={model.features.lesson.problems()}
                refusal={model.feedback.echo.refused().or(model.route.homework().and(model.features.homework.warning())).map(str::to_owned)}
            >
                { stage.view(&self.dispatch) }
            </PuzzlePage>
        }
    }

    pub(super) fn view_homework(&self, homework: &Homework) -> Html {
        let model = &self.model;
        let screen = &model.features.homework;
        let storage = model.env.shared_storage();
        let is_open = matches!(model.route, Route::Marking(_));
        renewed_with(
            &homework.options(),
            html! {
                <MarkingDesk dispatch={&self.dispatch} homework={homework.clone()} {is_open}>
                    <HomeworkPage
                        dispatch={&self.dispatch}
                        homework={homework.clone()}
                        typed_name={screen.typed_name().to_owned()}
                        hand_in={screen.hand_in(&*storage, homework)}
                        on_device={screen.wins().of_all(&*storage, homework)}
                        warning={screen.warning()}
                    />
                </MarkingDesk>
            },
        )
    }
}
