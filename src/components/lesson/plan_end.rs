//! The closing screen of a teacher's plan.

use yew::prelude::*;

use super::page::idea_list;
use crate::components::widgets::controls::button;
use crate::page::action::{Action, Place};
use crate::page::lesson::plan::LessonPlan;

/// The ideas of all parts, and a last question for the class.
pub(crate) fn plan_end(dispatch: &Callback<Action>, plan: &LessonPlan) -> Html {
    let ideas: Vec<_> = plan
        .parts
        .iter()
        .map(|part| (part.title(), part.ideas()))
        .collect();

    html! {
        <>
            <div class="place-top">
                <div>
                    <h2>{ "That was the last part" }</h2>
                    <p>{ "Pick one of these ideas, and explain it to your neighbour." }</p>
                </div>
                { button(dispatch, "primary", "More lessons and puzzles", Action::Go(Place::Learn)) }
            </div>
            <section class="lesson-recap" aria-label="Recap">{ idea_list(&ideas) }</section>
        </>
    }
}
