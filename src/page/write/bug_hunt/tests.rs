//! Tests of the search's stages.

use super::*;
use crate::runs::job::AnyJob as _;

const TELLS: &str = "fn on_timer() { for peer in this.peers { send(peer, #{ books: this.books }); } }
fn on_message(m, from) {
    for port in m.books.keys() {
        if !(port in this.books) || m.books[port].version > this.books[port].version { this.books[port] = m.books[port]; }
    }
}";
const FAILS: &str = "fn on_timer() { this.shelf.top }";

/// Works until the search is over; returns whether there is a new case.
fn finish(hunt: &mut BugHunt) -> bool {
    let mut has_new_case = false;
    while hunt.is_running() {
        has_new_case = hunt.work(|job| job.go_on(&|| false));
    }
    has_new_case
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_case_is_found_and_run_again_until_it_is_mended() {
    let mut hunt = BugHunt::default();
    hunt.search(Searched::Script(FAILS.to_owned()));
    assert!(hunt.view(None, None).progress.is_some());
    assert!(finish(&mut hunt));
    let view = hunt.view(Some(FAILS), None);
    let case = view.case.expect("a bug");
    assert_eq!((view.now, view.is_stale), (case.bug.at, false));
    assert_eq!(case.lanes.lanes.len(), case.bug.nodes);
    assert!(hunt.view(Some(TELLS), None).is_stale);

    hunt.again("fn on_timer( {");
    let Answer {
        ending,
        sentences: said,
    } = hunt.view(None, None).answer.expect("a refusal");
    assert!(
        ending == Ending::CannotTell && said[0].ends_with("(line 1, column 14)."),
        "{said:?}"
    );
    hunt.again(FAILS);
    assert!(finish(&mut hunt) && hunt.case().is_some_and(|it| it.fixed_scenario.is_none()));
    hunt.again(TELLS);
    assert!(finish(&mut hunt));
    let case = hunt.case().expect("it stays");
    assert!(case.fixed_scenario.is_some() && case.sentences().count() == 0);
}

#[test]
fn a_cancelled_search_gives_no_verdict_and_the_next_one_tries_other_rooms() {
    let mut hunt = BugHunt::default();
    for searches in [1, 2] {
        hunt.search(Searched::Script(TELLS.to_owned()));
        hunt.cancel();
        let view = hunt.view(None, None);
        assert_eq!(view.answer.map(|it| it.ending), Some(Ending::Cancelled));
        assert_eq!((view.progress, hunt.searches), (None, searches));
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_search_that_is_cancelled_while_it_shrinks_is_repeated_with_the_same_rooms() {
    let mut hunt = BugHunt::default();
    hunt.search(Searched::Script(FAILS.to_owned()));
    hunt.cancel();
    hunt.search(Searched::Script(FAILS.to_owned()));
    hunt.work(|job| job.go_on(&|| false));
    assert!(hunt.job.as_ref().is_some_and(|job| job.work.is_shrinking()));
    hunt.cancel();
    hunt.search(Searched::Script(FAILS.to_owned()));
    assert_eq!(hunt.searches, 2);
}

#[test]
fn a_pass_offers_the_faults_that_were_not_tried() {
    let passed = || Some(Ending::NoBug.with(Vec::new()));
    let mut hunt = BugHunt::default();
    assert_eq!(hunt.view(None, None).untried_faults(), None);
    hunt.answer = passed();
    assert_eq!(
        hunt.view(None, None).untried_faults().as_deref(),
        Some("Not tried: amnesia, crash, join and lag.")
    );

    hunt.search_with_all_faults(Searched::Script(TELLS.to_owned()));
    assert!(hunt.is_running());
    hunt.answer = passed();
    assert_eq!(hunt.view(None, None).untried_faults(), None);
}

#[test]
fn a_pass_holds_only_for_its_code_and_its_faults() {
    let mut hunt = BugHunt {
        answer: Some(Ending::NoBug.with(Vec::new())),
        subject: Some(Searched::Script(TELLS.to_owned())),
        ..BugHunt::default()
    };
    assert!(
        hunt.view(Some(TELLS), None).has_passed() && !hunt.view(Some(FAILS), None).has_passed()
    );
    hunt.toggle("loss");
    assert_eq!(hunt.view(Some(TELLS), None).answer, None);
    hunt.answer = Some(Ending::NoBug.with(Vec::new()));
    assert!(!hunt.view(Some(TELLS), None).has_passed());
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_pass_comes_while_the_search_goes_on_and_is_taken_back_by_a_bug() {
    for code in [TELLS, FAILS] {
        let mut hunt = BugHunt::default();
        hunt.search(Searched::Script(code.to_owned()));
        let mut passes_after = |runs| {
            hunt.work(|job| job.work.tried.runs = runs);
            hunt.view(Some(code), None).has_passed()
        };
        assert_eq!(
            [RUNS_TO_PASS - 1, RUNS_TO_PASS].map(&mut passes_after),
            [false, true]
        );
        assert!(hunt.is_running());
        if code == FAILS {
            hunt.work(|job| job.go_on(&|| false));
        } else {
            hunt.cancel();
        }
        assert_eq!(hunt.view(Some(code), None).has_passed(), code == TELLS);
    }
}

#[test]
fn a_script_with_a_question_passes_with_the_faults_of_that_question() {
    let code = include_str!("../../../../tests/protocols/alive/heartbeats.rhai");
    let mut hunt = BugHunt::default();
    hunt.search(Searched::Script(code.to_owned()));
    hunt.answer = Some(Ending::NoBug.with(Vec::new()));
    let view = hunt.view(Some(code), None);
    assert!(view.has_passed() && view.faults.has("crash") && !view.faults.has("restart"));
    hunt.toggle("join");
    assert_eq!(hunt.faults.to_string(), "loss,duplicate,reorder,crash");
}
