//! Puts another run into the room: a scenario, another seed, or one that has waited.

use super::Model;
use crate::base::rng::Seed;
use crate::base::text::printable;
use crate::page::action::View;
use crate::page::env::Effect;
use crate::page::feature::Changed;
use crate::page::feedback::echo::Echo;
use crate::page::room::view::RoomView;
use crate::page::subject::story::Story;
use crate::page::toolbar::action::RunAction;
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::link::Extent;
use crate::runs::session::Session;

impl Model {
    pub(super) fn act_on_runs(&mut self, action: RunAction) {
        let mut refuse = |why: String| self.feedback.echo = Echo::Refused(why.into());
        match action {
            RunAction::Scenario(scenario) => self.choose_scenario(scenario),
            RunAction::StartAfresh => self.start_afresh(),
            RunAction::Seed(text) => match text.trim().parse() {
                Ok(seed) => self.reseed(Seed(seed)),
                Err(_) => refuse(format!("{text} is not a seed; a seed is a whole number")),
            },
            RunAction::FreshSeed => match self.env.fresh_seed() {
                Some(seed) => self.reseed(seed),
                None => refuse("this browser provides no random numbers; type a seed".to_owned()),
            },

            RunAction::Switch(id) => {
                self.features.side_views.forget_event();
                self.travel(|mover| mover.switch_run(id));
            }
            RunAction::Delete(id) => self.travel(|mover| mover.delete_run(id)),
            RunAction::Rename(name) => {
                self.session.history.rename(&printable(&name));
                self.changed(Changed::Run);
            }

            RunAction::OpenKept => self.lend(|features, cx| features.stored_runs.open_last_run(cx)),
            RunAction::BringBack(key) => {
                self.lend(|features, cx| features.stored_runs.open_key(&key, cx));
            }
            RunAction::AskForFile => self.effects.push(Effect::AskForFile),
            RunAction::StopOpening => self.stop_opening(),
            RunAction::GoOn => {
                match &mut self.opening {
                    Some(being_opened) => being_opened.lift_limit(),
                    None => self.session.lift_limit(),
                }
                self.changed(Changed::Status);
            }
        }
    }

    /// Loads a scenario, at its first instant and paused. Returns the run that it replaces.
    pub(super) fn load(&mut self, scenario: usize, seed: Option<Seed>) -> Option<ParkedRun> {
        match Session::scenario(scenario, seed) {
            Ok(session) => {
                self.feedback.notes.clear();
                self.features.rules.forget_flooding_room();
                Some(self.begin(session))
            }
            Err(why) => {
                self.feedback.echo = Echo::Refused(why.into());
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
                    self.features
                        .first_minute
                        .set_path(Some(path.moved_to(self.session.run())));
                    self.changed(Changed::Run);
                }
            }
            None => {
                let why = "an opened run keeps its own seed; choose a scenario to try another";
                self.feedback.echo = Echo::Refused(why.into());
            }
        }
    }

    /// Begins the room again without what the visitor has done. A room that was playing plays on.
    pub(super) fn start_afresh(&mut self) {
        if self.session.scenario.is_none() {
            return self.begin_instead(self.session.afresh());
        }
        let was_playing = self.session.is_meant_to_play();
        self.reseed(self.session.seed());
        self.play_on_if(was_playing);
        self.changed(Changed::Run);
    }

    /// Starts a run from which *Undo* returns to the present one. A room that was playing plays on.
    pub(super) fn begin_instead(&mut self, session: Session) {
        let was_playing = self.session.is_meant_to_play();
        self.queue.clear();
        self.feedback.notes.clear();
        let left = self.begin(session);
        self.come_from(left);
        if self.session.is_seeking() {
            // If it fails, the command bar says why.
            let _ = self.advance_briefly();
        }
        self.play_on_if(was_playing);
        self.changed(Changed::Run);
    }

    /// Lets time pass, at the end of the seek if one is under way.
    pub(super) fn play_on_if(&mut self, was_playing: bool) {
        if was_playing && self.session.is_seeking() {
            self.session.play_after_seek();
        } else if was_playing {
            self.play();
        }
    }

    /// Stores the run, and puts another session in its place without showing that.
    pub(super) fn replace_run(&mut self, session: Session) -> ParkedRun {
        if self.outlasts_reload() && self.session.has_begun() {
            let link = self.session.link(Extent::Moment, self.selection.node);
            self.features
                .stored_runs
                .leave(&self.session, link, &*self.env);
        }
        self.note_room();
        let note = self.run_note();
        self.features.stored_runs.set_open(None);
        self.features.stored_runs.withdraw_offer();
        self.features.first_minute.set_path(None);

        ParkedRun {
            path: note.path.clone(),
            note,
            rooms: std::mem::take(&mut self.undo.rooms),
            session: std::mem::replace(&mut self.session, session),
            view: self.stage.view,
            selected: self.selection.node,
            subject: std::mem::take(&mut self.story.subject),
            is_greeting: self.is_greeting,
        }
    }

    /// Brings a parked run back as it was. Returns the run that it replaces.
    pub(super) fn resume(&mut self, parked: ParkedRun) -> ParkedRun {
        let speed = parked.session.playback.speed;
        let left = self.begin(parked.session);

        self.session.playback.speed = speed;
        self.selection.node = parked.selected;
        self.is_greeting = parked.is_greeting;
        self.features.first_minute.set_path(parked.path);
        self.show_view(parked.view);

        self.story.subject = parked.subject;
        self.story.subject.jump();
        self.pacer.interrupt();
        self.undo.rooms = parked.rooms;
        self.features.stored_runs.resume(parked.note.stored_at);
        left
    }

    /// Shows another session. Returns the run that it replaces.
    pub(super) fn begin(&mut self, session: Session) -> ParkedRun {
        let is_another = session.scenario != self.session.scenario || session.scenario.is_none();
        let speed = self.session.playback.speed;
        let left = self.replace_run(session);
        self.is_greeting = false;

        self.session.playback.speed = speed;
        self.overlays.menu = None;

        self.input.is_listed = false;
        self.story = Story::default();
        self.room = RoomView {
            opening_count: self.room.opening_count + 1,
            ..RoomView::default()
        };
        // A short seek leaves the last caption on the page.
        self.pacer.interrupt();
        self.selection.forget_run(self.session.run());
        self.features.for_each(|feature| feature.forget_run());
        if is_another && !self.mode.is_embedded {
            self.show_view(View::Both);
        }

        self.arrive();
        left
    }

    /// Shows a new session at its beginning and announces it.
    pub(super) fn arrive(&mut self) {
        let title = &self.session.title;
        let seed = self.session.seed();
        self.feedback.echo = Echo::Routine(format!("{title}, with seed {seed}").into());
        self.feedback.last_line = None;
        let said = format!("{title}, from the start.");
        self.jumped();
        self.say(said);
    }
}
