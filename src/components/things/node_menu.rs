//! The menu of a node outside the picture: on its card, and wherever it is clicked with the other button.

use std::rc::Rc;

use yew::prelude::*;

use super::action_panel::{ActionPanel, Choice};
use crate::analysis::snapshot::Snapshot;
use crate::components::widgets::floating::{use_dismiss, use_focus_return};
use crate::draw::geometry::Spot;
use crate::page::action::{Action, MenuAt, SelectAction};
use crate::page::room::view::RoomView;
use crate::page::things::menu::Menu;
use crate::page::things::reach::Anchor;

#[derive(PartialEq, Properties)]
pub(crate) struct NodeMenuProps {
    pub dispatch: Callback<Action>,
    pub at: MenuAt,
    pub room: Rc<RoomView>,
    pub snapshot: Rc<Snapshot>,
}

/// The menu. Escape or a press elsewhere closes it.
#[component]
pub(crate) fn NodeMenu(props: &NodeMenuProps) -> Html {
    let root = use_node_ref();
    let at = props.at;
    let features = props.room.features();
    use_dismiss(
        &root,
        true,
        props
            .dispatch
            .reform(|()| Action::Select(SelectAction::Menu(None))),
    );
    use_focus_return(&root);

    let on_choice = use_callback(props.dispatch.clone(), |choice, dispatch| {
        dispatch.emit(Action::Select(SelectAction::Menu(None)));
        if let Choice::Send(action) = choice {
            dispatch.emit(action);
        }
    });
    let anchor = Anchor {
        gap: 2.0,
        ..Anchor::of_line(Spot::at(at.x, at.y), 0.0)
    };

    html! {
        if let Some(menu) = Menu::of_person(&props.snapshot, at.node, &features) {
            <ActionPanel menu={Rc::new(menu)} {root} {anchor} takes_focus=true {on_choice} />
        }
    }
}
