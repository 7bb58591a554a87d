//! The commands that kill, remove, restart, freeze and thaw nodes.
//!
//! The function of a command only reads the run. It returns a refusal, or an `effect` that makes the change later: see `apply.rs`.

use std::rc::Rc;

use super::node_faults::Forger;
use super::pending::{Checked, effect};
use super::{Cause, CommandOrigin, DepartedNode, Simulation, Status};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::command::Target;
use crate::message::NodeId;
use crate::node::{Input, ProtocolTimer};
use crate::protocol::Memory;
use crate::simulation::journal::EventKind;

impl Simulation {
    /// Checks the command `kill`, which applies to running and frozen nodes.
    pub(super) fn kill(&self, target: &Target) -> Checked {
        let if_none_fits = "every node is dead already; restart all brings them back";
        let living = self.find_all(
            target,
            &[Status::Up, Status::Frozen],
            if_none_fits,
            |name, _| format!("{name} is dead already; restart {name} brings it back"),
        );
        let (ids, taken_over) = self.with_taken_over(living, target, Status::Dead)?;

        effect(move |run| {
            // A schedule has killed these nodes already. Now they count as killed by a person, so the schedule will not restart them.
            for id in taken_over {
                run.set_status(id, Status::Dead);
            }
            run.update_many(ids.len(), |run| {
                for id in ids {
                    run.kill_node(id);
                }
            });
            run.write_off_requests();
        })
    }

    /// Kills a running or frozen node, and tells its peers. The messages that wait at its port are lost.
    fn kill_node(&mut self, id: NodeId) {
        // When many nodes die at once, the coverage is recomputed at the end instead.
        if !self.is_recounting {
            self.remove_from_coverage(id);
        }
        self.set_status(id, Status::Dead);

        let lost = self.network.close(id);
        for flight in &lost {
            self.book_costs
                .note_outcome(flight, |outcomes| outcomes.lost += 1);
        }
        let waiting = count_for_log(lost.len());
        self.log(id, EventKind::Killed { waiting });
        self.notify_peers(ProtocolTimer::BROKEN, id);
    }

    /// Removes nodes for good. Messages to them are lost, messages from them still arrive, and other nodes keep what
    /// they know of them. Cuts, holds and link settings that name them are removed.
    pub(super) fn remove(&self, target: &Target) -> Checked {
        let ids = self.find_any(target)?;
        effect(move |run| run.remove_nodes(ids))
    }

    /// Takes nodes out of the run, and then tells their peers.
    fn remove_nodes(&mut self, mut ids: Vec<NodeId>) {
        for &id in &ids {
            self.close_port_for_good(id);
        }
        let now = self.now();
        for &id in &ids {
            self.remember_departed(id, now);
        }

        // Up to here the nodes were in the command's order, which the log shows. The binary search below needs them sorted.
        sort::sort(&mut ids);
        self.members.remove(&ids);
        if let Some(everybody) = &mut self.everybody {
            Rc::make_mut(everybody).retain(|id| ids.binary_search(id).is_err());
        }
        Rc::make_mut(&mut self.directory).leave(&ids);
        self.network.forget(&ids);
        self.schedules.forget(&ids, now);

        for &id in &ids {
            self.notify_peers(ProtocolTimer::BROKEN, id);
        }
        self.write_off_requests();
    }

    /// Takes a node that leaves out of the coverage, closes its port, and logs that it has left.
    fn close_port_for_good(&mut self, id: NodeId) {
        let was_up = self.member(id).status != Status::Dead;
        if was_up {
            self.remove_from_coverage(id);
        }

        let lost = self.network.close(id);
        for flight in &lost {
            self.book_costs
                .note_outcome(flight, |outcomes| outcomes.lost += 1);
        }
        let waiting = count_for_log(lost.len());
        self.log(id, EventKind::Left { waiting, was_up });
    }

    /// Keeps the last favourite and the latest journal entry of a node that leaves.
    fn remember_departed(&mut self, id: NodeId, now: SimTime) {
        let member = self.member(id);
        let departed = DepartedNode {
            at: now,
            favourite: member.node.favourite(),
            version: member.node.version(),
            last_entry: member.last_entry,
        };
        Rc::make_mut(&mut self.gone).add(id, departed);
    }

    /// Checks the command `restart`, which applies to dead nodes.
    pub(super) fn restart(&self, target: &Target, memory: Memory) -> Checked {
        let if_none_fits = "no node is dead; kill one first";
        let ids = self.find_all(target, &[Status::Dead], if_none_fits, |name, _| {
            format!("{name} is not dead; kill {name} first")
        })?;

        effect(move |run| {
            run.update_many(ids.len(), |run| {
                for id in ids {
                    run.restart_node(id, memory);
                }
            });
        })
    }

    /// Restarts a dead node as a new incarnation, and tells its peers. `memory` says what the node remembers.
    pub(super) fn restart_node(&mut self, id: NodeId, memory: Memory) {
        if let Some(member) = self.members.get_mut(id) {
            Rc::make_mut(&mut member.node).reincarnate(memory);
        }
        if memory == Memory::Amnesia {
            // The node no longer knows what it said before, but others still pass that on. So it counts as a source of forgeries.
            self.forger.get_or_insert(Forger::Amnesiac(id));
        }
        self.set_status(id, Status::Up);
        self.network.open(id);
        self.log(id, EventKind::Restarted { memory });
        self.add_to_coverage(id);
        self.input(id, Input::Start, Cause::Other);
        self.notify_peers(ProtocolTimer::REOPENED, id);
    }

    /// Checks the command `freeze`, which applies to running nodes.
    pub(super) fn freeze(&self, target: &Target) -> Checked {
        let if_none_fits = "no node is up and running; thaw or restart all brings them back";
        let running = self.find_all(
            target,
            &[Status::Up],
            if_none_fits,
            |name, status| match status {
                Status::Dead => format!("{name} is dead; restart {name} brings it back"),
                Status::Frozen | Status::Up => {
                    format!("{name} is frozen already; thaw {name} lets it go on")
                }
            },
        );
        let (ids, taken_over) = self.with_taken_over(running, target, Status::Frozen)?;

        effect(move |run| {
            // A schedule has frozen these nodes already. Now they count as frozen by a person, so the schedule will not thaw them.
            for id in taken_over {
                run.set_status(id, Status::Frozen);
            }
            for id in ids {
                run.freeze_running_node(id);
            }
        })
    }

    /// Freezes a running node. Its messages and timers wait at its port.
    fn freeze_running_node(&mut self, id: NodeId) {
        self.set_status(id, Status::Frozen);
        self.network.pause(id);
        self.log(id, EventKind::Frozen);
    }

    /// Checks the command `thaw`, which applies to frozen nodes.
    pub(super) fn thaw(&self, target: &Target) -> Checked {
        let if_none_fits = "no node is frozen; freeze one first";
        let ids =
            self.find_all(
                target,
                &[Status::Frozen],
                if_none_fits,
                |name, status| match status {
                    Status::Dead => format!("{name} is dead; restart {name} brings it back"),
                    Status::Frozen | Status::Up => format!("{name} is not frozen"),
                },
            )?;

        effect(move |run| {
            for id in ids {
                run.thaw_node(id);
            }
        })
    }

    /// Thaws a frozen node and resumes its port. If its protocol has connections, the node learns which of its peers are running.
    pub(super) fn thaw_node(&mut self, id: NodeId) {
        let waiting = count_for_log(self.network.waiting(id));
        self.set_status(id, Status::Up);
        self.network.resume(id);
        self.log(id, EventKind::Thawed { waiting });
        self.notify_thawed(id);
    }

    /// Sets the status of a node. If a schedule kills or freezes the node, notes which one: only then may a schedule undo it.
    fn set_status(&mut self, id: NodeId, status: Status) {
        let schedule = match self.command_origin {
            CommandOrigin::Schedule(number) if status != Status::Up => Some(number),
            _ => None,
        };
        let now = self.now();
        if let Some(member) = self.members.get_mut(id) {
            if member.status == Status::Up {
                member.down_since = now;
            }
            member.status = status;
            member.by = schedule;
            member.revision += 1;
        }
    }
}

/// Returns a number of waiting messages in the 32 bits that a journal entry has for it.
fn count_for_log(messages: usize) -> u32 {
    u32::try_from(messages).unwrap_or(u32::MAX)
}
