//! The canvas of the messages in flight.

use wasm_bindgen::Clamped;
use web_sys::{CanvasRenderingContext2d as Context, HtmlCanvasElement, ImageData};

use super::canvas::{
    Palette, SpriteSheet, add_circle, begin_line, draw_cross, draw_ring, reset_canvas,
};
use super::scene::{Journey, PictureScene, uses_origin_colours};
use super::titles::{TitleBox, titles_fit};
use crate::analysis::snapshot::Dot;
use crate::analysis::snapshot::titles::Titles;
use crate::draw::geometry::{Size, Spot, away_from_line};
use crate::draw::people::COLOURS;
use crate::draw::raster::{self, Colour, MarkStyle, Raster};
use crate::protocol::PacketMark;

/// The most messages that are drawn as sprites. More are drawn as one image: without a graphics processor, sprites would take many
/// times as long.
const SPRITE_MESSAGES_MAX: usize = 200;
/// The most messages that show their direction. Among more, nobody follows a single one.
const TIPPED_MESSAGES_MAX: usize = 80;
/// The smallest radius of a message, in CSS pixels.
const RADIUS_MIN_PX: f64 = 2.2;
/// The size and the opacity of other messages while news is followed, relative to those that carry it.
const UNFOLLOWED_SCALE: f64 = 0.9;
const UNFOLLOWED_OPACITY: f64 = 0.35;
/// The size of the messages with the selected node's news, relative to the others.
const SELECTED_ORIGIN_SCALE: f64 = 1.35;
/// The index of the colour for messages without that of an origin. It follows the nodes' colours.
const NEUTRAL_COLOUR_INDEX: usize = COLOURS;
/// The marks that give messages their shapes, in the order of their sprites.
const PACKET_MARKS: [PacketMark; 3] = [PacketMark::News, PacketMark::Question, PacketMark::Answer];

/// Draws the messages.
pub(super) struct MessageLayer {
    context: Context,
    palette: Palette,
    sprites: Option<MessageSprites>,
    /// `None` if the page's colours could not be read as numbers.
    rasteriser: Option<Rasteriser>,
}

/// A sprite for each colour and packet mark, filled and hollow.
struct MessageSprites {
    radius: f64,
    sheet: SpriteSheet,
}

/// Draws many messages as the pixels of one image.
struct Rasteriser {
    raster: Raster,
    /// The colours of messages, by index.
    colours: Vec<Colour>,
    background: Colour,
}

impl Rasteriser {
    fn new(palette: &Palette, size: Size, pixel_ratio: f64) -> Option<Self> {
        let colours = palette
            .node_colours
            .iter()
            .chain([&palette.neutral_message]);
        Some(Self {
            colours: colours
                .map(|css| raster::colour(css))
                .collect::<Option<_>>()?,
            background: raster::colour(&palette.background)?,
            raster: Raster::new(size, pixel_ratio),
        })
    }

    /// Adds a message to the image.
    fn add(&mut self, message: &PlacedMessage<'_>, radius: f64) {
        let colour = self.colours[message.colour_index];
        let is_copy = message.dot.is_copy;
        let (inside, outline) = if is_copy {
            (self.background, colour)
        } else {
            (colour, self.background)
        };
        let style = MarkStyle {
            mark: message.dot.mark,
            size: radius,
            inside,
            outline,
            thickness: outline_width(radius, is_copy),
        };
        self.raster
            .print((message.position.x, message.position.y), &style);
    }

    /// Copies the image onto a canvas.
    fn copy_to(&self, context: &Context) {
        const BYTES_PER_PIXEL: usize = 4;
        let (pixels, width, rows) = self.raster.image();
        if rows.is_empty() {
            return;
        }
        let pixels =
            &pixels[rows.start * width * BYTES_PER_PIXEL..rows.end * width * BYTES_PER_PIXEL];
        // This fails only for an image without a size.
        let _ = ImageData::new_with_u8_clamped_array(Clamped(pixels), width as u32)
            .and_then(|image| context.put_image_data(&image, 0.0, rows.start as f64));
    }
}

/// A message as it appears on the screen.
struct PlacedMessage<'a> {
    /// Its data in the frame.
    dot: &'a Dot,
    position: Spot,
    journey: Journey,
    /// The index of its colour.
    colour_index: usize,
    /// Its size relative to the others.
    scale: f64,
    opacity: f64,
    /// It is an arrow that does not move.
    is_arrow: bool,
}

impl<'a> PlacedMessage<'a> {
    /// Returns `None` if a message with this radius is outside the picture. The news of `selected_index`, a
    /// node's index, is larger.
    fn new(
        dot: &'a Dot,
        scene: &PictureScene,
        selected_index: Option<usize>,
        radius: f64,
    ) -> Option<Self> {
        let is_arrow = scene.draws_static_arrows && !scene.has_turns && !dot.is_lost;
        let progress = if is_arrow { 0.5 } else { dot.progress };
        let journey = Journey::of(&scene.seating, &Dot { progress, ..*dot })?;
        let position @ Spot { x, y } = scene
            .waiting_places
            .get(&dot.number)
            .copied()
            .unwrap_or_else(|| journey.position());
        let (width, height) = scene.size;
        if x < -radius || y < -radius || x > width + radius || y > height + radius {
            return None;
        }
        let (colour_index, scale) = match scene.followed_colour_index() {
            // While news is followed, only the messages that carry it have an origin.
            Some(colour_index) if dot.origin.is_some() => (colour_index, 1.0),
            Some(_) => (NEUTRAL_COLOUR_INDEX, UNFOLLOWED_SCALE),
            None => {
                let origin = dot.origin.filter(|_| uses_origin_colours(&scene.snapshot));
                let colour_index =
                    origin.and_then(|origin| scene.colour_indexes.get(origin).copied());
                let is_enlarged = selected_index.is_some() && dot.origin == selected_index;
                (
                    colour_index.unwrap_or(NEUTRAL_COLOUR_INDEX),
                    if is_enlarged {
                        SELECTED_ORIGIN_SCALE
                    } else {
                        1.0
                    },
                )
            }
        };
        Some(Self {
            dot,
            position,
            journey,
            colour_index,
            scale,
            opacity: if scene.followed_news.is_some() && dot.origin.is_none() && !scene.has_turns {
                UNFOLLOWED_OPACITY
            } else {
                1.0
            },
            is_arrow,
        })
    }
}

impl MessageLayer {
    pub(super) fn new(canvas: &HtmlCanvasElement, size: Size) -> Option<Self> {
        let palette = Palette::of(canvas)?;
        let pixel_ratio = web_sys::window()?.device_pixel_ratio().max(1.0);
        Some(Self {
            context: reset_canvas(canvas, size)?,
            rasteriser: Rasteriser::new(&palette, size, pixel_ratio),
            palette,
            sprites: None,
        })
    }

    /// Redraws the messages.
    pub(super) fn draw(&mut self, dots: &[Dot], titles: &Titles, scene: &PictureScene) {
        let selected_index = scene.selected_index();
        let radius = message_radius(dots.len(), scene);
        let (width, height) = scene.size;
        self.context.clear_rect(0.0, 0.0, width, height);
        let messages: Vec<_> = dots
            .iter()
            .filter_map(|dot| PlacedMessage::new(dot, scene, selected_index, radius))
            .collect();
        let shape_messages = messages
            .iter()
            .filter(|message| !message.dot.is_lost && !message.is_arrow);
        match &mut self.rasteriser {
            Some(rasteriser) if dots.len() > SPRITE_MESSAGES_MAX => {
                rasteriser.raster.wipe();
                for message in shape_messages {
                    rasteriser.add(message, radius * message.scale);
                }
                rasteriser.copy_to(&self.context);
            }
            _ => self.draw_sprites(shape_messages, radius),
        }
        if dots.len() <= TIPPED_MESSAGES_MAX && !scene.has_turns {
            self.draw_tips(&messages, radius);
        }
        // On top of a title, the cross of another message would seem to belong to it.
        for message in messages.iter().filter(|message| message.dot.is_lost) {
            self.draw_symbols(message, radius * message.scale, scene);
        }
        if scene.has_turns
            || scene.allows_titles && titles_fit(titles, scene.size, scene.text_scale)
        {
            self.draw_titles(&messages, titles, scene);
        }
        for message in messages.iter().filter(|message| !message.dot.is_lost) {
            self.draw_symbols(message, radius * message.scale, scene);
        }
    }

    /// Returns the CSS colour at an index.
    fn colour(&self, index: usize) -> &str {
        self.palette
            .node_colours
            .get(index)
            .unwrap_or(&self.palette.neutral_message)
    }

    /// Sets the colours for the shape of a message. That of a second copy is hollow.
    fn set_colours(&self, context: &Context, colour_index: usize, is_copy: bool) {
        let colour = self.colour(colour_index);
        let background = &*self.palette.background;
        let (inside, outline) = if is_copy {
            (background, colour)
        } else {
            (colour, background)
        };
        context.set_fill_style_str(inside);
        context.set_stroke_style_str(outline);
    }

    fn draw_sprites<'a>(
        &mut self,
        messages: impl Iterator<Item = &'a PlacedMessage<'a>>,
        radius: f64,
    ) {
        self.update_sprites(radius);
        let Some(MessageSprites { sheet, .. }) = &self.sprites else {
            return;
        };
        for message in messages {
            let index = sprite_index(message.colour_index, message.dot.mark, message.dot.is_copy);
            self.context.set_global_alpha(message.opacity);
            sheet.draw(
                &self.context,
                index,
                message.position.x,
                message.position.y,
                message.scale,
            );
        }
        self.context.set_global_alpha(1.0);
    }

    /// Draws an arrowhead in front of each moving message.
    fn draw_tips(&self, messages: &[PlacedMessage<'_>], radius: f64) {
        let context = &self.context;
        for message in messages
            .iter()
            .filter(|message| !message.dot.is_lost && !message.is_arrow)
        {
            let Spot { x, y } = message.position;
            let (unit_x, unit_y) = message.journey.direction();
            let (dx, dy) = (
                unit_x * radius * message.scale,
                unit_y * radius * message.scale,
            );

            context.begin_path();
            context.move_to(x + 2.4 * dx, y + 2.4 * dy);
            context.line_to(x + 1.1 * dx - 0.8 * dy, y + 1.1 * dy + 0.8 * dx);
            context.line_to(x + 1.1 * dx + 0.8 * dy, y + 1.1 * dy - 0.8 * dx);
            context.set_fill_style_str(self.colour(message.colour_index));
            context.set_global_alpha(message.opacity);
            context.fill();
        }
        context.set_global_alpha(1.0);
    }

    /// Makes the sprites, in the order of [`sprite_index`], unless they already have this radius.
    fn update_sprites(&mut self, radius: f64) {
        if self
            .sprites
            .as_ref()
            .is_some_and(|sprites| sprites.radius == radius)
        {
            return;
        }
        let count = (NEUTRAL_COLOUR_INDEX + 1) * PACKET_MARKS.len() * 2;
        let sheet = SpriteSheet::new(count, radius * 1.7, |context, index| {
            let colour_index = index / 2 / PACKET_MARKS.len();
            let mark = PACKET_MARKS[index / 2 % PACKET_MARKS.len()];
            let is_copy = index % 2 == 1;
            context.begin_path();
            match mark {
                PacketMark::News => add_circle(context, 0.0, 0.0, radius),
                PacketMark::Question => context.rect(-radius, -radius, 2.0 * radius, 2.0 * radius),
                PacketMark::Answer => add_diamond(context, radius * 1.3),
            }
            self.set_colours(context, colour_index, is_copy);
            context.set_line_width(outline_width(radius, is_copy));
            context.fill();
            context.stroke();
        });
        self.sprites = sheet.map(|sheet| MessageSprites { radius, sheet });
    }

    /// Covers messages with their titles, unless those would cover a node or a name. `titles` are oldest first; of two that would
    /// overlap, the older one is drawn.
    fn draw_titles(&self, messages: &[PlacedMessage<'_>], titles: &Titles, scene: &PictureScene) {
        /// The shortest journey with a title, in CSS pixels. On a shorter one it would cover a name.
        const TITLED_JOURNEY_MIN_PX: f64 = 44.0;
        // Lost, held and second copies keep their symbols, which say more than a title.
        let is_plain = |dot: &Dot| !(dot.is_lost || dot.is_held || dot.is_copy);
        for message in messages
            .iter()
            .filter(|message| scene.has_turns && is_plain(message.dot))
        {
            self.draw_leader(message, scene.text_scale);
        }

        let mut drawn_labels: Vec<TitleBox<'_>> = Vec::new();
        for (number, title) in titles {
            let Some(message) = messages
                .iter()
                .find(|message| message.dot.number == *number && is_plain(message.dot))
            else {
                continue;
            };
            let label = TitleBox::new(title, message.position, scene.text_scale);
            let fits = message.journey.length() >= TITLED_JOURNEY_MIN_PX * scene.text_scale
                && !scene
                    .seating
                    .areas()
                    .any(|person| person.overlaps(label.area()))
                && label.is_within(scene.size)
                && !scene.names.iter().any(|name| name.overlaps(label.area()))
                && !drawn_labels
                    .iter()
                    .any(|earlier| earlier.area().overlaps(label.area()));
            if scene.has_turns && scene.highlights.has_message(*number) {
                label.draw_ring(&self.context, &self.palette.text, &self.palette.background);
            }
            if fits || scene.has_turns {
                label.draw_tip(
                    &self.context,
                    self.colour(message.colour_index),
                    message.journey.direction(),
                );
                let Palette {
                    background,
                    font_family,
                    ..
                } = &self.palette;
                label.draw(
                    &self.context,
                    self.colour(message.colour_index),
                    background,
                    font_family,
                );
                drawn_labels.push(label);
            }
        }
    }

    /// Ties a title that has had to leave its link to the place where its message is.
    fn draw_leader(&self, message: &PlacedMessage<'_>, scale: f64) {
        /// A title that is nearer to its link still lies on it.
        const ASIDE_MIN_PX: f64 = 11.0;
        const DOT_RADIUS_PX: f64 = 3.5;

        let context = &self.context;
        let journey = &message.journey;
        let title = message.position;
        if away_from_line(title, (journey.from, journey.to)) < ASIDE_MIN_PX * scale {
            return;
        }

        let colour = self.colour(message.colour_index);
        let Spot { x, y } = journey.position();
        begin_line(context, colour, 1.5 * scale);
        context.move_to(title.x, title.y);
        context.line_to(x, y);
        context.stroke();

        context.begin_path();
        add_circle(context, x, y, DOT_RADIUS_PX * scale);
        context.set_fill_style_str(colour);
        context.fill();
    }

    /// Draws what has no sprite: the cross of a lost message, an arrow, the pause sign of a held one, and the ring of a highlighted one.
    fn draw_symbols(&self, message: &PlacedMessage<'_>, radius: f64, scene: &PictureScene) {
        let dot = message.dot;
        let Spot { x, y } = message.position;
        if dot.is_lost {
            draw_cross(&self.context, (x, y), radius, &self.palette.warning, 2.5);
        } else if message.is_arrow {
            self.draw_arrow(message, radius * 1.6);
        }
        if dot.is_held {
            self.draw_pause_sign(message.position, radius);
        }
        if scene.highlights.has_message(dot.number)
            && !scene.waiting_places.contains_key(&dot.number)
        {
            draw_ring(&self.context, (x, y), radius * 2.0, &self.palette.text, 2.0);
        }
    }

    /// Draws a triangle that points where the message goes.
    fn draw_arrow(&self, message: &PlacedMessage<'_>, half_length: f64) {
        let context = &self.context;
        let Spot { x, y } = message.position;
        let is_copy = message.dot.is_copy;
        let (unit_x, unit_y) = message.journey.direction();
        let (dx, dy) = (unit_x * half_length, unit_y * half_length);
        context.begin_path();
        context.move_to(x + dx, y + dy);
        context.line_to(x - dx - dy * 0.6, y - dy + dx * 0.6);
        context.line_to(x - dx + dy * 0.6, y - dy - dx * 0.6);
        context.close_path();
        self.set_colours(context, message.colour_index, is_copy);
        context.set_line_width(if is_copy { 1.5 } else { half_length * 0.17 });
        context.fill();
        context.stroke();
    }

    /// Draws two bars at the upper right of a message.
    fn draw_pause_sign(&self, Spot { x, y }: Spot, radius: f64) {
        let context = &self.context;
        context.set_fill_style_str(&self.palette.frozen);
        let left = x + radius + 2.0;
        let top = y - radius - 2.0;
        let height = radius.max(3.0) * 1.8;
        context.fill_rect(left, top, 2.0, height);
        context.fill_rect(left + 4.0, top, 2.0, height);
    }
}

/// Returns the radius of messages in CSS pixels: the more there are, the smaller.
fn message_radius(message_count: usize, scene: &PictureScene) -> f64 {
    let radius: f64 = match message_count {
        0..=TIPPED_MESSAGES_MAX => 4.8,
        81..=200 => 4.0,
        201..=600 => 3.0,
        _ => RADIUS_MIN_PX,
    };
    // Followed news has the colour of the nodes that know it, so its messages must be clearly smaller than those.
    if scene.followed_news.is_some() && scene.seating.pills.is_none() {
        radius.min((scene.seating.disc() * 0.5).max(RADIUS_MIN_PX))
    } else {
        radius
    }
}

/// Returns the width of a message's outline.
fn outline_width(radius: f64, is_copy: bool) -> f64 {
    if is_copy {
        (radius * 0.45).max(1.0)
    } else {
        radius * 0.27
    }
}

/// Returns the index of a sprite: there is one for each colour, mark, and first or second copy.
fn sprite_index(colour_index: usize, mark: PacketMark, is_copy: bool) -> usize {
    let mark_index = PACKET_MARKS
        .iter()
        .position(|candidate| *candidate == mark)
        .unwrap_or(0);
    (colour_index * PACKET_MARKS.len() + mark_index) * 2 + usize::from(is_copy)
}

/// Adds a diamond around (0, 0) to the path.
fn add_diamond(context: &Context, radius: f64) {
    context.move_to(0.0, -radius);
    context.line_to(radius, 0.0);
    context.line_to(0.0, radius);
    context.line_to(-radius, 0.0);
    context.close_path();
}
