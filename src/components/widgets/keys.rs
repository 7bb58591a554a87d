//! Keys, by which Yew recognises an element in the next rendering.
//!
//! Two equal keys in a list crash the development build. So a key is made from an [`Identity`], which a text is not, and the architecture
//! test allows no other `key` in markup.

use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::Key;

use crate::message::NodeId;
use crate::runs::history::RunId;

/// An id or a position: a value that a list cannot have twice.
pub(crate) trait Identity {
    fn number(self) -> u64;
}

impl Identity for u64 {
    fn number(self) -> u64 {
        self
    }
}

impl Identity for u32 {
    fn number(self) -> u64 {
        self.into()
    }
}

impl Identity for usize {
    fn number(self) -> u64 {
        self as u64
    }
}

impl Identity for NodeId {
    fn number(self) -> u64 {
        self.0.into()
    }
}

impl Identity for RunId {
    fn number(self) -> u64 {
        self.0.into()
    }
}

impl Identity for Option<NodeId> {
    fn number(self) -> u64 {
        self.map_or(u64::MAX, Identity::number)
    }
}

/// Returns the key of an item in a list.
pub(crate) fn key_of(identity: impl Identity) -> Key {
    identity.number().into()
}

/// Returns an element that Yew creates anew when `subject` changes, so that it does not inherit the focus or the state of another.
///
/// It is alone in a list of its own, so its neighbours may have the same subject.
pub(crate) fn renewed_with(subject: &str, element: Html) -> Html {
    let element = match element {
        Html::VTag(mut tag) => {
            Rc::make_mut(&mut tag).key = Some(subject.into());
            Html::VTag(tag)
        }
        component => html! { <key={subject}>{ component }</> },
    };
    html! { <>{ element }</> }
}
