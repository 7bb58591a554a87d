//! The dialog frame and the display preferences.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::controls::{button, checkbox, index_or_zero, labelled_select};
use super::size::may_move_focus;
use crate::draw::geometry::Density;
use crate::page::action::{Action, Display, StageAction, TEXT_SIZES, Theme};
use crate::page::cards::action::CardsAction;

/// The usual size of text, in percent.
const DEFAULT_TEXT_PERCENT: u32 = 100;

/// Properties of [`ModalDialog`].
#[derive(PartialEq, Properties)]
pub(crate) struct ModalDialogProps {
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
pub(crate) fn ModalDialog(props: &ModalDialogProps) -> Html {
    let dialog = use_node_ref();
    {
        let dialog = dialog.clone();
        use_effect_with((), move |()| {
            let element = dialog.cast::<HtmlDialogElement>();
            match &element {
                // This fails only if the dialog is open already.
                Some(element) if may_move_focus() => drop(element.show_modal()),
                Some(element) => element.set_open(true),
                None => {}
            }
            move || {
                if let Some(element) = element {
                    element.close();
                }
            }
        });
    }
    // The app closes the dialog, so that its state stays in step with the browser's.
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

/// The dialog with the display preferences; `density` is the size of the cards, `None` for the one that fits.
pub(crate) fn display_preferences_dialog(
    dispatch: &Callback<Action>,
    preferences: Display,
    density: Option<Density>,
) -> Html {
    let on_theme = dispatch.reform(move |index: usize| {
        let theme = Theme::ALL.get(index).copied().unwrap_or_default();
        Action::Stage(StageAction::Display(Display {
            theme,
            ..preferences
        }))
    });
    let on_text_size = dispatch.reform(move |index: usize| {
        let text_percent = TEXT_SIZES
            .get(index)
            .copied()
            .unwrap_or(DEFAULT_TEXT_PERCENT);
        Action::Stage(StageAction::Display(Display {
            text: text_percent,
            ..preferences
        }))
    });
    // The first option is "automatic".
    let on_density = dispatch.reform(|index: usize| {
        Action::Cards(CardsAction::Density(
            index
                .checked_sub(1)
                .and_then(|index| Density::ALL.get(index).copied()),
        ))
    });
    let on_static_arrows = dispatch.reform(move |draws_static_arrows| {
        Action::Stage(StageAction::Display(Display {
            still: draws_static_arrows,
            ..preferences
        }))
    });
    let on_shortcuts = dispatch.reform(move |shortcuts| {
        Action::Stage(StageAction::Display(Display {
            shortcuts,
            ..preferences
        }))
    });
    let theme_labels = Theme::ALL.map(|theme| theme.name().into()).to_vec();
    let theme_index = index_or_zero(Theme::ALL, preferences.theme);
    let text_size_labels = TEXT_SIZES
        .map(|text_size| format!("{text_size}%").into())
        .to_vec();
    let text_size_index = index_or_zero(TEXT_SIZES, preferences.text);
    let density_labels = std::iter::once("automatic".into())
        .chain(Density::ALL.map(|density| density.name().into()))
        .collect();
    let density_index = density.map_or(0, |density| index_or_zero(Density::ALL, density) + 1);
    html! {
        <ModalDialog {dispatch} title="Display">
            { labelled_select("theme", "field column", "Colours", theme_labels, theme_index, on_theme) }
            { labelled_select("text-size", "field column", "Size of text", text_size_labels, text_size_index, on_text_size) }
            { labelled_select("density", "field column", "Cards", density_labels, density_index, on_density) }
            { checkbox("still", "No moving dots: draw arrows instead", preferences.still, on_static_arrows) }
            { checkbox("shortcuts", "Single-key shortcuts", preferences.shortcuts, on_shortcuts) }
        </ModalDialog>
    }
}
