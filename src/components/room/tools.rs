//! The toolbar above the room: scenario, protocol and network, commands for all nodes, and the views.

use std::rc::Rc;

use yew::prelude::*;

use super::scenario_menu::ScenarioMenu;
use super::sliders::Sliders;
use crate::base::english::{capital, counted};
use crate::components::inspector::faults::NetworkFaults;
use crate::components::widgets::controls::{button, press, small, toggle};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::{Snapshot, Status};
use crate::page::action::{Action, Dialog, View};
use crate::protocol::ProtocolConfig;

/// What the toolbar shows of a run. It seldom changes, so the toolbar is seldom drawn.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct RoomState {
    pub(crate) protocol: String,
    pub(crate) network: String,
    pub(crate) has_nodes: bool,
    pub(crate) has_running: bool,
    pub(crate) has_frozen: bool,
    pub(crate) is_split: bool,
    pub(crate) settings: Rc<Vec<(&'static str, String)>>,
    pub(crate) choice: ProtocolConfig,
}

impl RoomState {
    pub(crate) fn of(snapshot: &Snapshot) -> Self {
        let has = |status| snapshot.nodes.iter().any(|node| node.status == status);
        let (choice, is_split) = (snapshot.choice, !snapshot.sides.is_empty());
        let name = choice.about().spelled();
        let everywhere = match &snapshot.faults[..] {
            [only] if snapshot.schedules.is_empty() => only.what.strip_suffix(" everywhere"),
            _ => None,
        };
        Self {
            // A failure detector or an overlay is what such a room is about.
            protocol: match choice.about_membership() {
                about if about.keeps_watch || about.has_partial_views() => {
                    format!("{} + {name}", capital(about.spelled()))
                }
                _ => capital(name),
            },
            network: match (everywhere, snapshot.faults.len() + snapshot.schedules.len()) {
                _ if is_split => "Partition".to_owned(),
                (Some(fault), _) => capital(fault),
                (None, 0) => "No loss".to_owned(),
                (None, count) => counted(count as u64, "fault"),
            },
            has_nodes: !snapshot.nodes.is_empty(),
            has_running: has(Status::Up),
            has_frozen: has(Status::Frozen),
            is_split,
            settings: Rc::clone(&snapshot.settings),
            choice,
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct RoomToolsProps {
    pub(crate) dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub(crate) scenario: Option<usize>,
    pub(crate) title: AttrValue,
    pub(crate) seed: AttrValue,
    pub(crate) state: RoomState,
    pub(crate) view: View,
    /// The last chosen view of the room: both, cards or picture.
    pub(crate) room: View,
    /// There is a second run, or Compare is open.
    pub(crate) can_compare: bool,
    /// Whether the inspector is open; `None` if something else has its place.
    pub(crate) inspector: Option<bool>,
}

/// The most letters of a protocol or a state of the network that leave room for the word before it.
const SHORT_NAME: usize = 9;

fn command(line: &str) -> Action {
    Action::Command(line.to_owned())
}

#[component]
pub(crate) fn RoomTools(props: &RoomToolsProps) -> Html {
    let (dispatch, state) = (&props.dispatch, &props.state);
    // The name has a verb and its object; a phone shows the object, a wider screen all that `face` has.
    let act = |class: &'static str,
               path,
               name: &'static str,
               face: [&'static str; 2],
               action,
               can: bool| {
        html! {
            <button type="button" {class} aria-label={name} disabled={!can} onclick={press(dispatch, action)}>
                { icon(path) }
                <span class="off-narrow">{ face[0] }</span>
                <span class="narrow-only">{ face[1] }</span>
            </button>
        }
    };
    let is_all_frozen = state.has_frozen && !state.has_running;
    let (path, name, line) = if is_all_frozen {
        (lucide::FLAME, "Thaw all", "thaw")
    } else {
        (lucide::SNOWFLAKE, "Freeze all", "freeze")
    };
    let freeze = act(
        "freeze-all",
        path,
        name,
        [name, "All"],
        command(line),
        state.has_nodes,
    );
    let (path, split_name, word, split) = if state.is_split {
        (lucide::MERGE, "Heal the room", "Heal", command("heal"))
    } else {
        (lucide::SPLIT, "Split the room", "Split", Action::Split)
    };
    let kinds = View::KINDS.into_iter();
    let kinds = kinds.filter(|kind| *kind != View::Compare || props.can_compare);
    // The tree is in the menu, and has a button only while it is shown.
    let buttons = kinds
        .clone()
        .filter(|kind| *kind != View::Tree || props.view == View::Tree);
    let views = buttons.map(|kind| {
        let view = if kind == View::Both { props.room } else { kind };
        html! {
            <button
                key={kind.kind_label()}
                type="button"
                class="segment"
                title={kind.meaning()}
                aria-pressed={(kind == props.view.kind()).to_string()}
                onclick={press(dispatch, Action::View(view))}
            >
                { kind.kind_label() }
            </button>
        }
    });
    let view_row = |class, view: View| {
        let is_on = view == props.view;
        toggle(
            dispatch,
            class,
            view.label(),
            is_on,
            Some(Action::View(view)),
        )
    };
    let named = |name: &'static str, value: &str| {
        let class = classes!(
            "chosen",
            (value.chars().count() > SHORT_NAME).then_some("long")
        );
        html! { <><span class="kind">{ name }</span>{ " " }<span {class}>{ value.to_owned() }</span></> }
    };
    let protocol = Action::Dialog(Some(Dialog::Protocol));
    let sliders = html! {
        <>
            <Sliders {dispatch} settings={Rc::clone(&state.settings)} choice={state.choice} />
            <NetworkFaults {dispatch} />
        </>
    };
    html! {
        <section class={classes!("room-tools", props.can_compare.then_some("six"))} aria-label="The room">
            <Toolbar class="run-tools" label="Run">
                <ScenarioMenu {dispatch} scenario={props.scenario} title={&props.title} seed={&props.seed} />
                <button
                    type="button"
                    class="protocol off-narrow"
                    title="Choose the protocol"
                    onclick={press(dispatch, protocol.clone())}
                >
                    { named("Protocol", &state.protocol) }
                </button>
                <Popover
                    class="dials off-narrow"
                    title="Loss, latency, TTL and more"
                    face={named("Network", &state.network)}
                >
                    { sliders.clone() }
                </Popover>
            </Toolbar>
            <Toolbar class="room-actions" label="Everyone">
                { act("", lucide::PLUS, "Add node", ["Add node", "Node"], command("new 1"), true) }
                { freeze }
                { act("split off-narrow", path, split_name, [word, word], split.clone(), state.has_nodes) }
                <Popover
                    class="quiet wordless everyone"
                    label="Other actions"
                    title="Other actions"
                    face={icon(lucide::ELLIPSIS)}
                >
                    { button(dispatch, "", "Add twelve nodes", command("new 12")) }
                    if state.has_frozen && !is_all_frozen { { button(dispatch, "", "Thaw all", command("thaw")) } }
                    if state.has_nodes {
                        { button(dispatch, "narrow-only", split_name, split) }
                        { button(dispatch, "danger", "Stop all", command("stop")) }
                    }
                    { small("group", "Show") }
                    <div
                        class="view-rows"
                    >
                        { for View::ROOM.map(|view| view_row("", view)) }
                        { for kinds.skip(1).map(|view| view_row(if view == View::Tree { "" } else { "narrow-only" }, view)) }
                        if props.inspector.is_some() { { button(dispatch, "", "Inspector", Action::Inspector) } }
                    </div>
                    <div class="narrow-only">{ small("group", format!("Network: {}", state.network)) }{ sliders }</div>
                    { button(dispatch, "narrow-only", format!("Protocol: {}…", state.protocol), protocol) }
                </Popover>
            </Toolbar>
            <Toolbar class="view-tools off-narrow" label="View">
                <div class="views">{ for views }</div>
                // The menu opens the inspector, and this closes it.
                if props.inspector == Some(true) {
                    <button
                        type="button"
                        class="quiet wordless"
                        aria-label="Inspector"
                        title="Inspector (I)"
                        aria-expanded="true"
                        onclick={press(dispatch, Action::Inspector)}
                    >
                        { icon(lucide::PANEL_RIGHT) }
                    </button>
                }
            </Toolbar>
        </section>
    }
}
