//! Released functions and constants that have no direct successor.

use crate::analysis::measures;
use crate::base::time::SimTime;
use crate::display::geometry::{Density, FULL_CARDS_MAX, GAP, Seating, columns};
use crate::display::layout::circular;
use crate::metrics::Point;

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

/// Returns the size of `count` cards, at the given text size (1 is the default). Up to 24 nodes get full cards and up to 60 get tiles,
/// even if their list has to scroll. More get tiles if they all fit.
#[must_use]
pub fn density(count: usize, width: f64, height: f64, text: f64) -> Density {
    let rows = count.div_ceil(columns(width / text, Density::Tile)) as f64;
    let (_, tile) = Density::Tile.size();
    match count {
        0..=FULL_CARDS_MAX => Density::Full,
        _ if count <= 60 || rows * (tile + GAP) - GAP <= height / text => Density::Tile,
        _ => Density::Cell,
    }
}

/// Returns the label of a group: A to Z, then AA and so on.
#[must_use]
pub fn letters(number: usize) -> String {
    let last = char::from(b'A' + (number % 26) as u8);
    match number / 26 {
        0 => last.to_string(),
        before => format!("{}{last}", letters(before - 1)),
    }
}

/// Returns a run's coverage as the points of an SVG polyline in a square of 1,000 by 1,000, whose origin is at the top left. The run
/// has reached `live_at`, and the square ends at `until`.
#[must_use]
pub fn curve(points: &[Point], live_at: SimTime, until: SimTime) -> String {
    let whole = until.as_micros().max(1);
    let mut line = String::new();
    let mut last = 1_000;
    for point in points.iter().filter(|point| point.at <= until) {
        let x = point.at.as_micros() * 1_000 / whole;
        let y = 1_000 - u64::from(point.coverage_ppm) / 1_000;
        // Coverage is constant between two points, so the line has steps and no slopes.
        line.push_str(&format!("{x},{last} {x},{y} "));
        last = y;
    }
    let end = (live_at.as_micros() * 1_000).checked_div(until.as_micros());
    line.push_str(&format!("{},{last}", end.unwrap_or(1_000).min(1_000)));
    line
}

/// The file extensions that can be opened, for file pickers.
pub const ENDINGS: &str = ".json,.txt,.csv,.tsv,.tab,.edges,.edgelist,.el,.ncol,.adjlist,\
    .mtx,.sif,.dot,.gv,.graphml,.xml,.gexf,.gml,.net,.paj";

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
    use crate::test_support::sessions::ms;

    #[test]
    fn group_labels_continue_after_z() {
        assert_eq!(
            [0, 25, 26, 51, 52, 701, 702].map(letters),
            ["A", "Z", "AA", "AZ", "BA", "ZZ", "AAA"]
        );
    }

    #[test]
    fn cards_are_full_up_to_24_nodes_at_every_size() {
        for (count, width, height, shown) in [
            (1, 900.0, 472.0, Density::Full),
            (12, 340.0, 100.0, Density::Full),
            (24, 590.0, 472.0, Density::Full),
            (25, 3_000.0, 2_000.0, Density::Tile),
            (50, 1_256.0, 472.0, Density::Tile),
            (50, 940.0, 480.0, Density::Tile),
            (200, 900.0, 540.0, Density::Cell),
            (2_000, 900.0, 540.0, Density::Cell),
            (50, 300.0, 400.0, Density::Tile),
        ] {
            assert_eq!(
                density(count, width, height, 1.0),
                shown,
                "{count} in {width} x {height}"
            );
        }
    }

    #[test]
    fn larger_text_shows_less_only_in_large_rooms() {
        assert_eq!(density(24, 900.0, 472.0, 1.75), Density::Full);
        assert_eq!(density(70, 1_256.0, 600.0, 1.0), Density::Tile);
        assert_eq!(density(70, 1_256.0, 600.0, 1.75), Density::Cell);
    }

    #[test]
    fn a_curve_has_steps_from_zero_to_the_live_edge() {
        let point = |millis: u64, coverage_ppm| Point {
            at: ms(millis),
            coverage_ppm,
            sent: 0,
            new: 0,
            repeats: 0,
            lost: 0,
        };
        let points = [point(0, 200_000), point(500, 1_000_000), point(2_000, 0)];
        assert_eq!(
            curve(&points, ms(1_000), ms(1_000)),
            "0,1000 0,800 500,800 500,0 1000,0"
        );
        assert_eq!(curve(&[], SimTime::ZERO, SimTime::ZERO), "1000,1000");
    }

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
