//! The panel in which the user writes a protocol: the task, the editor, and the results of the checks.

use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{CustomEvent, Element};
use yew::prelude::*;

use crate::analysis::why::Answer;
use crate::components::inspector::node::variables;
use crate::components::inspector::why::answer;
use crate::components::widgets::controls::{button, press, small};
use crate::components::widgets::handlers::typed;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::NodeView;
use crate::page::action::{Action, WriteAction};
use crate::page::writing::drafts::DraftsView;
use crate::page::writing::{RoomResult, WritingView};
use crate::protocol::script::EXAMPLES;
use crate::teaching::exercise::SEEDS;
use drafts::drafts_row;

mod drafts;

/// The names that the editor completes.
const WORDS: &str = r#"[{"label":"send","detail":"(port, message)"},{"label":"new_id","detail":"()"},{"label":"random_peer","detail":"()"},{"label":"random_peers","detail":"(count)"},{"label":"random","detail":"(below)"},{"label":"wake","detail":"(milliseconds, number)"},{"label":"now","detail":"() in milliseconds"},{"label":"print","detail":"(value)"}]"#;

/// Properties of [`WritingPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct WritingPanelProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// What it shows.
    pub view: WritingView,
    /// The selected node.
    pub node: Option<Rc<NodeView>>,
    /// The answer to why a node knows something, or does not, if that was asked.
    pub answer: Option<Rc<Answer>>,
}

/// The panel.
#[component]
pub fn WritingPanel(props: &WritingPanelProps) -> Html {
    let (dispatch, view) = (&props.dispatch, &props.view);
    let act = |action| Action::Write(action);
    let (at, all) = view.at;
    let checks = view.checks.iter().map(|(title, passes)| {
        let (class, word) = match passes {
            Some(true) => ("passes", "works: "),
            Some(false) => ("fails", "not yet: "),
            None => ("to-come", ""),
        };
        html! { <li key={&**title} {class}><span class="unseen">{ word }</span>{ title }</li> }
    });
    let rooms = view.rooms.iter().enumerate().map(|(room, (title, tried))| {
        html! {
            <li key={room} class={room_class(tried)}>
                { title }{ " " }<small>{ result(tried) }</small>{ " " }
                if tried.failed.is_some() { { button(dispatch, "small", "Show this room", act(WriteAction::Show(room))) } }
            </li>
        }
    });
    let examples = EXAMPLES
        .iter()
        .enumerate()
        .map(|(at, (name, _))| button(dispatch, "small", *name, act(WriteAction::Example(at))));
    let is_last = at == all;
    let drafts = use_context::<DraftsView>();
    let code = drafts.as_ref().map_or(&view.loaded, |it| &it.code);
    // Each draft gets a new editor, in which Undo cannot bring in the text of another.
    let opening = drafts.as_ref().map_or(0, |it| it.openings);
    html! {
        <aside class="inspector writing-panel" aria-label="Your protocol">
            <div class="panel">
                <div class="writing-title">
                    <h2>{ format!("{at} of {all}: {}", view.task.0) }</h2>
                    { button(dispatch, "quiet", "Close", act(WriteAction::Close)) }
                </div>
                <p>{ with_code(&view.task.1) }</p>
                if let Some(drafts) = &drafts { { drafts_row(dispatch, drafts) } }
                <Editor key={opening} dispatch={dispatch.clone()} loaded={view.loaded.clone()} code={code.clone()} marks={view.marks.clone()} />
                // Not with `for`: then the editor would be created anew, without what was typed.
                if let Some(what) = &view.traced { { small("note traced", what.clone()) } }
                <ul class="checks">{ for checks }{ for rooms }</ul>
                <div role="status">
                    if let Some(hint) = &view.hint { <p class="reason">{ hint }</p> }
                    if view.is_done && is_last { <p class="reason">{ "It works, in sixty rooms. Now break it: let everyone here run it, and split the room or kill somebody." }</p> }
                </div>
                if !view.printed.is_empty() { <pre class="printed">{ view.printed.join("\n") }</pre> }
                <Toolbar class="writing-buttons" label="What to do next">
                    if at > 1 { { button(dispatch, "quiet", "Back", act(WriteAction::Step(at - 2))) } }
                    if !view.rooms.is_empty() {
                        <button type="button" class={(!view.is_done).then_some("primary")} disabled={view.is_trying || !view.can_try}
                            onclick={press(dispatch, act(WriteAction::Try))}>{ format!("Try it in {} rooms", SEEDS * view.rooms.len() as u64) }</button>
                    }
                    <button type="button" title="All nodes in the room beside run your protocol" onclick={press(dispatch, act(WriteAction::Run))}>{ "Run it here" }</button>
                    if !is_last {
                        <button type="button" class={view.is_done.then_some("primary")} onclick={press(dispatch, act(WriteAction::Step(at)))}>
                            { if view.is_done { "Next step" } else { "Skip this step" } }
                        </button>
                    }
                </Toolbar>
                if let Some(node) = &props.node { { variables(node) } }
                if let Some(asked) = &props.answer { { answer(dispatch, asked) } }
                <p class="note examples">{ "Or change a protocol that works: " }{ for examples }</p>
            </div>
        </aside>
    }
}

fn room_class(tried: &RoomResult) -> &'static str {
    match (&tried.failed, tried.rooms) {
        (Some(_), _) => "fails",
        (None, SEEDS) => "passes",
        (None, _) => "to-come",
    }
}

fn result(tried: &RoomResult) -> String {
    match (&tried.failed, tried.rooms) {
        (_, 0) => String::new(),
        (Some((1, _)), _) => "failed in the first room".to_owned(),
        (Some((seed, _)), _) => format!("worked in {} rooms, failed in the next", seed - 1),
        (None, rooms) => format!("worked in {rooms} of {SEEDS} rooms"),
    }
}

/// Writes the words between backquotes as code.
fn with_code(text: &str) -> Html {
    let parts = text.split('`').enumerate();
    let parts = parts.map(|(at, part)| match at % 2 {
        0 => html! { { part } },
        _ => html! { <code>{ part }</code> },
    });
    html! { <>{ for parts }</> }
}

#[derive(PartialEq, Properties)]
struct EditorProps {
    dispatch: Callback<Action>,
    /// The text that was last put into the editor. What is typed there is only reported.
    loaded: String,
    /// The text with what was typed since.
    code: String,
    marks: String,
}

/// The code editor; a plain text area until its script has loaded, or if it cannot.
#[component]
fn Editor(props: &EditorProps) -> Html {
    let element = use_node_ref();
    // An editor that comes back after a lesson begins with what was typed.
    let text = use_memo(props.loaded.clone(), |_| props.code.clone());
    let on_edit = props
        .dispatch
        .reform(|text| Action::Write(WriteAction::Edit(text)));
    use_effect_with((element.clone(), on_edit.clone()), |(element, on_edit)| {
        let on_edit = on_edit.clone();
        let listener = element.cast::<Element>().map(|element| {
            EventListener::new(&element, "edit", move |event| {
                let text = event
                    .dyn_ref::<CustomEvent>()
                    .and_then(|event| event.detail().as_string());
                on_edit.emit(text.unwrap_or_default());
            })
        });
        move || drop(listener)
    });
    let oninput = on_edit.reform(|event: InputEvent| typed(&event));
    html! {
        <code-editor ref={element} text={(*text).clone()} marks={props.marks.clone()} label="Your protocol" words={WORDS}>
            <textarea aria-label="Your protocol" rows="14" spellcheck="false" value={props.code.clone()} {oninput} />
        </code-editor>
    }
}
