//! Tests the claims of the lesson *Push against pull* in many seeds.

use rayon::prelude::*;

use super::find_built_in;
use crate::analysis::news::{Audience, News};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::test_support::give;

/// How the book has spread in one run.
#[derive(Debug)]
struct Outcome {
    /// The number who have heard, at each caption.
    heard: Vec<usize>,
    finish: SimTime,
    /// The messages up to the last caption.
    messages: u64,
}

fn outcome(seed: Option<Seed>, style: &str) -> Outcome {
    let (series, at) = find_built_in("race").unwrap();
    let mut room = series[at].scenario().begin(seed, &[]).unwrap();
    room.set_up_in(u64::MAX).unwrap();
    if style != "push" {
        give(
            &mut room.simulation,
            &format!("protocol anti-entropy {style} over everyone"),
        );
    }

    let mut audience_at = |at| {
        room.run_to_in(Moment::end_of(at), u64::MAX).unwrap();
        let run = &room.simulation;
        (
            Audience::of(run, News::last_changed(run).unwrap()).unwrap(),
            run.summary().sent,
        )
    };
    let stops: Vec<_> = series[at]
        .lesson()
        .steps
        .iter()
        .map(|stop| audience_at(stop.at))
        .collect();
    let (mut last, messages) = stops.last().unwrap().clone();
    let mut now = series[at].lesson().steps.last().unwrap().at;
    while !last.is_complete() {
        now = now + Span::from_secs(1);
        (last, _) = audience_at(now);
    }

    Outcome {
        heard: stops.iter().map(|(audience, _)| audience.heard).collect(),
        finish: last.last_heard_at(),
        messages,
    }
}

fn race(seed: Option<Seed>) -> [Outcome; 3] {
    ["push", "pull", "push-pull"].map(|style| outcome(seed, style))
}

#[test]
#[ignore = "slow"]
fn the_claims_hold_in_100_seeds() {
    let races: Vec<_> = (1..=100)
        .into_par_iter()
        .map(|seed| race(Some(Seed(seed))))
        .collect();
    let count = |holds: fn(&[Outcome; 3]) -> bool| races.iter().filter(|race| holds(race)).count();
    let mean = |side: usize, stop: usize| {
        races
            .iter()
            .map(|race| race[side].heard[stop])
            .sum::<usize>() as f64
            / 100.0
    };

    assert!(
        (mean(0, 0) / mean(1, 0) - 1.0).abs() < 0.25,
        "they begin about alike"
    );
    assert!(
        mean(0, 1) > 30.0 && mean(1, 1) > 30.0,
        "then most have heard"
    );
    assert!(
        count(|[push, pull, _]| pull.finish < push.finish) >= 75,
        "pull finishes first in most runs"
    );
    assert_eq!(
        count(|[push, pull, _]| (pull.messages as f64 / push.messages as f64 - 2.0).abs() < 0.1),
        100
    );
    assert!(
        count(|[push, pull, both]| both.finish < push.finish.min(pull.finish)) >= 90,
        "push-pull beats both"
    );
}

#[test]
fn the_captions_are_true_of_the_lessons_own_seed() {
    let [push, pull, both] = race(None);

    assert!(
        push.heard[0].abs_diff(pull.heard[0]) <= 2,
        "{push:?} {pull:?}"
    );
    assert!(
        (31..60).contains(&push.heard[1]) && pull.heard[1] > push.heard[1],
        "{push:?} {pull:?}"
    );
    assert!(
        pull.heard[2] == 60 && push.heard[2] < 60,
        "{push:?} {pull:?}"
    );
    assert!(
        push.heard[3] == 60 && push.finish.since(pull.finish) > Span::from_secs(2),
        "{push:?} {pull:?}"
    );
    assert!(both.finish < pull.finish, "{both:?} {pull:?}");
}
