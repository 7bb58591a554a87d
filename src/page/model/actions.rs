//! Carries out user actions.

use super::Model;
use super::echo::Echo;
use super::state::{LOG_ROWS, LOG_ROWS_MAX};
use crate::base::rng::Seed;
use crate::base::text::printable;
use crate::command::Until;
use crate::display::highlight::Pointed;
use crate::display::lanes::SPANS;
use crate::message::NodeId;
use crate::page::action::{
    Action, BarAction, DraftAction, LogAction, MessageAction, RunAction, Tab, TimeAction, Travel,
    View,
};
use crate::page::drawing::halves;
use crate::page::env::Effect;

impl Model {
    pub(super) fn act(&mut self, action: Action) {
        match action {
            Action::Command(line) => self.press(&line),
            Action::Split => {
                let ports: Vec<u16> = self.snapshot.nodes.iter().map(|node| node.port).collect();
                match halves(&ports) {
                    Ok(line) => self.apply(&format!("watercooler {line}")),
                    Err(why) => self.refuse(why),
                }
            }
            Action::Room(action) => self.act_on_room(action),
            Action::Bar(action) => self.act_on_bar(action),
            Action::Time(action) => self.act_on_time(action),
            Action::Runs(action) => self.act_on_runs(action),
            Action::OpenKept => self.open_last_run(),
            Action::GoOn => self.continue_without_limit(),
            Action::StopOpening => self.stop_opening(),
            Action::Present => {
                // The stage has no first minute, whose caption has chosen the book so far.
                if self.path_in_sight().is_some() {
                    self.story.teller.keep_pictured();
                }
                self.mode.is_presenting = !self.mode.is_presenting;
                if self.mode.is_presenting {
                    self.inspector.is_open = false;
                    self.bar.is_open = false;
                    // Space pauses there, and would press any button.
                    self.effects.push(Effect::Focus("stage".to_owned()));
                }
                self.stage.shows_more = false;
                self.story.teller.interrupt();
                self.apply_display();
                self.refresh();
            }
            Action::Copy(text) => self.effects.push(Effect::Copy(text)),
            Action::AskForFile => self.effects.push(Effect::AskForFile),
            Action::Download(kind) => self.download(kind),
            Action::Reset => match self.session.scenario {
                Some(_) => self.reseed(self.session.seed()),
                None => self.seek(crate::base::time::SimTime::ZERO),
            },
            Action::Scenario(scenario) => self.choose_scenario(scenario),
            Action::Seed(text) => match text.trim().parse() {
                Ok(seed) => self.reseed(Seed(seed)),
                Err(_) => {
                    let sentence = format!("{text} is not a seed; a seed is a whole number");
                    self.bar.echo = Echo::Refused(sentence.into());
                }
            },
            Action::FreshSeed => match self.env.fresh_seed() {
                Some(seed) => self.reseed(seed),
                None => {
                    let why = "this browser provides no random numbers; type a seed";
                    self.bar.echo = Echo::Refused(why.into());
                }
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
            Action::Catch(Some(number)) => {
                let numbers = vec![number];
                let at = (0, 0);
                self.act_on_message(MessageAction::Open {
                    numbers,
                    at,
                    width: 0,
                });
            }
            Action::Catch(None) => drop(self.close_message()),
            Action::Range(range) => self.select_range(range),
            Action::AllNews(is_all) => self.all_news(is_all),
            Action::Seeds(on) => self.seeds(on),
            Action::Across(across) => self.across(across),
            Action::Follow(rumor) => {
                self.choose_rumor(rumor);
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
                self.effects.push(Effect::Focus(format!("disc-{}", node.0)));
            }
            Action::Focus(id) => {
                if id == "log-filter" {
                    self.act(Action::Tab(Tab::Log));
                }
                self.bar.is_open |= id == "command-input";
                self.effects.push(Effect::Focus(id.to_owned()));
            }
            Action::Menu(at) => {
                if let Some(at) = at {
                    self.select(Some(at.node));
                }
                self.overlays.menu = at;
            }
            Action::View(view) => {
                self.show_room();
                self.show_view(view);
                self.refresh();
                if view == View::Compare && self.comparison.other_room().is_none() {
                    self.effects.push(Effect::Focus("under-other".to_owned()));
                }
            }
            Action::Layout(layout) => self.stage.layout = layout,
            Action::Tab(tab) => {
                self.inspector.log.is_of_selected |= tab == Tab::Node;
                self.inspector.tab = if tab == Tab::Node { Tab::Log } else { tab };
                self.inspector.is_open = true;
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
            Action::Papers(action) => {
                self.with_screens(|screens, cx| screens.experiments.update_papers(action, cx));
            }
            Action::Contest(action) => {
                self.with_screens(|screens, cx| screens.experiments.update_contest(action, cx));
            }
            Action::Safety(action) => {
                self.with_screens(|screens, cx| screens.check.update(action, cx));
            }
            Action::Crowd(action) => {
                self.with_screens(|screens, cx| screens.experiments.update_crowd(action, cx));
            }
            Action::Sweep(action) => {
                self.with_screens(|screens, cx| screens.experiments.update_sweep(action, cx));
            }
            Action::Go(place) => self.go(place),
            Action::Dialog(dialog) => {
                if let Some(request) = self.overlays.update(dialog, self.session.is_moving()) {
                    self.grant(request);
                }
                self.refresh_shared();
            }
            Action::Display(display) => self.set_display(display),
            Action::Lesson(action) => self.act_on_lesson(&action),
            Action::Homework(action) => {
                self.with_screens(|screens, cx| screens.homework.update(action, cx));
            }
            Action::Write(action) => {
                self.with_screens(|screens, cx| screens.write.update(&action, cx));
            }
        }
    }

    fn act_on_bar(&mut self, action: BarAction) {
        match action {
            BarAction::Fill(line) => {
                self.close_message();
                self.typed(line);
                self.act(Action::Focus("command-input"));
            }
            BarAction::Run(line) => {
                self.bar.is_open = true;
                self.apply_all(&line);
            }
            BarAction::Try(line) => self.try_line(line),
            BarAction::Type(text) => self.typed(text),
            BarAction::Submit => self.submit(),
            BarAction::Paste(text) => self.apply_all(&text),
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
        self.texts.notes.clear();
        self.close_message();
        match action {
            TimeAction::Toggle if self.session.is_moving() || self.session.is_seeking() => {
                self.pause();
            }
            TimeAction::Toggle | TimeAction::Play => self.play(),
            TimeAction::Pause => self.pause(),
            TimeAction::StepEvent => {
                if !self.step_in_exchange(Travel::On) {
                    self.step_event();
                }
            }
            TimeAction::StepBack => {
                if !self.step_in_exchange(Travel::Back) {
                    self.step_back();
                }
            }
            TimeAction::StepRound => {
                self.texts.words = crate::page::notices::Words::default();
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
            TimeAction::Speed(speed) => {
                self.session.playback.speed = speed;
                // The rounds may have become too quick to watch, or slow enough.
                self.refresh_panel();
            }
        }
    }

    fn act_on_runs(&mut self, action: RunAction) {
        match action {
            RunAction::Switch(id) => self.switch_run(id),
            RunAction::Rename(name) => {
                self.session.history.rename(&printable(&name));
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
            RunAction::BringBack(key) => self.open_stored_run(&key),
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
                self.send_panel.draft.text = text.into();
                self.send_panel.delivered = None;
                self.refresh_panel();
            }
            DraftAction::About(node) => {
                if let Some(node) = self.snapshot.node(node) {
                    self.send_panel.draft.text = node.message().over_lines().into();
                    self.send_panel.delivered = None;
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

    pub(super) fn select(&mut self, node: Option<NodeId>) {
        self.selection.node = node;
        self.story.room.named_card = None;
        if self.selection.cell.is_some_and(|(of, _)| Some(of) != node) {
            self.selection.cell = None;
            self.refresh_answer();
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
        self.effects.push(Effect::Focus(format!("card-{}", id.0)));
    }
}
