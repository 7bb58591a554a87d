//! The two rooms of a question: their runs, which take slices of time, and their pictures, which replay them from the event on.

use std::rc::Rc;

use crate::analysis::measures::own::Focus;
use crate::analysis::news::{Audience, News};
use crate::analysis::question::Phrase;
use crate::analysis::question::QuestionView;
use crate::analysis::snapshot::{Frame, Snapshot, Snapshotter, frame_following};
use crate::base::time::{SimTime, Span};
use crate::base::time_slice::in_slices;
use crate::command::Command;
use crate::experiments::what_if::{Measurement, Plan, Reading};
use crate::page::picture::animation::Animation;
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::suspicions::suspicions;
use crate::page::remake::begin_again::FITTED_MAX;
use crate::page::room::view::RoomView;
use crate::page::subject::following::Followed;
use crate::page::subject::prospect::Prospects;
use crate::runs::trial::Trial;
use crate::simulation::Simulation;

/// The real time that a replay takes, in milliseconds.
const REPLAY_MS: f64 = 4_000.0;
/// The rounds that a replay shows if the measure has no time.
const REPLAYED_ROUNDS: u64 = 10;

/// One of the two rooms.
#[derive(Clone, PartialEq)]
pub(crate) struct ShownRoom {
    pub title: String,
    pub snapshot: Rc<Snapshot>,
    pub room: Rc<RoomView>,
    pub animation: Animation,
    pub result: Phrase,
    pub cost: String,
}

/// One room.
pub(crate) struct Side {
    pub measurement: Measurement,
    /// The run at its event, unless it is too large to replay.
    at_event: Option<Trial>,
    /// The run as far as the picture has got, during a replay.
    replayed: Option<Trial>,
    pub animation: Animation,
    picture: Option<(Rc<Snapshot>, Rc<RoomView>)>,
}

/// Both rooms.
pub(crate) struct Sides {
    pub sides: [Side; 2],
    /// The real time at which the replay has begun.
    replay_since_ms: Option<f64>,
}

impl Side {
    pub(crate) fn of(plan: Plan) -> Self {
        Self {
            measurement: Measurement::of(plan),
            at_event: None,
            replayed: None,
            animation: Animation::default(),
            picture: None,
        }
    }

    /// Advances the run a little; returns whether it is over.
    fn advance(&mut self) -> bool {
        let is_over = self.measurement.advance().is_some();
        let trial = &self.measurement.trial;
        if self.at_event.is_none()
            && self.measurement.since().is_some()
            && trial.run.members().len() <= FITTED_MAX
        {
            self.at_event = Some(trial.clone());
        }
        is_over
    }

    /// Returns the time after the event in which there is something to see.
    fn busy_time(&self) -> Span {
        let run = &self.measurement.trial.run;
        let since = self.measurement.since().unwrap_or(run.now());
        let audience = self
            .measurement
            .book()
            .and_then(|book| Audience::of(run, book));
        let time = match (self.measurement.reading(), audience) {
            (_, Some(audience)) => audience.last_heard_at().since(since),
            (Some(Reading::Measured(finding, _)), _) if let Some(time) = finding.time => time,
            _ => Span::from_micros(REPLAYED_ROUNDS * run.round().as_micros()),
        };
        let last_flight = run.links_by_hand().latency().usual_most();
        Span::from_micros(time.as_micros() + last_flight.as_micros())
    }

    /// Returns the time since the event, during a replay.
    pub(crate) fn replay_time(&self) -> Option<Span> {
        let trial = self.replayed.as_ref()?;
        Some(trial.run.now().since(self.measurement.since()?))
    }

    /// Returns the state of the room, and what its picture is about.
    pub(crate) fn picture(&mut self) -> (Rc<Snapshot>, Rc<RoomView>) {
        let Measurement { plan, trial, .. } = &self.measurement;
        let run = &self.replayed.as_ref().unwrap_or(trial).run;
        let book = self.measurement.book();
        let picture = self.picture.get_or_insert_with(|| {
            (
                Snapshotter::default().snapshot(run),
                Rc::new(room_view(run, plan.focus, book)),
            )
        });
        picture.clone()
    }
}

/// Returns what the picture of a room is about.
pub(super) fn room_view(run: &Simulation, focus: Focus, book: Option<News>) -> RoomView {
    let audience = book.and_then(|book| Audience::of(run, book));
    let is_about_crash = matches!(focus, Focus::Crash(_));
    let answers = QuestionView::of(run).and_then(|view| view.answers);
    RoomView {
        followed_news: audience
            .map(|audience| Rc::new(Followed::of(run, audience, &Prospects::default()))),
        has_books: run.tells_favourites() && matches!(focus, Focus::Book(_) | Focus::Agreement),
        asks_who_is_alive: is_about_crash,
        suspicions: Rc::new(if is_about_crash {
            suspicions(run)
        } else {
            Vec::new()
        }),
        implied_links: Rc::new(implied_links(run)),
        verdicts: Rc::new(answers.map(|answers| answers.verdicts).unwrap_or_default()),
        ..RoomView::default()
    }
}

impl Sides {
    /// Begins both runs. The visitor's own is taken over from `earlier` if it is the same.
    pub(crate) fn of([ours, theirs]: [Plan; 2], earlier: Option<Self>) -> Self {
        let earlier = earlier.map(
            |Self {
                 sides: [left, _], ..
             }| Side {
                replayed: None,
                picture: None,
                ..left
            },
        );
        Self {
            sides: [
                earlier
                    .filter(|side| side.measurement.plan == ours)
                    .unwrap_or_else(|| Side::of(ours)),
                Side::of(theirs),
            ],
            replay_since_ms: None,
        }
    }

    pub(crate) fn readings(&self) -> Option<[Reading; 2]> {
        let [ours, theirs] = &self.sides;
        Some([ours.measurement.reading()?, theirs.measurement.reading()?])
    }

    /// Returns the clock of the run that is being computed.
    pub(crate) fn now(&self) -> SimTime {
        let [ours, theirs] = &self.sides;
        let side = if ours.measurement.reading().is_none() {
            ours
        } else {
            theirs
        };
        side.measurement.trial.run.now()
    }

    /// Returns the work of the longer run.
    pub(crate) fn work_of_one(&self) -> u64 {
        let [ours, theirs] = self
            .sides
            .each_ref()
            .map(|side| side.measurement.trial.run.work());
        ours.max(theirs)
    }

    /// Returns the commands that only the second room has refused.
    pub(crate) fn refused(&self) -> impl Iterator<Item = &Command> {
        let [ours, theirs] = self
            .sides
            .each_ref()
            .map(|side| &side.measurement.trial.refused);
        theirs
            .iter()
            .filter(|given| !ours.contains(given))
            .map(|given| &given.command)
    }

    /// Advances the runs until both are over, or `is_late` returns true.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool) {
        in_slices(is_late, || {
            self.sides.iter_mut().all(Side::advance).then_some(())
        });
    }

    pub(crate) fn can_replay(&self) -> bool {
        self.sides.iter().all(|side| side.at_event.is_some())
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.sides[0].replayed.is_some()
    }

    /// Takes both pictures back to the event.
    pub(crate) fn begin_replay(&mut self) {
        if self.can_replay() {
            self.replay_since_ms = None;
            for side in &mut self.sides {
                side.replayed = side.at_event.clone();
                if let Some((trial, since)) = side.replayed.as_mut().zip(side.measurement.since()) {
                    trial.run_until(since, &mut ());
                }
                side.picture = None;
            }
        }
    }

    /// Moves both pictures on, at the same speed. At the end they show the measured state.
    pub(crate) fn replay(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool) {
        let share = (now_ms - *self.replay_since_ms.get_or_insert(now_ms)).max(0.0) / REPLAY_MS;
        let longest = self.sides[0].busy_time().max(self.sides[1].busy_time());
        let passed = Span::from_micros((longest.as_micros() as f64 * share) as u64);

        for side in &mut self.sides {
            side.picture = None;
            side.replayed.take_if(|_| share >= 1.0);
            let frame = side.replayed.as_mut().map(|trial| {
                let until = side.measurement.since().unwrap_or_default() + passed;
                in_slices(is_late, || trial.advance(until, &mut ()).then_some(()));
                frame_following(&trial.run, trial.run.now(), side.measurement.book())
            });
            side.animation.show(frame.unwrap_or_else(Frame::default));
        }
    }
}
