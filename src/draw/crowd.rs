//! The colours of a crowd, by when each node heard a rumor, and its curves. Everything is a function of the rounds in which the nodes
//! heard and of the current round, so that any instant is drawn at once.

use crate::base::english::{grouped, percent};
use crate::draw::geometry::px;
use crate::draw::raster::Colour;
use crate::draw::svg::Shape;

pub(crate) mod rings;

/// The colours of a theme.
struct Palette {
    never: Colour,
    dead: Colour,
    /// From the first round to the last.
    heard: [Colour; 4],
}

/// Both avoid the brightness of their background.
const LIGHT: Palette = Palette {
    never: [205, 212, 221],
    dead: [120, 130, 143],
    heard: [[30, 10, 60], [90, 25, 130], [190, 50, 100], [225, 95, 20]],
};
const DARK: Palette = Palette {
    never: [48, 58, 71],
    dead: [104, 116, 130],
    heard: [
        [255, 250, 200],
        [255, 190, 80],
        [245, 95, 95],
        [150, 110, 245],
    ],
};

/// The nodes of a crowd in a round.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Crowd<'a> {
    /// The round in which each node heard; larger numbers if it did not.
    pub rounds: &'a [u8],
    /// The mark of nodes that had crashed.
    pub dead: u8,
    /// The number of nodes that had heard after each round.
    pub heard: &'a [u32],
    /// The current round.
    pub now: u8,
    /// Whether the page is dark.
    pub is_dark: bool,
}

impl Crowd<'_> {
    /// Returns the colour of a node that heard in that round.
    pub(crate) fn colour(&self, round: u8) -> Colour {
        let palette = if self.is_dark { &DARK } else { &LIGHT };
        match round {
            round if round == self.dead => palette.dead,
            round if round > self.now => palette.never,
            round => {
                // Most hear within a few rounds: equal shares of the colours for equal numbers of nodes.
                let heard = |round: usize| self.heard.get(round).copied().unwrap_or(0) as usize;
                let all = heard(self.heard.len().saturating_sub(1)).max(1);
                let parts = palette.heard.len() - 1;
                let along = heard(round.into()) * parts * 256 / all;
                let part = (along / 256).min(parts - 1);
                let from = palette.heard[part];
                let to = palette.heard[part + 1];
                let share = (along - part * 256) as i32;
                let mixed = |at: usize| {
                    let from = i32::from(from[at]);
                    let to = i32::from(to[at]);
                    (from + (to - from) * share / 256) as u8
                };
                [mixed(0), mixed(1), mixed(2)]
            }
        }
    }

    /// Returns the key to the colours, as CSS backgrounds with their meanings.
    pub(crate) fn key(&self) -> Vec<(String, &'static str)> {
        let palette = if self.is_dark { &DARK } else { &LIGHT };
        let css = |[red, green, blue]: Colour| format!("rgb({red} {green} {blue})");
        let heard = format!(
            "linear-gradient(90deg, {})",
            palette.heard.map(css).join(", ")
        );
        let mut key = vec![(heard, "early to late"), (css(palette.never), "not heard")];
        if self.rounds.contains(&self.dead) {
            key.push((css(palette.dead), "crashed"));
        }
        key
    }
}

/// The size of the chart of curves.
pub(crate) const CHART: (f64, f64) = (340.0, 190.0);
/// The styles of its lines.
const LINES: [&str; 3] = ["line-0", "line-1", "line-2"];
/// The left ends of their keys, below the chart: names beside the curves would overlap.
const KEYS: [f64; 3] = [44.0, 96.0, 172.0];

/// Returns the share of nodes that had heard after each round, a curve for each room. A room is given by its number of nodes and the number
/// that had heard after each round.
pub(crate) fn curves(rooms: &[(usize, Vec<u32>)], now: usize) -> Vec<Shape> {
    let [left, top, right, bottom] = [44.0, 18.0, 12.0, 34.0];
    let last = rooms.iter().map(|(_, heard)| heard.len()).max();
    // The axis grows ten rounds at a time, because its end would tell how long the rumor lasts.
    let now = now.min(last.unwrap_or(0).saturating_sub(1));
    let last = now.max(1).next_multiple_of(10);
    let x = |round: usize| left + (CHART.0 - left - right) * round as f64 / last as f64;
    let y = |share: f64| top + (CHART.1 - top - bottom) * (1.0 - share);
    let mut shapes = Vec::new();
    for half in 0..=2 {
        let share = f64::from(half) / 2.0;
        let y = y(share);
        shapes.extend([
            Shape::line("grid", (left, y), (x(last), y)),
            Shape::text("tick-label end", (left - 6.0, y + 4.0), percent(share)),
        ]);
    }
    let step = [2, 5, 10].into_iter().find(|step| last <= 6 * step);
    for round in (0..=last).step_by(step.unwrap_or(20)) {
        let at = (x(round), y(0.0) + 15.0);
        shapes.push(Shape::text("tick-label middle", at, round.to_string()));
    }
    shapes.extend([
        Shape::text("tick-label end", (x(last), CHART.1 - 4.0), "Round"),
        Shape::line("cursor now", (x(now), top), (x(now), y(0.0))),
    ]);
    for (((nodes, heard), class), key) in rooms.iter().zip(LINES).zip(KEYS) {
        let share = |round: usize| f64::from(heard[round]) / *nodes as f64;
        let point = |round: usize| format!("{} {}", px(x(round)), px(y(share(round))));
        let points: Vec<String> = (0..heard.len().min(now + 1)).map(point).collect();
        let name = grouped(*nodes as u64);
        shapes.extend([
            Shape::path(class, format!("M{}H{}", points.join("L"), px(x(now)))),
            Shape::path(class, format!("M{} {}h14", px(key), px(CHART.1 - 8.0))),
            Shape::text("line-name", (key + 18.0, CHART.1 - 4.0), name),
        ]);
    }
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;

    fn crowd(rounds: &[u8]) -> Crowd<'_> {
        Crowd {
            rounds,
            dead: 254,
            heard: &[1, 1, 2, 3, 4],
            now: 2,
            is_dark: false,
        }
    }

    #[test]
    fn the_numbers_of_rounds_have_room_however_long_the_rumor_lasts() {
        for rounds in 1..=100 {
            let shapes = curves(&[(10, vec![1; rounds + 1])], rounds);
            let is_tick = |shape: &&Shape| {
                matches!(
                    shape,
                    Shape::Text {
                        class: "tick-label middle",
                        ..
                    }
                )
            };
            assert!(shapes.iter().filter(is_tick).count() <= 7, "{rounds}");
        }
    }

    #[test]
    fn the_chart_shows_nothing_of_later_rounds() {
        assert_eq!(
            curves(&[(10, vec![1, 2, 4, 8, 10])], 2),
            curves(&[(10, vec![1, 2, 4, 5])], 2)
        );
    }

    #[test]
    fn nodes_that_hear_later_look_as_if_they_never_do() {
        let crowd = crowd(&[0, 2, 3, 255, 254]);
        let colours = crowd.rounds.iter().map(|round| crowd.colour(*round));
        let [first, second, later, never, dead] = colours.collect::<Vec<_>>()[..] else {
            panic!("five nodes");
        };
        assert_eq!(later, never);
        assert!(first != second && second != never && dead != never);
    }
}
