//! The form for a new node: its draft, and adding the node.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use crate::page::action::FormAction;
use crate::page::env::Effect;
use crate::page::node_form::form::{NodeDraft, NodeFormView};

impl Model {
    pub(super) fn act_on_form(&mut self, action: FormAction) {
        let draft = &mut self.stage.form.draft;
        match action {
            FormAction::Name(name) => draft.name = name,
            FormAction::Port(port) => draft.port = port,
            FormAction::Book(book) => draft.book = book,
            FormAction::Introducer(name) => draft.introducer = Some(name),
            FormAction::Submit => self.add_drafted_node(),
        }
        self.changed(Change::Form);
    }

    fn add_drafted_node(&mut self) {
        let Some(Ok(command)) = self
            .stage
            .form
            .view
            .as_ref()
            .map(|view| view.command.clone())
        else {
            return;
        };
        self.press(vec![command]);
        if self.bar.echo.refused().is_some() {
            return;
        }

        self.stage.form.draft = NodeDraft::default();
        if let Some(newcomer) = self.snapshot.nodes.last().map(|node| node.id) {
            self.selection.node = Some(newcomer);
            self.changed(Change::Panel);
            self.effects
                .push(Effect::Focus(format!("card-{}", newcomer.0)));
        }
    }

    pub(super) fn refresh_form(&mut self) {
        let form = &mut self.stage.form;
        let view = NodeFormView::of(&form.draft, self.session.run(), &self.snapshot);
        if form.view.as_deref() != Some(&view) {
            form.view = Some(Rc::new(view));
        }
    }
}
