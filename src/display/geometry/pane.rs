//! The pane of cards: whole rows of full cards, or in a large room some full cards above a small tile for every node.

use std::ops::Range;

use super::cards::{Density, GAP, WHOLE_TABLES_MAX};
use super::table::{TableColumns, TableNeeds};
use crate::message::NodeId;

/// The least sizes of the parts, each with the gap to the next, in CSS pixels at the default text size. `cards.css` has the same.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Sizes {
    /// The width of a full card, relative to the usual one.
    pub card_scale: f64,
    /// Cards give up rows of their tables, so that all are in sight. Otherwise they scroll.
    shows_all_cards: bool,
    /// The size of the letters in a table, and on a tile.
    table_font: f64,
    tile_font: f64,
    /// A card's borders and padding, on both sides together.
    card_edges: f64,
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
    /// The width of a tile beside its name.
    tile_frame: f64,
    pub tile_height: f64,
}

/// The usual lines of a card's log, the fewest on cards that scroll, and the fewest that keep all cards in sight.
const LOG_LINES_USUAL: usize = 4;
const LOG_LINES_MIN: usize = 3;
const LOG_LINES_IN_SIGHT: usize = 2;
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
/// The width of a card that has room for every column. A wider one gets larger letters.
const ROOMY_CARD: f64 = 290.0;
/// The smallest and the largest letters on a card, relative to the page's.
const ZOOM: (f64, f64) = (0.75, 1.5);
/// The smallest that a card takes only to show more rows.
const ZOOM_FOR_ROWS: f64 = 0.875;

/// Rounds a scale down to a sixteenth, which is a pixel of the root font.
pub(crate) fn stepped(scale: f64) -> f64 {
    (scale * 16.0).floor() / 16.0
}

/// The content that the full cards of a room need space for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CardNeeds {
    table_lines: usize,
    /// The lines that the protocols add.
    extra_lines: usize,
    is_whole: bool,
    table: TableNeeds,
}

impl CardNeeds {
    /// Returns the needs of a room whose longest table has so many rows; 0 if its cards have no tables.
    pub(crate) fn of(
        nodes: usize,
        longest_table: usize,
        extra_lines: usize,
        table: TableNeeds,
    ) -> Self {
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
            table,
        }
    }
}

/// What a full card has room for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct CardLines {
    /// The lines of its table, without the headings.
    pub table: usize,
    pub columns: TableColumns,
    pub has_headings: bool,
    pub has_peers: bool,
    /// The most lines of log that can be seen at once.
    pub log: usize,
    /// The letters in its line of peers.
    pub letters: usize,
}

impl CardLines {
    /// For a card whose size is not known.
    pub(crate) const ALL: Self = Self {
        table: usize::MAX,
        columns: TableColumns::ALL,
        has_headings: true,
        has_peers: true,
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
    /// The size of all that is on a card, relative to the rest of the page.
    pub zoom: f64,
}

impl Sizes {
    pub(crate) const DESK: Self = Self {
        card_scale: 1.0,
        shows_all_cards: false,
        table_font: 13.0,
        tile_font: 12.0,
        card_edges: 18.0,
        card_height: 272.0 + GAP,
        card_frame: 55.0,
        table_row: 19.0,
        line: 17.0,
        letter: 6.8,
        headed_card: 0.0,
        tile_frame: 34.0,
        tile_height: 28.0,
    };
    /// Cards are tight, and tiles are flat: nobody scrolls there.
    pub(crate) const PROJECTOR: Self = Self {
        card_scale: 0.8,
        shows_all_cards: true,
        table_font: 14.0,
        tile_font: 13.0,
        card_edges: 15.0,
        card_height: 186.0 + GAP,
        card_frame: 43.0,
        table_row: 15.5,
        line: 15.5,
        letter: 7.7,
        headed_card: 225.0,
        tile_frame: 24.0,
        tile_height: 22.0,
    };

    /// Returns the height of a card without headings, with so many lines of log.
    fn height_with(self, log_lines: usize, needs: CardNeeds) -> f64 {
        self.card_frame
            + needs.table_lines as f64 * self.table_row
            + (needs.extra_lines + log_lines) as f64 * self.line
    }

    /// Returns the least height of a card above tiles. Where nobody scrolls, an excerpt of its table is enough.
    pub(crate) fn least_height(self, mut needs: CardNeeds) -> f64 {
        if self.shows_all_cards {
            needs.table_lines = needs.table_lines.min(SHARED_ROW_COUNT + 2);
        }
        self.height_with(1, needs)
    }

    /// Returns the height of a card that lacks nothing.
    fn usual_height(self, needs: CardNeeds) -> f64 {
        self.height_with(LOG_LINES_USUAL, needs) + self.table_row
    }

    /// Arranges `count` full cards in a pane. Spare room goes into larger letters. Without any, the log gets shorter, and then the cards
    /// scroll; on a projector a small room rather shortens its tables. `gap` is the space between the cards.
    pub(crate) fn grid(
        self,
        count: usize,
        (width, height): (f64, f64),
        gap: f64,
        needs: CardNeeds,
    ) -> Grid {
        let share = |length: f64, parts: usize| (length + gap) / parts as f64 - gap;
        let narrowest = self.narrowest_card(needs);
        let most = self.columns(width, gap, needs);

        // A single card leaves a place for the form.
        let count = count.max(2);
        let in_sight = |columns, (card_width, card_height): (f64, f64)| {
            let height = share(height, count.div_ceil(columns));
            let zoom = (share(width, columns) / card_width).min(height / card_height);
            Grid {
                columns,
                scrolls: false,
                height,
                zoom,
            }
        };
        let by_zoom = |a: &Grid, b: &Grid| a.zoom.total_cmp(&b.zoom);

        // A line of facts may come and go, and must not change the letters.
        let steady = CardNeeds {
            extra_lines: needs.extra_lines.saturating_sub(1),
            ..needs
        };
        let least = self.height_with(LOG_LINES_MIN, needs);
        let roomy = (1..=most)
            .rev()
            .map(|columns| in_sight(columns, (ROOMY_CARD, self.usual_height(steady))));
        if let Some(grid) = roomy
            .filter(|grid| grid.height >= self.height_with(LOG_LINES_IN_SIGHT, needs))
            .max_by(by_zoom)
        {
            return Grid {
                zoom: stepped(grid.zoom).clamp(1.0, ZOOM.1),
                ..grid
            };
        }

        if self.shows_all_cards && needs.is_whole && width >= 2.0 * ZOOM.0 * narrowest {
            // A line of log has the place of the peers.
            let lowest = self.card_frame + TABLE_LINES_MIN as f64 * self.table_row;
            let grids = (1..=most + 1).map(|columns| in_sight(columns, (narrowest, lowest)));
            let grids = grids.map(|grid| Grid {
                zoom: stepped(grid.zoom).min(1.0),
                ..grid
            });
            // Only the shortest table is worth slightly smaller letters.
            let merit = |grid: &Grid| {
                let percent = |zoom: f64| (zoom * 100.0) as u32;
                let has_more_rows =
                    self.table_lines(grid.height / grid.zoom, needs) > TABLE_LINES_MIN;
                (
                    percent(grid.zoom.min(ZOOM_FOR_ROWS)),
                    has_more_rows,
                    percent(grid.zoom),
                    grid.height as u32,
                )
            };
            if let Some(grid) = grids.filter(|grid| grid.zoom >= ZOOM.0).max_by_key(merit) {
                return grid;
            }
        }

        // Whole rows fill the pane. A single one leaves its spare height to the tables of the next.
        let rows = ((height - FOOTER + gap) / (least + gap)) as usize;
        Grid {
            columns: most,
            scrolls: true,
            height: match rows {
                0 | 1 if most == 1 => self.usual_height(needs),
                0 | 1 => least,
                _ => share(height - FOOTER, rows),
            },
            zoom: 1.0,
        }
    }

    fn narrowest_card(self, needs: CardNeeds) -> f64 {
        let (usual, _) = Density::Full.size();
        (needs.table.narrowest() * self.table_font + self.card_edges).max(usual * self.card_scale)
    }

    /// Returns the most full cards in a row.
    fn columns(self, width: f64, gap: f64, needs: CardNeeds) -> usize {
        (((width + gap) / (self.narrowest_card(needs) + gap)) as usize).max(1)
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
            columns: needs
                .table
                .columns((width - self.card_edges) / self.table_font),
            has_peers: spare >= self.line,
            has_headings: width >= self.headed_card
                && spare >= self.table_row + LOG_LINES_MIN as f64 * self.line,
            log: ((spare / self.line) as usize + needs.extra_lines).max(LOG_LINES_USUAL),
            letters: ((width - self.card_edges) / self.letter) as usize,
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
                .clamp(TABLE_LINES_MIN, SHARED_ROW_COUNT + 2)
                .min(needs.table_lines),
        }
    }

    /// Returns the number of tiles in a row.
    pub(crate) fn tile_columns(self, width: f64, needs: CardNeeds) -> usize {
        ((width / (self.tile_frame + needs.table.name * self.tile_font)) as usize).max(1)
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
            sizes.columns(width, GAP, needs),
            sizes.tile_columns(width, needs),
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

    fn needs_of(nodes: usize, extra_lines: usize) -> CardNeeds {
        let table = TableNeeds::of([("margaret", 8001, "Dune")].into_iter(), false);
        CardNeeds::of(nodes, nodes, extra_lines, table)
    }

    #[test]
    fn spare_room_goes_into_larger_letters_whatever_the_facts() {
        for (nodes, pane, expected) in [
            (1, (520.0, 470.0), (1, 1.375)),
            (2, (520.0, 470.0), (1, 1.25)),
            (2, (1_240.0, 470.0), (2, 1.5)),
            (3, (690.0, 470.0), (2, 1.125)),
            (5, (845.0, 470.0), (3, 1.0)),
        ] {
            for extra_lines in [0, 1] {
                let grid = Sizes::DESK.grid(nodes, pane, GAP, needs_of(nodes, extra_lines));
                assert_eq!((grid.columns, grid.zoom), expected, "{nodes} in {pane:?}");
            }
        }
    }

    #[test]
    fn cards_take_the_space_that_the_tiles_leave() {
        let pane = |nodes, width, height| {
            let pane = Pane::of(nodes, width, height, Sizes::DESK, needs_of(nodes, 0));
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
    fn whole_tables_get_a_shorter_log_and_then_scroll() {
        for (nodes, pane, expected) in [
            (5, (845.0, 470.0), (3, false, true)),
            (5, (900.0, 400.0), (3, false, false)),
            (6, (845.0, 470.0), (3, false, false)),
            (7, (845.0, 470.0), (3, true, false)),
            (12, (845.0, 470.0), (3, true, false)),
            (12, (1_640.0, 890.0), (6, false, true)),
        ] {
            let needs = needs_of(nodes, 0);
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
                let needs = needs_of(nodes, nodes % 3);
                let height = sizes.grid(nodes, pane, GAP, needs).height;
                assert_eq!(
                    sizes.lines(280.0, height, needs).table,
                    nodes,
                    "{nodes} in {pane:?}"
                );
                assert!(
                    height >= sizes.height_with(LOG_LINES_IN_SIGHT, needs),
                    "{nodes} in {pane:?}"
                );
            }
        }
    }

    #[test]
    fn on_a_projector_all_cards_of_up_to_twelve_nodes_are_in_sight() {
        // The panes at 1024 x 768, 1280 x 720 and 1920 x 1080.
        for (pane, most_whole) in [
            ((540.0, 450.0), 4),
            ((690.0, 420.0), 6),
            ((820.0, 510.0), 6),
        ] {
            for nodes in 1..=WHOLE_TABLES_MAX {
                let needs = needs_of(nodes, 1);
                let grid = Sizes::PROJECTOR.grid(nodes, pane, GAP / 1.3, needs);
                let rows = Sizes::PROJECTOR
                    .lines(200.0, grid.height / grid.zoom, needs)
                    .table;

                assert!(!grid.scrolls, "{nodes} in {pane:?}");
                assert!(
                    rows == nodes || nodes > most_whole && rows >= TABLE_LINES_MIN,
                    "{rows} of {nodes} in {pane:?}"
                );
            }
        }
    }

    #[test]
    fn a_projector_trades_only_a_little_of_its_letters_for_rows() {
        let columns = |width| {
            Sizes::PROJECTOR
                .grid(9, (width, 420.0), GAP, needs_of(9, 0))
                .columns
        };
        assert_eq!([620.0, 540.0].map(columns), [3, 2]);

        let twelve = Sizes::PROJECTOR.grid(12, (825.0, 515.0), GAP, needs_of(12, 0));
        assert_eq!((twelve.columns, twelve.zoom), (3, 1.0));
    }

    #[test]
    fn a_low_card_shortens_its_log_then_its_table_and_then_drops_its_peers() {
        let shown = |height| {
            let lines = Sizes::PROJECTOR.lines(280.0, height, needs_of(4, 0));
            (lines.table, lines.has_peers)
        };
        assert_eq!(
            [125.0, 115.0, 75.0].map(shown),
            [(4, true), (3, true), (2, false)]
        );
    }

    #[test]
    fn every_tile_can_be_scrolled_to() {
        let pane = Pane::of(5_000, 580.0, 531.0, Sizes::DESK, needs_of(5_000, 0));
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
