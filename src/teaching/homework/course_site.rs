//! Tells from the names that course sites give to files which of them one student has handed in.

use std::collections::BTreeSet;

use crate::base::sort;

/// The file that Gradescope puts beside the folders of its submissions.
pub(crate) const GRADESCOPE_METADATA: &str = "submission_metadata.yml";

/// Returns whether a site adds a file of this name for the whole class.
pub(crate) fn is_index(name: &str) -> bool {
    ["index.html", GRADESCOPE_METADATA].contains(&name)
}

/// Returns the student in a name from Moodle, `Ada_1_assignsubmission_file`, or from Blackboard, `Week 3_ada_attempt_2026-12-20-10-15-00`.
pub(crate) fn marked_student(name: &str) -> Option<&str> {
    let end = name
        .find("_assignsubmission_")
        .or(name.find("_attempt_20"))?;
    Some(&name[..end])
}

/// Returns the name and the id of the student in the name of a file from Canvas: `doejane_LATE_101_9002_report.md`, where 9002 is the id of
/// the file, or `doejane_101_text.html`.
pub(crate) fn canvas_student(name: &str) -> Option<String> {
    let (student, rest) = name.split_once('_')?;
    let rest = rest
        .strip_prefix("LATE_")
        .or(rest.strip_prefix("late_"))
        .unwrap_or(rest);
    let (id, rest) = rest.split_once('_')?;

    let is_upload = rest
        .split_once('_')
        .is_some_and(|(file_id, file)| is_id(file_id) && file.contains('.'));
    let is_file = is_upload || ["text.html", "link.html"].contains(&rest);
    (is_file && is_id(id) && !student.contains(char::is_uppercase))
        .then(|| format!("{student}_{id}"))
}

/// Returns whether files can be a class on Canvas: its students have several names, no id belongs to two of them, and none has handed
/// in two files of one name. Scripts like `week_3_1042_flood.rhai` only look as if they came from there.
pub(crate) fn is_canvas_class(files: &[String]) -> bool {
    let students = BTreeSet::from_iter(files.iter().filter_map(|file| canvas_student(file)));
    let (names, ids): (BTreeSet<_>, BTreeSet<_>) =
        students.iter().filter_map(|it| it.split_once('_')).unzip();

    let mut uploads = BTreeSet::new();
    let has_twins = files.iter().any(|file| {
        let name = file
            .replace("_LATE_", "_")
            .splitn(4, '_')
            .nth(3)
            .map(str::to_owned);
        canvas_student(file)
            .zip(name)
            .is_some_and(|upload| !uploads.insert(upload))
    });
    names.len() > 1 && ids.len() == students.len() && !has_twins
}

/// Returns whether a folder is named like a submission of Gradescope: `submission_11`.
pub(crate) fn is_gradescope_folder(name: &str) -> bool {
    name.strip_prefix("submission_").is_some_and(is_id)
}

/// Returns the site's id of the student who has handed in the file at a path. Canvas comes last, because a student may name a file alike.
pub(super) fn student_of_path(path: &str) -> Option<String> {
    let names = || path.rsplit('/');
    let marked = names().find_map(marked_student);
    let student = marked.or_else(|| names().skip(1).find(|name| is_gradescope_folder(name)));
    student
        .map(str::to_owned)
        .or_else(|| names().find_map(canvas_student))
}

/// What the files of a whole class show about their site. One name alone may only look as if it came from there.
pub(super) struct Sites<'a> {
    is_canvas: bool,
    /// The folders that have Gradescope's metadata.
    exports: Vec<&'a str>,
}

impl<'a> Sites<'a> {
    pub(super) fn of(paths: impl Iterator<Item = &'a str> + Clone) -> Self {
        let uploads = paths
            .clone()
            .filter_map(|path| path.rsplit('/').find(|name| canvas_student(name).is_some()));
        // An archive comes once for each of its files.
        let uploads = Vec::from_iter(sort::set_of(uploads).into_iter().map(str::to_owned));
        Self {
            is_canvas: is_canvas_class(&uploads),
            exports: paths
                .filter_map(|path| path.strip_suffix(GRADESCOPE_METADATA))
                .collect(),
        }
    }

    /// Returns whether the [student of a path](student_of_path) is certain.
    pub(super) fn know(&self, path: &str) -> bool {
        let is_exported = |export: &&str| {
            path.strip_prefix(*export)
                .and_then(|rest| rest.split('/').next())
                .is_some_and(is_gradescope_folder)
        };
        if path.split('/').any(|name| marked_student(name).is_some()) {
            true
        } else if path.rsplit('/').skip(1).any(is_gradescope_folder) {
            self.exports.iter().any(is_exported)
        } else {
            self.is_canvas
        }
    }
}

fn is_id(text: &str) -> bool {
    !text.starts_with('0') && !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit())
}
