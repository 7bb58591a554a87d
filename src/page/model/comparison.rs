//! The comparison: a second run that is kept at the same simulated time as the current one, and the differences between the two.
//!
//! While a book is followed, the comparison is shown as a race. `page/race.rs` reads from both runs how far that book has spread, and gives
//! each run a title that says how it differs from the other. A lesson starts the second run with its line `# race:`.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::echo::Echo;
use super::followed_book::FollowedBook;
use crate::analysis::detection::Absences;
use crate::analysis::measures::Values;
use crate::analysis::news::News;
use crate::base::text::printable;
use crate::base::time::tenths;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::command::{Command, Moment, Statement, parse, statements};
use crate::display::animation::Animation;
use crate::display::question::QuestionView;
use crate::display::snapshot::{Snapshot, Snapshotter, keep_if_equal};
use crate::display::spread::band::CoverageCurve;
use crate::history::comparison::{
    Comparison, Follower, current_difference, first_difference, runs, what_differs,
};
use crate::history::runs::{Difference, DifferenceSearch, History, RunId};
use crate::page::action::{Side, View};
use crate::page::env::{Effect, Stopwatch};
use crate::page::lesson::OpenLesson;
use crate::page::race::{self, OwnCommands, Race, Runner};
use crate::page::room::following::Choice;
use crate::page::room::prospect::Prospects;
use crate::protocol::{ProtocolConfig, Question};
use crate::simulation::Simulation;
use crate::teaching::lesson::find_node;

/// The time per frame for advancing or comparing the other run while playback is paused, in milliseconds.
pub(super) const PAUSED_BUDGET_MS: f64 = 24.0;

/// The comparison of the current run with another.
#[derive(Default)]
pub(crate) struct ComparedRuns {
    /// The visitor or a lesson has asked for it.
    is_chosen: bool,
    /// The run in which the visitor has left it for the question of *What if*.
    left_in: Option<RunId>,
    /// The run to compare with.
    wanted: Option<RunId>,
    /// The current run at the last update.
    current: Option<RunId>,
    other: Option<Other>,
    pub shown: Rc<Comparison>,
    pub refused: Rc<str>,
}

/// The other run.
struct Other {
    /// The current run, the other run, and the number of steps that the other one has at its live edge.
    of: (RunId, RunId, u64),
    follower: Follower,
    snapshotter: Snapshotter,
    snapshot: Rc<Snapshot>,
    animation: Animation,
    /// The failures in the current run and in the other one.
    absences: [Absences; 2],
    /// The commands in which they differ, as a sentence, with the number of commands each had then, planned ones included.
    setting: Option<([usize; 2], String)>,
    /// The same for the titles of a race.
    own_commands: Option<([usize; 2], OwnCommands)>,
    /// The traces of the raced book, in the current run and in the other one.
    books: [FollowedBook; 2],
    /// Why news stops in it.
    prospects: Prospects,
    /// The first difference, with the number of steps each had when it was searched for.
    difference: Option<([u64; 2], Difference)>,
    /// The search for the first difference, with the same numbers.
    search: Option<([u64; 2], DifferenceSearch)>,
}

impl Other {
    fn new(history: &History, of: (RunId, RunId, u64)) -> Option<Self> {
        let follower = Follower::new(history, of.1)?;
        let mut snapshotter = Snapshotter::default();
        Some(Self {
            of,
            snapshot: snapshotter.snapshot(follower.simulation()),
            follower,
            snapshotter,
            animation: Animation::default(),
            absences: Default::default(),
            setting: None,
            own_commands: None,
            books: Default::default(),
            prospects: Prospects::default(),
            difference: None,
            search: None,
        })
    }

    /// Lets it follow the current run until it is there or `is_late` returns true; returns whether it is there.
    fn follow(&mut self, history: &History, is_late: &dyn Fn() -> bool) -> bool {
        in_slices(is_late, || {
            self.follower.follow(history, WORK_PER_LOOK).then_some(())
        });
        let [ours, theirs] = &mut self.books;
        ours.work(history.current().live(), is_late);
        theirs.work(self.follower.run().live(), is_late);
        self.has_followed()
    }

    fn has_followed(&self) -> bool {
        self.follower.is_there() && !self.books.iter().any(FollowedBook::is_replaying)
    }

    /// Starts to search for the first difference, unless it is known up to the end of both runs.
    fn start_search(&mut self, history: &History) {
        let current = history.current();
        let other = self.follower.run();
        let lengths = [current, other].map(|run| run.live().steps());
        let is_known = match &self.difference {
            Some((_, Difference::At { .. })) => true,
            Some((then, _)) => *then == lengths,
            None => false,
        };
        let is_sought = |(then, _): &([u64; 2], _)| *then == lengths;
        if !is_known && !self.search.as_ref().is_some_and(is_sought) {
            self.search = Some((lengths, DifferenceSearch::new(history, current, other)));
        }
    }

    /// Advances the search for the first difference; returns whether it is over.
    fn advance_search(&mut self, history: &History, is_late: &dyn Fn() -> bool) -> bool {
        let Some((lengths, search)) = &mut self.search else {
            return true;
        };
        let found = search.advance(history.current(), self.follower.run(), is_late);
        let is_found = found.is_some();
        if let Some(difference) = found {
            self.difference = Some((*lengths, difference));
            self.search = None;
        }
        is_found
    }

    /// Returns the measures of each run at its position.
    fn measures(&mut self, history: &History) -> Vec<Values> {
        let runs = [history.simulation(), self.follower.simulation()];
        let measures = runs.into_iter().zip(&mut self.absences);
        let measures = measures.map(|(run, absences)| {
            absences.read(run);
            Values::of(run, absences, None)
        });
        measures.collect()
    }

    /// Returns the race of one piece of news in both runs, or the reason why it would be unfair.
    fn race(
        &mut self,
        current: &Snapshot,
        history: &History,
        news: News,
        prospects: &Prospects,
    ) -> Option<Result<Race, String>> {
        let a = history.current();
        let b = self.follower.run();
        let lengths = [a, b].map(|run| run.live().commands().len() + run.left());
        self.own_commands.take_if(|(then, _)| *then != lengths);
        let (_, commands) = self
            .own_commands
            .get_or_insert_with(|| (lengths, OwnCommands::of(a, b)));

        let [ours, theirs] = race::titles([&a.name, &b.name], [current, &self.snapshot], commands);
        let our_counts = self.books[0].counts(history, news);
        let their_counts = self.books[1].counts(self.follower.history(), news);
        let race = Race {
            sides: [
                Runner::of(&ours, history.simulation(), news, our_counts, prospects)?,
                Runner::of(
                    &theirs,
                    self.follower.simulation(),
                    news,
                    their_counts,
                    &self.prospects,
                )?,
            ],
            now: current.now,
        };

        if commands.has_own_book && race.sides[1].followed.audience.heard == 0 {
            return Some(Err(format!(
                "Only {} was given {}: a command acts on one run. For a race, enter the other run's setting again.",
                a.name,
                race.book()
            )));
        }
        Some(Ok(race))
    }

    /// Returns the differences, a sentence each.
    fn sentences(
        &mut self,
        current: &Snapshot,
        history: &History,
        is_under_judge: bool,
    ) -> Vec<String> {
        let a = history.current();
        let b = self.follower.run();
        let names = [a, b].map(|run| run.name.as_str());
        let lengths = [a, b].map(|run| run.live().commands().len() + run.left());
        let setting = match self.setting.take() {
            Some((then, setting)) if then == lengths => setting,
            _ => what_differs(names, a, b),
        };
        self.setting = Some((lengths, setting.clone()));
        let runs = [history.simulation(), self.follower.simulation()];
        let at = tenths(self.follower.simulation().now());
        let state = if !self.follower.is_there() {
            Some(format!("{} is catching up: it is at {at}.", names[1]))
        } else if let Some(why) = self.follower.stuck() {
            Some(format!("{} stopped at {at}: {why}.", names[1]))
        } else if is_under_judge {
            None
        } else if runs.iter().all(|run| run.tells_favourites()) {
            Some(current_difference(names, [current, &self.snapshot]))
        } else {
            difference_of_answers(names, runs)
        };
        let difference = match &self.difference {
            Some((_, difference @ Difference::At { .. })) => Some(difference),
            // Any other result may be outdated while a new search is running.
            Some((_, difference)) if self.search.is_none() => Some(difference),
            _ => None,
        };
        let difference = difference.map(|difference| first_difference(names, difference));
        [Some(setting), state, difference]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// Returns the answers of two runs that are not about books as a sentence; `None` unless both have a question.
fn difference_of_answers(names: [&str; 2], runs: [&Simulation; 2]) -> Option<String> {
    // A count of right guesses does not say how wrong the others are.
    let state = |run| {
        let view = QuestionView::of(run)?;
        let is_about_guesses = view.question == Question::Average && !view.is_of_script;
        Some(if is_about_guesses {
            view.caption.to_string()
        } else {
            format!("{}.", view.meter)
        })
    };
    let ours = state(runs[0])?;
    let theirs = state(runs[1])?;
    let at = tenths(runs[0].now());
    Some(if ours == theirs {
        format!("At {at}, in both runs: {ours}")
    } else {
        format!("At {at}, in {}: {ours} In {}: {theirs}", names[0], names[1])
    })
}

impl ComparedRuns {
    /// Returns whether it takes the place of the question. A fork is a question of its own, until the visitor asks another.
    pub(super) fn is_wanted(&self, history: &History) -> bool {
        let current = history.current();
        self.is_chosen || current.fork.is_some() && self.left_in != Some(current.id)
    }

    /// Gives way to the question.
    pub(super) fn leave(&mut self, history: &History) {
        self.is_chosen = false;
        self.left_in = Some(history.current().id);
    }

    /// Returns the state and the moving messages of the other run, if there is one.
    pub(crate) fn other_room(&self) -> Option<(&Rc<Snapshot>, &Animation)> {
        let other = self.other.as_ref()?;
        Some((&other.snapshot, &other.animation))
    }

    /// Drops everything except the choice of runs, because the comparison is no longer visible.
    pub(super) fn hide(&mut self) {
        self.other = None;
        self.refused = Rc::default();
    }

    /// Returns whether there is still work to do for it.
    pub(crate) fn is_working(&self) -> bool {
        let is_working = |other: &Other| !other.has_followed() || other.search.is_some();
        self.other.as_ref().is_some_and(is_working)
    }

    /// Lets the other run follow, or searches for the first difference, until `is_late` returns true; returns whether that is done.
    pub(super) fn work(&mut self, history: &History, is_late: &dyn Fn() -> bool) -> bool {
        self.other.as_mut().is_none_or(|other| {
            if other.has_followed() {
                other.advance_search(history, is_late)
            } else {
                other.follow(history, is_late)
            }
        })
    }

    /// Chooses the other run: the wanted one, or else the one that the current run was forked from, or else the latest.
    fn choose(&mut self, history: &History) {
        let current = history.current();
        // If the user switches to the other run, both change places.
        if self.wanted == Some(current.id) {
            self.wanted = self.current;
        }
        self.current = Some(current.id);
        let ids = history.runs().iter().map(|run| run.id);
        let others = || ids.clone().filter(|id| *id != current.id);
        let is_there = |id: &RunId| others().any(|other| other == *id);
        let parent = current.fork.as_ref().map(|fork| fork.parent);
        let wanted = self.wanted.filter(is_there);
        let id = wanted
            .or(parent.filter(is_there))
            .or_else(|| others().next_back());
        self.wanted = id;
        let of = id.and_then(|id| Some((current.id, id, history.run(id)?.live().steps())));
        if self.other.as_ref().map(|other| other.of) != of {
            self.other = of.and_then(|of| Other::new(history, of));
        }
    }
}

impl Model {
    /// Updates the comparison if it is visible.
    pub(super) fn refresh_comparison(&mut self) {
        let shown_race = self.story.room.race.take();
        if self.stage.view != View::Compare || self.asks_what_if() {
            return self.comparison.hide();
        }
        self.comparison.choose(&self.session.history);
        let is_moving = self.session.is_moving();
        self.advance_other_run(if is_moving { 0.0 } else { PAUSED_BUDGET_MS });
        let news = self.raced_news();
        let is_under_judge = self.is_under_judge();
        let history = &self.session.history;
        let current = history.current();
        let runs = runs(history);
        let place = |id: RunId| runs.iter().position(|(other, _)| *other == id);
        let mut comparison = Comparison {
            places: (
                place(current.id).unwrap_or(0),
                self.comparison.wanted.and_then(place),
            ),
            lines: vec![CoverageCurve::of(&current.name, current.live())],
            now: history.simulation().now(),
            until: current.live().now(),
            ..Comparison::default()
        };
        comparison.runs = runs;
        if let Some(other) = &mut self.comparison.other {
            let follower = &other.follower;
            if follower.simulation().now() < other.snapshot.now {
                other.snapshotter.forget();
                other.prospects = Prospects::default();
            }
            other.snapshot = other.snapshotter.snapshot(follower.simulation());
            let line = CoverageCurve::of(&follower.run().name, follower.run().live());
            comparison.until = comparison.until.max(line.end);
            comparison.lines.push(line);
            if !is_moving && follower.is_there() {
                other.start_search(history);
            }
            comparison.sentences = other.sentences(&self.snapshot, history, is_under_judge);
            // The number that the lesson was about comes first.
            let lesson = self.screens.lesson.left.as_ref().map(OpenLesson::lesson);
            if let Some(lesson) = lesson.filter(|lesson| lesson.title == self.session.title) {
                let ours = (&*current.name, history.simulation());
                let follower = &other.follower;
                let theirs = (&*follower.run().name, follower.simulation());
                let compared = lesson.comparison_sentence([ours, theirs]);
                comparison.sentences.splice(0..0, compared);
            }
            let race = news.and_then(|news| {
                other.race(
                    &self.snapshot,
                    history,
                    news,
                    self.story.subject.prospects(),
                )
            });
            match race {
                Some(Ok(mut race)) => {
                    let lesson = self.screens.lesson.open.as_ref();
                    for runner in &mut race.sides {
                        runner.counts_others =
                            lesson.is_some_and(|open| open.lesson().counts_hearers());
                    }

                    let unchanged = shown_race.filter(|shown| **shown == race);
                    self.story.room.race = Some(unchanged.unwrap_or_else(|| Rc::new(race)));
                }
                Some(Err(why)) => comparison.sentences.insert(0, why),
                None => {}
            }
            comparison.measures = other.measures(history);
            if let Some((_, Difference::At { at, .. })) = other.difference {
                comparison.parted_at = Some(at);
            }
        }
        keep_if_equal(&mut self.comparison.shown, comparison);
    }

    /// Returns the news that both runs follow: that of a lesson, or that of the picture. Failure detectors have their table instead, until
    /// there is something new.
    fn raced_news(&self) -> Option<News> {
        let run = self.session.run();
        if let Some(open) = &self.screens.lesson.open {
            return News::newest(run, find_node(run, open.lesson().about.as_deref())?);
        }

        let subject = &self.story.subject;
        let has_detector = run.choice().about_membership().keeps_watch;
        let news = subject.pictured()?.audience.news;
        (!has_detector || news.version > 1 || subject.choice() != Choice::Automatic).then_some(news)
    }

    pub(super) fn refresh_other_frame(&self) {
        if let Some(other) = &self.comparison.other {
            other
                .animation
                .show(self.frame_of(other.follower.simulation()));
        }
    }

    /// Lets the other run follow the current one for some milliseconds, but at least for one slice of work.
    pub(super) fn advance_other_run(&mut self, budget_ms: f64) {
        if let Some(other) = &mut self.comparison.other {
            let stopwatch = Stopwatch::start(&self.env);
            other.follow(&self.session.history, &|| stopwatch.is_over(budget_ms));
        }
    }

    /// Shows the fields for another run and for typed commands. If there is no second run yet, the focus moves to where one is made.
    pub(super) fn compare_by_hand(&mut self) {
        self.comparison.is_chosen = true;
        self.changed(Change::Run);
        let field = if self.comparison.other.is_some() {
            "compare-other"
        } else {
            "under-other"
        };
        self.effects.push(Effect::Focus(field.to_owned()));
    }

    /// Compares the current run with another.
    pub(super) fn compare_with(&mut self, other: RunId) {
        self.comparison.is_chosen = true;
        self.comparison.wanted = Some(other);
        self.show_view(View::Compare);
        self.changed(Change::Run);
    }

    /// Restarts the run with these lines added, as the current run or as the other one, and compares the two.
    pub(super) fn vary(&mut self, side: Side, lines: &str) {
        self.session.pause();
        self.comparison.is_chosen = true;
        self.comparison.refused = Rc::default();
        let before = self.session.history.current().id;
        let history = &mut self.session.history;
        let kept = *history.current().live().choice();
        let added = read(lines, &kept).map(|added| history.upheld(&added));
        let varied = added.and_then(|added| match side {
            Side::Current => history.begin_variation(&added).map(|name| (name, before)),
            Side::Other => history.vary_aside(&added).map(|id| {
                let name = history.run(id).map(|run| run.name.clone());
                (name.unwrap_or_default(), id)
            }),
        });
        let lines = printable(lines.trim());
        match varied {
            Ok((name, other)) => {
                // The rival in a lesson's race is not the visitor's action.
                if !self.route.has_lesson() {
                    let history = &mut self.session.history;
                    let made = if side == Side::Other {
                        other
                    } else {
                        history.current().id
                    };
                    history.note_restart(made);
                    self.restarts.undone.clear();
                }
                if side == Side::Other
                    || self.stage.view != View::Compare
                    || self.comparison.wanted.is_none()
                {
                    self.comparison.wanted = Some(other);
                }
                self.show_view(View::Compare);
                let done = format!("watercooler {lines}: from the start, in run {name}");
                if side == Side::Current {
                    let what = format!("Running again from the start with {lines}");
                    self.finish_seek(&what, Some(done));
                } else {
                    self.bar.echo = Echo::Done(done.into());
                    self.changed(Change::Run);
                }
            }
            Err(why) => {
                self.comparison.refused = format!("{lines}: {why}").into();
                self.changed(Change::Run);
                return self.say(self.comparison.refused.clone());
            }
        }
        self.say_echo();
    }
}

/// Parses the lines that a restarted run is to have in addition. A `protocol` without `over` has the membership of `kept`, because the
/// links of the room may depend on it.
fn read(lines: &str, kept: &ProtocolConfig) -> Result<Vec<(Option<Moment>, Command)>, String> {
    let mut added = Vec::new();
    for piece in statements(lines) {
        let Some(parsed) = parse(piece.text).map_err(|e| e.to_string())? else {
            continue;
        };
        let Statement::Do(command) = parsed.line.statement else {
            return Err(
                "only settings and commands that change the room can be varied; try loss 30%"
                    .to_owned(),
            );
        };
        let command = match command {
            Command::Protocol(config) => Command::Protocol(config.after(kept)),
            command => command,
        };
        added.push((parsed.line.at, command));
    }
    if added.is_empty() {
        return Err("type a setting or a command, like loss 30%".to_owned());
    }
    Ok(added)
}
