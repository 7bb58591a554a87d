//! Text that fits itself into a box of a fixed height.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::size::use_size;

#[derive(PartialEq, Properties)]
pub(crate) struct FittedProps {
    pub class: &'static str,
    pub children: Html,
}

/// A box whose text first drops its part of the class `optional`, and then scrolls.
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
    let fits = |optional: &str| {
        let _ = content.set_attribute("style", &format!("--optional: {optional}"));
        content.offset_height() <= frame.client_height()
    };

    let _ = frame.remove_attribute("tabindex");
    if !fits("initial") && !fits("none") {
        frame.set_tab_index(0);
    }
}
