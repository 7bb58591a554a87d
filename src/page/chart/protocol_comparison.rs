//! The scatter plot of a protocol comparison: messages sent against convergence time, one point per protocol.

use super::{Plot, label_width};
use crate::base::time::{SimTime, Span};
use crate::draw::svg::Shape;

/// The width at the right for protocols that did not reach all nodes.
const NEVER_PX: f64 = 96.0;
/// The height of an axis title.
const TITLE_PX: f64 = 18.0;
/// The radius of a point.
const DOT_PX: f64 = 4.0;
/// The height of a name.
const NAME_PX: f64 = 13.0;
/// The smallest distance between two names in a row.
const APART_PX: f64 = 8.0;

/// A protocol in the plot.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Mark {
    /// Its name.
    pub name: &'static str,
    /// The time until all nodes had heard; `None` if some never did.
    pub all_after: Option<Span>,
    /// The number of all messages that were sent while the rumor spread.
    pub messages: u64,
}

/// A rectangle: left, top, right and bottom.
type Area = [f64; 4];

fn overlap(a: &Area, b: &Area) -> bool {
    a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3]
}

/// Formats a power of ten for an axis: `100`, `10k`, `1M`.
fn power_of_ten(power: u32) -> String {
    let unit = ["", "k", "M", "G", "T", "P", "E"][power as usize / 3];
    format!("{}{unit}", 10_u32.pow(power % 3))
}

/// Returns the plot, in this size.
pub(crate) fn contest(marks: &[Mark], (width, height): (f64, f64)) -> Vec<Shape> {
    let last = marks.iter().filter_map(|mark| mark.all_after).max();
    let until = SimTime::ZERO + last.unwrap_or(Span::from_secs(1));
    let most = marks.iter().map(|mark| mark.messages).max().unwrap_or(0);
    let size = (width - NEVER_PX, height - 2.0 * TITLE_PX);
    let plot = Plot::new(size, TITLE_PX, SimTime::ZERO, until);
    // A protocol that repeats everything in each round sends hundreds of times as much as one that does not.
    let powers = most.max(1).ilog10() + 1;
    let mut shapes = Vec::new();
    for power in 0..=powers {
        plot.row(
            f64::from(power) / f64::from(powers),
            power_of_ten(power),
            &mut shapes,
        );
    }
    plot.times(&mut shapes);
    let (right, bottom) = (plot.right(), plot.bottom());
    let title = "All messages sent (logarithmic)";
    shapes.push(Shape::text("tick-label", (4.0, 12.0), title));
    let title = "Time until everyone has heard";
    let under = (plot.left + plot.width / 2.0, bottom + 16.0 + TITLE_PX);
    shapes.push(Shape::text("tick-label middle", under, title));
    if marks.iter().any(|mark| mark.all_after.is_none()) {
        shapes.push(plot.label(right + NEVER_PX / 2.0 + 6.0, "never finished"));
    }
    let dots = marks.iter().map(|mark| {
        let x = match mark.all_after {
            Some(after) => plot.x(SimTime::ZERO + after),
            None => right + 24.0,
        };
        let power = libm::log10(mark.messages.max(1) as f64);
        (x, plot.y(power / f64::from(powers)))
    });
    let dots: Vec<(f64, f64)> = dots.collect();
    let around = |(x, y): &(f64, f64)| [x - DOT_PX, y - DOT_PX, x + DOT_PX, y + DOT_PX];
    let points: Vec<Area> = dots.iter().map(around).collect();
    let mut names: Vec<Area> = Vec::new();
    for (mark, &(x, y)) in marks.iter().zip(&dots) {
        shapes.push(Shape::circle("dot", (x, y), DOT_PX));
        let length = label_width(mark.name);
        // The name is beside its point, above it or below it. If these places are taken, it moves away in steps and gets a line to its
        // point.
        let beside = DOT_PX + 3.0;
        let places = (0..12).flat_map(|far| {
            let off = f64::from(far) * NAME_PX;
            [
                (x + beside, y - off),
                (x + beside, y + off),
                (x - beside - length, y - off),
                (x - beside - length, y + off),
                (x - length / 2.0, y - off - NAME_PX),
                (x - length / 2.0, y + off + NAME_PX),
            ]
        });
        let area = |(left, middle): (f64, f64)| {
            let half = NAME_PX / 2.0;
            [left, middle - half, left + length, middle + half]
        };
        let fits = |area: &Area| {
            area[0] >= plot.left
                && area[2] <= width
                && area[1] >= plot.top - NAME_PX / 2.0
                && area[3] <= bottom
                && !points
                    .iter()
                    .chain(&names)
                    .any(|other| overlap(area, other))
        };
        let free = places.map(area).find(fits);
        let name = free.unwrap_or_else(|| area((x + beside, y)));
        let nearest = (x.clamp(name[0], name[2]), y.clamp(name[1], name[3]));
        if (nearest.0 - x).abs().max((nearest.1 - y).abs()) > NAME_PX {
            shapes.push(Shape::line("axis", (x, y), nearest));
        }
        let at = (name[0], name[3] - 3.0);
        shapes.push(Shape::text("tick-label", at, mark.name));
        names.push([name[0] - APART_PX, name[1], name[2] + APART_PX, name[3]]);
    }
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::texts;

    #[test]
    fn each_power_of_ten_has_a_line_up_to_the_dearest_protocol() {
        let mark = Mark {
            name: "flooding",
            all_after: None,
            messages: 80_345,
        };
        let shapes = contest(&[mark], (560.0, 260.0));
        let labels = Vec::from_iter(texts(&shapes).map(|(.., text)| text).take(6));
        assert_eq!(labels, ["1", "10", "100", "1k", "10k", "100k"]);
    }

    #[test]
    fn names_are_near_their_points_and_do_not_overlap() {
        let mark = |name, seconds: Option<u64>, messages| Mark {
            name,
            all_after: seconds.map(Span::from_secs),
            messages,
        };
        let marks = [
            mark("flooding", Some(3), 900),
            mark("gossipsub", Some(3), 905),
            mark("plumtree", Some(2), 900),
            mark("scuttlebutt", Some(9), 300),
            mark("anti-entropy", Some(9), 310),
            mark("rumor", None, 300),
        ];
        let size = (560.0, 260.0);
        let shapes = contest(&marks, size);
        let texts: Vec<_> = texts(&shapes).map(|(_, at, text)| (text, at)).collect();
        let names: Vec<_> = texts
            .iter()
            .filter(|(text, _)| marks.iter().any(|mark| mark.name == *text))
            .collect();
        assert_eq!(names.len(), marks.len());
        for (place, (name, (x, y))) in names.iter().enumerate() {
            assert!(x + label_width(name) <= size.0, "{name} is cut off");
            for (other, (other_x, other_y)) in &names[..place] {
                let width = |name: &str| label_width(name) + APART_PX;
                let is_beside = x + width(name) <= *other_x || other_x + width(other) <= *x;
                assert!(
                    is_beside || (y - other_y).abs() >= NAME_PX,
                    "{name} covers {other}"
                );
            }
        }
        assert!(
            names[5].1.0 > size.0 - NEVER_PX,
            "an unfinished protocol is at the right"
        );
        for title in [
            "All messages sent (logarithmic)",
            "Time until everyone has heard",
        ] {
            assert!(texts.iter().any(|(text, _)| *text == title), "{title}");
        }
    }
}
