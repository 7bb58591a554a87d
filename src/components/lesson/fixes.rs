//! The fixes beside a lesson's picture: a button that runs each, its hands, and its outcome.

use yew::prelude::*;

use super::show_of_hands::{HandCounts, hand_count_input};
use crate::base::english::counted;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::page::action::Action;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::fixes::FixView;

/// The list of fixes. With `on_hands`, each has a field for its hands.
pub(super) fn fix_list(
    dispatch: &Callback<Action>,
    fixes: &[FixView],
    hands: &[u32],
    on_hands: Option<&Callback<HandCounts>>,
) -> Html {
    let all_hands: u32 = hands.iter().sum();

    let rows = fixes.iter().enumerate().map(|(index, fix)| {
        let own_hands = hands.get(index).copied().unwrap_or_default();
        html! {
            <li>
                { fix_button(dispatch, index, fix) }
                if let Some(on_hands) = on_hands {
                    { hand_count_input(format!("Hands for fix {}", fix.letter), index, fixes.len(), hands, on_hands) }
                } else if let Some(percent) = (own_hands * 100).checked_div(all_hands) {
                    <span class="fix-hands">
                        { counted(own_hands.into(), "hand") }
                        <i style={format!("width: {percent}%")} />
                    </span>
                }
            </li>
        }
    });
    html! { <ul class="fixes" aria-label="Fixes">{ for rows }</ul> }
}

/// The button that runs a fix.
fn fix_button(dispatch: &Callback<Action>, index: usize, fix: &FixView) -> Html {
    let outcome = fix.works.map(|works| {
        if works {
            ("works", lucide::CHECK)
        } else {
            ("fails", lucide::X)
        }
    });
    html! {
        <button
            type="button"
            class={classes!(outcome.map(|(word, _)| format!("fix-{word}")))}
            aria-current={fix.is_shown.then_some("true")}
            onclick={send_on_click(dispatch, Action::Lesson(LessonAction::Guess(index)))}
        >
            <b>{ fix.letter }{ for outcome.map(|(_, sign)| icon(sign)) }</b>
            <span>{ sentence(&fix.label) }</span>
            if let Some((word, _)) = outcome { <span class="unseen">{ format!(", {word}") }</span> }
        </button>
    }
}
