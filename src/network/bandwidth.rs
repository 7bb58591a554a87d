//! The bandwidth, queue length and message order of a link.

use std::fmt;

use crate::base::time::Span;

/// The highest bandwidth limit, in bytes per second.
pub(crate) const BANDWIDTH_MAX: u64 = 1_000_000_000;
/// The longest queue of a link, in messages.
pub(crate) const QUEUE_MAX: u32 = 10_000;
/// The default queue length of a link, in messages.
pub(crate) const QUEUE_USUAL: u32 = 100;

/// The bandwidth of a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Bandwidth {
    /// Any number of messages of any size can be sent at once.
    #[default]
    Unlimited,
    /// Messages are transmitted one after another.
    Limited {
        /// Bytes per second, 1 to a billion. Too low: news is old when it arrives, or messages are dropped. Too
        /// high: no effect.
        rate: u64,
        /// The number of messages that may wait for the link, 0 to 10,000; further ones are dropped. Too low:
        /// bursts are dropped that the link could have carried. Too high: everything is late before anything is dropped
        /// (bufferbloat).
        queue: u32,
    },
}

impl Bandwidth {
    /// Writes bytes a second in the largest unit that gives a whole number.
    pub(crate) fn write_rate(rate: u64) -> String {
        match rate {
            _ if rate.is_multiple_of(1_000_000_000) => format!("{}GB/s", rate / 1_000_000_000),
            _ if rate.is_multiple_of(1_000_000) => format!("{}MB/s", rate / 1_000_000),
            _ if rate.is_multiple_of(1_000) => format!("{}kB/s", rate / 1_000),
            _ => format!("{rate}B/s"),
        }
    }

    /// Returns the time to transmit so many bytes, rounded up to a whole microsecond.
    pub(crate) fn time_for(self, bytes: u32) -> Span {
        match self {
            Self::Unlimited => Span::ZERO,
            Self::Limited { rate, .. } => {
                // At most 2^32 times a million: below 2^52.
                Span::from_micros((u64::from(bytes) * 1_000_000).div_ceil(rate.max(1)))
            }
        }
    }

    /// Parses a number of bytes per second: `64kB/s`, `1.5MB/s`, `800B/s`.
    ///
    /// # Errors
    /// Returns one sentence if the text is no bandwidth, is finer than a byte, or is out of range.
    pub(crate) fn parse_rate(text: &str) -> Result<u64, String> {
        let wrong =
            || format!("{text} is not a bandwidth; write it like 64kB/s, 1.5MB/s or 800B/s");
        let units = [("kB/s", 3), ("MB/s", 6), ("GB/s", 9), ("B/s", 0)];
        let read = |(unit, power): (&str, usize)| Some((text.strip_suffix(unit)?, power));
        let (number, power) = units.into_iter().find_map(read).ok_or_else(wrong)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
        let all_digits = |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit());
        if !all_digits(whole) || !all_digits(fraction) {
            return Err(wrong());
        }
        let fraction = fraction.trim_end_matches('0');
        if fraction.len() > power {
            return Err(format!("{text} is not a whole number of bytes per second"));
        }
        let digits = format!("{whole}{fraction:0<power$}");
        // A number that does not fit is out of range anyway.
        let rate = digits.parse::<u64>().unwrap_or(u64::MAX);
        if !(1..=BANDWIDTH_MAX).contains(&rate) {
            return Err(format!("{text} should be from 1B/s to 1GB/s, or off"));
        }
        Ok(rate)
    }
}

impl fmt::Display for Bandwidth {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::Limited { rate, queue } = *self else {
            return f.write_str("off");
        };
        f.write_str(&Self::write_rate(rate))?;
        if queue != QUEUE_USUAL {
            write!(f, " queue {queue}")?;
        }
        Ok(())
    }
}

/// Whether messages on a link can overtake each other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Order {
    /// They can, as in UDP.
    #[default]
    Free,
    /// They cannot, as in TCP: a message waits for all that were sent before it on the link (head-of-line blocking). The link is a FIFO
    /// channel.
    Kept,
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Free => "free",
            Self::Kept => "kept",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bandwidths_are_parsed_and_printed_exactly() {
        for (text, rate, written) in [
            ("64kB/s", 64_000, "64kB/s"),
            ("1.5MB/s", 1_500_000, "1500kB/s"),
            ("0.001kB/s", 1, "1B/s"),
            ("800B/s", 800, "800B/s"),
            ("1GB/s", 1_000_000_000, "1GB/s"),
            ("0.5000GB/s", 500_000_000, "500MB/s"),
        ] {
            assert_eq!(Bandwidth::parse_rate(text), Ok(rate), "{text}");
            let bandwidth = Bandwidth::Limited {
                rate,
                queue: QUEUE_USUAL,
            };
            assert_eq!(bandwidth.to_string(), written);
        }
        let short = Bandwidth::Limited { rate: 1, queue: 3 };
        assert_eq!(short.to_string(), "1B/s queue 3");
        assert_eq!(Bandwidth::Unlimited.to_string(), "off");
    }

    #[test]
    fn errors_about_bandwidths_give_examples() {
        for (text, sentence) in [
            (
                "fast",
                "fast is not a bandwidth; write it like 64kB/s, 1.5MB/s or 800B/s",
            ),
            (
                "64k",
                "64k is not a bandwidth; write it like 64kB/s, 1.5MB/s or 800B/s",
            ),
            (
                "-1B/s",
                "-1B/s is not a bandwidth; write it like 64kB/s, 1.5MB/s or 800B/s",
            ),
            ("1.5B/s", "1.5B/s is not a whole number of bytes per second"),
            ("0B/s", "0B/s should be from 1B/s to 1GB/s, or off"),
            ("1.1GB/s", "1.1GB/s should be from 1B/s to 1GB/s, or off"),
            (
                "99999999999999999999999GB/s",
                "99999999999999999999999GB/s should be from 1B/s to 1GB/s, or off",
            ),
        ] {
            assert_eq!(Bandwidth::parse_rate(text), Err(sentence.to_owned()));
        }
    }

    #[test]
    fn transmission_time_is_rounded_up() {
        let at = |rate| Bandwidth::Limited { rate, queue: 0 };
        assert_eq!(at(1_000).time_for(150), Span::from_millis(150));
        assert_eq!(at(BANDWIDTH_MAX).time_for(150), Span::from_micros(1));
        assert_eq!(at(3).time_for(1), Span::from_micros(333_334));
        assert_eq!(
            at(1).time_for(u32::MAX),
            Span::MAX.min(Span::from_secs(4_294_967_295))
        );
        assert_eq!(Bandwidth::Unlimited.time_for(u32::MAX), Span::ZERO);
    }
}
