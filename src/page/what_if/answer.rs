//! The answer from all runs of a question. Harm leads, then time, and then cost. A difference counts only if chance would rarely give it.

use super::charts::Chart;
use super::outcome::outcome;
use super::results::{Results, goes_on, has_total};
use crate::analysis::question::Phrase;
use crate::base::english::capital;
use crate::base::time::Span;
use crate::experiments::what_if::Reading;
use crate::protocol::safeguard::{Price, Quantity, Safeguard};

/// What an answer is made from.
pub(crate) struct Evidence {
    pub safeguard: Option<&'static Safeguard>,
    /// The condition is the safeguard's danger, and not the visitor's room as it is.
    pub is_staged: bool,
    /// The book or the crash that is measured is the visitor's, and was not added.
    pub has_visitors_event: bool,
    pub results: Results,
    /// The runs of a price that has a condition of its own.
    pub of_price: Option<Results>,
    /// The beginnings of sentences about the room's own value and the other: "With 3 helpers".
    pub beginnings: [String; 2],
    /// A fact about the rooms that bears on their harm, as a sentence.
    pub circumstance: Option<String>,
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
    /// See [`Results::repair`].
    pub repair: Option<Span>,
}

/// What the headline is about.
#[derive(Clone, Copy, PartialEq)]
enum Lead {
    /// A harm or a time that differs clearly.
    Danger(Quantity),
    /// A harm that the other value has a little more often. A saving must not lead then.
    Hint(Quantity),
    Price,
    Untested,
    NoDifference,
}

impl Evidence {
    pub(crate) fn answer(&self) -> Answer {
        let lead = self.lead();
        let danger = self.charted(lead);
        let reason = self.safeguard.map(|safeguard| safeguard.reason.to_owned());
        let failure = self
            .without_result()
            .filter(|_| !matches!(lead, Lead::Danger(harm) if harm.is_harm()));

        let has_cost = failure.is_none() && !matches!(lead, Lead::Price | Lead::Untested);
        let costs = [
            self.cost().filter(|_| has_cost),
            self.opposite_cost().filter(|_| has_cost),
            self.steady_load(),
            self.endless_talk(),
        ];
        Answer {
            is_untested: lead == Lead::Untested && failure.is_none(),
            headline: failure.unwrap_or_else(|| self.headline(lead, danger)),
            second_line: Vec::from_iter(
                reason
                    .into_iter()
                    .chain(self.circumstance.clone())
                    .chain(costs.into_iter().flatten()),
            )
            .join(" "),
            charts: self.charts(danger),
            danger,
            repair: self.results.repair,
        }
    }

    /// Returns what the protocol's file names as the danger. Any other question is about time, unless a harm differs.
    fn stated(&self) -> Quantity {
        self.safeguard
            .map_or(Quantity::Time, |safeguard| safeguard.harm)
    }

    /// Returns what may be the danger, the worst first.
    fn dangers(&self) -> impl Iterator<Item = Quantity> {
        let stated = self.stated();
        // Where time is the price, a hasty verdict only looks quick.
        let has_time = !self.is_staged && !self.is_price_time();
        let harms = stated
            .is_harm()
            .then_some(stated)
            .into_iter()
            .chain(Quantity::HARMS);
        // If most runs of both values leave somebody out, it still matters how many.
        let left_out = self
            .results
            .is_usual(Quantity::Shortfall)
            .then_some(Quantity::LeftOut);
        harms
            .chain(left_out)
            .chain([stated])
            .chain(has_time.then_some(Quantity::Time))
    }

    fn lead(&self) -> Lead {
        let results = &self.results;
        let is_worse = |harm: &Quantity| {
            results
                .figures(*harm)
                .is_some_and(|[own, asked]| asked > own)
        };
        // A safeguard that fails with both values would look like waste.
        let has_failed =
            self.safeguard.is_some() && self.stated().is_harm() && results.is_usual(self.stated());
        if let Some(danger) = self.dangers().find(|danger| results.differs(*danger)) {
            Lead::Danger(danger)
        } else if self.safeguard.is_some()
            && !self.is_staged
            && !self.dangers().any(|danger| results.varies(danger))
        {
            Lead::Untested
        } else if let Some(harm) = Quantity::HARMS
            .into_iter()
            .find(is_worse)
            .filter(|_| self.safeguard.is_some())
        {
            Lead::Hint(harm)
        } else if !has_failed
            && self
                .price()
                .is_some_and(|(results, price)| results.differs(price))
        {
            Lead::Price
        } else {
            Lead::NoDifference
        }
    }

    /// Returns the quantity of the first chart.
    fn charted(&self, lead: Lead) -> Quantity {
        let results = &self.results;
        let varying = self.dangers().find(|danger| results.varies(*danger));
        let measured = [self.stated(), Quantity::Shortfall]
            .into_iter()
            .find(|quantity| results.figures(*quantity).is_some());
        match lead {
            Lead::Danger(quantity) | Lead::Hint(quantity) => quantity,
            // The trade is then between two costs.
            Lead::Price
                if varying.is_none()
                    && let Some(opposite) = self.opposite() =>
            {
                opposite
            }
            Lead::Price | Lead::Untested | Lead::NoDifference => {
                varying.or(measured).unwrap_or(self.stated())
            }
        }
    }

    fn headline(&self, lead: Lead, charted: Quantity) -> Phrase {
        let results = &self.results;
        let told = match lead {
            Lead::Danger(quantity) | Lead::Hint(quantity) => Some(quantity),
            Lead::Price | Lead::Untested | Lead::NoDifference => None,
        };
        let harm = self.other_harm(told);
        // A harm that most runs have in any case still comes first.
        let usual =
            harm.filter(|harm| results.is_usual(*harm) && !told.is_some_and(Quantity::is_harm));

        let mut strong = Vec::from_iter(usual.and_then(|harm| beside(results, harm)));
        let mut rest = Vec::new();
        match lead {
            Lead::Danger(quantity) | Lead::Hint(quantity) => {
                let [of_asked, of_own] = self.comparison(results, quantity);
                strong.push(of_asked);
                strong.extend(self.wait().filter(|_| quantity == Quantity::Time));
                rest.push(of_own);
                rest.extend(
                    (lead == Lead::Hint(quantity)).then(|| "That is too close to tell.".to_owned()),
                );
            }
            Lead::Price => {
                strong.extend(
                    self.price()
                        .map(|(results, price)| self.comparison(results, price)[0].clone()),
                );
                strong.extend(self.opposite_cost());
            }
            Lead::Untested if usual.is_some() => {
                strong.push("No value of this number helps in your room.".to_owned());
            }
            Lead::Untested
                if self.has_visitors_event
                    && self.is_price_time()
                    && results.varies(Quantity::Time)
                    && results.figures(Quantity::Time).is_some() =>
            {
                strong.push(self.comparison(results, Quantity::Time)[0].clone());
                strong.push("But nothing there tests what this number guards against.".to_owned());
            }
            Lead::Untested => strong.push("Nothing in your room tests this number.".to_owned()),
            Lead::NoDifference => strong.push(format!(
                "{}, little changes {}.",
                self.beginnings[1], results.condition
            )),
        }

        match harm {
            Some(harm) => rest.extend(beside(results, harm).filter(|_| usual.is_none())),
            None if lead == Lead::Untested && !charted.is_harm() => {
                rest.push("The differences in the chart may be chance.".to_owned());
            }
            None if told.is_none() => rest.extend(
                beside(results, self.stated()).or_else(|| beside(results, Quantity::Shortfall)),
            ),
            None => {}
        }
        rest.retain(|sentence| !sentence.is_empty());
        Phrase {
            strong: strong.join(" "),
            rest: rest.join(" "),
        }
    }

    /// Returns a sentence about the other value, and for a harm one about the room's own.
    fn comparison(&self, results: &Results, quantity: Quantity) -> [String; 2] {
        let [own, asked] = results.figures(quantity).unwrap_or_default();
        let [with_own, with_asked] = &self.beginnings;
        let clause = results.clause(quantity, asked);
        let condition = results.condition_of(quantity);
        if quantity.is_harm() {
            [
                format!("{with_asked}, {clause}, {condition}."),
                format!("{with_own}, {}.", results.in_runs(own, false)),
            ]
        } else {
            [
                format!(
                    "{with_asked}, {clause} instead of {}, {condition}.",
                    results.write(quantity, own)
                ),
                String::new(),
            ]
        }
    }

    /// Names the book's wait for a round, if that makes up most of the difference in time.
    fn wait(&self) -> Option<String> {
        let results = &self.results;
        let times = results
            .figures(Quantity::Time)
            .filter(|_| self.safeguard.is_none())?;
        let waits = results.compared.map(|column| results.wait(column));
        let slow = usize::from(times[1] > times[0]);
        let quick = 1 - slow;
        (2.0 * (waits[slow] - waits[quick]) > times[slow] - times[quick]).then(|| {
            let [with, wait] = [
                self.beginnings[slow].clone(),
                results.write(Quantity::Time, waits[slow]),
            ];
            format!("{with}, the book first waits {wait} for a round.")
        })
    }

    /// Returns a harm besides the one that is `told`: one that differs too, or else one that occurs.
    fn other_harm(&self, told: Option<Quantity>) -> Option<Quantity> {
        let results = &self.results;
        let mut others = Quantity::HARMS
            .into_iter()
            .filter(|harm| Some(*harm) != told);
        let occurs = |harm: &Quantity| {
            results
                .figures(*harm)
                .is_some_and(|[own, asked]| own + asked > 0.0)
        };
        let differing = others.clone().find(|harm| results.differs(*harm));
        // Beside one harm, another that makes no difference would only distract.
        differing.or_else(|| {
            others
                .find(occurs)
                .filter(|_| !told.is_some_and(Quantity::is_harm))
        })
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

    /// Returns the runs and the quantity of the price; `None` if the safeguard has none.
    fn price(&self) -> Option<(&Results, Quantity)> {
        let results = self.of_price.as_ref().unwrap_or(&self.results);
        let rises = |quantity| results.factor(quantity).map(|factor| factor > 1.0);
        // The bytes of one book are unknown if its messages are mixed with other talk.
        let has_bytes = results.is_rate || results.figures(Quantity::Bytes).is_some();
        let volume = if has_bytes {
            Quantity::Bytes
        } else {
            Quantity::Copies
        };
        let quantity = match self.safeguard.map(|safeguard| safeguard.price) {
            Some(Price::Of(quantity) | Price::Under(_, quantity))
                if results.figures(quantity).is_some() =>
            {
                quantity
            }
            Some(Price::Unseen(_)) => return None,
            // The volume is news only if it does not follow the messages.
            _ if rises(volume).is_some() && rises(volume) != rises(Quantity::Messages) => volume,
            _ => Quantity::Messages,
        };
        Some((results, quantity))
    }

    fn is_price_time(&self) -> bool {
        self.price()
            .is_some_and(|(_, price)| price == Quantity::Time)
    }

    fn cost(&self) -> Option<String> {
        let (results, quantity) = self
            .price()
            .filter(|(results, quantity)| results.differs(*quantity))?;
        let [own, asked] = results.figures(quantity)?;
        let condition = if self.of_price.is_some() {
            format!(", {}", results.condition)
        } else {
            String::new()
        };
        Some(format!(
            "With the change, {} instead of {}{condition}.",
            results.clause(quantity, asked),
            results.write(quantity, own)
        ))
    }

    /// Returns the messages, if the price is in bytes or copies because those go the other way.
    fn opposite(&self) -> Option<Quantity> {
        let (results, price) = self.price().filter(|_| self.safeguard.is_none())?;
        (price != Quantity::Messages && results.differs(Quantity::Messages))
            .then_some(Quantity::Messages)
    }

    fn opposite_cost(&self) -> Option<String> {
        let (results, quantity) = (&self.results, self.opposite()?);
        let [own, asked] = results.figures(quantity)?;
        let [own, clause] = [
            results.write(quantity, own),
            results.clause(quantity, asked),
        ];
        Some(match self.price()? {
            (_, Quantity::Copies) => format!(
                "But with announcements and requests, it takes {} messages instead of {own}.",
                results.write(quantity, asked)
            ),
            _ => format!("But {clause} instead of {own}."),
        })
    }

    /// Says that a node sends about as many messages in both rooms, which is what a question of size is often about.
    fn steady_load(&self) -> Option<String> {
        let results = &self.results;
        let [own, asked] = results
            .figures(Quantity::Messages)
            .filter(|_| results.is_per_node && !results.differs(Quantity::Messages))?;
        Some(format!(
            "Messages change little: {}, against {}.",
            results.clause(Quantity::Messages, asked),
            results.write(Quantity::Messages, own)
        ))
    }

    /// Says which of the two never stops sending, if only one does. A total hides that.
    fn endless_talk(&self) -> Option<String> {
        let results = &self.results;
        let is_endless = results.compared.map(|column| {
            results.columns[column].iter().any(goes_on)
                && !results.columns[column].iter().any(has_total)
        });
        let side = is_endless
            .iter()
            .position(|it| *it)
            .filter(|_| is_endless[0] != is_endless[1] && self.safeguard.is_none())?;
        Some(format!(
            "{}, the nodes go on sending after that.",
            self.beginnings[side]
        ))
    }

    fn charts(&self, danger: Quantity) -> [Chart; 2] {
        let heading = match danger {
            _ if self.safeguard.is_some() || danger.is_harm() || danger == Quantity::LeftOut => {
                "The danger"
            }
            Quantity::Time => "The time",
            _ => "The messages",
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

/// Returns both figures of a quantity in one sentence.
fn beside(results: &Results, quantity: Quantity) -> Option<String> {
    let [own, asked] = results.figures(quantity)?;
    let clause = capital(&results.clause(quantity, asked));
    Some(match results.write(quantity, own) {
        same if same == results.write(quantity, asked) => format!("{clause}, either way."),
        _ if own == 0.0 && quantity.is_harm() => {
            format!("{clause}, against none without the change.")
        }
        own => format!("{clause}, against {own} without the change."),
    })
}
