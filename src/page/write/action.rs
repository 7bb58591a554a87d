//! The actions of *Write*.

/// An action on the protocol that the user writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WriteAction {
    /// Reports the text now in the editor.
    Edit(String),
    /// Goes to a step of the exercise, by its index.
    Step(usize),
    /// Puts an example into the editor, by its index.
    Example(usize),
    /// Lets every node on the page run the protocol.
    Run,
    /// Tries the protocol in all rooms of the step.
    Try,
    /// Opens the room of that kind that failed.
    Show(usize),
    /// Marks the lines that ran for the thing under the pointer.
    Trace,
    /// Acts on the drafts.
    Drafts(DraftsAction),
    /// Acts on the search for a bug that is in sight.
    Bugs(BugAction),
}

/// An action on the search for a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BugAction {
    /// Starts a search.
    Search,
    /// Ends the search.
    Cancel,
    /// Adds or removes a kind of fault, by its name.
    Fault(&'static str),
    /// Chooses the protocol, by its index in the list.
    Protocol(usize),
    /// Runs the case again, with the code that is now in the editor.
    Again,
    /// Goes to the event of a sentence, by its index.
    Sentence(usize),
    /// Opens the case in the room.
    Open,
    /// Goes back to the task.
    Close,
    /// Chooses every kind of fault, and starts a search.
    SearchWithAllFaults,
}

/// An action on the drafts of the user's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DraftsAction {
    /// Opens a draft, by its index in the list.
    Choose(usize),
    /// Deletes the open draft.
    Delete,
    /// Brings back the deleted draft.
    Undelete,
    /// Saves the open draft as a file.
    Download,
    /// Copies a link to the exercise.
    CopyLink,
    /// Shows the script that the room runs.
    OfRoom,
    /// Opens the script of the optional step (`true`), or goes back from it.
    Puzzle(bool),
    /// Opens the exercise, a challenge or free writing, by its index in their menu.
    Assignment(usize),
    /// Opens the script of a built-in protocol in its room, by its index among all protocols.
    OfProtocol(usize),
}
