use super::*;
use crate::page::write::action::WriteAction;
use crate::runs::storage::backend::tests::Memory;
use crate::teaching::exercise::BUILT_IN_EXERCISE;

const TEACHERS: &str = "# Say yes\n\nnew 3\n\n# step: Answer\n# begin:\n#     fn answer() { }\n# check: Yes\n\
    #     expect(this.answer(), \"yes\", \"Say yes.\");\n";
const FLOODING: &str = EXAMPLES[0].1;

/// A tab with the open panel.
struct Tab {
    storages: [Memory; 2],
    drafts: Drafts,
    writing: Writing,
}

impl Tab {
    fn new(shared: &Memory) -> Self {
        Self::load([shared.clone(), Memory::default()])
    }

    fn load(storages: [Memory; 2]) -> Self {
        let [shared, tab] = storages.clone().map(Box::new);
        let mut drafts = Drafts::new(shared, tab);
        Self {
            storages,
            writing: drafts.open_last(),
            drafts,
        }
    }

    fn reload(&mut self) {
        *self = Self::load(self.storages.clone());
    }

    fn act(&mut self, action: &WriteAction) {
        self.writing.act(action);
        self.drafts.save(&self.writing);
    }

    fn write(&mut self, code: &str) {
        self.act(&WriteAction::Edit(code.to_owned()));
    }

    /// Opens a draft from the list, and returns its code.
    fn choose(&mut self, name: &str) -> &str {
        let names = self.drafts.view().names;
        let at = names.iter().position(|other| other == name);
        let writing = at.and_then(|at| self.drafts.choose(at));
        self.writing = writing.unwrap_or_else(|| panic!("{name} is not in {names:?}"));
        self.writing.code()
    }

    /// Returns the name of the open draft and its code.
    fn shown(&self) -> String {
        let view = self.drafts.view();
        assert_eq!(view.code, self.writing.view().loaded, "it was just opened");
        format!("{}: {}", view.names[view.at], view.code)
    }
}

#[test]
fn opening_stores_nothing_and_shows_the_first_step() {
    let shared = Memory::default();
    let mut tab = Tab::new(&shared);
    assert_eq!(tab.writing.view(), Writing::default().view());
    tab.writing = tab.drafts.open_example(0);
    tab.act(&WriteAction::Try);
    assert_eq!(shared.keys(""), Ok(vec![]));
    assert!(!tab.drafts.view().is_stored);
}

#[test]
fn a_draft_is_stored_in_this_format() {
    let shared = Memory::default();
    Tab::new(&shared).write("// mine");
    let json = r#"{"version":1,"exercise":null,"name":"My protocol","step":0,"code":"// mine"}"#;
    let stored = shared.get("watercooler.draft.built-in.My protocol");
    assert_eq!(stored.as_deref(), Some(json));
}

#[test]
fn an_example_has_its_own_draft() {
    let mut tab = Tab::new(&Memory::default());
    tab.write("// mine");
    tab.writing = tab.drafts.open_example(0);
    assert_eq!(tab.shown(), format!("Flooding: {FLOODING}"));
    tab.reload();
    assert_eq!(tab.shown(), "My protocol: // mine");
    tab.writing = tab.drafts.open_example(0);
    tab.write("// my flood");
    tab.reload();
    assert_eq!(tab.shown(), "Flooding: // my flood");
    assert_eq!(tab.choose("My protocol"), "// mine");
    assert_eq!(tab.drafts.open_example(0).code(), "// my flood");
}

#[test]
fn an_exercise_has_its_own_draft_even_with_the_title_of_another() {
    let mut tab = Tab::new(&Memory::default());
    tab.write("// mine");
    tab.writing = tab.drafts.open_exercise(TEACHERS).expect("an exercise");
    assert_eq!(tab.shown(), "My protocol: fn answer() { }\n");
    assert_eq!(tab.drafts.exercise_file(), Some(TEACHERS));
    tab.write("// homework");
    let other = tab.drafts.open_exercise(&TEACHERS.replace('3', "4"));
    assert_eq!(other.expect("an exercise").code(), "fn answer() { }\n");
    tab.reload();
    assert_eq!(tab.shown(), "My protocol: // homework");
    assert_eq!(tab.writing.view().title, "Say yes");
    assert_eq!(tab.choose("Built-in exercise: My protocol"), "// mine");
    tab.reload();
    assert_eq!(tab.shown(), "My protocol: // mine");
    assert_eq!(tab.choose("Say yes: My protocol"), "// homework");
    for (file, code) in [
        (TEACHERS.trim(), "// homework"),
        (BUILT_IN_EXERCISE, "// mine"),
    ] {
        assert_eq!(tab.drafts.open_exercise(file).expect(file).code(), code);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn two_tabs_keep_both_texts_and_each_goes_on_with_its_own() {
    let shared = Memory::default();
    let [mut one, mut other] = [Tab::new(&shared), Tab::new(&shared)];
    for turn in 1..=3 {
        one.write(&format!("// one {turn}"));
        other.write(&format!("// other {turn}"));
    }
    let notice = "Another tab has changed “My protocol”, so your text is now “My protocol (2)”. Both are in the list of drafts.";
    assert_eq!(other.drafts.view().notice.as_deref(), Some(notice));
    assert_eq!(one.drafts.view().names, ["My protocol", "My protocol (2)"]);
    one.reload();
    other.reload();
    assert_eq!(one.shown(), "My protocol: // one 3");
    assert_eq!(other.shown(), "My protocol (2): // other 3");
    assert_eq!(one.choose("My protocol (2)"), "// other 3");
    one.write("// one 4");
    other.write("// other 4");
    assert_eq!(other.choose("My protocol (3)"), "// other 4");
    assert_eq!(other.choose("My protocol (2)"), "// one 4");
}

#[test]
fn a_tab_that_only_changes_the_step_or_deletes_keeps_unseen_code() {
    let shared = Memory::default();
    let mut one = Tab::new(&shared);
    one.write("fn news() { } fn on_start() { }");
    let mut other = Tab::new(&shared);
    one.write("// newer");
    other.act(&WriteAction::Step(1));
    other.writing = other.drafts.delete();
    assert_eq!(other.shown(), "My protocol: // newer");
    assert_eq!(other.drafts.view().names, ["My protocol"]);
}

#[test]
fn what_cannot_be_read_is_left_alone() {
    let key = Draft::main(Assignment::BuiltIn).key();
    let later = r#"{"version":2,"exercise":null,"name":"My protocol","step":0,"code":""}"#;
    for text in ["{", later] {
        let shared = Memory::default();
        shared.set(&key, text).expect("there is room");
        let mut tab = Tab::new(&shared);
        tab.write("// mine");
        tab.reload();
        assert_eq!(tab.shown(), "My protocol (2): // mine");
        assert_eq!(shared.get(&key).as_deref(), Some(text));
    }
}

#[test]
fn a_full_storage_is_reported_until_every_draft_is_saved() {
    let shared = Memory::default();
    let mut tab = Tab::new(&shared);
    shared.refusal.set(Some(Refusal::Full));
    tab.write("// mine");
    tab.writing = tab.drafts.open_example(0);
    let warning = "This browser's storage is full, so “My protocol” could not be saved. Press Download, or delete another draft.";
    assert_eq!(tab.drafts.view().warning.as_deref(), Some(warning));
    tab.write("// my flood");
    assert_eq!(tab.choose("My protocol"), "// mine");
    let names = tab.drafts.unsaved_names();
    assert_eq!(names.as_deref(), Some("“My protocol” and “Flooding”"));
    shared.refusal.set(None);
    tab.write("// mine, later");
    assert_eq!(tab.drafts.view().warning, None);
    assert_eq!(Tab::new(&shared).choose("Flooding"), "// my flood");
}

#[test]
fn a_denied_storage_is_reported_before_anything_is_typed() {
    let denied = Memory::default();
    denied.refusal.set(Some(Refusal::Denied));
    let mut tab = Tab::load([denied.clone(), denied]);
    let warning = tab.drafts.view().warning.expect("a warning");
    assert!(warning.contains("does not let the page save"), "{warning}");
    tab.write("// mine");
    tab.drafts.open_example(0);
    assert_eq!(tab.drafts.open_last().code(), "// mine");
}

#[test]
fn a_download_has_what_another_tab_has_saved_and_says_so() {
    let shared = Memory::default();
    let mut first = Tab::new(&shared);
    first.write("// old");
    assert_eq!(
        (first.drafts.file().1, first.drafts.view().notice),
        ("// old".into(), None)
    );

    Tab::new(&shared).write("// new");
    assert_eq!(first.drafts.file().1, "// new");
    assert!(
        first
            .drafts
            .view()
            .notice
            .is_some_and(|notice| notice.starts_with("Another tab has changed"))
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_file_becomes_a_new_draft_and_comes_back_as_a_file() {
    let mut tab = Tab::new(&Memory::default());
    tab.write("// mine");
    assert_eq!(
        tab.drafts.file(),
        ("my-protocol.rhai".into(), "// mine".into())
    );
    for code in ["// first", "// second", "// second"] {
        tab.writing = tab.drafts.open_file("a.rhai", code).expect("it is small");
    }
    assert_eq!(tab.drafts.file(), ("a-2.rhai".into(), "// second".into()));
    let large = tab.drafts.open_file("b.rhai", &" ".repeat(200_001));
    assert!(large.is_err_and(|why| why.starts_with("b.rhai is larger than 200 kB")));
    tab.reload();
    assert_eq!(tab.shown(), "a.rhai (2): // second");
    let names = ["My protocol", "a.rhai", "a.rhai (2)"];
    assert_eq!(tab.drafts.view().names, names);
    assert_eq!(tab.choose("a.rhai"), "// first");
    assert_eq!(tab.choose("My protocol"), "// mine");
}

#[test]
fn deleting_restores_an_example_and_can_be_undone() {
    let mut tab = Tab::new(&Memory::default());
    tab.writing = tab.drafts.open_example(0);
    tab.write("// my flood");
    tab.writing = tab.drafts.delete();
    assert_eq!(tab.shown(), format!("Flooding: {FLOODING}"));
    tab.write("// another");
    assert!(tab.drafts.view().can_undelete);
    tab.writing = tab.drafts.undelete().expect("it was deleted");
    assert_eq!(tab.shown(), "Flooding (2): // my flood");
    assert_eq!(tab.choose("Flooding"), "// another");
}

#[test]
fn the_draft_that_c190ec9_stored_is_migrated() {
    let code = "fn news(book, version) { \"Gödel ☕\" }\n\nfn on_start(book) { }\n";
    let shared = Memory::released();
    shared.refusal.set(Some(Refusal::Full));
    assert_eq!(Tab::new(&shared).writing.code(), code);
    assert!(shared.get(FORMER_KEY).is_some(), "it is the only copy");
    shared.refusal.set(None);
    let mut tab = Tab::new(&shared);
    assert_eq!(shared.get(FORMER_KEY), None);
    tab.reload();
    assert_eq!((tab.writing.code(), tab.writing.view().at.0), (code, 2));
    // A tab of that version is still open.
    let stored = shared.set("watercooler.protocol", "0\n// older tab");
    assert_eq!(stored, Ok(()));
    tab.reload();
    assert_eq!(tab.writing.code(), code);
    assert_eq!(tab.choose("My protocol (2)"), "// older tab");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_script_of_a_run_changes_no_draft_until_it_is_edited() {
    let shared = Memory::default();
    let mut tab = Tab::new(&shared);
    tab.write("// mine");
    let keys = shared.keys("");
    tab.writing = tab.drafts.open_script("mine", "// theirs");
    tab.act(&WriteAction::Try);
    assert_eq!(tab.shown(), "mine, from a run: // theirs");
    assert_eq!(shared.keys(""), keys);
    assert!(tab.drafts.was_showing("// theirs\n"));
    tab.write("// changed");
    assert!(!tab.drafts.was_showing("// theirs"));
    tab.writing = tab.drafts.open_script("mine", "// a third");
    assert_eq!(tab.shown(), "mine, from a run (2): // a third");
    assert_eq!(tab.choose("mine, from a run"), "// changed");
    tab.writing = tab.drafts.open_script("other", "// mine\n");
    assert_eq!(tab.shown(), "My protocol: // mine");
}

#[test]
fn the_optional_step_leaves_the_draft_of_the_others_alone() {
    let mut tab = Tab::new(&Memory::default());
    tab.write("// mine");
    let before = tab.writing.report().rows;
    tab.writing = tab.drafts.open_puzzle(true);
    assert_eq!(tab.writing.code(), PUZZLE_SCRIPT);
    tab.write("// mended");
    tab.reload();
    assert!(tab.drafts.view().is_puzzle);
    tab.writing = tab.drafts.delete();
    assert_eq!(tab.writing.code(), PUZZLE_SCRIPT);
    tab.writing = tab.drafts.open_puzzle(false);
    assert_eq!(tab.shown(), "My protocol: // mine");
    assert_eq!(tab.writing.report().rows, before);
}

#[test]
fn each_entry_of_the_menu_keeps_its_own_draft_and_survives_a_reload() {
    let mut tab = Tab::new(&Memory::default());
    let entries = 0..Assignment::menu().len();
    for at in entries.clone() {
        tab.writing = tab.drafts.open_assignment(at).expect("an entry");
        tab.reload();
        assert_eq!(tab.drafts.view().assignment, Assignment::menu()[at]);
        tab.write(&format!("// {at}"));
    }
    for at in entries {
        tab.writing = tab.drafts.open_assignment(at).expect("an entry");
        assert_eq!(tab.shown(), format!("My protocol: // {at}"));
    }
    // Free writing checks nothing, but still marks a mistake.
    tab.write("fn on_timer() { }");
    assert_eq!(
        (
            tab.writing.report().rows.len(),
            tab.writing.report().problem
        ),
        (0, None)
    );
    tab.write("fn on_timer( {");
    assert!(
        tab.writing
            .report()
            .problem
            .is_some_and(|problem| problem.is_mistake)
    );
}

#[test]
fn a_file_opens_with_what_it_is_written_for() {
    for (code, title) in [
        (
            include_str!("../../../../tests/protocols/solution.rhai"),
            "Built-in exercise",
        ),
        (
            include_str!("../../../../tests/protocols/counter/log.rhai"),
            "Counter",
        ),
        (
            "const QUESTION = \"same\"; fn answer() { 1 }",
            "Free writing",
        ),
        (
            "fn on_message(m, from) { this.beats = m.beats; }",
            "Free writing",
        ),
    ] {
        let mut tab = Tab::new(&Memory::default());
        tab.writing = tab.drafts.open_file("a.rhai", code).expect("it is small");
        assert_eq!(
            (
                tab.drafts.view().assignment.title(),
                tab.writing.report().problem
            ),
            (title, None)
        );
    }
}

#[test]
fn the_script_of_a_protocol_keeps_its_changes_and_its_room() {
    let protocol = ProtocolScript::all().last().expect("a script");
    let mut tab = Tab::new(&Memory::default());
    tab.writing = tab.drafts.open_protocol(protocol);
    tab.act(&WriteAction::Edit("// Changed.".to_owned()));
    tab.reload();
    assert_eq!(
        (tab.writing.code(), tab.drafts.protocol()),
        ("// Changed.", Some(protocol))
    );
    tab.writing = tab.drafts.open_protocol(protocol);
    assert_eq!(tab.writing.code(), "// Changed.");
    tab.writing = tab.drafts.delete();
    assert_eq!(
        (tab.writing.code(), tab.drafts.protocol()),
        (protocol.code(), Some(protocol))
    );
    assert!(tab.drafts.view().names.contains(&protocol.draft_name()));
    tab.drafts.open_example(0);
    assert_eq!(tab.drafts.protocol(), None);
}

#[test]
fn a_copy_that_was_never_edited_gives_way_to_the_current_script() {
    let released = include_str!("../../../../tests/released/scripts/c190ec9/infect-and-die.rhai");
    let protocol = ProtocolScript::all()
        .find(|it| it.code() == EXAMPLES[1].1)
        .unwrap();
    let opened = |code: &str| {
        let mut tab = Tab::new(&Memory::default());
        tab.drafts
            .add(Draft::main(Assignment::Free).beside(&protocol.draft_name(), code));
        tab.reload();
        tab.drafts.open_protocol(protocol);
        let view = tab.drafts.view();
        (view.code, view.notice.is_some())
    };

    assert_ne!(released, protocol.code());
    assert_eq!(opened(released), (protocol.code().to_owned(), false));
    for edited in [&format!("{released}// mine"), EXAMPLES[0].1] {
        assert_eq!(opened(edited), (edited.to_owned(), true));
    }
}
