//! The sizes of cards, and the number that fit.

/// The size of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Density {
    /// A coloured square.
    Cell,
    /// Name, port, status, and how much the node knows.
    Tile,
    /// The same with its favourite, its peers and its traffic.
    Compact,
    /// Everything, with its table of books, its peers and its last messages.
    Full,
}

impl Density {
    /// All sizes, the largest first.
    pub(crate) const ALL: [Self; 4] = [Self::Full, Self::Compact, Self::Tile, Self::Cell];

    /// Returns its name.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Full => "full",
            Self::Compact => "compact",
            Self::Tile => "tile",
            Self::Cell => "cell",
        }
    }

    /// Returns the smallest width and height of a card, in CSS pixels at the default text size.
    pub(crate) fn size(self) -> (f64, f64) {
        match self {
            Self::Full => (256.0, 252.0),
            Self::Compact => (188.0, 108.0),
            Self::Tile => (86.0, 76.0),
            Self::Cell => (32.0, 32.0),
        }
    }
}

/// The gap between cards, in CSS pixels.
pub(crate) const GAP: f64 = 8.0;

/// The most nodes that get full cards.
pub(crate) const FULL_CARDS_MAX: usize = 24;

/// The most nodes whose cards have whole tables.
pub(crate) const WHOLE_TABLES_MAX: usize = 12;

/// Returns the number of columns that fit.
pub(crate) fn columns(width: f64, density: Density) -> usize {
    let (card, _) = density.size();
    (((width + GAP) / (card + GAP)) as usize).max(1)
}
