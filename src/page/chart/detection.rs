//! Charts about failure detection: detection times, suspicion levels, false alarms.

use super::{Caption, Plot, patterned, stacked};
use crate::analysis::curves::Curves;
use crate::analysis::detection::{Stage, by_when, span};
use crate::base::axis::round_step;
use crate::base::csv;
use crate::base::time::{SimTime, Span, seconds};
use crate::draw::svg::Shape;

/// Returns the texts of the chart of detection times.
pub(super) fn about_detection(curves: &Curves) -> Caption {
    let Some(detection) = &curves.detection else {
        return Caption::default();
    };
    let mut keys = vec![("share", "think it is dead".to_owned())];
    if detection.has_suspicion() {
        keys.insert(
            0,
            ("seeds-median", "suspect it or think it is dead".to_owned()),
        );
    }
    let mut explained = detection.in_words();
    if !detection.law.is_empty() {
        keys.push(("theory", "theory: first detection".to_owned()));
        explained += " The dashed line is the probability that at least one node has asked it by then and got no answer.";
    }
    if let Some(since) = detection.blind_until {
        explained += &format!(" The log begins at {}.", seconds(since));
    }
    Caption {
        title: "Failure detection",
        keys,
        note: "by time since the failure".to_owned(),
        said: explained.clone(),
        explained,
    }
}

/// Returns the chart of detection times: the share of the observers that know, by the time since the failure.
pub(super) fn detection(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let Some(detection) = &curves.detection else {
        return Vec::new();
    };
    let mut shapes = plot.percent_grid(4);
    for (class, stage) in [("seeds-median", Stage::Doubted), ("share", Stage::Dead)] {
        if stage == Stage::Doubted && !detection.has_suspicion() {
            continue;
        }
        let (times, all) = detection.times(stage);
        let known = times.iter().zip(1_u32..);
        let known =
            known.map(|(after, count)| (SimTime::ZERO + *after, f64::from(count) / all as f64));
        let steps: Vec<(SimTime, f64)> = [(SimTime::ZERO, 0.0)].into_iter().chain(known).collect();
        let d = plot.steps(&steps, plot.until);
        shapes.push(Shape::path(class, d));
    }
    let law = detection.law.iter();
    let d = plot.line(law.map(|(after, chance)| (SimTime::ZERO + *after, *chance)));
    shapes.push(Shape::path("theory", d));
    plot.times(&mut shapes);
    shapes
}

/// Returns the texts of the chart of a suspicion level.
pub(super) fn about_doubt(curves: &Curves) -> Caption {
    let Some(doubted) = &curves.doubt else {
        return Caption::default();
    };
    let by = &doubted.by;
    let about = &doubted.about;
    let doubt = &doubted.doubt;
    let mut keys = vec![
        ("share", format!("{} of {by} for {about}", doubt.name)),
        ("theory", format!("threshold {}", doubt.threshold)),
    ];
    if !doubted.gone.is_empty() {
        keys.push(("lost", format!("{about} is gone")));
    }
    let said = doubted.in_words();
    Caption {
        title: "Suspicion level",
        keys,
        note: String::new(),
        explained: format!(
            "{said} {} Select a node to see its suspicion level.",
            doubt.is
        ),
        said,
    }
}

/// Returns the chart of a suspicion level, up to one and a half times the threshold.
pub(super) fn doubt(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let Some(doubted) = &curves.doubt else {
        return Vec::new();
    };
    let doubt = &doubted.doubt;
    let step = round_step((doubt.threshold / 2.0).ceil().max(1.0) as u64);
    let top = doubt.threshold * 1.5;
    let mut shapes = plot.grid(step, top);
    for (from, until) in &doubted.gone {
        let until = until.unwrap_or(SimTime::MAX);
        let left = plot.x(*from);
        let right = plot.x(until);
        if right > left {
            let size = (right - left, plot.height);
            patterned("lost", (left, plot.top), size, &mut shapes);
        }
    }
    let y = plot.y(doubt.threshold / top);
    shapes.push(Shape::line("theory", (plot.left, y), (plot.right(), y)));
    let levels = doubt.levels.iter();
    let d = plot.line(levels.map(|(at, level)| (*at, level / top)));
    shapes.push(Shape::path("share", d));
    let crossed = doubt.crossed.iter();
    let crossed = crossed.filter(|at| (plot.from..=plot.until).contains(at));
    shapes.extend(crossed.map(|at| Shape::circle("dot", (plot.x(*at), y), 4.0)));
    plot.times(&mut shapes);
    shapes
}

/// Returns the texts of the chart of false alarms.
pub(super) fn about_alarms(curves: &Curves) -> Caption {
    let Some(alarms) = &curves.alarms else {
        return Caption::default();
    };
    let sum = |which: usize| -> u64 { alarms.bars.iter().map(|(.., it)| it[which]).sum() };
    Caption {
        title: "False alarms",
        keys: vec![
            ("sent", format!("by {}", alarms.worst)),
            ("received", "by the others".to_owned()),
        ],
        note: format!("per {}", curves.per),
        said: format!(
            "Nodes that were up were suspected {} times by {}, and {} times by the others.",
            sum(0),
            alarms.worst,
            sum(1)
        ),
        explained: String::new(),
    }
}

/// Returns the chart of false alarms.
pub(super) fn alarms(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let bars = curves.alarms.iter().flat_map(|alarms| &alarms.bars);
    let bars = bars.map(|(from, until, [worst, others])| {
        (*from, *until, [("sent", *worst), ("received", *others)])
    });
    stacked(&bars.collect::<Vec<_>>(), plot)
}

/// Returns the data of the false alarms as comma-separated values.
pub(super) fn alarms_csv(curves: &Curves) -> String {
    let bars = curves.alarms.iter().flat_map(|alarms| &alarms.bars);
    let rows = bars.map(|(from, until, [worst, others])| {
        [from.as_micros(), until.as_micros(), *worst, *others].map(|number| number.to_string())
    });
    csv::table(&["from_us", "until_us", "by_the_worst", "by_others"], rows)
}

/// Returns the data of the false alarms as a table.
pub(crate) fn alarms_table(curves: &Curves) -> Table {
    let bars = curves.alarms.iter().flat_map(|alarms| &alarms.bars);
    let rows = bars.map(|(from, _, [worst, others])| {
        vec![seconds(*from), worst.to_string(), others.to_string()]
    });
    (&["From", "by the worst node", "by others"], rows.collect())
}

/// A table: its column heads and its rows.
pub(crate) type Table = (&'static [&'static str], Vec<Vec<String>>);

/// Returns the detection times as a table: each failure, and the time until the observers suspected the node.
pub(crate) fn detection_table(curves: &Curves) -> Table {
    let failures = curves.detection.iter().flat_map(|it| &it.failures);
    let rows = failures.map(|failure| {
        let doubted = failure.times(Stage::Doubted);
        let dead = failure.times(Stage::Dead);
        let cell = |after: Option<Span>| after.map_or("-".to_owned(), span);
        let way = failure.way.label();
        let at = seconds(failure.at);
        vec![
            format!("{}, {way} at {at}", failure.name),
            doubted.1.to_string(),
            cell(doubted.0.first().copied()),
            cell(by_when(&doubted, 50)),
            cell(by_when(&doubted, 90)),
            cell(by_when(&doubted, 100)),
            cell(by_when(&dead, 100)),
        ]
    });
    let heads = &[
        "Failed node",
        "observers",
        "first suspicion",
        "half",
        "90%",
        "all",
        "all think it is dead",
    ];
    (heads, rows.collect())
}

/// Returns the times at which a suspicion level crossed its threshold, as a table.
pub(crate) fn doubt_table(curves: &Curves) -> Table {
    let crossed = curves.doubt.iter().flat_map(|doubted| {
        let passed = doubted.doubt.crossed.iter();
        let by = &doubted.by;
        let about = &doubted.about;
        passed.map(move |at| vec![seconds(*at), by.to_string(), about.to_string()])
    });
    (&["Declared dead at", "by", "node"], crossed.collect())
}
