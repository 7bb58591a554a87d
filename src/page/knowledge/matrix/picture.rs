//! The knowledge matrix as a picture for a file.

use super::{Matrix, SHEET_MAX, Topic, name};
use crate::base::english::counted;
use crate::base::time::{SimTime, seconds};
use crate::draw::geometry::px;
use crate::draw::svg::{Shape, Svg};

const STYLE: &str = "\
    .right{fill:#8cc5b5}.gone{fill:#9aa3ad}.doubted{fill:#c9a86b}.mistaken{fill:#c66a6f}.nothing{fill:#e9eef3}\
    .own{fill:#7fb0dc}.newest{fill:#8cc5b5}.behind{fill:#c9a86b}.far-behind{fill:#c66a6f}.foreign{fill:#b592c8}\
    .small{font-size:9px}";

/// Returns a matrix as a file, with names and versions if they fit.
///
/// # Errors
///
/// A sentence if there are more nodes than [`SHEET_MAX`].
pub(crate) fn sheet(matrix: &Matrix, title: &str, at: SimTime) -> Result<Svg, String> {
    /// The most nodes whose names and versions are legible.
    const NAMED_MAX: usize = 60;
    const NAMES_PX: f64 = 110.0;
    let nodes = matrix.rows.len();
    if nodes > SHEET_MAX {
        return Err(format!(
            "a matrix of {nodes} nodes is too large for a picture; the limit is {SHEET_MAX}"
        ));
    }
    let is_named = nodes <= NAMED_MAX;
    let side = if is_named { 20.0 } else { 3.0 };
    let (left, top) = if is_named {
        (NAMES_PX, 30.0 + NAMES_PX)
    } else {
        (10.0, 30.0)
    };
    let edge = side * nodes as f64;
    let about = match matrix.topic {
        Topic::Favourites => "versions of favourites",
        Topic::Alive => "opinions about other nodes",
        Topic::Views => "views of other nodes",
    };
    let heading = format!("{title} at {}: {about}", seconds(at));
    let mut shapes = vec![Shape::text("heading", (10.0, 20.0), &heading)];
    for kind in [
        "nothing",
        "newest",
        "own",
        "behind",
        "far-behind",
        "foreign",
        "right",
        "gone",
        "doubted",
        "mistaken",
    ] {
        let mut d = String::new();
        for (y, row) in matrix.rows.iter().enumerate() {
            let mut x = 0;
            // Neighbouring cells of the same kind are one rectangle.
            for same in row.codes.chunk_by(|a, b| name(*a) == name(*b)) {
                if name(same[0]) == kind {
                    let at = left + x as f64 * side;
                    let wide = same.len() as f64 * side;
                    let [at, y, wide, high] = [at, top + y as f64 * side, wide, side].map(px);
                    d.push_str(&format!("M{at} {y}h{wide}v{high}h-{wide}z"));
                }
                x += same.len();
            }
        }
        shapes.push(Shape::path(kind, d));
    }
    if is_named {
        let centre = |column: usize| left + (column as f64 + 0.5) * side;
        for (at, column) in matrix.columns.iter().enumerate() {
            // Column names are at nine different heights, so that they do not cover each other.
            let y = top - 6.0 - (at % 9) as f64 * 11.0;
            shapes.push(Shape::text("middle small", (centre(at), y), &*column.name));
        }
        for (y, row) in matrix.rows.iter().enumerate() {
            let middle = top + (y as f64 + 0.7) * side;
            shapes.push(Shape::text("end", (left - 6.0, middle), &*row.name));
            for x in 0..matrix.columns.len() {
                let Some(cell) = matrix.cell(y, x) else {
                    continue;
                };
                shapes.push(Shape::text(
                    "middle small",
                    (centre(x), middle),
                    cell.text(),
                ));
            }
        }
    }
    let behind = matrix.rows.iter().filter(|row| row.lag > 0).count();
    let told = match matrix.topic {
        Topic::Favourites => "do not know everything",
        Topic::Alive => "have raised false alarms",
        Topic::Views => "are in another's view",
    };
    Ok(Svg {
        size: ((left + edge + 10.0).max(640.0), top + edge + 10.0),
        title: heading,
        description: format!(
            "{} by {} origins; {behind} {told}.",
            counted(nodes as u64, "node"),
            matrix.columns.len()
        ),
        style: STYLE,
        shapes,
    })
}
