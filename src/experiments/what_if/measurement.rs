//! One run of a plan: its commands up to the event, and then the measurement, until the room has settled.

use super::{Cost, Finding, Plan, Reading};
use crate::analysis::detection::{Absences, Stage};
use crate::analysis::measures::own::{Focus, Overlay, guess_error_ppm};
use crate::analysis::news::{Audience, News};
use crate::analysis::question::relisted_since;
use crate::analysis::standing::links_to_the_dead;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::{Liveness, NodeId};
use crate::protocol::guide::running;
use crate::protocol::{Layer, Question};
use crate::runs::trial::{LOOKS, Observer, Stop, Trial, is_all_right, is_telling, never_rests};
use crate::simulation::{Simulation, Status};

/// The fewest rounds over which steady traffic is counted.
const COUNTED_ROUNDS: u64 = 2;
/// The rounds without any message after which a room counts as silent for good.
const SILENT_ROUNDS: u64 = 10;
/// The most work after the event; it takes seconds on a small machine.
const WORK_MAX: u64 = 20_000_000;

/// A run in progress.
#[derive(Clone, Debug)]
pub(crate) struct Measurement {
    pub plan: Plan,
    pub trial: Trial,
    notes: Notes,
    has_had_first_book: bool,
    /// `None` before the event.
    watch: Option<Watch>,
    reading: Option<Reading>,
}

/// What is noted while the trial runs.
#[derive(Clone, Debug, Default)]
struct Notes {
    absences: Absences,
    /// The node whose new book is measured, and the time at which it picks that.
    awaited: Option<(NodeId, SimTime)>,
    book: Option<News>,
}

impl Observer for Notes {
    fn given(&mut self, run: &Simulation, command: &Command) {
        let book = News::changed_by(run, command)
            .filter(|book| self.awaited == Some((book.origin, run.now())));
        self.book = book.or(self.book);
    }

    fn look(&mut self, run: &Simulation) {
        self.absences.read(run);
    }
}

/// The state of a measurement from its event on.
#[derive(Clone, Debug, Default)]
struct Watch {
    since: SimTime,
    /// The time and the number of the looks so far, and the number at which it ends in any case.
    looked_at: SimTime,
    looks: u64,
    looks_max: u64,
    messages_before: u64,
    bytes_before: u64,
    work_before: u64,
    /// The time since which all nodes are right.
    right_since: Option<SimTime>,
    /// The time at which the failed node was first listed as alive again.
    back_at: Option<SimTime>,
    /// The cost when the nodes stopped telling, unless they have begun again.
    told: Option<Cost>,
    /// The number of messages at the last look, and the last look at which it had grown.
    sent: u64,
    last_busy_look: u64,
}

impl Watch {
    fn note_right(&mut self, now: SimTime, is_all_right: bool) {
        self.right_since = self.right_since.or(Some(now)).filter(|_| is_all_right);
    }
}

impl Measurement {
    pub(crate) fn of(plan: Plan) -> Self {
        Self {
            trial: Trial::of(plan.room.clone()),
            plan,
            notes: Notes::default(),
            has_had_first_book: false,
            watch: None,
            reading: None,
        }
    }

    /// Returns its result, once it is over.
    pub(crate) fn reading(&self) -> Option<Reading> {
        self.reading
    }

    /// Returns the time of the event, once that is about to come.
    pub(crate) fn since(&self) -> Option<SimTime> {
        Some(self.watch.as_ref()?.since)
    }

    /// Returns the measured book, once it has been picked.
    pub(crate) fn book(&self) -> Option<News> {
        self.notes.book
    }

    /// Advances the run a little. Returns its result, once it is over.
    pub(crate) fn advance(&mut self) -> Option<Reading> {
        if self.reading.is_some() {
            return self.reading;
        }
        let mut watch = self.watch.take();
        let has_looked = match &mut watch {
            Some(watch) => self.go_to_next_look(watch),
            None => {
                watch = self.approach_event().map(|since| self.begin_watch(since));
                false
            }
        };

        let run = &self.trial.run;
        let is_too_long = watch
            .as_ref()
            .is_some_and(|watch| run.work() - watch.work_before > WORK_MAX);
        self.reading = match &mut watch {
            _ if run.has_storm() => Some(Reading::Storm),
            _ if is_too_long || run.has_overflowed() => Some(Reading::TooLong),
            Some(watch) if has_looked => self.measure(watch),
            _ => None,
        };
        self.watch = watch;
        self.reading
    }

    /// Runs towards the event. Returns its time once nothing comes before that instant.
    fn approach_event(&mut self) -> Option<SimTime> {
        match self.plan.since {
            Some(SimTime::ZERO) => Some(SimTime::ZERO),
            Some(since) => self
                .trial
                .advance(since - Span::from_micros(1), &mut self.notes)
                .then_some(since),
            None => {
                let is_settled = self.trial.wait_for(Stop::Settled, &mut self.notes);
                (is_settled && !self.plan_first_book()).then(|| self.trial.run.now())
            }
        }
    }

    /// Plans a book before the measured one, if the protocol needs that and has not had it. Returns whether it has.
    fn plan_first_book(&mut self) -> bool {
        let Some(Command::Book { target, .. }) = &self.plan.added else {
            return false;
        };
        let protocol = running(self.trial.run.choice(), Layer::Dissemination);
        let is_due = !self.has_had_first_book
            && protocol.is_some_and(|entry| entry.guide.first_book.is_some());
        if is_due {
            self.has_had_first_book = true;
            self.trial.plan(
                self.trial.run.now(),
                Command::Book {
                    target: target.clone(),
                    title: "Rehearsal".to_owned(),
                },
            );
        }
        is_due
    }

    fn begin_watch(&mut self, since: SimTime) -> Watch {
        if let Some(event) = &self.plan.added {
            self.trial.plan(since, event.clone());
        }
        if let Focus::Book(owner) = self.plan.focus {
            self.notes.awaited = Some((owner, since));
        }
        let run = &self.trial.run;
        Watch {
            since,
            looked_at: since,
            looks_max: self.plan.rounds_max * LOOKS,
            right_since: (self.plan.focus == Focus::Trust).then_some(since),
            messages_before: run.network().tally().sent,
            bytes_before: run.network().tally_of_bytes().sent,
            work_before: run.work(),
            ..Watch::default()
        }
    }

    /// Runs towards the next look; returns whether it is there.
    fn go_to_next_look(&mut self, watch: &mut Watch) -> bool {
        // The commands of the event's instant may set the length of a round.
        let is_amid_event = self
            .trial
            .to_come()
            .first()
            .is_some_and(|next| next.moment.at <= watch.since);
        let pause = Span::from_micros(self.trial.round().as_micros() / LOOKS);
        let look_at = if is_amid_event {
            watch.since
        } else {
            watch.looked_at + pause
        };
        if !self.trial.advance(look_at, &mut self.notes) {
            return false;
        }

        watch.looked_at = look_at;
        watch.looks += 1;
        // A command that is still to come may be a fault, or the repair that news waits for.
        if !self.trial.to_come().is_empty() {
            watch.looks_max = watch.looks + self.plan.rounds_max * LOOKS;
        }
        true
    }

    /// Takes note of the room; returns the result if there is no more to wait for.
    fn measure(&self, watch: &mut Watch) -> Option<Reading> {
        let run = &self.trial.run;
        let sent = run.network().tally().sent;
        if std::mem::replace(&mut watch.sent, sent) < sent || run.network().in_flight() > 0 {
            watch.last_busy_look = watch.looks;
        }

        let is_counted = watch.looks.is_multiple_of(LOOKS) && watch.looks >= COUNTED_ROUNDS * LOOKS;
        let is_reached = match self.plan.focus {
            Focus::Book(_) => {
                let Some(audience) = self.notes.book.and_then(|book| Audience::of(run, book))
                else {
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
                watch.note_right(run.now(), is_all_right(run));
                let all_talk = Cost {
                    over: None,
                    ..self.traffic(watch)
                };
                watch.told = watch
                    .told
                    .or(Some(all_talk))
                    .filter(|_| run.tells_favourites() && Stop::Quiet.holds_in(run));
                // Guesses may agree and drift apart again.
                watch.right_since.is_some() && self.plan.focus == Focus::Agreement
            }
            // False verdicts and degrees need the same time in every run.
            Focus::Crash(node) => {
                watch.back_at = watch
                    .back_at
                    .or_else(|| relisted_since(run, node, watch.since));
                self.plan.is_brief
                    && is_counted
                    && self
                        .finding(watch)
                        .is_some_and(|finding| finding.missing() == 0)
            }
            Focus::Trust => {
                watch.note_right(run.now(), !self.notes.absences.is_any_doubted());
                self.plan.is_brief && watch.right_since.is_some()
            }
            Focus::Peers => {
                watch.note_right(run.now(), links_to_the_dead(run) == 0);
                self.plan.is_brief && watch.right_since.is_some()
            }
        };

        let is_about_members = matches!(
            self.plan.focus,
            Focus::Crash(_) | Focus::Trust | Focus::Peers
        );
        let has_cost = watch.told.is_some()
            || is_counted && (is_about_members || never_rests(run) || !run.tells_favourites());
        // Unlike one book, an agreement can be undone by a command that is still to come.
        let may_change = self.plan.focus == Focus::Agreement && !self.trial.to_come().is_empty();
        let is_over = is_reached && has_cost && !may_change || watch.looks >= watch.looks_max;
        is_over.then(|| {
            let mut cost = watch.told.unwrap_or_else(|| self.traffic(watch));
            // A burst that is over is no rate.
            cost.over.take_if(|_| {
                self.plan.focus == Focus::Agreement && watch.looks - watch.last_busy_look > LOOKS
            });
            let is_crash = matches!(self.plan.focus, Focus::Crash(_));
            match self.finding(watch) {
                Some(finding) if is_crash && finding.time == Some(Span::ZERO) => Reading::Premature,
                Some(finding) => Reading::Measured(finding, cost),
                None => Reading::Void,
            }
        })
    }

    /// Returns all traffic since the event.
    fn traffic(&self, watch: &Watch) -> Cost {
        let network = self.trial.run.network();
        Cost {
            messages: network.tally().sent - watch.messages_before,
            questions: 0,
            bytes: Some(network.tally_of_bytes().sent - watch.bytes_before),
            over: Some(self.trial.run.now().since(watch.since)),
        }
    }

    fn cost_of_book(&self, watch: &Watch) -> Option<Cost> {
        let cost = self.notes.book?.cost(&self.trial.run, false)?;
        let messages = cost.messages();
        let all = self.traffic(watch);
        Some(Cost {
            messages,
            questions: cost.questions,
            bytes: all.bytes.filter(|_| all.messages == messages),
            over: None,
        })
    }

    /// Returns the time until the book left its owner. A longer time than a round has another cause.
    fn wait_for_round(&self, watch: &Watch) -> Option<Span> {
        let run = &self.trial.run;
        let wait = self.notes.book?.first_sent_at(run)?.since(watch.since);
        (wait <= run.settings().gossip()?).then_some(wait)
    }

    fn finding(&self, watch: &Watch) -> Option<Finding> {
        let run = &self.trial.run;
        let overlay = Overlay::of(run).filter(|_| self.plan.focus == Focus::Peers);
        let (reached, of, time) = match self.plan.focus {
            Focus::Book(_) => {
                // Once its owner has picked another, the tables no longer tell who has heard it.
                let audience =
                    Audience::of(run, self.notes.book.filter(|book| book.is_newest(run))?)?;
                (
                    audience.heard,
                    audience.alive,
                    Some(audience.last_heard_at().since(watch.since)),
                )
            }
            Focus::Agreement | Focus::Guesses => {
                let poll = run.poll(run.news_question());
                let exactly = run.agreed_at().filter(|_| poll.question == Question::Books);
                let time = exactly
                    .or(watch.right_since)
                    .map(|at| at.since(watch.since));
                (poll.right(), poll.replies.len(), time)
            }
            Focus::Crash(node) => {
                let failures = self.notes.absences.detection(run)?.failures;
                let failure = failures.iter().rfind(|failure| failure.node == node)?;
                let (times, watchers) = failure.times(Stage::Dead);
                (times.len(), watchers, times.last().copied())
            }
            Focus::Trust => {
                let running = run.ids_where(|member| member.status == Status::Up);
                let trusted = running
                    .iter()
                    .filter(|node| run.doubt_about(**node).count(Liveness::Dead) == 0);
                let repair = run
                    .commands()
                    .iter()
                    .rfind(|given| matches!(given.command, Command::Heal(_) | Command::Thaw(_)));
                let repaired_at =
                    repair.map_or(watch.since, |repair| repair.moment.at.max(watch.since));
                (
                    trusted.count(),
                    running.len(),
                    watch.right_since.map(|at| at.since(repaired_at)),
                )
            }
            Focus::Peers => {
                let has_dead = !run
                    .ids_where(|member| member.status == Status::Dead)
                    .is_empty();
                let time = watch
                    .right_since
                    .filter(|_| has_dead)
                    .map(|at| at.since(watch.since));
                (overlay?.connected, overlay?.running, time)
            }
        };

        // Where a failure is measured, a verdict on a node that is frozen or cut off is right.
        let absences = &self.notes.absences;
        let of_absent = absences
            .deaths_of_absent()
            .iter()
            .filter(|_| self.plan.focus == Focus::Trust);
        let false_verdicts = absences
            .false_deaths()
            .iter()
            .chain(of_absent)
            .filter(|at| **at >= watch.since);
        (of > 0).then(|| Finding {
            reached,
            of,
            time: time.filter(|_| reached == of),
            is_final: watch.looks - watch.last_busy_look >= SILENT_ROUNDS * LOOKS
                && self.trial.to_come().is_empty(),
            false_verdicts: false_verdicts.clone().count() as u64,
            first_false_verdict: false_verdicts.min().map(|at| at.since(watch.since)),
            comeback: watch.back_at.map(|at| at.since(watch.since)),
            copies: self.notes.book.and_then(|book| book.messages(run)),
            until_heard: self
                .notes
                .book
                .and_then(|book| book.cost(run, true))
                .map(|cost| (cost.messages(), cost.copies)),
            wait: self.wait_for_round(watch).unwrap_or_default(),
            entries: entries(run),
            error_ppm: guess_error_ppm(run),
            overlay,
        })
    }
}

fn entries(run: &Simulation) -> (usize, usize) {
    let running = run
        .members()
        .values()
        .filter(|member| member.status == Status::Up);
    running.fold((0, 0), |(entries, nodes), member| {
        let membership = member.node.membership();
        let listed = membership
            .members()
            .map_or(member.node.peers().len(), |view| view.iter().count());
        (entries + listed + membership.spares().len(), nodes + 1)
    })
}
