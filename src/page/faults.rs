//! The menu *Faults*, and the faults that last.

use crate::analysis::snapshot::keep_if_equal;
use crate::command::one_line;
use crate::page::faults::action::FaultAction;
use crate::page::faults::lasting::{lasting_faults, repair_commands};
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::room::sides::halves;

pub(crate) mod action;
pub(crate) mod lasting;
pub(crate) mod sliders;

pub(crate) struct FaultsMenu;

impl Feature for FaultsMenu {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.place().has_room() && !cx.mode.is_embedded
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        keep_if_equal(
            &mut cx.room.faults,
            lasting_faults(&cx.session.history, cx.snapshot),
        );
    }
}

impl FaultsMenu {
    pub(crate) fn update(action: &FaultAction, cx: &mut Cx<'_>) {
        match action {
            FaultAction::Split => {
                let ports: Vec<u16> = cx.snapshot.nodes.iter().map(|node| node.port).collect();
                cx.ask(halves(&ports).map_or_else(Request::Refuse, Request::Give));
            }
            FaultAction::RepairEverything => {
                let commands = repair_commands(&cx.session.history);
                if commands.is_empty() {
                    return cx.refuse("there is no fault to repair".to_owned());
                }
                let line = one_line(&commands);
                cx.ask(Request::give_all(
                    commands,
                    Some("“Repair everything”".to_owned()),
                ));
                cx.ask(Request::LastLine(Some(line)));
            }
        }
    }
}
