//! The commands that kill, remove, restart, freeze and thaw nodes.

use std::rc::Rc;

use super::node_faults::Forger;
use super::pending::{Checked, effect};
use super::{Cause, CommandOrigin, DepartedNode, Simulation, Status};
use crate::base::sort;
use crate::command::Target;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::node::{Input, ProtocolTimer};
use crate::protocol::Memory;

impl Simulation {
    pub(super) fn kill(&self, target: &Target) -> Checked {
        let nobody = "every node is dead already; restart all brings them back";
        let ids = self.find_all(target, &[Status::Up, Status::Frozen], nobody, |name, _| {
            format!("{name} is dead already; restart {name} brings it back")
        });
        let (ids, taken) = self.with_taken_over(ids, target, Status::Dead)?;
        effect(move |run| {
            for id in taken {
                run.set_status(id, Status::Dead);
            }
            run.update_many(ids.len(), |run| {
                for id in ids {
                    if !run.is_recounting {
                        run.remove_from_coverage(id);
                    }
                    run.set_status(id, Status::Dead);
                    let lost = run.network.close(id);
                    let waiting = u32::try_from(lost.len()).unwrap_or(u32::MAX);
                    run.log(id, EventKind::Killed { waiting });
                    run.notify_peers(ProtocolTimer::BROKEN, id);
                }
            });
            run.write_off_requests();
        })
    }

    /// Removes nodes for good. Messages to them are lost, messages from them still arrive, and other nodes keep what
    /// they know of them. Cuts, holds and link settings that name them are removed.
    pub(super) fn remove(&self, target: &Target) -> Checked {
        let mut ids = self.find_any(target)?;
        effect(move |run| {
            for &id in &ids {
                let was_up = run.member(id).status != Status::Dead;
                if was_up {
                    run.remove_from_coverage(id);
                }
                let waiting = u32::try_from(run.network.close(id).len()).unwrap_or(u32::MAX);
                run.log(id, EventKind::Left { waiting, was_up });
            }
            let now = run.now();
            for &id in &ids {
                let member = run.member(id);
                let gone = DepartedNode {
                    at: now,
                    favourite: member.node.favourite(),
                    version: member.node.version(),
                    last_entry: member.last_entry,
                };
                Rc::make_mut(&mut run.gone).add(id, gone);
            }
            sort::sort(&mut ids);
            run.members.remove(&ids);
            if let Some(everybody) = &mut run.everybody {
                Rc::make_mut(everybody).retain(|id| ids.binary_search(id).is_err());
            }
            Rc::make_mut(&mut run.directory).leave(&ids);
            run.network.forget(&ids);
            run.schedules.forget(&ids, now);
            for &id in &ids {
                run.notify_peers(ProtocolTimer::BROKEN, id);
            }
            run.write_off_requests();
        })
    }

    pub(super) fn restart(&self, target: &Target, memory: Memory) -> Checked {
        let nobody = "no node is dead; kill one first";
        let ids = self.find_all(target, &[Status::Dead], nobody, |name, _| {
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

    /// Restarts a dead node as a new incarnation.
    pub(super) fn restart_node(&mut self, id: NodeId, memory: Memory) {
        if let Some(member) = self.members.get_mut(id) {
            Rc::make_mut(&mut member.node).reincarnate(memory);
        }
        if memory == Memory::Amnesia {
            // The node no longer knows what it said before, but others still pass it on.
            self.forger.get_or_insert(Forger::Amnesiac(id));
        }
        self.set_status(id, Status::Up);
        self.network.open(id);
        self.log(id, EventKind::Restarted { memory });
        self.add_to_coverage(id);
        self.input(id, Input::Start, Cause::Other);
        self.notify_peers(ProtocolTimer::REOPENED, id);
    }

    pub(super) fn freeze(&self, target: &Target) -> Checked {
        let nobody = "no node is up and running; thaw or restart all brings them back";
        let ids = self.find_all(target, &[Status::Up], nobody, |name, status| match status {
            Status::Dead => format!("{name} is dead; restart {name} brings it back"),
            Status::Frozen | Status::Up => {
                format!("{name} is frozen already; thaw {name} lets it go on")
            }
        });
        let (ids, taken) = self.with_taken_over(ids, target, Status::Frozen)?;
        effect(move |run| {
            for id in taken {
                run.set_status(id, Status::Frozen);
            }
            for id in ids {
                run.set_status(id, Status::Frozen);
                run.network.pause(id);
                run.log(id, EventKind::Frozen);
            }
        })
    }

    pub(super) fn thaw(&self, target: &Target) -> Checked {
        let nobody = "no node is frozen; freeze one first";
        let advice = |name: &str, status| match status {
            Status::Dead => format!("{name} is dead; restart {name} brings it back"),
            Status::Frozen | Status::Up => format!("{name} is not frozen"),
        };
        let ids = self.find_all(target, &[Status::Frozen], nobody, advice)?;
        effect(move |run| {
            for id in ids {
                run.thaw_node(id);
            }
        })
    }

    /// Thaws a frozen node.
    pub(super) fn thaw_node(&mut self, id: NodeId) {
        let waiting = u32::try_from(self.network.waiting(id)).unwrap_or(u32::MAX);
        self.set_status(id, Status::Up);
        self.network.resume(id);
        self.log(id, EventKind::Thawed { waiting });
        self.notify_thawed(id);
    }

    /// Sets the state of a node, on behalf of the current origin.
    fn set_status(&mut self, id: NodeId, status: Status) {
        let by = match self.command_origin {
            CommandOrigin::Schedule(number) if status != Status::Up => Some(number),
            _ => None,
        };
        if let Some(member) = self.members.get_mut(id) {
            member.status = status;
            member.by = by;
            member.revision += 1;
        }
    }
}
