//! Places for the labels of messages that stand still: on their links, and clear of people, names and each other.

use crate::draw::geometry::{Area, Size, Spot, distance};

/// The number of steps along a link at which a label is tried.
const STEPS: u8 = 20;
/// The distances to either side of its link at which a label is tried, in CSS pixels.
const OFFSETS: [f64; 10] = [0.0, 6.0, 12.0, 20.0, 28.0, 38.0, 52.0, 68.0, 86.0, 106.0];
/// The most orders in which the labels choose their places.
const ORDERS_MAX: usize = 8;
/// The costs of a pixel beside the link, of covering something, and of the square of its depth. A pixel along the link costs 1.
const ASIDE: f64 = 4.0;
const COVERING: f64 = 40.0;
const DEPTH: f64 = 10.0;

/// The label of a message.
pub(crate) struct Label {
    /// The ends of its link.
    pub way: (Spot, Spot),
    /// The place that the message has reached.
    pub reached: Spot,
    /// The space that it needs, and the offset of that space from the label's centre.
    pub size: Size,
    pub ahead: Spot,
}

impl Label {
    fn area(&self, place: Spot) -> Area {
        Area::around(
            Spot::at(place.x + self.ahead.x, place.y + self.ahead.y),
            self.size,
        )
    }

    /// Returns the places that it may take, each with its cost.
    fn choices(&self) -> impl Iterator<Item = (Spot, f64)> {
        let (from, to) = self.way;
        let length = distance(from, to).max(1.0);
        let right = ((from.y - to.y) / length, (to.x - from.x) / length);

        (0..=STEPS).flat_map(move |step| {
            let on_link = from.towards(to, f64::from(step) / f64::from(STEPS));
            let offsets = OFFSETS.into_iter().flat_map(|offset| [offset, -offset]);
            offsets.map(move |offset| {
                let place = Spot::at(on_link.x + right.0 * offset, on_link.y + right.1 * offset);
                (
                    place,
                    distance(on_link, self.reached) + ASIDE * offset.abs(),
                )
            })
        })
    }
}

/// Returns the centre of each label in a picture. Where there is no space, labels cover as little as they can.
pub(crate) fn spread(labels: &[Label], obstacles: &[Area], picture: Size) -> Vec<Spot> {
    let attempts = (0..labels.len().min(ORDERS_MAX))
        .map(|first| place_in_turn(labels, first, obstacles, picture));
    let best = attempts.min_by(|(_, a), (_, b)| a.total_cmp(b));

    best.map(|(places, _)| places).unwrap_or_default()
}

/// Gives one label after the other the best place that is left, beginning with `first`. Returns the places and their cost.
fn place_in_turn(
    labels: &[Label],
    first: usize,
    obstacles: &[Area],
    picture: Size,
) -> (Vec<Spot>, f64) {
    let mut places: Vec<Spot> = labels.iter().map(|label| label.reached).collect();
    let mut costs = vec![0.0; labels.len()];
    let mut areas = vec![None; labels.len()];

    // In their second turn, the early ones make way for the late ones.
    for index in (0..labels.len()).cycle().skip(first).take(2 * labels.len()) {
        let label = &labels[index];
        let bounds = Area::of(picture).shrunk(label.size.0 / 2.0, label.size.1 / 2.0);
        areas[index] = None;
        costs[index] = f64::MAX;

        for (place, mut cost) in label.choices() {
            if cost >= costs[index] || !bounds.has(place) {
                continue;
            }

            let area = label.area(place);
            cost += obstacles
                .iter()
                .chain(areas.iter().flatten())
                .map(|other| covering(area, *other))
                .sum::<f64>();
            if cost < costs[index] {
                places[index] = place;
                costs[index] = cost;
            }
        }
        areas[index] = Some(label.area(places[index]));
    }

    (places, costs.iter().sum())
}

/// Returns the cost of one area covering another.
fn covering(a: Area, b: Area) -> f64 {
    let across = (a.left + a.width - b.left).min(b.left + b.width - a.left);
    let down = (a.top + a.height - b.top).min(b.top + b.height - a.top);

    let depth = across.min(down);
    if depth > 0.0 {
        COVERING + DEPTH * depth * depth
    } else {
        0.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Size = (50.0, 20.0);

    /// Returns the places of labels that have all reached the middle of one level link.
    fn places(count: usize, length: f64, obstacles: &[Area]) -> Vec<Spot> {
        let way = (Spot::at(100.0, 100.0), Spot::at(100.0 + length, 100.0));
        let label = |_| Label {
            way,
            reached: way.0.towards(way.1, 0.5),
            size: SIZE,
            ahead: Spot::default(),
        };
        spread(
            &Vec::from_iter((0..count).map(label)),
            obstacles,
            (400.0, 200.0),
        )
    }

    #[test]
    fn a_label_moves_along_its_link_and_only_if_it_has_to() {
        let middle = Spot::at(200.0, 100.0);
        assert_eq!(places(1, 200.0, &[]), [middle]);
        assert_eq!(
            places(1, 200.0, &[Area::around(Spot::at(215.0, 100.0), SIZE)]),
            [Spot::at(160.0, 100.0)]
        );
    }

    #[test]
    fn labels_on_a_short_link_stand_side_by_side() {
        let areas: Vec<Area> = places(3, 30.0, &[])
            .into_iter()
            .map(|place| Area::around(place, SIZE))
            .collect();
        for (a, b) in [(0, 1), (0, 2), (1, 2)] {
            assert_eq!(covering(areas[a], areas[b]), 0.0, "{areas:?}");
        }
    }

    #[test]
    fn a_wide_label_leaves_a_short_link_rather_than_hide_behind_a_person() {
        let way = (Spot::at(200.0, 80.0), Spot::at(200.0, 120.0));
        let people = [way.0, way.1].map(|centre| Area::around(centre, (90.0, 30.0)));
        let label = Label {
            way,
            reached: way.0,
            size: (120.0, 25.0),
            ahead: Spot::default(),
        };

        let area = label.area(spread(std::slice::from_ref(&label), &people, (400.0, 200.0))[0]);
        assert_eq!(people.map(|person| covering(area, person)), [0.0; 2]);
    }
}
