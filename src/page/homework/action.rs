//! The actions of homework.

/// An action on homework.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HomeworkAction {
    /// Reports the name now in the field.
    Name(String),
    /// Opens a puzzle in the student's room, by its index in the homework.
    Play(usize),
    /// Leaves a puzzle or the marks for the list.
    List,
    /// Saves the file to hand in, with the wins that are stored now.
    HandIn,
    /// Opens the teacher's view.
    Mark,
    /// Saves a file, such as the marks.
    Download {
        /// The file's name.
        name: String,
        /// Its media type.
        media_type: &'static str,
        /// Its content.
        text: String,
    },
}
