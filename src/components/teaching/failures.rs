//! The list of real failures. Each opens as a lesson.

use yew::prelude::*;

use crate::components::widgets::controls::press;
use crate::components::widgets::dialogs::Window;
use crate::page::action::{Action, LessonAction};
use crate::teaching::lesson::FAILURES;

/// The dialog.
pub fn failures_dialog(dispatch: &Callback<Action>) -> Html {
    let all = FAILURES.iter().enumerate().map(|(at, failure)| {
        let onclick = press(dispatch, Action::Lesson(LessonAction::Failure(at)));
        html! {
            <li key={at}><button type="button" {onclick}><strong>{ failure.title() }</strong><small>{ failure.whose() }</small></button></li>
        }
    });
    html! {
        <Window {dispatch} class="incidents" title="Real failures">
            <p>{ "Gossip has brought down large systems. Each of these was reported by people who build or run one. Guess what happened, see it happen, and fix it." }</p>
            <ul class="gallery">{ for all }</ul>
        </Window>
    }
}
