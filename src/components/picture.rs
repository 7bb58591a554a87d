//! The picture of the room: nodes, links, and messages in flight.
//!
//! In rooms of up to a hundred nodes, nodes and links are SVG elements, which can be clicked, reached by keyboard and read aloud. Larger
//! rooms are drawn on canvases, one for each kind of thing, redrawn only when something on it changes; a single element stands for the
//! node that has the keyboard. Messages are always drawn on a canvas, because all of them move. The cards and the list of messages in
//! flight say the same in words.

use std::rc::Rc;

use yew::prelude::*;

use super::faults::menu::FaultChips;
use crate::analysis::exchange::inset::Inset;
use crate::analysis::highlight::Highlights;
use crate::analysis::snapshot::Snapshot;
use crate::components::widgets::size::use_size;
use crate::draw::geometry::px;
use crate::draw::layout::Layout;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::picture::animation::Animation;
use crate::page::room::view::RoomView;

use board::InteractivePicture;

mod board;
mod canvas;
mod canvas_room;
mod exchange;
mod following;
mod inset;
mod layers;
mod legend;
mod message_layer;
pub(super) mod names;
mod scene;
mod svg_person;
mod svg_room;
mod titles;
pub(crate) mod tools;

/// What a picture shows of any run.
#[derive(Clone, PartialEq)]
pub(crate) struct PictureProps {
    pub dispatch: Callback<Action>,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The moving messages.
    pub moving: Animation,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The factor by which its text is scaled; 1 is the default.
    pub text: f64,
    /// Draws messages as arrows that do not move.
    pub is_still: bool,
    /// The dark theme is on; canvases read their colours again when this changes.
    pub is_dark: bool,
    /// Its side in *What if*, if it is one of two pictures. Neither has tools or takes input.
    pub side: Option<Side>,
}

/// One of the two rooms of *What if*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Side {
    Current,
    Other,
}

/// The height of a line of the legend or of the invitation to click, in CSS pixels at the default text size.
const LINE_PX: f64 = 16.0;
/// The smallest picture whose legend needs only one line, in CSS pixels at the default text size.
const WIDTH_FOR_ONE_LINE_PX: f64 = 320.0;
/// The most that a board is higher than wide. A ring would lose its shape.
const TALLEST: f64 = 1.25;
/// The width of an inset beside the picture, and the height of one below it, in CSS pixels at the default text size.
const INSET_PX: (f64, f64) = (296.0, 176.0);
const INSET_WIDTH_MIN_PX: f64 = 225.0;
const INSET_ROW_PX: f64 = 18.0;
/// The smallest space that has tools, in CSS pixels.
const WIDTH_FOR_TOOLS_PX: f64 = 280.0;
const HEIGHT_FOR_TOOLS_PX: f64 = 210.0;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureFrameProps {
    pub picture_props: PictureProps,
    pub room_view: Rc<RoomView>,
}

/// Divides the available space between the board and the rows above and below it.
#[component]
pub(crate) fn PictureFrame(
    PictureFrameProps {
        picture_props: props,
        room_view,
    }: &PictureFrameProps,
) -> Html {
    let container = use_node_ref();
    let (width, height) = use_size(&container);
    let is_only_picture = props.side.is_none();
    let has_tools = is_only_picture && width >= WIDTH_FOR_TOOLS_PX && height >= HEIGHT_FOR_TOOLS_PX;
    let exchange = room_view.exchange.as_deref();
    // Neither row depends on what is followed, so the board keeps its size.
    let line_px = (LINE_PX * props.text).ceil();
    let has_top_row = has_tools && room_view.is_interactive && !room_view.is_puzzle();
    let top_row_px = if has_top_row { line_px } else { 0.0 };
    let is_narrow = width < WIDTH_FOR_ONE_LINE_PX * props.text;
    let has_one_line = match props.side {
        Some(_) => room_view.followed_news.is_some(),
        // A frame has the picture's menu in that row.
        None => !is_narrow && (!has_tools || has_top_row && !room_view.is_in_frame),
    };
    let bottom_row_px = if has_one_line { line_px } else { 2.0 * line_px };
    // An inset stands beside the picture, or below it where that leaves the picture more space.
    let inset = exchange.and_then(|exchange| exchange.inset.as_ref());
    let inset_width = (INSET_PX.0 * props.text).min(width / 2.0);
    let inset_height = INSET_PX.1 * props.text;
    // Two tables have a row for each node, a heading and a caption.
    let needed_height = match inset {
        Some(Inset::Tables(..)) => {
            (props.snapshot.nodes.len() + 3) as f64 * INSET_ROW_PX * props.text
        }
        _ => inset_height,
    };
    let (beside_px, below_px) = match inset {
        Some(_) if inset_width < INSET_PX.0 * props.text && height >= 2.2 * inset_height => {
            (0.0, needed_height.min(inset_height))
        }
        Some(_) if inset_width >= INSET_WIDTH_MIN_PX * props.text => (inset_width, 0.0),
        _ => (0.0, 0.0),
    };
    let size @ (board_width, board_height) = (
        (width - beside_px).floor(),
        (height - top_row_px - bottom_row_px - below_px)
            .clamp(0.0, TALLEST * width)
            .floor(),
    );
    let followed_colour_style = room_view.news_colour().map_or(String::new(), |colour| {
        format!("; --rumor: var(--person-{colour})")
    });
    let style = format!(
        "--top-row: {}px; --bottom-row: {}px; --beside: {}px; --below: {}px{followed_colour_style}",
        px(top_row_px),
        px(bottom_row_px),
        px(beside_px),
        px(below_px),
    );
    let class = classes!(
        "picture-room",
        inset.map(|_| "with-inset"),
        (!room_view.shows_knowledge()).then_some("without-books")
    );
    html! {
        <div {class} {style} ref={container}>
            if room_view.is_interactive && !room_view.faults.is_empty() {
                <FaultChips dispatch={&props.dispatch} faults={&room_view.faults} />
            }
            if board_width > 0.0 && board_height > 0.0 {
                <InteractivePicture picture_props={props.clone()} {size} {has_tools} {room_view} />
            }
            if let Some(inset) = inset.filter(|_| beside_px + below_px > 0.0) {
                <div class={classes!("inset", (below_px > 0.0).then_some("below"))}>
                    { inset::view(inset, props.text) }
                </div>
            }
        </div>
    }
}
