//! The markup of the page's main area: a lesson, or the room below its caption.

use std::rc::Rc;

use yew::prelude::*;

use super::layout::PageLayout;
use crate::app::Page;
use crate::components::caption;
use crate::components::first_minute::PathCaption;
use crate::components::stage::Stage;
use crate::components::things::node_menu::NodeMenu;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::keys::key_of;
use crate::page::action::{Action, Place, View};
use crate::page::caption::Caption;
use crate::page::room::view::RoomView;
use crate::page::write::action::WriteAction;

impl Page {
    /// Returns what the stage shows.
    pub(super) fn stage<'a>(&'a self, room: Rc<RoomView>) -> Stage<'a> {
        let model = &self.model;
        Stage {
            features: &model.features,
            view: match model.stage.view {
                // Beside the editor, the selected node takes the place of the cards.
                View::Both if model.route.place() == Place::Write => View::Picture,
                view => view,
            },
            snapshot: &model.snapshot,
            room,
            moving: &model.animation,
            selection: &model.selection,
            appearance: &model.appearance,
            is_presenting: model.mode.is_presenting,
        }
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
        let room = &stage.room;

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
                    if model.features.write.shows_case(&model.route, model.stage.view, &model.session) {
                        { self.view_case() }
                    } else {
                        { stage.view(dispatch) }
                    }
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
                        typed_title={model.features.first_minute.typed_title().to_owned()}
                    />
                } else {
                    { caption::caption(&self.dispatch, &caption) }
                }
            </div>
        }
    }
}
