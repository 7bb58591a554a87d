//! Seats for a small room, chosen so that its links seldom cross, none runs through a person, and every name has its space.
//!
//! Of several drafts, the one with the fewest crossings and the least movement wins. The random draws are fixed, so the same room gets
//! the same seats. Stretching adds no crossing: the choice is made once, and its result is fitted to each size of the picture.

use super::rings::Rings;
use super::stress::{Hops, level, turned_like};
use super::{Force, PLANNED_MAX};
use crate::base::rng::mix;
use crate::base::sort;
use crate::draw::geometry::{
    Area, RIM, Seat, Seating, Size, Spot, away_from_line, cross, distance, nearest_gap, on_circle,
};

/// Two people, by index.
pub(crate) type Pair = (usize, usize);

/// The picture for which seats are searched, in CSS pixels.
pub(crate) const USUAL_SIZE: Size = (520.0, 370.0);
/// The height of a name, in CSS pixels at the default text size.
pub(crate) const NAME_HEIGHT: f64 = 17.0;
/// The smallest and the largest radius of a disc, in CSS pixels.
const DISC: (f64, f64) = (6.0, 24.0);

/// The costs of faults. A link of the usual length costs about 1.
const CROSSING: f64 = 9.0;
const NEEDLESS_CROSSING: f64 = 80.0;
const THROUGH_PERSON: f64 = 14.0;
const COVERED_NAME: f64 = 60.0;
/// The weight of a line that is not drawn now, relative to one that is.
const POSSIBLE: f64 = 0.5;

/// The number of turns that each person has in a search, and the seats tried in a turn.
const TURNS: u32 = 50;
const TRIES: u32 = 6;
/// The lengths of the steps by which people make way in each turn, relative to the spacing.
const STEPS: &[f64] = &[0.08, 0.16, 0.08, 0.3, 0.16, 0.5, 0.08, 0.9, 0.3, 0.16, 0.08];
/// The number of drafts from which seats are chosen.
const DRAFTS: usize = 16;
/// The mean distance that people move to save one crossing, in CSS pixels.
const WAY_PER_CROSSING: f64 = 25.0;
/// The mean distance beyond which the user loses track of people, and the further distance that is then as bad as one more crossing.
const FAR_WAY: f64 = 60.0;
const FAR_WAY_PER_CROSSING: f64 = 10.0;
/// The stress that is as bad as one crossing.
const STRESS_PER_CROSSING: f64 = 0.01;
/// The most people among whom the line between any two can be kept clear, for links and messages that nobody foresees.
pub(crate) const SMALL_MAX: usize = 10;

/// The people of a room and the lines between them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Graph {
    /// The width of each person's name, in CSS pixels at the default text size.
    pub name_widths: Vec<f64>,
    /// The links that give the room its shape.
    pub links: Vec<Pair>,
    /// Other lines that are drawn. They may cross.
    pub minor: Vec<Pair>,
    /// Lines that may be drawn one day.
    pub possible: Vec<Pair>,
    /// The user knows the seats from elsewhere, so people step aside only a little.
    pub is_familiar: bool,
}

impl Graph {
    fn count(&self) -> usize {
        self.name_widths.len()
    }

    /// Returns seats in a picture of the usual size that show the room's shape, and are close to the `last` ones.
    pub(crate) fn untangled(&self, last: &[Option<Spot>]) -> Vec<Spot> {
        let is_new = last.iter().all(Option::is_none);
        if is_new && let Some(family) = self.family_tree() {
            return family;
        }
        if is_new && self.count() <= SMALL_MAX {
            return self.annealed();
        }

        let hops = Hops::along(self.count(), &self.links);
        let model = if is_new {
            hops.ends_side_by_side()
        } else {
            last.to_vec()
        };
        let mut search = Search::new(self, USUAL_SIZE, 1.0);
        let mut best = (f64::MAX, Vec::new());
        for draft in 0..DRAFTS {
            // Most drafts try another place for the newcomers. The others forget the last picture, which may have a knot.
            let start = if is_new || draft % 4 == 3 {
                self.start(draft + 1)
            } else {
                last.iter()
                    .map(|seat| seat.unwrap_or_else(|| search.anywhere()))
                    .collect()
            };
            let relaxed = hops.relaxed(&start);
            let mut turned = turned_like(&relaxed, &model);
            if self.count() > SMALL_MAX {
                level(&mut turned);
            }
            search.fill_with(&turned);

            let way = movement(last, &search.spots);
            let cost = crossings(&search.spots, &self.links) as f64 * self.crossing_cost()
                / CROSSING
                + way / WAY_PER_CROSSING
                + (way - FAR_WAY).max(0.0) / FAR_WAY_PER_CROSSING
                + hops.stress(&relaxed) / STRESS_PER_CROSSING;
            if cost < best.0 {
                best = (cost, search.spots.clone());
            }
        }

        search.spots = best.1;
        search.minds_pills = true;
        // The more people, the more stress crowds the middle. Those who have no seat to stay close to can spread out freely.
        let are_many_new = 3 * last.iter().flatten().count() < 2 * self.count();
        let turns = if are_many_new {
            STEPS.len()
        } else {
            self.count().min(PLANNED_MAX) / SMALL_MAX
        };
        search.step_aside(&STEPS[..turns], |_, _| true);
        search.spots
    }

    /// Returns the first seats of a small room, which leave space for arrows between any two people. Puzzles and their printed sheets
    /// depend on the result.
    fn annealed(&self) -> Vec<Spot> {
        const ATTEMPTS: usize = 14;

        let everyone: Vec<usize> = (0..self.count()).collect();
        let mut best = ((usize::MAX, f64::MAX), Vec::new());
        let mut search = Search::new(self, USUAL_SIZE, 1.0);

        for attempt in 0..ATTEMPTS {
            search.fill_with(&self.start(attempt));
            // The first starts have a good shape, which heat would melt.
            search.anneal(&everyone, if attempt < 2 { 0.5 } else { 12.0 });
            let cost = everyone
                .iter()
                .map(|&person| search.cost(person, f64::MAX))
                .sum();
            let cost = (crossings(&search.spots, &self.links), cost);
            if cost < best.0 {
                best = (cost, search.spots.clone());
            }
            if cost.0 == 0 {
                break;
            }
        }

        // People read from the left, and the first person is usually the one with the news.
        let mut spots = best.1;
        if spots
            .first()
            .is_some_and(|first| first.x > USUAL_SIZE.0 / 2.0)
        {
            for spot in &mut spots {
                spot.x = USUAL_SIZE.0 - spot.x;
            }
        }
        spots
    }

    /// Returns the cost of a crossing. A room with no more links than a ring needs none.
    fn crossing_cost(&self) -> f64 {
        if self.links.len() <= self.count() {
            NEEDLESS_CROSSING
        } else {
            CROSSING
        }
    }

    fn rings_around(&self, person: usize) -> Rings {
        Rings::along(
            person,
            self.count(),
            self.links.iter().flat_map(|&(a, b)| [(a, b), (b, a)]),
        )
    }

    /// Returns seats below a root, if the links form a small tree that branches, and is no star.
    fn family_tree(&self) -> Option<Vec<Spot>> {
        const LEAVES_MAX: usize = 6;
        let degree = |person: usize| {
            self.links
                .iter()
                .filter(|&&(a, b)| a == person || b == person)
                .count()
        };
        let leaves = (0..self.count())
            .filter(|person| degree(*person) == 1)
            .count();
        if self.links.len() + 1 != self.count() || !(3..=LEAVES_MAX).contains(&leaves) {
            return None;
        }
        let root = (0..self.count()).min_by_key(|root| self.rings_around(*root).depth())?;
        let rings = self.rings_around(root);
        if rings.has_unlinked || !(2..=4).contains(&rings.depth()) {
            return None;
        }
        if self.minor.is_empty() {
            return Some(rings.unrolled());
        }

        // Other lines would run along the rows. On a circle below the root they are clear, and branch after branch does not cross.
        let mut order = Vec::new();
        let mut waiting = vec![root];
        while let Some(person) = waiting.pop() {
            order.push(person);
            let own = self
                .links
                .iter()
                .filter(|&&(a, b)| a == person || b == person);
            let mut children: Vec<usize> = own
                .map(|&(a, b)| a + b - person)
                .filter(|child| !order.contains(child))
                .collect();
            // The circle first leads down, which suits those who have children of their own.
            sort::sort_by_key(&mut children, |child| degree(*child));
            waiting.extend(children);
        }
        let mut spots = vec![Spot::default(); self.count()];
        for (nth, person) in order.into_iter().enumerate() {
            let (x, y) = on_circle(nth as f64 / self.count() as f64, 1.0);
            spots[person] = Spot::at(x, y);
        }
        (self.count() <= SMALL_MAX).then_some(spots)
    }

    /// Returns the seats from which a search starts: those of the force layout, then rings or rows from one person after the other.
    fn start(&self, attempt: usize) -> Vec<Spot> {
        if attempt == 0 {
            let mut force = Force::new(self.count(), self.links.iter().copied(), &[]);
            force.work(usize::MAX);
            return force.places().to_vec();
        }
        let rings = self.rings_around((attempt - 1) / 2 % self.count());
        if attempt % 2 == 1 {
            rings.seated(USUAL_SIZE, 1.0).seating.spots()
        } else {
            rings.unrolled()
        }
    }

    /// Returns seats stretched to a picture of the usual size.
    pub(crate) fn stretched(&self, spots: &[Spot]) -> Vec<Spot> {
        let mut search = Search::new(self, USUAL_SIZE, 1.0);
        search.fill_with(spots);
        search.spots
    }

    /// Stretches seats to fill a picture. People who are then in the way step aside. `text` is the size of names; 1 is the default.
    pub(crate) fn fitted(&self, spots: &[Spot], size: Size, text: f64) -> Seating {
        let mut search = Search::new(self, size, text);
        search.fill_with(spots);
        search.make_way();
        self.seating(&search)
    }

    /// Lets people step off the links that cross a wall. Each stays on their side.
    pub(crate) fn clear_across_walls(&self, seating: &mut Seating, size: Size, text: f64) {
        let mut search = Search::new(self, size, text);
        search.spots = seating.spots();
        for (spot, width) in search.spots.iter().zip(&search.widths) {
            let side = seating.clusters.iter().find(|side| side.area.has(*spot));
            search.sides.push(side.map_or(search.bounds, |side| {
                side.area.shrunk(
                    (width / 2.0).min(side.area.width / 2.0),
                    (search.height / 2.0).min(side.area.height / 2.0),
                )
            }));
        }
        search.make_way();
        for (seat, spot) in seating.seats.iter_mut().zip(search.spots) {
            seat.place = spot;
        }
    }

    /// Returns the room of only these people.
    pub(crate) fn among(&self, people: &[usize]) -> Self {
        let index_of = |person: usize| people.iter().position(|other| *other == person);
        let within = |lines: &[Pair]| {
            lines
                .iter()
                .filter_map(|&(a, b)| index_of(a).zip(index_of(b)))
                .collect()
        };
        Self {
            name_widths: people
                .iter()
                .map(|person| self.name_widths[*person])
                .collect(),
            links: within(&self.links),
            minor: within(&self.minor),
            ..Self::default()
        }
    }

    /// Seats newcomers in a picture in which the others stay exactly where they are.
    pub(crate) fn fitted_around(&self, known: &[Option<Spot>], size: Size, text: f64) -> Seating {
        let mut search = Search::new(self, size, text);
        let middle = Spot::at(size.0 / 2.0, size.1 / 2.0);
        search.spots = known.iter().map(|spot| spot.unwrap_or(middle)).collect();
        let newcomers: Vec<usize> = (0..known.len())
            .filter(|person| known[*person].is_none())
            .collect();
        search.anneal(&newcomers, 1.0);
        self.seating(&search)
    }

    /// Gives discs to the seats that a search has found.
    fn seating(&self, search: &Search<'_>) -> Seating {
        let seats = search.spots.iter().map(|&place| Seat {
            place,
            outward: 90.0,
        });
        let mut seating = Seating {
            seats: seats.collect(),
            has_level_names: true,
            ..Seating::default()
        };
        let drawn = [&self.links[..], &self.minor].concat();
        // Slightly smaller discs may clear the last lines.
        let mut clear = search.disc;
        for (lines, least_share) in [(&drawn, 0.5), (&self.possible, 0.7)] {
            let disc = clearance(&search.spots, lines) - 2.0;
            if disc >= search.disc * least_share {
                clear = clear.min(disc);
            }
        }
        seating.set_disc(clear.min(nearest_gap(&seating.seats) * 0.3));

        seating
    }
}

/// Returns the mean distance that those people move who had a seat.
pub(crate) fn movement(last: &[Option<Spot>], spots: &[Spot]) -> f64 {
    let ways = last
        .iter()
        .zip(spots)
        .filter_map(|(seat, spot)| Some(distance((*seat)?, *spot)));
    ways.sum::<f64>() / last.iter().flatten().count().max(1) as f64
}

/// Returns the number of pairs of links that cross.
pub(crate) fn crossings(spots: &[Spot], links: &[Pair]) -> usize {
    let line = |&(a, b): &Pair| (spots[a], spots[b]);
    let with_earlier = |(index, link)| {
        links[..index]
            .iter()
            .filter(|other| cross(line(link), line(other)))
            .count()
    };
    links.iter().enumerate().map(with_earlier).sum()
}

/// Returns the least distance between a line and the centre of a third person.
pub(crate) fn clearance(spots: &[Spot], lines: &[Pair]) -> f64 {
    let distances = lines.iter().flat_map(|&(a, b)| {
        let others = (0..spots.len()).filter(move |other| *other != a && *other != b);
        others.map(move |other| away_from_line(spots[other], (spots[a], spots[b])))
    });
    distances.fold(f64::MAX, f64::min)
}

/// Seats that are being improved. Lengths are in CSS pixels.
struct Search<'a> {
    graph: &'a Graph,
    /// All lines, each with its weight.
    lines: Vec<(Pair, f64)>,
    spots: Vec<Spot>,
    /// The area for the centres of discs.
    bounds: Area,
    /// The same for each person, if there are walls.
    sides: Vec<Area>,
    /// The distance between neighbours if all are spread evenly.
    spacing: f64,
    disc: f64,
    /// The width that each person takes with a name below, and the height that all take.
    widths: Vec<f64>,
    height: f64,
    /// Lines keep clear of the whole width of a pill, and not only of its middle.
    minds_pills: bool,
    draws: u64,
}

impl<'a> Search<'a> {
    fn new(graph: &'a Graph, (width, height): Size, text: f64) -> Self {
        let spacing = (width * height / graph.count() as f64).sqrt();
        let disc = (spacing * 0.135).clamp(DISC.0, DISC.1);
        let rim = disc * RIM + 2.0;
        let name = NAME_HEIGHT * text;
        let widths: Vec<f64> = graph
            .name_widths
            .iter()
            .map(|width| (width * text).max(2.0 * rim) + 1.0)
            .collect();
        let aside = widths
            .iter()
            .fold(spacing * 0.7, |most, width| width.max(most))
            / 2.0;

        let drawn = graph
            .links
            .iter()
            .chain(&graph.minor)
            .map(|pair| (*pair, 1.0));
        Self {
            graph,
            lines: drawn
                .chain(graph.possible.iter().map(|pair| (*pair, POSSIBLE)))
                .collect(),
            spots: Vec::new(),
            sides: Vec::new(),
            bounds: Area::of((width, height)).shrunk(aside, rim + name + 2.0),
            spacing,
            disc,
            widths,
            height: 2.0 * rim + name,
            minds_pills: false,
            draws: 0,
        }
    }

    /// Takes these seats, stretched to the bounds.
    fn fill_with(&mut self, spots: &[Spot]) {
        let shares = |of: fn(&Spot) -> f64| {
            let least = spots.iter().map(of).fold(f64::MAX, f64::min);
            let range = spots.iter().map(of).fold(f64::MIN, f64::max) - least;
            spots.iter().map(move |spot| {
                if range > 1e-6 {
                    (of(spot) - least) / range
                } else {
                    0.5
                }
            })
        };
        let Area {
            left,
            top,
            width,
            height,
        } = self.bounds;
        let both = shares(|spot| spot.x).zip(shares(|spot| spot.y));
        self.spots = both
            .map(|(x, y)| Spot::at(left + x * width, top + y * height))
            .collect();
    }

    /// Returns a random number from 0 to 1.
    fn draw(&mut self) -> f64 {
        self.draws += 1;
        f64::from(mix(self.draws) as u32) / f64::from(u32::MAX)
    }

    fn put(&mut self, person: usize, x: f64, y: f64) {
        let Area {
            left,
            top,
            width,
            height,
        } = *self.sides.get(person).unwrap_or(&self.bounds);
        self.spots[person] = Spot::at(x.clamp(left, left + width), y.clamp(top, top + height));
    }

    fn anywhere(&mut self) -> Spot {
        let Area {
            left,
            top,
            width,
            height,
        } = self.bounds;
        Spot::at(left + self.draw() * width, top + self.draw() * height)
    }

    /// Moves people by ever smaller steps. At first a step may raise the cost by up to `heat`.
    fn anneal(&mut self, people: &[usize], heat: f64) {
        for turn in 0..TURNS {
            let left = f64::from(TURNS - turn) / f64::from(TURNS);
            for &person in people {
                let mut cost = self.cost(person, f64::MAX);
                for nth in 0..TRIES {
                    // Only a leap gets a person to the other side of a link. While all are crowded, leaps would only scatter them.
                    let reach =
                        if nth < 2 && (left < 0.7 || people.len() <= SMALL_MAX && heat >= 1.0) {
                            self.bounds.width
                        } else {
                            self.spacing * (0.05 + 0.6 * left)
                        };
                    let from = self.spots[person];
                    let (x, y) = (self.draw() - self.draw(), self.draw() - self.draw());
                    self.put(person, from.x + x * reach, from.y + y * reach);

                    let limit = cost + heat * left * left * self.draw();
                    let new_cost = self.cost(person, limit);
                    if new_cost < limit {
                        cost = new_cost;
                    } else {
                        self.spots[person] = from;
                    }
                }
            }
        }
    }

    /// Lets people step aside who are in the way.
    fn make_way(&mut self) {
        if self.graph.is_familiar {
            return self.step_aside(&STEPS[..2], Self::is_in_the_way);
        }

        self.step_aside(STEPS, Self::is_in_the_way);
        // Where every possible line is kept clear, links have their distance anyway.
        self.minds_pills = self.graph.possible.is_empty();
        if self.minds_pills {
            self.step_aside(STEPS, Self::is_in_the_way);
        }
    }

    /// Returns whether a person covers a name, sits on a line, or has a line through somebody.
    fn is_in_the_way(&self, person: usize) -> bool {
        !self.graph.is_familiar && self.covering(person) > 0.0
            || self.obstruction(person, 0.0, f64::MIN_POSITIVE) > 0.0
    }

    fn crossings_on(&self, (a, b): Pair) -> usize {
        let spots = &self.spots[..];
        let links = self.graph.links.iter();
        links
            .filter(|&&(c, d)| cross((spots[a], spots[b]), (spots[c], spots[d])))
            .count()
    }

    /// Lets each person who has a reason take one step in each turn.
    fn step_aside(&mut self, steps: &[f64], has_reason: fn(&Self, usize) -> bool) {
        const DIRECTIONS: u8 = 12;
        for reach in steps {
            for person in 0..self.spots.len() {
                if !has_reason(self, person) {
                    continue;
                }
                let from = self.spots[person];
                let mut best = (self.cost(person, f64::MAX), from);
                for direction in 0..DIRECTIONS {
                    let (x, y) = on_circle(
                        f64::from(direction) / f64::from(DIRECTIONS),
                        reach * self.spacing,
                    );
                    self.put(person, from.x + x, from.y + y);
                    let cost = self.cost(person, best.0);
                    if cost < best.0 {
                        best = (cost, self.spots[person]);
                    }
                }
                self.spots[person] = best.1;
            }
        }
    }

    /// Returns the cost of a person's seat. It may stop counting at `limit`.
    fn cost(&self, person: usize, limit: f64) -> f64 {
        let spots = &self.spots[..];
        let links = &self.graph.links[..];
        let here = spots[person];
        let square = |there: Spot| {
            let (x, y) = (here.x - there.x, here.y - there.y);
            (x * x + y * y) / (self.spacing * self.spacing)
        };

        let crossing = self.graph.crossing_cost();

        // Neighbours push, and links pull.
        let mut cost = self.covering(person);
        for (other, there) in spots.iter().enumerate() {
            if other != person {
                let square = square(*there) + 0.01;
                cost += 0.6 / (square * square);
            }
        }
        for &(a, b) in links {
            if (a == person || b == person) && cost < limit {
                cost += 0.7 * square(spots[a + b - person])
                    + crossing * self.crossings_on((a, b)) as f64;
            }
        }
        // Small rooms have arrows and labels along their links.
        let margin = self.disc * if spots.len() <= SMALL_MAX { 2.6 } else { 1.2 };
        cost + self.obstruction(person, margin, limit - cost)
    }

    /// Returns the cost of the overlaps between a person and the others, with their names.
    fn covering(&self, person: usize) -> f64 {
        let here = self.spots[person];
        let mut cost = 0.0;
        for (other, there) in self.spots.iter().enumerate() {
            let down = self.height - (here.y - there.y).abs();
            if down > 0.0 && other != person {
                let across =
                    (self.widths[person] + self.widths[other]) / 2.0 - (here.x - there.x).abs();
                if across > 0.0 {
                    cost += COVERED_NAME * (0.3 + 3.0 * across.min(down) / self.height);
                }
            }
        }
        cost
    }

    /// Returns the cost of lines within `margin` of a person, and of that person's lines near others. It may stop counting at `limit`.
    fn obstruction(&self, person: usize, margin: f64, limit: f64) -> f64 {
        let spots = &self.spots[..];
        let mut cost = 0.0;
        for &((a, b), weight) in &self.lines {
            if cost >= limit {
                break;
            }
            let from = spots[a];
            let x = spots[b].x - spots[a].x;
            let y = spots[b].y - spots[a].y;
            let square = x * x + y * y;
            let length = square.sqrt();
            let third_people = if a == person || b == person {
                0..spots.len()
            } else {
                person..person + 1
            };
            for third in third_people {
                // Both are multiplied by the line's length. The line's own ends do not count.
                let spot = spots[third];
                let along = (spot.x - from.x) * x + (spot.y - from.y) * y;
                let aside = (spot.x - from.x) * y - (spot.y - from.y) * x;
                if along <= 0.0 || along >= square {
                    continue;
                }

                let away = aside.abs() / length;
                let reach = self.disc + 2.0 + margin * weight * weight;
                if away < reach {
                    let depth = 1.0 - away / reach;
                    cost += weight
                        * THROUGH_PERSON
                        * (depth * depth + f64::from(away < self.disc + 2.0));
                }

                // A pill is wide, so an upright line needs more distance.
                let edge = self.disc
                    + 2.0
                    + (self.widths[third] / 2.0 + 3.0 - self.disc) * y.abs() / length;
                if self.minds_pills && away < edge {
                    cost += weight
                        * THROUGH_PERSON
                        * (2.2 - away / edge + 10.0 * f64::from(away < self.disc + 2.0));
                }
            }
        }
        cost
    }
}
