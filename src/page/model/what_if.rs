//! The state of *What if*: the question that is asked, its two rooms, and the runs with other seeds. `page/what_if.rs` has the logic.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use crate::analysis::news::News;
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::base::time_slice::in_slices;
use crate::command::Moment;
use crate::experiments::what_if::Measurement;
use crate::message::NodeId;
use crate::page::action::{Action, Axis, SweepAction, View, WhatIfAction};
use crate::page::caption::Caption;
use crate::page::env::Stopwatch;
use crate::page::feedback::echo::Echo;
use crate::page::remake::Remade;
use crate::page::remake::replay::{self, Replay, why_not_typed};
use crate::page::subject::following::Choice;
use crate::page::what_if::WhatIfView;
use crate::page::what_if::inquiry::Inquiry;
use crate::page::what_if::premise::Premise;
use crate::page::what_if::questions::{Question, questions};
use crate::page::what_if::race::Race;
use crate::protocol::guide::Entry;
use crate::runs::history::{Run, RunId};
use crate::runs::session::Session;
use crate::runs::trial::{Timetable, Trial};
use crate::teaching::lesson::find_node;

/// The time per frame for the two rooms of a race, in milliseconds.
const RACE_BUDGET_MS: f64 = 10.0;
/// The name of the run that the open one has replaced.
const ROOM_BEFORE: &str = "the room before";

#[derive(Default)]
pub(crate) struct WhatIfState {
    wanted: Option<Wanted>,
    /// The commands that the visitor has typed last, or those of a lesson's rival.
    typed: String,
    /// Why they are no question.
    refusal: Option<String>,
    axis: Option<Axis>,
    /// What the inquiry or the race was made from.
    source: Option<Source>,
    inquiry: Option<Inquiry>,
    race: Option<Race>,
    opening: Option<Opening>,
    pub view: Option<Rc<WhatIfView>>,
    pub caption: Option<Caption>,
}

/// The question that the visitor has chosen in a run. It is in words, because the list changes with the room.
struct Wanted {
    run: RunId,
    subject: String,
    value: String,
}

#[derive(PartialEq)]
struct Source {
    run: RunId,
    /// The number of commands of each run, given or to come.
    commands: Vec<usize>,
    entry: Option<Entry>,
    followed: Option<NodeId>,
}

/// A run that is to become the visitor's. It runs first, to find out which commands it refuses.
enum Opening {
    /// The run of a dot, and the name of its variant.
    Dot(Box<Measurement>, String),
    /// The changed room, and the visitor's time.
    Change(Box<Trial>, SimTime),
}

impl WhatIfState {
    /// Drops everything except the question, because the view is no longer visible.
    fn hide(&mut self) {
        *self = Self {
            wanted: self.wanted.take(),
            typed: std::mem::take(&mut self.typed),
            ..Self::default()
        };
    }

    /// Drops what belongs to a run that has been replaced.
    pub(super) fn forget_run(&mut self) {
        self.typed.clear();
        self.hide();
    }

    pub(super) fn is_working(&self) -> bool {
        self.opening.is_some()
            || self.inquiry.as_ref().is_some_and(Inquiry::is_working)
            || self.race.as_ref().is_some_and(|race| !race.is_there())
    }

    pub(super) fn raced_news(&self) -> Option<News> {
        self.race.as_ref().map(Race::news)
    }
}

fn timetable_of(run: &Run) -> Timetable {
    Timetable::of(run.recording(), run.live())
}

impl Model {
    /// Returns whether the view asks a question. A lesson has only its race there.
    pub(crate) fn asks_what_if(&self) -> bool {
        self.stage.view == View::Compare && self.place().has_room() && !self.route.has_lesson()
    }

    pub(super) fn refresh_what_if(&mut self) {
        let view = if self.asks_what_if() {
            self.view_of_question()
        } else if self.stage.view == View::Compare && self.route.has_lesson() {
            self.view_of_race()
        } else {
            return self.what_if.hide();
        };
        if self.what_if.view.as_deref() != view.as_ref() {
            self.what_if.view = view.map(Rc::new);
        }
    }

    /// Notes what the view is made from; returns whether that has changed.
    fn has_new_source(&mut self, followed: Option<NodeId>) -> bool {
        let history = &self.session.history;
        let source = Source {
            run: history.current().id,
            commands: history
                .runs()
                .iter()
                .map(|run| run.live().commands().len() + run.left())
                .collect(),
            entry: self.story.room.rules,
            followed,
        };
        self.what_if.source.replace(source).as_ref() != self.what_if.source.as_ref()
    }

    fn view_of_question(&mut self) -> Option<WhatIfView> {
        let followed = match self.story.subject.choice() {
            Choice::News(news) => Some(news.origin),
            Choice::BookOf(origin) => Some(origin),
            _ => None,
        };
        if self.has_new_source(followed) || self.what_if.race.take().is_some() {
            let run = self.session.history.current();
            let premise = Premise::of(run.recording(), run.live(), self.story.room.rules, followed);
            let earlier = self.what_if.inquiry.take();
            self.what_if.inquiry = premise.map(|premise| self.inquiry(premise, earlier));
        }

        let state = &mut self.what_if;
        state.caption = Some(state.inquiry.as_ref().map_or_else(
            || Caption::plain("To ask what if, the room needs two nodes that are running."),
            Inquiry::caption,
        ));
        let view =
            state
                .inquiry
                .as_mut()?
                .view(state.axis, &self.story.room, self.snapshot.nodes.len());
        Some(WhatIfView {
            typed: state.typed.clone(),
            refusal: state.refusal.clone(),
            ..view
        })
    }

    /// Asks the question that the visitor wants. A fork asks about the run that it has left, and any other room its first question.
    fn inquiry(&self, premise: Premise, earlier: Option<Inquiry>) -> Inquiry {
        let state = &self.what_if;
        let history = &self.session.history;
        let current = history.current();
        let (mut questions, mut first) = questions(&premise);

        let typed = replay::Change::typed(&state.typed)
            .ok()
            .filter(|_| state.refusal.is_none());
        questions.extend(typed.map(|change| Question::typed(&state.typed, change)));
        for run in history.runs().iter().filter(|run| run.id != current.id) {
            let question = Question::of_run(&premise, &name_of(run), timetable_of(run));
            if question.is_some()
                && current
                    .fork
                    .as_ref()
                    .is_some_and(|fork| fork.parent == run.id)
            {
                first = questions.len();
            }
            questions.extend(question);
        }
        let before = self
            .room_before()
            .map(|session| timetable_of(session.history.current()));
        questions.extend(before.and_then(|before| Question::of_run(&premise, ROOM_BEFORE, before)));

        let wanted = state
            .wanted
            .as_ref()
            .filter(|wanted| current.fork.is_none() || wanted.run == current.id);
        let index =
            wanted.and_then(|wanted| questions.iter().position(|it| it.subject == wanted.subject));
        let question = &questions[index.unwrap_or(first)];
        let variant = index.and(wanted).and_then(|wanted| {
            question
                .variants
                .iter()
                .position(|it| it.words == wanted.value)
        });
        let asked = (
            index.unwrap_or(first),
            variant
                .filter(|variant| *variant != question.own)
                .unwrap_or(question.first),
        );
        Inquiry::new(premise, questions, asked, earlier)
    }

    /// Asks another question about the same room. `pick` returns its index and that of its variant.
    fn ask_again(&mut self, pick: impl FnOnce(&Inquiry) -> Option<(usize, usize)>) {
        let state = &mut self.what_if;
        let Some(asked) = state.inquiry.as_ref().and_then(pick) else {
            return;
        };
        state.inquiry = state.inquiry.take().map(|inquiry| inquiry.asking(asked));
        state.wanted = state.inquiry.as_ref().map(|inquiry| Wanted {
            run: self.session.history.current().id,
            subject: inquiry.question().subject.clone(),
            value: inquiry.variant().words.clone(),
        });
        state.axis = None;
        state.refusal = None;
    }

    /// Asks the first question that fits, about the value that it begins with.
    fn ask_first_that(&mut self, fits: impl Fn(&Question) -> bool) {
        self.ask_again(|inquiry| {
            let index = inquiry.questions.iter().position(fits)?;
            Some((index, inquiry.questions[index].first))
        });
    }

    /// Makes typed commands the question, or the rival of a lesson.
    pub(super) fn type_change(&mut self, lines: &str) {
        let run = self.session.history.current();
        let lines = lines.trim();
        let checked = replay::Change::typed(lines).and_then(|change| {
            why_not_typed(&timetable_of(run), run.live(), &change).map_or(Ok(change), Err)
        });

        let state = &mut self.what_if;
        lines.clone_into(&mut state.typed);
        match checked {
            Ok(change) => {
                state.refusal = None;
                state.axis = None;
                state.source = None;
                state.wanted = Some(Wanted {
                    run: run.id,
                    subject: Question::typed(lines, change).subject,
                    value: String::new(),
                });
                self.changed(Change::Run);
            }
            Err(why) => {
                let refusal = if lines.is_empty() {
                    why
                } else {
                    format!("{}: {why}", printable(lines))
                };
                state.refusal = Some(refusal.clone());
                self.changed(Change::Run);
                if self.route.has_lesson() {
                    self.refuse(refusal);
                } else {
                    self.say(refusal);
                }
            }
        }
    }

    /// Asks about another run of the history.
    pub(super) fn compare_with(&mut self, other: RunId) {
        self.act_on_what_if(WhatIfAction::Open);
        let Some(name) = self.session.history.run(other).map(name_of) else {
            return;
        };
        let is_it = |question: &Question| question.variants[question.first].name == name;
        if !self
            .what_if
            .inquiry
            .as_ref()
            .is_some_and(|inquiry| inquiry.questions.iter().any(is_it))
        {
            return self.refuse(format!(
                "this run and {name} have no running node or no question in common"
            ));
        }
        self.ask_first_that(is_it);
        self.changed(Change::WhatIf);
    }

    /// Returns the lesson's room beside the same room with the rival's commands, but without the student's.
    fn view_of_race(&mut self) -> Option<WhatIfView> {
        let lesson = self.screens.lesson.open.as_ref()?.lesson();
        let names_owner = lesson.counts_hearers();
        let run = self.session.run();
        let news = News::newest(run, find_node(run, lesson.about.as_deref())?)?;

        if self.has_new_source(None) || self.what_if.raced_news() != Some(news) {
            let change = replay::Change::typed(&self.what_if.typed).ok()?;
            let own = Session::of_text(&self.screens.lesson.open.as_ref()?.lesson().text).ok()?;
            let rival = Replay::of(&timetable_of(own.history.current()), own.run(), &change);
            self.what_if.race = Some(Race::of(
                [
                    timetable_of(self.session.history.current()),
                    rival.timetable,
                ],
                news,
            ));
        }
        self.follow_race();

        let state = &mut self.what_if;
        let race = state.race.as_mut()?;
        let mut rooms = race.rooms(&state.typed, names_owner)?;
        for shown in &mut rooms {
            Rc::make_mut(&mut shown.room).seats = self.story.room.seats.clone();
        }
        Some(WhatIfView {
            rooms: Some(rooms),
            race: race.curves().map(Rc::new),
            ..WhatIfView::default()
        })
    }

    /// Takes the rooms of a race towards the lesson's time, and draws their messages.
    pub(super) fn follow_race(&mut self) {
        let stopwatch = Stopwatch::start(&self.env);
        if let Some(race) = &mut self.what_if.race {
            race.follow(self.session.run().now(), &|| {
                stopwatch.is_over(RACE_BUDGET_MS)
            });
        }
        if let Some(race) = &self.what_if.race {
            race.show_frames(|run| self.frame_of(run));
        }
    }

    /// Advances the two rooms, their replay and the other seeds. Returns whether there is a new result to show at once.
    pub(super) fn work_on_what_if(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool) -> bool {
        self.follow_race();
        if self.what_if.opening.is_some() {
            return self.go_on_opening(is_late);
        }
        let Some(inquiry) = &mut self.what_if.inquiry else {
            return !self.what_if.is_working();
        };

        if inquiry.sides.readings().is_none() {
            inquiry.sides.work(is_late);
            let is_answered = inquiry.sides.readings().is_some();
            if is_answered {
                inquiry.plan_series();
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
        if matches!(
            action,
            WhatIfAction::Open | WhatIfAction::AskAbout(_) | WhatIfAction::Type(_)
        ) {
            self.show_room();
            self.show_view(View::Compare);
            self.changed(Change::Run);
        }

        let state = &mut self.what_if;
        match (action, &mut state.inquiry) {
            (WhatIfAction::Open, _) | (_, None) => {}
            (WhatIfAction::Type(lines), _) => self.type_change(&lines),
            (WhatIfAction::Ask(index), _) => {
                self.ask_again(|inquiry| Some((index, inquiry.questions.get(index)?.first)));
            }
            (WhatIfAction::AskAbout(label), _) => {
                self.ask_first_that(|question| question.label == Some(label));
            }
            (WhatIfAction::Choose(variant), _) => {
                self.ask_again(|inquiry| {
                    (variant < inquiry.question().variants.len())
                        .then_some((inquiry.asked.0, variant))
                });
            }
            (WhatIfAction::Show(axis), _) => state.axis = Some(axis),
            (WhatIfAction::Run(is_running), Some(inquiry)) => inquiry.is_stopped = !is_running,
            (WhatIfAction::Replay, Some(inquiry)) => inquiry.sides.begin_replay(),
            (WhatIfAction::OpenDot(piece), Some(inquiry)) => {
                let name = inquiry.variant_of(piece).name.clone();
                state.opening = Some(Opening::Dot(
                    Box::new(Measurement::of(inquiry.series.work.plan(piece))),
                    name,
                ));
            }
            (WhatIfAction::Keep, Some(inquiry)) => {
                let now = self.session.run().now();
                state.opening = inquiry
                    .room_to_keep()
                    .map(|room| Opening::Change(Box::new(Trial::of(room.clone())), now));
            }
            (WhatIfAction::Sweep, Some(inquiry)) => {
                if let Some((text, gauge)) = inquiry.sweep(state.axis) {
                    self.act(Action::Sweep(SweepAction::Begin(text)));
                    return self.act(Action::Sweep(SweepAction::Show(gauge)));
                }
            }
        }
        self.changed(Change::WhatIf);
    }

    /// Advances the run that is to become the visitor's, and opens it when it is ready. Returns whether it has.
    fn go_on_opening(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        let opening = &mut self.what_if.opening;
        let is_ready = in_slices(is_late, || match opening.as_mut()? {
            Opening::Dot(measurement, _) => measurement.advance().map(drop),
            Opening::Change(trial, now) => trial.advance(*now, &mut ()).then_some(()),
        });
        match is_ready.and_then(|()| opening.take()) {
            Some(Opening::Dot(measurement, name)) => self.open_dot(&measurement, &name),
            Some(Opening::Change(trial, now)) => self.keep_change(&trial, now),
            None => return false,
        }
        true
    }

    /// Makes the changed room the visitor's own, at the time at which the visitor is.
    fn keep_change(&mut self, trial: &Trial, now: SimTime) {
        let Some(inquiry) = self.what_if.inquiry.take() else {
            return;
        };
        let condition = inquiry.variant().condition();
        let mut remade = remade(trial, now, self.session.title.clone(), inquiry.story());
        remade.left_out.extend_from_slice(inquiry.left_out());

        self.what_if.wanted = None;
        self.show_view(self.stage.room);
        self.begin_remade(remade);
        self.bar.last_line = inquiry.variant().change.line();
        self.bar.echo = Echo::Done(format!("kept the change: {condition}").into());
        self.changed(Change::Status);
    }

    /// Opens a run with another seed, at its event.
    fn open_dot(&mut self, measurement: &Measurement, name: &str) {
        let story = format!(
            "One of the runs of What if: {name}, with seed {}.",
            measurement.plan.room.seed
        );
        self.show_view(self.stage.room);
        self.begin_remade(remade(
            &measurement.trial,
            measurement.since().unwrap_or_default(),
            "Another seed".to_owned(),
            story,
        ));
    }
}

fn name_of(run: &Run) -> String {
    format!("run {}", printable(&run.name))
}

/// Returns the run of a trial, to be opened at a time.
fn remade(trial: &Trial, at: SimTime, title: String, story: String) -> Remade {
    let mut recording = trial.recording();
    recording.end = Moment::end_of(at);
    let left_out = trial
        .refused
        .iter()
        .map(|given| given.command.clone())
        .collect();
    Remade {
        title,
        story,
        recording,
        since: None,
        left_out,
    }
}
