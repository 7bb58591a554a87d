//! Tests of routes and their addresses.

use super::*;
use crate::check::safety::{LINK as CHECK_PREFIX, Question};
use crate::page::experiments::pages::PAGES;
use crate::page::homework::wins::STUDENT_KEY;
use crate::page::model::tests::browser::Browser;
use crate::runs::link::Extent;
use crate::runs::session::Session;
use crate::runs::storage::backend::Storage as _;

/// What the page of 0.7.0 shows at each kind of address.
const ADDRESSES: &str = include_str!("../../../tests/data/links/addresses.txt");

/// Returns the address with the route that the page ends up with. The part from `#` on is the kind of a link.
fn opened(address: &str) -> Address {
    let (query, kind) = address.split_once('#').unwrap_or((address, ""));
    let of_file = |text| format!("#{LINK_PREFIX}{}", encode_link_body(text));
    let hash = match kind {
        "run" => format!(
            "#{}",
            Session::of_text("new 3")
                .unwrap()
                .link(Extent::Moment, None)
        ),
        "lesson" => of_file(include_str!("../../../lessons/ttl.txt")),
        "exercise" => of_file(include_str!(
            "../../../tests/released/output/c190ec9/exercise.txt"
        )),
        "check" => format!("#{CHECK_PREFIX}{}", Question::default().link()),
        _ => String::new(),
    };

    let browser = Browser::default();
    browser.storage.set(STUDENT_KEY, "Ann").unwrap();
    let route = browser.open(&format!("{query}{hash}")).model.route;
    Address {
        route,
        ..Address::read(query)
    }
}

fn shown(address: &Address) -> String {
    let mut words = vec![match &address.route {
        Route::Place(place) => place.label().to_owned(),
        Route::Experiment(page) => page.title.to_owned(),
        Route::Crowd(title) => format!("the crowd, about {title}"),
        Route::Lesson(slug) => format!("lesson {slug}"),
        Route::Puzzle(room) => format!(
            "puzzle {}, room {}",
            room.puzzle().slug,
            room.number().unwrap_or(0)
        ),
        Route::File(..) => "the link's lesson".to_owned(),
        Route::Homework(homework, None) => format!("homework {}", homework.name),
        Route::Homework(homework, Some(index)) => {
            format!("homework {}, part {}", homework.name, index + 1)
        }
        Route::Marking(homework) => format!("marking {}", homework.name),
        Route::Plan(plan) => format!("plan, part {} of {}", plan.at + 1, plan.parts.len()),
        Route::PlanEnd(_) => unreachable!("no address leads there"),
    }];

    words.extend(
        address
            .scenario
            .map(|index| SCENARIOS[index].slug.to_owned()),
    );
    words.extend(
        address
            .moves
            .as_ref()
            .map(|moves| format!("watching {moves}")),
    );
    if address.refusal.is_some() || !address.notes.is_empty() {
        words.push("an error".to_owned());
    }
    words.join("; ")
}

fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = ADDRESSES
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with("//"));
    lines.map(|line| line.split_once(' ').unwrap())
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_released_address_leads_where_it_did() {
    for (address, expected) in rows() {
        assert_eq!(shown(&opened(address)), expected.trim(), "{address}");
    }
}

#[test]
fn every_route_has_an_address_that_leads_there_from_any_other() {
    let queries = || {
        rows()
            .map(|(address, _)| address)
            .filter(|address| !address.contains('#') && !address.contains("embed"))
    };
    let routes = queries().map(|query| Address::read(query).route);

    for route in routes.chain(PAGES.iter().map(Route::Experiment)) {
        for before in queries() {
            assert_eq!(
                Address::read(&route.query(None, before)).route,
                route,
                "{before}"
            );
        }
    }
}

#[test]
fn only_a_title_is_the_book_of_the_crowd() {
    let crowd = Route::Experiment(&CROWD_PAGE);
    let long = Address::read(&format!(
        "?crowd&book={}",
        "x".repeat(PAYLOAD_CHARS_MAX + 1)
    ));

    assert_eq!((long.route, long.notes.len()), (crowd.clone(), 1));
    assert_eq!(Address::read("?crowd&book=%20").route, crowd);
    assert_eq!(Address::read("?learn&book=Kim").route, Place::Learn.into());
    assert_eq!(crowd.query(None, "?crowd&book=Kim"), "?crowd");
}

#[test]
fn options_beside_the_route_are_kept() {
    let playground = Route::Place(Place::Playground);

    assert_eq!(playground.query(None, "?write"), "");
    assert_eq!(
        Route::Lesson("ttl").query(None, "?present=1&lesson=bridge&room=3&moves=1.1&theme=dark"),
        "?lesson=ttl&present=1&theme=dark"
    );
    assert_eq!(
        playground.query(Some(2), "?scenario=a-flood&learn&theme=dark"),
        "?scenario=fifty-people&theme=dark"
    );
}
