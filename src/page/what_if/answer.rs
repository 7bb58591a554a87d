//! The answer from all runs of a question. Harm leads, then time, and then cost. A difference counts only if chance would rarely give it.

use super::charts::Chart;
use super::outcome::outcome;
use super::results::Results;
use crate::analysis::question::Phrase;
use crate::base::english::capital;
use crate::experiments::what_if::Reading;
use crate::protocol::safeguard::{Price, Quantity, Safeguard};

/// What an answer is made from.
pub(crate) struct Evidence {
    pub safeguard: Option<&'static Safeguard>,
    /// The condition is the safeguard's danger, and not the visitor's room as it is.
    pub is_staged: bool,
    pub results: Results,
    /// The runs of a price that has a condition of its own.
    pub of_price: Option<Results>,
    /// The beginnings of sentences about the room's own value and the other: "With 3 helpers".
    pub beginnings: [String; 2],
    /// The label of each column.
    pub labels: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Answer {
    pub headline: Phrase,
    pub second_line: String,
    pub charts: [Chart; 2],
    /// The quantity of the first chart.
    pub danger: Quantity,
    /// No value of the number makes a difference in the visitor's room.
    pub is_untested: bool,
}

impl Evidence {
    pub(crate) fn answer(&self) -> Answer {
        let results = &self.results;
        let stated = self
            .safeguard
            .map_or(Quantity::Time, |safeguard| safeguard.harm);
        // Where a safeguard has no danger to meet, time is its price: a hasty verdict only looks quick.
        let time = self
            .price()
            .is_none_or(|(_, price)| price != Quantity::Time)
            .then_some(Quantity::Time);
        let of_harms = stated
            .is_harm()
            .then_some(stated)
            .into_iter()
            .chain(Quantity::HARMS);
        let dangers = Vec::from_iter(
            of_harms
                .chain([stated])
                .chain(time.filter(|_| !self.is_staged)),
        );

        let differing = dangers
            .iter()
            .copied()
            .find(|quantity| results.differs(*quantity));
        let varying = dangers
            .iter()
            .copied()
            .find(|quantity| results.varies(*quantity));
        let stated_or_else = [stated, Quantity::Shortfall]
            .into_iter()
            .find(|quantity| results.figures(*quantity).is_some());
        let danger = differing.or(varying).or(stated_or_else).unwrap_or(stated);
        let is_untested = self.safeguard.is_some() && !self.is_staged && varying.is_none();

        let price = self
            .price()
            .filter(|(results, quantity)| results.differs(*quantity));
        // A saving must not lead while the runs hint at a harm.
        let is_no_worse = |harm: &Quantity| {
            results
                .figures(*harm)
                .is_none_or(|[own, asked]| asked <= own)
        };
        let hinted = Quantity::HARMS.into_iter().find(|harm| !is_no_worse(harm));
        let leading_price = price.filter(|_| {
            differing.is_none() && !is_untested && (hinted.is_none() || self.safeguard.is_none())
        });

        let reason = self.safeguard.map(|safeguard| safeguard.reason.to_owned());
        if let Some(headline) = self
            .without_result()
            .filter(|_| !differing.is_some_and(Quantity::is_harm))
        {
            return Answer {
                headline,
                second_line: reason.unwrap_or_default(),
                charts: self.charts(danger),
                danger,
                is_untested: false,
            };
        }

        let mut headline = match (differing, leading_price, hinted) {
            _ if is_untested => Phrase {
                strong: "Nothing in your room tests this number.".to_owned(),
                rest: String::new(),
            },
            (Some(quantity), ..) => self.comparison(results, quantity),
            (None, Some((results, quantity)), _) => self.comparison(results, quantity),
            (None, None, Some(harm)) if self.safeguard.is_some() => {
                let mut phrase = self.comparison(results, harm);
                phrase.rest += " That is too close to tell.";
                phrase
            }
            (None, None, _) => Phrase {
                strong: format!(
                    "{}, little changes {}.",
                    self.beginnings[1], results.condition
                ),
                rest: String::new(),
            },
        };
        let told = differing.or(hinted.filter(|_| self.safeguard.is_some() && !is_untested));
        let remark = self
            .other_harm(told)
            .or_else(|| self.beside(results, danger).filter(|_| told.is_none()));
        headline.rest = [headline.rest]
            .into_iter()
            .chain(remark)
            .collect::<Vec<_>>()
            .join(" ")
            .trim()
            .to_owned();

        let cost = price
            .filter(|_| leading_price.is_none())
            .map(|(results, quantity)| self.cost(results, quantity));
        Answer {
            headline,
            second_line: Vec::from_iter(reason.into_iter().chain(cost).chain(self.other_costs()))
                .join(" "),
            charts: self.charts(danger),
            danger,
            is_untested,
        }
    }

    /// Returns the runs and the quantity of the price; `None` if the safeguard has none.
    fn price(&self) -> Option<(&Results, Quantity)> {
        let results = self.of_price.as_ref().unwrap_or(&self.results);
        let quantity = match self.safeguard.map(|safeguard| safeguard.price) {
            Some(Price::Of(quantity) | Price::Under(_, quantity))
                if results.figures(quantity).is_some() =>
            {
                quantity
            }
            Some(Price::Unseen(_)) => return None,
            _ if !results.differs(Quantity::Messages) && results.differs(Quantity::Bytes) => {
                Quantity::Bytes
            }
            _ => Quantity::Messages,
        };
        Some((results, quantity))
    }

    /// Says what became of the runs, if most of those of one value could not be measured.
    fn without_result(&self) -> Option<Phrase> {
        let results = &self.results;
        let failure = |column: usize| {
            let readings = results.columns[column].iter().map(|(_, reading)| reading);
            let failed = Vec::from_iter(
                readings.filter(|reading| !matches!(reading, Reading::Measured(..))),
            );
            (2 * failed.len() > results.seeds()).then(|| outcome(results.focus, failed[0]))
        };
        let side = [1, 0]
            .into_iter()
            .find_map(|side| Some((side, failure(results.compared[side])?)));
        side.map(|(side, why)| Phrase {
            strong: "Most runs cannot tell.".to_owned(),
            rest: format!("{}, {why}.", self.beginnings[side]),
        })
    }

    fn comparison(&self, results: &Results, quantity: Quantity) -> Phrase {
        let [own, asked] = results.figures(quantity).unwrap_or_default();
        let [with_own, with_asked] = &self.beginnings;
        let clause = results.clause(quantity, asked);
        let condition = &results.condition;
        if quantity.is_harm() {
            Phrase {
                strong: format!("{with_asked}, {clause}, {condition}."),
                rest: format!("{with_own}, {}.", results.in_runs(own, false)),
            }
        } else {
            Phrase {
                strong: format!(
                    "{with_asked}, {clause} instead of {}, {condition}.",
                    results.write(quantity, own)
                ),
                rest: String::new(),
            }
        }
    }

    /// Returns both figures of a quantity as a sentence that follows the headline.
    fn beside(&self, results: &Results, quantity: Quantity) -> Option<String> {
        let [own, asked] = results.figures(quantity)?;
        let clause = capital(&results.clause(quantity, asked));
        Some(match results.write(quantity, own) {
            same if same == results.write(quantity, asked) => format!("{clause}, either way."),
            _ if own == 0.0 && quantity.is_harm() => format!("{clause}, against none."),
            own => format!("{clause}, against {own}."),
        })
    }

    /// Tells of a harm that the headline does not: one that differs too, or else one that both values have.
    fn other_harm(&self, told: Option<Quantity>) -> Option<String> {
        let results = &self.results;
        let others = Quantity::HARMS
            .into_iter()
            .filter(|harm| Some(*harm) != told);
        let occurs = |harm: &Quantity| {
            results
                .figures(*harm)
                .is_some_and(|[own, asked]| own + asked > 0.0)
        };
        let harm = others.clone().find(|harm| results.differs(*harm));
        // Once one harm has a clear difference, one that has none would only distract.
        let harm = harm.or_else(|| {
            others
                .filter(|_| told.is_none_or(|told| !told.is_harm()))
                .find(occurs)
        })?;
        self.beside(results, harm)
    }

    fn cost(&self, results: &Results, quantity: Quantity) -> String {
        let [own, asked] = results.figures(quantity).unwrap_or_default();
        let condition = if self.of_price.is_some() {
            format!(", {}", results.condition)
        } else {
            String::new()
        };
        format!(
            "With the change, {} instead of {}{condition}.",
            results.clause(quantity, asked),
            results.write(quantity, own)
        )
    }

    /// Tells what the number of messages hides: that the bytes go the other way, or that one of the two never stops sending.
    fn other_costs(&self) -> Option<String> {
        let results = &self.results;
        let goes_on = results.compared.map(|column| {
            results.columns[column].iter().all(
                |(_, reading)| matches!(reading, Reading::Measured(_, cost) if cost.over.is_some()),
            )
        });
        if self.safeguard.is_some() {
            return None;
        }
        if goes_on[0] != goes_on[1] {
            return Some(format!(
                "{}, the nodes go on sending after that.",
                self.beginnings[usize::from(goes_on[1])]
            ));
        }
        let rises = |quantity| {
            results
                .figures(quantity)
                .filter(|_| results.differs(quantity))
                .map(|[own, asked]| asked > own)
        };
        self.beside(results, Quantity::Bytes).filter(|_| {
            rises(Quantity::Messages)
                .zip(rises(Quantity::Bytes))
                .is_some_and(|(a, b)| a != b)
        })
    }

    fn charts(&self, danger: Quantity) -> [Chart; 2] {
        let heading = if self.safeguard.is_some() || danger.is_harm() {
            "The danger"
        } else {
            "The time"
        };
        let price = match (
            self.price(),
            self.safeguard.map(|safeguard| safeguard.price),
        ) {
            (Some((results, quantity)), _) => {
                Chart::of("The price", results, quantity, &self.labels)
            }
            (None, price) => Chart {
                heading: "No price here",
                title: if let Some(Price::Unseen(why)) = price {
                    why.to_owned()
                } else {
                    String::new()
                },
                columns: Vec::new(),
            },
        };
        [
            Chart::of(heading, &self.results, danger, &self.labels),
            price,
        ]
    }
}
