//! The page's header: scenario, seed, views and page buttons.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::widgets::controls::{button, choice, index_of, press, toggle};
use super::widgets::handlers::on_submit;
use super::widgets::icons::{icon, logo, sign};
use super::widgets::popover::Popover;
use super::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Dialog, LessonAction, View, WriteAction};
use crate::scenario::file::SCENARIOS;
use crate::scenario::link::Extent;

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub scenario: Option<usize>,
    /// The title of a run opened from elsewhere.
    pub opened: Option<String>,
    /// The seed.
    pub seed: AttrValue,
    /// The protocol's name.
    pub protocol: &'static str,
    /// The current view.
    pub view: View,
    /// The last chosen view of the room: both, cards or picture.
    pub room: View,
    /// Shows the Compare button: there is a second run, or Compare is open.
    pub can_compare: bool,
    /// The run has begun, so it can begin again.
    pub has_begun: bool,
    /// The inspector is open.
    pub is_inspector_open: bool,
}

/// The header.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let dispatch = &props.dispatch;
    let kinds = View::KINDS.into_iter();
    let kinds = kinds.filter(|kind| *kind != View::Compare || props.can_compare);
    let kinds = kinds.map(|kind| {
        let is_on = kind == props.view.kind();
        let view = if kind == View::Both { props.room } else { kind };
        let class = "segment";
        html! {
            <button
                key={kind.kind_label()} type="button" {class} title={kind.meaning()} aria-pressed={is_on.to_string()}
                onclick={press(dispatch, Action::View(view))}
            >{ kind.kind_label() }</button>
        }
    });
    let rooms = View::ROOM.into_iter().map(|view| {
        let (is_on, action) = (view == props.view, Action::View(view));
        toggle(dispatch, "segment", view.label(), is_on, Some(action))
    });
    let rooms_as = View::ROOM
        .map(|view| view.label().to_lowercase().into())
        .to_vec();
    let at = index_of(View::ROOM, props.room);
    let is_room = props.view.kind() == View::Both;
    html! {
        <header class="header">
            <h1 class="brand">{ logo() }<span>{ "Watercooler" }</span></h1>
            <Toolbar class="run-tools" label="Run">
                <RunMenu ..props.clone() />
                // One button takes the other's place, so the others do not move.
                <span class="either off-narrow">
                    <button
                        type="button" class={classes!("quiet", (!props.has_begun).then_some("away"))}
                        title="Start this run again. Undo and the History tab can bring it back" onclick={press(dispatch, Action::Reset)}
                    >{ "Begin again" }</button>
                    <button
                        type="button" class={classes!("quiet", props.has_begun.then_some("away"))}
                        title="Outages that gossip has caused in real systems" onclick={press(dispatch, Action::Dialog(Some(Dialog::Failures)))}
                    >{ "Real failures" }</button>
                </span>
            </Toolbar>
            <span class="spacer"></span>
            <Toolbar class={classes!("views", props.can_compare.then_some("six"))} label="View">
                <div class="view-kinds" role="group" aria-label="View">{ for kinds }</div>
                <div class={classes!("rooms", (!is_room).then_some("away"))} role="group" aria-label="Show the room as">{ for rooms }</div>
            </Toolbar>
            <span class="spacer"></span>
            <Toolbar class="page-tools" label="Page">
                <button
                    type="button" class="quiet at-desk" aria-expanded={props.is_inspector_open.to_string()}
                    onclick={press(dispatch, Action::Inspector)}
                >{ "Inspector" }</button>
                { button(dispatch, "quiet off-projector", "Share", Action::Dialog(Some(Dialog::Share(Extent::default())))) }
                { button(dispatch, "quiet at-desk", "Help", Action::Dialog(Some(Dialog::Help(None)))) }
                { button(dispatch, "quiet on-projector", "QR code", Action::Dialog(Some(Dialog::Code))) }
                <Popover class="quiet at-end" title="Open a file, change the display, and more" face={html! { { "More" } }}>
                    <div class="narrow-only">{ choice("room-as", "field", "Show the room as", rooms_as, at, dispatch.reform(|at: usize| Action::View(View::ROOM[at.min(2)]))) }</div>
                    { button(dispatch, "on-projector", "Share", Action::Dialog(Some(Dialog::Share(Extent::default())))) }
                    { button(dispatch, "narrow-only", "Help", Action::Dialog(Some(Dialog::Help(None)))) }
                    { button(dispatch, "narrow-only", "Inspector", Action::Inspector) }
                    { button(dispatch, "", "Lessons", Action::Lesson(LessonAction::Open(0))) }
                    { button(dispatch, "", "Write your own protocol…", Action::Write(WriteAction::Open)) }
                    { button(dispatch, "", "Real failures…", Action::Dialog(Some(Dialog::Failures))) }
                    { button(dispatch, "", "A rumor among 100,000…", Action::Dialog(Some(Dialog::Crowd))) }
                    { button(dispatch, "", "Is my setting safe?", Action::Dialog(Some(Dialog::Safety))) }
                    { button(dispatch, "", "Compare with another setting…", Action::View(View::Compare)) }
                    { button(dispatch, "", "Compare all protocols…", Action::Dialog(Some(Dialog::Contest))) }
                    { button(dispatch, "", "Try many settings…", Action::Dialog(Some(Dialog::Sweep))) }
                    { button(dispatch, "", "Check against published results…", Action::Dialog(Some(Dialog::Papers))) }
                    { button(dispatch, "", "Open a file…", Action::AskForFile) }
                    { button(dispatch, "", "Display…", Action::Dialog(Some(Dialog::Display))) }
                    { button(dispatch, "", "Projector mode", Action::Present) }
                </Popover>
            </Toolbar>
        </header>
    }
}

/// The run's menu: scenario, seed and protocol.
#[component]
fn RunMenu(props: &HeaderProps) -> Html {
    let dispatch = &props.dispatch;
    let seed = use_node_ref();
    let onsubmit = {
        let seed = seed.clone();
        let now = props.seed.clone();
        on_submit(dispatch, move || {
            let Some(input) = seed.cast::<HtmlInputElement>() else {
                return Action::Seed(String::new());
            };
            let typed = input.value();
            // The field shows the run's seed until a new one is accepted.
            input.set_value(&now);
            Action::Seed(typed)
        })
    };
    let of_scenario = props
        .scenario
        .map(|at| AttrValue::from(SCENARIOS[at].title()));
    let title = of_scenario.unwrap_or_else(|| props.opened.clone().unwrap_or_default().into());
    let face = html! { <>
        <span class="unseen">{ "Scenario: " }</span>
        <span class="run-title">{ title }</span>{ " " }
        <span class="run-seed">{ format!("seed {}", props.seed) }</span>
    </> };
    html! {
        <Popover class="run-menu" title="Choose a scenario or a seed" {face}>
            <form class="field seed" {onsubmit}>
                <label for="seed">{ "Seed" }</label>
                <input
                    ref={seed} id="seed" class="number" inputmode="numeric" size="10" autocomplete="off"
                    value={props.seed.clone()}
                />
                <button type="submit">{ "Use" }</button>
                <button
                    type="button" class="sign die" data-stays="" aria-label="Random seed" title="Pick a random seed" onclick={press(dispatch, Action::FreshSeed)}
                >{ icon(sign::DIE) }</button>
            </form>
            { button(dispatch, "", format!("Protocol: {}…", props.protocol), Action::Dialog(Some(Dialog::Protocol))) }
            if props.has_begun {
                { button(dispatch, "narrow-only", "Begin again", Action::Reset) }
            }
            <p class="note">{ "The seed decides everything random: the same seed gives the same run." }</p>
            <h3>{ "Scenario" }</h3>
            <Scenarios dispatch={dispatch.clone()} chosen={props.scenario} />
        </Popover>
    }
}

#[derive(PartialEq, Properties)]
struct ScenariosProps {
    dispatch: Callback<Action>,
    chosen: Option<usize>,
}

/// The scenarios, each with the first sentence of its story. As a component of its own it is computed only while the menu is open.
#[component]
fn Scenarios(props: &ScenariosProps) -> Html {
    let scenarios = SCENARIOS.iter().enumerate().map(|(at, scenario)| {
        let is_on = (props.chosen == Some(at)).to_string();
        let onclick = press(&props.dispatch, Action::Scenario(at));
        html! {
            <button key={at} type="button" class="scenario" aria-pressed={is_on} {onclick}>
                <span>{ scenario.title() }</span><small>{ scenario.summary() }</small>
            </button>
        }
    });
    html! { <Toolbar class="scenarios" label="Scenario">{ for scenarios }</Toolbar> }
}
