//! Whether the rules fit under the picture.

use crate::draw::geometry::{Size, width_of};

// These sizes are in CSS pixels at the default text size. `rules.css` has the same.

const FONT: f64 = 13.0;
const LINE: f64 = 16.0;
/// The space that a rule needs beside its words, and above and below them.
const AROUND_RULE: Size = (58.0, 10.0);
/// The heading, the borders and the gap to the picture.
const AROUND_RULES: f64 = 50.0;
/// The least height of a picture whose names and titles stay apart.
const PICTURE_MIN: f64 = 236.0;

/// Returns whether a column of this size has space for the picture and these rules. `text` is the size of the page's type.
pub(crate) fn rules_fit<'a>(
    rules: impl Iterator<Item = &'a str>,
    (width, height): Size,
    text: f64,
) -> bool {
    let line_width = (width / text - AROUND_RULE.0).max(1.0);
    let heights =
        rules.map(|rule| (width_of(rule) * FONT / line_width).ceil() * LINE + AROUND_RULE.1);
    AROUND_RULES + heights.sum::<f64>() + PICTURE_MIN <= height / text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_rules_large_text_and_low_windows_fold_the_rules() {
        let fit = |rule, size, text| rules_fit([rule; 5].into_iter(), size, text);
        let short = "Ignore a message seen before";
        let long = "Learn each node's rhythm. The later its next beat, the higher your doubt.";

        assert!(fit(short, (394.0, 430.0), 1.0) && fit(long, (394.0, 570.0), 1.0));
        assert!(!fit(long, (394.0, 430.0), 1.0));
        assert!(!fit(short, (394.0, 430.0), 1.25));
        assert!(!fit(short, (394.0, 380.0), 1.0));
    }
}
