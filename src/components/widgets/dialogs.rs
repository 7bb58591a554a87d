//! The dialog frame, the display preferences and the help.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::controls::{button, check, choice, heads, index_of};
use crate::command::{GRAMMAR, settings};
use crate::display::geometry::Density;
use crate::page::action::{Action, Dialog, Display, TEXT_SIZES, Theme};
use crate::page::glossary::GLOSSARY;
use crate::page::keys::KEYS;
use crate::protocol;
use crate::scenario::file::SCENARIOS;

/// Properties of [`Window`].
#[derive(PartialEq, Properties)]
pub struct WindowProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// Its CSS classes.
    #[prop_or_default]
    pub class: Classes,
    /// Its title.
    pub title: &'static str,
    /// Its content.
    pub children: Html,
}

/// A modal dialog: it takes the focus, keeps it and gives it back; Escape closes it.
#[component]
pub fn Window(props: &WindowProps) -> Html {
    let dialog = use_node_ref();
    {
        let dialog = dialog.clone();
        use_effect_with((), move |()| {
            let element = dialog.cast::<HtmlDialogElement>();
            if let Some(element) = &element {
                // This fails only if the dialog is open already.
                let _ = element.show_modal();
            }
            move || {
                if let Some(element) = element {
                    element.close();
                }
            }
        });
    }
    let oncancel = props.dispatch.reform(|event: Event| {
        event.prevent_default();
        Action::Dialog(None)
    });
    html! {
        <dialog class={classes!("window", props.class.clone())} ref={dialog} aria-labelledby="window-title" {oncancel}>
            <div class="window-top">
                <h2 id="window-title">{ props.title }</h2>
                { button(&props.dispatch, "quiet", "Close", Action::Dialog(None)) }
            </div>
            { props.children.clone() }
        </dialog>
    }
}

/// The display preferences; `density` is the size of the cards, `None` for the one that fits.
pub(crate) fn display_window(
    dispatch: &Callback<Action>,
    display: Display,
    density: Option<Density>,
) -> Html {
    let on_theme = dispatch.reform(move |i: usize| {
        let theme = Theme::ALL.get(i).copied().unwrap_or_default();
        Action::Display(Display { theme, ..display })
    });
    let on_text = dispatch.reform(move |i: usize| {
        let text = TEXT_SIZES.get(i).copied().unwrap_or(100);
        Action::Display(Display { text, ..display })
    });
    let on_density = dispatch.reform(|i: usize| {
        Action::Density(i.checked_sub(1).and_then(|i| Density::ALL.get(i).copied()))
    });
    let on_still = dispatch.reform(move |still| Action::Display(Display { still, ..display }));
    let on_shortcuts = dispatch.reform(move |shortcuts| {
        Action::Display(Display {
            shortcuts,
            ..display
        })
    });
    let themes = Theme::ALL.map(|theme| theme.name().into()).to_vec();
    let theme = index_of(Theme::ALL, display.theme);
    let sizes = TEXT_SIZES.map(|size| format!("{size}%").into()).to_vec();
    let size = index_of(TEXT_SIZES, display.text);
    let densities = std::iter::once("automatic".into())
        .chain(Density::ALL.map(|density| density.name().into()))
        .collect();
    let chosen = density.map_or(0, |density| index_of(Density::ALL, density) + 1);
    html! {
        <Window {dispatch} title="Display">
            { choice("theme", "field column", "Colours", themes, theme, on_theme) }
            { choice("text-size", "field column", "Size of text", sizes, size, on_text) }
            { choice("density", "field column", "Cards", densities, chosen, on_density) }
            { check("still", "No moving dots: draw arrows instead", display.still, on_still) }
            { check("shortcuts", "Single-key shortcuts", display.shortcuts, on_shortcuts) }
        </Window>
    }
}

/// The help: first steps, shortcuts, glossary and commands, or one command alone.
pub fn help_dialog(dispatch: &Callback<Action>, verb: Option<&'static str>) -> Html {
    let forms = GRAMMAR
        .iter()
        .filter(|form| verb.is_none_or(|verb| verb == form.verb));
    let commands = forms.flat_map(|form| {
        let usage = line(html! { <code>{ form.usage }</code> }, form.meaning);
        let example = verb.map(|_| line(html! { <code>{ form.example }</code> }, "an example"));
        std::iter::once(usage).chain(example)
    });
    let settings = settings().filter(|_| verb.is_none_or(|verb| verb == "set"));
    let settings = settings.map(|(name, values, meaning)| {
        let usage = format!("set {name} {values}");
        line(html! { <code>{ usage }</code> }, meaning)
    });
    let protocols = protocol::forms().filter(|_| verb == Some("protocol"));
    let protocols = protocols.map(|(usage, is)| line(html! { <code>{ usage }</code> }, is));
    let keys = KEYS
        .iter()
        .map(|(key, meaning)| line(html! { <kbd>{ *key }</kbd> }, *meaning));
    let notions = GLOSSARY.iter().map(|notion| {
        let place = notion.scenario().unwrap_or_default();
        let label = format!("Try it: {}", SCENARIOS[place].title());
        let show = button(dispatch, "small", label, Action::Scenario(place));
        html! { <div><dt>{ notion.word }</dt><dd>{ notion.meaning }{ " " }{ show }</dd></div> }
    });
    html! {
        <Window {dispatch} title="Help">
            if verb.is_none() {
                <h3>{ "First steps" }</h3>
                <ol class="first-steps">
                    <li>
                        { "Watch the cards: each node tells its peers about its favourite book, and they pass it on." }
                    </li>
                    <li>
                        { "Break something: freeze or kill a node, split the room, or lose messages in the Network menu." }
                    </li>
                    <li>
                        { "Drag the strip at the bottom to go back in time. Every button shows its command, which you can type too." }
                    </li>
                </ol>
                if let Some(address) = manual() {
                    <p class="manual">
                        { "Everything else is in " }
                        <a href={address} target="_blank" rel="noopener">{ "the manual" }</a>
                        { "." }
                    </p>
                }
                <table
                    class="help keys"
                >
                    <caption><h3>{ "Keys" }</h3></caption>
                    { heads("unseen", &["Key", "Meaning"]) }
                    <tbody>{ for keys }</tbody>
                </table>
                <h3>{ "Glossary" }</h3>
                <dl class="notions">{ for notions }</dl>
            }
            <table
                class="help"
            >
                <caption><h3>{ "Commands" }</h3></caption>
                { heads("unseen", &["Command", "Meaning"]) }
                <tbody>{ for commands.chain(settings).chain(protocols) }</tbody>
            </table>
            <p class="note">{ "The word watercooler at the start of a command is optional." }</p>
            if verb.is_some() { { button(dispatch, "", "All commands", Action::Dialog(Some(Dialog::Help(None)))) } }
        </Window>
    }
}

/// Returns the address of the manual, which a released page has (`scripts/manual.mjs`).
pub(crate) fn manual() -> Option<String> {
    let link = web_sys::window()?
        .document()?
        .query_selector("link[rel=help]");
    link.ok()??.get_attribute("href")
}

fn line(what: Html, meaning: impl Into<AttrValue>) -> Html {
    let meaning = meaning.into();
    html! { <tr><th scope="row">{ what }</th><td>{ meaning }</td></tr> }
}
