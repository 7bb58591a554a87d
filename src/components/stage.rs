//! The middle of the page: the current view.

use std::rc::Rc;

use yew::prelude::*;

use super::charts::curves::{CurvesView, Seeds};
use super::charts::infection_tree::TreeView;
use super::charts::lanes::LanesView;
use super::charts::matrix::MatrixView;
use super::question::{GuessesOr, WithAnswers};
use super::room::cards::Cards;
use super::room::picture::StagePicture;
use super::time::comparison::CompareView;
use super::widgets::controls::button;
use crate::display::animation::Animation;
use crate::display::chart::tree::Across;
use crate::display::curves::Curves;
use crate::display::following::UNFOLLOWED_MAX;
use crate::display::geometry::{Density, FULL_CARDS_MAX};
use crate::display::highlight::Highlights;
use crate::display::infection_tree::Tree;
use crate::display::lanes::{Aspect, Lanes, Range};
use crate::display::layout::Layout;
use crate::display::matrix::{Matrix, RowOrder};
use crate::display::people::Colours;
use crate::display::snapshot::Snapshot;
use crate::history::comparison::Comparison;
use crate::message::NodeId;
use crate::page::action::{Action, View};

pub use crate::compat::renamed::components_stage::*;

/// The stage's data.
pub struct Scene<'a> {
    /// The run.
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
    /// The text size; 1 is the default.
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
    /// The index of its time span.
    pub lane_span: usize,
    /// The selected range of the run.
    pub range: Option<Range>,
    /// The traced rumor.
    pub following: Option<u64>,
    /// The charts and the tree; updated only while they are shown.
    pub charts: Charts<'a>,
    /// The comparison; updated only while it is shown.
    pub beside: ComparisonView<'a>,
}

/// The comparison of two runs.
pub struct ComparisonView<'a> {
    /// Their differences, in words and lines.
    pub comparison: &'a Rc<Comparison>,
    /// The other run, if there is one.
    pub other: Option<(&'a Rc<Snapshot>, &'a Animation)>,
    /// The error in the command that was typed there; empty if there is none.
    pub refused: &'a AttrValue,
}

/// The data of the charts and the tree.
pub struct Charts<'a> {
    /// The charts.
    pub curves: &'a Rc<Curves>,
    /// The state of the runs with other seeds.
    pub seeds: &'a Seeds,
    /// The tree.
    pub tree: &'a Rc<Tree>,
    /// The rumors to choose from, latest first.
    pub offered: &'a Rc<Vec<(u64, String)>>,
    /// The tree's horizontal axis.
    pub across: Across,
    /// The progress, in percent, of replaying the run to find the rumor's beginning; `None` if that is not needed.
    pub retold: Option<u64>,
}

/// The stage.
pub fn stage(dispatch: &Callback<Action>, scene: &Scene<'_>) -> Html {
    let (snapshot, moving, lit) = (scene.snapshot, scene.moving, scene.lit);
    let (view, selected, following) = (scene.view, scene.selected, scene.following);
    let (layout, text, charts, beside) = (scene.layout, scene.text, &scene.charts, &scene.beside);
    let (is_still, is_dark, is_presenting) = (scene.is_still, scene.is_dark, scene.is_presenting);
    if snapshot.nodes.is_empty() {
        let command = |class, label, line: &str| {
            button(dispatch, class, label, Action::Command(line.to_owned()))
        };
        return html! {
            <div class="stage empty">
                <p>{ "The room is empty." }</p>
                <p>{ command("primary", "Five people", "new 5") }{ command("", "Twelve people", "new 12") }</p>
                <p>{ "Or type: watercooler new jimmy:81" }</p>
            </div>
        };
    }
    let class = match view {
        View::Both | View::Cards | View::Picture => classes!(
            "stage",
            view.label().to_lowercase(),
            crowd_class(snapshot.nodes.len())
        ),
        View::Compare => classes!("stage", "matrix-stage", "compare-stage"),
        _ => classes!("stage", "matrix-stage"),
    };
    let picture = html! {
        <StagePicture
            {dispatch}
            {snapshot}
            moving={moving.clone()}
            {selected}
            {lit}
            {layout}
            {text}
            {is_still}
            {is_dark}
        />
    };
    let content = match view {
        View::Matrix => html! {
            <MatrixView
                {dispatch}
                matrix={scene.matrix}
                order={scene.order}
                {selected}
                asked={scene.asked}
                {lit}
                {is_dark}
                {is_presenting}
            />
        },
        View::Curves => html! {
            <WithAnswers>
                <CurvesView
                    {dispatch}
                    curves={charts.curves}
                    seeds={charts.seeds.clone()}
                    retold={charts.retold}
                    {following}
                    now={snapshot.now}
                    {selected}
                    {lit}
                />
            </WithAnswers>
        },
        View::Tree => html! {
            <TreeView
                {dispatch}
                tree={charts.tree}
                rumors={charts.offered}
                {following}
                across={charts.across}
                retold={charts.retold}
                heard={charts.tree.heard_by(snapshot.now)}
                {selected}
                {lit}
            />
        },
        View::Compare => html! {
            <CompareView
                {dispatch}
                comparison={beside.comparison}
                refused={beside.refused.clone()}
                current={(Rc::clone(snapshot), moving.clone())}
                other={beside.other.map(|(snapshot, moving)| (Rc::clone(snapshot), moving.clone()))}
                {selected}
                {lit}
                {layout}
                {text}
                {is_still}
                {is_dark}
            />
        },
        View::Lanes => html! {
            <LanesView
                {dispatch}
                lanes={scene.lanes}
                aspect={scene.lanes_aspect}
                span={scene.lane_span}
                range={scene.range}
                {following}
                {selected}
                {lit}
            />
        },
        View::Both | View::Cards | View::Picture => html! {
            <>
                if view != View::Cards { if view == View::Both { <GuessesOr>{ picture }</GuessesOr> } else { { picture } } }
                if view != View::Picture {
                    <Cards {dispatch} {snapshot} {selected} density={scene.density} {text} {lit} {is_presenting} />
                }
            </>
        },
    };
    let context = Colours::of(snapshot.nodes.iter().map(|node| (node.id, node.port)));
    html! { <div {class}><ContextProvider<Colours> {context}>{ content }</ContextProvider<Colours>></div> }
}

/// Returns the CSS class that gives the picture of a larger room more space.
fn crowd_class(nodes: usize) -> Option<&'static str> {
    (nodes > UNFOLLOWED_MAX).then_some(if nodes > FULL_CARDS_MAX {
        "crowd-large"
    } else {
        "crowd-medium"
    })
}
