//! The page's header: links to the five top-level pages, called places, and the buttons that belong to all of them.

use yew::prelude::*;

use super::lesson::page::PLAYGROUND_LABEL;
use super::lesson::plan_menu::PlanMenu;
use super::widgets::controls::{button, paragraph, send_on_click};
use super::widgets::handlers::send_if_some;
use super::widgets::help::help_rows;
use super::widgets::icons::logo;
use super::widgets::lucide::{self, icon};
use super::widgets::popover::Popover;
use super::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Dialog, Place, StageAction};
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::plan::LessonPlan;
use crate::page::route::Route;

#[derive(PartialEq, Properties)]
pub(crate) struct PageHeaderProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) place: Place,
    pub(crate) is_presenting: bool,
    /// The label and the action of the button that leaves the open lesson. On a phone it stands in for the places.
    pub(crate) way_back: Option<(String, Action)>,
    pub(crate) share_dialog: Dialog,
    pub(crate) plan: Option<LessonPlan>,
}

/// The header.
#[component]
pub(crate) fn PageHeader(props: &PageHeaderProps) -> Html {
    let dispatch = &props.dispatch;
    let place_links = Place::ALL.map(|place| {
        // With a modifier the browser opens the link elsewhere.
        let onclick = send_if_some(dispatch, move |event: MouseEvent| {
            (!event.ctrl_key() && !event.meta_key() && !event.shift_key()).then(|| {
                event.prevent_default();
                Action::Go(place)
            })
        });
        let aria_current = (place == props.place).then_some("page");
        html! {
            <a href={format!("./{}", Route::Place(place).query(None, ""))} aria-current={aria_current} {onclick}>
                { place.label() }
            </a>
        }
    });
    let dialog_button = |class: &'static str, icon_path, label: &'static str, dialog| {
        let onclick = send_on_click(dispatch, Action::Dialog(Some(dialog)));
        html! {
            <button type="button" {class} title={label} {onclick}>{ icon(icon_path) }<span>{ label }</span></button>
        }
    };
    let present = html! {
        <>
            <button
                type="button"
                class="quiet"
                title="Large and light, for a projector"
                aria-pressed={props.is_presenting.to_string()}
                onclick={send_on_click(dispatch, Action::Stage(StageAction::Present))}
            >
                { icon(lucide::PRESENTATION) }
                <span>{ "Present" }</span>
            </button>
            if props.is_presenting { { dialog_button("quiet wordless", lucide::QR_CODE, "QR code", Dialog::Code) } }
        </>
    };
    let share = dialog_button("", lucide::SHARE, "Share", props.share_dialog);
    let help_face = html! { <>{ icon(lucide::CIRCLE_HELP) }<span>{ "Help" }</span></> };
    html! {
        <header class="header">
            <h1 class="brand" translate="no">{ logo() }<span>{ "Watercooler" }</span></h1>
            if let Some(plan) = props.plan.clone() {
                <PlanMenu {dispatch} {plan} />
            } else {
                <nav class="places" aria-label="Places">{ for place_links }</nav>
                if let Some((label, action)) = &props.way_back {
                    <button
                        type="button"
                        class="quiet to-learn"
                        aria-label={format!("{label}: back to the list")}
                        onclick={send_on_click(dispatch, action.clone())}
                    >
                        { icon(lucide::CHEVRON_LEFT) }
                        { label }
                    </button>
                }
            }
            <Toolbar
                class="page-tools"
                label="Page"
            >
                { present.clone() }
                <Popover class="quiet at-end help-menu off-narrow" title="Manual, keys and display" face={help_face}>
                    { help_rows(dispatch) }
                </Popover>
                { share.clone() }
                <Popover
                    class="quiet at-end wordless narrow-only page-menu"
                    label="Menu"
                    title="Present, help, display and share"
                    face={icon(lucide::MENU)}
                >
                    { present }
                    { share }
                    if props.way_back.is_some() {
                        { button(dispatch, "quiet", PLAYGROUND_LABEL, Action::Lesson(LessonAction::Leave)) }
                        <hr />
                        { for Place::ALL.map(|place| button(dispatch, "quiet", place.label(), Action::Go(place))) }
                    }
                    { paragraph("group", "Help") }
                    { help_rows(dispatch) }
                </Popover>
            </Toolbar>
        </header>
    }
}
