//! Rooms of up to a hundred nodes: nodes and links as elements that can be clicked, reached by keyboard and read aloud.

use std::rc::Rc;

use yew::prelude::*;

use super::following::ways;
use super::scene::{Naming, label, mark_of, short_name};
use crate::components::room::card::side_class;
use crate::components::room::context::RoomContext;
use crate::components::widgets::handlers::select_by_key;
use crate::components::widgets::icons::word;
use crate::display::following::UNFOLLOWED_MAX;
use crate::display::geometry::{
    Area, HALO, NAME_BELOW, RIM, Seat, Seating, Spot, between_discs, on_circle, px, segment,
};
use crate::display::highlight::{Highlights, Pointed};
use crate::display::people::{colour_class, initial};
use crate::display::question::Verdict;
use crate::display::shade::Shade;
use crate::display::snapshot::{Knowledge, LinkMark, NodeView, Status};
use crate::display::suspicions::Suspicion;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::notices::side_letter;

/// The smallest disc that shows the letter of its side, in CSS pixels; a smaller one shows only the colour.
const SIDE_FROM: f64 = 9.0;
/// The size of the origin of followed news, relative to other discs.
const ORIGIN: f64 = 1.3;

/// Properties of [`Room`].
#[derive(PartialEq, Properties)]
pub(super) struct RoomProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The nodes.
    pub nodes: Vec<Rc<NodeView>>,
    /// The links, as indexes of two nodes, and whether both know each other.
    pub links: Rc<Vec<(usize, usize, bool)>>,
    /// The links' faults.
    pub marks: Rc<Vec<LinkMark>>,
    /// The number of others that doubt each node, as in the snapshot.
    pub doubts: Rc<Vec<[u32; 2]>>,
    /// The side of the partition that each node is on; empty without a partition.
    pub sides: Rc<Vec<u32>>,
    /// The colour of each node.
    pub colours: Rc<Vec<usize>>,
    /// The nodes' positions.
    pub seating: Rc<Seating>,
    /// The positions of their names.
    pub named: Rc<Vec<Naming>>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The picture's size.
    pub size: (f64, f64),
    pub focus: RoomContext,
    /// It takes no commands, and leaves the element ids to the other picture.
    pub is_passive: bool,
}

/// The nodes and links.
#[component]
pub(super) fn Room(props: &RoomProps) -> Html {
    let (dispatch, nodes, lit) = (&props.dispatch, &props.nodes, &props.lit);
    let (links, marks, seating, size) = (&props.links, &props.marks, &props.seating, props.size);
    let selected_at = nodes
        .iter()
        .position(|node| Some(node.id) == props.selected);
    let radius = seating.disc();
    let is_one_selected = selected_at.is_some();
    let focus = &props.focus;
    let audience = focus.followed.as_ref().map(|followed| &followed.audience);
    let discs = nodes
        .iter()
        .zip(&seating.seats)
        .enumerate()
        .map(|(at, (node, seat))| {
            let is_selected = selected_at == Some(at);
            let naming = props.named.get(at).copied().unwrap_or(Naming::Nowhere);
            html! {
                <Disc
                    key={node.id.0}
                    {dispatch}
                    node={Rc::clone(node)}
                    doubts={props.doubts.get(at).copied().unwrap_or_default()}
                    side={props.sides.get(at).copied().filter(|_| !seating.has_walls())}
                    colours={&props.colours}
                    {at}
                    seat={*seat}
                    radius={if audience.is_some_and(|it| it.origin == at) { radius * ORIGIN } else { radius }}
                    shade={focus.shade(at)}
                    {naming}
                    {is_selected}
                    is_stop={is_selected || (!is_one_selected && at == 0)}
                    is_lit={lit.has_node(node.id)}
                    note={lit.note(node.id).cloned()}
                    is_passive={props.is_passive}
                />
            }
        });
    let ids: Rc<Vec<NodeId>> = Rc::new(nodes.iter().map(|node| node.id).collect());
    let dead: Vec<bool> = nodes
        .iter()
        .map(|node| node.status == Status::Dead)
        .collect();
    html! {
        <svg
            class="room"
            width={px(size.0)}
            height={px(size.1)}
            viewBox={format!("0 0 {} {}", px(size.0), px(size.1))}
            role="group"
            aria-label="Picture of the room: arrow keys go from node to node, plus and minus zoom"
        >
            { clusters(seating) }
            if links.is_empty() && !focus.implied_links.is_empty() { { implied_links(&focus.implied_links, seating) } }
            <Links {links} {marks} {seating} {selected_at} {ids} {dead} lit={Rc::clone(lit)} />
            if !focus.suspicions.is_empty() { { suspicions(&focus.suspicions, seating) } }
            if let Some(audience) = audience { { ways(audience, seating) } }
            { for discs }
        </svg>
    }
}

/// A faint line for each pair of nodes.
#[inline(never)]
fn implied_links(pairs: &[(usize, usize)], seating: &Seating) -> Html {
    let place = |at: usize| {
        seating
            .seats
            .get(at)
            .map(|seat| (seat.place.x, seat.place.y))
    };
    let lines = pairs
        .iter()
        .filter_map(|&(a, b)| Some(segment(place(a)?, place(b)?)));
    html! { <path class="implied-links" d={lines.collect::<String>()} /> }
}

/// A line from each node that doubts another to that one, with a sign: a question mark while it only suspects.
#[inline(never)]
fn suspicions(all: &[Suspicion], seating: &Seating) -> Html {
    let lines = all.iter().filter_map(|suspicion| {
        let (from, to) = (seating.seats.get(suspicion.from)?, seating.seats.get(suspicion.about)?);
        let (from, to) = between_discs(from.place, to.place, seating.disc() * RIM);
        let sign = from.towards(to, 0.4);
        Some(html! {
            <g class={classes!("suspicion", suspicion.is_final.then_some("condemned"))}>
                <line x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
                <circle cx={px(sign.x)} cy={px(sign.y)} r="0.75em" />
                <text x={px(sign.x)} y={px(sign.y)} dy="0.35em">{ if suspicion.is_final { "×" } else { "?" } }</text>
            </g>
        })
    });
    html! { <g class="suspicions" aria-hidden="true">{ for lines }</g> }
}

/// The walls of a partition, and the letter of each side.
fn walls(seating: &Seating) -> Html {
    let walls = seating.walls().into_iter().map(|(from, to)| {
        let (from, to) = between_discs(from, to, 6.0);
        html! { <line class="wall" x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} /> }
    });
    let letters = seating.clusters.iter().map(|cluster| {
        let Area { left, top, .. } = cluster.area;
        html! { <text class="side-name" x={px(left + 10.0)} y={px(top + 6.0)} dy="1em">{ &cluster.label }</text> }
    });
    html! { <g class="walls">{ for walls }{ for letters }</g> }
}

/// The walls between groups of nodes or the frames around them, with their labels.
pub(super) fn clusters(seating: &Seating) -> Html {
    /// The most groups with a frame.
    const FRAMES_MAX: usize = 60;
    if seating.has_walls() {
        return walls(seating);
    }
    let frames = seating.clusters.iter().take(FRAMES_MAX).map(|cluster| {
        let area = cluster.area;
        html! {
            <g key={cluster.label.clone()} class="cluster">
                <rect x={px(area.left)} y={px(area.top)} width={px(area.width)} height={px(area.height)} rx="8" />
                <text x={px(area.left + 8.0)} y={px(area.top + 16.0)}>
                    { &*cluster.label }
                    <tspan class="size">{ format!(" · {}", cluster.count) }</tspan>
                </text>
            </g>
        }
    });
    html! { <g class="clusters">{ for frames }</g> }
}

#[derive(PartialEq, Properties)]
struct LinksProps {
    links: Rc<Vec<(usize, usize, bool)>>,
    marks: Rc<Vec<LinkMark>>,
    seating: Rc<Seating>,
    selected_at: Option<usize>,
    ids: Rc<Vec<NodeId>>,
    /// Whether each node is dead.
    dead: Vec<bool>,
    lit: Rc<Highlights>,
}

/// The links: a line each, dashed if only one end knows the other, marked if it has a fault. Separate from the nodes, which change far
/// more often.
#[component]
fn Links(props: &LinksProps) -> Html {
    let (links, marks, seating) = (&props.links, &props.marks, &props.seating);
    let (selected_at, ids, lit) = (props.selected_at, &props.ids, &props.lit);
    let ends =
        |a: usize, b: usize| Some((seating.seats.get(a)?.place, seating.seats.get(b)?.place));
    let lines = links.iter().enumerate().filter_map(|(at, &(a, b, both))| {
        let mark = mark_of(marks, at);
        let (from, to) = ends(a, b)?;
        // Only the dead remember it.
        let is_gone = *props.dead.get(a)? && (!both || *props.dead.get(b)?);
        let is_of_selected = selected_at == Some(a) || selected_at == Some(b);
        let is_pointed = lit.has_link(*ids.get(a)?, *ids.get(b)?);
        let class = classes!(
            "link",
            seating.wall_between(from, to).map(|_| "across"),
            (!both).then_some("one-way"),
            is_gone.then_some("gone"),
            mark.is_some_and(LinkMark::is_of_use).then_some("of-use"),
            mark.is_some_and(LinkMark::is_spare).then_some("spare"),
            mark.is_some_and(LinkMark::is_slow).then_some("slow"),
            mark.is_some_and(LinkMark::is_held).then_some("held"),
            mark.is_some_and(LinkMark::is_cut).then_some("cut"),
            is_of_selected.then_some("lit"),
            is_pointed.then_some("pointed"),
        );
        Some(html! { <line key={a << 16 | b} {class} x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} /> })
    });
    let tells_latency = marks.iter().filter(|mark| mark.is_slow()).count() <= LATENCIES_MAX;
    let signs = marks.iter().filter_map(|mark| {
        let &(a, b, _) = links.get(mark.link)?;
        let (from, to) =
            ends(a, b).filter(|&(from, to)| seating.wall_between(from, to).is_none())?;
        let disc = seating.disc();
        Some(
            html! { <g key={mark.link}>{ for way_signs(mark, from, to, disc, tells_latency) }</g> },
        )
    });
    // Where almost everyone knows everyone, the lines would hide the rest.
    let links_per_node = links.len() as f64 / ids.len().max(1) as f64;
    let dense =
        (links_per_node > 4.0).then(|| format!("--faint: {:.2}", (1.2 / links_per_node).min(0.2)));
    html! { <><g class="links" style={dense}>{ for lines }</g><g class="link-signs">{ for signs }</g></> }
}

/// The most links that show their latency; if there are more, pointing at one shows it.
const LATENCIES_MAX: usize = 40;

/// Returns the signs of a link in one direction, near its end: a bar if it is cut, two if it is held, and its latency if that differs
/// from the others'.
fn way_signs(mark: &LinkMark, from: Spot, to: Spot, disc: f64, tells_latency: bool) -> Vec<Html> {
    let mut signs = Vec::new();
    for (way, (from, to)) in mark.ways.iter().zip([(from, to), (to, from)]) {
        let length = crate::display::geometry::distance(from, to).max(1e-9);
        let (ax, ay) = ((to.x - from.x) / length, (to.y - from.y) / length);
        // This far before the end, on the right of the line, where the messages are.
        let before = |pixels: f64| {
            let share = 1.0 - ((disc * RIM + pixels) / length).min(0.5);
            let at = from.towards(to, share);
            (at.x - ay * 3.5, at.y + ax * 3.5)
        };
        let bar = |(x, y): (f64, f64)| {
            segment((x - ay * 6.0, y + ax * 6.0), (x + ay * 6.0, y - ax * 6.0))
        };
        if way.is_cut {
            signs.push(html! { <path class="sign-cut" d={bar(before(10.0))} /> });
        }
        if way.is_held {
            signs.push(html! { <path class="sign-held" d={format!("{}{}", bar(before(17.0)), bar(before(22.0)))} /> });
        }
        if let Some(latency) = way.latency.as_ref().filter(|_| tells_latency) {
            let (x, y) = before(length * 0.3);
            signs.push(html! { <text class="sign-slow" x={px(x)} y={px(y)} dy="0.35em">{ &**latency }</text> });
        }
    }
    signs
}

#[derive(PartialEq, Properties)]
struct DiscProps {
    dispatch: Callback<Action>,
    node: Rc<NodeView>,
    doubts: [u32; 2],
    side: Option<u32>,
    /// The colours of all nodes, and the index of this one.
    colours: Rc<Vec<usize>>,
    at: usize,
    seat: Seat,
    radius: f64,
    naming: Naming,
    is_selected: bool,
    is_stop: bool,
    is_lit: bool,
    shade: Shade,
    note: Option<Rc<str>>,
    is_passive: bool,
}

/// A node: a disc, a ring for what it knows, its name. The picture handles the clicks.
#[component]
fn Disc(props: &DiscProps) -> Html {
    let (node, seat, side, radius) = (&props.node, props.seat, props.side, props.radius);
    let (id, is_selected, doubts, room_size) = (
        node.id,
        props.is_selected,
        props.doubts,
        props.colours.len(),
    );
    let onkeydown = select_by_key(&props.dispatch, id);
    let class = classes!(
        "node",
        word(node.status),
        props.colours.get(props.at).copied().map(colour_class),
        is_selected.then_some("selected"),
        props.is_lit.then_some("lit"),
        side.map(side_class),
        props.shade.class(),
    );
    let state = props
        .shade
        .words()
        .map_or(String::new(), |words| format!("; {words}"));
    let has_ring = props.shade == Shade::Person;
    let face = match (props.shade, node.status) {
        (Shade::Heard(_), Status::Up) if room_size > UNFOLLOWED_MAX => Html::default(),
        (
            Shade::Answer(Some(Verdict {
                figure: Some(figure),
                ..
            })),
            Status::Up,
        ) => lettering(figure.to_string(), radius),
        _ => status_sign(node, radius),
    };
    html! {
        <g
            {class}
            transform={format!("translate({} {})", px(seat.place.x), px(seat.place.y))}
            role="button"
            tabindex={if props.is_stop { "0" } else { "-1" }}
            id={(!props.is_passive).then(|| format!("disc-{}", id.0))}
            aria-pressed={is_selected.to_string()}
            {onkeydown}
            data-point={Pointed::Node(id).to_string()}
        >
            <title>{ label(node) + &state + &doubted(doubts) }</title>
            if has_ring { <circle class="ground" r={px(radius * RIM + thickness(radius))} /> }
            <circle class="halo" r={px(radius * HALO)} />
            <circle class="disc" r={px(radius)} />
            if has_ring { { knowledge(node, &props.colours, radius) } }
            { opinions(doubts, room_size, radius) }
            { face }
            { name(node, props.note.as_deref(), props.naming, seat.outward, radius) }
            if let Some(side) = side.filter(|_| radius >= SIDE_FROM) {
                <g class="side" transform={format!("translate({} {})", px(-radius * 0.95), px(radius * 0.95))}>
                    <circle r="8" />
                    <text dy="0.35em">{ side_letter(side) }</text>
                </g>
            }
            if !node.health.signs.is_empty() {
                <g class="ailing" transform={format!("translate({0} {0})", px(-radius * 0.95))}>
                    <circle r="8" />
                    <text dy="0.35em">{ "!" }</text>
                </g>
            }
            if node.waiting > 0 && (has_ring || radius >= 12.0) {
                <g class="waiting" transform={format!("translate({} {})", px(radius * 0.95), px(-radius * 0.95))}>
                    <circle r="9" />
                    <text dy="0.35em">{ node.waiting }</text>
                </g>
            }
        </g>
    }
}

/// Returns the number of others that doubt a node, to follow its label.
fn doubted([suspect, dead]: [u32; 2]) -> String {
    match (suspect, dead) {
        (0, 0) => String::new(),
        (suspect, 0) => format!("; suspected by {suspect}"),
        (0, dead) => format!("; thought dead by {dead}"),
        (suspect, dead) => format!("; suspected by {suspect}, thought dead by {dead}"),
    }
}

/// Others' opinions of a node: an arc for the share of them that think it is dead, followed by one for those that suspect it.
fn opinions([suspect, dead]: [u32; 2], room_size: usize, radius: f64) -> Html {
    if suspect + dead == 0 {
        return Html::default();
    }
    // Outside the ring for what it knows.
    let outer = radius * RIM + 6.0;
    let share = |many: u32| f64::from(many) / (room_size as f64 - 1.0).max(1.0);
    let dead = share(dead).min(1.0);
    let all = (dead + share(suspect)).min(1.0);
    html! {
        <>
            if all > dead { <path class="opinion" d={arc(outer, dead, all)} /> }
            if dead > 0.0 { <path class="opinion condemned" d={arc(outer, 0.0, dead)} /> }
        </>
    }
}

/// Returns the width of the ring around a disc.
fn thickness(radius: f64) -> f64 {
    (radius * 0.22).clamp(1.5, 5.5)
}

/// A node's knowledge: in small rooms a segment in the colour of each origin, in large ones an arc for the share.
fn knowledge(node: &NodeView, colours: &[usize], radius: f64) -> Html {
    let (outer, wide) = (radius * RIM, thickness(radius));
    if node.segments.is_empty() {
        let share = f64::from(node.knows) / f64::from(node.of.max(1));
        return html! {
            <>
                <circle class="track" r={px(outer)} stroke-width={px(wide)} />
                if share > 0.0 { <path class="arc" d={arc(outer, 0.0, share)} stroke-width={px(wide)} /> }
            </>
        };
    }
    let n = node.segments.len() as f64;
    // The round ends reach into the gaps.
    let gap = wide * 0.85 / (std::f64::consts::TAU * outer);
    let segments = node
        .segments
        .iter()
        .zip(colours)
        .enumerate()
        .map(|(i, (knowledge, colour))| {
            let (from, to) = (i as f64 / n + gap, (i + 1) as f64 / n - gap);
            let (state, wide) = match knowledge {
                Knowledge::Nothing => ("unknown", wide),
                Knowledge::Older => ("older", wide / 2.0),
                Knowledge::Newest => ("newest", wide),
            };
            html! {
                <path
                    key={i}
                    class={classes!("ring-part", state, colour_class(*colour))}
                    d={arc(outer, from, to)}
                    stroke-width={px(wide)}
                />
            }
        });
    html! { <g class="segments">{ for segments }</g> }
}

/// An initial or a number in a disc, if it fits.
fn lettering(text: String, radius: f64) -> Html {
    let least_radius = (4.5 * text.chars().count() as f64).max(9.0);
    html! {
        if radius >= least_radius {
            <text class="count initial" dy="0.35em" style={format!("--size: {}px", px((radius * 0.8).max(12.0)))}>
                { text }
            </text>
        }
    }
}

/// The initial of a node that is up, a snowflake if it is frozen, a cross if it is dead.
fn status_sign(node: &NodeView, radius: f64) -> Html {
    let sign =
        |d: String, wide: f64| html! { <path class="sign" {d} stroke-width={px(wide.max(1.2))} /> };
    match node.status {
        Status::Up => lettering(initial(&node.name), radius),
        Status::Frozen => sign(snowflake(radius * 0.58), radius * 0.085),
        Status::Dead => {
            let s = radius * 0.38;
            sign(
                segment((-s, -s), (s, s)) + &segment((s, -s), (-s, s)),
                radius * 0.14,
            )
        }
    }
}

/// Returns the path of six spokes, each with two branches.
fn snowflake(radius: f64) -> String {
    let spoke = |at: u8| {
        let turn = f64::from(at) / 6.0;
        let fork = on_circle(turn, radius * 0.55);
        let branches =
            [-0.06, 0.06].map(|aside| segment(fork, on_circle(turn + aside, radius * 0.9)));
        segment((0.0, 0.0), on_circle(turn, radius)) + &branches.concat()
    };
    (0..6).map(spoke).collect()
}

fn name(node: &NodeView, note: Option<&str>, naming: Naming, outward: f64, radius: f64) -> Html {
    let note = note.map(|note| html! { <tspan class="beside">{ format!(" {note}") }</tspan> });
    match naming {
        Naming::Nowhere => Html::default(),
        Naming::Level { x, y } => html! {
            <text class="name" x={px(x)} y={px(y)}>{ short_name(node) }{ for note }</text>
        },
        Naming::Ray => {
            let reach = radius * 1.8 + 2.0;
            let (turn, x, anchor) = if outward.abs() > 90.0 {
                (outward - 180.0, -reach, "end")
            } else {
                (outward, reach, "start")
            };
            html! {
                <text
                    class="name ray"
                    transform={format!("rotate({})", px(turn))}
                    x={px(x)}
                    dy="0.35em"
                    text-anchor={anchor}
                >
                    { short_name(node) }
                    { for note }
                </text>
            }
        }
        Naming::Below => html! {
            <text class="name below" y={px(radius * RIM + NAME_BELOW)} dy="0.85em">
                { short_name(node) }
                { for note }
            </text>
        },
    }
}

/// Returns the path of an arc around the centre, from one fraction of a turn to another, clockwise from the top.
fn arc(radius: f64, from: f64, to: f64) -> String {
    if to - from >= 0.9999 {
        return format!(
            "M0 {0}A{1} {1} 0 1 1 0 {1}A{1} {1} 0 1 1 0 {0}",
            px(-radius),
            px(radius)
        );
    }
    let at = |share: f64| on_circle(share, radius);
    let ((x1, y1), (x2, y2)) = (at(from), at(to));
    let is_large = u8::from(to - from > 0.5);
    format!(
        "M{} {}A{r} {r} 0 {is_large} 1 {} {}",
        px(x1),
        px(y1),
        px(x2),
        px(y2),
        r = px(radius)
    )
}
