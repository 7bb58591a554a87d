//! Passes each action to the feature that carries it out, and carries out those on the selection and the stage.

use super::Model;
use crate::analysis::highlight::Pointed;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction, StageAction, View};
use crate::page::env::Effect;
use crate::page::faults::FaultsMenu;
use crate::page::feature::{Changed, Request};
use crate::page::inspector::action::{InspectorAction, Tab};
use crate::page::lesson::action::LessonAction;
use crate::page::rules::action::RulesAction;
use crate::page::share::action::ShareAction;
use crate::page::time::action::TimeAction;
use crate::page::write::step::WriteStep;
use crate::page::{room, rules};

impl Model {
    /// Carries out an action of the visitor. Returns whether that may have changed anything.
    pub(super) fn take_action(&mut self, action: Action) -> bool {
        let is_in_puzzle = self.features.lesson.puzzle().is_some();
        match action {
            // In a puzzle only its moves change the room.
            Action::Select(SelectAction::Menu(Some(_))) if is_in_puzzle => return false,
            Action::Time(TimeAction::Undo) if is_in_puzzle => {
                self.act(Action::Lesson(LessonAction::Back));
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
            Action::Go(place) => self.grant(Request::Go(place.into())),
            Action::Experiment(experiment) => self.grant(Request::Go(experiment.into())),
            Action::Dialog(dialog) => {
                for request in self.overlays.update(dialog, self.session.is_moving()) {
                    self.grant(request);
                }
            }
            Action::Select(action) => self.act_on_selection(action),
            Action::Stage(action) => self.act_on_stage(action),
            Action::Time(action) => self.act_on_time(action),
            Action::Runs(action) => self.act_on_runs(action),
            Action::Follow(action) => self.act_on_subject(action),
            Action::Share(ShareAction::Copy(text)) => self.effects.push(Effect::Copy(text)),

            Action::Rules(RulesAction::StageCase) => self.stage_case(),
            Action::Lesson(action) if self.act_on_plan(&action) => {}

            Action::Commands(commands) => self.lend(|_, cx| room::press(commands, cx)),
            Action::Room(action) => self.lend(|_, cx| room::update(action, cx)),
            Action::Share(ShareAction::Download(kind)) => {
                self.lend(|features, cx| features.download(kind, cx));
            }
            Action::Rules(RulesAction::Fit(entry, config)) => {
                self.lend(|features, cx| features.rules.fit_room(entry, *config, cx));
            }
            Action::Rules(RulesAction::ShowMe(entry)) => {
                self.lend(|_, cx| rules::show_protocol(entry, cx));
            }
            Action::Picture(action) => self.features.picture.update(&action),
            Action::Faults(action) => self.lend(|_, cx| FaultsMenu::update(&action, cx)),
            Action::Rules(RulesAction::Show(is_wanted)) => {
                self.lend(|features, cx| features.rules.show(is_wanted, cx));
            }
            Action::FollowWave(rumor) => {
                self.lend(|features, cx| features.side_views.follow_wave(rumor, cx));
            }
            Action::Bar(action) => {
                self.lend(|features, cx| features.command_bar.update(action, cx));
            }
            Action::Cards(action) => self.lend(|features, cx| features.cards.update(action, cx)),
            Action::Form(action) => self.lend(|features, cx| features.node_form.update(action, cx)),
            Action::Message(action) => {
                self.lend(|features, cx| features.message_panel.update(action, cx));
            }
            Action::Path(action) => {
                self.lend(|features, cx| features.first_minute.update(action, cx));
            }
            Action::Inspector(action) => {
                self.lend(|features, cx| features.inspector.update(action, cx));
            }
            Action::Knowledge(action) => {
                self.lend(|features, cx| features.knowledge.update(&action, cx));
            }
            Action::Messages(action) => {
                self.lend(|features, cx| features.side_views.update_messages(action, cx));
            }
            Action::Spread(action) => {
                self.lend(|features, cx| features.side_views.update_spread(&action, cx));
            }
            Action::WhatIf(action) => self.lend(|features, cx| features.what_if.update(action, cx)),
            Action::Lesson(action) => self.lend(|features, cx| features.lesson.update(&action, cx)),
            Action::Homework(action) => {
                self.lend(|features, cx| features.homework.update(action, cx));
            }
            Action::Write(action) => self.lend(|features, cx| features.write.update(&action, cx)),
            Action::Safety(action) => self.lend(|features, cx| features.check.update(action, cx)),
            Action::Papers(action) => {
                self.lend(|features, cx| features.experiments.update_papers(action, cx));
            }
            Action::Contest(action) => {
                self.lend(|features, cx| features.experiments.update_contest(action, cx));
            }
            Action::Crowd(action) => {
                self.lend(|features, cx| features.experiments.update_crowd(action, cx));
            }
            Action::Sweep(action) => {
                self.lend(|features, cx| features.experiments.update_sweep(action, cx));
            }
        }
    }

    fn act_on_selection(&mut self, action: SelectAction) {
        match action {
            SelectAction::Node(node) => self.select(node),
            SelectAction::Point(pointed) => {
                self.selection.pointed = pointed;
                self.changed(Changed::Pointer);
            }
            SelectAction::Walk(by) => {
                if let Some(node) = self.selection.neighbour(&self.snapshot, by) {
                    self.select(Some(node));
                    self.effects.push(Effect::Focus(format!("card-{}", node.0)));
                }
            }
            SelectAction::GoTo(node) => {
                self.select(Some(node));
                self.effects.push(Effect::Focus(format!("disc-{}", node.0)));
            }
            SelectAction::Menu(menu) => {
                if let Some(menu) = menu {
                    self.select(Some(menu.node));
                }
                self.overlays.menu = menu;
            }
            SelectAction::Range(range) => {
                let said = self.selection.set_range(range);
                self.features.inspector.shorten_log();
                self.changed(Changed::Run);
                self.say(said);
            }
            SelectAction::Focus(id) => {
                // A field cannot take the focus while it is folded away.
                match id {
                    "log-filter" => self.act(Action::Inspector(InspectorAction::Tab(Tab::Log))),
                    "command-input" => self.features.command_bar.set_open(true),
                    _ => {}
                }
                self.effects.push(Effect::Focus(id.to_owned()));
            }
            SelectAction::Ask(node, origin) => self.ask_about_cell(node, origin),
            SelectAction::Unask => {
                self.selection.cell = None;
                self.changed(Changed::Cell);
            }
        }
    }

    /// Selects a node, or none. A question about a cell of another node is closed.
    pub(super) fn select(&mut self, node: Option<NodeId>) {
        self.selection.node = node;
        self.features.cards.forget_named_card();
        if self
            .selection
            .cell
            .is_some_and(|(holder, _)| Some(holder) != node)
        {
            self.selection.cell = None;
            self.changed(Changed::Cell);
        }
        self.changed(Changed::Selection);
    }

    /// Selects `node`, and explains why it knows, or does not know, the favourite of `origin`.
    fn ask_about_cell(&mut self, node: NodeId, origin: NodeId) {
        self.selection.cell = Some((node, origin));
        self.selection.node = Some(node);
        // The thing under the pointer would be highlighted instead of the answer.
        self.selection.pointed = None;
        self.act(Action::Inspector(InspectorAction::Tab(Tab::Node)));
        self.changed(Changed::Cell);

        let answer = self.selection.answer.as_ref();
        let sentence = answer.map(|answer| answer.sentence.clone());
        self.say(sentence.unwrap_or_default());
        // If the editor is open, it marks the lines that ran for this cell.
        self.grant(WriteStep::Trace(Some(Pointed::Cell(node, origin))).into());
    }

    fn act_on_stage(&mut self, action: StageAction) {
        match action {
            StageAction::View(view) => {
                self.show_room();
                self.show_view(view);
                self.changed(Changed::Run);
            }
            StageAction::Present => self.toggle_presenting(),
            StageAction::ShowMore(is_shown) => {
                self.stage.shows_more = is_shown;
                self.features.command_bar.set_open(is_shown);
            }
            StageAction::Display(display) => {
                self.appearance.set_display(display, &*self.env);
                self.apply_display();
            }
        }
    }

    pub(super) fn show_view(&mut self, view: View) {
        self.stage.show(view);
        if view == View::Compare {
            // Another tab may have saved runs since.
            self.features.stored_runs.list();
        }
    }

    pub(super) fn apply_display(&mut self) {
        self.appearance
            .adapt(self.env.device(), self.mode.is_presenting);
        self.effects.push(Effect::Restyle);
    }

    /// Enters or leaves *Present*.
    fn toggle_presenting(&mut self) {
        // *Present* hides the first minute's path, whose caption has chosen the book so far. The picture keeps that book.
        if self
            .features
            .first_minute
            .path_in_sight(&self.route, self.mode)
            .is_some()
        {
            self.story.subject.keep_pictured();
        }

        self.mode.is_presenting = !self.mode.is_presenting;
        if self.mode.is_presenting {
            self.features.inspector.close();
            self.features.command_bar.set_open(false);
            // With the focus on the stage, Space pauses. With the focus on a button, Space would press that button.
            self.effects.push(Effect::Focus("stage".to_owned()));
        }

        self.stage.shows_more = false;
        self.pacer.interrupt();
        self.apply_display();
        self.changed(Changed::Run);
    }
}
