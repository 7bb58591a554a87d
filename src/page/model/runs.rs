//! Puts another run into the room: a scenario, another seed, or one that has waited.

use super::Model;
use super::changes::Change;
use super::parked_run::ParkedRun;
use crate::base::rng::Seed;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::action::View;
use crate::page::feedback::echo::Echo;
use crate::page::remake::begin_again::{
    FITTED_MAX, FloodingRoom, fitted, showcase_with_own_options,
};
use crate::page::remake::{Remade, named};
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;
use crate::runs::loader::LoadedRun;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;

impl Model {
    /// Loads a scenario, at its first instant and paused. Returns the run that it replaces.
    pub(super) fn load(&mut self, scenario: usize, seed: Option<Seed>) -> Option<ParkedRun> {
        match Session::scenario(scenario, seed) {
            Ok(session) => {
                self.texts.notes.clear();
                self.flooding_room = None;
                Some(self.begin(session))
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
                let Some(left) = self.load(scenario, Some(seed)) else {
                    return;
                };
                let path = left.path.clone();
                self.come_from(left);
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
        if self.session.scenario.is_none() {
            return self.begin_instead(self.session.afresh());
        }
        let was_playing = self.session.is_meant_to_play();
        self.bar.queue.clear();
        self.reseed(self.session.seed());
        self.play_on_if(was_playing);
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
        self.begin_remade(fitted);
        self.bar.last_line = Some(Command::Protocol(config).to_string());
        // The visitor is still at the rules, to try the next value.
        if is_other_number {
            self.show_view(view);
            self.story.wants_rules = wants_rules;
            self.changed(Change::Run);
        }
    }

    /// Opens a protocol's scenario, or only its room if the visitor has chosen other options, of which its story would be false.
    pub(super) fn show_protocol(&mut self, entry: Entry) {
        let Some(file) = showcase_with_own_options(&self.session.history, entry) else {
            return self.choose_scenario(Showcase::of(&entry).index);
        };
        self.overlays.dialog = None;
        match Session::of_script(file, None, None) {
            Ok(session) => self.begin_instead(session),
            Err(why) => return self.refuse(why),
        }
        self.play();
    }

    /// Puts a run that was made from the open one in its place. The caption names what it could not keep.
    pub(super) fn begin_remade(&mut self, remade: Remade) {
        let (edits, set_up) = remade.authors(&self.session.history);
        let mut session = match LoadedRun::own_recording(&remade.title, &remade.recording, set_up) {
            Ok(run) => Session::opened(run),
            Err(why) => return self.refuse(why),
        };
        session.story = vec![remade.story];
        session.history.restore_edits(edits);
        session.history.mark_as_own();

        let left_out =
            named(&remade.left_out).map(|names| format!("the new run could not keep {names}"));
        session.notes = Vec::from_iter(left_out.clone());
        self.begin_instead(session);
        self.texts.notes.extend(left_out);
        self.changed(Change::Run);
    }

    /// Starts a run from which *Undo* returns to the present one. A room that was playing plays on.
    fn begin_instead(&mut self, session: Session) {
        let was_playing = self.session.is_meant_to_play();
        self.bar.queue.clear();
        self.texts.notes.clear();
        let left = self.begin(session);
        self.come_from(left);
        if self.session.is_seeking() {
            // If it fails, the command bar says why.
            let _ = self.advance_briefly();
        }
        self.play_on_if(was_playing);
        self.changed(Change::Run);
    }

    /// Lets time pass, at the end of the seek if one is under way.
    pub(super) fn play_on_if(&mut self, was_playing: bool) {
        if was_playing && self.session.is_seeking() {
            self.session.play_after_seek();
        } else if was_playing {
            self.play();
        }
    }

    /// Returns whether the room differs from the one that *Start afresh* would bring.
    pub(crate) fn can_start_afresh(&self) -> bool {
        let history = &self.session.history;
        !history.edits().is_empty() || self.session.scenario.is_some() && !history.is_untouched()
    }

    /// Stores the run, and puts another session in its place without showing that.
    pub(super) fn replace_run(&mut self, session: Session) -> ParkedRun {
        ParkedRun {
            note: self.leave_run(),
            rooms: std::mem::take(&mut self.rooms),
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
        self.rooms = parked.rooms;
        self.resume_run(parked.note.stored_at);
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
        self.what_if.forget_run();
        self.selection.range = None;
        self.selection.cell = None;
        self.selection.pointed = None;
        self.selection.rumor_chosen_under = None;
        self.charts.forget();
        self.book = super::followed_book::FollowedBook::default();
        self.lanes.forget();
        self.lanes.is_span_chosen = false;
        self.lanes.aspect = std::rc::Rc::default();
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
