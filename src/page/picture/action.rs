//! The actions of the picture.

use crate::draw::layout::Layout;

/// An action on the picture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PictureAction {
    /// Sets the picture's layout; `None` chooses one that suits the room.
    Layout(Option<Layout>),
    /// Reports that the user has clicked something in the picture.
    Clicked,
}
