//! The steps between the ticks of an axis.

/// Returns 1, 2, 5, 10, 20, 50, …
pub(crate) fn round_steps() -> impl Iterator<Item = u64> {
    (0..u64::MAX.ilog10()).flat_map(|zeros| [1, 2, 5].map(|digit| digit * 10_u64.pow(zeros)))
}

/// Returns the smallest round step that is at least this large.
pub(crate) fn round_step(least: u64) -> u64 {
    round_steps().find(|step| *step >= least).unwrap_or(least)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_is_one_two_or_five_times_a_power_of_ten() {
        assert_eq!(
            [0, 1, 3, 6, 11, 200, 201, u64::MAX].map(round_step),
            [1, 1, 5, 10, 20, 200, 500, u64::MAX]
        );
    }
}
