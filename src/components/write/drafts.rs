//! The choice of the assignment, the list of drafts with its menu, and warnings about saving them.

use yew::prelude::*;

use crate::components::widgets::controls::{button, labelled_select, paragraph, send_on_click};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::storage_expiry::storage_expiry;
use crate::page::action::Action;
use crate::page::toolbar::action::RunAction;
use crate::page::write::action::{DraftsAction, WriteAction};
use crate::page::write::assignment::Assignment;
use crate::page::write::drafts::DraftsView;
use crate::protocol::script::EXAMPLES;

fn drafts_action(action: DraftsAction) -> Action {
    Action::Write(WriteAction::Drafts(action))
}

/// The choice between the exercise, the challenges and free writing. A teacher's exercise is in it while it is open.
pub(super) fn assignment_select(dispatch: &Callback<Action>, current: &Assignment) -> Html {
    let assignments = Assignment::menu();
    let selected_index = assignments.iter().position(|entry| entry == current);
    let labels = assignments
        .iter()
        .chain(selected_index.is_none().then_some(current))
        .map(|entry| entry.label().into())
        .collect();
    let on_choice = dispatch.reform(|index| drafts_action(DraftsAction::Assignment(index)));
    labelled_select(
        "assignment",
        "field assignments",
        "What to write",
        labels,
        selected_index.unwrap_or(assignments.len()),
        on_choice,
    )
}

/// The list of drafts, and the menu of files and examples.
pub(super) fn drafts_controls(dispatch: &Callback<Action>, view: &DraftsView) -> Html {
    let click_handler_for = |action| send_on_click(dispatch, drafts_action(action));
    let on_choice = dispatch.reform(|index| drafts_action(DraftsAction::Choose(index)));
    let names = view.names.iter().cloned().map(AttrValue::from).collect();
    let examples = EXAMPLES.iter().enumerate().map(|(index, (name, _))| {
        button(
            dispatch,
            "",
            *name,
            Action::Write(WriteAction::Example(index)),
        )
    });
    html! {
        <>
            { labelled_select("draft", "field drafts", "Draft", names, view.at, on_choice) }
            <Popover
                class="quiet wordless drafts-menu"
                label="Files and examples"
                title="Files and examples"
                face={icon(lucide::ELLIPSIS)}
            >
                <button
                    type="button"
                    title="Save this draft as a .rhai file"
                    onclick={click_handler_for(DraftsAction::Download)}
                >
                    { "Download" }
                </button>
                { button(dispatch, "", "Open…", Action::Runs(RunAction::AskForFile)) }
                if matches!(view.assignment, Assignment::Challenge(_) | Assignment::File { .. }) {
                    <button
                        type="button"
                        title="Copy a link to this exercise, without your code"
                        onclick={click_handler_for(DraftsAction::CopyLink)}
                    >
                        { "Copy link" }
                    </button>
                }
                <button
                    type="button"
                    class="danger"
                    title="Delete this draft"
                    disabled={!view.is_stored}
                    onclick={click_handler_for(DraftsAction::Delete)}
                >
                    { "Delete" }
                </button>
                // They would solve an exercise.
                if view.assignment == Assignment::Free {
                    { paragraph("group", "Change a protocol that works") }
                    { for examples }
                }
            </Popover>
        </>
    }
}

/// The notices on what has just happened to the drafts, and how they could be lost.
pub(super) fn drafts_notices(dispatch: &Callback<Action>, view: &DraftsView) -> Html {
    let download_button = || {
        button(
            dispatch,
            "inline",
            "Download this one",
            drafts_action(DraftsAction::Download),
        )
    };
    let expiry = storage_expiry("drafts").filter(|_| view.is_stored);

    html! {
        <div class="drafts-news" aria-live="polite">
            if let Some(warning) = &view.warning {
                <p class="unsaved">{ warning }</p>
            } else if let Some(expiry) = expiry {
                <p>{ expiry }{ download_button() }</p>
            }
            if let Some(notice) = &view.notice {
                <p>
                    { notice }
                    { " " }
                    if view.can_undelete {
                        { button(dispatch, "inline", "Bring it back", drafts_action(DraftsAction::Undelete)) }
                    }
                </p>
            }
        </div>
    }
}
