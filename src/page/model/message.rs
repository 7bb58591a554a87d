//! The open message: opening it, keeping it up to date, and its actions.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::overlays::OpenMessage;
use crate::draw::geometry::Spot;
use crate::page::action::{Action, DraftAction, InspectorAction, MessageAction, Place, Tab};
use crate::page::env::Effect;
use crate::page::message_panel::view::{MessageView, Opening};
use crate::page::things::reach::Anchor;

impl Model {
    pub(super) fn act_on_message(&mut self, action: MessageAction) {
        match action {
            MessageAction::Open {
                numbers,
                at: (x, y),
                width,
            } => {
                let Some(&number) = numbers.first() else {
                    return;
                };
                // In Write the code is at the side, and has to stay in sight.
                let width = if self.place() == Place::Write {
                    0.0
                } else {
                    width.into()
                };
                let anchor = Anchor::of_line(Spot::at(x.into(), y.into()), width);
                self.open_message(Opening {
                    number,
                    copies: numbers,
                    anchor,
                });
            }
            MessageAction::OpenNumber(number) => self.act_on_message(MessageAction::Open {
                numbers: vec![number],
                at: (0, 0),
                width: 0,
            }),
            MessageAction::Close => drop(self.close_message()),
            MessageAction::Copy(number) => {
                if let Some(open) = &self.overlays.message {
                    self.open_message(Opening {
                        number,
                        ..open.opening.clone()
                    });
                }
            }
            MessageAction::Edit => {
                let Some(view) = self.close_message() else {
                    return;
                };
                if let Some(wire) = &view.wire {
                    self.act(Action::Inspector(InspectorAction::Tab(Tab::Send)));
                    self.act(Action::Inspector(InspectorAction::Draft(
                        DraftAction::Write(wire.over_lines()),
                    )));
                    self.act(Action::Inspector(InspectorAction::Draft(DraftAction::To(
                        Some(view.receiver),
                    ))));
                    self.effects.push(Effect::Focus("send-text".to_owned()));
                }
            }
        }
    }

    /// Opens a message. Time waits until it is closed.
    pub(super) fn open_message(&mut self, opening: Opening) {
        let Some(view) = MessageView::of(&self.session.history, &opening) else {
            self.close_message();
            return self.refuse(format!("the log no longer has message {}", opening.number));
        };

        self.story.room.open_message = Some(opening.number);
        self.overlays.shared.copied = None;
        self.overlays.message = Some(OpenMessage {
            opening,
            view: Rc::new(view),
            revision: self.revision(),
        });
        self.changed(Change::Pointer);
    }

    /// Closes the open message and returns it. Playback goes on without a leap.
    pub(super) fn close_message(&mut self) -> Option<Rc<MessageView>> {
        let open = self.overlays.message.take()?;
        self.story.room.open_message = None;
        if self.session.playback.is_playing {
            self.session.playback.play();
        }
        self.changed(Change::Pointer);
        Some(open.view)
    }

    /// Shows what a command has done to the open message.
    pub(super) fn refresh_message(&mut self) {
        let revision = self.revision();
        if let Some(open) = self
            .overlays
            .message
            .as_ref()
            .filter(|open| open.revision != revision)
        {
            self.open_message(open.opening.clone());
        }
    }
}
