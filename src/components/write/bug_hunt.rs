//! "Find a bug": the choice of faults, the progress, and the result in numbered sentences.

use serde_json::{Value, json};
use yew::prelude::*;

use super::case_diagram::CaseDiagram;
use super::task::{task_heading_and_text, text_with_code_spans};
use crate::base::english::{capital, counted};
use crate::components::widgets::controls::{button, labelled_select, paragraph, send_on_click};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::write::action::{BugAction, DraftsAction, WriteAction};
use crate::page::write::bug_hunt::{Answer, Case, Ending, HuntView, Progress};
use crate::search::{Faults, PUZZLE_TASK, PUZZLE_TITLE};

const DESCRIPTION: &str = "Tries the protocol in many small rooms with faults. A run that fails is made as small as \
    possible, and explained.";
const LAST_STEP_DONE_TEXT: &str = "The search finds no bug now. You have finished the last step.";

fn bug_action(action: BugAction) -> Action {
    Action::Write(WriteAction::Bugs(action))
}

/// What the search is for.
pub(super) enum SearchPurpose<'a> {
    /// The user has pressed Find a bug, outside any task.
    OnRequest,
    /// The optional step of the built-in exercise.
    Puzzle,
    /// The last step of a challenge, with its task.
    LastStep(&'a str),
}

/// The search for a bug in the editor's code, in place of the task. The diagram is on the stage.
pub(super) fn script_search_pane(
    dispatch: &Callback<Action>,
    view: &HuntView,
    purpose: &SearchPurpose<'_>,
) -> Html {
    let task_or_done = |task| {
        if view.has_passed() {
            LAST_STEP_DONE_TEXT
        } else {
            task
        }
    };
    let (step_label, title, text, back_action) = match *purpose {
        SearchPurpose::OnRequest => ("", "Find a bug", DESCRIPTION, bug_action(BugAction::Close)),
        SearchPurpose::Puzzle => (
            "Step 6, optional",
            PUZZLE_TITLE,
            task_or_done(PUZZLE_TASK),
            Action::Write(WriteAction::Drafts(DraftsAction::Puzzle(false))),
        ),
        SearchPurpose::LastStep(text) => (
            "Last step",
            "Find a bug",
            task_or_done(text),
            bug_action(BugAction::Close),
        ),
    };
    let has_failing_case = view
        .case
        .as_ref()
        .is_some_and(|case| case.fixed_scenario.is_none());
    // Until the first search, the button above the editor is the primary one, because the task names that.
    let is_search_primary = !view.is_untried();
    let can_run_again = view.case.is_some() && (has_failing_case || view.is_stale);
    renewed_with(
        "hunt",
        html! {
            <>
                <div id="hunt" class="task-scroll hunt" tabindex="0" role="group" aria-label="Find a bug">
                    // The result needs the space.
                    { task_heading_and_text(step_label, title, if view.case.is_some() { "" } else { text }) }
                    { search_result(dispatch, view) }
                    { fault_checkboxes(dispatch, view) }
                </div>
                <Toolbar class="writing-buttons" label="What to do next">
                    { button(dispatch, "quiet", "Back", back_action) }
                    <span />
                    { search_button(dispatch, view, "Search", is_search_primary && !can_run_again) }
                    if can_run_again && view.progress.is_none() {
                        <button
                            type="button"
                            class="primary"
                            data-place="search"
                            title="The same case, with the code that is now in the editor"
                            onclick={send_on_click(dispatch, bug_action(BugAction::Again))}
                        >
                            { "Run the case again" }
                        </button>
                    }
                </Toolbar>
            </>
        },
    )
}

/// The search for a bug in one of `protocols`, with the diagram beside its sentences.
pub(crate) fn built_in_search_page(
    dispatch: &Callback<Action>,
    view: &HuntView,
    protocols: Vec<AttrValue>,
    selected_index: usize,
) -> Html {
    let on_choice = dispatch.reform(|index| bug_action(BugAction::Protocol(index)));
    html! {
        <div class="built-in-hunt">
            { paragraph("about", DESCRIPTION) }
            <div class="hunt-form">
                { labelled_select("hunted", "field", "Protocol", protocols, selected_index, on_choice) }
                { fault_checkboxes(dispatch, view) }
                { search_button(dispatch, view, "Find a bug", true) }
            </div>
            <div class="hunt-result">
                <div>
                    { search_result(dispatch, view) }
                    if view.case.is_some() {
                        { button(dispatch, "", "Open in the playground", bug_action(BugAction::Open)) }
                    }
                </div>
                if let Some(case) = &view.case {
                    <CaseDiagram
                        {dispatch}
                        {case}
                        now={view.now}
                        current_sentence_index={view.current}
                        selected={None}
                        can_select=false
                    />
                }
            </div>
        </div>
    }
}

/// The button that starts the search, or stops it while it runs.
fn search_button(
    dispatch: &Callback<Action>,
    view: &HuntView,
    label: &'static str,
    is_primary: bool,
) -> Html {
    let (label, action) = match view.progress {
        // Once there is an answer, ending the search keeps it.
        Some(_) if view.answer.is_some() => ("Stop", BugAction::Cancel),
        Some(_) => ("Cancel", BugAction::Cancel),
        None => (label, BugAction::Search),
    };
    let class = (is_primary && view.progress.is_none()).then_some("primary");
    html! {
        <button type="button" {class} data-place="search" onclick={send_on_click(dispatch, bug_action(action))}>
            { label }
        </button>
    }
}

/// A checkbox for each kind of fault that the search may use.
fn fault_checkboxes(dispatch: &Callback<Action>, view: &HuntView) -> Html {
    let checkboxes = Faults::NAMES.map(|name| {
        let onchange = dispatch.reform(move |_| bug_action(BugAction::Fault(name)));
        html! { <label><input type="checkbox" checked={view.faults.has(name)} {onchange} />{ capital(name) }</label> }
    });
    html! { <fieldset class="fault-kinds"><legend>{ "Faults to survive" }</legend>{ for checkboxes }</fieldset> }
}

/// The progress of the search, and its answer or the case that it has found.
fn search_result(dispatch: &Callback<Action>, view: &HuntView) -> Html {
    let open_example = Action::Write(WriteAction::Drafts(DraftsAction::Puzzle(true)));
    html! {
        <>
            if let Some(Progress { activity, runs }) = &view.progress {
                <div class="hunt-progress">
                    <progress
                        aria-label="Search"
                        value={runs.map(|runs| runs.done.to_string())}
                        max={runs.map(|runs| runs.planned.to_string())}
                    />
                    <p>{ activity }</p>
                </div>
            }
            <div
                role="status"
            >
                if let Some(Answer { ending, sentences }) = &view.answer {
                    <div class="verdict">
                        <strong>{ ending.title() }</strong>
                        { for sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
                        if *ending == Ending::NothingToTest {
                            <p>{ button(dispatch, "inline", "Open an example with a bug", open_example) }</p>
                        }
                        if let Some(untried) = view.untried_faults() {
                            <p>
                                { untried }
                                { " " }
                                <button
                                    type="button"
                                    class="inline"
                                    data-place="search"
                                    onclick={send_on_click(dispatch, bug_action(BugAction::SearchWithAllFaults))}
                                >
                                    { "Try them too" }
                                </button>
                            </p>
                        }
                        if view.is_stale && view.case.is_none() && *ending == Ending::NoBug {
                            { paragraph("note", "The code has changed since.") }
                        }
                    </div>
                }
                if let (Some(case), None) = (&view.case, &view.progress) {
                    { case_report(dispatch, view, case) }
                }
            </div>
        </>
    }
}

/// A failing case as numbered sentences, or the news that it works now.
fn case_report(dispatch: &Callback<Action>, view: &HuntView, case: &Case) -> Html {
    let sentences = case.sentences().enumerate().map(|(index, (sentence, _))| {
        let aria_current = (Some(index) == view.current).then_some("step");
        html! {
            <li>
                <button
                    type="button"
                    class="quiet"
                    aria-current={aria_current}
                    onclick={send_on_click(dispatch, bug_action(BugAction::Sentence(index)))}
                >
                    <span class="order">{ index + 1 }</span>
                    { " " }
                    <span>{ text_with_code_spans(sentence) }</span>
                </button>
                if let Some(detail) = case.bug.details.get(index) { { states_table(&detail.table) } }
            </li>
        }
    });
    html! {
        <div class={classes!("verdict", if case.fixed_scenario.is_some() { "mended" } else { "bug" })}>
            if case.fixed_scenario.is_some() {
                <strong>{ "This case works now" }</strong>
                <p>{ "Other cases may still fail. Press Search to look for them." }</p>
            } else {
                <strong>
                    { case.bug.kind.title() }
                    { " " }
                    <small>{ counted(case.bug.nodes as u64, "node") }</small>
                </strong>
                if case.still_fails && view.answer.is_none() { <p>{ "The case was run again, and still fails." }</p> }
                <ol class="sentences">{ for sentences }</ol>
            }
            if view.is_stale { { paragraph("note", "The code has changed since.") } }
        </div>
    }
}

/// The fields that differ, below a sentence.
fn states_table(table: &[Vec<String>]) -> Html {
    let Some((headings, rows)) = table.split_first() else {
        return Html::default();
    };
    let cell = |(column, text): (usize, &String)| match column {
        0 => html! { <th scope="row"><code translate="no">{ text }</code></th> },
        _ => html! { <td>{ text }</td> },
    };
    html! {
        <table class="bug-states" aria-label="The fields that matter">
            <thead><tr>{ for headings.iter().map(|text| html! { <th scope="col">{ text }</th> }) }</tr></thead>
            <tbody>{ for rows.iter().map(|row| html! { <tr>{ for row.iter().enumerate().map(cell) }</tr> }) }</tbody>
        </table>
    }
}

/// Returns the editor's attribute `notes`: what each line did for the selected event, or else for the current sentence of a bug, and the
/// lines that the bug names.
pub(super) fn editor_notes(hunt: Option<&HuntView>, of_event: &[(usize, String)]) -> String {
    let case = hunt
        .filter(|view| !view.is_stale)
        .and_then(|view| view.case.as_ref())
        .filter(|case| case.fixed_scenario.is_none());
    let detail = hunt
        .filter(|_| case.is_some() && of_event.is_empty())
        .and_then(HuntView::detail);
    let notes = detail
        .map_or(of_event, |detail| &detail.notes)
        .iter()
        .map(|(line, text)| json!({ "line": line, "kind": "note", "text": text }));
    let suspects = case
        .iter()
        .flat_map(|case| &case.bug.details)
        .flat_map(|detail| &detail.lines);
    let suspects = suspects.map(|line| json!({ "line": line, "kind": "suspect" }));
    Value::from_iter(notes.chain(suspects)).to_string()
}
