//! Randomness as a function: every draw is computed from the seed, its purpose, the drawing node or
//! link, and a count, and from nothing else.
//!
//! There is no generator with a changing state, so the order of work cannot change a result, and adding
//! a node or changing the loss on one link changes no other draw. The scheme is the counter-based one of
//! \[Salmon2011\] with the output function of SplitMix64 \[Steele2014\]: a stream's key is mixed from
//! the seed, the purpose and the drawer (`who`), and draw number `n` is the mix of `key + n · φ`.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The origin of a run's randomness: two runs with the same seed and the same commands are the same run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Seed(pub u64);

impl Seed {
    /// Returns the seed of the `nth` run of a series.
    #[must_use]
    pub fn nth(self, nth: u64) -> Self {
        Self(Stream::new(self, Purpose::Seed, 0).draw(nth).bits())
    }
}

impl fmt::Display for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The purpose of a draw. Draws for different purposes are independent.
///
/// The numbers are part of the meaning of a recording: never renumber, only add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum Purpose {
    /// The id of a message; who: its author.
    Uuid = 1,
    /// The name of a node created automatically; who: its port.
    Name = 2,
    /// The first favourite book of a node; who: its port.
    Favourite = 3,
    /// A new favourite; who: the node.
    Repick = 4,
    /// The first firing of a node's timer within its period; who: the node and its incarnation.
    Phase = 5,
    /// The peers that a node keeps of those offered; who: the node.
    Peers = 6,
    /// The peers of new nodes; who: the number of nodes there were before.
    Topology = 7,
    /// The loss of a message; who: the link.
    Loss = 8,
    /// The latency of a message; who: the link.
    Latency = 9,
    /// The point at which a lost message disappears in the picture; who: the link.
    Death = 10,
    /// Scenario seeds drawn from another seed.
    Seed = 11,
    /// The duplication of a message; who: the link.
    Duplicate = 12,
    /// The beginning and end of bursts of loss; who: the link.
    Burst = 13,
    /// The next crash under churn, and the node that a schedule picks; who: the schedule.
    Churn = 20,
    /// The lie that a lying node tells; who: the node.
    Lie = 21,
    /// A random choice of a protocol; who: the node. The protocol, its purpose and a count are mixed in.
    Choice = 30,
    /// The id of a rumor that is the same for all nodes that tell it; who: its origin.
    Rumor = 31,
    /// The time of a node's next round, if rounds are random; who: the node.
    Round = 32,
}

/// 2^64 divided by the golden ratio: the increment of SplitMix64.
pub(crate) const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

/// Mixes the bits of `z` so that every input bit changes about half of the output's bits: SplitMix64's
/// finaliser.
pub(crate) const fn mix(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// The streams of one purpose. Keeping them halves the cost of a draw.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Streams {
    key: u64,
}

impl Streams {
    pub(crate) const fn new(seed: Seed, purpose: Purpose) -> Self {
        let key =
            mix(seed.0.wrapping_add(GOLDEN)).wrapping_add((purpose as u64).wrapping_mul(GOLDEN));
        Self { key: mix(key) }
    }

    /// Returns the stream of `who`.
    pub(crate) const fn of(self, who: u64) -> Stream {
        Stream {
            key: mix(self.key.wrapping_add(who.wrapping_mul(GOLDEN))),
        }
    }
}

/// A sequence of draws for one purpose and one drawer, addressed by number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stream {
    key: u64,
}

impl Stream {
    /// Returns the stream of `who` for `purpose`.
    #[must_use]
    pub const fn new(seed: Seed, purpose: Purpose, who: u64) -> Self {
        Streams::new(seed, purpose).of(who)
    }

    /// Returns the substream for one of several things.
    #[must_use]
    pub const fn inner(self, what: u64) -> Self {
        Self {
            key: mix(self.key ^ mix(what.wrapping_add(GOLDEN))),
        }
    }

    /// Returns draw number `n`, counted from 0.
    #[must_use]
    pub const fn draw(self, n: u64) -> Draw {
        Draw(mix(self
            .key
            .wrapping_add(n.wrapping_add(1).wrapping_mul(GOLDEN))))
    }

    /// Returns `items` in random order, using the draws from number `from` on (the Fisher-Yates
    /// shuffle).
    #[must_use]
    pub fn shuffled<T>(self, from: u64, mut items: Vec<T>) -> Vec<T> {
        for (n, last) in (1..items.len()).rev().enumerate() {
            let bound = u32::try_from(last + 1).unwrap_or(u32::MAX);
            let other = self.draw(from + n as u64).below(bound);
            items.swap(last, other as usize);
        }
        items
    }
}

/// One draw: 64 random bits, and ways to use them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Draw(u64);

impl Draw {
    /// Returns the draw that exceeds `ppm` of a million possible ones.
    #[must_use]
    pub const fn at(ppm: u32) -> Self {
        Self(u64::MAX / 1_000_000 * ppm as u64)
    }

    /// Returns all 64 bits.
    #[must_use]
    pub const fn bits(self) -> u64 {
        self.0
    }

    /// Returns a number from 0 to `bound - 1`, all equally likely to within 2^-32; 0 if `bound` is 0.
    ///
    /// 64 bits are scaled down to at most 32, so the bias is far smaller than the one of a remainder,
    /// and than any run can show.
    #[must_use]
    pub const fn below(self, bound: u32) -> u32 {
        if cfg!(target_pointer_width = "64") {
            return ((self.0 as u128 * bound as u128) >> 64) as u32;
        }
        // The same in halves: WebAssembly has no wider multiplication.
        let high = self.0 >> 32;
        let low = self.0 as u32 as u64;
        ((high * bound as u64 + ((low * bound as u64) >> 32)) >> 32) as u32
    }

    /// Returns true with probability `ppm` in a million.
    ///
    /// A draw that returns true for a probability also does so for every higher one.
    #[must_use]
    pub const fn happens(self, ppm: u32) -> bool {
        self.below(1_000_000) < ppm
    }

    /// Returns the greatest bits for which [`happens`](Self::happens) returns true; `None`: there are
    /// none. For millions of draws with the same probability, a comparison is faster than scaling each.
    #[must_use]
    pub const fn last_that_happens(ppm: u32) -> Option<u64> {
        match ppm {
            0 => None,
            1..1_000_000 => Some((((ppm as u128) << 64).div_ceil(1_000_000) - 1) as u64),
            1_000_000.. => Some(u64::MAX),
        }
    }
}

/// A running hash of everything that happens in a run: equal runs have equal fingerprints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fingerprint(u64);

impl Fingerprint {
    /// Returns the fingerprint of an empty run.
    #[must_use]
    pub(crate) const fn new(seed: Seed) -> Self {
        Self(mix(seed.0 ^ GOLDEN))
    }

    /// Adds a word.
    pub(crate) const fn add(&mut self, word: u64) {
        self.0 = mix(self.0 ^ word).wrapping_add(GOLDEN);
    }

    /// Adds a text, its length first so that two texts cannot be confused with their concatenation.
    pub(crate) fn add_text(&mut self, text: &str) {
        self.add(text.len() as u64);
        for chunk in text.as_bytes().chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.add(u64::from_le_bytes(word));
        }
    }
}

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_below_a_bound_is_the_top_of_the_whole_product() {
        let stream = Stream::new(Seed(1), Purpose::Loss, 0);
        for draw in (0..100).map(|n| stream.draw(n)).chain([Draw(u64::MAX)]) {
            for bound in [0, 1, 1_000_000, u32::MAX] {
                let product = u128::from(draw.bits()) * u128::from(bound);
                assert_eq!(u128::from(draw.below(bound)), product >> 64);
            }
        }
    }

    const SEED: Seed = Seed(42);

    #[test]
    fn draws_never_change_because_recordings_depend_on_them() {
        let stream = Stream::new(SEED, Purpose::Loss, 81);
        assert_eq!(
            [0, 1, 2].map(|n| stream.draw(n).bits()),
            [
                1_695_404_976_989_547_561,
                7_012_971_149_535_365_234,
                15_001_502_964_309_817_617
            ],
            "a change here changes the meaning of every recording"
        );
    }

    #[test]
    fn the_finaliser_is_splitmix64s() {
        // The first two outputs of SplitMix64 seeded with 0, from its authors' reference code.
        assert_eq!(mix(GOLDEN), 0xe220_a839_7b1d_cdaf);
        assert_eq!(mix(GOLDEN.wrapping_mul(2)), 0x6e78_9e6a_a1b9_65f4);
    }

    #[test]
    fn streams_differ_by_seed_purpose_and_drawer() {
        let first = |seed, purpose, who| Stream::new(Seed(seed), purpose, who).draw(0).bits();
        let all = [
            first(1, Purpose::Loss, 1),
            first(2, Purpose::Loss, 1),
            first(1, Purpose::Latency, 1),
            first(1, Purpose::Loss, 2),
        ];
        for (i, a) in all.iter().enumerate() {
            assert!(
                !all[i + 1..].contains(a),
                "two streams begin alike: {all:x?}"
            );
        }
    }

    #[test]
    fn draws_below_a_bound_cover_it_evenly() {
        let stream = Stream::new(SEED, Purpose::Peers, 0);
        let mut counts = [0_u32; 10];
        for n in 0..100_000 {
            counts[stream.draw(n).below(10) as usize] += 1;
        }
        // Chi-square with 9 degrees of freedom: one seed in a thousand exceeds 27.9; this seed is fixed.
        let chi_square: f64 = counts
            .iter()
            .map(|&c| (f64::from(c) - 10_000.0).powi(2) / 10_000.0)
            .sum();
        assert!(chi_square < 27.9, "{chi_square} from {counts:?}");
    }

    #[test]
    fn a_probability_of_zero_never_happens_and_of_one_always() {
        let stream = Stream::new(SEED, Purpose::Loss, 0);
        assert!(
            (0..1_000).all(|n| !stream.draw(n).happens(0)),
            "0 ppm happened"
        );
        assert!(
            (0..1_000).all(|n| stream.draw(n).happens(1_000_000)),
            "10^6 ppm failed"
        );
    }

    #[test]
    fn the_greatest_bits_that_happen_are_exact() {
        assert_eq!(Draw::last_that_happens(0), None);
        for ppm in [
            1, 3, 30_000, 333_333, 500_000, 999_999, 1_000_000, 2_000_000,
        ] {
            let last = Draw::last_that_happens(ppm).expect("it happens");
            assert!(Draw(last).happens(ppm), "{ppm}");
            let next = last.checked_add(1);
            assert_eq!(next.is_none(), ppm >= 1_000_000, "{ppm}");
            assert!(next.is_none_or(|next| !Draw(next).happens(ppm)), "{ppm}");
        }
    }

    #[test]
    fn a_shuffle_keeps_every_item() {
        let mut items = Stream::new(SEED, Purpose::Peers, 7).shuffled(0, (0..50).collect());
        assert_ne!(items, (0..50).collect::<Vec<_>>(), "nothing moved");
        items.sort_unstable();
        assert_eq!(items, (0..50).collect::<Vec<_>>());
    }

    #[test]
    fn a_fingerprint_distinguishes_texts_and_their_boundaries() {
        let of = |texts: &[&str]| {
            let mut fingerprint = Fingerprint::new(SEED);
            texts.iter().for_each(|t| fingerprint.add_text(t));
            fingerprint
        };
        assert_ne!(of(&["ab", "c"]), of(&["a", "bc"]));
        assert_ne!(of(&["a"]), of(&["a\0"]));
        assert_eq!(of(&["gatsby"]), of(&["gatsby"]));
    }
}
