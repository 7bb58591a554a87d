//! The menu *Faults*, the dialog behind it, and the chips of lasting faults on the picture.

use std::rc::Rc;

use yew::prelude::*;

use super::sliders::link_sliders;
use crate::analysis::snapshot::{Snapshot, Status};
use crate::command::{Command, Memory, Target};
use crate::components::faults::forms::{PartitionForm, fault_forms};
use crate::components::widgets::context::use_page;
use crate::components::widgets::controls::{button, folded_section, send_on_click};
use crate::components::widgets::dialogs::ModalDialog;
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Dialog};
use crate::page::faults::action::FaultAction;
use crate::page::faults::lasting::{LastingFault, open_end};

/// The most chips. One more counts the other faults.
const CHIPS_MAX: usize = 3;

#[derive(PartialEq, Properties)]
pub(crate) struct FaultsMenuProps {
    pub dispatch: Callback<Action>,
    /// The faults that last.
    pub fault_count: usize,
    /// *Split*, for a toolbar that has no space for it.
    pub children: Html,
}

/// The button, which is marked while a fault lasts, and its menu.
#[component]
pub(crate) fn FaultsMenu(
    FaultsMenuProps {
        dispatch,
        fault_count,
        children,
    }: &FaultsMenuProps,
) -> Html {
    let face = html! {
        <>
            { "Faults" }
            if *fault_count > 0 {
                <span class="fault-count">
                    <span class="unseen">{ ", lasting: " }</span>
                    { fault_count }
                    { open_end(*fault_count) }
                </span>
            }
        </>
    };
    html! {
        <Popover
            class={classes!("faults-menu", (*fault_count > 0).then_some("lasting"))}
            title="Loss, latency, splits and crashes"
            {face}
        >
            <FaultRows {dispatch} fault_count={*fault_count}>{ children.clone() }</FaultRows>
        </Popover>
    }
}

/// The rows of the menu. They are a component, so that they follow the run only while the menu is open.
#[component]
fn FaultRows(
    FaultsMenuProps {
        dispatch,
        fault_count,
        children,
    }: &FaultsMenuProps,
) -> Html {
    let snapshot = use_page().snapshot;
    let has = |status| snapshot.nodes.iter().any(|node| node.status == status);
    let command_row = |label, command: Command| button(dispatch, "", label, Action::from(command));
    let can_repair = *fault_count > 0
        || has(Status::Dead)
        || has(Status::Frozen)
        || snapshot
            .nodes
            .iter()
            .any(|node| node.health.has_faults_by_hand());

    html! {
        <>
            { link_sliders(dispatch, &snapshot.link_settings) }
            <hr />
            { children.clone() }
            { folded_section("Choose the sides of a split", html! { <PartitionForm {dispatch} nodes={snapshot.nodes.clone()} /> }) }
            if has(Status::Up) || has(Status::Frozen) { { command_row("Kill all", Command::Kill(Target::All)) } }
            if has(Status::Dead) { { command_row("Restart all", Command::restart(Target::All, Memory::Books)) } }
            if has(Status::Up) && has(Status::Frozen) {
                { command_row("Freeze the others", Command::Freeze(Target::All)) }
            }
            if has(Status::Frozen) {
                { command_row("Thaw all", Command::Thaw(Target::All)) }
            }
            <button type="button" onclick={dispatch.reform(|_| Action::Dialog(Some(Dialog::Faults)))}>
                { "More faults…" }
            </button>
            <hr />
            <button
                type="button"
                disabled={!can_repair}
                onclick={dispatch.reform(|_| Action::Faults(FaultAction::RepairEverything))}
            >
                { "Repair everything" }
            </button>
        </>
    }
}

/// The dialog with the faults of single links and nodes, the schedules, and the list of those that last.
pub(crate) fn faults_dialog(
    dispatch: &Callback<Action>,
    snapshot: &Rc<Snapshot>,
    refusal: Option<&str>,
) -> Html {
    html! {
        <ModalDialog {dispatch} class="faults" title="More faults">
            { fault_forms(dispatch, snapshot) }
            // The dialog covers the command bar, and its announcements.
            <p class="refused" role="alert">{ refusal.unwrap_or_default() }</p>
        </ModalDialog>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct FaultChipsProps {
    pub dispatch: Callback<Action>,
    pub faults: Rc<Vec<LastingFault>>,
}

/// A chip for each lasting fault. A press gives the command that ends it.
#[component]
pub(crate) fn FaultChips(FaultChipsProps { dispatch, faults }: &FaultChipsProps) -> Html {
    let chip = |LastingFault { label, end }: &LastingFault| {
        let onclick = send_on_click(dispatch, Action::from(end.clone()));
        let side_effect = if *end == Command::HEAL {
            ", which ends every split, isolation and cut"
        } else {
            ""
        };
        renewed_with(
            label,
            html! {
                <button
                    type="button"
                    class="chip"
                    aria-label={format!("End: {label}")}
                    title={format!("{label}. To end it: {end}{side_effect}")}
                    {onclick}
                >
                    <span>{ label }</span>
                    { icon(lucide::X) }
                </button>
            },
        )
    };
    let shown_count = if faults.len() > CHIPS_MAX {
        CHIPS_MAX - 1
    } else {
        faults.len()
    };

    html! {
        <Toolbar class="fault-chips" label="Lasting faults">
            <>{ for faults[..shown_count].iter().map(chip) }</>
            if shown_count < faults.len() {
                <button
                    type="button"
                    class="chip other-faults"
                    onclick={dispatch.reform(|_| Action::Dialog(Some(Dialog::Faults)))}
                >
                    { format!("{}{} more…", faults.len() - shown_count, open_end(faults.len())) }
                </button>
            }
        </Toolbar>
    }
}
