//! Link latency: drawn from a distribution, interpolated from a table of quantiles, or given by two places.

use std::fmt;
use std::sync::Arc;

use crate::base::quantile;
use crate::base::ratio::Ratio;
use crate::base::rng::Draw;
use crate::base::time::Span;

/// The longest latency.
pub(crate) const LATENCY_MAX: Span = Span::from_secs(3_600);

/// The latency of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Latency {
    /// The same for every message; at most an hour. At zero everything happens at one instant, in order.
    Constant(Span),
    /// Uniformly distributed from `min` to `max`, both included. Messages overtake each other.
    Uniform {
        /// At most `max`.
        min: Span,
        /// At most an hour.
        max: Span,
    },
    /// Normally distributed, and clamped to the range from zero to an hour.
    Normal {
        /// At most an hour.
        mean: Span,
        /// At most an hour.
        sd: Span,
    },
    /// Exponentially distributed: most are short, a few several times the mean. Clamped to an hour.
    Exponential {
        /// At most an hour.
        mean: Span,
    },
    /// Lognormally distributed, which is close to round trips on a real network: half take less than the median, one in
    /// a hundred more than `p99`. Clamped to an hour.
    Lognormal {
        /// Above zero.
        median: Span,
        /// At least the median; at most an hour.
        p99: Span,
    },
    /// Given by a table of measured quantiles, with linear interpolation.
    Empirical(Quantiles),
    /// As measured between the cities of the two nodes; see [`City`](super::City).
    Cities,
    /// Proportional to the distance between the regions of the two nodes, plus a constant.
    Regions,
}

/// The most entries of a table of quantiles.
pub(crate) const QUANTILES_MAX: usize = 32;

/// A table of quantiles: each share of the messages, and the latency that it does not exceed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quantiles(Arc<[(Ratio, Span)]>);

impl Quantiles {
    /// Returns a table of quantiles.
    ///
    /// # Errors
    /// Returns one sentence unless there are 2 to [`QUANTILES_MAX`] entries, the shares rise from 0% to 100%, and the
    /// latencies never fall nor exceed [`LATENCY_MAX`].
    pub(crate) fn new(entries: &[(Ratio, Span)]) -> Result<Self, String> {
        if !(2..=QUANTILES_MAX).contains(&entries.len()) {
            return Err(format!(
                "a table of quantiles has 2 to {QUANTILES_MAX} entries, like 0%:5ms 50%:20ms 100%:400ms; this one has {}",
                entries.len()
            ));
        }
        let shares = [entries[0].0, entries[entries.len() - 1].0];
        if shares != [Ratio::NONE, Ratio::ALL] {
            return Err(format!(
                "the shares should go from 0% to 100%, not from {} to {}",
                shares[0], shares[1]
            ));
        }
        for pair in entries.windows(2) {
            let [(low, sooner), (high, later)] = [pair[0], pair[1]];
            if low >= high {
                return Err(format!("the shares should rise, but {high} follows {low}"));
            }
            if sooner > later {
                return Err(format!(
                    "the times should not fall, but {high}:{later} follows {low}:{sooner}"
                ));
            }
        }
        let longest = entries[entries.len() - 1].1;
        if longest > LATENCY_MAX {
            return Err(format!(
                "{longest} is too long for a latency; the maximum is {LATENCY_MAX}"
            ));
        }
        Ok(Self(Arc::from(entries)))
    }

    /// Returns its entries, in order.
    pub(crate) fn entries(&self) -> &[(Ratio, Span)] {
        &self.0
    }

    /// Returns the quantile for a random draw, interpolated with integers and rounded down.
    fn sample(&self, draw: Draw) -> Span {
        // The draw as a share, in units of 2^-32 ppm: below 2^52.
        let share = ((u128::from(draw.bits()) * 1_000_000) >> 32) as u64;
        let scaled_share = |entry: &(Ratio, Span)| u64::from(entry.0.ppm()) << 32;
        let above = self.0.partition_point(|entry| scaled_share(entry) <= share);
        // The first share is 0%, and no draw reaches the last, 100%.
        let low = self.0[above - 1];
        let high = self.0[above];
        let offset = u128::from(share - scaled_share(&low));
        let width = u128::from(scaled_share(&high) - scaled_share(&low));
        let more = u128::from(high.1.as_micros() - low.1.as_micros()) * offset / width;
        // At most the difference between the two quantiles.
        low.1 + Span::from_micros(more as u64)
    }
}

impl Latency {
    /// The default.
    pub(crate) const USUAL: Self = Self::Constant(Span::from_millis(100));

    /// Returns the latency for a random draw. Zero for cities and regions, where it is not random.
    pub(crate) fn sample(&self, draw: Draw) -> Span {
        match self.uniform_range() {
            Some((least, count)) => least + Span::from_micros(draw.below(count).into()),
            None => self.sample_by_table(draw),
        }
    }

    /// Returns the least latency and the number of possible microseconds from there on, if all are equally likely.
    #[inline(always)]
    pub(super) fn uniform_range(&self) -> Option<(Span, u32)> {
        match *self {
            Self::Constant(span) => Some((span, 1)),
            Self::Uniform { min, max } => {
                let count = max.as_micros().saturating_sub(min.as_micros()) + 1;
                Some((min, u32::try_from(count).unwrap_or(u32::MAX)))
            }
            Self::Normal { .. }
            | Self::Exponential { .. }
            | Self::Lognormal { .. }
            | Self::Empirical(_)
            | Self::Cities
            | Self::Regions => None,
        }
    }

    /// Returns the latency for a random draw, by tables of quantiles.
    #[inline(never)]
    fn sample_by_table(&self, draw: Draw) -> Span {
        match *self {
            Self::Constant(span) => span,
            Self::Uniform { min, .. } => min,
            Self::Empirical(ref quantiles) => quantiles.sample(draw),
            Self::Cities | Self::Regions => Span::ZERO,
            Self::Normal { mean, sd } => {
                let [mean, sd] = [mean, sd].map(|span| i128::from(span.as_micros()));
                let micros = mean + ((sd * i128::from(quantile::normal(draw))) >> 24);
                let micros = u64::try_from(micros.max(0)).unwrap_or(u64::MAX);
                Span::from_micros(micros).min(LATENCY_MAX)
            }
            Self::Exponential { mean } => {
                let product =
                    u128::from(mean.as_micros()) * u128::from(quantile::exponential(draw));
                let micros = u64::try_from(product >> 32).unwrap_or(u64::MAX);
                Span::from_micros(micros).min(LATENCY_MAX)
            }
            Self::Lognormal { median, p99 } => {
                let [median, p99, most] = [median, p99, LATENCY_MAX].map(Span::as_micros);
                Span::from_micros(quantile::lognormal(draw, median, p99, most))
            }
        }
    }

    /// Returns the 99th percentile. Zero for cities and regions, where the two nodes decide.
    pub(crate) fn usual_most(&self) -> Span {
        self.sample(Draw::at(990_000))
    }

    /// Returns the shortest latency possible. Zero for cities and regions, where the two nodes decide.
    pub(crate) fn min(&self) -> Span {
        match *self {
            Self::Constant(span) => span,
            Self::Uniform { min, .. } => min,
            Self::Empirical(ref quantiles) => quantiles.0[0].1,
            Self::Normal { .. }
            | Self::Exponential { .. }
            | Self::Lognormal { .. }
            | Self::Cities
            | Self::Regions => Span::ZERO,
        }
    }
}

impl fmt::Display for Latency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Constant(span) => span.fmt(f),
            Self::Uniform { min, max } => write!(f, "uniform {min}..{max}"),
            Self::Normal { mean, sd } => write!(f, "normal {mean} {sd}"),
            Self::Exponential { mean } => write!(f, "exponential {mean}"),
            Self::Lognormal { median, p99 } => write!(f, "lognormal {median} {p99}"),
            Self::Empirical(quantiles) => {
                f.write_str("empirical")?;
                let mut entries = quantiles.entries().iter();
                entries.try_for_each(|(share, span)| write!(f, " {share}:{span}"))
            }
            Self::Cities => f.write_str("cities"),
            Self::Regions => f.write_str("regions"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::{Purpose, Seed, Stream};

    const SEED: Seed = Seed(7);

    #[test]
    fn uniform_latency_includes_both_ends_of_its_range() {
        let latency = Latency::Uniform {
            min: Span::from_micros(10),
            max: Span::from_micros(13),
        };
        let stream = Stream::new(SEED, Purpose::Latency, 0);
        let mut counts = [0; 4];
        for n in 0..4_000 {
            counts[(latency.sample(stream.draw(n)).as_micros() - 10) as usize] += 1;
        }
        assert!(
            counts.iter().all(|c| (900..1_100).contains(c)),
            "{counts:?}"
        );
    }

    #[test]
    fn latencies_follow_their_distribution_and_stay_within_bounds() {
        let ms = Span::from_millis;
        let stream = Stream::new(SEED, Purpose::Latency, 1);
        let sorted = |latency: Latency| {
            let mut all: Vec<Span> = (0..20_000)
                .map(|n| latency.sample(stream.draw(n)))
                .collect();
            all.sort_unstable();
            assert!(
                all[0] >= latency.min() && all[19_999] <= LATENCY_MAX,
                "{latency}"
            );
            all
        };
        let near = |span: Span, expected: u64| span.as_micros().abs_diff(expected) * 20 < expected;
        let normal = sorted(Latency::Normal {
            mean: ms(100),
            sd: ms(20),
        });
        assert!(near(normal[10_000], 100_000), "{}", normal[10_000]);
        assert!(near(normal[16_827], 120_000), "{}", normal[16_827]);
        let exponential = sorted(Latency::Exponential { mean: ms(100) });
        assert!(near(exponential[10_000], 69_315), "{}", exponential[10_000]);
        assert!(
            near(exponential[18_000], 230_259),
            "{}",
            exponential[18_000]
        );
        let lognormal = sorted(Latency::Lognormal {
            median: ms(50),
            p99: ms(400),
        });
        assert!(near(lognormal[10_000], 50_000), "{}", lognormal[10_000]);
        assert!(
            lognormal[19_800] > ms(350) && lognormal[19_800] < ms(450),
            "{}",
            lognormal[19_800]
        );
        let wide = sorted(Latency::Normal {
            mean: ms(1),
            sd: LATENCY_MAX,
        });
        assert_eq!((wide[0], wide[19_999]), (Span::ZERO, LATENCY_MAX));
        sorted(Latency::Exponential { mean: LATENCY_MAX });
    }

    #[test]
    fn latency_draws_never_change_because_recordings_depend_on_them() {
        let ms = Span::from_millis;
        let stream = Stream::new(SEED, Purpose::Latency, 1);
        let first =
            |latency: Latency| [0, 1, 2].map(|n| latency.sample(stream.draw(n)).as_micros());
        let all = [
            first(Latency::Normal {
                mean: ms(100),
                sd: ms(20),
            }),
            first(Latency::Exponential { mean: ms(100) }),
            first(Latency::Lognormal {
                median: ms(50),
                p99: ms(400),
            }),
        ];
        assert_eq!(
            all,
            [
                [115_228, 101_496, 100_594],
                [149_971, 75_470, 71_721],
                [98_752, 53_459, 51_345]
            ],
            "a change here changes what every recording means"
        );
    }

    fn table(text: &str) -> Result<Quantiles, String> {
        let entry = |word: &str| {
            let (share, span) = word.split_once(':')?;
            Some((Ratio::parse(share).ok()?, Span::parse(span).ok()?))
        };
        let entries: Option<Vec<_>> = text.split_whitespace().map(entry).collect();
        Quantiles::new(&entries.expect(text))
    }

    #[test]
    fn an_empirical_latency_interpolates_linearly_between_its_quantiles() {
        let text = "0%:5ms 50%:20ms 90%:60ms 90.01%:60ms 100%:400ms";
        let latency = Latency::Empirical(table(text).expect(text));
        assert_eq!(latency.to_string(), format!("empirical {text}"));
        assert!(
            table("0%:5ms 100%:3600s").is_ok(),
            "the longest latency allowed"
        );
        assert_eq!(latency.min(), Span::from_millis(5));
        let stream = Stream::new(SEED, Purpose::Latency, 3);
        const DRAWS: u64 = 100_000;
        let mut all: Vec<u64> = (0..DRAWS)
            .map(|n| latency.sample(stream.draw(n)).as_micros())
            .collect();
        all.sort_unstable();
        assert!(all[0] >= 5_000 && all[DRAWS as usize - 1] < 400_000);
        // Also halfway between two entries: 25% is 12.5 ms, 95% about 230 ms.
        for (micros, ppm) in [
            (12_500, 250_000),
            (20_000, 500_000),
            (40_000, 700_000),
            (60_000, 900_100),
            (229_830, 950_000),
        ] {
            let found = all.partition_point(|v| *v <= micros) as f64 / DRAWS as f64;
            let p = f64::from(ppm) / 1e6;
            let error = 4.0 * (p * (1.0 - p) / DRAWS as f64).sqrt();
            assert!(
                (found - p).abs() <= error,
                "{found} up to {micros}, not {p}"
            );
        }
        let first = [0, 1, 2].map(|n| latency.sample(stream.draw(n)).as_micros());
        assert_eq!(
            first,
            [15_047, 25_394, 45_612],
            "a change here changes what every recording means"
        );
        let flat = table("0%:7ms 100%:7ms").expect("a flat table");
        let flat = Latency::Empirical(flat);
        assert!((0..100).all(|n| flat.sample(stream.draw(n)) == Span::from_millis(7)));
    }

    #[test]
    fn an_invalid_table_of_quantiles_is_refused() {
        let many: Vec<String> = (0..33).map(|n| format!("{n}%:1s")).collect();
        for (text, sentence) in [
            (
                "0%:5ms",
                "a table of quantiles has 2 to 32 entries, like 0%:5ms 50%:20ms 100%:400ms; this one has 1",
            ),
            (
                &*many.join(" "),
                "a table of quantiles has 2 to 32 entries, like 0%:5ms 50%:20ms 100%:400ms; this one has 33",
            ),
            (
                "1%:5ms 100%:6ms",
                "the shares should go from 0% to 100%, not from 1% to 100%",
            ),
            (
                "0%:5ms 99%:6ms",
                "the shares should go from 0% to 100%, not from 0% to 99%",
            ),
            (
                "0%:5ms 50%:6ms 50%:7ms 100%:9ms",
                "the shares should rise, but 50% follows 50%",
            ),
            (
                "0%:5ms 50%:4ms 100%:9ms",
                "the times should not fall, but 50%:4ms follows 0%:5ms",
            ),
            (
                "0%:5ms 100%:2h",
                "2h is too long for a latency; the maximum is 1h",
            ),
        ] {
            assert_eq!(table(text).map(|_| ()), Err(sentence.to_owned()), "{text}");
        }
    }
}
