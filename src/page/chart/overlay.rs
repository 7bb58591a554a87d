//! Charts for protocols whose nodes know only some of the others: RMR and LDH over time, and the effect of failures.

use super::detection::Table;
use super::{Caption, Plot};
use crate::analysis::curves::Curves;
use crate::base::csv;
use crate::base::english::percent;
use crate::base::time::{SimTime, Span, seconds};
use crate::draw::svg::Shape;

/// Returns the texts of the chart of RMR and LDH.
pub(super) fn about_costs(curves: &Curves) -> Caption {
    let last = curves.costs.last();
    let said = last.map_or(String::new(), |last| {
        format!(
            "The latest news had an RMR of {:.2} and an LDH of {}.",
            last.redundancy, last.hops
        )
    });
    let explained = format!(
        "{said} RMR (relative message redundancy) is the number of extra messages per node reached: a tree has 0. LDH (last delivery \
         hop) is the number of links that the news crossed to the farthest node."
    );
    Caption {
        title: "Cost of news",
        keys: vec![
            ("share", "RMR".to_owned()),
            ("seeds-median", "LDH".to_owned()),
        ],
        note: format!("by start time, per {}", curves.per),
        said,
        explained,
    }
}

/// Returns the chart of RMR and LDH, by the time at which the news started.
pub(super) fn costs(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let costs = curves.costs.iter();
    let highs = costs
        .clone()
        .map(|it| it.redundancy.max(f64::from(it.hops)));
    let (mut shapes, top) = plot.count_grid(highs.fold(1.0, f64::max).ceil() as u64);
    let hops = costs.clone().map(|it| (it.at, f64::from(it.hops) / top));
    let redundancy = costs.map(|it| (it.at, it.redundancy / top));
    line("seeds-median", hops, plot, &mut shapes);
    line("share", redundancy, plot, &mut shapes);
    plot.times(&mut shapes);
    shapes
}

/// Draws a line with a dot at each point.
fn line(
    class: &'static str,
    points: impl Iterator<Item = (SimTime, f64)> + Clone,
    plot: &Plot,
    shapes: &mut Vec<Shape>,
) {
    let d = plot.line(points.clone());
    shapes.push(Shape::path(class, d));
    for (at, share) in points.filter(|(at, _)| (plot.from..=plot.until).contains(at)) {
        shapes.push(Shape::circle("dot", (plot.x(at), plot.y(share)), 3.0));
    }
}

/// Returns the data of the chart of RMR and LDH as a table.
pub(crate) fn costs_table(curves: &Curves) -> Table {
    let rows = curves.costs.iter().map(|cost| {
        let redundancy = format!("{:.2}", cost.redundancy);
        vec![seconds(cost.at), redundancy, cost.hops.to_string()]
    });
    (&["Started at", "RMR", "LDH"], rows.collect())
}

/// Returns the data of the chart of RMR and LDH as comma-separated values.
pub(super) fn costs_csv(curves: &Curves) -> String {
    let rows = curves.costs.iter().map(|cost| {
        let at = cost.at.as_micros();
        let redundancy = cost.redundancy;
        [
            at.to_string(),
            format!("{redundancy:.4}"),
            cost.hops.to_string(),
        ]
    });
    csv::table(&["since_us", "rmr", "ldh"], rows)
}

/// Returns the texts of the chart of the effect of failures.
pub(super) fn about_aftermath(curves: &Curves) -> Caption {
    let Some(aftermath) = &curves.aftermath else {
        return Caption::default();
    };
    let half = aftermath.left.iter().find(|left| left.percent == 50);
    let said = half.map_or(String::new(), |half| {
        format!(
            "If half of the nodes die, {} of the others are still connected right after, and {} ten rounds later.",
            percent(half.at_once),
            percent(half.later)
        )
    });
    let explained = format!(
        "{said} Measured in copies of this run. The dashed line is the theory for random links, {:.1} per node, without repair.",
        aftermath.links
    );
    Caption {
        title: "Effect of failures",
        keys: vec![
            ("share", "connected ten rounds later".to_owned()),
            ("seeds-median", "right after".to_owned()),
            ("theory", "theory: without repair".to_owned()),
        ],
        note: format!("share of survivors, at {}", seconds(aftermath.at)),
        said,
        explained,
    }
}

/// Returns the horizontal position for a share of dead nodes: a second per percent.
fn place(percent: u64) -> SimTime {
    SimTime::ZERO + Span::from_secs(percent)
}

/// Returns the range of the horizontal axis.
pub(super) fn shares() -> (SimTime, SimTime) {
    (place(0), place(100))
}

/// Returns the chart of the effect of failures, by the percentage of nodes that die.
pub(super) fn aftermath(curves: &Curves, plot: &Plot) -> Vec<Shape> {
    let Some(aftermath) = &curves.aftermath else {
        return Vec::new();
    };
    let mut shapes = plot.percent_grid(4);
    let bound = (0..=98).step_by(2);
    let bound = bound.map(|dead| (place(dead), aftermath.bound(dead as f64 / 100.0)));
    let d = plot.line(bound);
    shapes.push(Shape::path("theory", d));
    let left = aftermath.left.iter();
    let at_once = left.clone().map(|left| (place(left.percent), left.at_once));
    line("seeds-median", at_once, plot, &mut shapes);
    let later = left.map(|left| (place(left.percent), left.later));
    line("share", later, plot, &mut shapes);
    for dead in (10..=90).step_by(20) {
        shapes.push(plot.label(plot.x(place(dead)), format!("{dead}% die")));
    }
    shapes
}

/// Returns the data of the effect of failures as a table.
pub(crate) fn aftermath_table(curves: &Curves) -> Table {
    let aftermath = curves.aftermath.iter();
    let rows = aftermath.flat_map(|aftermath| {
        aftermath.left.iter().map(|left| {
            let bound = aftermath.bound(left.percent as f64 / 100.0);
            let [at_once, later, bound] = [left.at_once, left.later, bound].map(percent);
            vec![format!("{}%", left.percent), at_once, later, bound]
        })
    });
    let heads = &[
        "Dead",
        "connected right after",
        "ten rounds later",
        "theory",
    ];
    (heads, rows.collect())
}

/// Returns the data of the effect of failures as comma-separated values.
pub(super) fn aftermath_csv(curves: &Curves) -> String {
    let aftermath = curves.aftermath.iter();
    let rows = aftermath.flat_map(|aftermath| {
        aftermath.left.iter().map(|left| {
            let bound = aftermath.bound(left.percent as f64 / 100.0);
            let [at_once, later, bound] =
                [left.at_once, left.later, bound].map(|share| format!("{share:.4}"));
            [left.percent.to_string(), at_once, later, bound]
        })
    });
    let heading = [
        "percent_dead",
        "together_at_once",
        "ten_rounds_later",
        "theory",
    ];
    csv::table(&heading, rows)
}
