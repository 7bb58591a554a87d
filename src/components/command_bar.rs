//! The command bar: the input line, and a message about it.

use wasm_bindgen::JsCast as _;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

use crate::base::english::capital;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{send_if_some, send_on_submit, target_value};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::feedback::echo::Echo;
use crate::page::time::action::TimeAction;

/// Properties of [`CommandBar`].
#[derive(PartialEq, Properties)]
pub(crate) struct CommandBarProps {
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
    /// The latest command, whether it was clicked or typed.
    pub last_line: Option<String>,
    /// The line that Enter gives while nothing is typed.
    pub offered_line: Option<String>,
}

/// The command bar.
#[component]
pub(crate) fn CommandBar(props: &CommandBarProps) -> Html {
    let dispatch = &props.dispatch;
    let offered_line = props.offered_line.clone();
    let onsubmit = send_on_submit(dispatch, || Action::Bar(BarAction::Submit));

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
            { command_line(props, offered_line.as_deref()) }
            { echo_line(props) }
        </form>
    }
}

/// The prompt, the input and the button Run.
fn command_line(props: &CommandBarProps, offered_line: Option<&str>) -> Html {
    let dispatch = &props.dispatch;
    let placeholder = match offered_line {
        Some(line) => format!("{line}   (press Enter)"),
        None => props
            .last_line
            .clone()
            .unwrap_or("Type a command".to_owned()),
    };
    let can_run = !props.text.is_empty() || offered_line.is_some();
    let oninput =
        dispatch.reform(|event: InputEvent| Action::Bar(BarAction::Type(target_value(&event))));

    html! {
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
                onkeydown={act_on_key(props)}
                onpaste={run_pasted_lines(dispatch)}
                autocomplete="off"
                autocapitalize="none"
                spellcheck="false"
                {placeholder}
                aria-describedby="echo"
            />
            <button class="run small" type="submit" hidden={!can_run}>{ "Run" }</button>
        </div>
    }
}

/// Returns a handler for the keys of the input: the arrow keys recall, Tab completes, and Escape leaves.
fn act_on_key(props: &CommandBarProps) -> Callback<KeyboardEvent> {
    let has_completions = !props.completions.is_empty();
    // While a line is being edited, the browser's own undo restores its text.
    let has_given_line =
        props.text.is_empty() && matches!(props.echo, Echo::Done(_) | Echo::Routine(_));
    let is_open = props.is_open;
    send_if_some(&props.dispatch, move |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            "ArrowUp" => BarAction::Recall(true),
            "ArrowDown" => BarAction::Recall(false),
            // Without a completion, Tab moves to the next control, so that the focus is not trapped.
            "Tab" if has_completions && !event.shift_key() => BarAction::Complete,
            "z" | "Z" if has_given_line && (event.ctrl_key() || event.meta_key()) => {
                event.prevent_default();
                return Some(Action::Time(if event.shift_key() {
                    TimeAction::Redo
                } else {
                    TimeAction::Undo
                }));
            }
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
    })
}

/// Returns a handler that treats a paste of several lines as a list of commands, because an input has a single line.
fn run_pasted_lines(dispatch: &Callback<Action>) -> Callback<Event> {
    send_if_some(dispatch, |event: Event| {
        let clipboard = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?;
        let text = clipboard.get_data("text/plain").ok()?;
        text.trim().contains('\n').then(|| {
            event.prevent_default();
            Action::Bar(BarAction::Enter(text))
        })
    })
}

/// The completions, and the message about the input line. Each new message is a new element, which the style sheet shows for a while.
fn echo_line(props: &CommandBarProps) -> Html {
    let is_quiet = matches!(props.echo, Echo::Idle | Echo::Routine(_));
    let stays = !props.text.is_empty() || props.offered_line.is_some();
    let class = classes!(
        "echo-line",
        is_quiet.then_some("routine"),
        stays.then_some("stays"),
        props.echo.refused().map(|_| "refusal")
    );
    renewed_with(
        &props.echo.text(),
        html! {
            <div {class} role="tooltip">
                <pre id="echo" class={classes!("echo", echo_class(&props.echo))}>{ echo_content(&props.echo) }</pre>
                if !props.completions.is_empty() {
                    <span class="completions" aria-hidden="true">{ props.completions.join("  ") }</span>
                }
            </div>
        },
    )
}

/// Returns the CSS class of an echo.
fn echo_class(echo: &Echo) -> &'static str {
    match echo {
        Echo::Idle => "idle",
        Echo::Meaning(_) => "meaning",
        Echo::Unfinished(_) => "unfinished",
        Echo::Trouble { .. } => "trouble",
        Echo::Done(_) | Echo::Routine(_) => "done",
        Echo::Refused(_) => "refused",
    }
}

/// The words of an echo.
fn echo_content(echo: &Echo) -> Html {
    match echo {
        Echo::Idle => html! { { "Try loss 20%, or help. Tab completes, the arrow keys recall." } },
        Echo::Meaning(text) => html! { { format!("{}.", capital(text)) } },
        Echo::Unfinished(text) | Echo::Refused(text) => html! { { text.clone() } },
        Echo::Trouble { marked, sentence } => html! {
            <>if !marked.is_empty() { <mark translate="no">{ marked.clone() }</mark>{ " " } }{ sentence.clone() }</>
        },
        // It begins with the command.
        Echo::Done(text) | Echo::Routine(text) => {
            html! { <span translate="no">{ text.clone() }</span> }
        }
    }
}
