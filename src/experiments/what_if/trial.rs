//! One run of a plan: its commands up to the event, and then the measurement, until the room has settled.

use std::rc::Rc;

use super::{Cost, Finding, Plan, Reading};
use crate::analysis::detection::{Absences, Stage};
use crate::analysis::measures::own::{Focus, Overlay, guess_error_ppm};
use crate::analysis::news::{Audience, News};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::{Command, Moment, Setting};
use crate::protocol::guide::running;
use crate::protocol::{Layer, Question};
use crate::recording::TimedCommand;
use crate::simulation::{Ran, Simulation, Status};

/// The most rounds for which a run is measured, and for which it waits to settle.
pub(crate) const ROUNDS_MAX: u64 = 30;
/// The rounds that a failure detector or an overlay needs to settle.
const MEMBERSHIP_ROUNDS: u64 = 10;
/// The fewest rounds over which steady traffic is counted.
const COUNTED_ROUNDS: u64 = 2;
/// The rounds without any message after which a room counts as silent for good.
const SILENT_ROUNDS: u64 = 10;
/// How often in a round the room is looked at.
const LOOKS: u64 = 10;
/// The most work for a measurement; it takes seconds on a small machine.
const WORK_MAX: u64 = 20_000_000;

/// A run in progress.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    plan: Rc<Plan>,
    pub run: Simulation,
    /// The number of the plan's commands whose turn has come.
    given: usize,
    /// It does not wait in a room that has settled.
    skips_idle_time: bool,
    /// The time by which it is ahead of its plan.
    skipped: Span,
    /// The start of the present wait or of the measurement, and the number of looks since.
    origin: SimTime,
    looks: u64,
    absences: Absences,
    watch: Option<Watch>,
    reading: Option<Reading>,
}

/// The state of a measurement.
#[derive(Clone, Debug, Default)]
struct Watch {
    /// The run's messages, bytes and work before the event.
    before: [u64; 3],
    book: Option<News>,
    /// The time since which all nodes are right.
    right_since: Option<SimTime>,
    /// The cost when the nodes stopped telling, unless they have begun again.
    told: Option<Cost>,
    /// The number of messages at the last look, and the last look at which it had grown.
    sent: u64,
    last_busy_look: u64,
}

impl Trial {
    /// Begins the plan's own run.
    pub(crate) fn of(plan: &Plan) -> Self {
        Self::new(plan, Simulation::new(plan.room.seed), false)
    }

    /// Begins a run of a series.
    pub(super) fn with_other_seed(plan: &Plan, seed: Seed) -> Self {
        let mut plan = plan.clone();
        let commands = &mut plan.room.commands;
        // The seed picks the names of new nodes, and commands may name them.
        if let Some(index) = commands.iter().position(|given| given.command.adds_nodes()) {
            let command = Command::Set(Setting::Names(Some(plan.room.seed)));
            let has_names = commands[..index]
                .iter()
                .any(|given| matches!(given.command, Command::Set(Setting::Names(Some(_)))));
            if !has_names {
                commands.insert(
                    index,
                    TimedCommand {
                        moment: commands[index].moment,
                        command,
                    },
                );
            }
        }
        Self::new(&plan, Simulation::new(seed), true)
    }

    fn new(plan: &Plan, run: Simulation, skips_idle_time: bool) -> Self {
        Self {
            plan: Rc::new(plan.clone()),
            run,
            given: 0,
            skips_idle_time,
            skipped: Span::ZERO,
            origin: SimTime::ZERO,
            looks: 0,
            absences: Absences::default(),
            watch: None,
            reading: None,
        }
    }

    /// Returns its result, once it is over.
    pub(crate) fn reading(&self) -> Option<Reading> {
        self.reading
    }

    /// Returns the time of the event, once that has come.
    pub(crate) fn since(&self) -> Option<SimTime> {
        self.watch.as_ref().map(|_| self.origin)
    }

    /// Returns the measured book, once it has been picked.
    pub(crate) fn book(&self) -> Option<News> {
        self.watch.as_ref()?.book
    }

    /// Returns the number of the plan's commands whose turn has come.
    pub(crate) fn given(&self) -> usize {
        self.given
    }

    /// Advances the run a little, but not beyond `until`. Returns whether it has arrived there, or is over.
    pub(crate) fn advance(&mut self, until: SimTime) -> bool {
        if self.reading.is_some() {
            return true;
        }
        if !self.run.advance_command(self.run.work() + WORK_PER_LOOK) {
            return false;
        }

        let look_at =
            self.origin + Span::from_micros(self.round().as_micros() / LOOKS * (self.looks + 1));
        let stop = self.next_stop().filter(|stop| stop.at <= look_at);
        let next = stop.unwrap_or(Moment::end_of(look_at));
        let is_beyond = next.at > until;
        let has_arrived = self.run_to(if is_beyond {
            Moment::end_of(until)
        } else {
            next
        });
        self.absences.read(&self.run);

        if self.run.has_storm() {
            self.reading = Some(Reading::Storm);
        } else if self.is_too_long() || self.run.has_overflowed() {
            self.reading = Some(Reading::TooLong);
        } else if has_arrived && is_beyond {
            return true;
        } else if has_arrived && stop.is_some() {
            self.pass_stop();
        } else if has_arrived {
            self.looks += 1;
            self.look();
        }
        self.reading.is_some()
    }

    /// Returns the length of a round. Without rounds, or with very short ones, messages set the pace.
    fn round(&self) -> Span {
        let latency = self.run.links_by_hand().latency().usual_most();
        self.run.round().max(latency).max(Span::from_millis(1))
    }

    fn is_too_long(&self) -> bool {
        let watch = self.watch.as_ref();
        watch.is_some_and(|watch| self.run.work() - watch.before[2] > WORK_MAX)
    }

    /// Returns the moment of the next command or of the event, in the plan's time.
    fn planned_stop(&self) -> Option<Moment> {
        let next = self.plan.room.commands.get(self.given);
        match next.map(|given| given.moment) {
            Some(moment) if moment.at <= self.plan.since => Some(moment),
            _ if self.watch.is_none() => Some(Moment::end_of(self.plan.since)),
            later => later,
        }
    }

    fn next_stop(&self) -> Option<Moment> {
        let moment = self.planned_stop()?;
        Some(Moment {
            at: moment.at - self.skipped,
            ..moment
        })
    }

    /// Runs towards a moment; returns whether it is there.
    fn run_to(&mut self, moment: Moment) -> bool {
        let is_amid_instant = moment.events.is_some();
        if !is_amid_instant || moment.at > self.run.now() {
            let whole = moment.at - Span::from_micros(u64::from(is_amid_instant));
            if self.run.run_until(whole, WORK_PER_LOOK) != Ran::ToTheEnd {
                return false;
            }
        }
        // In a changed run the instant may have other events. The nearest moment has to do.
        let _ = self.run.run_to(moment);
        true
    }

    /// Starts the measurement, or gives the command that is due.
    fn pass_stop(&mut self) {
        let plan = Rc::clone(&self.plan);
        if self.watch.is_none() {
            self.origin = self.run.now();
            self.looks = 0;
            if self.origin + self.skipped >= plan.since {
                let network = self.run.network();
                let before = [
                    network.tally().sent,
                    network.tally_of_bytes().sent,
                    self.run.work(),
                ];
                self.watch = Some(Watch {
                    before,
                    ..Watch::default()
                });
                return;
            }
        }

        let given = &plan.room.commands[self.given];
        self.given += 1;
        // The run goes on without a command that no longer fits, such as the restart of a node that has not died.
        if self.run.begin(&given.command).is_ok()
            && let Some(watch) = self
                .watch
                .as_mut()
                .filter(|_| given.moment.at == plan.since)
            && let Some(book) = News::changed_by(&self.run, &given.command)
            && plan.focus == Focus::Book(book.origin)
        {
            watch.book = Some(book);
        }
    }

    fn look(&mut self) {
        match self.watch.take() {
            Some(mut watch) => {
                self.reading = self.measure(&mut watch);
                self.watch = Some(watch);
            }
            None => self.skip_idle_time(),
        }
    }

    fn skip_idle_time(&mut self) {
        let Some(next) = self.planned_stop() else {
            return;
        };
        let is_before_added_event = self.plan.has_added_event && next.at == self.plan.since;
        // Only whole rounds are skipped to, so that the event finds each node at the same point of its round in both rooms.
        let may_skip =
            (self.skips_idle_time || is_before_added_event) && self.looks.is_multiple_of(LOOKS);
        if may_skip && self.has_settled() {
            self.skipped = next.at.since(self.run.now());
        }
    }

    /// Returns whether the wait since the last command has been long enough.
    fn has_settled(&self) -> bool {
        let run = &self.run;
        let membership = run.choice().about_membership();
        let rounds = self.looks / LOOKS;
        if rounds >= ROUNDS_MAX {
            true
        } else if membership.keeps_watch || membership.has_partial_views() {
            rounds >= MEMBERSHIP_ROUNDS && (never_rests(run) || !is_telling(run))
        } else if never_rests(run) {
            is_all_right(run)
        } else {
            is_quiet(run)
        }
    }

    /// Takes note of the room; returns the result if there is no more to wait for.
    fn measure(&self, watch: &mut Watch) -> Option<Reading> {
        let run = &self.run;
        let sent = run.network().tally().sent;
        if std::mem::replace(&mut watch.sent, sent) < sent || run.network().in_flight() > 0 {
            watch.last_busy_look = self.looks;
        }

        let is_reached = match self.plan.focus {
            Focus::Book(_) => {
                let Some(audience) = watch.book.and_then(|book| Audience::of(run, book)) else {
                    return Some(Reading::Void);
                };
                let is_told =
                    !never_rests(run) && !is_telling(run) && !audience.news.is_in_flight(run);
                watch.told = watch
                    .told
                    .or_else(|| self.cost_of_book(watch))
                    .filter(|_| is_told);
                audience.is_complete()
            }
            Focus::Agreement | Focus::Guesses => {
                watch.right_since = watch
                    .right_since
                    .or(Some(run.now()))
                    .filter(|_| is_all_right(run));
                let all_talk = Cost {
                    over: None,
                    ..self.traffic(watch)
                };
                watch.told = watch
                    .told
                    .or(Some(all_talk))
                    .filter(|_| run.tells_favourites() && is_quiet(run));
                // Guesses may agree and drift apart again.
                watch.right_since.is_some() && self.plan.focus == Focus::Agreement
            }
            // False verdicts and degrees need the same time in every run.
            Focus::Crash(_) | Focus::Peers => false,
        };

        let is_counted = self.looks.is_multiple_of(LOOKS) && self.looks >= COUNTED_ROUNDS * LOOKS;
        let has_cost =
            watch.told.is_some() || is_counted && (never_rests(run) || !run.tells_favourites());
        let is_over = is_reached && has_cost || self.looks >= ROUNDS_MAX * LOOKS;
        is_over.then(|| {
            let cost = watch.told.unwrap_or_else(|| self.traffic(watch));
            let finding = self.finding(watch);
            finding.map_or(Reading::Void, |finding| Reading::Measured(finding, cost))
        })
    }

    /// Returns all traffic since the event.
    fn traffic(&self, watch: &Watch) -> Cost {
        let network = self.run.network();
        Cost {
            messages: network.tally().sent - watch.before[0],
            questions: 0,
            bytes: Some(network.tally_of_bytes().sent - watch.before[1]),
            over: Some(self.run.now().since(self.origin)),
        }
    }

    fn cost_of_book(&self, watch: &Watch) -> Option<Cost> {
        let cost = watch.book?.cost(&self.run, false)?;
        let messages = cost.messages();
        let all = self.traffic(watch);
        Some(Cost {
            messages,
            questions: cost.questions,
            bytes: all.bytes.filter(|_| all.messages == messages),
            over: None,
        })
    }

    fn finding(&self, watch: &Watch) -> Option<Finding> {
        let run = &self.run;
        let overlay = Overlay::of(run).filter(|_| self.plan.focus == Focus::Peers);
        let (reached, of, time) = match self.plan.focus {
            Focus::Book(_) => {
                // Once its owner has picked another, the tables no longer tell who has heard it.
                let audience = Audience::of(run, watch.book.filter(|book| book.is_newest(run))?)?;
                (
                    audience.heard,
                    audience.alive,
                    Some(audience.last_heard_at().since(self.origin)),
                )
            }
            Focus::Agreement | Focus::Guesses => {
                let poll = run.poll(run.news_question());
                let exactly = run.agreed_at().filter(|_| poll.question == Question::Books);
                let time = exactly
                    .or(watch.right_since)
                    .map(|at| at.since(self.origin));
                (poll.right(), poll.replies.len(), time)
            }
            Focus::Crash(node) => {
                let failures = self.absences.detection(run)?.failures;
                let failure = failures.iter().rfind(|failure| failure.node == node)?;
                let (times, watchers) = failure.times(Stage::Dead);
                (times.len(), watchers, times.last().copied())
            }
            Focus::Peers => (overlay?.connected, overlay?.running, None),
        };

        let false_deaths = self.absences.false_deaths().iter();
        (of > 0).then(|| Finding {
            reached,
            of,
            time: time.filter(|_| reached == of),
            is_final: self.looks - watch.last_busy_look >= SILENT_ROUNDS * LOOKS
                && self.given == self.plan.room.commands.len(),
            false_verdicts: false_deaths.filter(|at| **at >= self.origin).count() as u64,
            error_ppm: guess_error_ppm(run),
            overlay,
        })
    }
}

/// Returns whether nodes talk about their books or values in every round, news or not. A script may.
pub(crate) fn never_rests(run: &Simulation) -> bool {
    let protocol = running(run.choice(), Layer::Dissemination);
    run.settings().gossip().is_some() && protocol.is_none_or(|entry| entry.guide.never_rests)
}

/// Returns whether a running node has news to tell in its next round.
fn is_telling(run: &Simulation) -> bool {
    let mut running = run.members().values().filter(|it| it.status == Status::Up);
    run.settings().gossip().is_some()
        && running.any(|member| member.node.dissemination().has_news())
}

/// Returns whether the nodes have stopped telling, and no message is in flight.
pub(crate) fn is_quiet(run: &Simulation) -> bool {
    !never_rests(run) && !is_telling(run) && run.network().in_flight() == 0
}

fn is_all_right(run: &Simulation) -> bool {
    match run.news_question() {
        Question::Books => run.coverage().is_complete(),
        question => run.poll(question).is_all_right(),
    }
}
