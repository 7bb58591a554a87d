use super::arrangement::INVOLVED_MAX;
use super::*;
use crate::base::time::Span;
use crate::draw::svg::Shape;
use crate::simulation::CompactRun;
use crate::simulation::journal::EventKind;
use crate::test_support::{paths, played, rects};

const PLAN: Plan = Plan {
    width: 400.0,
    lane: 20.0,
};

fn lanes(run: &Simulation, live: &Simulation, look: &LaneOptions<'_>) -> Lanes {
    super::lanes(run, live, &LaneLog::of(live.journal()), look)
}

/// Returns the inputs for a diagram from the start to the end of a run.
fn whole<'a>(run: &Simulation, arrangement: &'a Arrangement) -> LaneOptions<'a> {
    LaneOptions {
        window: (SimTime::ZERO, run.now()),
        arrangement,
        selected: None,
        following: None,
        lag: &|_| 0,
        event: None,
        wants_words: false,
    }
}

/// Returns the diagram of a whole run at its live edge, unless `change` says otherwise.
fn looked(run: &Simulation, change: impl FnOnce(&mut LaneOptions<'_>)) -> Lanes {
    let arrangement = Arrangement::default();
    let mut look = whole(run, &arrangement);
    change(&mut look);
    lanes(run, run, &look)
}

/// Returns the number of lines that match.
fn count(lanes: &Lanes, fits: impl Fn(&MessageLine) -> bool) -> usize {
    lanes.lines.iter().filter(|line| fits(line)).count()
}

fn all(run: &Simulation) -> Lanes {
    looked(run, |_| {})
}

fn names(lanes: &Lanes) -> Vec<&str> {
    lanes.lanes.iter().map(|lane| &*lane.name).collect()
}

fn second(seconds: f64) -> SimTime {
    SimTime::from_micros((seconds * 1e6) as u64)
}

/// Two peers; a message that Ada passes on takes a second to Bob.
const PAIR: &str = "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nlink ada bob\n";
const HANDWRITTEN: &str = "send ada \
    {\"uuid\": \"x\", \"address\": \"9.9.9.9\", \"port\": 9, \"version\": 1, \"ttl\": 8, \"payload\": \"Dune\"}\n";

fn drawn(lanes: &Lanes) -> Vec<String> {
    let name = |lane: usize| &*lanes.lanes[lane].name;
    let written = |line: &MessageLine| {
        let from = line.from.map_or("you", name);
        let to = name(line.to);
        let fate = line.fate.name();
        let sent_at = line.sent_at;
        let until = line.until;
        format!("{fate} {from} {sent_at} -> {to} {until} {}", line.come)
    };
    lanes.lines.iter().map(written).collect()
}

#[test]
fn every_message_is_a_line_from_when_it_was_sent_to_when_it_arrived() {
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 3s"));
    let lanes = all(&run);
    assert_eq!(
        drawn(&lanes),
        ["news ada 0s -> bob 1s 1000", "news you 0s -> ada 0s 1000"]
    );
    assert_eq!((lanes.from, lanes.until), (SimTime::ZERO, second(3.0)));
    let told: Vec<_> = lanes.rumors.iter().map(|(_, words)| words).collect();
    assert_eq!(told, ["9.9.9.9:9's favourite, Dune (version 1)"]);
    let rumors: Vec<_> = lanes.lines.iter().map(|line| line.rumor).collect();
    assert_eq!(rumors[0], rumors[1], "one rumor is two");
}

#[test]
fn a_message_that_brings_much_news_is_one_line() {
    let other = HANDWRITTEN
        .replace("\"x\"", "\"y\"")
        .replace("9.9.9.9", "8.8.8.8");
    let run = played(&format!(
        "protocol anti-entropy push over everyone\nset rounds synchronous\nset gossip 1s\nlatency 100ms\nnew ada:1\n\
         new bob:2\n{HANDWRITTEN}{other}run 1500ms"
    ));
    let lines = drawn(&all(&run));
    let to_bob: Vec<_> = lines
        .iter()
        .filter(|line| line.contains("-> bob"))
        .collect();
    assert_eq!(to_bob, ["news ada 1s -> bob 1.1s 1000"], "{lines:?}");
    let news = run.members().values().map(|it| it.node.books().len());
    assert_eq!(news.collect::<Vec<_>>(), [3, 3], "bob learned of three");
}

#[test]
fn messages_that_are_in_flight_or_lost_end_where_they_are() {
    let going = played(&format!("{PAIR}{HANDWRITTEN}run 250ms"));
    assert_eq!(drawn(&all(&going))[0], "in-flight ada 0s -> bob 250ms 250");
    let lost = played(&format!("loss 100%\n{PAIR}{HANDWRITTEN}run 3s"));
    let line = all(&lost).lines[0];
    assert_eq!(line.fate, MessageOutcome::Lost);
    assert!((250..=750).contains(&line.come), "{line:?}");
}

#[test]
fn a_span_shows_what_arrived_in_it() {
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 3s"));
    let last = looked(&run, |look| look.window = (second(0.5), second(3.0)));
    assert_eq!(drawn(&last), ["news ada 0s -> bob 1s 1000"]);
    assert_eq!(last.from, second(0.5));
    let ends = last.ends(&last.lines[0]);
    assert_eq!(ends, ((-200.0, 0.0), (200.0, 1.0)));
}

#[test]
fn frozen_and_dead_nodes_are_idle() {
    let run = played(&format!(
        "{PAIR}run 1s\nfreeze bob\nrun 1s\nthaw bob\nrun 1s\nkill ada\nrun 1s\nrestart ada\nrun 1s\nkill ada\nrun 1s"
    ));
    let lanes = all(&run);
    let idle = |lane: usize| -> Vec<_> {
        let idle = lanes.lanes[lane].idle.iter();
        idle.map(|it| (it.from, it.until, it.status)).collect()
    };
    assert_eq!(
        idle(0),
        [
            (second(3.0), second(4.0), Status::Dead),
            (second(5.0), second(6.0), Status::Dead)
        ]
    );
    assert_eq!(idle(1), [(second(1.0), second(2.0), Status::Frozen)]);
}

#[test]
fn a_line_is_found_by_pointing_near_it() {
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 2s"));
    let lanes = all(&run);
    // In the middle of the line from (0, 0) to (500, 1), at 1 pixel per thousandth and 100 per lane.
    let found = lanes.nearest((250.0, 0.5), (1.0, 100.0), 8.0);
    assert_eq!(found.map(|line| line.to), Some(1));
    assert_eq!(lanes.nearest((900.0, 0.5), (1.0, 100.0), 8.0), None);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn in_a_large_room_the_busiest_nodes_have_lanes_and_the_others_share_one() {
    let run =
        played("set gossip 1s\nset topology ring\nnew 100\nrun 3s\nbook 8050 Dune\nrun 300ms");
    let seen = all(&run);
    assert_eq!(seen.lanes.len(), INVOLVED_MAX + 1);
    assert_eq!(
        (seen.merged, &*seen.lanes[INVOLVED_MAX].name),
        (76, "76 others")
    );
    assert_eq!(seen.lanes[INVOLVED_MAX].id, None);
    // The selected node has a lane, and so do its peers.
    let middle = looked(&run, |look| look.selected = Some(NodeId(8050)));
    let lanes_of = |id| middle.lanes.iter().filter(move |it| it.id == Some(id));
    let counts = [8049, 8050, 8051].map(|id| lanes_of(NodeId(id)).count());
    assert_eq!(counts, [1, 1, 1]);
    assert_eq!(middle.lanes.len(), INVOLVED_MAX + 1);
    // Messages among the others are counted.
    assert!(seen.among > 0, "76 of 100 nodes exchange no messages");
    let shared = |lane: usize| seen.lanes[lane].id.is_none();
    let is_among = |line: &MessageLine| shared(line.to) && line.from.is_some_and(shared);
    assert_eq!(count(&seen, is_among), 0);
    assert_eq!(all(&Simulation::new(crate::base::rng::Seed(1))).lanes, []);
}

#[test]
fn up_to_forty_nodes_each_have_a_lane() {
    let forty = all(&played("set gossip off\nnew 40"));
    assert_eq!((forty.lanes.len(), forty.merged), (LANES_MAX, 0));
    let more = all(&played("set gossip off\nnew 41"));
    assert_eq!((more.lanes.len(), more.merged), (INVOLVED_MAX + 1, 17));
}

#[test]
fn lanes_are_pinned_merged_hidden_and_shown_again() {
    let run = played(
        "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nnew cyd:3\nnew dee:4\nlink ada bob\n\
         link ada cyd\nlink ada dee\nbook ada Dune\nset gossip 1s\nrun 3s",
    );
    let mut arrangement = Arrangement::default();
    let seen = |arrangement: &Arrangement| lanes(&run, &run, &whole(&run, arrangement));
    assert_eq!(names(&seen(&arrangement)), ["ada", "bob", "cyd", "dee"]);
    arrangement.put(NodeId(3), Some(LaneSeat::Pinned));
    assert_eq!(names(&seen(&arrangement)), ["cyd", "ada", "bob", "dee"]);
    assert!(seen(&arrangement).lanes[0].is_pinned);
    arrangement.put(NodeId(1), Some(LaneSeat::Merged));
    let one = seen(&arrangement);
    assert_eq!(names(&one), ["cyd", "bob", "dee", "1 other"]);
    arrangement.put(NodeId(4), Some(LaneSeat::Merged));
    let two = seen(&arrangement);
    assert_eq!(
        (names(&two), two.merged),
        (vec!["cyd", "bob", "2 others"], 2)
    );
    assert!(two.among > 0, "ada and dee speak to each other");
    assert_eq!(
        two.messages + two.among,
        one.messages + one.among,
        "none is lost"
    );
    arrangement.put(NodeId(2), Some(LaneSeat::Hidden));
    let three = seen(&arrangement);
    assert_eq!((names(&three), three.hidden), (vec!["cyd", "2 others"], 1));
    arrangement.take_back(LaneSeat::Hidden);
    arrangement.take_back(LaneSeat::Merged);
    arrangement.put(NodeId(3), None);
    assert_eq!(seen(&arrangement), seen(&Arrangement::default()));
}

#[test]
fn lanes_are_in_the_chosen_order() {
    let run = played(&format!(
        "{PAIR}new cyd:3\nnew dee:4\nlink bob cyd\n{HANDWRITTEN}run 3s"
    ));
    let ordered = |run: &Simulation, order, is_traced: bool| {
        let arrangement = Arrangement {
            order,
            ..Arrangement::default()
        };
        let mut look = whole(run, &arrangement);
        look.following = is_traced.then(|| all(run).rumors[0].0);
        look.lag = &|place| [1, 3, 0, 2][place];
        names(&lanes(run, run, &look)).join(" ")
    };
    assert_eq!(ordered(&run, LaneOrder::Created, false), "ada bob cyd dee");
    assert_eq!(ordered(&run, LaneOrder::Peers, false), "bob ada cyd dee");
    assert_eq!(ordered(&run, LaneOrder::Lag, false), "bob dee ada cyd");
    assert_eq!(ordered(&run, LaneOrder::Heard, true), "ada bob cyd dee");
    assert_eq!(ordered(&run, LaneOrder::Heard, false), "ada bob cyd dee");
    let backwards = HANDWRITTEN.replace("send ada", "send cyd");
    let run = played(&format!("{PAIR}new cyd:3\nlink bob cyd\n{backwards}run 3s"));
    assert_eq!(ordered(&run, LaneOrder::Heard, true), "cyd bob ada");
}

#[test]
fn a_replay_distinguishes_future_from_past() {
    let text = format!("{PAIR}{HANDWRITTEN}run 3s\nfreeze ada\nrun 2s");
    let live = played(&text);
    let then = played(&format!("{PAIR}{HANDWRITTEN}run 250ms"));
    let arrangement = Arrangement::default();
    let seen = lanes(&then, &live, &whole(&live, &arrangement));
    let lines = seen.lines.iter();
    let told: Vec<_> = lines.map(|it| (it.fate, it.until, it.is_to_come)).collect();
    assert_eq!(
        told,
        [
            (MessageOutcome::InFlight, second(0.25), false),
            (MessageOutcome::News, second(1.0), true),
            (MessageOutcome::News, SimTime::ZERO, false)
        ]
    );
    assert_eq!(
        seen.lanes[0].idle,
        [Idle {
            from: second(3.0),
            until: second(5.0),
            status: Status::Frozen,
            is_to_come: true
        }]
    );
    // A range that ends now has no future.
    let until_now = lanes(&then, &live, &whole(&then, &arrangement));
    assert!(until_now.lines.iter().all(|line| !line.is_to_come));
    assert_eq!(until_now.lanes[0].idle, []);
}

#[test]
fn the_line_of_a_waiting_message_continues_along_the_lane() {
    let run = played(&format!(
        "{PAIR}freeze bob\n{HANDWRITTEN}run 3s\nthaw bob\nrun 1s"
    ));
    let seen = all(&run);
    let sent = seen.lines.iter().find(|line| line.from.is_some());
    let line = sent.expect("ada told bob");
    assert_eq!((line.landed_at, line.until), (second(1.0), second(3.0)));
    let shapes = PLAN.shapes(&seen, None);
    let news = paths(&shapes, "flown news")[0];
    assert!(news.starts_with("M0.0 10.0L100.0 30.0"), "{news}");
    assert_eq!(
        paths(&shapes, "line-wait of-news"),
        ["M300.0 30.0L100.0 30.0"]
    );
    // The head is where it arrived, and the dot where it was read.
    let ends = paths(&shapes, "line-end of-news")[0];
    assert!(
        ends.starts_with("M100.0 30.0L") && ends.contains("M296.5 30.0a"),
        "{ends}"
    );
}

#[test]
fn rails_have_gaps_for_dead_nodes_and_a_block_for_frozen_ones() {
    let run = played(
        "set gossip off\nnew ada:1\nrun 1s\nkill ada\nrun 1s\nrestart ada\nrun 1s\nnew bob:2\nfreeze bob\nrun 1s",
    );
    let shapes = PLAN.shapes(&all(&run), None);
    assert_eq!(
        paths(&shapes, "rail"),
        ["M0.0 10.0H100.0M200.0 10.0H400.0", "M300.0 30.0H400.0"]
    );
    assert!(shapes.iter().any(|shape| matches!(
        shape,
        Shape::Rect {
            class: "idle frozen",
            at: (300.0, 23.0),
            ..
        }
    )));
    let boxes = rects(&shapes).map(|(class, at, size)| (class, at.0, size.0));
    let boxes: Vec<_> = boxes.collect();
    assert_eq!(
        boxes,
        [("idle dead", 100.0, 100.0), ("idle frozen", 300.0, 100.0)]
    );
}

#[test]
fn if_there_are_too_many_lines_every_nth_is_drawn_and_the_text_says_so() {
    let run = played("set gossip 500ms\nnew 12\nrun 10s");
    let seen = all(&run);
    let (of_strong, of_weak) = seen.every;
    assert_eq!(of_strong, 1);
    assert!(of_weak > 1, "{} messages", seen.messages);
    let repeats = count(&seen, |line| line.fate == MessageOutcome::Repeat);
    assert!(
        (REPEATS_MAX / 2..REPEATS_MAX * 3 / 2).contains(&repeats),
        "{repeats}"
    );
    // They are spread over the whole time.
    let early =
        |line: &MessageLine| line.fate == MessageOutcome::Repeat && line.until < second(5.0);
    let early = count(&seen, early);
    assert!(early * 3 > repeats, "{early} of {repeats}");
    let first = looked(&run, |look| look.window = (SimTime::ZERO, second(0.2)));
    assert_eq!(first.every, (1, 1));
    let is_news = |line: &MessageLine| line.fate == MessageOutcome::News;
    let early_news = count(&seen, |line| is_news(line) && line.sent_at <= second(0.2));
    assert_eq!(count(&first, is_news), early_news);
    // The traced rumor is drawn completely.
    let rumor = seen.rumors[0].0;
    let followed = looked(&run, |look| look.following = Some(rumor));
    let [some, all] = [seen, followed].map(|it| count(&it, |line| line.rumor == Some(rumor)));
    assert!(all > some, "{some} of {all}");
}

#[test]
fn a_command_is_an_event_of_the_nodes_it_names() {
    let run = played(&format!(
        "{PAIR}new cyd:3\nrun 1s\ncut ada -> bob\nloss 10%\nrun 1s"
    ));
    let seen = looked(&run, |look| look.wants_words = true);
    let told: Vec<&str> = seen.told.iter().map(|event| &*event.sentence).collect();
    assert_eq!(told[..2], ["You set loss to 10%.", "You cut ada -> bob."]);
    let last = |node| {
        let wanted = |entry: &Entry| is_of(entry, NodeId(node));
        let whole = (SimTime::ZERO, run.now());
        let number = step(&run, whole, &wanted, None, second(2.0), EventStep::Last)?;
        event(&run, number).map(|event| event.timed)
    };
    assert_eq!(last(1).as_deref(), Some("At 1.000 s you cut ada -> bob."));
    assert_eq!(last(2), last(1));
    assert_eq!(last(3).as_deref(), Some("At 0.000 s cyd joined on port 3."));
}

#[test]
fn steps_visit_the_events_of_a_node_or_of_all() {
    use EventStep::{First, Last, Next, Previous};
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 3s\nfreeze ada\nrun 1s"));
    let whole = (SimTime::ZERO, run.now());
    let sentence = |number: Option<u64>| {
        let event = number.and_then(|it| event(&run, it)).expect("an event");
        format!("{} {}", event.at, event.sentence)
    };
    let go = |node: Option<u32>, within, here, way| {
        let wanted = |entry: &Entry| node.is_none_or(|node| is_of(entry, NodeId(node)));
        step(&run, within, &wanted, here, second(0.5), way)
    };
    let all = |here, way| go(None, whole, here, way);
    assert_eq!(sentence(all(None, First)), "0s You set gossip to off.");
    assert_eq!(sentence(all(None, Last)), "3s ada was frozen.");
    // From an instant to the next and the previous event.
    let next = all(None, Next);
    assert!(sentence(next).starts_with("1s ada told bob"));
    assert_eq!(all(next, Previous), all(None, Previous));
    assert_eq!(go(Some(2), whole, next, Next), None, "bob has no more");
    assert!(sentence(all(next, Next)).contains("frozen"));
    // A message is also an event of its sender.
    assert_eq!(go(Some(1), whole, None, Next), next);
    // Only within a range.
    let within = |from, way| go(None, (second(from), second(2.0)), None, way);
    assert_eq!(within(1.5, First), None);
    assert_eq!([within(0.5, First), within(0.5, Last)], [next, next]);
    assert_eq!(event(&run, 999), None);
    let seen = looked(&run, |look| look.event = next);
    let now = Shape::line("lane-now", (400.0, 0.0), (400.0, 40.0));
    let circle = "M93.0 30.0a7 7 0 1 0 14 0a7 7 0 1 0 -14 0";
    let circle = Shape::path("lane-event", circle.to_owned());
    assert_eq!(PLAN.marks(&seen, &|_| false), [now, circle]);
}

#[test]
fn the_table_has_the_events_of_the_visible_range() {
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 3s\nfreeze ada\nrun 1s"));
    let told = looked(&run, |look| {
        look.window = (second(1.0), second(4.0));
        look.wants_words = true;
    });
    let told: Vec<_> = told.told.iter().map(|event| &event.sentence).collect();
    assert_eq!(
        told,
        [
            "ada was frozen.",
            "ada told bob about 9.9.9.9:9's favourite, Dune (version 1): it was news; bob had nobody else to tell."
        ]
    );
    assert_eq!(all(&run).told, [], "they were not requested");
}

#[test]
fn the_diagram_shows_a_range_a_span_or_the_whole_run() {
    let now = second(5.0);
    let live = second(20.0);
    let span = Some(Span::from_secs(3));
    let range = (second(1.0), second(2.0));
    assert_eq!(window(Some(range), span, now, live), range);
    assert_eq!(window(None, span, now, live), (second(2.0), now));
    assert_eq!(
        window(None, span, second(1.0), live),
        (SimTime::ZERO, second(1.0))
    );
    assert_eq!(window(None, None, now, live), (SimTime::ZERO, live));
}

#[test]
fn zooming_keeps_the_current_instant_or_the_pointer_in_place() {
    let live = second(20.0);
    let zoom = |(from, until), zoom, now| {
        let seen = zoomed((second(from), second(until)), zoom, second(now), live);
        seen.map(|(from, until)| (from.as_secs_f64(), until.as_secs_f64()))
    };
    let whole = (0.0, 20.0);
    let part = (8.0, 12.0);
    for (window, how, now, shown) in [
        // 5 s stays at a quarter.
        (whole, Zoom::In(None), 5.0, Some((2.5, 12.5))),
        (whole, Zoom::In(Some(live)), 5.0, Some((10.0, 20.0))),
        // Around the middle.
        (part, Zoom::In(None), 5.0, Some((9.0, 11.0))),
        (part, Zoom::Out(None), 5.0, Some((6.0, 14.0))),
        ((0.0, 4.0), Zoom::Out(None), 9.0, Some((0.0, 8.0))),
        // That is all of it.
        ((5.0, 18.0), Zoom::Out(None), 5.0, None),
        (part, Zoom::Fit, 5.0, None),
        (part, Zoom::Earlier, 5.0, Some((7.0, 11.0))),
        ((0.5, 4.5), Zoom::Earlier, 5.0, Some((0.0, 4.0))),
        ((15.5, 19.5), Zoom::Later, 5.0, Some((16.0, 20.0))),
        // Zooming out of a single instant works.
        ((1.0, 1.0), Zoom::Out(None), 1.0, Some((1.0, 1.002))),
    ] {
        assert_eq!(zoom(window, how, now), shown, "{how:?} in {window:?}");
    }
    // Never shorter than a millisecond.
    let short = zoom((1.0, 1.001), Zoom::In(None), 5.0);
    assert_eq!(short.map(|(a, b)| ((b - a) * 1e6).round()), Some(1_000.0));
    let start = SimTime::ZERO;
    let empty = zoomed((start, live), Zoom::In(None), start, start);
    assert_eq!(empty, None, "there is nothing yet");
}

#[test]
fn a_sheet_has_the_names_the_lines_and_the_times() {
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 2s"));
    let drawn = sheet(&all(&run), "Two & one", None);
    assert_eq!(
        drawn.title,
        "Space-time diagram of Two & one, from 0.000 s to 2.000 s"
    );
    assert_eq!(
        drawn.description,
        "2 lanes, 2 messages. Time goes from left to right."
    );
    let svg = drawn.svg();
    for part in [
        "<title id=\"title\">Space-time diagram of Two &amp; one, from 0.000 s to 2.000 s</title>",
        "x=\"120.0\" y=\"75.2\">ada</text>",
        "x=\"120.0\" y=\"101.2\">bob</text>",
        "<g transform=\"translate(130.0 58.0)\">",
        "<path style=\"fill:none;stroke:#525c69;stroke:#00735c;stroke-width:2.2;stroke-linecap:round\" d=\"M0.0 \
         13.0L500.0 39.0M0.0 0.0L0.0 13.0\"/>",
        ">1 s</text>",
    ] {
        assert!(svg.contains(part), "{part} is not in\n{svg}");
    }
    let rumor = all(&run).rumors[0].0;
    let followed = sheet(&all(&run), "Two", Some(rumor));
    assert!(followed.description.ends_with(
        "9.9.9.9:9's favourite, Dune (version 1): 2 messages (2 news, 0 repeats, 0 \
        lost, 0 in flight) in view."
    ));
}

#[test]
fn ticks_are_round_and_few() {
    let told = |from: f64, until: f64, most| -> Vec<String> {
        let ticks = ticks(second(from), second(until), most);
        ticks.iter().map(ToString::to_string).collect()
    };
    assert_eq!(told(0.0, 5.0, 6), ["0s", "1s", "2s", "3s", "4s", "5s"]);
    assert_eq!(told(3.7, 4.7, 6), ["3.8s", "4s", "4.2s", "4.4s", "4.6s"]);
    assert_eq!(
        told(0.0, 86_400.0, 4),
        ["0s", "20000s", "40000s", "1000m", "80000s"]
    );
    assert_eq!(told(0.0, 0.0, 6), ["0s"]);
}

#[test]
fn a_traced_rumor_is_counted() {
    let run = played(&format!("{PAIR}{HANDWRITTEN}run 250ms"));
    let lanes = all(&run);
    let rumor = lanes.rumors[0].0;
    assert_eq!(
        followed(&lanes, rumor).as_deref(),
        Some(
            "9.9.9.9:9's favourite, Dune (version 1): 2 messages (1 news, 0 repeats, 0 lost, 1 in flight) in view."
        )
    );
    assert_eq!(followed(&lanes, 0), None);
}

#[test]
fn log_entries_are_read_once_and_forgotten_with_the_log() {
    let text = "set gossip 1s\nlatency uniform 20ms..200ms\nnew 12\nrun 4s\nkill 8003\nrun 1s";
    // A restored copy drops old entries as it goes on.
    let mut run = CompactRun::new(&mut played(text), 40, 300).restored();
    let mut log = LaneLog::default();
    assert!(log.read(run.journal()) > 0, "nothing has happened");
    let arrangement = Arrangement::default();
    for _ in 0..6 {
        let before = run.journal().length();
        run.run_until(run.now() + Span::from_millis(700), u64::MAX);
        let new = run.journal().length() - before;
        assert!(new > 0, "nothing happens");
        assert_eq!(
            log.read(run.journal()),
            new.min(run.journal().length() - run.journal().dropped())
        );
        let look = whole(&run, &arrangement);
        assert_eq!(
            super::lanes(&run, &run, &log, &look),
            lanes(&run, &run, &look)
        );
        assert_eq!(log.read(run.journal()), 0);
    }
    assert!(run.journal().dropped() > 0);
}

#[test]
fn the_latest_rumors_can_be_chosen_however_many_there_were() {
    let run = played("set gossip 500ms\nlatency uniform 20ms..200ms\nnew 15\nrun 4s");
    let mut latest: Vec<u64> = Vec::new();
    for (_, entry) in run.journal().latest_first() {
        if let EventKind::Heard { message, .. } = &entry.what
            && !latest.contains(&message.key())
        {
            latest.push(message.key());
        }
    }
    assert!(latest.len() > 2 * RUMORS_MAX, "{}", latest.len());
    let offered = all(&run).rumors;
    let offered: Vec<u64> = offered.iter().map(|(rumor, _)| *rumor).collect();
    assert_eq!(offered, latest[..RUMORS_MAX]);
}
