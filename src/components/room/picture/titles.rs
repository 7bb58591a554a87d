//! Draws messages as labels with their titles, while there is room for them.

use web_sys::CanvasRenderingContext2d as Context;

use super::path::begin_line;
use crate::display::geometry::{Size, Spot, away_from_line, px};
use crate::display::snapshot::titles::Titles;

/// The height of a label and the size of its letters, in CSS pixels at the default text size.
const HEIGHT: f64 = 20.0;
const LETTERS: f64 = 11.5;
/// The area of the picture that each label needs, in square CSS pixels at the default text size.
const AREA: f64 = 7_000.0;

/// Returns whether a picture has room for these titles.
pub(super) fn have_room(titles: &Titles, (width, height): Size, text: f64) -> bool {
    !titles.is_empty() && titles.len() as f64 * AREA * text * text <= width * height
}

/// The label of a message.
pub(super) struct Label<'a> {
    title: &'a str,
    centre: (f64, f64),
    /// Its size relative to the default.
    scale: f64,
    width: f64,
}

impl<'a> Label<'a> {
    pub(super) fn new(title: &'a str, centre: (f64, f64), scale: f64) -> Self {
        // An estimate is enough, because wider letters are squeezed.
        let wide = |letter: char| match letter {
            'i' | 'l' | 'j' | 't' | 'f' | 'r' | 'I' | ' ' | '.' | ',' => 0.36,
            'm' | 'w' | 'M' | 'W' | '\u{2000}'.. => 0.95,
            _ => 0.64,
        };
        let letters: f64 = title.chars().map(wide).sum();
        Self {
            title,
            centre,
            scale,
            width: (letters * LETTERS + HEIGHT * 0.7).max(HEIGHT) * scale,
        }
    }

    pub(super) fn overlaps(&self, other: &Self) -> bool {
        (self.centre.0 - other.centre.0).abs() * 2.0 < self.width + other.width
            && (self.centre.1 - other.centre.1).abs() * 2.0 < HEIGHT * (self.scale + other.scale)
    }

    /// Returns whether it covers a part of a disc.
    pub(super) fn covers(&self, disc: Spot, radius: f64) -> bool {
        let ((x, y), half) = (self.centre, HEIGHT * self.scale / 2.0);
        let reach = self.width / 2.0 - half;
        let middle = (Spot::at(x - reach, y), Spot::at(x + reach, y));
        away_from_line(disc, middle) < radius + half
    }

    /// Draws it in a colour, with letters in the colour of the ground.
    pub(super) fn draw(&self, context: &Context, colour: &str, ground: &str, font: &str) {
        let ((x, y), height) = (self.centre, HEIGHT * self.scale);
        let half = (self.width - height) / 2.0;
        context.save();
        context.set_line_cap("round");
        begin_line(context, colour, height);
        context.move_to(x - half, y);
        context.line_to(x + half, y);
        context.stroke();
        context.set_font(&format!("600 {}px {font}", px(LETTERS * self.scale)));
        context.set_text_align("center");
        context.set_text_baseline("middle");
        context.set_fill_style_str(ground);
        // This fails only for a width that is not a number.
        let _ = context.fill_text_with_max_width(self.title, x, y + 0.5, self.width - height * 0.5);
        context.restore();
    }
}
