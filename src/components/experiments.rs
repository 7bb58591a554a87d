//! The Experiments page, and the page of each experiment.

pub(crate) mod crowd;
pub(crate) mod overview;
pub(crate) mod papers;
pub(crate) mod protocol_comparison;
pub(crate) mod sweep;

/// The sentence with which an experiment ends, once there is one.
fn conclusion(sentence: Option<String>) -> yew::Html {
    yew::html! { <p class="conclusion" aria-live="polite">{ for sentence }</p> }
}
