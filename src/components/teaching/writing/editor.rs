//! The code editor: the element `<code-editor>` of `editor/index.js`.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{CustomEvent, Element};
use yew::prelude::*;

use crate::components::widgets::handlers::typed;
use crate::page::action::{Action, WriteAction};
use crate::page::writing::report::ScrollRequest;

#[derive(PartialEq, Properties)]
pub(super) struct EditorProps {
    pub(super) dispatch: Callback<Action>,
    pub(super) element: NodeRef,
    /// The code that was last put into the editor, and how often that has happened. What is typed there is only reported.
    pub(super) loaded: String,
    pub(super) loads: u32,
    /// The code, with what was typed.
    pub(super) code: String,
    pub(super) marks: String,
    pub(super) scroll: ScrollRequest,
}

/// Sets an attribute of the editor, which acts on it even if the value is the same.
fn set_attribute(editor: &NodeRef, name: &str, value: &str) {
    if let Some(editor) = editor.cast::<Element>() {
        // The name is valid.
        let _ = editor.set_attribute(name, value);
    }
}

/// Scrolls the editor to some lines.
pub(super) fn reveal(editor: &NodeRef, first: usize, last: usize) {
    set_attribute(editor, "show", &format!("{first} {last}"));
}

/// The code editor; a plain text area until its script has loaded, or if it cannot.
#[component]
pub(super) fn Editor(props: &EditorProps) -> Html {
    let element = &props.element;
    let (editor, code) = (element.clone(), props.code.clone());
    use_effect_with((props.loaded.clone(), props.loads), move |_| {
        set_attribute(&editor, "text", &code);
    });
    let editor = element.clone();
    use_effect_with(props.scroll, move |request| {
        if request.number > 0 {
            reveal(&editor, request.first, request.last);
        }
    });
    let edit = |text| Action::Write(WriteAction::Edit(text));
    let (editor, on_edit) = (element.clone(), props.dispatch.reform(edit));
    use_effect_with((), move |()| {
        let listener = editor.cast::<Element>().map(|editor| {
            EventListener::new(&editor, "edit", move |event| {
                let text = event
                    .dyn_ref::<CustomEvent>()
                    .and_then(|event| event.detail().as_string());
                on_edit.emit(text.unwrap_or_default());
            })
        });
        move || drop(listener)
    });
    let oninput = (props.dispatch).reform(move |event: InputEvent| edit(typed(&event)));
    html! {
        <code-editor ref={element} marks={props.marks.clone()} label="Your protocol">
            <textarea aria-label="Your protocol" rows="14" spellcheck="false" value={props.code.clone()} {oninput} />
        </code-editor>
    }
}
