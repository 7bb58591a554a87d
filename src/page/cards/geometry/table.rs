//! The columns of a card's table. It shows less before it cuts: first no versions of rows that are up to date, then no ports.
//!
//! All widths are relative to the size of the table's letters.

use crate::draw::geometry::width_of;
use crate::draw::people::WHOLE_TITLE_LETTERS;

/// The width that such a title gets. A wider one has smaller letters.
const WHOLE_TITLE: f64 = 8.75;
/// The width of the longest built-in name. A user's longer name is cut.
const NAME_MAX: f64 = 7.0;
/// The width of "not heard yet".
const MISSING_TITLE: f64 = 6.3;
/// The width of a usual name. On a narrow card a longer one takes its space from its own row only.
const USUAL_NAME: f64 = 3.9;
/// The dot and the gap of a name. `cards.css` has the same.
const AROUND_NAME: f64 = 1.25;
const DIGIT: f64 = 0.65;
const GAP: f64 = 0.4;
/// The widths of a usual version, and of a failure detector's usual opinion.
const VERSION: f64 = 1.7;
const OPINION: f64 = 4.0;

/// The widest content of the tables in a room.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TableNeeds {
    pub name: f64,
    port: f64,
    title: f64,
    opinion: f64,
}

impl TableNeeds {
    /// Returns the needs of nodes with these names, ports and favourites.
    pub(crate) fn of<'a>(
        nodes: impl Iterator<Item = (&'a str, u16, &'a str)>,
        has_opinions: bool,
    ) -> Self {
        let mut needs = Self {
            name: width_of("Node"),
            port: 0.0,
            title: MISSING_TITLE,
            opinion: if has_opinions { OPINION } else { 0.0 },
        };

        for (name, port, title) in nodes {
            let digits = if port > 9_999 { 5.0 } else { 4.0 };
            needs.name = needs.name.max(width_of(name).min(NAME_MAX));
            needs.port = needs.port.max(digits * DIGIT + GAP);
            needs.title = needs.title.max(width_of(title));
        }
        needs
    }

    /// Divides a table of this width.
    pub(crate) fn columns(self, width: f64) -> TableColumns {
        let beside_titles = width - self.title.min(WHOLE_TITLE) - AROUND_NAME;
        let name = self.name.min(beside_titles.max(USUAL_NAME)) + AROUND_NAME;
        let beside_name = width - name;
        let least_rest = self.title.min(WHOLE_TITLE) + self.opinion;
        let port = Some(self.port).filter(|port| beside_name - port >= least_rest);

        let rest = beside_name - port.unwrap_or(0.0);
        TableColumns {
            name,
            port,
            rest,
            has_versions: port.is_some() && rest >= self.title + VERSION,
        }
    }
}

/// The widths of a table's columns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TableColumns {
    pub name: f64,
    pub port: Option<f64>,
    /// A title shares this with the note at the end of its row.
    rest: f64,
    /// The rows that are up to date show their versions too.
    pub has_versions: bool,
}

impl TableColumns {
    /// For a table whose width is not known.
    pub(crate) const ALL: Self = Self {
        name: 6.0,
        port: Some(5.0 * DIGIT + GAP),
        rest: f64::INFINITY,
        has_versions: true,
    };

    /// Returns the columns of the row with this name, which are the usual ones unless the name is wider than its column.
    pub(crate) fn with_name(self, name: &str) -> Self {
        if self.port.is_some() {
            return self;
        }
        let lacking = (width_of(name).min(NAME_MAX) + AROUND_NAME - self.name).max(0.0);
        Self {
            name: self.name + lacking,
            rest: self.rest - lacking,
            ..self
        }
    }

    /// Returns the columns of the node's own book, which is bold and has a pencil.
    pub(crate) fn of_own_row(self) -> Self {
        const PENCIL: f64 = 1.1;
        const BOLD: f64 = 1.05;
        Self {
            rest: (self.rest - PENCIL) / BOLD,
            ..self
        }
    }

    fn beside(self, note: &str) -> f64 {
        if note.is_empty() {
            self.rest
        } else {
            self.rest - GAP - width_of(note)
        }
    }

    pub(crate) fn fits(self, title: &str, note: &str) -> bool {
        width_of(title) <= self.beside(note)
    }

    /// Returns whether a title beside a note can be read without effort: its letters are at most a little smaller.
    pub(crate) fn nearly_fits(self, title: &str, note: &str) -> bool {
        const SCALE: f64 = 0.85;
        width_of(title).min(WHOLE_TITLE) * SCALE <= self.beside(note)
    }

    /// Returns the smaller size of letters that keeps a title whole beside a note; `None` if it fits, or is long enough to be cut.
    pub(crate) fn title_scale(self, title: &str, note: &str) -> Option<f64> {
        let shrinks = !self.fits(title, note) && title.chars().count() <= WHOLE_TITLE_LETTERS;
        shrinks.then(|| self.beside(note) / width_of(title))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::names::{PEOPLE, SHELF};
    use crate::draw::people::NAME_CHARS_MAX;

    /// The width of the table on the narrowest card.
    const NARROWEST: f64 = 14.0;

    fn needs(name: &str, title: &str, has_opinions: bool) -> TableNeeds {
        TableNeeds::of([(name, 8001, title)].into_iter(), has_opinions)
    }

    #[test]
    fn versions_go_first_and_then_ports() {
        let shown = |width, has_opinions| {
            let columns = needs("barbara", "Nervous Conditions", has_opinions).columns(width);
            (columns.has_versions, columns.port.is_some())
        };

        assert_eq!(
            [20.6, 18.6, 16.8].map(|width| shown(width, false)),
            [(true, true), (false, true), (false, false)]
        );
        assert_eq!(shown(20.6, true), (false, false));
    }

    #[test]
    fn only_a_short_title_without_room_gets_smaller_letters() {
        let columns = needs("barbara", "Dune", false).columns(18.6);
        let shrinks = |title, note| columns.title_scale(title, note).is_some();

        assert!(shrinks("Nervous Conditions", "old"));
        assert!(!shrinks("Nervous Conditions", ""));
        assert!(!shrinks("Nervous Conditions!", "old"));
    }

    #[test]
    fn the_narrowest_card_has_room_for_every_built_in_name_and_short_title() {
        for name in PEOPLE {
            assert!(
                width_of(name) <= NAME_MAX && name.len() <= NAME_CHARS_MAX,
                "{name}"
            );
        }
        for title in SHELF {
            let columns = needs("rabindranath", title, false).columns(NARROWEST);
            let scale = columns.with_name("barbara").title_scale(title, "");
            assert!(scale.is_none_or(|scale| scale > 0.8), "{title}: {scale:?}");
        }
    }

    #[test]
    fn on_a_narrow_card_a_long_name_takes_space_from_its_own_title_only() {
        let columns = needs("rabindranath", "Nervous Conditions", false).columns(NARROWEST);
        let long = columns.with_name("rabindranath");

        assert_eq!(columns.with_name("barbara"), columns);
        assert!(long.name >= width_of("rabindranath") + AROUND_NAME - 0.001);
        assert!((long.name + long.rest - NARROWEST).abs() < 0.001);
    }

    #[test]
    fn a_title_without_a_note_may_fill_its_row() {
        let mut columns = needs("ada", "Dune", false).columns(20.0);
        columns.rest = width_of("Dune");

        assert!(columns.fits("Dune", "") && !columns.fits("Dunes", ""));
    }
}
