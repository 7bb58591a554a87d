//! The thing that a pointer has narrowly missed, and the place for a panel beside it. All lengths are in CSS pixels.

use super::Thing;
use crate::draw::geometry::{Area, Size, Spot, away_from_line};

/// The distances from its outline at which a finger and a mouse hit a thing.
pub(crate) const FINGER_REACH: f64 = 22.0;
pub(crate) const MOUSE_REACH: f64 = 8.0;
/// The distance between a thing and its panel.
const GAP: f64 = 12.0;
/// How far above and below a click a link stays clear of its panel.
const CLEAR_OF_CLICK: f64 = 48.0;
/// The least distance between a panel and the edges of the window.
const MARGIN: f64 = 8.0;

/// The outline of a thing: all points within a radius of a line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Outline {
    pub axis: (Spot, Spot),
    pub radius: f64,
}

impl Outline {
    pub(crate) fn circle(centre: Spot, radius: f64) -> Self {
        Self {
            axis: (centre, centre),
            radius,
        }
    }

    pub(crate) fn centre(self) -> Spot {
        self.axis.0.towards(self.axis.1, 0.5)
    }
}

/// Returns the thing whose outline is nearest to a pointer, if it is within reach.
pub(crate) fn nearest(
    things: impl Iterator<Item = (Thing, Outline)>,
    pointer: Spot,
    reach: f64,
) -> Option<Thing> {
    let gaps = things.map(|(thing, outline)| {
        (
            thing,
            away_from_line(pointer, outline.axis) - outline.radius,
        )
    });
    let within_reach = gaps.filter(|(_, gap)| *gap <= reach);

    within_reach
        .min_by(|(_, a), (_, b)| a.total_cmp(b))
        .map(|(thing, _)| thing)
}

/// The point that a panel belongs to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Anchor {
    pub at: Spot,
    /// The distance that the panel keeps.
    pub gap: f64,
    pub prefers_below: bool,
    /// The distance that the panel keeps if it may stand at the side.
    pub side_gap: Option<f64>,
}

impl Anchor {
    /// Returns the anchor for a thing, near the click on it. The panel opens towards the middle of the picture, where there is room.
    pub(crate) fn beside(outline: Outline, click: Option<Spot>, (_, height): Size) -> Self {
        let (a, b) = outline.axis;
        let click = click.unwrap_or(outline.centre());
        let on_axis = |y: f64| y.max(a.y.min(b.y)).min(a.y.max(b.y));
        let top = on_axis(click.y - CLEAR_OF_CLICK);
        let bottom = on_axis(click.y + CLEAR_OF_CLICK);
        let at = Spot::at(
            click.x.max(a.x.min(b.x)).min(a.x.max(b.x)),
            (top + bottom) / 2.0,
        );

        Self {
            at,
            gap: (bottom - top) / 2.0 + outline.radius + GAP,
            prefers_below: at.y < height / 2.0,
            side_gap: None,
        }
    }

    /// Returns the anchor for a line of text of this width around a point. The panel opens below it, or else at its side. With a width of
    /// zero it opens below or above.
    pub(crate) fn of_line(at: Spot, width: f64) -> Self {
        Self {
            at,
            gap: 12.0,
            prefers_below: true,
            side_gap: (width > 0.0).then_some(width / 2.0 + GAP),
        }
    }

    /// Returns the nearest [place](Self::place) at which a panel covers the fewest of these people, and least of all its own thing.
    pub(crate) fn place_clear_of(
        self,
        people: &[Area],
        size @ (width, height): Size,
        window: Size,
    ) -> Spot {
        let panel = |corner: Spot| Area {
            left: corner.x,
            top: corner.y,
            width,
            height,
        };
        let covered = |corner| {
            people
                .iter()
                .filter(|person| person.overlaps(panel(corner)))
                .count()
        };
        let usual = self.place(size, window);
        if covered(usual) == 0 {
            return usual;
        }

        let thing = Area::around(self.at, (2.0 * self.gap - GAP, 2.0 * self.gap - GAP));
        let mut lefts = vec![usual.x];
        let mut tops = vec![self.at.y - height / 2.0];
        for area in people.iter().chain([&thing]) {
            lefts.extend([area.left - width - 1.0, area.left + area.width + 1.0]);
            tops.extend([area.top - height - 1.0, area.top + area.height + 1.0]);
        }

        let cost = |corner: &Spot| {
            // Above and below the picture are the caption and the time controls.
            const VERTICAL_WEIGHT: f64 = 4.0;
            let across = (corner.x + width / 2.0 - self.at.x).abs();
            let down = (corner.y + height / 2.0 - self.at.y).abs();
            (
                thing.overlaps(panel(*corner)),
                covered(*corner),
                (across + VERTICAL_WEIGHT * down) as u32,
            )
        };
        let corners = lefts.iter().flat_map(|left| {
            tops.iter()
                .map(|top| within_window(Spot::at(*left, *top), size, window))
        });
        corners.min_by_key(cost).unwrap_or(usual)
    }

    /// Returns the upper left corner of a panel near the anchor, and wholly within the window.
    pub(crate) fn place(self, (width, height): Size, window: Size) -> Spot {
        let last = Spot::at(window.0 - MARGIN - width, window.1 - MARGIN - height);
        let above = self.at.y - self.gap - height;
        let below = self.at.y + self.gap;
        let is_below = if self.prefers_below {
            below <= last.y
        } else {
            above < MARGIN
        };
        let mut sides = self
            .side_gap
            .into_iter()
            .flat_map(|gap| [self.at.x + gap, self.at.x - gap - width]);
        let (left, top) = match sides.find(|left| (MARGIN..=last.x).contains(left)) {
            Some(left) if !is_below => (left, self.at.y - height / 2.0),
            _ => (
                self.at.x - width / 2.0,
                if is_below { below } else { above },
            ),
        };

        within_window(Spot::at(left, top), (width, height), window)
    }
}

/// Returns the nearest place for the upper left corner of a panel at which the window shows all of it.
pub(crate) fn within_window(corner: Spot, (width, height): Size, window: Size) -> Spot {
    Spot::at(
        corner.x.min(window.0 - MARGIN - width).max(MARGIN),
        corner.y.min(window.1 - MARGIN - height).max(MARGIN),
    )
}
