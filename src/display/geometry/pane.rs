//! The pane of cards in a large room: some full cards above, and a small tile for every node below.

use std::ops::Range;

use super::cards::{Density, GAP, columns};
use crate::message::NodeId;

/// The least sizes of the parts, each with the gap to the next, in CSS pixels at the default text size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Sizes {
    /// The width of a full card, relative to the usual one.
    pub card_scale: f64,
    card_height: f64,
    tile_width: f64,
    pub tile_height: f64,
}

impl Sizes {
    pub(crate) const DESK: Self = Self {
        card_scale: 1.0,
        card_height: 272.0 + GAP,
        tile_width: 92.0,
        tile_height: 28.0,
    };
    /// Cards have no ports and headings, and tiles are flat: nobody scrolls there.
    pub(crate) const PROJECTOR: Self = Self {
        card_scale: 0.8,
        card_height: 186.0 + GAP,
        tile_width: 86.0,
        tile_height: 22.0,
    };

    /// Returns the number of tiles in a row.
    pub(crate) fn tile_columns(self, width: f64) -> usize {
        ((width / self.tile_width) as usize).max(1)
    }
}

/// The most tiles on the page. In larger rooms they are those around the place to which the list is scrolled.
const TILES_MAX: usize = 400;
/// The most cards that are open.
const OPEN_MAX: usize = 24;

/// The division of the pane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pane {
    /// The number of full cards.
    pub full_card_count: usize,
    pub card_columns: usize,
    pub tile_columns: usize,
    /// The rows of tiles in sight; the others scroll.
    pub tile_rows: usize,
}

impl Pane {
    /// Divides a pane, whose size is given at the default text size. It has a row of cards, and more if all tiles are in sight.
    pub(crate) fn of(nodes: usize, width: f64, height: f64, sizes: Sizes) -> Self {
        let (card_columns, tile_columns) = (
            columns(width / sizes.card_scale, Density::Full),
            sizes.tile_columns(width),
        );
        let wanted_rows = nodes.div_ceil(tile_columns);
        let card_rows =
            ((height - wanted_rows as f64 * sizes.tile_height) / sizes.card_height) as usize;
        let card_rows = card_rows.min(OPEN_MAX / card_columns).max(1);
        let fitting_rows =
            ((height - card_rows as f64 * sizes.card_height) / sizes.tile_height) as usize;
        Self {
            full_card_count: card_rows * card_columns,
            card_columns,
            tile_columns,
            tile_rows: fitting_rows.min(wanted_rows).max(1),
        }
    }

    /// Returns the rows of tiles that are on the page while this row is the first in sight.
    pub(crate) fn rows_around(self, nodes: usize, top_row: usize) -> Range<usize> {
        let all = nodes.div_ceil(self.tile_columns);
        let kept = (TILES_MAX / self.tile_columns)
            .max(self.tile_rows + 4)
            .min(all);
        let first = top_row
            .saturating_sub(kept.saturating_sub(self.tile_rows) / 2)
            .min(all - kept);
        first..first + kept
    }
}

/// Returns the first `count` different `wanted` nodes. Those that are `open` already keep their places, so no card moves under the pointer.
pub(crate) fn open_cards(
    open: &[NodeId],
    wanted: impl Iterator<Item = NodeId>,
    count: usize,
) -> Vec<NodeId> {
    let mut chosen = Vec::new();
    for id in wanted {
        if chosen.len() == count {
            break;
        }
        if !chosen.contains(&id) {
            chosen.push(id);
        }
    }
    let open = &open[..open.len().min(chosen.len())];
    let mut newcomers = chosen.iter().filter(|id| !open.contains(id));
    let place = |at: usize| {
        open.get(at)
            .filter(|id| chosen.contains(id))
            .or_else(|| newcomers.next())
    };
    (0..chosen.len()).filter_map(place).copied().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cards_take_the_space_that_the_tiles_leave() {
        let pane = |nodes, width, height| {
            let pane = Pane::of(nodes, width, height, Sizes::DESK);
            (pane.full_card_count, pane.tile_rows)
        };
        assert_eq!(
            [25, 60, 2_000].map(|nodes| pane(nodes, 580.0, 531.0)),
            [(2, 5), (2, 8), (2, 8)]
        );
        assert_eq!(
            [25, 60, 2_000].map(|nodes| pane(nodes, 880.0, 891.0)),
            [(6, 3), (6, 7), (3, 21)]
        );
        assert_eq!(pane(25, 0.0, 0.0), (1, 1));
    }

    #[test]
    fn every_tile_can_be_scrolled_to() {
        let pane = Pane::of(5_000, 580.0, 531.0, Sizes::DESK);
        assert_eq!(
            [0, 400, 826].map(|top| pane.rows_around(5_000, top)),
            [0..66, 371..437, 768..834]
        );
        assert_eq!(pane.rows_around(60, 2), 0..10);
    }

    #[test]
    fn a_card_that_stays_open_stays_in_its_place() {
        let open = |before: &[u32], wanted: &[u32], count| {
            let before: Vec<NodeId> = before.iter().copied().map(NodeId).collect();
            let open = open_cards(&before, wanted.iter().copied().map(NodeId), count);
            open.iter().map(|id| id.0).collect::<Vec<_>>()
        };
        assert_eq!(open(&[], &[1, 1, 2, 3], 2), [1, 2]);
        assert_eq!(open(&[1, 2, 3], &[9, 3, 1, 2], 3), [1, 9, 3]);
        assert_eq!(open(&[1, 2, 3], &[3, 2, 1], 2), [3, 2]);
    }
}
