//! Released components of the page's frame, as wrappers around those that replaced them.

use std::rc::Rc;

use yew::prelude::*;

use crate::compat::contest::Contest;
use crate::components::check::check_page;
use crate::components::experiments::crowd::crowd_page;
use crate::components::experiments::papers::papers_page;
use crate::components::experiments::protocol_comparison::comparison_results;
use crate::components::experiments::sweep::sweep_page;
use crate::components::page_header::PageHeader;
use crate::components::room::command_bar::{self, Echo};
use crate::components::room::sliders::Sliders;
use crate::components::room::toolbar::{RoomToolbar, ToolbarSummary, UndoState, undo_buttons};
use crate::components::room::view_tabs::Views;
use crate::components::teaching::learn::failure_gallery;
use crate::components::widgets::dialogs::{ModalDialog, display_preferences_dialog};
use crate::components::widgets::popover::Popover;
use crate::display::geometry::Density;
use crate::experiments::job::Job;
use crate::experiments::papers::Papers;
use crate::page::action::{Action, Display, PageAction, Place, View};
use crate::page::panels::{CheckPageState, CrowdPageState, SweepPageState};
use crate::protocol::ProtocolConfig;
use crate::scenario::file::SCENARIOS;

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub scenario: Option<usize>,
    /// The title of a run opened from elsewhere.
    pub opened: Option<String>,
    /// The seed.
    pub seed: AttrValue,
    /// The protocol's name.
    pub protocol: &'static str,
    /// The current view.
    pub view: View,
    /// The last chosen view of the room: both, cards or picture.
    pub room: View,
    /// Shows the Compare button: there is a second run, or Compare is open.
    pub can_compare: bool,
    /// The run has begun, so it can begin again.
    pub has_begun: bool,
    /// The inspector is open.
    pub is_inspector_open: bool,
}

/// The header, and the toolbar of the room.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let title = props
        .scenario
        .map(|at| AttrValue::from(SCENARIOS[at].title()));
    let title = title.unwrap_or_else(|| props.opened.clone().unwrap_or_default().into());
    let state = ToolbarSummary::running(props.protocol);
    let views = Views {
        current: props.view,
        last_of_room: props.room,
        has_compare: props.can_compare,
        has_inspector: true,
    };
    let dispatch = props.dispatch.clone();
    let act = Callback::from(move |action| {
        if let PageAction::Released(action) = action {
            dispatch.emit(action);
        }
    });
    html! {
        <>
            <PageHeader dispatch={&props.dispatch} place={Place::Playground} is_presenting=false />
            <RoomToolbar
                {act}
                scenario_index={props.scenario}
                run_title={title}
                seed={&props.seed}
                summary={state}
                {views}
            />
        </>
    }
}

impl ToolbarSummary {
    /// Returns the state of a room without faults whose nodes run this protocol.
    fn running(protocol: &str) -> Self {
        Self {
            protocol_label: protocol.to_owned(),
            has_nodes: true,
            ..Self::default()
        }
    }
}

/// Properties of [`CommandBar`].
#[derive(PartialEq, Properties)]
pub struct CommandBarProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The input line.
    pub text: String,
    /// The message about it.
    pub echo: Echo,
    /// The possible completions.
    pub completions: Vec<AttrValue>,
    /// The position in the line, in characters, at which the completed word begins.
    pub completed_from: usize,
    /// It is open on a small screen; on a large one it always is.
    pub is_open: bool,
    /// The room is empty.
    pub is_empty: bool,
    /// There is a command to undo.
    pub can_undo: bool,
    /// The label of the previous run, which Undo opens if there is no command to undo.
    pub before: Option<String>,
    /// There is a command to redo.
    pub can_redo: bool,
    /// The run's settings.
    pub settings: Rc<Vec<(&'static str, String)>>,
    /// The run's protocols.
    pub choice: ProtocolConfig,
}

/// The command bar.
#[component]
pub fn CommandBar(props: &CommandBarProps) -> Html {
    let undo = UndoState {
        can_undo: props.can_undo,
        previous_run: props.before.clone(),
        can_redo: props.can_redo,
    };
    html! {
        <>
            <command_bar::CommandBar
                dispatch={&props.dispatch}
                text={props.text.clone()}
                echo={props.echo.clone()}
                completions={props.completions.clone()}
                is_open={props.is_open}
            />
            { undo_buttons(&props.dispatch, &undo) }
        </>
    }
}

/// Properties of [`Dials`].
#[derive(Clone, PartialEq, Properties)]
pub struct DialsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run's settings.
    pub settings: Rc<Vec<(&'static str, String)>>,
    /// The run's protocols.
    pub choice: ProtocolConfig,
}

/// The button and the panel with the sliders.
#[component]
pub fn Dials(props: &DialsProps) -> Html {
    html! {
        <Popover class="dials" title="TTL, loss, latency and more" face={html! { { "Settings" } }}>
            <Sliders dispatch={&props.dispatch} settings={Rc::clone(&props.settings)} protocol_config={props.choice} />
        </Popover>
    }
}

/// The display preferences; `density` is the size of the cards, `None` for the one that fits.
pub fn display_dialog(
    dispatch: &Callback<Action>,
    display: Display,
    density: Option<Density>,
    _is_presenting: bool,
) -> Html {
    display_preferences_dialog(dispatch, display, density)
}

/// The published results, in a dialog.
pub fn papers_dialog(dispatch: &Callback<Action>, job: &Job<Papers>) -> Html {
    html! { <ModalDialog {dispatch} title="Published results">{ papers_page(dispatch, job) }</ModalDialog> }
}

/// The comparison of all protocols, in a dialog.
pub fn contest_dialog(dispatch: &Callback<Action>, job: &Job<Contest>) -> Html {
    html! {
        <ModalDialog {dispatch} title="Compare all protocols">
            { comparison_results(dispatch, &job.work.0, job.is_running) }
        </ModalDialog>
    }
}

/// The sweep, in a dialog.
pub fn sweep_dialog(dispatch: &Callback<Action>, window: &SweepPageState) -> Html {
    html! { <ModalDialog {dispatch} title="Try many settings">{ sweep_page(dispatch, window, true) }</ModalDialog> }
}

/// The rumor in a crowd, in a dialog.
pub fn crowd_dialog(
    dispatch: &Callback<Action>,
    window: &CrowdPageState,
    is_dark: bool,
    is_still: bool,
) -> Html {
    html! {
        <ModalDialog {dispatch} title="A rumor among 100,000">
            { crowd_page(dispatch, window, None, false, is_dark, is_still) }
        </ModalDialog>
    }
}

/// The real failures, in a dialog.
pub fn failures_dialog(dispatch: &Callback<Action>) -> Html {
    html! { <ModalDialog {dispatch} title="Real failures">{ failure_gallery(dispatch, &[]) }</ModalDialog> }
}

/// The check of settings, in a dialog.
pub fn safety_dialog(dispatch: &Callback<Action>, window: &CheckPageState) -> Html {
    html! {
        <ModalDialog {dispatch} title="Is my setting safe?">{ check_page(dispatch, window, None, None) }</ModalDialog>
    }
}
