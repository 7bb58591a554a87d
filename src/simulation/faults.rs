//! Network faults by command: cuts, holds, link settings, and interventions in single messages.

use std::rc::Rc;

use super::pending::{Checked, Refusal, effect};
use super::{Simulation, Status};
use crate::base::sort;
use crate::command::{LinkRef, MessageAction, NodeRef, Scope, Target};
use crate::message::{Message, NodeId, Packet, WireMessage};
use crate::network::{
    City, Flight, InFlight, LinkSelector, LinkSetting, MessageFault, TRAPS_MAX, Trap,
};
use crate::simulation::journal::{Entry, EventKind, Intervention};

/// Flipping this bit turns a small version into a very large one.
const FLIPPED: u64 = 1 << 31;

impl Simulation {
    // -- cuts --

    pub(super) fn cut(&self, link: &LinkRef) -> Checked {
        let ways = self.find_links(link)?;
        let is_cut = |&(from, to): &_| self.cuts().is_some_and(|cuts| cuts.is_way_cut(from, to));
        if ways.iter().all(is_cut) {
            let (way, arrow) = self.describe_links(&ways);
            return Err(format!(
                "the link {way} is cut already; heal {arrow} repairs it"
            ));
        }
        effect(move |run| {
            let cuts = run.cuts_mut();
            ways.iter().for_each(|&(from, to)| cuts.cut(from, to));
        })
    }

    /// Describes the link or links, of several the first: in words, like `between ada and tod`, and as in a command, like `ada <-> tod`.
    fn describe_links(&self, ways: &[(NodeId, NodeId)]) -> (String, String) {
        let (from, to) = ways[0];
        let a = self.name(from);
        let b = self.name(to);
        if ways == [(from, to), (to, from)] {
            (format!("between {a} and {b}"), format!("{a} <-> {b}"))
        } else {
            (format!("from {a} to {b}"), format!("{a} -> {b}"))
        }
    }

    pub(super) fn isolate(&self, node: &NodeRef) -> Checked {
        let ids = self.find_some(node)?;
        let is_isolated = |id: &NodeId| self.cuts().is_some_and(|cuts| cuts.is_isolated(*id));
        if ids.iter().all(is_isolated) {
            let name = self.name(ids[0]);
            return Err(format!(
                "{name} is isolated already; heal repairs every partition, cut and isolation"
            ));
        }
        effect(move |run| {
            let cuts = run.cuts_mut();
            ids.into_iter().for_each(|id| cuts.isolate(id));
        })
    }

    pub(super) fn partition(&self, groups: &[Vec<NodeRef>]) -> Checked {
        if groups.len() < 2 || groups.iter().any(Vec::is_empty) {
            let why = "a partition needs at least two groups, none of them empty, like a,b | c,d";
            return Err(why.to_owned());
        }
        let find = |group: &Vec<NodeRef>| {
            let nodes = group.iter().map(|node| self.find_some(node));
            Ok(nodes.collect::<Result<Vec<_>, Refusal>>()?.concat())
        };
        let groups: Vec<Vec<NodeId>> = groups.iter().map(find).collect::<Result<_, Refusal>>()?;
        let mut all = groups.concat();
        sort::sort(&mut all);
        if let Some(twice) = all.windows(2).find(|pair| pair[0] == pair[1]) {
            let name = self.name(twice[0]);
            return Err(format!("{name} is named twice; a node is in one group"));
        }
        effect(move |run| run.cuts_mut().partition(&groups))
    }

    pub(super) fn heal(&self, link: Option<&LinkRef>) -> Checked {
        let links = &self.network.links;
        let Some(link) = link else {
            return match (links.cuts.is_empty(), links.is_whole()) {
                (false, _) => effect(|run| run.network.links.cuts.heal()),
                (true, true) => Err("nothing is cut; partition, cut or isolate first".to_owned()),
                (true, false) => Err(format!(
                    "heal repairs only your own cuts, and there are none; {}",
                    self.name_cutting_schedules()
                )),
            };
        };
        let ways = self.find_links(link)?;
        let cuts = &links.cuts;
        if ways.iter().any(|&(from, to)| cuts.is_way_cut(from, to)) {
            return effect(move |run| {
                let cuts = &mut run.network.links.cuts;
                ways.iter().for_each(|&(from, to)| cuts.mend(from, to));
            });
        }
        let (way, _) = self.describe_links(&ways);
        let (from, to) = ways[0];
        Err(if ways.iter().any(|&(from, to)| cuts.is_cut(from, to)) {
            let is_isolated = cuts.is_isolated(from) || cuts.is_isolated(to);
            let cause = if is_isolated {
                "an isolation"
            } else {
                "the partition"
            };
            format!("the link {way} is cut by {cause}; heal repairs everything")
        } else if ways.iter().any(|&(from, to)| links.is_cut(from, to)) {
            let advice = self.name_cutting_schedules();
            format!("the link {way} has no cut of your own; {advice}")
        } else {
            format!("the link {way} is not cut")
        })
    }

    // -- held links --

    pub(super) fn hold(&self, link: &LinkRef) -> Checked {
        let ways = self.find_links(link)?;
        if let Some(number) = self.acting_schedule() {
            return effect(move |run| {
                for (from, to) in ways {
                    run.network.hold_by(number, from, to);
                }
            });
        }
        let is_held = |&(from, to): &_| self.network.is_held_by_hand(from, to);
        if ways.iter().all(is_held) {
            let (way, arrow) = self.describe_links(&ways);
            return Err(format!(
                "messages {way} are held already; release {arrow} lets them go on"
            ));
        }
        effect(move |run| {
            for (from, to) in ways {
                run.network.hold(from, to);
            }
        })
    }

    pub(super) fn release(&self, link: &LinkRef) -> Checked {
        let ways = self.find_links(link)?;
        let is_held = |&(from, to): &_| self.network.is_held_by_hand(from, to);
        if !ways.iter().any(is_held) {
            let (way, arrow) = self.describe_links(&ways);
            let holder = |&(from, to): &_| self.holding_schedule(from, to);
            return Err(match ways.iter().find_map(holder) {
                Some(by) => format!("messages {way} are held by schedule {by}; calm {by} ends it"),
                None => format!("messages {way} are not held; hold {arrow} first"),
            });
        }
        effect(move |run| {
            for (from, to) in ways {
                run.network.release(from, to);
            }
        })
    }

    // -- link settings --

    pub(super) fn set_links(&self, setting: &LinkSetting, scope: &Scope) -> Checked {
        let each = |node, select: fn(NodeId) -> LinkSelector| {
            self.find_some(node)
                .map(|ids| ids.into_iter().map(select).collect())
        };
        let reaches: Vec<LinkSelector> = match scope {
            Scope::Everywhere => vec![LinkSelector::Everywhere],
            Scope::To(node) => each(node, LinkSelector::To)?,
            Scope::From(node) => each(node, LinkSelector::From)?,
            Scope::Link(link) => {
                let ways = self.find_links(link)?.into_iter();
                ways.map(|(a, b)| LinkSelector::Link(a, b)).collect()
            }
        };
        let setting = setting.clone();
        effect(move |run| {
            let now = run.now();
            for reach in reaches {
                run.network.links.set(reach, setting.clone(), now);
            }
            if matches!(setting, LinkSetting::Order(_)) {
                run.network.order_changed();
            }
        })
    }

    pub(super) fn place(&self, target: &Target, city: City) -> Checked {
        let ids = self.find_any(target)?;
        effect(move |run| {
            let now = run.now();
            for id in ids {
                run.network.links.place_in(id, city, now);
                if let Some(member) = run.members.get_mut(id) {
                    member.revision += 1;
                }
            }
        })
    }

    // -- single messages --

    pub(super) fn message(&self, number: u64, action: &MessageAction) -> Checked {
        let Some((message, flight)) = self.network.find(number) else {
            return Err(self.why_not_in_flight(number));
        };
        let flight = flight.clone();
        if flight.waits()
            && let Some(why) = self.why_too_late(&flight, action)
        {
            return Err(format!("message {number} {why}"));
        }
        match action {
            MessageAction::Drop => effect(move |run| {
                run.network.drop_one(message);
                // The entry describes the message before it was dropped: a held message ends where it was held.
                run.log_intervention(&flight, Intervention::Dropped);
            }),
            MessageAction::Deliver => effect(move |run| {
                run.log_intervention(&flight, Intervention::Delivered);
                let event = run.network.deliver(message);
                run.process(&event);
            }),
            MessageAction::Duplicate => effect(move |run| {
                for outcome in run.network.duplicate(message) {
                    run.log_outcome(&outcome);
                }
            }),
            &MessageAction::Delay(span) => touch(number, move |run| {
                run.network.delay(message, span);
                Intervention::Delayed(span)
            }),
            MessageAction::Hold if self.network.is_held_alone(message) => Err(format!(
                "message {number} is held already; message {number} release lets it go on"
            )),
            MessageAction::Hold => touch(number, move |run| {
                run.network.hold_one(message, true);
                Intervention::Held
            }),
            MessageAction::Release if !flight.is_held() => Err(format!(
                "message {number} is not held; message {number} hold keeps it where it is"
            )),
            MessageAction::Release => touch(number, move |run| {
                run.network.release_one(message);
                Intervention::Released
            }),
            MessageAction::Swap if flight.is_held() => Err(format!(
                "message {number} is held; message {number} release lets it go on first"
            )),
            MessageAction::Swap => self.swap_message(message, &flight),
            MessageAction::Redirect(node) => self.redirect_message(message, &flight, node),
            MessageAction::Edit(wire) => self.edit_message(message, &flight, Some(wire)),
            MessageAction::Flip => self.edit_message(message, &flight, None),
        }
    }

    /// Swaps a message with the next one on its link.
    fn swap_message(&self, message: InFlight, flight: &Flight) -> Checked {
        let number = flight.number;
        let Some((next, other)) = self.network.next_on_link(message) else {
            return Err(match flight.from {
                None => format!("message {number} was sent by hand, so it is on no link"),
                Some(from) => format!(
                    "no later message is on its way from {} to {}; run on, or swap an earlier one",
                    self.name(from),
                    self.name(flight.to)
                ),
            });
        };
        touch(number, move |run| {
            run.network.swap(message, next);
            Intervention::Swapped(other)
        })
    }

    /// Sends a message to another node, which must be neither its sender nor its receiver.
    fn redirect_message(&self, message: InFlight, flight: &Flight, node: &NodeRef) -> Checked {
        let number = flight.number;
        let to = self.find(node)?;
        if flight.to == to || flight.from == Some(to) {
            let way = if flight.to == to {
                "already for"
            } else {
                "from"
            };
            let name = self.name(to);
            return Err(format!(
                "message {number} is {way} {name}; choose another node"
            ));
        }
        touch(number, move |run| {
            Intervention::Redirected(run.network.redirect(message, to))
        })
    }

    /// Replaces the rumor in a message with `wire`. Without one, flips a bit of the rumor's version.
    fn edit_message(
        &self,
        message: InFlight,
        flight: &Flight,
        wire: Option<&WireMessage>,
    ) -> Checked {
        let number = flight.number;
        let Packet::Rumor(kind, before) = flight.packet else {
            return Err(format!(
                "message {number} is not a rumor, so there is nothing to edit; drop or delay it"
            ));
        };
        if let Some(wire) = wire {
            self.directory.check_message(wire)?;
        }

        let wire = wire.cloned();
        touch(number, move |run| {
            let after = match wire {
                Some(wire) => Rc::make_mut(&mut run.directory).add_message(&wire),
                None => Message {
                    version: before.version ^ FLIPPED,
                    ..before
                },
            };
            run.note_manual_forgery(&after);
            run.network.edit(message, Packet::Rumor(kind, after));
            Intervention::Edited(Rc::new(before))
        })
    }

    /// Sets a trap for messages of a link. Those that were sent at this instant are changed at once: nodes may send when they start,
    /// before any command can name them.
    pub(super) fn intercept(
        &self,
        (first, last): (u64, u64),
        link: &LinkRef,
        action: &MessageAction,
    ) -> Checked {
        let mut message_fault = MessageFault::default();
        match *action {
            MessageAction::Drop => message_fault.is_lost = true,
            MessageAction::Duplicate => message_fault.is_duplicated = true,
            MessageAction::Delay(span) => message_fault.delay = span,
            _ => return Err("messages of a link can be dropped, duplicated or delayed".to_owned()),
        }
        let ways = self.find_links(link)?;
        if self.network.traps() + ways.len() > TRAPS_MAX {
            return Err(format!(
                "at most {TRAPS_MAX} faults can wait for their messages; use a range like 1..5, or loss"
            ));
        }
        let mut at_once = Vec::new();
        let mut traps = Vec::new();
        for (from, to) in ways {
            let sent = self.network.sent_on((from, to));
            if last > sent {
                let link = (from, to);
                let messages = (first, last);
                traps.push(Trap {
                    link,
                    messages,
                    message_fault,
                });
            }
            if first > sent {
                continue;
            }
            let is_fresh = |flight: &&Flight| {
                (flight.from, flight.to, flight.sent_at) == (Some(from), to, self.now())
                    && !flight.is_copy
            };
            let fresh = self.network.flights_unsorted().filter(is_fresh);
            let mut fresh: Vec<u64> = fresh.map(|flight| flight.number).collect();
            sort::sort(&mut fresh);
            let earlier = sent.saturating_sub(fresh.len() as u64);
            if first <= earlier {
                let (way, _) = self.describe_links(&[(from, to)]);
                let next = sent + 1;
                return Err(format!(
                    "message {first} {way} has been sent already; the next one is {next}"
                ));
            }
            for (nth, number) in (earlier + 1..).zip(fresh) {
                if (first..=last).contains(&nth) {
                    at_once.push(self.message(number, action)?);
                }
            }
        }
        effect(move |run| {
            for trap in traps {
                run.network.set_trap(trap);
            }
            for change in at_once {
                change(run);
            }
        })
    }

    /// Returns the rest of a sentence about a message that has arrived and waits, if an action is no longer possible.
    fn why_too_late(&self, flight: &Flight, action: &MessageAction) -> Option<String> {
        let name = self.name(flight.to);
        let receiver = self.members.get(flight.to);
        let is_frozen = receiver.is_some_and(|member| member.status == Status::Frozen);
        let mut line = self.network.line(flight.to);
        Some(match action {
            MessageAction::Drop | MessageAction::Edit(_) | MessageAction::Flip => return None,
            _ if is_frozen => {
                format!("has arrived and waits for {name}, who is frozen; thaw {name} delivers it")
            }
            MessageAction::Deliver => return None,
            _ if line.any(|other| other.number == flight.number) => {
                format!("has arrived and waits for {name}, who is slow; drop, deliver or edit it")
            }
            _ => format!("has just arrived at {name}; drop, deliver or edit it"),
        })
    }

    fn log_intervention(&mut self, flight: &Flight, touch: Intervention) {
        self.log_message(flight, |transit, said| {
            EventKind::Touched(transit, said, touch)
        });
    }

    /// Returns why a message is not in flight.
    fn why_not_in_flight(&self, number: u64) -> Refusal {
        let last = self.network.last_number();
        if last == 0 {
            return "no message has been sent yet; try run 1s".to_owned();
        }
        if number > last {
            return format!("there is no message {number}; the last one is {last}");
        }
        let end = |entry: &Entry| {
            let (transit, end) = match &entry.what {
                EventKind::Lost(transit, _) => (transit, "was lost"),
                EventKind::Cut(transit, _) => (transit, "was cut off"),
                EventKind::Dead(transit, _) => (transit, "was undeliverable"),
                what if let Some((transit, _)) = what.undelivered() => (transit, "was dropped"),
                what => (what.arrival()?, "was delivered"),
            };
            (transit.number == number).then(|| format!("it {end} at {}", entry.at))
        };
        let mut latest = self.journal.latest_first();
        let found = latest.find_map(|(_, entry)| end(entry));
        // There is no entry for messages that waited for a killed node, and old entries are dropped.
        let end = found.unwrap_or_else(|| "it has ended".to_owned());
        format!("message {number} is not in flight; {end}")
    }
}

/// Accepts a change of a message in flight. Its entry describes the message after the change.
fn touch(number: u64, change: impl FnOnce(&mut Simulation) -> Intervention + 'static) -> Checked {
    effect(move |run| {
        let touch = change(run);
        if let Some((_, flight)) = run.network.find(number) {
            run.log_intervention(&flight.clone(), touch);
        }
    })
}
