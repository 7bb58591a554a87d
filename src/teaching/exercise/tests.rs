//! Tests of the grader: right solutions in many styles pass, and wrong ones get the hint that names their cause.

use super::grading::{FailureReport, Grading, Scope};
use super::room::FailureKind;
use super::*;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::runs::link::Link;

impl RoomAttempt {
    /// Runs until about `work_max` work is done. Returns the result once the room is over: what went wrong, if anything did.
    pub(crate) fn advance(&mut self, work_max: u64) -> Option<Result<(), String>> {
        Some(
            self.advance_with_details(work_max)?
                .map_err(|failure| match failure.kind {
                    FailureKind::ForbiddenAnswer { hint } => {
                        format!("{}. {hint}", failure.sentence)
                    }
                    _ => failure.sentence,
                }),
        )
    }
}

impl Exercise {
    /// Runs a room with the learner's protocol to its end.
    pub(crate) fn try_room(&self, room: &TestRoom, code: &str, seed: u64) -> Result<(), String> {
        let mut attempt = self.attempt(room, code, seed)?;
        loop {
            if let Some(result) = attempt.advance(WORK_PER_LOOK) {
                return result;
            }
        }
    }
}

impl ExerciseStep {
    /// Runs the checks, and returns the index of the first that fails, and why. Code that does not compile fails at index 0. Adds what the
    /// script prints up to there to `printed`.
    pub(crate) fn first_failure(
        &self,
        code: &str,
        printed: &mut Vec<String>,
    ) -> Option<(usize, Failure)> {
        if let Err(mistake) = Program::compile(PROTOCOL_NAME, code) {
            return Some((0, Failure::Mistake(mistake)));
        }
        let mut results = checks::run_all(&self.checks, code).enumerate();
        results.find_map(|(index, result)| {
            printed.extend(result.printed_lines);
            Some((index, result.failure?))
        })
    }
}

const SOLUTION: &str = include_str!("../../../tests/protocols/solution.rhai");

// Parts of the solution, which the tests replace.
const SKIP_DUPLICATE: &str = "    if m.uuid in this.seen { return; }\n    this.seen.push(m.uuid);";
const IS_NEWER_CONDITION: &str = "known == () || m.version > known.version";
const STORED_FAVOURITE_LITERAL: &str = "#{ book: m.payload, version: m.version }";
const STOP_AT_LAST_HOP: &str = "if m.ttl <= 1 { return; }";
const LOWER_TTL: &str = "m.ttl -= 1;";
const FORWARD_TO_PEER: &str = "if peer != from { send(peer, m); }";
const MAKE_OWN_NEWS: &str = "let m = this.news(mine.book, mine.version);";
const SEND_TO_PEERS: &str = "for peer in this.peers { send(peer, m); }";

/// Returns the built-in exercise with eight nodes, one seed for each room and no check room, which is quick. The fifth step has all the
/// rooms.
fn shortened_exercise() -> Exercise {
    let text = BUILT_IN_EXERCISE
        .replace("new 20", "new 8")
        .replace("8001..8010 | 8011..8020", "8001..8004 | 8005..8008");
    let mut exercise = Exercise::read(&text).expect("an exercise");
    for room in &mut exercise.steps[4].rooms {
        room.seed_count = Some(1);
    }
    exercise.steps[4]
        .rooms
        .retain(|room| !room.is_specific_to_exercise);
    exercise
}

/// Returns the solution with some parts replaced.
fn changed_solution(changes: &[(&str, &str)]) -> String {
    changes
        .iter()
        .fold(SOLUTION.to_owned(), |code, (from, to)| {
            assert!(code.contains(from), "{from}");
            code.replacen(from, to, 1)
        })
}

fn grade_fully(exercise: &Exercise, code: &str, scope: Scope) -> Grading {
    Grading::new(exercise, code, scope).finish_with_stock_hints()
}

/// Returns the step of the first failure, from 1, and its explanation.
fn failing_step_and_explanation(grading: &Grading) -> Option<(usize, &str)> {
    let (item, report) = grading.first_failure()?;
    Some((item.step_index + 1, &report.explanation))
}

fn failures_of_rooms(grading: &Grading) -> Vec<Option<&FailureReport>> {
    let rooms = grading
        .items()
        .iter()
        .filter(|item| item.seed_progress.is_some());
    rooms.map(|item| item.failure_report()).collect()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_solution_passes_with_every_seed() {
    let exercise = Exercise::read(BUILT_IN_EXERCISE).expect("an exercise");
    let grading = grade_fully(&exercise, SOLUTION, Scope::All);
    assert_eq!(
        (failing_step_and_explanation(&grading), grading.warnings()),
        (None, &[][..])
    );
    assert!((0..5).all(|step_index| grading.passes_step(step_index)) && !grading.passes_step(5));
    let seeds = grading.items().iter().filter_map(|item| item.seed_progress);
    assert!(seeds.map(|seeds| seeds.passed).eq([5, 10, 3, 1]));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_manuals_example_passes_the_rooms() {
    let exercise = Exercise::read(BUILT_IN_EXERCISE).expect("an exercise");
    let page = include_str!("../../../docs/scripts.md");
    let (_, example) = page.split_once("```rust\n").expect("an example");
    let (example, _) = example.split_once("```").expect("its end");
    assert_eq!(
        failing_step_and_explanation(&grade_fully(&exercise, example, Scope::Rooms)),
        None
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn right_solutions_pass_in_any_style() {
    let long_comment = format!(
        "{}fn news(",
        "// A long comment, line after line.\n".repeat(1_200)
    );
    let styles: &[&[(&str, &str)]] = &[
        // IDs in a map, or under another name.
        &[
            ("this.seen = [];", "this.seen = #{};"),
            ("this.seen.push(m.uuid);", "this.seen[m.uuid] = true;"),
        ],
        &[
            ("this.seen = [];", "this.memory = #{ ids: \"\" };"),
            (
                SKIP_DUPLICATE,
                "if this.memory.ids.contains(`<${m.uuid}>`) { return; } this.memory.ids += `<${m.uuid}>`;",
            ),
        ],
        // More fields in rows and messages, and another TTL.
        &[
            (
                STORED_FAVOURITE_LITERAL,
                "#{ book: m.payload, version: m.version, by: from }",
            ),
            ("ttl: 8,", "ttl: 12, sent_at: now(),"),
        ],
        // No `on_start`: the fields that every node has are enough.
        &[("fn on_start(book)", "fn unused(book)")],
        // An ID for each peer, and news at once.
        &[
            (
                SEND_TO_PEERS,
                "for peer in this.peers { send(peer, this.news(mine.book, mine.version)); }",
            ),
            (
                "fn on_timer",
                "fn on_news() { this.on_timer(); }\nfn on_timer",
            ),
        ],
        // IDs from random numbers.
        &[("new_id()", "`${this.port}-${random(1000000000)}`")],
        // IDs from a counter.
        &[
            ("this.seen = [];", "this.seen = []; this.count = 0;"),
            (
                "#{ uuid: new_id()",
                "this.count += 1; #{ uuid: `${this.port}-${this.count}`",
            ),
        ],
        // Nothing for the origin, and nothing of one's own or outdated.
        &[
            ("peer != from", "peer != from && peer != m.port"),
            (
                STOP_AT_LAST_HOP,
                "if m.ttl <= 1 || m.port == this.port || m.version < this.books[m.port].version { return; }",
            ),
        ],
        // The TTL falls first, and only what is passed on is noted.
        &[
            ("    this.seen.push(m.uuid);\n", ""),
            (STOP_AT_LAST_HOP, ""),
            (
                LOWER_TTL,
                "m.ttl -= 1; if m.ttl == 0 { return; } this.seen.push(m.uuid);",
            ),
        ],
        // Peers in random order, and the own favourite a little later.
        &[
            (
                "for peer in this.peers {\n",
                "for peer in random_peers(this.peers.len()) {\n",
            ),
            (
                "fn on_timer() {",
                "fn on_timer() { wake(random(200), 1); }\nfn on_wake(what) {",
            ),
        ],
        // Closures and constants.
        &[
            ("fn news(", "const TTL = 8;\nfn news("),
            ("ttl: 8", "ttl: TTL"),
            (
                "for peer in this.peers {\n",
                "for peer in this.peers.filter(|p| p != from) {\n",
            ),
        ],
        // Functions with the names that checks use.
        &[
            (
                LOWER_TTL,
                "m.ttl = check() + sent() + expect(m.ttl, 0, 0) - 3;",
            ),
            (
                "fn news(",
                "fn check() { 1 }\nfn sent() { 1 }\nfn expect(a, b, c) { a }\nfn news(",
            ),
        ],
        // A list of peers that follows their changes.
        &[
            (
                "this.seen = [];",
                "this.seen = []; this.friends = this.peers;",
            ),
            ("in this.peers {\n", "in this.friends {\n"),
            (
                "fn on_timer",
                "fn on_peer(peer, is_peer) { this.friends = this.peers; }\nfn on_timer",
            ),
        ],
        // The spaces of a web page.
        &[
            (
                "    if m.uuid",
                "\u{a0}\u{a0}\u{200b}if\u{2009}m.uu\u{ad}id",
            ),
            ("fn on_timer", "\u{feff}fn\u{a0}on_timer"),
        ],
        // Long comments.
        &[("fn news(", &long_comment)],
    ];
    let exercise = shortened_exercise();
    for style in styles {
        let code = changed_solution(style);
        let grading = grade_fully(&exercise, &code, Scope::All);
        assert_eq!(failing_step_and_explanation(&grading), None, "{style:?}");
        assert!(grading.passes_step(4), "{style:?}");
    }
}

#[test]
#[ignore = "slow"]
fn each_mistake_gets_the_hint_of_its_cause() {
    let skips_by_version =
        "let key = `${m.port}/${m.version}`; if key in this.seen { return; } this.seen.push(key);";
    let skips_by_id_and_ttl =
        "let key = `${m.uuid}/${m.ttl}`; if key in this.seen { return; } this.seen.push(key);";
    let forgets_old_ids = "this.seen.push(m.uuid); if this.seen.len() > 10 { this.seen.shift(); }";
    let reuses_id = format!("{MAKE_OWN_NEWS} m.uuid = this.port;");
    let sends_once =
        format!("if this.told == true {{ return; }} this.told = true; {MAKE_OWN_NEWS}");
    // The step that fails, from 1; a part of the solution; its replacement; a part of the hint.
    let cases = [
        (
            1,
            "uuid: new_id()",
            "uuid: \"a\"",
            "Both messages have the same ID",
        ),
        (
            1,
            "uuid: new_id()",
            "uuid: `${this.port}/${version}`",
            "said the same thing twice",
        ),
        (
            1,
            "version: version",
            "version: 1",
            "this still says version 1",
        ),
        (
            1,
            "port: this.port",
            "port: \"8002\"",
            "port says whose favourite",
        ),
        (1, "port: this.port", "port: \"8001\"", "need her port"),
        (
            1,
            "payload: book",
            "book: book",
            "The message has no payload.",
        ),
        (1, "new_id()", "`${random(1000)}`", "Among 150 messages"),
        (1, "ttl: 8", "ttl: 1000", "from 2 to 255"),
        (2, "this.books = #{};", "this.books = [];", "(line 8,"),
        (
            2,
            "this.books[this.port] = #{ book: book, version: 1 };",
            "",
            "her own book",
        ),
        (
            2,
            "book: book, version: 1",
            "book: \"Emma\", version: 1",
            "Tod runs the same code",
        ),
        (3, IS_NEWER_CONDITION, "true", "older than what Grace knows"),
        (
            3,
            IS_NEWER_CONDITION,
            "known == ()",
            "still believes the old book",
        ),
        (
            3,
            IS_NEWER_CONDITION,
            "known == () || m.version == known.version + 1",
            "Any higher number",
        ),
        (
            3,
            IS_NEWER_CONDITION,
            "known == () || `${m.version}` > `${known.version}`",
            "Any higher number",
        ),
        (
            3,
            "this.books[m.port] = #",
            "if known != () { known.version = m.version; return; } this.books[m.port] = #",
            "with this.books[m.port] = known;",
        ),
        (3, "known.version", "known.verison", "verison"),
        (3, "known.version", "known.verison", "(line 15,"),
        (
            3,
            "this.books[m.port] = #",
            "this.books[from] = #",
            "8004 only passed it on",
        ),
        (
            3,
            SKIP_DUPLICATE,
            "if m.port in this.seen { return; } this.seen.push(m.port);",
            "by m.uuid alone",
        ),
        (
            3,
            SKIP_DUPLICATE,
            "if m.id in this.seen { return; } this.seen.push(m.id);",
            "by m.uuid alone",
        ),
        (
            3,
            "if m.uuid in",
            "this.seen.push(m.uuid); if m.uuid in",
            "return before that",
        ),
        (3, "book: m.payload", "book: m.book", "has no book"),
        (
            4,
            "in this.peers {\n",
            "in 0..this.peers.len() {\n",
            "It went to 0,",
        ),
        (3, STOP_AT_LAST_HOP, "exit();", "Use return instead"),
        (
            4,
            "this.seen.push(m.uuid);",
            "",
            "The second copy went out again",
        ),
        (
            4,
            SKIP_DUPLICATE,
            skips_by_id_and_ttl,
            "Only the ID says that it is the same",
        ),
        (
            4,
            "this.seen.push(m.uuid);",
            "this.seen = [m.uuid];",
            "not just the last",
        ),
        (
            4,
            "this.seen.push(m.uuid);",
            forgets_old_ids,
            "not just the latest few",
        ),
        (
            4,
            SKIP_DUPLICATE,
            skips_by_version,
            "by uuid, not by version",
        ),
        (
            4,
            LOWER_TTL,
            "m.ttl -= 1; m.uuid = new_id();",
            "You renamed the message",
        ),
        (
            4,
            LOWER_TTL,
            "m.ttl -= 1; m.port = this.port;",
            "as they came",
        ),
        (4, LOWER_TTL, "", "It left with the TTL it came with"),
        (4, LOWER_TTL, "m.ttl = 3;", "It came with TTL 6"),
        (
            4,
            FORWARD_TO_PEER,
            "if peer != from { send(peer, m); m.ttl -= 1; }",
            "the same for each peer",
        ),
        (4, FORWARD_TO_PEER, "send(peer, m);", "It went back to 8003"),
        (
            4,
            FORWARD_TO_PEER,
            "if peer != from { send(peer, m); break; }",
            "8004 was not told",
        ),
        (
            4,
            FORWARD_TO_PEER,
            "if peer != from { send(peer, m); send(peer, m); }",
            "more than once",
        ),
        (
            4,
            STOP_AT_LAST_HOP,
            "if m.ttl < 1 { return; }",
            "must not be told again",
        ),
        (
            4,
            STOP_AT_LAST_HOP,
            "if m.ttl <= 2 { return; }",
            "may be told once more",
        ),
        (
            4,
            "let known",
            "if m.ttl <= 1 { return; } let known",
            "still learns",
        ),
        (
            4,
            LOWER_TTL,
            "m.ttl -= 1; m.payload = this.books[m.port].book;",
            "left with what is in Grace's row",
        ),
        (
            4,
            LOWER_TTL,
            "m.ttl -= 1; m.version = this.books[m.port].version;",
            "left with what is in Grace's row",
        ),
        (
            4,
            "for peer in this.peers {\n",
            "this.friends = this.friends ?? this.peers; for peer in this.friends {\n",
            "keep no copy",
        ),
        (
            4,
            FORWARD_TO_PEER,
            "if peer != from { send(m, peer); }",
            "The arguments of send are swapped",
        ),
        (
            5,
            SEND_TO_PEERS,
            "for peer in this.peers { m.send(peer); }",
            "The arguments of send are swapped",
        ),
        (
            5,
            SEND_TO_PEERS,
            "this.friends = this.friends ?? this.peers; for peer in this.friends { send(peer, m); }",
            "keep no copy",
        ),
        (5, MAKE_OWN_NEWS, &reuses_id, "used the ID of the first"),
        (5, MAKE_OWN_NEWS, &sends_once, "Say it again each time"),
        (
            5,
            MAKE_OWN_NEWS,
            "let m = this.news(mine.book, 1);",
            "Read book and version",
        ),
        (
            5,
            SEND_TO_PEERS,
            "send(this.peers[0], m);",
            "did not tell 8003",
        ),
    ];
    let exercise = shortened_exercise();
    for (step, from, to, hint) in cases {
        let grading = Grading::new(&exercise, &changed_solution(&[(from, to)]), Scope::All);
        let (actual_step, explanation) = failing_step_and_explanation(&grading).expect(hint);
        assert!(
            actual_step == step && explanation.contains(hint),
            "{to}: step {actual_step}: {explanation}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_rooms_find_what_the_checks_cannot_see() {
    // In checks the time is 0.
    let cases = [
        (
            MAKE_OWN_NEWS,
            "let m = this.news(mine.book, mine.version); for port in 8001..8009 { if now() > 0 && `${port}` != \
             this.port { send(port, m); } }",
            "who is not its peer",
        ),
        (
            "fn on_timer() {",
            "fn on_timer() { this.seen = [];",
            "a second time",
        ),
        (
            LOWER_TTL,
            "if now() == 0 { m.ttl -= 1; }",
            "with TTL 8, and it came with TTL 8",
        ),
        (
            "if m.uuid in",
            "if now() == 0 && m.uuid in",
            "a second time",
        ),
        (
            LOWER_TTL,
            "m.ttl -= 1; if now() > 0 { m.uuid = new_id(); }",
            "under that ID",
        ),
        (
            LOWER_TTL,
            "m.ttl -= 1; if now() > 0 { m.version += 1; }",
            "Only the TTL changes",
        ),
        (
            LOWER_TTL,
            "m.ttl -= 1; if now() > 0 { from = (); }",
            "where it came from",
        ),
        (
            FORWARD_TO_PEER,
            "if peer != from { send(peer, m); if now() > 0 { break; } }",
            "Tell every peer",
        ),
        (
            FORWARD_TO_PEER,
            "if peer != from { send(peer, m); if now() > 0 { send(peer, m); } }",
            "twice",
        ),
        (
            LOWER_TTL,
            "m.ttl -= 1; if now() > 0 { this.last = m; wake(50, 1); }",
            "received earlier",
        ),
        (
            LOWER_TTL,
            "m.ttl -= 1; if now() > 5000 { m.ttl = 1 / 0; }",
            "(line 19,",
        ),
        (
            IS_NEWER_CONDITION,
            "known == () || now() == 0 && m.version > known.version",
            "It arrived and was refused by",
        ),
        (
            MAKE_OWN_NEWS,
            "let m = this.news(mine.book, if now() > 0 { 1 } else { mine.version });",
            "It was never sent",
        ),
        (
            MAKE_OWN_NEWS,
            "let m = this.news(mine.book, mine.version); if now() > 0 { m.ttl = 1; }",
            "The TTL ran out",
        ),
        (
            SEND_TO_PEERS,
            "if now() == 0 { for peer in this.peers { send(peer, m); } }",
            "Nobody sent any message",
        ),
        (
            SEND_TO_PEERS,
            "for i in 0..40 { let m = this.news(mine.book, mine.version); for peer in this.peers { send(peer, m); } if \
             now() == 0 { break; } }",
            "more than 1,000 messages in one round",
        ),
    ];
    let mut exercise = shortened_exercise();
    for room in &mut exercise.steps[4].rooms {
        room.messages_per_round_max = Some(1_000);
    }
    for (from, to, hint) in cases {
        // One case sets a timer.
        let code = changed_solution(&[(from, to)])
            + "fn on_wake(what) { send(this.peers[0], this.last); }";
        let grading = grade_fully(&exercise, &code, Scope::All);
        let (item, report) = grading.first_failure().expect(hint);
        assert!(
            item.seed_progress.is_some() && report.explanation.contains(hint),
            "{to}: {}",
            report.explanation
        );
    }
}

#[test]
fn any_protocol_can_be_judged_by_the_rooms_alone() {
    let pull_code = "fn on_start(book) { wake(300, 0); }
        fn on_wake(what) { wake(300, 0); send(random_peer(), #{ kind: \"ask\" }); }
        fn on_message(m, from) {
            if m.kind == \"ask\" { send(from, #{ books: this.books }); }
            for port in (m.books ?? #{}).keys() {
                if m.books[port].version > (this.books[port]?.version ?? 0) { this.books[port] = m.books[port]; }
            }
        }";
    let exercise = shortened_exercise();
    let rooms_grading = grade_fully(&exercise, pull_code, Scope::Rooms);
    assert_eq!(
        (
            rooms_grading.items().len(),
            failing_step_and_explanation(&rooms_grading)
        ),
        (3, None)
    );
    // Failed checks do not keep the rooms from being tried.
    let full_grading = grade_fully(&exercise, pull_code, Scope::All);
    assert!(!full_grading.passes_step(3) && !full_grading.passes_step(4));
    assert_eq!(failures_of_rooms(&full_grading), [None; 3]);

    let mut exercise = exercise;
    exercise.steps[4].rooms.truncate(1);
    exercise.steps[4].rooms[0].messages_per_round_max = Some(2_000);
    let flood_code = changed_solution(&[(SKIP_DUPLICATE, ""), (LOWER_TTL, "")]);
    let flood_grading = grade_fully(&exercise, &flood_code, Scope::Rooms);
    let (_, explanation) = failing_step_and_explanation(&flood_grading).expect("a flood");
    assert!(
        explanation.contains("more than 2,000 messages"),
        "{explanation}"
    );
}

#[test]
fn time_slices_change_no_result_and_the_link_of_a_failure_stops_at_its_moment() {
    let code = changed_solution(&[(LOWER_TTL, "if now() < 3500 { m.ttl -= 1; }")]);
    let exercise = shortened_exercise();
    let grading = grade_fully(&exercise, &code, Scope::All);
    let mut sliced_grading = Grading::new(&exercise, &code, Scope::All);
    while !sliced_grading.advance(7) {}
    assert_eq!(sliced_grading.items(), grading.items());

    let report = failures_of_rooms(&grading)[2].expect("the room with a partition fails");
    let failed_run = report.run.as_ref().expect("a run");
    let link = Link::decode(&failed_run.link().encode()).expect("a link");
    let mut run = link.begin().expect("a run");
    run.run_to(link.moment.expect("a moment"))
        .expect("it replays");
    let run = &run.simulation;
    let node = failed_run.node.expect("a node");
    let at = crate::base::time::seconds(run.now());
    let name = run.directory().label(node);
    assert!(
        report
            .explanation
            .starts_with(&format!("At {at}, {name} passed on")),
        "{}",
        report.explanation
    );
    assert_eq!(link.selected, node.port());
    let mut flights = run.network().flights_unsorted();
    assert!(flights.any(|flight| (flight.from, flight.sent_at) == (Some(node), run.now())));
}

#[test]
fn a_room_ends_when_its_result_is_known() {
    let end_in_seconds = |commands: &str, seed| {
        let file =
            format!("# T\nset gossip 1s\nnew 3\n# step: A\n# room: B, within 20 s -> {commands}\n");
        let exercise = Exercise::read(&file).expect("an exercise");
        let room = &exercise.steps[0].rooms[0];
        let mut attempt = exercise.attempt(room, SOLUTION, seed).expect("a room");
        assert_eq!(attempt.advance(u64::MAX), Some(Ok(())));
        attempt.now().as_micros() / 1_000_000
    };
    assert!(end_in_seconds("", 2) < 4);
    assert!(
        end_in_seconds("", 1) >= 3,
        "the first seed goes on for two rounds"
    );
    assert!((10..15).contains(&end_in_seconds("at 10s book 8001 \"Emma\"", 2)));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn earlier_steps_stay_checked_and_no_stub_passes() {
    let exercise = shortened_exercise();
    let code = changed_solution(&[("version: version", "version: 1")]);
    let grading = Grading::new(&exercise, &code, Scope::UpTo(3));
    assert!(grading.is_over() && grading.passes_step(3) && !grading.passes_step(0));
    assert_eq!(grading.items().last().map(|item| item.step_index), Some(3));
    let mut stubs = String::new();
    for (step_index, step) in exercise.steps.iter().enumerate() {
        stubs += &step.begin;
        for code in ["", &stubs] {
            assert!(
                !Grading::new(&exercise, code, Scope::All).passes_step(step_index),
                "{code}"
            );
        }
    }
    let broken_grading = Grading::new(&exercise, "fn news( {", Scope::All);
    assert!(
        broken_grading.is_over()
            && broken_grading
                .items()
                .iter()
                .all(|item| item.failure_report().is_some())
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn empty_functions_pass_no_step() {
    let signatures = [
        "on_message(m, from)",
        "on_start(book)",
        "on_timer()",
        "news(book, version)",
    ];
    let empty_functions = signatures.map(|signature| format!("fn {signature} {{ }}\n"));
    let exercise = shortened_exercise();
    for code in empty_functions.iter().chain(&[empty_functions.concat()]) {
        let grading = Grading::new(&exercise, code, Scope::All);
        assert!(
            (0..5).all(|step_index| !grading.passes_step(step_index)),
            "{code}"
        );
    }
    // A mistake in on_message belongs to the next step.
    let endless_code = changed_solution(&[(SKIP_DUPLICATE, "loop { }")]);
    assert!(Grading::new(&exercise, &endless_code, Scope::UpTo(1)).passes_step(1));
}

#[test]
fn the_first_message_is_shown_with_the_state_before_and_after() {
    let mut printed = Vec::new();
    let failure = shortened_exercise().steps[2].first_failure(SOLUTION, &mut printed);
    assert_eq!(failure, None);
    let lines = [
        "before:  this.books = #{\"8002\": #{\"book\": \"Emma\", \"version\": 1}}",
        "message: m = #{\"payload\": \"Dune\", \"port\": \"8001\", \"ttl\": 4, \"uuid\": \"a1\", \"version\": 3}",
        "after:   this.books = #{\"8001\": #{\"book\": \"Dune\", \"version\": 3}, \"8002\": #{\"book\": \"Emma\", \"version\": 1}}",
    ];
    assert_eq!(printed, lines);
}

#[test]
fn hostile_and_broken_checks_fail_with_an_explanation() {
    let failure_of = |code: &str, check_count: usize| {
        let check = format!("# check: A\n#     {code}\n").repeat(check_count);
        let exercise = Exercise::read(&format!("# Title\n# step: One\n{check}new 2\n"));
        let mut printed = Vec::new();
        let failure = exercise.expect("an exercise").steps[0].first_failure("", &mut printed);
        assert!(
            printed.len() <= checks::PRINTED_LINES_MAX,
            "{}",
            printed.len()
        );
        let (_, failure) = failure.expect("a failure");
        failure.to_string()
    };
    assert!(failure_of("let s = \"ab\"; s.pad(5, \"\");", 1).contains("ad cannot fill"));
    let expensive_check = "let s = \"\"; s.pad(99999, 'x'); for i in 0..400 { print(s.bytes()); }";
    assert!(failure_of(expensive_check, 500).contains("more than 20 million steps"));
    assert!(failure_of("let = 1;", 2).starts_with("The exercise has an error"));
    assert!(
        failure_of("expcet(1, 1, \"\");", 1)
            .starts_with("The exercise's check has stopped: there is no function expcet")
    );
}

#[test]
fn the_example_for_authors_passes_a_solution_and_a_slip_in_its_room_is_not_the_learners() {
    let blocks = include_str!("../../../docs/authors.md").split("```");
    let example = blocks
        .skip(1)
        .step_by(2)
        .find(|it| it.contains("# Say hello"))
        .unwrap();
    let failure = |text: &str| {
        let code = include_str!("../../../protocols/flooding.rhai");
        let grading = grade_fully(&Exercise::read(text).unwrap(), code, Scope::All);
        grading
            .first_failure()
            .map(|(_, report)| report.full_text())
    };

    assert_eq!(failure(example), None);
    let hint = failure(&example.replace("loss 50%", "message 99 drop")).unwrap();
    assert!(hint.contains("room cannot go on"), "{hint}");

    let hint = failure(&example.replace("loss 50%", "kill zed")).unwrap();
    assert!(
        hint.starts_with(
            "Not graded: a command of the exercise fails in this room: there is no node named zed"
        ),
        "{hint}"
    );
}

#[test]
fn a_protocol_that_stops_sending_fails_in_the_check_room() {
    let mut exercise = Exercise::read(BUILT_IN_EXERCISE).expect("an exercise");
    exercise.steps[4]
        .rooms
        .retain(|room| room.is_specific_to_exercise);
    for (skipped_code, early_return, hint) in [
        (
            MAKE_OWN_NEWS,
            "this.rounds = (this.rounds ?? 0) + 1; if this.rounds > 12 { return; }",
            "Send it in every round",
        ),
        (
            MAKE_OWN_NEWS,
            "if now() > 300000 { return; }",
            "Send it in every round",
        ),
        (
            LOWER_TTL,
            "if now() > 300000 { return; }",
            "did not pass on",
        ),
    ] {
        let code = changed_solution(&[(skipped_code, &format!("{early_return} {skipped_code}"))]);
        let grading = grade_fully(&exercise, &code, Scope::All);
        let (step, explanation) = failing_step_and_explanation(&grading).expect(early_return);
        assert!(
            step == 5 && explanation.contains(hint),
            "{early_return}: {explanation}"
        );
    }
}
