//! The results of an exercise's checks and rooms, as the rows of a list.

use crate::base::english::whole;
use crate::base::time::Span;
use crate::teaching::exercise::grading::{GradedItem, Grading, Outcome, RequestCost};

/// The results in detail, and the requests to the editor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Report {
    pub(crate) rows: Vec<Row>,
    /// The number of rooms to try, with all their seeds.
    pub(crate) rooms: u64,
    /// The mistake in the code, or else the first warning.
    pub(crate) problem: Option<Problem>,
    pub(crate) chart: Option<CostChart>,
    /// The task of the search for bugs, if that is the next step.
    pub(crate) search: Option<String>,
    /// Whether that is a step of the exercise, after its last.
    pub(crate) has_search_step: bool,
    /// Whether the exercise has its own judge, which the search does not know.
    pub(crate) has_judge: bool,
    /// Whether the code is run in a room of its step, and not in that of the playground.
    pub(crate) runs_in_room_of_step: bool,
    /// The number of times that code was put into the editor.
    pub(crate) loads: u32,
    pub(crate) scroll: ScrollRequest,
}

/// The messages and the time that a room allows for a request, and what the code has needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CostChart {
    pub(crate) messages: u64,
    pub(crate) deadline: Span,
    /// `None` until the room has run, and if a request never reached everyone.
    pub(crate) cost: Option<RequestCost>,
}

impl CostChart {
    /// Returns the ends of the axes, for messages and for time, in multiples of the goal: two, or as many as the result needs.
    pub(crate) fn reach(&self) -> [u64; 2] {
        let needed = |cost: RequestCost| {
            [
                cost.messages_per_request / self.messages.max(1),
                cost.longest_delay.as_micros() / self.deadline.as_micros().max(1),
            ]
        };
        self.cost
            .map_or([0; 2], needed)
            .map(|goals| (goals + 1).max(2))
    }

    pub(crate) fn is_met(&self) -> bool {
        self.cost.is_some_and(|cost| {
            cost.messages_per_request < self.messages && cost.longest_delay <= self.deadline
        })
    }
}

/// A mistake or a warning, and its line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Problem {
    pub(crate) is_mistake: bool,
    pub(crate) line: usize,
}

/// The lines that the editor was last asked to show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ScrollRequest {
    pub(crate) first: usize,
    pub(crate) last: usize,
    /// Counts the requests from 1, so that the same lines can be asked for again.
    pub(crate) number: u32,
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
    /// The sentences after the hint: general advice, or the story of a bug.
    pub(crate) more: Vec<String>,
    /// The index of a failed room that can be opened.
    pub(crate) room: Option<usize>,
}

/// Returns the rooms of a step, and then those of earlier steps.
pub(super) fn rooms(items: &[GradedItem], step: usize) -> impl Iterator<Item = &GradedItem> {
    let (earlier, current) = items.split_at(items.partition_point(|item| item.step_index < step));
    let all = current.iter().chain(earlier);
    all.filter(|item| item.seed_progress.is_some())
}

/// Returns the rows of a step, after those of the earlier steps.
pub(super) fn rows(grading: &Grading, step: usize) -> Vec<Row> {
    let items = grading.items();
    if let Some(failure) = common_failure(grading) {
        let waiting = of_step(items, step).map(|item| Row {
            title: item.title.clone(),
            ..Row::default()
        });
        return std::iter::once(failure).chain(waiting).collect();
    }
    let mut rows = earlier_rows(items, step);
    rows.extend(of_step(items, step).map(|item| row(item, items, step)));
    for at in (1..rows.len()).rev() {
        if rows[..at].iter().any(|above| above.hint == rows[at].hint) {
            rows[at].hint = None;
        }
    }
    if let Some(warning) = grading.judge_warning() {
        rows.push(Row {
            title: "A warning for the author of this exercise".to_owned(),
            hint: Some(whole(warning)),
            ..Row::default()
        });
    }
    rows
}

fn of_step(items: &[GradedItem], step: usize) -> impl Iterator<Item = &GradedItem> {
    items.iter().filter(move |item| item.step_index == step)
}

/// Returns one row for code that fails everything with the same mistake, which happens at almost every key.
fn common_failure(grading: &Grading) -> Option<Row> {
    let items = grading.items();
    let report = grading
        .reason_nothing_runs()
        .or_else(|| items.first()?.failure_report())?;
    let is_common = || {
        items.len() > 1
            && items
                .iter()
                .all(|item| item.failure_report() == Some(report))
    };
    let title = if grading.compile_error().is_some() {
        "The code does not compile"
    } else if grading.reason_nothing_runs().is_some() {
        "The script has another question"
    } else if report.mistake.is_some() && is_common() {
        "The code has an error"
    } else {
        return None;
    };
    Some(Row {
        title: title.to_owned(),
        passes: Some(false),
        hint: Some(report.explanation.clone()),
        ..Row::default()
    })
}

/// Returns a row for the first thing that does not pass in each step before this one, or one row that says that they all pass.
fn earlier_rows(items: &[GradedItem], step: usize) -> Vec<Row> {
    let not_passed = (0..step).filter_map(|earlier| {
        let failed = of_step(items, earlier).find(|item| item.failure_report().is_some());
        failed.or_else(|| of_step(items, earlier).find(|item| !item.passes()))
    });
    let mut rows: Vec<Row> = not_passed.map(|item| row(item, items, step)).collect();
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
    rows
}

/// Returns the row of one of the items, as it is shown at a step.
fn row(item: &GradedItem, items: &[GradedItem], step: usize) -> Row {
    let report = item.failure_report();
    let has_run = report.is_some_and(|report| report.run.is_some());
    // One run needs no count.
    let seeds = item
        .seed_progress
        .filter(|seeds| seeds.passed > 0 && seeds.total > 1);
    Row {
        title: if item.step_index == step {
            item.title.clone()
        } else {
            format!("Step {}: {}", item.step_index + 1, item.title)
        },
        passes: (item.outcome != Outcome::Waiting && item.reason_not_graded().is_none())
            .then(|| item.passes()),
        progress: seeds.map(|seeds| format!("worked in {} of {} rooms", seeds.passed, seeds.total)),
        hint: report.map(|report| report.explanation.clone()),
        more: report.map_or(Vec::new(), |report| report.more.clone()),
        room: rooms(items, step)
            .position(|room| std::ptr::eq(room, item))
            .filter(|_| has_run),
    }
}
