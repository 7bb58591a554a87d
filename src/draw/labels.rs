//! Places for the words in a picture. Each kind of label proposes its places, the best first, and the [`Placer`] knows which are free.

use std::collections::BTreeMap;

use super::geometry::{Area, Size, Spot};

pub(crate) mod names;
pub(crate) mod notes;
pub(crate) mod waiting;

/// The occupied areas of a picture. They are kept by squares, so that only those nearby are compared.
#[derive(Debug, Default)]
pub(crate) struct Placer {
    squares: BTreeMap<(i64, i64), Vec<Area>>,
}

impl Placer {
    pub(crate) fn avoiding(obstacles: impl IntoIterator<Item = Area>) -> Self {
        let mut placer = Self::default();
        for area in obstacles {
            placer.take(area);
        }
        placer
    }

    /// Takes the first of these areas that is free.
    pub(crate) fn place(&mut self, areas: impl IntoIterator<Item = Area>) -> Option<Area> {
        let area = areas.into_iter().find(|area| self.is_free(*area))?;
        self.take(area);
        Some(area)
    }

    /// Returns the first centre around which a label of this size would be free.
    pub(crate) fn free_centre(
        &self,
        centres: impl IntoIterator<Item = Spot>,
        size: Size,
    ) -> Option<Spot> {
        centres
            .into_iter()
            .find(|centre| self.is_free(Area::around(*centre, size)))
    }

    pub(crate) fn take(&mut self, area: Area) {
        for square in squares_of(area) {
            self.squares.entry(square).or_default().push(area);
        }
    }

    fn release(&mut self, area: Area) {
        for square in squares_of(area) {
            self.squares
                .entry(square)
                .or_default()
                .retain(|other| *other != area);
        }
    }

    pub(crate) fn is_free(&self, area: Area) -> bool {
        let near = squares_of(area).filter_map(|square| self.squares.get(&square));
        !near.flatten().any(|other| other.overlaps(area))
    }
}

fn squares_of(area: Area) -> impl Iterator<Item = (i64, i64)> {
    const SIDE_PX: f64 = 64.0;
    let at = |length: f64| (length / SIDE_PX).floor() as i64;
    let lines = at(area.top)..=at(area.top + area.height);
    let columns = at(area.left)..=at(area.left + area.width);
    lines.flat_map(move |line| columns.clone().map(move |column| (column, line)))
}

/// Returns a label's area, moved as little as it takes to be within some bounds.
pub(crate) fn moved_into(area: Area, bounds: Area) -> Area {
    Area {
        left: area
            .left
            .min(bounds.left + bounds.width - area.width)
            .max(bounds.left),
        top: area
            .top
            .min(bounds.top + bounds.height - area.height)
            .max(bounds.top),
        ..area
    }
}
