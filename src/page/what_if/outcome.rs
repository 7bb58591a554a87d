//! The result of a single run in words: for the figures under its picture, and for a headline that has no other runs to go by.

use super::wording::rate;
use crate::analysis::measures::own::{Focus, Overlay};
use crate::analysis::question::Phrase;
use crate::analysis::snapshot::bytes;
use crate::base::english::{capital, counted, grouped};
use crate::base::time::{Span, elapsed};
use crate::experiments::what_if::{Finding, Reading};
use crate::runs::trial::ROUNDS_MAX;

/// Returns the results of two runs. `condition` is the change, "In run A", and `place` is the other room, "in your room".
pub(super) fn of_two_runs(
    condition: &str,
    place: &str,
    focus: Focus,
    readings: &[Reading; 2],
) -> Phrase {
    let [ours, theirs] = readings.map(|reading| outcome(focus, &reading));
    Phrase {
        strong: format!("{condition}, {theirs}."),
        rest: format!("{}, {ours}.", capital(place)),
    }
}

fn is_complete(finding: &Finding) -> bool {
    finding.missing() == 0
}

fn agrees_already(focus: Focus, finding: &Finding) -> bool {
    focus == Focus::Agreement && finding.time == Some(Span::ZERO)
}

pub(super) fn outcome(focus: Focus, reading: &Reading) -> String {
    match reading {
        Reading::Measured(finding, _) if finding.false_verdicts > 0 => {
            format!(
                "there {} {}, and {}",
                if finding.false_verdicts == 1 {
                    "is"
                } else {
                    "are"
                },
                false_verdicts(finding.false_verdicts),
                clause(focus, finding)
            )
        }
        Reading::Measured(finding, _) => clause(focus, finding),
        Reading::Storm => "the copies multiply into a storm".to_owned(),
        Reading::TooLong => "there are too many messages to tell the end".to_owned(),
        Reading::Premature => "all have declared the node dead before it fails".to_owned(),
        Reading::Void => match focus {
            Focus::Book(_) => "there is no book to follow: its owner was down, or picked another",
            Focus::Crash(_) => "nobody who watched the failed node is running",
            _ => "nobody is left to measure",
        }
        .to_owned(),
    }
}

/// Says what a room has achieved.
fn clause(focus: Focus, finding: &Finding) -> String {
    let figure = figure(focus, finding);
    let all = grouped(finding.of as u64);
    let in_time = format!("after {ROUNDS_MAX} rounds");
    let [s, has] = if finding.missing() == 1 {
        ["s", "has"]
    } else {
        ["", "have"]
    };
    match (focus, is_complete(finding)) {
        (Focus::Book(_), true) => format!("all {all} hear within {figure}"),
        (Focus::Book(_), false) if finding.is_final => format!("{figure} never hear{s}"),
        (Focus::Book(_), false) => format!("{figure} {has} not heard {in_time}"),
        _ if agrees_already(focus, finding) => format!("all {all} agree before the count begins"),
        (Focus::Agreement, true) => format!("all {all} agree after {figure}"),
        (Focus::Agreement, false) => format!("{figure} {has} not caught up {in_time}"),
        (Focus::Crash(_), true) => format!("all notice the failure within {figure}"),
        (Focus::Crash(_), false) => format!("{figure} {has} not noticed the failure {in_time}"),
        (Focus::Trust, true) => "no running node is thought dead in the end".to_owned(),
        (Focus::Trust, false) => format!(
            "{figure} {} still thought dead in the end",
            if finding.missing() == 1 { "is" } else { "are" }
        ),
        (Focus::Guesses, true) => format!("all guesses are within 1% after {figure}"),
        (Focus::Guesses, false) => {
            format!("{in_time} the worst guess misses the true average by {figure}")
        }
        (Focus::Peers, true) => {
            format!("all {all} stay connected, and each is known by {figure} others")
        }
        (Focus::Peers, false) => {
            format!("the room falls apart, and its largest group has {figure}")
        }
    }
}

/// Returns the number that matters in a [`clause`].
fn figure(focus: Focus, finding: &Finding) -> String {
    let out_of_all = |count: usize| {
        format!(
            "{} of {}",
            grouped(count as u64),
            grouped(finding.of as u64)
        )
    };
    match (focus, finding.time) {
        (Focus::Guesses, None) => finding
            .error_ppm
            .map_or("a lot".to_owned(), |ppm| error(ppm as f64 / 1e4)),
        (Focus::Peers, _) => match finding.overlay.filter(|_| is_complete(finding)) {
            Some(overlay) => degrees(overlay),
            None => out_of_all(finding.reached),
        },
        (_, Some(time)) => elapsed(time),
        (_, None) => out_of_all(finding.missing()),
    }
}

fn degrees(overlay: Overlay) -> String {
    match overlay.degrees {
        [lowest, highest] if lowest == highest => lowest.to_string(),
        [lowest, highest] => format!("{lowest} to {highest}"),
    }
}

fn error(percent: f64) -> String {
    if percent < 9.95 {
        format!("{percent:.1}%")
    } else {
        format!("{}%", grouped(percent.round() as u64))
    }
}

fn false_verdicts(count: u64) -> String {
    if count == 0 {
        "no false verdict".to_owned()
    } else {
        counted(count, "false verdict")
    }
}

/// Returns the result and the cost that stand under a room's picture.
pub(crate) fn figures(focus: Focus, reading: &Reading) -> (Phrase, String) {
    let Reading::Measured(finding, cost) = reading else {
        let strong = if *reading == Reading::Storm {
            "A storm"
        } else {
            "Cannot tell"
        };
        return (
            Phrase {
                strong: strong.to_owned(),
                rest: String::new(),
            },
            String::new(),
        );
    };

    let verb = match focus {
        Focus::Book(_) => "heard",
        Focus::Agreement => "caught up",
        Focus::Crash(_) => "noticed",
        Focus::Trust => "trusted",
        Focus::Guesses => "within 1%",
        Focus::Peers => "connected",
    };
    let result = Phrase {
        strong: format!(
            "{} of {}",
            grouped(finding.reached as u64),
            grouped(finding.of as u64)
        ),
        rest: finding
            .time
            .filter(|_| !matches!(focus, Focus::Trust | Focus::Peers))
            .map_or(verb.to_owned(), |time| {
                format!("{verb} in {}", elapsed(time))
            }),
    };

    let what = if matches!(focus, Focus::Book(_)) {
        "for the book"
    } else {
        "in all"
    };
    let mut details = Vec::new();
    match (focus, finding.error_ppm, finding.overlay) {
        (Focus::Crash(_) | Focus::Trust, ..) => {
            details.push(false_verdicts(finding.false_verdicts));
        }
        (Focus::Guesses, Some(ppm), _) => {
            details.push(format!("at the end up to {} off", error(ppm as f64 / 1e4)));
        }
        (Focus::Peers, _, Some(overlay)) => {
            details.push(format!("each known by {}", degrees(overlay)));
        }
        _ => {}
    }
    details.push(match (cost.per_second(cost.messages), cost.bytes) {
        (Some(messages), all_bytes) => {
            let size = cost.per_second(all_bytes.unwrap_or(0)).unwrap_or(0.0);
            format!(
                "{} messages and {} a second in all",
                rate(messages),
                bytes(size.round() as u64)
            )
        }
        (None, _) if cost.questions > 0 => format!(
            "{} with the book, and {} that announce or ask",
            counted(cost.messages - cost.questions, "message"),
            grouped(cost.questions)
        ),
        (None, Some(size)) => format!(
            "{} and {} {what}",
            counted(cost.messages, "message"),
            bytes(size)
        ),
        (None, None) => format!("{} {what}", counted(cost.messages, "message")),
    });
    (result, details.join("; "))
}
