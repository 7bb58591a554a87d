//! The picture of the room: nodes, links, and messages in flight.
//!
//! In rooms of up to a hundred nodes, nodes and links are SVG elements, which can be clicked, reached by keyboard and read aloud. Larger
//! rooms are drawn on canvases, one for each kind of thing, redrawn only when something on it changes; a single element stands for the
//! node that has the keyboard. Messages are always drawn on a canvas, because all of them move. The cards and the list of messages in
//! flight say the same in words.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::size::use_size;
use crate::display::animation::Animation;
use crate::display::following::UNFOLLOWED_MAX;
use crate::display::geometry::px;
use crate::display::highlight::Highlights;
use crate::display::layout::Layout;
use crate::display::snapshot::Snapshot;
use crate::message::NodeId;
use crate::page::action::{Action, Side};

use super::context::RoomContext;
use board::Board;

mod board;
mod brush;
mod following;
mod large;
mod layers;
mod legend;
mod path;
mod room;
mod scene;
mod titles;
mod tools;

/// Properties of [`Picture`].
#[derive(Clone, PartialEq, Properties)]
pub struct PictureProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
    /// The moving messages.
    pub moving: Animation,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The text size; 1 is the default.
    pub text: f64,
    /// Draws messages as arrows that do not move.
    pub is_still: bool,
    /// The dark theme is on; canvases read their colours again when this changes.
    pub is_dark: bool,
    /// Its side in Compare, if it is one of two pictures. Those have no tools, and the other run's picture takes no commands.
    #[prop_or_default]
    pub side: Option<Side>,
}

/// The height of the legend above the picture, and of the row that it shares with the tools, in CSS pixels at the default text size.
const TOP_ROW: (f64, f64) = (16.0, 32.0);
/// The smallest space that has tools, in CSS pixels.
const TOOLS_FROM: (f64, f64) = (300.0, 240.0);

/// The picture, as large as the space allows.
#[component]
pub fn Picture(props: &PictureProps) -> Html {
    html! { <FocusedPicture picture={props.clone()} focus={RoomContext::default()} /> }
}

/// The picture of the playground's own room. Only this one reads the playground's focus, whose indexes fit no other room.
#[component]
pub(crate) fn StagePicture(props: &PictureProps) -> Html {
    let focus = use_context::<RoomContext>().unwrap_or_default();
    html! { <FocusedPicture picture={props.clone()} {focus} /> }
}

#[derive(PartialEq, Properties)]
struct FocusedPictureProps {
    picture: PictureProps,
    focus: RoomContext,
}

#[component]
fn FocusedPicture(
    FocusedPictureProps {
        picture: props,
        focus,
    }: &FocusedPictureProps,
) -> Html {
    let room = use_node_ref();
    let (width, height) = use_size(&room);
    let is_alone = props.side.is_none();
    let has_tools = is_alone && width >= TOOLS_FROM.0 && height >= TOOLS_FROM.1;
    let above = (if has_tools { TOP_ROW.1 } else { TOP_ROW.0 } * props.text).ceil();
    let is_crowded = props.snapshot.nodes.len() > UNFOLLOWED_MAX && focus.has_books;
    let has_menu = has_tools && focus.is_interactive && (focus.followed.is_some() || is_crowded);
    // The menu takes the legend's place.
    let below = if has_menu {
        (TOP_ROW.0 * props.text).ceil()
    } else {
        0.0
    };
    let size = (width.floor(), (height - above - below).max(0.0).floor());
    let colour = focus.followed.as_ref().map_or(String::new(), |it| {
        format!("; --rumor: var(--person-{})", it.colour)
    });
    let style = format!(
        "--top-row: {}px; --bottom-row: {}px{colour}",
        px(above),
        px(below)
    );
    let class = classes!(
        "picture-room",
        has_tools.then_some("with-tools"),
        has_menu.then_some("with-menu")
    );
    html! {
        <div {class} {style} ref={room}>
            if has_menu { { following::menu(&props.dispatch, &props.snapshot, focus.choice, focus.followed.as_ref()) } }
            if size.0 > 0.0 && size.1 > 0.0 { <Board picture={props.clone()} {size} {has_tools} focus={focus.clone()} /> }
        </div>
    }
}
