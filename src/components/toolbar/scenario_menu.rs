//! The menu that chooses what is in the room: a scenario, its seed, or a file.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::components::widgets::controls::{button, folded_section, send_on_click};
use crate::components::widgets::handlers::send_on_submit;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::toolbar::action::RunAction;
use crate::page::toolbar::scenario_groups::{groups, leading};
use crate::runs::scenario::SCENARIOS;

#[derive(PartialEq, Properties)]
pub(crate) struct ScenarioMenuProps {
    pub(crate) dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub(crate) scenario_index: Option<usize>,
    pub(crate) run_title: AttrValue,
    pub(crate) seed: AttrValue,
}

/// The menu, whose button shows the title of the run.
#[component]
pub(crate) fn ScenarioMenu(props: &ScenarioMenuProps) -> Html {
    let dispatch = &props.dispatch;
    let seed_input = use_node_ref();
    let onsubmit = {
        let seed_input = seed_input.clone();
        let current_seed = props.seed.clone();
        send_on_submit(dispatch, move || {
            let Some(input) = seed_input.cast::<HtmlInputElement>() else {
                return Action::Runs(RunAction::Seed(String::new()));
            };
            let typed_seed = input.value();
            // The field shows the run's seed until a new one is accepted.
            input.set_value(&current_seed);
            Action::Runs(RunAction::Seed(typed_seed))
        })
    };
    let button_content = html! {
        <>
            <span class="unseen">{ "Scenario: " }</span>
            <span class="run-title chosen">{ &props.run_title }</span>
            { " " }
            <span class="run-seed unseen">{ format!("seed {}", props.seed) }</span>
        </>
    };
    html! {
        <Popover class="run-menu" title="Choose a scenario, a seed or a file" face={button_content}>
            <ScenarioList dispatch={dispatch.clone()} selected_index={props.scenario_index} />
            <div class="run-source">
                <form
                    class="field seed"
                    {onsubmit}
                    title="The seed decides everything random: the same seed gives the same run"
                >
                    <label for="seed">{ "Seed" }</label>
                    <input
                        ref={seed_input}
                        id="seed"
                        class="number"
                        inputmode="numeric"
                        size="10"
                        autocomplete="off"
                        value={props.seed.clone()}
                    />
                    <button type="submit">{ "Use" }</button>
                    <button
                        type="button"
                        class="wordless"
                        data-stays=""
                        aria-label="Random seed"
                        title="Pick a random seed"
                        onclick={send_on_click(dispatch, Action::Runs(RunAction::FreshSeed))}
                    >
                        { icon(lucide::DICES) }
                    </button>
                </form>
                { button(dispatch, "", "Open a file…", Action::Runs(RunAction::AskForFile)) }
            </div>
        </Popover>
    }
}

#[derive(PartialEq, Properties)]
struct ScenarioListProps {
    dispatch: Callback<Action>,
    selected_index: Option<usize>,
}

/// The scenarios, each with the first sentence of its story. It is a component, so that it is computed only while the menu is open.
#[component]
fn ScenarioList(props: &ScenarioListProps) -> Html {
    let scenario_button = |index: usize| {
        let scenario = &SCENARIOS[index];
        let aria_pressed = (props.selected_index == Some(index)).to_string();
        let onclick = send_on_click(&props.dispatch, Action::Runs(RunAction::Scenario(index)));
        html! {
            <button type="button" class="scenario" aria-pressed={aria_pressed} {onclick}>
                <span>{ scenario.title() }</span>
                <small>{ scenario.summary() }</small>
            </button>
        }
    };
    let groups = groups().map(|(heading, indexes)| {
        html! {
            <div role="group" aria-label={heading}>
                <p class="group" aria-hidden="true">{ heading }</p>
                { for indexes.into_iter().map(scenario_button) }
            </div>
        }
    });

    html! {
        <>
            <Toolbar class="scenarios leading" label="Scenario">{ for leading().map(scenario_button) }</Toolbar>
            { folded_section("All", html! { <Toolbar class="scenarios" label="Other scenarios">{ for groups }</Toolbar> }) }
        </>
    }
}
