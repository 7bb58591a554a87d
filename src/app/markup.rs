//! The root's markup: hands each part of the model to its component.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Page, PageMsg, browser};
use crate::components::page_header::PageHeader;
use crate::components::share::invitation;
use crate::components::toolbar::view_tabs::Views;
use crate::components::toolbar::{RoomToolbar, ToolbarSummary};
use crate::components::widgets::context::PageContext;
use crate::components::widgets::controls::button;
use crate::components::widgets::live_region::live_region;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, SelectAction};
use crate::page::model::Model;

use layout::PageLayout;

mod dock;
mod layout;
mod main_area;
mod overlays;
mod places;
mod teaching;
mod writing;

impl Page {
    /// The whole page.
    pub(super) fn view_root(&self, ctx: &Context<Self>) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let layout = PageLayout::of(model);
        let class = layout.root_classes(model);
        let room = Rc::new(model.room_view());
        let caption = model.caption();
        let has_strong_caption = caption.is_strong();
        let stage = self.stage(Rc::clone(&room));

        let page = html! {
            <div
                {class}
                onpointerover={pointing::<PointerEvent>(ctx)}
                onfocusin={pointing::<FocusEvent>(ctx)}
                onpointerleave={dispatch.reform(|_| Action::Select(SelectAction::Point(None)))}
            >
                { self.view_skip_links(layout.has_controls) }
                if !model.mode.is_embedded && !layout.is_bare {
                    <PageHeader
                        {dispatch}
                        place={layout.place}
                        is_presenting={model.mode.is_presenting}
                        way_back={model.features.lesson.way_back(&model.route)}
                        share_dialog={model.sharing().usual_dialog()}
                        plan={model.route.plan().cloned()}
                    />
                    if let Some(writing) = layout.writing { { self.view_writing(writing) } }
                    if layout.is_lesson {
                        if model.route.plan().is_none() { { self.view_lesson_tools() } }
                    } else if layout.has_controls {
                        { self.view_room_toolbar(&layout) }
                    }
                }
                if let Some(address) = self.invitation_address() {
                    { invitation(&address) }
                }
                if layout.has_controls || layout.is_lesson {
                    { self.view_main(&layout, &stage, caption) }
                } else {
                    { self.view_place(layout.place) }
                }
                { self.view_dock(&layout, &stage, has_strong_caption) }
                { self.view_dialog() }
                { self.view_message() }
                { picker(ctx) }
                { live_region(&Rc::clone(&model.feedback.spoken).into()) }
            </div>
        };

        let context = PageContext {
            snapshot: Rc::clone(&model.snapshot),
            question: layout.cards(model).question().cloned(),
            has_inspector: room.has_inspector,
            dispatch: self.dispatch.clone(),
            on_picture: ctx.link().callback(PageMsg::Picture),
        };
        html! { <ContextProvider<PageContext> {context}>{ page }</ContextProvider<PageContext>> }
    }

    /// Returns the address of a plan whose first screen is being presented.
    fn invitation_address(&self) -> Option<String> {
        let Model {
            features,
            route,
            session,
            mode,
            env,
            ..
        } = &self.model;
        let has_crowd_begun = features
            .experiments
            .crowd()
            .is_some_and(|crowd| crowd.job.is_some());
        let options = features
            .lesson
            .invitation(route, session, has_crowd_begun)
            .filter(|_| mode.is_presenting)?;
        Some(format!("{}?{options}", env.location().base))
    }

    /// The links by which keyboard users skip the header.
    fn view_skip_links(&self, has_controls: bool) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;

        html! {
            <nav aria-label="Skip">
                <Toolbar label="Skip">
                    { skip(dispatch, if has_controls { "Skip to the nodes" } else { "Skip to the content" }, "stage") }
                    if model.mode.has_command_bar() && has_controls {
                        { skip(dispatch, "Skip to the command bar", "command-input") }
                    }
                </Toolbar>
            </nav>
        }
    }

    /// The toolbar above the room.
    fn view_room_toolbar(&self, layout: &PageLayout<'_>) -> Html {
        let model = &self.model;
        let is_writing = layout.writing.is_some();
        let views = Views {
            current: model.stage.view,
            last_of_room: model.stage.room,
            has_compare: true,
            has_inspector: !is_writing,
        };

        html! {
            <RoomToolbar
                dispatch={&self.dispatch}
                scenario_index={model.session.scenario}
                run_title={model.session.title.clone()}
                seed={model.session.seed().to_string()}
                summary={self.toolbar_summary()}
                {views}
                picture={self.picture.clone()}
                can_start_afresh={model.session.can_start_afresh()}
                numbers={is_writing.then(|| Rc::clone(&model.room.rules.numbers))}
            />
        }
    }

    fn toolbar_summary(&self) -> ToolbarSummary {
        let model = &self.model;
        ToolbarSummary::of(
            &model.snapshot,
            &model.room,
            model.features.time.strip(),
            model.features.node_form.view(),
        )
    }
}

/// Reports the thing under the pointer or the focus.
fn pointing<E: AsRef<web_sys::Event> + 'static>(ctx: &Context<Page>) -> Callback<E> {
    ctx.link()
        .batch_callback(|event: E| browser::pointed(event.as_ref()).map(PageMsg::from))
}

/// The hidden file input.
fn picker(ctx: &Context<Page>) -> Html {
    let onchange = ctx.link().batch_callback(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let file = input.files().and_then(|files| files.get(0));
        // Allows the same file to be chosen again.
        input.set_value("");
        file.map(PageMsg::Picked)
    });
    // Without `accept`: an iPad greys out every file whose ending it does not know, such as .rhai.
    html! { <input id="open-file" type="file" hidden=true {onchange} /> }
}

/// A skip link for keyboard users, as a button because a link would leave a page with a base address.
fn skip(dispatch: &Callback<Action>, label: &'static str, id: &'static str) -> Html {
    button(
        dispatch,
        "skip",
        label,
        Action::Select(SelectAction::Focus(id)),
    )
}
