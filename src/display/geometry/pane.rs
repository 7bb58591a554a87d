//! The pane of cards in a large room: some full cards above, and a small tile for every node below.

use super::cards::{Density, GAP, columns};
use crate::message::NodeId;

/// The least width of a tile and its height, each with the gap to the next, in CSS pixels at the default text size.
const TILE: (f64, f64) = (92.0, 28.0);
/// The least height of a full card with the gap below it, in CSS pixels at the default text size.
const CARD_HEIGHT: f64 = 272.0 + GAP;
/// The most cards that are open.
const OPEN_MAX: usize = 24;

/// The division of the pane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pane {
    /// The number of full cards.
    pub open: usize,
    pub card_columns: usize,
    pub tile_columns: usize,
    /// The rows of tiles in sight; the others scroll.
    pub tile_rows: usize,
}

impl Pane {
    /// Divides a pane, whose size is given at the default text size. It has a row of cards, and more if all tiles are in sight.
    pub(crate) fn of(nodes: usize, width: f64, height: f64) -> Self {
        let (card_columns, tile_columns) = (columns(width, Density::Full), tile_columns(width));
        let wanted_rows = nodes.div_ceil(tile_columns);
        let card_rows = ((height - wanted_rows as f64 * TILE.1) / CARD_HEIGHT) as usize;
        let card_rows = card_rows.min(OPEN_MAX / card_columns).max(1);
        let fitting_rows = ((height - card_rows as f64 * CARD_HEIGHT) / TILE.1) as usize;
        Self {
            open: card_rows * card_columns,
            card_columns,
            tile_columns,
            tile_rows: fitting_rows.min(wanted_rows).max(1),
        }
    }
}

/// Returns the number of tiles in a row.
pub(crate) fn tile_columns(width: f64) -> usize {
    ((width / TILE.0) as usize).max(1)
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
            let pane = Pane::of(nodes, width, height);
            (pane.open, pane.tile_rows)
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
