//! Random message loss: independent, or in bursts.

use std::fmt;

use crate::base::ratio::Ratio;
use crate::base::rng::{Purpose, Seed, Stream, Streams};

/// Added to a message's number for the random draws of its duplicate. No link carries that many messages.
pub(crate) const SECOND_COPY: u64 = 1 << 63;

/// The seed of a run, with the streams that most messages draw from.
#[derive(Clone, Copy, Debug)]
pub(super) struct LinkDraws {
    pub(super) seed: Seed,
    pub(super) latency: Streams,
    loss: Streams,
    pub(super) drop_point: Streams,
}

impl LinkDraws {
    pub(super) const fn new(seed: Seed) -> Self {
        Self {
            seed,
            latency: Streams::new(seed, Purpose::Latency),
            loss: Streams::new(seed, Purpose::Loss),
            drop_point: Streams::new(seed, Purpose::Death),
        }
    }
}

/// The loss of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// Each message is lost with that probability, independently. That is Bernoulli loss.
    Each(Ratio),
    /// Loss in bursts (Gilbert 1960, Elliott 1963). A link is good and loses nothing, or bad and loses everything. It
    /// changes state from message to message with fixed probabilities, such that `share` of all messages are lost and
    /// the mean burst is `length` messages long.
    Burst {
        /// Below 100%.
        share: Ratio,
        /// The mean number of messages lost in succession, 2 to 1,000. At least 1 / (1 - share), the mean burst
        /// length of independent loss.
        length: u32,
    },
}

/// The longest mean burst, in messages.
pub(crate) const BURST_MAX: u32 = 1_000;

/// Returns the shortest mean length of bursts that lose a share. Independent loss has runs of about that length.
fn shortest_burst(share: Ratio) -> u32 {
    let good = Ratio::ALL.ppm() - share.ppm();
    Ratio::ALL.ppm().div_ceil(good.max(1)).max(2)
}

impl Loss {
    /// No loss.
    pub(crate) const NONE: Self = Self::Each(Ratio::NONE);

    /// Returns loss in bursts of a mean length that loses a share of all messages.
    ///
    /// # Errors
    /// Returns one sentence if the combination is impossible.
    pub(crate) fn burst(share: Ratio, length: u32) -> Result<Self, String> {
        if share == Ratio::ALL {
            return Err("a burst cannot lose 100% of the messages; write loss 100%".to_owned());
        }
        let least = shortest_burst(share);
        if least > BURST_MAX {
            return Err(format!(
                "at {share} there are hardly any gaps between bursts; write loss {share}"
            ));
        }
        if !(least..=BURST_MAX).contains(&length) {
            let why = match least {
                2 => String::new(),
                _ => format!(" at {share}, where independent loss makes bursts almost as long"),
            };
            return Err(format!(
                "{length} should be the mean length of a burst in messages, {least} to {BURST_MAX}{why}"
            ));
        }
        Ok(Self::Burst { share, length })
    }

    /// Returns the share of lost messages.
    pub(crate) fn share(self) -> Ratio {
        let (Self::Each(share) | Self::Burst { share, .. }) = self;
        share
    }

    /// Returns it with another share. Bursts stay if there can be any, and get longer if that share needs it.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn with_share(self, share: Ratio) -> Self {
        let burst = match self {
            Self::Burst { length, .. } => {
                Self::burst(share, length.max(shortest_burst(share))).ok()
            }
            Self::Each(_) => None,
        };
        burst.unwrap_or(Self::Each(share))
    }

    /// Returns whether message number `nth` of a link is lost.
    #[inline]
    pub(super) fn loses(self, draws: &LinkDraws, link: u64, nth: u64) -> bool {
        match self {
            Self::Each(Ratio::NONE) => false,
            Self::Each(share) => draws.loss.of(link).draw(nth).happens(share.ppm()),
            Self::Burst { share, length } => Self::is_bad(share, length, draws.seed, link, nth),
        }
    }

    /// Returns whether a link with bursts is in the bad state at message number `nth`.
    #[cold]
    #[inline(never)]
    fn is_bad(share: Ratio, length: u32, seed: Seed, link: u64, nth: u64) -> bool {
        // A duplicate shares the state of its original.
        let nth = nth & !SECOND_COPY;
        let draws = Stream::new(seed, Purpose::Burst, link);
        // Probabilities, out of 2^64, that a bad link becomes good with the next message, and a good one bad.
        let bad_to_good = u64::MAX / u64::from(length);
        let good_to_bad = u128::from(bad_to_good) * u128::from(share.ppm())
            / u128::from(Ratio::ALL.ppm() - share.ppm());
        let good_to_bad = u64::try_from(good_to_bad).unwrap_or(u64::MAX);
        // A draw sets the state to good, to bad, or leaves it. Only the last draw that set it matters, so no state is
        // stored, and the outcome of a message depends on its number alone.
        let lookback = 64 * u64::from(length);
        let decided = (nth.saturating_sub(lookback)..=nth).rev().find_map(|n| {
            let bits = draws.draw(n).bits();
            let is_good = bits >= u64::MAX - bad_to_good;
            (bits < good_to_bad || is_good).then_some(!is_good)
        });
        decided.unwrap_or_else(|| draws.draw(u64::MAX).happens(share.ppm()))
    }
}

impl From<Ratio> for Loss {
    fn from(share: Ratio) -> Self {
        Self::Each(share)
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Each(share) => share.fmt(f),
            Self::Burst { share, length } => write!(f, "burst {share} {length}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SEED: Seed = Seed(7);

    /// Returns for each of so many messages whether it is lost.
    fn lost_of(loss: Loss, messages: u64, link: u64) -> Vec<bool> {
        (0..messages)
            .map(|nth| loss.loses(&LinkDraws::new(SEED), link, nth))
            .collect()
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn bursts_have_the_given_share_and_mean_length() {
        for (percent, length) in [(10, 5), (30, 20), (50, 2), (1, 100)] {
            let loss = Loss::burst(Ratio::from_ppm(percent * 10_000), length).expect("a burst");
            let mut lost = 0_u64;
            let mut bursts = 0_u64;
            for link in 0..20 {
                let all = lost_of(loss, 20_000, link);
                lost += all.iter().filter(|is_lost| **is_lost).count() as u64;
                bursts += all.windows(2).filter(|pair| !pair[0] && pair[1]).count() as u64;
            }
            let share = lost as f64 / 400_000.0 * 100.0;
            let mean = lost as f64 / bursts as f64;
            // At least a few hundred bursts, so within a tenth or so.
            assert!(
                (share / f64::from(percent) - 1.0).abs() < 0.2,
                "{share}% of {loss}"
            );
            assert!(
                (mean / f64::from(length) - 1.0).abs() < 0.2,
                "{mean} for {loss}"
            );
        }
    }

    #[test]
    fn bursts_at_a_lower_share_lose_a_subset_and_depend_only_on_the_message_number() {
        let of = |percent: u32| {
            let share = Ratio::from_ppm(percent * 10_000);
            lost_of(Loss::burst(share, 8).expect("a burst"), 5_000, 3)
        };
        let few = of(5);
        let many = of(25);
        assert!(
            few.iter().zip(&many).all(|(few, many)| !few || *many),
            "not a subset"
        );
        assert!(few.contains(&true), "nothing is lost");
        assert_eq!(of(0), vec![false; 5_000]);
        let loss = Loss::burst(Ratio::from_ppm(250_000), 8).expect("a burst");
        assert_eq!(
            loss.loses(&LinkDraws::new(SEED), 3, 4_321),
            many[4_321],
            "the result depends on earlier messages"
        );
        let copies = (0..500).map(|nth| loss.loses(&LinkDraws::new(SEED), 3, nth | SECOND_COPY));
        assert_eq!(
            copies.collect::<Vec<_>>(),
            many[..500],
            "duplicates share the state of their originals"
        );
    }

    #[test]
    fn impossible_bursts_are_refused() {
        let of = |percent: u32, length| {
            Loss::burst(Ratio::from_ppm(percent * 10_000), length).map(|loss| loss.to_string())
        };
        assert_eq!(of(10, 5), Ok("burst 10% 5".to_owned()));
        assert_eq!(of(50, 2), Ok("burst 50% 2".to_owned()));
        assert_eq!(
            of(100, 5),
            Err("a burst cannot lose 100% of the messages; write loss 100%".to_owned())
        );
        let nearly_all = Loss::burst(Ratio::from_ppm(999_500), 1_000).expect_err("no length fits");
        assert!(nearly_all.ends_with("; write loss 99.95%"), "{nearly_all}");
        let range = "should be the mean length of a burst in messages";
        assert_eq!(of(10, 1), Err(format!("1 {range}, 2 to 1000")));
        assert_eq!(of(10, 1_001), Err(format!("1001 {range}, 2 to 1000")));
        assert_eq!(
            of(80, 4),
            Err(format!(
                "4 {range}, 5 to 1000 at 80%, where independent loss makes bursts almost as long"
            ))
        );
    }
}
