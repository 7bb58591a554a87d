//! The words about single people in a lesson's picture: their faults, and the card of one of them.

use super::FigureInputs;
use super::states::title;
use crate::analysis::snapshot::{NodeView, Snapshot, Status};
use crate::base::english::{counted, grouped};
use crate::base::time::Span;

/// The most people with faults who all get a note.
const NOTES_MAX: usize = 3;
const DAY_MICROS: u64 = 24 * 3_600 * 1_000_000;

/// Returns the note on the faults of each person. If many have faults, only the person that the lesson is about gets one.
pub(super) fn faults(snapshot: &Snapshot, about: Option<usize>) -> Vec<Option<String>> {
    let note = |node: &NodeView| {
        if node.status == Status::Dead {
            return Some("dead".to_owned());
        }
        let signs = node.health.signs.iter();
        let mut words: Vec<String> = signs.map(|sign| sign.word.to_owned()).collect();
        let waiting = node.health.in_line + node.waiting;
        if waiting > 0 && !words.is_empty() {
            words.push(format!("{} waiting", counted(waiting as u64, "message")));
        }
        (!words.is_empty()).then(|| words.join(", "))
    };
    let mut notes: Vec<Option<String>> = snapshot.nodes.iter().map(|node| note(node)).collect();
    if notes.iter().flatten().count() > NOTES_MAX {
        for (at, note) in notes.iter_mut().enumerate() {
            note.take_if(|_| Some(at) != about);
        }
    }
    notes
}

/// Returns the rows of a person's card.
pub(super) fn facts(
    subject: &FigureInputs<'_>,
    person: usize,
    about: Option<usize>,
) -> Vec<(String, String)> {
    let FigureInputs { run, snapshot, .. } = *subject;
    let view = &snapshot.nodes[person];
    let mut facts = Vec::new();
    let Some(member) = run.members().get(view.id) else {
        return facts;
    };
    let origin = &snapshot.nodes[about.unwrap_or(person)];
    let label = if origin.id == view.id {
        "favourite".to_owned()
    } else {
        format!("{}'s book", origin.name)
    };
    let row = run.remembered_row(view.id, origin.id);
    let book = row.map_or("not known".to_owned(), |row| title(run, &row, true));
    facts.push((label, book));
    let mut add = |label: &str, value: String| facts.push((label.to_owned(), value));
    for (label, value) in &view.facts {
        add(label, value.clone());
    }
    let doubts = snapshot.doubts.get(person).into_iter().flatten();
    for (label, many) in ["suspected by", "thought dead by"].into_iter().zip(doubts) {
        if *many > 0 {
            add(label, grouped(u64::from(*many)));
        }
    }
    if view.incarnation > 0 {
        add("restarts", grouped(view.incarnation.into()));
    }
    match member.node.micros_ahead() {
        0 => {}
        micros @ 1..DAY_MICROS => add("clock ahead", Span::from_micros(micros).to_string()),
        micros => add("clock ahead", counted(micros / DAY_MICROS, "day")),
    }
    facts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::snapshot::Snapshotter;
    use crate::test_support::played;

    #[test]
    fn a_dead_person_is_called_dead() {
        let snapshot = Snapshotter::default().snapshot(&played("new 2\nkill 8002"));

        assert_eq!(faults(&snapshot, None), [None, Some("dead".to_owned())]);
    }
}
