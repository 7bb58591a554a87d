//! Screen-reader announcements: one polite live region, always present.

use yew::prelude::*;

use super::sentence::sentence;

/// The live region. The log is not live: its messages would drown out everything else.
pub(crate) fn live_region(announcement: &AttrValue) -> Html {
    html! { <div class="unseen" role="status" aria-live="polite">{ sentence(announcement) }</div> }
}
