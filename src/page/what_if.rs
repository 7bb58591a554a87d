//! The view *What if*: the visitor's room beside the same room with one change.
//!
//! `premise` decides what is measured, `questions` lists what can be changed, and `pair` makes the two rooms. For a number, `stage` makes
//! them face its danger. `inquiry` has them run with many seeds by `experiments/what_if.rs`, and `answer` puts the `results` into words
//! and `charts`. In a lesson, `race` shows the two rooms on the lesson's clock instead.

use std::rc::Rc;

use crate::analysis::news::News;
use crate::base::english::capital;
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::base::time_slice::in_slices;
use crate::command::Moment;
use crate::experiments::what_if::Measurement;
use crate::message::NodeId;
use crate::page::action::{Action, View};
use crate::page::caption::Caption;
use crate::page::env::Stopwatch;
use crate::page::feature::{Changed, Cx, Feature, Request, Work};
use crate::page::feedback::echo::Echo;
use crate::page::picture::frame_of;
use crate::page::remake::replacing::replace_run;
use crate::page::remake::replay::{Replay, why_not_typed};
use crate::page::remake::{Remade, replay};
use crate::page::subject::following::Choice;
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::inquiry::{Asked, Inquiry};
use crate::page::what_if::premise::Premise;
use crate::page::what_if::questions::{Question, questions};
use crate::page::what_if::race::Race;
use crate::page::what_if::view::WhatIfView;
use crate::protocol::guide::Entry;
use crate::runs::history::{Run, RunId};
use crate::runs::session::Session;
use crate::runs::trial::{Timetable, Trial};
use crate::teaching::lesson::{Lesson, find_node};

pub(crate) mod action;
mod answer;
pub(crate) mod charts;
mod circumstance;
mod inquiry;
mod outcome;
mod pair;
pub(crate) mod premise;
mod questions;
pub(crate) mod race;
mod results;
pub(crate) mod shown;
mod stage;
pub(crate) mod view;
mod wording;

/// The time per frame for the two rooms of a race, in milliseconds.
const RACE_BUDGET_MS: f64 = 10.0;
/// The name of the run that the open one has replaced.
const ROOM_BEFORE: &str = "the room before";

#[derive(Default)]
pub(crate) struct WhatIf {
    wanted: Option<Wanted>,
    /// The commands that the visitor has typed last, or those of a lesson's rival.
    typed: String,
    /// Why they are no question.
    refusal: Option<String>,
    /// What the inquiry or the race was made from.
    source: Option<Source>,
    inquiry: Option<Inquiry>,
    /// The lesson whose room races.
    lesson: Option<RacedLesson>,
    race: Option<Race>,
    opening: Option<Opening>,
    view: Option<Rc<WhatIfView>>,
    caption: Option<Caption>,
}

struct RacedLesson {
    text: String,
    /// The name of the node whose book is raced.
    about: Option<String>,
    names_owner: bool,
}

/// The question that the visitor has chosen in a run. It is in words, because the list changes with the room.
struct Wanted {
    run: RunId,
    subject: String,
    value: String,
    is_staged: Option<bool>,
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
    /// A run of a chart, and the name of its variant.
    OfChart(Box<Measurement>, String),
    /// The changed room, and the visitor's time.
    Change(Box<Trial>, SimTime),
}

impl Feature for WhatIf {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.shows_room() && cx.stage.view == View::Compare
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::WhatIf, Changed::Clock]
    }

    fn refresh(&mut self, changed: Changed, cx: &mut Cx<'_>) {
        if changed == Changed::Clock {
            return self.follow_race(cx);
        }
        let view = if cx.route.has_lesson() {
            self.view_of_race(cx)
        } else {
            self.view_of_question(cx)
        };
        if self.view.as_deref() != view.as_ref() {
            self.view = view.map(Rc::new);
        }
    }

    /// Keeps only the question, and why typed commands are none.
    fn hide(&mut self) {
        *self = Self {
            wanted: self.wanted.take(),
            typed: std::mem::take(&mut self.typed),
            refusal: self.refusal.take(),
            lesson: self.lesson.take(),
            ..Self::default()
        };
    }

    fn forget_run(&mut self) {
        *self = Self {
            wanted: self.wanted.take(),
            ..Self::default()
        };
    }

    fn offer_work(&mut self, _: &Cx<'_>) -> Option<Work> {
        self.is_working().then_some(Work::FOR_VIEW)
    }

    /// Advances the two rooms, their replay and the other seeds.
    fn work(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        self.follow_race(cx);
        if self.opening.is_some() {
            return self.go_on_opening(is_late, cx);
        }
        let Some(inquiry) = &mut self.inquiry else {
            return !self.is_working();
        };

        let said = inquiry.caption().lead;
        if inquiry.sides.is_replaying() {
            inquiry.sides.replay(now_ms, is_late);
        }
        if !inquiry.is_stopped && inquiry.has_series_left() {
            cx.env.advance_job(&mut inquiry.series, is_late);
        }
        let has_new_pictures = !inquiry.is_stopped && inquiry.work(is_late);
        if has_new_pictures && !cx.appearance.is_still {
            inquiry.sides.begin_replay();
        }
        let caption = inquiry.caption();
        if caption.lead != said {
            cx.say(format!("{} {}", caption.headline(), caption.second_line));
            return true;
        }
        has_new_pictures || !self.is_working()
    }

    fn show_work(&mut self, _: bool, cx: &mut Cx<'_>) {
        cx.changed(Changed::WhatIf);
    }
}

impl WhatIf {
    pub(crate) fn view(&self) -> Option<&Rc<WhatIfView>> {
        self.view.as_ref()
    }

    /// Returns the answer, which takes the place of the room's caption. A lesson has only its race.
    pub(crate) fn caption(&self) -> Option<&Caption> {
        self.caption.as_ref()
    }

    fn is_working(&self) -> bool {
        self.opening.is_some()
            || self.inquiry.as_ref().is_some_and(Inquiry::is_working)
            || self.race.as_ref().is_some_and(|race| !race.is_there())
    }

    pub(crate) fn update(&mut self, action: WhatIfAction, cx: &mut Cx<'_>) {
        let opens_view = matches!(
            action,
            WhatIfAction::Open
                | WhatIfAction::AskAbout(_)
                | WhatIfAction::Type(_)
                | WhatIfAction::Compare(_)
        );
        if opens_view && !self.is_in_sight(cx) {
            cx.ask(Request::ShowRoom);
            cx.show_view(View::Compare);
            cx.changed(Changed::Run);
            return cx.act(Action::WhatIf(action));
        }

        match (action, &mut self.inquiry) {
            (WhatIfAction::Compare(other), _) => self.compare_with(other, cx),
            (WhatIfAction::Open, _) | (_, None) => {}
            (WhatIfAction::Type(lines), _) => self.type_change(&lines, cx),
            (WhatIfAction::Ask(index), _) => self.ask_again(
                |inquiry| Some(Asked::first(index, inquiry.questions.get(index)?)),
                cx,
            ),
            (WhatIfAction::AskAbout(label), _) => {
                self.ask_first_that(|question| question.label == Some(label), cx);
            }
            (WhatIfAction::Choose(variant), _) => {
                self.ask_again(
                    |inquiry| {
                        (variant < inquiry.question().variants.len()).then_some(Asked {
                            variant,
                            ..inquiry.asked
                        })
                    },
                    cx,
                );
            }
            (WhatIfAction::Stage(is_staged), _) => self.ask_again(
                |inquiry| {
                    Some(Asked {
                        is_staged: Some(is_staged),
                        ..inquiry.asked
                    })
                },
                cx,
            ),
            (WhatIfAction::Run(is_running), Some(inquiry)) => inquiry.is_stopped = !is_running,
            (WhatIfAction::Replay, Some(inquiry)) => inquiry.sides.begin_replay(),
            (WhatIfAction::OpenRun(piece), Some(inquiry)) => {
                let name = inquiry.variant_of(piece).name.clone();
                self.opening = Some(Opening::OfChart(
                    Box::new(Measurement::of(inquiry.series.work.plan(piece))),
                    name,
                ));
            }
            (WhatIfAction::Keep, Some(inquiry)) => {
                let now = cx.session.run().now();
                let trial = inquiry
                    .room_to_keep()
                    .map(|(pair, _)| Trial::of(pair.plans[1].room.clone()));
                self.opening = trial.map(|trial| Opening::Change(Box::new(trial), now));
            }
        }
        cx.changed(Changed::WhatIf);
    }

    /// Puts a second run beside a lesson's, which begins with the commands of its rival.
    pub(crate) fn begin_race(&mut self, lesson: &Lesson, rival: &str, cx: &mut Cx<'_>) {
        self.lesson = Some(RacedLesson {
            text: lesson.text.clone(),
            about: lesson.about.clone(),
            names_owner: lesson.counts_hearers(),
        });
        self.type_change(rival, cx);
    }

    /// Notes what the view is made from; returns whether that has changed.
    fn has_new_source(&mut self, followed: Option<NodeId>, cx: &Cx<'_>) -> bool {
        let history = &cx.session.history;
        let source = Source {
            run: history.current().id,
            commands: history
                .runs()
                .iter()
                .map(|run| run.live().commands().len() + run.left())
                .collect(),
            entry: cx.room.rules.entry,
            followed,
        };
        self.source.replace(source).as_ref() != self.source.as_ref()
    }

    fn view_of_question(&mut self, cx: &Cx<'_>) -> Option<WhatIfView> {
        let followed = match cx.story.subject.choice() {
            Choice::News(news) => Some(news.origin),
            Choice::BookOf(origin) => Some(origin),
            _ => None,
        };
        if self.has_new_source(followed, cx) || self.race.take().is_some() {
            let run = cx.session.history.current();
            let premise = Premise::of(run.recording(), run.live(), cx.room.rules.entry, followed);
            let earlier = self.inquiry.take();
            self.opening = None;
            self.inquiry = premise.map(|premise| self.inquiry(premise, earlier, cx));
        }

        self.caption = Some(self.inquiry.as_ref().map_or_else(
            || Caption::plain("To ask what if, the room needs two nodes that are running."),
            Inquiry::caption,
        ));
        let view = self
            .inquiry
            .as_mut()?
            .view(cx.room, cx.snapshot.nodes.len());
        Some(WhatIfView {
            typed: self.typed.clone(),
            refusal: self.refusal.clone(),
            ..view
        })
    }

    /// Asks the question that the visitor wants. A fork asks about the run that it has left, and any other room its first question.
    fn inquiry(&self, premise: Premise, earlier: Option<Inquiry>, cx: &Cx<'_>) -> Inquiry {
        let history = &cx.session.history;
        let current = history.current();
        let (mut questions, mut first) = questions(&premise);

        let typed = replay::Change::typed(&self.typed, premise.room.choice())
            .ok()
            .filter(|_| self.refusal.is_none());
        questions.extend(typed.map(|change| {
            Question::typed(&self.typed, change).naming_resets(&self.typed, premise.room.choice())
        }));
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
        let before = cx
            .undo
            .room_before()
            .map(|session| timetable_of(session.history.current()));
        questions.extend(before.and_then(|before| Question::of_run(&premise, ROOM_BEFORE, before)));

        let wanted = self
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
        let asked = Asked {
            question: index.unwrap_or(first),
            variant: variant
                .filter(|variant| *variant != question.own)
                .unwrap_or(question.first),
            is_staged: index.and(wanted).and_then(|wanted| wanted.is_staged),
        };
        Inquiry::new(
            premise,
            questions,
            asked,
            earlier.map(|earlier| earlier.series),
        )
    }

    /// Asks another question about the same room.
    fn ask_again(&mut self, pick: impl FnOnce(&Inquiry) -> Option<Asked>, cx: &Cx<'_>) {
        let Some(asked) = self.inquiry.as_ref().and_then(pick) else {
            return;
        };
        self.opening = None;
        self.inquiry = self.inquiry.take().map(|inquiry| inquiry.asking(asked));
        self.wanted = self.inquiry.as_ref().map(|inquiry| Wanted {
            run: cx.session.history.current().id,
            subject: inquiry.question().subject.clone(),
            value: inquiry.variant().words.clone(),
            is_staged: asked.is_staged,
        });
        self.refusal = None;
    }

    /// Asks the first question that fits, about the value that it begins with.
    fn ask_first_that(&mut self, fits: impl Fn(&Question) -> bool, cx: &Cx<'_>) {
        self.ask_again(
            |inquiry| {
                let index = inquiry.questions.iter().position(fits)?;
                Some(Asked::first(index, &inquiry.questions[index]))
            },
            cx,
        );
    }

    /// Makes typed commands the question, or the rival of a lesson.
    fn type_change(&mut self, lines: &str, cx: &mut Cx<'_>) {
        let run = cx.session.history.current();
        let lines = lines.trim();
        let checked = replay::Change::typed(lines, run.live().choice()).and_then(|change| {
            why_not_typed(&timetable_of(run), run.live(), &change).map_or(Ok(change), Err)
        });

        lines.clone_into(&mut self.typed);
        match checked {
            Ok(change) => {
                self.refusal = None;
                self.source = None;
                self.wanted = Some(Wanted {
                    run: run.id,
                    subject: Question::typed(lines, change).subject,
                    value: String::new(),
                    is_staged: None,
                });
                cx.changed(Changed::Run);
            }
            Err(why) => {
                let refusal = if lines.is_empty() {
                    why
                } else {
                    format!("{}: {why}", printable(lines))
                };
                self.refusal = Some(refusal.clone());
                cx.changed(Changed::Run);
                if cx.route.has_lesson() {
                    cx.refuse(refusal);
                } else {
                    cx.say(refusal);
                }
            }
        }
    }

    /// Asks about another run of the history.
    fn compare_with(&mut self, other: RunId, cx: &mut Cx<'_>) {
        let Some(name) = cx.session.history.run(other).map(name_of) else {
            return;
        };
        let is_it = |question: &Question| question.variants[question.first].name == name;
        if !self
            .inquiry
            .as_ref()
            .is_some_and(|inquiry| inquiry.questions.iter().any(is_it))
        {
            return cx.refuse(format!(
                "this run and {name} have no running node or no question in common"
            ));
        }
        self.ask_first_that(is_it, cx);
    }

    /// Returns the lesson's room beside the same room with the rival's commands, but without the student's.
    fn view_of_race(&mut self, cx: &Cx<'_>) -> Option<WhatIfView> {
        let run = cx.session.run();
        let lesson = self.lesson.as_ref()?;
        let names_owner = lesson.names_owner;
        let news = News::newest(run, find_node(run, lesson.about.as_deref())?)?;

        if self.has_new_source(None, cx) || self.race.as_ref().map(Race::news) != Some(news) {
            let change = replay::Change::typed(&self.typed, run.choice()).ok()?;
            let original = Session::of_text(&self.lesson.as_ref()?.text).ok()?;
            let rival = Replay::of(
                &timetable_of(original.history.current()),
                original.run(),
                &change,
            );
            self.race = Some(Race::of(
                [timetable_of(cx.session.history.current()), rival.timetable],
                news,
            ));
        }
        self.follow_race(cx);

        let race = self.race.as_mut()?;
        let mut rooms = race.rooms(&self.typed, names_owner)?;
        for shown in &mut rooms {
            Rc::make_mut(&mut shown.room).seats = cx.room.seats.clone();
        }
        Some(WhatIfView {
            rooms: Some(rooms),
            race: race.curves().map(Rc::new),
            ..WhatIfView::default()
        })
    }

    /// Takes the rooms of a race towards the lesson's time, and draws their messages.
    fn follow_race(&mut self, cx: &Cx<'_>) {
        let stopwatch = Stopwatch::start(cx.env);
        if let Some(race) = &mut self.race {
            race.follow(cx.session.run().now(), &|| {
                stopwatch.is_over(RACE_BUDGET_MS)
            });
        }
        if let Some(race) = &self.race {
            race.show_frames(|run| frame_of(run, Some(race.news()), cx));
        }
    }

    /// Advances the run that is to become the visitor's, and opens it when it is ready. Returns whether it has.
    fn go_on_opening(&mut self, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        let opening = &mut self.opening;
        let is_ready = in_slices(is_late, || match opening.as_mut()? {
            Opening::OfChart(measurement, _) => measurement.advance().map(drop),
            Opening::Change(trial, now) => trial.advance(*now, &mut ()).then_some(()),
        });
        match is_ready.and_then(|()| opening.take()) {
            Some(Opening::OfChart(measurement, name)) => open_run(&measurement, &name, cx),
            Some(Opening::Change(trial, now)) => self.keep_change(&trial, now, cx),
            None => return false,
        }
        true
    }

    /// Makes the changed room the visitor's own, at the time at which the visitor is.
    fn keep_change(&mut self, trial: &Trial, now: SimTime, cx: &mut Cx<'_>) {
        let Some(inquiry) = self.inquiry.take() else {
            return;
        };
        let Some((pair, story)) = inquiry.room_to_keep() else {
            return;
        };
        let condition = inquiry.variant().condition();
        let mut remade = remade(trial, now, cx.session.title.clone(), story);
        remade.left_out.extend(pair.left_out);

        self.wanted = None;
        cx.show_view(cx.stage.room);
        replace_run(remade, cx);
        cx.ask(Request::LastLine(inquiry.variant().change.line()));
        cx.echo(Echo::Done(format!("kept the change: {condition}").into()));
        cx.changed(Changed::Status);
    }
}

/// Opens a run with another seed, at its event.
fn open_run(measurement: &Measurement, name: &str, cx: &mut Cx<'_>) {
    let story = format!(
        "One of the runs of What if: {name}, with seed {}.",
        measurement.plan.room.seed
    );
    cx.show_view(cx.stage.room);
    let remade = remade(
        &measurement.trial,
        measurement.since().unwrap_or_default(),
        capital(name),
        story,
    );
    replace_run(remade, cx);
    cx.echo(Echo::Done(
        format!("opened one of the runs: {name}. Undo brings back your room").into(),
    ));
}

fn timetable_of(run: &Run) -> Timetable {
    Timetable::of(run.recording(), run.live())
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

#[cfg(test)]
mod tests;
