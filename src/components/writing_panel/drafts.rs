//! The row above the editor: the list of drafts, their buttons, and what is wrong with saving them.

use yew::prelude::*;

use crate::components::controls::{button, choice};
use crate::components::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::writing::drafts::{DraftsView, Request};

/// The drafts, as the context of the panel.
#[derive(Clone, PartialEq)]
pub(crate) struct DraftsContext {
    pub(crate) view: DraftsView,
    pub(crate) request: Callback<Request>,
}

pub(super) fn drafts_row(dispatch: &Callback<Action>, drafts: &DraftsContext) -> Html {
    let view = &drafts.view;
    let ask = |request: Request| drafts.request.reform(move |_: MouseEvent| request);
    let names = view.names.iter().cloned().map(AttrValue::from).collect();
    html! { <div>
        <Toolbar class="drafts" label="Drafts">
            { choice("draft", "field", "Draft", names, view.at, drafts.request.reform(Request::Choose)) }
            <button type="button" class="small" title="Save this draft as a .rhai file" onclick={ask(Request::Download)}>{ "Download" }</button>
            { button(dispatch, "small", "Open…", Action::AskForFile) }
            <button type="button" class="small" title="Delete this draft" disabled={!view.can_delete} onclick={ask(Request::Delete)}>{ "Delete" }</button>
            if view.can_link {
                <button type="button" class="small" title="Copy a link to this exercise, without your code" onclick={ask(Request::CopyLink)}>{ "Copy link" }</button>
            }
        </Toolbar>
        <div class="drafts-news" aria-live="polite">
            if let Some(warning) = &view.warning { <p class="reason unsaved">{ warning }</p> }
            if let Some(notice) = &view.notice {
                <p class="reason">
                    { notice }{ " " }
                    if view.can_undelete { <button type="button" class="small" onclick={ask(Request::Undelete)}>{ "Bring it back" }</button> }
                </p>
            }
        </div>
    </div> }
}
