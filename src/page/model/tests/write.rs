//! Tests of the editor's place.

use super::open;
use crate::page::action::{Action, BugAction, WriteAction};
use crate::page::model::Event;

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_bug_that_the_search_finds_opens_in_the_room() {
    let code = include_str!("../../../../tests/bugs/last-wins.rhai");
    let mut tab = open("?write");
    tab.act(Action::Write(WriteAction::Edit(code.to_owned())));
    tab.act(Action::Write(WriteAction::Bugs(BugAction::Search)));
    tab.wait(1_200_000);

    let write = &tab.model.screens.write;
    let hunt = write.hunt.as_ref().expect("a search");
    assert!(hunt.case().is_some(), "{:?}", hunt.view(None, None));
    assert!(write.has_case(&tab.model.session));
    assert_eq!(tab.model.snapshot.nodes.len(), 2);
}

#[test]
fn copying_another_link_says_nothing_about_the_exercise() {
    let mut tab = open("?write");
    let before = tab.model.bar.echo.text().to_string();
    tab.send(Event::Copied(true));
    assert_eq!(tab.model.bar.echo.text().to_string(), before);
}
