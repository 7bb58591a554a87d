//! The picture's geometry: the positions of nodes and names, and what is at a position.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::PictureProps;
use crate::display::following::Followed;
use crate::display::geometry::{
    FULL_CARDS_MAX, HALO, LevelName, RIM, Seating, Size, Spot, Viewport, away_from_line,
    between_discs,
};
use crate::display::highlight::{Highlights, Pointed};
use crate::display::layout::figure::width_of;
use crate::display::layout::rings::{RingSeating, Rings};
use crate::display::layout::walls::{SIDES_MAX, apart};
use crate::display::layout::{self, Force, LARGE_TEXT, Layout};
use crate::display::people::{colours, shortened};
use crate::display::question::Verdict;
use crate::display::snapshot::{Dot, LinkMark, NodeView, Snapshot, Status};
use crate::message::NodeId;

/// Larger rooms are drawn on canvases instead of elements.
pub(super) const ELEMENTS_MAX: usize = 100;
/// The distance at which a pointer hits a message, in CSS pixels.
const REACH: f64 = 14.0;
/// The distance at which a pointer hits a link, in CSS pixels.
const LINK_REACH: f64 = 5.0;

/// The scene, without the moving messages.
#[derive(Clone)]
pub(super) struct PictureScene {
    pub snapshot: Rc<Snapshot>,
    pub seating: Rc<Seating>,
    pub selected: Option<NodeId>,
    pub lit: Rc<Highlights>,
    pub size: Size,
    /// The colour of each node.
    pub colours: Rc<Vec<usize>>,
    /// The text size; 1 is the default.
    pub text: f64,
    /// Messages carry their titles if there is room.
    pub has_titles: bool,
    pub is_still: bool,
    pub is_dark: bool,
    /// Nodes and links are drawn on canvases instead of being elements.
    pub is_large: bool,
    pub followed: Option<Rc<Followed>>,
    pub verdicts: Rc<Vec<Option<Verdict>>>,
    /// The nodes sit in rings around the origin of the followed news.
    pub has_rings: bool,
}

impl PictureScene {
    /// Returns whether messages look the same in both.
    pub(super) fn has_messages_of(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.seating, &other.seating)
            && Rc::ptr_eq(&self.lit, &other.lit)
            && self.highlight() == other.highlight()
            && self.colours == other.colours
            && self.is_still == other.is_still
            && self.rumor_colour() == other.rumor_colour()
    }

    /// Returns the colour of the followed news.
    pub(super) fn rumor_colour(&self) -> Option<usize> {
        self.followed.as_ref().map(|followed| followed.colour)
    }

    /// Returns the index of the node whose news is drawn larger.
    pub(super) fn highlight(&self) -> Option<usize> {
        let selected = self.selected?;
        let mut nodes = self.snapshot.nodes.iter();
        nodes.position(|node| node.id == selected)
    }
}

/// Returns whether rumors have the colours of their origins. In larger rooms too many nodes share a colour.
pub(super) fn has_colours(snapshot: &Snapshot) -> bool {
    snapshot.nodes.len() <= FULL_CARDS_MAX
}

/// Returns the mark of a link, by its index.
pub(super) fn mark_of(marks: &[LinkMark], link: usize) -> Option<&LinkMark> {
    let at = marks.binary_search_by_key(&link, |mark| mark.link);
    at.ok().map(|at| &marks[at])
}

/// The nodes' positions, kept from one snapshot to the next.
#[derive(Default)]
pub(super) struct Places {
    /// The positions in the whole picture, without zoom.
    pub whole: Rc<Seating>,
    /// The colour of each node.
    pub colours: Rc<Vec<usize>>,
    /// The radii of the rings around the origin of followed news; empty in other layouts.
    pub radii: Vec<Size>,
    /// The positions in which the force layout has left each node.
    at_rest: BTreeMap<NodeId, Spot>,
    /// The running force layout, and its nodes.
    force: Option<(Vec<NodeId>, Force)>,
    key: Option<SeatingKey>,
}

/// The inputs that the positions depend on.
#[derive(Clone, PartialEq)]
struct SeatingKey {
    layout: Layout,
    /// They take the place of the layout.
    rings: Option<Rc<Rings>>,
    size: Size,
    text: f64,
    nodes: Vec<NodeId>,
    columns: Option<usize>,
    /// The group of each node: of the layout, or else its side if there are walls.
    groups: Vec<u32>,
    /// The names of the groups; if empty, they have letters.
    names: Vec<&'static str>,
}

impl Places {
    /// Updates the positions.
    pub(super) fn refresh(&mut self, picture: &PictureProps, rings: Option<Rc<Rings>>, size: Size) {
        let (snapshot, chosen, text) = (&*picture.snapshot, picture.layout, picture.text);
        let topology = topology(snapshot);
        let n = snapshot.nodes.len();
        let is_grid = matches!(topology, "grid" | "torus" | "imperfect");
        let layout = chosen.unwrap_or(if is_grid && n > layout::LEVEL_NAMES_MAX {
            Layout::Grid
        } else {
            Layout::automatic(n)
        });
        let sides = &snapshot.sides;
        let has_walls = chosen.is_none()
            && n <= layout::CIRCLE_MAX
            && sides.iter().any(|side| *side != sides[0])
            && sides.iter().all(|side| (*side as usize) < SIDES_MAX);
        let (groups, names) = match layout {
            Layout::Groups => groups(snapshot),
            _ if has_walls => (snapshot.sides.to_vec(), Vec::new()),
            Layout::Circle | Layout::Grid | Layout::Force => Default::default(),
        };
        let key = SeatingKey {
            layout,
            rings: rings.filter(|_| chosen.is_none() && !has_walls),
            size,
            text,
            nodes: snapshot.nodes.iter().map(|node| node.id).collect(),
            columns: is_grid.then(|| n.isqrt() + usize::from(n.isqrt().pow(2) < n)),
            groups,
            names,
        };
        if self.key.as_ref() == Some(&key) {
            return;
        }
        self.colours = Rc::new(colours(snapshot.nodes.iter().map(|node| node.port)));
        if layout == Layout::Force && key.rings.is_none() {
            // Choosing the force layout again restarts it.
            let was_force = self.key.as_ref().is_some_and(|key| key.layout == layout);
            if !was_force {
                self.at_rest.clear();
                self.force = None;
            }
            self.start_force_layout(&key.nodes, snapshot);
        } else {
            self.force = None;
        }
        self.key = Some(key);
        self.place();
    }

    fn start_force_layout(&mut self, nodes: &[NodeId], snapshot: &Snapshot) {
        let place = |id| self.at_rest.get(id).copied();
        let known: Vec<Option<Spot>> = nodes.iter().map(place).collect();
        let count = known.iter().flatten().count();
        if count == nodes.len() || self.force.as_ref().is_some_and(|(of, _)| of == nodes) {
            return;
        }
        // A room of mostly new nodes gets a new layout.
        let known = if count * 2 < nodes.len() {
            Vec::new()
        } else {
            known
        };
        let links = snapshot.links.iter().map(|&(a, b, _)| (a, b));
        self.force = Some((nodes.to_vec(), Force::new(nodes.len(), links, &known)));
    }

    /// Returns whether the force layout is still running.
    pub(super) fn is_settling(&self) -> bool {
        self.force.is_some()
    }

    /// Runs the force layout for a while.
    pub(super) fn settle(&mut self) {
        let Some((nodes, force)) = &mut self.force else {
            return;
        };
        if force.work(layout::SLICE) {
            let places = force.places().iter().copied();
            self.at_rest = nodes.iter().copied().zip(places).collect();
            self.force = None;
            self.place();
        }
    }

    fn place(&mut self) {
        let Some(key) = &self.key else {
            return;
        };
        self.radii.clear();
        if let Some(rings) = &key.rings {
            let RingSeating { seating, radii } = rings.seated(key.size, key.text);
            (self.whole, self.radii) = (Rc::new(seating), radii);
            return;
        }
        let n = key.nodes.len();
        let place = |id| self.at_rest.get(id).copied();
        let at_rest: Vec<Spot> = key.nodes.iter().filter_map(place).collect();
        self.whole = Rc::new(match key.layout {
            Layout::Groups => layout::groups(&key.groups, &key.names, key.size),
            _ if !key.groups.is_empty() => apart(&key.groups, key.size, key.text),
            Layout::Circle => layout::circular(n, key.size, key.text),
            Layout::Force if at_rest.len() == n => layout::settled(&at_rest, key.size),
            // Until the force layout has finished.
            Layout::Force | Layout::Grid => layout::grid(n, key.size, key.columns),
        });
    }

    /// Returns the rings on which the nodes sit.
    pub(super) fn rings(&self) -> Option<&Rc<Rings>> {
        self.key.as_ref()?.rings.as_ref()
    }

    /// Returns the current layout, unless the nodes sit in rings.
    pub(super) fn layout(&self) -> Option<Layout> {
        self.key
            .as_ref()
            .filter(|key| key.rings.is_none())
            .map(|key| key.layout)
    }
}

fn topology(snapshot: &Snapshot) -> &str {
    let mut settings = snapshot.settings.iter();
    settings
        .find(|(name, _)| *name == "topology")
        .map_or("", |(_, value)| value)
}

/// Returns the group of each node, and the groups' names unless they have letters. Groups are the sides of a partition, or cities, or the
/// parts connected by links that are not cut.
fn groups(snapshot: &Snapshot) -> (Vec<u32>, Vec<&'static str>) {
    if !snapshot.sides.is_empty() {
        return (snapshot.sides.to_vec(), Vec::new());
    }
    let cities: Option<Vec<&'static str>> = snapshot.nodes.iter().map(|node| node.city).collect();
    if let Some(cities) = cities.filter(|cities| !cities.is_empty()) {
        let mut names: Vec<&'static str> = Vec::new();
        let mut number = |city| {
            let place = names.iter().position(|name| *name == city);
            place.unwrap_or_else(|| {
                names.push(city);
                names.len() - 1
            }) as u32
        };
        let groups = cities.iter().map(|city| number(*city)).collect();
        return (groups, names);
    }
    let is_open = |(at, (_, _, both)): &(usize, &(usize, usize, bool))| {
        mark_of(&snapshot.marks, *at).is_none_or(|mark| {
            let [there, back] = &mark.ways;
            !there.is_cut || (*both && !back.is_cut)
        })
    };
    let links = snapshot.links.iter().enumerate().filter(is_open);
    let apart = layout::components(snapshot.nodes.len(), links.map(|(_, &(a, b, _))| (a, b)));
    (apart, Vec::new())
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
    /// Returns the matching highlight.
    pub(super) fn pointed(self, snapshot: &Snapshot) -> Option<Pointed> {
        let id = |at: usize| snapshot.nodes.get(at).map(|node| node.id);
        Some(match self {
            Self::Node(at) => Pointed::Node(id(at)?),
            Self::Message(dot) => Pointed::Message(dot.number),
            Self::Link(at) => {
                let (a, b, _) = *snapshot.links.get(at)?;
                Pointed::Link(id(a)?, id(b)?)
            }
        })
    }

    /// Returns its tooltip.
    pub(super) fn words(self, snapshot: &Snapshot) -> String {
        match self {
            Self::Node(at) => snapshot
                .nodes
                .get(at)
                .map_or(String::new(), |node| label(node)),
            Self::Message(dot) => {
                let name = |at: usize| snapshot.nodes.get(at).map_or("", |node| &*node.name);
                let copy = if dot.is_copy { ", a second copy" } else { "" };
                let held = if dot.is_held { ", held" } else { "" };
                let (from, to) = (name(dot.from), name(dot.to));
                format!("message {}, {from} → {to}{copy}{held}", dot.number)
            }
            Self::Link(at) => link_words(snapshot, at),
        }
    }
}

/// Returns a node's label: name, port, state, faults, and how much it knows.
pub(super) fn label(node: &NodeView) -> String {
    let status = match node.status {
        Status::Up => String::new(),
        Status::Frozen | Status::Dead => {
            format!(", {}", crate::components::widgets::icons::word(node.status))
        }
    };
    let signs = node.health.signs.iter();
    let signs: String = signs.map(|sign| format!(", {}", sign.word)).collect();
    format!(
        "{} :{}{status}{signs}, knows {} of {}",
        node.name, node.port, node.knows, node.of
    )
}

/// Returns a link's label: its ends and its faults.
pub(super) fn link_words(snapshot: &Snapshot, at: usize) -> String {
    let Some(&(a, b, both)) = snapshot.links.get(at) else {
        return String::new();
    };
    let name = |at: usize| snapshot.nodes.get(at).map_or("", |node| &*node.name);
    let (a, b) = (name(a), name(b));
    let mut words = if both {
        format!("{a} and {b} know each other")
    } else {
        format!("{a} knows {b}, but not vice versa")
    };
    if let Some(mark) = mark_of(&snapshot.marks, at) {
        for (way, (from, to)) in mark.ways.iter().zip([(a, b), (b, a)]) {
            if way.is_cut {
                words += &format!("; {from} → {to} is cut");
            }
            if let Some(role) = way.role {
                words += &format!("; {from} → {to} is {role}");
            }
            if way.is_held {
                words += &format!("; {from} → {to} is held");
            }
            if let Some(latency) = &way.latency {
                words += &format!("; {from} → {to} takes {latency}");
            }
        }
    }
    words
}

/// Returns what is at a position: a node, else a message, else a link. Messages start and end within the ring around a disc; there they
/// take precedence.
pub(super) fn hit(
    snapshot: &Snapshot,
    dots: &[Dot],
    seating: &Seating,
    place: Spot,
) -> Option<Hit> {
    let disc = seating.disc();
    if let Some(node) = seating.nearest(place, disc.max(6.0)) {
        return Some(Hit::Node(node));
    }
    if let Some(dot) = nearest_dot(dots, seating, place) {
        return Some(Hit::Message(*dot));
    }
    if let Some(node) = seating.nearest(place, disc * HALO) {
        return Some(Hit::Node(node));
    }
    let near = snapshot
        .links
        .iter()
        .enumerate()
        .filter_map(|(at, &(a, b, _))| {
            let (from, to) = (seating.seats.get(a)?.place, seating.seats.get(b)?.place);
            let away = away_from_line(place, (from, to));
            (away <= LINK_REACH).then_some((away, at))
        });
    let nearest = near.min_by(|(a, _), (b, _)| a.total_cmp(b));
    nearest.map(|(_, at)| Hit::Link(at))
}

/// Returns the nearest message in flight, if it is close enough.
pub(super) fn nearest_dot<'a>(dots: &'a [Dot], seating: &Seating, place: Spot) -> Option<&'a Dot> {
    let flying = dots.iter().filter(|dot| !dot.is_lost);
    let near = flying.filter_map(|dot| {
        let (from, to, progress) = journey(seating, dot)?;
        let (x, y, _) = lane(from, to, progress);
        let away = (x - place.x).hypot(y - place.y);
        (away <= REACH).then_some((away, dot))
    });
    let nearest = near.min_by(|(a, _), (b, _)| a.total_cmp(b));
    nearest.map(|(_, dot)| dot)
}

/// Returns the ends of a message's way, and the fraction of it at which the message is drawn: a wall stops it.
pub(super) fn journey(seating: &Seating, dot: &Dot) -> Option<(Spot, Spot, f64)> {
    let (from, to) = (seating.seats.get(dot.from)?, seating.seats.get(dot.to)?);
    let (from, to) = between_discs(from.place, to.place, seating.disc() * RIM);
    let progress = match seating.wall_between(from, to) {
        Some(wall) if dot.is_lost => wall,
        Some(wall) => wall.min(dot.progress),
        None => dot.progress,
    };
    Some((from, to, progress))
}

/// Returns a message's position and direction. It travels a little to the right of the straight line, so that messages that meet do not
/// cover each other.
pub(super) fn lane(from: Spot, to: Spot, progress: f64) -> (f64, f64, (f64, f64)) {
    const ASIDE: f64 = 3.5;
    let at = from.towards(to, progress);
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let length = (dx * dx + dy * dy).sqrt().max(1e-9);
    let along = (dx / length, dy / length);
    (at.x - along.1 * ASIDE, at.y + along.0 * ASIDE, along)
}

/// The position of a node's name.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Naming {
    /// Hidden, as there is no room for it.
    Nowhere,
    /// Outside the ring.
    Level {
        /// The horizontal distance from the disc's centre to the text's centre, in CSS pixels.
        x: f64,
        /// The vertical distance from the disc's centre down to the text's baseline, in CSS pixels; negative above it.
        y: f64,
    },
    /// Along the line from the centre of the ring.
    Ray,
    /// Below the disc.
    Below,
}

/// Returns a node's name in the picture. Its tooltip and its card have all of a long one.
pub(super) fn short_name(node: &NodeView) -> String {
    shortened(&node.name, 11)
}

/// The size of names in large text, relative to other text: the style sheet enlarges them on a projector.
const LARGER: f64 = 8.0 / 7.0;

/// Returns the position of each name: in small rooms above and below the ring, in larger ones around it, in other layouts below each disc
/// that has room for it. The names of `first` are placed before the others.
pub(super) fn names(
    picture: &PictureProps,
    seen: &Seating,
    lens: Viewport,
    size: Size,
    first: &[usize],
) -> Vec<Naming> {
    let (snapshot, lit) = (&picture.snapshot, &picture.lit);
    let larger = if picture.text >= LARGE_TEXT {
        LARGER
    } else {
        1.0
    };
    let text = picture.text * larger;
    /// The size of the letters of a name below its disc and of one on a ring, in CSS pixels.
    const LETTER: (f64, f64) = (13.0, 14.0);
    let n = snapshot.nodes.len();
    let letters = |node: &Rc<NodeView>| width_of(&short_name(node));
    let note = |node: &Rc<NodeView>| {
        let note = lit.note(node.id);
        note.map_or(0.0, |note| width_of(note) + 0.3)
    };
    if seen.has_level_names {
        let wide = |node| ((letters(node) + note(node)) * LETTER.1 + 6.0) * text;
        let widths: Vec<f64> = snapshot.nodes.iter().map(wide).collect();
        let places = seen.names_level(&widths, 17.0 * text, size, first);
        let naming = |name: Option<LevelName>| {
            name.map_or(Naming::Nowhere, |LevelName { x, y, .. }| Naming::Level {
                x,
                y,
            })
        };
        return places.into_iter().map(naming).collect();
    }
    if seen.is_ring {
        // In an enlarged picture, once the discs are a line of text apart.
        let is_far_apart = lens != Viewport::default() && seen.spacing >= 16.0 * text;
        let has_room = is_far_apart || lens == Viewport::default() && seen.has_rays;
        // The selected node always has its name, above or below it.
        let beside = |at: usize| {
            let is_below = seen.seats.get(at).is_some_and(|seat| seat.outward > 0.0);
            let far = seen.disc() * RIM + 5.0;
            Naming::Level {
                x: 0.0,
                y: if is_below { far + 12.0 * text } else { -far },
            }
        };
        let naming = |at| match (has_room, first.contains(&at)) {
            (true, _) => Naming::Ray,
            (false, true) => beside(at),
            (false, false) => Naming::Nowhere,
        };
        return (0..n).map(naming).collect();
    }
    let width = |node| (letters(node) * LETTER.0 + 6.0) * text;
    let widths: Vec<f64> = snapshot.nodes.iter().map(width).collect();
    let below = seen.names_below(&widths, 15.0 * text, size, first);
    let naming = |has_room| {
        if has_room {
            Naming::Below
        } else {
            Naming::Nowhere
        }
    };
    below.into_iter().map(naming).collect()
}

/// Names the `first` nodes of a picture with rings even where that covers a disc. In a large room the others have no
/// names until the picture is enlarged: a few at random would only hide the news.
#[inline(never)]
pub(super) fn name_first_nodes(
    named: &mut [Naming],
    picture: &PictureProps,
    seen: &Seating,
    lens: Viewport,
    first: &[usize],
) {
    /// The space of a usual name, in CSS pixels.
    const NAME: Size = (56.0, 15.0);
    if named.len() > FULL_CARDS_MAX && lens == Viewport::default() {
        named.fill(Naming::Nowhere);
    }
    for (nth, &at) in first.iter().enumerate() {
        let is_near = |other: usize| {
            let (here, there) = (seen.seats[at].place, seen.seats[other].place);
            other != at
                && (here.x - there.x).abs() < NAME.0 * picture.text
                && (here.y - there.y).abs() < NAME.1 * picture.text
        };
        if named[at] == Naming::Nowhere && !first[..nth].iter().any(|other| is_near(*other)) {
            for other in (0..named.len()).filter(|other| is_near(*other)) {
                named[other] = Naming::Nowhere;
            }
            named[at] = Naming::Below;
        }
    }
}
