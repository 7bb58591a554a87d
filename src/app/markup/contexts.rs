//! The contexts around the page, by which components read parts of the model that are not among their properties.

use std::rc::Rc;

use yew::prelude::*;

use super::layout::PageLayout;
use crate::app::Page;
use crate::components::inspector::context::PageContext;
use crate::components::room::command_bar::OfferedLine;
use crate::components::room::node_form::NodeFormContext;
use crate::components::widgets::sentence::SentenceContext;
use crate::display::snapshot::cards::CardViews;
use crate::page::room::rounds::RoundBars;
use crate::page::room_context::{RoomContext, TypedTitles};

impl Page {
    /// Wraps the page in a provider for each context, from the innermost to the outermost.
    pub(super) fn provide_contexts(&self, page: Html, layout: &PageLayout<'_>) -> Html {
        let model = &self.model;
        let snapshot = &model.snapshot;

        let context = RoomContext {
            has_unfolded_tables: model.stage.has_unfolded_tables,
            is_bare: layout.is_bare,
            ..model.story.room.clone()
        };
        let page = html! { <ContextProvider<RoomContext> {context}>{ page }</ContextProvider<RoomContext>> };

        let form = model.stage.form.view.clone();
        let page = html! { <ContextProvider<NodeFormContext> context={form}>{ page }</ContextProvider<NodeFormContext>> };

        let context = Rc::clone(&model.stage.typed_titles);
        let page = html! { <ContextProvider<Rc<TypedTitles>> {context}>{ page }</ContextProvider<Rc<TypedTitles>>> };

        let cards = if layout.is_lesson && !layout.is_puzzle {
            CardViews::default()
        } else {
            model.snapshotter.cards()
        };
        let page = html! { <ContextProvider<CardViews> context={cards}>{ page }</ContextProvider<CardViews>> };

        let context = model.story.round_bars.clone();
        let page =
            html! { <ContextProvider<RoundBars> {context}>{ page }</ContextProvider<RoundBars>> };

        let context = OfferedLine(model.offered_line().map(str::to_owned));
        let page = html! { <ContextProvider<OfferedLine> {context}>{ page }</ContextProvider<OfferedLine>> };

        let context = SentenceContext(Rc::clone(snapshot));
        let page = html! { <ContextProvider<SentenceContext> {context}>{ page }</ContextProvider<SentenceContext>> };

        let context = PageContext {
            snapshot: Rc::clone(snapshot),
            inspector_data: model.inspector.panel.clone(),
            rumor_colours: Rc::clone(&model.lanes.colours),
        };
        html! { <ContextProvider<PageContext> {context}>{ page }</ContextProvider<PageContext>> }
    }
}
