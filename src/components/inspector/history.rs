//! The History tab: the tree of runs, and ways to begin again.

use yew::prelude::*;

use super::panel::InspectorProps;
use crate::base::english::{counted, percent};
use crate::base::time::SimTime;
use crate::components::widgets::controls::{button, press, small};
use crate::components::widgets::handlers::{on_submit, value_of};
use crate::display::snapshot::seconds;
use crate::history::timeline::RunRow;
use crate::page::action::{Action, RunAction, Side};

/// The one-click variations of a run: the same seed and commands with another setting.
pub(crate) const VARIATIONS: [&str; 8] = [
    "loss 30%",
    "loss 0%",
    "set gossip 500ms",
    "set gossip off",
    "set ttl 2",
    "set peers 2",
    "latency 500ms",
    "set repick 5s",
];

/// The panel.
pub fn history_panel(props: &InspectorProps) -> Html {
    let dispatch = &props.dispatch;
    let rows = &props.panel.runs;
    let vary = |line: &'static str| Action::Runs(RunAction::Vary(Side::Current, line.to_owned()));
    let variations = VARIATIONS.map(|line| button(dispatch, "chip", line, vary(line)));
    let current = rows.iter().find(|row| row.is_current);
    html! {
        <>
            <h2>{ "Runs" }</h2>
            { small("hint", "Go back in time and change something: a new run starts there, and the old one stays.") }
            <ul class="runs">{ for rows.iter().map(|run| listed(dispatch, run, rows.len() > 1)) }</ul>
            if !props.panel.kept.is_empty() {
                <h3>{ "Earlier runs" }</h3>
                if props.panel.is_storage_refused {
                    { small("refused", "This browser cannot store runs, so these are lost when you close the page. \
                        Use Share to save a run as a file.") }
                } else {
                    { small("note", "Stored in this browser: the last five of this tab, and those of other tabs.") }
                }
                <ul class="runs kept">
                    { for props.panel.kept.iter().map(|(place, label)| kept(dispatch, place, label)) }
                </ul>
            }
            if props.panel.kept_newer > 0 {
                { small("note", format!("A newer version of Watercooler stored {} in this browser. \
                    Reload the page to get that version.", counted(props.panel.kept_newer as u64, "run"))) }
            }
            if let Some(run) = current { <Name {dispatch} name={run.name.clone()} /> }
            <h3>{ "Begin again with another setting" }</h3>
            { small("note", "Same seed, same commands. Both runs are shown side by side.") }
            <p class="variations">{ for variations }</p>
        </>
    }
}

fn listed(dispatch: &Callback<Action>, run: &RunRow, has_others: bool) -> Html {
    // A run that was only compared has not moved itself: Compare works on a copy.
    let facts = if run.live_at == SimTime::ZERO && run.sent == 0 {
        "not started".to_owned()
    } else {
        let (at, known) = (seconds(run.live_at), percent(run.coverage));
        format!("up to {at}, {known} known, {} sent", run.sent)
    };
    let name = format!("Run {}", run.name);
    html! {
        <li
            key={run.id.0}
            class={classes!("run-row", run.is_current.then_some("current"))}
            style={format!("--depth: {}", run.depth.min(6))}
        >
            <div class="run-top">
                <strong>{ &name }</strong>
                if run.is_current {
                    <span class="note">{ "you are here" }</span>
                } else {
                    <button
                        type="button"
                        class="small"
                        aria-label={format!("Go to {name}")}
                        onclick={press(dispatch, Action::Runs(RunAction::Switch(run.id)))}
                    >
                        { "Go" }
                    </button>
                    <button
                        type="button"
                        class="small"
                        aria-label={format!("Compare with {name}")}
                        onclick={press(dispatch, Action::Runs(RunAction::Compare(run.id)))}
                    >
                        { "Compare" }
                    </button>
                }
                if has_others {
                    <button
                        type="button"
                        class="small quiet"
                        aria-label={format!("Delete {name}")}
                        onclick={press(dispatch, Action::Runs(RunAction::Delete(run.id)))}
                    >
                        { "Delete" }
                    </button>
                }
            </div>
            { small("note", run.origin.clone()) }
            { small("note", facts) }
        </li>
    }
}

/// A run from earlier, stored by the browser.
fn kept(dispatch: &Callback<Action>, place: &str, label: &str) -> Html {
    let action = Action::Runs(RunAction::BringBack(place.to_owned()));
    html! {
        <li key={place.to_owned()} class="run-row">
            <div class="run-top">
                <strong>{ label }</strong>
                <button
                    type="button"
                    class="small"
                    aria-label={format!("Bring back {label}")}
                    onclick={press(dispatch, action)}
                >
                    { "Bring back" }
                </button>
            </div>
        </li>
    }
}

/// Properties of [`Name`].
#[derive(PartialEq, Properties)]
struct NameProps {
    dispatch: Callback<Action>,
    name: String,
}

/// The field that renames the open run.
#[component]
fn Name(props: &NameProps) -> Html {
    let field = use_node_ref();
    let input = field.clone();
    let onsubmit = on_submit(&props.dispatch, move || {
        Action::Runs(RunAction::Rename(value_of(&input)))
    });
    html! {
        <form class="field tools" {onsubmit}>
            <label for="run-name">{ "Name of this run" }</label>
            <input ref={field} id="run-name" value={props.name.clone()} maxlength="40" autocomplete="off" />
            <button type="submit" class="small">{ "Rename" }</button>
        </form>
    }
}
