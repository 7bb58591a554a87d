//! The marking of a homework while its files come in, one after the other.

use crate::page::homework::action::HomeworkAction;
use crate::teaching::homework::Homework;
use crate::teaching::homework::files::GivenFile;
use crate::teaching::homework::marks::Marks;

/// The marks so far.
pub(crate) struct Marking {
    pub marks: Marks,
    /// The numbers of the files that were given, and of those that are marked.
    pub found: usize,
    pub done: usize,
}

impl Marking {
    pub(crate) fn new(homework: Homework) -> Self {
        Self {
            marks: Marks::new(homework),
            found: 0,
            done: 0,
        }
    }

    /// Plays the solutions in a file again.
    pub(crate) fn mark(&mut self, file: GivenFile) {
        self.marks.add(file);
        self.done += 1;
    }

    /// Returns the action that saves the table, once all files are marked.
    pub(crate) fn download(&self) -> Option<HomeworkAction> {
        (self.done == self.found).then(|| HomeworkAction::Download {
            name: format!("{}-marks.csv", self.marks.homework.name),
            media_type: "text/csv",
            text: self.marks.csv_file(),
        })
    }
}
