//! Carries out user actions.

use super::Model;
use super::changes::Change;
use super::state::{Author, LOG_ROWS, LOG_ROWS_MAX};
use crate::analysis::highlight::Pointed;
use crate::analysis::lanes::SPANS;
use crate::base::rng::Seed;
use crate::base::text::printable;
use crate::command::Until;
use crate::draw::geometry::Density;
use crate::message::NodeId;
use crate::page::action::{
    Action, BarAction, Dialog, DraftAction, FaultAction, InspectorAction, KnowledgeAction,
    LessonAction, LogAction, MenuAt, RulesAction, RunAction, SelectAction, ShareAction,
    SpreadAction, StageAction, Tab, TimeAction, Travel, View,
};
use crate::page::env::Effect;
use crate::page::feature::Request;
use crate::page::feedback::echo::Echo;
use crate::page::knowledge::matrix::{RowOrder, Topic};
use crate::page::room::sides::halves;
use crate::runs::history::RunId;

impl Model {
    /// Carries out an action of the visitor. Returns whether that may have changed anything.
    pub(super) fn take_action(&mut self, action: Action) -> bool {
        let is_in_puzzle = self.screens.lesson.puzzle.is_some();
        match action {
            // In a puzzle only its moves change the room.
            Action::Select(SelectAction::Menu(Some(_))) if is_in_puzzle => return false,
            Action::Time(TimeAction::Undo) if is_in_puzzle => {
                self.act_on_lesson(&LessonAction::Back);
            }
            Action::Time(TimeAction::Undo) => {
                // The commands that still wait for a `run` belong to the action that is taken back.
                self.instead_of_waiting(|model| model.act_on_time(TimeAction::Undo));
            }
            // The pointer often moves without leaving the thing that it points at.
            Action::Select(SelectAction::Point(pointed)) if pointed == self.selection.pointed => {
                return false;
            }
            action => self.act(action),
        }
        true
    }

    /// Passes an action to the feature that carries it out.
    pub(super) fn act(&mut self, action: Action) {
        match action {
            Action::Commands(commands) => self.press(commands),
            Action::Go(place) => self.grant(Request::Go(place.into())),
            Action::Experiment(experiment) => self.grant(Request::Go(experiment.into())),
            Action::Dialog(dialog) => self.set_dialog(dialog),
            Action::Bar(action) => self.act_on_bar(action),
            Action::Time(action) => self.act_on_time(action),
            Action::Runs(action) => self.act_on_runs(action),
            Action::Room(action) => self.act_on_room(action),
            Action::Lanes(action) => self.act_on_lanes(action),
            Action::Select(action) => self.act_on_selection(action),
            Action::Stage(action) => self.act_on_stage(action),
            Action::Inspector(action) => self.act_on_inspector(action),
            Action::Knowledge(action) => self.act_on_knowledge(action),
            Action::Spread(SpreadAction::OtherSeeds(is_on)) => self.seeds(is_on),
            Action::Share(ShareAction::Copy(text)) => self.effects.push(Effect::Copy(text)),
            Action::Share(ShareAction::Download(kind)) => self.download(kind),
            Action::Faults(FaultAction::Split) => self.split_room(),
            Action::Faults(FaultAction::RepairEverything) => self.repair_everything(),
            Action::Rules(RulesAction::Fit(entry, config)) => self.fit_room(entry, *config),
            Action::Rules(RulesAction::ShowMe(entry)) => self.show_protocol(entry),
            Action::Rules(RulesAction::StageCase) => self.stage_case(),
            Action::WhatIf(action) => self.act_on_what_if(action),
            Action::Lesson(action) => self.act_on_lesson(&action),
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
            Action::Homework(action) => {
                self.with_screens(|screens, cx| screens.homework.update(action, cx));
            }
            Action::Write(action) => {
                self.with_screens(|screens, cx| screens.write.update(&action, cx));
            }
        }
    }

    fn act_on_selection(&mut self, action: SelectAction) {
        match action {
            SelectAction::Node(node) => self.select(node),
            SelectAction::Point(pointed) => self.point_at(pointed),
            SelectAction::Walk(by) => self.walk(by),
            SelectAction::GoTo(node) => self.select_in_picture(node),
            SelectAction::Menu(at) => self.set_node_menu(at),
            SelectAction::Range(range) => self.select_range(range),
            SelectAction::Focus(id) => self.focus_element(id),
        }
    }

    fn act_on_stage(&mut self, action: StageAction) {
        match action {
            StageAction::View(view) => self.choose_view(view),
            StageAction::Layout(layout) => self.stage.layout = layout,
            StageAction::Density(density) => self.set_density(density),
            StageAction::Present => self.toggle_presenting(),
            StageAction::Display(display) => self.set_display(display),
        }
    }

    fn act_on_inspector(&mut self, action: InspectorAction) {
        match action {
            InspectorAction::Tab(tab) => self.open_inspector_tab(tab),
            InspectorAction::Toggle => self.toggle_inspector(),
            InspectorAction::Log(action) => self.act_on_log(action),
            InspectorAction::Draft(action) => self.act_on_draft(action),
        }
    }

    fn act_on_knowledge(&mut self, action: KnowledgeAction) {
        match action {
            KnowledgeAction::Ask(node, origin) => self.ask_about_cell(node, origin),
            KnowledgeAction::Unask => self.close_cell_answer(),
            KnowledgeAction::Order(order) => self.set_matrix_order(order),
            KnowledgeAction::Topic(topic) => self.set_matrix_topic(topic),
        }
    }

    /// Gives the command that splits the room into two halves.
    fn split_room(&mut self) {
        let ports: Vec<u16> = self.snapshot.nodes.iter().map(|node| node.port).collect();
        match halves(&ports) {
            Ok(split) => self.apply(split),
            Err(why) => self.refuse(why),
        }
    }

    /// Enters or leaves *Present*.
    fn toggle_presenting(&mut self) {
        // *Present* hides the first minute's path, whose caption has chosen the book so far. The picture keeps that book.
        if self.path_in_sight().is_some() {
            self.story.subject.keep_pictured();
        }

        self.mode.is_presenting = !self.mode.is_presenting;
        if self.mode.is_presenting {
            self.inspector.is_open = false;
            self.bar.is_open = false;
            // With the focus on the stage, Space pauses. With the focus on a button, Space would press that button.
            self.effects.push(Effect::Focus("stage".to_owned()));
        }

        self.stage.shows_more = false;
        self.story.pacer.interrupt();
        self.apply_display();
        self.changed(Change::Run);
    }

    /// Starts the scenario again with a seed that the user has typed.
    fn use_typed_seed(&mut self, text: &str) {
        match text.trim().parse() {
            Ok(seed) => self.reseed(Seed(seed)),
            Err(_) => {
                let why = format!("{text} is not a seed; a seed is a whole number");
                self.bar.echo = Echo::Refused(why.into());
            }
        }
    }

    /// Starts the scenario again with a random seed from the browser.
    fn use_fresh_seed(&mut self) {
        match self.env.fresh_seed() {
            Some(seed) => self.reseed(seed),
            None => {
                let why = "this browser provides no random numbers; type a seed";
                self.bar.echo = Echo::Refused(why.into());
            }
        }
    }

    /// Selects `node`, and explains why it knows, or does not know, the favourite of `origin`.
    fn ask_about_cell(&mut self, node: NodeId, origin: NodeId) {
        self.selection.cell = Some((node, origin));
        self.selection.node = Some(node);
        // The thing under the pointer would be highlighted instead of the answer.
        self.selection.pointed = None;
        self.open_inspector_tab(Tab::Node);
        self.changed(Change::Cell);

        let answer = self.inspector.panel.answer.as_ref();
        let sentence = answer.map(|answer| answer.sentence.clone());
        self.say(sentence.unwrap_or_default());
        // If the editor is open, it marks the lines that ran for this cell.
        self.trace(Some(Pointed::Cell(node, origin)));
    }

    /// Closes the answer to the question about a cell.
    fn close_cell_answer(&mut self) {
        self.selection.cell = None;
        self.changed(Change::Cell);
    }

    /// Highlights the thing under the pointer, or nothing.
    fn point_at(&mut self, pointed: Option<Pointed>) {
        self.selection.pointed = pointed;
        self.changed(Change::Pointer);
    }

    /// Sets how much time the space-time diagram shows, by an index of [`SPANS`].
    pub(super) fn set_lane_span(&mut self, span: usize) {
        // The index after the last of `SPANS` stands for the selected part of the run, which is set already.
        if span < SPANS.len() {
            self.lanes.span = span;
            self.lanes.is_span_chosen = true;
            self.select_range(None);
        }
    }

    fn set_matrix_order(&mut self, order: RowOrder) {
        self.knowledge.order = order;
        self.changed(Change::Run);
    }

    fn set_matrix_topic(&mut self, topic: Topic) {
        self.knowledge.topic = topic;
        self.changed(Change::Run);
    }

    /// Selects a node, and moves the focus to it in the picture.
    fn select_in_picture(&mut self, node: NodeId) {
        self.select(Some(node));
        self.effects.push(Effect::Focus(format!("disc-{}", node.0)));
    }

    /// Moves the focus to the element with this id. The log or the command bar is opened first, if the element is its field.
    fn focus_element(&mut self, id: &str) {
        if id == "log-filter" {
            self.open_inspector_tab(Tab::Log);
        }
        if id == "command-input" {
            self.bar.is_open = true;
        }
        self.effects.push(Effect::Focus(id.to_owned()));
    }

    /// Selects a node and opens its context menu, or closes the menu.
    fn set_node_menu(&mut self, menu: Option<MenuAt>) {
        if let Some(menu) = menu {
            self.select(Some(menu.node));
        }
        self.overlays.menu = menu;
    }

    /// Shows the room in a view.
    fn choose_view(&mut self, view: View) {
        self.show_room();
        self.show_view(view);
        self.changed(Change::Run);
    }

    /// Opens the inspector at a tab. [`Tab::Node`] stands for the log, limited to the selected node.
    pub(super) fn open_inspector_tab(&mut self, tab: Tab) {
        if tab == Tab::Node {
            self.inspector.log.is_of_selected = true;
            self.inspector.tab = Tab::Log;
        } else {
            self.inspector.tab = tab;
        }
        self.inspector.is_open = true;
        self.changed(Change::Panel);
    }

    fn toggle_inspector(&mut self) {
        self.inspector.is_open = !self.inspector.is_open;
        self.changed(Change::Panel);
    }

    fn set_density(&mut self, density: Option<Density>) {
        self.stage.density = density;
        self.changed(Change::Run);
    }

    /// Opens a dialog, or closes the open one.
    fn set_dialog(&mut self, dialog: Option<Dialog>) {
        // That dialog shows refusals, and an earlier one is not about its forms.
        if dialog == Some(Dialog::Faults) {
            self.bar.echo = Echo::Idle;
        }
        // A dialog may ask to pause or resume playback.
        if let Some(request) = self.overlays.update(dialog, self.session.is_moving()) {
            self.grant(request);
        }
        self.changed(Change::Dialog);
    }

    /// Carries out an action on the command bar.
    fn act_on_bar(&mut self, action: BarAction) {
        match action {
            BarAction::Fill(line) => {
                self.close_message();
                self.typed(line);
                self.focus_element("command-input");
            }
            BarAction::Type(text) => self.typed(text),
            BarAction::Refuse(why) => self.refuse(why),
            BarAction::FromFrame(text) => self.enter(&text, Author::Program),
            BarAction::Submit => self.submit(),
            BarAction::Enter(text) => self.apply_all(&text),
            BarAction::Recall(is_backwards) => self.recall(is_backwards),
            BarAction::Complete => {
                if let Some(first) = self.bar.completions.first() {
                    let line = first.line.clone();
                    self.typed(line);
                }
            }
            BarAction::OpenOrClose if self.bar.is_open => self.bar.is_open = false,
            // Focusing the field opens the bar.
            BarAction::OpenOrClose => self.focus_element("command-input"),
        }
    }

    /// Carries out an action on the run's time. Each first removes the notes below the caption, and closes the open message.
    fn act_on_time(&mut self, action: TimeAction) {
        self.texts.notes.clear();
        self.close_message();
        match action {
            TimeAction::Toggle if self.session.is_moving() || self.session.is_seeking() => {
                self.pause();
            }
            TimeAction::Toggle | TimeAction::Play => self.play(),
            TimeAction::Pause => self.pause(),
            // While an exchange is followed, a step goes to its next or previous step. If it has none, the step is an ordinary one.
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
                self.changed(Change::Panel);
            }
        }
    }

    /// Carries out an action on the list of runs.
    fn act_on_runs(&mut self, action: RunAction) {
        match action {
            RunAction::Switch(id) => self.switch_run(id),
            RunAction::Rename(name) => {
                self.session.history.rename(&printable(&name));
                self.changed(Change::Run);
            }
            RunAction::OpenKept => self.open_last_run(),
            RunAction::GoOn => self.continue_without_limit(),
            RunAction::StopOpening => self.stop_opening(),
            RunAction::AskForFile => self.effects.push(Effect::AskForFile),
            RunAction::Scenario(scenario) => self.choose_scenario(scenario),
            RunAction::Seed(text) => self.use_typed_seed(&text),
            RunAction::FreshSeed => self.use_fresh_seed(),
            RunAction::StartAfresh => self.start_afresh(),
            RunAction::Delete(id) => self.delete_run(id),
            RunAction::Compare(other) => self.compare_with(other),
            RunAction::BringBack(key) => self.open_stored_run(&key),
        }
    }

    /// Deletes a run from the history, or says in the command bar why not.
    fn delete_run(&mut self, id: RunId) {
        self.session.pause();
        let name = self.session.history.run(id).map(|run| run.name.clone());
        self.bar.echo = match self.session.history.begin_delete(id) {
            Ok(()) => Echo::Done(format!("deleted run {}", name.unwrap_or_default()).into()),
            Err(why) => Echo::Refused(why.into()),
        };
        self.finish_seek("Going to the previous run", None);
    }

    /// Carries out an action on the inspector's log.
    fn act_on_log(&mut self, action: LogAction) {
        let log = &mut self.inspector.log;
        match action {
            LogAction::Filter(text) => log.filter.text = text,
            LogAction::OfSelected(is_of_selected) => log.is_of_selected = is_of_selected,
            // A held log shows only the entries so far, so that it stands still while the run goes on.
            LogAction::Hold(true) => {
                log.filter.before = Some(self.session.run().journal().length());
            }
            LogAction::Hold(false) => {
                log.filter.before = None;
                log.rows = LOG_ROWS;
            }
            LogAction::More => log.rows = (log.rows + LOG_ROWS).min(LOG_ROWS_MAX),
        }
        self.changed(Change::Panel);
    }

    /// Carries out an action on the handwritten message.
    fn act_on_draft(&mut self, action: DraftAction) {
        match action {
            DraftAction::Write(text) => self.replace_draft_text(text),
            DraftAction::About(node) => {
                if let Some(node) = self.snapshot.node(node) {
                    let text = node.message().over_lines();
                    self.replace_draft_text(text);
                }
            }
            DraftAction::To(node) => {
                self.select(node);
                self.changed(Change::Panel);
            }
            DraftAction::Deliver => self.deliver(),
        }
    }

    /// Replaces the text of the handwritten message, and forgets the delivery of the old one.
    fn replace_draft_text(&mut self, text: String) {
        self.send_panel.draft.text = text.into();
        self.send_panel.delivered = None;
        self.changed(Change::Panel);
    }

    /// Selects a node, or none. A question about a cell of another node is closed.
    pub(super) fn select(&mut self, node: Option<NodeId>) {
        self.selection.node = node;
        self.story.room.named_card = None;
        if self
            .selection
            .cell
            .is_some_and(|(holder, _)| Some(holder) != node)
        {
            self.selection.cell = None;
            self.changed(Change::Cell);
        }
        self.changed(Change::Selection);
    }

    /// Moves the selection and the focus `by` that many cards, unless that leads past an end. Without a selection, it takes the first.
    pub(super) fn walk(&mut self, by: i32) {
        let nodes = &self.snapshot.nodes;
        let selected_index = nodes
            .iter()
            .position(|node| Some(node.id) == self.selection.node);
        let next_index = match selected_index {
            None => Some(0),
            Some(index) => index.checked_add_signed(by as isize),
        };
        let Some(node) = next_index.and_then(|index| nodes.get(index)) else {
            return;
        };
        let id = node.id;
        self.select(Some(id));
        self.effects.push(Effect::Focus(format!("card-{}", id.0)));
    }
}
