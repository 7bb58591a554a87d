//! What an answer says of made-up runs.

use crate::analysis::measures::own::Focus;
use crate::base::time::Span;
use crate::experiments::what_if::{Cost, Finding, Reading};
use crate::message::NodeId;
use crate::page::what_if::answer::{Answer, Evidence};
use crate::page::what_if::outcome::outcome;
use crate::page::what_if::results::Results;
use crate::protocol::guide::Entry;
use crate::protocol::safeguard::Quantity;

/// Twenty runs. The first ones have the harms, and the time rises by 10 ms with each.
#[derive(Clone, Copy)]
struct Runs {
    left_out: u64,
    accused: u64,
    millis: u64,
    messages: u64,
    bytes: u64,
}

const USUAL: Runs = Runs {
    left_out: 0,
    accused: 0,
    millis: 4_000,
    messages: 100,
    bytes: 1_000,
};

fn results(columns: &[Runs]) -> Results {
    let reading = |runs: &Runs, seed: u64| {
        let is_complete = seed >= runs.left_out;
        let finding = Finding {
            reached: 7 + usize::from(is_complete),
            of: 8,
            time: is_complete.then_some(Span::from_millis(runs.millis + 10 * seed)),
            is_final: false,
            false_verdicts: u64::from(seed < runs.accused),
            first_false_verdict: None,
            comeback: None,
            copies: None,
            until_heard: None,
            wait: Span::ZERO,
            entries: (0, 8),
            error_ppm: None,
            overlay: None,
        };
        (
            seed,
            Reading::Measured(
                finding,
                Cost {
                    messages: runs.messages,
                    questions: 0,
                    bytes: Some(runs.bytes),
                    over: None,
                },
            ),
        )
    };
    let columns = columns
        .iter()
        .map(|runs| (0..20).map(|seed| reading(runs, seed)).collect());
    Results::new(
        Focus::Book(NodeId(8001)),
        columns.collect(),
        [0, 1],
        "here".to_owned(),
    )
}

/// `is_staged` is `None` for a question without a danger. The danger of the others is that somebody is left out.
fn evidence(columns: &[Runs], is_staged: Option<bool>) -> Evidence {
    Evidence {
        safeguard: is_staged.map(|_| &Entry::named("infect-and-die").guide.safeguards[0]),
        is_staged: is_staged == Some(true),
        has_visitors_event: false,
        results: results(columns),
        of_price: None,
        circumstance: None,
        beginnings: ["With A", "With B"].map(str::to_owned),
        labels: columns.iter().map(|_| String::new()).collect(),
    }
}

fn answer(other: Runs, is_staged: Option<bool>) -> Answer {
    evidence(&[USUAL, other], is_staged).answer()
}

#[test]
fn harm_leads_and_then_time_and_then_cost() {
    let cheap = Runs {
        messages: 50,
        bytes: 500,
        ..USUAL
    };
    let quick = Runs {
        millis: 2_000,
        ..cheap
    };
    let headlines = [
        Runs {
            left_out: 12,
            ..quick
        },
        Runs {
            accused: 9,
            left_out: 12,
            ..quick
        },
        quick,
        cheap,
        USUAL,
    ]
    .map(|other| answer(other, None).headline.to_string());
    assert_eq!(
        headlines,
        [
            "With B, somebody is left out in 12 of 20 runs, here. With A, in none.",
            "With B, a living node is declared dead in 9 of 20 runs, here. With A, in none. Somebody is left out in 12 of 20 runs, \
             against none without the change.",
            "With B, all have heard after a median of 2.1 s instead of 4.1 s, here.",
            "With B, it takes 50 messages instead of 100, here. All have heard after a median of 4.1 s, either way.",
            "With B, little changes here. All have heard after a median of 4.1 s, either way.",
        ]
    );
    assert_eq!(
        answer(quick, None).second_line,
        "With the change, it takes 50 messages instead of 100."
    );
}

#[test]
fn a_difference_counts_only_beyond_chance_and_beyond_a_tenth() {
    let differs = |other, quantity| results(&[USUAL, other]).differs(quantity);
    assert_eq!(
        [3, 4].map(|left_out| differs(Runs { left_out, ..USUAL }, Quantity::Shortfall)),
        [false, true]
    );
    assert_eq!(
        [4_300, 4_500].map(|millis| differs(Runs { millis, ..USUAL }, Quantity::Time)),
        [false, true]
    );
    // These are a fifth apart, but overlap.
    assert!(
        !results(&[
            Runs { millis: 0, ..USUAL },
            Runs {
                millis: 20,
                ..USUAL
            }
        ])
        .differs(Quantity::Time)
    );
}

#[test]
fn a_saving_does_not_lead_while_the_runs_hint_at_a_harm() {
    let cheap = Runs {
        messages: 50,
        ..USUAL
    };
    assert_eq!(
        [
            cheap,
            Runs {
                left_out: 2,
                ..cheap
            }
        ]
        .map(|other| answer(other, Some(true)).headline.to_string()),
        [
            "With B, it takes 50 messages instead of 100, here. Somebody is left out in none of 20 runs, either way.",
            "With B, somebody is left out in 2 of 20 runs, here. With A, in none. That is too close to tell.",
        ]
    );
}

#[test]
fn a_residue_is_told_whatever_leads() {
    let residue = Runs {
        left_out: 3,
        ..USUAL
    };
    let headline = evidence(
        &[
            residue,
            Runs {
                millis: 8_000,
                ..residue
            },
        ],
        None,
    )
    .answer()
    .headline;
    assert_eq!(
        headline.rest,
        "Somebody is left out in 3 of 20 runs, either way."
    );
}

#[test]
fn a_room_tests_a_number_if_any_of_its_values_makes_a_difference() {
    let cheap = Runs {
        messages: 50,
        ..USUAL
    };
    let is_untested =
        |columns: &[Runs], is_staged| evidence(columns, is_staged).answer().is_untested;
    assert!(is_untested(&[USUAL, cheap], Some(false)));
    assert!(!is_untested(&[USUAL, cheap], Some(true)) && !is_untested(&[USUAL, cheap], None));
    assert!(!is_untested(
        &[
            USUAL,
            cheap,
            Runs {
                left_out: 9,
                ..cheap
            }
        ],
        Some(false)
    ));
}

#[test]
fn runs_without_a_result_claim_nothing() {
    let mut evidence = evidence(&[USUAL; 2], None);
    for (_, reading) in &mut evidence.results.columns[1][..11] {
        *reading = Reading::TooLong;
    }
    assert_eq!(
        evidence.answer().headline.to_string(),
        "Most runs cannot tell. With B, there are too many messages to tell the end."
    );
}

#[test]
fn the_pictures_show_a_seed_in_which_only_the_worse_value_has_the_harm() {
    let seed = |own, other, quantity| results(&[own, other]).telling_seed(quantity);
    let [rare, common] = [2, 9].map(|left_out| Runs { left_out, ..USUAL });
    assert_eq!(
        [
            seed(rare, common, Quantity::Shortfall),
            seed(common, rare, Quantity::Shortfall)
        ],
        [2, 2]
    );
    assert_eq!(seed(USUAL, USUAL, Quantity::Time), 10);
}

#[test]
fn times_keep_their_dots_and_harms_are_a_share_of_all_runs() {
    let [time, _] = answer(
        Runs {
            millis: 8_000,
            ..USUAL
        },
        None,
    )
    .charts;
    assert!(
        time.columns.iter().all(|column| column.dots.len() == 20)
            && time.columns[1].dots[19] == 1.0
    );
    let [harm, _] = answer(
        Runs {
            left_out: 5,
            ..USUAL
        },
        None,
    )
    .charts;
    assert_eq!(
        (
            harm.columns[1].height,
            harm.columns[1].dots.len(),
            harm.columns[1].run
        ),
        (0.25, 0, Some(0))
    );
}

#[test]
fn bytes_are_the_price_unless_they_follow_the_messages() {
    let heavy = Runs {
        bytes: 3_000,
        ..USUAL
    };
    let charted = |other| {
        answer(other, None)
            .charts
            .map(|chart| chart.title.split(' ').next().unwrap().to_owned())
    };
    assert_eq!(charted(heavy), ["median", "bytes"]);
    assert_eq!(
        charted(Runs {
            messages: 200,
            ..heavy
        }),
        ["median", "messages"]
    );

    let trade = Runs {
        messages: 50,
        ..heavy
    };
    assert_eq!(charted(trade), ["messages", "bytes"]);
    assert_eq!(
        answer(trade, None).headline.strong,
        "With B, it takes 3.0 kB instead of 1.0 kB, here. But it takes 50 messages instead of 100."
    );
    assert!(
        answer(
            Runs {
                millis: 9_000,
                ..trade
            },
            None
        )
        .second_line
        .ends_with("But it takes 50 messages instead of 100.")
    );
}

#[test]
fn a_harm_that_both_values_usually_have_comes_first() {
    let bad = Runs {
        accused: 11,
        ..USUAL
    };
    let strong = |other, is_staged| evidence(&[bad, other], is_staged).answer().headline.strong;
    let harm = "A living node is declared dead in 11 of 20 runs, either way.";
    assert_eq!(
        strong(
            Runs {
                millis: 8_000,
                ..bad
            },
            None
        ),
        format!("{harm} With B, all have heard after a median of 8.1 s instead of 4.1 s, here.")
    );
    assert_eq!(
        strong(bad, Some(false)),
        format!("{harm} No value of this number helps in your room.")
    );
    let failing = Runs {
        left_out: 20,
        ..USUAL
    };
    let answer = evidence(
        &[
            failing,
            Runs {
                messages: 50,
                ..failing
            },
        ],
        Some(true),
    )
    .answer();
    assert_eq!(
        answer.headline.strong,
        "Somebody is left out in 20 of 20 runs, either way. With B, little changes here."
    );
    assert!(strong(Runs { accused: 10, ..bad }, None).starts_with("With B"));
}

#[test]
fn times_are_counted_from_a_repair_only_if_both_values_wait_for_it() {
    let times = |millis| {
        results(&[
            USUAL,
            Runs {
                millis: 5_000,
                ..USUAL
            },
        ])
        .waiting_for(Some(Span::from_millis(millis)))
        .figures(Quantity::Time)
    };
    let tenths = |millis| times(millis).unwrap().map(|time| (time * 10.0).round());
    assert_eq!([tenths(4_000), tenths(4_500)], [[1.0, 11.0], [41.0, 51.0]]);
}

#[test]
fn rooms_of_different_sizes_are_compared_by_the_traffic_of_one_node() {
    let results = Results {
        is_per_node: true,
        ..results(&[USUAL; 2])
    };
    assert_eq!(results.figure(Quantity::Messages, 0), Some(12.5));
}

#[test]
fn the_verb_agrees_with_the_number_of_false_verdicts() {
    let results = results(&[USUAL]);
    let (_, Reading::Measured(finding, cost)) = results.columns[0][0] else {
        panic!("a measured run");
    };
    for (false_verdicts, words) in [(1, "there is 1 "), (2, "there are 2 ")] {
        let reading = Reading::Measured(
            Finding {
                false_verdicts,
                ..finding
            },
            cost,
        );
        let said = outcome(results.focus, &reading);
        assert!(said.starts_with(words), "{said}");
    }
}
