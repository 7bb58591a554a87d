//! The markup of the page's main area: a lesson, or the room below its caption.

use std::rc::Rc;

use yew::prelude::*;

use super::layout::PageLayout;
use crate::app::Page;
use crate::components::caption;
use crate::components::first_minute::PathCaption;
use crate::components::stage::{Charts, PlaygroundData, Stage};
use crate::components::things::node_menu::NodeMenu;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::keys::key_of;
use crate::page::action::{Action, Place, View, WriteAction};
use crate::page::caption::Caption;
use crate::page::model::Model;
use crate::page::room::view::RoomView;

impl Page {
    /// Returns what the stage shows.
    pub(super) fn stage<'a>(&'a self, layout: &PageLayout<'_>, room: &Rc<RoomView>) -> Stage<'a> {
        stage(&self.model, playground(&self.model, layout, room))
    }

    /// The lesson or the room, and a node's menu if one is open.
    pub(super) fn view_main(
        &self,
        layout: &PageLayout<'_>,
        stage: &Stage<'_>,
        caption: Caption,
    ) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let snapshot = &model.snapshot;
        let room = &stage.playground.room;

        html! {
            <main
                id="stage"
                class="main"
                aria-label="Nodes"
                tabindex="-1"
                onclick={layout.writing.map(|_| send_on_click(dispatch, Action::Write(WriteAction::Trace)))}
            >
                // Elsewhere the header has it.
                if model.mode.is_embedded || layout.is_bare {
                    <h1 class="unseen">{ format!("{} in Watercooler", model.session.title) }</h1>
                }
                if layout.is_lesson {
                    { self.view_lesson(stage) }
                } else {
                    { self.view_narration(caption, layout.is_bare) }
                    if model.shows_case() { { self.view_case() } } else { { stage.view(dispatch) } }
                    if layout.writing.is_some() { { self.view_written_node() } }
                }
                if let Some(at) = model.overlays.menu {
                    <NodeMenu key={key_of(at.node)} {dispatch} {at} {snapshot} {room} />
                }
            </main>
        }
    }

    /// The caption above the room.
    fn view_narration(&self, caption: Caption, is_bare: bool) -> Html {
        let model = &self.model;

        html! {
            <div class={classes!("narration", caption.steps.as_ref().map(|_| "on-path"))}>
                // Elsewhere the header says it.
                if let Some(plan) = model.route.plan().filter(|_| is_bare) {
                    <p class="plan-part">{ plan.position() }</p>
                }
                if let Some(steps) = caption.steps.clone() {
                    <PathCaption
                        dispatch={&self.dispatch}
                        {caption}
                        {steps}
                        typed_title={model.stage.typed_titles.first.clone()}
                    />
                } else {
                    { caption::caption(&self.dispatch, &caption) }
                }
            </div>
        }
    }
}

fn playground(model: &Model, layout: &PageLayout<'_>, room: &Rc<RoomView>) -> PlaygroundData {
    PlaygroundData {
        room: Rc::clone(room),
        cards: layout.cards(model),
        round_bars: model.story.round_bars.clone(),
        typed_titles: Rc::clone(&model.stage.typed_titles),
        node_form: model.stage.form.view.clone(),
        runs: Some(model.inspector.panel.clone()),
        what_if: model.what_if.view.clone(),
        side_views: model.side_views(room),
    }
}

fn stage(model: &Model, playground: PlaygroundData) -> Stage<'_> {
    let charts = &model.charts;
    Stage {
        playground,
        snapshot: &model.snapshot,
        moving: &model.animation,
        selected: model.selection.node,
        view: match model.stage.view {
            // Beside the editor, the selected node takes the place of the cards.
            View::Both if model.place() == Place::Write => View::Picture,
            view => view,
        },
        layout: model.stage.layout,
        density: model.stage.density,
        text: model.appearance.scale,
        is_presenting: model.mode.is_presenting,
        is_still: model.appearance.is_still,
        is_dark: model.appearance.is_dark,
        matrix: &model.knowledge.matrix,
        order: model.knowledge.order,
        asked: model.selection.cell,
        lit: &model.selection.lit,
        lanes: &model.lanes.seen,
        lanes_aspect: &model.lanes.aspect,
        lane_span: model.lanes.span,
        range: model.selection.range,
        following: if model.stage.view == View::Lanes {
            model.lanes.emphasized
        } else {
            model.selection.rumor
        },
        charts: Charts {
            curves: &charts.curves,
            seeds: &charts.seeds,
            tree: &charts.tree,
            offered: &charts.offered,
            across: charts.across,
            retold: charts.retold,
        },
    }
}
