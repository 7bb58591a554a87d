//! The tab *Send*: a handwritten message, what it would do, and what it has done.

use std::rc::Rc;

use crate::analysis::snapshot;
use crate::analysis::snapshot::Preview;
use crate::base::time::SimTime;
use crate::command::{Command, NodeRef, Target};
use crate::message::{HOME, NodeId, WireMessage};
use crate::page::action::{Action, SelectAction};
use crate::page::feature::{Cx, Request};
use crate::page::inspector::action::{DraftAction, InspectorAction};
use crate::runs::history::RunId;
use crate::simulation::Simulation;

/// The initial message of the send panel, from the exercise.
const EXAMPLE_MESSAGE: &str = r#"{
  "uuid": "asdijfaojf3232",
  "address": "196.18.1.0",
  "port": "80",
  "version": 3,
  "ttl": 4,
  "payload": "bookname"
}"#;

/// A handwritten message in the Send tab, and what it would do.
#[derive(Clone, PartialEq)]
pub(crate) struct HandwrittenMessage {
    pub text: Rc<str>,
    /// The node in the room that is its origin.
    pub about: Option<NodeId>,
    /// Notes about parts that were missing or filled in.
    pub notes: Rc<Vec<String>>,
    /// The outcome if it were delivered, or the reason why it cannot be.
    pub outcome: Option<Result<Rc<Preview>, Rc<str>>>,
    /// The time of delivery and its outcome; `None` if it was not delivered, or to another node.
    pub delivered: Option<(SimTime, Rc<Preview>)>,
}

impl Default for HandwrittenMessage {
    fn default() -> Self {
        Self {
            text: EXAMPLE_MESSAGE.into(),
            about: None,
            notes: Rc::default(),
            outcome: None,
            delivered: None,
        }
    }
}

#[derive(Default)]
pub(super) struct Sender {
    /// The receiver and the run, while the message is being delivered.
    before: Option<(NodeId, Box<Simulation>)>,
    /// The last delivery of the draft: its run, time and effect.
    delivered: Option<(RunId, SimTime, Rc<Preview>)>,
}

impl Sender {
    pub(super) fn update(
        &mut self,
        action: DraftAction,
        draft: &mut HandwrittenMessage,
        cx: &mut Cx<'_>,
    ) {
        let run = cx.session.run();
        match action {
            DraftAction::Write(text) => self.write(text, draft),
            DraftAction::About(node) => {
                if let Some(node) = cx.snapshot.node(node) {
                    self.write(node.message().over_lines(), draft);
                }
            }
            DraftAction::To(node) => cx.act(Action::Select(SelectAction::Node(node))),
            DraftAction::Deliver => {
                if let Ok((receiver, command)) = send_command(draft, cx) {
                    self.before = Some((receiver, Box::new(run.clone())));
                    cx.ask(Request::Give(command));
                    cx.act(Action::Inspector(InspectorAction::Draft(
                        DraftAction::Delivered,
                    )));
                }
            }
            DraftAction::Delivered => {
                if let Some((receiver, before)) = self.before.take()
                    && run.commands().len() > before.commands().len()
                {
                    let happened = snapshot::happened(&before, run, receiver).ok();
                    self.delivered = happened.map(|happened| {
                        (
                            cx.session.history.current().id,
                            run.now(),
                            Rc::new(happened),
                        )
                    });
                }
            }
        }
    }

    /// Replaces the text, and forgets the delivery of the old one.
    fn write(&mut self, text: String, draft: &mut HandwrittenMessage) {
        draft.text = text.into();
        self.delivered = None;
    }

    /// Updates what the handwritten message would do, and what it has done.
    pub(super) fn preview(&self, draft: &mut HandwrittenMessage, cx: &Cx<'_>) {
        let command = send_command(draft, cx);
        let delivered = self.delivery_in_sight(cx);
        let parsed = WireMessage::read(&draft.text).ok();
        let about = parsed
            .as_ref()
            .and_then(|parsed| origin_in_room(&parsed.message, cx));

        let run = cx.session.run();

        draft.delivered = delivered;
        draft.about = about;
        let outcome = match command {
            Ok((receiver, command)) => {
                draft.notes = Rc::new(parsed.map(|parsed| parsed.notes).unwrap_or_default());
                snapshot::Preview::of(run, receiver, &command, draft.delivered.is_some())
            }
            Err(why) => Err(why),
        };
        draft.outcome = Some(outcome.map(Rc::new).map_err(Rc::from));
    }

    /// Returns the time and the effect of the handwritten message's last delivery, if that was to the selected node. It stays visible
    /// until the user goes back before it or to another run.
    fn delivery_in_sight(&self, cx: &Cx<'_>) -> Option<(SimTime, Rc<snapshot::Preview>)> {
        let (run_id, delivered_at, happened) = self.delivered.as_ref()?;
        let is_in_sight = *run_id == cx.session.history.current().id
            && Some(happened.node) == cx.selection.node
            && *delivered_at <= cx.session.run().now();
        is_in_sight.then(|| (*delivered_at, Rc::clone(happened)))
    }
}

/// Returns the selected node and the command that delivers the handwritten message to it, or the reason why there is none.
fn send_command(draft: &HandwrittenMessage, cx: &Cx<'_>) -> Result<(NodeId, Command), String> {
    let selected = cx.selection.node;
    let id = selected.ok_or("choose a node to deliver it to")?;
    let message = WireMessage::read(&draft.text)?.message;
    let port = id.port().ok_or("choose a node of the room")?;
    let target = Target::Node(NodeRef::Port(port));
    Ok((id, Command::Send { target, message }))
}

/// Returns the node of the room whose address and port a handwritten message has.
fn origin_in_room(wire: &WireMessage, cx: &Cx<'_>) -> Option<NodeId> {
    if wire.address != HOME {
        return None;
    }
    let origin = cx
        .snapshot
        .nodes
        .iter()
        .find(|node| node.port == wire.port)?;
    Some(origin.id)
}
