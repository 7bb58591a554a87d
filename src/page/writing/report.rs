//! The results of an exercise's checks and rooms, as the rows of a list.

use crate::teaching::exercise::grading::{Item, Outcome};

/// The results in detail, and the requests to the editor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Report {
    pub(crate) rows: Vec<Row>,
    /// The number of rooms to try, with all their seeds.
    pub(crate) rooms: u64,
    /// The word for the first mistake or warning, and its line.
    pub(crate) trouble: Option<(&'static str, usize)>,
    /// The number of times that code was put into the editor.
    pub(crate) loads: u32,
    /// The first and the last line to scroll to, and the number of such requests.
    pub(crate) shown: (usize, usize, u32),
}

/// A check, a room, or all earlier steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Row {
    pub(crate) title: String,
    /// `None` until its result is known.
    pub(crate) passes: Option<bool>,
    /// How far a room has come.
    pub(crate) progress: Option<String>,
    /// Why it fails, unless a row above says the same.
    pub(crate) hint: Option<String>,
    /// The index of a failed room that can be opened.
    pub(crate) room: Option<usize>,
}

/// Returns the rooms of a step, and then those of earlier steps.
pub(super) fn rooms(items: &[Item], step: usize) -> impl Iterator<Item = &Item> {
    let (earlier, own) = items.split_at(items.partition_point(|item| item.step < step));
    let all = own.iter().chain(earlier);
    all.filter(|item| item.seeds.is_some())
}

/// Returns the rows of a step. An earlier step has a row only for the first thing in it that does not pass.
pub(super) fn rows(items: &[Item], step: usize) -> Vec<Row> {
    let row = |item: &Item| {
        let fault = item.fault();
        let has_run = fault.is_some_and(|fault| fault.run.is_some());
        let seeds = item.seeds.as_ref();
        Row {
            title: if item.step == step {
                item.title.clone()
            } else {
                format!("Step {}: {}", item.step + 1, item.title)
            },
            passes: (item.outcome != Outcome::Waiting).then(|| item.passes()),
            progress: seeds
                .filter(|seeds| seeds.passed > 0)
                .map(|seeds| format!("worked in {} of {} rooms", seeds.passed, seeds.all)),
            hint: fault.map(|fault| fault.hint.clone()),
            room: rooms(items, step)
                .position(|room| std::ptr::eq(room, item))
                .filter(|_| has_run),
        }
    };
    let of = |step: usize| items.iter().filter(move |item| item.step == step);
    // Code that cannot run fails everything in the same way, which happens at almost every key.
    if let Some(fault) = items.first().and_then(Item::fault)
        && fault.mistake.is_some()
        && items.len() > 1
        && items.iter().all(|item| item.fault() == Some(fault))
    {
        let stopped = Row {
            title: "The code has a mistake".to_owned(),
            passes: Some(false),
            hint: Some(fault.hint.clone()),
            ..Row::default()
        };
        let waiting = of(step).map(|item| Row {
            title: item.title.clone(),
            ..Row::default()
        });
        return std::iter::once(stopped).chain(waiting).collect();
    }
    let open = (0..step).filter_map(|step| {
        let failed = of(step).find(|item| item.fault().is_some());
        failed.or_else(|| of(step).find(|item| !item.passes()))
    });
    let mut rows: Vec<Row> = open.map(row).collect();
    if rows.is_empty() && step > 0 {
        rows.push(Row {
            title: match step {
                1 => "Step 1 still passes".to_owned(),
                2 => "Steps 1 and 2 still pass".to_owned(),
                _ => format!("Steps 1 to {step} still pass"),
            },
            passes: Some(true),
            ..Row::default()
        });
    }
    rows.extend(of(step).map(row));
    for at in (1..rows.len()).rev() {
        if rows[..at].iter().any(|above| above.hint == rows[at].hint) {
            rows[at].hint = None;
        }
    }
    rows
}
