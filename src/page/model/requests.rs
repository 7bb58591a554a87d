//! Lends the features what they need, and grants what they ask for.

use super::Model;
use super::features::Features;
use super::opening::OpenedFrom;
use crate::page::caption::Notice;
use crate::page::feature::{Cx, Request};
use crate::page::feedback::echo::Echo;
use crate::page::room;
use crate::page::route::Route;
use crate::page::subject::action::FollowAction;
use crate::page::time::Mover;
use crate::page::undo::notes::RunNote;
use crate::page::write::step::WriteStep;
use crate::runs::loader::Loader;

impl Model {
    /// Lets a feature update itself, and then grants its requests.
    pub(super) fn lend<T>(&mut self, update: impl FnOnce(&mut Features, &mut Cx<'_>) -> T) -> T {
        let mut cx = Cx {
            env: &self.env,
            route: &self.route,
            mode: self.mode,
            appearance: &self.appearance,
            stage: &self.stage,
            dialog: self.overlays.dialog,
            selection: &self.selection,
            session: &self.session,
            has_waiting_commands: !self.queue.is_empty(),
            undo: &self.undo,
            snapshot: &self.snapshot,
            snapshotter: &self.snapshotter,
            now_ms: self.pace.refreshed_ms(),
            animation: &self.animation,
            story: &self.story,
            caption: self.pacer.shown(),
            feedback: &self.feedback,
            room: &mut self.room,
            requests: Vec::new(),
        };
        let outcome = update(&mut self.features, &mut cx);

        for request in cx.requests {
            self.grant(request);
        }
        outcome
    }

    /// Lets the time controls move the session's position, and then grants their requests.
    pub(super) fn travel(&mut self, go: impl FnOnce(&mut Mover<'_>)) {
        let mut mover = Mover {
            session: &mut self.session,
            requests: Vec::new(),
        };
        go(&mut mover);
        for request in mover.requests {
            self.grant(request);
        }
    }

    pub(super) fn grant(&mut self, request: Request) {
        // An experiment or the editor is about the room from which it was opened.
        let needs_room = matches!(
            request,
            Request::Go(Route::Experiment(_)) | Request::Write(WriteStep::ShowDraft(_))
        );
        if needs_room && self.route.showcase().is_some() {
            self.keep_own_room();
        }

        match request {
            Request::Act(action) => self.act(action),
            Request::Effect(effect) => self.effects.push(effect),
            Request::Refresh(changed) => self.changed(changed),

            Request::Go(route) => self.go(route),
            Request::GoPaused(place) => self.go_paused(place),
            Request::ShowRoom => self.show_room(),
            Request::ShowView(view) => self.show_view(view),
            Request::CloseDialog => self.overlays.dialog = None,
            Request::Select(node) => self.selection.node = node,
            Request::ForgetRange => self.selection.range = None,
            Request::FollowExchange(target, news) => {
                if !self.follow_exchange(target)
                    && let Some(news) = news
                {
                    self.act_on_subject(FollowAction::News(news));
                }
            }
            Request::TellChoice => self.tell_choice(),
            Request::Choose(choice) => {
                self.story.subject.choose(self.session.run(), choice);
                self.tell_choice();
            }
            Request::StopExchange => self.story.subject.tracker.stop(),
            Request::ForgetPaths => {
                self.run_notes.forget_paths();
                self.undo
                    .rooms
                    .notes_mut()
                    .for_each(|note| note.path = None);
            }

            Request::OpenText(text) => self.open_text(&text),
            Request::OpenRun(run) => self.open(*run, "opened", None),
            Request::OpenStored(returning) => {
                let loader = Loader::link(&returning.kept.link).map(Loader::without_limit);
                let note = self
                    .run_notes
                    .of_any_run(&returning.kept.link)
                    .map(RunNote::without_list);
                self.begin_opening(
                    loader,
                    OpenedFrom::Stored(returning),
                    self.navigation.link.clone(),
                    note,
                );
            }
            Request::Begin(session) => {
                let left = self.begin(*session);
                self.come_from(left);
            }
            Request::Replace(session) => self.begin_instead(*session),
            Request::Reseed(seed) => self.reseed(seed),
            Request::LeaveLesson => {
                if let Some(interrupted) = self.leave_lesson_for(0) {
                    self.come_from(interrupted);
                }
            }

            Request::Give(command) => self.apply(command),
            Request::GiveAll(commands, meant) => self.give_all(commands, meant.as_deref()),
            Request::Enter(text, author) => self.enter(&text, author),

            Request::Play => self.play(),
            Request::PlayTo(at) => {
                self.play();
                self.session.stop_at = Some(at);
            }
            Request::Pause => self.session.pause(),
            Request::Hurry(wait) => self.session.playback.hurry(wait),
            Request::Resume if self.session.playback.is_playing => self.session.playback.play(),
            Request::Resume => {}
            Request::Seek(instant) => self.travel(|mover| mover.seek(instant)),
            // If one of these two fails, the command bar says why.
            Request::Run(until) => drop(self.seek_until(&until)),
            Request::AdvanceSeek => drop(self.advance_briefly()),
            Request::Jump => self.jumped(),

            Request::Say(text) => self.say(text),
            Request::Echo(echo) => self.feedback.echo = echo,
            Request::AddToEcho(clause) => self.feedback.add_to_echo(&clause),
            Request::KeepEcho => self
                .session
                .set_done_message(self.feedback.echo.text().to_string()),
            Request::LastLine(line) => self.feedback.last_line = line,
            Request::Confirm(done) => {
                self.say(done.as_str());
                self.feedback.echo = Echo::Done(done.into());
            }
            Request::Refuse(why) => self.refuse(why),
            Request::TellEvent(sentence) => {
                self.say(sentence.as_str());
                self.show_caption(Some(Notice::Event(sentence)));
            }
            Request::ForgetCopying => self.overlays.shared.copied = None,
            Request::AddNote(note) => self.feedback.notes.push(note),
            Request::Report(why) => self.add_note(&why),
            Request::RemoveNote(note) => self.feedback.notes.retain(|other| other != note),

            Request::Time(landing) => self.travel(|mover| mover.land(landing)),
            Request::Room(attempt) => self.lend(|_, cx| room::show_effect(&attempt, cx)),
            Request::Path(walk) => self.lend(|features, cx| features.first_minute.walk(walk, cx)),
            Request::Write(step) => self.lend(|features, cx| features.write.take_step(step, cx)),
            Request::Lesson(request) => self.grant_to_lesson(request),
        }
    }
}
