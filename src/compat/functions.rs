//! Released functions and constants that have no direct successor.

use crate::analysis::measures;
use crate::display::geometry::{Density, GAP, Seating, columns};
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

/// The smallest height of a tile without its port, in CSS pixels at the default text size.
const TIGHT: f64 = 45.0;

/// Returns the row height of tiles without ports, in CSS pixels, if more of `count` whole tiles are visible that way; `None` if all fit
/// with ports. For projectors, where nobody scrolls.
#[must_use]
pub fn tight_rows(count: usize, width: f64, height: f64, text: f64) -> Option<f64> {
    let rows = count.div_ceil(columns(width / text, Density::Tile)).max(1);
    let (_, whole) = Density::Tile.size();
    if rows as f64 * (whole * text + GAP) - GAP <= height {
        return None;
    }
    let seen = ((height + GAP) / (TIGHT * text + GAP)) as usize;
    Some(((height + GAP) / seen.clamp(1, rows) as f64 - GAP).max(TIGHT * text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::display::geometry::px;

    #[test]
    fn on_a_projector_as_many_whole_tiles_as_possible_are_visible() {
        // Fifty nodes on 1280 x 720: ten columns, five rows.
        assert_eq!(columns(1_243.0 / 1.3, Density::Tile), 10);
        let row = tight_rows(50, 1_243.0, 328.0, 1.3).expect("names have no room");
        assert_eq!(px(row), "59.2");
        // Beside the picture there are six columns: five of nine rows are visible, none of them cut.
        assert_eq!(tight_rows(50, 787.0, 328.0, 1.3), Some(row));
        // Three rows are a little too low for ports too, and two have room for them.
        assert_eq!(
            tight_rows(30, 1_243.0, 300.0, 1.3).map(px),
            Some("94.7".to_owned())
        );
        assert_eq!(tight_rows(20, 1_243.0, 300.0, 1.3), None);
        // A row is always high enough to be read.
        assert_eq!(tight_rows(50, 1_243.0, 20.0, 1.0), Some(45.0));
        assert_eq!(tight_rows(0, 0.0, 0.0, 1.0), Some(45.0));
    }
}
