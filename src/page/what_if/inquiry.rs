//! The work on one question: its two rooms, the runs with other seeds, and what the view says of them.

use std::rc::Rc;

use super::answer;
use super::luck::Runs;
use super::pair::Pair;
use super::premise::Premise;
use super::questions::{Question, Variant};
use super::shown::Sides;
use super::sweep::{gauge_of, sweep_over};
use crate::analysis::question::Phrase;
use crate::base::english::{capital, counted};
use crate::base::sort;
use crate::base::time::{elapsed, tenths};
use crate::command::Command;
use crate::experiments::sweep::Gauge;
use crate::experiments::what_if::{Reading, SEEDS, SeedSeries};
use crate::page::action::Action;
use crate::page::caption::parts::{LineStyle, Look};
use crate::page::caption::{Button, Caption};
use crate::page::remake::named;
use crate::page::remake::replay::Change;
use crate::page::room::view::RoomView;
use crate::page::what_if::action::{Axis, WhatIfAction};
use crate::page::what_if::shown::ShownRoom;
use crate::page::what_if::view::{Values, WhatIfView};
use crate::runs::job::Job;
use crate::runs::trial::Timetable;

/// The most columns of the chart, and the longest label that fits under one of so many.
const COLUMNS_MAX: usize = 6;
const LABEL_CHARS_MAX: usize = 9;

/// The questions of a room, and the work on one of them.
pub(crate) struct Inquiry {
    premise: Premise,
    pub questions: Vec<Question>,
    /// The indexes of the question and of its variant.
    pub asked: (usize, usize),
    pair: Pair,
    pub sides: Sides,
    /// The variants in the chart.
    columns: Vec<usize>,
    /// Its size depends on the work of the two rooms, so it is planned after them.
    pub series: Job<SeedSeries>,
    pub is_stopped: bool,
}

impl Inquiry {
    /// Asks a question. What `earlier` has computed of it is kept.
    pub(crate) fn new(
        premise: Premise,
        questions: Vec<Question>,
        asked: (usize, usize),
        earlier: Option<Self>,
    ) -> Self {
        Self::going_on(
            premise,
            questions,
            asked,
            earlier.map(|it| (it.sides, it.series)),
        )
    }

    /// Asks another question about the same room.
    pub(crate) fn asking(self, asked: (usize, usize)) -> Self {
        Self::going_on(
            self.premise,
            self.questions,
            asked,
            Some((self.sides, self.series)),
        )
    }

    fn going_on(
        premise: Premise,
        questions: Vec<Question>,
        asked: (usize, usize),
        earlier: Option<(Sides, Job<SeedSeries>)>,
    ) -> Self {
        let pair = Pair::of(&premise, &questions[asked.0].variants[asked.1].change);
        let (sides, series) = earlier.unzip();
        Self {
            sides: Sides::of(pair.plans.clone(), sides),
            series: series.unwrap_or_else(|| Job::of(SeedSeries::of(Vec::new(), SEEDS))),
            columns: Vec::new(),
            is_stopped: false,
            premise,
            questions,
            asked,
            pair,
        }
    }

    /// Chooses the values and the number of other seeds, once the two rooms have run.
    pub(crate) fn plan_series(&mut self) {
        let question = self.question();
        let mut columns = nearest_first(question, self.asked.1);
        let (count, seeds) = SeedSeries::within_budget(columns.len(), self.sides.work_of_one());
        columns.truncate(count);
        sort::sort(&mut columns);

        let plans = Vec::from_iter(columns.iter().map(|&variant| match variant {
            _ if variant == question.own => self.pair.plans[0].clone(),
            _ if variant == self.asked.1 => self.pair.plans[1].clone(),
            _ => Pair::of(&self.premise, &question.variants[variant].change).plans[1].clone(),
        }));
        if self.series.work.plans != plans || self.series.work.seeds != seeds {
            self.series = Job::of(SeedSeries::of(plans, seeds));
        }
        self.series.is_running = !self.series.is_over();
        self.columns = columns;
    }

    pub(crate) fn question(&self) -> &Question {
        &self.questions[self.asked.0]
    }

    pub(crate) fn variant(&self) -> &Variant {
        &self.question().variants[self.asked.1]
    }

    /// Returns the variant of a run of the series.
    pub(crate) fn variant_of(&self, piece: u64) -> &Variant {
        &self.question().variants[self.columns[piece as usize % self.columns.len()]]
    }

    /// Returns the changed room, once it has run. Another run is there already.
    pub(crate) fn room_to_keep(&self) -> Option<&Timetable> {
        let can_keep =
            self.sides.readings().is_some() && !matches!(self.variant().change, Change::Run(_));
        can_keep.then_some(&self.pair.plans[1].room)
    }

    /// Returns the first caption of the changed room.
    pub(crate) fn story(&self) -> String {
        let rest = if self.pair.remarks.is_empty() {
            "everything else as it was"
        } else {
            "the same people and actions"
        };
        format!("{}, and {rest}.", self.variant().condition())
    }

    pub(crate) fn left_out(&self) -> &[Command] {
        &self.pair.left_out
    }

    /// Returns the sweep over its values, and the measure that the chart shows on the `wanted` axis.
    pub(crate) fn sweep(&self, wanted: Option<Axis>) -> Option<(String, Gauge)> {
        let axis = self.runs(&self.sides.readings()?).chart(&[], wanted).axis;
        Some((
            sweep_over(&self.premise, self.question())?,
            gauge_of(self.premise.plan.focus, axis),
        ))
    }

    pub(crate) fn is_working(&self) -> bool {
        self.sides.is_replaying() || !self.is_stopped && self.has_runs_left()
    }

    /// Returns what differs between the two rooms besides the change, and what the budget has left out, a sentence each.
    fn remarks(&self) -> Vec<String> {
        let mut remarks = [vec![self.pair.counted.clone()], self.pair.remarks.clone()].concat();
        let lost = named(self.pair.left_out.iter().chain(self.sides.refused()));
        remarks.extend(lost.map(|names| format!("The second room cannot repeat {names}.")));

        let wanted = nearest_first(self.question(), self.asked.1).len();
        remarks.extend(budget_remark(
            self.columns.len(),
            wanted,
            self.series.work.seeds,
        ));
        remarks
    }

    fn runs<'a>(&'a self, pair: &'a [Reading; 2]) -> Runs<'a> {
        let column = |variant| {
            self.columns
                .iter()
                .position(|it| *it == variant)
                .unwrap_or(0)
        };
        Runs {
            focus: self.premise.plan.focus,
            pair,
            series: &self.series.work,
            columns: [column(self.question().own), column(self.asked.1)],
        }
    }

    fn has_runs_left(&self) -> bool {
        self.sides.readings().is_none() || !self.series.is_over()
    }

    pub(crate) fn caption(&self) -> Caption {
        let Some(pair) = self.sides.readings() else {
            return Caption::plain(if self.is_stopped {
                "Stopped before there was an answer."
            } else {
                "Replaying both rooms…"
            });
        };
        let condition = self.variant().condition();
        let headline = answer::headline(&condition, self.premise.plan.focus, &pair);

        let mut caption = Caption::plain(&headline.rest);
        caption.lead = headline.strong;
        caption.second_line = match self.runs(&pair).verdict() {
            Some(verdict) => capital(&verdict),
            None if self.series.is_over() => String::new(),
            None => "Other seeds have yet to show whether that was luck.".to_owned(),
        };
        caption.button = self
            .room_to_keep()
            .map(|_| Button::new("Keep this change", Action::WhatIf(WhatIfAction::Keep)));
        caption.look = Look::Strong;
        caption.line_style = LineStyle::Plain;
        caption
    }

    pub(crate) fn view(
        &mut self,
        axis: Option<Axis>,
        playground: &RoomView,
        node_count: usize,
    ) -> WhatIfView {
        let pair = self.sides.readings();
        let rooms = pair.map(|pair| {
            [0, 1].map(|side| self.shown_room(side, &pair[side], playground, node_count))
        });
        let question = self.question();
        let labels = Vec::from_iter(
            self.columns
                .iter()
                .map(|variant| question.variants[*variant].short.clone()),
        );
        let others = question
            .variants
            .iter()
            .enumerate()
            .filter(|(index, _)| *index != question.own);

        let (done, all) = self.series.work.progress();
        let progress = match pair {
            None => format!("A room is at {}.", tenths(self.sides.now())),
            Some(_) => format!("{done} of {}", counted(all, "run")),
        };
        WhatIfView {
            subjects: self
                .questions
                .iter()
                .map(|it| (it.group, it.subject.clone()))
                .collect(),
            subject: self.asked.0,
            values: question.has_values().then(|| Values {
                others: others
                    .map(|(index, variant)| (index, variant.words.clone()))
                    .collect(),
                asked: self.asked.1,
                own: question.variants[question.own].words.clone(),
            }),
            remarks: self.remarks(),
            rooms,
            can_replay: self.sides.can_replay(),
            seeds: self.series.work.seeds,
            chart: pair.map(|pair| self.runs(&pair).chart(&labels, axis)),
            progress: self.has_runs_left().then_some((progress, !self.is_stopped)),
            can_sweep: sweep_over(&self.premise, question).is_some(),
            ..WhatIfView::default()
        }
    }

    fn shown_room(
        &mut self,
        side: usize,
        reading: &Reading,
        playground: &RoomView,
        node_count: usize,
    ) -> ShownRoom {
        let question = &self.questions[self.asked.0];
        let asked = &question.variants[self.asked.1];
        let own = &question.variants[question.own].name;
        let title = match side {
            0 if let Some(change) = &self.pair.our_change => format!("{own} with {change}"),
            0 => format!("Your room: {own}"),
            _ if matches!(asked.change, Change::Without(_)) => format!("What if {}", asked.name),
            _ => format!("What if: {}", asked.name),
        };
        let has_own_shape = side == 1 && matches!(asked.change, Change::Shape { .. });

        let side = &mut self.sides.sides[side];
        let (snapshot, mut room) = side.picture();
        if snapshot.nodes.len() == node_count && !has_own_shape {
            Rc::make_mut(&mut room).seats = playground.seats.clone();
        }
        let (mut result, cost) = answer::figures(side.measurement.plan.focus, reading);
        // The result would contradict a picture that is not there yet.
        if let Some(time) = side.replay_time() {
            result = Phrase {
                strong: elapsed(time),
                rest: "into the replay".to_owned(),
            };
        }
        ShownRoom {
            title,
            snapshot,
            room,
            animation: side.animation.clone(),
            result,
            cost,
        }
    }
}

/// Returns the variants for the chart: the two of the question, and then their nearest neighbours if there is space.
fn nearest_first(question: &Question, asked: usize) -> Vec<usize> {
    let is_race = matches!(question.variants[asked].change, Change::Protocol(_));
    let has_space = !is_race
        && question
            .variants
            .iter()
            .all(|variant| variant.short.chars().count() <= LABEL_CHARS_MAX);
    let mut columns = Vec::from_iter(0..question.variants.len());
    sort::sort_by_key(&mut columns, |index| {
        index.abs_diff(question.own).min(index.abs_diff(asked))
    });
    columns.truncate(if has_space { COLUMNS_MAX } else { 2 });
    columns
}

/// Says what the budget has left of a chart with `wanted` values. No values mean that the chart is not planned yet.
pub(super) fn budget_remark(values: usize, wanted: usize, seeds: u64) -> Option<String> {
    if values == 0 || values == wanted && seeds == SEEDS {
        None
    } else if seeds == 0 {
        Some("These runs take too long to repeat with other seeds.".to_owned())
    } else {
        let [values, seeds] = [counted(values as u64, "value"), counted(seeds, "seed")];
        Some(format!(
            "These runs take long, so the chart has only {values} with {seeds} each."
        ))
    }
}
