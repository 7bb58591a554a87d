//! Invariants, checked while a run proceeds. Each check is counted, and the first failure is kept.
//!
//! An invariant that was never checked has not passed, so the page shows the number of checks beside the colour.

use std::rc::Rc;

use crate::base::heap::{RC_OVERHEAD, unshare};
use crate::base::rng::{GOLDEN, mix};
use crate::base::time::SimTime;

/// A property that must always hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Invariant {
    /// Every message sent, duplicates included, is delivered, lost, cut, dead, dropped or in flight.
    Conservation,
    /// Simulated time never goes back, and no message arrives before the shortest latency of its link.
    Clock,
    /// No node sends to itself, or gossips to a node that is not its peer.
    Targets,
    /// The TTL of a forwarded message falls by exactly one, and no message travels further than its TTL.
    Ttl,
    /// No version in a node's table ever goes back, nor does the node's own: nothing is news twice.
    Versions,
    /// Frozen and dead nodes neither send, receive nor act. Messages to an earlier incarnation never reach a later one.
    Silence,
    /// No node hears of a version that the origin has not reached.
    ThinAir,
    /// No node passes the same message on twice, and messages do not cause ever more messages.
    Floods,
}

impl Invariant {
    /// All invariants, in the order in which they are shown.
    pub const ALL: [Self; 8] = [
        Self::Conservation,
        Self::Clock,
        Self::Targets,
        Self::Ttl,
        Self::Versions,
        Self::Silence,
        Self::ThinAir,
        Self::Floods,
    ];

    /// Returns its name, as shown to users.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Conservation => "No message vanishes",
            Self::Clock => "Time runs forward",
            Self::Targets => "Messages go only to peers",
            Self::Ttl => "TTL goes down by one",
            Self::Versions => "No version goes back",
            Self::Silence => "Frozen and dead nodes are silent",
            Self::ThinAir => "No news out of thin air",
            Self::Floods => "No endless flood",
        }
    }

    /// Returns the reason why it matters, as one sentence.
    #[must_use]
    pub fn why(self) -> &'static str {
        match self {
            Self::Conservation => {
                "If messages vanished, no measurement of this run would mean anything."
            }
            Self::Clock => {
                "A message that arrives before it was sent would let nodes know the future."
            }
            Self::Targets => {
                "A node that talks to itself or to strangers distorts every count of messages."
            }
            Self::Ttl => "A TTL that does not shrink lets one message circulate forever.",
            Self::Versions => "Late news must never overwrite newer news.",
            Self::Silence => "A crash that goes on talking is not a crash.",
            Self::ThinAir => {
                "No node may believe a favourite that its owner never had, unless someone lies."
            }
            Self::Floods => {
                "A node that takes an old message for new forwards it again, and it circulates forever."
            }
        }
    }
}

/// The results of one invariant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InvariantResult {
    /// The number of checks.
    pub checked: u64,
    /// The time and description of the first failure.
    pub violation: Option<(SimTime, String)>,
    /// The time and cause of the first failure that was caused on purpose, and is therefore no bug of Watercooler.
    pub excuse: Option<(SimTime, String)>,
}

impl InvariantResult {
    #[cold]
    #[inline(never)]
    fn fail(&mut self, now: SimTime, what: impl FnOnce() -> String) {
        self.violation.get_or_insert_with(|| (now, what()));
    }
}

/// The results of all invariants.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Invariants {
    standings: [InvariantResult; Invariant::ALL.len()],
}

impl Invariants {
    /// Records a check. `what` describes the failure if `holds` is false.
    #[inline(always)]
    pub fn check(
        &mut self,
        invariant: Invariant,
        holds: bool,
        now: SimTime,
        what: impl FnOnce() -> String,
    ) {
        self.check_many(1, invariant, holds, now, what);
    }

    /// Records a check that covers `count` cases at once.
    #[inline(always)]
    pub(crate) fn check_many(
        &mut self,
        count: u64,
        invariant: Invariant,
        holds: bool,
        now: SimTime,
        what: impl FnOnce() -> String,
    ) {
        let standing = &mut self.standings[invariant as usize];
        standing.checked += count;
        if !holds {
            standing.fail(now, what);
        }
    }

    /// Records checks that have passed.
    #[inline(always)]
    pub(crate) fn count(&mut self, invariant: Invariant, count: u64) {
        self.standings[invariant as usize].checked += count;
    }

    /// Records a failure that was caused on purpose; `because` names the cause.
    pub fn excuse(&mut self, invariant: Invariant, now: SimTime, because: impl FnOnce() -> String) {
        let standing = &mut self.standings[invariant as usize];
        standing.checked += 1;
        if standing.excuse.is_none() {
            standing.excuse = Some((now, because()));
        }
    }

    /// Returns the results of one invariant.
    #[must_use]
    pub fn standing(&self, invariant: Invariant) -> &InvariantResult {
        &self.standings[invariant as usize]
    }

    /// Returns the first failure of each violated invariant.
    pub fn violations(&self) -> impl Iterator<Item = (Invariant, &(SimTime, String))> {
        let all = Invariant::ALL.into_iter();
        all.filter_map(|i| Some((i, self.standing(i).violation.as_ref()?)))
    }
}

/// The number of recently forwarded messages that are remembered.
const FORWARDED_MAX: usize = 1_024;
/// The allowed number of reactions to one spontaneous message, per node and per message sent in one reaction. Each node
/// forwards a message once, and every forwarded message may be answered, which makes 2. Twice that is far above the
/// need of any protocol.
const REACTIONS_MAX: u64 = 4;
/// The number of reactions at which their total is first checked. It is checked again whenever it has doubled.
const CHECKED_FROM: u64 = 1 << 16;

/// Detects endless floods: remembers recently forwarded messages, and counts the messages that were sent in reaction to
/// others.
///
/// Its memory is constant, however large the run, so it can miss that a message was forwarded twice. An endless flood
/// repeats itself until it is detected.
#[derive(Clone, Debug)]
pub(crate) struct FloodWatch {
    /// Hashes of forwarded messages with their senders, in a hash table without collision handling. Shared between
    /// snapshots until one of them changes it.
    forwarded: Rc<[u64; FORWARDED_MAX]>,
    /// The latest arrival whose message was forwarded.
    latest_arrival: u64,
    /// The latest arrival that caused a reaction, and the number of messages sent in reaction so far.
    reaction: (u64, u64),
    /// The most messages sent in reaction to one arrival.
    widest: u64,
    /// The number of messages sent in reaction to others.
    reactions: u64,
}

impl Default for FloodWatch {
    fn default() -> Self {
        Self {
            forwarded: Rc::new([0; FORWARDED_MAX]),
            latest_arrival: 0,
            reaction: (0, 0),
            widest: 0,
            reactions: 0,
        }
    }
}

impl FloodWatch {
    /// Counts messages sent in reaction to the arrival of message number `arrival`. Returns whether the total should
    /// be [checked](Self::is_explained) now.
    #[inline]
    pub(crate) fn react(&mut self, arrival: u64, count: u64) -> bool {
        let before = self.reactions;
        self.reactions += count;
        if self.reaction.0 != arrival {
            self.reaction = (arrival, 0);
        }
        self.reaction.1 += count;
        self.widest = self.widest.max(self.reaction.1);
        // Whether the total has passed a power of two.
        self.reactions >= CHECKED_FROM && (before ^ self.reactions) > before
    }

    /// Returns whether the number of reactions is plausible, given the number of all messages and of all nodes so far.
    pub(crate) fn is_explained(&self, all: u64, nodes: u64) -> bool {
        let begun = all.saturating_sub(self.reactions).max(1);
        let each = REACTIONS_MAX * self.widest * nodes;
        self.reactions <= begun.saturating_mul(each)
    }

    /// Returns whether this is the first message forwarded after the arrival of message number `arrival`. A node
    /// forwards a message to several peers at once.
    #[inline]
    pub(crate) fn is_first(&mut self, arrival: u64) -> bool {
        std::mem::replace(&mut self.latest_arrival, arrival) != arrival
    }

    /// Remembers that a node forwards a message; `what` identifies both. Returns whether this is the first time, as far
    /// as is known.
    pub(crate) fn pass_on(&mut self, what: [u64; 5]) -> bool {
        let add = |mark: u64, part: u64| (mark.rotate_left(29) ^ part).wrapping_mul(GOLDEN);
        let mark = mix(what.into_iter().fold(GOLDEN, add));
        let place = mark as usize % FORWARDED_MAX;
        if self.forwarded[place] == mark {
            return false;
        }
        unshare(&mut self.forwarded)[place] = mark;
        true
    }

    /// Returns its memory in bytes; 0 if it is shared with `other`.
    pub(crate) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let is_shared = other.is_some_and(|other| Rc::ptr_eq(&self.forwarded, &other.forwarded));
        if is_shared {
            0
        } else {
            size_of_val(&*self.forwarded) + RC_OVERHEAD
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checks_are_counted_and_the_first_failure_is_kept() {
        let mut invariants = Invariants::default();
        let mut check = |holds, at| {
            let now = SimTime::from_micros(at);
            invariants.check(Invariant::Ttl, holds, now, || format!("wrong at {at}"));
        };
        check(true, 1);
        check(false, 2);
        check(false, 3);
        let standing = invariants.standing(Invariant::Ttl);
        assert_eq!(standing.checked, 3);
        assert_eq!(
            standing.violation,
            Some((SimTime::from_micros(2), "wrong at 2".to_owned()))
        );
        assert_eq!(invariants.violations().count(), 1);
        assert_eq!(
            invariants.standing(Invariant::Clock),
            &InvariantResult::default()
        );
    }

    #[test]
    fn forwarding_twice_is_detected_without_false_positives() {
        let mut watch = FloodWatch::default();
        for node in 1..9 {
            for message in 0..9 {
                assert!(watch.pass_on([node, 0, message, 0, 0]), "{node}, {message}");
                assert!(
                    !watch.pass_on([node, 0, message, 0, 0]),
                    "{node}, {message}"
                );
            }
        }
        assert!(
            watch.pass_on([0, 1, 0, 0, 0]),
            "another place is another number"
        );
    }

    #[test]
    fn an_endless_flood_is_detected() {
        // Ten nodes, each of which forwards everything to three others.
        let mut watch = FloodWatch::default();
        let is_due = (1..=CHECKED_FROM.div_ceil(3)).map(|n| watch.react(n, 3));
        assert_eq!(is_due.filter(|is_due| *is_due).count(), 1, "at the last");
        let explains = |begun: u64| watch.is_explained(begun + CHECKED_FROM, 10);
        assert!(explains(CHECKED_FROM / 30), "a message for every 30");
        assert!(!explains(CHECKED_FROM / 300), "a message for every 300");
    }
}
