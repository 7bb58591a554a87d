//! The released views beside the room. They have a select for the rumor, where the page has the room's menu.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::time::SimTime;
use crate::components::knowledge::Knowledge;
use crate::components::messages::Messages;
use crate::components::messages::tree::MessageTree;
use crate::components::spread::Spread;
use crate::components::widgets::controls::labelled_select;
use crate::components::widgets::handlers::store_on_click;
use crate::display::chart::tree::Across;
use crate::display::highlight::Highlights;
use crate::display::knowledge::{Matrix, RowOrder};
use crate::display::messages::tree::Tree;
use crate::display::messages::{Aspect, Lanes, Range};
use crate::display::spread::Curves;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::panels::SeedRunsStatus;
use crate::page::side_views::{BookFacts, DiagramFacts, RoomFacts};

/// Properties of [`MatrixView`].
#[derive(Clone, PartialEq, Properties)]
pub struct MatrixViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The matrix.
    pub matrix: Rc<Matrix>,
    /// The order of the rows.
    pub order: RowOrder,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The cell that "Why?" was asked about: the node that knows, and the node that it knows about.
    pub asked: Option<(NodeId, NodeId)>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The dark theme is on; a drawing reads its colours again when this changes.
    pub is_dark: bool,
    /// Projector mode is on.
    pub is_presenting: bool,
}

/// The Knowledge view.
#[component]
pub fn MatrixView(props: &MatrixViewProps) -> Html {
    html! {
        <Knowledge
            dispatch={&props.dispatch}
            matrix={&props.matrix}
            order={props.order}
            selected={props.selected}
            asked={props.asked}
            lit={&props.lit}
            is_dark={props.is_dark}
            is_presenting={props.is_presenting}
            room={RoomFacts::default()}
        />
    }
}

/// Properties of [`LanesView`].
#[derive(PartialEq, Properties)]
pub struct LanesViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The diagram.
    pub lanes: Rc<Lanes>,
    /// The duration on display, as an index into [`SPANS`](crate::display::messages::SPANS), unless a range is selected.
    pub span: usize,
    /// The selected range of the run.
    pub range: Option<Range>,
    /// The user's arrangement of the diagram.
    pub aspect: Rc<Aspect>,
    /// The id of the rumor that the user follows; all others fade.
    pub following: Option<u64>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// The Messages view.
#[component]
pub fn LanesView(props: &LanesViewProps) -> Html {
    let all = [("all books", Action::Follow(None))];
    let select = rumor_select(
        &props.dispatch,
        &all,
        0,
        &props.lanes.rumors,
        props.following,
    );
    html! {
        <div class="side-view">
            { select }
            <Messages
                dispatch={&props.dispatch}
                act={Callback::noop()}
                lanes={&props.lanes}
                span={props.span}
                range={props.range}
                aspect={&props.aspect}
                following={props.following}
                selected={props.selected}
                lit={&props.lit}
                room={RoomFacts::default()}
                diagram={DiagramFacts::default()}
                is_replaying=false
            />
        </div>
    }
}

/// Properties of [`CurvesView`].
#[derive(PartialEq, Properties)]
pub struct CurvesViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The charts' data.
    pub curves: Rc<Curves>,
    /// The status of the runs with other seeds.
    pub seeds: SeedRunsStatus,
    /// The progress, in percent, of replaying the run to find the rumor's beginning; `None` if no replay is needed.
    pub retold: Option<u64>,
    /// The id of the rumor that the user follows.
    pub following: Option<u64>,
    /// The current instant.
    pub now: SimTime,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

/// The Spread view.
#[component]
pub fn CurvesView(props: &CurvesViewProps) -> Html {
    let fixed_options = [
        ("all news: agreement", Action::AllNews(true)),
        ("the rumor that spread last", Action::AllNews(false)),
    ];
    let fallback_index = usize::from(props.curves.rumor.is_some());
    let select = rumor_select(
        &props.dispatch,
        &fixed_options,
        fallback_index,
        &props.curves.rumors,
        props.following,
    );
    html! {
        <div class="side-view">
            { select }
            <Spread
                dispatch={&props.dispatch}
                curves={&props.curves}
                seeds={props.seeds.clone()}
                replay_percent={props.retold}
                now={props.now}
                selected={props.selected}
                lit={&props.lit}
                room={RoomFacts::default()}
                book={BookFacts::default()}
            />
        </div>
    }
}

/// Properties of [`TreeView`].
#[derive(PartialEq, Properties)]
pub struct TreeViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The tree.
    pub tree: Rc<Tree>,
    /// The rumors to choose from, latest first.
    pub rumors: Rc<Vec<(u64, String)>>,
    /// The id of the rumor that the user follows.
    pub following: Option<u64>,
    /// What the horizontal axis shows: hops or time.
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
    let latest = [("the rumor that spread last", Action::Follow(None))];
    let select = rumor_select(&props.dispatch, &latest, 0, &props.rumors, props.following);
    html! {
        <div class="side-view">
            { select }
            <MessageTree
                dispatch={&props.dispatch}
                tree={&props.tree}
                heard_count={props.heard}
                across={props.across}
                replay_percent={props.retold}
                selected={props.selected}
                lit={&props.lit}
                room={RoomFacts::default()}
                book={BookFacts::default()}
            />
        </div>
    }
}

/// The select for the rumor on display. The `fixed_options` come first, then the `rumors`, as id and label. If `followed_rumor` is not
/// among the rumors, the fixed option at `fallback_index` is selected.
pub fn rumor_select(
    dispatch: &Callback<Action>,
    fixed_options: &[(&'static str, Action)],
    fallback_index: usize,
    rumors: &[(u64, String)],
    followed_rumor: Option<u64>,
) -> Html {
    let options = fixed_options.iter().map(|(label, _)| (*label).into());
    let options = options.chain(rumors.iter().map(|(_, label)| label.clone().into()));
    let selected_index = followed_rumor
        .and_then(|rumor| rumors.iter().position(|(id, _)| *id == rumor))
        .map_or(fallback_index, |index| index + fixed_options.len());
    let on_choice = {
        let actions: Vec<Action> = fixed_options
            .iter()
            .map(|(_, action)| action.clone())
            .collect();
        let rumor_ids: Vec<u64> = rumors.iter().map(|(rumor, _)| *rumor).collect();
        dispatch.reform(move |index: usize| match actions.get(index) {
            Some(action) => action.clone(),
            None => Action::Follow(rumor_ids.get(index - actions.len()).copied()),
        })
    };
    let options = options.collect();
    labelled_select(
        "rumor",
        "field follow",
        "Shows",
        options,
        selected_index,
        on_choice,
    )
}

/// The button that shows or hides a view's tools on small screens; on large ones they are always visible.
pub fn tools_toggle_button(is_unfolded: &UseStateHandle<bool>) -> Html {
    let shows_tools = **is_unfolded;
    let onclick = store_on_click(is_unfolded, !shows_tools);
    html! {
        <button type="button" class="narrow-only unfold" aria-expanded={shows_tools.to_string()} {onclick}>
            { "Tools" }
        </button>
    }
}

/// Returns the CSS classes of a view whose tools can be hidden.
#[must_use]
pub fn foldable_classes(class: &'static str, is_unfolded: bool) -> Classes {
    classes!(class, "foldable", is_unfolded.then_some("unfolded"))
}
