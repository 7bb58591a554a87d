//! Puts another run into the room: a scenario, another seed, or one that has waited.

use super::Model;
use super::changes::Change;
use super::echo::Echo;
use super::state::ParkedRun;
use crate::base::rng::Seed;
use crate::command::Command;
use crate::history::session::Session;
use crate::message::NodeId;
use crate::page::action::{Travel, View};
use crate::page::room::fit::{FITTED_MAX, Fitted, FloodingRoom, fitted, showcase_with_own_options};
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;
use crate::scenario::showcase::Showcase;

/// The most runs that wait in memory behind a restart. Earlier ones come back from the storage, without their forks.
const RESTARTS_MAX: usize = 3;

/// The runs on both sides of a restart, the nearest last. *Start afresh*, a new seed and a fitted room are restarts.
#[derive(Default)]
pub(super) struct Restarts {
    replaced: Vec<ParkedRun>,
    pub undone: Vec<ParkedRun>,
}

impl Restarts {
    /// Returns the run to which *Undo* goes back.
    pub(super) fn latest(&self) -> Option<&ParkedRun> {
        self.replaced.last()
    }

    /// Keeps *Undo* and *Redo* from bringing back a first minute that the visitor has closed.
    pub(super) fn forget_paths(&mut self) {
        for parked in self.replaced.iter_mut().chain(&mut self.undone) {
            parked.path = None;
        }
    }
}

impl Model {
    /// Loads a scenario, at its first instant and paused. Returns the run that it replaces.
    pub(super) fn load(&mut self, scenario: usize, seed: Option<Seed>) -> Option<ParkedRun> {
        match Session::scenario(scenario, seed) {
            Ok(session) => {
                self.texts.notes.clear();
                self.flooding_room = None;
                let left = self.begin(session);
                self.say_how_to_get_back();
                Some(left)
            }
            Err(why) => {
                self.bar.echo = Echo::Refused(why.into());
                None
            }
        }
    }

    /// Restarts the scenario with another seed.
    pub(super) fn reseed(&mut self, seed: Seed) {
        match self.session.scenario {
            Some(scenario) => {
                let earlier = std::mem::take(&mut self.restarts.replaced);
                let left = self.load(scenario, Some(seed));
                let path = left.as_ref().and_then(|left| left.path.clone());
                self.keep_for_undo(earlier, left);
                if let Some(path) = path {
                    self.story.path = Some(path.moved_to(self.session.run()));
                    self.changed(Change::Run);
                }
            }
            None => {
                let why = "an opened run keeps its own seed; choose a scenario to try another";
                self.bar.echo = Echo::Refused(why.into());
            }
        }
    }

    /// Begins the room again without what the visitor has done. A room that was playing plays on.
    pub(super) fn start_afresh(&mut self) {
        let was_playing = self.session.is_meant_to_play();
        self.bar.queue.clear();
        if self.session.scenario.is_some() {
            self.reseed(self.session.seed());
        } else {
            self.texts.notes.clear();
            let earlier = std::mem::take(&mut self.restarts.replaced);
            let left = self.begin(self.session.afresh());
            self.say_how_to_get_back();
            self.keep_for_undo(earlier, Some(left));
        }

        if was_playing {
            self.play();
        }
        self.changed(Change::Run);
    }

    /// Starts a new run with the same people, in a room that suits a protocol. A room that was playing plays on.
    pub(super) fn fit_room(&mut self, entry: Entry, config: ProtocolConfig) {
        self.overlays.dialog = None;
        if self.snapshot.nodes.len() > FITTED_MAX {
            return self.apply(Command::Protocol(config));
        }

        let flooding =
            FloodingRoom::of(&self.session.history, &self.snapshot).or(self.flooding_room.take());
        let fitted = fitted(
            &self.session.history,
            &self.snapshot,
            entry,
            config,
            flooding.as_ref(),
        );
        self.flooding_room = flooding;

        let is_other_number = self.story.room.chosen_protocol == Some(entry);
        let view = self.stage.view;
        let wants_rules = self.story.wants_rules;
        self.begin_fitted(fitted);
        // The visitor is still at the rules, to try the next value.
        if is_other_number {
            self.show_view(view);
            self.story.wants_rules = wants_rules;
            self.changed(Change::Run);
        }
    }

    /// Opens a protocol's scenario, or only its room if the visitor has chosen other options, of which its story would be false.
    pub(super) fn show_protocol(&mut self, entry: Entry) {
        let Some(fitted) = showcase_with_own_options(&self.session.history, entry) else {
            return self.choose_scenario(Showcase::of(&entry).index);
        };
        self.overlays.dialog = None;
        self.begin_fitted(fitted);
        self.play();
    }

    /// Starts a run from which *Undo* returns to the present one.
    pub(super) fn begin_fitted(
        &mut self,
        Fitted {
            title,
            story,
            lines,
        }: Fitted,
    ) {
        let mut session = match Session::of_text(&lines.join("\n")) {
            Ok(session) => session,
            Err(why) => return self.refuse(why),
        };
        session.title = title;
        session.story = vec![story];

        let was_playing = self.session.is_meant_to_play();
        self.bar.queue.clear();
        self.texts.notes.clear();
        let earlier = std::mem::take(&mut self.restarts.replaced);
        let left = self.begin(session);
        self.say_how_to_get_back();
        self.keep_as_previous(Some(&left));
        self.park_for_undo(earlier, Some(left));
        self.bar.last_line = Some(format!("protocol {}", self.session.run().choice()));

        if was_playing {
            self.play();
        }
        self.changed(Change::Run);
    }

    /// Keeps the run that a restart has replaced, after those of `earlier` restarts.
    fn keep_for_undo(&mut self, earlier: Vec<ParkedRun>, left: Option<ParkedRun>) {
        self.keep_as_previous(left.as_ref());
        // A run in a lesson plan is never stored.
        let is_worth_keeping =
            |left: &ParkedRun| left.stored_at.is_some() || !left.session.history.edits().is_empty();
        self.park_for_undo(earlier, left.filter(is_worth_keeping));
    }

    fn park_for_undo(&mut self, mut earlier: Vec<ParkedRun>, left: Option<ParkedRun>) {
        if let Some(mut left) = left {
            left.session.pause();
            left.session.history.forget_undone_edits();
            earlier.push(left);
        }
        if earlier.len() > RESTARTS_MAX {
            earlier.remove(0);
        }
        self.restarts.replaced = earlier;
    }

    /// Undoes or redoes a restart. Returns whether there was one.
    pub(super) fn cross_restart(&mut self, way: Travel) -> bool {
        let mut restarts = std::mem::take(&mut self.restarts);
        let (ahead, behind, done) = match way {
            Travel::Back => (&mut restarts.replaced, &mut restarts.undone, "went back to"),
            Travel::On => (&mut restarts.undone, &mut restarts.replaced, "went on to"),
        };
        let Some(parked) = ahead.pop() else {
            self.restarts = restarts;
            return false;
        };

        let was_playing = self.session.is_meant_to_play();
        self.session.pause();
        behind.push(self.resume(parked));
        self.restarts = restarts;
        // Playback begins with a caption, which needs the subject of this run.
        self.changed(Change::Run);
        if was_playing {
            self.play();
        }
        self.bar.echo = Echo::Done(format!("{done}: {}", self.session.title).into());
        self.say_echo();
        true
    }

    /// Returns whether the room differs from the one that *Start afresh* would bring.
    pub(crate) fn can_start_afresh(&self) -> bool {
        let history = &self.session.history;
        !history.edits().is_empty() || self.session.scenario.is_some() && !history.is_untouched()
    }

    /// Stores the run, and puts another session in its place without showing that.
    pub(super) fn replace_run(&mut self, session: Session) -> ParkedRun {
        self.restarts = Restarts::default();
        ParkedRun {
            stored_at: self.leave_run(),
            session: std::mem::replace(&mut self.session, session),
            view: self.stage.view,
            selected: self.selection.node,
            subject: std::mem::take(&mut self.story.subject),
            is_greeting: self.is_greeting,
            path: self.story.path.take(),
        }
    }

    /// Brings a parked run back as it was. Returns the run that it replaces.
    pub(super) fn resume(&mut self, parked: ParkedRun) -> ParkedRun {
        let speed = parked.session.playback.speed;
        let left = self.begin(parked.session);

        self.session.playback.speed = speed;
        self.selection.node = parked.selected;
        self.is_greeting = parked.is_greeting;
        self.story.path = parked.path;
        self.show_view(parked.view);

        self.story.subject = parked.subject;
        self.story.subject.jump();
        self.story.pacer.interrupt();
        self.resume_run(parked.stored_at);
        left
    }

    /// Shows another session. Returns the run that it replaces.
    pub(super) fn begin(&mut self, session: Session) -> ParkedRun {
        let is_another = session.scenario != self.session.scenario || session.scenario.is_none();
        let speed = self.session.playback.speed;
        let left = self.replace_run(session);
        self.is_greeting = false;
        self.screens.write.forget_run();
        self.session.playback.speed = speed;
        self.overlays.menu = None;
        self.bar.offer = None;
        self.bar.input.is_listed = false;
        self.texts.is_task_done = false;
        self.story.forget_run(true);
        self.selection.range = None;
        self.selection.cell = None;
        self.selection.pointed = None;
        self.selection.rumor_chosen_under = None;
        self.charts.forget();
        self.book = super::followed_book::FollowedBook::default();
        self.lanes.forget();
        self.lanes.is_span_chosen = false;
        self.lanes.aspect = std::rc::Rc::default();
        self.comparison = super::comparison::ComparedRuns::default();
        self.what_if.hide();
        if is_another && !self.mode.is_embedded {
            self.show_view(View::Both);
        }
        let is_there = |id: &NodeId| self.session.run().members().get(*id).is_some();
        self.selection.node = self.selection.node.filter(is_there);
        self.arrive();
        left
    }

    /// Shows a new session at its beginning and announces it.
    pub(super) fn arrive(&mut self) {
        let title = &self.session.title;
        let seed = self.session.seed();
        self.bar.echo = Echo::Routine(format!("{title}, with seed {seed}").into());
        self.bar.last_line = None;
        let said = format!("{title}, from the start.");
        self.jumped();
        self.say(said);
    }
}
