//! The parts of a teacher's plan, which stand in the header instead of the places.

use yew::prelude::*;

use super::worksheet::PrintControls;
use crate::components::widgets::controls::{button, toggle_button};
use crate::components::widgets::popover::Popover;
use crate::page::action::{Action, Place};
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::Series;
use crate::page::lesson::plan::LessonPlan;

#[derive(PartialEq, Properties)]
pub(crate) struct PlanMenuProps {
    pub dispatch: Callback<Action>,
    pub plan: LessonPlan,
}

/// The menu of parts, and the button that prints their handout.
#[component]
pub(crate) fn PlanMenu(props: &PlanMenuProps) -> Html {
    let dispatch = &props.dispatch;
    let plan = &props.plan;
    let printed = use_memo(plan.parts.clone(), |_| {
        Series::File(plan.printed_lessons().into())
    });

    let parts = plan.parts.iter().enumerate().map(|(index, part)| {
        let action = Some(Action::Lesson(LessonAction::Open(index)));
        toggle_button(
            dispatch,
            "scenario",
            format!("{}. {}", index + 1, part.title()),
            index == plan.at,
            action,
        )
    });
    let label = format!("{}: {}", plan.position(), plan.part().title());
    // The link to a file is too long for paper.
    let plan_options = plan.link.is_none().then(|| plan.options(0));

    html! {
        <nav class="plan-menu" aria-label="Plan">
            <Popover
                class="quiet"
                title="Choose a part of the plan"
                face={html! { <span class="chosen">{ label }</span> }}
            >
                { for parts }
                { button(dispatch, "", "Leave the plan", Action::Go(Place::Learn)) }
            </Popover>
            if printed.len() > 0 { <PrintControls series={(*printed).clone()} {plan_options} /> }
        </nav>
    }
}
