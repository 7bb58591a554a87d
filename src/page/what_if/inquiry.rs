//! The work on one question: its two rooms, and the runs with other seeds.

use super::answer::{Answer, Evidence};
use super::circumstance::{circumstance, links_of_flood};
use super::pair::Pair;
use super::premise::{Premise, is_fault};
use super::questions::{Question, Variant};
use super::results::Results;
use super::shown::Sides;
use super::stage::{Stage, condition_in_words};
use crate::base::sort;
use crate::experiments::what_if::{SEEDS, SeedSeries};
use crate::page::remake::replay::Change;
use crate::page::rules::rule_numbers::ROUND_LABEL;
use crate::protocol::safeguard::{Condition, Price, Quantity};
use crate::runs::job::Job;

pub(super) mod showing;

/// The most columns of a chart, and the longest label that fits under one of so many.
const COLUMNS_MAX: usize = 6;
const LABEL_CHARS_MAX: usize = 9;

/// What is asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Asked {
    /// The indexes of the question and of its variant.
    pub question: usize,
    pub variant: usize,
    /// Whether it is asked under its danger; `None` leaves that to the room.
    pub is_staged: Option<bool>,
}

impl Asked {
    /// Returns the way in which the question at an index is asked first.
    pub(super) fn first(index: usize, question: &Question) -> Self {
        Self {
            question: index,
            variant: question.first,
            is_staged: None,
        }
    }
}

/// The questions of a room, and the work on one of them.
pub(crate) struct Inquiry {
    premise: Premise,
    pub questions: Vec<Question>,
    pub asked: Asked,
    /// `None` if it is about the room as it is.
    danger: Option<Stage>,
    pair: Pair,
    /// They first run with the visitor's seed, and then with the one that shows the answer, if that is another.
    pub sides: Sides,
    /// The variants in the charts; none until the two rooms have run.
    columns: Vec<usize>,
    /// A plan for each column, and then another for each if the price has its own condition.
    pub series: Job<SeedSeries>,
    answer: Option<Answer>,
    /// The words for the seed of the pictures, once that is chosen.
    seed: Option<[String; 2]>,
    pub is_stopped: bool,
}

impl Inquiry {
    /// Asks a question. The series of `earlier` is kept if it is the same.
    pub(crate) fn new(
        premise: Premise,
        questions: Vec<Question>,
        asked: Asked,
        earlier: Option<Job<SeedSeries>>,
    ) -> Self {
        let question = &questions[asked.question];
        let changes =
            [question.own, asked.variant].map(|variant| &question.variants[variant].change);
        let staged = question
            .safeguard
            .filter(|_| asked.is_staged.unwrap_or(!premise.has_fault()));
        let danger = staged.map(|safeguard| {
            Stage::of(&premise, safeguard.number, safeguard.danger, safeguard.harm)
        });
        let pair = match &danger {
            Some(stage) => Pair::staged(&premise, stage, changes),
            None => Pair::of(&premise, changes[1]),
        };
        Self {
            sides: Sides::of(pair.plans.clone()),
            series: earlier.unwrap_or_else(|| Job::of(SeedSeries::of(Vec::new(), SEEDS))),
            columns: Vec::new(),
            answer: None,
            seed: None,
            is_stopped: false,
            premise,
            questions,
            asked,
            danger,
            pair,
        }
    }

    /// Asks another question about the same room.
    pub(crate) fn asking(self, asked: Asked) -> Self {
        Self::new(self.premise, self.questions, asked, Some(self.series))
    }

    pub(crate) fn question(&self) -> &Question {
        &self.questions[self.asked.question]
    }

    pub(crate) fn variant(&self) -> &Variant {
        &self.question().variants[self.asked.variant]
    }

    /// Returns the variant of a run of the series.
    pub(crate) fn variant_of(&self, piece: u64) -> &Variant {
        &self.question().variants[self.columns[piece as usize % self.columns.len()]]
    }

    /// Does the next part of the work that is not the series or a replay. Returns whether the pictures have just become ready.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        let had_pictures = self.has_pictures();
        self.sides.work(is_late);
        if self.columns.is_empty() && self.sides.readings().is_some() {
            self.plan_series();
        }
        if !self.columns.is_empty()
            && self.series.work.seeds > 0
            && self.series.is_over()
            && self.answer.is_none()
        {
            self.conclude();
        }
        self.has_pictures() && !had_pictures
    }

    /// Chooses the values and the number of other seeds, once the work of a run is known.
    fn plan_series(&mut self) {
        let question = self.question();
        let price = question.safeguard.zip(self.price_condition());
        let price = price.map(|(safeguard, (condition, quantity))| {
            Stage::of(&self.premise, safeguard.number, condition, quantity)
        });
        let work = self.sides.work_of_one() * (1 + u64::from(price.is_some()));
        let mut columns = nearest_first(question, self.asked.variant);
        let (count, seeds) = SeedSeries::within_budget(columns.len(), work);
        // Another run is one history, and not a setting to try out.
        let seeds = if matches!(self.variant().change, Change::Run(_)) {
            0
        } else {
            seeds
        };
        columns.truncate(count);
        sort::sort(&mut columns);

        let change = |variant: &usize| &question.variants[*variant].change;
        let mut plans = Vec::from_iter(columns.iter().map(|variant| match &self.danger {
            _ if *variant == question.own => self.pair.plans[0].clone(),
            Some(stage) => stage.plan(change(variant)),
            None => Pair::of(&self.premise, change(variant)).plans[1].clone(),
        }));
        plans.extend(
            price
                .iter()
                .flat_map(|stage| columns.iter().map(|variant| stage.plan(change(variant)))),
        );

        if self.series.work.plans != plans || self.series.work.seeds != seeds {
            self.series = Job::of(SeedSeries::of(plans, seeds));
        }
        self.series.is_running = !self.series.is_over();
        self.columns = columns;
        if seeds == 0 || self.shows_own_runs() {
            let words = match &self.variant().change {
                Change::Run(other) if other.seed != self.premise.plan.room.seed => {
                    "With its own seed"
                }
                _ if self.is_own_room() => "With your seed",
                _ => "One run",
            };
            self.seed = Some([words; 2].map(str::to_owned));
        }
    }

    fn price_condition(&self) -> Option<(Condition, Quantity)> {
        match self.question().safeguard?.price {
            Price::Under(condition, quantity) => Some((condition, quantity)),
            Price::Of(_) | Price::Unseen(_) => None,
        }
    }

    /// Returns whether the rooms have the visitor's history.
    fn is_own_room(&self) -> bool {
        self.danger.is_none() && !matches!(self.variant().change, Change::Crowd(_))
    }

    /// Returns whether the question is about what the visitor has done or typed, so that another seed would tell another story.
    fn shows_own_runs(&self) -> bool {
        !self.question().has_values() || self.is_own_room() && self.premise.has_fault()
    }

    fn condition_in_words(&self, staged: Option<Condition>) -> String {
        match staged {
            Some(condition) => condition_in_words(&self.premise, &condition),
            None if self.is_own_room() => "in your room".to_owned(),
            None => "in a new room".to_owned(),
        }
    }

    /// Returns the results of the plans from the `first` on.
    fn results(&self, first: usize, condition: Option<Condition>) -> Results {
        let series = &self.series.work;
        let columns = (first..first + self.columns.len()).map(|plan| {
            series
                .readings(plan)
                .map(|(piece, reading)| (piece, *reading))
                .collect()
        });
        let compared = [self.question().own, self.asked.variant].map(|variant| {
            self.columns
                .iter()
                .position(|it| *it == variant)
                .unwrap_or(0)
        });
        let words = self.condition_in_words(condition);
        let change = &self.variant().change;
        let plan = &series.plans[first];
        let results = Results {
            is_per_node: matches!(change, Change::Size { .. } | Change::Crowd(_)),
            ..Results::new(plan.focus, columns.collect(), compared, words)
        };
        // The endless talk may be the very price of a number.
        let results = if self.question().safeguard.is_none() {
            results.for_the_book()
        } else {
            results
        };
        // The wait is the very thing that a question about the fault asks for.
        results.waiting_for(
            plan.time_to_repair()
                .filter(|_| condition.is_none() && !matches!(change, Change::Without(_))),
        )
    }

    /// Says that the measured book is not the first after a fault, if the question is about a fault that an earlier book mends.
    fn mended_fault(&self) -> Option<String> {
        let is_about_fault = match &self.variant().change {
            Change::Add(added) => added.iter().any(|(_, command)| is_fault(command)),
            change => matches!(change, Change::Without(_)),
        };
        self.pair.first_book.filter(|_| is_about_fault)?;
        Some("This is the second book after the fault. The first, which mends the damage, may take longer.".to_owned())
    }

    pub(super) fn evidence(&self) -> Evidence {
        let question = self.question();
        let label = |variant: &usize| match &question.variants[*variant].short {
            short if *variant == question.own && question.has_values() && short != "yours" => {
                format!("{short}, yours")
            }
            short => short.clone(),
        };
        let own = if question.has_values() {
            question.variants[question.own].condition()
        } else {
            "As it is".to_owned()
        };
        let results = self.results(0, self.danger.as_ref().map(|stage| stage.condition));
        let variants = Vec::from_iter(
            self.columns
                .iter()
                .map(|variant| &question.variants[*variant]),
        );
        // Any other safeguard has its own reason.
        let needs_reason = question.safeguard.is_none() || question.label == Some(ROUND_LABEL);
        let circumstance =
            circumstance(&variants, &self.series.work.plans, &results).filter(|_| needs_reason);
        Evidence {
            circumstance: self
                .mended_fault()
                .or(circumstance)
                .or_else(|| links_of_flood(&variants, results.focus)),
            safeguard: question.safeguard,
            is_staged: self.danger.is_some(),
            has_visitors_event: self.pair.plans[0].added.is_none(),
            results,
            of_price: self
                .price_condition()
                .map(|(condition, _)| self.results(self.columns.len(), Some(condition))),
            beginnings: [own, self.variant().condition()],
            labels: self.columns.iter().map(label).collect(),
        }
    }

    /// Makes the answer, and lets the pictures run with a seed that shows it.
    fn conclude(&mut self) {
        let evidence = self.evidence();
        let answer = evidence.answer();
        if self.seed.is_none() {
            let results = &evidence.results;
            let seed = results.telling_seed(answer.danger);
            let runs = results.compared.map(|column| results.columns[column][seed]);
            self.sides = Sides::of(runs.map(|(piece, _)| self.series.work.plan(piece)));
            self.seed = Some([0, 1].map(|side| {
                let values = results.values(answer.danger, results.compared[side]);
                let value = results.value(answer.danger, &runs[side].1);
                match values.iter().filter(|other| Some(**other) == value).count() {
                    1 if answer.danger.is_harm() => "The only such run".to_owned(),
                    alike if answer.danger.is_harm() && alike > 0 && 2 * alike < values.len() => {
                        format!("One of {alike} such runs")
                    }
                    _ => "A typical run".to_owned(),
                }
            }));
        }
        // Typed commands and faults are shown to their end.
        if self.question().has_values() {
            self.sides.stop_at_first(answer.danger);
        }
        self.answer = Some(answer);
    }

    fn has_pictures(&self) -> bool {
        let waits_for_answer =
            self.question().has_values() && self.series.work.seeds > 0 && self.answer.is_none();
        self.seed.is_some() && !waits_for_answer && self.sides.is_ready()
    }

    pub(crate) fn has_series_left(&self) -> bool {
        !self.columns.is_empty() && !self.series.is_over()
    }

    fn has_runs_left(&self) -> bool {
        !self.has_pictures() || self.series.work.seeds > 0 && self.answer.is_none()
    }

    pub(crate) fn is_working(&self) -> bool {
        self.sides.is_replaying() || !self.is_stopped && self.has_runs_left()
    }

    fn can_keep(&self) -> bool {
        !self.columns.is_empty() && !matches!(self.variant().change, Change::Run(_))
    }

    /// Returns the visitor's room with the change and without any staged danger, and its first caption. Another run is there already.
    pub(crate) fn room_to_keep(&self) -> Option<(Pair, String)> {
        let pair = self
            .can_keep()
            .then(|| Pair::of(&self.premise, &self.variant().change))?;
        let rest = match self.variant().change {
            Change::Crowd(_) => "the same protocols and settings",
            _ if pair.remarks.is_empty() => "everything else as it was",
            _ => "the same people and actions",
        };
        Some((pair, format!("{}, and {rest}.", self.variant().condition())))
    }
}

/// Returns the variants for the charts: the two of the question, and if there is space, those between them and then the nearest.
fn nearest_first(question: &Question, asked: usize) -> Vec<usize> {
    let is_race = matches!(question.variants[asked].change, Change::Protocol(_));
    let has_space = !is_race
        && question
            .variants
            .iter()
            .all(|variant| variant.short.chars().count() <= LABEL_CHARS_MAX);
    let is_size = matches!(
        question.variants[asked].change,
        Change::Size { .. } | Change::Crowd(_)
    );
    // The largest room takes most of the work, and the budget knows only the two of the question.
    let end = if is_size {
        question.own.max(asked) + 2
    } else {
        usize::MAX
    };
    let mut columns = Vec::from_iter(0..question.variants.len().min(end));
    sort::sort_by_key(&mut columns, |index| {
        let distance = index.abs_diff(question.own).min(index.abs_diff(asked));
        let is_between = (question.own.min(asked)..=question.own.max(asked)).contains(index);
        (!is_between, distance)
    });
    columns.truncate(if has_space { COLUMNS_MAX } else { 2 });
    columns
}
