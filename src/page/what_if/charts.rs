//! The two charts of an answer: the danger and the price, each over all values of the question.

use super::results::Results;
use crate::protocol::safeguard::Quantity;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Chart {
    pub heading: &'static str,
    /// What it counts and under which condition, or why there is nothing to count.
    pub title: String,
    pub columns: Vec<Column>,
}

/// The runs of one value.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Column {
    pub label: String,
    /// The count or the median.
    pub figure: String,
    /// Its height, from 0 to 1.
    pub height: f64,
    /// The heights of all runs, if they are times.
    pub dots: Vec<f64>,
    /// It is the room's own value, or the one that is asked about.
    pub is_compared: bool,
    /// The number in the series of the run that it opens.
    pub run: Option<u64>,
}

impl Chart {
    pub(super) fn of(
        heading: &'static str,
        results: &Results,
        quantity: Quantity,
        labels: &[String],
    ) -> Self {
        let dots = |column| {
            if quantity == Quantity::Time {
                results.values(quantity, column)
            } else {
                Vec::new()
            }
        };
        let all = (0..labels.len()).flat_map(|column| {
            dots(column)
                .into_iter()
                .chain(results.figure(quantity, column))
        });
        let top = all.fold(
            if quantity.is_harm() {
                results.seeds() as f64
            } else {
                f64::MIN_POSITIVE
            },
            f64::max,
        );

        let columns = labels.iter().enumerate().map(|(column, label)| {
            let figure = results.figure(quantity, column);
            Column {
                label: label.clone(),
                figure: figure.map_or("–".to_owned(), |figure| results.write(quantity, figure)),
                height: figure.unwrap_or(0.0) / top,
                dots: dots(column).iter().map(|value| value / top).collect(),
                is_compared: results.compared.contains(&column),
                run: results.telling_run(quantity, column),
            }
        });
        Self {
            heading,
            title: format!(
                "{}, {}",
                results.title(quantity),
                results.condition_of(quantity)
            ),
            columns: columns.collect(),
        }
    }
}
