//! The meaning of a key on the screen that is open.

use super::Model;
use crate::experiments::crowd::CrowdConditions;
use crate::page::action::{
    Action, BarAction, CrowdAction, Dialog, InspectorAction, MessageAction, RoomAction,
    SelectAction, StageAction, TimeAction,
};
use crate::page::keyboard::keys::{self, Focus, KeyContext};
use crate::page::things::person;

/// A press of a key, as the browser reports it.
#[derive(Clone, Debug)]
pub(crate) struct KeyPress {
    /// The character, or the name of the key.
    pub key: String,
    /// The name of its position on the keyboard.
    pub code: String,
    pub shift: bool,
    pub control: bool,
    pub meta: bool,
    pub alt: bool,
    pub alt_graph: bool,
    pub focus: Focus,
}

/// What a key does.
pub(crate) enum KeyMeaning {
    Act(Action),
    /// The letter belongs into the command bar. If the focus can move there at once, the browser types it, so that no later key
    /// overtakes it. The action is for a bar that is folded.
    Type {
        replaces_line: bool,
        otherwise: Action,
    },
}

impl KeyPress {
    /// Returns whether Alt only serves to type a character. AltGr does on many keyboards, and equals Ctrl and Alt on some systems.
    fn is_typed(&self, key: &str) -> bool {
        self.alt_graph || self.control && self.alt || self.alt && keys::is_typed_with_alt(key)
    }
}

impl Model {
    /// Returns what Escape does on the stage, unless something that is open takes the key.
    pub(crate) fn escape_from_stage(&self, focus: Focus) -> Option<Action> {
        let overlays = &self.overlays;
        let is_taken = overlays.dialog.is_some()
            || overlays.menu.is_some()
            || overlays.message.is_some()
            || focus == Focus::Field;
        if !self.is_on_stage() || is_taken {
            return None;
        }

        Some(if self.inspector.is_open {
            Action::Inspector(InspectorAction::Toggle)
        } else if self.stage.shows_more || self.bar.is_open {
            Action::Room(RoomAction::ShowMore(false))
        } else {
            Action::Stage(StageAction::Present)
        })
    }

    /// Returns whether letters are shortcuts: they are only where nobody would begin to type a command.
    fn has_letter_shortcuts(&self) -> bool {
        let is_guided = self.route.has_lesson() || self.screens.experiments.crowd.is_some();
        let has_no_prompt = self.mode.is_presenting || is_guided || !self.mode.has_command_bar();
        has_no_prompt && self.appearance.display.shortcuts
    }

    /// Sends a letter that was typed outside a field to the command bar.
    fn type_into_bar(&self, letter: &str, focus: Focus) -> Option<KeyMeaning> {
        if focus == Focus::Field || !self.appearance.display.shortcuts || !self.place().has_room() {
            return None;
        }

        let replaces_line = self.bar.echo.refused().is_some();
        let kept = if replaces_line { "" } else { &self.bar.text };
        let otherwise = Action::Bar(BarAction::Fill(format!("{kept}{letter}")));
        Some(KeyMeaning::Type {
            replaces_line,
            otherwise,
        })
    }

    /// Returns what a key does; `None` leaves it to the browser.
    pub(crate) fn key(&self, press: &KeyPress) -> Option<KeyMeaning> {
        let key = keys::meant(&press.key, &press.code, press.shift);
        let is_typed = press.is_typed(&key);
        let is_command = (press.control || press.meta) && !is_typed;
        let is_free = !is_command && !self.overlays.cover_page();

        if is_free
            && !press.alt
            && let Some(action) = self.plan_key(&key, press.focus)
        {
            return Some(KeyMeaning::Act(action));
        }
        let is_plain = is_free && (is_typed || !press.alt);
        if is_plain && keys::is_letter(&press.key) && !self.has_letter_shortcuts() {
            return self.type_into_bar(&press.key, press.focus);
        }
        self.shortcut(&key, press, is_command).map(KeyMeaning::Act)
    }

    /// Returns the action of a key that types nothing. `is_command`: Ctrl or Cmd is held.
    fn shortcut(&self, key: &str, press: &KeyPress, is_command: bool) -> Option<Action> {
        let is_roomless = !self.place().has_room() && !self.route.has_lesson();
        let is_covered = self.overlays.cover_page();
        match key {
            "Escape" if self.overlays.menu.is_some() => {
                return Some(Action::Select(SelectAction::Menu(None)));
            }
            "Escape" if self.overlays.message.is_some() => {
                return Some(Action::Room(RoomAction::Message(MessageAction::Close)));
            }
            "Escape" if self.overlays.dialog.is_some() => return Some(Action::Dialog(None)),
            // The key that shows the code also hides it.
            "b" if self.overlays.dialog == Some(Dialog::Code) => return Some(Action::Dialog(None)),
            "PageDown" | "b"
                if self.screens.experiments.crowd.is_some() && !is_command && !is_covered =>
            {
                return self.crowd_key(key, press.focus);
            }
            // Without the room, only the keys of the header have a meaning.
            other if is_roomless && (is_command || !matches!(other, "?" | "p" | "s")) => {
                return None;
            }
            "k" if is_command => return Some(Action::Select(SelectAction::Focus("command-input"))),
            // In a text field the browser handles it.
            "z" if is_command && press.focus != Focus::Field => {
                return Some(if press.shift {
                    Action::Time(TimeAction::Redo)
                } else {
                    Action::Time(TimeAction::Undo)
                });
            }
            _ if is_command || press.alt && !press.is_typed(key) => return None,
            _ if is_covered => return None,
            _ => {}
        }
        if self.route.has_lesson() {
            return keys::lesson_action(key, press.focus);
        }
        let selected = self.selection.node.and_then(|id| self.snapshot.node(id));
        let situation = KeyContext {
            focus: press.focus,
            has_shortcuts: self.appearance.display.shortcuts,
            speed: self.session.playback.speed,
            is_presenting: self.mode.is_presenting,
            selected: selected.map(|node| {
                (
                    person::freeze_or_thaw_command(node),
                    person::kill_or_restart_command(node),
                )
            }),
        };
        keys::action(key, &situation)
    }

    /// Returns the action of a presentation remote's key at the crowd: it starts the rumor, or shows the code.
    pub(super) fn crowd_key(&self, key: &str, focus: Focus) -> Option<Action> {
        let is_asking = self.screens.experiments.crowd.as_ref()?.job.is_none();
        let start = CrowdAction::Begin(CrowdConditions::default());
        match key {
            "b" if self.mode.is_presenting && focus != Focus::Field => {
                Some(Action::Dialog(Some(Dialog::Code)))
            }
            "PageDown" if is_asking => Some(Action::Crowd(start)),
            _ => None,
        }
    }
}
