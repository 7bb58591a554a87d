//! The diagram as shapes, for the page and for files: rails, inactive times, messages, highlights and the time axis.

use super::{Lanes, MessageLine, MessageOutcome, followed, ticks};
use crate::base::english::counted;
use crate::base::time::tick_label;
use crate::base::time::{SimTime, seconds};
use crate::draw::geometry::{put_place, px};
use crate::draw::people::COLOURS;
use crate::draw::svg::{Shape, Svg};
use crate::simulation::Status;

/// The number of lines above which they are drawn thin.
const THIN_ABOVE: usize = 400;
/// The most lanes between which arrows have heads.
const HEADED_LANES_MAX: usize = 100;
/// The width of a time label, in pixels.
const TIME_PX: f64 = 92.0;
/// The length of an arrow's head, in pixels.
const HEAD_PX: f64 = 9.0;
/// The least height of a lane that has a rail, and the largest of the block that marks a frozen or dead node, in pixels.
const RAILED_PX: f64 = 14.0;
const IDLE_PX: f64 = 24.0;

/// The emphasis of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tint {
    /// Faded, because another rumor is traced.
    Faded,
    /// In the future.
    ToCome,
    /// Normal.
    Plain,
}

impl Tint {
    /// All kinds of emphasis, in drawing order.
    const ALL: [Self; 3] = [Self::Faded, Self::ToCome, Self::Plain];

    fn of(line: &MessageLine, following: Option<u64>) -> Self {
        if following.is_some_and(|rumor| line.rumor != Some(rumor)) {
            Self::Faded
        } else if line.is_to_come {
            Self::ToCome
        } else {
            Self::Plain
        }
    }
}

/// Returns the CSS classes of a line.
fn class(fate: MessageOutcome, tint: Tint, is_dense: bool) -> &'static str {
    match (fate, tint) {
        (MessageOutcome::Repeat, Tint::Plain) if is_dense => "flown repeat thin",
        (MessageOutcome::Repeat, Tint::Plain) => "flown repeat",
        (MessageOutcome::Repeat, Tint::Faded) => "flown repeat faded",
        (MessageOutcome::Repeat, Tint::ToCome) => "flown repeat to-come",
        (MessageOutcome::Other, Tint::Plain) => "flown other",
        (MessageOutcome::Other, Tint::Faded) => "flown other faded",
        (MessageOutcome::Other, Tint::ToCome) => "flown other to-come",
        (MessageOutcome::News, Tint::Plain) if is_dense => "flown news thin",
        (MessageOutcome::News, Tint::Plain) => "flown news",
        (MessageOutcome::News, Tint::Faded) => "flown news faded",
        (MessageOutcome::News, Tint::ToCome) => "flown news to-come",
        (MessageOutcome::Lost, Tint::Plain) => "flown lost",
        (MessageOutcome::Lost, Tint::Faded) => "flown lost faded",
        (MessageOutcome::Lost, Tint::ToCome) => "flown lost to-come",
        (MessageOutcome::InFlight, Tint::Faded) => "flown in-flight faded",
        (MessageOutcome::InFlight, Tint::Plain | Tint::ToCome) => "flown in-flight",
    }
}

/// The path data of some messages.
#[derive(Default)]
struct Strokes {
    slopes: String,
    /// The parts along a lane, while a message waited there.
    waits: String,
    /// The heads, dots and crosses.
    ends: String,
}

impl Strokes {
    fn joined(self) -> String {
        self.slopes + &self.waits + &self.ends
    }

    /// Returns the paths with their CSS classes. Faint lines need only one.
    fn by_class(
        self,
        fate: MessageOutcome,
        tint: Tint,
        is_dense: bool,
    ) -> Vec<(&'static str, String)> {
        let slopes = class(fate, tint, is_dense);
        if tint != Tint::Plain {
            return vec![(slopes, self.joined())];
        }

        let (waits, ends) = match fate {
            MessageOutcome::News | MessageOutcome::InFlight => {
                ("line-wait of-news", "line-end of-news")
            }
            MessageOutcome::Lost => ("line-wait", "line-end of-loss"),
            MessageOutcome::Repeat | MessageOutcome::Other => ("line-wait", "line-end"),
        };
        vec![
            (slopes, self.slopes),
            (waits, self.waits),
            (ends, self.ends),
        ]
    }
}

/// The lines of messages that look alike.
pub(crate) struct MessagePath {
    pub(crate) colour: Option<usize>,
    pub(crate) path: Shape,
}

/// The size of the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Plan {
    /// Its width without the names, in pixels.
    pub width: f64,
    /// The height of a lane, in pixels.
    pub lane: f64,
}

impl Plan {
    /// Returns the width of a thousandth, in pixels.
    pub(crate) fn px_per_thousandth(self) -> f64 {
        self.width / 1_000.0
    }

    /// Returns the height of all lanes.
    pub(crate) fn height(self, lanes: &Lanes) -> f64 {
        self.lane * lanes.lanes.len().max(1) as f64
    }

    pub(super) fn y(self, lane: f64) -> f64 {
        (lane + 0.5) * self.lane
    }

    /// Returns the shapes of the diagram, from back to front. While a rumor is traced, all others are faded.
    pub(crate) fn shapes(self, lanes: &Lanes, following: Option<u64>) -> Vec<Shape> {
        let mut shapes = self.background(lanes);
        shapes.extend(
            self.messages(lanes, following, &|_| None)
                .into_iter()
                .map(|messages| messages.path),
        );
        shapes
    }

    /// Returns the shapes behind the messages: the grid, the rails, and the time that the log no longer has.
    pub(crate) fn background(self, lanes: &Lanes) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let bottom = self.height(lanes);
        for at in self.ticks(lanes) {
            let x = lanes.x(at) * self.px_per_thousandth();
            shapes.push(Shape::line("tick", (x, 0.0), (x, bottom)));
        }
        self.rails(lanes, &mut shapes);
        if let Some(at) = lanes.untold_until {
            let right = (lanes.x(at) * self.px_per_thousandth()).clamp(0.0, self.width);
            shapes.push(Shape::rect("untold", (0.0, 0.0), (right, bottom)));
            if right >= UNTOLD_WORDS_PX {
                let text = format!("not in the log: before {}", seconds(at.min(lanes.until)));
                let middle = (right / 2.0, bottom.min(self.lane) / 2.0 + 4.0);
                shapes.push(Shape::text("untold-words middle muted", middle, text));
            }
        }
        shapes
    }

    /// Returns the messages from back to front, as one path for each emphasis, outcome and colour.
    pub(crate) fn messages(
        self,
        lanes: &Lanes,
        following: Option<u64>,
        colour_of: &dyn Fn(&MessageLine) -> Option<usize>,
    ) -> Vec<MessagePath> {
        let unfaded = lanes
            .lines
            .iter()
            .filter(|line| Tint::of(line, following) != Tint::Faded);
        let is_dense = unfaded.count() > THIN_ABOVE || self.lane < RAILED_PX;
        let mut paths = Vec::new();
        for tint in Tint::ALL {
            for fate in MessageOutcome::ALL {
                let is_alike =
                    |line: &&MessageLine| line.fate == fate && Tint::of(line, following) == tint;
                // The last one is for the lines without a colour.
                let mut by_colour: [Strokes; COLOURS + 1] = Default::default();
                let has_heads = tint == Tint::Plain
                    && (!is_dense
                        || fate == MessageOutcome::News && lanes.lanes.len() <= HEADED_LANES_MAX);
                for line in lanes.lines.iter().filter(is_alike) {
                    self.add_line(
                        lanes,
                        line,
                        has_heads,
                        &mut by_colour[colour_of(line).unwrap_or(COLOURS)],
                    );
                }

                for (colour, strokes) in by_colour.into_iter().enumerate() {
                    let colour = (colour < COLOURS).then_some(colour);
                    let parts = strokes
                        .by_class(fate, tint, is_dense)
                        .into_iter()
                        .filter(|(_, d)| !d.is_empty());
                    paths.extend(parts.map(|(class, d)| MessagePath {
                        colour,
                        path: Shape::path(class, d),
                    }));
                }
            }
        }
        paths
    }

    /// Returns the shapes on top, which change more often: highlights, the selected event, and the current instant.
    pub(crate) fn marks(self, lanes: &Lanes, is_lit: &dyn Fn(u64) -> bool) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut strokes = Strokes::default();
        for line in lanes.lines.iter().filter(|line| is_lit(line.number)) {
            self.add_line(lanes, line, false, &mut strokes);
        }
        let d = strokes.joined();
        if !d.is_empty() {
            shapes.push(Shape::path("flown lit", d));
        }
        let is_seen = |at| (lanes.from..=lanes.until).contains(&at);
        if is_seen(lanes.now) {
            let x = lanes.x(lanes.now) * self.px_per_thousandth();
            shapes.push(Shape::line("lane-now", (x, 0.0), (x, self.height(lanes))));
        }
        let event = lanes.event.as_ref().filter(|event| is_seen(event.at));
        if let Some(event) = event
            && let Some(lane) = lanes.lane_of(event.node)
        {
            let (x, y) = (
                lanes.x(event.at) * self.px_per_thousandth(),
                self.y(lane as f64),
            );
            shapes.push(Shape::circle("lane-event", (x, y), 7.0));
        }
        shapes
    }

    /// Returns the time labels at a height.
    pub(crate) fn time_labels(self, lanes: &Lanes, y: f64) -> Vec<Shape> {
        let label = |at| {
            let x =
                (lanes.x(at) * self.px_per_thousandth()).clamp(28.0, (self.width - 28.0).max(28.0));
            Shape::text("time-label middle muted", (x, y), tick_label(at))
        };
        self.ticks(lanes).into_iter().map(label).collect()
    }

    fn ticks(self, lanes: &Lanes) -> Vec<SimTime> {
        ticks(lanes.from, lanes.until, (self.width / TIME_PX) as u64)
    }

    /// Draws a rail for each lane, with a gap while its node was dead or not yet created, and a block while it was frozen.
    fn rails(self, lanes: &Lanes, shapes: &mut Vec<Shape>) {
        for (at, lane) in lanes.lanes.iter().enumerate() {
            let y = self.y(at as f64);
            let x = |at| (lanes.x(at) * self.px_per_thousandth()).clamp(0.0, self.width);
            let mut d = String::new();
            let mut begin = x(lane.born_at);
            for dead in lane.idle.iter().filter(|idle| idle.status == Status::Dead) {
                rail(&mut d, begin, x(dead.from), y);
                begin = x(dead.until);
            }
            rail(&mut d, begin, self.width, y);
            let class = match lane.id {
                Some(_) => "rail",
                None => "rail shared",
            };
            if self.lane >= RAILED_PX {
                shapes.push(Shape::path(class, d));
            }

            for idle in &lane.idle {
                let left = x(idle.from);
                let right = x(idle.until);
                let high = (self.lane * 0.7).clamp(3.0, IDLE_PX);
                let top = y - high / 2.0;
                let class = match (idle.status, idle.is_to_come) {
                    (Status::Frozen, false) => "idle frozen",
                    (Status::Frozen, true) => "idle frozen to-come",
                    (_, false) => "idle dead",
                    (_, true) => "idle dead to-come",
                };
                let size = ((right - left).max(1.0), high);
                shapes.push(Shape::rect(class, (left, top), size));
            }
        }
    }

    /// Appends the path of a message: its slope, then along the lane while it waited there, and a mark for its end.
    fn add_line(self, lanes: &Lanes, line: &MessageLine, has_head: bool, strokes: &mut Strokes) {
        let ((x1, y1), (x2, y2)) = lanes.ends(line);
        let a = (x1 * self.px_per_thousandth(), self.y(y1));
        let b = (x2 * self.px_per_thousandth(), self.y(y2));
        let until = lanes.x(line.until) * self.px_per_thousandth();
        let put = |d: &mut String, a, b| {
            put_place(d, 'M', a);
            put_place(d, 'L', b);
        };
        if let Some((a, b)) = self.inside(a, b) {
            put(&mut strokes.slopes, a, b);
        }
        if line.landed_at < line.until
            && let Some((a, b)) = self.inside(b, (until, b.1))
        {
            // From the end, which the messages that wait at one node share. Their dots then coincide, and make no solid line.
            put(&mut strokes.waits, b, a);
        }

        let d = &mut strokes.ends;
        // A head that is still on its way would seem to point at the lane that it crosses.
        let has_landed = line.fate != MessageOutcome::Lost && line.come == 1_000;
        if has_head && has_landed && (0.0..=self.width).contains(&b.0) {
            put_head(
                d,
                a,
                b,
                if self.lane < RAILED_PX {
                    0.7 * HEAD_PX
                } else {
                    HEAD_PX
                },
            );
        }
        if !(0.0..=self.width).contains(&until) {
            return;
        }
        let (x, y) = (until, b.1);
        if line.fate == MessageOutcome::Lost {
            let l = x - 4.0;
            let r = x + 4.0;
            let t = y - 4.0;
            let b = y + 4.0;
            put(d, (l, t), (r, b));
            put(d, (l, b), (r, t));
        } else if line.fate == MessageOutcome::News && has_head && self.lane >= RAILED_PX {
            // A dot marks news.
            put_place(d, 'M', (x - 3.5, y));
            d.push_str("a3.5 3.5 0 1 1 7 0a3.5 3.5 0 1 1 -7 0");
        }
    }

    /// Returns the part of a line within the width.
    fn inside(self, a: (f64, f64), b: (f64, f64)) -> Option<((f64, f64), (f64, f64))> {
        if b.0 < 0.0 || a.0 > self.width {
            return None;
        }
        let on = |x: f64| {
            if b.0 <= a.0 {
                return (a.0, a.1);
            }
            (x, a.1 + (b.1 - a.1) * (x - a.0) / (b.0 - a.0))
        };
        let from = if a.0 < 0.0 { on(0.0) } else { a };
        let to = if b.0 > self.width { on(self.width) } else { b };
        Some((from, to))
    }
}

/// Appends the head of an arrow that comes from `start`.
fn put_head(d: &mut String, start: (f64, f64), tip: (f64, f64), size: f64) {
    let length = libm::hypot(tip.0 - start.0, tip.1 - start.1);
    if length < size {
        return;
    }

    let x = (tip.0 - start.0) / length * size;
    let y = (tip.1 - start.1) / length * size;
    put_place(d, 'M', tip);
    for side in [0.45, -0.45] {
        put_place(
            d,
            'L',
            (tip.0 - 1.3 * x - side * y, tip.1 - 1.3 * y + side * x),
        );
    }
    d.push('z');
}

fn rail(d: &mut String, from: f64, to: f64, y: f64) {
    if from < to {
        d.push_str(&format!("M{} {}H{}", px(from), px(y), px(to)));
    }
}

/// The smallest width of a time without log entries that is labelled, in pixels.
const UNTOLD_WORDS_PX: f64 = 230.0;

/// The style of the diagram in a file.
const STYLE: &str = "\
    .rail{stroke:#d5dce4;fill:none}.rail.shared{stroke-dasharray:2 3}.tick{stroke:#d5dce4;stroke-dasharray:2 4}\
    .idle.frozen{fill:#3a5fcd;opacity:.15}.untold{fill:#525c69;opacity:.14}\
    .line-wait{stroke:#525c69;stroke-width:2;stroke-dasharray:2 3}.line-end{fill:#7a8592}.line-end.of-news{fill:#00735c}\
    .line-end.of-loss{stroke:#8a5a00;stroke-width:2}\
    .idle.dead{fill:none;stroke:#a4262c;stroke-dasharray:4 3}.flown{fill:none;stroke:#525c69}.flown.repeat{opacity:.5}\
    .flown.repeat.thin{opacity:.2}.flown.other{stroke:#7a3e9d;stroke-dasharray:6 3}\
    .flown.news{stroke:#00735c;stroke-width:2.2;stroke-linecap:round}.flown.news.thin{stroke-width:1.3;opacity:.7}\
    .flown.lost{stroke:#8a5a00;stroke-width:1.8}.flown.in-flight{stroke:#005fb8;stroke-width:1.8;stroke-dasharray:1.5 3.5}\
    .flown.faded{opacity:.12}.to-come{opacity:.3}.lane-now{stroke:#1b1f24;stroke-dasharray:3 3}\
    .lane-event{fill:none;stroke:#005fb8;stroke-width:2.5}";

/// The size of the diagram in a file, and the space for the names beside it.
const SHEET: Plan = Plan {
    width: 1_000.0,
    lane: 26.0,
};
const LEFT: f64 = 130.0;

/// Returns the diagram as a file, with the names of the lanes and the times.
pub(crate) fn sheet(lanes: &Lanes, title: &str, following: Option<u64>) -> Svg {
    const TOP: f64 = 58.0;
    let plan = SHEET;
    let heading = format!(
        "{title}, from {} to {}",
        seconds(lanes.from),
        seconds(lanes.until)
    );
    let followed = following.and_then(|rumor| followed(lanes, rumor));
    let key = "Green with a dot: news. Grey: repeat. Purple: other message. Cross: lost. Dotted: in flight. Blue box: \
        frozen. Red box: dead.";
    let mut shapes = vec![
        Shape::text("heading", (10.0, 22.0), &heading),
        Shape::text("muted", (10.0, 42.0), followed.as_deref().unwrap_or(key)),
    ];
    let left_out = lanes.left_out();
    if !left_out.is_empty() {
        shapes.push(Shape::text("muted", (10.0, 58.0), &left_out));
    }
    let top = if left_out.is_empty() { TOP } else { TOP + 18.0 };
    for (at, lane) in lanes.lanes.iter().enumerate() {
        let y = top + (at as f64 + 0.66) * plan.lane;
        shapes.push(Shape::text("end", (LEFT - 10.0, y), &*lane.name));
    }
    let bottom = plan.height(lanes);
    let mut drawn = plan.shapes(lanes, following);
    drawn.extend(plan.marks(lanes, &|_| false));
    drawn.extend(plan.time_labels(lanes, bottom + 16.0));
    shapes.push(Shape::Group {
        at: (LEFT, top),
        shapes: drawn,
    });
    let words = format!(
        "{}, {}. Time goes from left to right.{}{left_out}",
        counted(lanes.lanes.len() as u64, "lane"),
        counted(lanes.messages, "message"),
        if left_out.is_empty() { "" } else { " " }
    );
    Svg {
        size: (LEFT + plan.width + 20.0, top + bottom + 30.0),
        title: format!("Space-time diagram of {heading}"),
        description: followed.map_or(words.clone(), |followed| format!("{words} {followed}")),
        style: STYLE,
        shapes,
    }
}

/// The same with sentences below it, whose numbers are at their times.
pub(crate) fn sheet_with_story(lanes: &Lanes, title: &str, story: &[(SimTime, &str)]) -> Svg {
    /// The characters and the height of a line of text.
    const LINE: (usize, f64) = (160, 18.0);
    let mut svg = sheet(lanes, title, None);
    let axis = svg.size.1 - 10.0;
    let mut y = svg.size.1 + 20.0;
    let x = |at| (lanes.x(at) * SHEET.px_per_thousandth()).clamp(0.0, SHEET.width);
    let places = space_out(story.iter().map(|(at, _)| x(*at)).collect(), SHEET.width);
    for (number, (&(at, sentence), place)) in (1..).zip(story.iter().zip(places)) {
        let from = LEFT + x(at);
        let to = LEFT + place;
        let lead = format!(
            "M{} {}V{}L{} {}",
            px(from),
            px(axis - 20.0 - SHEET.height(lanes)),
            px(axis),
            px(to),
            px(axis + 8.0)
        );
        svg.shapes.insert(0, Shape::path("rail", lead));
        svg.shapes.push(Shape::text(
            "heading middle",
            (to, axis + 22.0),
            number.to_string(),
        ));
        y += LINE.1;
        svg.shapes
            .push(Shape::text("end", (LEFT - 10.0, y), format!("{number}.")));
        let mut line = String::new();
        for word in sentence.split_inclusive(' ') {
            if !line.is_empty() && line.chars().count() + word.chars().count() > LINE.0 {
                svg.shapes
                    .push(Shape::text("", (LEFT, y), std::mem::take(&mut line)));
                y += LINE.1;
            }
            line += word;
        }
        svg.shapes.push(Shape::text("", (LEFT, y), line));
    }
    svg.size.1 = y + LINE.1;
    svg
}

/// The distance between the numbers of two sentences, in pixels.
pub(crate) const NUMBER_SPACING_PX: f64 = 22.0;

/// Moves ordered positions apart, so that their numbers do not overlap and stay within a width.
pub(crate) fn space_out(mut places: Vec<f64>, width: f64) -> Vec<f64> {
    let mut least = 0.0;
    for place in &mut places {
        *place = place.max(least);
        least = *place + NUMBER_SPACING_PX;
    }
    let mut most = width;
    for place in places.iter_mut().rev() {
        *place = place.min(most);
        most = *place - NUMBER_SPACING_PX;
    }
    places
}
