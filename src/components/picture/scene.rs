//! What the picture shows and where: its scene, the layout of the nodes, the journeys of messages, and what is under the pointer.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::PictureProps;
use crate::analysis::highlight::Highlights;
use crate::analysis::question::Verdict;
use crate::analysis::snapshot::{Dot, LinkMark, NodeView, Snapshot, Status};
use crate::components::widgets::icons::status_word;
use crate::draw::bodies::{Bodies, OUTLINE_PX};
use crate::draw::geometry::{Area, FULL_CARDS_MAX, Seating, Size, Spot, distance};
use crate::draw::layout::rings::Rings;
use crate::draw::layout::walls::{SIDES_MAX, apart};
use crate::draw::layout::{self, Force, Layout, widened};
use crate::draw::people::colours;
use crate::message::NodeId;
use crate::page::picture::seat_plan::SeatPlan;
use crate::page::picture::shade::Shade;
use crate::page::room::view::RoomView;
use crate::page::subject::following::Followed;

/// The most nodes that are SVG elements; larger rooms are drawn on canvases.
pub(super) const SVG_NODES_MAX: usize = 100;
/// The distance at which a pointer hits a message, in CSS pixels.
const MESSAGE_HIT_DISTANCE_PX: f64 = 14.0;
/// The distance at which a pointer hits even the smallest disc, in CSS pixels.
const NODE_HIT_RADIUS_MIN_PX: f64 = 6.0;

/// Everything that the canvases draw, except the moving messages.
#[derive(Clone)]
pub(super) struct PictureScene {
    pub snapshot: Rc<Snapshot>,
    pub seating: Rc<Bodies>,
    pub selected: Option<NodeId>,
    pub highlights: Rc<Highlights>,
    pub size: Size,
    /// The colour of each node.
    pub colour_indexes: Rc<Vec<usize>>,
    /// The text size; 1 is the default.
    pub text_scale: f64,
    /// Messages carry their titles if there is room.
    pub allows_titles: bool,
    /// Messages stand still to be picked, so each has its title and shows its direction.
    pub has_turns: bool,
    /// The places of the messages in a puzzle that waits, by number.
    pub waiting_places: BTreeMap<u64, Spot>,
    /// The areas of the words beside people, which titles keep clear of.
    pub names: Vec<Area>,
    /// Messages are arrows that do not move.
    pub draws_static_arrows: bool,
    pub is_dark: bool,
    /// Nodes and links are drawn on canvases instead of being elements.
    pub has_nodes_on_canvas: bool,
    pub followed_news: Option<Rc<Followed>>,
    /// The verdict on each node's answer; empty unless the answers are single values.
    pub verdicts: Rc<Vec<Option<Verdict>>>,
    /// The nodes sit in rings around the origin of the followed news.
    pub has_news_rings: bool,
}

impl PictureScene {
    /// Returns whether messages look the same in both.
    pub(super) fn draws_messages_like(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.seating, &other.seating)
            && Rc::ptr_eq(&self.highlights, &other.highlights)
            && self.selected_index() == other.selected_index()
            && self.waiting_places == other.waiting_places
            && self.colour_indexes == other.colour_indexes
            && self.draws_static_arrows == other.draws_static_arrows
            && self.followed_colour_index() == other.followed_colour_index()
    }

    /// Returns the colour of the followed news.
    pub(super) fn followed_colour_index(&self) -> Option<usize> {
        self.followed_news.as_ref().map(|followed| followed.colour)
    }

    /// Returns the index of the selected node.
    pub(super) fn selected_index(&self) -> Option<usize> {
        let selected = self.selected?;
        let mut nodes = self.snapshot.nodes.iter();
        nodes.position(|node| node.id == selected)
    }
}

/// Returns whether rumors have the colours of their origins. In larger rooms too many nodes share a colour.
pub(super) fn uses_origin_colours(snapshot: &Snapshot) -> bool {
    snapshot.nodes.len() <= FULL_CARDS_MAX
}

/// Returns the mark of a link, by its index.
pub(super) fn mark_of(marks: &[LinkMark], link_index: usize) -> Option<&LinkMark> {
    let index = marks.binary_search_by_key(&link_index, |mark| mark.link);
    index.ok().map(|index| &marks[index])
}

/// The layout of the nodes, with their colours, kept from one snapshot to the next.
#[derive(Default)]
pub(super) struct NodeLayout {
    /// The positions in the whole picture, without zoom.
    pub unzoomed_seating: Rc<Bodies>,
    /// The colour of each node.
    pub colour_indexes: Rc<Vec<usize>>,
    /// The radii of the line between each ring around the origin of followed news and the next; empty in other layouts.
    pub ring_borders: Vec<Size>,
    /// The positions in which the force layout has left each node.
    resting_positions: BTreeMap<NodeId, Spot>,
    /// The running force layout, and its nodes.
    force_layout: Option<(Vec<NodeId>, Force)>,
    /// The height of the picture for which the positions were computed.
    fitted_height: f64,
    /// The inputs from which the positions were computed.
    inputs: Option<SeatingInputs>,
}

/// The inputs that the positions depend on.
#[derive(Clone, PartialEq)]
struct SeatingInputs {
    layout: Layout,
    /// The rings around the origin of followed news, which take the place of the layout.
    rings: Option<Rc<Rings>>,
    /// The seats of a small room, which take the place of both.
    plan: Option<Rc<SeatPlan>>,
    size: Size,
    text_scale: f64,
    /// A ring takes the whole width, so that labels fit on its links.
    is_wide: bool,
    node_ids: Vec<NodeId>,
    /// Their names; empty in a crowd.
    names: Vec<Rc<str>>,
    /// The number of columns, if the topology is a grid.
    grid_columns: Option<usize>,
    /// The groups of the layout, or else the sides if there are walls.
    groups: Groups,
}

impl SeatingInputs {
    fn bodies(&self, seating: Seating) -> Rc<Bodies> {
        let names: Vec<&str> = self.names.iter().map(|name| &**name).collect();
        Rc::new(Bodies::fitted(seating, &names, self.size, self.text_scale))
    }
}

/// The groups into which a layout divides the nodes.
#[derive(Clone, Default, PartialEq)]
struct Groups {
    /// The group of each node; empty without groups.
    group_by_node: Vec<u32>,
    /// The names of the groups; if empty, they have letters.
    names: Vec<&'static str>,
}

impl Groups {
    fn lettered(group_by_node: Vec<u32>) -> Self {
        Self {
            group_by_node,
            names: Vec::new(),
        }
    }
}

impl NodeLayout {
    /// Computes the positions again if anything that they depend on has changed.
    pub(super) fn refresh(
        &mut self,
        picture: &PictureProps,
        rings: Option<Rc<Rings>>,
        plan: Option<Rc<SeatPlan>>,
        size: Size,
        is_wide: bool,
    ) {
        let snapshot = &*picture.snapshot;
        let chosen_layout = picture.layout;
        let text_scale = picture.text;
        let node_count = snapshot.nodes.len();
        let grid_columns = layout::grid_columns(snapshot.topology, node_count);
        let sides = &snapshot.sides;
        let is_split = sides.iter().any(|side| *side != sides[0]);
        // Walls need the automatic layout, and not too many sides.
        let has_walls = chosen_layout.is_none()
            && is_split
            && sides.iter().all(|side| (*side as usize) < SIDES_MAX);
        let layout = chosen_layout.unwrap_or(if has_walls {
            Layout::Circle
        } else if is_split {
            Layout::Groups
        } else if grid_columns.is_some() && node_count > layout::LEVEL_NAMES_MAX {
            Layout::Grid
        } else if snapshot.choice.knows_everybody() && node_count > layout::CIRCLE_MAX {
            // Such a room has no links to draw, and without links the forces give a lopsided heap.
            Layout::Grid
        } else {
            Layout::automatic(node_count)
        });
        // In What if the rows keep their length when the picture changes its size.
        let square = picture
            .side
            .map(|_| node_count.saturating_sub(1).isqrt() + 1);
        let grid_columns = grid_columns.or(square);
        let groups = match layout {
            Layout::Groups => groups_of(snapshot),
            _ if has_walls => Groups::lettered(snapshot.sides.to_vec()),
            Layout::Circle | Layout::Grid | Layout::Force => Groups::default(),
        };
        let node_ids: Vec<NodeId> = snapshot.nodes.iter().map(|node| node.id).collect();
        let plan = plan.filter(|plan| {
            chosen_layout.is_none() && layout != Layout::Groups && plan.has_all(&node_ids)
        });
        let named = if node_count <= layout::PLANNED_MAX {
            &snapshot.nodes[..]
        } else {
            &[]
        };
        let inputs = SeatingInputs {
            names: named.iter().map(|node| Rc::clone(&node.name)).collect(),
            layout,
            rings: rings.filter(|_| chosen_layout.is_none() && !is_split && plan.is_none()),
            plan,
            size,
            text_scale,
            is_wide,
            node_ids,
            grid_columns,
            groups,
        };
        if self.inputs.as_ref() == Some(&inputs) {
            return;
        }
        if self.follow_caption(&inputs) {
            self.inputs = Some(inputs);
            return;
        }
        self.fitted_height = size.1;
        self.colour_indexes = Rc::new(colours(snapshot.nodes.iter().map(|node| node.port)));
        if layout == Layout::Force && inputs.rings.is_none() {
            // Coming back from another layout restarts the force layout.
            let was_force = self
                .inputs
                .as_ref()
                .is_some_and(|inputs| inputs.layout == layout);
            if !was_force {
                self.resting_positions.clear();
                self.force_layout = None;
            }
            self.start_force_layout_if_needed(&inputs.node_ids, snapshot);
        } else {
            self.force_layout = None;
        }
        self.inputs = Some(inputs);
        self.compute_seating();
    }

    /// Only stretches planned seats if the caption has gained or lost a line: fitted again, people might jump. Returns whether it did.
    fn follow_caption(&mut self, new: &SeatingInputs) -> bool {
        let seating = &self.unzoomed_seating;
        let is_steady = seating.has_walls()
            || seating.is_ring && seating.seats.len() <= layout::LEVEL_NAMES_MAX;
        let Some(old) = self
            .inputs
            .as_ref()
            .filter(|old| old.plan.is_some() && !is_steady)
        else {
            return false;
        };
        let is_slight = (new.size.1 - self.fitted_height).abs() < 0.1 * self.fitted_height;
        if !is_slight
            || *new
                != (SeatingInputs {
                    size: (old.size.0, new.size.1),
                    ..old.clone()
                })
        {
            return false;
        }
        self.unzoomed_seating =
            new.bodies(self.unzoomed_seating.heightened(new.size.1 - old.size.1));
        true
    }

    /// Starts the force layout from the nodes' last positions, unless all have one or it runs already.
    fn start_force_layout_if_needed(&mut self, node_ids: &[NodeId], snapshot: &Snapshot) {
        let resting_position = |id| self.resting_positions.get(id).copied();
        let start_positions: Vec<Option<Spot>> = node_ids.iter().map(resting_position).collect();
        let placed_count = start_positions.iter().flatten().count();
        if placed_count == node_ids.len()
            || self
                .force_layout
                .as_ref()
                .is_some_and(|(force_nodes, _)| force_nodes == node_ids)
        {
            return;
        }
        // A room of mostly new nodes gets a new layout.
        let start_positions = if placed_count * 2 < node_ids.len() {
            Vec::new()
        } else {
            start_positions
        };
        let links = snapshot.links.iter().map(|&(a, b, _)| (a, b));
        self.force_layout = Some((
            node_ids.to_vec(),
            Force::new(node_ids.len(), links, &start_positions),
        ));
    }

    /// Returns whether the force layout is still running.
    pub(super) fn is_settling(&self) -> bool {
        self.force_layout.is_some()
    }

    /// Runs the force layout for one slice of time, and takes over its positions once it has finished.
    pub(super) fn advance_force_layout(&mut self) {
        let Some((nodes, force)) = &mut self.force_layout else {
            return;
        };
        if force.work(layout::force::SLICE) {
            let positions = force.places().iter().copied();
            self.resting_positions = nodes.iter().copied().zip(positions).collect();
            self.force_layout = None;
            self.compute_seating();
        }
    }

    /// Returns whether the nodes sit in rings around the origin of followed news.
    pub(super) fn has_rings(&self) -> bool {
        self.inputs.as_ref().is_some_and(|it| it.rings.is_some())
    }

    /// Computes the positions for the current inputs.
    fn compute_seating(&mut self) {
        let Some(inputs) = &self.inputs else {
            return;
        };
        self.ring_borders.clear();
        if let Some(rings) = &inputs.rings {
            let seated = rings.seated(inputs.size, inputs.text_scale);
            self.unzoomed_seating = inputs.bodies(seated.seating);
            self.ring_borders = seated.borders;
            return;
        }
        if let Some(plan) = &inputs.plan {
            let ids = &inputs.node_ids;
            let sides = &inputs.groups.group_by_node;
            self.unzoomed_seating = inputs.bodies(if sides.is_empty() {
                plan.seated(ids, inputs.size, inputs.text_scale, inputs.is_wide)
            } else {
                plan.seated_apart(ids, sides, inputs.size, inputs.text_scale)
            });
            return;
        }
        let node_count = inputs.node_ids.len();
        let resting_position = |id| self.resting_positions.get(id).copied();
        let resting_positions: Vec<Spot> = inputs
            .node_ids
            .iter()
            .filter_map(resting_position)
            .collect();
        self.unzoomed_seating = inputs.bodies(match inputs.layout {
            Layout::Groups => layout::groups(
                &inputs.groups.group_by_node,
                &inputs.groups.names,
                inputs.size,
            ),
            _ if !inputs.groups.group_by_node.is_empty() => {
                apart(&inputs.groups.group_by_node, inputs.size, inputs.text_scale)
            }
            Layout::Circle if inputs.is_wide => widened(
                layout::circular(node_count, inputs.size, inputs.text_scale),
                inputs.size,
                inputs.text_scale,
            ),
            Layout::Circle => layout::circular(node_count, inputs.size, inputs.text_scale),
            Layout::Force if resting_positions.len() == node_count => {
                layout::settled(&resting_positions, inputs.size)
            }
            // Until the force layout has finished.
            Layout::Force | Layout::Grid => {
                layout::grid(node_count, inputs.size, inputs.grid_columns)
            }
        });
    }

    /// Returns the rings on which the nodes sit.
    pub(super) fn rings(&self) -> Option<&Rc<Rings>> {
        self.inputs.as_ref()?.rings.as_ref()
    }

    /// Returns the nodes, in the order of their seats.
    pub(super) fn node_ids(&self) -> &[NodeId] {
        self.inputs.as_ref().map_or(&[], |inputs| &inputs.node_ids)
    }

    /// Returns the plan by which the nodes sit.
    pub(super) fn plan(&self) -> Option<&Rc<SeatPlan>> {
        self.inputs.as_ref()?.plan.as_ref()
    }

    /// Returns the current layout, unless the nodes sit in rings or by a plan.
    pub(super) fn layout(&self) -> Option<Layout> {
        self.inputs
            .as_ref()
            .filter(|inputs| inputs.rings.is_none() && inputs.plan.is_none())
            .map(|inputs| inputs.layout)
    }
}

/// Returns the groups of the layout Groups: the sides of a partition, or else the cities, or else the parts that are connected by links
/// that are not cut.
fn groups_of(snapshot: &Snapshot) -> Groups {
    if !snapshot.sides.is_empty() {
        return Groups::lettered(snapshot.sides.to_vec());
    }
    let cities: Option<Vec<&'static str>> = snapshot.nodes.iter().map(|node| node.city).collect();
    if let Some(cities) = cities.filter(|cities| !cities.is_empty()) {
        let mut names: Vec<&'static str> = Vec::new();
        let mut group_of = |city| {
            let index = names.iter().position(|name| *name == city);
            index.unwrap_or_else(|| {
                names.push(city);
                names.len() - 1
            }) as u32
        };
        let group_by_node = cities.iter().map(|city| group_of(*city)).collect();
        return Groups {
            group_by_node,
            names,
        };
    }
    let is_passable = |(index, (_, _, is_mutual)): &(usize, &(usize, usize, bool))| {
        mark_of(&snapshot.marks, *index).is_none_or(|mark| {
            let [forward, backward] = &mark.ways;
            !forward.is_cut || (*is_mutual && !backward.is_cut)
        })
    };
    let links = snapshot.links.iter().enumerate().filter(is_passable);
    Groups::lettered(layout::components(
        snapshot.nodes.len(),
        links.map(|(_, &(a, b, _))| (a, b)),
    ))
}

/// The thing at a position in the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Hit {
    /// A node, by its index.
    Node(usize),
    /// A message.
    Message(Dot),
    /// A link, by its index.
    Link(usize),
}

impl Hit {
    /// Returns its tooltip.
    pub(super) fn tooltip(self, snapshot: &Snapshot, room: &RoomView) -> String {
        match self {
            Self::Node(index) => snapshot.nodes.get(index).map_or(String::new(), |node| {
                node_description(node, room.shade(index))
            }),
            Self::Message(dot) => {
                let name_at =
                    |index: usize| snapshot.nodes.get(index).map_or("", |node| &*node.name);
                let copy_note = if dot.is_copy { ", a second copy" } else { "" };
                let held_note = if dot.is_held { ", held" } else { "" };
                let from = name_at(dot.from);
                let to = name_at(dot.to);
                format!(
                    "message {}, {from} → {to}{copy_note}{held_note}",
                    dot.number
                )
            }
            Self::Link(index) => link_description(snapshot, index),
        }
    }
}

/// Returns a node's state in words, and how many books it knows, unless the room is about its answer.
pub(super) fn node_description(node: &NodeView, shade: Shade) -> String {
    let state = node_state(node);
    match shade {
        Shade::Answer(_) => state,
        Shade::Person | Shade::Heard(_) => format!("{state}, knows {} of {}", node.knows, node.of),
    }
}

/// Returns a node's name, port, status and faults.
fn node_state(node: &NodeView) -> String {
    let status = match node.status {
        Status::Up => String::new(),
        Status::Frozen | Status::Dead => {
            format!(", {}", status_word(node.status))
        }
    };
    let faults = node.health.signs.iter();
    let faults: String = faults.map(|fault| format!(", {}", fault.word)).collect();
    format!("{} :{}{status}{faults}", node.name, node.port)
}

/// Returns a link's description: its ends, its role and its faults.
pub(super) fn link_description(snapshot: &Snapshot, index: usize) -> String {
    let Some(&(a, b, is_mutual)) = snapshot.links.get(index) else {
        return String::new();
    };
    let name_at = |index: usize| snapshot.nodes.get(index).map_or("", |node| &*node.name);
    let a = name_at(a);
    let b = name_at(b);
    let mut description = if is_mutual {
        format!("{a} and {b} know each other")
    } else {
        format!("{a} knows {b}, but not vice versa")
    };
    if let Some(mark) = mark_of(&snapshot.marks, index) {
        for (direction, (from, to)) in mark.ways.iter().zip([(a, b), (b, a)]) {
            if direction.is_cut {
                description += &format!("; {from} → {to} is cut");
            }
            if let Some(role) = direction.role {
                description += &format!("; {from} → {to} is {role}");
            }
            if direction.is_held {
                description += &format!("; {from} → {to} is held");
            }
            if let Some(latency) = &direction.latency {
                description += &format!("; {from} → {to} takes {latency}");
            }
        }
    }
    description
}

/// Returns what is at a position: a node's disc, else a message, else a node's halo. Messages start and end within the halo,
/// so there they take precedence.
pub(super) fn hit_test(dots: &[Dot], seating: &Bodies, position: Spot) -> Option<Hit> {
    if let Some(node) =
        seating.person_at(position, (NODE_HIT_RADIUS_MIN_PX - seating.disc()).max(0.0))
    {
        return Some(Hit::Node(node));
    }
    if let Some(dot) = message_near(dots, seating, position) {
        return Some(Hit::Message(*dot));
    }
    seating.person_at(position, OUTLINE_PX).map(Hit::Node)
}

/// Returns the nearest message in flight, if it is close enough.
fn message_near<'a>(dots: &'a [Dot], seating: &Bodies, position: Spot) -> Option<&'a Dot> {
    let in_flight = dots.iter().filter(|dot| !dot.is_lost);
    let candidates = in_flight.filter_map(|dot| {
        let gap = distance(Journey::of(seating, dot)?.position(), position);
        (gap <= MESSAGE_HIT_DISTANCE_PX).then_some((gap, dot))
    });
    let nearest = candidates.min_by(|(a, _), (b, _)| a.total_cmp(b));
    nearest.map(|(_, dot)| dot)
}

/// The line along which a message is drawn, and how far it has come.
pub(super) struct Journey {
    pub from: Spot,
    pub to: Spot,
    /// The fraction of the line that it has covered.
    progress: f64,
}

impl Journey {
    /// Returns the journey of a message between the rims of two discs. A wall stops it.
    pub(super) fn of(seating: &Bodies, dot: &Dot) -> Option<Self> {
        let (from, to) = seating.between(dot.from, dot.to)?;
        let progress = match seating.wall_between(from, to) {
            Some(wall_progress) if dot.is_lost => wall_progress,
            // The network may end it after a quarter of its way, so it has to be at the wall by then.
            Some(wall_progress) if dot.progress < 1.0 => {
                wall_progress * (4.0 * dot.progress).min(1.0)
            }
            // A message that waits at a frozen node has crossed before the split.
            Some(_) | None => dot.progress,
        };
        Some(Self { from, to, progress })
    }

    /// Returns the length of the line, in CSS pixels.
    pub(super) fn length(&self) -> f64 {
        distance(self.from, self.to)
    }

    /// Returns the direction as a unit vector.
    pub(super) fn direction(&self) -> (f64, f64) {
        let (dx, dy) = (self.to.x - self.from.x, self.to.y - self.from.y);
        let length = (dx * dx + dy * dy).sqrt().max(1e-9);
        (dx / length, dy / length)
    }

    /// Returns the message's position: a little to the right of the line, so that messages that meet do not cover each other.
    pub(super) fn position(&self) -> Spot {
        const OFFSET_PX: f64 = 3.5;
        let on_line = self.from.towards(self.to, self.progress);
        let (unit_x, unit_y) = self.direction();
        Spot::at(
            on_line.x - unit_y * OFFSET_PX,
            on_line.y + unit_x * OFFSET_PX,
        )
    }
}
