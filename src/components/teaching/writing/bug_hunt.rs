//! "Find a bug": the choice of faults, the progress, and the result in numbered sentences.

use yew::prelude::*;

use super::case::CaseDiagram;
use super::task::{task_text, with_code};
use crate::base::english::{capital, counted};
use crate::components::widgets::controls::{button, choice, press, small};
use crate::components::widgets::toolbar::Toolbar;
use crate::experiments::bugs::{Faults, PUZZLE_TASK, PUZZLE_TITLE};
use crate::page::action::{Action, BugAction, DraftsAction, WriteAction};
use crate::page::writing::bug_hunt::{Answer, Case, Ending, HuntView, Progress};

const ABOUT: &str = "Tries the protocol in many small rooms with faults. A run that fails is made as small as possible, and explained.";
const PUZZLE_DONE: &str = "The search finds no bug now. You have finished the last step.";

fn act(action: BugAction) -> Action {
    Action::Write(WriteAction::Bugs(action))
}

/// What the search is for.
pub(super) enum Heading<'a> {
    Plain,
    /// The optional step of the built-in exercise.
    Puzzle,
    /// The last step of a challenge, with its task.
    LastStep(&'a str),
}

/// The search for a bug in the editor's code, in the place of the task. The diagram is on the stage.
pub(super) fn script_hunt(
    dispatch: &Callback<Action>,
    view: &HuntView,
    heading: &Heading<'_>,
) -> Html {
    let task = |task| if view.has_passed() { PUZZLE_DONE } else { task };
    let (step, title, text, back) = match *heading {
        Heading::Plain => ("", "Find a bug", ABOUT, act(BugAction::Close)),
        Heading::Puzzle => (
            "Step 6, optional",
            PUZZLE_TITLE,
            task(PUZZLE_TASK),
            Action::Write(WriteAction::Drafts(DraftsAction::Puzzle(false))),
        ),
        Heading::LastStep(text) => ("Last step", "Find a bug", task(text), act(BugAction::Close)),
    };
    let is_failing = view.case.as_ref().is_some_and(|it| it.mended.is_none());
    // The task names the button above the editor.
    let is_primary = !view.is_untried();
    let can_replay = view.case.is_some() && (is_failing || view.is_stale);
    html! {
        <>
            <div key="hunt" id="hunt" class="task-scroll hunt" tabindex="0" role="group" aria-label="Find a bug">
                // The result needs the space.
                { task_text(step, title, if view.case.is_some() { "" } else { text }) }
                { result(dispatch, view) }
                { faults(dispatch, view) }
            </div>
            <Toolbar key="hunt-buttons" class="writing-buttons" label="What to do next">
                { button(dispatch, "quiet", "Back", back) }
                <span />
                { search_button(dispatch, view, "Search", is_primary && !can_replay) }
                if can_replay && view.progress.is_none() {
                    <button
                        type="button"
                        class="primary"
                        data-place="search"
                        title="The same case, with the code that is now in the editor"
                        onclick={press(dispatch, act(BugAction::Again))}
                    >
                        { "Run the case again" }
                    </button>
                }
            </Toolbar>
        </>
    }
}

/// The search for a bug in one of `protocols`, with the diagram beside its sentences.
pub(crate) fn built_in_hunt(
    dispatch: &Callback<Action>,
    view: &HuntView,
    protocols: Vec<AttrValue>,
    chosen: usize,
) -> Html {
    let on_choice = dispatch.reform(|at| act(BugAction::Protocol(at)));
    html! {
        <div class="built-in-hunt">
            { small("about", ABOUT) }
            <div class="hunt-form">
                { choice("hunted", "field", "Protocol", protocols, chosen, on_choice) }
                { faults(dispatch, view) }
                { search_button(dispatch, view, "Find a bug", true) }
            </div>
            <div class="hunt-result">
                <div>
                    { result(dispatch, view) }
                    if view.case.is_some() { { button(dispatch, "", "Open in the playground", act(BugAction::Open)) } }
                </div>
                if let Some(case) = &view.case {
                    <CaseDiagram
                        {dispatch}
                        {case}
                        now={view.now}
                        current={view.current}
                        selected={None}
                        can_select=false
                    />
                }
            </div>
        </div>
    }
}

fn search_button(
    dispatch: &Callback<Action>,
    view: &HuntView,
    label: &'static str,
    is_primary: bool,
) -> Html {
    let (label, action) = match view.progress {
        Some(_) if view.answer.is_some() => ("Stop", BugAction::Cancel),
        Some(_) => ("Cancel", BugAction::Cancel),
        None => (label, BugAction::Search),
    };
    let class = (is_primary && view.progress.is_none()).then_some("primary");
    html! { <button type="button" {class} data-place="search" onclick={press(dispatch, act(action))}>{ label }</button> }
}

fn faults(dispatch: &Callback<Action>, view: &HuntView) -> Html {
    let kinds = Faults::NAMES.map(|name| {
        let onchange = dispatch.reform(move |_| act(BugAction::Fault(name)));
        html! { <label><input type="checkbox" checked={view.faults.has(name)} {onchange} />{ capital(name) }</label> }
    });
    html! { <fieldset class="fault-kinds"><legend>{ "Faults to survive" }</legend>{ for kinds }</fieldset> }
}

fn result(dispatch: &Callback<Action>, view: &HuntView) -> Html {
    html! {
        <>
            if let Some(Progress { doing, runs }) = &view.progress {
                <div class="hunt-progress">
                    <progress
                        aria-label="Search"
                        value={runs.map(|it| it.done.to_string())}
                        max={runs.map(|it| it.planned.to_string())}
                    />
                    <p>{ doing }</p>
                </div>
            }
            <div
                role="status"
            >
                if let Some(Answer { ending, sentences }) = &view.answer {
                    <div class="verdict">
                        <strong>{ ending.title() }</strong>
                        { for sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
                        if view.is_stale && view.case.is_none() && *ending == Ending::NoBug {
                            { small("note", "The code has changed since.") }
                        }
                    </div>
                }
                if let (Some(case), None) = (&view.case, &view.progress) {
                    { found(dispatch, view, case) }
                }
            </div>
        </>
    }
}

fn found(dispatch: &Callback<Action>, view: &HuntView, case: &Case) -> Html {
    let sentences = case.sentences().enumerate().map(|(at, (sentence, _))| {
        let current = (Some(at) == view.current).then_some("step");
        html! {
            <li>
                <button
                    type="button"
                    class="quiet"
                    aria-current={current}
                    onclick={press(dispatch, act(BugAction::Sentence(at)))}
                >
                    <span class="order">{ at + 1 }</span>
                    { " " }
                    <span>{ with_code(sentence) }</span>
                </button>
            </li>
        }
    });
    html! {
        <div class={classes!("verdict", if case.mended.is_some() { "mended" } else { "bug" })}>
            if case.mended.is_some() {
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
            if view.is_stale { { small("note", "The code has changed since.") } }
        </div>
    }
}
