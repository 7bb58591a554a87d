//! The open puzzle: its goal above the playground's room, its caption, and its buttons.

use std::rc::Rc;

use yew::prelude::*;

use super::lesson::file_error_list;
use super::text::rich_text;
use crate::components::room::node_actions::send_on_first_click;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, LessonAction};
use crate::page::lesson::figure::Figure;
use crate::page::lesson::puzzle::view::PuzzleView;

#[derive(PartialEq, Properties)]
pub(crate) struct PuzzlePageProps {
    pub dispatch: Callback<Action>,
    pub view: Rc<PuzzleView>,
    /// The people, for the colours of their names.
    pub figure: Option<Rc<Figure>>,
    /// The mistakes in the puzzle's file.
    pub file_errors: Rc<[String]>,
    /// The reason why something was refused.
    pub refusal: Option<String>,
    /// The picture, the rules and the cards.
    pub children: Html,
}

/// The puzzle.
#[component]
pub(crate) fn PuzzlePage(props: &PuzzlePageProps) -> Html {
    let (dispatch, view) = (&props.dispatch, &*props.view);

    html! {
        <>
            <section class="puzzle-goal" aria-label="Puzzle">
                <div class="lesson-text">
                    <p class="lesson-main">{ rich_text(&view.question, props.figure.as_deref()) }</p>
                    if !view.setting.is_empty() { <p class="lesson-lead">{ rich_text(&view.setting, None) }</p> }
                    if let Some(check) = &view.check {
                        <p
                            class={classes!("puzzle-check", if check.is_warning { "lesson-trouble" } else { "lesson-lead" })}
                        >
                            { &check.verdict }
                        </p>
                    }
                    if let Some(error) = &props.refusal {
                        <p class="lesson-trouble">{ error }</p>
                    }
                </div>
                <p class="lesson-count">
                    <strong>{ view.moves_left }</strong>
                    <span>{ if view.moves_left == 1 { " move left" } else { " moves left" } }</span>
                    <small>{ &view.clock }</small>
                </p>
            </section>
            if !props.file_errors.is_empty() { { file_error_list(&props.file_errors) } }
            <div class="puzzle-room">{ props.children.clone() }{ caption(dispatch, view) }</div>
            { button_bar(dispatch, view) }
        </>
    }
}

/// What to do or what has happened, the hints so far, and after a win the real failure.
fn caption(dispatch: &Callback<Action>, view: &PuzzleView) -> Html {
    let hints = (1..).zip(&view.hints).map(|(number, hint)| {
        html! { <p class="puzzle-hint"><b>{ format!("Hint {number}: ") }</b>{ rich_text(hint, None) }</p> }
    });

    html! {
        <div class={classes!("puzzle-caption", view.is_won.then_some("won"))}>
            <p><strong>{ &view.lead }</strong>{ " " }{ rich_text(&view.text, None) }</p>
            { for hints }
            if let Some((index, title)) = &view.failure {
                <p class="puzzle-hint">
                    { "A real failure of this kind: " }
                    { button(dispatch, "inline", title.clone(), Action::Lesson(LessonAction::Failure(*index))) }
                </p>
            }
        </div>
    }
}

fn button_bar(dispatch: &Callback<Action>, view: &PuzzleView) -> Html {
    let quiet_button = |icon_path, label: &'static str, is_usable: bool, action| {
        let onclick = send_on_click(dispatch, Action::Lesson(action));
        html! {
            <button type="button" class="quiet" disabled={!is_usable} {onclick}>{ icon(icon_path) }{ label }</button>
        }
    };
    // The first click changes what these buttons do.
    let send_once = |action| send_on_first_click(dispatch, Action::Lesson(action));

    html! {
        <Toolbar class="lesson-buttons" label="What to do next">
            <div class="lesson-choices">
                { quiet_button(lucide::ROTATE_CCW, "Begin again", view.can_begin_again, LessonAction::Again) }
                { quiet_button(lucide::UNDO, "Undo", view.can_undo, LessonAction::Back) }
                { quiet_button(lucide::CIRCLE_HELP, view.hint_label.unwrap_or("Hint"), view.hint_label.is_some(), LessonAction::Hint) }
            </div>
            <div class="lesson-steps">
                <span class="puzzle-turn">{ &view.turn }</span>
                if let Some((label, action)) = &view.other_button {
                    <button type="button" onclick={send_once(action.clone())}>{ *label }</button>
                }
                <button
                    type="button"
                    class="primary"
                    data-place="play"
                    onclick={send_once(LessonAction::Next)}
                >
                    { view.main_label }
                </button>
            </div>
        </Toolbar>
    }
}
