//! Tests of where a key goes.

use super::open;
use crate::page::keyboard::keys::Focus;
use crate::page::keyboard::{KeyMeaning, KeyPress};

#[test]
fn a_letter_goes_to_the_command_bar_only_where_nothing_else_takes_it() {
    for (address, focus, has_shortcuts, goes_to_bar) in [
        ("?explore", Focus::Page, true, true),
        ("?explore", Focus::Field, true, false),
        ("?explore", Focus::Page, false, false),
        ("?check", Focus::Page, true, false),
    ] {
        let mut tab = open(address);
        tab.model.appearance.display.shortcuts = has_shortcuts;
        let press = KeyPress {
            key: "k".to_owned(),
            code: "KeyK".to_owned(),
            shift: false,
            control: false,
            meta: false,
            alt: false,
            alt_graph: false,
            focus,
        };

        let is_typed = matches!(
            tab.model.keyboard().key(&press),
            Some(KeyMeaning::Type { .. })
        );
        assert_eq!(is_typed, goes_to_bar, "{address} {focus:?} {has_shortcuts}");
    }
}
