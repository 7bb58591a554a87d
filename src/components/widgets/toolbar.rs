//! A group of buttons with a single Tab stop; arrow keys move between the buttons.
//!
//! Fields and sliders in it keep their own stops, because they need the arrow keys.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::handlers::{consume, has_modifier};
use super::size::use_size;

/// Properties of [`Toolbar`].
#[derive(PartialEq, Properties)]
pub struct ToolbarProps {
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
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let bar = use_node_ref();
    {
        let (bar, seen) = (bar.clone(), use_mut_ref(|| None));
        let size = use_size(&bar);
        // Any rendering may have brought other buttons, and a new size may have hidden some. Asking about visibility after each rendering
        // would force the browser to compute the page's layout twice.
        use_effect(move || {
            let now = (size, buttons_of(&bar));
            let mut seen = seen.borrow_mut();
            if seen.as_ref() != Some(&now) {
                make_one_stop(&bar, None);
                *seen = Some(now);
            }
        });
    }
    let onkeydown = {
        let bar = bar.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_back = match event.key().as_str() {
                "ArrowRight" | "ArrowDown" => false,
                "ArrowLeft" | "ArrowUp" => true,
                _ => return,
            };
            if has_modifier(&event) || event.shift_key() {
                return;
            }
            let items = items(&bar);
            let target = event.target_dyn_into::<HtmlElement>();
            let Some(at) = items.iter().position(|item| Some(item) == target.as_ref()) else {
                return;
            };
            let to = if is_back {
                (at + items.len() - 1) % items.len()
            } else {
                (at + 1) % items.len()
            };
            consume(&event);
            // An enabled button can take the focus.
            let _ = items[to].focus();
        })
    };
    let onfocusin = {
        let bar = bar.clone();
        Callback::from(move |event: FocusEvent| make_one_stop(&bar, event.target_dyn_into()))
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

/// Returns all buttons, and whether each is disabled.
fn buttons_of(bar: &NodeRef) -> Vec<(HtmlElement, bool)> {
    let bar = bar.cast::<Element>();
    let Some(Ok(all)) = bar.map(|bar| bar.query_selector_all("button, summary")) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<HtmlElement>().ok());
    all.map(|item| {
        // A button that is away is invisible and only keeps its place.
        let is_away = item.closest(".away").ok().flatten().is_some();
        let is_disabled = is_away || item.has_attribute("disabled");
        (item, is_disabled)
    })
    .collect()
}

/// Returns the enabled buttons, without those in an open menu.
fn items(bar: &NodeRef) -> Vec<HtmlElement> {
    let buttons = buttons_of(bar).into_iter();
    let Some(bar) = bar.cast::<Element>() else {
        return Vec::new();
    };
    let is_in_menu = |item: &HtmlElement| {
        let menu = item.closest("details > :not(summary)").ok().flatten();
        menu.is_some_and(|menu| menu != bar && bar.contains(Some(&menu)))
    };
    let is_item = |item: &HtmlElement| !is_in_menu(item) && item.offset_width() > 0;
    let enabled = buttons.filter(|(_, is_disabled)| !is_disabled);
    enabled.map(|(item, _)| item).filter(is_item).collect()
}

/// Gives one button the Tab stop: `this`, or else the one that had it, or else the pressed one, or the primary one.
fn make_one_stop(bar: &NodeRef, this: Option<HtmlElement>) {
    let items = items(bar);
    let is = |name: &'static str, value: &'static str| {
        move |item: &&HtmlElement| item.get_attribute(name).as_deref() == Some(value)
    };
    let this = this.filter(|this| items.contains(this));
    let is_primary = |item: &&HtmlElement| item.class_name().split(' ').any(|it| it == "primary");
    let stop = this
        .as_ref()
        .or_else(|| items.iter().find(is("tabindex", "0")))
        .or_else(|| items.iter().find(is("aria-pressed", "true")))
        .or_else(|| items.iter().find(is_primary))
        .or_else(|| items.first());
    for item in &items {
        item.set_tab_index(if Some(item) == stop { 0 } else { -1 });
    }
}
