//! Help: the first steps and the keys, and what the command `help` shows.

use yew::prelude::*;

use super::controls::{button, table_head};
use super::dialogs::Window;
use crate::command::placeholders::PLACEHOLDERS;
use crate::command::{GRAMMAR, settings};
use crate::page::action::{Action, Dialog};
use crate::page::keys::KEYS;
use crate::protocol;

const FIRST_STEPS: [&str; 4] = [
    "Watch the cards: each node tells its peers its favourite book, and they pass it on.",
    "Click a node's own favourite to change it, or any other book to follow it.",
    "Break something: freeze or kill a node, split the room, or lose messages in the Network menu.",
    "Drag the strip at the bottom to go back in time. Every button shows its command, which you can type too.",
];

/// The first steps and the keys, or the help for one command.
pub fn help_dialog(dispatch: &Callback<Action>, verb: Option<&'static str>) -> Html {
    if verb.is_some() {
        return commands_dialog(dispatch, verb);
    }
    let keys = KEYS.map(|(key, meaning)| help_row(html! { <kbd>{ key }</kbd> }, meaning));
    html! {
        <Window {dispatch} title="Help">
            <h3>{ "First steps" }</h3>
            <ol class="first-steps">{ for FIRST_STEPS.map(|step| html! { <li>{ step }</li> }) }</ol>
            <p class="help-links">
                { manual_link("manual-tour.html", "Take the tour") }
                { manual_link("manual.html", "Manual") }
                { manual_link("manual-glossary.html", "Glossary") }
                { all_commands_button(dispatch, "inline") }
            </p>
            { help_table("help keys", "Keys", "Key", keys.into_iter()) }
        </Window>
    }
}

/// All commands, or those that begin with `verb`, and the placeholders that they use.
pub(crate) fn commands_dialog(dispatch: &Callback<Action>, verb: Option<&'static str>) -> Html {
    let is_listed = |candidate: &str| verb.is_none_or(|verb| verb == candidate);
    let forms = || GRAMMAR.iter().filter(|form| is_listed(form.verb));
    let commands = forms().flat_map(|form| {
        let example = verb.map(|_| code_row(form.example, "an example"));
        std::iter::once(code_row(form.usage, form.meaning)).chain(example)
    });
    let settings = settings().filter(|_| is_listed("set"));
    let settings =
        settings.map(|(name, values, meaning)| code_row(format!("set {name} {values}"), meaning));
    let protocols = protocol::forms().filter(|_| verb == Some("protocol"));
    let protocols = protocols.map(|(usage, meaning)| code_row(usage, meaning));
    let placeholders = PLACEHOLDERS
        .into_iter()
        .filter(|(word, _)| forms().any(|form| form.usage.contains(word)));
    let placeholders = placeholders.map(|(word, meaning)| code_row(word, meaning));
    let rows = commands
        .chain(settings)
        .chain(protocols)
        .chain(placeholders);
    html! {
        <Window {dispatch} title="Help">
            { help_table("help", "Commands", "Command", rows) }
            <p class="note">{ "The word watercooler at the start of a command is optional." }</p>
            if verb.is_some() { { all_commands_button(dispatch, "") } }
        </Window>
    }
}

/// A link to a page of the manual; nothing in a build without one (`scripts/finish.sh`).
pub(crate) fn manual_link(page: &'static str, label: &'static str) -> Html {
    let document = web_sys::window().and_then(|window| window.document());
    let help_link = document.and_then(|document| document.query_selector("link[rel=help]").ok()?);
    html! { if help_link.is_some() { <a href={page} target="_blank" rel="noopener">{ label }</a> } }
}

/// The button that opens the list of all commands.
fn all_commands_button(dispatch: &Callback<Action>, class: &'static str) -> Html {
    button(
        dispatch,
        class,
        "All commands",
        Action::Dialog(Some(Dialog::Commands)),
    )
}

/// A table of things and their meanings; `first_header` names the things.
fn help_table(
    class: &'static str,
    title: &'static str,
    first_header: &'static str,
    rows: impl Iterator<Item = Html>,
) -> Html {
    html! {
        <table {class}>
            <caption><h3>{ title }</h3></caption>
            { table_head("unseen", &[first_header, "Meaning"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn code_row(code: impl Into<AttrValue>, meaning: impl Into<AttrValue>) -> Html {
    let code = code.into();
    help_row(html! { <code>{ code }</code> }, meaning)
}

fn help_row(term: Html, meaning: impl Into<AttrValue>) -> Html {
    let meaning = meaning.into();
    html! { <tr><th scope="row">{ term }</th><td>{ meaning }</td></tr> }
}
