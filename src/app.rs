//! The root of the page and its only impure part: it owns the session, the frame loop, the browser's
//! storage and keys.
//!
//! Components send [`Action`]s; the app carries them out (`acting`), lets time pass (`passing`), opens
//! and shares runs (`sharing`), and passes down snapshots (`showing`). Every change to the run goes
//! through `App::give`, as a line of the command language.

use std::rc::Rc;

use gloo_events::EventListener;
use web_sys::{File, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

use crate::components::inspector::Inspector;
use crate::components::inspector::context::PageContext;
use crate::components::page_header::PageHeader;
use crate::components::room::caption::{story_caption, welcome_back};
use crate::components::room::command_bar::CommandBar;
use crate::components::room::node_form::NodeFormContext;
use crate::components::room::node_menu::NodeMenu;
use crate::components::room::path::{PathCaption, headline};
use crate::components::room::protocol_dialog::ProtocolDialog;
use crate::components::room::tools::{RoomToolbar, StageTools, ToolbarSummary};
use crate::components::share::{
    invitation, qr_code_dialog, share_dialog, share_screen_dialog, share_sweep_dialog,
};
use crate::components::stage::{Scene, crowd_class, stage};
use crate::components::time::playback::Transport;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::dialogs::display_preferences_dialog;
use crate::components::widgets::help::{commands_dialog, help_dialog};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::live_region::live_region;
use crate::components::widgets::sentence::SentenceContext;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::animation::Animation;
use crate::display::snapshot::cards::CardViews;
use crate::display::snapshot::{Snapshot, Snapshotter};
use crate::history::session::Session;
use crate::history::timeline::Strip;
use crate::page::action::{
    Action, BarAction, Dialog, LessonAction, Place, RoomAction, TimeAction, View, WriteAction,
};
use crate::page::keys::{self, KeyContext};
use crate::page::mode::Mode;
use crate::page::notices::switched;
use crate::page::room_context::RoomContext;
use crate::page::route::{Address, Route};
use crate::page::story::Story;
use crate::page::things::person;
use crate::scenario::link::Extent;

use browser::{Stopwatch, document};
use listeners::listen;
use state::{
    Appearance, BarState, InspectorState, Knowledge, LaneState, LessonState, LogState, Overlays,
    Pace, Selection, SendState, Stage, Texts,
};

mod actions;
mod browser;
mod bugs;
mod charts;
mod check;
mod commands;
mod comparison;
mod exchange;
mod experiments;
mod focus;
mod frame_loop;
mod homework;
mod jobs;
mod lesson_plans;
mod lessons;
mod listeners;
mod marking;
mod message;
mod node_form;
mod path;
mod puzzles;
mod refresh;
mod routing;
mod sharing;
mod state;
mod storage;
mod story;
mod view;
mod workers;
mod writing;

/// The number of log rows shown at first, and of those that "more" adds.
const LOG_ROWS: usize = 40;
/// The scale of everything on a projector.
const PROJECTOR: f64 = 1.3;
/// The initial message of the send panel, from the exercise.
const EXAMPLE: &str = r#"{
  "uuid": "asdijfaojf3232",
  "address": "196.18.1.0",
  "port": "80",
  "version": 3,
  "ttl": 4,
  "payload": "bookname"
}"#;

/// Mounts the page. A panic's message is passed to static/stopped.js, because this module can show
/// nothing after it.
pub fn mount() {
    yew::set_custom_panic_hook(Box::new(|panic| {
        browser::store_for_crash("panic", &panic.to_string());
    }));
    sharing::restore_address_after_reload();
    let root = document()
        .get_element_by_id("app")
        .expect("index.html has a place for the app");
    yew::Renderer::<App>::with_root(root).render();
}

/// Returns the scenario that the page begins with: the one that the address names, or else the first.
fn first_session(named: Option<usize>) -> Session {
    Session::scenario(named.unwrap_or(0), None).expect("a test sets every built-in scenario up")
}

/// The messages of the app component.
#[derive(Debug)]
pub enum Msg {
    /// A user's action.
    Act(Action),
    /// An animation frame, with its time in milliseconds.
    Frame(f64),
    /// A key was pressed while the app was busy.
    Key(KeyboardEvent),
    /// The system's theme or its reduced-motion setting changed, or another tab has stored a win.
    System,
    /// A file was chosen.
    Picked(File),
    /// A file of that name was read, or the reason why not.
    Read(String, Result<Vec<u8>, String>),
    /// A file of that name was saved, or the reason why not.
    Saved(String, Result<(), String>),
    /// Whether copying to the clipboard succeeded.
    Copied(bool),
    /// The address changed: its part from `#` on, or nothing if the browser went to another entry of its history.
    Address(String),
    /// Nothing has changed for a while.
    Settle,
}

/// The root component.
pub struct App {
    dispatch: Callback<Action>,
    session: Session,
    /// What is on the screen.
    route: Route,
    mode: Mode,
    lesson: LessonState,
    homework: homework::HomeworkState,
    writing: writing::WritingState,
    texts: Texts,
    story: story::StoryState,
    /// The label of the button that restores the kept run.
    last_run_offer: Option<String>,
    /// The run is the one that greets a visitor at the bare address.
    is_greeting: bool,
    navigation: routing::Navigation,
    /// The file or link that is being opened.
    opening: Option<sharing::BeingOpened>,
    stored_runs: storage::StoredRuns,
    snapshotter: Snapshotter,
    snapshot: Rc<Snapshot>,
    strip: Rc<Strip>,
    animation: Animation,
    pace: Pace,
    inspector: InspectorState,
    /// The run that the current one is compared with.
    comparison: comparison::ComparedRuns,
    selection: Selection,
    knowledge: Knowledge,
    lanes: LaneState,
    charts: charts::ChartState,
    stage: Stage,
    bar: BarState,
    focus: focus::FocusKeeper,
    send_panel: SendState,
    experiments: experiments::Experiments,
    workers: workers::WorkerPool,
    overlays: Overlays,
    appearance: Appearance,
    /// The link last read from or written to the address.
    address_link: String,
    /// Kept because they stop listening when dropped.
    _listeners: Vec<EventListener>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let address = Address::read(&browser::query());
        let (session, mode) = (first_session(address.scenario), address.mode);
        let snapshot = Snapshotter::default().snapshot(session.run(), 0);
        let mut app = Self {
            dispatch: ctx.link().callback(Msg::Act),
            session,
            route: Place::Playground.into(),
            mode,
            lesson: LessonState::default(),
            homework: homework::HomeworkState::new(),
            writing: writing::WritingState::new(),
            texts: Texts::default(),
            story: story::StoryState::default(),
            last_run_offer: None,
            is_greeting: false,
            navigation: routing::Navigation::new(),
            opening: None,
            stored_runs: storage::StoredRuns::new(),
            snapshotter: Snapshotter::default(),
            snapshot,
            strip: Rc::default(),
            animation: Animation::default(),
            pace: Pace {
                is_waiting: false,
                asked: Stopwatch::start(),
                refresh_ms: frame_loop::REFRESH_MS,
                ..Pace::default()
            },
            inspector: InspectorState {
                log: LogState {
                    rows: LOG_ROWS,
                    ..LogState::default()
                },
                ..InspectorState::default()
            },
            comparison: comparison::ComparedRuns::default(),
            selection: Selection::default(),
            knowledge: Knowledge::default(),
            lanes: LaneState {
                span: 2,
                ..LaneState::default()
            },
            charts: charts::ChartState::default(),
            stage: Stage::default(),
            focus: focus::FocusKeeper::new(),
            bar: BarState::default(),
            send_panel: SendState::default(),
            experiments: experiments::Experiments::default(),
            workers: workers::WorkerPool::default(),
            overlays: Overlays::default(),
            appearance: Appearance::default(),
            address_link: String::new(),
            _listeners: listen(ctx, mode.is_embedded),
        };
        app.send_panel.draft.text = EXAMPLE.into();
        app.appearance.display = browser::load_display();
        app.appearance.display.theme = mode.theme.unwrap_or(app.appearance.display.theme);
        app.list_stored_runs();
        app.arrive();
        app.address_link = app.session.link(Extent::Moment, None);
        if let Some(view) = mode.view {
            app.stage.view = view;
        }
        app.open_first_address(address);
        if app.place() == Place::Write {
            app.follow_room();
        }
        browser::store_for_crash("link", &app.address_link);
        app.announce_lesson();
        app.story.room.has_inspector = app.has_inspector();
        app.note_entry();
        app.schedule_frame(ctx);
        app.mark_busy();
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let is_frame = matches!(msg, Msg::Frame(_) | Msg::Settle);
        if !is_frame {
            self.pace.asked = Stopwatch::start();
        }
        let changed = match msg {
            Msg::Act(action) => self.act_in_page(ctx, action),
            Msg::Frame(now_ms) => {
                self.pace.next_frame = None;
                self.on_frame(now_ms)
            }
            Msg::Key(event) => self
                .take_key(&event)
                .is_some_and(|action| self.act_in_page(ctx, action)),
            Msg::System => {
                self.apply_display();
                true
            }
            Msg::Picked(file) => {
                self.read_file(ctx, &file);
                true
            }
            Msg::Read(name, bytes) => {
                self.open_file(&name, &bytes);
                true
            }
            Msg::Saved(name, outcome) => {
                self.saved(&name, outcome);
                true
            }
            Msg::Copied(done) => {
                self.overlays.shared.copied = Some(if done { Ok(()) } else { Err(()) });
                self.copied_exercise(done);
                true
            }
            Msg::Address(hash) => {
                self.follow_address(&hash);
                true
            }
            Msg::Settle => self.settle(),
        };
        if changed && self.place() == Place::Write {
            self.follow_room();
        }
        if changed {
            self.announce_lesson();
        }
        self.story.room.has_inspector = self.has_inspector();
        self.add_entry();
        self.schedule_frame(ctx);
        self.mark_busy();
        if changed && (!is_frame || !self.session.is_moving()) {
            self.schedule_settling(ctx);
        }
        changed
    }

    fn rendered(&mut self, _: &Context<Self>, _is_first: bool) {
        self.focus.keep();
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let dispatch = &self.dispatch;
        let snapshot = &self.snapshot;
        let playback = self.session.playback;
        let completions = self.bar.completions.iter();
        let completions: Vec<AttrValue> = completions.map(|c| c.label.clone().into()).collect();
        let larger = if self.mode.is_presenting {
            PROJECTOR
        } else {
            1.0
        };
        let scene = Scene {
            snapshot,
            moving: &self.animation,
            selected: self.selection.node,
            view: match self.stage.view {
                // Beside the editor, the selected node takes the place of the cards.
                View::Both if self.place() == Place::Write => View::Picture,
                view => view,
            },
            layout: self.stage.layout,
            density: self.stage.density,
            text: f64::from(self.appearance.display.text) / 100.0 * larger,
            is_presenting: self.mode.is_presenting,
            is_still: self.appearance.is_still,
            is_dark: self.appearance.is_dark,
            matrix: &self.knowledge.matrix,
            order: self.knowledge.order,
            asked: self.selection.cell,
            lit: &self.selection.lit,
            lanes: &self.lanes.seen,
            lanes_aspect: &self.lanes.aspect,
            lane_span: self.lanes.span,
            range: self.selection.range,
            following: self.selection.rumor,
            charts: self.charts.seen(),
            beside: self.comparison.seen(),
        };
        let now = if self.session.is_moving() {
            self.animation.frame().now
        } else {
            snapshot.now
        };
        let seen = match self.stage.view {
            View::Lanes => Some((self.lanes.seen.from, self.lanes.seen.until)),
            _ => self.selection.range,
        };
        let is_lesson = self.route.has_lesson();
        let is_puzzle = self.lesson.puzzle.is_some();
        let writing = self.writing.open.as_ref();
        let writing = writing.filter(|_| !self.mode.is_embedded);
        let place = self.place();
        // A lesson has a room, but not its controls.
        let has_controls = place.has_room();
        let is_inspector_open = self.inspector.is_open && self.has_inspector();
        let path = self.path_in_sight();
        let has_headline = path.is_some()
            && self.stage.view == View::Both
            && !is_inspector_open
            && !snapshot.nodes.is_empty();
        let is_on_stage = self.is_on_stage();
        let is_bare = is_on_stage && !self.stage.shows_more;
        let words = self.caption_with_notes();
        let story = self
            .story
            .teller
            .shown()
            .filter(|_| words.buttons.is_empty() && !words.text.is_empty());
        let untold = Story::default();
        // Beside the cards the inspector has no column of its own, which would rearrange them.
        let inspector_place = match self.stage.view {
            _ if !is_inspector_open || snapshot.nodes.is_empty() => None,
            View::Both => Some(classes!(
                "inspector-in-room",
                crowd_class(snapshot.nodes.len())
            )),
            View::Cards => Some(classes!("inspector-on-cards")),
            _ => None,
        };
        let has_side_column = is_inspector_open && inspector_place.is_none() || writing.is_some();
        let class = classes!(
            "app",
            (!has_side_column).then_some("no-inspector"),
            inspector_place,
            writing.map(|_| "writing"),
            self.mode.is_embedded.then_some("embedded"),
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
                        if self.mode.has_command_bar() && has_controls {
                            { skip(dispatch, "Skip to the command bar", "command-input") }
                        }
                    </Toolbar>
                </nav>
                if !self.mode.is_embedded && !is_bare {
                    <PageHeader
                        {dispatch}
                        {place}
                        is_presenting={self.mode.is_presenting}
                        way_back={self.way_back()}
                        share_dialog={self.share_dialog()}
                        plan={self.route.plan().cloned()}
                    />
                    if let Some(writing) = writing { { self.view_writing(writing) } }
                    if is_lesson {
                        if self.route.plan().is_none() { { self.view_lesson_tools() } }
                    } else if has_controls {
                        <RoomToolbar
                            {dispatch}
                            scenario_index={self.session.scenario}
                            run_title={self.session.title.clone()}
                            seed={self.session.seed().to_string()}
                            summary={ToolbarSummary::of(snapshot)}
                            view={self.stage.view}
                            last_room_view={self.stage.room}
                            can_compare={self.can_compare()}
                            has_room_buttons={!is_on_stage}
                            is_inspector_open={writing.is_none().then_some(self.inspector.is_open)}
                        />
                    }
                }
                if let Some(address) = self.invitation_address() {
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
                        if self.mode.is_embedded || is_bare {
                            <h1 class="unseen">{ format!("{} in Watercooler", self.session.title) }</h1>
                        }
                        if is_lesson {
                            { self.view_lesson(&scene) }
                        } else {
                            if has_headline { { headline() } }
                            <div
                                class={classes!("narration", self.showcase().map(|_| "explained"), path.map(|_| "on-path"))}
                            >
                                if let Some(path) = path {
                                    <PathCaption
                                        {dispatch}
                                        step={path.step}
                                        {words}
                                        story={story.cloned().unwrap_or(untold)}
                                    />
                                } else {
                                    { story_caption(dispatch, &words, story.unwrap_or(&untold)) }
                                }
                                if let Some(label) = &self.last_run_offer { { welcome_back(dispatch, label) } }
                            </div>
                            if self.shows_case() { { self.view_case() } } else { { stage(dispatch, &scene) } }
                            if writing.is_some() { { self.view_written_node() } }
                        }
                        if let Some(at) = self.overlays.menu {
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
                            tab={self.inspector.tab}
                            {snapshot}
                            strip={&self.strip}
                            panel={self.inspector.panel.clone()}
                            selected={self.selection.node}
                            draft={self.send_panel.draft.clone()}
                            title={self.session.title.clone()}
                            story={self.session.story.clone()}
                            switched={switched(self.session.history.beginning().choice(), &self.snapshot.choice)}
                            is_untouched={self.session.history.is_untouched()}
                            is_held={self.inspector.log.filter.before.is_some()}
                            filter={self.inspector.log.filter.text.clone()}
                            is_log_of_selected={self.inspector.log.is_of_selected}
                            range={self.selection.range}
                            lit={&self.selection.lit}
                        />
                    }
                    if self.mode.has_transport() && has_controls {
                        <Transport
                            {dispatch}
                            {snapshot}
                            strip={&self.strip}
                            {now}
                            sought={self.session.history.destination()}
                            {seen}
                            is_playing={playback.is_playing}
                            is_running={self.session.is_seeking()}
                            speed={playback.speed}
                            keeping={playback.keeping().map(AttrValue::from)}
                            is_primary={self.texts.words.primary.is_none() && writing.is_none() && path.is_none()}
                        />
                    }
                    if is_on_stage {
                        <StageTools
                            {dispatch}
                            summary={ToolbarSummary::of(snapshot)}
                            shows_more={self.stage.shows_more}
                        />
                    }
                    if self.mode.has_command_bar() && has_controls {
                        <CommandBar
                            {dispatch}
                            text={self.bar.text.clone()}
                            echo={self.bar.echo.clone()}
                            {completions}
                            is_open={self.bar.is_open}
                            can_undo={self.strip.can_undo}
                            previous_run_label={self.strip.before.clone()}
                            can_redo={self.strip.can_redo}
                        />
                    }
                </div>
                { match self.overlays.dialog {
                    None | Some(Dialog::Safety | Dialog::Failures) => Html::default(),
                    Some(Dialog::Papers | Dialog::Contest | Dialog::Sweep | Dialog::Crowd | Dialog::Bugs) => Html::default(),
                    Some(Dialog::Display) => display_preferences_dialog(dispatch, self.appearance.display, self.stage.density),
                    Some(Dialog::Share(_) | Dialog::Code) if is_puzzle => self.view_share_puzzle(),
                    Some(Dialog::Share(_)) if self.route.homework().is_some() => qr_code_dialog(dispatch, &self.overlays.shared),
                    Some(Dialog::Share(_)) if place == Place::Check => self.view_share_check(),
                    Some(Dialog::Share(_)) if self.sweep_in_sight().is_some() => share_sweep_dialog(dispatch, &self.overlays.shared),
                    Some(Dialog::Share(_)) if let Some(title) = self.roomless_title() => {
                        share_screen_dialog(dispatch, title, &self.overlays.shared)
                    }
                    Some(Dialog::Share(extent)) => share_dialog(dispatch, extent, &self.overlays.shared),
                    Some(Dialog::Code) => qr_code_dialog(dispatch, &self.overlays.shared),
                    Some(Dialog::Protocol) => html! { <ProtocolDialog {dispatch} now={snapshot.choice} /> },
                    Some(Dialog::Help(verb)) => help_dialog(dispatch, verb),
                    Some(Dialog::Commands) => commands_dialog(dispatch, None),
                } }
                { self.view_message() }
                { picker(ctx) }
                { live_region(&self.texts.spoken) }
            </div>
        };
        let page = html! {
            <ContextProvider<RoomContext> context={self.story.room.clone()}>{ page }</ContextProvider<RoomContext>>
        };
        let form = self.stage.form.view.clone();
        let page = html! { <ContextProvider<NodeFormContext> context={form}>{ page }</ContextProvider<NodeFormContext>> };
        let cards = if is_lesson && !is_puzzle {
            CardViews::default()
        } else {
            self.snapshotter.cards()
        };
        let page = html! { <ContextProvider<CardViews> context={cards}>{ page }</ContextProvider<CardViews>> };
        let context = SentenceContext(Rc::clone(snapshot));
        let page = html! { <ContextProvider<SentenceContext> {context}>{ page }</ContextProvider<SentenceContext>> };
        let context = PageContext {
            snapshot: Rc::clone(snapshot),
            inspector_data: self.inspector.panel.clone(),
            rumor_colours: Rc::clone(&self.lanes.colours),
        };
        html! { <ContextProvider<PageContext> {context}>{ page }</ContextProvider<PageContext>> }
    }
}

impl App {
    /// Opens what the address names at the start, and plays the room if it is to play.
    fn open_first_address(&mut self, mut address: Address) {
        let (mode, hash) = (self.mode, browser::hash());
        // A link to a run or to a scenario is not the place to offer another run.
        if !mode.is_embedded
            && hash.is_empty()
            && address.scenario.is_none()
            && !browser::starts_clean()
        {
            self.offer_last_run();
            self.refresh_words();
        }

        // First, because leaving the room would stop a link on the way to its moment.
        let place = address.route.place();
        if !place.has_room() {
            self.go(place);
        }
        // Any other link is played once it has been opened.
        let is_first_run = ["", &self.address_link].contains(&hash.trim_start_matches('#'));
        self.open_address(&hash, true);
        for note in &address.notes {
            self.add_note(note);
        }

        let said = self.bar.echo.clone();
        address.route = address.route.after_link(&self.route);
        self.open_route(address);
        if said.refused().is_some() {
            self.bar.echo = said;
        }

        self.apply_display();
        self.is_greeting = hash.is_empty() && !mode.is_set && !browser::starts_clean();
        self.offer_path();
        if self.story.path.is_some() {
            self.refresh_words();
        }
        // A visitor must have time to read what went wrong.
        let greets =
            self.is_greeting && !self.appearance.is_still && self.bar.echo.refused().is_none();
        let is_room_in_sight = self.place().has_room() || self.route.has_lesson();
        if greets || mode.is_playing && is_first_run && is_room_in_sight {
            self.play();
            self.refresh();
        }
    }

    /// Carries out actions that need the browser, and passes the others to [`act`](Self::act); returns
    /// whether to render.
    fn act_in_page(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        match action {
            Action::Copy(text) => {
                let link = ctx.link().clone();
                browser::copy(&text, move |done| link.send_message(Msg::Copied(done)));
                return false;
            }
            Action::Download(kind) => self.download(ctx, kind),
            Action::AskForFile => browser::click("open-file"),
            // In a puzzle only its moves change the room.
            Action::Menu(Some(_)) if self.lesson.puzzle.is_some() => return false,
            Action::Time(TimeAction::Undo) if self.lesson.puzzle.is_some() => {
                self.act_on_lesson(&LessonAction::Back);
            }
            // The pointer often moves within one thing.
            Action::Point(pointed) if pointed == self.selection.pointed => return false,
            action => self.act(action),
        }
        true
    }

    fn has_inspector(&self) -> bool {
        !self.mode.is_embedded && self.place() == Place::Playground
    }

    /// Returns whether the playground is presented, with only what a class has to see. Plans and frames keep their own controls.
    fn is_on_stage(&self) -> bool {
        self.mode.is_presenting && !self.mode.is_embedded && self.route == Place::Playground.into()
    }

    // -- keys --

    /// Returns what Escape does on the stage, unless something that is open takes the key.
    fn escape_from_stage(&self, event: &KeyboardEvent) -> Option<Action> {
        let overlays = &self.overlays;
        let is_taken = overlays.dialog.is_some()
            || overlays.menu.is_some()
            || overlays.message.is_some()
            || browser::focus_of(event) == keys::Focus::Field
            || browser::has(".popover[open], .thing-actions, .thing-note:not(.with-undo)");
        if !self.is_on_stage() || is_taken {
            return None;
        }

        Some(if self.inspector.is_open {
            Action::Inspector
        } else if self.stage.shows_more || self.bar.is_open {
            Action::Room(RoomAction::ShowMore(false))
        } else {
            Action::Present
        })
    }

    /// Returns whether letters are shortcuts: they are only where nobody would begin to type a command.
    fn has_letter_shortcuts(&self) -> bool {
        let is_guided = self.route.has_lesson() || self.experiments.crowd.is_some();
        let has_no_prompt = self.mode.is_presenting || is_guided || !self.mode.has_command_bar();
        has_no_prompt && self.appearance.display.shortcuts
    }

    /// Sends a letter that was typed outside a field to the command bar.
    fn type_into_bar(&self, letter: &str, focus: keys::Focus) -> Option<Action> {
        if focus == keys::Focus::Field
            || !self.appearance.display.shortcuts
            || !self.place().has_room()
        {
            return None;
        }

        // With the focus in the bar the browser types the letter, so that no later key overtakes it.
        let replaces_line = self.bar.echo.refused().is_some();
        if browser::focus_field("command-input", replaces_line) {
            return None;
        }
        let kept = if replaces_line { "" } else { &self.bar.text };
        Some(Action::Bar(BarAction::Fill(format!("{kept}{letter}"))))
    }

    /// Returns the action of a key press, and keeps the key from the browser if it has one.
    fn take_key(&self, event: &KeyboardEvent) -> Option<Action> {
        self.key(event).inspect(|_| event.prevent_default())
    }

    /// Returns the action of a key press; `None` leaves it to the browser.
    fn key(&self, event: &KeyboardEvent) -> Option<Action> {
        let said = event.key();
        let code = event.code();
        let key = keys::meant(&said, &code, event.shift_key());
        // AltGr types characters on many keyboards, and equals Ctrl and Alt on some systems.
        let is_typed = event.get_modifier_state("AltGraph")
            || event.ctrl_key() && event.alt_key()
            || event.alt_key() && keys::is_typed_with_alt(&key);
        let is_command = (event.ctrl_key() || event.meta_key()) && !is_typed;
        let is_roomless = !self.place().has_room() && !self.route.has_lesson();
        let is_covered = self.overlays.dialog.is_some() || self.overlays.menu.is_some();
        if !is_command
            && !is_covered
            && !event.alt_key()
            && let Some(action) = self.plan_key(&key, browser::focus_of(event))
        {
            return Some(action);
        }
        let is_plain = !is_command && !is_covered && (is_typed || !event.alt_key());
        if is_plain && keys::is_letter(&said) && !self.has_letter_shortcuts() {
            return self.type_into_bar(&said, browser::focus_of(event));
        }
        match &*key {
            "Escape" if self.overlays.menu.is_some() => return Some(Action::Menu(None)),
            "Escape" if self.overlays.message.is_some() => return Some(Action::Catch(None)),
            "Escape" if self.overlays.dialog.is_some() => return Some(Action::Dialog(None)),
            // The key that shows the code also hides it.
            "b" if self.overlays.dialog == Some(Dialog::Code) => return Some(Action::Dialog(None)),
            "PageDown" | "b" if self.experiments.crowd.is_some() && !is_command && !is_covered => {
                return self.crowd_key(&key, browser::focus_of(event));
            }
            // Without the room, only the keys of the header have a meaning.
            other if is_roomless && (is_command || !matches!(other, "?" | "p" | "s")) => {
                return None;
            }
            "k" if is_command => return Some(Action::Focus("command-input")),
            // In a text field the browser handles it.
            "z" if is_command && browser::focus_of(event) != keys::Focus::Field => {
                return Some(if event.shift_key() {
                    Action::Time(TimeAction::Redo)
                } else {
                    Action::Time(TimeAction::Undo)
                });
            }
            _ if is_command || event.alt_key() && !is_typed => return None,
            _ if is_covered => return None,
            _ => {}
        }
        if self.route.has_lesson() {
            return keys::lesson_action(&key, browser::focus_of(event));
        }
        let selected = self.selection.node.and_then(|id| self.snapshot.node(id));
        let situation = KeyContext {
            focus: browser::focus_of(event),
            has_shortcuts: self.appearance.display.shortcuts,
            speed: self.session.playback.speed,
            is_presenting: self.mode.is_presenting,
            selected: selected.map(|node| {
                (
                    person::freeze_or_thaw_command(node),
                    person::kill_or_restart_command(node),
                )
            }),
        };
        keys::action(&key, &situation)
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
