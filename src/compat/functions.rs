//! Released functions and constants that have no direct successor.

use crate::analysis::measures;
use crate::display::geometry::Seating;
use crate::display::layout::circular;

/// Returns the seats of `n` nodes on a circle.
pub fn circle(n: usize, size: (f64, f64)) -> Seating {
    circular(n, size, 1.0)
}

/// The names and descriptions of the first four measures.
pub const MEASURES: [(&str, &str); 4] = {
    let [a, b, c, d, ..] = &measures::MEASURES;
    [
        (a.name, a.is),
        (b.name, b.is),
        (c.name, c.is),
        (d.name, d.is),
    ]
};
