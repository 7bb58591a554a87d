//! The panel in which the user writes a protocol: the task or the search for a bug, and the editor.

use yew::prelude::*;

use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::handlers::store_on_click;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::write::action::{BugAction, DraftsAction, WriteAction};
use crate::page::write::assignment::Assignment;
use crate::page::write::bug_hunt::HuntView;
use crate::page::write::drafts::DraftsView;
use crate::page::write::report::{Problem, Report};
use crate::page::write::writing::WritingView;
use editor::{Editor, scroll_to_lines};

pub(crate) mod bug_hunt;
pub(crate) mod case_diagram;
mod cost_chart;
mod drafts;
mod editor;
pub(crate) mod node;
mod task;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct WritingPanelProps {
    pub dispatch: Callback<Action>,
    /// The state of the exercise and the editor.
    pub view: WritingView,
    pub editor: EditorState,
}

/// The reference of the script language, beside the editor.
fn reference_pane(on_close: Callback<MouseEvent>) -> Html {
    html! {
        <aside class="reference" aria-label="Reference">
            <div class="reference-top">
                <h2>{ "Reference" }</h2>
                <button type="button" class="quiet" onclick={on_close}>{ "Close" }</button>
            </div>
            <script-reference tabindex="0" role="group" aria-label="Functions and language" />
        </aside>
    }
}

/// The state of the editor, and the results of its code.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct EditorState {
    pub(crate) report: Report,
    /// The values beside the lines that ran for the selected event.
    pub(crate) notes: Vec<(usize, String)>,
    pub(crate) drafts: DraftsView,
    /// The search for a bug, while it replaces the task.
    pub(crate) hunt: Option<HuntView>,
    /// Whether the room's script is the code in the editor; `None` if it runs a built-in protocol.
    pub(crate) room_runs_editor_code: Option<bool>,
}

impl EditorState {
    /// Returns whether the room runs a script that is not the code in the editor.
    fn is_room_outdated(&self) -> bool {
        self.room_runs_editor_code == Some(false)
    }
}

/// The task beside the code editor, with the reference if it is open.
#[component]
pub(crate) fn WritingPanel(props: &WritingPanelProps) -> Html {
    let dispatch = &props.dispatch;
    let view = &props.view;
    let state = &props.editor;
    let report = &state.report;
    let drafts = &state.drafts;
    let editor_ref = use_node_ref();
    let shows_reference = use_state_eq(|| false);

    let is_traced = view.traced.is_some() && !state.is_room_outdated();
    let notes = bug_hunt::editor_notes(
        state.hunt.as_ref(),
        if is_traced { &state.notes } else { &[] },
    );

    html! {
        <>
            <aside class="writing-panel" aria-label="Your protocol">
                { task_pane(dispatch, view, state) }
                <div class="code-pane">
                    { editor_toolbar(dispatch, state, &shows_reference) }
                    { drafts::drafts_notices(dispatch, drafts) }
                    // Each draft gets a new editor, in which Undo cannot bring in the text of another.
                    <Editor
                        key={key_of(drafts.open_count)}
                        {dispatch}
                        editor_ref={&editor_ref}
                        loaded_code={view.loaded.clone()}
                        load_count={report.loads}
                        code={drafts.code.clone()}
                        marks={view.marks.clone()}
                        {notes}
                        named_line={state.hunt.as_ref().and_then(|hunt| hunt.detail()?.line)}
                        scroll_request={report.scroll}
                    />
                    { status_line(dispatch, view, state, &editor_ref) }
                </div>
            </aside>
            if *shows_reference { { reference_pane(store_on_click(&shows_reference, false)) } }
        </>
    }
}

/// The pane beside the editor: the search for a bug, the text of free writing, or the step of an exercise.
fn task_pane(dispatch: &Callback<Action>, view: &WritingView, state: &EditorState) -> Html {
    let report = &state.report;
    let drafts = &state.drafts;
    // Free writing has no steps.
    let (_, step_count) = view.at;
    let search_purpose = match &report.search {
        _ if drafts.is_puzzle => bug_hunt::SearchPurpose::Puzzle,
        Some(task) if view.is_done => bug_hunt::SearchPurpose::LastStep(task),
        _ => bug_hunt::SearchPurpose::OnRequest,
    };

    html! {
        <div class="task-pane">
            if !drafts.names.is_empty() { { drafts::assignment_select(dispatch, &drafts.assignment) } }
            if let Some(hunt) = &state.hunt {
                { bug_hunt::script_search_pane(dispatch, hunt, &search_purpose) }
            } else if step_count == 0 {
                { task::free_writing_pane(dispatch, report, drafts.protocol) }
            } else {
                { task::exercise_step_pane(dispatch, view, report, drafts.assignment == Assignment::BuiltIn) }
            }
        </div>
    }
}

/// The toolbar above the editor.
fn editor_toolbar(
    dispatch: &Callback<Action>,
    state: &EditorState,
    shows_reference: &UseStateHandle<bool>,
) -> Html {
    let drafts = &state.drafts;
    let click_handler_for = |action| send_on_click(dispatch, Action::Write(action));

    html! {
        <Toolbar class="code-tools" label="Editor">
            if !drafts.names.is_empty() { { drafts::drafts_controls(dispatch, drafts) } }
            <button
                type="button"
                class="quiet to-reference"
                aria-expanded={shows_reference.to_string()}
                onclick={store_on_click(shows_reference, !**shows_reference)}
            >
                { "Reference" }
            </button>
            <button
                type="button"
                class={state.is_room_outdated().then_some("outdated")}
                title="All nodes in the room run your protocol, also when you go back to the playground"
                onclick={click_handler_for(WriteAction::Run)}
            >
                { "Run it here" }
            </button>
            if !state.report.has_judge {
                <button
                    type="button"
                    class={state.hunt.as_ref().is_some_and(HuntView::is_untried).then_some("primary")}
                    title="Search small rooms with faults for a case in which your protocol fails"
                    onclick={click_handler_for(WriteAction::Bugs(BugAction::Search))}
                >
                    { "Find a bug" }
                </button>
            }
        </Toolbar>
    }
}

/// The line below the editor: which code the room runs, and where the code has a problem.
fn status_line(
    dispatch: &Callback<Action>,
    view: &WritingView,
    state: &EditorState,
    editor_ref: &NodeRef,
) -> Html {
    let room_status = room_status(view, state);
    let is_room_outdated = state.is_room_outdated();

    html! {
        <p class={classes!("code-status", is_room_outdated.then_some("outdated"))}>
            <span class="traced" title={room_status.to_owned()}>{ room_status }</span>
            if is_room_outdated {
                { button(dispatch, "inline", "Show its code", Action::Write(WriteAction::Drafts(DraftsAction::OfRoom))) }
            }
            // `for` has to stay inside this paragraph: among the editor's siblings it would make Yew create the editor anew,
            // without what was typed.
            { for state.report.problem.map(|problem| problem_button(problem, editor_ref)) }
        </p>
    }
}

/// Returns a sentence that says which code the room runs, or what the marked lines are.
fn room_status<'a>(view: &'a WritingView, state: &EditorState) -> &'a str {
    match (&view.traced, state.room_runs_editor_code) {
        (_, Some(false)) => "The room runs other code.",
        (Some(trace_text), _) => trace_text,
        (None, Some(true)) => {
            "The room runs this code. Select a node or a message to see its lines."
        }
        (None, None) if state.report.runs_in_room_of_step => {
            "Run it here opens the room of this step."
        }
        (None, None) => "Run it here replaces the room's protocol, in the playground too.",
    }
}

/// The button that scrolls the editor to the line of an error or a warning.
fn problem_button(problem: Problem, editor_ref: &NodeRef) -> Html {
    let Problem { is_mistake, line } = problem;
    let severity = if is_mistake { "Error" } else { "Warning" };
    let editor_ref = editor_ref.clone();
    let onclick = move |_: MouseEvent| scroll_to_lines(&editor_ref, line, line);

    html! {
        <button type="button" class={classes!("inline", severity.to_lowercase())} {onclick}>
            { format!("{severity} in line {line}") }
        </button>
    }
}
