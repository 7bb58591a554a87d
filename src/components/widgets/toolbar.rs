//! A group of buttons with a single Tab stop; arrow keys move between the buttons.
//!
//! Fields and sliders in it keep their own stops, because they need the arrow keys.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::handlers::{consume_event, has_shortcut_modifier};
use super::size::use_size;

/// Properties of [`Toolbar`].
#[derive(PartialEq, Properties)]
pub(crate) struct ToolbarProps {
    /// Its CSS classes.
    #[prop_or_default]
    pub class: Classes,
    /// Its accessible name, in a word or two.
    pub label: AttrValue,
    /// Its content, in the order in which the arrow keys go.
    pub children: Html,
}

/// The toolbar.
#[component]
pub(crate) fn Toolbar(props: &ToolbarProps) -> Html {
    let bar = use_node_ref();
    {
        let bar = bar.clone();
        let previous_size_and_buttons = use_mut_ref(|| None);
        let size = use_size(&bar);
        // Any rendering may have brought other buttons, and a new size may have hidden some. Asking about visibility after each rendering
        // would force the browser to compute the page's layout twice, so the size and the list of buttons are compared first.
        use_effect(move || {
            let size_and_buttons = (size, buttons_with_usability(&bar));
            let mut previous_size_and_buttons = previous_size_and_buttons.borrow_mut();
            if previous_size_and_buttons.as_ref() != Some(&size_and_buttons) {
                assign_tab_stop(&bar, None);
                *previous_size_and_buttons = Some(size_and_buttons);
            }
        });
    }
    let onkeydown = {
        let bar = bar.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_backward = match event.key().as_str() {
                "ArrowRight" | "ArrowDown" => false,
                "ArrowLeft" | "ArrowUp" => true,
                _ => return,
            };
            if has_shortcut_modifier(&event) || event.shift_key() {
                return;
            }
            let buttons = reachable_buttons(&bar);
            let focused = event.target_dyn_into::<HtmlElement>();
            let Some(index) = buttons
                .iter()
                .position(|button| Some(button) == focused.as_ref())
            else {
                return;
            };
            let next_index = if is_backward {
                (index + buttons.len() - 1) % buttons.len()
            } else {
                (index + 1) % buttons.len()
            };
            consume_event(&event);
            // This cannot fail for an enabled button.
            let _ = buttons[next_index].focus();
        })
    };
    let onfocusin = {
        let bar = bar.clone();
        Callback::from(move |event: FocusEvent| assign_tab_stop(&bar, event.target_dyn_into()))
    };
    html! {
        <div
            class={props.class.clone()}
            role="toolbar"
            aria-label={props.label.clone()}
            ref={bar}
            {onkeydown}
            {onfocusin}
        >
            { props.children.clone() }
        </div>
    }
}

/// Returns all buttons, and whether each is usable: neither disabled nor invisible.
fn buttons_with_usability(bar: &NodeRef) -> Vec<(HtmlElement, bool)> {
    let bar = bar.cast::<Element>();
    let Some(Ok(buttons)) = bar.map(|bar| bar.query_selector_all("button, summary")) else {
        return Vec::new();
    };
    let buttons = (0..buttons.length())
        .filter_map(|index| buttons.get(index)?.dyn_into::<HtmlElement>().ok());
    buttons
        .map(|button| {
            // The class `away` makes a button invisible, while it keeps its space.
            let is_invisible = button.closest(".away").ok().flatten().is_some();
            let is_usable = !is_invisible && !button.has_attribute("disabled");
            (button, is_usable)
        })
        .collect()
}

/// Returns the buttons that the arrow keys reach: those that are enabled, visible, and not in an open menu.
fn reachable_buttons(bar: &NodeRef) -> Vec<HtmlElement> {
    let buttons = buttons_with_usability(bar).into_iter();
    let Some(bar) = bar.cast::<Element>() else {
        return Vec::new();
    };
    let is_in_menu = |button: &HtmlElement| {
        let menu = button.closest("details > :not(summary)").ok().flatten();
        // A menu around the whole toolbar does not count.
        menu.is_some_and(|menu| menu != bar && bar.contains(Some(&menu)))
    };
    let is_reachable = |button: &HtmlElement| !is_in_menu(button) && button.offset_width() > 0;
    let usable = buttons.filter(|(_, is_usable)| *is_usable);
    usable
        .map(|(button, _)| button)
        .filter(is_reachable)
        .collect()
}

/// Gives one button the Tab stop: the `preferred` one, or else the one that had it, the pressed one, the primary one, or the first.
fn assign_tab_stop(bar: &NodeRef, preferred: Option<HtmlElement>) {
    let buttons = reachable_buttons(bar);
    let attribute_equals = |name: &'static str, value: &'static str| {
        move |button: &&HtmlElement| button.get_attribute(name).as_deref() == Some(value)
    };
    let preferred = preferred.filter(|button| buttons.contains(button));
    let is_primary = |button: &&HtmlElement| {
        button
            .class_name()
            .split(' ')
            .any(|class| class == "primary")
    };
    let tab_stop = preferred
        .as_ref()
        .or_else(|| buttons.iter().find(attribute_equals("tabindex", "0")))
        .or_else(|| {
            buttons
                .iter()
                .find(attribute_equals("aria-pressed", "true"))
        })
        .or_else(|| buttons.iter().find(is_primary))
        .or_else(|| buttons.first());
    for button in &buttons {
        button.set_tab_index(if Some(button) == tab_stop { 0 } else { -1 });
    }
}
