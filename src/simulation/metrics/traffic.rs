//! Traffic over time: messages and bytes in spans of equal length, which doubles when there are too many.

use super::AppendList;
use crate::base::time::{SimTime, Span};

/// The most spans; when there would be more, every two are merged.
pub(crate) const SPANS_MAX: usize = 120;
/// The initial length of a span.
const SPAN: Span = Span::from_millis(100);

/// Traffic up to an instant, or within a span.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Messages sent, duplicates included.
    pub sent: u64,
    /// Messages delivered to their receivers.
    pub delivered: u64,
    /// Messages that ended in any other way.
    pub gone: u64,
    /// Bytes sent, duplicates included.
    pub bytes: u64,
}

impl Traffic {
    fn since(self, earlier: Self) -> Self {
        Self {
            sent: self.sent - earlier.sent,
            delivered: self.delivered - earlier.delivered,
            gone: self.gone - earlier.gone,
            bytes: self.bytes - earlier.bytes,
        }
    }
}

/// The traffic of a run, span by span from its beginning.
#[derive(Clone, Debug)]
pub(crate) struct TrafficSeries {
    span: Span,
    /// The total traffic at the end of each completed span.
    ends: AppendList<Traffic>,
    /// The end of the current span.
    due: SimTime,
}

impl Default for TrafficSeries {
    fn default() -> Self {
        Self {
            span: SPAN,
            ends: AppendList::default(),
            due: SimTime::ZERO + SPAN,
        }
    }
}

impl TrafficSeries {
    /// Returns whether a span ends before the next event, at `next`.
    #[inline(always)]
    pub(crate) fn is_due(&self, next: SimTime) -> bool {
        next >= self.due
    }

    /// Returns the end of the current span.
    pub(crate) fn next_at(&self) -> SimTime {
        self.due
    }

    /// Ends all spans before `next`. No event has happened since the last end, so `so_far` is the total for all of
    /// them.
    #[cold]
    pub(crate) fn note(&mut self, next: SimTime, so_far: Traffic) {
        while self.is_due(next) {
            self.ends.push(so_far);
            if self.ends.len() >= SPANS_MAX {
                // Two merged spans end where the second one did.
                self.ends.halve(1);
                self.span = self.span + self.span;
            }
            let over = self.ends.len() as u64 + 1;
            self.due = SimTime::from_micros(self.span.as_micros().saturating_mul(over));
            if self.due == SimTime::MAX {
                return;
            }
        }
    }

    /// Returns the length of the spans and the traffic in each; the last one is not over yet. `so_far` is the total up
    /// to now.
    pub(crate) fn spans(&self, so_far: Traffic) -> (Span, Vec<Traffic>) {
        let mut before = Traffic::default();
        let all = self.ends.iter().copied().chain([so_far]);
        let each = all.map(|end| end.since(std::mem::replace(&mut before, end)));
        (self.span, each.collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sent(sent: u64) -> Traffic {
        Traffic {
            sent,
            bytes: sent * 100,
            ..Traffic::default()
        }
    }

    #[test]
    fn each_span_has_its_own_traffic() {
        let mut series = TrafficSeries::default();
        let at = |ms: u64| SimTime::from_micros(ms * 1_000);
        for (next, so_far) in [(at(99), 1), (at(100), 2), (at(150), 3), (at(420), 5)] {
            if series.is_due(next) {
                series.note(next, sent(so_far));
            }
        }
        let (span, spans) = series.spans(sent(9));
        let counts: Vec<u64> = spans.iter().map(|span| span.sent).collect();
        assert_eq!(
            (span.to_string().as_str(), counts),
            ("100ms", vec![2, 3, 0, 0, 4])
        );
        assert_eq!(spans[1].bytes, 300);
    }

    #[test]
    fn merging_spans_preserves_the_totals() {
        let mut series = TrafficSeries::default();
        for n in 0..5_000_u64 {
            let next = SimTime::from_micros(n * 37_000);
            if series.is_due(next) {
                series.note(next, sent(n));
            }
            let (span, spans) = series.spans(sent(n));
            assert!(spans.len() <= SPANS_MAX);
            assert_eq!(spans.iter().map(|span| span.sent).sum::<u64>(), n);
            assert!(span.as_micros() * spans.len() as u64 > next.as_micros());
        }
        let (span, _) = series.spans(sent(5_000));
        assert_eq!(span, Span::from_millis(1_600));
        series.note(SimTime::MAX, sent(5_000));
        assert!(series.spans(sent(5_000)).1.len() <= SPANS_MAX);
    }
}
