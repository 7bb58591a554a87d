//! The seats of a small room: the positions of its nodes in the picture.
//!
//! The seats change only with the nodes and the links, so that nobody moves while the room plays. This module plays a copy of the run
//! ahead to learn which links the room is about to have. `draw/layout/untangle.rs` searches for seats that suit those links, and the
//! picture scales the result to its own size.

use std::rc::Rc;

use super::implied_links::is_implied;
use crate::analysis::snapshot::LinkMark;
use crate::analysis::snapshot::links::{links, marks};
use crate::base::time::Span;
use crate::command::Command;
use crate::draw::geometry::{Seating, Size, Spot, away_from_line};
use crate::draw::layout::figure::{self, Plan, Widths};
use crate::draw::layout::untangle::{Graph, Pair, SMALL_MAX, USUAL_SIZE, crossings};
use crate::draw::layout::{self, LEVEL_NAMES_MAX, PLANNED_MAX, walls};
use crate::draw::people::{name_scale, name_width};
use crate::message::NodeId;
use crate::simulation::Simulation;

/// The most links for each person that still give a room a shape.
const LINKS_EACH_MAX: usize = 3;
/// The length of each half of the look-ahead, and the most [work](Simulation::work) for it.
const LOOK_AHEAD: Span = Span::from_secs(6);
const LOOK_AHEAD_WORK_MAX: u64 = 5_000;

/// The seats of a room, for a picture of any size.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SeatPlan {
    ids: Vec<NodeId>,
    graph: Graph,
    shape: Shape,
    /// It follows from an earlier plan of the same room.
    is_revision: bool,
}

#[derive(Clone, Debug, PartialEq)]
enum Shape {
    Ring,
    Grid {
        columns: usize,
    },
    Free(Vec<Spot>),
    /// Those who have a seat in that plan keep it exactly.
    Around(Rc<SeatPlan>),
}

impl SeatPlan {
    /// Seats a room by its links.
    pub(crate) fn of(run: &Simulation) -> Self {
        Self::new(run, foreseen(run), None)
    }

    /// Seats people close to their `last` seats. They get a ring if that shows their links well, or if no other shape would.
    fn new(run: &Simulation, mut graph: Graph, last: Option<&Self>) -> Self {
        let ids = run.members().ids().to_vec();
        let count = ids.len();
        let link_count = graph.links.len();
        let is_dense = link_count > LINKS_EACH_MAX * count
            || link_count > 2 * count && 2 * link_count > pairs(count).count()
            || link_count == pairs(count).count();
        let columns = layout::grid_columns(run.topology(), count);

        let shape =
            if let Some(columns) = columns.filter(|_| count > LEVEL_NAMES_MAX && last.is_none()) {
                Shape::Grid { columns }
            } else if is_dense || is_along_ring(&graph.links, count) {
                Shape::Ring
            } else if let Some(last) = last {
                graph.possible.clear();
                Shape::Free(graph.untangled(&last.seats_of(&ids, &last.usual_spots())))
            } else {
                Shape::Free(graph.untangled(&vec![None; count]))
            };
        Self {
            ids,
            graph,
            shape,
            is_revision: last.is_some(),
        }
    }

    /// Returns the seats that a lesson's picture has.
    fn of_lesson(run: &Simulation, arrangement: &Plan, widths: &Widths) -> Self {
        const LESSON_SIZE: Size = (900.0, 450.0);
        let mut graph = present(run);
        graph.is_familiar = true;
        graph.possible.clear();
        if graph.links.len() > 2 * PLANNED_MAX {
            graph.links.clear();
        }

        let shape = match arrangement {
            Plan::Ring => Shape::Ring,
            _ => Shape::Free(
                figure::place(arrangement, widths, LESSON_SIZE, 1.0)
                    .seating
                    .spots(),
            ),
        };
        Self {
            ids: run.members().ids().to_vec(),
            graph,
            shape,
            is_revision: false,
        }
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
        if !self.is_revision {
            return None;
        }
        if shown.has_all(&self.ids) {
            return Some(Rc::clone(shown));
        }

        let have_few_come = self.has_all(&shown.ids) && 2 * self.ids.len() <= 3 * shown.ids.len();
        have_few_come.then(|| {
            Rc::new(Self {
                shape: Shape::Around(Rc::clone(shown)),
                ..self.clone()
            })
        })
    }

    fn index_of(&self, id: NodeId) -> Option<usize> {
        self.ids.iter().position(|other| *other == id)
    }

    /// Returns which of this plan's `spots` each of these people has.
    fn seats_of(&self, ids: &[NodeId], spots: &[Spot]) -> Vec<Option<Spot>> {
        ids.iter()
            .map(|id| Some(spots[self.index_of(*id)?]))
            .collect()
    }

    /// Returns everyone's seat in a picture of the usual size.
    fn usual_spots(&self) -> Vec<Spot> {
        match &self.shape {
            Shape::Free(spots) => self.graph.stretched(spots),
            _ => self.seated(&self.ids, USUAL_SIZE, 1.0, false).spots(),
        }
    }

    /// Returns the seats of a puzzle after its moves have added people or links; `None` if they have not. Only those move who would be in
    /// the way.
    pub(crate) fn with_additions(&self, run: &Simulation) -> Option<Self> {
        let mut plan = self.clone();
        if !self.has_all(run.members().ids()) {
            plan.ids = run.members().ids().to_vec();
            plan.graph = foreseen(run);
        }

        let index_of = |node| plan.index_of(run.meant(node)?);
        let linked = run
            .commands()
            .iter()
            .filter_map(|given| match &given.command {
                Command::Link(a, b) => index_of(a).zip(index_of(b)),
                _ => None,
            });
        let added: Vec<Pair> = linked
            .map(|(a, b)| (a.min(b), a.max(b)))
            .filter(|pair| plan.graph.possible.contains(pair))
            .collect();
        plan.graph.possible.retain(|pair| !added.contains(pair));
        plan.graph.links.extend(&added);
        if plan == *self {
            return None;
        }

        if plan.shape != Shape::Ring {
            let seating = self.seated(&self.ids, USUAL_SIZE, 1.0, false);
            let seats = self.seats_of(&plan.ids, &seating.spots());
            let is_clear = |seat: &Spot| {
                let mut lines = added.iter().filter_map(|&(a, b)| seats[a].zip(seats[b]));
                lines.all(|(from, to)| {
                    [from, to].contains(seat)
                        || away_from_line(*seat, (from, to)) >= 3.0 * seating.disc()
                })
            };
            let kept: Vec<Option<Spot>> = seats.iter().map(|seat| seat.filter(is_clear)).collect();
            plan.shape = Shape::Free(plan.graph.fitted_around(&kept, USUAL_SIZE, 1.0).spots());
        }
        Some(plan)
    }

    /// Returns the seats of these people in a picture. `text` is the text size; 1 is the default. A wide ring has space for labels.
    pub(crate) fn seated(&self, ids: &[NodeId], size: Size, text: f64, is_wide: bool) -> Seating {
        let count = self.ids.len();
        let mut seating = match &self.shape {
            Shape::Grid { columns } => layout::grid(count, size, Some(*columns)),
            Shape::Ring if count > PLANNED_MAX => layout::circular(count, size, text),
            Shape::Ring => layout::clear_ring(count, size, text, is_wide),
            Shape::Free(spots) => self.graph.fitted(spots, size, name_scale(text)),
            Shape::Around(earlier) => {
                let spots = earlier.seated(&earlier.ids, size, text, is_wide).spots();
                self.graph.fitted_around(
                    &earlier.seats_of(&self.ids, &spots),
                    size,
                    name_scale(text),
                )
            }
        };
        seating.seats = ids
            .iter()
            .filter_map(|id| Some(seating.seats[self.index_of(*id)?]))
            .collect();
        seating
    }

    /// Returns the seats during a partition: each side is seated as a room of its own, unless the room's shape can be pulled apart.
    pub(crate) fn seated_apart(
        &self,
        ids: &[NodeId],
        side_of: &[u32],
        size: Size,
        text: f64,
    ) -> Seating {
        /// The most people on a side whose links cannot cross.
        const FEW: usize = 3;

        let last = self.usual_spots();
        let mut seating = walls::divided(side_of, size, (0.0, 0.0), &|members, size| {
            let count = members.len();
            if count <= FEW
                || ids.len() > PLANNED_MAX
                || self.shape == Shape::Ring && ids.len() <= SMALL_MAX
            {
                return layout::circular(count, size, text);
            }
            if self.shape == Shape::Ring {
                return layout::crowded_ring(count, size, text);
            }

            let people: Vec<usize> = members
                .iter()
                .filter_map(|member| self.index_of(ids[*member]))
                .collect();
            let seats: Vec<Option<Spot>> =
                people.iter().map(|person| Some(last[*person])).collect();
            let side = self.graph.among(&people);
            side.fitted(&side.untangled(&seats), size, name_scale(text))
        });

        let links = &self.graph.links;
        let has_shape = links.len() <= LINKS_EACH_MAX * ids.len() && !self.graph.is_familiar;
        if has_shape && ids == self.ids && ids.len() > 2 * FEW {
            let turned = walls::turned_towards_sides(&last, &seating);
            let pulled_apart = walls::divided(side_of, size, (0.0, 0.0), &|members, size| {
                let spots = Vec::from_iter(members.iter().map(|member| turned[*member]));
                self.graph
                    .among(members)
                    .fitted(&spots, size, name_scale(text))
            });
            if 2 * crossings(&pulled_apart.spots(), links) < crossings(&seating.spots(), links) {
                seating = pulled_apart;
            }
        }

        // Among more people, so many links cross the wall that nobody could avoid them.
        if self.is_revision
            && self.shape != Shape::Ring
            && ids == self.ids
            && ids.len() <= SMALL_MAX
        {
            self.graph
                .clear_across_walls(&mut seating, size, name_scale(text));
        }
        seating
    }
}

/// Returns whether all links are between people who were created one after the other, or between the last and the first.
fn is_along_ring(links: &[Pair], count: usize) -> bool {
    links.iter().all(|&(a, b)| b - a == 1 || b - a == count - 1)
}

fn pairs(count: usize) -> impl Iterator<Item = Pair> {
    (0..count).flat_map(|b| (0..b).map(move |a| (a, b)))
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
    if ids.len() <= SMALL_MAX {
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

    /// Returns the seats; `None` in a large room. They change when people come, and when a command has changed the people or their links.
    pub(crate) fn update(&mut self, run: &Simulation) -> Option<Rc<SeatPlan>> {
        let ids = run.members().ids();
        // There is no such list after a step back in time.
        let unread = run.commands().get(self.commands..);
        let may_have_changed =
            unread.is_none_or(|unread| unread.iter().any(|given| rewires(&given.command, run)));
        self.commands = run.commands().len();

        let last = self
            .plan
            .take()
            .filter(|plan| 3 * ids.len() >= 2 * plan.ids.len());
        let is_small = (1..=PLANNED_MAX).contains(&ids.len());
        self.plan = match last {
            Some(plan) if plan.has_all(ids) && (!may_have_changed || plan.graph.is_familiar) => {
                Some(plan)
            }
            _ if !is_small => None,
            None => Some(Rc::new(SeatPlan::of(run))),
            Some(plan) => {
                let graph = foreseen(run);
                let still_fits = plan.ids == ids && plan.graph.links == graph.links;
                Some(if still_fits {
                    plan
                } else {
                    Rc::new(SeatPlan::new(run, graph, Some(&plan)))
                })
            }
        };
        self.plan.clone()
    }
}

/// Returns whether a command is meant to change who is linked with whom. A fault is not: its effect shows best in the same picture.
fn rewires(command: &Command, run: &Simulation) -> bool {
    match command {
        Command::Link(..)
        | Command::Unlink(..)
        | Command::Join { .. }
        | Command::Remove(..)
        | Command::Protocol(_) => true,
        Command::Book { .. } => run.choice().about().chooses_links,
        _ => false,
    }
}

#[cfg(test)]
mod tests;
