//! The released views beside the room. Each has a select for its rumor, where the page has the room's menu.

use yew::prelude::*;

use crate::components::messages::tree::{self, TreeViewProps};
use crate::components::messages::{self, LanesViewProps};
use crate::components::spread::{self, CurvesViewProps};
use crate::components::widgets::controls::labelled_select;
use crate::components::widgets::handlers::store_on_click;
use crate::page::action::Action;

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
    let view = LanesViewProps {
        dispatch: props.dispatch.clone(),
        lanes: props.lanes.clone(),
        aspect: props.aspect.clone(),
        lit: props.lit.clone(),
        ..*props
    };
    html! { <div class="side-view">{ select }<messages::LanesView ..view /></div> }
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
    let view = CurvesViewProps {
        dispatch: props.dispatch.clone(),
        curves: props.curves.clone(),
        seeds: props.seeds.clone(),
        lit: props.lit.clone(),
        ..*props
    };
    html! { <div class="side-view">{ select }<spread::CurvesView ..view /></div> }
}

/// The Tree view.
#[component]
pub fn TreeView(props: &TreeViewProps) -> Html {
    let latest = [("the rumor that spread last", Action::Follow(None))];
    let select = rumor_select(&props.dispatch, &latest, 0, &props.rumors, props.following);
    let view = TreeViewProps {
        dispatch: props.dispatch.clone(),
        tree: props.tree.clone(),
        rumors: props.rumors.clone(),
        lit: props.lit.clone(),
        ..*props
    };
    html! { <div class="side-view">{ select }<tree::TreeView ..view /></div> }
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
