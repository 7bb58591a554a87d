//! The root's markup: hands each part of the model to its component.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{App, Msg, browser};
use crate::components::inspector::Inspector;
use crate::components::inspector::context::PageContext;
use crate::components::inspector::panel::MessageDraft;
use crate::components::page_header::PageHeader;
use crate::components::room::caption::{SecondLine, story_caption};
use crate::components::room::command_bar::CommandBar;
use crate::components::room::command_bar::{Echo, OfferedLine};
use crate::components::room::node_form::NodeFormContext;
use crate::components::room::node_menu::NodeMenu;
use crate::components::room::path::PathCaption;
use crate::components::room::tools::{RoomToolbar, StageTools, ToolbarSummary};
use crate::components::share::invitation;
use crate::components::stage::{Charts, ComparisonData};
use crate::components::stage::{Scene, crowd_class, stage};
use crate::components::time::playback::Transport;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::live_region::live_region;
use crate::components::widgets::sentence::SentenceContext;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::cards::CardViews;
use crate::page::action::{Action, Place, View, WriteAction};
use crate::page::model::Model;
use crate::page::notices::switched;
use crate::page::room::rounds::RoundBars;
use crate::page::room_context::{RoomContext, TypedTitles};
use crate::page::story::Story;

mod overlays;
mod places;
mod teaching;
mod writing;

impl App {
    pub(super) fn view_root(&self, ctx: &Context<Self>) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let snapshot = &model.snapshot;
        let playback = model.session.playback;
        let completions = model.bar.completions.iter();
        let completions: Vec<AttrValue> = completions.map(|c| c.label.clone().into()).collect();
        let refusal = AttrValue::from(Rc::clone(&model.comparison.refused));
        let scene = scene(model, &refusal);
        let now = if model.session.is_moving() {
            model.animation.frame().now
        } else {
            snapshot.now
        };
        let seen = match model.stage.view {
            View::Lanes => Some((model.lanes.seen.from, model.lanes.seen.until)),
            _ => model.selection.range,
        };
        let is_lesson = model.route.has_lesson();
        let is_puzzle = model.screens.lesson.puzzle.is_some();
        let writing = model.screens.write.open.as_ref();
        let writing = writing.filter(|_| !model.mode.is_embedded);
        let place = model.place();
        // A lesson has a room, but not its controls.
        let has_controls = place.has_room();
        let is_inspector_open = model.inspector.is_open && model.has_inspector();
        let path = model.path_in_sight();
        let is_on_stage = model.is_on_stage();
        let is_bare = is_on_stage && !model.stage.shows_more;
        let words = model.caption_with_notes();
        let story = model.story_in(&words);
        let untold = Story::default();
        let second_line = match &model.last_run_offer {
            Some(label) => Some(SecondLine::WelcomeBack(label.to_string())),
            None => model.premise().map(SecondLine::Premise),
        };
        let has_strong_caption = words.primary.is_some()
            || path.is_some()
            || story.is_some_and(|story| story.is_trouble);
        // Beside the cards the inspector has no column of its own, which would rearrange them.
        let inspector_place = match model.stage.view {
            _ if !is_inspector_open || snapshot.nodes.is_empty() => None,
            View::Both => Some("inspector-in-room"),
            View::Cards => Some("inspector-on-cards"),
            _ => None,
        };
        let has_side_column = is_inspector_open && inspector_place.is_none() || writing.is_some();
        let class = classes!(
            "app",
            (!has_side_column).then_some("no-inspector"),
            inspector_place,
            has_controls.then(|| crowd_class(snapshot.nodes.len())),
            model.story.room.shows_rules.then_some("with-rules"),
            writing.map(|_| "writing"),
            model.mode.is_embedded.then_some("embedded"),
            is_on_stage.then_some("on-stage"),
            is_bare.then_some("bare"),
            is_lesson.then_some("lesson"),
            is_puzzle.then_some("puzzle"),
            (!has_controls && !is_lesson).then_some("roomless"),
        );
        let page = html! {
            <div
                {class}
                onpointerover={pointing::<PointerEvent>(ctx)}
                onfocusin={pointing::<FocusEvent>(ctx)}
                onpointerleave={dispatch.reform(|_| Action::Point(None))}
            >
                <nav aria-label="Skip">
                    <Toolbar label="Skip">
                        { skip(dispatch, if has_controls { "Skip to the nodes" } else { "Skip to the content" }, "stage") }
                        if model.mode.has_command_bar() && has_controls {
                            { skip(dispatch, "Skip to the command bar", "command-input") }
                        }
                    </Toolbar>
                </nav>
                if !model.mode.is_embedded && !is_bare {
                    <PageHeader
                        {dispatch}
                        {place}
                        is_presenting={model.mode.is_presenting}
                        way_back={model.way_back()}
                        share_dialog={model.share_dialog()}
                        plan={model.route.plan().cloned()}
                    />
                    if let Some(writing) = writing { { self.view_writing(writing) } }
                    if is_lesson {
                        if model.route.plan().is_none() { { self.view_lesson_tools() } }
                    } else if has_controls {
                        <RoomToolbar
                            {dispatch}
                            scenario_index={model.session.scenario}
                            run_title={model.session.title.clone()}
                            seed={model.session.seed().to_string()}
                            summary={ToolbarSummary::of(snapshot)}
                            view={model.stage.view}
                            last_room_view={model.stage.room}
                            can_compare={model.can_compare()}
                            is_inspector_open={writing.is_none().then_some(model.inspector.is_open)}
                        />
                    }
                }
                if let Some(address) = model.invitation_address() {
                    { invitation(&address) }
                }
                if has_controls || is_lesson {
                    <main
                        id="stage"
                        class="main"
                        aria-label="Nodes"
                        tabindex="-1"
                        onclick={writing.map(|_| send_on_click(dispatch, Action::Write(WriteAction::Trace)))}
                    >
                        // Elsewhere the header has it.
                        if model.mode.is_embedded || is_bare {
                            <h1 class="unseen">{ format!("{} in Watercooler", model.session.title) }</h1>
                        }
                        if is_lesson {
                            { self.view_lesson(&scene) }
                        } else {
                            <div class={classes!("narration", path.map(|_| "on-path"))}>
                                // Elsewhere the header says it.
                                if let Some(plan) = model.route.plan().filter(|_| is_bare) {
                                    <p class="plan-part">{ plan.position() }</p>
                                }
                                if let Some(path) = path {
                                    <PathCaption
                                        {dispatch}
                                        step={path.step}
                                        typed_title={model.stage.typed_titles.first.clone()}
                                        {words}
                                        {second_line}
                                        story={story.cloned().unwrap_or(untold)}
                                    />
                                } else {
                                    { story_caption(dispatch, &words, story.unwrap_or(&untold), second_line.as_ref()) }
                                }
                            </div>
                            if model.shows_case() { { self.view_case() } } else { { stage(dispatch, &scene) } }
                            if writing.is_some() { { self.view_written_node() } }
                        }
                        if let Some(at) = model.overlays.menu {
                            <NodeMenu key={key_of(at.node)} {dispatch} {at} {snapshot} />
                        }
                    </main>
                } else {
                    { self.view_place(place) }
                }
                // On a phone these stay at the bottom of the screen.
                <div class="dock">
                    if is_inspector_open {
                        <Inspector
                            {dispatch}
                            tab={model.inspector.tab}
                            {snapshot}
                            strip={&model.strip}
                            panel={model.inspector.panel.clone()}
                            selected={model.selection.node}
                            draft={MessageDraft::from(&model.send_panel.draft)}
                            title={model.session.title.clone()}
                            story={model.session.story.clone()}
                            switched={switched(model.session.history.beginning().choice(), &model.snapshot.choice)}
                            is_untouched={model.session.history.is_untouched()}
                            is_held={model.inspector.log.filter.before.is_some()}
                            filter={model.inspector.log.filter.text.clone()}
                            is_log_of_selected={model.inspector.log.is_of_selected}
                            range={model.selection.range}
                            lit={&model.selection.lit}
                        />
                    }
                    if model.mode.has_transport() && has_controls {
                        <Transport
                            {dispatch}
                            {snapshot}
                            strip={&model.strip}
                            {now}
                            sought={model.session.history.destination()}
                            {seen}
                            is_playing={playback.is_playing}
                            is_running={model.session.is_seeking()}
                            speed={playback.speed}
                            keeping={playback.keeping().map(AttrValue::from)}
                            is_primary={!has_strong_caption && writing.is_none()}
                        />
                    }
                    if is_on_stage {
                        <StageTools
                            {dispatch}
                            summary={ToolbarSummary::of(snapshot)}
                            shows_more={model.stage.shows_more}
                        />
                    }
                    if model.mode.has_command_bar() && has_controls {
                        <CommandBar
                            {dispatch}
                            text={model.bar.text.clone()}
                            echo={Echo::from(&model.bar.echo)}
                            {completions}
                            is_open={model.bar.is_open}
                            can_undo={model.strip.can_undo}
                            previous_run_label={model.strip.before.clone()}
                            can_redo={model.strip.can_redo}
                        />
                    }
                </div>
                { self.view_dialog() }
                { self.view_message() }
                { picker(ctx) }
                { live_region(&Rc::clone(&model.texts.spoken).into()) }
            </div>
        };
        let context = RoomContext {
            has_unfolded_tables: model.stage.has_unfolded_tables,
            is_bare,
            ..model.story.room.clone()
        };
        let page = html! { <ContextProvider<RoomContext> {context}>{ page }</ContextProvider<RoomContext>> };
        let form = model.stage.form.view.clone();
        let page = html! { <ContextProvider<NodeFormContext> context={form}>{ page }</ContextProvider<NodeFormContext>> };
        let context = Rc::clone(&model.stage.typed_titles);
        let page = html! { <ContextProvider<Rc<TypedTitles>> {context}>{ page }</ContextProvider<Rc<TypedTitles>>> };
        let cards = if is_lesson && !is_puzzle {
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

/// Returns what the stage shows. `refusal` is the error in the setting that was typed into Compare.
fn scene<'a>(model: &'a Model, refusal: &'a AttrValue) -> Scene<'a> {
    let charts = &model.charts;
    Scene {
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
        following: model.selection.rumor,
        charts: Charts {
            curves: &charts.curves,
            seeds: &charts.seeds,
            tree: &charts.tree,
            offered: &charts.offered,
            across: charts.across,
            retold: charts.retold,
        },
        beside: ComparisonData {
            comparison: &model.comparison.shown,
            other: model.comparison.other_room(),
            refused: refusal,
        },
    }
}

/// Reports the thing under the pointer or the focus.
fn pointing<E: AsRef<web_sys::Event> + 'static>(ctx: &Context<App>) -> Callback<E> {
    ctx.link()
        .batch_callback(|event: E| browser::pointed(event.as_ref()).map(Msg::Act))
}

/// The hidden file input.
fn picker(ctx: &Context<App>) -> Html {
    let onchange = ctx.link().batch_callback(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let file = input.files().and_then(|files| files.get(0));
        // Allows the same file to be chosen again.
        input.set_value("");
        file.map(Msg::Picked)
    });
    // Without `accept`: an iPad greys out every file whose ending it does not know, such as .rhai.
    html! { <input id="open-file" type="file" hidden=true {onchange} /> }
}

/// A skip link for keyboard users, as a button because a link would leave a page with a base address.
fn skip(dispatch: &Callback<Action>, label: &'static str, id: &'static str) -> Html {
    button(dispatch, "skip", label, Action::Focus(id))
}
