//! The seats of a small room: the positions of its nodes in the picture.
//!
//! The seats are chosen once, so that nobody moves while the room plays. This module plays a copy of the run ahead to learn which links the
//! room is about to have. `display/layout/untangle.rs` searches for seats that suit those links, and the picture scales the result to its
//! own size. A node that joins later gets a seat between the others.

use std::rc::Rc;

use super::implied_links::is_implied;
use crate::base::time::Span;
use crate::command::Command;
use crate::display::geometry::{Seating, Size, Spot, away_from_line};
use crate::display::layout::figure::{self, Plan, Widths};
use crate::display::layout::untangle::{Graph, NAME_HEIGHT, Pair, clearance, crossings};
use crate::display::layout::{self, LEVEL_NAMES_MAX, PLANNED_MAX, walls};
use crate::display::people::{name_scale, name_width};
use crate::display::snapshot::LinkMark;
use crate::display::snapshot::links::{links, marks};
use crate::message::NodeId;
use crate::simulation::Simulation;

/// The most people among whom the line between any two is kept clear, for links and messages that nobody can foresee.
const ALL_CLEAR_MAX: usize = 10;
/// The most people who swap their seats beside a wall.
const SWAPPED_MAX: usize = 12;
/// The length of each half of the look-ahead, and the most [work](Simulation::work) for it.
const LOOK_AHEAD: Span = Span::from_secs(6);
const LOOK_AHEAD_WORK_MAX: u64 = 5_000;

/// The seats of a room, for a picture of any size.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SeatPlan {
    ids: Vec<NodeId>,
    graph: Graph,
    shape: Shape,
    /// The seats of [`Shape::Free`], and those for when a ring has no space for all names. A ring without them stays a ring.
    spots: Vec<Spot>,
    /// The people around a [`Shape::Ring`], clockwise from the top.
    ring_order: Vec<NodeId>,
    occasion: Occasion,
}

/// The reason why a plan was made.
#[derive(Clone, Debug, PartialEq)]
enum Occasion {
    NewRoom,
    TangledLinks,
    Newcomers,
    /// People have come while nobody may move. The others sit as in this plan.
    Meanwhile(Rc<SeatPlan>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    Ring,
    Grid { columns: usize },
    Free,
}

impl SeatPlan {
    /// Seats a room by its links. It keeps the ring if that shows them well, or if they are too many for any other shape.
    pub(crate) fn of(run: &Simulation) -> Self {
        let mut plan = Self::ring(run);
        let count = run.members().len();
        if let Some(columns) = layout::grid_columns(&run.topology().to_string(), count)
            .filter(|_| count > LEVEL_NAMES_MAX)
        {
            plan.shape = Shape::Grid { columns };
            return plan;
        }

        plan.graph = foreseen(run);
        let links = &plan.graph.links;
        let is_dense = links.len() > 2 * count || links.len() == pairs(count).count();
        if !is_dense && !is_along_ring(links, count) {
            plan.shape = Shape::Free;
        }
        if plan.shape == Shape::Ring && count <= ALL_CLEAR_MAX {
            return plan;
        }

        if is_dense {
            plan.graph.links = spanning_tree(links);
        }
        plan.spots = plan.graph.untangled();
        plan
    }

    fn ring(run: &Simulation) -> Self {
        Self {
            ids: run.members().ids().to_vec(),
            graph: present(run),
            shape: Shape::Ring,
            spots: Vec::new(),
            ring_order: run.members().ids().to_vec(),
            occasion: Occasion::NewRoom,
        }
    }

    /// Returns the seats that a lesson's picture has.
    fn of_lesson(run: &Simulation, arrangement: &Plan, widths: &Widths) -> Self {
        const LESSON_SIZE: Size = (900.0, 450.0);
        let mut plan = Self::ring(run);
        if *arrangement != Plan::Ring {
            plan.shape = Shape::Free;
            plan.spots = figure::place(arrangement, widths, LESSON_SIZE, 1.0)
                .seating
                .spots();
            plan.graph.is_familiar = true;
            plan.graph.possible.clear();
            if plan.graph.links.len() > 2 * PLANNED_MAX {
                plan.graph.links.clear();
            }
        }
        plan
    }

    /// Returns the links that give the room its shape, as indexes into these people.
    pub(crate) fn links_among(&self, ids: &[NodeId]) -> Vec<Pair> {
        let index_of = |own: usize| ids.iter().position(|id| *id == self.ids[own]);
        let links = self.graph.links.iter();
        links
            .filter_map(|&(a, b)| index_of(a).zip(index_of(b)))
            .collect()
    }

    pub(crate) fn has_all(&self, ids: &[NodeId]) -> bool {
        ids.iter().all(|id| self.ids.contains(id))
    }

    /// Returns the plan to show instead while nobody may move; `None` if the change cannot wait, as when a crowd has come.
    pub(crate) fn postponed(&self, shown: &Rc<Self>) -> Option<Rc<Self>> {
        if self.occasion == Occasion::NewRoom {
            return None;
        }
        if shown.has_all(&self.ids) {
            return Some(Rc::clone(shown));
        }

        let have_few_come = self.has_all(&shown.ids) && 2 * self.ids.len() <= 3 * shown.ids.len();
        have_few_come.then(|| {
            Rc::new(Self {
                shape: Shape::Free,
                occasion: Occasion::Meanwhile(Rc::clone(shown)),
                ..self.clone()
            })
        })
    }

    fn index_of(&self, id: NodeId) -> Option<usize> {
        self.ids.iter().position(|other| *other == id)
    }

    /// Returns the seats after people have joined. A few sit down between the others, who keep their part of the picture. With many,
    /// everyone gets a new seat.
    pub(crate) fn with_newcomers(&self, run: &Simulation, keeps_ring: bool) -> Self {
        let ids = run.members().ids();
        let newcomer_count = ids.iter().filter(|id| !self.ids.contains(id)).count();
        let are_many = newcomer_count > 1 && 3 * newcomer_count > ids.len();

        let mut plan = if keeps_ring {
            Self::ring(run)
        } else {
            Self::of(run)
        };
        plan.occasion = Occasion::Newcomers;
        if are_many {
            return plan;
        }

        // On a ring, a line of people would need its order, so each newcomer would push all the others along.
        let links = &plan.graph.links;
        let is_line = !links.is_empty() && is_along_ring(links, ids.len());
        let are_both_rings = (self.shape, plan.shape) == (Shape::Ring, Shape::Ring);
        let stays_ring = keeps_ring || are_both_rings && !is_line;
        if stays_ring {
            plan.ring_order = self.ring_with(ids);
        }
        if stays_ring && plan.spots.is_empty() {
            return plan;
        }

        let earlier = if stays_ring { &plan } else { self };
        let spots = earlier.usual_spots();
        let known: Vec<Option<Spot>> = ids
            .iter()
            .map(|id| Some(spots[earlier.index_of(*id)?]))
            .collect();
        plan.graph.has_grown = true;
        plan.spots = plan.graph.completed_with_room(&known);
        if !stays_ring {
            plan.shape = Shape::Free;
        }
        plan
    }

    /// Returns the order of the ring with these people.
    fn ring_with(&self, ids: &[NodeId]) -> Vec<NodeId> {
        let mut order = self.ring_order.clone();
        order.retain(|id| ids.contains(id));
        for id in ids.iter().filter(|id| !self.ids.contains(id)) {
            order.insert(place_in_ring(order.len()).min(order.len()), *id);
        }
        order
    }

    /// Returns everyone's seat in a picture of the usual size.
    fn usual_spots(&self) -> Vec<Spot> {
        let count = self.ids.len();
        let size = layout::untangle::USUAL_SIZE;
        match self.shape {
            Shape::Free => self.spots.clone(),
            Shape::Ring => self
                .in_ring_order(layout::whole_ring(count, size, 1.0), &self.ids)
                .spots(),
            Shape::Grid { columns } => layout::grid(count, size, Some(columns)).spots(),
        }
    }

    /// Gives the seats of a ring to these people, in the ring's order.
    fn in_ring_order(&self, mut ring: Seating, ids: &[NodeId]) -> Seating {
        let order: Vec<&NodeId> = self
            .ring_order
            .iter()
            .filter(|id| ids.contains(id))
            .collect();
        let seat_of = |id| Some(ring.seats[order.iter().position(|other| *other == id)?]);
        ring.seats = ids.iter().filter_map(seat_of).collect();
        ring
    }

    /// Returns the same seats, from which people step aside for the links that commands have added since; `None` if there are none.
    pub(crate) fn with_added_links(&self, run: &Simulation) -> Option<Self> {
        let index_of = |node| self.index_of(run.meant(node)?);
        let linked = run
            .commands()
            .iter()
            .filter_map(|given| match &given.command {
                Command::Link(a, b) => index_of(a).zip(index_of(b)),
                _ => None,
            });
        let added: Vec<Pair> = linked
            .map(|(a, b)| (a.min(b), a.max(b)))
            .filter(|pair| self.graph.possible.contains(pair))
            .collect();
        if added.is_empty() {
            return None;
        }

        let mut plan = self.clone();
        plan.graph.possible.retain(|pair| !added.contains(pair));
        plan.graph.links.extend(&added);

        let seating = self.seated(&self.ids, layout::untangle::USUAL_SIZE, 1.0, false);
        let spots = seating.spots();
        let is_in_the_way = |person: usize| {
            let mut others = added.iter().filter(|&&(a, b)| a != person && b != person);
            others.any(|&(a, b)| {
                away_from_line(spots[person], (spots[a], spots[b])) < 3.0 * seating.disc()
            })
        };
        let kept: Vec<Option<Spot>> = (0..spots.len())
            .map(|person| (!is_in_the_way(person)).then_some(spots[person]))
            .collect();
        plan.spots = plan.graph.completed(&kept);
        Some(plan)
    }

    /// Returns the seats of these people in a picture. `text` is the text size; 1 is the default. A wide ring has space for labels.
    pub(crate) fn seated(&self, ids: &[NodeId], size: Size, text: f64, is_wide: bool) -> Seating {
        let mut seating = match self.shape {
            Shape::Grid { columns } => {
                return self.with_names(
                    layout::grid(ids.len(), size, Some(columns)),
                    ids,
                    size,
                    text,
                );
            }
            Shape::Ring if ids.len() > PLANNED_MAX => {
                return layout::circular(ids.len(), size, text);
            }
            Shape::Ring => {
                let ring =
                    self.in_ring_order(layout::clear_ring(ids.len(), size, text, is_wide), ids);
                if ids.len() <= ALL_CLEAR_MAX || self.names_fit(&ring, ids, size, text) {
                    return ring;
                }
                // Names may stand inside a ring that takes the whole picture.
                let whole = self.in_ring_order(layout::whole_ring(ids.len(), size, text), ids);
                if self.spots.is_empty() || self.names_fit(&whole, ids, size, text) {
                    return whole;
                }
                self.graph.fitted(&self.spots, size, name_scale(text))
            }
            Shape::Free if let Occasion::Meanwhile(earlier) = &self.occasion => {
                let spots = earlier.seated(&earlier.ids, size, text, is_wide).spots();
                let known: Vec<Option<Spot>> = self
                    .ids
                    .iter()
                    .map(|id| Some(spots[earlier.index_of(*id)?]))
                    .collect();
                self.graph.fitted_around(&known, size, name_scale(text))
            }
            Shape::Free => self.graph.fitted(&self.spots, size, name_scale(text)),
        };
        seating.seats = ids
            .iter()
            .filter_map(|id| Some(seating.seats[self.index_of(*id)?]))
            .collect();
        seating
    }

    /// Returns the seats during a partition: a ring for each side, or rows if only those have space for all names.
    pub(crate) fn seated_apart(
        &self,
        ids: &[NodeId],
        side_of: &[u32],
        size: Size,
        text: f64,
    ) -> Seating {
        let mut rings = walls::apart(side_of, size, text);
        if ids.len() <= SWAPPED_MAX {
            swap_out_of_the_way(&mut rings, side_of, &self.links_among(ids));
        }
        if ids.len() <= ALL_CLEAR_MAX
            || rings.has_level_names && self.names_fit(&rings, ids, size, text)
        {
            return rings;
        }
        self.with_names(walls::apart_in_rows(side_of, size), ids, size, text)
    }

    fn name_widths(&self, ids: &[NodeId], text: f64) -> Vec<f64> {
        ids.iter()
            .filter_map(|id| Some(self.graph.name_widths[self.index_of(*id)?] * name_scale(text)))
            .collect()
    }

    fn names_fit(&self, seating: &Seating, ids: &[NodeId], size: Size, text: f64) -> bool {
        !seating
            .names_level(
                &self.name_widths(ids, text),
                NAME_HEIGHT * name_scale(text),
                size,
                &[],
            )
            .contains(&None)
    }

    /// Makes space for names in rows.
    fn with_names(&self, mut rows: Seating, ids: &[NodeId], size: Size, text: f64) -> Seating {
        rows.has_level_names = true;
        rows.set_disc(rows.spacing * 0.18);
        if ids == self.ids && !rows.has_walls() {
            rows.turn_names(
                &self.name_widths(ids, text),
                NAME_HEIGHT * name_scale(text),
                size,
                &self.graph.links,
            );
        }
        rows
    }

    /// Returns the number of crossings that links would have in these seats, and more if one runs through a person.
    fn tangles(&self, ids: &[NodeId], links: &[Pair]) -> usize {
        let seating = self.seated(ids, layout::untangle::USUAL_SIZE, 1.0, false);
        let spots = seating.spots();
        crossings(&spots, links)
            + TANGLES_MIN * usize::from(clearance(&spots, links) < seating.disc())
    }
}

/// Returns whether all links are between people who were created one after the other, or between the last and the first.
fn is_along_ring(links: &[Pair], count: usize) -> bool {
    links.iter().all(|&(a, b)| b - a == 1 || b - a == count - 1)
}

/// Returns the place at which a newcomer enters a ring of `count` people. Newcomers spread around it by the golden ratio, so that the
/// others are not all pushed the same way.
fn place_in_ring(count: usize) -> usize {
    const GOLDEN: f64 = 0.618;
    /// The sixth person sits opposite the first.
    const START: f64 = 0.41;
    let share = (START + count as f64 * GOLDEN).fract();
    1 + (share * count as f64) as usize
}

/// Returns the number of times that a link within a side runs behind a third person.
fn hidden_links(seating: &Seating, side_of: &[u32], links: &[Pair]) -> usize {
    // A pill is about this much wider than a disc.
    let reach = 1.8 * seating.disc();
    let spots = seating.spots();
    let within_sides = links.iter().filter(|&&(a, b)| side_of[a] == side_of[b]);
    let in_the_way = |&(a, b): &Pair| {
        let others = (0..spots.len()).filter(|other| ![a, b].contains(other));
        others
            .filter(|other| away_from_line(spots[*other], (spots[a], spots[b])) < reach)
            .count()
    };
    within_sides.map(in_the_way).sum()
}

/// Lets two people of one side swap their seats, as long as that frees a link.
fn swap_out_of_the_way(seating: &mut Seating, side_of: &[u32], links: &[Pair]) {
    let mut hidden = hidden_links(seating, side_of, links);
    while hidden > 0 {
        let before = hidden;
        for (a, b) in pairs(side_of.len()).filter(|&(a, b)| side_of[a] == side_of[b]) {
            seating.seats.swap(a, b);
            match hidden_links(seating, side_of, links) {
                fewer if fewer < hidden => hidden = fewer,
                _ => seating.seats.swap(a, b),
            }
        }
        if hidden == before {
            break;
        }
    }
}

fn pairs(count: usize) -> impl Iterator<Item = Pair> {
    (0..count).flat_map(|b| (0..b).map(move |a| (a, b)))
}

/// Returns the links on the shortest ways from the first person. They stand for all where there are too many to untangle.
fn spanning_tree(links: &[Pair]) -> Vec<Pair> {
    let mut reached = vec![0];
    let mut tree = Vec::new();
    let mut next = 0;
    while let Some(&person) = reached.get(next) {
        for &(a, b) in links {
            let other = if a == person { b } else { a };
            if (a == person || b == person) && !reached.contains(&other) {
                reached.push(other);
                tree.push((a, b));
            }
        }
        next += 1;
    }
    tree
}

/// Returns the room as it is. Where a protocol has a tree or a mesh, those are the links that matter.
fn present(run: &Simulation) -> Graph {
    let ids = run.members().ids();
    let all = links(run);
    let marks = marks(run, &all);
    let has_roles = marks.iter().any(LinkMark::is_of_use);
    let is_implied = is_implied(ids.len(), all.len(), &marks);

    let mut graph = Graph {
        name_widths: ids
            .iter()
            .map(|id| name_width(&run.directory().label(*id)))
            .collect(),
        ..Graph::default()
    };
    for (index, &(a, b, _)) in all.iter().enumerate() {
        if !has_roles
            || marks
                .iter()
                .any(|mark| mark.link == index && mark.is_of_use())
        {
            graph.links.push((a.min(b), a.max(b)));
        } else if !is_implied(index) {
            graph.minor.push((a.min(b), a.max(b)));
        }
    }
    if graph.minor.len() > 2 * ids.len() {
        // No seats would keep so many clear.
        graph.minor.clear();
    }
    if ids.len() <= ALL_CLEAR_MAX {
        graph.possible = pairs(ids.len())
            .filter(|pair| !graph.links.contains(pair) && !graph.minor.contains(pair))
            .collect();
    }
    graph
}

/// Returns the room as a copy of the run has it some seconds later. Links that keep changing give it no shape.
fn foreseen(run: &Simulation) -> Graph {
    let mut future = run.clone();
    let [sooner, mut later] = [(); 2].map(|()| {
        future.run_until(future.now() + LOOK_AHEAD, LOOK_AHEAD_WORK_MAX);
        present(if future.members().ids() == run.members().ids() {
            &future
        } else {
            run
        })
    });
    if !mostly_last(&sooner.links, &later.links) {
        // A tree may still be forming on links that stay.
        let [before, after] =
            [&sooner, &later].map(|graph| [&graph.links[..], &graph.minor].concat());
        if mostly_last(&before, &after) {
            later.links.append(&mut later.minor);
        } else {
            later.links.clear();
        }
    }
    later
}

/// Returns whether two thirds of the shorter list of links are in the other one too.
fn mostly_last(sooner: &[Pair], later: &[Pair]) -> bool {
    let lasting = sooner.iter().filter(|link| later.contains(link));
    3 * lasting.count() >= 2 * sooner.len().min(later.len())
}

/// The fewest crossings that new seats have to save.
const TANGLES_MIN: usize = 3;

/// Decides when the playground's room gets new seats.
#[derive(Debug, Default)]
pub(crate) struct Planner {
    plan: Option<Rc<SeatPlan>>,
    /// The number of commands that it has read.
    commands: usize,
}

impl Planner {
    /// Takes over the seats of a lesson's picture.
    pub(crate) fn keep_lesson(&mut self, run: &Simulation, arrangement: &Plan, widths: &Widths) {
        self.plan = Some(Rc::new(SeatPlan::of_lesson(run, arrangement, widths)));
        self.commands = run.commands().len();
    }

    /// Returns the seats; `None` in a large room. They change when people come, when many have left, or when a command has tangled the
    /// links and no exchange is under way. The home room keeps its ring while it is small.
    pub(crate) fn update(
        &mut self,
        run: &Simulation,
        is_home: bool,
        is_exchanging: bool,
    ) -> Option<Rc<SeatPlan>> {
        let ids = run.members().ids();
        let unread = run.commands().get(self.commands..).unwrap_or_default();
        self.commands = run.commands().len();
        let may_rewire = unread.iter().any(|given| match given.command {
            Command::Link(..) | Command::Join { .. } | Command::Protocol(_) => true,
            Command::Book { .. } => run.choice().about().chooses_links,
            _ => false,
        });
        let keeps_ring = is_home && ids.len() <= LEVEL_NAMES_MAX;
        let is_small = (1..=PLANNED_MAX).contains(&ids.len());

        self.plan = match self
            .plan
            .take()
            .filter(|plan| 3 * ids.len() >= 2 * plan.ids.len())
        {
            Some(plan) if plan.has_all(ids) => {
                let may_move = may_rewire && is_small && !keeps_ring && !is_exchanging;
                Some(
                    may_move
                        .then(|| clearer(&plan, run))
                        .flatten()
                        .map_or(plan, Rc::new),
                )
            }
            _ if !is_small => None,
            None if keeps_ring => Some(Rc::new(SeatPlan::ring(run))),
            Some(plan) => Some(Rc::new(plan.with_newcomers(run, keeps_ring))),
            None => Some(Rc::new(SeatPlan::of(run))),
        };
        self.plan.clone()
    }
}

/// Returns new seats if they are so much clearer that moving everyone is worth it.
fn clearer(plan: &SeatPlan, run: &Simulation) -> Option<SeatPlan> {
    let ids = run.members().ids();
    let links = foreseen(run).links;
    let tangles = plan.tangles(ids, &links);
    if links == plan.graph.links
        || tangles < TANGLES_MIN
        || plan.shape != Shape::Free && links.len() > 2 * ids.len()
    {
        return None;
    }
    let new = SeatPlan {
        occasion: Occasion::TangledLinks,
        ..SeatPlan::of(run)
    };
    (new.shape != plan.shape && new.shape == Shape::Ring
        || 2 * new.tangles(ids, &links) + TANGLES_MIN <= tangles)
        .then_some(new)
}

#[cfg(test)]
mod tests;
