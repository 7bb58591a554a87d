//! The menu of runs in *What if*: those of this session as a tree, and those that the browser has stored.

use yew::prelude::*;

use crate::base::english::{counted, percent};
use crate::base::time::{SimTime, clock_label};
use crate::components::widgets::controls::{paragraph, send_on_click};
use crate::components::widgets::handlers::{field_value, send_on_submit};
use crate::components::widgets::keys::{key_of, renewed_with};
use crate::components::widgets::popover::Popover;
use crate::page::action::Action;
use crate::page::stored_runs::RunList;
use crate::page::toolbar::action::RunAction;
use crate::page::what_if::action::WhatIfAction;
use crate::runs::timeline::RunRow;

/// The deepest indentation in the tree of runs.
const INDENT_MAX: usize = 6;

/// The menu with all runs.
pub(crate) fn runs_menu(dispatch: &Callback<Action>, runs: &RunList) -> Html {
    html! {
        <Popover class="runs-menu" title="Open, rename or delete a run" face={html! { { "All runs" } }}>
            { run_list(dispatch, runs) }
        </Popover>
    }
}

/// The runs of this session, the field that renames the open one, and the stored runs.
fn run_list(dispatch: &Callback<Action>, list: &RunList) -> Html {
    let rows = &list.runs;
    let current = rows.iter().find(|row| row.is_current);
    html! {
        <>
            { paragraph("note", "Go back in time and change something: a new run starts there, and the old one stays.") }
            <ul class="runs">{ for rows.iter().map(|run| session_run_item(dispatch, run, rows.len() > 1)) }</ul>
            if let Some(run) = current { <RenameRunForm {dispatch} name={run.name.clone()} /> }
            if !list.kept.is_empty() {
                { paragraph("group", "Earlier runs") }
                if list.is_storage_refused {
                    { paragraph("refused", "This browser cannot store runs, so these are lost when you close the page. \
                        Use Share to save a run as a file.") }
                } else {
                    { paragraph("note", "Stored in this browser, from all its tabs. The latest come first.") }
                }
                <ul class="runs kept">
                    { for list.kept.iter().map(|(key, label)| stored_run_item(dispatch, key, label)) }
                </ul>
            }
            if list.kept_newer > 0 {
                { paragraph("note", format!("A newer version of Watercooler stored {} in this browser. \
                    Reload the page to get that version.", counted(list.kept_newer as u64, "run"))) }
            }
        </>
    }
}

/// A run of this session, with buttons that open, compare and delete it.
fn session_run_item(dispatch: &Callback<Action>, run: &RunRow, can_delete: bool) -> Html {
    let progress = if run.live_at == SimTime::ZERO && run.sent == 0 {
        "not started".to_owned()
    } else {
        let time = clock_label(run.live_at);
        let coverage = percent(run.coverage);
        format!("up to {time}, {coverage} known, {} sent", run.sent)
    };
    let name = format!("Run {}", run.name);
    html! {
        <li
            key={key_of(run.id)}
            class={classes!("run-row", run.is_current.then_some("current"))}
            style={format!("--depth: {}", run.depth.min(INDENT_MAX))}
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
                        onclick={send_on_click(dispatch, Action::Runs(RunAction::Switch(run.id)))}
                    >
                        { "Go" }
                    </button>
                    <button
                        type="button"
                        class="small"
                        aria-label={format!("Compare with {name}")}
                        onclick={send_on_click(dispatch, Action::WhatIf(WhatIfAction::Compare(run.id)))}
                    >
                        { "Compare" }
                    </button>
                }
                if can_delete {
                    <button
                        type="button"
                        class="small quiet"
                        data-stays=""
                        aria-label={format!("Delete {name}")}
                        onclick={send_on_click(dispatch, Action::Runs(RunAction::Delete(run.id)))}
                    >
                        { "Delete" }
                    </button>
                }
            </div>
            { paragraph("note", run.origin.clone()) }
            { paragraph("note", progress) }
        </li>
    }
}

/// A run from earlier, stored by the browser.
fn stored_run_item(dispatch: &Callback<Action>, key: &str, label: &str) -> Html {
    let action = Action::Runs(RunAction::BringBack(key.to_owned()));
    renewed_with(
        key,
        html! {
            <li class="run-row">
                <div class="run-top">
                    <strong>{ label }</strong>
                    <button
                        type="button"
                        class="small"
                        aria-label={format!("Bring back {label}")}
                        onclick={send_on_click(dispatch, action)}
                    >
                        { "Bring back" }
                    </button>
                </div>
            </li>
        },
    )
}

/// Properties of [`RenameRunForm`].
#[derive(PartialEq, Properties)]
struct RenameRunFormProps {
    dispatch: Callback<Action>,
    name: String,
}

/// The field that renames the open run.
#[component]
fn RenameRunForm(props: &RenameRunFormProps) -> Html {
    let field = use_node_ref();
    let input = field.clone();
    let onsubmit = send_on_submit(&props.dispatch, move || {
        Action::Runs(RunAction::Rename(field_value(&input)))
    });
    html! {
        <form class="field tools" {onsubmit}>
            <label for="run-name">{ "Name of this run" }</label>
            <input ref={field} id="run-name" value={props.name.clone()} maxlength="40" autocomplete="off" />
            <button type="submit" class="small">{ "Rename" }</button>
        </form>
    }
}
