//! Text that fits itself into a box of a fixed height.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::size::use_size;

/// The sizes of type that are tried, relative to the usual one. Only the first few are worth the optional line.
const SCALES: [f64; 5] = [1.0, 0.9, 0.8, 0.7, 0.64];
const SCALES_WITH_OPTIONAL: usize = 3;
/// The share of the box that the first child may fill above an optional line.
const FIRST_SHARE_MAX: f64 = 0.75;

#[derive(PartialEq, Properties)]
pub(crate) struct FittedProps {
    pub class: &'static str,
    pub children: Html,
}

/// A box whose text first drops its child of the class `optional`, then takes smaller type by `--fit`, and at last scrolls.
#[component]
pub(crate) fn Fitted(props: &FittedProps) -> Html {
    let frame = use_node_ref();
    let content = use_node_ref();
    // The content also changes its size when the font arrives, or the browser translates it.
    let sizes = (use_size(&frame), use_size(&content));
    let last_fitted = use_mut_ref(|| None);

    let elements = (frame.clone(), content.clone());
    use_effect(move || {
        let (Some(frame), Some(content)) = (elements.0.cast::<HtmlElement>(), elements.1.cast())
        else {
            return;
        };

        // Fitting lays the page out, which a figure that only counts on is not worth.
        let state = Some((sizes, frame.text_content().map(|text| text.len())));
        if last_fitted.replace(state) != state {
            fit(&frame, &content);
        }
    });

    html! { <div class={props.class} ref={frame}><div ref={content}>{ props.children.clone() }</div></div> }
}

// The names of the attributes are valid, so no call can fail.
fn fit(frame: &HtmlElement, content: &HtmlElement) {
    let fits = |scale: f64, has_optional: bool| {
        let optional = if has_optional { "block" } else { "none" };
        let _ = content.set_attribute("style", &format!("--fit: {scale}; --optional: {optional}"));
        content.offset_height() <= frame.client_height()
    };

    let _ = frame.remove_attribute("tabindex");
    if fits(1.0, true) {
        return;
    }

    let first_height = content
        .first_element_child()
        .map_or(0, |first| first.client_height());
    let leaves_a_line =
        f64::from(first_height) <= FIRST_SHARE_MAX * f64::from(frame.client_height());
    if leaves_a_line
        && SCALES[1..SCALES_WITH_OPTIONAL]
            .iter()
            .any(|scale| fits(*scale, true))
    {
        return;
    }
    if !SCALES.iter().any(|scale| fits(*scale, false)) {
        frame.set_tab_index(0);
    }
}
