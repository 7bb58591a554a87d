//! Property tests: invariants of every run, checked on random histories.
//!
//! A history is a list of abstract actions, such as `kill [alive]`. Their gaps are filled during
//! the run, so that a history still makes sense after shrinking. A failure prints the recording as a script.
//! The histories are the same in every run of the tests. `PROPTEST_RNG_SEED=7 PROPTEST_CASES=5000 cargo test
//! --lib simulation::properties::` tries others.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::Iter;

use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::strategy::Union;

use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, Statement, Until};
use crate::message::{Kind, Message, NodeId, Packet};
use crate::network::CITIES;
use crate::node::{Forwarding, Node, Verdict};
use crate::protocol::{Dissemination, Memory};
use crate::runs::history::{History, RunId};
use crate::runs::link::{Extent, Link};
use crate::runs::loader::{self, LoadedRun};
use crate::runs::scenario::{SCENARIOS, ScenarioFile};
use crate::runs::scheduled_run::{self, ScenarioError, ScheduledRun, StopReason};
use crate::simulation::journal::{Entry, EventKind, Intervention, Transit};
use crate::simulation::recording::{Recording, TimedCommand};
use crate::simulation::{Goal, NodeEntry, Simulation, Status, StopCondition, Summary};

use crate::test_support::command;

/// The maximum number of nodes in a history.
const NODES_MAX: usize = 7;
/// The maximum number of events during one action. The next action then may come between two events of one instant.
const EVENTS_MAX: u64 = 400;

// -- histories --

/// An abstract action.
#[derive(Clone, Debug)]
enum Action {
    /// A command with gaps in brackets, and the choices that [`fill`] them.
    Give(&'static str, Vec<Index>),
    Pass(Span),
    Step(u32),
}

/// Returns every protocol of the registry with its defaults, and then the [`VARIANTS`].
fn protocols() -> Vec<String> {
    let mut protocols = Vec::new();
    for about in Dissemination::ALL {
        // News that rides along needs the messages of a failure detector.
        let membership = if about.rides_along { " over swim" } else { "" };
        protocols.push(format!("{}{membership}", about.name));
    }
    protocols.extend(VARIANTS.iter().map(|variant| (*variant).to_owned()));
    protocols
}

/// Protocols with options that change their behaviour.
const VARIANTS: &[&str] = &[
    "flooding over fixed",
    "flooding over everyone",
    "rumor push",
    "rumor pull blind coin 3 over everyone",
    "rumor push-pull counter 1 ties first reset no",
    "rumor push coin 2 over fixed",
    "anti-entropy push",
    "anti-entropy pull over everyone",
    "anti-entropy push-pull over fixed",
    "anti-entropy push digest",
    "anti-entropy pull digest over everyone",
    "anti-entropy push-pull digest over everyone",
    "push-sum over everyone",
    "mail over everyone",
    "infect-and-die fanout 2 over everyone",
    "averaging over everyone",
    "averaging matching over everyone",
    "median-counter counter 2 over everyone",
    "rumor push-pull fanout 3",
];

/// Commands with gaps, each with its weight.
type Commands = &'static [(u32, &'static str)];

/// The commands of runs in which actions come at any time.
const AT_ANY_TIME: Commands = &[
    (3, "new [name] join [any]"),
    (1, "new [name]"),
    (2, "new [1..4]"),
    (4, "kill [alive]"),
    (2, "stop"),
    (2, "remove [any]"),
    (6, "restart [dead][| blank]"),
    (4, "freeze [up|up|up|up|all]"),
    (6, "thaw [frozen|frozen|frozen|frozen|all]"),
    (4, "book [up] [title]"),
    (8, "send [alive|alive|alive|alive|all] [message]"),
    (2, "join [up] [any]"),
    (4, "link [alive] [alive]"),
    (2, "unlink [alive] [alive]"),
    (2, "loss [loss][scope]"),
    (2, "latency [latency][scope]"),
    (1, "duplicate [0|10|50|100]%[scope]"),
    // One byte per second stops nearly all traffic.
    (1, "bandwidth [1|400|2000|1000000]B/s queue [0..5][scope]"),
    (1, "bandwidth [off|default][scope]"),
    (2, "order [kept|kept|free|default][scope]"),
    (2, "place [any] [city]"),
    (2, "hold [any] -> [any]"),
    (4, "release [held link]"),
    (7, "message [flight] [interception]"),
    (1, "message [held flight] release"),
    (
        2,
        "message [1|2..4|9] of [any] -> [any] [drop|duplicate|delay 300ms]",
    ),
    (8, "[fault]"),
    (2, "cut [any] -> [any]"),
    (2, "isolate [any]"),
    (1, "partition [any] | [any]"),
    (1, "partition [any],[any] | [any]"),
    (2, "heal"),
    (2, "heal [cut link]"),
    (6, "set [setting]"),
    (2, "protocol [protocol]"),
];

/// The commands of runs with a constant latency, in which many events share an instant and actions come between them.
const AMID: Commands = &[
    (1, "new [name] join [any]"),
    (1, "new [name]"),
    (3, "kill [alive]"),
    (1, "stop"),
    (2, "remove [any]"),
    (4, "restart [dead][| blank]"),
    (3, "freeze [up|up|all]"),
    (4, "thaw [frozen|frozen|all]"),
    (1, "book [up] [title]"),
    (6, "send [alive|alive|all] [message]"),
    (2, "join [up] [any]"),
    (1, "unlink [alive] [alive]"),
    (1, "latency [0|100|100|100]ms"),
    (1, "set gossip [off|100ms]"),
    (2, "hold [any] -> [any]"),
    (3, "release [held link]"),
    (3, "message [flight] [interception]"),
    (1, "message [held flight] release"),
    (1, "cut [any] -> [any]"),
    (1, "heal [|cut link]"),
    (1, "protocol [protocol]"),
];

const SCOPES: &[&str] = &["", "", " to [any]", " from [any]", " [any] [->|<->] [any]"];

const LOSSES: &[&str] = &["[0|10|50|100]%", "burst [1..50].[0..10000]% [2..6]"];

const LATENCIES: &[&str] = &[
    "[0s|cities|default]",
    "[1..300]ms",
    "uniform [0..50]ms..[50..400]ms",
    "normal [0..200]ms [0..100]ms",
    "exponential [0..200]ms",
    "lognormal [1..100]ms [99..500]ms",
    "empirical 0%:[0..50]ms [0..100].[1..10000]%:[49..250]ms 100%:400ms",
];

const SETTINGS: &[&str] = &[
    "ttl [1..5]",
    "[gossip|repick] off",
    "[gossip|repick] [100..1500]ms",
    "cache [1|3|1000]",
    "peers [0..7]",
    "rounds [staggered|synchronous|poisson]",
    "topology [ring|line|star|complete|random 2|grid|regular 2|ws 2 30%|ba 1|bridge]",
];

const FAULTS: &[&str] = &[
    "slow [any] [1..400]ms",
    "slow [any] off",
    "drift [any] +[1..400]%",
    "every 500ms for [1..400]ms kill [any]",
    "every 600ms for [1..400]ms freeze",
    "every 450ms for [1..400]ms loss 50%",
    "flap [any] up 100ms down [1..400]ms",
    "churn [1..400]/min down [1..400]ms",
    "lie [any] version",
    "lie [any] [origin|ttl]",
    "calm",
];

const INTERCEPTIONS: &[&str] = &[
    "[drop|deliver]",
    "[duplicate|hold]",
    "swap",
    "delay [0..900]ms",
    "to [any]",
    "edit [message]",
];

/// Handwritten messages: in the name of a node, of an empty port, or of a stranger.
const MESSAGES: &[&str] = &[
    r#"{"uuid": "u[0..6]", "address": "127.0.0.1", "port": [any|any|any|9], "version": [0..6], "ttl": [0..6], "payload": [title]}"#,
    r#"{"uuid": "u[0..6]", "address": "196.18.1.0", "port": [1..4], "version": [0..6], "ttl": [0..6], "payload": [title]}"#,
];

const TITLES: &[&str] = &[
    r#""Dune""#,
    r#""Emma""#,
    r#""A title nobody shelved""#,
    r#""\"Quoted\" \\ # ☕""#,
];

/// Generates a command with enough choices for its gaps.
fn give(commands: Commands) -> impl Strategy<Value = Action> {
    let lines = commands.iter().map(|&(weight, line)| (weight, Just(line)));
    let choices = prop::collection::vec(any::<Index>(), 20);
    (Union::new_weighted(lines.collect()), choices)
        .prop_map(|(line, choices)| Action::Give(line, choices))
}

/// Generates a seed and actions that begin with a few nodes. Actions come at any time, or mostly between events of one instant.
fn history() -> impl Strategy<Value = (u64, Vec<Action>)> {
    let at_any_time = prop_oneof![
        48 => give(AT_ANY_TIME),
        10 => (0..700_000_u64).prop_map(|us| Action::Pass(Span::from_micros(us))),
        3 => (1..6_u32).prop_map(Action::Step),
    ];
    let amid = prop_oneof![
        43 => give(AMID),
        4 => select(&[0, 50, 100, 200][..]).prop_map(|ms| Action::Pass(Span::from_millis(ms))),
        10 => (1..5_u32).prop_map(Action::Step),
    ];
    let after = |begin: &'static str, then: BoxedStrategy<Action>| {
        let protocol = prop::option::of(give(&[(1, "protocol [protocol]")]));
        (protocol, prop::collection::vec(then, 0..40)).prop_map(|(protocol, then)| {
            let begin = begin.lines().map(|line| Action::Give(line, Vec::new()));
            protocol
                .into_iter()
                .chain(begin)
                .chain(then)
                .collect::<Vec<_>>()
        })
    };
    let actions = prop_oneof![
        after("set ttl 4\nset gossip 400ms\nnew 3", at_any_time.boxed()),
        after(
            "set ttl 3\nset gossip off\nset topology complete\nnew 4",
            amid.boxed()
        ),
    ];
    (0..1_000_u64, actions)
}

/// Returns the port of a node in one of the states. If there is none, returns any node, so that the command will be refused.
fn choose(run: &Simulation, states: &[Status], index: &Index) -> Option<String> {
    let mut ids = run.members().ids().to_vec();
    let fits = |id: &NodeId| {
        run.members()
            .get(*id)
            .is_some_and(|m| states.contains(&m.status))
    };
    if ids.iter().any(fits) {
        ids.retain(fits);
    }
    Some(one_of(&ids, index)?.port()?.to_string())
}

fn one_of<'a, T>(all: &'a [T], index: &Index) -> Option<&'a T> {
    (!all.is_empty()).then(|| index.get(all))
}

/// Fills the gaps of a text; `None` if nothing in the run fits one. A gap has alternatives, separated by `|`. Each is a range
/// of numbers, the name of a table or of a part of the run, or plain text.
fn fill(text: &str, run: &Simulation, choices: &mut Iter<'_, Index>) -> Option<String> {
    let Some((before, rest)) = text.split_once('[') else {
        return Some(text.to_owned());
    };
    let (gap, rest) = rest.split_once(']').expect(text);
    let alternatives: Vec<&str> = gap.split('|').collect();
    let gap = *choices.next().expect(text).get(&alternatives);
    let index = choices.next().expect(text);
    let link = |links: &[(NodeId, NodeId)]| {
        let (from, to) = one_of(links, index)?;
        Some(format!("{} -> {}", from.port()?, to.port()?))
    };
    let filling = match gap {
        "up" => choose(run, &[Status::Up], index)?,
        "frozen" => choose(run, &[Status::Frozen], index)?,
        "dead" => choose(run, &[Status::Dead], index)?,
        "alive" => choose(run, &[Status::Up, Status::Frozen], index)?,
        "any" => choose(run, &[], index)?,
        // A new node takes the name and the port of a removed one.
        "name" => (0..)
            .map(|n| format!("n{n}"))
            .find(|name| run.directory().named(name).is_none())?,
        "cut link" => link(run.network().links.cuts.ways())?,
        "held link" => link(run.network().holds())?,
        "flight" | "held flight" => {
            let flights = run.network().flights_unsorted();
            let flights = flights.filter(|flight| gap == "flight" || flight.is_held());
            let mut numbers: Vec<u64> = flights.map(|flight| flight.number).collect();
            numbers.sort_unstable();
            one_of(&numbers, index)?.to_string()
        }
        "city" => (*index.get(&CITIES)).to_owned(),
        "fault" => (*index.get(FAULTS)).to_owned(),
        "interception" => (*index.get(INTERCEPTIONS)).to_owned(),
        "latency" => (*index.get(LATENCIES)).to_owned(),
        "loss" => (*index.get(LOSSES)).to_owned(),
        "message" => (*index.get(MESSAGES)).to_owned(),
        "protocol" => index.get(&protocols()).clone(),
        "scope" => (*index.get(SCOPES)).to_owned(),
        "setting" => (*index.get(SETTINGS)).to_owned(),
        "title" => (*index.get(TITLES)).to_owned(),
        _ => match gap.split_once("..") {
            Some((from, to)) => {
                let [from, to]: [usize; 2] = [from, to].map(|end| end.parse().expect(gap));
                (from + index.index(to - from)).to_string()
            }
            None => gap.to_owned(),
        },
    };
    fill(&format!("{before}{filling}{rest}"), run, choices)
}

impl Action {
    /// Returns the concrete command in the current state; `None` if time passes, nothing fits or the room is full.
    fn command(&self, run: &Simulation) -> Option<Command> {
        let Self::Give(line, choices) = self else {
            return None;
        };
        let command = command(&fill(line, run, &mut choices.iter())?);
        let more = match command {
            Command::New { .. } => 1,
            Command::NewMany { count, .. } => count as usize,
            _ => 0,
        };
        (more == 0 || run.members().len() + more <= NODES_MAX).then_some(command)
    }
}

/// Fails unless a condition holds, and shows the run as a script.
fn check(
    run: &Simulation,
    holds: bool,
    what: impl FnOnce() -> String,
) -> Result<(), TestCaseError> {
    if holds {
        return Ok(());
    }
    let what = what();
    let script = run.recording().to_script();
    let why = format!("{what}\n\nat {} of this run:\n{script}", run.moment());
    Err(TestCaseError::fail(why))
}

type Watch<'a> = &'a mut dyn FnMut(&Simulation) -> Result<(), TestCaseError>;

/// Runs one event, unless the next one comes after the deadline.
fn step(run: &mut Simulation, deadline: SimTime, watch: Watch<'_>) -> Result<bool, TestCaseError> {
    if run.next_at().is_none_or(|at| at > deadline) {
        return Ok(false);
    }
    run.run_until(deadline, 1);
    watch(run)?;
    Ok(true)
}

fn act(run: &mut Simulation, action: &Action, watch: Watch<'_>) -> Result<(), TestCaseError> {
    match action {
        Action::Pass(span) => {
            let deadline = run.now() + *span;
            let end = run.events() + EVENTS_MAX;
            while run.events() < end && step(run, deadline, watch)? {}
            if run.events() < end {
                run.run_until(deadline, 0);
            }
        }
        Action::Step(times) => {
            for _ in 0..*times {
                run.step();
                watch(run)?;
            }
        }
        Action::Give(..) => {
            let Some(command) = action.command(run) else {
                return Ok(());
            };
            let before = (run.fingerprint(), run.recording(), run.summary());
            if run.apply(&command).is_err() {
                let after = (run.fingerprint(), run.recording(), run.summary());
                check(run, before == after, || {
                    format!("{command} was refused, but changed something")
                })?;
            }
        }
    }
    watch(run)
}

fn simulate_with(
    seed: u64,
    actions: &[Action],
    watch: Watch<'_>,
) -> Result<Simulation, TestCaseError> {
    let mut run = Simulation::new(Seed(seed));
    for action in actions {
        act(&mut run, action, watch)?;
    }
    Ok(run)
}

fn simulate(seed: u64, actions: &[Action]) -> Result<Simulation, TestCaseError> {
    simulate_with(seed, actions, &mut |_| Ok(()))
}

/// Returns the journal without entries about freezing and thawing.
fn story(run: &Simulation) -> Vec<(SimTime, NodeId, EventKind)> {
    let entries = run.journal().latest_first().map(|(_, entry)| entry);
    let is_other = |e: &&Entry| !matches!(e.what, EventKind::Frozen | EventKind::Thawed { .. });
    let others = entries.filter(is_other);
    others.map(|e| (e.at, e.node, e.what.clone())).collect()
}

/// Returns whether two runs are equal, up to the same event.
fn is_same(a: &Simulation, b: &Simulation) -> bool {
    a.summary() == b.summary() && a.moment() == b.moment() && a.commands() == b.commands()
}

fn summary_but_fingerprint(run: &Simulation) -> Summary {
    Summary {
        fingerprint: String::new(),
        ..run.summary()
    }
}

// -- equal runs --

proptest! {
    #![proptest_config(crate::tests::config(60))]

    #[test]
    fn a_recording_reproduces_its_run_in_every_format((seed, actions) in history()) {
        let run = simulate(seed, &actions)?;
        let replay = |recording: &Recording| Simulation::replay(recording).map_err(|e| e.to_string());
        let same = |other: Result<Simulation, String>, form: &str| match other {
            Ok(other) => check(&run, is_same(&other, &run), || {
                format!("{form}: {:#?}\nis not {:#?}", other.summary(), run.summary())
            }),
            Err(why) => check(&run, false, || format!("{form}: {why}")),
        };
        same(replay(&run.recording()), "replayed")?;
        let json = run.recording().to_json();
        let read = Recording::from_json(&json).map_err(|e| e.to_string());
        check(&run, read.as_ref() == Ok(&run.recording()), || format!("{json}\nis read as {read:?}"))?;
        let script = ScenarioFile::parse(&run.recording().to_script()).map_err(|e| e.to_string());
        let finished = script.and_then(|script| {
            let mut scheduled = script.begin(None, &[]).map_err(|e| e.to_string())?;
            scheduled.finish().map_err(|e| e.to_string())?;
            Ok(scheduled.simulation)
        });
        same(finished, "as a script")?;
    }

    #[test]
    fn running_in_slices_gives_the_same_run(
        (seed, actions) in history(),
        cuts in prop::collection::vec((0..8_000_000_u64, 0..30_u64), 0..60),
    ) {
        let run = simulate(seed, &actions)?;
        let mut again = Simulation::new(Seed(seed));
        let cut = |again: &mut Simulation, end: SimTime| {
            for (at, events) in &cuts {
                let at = SimTime::from_micros(*at);
                if again.now() < at && at < end {
                    again.run_until(at, *events);
                }
            }
        };
        for given in run.commands() {
            cut(&mut again, given.moment.at);
            let done = again.run_to(given.moment).and_then(|()| again.apply(&given.command));
            check(&run, done.is_ok(), || format!("{}: {done:?}", given.command))?;
        }
        cut(&mut again, run.now());
        let ended = again.run_to(run.moment());
        check(&run, ended.is_ok(), || format!("{ended:?}"))?;
        check(&run, is_same(&again, &run), || {
            format!("in slices: {:#?}\nat once: {:#?}", again.summary(), run.summary())
        })?;
    }

    #[test]
    fn freezing_and_thawing_a_node_at_one_instant_changes_nothing(
        (seed, actions) in history(),
        place in any::<Index>(),
        which in any::<Index>(),
    ) {
        let plain = simulate(seed, &actions)?;
        let mut run = Simulation::new(Seed(seed));
        let place = place.index(actions.len());
        for (at, action) in actions.iter().enumerate() {
            if at == place
                && let Some(node) = choose(&run, &[Status::Up], &which)
                && run.apply(&command(&format!("freeze {node}"))).is_ok()
            {
                let thawed = run.apply(&command(&format!("thaw {node}")));
                check(&run, thawed.is_ok(), || format!("{thawed:?}"))?;
            }
            act(&mut run, action, &mut |_| Ok(()))?;
        }
        check(&run, story(&run) == story(&plain), || "the journal differs".to_owned())?;
        prop_assert_eq!(summary_but_fingerprint(&run), summary_but_fingerprint(&plain));
    }

    #[test]
    fn a_copy_continues_like_its_original(
        (seed, actions) in history(),
        place in any::<Index>(),
    ) {
        let mut run = Simulation::new(Seed(seed));
        let (before, after) = actions.split_at(place.index(actions.len()));
        for action in before {
            act(&mut run, action, &mut |_| Ok(()))?;
        }
        let mut copy = run.clone();
        for action in after {
            act(&mut run, action, &mut |_| Ok(()))?;
        }
        for action in after {
            act(&mut copy, action, &mut |_| Ok(()))?;
        }
        check(&run, is_same(&copy, &run), || format!("{:#?}", copy.summary()))?;
    }
}

// -- scenario files --

/// The notation of a command's time in a file.
#[derive(Clone, Copy, Debug)]
enum Timing {
    /// `at` with the moment before the command.
    At,
    /// `run to` with the moment on the line before.
    RunTo,
    /// `run` with a duration on the line before, if the command comes after all events of its instant.
    RunFor,
}

fn timings() -> impl Strategy<Value = Vec<Timing>> {
    let timing = prop_oneof![Just(Timing::At), Just(Timing::RunTo), Just(Timing::RunFor)];
    prop::collection::vec(timing, 1..20)
}

/// Writes a run as a file, with these notations in turn.
fn written(run: &Simulation, timings: &[Timing]) -> String {
    let mut lines = vec![Statement::Seed(run.seed()).to_string()];
    let mut reached = SimTime::ZERO;
    let mut reach = |moment: Moment, by_span: bool| {
        let until = if by_span && moment.events.is_none() {
            Until::For(moment.at.since(reached))
        } else {
            Until::To(moment)
        };
        reached = moment.at;
        Statement::Run(until).to_string()
    };
    for (given, timing) in run.commands().iter().zip(timings.iter().cycle()) {
        let moment = given.moment;
        let command = &given.command;
        match timing {
            Timing::At => lines.push(format!("at {moment} {command}")),
            Timing::RunTo => lines.extend([reach(moment, false), command.to_string()]),
            Timing::RunFor => lines.extend([reach(moment, true), command.to_string()]),
        }
    }
    lines.push(reach(run.moment(), true));
    lines.join("\n")
}

/// Generates a line of a handwritten file. Its time is a multiple of 50 ms, like that of most events.
fn line() -> impl Strategy<Value = String> {
    const COMMANDS: [&str; 26] = [
        "kill 8001",
        "kill 8002",
        "restart 8001",
        "restart 8002 blank",
        "freeze 8002",
        "freeze 8003",
        "freeze",
        "thaw",
        "thaw 8003",
        "stop",
        "restart all",
        "book 8001 Emma",
        "book 8002 Dune",
        "book all \"A title nobody shelved\"",
        "new ada join 8001",
        "new bob",
        "link 8001 8003",
        "join 8002 8003",
        "join 8001 8002",
        "loss 30%",
        "loss 0%",
        "latency 0s",
        "latency 100ms",
        "latency 50ms",
        "set gossip 400ms",
        "set gossip off",
    ];
    let command = || {
        let message = (0..3_u8, 1..5_u8).prop_map(|(uuid, ttl)| {
let port = 8001 + u16::from(uuid);
format!(r#"send all {{"uuid": "u{uuid}", "address": "127.0.0.1", "port": {port}, "version": 1, "ttl": {ttl}, "payload": "Dune"}}"#)
        });
        let other = any::<Index>().prop_map(|at| (*at.get(&COMMANDS)).to_owned());
        prop_oneof![1 => message, 3 => other]
    };
    let at = |n: u64| SimTime::from_micros(n * 50_000);
    let moment = || {
        let events = prop::option::of(0..6_u64);
        (0..20_u64, events).prop_map(move |(n, events)| Moment { at: at(n), events })
    };
    prop_oneof![
        3 => command(),
        4 => (moment(), command()).prop_map(|(moment, command)| format!("at {moment} {command}")),
        2 => (0..6_u64).prop_map(move |n| format!("run {}", at(n))),
        2 => moment().prop_map(|moment| format!("run to {moment}")),
        1 => (1..4_u32).prop_map(|rounds| Statement::Run(Until::Rounds(rounds)).to_string()),
        3 => any::<Index>().prop_map(|at| (*at.get(&WAITS)).to_owned()),
    ]
}

/// Goals for which a file may wait. Some may never be reached.
const WAITS: [&str; 7] = [
    "run until converged",
    "run until loss",
    "run until 8001 knows 8002",
    "run until 8003 knows 8001",
    "run until 8002 knows \"Dune\"",
    "run until 8001 knows \"A title nobody shelved\"",
    "run until ada knows 8003",
];

/// Generates a handwritten file for three nodes that know each other.
fn lines() -> impl Strategy<Value = Vec<String>> {
    let begin = "seed 3\nset gossip off\nset topology complete\nlatency 50ms\nnew 3";
    prop::collection::vec(line(), 0..25).prop_map(move |lines| {
        let begin = begin.lines().map(ToOwned::to_owned);
        begin.chain(lines).collect()
    })
}

fn begin(text: &str) -> Result<ScheduledRun, ScenarioError> {
    ScenarioFile::parse(text)?.begin(None, &[])
}

/// Removes the lines that fail, so that the file runs to its end.
fn without_errors(mut lines: Vec<String>) -> String {
    /// Later than every scheduled command.
    const END: &str = "run 1s";
    // A goal that is not reached soon is removed. Otherwise a simulated day would pass.
    let is_reached = |before: &[String], wait: &str| -> Result<bool, ScenarioError> {
        let mut scheduled = begin(&before.join("\n"))?;
        match scheduled.finish() {
            Err(e) if !e.sentence.starts_with("it is planned for") => return Err(e),
            Ok(()) | Err(_) => {}
        }
        let until = match ScenarioFile::parse(wait)?
            .steps
            .pop()
            .map(|step| step.action)
        {
            Some(scheduled_run::ScenarioAction::Run(until)) => until,
            other => panic!("{other:?} is no run"),
        };
        // A goal about a missing node or book is never reached.
        let Ok(StopCondition::When(awaited)) = scheduled.simulation.ending(&until) else {
            return Ok(false);
        };
        let deadline = scheduled.simulation.now() + Span::from_secs(3);
        Ok(scheduled.run_until(deadline, 2_000, awaited)? == StopReason::GoalReached)
    };
    loop {
        let waits = (0..lines.len()).filter(|&n| WAITS.contains(&lines[n].as_str()));
        let wrong = waits
            .filter_map(|n| match is_reached(&lines[..n], &lines[n]) {
                Ok(true) => None,
                Ok(false) => Some(n),
                Err(e) => Some(e.line - 1),
            })
            .next();
        let text = format!("{}\n{END}", lines.join("\n"));
        let finished = || begin(&text).and_then(|mut scheduled| scheduled.finish());
        let wrong = wrong.or_else(|| finished().err().map(|e| e.line - 1));
        match wrong {
            None => return text,
            Some(line) => lines.remove(line),
        };
    }
}

/// A slice of playing a file: a number of steps, or the time up to an instant, a maximum number of events or a goal.
#[derive(Clone, Copy, Debug)]
enum Slice {
    Steps(u32),
    Until(SimTime, u64, Goal),
}

fn slices() -> impl Strategy<Value = Vec<Slice>> {
    let awaited = select(vec![
        Goal::Nothing,
        Goal::Agreement,
        Goal::Loss { beyond: 3 },
        Goal::Favourite {
            node: NodeId(8001),
            origin: NodeId(8002),
        },
    ]);
    let until = (0..3_000_000_u64, 0..40_u64, awaited);
    let one = prop_oneof![
        2 => (1..20_u32).prop_map(Slice::Steps),
        3 => until.prop_map(|(at, events, awaited)| Slice::Until(SimTime::from_micros(at), events, awaited)),
        // Exactly at the instants of commands.
        2 => (0..60_u64, 0..40_u64).prop_map(|(n, events)| Slice::Until(SimTime::from_micros(n * 50_000), events, Goal::Nothing)),
    ];
    prop::collection::vec(one, 0..40)
}

/// Plays a file in slices, none of which passes the instant of its end, and then to its end.
fn in_slices(text: &str, end: SimTime, pieces: &[Slice]) -> Result<Simulation, ScenarioError> {
    let mut scheduled = begin(text)?;
    for piece in pieces {
        match *piece {
            Slice::Steps(times) => {
                for _ in 0..times {
                    let before = scheduled.clone();
                    let is_over = !scheduled.step()?;
                    if scheduled.simulation.now() >= end {
                        scheduled = before;
                        break;
                    }
                    if is_over {
                        break;
                    }
                }
            }
            Slice::Until(at, events, awaited) => {
                if at < end {
                    scheduled.run_until(at, events, awaited)?;
                }
            }
        }
    }
    scheduled.finish()?;
    Ok(scheduled.simulation)
}

fn finished(text: &str) -> Result<Simulation, ScenarioError> {
    in_slices(text, SimTime::ZERO, &[])
}

/// Fails unless a file gave the expected run, and shows both.
fn check_file(
    text: &str,
    run: &Simulation,
    performed: Result<Simulation, ScenarioError>,
) -> Result<(), TestCaseError> {
    let shown = |run: &Simulation| format!("{}{:#?}", run.recording().to_script(), run.summary());
    match performed {
        Ok(performed) if is_same(&performed, run) => Ok(()),
        Ok(performed) => {
            let actual = shown(&performed);
            let expected = shown(run);
            let why = format!("{text}\n\ngives\n{actual}\n\ninstead of\n{expected}");
            Err(TestCaseError::fail(why))
        }
        Err(e) => Err(TestCaseError::fail(format!("{text}\n\n{e}"))),
    }
}

proptest! {
    #![proptest_config(crate::tests::config(60))]

    #[test]
    fn a_run_written_as_a_file_in_any_notation_is_reproduced(
        (seed, actions) in history(),
        timings in timings(),
        pieces in slices(),
    ) {
        let run = simulate(seed, &actions)?;
        let text = written(&run, &timings);
        check_file(&text, &run, finished(&text))?;
        check_file(&text, &run, in_slices(&text, run.now(), &pieces))?;
        let steps = [Slice::Steps(100_000)];
        check_file(&text, &run, in_slices(&text, run.now(), &steps))?;
    }

    #[test]
    fn a_file_gives_the_same_run_in_any_slices(lines in lines(), pieces in slices()) {
        let text = without_errors(lines);
        let run = finished(&text).map_err(|e| TestCaseError::fail(format!("{text}\n\n{e}")))?;
        check_file(&text, &run, in_slices(&text, run.now(), &pieces))?;
        let steps = [Slice::Steps(100_000)];
        check_file(&text, &run, in_slices(&text, run.now(), &steps))?;
        let again = run.recording().to_script();
        check_file(&again, &run, finished(&again))?;
    }
}

// -- links --

/// Carries out actions in a built-in scenario, or in an empty run.
fn simulate_scenario(
    scenario: Option<usize>,
    seed: u64,
    actions: &[Action],
) -> Result<Simulation, TestCaseError> {
    let Some(scenario) = scenario else {
        return simulate(seed, actions);
    };
    let script = SCENARIOS[scenario].script();
    let begun = script.begin(Some(Seed(seed)), &[]).and_then(|mut room| {
        room.set_up()?;
        Ok(room.simulation)
    });
    let mut run = begun.map_err(|e| TestCaseError::fail(e.to_string()))?;
    for action in actions {
        act(&mut run, action, &mut |_| Ok(()))?;
    }
    Ok(run)
}

proptest! {
    #![proptest_config(crate::tests::config(40))]

    #[test]
    fn a_link_of_any_extent_opens_its_run(
        (seed, actions) in history(),
        scenario in prop::option::of(0..SCENARIOS.len()),
        selected in prop::option::of(1..u16::MAX),
    ) {
        let run = simulate_scenario(scenario, seed, &actions)?;
        let recording = run.recording();
        for extent in [Extent::Setup, Extent::Commands, Extent::Moment] {
            let link = Link::to(&recording, extent, selected);
            let text = link.encode();
            let read = Link::decode(&text);
            check(&run, read.as_ref() == Ok(&link), || format!("{text}\nis read as {read:?}\ninstead of {link:?}"))?;
            let again = read.map(|read| read.encode());
            check(&run, again.as_ref() == Ok(&text), || format!("{text}\nis written again as {again:?}"))?;
            let opened = match LoadedRun::link(&text) {
                Ok(opened) => opened,
                Err(why) => return check(&run, false, || format!("{extent:?}: {why}")),
            };
            check(&run, opened.selected == selected.filter(|_| extent == Extent::Moment), || {
                format!("{:?} is selected instead of {selected:?}", opened.selected)
            })?;
            let beginning = &opened.beginning.simulation;
            check(&run, run.commands().starts_with(beginning.commands()), || {
                format!("{extent:?} begins with\n{}", beginning.recording().to_script())
            })?;
            if extent == Extent::Setup {
                let to_come = opened.beginning.waiting().count();
                check(&run, to_come == 0, || format!("{to_come} later commands in a link to the set-up"))?;
                continue;
            }
            let end = opened.moment.unwrap_or(recording.end);
            let mut there = opened.beginning;
            let went = there.run_to(end);
            check(&run, went.is_ok(), || format!("{extent:?}: {went:?}"))?;
            check(&run, is_same(&there.simulation, &run), || {
                format!("{extent:?} gives {:#?}", there.simulation.summary())
            })?;
        }
    }

    #[test]
    fn a_saved_run_opens_as_the_same_run_with_any_title_and_story(
        (seed, actions) in history(),
        title in ".{0,40}",
        story in prop::collection::vec("[^\\p{Z}\\p{C}].{0,40}", 0..3),
    ) {
        let run = simulate(seed, &actions)?;
        let texts = [
            run.recording().to_json(),
            loader::to_script(&title, &story, &run.recording()),
        ];
        for text in texts {
            let opened = match LoadedRun::file("kept", &text) {
                Ok(opened) => opened,
                Err(why) => return check(&run, false, || format!("{text}\n{why}")),
            };
            let mut there = opened.beginning;
            let went = there.run_to(run.moment());
            check(&run, went.is_ok(), || format!("{text}\n{went:?}"))?;
            check(&run, is_same(&there.simulation, &run), || {
                format!("{text}\ngives {:#?}", there.simulation.summary())
            })?;
        }
    }
}

// -- seeking --

/// Carries out actions and returns the run with its checkpoints.
fn history_of(seed: u64, actions: &[Action]) -> Result<History, TestCaseError> {
    let mut history = History::new(ScheduledRun::of(Simulation::new(Seed(seed))));
    for action in actions {
        let now = history.simulation().now();
        let done = match action {
            Action::Pass(span) => history
                .run_until(now + *span, EVENTS_MAX, Goal::Nothing)
                .map(|_| ()),
            Action::Step(times) => (0..*times).try_for_each(|_| history.step().map(|_| ())),
            Action::Give(..) => {
                if let Some(command) = action.command(history.simulation()) {
                    // Other tests check refused commands.
                    let _ = history.apply(&command);
                }
                Ok(())
            }
        };
        check(history.simulation(), done.is_ok(), || format!("{done:?}"))?;
    }
    Ok(history)
}

/// Generates the length of a frame: that of common screens, multiples of 50 ms, at which many events happen, and others.
fn frame() -> impl Strategy<Value = Span> {
    let micros = prop_oneof![
        Just(16_667_u64),
        Just(8_333),
        Just(100_000),
        Just(50_000),
        1..200_000_u64
    ];
    micros.prop_map(Span::from_micros)
}

/// Carries out actions frame by frame in a busy run, until it has several checkpoints.
fn played_history(
    seed: u64,
    actions: &[Action],
    frames: &[Span],
    gossip: u64,
) -> Result<History, TestCaseError> {
    let mut history = History::new(ScheduledRun::of(Simulation::new(Seed(seed))));
    for line in ["new 3".to_owned(), format!("set gossip {gossip}ms")] {
        let _ = history.apply(&command(&line));
    }
    for n in 0..600 {
        if let Some(command) = actions
            .get(n / 5)
            .filter(|_| n % 5 == 0)
            .and_then(|action| action.command(history.simulation()))
        {
            let _ = history.apply(&command);
        }
        let deadline = history.simulation().now() + frames[n % frames.len()];
        let ran = history.run_until(deadline, EVENTS_MAX, Goal::Nothing);
        check(history.simulation(), ran.is_ok(), || format!("{ran:?}"))?;
        if history.simulation().steps() > 1_700 {
            break;
        }
    }
    Ok(history)
}

/// Returns everything that identifies the state of a run.
fn state_of(run: &Simulation) -> impl PartialEq + std::fmt::Debug + use<> {
    (
        (run.moment(), run.now(), run.next_at(), run.steps()),
        run.events_at(run.now()),
        run.summary(),
        run.traffic(),
        run.series().points(),
    )
}

/// A position in the past of a run.
#[derive(Clone, Copy, Debug)]
enum Place {
    /// An instant, in millionths of the run's length.
    Time(u64),
    /// The instant of a command.
    Command(Index),
    /// The instant of an entry in the journal.
    Entry(Index),
    /// The state after a step.
    Step(Index),
}

fn places() -> impl Strategy<Value = Vec<Place>> {
    let place = prop_oneof![
        (0..=1_000_000_u64).prop_map(Place::Time),
        any::<Index>().prop_map(Place::Command),
        any::<Index>().prop_map(Place::Entry),
        any::<Index>().prop_map(Place::Step),
    ];
    prop::collection::vec(place, 1..12)
}

/// Seeks a position, and returns the expected state, computed from the beginning of the run.
fn go(history: &mut History, place: Place) -> Result<Simulation, String> {
    let live = history.current().live().clone();
    let mut fresh = Simulation::new(live.seed());
    let instant = match place {
        Place::Step(index) => {
            let steps = index.index(live.steps() as usize + 1) as u64;
            history.seek_steps(steps);
            while fresh.steps() < steps && fresh.follow(&live)? {}
            return Ok(if steps == live.steps() { live } else { fresh });
        }
        Place::Time(share) => SimTime::from_micros(live.now().as_micros() * share / 1_000_000),
        Place::Command(_) if live.commands().is_empty() => SimTime::ZERO,
        Place::Command(index) => index.get(live.commands()).moment.at,
        Place::Entry(_) if live.journal().length() == 0 => SimTime::ZERO,
        Place::Entry(index) => {
            let number = index.index(live.journal().length() as usize) as u64;
            live.journal().get(number).map_or(SimTime::ZERO, |e| e.at)
        }
    };
    history.seek(instant);
    if instant >= live.now() {
        return Ok(live);
    }
    for given in live
        .commands()
        .iter()
        .take_while(|given| given.moment.at <= instant)
    {
        fresh.run_to(given.moment)?;
        fresh.apply(&given.command)?;
    }
    fresh.run_until(instant, u64::MAX);
    Ok(fresh)
}

/// Fails unless the current state is the expected one, and shows the whole run as a script.
fn check_place(
    history: &History,
    expected: &Simulation,
    what: impl FnOnce() -> String,
) -> Result<(), TestCaseError> {
    let here = history.simulation();
    check(history.current().live(), is_same(here, expected), || {
        let here_at = here.moment();
        let expected_at = expected.moment();
        format!(
            "{}: at {here_at}, {:#?}\ninstead of at {expected_at}, {:#?}",
            what(),
            here.summary(),
            expected.summary()
        )
    })
}

proptest! {
    // Few cases, because each seeks more than a thousand steps.
    #![proptest_config(crate::tests::config(12))]

    #[test]
    fn seeking_a_step_equals_seeking_the_previous_one_and_stepping(
        (seed, actions) in history(),
        frames in prop::collection::vec(frame(), 1..4),
        gossip in 5..400_u64,
        instants in prop::collection::vec(0..1_000_000_u64, 8),
    ) {
        let mut history = played_history(seed, &actions, &frames, gossip)?;
        let live = history.current().live().clone();
        // From the beginning, step by step.
        let mut there = Simulation::new(live.seed());
        for n in 0..live.steps() {
            history.seek_steps(n);
            check(&live, state_of(history.simulation()) == state_of(&there), || {
                format!("seeking step {n} gives {:?}\nand stepping there {:?}", state_of(history.simulation()), state_of(&there))
            })?;
            let went = there.follow(&live);
            check(&live, went == Ok(true), || format!("after {n} steps: {went:?}"))?;
        }
        // From any instant between two steps.
        for millionths in instants {
            history.seek(SimTime::from_micros(live.now().as_micros() * millionths / 1_000_000));
            let n = history.simulation().steps();
            if n == 0 || history.is_live() {
                continue;
            }
            history.seek_steps(n);
            let at_once = state_of(history.simulation());
            history.seek_steps(n - 1);
            let stepped = history.step();
            check(&live, stepped == Ok(true), || format!("after {n} steps less one: {stepped:?}"))?;
            check(&live, state_of(history.simulation()) == at_once, || {
                format!("seeking step {n} gives {at_once:?}\nand stepping there {:?}", state_of(history.simulation()))
            })?;
        }
    }
}

proptest! {
    #![proptest_config(crate::tests::config(40))]

    #[test]
    fn seeking_restores_any_past_state_and_playing_on_repeats_the_run(
        (seed, actions) in history(),
        places in places(),
    ) {
        let mut history = history_of(seed, &actions)?;
        let live = history.current().live().clone();
        let replayed = Simulation::replay(&live.recording()).map_err(|e| TestCaseError::fail(e.to_string()))?;
        check(&live, is_same(&replayed, &live), || "replaying the recording gives another run".to_owned())?;
        let mut there = live.clone();
        for place in &places {
            there = go(&mut history, *place).map_err(TestCaseError::fail)?;
            check_place(&history, &there, || format!("{place:?} of {places:?}"))?;
        }
        if there.steps() == live.steps() {
            // No events follow before the live edge, so the first step would only move to it.
            history.seek_live();
            there = live.clone();
        }
        for n in 0..1_000 {
            let is_past = there.steps() < live.steps();
            let stepped = history.step().map_err(|e| TestCaseError::fail(e.to_string()))?;
            let followed = if is_past { there.follow(&live) } else { Ok(there.step()) };
            check(&live, followed == Ok(stepped), || format!("step {n} after {places:?}: {followed:?}"))?;
            if is_past && there.steps() == live.steps() {
                // At the live edge, time may have passed since the last step.
                there = live.clone();
            }
            if n % 50 == 0 || !stepped {
                check_place(&history, &there, || format!("{n} steps after {places:?}"))?;
            }
            if !stepped {
                break;
            }
        }
    }

    #[test]
    fn a_command_in_the_past_forks_a_new_run_and_keeps_the_old_one(
        (seed, actions) in history(),
        places in places(),
        span in 0..2_000_000_u64,
    ) {
        let mut history = history_of(seed, &actions)?;
        let live = history.current().live().clone();
        for place in &places {
            let at = go(&mut history, *place).map_err(TestCaseError::fail)?;
            let was_live = history.is_live();
            let command = command("set ttl 77");
            let forked = history.apply(&command);
            check(&live, forked.as_ref().is_ok_and(|name| name.is_none() == was_live), || {
                format!("{place:?} of {places:?}: {forked:?}")
            })?;
            let mut alone = at;
            let given = alone.apply(&command);
            check(&live, given.is_ok(), || format!("{given:?}"))?;
            let deadline = alone.now() + Span::from_micros(span);
            let ran = history.run_until(deadline, EVENTS_MAX, Goal::Nothing);
            check(&live, ran.is_ok(), || format!("{ran:?}"))?;
            let went = alone.run_to(history.simulation().moment());
            check(&live, went.is_ok(), || format!("{went:?}"))?;
            check_place(&history, &alone, || format!("forked at {place:?} of {places:?}"))?;
            if was_live {
                // The command did not fork: it continued the run itself.
                break;
            }
            let parent = history.run(RunId(0)).map(|run| run.live().clone());
            check(&live, parent.is_some_and(|parent| is_same(&parent, &live)), || {
                format!("the old run has changed: {places:?}")
            })?;
            history.switch(RunId(0));
            history.seek_live();
            check_place(&history, &live, || format!("back from {place:?}"))?;
        }
    }

    #[test]
    fn redo_reverses_undo(
        (seed, actions) in history(),
        times in 1..6_usize,
    ) {
        let mut history = history_of(seed, &actions)?;
        // *Undo* and *Redo* return to the end of an instant.
        history.run_until(history.live_at(), u64::MAX, Goal::Nothing).expect("nothing is planned");
        let live = history.current().live().clone();
        let mut undone = Vec::new();
        for _ in 0..times {
            let before = history.simulation().clone();
            let Some(what) = history.undo() else {
                break;
            };
            let (here, now) = (history.simulation(), before.now());
            check(&live, here.now() == now, || format!("without {what}, time went from {now} to {}", here.now()))?;
            let (last, others) = before.commands().split_last().expect("the undone command");
            check(&live, here.commands() == others && last.command.to_string() == what, || {
                format!("without {what} the run is\n{}", here.recording().to_script())
            })?;
            undone.push(before);
        }
        for before in undone.iter().rev() {
            let done = history.redo();
            check(&live, done.is_some(), || "nothing to redo".to_owned())?;
            check_place(&history, before, || "after redo".to_owned())?;
        }
        check_place(&history, &live, || "after the last redo".to_owned())?;
        check(&live, history.redo().is_none(), || "one redo too many".to_owned())?;
    }
}

// -- invariants --

proptest! {
    #![proptest_config(crate::tests::config(80))]

    #[test]
    fn messages_are_conserved_and_the_coverage_is_correct_at_every_step((seed, actions) in history()) {
        simulate_with(seed, &actions, &mut |run| {
            check(run, run.network().is_conserved(), || format!("{:?}", run.network().tally()))?;
            let coverage = run.coverage();
            let (pairs, holders) = recount(run);
            check(run, coverage.pairs() == pairs, || {
                format!("coverage {:?}, but a recount finds {pairs:?}", coverage.pairs())
            })?;
            for (origin, count) in holders {
                check(run, coverage.holders(origin) == count, || {
                    format!("{:?} holders of {origin:?}, but {count}", coverage.holders(origin))
                })?;
            }
            let is_complete = pairs.1 > 0 && pairs.0 == pairs.1;
            let converged = coverage.converged_at();
            check(run, converged.is_some() == is_complete, || {
                format!("{pairs:?}, but converged at {converged:?}")
            })?;
            for (id, member) in run.members().iter() {
                let peers = member.node.peers();
                let in_order = peers.windows(2).all(|w| w[0] < w[1]) && !peers.contains(&id);
                check(run, in_order, || format!("peers of {id:?}: {peers:?}"))?;
                let seen = member.node.seen().len();
                check(run, seen <= 1_000, || format!("{seen} seen"))?;
            }
            let violations = run.summary().violations;
            check(run, violations.is_empty(), || format!("{violations:?}"))
        })?;
    }

    #[test]
    fn the_journal_is_consistent((seed, actions) in history()) {
        let run = simulate(seed, &actions)?;
        let is_lie = |given: &TimedCommand| given.command.to_string().starts_with("lie ");
        if run.commands().iter().any(is_lie) {
            // The messages of a lying node violate these rules on purpose.
            return Ok(());
        }
        let floods = |given: &TimedCommand| match &given.command {
            Command::Protocol(choice) => choice.to_string().starts_with("flooding"),
            _ => true,
        };
        let mut auditor = Auditor {
            is_flooding: run.commands().iter().all(floods),
            ..Auditor::default()
        };
        for number in 0..run.journal().length() {
            let entry = run.journal().get(number).expect("a complete journal");
            if let Err(why) = auditor.read(entry) {
                check(&run, false, || format!("{why}\nin entry {number}: {entry:#?}"))?;
            }
        }
        if let Err(why) = auditor.sum_up(&run) {
            check(&run, false, || why)?;
        }
    }
}

/// Recounts the coverage: the pairs of a node and a newest favourite that it knows, the number of all pairs, and the holders of
/// each favourite.
fn recount(run: &Simulation) -> ((u64, u64), Vec<(NodeId, u32)>) {
    let is_up = |member: &&NodeEntry| member.status != Status::Dead;
    let up: Vec<&NodeEntry> = run.members().values().filter(is_up).collect();
    let knows = |node: &Node, origin: &Node| {
        let row = node.books().get(origin.id());
        let newest = (origin.version(), origin.favourite());
        node.id() == origin.id() || row.is_some_and(|row| (row.version, row.book) == newest)
    };
    let holders: Vec<(NodeId, u32)> = run
        .members()
        .values()
        .map(|origin| {
            let holders = up.iter().filter(|member| knows(&member.node, &origin.node));
            let is_up = origin.status != Status::Dead;
            let count = if is_up { holders.count() as u32 } else { 0 };
            (origin.node.id(), count)
        })
        .collect();
    let pairs = holders.iter().map(|(_, count)| u64::from(*count)).sum();
    ((pairs, (up.len() * up.len()) as u64), holders)
}

/// A checker for journals. It reads the entries in order and checks them against each other, without access to the run.
#[derive(Default)]
struct Auditor {
    /// Whether nodes ran only the exercise's protocol, for which more rules apply.
    is_flooding: bool,
    now: SimTime,
    nodes: BTreeMap<NodeId, Audited>,
    /// The messages that were delivered or lost, by number: time, content and hops.
    ended: BTreeMap<u64, (SimTime, Packet, u32)>,
    /// Messages that have waited at a frozen node.
    waited: BTreeSet<u64>,
    /// Messages that a person delivered, which sets their time of arrival.
    hurried: BTreeSet<u64>,
    /// Messages that were redirected in flight, and their copies.
    redirected: BTreeSet<u64>,
    /// Messages whose content was changed in flight, and their copies.
    edited: BTreeSet<u64>,
    duplicated: u64,
    delivered: u64,
    lost: u64,
    cut: u64,
    dead: u64,
    dropped: u64,
    new: u64,
    stale: u64,
    duplicates: u64,
    forged: u64,
    expired: u64,
}

/// The state of a node according to the journal.
struct Audited {
    status: Status,
    version: u64,
    table: BTreeMap<NodeId, u64>,
    /// The newest version of each favourite that the node has ever known, including its own.
    had: BTreeMap<NodeId, u64>,
    /// The rumors that the node has heard or sent since its last restart.
    seen: BTreeSet<uuid::Uuid>,
    /// The intervals in which the node was frozen or dead.
    silences: Vec<(SimTime, SimTime)>,
    /// The time of its last death.
    died_at: Option<SimTime>,
    has_left: bool,
}

type Audit = Result<(), String>;

fn ensure(holds: bool, what: &str) -> Audit {
    if holds { Ok(()) } else { Err(what.to_owned()) }
}

impl Auditor {
    fn read(&mut self, entry: &Entry) -> Audit {
        ensure(entry.at >= self.now, "time went back")?;
        self.now = entry.at;
        let at = entry.at;
        let id = entry.node;
        if let EventKind::Created = entry.what {
            let node = Audited {
                status: Status::Up,
                version: 1,
                table: BTreeMap::new(),
                had: BTreeMap::from([(id, 1)]),
                seen: BTreeSet::new(),
                silences: Vec::new(),
                died_at: None,
                has_left: false,
            };
            return ensure(self.nodes.insert(id, node).is_none(), "created twice");
        }
        match &entry.what {
            EventKind::Noted { .. } => return ensure(false, "no protocol here is a script"),
            EventKind::Waits(transit, _) => {
                ensure(
                    self.status(id) == Some(Status::Frozen),
                    "a message waits at a node that is not frozen",
                )?;
                // A message waits a second time if its node is thawed and frozen at one instant.
                let is_first = self.waited.insert(transit.number);
                return ensure(
                    !is_first || at == transit.arrives_at,
                    "a message waits at another time than its arrival",
                );
            }
            EventKind::StandsInLine(transit, _) => {
                self.waited.insert(transit.number);
                return ensure(
                    self.status(id) == Some(Status::Up),
                    "a message is queued at a node that is not up",
                );
            }
            EventKind::Lost(transit, said) => {
                self.lost += 1;
                ensure(at <= transit.arrives_at, "lost after its arrival")?;
                return self.end(transit, said.clone());
            }
            EventKind::Cut(transit, said) => {
                self.cut += 1;
                ensure(transit.from.is_some(), "a handwritten message was cut")?;
                ensure(at <= transit.arrives_at, "cut after its arrival")?;
                return self.end(transit, said.clone());
            }
            EventKind::Dead(transit, said) => {
                self.dead += 1;
                let is_dead = matches!(self.status(id), None | Some(Status::Dead));
                // A message for an earlier incarnation is lost even if the node is up again.
                let has_died = self.last_death(id).is_some_and(|at| transit.sent_at <= at);
                ensure(
                    is_dead || has_died,
                    "lost, although its receiver was alive the whole time",
                )?;
                return self.end(transit, said.clone());
            }
            EventKind::Duplicated { transit, of, .. } => {
                self.duplicated += 1;
                for set in [&mut self.redirected, &mut self.edited] {
                    if set.contains(of) {
                        set.insert(transit.number);
                    }
                }
                ensure(
                    *of < transit.number,
                    "a copy has a lower number than its original",
                )?;
                return ensure(
                    transit.from.is_some(),
                    "a handwritten message was duplicated",
                );
            }
            EventKind::Touched(transit, said, touch) => {
                ensure(
                    !self.ended.contains_key(&transit.number),
                    "changed after its end",
                )?;
                match touch {
                    Intervention::Dropped => {
                        self.dropped += 1;
                        return self.end(transit, said.clone());
                    }
                    Intervention::Redirected(before) => {
                        self.redirected.insert(transit.number);
                        ensure(*before != transit.to, "redirected to its old receiver")?;
                    }
                    Intervention::Edited(_) => {
                        self.edited.insert(transit.number);
                    }
                    Intervention::Delivered => {
                        self.hurried.insert(transit.number);
                    }
                    Intervention::Delayed(_)
                    | Intervention::Held
                    | Intervention::Released
                    | Intervention::Swapped(_) => {}
                }
                return Ok(());
            }
            EventKind::Dropped(transit, said) | EventKind::Crowded(transit, said) => {
                self.dropped += 1;
                return self.end(transit, said.clone());
            }
            EventKind::Heard { transit, .. }
            | EventKind::Answered { transit, .. }
            | EventKind::Introduced { transit, .. }
            | EventKind::Read(transit, _)
            | EventKind::Unread(transit, _) => {
                // One message may contain several rumors, each with an entry.
                self.delivered += u64::from(!self.has_ended(transit));
                let in_time = at == transit.arrives_at || self.waited.contains(&transit.number);
                ensure(in_time, "processed at another time than its arrival")?;
                // At equal times the order is unknown, so both are allowed.
                let is_current = self.redirected.contains(&transit.number)
                    || self.last_death(id).is_none_or(|at| at <= transit.sent_at);
                ensure(is_current, "received a message for an earlier incarnation")?;
            }
            EventKind::Stopped(_)
            | EventKind::Gossiped { .. }
            | EventKind::Asked { .. }
            | EventKind::Picked { .. }
            | EventKind::Linked(_)
            | EventKind::Unlinked(_)
            | EventKind::Believes { .. }
            | EventKind::Created
            | EventKind::Killed { .. }
            | EventKind::Left { .. }
            | EventKind::Restarted { .. }
            | EventKind::Frozen
            | EventKind::Thawed { .. } => {}
            // These may belong to no node.
            EventKind::Scheduled(_) | EventKind::Commanded(_) => return Ok(()),
        }
        self.act(entry)
    }

    /// Checks an entry about a node.
    fn act(&mut self, entry: &Entry) -> Audit {
        let at = entry.at;
        let id = entry.node;
        let node = self.nodes.get_mut(&id).ok_or("an unknown node")?;
        ensure(!node.has_left, "an event of a removed node")?;
        // Peers are changed, and nodes are killed, removed, restarted and thawed, in other states too.
        let is_passive = matches!(
            entry.what,
            EventKind::Linked(_)
                | EventKind::Unlinked(_)
                | EventKind::Killed { .. }
                | EventKind::Left { .. }
                | EventKind::Restarted { .. }
                | EventKind::Thawed { .. }
        );
        let is_up = node.status == Status::Up;
        ensure(is_up || is_passive, "an event of a frozen or dead node")?;
        match &entry.what {
            EventKind::Heard {
                transit,
                message,
                verdict,
                onward,
                ..
            } => {
                node.hear(id, message, *verdict)?;
                if self.has_ended(transit) {
                    let is_news = matches!(verdict, Verdict::New { .. } | Verdict::Forged { .. });
                    let is_more =
                        is_news && !self.is_flooding && self.ended[&transit.number].0 == at;
                    return ensure(is_more, "a message ended twice");
                }
                let counter = match verdict {
                    Verdict::New { .. } => &mut self.new,
                    Verdict::Stale { .. } => &mut self.stale,
                    Verdict::Duplicate => &mut self.duplicates,
                    Verdict::Forged { .. } => &mut self.forged,
                };
                *counter += 1;
                match onward {
                    Forwarding::Forwarded(to) => {
                        let others = to
                            .iter()
                            .all(|peer| *peer != id && Some(*peer) != transit.from);
                        ensure(others && !to.is_empty(), "forwarded to itself or back")?;
                        ensure(message.ttl > 1, "forwarded after its TTL expired")?;
                    }
                    Forwarding::Expired => {
                        self.expired += 1;
                        ensure(
                            message.ttl <= 1,
                            "not forwarded, although its TTL has not expired",
                        )?;
                    }
                    Forwarding::Kept | Forwarding::NobodyElse => {}
                }
                self.end(transit, Packet::Rumor(Kind::RUMOR, *message))
            }
            EventKind::Answered { transit, .. } => {
                self.end(transit, Packet::Request(Kind::RUMOR, ""))
            }
            EventKind::Introduced { transit, learned } => {
                ensure(!learned.contains(&id), "introduced to itself")?;
                self.end(transit, Packet::Peers(Kind::RUMOR, [].into()))
            }
            EventKind::Read(transit, said) => {
                self.stale += u64::from(!said.rumors().is_empty());
                self.end(transit, said.clone())
            }
            EventKind::Unread(transit, said) => self.end(transit, said.clone()),
            EventKind::Stopped(message) => ensure(
                node.had.get(&message.origin) >= Some(&message.version),
                "stopped spreading an unknown rumor",
            ),
            EventKind::Gossiped { message, to } => {
                // In synchronous rounds a node sends the version that it had at the beginning of the round.
                let is_newest = message.version == node.version
                    || !self.is_flooding && message.version < node.version;
                let is_favourite = message.origin == id && is_newest;
                ensure(
                    is_favourite,
                    "started a rumor that is not its own newest book",
                )?;
                ensure(!to.contains(&id), "sent a rumor to itself")?;
                let is_fresh = node.seen.insert(message.uuid);
                ensure(is_fresh || !self.is_flooding, "used a uuid twice")
            }
            EventKind::Asked { introducer } => {
                ensure(*introducer != id, "asked itself for an introduction")
            }
            EventKind::Picked { version, .. } => {
                node.version += 1;
                node.had.insert(id, node.version);
                ensure(node.version == *version, "not the next version")
            }
            EventKind::Believes { about, .. } => ensure(*about != id, "has a belief about itself"),
            EventKind::Linked(peer) | EventKind::Unlinked(peer) => {
                ensure(node.status != Status::Dead, "a dead node changed its peers")?;
                ensure(*peer != id, "is its own peer")
            }
            EventKind::Killed { waiting } => {
                ensure(node.status != Status::Dead, "killed twice")?;
                node.die(at);
                self.dead += u64::from(*waiting);
                Ok(())
            }
            EventKind::Left { waiting, was_up } => {
                let is_up = node.status != Status::Dead;
                ensure(*was_up == is_up, "was in another state when it was removed")?;
                node.die(at);
                node.has_left = true;
                self.dead += u64::from(*waiting);
                Ok(())
            }
            EventKind::Restarted { memory } => {
                ensure(node.status == Status::Dead, "restarted, but was not dead")?;
                if *memory != Memory::Books {
                    node.table.clear();
                }
                node.seen.clear();
                node.come_up(at)
            }
            EventKind::Frozen => {
                node.status = Status::Frozen;
                node.silences.push((at, SimTime::MAX));
                Ok(())
            }
            EventKind::Thawed { .. } => {
                ensure(node.status == Status::Frozen, "thawed, but was not frozen")?;
                node.come_up(at)
            }
            _ => Err("handled in `read`".to_owned()),
        }
    }

    fn status(&self, id: NodeId) -> Option<Status> {
        self.nodes.get(&id).map(|node| node.status)
    }

    fn has_ended(&self, transit: &Transit) -> bool {
        self.ended.contains_key(&transit.number)
    }

    fn last_death(&self, id: NodeId) -> Option<SimTime> {
        self.nodes.get(&id).and_then(|node| node.died_at)
    }

    /// Checks the end of a message: that it is the first one, and that the message had a cause.
    fn end(&mut self, transit: &Transit, packet: Packet) -> Audit {
        let Transit {
            number,
            parent,
            from,
            to,
            sent_at,
            arrives_at,
            hops,
            done_ppm,
        } = *transit;
        ensure(done_ppm <= 1_000_000, "progress above 100%")?;
        ensure(from != Some(to), "sent to itself")?;
        ensure(
            sent_at <= self.now && sent_at <= arrives_at,
            "arrived before it was sent",
        )?;
        let again = self.ended.insert(number, (self.now, packet.clone(), hops));
        ensure(again.is_none(), "a message ended twice")?;
        let Some(from) = from else {
            let is_at_once = sent_at == arrives_at || self.hurried.contains(&number);
            let fresh = parent == 0 && hops == 0 && is_at_once;
            return ensure(fresh, "a handwritten message with a cause, hops or latency");
        };
        let sender = self.nodes.get(&from).ok_or("an unknown sender")?;
        let is_within = |(start, end): &(SimTime, SimTime)| *start < sent_at && sent_at < *end;
        ensure(
            !sender.silences.iter().any(is_within),
            "sent by a frozen or dead node",
        )?;
        let Packet::Rumor(_, message) = packet else {
            return ensure(hops == 1, "an introduction with several hops");
        };
        if self.edited.contains(&number) {
            return Ok(());
        }
        ensure(
            sender.had.get(&message.origin) >= Some(&message.version),
            "the sender never knew this",
        )?;
        if !self.is_flooding {
            return Ok(());
        }
        if parent == 0 {
            return ensure(message.origin == from && hops == 1, "sent without a cause");
        }
        let (then, cause, crossed) = self.ended.get(&parent).ok_or("the cause never arrived")?;
        ensure(
            *then == sent_at,
            "sent at another time than the arrival of its cause",
        )?;
        match cause {
            Packet::Rumor(_, heard) => {
                let same = (heard.uuid, heard.origin, heard.version, heard.book);
                let is_same = same == (message.uuid, message.origin, message.version, message.book);
                ensure(is_same, "changed by a node that forwarded it")?;
                ensure(message.ttl > 0 && message.ttl + 1 == heard.ttl, "wrong TTL")?;
                ensure(hops == crossed + 1, "wrong number of hops")
            }
            Packet::Request(..) => ensure(message.ttl == 1, "an answer with a TTL above 1"),
            _ => Err("sent because of an introduction".to_owned()),
        }
    }

    /// Compares the totals and the nodes' states with those of the run.
    fn sum_up(&self, run: &Simulation) -> Audit {
        let s = run.summary();
        for (what, mine, theirs) in [
            ("duplicated", self.duplicated, s.duplicated),
            ("delivered", self.delivered, s.delivered),
            ("lost", self.lost, s.lost),
            ("cut", self.cut, s.cut),
            ("dead", self.dead, s.dead),
            ("dropped", self.dropped, s.dropped),
            ("new", self.new, s.new),
            ("stale", self.stale, s.stale),
            ("duplicates", self.duplicates, s.duplicates),
            ("forged", self.forged, s.forged),
            ("expired", self.expired, s.expired),
        ] {
            let why = format!("{what}: {mine} in the journal, but {theirs} in the run");
            ensure(mine == theirs, &why)?;
        }
        let last = self.ended.keys().next_back().copied().unwrap_or_default();
        ensure(
            last <= s.sent + s.duplicated,
            "more messages than were sent",
        )?;
        let left = self.nodes.iter().filter(|(_, node)| node.has_left);
        let mut gone: Vec<NodeId> = run.gone().ids().to_vec();
        gone.sort_unstable();
        ensure(
            left.map(|(id, _)| *id).collect::<Vec<_>>() == gone,
            "other nodes were removed",
        )?;
        let there = run.members().len() + gone.len();
        ensure(self.nodes.len() == there, "a node has vanished")?;
        for (id, member) in run.members().iter() {
            let node = self.nodes.get(&id).ok_or("never created")?;
            let rows = member.node.books().iter();
            let rows: BTreeMap<NodeId, u64> = rows.map(|(id, row)| (id, row.version)).collect();
            ensure(
                rows == node.table,
                &format!("{id:?} has {rows:?}, not {:?}", node.table),
            )?;
            ensure(member.node.version() == node.version, "another version")?;
            ensure(member.status == node.status, "another status")?;
        }
        Ok(())
    }
}

impl Audited {
    fn hear(&mut self, id: NodeId, message: &Message, verdict: Verdict) -> Audit {
        let known = self.table.get(&message.origin).copied();
        let is_own = message.origin == id;
        match verdict {
            Verdict::Duplicate => {
                return ensure(self.seen.contains(&message.uuid), "a duplicate of nothing");
            }
            Verdict::New { before } => {
                ensure(!is_own, "news about itself")?;
                ensure(before == known, "another version was known before")?;
                ensure(
                    before.is_none_or(|v| v < message.version),
                    "a version went back",
                )?;
                self.table.insert(message.origin, message.version);
                let had = self.had.entry(message.origin).or_default();
                *had = message.version.max(*had);
            }
            Verdict::Stale { known: said } => {
                let knew = if is_own { Some(self.version) } else { known };
                ensure(knew == Some(said), "another version was known")?;
                ensure(message.version <= said, "stale, but newer")?;
            }
            Verdict::Forged { version } => {
                ensure(is_own && message.version > self.version, "not forged")?;
                ensure(
                    version == message.version + 1,
                    "not the version after the forged one",
                )?;
                self.version = version;
                self.had.insert(id, version);
            }
        }
        self.seen.insert(message.uuid);
        Ok(())
    }

    fn die(&mut self, at: SimTime) {
        if self.status == Status::Up {
            self.silences.push((at, SimTime::MAX));
        }
        self.status = Status::Dead;
        self.died_at = Some(at);
    }

    /// Records that the node is up again.
    fn come_up(&mut self, at: SimTime) -> Audit {
        self.status = Status::Up;
        let silence = self.silences.last_mut().ok_or("was never down")?;
        silence.1 = at;
        Ok(())
    }
}

// -- sorting --

proptest! {
    #![proptest_config(crate::tests::config(200))]

    #[test]
    fn sorting_equals_that_of_the_standard_library(items: Vec<(u8, u16)>) {
        let (mut ours, mut theirs) = (items.clone(), items.clone());
        sort::sort_by_key(&mut ours, |item| item.0);
        theirs.sort_by_key(|item| item.0);
        prop_assert_eq!(&ours, &theirs, "sorting by key is stable");
        sort::sort(&mut ours);
        theirs.sort();
        prop_assert_eq!(ours, theirs);
    }
}
