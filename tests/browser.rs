//! Component tests in a browser: the HTML for given properties, and the actions that the components send.

#![cfg(all(target_arch = "wasm32", feature = "ui"))]
#![allow(
    clippy::missing_assert_message,
    reason = "Clippy's exception for tests does not recognise these"
)]

use std::cell::RefCell;
use std::rc::Rc;

use qrcodegen::{QrCode, QrCodeEcc};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use watercooler::base::rng::Seed;
use watercooler::base::time::{SimTime, Span};
use watercooler::command::{Statement, parse};
use watercooler::components::inspector::Inspector;
use watercooler::components::stage::{Charts, ComparisonData, Scene, stage};
use watercooler::internal::analysis::prediction::predict;
use watercooler::internal::analysis::spread::{Rumors, Spread};
use watercooler::internal::components::inspector::history::history_panel;
use watercooler::internal::components::inspector::panel::{
    InspectorProps, MessageDraft, PanelData,
};
use watercooler::internal::components::inspector::run::run_panel;
use watercooler::internal::components::knowledge::{MatrixView, MatrixViewProps};
use watercooler::internal::components::messages::{LanesView, LanesViewProps};
use watercooler::internal::components::messages::{TreeView, TreeViewProps};
use watercooler::internal::components::room::card::{Card, CardProps};
use watercooler::internal::components::room::command_bar::{CommandBar, CommandBarProps, Echo};
use watercooler::internal::components::room::picture::Picture;
use watercooler::internal::components::share::{ShareData, share_dialog};
use watercooler::internal::components::spread::{
    CurvesView, CurvesViewProps, SeedRunsStatus, rumor_choice,
};
use watercooler::internal::components::time::comparison::{CompareView, CompareViewProps};
use watercooler::internal::components::time::playback::{Transport, TransportProps};
use watercooler::internal::display::animation::Animation;
use watercooler::internal::display::chart::Chart;
use watercooler::internal::display::geometry::Density;
use watercooler::internal::display::highlight::Highlights;
use watercooler::internal::display::knowledge::{RowOrder, Topic, matrix};
use watercooler::internal::display::layout::Layout;
use watercooler::internal::display::messages::Across;
use watercooler::internal::display::messages::Tree;
use watercooler::internal::display::messages::{self, EventStep, LaneSeat, MessageOutcome, Zoom};
use watercooler::internal::display::snapshot::{self, LogFilter, Snapshot, Snapshotter};
use watercooler::internal::display::spread::CoverageCurve;
use watercooler::internal::display::spread::{ChartInputs, Curves};
use watercooler::internal::history::comparison::Comparison;
use watercooler::internal::history::playback::REAL_TIME;
use watercooler::internal::history::runs::{Mark, MarkKind, RunId};
use watercooler::internal::history::timeline::{RunRow, Strip};
use watercooler::internal::scenario::file::ScenarioFile;
use watercooler::internal::scenario::link::Extent;
use watercooler::message::NodeId;
use watercooler::metrics::Point;
use watercooler::page::action::{
    Action, DraftAction, Figure, FileKind, Format, LanesAction, RunAction, Tab, TimeAction,
};
use watercooler::page::action::{Side, View};
use watercooler::simulation::Simulation;
use web_sys::{
    Document, Element, Event, EventInit, HtmlElement, HtmlInputElement, HtmlSelectElement,
    KeyboardEvent, KeyboardEventInit,
};
use yew::{AttrValue, BaseComponent, Callback, Html, Properties, component, html};

wasm_bindgen_test_configure!(run_in_browser);

#[derive(PartialEq, Properties)]
struct ShownProps {
    html: Html,
}

/// A component that shows a piece of HTML.
#[component]
fn Shown(props: &ShownProps) -> Html {
    props.html.clone()
}

fn document() -> Document {
    web_sys::window()
        .and_then(|it| it.document())
        .expect("a page")
}

/// Dispatches an event and waits until the page has drawn its result.
async fn dispatch_event(to: &Element, event: &Event) {
    to.dispatch_event(event).expect("a dispatched event");
    yew::scheduler::flush().await;
}

/// An element of the page with a component, and the actions that the component sent.
struct Bench {
    root: Element,
    sent: Rc<RefCell<Vec<Action>>>,
}

impl Bench {
    fn new() -> Self {
        let root = document().create_element("div").expect("an element");
        let body = document().body().expect("a body");
        body.append_child(&root).expect("a body takes elements");
        Self {
            root,
            sent: Rc::default(),
        }
    }

    fn dispatch(&self) -> Callback<Action> {
        let sent = Rc::clone(&self.sent);
        Callback::from(move |action| sent.borrow_mut().push(action))
    }

    async fn show<C: BaseComponent>(&self, props: C::Properties) {
        yew::Renderer::<C>::with_root_and_props(self.root.clone(), props).render();
        yew::scheduler::flush().await;
    }

    async fn draw(&self, html: Html) {
        self.show::<Shown>(ShownProps { html }).await;
    }

    /// Returns an element, HTML or SVG.
    fn find(&self, selector: &str) -> Element {
        let found = self.root.query_selector(selector).expect("a selector");
        found.unwrap_or_else(|| panic!("no {selector} in {}", self.root.inner_html()))
    }

    fn attribute(&self, selector: &str, name: &str) -> String {
        let value = self.find(selector).get_attribute(name);
        value.unwrap_or_else(|| panic!("{selector} has no {name}"))
    }

    fn count(&self, selector: &str) -> usize {
        self.texts(selector).len()
    }

    fn text(&self, selector: &str) -> String {
        self.find(selector).text_content().unwrap_or_default()
    }

    fn texts(&self, selector: &str) -> Vec<String> {
        let all = self.root.query_selector_all(selector).expect("a selector");
        (0..all.length())
            .filter_map(|i| all.get(i)?.text_content())
            .collect()
    }

    /// Dispatches an event of a kind that bubbles.
    async fn fire(&self, selector: &str, kind: &str) {
        let init = EventInit::new();
        init.set_bubbles(true);
        let event = Event::new_with_event_init_dict(kind, &init).expect("an event");
        dispatch_event(&self.find(selector), &event).await;
    }

    /// Opens a popover. Dispatches the toggle event itself, since the browser's own comes too late.
    async fn open(&self, selector: &str) {
        self.click(&format!("{selector} > summary")).await;
        let toggle = Event::new("toggle").expect("an event");
        dispatch_event(&self.find(selector), &toggle).await;
    }

    async fn click(&self, selector: &str) {
        match self.find(selector).dyn_into::<HtmlElement>() {
            Ok(element) => element.click(),
            // SVG elements have no click method.
            Err(_) => self.fire(selector, "click").await,
        }
        yew::scheduler::flush().await;
    }

    /// Selects an option by its index.
    async fn choose(&self, selector: &str, place: i32) {
        let select: HtmlSelectElement = self.find(selector).unchecked_into();
        select.set_selected_index(place);
        self.fire(selector, "change").await;
    }

    /// Fills a field, or chooses an option by its value.
    async fn fill(&self, selector: &str, value: &str) {
        let field = self.find(selector);
        match field.dyn_ref::<HtmlSelectElement>() {
            Some(select) => select.set_value(value),
            None => field.unchecked_ref::<HtmlInputElement>().set_value(value),
        }
        self.fire(selector, "input").await;
        self.fire(selector, "change").await;
    }

    async fn press(&self, selector: &str, key: &str) {
        let init = KeyboardEventInit::new();
        init.set_key(key);
        init.set_bubbles(true);
        init.set_cancelable(true);
        let event = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &init);
        dispatch_event(&self.find(selector), &event.expect("an event")).await;
    }

    fn sent(&self) -> Vec<Action> {
        self.sent.take()
    }
}

impl Drop for Bench {
    fn drop(&mut self) {
        self.root.remove();
    }
}

/// Returns the run of a scenario file, at its end.
fn played(text: &str) -> Simulation {
    let script = ScenarioFile::parse(text).expect(text);
    let mut room = script.begin(None, &[]).expect(text);
    room.finish().expect(text);
    room.simulation
}

const PAIR: &str = "new ada:8001 book \"Dune\"\nnew tod:8002 book \"Emma\" join ada\n";

fn pair() -> Simulation {
    played(&format!("{PAIR}run 5s"))
}

fn see(simulation: &Simulation) -> Rc<Snapshot> {
    Snapshotter::default().snapshot(simulation, 5)
}

fn command(line: &str) -> Action {
    Action::Command(line.to_owned())
}

/// Shows the card of a node, by its index.
async fn card(simulation: &Simulation, at: usize, density: Density) -> Bench {
    let bench = Bench::new();
    let node = Rc::clone(&see(simulation).nodes[at]);
    let props = CardProps {
        side: None,
        dispatch: bench.dispatch(),
        node,
        density,
        is_selected: false,
        is_lit: false,
        is_stop: true,
    };
    bench.show::<Card>(props).await;
    bench
}

#[wasm_bindgen_test]
async fn a_full_card_shows_books_peers_and_the_last_messages() {
    let bench = card(&pair(), 0, Density::Full).await;
    assert_eq!(
        bench.attribute(".card-name", "title"),
        "ada :8001, knows 2 of 2"
    );
    assert_eq!(bench.text("table.books caption"), "Books that ada knows");
    assert_eq!(bench.count("table.books thead th[scope=col]"), 4);
    assert_eq!(
        bench.texts("table.books tbody tr"),
        ["ada8001Dunev1", "tod8002Emmav1"]
    );
    assert_eq!(bench.texts(".peers .who"), ["tod"]);
    assert_eq!(bench.attribute(".peers .who", "title"), "tod :8002");
    assert_eq!(bench.count(".card-log li"), 3);
}

#[wasm_bindgen_test]
async fn a_card_without_a_model_keeps_a_typed_title() {
    let bench = card(&pair(), 0, Density::Full).await;
    bench.click(".changes").await;
    bench.fill(".favourite-field input", "Kim").await;
    bench.fire(".favourite-field input", "focusout").await;
    assert_eq!(bench.count(".favourite-field"), 1);
}

#[wasm_bindgen_test]
async fn a_cards_buttons_give_commands() {
    let bench = card(&pair(), 0, Density::Compact).await;
    bench.click("[aria-label='Freeze ada']").await;
    bench.click("[aria-label='Kill ada']").await;
    bench.click(".card-name").await;
    assert_eq!(
        bench.sent(),
        [
            command("freeze ada"),
            command("kill ada"),
            Action::Select(Some(NodeId(8001)))
        ]
    );
}

#[wasm_bindgen_test]
async fn a_card_shows_the_state_of_its_node_by_shape_word_and_label() {
    for (line, mark, word, verbs) in [
        (
            "freeze ada",
            ".frozen .avatar .lucide",
            "frozen",
            ["Thaw ada", "Kill ada"],
        ),
        (
            "kill ada",
            ".dead .avatar .lucide",
            "dead",
            ["Restart ada", "More for ada"],
        ),
    ] {
        let run = played(&format!("{PAIR}run 5s\n{line}"));
        let bench = card(&run, 0, Density::Compact).await;
        assert_eq!(bench.count(mark), 1);
        assert_eq!(bench.text(".status-word"), word);
        let label = bench.attribute(".card-name", "title");
        assert!(label.contains(word), "{label}");
        for verb in verbs {
            bench.find(&format!("[aria-label='{verb}']"));
        }
    }
}

#[wasm_bindgen_test]
async fn a_card_names_the_faults_of_its_node() {
    let run = played("new ada:8001\nslow ada 10s\ndrift ada +10%");
    let bench = card(&run, 0, Density::Compact).await;
    assert_eq!(bench.text(".ailing"), "slow +1");
    let label = bench.attribute(".card-name", "title");
    assert!(label.contains("slow, drifts"), "{label}");
}

#[wasm_bindgen_test]
async fn a_tile_and_a_cell_are_one_button_each() {
    for density in [Density::Tile, Density::Cell] {
        let bench = card(&pair(), 0, density).await;
        assert_eq!(bench.count("button"), 1, "{density:?}");
        assert_eq!(
            bench.attribute("button", "title"),
            "ada :8001, knows 2 of 2"
        );
    }
}

#[wasm_bindgen_test]
async fn outdated_books_are_marked_in_words() {
    let run = played(&format!("set gossip off\n{PAIR}run 1s\nbook ada Walden"));
    let bench = card(&run, 1, Density::Full).await;
    assert_eq!(
        bench.texts("table.books tbody tr"),
        ["tod8002Emmav1", "ada8001Duneold v1"]
    );
}

#[wasm_bindgen_test]
async fn user_text_is_never_markup() {
    let run = played("new ada:8001 book \"<img src=x onerror=alert(1)>\"");
    let bench = card(&run, 0, Density::Full).await;
    assert_eq!(bench.count("img"), 0);
    let title = bench.text(".books tbody .title");
    assert_eq!(title, "<img src=x onerror=alert(1)>");
}

#[wasm_bindgen_test]
async fn an_empty_room_offers_buttons_to_add_nodes() {
    let bench = Bench::new();
    let scene = Scene {
        snapshot: &see(&Simulation::new(Seed(1))),
        moving: &Animation::default(),
        layout: None,
        selected: None,
        view: View::Both,
        density: None,
        text: 1.0,
        is_presenting: false,
        is_still: false,
        is_dark: false,
        matrix: &Rc::default(),
        order: RowOrder::default(),
        asked: None,
        lit: &Rc::default(),
        lanes: &Rc::default(),
        lanes_aspect: &Rc::default(),
        lane_span: 0,
        range: None,
        following: None,
        charts: Charts {
            curves: &Rc::new(Curves::default()),
            seeds: &SeedRunsStatus::None,
            tree: &Rc::new(Tree::default()),
            offered: &Rc::default(),
            across: Across::Hops,
            retold: None,
        },
        beside: ComparisonData {
            comparison: &Rc::default(),
            other: None,
            refused: &AttrValue::default(),
        },
    };
    bench.draw(stage(&bench.dispatch(), &scene)).await;
    bench.click("p > button").await;
    assert_eq!(bench.sent(), [command("new 5")]);
}

/// Shows the picture of a run in a room of 600 by 400 pixels.
async fn picture(lines: &str, selected: Option<NodeId>) -> Bench {
    let bench = Bench::new();
    let snapshot = see(&played(&format!("{lines}\nrun 0s")));
    bench
        .draw(html! {
            <div style="width: 600px; height: 400px; display: grid">
                <Picture
                    dispatch={bench.dispatch()}
                    {snapshot}
                    moving={Animation::default()}
                    {selected}
                    lit={Rc::<Highlights>::default()}
                    layout={None::<Layout>}
                    text=1.0
                    is_still=false
                    is_dark=false
                />
            </div>
        })
        .await;
    bench
}

#[wasm_bindgen_test]
async fn every_node_of_a_small_room_is_a_button_and_every_link_a_line() {
    let lines = "new ada:81\nnew bob:82\nlink ada bob\ncut ada -> bob\nhold bob -> ada";
    let bench = picture(lines, Some(NodeId(82))).await;
    assert_eq!(
        bench.texts("g.node[role=button] title"),
        [
            "ada :81, knows 1 of 2; linked to bob (cut)",
            "bob :82, knows 1 of 2; linked to ada (held)"
        ]
    );
    assert_eq!(bench.count("line.link.cut.held"), 1);
    assert_eq!(bench.count("g.node[tabindex='0']"), 1, "one stop for tab");
    assert_eq!(bench.texts(".legend span"), ["held", "cut"]);
    bench.open(".picture-tools").await;
    assert_eq!(bench.count(".picture-tools button"), 3);
}

#[wasm_bindgen_test]
async fn a_large_room_is_a_canvas_with_one_focusable_element() {
    let bench = picture("new 101", Some(NodeId(8003))).await;
    assert_eq!(bench.count("canvas"), 3, "links, nodes, messages");
    let titles = bench.texts("g.node[role=button][tabindex='0'] title");
    assert_eq!(titles.len(), 1);
    assert!(
        titles[0].contains(" :8003, knows ") && titles[0].contains("; one of 101 nodes. "),
        "{titles:?}"
    );
    assert_eq!(bench.count("line.link"), 0);
}

/// Returns the time controls of a run that is paused after some seconds.
fn transport(bench: &Bench, now: u64) -> TransportProps {
    TransportProps {
        dispatch: bench.dispatch(),
        snapshot: see(&pair()),
        strip: Rc::default(),
        now: at(now),
        sought: None,
        seen: None,
        is_playing: false,
        is_running: false,
        speed: REAL_TIME,
        keeping: None,
        is_primary: true,
    }
}

#[wasm_bindgen_test]
async fn the_play_button_says_what_it_does() {
    for (now, is_playing, is_running, word) in [
        (0, false, false, "Start"),
        (5, false, false, "Play"),
        (5, true, false, "Pause"),
        (5, false, true, "Stop"),
    ] {
        let bench = Bench::new();
        let props = TransportProps {
            is_playing,
            is_running,
            ..transport(&bench, now)
        };
        bench.show::<Transport>(props).await;
        assert_eq!(bench.text(".play"), word);
        assert_eq!(bench.text(".time"), format!("{now}.0 s"));
        assert_eq!(bench.attribute(".time", "title"), format!("{now}.000 s"));
        assert_eq!(bench.text(".share"), "100%");
        bench.open(".speed").await;
        assert_eq!(bench.attribute("#speed", "aria-valuetext"), "real time");
        bench.click(".play").await;
        assert_eq!(bench.sent(), [Action::Time(TimeAction::Toggle)]);
    }
}

fn at(seconds: u64) -> SimTime {
    SimTime::ZERO + Span::from_secs(seconds)
}

#[wasm_bindgen_test]
async fn the_timeline_has_a_labelled_mark_for_every_command() {
    let mark = |seconds, kind, what: &str| Mark {
        at: at(seconds),
        kind,
        what: what.to_owned(),
        is_to_come: false,
    };
    for (is_live, badge, spoken) in [
        (true, "LIVE", "5.0 s of 10.0 s, live"),
        (false, "REPLAY", "5.0 s of 10.0 s"),
    ] {
        let bench = Bench::new();
        let strip = Strip {
            live_at: at(10),
            goes_to: at(10),
            is_live,
            run: "B".to_owned(),
            marks: vec![
                mark(0, MarkKind::Spawn, "the beginning"),
                mark(9, MarkKind::Kill, "kill <b>ada</b>"),
            ],
            ..Strip::default()
        };
        let props = TransportProps {
            strip: Rc::new(strip),
            ..transport(&bench, 5)
        };
        bench.show::<Transport>(props).await;
        assert_eq!(bench.text(".badge"), badge);
        assert_eq!(bench.text(".run-name"), "run B");
        assert_eq!(bench.attribute("#scrubber", "aria-valuetext"), spoken);
        assert_eq!(
            bench.attribute(".stop.kill", "aria-label"),
            "9.0 s: kill <b>ada</b>"
        );
        bench.click(".stop.kill").await;
        bench.click("[aria-label='Step one event back']").await;
        assert_eq!(
            bench.sent(),
            [
                Action::Time(TimeAction::Seek(at(9))),
                Action::Time(TimeAction::StepBack)
            ]
        );
    }
}

#[wasm_bindgen_test]
async fn runs_are_a_tree_and_each_can_be_opened_and_compared() {
    let row = |id, name: &str, depth, is_current| RunRow {
        id: RunId(id),
        name: name.to_owned(),
        depth,
        origin: "from A at 1.000 s: kill ada".to_owned(),
        live_at: at(9),
        coverage: 0.5,
        sent: 17,
        is_current,
    };
    let bench = Bench::new();
    let mut props = inspector_props(&bench, Tab::History);
    props.panel.runs = Rc::new(vec![row(0, "A", 0, false), row(1, "<i>B</i>", 1, true)]);
    bench.draw(history_panel(&props)).await;
    assert_eq!(bench.count(".run-row"), 2);
    assert_eq!(bench.text(".run-row.current strong"), "Run <i>B</i>");
    bench.click("[aria-label='Go to Run A']").await;
    bench.click("[aria-label='Compare with Run A']").await;
    bench.click("[aria-label='Delete Run A']").await;
    bench.click(".variations button").await;
    assert_eq!(
        bench.sent(),
        [
            Action::Runs(RunAction::Switch(RunId(0))),
            Action::Runs(RunAction::Compare(RunId(0))),
            Action::Runs(RunAction::Delete(RunId(0))),
            Action::Runs(RunAction::Vary(Side::Current, "loss 30%".to_owned())),
        ]
    );
}

#[wasm_bindgen_test]
async fn two_runs_are_side_by_side_and_only_one_is_interactive() {
    let point = |millis: u64, coverage_ppm| Point {
        at: SimTime::from_micros(millis * 1_000),
        coverage_ppm,
        sent: 0,
        new: 0,
        repeats: 0,
        lost: 0,
    };
    let line = |name: &str, points: Vec<Point>| CoverageCurve {
        name: name.to_owned(),
        share_ppm: points.last().map_or(0, |last| last.coverage_ppm),
        points: Rc::new(points),
        end: at(9),
    };
    let runs = ["A: as begun", "B: <b>loss</b>", "C: loss 5%"];
    let comparison = Comparison {
        runs: (0..).map(RunId).zip(runs.map(str::to_owned)).collect(),
        places: (1, Some(2)),
        lines: vec![
            line("B", vec![point(0, 200_000), point(2_000, 1_000_000)]),
            line("C", vec![point(0, 200_000)]),
        ],
        sentences: vec!["B was given <b>loss</b>; C was given loss 5%.".to_owned()],
        measures: Vec::new(),
        parted_at: Some(at(1)),
        now: at(3),
        until: at(9),
    };
    let bench = Bench::new();
    let props = CompareViewProps {
        dispatch: bench.dispatch(),
        comparison: Rc::new(comparison),
        refused: "fanout 3: there is no command fanout".into(),
        current: (see(&pair()), Animation::default()),
        other: Some((see(&pair()), Animation::default())),
        selected: None,
        lit: Rc::default(),
        layout: None,
        text: 1.0,
        is_still: false,
        is_dark: false,
    };
    bench
        .draw(html! {
            <div style="width: 900px">
                <style>{ ".compare-picture, .compare-still, .compare-chart { display: grid; height: 200px }" }</style>
                <CompareView ..props />
            </div>
        })
        .await;
    assert_eq!(bench.texts("#compare-current option"), runs);
    assert_eq!(bench.texts("#compare-other option"), [runs[0], runs[2]]);
    assert_eq!(
        bench.text("#compare-refused"),
        "fanout 3: there is no command fanout"
    );
    assert_eq!(bench.texts(".line-label"), ["B 100%", "C 20%"]);
    assert_eq!(bench.count(".compare-chart path.share"), 2);
    assert_eq!(bench.count(".picture"), 2);
    // Both show the same two nodes, but an id must be unique on the page.
    assert_eq!(bench.count(".picture .node"), 4);
    assert_eq!(bench.count(".picture .node[id]"), 2);
    assert_eq!(bench.count("[inert] .picture .node[id]"), 0);
    assert_eq!(bench.count(".picture-tools"), 0);
    bench.click(".compare-words button").await;
    assert_eq!(bench.sent(), [Action::Time(TimeAction::Seek(at(1)))]);
}

#[wasm_bindgen_test]
async fn the_matrix_is_a_grid_and_every_cell_can_be_explained() {
    let bench = Bench::new();
    let simulation = pair();
    let props = MatrixViewProps {
        dispatch: bench.dispatch(),
        matrix: Rc::new(matrix(&simulation, RowOrder::Created, Topic::Favourites)),
        order: RowOrder::Created,
        selected: Some(NodeId(8001)),
        asked: Some((NodeId(8002), NodeId(8001))),
        lit: Rc::default(),
        is_dark: false,
        is_presenting: false,
    };
    bench.show::<MatrixView>(props).await;
    assert_eq!(bench.count("[role=grid] tbody tr"), 2);
    assert_eq!(bench.texts("[role=grid] .person-pill"), ["ada", "tod"]);
    assert_eq!(bench.text("tr.selected .person-pill"), "ada");
    assert!(bench.text("td.asked").ends_with("v1"));
    assert!(
        bench
            .attribute("td.asked", "title")
            .starts_with("tod about ada: knows version 1, the newest (")
    );
    bench.click("td.asked").await;
    bench.open(".view-menu").await;
    bench.click(".view-menu [aria-pressed=false]").await;
    assert_eq!(
        bench.sent(),
        [
            Action::Ask(NodeId(8002), NodeId(8001)),
            Action::MatrixOrder(RowOrder::Lag)
        ]
    );
}

/// Returns a run in which ada has sent tod a rumor, and the rumor's spread.
fn told() -> (Simulation, Spread) {
    let run =
        played("set peers 0\nnew ada:8001 book Dune\nnew tod:8002 book Emma\nlink ada tod\nrun 3s");
    let mut rumors = Rumors::default();
    rumors.read(run.journal());
    let (rumor, heading) = rumors.with_news().last().expect("a rumor");
    let spread = Spread::of(rumor, heading, run.journal()).expect("its beginning");
    (run, spread)
}

#[wasm_bindgen_test]
async fn charts_share_a_crosshair_and_have_tables_and_files() {
    let bench = Bench::new();
    let (run, spread) = told();
    let wanted = ChartInputs {
        live: &run,
        spread: Some(&spread),
        range: None,
        band: None,
    };
    let mut curves = wanted.curves(
        "a rumor".to_owned(),
        vec![(spread.rumor, "a rumor".to_owned())],
    );
    curves.prediction = Some(Rc::new(predict(&run, &run, &spread, curves.until)));
    let props = CurvesViewProps {
        dispatch: bench.dispatch(),
        curves: Rc::new(curves.clone()),
        seeds: SeedRunsStatus::None,
        retold: None,
        following: Some(spread.rumor),
        now: run.now(),
        selected: None,
        lit: Rc::default(),
    };
    bench.show::<CurvesView>(props).await;
    assert_eq!(
        bench.texts(".charts h3"),
        ["Coverage", "Messages", "Load per node"]
    );
    let why = bench.text(".why-theory");
    assert!(
        why.starts_with("Exact: every link takes a fixed time"),
        "{why}"
    );
    assert_eq!(bench.count(".chart-drawing .theory"), 1);
    // Beyond the end of the charts the crosshair stays at the end. An arrow key moves it in both charts.
    assert_eq!(bench.text("#crosshair"), curves.reading(curves.until));
    bench.press("#crosshair", "Home").await;
    assert_eq!(bench.text("#crosshair"), curves.reading(curves.from));
    assert_eq!(bench.count(".cursor.cross"), 2);
    bench.press("#crosshair", "PageUp").await;
    bench.press("#crosshair", "Enter").await;
    let tenth = Span::from_micros(curves.until.since(curves.from).as_micros() / 10);
    assert_eq!(
        bench.sent(),
        [Action::Time(TimeAction::Seek(curves.from + tenth))]
    );
    // A table costs as much as its chart, so it is rendered only while it is open.
    assert_eq!(bench.count(".numbers"), 0);
    bench.open(".view-menu").await;
    bench.click(".view-menu [aria-pressed]").await;
    assert_eq!(bench.count(".charts-side .numbers tbody tr"), 2);
    bench.click(".seeds-part button").await;
    bench.open(".view-menu").await;
    bench.click(".view-exports button").await;
    bench.click(".load-row").await;
    assert_eq!(
        bench.sent(),
        [
            Action::Seeds(true),
            Action::Download(FileKind::Table(Chart::Share)),
            Action::Select(Some(curves.load.nodes[0].id))
        ]
    );
}

#[wasm_bindgen_test]
async fn one_rumor_or_all_news_can_be_chosen() {
    let bench = Bench::new();
    let rumors = [(7, "one".to_owned()), (9, "another".to_owned())];
    let fixed = [
        ("latest", Action::AllNews(false)),
        ("all", Action::AllNews(true)),
    ];
    bench
        .draw(rumor_choice(&bench.dispatch(), &fixed, 1, &rumors, Some(9)))
        .await;
    let select: HtmlSelectElement = bench.find("#rumor").unchecked_into();
    assert_eq!(select.selected_index(), 3);
    for at in [0, 1, 2] {
        bench.choose("#rumor", at).await;
    }
    assert_eq!(
        bench.sent(),
        [
            Action::AllNews(false),
            Action::AllNews(true),
            Action::Follow(Some(7))
        ]
    );
}

#[wasm_bindgen_test]
async fn the_tree_has_arrow_keys_and_a_table() {
    let bench = Bench::new();
    let (run, spread) = told();
    let tree = Tree::of(&spread, run.directory(), 0);
    let props = TreeViewProps {
        dispatch: bench.dispatch(),
        tree: Rc::new(tree.clone()),
        rumors: Rc::new(vec![(spread.rumor, "a rumor".to_owned())]),
        following: None,
        across: Across::Hops,
        retold: None,
        // Between the two arrivals.
        heard: tree.heard_by(spread.began_at),
        selected: None,
        lit: Rc::default(),
    };
    bench.show::<TreeView>(props).await;
    let first = tree.nodes[0].clone();
    let second = tree.nodes[1].clone();
    assert_eq!(bench.count("[role=tree] [role=treeitem]"), 2);
    let [root, leaf] = [&first, &second].map(|node| format!("#tree-{}", node.id.0));
    let tenths = second.at.as_micros() / 100_000;
    let at = format!("{}.{} s", tenths / 10, tenths % 10);
    let label = format!("{}: from {} at {at}, hop 1", second.name, first.name);
    assert_eq!(bench.attribute(&leaf, "aria-label"), label);
    // Nodes that hear the rumor later are dimmed.
    assert_eq!(bench.count(".tree-node.future"), 1);
    assert_eq!(bench.count(".branch"), 1);
    bench.press(&root, "ArrowRight").await;
    assert_eq!(
        bench.find("[tabindex='0'].tree-node").id(),
        format!("tree-{}", second.id.0)
    );
    bench.press(&leaf, "Enter").await;
    for item in [".across button:last-child", ".view-exports button"] {
        bench.open(".view-menu").await;
        bench.click(item).await;
    }
    assert_eq!(
        bench.sent(),
        [
            Action::Select(Some(second.id)),
            Action::Across(Across::Time),
            Action::Download(FileKind::TreeTable)
        ]
    );
    assert_eq!(bench.count(".numbers"), 0);
    bench.open(".view-menu").await;
    bench.click(".popover-panel > button:last-of-type").await;
    assert_eq!(
        bench.text(".numbers tbody tr:last-child"),
        format!("{}:{}{}{at}100", second.name, second.id.0, first.name)
    );
    let numbers = bench.text("#tree-numbers");
    let reach = ": reached 2 of 2 · last delivery hop 1 · 1 message";
    assert!(numbers.contains(reach), "{numbers}");
}

#[wasm_bindgen_test]
async fn lanes_are_named_and_a_rumor_can_be_followed() {
    let bench = Bench::new();
    let run = pair();
    let lanes = Rc::new(looked(&run));
    let rumor = lanes.rumors[0].0;
    assert!(
        lanes
            .lines
            .iter()
            .any(|line| line.fate == MessageOutcome::News)
    );
    let props = LanesViewProps {
        dispatch: bench.dispatch(),
        lanes: Rc::clone(&lanes),
        span: 2,
        range: Some((at(0), at(1))),
        aspect: Rc::default(),
        following: Some(rumor),
        selected: Some(NodeId(8002)),
        lit: Rc::default(),
    };
    bench.show::<LanesView>(props).await;
    assert_eq!(bench.texts(".lane-name"), ["ada", "tod"]);
    assert_eq!(bench.text(".selected .lane-name"), "tod");
    assert_eq!(
        Some(bench.text(".view-note")),
        messages::followed(&lanes, rumor)
    );
    bench.click(".lane-name").await;
    // The actions on the selected node's lane and on the visible part.
    bench.click(".chip.range").await;
    bench.open(".view-menu").await;
    bench.click("[aria-label='Lanes'] button").await;
    bench.click("[aria-label='Next event (→)']").await;
    bench.click("[aria-label='Fit: the whole run (0)']").await;
    bench.click(".saves button").await;
    assert_eq!(
        bench.sent(),
        [
            Action::Select(Some(NodeId(8001))),
            Action::Range(None),
            Action::Lanes(LanesAction::Seat(NodeId(8002), Some(LaneSeat::Pinned))),
            Action::Lanes(LanesAction::Step(EventStep::Next)),
            Action::Lanes(LanesAction::Zoom(Zoom::Fit)),
            Action::Download(FileKind::Picture(Figure::Lanes, Format::Svg)),
        ]
    );
}

fn looked(run: &Simulation) -> messages::Lanes {
    let arrangement = messages::Arrangement::default();
    let look = messages::LaneOptions {
        window: (SimTime::ZERO, run.now()),
        arrangement: &arrangement,
        selected: None,
        following: None,
        lag: &|_| 0,
        event: None,
        wants_words: true,
    };
    messages::lanes(run, run, &messages::LaneLog::of(run.journal()), &look)
}

#[wasm_bindgen_test]
async fn the_lanes_are_a_table_too() {
    let bench = Bench::new();
    let run = pair();
    let lanes = Rc::new(looked(&run));
    let aspect = messages::Aspect {
        is_table: true,
        ..messages::Aspect::default()
    };
    let first = lanes.told[0].clone();
    let props = LanesViewProps {
        dispatch: bench.dispatch(),
        lanes: Rc::clone(&lanes),
        span: 2,
        range: None,
        aspect: Rc::new(aspect),
        following: None,
        selected: None,
        lit: Rc::default(),
    };
    bench.show::<LanesView>(props).await;
    assert_eq!(bench.count("svg.lanes-axis"), 0);
    assert_eq!(bench.count(".lanes-table tbody tr"), lanes.told.len());
    assert_eq!(bench.text(".lanes-table tbody .told"), first.sentence);
    bench.click(".lanes-table tbody tr").await;
    assert_eq!(
        bench.sent(),
        [Action::Lanes(LanesAction::Event(Some(first.number)))]
    );
}

#[wasm_bindgen_test]
async fn the_network_is_changed_by_commands() {
    let bench = inspector(Tab::Faults).await;
    // The loss of all links is set in the toolbar.
    assert_eq!(bench.texts("output"), ["0%"]);
    bench.choose("#fault-scope", 1).await;
    assert_eq!(bench.texts("output"), ["0%", "0%"]);
    bench.click(".variations button:not(.chip)").await;
    bench.click("form .chip").await;
    bench.click("form:has(.chip) button.primary").await;
    assert_eq!(
        bench.sent(),
        ["cut 8001 -> 8002", "partition 8001 | 8002"].map(command)
    );
}

/// Fills the fields of a fresh panel, clicks a button there unless it is empty, and returns the one command that comes of it.
async fn command_of(tab: Tab, fields: &[(&str, &str)], button: &str) -> String {
    let bench = inspector(tab).await;
    for (field, value) in fields {
        bench.fill(field, value).await;
    }
    if !button.is_empty() {
        bench.click(button).await;
    }
    match &bench.sent()[..] {
        [Action::Command(line)] => line.clone(),
        sent => panic!("{fields:?} {button} sent {sent:?}"),
    }
}

#[wasm_bindgen_test]
async fn every_field_about_links_is_a_command() {
    let [way, both, from, to] =
        ["one way", "both ways", "all from", "all to"].map(|it| ("#fault-scope", it));
    let sender = ("#way-from", "8002");
    let narrow = ("#bandwidth", "1kB/s queue 3");
    for (fields, line) in [
        (&[way, ("#share-loss", "50")][..], "loss 50% 8001 -> 8002"),
        (&[("#share-duplicate", "40")], "duplicate 40%"),
        (&[("#latency", "cities")], "latency cities"),
        (&[from, sender, narrow], "bandwidth 1kB/s queue 3 from 8002"),
        (&[to, ("#order", "kept")], "order kept to 8002"),
    ] {
        assert_eq!(command_of(Tab::Faults, fields, "").await, line);
    }
    let typed = [("#latency-text", "uniform 1ms..2s")];
    let line = command_of(Tab::Faults, &typed, "form:has(#latency-text) button").await;
    assert_eq!(line, "latency uniform 1ms..2s");
    for (scope, nth, line) in [
        (both, 1, "cut 8001 <-> 8002"),
        (way, 2, "heal 8001 -> 8002"),
        (both, 3, "hold 8001 <-> 8002"),
        (way, 4, "release 8001 -> 8002"),
    ] {
        let button = format!(".variations button:not(.chip):nth-child({nth})");
        assert_eq!(command_of(Tab::Faults, &[scope], &button).await, line);
    }
}

#[wasm_bindgen_test]
async fn losses_come_in_bursts_unless_everything_is_lost() {
    let bench = inspector(Tab::Faults).await;
    bench.fill("#bursts", "3").await;
    bench.fill("#fault-scope", "all to").await;
    bench.fill("#bursts", "10").await;
    bench.fill("#share-loss", "20").await;
    bench.fill("#share-loss", "100").await;
    assert_eq!(
        bench.sent(),
        [
            "loss burst 0% 3",
            "loss burst 0% 10 to 8002",
            "loss burst 20% 10 to 8002",
            "loss 100% to 8002"
        ]
        .map(command)
    );
}

#[wasm_bindgen_test]
async fn every_field_about_schedules_and_nodes_is_a_command() {
    let repeat = "form:has(#every) button";
    let fields = [
        ("#every", "2.5"),
        ("#lasts", "0.5"),
        ("#repeated-fault-node", "tod"),
    ];
    let line = command_of(Tab::Faults, &fields, repeat).await;
    assert_eq!(line, "every 2.5s for 0.5s isolate tod");
    for (fault, end) in [
        ("slow down", "slow ada 300ms"),
        ("split the room in two", "partition 8001 | 8002"),
        ("freeze everyone", "freeze"),
    ] {
        let line = command_of(Tab::Faults, &[("#repeated-fault", fault)], repeat).await;
        assert_eq!(line, format!("every 5s for 2s {end}"));
    }
    let churn = [("#churn-rate", "6"), ("#churn-down", "2")];
    let line = command_of(Tab::Faults, &churn, "form:has(#churn-rate) button").await;
    assert_eq!(line, "churn 6/min down 2s");
    let tod = ("#ailing", "tod");
    for (fields, line) in [
        (&[("#ailing-slow", "300ms")][..], "slow ada 300ms"),
        (&[tod, ("#ailing-drift", "+10%")], "drift tod +10%"),
        (&[("#ailing-lie", "origin")], "lie ada origin"),
    ] {
        assert_eq!(command_of(Tab::Faults, fields, "").await, line);
    }
}

#[wasm_bindgen_test]
async fn a_run_is_shared_as_a_link_a_code_a_frame_and_a_file() {
    let bench = Bench::new();
    let shared = ShareData {
        address: "https://example.org/#w1.abc.def".to_owned(),
        frame: "<iframe></iframe>".to_owned(),
        is_open_ended: false,
        is_beside_another: false,
        copied: None,
    };
    bench
        .draw(share_dialog(&bench.dispatch(), Extent::Moment, &shared))
        .await;
    assert_eq!(bench.text("[aria-pressed='true']"), "This moment");
    // Every dark module is drawn in its place, with a quiet zone of 4 around.
    let code = QrCode::encode_text(&shared.address, QrCodeEcc::Low).expect("it fits");
    let size = code.size();
    let modules = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
    let dark = modules.filter(|(x, y)| code.get_module(*x, *y));
    let path: String = dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect();
    assert_eq!(bench.attribute(".qr-dark", "d"), path);
    let view = format!("-4 -4 {0} {0}", size + 8);
    assert_eq!(bench.attribute(".qr", "viewBox"), view);
    bench.click(".share-link button").await;
    assert_eq!(bench.sent(), [Action::Copy(shared.address.clone())]);
    let too_long = ShareData {
        address: "x".repeat(5_000),
        ..shared
    };
    let bench = Bench::new();
    bench
        .draw(share_dialog(&bench.dispatch(), Extent::Moment, &too_long))
        .await;
    assert_eq!(bench.count(".qr"), 0);
}

/// Shows the command bar with a misspelt line.
async fn command_bar(echo: Echo) -> Bench {
    let bench = Bench::new();
    let props = CommandBarProps {
        is_open: false,
        dispatch: bench.dispatch(),
        text: "kil ada".to_owned(),
        echo,
        completions: vec!["kill".into()],
        is_routine: false,
        last_line: None,
        offered_line: None,
    };
    bench.show::<CommandBar>(props).await;
    bench
}

#[wasm_bindgen_test]
async fn the_command_bar_explains_a_line_and_its_errors() {
    let bench = command_bar(Echo::Meaning("this kills ada".into())).await;
    assert_eq!(bench.text("#echo"), "This kills ada.");
    assert_eq!(bench.text(".completions"), "kill");
    let trouble = Echo::Trouble {
        marked: "kil".into(),
        sentence: "there is no command kil; did you mean kill?".into(),
    };
    let bench = command_bar(trouble).await;
    assert_eq!(bench.text("#echo mark"), "kil");
    assert_eq!(
        bench.text("#echo"),
        "kil there is no command kil; did you mean kill?"
    );
}

#[wasm_bindgen_test]
async fn the_run_panel_shows_numbers_and_invariants() {
    let bench = Bench::new();
    bench
        .draw(run_panel(
            &bench.dispatch(),
            &see(&pair()),
            ("A title", &["A story.".to_owned()], &[]),
            false,
            &Strip::default(),
            None,
            None,
        ))
        .await;
    assert_eq!(bench.text("h2"), "A title");
    let state = bench.text(".room-state");
    assert!(state.contains("2 nodes know 100% of everything"), "{state}");
    assert_eq!(bench.text("#fingerprint").len(), 16);
    // No message was forwarded yet, so two invariants have not been checked.
    assert_eq!(bench.count(".invariants .holds"), 6);
    assert_eq!(
        bench.texts(".invariants .unchecked"),
        [
            "TTL goes down by onenot checked yet, 0 checks",
            "No endless floodnot checked yet, 0 checks"
        ]
    );
    assert_eq!(
        bench.texts(".commands code"),
        [
            "new tod:8002 book \"Emma\" join ada",
            "new ada:8001 book \"Dune\""
        ]
    );
    let numbers = bench.texts(".numbers tr");
    assert!(numbers.contains(&"Agreement100%".to_owned()));
}

async fn inspector(tab: Tab) -> Bench {
    let bench = Bench::new();
    bench.show::<Inspector>(inspector_props(&bench, tab)).await;
    bench
}

/// Shows the Send tab.
async fn sending(selected: Option<NodeId>, draft: MessageDraft) -> Bench {
    let bench = Bench::new();
    let mut props = inspector_props(&bench, Tab::Send);
    props.selected = selected;
    props.draft = draft;
    bench.show::<Inspector>(props).await;
    bench
}

/// Returns the inspector's properties for a pair of nodes, of which tod is selected.
fn inspector_props(bench: &Bench, tab: Tab) -> InspectorProps {
    let simulation = pair();
    let (flights, flights_total) = snapshot::flights(&simulation, "");
    InspectorProps {
        dispatch: bench.dispatch(),
        tab,
        snapshot: see(&simulation),
        strip: Rc::default(),
        panel: PanelData {
            detail: Snapshotter::default().detail(&simulation, NodeId(8002)),
            log: Rc::new(snapshot::log(&simulation, &LogFilter::default(), 40)),
            flights: Rc::new(flights),
            flights_total,
            ..PanelData::default()
        },
        selected: Some(NodeId(8002)),
        draft: MessageDraft::default(),
        title: String::new(),
        story: Vec::new(),
        switched: Vec::new(),
        is_untouched: true,
        is_held: false,
        filter: String::new(),
        is_log_of_selected: false,
        range: None,
        lit: Rc::default(),
    }
}

#[wasm_bindgen_test]
async fn tabs_follow_the_aria_pattern() {
    let bench = inspector(Tab::Log).await;
    assert_eq!(bench.texts("[role=tab]"), ["Run", "Log", "Send"]);
    assert_eq!(bench.text("[role=tab][aria-selected=true]"), "Log");
    assert_eq!(bench.count("[role=tab][tabindex='0']"), 1);
    assert_eq!(
        bench.attribute("[role=tabpanel]", "aria-labelledby"),
        "tab-log"
    );
    bench.click("#tab-send").await;
    assert_eq!(bench.sent(), [Action::Tab(Tab::Send)]);
}

#[wasm_bindgen_test]
async fn the_log_is_a_table_that_is_not_announced() {
    let bench = inspector(Tab::Log).await;
    assert_eq!(bench.attribute("[role=log]", "aria-live"), "off");
    assert_eq!(
        bench.texts(".log thead th"),
        ["Time", "From → to", "What", "TTL", "Effect"]
    );
    // The last row is the first event.
    let rows = bench.texts(".log tbody tr");
    assert_eq!(rows.last().map(String::as_str), Some("0.000 sadacreated"));
    bench.click(".log tbody tr:last-child").await;
    assert_eq!(bench.sent(), [], "a line without a message opens nothing");
}

#[wasm_bindgen_test]
async fn the_log_of_a_node_has_its_facts_above_it() {
    let bench = Bench::new();
    let mut props = inspector_props(&bench, Tab::Node);
    props.is_log_of_selected = true;
    bench.show::<Inspector>(props).await;
    assert_eq!(bench.text("[role=tab][aria-selected=true]"), "Log");
    assert_eq!(bench.text("h2"), "tod:8002up");
    assert_eq!(bench.count(".facts ~ [role=log]"), 1);
}

#[wasm_bindgen_test]
async fn a_handwritten_message_shows_before_after_and_reason() {
    let simulation = pair();
    let line = "send 8001 {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}";
    let parsed = parse(line).expect(line).expect(line);
    let Statement::Do(send) = parsed.line.statement else {
        panic!("not a command");
    };
    let rehearsal =
        snapshot::preview(&simulation, NodeId(8001), &send).expect("a message that ada receives");
    let draft = MessageDraft {
        about: None,
        text: "…".into(),
        notes: Rc::new(parsed.notes),
        outcome: Some(Ok(Rc::new(rehearsal))),
        delivered: None,
    };
    let bench = sending(Some(NodeId(8001)), draft.clone()).await;
    assert_eq!(
        bench.text(".reason"),
        "If you deliver it, ada hears about 196.18.1.0:80's favourite, gatsby (version 0): it is news; \
         ada makes 196.18.1.0:80 a peer; ada passes it on to tod and 196.18.1.0:80."
    );
    assert_eq!(
        bench.text(".compare caption"),
        "ada before and after; not delivered yet"
    );
    assert_eq!(
        bench.text(".note"),
        "Note: there is no version, so it counts as version 0."
    );
    assert_eq!(
        bench.texts(".compare .changed"),
        [
            "book of 196.18.1.0:80 (changed)nothinggatsby (version 0)",
            "peers (changed)todtod, 196.18.1.0:80",
            "remembers (changed)6 messages7 messages"
        ]
    );
    bench.click("button.primary").await;
    assert_eq!(bench.sent(), [Action::Draft(DraftAction::Deliver)]);
    // The effect of a delivery stays visible, with its time.
    let mut after = simulation.clone();
    after.apply(&send).expect("a message that ada receives");
    let happened =
        snapshot::happened(&simulation, &after, NodeId(8001)).expect("a node of the run");
    let again =
        snapshot::preview(&after, NodeId(8001), &send).expect("a message that ada receives");
    let draft = MessageDraft {
        outcome: Some(Ok(Rc::new(again))),
        delivered: Some((after.now(), Rc::new(happened))),
        ..draft
    };
    let bench = sending(Some(NodeId(8001)), draft).await;
    let reason = bench.text(".reason");
    let caption = bench.text(".compare caption");
    let told = " you told ada about 196.18.1.0:80's favourite, gatsby (version 0): it was news;";
    assert!(reason.contains(told), "{reason}");
    let delivered = "ada before and after; delivered at ";
    assert!(caption.starts_with(delivered), "{caption}");
    assert_eq!(bench.texts(".compare .changed").len(), 3);
    let again = "If you deliver it, ada hears about 196.18.1.0:80's favourite, gatsby (version 0): the same message came before. \
        A new message needs a new uuid.";
    let notes = bench.texts(".note");
    assert!(notes.iter().any(|note| note == again), "{notes:?}");
}

#[wasm_bindgen_test]
async fn a_message_that_cannot_be_delivered_shows_the_reason() {
    let draft = MessageDraft {
        outcome: Some(Err("choose a node to deliver it to".into())),
        ..MessageDraft::default()
    };
    let bench = sending(None, draft).await;
    assert_eq!(bench.text(".refused"), "choose a node to deliver it to");
    assert!(
        bench.find("button.primary").has_attribute("disabled"),
        "the button is enabled"
    );
}
