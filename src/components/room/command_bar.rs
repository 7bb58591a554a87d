//! The command bar: the input line, a message about it, and undo and redo.

use wasm_bindgen::JsCast as _;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

use crate::base::english::capital;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{send_if_some, send_on_submit, target_value};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, BarAction, TimeAction};
use crate::page::model::echo;

/// The feedback beside the input line: a preview, an error or a result. Its names are public API.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Echo {
    /// Nothing.
    #[default]
    Idle,
    /// The effect that the line would have.
    Meaning(AttrValue),
    /// How an unfinished line may continue.
    Unfinished(AttrValue),
    /// The error in the line.
    Trouble {
        /// The words with the error; empty if it concerns the whole line.
        marked: AttrValue,
        /// A sentence: what is wrong, and what to write instead.
        sentence: AttrValue,
    },
    /// The effect of the last line.
    Done(AttrValue),
    /// The reason why the last line had no effect.
    Refused(AttrValue),
}

impl Echo {
    /// Returns its text.
    #[must_use]
    pub fn text(&self) -> AttrValue {
        match self {
            Self::Idle => AttrValue::default(),
            Self::Meaning(text)
            | Self::Unfinished(text)
            | Self::Done(text)
            | Self::Refused(text) => text.clone(),
            Self::Trouble { sentence, .. } => sentence.clone(),
        }
    }

    /// Returns the reason of a refusal.
    #[must_use]
    pub fn refused(&self) -> Option<&str> {
        match self {
            Self::Refused(reason) => Some(reason),
            _ => None,
        }
    }
}

impl From<&echo::Echo> for Echo {
    fn from(echo: &echo::Echo) -> Self {
        let text = AttrValue::from(echo.text());
        match echo {
            echo::Echo::Idle => Self::Idle,
            echo::Echo::Meaning(_) => Self::Meaning(text),
            echo::Echo::Unfinished(_) => Self::Unfinished(text),
            echo::Echo::Trouble { marked, .. } => Self::Trouble {
                marked: marked.clone().into(),
                sentence: text,
            },
            echo::Echo::Done(_) => Self::Done(text),
            echo::Echo::Refused(_) => Self::Refused(text),
        }
    }
}

/// The line that Enter gives while nothing is typed. It is a context, because the bar's properties are public API.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct OfferedLine(pub Option<String>);

/// Properties of [`CommandBar`].
#[derive(PartialEq, Properties)]
pub struct CommandBarProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The input line.
    pub text: String,
    /// The message about it.
    pub echo: Echo,
    /// The possible completions.
    pub completions: Vec<AttrValue>,
    /// On a small screen, it is open. On a large one it always is.
    pub is_open: bool,
    /// There is a command to undo.
    pub can_undo: bool,
    /// The label of the previous run, which Undo opens if there is no command to undo.
    pub previous_run_label: Option<String>,
    /// There is a command to redo.
    pub can_redo: bool,
}

/// The command bar.
#[component]
pub fn CommandBar(props: &CommandBarProps) -> Html {
    let dispatch = &props.dispatch;
    let OfferedLine(offered_line) = use_context().unwrap_or_default();
    let placeholder = match &offered_line {
        Some(line) => format!("{line}   (press Enter)"),
        None => "Type a command, such as loss 20%".to_owned(),
    };
    let can_run = !props.text.is_empty() || offered_line.is_some();
    // While there is nothing to undo or redo, the buttons are invisible but keep their space, so that the others do not move.
    let is_undo_enabled = props.can_undo || props.previous_run_label.is_some();
    let hidden_class = (!is_undo_enabled && !props.can_redo).then_some("away");
    let redo_title = AttrValue::from("Redo the last undone command (Ctrl+Shift+Z)");
    let undo_redo_button = |label: &'static str,
                            extra_class: Option<&'static str>,
                            title: AttrValue,
                            icon_path,
                            is_enabled: bool,
                            action| {
        let class = classes!("quiet", hidden_class, extra_class);
        html! {
            <button type="button" {class} disabled={!is_enabled} {title} onclick={send_on_click(dispatch, action)}>
                { icon(icon_path) }
                <span>{ label }</span>
            </button>
        }
    };
    let oninput =
        dispatch.reform(|event: InputEvent| Action::Bar(BarAction::Type(target_value(&event))));
    // An input has a single line, so a paste of several lines is handled as a list of commands.
    let onpaste = send_if_some(dispatch, |event: Event| {
        let clipboard = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?;
        let text = clipboard.get_data("text/plain").ok()?;
        text.trim().contains('\n').then(|| {
            event.prevent_default();
            Action::Bar(BarAction::Paste(text))
        })
    });
    let onsubmit = send_on_submit(dispatch, || Action::Bar(BarAction::Submit));
    let has_completions = !props.completions.is_empty();
    let is_open = props.is_open;
    let onkeydown = send_if_some(dispatch, move |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            "ArrowUp" => BarAction::Recall(true),
            "ArrowDown" => BarAction::Recall(false),
            // Without a completion, Tab moves to the next control, so that the focus is not trapped.
            "Tab" if has_completions && !event.shift_key() => BarAction::Complete,
            "Escape" => {
                let input: HtmlInputElement = event.target_unchecked_into();
                // This cannot fail for an input.
                let _ = input.blur();
                return is_open.then_some(Action::Bar(BarAction::OpenOrClose));
            }
            _ => return None,
        };
        event.prevent_default();
        Some(Action::Bar(action))
    });
    let (echo_class, echo_content) = match &props.echo {
        Echo::Idle => (
            "idle",
            html! { { "Tab completes, the arrow keys recall." } },
        ),
        Echo::Meaning(text) => ("meaning", html! { { format!("{}.", capital(text)) } }),
        Echo::Unfinished(text) => ("unfinished", html! { { text.clone() } }),
        Echo::Trouble { marked, sentence } => (
            "trouble",
            html! {
                <>if !marked.is_empty() { <mark translate="no">{ marked.clone() }</mark>{ " " } }{ sentence.clone() }</>
            },
        ),
        // It begins with the command.
        Echo::Done(text) => (
            "done",
            html! { <span translate="no">{ text.clone() }</span> },
        ),
        Echo::Refused(text) => ("refused", html! { { text.clone() } }),
    };
    let undo_title = match &props.previous_run_label {
        Some(previous_run) if !props.can_undo => {
            format!("Go back to the previous run: {previous_run} (Ctrl+Z)")
        }
        _ => "Undo the last command (Ctrl+Z)".to_owned(),
    };
    html! {
        <form
            id="command"
            class={classes!("command", props.is_open.then_some("open"))}
            aria-label="Command"
            {onsubmit}
        >
            <button
                type="button"
                class="to-command quiet wordless"
                aria-label="Command"
                title="Type a command"
                aria-expanded={props.is_open.to_string()}
                onclick={send_on_click(dispatch, Action::Bar(BarAction::OpenOrClose))}
            >
                { icon(lucide::TERMINAL) }
            </button>
            <div class="command-line">
                <label class="prompt" for="command-input" title="Command">
                    { ">" }
                    <span class="unseen">{ " Command" }</span>
                </label>
                <input
                    id="command-input"
                    class={classes!("command-input", offered_line.is_some().then_some("offers"))}
                    value={props.text.clone()}
                    {oninput}
                    {onkeydown}
                    {onpaste}
                    autocomplete="off"
                    autocapitalize="none"
                    spellcheck="false"
                    {placeholder}
                    aria-describedby="echo"
                />
                <button class={classes!("run", "small", (!can_run).then_some("away"))} type="submit">{ "Run" }</button>
            </div>
            <div class="echo-line">
                if !props.completions.is_empty() {
                    <span class="completions" aria-hidden="true">{ props.completions.join("  ") }</span>
                }
                <pre
                    id="echo"
                    class={classes!("echo", echo_class)}
                >
                    { echo_content }
                </pre>
            </div>
            <Toolbar class="undo" label="Undo and redo">
                { undo_redo_button("Undo", None, undo_title.into(), lucide::UNDO, is_undo_enabled, Action::Time(TimeAction::Undo)) }
                { undo_redo_button("Redo", Some("wordless"), redo_title, lucide::REDO, props.can_redo, Action::Time(TimeAction::Redo)) }
            </Toolbar>
        </form>
    }
}
