//! The way from a built-in protocol to its script.

use yew::prelude::*;

use crate::components::widgets::controls::button;
use crate::page::action::Action;
use crate::page::write::action::{DraftsAction, WriteAction};
use crate::page::write::protocol_script::ProtocolScript;
use crate::protocol::guide::Entry;

/// The button that opens a protocol's script in Write; nothing if it has none.
pub(crate) fn read_the_code(
    dispatch: &Callback<Action>,
    entry: &Entry,
    label: &'static str,
) -> Html {
    let action =
        |it: ProtocolScript| Action::Write(WriteAction::Drafts(DraftsAction::OfProtocol(it.index)));
    html! {
        if let Some(action) = ProtocolScript::of(entry).map(action) {
            <p class="read-the-code">{ button(dispatch, "inline", label, action) }</p>
        }
    }
}
