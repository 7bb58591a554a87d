//! Carries out user actions and lines of the command language.

use std::rc::Rc;

use super::{App, LOG_ROWS, browser};
use crate::base::rng::Seed;
use crate::base::text::shown;
use crate::command::{
    Command, Completion, Moment, NodeRef, Piece, Statement, Target, Until, complete, parse,
    statements,
};
use crate::components::command_bar::Echo;
use crate::message::{NodeId, WireMessage};
use crate::page::action::{
    Action, BarAction, Dialog, DraftAction, LogAction, RunAction, Tab, TimeAction, View,
};
use crate::page::pen::halves;
use crate::session::Session;
use crate::views::lanes::SPANS;
use crate::views::narration::counted;
use crate::views::pointing::Pointed;
use crate::views::snapshot::{self, seconds};
use yew::AttrValue;

use super::showing::{CARDS_WITH_BOOKS_MAX, CARDS_WITH_NAMES_MAX, LOG_ROWS_MAX};

/// The most lines in the command bar's history.
const HISTORY_MAX: usize = 200;

impl App {
    // -- user actions --

    pub(super) fn act(&mut self, action: Action) {
        match action {
            Action::Command(line) => self.give(&format!("watercooler {line}")),
            Action::Split => {
                let ports: Vec<u16> = self.snapshot.nodes.iter().map(|node| node.port).collect();
                match halves(&ports) {
                    Ok(line) => self.give(&format!("watercooler {line}")),
                    Err(why) => self.refuse(why),
                }
            }
            Action::Bar(action) => self.act_on_bar(action),
            Action::Time(action) => self.act_on_time(action),
            Action::Runs(action) => self.act_on_runs(action),
            Action::OpenKept => self.open_kept(),
            Action::GoOn => self.continue_without_limit(),
            Action::StopOpening => self.stop_opening(),
            Action::Present => {
                self.mode.is_presenting = !self.mode.is_presenting;
                if self.mode.is_presenting {
                    self.inspector.is_open = false;
                }
                self.apply_display();
                self.refresh();
            }
            // These need the browser; `act_in_page` handles them.
            Action::Copy(_) | Action::AskForFile | Action::Download(_) => {}
            Action::Reset => match self.session.scenario {
                Some(scenario) => self.load(scenario, Some(self.session.seed())),
                None => self.seek(crate::base::time::SimTime::ZERO),
            },
            Action::Scenario(scenario) => {
                // It may have been chosen in the help window.
                self.windows.dialog = None;
                self.load(scenario, None);
            }
            Action::Seed(text) => match text.trim().parse() {
                Ok(seed) => self.reseed(Seed(seed)),
                Err(_) => {
                    let sentence = format!("{text} is not a seed; a seed is a whole number");
                    self.bar.echo = Echo::Refused(sentence.into());
                }
            },
            Action::FreshSeed => match browser::fresh_seed() {
                Ok(seed) => self.reseed(seed),
                Err(sentence) => self.bar.echo = Echo::Refused(sentence.into()),
            },
            Action::Ask(node, origin) => {
                self.selection.cell = Some((node, origin));
                self.selection.node = Some(node);
                self.selection.pointed = None;
                self.act(Action::Tab(Tab::Node));
                self.refresh_answer();
                let answer = self.inspector.panel.answer.as_ref();
                self.say(answer.map(|it| it.sentence.clone()).unwrap_or_default());
                self.trace(Some(Pointed::Cell(node, origin)));
            }
            Action::Unask => {
                self.selection.cell = None;
                self.refresh_answer();
            }
            Action::Point(pointed) => {
                self.selection.pointed = pointed;
                self.refresh_lit();
            }
            Action::Catch(number) => {
                self.selection.message = number;
                self.session.pause();
                self.refresh();
                self.act(Action::Tab(Tab::Flights));
            }
            Action::Range(range) => self.select_range(range),
            Action::AllNews(is_all) => self.all_news(is_all),
            Action::Seeds(on) => self.seeds(on),
            Action::Across(across) => self.across(across),
            Action::Follow(rumor) => {
                self.selection.rumor = rumor;
                self.refresh();
            }
            Action::Lanes(action) => self.act_on_lanes(action),
            Action::LaneSpan(span) => {
                // The last choice is the selected part of the run, which is set already.
                if span < SPANS.len() {
                    self.lanes.span = span;
                    self.select_range(None);
                }
            }
            Action::MatrixOrder(order) => {
                self.knowledge.order = order;
                self.refresh();
            }
            Action::MatrixTopic(topic) => {
                self.knowledge.topic = topic;
                self.refresh();
            }
            Action::Select(node) => self.select(node),
            Action::Walk(by) => self.walk(by),
            Action::Refuse(why) => self.refuse(why),
            Action::GoTo(node) => {
                self.select(Some(node));
                browser::focus(format!("disc-{}", node.0));
            }
            Action::Focus(id) => {
                if id == "log-filter" {
                    self.act(Action::Tab(Tab::Log));
                }
                self.bar.is_open |= id == "command-input";
                browser::focus(id.to_owned());
            }
            Action::Menu(at) => {
                if let Some(at) = at {
                    self.select(Some(at.node));
                }
                self.windows.menu = at;
            }
            Action::View(view) => {
                self.show_view(view);
                self.refresh();
                if view == View::Compare && self.beside.seen().other.is_none() {
                    browser::focus("under-other".to_owned());
                }
            }
            Action::Layout(layout) => self.stage.layout = layout,
            Action::Tab(tab) => {
                self.inspector.tab = tab;
                self.inspector.is_open = true;
                if tab == Tab::History {
                    // Another tab may have saved runs since.
                    self.look_up_kept();
                }
                self.refresh_panel();
            }
            Action::Inspector => {
                self.inspector.is_open = !self.inspector.is_open;
                self.refresh_panel();
            }
            Action::Density(density) => {
                self.stage.density = density;
                self.refresh();
            }
            Action::Log(action) => self.act_on_log(action),
            Action::Draft(action) => self.act_on_draft(action),
            Action::Papers(action) => self.act_on_papers(action),
            Action::Contest(action) => self.act_on_contest(action),
            Action::Safety(action) => self.act_on_safety(action),
            Action::Crowd(action) => self.act_on_crowd(action),
            Action::Sweep(action) => self.act_on_sweep(action),
            Action::Dialog(dialog) => {
                self.windows.dialog = dialog;
                self.open_experiments(dialog);
                // A link to this moment must not go stale while the window is open.
                if matches!(dialog, Some(Dialog::Share(_) | Dialog::Code)) {
                    self.windows.plays_on |= self.session.is_moving();
                    self.session.pause();
                    self.windows.shared.copied = None;
                    self.refresh_shared();
                } else if std::mem::take(&mut self.windows.plays_on) {
                    self.play();
                }
            }
            Action::Display(display) => {
                self.look.display = display;
                self.apply_display();
                browser::save_display(&display);
            }
            Action::Lesson(action) => self.act_on_lesson(&action),
            Action::Write(action) => self.act_on_writing(&action),
        }
    }

    fn act_on_bar(&mut self, action: BarAction) {
        match action {
            BarAction::Fill(line) => {
                self.typed(line);
                self.act(Action::Focus("command-input"));
            }
            BarAction::Run(line) => {
                self.bar.is_open = true;
                self.give_all(&line);
            }
            BarAction::Try(line) => {
                self.act(Action::Command(line.to_owned()));
                self.play();
            }
            BarAction::Type(text) => self.typed(text),
            BarAction::Submit => {
                let line = std::mem::take(&mut self.bar.text);
                self.bar.completions.clear();
                if !line.trim().is_empty() {
                    self.give_all(&line);
                }
            }
            BarAction::Paste(text) => self.give_all(&text),
            BarAction::Recall(back) => self.recall(back),
            BarAction::Complete => {
                if let Some(first) = self.bar.completions.first() {
                    let line = first.line.clone();
                    self.typed(line);
                }
            }
            BarAction::OpenOrClose if self.bar.is_open => self.bar.is_open = false,
            BarAction::OpenOrClose => self.act(Action::Focus("command-input")),
        }
    }

    fn act_on_time(&mut self, action: TimeAction) {
        match action {
            TimeAction::Toggle if self.session.is_moving() || self.session.is_seeking() => {
                self.pause();
            }
            TimeAction::Toggle | TimeAction::Play => self.play(),
            TimeAction::Pause => self.pause(),
            TimeAction::StepEvent => self.step_event(),
            TimeAction::StepBack => self.step_back(),
            TimeAction::StepRound => {
                self.voice.words = crate::page::notices::Words::default();
                // If it fails, the command bar says why.
                let _ = self.seek_until(&Until::Rounds(1));
            }
            TimeAction::RoundBack => self.round_back(),
            TimeAction::Seek(instant) => self.seek(instant),
            TimeAction::SeekLive => self.seek_live(),
            TimeAction::Mark(way) => self.go_to_mark(way),
            TimeAction::Undo => self.undo(),
            TimeAction::Redo => self.redo(),
            TimeAction::Bookmark => self.bookmark(),
            TimeAction::Speed(speed) => self.session.playback.speed = speed,
        }
    }

    fn act_on_runs(&mut self, action: RunAction) {
        match action {
            RunAction::Switch(id) => self.switch_run(id),
            RunAction::Rename(name) => {
                self.session.history.rename(&shown(&name));
                self.refresh();
            }
            RunAction::Delete(id) => {
                self.session.pause();
                let name = self.session.history.run(id).map(|run| run.name.clone());
                self.bar.echo = match self.session.history.begin_delete(id) {
                    Ok(()) => {
                        Echo::Done(format!("deleted run {}", name.unwrap_or_default()).into())
                    }
                    Err(why) => Echo::Refused(why.into()),
                };
                self.finish_seek("Going to the previous run", None);
            }
            RunAction::Compare(other) => self.compare_with(other),
            RunAction::Vary(side, line) => self.vary(side, &line),
            RunAction::BringBack(place) => self.open_kept_at(&place),
        }
    }

    fn act_on_log(&mut self, action: LogAction) {
        let log = &mut self.inspector.log;
        match action {
            LogAction::Filter(text) => log.filter.text = text,
            LogAction::OfSelected(only) => log.is_of_selected = only,
            LogAction::Hold(true) => {
                log.filter.before = Some(self.session.run().journal().length());
            }
            LogAction::Hold(false) => (log.filter.before, log.rows) = (None, LOG_ROWS),
            LogAction::More => log.rows = (log.rows + LOG_ROWS).min(LOG_ROWS_MAX),
        }
        self.refresh_panel();
    }

    fn act_on_draft(&mut self, action: DraftAction) {
        match action {
            DraftAction::Write(text) => {
                self.sending.draft.text = text.into();
                self.sending.delivered = None;
                self.refresh_panel();
            }
            DraftAction::About(node) => {
                if let Some(node) = self.snapshot.node(node) {
                    self.sending.draft.text = node.message().over_lines().into();
                    self.sending.delivered = None;
                    self.refresh_panel();
                }
            }
            DraftAction::To(node) => {
                self.select(node);
                self.refresh_panel();
            }
            DraftAction::Deliver => self.deliver(),
        }
    }

    /// Loads a scenario, at its first instant and paused.
    pub(super) fn load(&mut self, scenario: usize, seed: Option<Seed>) {
        match Session::scenario(scenario, seed) {
            Ok(session) => {
                self.begin(session);
                self.say_how_to_get_back();
            }
            Err(why) => self.bar.echo = Echo::Refused(why.into()),
        }
    }

    /// Restarts the scenario with another seed.
    fn reseed(&mut self, seed: Seed) {
        match self.session.scenario {
            Some(scenario) => self.load(scenario, Some(seed)),
            None => {
                let why = "an opened run keeps its own seed; choose a scenario to try another";
                self.bar.echo = Echo::Refused(why.into());
            }
        }
    }

    /// Replaces the session.
    pub(super) fn begin(&mut self, session: Session) {
        let is_another = session.scenario != self.session.scenario || session.scenario.is_none();
        let speed = self.session.playback.speed;
        self.leave_run();
        self.session = session;
        self.session.playback.speed = speed;
        self.windows.menu = None;
        self.voice.is_task_done = false;
        self.voice.stuck = Default::default();
        self.selection.range = None;
        self.charts.forget();
        self.lanes.forget();
        self.lanes.aspect = std::rc::Rc::default();
        self.beside = super::comparing::ComparedRuns::default();
        if is_another && !self.mode.is_embedded {
            self.show_view(match self.session.run().members().len() {
                // On a projector, half the width is too little for a picture of more nodes with their
                // names.
                n if self.mode.is_presenting && (6..=CARDS_WITH_BOOKS_MAX).contains(&n) => {
                    View::Picture
                }
                n if n <= CARDS_WITH_BOOKS_MAX => View::Both,
                n if n <= CARDS_WITH_NAMES_MAX => View::Cards,
                _ => View::Picture,
            });
        }
        let is_there = |id: &NodeId| self.session.run().members().get(*id).is_some();
        self.selection.node = self.selection.node.filter(is_there);
        self.arrive();
    }

    /// Shows a new session at its beginning and announces it.
    pub(super) fn arrive(&mut self) {
        let (title, seed) = (&self.session.title, self.session.seed());
        self.bar.echo = Echo::Done(format!("{title}, with seed {seed}").into());
        let said = format!("{title}, paused at the start.");
        self.jumped();
        self.say(said);
    }

    pub(super) fn select(&mut self, node: Option<NodeId>) {
        self.selection.node = node;
        if self.selection.cell.is_some_and(|(of, _)| Some(of) != node) {
            self.selection.cell = None;
            self.refresh_answer();
        }
        if node.is_some() && !matches!(self.inspector.tab, Tab::Send | Tab::Log) {
            self.inspector.tab = Tab::Node;
        }
        if self.stage.view == View::Lanes {
            self.refresh_lanes();
        }
        self.refresh_panel();
    }

    pub(super) fn walk(&mut self, by: i32) {
        let nodes = &self.snapshot.nodes;
        let at = nodes
            .iter()
            .position(|node| Some(node.id) == self.selection.node);
        let to = match at {
            None => Some(0),
            Some(at) => at.checked_add_signed(by as isize),
        };
        let Some(node) = to.and_then(|to| nodes.get(to)) else {
            return;
        };
        let id = node.id;
        self.select(Some(id));
        browser::focus(format!("card-{}", id.0));
    }

    // -- commands --

    /// Gives several commands in order; those after a `run` wait until it is over.
    pub(super) fn give_all(&mut self, text: &str) {
        let pieces = statements(text).map(|piece| piece.text.trim().to_owned());
        let is_said = |text: &String| !text.is_empty() && !text.starts_with('#');
        self.bar.queue = pieces.filter(is_said).collect();
        self.bar.together = None;
        match self.bar.queue.pop_front() {
            Some(first) if self.bar.queue.is_empty() => self.give(&first),
            Some(first) => self.give_one_of_many(&first),
            None => self.give(text),
        }
        self.give_next();
    }

    /// Gives the waiting commands up to one that lets time pass; an error drops the rest.
    pub(super) fn give_next(&mut self) {
        while !self.session.is_seeking()
            && let Some(line) = self.bar.queue.pop_front()
        {
            self.give_one_of_many(&line);
        }
    }

    fn give_one_of_many(&mut self, line: &str) {
        let before = self.session.run().commands().len();
        let already = self.bar.together.filter(|(_, length, _)| *length == before);
        self.give(line);
        let length = self.session.run().commands().len();
        let count = already.map_or(0, |(.., count)| count) + length.saturating_sub(before);
        self.bar.together = Some((self.session.history.current().id, length, count));
        if let Echo::Refused(why) = &self.bar.echo
            && !self.bar.queue.is_empty()
        {
            let count = self.bar.queue.len();
            let left = counted(count as u64, "command");
            let was = if count == 1 { "was" } else { "were" };
            let why = format!("{why}; {left} after it {was} skipped");
            self.bar.queue.clear();
            self.bar.echo = Echo::Refused(why.into());
        }
    }

    /// Gives a line of the command language.
    pub(super) fn give(&mut self, line: &str) {
        self.bar.history.push(line.to_owned());
        if self.bar.history.len() > HISTORY_MAX {
            self.bar.history.remove(0);
        }
        self.bar.at = self.bar.history.len();
        self.offer = None;
        let verb = |line: &str| {
            let line = line.trim_start_matches("watercooler ");
            line.split(' ').next().unwrap_or_default().to_lowercase()
        };
        let is_task = |(_, task)| verb(task) == verb(line);
        self.voice.is_task_done |= self.voice.task.is_some_and(is_task);
        self.bar.echo = match parse(line) {
            Ok(None) => Echo::Idle,
            Err(e) => Echo::Refused(format!("{}: {e}", shown(line)).into()),
            Ok(Some(parsed)) => {
                let canonical = format!("watercooler {}", parsed.line);
                let at = seconds(self.session.run().now());
                let in_run = |meaning: String, forked: Option<String>| match forked {
                    None => meaning,
                    Some(name) => {
                        format!(
                            "{meaning}; this starts run {name} at {at}, and the old run is kept"
                        )
                    }
                };
                let done = match (parsed.line.statement, parsed.line.at) {
                    (Statement::Do(command), Some(moment)) => {
                        let scheduled = self.session.schedule(moment, command.clone());
                        let forked = scheduled.and_then(|forked| {
                            // A command for the present instant is given at once.
                            self.go_on_at_once()?;
                            Ok(forked)
                        });
                        let meaning = if moment.at > self.session.run().now() {
                            planned(moment, &command)
                        } else {
                            command.meaning()
                        };
                        forked.map(|forked| in_run(meaning, forked))
                    }
                    (Statement::Do(command), None) => {
                        let given = self.session.give(&command);
                        let given = given.and_then(|forked| {
                            if self.session.run().is_amid_command() {
                                self.go_on_at_once()?;
                            }
                            Ok(forked)
                        });
                        given.map(|forked| in_run(command.meaning(), forked))
                    }
                    (_, Some(_)) => Err(NOT_PLANNABLE.to_owned()),
                    (Statement::Run(until), None) => self
                        .seek_until(&until)
                        .map(|()| Statement::Run(until).meaning()),
                    (Statement::Sweep(sweep), None) => {
                        let meaning = sweep.meaning();
                        self.sweep(sweep, Until::Converged).map(|()| meaning)
                    }
                    (Statement::Seed(seed), None) => {
                        self.reseed(seed);
                        self.refresh();
                        return self.say_echo();
                    }
                    (Statement::Help(verb), None) => {
                        self.windows.dialog = Some(Dialog::Help(verb));
                        Ok("explained the commands".to_owned())
                    }
                };
                let mut notes = parsed.notes;
                match done {
                    Ok(meaning) => {
                        notes.insert(0, meaning);
                        Echo::Done(format!("{canonical}: {}", notes.join("; ")).into())
                    }
                    Err(why) => Echo::Refused(format!("{canonical}: {why}").into()),
                }
            }
        };
        self.refresh();
        self.say_echo();
    }

    pub(super) fn typed(&mut self, text: String) {
        self.bar.completions = complete(&text, &self.snapshot.vocabulary());
        self.bar.echo = self.rehearse_line(&text);
        self.bar.text = text;
        self.bar.at = self.bar.history.len();
    }

    /// Describes the effect of a line without running it.
    pub(super) fn rehearse_line(&self, text: &str) -> Echo {
        let said = |piece: &Piece<'_>| !piece.text.trim().is_empty();
        let count = statements(text).filter(said).count();
        if count > 1 {
            return Echo::Unfinished(
                format!("these are {count} commands, one after the other").into(),
            );
        }
        match parse(text) {
            Ok(None) => Echo::Idle,
            Err(e) if e.is_unfinished => Echo::Unfinished(e.sentence.into()),
            // An unfinished word is no error if it can be completed.
            Err(e)
                if e.end >= text.trim_end().len()
                    && let Some(first) = self.bar.completions.first() =>
            {
                completes(first)
            }
            Err(e) => Echo::Trouble {
                marked: shown(text.get(e.start..e.end).unwrap_or_default())
                    .into_owned()
                    .into(),
                sentence: e.to_string().into(),
            },
            Ok(Some(parsed)) => {
                if let (Statement::Do(command), None) = (&parsed.line.statement, parsed.line.at)
                    && let Some(why) = self.session.run().why_not(command)
                {
                    if let Some(first) = self.bar.completions.first() {
                        return completes(first);
                    }
                    return trouble(why);
                }
                let mut words = parsed.notes;
                let now = self.session.run().now();
                let meaning = match (&parsed.line.statement, parsed.line.at) {
                    (Statement::Do(_), Some(moment)) if moment.at < now => {
                        return trouble(format!("{moment} has passed: the run has reached {now}"));
                    }
                    (Statement::Do(command), Some(moment)) => planned(moment, command),
                    (_, Some(_)) => return trouble(NOT_PLANNABLE.to_owned()),
                    (statement, None) => format!("this {}", statement.meaning()),
                };
                words.insert(0, meaning);
                Echo::Meaning(words.join("; ").into())
            }
        }
    }

    pub(super) fn recall(&mut self, back: bool) {
        let bar = &mut self.bar;
        let length = bar.history.len();
        let at = match back {
            true => bar.at.saturating_sub(1),
            false => (bar.at + 1).min(length),
        };
        if bar.at == length {
            bar.unfinished.clone_from(&bar.text);
        }
        let text = bar.history.get(at).unwrap_or(&bar.unfinished).clone();
        self.typed(text);
        self.bar.at = at;
    }

    pub(super) fn send_command(&self) -> Result<(NodeId, Command), String> {
        let selected = self.selection.node;
        let id = selected.ok_or("choose a node to deliver it to")?;
        let message = WireMessage::read(&self.sending.draft.text)?.message;
        let port = id.port().ok_or("choose a node of the room")?;
        let target = Target::Node(NodeRef::Port(port));
        Ok((id, Command::Send { target, message }))
    }

    pub(super) fn deliver(&mut self) {
        let Ok((id, command)) = self.send_command() else {
            return;
        };
        let before = self.session.run().clone();
        self.give(&format!("watercooler {command}"));
        let run = self.session.run();
        if run.commands().len() > before.commands().len() {
            let of = self.session.history.current().id;
            self.sending.delivered = snapshot::happened(&before, run, id)
                .ok()
                .map(|happened| (of, run.now(), Rc::new(happened)));
        }
        self.refresh_panel();
    }
}

/// Returns an error that concerns the whole line.
fn trouble(sentence: String) -> Echo {
    let (marked, sentence) = (AttrValue::default(), sentence.into());
    Echo::Trouble { marked, sentence }
}

/// Returns the hint that Tab completes the last word.
fn completes(first: &Completion) -> Echo {
    Echo::Unfinished(format!("Tab completes it: {}", first.label).into())
}

/// The error for a planned line that does not change the room.
const NOT_PLANNABLE: &str =
    "only commands that change the room can be planned, like at 5s kill ada; remove the at";

/// Describes the effect of a planned command.
fn planned(moment: Moment, command: &Command) -> String {
    format!("at {moment} this will {}", command.promise())
}
