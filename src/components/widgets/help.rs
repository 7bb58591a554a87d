//! Help: its menu, the keys, and what the command `help` shows.

use yew::prelude::*;

use super::controls::{button, table_head};
use super::dialogs::ModalDialog;
use super::size::is_in_frame;
use crate::command::placeholders::PLACEHOLDERS;
use crate::command::{GRAMMAR, settings};
use crate::page::action::{Action, Dialog};
use crate::page::first_minute::action::PathAction;
use crate::page::keyboard::keys::KEYS;
use crate::protocol;

/// The rows of the menu *Help*.
pub(crate) fn help_rows(dispatch: &Callback<Action>) -> Html {
    let dialog_row = |label, dialog| button(dispatch, "", label, Action::Dialog(Some(dialog)));
    html! {
        <>
            if !is_in_frame() { { button(dispatch, "", "Bring back the four steps", Action::Path(PathAction::Open)) } }
            { manual_link("manual-gossip.html", "How gossip works") }
            { manual_link("manual-tour.html", "Take the tour") }
            { manual_link("manual.html", "Manual") }
            { manual_link("manual-glossary.html", "Glossary") }
            <hr />
            { dialog_row("Keys", Dialog::Help(None)) }
            { all_commands_button(dispatch, "") }
            { dialog_row("Display: colours and size of text", Dialog::Display) }
        </>
    }
}

/// The keys, or the help for one command.
pub(crate) fn help_dialog(dispatch: &Callback<Action>, command_name: Option<&'static str>) -> Html {
    if command_name.is_some() {
        return commands_dialog(dispatch, command_name);
    }
    let keys =
        KEYS.map(|(key, meaning)| help_row(html! { <kbd translate="no">{ key }</kbd> }, meaning));
    html! {
        <ModalDialog {dispatch} title="Help">
            { help_table("help keys", "Keys", "Key", keys.into_iter()) }
            { all_commands_button(dispatch, "") }
        </ModalDialog>
    }
}

/// All commands or those with one name, with the placeholders that they use. The settings are listed with `set`, and the protocols only
/// under `protocol`.
pub(crate) fn commands_dialog(
    dispatch: &Callback<Action>,
    command_name: Option<&'static str>,
) -> Html {
    let matches_command =
        |candidate: &str| command_name.is_none_or(|command_name| command_name == candidate);
    let command_syntaxes = || GRAMMAR.iter().filter(|syntax| matches_command(syntax.verb));
    let commands = command_syntaxes().flat_map(|syntax| {
        let example = command_name.map(|_| code_row(syntax.example, "an example"));
        std::iter::once(code_row(syntax.usage, syntax.meaning)).chain(example)
    });
    let settings = settings().filter(|(name, ..)| matches_command("set") || matches_command(name));
    let settings =
        settings.map(|(name, values, meaning)| code_row(format!("set {name} {values}"), meaning));
    let protocols = protocol::forms()
        .zip(protocol::guide::entries())
        .filter(|(_, entry)| {
            command_name.is_some_and(|name| name == "protocol" || name == entry.about.name)
        })
        .map(|((usage, meaning), entry)| {
            let rules = entry.guide.numbered_rules();
            code_row(
                usage,
                rules.fold(meaning.to_owned(), |text, rule| text + " " + &rule),
            )
        });
    let named = protocol::guide::entries().filter(|entry| command_name == Some(entry.about.name));
    let options = named
        .flat_map(|entry| entry.about.options)
        .map(|option| code_row(option.choices(), option.is));
    let placeholders = PLACEHOLDERS
        .into_iter()
        .filter(|(word, _)| command_syntaxes().any(|syntax| syntax.usage.contains(word)));
    let placeholders = placeholders.map(|(word, meaning)| code_row(word, meaning));
    let rows = commands
        .chain(settings)
        .chain(protocols)
        .chain(options)
        .chain(placeholders);
    html! {
        <ModalDialog {dispatch} title="Help">
            { help_table("help", "Commands", "Command", rows) }
            if let Some(setting) = command_name.and_then(crate::protocol::settings::SettingId::named) {
                <p>{ setting.info().extremes }</p>
            }
            <p
                class="note"
            >
                { "The word watercooler at the start of a command is optional." }
            </p>
            if command_name.is_some() { { all_commands_button(dispatch, "") } }
        </ModalDialog>
    }
}

/// Returns whether this build has a manual. `scripts/site/finish.mjs` then adds a `<link rel="help">` to the page.
pub(crate) fn has_manual() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document
        .is_some_and(|document| matches!(document.query_selector("link[rel=help]"), Ok(Some(_))))
}

/// A link to a page of the manual; nothing in a build without one.
pub(crate) fn manual_link(page: &'static str, label: &'static str) -> Html {
    html! { if has_manual() { <a href={page} target="_blank" rel="noopener">{ label }</a> } }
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
    help_row(html! { <code translate="no">{ code }</code> }, meaning)
}

fn help_row(term: Html, meaning: impl Into<AttrValue>) -> Html {
    let meaning = meaning.into();
    html! { <tr><th scope="row">{ term }</th><td>{ meaning }</td></tr> }
}
