//! The open puzzle: its goal above the playground's room, its caption, and its buttons.

use std::rc::Rc;

use yew::prelude::*;

use super::page::{file_error_list, use_top_for_new};
use super::text::rich_text;
use crate::base::english::counted;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::handlers::{send_on_first_click, store_on_click};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::figure::Figure;
use crate::page::lesson::action::LessonAction;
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
    pub has_rules: bool,
    pub has_another_room: bool,
    /// The rules that the caption names.
    pub quoted_rules: Vec<String>,
    /// The caption has the verdict.
    pub is_over: bool,
    /// The picture, the rules and the cards.
    pub children: Html,
}

/// What a phone shows between the goal and the caption. A wider window shows all three.
#[derive(Clone, Copy, PartialEq)]
enum Pane {
    Picture,
    Rules,
    Cards,
}

/// The puzzle.
#[component]
pub(crate) fn PuzzlePage(props: &PuzzlePageProps) -> Html {
    let dispatch = &props.dispatch;
    let view = &*props.view;
    use_top_for_new(&view.question);

    // Whatever happens next happens in the picture.
    let pane = use_state_eq(|| Pane::Picture);
    let set_pane = pane.setter();
    let moment = (view.question.clone(), view.lead.clone());
    use_effect_with(moment.clone(), move |_| set_pane.set(Pane::Picture));
    let earlier_hints = *use_memo(moment, |_| view.hints.len());

    let pane_button = |label: &'static str, wanted| {
        let is_shown = *pane == wanted;
        let onclick = store_on_click(&pane, if is_shown { Pane::Picture } else { wanted });
        html! { <button type="button" class="quiet" aria-pressed={is_shown.to_string()} {onclick}>{ label }</button> }
    };
    let pane_class = match *pane {
        Pane::Picture => "shows-picture",
        Pane::Rules => "shows-rules",
        Pane::Cards => "shows-cards",
    };
    let is_hint_newest = view.hints.len() > if props.is_over { earlier_hints } else { 0 };

    html! {
        <>
            <div class="puzzle-panes">
                if props.has_rules { { pane_button("Rules", Pane::Rules) } }
                { pane_button("Cards", Pane::Cards) }
            </div>
            <section
                class={classes!("puzzle-goal", (!props.quoted_rules.is_empty()).then_some("short"))}
                aria-label="Puzzle"
            >
                <div class="lesson-text">
                    <p class="lesson-main">{ rich_text(&view.question, props.figure.as_deref()) }</p>
                    if !view.setting.is_empty() {
                        <p class="lesson-lead puzzle-setting">{ rich_text(&view.setting, None) }</p>
                    }
                    if let Some(check) = &view.check {
                        <p
                            class={classes!("puzzle-check", if check.is_warning { "lesson-trouble" } else { "lesson-lead" })}
                        >
                            { &check.verdict }
                        </p>
                    }
                    if let Some(error) = &props.refusal { <p class="lesson-trouble">{ error }</p> }
                </div>
                <p class="lesson-count">
                    <strong>{ view.moves_left }</strong>
                    <span>{ if view.moves_left == 1 { " move left" } else { " moves left" } }</span>
                    <small>{ &view.clock }</small>
                </p>
            </section>
            if !props.file_errors.is_empty() { { file_error_list(&props.file_errors) } }
            <div class={classes!("puzzle-room", pane_class, view.is_about_members.then_some("without-books"))}>
                { props.children.clone() }
                { caption(props, is_hint_newest) }
            </div>
            { button_bar(dispatch, view) }
        </>
    }
}

/// What to do or what has happened, the hints so far, and after a win the real failure. A phone shows only the newest words.
fn caption(props: &PuzzlePageProps, is_hint_newest: bool) -> Html {
    let dispatch = &props.dispatch;
    let view = &*props.view;
    let moves_left = format!("{} left", counted(view.moves_left as u64, "move"));
    let mut status = vec![&*view.turn, &moves_left, &view.clock];
    status.retain(|part| !part.is_empty());

    let hints = (1..).zip(&view.hints).map(|(number, hint)| {
        html! { <p class="puzzle-hint"><b>{ format!("Hint {number}: ") }</b>{ rich_text(hint, None) }</p> }
    });

    html! {
        <div class={classes!("puzzle-caption", view.is_won.then_some("won"), is_hint_newest.then_some("hinting"))}>
            <p>
                <strong>{ sentence(&view.lead) }</strong>
                { " " }
                <span class="puzzle-reason">{ rich_text(&view.text, None) }</span>
                // Not among the buttons below: another could take its place just before a click.
                if view.is_running {
                    <button
                        type="button"
                        class="inline puzzle-skip"
                        data-place="play"
                        onclick={send_on_click(dispatch, Action::Lesson(LessonAction::SkipAhead))}
                    >
                        { "Skip ahead" }
                    </button>
                }
            </p>
            { for props.quoted_rules.iter().map(|rule| html! { <p class="puzzle-rule">{ rule }</p> }) }
            <div class="puzzle-hints">{ for hints }</div>
            if !props.is_over { <p class="puzzle-status">{ status.join(" · ") }</p> }
            if view.is_won && props.has_another_room {
                <p class="puzzle-hint">
                    { "For practice: " }
                    { button(dispatch, "inline", "Another room", Action::Lesson(LessonAction::AnotherRoom)) }
                </p>
            }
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
            // If a press disables it, the focus goes to the main button, and not to a solution.
            <button type="button" class="quiet" data-then="play" disabled={!is_usable} {onclick}>
                { icon(icon_path) }
                <span>{ label }</span>
            </button>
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
                    aria-disabled={view.is_running.then_some("true")}
                    onclick={(!view.is_running).then(|| send_once(LessonAction::Next))}
                >
                    { view.main_label }
                </button>
            </div>
        </Toolbar>
    }
}
