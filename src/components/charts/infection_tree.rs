//! The Tree view: the infection tree of a rumor, with its numbers.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use super::as_table::AsTable;
use super::curves::{replay_progress, rumor_choice};
use crate::base::english::counted;
use crate::base::time::tenths;
use crate::components::widgets::controls::{
    button, heads, index_of, row, save_picture, small, toggle,
};
use crate::components::widgets::handlers::{consume, store_on_click};
use crate::components::widgets::shapes::shapes;
use crate::components::widgets::size::use_size;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::chart::tree::{Across, Drawn, hops};
use crate::display::geometry::px;
use crate::display::highlight::{Highlights, Pointed};
use crate::display::infection_tree::{DRAWN_MAX, Heard, Tree, TreeLayout};
use crate::display::people::Colours;
use crate::message::NodeId;
use crate::page::action::{Action, Figure, FileKind};

/// The height of a name beside its node, in CSS pixels.
const NAME_PX: f64 = 22.0;
/// The namespace of HTML elements within an SVG.
const XHTML: &str = "http://www.w3.org/1999/xhtml";
/// The most rows of the table.
const ROWS_MAX: usize = 400;

/// Properties of [`TreeView`].
#[derive(PartialEq, Properties)]
pub struct TreeViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The tree.
    pub tree: Rc<Tree>,
    /// The rumors to choose from, latest first.
    pub rumors: Rc<Vec<(u64, String)>>,
    /// The traced rumor.
    pub following: Option<u64>,
    /// The horizontal axis.
    pub across: Across,
    /// The progress, in percent, of replaying the run to find the rumor's beginning; `None` if that is not needed.
    pub retold: Option<u64>,
    /// The number of nodes that have heard it by now; the others are drawn hollow.
    pub heard: usize,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// The Tree view.
#[component]
pub fn TreeView(props: &TreeViewProps) -> Html {
    let (dispatch, tree, rumors) = (&props.dispatch, &props.tree, &props.rumors);
    // The rumor, and the node whose subtree is shown alone.
    let below = use_state_eq(|| None::<(u64, NodeId)>);
    let root = below
        .filter(|(rumor, _)| tree.rumor == Some(*rumor))
        .and_then(|(_, id)| tree.nodes.iter().position(|node| node.id == id));
    let latest = [("the rumor with the latest news", Action::Follow(None))];
    if tree.nodes.is_empty() {
        return html! {
            <div class="matrix-room">
                <div class="matrix-top">{ rumor_choice(dispatch, &latest, 0, rumors, props.following) }</div>
                <p class="lanes-note">{ tree.in_words() }</p>
            </div>
        };
    }
    let layout = tree.layout(root);
    let top_tellers = tree.most_children().into_iter().map(|place| {
        let node = &tree.nodes[place];
        let is_too_many = node.below as usize > DRAWN_MAX;
        let onclick = store_on_click(&below, tree.rumor.map(|rumor| (rumor, node.id)));
        html! {
            <li key={node.id.0} data-point={Pointed::Node(node.id).to_string()}>
                <span>
                    { format!("{} told {}, hop {}", node.name, counted(u64::from(node.children), "node"), node.hop) }
                </span>
                <button
                    type="button"
                    class="small"
                    disabled={is_too_many}
                    {onclick}
                    aria-label={format!("Show the {} nodes that heard it through {}", node.below, node.name)}
                >
                    { format!("Show its {}", node.below) }
                </button>
            </li>
        }
    });
    let by = |label, way: Across| {
        let action = Some(Action::Across(way));
        toggle(dispatch, "small", label, props.across == way, action)
    };
    html! {
        <div class="matrix-room tree-room">
            <Toolbar class="matrix-top" label="Tree">
                { rumor_choice(dispatch, &latest, 0, rumors, props.following) }
                <div class="across" role="group" aria-label="From left to right">
                    { by("By hop", Across::Hops) }
                    { by("By time", Across::Time) }
                </div>
                { replay_progress(props.retold) }
                if let Some(root) = root {
                    <span>
                        { format!("Heard through {}. ", tree.nodes[root].name) }
                        <button type="button" class="small" onclick={store_on_click(&below, None)}>
                            { "Show all" }
                        </button>
                    </span>
                }
                <p
                    class="matrix-legend"
                    aria-hidden="true"
                >
                    <span class="tree-key">{ "heard it first" }</span>
                    <span class="tree-key again">{ "repeat" }</span>
                    <span class="tree-key future">{ "in the future" }</span>
                </p>
            </Toolbar>
            <p class="lanes-note" id="tree-numbers">{ numbers(tree, props.retold.is_some()) }</p>
            <div class="tree-parts">
                if let Some(layout) = layout {
                    <Drawing
                        {dispatch}
                        {tree}
                        layout={Rc::new(layout)}
                        across={props.across}
                        heard={props.heard}
                        selected={props.selected}
                        lit={&props.lit}
                    />
                } else {
                    <div class="tree-scroll">
                        <p class="lanes-note">
                            { format!("A tree of more than {DRAWN_MAX} nodes is too large to draw. Choose a part of it.") }
                        </p>
                        <h2>{ "Nodes that reached the most others" }</h2>
                        <ul class="fertile">{ for top_tellers }</ul>
                    </div>
                }
                <div class="tree-side">
                    <h2>{ "By hop" }</h2>
                    <Hops {tree} />
                    <details class="chart-more">
                        <summary>{ "What the numbers mean" }</summary>
                        { small("note", "Last delivery hop (LDH): the most links that any first copy crossed. \
                            Relative message redundancy (RMR): messages / (nodes reached - 1) - 1; \
                            0 if there was no repeat. Both as defined in Leitão, Pereira and Rodrigues, Epidemic \
                            broadcast trees (Plumtree), 2007.") }
                    </details>
                    { table_and_files(dispatch, tree) }
                </div>
            </div>
        </div>
    }
}

fn numbers(tree: &Tree, is_retold: bool) -> String {
    let numbers = tree.numbers_in_words();
    let missing = if tree.is_whole || is_retold {
        ""
    } else {
        " · the log no longer has its beginning"
    };
    format!("{numbers}{missing}")
}

#[derive(PartialEq, Properties)]
struct HopsProps {
    tree: Rc<Tree>,
}

/// The number of nodes at each hop, as a bar chart.
#[component]
fn Hops(props: &HopsProps) -> Html {
    let room = use_node_ref();
    let (width, _) = use_size(&room);
    let counts = props.tree.by_hop();
    let height = counts.len() as f64 * 22.0;
    let said: Vec<String> = counts
        .iter()
        .enumerate()
        .map(|(hop, count)| format!("hop {hop}: {count}"))
        .collect();
    html! {
        <div class="chart-room" ref={room} style={format!("height: {}px", px(height))}>
            if width > 0.0 {
                <svg
                    class="chart-drawing"
                    width={px(width)}
                    height={px(height)}
                    role="img"
                    aria-label={format!("Nodes by hop. {}.", said.join(", "))}
                >
                    { shapes(&hops(&props.tree, width, 0.0)) }
                </svg>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct DrawingProps {
    dispatch: Callback<Action>,
    tree: Rc<Tree>,
    layout: Rc<TreeLayout>,
    across: Across,
    heard: usize,
    selected: Option<NodeId>,
    lit: Rc<Highlights>,
}

/// Returns the node that an arrow key moves the focus to.
fn seat_after_key(tree: &Tree, layout: &TreeLayout, seat: usize, key: &str) -> Option<usize> {
    let place = layout.seats[seat].place;
    let of = |place: usize| layout.seats.iter().position(|seat| seat.place == place);
    match key {
        "ArrowLeft" => of(tree.nodes[place].parent?),
        "ArrowRight" => layout
            .seats
            .iter()
            .position(|seat| tree.nodes[seat.place].parent == Some(place)),
        "ArrowDown" => (seat + 1 < layout.seats.len()).then_some(seat + 1),
        "ArrowUp" => seat.checked_sub(1),
        "Home" => Some(0),
        "End" => layout.seats.len().checked_sub(1),
        _ => None,
    }
}

#[component]
fn Drawing(props: &DrawingProps) -> Html {
    let (dispatch, tree, layout, lit) = (&props.dispatch, &props.tree, &props.layout, &props.lit);
    let room = use_node_ref();
    let size = use_size(&room);
    let colours = use_context::<Colours>().unwrap_or_default();
    // The node that has the Tab stop.
    let at = use_state_eq(|| None::<NodeId>);
    let drawn = Drawn::new(tree, layout, props.across, size, 0.0);
    let focused = at.or(props.selected);
    let ids = layout.seats.iter().map(|seat| tree.nodes[seat.place].id);
    let focused = index_of(ids.map(Some), focused);
    let branches = (0..layout.seats.len()).filter_map(|seat| {
        let place = layout.seats[seat].place;
        let node = &tree.nodes[place];
        let d = drawn.branch(tree, layout, seat)?;
        let is_lit = lit.has_message(node.message);
        let is_future = place >= props.heard;
        Some(html! {
            <path
                key={node.id.0}
                {d}
                class={classes!("branch", is_lit.then_some("lit"), is_future.then_some("future"))}
                data-point={Pointed::Message(node.message).to_string()}
            />
        })
    });
    let nodes = layout.seats.iter().enumerate().map(|(seat, of)| {
        let node = &tree.nodes[of.place];
        let (x, y) = drawn.places[seat];
        let id = node.id;
        let is_selected = props.selected == Some(id);
        let onkeydown = {
            let (dispatch, tree, layout, at, room) = (
                dispatch.clone(),
                Rc::clone(tree),
                Rc::clone(layout),
                at.clone(),
                room.clone(),
            );
            Callback::from(move |event: KeyboardEvent| {
                let key = event.key();
                if matches!(key.as_str(), "Enter" | " ") {
                    dispatch.emit(Action::Select(Some(id)));
                } else if let Some(to) = seat_after_key(&tree, &layout, seat, &key) {
                    let id = tree.nodes[layout.seats[to].place].id;
                    at.set(Some(id));
                    focus(&room, id);
                } else {
                    return;
                }
                consume(&event);
            })
        };
        let onclick = {
            let (dispatch, at) = (dispatch.clone(), at.clone());
            Callback::from(move |_: MouseEvent| {
                at.set(Some(id));
                dispatch.emit(Action::Select(Some(id)));
            })
        };
        let class = classes!(
            "tree-node",
            colours.class(id),
            is_selected.then_some("selected"),
            lit.has_node(id).then_some("lit"),
            (of.place >= props.heard).then_some("future"),
        );
        let said = AttrValue::from(accessible_name(tree, node));
        html! {
            <g
                key={id.0}
                id={format!("tree-{}", id.0)}
                {class}
                role="treeitem"
                aria-level={(of.depth + 1).to_string()}
                aria-selected={is_selected.to_string()}
                tabindex={if seat == focused { "0" } else { "-1" }}
                aria-label={&said}
                data-point={Pointed::Node(id).to_string()}
                {onkeydown}
                {onclick}
            >
                <title>{ said }</title>
                <circle cx={px(x)} cy={px(y)} r={if drawn.is_named { "7" } else { "2.6" }} />
                if drawn.is_named {
                    <rect class="grasp" x={px(x - 12.0)} y={px(y - 12.0)} width="24" height="24" />
                    { name(&drawn, seat, node) }
                }
            </g>
        }
    });
    html! {
        <div class="tree-scroll" ref={room.clone()}>
            if size.0 > 0.0 {
                <svg
                    class="tree-drawing"
                    width={px(drawn.size.0)}
                    height={px(drawn.size.1)}
                    role="tree"
                    aria-label={tree.in_words()}
                >
                    <g aria-hidden="true">{ shapes(&drawn.behind) }</g>
                    <g aria-hidden="true">{ for branches }</g>
                    { for nodes }
                </svg>
            }
        </div>
    }
}

fn focus(room: &NodeRef, id: NodeId) {
    let room = room.cast::<Element>();
    let found = room.and_then(|room| room.query_selector(&format!("#tree-{}", id.0)).ok()?);
    if let Some(node) = found.and_then(|element| element.dyn_into::<SvgElement>().ok()) {
        // It has a tab index, so it can take the focus.
        let _ = node.focus();
    }
}

/// A node's name, and the number of further copies it received. A name that is too long ends in an ellipsis.
fn name(drawn: &Drawn, seat: usize, node: &Heard) -> Html {
    let (x, wide) = drawn.name_room(seat);
    let (_, y) = drawn.places[seat];
    html! {
        <foreignObject class="tree-name" x={px(x)} y={px(y - NAME_PX / 2.0)} width={px(wide)} height={px(NAME_PX)}>
            <div xmlns={XHTML}>
                <span class="whole">{ &*node.name }</span>
                if node.repeats > 0 { <span class="repeats">{ format!("\u{a0}+{}", node.repeats) }</span> }
            </div>
        </foreignObject>
    }
}

/// Returns a node's accessible name, with how it heard the rumor.
fn accessible_name(tree: &Tree, node: &Heard) -> String {
    let repeats = match node.repeats {
        0 => String::new(),
        n => format!(", and {} after that", counted(u64::from(n), "repeat")),
    };
    // The visible text comes first, as it is written.
    let name = match node.repeats {
        0 => node.name.to_string(),
        n => format!("{} +{n}", node.name),
    };
    match node.parent {
        None => format!("{name}: began it at {}{repeats}", tenths(node.at)),
        Some(parent) => format!(
            "{name}: from {} at {}, hop {}{repeats}",
            tree.nodes[parent].name,
            tenths(node.at),
            node.hop
        ),
    }
}

fn table_and_files(dispatch: &Callback<Action>, tree: &Rc<Tree>) -> Html {
    let csv = Action::Download(FileKind::TreeTable);
    let saves = html! { <>{ button(dispatch, "small", "Save as CSV", csv) }{ save_picture(dispatch, Figure::Tree) }</> };
    let tree = Rc::clone(tree);
    let table = Callback::from(move |()| table(&tree));
    html! { <AsTable {saves} label="The tree, as a table" {table} /> }
}

fn table(tree: &Tree) -> Html {
    let rows = tree.nodes.iter().take(ROWS_MAX).map(|node| {
        let parent = node.parent.map_or("-".into(), |parent| {
            AttrValue::from(tree.nodes[parent].name.to_string())
        });
        let name = format!("{}:{}", node.name, node.id.port().unwrap_or_default());
        let counts =
            [node.hop, node.repeats, node.children].map(|n| ("number", n.to_string().into()));
        let cells = [("", parent), ("number", tenths(node.at).into())];
        row("", name, cells.into_iter().chain(counts))
    });
    let left_out = tree.nodes.len().saturating_sub(ROWS_MAX);
    html! {
        <>
            <table class="numbers">
                { heads("", &["Node", "from", "at", "hop", "repeats", "told"]) }
                <tbody>{ for rows }</tbody>
            </table>
            if left_out > 0 { { small("note", format!("{left_out} more nodes are in the CSV.")) } }
        </>
    }
}
