//! The scripts do what the built-in protocols do, and what their comments promise.

use super::*;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::protocol::Question;
use crate::protocol::script::Program;
use crate::runs::scenario::ScenarioFile;
use crate::search::Search;
use crate::simulation::journal::EventKind;
use crate::simulation::{Simulation, Status};
use crate::teaching::exercise::Exercise;
use crate::teaching::exercise::challenges::Challenge;
use crate::teaching::exercise::grading::{Grading, Scope};

fn named(name: &str) -> ProtocolScript {
    ProtocolScript::all()
        .find(|it| it.entry.about.name == name)
        .expect(name)
}

/// Returns the scripts that quote their rules. The others give the very runs of the built-in protocols, which other tests check.
fn with_rules() -> [ProtocolScript; 6] {
    [
        "rumor",
        "scuttlebutt",
        "plumtree",
        "gossipsub",
        "heartbeat",
        "swim",
    ]
    .map(named)
}

/// Returns whether all nodes that run know who else does.
fn know_who_runs(run: &Simulation) -> bool {
    let poll = run.poll(run.script_question().unwrap_or(Question::Alive));
    let is_up = |node| {
        run.members()
            .get(node)
            .is_some_and(|it| it.status == Status::Up)
    };
    poll.replies.iter().all(|it| it.is_right || !is_up(it.node))
}

/// What the nodes of a room have shown.
struct Played {
    run: Simulation,
    /// For each tenth of a second, whether all were right.
    was_right: Vec<bool>,
}

impl Played {
    /// Plays a file to its end, and then some commands and so many more seconds.
    fn new(protocol: ProtocolScript, file: &str, commands: &str, seconds: u64) -> Self {
        let file = ScenarioFile::parse(&format!(
            "{file}\n{commands}\nrun {}ms",
            seconds * 1_000 + 100
        ))
        .expect(commands);
        let end = file.end().expect("an end").at;
        let mut room = file.begin(None, &[]).expect("a room");
        let mut was_right = Vec::new();
        let instants = (1..).map(|tenths| SimTime::ZERO + Span::from_millis(100 * tenths));
        for at in instants.take_while(|at| *at <= end) {
            room.run_to(Moment::end_of(at)).expect(commands);
            was_right.push(match protocol.entry.layer {
                Layer::Membership => know_who_runs(&room.simulation),
                Layer::Dissemination => room.simulation.coverage().is_complete(),
            });
        }
        let run = room.simulation;
        assert_eq!(
            (run.latest_error().cloned(), run.script_warnings().len()),
            (None, 0),
            "{}",
            protocol.title()
        );
        Self { run, was_right }
    }

    fn ends_right(&self) -> bool {
        self.was_right.last() == Some(&true)
    }

    /// Returns the tenths of a second in which some node was wrong.
    fn time_wrong(&self) -> usize {
        self.was_right.iter().filter(|it| !**it).count()
    }

    fn sent(&self) -> u64 {
        self.run.network().tally().sent
    }

    fn count(&self, is_it: impl Fn(&EventKind) -> bool) -> usize {
        self.run
            .journal()
            .latest_first()
            .filter(|(_, entry)| is_it(&entry.what))
            .count()
    }
}

/// Returns a script after some changes: `NAME = VALUE` for a constant, or the number of a rule to delete.
fn changed(protocol: ProtocolScript, changes: &[&str]) -> String {
    let mut lines = Vec::from_iter(protocol.code().lines().map(str::to_owned));
    let indent = |line: &str| line.len() - line.trim_start().len();
    for change in changes {
        let constant = change
            .split_once(" = ")
            .map(|(name, _)| format!("const {name} ="));
        let beginning = constant.clone().unwrap_or(format!("// {change}. "));
        let first = lines
            .iter()
            .position(|it| it.trim_start().starts_with(&beginning))
            .expect(change);
        if constant.is_some() {
            lines[first] = format!("const {change};");
        } else {
            let length = lines[first..]
                .iter()
                .take_while(|it| indent(it) >= indent(&lines[first]))
                .count();
            lines.drain(first..first + length);
        }
    }
    lines.join("\n")
}

#[test]
fn a_script_is_short_and_names_its_faults() {
    for protocol in with_rules() {
        let code = protocol.code();
        let faults = protocol.faults();
        assert!(code.lines().count() <= 80, "{}", protocol.title());
        assert_eq!(
            Program::compile(PROTOCOL_NAME, code)
                .expect(code)
                .warnings(),
            []
        );
        let claim = code
            .lines()
            .nth(2)
            .and_then(|it| it.strip_prefix("// It passes Find a bug with "));
        let names = claim.and_then(|it| it.split('.').next()).unwrap_or("none");
        assert_eq!(
            Faults::parse(&names.replace(" and", "")),
            Ok(faults),
            "{}",
            protocol.title()
        );
    }
}

#[test]
fn a_script_quotes_each_rule_once() {
    for protocol in with_rules() {
        let comments = protocol
            .code()
            .lines()
            .filter_map(|line| line.trim_start().strip_prefix("// "));
        let mut quoted =
            Vec::from_iter(comments.filter(|it| it.starts_with(|c: char| c.is_ascii_digit())));
        quoted.sort_unstable();
        assert_eq!(
            quoted,
            Vec::from_iter(protocol.entry.guide.numbered_rules())
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_script_ends_like_the_built_in_protocol_before_and_after_its_task() {
    for protocol in ProtocolScript::all() {
        let scenario = Showcase::of(&protocol.entry).scenario();
        let task = scenario.task().expect("a task").1;
        // Where the task sets an option, the script has a constant.
        let (changes, commands): (&[&str], _) =
            match (protocol.entry.about.name, task.split_once("; ")) {
                ("rumor", Some((_, rest))) => (&["TRIES = 1", "FEEDBACK = false"], rest),
                ("scuttlebutt", Some((_, rest))) => (&["DELTAS_MAX = 1"], rest),
                _ => (&[], task),
            };
        let script = Command::Script {
            name: PROTOCOL_NAME.to_owned(),
            text: changed(protocol, changes),
        };
        let script_task = if changes.is_empty() {
            task.to_owned()
        } else {
            format!("{script}\n{commands}")
        };
        // A script for a detector spreads no books, and direct mail costs least.
        let built_in = scenario.text.replace("piggyback over", "mail over");
        let stages = [("", "", 0), (task, &*script_task, 20)];
        let has_rules = with_rules().contains(&protocol);
        for (task, script_task, seconds) in stages.into_iter().take(1 + usize::from(has_rules)) {
            let theirs = Played::new(protocol, &built_in, task, seconds);
            let ours = Played::new(
                protocol,
                &protocol.room(protocol.code()),
                script_task,
                seconds,
            );
            let counts = (protocol.title(), task, ours.sent(), theirs.sent());
            assert_eq!(ours.ends_right(), theirs.ends_right(), "{counts:?}");
            assert!(
                2 * ours.sent().max(theirs.sent()) <= 3 * ours.sent().min(theirs.sent()),
                "{counts:?}"
            );
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_thing_to_try_has_its_effect() {
    type Effect = fn(&Played, &Played) -> bool;
    let fails: Effect = |usual, changed| usual.ends_right() && !changed.ends_right();
    let is_slower: Effect =
        |usual, changed| changed.ends_right() && changed.time_wrong() > usual.time_wrong() + 5;
    let never_stops: Effect =
        |usual, changed| changed.ends_right() && changed.sent() > 4 * usual.sent();
    let repeats: Effect = |usual, changed| {
        let copies = |it: &Played| it.count(|what| matches!(what, EventKind::Heard { .. }));
        let first_copies = 6 * 5;
        changed.ends_right()
            && copies(changed) > 2 * first_copies
            && copies(usual) < 2 * first_copies
    };
    let wavers: Effect = |usual, changed| {
        let turns = |it: &Played| it.was_right.windows(2).filter(|it| it[0] != it[1]).count();
        turns(changed) > turns(usual) + 1
    };
    let haunts: Effect = |usual, changed| changed.time_wrong() > 2 * usual.time_wrong();
    let suspects: Effect = |usual, changed| {
        let suspicions = |it: &Played| {
            it.count(
                |what| matches!(what, EventKind::Noted { text, .. } if text.contains("suspect")),
            )
        };
        suspicions(usual) == 0 && suspicions(changed) > 4
    };
    let things: [&[(&[&str], Effect)]; 6] = [
        &[
            (&["TRIES = 1", "FEEDBACK = false"], fails),
            (&["3"], never_stops),
        ],
        &[
            (&["DELTAS_MAX = 1"], is_slower),
            (&["2"], is_slower),
            (&["3"], fails),
        ],
        &[(&["2"], repeats), (&["5"], fails)],
        &[(&["1"], is_slower), (&["3"], fails)],
        &[
            (&["FAIL_ROUNDS = 2"], fails),
            (&["CLEANUP_ROUNDS = 9"], haunts),
        ],
        &[
            (&["2", "SUSPECT_ROUNDS = 1"], wavers),
            (&["2"], suspects),
            (&["6"], fails),
        ],
    ];
    let mut without_effect = Vec::new();
    for (protocol, things) in with_rules().into_iter().zip(things) {
        assert_eq!(
            protocol.things_to_try().count(),
            things.len(),
            "{}",
            protocol.title()
        );
        for (text, (changes, effect)) in protocol.things_to_try().zip(things) {
            let words = |change: &str| {
                change
                    .split_once(" = ")
                    .map_or(format!("rule {change}"), |(name, it)| {
                        format!("{name} to {it}")
                    })
            };
            assert!(changes.iter().all(|it| text.contains(&words(it))), "{text}");
            let commands = text.split('`').nth(1).unwrap_or_default();
            let play = |changes| {
                Played::new(
                    protocol,
                    &protocol.room(&changed(protocol, changes)),
                    commands,
                    20,
                )
            };
            without_effect.extend((!effect(&play(&[]), &play(changes))).then_some(text));
        }
    }
    assert_eq!(without_effect, [""; 0]);
}

#[test]
#[ignore = "slow"]
fn a_script_passes_the_search_unless_it_says_that_it_cannot() {
    for protocol in with_rules() {
        let is_lesson = protocol.code().contains("// It cannot pass Find a bug");
        // A search ends at the first bug.
        let runs = if is_lesson {
            100
        } else {
            crate::test_support::cases(15, 100)
        };
        let search = Search::of_script(protocol.code(), protocol.faults(), runs, Seed(1));
        let search = search.expect("it compiles").run_to_end();
        let passes = search.bug.is_none() && search.tried.is_conclusive();
        assert_eq!(
            (passes, search.bug.is_some()),
            (!is_lesson, is_lesson),
            "{}",
            protocol.title()
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_detectors_do_not_solve_the_challenge() {
    let exercise =
        Exercise::read(Challenge::named("alive").expect("a challenge").text).expect("an exercise");
    for name in ["heartbeat", "swim"] {
        let mut grading = Grading::new(&exercise, named(name).code(), Scope::UpTo(0));
        while !grading.advance(u64::MAX) {}
        let (_, report) = grading.first_failure().expect(name);
        assert!(
            report.explanation.contains("does not list"),
            "{}",
            report.explanation
        );
    }
}

#[test]
fn the_text_of_each_script_is_listed_for_later_releases() {
    for script in ProtocolScript::all() {
        let code = script.code();
        assert!(
            is_unedited(code, code),
            "add {} to the line of {} in released_scripts.txt",
            hash(code),
            script.title()
        );
    }
}
