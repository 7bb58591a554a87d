//! The panel of an opened message: opening it, keeping it up to date, and its actions.

use std::rc::Rc;

use crate::draw::geometry::Spot;
use crate::page::action::{Action, Place, View};
use crate::page::env::Effect;
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::inspector::action::{DraftAction, InspectorAction, Tab};
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::message_panel::view::{MessageView, Opening};
use crate::page::revision::Revision;
use crate::page::things::reach::Anchor;

pub(crate) mod action;
pub(crate) mod view;

/// The message whose panel is open.
pub(crate) struct OpenMessage {
    pub opening: Opening,
    pub view: Rc<MessageView>,
    /// The state of the run that the view is of.
    revision: Revision,
}

#[derive(Default)]
pub(crate) struct MessagePanel {
    open: Option<OpenMessage>,
}

impl Feature for MessagePanel {
    fn is_in_sight(&self, _: &Cx<'_>) -> bool {
        self.open.is_some()
    }

    /// Shows what a command has done to the message.
    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        if let Some(open) = self
            .open
            .as_ref()
            .filter(|open| open.revision != Revision::of(cx.session))
        {
            self.open_message(open.opening.clone(), cx);
        }
    }
}

impl MessagePanel {
    pub(crate) fn open(&self) -> Option<&OpenMessage> {
        self.open.as_ref()
    }

    pub(crate) fn update(&mut self, action: MessagePanelAction, cx: &mut Cx<'_>) {
        match action {
            MessagePanelAction::Open {
                numbers,
                at: (x, y),
                width,
            } => {
                let Some(&number) = numbers.first() else {
                    return;
                };
                // In Write the code is at the side, and has to stay in sight.
                let width = if cx.route.place() == Place::Write {
                    0.0
                } else {
                    width.into()
                };
                let anchor = Anchor::of_line(Spot::at(x.into(), y.into()), width);
                self.open_message(
                    Opening {
                        number,
                        copies: numbers,
                        anchor,
                    },
                    cx,
                );
            }
            MessagePanelAction::OpenNumber(number) => self.update(
                MessagePanelAction::Open {
                    numbers: vec![number],
                    at: (0, 0),
                    width: 0,
                },
                cx,
            ),
            MessagePanelAction::Close => drop(self.close_message(cx)),
            MessagePanelAction::Follow if cx.route.has_lesson() => {}
            MessagePanelAction::Follow => {
                let Some(view) = self.close_message(cx) else {
                    return;
                };
                if !cx.stage.has_picture() {
                    cx.show_view(View::Both);
                }
                cx.ask(Request::FollowExchange(view.exchange.clone(), view.news));
            }
            MessagePanelAction::Copy(number) => {
                if let Some(open) = &self.open {
                    self.open_message(
                        Opening {
                            number,
                            ..open.opening.clone()
                        },
                        cx,
                    );
                }
            }
            MessagePanelAction::Edit => {
                let Some(view) = self.close_message(cx) else {
                    return;
                };
                if let Some(wire) = &view.wire {
                    cx.act(Action::Inspector(InspectorAction::Tab(Tab::Send)));
                    cx.act(Action::Inspector(InspectorAction::Draft(
                        DraftAction::Write(wire.over_lines()),
                    )));
                    cx.act(Action::Inspector(InspectorAction::Draft(DraftAction::To(
                        Some(view.receiver),
                    ))));
                    cx.ask(Effect::Focus("send-text".to_owned()));
                }
            }
        }
    }

    /// Opens a message. Time waits until it is closed.
    fn open_message(&mut self, opening: Opening, cx: &mut Cx<'_>) {
        let Some(view) = MessageView::of(&cx.session.history, &opening) else {
            self.close_message(cx);
            return cx.refuse(format!("the log no longer has message {}", opening.number));
        };

        cx.room.open_message = Some(opening.number);
        cx.ask(Request::ForgetCopying);
        self.open = Some(OpenMessage {
            opening,
            view: Rc::new(view),
            revision: Revision::of(cx.session),
        });
        cx.changed(Changed::Pointer);
    }

    /// Closes the open message and returns it. Playback goes on without a leap.
    pub(crate) fn close_message(&mut self, cx: &mut Cx<'_>) -> Option<Rc<MessageView>> {
        let open = self.open.take()?;
        cx.room.open_message = None;
        cx.ask(Request::Resume);
        cx.changed(Changed::Pointer);
        Some(open.view)
    }
}
