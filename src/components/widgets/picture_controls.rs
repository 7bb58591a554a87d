//! The link between the picture, which keeps its zoom, and the controls for it in the toolbar.

use yew::Callback;

use crate::draw::layout::Layout;

/// The state of a picture as its controls show it, and the way to change it.
#[derive(Clone, PartialEq)]
pub(crate) struct PictureControls {
    /// Without a chosen layout the picture picks one itself. It has none while the nodes sit in rings.
    pub chosen_layout: Option<Layout>,
    pub current_layout: Option<Layout>,
    pub is_zoomed: bool,
    pub can_zoom_in: bool,
    pub has_dragged_people: bool,
    pub request: Callback<Request>,
}

/// What a control or a key does to the picture.
#[derive(Clone, Copy)]
pub(crate) enum Request {
    ZoomIn,
    ZoomOut,
    ShowWhole,
    /// Sends the dragged people back to their seats.
    Reseat,
}
