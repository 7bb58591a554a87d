//! The mean and spread of a measure over many trials.

use super::published::ExactResult;

/// A running mean and deviation, updated one value at a time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Estimate {
    /// The number of values.
    pub count: u64,
    /// The mean of the values.
    pub mean: f64,
    /// The sum of the squared distances from the mean.
    squares: f64,
}

impl Estimate {
    /// Adds a value.
    pub fn add(&mut self, value: f64) {
        self.count += 1;
        let off = value - self.mean;
        self.mean += off / self.count as f64;
        self.squares += off * (value - self.mean);
    }

    /// Returns the standard deviation of one trial; 0 if there was only one.
    #[must_use]
    pub fn deviation(&self) -> f64 {
        match self.count {
            0 | 1 => 0.0,
            count => (self.squares / (count - 1) as f64).sqrt(),
        }
    }

    /// Returns the standard error of the mean.
    #[must_use]
    pub fn error(&self) -> f64 {
        self.deviation() / (self.count.max(1) as f64).sqrt()
    }

    /// Returns whether the mean agrees with the exact value, within four standard errors. The exact value has an error too: it is known from 20,000
    /// trials. Returns `None` while there are too few trials.
    #[must_use]
    pub fn agrees(&self, truth: &ExactResult) -> Option<bool> {
        const TRIALS_MIN: u64 = 30;
        let count = self.count as f64;
        let allowed = 4.0 * truth.deviation * (1.0 / count + 1.0 / 20_000.0).sqrt();
        (self.count >= TRIALS_MIN).then(|| (self.mean - truth.mean).abs() <= allowed)
    }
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

    #[test]
    fn a_mean_beyond_four_standard_errors_does_not_agree() {
        let truth = ExactResult {
            mean: 5.0,
            deviation: 1.0,
        };
        let of = |mean: f64, count| Estimate {
            count,
            mean,
            squares: 0.0,
        };
        assert_eq!(of(5.0, 29).agrees(&truth), None, "too few");
        assert_eq!(of(5.39, 100).agrees(&truth), Some(true));
        assert_eq!(of(5.41, 100).agrees(&truth), Some(false));
    }
}
