use super::*;
use crate::analysis::spread::{Rumors, Spread, SpreadEvent};
use crate::runs::job::JobRunner as _;
use crate::test_support::sessions::begin;

/// Computes one of the rooms, as a worker does.
fn outcome(given: CrowdConditions, size: usize) -> CrowdSpread {
    let crowds = Crowds {
        given,
        ..Crowds::default()
    };
    let order = Crowds::ordered(&crowds.order()).expect("an order");
    serde_json::from_str(&order.make(size as u64)).expect("an outcome")
}

#[test]
fn a_rumor_takes_little_longer_among_many_more() {
    let ten = outcome(CrowdConditions::default(), 0);
    let thousand = outcome(CrowdConditions::default(), 1);
    // The page says that everyone among 10 has heard after 3 rounds.
    let heard = ten.heard();
    assert_eq!((heard.len() - 1, heard[3]), (3, 10));
    let heard = thousand.heard();
    assert_eq!((heard.len() - 1, heard[9]), (9, 936));
    assert_eq!((thousand.sent, thousand.lost), (2_808, 0));
    // The way of the news to a node begins at the first.
    let last = thousand.rounds.iter().position(|round| *round == 9);
    let way = thousand.way(last.expect("one who heard last"));
    assert_eq!((way.len(), way[9]), (10, 0));
    assert!(thousand.told_by(way[1]).contains(&way[0]), "{way:?}");
    assert_eq!(thousand.person(0), "ada:8001");
}

#[test]
fn a_rumor_survives_every_choice_of_the_dialog() {
    let usual = CrowdConditions::default();
    for split in [10, 20, 40] {
        // A long split outlasts the rumor, and the other half never hears it.
        assert!(
            heard_in(CrowdConditions { split, ..usual }) > 200,
            "{split}"
        );
    }
    for loss in [10, 20, 30, 50] {
        assert!(heard_in(CrowdConditions { loss, ..usual }) > 400, "{loss}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_rumor_that_outlasts_the_run_is_not_taken_for_over() {
    let given = CrowdConditions {
        fanout: 1,
        ..CrowdConditions::default()
    };
    let [few, many] = [1, 2].map(|size| outcome(given, size));
    assert_eq!((few.goes_on, many.goes_on), (false, true));
    assert_eq!(many.heard().last(), Some(&101));
}

fn heard_in(given: CrowdConditions) -> u32 {
    let heard = outcome(given, 1).heard();
    heard.last().copied().unwrap_or(0)
}

#[test]
fn nodes_hear_at_the_same_time_as_in_an_ordinary_room() {
    let given = CrowdConditions {
        split: 10,
        ..CrowdConditions::default()
    };
    let crowd = outcome(given, 1);
    let mut room = begin(&format!("{}run 60s\n", given.scenario(&SIZES[1])));
    while !room.finish_within(Span::MAX, u64::MAX).expect("it fits") {}
    let run = &room.simulation;
    let mut rumors = Rumors::default();
    rumors.read(run.journal());
    let (rumor, begun) = rumors.with_news().next().expect("the rumor");
    let spread = Spread::of(rumor, begun, run.journal()).expect("its spread");
    let mut heard = 0;
    for (at, node, what) in &spread.happened {
        if let SpreadEvent::First(delivery) = what {
            let place = usize::from(node.port().expect("a port") - FIRST_PORT);
            assert_eq!(u64::from(crowd.rounds[place]) * 1_000_000, at.as_micros());
            let from = delivery.from.and_then(NodeId::port).expect("a sender");
            assert_eq!(crowd.from[place], u32::from(from - FIRST_PORT));
            heard += 1;
        }
    }
    assert_eq!(crowd.heard().last(), Some(&(heard + 1)));
    assert!(heard > 500, "{heard}");
}
