//! Opening a saved or shared run: a link, a recording in JSON, a file in the command language, or a graph.
//!
//! Input is untrusted: it is checked before anything changes. The run starts paused, with all of its commands still to come.

use crate::base::encoding::{self, Text};
use crate::base::text::{is_blank, is_name, printable};
pub(crate) use crate::base::time_slice::WORK_PER_LOOK;
use crate::base::time_slice::in_slices;
use crate::command::{Moment, Sweep, Until, begins_like_a_command, statements};
use crate::runs::graph;
use crate::runs::link::{self, Link, LinkError};
use crate::runs::scenario::{
    FILE_BYTES_MAX, SCENARIOS, SEED, Scenario, ScenarioParser, note_corrections,
};
use crate::runs::scheduled_run::{ScenarioError, ScheduledRun};
use crate::simulation::Simulation;
use crate::simulation::recording::Recording;

/// The work done for an opened run before the user is asked whether to go on: about a second in a browser.
pub(crate) const PATIENCE: u64 = 2_000_000;

/// The title of a run from a link without a scenario.
const LINK_TITLE: &str = "A run from a link";

/// A run that was opened, at its first instant.
#[derive(Clone, Debug)]
pub(crate) struct LoadedRun {
    /// The title.
    pub title: String,
    /// Its story, by paragraphs; empty if it has none.
    pub story: Vec<String>,
    /// The index in [`SCENARIOS`] of the built-in scenario that it is based on.
    pub scenario: Option<usize>,
    /// The run, with all of its commands still to come.
    pub beginning: ScheduledRun,
    /// The moment to show; `None` for the start.
    pub moment: Option<Moment>,
    /// The number of commands given at that moment, if the moment alone does not settle it.
    pub given: Option<usize>,
    /// The port of the selected node.
    pub selected: Option<u16>,
    /// The grid to run it over, and the end of each run.
    pub sweep: Option<(Sweep, Until)>,
    /// Notes on what was ignored, filled in or changed, a sentence without a full stop each; empty if there is nothing to say.
    pub notes: Vec<String>,
    /// The work left before the user is asked whether to go on; `u64::MAX` for no limit.
    pub patience: u64,
}

/// The content of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Content {
    /// A recording in JSON, and a note if no migration can keep its run.
    Recording(Recording, Option<String>),
    /// A file in the command language, not yet parsed, and its notes as in [`LoadedRun::notes`]. Graphs are converted to one.
    Script(ScenarioParser, Vec<String>),
}

impl Content {
    /// Reads a file that is decoded already. The caller names a guessed encoding.
    pub(crate) fn of_decoded(name: &str, read: Text, is_graph: bool) -> Result<Self, String> {
        if read.text.trim().is_empty() {
            return Err(format!(
                "{name}: this file is empty; write commands in it, like new 12"
            ));
        }
        let mut content = Self::of_text(name, &read.text, is_graph)?;
        if let Self::Script(_, notes) = &mut content {
            notes.extend(read.notes);
        }
        Ok(content)
    }

    fn of_text(name: &str, text: &str, is_graph: bool) -> Result<Self, String> {
        check_size(name, text.len() as u64)?;
        let in_file = |why: String| format!("{name}: {why}");
        let form = graph::form_of(name, text).or(is_graph.then_some(graph::GraphForm::EdgeList));
        if let Some(form) = form {
            return Self::of_graph(name, form, text);
        }
        if Recording::is_json(text) {
            let (recording, note) = Recording::read_json(text).map_err(|e| in_file(e.0))?;
            return Ok(Self::Recording(recording, note));
        }
        if is_unknown_text(text) {
            let why = "this is neither a scenario nor a graph in a known format; a list of links has two names per \
                line, with a comma between them";
            return Err(in_file(why.to_owned()));
        }
        let reading = ScenarioParser::new(text.to_owned()).map_err(|e| in_file(e.to_string()))?;
        Ok(Self::Script(reading, Vec::new()))
    }

    fn of_graph(name: &str, form: graph::GraphForm, text: &str) -> Result<Self, String> {
        check_size(name, text.len() as u64)?;
        let in_file = |why: String| format!("{name}: {why}");
        let graph = graph::read(form, text).map_err(|e| in_file(e.to_string()))?;
        let reading = ScenarioParser::new(graph::to_script(name, &graph));
        let notes = graph::notes(&graph);
        let reading = reading.map_err(|e| in_file(e.to_string()))?;
        Ok(Self::Script(reading, notes))
    }
}

/// Decodes a file.
///
/// # Errors
/// One sentence that begins with its name, if it is too large or no text.
pub(crate) fn decoded(name: &str, bytes: &[u8]) -> Result<Text, String> {
    check_size(name, bytes.len() as u64)?;
    encoding::text(bytes).map_err(|why| format!("{name}: {why}"))
}

/// Returns whether a file's name is that of a script. Some browsers and editors add `.txt` to it.
pub(crate) fn is_script_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.trim_end_matches(".txt").ends_with(".rhai")
}

/// Returns whether a file is a script: by its name, or because it defines a function. A scenario that contains a script is none.
pub(crate) fn is_script(name: &str, text: &str) -> bool {
    let lines = || text.lines().map(|line| line.split(is_blank));
    let words = || lines().map(|words| words.filter(|word| !word.is_empty()));
    let is_scenario = words().any(|mut words| match words.next() {
        Some("at") => words.nth(1) == Some("script"),
        first => first == Some("script") && words.next().is_some_and(is_name),
    });
    !is_scenario && (is_script_name(name) || words().any(|mut words| words.next() == Some("fn")))
}

/// Returns whether a text is not in the command language: it has several lines, and none of the first twenty begins like a command.
fn is_unknown_text(text: &str) -> bool {
    const LINES_CHECKED: usize = 20;
    let lines = || {
        let lines = statements(text).map(|piece| piece.text.trim());
        let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.take(LINES_CHECKED)
    };
    lines().nth(1).is_some() && !lines().any(begins_like_a_command)
}

/// An opening in progress, time-sliced: the text is parsed and the run is set up to its first instant.
///
/// The input may be anyone's, so after about a second of work the user is asked before it goes on.
#[derive(Clone, Debug)]
pub(crate) struct Loader {
    /// The prefix of its error messages.
    prefix: String,
    stage: LoadStage,
    opened: LoadedRun,
    /// The total number of lines or commands to set up; 0 while that is unknown.
    whole: usize,
    /// The work done so far.
    worked: u64,
    /// The most recorded commands that are given as the set-up.
    set_up_max: usize,
}

/// The stage of an opening.
#[derive(Clone, Debug)]
enum LoadStage {
    /// The text is being parsed.
    Reading(Box<ScenarioParser>),
    /// The lines before the first `run` are being executed.
    Lines,
    /// The recorded commands of the first instant are being given.
    Recorded,
}

/// The result of a time slice.
#[derive(Debug)]
pub(crate) enum LoadProgress {
    /// There is more to do.
    GoesOn,
    /// It takes long: it waits for the user to say that it may go on.
    Asks,
    /// The run is open.
    Opened(Box<LoadedRun>),
}

impl Loader {
    /// Starts opening a link.
    ///
    /// # Errors
    /// One sentence if the link is invalid.
    pub(crate) fn link(text: &str) -> Result<Self, String> {
        let link = match Link::decode(text) {
            Ok(link) => link,
            Err(LinkError(why)) => {
                let commands = link::commands(text).ok_or(why)?;
                return Self::commands_of_link(commands);
            }
        };
        let scenario = link.scenario.and_then(|scenario| {
            // A scenario that is no longer offered has no index.
            SCENARIOS.iter().position(|other| *other == scenario)
        });
        let script = link.scenario.as_ref().map(Scenario::script);
        let (title, story) = script.map_or_else(
            || (LINK_TITLE.to_owned(), Vec::new()),
            |script| (script.title, script.story),
        );
        let beginning = link.begin().map_err(|LinkError(why)| why)?;
        let opened = LoadedRun {
            title,
            story,
            scenario,
            moment: link.moment,
            given: link.given_in_all(),
            notes: Vec::from_iter(link.note_on_migration(text)),
            selected: link.selected,
            sweep: link.sweep.map(|sweep| (sweep, Until::Converged)),
            ..LoadedRun::new(beginning)
        };
        let prefix = "the link cannot be opened".to_owned();
        Ok(Self::new(prefix, LoadStage::Recorded, opened))
    }

    fn commands_of_link(commands: String) -> Result<Self, String> {
        const NAME: &str = "the link";
        check_size(NAME, commands.len() as u64)?;
        let reading = ScenarioParser::new(commands).map_err(|e| format!("{NAME}: {e}"))?;
        let mut opening = Self::content(NAME, Content::Script(reading, Vec::new()))?;
        opening.opened.title = LINK_TITLE.to_owned();
        Ok(opening)
    }

    /// Starts opening a file that is decoded already.
    pub(crate) fn decoded(name: &str, read: Text) -> Result<Self, String> {
        let guess = read.guess_note();
        let mut opening = Self::content(name, Content::of_decoded(name, read, false)?)?;
        opening.opened.notes.extend(guess);
        Ok(opening)
    }

    /// Starts opening a file, given as text: a recording if it is JSON, a graph if its name or text looks like one, or else the command
    /// language.
    ///
    /// # Errors
    /// One sentence if the file is invalid.
    pub(crate) fn file(name: &str, text: &str) -> Result<Self, String> {
        Self::content(name, Content::of_text(name, text, false)?)
    }

    fn content(name: &str, content: Content) -> Result<Self, String> {
        let (reading, notes) = match content {
            Content::Recording(recording, note) => return Self::recording(name, &recording, note),
            Content::Script(reading, notes) => (reading, notes),
        };
        let nothing_yet = ScheduledRun::of(Simulation::new(SEED));
        let opened = LoadedRun {
            title: printable(name).into_owned(),
            notes,
            ..LoadedRun::new(nothing_yet)
        };
        Ok(Self::new(
            name.to_owned(),
            LoadStage::Reading(Box::new(reading)),
            opened,
        ))
    }

    fn recording(title: &str, recording: &Recording, note: Option<String>) -> Result<Self, String> {
        let mut beginning = ScheduledRun::of(Simulation::new(recording.seed));
        let scheduled = beginning.schedule_all(&recording.commands);
        scheduled.map_err(|e| format!("{title}: {e}"))?;
        beginning.set_known_end(recording.end);
        let opened = LoadedRun {
            title: printable(title).into_owned(),
            notes: Vec::from_iter(note),
            ..LoadedRun::new(beginning)
        };
        Ok(Self::new(title.to_owned(), LoadStage::Recorded, opened))
    }

    fn new(prefix: String, stage: LoadStage, mut opened: LoadedRun) -> Self {
        let beginning = &opened.beginning;
        let given = beginning.simulation.commands().iter();
        let to_come = beginning.to_come().into_iter();
        let commands = to_come.map(|(_, command)| command);
        for command in given.map(|given| &given.command).chain(commands) {
            note_corrections(&mut opened.notes, command);
        }
        if matches!(stage, LoadStage::Recorded) && !opened.notes.is_empty() {
            opened.loosen();
        }
        Self {
            prefix,
            whole: opened.beginning.left(),
            stage,
            opened,
            worked: 0,
            set_up_max: usize::MAX,
        }
    }

    /// Gives only so many recorded commands of the first instant as the set-up. The others are the user's, and can be undone.
    pub(crate) fn set_up_only(&mut self, count: usize) {
        self.set_up_max = count;
    }

    /// Returns the title, or the file name until the title is known.
    pub(crate) fn title(&self) -> &str {
        &self.opened.title
    }

    /// Returns a name for the current stage, and its progress in percent.
    pub(crate) fn progress(&self) -> (&'static str, u64) {
        match &self.stage {
            LoadStage::Reading(reading) => ("Reading", reading.percent()),
            LoadStage::Lines | LoadStage::Recorded => {
                let done = self.whole.saturating_sub(self.opened.beginning.left());
                ("Setting up", (done * 100 / self.whole.max(1)) as u64)
            }
        }
    }

    /// Returns whether it waits for the user to say that it may go on.
    pub(crate) fn asks(&self) -> bool {
        self.opened.patience == 0
    }

    /// Lets it go on for as long as it takes.
    pub(crate) fn lift_limit(&mut self) {
        self.opened.patience = u64::MAX;
    }

    /// Returns it for a run of the user's own, which may take as long as it needs.
    pub(crate) fn without_limit(mut self) -> Self {
        self.lift_limit();
        self
    }

    /// Advances the opening until it is done or `is_late` returns true.
    ///
    /// # Errors
    /// One sentence if the input is invalid.
    pub(crate) fn advance(&mut self, is_late: &dyn Fn() -> bool) -> Result<LoadProgress, String> {
        if self.asks() {
            return Ok(LoadProgress::Asks);
        }
        let slice = || match self.slice() {
            Ok(true) => {
                let nothing = ScheduledRun::of(Simulation::new(SEED));
                let opened = std::mem::replace(&mut self.opened, LoadedRun::new(nothing));
                Some(Ok(LoadProgress::Opened(Box::new(opened))))
            }
            // The caller does not call again until the user has answered, so an opening that asks must say so now.
            Ok(false) => self.asks().then_some(Ok(LoadProgress::Asks)),
            Err(why) => Some(Err(why)),
        };
        in_slices(is_late, slice).unwrap_or(Ok(LoadProgress::GoesOn))
    }

    /// Advances the opening by one time slice; returns whether it is done.
    fn slice(&mut self) -> Result<bool, String> {
        let prefix = &self.prefix;
        let wrong = |e: ScenarioError| format!("{prefix}: {e}");
        let beginning = &mut self.opened.beginning;
        let before = beginning.work();
        let mut is_done = false;
        let done = match &mut self.stage {
            LoadStage::Reading(reading) => {
                let before = reading.work();
                let is_read = reading.advance(WORK_PER_LOOK).map_err(wrong)?;
                let done = reading.work() - before;
                if is_read {
                    let script = reading.script();
                    self.opened.beginning = script.begin(None, &[]).map_err(wrong)?;
                    self.whole = self.opened.beginning.left();
                    if let Some(end) = script.end() {
                        self.opened.beginning.set_known_end(end);
                    }
                    let until = script.end().map_or(Until::Converged, Until::To);
                    self.opened.sweep = script.sweep.map(|(_, sweep)| (sweep, until));
                    if !script.title.is_empty() {
                        self.opened.title = script.title;
                    }
                    self.opened.story = script.story;
                    // Notes on single lines come after those on the whole file.
                    self.opened.notes.extend(script.notes);
                    self.stage = LoadStage::Lines;
                }
                done
            }
            LoadStage::Lines => {
                is_done = beginning.set_up_in(WORK_PER_LOOK).map_err(wrong)?;
                beginning.work() - before
            }
            LoadStage::Recorded => {
                is_done = beginning
                    .catch_up_until(self.set_up_max, WORK_PER_LOOK)
                    .map_err(wrong)?;
                beginning.work() - before
            }
        };
        self.worked += done;
        if self.opened.patience < u64::MAX {
            self.opened.patience = self.opened.patience.saturating_sub(done);
        }
        Ok(is_done)
    }

    /// Opens the run without time slices.
    ///
    /// # Errors
    /// One sentence if the input is invalid.
    fn finish(mut self) -> Result<LoadedRun, String> {
        self.lift_limit();
        loop {
            if let LoadProgress::Opened(opened) = self.advance(&|| false)? {
                return Ok(*opened);
            }
        }
    }
}

impl LoadedRun {
    /// Gives a run from a link the title and the story that it had. One that only begins like a built-in scenario is then no longer that.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn retitle(&mut self, title: &str, story: &[String]) {
        let is_scenario = self.scenario.is_some()
            && (self.title == title && self.story == story || story.is_empty());
        // The story of a scenario is not stored, also if that has had a new edition since.
        let is_told = story.is_empty() && self.title == title;
        if !title.is_empty() && !is_scenario && !is_told {
            self.scenario = None;
            title.clone_into(&mut self.title);
            story.clone_into(&mut self.story);
        }
    }

    /// Moves commands and the shown moment from the middle of an instant to its end: a corrected protocol may cause fewer events in it.
    fn loosen(&mut self) {
        let whole = |moment: Moment| Moment::end_of(moment.at);
        self.beginning.loosen(Moment::START.at);
        if let Some(end) = self.beginning.goes_to() {
            self.beginning.set_known_end(whole(end));
        }
        self.moment = self.moment.map(whole);
    }

    fn new(beginning: ScheduledRun) -> Self {
        Self {
            title: String::new(),
            story: Vec::new(),
            scenario: None,
            beginning,
            moment: None,
            given: None,
            selected: None,
            sweep: None,
            notes: Vec::new(),
            patience: PATIENCE,
        }
    }

    /// Opens a link without time slices.
    ///
    /// # Errors
    /// One sentence if the link is invalid.
    pub(crate) fn link(text: &str) -> Result<Self, String> {
        Loader::link(text)?.finish()
    }

    /// Opens a file, given as text, without time slices.
    ///
    /// # Errors
    /// One sentence if the file is invalid.
    pub(crate) fn file(name: &str, text: &str) -> Result<Self, String> {
        Loader::file(name, text)?.finish()
    }

    /// Opens a recording of the user's own at its end, without time slices. So many of its commands set the room up.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn own_recording(
        title: &str,
        recording: &Recording,
        set_up: usize,
    ) -> Result<Self, String> {
        let mut loader = Loader::recording(title, recording, None)?;
        loader.set_up_only(set_up);
        let is_at_start = recording.end == Moment::START
            && recording
                .commands
                .get(set_up)
                .is_none_or(|next| next.moment != Moment::START);
        Ok(Self {
            moment: (!is_at_start).then_some(recording.end),
            ..loader.finish()?
        })
    }

    /// Opens a recording without time slices.
    ///
    /// # Errors
    /// One sentence that begins with the title, if a command fails at the start, or if its time has passed when its turn comes.
    pub(crate) fn recording(title: &str, recording: &Recording) -> Result<Self, String> {
        Self::noted_recording(title, recording, None)
    }

    /// Does the same for a recording that has a [note](Content::Recording).
    pub(crate) fn noted_recording(
        title: &str,
        recording: &Recording,
        note: Option<String>,
    ) -> Result<Self, String> {
        Loader::recording(title, recording, note)?.finish()
    }
}

/// Checks the size of a file, in bytes, before it is read.
///
/// # Errors
/// One sentence if it is too large.
pub(crate) fn check_size(name: &str, bytes: u64) -> Result<(), String> {
    if bytes > FILE_BYTES_MAX as u64 {
        let limit = FILE_BYTES_MAX / 1_000_000;
        return Err(format!(
            "{name} is larger than {limit} MB, the limit; a run usually has a few kB"
        ));
    }
    Ok(())
}

/// Returns a run as a file in the command language, with the title and the story as a comment at the top.
pub(crate) fn to_script(title: &str, story: &[String], recording: &Recording) -> String {
    let mut text = String::new();
    let paragraphs = story.iter().flat_map(|paragraph| ["", paragraph.as_str()]);
    for line in std::iter::once(title).chain(paragraphs) {
        // A line break in a title or a story must not start a command.
        let line: String = line.chars().filter(|c| !c.is_control()).collect();
        text.push_str(format!("# {line}").trim_end());
        text.push('\n');
    }
    text + "\n" + &recording.to_script()
}

#[cfg(test)]
mod tests;
