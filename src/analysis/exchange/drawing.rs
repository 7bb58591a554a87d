//! The positions of an exchange's arrows and labels in the picture. No label covers another, a name or a node.

use std::cmp::Reverse;

use super::Loss;
use super::view::{ArrowView, Dial, Emphasis, ExchangeView};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, Size, Spot, distance, width_of};
use crate::draw::labels::{Placer, moved_into};
use crate::draw::layout::PLANNED_MAX;
use crate::draw::layout::figure::Way;
use crate::simulation::trail::By;

/// The size of the letters and the height of a label, in CSS pixels at the default text size. The style sheet has the same.
const LETTER_PX: f64 = 12.0;
const LABEL_PX: f64 = 20.0;
/// The distance between arrows on one link, in CSS pixels.
const LANE_PX: f64 = 7.0;
/// The most arrows that all get a number.
const NUMBERED_MAX: usize = 14;
/// The number of latest steps that have words.
const WORDED_STEPS: usize = 3;
/// The places along an arrow at which its label is tried.
const ALONG: [f64; 7] = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82];

/// What a label belongs to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Kind {
    Step(Emphasis),
    Gauge(Dial),
}

/// A label in its place.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Label {
    pub area: Area,
    /// The number of the rule or the line; may be empty.
    pub number: String,
    pub words: String,
    pub kind: Kind,
    /// The sender and the receiver of its message.
    pub ends: Option<(usize, usize)>,
}

/// The lines of the arrows, in their order, and the labels that fit.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Drawing {
    pub lines: Vec<Way>,
    pub labels: Vec<Label>,
}

/// The content of a label that has no place yet.
struct LabelContent<'a> {
    /// The number of the rule or the line; may be empty.
    number: String,
    words: &'a str,
    kind: Kind,
}

/// Places labels one after the other.
struct Labelling {
    placer: Placer,
    /// Parts of the important arrows, which the label of a node covers only if it has to.
    on_arrows: Vec<Area>,
    size: Size,
    text: f64,
    labels: Vec<Label>,
}

fn number(by: By) -> String {
    match by {
        By::Nothing => String::new(),
        By::Rule(number) => number.to_string(),
        By::Line(line) => format!("line {line}"),
    }
}

impl Labelling {
    /// Puts a label at the first free one of the positions for its size. Returns whether there was one.
    fn place(&mut self, label: LabelContent<'_>, positions: &dyn Fn(Size) -> Vec<Spot>) -> bool {
        let LabelContent {
            number,
            words,
            kind,
        } = label;
        let bar = if matches!(kind, Kind::Gauge(Dial::Bar(_))) {
            6.0
        } else {
            0.0
        };
        let padding = if number.is_empty() || words.is_empty() {
            14.0
        } else {
            19.0
        };
        let width = width_of(format!("{number} {words}").trim()) * LETTER_PX + padding;
        let size = (
            width.max(LABEL_PX) * self.text,
            (LABEL_PX + bar) * self.text,
        );
        let inside = |middle: Spot| moved_into(Area::around(middle, size), Area::of(self.size));
        // Words that fit nowhere may stand a little higher or lower.
        let lines: &[f64] = if words.is_empty() {
            &[0.0]
        } else {
            &[0.0, 0.6, -0.6, 1.2, -1.2, 2.0, -2.0, 3.0, -3.0, 4.0, -4.0]
        };
        let positions = positions(size);
        let tries = lines.iter().flat_map(|down| {
            positions
                .iter()
                .map(move |spot| Spot::at(spot.x, spot.y + down * size.1))
        });
        let Some(area) = self.placer.place(tries.map(inside)) else {
            return false;
        };

        self.labels.push(Label {
            area,
            number,
            words: words.to_owned(),
            kind,
            ends: None,
        });
        true
    }

    /// Puts a label beside a node, away from the middle of the picture if it can.
    fn beside(&mut self, body: Area, label: LabelContent<'_>) -> bool {
        let node = body.centre();
        let away = |position: f64, length: f64| {
            if position < length / 2.0 - 1.0 {
                -1.0
            } else {
                1.0
            }
        };
        let right = away(node.x, self.size.0);
        let down = away(node.y, self.size.1);
        let on_arrows = self.on_arrows.clone();
        self.place(label, &|(width, height)| {
            let aside = body.width.midpoint(width) + 8.0;
            let below = body.height.midpoint(height) + 7.0;
            let offsets = [
                (0.0, down * below),
                (right * aside, 0.0),
                (0.0, -down * below),
                (right * aside, down * (height + 2.0)),
                (right * aside, -down * (height + 2.0)),
                (0.0, down * (below + height + 4.0)),
                (0.0, -down * (below + height + 4.0)),
                (-right * aside, 0.0),
                (-right * aside, down * (height + 2.0)),
            ];
            let mut spots = offsets
                .map(|(x, y)| Spot::at(node.x + x, node.y + y))
                .to_vec();
            sort::sort_by_key(&mut spots, |spot| {
                on_arrows
                    .iter()
                    .any(|part| part.overlaps(Area::around(*spot, (width, height))))
            });
            spots
        })
    }

    /// Puts a label on a line, or else beside it.
    fn along(&mut self, way: Way, label: LabelContent<'_>) -> bool {
        let Way { from, to, .. } = way;
        let length = distance(from, to).max(1e-9);
        let (x, y) = ((from.y - to.y) / length, (to.x - from.x) / length);
        self.place(label, &|(width, height)| {
            let aside = (x * width).abs() / 2.0 + (y * height).abs() / 2.0;
            let on_line = ALONG.map(|share| way.at(share));
            let shifted = |by: f64| on_line.map(|spot| Spot::at(spot.x + x * by, spot.y + y * by));
            [0.0, 0.8, -0.8, 1.6, -1.6]
                .map(|share| share * aside)
                .into_iter()
                .flat_map(shifted)
                .collect()
        })
    }

    /// Keeps labels off the people. In a large room, only the people who take part count.
    fn avoid_people(&mut self, view: &ExchangeView, seating: &Bodies, bodies: &[Area]) {
        let people = bodies
            .iter()
            .enumerate()
            .filter(|(node, _)| seating.seats.len() <= PLANNED_MAX || view.nodes.contains(node));
        for (_, area) in people {
            self.placer.take(area.shrunk(-4.0, -4.0));
        }
    }

    /// Keeps labels off the spots where messages were lost, and notes the parts of the important arrows.
    fn avoid_arrows(&mut self, view: &ExchangeView, lines: &[Way]) {
        for (arrow, way) in view.arrows.iter().zip(lines) {
            if arrow.is_lost(view.now) {
                let end = way.at(arrow.progress(view.now));
                self.placer.take(Area::around(end, (14.0, 14.0)));
            }
            if arrow.emphasis != Emphasis::Side {
                let parts = ALONG.map(|share| Area::around(way.at(share), (LANE_PX, LANE_PX)));
                self.on_arrows.extend(parts);
            }
        }
    }

    /// Puts the label of each gauge beside its node.
    fn place_gauges(&mut self, view: &ExchangeView, bodies: &[Area]) {
        for gauge in &view.gauges {
            let label = LabelContent {
                number: String::new(),
                words: &gauge.words,
                kind: Kind::Gauge(gauge.dial),
            };
            self.beside(body_of(gauge.node, bodies), label);
        }
    }

    /// Places the labels of the steps. Each of the latest steps has its words once, in the most important place that is free. The others
    /// have only their number.
    fn place_steps(&mut self, view: &ExchangeView, bodies: &[Area], lines: &[Way]) {
        let mut steps = steps(view);
        let mut wordless = Vec::new();
        for (age, remarks) in steps.iter_mut().enumerate() {
            sort::sort_by_key(remarks, |remark| remark.emphasis);
            let mut needs_words = age < WORDED_STEPS;
            for remark in &*remarks {
                if needs_words && self.place_remark(remark, remark.words, view, bodies, lines) {
                    needs_words = false;
                } else if age < WORDED_STEPS || matches!(remark.anchor, Anchor::Arrow(_)) {
                    wordless.push(remark);
                }
            }
        }
        for remark in wordless
            .into_iter()
            .filter(|remark| lines.len() <= NUMBERED_MAX && matches!(remark.by, By::Rule(_)))
        {
            self.place_remark(remark, "", view, bodies, lines);
        }
    }

    /// Puts the label of a remark, with these words, at its node or its arrow. Returns whether there was a free position.
    fn place_remark(
        &mut self,
        remark: &Remark<'_>,
        words: &str,
        view: &ExchangeView,
        bodies: &[Area],
        lines: &[Way],
    ) -> bool {
        let label = LabelContent {
            number: number(remark.by),
            words,
            kind: Kind::Step(remark.emphasis),
        };
        match remark.anchor {
            Anchor::Node(node) => self.beside(body_of(node, bodies), label),
            Anchor::Arrow(index) => {
                let is_placed = self.along(lines[index], label);
                if let Some(label) = self.labels.last_mut().filter(|_| is_placed) {
                    label.ends = Some((view.arrows[index].from, view.arrows[index].to));
                }
                is_placed
            }
        }
    }
}

/// Returns the area of a node's body; an empty one if the node has no seat.
fn body_of(node: usize, bodies: &[Area]) -> Area {
    bodies.get(node).copied().unwrap_or_default()
}

/// What a node or a message does in a step.
struct Remark<'a> {
    anchor: Anchor,
    at: SimTime,
    by: By,
    /// What it has in common with the same step of other nodes.
    gist: &'a str,
    words: &'a str,
    emphasis: Emphasis,
}

/// The thing that a remark is about, by its index.
#[derive(Clone, Copy)]
enum Anchor {
    Node(usize),
    Arrow(usize),
}

/// Returns the remarks of each step, beginning with the step that the caption tells, and then back in time.
fn steps(view: &ExchangeView) -> Vec<Vec<Remark<'_>>> {
    let of_notes = view.notes.iter().map(|note| Remark {
        anchor: Anchor::Node(note.node),
        at: note.at,
        by: note.by,
        gist: note.does,
        words: &note.words,
        emphasis: note.emphasis,
    });
    let of_arrows = view.arrows.iter().enumerate().map(|(index, arrow)| Remark {
        anchor: Anchor::Arrow(index),
        at: arrow.sent_at,
        by: arrow.by,
        gist: &arrow.words,
        words: &arrow.words,
        emphasis: arrow.emphasis,
    });
    let mut remarks: Vec<Remark<'_>> = of_notes.chain(of_arrows).collect();
    sort::sort_by_key(&mut remarks, |remark| {
        (remark.emphasis != Emphasis::Latest, Reverse(remark.at))
    });

    let mut steps: Vec<Vec<Remark<'_>>> = Vec::new();
    for remark in remarks {
        match steps
            .iter_mut()
            .find(|step| (step[0].by, step[0].gist) == (remark.by, remark.gist))
        {
            Some(step) => step.push(remark),
            None => steps.push(vec![remark]),
        }
    }
    steps
}

/// Returns the line of the arrow at an index. Arrows in the same direction on one link take turns in three lanes.
fn arrow_line(arrows: &[ArrowView], index: usize, seating: &Bodies, size: Size) -> Way {
    let arrow = &arrows[index];
    let lane = arrows[..index]
        .iter()
        .filter(|other| (other.from, other.to) == (arrow.from, arrow.to))
        .count()
        % 3;
    let (from, to) = seating.between(arrow.from, arrow.to).unwrap_or_default();
    let (from, to) = shifted((from, to), LANE_PX * (lane as f64 + 0.8));

    // Beside the middle line, an end may have moved onto its person.
    let outside = |end: Spot, other: Spot| {
        let mut spots = (0..20).map(|step| end.towards(other, f64::from(step) * 0.02));
        spots
            .find(|spot| seating.person_at(*spot, 4.0).is_none())
            .unwrap_or(end)
    };
    clear_way(outside(from, to), outside(to, from), seating, size)
}

/// Returns the least bent way that stays in the picture and touches nobody; a straight one if there is none, or the room is large.
fn clear_way(from: Spot, to: Spot, seating: &Bodies, size: Size) -> Way {
    const PIECES: u8 = 8;
    let is_clear = |piece| !seating.touches(piece, 1.5);
    let straight = Way::bent(from, to, 0.0);
    if seating.seats.len() > PLANNED_MAX || is_clear((from, to)) {
        return straight;
    }

    let bends = (1..=12)
        .map(|step| f64::from(step) * 0.05)
        .flat_map(|bend| [bend, -bend]);
    let clear = bends.map(|bend| Way::bent(from, to, bend)).find(|way| {
        let at = |piece: u8| way.at(f64::from(piece) / f64::from(PIECES));
        Area::of(size).has(way.at(0.5))
            && (0..PIECES).all(|piece| is_clear((at(piece), at(piece + 1))))
    });

    // Between close neighbours it runs alongside them.
    let alongside = (1..=10)
        .flat_map(|step| [step, -step])
        .map(|step| shifted((from, to), f64::from(step) * 5.0));
    let mut alongside = alongside
        .filter(|line| is_clear(*line) && Area::of(size).has(line.0) && Area::of(size).has(line.1));
    clear
        .or_else(|| alongside.next().map(|(from, to)| Way::bent(from, to, 0.0)))
        .unwrap_or(straight)
}

/// Returns a line moved to its right by so many CSS pixels.
fn shifted((from, to): (Spot, Spot), pixels: f64) -> (Spot, Spot) {
    let by = pixels / distance(from, to).max(1e-9);
    let moved = |spot: Spot| Spot::at(spot.x + (from.y - to.y) * by, spot.y + (to.x - from.x) * by);
    (moved(from), moved(to))
}

impl Drawing {
    /// `names` are the areas of the words beside people, and `text` is the text size; 1 is the default.
    pub(crate) fn of(
        view: &ExchangeView,
        seating: &Bodies,
        names: Vec<Area>,
        size: Size,
        text: f64,
    ) -> Self {
        let lines: Vec<Way> = (0..view.arrows.len())
            .map(|index| arrow_line(&view.arrows, index, seating, size))
            .collect();
        let bodies: Vec<Area> = seating.areas().collect();

        let mut labelling = Labelling {
            placer: Placer::avoiding(names),
            on_arrows: Vec::new(),
            size,
            text,
            labels: Vec::new(),
        };
        labelling.avoid_people(view, seating, &bodies);
        labelling.avoid_arrows(view, &lines);
        labelling.place_gauges(view, &bodies);
        labelling.place_steps(view, &bodies, &lines);

        Self {
            lines,
            labels: labelling.labels,
        }
    }
}

impl ArrowView {
    pub(crate) fn is_lost(&self, now: SimTime) -> bool {
        self.loss.is_some_and(|(at, _)| at <= now)
    }

    /// Returns the share of its line that it has covered. One that is lost gets far enough to be seen, and does not touch its receiver.
    pub(crate) fn progress(&self, now: SimTime) -> f64 {
        let share = |at: SimTime, of: SimTime| {
            (at.since(self.sent_at).as_secs_f64() + 1e-9)
                / (of.since(self.sent_at).as_secs_f64() + 1e-9)
        };
        match self.loss {
            None => share(now, self.arrives_at).min(1.0),
            Some((at, Loss::Dead)) => share(now, at).min(1.0) * 0.92,
            Some((at, _)) => share(now, at).min(1.0) * share(at, self.arrives_at).clamp(0.6, 0.8),
        }
    }
}
