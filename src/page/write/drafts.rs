//! Drafts: the user's protocols in the browser's storage, one for each exercise, example and opened file.
//!
//! A tab overwrites only code that it has seen; otherwise it saves its own under a new name. A draft that the storage refuses stays in
//! memory, with a warning, and is tried again at every change.

use serde::{Deserialize, Serialize};

use super::assignment::{Assignment, beginning};
use super::protocol_script::{ProtocolScript, is_unedited};
use super::writing::Writing;
use crate::base::sort;
use crate::base::text::joined;
use crate::protocol::script::{EXAMPLES, Program};
use crate::runs::storage::backend::{Refusal, Storage};
use crate::search::PUZZLE_SCRIPT;

/// The ending of a protocol's file.
const ENDING: &str = ".rhai";
/// The prefix of a draft's key; its exercise and its name follow.
const PREFIX: &str = "watercooler.draft.";
/// The prefix of the key at which a tab remembers its draft of an exercise.
const TAB_PREFIX: &str = "watercooler.open-draft.";
/// The key at which a tab remembers its latest draft of any exercise.
const LAST_KEY: &str = "watercooler.open-draft.last";
/// The key at which a tab remembers that it shows a run's script, which is no draft yet.
const GUEST_KEY: &str = "watercooler.open-script";
/// The key of the only draft of commit c190ec9: the step, a line break and the code.
const FORMER_KEY: &str = "watercooler.protocol";
/// The version of the format.
const VERSION: u32 = 1;
/// The name of the draft that an exercise begins with.
const MAIN: &str = "My protocol";
/// The name of the draft of the optional step.
const PUZZLE_NAME: &str = "Step 6";
/// The most bytes of a file. Far more than a script may have: a draft that is too long can still be shortened.
const FILE_BYTES_MAX: usize = 200_000;

/// A protocol, and the exercise that it is written for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
struct Draft {
    version: u32,
    #[serde(default)]
    exercise: Assignment,
    name: String,
    /// The index of the step.
    step: usize,
    code: String,
}

impl Draft {
    /// Returns the draft that an exercise begins with, still without code.
    fn main(exercise: Assignment) -> Self {
        Self {
            version: VERSION,
            exercise,
            name: MAIN.to_owned(),
            ..Self::default()
        }
    }

    /// Returns another draft for the same step of the same exercise.
    fn beside(&self, name: &str, code: &str) -> Self {
        Self {
            name: name.to_owned(),
            step: self.step,
            code: code.to_owned(),
            ..Self::main(self.exercise.clone())
        }
    }

    /// Returns a draft for a script from elsewhere: beside this one, or else at the last step of what the script is written for.
    fn for_script(&self, name: &str, code: &str) -> Self {
        let beside = self.beside(name, code);
        let exercise = self.exercise.for_script(code);
        if exercise == self.exercise {
            return beside;
        }
        Self {
            step: exercise.exercise().steps.len().saturating_sub(1),
            exercise,
            ..beside
        }
    }

    fn key(&self) -> String {
        format!("{PREFIX}{}.{}", self.exercise.id(), self.name)
    }

    fn tab_key(&self) -> String {
        format!("{TAB_PREFIX}{}", self.exercise.id())
    }

    /// Returns whether it is the script of the built-in exercise's optional step.
    fn is_puzzle(&self) -> bool {
        self.exercise == Assignment::BuiltIn && self.stem() == PUZZLE_NAME
    }

    /// Returns the built-in protocol whose script it began as.
    fn protocol(&self) -> Option<ProtocolScript> {
        ProtocolScript::all()
            .find(|it| self.exercise == Assignment::Free && it.draft_name() == self.stem())
    }

    /// Returns it with today's text, if it is a copy of an example or of a protocol's script that was never edited.
    fn renewed(mut self) -> Self {
        let example = EXAMPLES
            .iter()
            .find(|(name, _)| *name == self.name)
            .map(|(_, code)| *code);
        let current = example.or(self.protocol().map(ProtocolScript::code));
        if let Some(current) =
            current.filter(|it| self.code.trim() != it.trim() && is_unedited(&self.code, it))
        {
            current.clone_into(&mut self.code);
        }
        self
    }

    /// Returns the name without the number of a copy.
    fn stem(&self) -> &str {
        let parts = self.name.strip_suffix(')');
        match parts.and_then(|name| name.rsplit_once(" (")) {
            Some((stem, number)) if number.parse::<u32>().is_ok() => stem,
            _ => &self.name,
        }
    }
}

/// A draft in this tab's memory.
#[derive(Clone, Debug, Default)]
struct Held {
    draft: Draft,
    /// The code that this tab last read or wrote, and so may overwrite.
    seen: String,
    is_unsaved: bool,
}

/// What the panel shows of the drafts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DraftsView {
    /// The names of all drafts.
    pub(crate) names: Vec<String>,
    /// The index of the open one.
    pub(crate) at: usize,
    /// Its code as it is now.
    pub(crate) code: String,
    /// The number of times that a draft was opened.
    pub(crate) open_count: u32,
    /// Why drafts are not saved.
    pub(crate) warning: Option<String>,
    /// What has just happened to the drafts.
    pub(crate) notice: Option<String>,
    /// Whether the open draft is stored or waits to be, unlike an untouched example.
    pub(crate) is_stored: bool,
    pub(crate) can_undelete: bool,
    /// What the open draft is written for.
    pub(crate) assignment: Assignment,
    /// Whether the open draft is the script of the optional step.
    pub(crate) is_puzzle: bool,
    /// The built-in protocol whose script the open draft began as.
    pub(crate) protocol: Option<ProtocolScript>,
}

/// The drafts, as one tab sees them.
pub(crate) struct Drafts {
    /// The storage of all tabs.
    shared: Box<dyn Storage>,
    /// The storage of this tab, which survives a reload.
    tab: Box<dyn Storage>,
    open: Held,
    /// The other drafts that the storage has refused.
    unsaved: Vec<Held>,
    /// The drafts to choose from.
    listed: Vec<Draft>,
    /// Whether the open draft is stored or waits to be, unlike an untouched example.
    is_stored: bool,
    open_count: u32,
    refusal: Option<Refusal>,
    notice: Option<String>,
    deleted: Option<Draft>,
    /// The draft from which the user went to the optional step.
    before_puzzle: Option<Draft>,
}

impl Drafts {
    /// Reads nothing until an exercise is opened.
    pub(crate) fn new(shared: Box<dyn Storage>, tab: Box<dyn Storage>) -> Self {
        Self {
            shared,
            tab,
            open: Held::default(),
            unsaved: Vec::new(),
            listed: Vec::new(),
            is_stored: false,
            open_count: 0,
            refusal: None,
            notice: None,
            deleted: None,
            before_puzzle: None,
        }
    }

    // -- opening --

    /// Opens the draft that this tab last worked on, with its exercise; at first, the built-in exercise.
    pub(crate) fn open_last(&mut self) -> Writing {
        let key = self.tab.get(LAST_KEY).unwrap_or_default();
        let untouched = || {
            Assignment::menu()
                .into_iter()
                .map(Draft::main)
                .find(|main| main.key() == key)
        };
        let last = self.stored(&key).or_else(untouched);
        self.resume(Draft::main(
            last.map(|draft| draft.exercise).unwrap_or_default(),
        ))
    }

    /// Opens the exercise in a file with this tab's last draft for it, or says which line is wrong.
    pub(crate) fn open_exercise(&mut self, file: &str) -> Result<Writing, String> {
        Ok(self.resume(Draft::main(Assignment::of_file(file)?)))
    }

    /// Opens an entry of the [menu](Assignment::menu), by its index, with this tab's last draft for it.
    pub(crate) fn open_assignment(&mut self, at: usize) -> Option<Writing> {
        let assignment = Assignment::menu().into_iter().nth(at)?;
        self.tab.remove(GUEST_KEY);
        Some(self.resume(Draft::main(assignment)))
    }

    fn resume(&mut self, main: Draft) -> Writing {
        self.migrate();
        let last = self.tab.get(&main.tab_key());
        let last = last.and_then(|key| self.stored(&key));
        self.open(last.unwrap_or(main))
    }

    /// Turns the draft of commit c190ec9 into one of ours. A tab of that version may write it again at any time.
    fn migrate(&mut self) {
        let Some(text) = self.shared.get(FORMER_KEY) else {
            return;
        };
        let (step, code) = text.split_once('\n').unwrap_or(("", &text));
        let draft = self.add(Draft {
            step: step.parse().unwrap_or(0),
            code: code.to_owned(),
            ..Draft::main(Assignment::BuiltIn)
        });
        if self
            .stored(&draft.key())
            .is_some_and(|stored| stored.code == code)
        {
            self.shared.remove(FORMER_KEY);
        }
    }

    /// Opens an example, by its index, with the changes that the user has made to it.
    pub(crate) fn open_example(&mut self, at: usize) -> Writing {
        let (name, code) = EXAMPLES[at];
        let mut draft = self.open.draft.beside(name, code);
        // The examples spread favourites.
        if draft.exercise.exercise().question.is_some() {
            draft.exercise = Assignment::Free;
        }
        self.open(draft)
    }

    /// Opens the script of a built-in protocol, with the changes that the user has made to it.
    pub(crate) fn open_protocol(&mut self, protocol: ProtocolScript) -> Writing {
        self.tab.remove(GUEST_KEY);
        let original =
            Draft::main(Assignment::Free).beside(&protocol.draft_name(), protocol.code());
        let mut changed = self.written();
        changed.retain(|draft| {
            (&draft.exercise, draft.stem()) == (&original.exercise, original.stem())
                && draft.code != original.code
        });

        // Of several copies, the one that this tab had last.
        let last = self.tab.get(&original.tab_key());
        let Some(draft) = changed
            .into_iter()
            .max_by_key(|draft| (Some(draft.key()) == last, draft.key()))
        else {
            let draft = self.add(original);
            return self.open(draft);
        };
        let writing = self.open(draft);
        self.notice =
            Some("This script has your changes. Delete the draft to get the original.".to_owned());
        writing
    }

    /// Returns the built-in protocol whose script the open draft began as.
    pub(crate) fn protocol(&self) -> Option<ProtocolScript> {
        self.open.draft.protocol()
    }

    /// Opens the script of the optional step, with the changes that the user has made to it, or goes back to the draft before.
    pub(crate) fn open_puzzle(&mut self, opens: bool) -> Writing {
        let draft = if opens {
            self.before_puzzle = Some(self.open.draft.clone());
            self.open.draft.beside(PUZZLE_NAME, PUZZLE_SCRIPT)
        } else {
            self.before_puzzle
                .take()
                .unwrap_or(Draft::main(Assignment::BuiltIn))
        };
        self.open(draft)
    }

    /// Shows the script of a run at the last step. It becomes a draft of its own only when the user changes it.
    pub(crate) fn open_script(&mut self, name: &str, code: &str) -> Writing {
        if self.open_count == 0 {
            self.open_last();
        }
        let source = Program::normalized_source(code);
        let is_same = |draft: &&Draft| {
            Program::normalized_source(&draft.code).trim_end() == source.trim_end()
        };
        let open = self.open.draft.clone();
        let written = self.written();
        if let Some(same) = std::iter::once(&open).chain(&written).find(is_same) {
            return self.open(same.clone());
        }
        let mut draft = open.for_script(&format!("{name}, from a run"), code);
        draft.step = usize::MAX;
        self.make_name_unique(&mut draft);
        let writing = self.open(draft);
        // If this fails, a reload shows the user's own draft.
        let _ = self.tab.set(GUEST_KEY, code.trim_end());
        self.notice = Some("This is the script of the run. Your drafts are unchanged.".to_owned());
        writing
    }

    /// Returns whether this tab showed a run's script before it was reloaded.
    pub(crate) fn was_showing(&self, code: &str) -> bool {
        self.tab.get(GUEST_KEY).as_deref() == Some(code.trim_end())
    }

    /// Opens a file as a new draft for the exercise that it fits, or says why not.
    pub(crate) fn open_file(&mut self, name: &str, code: &str) -> Result<Writing, String> {
        if code.len() > FILE_BYTES_MAX {
            let limit = FILE_BYTES_MAX / 1_000;
            return Err(format!(
                "{name} is larger than {limit} kB, the limit; a protocol usually has a few kB"
            ));
        }
        let draft = self.add(self.open.draft.for_script(name, code));
        Ok(self.open(draft))
    }

    /// Opens a draft, by its index in [`DraftsView::names`].
    pub(crate) fn choose(&mut self, at: usize) -> Option<Writing> {
        let draft = self.listed.get(at)?.clone();
        self.tab.remove(GUEST_KEY);
        Some(self.open(draft))
    }

    /// Opens the latest version of a draft; the given one if there is none.
    fn open(&mut self, draft: Draft) -> Writing {
        let key = draft.key();
        let left = std::mem::take(&mut self.open);
        if left.is_unsaved {
            self.unsaved.push(left);
        }
        let exercise = draft.exercise.exercise();
        self.open = match self.unsaved.iter().position(|held| held.draft.key() == key) {
            Some(at) => self.unsaved.remove(at),
            None => {
                let first = beginning(&exercise);
                let draft = self.stored(&key).unwrap_or_else(|| match &*draft.code {
                    "" => draft.beside(&draft.name, first),
                    _ => draft,
                });
                Held {
                    seen: draft.code.clone(),
                    draft,
                    is_unsaved: false,
                }
            }
        };
        self.open_count += 1;
        self.notice = None;
        self.deleted = None;
        self.update_list();
        let writing = Writing::at(exercise, self.open.draft.step, &self.open.draft.code);
        self.open.draft.step = writing.step;
        writing
    }

    // -- saving --

    /// Saves the step and the code in the open draft.
    pub(crate) fn save(&mut self, writing: &Writing) {
        let draft = &mut self.open.draft;
        if (draft.step, &draft.code) != (writing.step, &writing.code) {
            draft.step = writing.step;
            draft.code = writing.code.clone();
            self.open.is_unsaved = true;
            self.tab.remove(GUEST_KEY);
            if !self.is_stored && self.deleted.is_none() {
                self.notice = None;
            }
        }
        self.flush();
        self.update_list();
    }

    /// Saves a draft beside the others, unless it is there already; returns it with the name that it has.
    fn add(&mut self, mut draft: Draft) -> Draft {
        let is_same = |other: &Draft| {
            (&other.exercise, other.stem(), &other.code)
                == (&draft.exercise, draft.stem(), &draft.code)
        };
        if let Some(same) = self.written().into_iter().find(is_same) {
            return same;
        }
        self.make_name_unique(&mut draft);
        self.unsaved.push(Held {
            draft: draft.clone(),
            seen: String::new(),
            is_unsaved: true,
        });
        self.flush();
        draft
    }

    fn make_name_unique(&self, draft: &mut Draft) {
        let is_taken = |key: &str| {
            self.shared.get(key).is_some() || self.waiting().any(|draft| draft.key() == key)
        };
        let mut number = 1;
        while is_taken(&draft.key()) {
            number += 1;
            draft.name = format!("{} ({number})", draft.stem());
        }
    }

    /// Tries to store every unsaved draft.
    fn flush(&mut self) {
        self.refusal = None;
        if self.open.is_unsaved {
            self.open = self.write(self.open.clone());
        }
        for at in 0..self.unsaved.len() {
            self.unsaved[at] = self.write(self.unsaved[at].clone());
        }
        self.unsaved.retain(|held| held.is_unsaved);
    }

    fn write(&mut self, mut held: Held) -> Held {
        if self.has_unseen_code(&held) {
            if held.draft.code == held.seen {
                // Only the step has changed, which is not worth a copy.
                held.is_unsaved = false;
                return held;
            }
            let name = held.draft.name.clone();
            self.make_name_unique(&mut held.draft);
            // Nothing is stored under the new name.
            held.seen.clear();
            self.deleted = None;
            self.notice = Some(format!(
                "Another tab has changed “{name}”, so your text is now “{}”. Both are in the list of drafts.",
                held.draft.name
            ));
        }
        let json = serde_json::to_string(&held.draft);
        let json = json.expect("BUG: numbers and texts can always be written");
        match self.shared.set(&held.draft.key(), &json) {
            Ok(()) => (held.seen, held.is_unsaved) = (held.draft.code.clone(), false),
            Err(refusal) => self.refusal = Some(refusal),
        }
        held
    }

    /// Returns whether the storage has something at a draft's key that this tab does not know, or cannot read.
    fn has_unseen_code(&self, held: &Held) -> bool {
        let key = held.draft.key();
        let is_known = |stored: Draft| stored.code == held.seen || stored.code == held.draft.code;
        self.shared.get(&key).is_some() && !self.stored(&key).is_some_and(is_known)
    }

    // -- deleting --

    /// Deletes the open draft. A changed example or protocol returns to its original code; others give way to the exercise's first.
    pub(crate) fn delete(&mut self) -> Writing {
        let protocol = self
            .protocol()
            .filter(|protocol| protocol.code() != self.open.draft.code);
        let held = std::mem::take(&mut self.open);
        let name = &held.draft.name;
        let notice = if self.has_unseen_code(&held) {
            format!("Another tab has changed “{name}”. Its version was not deleted.")
        } else {
            self.shared.remove(&held.draft.key());
            format!("Deleted “{name}”.")
        };
        // There may be room for the others now.
        self.flush();
        let mut originals = EXAMPLES.iter().chain(&[(PUZZLE_NAME, PUZZLE_SCRIPT)]);
        let example = originals
            .find(|(original, _)| original == name)
            .map(|(_, code)| *code);
        let writing = self.open(match example.or(protocol.map(ProtocolScript::code)) {
            Some(code) => held.draft.beside(name, code),
            None => Draft::main(held.draft.exercise.clone()),
        });
        self.notice = Some(notice);
        self.deleted = Some(held.draft);
        writing
    }

    /// Brings back the draft that was just deleted.
    pub(crate) fn undelete(&mut self) -> Option<Writing> {
        let deleted = self.deleted.take()?;
        let draft = self.add(deleted);
        Some(self.open(draft))
    }

    // -- reading --

    /// Returns the draft at a key; `None` also if it is damaged or of a later version.
    fn stored(&self, key: &str) -> Option<Draft> {
        let draft: Draft = serde_json::from_str(&self.shared.get(key)?).ok()?;
        (draft.version == VERSION && draft.key() == key).then(|| draft.renewed())
    }

    /// Returns the drafts that wait to be stored.
    fn waiting(&self) -> impl Iterator<Item = &Draft> {
        let all = std::iter::once(&self.open).chain(&self.unsaved);
        all.filter(|held| held.is_unsaved).map(|held| &held.draft)
    }

    /// Returns the drafts that wait, and then the stored ones.
    fn written(&self) -> Vec<Draft> {
        let keys = self.shared.keys(PREFIX).unwrap_or_default();
        let stored = keys.iter().filter_map(|key| self.stored(key));
        self.waiting().cloned().chain(stored).collect()
    }

    /// Updates the list of drafts, and remembers the open one for a reload.
    fn update_list(&mut self) {
        let open = &self.open.draft;
        let key = open.key();
        let mut all = self.written();
        self.is_stored = all.iter().any(|draft| draft.key() == key);
        if self.is_stored || open.name == MAIN {
            // If this fails, a reload opens the exercise's first draft.
            let _ = self.tab.set(&open.tab_key(), &key);
        }
        // A teacher's exercise is stored only with a draft for it.
        if self.is_stored || !matches!(open.exercise, Assignment::File { .. }) {
            let _ = self.tab.set(LAST_KEY, &key);
        }
        let mains = [open.exercise.clone(), Assignment::BuiltIn].map(Draft::main);
        all.push(open.clone());
        all.extend(mains);
        sort::sort_by_key(&mut all, |draft| {
            let is_of_other = draft.exercise.id() != open.exercise.id();
            (is_of_other, draft.stem() != MAIN, draft.key())
        });
        all.dedup_by_key(|draft| draft.key());
        self.listed = all;
        self.refusal = self.shared.keys(PREFIX).err().or(self.refusal);
    }

    /// Returns the name of the open draft as a file, and its code. If another tab has changed the draft, that is the saved code.
    pub(crate) fn file(&mut self) -> (String, String) {
        let is_behind = !self.open.is_unsaved && self.has_unseen_code(&self.open);
        let saved = self.stored(&self.open.draft.key()).filter(|_| is_behind);
        if let Some(saved) = &saved {
            self.notice = Some(format!(
                "Another tab has changed “{}”. The download has that newer text; reload to see it here.",
                saved.name
            ));
        }

        let draft = saved.unwrap_or_else(|| self.open.draft.clone());
        let name = draft
            .name
            .to_lowercase()
            .replace(".rhai.txt", "")
            .replace(ENDING, "");
        let words = name.split(|c: char| !c.is_alphanumeric() && c != '_');
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
        match words.join("-") {
            stem if stem.is_empty() => (format!("protocol{ENDING}"), draft.code),
            stem => (stem + ENDING, draft.code),
        }
    }

    /// Returns the file of the open exercise, if it has one.
    pub(crate) fn exercise_file(&self) -> Option<&str> {
        self.open.draft.exercise.file()
    }

    /// Returns the names of the drafts that are lost when the page is closed, in a phrase.
    pub(crate) fn unsaved_names(&self) -> Option<String> {
        let names = self
            .waiting()
            .map(|draft| format!("“{}”", self.label(draft)));
        let names: Vec<String> = names.collect();
        (!names.is_empty()).then(|| joined(&names, "and"))
    }

    /// Returns a draft's name, after the title of its exercise if that is not the open one.
    fn label(&self, draft: &Draft) -> String {
        match draft.exercise.title() {
            _ if draft.exercise.id() == self.open.draft.exercise.id() => draft.name.clone(),
            "" => format!("Untitled exercise: {}", draft.name),
            title => format!("{title}: {}", draft.name),
        }
    }

    /// Returns what the panel shows.
    pub(crate) fn view(&self) -> DraftsView {
        let open = &self.open.draft;
        let warning = self.refusal.map(|refusal| match refusal {
            Refusal::Denied => "This browser does not let the page save drafts, so they are lost when you close it. \
                Press Download, or copy your code.".to_owned(),
            Refusal::Full => format!(
                "This browser's storage is full, so {} could not be saved. Press Download, or delete another draft.",
                self.unsaved_names().unwrap_or_default()
            ),
        });
        // The drafts of the open exercise come first.
        let at = self.listed.iter().position(|draft| draft.name == open.name);
        DraftsView {
            names: self.listed.iter().map(|draft| self.label(draft)).collect(),
            at: at.unwrap_or(0),
            code: open.code.clone(),
            open_count: self.open_count,
            warning,
            notice: self.notice.clone(),
            is_stored: self.is_stored,
            can_undelete: self.deleted.is_some(),
            assignment: open.exercise.clone(),
            is_puzzle: open.is_puzzle(),
            protocol: self.protocol(),
        }
    }
}

#[cfg(test)]
mod tests;
