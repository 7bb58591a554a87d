//! Walks the list of the features.

use std::collections::BTreeSet;
use std::path::Path;

use super::browser::Tab;
use super::open;
use crate::page::action::{Action, Place};
use crate::page::inspector::action::InspectorAction;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::model::features::listed;
use crate::page::spread::action::SpreadAction;

fn in_sight(tab: &mut Tab) -> BTreeSet<&'static str> {
    tab.model.lend(|features, cx| {
        let shown = listed().filter(|(_, pick)| pick(features).is_in_sight(cx));
        shown.map(|(name, _)| name).collect()
    })
}

#[test]
fn every_feature_has_its_name_in_page_and_in_components() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for (name, _) in listed() {
        for layer in ["page", "components"] {
            assert!(
                source.join(layer).join(name).with_extension("rs").is_file(),
                "{layer}/{name}.rs"
            );
        }
    }
}

#[test]
fn every_feature_is_in_sight_somewhere_and_none_on_the_list_of_lessons() {
    let addresses = [
        "",
        "?view=matrix",
        "?view=lanes",
        "?view=compare",
        "?lesson=gossip",
        "?write",
        "?check",
        "?crowd",
    ];
    let mut seen: BTreeSet<&str> = addresses
        .iter()
        .flat_map(|address| in_sight(&mut open(address)))
        .collect();

    let mut tab = open("?explore");
    tab.give("run 5s");
    tab.act(Action::Inspector(InspectorAction::Toggle));
    tab.act(Action::Message(MessagePanelAction::OpenNumber(1)));
    seen.extend(in_sight(&mut tab));
    assert_eq!(seen, listed().map(|(name, _)| name).collect());

    tab.act(Action::Go(Place::Learn));
    assert_eq!(in_sight(&mut tab), BTreeSet::new());
}

#[test]
fn the_work_of_a_feature_waits_while_it_is_out_of_sight() {
    let mut tab = open("?view=curves");
    tab.give("run 5s");
    tab.act(Action::Spread(SpreadAction::OtherSeeds(true)));
    assert!(tab.model.is_working());

    tab.act(Action::Go(Place::Learn));
    assert!(!tab.model.is_working());
    tab.act(Action::Go(Place::Playground));
    assert!(tab.model.is_working());
}
