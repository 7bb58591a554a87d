//! A pixel renderer for thousands of small marks. A canvas needs about the same time for each drawing call, however small, so the moving
//! messages are drawn here and passed to it as one image.

use std::ops::Range;

use crate::draw::geometry::Size;
use crate::protocol::PacketMark;

/// Red, green and blue.
pub(crate) type Colour = [u8; 3];

/// Parses a colour written as `#rrggbb`, as in the style sheet; `None` for other forms.
pub(crate) fn colour(text: &str) -> Option<Colour> {
    let digits = text.trim().strip_prefix('#').filter(|it| it.len() == 6)?;
    let [_, red, green, blue] = u32::from_str_radix(digits, 16).ok()?.to_be_bytes();
    Some([red, green, blue])
}

/// The appearance of a mark; lengths are in CSS pixels.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MarkStyle {
    /// Its shape.
    pub mark: PacketMark,
    /// The distance from its centre to its outline.
    pub size: f64,
    /// The fill colour.
    pub inside: Colour,
    /// The colour of the outline.
    pub outline: Colour,
    /// The width of the outline; half of it is inside the shape.
    pub thickness: f64,
}

/// An image of marks: four bytes per pixel, the last of them the opacity.
#[derive(Debug)]
pub(crate) struct Raster {
    width: usize,
    height: usize,
    /// The number of image pixels per CSS pixel.
    scale: f64,
    pixels: Vec<u8>,
    /// The rows that are not empty.
    inked: Range<usize>,
}

impl Raster {
    /// Creates an empty image for a canvas of this size in CSS pixels, at this scale.
    #[must_use]
    pub(crate) fn new(size: Size, scale: f64) -> Self {
        let [width, height] = [size.0, size.1].map(|length| (length * scale) as usize);
        Self {
            width,
            height,
            scale,
            pixels: vec![0; width * height * 4],
            inked: 0..0,
        }
    }

    /// Clears the image.
    pub(crate) fn wipe(&mut self) {
        let Range { start, end } = std::mem::take(&mut self.inked);
        self.pixels[start * self.width * 4..end * self.width * 4].fill(0);
    }

    /// Draws a mark centred on a position; parts beyond the edge are left out.
    pub(crate) fn print(&mut self, (x, y): (f64, f64), look: &MarkStyle) {
        let scale = self.scale as f32;
        let (x, y) = (x as f32 * scale, y as f32 * scale);
        let size = look.size as f32 * scale;
        let half = look.thickness as f32 * scale / 2.0;
        // A diamond's corners extend further than a square's sides, and its outline is pointed.
        let corner = size * 1.3;
        let reach = match look.mark {
            PacketMark::Answer => corner + half * std::f32::consts::SQRT_2,
            PacketMark::News | PacketMark::Question => size + half,
        } + 0.5;
        let from = |middle: f32| (middle - reach).floor().max(0.0) as usize;
        let to = |middle: f32, end: usize| ((middle + reach).ceil().max(0.0) as usize).min(end);
        let rows = from(y)..to(y, self.height);
        let columns = from(x)..to(x, self.width);
        if rows.is_empty() || columns.is_empty() {
            return;
        }
        self.inked = if self.inked.is_empty() {
            rows.clone()
        } else {
            self.inked.start.min(rows.start)..self.inked.end.max(rows.end)
        };
        let [inside, outline] = [look.inside, look.outline].map(|colour| colour.map(f32::from));
        for row in rows {
            for column in columns.clone() {
                let right = column as f32 + 0.5 - x;
                let down = row as f32 + 0.5 - y;
                // The distance of the pixel from the shape.
                let outside = match look.mark {
                    // Not `hypot`: WebAssembly has no instruction for it, and these numbers are too small to overflow.
                    PacketMark::News => (right * right + down * down).sqrt() - size,
                    PacketMark::Question => right.abs().max(down.abs()) - size,
                    PacketMark::Answer => {
                        (right.abs() + down.abs() - corner) * std::f32::consts::FRAC_1_SQRT_2
                    }
                };
                let covered = (0.5 + half - outside).clamp(0.0, 1.0);
                if covered > 0.0 {
                    let within = (0.5 - half - outside).clamp(0.0, 1.0) / covered;
                    let mixed = |at: usize| outline[at] + (inside[at] - outline[at]) * within;
                    let at = (row * self.width + column) * 4;
                    blend(
                        &mut self.pixels[at..at + 4],
                        [mixed(0), mixed(1), mixed(2)],
                        covered,
                    );
                }
            }
        }
    }

    /// Returns the image, the number of pixels per row, and the rows that are not empty.
    pub(crate) fn image(&self) -> (&[u8], usize, Range<usize>) {
        (&self.pixels, self.width, self.inked.clone())
    }
}

/// Blends a colour over a pixel that it partly covers.
fn blend(pixel: &mut [u8], colour: [f32; 3], covered: f32) {
    let under = f32::from(pixel[3]) / 255.0 * (1.0 - covered);
    let all = covered + under;
    let share = covered / all;
    for (part, colour) in pixel.iter_mut().zip(colour) {
        let under = f32::from(*part);
        *part = rounded(under + (colour - under) * share);
    }
    pixel[3] = rounded(all * 255.0);
}

/// Rounds a number that is not negative; WebAssembly has no instruction for `round`.
fn rounded(part: f32) -> u8 {
    (part + 0.5) as u8
}

#[cfg(test)]
mod tests {
    use super::*;

    const RED: Colour = [255, 0, 0];
    const WHITE: Colour = [255; 3];

    fn look(mark: PacketMark) -> MarkStyle {
        MarkStyle {
            mark,
            size: 2.0,
            inside: RED,
            outline: WHITE,
            thickness: 1.0,
        }
    }

    /// Returns each row of pixels as text: red, white, or partly covered.
    fn drawn(ink: &Raster) -> Vec<String> {
        let (pixels, width, _) = ink.image();
        let sign = |pixel: &[u8]| match pixel {
            [.., 0] => '.',
            [255, 0, 0, 255] => '#',
            [255, 255, 255, 255] => 'o',
            _ => '+',
        };
        let rows = pixels.chunks(width * 4);
        rows.map(|row| row.chunks(4).map(sign).collect()).collect()
    }

    #[test]
    fn each_kind_has_its_shape() {
        let shapes = [PacketMark::News, PacketMark::Question, PacketMark::Answer].map(|mark| {
            let mut ink = Raster::new((7.0, 7.0), 1.0);
            ink.print((3.5, 3.5), &look(mark));
            drawn(&ink)
        });
        let expected = [
            [
                ".......", ".++o++.", ".++#++.", ".o###o.", ".++#++.", ".++o++.", ".......",
            ],
            [
                ".......", ".ooooo.", ".o###o.", ".o###o.", ".o###o.", ".ooooo.", ".......",
            ],
            [
                "..+++..", ".+++++.", "+++#+++", "++###++", "+++#+++", ".+++++.", "..+++..",
            ],
        ];
        assert_eq!(shapes, expected);
    }

    #[test]
    fn marks_are_clipped_at_the_edge_and_the_image_can_be_cleared() {
        let mut ink = Raster::new((4.0, 8.0), 2.0);
        for place in [
            (0.0, 5.0),
            (4.0, 5.5),
            (-9.0, 2.0),
            (2.0, 80.0),
            (f64::NAN, 1.0),
        ] {
            ink.print(place, &look(PacketMark::News));
        }
        let (_, width, rows) = ink.image();
        assert_eq!((width, rows), (8, 4..16));
        assert!(drawn(&ink).iter().any(|row| row.contains('#')));
        ink.wipe();
        assert!(ink.image().0.iter().all(|part| *part == 0));
        assert_eq!(ink.image().2, 0..0);
    }

    #[test]
    fn a_mark_between_two_pixels_is_half_in_each() {
        let square = |x| {
            let mut ink = Raster::new((4.0, 1.0), 1.0);
            let look = MarkStyle {
                size: 1.0,
                thickness: 0.0,
                ..look(PacketMark::Question)
            };
            ink.print((x, 0.5), &look);
            ink.image()
                .0
                .chunks(4)
                .map(|pixel| pixel[3])
                .collect::<Vec<_>>()
        };
        assert_eq!(square(2.0), [0, 255, 255, 0]);
        assert_eq!(square(2.5), [0, 128, 255, 128]);
    }

    #[test]
    fn all_message_colours_of_the_style_sheet_can_be_parsed() {
        let css = concat!(
            include_str!("../../static/styles/base.css"),
            include_str!("../../static/styles/cards.css")
        );
        let value = |name: &str, line: &str| {
            let value = line.trim().strip_prefix(name)?.strip_prefix(':')?;
            Some(value.trim().to_owned())
        };
        let origins = (0..crate::draw::people::COLOURS).map(|i| format!("--person-{i}"));
        for name in origins.chain(["--message".into(), "--bg".into()]) {
            let all: Vec<String> = (css.split(['\n', ';']))
                .filter_map(|line| value(&name, line))
                .collect();
            assert!(all.len() >= 2, "{name} exists in both themes: {all:?}");
            for value in all {
                assert!(colour(&value).is_some(), "{name}: {value}");
            }
        }
        assert_eq!(colour(" #7a3e9d"), Some([0x7a, 0x3e, 0x9d]));
        assert_eq!(colour("CanvasText"), None);
    }
}
