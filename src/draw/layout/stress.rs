//! Stress majorization (Gansner, Koren and North, 2004): positions whose distances match the numbers of hops between people.
//!
//! It gives a room its overall shape, and knows nothing of crossings or names. Lengths are in hops.

use super::force::distances;
use crate::draw::geometry::{Spot, distance};

/// The number of times that everyone moves.
const SWEEPS: usize = 24;

/// The wanted distance between any two people.
pub(super) struct Hops(Vec<Vec<f64>>);

impl Hops {
    pub(super) fn along(count: usize, links: &[(usize, usize)]) -> Self {
        let mut peers = vec![Vec::new(); count];
        for &(a, b) in links {
            peers[a].push(b as u32);
            peers[b].push(a as u32);
        }

        // Parts without a link between them stay apart, but not so far that the picture is mostly empty.
        let parts = super::components(count, links.iter().copied());
        let between_parts = (count as f64).sqrt() * 0.8;
        let row = |from: usize| {
            let hops = distances(&peers, from).into_iter().zip(&parts);
            hops.map(|(hops, part)| {
                if *part == parts[from] {
                    f64::from(hops)
                } else {
                    between_parts
                }
            })
            .collect()
        };
        Self((0..count).map(row).collect())
    }

    /// Returns positions for only the two people who are farthest apart. A room that is turned like them lies along the picture.
    pub(super) fn ends_side_by_side(&self) -> Vec<Option<Spot>> {
        let count = self.0.len();
        let mut ends = vec![None; count];
        let pairs = (0..count).flat_map(|b| (0..b).map(move |a| (a, b)));
        if let Some((left, right)) = pairs.max_by_key(|&(a, b)| self.0[a][b] as u32) {
            ends[left] = Some(Spot::at(0.0, 0.0));
            ends[right] = Some(Spot::at(1.0, 0.0));
        }
        ends
    }

    /// Returns the nearest positions of low stress.
    pub(super) fn relaxed(&self, start: &[Spot]) -> Vec<Spot> {
        let hop =
            lengths(start).sum::<f64>().max(1e-6) / self.0.iter().flatten().sum::<f64>().max(1.0);
        let mut spots: Vec<Spot> = start
            .iter()
            .map(|spot| Spot::at(spot.x / hop, spot.y / hop))
            .collect();
        for _ in 0..SWEEPS {
            for person in 0..spots.len() {
                spots[person] = self.best_spot(person, &spots);
            }
        }
        spots
    }

    /// Returns the mean square of the relative errors of all distances.
    pub(super) fn stress(&self, spots: &[Spot]) -> f64 {
        let pairs = lengths(spots)
            .zip(self.0.iter().flatten())
            .filter(|(_, hops)| **hops > 0.0);
        let errors = pairs.map(|(length, hops)| (length / hops - 1.0).powi(2));
        errors.sum::<f64>() / spots.len().pow(2) as f64
    }

    /// Returns the mean of the places at which each of the others wants a person. Near ones count most.
    fn best_spot(&self, person: usize, spots: &[Spot]) -> Spot {
        let here = spots[person];
        let mut sum = Spot::default();
        let mut weights = f64::MIN_POSITIVE;
        for (there, &hops) in spots.iter().zip(&self.0[person]) {
            if hops > 0.0 {
                let weight = 1.0 / (hops * hops);
                let stretch = hops / distance(here, *there).max(1e-6);
                sum.x += weight * (there.x + (here.x - there.x) * stretch);
                sum.y += weight * (there.y + (here.y - there.y) * stretch);
                weights += weight;
            }
        }
        Spot::at(sum.x / weights, sum.y / weights)
    }
}

/// Returns the distance from each position to each.
fn lengths(spots: &[Spot]) -> impl Iterator<Item = f64> {
    spots
        .iter()
        .flat_map(|a| spots.iter().map(|b| distance(*a, *b)))
}

/// Returns positions around the origin, turned and perhaps mirrored so that they best match a `model` (the Procrustes problem).
pub(super) fn turned_like(spots: &[Spot], model: &[Option<Spot>]) -> Vec<Spot> {
    let known = || {
        spots
            .iter()
            .zip(model)
            .filter_map(|(spot, seat)| Some((*spot, (*seat)?)))
    };
    let middle = centre(known().map(|(_, seat)| seat));

    // The sums of the dot and cross products give the best angle, and their length says how good it is.
    let turn = |mirror: f64| {
        let (mut dot, mut cross) = (0.0_f64, 0.0_f64);
        for (spot, seat) in known() {
            let (x, y) = (seat.x - middle.x, seat.y - middle.y);
            dot += mirror * spot.x * x + spot.y * y;
            cross += mirror * spot.x * y - spot.y * x;
        }
        (dot.hypot(cross), cross.atan2(dot))
    };
    let mirror = if turn(-1.0).0 > turn(1.0).0 {
        -1.0
    } else {
        1.0
    };
    let (sine, cosine) = turn(mirror).1.sin_cos();

    let turned = |spot: &Spot| {
        Spot::at(
            mirror * spot.x * cosine - spot.y * sine,
            mirror * spot.x * sine + spot.y * cosine,
        )
    };
    spots.iter().map(turned).collect()
}

/// Shears positions that lie along a diagonal, which would leave two corners of the picture empty. That adds no crossing.
pub(super) fn level(spots: &mut [Spot]) {
    let middle = centre(spots.iter().copied());
    let (mut xx, mut xy, mut yy) = (1e-9, 0.0, 1e-9);
    for spot in &*spots {
        let (x, y) = (spot.x - middle.x, spot.y - middle.y);
        xx += x * x;
        xy += x * y;
        yy += y * y;
    }
    for spot in spots {
        *spot = Spot::at(
            spot.x - spot.y * xy / (xx + yy),
            spot.y - spot.x * xy / (xx + yy),
        );
    }
}

/// Returns the mean of some positions.
fn centre(spots: impl Iterator<Item = Spot>) -> Spot {
    spots
        .zip(1_u32..)
        .fold(Spot::default(), |mean, (spot, count)| {
            mean.towards(spot, 1.0 / f64::from(count))
        })
}
