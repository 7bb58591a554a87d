//! Zoom and position of a picture.

use super::{Area, Size, Spot};

/// A direction on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Direction {
    /// To the left.
    Left,
    /// To the right.
    Right,
    /// To the top.
    Up,
    /// To the bottom.
    Down,
}

impl Direction {
    /// Returns the direction of an arrow key; `None` for other keys.
    pub(crate) fn of_key(key: &str) -> Option<Self> {
        match key {
            "ArrowLeft" => Some(Self::Left),
            "ArrowRight" => Some(Self::Right),
            "ArrowUp" => Some(Self::Up),
            "ArrowDown" => Some(Self::Down),
            _ => None,
        }
    }

    /// Returns the components of a step along this direction and across it.
    pub(crate) fn turned(self, x: f64, y: f64) -> (f64, f64) {
        match self {
            Self::Left => (-x, y),
            Self::Right => (x, y),
            Self::Up => (-y, x),
            Self::Down => (y, x),
        }
    }
}

/// The zoom and the offset of a picture: a position in the whole picture appears at `place * zoom + shift`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Viewport {
    /// The magnification, from 1 for the whole picture to [`ZOOM_MAX`].
    pub zoom: f64,
    /// The position of the whole picture's top left corner, in CSS pixels; never inside the visible area.
    pub shift: Spot,
}

/// The largest magnification.
pub(crate) const ZOOM_MAX: f64 = 24.0;

impl Default for Viewport {
    fn default() -> Self {
        Self {
            zoom: 1.0,
            shift: Spot::default(),
        }
    }
}

impl Viewport {
    /// Returns where a position of the whole picture appears.
    pub(crate) fn see(self, place: Spot) -> Spot {
        Spot::at(
            place.x * self.zoom + self.shift.x,
            place.y * self.zoom + self.shift.y,
        )
    }

    pub(super) fn see_area(self, area: Area) -> Area {
        let corner = self.see(Spot::at(area.left, area.top));
        Area {
            left: corner.x,
            top: corner.y,
            width: area.width * self.zoom,
            height: area.height * self.zoom,
        }
    }

    /// Returns the lens magnified by a factor; the point at `around` stays in place.
    #[must_use]
    pub(crate) fn zoomed(self, by: f64, around: Spot, size: Size) -> Self {
        let zoom = (self.zoom * by).clamp(1.0, ZOOM_MAX);
        let by = zoom / self.zoom;
        Self {
            zoom,
            shift: Spot::at(
                around.x - (around.x - self.shift.x) * by,
                around.y - (around.y - self.shift.y) * by,
            ),
        }
        .within(size)
    }

    /// Returns the lens moved by a distance.
    #[must_use]
    pub(crate) fn moved(self, x: f64, y: f64, size: Size) -> Self {
        Self {
            zoom: self.zoom,
            shift: Spot::at(self.shift.x + x, self.shift.y + y),
        }
        .within(size)
    }

    /// Returns the lens moved as little as possible so that a position is well inside the visible area.
    #[must_use]
    pub(crate) fn showing(self, place: Spot, (width, height): Size) -> Self {
        const INSIDE: f64 = 40.0;
        let seen = self.see(place);
        let by = |at: f64, length: f64| {
            let inside = INSIDE.min(length / 2.0);
            at.clamp(inside, length - inside) - at
        };
        self.moved(by(seen.x, width), by(seen.y, height), (width, height))
    }

    /// Returns the lens moved so that no empty space is visible.
    fn within(self, (width, height): Size) -> Self {
        let bound = |shift: f64, length: f64| shift.clamp(length - length * self.zoom, 0.0);
        Self {
            zoom: self.zoom,
            shift: Spot::at(bound(self.shift.x, width), bound(self.shift.y, height)),
        }
    }
}
