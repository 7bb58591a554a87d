//! The cost model of time slices. Costs are counted, not timed, so they are the same on every machine. They never
//! affect results.
//!
//! One unit is about the cost of an input to a node: some 200 ns on a machine of 2024, and twice that in a browser. All
//! commands and events cost about the same per unit, within a factor of three (nanoseconds, native):
//!
//! | command or event | nanoseconds per unit |
//! |---|---|
//! | time passes for 10, 50, 200, 1,000, 5,000 nodes | 77, 112, 196, 281, 314 |
//! | 1,000 nodes are created that all know each other; 5,000 in a ring, a grid, `random 3`, `ba 20`, `er 3%` | 83; 292, 267, 227, 107, 111 |
//! | 5,000 nodes get a favourite, a message; are killed and restarted; frozen and thawed | 56, 274; 171; 75 |
//! | the same when nodes already know much | 348; 422 |
//! | 5,000 nodes get a new gossip period; are placed, slowed down, given clock drift | 291; 134, 211, 157 |
//! | one of 5,000 nodes is created; leaves; is killed and restarted; gets a favourite | 90; 272; 164; 112 |
//! | two nodes are linked, cut, held; one is isolated; a partition names 3,000 | 195, 231, 351; 228; 116 |
//! | a setting of one link, of all links | 186, 209 |
//!
//! `src/tests/simulation/hostile/work.rs` checks that these proportions stay.

use super::Simulation;
use crate::command::{Command, MessageAction, NodeRef};
use crate::message::NodeId;
use crate::network::LinkSetting;
use crate::network::topology::Topology;
use crate::protocol::Outbox;

/// The number of rows, nodes, books or messages that can be scanned for one unit.
pub(super) const SCANNED_PER_UNIT: usize = 16;
/// The cost of checking and recording a command.
const COMMAND_COST: u64 = 32;
/// The cost of finding a node that a command names.
const NAME_COST: u64 = 2;
/// The cost of finding a name, a port and a place for a new node.
pub(super) const NODE_COST: u64 = 8;
/// The number of bytes that can be written for one unit.
const BYTES_PER_UNIT: usize = 8;
/// The number of random draws for pairs of nodes that cost one unit.
const DRAWS_PER_UNIT: u64 = 32;

impl Simulation {
    /// Returns the cost of checking a command and finding its targets, without the cost of node inputs and journal
    /// entries.
    pub(super) fn cost(&self, command: &Command) -> u64 {
        let titles = || self.directory.books_and_strangers();
        let scanned = match command {
            Command::Hold(_) | Command::Release(_) | Command::Intercept { .. } => {
                self.network.in_flight()
            }
            Command::Remove(_) => self.members.len(),
            Command::Message { action, .. } => {
                let is_edit = matches!(action, MessageAction::Edit(_));
                self.network.in_flight() + usize::from(is_edit) * titles()
            }
            // If schedules have link settings in force, those are applied again too.
            Command::Links(setting, _) => {
                let is_order = matches!(setting, LinkSetting::Order(_));
                let flights = usize::from(is_order) * self.network.in_flight();
                self.network.links.own_settings() + flights
            }
            Command::Book { .. } | Command::Send { .. } | Command::New { .. } => titles(),
            _ => 0,
        };
        let is_for_all = command.is_for_all() || matches!(command, Command::NewMany { .. });
        let all = usize::from(is_for_all) * self.members.len();
        let draws = match (command, self.topology) {
            (Command::NewMany { count, join: None }, Topology::ErdosRenyi(_)) => {
                u64::from(*count).pow(2) / 2
            }
            _ => 0,
        };
        COMMAND_COST
            + NAME_COST * command.nodes().iter().map(NodeRef::count).sum::<usize>() as u64
            + ((scanned + all) / SCANNED_PER_UNIT) as u64
            + draws / DRAWS_PER_UNIT
    }

    /// Tells a node what the room's script has used, and its status, before an input.
    #[inline(never)]
    pub(super) fn lend_budget(&self, outputs: &mut Outbox) {
        outputs.protocol_status = self.protocol_status;
        outputs.budget = self.budget;
        outputs.budget.node_count = self.members.len() as u64;
        outputs.budget.bytes_in_flight = self.network.amount_in_flight().bytes;
    }

    /// Adds the cost and the findings of the script after an input to a node, and takes over its status.
    #[inline(never)]
    pub(super) fn take_budget_back(&mut self, id: NodeId, outputs: &mut Outbox) {
        /// The work of a script that costs one unit.
        const WORK_PER_UNIT: u64 = 200;
        self.work += (outputs.budget.work_done - self.budget.work_done) / WORK_PER_UNIT;
        self.budget = outputs.budget;
        self.protocol_status = outputs.protocol_status;
        if let Some(event_report) = outputs.event_report.take() {
            self.work += event_report.invariant_work / WORK_PER_UNIT;
            self.take_event_report(id, *event_report);
        }
    }

    /// Adds the cost of writing a text.
    pub(super) fn add_text_cost(&mut self, text: &str) {
        self.work += (text.len() / BYTES_PER_UNIT) as u64;
    }

    /// Adds the cost of a linear scan.
    pub(super) fn add_scan_cost(&mut self, many: usize) {
        self.work += (many / SCANNED_PER_UNIT) as u64;
    }
}
