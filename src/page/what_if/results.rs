//! The runs of a question under one condition: their figures, and whether those of two values differ by more than chance.

use crate::analysis::measures::own::Focus;
use crate::base::sort;
use crate::base::time::Span;
use crate::experiments::what_if::{Cost, Finding, Reading};
use crate::protocol::safeguard::Quantity;

/// The number of standard deviations that chance gives less than once in twenty times.
const CLEAR_DEVIATIONS: f64 = 1.96;
/// The ratio below which two medians count as the same.
const ALIKE: f64 = 1.1;
/// The same for the traffic of one node in rooms of two sizes, where the event itself is a larger share of the smaller room's.
const ALIKE_PER_NODE: f64 = 1.3;

/// A run, after its number in the series.
pub(crate) type Run = (u64, Reading);

pub(crate) struct Results {
    pub focus: Focus,
    /// The runs of each value of the question.
    pub columns: Vec<Vec<Run>>,
    /// The columns of the room's own value, and of the one that is asked about.
    pub compared: [usize; 2],
    /// The end of a sentence: "in your room".
    pub condition: String,
    /// All rooms go on talking, so that traffic is a rate. Otherwise it is the total until a room has settled.
    pub is_rate: bool,
    /// The rooms differ in size, so that traffic is that of one node.
    pub is_per_node: bool,
    /// Only some rooms go on talking. Of those, only the messages for the book count, and only until all have heard it.
    pub is_per_book: bool,
    /// The time from the event to a repair that both rooms have waited for. Times are counted from there.
    pub repair: Option<Span>,
}

impl Results {
    pub(crate) fn new(
        focus: Focus,
        columns: Vec<Vec<Run>>,
        compared: [usize; 2],
        condition: String,
    ) -> Self {
        Self {
            is_rate: !columns.iter().flatten().any(has_total),
            is_per_node: false,
            is_per_book: false,
            repair: None,
            focus,
            columns,
            compared,
            condition,
        }
    }

    /// Counts times from a repair so long after the event, if both values usually get there only after it.
    pub(crate) fn waiting_for(mut self, repair: Option<Span>) -> Self {
        let times = self.figures(Quantity::Time);
        self.repair = repair.filter(|repair| {
            times.is_some_and(|times| times.iter().all(|time| *time > repair.as_secs_f64()))
        });
        self
    }

    /// Counts only the messages for the book, if that makes a room that goes on talking comparable with one that stops.
    pub(crate) fn for_the_book(mut self) -> Self {
        let mut endless = self
            .columns
            .iter()
            .flatten()
            .filter(|run| goes_on(run))
            .filter_map(finding_of)
            .peekable();
        self.is_per_book =
            !self.is_rate && endless.peek().is_some() && endless.all(|it| it.until_heard.is_some());
        self
    }

    /// Returns the median time in seconds for which the book waits at its owner, in a column.
    pub(crate) fn wait(&self, column: usize) -> f64 {
        let findings = self.columns[column].iter().filter_map(finding_of);
        let mut waits = Vec::from_iter(findings.map(|finding| finding.wait));
        sort::sort(&mut waits);
        waits
            .get(waits.len() / 2)
            .map_or(0.0, |wait| wait.as_secs_f64())
    }

    /// Returns what a run shows of a quantity. For a harm, that is 1 or 0.
    pub(crate) fn value(&self, quantity: Quantity, reading: &Reading) -> Option<f64> {
        match (reading, quantity) {
            (Reading::Measured(finding, cost), _) => self.measured(quantity, finding, cost),
            (Reading::Storm, Quantity::Storm) | (Reading::Premature, Quantity::FalseVerdict) => {
                Some(1.0)
            }
            _ => None,
        }
    }

    fn measured(&self, quantity: Quantity, finding: &Finding, cost: &Cost) -> Option<f64> {
        let nodes = if self.is_per_node {
            finding.entries.1.max(1)
        } else {
            1
        };
        let traffic = |count: u64| {
            let of_all = if self.is_rate {
                cost.per_second(count)?
            } else {
                count as f64
            };
            Some(of_all / nodes as f64)
        };
        let is_cut_short = self.is_per_book && cost.over.is_some();
        match quantity {
            Quantity::Storm => Some(0.0),
            Quantity::FalseVerdict => Some((finding.false_verdicts > 0).into()),
            Quantity::Comeback => Some(finding.comeback.is_some().into()),
            Quantity::Shortfall => Some((finding.missing() > 0).into()),
            Quantity::LeftOut => {
                matches!(self.focus, Focus::Book(_)).then_some(finding.missing() as f64)
            }
            Quantity::Time => Some(
                (finding.time?.as_secs_f64() - self.repair.map_or(0.0, Span::as_secs_f64)).max(0.0),
            ),
            Quantity::Messages if is_cut_short => traffic(finding.until_heard?.0),
            Quantity::Copies if is_cut_short => Some(finding.until_heard?.1 as f64),
            Quantity::Bytes if self.is_per_book => None,
            Quantity::Messages => traffic(cost.messages),
            Quantity::Bytes => traffic(cost.bytes?),
            Quantity::Copies => Some(finding.copies? as f64),
            Quantity::Entries => Some(finding.entries.0 as f64 / finding.entries.1.max(1) as f64),
        }
    }

    /// Returns the values of a column in ascending order, without the runs that have none.
    pub(crate) fn values(&self, quantity: Quantity, column: usize) -> Vec<f64> {
        let mut values = Vec::from_iter(
            self.columns[column]
                .iter()
                .filter_map(|(_, reading)| self.value(quantity, reading)),
        );
        sort::sort_by(&mut values, f64::total_cmp);
        values
    }

    /// Returns the number of a column's runs with a harm, or else their median.
    pub(crate) fn figure(&self, quantity: Quantity, column: usize) -> Option<f64> {
        let values = self.values(quantity, column);
        let median = *values.get(values.len() / 2)?;
        Some(if quantity.is_harm() {
            values.iter().sum()
        } else {
            median
        })
    }

    /// Returns the figures of the room's own value and of the other.
    pub(crate) fn figures(&self, quantity: Quantity) -> Option<[f64; 2]> {
        let [own, asked] = self.compared.map(|column| self.figure(quantity, column));
        Some([own?, asked?])
    }

    pub(crate) fn differs(&self, quantity: Quantity) -> bool {
        self.differs_in(quantity, self.compared[1])
    }

    /// Returns whether most runs of both values have a harm.
    pub(crate) fn is_usual(&self, harm: Quantity) -> bool {
        self.figures(harm)
            .is_some_and(|counts| counts.iter().all(|count| 2.0 * count > self.seeds() as f64))
    }

    /// Returns the factor by which the other value's figure exceeds the room's own; `None` unless they differ.
    pub(crate) fn factor(&self, quantity: Quantity) -> Option<f64> {
        self.figures(quantity)
            .filter(|_| self.differs(quantity))
            .map(|[own, asked]| asked / own)
    }

    /// Returns whether any value differs from the room's own.
    pub(crate) fn varies(&self, quantity: Quantity) -> bool {
        (0..self.columns.len()).any(|column| self.differs_in(quantity, column))
    }

    fn differs_in(&self, quantity: Quantity, column: usize) -> bool {
        let [own, other] = [self.compared[0], column].map(|column| self.values(quantity, column));
        if own.is_empty() || other.is_empty() {
            return false;
        }
        if quantity.is_harm() {
            return shares_differ(&own, &other);
        }
        let [ours, theirs] = [&own, &other].map(|values| values[values.len() / 2]);
        let is_load = self.is_per_node && matches!(quantity, Quantity::Messages | Quantity::Bytes);
        let alike = if is_load { ALIKE_PER_NODE } else { ALIKE };
        ours.max(theirs) >= alike * ours.min(theirs) && ranks_differ(&own, &other)
    }

    /// Returns the place of the seed that shows both values best: with a harm only where it is more common, and else nearest the medians.
    pub(crate) fn telling_seed(&self, quantity: Quantity) -> usize {
        let wanted = match self.figures(quantity) {
            Some([own, asked]) if quantity.is_harm() && own != asked => {
                [own > asked, asked > own].map(f64::from)
            }
            Some(counts) if quantity.is_harm() => {
                counts.map(|count| f64::from(2.0 * count > self.seeds() as f64))
            }
            figures => figures.unwrap_or_default(),
        };
        let distance = |seed: &usize| {
            let runs = self
                .compared
                .iter()
                .map(|column| &self.columns[*column][*seed]);
            runs.zip(wanted)
                .map(|(run, wanted)| self.distance(quantity, run, wanted))
                .sum::<f64>()
        };
        (0..self.seeds())
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
            .unwrap_or(0)
    }

    /// Returns the number in the series of a column's run with the harm, or else of the one nearest the median.
    pub(crate) fn telling_run(&self, quantity: Quantity, column: usize) -> Option<u64> {
        let wanted = if quantity.is_harm() {
            1.0
        } else {
            self.figure(quantity, column).unwrap_or(0.0)
        };
        let distance = |run: &Run| self.distance(quantity, run, wanted);
        Some(
            self.columns[column]
                .iter()
                .min_by(|a, b| distance(a).total_cmp(&distance(b)))?
                .0,
        )
    }

    fn distance(&self, quantity: Quantity, (_, reading): &Run, wanted: f64) -> f64 {
        self.value(quantity, reading)
            .map_or(f64::INFINITY, |value| {
                (value - wanted).abs() / wanted.max(1.0)
            })
    }

    pub(crate) fn seeds(&self) -> usize {
        self.columns[0].len()
    }
}

/// Returns whether the nodes of a run have stopped telling, so that its cost is a total.
pub(super) fn has_total((_, reading): &Run) -> bool {
    matches!(reading, Reading::Measured(_, Cost { over: None, .. }))
}

/// Returns whether the nodes of a run were still telling at its end.
pub(super) fn goes_on((_, reading): &Run) -> bool {
    matches!(reading, Reading::Measured(_, Cost { over: Some(_), .. }))
}

fn finding_of((_, reading): &Run) -> Option<&Finding> {
    match reading {
        Reading::Measured(finding, _) => Some(finding),
        _ => None,
    }
}

/// The z-test for two proportions.
fn shares_differ(ours: &[f64], theirs: &[f64]) -> bool {
    let [(a, m), (b, n)] =
        [ours, theirs].map(|values| (values.iter().sum::<f64>(), values.len() as f64));
    let pooled = (a + b) / (m + n);
    (a / m - b / n).abs()
        > CLEAR_DEVIATIONS * (pooled * (1.0 - pooled) * (1.0 / m + 1.0 / n)).sqrt()
}

/// The Mann-Whitney test. A tie counts half.
fn ranks_differ(ours: &[f64], theirs: &[f64]) -> bool {
    let pairs = ours
        .iter()
        .flat_map(|our| theirs.iter().map(move |their| our.total_cmp(their)));
    let lead = pairs.map(|order| f64::from(order as i8) / 2.0).sum::<f64>();
    let [m, n] = [ours.len() as f64, theirs.len() as f64];
    lead.abs() > CLEAR_DEVIATIONS * (m * n * (m + n + 1.0) / 12.0).sqrt()
}
