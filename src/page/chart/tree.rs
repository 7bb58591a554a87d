//! The infection tree as shapes.

use crate::analysis::lanes::ticks;
use crate::analysis::lanes::tree::{NAMED_MAX, Tree, TreeLayout, TreeSeat};
use crate::base::time::{SimTime, tick_label};
use crate::draw::geometry::{px, segment, width_of};
use crate::draw::svg::{Shape, Svg};
use crate::page::chart::STYLE;

/// The smallest height of a row with a name, and of one without, in pixels.
const ROW_PX: (f64, f64) = (22.0, 5.0);
/// The largest height of a row.
const ROW_MAX_PX: f64 = 200.0;
/// The margin on the left, and the smallest on the right, for the names in the last column.
const SIDE_PX: (f64, f64) = (16.0, 96.0);
/// The size of a name's letters, and the width of everything around it.
const NAME_FONT_PX: f64 = 13.0;
const BESIDE_NAME_PX: f64 = 58.0;
/// The largest share of the width for the names in the last column.
const LAST_SHARE: f64 = 0.3;
/// The height at the top for hops or times.
const HEAD_PX: f64 = 22.0;
/// The width of a time label.
const TIME_PX: f64 = 84.0;
/// The smallest width of a hop: most names fit into it.
const HOP_PX: f64 = 88.0;
/// The distance from the centre of a node to its name.
const NAME_FROM_PX: f64 = 7.0;
/// The smallest width of a name, whatever it covers: its first letters.
const NAME_LEAST_PX: f64 = 28.0;
/// The vertical distance at which other things do not touch a name.
const NAME_HIGH_PX: f64 = 14.0;
/// The distance between a name and the next node.
const NAME_GAP_PX: f64 = 10.0;

/// The tree's horizontal axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Across {
    /// The number of links that the rumor had crossed.
    #[default]
    Hops,
    /// The time at which the node heard it.
    Time,
}

/// The positions of a tree's nodes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Drawn {
    /// Its width and height, in pixels.
    pub size: (f64, f64),
    /// The position of each seat of the layout, in its order.
    pub places: Vec<(f64, f64)>,
    /// There is room for names.
    pub is_named: bool,
    /// The shapes behind the nodes: the scale, and lines for repeats.
    pub behind: Vec<Shape>,
    across: Across,
    from: SimTime,
    until: SimTime,
}

impl Drawn {
    /// Returns the positions for a space of this size, from `top` down. The result may be larger than the space.
    #[must_use]
    pub(crate) fn new(
        tree: &Tree,
        layout: &TreeLayout,
        across: Across,
        (width, height): (f64, f64),
        top: f64,
    ) -> Self {
        let is_named = layout.seats.len() <= NAMED_MAX;
        let rows = layout.rows.max(1) as f64;
        let least = if is_named { ROW_PX.0 } else { ROW_PX.1 };
        let row = ((height - HEAD_PX - 8.0) / rows).clamp(least, ROW_MAX_PX);
        let steps = f64::from(layout.depth.max(1));
        let right = if is_named {
            let is_last =
                |seat: &&TreeSeat| matches!(across, Across::Time) || seat.depth == layout.depth;
            let last = layout.seats.iter().filter(is_last);
            let widths = last.map(|seat| width_of(&tree.nodes[seat.place].name) * NAME_FONT_PX);
            (widths.fold(0.0, f64::max) + BESIDE_NAME_PX)
                .min(width * LAST_SHARE)
                .max(SIDE_PX.1)
        } else {
            SIDE_PX.0
        };
        let width = match across {
            Across::Hops if is_named => width.max(steps * HOP_PX + SIDE_PX.0 + right),
            Across::Hops | Across::Time => width,
        };
        let wide = (width - SIDE_PX.0 - right).max(1.0);
        let at = |place: usize| tree.nodes[place].at;
        let times = || layout.seats.iter().map(|seat| at(seat.place));
        let from = times().min().unwrap_or_default();
        let until = times().max().unwrap_or_default();
        let whole = until.since(from).as_micros().max(1) as f64;
        let x = |seat: &TreeSeat| match across {
            Across::Hops => SIDE_PX.0 + wide * f64::from(seat.depth) / steps,
            Across::Time => {
                SIDE_PX.0 + wide * at(seat.place).since(from).as_micros() as f64 / whole
            }
        };
        let y = |row_at: f64| top + HEAD_PX + (row_at + 0.5) * row;
        let places = layout.seats.iter().map(|it| (x(it), y(it.row))).collect();
        let mut drawn = Self {
            size: (width, HEAD_PX + rows * row + 8.0),
            places,
            is_named,
            behind: Vec::new(),
            across,
            from,
            until,
        };
        drawn.behind = drawn.backdrop(tree, layout, wide, top);
        drawn
    }

    /// Returns the scale at the top, and the lines for repeats.
    fn backdrop(&self, tree: &Tree, layout: &TreeLayout, wide: f64, top: f64) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut mark = |x: f64, text: String| {
            let high = top + HEAD_PX - 4.0;
            let low = top + self.size.1;
            shapes.push(Shape::line("grid", (x, high), (x, low)));
            let at = (x.max(24.0), top + 13.0);
            shapes.push(Shape::text("tick-label middle", at, text));
        };
        match self.across {
            Across::Hops => {
                let first = layout
                    .seats
                    .first()
                    .map_or(0, |it| tree.nodes[it.place].hop);
                for depth in 0..=layout.depth {
                    let x = SIDE_PX.0 + wide * f64::from(depth) / f64::from(layout.depth.max(1));
                    let word = if depth == 0 { "hop " } else { "" };
                    mark(x, format!("{word}{}", first + depth));
                }
            }
            Across::Time => {
                let whole = self.until.since(self.from).as_micros().max(1) as f64;
                for at in ticks(self.from, self.until, (wide / TIME_PX) as u64) {
                    let along = at.since(self.from).as_micros() as f64 / whole;
                    mark(SIDE_PX.0 + wide * along, tick_label(at));
                }
            }
        }
        if self.is_named {
            let mut seats = vec![None; tree.nodes.len()];
            for (seat, of) in layout.seats.iter().enumerate() {
                seats[of.place] = Some(seat);
            }
            let mut d = String::new();
            for &(from, to) in &tree.repeats {
                if let (Some(from), Some(to)) = (seats[from], seats[to]) {
                    d.push_str(&segment(self.places[from], self.places[to]));
                }
            }
            shapes.push(Shape::path("again", d));
        }
        shapes
    }

    /// Returns the left edge and the largest width of a seat's name, so that it does not cover the next node on its right.
    pub(crate) fn name_room(&self, seat: usize) -> (f64, f64) {
        let (x, y) = self.places[seat];
        let is_next = |&&(right, high): &&(f64, f64)| right > x && (high - y).abs() < NAME_HIGH_PX;
        let next = self.places.iter().filter(is_next);
        let end = next.map(|&(right, _)| right).fold(self.size.0, f64::min);
        let begin = x + NAME_FROM_PX;
        (begin, (end - NAME_GAP_PX - begin).max(NAME_LEAST_PX))
    }

    /// Returns the path from a seat's parent to the seat; `None` if the parent is not drawn.
    pub(crate) fn branch(&self, tree: &Tree, layout: &TreeLayout, seat: usize) -> Option<String> {
        let parent = tree.nodes[layout.seats[seat].place].parent?;
        let above = layout.seats[..seat]
            .iter()
            .rposition(|other| other.place == parent)?;
        let (x1, y1) = self.places[above];
        let (x2, y2) = self.places[seat];
        let middle = px(f64::midpoint(x1, x2));
        let [x1, y1, x2, y2] = [x1, y1, x2, y2].map(px);
        Some(format!("M{x1} {y1}C{middle} {y1} {middle} {y2} {x2} {y2}"))
    }
}

/// Returns a tree as a file, under the run's title: all of it or, for a large one, the number of nodes at each hop.
pub(crate) fn sheet(tree: &Tree, across: Across, title: &str) -> Svg {
    const TOP: f64 = 54.0;
    let mut shapes = vec![
        Shape::text("heading", (14.0, 24.0), format!("{title}: {}", tree.words)),
        Shape::text("tick-label", (14.0, 42.0), tree.numbers_in_words()),
    ];
    let size = match tree.layout(None) {
        Some(layout) => {
            let drawn = Drawn::new(tree, &layout, across, (900.0, 420.0), TOP);
            shapes.extend_from_slice(&drawn.behind);
            for (seat, &(x, y)) in drawn.places.iter().enumerate() {
                if let Some(d) = drawn.branch(tree, &layout, seat) {
                    shapes.push(Shape::path("branch", d));
                }
                let r = if drawn.is_named { 5.0 } else { 2.5 };
                shapes.push(Shape::rect("dot", (x - r, y - r), (2.0 * r, 2.0 * r)));
                if drawn.is_named {
                    let node = &tree.nodes[layout.seats[seat].place];
                    shapes.push(Shape::text("tick-label", (x + 9.0, y + 4.0), &*node.name));
                }
            }
            (drawn.size.0, drawn.size.1 + TOP)
        }
        None => {
            let bars = hops(tree, 760.0, TOP);
            shapes.extend(bars);
            (760.0, TOP + tree.by_hop().len() as f64 * 22.0 + 10.0)
        }
    };
    Svg {
        size,
        title: format!("{title}: {}", tree.words),
        description: tree.in_words(),
        style: STYLE,
        shapes,
    }
}

/// Returns a bar chart of the number of nodes at each hop.
pub(crate) fn hops(tree: &Tree, width: f64, top: f64) -> Vec<Shape> {
    let counts = tree.by_hop();
    let most = counts.iter().copied().max().unwrap_or(0).max(1) as f64;
    let mut shapes = Vec::new();
    for (hop, &count) in counts.iter().enumerate() {
        let y = top + hop as f64 * 22.0;
        let wide = (width - 140.0).max(1.0) * count as f64 / most;
        shapes.extend([
            Shape::text("tick-label end", (60.0, y + 15.0), format!("hop {hop}")),
            Shape::rect("news", (68.0, y + 3.0), (wide, 16.0)),
            Shape::text("tick-label", (74.0 + wide, y + 15.0), count.to_string()),
        ]);
    }
    shapes
}
