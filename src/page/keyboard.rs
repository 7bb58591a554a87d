//! The meaning of a key on the screen that is open.

use crate::analysis::snapshot::NodeView;
use crate::experiments::crowd::CrowdConditions;
use crate::page::action::{Action, Dialog, SelectAction, StageAction};
use crate::page::command_bar::action::BarAction;
use crate::page::experiments::action::CrowdAction;
use crate::page::experiments::state::CrowdPageState;
use crate::page::inspector::action::InspectorAction;
use crate::page::keyboard::keys::{Focus, KeyContext};
use crate::page::lesson::action::LessonAction;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::mode::Mode;
use crate::page::route::Route;
use crate::page::things::person;
use crate::page::time::action::TimeAction;

pub(crate) mod keys;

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

/// All that the meaning of a key depends on.
pub(crate) struct Keyboard<'a> {
    pub route: &'a Route,
    pub mode: Mode,
    /// The user has not switched single keys off.
    pub has_shortcuts: bool,
    pub dialog: Option<Dialog>,
    pub has_menu: bool,
    pub has_message: bool,
    pub is_inspector_open: bool,
    /// The stage of *Present* shows its other controls, or the command bar.
    pub shows_more: bool,
    /// The line in the command bar, and whether it was refused.
    pub line: &'a str,
    pub is_line_refused: bool,
    pub speed: usize,
    pub selected: Option<&'a NodeView>,
    pub crowd: Option<&'a CrowdPageState>,
    /// What the key that goes on does in a plan.
    pub onward: LessonAction,
}

impl Keyboard<'_> {
    /// Returns what a key does; `None` leaves it to the browser.
    pub(crate) fn key(&self, press: &KeyPress) -> Option<KeyMeaning> {
        let key = keys::meant(&press.key, &press.code, press.shift);
        let is_typed = press.is_typed(&key);
        let is_command = (press.control || press.meta) && !is_typed;
        let is_free = !is_command && !self.is_covered();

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

    /// Returns what Escape does on the stage, unless something that is open takes the key.
    pub(crate) fn escape_from_stage(&self, focus: Focus) -> Option<Action> {
        let is_taken =
            self.dialog.is_some() || self.has_menu || self.has_message || focus == Focus::Field;
        if !self.route.is_on_stage(self.mode) || is_taken {
            return None;
        }

        Some(if self.is_inspector_open {
            Action::Inspector(InspectorAction::Toggle)
        } else if self.shows_more {
            Action::Stage(StageAction::ShowMore(false))
        } else {
            Action::Stage(StageAction::Present)
        })
    }

    /// Returns whether letters are shortcuts: they are only where nobody would begin to type a command.
    fn has_letter_shortcuts(&self) -> bool {
        let is_guided = self.route.has_lesson() || self.crowd.is_some();
        let has_no_prompt = self.mode.is_presenting || is_guided || !self.mode.has_command_bar();
        has_no_prompt && self.has_shortcuts
    }

    /// Sends a letter that was typed outside a field to the command bar.
    fn type_into_bar(&self, letter: &str, focus: Focus) -> Option<KeyMeaning> {
        if focus == Focus::Field || !self.has_shortcuts || !self.route.place().has_room() {
            return None;
        }

        let replaces_line = self.is_line_refused;
        let kept = if replaces_line { "" } else { self.line };
        let otherwise = Action::Bar(BarAction::Fill(format!("{kept}{letter}")));
        Some(KeyMeaning::Type {
            replaces_line,
            otherwise,
        })
    }

    /// Returns the action of a key that types nothing. `is_command`: Ctrl or Cmd is held.
    fn shortcut(&self, key: &str, press: &KeyPress, is_command: bool) -> Option<Action> {
        let is_roomless = !self.route.place().has_room() && !self.route.has_lesson();
        let is_covered = self.is_covered();
        match key {
            "Escape" if self.has_menu => {
                return Some(Action::Select(SelectAction::Menu(None)));
            }
            "Escape" if self.has_message => {
                return Some(Action::Message(MessagePanelAction::Close));
            }
            "Escape" if self.dialog.is_some() => return Some(Action::Dialog(None)),
            // The key that shows the code also hides it.
            "b" if self.dialog == Some(Dialog::Code) => return Some(Action::Dialog(None)),
            "PageDown" | "b" if self.crowd.is_some() && !is_command && !is_covered => {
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
        let situation = KeyContext {
            focus: press.focus,
            has_shortcuts: self.has_shortcuts,
            speed: self.speed,
            is_presenting: self.mode.is_presenting,
            selected: self.selected.map(|node| {
                (
                    person::freeze_or_thaw_command(node),
                    person::kill_or_restart_command(node),
                )
            }),
        };
        keys::action(key, &situation)
    }

    /// Returns the action of a presentation remote's key at the crowd: it starts the rumor, or shows the code.
    fn crowd_key(&self, key: &str, focus: Focus) -> Option<Action> {
        let is_asking = self.crowd?.job.is_none();
        let start = CrowdAction::Begin(CrowdConditions::default());
        match key {
            "b" if self.mode.is_presenting && focus != Focus::Field => {
                Some(Action::Dialog(Some(Dialog::Code)))
            }
            "PageDown" if is_asking => Some(Action::Crowd(start)),
            _ => None,
        }
    }

    /// Returns the action of a remote's key in a plan.
    fn plan_key(&self, key: &str, focus: Focus) -> Option<Action> {
        if matches!(self.route, Route::PlanEnd(_)) && key == "PageUp" {
            return Some(Action::Lesson(LessonAction::Back));
        }
        self.route.plan()?;
        let is_forward = match key {
            _ if focus == Focus::Field && !self.route.has_lesson() => return None,
            "ArrowRight" | "ArrowLeft" if focus != Focus::Page => return None,
            "PageDown" | "ArrowRight" => true,
            "PageUp" | "ArrowLeft" => false,
            _ => return None,
        };
        if !is_forward {
            return Some(Action::Lesson(LessonAction::Back));
        }

        if let Some(crowd) = self.crowd
            && crowd.job.as_ref().is_none_or(|job| !job.is_over())
        {
            return self.crowd_key("PageDown", focus);
        }

        Some(Action::Lesson(self.onward.clone()))
    }

    /// Returns whether a dialog or a menu takes the keys.
    fn is_covered(&self) -> bool {
        self.dialog.is_some() || self.has_menu
    }
}
