//! The notice that a browser deletes a student's work by itself.

use crate::components::widgets::size::is_in_frame;

/// Returns when the browser deletes stored `things`, if it does so without being asked, as Safari and every browser on an iPad do.
pub(crate) fn storage_expiry(things: &str) -> Option<String> {
    let vendor = js_sys::Reflect::get(&web_sys::window()?.navigator(), &"vendor".into()).ok()?;
    vendor.as_string()?.starts_with("Apple").then(|| {
        if is_in_frame() {
            format!("In another site's frame, this browser keeps {things} only until it quits. ")
        } else {
            format!("This browser deletes {things} after seven days without a visit. ")
        }
    })
}
