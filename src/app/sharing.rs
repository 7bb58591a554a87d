//! Opens and shares runs: links, the address bar, files and the browser's storage.

use gloo_timers::callback::Timeout;
use web_sys::File;
use yew::Context;

use super::browser::{self, Area};
use super::frame_loop::{OPENING_BUDGET_MS, REFRESH_MS};
use super::state::StoredAt;
use super::{App, Msg};
use crate::base::encoding::{self, Text};
use crate::base::english::{capital, counted};
use crate::base::text::printable;
use crate::check::safety::LINK as CHECK;
use crate::command::Sweep;
use crate::components::room::command_bar::Echo;
use crate::components::widgets::size::is_in_frame;
use crate::display::chart;
use crate::display::lanes;
use crate::display::matrix;
use crate::display::snapshot::{seconds, story};
use crate::display::svg::Svg;
use crate::experiments::sweep::SweepJob;
use crate::history::session::Session;
use crate::page::action::{Action, Dialog, Figure, FileKind, Format, Place, TimeAction};
use crate::page::notices::Words;
use crate::page::panels::ShareData;
use crate::page::route::{Address, Route};
use crate::scenario::link::Extent;
use crate::scenario::loader::{
    LoadProgress, LoadedRun, Loader, check_size, is_script, is_script_name,
};
use crate::scenario::storage::SavedRun;
use crate::scenario::storage::backend::Storage as _;
use crate::teaching::homework::hand_in::HandIn;
use crate::teaching::lesson::link::open_link_body;
use crate::teaching::lesson::{LINK_PREFIX as LESSON, encode_link_body, restore_failure_story};

/// The quiet time before the address and the storage are updated, in milliseconds. Browsers block a page
/// that changes its address a few times a second.
const SETTLE_MS: u32 = 600;
/// The longest link that goes into the address bar, in characters.
pub(super) const ADDRESS_CHARS_MAX: usize = 8_000;
/// The key at which a tab leaves the link to its run when its page ends. A reload has chosen its address by then.
const RELOAD_KEY: &str = "watercooler.reload";
/// The longest error about something that cannot be opened, in characters.
const SENTENCE_CHARS_MAX: usize = 300;

/// A file or link that is being opened.
pub(super) struct BeingOpened {
    opening: Loader,
    from: OpenedFrom,
    /// The link that was in the address before.
    written: String,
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
}

impl App {
    // -- opening --

    /// Opens the link in an address, given from `#` on, if there is one.
    pub(super) fn open_address(&mut self, hash: &str, is_loaded_with: bool) {
        let link = hash.trim_start_matches('#');
        if link == self.address_link && matches!(self.bar.echo, Echo::Refused(_)) {
            // The user came back from a link that did not open.
            self.bar.echo = Echo::Idle;
            self.refresh_words();
        }
        if link.is_empty() || link == self.address_link {
            return;
        }
        if let Some(lesson) = link.strip_prefix(LESSON) {
            return match open_link_body(lesson) {
                Ok((text, warning)) => {
                    self.open_lesson_file("the link", &text);
                    self.watch_moves(Address::read(&browser::query()).moves);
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

    /// Reads a file and opens it.
    pub(super) fn read_file(&mut self, ctx: &Context<Self>, file: &File) {
        let name = printable(&file.name()).into_owned();
        if let Err(why) = check_size(&name, file.size() as u64) {
            self.refuse(why);
            return;
        }
        let link = ctx.link().clone();
        browser::read(file, move |bytes| {
            link.send_message(Msg::Read(name, bytes));
        });
    }

    /// Opens a file as a lesson, an exercise, a configuration, a script or a run, whichever it is.
    pub(super) fn open_file(&mut self, name: &str, bytes: &Result<Vec<u8>, String>) {
        if let Some(Text { text, .. }) = bytes
            .as_ref()
            .ok()
            .and_then(|bytes| encoding::text(bytes).ok())
        {
            if HandIn::read(&text).is_ok() {
                return self.refuse(format!("{name} is a student's homework; open the homework's link, and drop the file there"));
            }
            // A configuration in Rust has functions too.
            if !is_script_name(name)
                && (self.open_lesson_file(name, &text) || self.check_file(&text))
            {
                return;
            }
            if is_script(name, &text) {
                return self
                    .open_protocol(name, &text)
                    .unwrap_or_else(|why| self.refuse(why));
            }
        }
        let opening = match bytes {
            Ok(bytes) => Loader::bytes(name, bytes),
            Err(why) => Err(format!("{name} cannot be read: {why}")),
        };
        let written = self.address_link.clone();
        self.begin_opening(opening, OpenedFrom::File(name.to_owned()), written);
    }

    /// Starts to open something, and finishes at once if that is quick.
    pub(super) fn begin_opening(
        &mut self,
        opening: Result<Loader, String>,
        from: OpenedFrom,
        written: String,
    ) {
        self.session.pause();
        self.texts.notes.clear();
        // The address of another place also has the run that waits in the playground.
        if !matches!(from, OpenedFrom::Link(true)) {
            self.show_room();
        }
        match opening {
            Ok(opening) => {
                self.opening = Some(BeingOpened {
                    opening,
                    from,
                    written,
                });
                self.advance_loading(0.0, &browser::Stopwatch::start());
            }
            Err(why) => self.not_opened(&from, written, &why),
        }
    }

    /// Advances the opening; returns whether to render.
    pub(super) fn advance_loading(&mut self, now_ms: f64, stopwatch: &browser::Stopwatch) -> bool {
        let Some(being_opened) = &mut self.opening else {
            return false;
        };
        let is_late = || stopwatch.is_over(OPENING_BUDGET_MS);
        match being_opened.opening.advance(&is_late) {
            Ok(LoadProgress::GoesOn) => {
                let is_due = now_ms == 0.0 || now_ms - self.pace.refreshed_ms >= REFRESH_MS;
                if is_due {
                    self.pace.refreshed_ms = now_ms;
                    self.refresh_words();
                }
                return is_due;
            }
            Ok(LoadProgress::Asks) => {
                self.refresh_words();
                self.say(self.texts.words.text.clone());
            }
            Ok(LoadProgress::Opened(opened)) => {
                match self.opening.take().map(|being_opened| being_opened.from) {
                    Some(OpenedFrom::File(name)) => {
                        self.open(*opened, &format!("opened {name}"), None);
                        self.show_script_of_run(false);
                        if let Some(why) = self.lesson.misspelt.take() {
                            self.add_note(&format!("this is no lesson yet: {why}"));
                        }
                    }
                    Some(OpenedFrom::Stored(returning)) => self.show_stored_run(*opened, returning),
                    Some(OpenedFrom::Link(is_loaded_with)) => {
                        let stored_at = is_loaded_with
                            .then(|| self.stored_at_of_address())
                            .flatten();
                        let is_own = stored_at.is_some() || is_loaded_with && is_reloaded();
                        self.open(*opened, "opened the link", stored_at);
                        self.show_script_of_run(is_own);
                        if let Some(view) = self.mode.view.filter(|_| is_loaded_with) {
                            self.show_view(view);
                            self.refresh();
                        }
                        if is_loaded_with && self.mode.is_playing {
                            self.play();
                        }
                    }
                    None => {}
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

    /// Reports that something was not opened.
    fn not_opened(&mut self, from: &OpenedFrom, written: String, why: &str) {
        self.address_link = written;
        self.refresh_words();
        if !matches!(from, OpenedFrom::Link(_)) {
            return self.refuse(why.to_owned());
        }
        let why = short(why);
        let title = &self.session.title;
        let sentence = format!("{}; this is {title} instead", capital(&why));
        self.bar.echo = Echo::Refused(why.into());
        self.caption(format!("{sentence}."));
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
            let (what, title) = (being_opened.opening.title(), &self.session.title);
            let sentence = format!("stopped opening {what}; this is still {title}");
            self.bar.echo = Echo::Done(short(&sentence).into());
            self.refresh();
            self.say_echo();
        }
    }

    /// Lets a long operation, which has asked the user, continue without a limit.
    pub(super) fn continue_without_limit(&mut self) {
        match &mut self.opening {
            Some(being_opened) => being_opened.opening.lift_limit(),
            None => self.session.lift_limit(),
        }
        self.refresh_words();
    }

    /// Describes the opening or the seek in progress, with a button to stop it.
    pub(super) fn progress_caption(&self) -> Option<Words> {
        let (sentence, asks, stop) = if let Some(being_opened) = &self.opening {
            let opening = &being_opened.opening;
            let (doing, percent) = opening.progress();
            let title = short(opening.title());
            let sentence = format!("Opening {title}. {doing}: {percent}%.");
            let stop = ("Stop opening", Action::StopOpening);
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
        let mut words = Words {
            text: sentence,
            ..Words::default()
        };
        if asks {
            words.text = format!("This may take a while. {}", words.text);
            words.buttons.push(("Go on".to_owned(), Action::GoOn));
            words.primary = Some(0);
        }
        words.buttons.push((stop.0.to_owned(), stop.1));
        Some(words)
    }

    /// Shows what was opened; `stored_at` is its key and link in the browser's storage, if it is there
    /// already.
    pub(super) fn open(&mut self, mut opened: LoadedRun, what: &str, stored_at: Option<StoredAt>) {
        // A lesson would cover it with its own captions.
        self.leave_lesson_for(0);
        restore_failure_story(&mut opened);
        let selected = opened.selected;
        let sweep = opened.sweep.clone();
        let echo = format!("{what}: {}", opened.title);
        self.overlays.dialog = None;
        self.begin(Session::opened(opened));
        if self.route.showcase().is_some() {
            self.go(Place::Playground);
        }
        let echo = self.session.done_message().map_or(echo, str::to_owned);
        self.bar.echo = Echo::Done(echo.into());
        self.set_stored_at(stored_at);
        self.say_how_to_get_back();
        if self.session.is_seeking() {
            // Only the caption of the run's start has them.
            self.texts.notes.extend_from_slice(&self.session.notes);
            // If it fails, the command bar says why.
            let _ = self.advance_at_once();
        }
        self.refresh();
        let run = self.session.run();
        let selected = selected.map(|port| run.directory().at_port(port));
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

    /// Reports a refusal in the command bar, or in the caption if there is none.
    pub(super) fn refuse(&mut self, why: String) {
        let why = short(&why);
        self.say(why.clone());
        if !self.mode.has_command_bar() {
            self.caption(format!("{}.", capital(&why)));
        }
        self.bar.echo = Echo::Refused(why.into());
    }

    /// Reports something that is wrong with what was opened, without replacing an earlier report.
    pub(super) fn add_note(&mut self, why: &str) {
        let why = short(why);
        if self.bar.echo.refused().is_some() {
            self.add_to_echo(&why);
            self.say_echo();
        } else {
            self.refuse(why.clone());
        }
        self.texts.notes.push(why);
    }

    // -- sharing --

    /// Returns the sweep on the screen, if there is one.
    pub(super) fn sweep_in_sight(&self) -> Option<&Sweep> {
        let job = self.experiments.sweeping();
        let job = job.filter(|_| self.experiment_in_sight() == Some(Dialog::Sweep))?;
        Some(job.grid.sweep())
    }

    /// Returns the title of the screen, if that has nothing to do with the playground's room.
    pub(super) fn roomless_title(&self) -> Option<&'static str> {
        match self.route.experiment() {
            Some(page) => {
                matches!(page.dialog, Dialog::Crowd | Dialog::Papers).then_some(page.title)
            }
            None => (self.route == Place::Learn.into()).then(|| Place::Learn.label()),
        }
    }

    /// Returns the link to what is on the screen; empty for a built-in lesson, which the query names.
    fn shared_link(&self, extent: Extent) -> String {
        match (&self.lesson.open, self.sweep_in_sight()) {
            _ if self.route.homework().is_some() || self.roomless_title().is_some() => {
                String::new()
            }
            (Some(lesson), _) if lesson.slug().is_some() => String::new(),
            (Some(lesson), _) => format!("{LESSON}{}", encode_link_body(&lesson.lesson().text)),
            (None, Some(sweep)) => self.session.link_to_sweep(sweep),
            (None, None) => self.session.link(extent, self.selection.node),
        }
    }

    /// Returns the option of the address that names the lesson or the experiment on the screen.
    fn shared_option(&self) -> Option<String> {
        match &self.lesson.open {
            _ if let Some(homework) = self.route.homework() => Some(homework.options()),
            Some(lesson) => {
                let name = Route::of_lesson(lesson).map(|route| route.options());
                name.into_iter()
                    .chain(self.shared_moves())
                    .reduce(|name, moves| format!("{name}&{moves}"))
            }
            // The link to a sweep leads to its page by itself.
            None if self.sweep_in_sight().is_some() => None,
            None if self.roomless_title().is_some() => Some(self.route.options()),
            None => self.route.experiment().map(|page| page.option.to_owned()),
        }
    }

    /// Returns the contents of the share window.
    pub(super) fn share(&self, extent: Extent) -> ShareData {
        let (base, option) = (browser::address(), self.shared_option());
        let hash = match self.shared_link(extent) {
            link if link.is_empty() => link,
            link => format!("#{link}"),
        };
        let has_code = self.place() == Place::Write && self.session.run().script().is_some();
        let query = match &option {
            Some(option) => format!("?{option}"),
            None if has_code => Route::Place(Place::Write).query(None, ""),
            None => String::new(),
        };
        let frame = format!(
            "<iframe src=\"{base}?embed=1{}{hash}\" title=\"{} in Watercooler\" width=\"800\" height=\"500\" \
             loading=\"lazy\"></iframe>",
            option.map_or(String::new(), |option| format!("&amp;{option}")),
            // The title is written by users.
            attribute(self.roomless_title().unwrap_or(&self.session.title)),
        );
        let has_run = self.roomless_title().is_none();
        ShareData {
            address: format!("{base}{query}{hash}"),
            frame,
            is_open_ended: has_run && self.session.history.current().is_open_ended(),
            is_beside_another: has_run && self.comparison.seen().other.is_some(),
            copied: None,
        }
    }

    /// Saves the run or one of its views as a file.
    pub(super) fn download(&mut self, ctx: &Context<Self>, kind: FileKind) {
        let (ending, media_type) = kind.ending();
        let title = &self.session.title;
        let text = match kind {
            FileKind::Recording => Ok(self.session.to_json()),
            FileKind::Scenario => Ok(self.session.to_script()),
            FileKind::Table(chart) => Ok(chart::csv(&self.charts.curves, chart)),
            FileKind::Sweep => Ok(self
                .experiments
                .sweeping()
                .map_or_else(String::new, SweepJob::table)),
            FileKind::TreeTable => Ok(self.charts.tree.csv()),
            FileKind::Story => Ok(story(self.session.run(), title, self.selection.range)),
            FileKind::Picture(figure, _) => self.sheet(figure).map(|sheet| sheet.svg()),
        };
        let text = match text {
            Ok(text) => text,
            Err(why) => return self.refuse(why),
        };
        let plain = |c: char| if c.is_alphanumeric() { c } else { '-' };
        let slug: String = title.to_lowercase().chars().map(plain).take(60).collect();
        let slug = match slug.trim_matches('-') {
            "" => "run",
            slug => slug,
        };
        let name = format!("{slug}{}.{ending}", kind.part());
        if let FileKind::Picture(figure, Format::Png) = kind
            && let Ok(sheet) = self.sheet(figure)
        {
            let link = ctx.link().clone();
            browser::download_pixels(name.clone(), &text, sheet.pixels(), move |outcome| {
                link.send_message(Msg::Saved(name, outcome));
            });
            return;
        }
        let outcome = browser::download(&name, media_type, &text);
        self.saved(&name, outcome);
    }

    /// Reports a download. The browser does not say whether it has saved the file, and a frame may forbid that.
    pub(super) fn saved(&mut self, name: &str, outcome: Result<(), String>) {
        match outcome {
            Ok(()) => {
                let advice = if is_in_frame() {
                    "; if this frame blocks it, open the page in a tab of its own"
                } else {
                    ""
                };
                self.bar.echo =
                    Echo::Done(format!("asked the browser to save {name}{advice}").into());
                self.say(format!("Asked the browser to save {name}{advice}."));
            }
            Err(why) => self.refuse(why),
        }
    }

    /// Draws a view of the run as a sheet.
    fn sheet(&self, figure: Figure) -> Result<Svg, String> {
        let (title, charts) = (&self.session.title, &self.charts);
        match figure {
            Figure::Chart(chart) => Ok(chart::sheet(&charts.curves, chart, title)),
            Figure::Tree => Ok(chart::tree::sheet(&charts.tree, charts.across, title)),
            Figure::Lanes => Ok(lanes::sheet(&self.lanes.seen, title, self.selection.rumor)),
            Figure::Matrix => matrix::sheet(&self.matrix(), title, self.session.run().now()),
        }
    }

    // -- the address bar and the browser's storage --

    /// Schedules the update of the address and the storage: for when nothing moves, or soon after a command if time goes on.
    pub(super) fn schedule_settling(&mut self, ctx: &Context<Self>) {
        let is_moving = self.session.is_moving() || self.session.is_seeking();
        if self.opening.is_some() || is_moving && !self.has_unsettled_commands() {
            self.pace.settling = None;
        } else if !is_moving || self.pace.settling.is_none() {
            let link = ctx.link().clone();
            self.pace.settling = Some(Timeout::new(SETTLE_MS, move || {
                link.send_message(Msg::Settle);
            }));
        }
    }

    /// Returns whether the user has given or undone a command since the last update of the address.
    fn has_unsettled_commands(&self) -> bool {
        !self.session.history.is_untouched()
            && self.stored_runs.settled != Some(self.run_and_commands())
    }

    /// Writes the current position into the address and the run into the browser's storage.
    /// Returns whether to render.
    pub(super) fn settle(&mut self) -> bool {
        self.pace.settling = None;
        // The address already has the moment that a link is on its way to.
        let is_arriving = self.session.is_seeking() && self.session.history.is_untouched();
        if is_arriving || self.opening.is_some() {
            return false;
        }
        self.stored_runs.settled = Some(self.run_and_commands());
        let link = self.store_link_for_crash();
        // A lesson or a part of a plan begins again when the page is loaded again, and its run is not stored.
        if link == self.address_link || self.route.is_guided() || self.is_only_greeting() {
            return false;
        }
        let is_too_long = link.len() > ADDRESS_CHARS_MAX;
        let said = self.store_run(false);
        if let Some(said) = &said {
            self.add_to_echo(said);
            self.say(said.clone());
        }
        browser::write_hash(if is_too_long { "" } else { &link });
        self.address_link = link;
        said.is_some()
    }

    /// Leaves the link to the run for the next page in this tab, unless the address has something newer or the same.
    pub(super) fn leave_link_for_reload(&self) {
        let is_arriving = self.session.is_seeking() && self.session.history.is_untouched();
        if is_arriving || self.opening.is_some() || !self.is_own_run() {
            return;
        }
        let link = self.session.link(Extent::Moment, self.selection.node);
        if link != self.address_link || link.len() > ADDRESS_CHARS_MAX {
            // If this fails, a reload opens the link in the address.
            let _ = Area::Tab.set(RELOAD_KEY, &link);
        }
    }

    /// Passes a link to the current position to the script that shows it if this module stops; returns
    /// it.
    pub(super) fn store_link_for_crash(&self) -> String {
        let link = self.session.link(Extent::Moment, self.selection.node);
        browser::store_for_crash("link", &link);
        link
    }
}

/// After a reload, puts the link to the run as it was last seen into the address.
pub(super) fn restore_address_after_reload() {
    let Some(link) = Area::Tab.get(RELOAD_KEY) else {
        return;
    };
    Area::Tab.remove(RELOAD_KEY);
    if is_reloaded() && !browser::starts_clean() {
        browser::write_hash(&link);
    }
}

fn is_reloaded() -> bool {
    let visit = browser::window()
        .performance()
        .map(|performance| performance.get_entries_by_type("navigation").get(0));
    let kind = visit.and_then(|visit| js_sys::Reflect::get(&visit, &"type".into()).ok());
    kind.is_some_and(|kind| kind == "reload")
}

/// Shortens a sentence that may quote a long text, and removes control characters.
fn short(sentence: &str) -> String {
    let mut chars = sentence.chars().filter(|c| !c.is_control());
    let mut short: String = chars.by_ref().take(SENTENCE_CHARS_MAX).collect();
    if chars.next().is_some() {
        short.push('…');
    }
    short
}

fn attribute(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('"', "&quot;")
        .replace('<', "&lt;")
}
