//! Strokes on the picture, translated into cuts and links.

use crate::display::geometry::{Seating, Spot, cross, side};
use crate::page::drawing::partition;

/// The tools that the picture had. The page offers none of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// Selects nodes and messages, and moves the picture.
    #[default]
    Select,
    /// Cuts the links that a drawn line crosses.
    Cut,
    /// Links two nodes, or unlinks them.
    Link,
    /// Paints nodes onto a side, to split the room.
    Sides,
}

impl Tool {
    /// All tools.
    pub const ALL: [Self; 4] = [Self::Select, Self::Cut, Self::Link, Self::Sides];

    /// Returns its label.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Select => "Select and move",
            Self::Cut => "Draw a cut",
            Self::Link => "Draw a link",
            Self::Sides => "Paint sides",
        }
    }

    /// Returns its name in CSS.
    #[must_use]
    pub fn slug(self) -> &'static str {
        match self {
            Self::Select => "select",
            Self::Cut => "cut",
            Self::Link => "link",
            Self::Sides => "sides",
        }
    }

    /// Returns its help: what it does, and how to do the same without a pointer.
    #[must_use]
    pub fn help(self) -> &'static str {
        match self {
            Self::Select => {
                "Select and move: click a person, a link or a message; drag to move an enlarged picture. Keyboard: arrow keys and Enter."
            }
            Self::Cut => {
                "Draw a cut: draw a line across links to cut them, or across the whole room to split it. \
                 Or type cut or partition, or use the Faults menu."
            }
            Self::Link => {
                "Draw a link: drag from one node to another, or click both; again to unlink them. Or type link or unlink."
            }
            Self::Sides => {
                "Paint sides: paint nodes onto a side, then split the room. Or type partition, or use the Faults menu."
            }
        }
    }
}

/// A stroke of the pointer, from its start to its end.
pub type Stroke = (Spot, Spot);

/// The most links that one stroke may cut without splitting the room: each is a command.
pub const CUTS_MAX: usize = 20;

/// The picture that is drawn on.
#[derive(Clone, Copy, Debug)]
pub struct DrawingArea<'a> {
    /// The nodes' positions.
    pub seating: &'a Seating,
    /// Their ports, in the same order.
    pub ports: &'a [u16],
    /// The links, as indexes of two nodes, and whether both know each other.
    pub links: &'a [(usize, usize, bool)],
    /// The side of the partition that each node is on; empty without a partition.
    pub sides: &'a [u32],
}

impl DrawingArea<'_> {
    /// Returns the indexes of the links that a stroke crosses, in order.
    #[must_use]
    pub fn crossed(&self, stroke: Stroke) -> Vec<usize> {
        let seats = &self.seating.seats;
        let is_crossed = |(a, b): (usize, usize)| {
            let ends = (seats.get(a), seats.get(b));
            matches!(ends, (Some(a), Some(b)) if cross(stroke, (a.place, b.place)))
        };
        let links = self.links.iter().enumerate();
        links
            .filter(|&(_, &(a, b, _))| is_crossed((a, b)))
            .map(|(at, _)| at)
            .collect()
    }

    /// Returns the commands for a cutting stroke: a partition if it crosses every link between two halves of the room; otherwise a cut,
    /// both ways, of each link it crosses.
    ///
    /// # Errors
    ///
    /// A sentence if it crosses no link, or too many.
    pub fn cut(&self, stroke: Stroke) -> Result<Vec<String>, String> {
        let crossed = self.crossed(stroke);
        if crossed.is_empty() {
            return Err(
                "the line crosses no link; draw it across one, or type cut A <-> B".to_owned(),
            );
        }
        let is_right = |at: usize| {
            let seat = self.seating.seats.get(at);
            seat.is_some_and(|seat| side(stroke.0, stroke.1, seat.place) > 0.0)
        };
        let parts = self
            .links
            .iter()
            .filter(|(a, b, _)| is_right(*a) != is_right(*b));
        if parts.count() == crossed.len() {
            // Nodes that are apart already stay apart.
            let before = |at: usize| self.sides.get(at).copied().unwrap_or(0);
            let parts: Vec<(u32, bool)> = (0..self.ports.len())
                .map(|at| (before(at), is_right(at)))
                .collect();
            return self.partition(&parts).map(|line| vec![line]);
        }
        if crossed.len() > CUTS_MAX {
            return Err(format!(
                "the line crosses {} links, and one line can cut at most {CUTS_MAX}; draw it across fewer, or from \
                 edge to edge to split the room",
                crossed.len()
            ));
        }
        let line = |link: usize| {
            let (a, b, _) = self.links[link];
            format!("cut {} <-> {}", self.ports[a], self.ports[b])
        };
        Ok(crossed.into_iter().map(line).collect())
    }

    /// Returns the command that splits the room into sides of nodes with equal marks.
    ///
    /// # Errors
    ///
    /// A sentence if all have the same mark, or there are too many.
    pub fn partition<T: PartialEq + Copy>(&self, marks: &[T]) -> Result<String, String> {
        partition(self.ports, marks)
    }

    /// Returns the command that links two nodes, or unlinks them if both know each other.
    #[must_use]
    pub fn link(&self, a: usize, b: usize) -> Option<String> {
        let from = self.ports.get(a)?;
        let to = self.ports.get(b)?;
        if a == b {
            return None;
        }
        let know_each_other = self.links.contains(&(a.min(b), a.max(b), true));
        let verb = if know_each_other { "unlink" } else { "link" };
        Some(format!("{verb} {from} {to}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::display::geometry::Seat;

    /// Four nodes at the corners of a square, linked in a ring: 0 and 1 above, 2 and 3 below.
    fn square() -> Seating {
        seated([(0.0, 0.0), (10.0, 0.0), (0.0, 10.0), (10.0, 10.0)])
    }

    fn seated(places: impl IntoIterator<Item = (f64, f64)>) -> Seating {
        let seats = places.into_iter().map(|(x, y)| Seat {
            place: Spot { x, y },
            outward: 0.0,
        });
        Seating {
            seats: seats.collect(),
            ..Seating::default()
        }
    }

    const LINKS: [(usize, usize, bool); 4] =
        [(0, 1, true), (0, 2, true), (1, 3, true), (3, 2, false)];
    const PORTS: [u16; 4] = [80, 81, 82, 83];

    fn stroke(from: (f64, f64), to: (f64, f64)) -> Stroke {
        let at = |(x, y)| Spot { x, y };
        (at(from), at(to))
    }

    fn paper<'a>(seating: &'a Seating, sides: &'a [u32]) -> DrawingArea<'a> {
        DrawingArea {
            seating,
            ports: &PORTS,
            links: &LINKS,
            sides,
        }
    }

    fn cut(stroke: Stroke, sides: &[u32]) -> Result<Vec<String>, String> {
        paper(&square(), sides).cut(stroke)
    }

    #[test]
    fn a_stroke_across_one_link_cuts_it_both_ways() {
        let lines = cut(stroke((-1.0, 5.0), (3.0, 5.0)), &[]);
        assert_eq!(lines, Ok(vec!["cut 80 <-> 82".to_owned()]));
    }

    #[test]
    fn a_stroke_across_the_room_splits_it() {
        let lines = cut(stroke((-1.0, 5.0), (11.0, 5.0)), &[]);
        assert_eq!(lines, Ok(vec!["partition 80,81 | 82,83".to_owned()]));
    }

    #[test]
    fn nodes_that_are_apart_stay_apart_when_the_room_is_split_again() {
        let lines = cut(stroke((5.0, -1.0), (5.0, 11.0)), &[0, 0, 1, 1]);
        assert_eq!(lines, Ok(vec!["partition 80 | 81 | 82 | 83".to_owned()]));
    }

    #[test]
    fn a_stroke_that_crosses_no_link_is_refused() {
        let refused = cut(stroke((-5.0, -5.0), (-1.0, 20.0)), &[]);
        assert_eq!(
            refused,
            Err("the line crosses no link; draw it across one, or type cut A <-> B".to_owned())
        );
    }

    #[test]
    fn a_stroke_across_too_many_links_is_refused_unless_it_splits_the_room() {
        // Two rows of thirty, each node linked with the one below, and one more link that the stroke misses.
        let seating = seated((0..60).map(|i| (f64::from(i % 30), f64::from(i / 30))));
        let links: Vec<_> = (0..30).map(|i| (i, i + 30, true)).collect();
        let ports: Vec<u16> = (1..=60).collect();
        let paper = DrawingArea {
            seating: &seating,
            ports: &ports,
            links: &links,
            sides: &[],
        };
        let short = paper
            .cut(stroke((-1.0, 0.5), (27.5, 0.5)))
            .expect_err("there are too many links");
        assert_eq!(
            short,
            "the line crosses 28 links, and one line can cut at most 20; draw it across fewer, or from edge to edge to split the room"
        );
        let long = paper
            .cut(stroke((-1.0, 0.5), (30.0, 0.5)))
            .expect("it splits the room");
        assert!(
            long.len() == 1 && long[0].starts_with("partition 1,2,3,"),
            "{long:?}"
        );
        assert_eq!(paper.crossed(stroke((-1.0, 0.5), (1.5, 0.5))), [0, 1]);
    }

    #[test]
    fn painted_sides_are_a_partition() {
        let seating = square();
        let paper = paper(&seating, &[]);
        let line = paper.partition(&[false, true, false, false]);
        assert_eq!(line, Ok("partition 80,82,83 | 81".to_owned()));
        assert_eq!(
            paper.partition(&[true; 4]),
            Err("all nodes are on one side; paint some onto the other".to_owned())
        );
    }

    #[test]
    fn two_nodes_are_linked_or_unlinked() {
        let seating = square();
        let paper = paper(&seating, &[]);
        assert_eq!(paper.link(1, 0), Some("unlink 81 80".to_owned()));
        assert_eq!(paper.link(0, 3), Some("link 80 83".to_owned()));
        assert_eq!(
            paper.link(2, 3),
            Some("link 82 83".to_owned()),
            "only one knew the other"
        );
        assert_eq!([paper.link(1, 1), paper.link(1, 9)], [None, None]);
    }

    #[test]
    fn every_line_is_one_of_the_command_language() {
        for line in cut(stroke((-1.0, 5.0), (3.0, 5.0)), &[]).expect("it crosses a link") {
            assert!(
                crate::command::parse(&line).is_ok_and(|read| read.is_some()),
                "{line}"
            );
        }
    }
}
