//! The results of the two rooms in words: the headline with the gain and the price, and the figures under each picture.

use crate::analysis::measures::own::{Focus, Overlay};
use crate::analysis::question::Phrase;
use crate::analysis::snapshot::bytes;
use crate::base::english::{counted, grouped};
use crate::base::time::{Span, elapsed};
use crate::experiments::what_if::{Cost, Finding, Reading};
use crate::runs::trial::ROUNDS_MAX;

/// The ratio below which two rates count as the same.
const ALIKE: f64 = 1.1;

/// Returns the gain and the price. `condition` is the change: "With fanout 2".
pub(crate) fn headline(condition: &str, focus: Focus, readings: &[Reading; 2]) -> Phrase {
    let [
        Reading::Measured(ours, our_cost),
        Reading::Measured(theirs, their_cost),
    ] = readings
    else {
        let [ours, theirs] = readings.map(|reading| outcome(focus, &reading));
        return Phrase {
            strong: format!("{condition}, {theirs}."),
            rest: format!("In your room, {ours}."),
        };
    };

    let [own_outcome, outcome] = [ours, theirs].map(|finding| clause(focus, finding));
    let mut rest = Vec::new();
    let comparison = if own_outcome == outcome {
        ", as in your room".to_owned()
    } else if is_complete(ours) == is_complete(theirs)
        && figure(focus, ours) != figure(focus, theirs)
        && !agrees_already(focus, ours)
        && !agrees_already(focus, theirs)
    {
        format!(", instead of {}", figure(focus, ours))
    } else {
        // That all of the visitor's own people hear goes without saying.
        rest.extend(
            (!is_complete(ours) || is_complete(theirs))
                .then(|| format!("In your room, {own_outcome}.")),
        );
        String::new()
    };

    // After a sentence about the visitor's room, "it" would be that room.
    let it = if rest.is_empty() { "It" } else { "The other" };
    let verdicts = (ours.false_verdicts.max(theirs.false_verdicts) > 0
        && matches!(focus, Focus::Crash(_)))
    .then(|| {
        let made = false_verdicts(theirs.false_verdicts);
        match ours.false_verdicts {
            0 => format!("It makes {made}, against none."),
            count if count == theirs.false_verdicts => {
                format!("It makes {made}, as your room does.")
            }
            count => format!("It makes {made}, against {}.", grouped(count)),
        }
    });
    let traffic = price(focus, our_cost, their_cost).map(|price| format!("{it} {price}"));
    let is_same_traffic = traffic.is_none();
    rest.extend(traffic);
    match verdicts {
        Some(verdicts) => rest.insert(0, verdicts),
        None if is_same_traffic => rest.push(format!("{it} sends about as much.")),
        None => {}
    }
    Phrase {
        strong: format!("{condition}, {outcome}{comparison}."),
        rest: rest.join(" "),
    }
}

fn is_complete(finding: &Finding) -> bool {
    finding.missing() == 0
}

fn agrees_already(focus: Focus, finding: &Finding) -> bool {
    focus == Focus::Agreement && finding.time == Some(Span::ZERO)
}

fn outcome(focus: Focus, reading: &Reading) -> String {
    match reading {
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
        (_, Some(time)) => elapsed(time),
        (Focus::Guesses, None) => finding
            .error_ppm
            .map_or("a lot".to_owned(), |ppm| error(ppm as f64 / 1e4)),
        (Focus::Peers, None) => match finding.overlay.filter(|_| is_complete(finding)) {
            Some(overlay) => degrees(overlay),
            None => out_of_all(finding.reached),
        },
        (_, None) => out_of_all(finding.missing()),
    }
}

fn degrees(overlay: Overlay) -> String {
    match overlay.degrees {
        [lowest, highest] if lowest == highest => lowest.to_string(),
        [lowest, highest] => format!("{lowest} to {highest}"),
    }
}

pub(super) fn error(percent: f64) -> String {
    if percent < 9.95 {
        format!("{percent:.1}%")
    } else {
        format!("{}%", grouped(percent.round() as u64))
    }
}

pub(super) fn rate(per_second: f64) -> String {
    if (0.05..9.95).contains(&per_second) {
        format!("{per_second:.1}")
    } else {
        grouped(per_second.round() as u64)
    }
}

fn false_verdicts(count: u64) -> String {
    if count == 0 {
        "no false verdict".to_owned()
    } else {
        counted(count, "false verdict")
    }
}

/// Says how the traffic of the changed room differs, from the verb on; `None` if it is about the same.
fn price(focus: Focus, ours: &Cost, theirs: &Cost) -> Option<String> {
    let ratio = |a: f64, b: f64| a.max(1e-9) / b.max(1e-9);
    let differ = |a: f64, b: f64| ratio(a, b).max(ratio(b, a)) >= ALIKE;
    let byte_rate = |cost: &Cost| cost.per_second(cost.bytes?);

    // Talk that never ends is about all books.
    let [for_all, for_one] = if matches!(focus, Focus::Book(_)) {
        [" for all books", " for this book"]
    } else {
        ["", ""]
    };

    match [ours, theirs].map(|cost| cost.per_second(cost.messages)) {
        [None, None] if theirs.messages < ours.messages => Some(format!(
            "saves {}.",
            counted(ours.messages - theirs.messages, "message")
        )),
        [None, None] => (theirs.messages > ours.messages).then(|| {
            format!(
                "costs {}.",
                counted(theirs.messages - ours.messages, "more message")
            )
        }),
        [Some(own), None] => Some(format!(
            "stops after {}{for_one}; your room keeps sending {} a second{for_all}.",
            counted(theirs.messages, "message"),
            rate(own)
        )),
        [None, Some(other)] => Some(format!(
            "keeps sending {} messages a second{for_all}; your room stops after {}{for_one}.",
            rate(other),
            grouped(ours.messages)
        )),
        [Some(own), Some(other)] => {
            let [own_bytes, other_bytes] = [byte_rate(ours)?, byte_rate(theirs)?];
            let [own_size, other_size] =
                [own_bytes, other_bytes].map(|rate| bytes(rate.round() as u64));
            let messages = format!(
                "sends {} messages a second instead of {}",
                rate(other),
                rate(own)
            );
            // Bytes are news only if they do not follow the messages.
            let has_other_size = differ(ratio(other, own), ratio(other_bytes, own_bytes))
                && differ(own_bytes, other_bytes);
            match (differ(own, other), has_other_size) {
                (true, true) => Some(format!(
                    "{messages}, and {other_size} instead of {own_size}."
                )),
                (true, false) => Some(format!("{messages}.")),
                (false, _) => differ(own_bytes, other_bytes)
                    .then(|| format!("sends {other_size} a second instead of {own_size}.")),
            }
        }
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
        Focus::Guesses => "within 1%",
        Focus::Peers => "connected",
    };
    let result = Phrase {
        strong: format!(
            "{} of {}",
            grouped(finding.reached as u64),
            grouped(finding.of as u64)
        ),
        rest: finding.time.map_or(verb.to_owned(), |time| {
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
        (Focus::Crash(_), ..) => details.push(format!(
            "{} in {ROUNDS_MAX} rounds",
            false_verdicts(finding.false_verdicts)
        )),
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
