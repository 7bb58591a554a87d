//! The code editor: the element `<code-editor>` of `editor/index.js`.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{CustomEvent, Element};
use yew::prelude::*;

use crate::components::widgets::handlers::target_value;
use crate::page::action::Action;
use crate::page::write::action::WriteAction;
use crate::page::write::messages::all_changes;
use crate::page::write::report::ScrollRequest;

#[derive(PartialEq, Properties)]
pub(super) struct EditorProps {
    pub(super) dispatch: Callback<Action>,
    /// Gets the editor's element, so that the parent can scroll it.
    pub(super) editor_ref: NodeRef,
    /// The code that the app last put into the editor. The editor only reports what is typed after that.
    pub(super) loaded_code: String,
    /// The number of times that the app has put code into the editor.
    pub(super) load_count: u32,
    /// The code, with what was typed.
    pub(super) code: String,
    /// The marks on the code's lines, in the format of the element's attribute `marks`.
    pub(super) marks: String,
    /// The marks of a bug's explanation, in the same format.
    pub(super) notes: Option<String>,
    /// The line that its current sentence names, which is kept in sight.
    pub(super) named_line: Option<usize>,
    pub(super) scroll_request: ScrollRequest,
}

/// Sets an attribute of the editor, which acts on it even if the value is the same.
fn set_attribute(editor: &NodeRef, name: &str, value: &str) {
    if let Some(editor) = editor.cast::<Element>() {
        // The name is valid.
        let _ = editor.set_attribute(name, value);
    }
}

/// Returns the editor's text, which its events carry.
fn text_of(event: &Event) -> String {
    let text = event
        .dyn_ref::<CustomEvent>()
        .and_then(|event| event.detail().as_string());
    text.unwrap_or_default()
}

/// Scrolls the editor until the lines from `first` to `last` are visible.
pub(super) fn scroll_to_lines(editor: &NodeRef, first: usize, last: usize) {
    set_attribute(editor, "show", &format!("{first} {last}"));
}

/// The code editor; a plain text area until its script has loaded, or if it cannot.
#[component]
pub(super) fn Editor(props: &EditorProps) -> Html {
    let editor_ref = &props.editor_ref;
    let editor = editor_ref.clone();
    let code = props.code.clone();
    // A load only triggers this. It writes the current code, so that a new editor also gets what was typed since.
    use_effect_with((props.loaded_code.clone(), props.load_count), move |_| {
        set_attribute(&editor, "text", &code);
    });
    let editor = editor_ref.clone();
    use_effect_with(props.scroll_request, move |request| {
        // Number 0 means that there has been no request yet.
        if request.number > 0 {
            scroll_to_lines(&editor, request.first, request.last);
        }
    });
    let editor = editor_ref.clone();
    use_effect_with(
        (props.named_line, props.scroll_request),
        move |(line, _)| {
            if let Some(line) = *line {
                scroll_to_lines(&editor, line, line);
            }
        },
    );
    let edit_action = |text| Action::Write(WriteAction::Edit(text));
    let editor = editor_ref.clone();
    let on_edit = props.dispatch.reform(edit_action);
    use_effect_with((), move |()| {
        let listeners = editor.cast::<Element>().map(|element| {
            [
                EventListener::new(&element, "edit", move |event| on_edit.emit(text_of(event))),
                EventListener::new(&element, "applyall", move |event| {
                    set_attribute(&editor, "changes", &all_changes(&text_of(event)));
                }),
            ]
        });
        move || drop(listeners)
    });
    let oninput =
        (props.dispatch).reform(move |event: InputEvent| edit_action(target_value(&event)));
    html! {
        <code-editor ref={editor_ref} marks={props.marks.clone()} notes={props.notes.clone()} label="Your protocol">
            <p class="no-editor">
                { "The code editor could not be loaded, so this is a plain text field. Reload the page to try again." }
            </p>
            <textarea aria-label="Your protocol" rows="14" spellcheck="false" value={props.code.clone()} {oninput} />
        </code-editor>
    }
}
