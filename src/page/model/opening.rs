//! Opens links, files and stored runs, in slices if that takes long.

use super::Model;
use super::changes::Change;
use super::frames::{OPENING_BUDGET_MS, REFRESH_MS};
use super::parked_run::ParkedRun;
use super::run_notes::RunNote;
use super::state::StoredAt;
use super::story::Recalled;
use super::texts::short;
use crate::analysis::snapshot::seconds;
use crate::base::english::{capital, counted};
use crate::check::safety::{LINK as CHECK, Question};
use crate::command::{Sweep, Until};
use crate::page::action::{Action, Place, RunAction, SafetyAction, TimeAction, Travel};
use crate::page::caption::{Notice, Work};
use crate::page::env::{Stopwatch, Visit};
use crate::page::feedback::echo::Echo;
use crate::page::route::{Address, part_in};
use crate::runs::loader::{LoadProgress, LoadedRun, Loader, decoded, is_script, is_script_name};
use crate::runs::session::Session;
use crate::runs::storage::SavedRun;
use crate::teaching::homework::hand_in::HandIn;
use crate::teaching::lesson::link::open_link_body;
use crate::teaching::lesson::{LINK_PREFIX as LESSON, restore_failure_story};

/// A file or link that is being opened.
pub(super) struct BeingOpened {
    opening: Loader,
    from: OpenedFrom,
    /// The link that was in the address before.
    written: String,
    /// What this tab knows about the run, if it has had it before.
    note: Option<RunNote>,
}

/// A stored run that is being restored.
pub(super) struct Returning {
    pub(super) key: String,
    pub(super) kept: SavedRun,
    /// The message for when it is open.
    pub(super) what: &'static str,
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
        if link == self.address_link && matches!(self.bar.echo, Echo::Refused(_)) {
            // The user came back from a link that did not open.
            self.bar.echo = Echo::Idle;
            self.changed(Change::Status);
        }
        if link.is_empty() || link == self.address_link {
            return;
        }
        if let Some(lesson) = link.strip_prefix(LESSON) {
            return match open_link_body(lesson) {
                Ok((text, warning)) => {
                    let query = self.env.location().query;
                    self.open_lesson_file("the link", &text, part_in(&query).unwrap_or(0));
                    let moves = Address::read(&query).moves;
                    self.with_screens(|screens, cx| screens.lesson.watch_moves(moves, cx));
                    if let Some(warning) = warning {
                        self.add_note(warning);
                    }
                }
                Err(why) => {
                    let from = OpenedFrom::Link(is_loaded_with);
                    self.not_opened(&from, self.address_link.clone(), &why);
                }
            };
        }
        if let Some(check) = link.strip_prefix(CHECK) {
            return self.open_check_link(check);
        }
        let opening = Loader::link(link);
        let written = std::mem::replace(&mut self.address_link, link.to_owned());
        self.begin_opening(opening, OpenedFrom::Link(is_loaded_with), written);
    }

    /// Opens a file as a lesson, an exercise, a configuration, a script or a run, whichever it is.
    pub(super) fn open_file(&mut self, name: &str, bytes: &Result<Vec<u8>, String>) {
        let read = match bytes {
            Ok(bytes) => decoded(name, bytes),
            Err(why) => Err(format!("{name} cannot be read: {why}")),
        };
        if let Ok(read) = &read
            && self.open_on_its_screen(name, &read.text)
        {
            if let Some(guess) = read.guess_note() {
                self.add_note(&format!("{name}: {guess}"));
            }
            return;
        }
        let opening = read.and_then(|read| Loader::decoded(name, read));
        let written = self.address_link.clone();
        self.begin_opening(opening, OpenedFrom::File(name.to_owned()), written);
    }

    /// Opens or refuses a file that is no run. Returns whether it is such a file.
    fn open_on_its_screen(&mut self, name: &str, text: &str) -> bool {
        if HandIn::read(text).is_ok() {
            self.refuse(format!(
                "{name} is a student's homework; open the homework's link, and drop the file there"
            ));
            return true;
        }
        // A configuration in Rust has functions too.
        if !is_script_name(name) && (self.open_lesson_file(name, text, 0) || self.check_file(text))
        {
            return true;
        }
        if !is_script(name, text) {
            return false;
        }
        self.with_screens(|screens, cx| screens.write.open_protocol(name, text, cx))
            .unwrap_or_else(|why| self.refuse(why));
        true
    }

    /// Starts to open something, and finishes at once if that is quick.
    pub(super) fn begin_opening(
        &mut self,
        opening: Result<Loader, String>,
        from: OpenedFrom,
        written: String,
    ) {
        let note = match &from {
            OpenedFrom::Link(true) => self
                .run_notes
                .of_link(&self.address_link, self.navigation.room)
                .map(|it| it.run),
            OpenedFrom::Stored(returning) => self
                .run_notes
                .of_any_run(&returning.kept.link)
                .map(RunNote::without_list),
            _ => None,
        };
        self.begin_opening_noted(opening, from, written, note);
    }

    /// Does the same for a run that this tab may have had before.
    pub(super) fn begin_opening_noted(
        &mut self,
        opening: Result<Loader, String>,
        from: OpenedFrom,
        written: String,
        note: Option<RunNote>,
    ) {
        let note = note.map(RunNote::migrated);
        self.session.pause();
        self.texts.notes.clear();
        // The address of another place also has the run that waits in the playground.
        if !matches!(from, OpenedFrom::Link(true)) {
            self.show_room();
        }
        match opening {
            Ok(mut opening) => {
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
                let is_due = now_ms == 0.0 || now_ms - self.pace.refreshed_ms >= REFRESH_MS;
                if is_due {
                    self.pace.refreshed_ms = now_ms;
                    self.changed(Change::Status);
                }
                return is_due;
            }
            Ok(LoadProgress::Asks) => {
                self.changed(Change::Status);
                self.say_caption();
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
                self.resume_run(self.stored_runs.open.clone());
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
                self.show_script_of_run(false);
                if let Some(why) = self.screens.lesson.misspelt.take() {
                    self.add_note(&format!("this is no lesson yet: {why}"));
                }
            }
            OpenedFrom::Stored(returning) => {
                // A visitor who goes on with the first room of an earlier visit keeps the steps.
                let keeps_path = self.is_only_greeting() && opened.scenario == Some(0);
                let path = self.story.path.clone().filter(|_| keeps_path);
                self.show_stored_run(opened, returning);
                self.session.history.mark_as_own();
                self.story.path = path;
                self.story.pacer.interrupt();
                self.changed(Change::Run);
            }
            OpenedFrom::Link(false) => {
                self.open(opened, "opened the link", None);
                self.show_script_of_run(false);
            }
            OpenedFrom::Link(true) => {
                // An earlier run may be stored with the same link.
                let stored_at = match &note {
                    Some(note) => note.stored_at.clone(),
                    None => self.stored_at_of_address(),
                };
                let is_own = stored_at.is_some() || self.env.visit() == Visit::Reload;
                let sweep = opened.sweep.clone();
                let noted = self
                    .run_notes
                    .of_link(&self.address_link, self.navigation.room);
                // The run that was there has only stood in for this one.
                let stand_in = self.begin_opened(opened, "opened the link", stored_at);
                self.rooms = noted.map_or(stand_in.rooms, |it| it.rooms);
                self.show_opened(sweep);
                self.show_script_of_run(is_own);
                self.story.is_first_sight =
                    !is_own && !self.mode.is_embedded && !self.stored_runs.has_others();
                self.changed(Change::Status);
                if let Some(view) = self.mode.view {
                    self.show_view(view);
                    self.changed(Change::Run);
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
                self.offer_path();
            }
            self.story.on_arrival = Some(Recalled::Viewpoint(Box::new(viewpoint)));
            self.changed(Change::Run);
        }
    }

    /// Reports that something was not opened.
    fn not_opened(&mut self, from: &OpenedFrom, written: String, why: &str) {
        self.address_link = written;
        self.changed(Change::Status);
        if !matches!(from, OpenedFrom::Link(_)) {
            return self.refuse(why.to_owned());
        }
        let why = short(why);
        let title = &self.session.title;
        let sentence = format!("{}; this is {title} instead", capital(&why));
        self.bar.echo = Echo::Refused(why.into());
        self.notify(Notice::Refusal(format!("{sentence}.")));
        self.say(sentence);
    }

    /// Returns whether something is being opened without waiting for an answer.
    pub(super) fn is_opening(&self) -> bool {
        let opening = self.opening.as_ref();
        opening.is_some_and(|being_opened| !being_opened.opening.asks())
    }

    /// Stops opening something and keeps the current run.
    pub(super) fn stop_opening(&mut self) {
        if let Some(being_opened) = self.opening.take() {
            self.address_link = being_opened.written;
            let what = being_opened.opening.title();
            let title = &self.session.title;
            let sentence = format!("stopped opening {what}; this is still {title}");
            self.bar.echo = Echo::Done(short(&sentence).into());
            self.changed(Change::Run);
            self.say_echo();
        }
    }

    /// Lets a long operation, which has asked the user, continue without a limit.
    pub(super) fn continue_without_limit(&mut self) {
        match &mut self.opening {
            Some(being_opened) => being_opened.opening.lift_limit(),
            None => self.session.lift_limit(),
        }
        self.changed(Change::Status);
    }

    /// Describes the opening or the seek in progress, with a button to stop it.
    pub(super) fn work_in_progress(&self) -> Option<Work> {
        let (sentence, asks, stop) = if let Some(being_opened) = &self.opening {
            let opening = &being_opened.opening;
            let (doing, percent) = opening.progress();
            let title = short(opening.title());
            let sentence = format!("Opening {title}. {doing}: {percent}%.");
            let stop = ("Stop opening", Action::Runs(RunAction::StopOpening));
            (sentence, opening.asks(), stop)
        } else {
            let (what, percent) = self.session.progress()?;
            let run = self.session.run();
            let how_far = percent.map_or(String::new(), |percent| format!("{percent}%, "));
            let events = counted(run.events(), "event");
            let sentence = format!(
                "{}: {how_far}{}, {events}.",
                short(what),
                seconds(run.now())
            );
            let stop = ("Stop here", Action::Time(TimeAction::Pause));
            (sentence, self.session.asks(), stop)
        };
        Some(Work {
            sentence,
            asks,
            stop,
        })
    }

    /// Shows what was opened, as an action that *Undo* takes back. `stored_at` is its place in the browser's storage, if it is there
    /// already.
    pub(super) fn open(&mut self, opened: LoadedRun, what: &str, stored_at: Option<StoredAt>) {
        let is_after_greeting = self.is_only_greeting();
        let sweep = opened.sweep.clone();
        let left = self.begin_opened(opened, what, stored_at);
        if is_after_greeting {
            self.rooms = left.rooms;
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
        self.flooding_room = None;
        let left = self.begin(Session::opened(opened));
        self.navigation.waiting_link = None;
        let echo = self.session.done_message().map_or(echo, str::to_owned);
        self.bar.echo = Echo::Routine(echo.into());
        self.bar.last_line = None;
        self.set_stored_at(stored_at);
        self.selection.node = selected.map(|port| self.session.run().directory().at_port(port));
        interrupted.unwrap_or(left)
    }

    /// Goes to the moment of the run that was opened, and on to its sweep if it has one.
    fn show_opened(&mut self, sweep: Option<(Sweep, Until)>) {
        let selected = self.selection.node.take();
        if self.session.is_seeking() {
            // Only the caption of the run's start has them.
            self.texts.notes.extend_from_slice(&self.session.notes);
            // If it fails, the command bar says why.
            let _ = self.advance_briefly();
        }
        self.changed(Change::Run);
        self.select(selected.filter(|id| self.session.run().members().get(*id).is_some()));
        // An address can name an experiment together with the run that it is about.
        if self.route.experiment().is_some() {
            self.go(self.route.clone());
        }
        if let Some((sweep, until)) = sweep
            && let Err(why) = self.sweep(sweep, until)
        {
            return self.add_note(&why);
        }
        self.say_echo();
    }

    /// Opens a link to a question of Check, given without its beginning.
    fn open_check_link(&mut self, link: &str) {
        match Question::of_link_within(link) {
            Ok((question, within)) => {
                self.go(Place::Check);
                self.act(Action::Safety(SafetyAction::Ask(question, within)));
            }
            Err(why) => self.refuse(why),
        }
    }

    /// Checks the text of a file, if Check is in sight and the text is a configuration; returns whether it is.
    fn check_file(&mut self, text: &str) -> bool {
        self.place() == Place::Check
            && self.with_screens(|screens, cx| screens.check.take_file(text, cx.env))
    }
}
