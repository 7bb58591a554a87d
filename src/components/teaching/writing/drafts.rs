//! The row above the editor: the list of drafts, their buttons, and what is wrong with saving them.

use yew::prelude::*;

use crate::components::widgets::controls::{button, choice, press};
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, DraftsAction, WriteAction};
use crate::page::writing::drafts::DraftsView;

pub(super) fn drafts_row(dispatch: &Callback<Action>, view: &DraftsView) -> Html {
    let action = |action| Action::Write(WriteAction::Drafts(action));
    let ask = |request| press(dispatch, action(request));
    let on_choice = dispatch.reform(move |at| action(DraftsAction::Choose(at)));
    let names = view.names.iter().cloned().map(AttrValue::from).collect();
    html! { <div>
        <Toolbar class="drafts" label="Drafts">
            { choice("draft", "field", "Draft", names, view.at, on_choice) }
            <button type="button" class="small" title="Save this draft as a .rhai file" onclick={ask(DraftsAction::Download)}>{ "Download" }</button>
            { button(dispatch, "small", "Open…", Action::AskForFile) }
            <button type="button" class="small" title="Delete this draft" disabled={!view.can_delete} onclick={ask(DraftsAction::Delete)}>{ "Delete" }</button>
            if view.can_link {
                <button type="button" class="small" title="Copy a link to this exercise, without your code" onclick={ask(DraftsAction::CopyLink)}>{ "Copy link" }</button>
            }
        </Toolbar>
        <div class="drafts-news" aria-live="polite">
            if let Some(warning) = &view.warning { <p class="reason unsaved">{ warning }</p> }
            if let Some(notice) = &view.notice {
                <p class="reason">
                    { notice }{ " " }
                    if view.can_undelete { <button type="button" class="small" onclick={ask(DraftsAction::Undelete)}>{ "Bring it back" }</button> }
                </p>
            }
        </div>
    </div> }
}
