//! Rooms of hundreds or thousands of nodes: links and nodes, each on its own canvas.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::canvas::{
    Palette, SpriteSheet, add_circle, begin_line, draw_cross, draw_ring, reset_canvas,
};
use super::scene::{PictureScene, mark_of};
use crate::analysis::snapshot::{LinkMark, NodeView, Status};
use crate::draw::geometry::{Seat, Size, Spot};
use crate::page::picture::shade::Shade;

/// The most links that are drawn; if there are more, only every n-th is.
pub(super) const DRAWN_LINKS_MAX: usize = 6_000;
/// The number of steps in which a disc fills as its node learns more.
const FILL_LEVELS: usize = 16;
/// The number of sprites for a disc or a square: one for each level, from empty to full.
const SPRITES_PER_SHAPE: usize = FILL_LEVELS + 1;
/// The size of the halo around a disc, relative to the disc.
const HALO_SCALE: f64 = 1.25;
/// The smallest and the largest radius of a warning sign, in CSS pixels.
const WARNING_RADIUS_MIN_PX: f64 = 5.0;
const WARNING_RADIUS_MAX_PX: f64 = 9.0;
/// The smallest warning sign with an exclamation mark: its radius in CSS pixels.
const EXCLAMATION_RADIUS_MIN_PX: f64 = 5.5;

/// Returns n, where every n-th link is drawn.
pub(super) fn link_stride(link_count: usize) -> usize {
    link_count / DRAWN_LINKS_MAX + 1
}

/// The canvas of the links.
pub(super) struct LinkLayer {
    context: CanvasRenderingContext2d,
    palette: Palette,
    size: Size,
    /// The scene on the canvas; while its links are unchanged, nothing is redrawn.
    last_drawn: Option<PictureScene>,
}

/// The style of the links that have a mark.
struct LinkStyle<'a> {
    colour: &'a str,
    dash: &'static [f64],
    width: f64,
    applies_to: fn(&LinkMark) -> bool,
}

impl LinkLayer {
    pub(super) fn new(canvas: &HtmlCanvasElement, size: Size) -> Option<Self> {
        Some(Self {
            context: reset_canvas(canvas, size)?,
            palette: Palette::of(canvas)?,
            size,
            last_drawn: None,
        })
    }

    /// Redraws the links if anything about them has changed.
    pub(super) fn draw(&mut self, scene: &PictureScene) {
        // Replaced in any case, so that no old snapshot is kept.
        let previous = self.last_drawn.replace(scene.clone());
        if previous.is_some_and(|previous| links_look_same(&previous, scene)) {
            return;
        }
        let (width, height) = self.size;
        self.context.clear_rect(0.0, 0.0, width, height);
        // Between the rings of followed news, or the walls of a crowd, the plain links would hide its routes.
        if !scene.has_news_rings && !scene.seating.has_walls() {
            self.draw_plain_links(scene);
        }
        self.draw_routes(scene);
        self.context.set_global_alpha(1.0);
        self.draw_marked_links(scene);
        self.draw_emphasised_links(scene);
    }

    /// Draws the links without a mark, or a sample of them.
    fn draw_plain_links(&self, scene: &PictureScene) {
        let link_count = scene.snapshot.links.len();
        let marks = &scene.snapshot.marks;
        // The more links there are, the fainter each is, so that their density shows.
        let opacity = (900.0 / link_count.max(1) as f64).clamp(0.16, 0.6);
        self.context.set_global_alpha(opacity);
        let sample = (0..link_count).step_by(link_stride(link_count));
        self.draw_links(
            scene,
            sample.filter(|index| mark_of(marks, *index).is_none()),
            &self.palette.border,
            1.0,
        );
    }

    /// Draws the links with a fault, and those with a role unless the nodes sit in rings.
    fn draw_marked_links(&self, scene: &PictureScene) {
        let in_use_style = (!scene.has_news_rings).then(|| self.in_use_style());
        for style in in_use_style.into_iter().chain(self.fault_styles()) {
            let marks = scene
                .snapshot
                .marks
                .iter()
                .filter(|mark| (style.applies_to)(mark));
            // A wall stands for the cut links that cross it.
            let side = |node: usize| {
                scene
                    .snapshot
                    .sides
                    .get(node)
                    .filter(|_| scene.seating.has_walls())
            };
            let marks = marks.filter(|mark| {
                let (a, b, _) = scene.snapshot.links[mark.link];
                side(a) == side(b)
            });
            self.set_dash(style.dash);
            self.draw_links(
                scene,
                marks.map(|mark| mark.link),
                style.colour,
                style.width,
            );
        }
        self.set_dash(&[]);
    }

    /// Draws the links of the selected node, and the highlighted ones.
    fn draw_emphasised_links(&self, scene: &PictureScene) {
        let snapshot = &scene.snapshot;
        let highlights = &scene.highlights;
        let ends_of = |link: usize| {
            let (from, to, _) = snapshot.links[link];
            [from, to].map(|index| snapshot.nodes.get(index).map(|node| node.id))
        };
        let link_indexes = 0..snapshot.links.len();
        if scene.selected.is_some() {
            let links_of_selected = link_indexes
                .clone()
                .filter(|link| ends_of(*link).contains(&scene.selected));
            self.draw_links(scene, links_of_selected, &self.palette.text, 1.8);
        }
        if !highlights.links.is_empty() {
            let highlighted = link_indexes
                .filter(|link| matches!(ends_of(*link), [Some(from), Some(to)] if highlights.has_link(from, to)));
            self.draw_links(scene, highlighted, &self.palette.text, 3.0);
        }
    }

    /// Draws the routes that the followed news took.
    fn draw_routes(&self, scene: &PictureScene) {
        let Some(followed) = &scene.followed_news else {
            return;
        };
        let context = &self.context;
        let seats = &scene.seating.seats;
        // The more routes there are, the fainter each is.
        context.set_global_alpha((70.0 / followed.audience.heard.max(1) as f64).clamp(0.07, 0.8));
        begin_line(context, &self.palette.node_colours[followed.colour], 1.2);
        for (from, to) in followed
            .ways
            .iter()
            .filter_map(|&(from, to)| seats.get(from).zip(seats.get(to)))
        {
            context.move_to(from.place.x, from.place.y);
            context.line_to(to.place.x, to.place.y);
        }
        context.stroke();
    }

    /// Returns the style of the links that the protocol uses, such as those of a mesh. Spare links are not drawn in a large room.
    fn in_use_style(&self) -> LinkStyle<'_> {
        LinkStyle {
            colour: &self.palette.healthy,
            dash: &[],
            width: 1.8,
            applies_to: LinkMark::is_of_use,
        }
    }

    /// Returns the styles of slow, held and cut links.
    fn fault_styles(&self) -> [LinkStyle<'_>; 3] {
        [
            LinkStyle {
                colour: &self.palette.frozen,
                dash: &[8.0, 3.0],
                width: 1.6,
                applies_to: |mark| mark.is_slow() && !mark.is_cut() && !mark.is_held(),
            },
            LinkStyle {
                colour: &self.palette.frozen,
                dash: &[3.0, 3.0],
                width: 2.0,
                applies_to: |mark| mark.is_held() && !mark.is_cut(),
            },
            LinkStyle {
                colour: &self.palette.warning,
                dash: &[2.0, 6.0],
                width: 1.6,
                applies_to: LinkMark::is_cut,
            },
        ]
    }

    /// Sets the dash pattern of the next lines.
    fn set_dash(&self, dash: &[f64]) {
        let dash: js_sys::Array = dash
            .iter()
            .map(|length| wasm_bindgen::JsValue::from_f64(*length))
            .collect();
        // This fails only if it is not a list of numbers.
        let _ = self.context.set_line_dash(&dash);
    }

    /// Draws the links with these indexes.
    fn draw_links(
        &self,
        scene: &PictureScene,
        link_indexes: impl Iterator<Item = usize>,
        colour: &str,
        line_width: f64,
    ) {
        let context = &self.context;
        let seats = &scene.seating.seats;
        begin_line(context, colour, line_width);
        for index in link_indexes {
            let (from, to, _) = scene.snapshot.links[index];
            let (Some(from), Some(to)) = (seats.get(from), seats.get(to)) else {
                continue;
            };
            if may_be_visible(from.place, to.place, self.size) {
                context.move_to(from.place.x, from.place.y);
                context.line_to(to.place.x, to.place.y);
            }
        }
        context.stroke();
    }
}

/// Returns whether the links look the same in two scenes.
fn links_look_same(old: &PictureScene, new: &PictureScene) -> bool {
    Rc::ptr_eq(&old.snapshot.links, &new.snapshot.links)
        && Rc::ptr_eq(&old.snapshot.marks, &new.snapshot.marks)
        && Rc::ptr_eq(&old.seating, &new.seating)
        && old.selected == new.selected
        && old.highlights.links == new.highlights.links
        && old.followed_news == new.followed_news
}

/// Returns whether part of a line may be inside the picture.
fn may_be_visible(from: Spot, to: Spot, (width, height): Size) -> bool {
    from.x.max(to.x) >= 0.0
        && from.x.min(to.x) <= width
        && from.y.max(to.y) >= 0.0
        && from.y.min(to.y) <= height
}

/// The canvas of the nodes.
pub(super) struct NodeLayer {
    context: CanvasRenderingContext2d,
    palette: Palette,
    size: Size,
    sprites: Option<NodeSprites>,
    /// The scene on the canvas, and the appearance of each node in it.
    last_drawn: Option<(PictureScene, Vec<NodeAppearance>)>,
}

/// The sprites for one size and colour of disc.
struct NodeSprites {
    radius: f64,
    fill: FillMeaning,
    node_shapes: SpriteSheet,
    /// The warning sign for a node with faults.
    warning_sign: SpriteSheet,
}

/// What the filled part of a disc stands for.
#[derive(Clone, Copy, PartialEq)]
enum FillMeaning {
    /// The share of all favourites that the node knows.
    Knowledge,
    /// The followed news, with the index of its colour.
    FollowedNews(usize),
    /// That the node's answer is right.
    RightAnswer,
}

impl FillMeaning {
    fn of(scene: &PictureScene) -> Self {
        match scene.followed_colour_index() {
            Some(colour_index) => Self::FollowedNews(colour_index),
            None if scene.verdicts.is_empty() => Self::Knowledge,
            None => Self::RightAnswer,
        }
    }

    /// Returns the colour of the rim of a disc that is not full.
    fn rim_colour(self, palette: &Palette) -> &str {
        match self {
            Self::Knowledge | Self::FollowedNews(_) => &palette.border,
            Self::RightAnswer => &palette.warning,
        }
    }

    fn colour(self, palette: &Palette) -> &str {
        match self {
            Self::Knowledge => &palette.accent,
            Self::FollowedNews(colour_index) => &palette.node_colours[colour_index],
            Self::RightAnswer => &palette.healthy,
        }
    }
}

/// A node's appearance.
#[derive(Clone, Copy, PartialEq)]
struct NodeAppearance {
    /// The index of its sprite.
    sprite_index: usize,
    /// It has a fault.
    has_fault: bool,
}

/// Returns the index of a node's sprite. First come the discs of nodes that are up, one for each level; then the squares of frozen nodes;
/// last the cross of dead ones.
fn sprite_index(node: &NodeView, shade: Shade) -> usize {
    // Rounded down, so that a disc is full only if the node knows everything; but it is empty only if it knows nothing.
    let knowledge_level = node.knows as usize * FILL_LEVELS / node.of.max(1) as usize;
    let level = match shade.is_filled() {
        Some(true) => FILL_LEVELS,
        Some(false) => 0,
        None => knowledge_level.clamp(usize::from(node.knows > 0), FILL_LEVELS),
    };
    match node.status {
        Status::Up => level,
        Status::Frozen => SPRITES_PER_SHAPE + level,
        Status::Dead => 2 * SPRITES_PER_SHAPE,
    }
}

impl NodeLayer {
    pub(super) fn new(canvas: &HtmlCanvasElement, size: Size) -> Option<Self> {
        Some(Self {
            context: reset_canvas(canvas, size)?,
            palette: Palette::of(canvas)?,
            size,
            sprites: None,
            last_drawn: None,
        })
    }

    /// Redraws the nodes if their appearance has changed.
    pub(super) fn draw(&mut self, scene: &PictureScene) {
        let snapshot = &scene.snapshot;
        let seating = &scene.seating;
        let highlights = &scene.highlights;
        let selected = scene.selected;
        let nodes = &snapshot.nodes;
        let appearance_of = |(index, node): (usize, &Rc<NodeView>)| NodeAppearance {
            sprite_index: sprite_index(
                node,
                Shade::of(scene.followed_news.as_deref(), &scene.verdicts, index),
            ),
            has_fault: !node.health.signs.is_empty(),
        };
        let appearances: Vec<NodeAppearance> =
            nodes.iter().enumerate().map(appearance_of).collect();
        let previous = self
            .last_drawn
            .replace((scene.clone(), appearances.clone()));
        let is_up_to_date = previous.is_some_and(|(previous_scene, previous_appearances)| {
            previous_appearances == appearances
                && FillMeaning::of(&previous_scene) == FillMeaning::of(scene)
                && Rc::ptr_eq(&previous_scene.seating, seating)
                && previous_scene.selected == selected
                && previous_scene.highlights.nodes == highlights.nodes
        });
        if is_up_to_date {
            return;
        }
        let radius = seating.disc();
        self.update_sprites(radius, FillMeaning::of(scene));
        let (width, height) = self.size;
        self.context.clear_rect(0.0, 0.0, width, height);
        if let Some(NodeSprites {
            node_shapes,
            warning_sign,
            ..
        }) = &self.sprites
        {
            let appearances_with_seats = || appearances.iter().zip(&seating.seats);
            for (appearance, Seat { place, .. }) in appearances_with_seats() {
                node_shapes.draw(
                    &self.context,
                    appearance.sprite_index,
                    place.x,
                    place.y,
                    1.0,
                );
            }
            // After all discs, so that none covers a sign.
            for (_, Seat { place, .. }) in
                appearances_with_seats().filter(|(appearance, _)| appearance.has_fault)
            {
                let offset = radius * 0.95;
                warning_sign.draw(&self.context, 0, place.x - offset, place.y - offset, 1.0);
            }
        }
        self.draw_halos(scene);
    }

    /// Draws the halos that mark highlighted nodes and the selected one.
    fn draw_halos(&self, scene: &PictureScene) {
        let nodes = &scene.snapshot.nodes;
        let seating = &scene.seating;
        let highlights = &scene.highlights;
        let radius = seating.disc();
        let selected = scene.selected;
        for (node, seat) in nodes.iter().zip(&seating.seats) {
            if highlights.has_node(node.id) {
                self.draw_ring(
                    seat.place,
                    radius * HALO_SCALE + 4.0,
                    &self.palette.text,
                    1.6,
                );
            }
            if selected == Some(node.id) {
                self.draw_ring(
                    seat.place,
                    radius * HALO_SCALE + 1.5,
                    &self.palette.text,
                    3.0,
                );
            }
        }
    }

    fn draw_ring(&self, centre: Spot, radius: f64, colour: &str, line_width: f64) {
        draw_ring(
            &self.context,
            (centre.x, centre.y),
            radius,
            colour,
            line_width,
        );
    }

    /// Draws the sprites, unless they already have this radius and fill.
    fn update_sprites(&mut self, radius: f64, fill: FillMeaning) {
        if self
            .sprites
            .as_ref()
            .is_some_and(|sprites| (sprites.radius, sprites.fill) == (radius, fill))
        {
            return;
        }
        let palette = &self.palette;
        let count = 2 * SPRITES_PER_SHAPE + 1;
        let sprite_radius = radius * HALO_SCALE + 1.0;
        let line_width = (radius * 0.5).clamp(1.4, 4.0);
        let node_shapes = SpriteSheet::new(count, sprite_radius, |context, index| {
            let level = index % SPRITES_PER_SHAPE;
            match index / SPRITES_PER_SHAPE {
                0 => draw_disc(context, palette, fill, radius, level),
                1 => draw_square(context, palette, radius, level),
                _ => draw_cross(
                    context,
                    (0.0, 0.0),
                    radius * 0.85,
                    &palette.dead,
                    line_width,
                ),
            }
        });
        let sign_radius = (radius * 0.55).clamp(WARNING_RADIUS_MIN_PX, WARNING_RADIUS_MAX_PX);
        let warning_sign = SpriteSheet::new(1, sign_radius + 2.0, |context, _| {
            draw_warning_sign(context, palette, sign_radius);
        });
        self.sprites = node_shapes
            .zip(warning_sign)
            .map(|(node_shapes, warning_sign)| NodeSprites {
                radius,
                fill,
                node_shapes,
                warning_sign,
            });
    }
}

/// Draws a disc that is partly filled, clockwise from the top.
fn draw_disc(
    context: &CanvasRenderingContext2d,
    palette: &Palette,
    fill: FillMeaning,
    radius: f64,
    level: usize,
) {
    context.set_fill_style_str(&palette.background);
    context.begin_path();
    add_circle(context, 0.0, 0.0, radius);
    context.fill();
    if level > 0 {
        let top = -std::f64::consts::FRAC_PI_2;
        let angle = std::f64::consts::TAU * level as f64 / FILL_LEVELS as f64;
        context.set_fill_style_str(fill.colour(palette));
        context.begin_path();
        context.move_to(0.0, 0.0);
        // This fails only for a negative radius.
        let _ = context.arc(0.0, 0.0, radius, top, top + angle);
        context.close_path();
        context.fill();
    }
    let line_width = (radius * 0.18).clamp(0.8, 1.6);
    let rim_colour = if level == FILL_LEVELS {
        fill.colour(palette)
    } else {
        fill.rim_colour(palette)
    };
    draw_ring(context, (0.0, 0.0), radius, rim_colour, line_width);
}

/// Draws a square that is filled from below.
fn draw_square(context: &CanvasRenderingContext2d, palette: &Palette, radius: f64, level: usize) {
    let half_side = radius * 0.95;
    let filled_height = 2.0 * half_side * level as f64 / FILL_LEVELS as f64;
    context.set_fill_style_str(&palette.background);
    context.fill_rect(-half_side, -half_side, 2.0 * half_side, 2.0 * half_side);
    context.set_fill_style_str(&palette.frozen);
    context.fill_rect(
        -half_side,
        half_side - filled_height,
        2.0 * half_side,
        filled_height,
    );
    context.set_stroke_style_str(&palette.frozen);
    context.set_line_width((radius * 0.25).clamp(1.0, 2.0));
    context.stroke_rect(-half_side, -half_side, 2.0 * half_side, 2.0 * half_side);
}

/// Draws a warning triangle, with an exclamation mark if it is large enough.
fn draw_warning_sign(context: &CanvasRenderingContext2d, palette: &Palette, radius: f64) {
    context.begin_path();
    context.move_to(0.0, -radius);
    context.line_to(radius, radius * 0.8);
    context.line_to(-radius, radius * 0.8);
    context.close_path();
    // A rim sets it off from the disc below.
    context.set_stroke_style_str(&palette.background);
    context.set_line_width(2.0);
    context.stroke();
    context.set_fill_style_str(&palette.warning);
    context.fill();
    if radius >= EXCLAMATION_RADIUS_MIN_PX {
        let exclamation_width = radius * 0.24;
        context.set_fill_style_str(&palette.background);
        context.fill_rect(
            -exclamation_width / 2.0,
            -radius * 0.4,
            exclamation_width,
            radius * 0.65,
        );
        context.fill_rect(
            -exclamation_width / 2.0,
            radius * 0.42,
            exclamation_width,
            exclamation_width,
        );
    }
}
