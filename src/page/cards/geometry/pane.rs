//! The pane of cards: whole rows of full cards, or in a large room some full cards above a small tile for every node.
//!
//! It is the one owner of their layout: the components and the style sheet only draw what it has decided.

use std::ops::Range;

use super::card::{
    CardLines, CardNeeds, CardSizes, LOG_LINES_KEPT, LOG_LINES_ROOMY, LOG_LINES_USUAL,
};
use crate::draw::geometry::Size;
use crate::draw::geometry::cards::{GAP, WHOLE_TABLES_MAX};
use crate::message::NodeId;

// These sizes are in CSS pixels at the default text size.

/// The width of the narrowest card. It has room for a name and its buttons, and for a name beside a title of 18 letters.
const NARROWEST_CARD: f64 = 196.0;
/// The width of a card that has room for every column.
const ROOMY_CARD: f64 = 290.0;
/// The cells that a small room is arranged for, so that its first cards keep their places while it grows.
const FIRST_CELLS: usize = 6;
/// The height of the line that counts the cards out of sight.
const FOOTER: f64 = 19.0;

/// The most tiles on the page. In larger rooms they are those around the place to which the list is scrolled.
const TILES_MAX: usize = 400;
/// The most rows of tiles on a page that scrolls.
const PHONE_TILE_ROWS_MAX: usize = 9;
/// The most cards that are open.
const OPEN_MAX: usize = 24;

/// The kind of screen that cards are shown on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Screen {
    Desk,
    /// The page scrolls, so the pane is as high as its cards.
    Phone,
    Projector,
}

impl Screen {
    fn card_sizes(self) -> CardSizes {
        match self {
            Self::Desk => CardSizes::DESK,
            Self::Phone => CardSizes::PHONE,
            Self::Projector => CardSizes::PROJECTOR,
        }
    }

    /// Returns the sizes of letters that cards may have, relative to the page's. Only those of a projector are large enough to shrink.
    fn letter_scales(self) -> &'static [f64] {
        match self {
            Self::Desk | Self::Phone => &[1.0],
            Self::Projector => &[1.0, 0.9375, 0.875, 0.8125, 0.75],
        }
    }

    /// Returns the least width of a card, unless a narrower one keeps more in sight.
    fn usual_card_width(self) -> f64 {
        match self {
            Self::Desk | Self::Phone => 256.0,
            Self::Projector => 211.0,
        }
    }

    fn tile_sizes(self) -> TileSizes {
        match self {
            Self::Desk | Self::Phone => TileSizes {
                font: 13.0,
                beside_name: 30.0,
                row: 28.0,
                gap: 4.0,
            },
            Self::Projector => TileSizes {
                font: 13.0,
                beside_name: 24.0,
                row: 22.0,
                gap: 2.0,
            },
        }
    }
}

/// The sizes of a tile, in CSS pixels at the default text size.
struct TileSizes {
    font: f64,
    beside_name: f64,
    /// Its height with the gap to the next.
    row: f64,
    gap: f64,
}

/// The space for the cards.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pane {
    pub screen: Screen,
    /// In CSS pixels. On a phone the height counts only in a puzzle.
    pub size: Size,
    /// The size of the page's type; 1 is the default.
    pub text: f64,
}

/// Full cards in rows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Grid {
    pub columns: usize,
    /// The size of each card, in CSS pixels.
    pub card: Size,
    pub sizes: CardSizes,
    pub lines: CardLines,
    /// Not all rows are in sight.
    pub scrolls: bool,
}

/// A tile for every node, below a few full cards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Tiles {
    pub columns: usize,
    /// The rows in sight; the others scroll.
    pub rows: usize,
    /// The height of a row with its gap, and that gap, in CSS pixels.
    pub row_height: f64,
    pub gap: f64,
    /// The number of full cards above them.
    pub full_card_count: usize,
}

/// How a pane with tiles is divided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Priority {
    /// A card has all its parts, even if the pane then scrolls.
    Cards,
    /// The tiles stay in sight, as in a puzzle.
    Tiles,
}

/// Returns the length of each of some parts that share a length, with gaps between them.
fn share(length: f64, part_count: usize) -> f64 {
    (length + GAP) / part_count as f64 - GAP
}

/// Returns the number of parts of a length that fit, with gaps between them.
fn fitting(length: f64, part: f64) -> usize {
    ((length + GAP) / (part + GAP)) as usize
}

impl Pane {
    /// Arranges `count` full cards. If at all possible, all are in sight.
    pub(crate) fn grid(self, count: usize, needs: CardNeeds) -> Grid {
        let folded = self
            .grown_to(count, needs.folded())
            .unwrap_or_else(|| self.most_in_sight(needs.folded()));
        if needs.unfolds(folded.lines) {
            // The card that was pressed stays in its column.
            return self.scrolling(folded.columns, needs.lines_to_scroll(), needs);
        }
        if folded.scrolls {
            return folded;
        }

        // A class reads one or two lines at most.
        let log_max = match self.screen {
            Screen::Projector if count > FIRST_CELLS => 1,
            Screen::Projector => LOG_LINES_KEPT,
            Screen::Desk | Screen::Phone => LOG_LINES_ROOMY,
        };
        let log_max = log_max + usize::from(needs.has_facts);
        let (sizes, lines) = folded.sizes.aired(
            folded.card.1,
            folded.lines,
            log_max,
            self.screen == Screen::Desk,
        );
        Grid {
            sizes,
            lines,
            ..folded
        }
    }

    /// Returns the arrangement with all cards in sight. It has at least the columns of every smaller room, so they never come and go.
    fn grown_to(self, count: usize, needs: CardNeeds) -> Option<Grid> {
        let first = self
            .all_in_sight(FIRST_CELLS, 1, needs.among(FIRST_CELLS))
            .filter(|grid| grid.lines.table == needs.among(FIRST_CELLS).table_rows);
        let least_count = if first.is_some() { FIRST_CELLS } else { 2 };

        let mut columns = 1;
        for smaller in least_count..count {
            columns = self
                .all_in_sight(smaller, columns, needs.among(smaller))?
                .columns;
        }
        if let Some(first) = first.filter(|_| count < FIRST_CELLS) {
            let lines = first.sizes.divide(first.card.0, first.card.1, needs);
            return Some(Grid { lines, ..first });
        }
        // A single card leaves a cell for *Add node*.
        self.all_in_sight(count.max(2), columns, needs)
    }

    fn all_in_sight(self, count: usize, least_columns: usize, needs: CardNeeds) -> Option<Grid> {
        if self.screen == Screen::Phone {
            return None;
        }

        let mut grids = Vec::new();
        for scale in self.screen.letter_scales() {
            let text = self.text * scale;
            for columns in least_columns..=fitting(self.size.0, NARROWEST_CARD * text) {
                let height = share(self.size.1, count.div_ceil(columns));
                grids.push(self.grid_of(columns, height, text, needs));
            }
        }

        // Only a small room is worth tables that do not say how all their rows stand.
        grids.retain(|Grid { lines, .. }| {
            lines.has_peers && (count <= WHOLE_TABLES_MAX || needs.is_summed_up_in(lines.table))
        });
        grids.into_iter().max_by_key(|grid| self.merit(grid, needs))
    }

    /// Returns what an arrangement keeps, first what is given up last.
    fn merit(self, grid: &Grid, needs: CardNeeds) -> [usize; 11] {
        let lines = grid.lines;
        let (width, height) = grid.card;
        [
            usize::from(needs.is_summed_up_in(lines.table)),
            (grid.sizes.font * 16.0) as usize,
            lines.log.min(LOG_LINES_KEPT),
            lines.table,
            lines.answer,
            lines.log.min(LOG_LINES_ROOMY),
            width.min(self.screen.usual_card_width() * self.text) as usize,
            lines.log.min(LOG_LINES_USUAL),
            width.min(ROOMY_CARD * self.text) as usize,
            height as usize,
            width as usize,
        ]
    }

    /// Returns the arrangement for cards that have to scroll. They are tight if that brings more of them into sight.
    fn most_in_sight(self, needs: CardNeeds) -> Grid {
        let usual = self.scrolling(self.usual_columns(), needs.lines_to_scroll(), needs);
        if self.screen == Screen::Phone {
            return usual;
        }

        // The letters stay as they were among twelve cards.
        let dozen = self.all_in_sight(WHOLE_TABLES_MAX, 1, needs);
        let text = dozen.map_or(self.text, |grid| {
            grid.sizes.font / self.screen.card_sizes().font
        });
        let narrow_columns = fitting(self.size.0, NARROWEST_CARD * text).max(1);
        let tight = Self { text, ..self }.scrolling(narrow_columns, needs.tight_lines(), needs);
        let in_sight = |grid: &Grid| grid.columns * fitting(self.size.1, grid.card.1);
        if in_sight(&tight) > in_sight(&usual) {
            tight
        } else {
            usual
        }
    }

    /// Returns cards that scroll, with at least this many lines beside their peers. Whole rows fill the pane.
    fn scrolling(self, columns: usize, line_count: usize, needs: CardNeeds) -> Grid {
        let sizes = self.screen.card_sizes().scaled(self.text);
        let least = sizes.height_with(line_count);
        let above_footer = self.size.1 - FOOTER * self.text;
        let height = match fitting(above_footer, least) {
            _ if self.screen == Screen::Phone => sizes.roomy_height(needs, LOG_LINES_USUAL),
            // A single row leaves its spare height to the tables of the next.
            0 | 1 => least,
            rows => share(above_footer, rows),
        };
        Grid {
            scrolls: true,
            ..self.grid_of(columns, height, self.text, needs)
        }
    }

    fn grid_of(self, columns: usize, height: f64, text: f64, needs: CardNeeds) -> Grid {
        let sizes = self.screen.card_sizes().scaled(text);
        let width = share(self.size.0, columns);
        Grid {
            columns,
            card: (width, height),
            sizes,
            lines: sizes.divide(width, height, needs),
            scrolls: false,
        }
    }

    fn usual_columns(self) -> usize {
        fitting(self.size.0, self.screen.usual_card_width() * self.text).max(1)
    }

    /// Returns tiles for all nodes, without any full card.
    pub(crate) fn tiles(self, needs: CardNeeds) -> Tiles {
        let sizes = self.screen.tile_sizes();
        let tile_width = (sizes.beside_name + needs.table.name * sizes.font) * self.text;
        let columns = ((self.size.0 / tile_width) as usize).max(1);
        Tiles {
            columns,
            rows: needs.node_count.div_ceil(columns),
            row_height: sizes.row * self.text,
            gap: sizes.gap * self.text,
            full_card_count: 0,
        }
    }

    /// Divides the pane between tiles and full cards. It has a row of cards, and more if all tiles are in sight.
    pub(crate) fn cards_above_tiles(self, needs: CardNeeds, priority: Priority) -> (Grid, Tiles) {
        let (grid, tiles) = self.divided(needs.folded(), priority);
        if needs.unfolds(grid.lines) {
            self.divided(needs, priority)
        } else {
            (grid, tiles)
        }
    }

    fn divided(self, needs: CardNeeds, priority: Priority) -> (Grid, Tiles) {
        let sizes = self.screen.card_sizes().scaled(self.text);
        // Nobody scrolls the tiles on a projector, so they get a line of the log.
        let log_lines = match self.screen {
            Screen::Projector => LOG_LINES_ROOMY,
            Screen::Desk | Screen::Phone => LOG_LINES_USUAL,
        };
        let usual_height = sizes.roomy_height(needs, log_lines);
        let columns = self.usual_columns();
        let mut tiles = self.tiles(needs);

        // A puzzle fits the window even there.
        if self.screen == Screen::Phone && priority != Priority::Tiles {
            tiles.rows = tiles.rows.min(PHONE_TILE_ROWS_MAX);
            tiles.full_card_count = columns;
            return (self.grid_of(columns, usual_height, self.text, needs), tiles);
        }

        let card_rows = fitting(self.size.1 - tiles.height(), usual_height);
        let card_rows = card_rows.min(OPEN_MAX / columns).max(1);
        let below_cards = self.size.1 - card_rows as f64 * (usual_height + GAP);
        let fitting_rows = (below_cards / tiles.row_height) as usize;
        tiles.rows = tiles.rows.min(fitting_rows.max(1));
        tiles.full_card_count = card_rows * columns;

        let mut height = share(self.size.1 - tiles.height(), card_rows);
        if priority != Priority::Tiles {
            height = height.max(sizes.height_with(needs.excerpt_lines()));
        }
        (self.grid_of(columns, height, self.text, needs), tiles)
    }
}

impl Grid {
    /// Returns the cells in the rows that these cards take, or that fill a pane of this height.
    pub(crate) fn cell_count(&self, card_count: usize, pane_height: f64) -> usize {
        let rows_in_pane = if self.scrolls {
            0
        } else {
            fitting(pane_height + 0.1, self.card.1)
        };
        card_count.div_ceil(self.columns).max(rows_in_pane) * self.columns
    }
}

impl Tiles {
    /// Returns the height of the rows in sight, with the gap above them, in CSS pixels.
    fn height(self) -> f64 {
        match self.rows {
            0 => 0.0,
            _ => GAP + self.list_height(),
        }
    }

    /// Returns the height of the rows in sight, in CSS pixels. One more keeps rounding from making them scroll.
    pub(crate) fn list_height(self) -> f64 {
        self.rows as f64 * self.row_height - self.gap + 1.0
    }

    /// Returns the indexes of the tiles that are on the page while this row is the first in sight.
    pub(crate) fn around(self, node_count: usize, top_row: usize) -> Range<usize> {
        let all = node_count.div_ceil(self.columns);
        let kept = (TILES_MAX / self.columns).max(self.rows + 4).min(all);
        let above = kept.saturating_sub(self.rows) / 2;
        let first = top_row.saturating_sub(above).min(all - kept);
        first * self.columns..node_count.min((first + kept) * self.columns)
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
    use crate::page::cards::geometry::card::tests::needs_of;

    /// The panes in windows of 1366 x 650, 1280 x 720 and 1920 x 945, the last one with larger type.
    const LOW: Pane = desk(897.0, 402.0, 1.0);
    const NARROW: Pane = desk(838.0, 472.0, 1.0);
    const LARGE: Pane = desk(1_386.0, 666.0, 1.125);
    /// The pane at 1440 x 790.
    const LAPTOP: Pane = desk(966.0, 574.0, 1.0);

    const fn desk(width: f64, height: f64, text: f64) -> Pane {
        Pane {
            screen: Screen::Desk,
            size: (width, height),
            text,
        }
    }

    fn projector(size: Size) -> Pane {
        Pane {
            screen: Screen::Projector,
            size,
            text: 1.3,
        }
    }

    #[test]
    fn up_to_twelve_cards_are_in_sight_with_all_their_parts() {
        let stages = [(660.0, 590.0), (890.0, 545.0)].map(projector);
        for pane in [LOW, NARROW, LARGE].into_iter().chain(stages) {
            for count in 1..=WHOLE_TABLES_MAX {
                let Grid { scrolls, lines, .. } = pane.grid(count, needs_of(count));
                assert!(
                    !scrolls && lines.has_peers && lines.table >= count.min(3),
                    "{count} in {pane:?}: {lines:?}"
                );
            }
        }
    }

    #[test]
    fn tables_stay_whole_as_long_as_they_can() {
        let most_whole = |pane: Pane| {
            let is_whole =
                |count: &usize| pane.grid(*count, needs_of(*count)).lines.table == *count;
            (1..=WHOLE_TABLES_MAX).take_while(is_whole).last()
        };
        assert_eq!([LOW, NARROW, LARGE].map(most_whole), [6, 8, 12].map(Some));
    }

    #[test]
    fn as_a_room_grows_its_cards_only_get_narrower_and_show_less() {
        for width in (700..1_500).step_by(37) {
            for height in (380..900).step_by(41) {
                let pane = desk(width.into(), height.into(), 1.0);
                let grids = Vec::from_iter(
                    (1..=WHOLE_TABLES_MAX).map(|count| pane.grid(count, needs_of(count))),
                );
                let in_sight = Vec::from_iter(grids.iter().filter(|grid| !grid.scrolls));
                assert!(in_sight.is_sorted_by_key(|grid| grid.columns), "{pane:?}");
                assert!(
                    in_sight.is_sorted_by_key(|grid| !grid.lines.columns.has_versions),
                    "{pane:?}"
                );
            }
        }
    }

    #[test]
    fn the_first_six_cards_keep_their_size() {
        let card = |count| LAPTOP.grid(count, needs_of(count)).card;
        assert_eq!([1, 2, 3, 4, 5].map(card), [card(6); 5]);
    }

    #[test]
    fn spare_height_goes_to_the_rows_before_the_log() {
        let Grid { sizes, lines, .. } = LAPTOP.grid(5, needs_of(5));
        assert!(sizes.roomy_row > 23.0, "{sizes:?}");
        assert_eq!((lines.has_headings, lines.table, lines.log), (true, 5, 3));
    }

    #[test]
    fn only_a_projector_shrinks_its_letters_and_only_to_keep_all_parts() {
        let font = |pane: Pane, count| pane.grid(count, needs_of(count)).sizes.font;
        let stage = projector((660.0, 590.0));

        assert_eq!([1, 5, 12].map(|count| font(LARGE, count)), [14.625; 3]);
        assert_eq!(font(stage, 8), 14.0 * 1.3);
        assert!(font(stage, 12) < font(stage, 8));
    }

    #[test]
    fn the_thirteenth_card_leaves_a_dozen_in_sight() {
        for pane in [LOW, NARROW, LARGE] {
            for count in 13..=24 {
                let grid = pane.grid(count, needs_of(count));
                let in_sight = grid.columns * fitting(pane.size.1 + 0.1, grid.card.1);
                assert!(in_sight >= 12, "{in_sight} of {count} in {pane:?}");
            }
        }
    }

    #[test]
    fn cards_that_scroll_are_tight_only_if_that_shows_more() {
        let phone = Pane {
            screen: Screen::Phone,
            ..desk(406.0, 5_000.0, 1.0)
        };
        let large_text = desk(830.0, 410.0, 1.25);
        for (pane, count, expected) in [
            (phone, 12, (1, 12)),
            (phone, 24, (1, 5)),
            (large_text, 12, (3, 3)),
            (large_text, 24, (3, 3)),
            (desk(300.0, 250.0, 1.0), 5, (1, 5)),
        ] {
            let grid = pane.grid(count, needs_of(count));
            assert!(grid.scrolls && grid.lines.has_peers, "{count} in {pane:?}");
            assert_eq!(
                (grid.columns, grid.lines.table),
                expected,
                "{count} in {pane:?}"
            );
        }
    }

    #[test]
    fn cards_that_scroll_on_a_projector_keep_their_log() {
        let grid = projector((660.0, 400.0)).grid(24, needs_of(24));
        assert!(grid.scrolls && grid.lines.log > 1, "{grid:?}");
    }

    #[test]
    fn tables_unfold_on_request_unless_they_are_whole_anyway() {
        let unfolded = |count| {
            let needs = CardNeeds {
                is_unfolded: true,
                ..needs_of(count)
            };
            let grid = NARROW.grid(count, needs);
            assert_eq!(grid.columns, NARROW.grid(count, needs_of(count)).columns);
            (grid.lines.table, grid.lines.is_unfolded, grid.scrolls)
        };
        assert_eq!(
            [8, 12, 24].map(unfolded),
            [(8, false, false), (13, true, true), (25, true, true)]
        );
    }

    #[test]
    fn cards_take_the_space_that_the_tiles_leave() {
        let divided = |count, pane: Pane| {
            let (_, tiles) = pane.cards_above_tiles(needs_of(count), Priority::Cards);
            (tiles.full_card_count, tiles.rows)
        };
        assert_eq!(
            [25, 60, 2_000].map(|count| divided(count, desk(580.0, 531.0, 1.0))),
            [(2, 5), (2, 10), (2, 10)]
        );
        assert_eq!(
            [25, 60, 2_000].map(|count| divided(count, desk(880.0, 891.0, 1.0))),
            [(9, 3), (6, 7), (3, 23)]
        );
        assert_eq!(divided(25, desk(0.0, 0.0, 1.0)), (1, 1));
    }

    #[test]
    fn every_tile_can_be_scrolled_to() {
        let (_, tiles) =
            desk(580.0, 531.0, 1.0).cards_above_tiles(needs_of(5_000), Priority::Cards);
        assert_eq!(
            [0, 400, 826].map(|top| tiles.around(5_000, top)),
            [0..396, 2_232..2_628, 4_608..5_000]
        );
        assert_eq!(tiles.around(60, 2), 0..60);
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
