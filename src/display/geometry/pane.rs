//! The pane of cards: whole rows of full cards, or in a large room some full cards above a small tile for every node.

use std::ops::Range;

use super::cards::{Density, GAP, WHOLE_TABLES_MAX, columns, full_columns};
use crate::message::NodeId;

/// The least sizes of the parts, each with the gap to the next, in CSS pixels at the default text size. `cards.css` has the same.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Sizes {
    /// The width of a full card, relative to the usual one.
    pub card_scale: f64,
    /// The width of the narrowest full card, which a room takes only to show more whole tables at once.
    narrow_card: f64,
    /// The same where cards give up rows of their tables, so that all are in sight; `None` if they scroll instead.
    tight_card: Option<f64>,
    /// The height of a full card above tiles.
    card_height: f64,
    /// The height of a full card's name, line of peers, borders and margins.
    card_frame: f64,
    /// The height of a row of its table.
    table_row: f64,
    /// The height of its other lines.
    line: f64,
    /// The mean width of a letter in such a line.
    letter: f64,
    /// The width of the narrowest card with column headings.
    headed_card: f64,
    tile_width: f64,
    pub tile_height: f64,
}

/// The lines of a card's log before columns are added, and the fewest before the cards scroll.
const LOG_LINES_USUAL: usize = 4;
const LOG_LINES_MIN: usize = 3;
/// The rows that all cards of a larger room show below their own.
pub(crate) const SHARED_ROW_COUNT: usize = 3;
/// The most lines of a table in a small room, which strangers and nodes that have left make longer.
const TABLE_LINES_MAX: usize = WHOLE_TABLES_MAX + 4;
/// The fewest lines of a table: a node's own row, and that of the caption's news.
pub(crate) const TABLE_LINES_MIN: usize = 2;
/// Rounding must take no line away.
const TOLERANCE: f64 = 0.1;
/// The height of the line that counts the cards out of sight.
const FOOTER: f64 = 18.0;
/// The padding of a card's lines, on both sides together.
const CARD_EDGES: f64 = 22.0;

/// The content that the full cards of a room need space for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CardNeeds {
    table_lines: usize,
    /// The lines that the protocols add.
    extra_lines: usize,
    is_whole: bool,
}

impl CardNeeds {
    /// Returns the needs of a room whose longest table has so many rows; 0 if its cards have no tables.
    pub(crate) fn of(nodes: usize, longest_table: usize, extra_lines: usize) -> Self {
        let is_whole = nodes <= WHOLE_TABLES_MAX;
        // A node's own row, the shared ones, and the line that counts the others.
        let most = if is_whole {
            TABLE_LINES_MAX
        } else {
            SHARED_ROW_COUNT + 2
        };
        Self {
            table_lines: longest_table.min(most),
            extra_lines,
            is_whole,
        }
    }
}

/// What a full card has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CardLines {
    /// The lines of its table, without the headings.
    pub table: usize,
    pub has_headings: bool,
    /// The most lines of log that can be seen at once.
    pub log: usize,
    /// The letters in its line of peers.
    pub letters: usize,
}

impl CardLines {
    /// For a card whose size is not known.
    pub(crate) const ALL: Self = Self {
        table: usize::MAX,
        has_headings: true,
        log: usize::MAX,
        letters: usize::MAX,
    };
}

/// The full cards in a pane without tiles.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Grid {
    pub columns: usize,
    /// Not all rows are in sight.
    pub scrolls: bool,
    /// The height of each card.
    pub height: f64,
}

impl Sizes {
    pub(crate) const DESK: Self = Self {
        card_scale: 1.0,
        narrow_card: 212.0,
        tight_card: None,
        card_height: 272.0 + GAP,
        card_frame: 55.0,
        table_row: 19.0,
        line: 17.0,
        letter: 6.8,
        headed_card: 0.0,
        tile_width: 92.0,
        tile_height: 28.0,
    };
    /// Cards are tight, and tiles are flat: nobody scrolls there.
    pub(crate) const PROJECTOR: Self = Self {
        card_scale: 0.8,
        narrow_card: 204.0,
        tight_card: Some(164.0),
        card_height: 186.0 + GAP,
        card_frame: 43.0,
        table_row: 15.5,
        line: 15.5,
        letter: 7.7,
        headed_card: 225.0,
        tile_width: 86.0,
        tile_height: 22.0,
    };

    /// Returns the height of a card without headings, with so many lines of log.
    pub(crate) fn height_with(self, log_lines: usize, needs: CardNeeds) -> f64 {
        self.card_frame
            + needs.table_lines as f64 * self.table_row
            + (needs.extra_lines + log_lines) as f64 * self.line
    }

    /// Returns the height of a card that lacks nothing.
    fn usual_height(self, needs: CardNeeds) -> f64 {
        self.height_with(LOG_LINES_USUAL, needs) + self.table_row
    }

    /// Arranges `count` full cards in a pane. To keep whole tables in sight it adds columns, then shortens the log, and then scrolls.
    /// On a projector a small room rather shortens its tables. `gap` is the space between the cards.
    pub(crate) fn grid(
        self,
        count: usize,
        (width, height): (f64, f64),
        gap: f64,
        needs: CardNeeds,
    ) -> Grid {
        let fewest = full_columns(count, width / self.card_scale);
        let narrow = ((width + gap) / (self.narrow_card + gap)) as usize;
        let most = if needs.is_whole {
            narrow.max(fewest)
        } else {
            fewest
        };

        let share = |height: f64, rows: usize| (height + gap) / rows.max(1) as f64 - gap;
        let (usual, least) = (
            self.usual_height(needs),
            self.height_with(LOG_LINES_MIN, needs),
        );
        for wanted in [usual, least] {
            let fits = |columns: &usize| share(height, count.div_ceil(*columns)) >= wanted;
            if let Some(columns) = (fewest..=most).find(fits) {
                let height = share(height, count.div_ceil(columns));
                return Grid {
                    columns,
                    scrolls: false,
                    height,
                };
            }
        }

        if let Some(tight_card) = self.tight_card.filter(|_| needs.is_whole && fewest > 1) {
            let most = ((width + gap) / (tight_card + gap)) as usize;
            let grids = (fewest..=most).map(|columns| Grid {
                columns,
                scrolls: false,
                height: share(height, count.div_ceil(columns)),
            });
            // The widest cards with whole tables, or else the widest with the fewest rows.
            let with_rows = |rows| {
                grids
                    .clone()
                    .find(|grid| self.table_lines(grid.height, needs) >= rows)
            };
            if let Some(grid) = with_rows(needs.table_lines).or_else(|| with_rows(TABLE_LINES_MIN))
            {
                return grid;
            }
        }

        // Whole rows fill the pane. A single one leaves its spare height to the tables of the next.
        let rows = ((height - FOOTER + gap) / (least + gap)) as usize;
        Grid {
            columns: most,
            scrolls: true,
            height: match rows {
                0 | 1 if most == 1 => usual,
                0 | 1 => least,
                _ => share(height - FOOTER, rows),
            },
        }
    }

    /// Divides a card of this size. The headings go before the log has fewer than its least lines, and the table keeps its rows as long as
    /// the log has one.
    pub(crate) fn lines(self, width: f64, height: f64, needs: CardNeeds) -> CardLines {
        let table = self.table_lines(height, needs);
        let spare = height + TOLERANCE
            - self.height_with(
                0,
                CardNeeds {
                    table_lines: table,
                    ..needs
                },
            );

        CardLines {
            table,
            has_headings: width >= self.headed_card
                && spare >= self.table_row + LOG_LINES_MIN as f64 * self.line,
            log: ((spare / self.line) as usize + needs.extra_lines).max(LOG_LINES_USUAL),
            letters: ((width - CARD_EDGES) / self.letter) as usize,
        }
    }

    /// Returns the lines of table that fit above one line of log. A table that is not whole has no use for more than its excerpt.
    fn table_lines(self, height: f64, needs: CardNeeds) -> usize {
        let spare = height + TOLERANCE - self.height_with(1, needs);
        match (-spare / self.table_row).ceil() as usize {
            0 => needs.table_lines,
            lacking => needs
                .table_lines
                .saturating_sub(lacking)
                .min(SHARED_ROW_COUNT + 2),
        }
    }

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
    pub(crate) fn of(
        nodes: usize,
        width: f64,
        height: f64,
        sizes: Sizes,
        needs: CardNeeds,
    ) -> Self {
        let card_height = sizes
            .card_height
            .max(sizes.height_with(LOG_LINES_MIN, needs) + GAP);
        let (card_columns, tile_columns) = (
            columns(width / sizes.card_scale, Density::Full),
            sizes.tile_columns(width),
        );
        let wanted_rows = nodes.div_ceil(tile_columns);
        let card_rows = ((height - wanted_rows as f64 * sizes.tile_height) / card_height) as usize;
        let card_rows = card_rows.min(OPEN_MAX / card_columns).max(1);
        let fitting_rows = ((height - card_rows as f64 * card_height) / sizes.tile_height) as usize;
        Self {
            full_card_count: card_rows * card_columns,
            card_columns,
            tile_columns,
            tile_rows: fitting_rows.min(wanted_rows).max(1),
        }
    }

    /// Returns the height of the full cards, which share what the tiles leave.
    pub(crate) fn card_height(self, height: f64, sizes: Sizes) -> f64 {
        let card_rows = self.full_card_count / self.card_columns;
        (height - self.tile_rows as f64 * sizes.tile_height) / card_rows as f64 - GAP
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
            let pane = Pane::of(
                nodes,
                width,
                height,
                Sizes::DESK,
                CardNeeds::of(nodes, nodes, 0),
            );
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
    fn whole_tables_get_columns_then_a_shorter_log_and_then_scroll() {
        for (nodes, pane, expected) in [
            (5, (850.0, 525.0), (3, false, true)),
            (7, (930.0, 600.0), (4, false, true)),
            (8, (930.0, 525.0), (4, false, false)),
            (9, (930.0, 525.0), (4, true, false)),
            (12, (930.0, 525.0), (4, true, false)),
            (12, (1_340.0, 890.0), (6, false, true)),
        ] {
            let needs = CardNeeds::of(nodes, nodes, 0);
            let grid = Sizes::DESK.grid(nodes, pane, GAP, needs);
            let lines = Sizes::DESK.lines(280.0, grid.height, needs);
            assert_eq!(
                (grid.columns, grid.scrolls, lines.has_headings),
                expected,
                "{nodes} in {pane:?}"
            );
        }
    }

    #[test]
    fn on_a_desk_every_table_of_up_to_twelve_nodes_is_whole_in_every_pane() {
        let sizes = Sizes::DESK;
        for nodes in 1..=WHOLE_TABLES_MAX {
            for pane in [
                (366.0, 0.0),
                (500.0, 300.0),
                (850.0, 525.0),
                (1_290.0, 890.0),
            ] {
                let needs = CardNeeds::of(nodes, nodes, nodes % 3);
                let height = sizes.grid(nodes, pane, GAP, needs).height;
                assert_eq!(
                    sizes.lines(280.0, height, needs).table,
                    nodes,
                    "{nodes} in {pane:?}"
                );
                assert!(
                    height >= sizes.height_with(LOG_LINES_MIN, needs),
                    "{nodes} in {pane:?}"
                );
            }
        }
    }

    #[test]
    fn on_a_projector_all_cards_of_up_to_twelve_nodes_are_in_sight() {
        // The panes at 1024 x 768, 1280 x 720 and 1920 x 1080.
        for (pane, most_whole) in [
            ((545.0, 460.0), 6),
            ((680.0, 420.0), 6),
            ((1_030.0, 690.0), 9),
        ] {
            for nodes in 1..=WHOLE_TABLES_MAX {
                let needs = CardNeeds::of(nodes, nodes, 1);
                let grid = Sizes::PROJECTOR.grid(nodes, pane, GAP / 1.3, needs);
                let rows = Sizes::PROJECTOR.lines(200.0, grid.height, needs).table;

                assert!(!grid.scrolls, "{nodes} in {pane:?}");
                assert!(
                    rows == nodes || nodes > most_whole && rows >= TABLE_LINES_MIN,
                    "{rows} of {nodes} in {pane:?}"
                );
            }
        }
    }

    #[test]
    fn a_low_card_shortens_its_log_before_it_loses_rows() {
        let table = |height| {
            Sizes::PROJECTOR
                .lines(280.0, height, CardNeeds::of(4, 4, 0))
                .table
        };
        assert_eq!([125.0, 115.0].map(table), [4, 3]);
    }

    #[test]
    fn every_tile_can_be_scrolled_to() {
        let pane = Pane::of(
            5_000,
            580.0,
            531.0,
            Sizes::DESK,
            CardNeeds::of(5_000, 5_000, 0),
        );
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
