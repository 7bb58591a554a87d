//! The parts that SWIM and memberlist share: targets in turn, pings for others, suspicions, and news that rides on messages.

use super::{Circumstances, Context, DrawKey, MemberView};
use crate::base::quantile::log2;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::message::{Liveness, NodeId, Opinion};

/// The maximum number of pings for others that are remembered. An ack that comes after that many more is useless.
const RELAYS_MAX: usize = 32;
/// The first number of a ping for another node. The numbers of a node's own pings are lower.
pub(super) const FIRST_RELAY_SEQ_NO: u32 = 1 << 31;

pub(super) fn alive(about: NodeId, number: u32) -> Opinion {
    Opinion {
        about,
        is: Liveness::Alive,
        number,
        by: about,
    }
}

/// Returns the node that a ping request asks to ping. The request begins with the sender's opinion of it; news rides behind that.
///
/// ```text
/// sender --ping request--> helper --ping--> target
/// sender <------ack------- helper <--ack--- target
/// ```
pub(super) fn ping_target(request: &[Opinion]) -> Option<NodeId> {
    request.first().map(|opinion| opinion.about)
}

/// Returns the fact that a node in poor health waits longer for answers (Lifeguard); `None` if it is healthy.
pub(super) fn local_health_fact(health: u32) -> Option<(&'static str, String)> {
    (health > 0).then(|| {
        (
            "doubts itself, and waits",
            format!("{} times as long", health + 1),
        )
    })
}

/// The nodes to ping, from a shuffled list, so that every member gets its turn. \[Das2002\], section 4.3.
#[derive(Clone, Debug, Default)]
pub(super) struct Targets {
    /// The next ones in reverse order.
    order: Vec<NodeId>,
}

impl Targets {
    /// Inserts a new member at a random position.
    pub(super) fn insert(&mut self, id: NodeId, what: u8, cx: &Context<'_>) {
        let key = DrawKey {
            whose: id,
            ..cx.round_key(what)
        };
        let positions = u32::try_from(self.order.len() + 1).unwrap_or(u32::MAX);
        self.order.insert(cx.draw(key, positions) as usize, id);
    }

    /// Returns the next target that is not considered dead; `None` if all had their turn.
    pub(super) fn next(&mut self, members: &MemberView) -> Option<NodeId> {
        loop {
            let id = self.order.pop()?;
            if members
                .get(id)
                .is_some_and(|known| known.said.is != Liveness::Dead)
            {
                return Some(id);
            }
        }
    }

    /// Begins anew with these members, in random order.
    pub(super) fn shuffle(&mut self, mut all: Vec<NodeId>, what: u8, cx: &Context<'_>) {
        for last in (1..all.len()).rev() {
            let draw = u32::try_from(last).unwrap_or(u32::MAX);
            let key = DrawKey {
                draw,
                ..cx.round_key(what)
            };
            all.swap(last, cx.draw(key, draw + 1) as usize);
        }
        self.order = all;
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.order)
    }
}

/// Returns the incarnation under which a node knows a member, or its `own`.
pub(super) fn incarnation_of(
    about: NodeId,
    members: &MemberView,
    own: u32,
    at: Circumstances<'_>,
) -> Option<u32> {
    if about == at.me.id() {
        return Some(own);
    }
    Some(members.get(about)?.said.number)
}

/// A ping for another node.
#[derive(Clone, Debug)]
pub(super) struct Relay {
    target: NodeId,
    number: u32,
    /// The node that asked for it.
    pub(super) requester: NodeId,
    /// The asker's number for the ping.
    pub(super) asked: u32,
}

/// The pings that a node has sent for others.
#[derive(Clone, Debug, Default)]
pub(super) struct Relays {
    open: Vec<Relay>,
    sent: u32,
}

impl Relays {
    /// Adds a ping and returns its number.
    pub(super) fn open(&mut self, target: NodeId, requester: NodeId, asked: u32) -> u32 {
        let number = FIRST_RELAY_SEQ_NO + self.sent % FIRST_RELAY_SEQ_NO;
        self.sent += 1;
        if self.open.len() >= RELAYS_MAX {
            self.open.remove(0);
        }
        self.open.push(Relay {
            target,
            number,
            requester,
            asked,
        });
        number
    }

    /// Removes the ping that this ack answers.
    pub(super) fn close(&mut self, number: u32, from: NodeId) -> Option<Relay> {
        let is_this = |relay: &Relay| relay.number == number && relay.target == from;
        let index = self.open.iter().position(is_this)?;
        Some(self.open.remove(index))
    }

    /// Returns the ping with that number if it has not been answered.
    pub(super) fn unanswered(&self, number: u32) -> Option<&Relay> {
        self.open.iter().find(|relay| relay.number == number)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.open)
    }
}

/// A suspicion, which becomes a death unless the suspect objects in time. \[Das2002\], section 4.2.
#[derive(Clone, Debug)]
struct Suspicion {
    about: NodeId,
    since: SimTime,
    /// The nodes that suspect it independently.
    by: Vec<NodeId>,
    /// The number of the valid timer.
    timer: u32,
}

/// The suspicions of a node, and their timers.
#[derive(Clone, Debug, Default)]
pub(super) struct Suspicions {
    all: Vec<Suspicion>,
    timers: u32,
}

impl Suspicions {
    /// Starts the time in which a suspected node can object. `what` is the purpose of its timer.
    pub(super) fn start(
        &mut self,
        about: NodeId,
        by: NodeId,
        duration: Span,
        what: u8,
        cx: &mut Context<'_>,
    ) {
        self.end(about);
        self.timers += 1;
        self.all.push(Suspicion {
            about,
            since: cx.now,
            by: vec![by],
            timer: self.timers,
        });
        cx.awaits(about, duration);
        cx.wake(duration, what, about, self.timers);
    }

    pub(super) fn end(&mut self, about: NodeId) {
        self.all.retain(|suspicion| suspicion.about != about);
    }

    pub(super) fn has(&self, about: NodeId) -> bool {
        self.all.iter().any(|suspicion| suspicion.about == about)
    }

    /// Returns whether a timer is the valid one of a suspicion.
    pub(super) fn is_due(&self, about: NodeId, timer: u32) -> bool {
        self.all
            .iter()
            .any(|suspicion| suspicion.about == about && suspicion.timer == timer)
    }

    /// Lets another node confirm a suspicion, which shortens it to what `duration` returns for the number of confirmations. Returns
    /// whether it counts: only the `expected` first ones do, from different nodes. \[Dadgar2018\].
    pub(super) fn confirm(
        &mut self,
        about: NodeId,
        by: NodeId,
        expected: usize,
        duration: impl Fn(usize) -> Span,
        what: u8,
        cx: &mut Context<'_>,
    ) -> bool {
        let Some(suspicion) = self
            .all
            .iter_mut()
            .find(|suspicion| suspicion.about == about)
        else {
            return false;
        };
        let confirmed = suspicion.by.len();
        if suspicion.by.contains(&by) || confirmed > expected {
            return false;
        }
        let passed = cx.now.since(suspicion.since).as_micros();
        let left = duration(confirmed).as_micros().saturating_sub(passed);
        self.timers += 1;
        suspicion.by.push(by);
        suspicion.timer = self.timers;
        cx.wake(Span::from_micros(left), what, about, suspicion.timer);
        true
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.all)
    }
}

/// Returns the duration of a suspicion with that many confirmations: `factor` times `min_timeout` without any, and once with the last
/// expected one. In between it falls with the logarithm.
pub(super) fn suspicion_time(
    min_timeout: u64,
    factor: u64,
    confirmed: usize,
    expected: usize,
) -> Span {
    let log = |n: usize| log2(1, n as u64).unsigned_abs();
    if expected == 0 {
        return Span::from_micros(min_timeout);
    }
    let confirmed = log(confirmed + 1);
    let all = log(expected + 1);
    let reduction = u128::from(min_timeout * factor.saturating_sub(1)) * u128::from(confirmed)
        / u128::from(all);
    let reduction = u64::try_from(reduction).unwrap_or(u64::MAX);
    Span::from_micros(
        (min_timeout * factor)
            .saturating_sub(reduction)
            .max(min_timeout),
    )
}

/// Returns `period` times the decimal logarithm of the number of nodes, if that is above 1.
pub(super) fn scaled_by_log_n(period: Span, nodes: usize) -> u64 {
    let log = |n: usize| log2(1, n as u64).unsigned_abs();
    let scaled =
        u128::from(period.as_micros()) * u128::from(log(nodes).max(log(10))) / u128::from(log(10));
    u64::try_from(scaled).unwrap_or(u64::MAX)
}

/// Returns the words for what a suspicion of so many rounds comes to among some nodes; `None` if it stays as it is.
pub(super) fn scaled_rounds(rounds: u32, node_count: usize) -> Option<String> {
    let tenths = scaled_by_log_n(Span::from_secs(rounds.into()), node_count) / 100_000;
    (tenths != u64::from(rounds) * 10).then(|| format!(", here {}.{},", tenths / 10, tenths % 10))
}

/// The news that a node still sends, and how often it has sent each. \[Das2002\], section 4.1.
#[derive(Clone, Debug, Default)]
pub(super) struct BroadcastQueue {
    all: Vec<(Opinion, u32)>,
}

impl BroadcastQueue {
    /// Adds news about a node, in place of older news about it.
    pub(super) fn add(&mut self, said: Opinion) {
        self.all.retain(|(other, _)| other.about != said.about);
        self.all.push((said, 0));
    }

    /// Returns up to `count` pieces to send now, the least often sent first.
    pub(super) fn take(&mut self, count: usize) -> impl Iterator<Item = Opinion> {
        sort::sort_by_key(&mut self.all, |(_, sent)| *sent);
        self.all.iter_mut().take(count).map(|(said, sent)| {
            *sent += 1;
            *said
        })
    }

    /// Removes what has been sent `retransmit_limit` times.
    pub(super) fn retire(&mut self, retransmit_limit: u32) {
        self.all.retain(|(_, sent)| *sent < retransmit_limit);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = Opinion> {
        self.all.iter().map(|(said, _)| *said)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.all)
    }
}
