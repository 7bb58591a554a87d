//! Rooms of up to a hundred nodes: nodes and links as elements that can be clicked, reached by keyboard and read aloud.

use std::rc::Rc;

use yew::prelude::*;

use super::exchange;
use super::names::{NamePlacement, short_name};
use super::scene::{mark_of, node_description};
use crate::components::widgets::handlers::select_node_on_key;
use crate::components::widgets::icons::status_word;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::{arc_path, line_path, view_box};
use crate::display::geometry::{
    Area, HALO, NAME_BELOW, RIM, Seat, Seating, Spot, between_discs, distance, on_circle, px,
    segment,
};
use crate::display::highlight::{Highlights, Pointed};
use crate::display::people::{colour_class, initial};
use crate::display::question::Verdict;
use crate::display::snapshot::{Knowledge, LinkMark, NodeView, Status};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::room::following::UNFOLLOWED_MAX;
use crate::page::room::implied_links::is_implied;
use crate::page::room::shade::Shade;
use crate::page::room::suspicions::Suspicion;
use crate::page::room_context::RoomContext;

/// The smallest disc that shows the number of its side: its radius in CSS pixels.
const SIDE_BADGE_RADIUS_MIN_PX: f64 = 9.0;
/// The smallest disc that shows the number of waiting messages: its radius in CSS pixels.
const WAITING_BADGE_RADIUS_MIN_PX: f64 = 12.0;
/// The horizontal and vertical distance of a badge from the centre of its disc, relative to the radius.
const BADGE_OFFSET: f64 = 0.95;
/// The radius of the largest badge, in CSS pixels.
const BADGE_RADIUS_PX: f64 = 9.0;
/// The size of the origin of followed news, relative to other discs.
const ORIGIN_SCALE: f64 = 1.3;

/// Properties of [`SvgRoom`].
#[derive(PartialEq, Properties)]
pub(super) struct SvgRoomProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The nodes.
    pub nodes: Vec<Rc<NodeView>>,
    /// The links, as indexes of two nodes, and whether both know each other.
    pub links: Rc<Vec<(usize, usize, bool)>>,
    /// The links of each node in words.
    pub link_words: Rc<Vec<String>>,
    /// The roles and faults of links.
    pub link_marks: Rc<Vec<LinkMark>>,
    /// For each node, the number of others that suspect it, and the number that think it is dead.
    pub doubt_counts: Rc<Vec<[u32; 2]>>,
    /// The side of the partition that each node is on; empty without a partition.
    pub sides: Rc<Vec<u32>>,
    /// The colour of each node.
    pub colour_indexes: Rc<Vec<usize>>,
    /// The nodes' positions.
    pub seating: Rc<Seating>,
    /// The positions of their names.
    pub name_placements: Rc<Vec<NamePlacement>>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub highlights: Rc<Highlights>,
    /// The picture's size.
    pub size: (f64, f64),
    /// What the playground draws attention to.
    pub room_context: RoomContext,
    /// It leaves the element ids to the other picture in Compare.
    pub omits_element_ids: bool,
}

/// The nodes and links.
#[component]
pub(super) fn SvgRoom(props: &SvgRoomProps) -> Html {
    let (dispatch, nodes, highlights) = (&props.dispatch, &props.nodes, &props.highlights);
    let (links, link_marks, seating) = (&props.links, &props.link_marks, &props.seating);
    let (width, height) = props.size;
    let selected_index = nodes
        .iter()
        .position(|node| Some(node.id) == props.selected);
    let radius = seating.disc();
    let has_selection = selected_index.is_some();
    let room_context = &props.room_context;
    let exchange = room_context.exchange.as_deref();
    let audience = room_context
        .followed_news
        .as_ref()
        .filter(|_| exchange.is_none())
        .map(|followed| &followed.audience);
    let discs = nodes
        .iter()
        .zip(&seating.seats)
        .enumerate()
        .map(|(index, (node, seat))| {
            let is_selected = selected_index == Some(index);
            let name_placement = props.name_placements.get(index).copied().unwrap_or(NamePlacement::Hidden);
            html! {
                <SvgNode
                    key={key_of(node.id)}
                    {dispatch}
                    node={Rc::clone(node)}
                    doubt_counts={props.doubt_counts.get(index).copied().unwrap_or_default()}
                    side={props.sides.get(index).copied().filter(|_| seating.clusters.is_empty())}
                    colour_indexes={&props.colour_indexes}
                    {index}
                    seat={*seat}
                    radius={if audience.is_some_and(|audience| audience.origin == index) { radius * ORIGIN_SCALE } else { radius }}
                    shade={room_context.shade(index)}
                    {name_placement}
                    {is_selected}
                    is_tab_stop={is_selected || (!has_selection && index == 0)}
                    is_highlighted={highlights.has_node(node.id)}
                    is_bystander={exchange.is_some_and(|exchange| exchange.is_bystander(index))}
                    link_words={props.link_words.get(index).cloned().unwrap_or_default()}
                    note={highlights.note(node.id).cloned()}
                    omits_element_ids={props.omits_element_ids}
                />
            }
        });
    let node_ids: Rc<Vec<NodeId>> = Rc::new(nodes.iter().map(|node| node.id).collect());
    let is_dead_by_node: Vec<bool> = nodes
        .iter()
        .map(|node| node.status == Status::Dead)
        .collect();
    html! {
        <svg
            class="room"
            width={px(width)}
            height={px(height)}
            viewBox={view_box(props.size)}
            role="group"
            aria-label="Picture of the room: arrow keys go from node to node, plus and minus zoom"
        >
            { group_borders(seating) }
            if links.is_empty() && !room_context.implied_links.is_empty() {
                { line_path("implied-links", room_context.implied_links.iter().copied(), seating) }
            }
            if let Some(exchange) = exchange {
                { exchange::links(exchange, seating) }
            }
            <Links
                {links}
                {link_marks}
                {seating}
                {selected_index}
                {node_ids}
                {is_dead_by_node}
                highlights={Rc::clone(highlights)}
            />
            if !room_context.suspicions.is_empty() { { suspicion_lines(&room_context.suspicions, seating) } }
            if let Some(audience) = audience { { line_path("ways", audience.ways(), seating) } }
            { for discs }
        </svg>
    }
}

/// A line from each node that doubts another to that one, with a sign: a question mark while it only suspects.
fn suspicion_lines(suspicions: &[Suspicion], seating: &Seating) -> Html {
    let lines = suspicions.iter().filter_map(|suspicion| {
        let [from, symbol_position, to] = suspicion_line(suspicion, seating)?;
        Some(html! {
            <g class={classes!("suspicion", suspicion.is_final.then_some("condemned"))}>
                <line x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
                <circle cx={px(symbol_position.x)} cy={px(symbol_position.y)} r="0.75em" />
                <text x={px(symbol_position.x)} y={px(symbol_position.y)} dy="0.35em">
                    { if suspicion.is_final { "×" } else { "?" } }
                </text>
            </g>
        })
    });
    html! { <g class="suspicions" aria-hidden="true">{ for lines }</g> }
}

/// Returns the start of a suspicion's line, the place of its sign, and its end.
pub(super) fn suspicion_line(suspicion: &Suspicion, seating: &Seating) -> Option<[Spot; 3]> {
    let (from, to) = (
        seating.seats.get(suspicion.from)?,
        seating.seats.get(suspicion.about)?,
    );
    let (from, to) = between_discs(from.place, to.place, seating.disc() * RIM);
    Some([from, from.towards(to, 0.4), to])
}

/// The walls of a partition, and the name of each side.
fn walls_and_side_names(seating: &Seating) -> Html {
    let walls = seating.walls().into_iter().map(|(from, to)| {
        let (from, to) = between_discs(from, to, 6.0);
        html! { <line class="wall" x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} /> }
    });
    let names = seating.clusters.iter().map(|cluster| {
        let Area { left, top, .. } = cluster.area;
        html! { <text class="side-name" x={px(left + 10.0)} y={px(top + 6.0)} dy="1em">{ &cluster.label }</text> }
    });
    html! { <g class="walls">{ for walls }{ for names }</g> }
}

/// The walls between groups of nodes or the frames around them, with their labels.
pub(super) fn group_borders(seating: &Seating) -> Html {
    /// The most groups with a box around them.
    const GROUP_BOXES_MAX: usize = 60;
    if seating.has_walls() {
        return walls_and_side_names(seating);
    }
    let boxes = seating.clusters.iter().take(GROUP_BOXES_MAX).map(|cluster| {
        let area = cluster.area;
        html! {
            <g class="cluster">
                <rect x={px(area.left)} y={px(area.top)} width={px(area.width)} height={px(area.height)} rx="8" />
                <text x={px(area.left + 8.0)} y={px(area.top + 16.0)}>
                    { &*cluster.label }
                    <tspan class="size">{ format!(" · {}", cluster.count) }</tspan>
                </text>
            </g>
        }
    });
    html! { <g class="clusters">{ for boxes }</g> }
}

#[derive(PartialEq, Properties)]
struct LinksProps {
    links: Rc<Vec<(usize, usize, bool)>>,
    link_marks: Rc<Vec<LinkMark>>,
    seating: Rc<Seating>,
    selected_index: Option<usize>,
    node_ids: Rc<Vec<NodeId>>,
    /// Whether each node is dead.
    is_dead_by_node: Vec<bool>,
    highlights: Rc<Highlights>,
}

/// The links: a line each, dashed if only one end knows the other, marked if it has a fault. Separate from the nodes, which change far
/// more often.
#[component]
fn Links(props: &LinksProps) -> Html {
    let (links, link_marks, seating) = (&props.links, &props.link_marks, &props.seating);
    let (selected_index, node_ids, highlights) =
        (props.selected_index, &props.node_ids, &props.highlights);
    let ends =
        |a: usize, b: usize| Some((seating.seats.get(a)?.place, seating.seats.get(b)?.place));
    let is_implied = is_implied(node_ids.len(), links.len(), link_marks);
    let lines = links.iter().enumerate().filter(|(index, _)| !is_implied(*index)).filter_map(|(index, &(a, b, is_mutual))| {
        let mark = mark_of(link_marks, index);
        let (from, to) = ends(a, b)?;
        // Only dead nodes still know the link.
        let is_abandoned = *props.is_dead_by_node.get(a)? && (!is_mutual || *props.is_dead_by_node.get(b)?);
        let touches_selected = selected_index == Some(a) || selected_index == Some(b);
        let is_highlighted = highlights.has_link(*node_ids.get(a)?, *node_ids.get(b)?);
        let class = classes!(
            "link",
            seating.wall_between(from, to).map(|_| "across"),
            (!is_mutual).then_some("one-way"),
            is_abandoned.then_some("gone"),
            mark.is_some_and(LinkMark::is_of_use).then_some("of-use"),
            mark.is_some_and(LinkMark::is_spare).then_some("spare"),
            mark.is_some_and(LinkMark::is_slow).then_some("slow"),
            mark.is_some_and(LinkMark::is_held).then_some("held"),
            mark.is_some_and(LinkMark::is_cut).then_some("cut"),
            touches_selected.then_some("lit"),
            is_highlighted.then_some("pointed"),
        );
        Some(html! {
            <line key={key_of(a << 16 | b)} {class} x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
        })
    });
    let shows_latency =
        link_marks.iter().filter(|mark| mark.is_slow()).count() <= LATENCY_LABELS_MAX;
    let symbols = link_marks.iter().filter_map(|mark| {
        let &(a, b, _) = links.get(mark.link)?;
        let (from, to) =
            ends(a, b).filter(|&(from, to)| seating.wall_between(from, to).is_none())?;
        let disc_radius = seating.disc();
        Some(
            html! { <g key={key_of(mark.link)}>{ for link_symbols(mark, from, to, disc_radius, shows_latency) }</g> },
        )
    });
    // Where almost everyone knows everyone, the lines would hide the rest.
    let links_per_node = links.len() as f64 / node_ids.len().max(1) as f64;
    let fade_style =
        (links_per_node > 4.0).then(|| format!("--faint: {:.2}", (1.2 / links_per_node).min(0.2)));
    html! {
        <>
            <g class={classes!("links", (links.len() <= FEW_LINKS_MAX).then_some("few"))} style={fade_style}>
                { for lines }
            </g>
            <g class="link-signs">{ for symbols }</g>
        </>
    }
}

/// The most links that keep their full contrast while news is followed. More would hide its way.
const FEW_LINKS_MAX: usize = 30;
/// The most links that show their latency; if there are more, pointing at one shows it.
const LATENCY_LABELS_MAX: usize = 40;

/// Returns the symbols for each direction of a link, near its end: a bar if it is cut, two if it is held, and its latency if that differs
/// from the others'.
fn link_symbols(
    mark: &LinkMark,
    from: Spot,
    to: Spot,
    disc_radius: f64,
    shows_latency: bool,
) -> Vec<Html> {
    let mut symbols = Vec::new();
    for (direction, (from, to)) in mark.ways.iter().zip([(from, to), (to, from)]) {
        let length = distance(from, to).max(1e-9);
        let (unit_x, unit_y) = ((to.x - from.x) / length, (to.y - from.y) / length);
        // This far before the end, on the right of the line, where the messages are.
        let point_before_end = |pixels: f64| {
            let share = 1.0 - ((disc_radius * RIM + pixels) / length).min(0.5);
            let point = from.towards(to, share);
            (point.x - unit_y * 3.5, point.y + unit_x * 3.5)
        };
        let bar = |(x, y): (f64, f64)| {
            segment(
                (x - unit_y * 6.0, y + unit_x * 6.0),
                (x + unit_y * 6.0, y - unit_x * 6.0),
            )
        };
        if direction.is_cut {
            symbols.push(html! { <path class="sign-cut" d={bar(point_before_end(10.0))} /> });
        }
        if direction.is_held {
            symbols.push(html! {
                <path class="sign-held" d={format!("{}{}", bar(point_before_end(17.0)), bar(point_before_end(22.0)))} />
            });
        }
        if let Some(latency) = direction.latency.as_ref().filter(|_| shows_latency) {
            let (x, y) = point_before_end(length * 0.3);
            symbols.push(html! { <text class="sign-slow" x={px(x)} y={px(y)} dy="0.35em">{ &**latency }</text> });
        }
    }
    symbols
}

#[derive(PartialEq, Properties)]
struct SvgNodeProps {
    dispatch: Callback<Action>,
    node: Rc<NodeView>,
    /// The number of others that suspect it, and the number that think it is dead.
    doubt_counts: [u32; 2],
    side: Option<u32>,
    /// The colour of each node in the room.
    colour_indexes: Rc<Vec<usize>>,
    /// The index of this node.
    index: usize,
    seat: Seat,
    radius: f64,
    name_placement: NamePlacement,
    is_selected: bool,
    is_tab_stop: bool,
    is_highlighted: bool,
    /// It has no part in the exchange that is under way.
    is_bystander: bool,
    shade: Shade,
    link_words: String,
    /// A text beside its name.
    note: Option<Rc<str>>,
    /// It leaves its element id to the other picture.
    omits_element_ids: bool,
}

/// A node: a disc, a ring for what it knows, its name. The picture handles the clicks.
#[component]
fn SvgNode(props: &SvgNodeProps) -> Html {
    let (node, seat, side, radius) = (&props.node, props.seat, props.side, props.radius);
    let (id, is_selected, doubt_counts) = (node.id, props.is_selected, props.doubt_counts);
    let node_count = props.colour_indexes.len();
    let onkeydown = select_node_on_key(&props.dispatch, id);
    let class = classes!(
        "node",
        status_word(node.status),
        props
            .colour_indexes
            .get(props.index)
            .copied()
            .map(colour_class),
        is_selected.then_some("selected"),
        props.is_highlighted.then_some("lit"),
        props.is_bystander.then_some("bystander"),
        props.shade.class(),
    );
    // Names begin outside the halo.
    let badge_offset = (radius * BADGE_OFFSET)
        .min(radius * HALO - BADGE_RADIUS_PX)
        .max(0.0);
    let has_knowledge_ring = props.shade == Shade::Person;
    let centre_symbol = match (props.shade, node.status) {
        // In a larger room the initials would only distract from who has heard.
        (Shade::Heard(_), Status::Up) if node_count > UNFOLLOWED_MAX => Html::default(),
        (
            Shade::Answer(Some(Verdict {
                figure: Some(figure),
                ..
            })),
            Status::Up,
        ) => disc_text(figure.to_string(), radius),
        _ => initial_or_status_symbol(node, radius),
    };
    html! {
        <g
            {class}
            transform={format!("translate({} {})", px(seat.place.x), px(seat.place.y))}
            role="button"
            tabindex={if props.is_tab_stop { "0" } else { "-1" }}
            id={(!props.omits_element_ids).then(|| format!("disc-{}", id.0))}
            aria-pressed={is_selected.to_string()}
            {onkeydown}
            data-point={Pointed::Node(id).to_string()}
        >
            <title>{ accessible_name(props) }</title>
            if has_knowledge_ring { <circle class="ground" r={px(radius * RIM + ring_width(radius))} /> }
            <circle class="halo" r={px(radius * HALO)} />
            <circle class="disc" r={px(radius)} />
            if has_knowledge_ring { { knowledge_ring(node, &props.colour_indexes, radius) } }
            { doubt_arcs(doubt_counts, node_count, radius) }
            { centre_symbol }
            if let Some(side) = side.filter(|_| radius >= SIDE_BADGE_RADIUS_MIN_PX) {
                <g
                    class="side"
                    transform={format!("translate({} {})", px(-badge_offset), px(badge_offset.min(radius * RIM - BADGE_RADIUS_PX)))}
                >
                    <circle r="8" />
                    <text dy="0.35em">{ side + 1 }</text>
                </g>
            }
            if !node.health.signs.is_empty() {
                <g class="ailing" transform={format!("translate({0} {0})", px(-badge_offset))}>
                    <circle r="8" />
                    <text dy="0.35em">{ "!" }</text>
                </g>
            }
            if node.waiting > 0 && radius >= WAITING_BADGE_RADIUS_MIN_PX { { waiting_badge(node.waiting, radius) } }
            { name_text(node, props.note.as_deref(), props.name_placement, seat.outward, radius) }
        </g>
    }
}

/// The number of messages that wait for a node. The badge lies on the lower edge of the disc, inside the halo, where no name is.
fn waiting_badge(count: usize, radius: f64) -> Html {
    let width = 0.9 + 0.6 * f64::from(count.ilog10() + 1);
    let style = format!("--size: {}px", px((radius * 0.6).max(11.0)));
    html! {
        <g class="waiting" {style} transform={format!("translate(0 {})", px(radius * BADGE_OFFSET))}>
            <rect
                x={format!("{:.2}em", -width / 2.0)}
                y="-0.6em"
                width={format!("{width:.1}em")}
                height="1.2em"
                rx="0.6em"
            />
            <text dy="0.35em">{ count }</text>
        </g>
    }
}

/// Returns all that the picture shows of a node, in words.
fn accessible_name(props: &SvgNodeProps) -> String {
    let mut clauses = vec![node_description(&props.node)];
    if let Shade::Answer(Some(Verdict {
        figure: Some(figure),
        ..
    })) = props.shade
    {
        clauses.push(format!("answers {figure}"));
    }
    clauses.extend(
        [props.shade.words(), props.note.as_deref()]
            .into_iter()
            .flatten()
            .map(str::to_owned),
    );

    format!(
        "{}{}; {}",
        clauses.join("; "),
        doubt_clause(props.doubt_counts),
        props.link_words
    )
}

/// Returns the number of others that doubt a node, as a clause that follows its label.
fn doubt_clause([suspecter_count, thinks_dead_count]: [u32; 2]) -> String {
    match (suspecter_count, thinks_dead_count) {
        (0, 0) => String::new(),
        (suspecter_count, 0) => format!("; suspected by {suspecter_count}"),
        (0, thinks_dead_count) => format!("; thought dead by {thinks_dead_count}"),
        (suspecter_count, thinks_dead_count) => {
            format!("; suspected by {suspecter_count}, thought dead by {thinks_dead_count}")
        }
    }
}

/// Others' opinions of a node: an arc for the share of them that think it is dead, followed by one for those that suspect it.
fn doubt_arcs(
    [suspecter_count, thinks_dead_count]: [u32; 2],
    node_count: usize,
    radius: f64,
) -> Html {
    if suspecter_count + thinks_dead_count == 0 {
        return Html::default();
    }
    // Outside the ring for what it knows.
    let arc_radius = radius * RIM + 6.0;
    let share = |count: u32| f64::from(count) / (node_count as f64 - 1.0).max(1.0);
    let dead_share = share(thinks_dead_count).min(1.0);
    let doubting_share = (dead_share + share(suspecter_count)).min(1.0);
    html! {
        <>
            if doubting_share > dead_share {
                <path class="opinion" d={arc_path(arc_radius, dead_share, doubting_share)} />
            }
            if dead_share > 0.0 {
                <path class="opinion condemned" d={arc_path(arc_radius, 0.0, dead_share)} />
            }
        </>
    }
}

/// Returns the width of the ring around a disc.
fn ring_width(radius: f64) -> f64 {
    (radius * 0.22).clamp(1.5, 5.5)
}

/// A node's knowledge: in small rooms a segment in the colour of each origin, in large ones an arc for the share.
fn knowledge_ring(node: &NodeView, colour_indexes: &[usize], radius: f64) -> Html {
    let (ring_radius, line_width) = (radius * RIM, ring_width(radius));
    if node.segments.is_empty() {
        let share = f64::from(node.knows) / f64::from(node.of.max(1));
        return html! {
            <>
                <circle class="track" r={px(ring_radius)} stroke-width={px(line_width)} />
                if share > 0.0 {
                    <path class="arc" d={arc_path(ring_radius, 0.0, share)} stroke-width={px(line_width)} />
                }
            </>
        };
    }
    let segment_count = node.segments.len() as f64;
    // The round ends reach into the gaps.
    let gap = line_width * 0.85 / (std::f64::consts::TAU * ring_radius);
    let segments = node.segments.iter().zip(colour_indexes).enumerate().map(
        |(index, (knowledge, colour_index))| {
            let (from, to) = (
                index as f64 / segment_count + gap,
                (index + 1) as f64 / segment_count - gap,
            );
            let (state_class, line_width) = match knowledge {
                Knowledge::Nothing => ("unknown", line_width),
                Knowledge::Older => ("older", line_width / 2.0),
                Knowledge::Newest => ("newest", line_width),
            };
            html! {
                <path
                    key={key_of(index)}
                    class={classes!("ring-part", state_class, colour_class(*colour_index))}
                    d={arc_path(ring_radius, from, to)}
                    stroke-width={px(line_width)}
                />
            }
        },
    );
    html! { <g class="segments">{ for segments }</g> }
}

/// An initial or a number in a disc, if it fits.
fn disc_text(text: String, radius: f64) -> Html {
    let radius_min = (4.5 * text.chars().count() as f64).max(9.0);
    html! {
        if radius >= radius_min {
            <text class="count initial" dy="0.35em" style={format!("--size: {}px", px((radius * 0.8).max(12.0)))}>
                { text }
            </text>
        }
    }
}

/// The initial of a node that is up, a snowflake if it is frozen, a cross if it is dead.
fn initial_or_status_symbol(node: &NodeView, radius: f64) -> Html {
    let symbol = |path: String, line_width: f64| {
        html! { <path class="sign" d={path} stroke-width={px(line_width.max(1.2))} /> }
    };
    match node.status {
        Status::Up => disc_text(initial(&node.name), radius),
        Status::Frozen => symbol(snowflake_path(radius * 0.58), radius * 0.085),
        Status::Dead => {
            let arm = radius * 0.38;
            symbol(
                segment((-arm, -arm), (arm, arm)) + &segment((arm, -arm), (-arm, arm)),
                radius * 0.14,
            )
        }
    }
}

/// Returns the path of six spokes, each with two branches.
fn snowflake_path(radius: f64) -> String {
    let spoke = |index: u8| {
        let turn = f64::from(index) / 6.0;
        let branch_point = on_circle(turn, radius * 0.55);
        let branches = [-0.06, 0.06]
            .map(|spread| segment(branch_point, on_circle(turn + spread, radius * 0.9)));
        segment((0.0, 0.0), on_circle(turn, radius)) + &branches.concat()
    };
    (0..6).map(spoke).collect()
}

/// A node's name, followed by a note if it has one. `outward_degrees` is the direction away from the centre of the ring.
fn name_text(
    node: &NodeView,
    note: Option<&str>,
    name_placement: NamePlacement,
    outward_degrees: f64,
    radius: f64,
) -> Html {
    let note = note.map(|note| html! { <tspan class="beside">{ format!(" {note}") }</tspan> });
    match name_placement {
        NamePlacement::Hidden => Html::default(),
        NamePlacement::AtOffset { x, y } => html! {
            <text translate="no" class="name" x={px(x)} y={px(y)}>{ short_name(node) }{ for note }</text>
        },
        NamePlacement::Radial => {
            let offset = radius * 1.8 + 2.0;
            // On the left half the text is turned around, so that it is not upside down.
            let (angle, x, anchor) = if outward_degrees.abs() > 90.0 {
                (outward_degrees - 180.0, -offset, "end")
            } else {
                (outward_degrees, offset, "start")
            };
            html! {
                <text
                    translate="no"
                    class="name ray"
                    transform={format!("rotate({})", px(angle))}
                    x={px(x)}
                    dy="0.35em"
                    text-anchor={anchor}
                >
                    { short_name(node) }
                    { for note }
                </text>
            }
        }
        NamePlacement::Below => html! {
            <text translate="no" class="name below" y={px(radius * RIM + NAME_BELOW)} dy="0.85em">
                { short_name(node) }
                { for note }
            </text>
        },
    }
}
