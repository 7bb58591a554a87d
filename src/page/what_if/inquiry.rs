//! The work on one question: its two rooms, the runs with other seeds, and what the view says of them.

use std::rc::Rc;

use super::answer::{Answer, Evidence};
use super::outcome::of_two_runs;
use super::pair::Pair;
use super::premise::Premise;
use super::questions::{Question, Variant};
use super::results::Results;
use super::shown::{ShownRoom, Sides};
use super::stage::{Stage, condition_in_words};
use crate::base::english::{counted, listed};
use crate::base::sort;
use crate::base::time::tenths;
use crate::command::Command;
use crate::experiments::what_if::{SEEDS, SeedSeries};
use crate::page::action::Action;
use crate::page::caption::parts::{LineStyle, Look};
use crate::page::caption::{Button, Caption};
use crate::page::remake::named;
use crate::page::remake::replay::Change;
use crate::page::room::view::RoomView;
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::view::{Values, WhatIfView};
use crate::protocol::safeguard::{Condition, Price, Quantity};
use crate::runs::job::Job;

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
            self.seed = Some([(); 2].map(|()| {
                if self.is_own_room() {
                    "With your seed"
                } else {
                    "One run"
                }
                .to_owned()
            }));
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
        let words = match condition {
            Some(condition) => condition_in_words(&self.premise, &condition),
            None if self.is_own_room() => "in your room".to_owned(),
            None => "in a new room".to_owned(),
        };
        let change = &self.variant().change;
        let plan = &series.plans[first];
        let results = Results {
            is_per_node: matches!(change, Change::Size { .. } | Change::Crowd(_)),
            ..Results::new(plan.focus, columns.collect(), compared, words)
        };
        // The wait is the very thing that a question about the fault asks for.
        results.waiting_for(
            plan.time_to_repair()
                .filter(|_| condition.is_none() && !matches!(change, Change::Without(_))),
        )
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
        Evidence {
            safeguard: question.safeguard,
            is_staged: self.danger.is_some(),
            results: self.results(0, self.danger.as_ref().map(|stage| stage.condition)),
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

    /// Returns what differs between the two rooms besides the change, and what the budget has left out, a sentence each.
    fn remarks(&self) -> Vec<String> {
        let mut remarks = [vec![self.pair.counted.clone()], self.pair.remarks.clone()].concat();
        remarks.extend(self.dependants());
        let lost = named(self.pair.left_out.iter().chain(self.sides.refused()));
        remarks.extend(lost.map(|names| format!("The second room cannot repeat {names}.")));

        if !matches!(self.variant().change, Change::Run(_)) {
            let wanted = nearest_first(self.question(), self.asked.variant).len();
            remarks.extend(budget_remark(
                self.columns.len(),
                wanted,
                self.series.work.seeds,
            ));
        }
        remarks.retain(|remark| !remark.is_empty());
        remarks
    }

    /// Names the other numbers that have to move with the one that is asked about.
    fn dependants(&self) -> Option<String> {
        let (Change::Set(Command::Protocol(config)), Some(entry)) =
            (&self.variant().change, self.premise.entry)
        else {
            return None;
        };
        let ours = self.premise.room.choice();
        let moved = entry
            .guide
            .labels
            .iter()
            .enumerate()
            .filter(|(index, label)| {
                Some(**label) != self.question().label
                    && config.option(entry.layer, *index) != ours.option(entry.layer, *index)
            });
        let moved = Vec::from_iter(moved.map(|(index, label)| {
            format!("“{label}” {}", config.option_in_words(entry.layer, index))
        }));
        (!moved.is_empty()).then(|| format!("That value also makes {}.", listed(&moved)))
    }

    pub(crate) fn caption(&self) -> Caption {
        let two_runs = self
            .sides
            .readings()
            .filter(|_| !self.columns.is_empty() && self.series.work.seeds == 0);
        let focus = self.pair.plans[0].focus;
        let two_runs =
            two_runs.map(|readings| of_two_runs(&self.variant().condition(), focus, &readings));
        let mut caption = match self
            .answer
            .as_ref()
            .map(|answer| &answer.headline)
            .or(two_runs.as_ref())
        {
            Some(headline) => {
                let mut caption = Caption::plain(&headline.rest);
                caption.lead.clone_from(&headline.strong);
                caption
            }
            None if self.is_stopped => Caption::plain("Stopped before there was an answer."),
            None => Caption::plain("Running both rooms, with many seeds…"),
        };

        caption.second_line = self
            .answer
            .as_ref()
            .map(|answer| answer.second_line.clone())
            .unwrap_or_default();
        let keep = self
            .can_keep()
            .then(|| Button::new("Keep this change", Action::WhatIf(WhatIfAction::Keep)));
        let untested = self.question().safeguard.filter(|_| {
            self.answer
                .as_ref()
                .is_some_and(|answer| answer.is_untested)
        });
        (caption.button, caption.look) = match untested {
            Some(safeguard) => {
                let label = format!("Try it {}", safeguard.danger.words);
                (
                    Some(Button::new(
                        label,
                        Action::WhatIf(WhatIfAction::Stage(true)),
                    )),
                    Look::Strong,
                )
            }
            None => (keep, Look::Outlined),
        };
        caption.line_style = LineStyle::Plain;
        caption
    }

    pub(crate) fn view(&mut self, playground: &RoomView, node_count: usize) -> WhatIfView {
        let rooms = self
            .has_pictures()
            .then(|| [0, 1].map(|side| self.shown_room(side, playground, node_count)));
        let question = self.question();
        let others = question
            .variants
            .iter()
            .enumerate()
            .filter(|(index, _)| *index != question.own);
        let progress = match self.series.work.progress() {
            _ if self.columns.is_empty() => format!("A room is at {}.", tenths(self.sides.now())),
            (done, all) => format!("{done} of {}", counted(all, "run")),
        };
        WhatIfView {
            subjects: self
                .questions
                .iter()
                .map(|it| (it.group, it.subject.clone()))
                .collect(),
            subject: self.asked.question,
            values: question.has_values().then(|| Values {
                others: others
                    .map(|(index, variant)| (index, variant.words.clone()))
                    .collect(),
                asked: self.asked.variant,
                own: question.variants[question.own].words.clone(),
            }),
            danger: question.safeguard.map(|it| {
                (
                    condition_in_words(&self.premise, &it.danger),
                    self.danger.is_some(),
                )
            }),
            remarks: self.remarks(),
            can_replay: rooms.is_some() && self.sides.can_replay(),
            rooms,
            has_series: self.columns.is_empty() || self.series.work.seeds > 0,
            charts: self.answer.as_ref().map(|answer| answer.charts.clone()),
            progress: self.has_runs_left().then_some((progress, !self.is_stopped)),
            ..WhatIfView::default()
        }
    }

    fn shown_room(&mut self, side: usize, playground: &RoomView, node_count: usize) -> ShownRoom {
        let question = self.question();
        let asked = self.variant();
        let own = &question.variants[question.own].name;
        let title = match side {
            0 if let Some(change) = &self.pair.our_change => format!("{own} with {change}"),
            0 if self.is_own_room() => format!("Your room: {own}"),
            0 => format!("As in your room: {own}"),
            _ if matches!(asked.change, Change::Without(_)) => format!("What if {}", asked.name),
            _ => format!("What if: {}", asked.name),
        };
        let has_own_shape = side == 1 && matches!(asked.change, Change::Shape { .. });

        let seed = self.seed.as_ref().map_or("", |seed| &seed[side]);
        let mut shown = self.sides.shown(side, title, seed);
        if shown.snapshot.nodes.len() == node_count && !has_own_shape {
            Rc::make_mut(&mut shown.room).seats = playground.seats.clone();
        }
        shown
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
    let mut columns = Vec::from_iter(0..question.variants.len());
    sort::sort_by_key(&mut columns, |index| {
        let distance = index.abs_diff(question.own).min(index.abs_diff(asked));
        let is_between = (question.own.min(asked)..=question.own.max(asked)).contains(index);
        (!is_between, distance)
    });
    columns.truncate(if has_space { COLUMNS_MAX } else { 2 });
    columns
}

/// Says what the budget has left of charts with `wanted` values. No values mean that they are not planned yet.
pub(super) fn budget_remark(values: usize, wanted: usize, seeds: u64) -> Option<String> {
    if values == 0 || values == wanted && seeds == SEEDS {
        None
    } else if seeds == 0 {
        Some(
            "These runs take too long to repeat with other seeds, so the result may be luck."
                .to_owned(),
        )
    } else {
        let [values, seeds] = [counted(values as u64, "value"), counted(seeds, "seed")];
        Some(format!(
            "These runs take long, so the charts have only {values} with {seeds} each."
        ))
    }
}
