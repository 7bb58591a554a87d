//! Statistics: means, percentiles and confidence intervals.

use super::sort;

/// The number of standard deviations on each side that contain 95% of a normal distribution.
const Z: f64 = 1.96;

/// A running mean and deviation, updated one value at a time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Estimate {
    /// The number of values.
    pub count: u64,
    /// The mean of the values.
    pub mean: f64,
    /// The sum of the squared distances from the mean.
    squares: f64,
}

impl Estimate {
    /// Adds a value.
    pub(crate) fn add(&mut self, value: f64) {
        self.count += 1;
        let off = value - self.mean;
        self.mean += off / self.count as f64;
        self.squares += off * (value - self.mean);
    }

    /// Returns the standard deviation of one trial; 0 if there was only one.
    pub(crate) fn deviation(&self) -> f64 {
        match self.count {
            0 | 1 => 0.0,
            count => (self.squares / (count - 1) as f64).sqrt(),
        }
    }

    /// Returns the standard error of the mean.
    pub(crate) fn error(&self) -> f64 {
        self.deviation() / (self.count.max(1) as f64).sqrt()
    }
}

/// An estimate with its 95% confidence interval.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Interval {
    /// The lower end.
    pub low: f64,
    /// The estimate.
    pub middle: f64,
    /// The upper end.
    pub high: f64,
}

impl Interval {
    /// Returns the median of values, with the interval that their order gives.
    pub(crate) fn median(mut values: Vec<f64>) -> Self {
        sort::sort_by(&mut values, f64::total_cmp);
        let Some(last) = values.len().checked_sub(1) else {
            return Self::default();
        };
        let count = values.len() as f64;
        let off = Z * count.sqrt() / 2.0;
        let at = |rank: f64| values[(rank.max(0.0) as usize).min(last)];
        Self {
            low: at(count / 2.0 - off),
            middle: (values[last / 2] + values[values.len() / 2]) / 2.0,
            high: at((count / 2.0 + off).ceil()),
        }
    }

    /// Returns a share.
    pub(crate) fn share(hits: usize, all: usize) -> Self {
        let (middle, [low, high]) = share(hits as u64, all as u64);
        Self { low, middle, high }
    }

    /// Returns the rate of rare events, with the interval of Byar.
    pub(crate) fn rate(events: f64, exposure: f64) -> Self {
        let bound = |count: f64, off: f64| match count {
            0.0 => 0.0,
            count => count * (1.0 - 1.0 / (9.0 * count) + off / (3.0 * count.sqrt())).powi(3),
        };
        let exposure = exposure.max(f64::MIN_POSITIVE);
        Self {
            low: bound(events, -Z).max(0.0) / exposure,
            middle: events / exposure,
            high: bound(events + 1.0, Z) / exposure,
        }
    }
}

/// Returns a share and its 95% confidence interval \[Wilson1927\].
pub(crate) fn share(some: u64, all: u64) -> (f64, [f64; 2]) {
    if all == 0 {
        return (0.0, [0.0, 1.0]);
    }
    let all = all as f64;
    let share = some as f64 / all;
    let spread = Z * Z / all;
    let middle = (share + spread / 2.0) / (1.0 + spread);
    let off = Z / (1.0 + spread) * (share * (1.0 - share) / all + spread / (4.0 * all)).sqrt();
    (share, [(middle - off).max(0.0), (middle + off).min(1.0)])
}

/// Returns the nearest-rank percentile of `count` values. `sorted` holds the smallest of them; a rank beyond those gives `None`.
pub(crate) fn percentile<T: Copy>(sorted: &[T], count: usize, percent: usize) -> Option<T> {
    let rank = (count * percent).div_ceil(100).checked_sub(1)?;
    sorted.get(rank).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mean_and_deviation_match_the_textbook_formulas() {
        let mut estimate = Estimate::default();
        assert_eq!((estimate.deviation(), estimate.error()), (0.0, 0.0));
        for value in [2.0, 4.0, 4.0, 4.0, 5.0, 5.0, 7.0, 9.0] {
            estimate.add(value);
        }
        assert_eq!((estimate.count, estimate.mean), (8, 5.0));
        assert!((estimate.deviation() - (32.0_f64 / 7.0).sqrt()).abs() < 1e-12);
        assert!((estimate.error() - (32.0_f64 / 56.0).sqrt()).abs() < 1e-12);
    }
}
