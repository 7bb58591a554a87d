//! The race of a lesson: its room and a rival follow the lesson's clock, and show how far one book has got.

use std::rc::Rc;

use super::shown::room_view;
use crate::analysis::book_trace::{BookTrace, Count};
use crate::analysis::caption::settings::in_prose;
use crate::analysis::measures::own::Focus;
use crate::analysis::news::{Audience, News};
use crate::analysis::question::Phrase;
use crate::analysis::snapshot::{Frame, Snapshot, Snapshotter};
use crate::base::english::{capital, counted, grouped};
use crate::base::text::printable;
use crate::base::time::{SimTime, elapsed};
use crate::base::time_slice::in_slices;
use crate::page::picture::animation::Animation;
use crate::page::what_if::shown::ShownRoom;
use crate::runs::trial::{Observer, Timetable, Trial};
use crate::simulation::{BookCost, Simulation, Status};

/// The most differences in a title.
const DIFFERENCES_MAX: usize = 2;

pub(crate) struct Race {
    news: News,
    runners: [Runner; 2],
    is_there: bool,
}

struct Runner {
    timetable: Timetable,
    trial: Trial,
    trace: BookTrace,
    snapshotter: Snapshotter,
    animation: Animation,
}

/// How many have heard the book in both rooms, over time.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RaceCurves {
    pub book: String,
    pub counts: [Vec<Count>; 2],
    pub now: SimTime,
}

impl Observer for BookTrace {
    fn look(&mut self, run: &Simulation) {
        self.read(run);
    }
}

impl Runner {
    fn of(timetable: Timetable, news: News) -> Self {
        let trial = Trial::of(timetable.clone());
        Self {
            trace: BookTrace::begin(&trial.run, news),
            timetable,
            trial,
            snapshotter: Snapshotter::default(),
            animation: Animation::default(),
        }
    }

    fn is_being_set_up(&self) -> bool {
        self.trial
            .to_come()
            .first()
            .is_some_and(|next| next.moment.at == SimTime::ZERO)
    }

    /// Returns how many have heard, and in what time once all have. With `names_owner`: "Ada + 21 of 30".
    fn result(&self, audience: &Audience, names_owner: bool) -> Phrase {
        let run = &self.trial.run;
        let origin = audience.news.origin;
        let has_owner = names_owner
            && run
                .status_of(origin)
                .is_some_and(|status| status != Status::Dead);
        let [heard, alive] = [audience.heard, audience.alive].map(|count| grouped(count as u64));
        let strong = if !has_owner {
            format!("{heard} of {alive}")
        } else if audience.is_complete() {
            format!("All {alive}")
        } else {
            let owner = capital(&printable(&run.directory().label(origin)));
            format!(
                "{owner} + {} of {alive}",
                grouped(audience.heard.saturating_sub(1) as u64)
            )
        };
        let began_at = self.trace.began_at().filter(|_| audience.is_complete());
        let rest = began_at.map_or("heard".to_owned(), |at| {
            format!("heard in {}", elapsed(audience.last_heard_at().since(at)))
        });
        Phrase { strong, rest }
    }

    /// Returns what the book has cost: "73 messages with the book + 120 questions".
    fn cost(&self, audience: &Audience) -> String {
        let Some(BookCost { copies, questions }) =
            audience.news.cost(&self.trial.run, audience.is_complete())
        else {
            return String::new();
        };
        let questions = if questions > 0 {
            format!(" + {}", counted(questions, "question"))
        } else {
            String::new()
        };
        let until = if audience.is_complete() {
            " until all had heard"
        } else {
            ""
        };
        format!(
            "{} with the book{questions}{until}",
            counted(copies, "message")
        )
    }
}

impl Race {
    pub(crate) fn of(timetables: [Timetable; 2], news: News) -> Self {
        Self {
            news,
            runners: timetables.map(|timetable| Runner::of(timetable, news)),
            is_there: false,
        }
    }

    pub(crate) fn news(&self) -> News {
        self.news
    }

    /// Returns whether both rooms have reached the lesson's time.
    pub(crate) fn is_there(&self) -> bool {
        self.is_there
    }

    /// Takes both rooms to the end of an instant, or as far as they get until `is_late` returns true.
    pub(crate) fn follow(&mut self, now: SimTime, is_late: &dyn Fn() -> bool) {
        for runner in self
            .runners
            .iter_mut()
            .filter(|runner| runner.trial.run.now() > now)
        {
            *runner = Runner {
                animation: runner.animation.clone(),
                ..Runner::of(runner.timetable.clone(), self.news)
            };
        }
        let mut step = || {
            self.runners
                .each_mut()
                .map(|runner| runner.trial.advance(now, &mut runner.trace))
        };
        self.is_there = in_slices(is_late, || (step() == [true; 2]).then_some(())).is_some();
    }

    /// Draws the messages of both rooms.
    pub(crate) fn show_frames(&self, frame_of: impl Fn(&Simulation) -> Frame) {
        for runner in &self.runners {
            runner.animation.show(frame_of(&runner.trial.run));
        }
    }

    /// Returns both rooms, once they are set up. `typed` has the commands of the rival, for a title if they change no setting.
    pub(crate) fn rooms(&mut self, typed: &str, names_owner: bool) -> Option<[ShownRoom; 2]> {
        if self.runners.iter().any(Runner::is_being_set_up) {
            return None;
        }
        let [ours, theirs] = self
            .runners
            .each_mut()
            .map(|runner| runner.snapshotter.snapshot(&runner.trial.run));
        let titles = [
            title(&ours, &theirs).unwrap_or("unchanged".to_owned()),
            title(&theirs, &ours).unwrap_or(typed.to_owned()),
        ];

        let shown = |side: usize, snapshot: Rc<Snapshot>| {
            let runner = &self.runners[side];
            let run = &runner.trial.run;
            let audience = Audience::of(run, self.news)?;
            Some(ShownRoom {
                title: printable(&capital(&titles[side])).into_owned(),
                subtitle: String::new(),
                reason: String::new(),
                snapshot,
                room: Rc::new(room_view(
                    run,
                    Focus::Book(self.news.origin),
                    Some(self.news),
                )),
                animation: runner.animation.clone(),
                result: runner.result(&audience, names_owner),
                cost: runner.cost(&audience),
            })
        };
        Some([shown(0, ours)?, shown(1, theirs)?])
    }

    pub(crate) fn curves(&self) -> Option<RaceCurves> {
        let run = &self.runners[0].trial.run;
        Some(RaceCurves {
            book: printable(&Audience::of(run, self.news)?.title).into_owned(),
            counts: self
                .runners
                .each_ref()
                .map(|runner| runner.trace.counts.clone()),
            now: run.now(),
        })
    }
}

/// Returns the protocols and settings in which a room differs from another, if there are any.
fn title(ours: &Snapshot, theirs: &Snapshot) -> Option<String> {
    let settings = ours
        .settings
        .iter()
        .filter(|setting| !theirs.settings.contains(setting));
    let mut differences = ours.choice.difference(&theirs.choice);
    differences.extend(settings.map(|(name, value)| format!("{} {value}", in_prose(name))));
    if differences.len() > DIFFERENCES_MAX {
        differences.splice(DIFFERENCES_MAX.., ["…".to_owned()]);
    }
    (!differences.is_empty()).then(|| differences.join(", "))
}
