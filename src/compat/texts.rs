//! The released caption and the released page of a lesson, as wrappers around those that replaced them.

use yew::prelude::*;

use crate::components::room::caption::story_caption;
use crate::components::teaching::lesson::{LessonPage, lesson_toolbar};
use crate::page::action::{Action, BarAction, PageAction};
use crate::page::lesson::LessonView;
use crate::page::notices::Words;
use crate::page::story::{Offer, Story};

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
    let offer = offer
        .filter(|_| notice.is_none())
        .map(|(label, command)| Offer {
            label: format!("Try: {label}"),
            action: Action::Bar(BarAction::Try(command)).into(),
        });
    let dispatch = dispatch.clone();
    let act = Callback::from(move |action| {
        if let PageAction::Released(action) = action {
            dispatch.emit(action);
        }
    });
    story_caption(
        &act,
        &content,
        &Story {
            offer,
            ..Story::default()
        },
        None,
    )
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
