//! The form for a new node: its draft, and adding the node.

use std::rc::Rc;

use crate::page::action::Action;
use crate::page::env::Effect;
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::node_form::action::FormAction;
use crate::page::node_form::form::{NodeDraft, NodeFormView};

pub(crate) mod action;
pub(crate) mod form;

#[derive(Default)]
pub(crate) struct NodeForm {
    draft: NodeDraft,
    view: Option<Rc<NodeFormView>>,
}

impl Feature for NodeForm {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.shows_room()
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Form]
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        let view = NodeFormView::of(&self.draft, cx.session.run(), cx.snapshot);
        if self.view.as_deref() != Some(&view) {
            self.view = Some(Rc::new(view));
        }
    }
}

impl NodeForm {
    pub(crate) fn view(&self) -> Option<Rc<NodeFormView>> {
        self.view.clone()
    }

    pub(crate) fn update(&mut self, action: FormAction, cx: &mut Cx<'_>) {
        if cx.route.has_lesson() {
            return;
        }
        match action {
            FormAction::Name(name) => self.draft.name = name,
            FormAction::Port(port) => self.draft.port = port,
            FormAction::Book(book) => self.draft.book = book,
            FormAction::Introducer(name) => self.draft.introducer = Some(name),
            FormAction::Submit => {
                if let Some(Ok(command)) = self.view.as_ref().map(|view| view.command.clone()) {
                    cx.act(command.into());
                    cx.act(Action::Form(FormAction::Submitted));
                }
            }
            FormAction::Submitted if cx.feedback.is_refusal() => {}
            FormAction::Submitted => {
                self.draft = NodeDraft::default();
                if let Some(newcomer) = cx.snapshot.nodes.last().map(|node| node.id) {
                    cx.ask(Request::Select(Some(newcomer)));
                    cx.changed(Changed::Panel);
                    cx.ask(Effect::Focus(format!("card-{}", newcomer.0)));
                }
            }
        }
        cx.changed(Changed::Form);
    }
}
