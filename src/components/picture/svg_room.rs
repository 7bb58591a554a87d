//! Rooms of up to a hundred nodes: nodes and links as elements that can be clicked, reached by keyboard and read aloud.

use std::rc::Rc;

use yew::prelude::*;

use super::exchange;
use super::names::NamePlacement;
use super::scene::mark_of;
use super::svg_person::{Notes, SvgPerson};
use crate::analysis::highlight::Highlights;
use crate::analysis::news::Audience;
use crate::analysis::snapshot::{CutLinks, LinkMark, NodeView, Status};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::{line_path, view_box};
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, Seating, Spot, between_discs, distance, px, segment};
use crate::draw::labels::notes::Note;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::picture::implied_links::is_implied;
use crate::page::picture::suspicions::Suspicion;
use crate::page::room::view::RoomView;
use crate::page::subject::following::UNFOLLOWED_MAX;

/// The size of the origin of followed news, relative to other dots.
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
    pub seating: Rc<Bodies>,
    /// The words beside pills.
    pub notes: Rc<Vec<Option<Note>>>,
    /// The positions of the names beside dots.
    pub name_placements: Rc<Vec<NamePlacement>>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub highlights: Rc<Highlights>,
    /// The picture's size.
    pub size: (f64, f64),
    /// What the playground draws attention to.
    pub room_view: Rc<RoomView>,
    /// It leaves the element ids to the other picture in *What if*.
    pub omits_element_ids: bool,
}

/// The links, and the nodes on a layer of their own: messages pass between the two.
#[component]
pub(super) fn SvgRoom(props: &SvgRoomProps) -> Html {
    let nodes = &props.nodes;
    let (width, height) = props.size;
    let pills = props.seating.pills.as_ref();
    let selected_index = nodes
        .iter()
        .position(|node| Some(node.id) == props.selected);
    let seated_count = nodes.len().min(props.seating.seats.len());
    let people = (0..seated_count).map(|index| person(props, index, selected_index));

    html! {
        <>
            { links_layer(props, selected_index) }
            <svg
                class="room"
                style={pills.map(|pills| format!("font-size: {}px", px(pills.font)))}
                width={px(width)}
                height={px(height)}
                viewBox={view_box(props.size)}
                role="group"
                aria-label="Picture of the room: arrow keys go from node to node, plus and minus zoom"
            >
                if let Some(pills) = pills { <Notes notes={&props.notes} font={pills.note_font} /> }
                <>{ for people }</>
            </svg>
        </>
    }
}

/// Returns the audience of the followed news; `None` while an exchange is shown instead.
fn shown_audience(room_view: &RoomView) -> Option<&Audience> {
    if room_view.exchange.is_some() {
        return None;
    }

    let followed = room_view.followed_news.as_ref()?;
    Some(&followed.audience)
}

/// The node with this index, at its seat.
fn person(props: &SvgRoomProps, index: usize, selected_index: Option<usize>) -> Html {
    let dispatch = &props.dispatch;
    let node = &props.nodes[index];
    let highlights = &props.highlights;
    let seating = &props.seating;
    let room_view = &props.room_view;
    let exchange = room_view.exchange.as_deref();

    let is_selected = selected_index == Some(index);
    let is_pill = seating.pills.is_some();
    let is_origin = shown_audience(room_view).is_some_and(|audience| audience.origin == index);
    let scale = if is_origin && !is_pill {
        ORIGIN_SCALE
    } else {
        1.0
    };
    let (width, height) = seating.size(index);
    let name_placement = props
        .name_placements
        .get(index)
        .copied()
        .unwrap_or(NamePlacement::Hidden);
    let belief = room_view
        .followed_news
        .as_ref()
        .and_then(|followed| followed.beliefs.get(index)?.as_ref());

    html! {
        <SvgPerson
            key={key_of(node.id)}
            {dispatch}
            node={Rc::clone(node)}
            doubt_counts={props.room_view.doubt_counts(&props.doubt_counts, index)}
            side={props.sides.get(index).copied().filter(|_| seating.clusters.is_empty())}
            colour_index={props.colour_indexes.get(index).copied().unwrap_or_default()}
            seat={seating.seats[index]}
            size={(width * scale, height * scale)}
            {is_pill}
            belief={belief.map(|line| line.text.clone())}
            shade={room_view.shade(index)}
            {name_placement}
            {is_selected}
            is_tab_stop={is_selected || (selected_index.is_none() && index == 0)}
            is_highlighted={highlights.has_node(node.id)}
            is_bystander={exchange.is_some_and(|exchange| exchange.is_bystander(index))}
            link_words={props.link_words.get(index).cloned().unwrap_or_default()}
            remark={highlights.note(node.id).cloned()}
            omits_element_ids={props.omits_element_ids}
        />
    }
}

/// The layer below the nodes: the borders of groups, the links, the suspicions, and the ways of the followed news.
fn links_layer(props: &SvgRoomProps, selected_index: Option<usize>) -> Html {
    let nodes = &props.nodes;
    let highlights = &props.highlights;
    let links = &props.links;
    let link_marks = &props.link_marks;
    let seating = &props.seating;
    let room_view = &props.room_view;
    let exchange = room_view.exchange.as_deref();
    let followed = room_view
        .followed_news
        .as_ref()
        .filter(|_| exchange.is_none());
    let node_ids: Rc<Vec<NodeId>> = Rc::new(nodes.iter().map(|node| node.id).collect());
    let statuses: Vec<Status> = nodes.iter().map(|node| node.status).collect();

    html! {
        <svg class="room-links layer" viewBox={view_box(props.size)} aria-hidden="true">
            { group_borders(seating) }
            if links.is_empty() && !room_view.implied_links.is_empty() {
                { line_path("implied-links", room_view.implied_links.iter().copied(), seating) }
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
                {statuses}
                cuts={&room_view.cuts}
                highlights={Rc::clone(highlights)}
            />
            if !room_view.suspicions.is_empty() { { suspicion_lines(&room_view.suspicions, seating) } }
            if let Some(followed) = followed { { line_path("ways", followed.ways.iter().copied(), seating) } }
        </svg>
    }
}

/// A line from each node that doubts another to that one, with a sign: a question mark while it only suspects.
fn suspicion_lines(suspicions: &[Suspicion], seating: &Bodies) -> Html {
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
pub(super) fn suspicion_line(suspicion: &Suspicion, seating: &Bodies) -> Option<[Spot; 3]> {
    let (from, to) = seating.between(suspicion.from, suspicion.about)?;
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
    seating: Rc<Bodies>,
    selected_index: Option<usize>,
    node_ids: Rc<Vec<NodeId>>,
    statuses: Vec<Status>,
    cuts: Rc<CutLinks>,
    highlights: Rc<Highlights>,
}

/// The links: a line each, with an arrow if only one end knows the other, marked if it has a fault. Separate from the nodes, which
/// change far more often.
#[component]
fn Links(props: &LinksProps) -> Html {
    let links = &props.links;
    let link_marks = &props.link_marks;
    let seating = &props.seating;
    let selected_index = props.selected_index;
    let node_ids = &props.node_ids;
    let highlights = &props.highlights;
    let ends =
        |a: usize, b: usize| Some((seating.seats.get(a)?.place, seating.seats.get(b)?.place));
    let is_implied = is_implied(node_ids.len(), links.len(), link_marks);
    let lines = links.iter().enumerate().filter(|(index, _)| !is_implied(*index)).filter_map(|(index, &(a, b, is_mutual))| {
        let mark = mark_of(link_marks, index);
        let (from, to) = ends(a, b)?;
        let statuses = [*props.statuses.get(a)?, *props.statuses.get(b)?];
        // Only dead nodes still know the link.
        let is_abandoned = statuses[0] == Status::Dead && (!is_mutual || statuses[1] == Status::Dead);
        let is_broken = statuses != [Status::Up; 2] || props.cuts.loses_all(a, b);
        let touches_selected = selected_index == Some(a) || selected_index == Some(b);
        let is_highlighted = highlights.has_link(*node_ids.get(a)?, *node_ids.get(b)?);
        let class = classes!(
            "link",
            seating.wall_between(from, to).map(|_| "across"),
            is_abandoned.then_some("gone"),
            is_broken.then_some("broken"),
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
    // Without these, a tree or a mesh that has lost a node would look like islands that nothing connects.
    let is_unused = |(index, (a, b, _)): &(usize, &(usize, usize, bool))| {
        is_implied(*index)
            && node_ids.len() <= UNFOLLOWED_MAX
            && [a, b]
                .iter()
                .all(|end| props.statuses.get(**end) == Some(&Status::Up))
    };
    let unused = links
        .iter()
        .enumerate()
        .filter(is_unused)
        .map(|(_, &(a, b, _))| (a, b));
    let one_way = links
        .iter()
        .enumerate()
        .filter(|(index, (a, _, is_mutual))| {
            !is_mutual
                && !is_implied(*index)
                && props
                    .statuses
                    .get(*a)
                    .is_some_and(|status| *status != Status::Dead)
        });
    let arrows: String = one_way
        .filter_map(|(_, &(a, b, _))| seating.between(a, b))
        .filter(|&(from, to)| seating.wall_between(from, to).is_none())
        .map(|(from, to)| arrowhead(from, to))
        .collect();
    let shows_latency =
        link_marks.iter().filter(|mark| mark.is_slow()).count() <= LATENCY_LABELS_MAX;
    let symbols = link_marks.iter().filter_map(|mark| {
        let &(a, b, _) = links.get(mark.link)?;
        let (from, to) =
            seating.between(a, b).filter(|&(from, to)| seating.wall_between(from, to).is_none())?;
        Some(
            html! { <g key={key_of(mark.link)}>{ for link_symbols(mark, from, to, shows_latency) }</g> },
        )
    });
    // Where almost everyone knows everyone, the lines would hide the rest.
    let links_per_node = links.len() as f64 / node_ids.len().max(1) as f64;
    let fade_style =
        (links_per_node > 4.0).then(|| format!("--faint: {:.2}", (1.2 / links_per_node).min(0.2)));
    html! {
        <>
            { line_path("implied-links", unused, seating) }
            <g class={classes!("links", (links.len() <= FEW_LINKS_MAX).then_some("few"))} style={fade_style}>
                { for lines }
                <path class="link-directions" d={arrows} />
            </g>
            <g class="link-signs">{ for symbols }</g>
        </>
    }
}

/// Returns the path of an arrowhead in the middle of a line, which points to its end.
fn arrowhead(from: Spot, to: Spot) -> String {
    const ARM_PX: f64 = 4.5;
    let length = distance(from, to).max(1.0);
    let (x, y) = (
        (to.x - from.x) / length * ARM_PX,
        (to.y - from.y) / length * ARM_PX,
    );
    let tip = from.towards(to, 0.55);
    let arm = |side: f64| {
        segment(
            (tip.x - 1.5 * x - side * y, tip.y - 1.5 * y + side * x),
            (tip.x, tip.y),
        )
    };
    arm(1.0) + &arm(-1.0)
}

/// The most links that keep their full contrast while news is followed. More would hide its way.
const FEW_LINKS_MAX: usize = 70;
/// The most links that show their latency; if there are more, pointing at one shows it.
const LATENCY_LABELS_MAX: usize = 40;

/// Returns the symbols for each direction of a link, near its end: a bar if it is cut, two if it is held, and its latency if that differs
/// from the others'.
fn link_symbols(mark: &LinkMark, from: Spot, to: Spot, shows_latency: bool) -> Vec<Html> {
    let mut symbols = Vec::new();
    for (direction, (from, to)) in mark.ways.iter().zip([(from, to), (to, from)]) {
        let length = distance(from, to).max(1e-9);
        let (unit_x, unit_y) = ((to.x - from.x) / length, (to.y - from.y) / length);
        // This far before the end, on the right of the line, where the messages are.
        let point_before_end = |pixels: f64| {
            let share = 1.0 - (pixels / length).min(0.5);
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
