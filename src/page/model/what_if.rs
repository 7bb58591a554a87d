//! The state of *What if*: the question that is asked, its two rooms, and the runs with other seeds. `page/what_if.rs` has the logic.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use crate::base::english::{capital, counted};
use crate::base::sort;
use crate::base::time::{SimTime, elapsed, tenths};
use crate::base::time_slice::in_slices;
use crate::display::question::Phrase;
use crate::experiments::job::{Job, JobSpec};
use crate::experiments::what_if::{Reading, SeedSeries, Trial};
use crate::history::runs::RunId;
use crate::message::NodeId;
use crate::page::action::{Action, Axis, SweepAction, View, WhatIfAction};
use crate::page::caption::parts::{LineStyle, Look};
use crate::page::caption::{Button, Caption};
use crate::page::room::fit::Fitted;
use crate::page::room::following::Choice;
use crate::page::room_view::RoomView;
use crate::page::what_if::luck::Runs;
use crate::page::what_if::premise::Premise;
use crate::page::what_if::questions::{Question, questions};
use crate::page::what_if::shown::Sides;
use crate::page::what_if::sweep::sweep_over;
use crate::page::what_if::variation::{self, Pair};
use crate::page::what_if::{ShownRoom, Values, WhatIfView, answer};
use crate::protocol::guide::Entry;
use crate::recording::{Recording, TimedCommand, written};

/// The most columns of the chart, and the longest label that fits under one of so many.
const COLUMNS_MAX: usize = 6;
const LABEL_CHARS_MAX: usize = 9;

#[derive(Default)]
pub(crate) struct WhatIfState {
    /// The subject and the value that the visitor has chosen, in their words: the list changes with the room.
    wanted: Option<(String, String)>,
    axis: Option<Axis>,
    /// What the inquiry was made from.
    source: Option<Source>,
    inquiry: Option<Inquiry>,
    pub view: Option<Rc<WhatIfView>>,
    pub caption: Option<Caption>,
}

#[derive(PartialEq)]
struct Source {
    run: RunId,
    /// The number of the run's commands, given or to come.
    commands: usize,
    entry: Option<Entry>,
    followed: Option<NodeId>,
}

/// The questions of a room, and the work on one of them.
struct Inquiry {
    premise: Premise,
    questions: Vec<Question>,
    /// The indexes of the question and of its variant.
    asked: (usize, usize),
    /// From which event on the two rooms are measured, as a sentence.
    counted: String,
    /// What else differs between the two rooms, a sentence each.
    differences: Vec<String>,
    sides: Sides,
    /// The variants in the chart.
    columns: Vec<usize>,
    series: Job<SeedSeries>,
    is_stopped: bool,
    /// The run of a dot that is to be opened, and the name of its variant.
    opening: Option<(Trial, String)>,
}

impl Inquiry {
    /// Asks a question. What `earlier` has computed of it is kept.
    fn new(
        premise: Premise,
        questions: Vec<Question>,
        asked: (usize, usize),
        earlier: Option<(Sides, Job<SeedSeries>)>,
    ) -> Self {
        let question = &questions[asked.0];
        let Pair {
            plans,
            counted,
            remarks,
        } = Pair::of(&premise, &question.variants[asked.1].change);
        let columns = columns(question, asked.1);
        let column_plans = Vec::from_iter(columns.iter().map(|&variant| match variant {
            _ if variant == question.own => plans[0].clone(),
            _ if variant == asked.1 => plans[1].clone(),
            _ => Pair::of(&premise, &question.variants[variant].change).plans[1].clone(),
        }));

        let (sides, series) = earlier.unzip();
        let mut series = series
            .filter(|job| job.work.plans == column_plans)
            .unwrap_or_else(|| Job::of(SeedSeries::of(column_plans)));
        series.is_running = !series.is_over();
        Self {
            counted,
            differences: remarks,
            sides: Sides::of(plans, sides),
            premise,
            questions,
            asked,
            columns,
            series,
            is_stopped: false,
            opening: None,
        }
    }

    fn question(&self) -> &Question {
        &self.questions[self.asked.0]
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

    fn caption(&self) -> Caption {
        let Some(pair) = self.sides.readings() else {
            return Caption::plain(if self.is_stopped {
                "Stopped before there was an answer."
            } else {
                "Replaying both rooms…"
            });
        };
        let condition = self.question().variants[self.asked.1].condition();
        let headline = answer::headline(&condition, self.premise.plan.focus, &pair);

        let mut caption = Caption::plain(&headline.rest);
        caption.lead = headline.strong;
        caption.second_line = match self.runs(&pair).verdict() {
            Some(verdict) => capital(&verdict),
            None if self.series.is_over() => String::new(),
            None => "Other seeds have yet to show whether that was luck.".to_owned(),
        };
        caption.button = Some(Button::new(
            "Keep this change",
            Action::WhatIf(WhatIfAction::Keep),
        ));
        caption.look = Look::Strong;
        caption.line_style = LineStyle::Plain;
        caption
    }

    fn view(&mut self, axis: Option<Axis>, playground: &RoomView, node_count: usize) -> WhatIfView {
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
            values: (!question.is_about_fault()).then(|| Values {
                others: others
                    .map(|(index, variant)| (index, variant.words.clone()))
                    .collect(),
                asked: self.asked.1,
                own: question.variants[question.own].words.clone(),
            }),
            remarks: [vec![self.counted.clone()], self.differences.clone()].concat(),
            rooms,
            can_replay: self.sides.can_replay(),
            chart: pair.map(|pair| self.runs(&pair).chart(&labels, axis)),
            progress: self.has_runs_left().then_some((progress, !self.is_stopped)),
            can_sweep: sweep_over(&self.premise, question).is_some(),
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
        let title = match side {
            0 => format!("Your room: {}", question.variants[question.own].name),
            _ if question.is_about_fault() => format!("What if {}", asked.name),
            _ => format!("What if: {}", asked.name),
        };
        let has_own_shape = side == 1 && matches!(asked.change, variation::Change::Shape { .. });

        let side = &mut self.sides.sides[side];
        let (snapshot, mut room) = side.picture();
        if snapshot.nodes.len() == node_count && !has_own_shape {
            Rc::make_mut(&mut room).seats = playground.seats.clone();
        }
        let (mut result, cost) = answer::figures(side.plan.focus, reading);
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

/// Returns the variants in the chart: the two of the question, and their nearest neighbours if there is space.
fn columns(question: &Question, asked: usize) -> Vec<usize> {
    let is_race = matches!(
        question.variants[asked].change,
        variation::Change::Protocol(_)
    );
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
    sort::sort(&mut columns);
    columns
}

impl WhatIfState {
    /// Drops everything except the question, because the view is no longer visible.
    pub(super) fn hide(&mut self) {
        *self = Self {
            wanted: self.wanted.take(),
            ..Self::default()
        };
    }

    pub(super) fn is_working(&self) -> bool {
        self.inquiry.as_ref().is_some_and(|inquiry| {
            inquiry.opening.is_some()
                || inquiry.sides.is_replaying()
                || !inquiry.is_stopped && inquiry.has_runs_left()
        })
    }

    /// Asks the question that the visitor wants, or else the room's first.
    fn ask(&mut self, premise: Premise, earlier: Option<(Sides, Job<SeedSeries>)>) {
        let (questions, first) = questions(&premise);
        let (subject, value) = self.wanted.clone().unzip();
        let index = questions
            .iter()
            .position(|it| Some(&it.subject) == subject.as_ref());
        let question = &questions[index.unwrap_or(first)];
        let variant = question
            .variants
            .iter()
            .position(|it| Some(&it.words) == value.as_ref());
        let variant = variant
            .filter(|variant| index.is_some() && *variant != question.own)
            .unwrap_or(question.first);
        self.inquiry = Some(Inquiry::new(
            premise,
            questions,
            (index.unwrap_or(first), variant),
            earlier,
        ));
    }

    /// Asks another question about the same room. `pick` returns its index and that of its variant.
    fn ask_again(&mut self, pick: impl FnOnce(&Inquiry) -> Option<(usize, usize)>) {
        let Some(asked) = self.inquiry.as_ref().and_then(pick) else {
            return;
        };
        self.inquiry = self
            .inquiry
            .take()
            .map(|it| Inquiry::new(it.premise, it.questions, asked, Some((it.sides, it.series))));
        let question = self.inquiry.as_ref().map(Inquiry::question);
        self.wanted = question.map(|question| {
            (
                question.subject.clone(),
                question.variants[asked.1].words.clone(),
            )
        });
        self.axis = None;
    }
}

impl Model {
    /// Returns whether the view asks a question, and does not show two runs that the visitor or a lesson has chosen.
    pub(crate) fn asks_what_if(&self) -> bool {
        self.stage.view == View::Compare
            && !self.comparison.is_wanted(&self.session.history)
            && self.place().has_room()
            && !self.route.has_lesson()
    }

    pub(super) fn refresh_what_if(&mut self) {
        if !self.asks_what_if() {
            return self.what_if.hide();
        }
        self.renew_inquiry();

        let state = &mut self.what_if;
        let view = state
            .inquiry
            .as_mut()
            .map(|inquiry| inquiry.view(state.axis, &self.story.room, self.snapshot.nodes.len()));
        if state.view.as_deref() != view.as_ref() {
            state.view = view.map(Rc::new);
        }
        state.caption = Some(state.inquiry.as_ref().map_or_else(
            || Caption::plain("To ask what if, the room needs two nodes that are running."),
            Inquiry::caption,
        ));
    }

    /// Asks the question anew if the visitor has changed the room.
    fn renew_inquiry(&mut self) {
        let run = self.session.history.current();
        let followed = match self.story.subject.choice() {
            Choice::News(news) => Some(news.origin),
            Choice::BookOf(origin) => Some(origin),
            _ => None,
        };
        let source = Source {
            run: run.id,
            commands: run.live().commands().len() + run.to_come().len(),
            entry: self.story.room.rules,
            followed,
        };
        let state = &mut self.what_if;
        if state.source.as_ref() == Some(&source) {
            return;
        }

        let premise = Premise::of(run.recording(), run.live(), source.entry, followed);
        state.source = Some(source);
        let earlier = state
            .inquiry
            .take()
            .map(|inquiry| (inquiry.sides, inquiry.series));
        if let Some(premise) = premise {
            state.ask(premise, earlier);
        }
    }

    /// Advances the two rooms, their replay and the other seeds. Returns whether there is a new result to show at once.
    pub(super) fn work_on_what_if(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool) -> bool {
        let Some(inquiry) = &mut self.what_if.inquiry else {
            return true;
        };
        if let Some((trial, _)) = &mut inquiry.opening {
            let is_over =
                in_slices(is_late, || trial.advance(SimTime::MAX).then_some(())).is_some();
            if let Some((trial, name)) = inquiry.opening.take_if(|_| is_over) {
                self.open_dot(&trial, &name);
            }
            return is_over;
        }

        if inquiry.sides.readings().is_none() {
            inquiry.sides.work(is_late);
            let is_answered = inquiry.sides.readings().is_some();
            if is_answered {
                if !self.appearance.is_still {
                    inquiry.sides.begin_replay();
                }
                let headline = inquiry.caption().headline();
                self.say(headline);
            }
            return is_answered;
        }

        if inquiry.sides.is_replaying() {
            inquiry.sides.replay(now_ms, is_late);
        }
        if !inquiry.is_stopped && !inquiry.series.is_over() {
            self.env.advance_job(&mut inquiry.series, is_late);
            if inquiry.series.is_over() {
                let verdict = inquiry.caption().second_line;
                self.say(verdict);
            }
        }
        !self.what_if.is_working()
    }

    pub(super) fn act_on_what_if(&mut self, action: WhatIfAction) {
        if matches!(action, WhatIfAction::Open | WhatIfAction::AskAbout(_)) {
            self.comparison.leave(&self.session.history);
            self.show_room();
            self.show_view(View::Compare);
            self.changed(Change::Run);
        }

        let state = &mut self.what_if;
        let with_first =
            |inquiry: &Inquiry, index: usize| Some((index, inquiry.questions.get(index)?.first));
        match (action, &mut state.inquiry) {
            (WhatIfAction::Type, _) => return self.compare_by_hand(),
            (WhatIfAction::Open, _) | (_, None) => {}
            (WhatIfAction::Ask(index), _) => state.ask_again(|inquiry| with_first(inquiry, index)),
            (WhatIfAction::AskAbout(label), _) => {
                state.ask_again(|inquiry| {
                    with_first(
                        inquiry,
                        inquiry
                            .questions
                            .iter()
                            .position(|it| it.label == Some(label))?,
                    )
                });
            }
            (WhatIfAction::Choose(variant), _) => {
                state.ask_again(|inquiry| {
                    (variant < inquiry.question().variants.len())
                        .then_some((inquiry.asked.0, variant))
                });
            }
            (WhatIfAction::Show(axis), _) => state.axis = Some(axis),
            (WhatIfAction::Run(is_running), Some(inquiry)) => inquiry.is_stopped = !is_running,
            (WhatIfAction::Replay, Some(inquiry)) => inquiry.sides.begin_replay(),
            (WhatIfAction::OpenDot(piece), Some(inquiry)) => {
                let variant = inquiry.columns[piece as usize % inquiry.columns.len()];
                let name = inquiry.question().variants[variant].name.clone();
                inquiry.opening = Some((inquiry.series.work.begin(piece), name));
            }
            (WhatIfAction::Keep, _) => return self.keep_change(),
            (WhatIfAction::Sweep, Some(inquiry)) => {
                let text = sweep_over(&inquiry.premise, inquiry.question());
                return text.map_or((), |text| self.act(Action::Sweep(SweepAction::Begin(text))));
            }
        }
        self.changed(Change::WhatIf);
    }

    /// Makes the changed room the visitor's own, at the time at which the visitor is.
    fn keep_change(&mut self) {
        let Some(inquiry) = self
            .what_if
            .inquiry
            .as_ref()
            .filter(|it| it.sides.readings().is_some())
        else {
            return;
        };
        let condition = inquiry.question().variants[inquiry.asked.1].condition();
        let story = match &inquiry.differences[..] {
            [] => format!("{condition}, and everything else as it was."),
            _ => format!("{condition}, and the same people and actions."),
        };
        let recording = inquiry.sides.sides[1].recording();
        let now = self.session.run().now();
        self.what_if.wanted = None;
        self.begin_recorded("Your room", story, &recording, now);
    }

    /// Opens a run with another seed, at its event.
    fn open_dot(&mut self, trial: &Trial, name: &str) {
        let recording = trial.run.recording();
        let story = format!(
            "One of the runs of What if: {name}, with seed {}.",
            recording.seed
        );
        self.begin_recorded(
            "Another seed",
            story,
            &recording,
            trial.since().unwrap_or_default(),
        );
    }

    /// Goes to the room of a recording, from which *Undo* returns.
    fn begin_recorded(&mut self, title: &str, story: String, recording: &Recording, now: SimTime) {
        let commands = written(recording.commands.iter().map(TimedCommand::line));
        self.show_view(self.stage.room);
        self.begin_fitted(Fitted {
            title: title.to_owned(),
            story,
            lines: vec![format!("seed {}", recording.seed), commands],
        });
        self.seek(now);
    }
}
