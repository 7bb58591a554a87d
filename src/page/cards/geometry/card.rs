//! One full card: the sizes of its parts, and the rule by which it shortens them when it is low.
//!
//! Tables stay whole as long as the log keeps two lines. Then they shorten, and at last the log falls to one line.

use super::table::{TableColumns, TableNeeds};
use crate::draw::geometry::cards::{FULL_CARDS_MAX, WHOLE_TABLES_MAX};

/// The rows that all shortened tables show below their own.
pub(crate) const SHARED_ROW_COUNT: usize = 3;
/// The most lines of a shortened table: its own row, the shared ones, and the line about the others.
const EXCERPT_LINES_MAX: usize = SHARED_ROW_COUNT + 2;
/// The fewest such lines: its own row, the followed one, and the line about the others.
const EXCERPT_LINES_MIN: usize = 3;
/// The lines of the shortest table: its own row, and either the row that the room is about or the line about the others.
const TABLE_LINES_MIN: usize = 2;
/// The rows that a table may have beyond those of the room's nodes: strangers, and nodes that have left.
const STRANGERS_MAX: usize = 4;
/// The lines in which a table scrolls if it is too long to be whole.
const SCROLLING_TABLE_LINES: usize = 10;

/// The lines of log that a card has if it lacks nothing, those that it has beside airy rows, and those that it keeps beside whole tables.
pub(crate) const LOG_LINES_USUAL: usize = 4;
pub(super) const LOG_LINES_ROOMY: usize = 3;
pub(super) const LOG_LINES_KEPT: usize = 2;

/// The width of the buttons in a card's head, relative to the size of their letters.
const BUTTONS: f64 = 8.9;
/// The most space that is added to a line, relative to the size of its letters.
const AIR_MAX: f64 = 0.55;
/// The least height of a card's head, in CSS pixels: buttons of 24 pixels, and the space around them.
const HEAD_PX_MIN: f64 = 30.0;
/// A card's two borders, in CSS pixels.
const BORDERS_PX: f64 = 2.0;
/// The rule above the log, and the space at the log's ends, in CSS pixels.
const AROUND_LOG_PX: f64 = 3.0;
/// Rounding must take no line away.
const TOLERANCE_PX: f64 = 0.1;

/// The sizes of a card's parts, in CSS pixels. The style sheet gets them from here.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct CardSizes {
    /// The letters of the name, and of all lines.
    pub name_font: f64,
    pub font: f64,
    /// The padding on each side.
    pub edge: f64,
    /// The height of the head, which has the name and the buttons.
    pub head: f64,
    /// The height of a line.
    pub line: f64,
    /// The height of a table's row on a card that has room for headings.
    pub roomy_row: f64,
    /// The width of the narrowest card with headings.
    headed_width: f64,
}

impl CardSizes {
    pub(super) const DESK: Self = Self {
        name_font: 15.0,
        font: 13.0,
        edge: 6.0,
        head: 30.0,
        line: 17.0,
        roomy_row: 19.0,
        headed_width: 0.0,
    };
    /// A finger has to hit one row, or one line.
    pub(super) const PHONE: Self = Self {
        edge: 8.0,
        head: 48.0,
        line: 24.0,
        roomy_row: 24.0,
        ..Self::DESK
    };
    /// All letters are large, and the lines are tight.
    pub(super) const PROJECTOR: Self = Self {
        name_font: 15.0,
        font: 14.0,
        edge: 6.0,
        head: 24.0,
        line: 15.5,
        roomy_row: 15.5,
        headed_width: 225.0,
    };

    pub(super) fn scaled(self, factor: f64) -> Self {
        Self {
            name_font: self.name_font * factor,
            font: self.font * factor,
            edge: self.edge * factor,
            head: (self.head * factor).max(HEAD_PX_MIN),
            line: self.line * factor,
            roomy_row: self.roomy_row * factor,
            headed_width: self.headed_width * factor,
        }
    }

    /// Returns the height of a card with its line of peers and this many other lines.
    pub(super) fn height_with(self, line_count: usize) -> f64 {
        BORDERS_PX + self.head + AROUND_LOG_PX + (line_count + 1) as f64 * self.line
    }

    /// Returns the height of a card with headings, and with this many lines of log.
    pub(super) fn roomy_height(self, needs: CardNeeds, log_lines: usize) -> f64 {
        let rows_with_headings = match needs.table_lines() {
            0 => 0,
            lines => lines + 1,
        };
        self.height_with(needs.answer_lines + log_lines)
            + rows_with_headings as f64 * self.roomy_row
    }

    /// Returns the sizes and the lines for a card of this height whose log has at most `log_max` lines. What that frees goes to all
    /// lines. With `fills`, the log gets back what they cannot use.
    pub(super) fn aired(
        self,
        height: f64,
        lines: CardLines,
        log_max: usize,
        fills: bool,
    ) -> (Self, CardLines) {
        let log = lines.log.min(log_max);
        let row = if lines.has_headings {
            self.roomy_row
        } else {
            self.line
        };
        let row_count = (lines.table + usize::from(lines.has_headings)) as f64;
        let other_count = (lines.answer + usize::from(lines.has_peers) + log) as f64;
        let spare = height
            - (BORDERS_PX + self.head + AROUND_LOG_PX)
            - row_count * row
            - other_count * self.line;

        let air = (spare / (row_count + other_count)).clamp(0.0, AIR_MAX * self.font);
        let sizes = Self {
            line: self.line + air,
            roomy_row: self.roomy_row + air,
            ..self
        };
        let unused = if fills {
            spare - air * (row_count + other_count)
        } else {
            0.0
        };
        (
            sizes,
            CardLines {
                log: log + (unused / sizes.line) as usize,
                ..lines
            },
        )
    }

    /// Divides a card of this size among its parts.
    pub(super) fn divide(self, width: f64, height: f64, needs: CardNeeds) -> CardLines {
        let inner_width = width - BORDERS_PX - 2.0 * self.edge;
        let lines_above = |used: f64| ((height + TOLERANCE_PX - used) / self.line) as usize;
        let mut lines = CardLines {
            table: needs.table_lines(),
            is_unfolded: needs.is_unfolded,
            columns: needs.table.columns(inner_width / self.font),
            answer: needs.answer_lines,
            has_short_answer: false,
            has_line_for_rest: true,
            has_headings: false,
            has_peers: true,
            log: 0,
            line_width: inner_width / self.font,
            name_width: (inner_width - BUTTONS * self.font) / self.name_font,
        };

        let roomy_log = lines_above(self.roomy_height(needs, 0));
        if roomy_log >= LOG_LINES_KEPT && width >= self.headed_width {
            lines.has_headings = lines.table > 0;
            lines.log = roomy_log;
            return lines;
        }

        // The line of peers counts too, because the lowest card gives it up.
        let line_count = lines_above(self.height_with(0) - self.line);
        let spare = line_count.saturating_sub(1);
        if spare < lines.table + lines.answer + LOG_LINES_KEPT {
            lines.answer = needs.short_answer_lines();
            lines.table = needs.table_lines_among(spare.saturating_sub(lines.answer));
            // The room is about a row, so the answer gives way.
            if !needs.is_summed_up_in(lines.table) && needs.has_subject_row {
                lines.answer = 0;
                lines.table = needs.table_lines_among(spare);
            }
            lines.has_short_answer = lines.answer < needs.answer_lines;
            lines.has_line_for_rest = needs.is_summed_up_in(lines.table) || !needs.has_subject_row;
        }

        lines.log = spare.saturating_sub(lines.table + lines.answer);
        if lines.log == 0 {
            lines.has_peers = false;
            lines.log = 1;
        }
        lines
    }
}

/// The content that the full cards of a room need space for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CardNeeds {
    pub node_count: usize,
    /// The rows of the longest table; 0 if the cards have no tables.
    pub table_rows: usize,
    pub table: TableNeeds,
    /// The lines of the longest answer to the room's question.
    pub answer_lines: usize,
    /// The room is about one node: its book, or whether it is alive. Every table shows that row.
    pub has_subject_row: bool,
    /// The protocols add a line of facts.
    pub has_facts: bool,
    /// The user has asked for whole tables.
    pub is_unfolded: bool,
}

impl CardNeeds {
    /// Returns the needs of the same room if it had this many nodes.
    pub(super) fn among(self, node_count: usize) -> Self {
        let table_rows = if self.table_rows == 0 { 0 } else { node_count };
        Self {
            node_count,
            table_rows,
            ..self
        }
    }

    /// Returns the needs without the user's wish for whole tables.
    pub(super) fn folded(self) -> Self {
        Self {
            is_unfolded: false,
            ..self
        }
    }

    /// Returns whether that wish changes a card with these lines. Tables that are whole anyway need no line that folds them.
    pub(super) fn unfolds(self, lines: CardLines) -> bool {
        self.is_unfolded && lines.table < self.table_rows
    }

    /// Returns the lines of a card that has no need to be low, beside its peers.
    pub(super) fn lines_to_scroll(self) -> usize {
        self.table_lines() + self.answer_lines + LOG_LINES_ROOMY
    }

    /// Returns the lines of a card with the shortest table that still says how all rows stand, beside its peers.
    pub(super) fn tight_lines(self) -> usize {
        let log_lines = if self.node_count > WHOLE_TABLES_MAX {
            1
        } else {
            LOG_LINES_KEPT
        };
        self.table_rows.min(EXCERPT_LINES_MIN) + self.short_answer_lines() + log_lines
    }

    /// Returns the lines of a table on a card that is high enough.
    pub(super) fn table_lines(self) -> usize {
        if self.is_unfolded && self.table_rows > FULL_CARDS_MAX + STRANGERS_MAX {
            SCROLLING_TABLE_LINES
        } else if self.is_unfolded {
            // Its last line folds it again.
            self.table_rows + 1
        } else if self.node_count <= WHOLE_TABLES_MAX {
            self.table_rows.min(WHOLE_TABLES_MAX + STRANGERS_MAX)
        } else {
            self.table_rows.min(EXCERPT_LINES_MAX)
        }
    }

    /// Returns the lines of a table that shares `line_count` lines with the log.
    fn table_lines_among(self, line_count: usize) -> usize {
        let beside_log = line_count.saturating_sub(LOG_LINES_KEPT);
        let lines = if beside_log >= self.table_lines() || self.is_unfolded {
            beside_log.max(EXCERPT_LINES_MIN)
        } else if line_count > EXCERPT_LINES_MIN {
            beside_log.clamp(EXCERPT_LINES_MIN, EXCERPT_LINES_MAX)
        } else {
            TABLE_LINES_MIN
        };
        lines.min(self.table_lines())
    }

    /// Returns the lines of an answer on a low card. Without a table there is room for its button.
    fn short_answer_lines(self) -> usize {
        let most = if self.table_rows == 0 { 2 } else { 1 };
        self.answer_lines.min(most)
    }

    /// Returns the lines of a card that is one of a few: an excerpt of its table, its answer or its facts, and one line of log.
    pub(super) fn excerpt_lines(self) -> usize {
        let table = if self.is_unfolded {
            self.table_lines() + 1
        } else {
            self.table_lines().min(EXCERPT_LINES_MAX)
        };
        table + self.answer_lines + usize::from(self.has_facts) + 1
    }

    /// Returns whether a table of this many lines says how all its rows stand.
    pub(super) fn is_summed_up_in(self, table_lines: usize) -> bool {
        table_lines >= self.table_rows.min(EXCERPT_LINES_MIN)
    }
}

/// What a full card has room for.
#[derive(Clone, Copy, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(crate) struct CardLines {
    /// The lines of its table, without the headings.
    pub table: usize,
    /// The table has all rows because the user has asked for them.
    pub is_unfolded: bool,
    pub columns: TableColumns,
    /// The lines of its answer.
    pub answer: usize,
    /// The answer is only its value and its verdict, or has no line at all.
    pub has_short_answer: bool,
    /// A shortened table ends with a line about its other rows. Otherwise the card's head counts them.
    pub has_line_for_rest: bool,
    pub has_headings: bool,
    pub has_peers: bool,
    /// The lines of its log. The node's status and its facts may each take one.
    pub log: usize,
    /// The width of a line, relative to the size of its letters.
    pub line_width: f64,
    /// The width beside the buttons, relative to the size of the name's letters.
    pub name_width: f64,
}

impl CardLines {
    /// For a card whose size is not known.
    pub(crate) const ALL: Self = Self {
        table: usize::MAX,
        is_unfolded: false,
        columns: TableColumns::ALL,
        answer: 0,
        has_short_answer: false,
        has_line_for_rest: true,
        has_headings: true,
        has_peers: true,
        log: usize::MAX,
        line_width: f64::INFINITY,
        name_width: f64::INFINITY,
    };

    /// Returns whether a node's answer has given its line to the table.
    pub(crate) fn hides_answer(self) -> bool {
        self.has_short_answer && self.answer == 0
    }

    /// Returns the place of the words "frozen" and "dead", and of a node's faults.
    pub(crate) fn status_place(self) -> StatusPlace {
        if self.has_headings {
            StatusPlace::Headings
        } else if self.log >= LOG_LINES_KEPT {
            StatusPlace::Log
        } else {
            StatusPlace::BesidePeers
        }
    }

    /// Returns whether the facts of a node get one of the `log_lines` that its status has left. One of a few cards is high enough for them.
    pub(crate) fn has_room_for_facts(log_lines: usize, is_one_of_few: bool) -> bool {
        let kept = if is_one_of_few { 1 } else { LOG_LINES_KEPT };
        log_lines > kept
    }
}

/// Where a card shows its node's status. Table, peers and log all stay in sight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StatusPlace {
    /// In place of the table's headings.
    Headings,
    /// In place of the log's last line.
    Log,
    /// At the end of the line of peers.
    BesidePeers,
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) fn needs_of(node_count: usize) -> CardNeeds {
        CardNeeds {
            node_count,
            table_rows: node_count,
            table: TableNeeds::of([("margaret", 8001, "Dune")].into_iter(), false),
            answer_lines: 0,
            has_subject_row: false,
            has_facts: false,
            is_unfolded: false,
        }
    }

    fn divided(line_count: usize, needs: CardNeeds) -> CardLines {
        CardSizes::DESK.divide(280.0, CardSizes::DESK.height_with(line_count), needs)
    }

    #[test]
    fn a_card_shortens_its_log_to_two_lines_then_its_table_then_its_log() {
        let shown = |line_count| {
            let lines = divided(line_count, needs_of(8));
            (lines.has_headings, lines.table, lines.log)
        };
        assert_eq!(
            [14, 13, 10, 9, 6, 5, 4, 3].map(shown),
            [
                (true, 8, 3),
                (true, 8, 2),
                (false, 8, 2),
                (false, 5, 4),
                (false, 4, 2),
                (false, 3, 2),
                (false, 3, 1),
                (false, 2, 1)
            ]
        );
    }

    #[test]
    fn only_a_card_without_room_for_a_line_of_log_drops_its_peers() {
        let has_peers = |line_count| divided(line_count, needs_of(8)).has_peers;
        assert_eq!([3, 2].map(has_peers), [true, false]);
    }

    #[test]
    fn an_answer_shortens_before_the_table_does() {
        let shown = |table_rows, answer_lines, line_count| {
            let needs = CardNeeds {
                table_rows,
                answer_lines,
                ..needs_of(6)
            };
            let lines = divided(line_count, needs);
            (lines.table, lines.answer, lines.has_short_answer)
        };
        assert_eq!(shown(6, 4, 12), (6, 4, false));
        assert_eq!(shown(6, 4, 9), (6, 1, true));
        assert_eq!(shown(0, 5, 4), (0, 2, true));
    }

    #[test]
    fn the_lowest_card_with_an_answer_still_says_how_the_other_rows_stand() {
        let shown = |has_subject_row, line_count| {
            let needs = CardNeeds {
                answer_lines: 4,
                has_subject_row,
                ..needs_of(12)
            };
            let lines = divided(line_count, needs);
            (lines.table, lines.hides_answer(), lines.has_line_for_rest)
        };
        assert_eq!(shown(false, 4), (2, false, true));
        assert_eq!(shown(true, 4), (3, true, true));
        assert_eq!(shown(true, 5), (3, false, true));
        assert_eq!(shown(true, 3), (2, true, false));
    }

    #[test]
    fn a_status_never_takes_the_last_line_of_the_log() {
        let place = |line_count| divided(line_count, needs_of(8)).status_place();
        assert_eq!(
            [14, 5, 4].map(place),
            [
                StatusPlace::Headings,
                StatusPlace::Log,
                StatusPlace::BesidePeers
            ]
        );
    }
}
