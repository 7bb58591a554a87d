//! The words in the diagram, and the bars that show from when a node had the book.

use super::{Lane, Lanes, MessageLine, MessageOutcome, Plan};
use crate::analysis::book_trace::BookTrace;
use crate::analysis::narration::Narrator;
use crate::base::sort;
use crate::base::time::{SimTime, tenths};
use crate::draw::geometry::{Area, Spot, px, width_of};
use crate::draw::labels::{Placer, moved_into};
use crate::draw::people::{name_in_picture, shortened};
use crate::draw::svg::Shape;
use crate::message::BookId;
use crate::simulation::journal::loss::Loss;
use crate::simulation::{Simulation, Status};

/// The size of a label's letters and its height, in pixels at the default text size.
const FONT_PX: f64 = 12.5;
const HEIGHT_PX: f64 = 15.0;
/// The least width and height of a lane that says in words whether its node has heard.
const ROOMY_PX: (f64, f64) = (400.0, 36.0);
/// The most letters of a label.
const LETTERS_MAX: usize = 44;
/// The most lines that have words, and the most losses, flights and rounds. More labels would hide the lines.
const WORDED_LINES_MAX: usize = 40;
const NAMED_LOSSES_MAX: usize = 8;
const NAMED_FLIGHTS_MAX: usize = 4;
const NAMED_ROUNDS_MAX: usize = 4;

/// The kind of a label. Earlier kinds get their places first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tone {
    /// A node is frozen or dead.
    Idle,
    /// The owner picks the book.
    Picked,
    Heard,
    Unheard,
    /// The words of a message.
    Words,
    Loss,
    Aside,
    /// The receiver of a message in flight.
    Receiver,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Label {
    /// The point that it is about, in thousandths of the width and in lanes.
    anchor: (f64, f64),
    tone: Tone,
    text: String,
}

impl Label {
    pub(super) fn on_lane(lanes: &Lanes, lane: usize, at: SimTime, tone: Tone, text: &str) -> Self {
        Self {
            anchor: (lanes.x(at), lane as f64),
            tone,
            text: text.to_owned(),
        }
    }
}

/// What the page adds to a diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Annotations {
    /// The lanes are too thin for names, and in the order in which their nodes heard.
    pub is_crowd: bool,
    /// How the node of each lane came by the book, for screen readers.
    pub(super) descriptions: Vec<String>,
    /// What is not drawn, in sentences.
    pub omissions: String,
    /// The lane, the start and the end of each time in which a node had the book.
    pub(super) holdings: Vec<(usize, SimTime, SimTime)>,
    pub(super) labels: Vec<Label>,
}

impl Annotations {
    /// Returns the words of all messages, if there are few enough to read.
    pub(crate) fn of_all_talk(lanes: &Lanes, live: &Simulation) -> Self {
        let mut annotations = Self::default();
        if lanes.lines.len() > WORDED_LINES_MAX {
            annotations.omissions += "Zoom in to read the messages. ";
            return annotations;
        }

        for line in &lanes.lines {
            let Some(entry) = line.entry.and_then(|number| live.journal().get(number)) else {
                continue;
            };
            if let Some(loss) = entry.what.loss() {
                annotations.add_loss(lanes, line, loss);
            } else if let Some(packet) = entry.what.said() {
                annotations.add_words(lanes, line, &Narrator::of(live).gist(&packet));
            }
        }
        annotations
    }

    /// Returns what the lane at an index shows, for screen readers.
    pub(crate) fn description(&self, lane: &Lane, index: usize) -> String {
        let mut facts = Vec::from_iter(self.descriptions.get(index).cloned());
        for idle in lane.idle.iter().filter(|idle| !idle.is_to_come) {
            let word = if idle.status == Status::Frozen {
                "frozen"
            } else {
                "dead"
            };
            facts.push(format!(
                "shown as {word} from {} to {}",
                tenths(idle.from),
                tenths(idle.until)
            ));
        }
        facts.join(", ")
    }

    pub(crate) fn has_holdings(&self) -> bool {
        !self.holdings.is_empty()
    }

    pub(super) fn add_words(&mut self, lanes: &Lanes, line: &MessageLine, words: &str) {
        let (start, end) = lanes.ends(line);
        let anchor = (start.0.midpoint(end.0), start.1.midpoint(end.1));
        self.labels.push(Label {
            anchor,
            tone: Tone::Words,
            text: words.to_owned(),
        });
    }

    pub(super) fn add_loss(&mut self, lanes: &Lanes, line: &MessageLine, loss: Loss) {
        if !line.is_to_come && !self.is_crowd {
            let (_, anchor) = lanes.ends(line);
            let text = format!(
                "to {}: {}",
                name_in_picture(&lanes.lanes[line.to].name),
                loss.word()
            );
            self.labels.push(Label {
                anchor,
                tone: Tone::Loss,
                text,
            });
        }
    }

    /// Adds the receivers of a few messages in flight, and what a reader could otherwise get wrong.
    pub(super) fn add_remarks(&mut self, lanes: &Lanes, trace: &BookTrace) {
        let flying = || {
            lanes
                .lines
                .iter()
                .filter(|line| line.fate == MessageOutcome::InFlight && line.come < 1_000)
        };
        if flying().count() <= NAMED_FLIGHTS_MAX {
            for line in flying() {
                let text = format!("to {}", name_in_picture(&lanes.lanes[line.to].name));
                self.labels.push(Label {
                    anchor: lanes.ends(line).1,
                    tone: Tone::Receiver,
                    text,
                });
            }
        }

        if lanes
            .lines
            .iter()
            .filter(|line| line.fate == MessageOutcome::Lost)
            .count()
            > NAMED_LOSSES_MAX
        {
            self.omissions +=
                "A cross is where a message ended, which may be far from its receiver's lane. ";
        }
        if trace.has_altered_copies {
            self.omissions +=
                "Copies that were altered on the way are another book, and are not drawn. ";
        }
        let present = trace.counts.iter().rfind(|count| count.at <= lanes.now);
        if let Some(count) = present.filter(|count| count.at > lanes.until) {
            self.omissions += &format!(
                "This ends at {}. The names show the present, in which {} of {} have it. ",
                tenths(lanes.until),
                count.heard,
                count.alive
            );
        }
    }

    /// Adds when each node had the book, up to the current instant.
    pub(super) fn add_book(&mut self, lanes: &Lanes, trace: &BookTrace, live: &Simulation) {
        let end = lanes.now.min(lanes.until);
        let title = shortened(live.directory().title(trace.news.book), LETTERS_MAX / 2);
        let pick = if trace.news.book == BookId::GONE {
            "has no book".to_owned()
        } else {
            format!("likes {title}")
        };
        for (index, lane) in lanes.lanes.iter().enumerate() {
            let Some(node) = lane.id.and_then(|id| trace.nodes.get(&id)) else {
                self.descriptions.push(String::new());
                continue;
            };
            let is_owner = lane.id == Some(trace.news.origin);
            let holdings = node.holdings.iter().filter(|holding| holding.from <= end);
            self.holdings.extend(
                holdings
                    .clone()
                    .map(|holding| (index, holding.from, holding.until.min(end))),
            );
            if self.is_crowd && !is_owner {
                continue;
            }

            let mut add = |at, tone, text: &str| {
                self.labels
                    .push(Label::on_lane(lanes, index, at, tone, text));
            };
            let mut facts = Vec::new();
            for holding in holdings {
                let time = tenths(holding.from);
                if is_owner {
                    let name = if self.is_crowd {
                        format!("{} ", name_in_picture(&lane.name))
                    } else {
                        String::new()
                    };
                    let since = if holding.from < lanes.from {
                        format!(" since {time}")
                    } else {
                        String::new()
                    };
                    if holding.until > lanes.from {
                        add(
                            holding.from.max(lanes.from),
                            Tone::Picked,
                            &format!("{name}{pick}{since}"),
                        );
                    }
                    facts.push(format!("picked {title} at {time}"));
                } else {
                    let teller = holding
                        .teller
                        .map_or("you".into(), |teller| live.directory().label(teller));
                    add(holding.from, Tone::Heard, "hears");
                    facts.push(format!("heard of {title} from {teller} at {time}"));
                }
                if holding.until <= end {
                    add(holding.until, Tone::Aside, "no longer has it");
                    facts.push(format!("had it until {}", tenths(holding.until)));
                }
            }
            if facts.is_empty() && !is_owner {
                add(end, Tone::Unheard, "has not heard");
                facts.push(format!("has not heard of {title}"));
            }
            if is_owner && !self.is_crowd {
                let waves = trace
                    .waves
                    .iter()
                    .skip(1)
                    .filter(|at| (lanes.from..=end).contains(at));
                waves
                    .take(NAMED_ROUNDS_MAX)
                    .for_each(|at| add(*at, Tone::Aside, "next round"));
            }
            self.descriptions.push(facts.join(", "));
        }
    }

    /// Returns the bars on the lanes of the nodes that had the book.
    pub(crate) fn bars(&self, lanes: &Lanes, plan: Plan) -> Shape {
        let height = if self.is_crowd { plan.lane } else { 8.0 };
        let x = |at| px((lanes.x(at) * plan.px_per_thousandth()).clamp(0.0, plan.width));
        let bars = self.holdings.iter().map(|&(lane, from, until)| {
            let top = plan.y(lane as f64) - height / 2.0;
            format!(
                "M{0} {1}H{2}V{3}H{0}z",
                x(from),
                px(top),
                x(until),
                px(top + height)
            )
        });
        Shape::path("holding", bars.collect())
    }

    /// Returns the labels that find a free place. `text` is the factor by which the page's text is scaled.
    pub(crate) fn words(&self, lanes: &Lanes, plan: Plan, text: f64) -> Vec<Shape> {
        let idle_labels = self.idle_labels(lanes);
        let mut labels = Vec::from_iter(idle_labels.iter().chain(&self.labels));
        labels.retain(|label| (0.0..=1_000.0).contains(&label.anchor.0));
        if plan.lane < ROOMY_PX.1 * text || plan.width < ROOMY_PX.0 * text {
            // The bars say the same, and between close lanes a word could belong to either.
            labels.retain(|label| !matches!(label.tone, Tone::Heard | Tone::Unheard));
        }
        sort::sort_by_key(&mut labels, |label| label.tone);
        let in_px = |(x, lane): (f64, f64)| Spot::at(x * plan.px_per_thousandth(), plan.y(lane));
        // No label covers a cross, or the dot at which a node hears.
        let marks = Vec::from_iter(
            labels
                .iter()
                .filter(|label| matches!(label.tone, Tone::Loss | Tone::Heard))
                .map(|label| in_px(label.anchor)),
        );
        let mut loss_count = 0;
        labels.retain(|label| {
            loss_count += usize::from(label.tone == Tone::Loss);
            label.tone != Tone::Loss || loss_count <= NAMED_LOSSES_MAX
        });

        let bounds = Area::of((plan.width, plan.height(lanes)));
        let mut placer = Placer::avoiding(
            marks
                .iter()
                .map(|mark| Area::around(*mark, (8.0, 8.0)))
                .collect::<Vec<_>>(),
        );
        let mut shapes = Vec::new();
        for label in labels {
            let words = shortened(&label.text, LETTERS_MAX);
            let size = (width_of(&words) * FONT_PX * text + 4.0, HEIGHT_PX * text);
            let anchor = in_px(label.anchor);
            let (class, mut sides) = label.tone.class_and_sides();
            if label.tone == Tone::Idle && self.is_crowd {
                sides = &[(1.0, -1.0)];
            } else if label.tone == Tone::Heard && sends_only_upward(lanes, label.anchor) {
                sides = &[(1.0, 1.0), (-1.0, -1.0)];
            }
            let areas = sides.iter().map(|(right, down)| {
                let centre = Spot::at(
                    anchor.x + right * (size.0 / 2.0 + 6.0),
                    anchor.y + down * (size.1 / 2.0 + 4.0),
                );
                moved_into(Area::around(centre, size), bounds)
            });
            if let Some(area) = placer.place(areas) {
                shapes.push(Shape::text(
                    class,
                    (area.left + size.0 / 2.0, area.top + size.1 * 0.78),
                    words,
                ));
            }
        }
        shapes
    }

    fn idle_labels(&self, lanes: &Lanes) -> Vec<Label> {
        let mut labels = Vec::new();
        for (index, lane) in lanes.lanes.iter().enumerate() {
            for idle in lane.idle.iter().filter(|idle| !idle.is_to_come) {
                let word = if idle.status == Status::Frozen {
                    "❄\u{fe0e} frozen"
                } else {
                    "dead"
                };
                let text = if self.is_crowd {
                    format!("{}: {word}", name_in_picture(&lane.name))
                } else {
                    word.to_owned()
                };
                labels.push(Label::on_lane(lanes, index, idle.from, Tone::Idle, &text));
            }
        }
        labels
    }
}

/// Returns whether messages leave a point, and all of them to the lanes above it.
fn sends_only_upward(lanes: &Lanes, point: (f64, f64)) -> bool {
    let mut leaving = lanes
        .lines
        .iter()
        .filter(|line| lanes.ends(line).0 == point)
        .peekable();
    leaving.peek().is_some() && leaving.all(|line| Some(line.to) < line.from)
}

impl Tone {
    /// Returns the CSS classes of such a label, and the sides of its anchor on which it may stand, the best first: right and down.
    fn class_and_sides(self) -> (&'static str, &'static [(f64, f64)]) {
        match self {
            Self::Idle => (
                "lane-words of-status",
                &[(1.0, 0.0), (1.0, -1.0), (1.0, 1.0)],
            ),
            Self::Picked | Self::Heard => (
                "lane-words of-news",
                &[(1.0, -1.0), (-1.0, -1.0), (1.0, 1.0)],
            ),
            Self::Unheard => ("lane-words", &[(-1.0, -1.0), (-1.0, 1.0)]),
            Self::Words => (
                "lane-words of-message",
                &[(0.0, 0.0), (1.0, 0.0), (-1.0, 0.0), (0.0, -1.0), (0.0, 1.0)],
            ),
            Self::Loss => (
                "lane-words of-loss",
                &[
                    (1.0, 0.0),
                    (-1.0, 0.0),
                    (1.0, 1.0),
                    (-1.0, 1.0),
                    (1.0, -1.0),
                ],
            ),
            Self::Receiver => ("lane-words", &[(1.0, 0.0)]),
            Self::Aside => ("lane-words", &[(0.0, -1.0), (1.0, -1.0), (0.0, 1.0)]),
        }
    }
}
