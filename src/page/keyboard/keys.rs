//! Keyboard shortcuts on any keyboard layout, and the words that the command bar takes for buttons.

use std::borrow::Cow;

use crate::base::time::SimTime;
use crate::command::Command;
use crate::page::action::{Action, Dialog, SelectAction, StageAction, Travel, View};
use crate::page::inspector::action::InspectorAction;
use crate::page::lesson::action::LessonAction;
use crate::page::time::action::TimeAction;
use crate::runs::link::Extent;
use crate::runs::playback::SPEEDS;

/// The kind of element that has the focus when a key is pressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    /// A text field or a select: it takes every key.
    Field,
    /// A slider: it takes the keys that move it.
    Slider,
    /// A button or another element that the space bar presses.
    Button,
    /// Any other element.
    Page,
}

/// The page's state that decides the meaning of a key.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct KeyContext {
    /// The focused element.
    pub focus: Focus,
    /// Single-key shortcuts are on.
    pub has_shortcuts: bool,
    /// The index of the current speed.
    pub speed: usize,
    /// The commands for the selected node, if there is one: freeze or thaw, and kill or restart.
    pub selected: Option<(Command, Command)>,
    /// Projector mode is on.
    pub is_presenting: bool,
}

/// The punctuation marks that are shortcuts.
const SIGNS: &str = ".,<>[]/?";

/// Returns the shortcut that a key press means, as this module names it. Capital letters count as small ones unless they have a meaning
/// of their own. `key` is the character that the user's layout gives, `code` the key's position on an American keyboard.
///
/// The position decides only if the character can be no shortcut: on non-Latin keyboards, for digits that need Shift, as in France, and
/// for Shift with the full stop and comma keys.
pub(crate) fn meant<'a>(key: &'a str, code: &'a str, has_shift: bool) -> Cow<'a, str> {
    let mut chars = key.chars();
    let (Some(sign), None) = (chars.next(), chars.next()) else {
        return key.into();
    };
    if sign.is_ascii_alphabetic() {
        return letter(key, has_shift);
    }
    if sign.is_ascii_digit() || SIGNS.contains(sign) {
        return key.into();
    }
    let is_latin = sign < '\u{250}' || ('\u{1e00}'..'\u{1f00}').contains(&sign);
    let of_another_script = sign.is_alphabetic() && !is_latin;
    let by_place = match code {
        "Period" if has_shift && (of_another_script || sign == ':') => ">",
        "Comma" if has_shift && (of_another_script || sign == ';') => "<",
        "Period" if of_another_script => ".",
        "Comma" if of_another_script => ",",
        "Slash" if of_another_script => "/",
        "BracketLeft" if of_another_script => "[",
        "BracketRight" if of_another_script => "]",
        _ => {
            let digit = code.strip_prefix("Digit").filter(|_| !has_shift);
            let place = code.strip_prefix("Key").filter(|_| of_another_script);
            return match (digit, place) {
                (Some(digit), _) => digit.into(),
                (None, Some(place)) => letter(place, has_shift),
                (None, None) => key.into(),
            };
        }
    };
    by_place.into()
}

/// Returns the letter that is meant: only Shift, not Caps Lock, selects the second meaning of a letter that has two.
fn letter(said: &str, has_shift: bool) -> Cow<'static, str> {
    match said.to_ascii_lowercase() {
        small if small == "m" && has_shift => "M".into(),
        small => small.into(),
    }
}

/// Returns whether a key types a letter, in any script.
pub(crate) fn is_letter(key: &str) -> bool {
    let mut chars = key.chars();
    chars.next().is_some_and(char::is_alphabetic) && chars.next().is_none()
}

/// A word that the command bar takes for a button. It is no command, because it changes no run.
pub(crate) struct TimeWord {
    pub action: TimeAction,
    pub meaning: &'static str,
}

impl TimeWord {
    /// Returns the word that a typed line consists of.
    pub(crate) fn of(line: &str) -> Option<Self> {
        let line = line.trim().to_lowercase();
        let (action, meaning) = match line.trim_start_matches("watercooler").trim_start() {
            "play" => (TimeAction::Play, "lets time pass"),
            "pause" => (TimeAction::Pause, "stops the time"),
            "undo" => (TimeAction::Undo, "takes back your last action"),
            "redo" => (TimeAction::Redo, "repeats the action that was undone"),
            _ => return None,
        };
        Some(Self { action, meaning })
    }
}

/// Returns whether some keyboards need Alt to type this character.
pub(crate) fn is_typed_with_alt(key: &str) -> bool {
    matches!(key, "[" | "]")
}

/// Returns the action of a single key, as [`meant`] names it, pressed without Ctrl or Alt; `None` leaves it to the browser.
pub(crate) fn action(key: &str, situation: &KeyContext) -> Option<Action> {
    let KeyContext {
        focus,
        has_shortcuts,
        speed,
        selected,
        is_presenting,
    } = situation;
    if *focus == Focus::Field || !has_shortcuts {
        return None;
    }
    let time = |action| Some(Action::Time(action));
    let is_remote = *is_presenting && *focus == Focus::Page;
    match key {
        " " if *focus != Focus::Button => time(TimeAction::Toggle),
        "Home" if *focus != Focus::Slider => time(TimeAction::Seek(SimTime::ZERO)),
        "End" if *focus != Focus::Slider => time(TimeAction::SeekLive),
        // The four keys of a presentation remote: next, previous, start the show, black screen.
        "PageDown" if *is_presenting => time(TimeAction::Mark(Travel::On)),
        "PageUp" if *is_presenting => time(TimeAction::Mark(Travel::Back)),
        "ArrowRight" if is_remote => time(TimeAction::Mark(Travel::On)),
        "ArrowLeft" if is_remote => time(TimeAction::Mark(Travel::Back)),
        "F5" if *is_presenting => time(TimeAction::Toggle),
        "b" if *is_presenting => Some(Action::Dialog(Some(Dialog::Code))),
        "." => time(TimeAction::StepEvent),
        "," => time(TimeAction::StepBack),
        ">" => time(TimeAction::StepRound),
        "<" => time(TimeAction::RoundBack),
        "m" => time(TimeAction::Mark(Travel::On)),
        "M" => time(TimeAction::Mark(Travel::Back)),
        "[" => time(TimeAction::Speed(speed.saturating_sub(1))),
        "]" => time(TimeAction::Speed((speed + 1).min(SPEEDS.len() - 1))),
        "1" => Some(Action::Stage(StageAction::View(View::Both))),
        "2" => Some(Action::Stage(StageAction::View(View::Cards))),
        "3" => Some(Action::Stage(StageAction::View(View::Picture))),
        "4" => Some(Action::Stage(StageAction::View(View::Matrix))),
        "5" => Some(Action::Stage(StageAction::View(View::Lanes))),
        "6" => Some(Action::Stage(StageAction::View(View::Curves))),
        "7" => Some(Action::Stage(StageAction::View(View::Tree))),
        "c" => Some(Action::Stage(StageAction::View(View::Compare))),
        "/" => Some(Action::Select(SelectAction::Focus("command-input"))),
        "n" => Some(Command::new_nodes(1).into()),
        "l" => Some(Action::Select(SelectAction::Focus("log-filter"))),
        "i" => Some(Action::Inspector(InspectorAction::Toggle)),
        "p" => Some(Action::Stage(StageAction::Present)),
        "s" => Some(Action::Dialog(Some(Dialog::Share(Extent::default())))),
        "b" => time(TimeAction::Bookmark),
        "?" => Some(Action::Dialog(Some(Dialog::Help(None)))),
        "f" => selected.clone().map(|(pause, _)| pause.into()),
        "k" => selected.clone().map(|(_, power)| power.into()),
        _ => None,
    }
}

/// Returns the action of a single key during a lesson: also the keys of a presentation remote go on and back.
pub(crate) fn lesson_action(key: &str, focus: Focus) -> Option<Action> {
    let action = match key {
        " " | "ArrowRight" | "ArrowLeft" if focus != Focus::Page => return None,
        " " | "ArrowRight" | "PageDown" | "F5" => LessonAction::Next,
        "ArrowLeft" | "PageUp" => LessonAction::Back,
        "b" | "p" if focus == Focus::Field => return None,
        "b" => return Some(Action::Dialog(Some(Dialog::Code))),
        "p" => return Some(Action::Stage(StageAction::Present)),
        _ => return None,
    };
    Some(Action::Lesson(action))
}

/// The shortcuts and their explanations.
pub(crate) const KEYS: [(&str, &str); 25] = [
    ("A letter", "begins a command, without a click into the bar"),
    ("/ or Ctrl + K", "go to the command bar"),
    (
        "Tab, ↑ and ↓",
        "in the command bar: complete; previous and next command",
    ),
    ("Space", "play or pause"),
    (". and ,", "one event forward, one back"),
    ("> and <", "one round forward, one back"),
    (
        "Home and End",
        "to the start of the run, to its live edge, then to the last planned command; on a slider, to its ends",
    ),
    ("Ctrl + Z, Ctrl + Shift + Z", "undo, redo your last action"),
    ("[ and ]", "slower, faster"),
    (
        "1 to 7",
        "change the view: both, cards, picture, knowledge, messages, spread, messages as a tree",
    ),
    ("Arrows", "in a row of buttons: from one to the next"),
    (
        "Arrows, Enter",
        "from node to node; in the picture, Enter opens the actions of a node, its links and its messages",
    ),
    (
        "↑ and ↓, Enter",
        "in the log of a card: from message to message; open the message",
    ),
    (
        "+, − and 0, Shift + arrows",
        "in the picture: zoom in, zoom out, show all; move it",
    ),
    (
        "Arrows, + and -, 0",
        "in Messages: from event to event, from lane to lane; zoom in, zoom out, show all",
    ),
    ("?", "this help"),
    (
        "Esc",
        "close what is open, leave the command bar, and then Present",
    ),
    (
        "Page Down, Page Up, F5, B",
        "in Present, for any remote: from mark to mark, with the results between; play or pause; a QR code for phones",
    ),
    (
        "M and Shift + M",
        "in Present: to the next mark on the timeline, to the previous one",
    ),
    ("N", "in Present: add a node"),
    ("F", "in Present: freeze or thaw the selected node"),
    ("K", "in Present: kill or restart the selected node"),
    ("C, I and L", "in Present: What if, the inspector, its log"),
    ("S", "in Present: share the run"),
    ("P", "leave Present; in a lesson, also enter it"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::commands_in;

    #[test]
    fn the_character_on_a_key_counts_before_its_position() {
        let cases = [
            // Caps Lock and Shift.
            ("F", "KeyF", false, "f"),
            ("F", "KeyF", true, "f"),
            ("M", "KeyM", true, "M"),
            ("m", "KeyM", true, "M"),
            ("M", "KeyM", false, "m"),
            ("Ь", "KeyM", true, "M"),
            ("Home", "Home", false, "Home"),
            (" ", "Space", false, " "),
            // German: brackets with AltGr, the slash above the 7, a key of its own for < and >.
            ("[", "Digit8", false, "["),
            ("/", "Digit7", true, "/"),
            ("?", "Minus", true, "?"),
            ("<", "IntlBackslash", false, "<"),
            (">", "IntlBackslash", true, ">"),
            (":", "Period", true, ">"),
            (";", "Comma", true, "<"),
            ("z", "KeyY", false, "z"),
            ("ü", "BracketLeft", false, "ü"),
            ("+", "BracketRight", false, "+"),
            ("-", "Slash", false, "-"),
            // French: digits with Shift, and the full stop too.
            ("&", "Digit1", false, "1"),
            ("è", "Digit7", false, "7"),
            ("1", "Digit1", true, "1"),
            (".", "Comma", true, "."),
            (",", "KeyM", false, ","),
            ("?", "KeyM", true, "?"),
            ("/", "Period", true, "/"),
            (":", "Period", false, ":"),
            (";", "Comma", false, ";"),
            ("a", "KeyQ", false, "a"),
            ("[", "Digit5", false, "["),
            // Russian and Greek: by position, except for punctuation that these layouts have too.
            ("а", "KeyF", false, "f"),
            ("А", "KeyF", true, "f"),
            ("л", "KeyK", false, "k"),
            ("ю", "Period", false, "."),
            ("Ю", "Period", true, ">"),
            ("б", "Comma", false, ","),
            ("Б", "Comma", true, "<"),
            (".", "Slash", false, "."),
            (",", "Slash", true, ","),
            ("х", "BracketLeft", false, "["),
            ("ъ", "BracketRight", false, "]"),
            ("ν", "KeyN", false, "n"),
            ("3", "Digit3", false, "3"),
            // American: no key is mistaken for another.
            ("!", "Digit1", true, "!"),
            (":", "Semicolon", true, ":"),
            ("'", "Quote", false, "'"),
        ];
        for (key, code, has_shift, expected) in cases {
            assert_eq!(meant(key, code, has_shift), expected, "{key} at {code}");
        }
    }

    fn pressed(key: &str, focus: Focus) -> Option<Action> {
        let situation = KeyContext {
            focus,
            has_shortcuts: true,
            speed: 4,
            selected: Some(("freeze ada".parse().unwrap(), "kill ada".parse().unwrap())),
            is_presenting: false,
        };
        action(key, &situation)
    }

    #[test]
    fn keys_do_what_the_help_says() {
        for (key, does) in [
            (" ", Action::Time(TimeAction::Toggle)),
            (".", Action::Time(TimeAction::StepEvent)),
            (">", Action::Time(TimeAction::StepRound)),
            ("Home", Action::Time(TimeAction::Seek(SimTime::ZERO))),
            ("End", Action::Time(TimeAction::SeekLive)),
            (",", Action::Time(TimeAction::StepBack)),
            ("<", Action::Time(TimeAction::RoundBack)),
            ("[", Action::Time(TimeAction::Speed(3))),
            ("]", Action::Time(TimeAction::Speed(5))),
            ("f", Action::Commands(commands_in("freeze ada"))),
            ("k", Action::Commands(commands_in("kill ada"))),
            ("n", Action::Commands(commands_in("new 1"))),
            ("m", Action::Time(TimeAction::Mark(Travel::On))),
            ("M", Action::Time(TimeAction::Mark(Travel::Back))),
            ("c", Action::Stage(StageAction::View(View::Compare))),
        ] {
            assert_eq!(pressed(key, Focus::Page), Some(does), "{key:?}");
        }
        assert_eq!(pressed("x", Focus::Page), None, "it is no shortcut");
    }

    #[test]
    fn the_focused_element_gets_a_key_first() {
        assert_eq!(pressed("f", Focus::Field), None, "a field takes letters");
        assert_eq!(pressed(" ", Focus::Button), None, "it presses the button");
        assert_eq!(pressed("f", Focus::Button), pressed("f", Focus::Page));
        assert_eq!(pressed("Home", Focus::Slider), None, "it moves the slider");
    }

    #[test]
    fn shortcuts_can_be_switched_off_and_node_shortcuts_need_a_selected_node() {
        let mut situation = KeyContext {
            focus: Focus::Page,
            has_shortcuts: true,
            speed: 0,
            selected: None,
            is_presenting: false,
        };
        assert_eq!(action("f", &situation), None, "no node is selected");
        assert_eq!(
            action("[", &situation),
            Some(Action::Time(TimeAction::Speed(0))),
            "this is the slowest speed"
        );
        situation.has_shortcuts = false;
        assert_eq!(action(" ", &situation), None, "shortcuts are off");
    }
}
