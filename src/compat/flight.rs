//! The released details of a message in flight. The page has the panel of a message instead.

use std::rc::Rc;

use crate::base::time::{SimTime, seconds};
use crate::display::snapshot::{FlightDetail, flight_row};
use crate::network::Flight;
use crate::simulation::Simulation;

/// Returns a message in flight by its number; `None` if there is none.
#[must_use]
pub fn flight(run: &Simulation, number: u64) -> Option<FlightDetail> {
    let mut flights = run.network().flights_unsorted();
    let flight = flights.find(|flight| flight.number == number)?;
    let directory = run.directory();
    let row = flight_row(run, flight);
    let json = flight.packet.rumor().map(|message| {
        let wire = directory.write_out(message);
        serde_json::to_string_pretty(&wire).expect("texts and numbers can always be written")
    });
    Some(FlightDetail {
        cause: cause(run, flight, &row.from),
        hops: flight.hops,
        json,
        row,
    })
}

fn cause(run: &Simulation, flight: &Flight, from: &Rc<str>) -> String {
    let at = |at: SimTime| seconds(at);
    match (flight.from, flight.parent) {
        (None, _) => format!("Delivered by you at {}.", at(flight.sent_at)),
        (Some(_), 0) => format!("{from} started it at {}.", at(flight.sent_at)),
        (Some(id), parent) => {
            let teller = run.members().get(id).and_then(|member| {
                let mut entries = run.journal().of_node(member.last_entry);
                entries.find_map(|(_, entry)| {
                    let transit = entry.what.arrival()?;
                    (transit.number == parent).then_some(transit.from)
                })
            });
            let told = match teller {
                None => String::new(),
                Some(None) => " from you".to_owned(),
                Some(Some(teller)) => format!(" from {}", run.directory().label(teller)),
            };
            format!(
                "{from} sent it at {}, because message {parent} had come{told}.",
                at(flight.sent_at)
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::display::snapshot::flights;
    use crate::test_support::played;

    const RUMOR: &str = "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nnew cyd:3\nlink ada bob\nlink bob cyd\nsend ada \
    {\"uuid\": \"x\", \"address\": \"9.9.9.9\", \"port\": 9, \"version\": 1, \"ttl\": 8, \"payload\": \"Dune\"}\n";

    #[test]
    fn a_message_in_flight_has_its_cause() {
        let run = |lines: &str| played(&format!("{RUMOR}{lines}"));
        let caught = |run: &Simulation| {
            let (rows, _) = flights(run, "");
            flight(run, rows[0].number).expect("it is in flight")
        };
        let first = caught(&run("run 500ms"));
        assert_eq!(
            first.cause,
            "ada sent it at 0.000 s, because message 1 had come from you."
        );
        assert_eq!((&*first.row.to, first.hops), ("bob", 1));
        assert_eq!(
            first.json.as_deref(),
            Some(
                "{\n  \"uuid\": \"x\",\n  \"address\": \"9.9.9.9\",\n  \"port\": \"9\",\n  \"version\": 1,\
             \n  \"ttl\": 7,\n  \"payload\": \"Dune\"\n}"
            )
        );
        let second = caught(&run("run 1500ms"));
        assert_eq!(
            second.cause,
            "bob sent it at 1.000 s, because message 2 had come from ada."
        );
        assert_eq!(flight(&run("run 5s"), 2), None, "it has arrived");
    }
}
