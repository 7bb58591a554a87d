//! The playground's story: its subject, and what the room shows of that.

use std::rc::Rc;

use super::{Attention, Subject};
use crate::analysis::exchange::view::ExchangeView;
use crate::analysis::snapshot::Snapshot;
use crate::analysis::standing::Standing;
use crate::base::time::SimTime;
use crate::command::{Statement, parse, statements};
use crate::page::action::Travel;
use crate::page::first_minute::path::{Path, Step};
use crate::page::room::rounds::countdown;
use crate::page::room::view::{ProtocolRate, RoomView, SpentOn};
use crate::page::subject::actions::Actions;
use crate::page::subject::following::Choice;
use crate::page::subject::showcase::Progress;
use crate::page::subject::viewpoint::Viewpoint;
use crate::protocol::{Layer, Question};
use crate::runs::history::History;
use crate::runs::scenario::SCENARIOS;
use crate::runs::session::Session;

/// The subject that a note or an address has for a run that is being opened.
pub(crate) enum Recalled {
    Viewpoint(Box<Viewpoint>),
    /// What notes up to 1.4.0 have instead.
    Choice(Choice),
}

#[derive(Default)]
pub(crate) struct Story {
    pub subject: Subject,
    /// What the subject is to be once the run has reached its moment. Before that, its news may not have happened.
    pub on_arrival: Option<Recalled>,
    /// A link has brought the visitor to this run, and the browser has stored no other.
    pub is_first_sight: bool,
    /// The user has given a command like that of the scenario's task.
    is_task_done: bool,
}

impl Story {
    pub(crate) fn actions<'a>(&'a self, history: &'a History) -> Actions<'a> {
        Actions::of(history, self.subject.authorship(history))
    }

    /// Returns the scenario's task, until the user has given a command of that kind, and unless the room would refuse it.
    pub(crate) fn open_task(&self, session: &Session) -> Option<(&'static str, &'static str)> {
        let scenario = SCENARIOS.get(session.scenario?)?;
        let (label, line) = scenario.task().filter(|_| !self.is_task_done)?;

        let first = parse(statements(line).next()?.text).ok()??;
        let is_refused = matches!(&first.line.statement, Statement::Do(command) if session.run().why_not(command).is_some());
        (!is_refused).then_some((label, line))
    }

    /// Marks the scenario's task as done if a line has the same verb as the task's command.
    pub(crate) fn note_task_done_by(&mut self, line: &str, session: &Session) {
        if let Some((_, task_command)) = self.open_task(session)
            && verb_of(task_command) == verb_of(line)
        {
            self.is_task_done = true;
        }
    }

    /// Takes the subject from a note or an address, once the run has reached its moment. Returns whether it has.
    pub(crate) fn recall_subject(&mut self, session: &Session) -> bool {
        match self.on_arrival.take_if(|_| !session.is_seeking()) {
            None => return false,
            Some(Recalled::Choice(choice)) => self.subject.restore(choice),
            Some(Recalled::Viewpoint(viewpoint)) => {
                if let Some(subject) = viewpoint.subject(&session.history) {
                    self.subject = subject;
                }
            }
        }
        true
    }

    /// Lets the subject take note of the run. Returns whether the caption has to change at once, and whether that is for another step
    /// of an exchange.
    pub(crate) fn look(
        &mut self,
        session: &Session,
        snapshot: &Snapshot,
        path: Option<&Path>,
        attention: Attention,
    ) -> (bool, bool) {
        let history = &session.history;
        let authorship = self.subject.authorship(history).cloned();
        let actions = Actions::of(history, authorship.as_ref());
        let has_dare_of_path = path
            .is_some_and(|path| path.step == Step::Block && !path.has_stepped_back(actions.run));
        let attention = Attention {
            is_playing: session.playback.is_playing,
            is_guided: has_dare_of_path || session.showcase().is_some(),
            ..attention
        };
        let progress = Progress::of(session.showcase(), actions);

        let is_urgent = self.subject.look(actions, snapshot, attention);
        let has_new_step = self.subject.track(history, actions, progress);
        (is_urgent || has_new_step, has_new_step)
    }

    /// Tells the room what is followed in it.
    pub(crate) fn describe(&self, room: &mut RoomView, session: &Session, is_in_plan: bool) {
        let run = session.run();
        let subject = &self.subject;
        let audience = subject.pictured().map(|followed| &followed.audience);
        room.followed_news = subject.pictured().cloned();
        room.countdown =
            audience.and_then(|audience| countdown(run, audience, session.playback.speed()));
        room.followed_messages = audience.and_then(|audience| audience.news.messages(run));
        room.has_books = run.tells_favourites();
        room.follow_choice = subject.choice();
        room.asks_who_is_alive =
            room.is_interactive && !subject.is_about_book() && run.doubt().is_some();
        room.chosen_protocol = run.chosen_protocol();
        let has_other_subject = run.is_about_members() || run.news_question() != Question::Books;
        let costly = room.chosen_protocol.filter(|entry| match entry.layer {
            _ if has_other_subject => true,
            Layer::Membership => audience.is_none(),
            Layer::Dissemination => entry.guide.goes_on.is_some(),
        });
        room.protocol_rate = costly.map(|entry| {
            let rate = run.network().rate(entry.layer);
            ProtocolRate {
                title: entry.guide.title,
                spent_on: match entry.layer {
                    Layer::Membership => SpentOn::Members,
                    Layer::Dissemination if has_other_subject => SpentOn::Data,
                    Layer::Dissemination => SpentOn::Books,
                },
                messages: rate.messages,
                bytes: rate.bytes,
            }
        });

        // In a plan the result comes next, and old arrows would bury it.
        let exchange = subject
            .tracker
            .exchange()
            .filter(|exchange| !is_in_plan || run.now() < exchange.end())
            .filter(|_| room.is_interactive && !subject.has_left_exchange(run))
            .map(|exchange| ExchangeView::of(exchange, run));
        if room.exchange.as_deref() != exchange.as_ref() {
            room.exchange = exchange.map(Rc::new);
        }

        let is_about_members = subject.is_about_members(run)
            || session.showcase().is_some_and(|showcase| {
                showcase.is_about_members() && showcase.entry().is_in(run.choice())
            });
        room.standing = is_about_members.then(|| Standing::of(run));
    }

    /// Returns the instant of the next or the previous step of the exchange that is followed.
    pub(crate) fn stop_in_exchange(&self, way: Travel, now: SimTime) -> Option<SimTime> {
        let exchange = self.subject.tracker.exchange()?;
        match way {
            Travel::On => exchange.stop_after(now),
            Travel::Back => exchange.stop_before(now),
        }
    }
}

/// Returns the first word of a line after `watercooler`, in lower case.
fn verb_of(line: &str) -> String {
    let line = line.trim_start_matches("watercooler ");
    line.split(' ').next().unwrap_or_default().to_lowercase()
}
