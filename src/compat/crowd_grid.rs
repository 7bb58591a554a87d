//! The released picture of a crowd as a grid of squares. The page draws rings.

use crate::display::crowd::Crowd;
use crate::display::raster::Colour;

/// The width and height of the picture, in pixels: with 100,000 nodes, each is a square of four.
pub const PICTURE: (usize, usize) = (800, 500);
/// The size of the magnified part, in pixels, and of a node in it.
pub const LENS: (usize, usize) = (255, 105);
const LENS_CELL: usize = 15;
/// The largest square for a node, and the smallest with a gap beside it.
const CELL_MAX: usize = 80;
const CELL_WITH_GAP: usize = 5;

/// The arrangement of the squares in the picture, in pixels.
struct Grid {
    columns: usize,
    /// The size of a square.
    cell: usize,
    /// The top left corner of the first.
    start: (usize, usize),
}

impl Grid {
    /// Returns the top left corner of a node's square.
    fn corner(&self, node: usize) -> (usize, usize) {
        let (row, column) = (node / self.columns, node % self.columns);
        let (left, top) = self.start;
        (left + column * self.cell, top + row * self.cell)
    }
}

impl Crowd<'_> {
    /// Returns the number of columns: rows and columns fill the picture.
    #[must_use]
    pub fn columns(&self) -> usize {
        let fits = |columns: &usize| columns * columns * PICTURE.1 >= self.rounds.len() * PICTURE.0;
        (5..).find(fits).unwrap_or(5)
    }

    fn grid(&self) -> Grid {
        let columns = self.columns();
        let rows = self.rounds.len().div_ceil(columns).max(1);
        let cell = (PICTURE.0 / columns).min(PICTURE.1 / rows);
        let cell = cell.clamp(1, CELL_MAX);
        let rest = |whole: usize, cells: usize| whole.saturating_sub(cells * cell) / 2;
        Grid {
            columns,
            cell,
            start: (rest(PICTURE.0, columns), rest(PICTURE.1, rows)),
        }
    }

    /// Returns the node at a position in the picture, in pixels.
    #[must_use]
    pub fn at(&self, (x, y): (f64, f64)) -> Option<usize> {
        let grid = self.grid();
        let place =
            |at: f64, start: usize| (at as usize).checked_sub(start).map(|at| at / grid.cell);
        let (column, row) = (place(x, grid.start.0)?, place(y, grid.start.1)?);
        let node = row * grid.columns + column;
        (column < grid.columns && node < self.rounds.len()).then_some(node)
    }

    /// Returns the top left corner of a node's square, and its size.
    #[must_use]
    pub fn square(&self, node: usize) -> ((usize, usize), usize) {
        let grid = self.grid();
        (grid.corner(node), grid.cell)
    }

    /// Returns the picture, four bytes for each pixel.
    #[must_use]
    pub fn picture(&self) -> Vec<u8> {
        let mut pixels = vec![0; PICTURE.0 * PICTURE.1 * 4];
        let grid = self.grid();
        let colours: Vec<Colour> = (0..=u8::MAX).map(|round| self.colour(round)).collect();
        for (node, round) in self.rounds.iter().enumerate() {
            let colour = colours[usize::from(*round)];
            fill(&mut pixels, PICTURE.0, grid.corner(node), grid.cell, colour);
        }
        pixels
    }

    /// Returns the nodes around one, magnified: four bytes for each pixel.
    #[must_use]
    pub fn lens(&self, node: usize) -> Vec<u8> {
        let mut pixels = vec![0; LENS.0 * LENS.1 * 4];
        let columns = self.columns();
        let (wide, high) = (LENS.0 / LENS_CELL, LENS.1 / LENS_CELL);
        for (row, column) in (0..high).flat_map(|row| (0..wide).map(move |column| (row, column))) {
            let at = (node / columns + row).checked_sub(high / 2);
            let at = at.zip((node % columns + column).checked_sub(wide / 2));
            let at = at.filter(|(_, column)| *column < columns);
            if let Some(round) =
                at.and_then(|(row, column)| self.rounds.get(row * columns + column))
            {
                let place = (column * LENS_CELL, row * LENS_CELL);
                fill(&mut pixels, LENS.0, place, LENS_CELL, self.colour(*round));
            }
        }
        pixels
    }
}

/// Fills a square in an image of that width, with a gap beside it if it is large.
fn fill(pixels: &mut [u8], width: usize, (x, y): (usize, usize), cell: usize, colour: Colour) {
    let gap = if cell < CELL_WITH_GAP {
        0
    } else {
        1 + cell / 20
    };
    let [red, green, blue] = colour;
    for row in y..y + cell - gap {
        let from = (row * width + x) * 4;
        for pixel in pixels[from..from + (cell - gap) * 4].as_chunks_mut().0 {
            *pixel = [red, green, blue, 255];
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn crowd(rounds: &[u8]) -> Crowd<'_> {
        Crowd {
            rounds,
            dead: 254,
            heard: &[1, 1, 2, 3, 4],
            now: 2,
            is_dark: false,
        }
    }

    #[test]
    fn a_hundred_thousand_nodes_fill_the_picture() {
        let rounds = vec![0; 100_000];
        let crowd = crowd(&rounds);
        assert_eq!(crowd.columns(), 400);
        assert_eq!(crowd.square(99_999), ((798, 498), 2));
        assert_eq!(crowd.at((799.0, 499.0)), Some(99_999));
        let [red, green, blue] = crowd.colour(0);
        let is_drawn = |pixel: &[u8]| pixel == [red, green, blue, 255];
        assert!(crowd.picture().chunks(4).all(is_drawn), "a pixel is empty");
    }

    #[test]
    fn every_node_is_found_at_its_square() {
        for nodes in [1, 10, 999, 1_000] {
            let rounds = vec![0; nodes];
            let crowd = crowd(&rounds);
            for node in 0..nodes {
                let ((x, y), _) = crowd.square(node);
                assert_eq!(crowd.at((x as f64, y as f64)), Some(node), "of {nodes}");
            }
            assert_eq!(crowd.at((799.0, 499.0)).filter(|_| nodes < 1_000), None);
        }
    }
}
