//! The Messages view as a tree: who first heard a rumor from whom, with its numbers.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::lanes::tree::{DRAWN_MAX, Heard, NAMED_MAX, Tree, TreeLayout};
use crate::base::english::counted;
use crate::base::time::tenths;
use crate::components::side_views::{
    REPLAYING, foot, menu_switch, panel, table_region, ways_to_look,
};
use crate::components::spread::replay_progress;
use crate::components::widgets::controls::{
    button, index_or_zero, paragraph, save_picture_buttons, table_head, table_row, toggle_button,
};
use crate::components::widgets::handlers::{consume_event, store_on_click};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::{use_chart_size, use_size};
use crate::draw::geometry::px;
use crate::draw::people::Colours;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction, View};
use crate::page::chart::tree::{Across, Drawn, hops};
use crate::page::messages::action::MessagesAction;
use crate::page::messages::tree::TreeView;
use crate::page::share::action::{FileKind, ShareAction, Sheet};
use crate::page::side_views::room_facts::RoomFacts;

const TITLE: &str = "Who first told whom";
/// The height of a bar in the chart of hops, in CSS pixels.
const HOP_BAR_HEIGHT_PX: f64 = 22.0;
/// The height of a name beside its node, in CSS pixels.
const NAME_HEIGHT_PX: f64 = 22.0;
/// The namespace of HTML elements within an SVG.
const XHTML_NAMESPACE: &str = "http://www.w3.org/1999/xhtml";
/// The most rows of the table.
const TABLE_ROWS_MAX: usize = 400;

#[derive(PartialEq, Properties)]
pub(crate) struct MessageTreeProps {
    pub dispatch: Callback<Action>,
    pub view: TreeView,
    /// The progress of the replay that finds the rumor's beginning, if one is needed.
    pub replay_percent: Option<u64>,
    /// A part of the followed book's spread is still being read from a replay.
    pub is_replaying: bool,
    pub selected: Option<NodeId>,
    pub lit: Rc<Highlights>,
    pub room: RoomFacts,
}

/// The state that holds the rumor, and the node whose subtree is shown alone.
type SubtreeChoice = UseStateHandle<Option<(u64, NodeId)>>;

#[component]
pub(crate) fn MessageTree(props: &MessageTreeProps) -> Html {
    let dispatch = &props.dispatch;
    let MessageTreeProps { room, view, .. } = props;
    let shows_table = use_state_eq(|| false);
    let shows_measures = use_state_eq(|| false);
    // The measures, the table and the exports are those of the waves that brought news, with their repeats.
    let is_measured = !view.tree.nodes.is_empty();
    let of_book = view
        .of_book
        .as_ref()
        .filter(|_| !(is_measured && (*shows_table || *shows_measures)));
    let (tree, heard_count) = of_book.map_or((&view.tree, view.heard_count), |(tree, count)| {
        (tree, *count)
    });
    let subtree_choice: SubtreeChoice = use_state_eq(|| None);
    let subtree_root_index = subtree_choice
        .filter(|(rumor, _)| tree.rumor == Some(*rumor))
        .and_then(|(_, id)| tree.nodes.iter().position(|node| node.id == id));

    let controls = html! {
        <>
            if room.owner.is_none() && !room.follows_wave && !tree.nodes.is_empty() {
                { paragraph("note", "No book is followed, so this is the latest rumor.") }
            }
            if props.is_replaying {
                { paragraph("note", REPLAYING) }
            } else {
                { replay_progress(props.replay_percent) }
            }
            if let Some(index) = subtree_root_index {
                <span>
                    { format!("Heard through {}. ", tree.nodes[index].name) }
                    <button type="button" class="small" onclick={store_on_click(&subtree_choice, None)}>
                        { "Show all" }
                    </button>
                </span>
            }
            { ways_to_look(dispatch, View::Tree) }
        </>
    };
    if tree.nodes.is_empty() {
        let note = if room.owner.is_some() {
            "Nobody has been told of it yet.".to_owned()
        } else {
            tree.in_words()
        };
        return panel(
            "",
            TITLE,
            controls,
            html! { if props.replay_percent.is_none() && !props.is_replaying { { paragraph("view-note", note) } } },
        );
    }

    let layout = tree.layout(subtree_root_index).map(Rc::new);
    let is_drawn = layout.is_some() && !*shows_table;
    let has_measures = is_measured && (*shows_measures || layout.is_none());
    let body = html! {
        <>
            <div class="tree-parts">
                if *shows_table {
                    { table_region("The tree, as a table".to_owned(), tree_table(tree)) }
                } else if let Some(layout) = layout {
                    <TreeDrawing
                        {dispatch}
                        {tree}
                        {layout}
                        axis={props.view.across}
                        {heard_count}
                        selected={props.selected}
                        highlights={&props.lit}
                        colours={room.colours.clone()}
                    />
                } else {
                    { subtree_list(tree, &subtree_choice) }
                }
                if has_measures { { side_panel(&view.tree) } }
            </div>
            <p class="view-note" id="tree-numbers">{ summary(room, view) }</p>
        </>
    };
    let legend = html! {
        if is_drawn {
            if heard_count < tree.nodes.len() { <span class="tree-key future">{ "hears later" }</span> }
            if !tree.repeats.is_empty() && tree.nodes.len() <= NAMED_MAX {
                <span class="tree-key again">{ "repeats in these waves" }</span>
            }
            <span
                class="lane-key news"
            >
                { "news" }
            </span>
        }
    };
    html! { <>{ panel("", TITLE, controls, body) }{ foot(legend, menu(props, &shows_measures, &shows_table)) }</> }
}

fn menu(
    props: &MessageTreeProps,
    shows_measures: &UseStateHandle<bool>,
    shows_table: &UseStateHandle<bool>,
) -> Html {
    if props.view.tree.nodes.is_empty() {
        return paragraph(
            "group",
            "Tools and exports follow once the book's first message has been found.",
        );
    }
    html! {
        <>
            <div class="field across" role="group" aria-label="From left to right">
                { axis_toggle(props, "By hop", Across::Hops) }
                { axis_toggle(props, "By time", Across::Time) }
            </div>
            { menu_switch("Hops and redundancy", shows_measures) }
            { menu_switch("As a table", shows_table) }
            <div class="view-exports">
                { button(&props.dispatch, "small", "Save as CSV", Action::Share(ShareAction::Download(FileKind::TreeTable))) }
                { save_picture_buttons(&props.dispatch, Sheet::Tree) }
            </div>
        </>
    }
}

/// The button that chooses what the horizontal axis shows.
fn axis_toggle(props: &MessageTreeProps, label: &'static str, axis: Across) -> Html {
    let action = Some(Action::Messages(MessagesAction::Across(axis)));
    toggle_button(
        &props.dispatch,
        "small",
        label,
        props.view.across == axis,
        action,
    )
}

/// The list in place of a tree that is too large to draw: the nodes that told the most others, each with a button for its subtree.
fn subtree_list(tree: &Tree, subtree_choice: &SubtreeChoice) -> Html {
    let top_spreader_items = tree.most_children().into_iter().map(|index| {
        let node = &tree.nodes[index];
        let is_too_large = node.below as usize > DRAWN_MAX;
        let onclick = store_on_click(subtree_choice, tree.rumor.map(|rumor| (rumor, node.id)));
        html! {
            <li key={key_of(node.id)} data-point={Pointed::Node(node.id).to_string()}>
                <span>
                    { format!("{} told {}, hop {}", node.name, counted(u64::from(node.children), "node"), node.hop) }
                </span>
                <button
                    type="button"
                    class="small"
                    disabled={is_too_large}
                    {onclick}
                    aria-label={format!("Show the {} nodes that heard it through {}", node.below, node.name)}
                >
                    { format!("Show its {}", node.below) }
                </button>
            </li>
        }
    });

    html! {
        <div class="tree-scroll">
            <p class="view-note">
                { format!("A tree of more than {DRAWN_MAX} nodes is too large to draw. Choose a part of it.") }
            </p>
            <h3>{ "Nodes that reached the most others" }</h3>
            <ul class="fertile">{ for top_spreader_items }</ul>
        </div>
    }
}

/// The column beside the tree: the chart of hops, and the measures with their meaning.
fn side_panel(tree: &Rc<Tree>) -> Html {
    html! {
        <div class="tree-side">
            <h3>{ "By hop" }</h3>
            <HopsChart {tree} />
            { paragraph("note", format!("Counting only the waves that brought news: {}", tree.numbers_in_words())) }
            <details class="chart-more">
                <summary>{ "What the numbers mean" }</summary>
                { paragraph("note", "Reached: out of the living nodes, and the others that heard it. \
                        Messages: the copies of this rumor, also lost ones and those in flight. \
                        Messages without it are not counted, nor are \
                        tables of many favourites that only repeat it. \
                        Last delivery hop (LDH): the most links that any first copy crossed. \
                        Relative message redundancy (RMR): messages / (nodes reached - 1) - 1; \
                        0 if there was no repeat. Both as defined in Leitão, Pereira and Rodrigues, Epidemic \
                        broadcast trees (Plumtree), 2007.") }
            </details>
        </div>
    }
}

/// Returns the cost of the followed book as the meter counts it, or else the measures of the tree's waves.
fn summary(room: &RoomFacts, view: &TreeView) -> String {
    let tree = &view.tree;
    let warning = if tree.is_whole {
        ""
    } else {
        " The log no longer has its beginning."
    };
    match &view.bill {
        Some(bill) => format!(
            "{} {}. {}",
            counted(bill.messages, "message"),
            bill.scope(),
            view.missing
        ),
        None if view.of_book.is_some() => view.missing.to_string(),
        None if room.owner.is_some() => format!(
            "{}, in the waves that brought news: {}.{warning}",
            tree.words,
            tree.numbers_in_words()
        ),
        None => format!(
            "{}, in one wave only: {}. Here a node's first copy counts as news, even if it knew the book.{warning}",
            tree.words,
            tree.numbers_in_words()
        ),
    }
}

#[derive(PartialEq, Properties)]
struct HopsChartProps {
    tree: Rc<Tree>,
}

/// The number of nodes at each hop, as a bar chart.
#[component]
fn HopsChart(props: &HopsChartProps) -> Html {
    let container = use_node_ref();
    let (width, _) = use_size(&container);
    let counts = props.tree.by_hop();
    let height = counts.len() as f64 * HOP_BAR_HEIGHT_PX;
    let descriptions: Vec<String> = counts
        .iter()
        .enumerate()
        .map(|(hop, count)| format!("hop {hop}: {count}"))
        .collect();
    html! {
        <div class="chart-room" ref={container} style={format!("height: {}px", px(height))}>
            if width > 0.0 {
                <svg
                    class="chart-drawing"
                    width={px(width)}
                    height={px(height)}
                    role="img"
                    aria-label={format!("Nodes by hop. {}.", descriptions.join(", "))}
                >
                    { shape_elements(&hops(&props.tree, width, 0.0)) }
                </svg>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct TreeDrawingProps {
    dispatch: Callback<Action>,
    tree: Rc<Tree>,
    layout: Rc<TreeLayout>,
    axis: Across,
    /// The number of nodes that have heard the rumor by now; the others are drawn hollow.
    heard_count: usize,
    selected: Option<NodeId>,
    highlights: Rc<Highlights>,
    colours: Colours,
}

/// Returns the node that a key moves the focus to, as an index into the layout's `seats`; `None` if the key leads nowhere.
fn layout_index_after_key(
    tree: &Tree,
    layout: &TreeLayout,
    layout_index: usize,
    key: &str,
) -> Option<usize> {
    let node_index = layout.seats[layout_index].place;
    let layout_index_of = |node_index: usize| {
        layout
            .seats
            .iter()
            .position(|seat| seat.place == node_index)
    };
    match key {
        "ArrowLeft" => layout_index_of(tree.nodes[node_index].parent?),
        "ArrowRight" => layout
            .seats
            .iter()
            .position(|seat| tree.nodes[seat.place].parent == Some(node_index)),
        "ArrowDown" => (layout_index + 1 < layout.seats.len()).then_some(layout_index + 1),
        "ArrowUp" => layout_index.checked_sub(1),
        "Home" => Some(0),
        "End" => layout.seats.len().checked_sub(1),
        _ => None,
    }
}

/// The keyboard focus among the nodes of the drawing.
#[derive(Clone)]
struct TreeFocus {
    /// The element around the drawing.
    container: NodeRef,
    /// The node that last had the focus. It keeps the Tab stop.
    node: UseStateHandle<Option<NodeId>>,
    /// The node with the Tab stop, as an index into the layout's `seats`.
    tab_stop_index: usize,
}

/// The tree as an SVG, whose nodes can be clicked and reached by keyboard.
#[component]
fn TreeDrawing(props: &TreeDrawingProps) -> Html {
    let tree = &props.tree;
    let layout = &props.layout;
    let container = use_node_ref();
    let (size @ (container_width, _), scale) = use_chart_size(&container);

    let focused_node = use_state_eq(|| None::<NodeId>);

    let ids = layout.seats.iter().map(|seat| tree.nodes[seat.place].id);
    let tab_stop_index = index_or_zero(ids.map(Some), focused_node.or(props.selected));
    let focus = TreeFocus {
        container: container.clone(),
        node: focused_node,
        tab_stop_index,
    };

    let drawing = Drawn::new(tree, layout, props.axis, size, 0.0);
    let (width, height) = drawing.size;
    let branches =
        (0..layout.seats.len()).filter_map(|layout_index| branch(props, &drawing, layout_index));
    let nodes = (0..layout.seats.len())
        .map(|layout_index| tree_node(props, &drawing, &focus, layout_index));

    html! {
        <div class="tree-scroll" ref={container}>
            if container_width > 0.0 {
                <svg
                    class="tree-drawing scaled"
                    width={px(width * scale)}
                    height={px(height * scale)}
                    viewBox={format!("0 0 {} {}", px(width), px(height))}
                    role="tree"
                    aria-label={format!("{}: who first told whom", tree.words)}
                >
                    <g aria-hidden="true">{ shape_elements(&drawing.behind) }</g>
                    <g aria-hidden="true">{ for branches }</g>
                    { for nodes }
                </svg>
            }
        </div>
    }
}

/// The line from a node's parent to the node; `None` for the root.
fn branch(props: &TreeDrawingProps, drawing: &Drawn, layout_index: usize) -> Option<Html> {
    let tree = &props.tree;
    let layout = &props.layout;
    let highlights = &props.highlights;
    let node_index = layout.seats[layout_index].place;
    let node = &tree.nodes[node_index];
    let path = drawing.branch(tree, layout, layout_index)?;
    let is_highlighted = highlights.has_message(node.message);
    let is_future = node_index >= props.heard_count;
    Some(html! {
        <path
            key={key_of(node.id)}
            d={path}
            class={classes!("branch", is_highlighted.then_some("lit"), is_future.then_some("future"))}
            data-point={Pointed::Message(node.message).to_string()}
        />
    })
}

/// A node of the drawing: its dot, and its name if there is room for names.
fn tree_node(
    props: &TreeDrawingProps,
    drawing: &Drawn,
    focus: &TreeFocus,
    layout_index: usize,
) -> Html {
    let tree = &props.tree;
    let highlights = &props.highlights;
    let seat = &props.layout.seats[layout_index];
    let node = &tree.nodes[seat.place];
    let (x, y) = drawing.places[layout_index];
    let id = node.id;
    let is_selected = props.selected == Some(id);
    let class = classes!(
        "tree-node",
        props.colours.class(id),
        is_selected.then_some("selected"),
        highlights.has_node(id).then_some("lit"),
        (seat.place >= props.heard_count).then_some("future"),
    );
    let label = AttrValue::from(accessible_name(tree, node));

    html! {
        <g
            key={key_of(id)}
            id={format!("tree-{}", id.0)}
            {class}
            role="treeitem"
            aria-level={(seat.depth + 1).to_string()}
            aria-selected={is_selected.to_string()}
            tabindex={if layout_index == focus.tab_stop_index { "0" } else { "-1" }}
            aria-label={&label}
            data-point={Pointed::Node(id).to_string()}
            onkeydown={act_on_key(props, focus, layout_index)}
            onclick={select_on_click(props, focus, id)}
        >
            <title>{ label }</title>
            <circle cx={px(x)} cy={px(y)} r={if drawing.is_named { "7" } else { "2.6" }} />
            if drawing.is_named {
                <rect class="grasp" x={px(x - 12.0)} y={px(y - 12.0)} width="24" height="24" />
                { name_label(drawing, layout_index, node) }
            }
        </g>
    }
}

/// Returns the key handler of a node: Enter and the space bar select it, and the arrow keys, Home and End move the focus.
fn act_on_key(
    props: &TreeDrawingProps,
    focus: &TreeFocus,
    layout_index: usize,
) -> Callback<KeyboardEvent> {
    let dispatch = props.dispatch.clone();
    let tree = Rc::clone(&props.tree);
    let layout = Rc::clone(&props.layout);
    let focus = focus.clone();
    let id = tree.nodes[layout.seats[layout_index].place].id;
    Callback::from(move |event: KeyboardEvent| {
        let key = event.key();
        if matches!(key.as_str(), "Enter" | " ") {
            dispatch.emit(Action::Select(SelectAction::Node(Some(id))));
        } else if let Some(target) = layout_index_after_key(&tree, &layout, layout_index, &key) {
            let id = tree.nodes[layout.seats[target].place].id;
            focus.node.set(Some(id));
            focus_node(&focus.container, id);
        } else {
            return;
        }
        consume_event(&event);
    })
}

/// Returns a click handler that selects a node, and gives it the Tab stop.
fn select_on_click(
    props: &TreeDrawingProps,
    focus: &TreeFocus,
    id: NodeId,
) -> Callback<MouseEvent> {
    let dispatch = props.dispatch.clone();
    let focused_node = focus.node.clone();
    Callback::from(move |_: MouseEvent| {
        focused_node.set(Some(id));
        dispatch.emit(Action::Select(SelectAction::Node(Some(id))));
    })
}

/// Moves the keyboard focus to a node of the drawing.
fn focus_node(container: &NodeRef, id: NodeId) {
    let container = container.cast::<Element>();
    let found = container
        .and_then(|container| container.query_selector(&format!("#tree-{}", id.0)).ok()?);
    if let Some(node) = found.and_then(|element| element.dyn_into::<SvgElement>().ok()) {
        // It has a tab index, so it can take the focus.
        let _ = node.focus();
    }
}

/// A node's name, and the number of further copies it received. A name that is too long ends in an ellipsis.
fn name_label(drawing: &Drawn, layout_index: usize, node: &Heard) -> Html {
    let (x, width) = drawing.name_room(layout_index);
    let (_, y) = drawing.places[layout_index];
    html! {
        <foreignObject
            class="tree-name"
            x={px(x)}
            y={px(y - NAME_HEIGHT_PX / 2.0)}
            width={px(width)}
            height={px(NAME_HEIGHT_PX)}
        >
            <div xmlns={XHTML_NAMESPACE}>
                <span class="whole">{ &*node.name }</span>
                if node.repeats > 0 { <span class="repeats">{ format!("\u{a0}+{}", node.repeats) }</span> }
            </div>
        </foreignObject>
    }
}

/// Returns a node's accessible name, with how it heard the rumor.
fn accessible_name(tree: &Tree, node: &Heard) -> String {
    let repeats_clause = match node.repeats {
        0 => String::new(),
        count => format!(", and {} after that", counted(u64::from(count), "repeat")),
    };
    // The visible text comes first, as it is written.
    let name = match node.repeats {
        0 => node.name.to_string(),
        count => format!("{} +{count}", node.name),
    };
    match node.parent {
        None => format!("{name}: began it at {}{repeats_clause}", tenths(node.at)),
        Some(parent) => format!(
            "{name}: from {} at {}, hop {}{repeats_clause}",
            tree.nodes[parent].name,
            tenths(node.at),
            node.hop
        ),
    }
}

/// A row for each node that has heard the rumor.
fn tree_table(tree: &Tree) -> Html {
    let rows = tree.nodes.iter().take(TABLE_ROWS_MAX).map(|node| {
        let parent = node.parent.map_or("-".into(), |parent| {
            AttrValue::from(tree.nodes[parent].name.to_string())
        });
        let name = format!("{}:{}", node.name, node.id.port().unwrap_or_default());
        let counts = [node.hop, node.repeats, node.children]
            .map(|count| ("number", count.to_string().into()));
        let cells = [("", parent), ("number", tenths(node.at).into())];
        table_row("", name, cells.into_iter().chain(counts))
    });
    let unlisted_count = tree.nodes.len().saturating_sub(TABLE_ROWS_MAX);
    html! {
        <>
            <table class="numbers">
                { table_head("", &["Node", "from", "at", "hop", "repeats", "told"]) }
                <tbody>{ for rows }</tbody>
            </table>
            if unlisted_count > 0 { { paragraph("note", format!("{unlisted_count} more nodes are in the CSV.")) } }
        </>
    }
}
