//! Canvas drawing: the page's colours, and stamps that are drawn once and then copied.

use wasm_bindgen::{Clamped, JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d as Context, HtmlCanvasElement, ImageData};

use super::path::begin_line;
use super::scene::{PictureScene, has_colours, journey, lane};
use super::titles::{Label, have_room};
use crate::display::geometry::{Size, distance};
use crate::display::people::COLOURS;
use crate::display::raster::{self, Colour, MarkStyle, Raster};
use crate::display::snapshot::Dot;
use crate::display::snapshot::titles::Titles;
use crate::protocol::PacketMark;

/// Sizes a canvas for the screen's resolution and returns its context, in CSS pixels; `None` if the browser provides none.
pub(super) fn context_of(canvas: &HtmlCanvasElement, (width, height): Size) -> Option<Context> {
    let scale = web_sys::window()?.device_pixel_ratio().max(1.0);
    // Setting the size also clears it, even to the same size.
    canvas.set_width((width * scale) as u32);
    canvas.set_height((height * scale) as u32);
    let context = canvas.get_context("2d").ok()??;
    let context = context.dyn_into::<Context>().ok()?;
    context.scale(scale, scale).ok()?;
    Some(context)
}

/// The page's colours, and its font.
#[derive(Clone, Debug, Default)]
pub(super) struct Colours {
    pub people: Vec<String>,
    pub font: String,
    pub message: String,
    pub lost: String,
    pub up: String,
    pub bg: String,
    pub text: String,
    pub border: String,
    pub accent: String,
    pub frozen: String,
    pub dead: String,
}

impl Colours {
    /// Reads them from an element's style.
    pub(super) fn of(element: &web_sys::Element) -> Option<Self> {
        let style = web_sys::window()?.get_computed_style(element).ok()??;
        let colour = |name: &str| style.get_property_value(name).unwrap_or_default();
        Some(Self {
            font: colour("font-family"),
            people: (0..COLOURS)
                .map(|i| colour(&format!("--person-{i}")))
                .collect(),
            message: colour("--message"),
            lost: colour("--lost"),
            up: colour("--up"),
            bg: colour("--bg"),
            text: colour("--text"),
            border: colour("--border"),
            accent: colour("--accent"),
            frozen: colour("--frozen"),
            dead: colour("--dead"),
        })
    }
}

/// Small drawings side by side on one canvas. Copying one is many times faster than drawing it.
pub(super) struct Stamps {
    sheet: HtmlCanvasElement,
    /// The side of a square, in CSS pixels and in device pixels.
    side: f64,
    cell: f64,
}

impl Stamps {
    /// Draws `count` stamps with a radius of at most `reach`.
    pub(super) fn new(count: usize, reach: f64, draw: impl Fn(&Context, usize)) -> Option<Self> {
        let window = web_sys::window()?;
        let scale = window.device_pixel_ratio().max(1.0);
        let cell = (2.0 * (reach + 1.0) * scale).ceil();
        let sheet = window.document()?.create_element("canvas").ok()?;
        let sheet = sheet.dyn_into::<HtmlCanvasElement>().ok()?;
        sheet.set_width((cell * count as f64) as u32);
        sheet.set_height(cell as u32);
        let context = sheet.get_context("2d").ok()??;
        let context = context.dyn_into::<Context>().ok()?;
        for at in 0..count {
            context
                .set_transform(scale, 0.0, 0.0, scale, (at as f64 + 0.5) * cell, cell / 2.0)
                .ok()?;
            draw(&context, at);
        }
        Some(Self {
            sheet,
            side: cell / scale,
            cell,
        })
    }

    /// Copies a stamp to a position, which is its centre.
    pub(super) fn print(&self, context: &Context, at: usize, x: f64, y: f64, larger: f64) {
        let side = self.side * larger;
        let half = side / 2.0;
        let from = at as f64 * self.cell;
        // This fails only for a sheet without a size.
        let _ = context
            .draw_image_with_html_canvas_element_and_sw_and_sh_and_dx_and_dy_and_dw_and_dh(
                &self.sheet,
                from,
                0.0,
                self.cell,
                self.cell,
                x - half,
                y - half,
                side,
                side,
            );
    }
}

/// Draws the messages.
pub(super) struct Brush {
    context: Context,
    colours: Colours,
    stamps: Option<(f64, Stamps)>,
    /// Draws crowds of messages as pixels, if the colours could be read.
    ink: Option<(Raster, Inks)>,
}

/// From this many messages on, they are drawn as one image: without a graphics processor, stamps would take many times as long.
const CROWD: usize = 200;

/// The size of other messages while news is followed, relative to those that carry it.
const RECEDED: f64 = 0.55;

/// The colours of messages, the last for rumors of any origin, and that of the background.
struct Inks {
    messages: Vec<Colour>,
    ground: Colour,
}

impl Inks {
    fn of(colours: &Colours) -> Option<Self> {
        let messages = colours.people.iter().chain([&colours.message]);
        Some(Self {
            messages: messages
                .map(|text| raster::colour(text))
                .collect::<Option<_>>()?,
            ground: raster::colour(&colours.bg)?,
        })
    }

    fn style_of(&self, colour: usize, mark: PacketMark, is_copy: bool, size: f64) -> MarkStyle {
        let (colour, ground) = (self.messages[colour], self.ground);
        let (inside, outline) = if is_copy {
            (ground, colour)
        } else {
            (colour, ground)
        };
        MarkStyle {
            mark,
            size,
            inside,
            outline,
            thickness: thickness(size, is_copy),
        }
    }
}

/// Returns the width of a message's outline.
fn thickness(size: f64, is_copy: bool) -> f64 {
    if is_copy {
        (size * 0.45).max(1.0)
    } else {
        size * 0.27
    }
}

/// A message with its position, its direction and its size relative to the others.
struct PlacedMessage<'a> {
    dot: &'a Dot,
    place: (f64, f64),
    along: (f64, f64),
    colour: usize,
    larger: f64,
    /// The length of its way, in CSS pixels.
    way: f64,
}

/// The kinds of messages, in the order of their stamps.
const MARKS: [PacketMark; 3] = [PacketMark::News, PacketMark::Question, PacketMark::Answer];

impl Brush {
    pub(super) fn new(canvas: &HtmlCanvasElement, size: Size) -> Option<Self> {
        let colours = Colours::of(canvas)?;
        let scale = web_sys::window()?.device_pixel_ratio().max(1.0);
        Some(Self {
            context: context_of(canvas, size)?,
            ink: Inks::of(&colours).map(|inks| (Raster::new(size, scale), inks)),
            colours,
            stamps: None,
        })
    }

    /// Returns the size of a message when there are this many.
    fn size_of(dots: usize) -> f64 {
        match dots {
            0..=80 => 5.5,
            81..=200 => 4.0,
            201..=600 => 3.0,
            _ => 2.2,
        }
    }

    fn colour(&self, at: usize) -> &str {
        self.colours.people.get(at).unwrap_or(&self.colours.message)
    }

    /// Returns the index of a stamp: one for each colour, kind, and first or second copy.
    fn stamp_of(colour: usize, mark: PacketMark, is_copy: bool) -> usize {
        let mark = MARKS.iter().position(|other| *other == mark).unwrap_or(0);
        (colour * MARKS.len() + mark) * 2 + usize::from(is_copy)
    }

    fn make_stamps(&mut self, size: f64) {
        if self.stamps.as_ref().is_some_and(|(of, _)| *of == size) {
            return;
        }
        let count = (COLOURS + 1) * MARKS.len() * 2;
        let stamps = Stamps::new(count, size * 1.7, |context, at| {
            let colour = self.colour(at / 2 / MARKS.len());
            let is_copy = at % 2 == 1;
            context.begin_path();
            match MARKS[at / 2 % MARKS.len()] {
                PacketMark::News => circle(context, 0.0, 0.0, size),
                PacketMark::Question => context.rect(-size, -size, 2.0 * size, 2.0 * size),
                PacketMark::Answer => diamond(context, size * 1.3),
            }
            if is_copy {
                context.set_fill_style_str(&self.colours.bg);
                context.set_stroke_style_str(colour);
            } else {
                context.set_fill_style_str(colour);
                context.set_stroke_style_str(&self.colours.bg);
            }
            context.set_line_width(thickness(size, is_copy));
            context.fill();
            context.stroke();
        });
        self.stamps = stamps.map(|stamps| (size, stamps));
    }

    /// Redraws the messages.
    pub(super) fn draw(&mut self, dots: &[Dot], titles: &Titles, scene: &PictureScene) {
        let highlight = scene.highlight();
        let size = Self::size_of(dots.len());
        // A message must not be mistaken for a node.
        let size = if scene.followed.is_some() {
            size.min((scene.seating.disc() * 0.5).max(2.2))
        } else {
            size
        };
        self.context
            .clear_rect(0.0, 0.0, scene.size.0, scene.size.1);
        let seen: Vec<PlacedMessage<'_>> = (dots.iter())
            .filter_map(|dot| Self::placed(dot, scene, highlight, size))
            .collect();
        let is_arrow = |dot: &Dot| scene.is_still && !dot.is_lost;
        let moving = (seen.iter()).filter(|seen| !seen.dot.is_lost && !is_arrow(seen.dot));
        match &mut self.ink {
            Some((ink, inks)) if dots.len() > CROWD => {
                ink.wipe();
                for it in moving {
                    let (mark, is_copy) = (it.dot.mark, it.dot.is_copy);
                    let look = inks.style_of(it.colour, mark, is_copy, size * it.larger);
                    ink.print(it.place, &look);
                }
                put_image(&self.context, ink);
            }
            _ => {
                self.make_stamps(size);
                if let Some((_, stamps)) = &self.stamps {
                    for it in moving {
                        let stamp = Self::stamp_of(it.colour, it.dot.mark, it.dot.is_copy);
                        let (x, y) = it.place;
                        stamps.print(&self.context, stamp, x, y, it.larger);
                    }
                }
            }
        }
        if scene.has_titles && have_room(titles, scene.size, scene.text) {
            self.draw_titles(&seen, titles, scene);
        }
        for it in seen {
            let (dot, (x, y), size) = (it.dot, it.place, size * it.larger);
            if dot.is_lost {
                cross(&self.context, (x, y), size, &self.colours.lost, 2.5);
            } else if is_arrow(dot) {
                let colour = self.colour(it.colour);
                self.arrow(x, y, it.along, size * 1.6, colour, dot.is_copy);
            }
            if dot.is_held {
                self.bars(x, y, size);
            }
            if scene.lit.has_message(dot.number) {
                ring(&self.context, (x, y), size * 2.0, &self.colours.text, 2.0);
            }
        }
    }

    /// Covers messages with their titles, unless those would cover a node. Of two that would overlap, the older one has its title.
    fn draw_titles(&self, seen: &[PlacedMessage<'_>], titles: &Titles, scene: &PictureScene) {
        /// The shortest way with a label, in CSS pixels. On a shorter one it would cover a name.
        const WAY_MIN: f64 = 44.0;
        let (seats, disc) = (&scene.seating.seats, scene.seating.disc());
        let mut labels: Vec<Label<'_>> = Vec::new();
        for (number, title) in titles {
            // The marks of these say more than a title.
            let is_plain = |dot: &Dot| !(dot.is_lost || dot.is_held || dot.is_copy);
            let mut all = seen.iter();
            let Some(it) = all.find(|it| it.dot.number == *number && is_plain(it.dot)) else {
                continue;
            };
            let label = Label::new(title, it.place, scene.text);
            let has_room = it.way >= WAY_MIN * scene.text
                && !seats.iter().any(|seat| label.covers(seat.place, disc))
                && !labels.iter().any(|other| other.overlaps(&label));
            if has_room {
                let Colours { bg, font, .. } = &self.colours;
                label.draw(&self.context, self.colour(it.colour), bg, font);
                labels.push(label);
            }
        }
    }

    /// Returns a message's position, unless it is outside the picture. The news of the node at `highlight` is larger.
    fn placed<'a>(
        dot: &'a Dot,
        scene: &PictureScene,
        highlight: Option<usize>,
        size: f64,
    ) -> Option<PlacedMessage<'a>> {
        let is_arrow = scene.is_still && !dot.is_lost;
        let progress = if is_arrow { 0.5 } else { dot.progress };
        let (from, to, progress) = journey(&scene.seating, &Dot { progress, ..*dot })?;
        let (x, y, along) = lane(from, to, progress);
        let (width, height) = scene.size;
        if x < -size || y < -size || x > width + size || y > height + size {
            return None;
        }
        let is_highlit = highlight.is_some() && dot.origin == highlight;
        let (colour, larger) = match scene.rumor_colour() {
            Some(colour) if dot.origin.is_some() => (colour, 1.0),
            Some(_) => (COLOURS, RECEDED),
            None => {
                let origin = dot.origin.filter(|_| has_colours(&scene.snapshot));
                let colour = origin.and_then(|origin| scene.colours.get(origin).copied());
                (
                    colour.unwrap_or(COLOURS),
                    if is_highlit { 1.35 } else { 1.0 },
                )
            }
        };
        Some(PlacedMessage {
            dot,
            place: (x, y),
            along,
            colour,
            way: distance(from, to),
            larger,
        })
    }

    fn arrow(&self, x: f64, y: f64, along: (f64, f64), size: f64, colour: &str, is_copy: bool) {
        let context = &self.context;
        let (ax, ay) = (along.0 * size, along.1 * size);
        context.begin_path();
        context.move_to(x + ax, y + ay);
        context.line_to(x - ax - ay * 0.6, y - ay + ax * 0.6);
        context.line_to(x - ax + ay * 0.6, y - ay - ax * 0.6);
        context.close_path();
        let (inside, edge) = if is_copy {
            (&*self.colours.bg, colour)
        } else {
            (colour, &*self.colours.bg)
        };
        context.set_fill_style_str(inside);
        context.set_stroke_style_str(edge);
        context.set_line_width(if is_copy { 1.5 } else { size * 0.17 });
        context.fill();
        context.stroke();
    }

    /// Marks a held message.
    fn bars(&self, x: f64, y: f64, size: f64) {
        let context = &self.context;
        context.set_fill_style_str(&self.colours.frozen);
        let (left, top, high) = (x + size + 2.0, y - size - 2.0, size.max(3.0) * 1.8);
        context.fill_rect(left, top, 2.0, high);
        context.fill_rect(left + 4.0, top, 2.0, high);
    }
}

/// Replaces the canvas's content with an image.
fn put_image(context: &Context, ink: &Raster) {
    let (pixels, width, rows) = ink.image();
    if rows.is_empty() {
        return;
    }
    let pixels = &pixels[rows.start * width * 4..rows.end * width * 4];
    // This fails only for an image without a size.
    let _ = ImageData::new_with_u8_clamped_array(Clamped(pixels), width as u32)
        .and_then(|image| context.put_image_data(&image, 0.0, rows.start as f64));
}

/// Draws a cross with lines of a colour and a width.
pub(super) fn cross(context: &Context, (x, y): (f64, f64), reach: f64, colour: &str, wide: f64) {
    begin_line(context, colour, wide);
    context.move_to(x - reach, y - reach);
    context.line_to(x + reach, y + reach);
    context.move_to(x + reach, y - reach);
    context.line_to(x - reach, y + reach);
    context.stroke();
}

/// Draws a ring with a line of a colour and a width.
pub(super) fn ring(context: &Context, (x, y): (f64, f64), radius: f64, colour: &str, wide: f64) {
    begin_line(context, colour, wide);
    circle(context, x, y, radius);
    context.stroke();
}

/// Adds a circle to the path.
pub(super) fn circle(context: &Context, x: f64, y: f64, radius: f64) {
    context.move_to(x + radius, y);
    // This fails only for a negative radius.
    let _: Result<(), JsValue> = context.arc(x, y, radius, 0.0, std::f64::consts::TAU);
}

fn diamond(context: &Context, size: f64) {
    context.move_to(0.0, -size);
    context.line_to(size, 0.0);
    context.line_to(0.0, size);
    context.line_to(-size, 0.0);
    context.close_path();
}
