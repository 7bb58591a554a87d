//! The rules of built-in flooding that settings switch off: the invariants that this suspends, and the storm that it can cause.

use std::collections::BTreeMap;

use super::Simulation;
use crate::protocol::settings::{DEDUP, SettingId, Settings};
use crate::simulation::invariants::Invariant;

/// The fewest messages in flight that make a storm, and the number from which any needless copies do.
const STORM_MIN: usize = 256;
const HEAVY_TRAFFIC: usize = 4_096;
/// The copies of one message for each link that make a storm in lighter traffic.
const COPIES_PER_LINK: usize = 10;

/// The reason why nodes pass on copies of a message that they have had before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StormCause {
    /// They check no UUIDs.
    Unchecked,
    /// They forget UUIDs too soon.
    Forgotten,
}

impl Simulation {
    /// Returns whether the room floods without the rule of one of the [switches](crate::protocol::settings::SWITCHES).
    #[inline]
    pub(crate) fn is_switched_off(&self, switch: SettingId) -> bool {
        !self.settings.is_on(switch) && self.choice.about().floods
    }

    #[cold]
    pub(super) fn excuse_switch(&mut self, invariant: Invariant, switch: SettingId) {
        let because = || format!("the setting {} was off", switch.info().name);
        self.invariants
            .excuse(invariant, self.network.now(), because);
    }

    /// Returns whether many messages are in flight because nodes pass duplicates on. Otherwise a message crosses each link at most once
    /// in each direction, and passes each node once.
    pub(crate) fn has_storm(&self) -> bool {
        let may_forget =
            self.settings.forget().is_some() || self.settings.cache() < Settings::default().cache();
        // Forgetting is a lesson's subject, whose few thousand copies have to play through.
        let fewest = if self.is_switched_off(DEDUP) {
            STORM_MIN
        } else if self.choice.about().floods && may_forget {
            HEAVY_TRAFFIC
        } else {
            return false;
        };
        if self.network.in_flight() < fewest {
            return false;
        }

        let node_count = self.members.len();
        let mut copies = BTreeMap::new();
        let mut has_circled = false;
        for flight in self
            .network
            .flights_unsorted()
            .filter(|it| !it.waits() && !it.is_held())
        {
            if let Some(rumor) = flight.packet.rumor() {
                *copies.entry(rumor.uuid).or_insert(0_usize) += 1;
                has_circled |= flight.hops as usize > node_count;
            }
        }

        let link_count = if self.choice.knows_everybody() {
            node_count.saturating_mul(node_count.saturating_sub(1))
        } else {
            self.members
                .values()
                .map(|member| member.node.peers().len())
                .sum()
        };
        let most = copies.values().copied().max().unwrap_or(0);
        let is_heavy = copies.values().sum::<usize>() >= HEAVY_TRAFFIC;
        most / COPIES_PER_LINK > link_count || is_heavy && (most > link_count || has_circled)
    }

    /// Returns the cause of the room's storm, if it has one.
    pub(crate) fn storm_cause(&self) -> Option<StormCause> {
        let cause = if self.is_switched_off(DEDUP) {
            StormCause::Unchecked
        } else {
            StormCause::Forgotten
        };
        self.has_storm().then_some(cause)
    }

    /// Returns whether it has a storm, whose messages in flight have passed a power of two since there were `before` of them.
    pub(crate) fn has_storm_grown(&self, before: usize) -> bool {
        self.network.in_flight().checked_ilog2() > before.checked_ilog2() && self.has_storm()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::NodeId;
    use crate::protocol::settings::SWITCHES;
    use crate::test_support::rooms::Room;
    use crate::test_support::{cases, played};

    fn wave(topology: &str, settings: &str) -> Simulation {
        played(&format!(
            "set gossip off\nset peers 0\nset topology {topology}\nnew 5\n{settings}\ngossip 8001\nrun 850ms"
        ))
    }

    fn excused(run: &Simulation) -> Vec<Invariant> {
        assert_eq!(run.invariants.violations().next(), None);
        Vec::from_iter(
            Invariant::ALL
                .into_iter()
                .filter(|it| run.invariants.standing(*it).excuse.is_some()),
        )
    }

    #[test]
    fn each_switch_changes_a_wave_and_suspends_only_its_invariant() {
        for (topology, settings, sent, suspended) in [
            ("complete", "set ttl 3", 4 + 4 * 3, None),
            ("complete", "set forward off", 4, None),
            (
                "complete",
                "set ttl 3\nset dedup off",
                4 + 4 * 3 + 12 * 3,
                Some(Invariant::Floods),
            ),
            ("line", "set ttl 1", 1, None),
            ("line", "set ttl 1\nset expire off", 4, Some(Invariant::Ttl)),
        ] {
            let run = wave(topology, settings);
            assert_eq!(
                (run.network.tally().sent, excused(&run)),
                (sent, Vec::from_iter(suspended)),
                "{settings}"
            );
        }
    }

    #[test]
    fn without_versions_a_late_message_replaces_a_newer_book() {
        for (value, holders, suspended) in [("on", 5, None), ("off", 1, Some(Invariant::Versions))]
        {
            let late = "message 1 of 8001 -> 8002 delay 400ms\ngossip 8001\nbook 8001 Kim";
            let run = wave("line", &format!("set versions {value}\n{late}"));
            assert_eq!(
                (run.coverage.holders(NodeId(8001)), excused(&run)),
                (holders, Vec::from_iter(suspended))
            );
        }
    }

    #[test]
    fn a_loop_without_latency_lets_time_pass() {
        let mut run = played(
            "set gossip off\nlatency 0s\nset topology complete\nnew 4\nset dedup off\nset expire off",
        );
        crate::test_support::give(&mut run, "gossip 8001");
        assert_eq!(
            run.run_until(crate::test_support::at(1), 100_000),
            crate::simulation::Ran::ToTheEnd
        );
    }

    #[test]
    fn a_storm_needs_copies_that_multiply() {
        assert!(wave("complete", "set dedup off\nset expire off").has_storm());
        assert!(!wave("ring", "set dedup off\nset expire off").has_storm());

        let busy = played("set topology complete\nnew 20\ngossip all\nrun 150ms\nset dedup off");
        assert!(busy.network.in_flight() > HEAVY_TRAFFIC && !busy.has_storm());
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn no_other_protocol_reads_a_switch() {
        let all_off = SWITCHES
            .map(|it| format!("set {} off\n", it.info().name))
            .concat();
        for room in (0..cases(26, 234))
            .map(Room::of)
            .filter(|room| !room.lines.contains("flooding"))
        {
            let (seed, rest) = room.lines.split_once('\n').unwrap();
            let [usual, changed] = [String::new(), all_off.clone()]
                .map(|first| played(&format!("{seed}\n{first}{rest}")));
            assert_eq!(
                (usual.network.tally(), usual.invariants),
                (changed.network.tally(), changed.invariants),
                "{}",
                room.lines
            );
        }
    }
}
