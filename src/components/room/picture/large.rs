//! Rooms of hundreds or thousands of nodes: links and nodes, each on its own canvas.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::brush::{Colours, Stamps, circle, context_of, cross, ring};
use super::path::begin_line;
use super::scene::{PictureScene, mark_of};
use crate::display::geometry::{Seat, Size, Spot};
use crate::display::people::COLOURS;
use crate::display::shade::Shade;
use crate::display::snapshot::{LinkMark, NodeView, Status};

/// The most links that are drawn; if there are more, only every n-th is.
pub(super) const LINKS_MAX: usize = 6_000;
/// The number of steps in which a disc fills as its node learns more.
const LEVELS: usize = 16;
/// The size of the ring around a disc, relative to the disc.
const AROUND: f64 = 1.25;
/// The smallest radius of a warning sign, in CSS pixels, and the largest.
const SIGN_LEAST: f64 = 5.0;
const SIGN_MOST: f64 = 9.0;
/// The smallest warning sign with an exclamation mark: its radius in CSS pixels.
const MARK_FROM: f64 = 5.5;

/// Returns n if every n-th link is drawn.
pub(super) fn links_every(links: usize) -> usize {
    links / LINKS_MAX + 1
}

/// The canvas of the links.
pub(super) struct LinkLayer {
    context: CanvasRenderingContext2d,
    colours: Colours,
    size: Size,
    /// The scene that is drawn; while its links are unchanged, nothing is redrawn.
    drawn: Option<PictureScene>,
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
            context: context_of(canvas, size)?,
            colours: Colours::of(canvas)?,
            size,
            drawn: None,
        })
    }

    /// Redraws the links if anything about them has changed.
    pub(super) fn draw(&mut self, scene: &PictureScene) {
        let (snapshot, seating, lit) = (&scene.snapshot, &scene.seating, &scene.lit);
        let selected = scene.selected;
        // Replaced in any case, so that no old snapshot is kept.
        let is_drawn = self.drawn.replace(scene.clone()).is_some_and(|drawn| {
            Rc::ptr_eq(&drawn.snapshot.links, &snapshot.links)
                && Rc::ptr_eq(&drawn.snapshot.marks, &snapshot.marks)
                && Rc::ptr_eq(&drawn.seating, seating)
                && drawn.selected == selected
                && drawn.lit.links == lit.links
                && drawn.followed == scene.followed
        });
        if is_drawn {
            return;
        }
        self.context.clear_rect(0.0, 0.0, self.size.0, self.size.1);
        let every = links_every(snapshot.links.len());
        let id = |at: usize| snapshot.nodes.get(at).map(|node| node.id);
        let is_plain =
            |at: &usize| at.is_multiple_of(every) && mark_of(&snapshot.marks, *at).is_none();
        let all = 0..snapshot.links.len();
        // The more links there are, the fainter each is, so that their density shows.
        let faint = (900.0 / snapshot.links.len().max(1) as f64).clamp(0.16, 0.6);
        self.context.set_global_alpha(faint);
        // Between rings they would hide the ways of the news.
        let plain = all.clone().filter(|at| !scene.has_rings && is_plain(at));
        self.lines(scene, plain, &self.colours.border, 1.0);
        self.ways(scene);
        self.context.set_global_alpha(1.0);
        for style in self
            .link_styles()
            .into_iter()
            .skip(usize::from(scene.has_rings))
        {
            let marked = snapshot
                .marks
                .iter()
                .filter(|mark| (style.applies_to)(mark));
            self.dash(style.dash);
            self.lines(
                scene,
                marked.map(|mark| mark.link),
                style.colour,
                style.width,
            );
        }
        self.dash(&[]);
        if let Some(selected) = selected {
            let of_selected = all.clone().filter(|at| {
                let (a, b, _) = snapshot.links[*at];
                id(a) == Some(selected) || id(b) == Some(selected)
            });
            self.lines(scene, of_selected, &self.colours.accent, 1.8);
        }
        if !lit.links.is_empty() {
            let pointed = all.filter(|at| {
                let (a, b, _) = snapshot.links[*at];
                matches!((id(a), id(b)), (Some(a), Some(b)) if lit.has_link(a, b))
            });
            self.lines(scene, pointed, &self.colours.text, 3.0);
        }
    }

    /// Draws the ways that the followed news took.
    fn ways(&self, scene: &PictureScene) {
        let Some(followed) = &scene.followed else {
            return;
        };
        let (context, seats) = (&self.context, &scene.seating.seats);
        context.set_global_alpha((70.0 / followed.audience.heard.max(1) as f64).clamp(0.07, 0.8));
        begin_line(context, &self.colours.people[followed.colour], 1.2);
        for (from, to) in followed
            .audience
            .ways()
            .filter_map(|(from, to)| seats.get(from).zip(seats.get(to)))
        {
            context.move_to(from.place.x, from.place.y);
            context.line_to(to.place.x, to.place.y);
        }
        context.stroke();
    }

    /// Returns the styles for marked links: first for those with a role, which rings leave out, then for faults.
    fn link_styles(&self) -> [LinkStyle<'_>; 4] {
        [
            LinkStyle {
                colour: &self.colours.up,
                dash: &[],
                width: 1.8,
                applies_to: LinkMark::is_of_use,
            },
            LinkStyle {
                colour: &self.colours.frozen,
                dash: &[8.0, 3.0],
                width: 1.6,
                applies_to: |mark| mark.is_slow() && !mark.is_cut() && !mark.is_held(),
            },
            LinkStyle {
                colour: &self.colours.frozen,
                dash: &[3.0, 3.0],
                width: 2.0,
                applies_to: |mark| mark.is_held() && !mark.is_cut(),
            },
            LinkStyle {
                colour: &self.colours.dead,
                dash: &[2.0, 6.0],
                width: 1.6,
                applies_to: LinkMark::is_cut,
            },
        ]
    }

    fn dash(&self, dash: &[f64]) {
        let dash: js_sys::Array = dash
            .iter()
            .map(|length| wasm_bindgen::JsValue::from_f64(*length))
            .collect();
        // This fails only if it is not a list of numbers.
        let _ = self.context.set_line_dash(&dash);
    }

    fn lines(
        &self,
        scene: &PictureScene,
        which: impl Iterator<Item = usize>,
        colour: &str,
        wide: f64,
    ) {
        let (context, seats) = (&self.context, &scene.seating.seats);
        begin_line(context, colour, wide);
        for at in which {
            let (a, b, _) = scene.snapshot.links[at];
            let (Some(from), Some(to)) = (seats.get(a), seats.get(b)) else {
                continue;
            };
            if is_seen(from.place, to.place, self.size) {
                context.move_to(from.place.x, from.place.y);
                context.line_to(to.place.x, to.place.y);
            }
        }
        context.stroke();
    }
}

/// Returns whether part of a line may be inside the picture.
fn is_seen(a: Spot, b: Spot, (width, height): Size) -> bool {
    a.x.max(b.x) >= 0.0 && a.x.min(b.x) <= width && a.y.max(b.y) >= 0.0 && a.y.min(b.y) <= height
}

/// The canvas of the nodes.
pub(super) struct NodeLayer {
    context: CanvasRenderingContext2d,
    colours: Colours,
    size: Size,
    stamps: Option<NodeStamps>,
    /// The scene that is drawn, and the appearance of each node; its other changes do not show here.
    drawn: Option<(PictureScene, Vec<NodeLook>)>,
}

/// The stamps for one size of disc.
struct NodeStamps {
    radius: f64,
    fill: Fill,
    discs: Stamps,
    /// The warning sign for a node with faults.
    sign: Stamps,
}

/// The colour with which the discs fill.
#[derive(Clone, Copy, PartialEq)]
enum Fill {
    Knowledge,
    /// The colour of the followed news.
    Rumor(usize),
    RightAnswer,
}

impl Fill {
    fn of(scene: &PictureScene) -> Self {
        match scene.rumor_colour() {
            Some(colour) => Self::Rumor(colour),
            None if scene.verdicts.is_empty() => Self::Knowledge,
            None => Self::RightAnswer,
        }
    }

    /// Returns the colour of the rim of a disc that is not full.
    fn rim(self, colours: &Colours) -> &str {
        match self {
            Self::Knowledge | Self::Rumor(_) => &colours.border,
            Self::RightAnswer => &colours.lost,
        }
    }

    fn colour(self, colours: &Colours) -> &str {
        match self {
            Self::Knowledge => &colours.accent,
            Self::Rumor(colour) => &colours.people[colour],
            Self::RightAnswer => &colours.up,
        }
    }
}

/// A node's appearance.
#[derive(Clone, Copy, PartialEq)]
struct NodeLook {
    stamp: usize,
    /// Its side of the partition.
    side: Option<u32>,
    /// It has a fault.
    has_fault: bool,
}

/// Returns the index of a node's stamp: a filling disc if it is up, a square if it is frozen, a cross if it is dead.
fn stamp(node: &NodeView, shade: Shade) -> usize {
    // Rounded down, so that a disc is full only if the node knows everything.
    let share = node.knows as usize * LEVELS / node.of.max(1) as usize;
    let level = shade.is_filled().map_or(
        share.clamp(usize::from(node.knows > 0), LEVELS),
        |is_filled| usize::from(is_filled) * LEVELS,
    );
    match node.status {
        Status::Up => level,
        Status::Frozen => LEVELS + 1 + level,
        Status::Dead => 2 * (LEVELS + 1),
    }
}

impl NodeLayer {
    pub(super) fn new(canvas: &HtmlCanvasElement, size: Size) -> Option<Self> {
        Some(Self {
            context: context_of(canvas, size)?,
            colours: Colours::of(canvas)?,
            size,
            stamps: None,
            drawn: None,
        })
    }

    /// Redraws the nodes if their appearance has changed.
    pub(super) fn draw(&mut self, scene: &PictureScene) {
        let (snapshot, seating, lit) = (&scene.snapshot, &scene.seating, &scene.lit);
        let selected = scene.selected;
        let nodes = &snapshot.nodes;
        let look = |(at, node): (usize, &Rc<NodeView>)| NodeLook {
            stamp: stamp(
                node,
                Shade::of(scene.followed.as_deref(), &scene.verdicts, at),
            ),
            side: snapshot.sides.get(at).copied(),
            has_fault: !node.health.signs.is_empty(),
        };
        let looks: Vec<NodeLook> = nodes.iter().enumerate().map(look).collect();
        let before = self.drawn.replace((scene.clone(), looks.clone()));
        let is_drawn = before.is_some_and(|(drawn, looked)| {
            looked == looks
                && Fill::of(&drawn) == Fill::of(scene)
                && Rc::ptr_eq(&drawn.seating, seating)
                && drawn.selected == selected
                && drawn.lit.nodes == lit.nodes
        });
        if is_drawn {
            return;
        }
        let radius = seating.disc();
        self.make_stamps(radius, Fill::of(scene));
        self.context.clear_rect(0.0, 0.0, self.size.0, self.size.1);
        if let Some(NodeStamps { discs, sign, .. }) = &self.stamps {
            let seen = || looks.iter().zip(&seating.seats);
            for (look, Seat { place, .. }) in seen() {
                discs.print(&self.context, look.stamp, place.x, place.y, 1.0);
            }
            // After all discs, so that none covers a sign.
            for (_, Seat { place, .. }) in seen().filter(|(look, _)| look.has_fault) {
                let beside = radius * 0.95;
                sign.print(&self.context, 0, place.x - beside, place.y - beside, 1.0);
            }
        }
        for (look, seat) in looks.iter().zip(&seating.seats) {
            if let Some(side) = look.side {
                let colour = &self.colours.people[side as usize % COLOURS];
                self.ring(seat.place, radius * AROUND + 1.0, colour, 2.0);
            }
        }
        for (node, seat) in nodes.iter().zip(&seating.seats) {
            if lit.has_node(node.id) {
                self.ring(seat.place, radius * AROUND + 4.0, &self.colours.text, 1.6);
            }
            if selected == Some(node.id) {
                self.ring(seat.place, radius * AROUND + 1.5, &self.colours.accent, 3.0);
            }
        }
    }

    fn ring(&self, at: Spot, radius: f64, colour: &str, wide: f64) {
        ring(&self.context, (at.x, at.y), radius, colour, wide);
    }

    fn make_stamps(&mut self, radius: f64, fill: Fill) {
        if self
            .stamps
            .as_ref()
            .is_some_and(|it| (it.radius, it.fill) == (radius, fill))
        {
            return;
        }
        let colours = &self.colours;
        let (count, reach) = (2 * (LEVELS + 1) + 1, radius * AROUND + 1.0);
        let wide = (radius * 0.5).clamp(1.4, 4.0);
        let discs = Stamps::new(count, reach, |context, at| {
            let level = at % (LEVELS + 1);
            match at / (LEVELS + 1) {
                0 => filling(context, colours, fill, radius, level),
                1 => square(context, colours, radius, level),
                _ => cross(context, (0.0, 0.0), radius * 0.85, &colours.dead, wide),
            }
        });
        let half = (radius * 0.55).clamp(SIGN_LEAST, SIGN_MOST);
        let sign = Stamps::new(1, half + 2.0, |context, _| warning(context, colours, half));
        self.stamps = discs.zip(sign).map(|(discs, sign)| NodeStamps {
            radius,
            fill,
            discs,
            sign,
        });
    }
}

/// Draws a disc that is partly filled, clockwise from the top.
fn filling(
    context: &CanvasRenderingContext2d,
    colours: &Colours,
    fill: Fill,
    radius: f64,
    level: usize,
) {
    context.set_fill_style_str(&colours.bg);
    context.begin_path();
    circle(context, 0.0, 0.0, radius);
    context.fill();
    if level > 0 {
        let top = -std::f64::consts::FRAC_PI_2;
        let turn = std::f64::consts::TAU * level as f64 / LEVELS as f64;
        context.set_fill_style_str(fill.colour(colours));
        context.begin_path();
        context.move_to(0.0, 0.0);
        // This fails only for a negative radius.
        let _ = context.arc(0.0, 0.0, radius, top, top + turn);
        context.close_path();
        context.fill();
    }
    let wide = (radius * 0.18).clamp(0.8, 1.6);
    ring(
        context,
        (0.0, 0.0),
        radius,
        if level == LEVELS {
            fill.colour(colours)
        } else {
            fill.rim(colours)
        },
        wide,
    );
}

/// Draws a square that is filled from below.
fn square(context: &CanvasRenderingContext2d, colours: &Colours, radius: f64, level: usize) {
    let half = radius * 0.95;
    let high = 2.0 * half * level as f64 / LEVELS as f64;
    context.set_fill_style_str(&colours.bg);
    context.fill_rect(-half, -half, 2.0 * half, 2.0 * half);
    context.set_fill_style_str(&colours.frozen);
    context.fill_rect(-half, half - high, 2.0 * half, high);
    context.set_stroke_style_str(&colours.frozen);
    context.set_line_width((radius * 0.25).clamp(1.0, 2.0));
    context.stroke_rect(-half, -half, 2.0 * half, 2.0 * half);
}

/// Draws a warning triangle, with an exclamation mark if it is large enough.
fn warning(context: &CanvasRenderingContext2d, colours: &Colours, half: f64) {
    context.begin_path();
    context.move_to(0.0, -half);
    context.line_to(half, half * 0.8);
    context.line_to(-half, half * 0.8);
    context.close_path();
    // A rim sets it off from the disc below.
    context.set_stroke_style_str(&colours.bg);
    context.set_line_width(2.0);
    context.stroke();
    context.set_fill_style_str(&colours.lost);
    context.fill();
    if half >= MARK_FROM {
        let wide = half * 0.24;
        context.set_fill_style_str(&colours.bg);
        context.fill_rect(-wide / 2.0, -half * 0.4, wide, half * 0.65);
        context.fill_rect(-wide / 2.0, half * 0.42, wide, wide);
    }
}
