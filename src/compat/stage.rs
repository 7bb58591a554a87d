//! The released stage, which has none of the playground's own data.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::stage::{Charts, ComparisonData, PlaygroundData, Stage};
use crate::display::animation::Animation;
use crate::display::geometry::Density;
use crate::display::highlight::Highlights;
use crate::display::knowledge::{Matrix, RowOrder};
use crate::display::layout::Layout;
use crate::display::messages::{Aspect, Lanes, Range};
use crate::display::snapshot::Snapshot;
use crate::message::NodeId;
use crate::page::action::{Action, View};
use crate::page::side_views::{RoomFacts, SideViews};

/// The data of all views on the stage.
pub struct Scene<'a> {
    /// The run at the current instant.
    pub snapshot: &'a Rc<Snapshot>,
    /// The moving messages.
    pub moving: &'a Animation,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The current view.
    pub view: View,
    /// The picture's layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The size of the cards; `None` chooses one that fits.
    pub density: Option<Density>,
    /// The factor by which text is scaled; 1 is the default.
    pub text: f64,
    /// Projector mode is on.
    pub is_presenting: bool,
    /// Messages are drawn without motion.
    pub is_still: bool,
    /// The dark theme is on; canvases read their colours again when this changes.
    pub is_dark: bool,
    /// The knowledge matrix; updated only while it is shown.
    pub matrix: &'a Rc<Matrix>,
    /// The order of its rows.
    pub order: RowOrder,
    /// The cell that "Why?" was asked about.
    pub asked: Option<(NodeId, NodeId)>,
    /// The highlighted nodes and messages.
    pub lit: &'a Rc<Highlights>,
    /// The space-time diagram; updated only while it is shown.
    pub lanes: &'a Rc<Lanes>,
    /// The user's arrangement of the diagram.
    pub lanes_aspect: &'a Rc<Aspect>,
    /// The duration that the diagram shows, as an index into its list of spans.
    pub lane_span: usize,
    /// The selected range of the run.
    pub range: Option<Range>,
    /// The id of the rumor that the user follows in the charts.
    pub following: Option<u64>,
    /// The charts and the tree; updated only while they are shown.
    pub charts: Charts<'a>,
    /// The comparison; updated only while it is shown.
    pub beside: ComparisonData<'a>,
}

/// The stage.
pub fn stage(dispatch: &Callback<Action>, scene: &Scene<'_>) -> Html {
    let stage = Stage {
        snapshot: scene.snapshot,
        moving: scene.moving,
        selected: scene.selected,
        view: scene.view,
        layout: scene.layout,
        density: scene.density,
        text: scene.text,
        is_presenting: scene.is_presenting,
        is_still: scene.is_still,
        is_dark: scene.is_dark,
        matrix: scene.matrix,
        order: scene.order,
        asked: scene.asked,
        lit: scene.lit,
        lanes: scene.lanes,
        lanes_aspect: scene.lanes_aspect,
        lane_span: scene.lane_span,
        range: scene.range,
        following: scene.following,
        charts: Charts { ..scene.charts },
        beside: ComparisonData { ..scene.beside },
        playground: PlaygroundData {
            side_views: SideViews {
                room: RoomFacts::of_snapshot(scene.snapshot),
                ..SideViews::default()
            },
            ..PlaygroundData::default()
        },
    };
    html! { <>{ stage.view(dispatch) }{ stage.follow_menu(dispatch) }</> }
}
