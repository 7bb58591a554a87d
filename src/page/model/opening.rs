//! Opens links, files and stored runs, in slices if that takes long.

use super::Model;
use crate::analysis::snapshot::seconds;
use crate::base::english::{capital, counted};
use crate::check::safety::{LINK as CHECK, Question};
use crate::command::{Sweep, Until};
use crate::page::action::{Action, Place, Travel};
use crate::page::caption::{Notice, Work};
use crate::page::check::action::SafetyAction;
use crate::page::env::{Stopwatch, Visit};
use crate::page::feature::Changed;
use crate::page::feedback::echo::Echo;
use crate::page::feedback::short;
use crate::page::route::{Address, part_in};
use crate::page::stored_runs::returning::Returning;
use crate::page::subject::story::Recalled;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::page::undo::notes::{RunNote, StoredAt};
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::loader::{LoadProgress, LoadedRun, Loader, decoded};
use crate::runs::session::Session;
use crate::teaching::lesson::link::open_link_body;
use crate::teaching::lesson::{LINK_PREFIX as LESSON, restore_failure_story};

/// The computing time per frame while something is opened and only its progress is shown.
const OPENING_BUDGET_MS: f64 = 40.0;

/// A file or link that is being opened.
pub(super) struct BeingOpened {
    opening: Loader,
    from: OpenedFrom,
    /// The link that was in the address before.
    written: String,
    /// What this tab knows about the run, if it has had it before.
    note: Option<RunNote>,
}

impl BeingOpened {
    /// Returns whether it goes on without waiting for an answer.
    pub(super) fn is_loading(&self) -> bool {
        !self.opening.asks()
    }

    pub(super) fn lift_limit(&mut self) {
        self.opening.lift_limit();
    }
}

/// The source of something that is being opened.
pub(super) enum OpenedFrom {
    /// The address; whether the page was loaded with it.
    Link(bool),
    File(String),
    Stored(Returning),
    /// One of the runs of a sweep over the room with this number, which waits behind Back.
    Sweep {
        room: u32,
    },
    /// The next room in the list of *Undo* and *Redo*.
    List {
        way: Travel,
        was_playing: bool,
    },
}

impl Model {
    /// Opens the link in an address, given from `#` on, if there is one.
    pub(super) fn open_address(&mut self, hash: &str, is_loaded_with: bool) {
        let link = hash.trim_start_matches('#');
        if link == self.navigation.link && matches!(self.feedback.echo, Echo::Refused(_)) {
            // The user came back from a link that did not open.
            self.feedback.echo = Echo::Idle;
            self.changed(Changed::Status);
        }
        if link.is_empty() || link == self.navigation.link {
            return;
        }
        if let Some(lesson) = link.strip_prefix(LESSON) {
            return match open_link_body(lesson) {
                Ok((text, warning)) => {
                    let query = self.env.location().query;
                    self.lend(|features, cx| {
                        features.take_teaching("the link", &text, part_in(&query).unwrap_or(0), cx)
                    });
                    let moves = Address::read(&query).moves;
                    self.lend(|features, cx| features.lesson.watch_moves(moves, cx));
                    if let Some(warning) = warning {
                        self.add_note(warning);
                    }
                }
                Err(why) => {
                    let from = OpenedFrom::Link(is_loaded_with);
                    self.not_opened(&from, self.navigation.link.clone(), &why);
                }
            };
        }
        if let Some(check) = link.strip_prefix(CHECK) {
            return match Question::of_link_within(check) {
                Ok((question, within)) => {
                    self.go(Place::Check);
                    self.act(Action::Safety(SafetyAction::Ask(question, within)));
                }
                Err(why) => self.refuse(why),
            };
        }
        let opening = Loader::link(link);
        let written = std::mem::replace(&mut self.navigation.link, link.to_owned());
        let note = is_loaded_with
            .then(|| self.run_notes.of_link(link, self.navigation.room))
            .flatten();
        self.begin_opening(
            opening,
            OpenedFrom::Link(is_loaded_with),
            written,
            note.map(|it| it.run),
        );
    }

    /// Opens a file as a lesson, an exercise, a configuration, a script or a run, whichever it is.
    pub(super) fn open_file(&mut self, name: &str, bytes: &Result<Vec<u8>, String>) {
        let read = match bytes {
            Ok(bytes) => decoded(name, bytes),
            Err(why) => Err(format!("{name} cannot be read: {why}")),
        };
        if let Ok(read) = &read
            && self.lend(|features, cx| features.take_file(name, &read.text, cx))
        {
            if let Some(guess) = read.guess_note() {
                self.add_note(&format!("{name}: {guess}"));
            }
            return;
        }
        let opening = read.and_then(|read| Loader::decoded(name, read));
        let written = self.navigation.link.clone();
        self.begin_opening(opening, OpenedFrom::File(name.to_owned()), written, None);
    }

    /// Opens the text of a scenario. One of a sweep's runs gets an entry of its own, so that Back leads to the sweep.
    pub(super) fn open_text(&mut self, text: &str) {
        let from = if self
            .features
            .experiments
            .sweep_in_sight(&self.route)
            .is_some()
        {
            self.settle();
            OpenedFrom::Sweep {
                room: self.navigation.begin_room(),
            }
        } else {
            OpenedFrom::File("that run".to_owned())
        };
        self.begin_opening(
            Loader::file("run.txt", text),
            from,
            self.navigation.link.clone(),
            None,
        );
    }

    /// Starts to open something, and finishes at once if that is quick. A run that this tab has had before has a `note`.
    pub(super) fn begin_opening(
        &mut self,
        opening: Result<Loader, String>,
        from: OpenedFrom,
        written: String,
        note: Option<RunNote>,
    ) {
        let note = note.map(RunNote::migrated);
        self.session.pause();
        self.feedback.notes.clear();
        // The address of another place also has the run that waits in the playground.
        if !matches!(from, OpenedFrom::Link(true)) {
            self.show_room();
        }
        match opening {
            Ok(mut opening) => {
                // The rest of a line was meant for the room before.
                self.queue.clear();
                if let Some(note) = &note {
                    opening.set_up_only(note.set_up);
                }
                self.opening = Some(BeingOpened {
                    note,
                    opening,
                    from,
                    written,
                });
                self.advance_loading(0.0, &Stopwatch::start(&self.env));
            }
            Err(why) => self.not_opened(&from, written, &why),
        }
    }

    /// Advances the opening; returns whether to render.
    pub(super) fn advance_loading(&mut self, now_ms: f64, stopwatch: &Stopwatch) -> bool {
        let Some(being_opened) = &mut self.opening else {
            return false;
        };
        let is_late = || stopwatch.is_over(OPENING_BUDGET_MS);
        match being_opened.opening.advance(&is_late) {
            Ok(LoadProgress::GoesOn) => {
                let is_due = self.pace.shows_progress(now_ms, now_ms == 0.0);
                if is_due {
                    self.changed(Changed::Status);
                }
                return is_due;
            }
            Ok(LoadProgress::Asks) => {
                self.changed(Changed::Status);
                self.say(self.pacer.shown().spoken());
            }
            Ok(LoadProgress::Opened(opened)) => {
                if let Some(being_opened) = self.opening.take() {
                    self.finish_opening(*opened, being_opened);
                }
            }
            Err(why) => {
                if let Some(being_opened) = self.opening.take() {
                    self.not_opened(&being_opened.from, being_opened.written, &why);
                }
            }
        }
        true
    }

    fn finish_opening(
        &mut self,
        mut opened: LoadedRun,
        BeingOpened { from, note, .. }: BeingOpened,
    ) {
        if let Some(note) = &note {
            opened.retitle(&note.title, &note.story);
        }
        match from {
            OpenedFrom::List { way, was_playing } => {
                let stored_at = note.as_ref().and_then(|note| note.stored_at.clone());
                let left = self.begin_opened(opened, "opened", stored_at);
                self.show_opened(None);
                if let Some(note) = note {
                    self.recall_run(note);
                }
                self.features
                    .stored_runs
                    .resume(self.features.stored_runs.stored_at());
                return self.pass_room(way, left, was_playing);
            }
            OpenedFrom::Sweep { room } => {
                let left = self.begin_opened(opened, "opened that run", None);
                self.come_from_room_of(&left);
                self.navigation.park(room, left);
                self.show_opened(None);
            }
            OpenedFrom::File(name) => {
                self.open(opened, &format!("opened {name}"), None);
                self.lend(|features, cx| features.write.show_script_of_run(false, cx));
                if let Some(why) = self.features.lesson.take_misspelt() {
                    self.add_note(&format!("this is no lesson yet: {why}"));
                }
            }
            OpenedFrom::Stored(returning) => {
                // A visitor who goes on with the first room of an earlier visit keeps the steps.
                let keeps_path = self.is_only_greeting() && opened.scenario == Some(0);
                let path = self
                    .features
                    .first_minute
                    .path()
                    .cloned()
                    .filter(|_| keeps_path);
                opened.retitle(&returning.kept.title, &returning.kept.story);
                self.open(opened, returning.what, returning.stored_at);
                self.session.history.mark_as_own();
                self.features.first_minute.set_path(path);
                self.pacer.interrupt();
                self.changed(Changed::Run);
            }
            OpenedFrom::Link(false) => {
                self.open(opened, "opened the link", None);
                self.lend(|features, cx| features.write.show_script_of_run(false, cx));
            }
            OpenedFrom::Link(true) => {
                // An earlier run may be stored with the same link.
                let stored_at = match &note {
                    Some(note) => note.stored_at.clone(),
                    None => self.features.stored_runs.find(&self.navigation.link),
                };
                let is_own = stored_at.is_some() || self.env.visit() == Visit::Reload;
                let sweep = opened.sweep.clone();
                let noted = self
                    .run_notes
                    .of_link(&self.navigation.link, self.navigation.room);
                // The run that was there has only stood in for this one.
                let stand_in = self.begin_opened(opened, "opened the link", stored_at);
                self.undo.rooms = noted.as_ref().map_or(stand_in.rooms, |it| it.rooms.clone());
                // Its note has replaced this one's, which another reload needs before the run is at its moment.
                if let Some(noted) = noted {
                    self.run_notes.add(noted, &*self.env.tab_storage());
                }
                self.show_opened(sweep);
                self.lend(|features, cx| features.write.show_script_of_run(is_own, cx));
                self.story.is_first_sight =
                    !is_own && !self.mode.is_embedded && !self.features.stored_runs.has_others();
                self.changed(Changed::Status);
                if let Some(view) = self.mode.view {
                    self.show_view(view);
                    self.changed(Changed::Run);
                }
                if self.mode.is_playing {
                    self.play();
                }
            }
        }

        let viewpoint = self.navigation.viewpoint_of_link.take();
        if let Some(note) = note {
            self.recall_run(note);
        } else if let Some(viewpoint) = viewpoint {
            if viewpoint.is_greeted && self.session.scenario == Some(0) {
                self.features
                    .first_minute
                    .offer(self.session.run(), &*self.env);
            }
            self.story.on_arrival = Some(Recalled::Viewpoint(Box::new(viewpoint)));
            self.changed(Changed::Run);
        }
    }

    /// Reports that something was not opened.
    fn not_opened(&mut self, from: &OpenedFrom, written: String, why: &str) {
        self.navigation.link = written;
        self.changed(Changed::Status);
        if !matches!(from, OpenedFrom::Link(_)) {
            return self.refuse(why.to_owned());
        }
        let why = short(why);
        let title = &self.session.title;
        let sentence = format!("{}; this is {title} instead", capital(&why));
        self.feedback.echo = Echo::Refused(why.into());
        self.show_caption(Some(Notice::Refusal(format!("{sentence}."))));
        self.say(sentence);
    }

    /// Stops opening something and keeps the current run.
    pub(super) fn stop_opening(&mut self) {
        if let Some(being_opened) = self.opening.take() {
            self.navigation.link = being_opened.written;
            let what = being_opened.opening.title();
            let title = &self.session.title;
            let sentence = format!("stopped opening {what}; this is still {title}");
            self.feedback.echo = Echo::Done(short(&sentence).into());
            self.changed(Changed::Run);
            self.say(self.feedback.echo.text());
        }
    }

    /// Shows what was opened, as an action that *Undo* takes back. `stored_at` is its place in the browser's storage, if it is there
    /// already.
    pub(super) fn open(&mut self, opened: LoadedRun, what: &str, stored_at: Option<StoredAt>) {
        let is_after_greeting = self.is_only_greeting();
        let sweep = opened.sweep.clone();
        let left = self.begin_opened(opened, what, stored_at);
        if is_after_greeting {
            self.undo.rooms = left.rooms;
        } else {
            self.come_from(left);
        }
        self.show_opened(sweep);
    }

    /// Puts what was opened into the room. Returns the playground's run that it replaces.
    fn begin_opened(
        &mut self,
        mut opened: LoadedRun,
        what: &str,
        stored_at: Option<StoredAt>,
    ) -> ParkedRun {
        // A lesson would cover it with its own captions.
        let interrupted = self.leave_lesson_for(0);
        restore_failure_story(&mut opened);
        let selected = opened.selected;
        let echo = format!("{what}: {}", opened.title);
        self.overlays.dialog = None;
        self.features.rules.forget_flooding_room();
        let left = self.begin(Session::opened(opened));
        self.navigation.waiting_link = None;
        let echo = self.session.done_message().map_or(echo, str::to_owned);
        self.feedback.echo = Echo::Routine(echo.into());
        self.feedback.last_line = None;
        self.features.stored_runs.set_open(stored_at);
        self.selection.node = selected.map(|port| self.session.run().directory().at_port(port));
        interrupted.unwrap_or(left)
    }

    /// Goes to the moment of the run that was opened, and on to its sweep if it has one.
    fn show_opened(&mut self, sweep: Option<(Sweep, Until)>) {
        let selected = self.selection.node.take();
        if self.session.is_seeking() {
            // Only the caption of the run's start has them.
            self.feedback.notes.extend_from_slice(&self.session.notes);
            // If it fails, the command bar says why.
            let _ = self.advance_briefly();
        }
        self.changed(Changed::Run);
        self.select(selected.filter(|id| self.session.run().members().get(*id).is_some()));
        // An address can name an experiment together with the run that it is about.
        if self.route.experiment().is_some() {
            self.go(self.route.clone());
        }
        if let Some((sweep, until)) = sweep
            && let Err(why) =
                self.lend(|features, cx| features.experiments.start_sweep(sweep, until, cx))
        {
            return self.add_note(&why);
        }
        self.say(self.feedback.echo.text());
    }
}

/// Describes the opening or the seek in progress, with a button to stop it.
pub(super) fn work_in_progress(
    being_opened: Option<&BeingOpened>,
    session: &Session,
) -> Option<Work> {
    let (sentence, asks, stop) = if let Some(being_opened) = being_opened {
        let opening = &being_opened.opening;
        let (doing, percent) = opening.progress();
        let title = short(opening.title());
        let sentence = format!("Opening {title}. {doing}: {percent}%.");
        let stop = ("Stop opening", Action::Runs(RunAction::StopOpening));
        (sentence, opening.asks(), stop)
    } else {
        let (what, percent) = session.progress()?;
        let run = session.run();
        let how_far = percent.map_or(String::new(), |percent| format!("{percent}%, "));
        let events = counted(run.events(), "event");
        let sentence = format!(
            "{}: {how_far}{}, {events}.",
            short(what),
            seconds(run.now())
        );
        let stop = ("Stop here", Action::Time(TimeAction::Pause));
        (sentence, session.asks(), stop)
    };
    Some(Work {
        sentence,
        asks,
        stop,
    })
}
