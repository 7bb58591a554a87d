//! Messages in flight: as rows of a list, and a single one in full.

use std::rc::Rc;

use crate::analysis::narration::Narrator;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::network::Flight;
use crate::simulation::{Simulation, Status};

/// The most rows in the list.
pub(crate) const FLIGHT_ROWS_MAX: usize = 100;

/// A row of the list of messages in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FlightRow {
    /// Its number.
    pub number: u64,
    /// Its sender.
    pub from: Rc<str>,
    /// Its receiver.
    pub to: Rc<str>,
    /// The node that a click selects.
    pub node: NodeId,
    /// Its content.
    pub said: String,
    /// Its TTL.
    pub ttl: Option<u8>,
    /// The time it was sent.
    pub sent_at: SimTime,
    /// The time it arrives; `None` if it waits for a frozen node or a slow one, or is held.
    pub arrives_at: Option<SimTime>,
    /// The reason why it does not move, if there is one: `waits: frozen`.
    pub rests: &'static str,
}

/// Returns the messages in flight that were sent first, and the total number.
pub(crate) fn flights(simulation: &Simulation, filter: &str) -> (Vec<FlightRow>, usize) {
    let all: Vec<&Flight> = simulation.network().flights_unsorted().collect();
    let mut order: Vec<(u64, u32)> = all.iter().map(|flight| flight.number).zip(0..).collect();
    order.sort_unstable();
    let rows = order
        .iter()
        .map(|&(_, at)| flight_row(simulation, all[at as usize]));
    let filter = filter.to_lowercase();
    let passes = |row: &FlightRow| {
        filter.is_empty()
            || [&*row.from, &*row.to, &row.said]
                .iter()
                .any(|text| text.to_lowercase().contains(&filter))
    };
    (
        rows.filter(passes).take(FLIGHT_ROWS_MAX).collect(),
        all.len(),
    )
}

pub(crate) fn flight_row(simulation: &Simulation, flight: &Flight) -> FlightRow {
    let directory = simulation.directory();
    let said = Narrator { directory }.brief(&flight.packet);
    let ttl = flight.packet.rumor().map(|message| message.ttl);
    let ttl = ttl.filter(|_| simulation.choice().about().floods);
    let is_frozen = simulation
        .members()
        .get(flight.to)
        .is_some_and(|m| m.status == Status::Frozen);
    let in_line = || {
        let mut line = simulation.network().line(flight.to);
        line.any(|other| other.number == flight.number)
    };
    let rests = if flight.is_held() {
        "held"
    } else if is_frozen && flight.waits() {
        "waits: frozen"
    } else if flight.waits() && in_line() {
        "in line: slow"
    } else {
        ""
    };
    FlightRow {
        number: flight.number,
        from: flight
            .from
            .map_or(Rc::from("you"), |from| directory.label(from)),
        to: directory.label(flight.to),
        node: flight.to,
        said,
        ttl,
        sent_at: flight.sent_at,
        arrives_at: rests.is_empty().then_some(flight.arrives_at),
        rests,
    }
}

/// Returns how far a message has come, 0 to 1.
pub(crate) fn progress(sent_at: SimTime, arrives_at: SimTime, now: SimTime) -> f64 {
    if now >= arrives_at {
        return 1.0;
    }
    let whole = arrives_at.since(sent_at).as_micros();
    now.since(sent_at).as_micros() as f64 / whole as f64
}
