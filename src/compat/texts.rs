//! The released caption and the released page of a lesson, as wrappers around those that replaced them.

use yew::prelude::*;

use crate::components::room::caption::{buttons, caption_with};
use crate::components::teaching::lesson::{LessonPage, lesson_toolbar};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::keys::renewed_with;
use crate::page::action::{Action, BarAction, PageAction, TimeAction};
use crate::page::caption::{Button, Caption};
use crate::page::lesson::LessonView;
use crate::page::notices::Words;

/// The caption. `offer` is the label and the command of a thing to try. A notice adds its text, and its buttons take the offer's place.
pub fn caption(
    dispatch: &Callback<Action>,
    content: &Words,
    offer: Option<(&'static str, &'static str)>,
    notice: Option<&Words>,
) -> Html {
    let mut content = content.clone();
    if let Some(notice) = notice {
        content.text = format!("{} {}", content.text, notice.text);
        content.buttons.extend(notice.buttons.iter().cloned());
    }

    // `Try` gives the command and starts the time, so that the effect is seen.
    let offer = offer.filter(|_| notice.is_none());
    let mut caption = Caption::plain(&content.text);
    caption.notes.clone_from(&content.notes);
    caption.button = offer.map(|(label, command)| {
        Button::new(
            format!("Try: {label}"),
            Action::Bar(BarAction::Try(command)),
        )
    });

    let act = dispatch.filter_reform(|action| match action {
        PageAction::Released(action) => Some(action),
        _ => None,
    });
    let act = Callback::from(move |action| {
        act.emit(action);
    });
    let buttons =
        html! { <>{ for action_buttons(dispatch, &content) }{ buttons(&act, &caption) }</> };
    caption_with(&act, &caption, buttons)
}

/// The buttons that belong to a caption.
fn action_buttons<'a>(
    dispatch: &'a Callback<Action>,
    content: &'a Words,
) -> impl Iterator<Item = Html> + 'a {
    let buttons = content.buttons.iter().enumerate();
    buttons.map(move |(index, (label, action))| {
        let class = (content.primary == Some(index)).then_some("primary");
        // Once it is pressed, the pause button takes its place.
        let focus_slot = (*action == Action::Time(TimeAction::Play)).then_some("play");
        renewed_with(
            label,
            html! {
                <button
                    type="button"
                    {class}
                    data-place={focus_slot}
                    onclick={send_on_click(dispatch, action.clone())}
                >
                    { label }
                </button>
            },
        )
    })
}

/// The toolbar during a lesson, without the buttons that print.
pub fn toolbar_without_printing(dispatch: &Callback<Action>, lesson: &LessonView) -> Html {
    lesson_toolbar(dispatch, lesson, None)
}

/// The whole page of a lesson, without a picture; `refusal` is the reason why something was refused.
pub fn lesson_page(
    dispatch: &Callback<Action>,
    lesson: &LessonView,
    refusal: Option<&str>,
) -> Html {
    html! { <LessonPage {dispatch} view={lesson.clone()} refusal={refusal.map(str::to_owned)} /> }
}
