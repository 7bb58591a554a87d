//! The two rooms of a question: their runs, which take slices of time, and their pictures, which replay them from the event to the first
//! harm or to the end.

use std::rc::Rc;

use super::outcome::figures;
use super::premise::name_of;
use crate::analysis::diagnosis::{Cause, Wording};
use crate::analysis::measures::own::Focus;
use crate::analysis::news::{Audience, News};
use crate::analysis::question::{Phrase, QuestionView, opinions, relisted_since, why_relisted};
use crate::analysis::snapshot::{Frame, Snapshot, Snapshotter, frame_following};
use crate::base::english::whole;
use crate::base::time::{SimTime, Span, elapsed, tenths};
use crate::base::time_slice::in_slices;
use crate::command::Command;
use crate::experiments::what_if::{Measurement, Plan, Reading};
use crate::message::Liveness;
use crate::page::picture::animation::Animation;
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::suspicions::suspicions;
use crate::page::remake::begin_again::FITTED_MAX;
use crate::page::room::view::RoomView;
use crate::page::subject::following::Followed;
use crate::page::subject::prospect::Prospects;
use crate::protocol::safeguard::Quantity;
use crate::runs::trial::Trial;
use crate::simulation::question::Doubt;
use crate::simulation::{Simulation, Status};

/// The real time that a replay takes, in milliseconds.
const REPLAY_MS: f64 = 4_000.0;
/// The rounds that a replay shows if the measure has no time.
const REPLAYED_ROUNDS: u64 = 10;

/// One of the two rooms.
#[derive(Clone, PartialEq)]
pub(crate) struct ShownRoom {
    pub title: String,
    /// Which run it is, and the time at which it is stopped, if it is.
    pub subtitle: String,
    pub snapshot: Rc<Snapshot>,
    pub room: Rc<RoomView>,
    pub animation: Animation,
    pub result: Phrase,
    /// Why its harm has happened.
    pub reason: String,
    pub cost: String,
}

/// One room. Its runs are boxed, because a build without optimisation copies it many times on a small stack.
struct Side {
    measurement: Box<Measurement>,
    /// The run at its event, unless it is too large to replay.
    at_event: Option<Box<Trial>>,
    /// The run as far as the picture has got, during a replay.
    replayed: Option<Box<Trial>>,
    /// The run on its way to the first harm, if the picture stops there, and whether it has arrived.
    stopped: Option<(Box<Trial>, bool)>,
    animation: Animation,
    shown: Option<ShownRoom>,
}

/// Both rooms.
pub(crate) struct Sides {
    sides: [Side; 2],
    /// The harm at which both pictures stop. Its time is known once both have run.
    harm: Option<Quantity>,
    /// The real time at which the replay has begun.
    replay_since_ms: Option<f64>,
}

impl Side {
    fn of(plan: Plan) -> Self {
        Self {
            measurement: Box::new(Measurement::of(plan)),
            at_event: None,
            replayed: None,
            stopped: None,
            animation: Animation::default(),
            shown: None,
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
            self.at_event = Some(Box::new(trial.clone()));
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

    /// Takes a copy of the run a little towards a time after the event; returns whether it is there.
    fn approach(&mut self, after: Span) -> bool {
        let Some((at_event, since)) = self.at_event.as_ref().zip(self.measurement.since()) else {
            return true;
        };
        let (trial, is_there) = self
            .stopped
            .get_or_insert_with(|| (at_event.clone(), false));
        *is_there = *is_there || trial.advance(since + after, &mut ());
        *is_there
    }

    /// Returns its picture, and the words under it. `harm` is the one at which it is stopped.
    fn shown(&self, harm: Option<Quantity>) -> ShownRoom {
        let Measurement { plan, trial, .. } = &*self.measurement;
        let stopped = self.stopped.as_ref().map(|(trial, _)| &**trial);
        let run = &self.replayed.as_deref().or(stopped).unwrap_or(trial).run;
        let room = room_view(run, plan.focus, self.measurement.book());
        let since = self.measurement.since().unwrap_or_default();
        let reading = self.measurement.reading().unwrap_or(Reading::Void);

        let (result, reason, cost) = match harm.filter(|_| stopped.is_some()) {
            // The result would contradict a picture that is not there yet.
            _ if self.replayed.is_some() => (
                phrase(&elapsed(run.now().since(since)), "into the replay"),
                String::new(),
                String::new(),
            ),
            Some(harm) => {
                let (result, reason) = at_harm(
                    run,
                    plan.focus,
                    harm,
                    since,
                    time_to(harm, reading).is_some(),
                );
                (result, reason, String::new())
            }
            None => {
                let (result, cost) = figures(plan.focus, &reading);
                (
                    result,
                    reason_at_end(run, plan.focus, &reading, &room).unwrap_or_default(),
                    cost,
                )
            }
        };
        ShownRoom {
            title: String::new(),
            subtitle: stopped
                .map(|trial| format!(", at {}", tenths(trial.run.now())))
                .unwrap_or_default(),
            snapshot: Snapshotter::default().snapshot(run),
            room: Rc::new(room),
            animation: self.animation.clone(),
            result,
            reason,
            cost,
        }
    }
}

/// Returns the time from the event to a harm, if the run has it, and if it is one of a moment.
fn time_to(harm: Quantity, reading: Reading) -> Option<Span> {
    match (reading, harm) {
        (Reading::Measured(finding, _), Quantity::FalseVerdict) => finding.first_false_verdict,
        (Reading::Measured(finding, _), Quantity::Comeback) => finding.comeback,
        _ => None,
    }
}

fn phrase(strong: &str, rest: &str) -> Phrase {
    Phrase {
        strong: strong.to_owned(),
        rest: rest.to_owned(),
    }
}

/// Returns whether a room has a false verdict or a comeback now, and the reason that its caption would give. `comes` is whether
/// its run has that harm at any time.
fn at_harm(
    run: &Simulation,
    focus: Focus,
    harm: Quantity,
    since: SimTime,
    comes: bool,
) -> (Phrase, String) {
    let yet = if comes { " yet" } else { "" };
    if let (Quantity::Comeback, Focus::Crash(dead)) = (harm, focus) {
        let name = name_of(run, dead);
        return match relisted_since(run, dead, since) {
            Some(_) => (
                phrase(&name, "is dead, and is listed as alive again"),
                why_relisted(run, dead),
            ),
            None => (
                phrase(&name, &format!("has not come back{yet}")),
                String::new(),
            ),
        };
    }

    let living = run
        .ids_where(|member| member.status != Status::Dead)
        .into_iter();
    let mut doubts = living
        .filter(|node| focus != Focus::Crash(*node))
        .map(|node| run.doubt_about(node));
    let suspected = doubts
        .clone()
        .find(|doubt| doubt.count(Liveness::Suspect) > 0);
    let first_opinion = |doubt: &Doubt| opinions(run, doubt).into_iter().next().unwrap_or_default();
    match doubts.find(|doubt| doubt.count(Liveness::Dead) > 0) {
        Some(doubt) => (
            phrase(&name_of(run, doubt.about), "is declared dead, and is alive"),
            first_opinion(&doubt),
        ),
        None => (
            phrase("Nobody", &format!("is wrongly declared dead{yet}")),
            suspected.as_ref().map(first_opinion).unwrap_or_default(),
        ),
    }
}

/// Returns why somebody lacks the book, or takes the dead node for alive.
fn reason_at_end(
    run: &Simulation,
    focus: Focus,
    reading: &Reading,
    room: &RoomView,
) -> Option<String> {
    match (focus, reading) {
        (Focus::Crash(dead), Reading::Measured(finding, _)) if finding.comeback.is_some() => {
            Some(why_relisted(run, dead))
        }
        _ => {
            let stop = room.followed_news.as_ref()?.stop.as_ref()?;
            let mut findings = stop
                .diagnosis
                .findings
                .iter()
                .filter(|finding| finding.cause != Cause::Dead);
            Some(whole(
                &Wording {
                    run,
                    as_people: true,
                }
                .brief(findings.next()?),
            ))
        }
    }
}

/// Returns what the picture of a room is about.
pub(super) fn room_view(run: &Simulation, focus: Focus, book: Option<News>) -> RoomView {
    let audience = book.and_then(|book| Audience::of(run, book));
    let is_about_crash = matches!(focus, Focus::Crash(_) | Focus::Trust);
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
    pub(crate) fn of(plans: [Plan; 2]) -> Self {
        Self {
            sides: plans.map(Side::of),
            harm: None,
            replay_since_ms: None,
        }
    }

    /// Lets both pictures stop when either has a harm for the first time, if that is one of a moment.
    pub(crate) fn stop_at_first(&mut self, harm: Quantity) {
        self.harm = Some(harm);
    }

    /// Returns the time from the event to that harm.
    fn time_to_harm(&self) -> Option<Span> {
        let times = self
            .readings()?
            .into_iter()
            .filter_map(|reading| time_to(self.harm?, reading));
        times.min().filter(|_| self.can_replay())
    }

    /// Returns whether both have run, and have got to where their pictures stop.
    pub(crate) fn is_ready(&self) -> bool {
        let has_arrived = |side: &Side| matches!(side.stopped, Some((_, true)));
        self.readings().is_some()
            && (self.time_to_harm().is_none() || self.sides.iter().all(has_arrived))
    }

    /// `seed` says which run it is.
    pub(crate) fn shown(&mut self, side: usize, title: String, seed: &str) -> ShownRoom {
        let side = &mut self.sides[side];
        let shown = side.shown.take().unwrap_or_else(|| side.shown(self.harm));
        let shown = side.shown.insert(shown).clone();
        ShownRoom {
            title,
            subtitle: format!("{seed}{}", shown.subtitle),
            ..shown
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

    /// Advances the runs until both are ready, or `is_late` returns true.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool) {
        in_slices(is_late, || {
            let have_run = self.sides.iter_mut().all(Side::advance);
            let after = self.time_to_harm();
            (have_run
                && after.is_none_or(|after| self.sides.iter_mut().all(|side| side.approach(after))))
            .then_some(())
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
                side.shown = None;
            }
        }
    }

    /// Moves both pictures on, at the same speed. At the end they show the harm, or the measured state.
    pub(crate) fn replay(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool) {
        let share = (now_ms - *self.replay_since_ms.get_or_insert(now_ms)).max(0.0) / REPLAY_MS;
        let longest = self
            .time_to_harm()
            .unwrap_or_else(|| self.sides[0].busy_time().max(self.sides[1].busy_time()));
        let passed = Span::from_micros((longest.as_micros() as f64 * share) as u64);

        for side in &mut self.sides {
            side.shown = None;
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
