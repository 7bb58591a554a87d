//! Tests of the panel's state.

use super::*;

const SMALL: &str = "# Small\n\nnew 3\n\n# step: Answer\n# say: Say yes.\n# begin:\n#     fn answer() { }\n# check: \
    It says yes\n#     print(`answer: ${this.answer()}`);\n#     expect(this.answer(), \"yes\", \"Say yes.\");\n\
    # step: Tell\n# begin:\n#     fn on_timer() {\n#     }\n# room: A quiet room, within 4 s\n# hint: Tell everyone.\n";
const TELLS: &str = "fn answer() { \"yes\" }\nfn on_timer() \
    { for peer in this.peers { send(peer, #{ books: this.books }); } }\nfn on_message(m, from) \
    { for port in m.books.keys() { this.books[port] = m.books[port]; } }";

fn small() -> Writing {
    Writing::of(Exercise::read(SMALL).expect("an exercise"))
}

#[test]
fn code_that_passes_a_step_does_not_get_its_beginning() {
    let solution = include_str!("../../../../tests/protocols/solution.rhai");
    let code = solution.replace("fn on_start(book)", "fn unused(book)");
    let mut writing = Writing::of(
        Exercise::read(crate::teaching::exercise::BUILT_IN_EXERCISE).expect("an exercise"),
    );
    writing.act(&WriteAction::Edit(code.clone()));
    writing.act(&WriteAction::Step(1));
    assert_eq!(writing.code(), code);
}

#[test]
fn a_beginner_gets_from_the_first_step_to_the_last() {
    let mut writing = small();
    let view = writing.view();
    assert_eq!((view.at, view.loaded.trim()), ((1, 2), "fn answer() { }"));
    let rows = writing.report().rows;
    let rows = Vec::from_iter(rows.iter().map(|row| (&*row.title, row.passes)));
    assert_eq!(rows, [("It says yes", Some(false))]);
    assert_eq!(
        view.hint.as_deref(),
        Some("Say yes. Expected \"yes\", got nothing.")
    );
    assert_eq!(view.printed, ["answer: "]);
    writing.act(&WriteAction::Edit(TELLS.to_owned()));
    assert!(writing.view().is_done);
    writing.act(&WriteAction::Step(1));
    assert!(!writing.view().is_done, "the rooms are still to be tried");
    writing.act(&WriteAction::Try);
    writing.work(&|| false);
    let view = writing.view();
    assert!(
        view.is_done && !view.is_trying && view.hint.is_none(),
        "{view:?}"
    );
}

#[test]
fn a_room_that_fails_is_shown_with_its_seed() {
    let mut writing = small();
    writing.act(&WriteAction::Edit(
        TELLS.replace("on_timer() { for", "on_timer() { return; for"),
    ));
    writing.act(&WriteAction::Step(1));
    writing.act(&WriteAction::Try);
    writing.work(&|| false);
    let view = writing.view();
    let hint = view.hint.expect("it fails");
    assert!(
        hint.contains(" does not know the newest favourite of ")
            && hint.ends_with("Does on_timer call send? Tell everyone."),
        "{hint}"
    );
    let file = writing.failed_room(0).expect("a room");
    assert!(
        file.contains("seed 1\n") && file.contains("script mine"),
        "{file}"
    );
    writing.act(&WriteAction::Edit("fn on_timer() { x }".to_owned()));
    assert_eq!(
        writing.view().marks,
        r#"[{"column":17,"kind":"error","line":1,"text":"there is no variable x"}]"#
    );
}

#[test]
fn the_lines_of_another_version_are_not_marked() {
    let mut writing = small();
    writing.act(&WriteAction::Edit(TELLS.to_owned()));
    let trace = |source: &str| Trace {
        node: crate::message::NodeId(8001),
        at: crate::base::time::SimTime::from_micros(3_200_000),
        functions: vec!["on_timer".to_owned()],
        lines: vec![2],
        source: source.into(),
    };
    writing.show_trace(Some(("ada".into(), trace(TELLS))));
    let view = writing.view();
    assert_eq!(view.marks, r#"[{"kind":"ran","line":2}]"#);
    let what = "Marked: on_timer at ada, 3.200 s.";
    assert_eq!(view.traced.as_deref(), Some(what));
    let ScrollRequest {
        first,
        last,
        number,
    } = writing.report().scroll;
    assert_eq!((first, last, number), (2, 2, 2));
    writing.show_trace(Some(("ada".into(), trace("fn on_timer() { }"))));
    let view = writing.view();
    assert_eq!(view.marks, "[]");
    assert!(
        view.traced
            .is_some_and(|why| why.contains("another version"))
    );
}

#[test]
fn every_check_and_room_has_a_result_although_the_first_fails() {
    let file = "# Many\nnew 3\n# step: One\n# check: A\n#     expect(1, 2, \"First.\");\n# step: Two\n# check: B\n\
        #     expect(1, 1, \"\");\n# check: C\n#     expect(1, 3, \"Third.\");\n# room: Split, within 4 s -> partition \
        8001 | 8002,8003\n# room: Quiet, within 4 s\n";
    let mut writing = Writing::at(Exercise::read(file).expect("an exercise"), 1, TELLS);
    let results = |writing: &Writing| {
        let rows = writing.report().rows.into_iter();
        let rows = rows.map(|row| format!("{} {:?} {:?}", row.title, row.passes, row.room));
        rows.collect::<Vec<_>>()
    };
    let checks = [
        "Step 1: A Some(false) None",
        "B Some(true) None",
        "C Some(false) None",
    ];
    assert_eq!(results(&writing)[..3], checks);
    assert_eq!(results(&writing)[3], "Split, within 4 s None None");
    writing.act(&WriteAction::Try);
    writing.work(&|| false);
    let rooms = [
        "Split, within 4 s Some(false) Some(0)",
        "Quiet, within 4 s Some(true) None",
    ];
    assert_eq!(results(&writing)[3..], rooms);
    let (_, fault) = writing.fault_in_room(0).expect("it fails");
    assert!(fault.run.as_ref().is_some_and(|run| run.node.is_some()));
}

#[test]
fn the_editor_is_sent_to_a_new_stub_each_time_it_is_added() {
    let mut writing = small();
    for time in 1..=2 {
        writing.act(&WriteAction::Step(0));
        writing.act(&WriteAction::Edit("fn answer() {\n}\n".to_owned()));
        writing.act(&WriteAction::Step(1));
        let report = writing.report();
        let ScrollRequest {
            first,
            last,
            number,
        } = report.scroll;
        assert_eq!(
            (first, last, number, report.loads),
            (4, 5, time + 1, time + 1)
        );
    }
}

#[test]
fn a_misspelt_field_is_a_warning_at_its_line() {
    let solution = include_str!("../../../../tests/protocols/solution.rhai");
    let code = solution.replace("known.version", "known.verison");
    let line = 1 + code
        .lines()
        .take_while(|it| !it.contains("verison"))
        .count();
    let writing = Writing::at(Writing::default().exercise, 2, &code);
    let is_mistake = false;
    assert_eq!(writing.report().problem, Some(Problem { is_mistake, line }));
    let marks = writing.view().marks;
    assert!(marks.contains(&format!(r#""kind":"warning","line":{line}"#)));
    assert!(!marks.contains(r#""error""#), "{marks}");
}

#[test]
fn code_that_cannot_run_has_one_failed_row() {
    let writing = Writing::at(Writing::default().exercise, 3, "fn news( {");
    let rows = writing.report().rows;
    let results: Vec<bool> = rows.iter().filter_map(|row| row.passes).collect();
    assert_eq!(rows[0].title, "The code does not compile");
    assert_eq!(results, [false]);
}
