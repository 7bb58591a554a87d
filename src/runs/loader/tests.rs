use super::*;
use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::runs::link::{Extent, sealed};
use crate::runs::scenario::FORMER;
use crate::runs::session::Session;
use crate::simulation::recording::BYTES_MAX;
use crate::test_support::sessions::{assert_same, command, finished, ms, pass, script};

impl LoadedRun {
    /// Opens a file, given as bytes, without time slices.
    pub(crate) fn bytes(name: &str, bytes: &[u8]) -> Result<Self, String> {
        Loader::bytes(name, bytes)?.finish()
    }

    /// Opens a graph of the given format without time slices.
    pub(crate) fn graph(name: &str, form: graph::GraphForm, text: &str) -> Result<Self, String> {
        Loader::content(name, Content::of_graph(name, form, text)?)?.finish()
    }
}

impl Loader {
    /// Starts opening a file, given as bytes.
    pub(crate) fn bytes(name: &str, bytes: &[u8]) -> Result<Self, String> {
        Self::decoded(name, decoded(name, bytes)?)
    }

    /// Returns the work done so far.
    pub(crate) fn worked(&self) -> u64 {
        self.worked
    }
}

const FILE: &str = "# Five in a ring\n#\n# A story\n# of two lines.\n#\n# And another.\n\nseed 5\nset topology ring\n\
    new 5\nat 3s kill 8002\nrun 4s\nbook 8001 \"Emma\"\nrun 2s\n";

/// Runs what was opened up to a moment.
fn run_to(opened: &LoadedRun, moment: Moment) -> Simulation {
    let mut room = opened.beginning.clone();
    room.run_to(moment).expect("it can be reached");
    room.simulation
}

fn refused(name: &str, text: &str) -> String {
    LoadedRun::file(name, text).expect_err(text)
}

#[test]
fn a_script_is_known_by_its_name_or_its_text() {
    let case = "new 2\nscript mine\n```\nfn on_timer() { }\n```";
    for (name, text, is) in [
        ("a.RHAI", "", true),
        ("a.rhai.txt", "Name: Ada", true),
        ("a.txt", "// Mine\n\u{a0}fn on_timer() { }", true),
        ("a.txt", "new 2", false),
        ("a.rhai.txt", case, false),
    ] {
        assert_eq!(is_script(name, text), is, "{name}: {text}");
    }
}

#[test]
fn a_run_of_a_protocol_before_its_correction_opens_in_every_form_with_one_note() {
    let note = "this run was made with version 1 of swim, which has been corrected since; it may go differently now";
    let lines = [
        "at 0s protocol flooding@1 over swim@1",
        "at 0s new 3",
        "at 1s protocol mail@1 over swim@1",
    ];
    let file = format!("seed 1\n{}\nrun to 2s\n", lines.join("\n"));
    let json = |commands: &[&str]| {
        let commands = serde_json::to_string(commands).expect("texts");
        format!(r#"{{"watercooler": 1, "seed": 1, "commands": {commands}, "end": "2s"}}"#)
    };
    for text in [file, json(&lines)] {
        let opened = LoadedRun::file("old", &text).expect(&text);
        assert_eq!(opened.notes, [note], "{text}");
        // A run that is shared again is written in the current version.
        let link = Link::to(&opened.beginning.recording(), Extent::Commands, None);
        assert_eq!(
            LoadedRun::link(&link.encode()).expect("good").notes,
            [""; 0]
        );
    }
    let newer = refused("new", &json(&["at 0s protocol flooding@99"]));
    assert!(
        newer.contains("made with version 99 of flooding"),
        "{newer}"
    );
}

#[test]
fn a_run_with_conflicting_options_opens_with_a_note_on_the_values_used() {
    let json = r#"{"watercooler": 1, "seed": 1, "commands": [
        "at 0s protocol gossipsub@1 plain degree 20 over fixed", "at 0s set topology complete", "at 0s new 30", "at 2s#900 kill 8001"
    ], "end": "9s#900"}"#;
    let recording = Recording::from_json(json).expect("a good recording");
    let link = Link::to(&recording, Extent::Moment, None).encode();
    for opened in [
        LoadedRun::recording("x", &recording).expect("it is opened"),
        LoadedRun::link(&link).expect("it is opened"),
    ] {
        let taken = "degree 20 is more than high 12, so high 20 is used";
        assert_eq!(opened.notes.last().map(String::as_str), Some(taken));
        // The corrected run may have fewer events in this instant.
        let end = opened.moment.or(opened.beginning.goes_to());
        let run = run_to(&opened, end.expect("it says how far it goes"));
        assert_eq!(run.commands().len(), 4);
        let chosen = run.choice().to_string();
        assert!(chosen.contains(" degree 20 high 20 "), "{chosen}");
    }
}

#[test]
fn a_link_to_a_moment_of_an_older_version_is_noted_on_arrival() {
    let link = sealed("-\n1\n1s\n-\n1s\n0s protocol flooding@1 over swim@1\n0s new 3");
    let opened = LoadedRun::link(&link).expect("an older version opens");
    let notes = opened.notes.concat();
    assert!(notes.contains("made with version 1 of swim"), "{notes}");
    let session = Session::opened(opened);
    let said = format!("A run from a link: {notes}");
    assert_eq!(session.done_message(), Some(said.as_str()));
}

#[test]
fn a_failed_command_does_not_replace_the_note_on_a_corrected_protocol() {
    // More failures than are skipped end the seek in another way.
    for failures in [1, 150] {
        let kills = "\n1s kill 9999".repeat(failures);
        let text = format!("-\n1\n2s\n-\n2s\n0s protocol flooding@1 over swim@1\n0s new 3{kills}");
        let mut session = Session::opened(LoadedRun::link(&sealed(&text)).expect("it opens"));
        let crate::runs::session::Progress::Stuck(said) = session.advance(&|| false) else {
            panic!("the command fails");
        };
        let both = ["made with version 1 of swim", "9999"];
        assert!(both.iter().all(|note| said.contains(note)), "{said}");
        assert_eq!(session.notes.len(), 2, "{:?}", session.notes);
    }
}

// -- links --

#[test]
fn a_link_to_a_built_in_scenario_has_its_title_story_and_index() {
    let scenario = &SCENARIOS[2];
    let mut room = scenario.script().begin(Some(Seed(9)), &[]).expect("good");
    room.set_up().expect("good");
    pass(&mut room, ms(2_000));
    room.simulation
        .apply(&command("freeze"))
        .expect("they are up");
    let run = room.simulation;
    let link = Link::to(&run.recording(), Extent::Moment, Some(8002)).encode();

    let opened = LoadedRun::link(&link).expect("a good link");
    let script = scenario.script();
    assert_eq!((opened.title, opened.story), (script.title, script.story));
    assert_eq!(opened.scenario, Some(2));
    assert_eq!(opened.moment, Some(run.moment()));
    assert_eq!(opened.selected, Some(8002));

    let opened = LoadedRun::link(&link).expect("a good link");
    assert_eq!(opened.beginning.simulation.now(), SimTime::ZERO);
    assert_eq!(
        opened.beginning.waiting().count(),
        1,
        "the freeze is to come"
    );
    assert_same(&run_to(&opened, run.moment()), &run);
}

#[test]
fn a_stored_run_of_a_former_scenario_keeps_the_story_of_that_edition() {
    let link = Link {
        scenario: Some(FORMER[0]),
        ..Link::to(&Recording::new(SEED), Extent::Setup, None)
    };
    let script = FORMER[0].script();
    let mut opened = LoadedRun::link(&link.encode()).expect("a good link");

    // It was stored while its scenario was offered, so without a story.
    opened.retitle(&script.title, &[]);
    assert_eq!((opened.title, opened.story), (script.title, script.story));
}

#[test]
fn a_stored_run_with_the_title_of_a_scenario_keeps_its_own_story() {
    let session = Session::scenario(2, None).expect("a scenario");
    let link = session.link(Extent::Setup, None);
    let mut opened = LoadedRun::link(&link).expect("a good link");
    assert_eq!(opened.scenario, Some(2));

    opened.retitle(&session.title, &["Mine.".to_owned()]);
    assert_eq!(opened.story, ["Mine."]);
    assert_eq!(opened.scenario, None);
}

#[test]
fn a_link_to_an_own_run_is_titled_as_a_link() {
    let run = finished("seed 3\nnew 3\nrun 1s\nkill 8001\nrun 1s");
    let link = Link::to(&run.recording(), Extent::Commands, Some(8001)).encode();
    let opened = LoadedRun::link(&link).expect("a good link");
    assert_eq!(opened.title, "A run from a link");
    assert_eq!((opened.story.len(), opened.scenario), (0, None));
    assert_eq!((opened.moment, opened.selected), (None, None));
    assert_eq!(opened.beginning.simulation.members().len(), 3);
    assert_same(&run_to(&opened, run.moment()), &run);
}

#[test]
fn an_invalid_link_is_refused_with_the_reason() {
    let link = |text: &str| Link::decode(text).map(|_| ()).map_err(|e| e.0);
    for text in ["", "hello", "w1.x", "w4.LQox.00000000", "w1.LQox.00000000"] {
        let why = LoadedRun::link(text).map(|_| ());
        assert!(why.is_err(), "{text} was opened");
        assert_eq!(why, link(text));
    }
    let mut recording = finished("new 2").recording();
    recording.commands[0].command = command("stop");
    let impossible = Link::to(&recording, Extent::Commands, None).encode();
    assert_eq!(
        LoadedRun::link(&impossible).map(|_| ()),
        Err("the link cannot be opened: stop: the room is empty; try new 12".to_owned())
    );
}

// -- recordings --

#[test]
fn a_recording_opens_at_the_start_with_its_commands_still_to_come() {
    let run = finished(FILE);
    let json = run.recording().to_json();
    for text in [
        json.clone(),
        format!("\u{feff}{json}"),
        format!(" \r\n\t{json}\n"),
    ] {
        let opened = LoadedRun::file("five.json", &text).expect("a good recording");
        assert_eq!(opened.title, "five.json");
        assert_eq!((opened.story.len(), opened.scenario), (0, None));
        assert_eq!((opened.moment, opened.selected), (None, None));
        assert_eq!(opened.beginning.simulation.now(), SimTime::ZERO);
        assert_eq!(opened.beginning.simulation.members().len(), 5);
        assert_eq!(
            opened.beginning.waiting().count(),
            2,
            "the kill and the book"
        );
        assert_same(&run_to(&opened, run.moment()), &run);
    }
}

#[test]
fn an_invalid_recording_is_refused_with_its_name_and_the_reason() {
    let recording = |commands: &str| {
        format!(r#"{{"watercooler": 1, "seed": 1, "commands": [{commands}], "end": "0s"}}"#)
    };
    for (text, sentence) in [
        (
            "{".to_owned(),
            "x.json: this is not a recording of Watercooler: EOF while parsing an object at line 1 column 1",
        ),
        (
            "{\"watercooler\": 1}".to_owned(),
            "x.json: this is not a recording of Watercooler: missing field `seed` at line 1 column 18",
        ),
        (
            recording("\"at 0s kil 8001\""),
            "x.json: command 1 of the recording: there is no command kil; did you mean kill? (column 7)",
        ),
        (
            recording("\"at 0s new 2\", \"at 0s kill 81\""),
            "x.json: kill 81: there is no node on port 81; there are ",
        ),
        (
            recording("\"at 1s new 2\", \"at 0s new 2\""),
            "x.json: command 2 of the recording: it comes before the one above it",
        ),
    ] {
        let why = refused("x.json", &text);
        assert!(why.starts_with(sentence), "{why}");
    }
}

// -- files in the command language --

#[test]
fn a_file_opens_set_up_with_the_rest_still_to_come() {
    let run = finished(FILE);
    for text in [
        FILE.to_owned(),
        format!("\u{feff}{FILE}"),
        FILE.replace('\n', "\r\n"),
    ] {
        let opened = LoadedRun::file("five.txt", &text).expect("a good file");
        assert_eq!(opened.title, "Five in a ring");
        assert_eq!(opened.story, ["A story of two lines.", "And another."]);
        assert_eq!((opened.scenario, opened.moment), (None, None));
        let beginning = &opened.beginning.simulation;
        assert_eq!(
            (beginning.now(), beginning.members().len()),
            (SimTime::ZERO, 5)
        );
        let mut room = opened.beginning.clone();
        room.finish().expect("it can be done");
        assert_same(&room.simulation, &run);
        assert_same(&run_to(&opened, run.moment()), &run);
    }
}

#[test]
fn a_link_of_commands_opens_their_room() {
    let opened = LoadedRun::link("#new%2012;%20loss%2020%").expect("two commands");
    assert_eq!(opened.title, "A run from a link");
    assert_eq!(opened.beginning.simulation.members().len(), 12);
    assert_eq!(opened.beginning.simulation.commands().len(), 2);
    assert_eq!(
        LoadedRun::link("#new 12; los 20%").expect_err("no command"),
        "the link: line 1: there is no command los; did you mean loss? (column 9)"
    );
}

#[test]
fn a_file_without_a_title_is_titled_by_its_name() {
    let opened = LoadedRun::file("mine.txt", "new 3").expect("a good file");
    assert_eq!((opened.title.as_str(), opened.story.len()), ("mine.txt", 0));
    let opened = LoadedRun::file("empty.txt", "").expect("an empty one");
    assert_eq!(opened.title, "empty.txt");
    assert_eq!(opened.beginning.simulation.members().len(), 0);
    let why = LoadedRun::bytes("empty.txt", b"\n").expect_err("nobody meant to open it");
    assert_eq!(
        why,
        "empty.txt: this file is empty; write commands in it, like new 12"
    );
}

#[test]
fn an_invalid_file_is_refused_with_its_name_and_the_line() {
    for (text, sentence) in [
        (
            "new 3\n\nkil 8001",
            "x.txt: line 3: there is no command kil; did you mean kill? (column 1)",
        ),
        (
            "new ada\nkill bob\nrun 5s",
            "x.txt: line 2: there is no node named bob; there is only ada:8001",
        ),
        (
            "run until ada knows bob",
            "x.txt: line 1: there is no node named ada; the room is empty; try new 12",
        ),
    ] {
        assert_eq!(refused("x.txt", text), sentence, "{text}");
    }
    let later = LoadedRun::file("x.txt", "new ada\nrun 5s\nkill tod");
    assert!(
        later.is_ok(),
        "a later command is refused when its time comes"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_file_that_is_too_large_is_not_read() {
    let why = "big is larger than 4 MB, the limit; a run usually has a few kB";
    for filler in ["#", "{", " ", "\u{0}"] {
        assert_eq!(refused("big", &filler.repeat(4_000_001)), why);
    }
    assert_eq!(check_size("big", 4_000_001), Err(why.to_owned()));
    assert_eq!(check_size("big", 4_000_000), Ok(()));
    assert!(check_size("big", u64::MAX).is_err(), "far too large");
    assert_eq!(BYTES_MAX, FILE_BYTES_MAX, "every stored run can be opened");
    assert!(
        LoadedRun::file("big", &format!("#{}\n", "x".repeat(998)).repeat(4_000)).is_ok(),
        "just not too large"
    );
}

// -- saving --

#[test]
fn a_run_is_saved_as_a_file_with_its_title_and_story() {
    let recording = finished("seed 5\nnew ada\nrun 1s").recording();
    let story = ["One.".to_owned(), "Two.".to_owned()];
    assert_eq!(
        to_script("A title", &story, &recording),
        "# A title\n#\n# One.\n#\n# Two.\n\nseed 5\nat 0s new ada\nrun to 1s\n"
    );
    assert_eq!(
        to_script("", &[], &recording),
        "#\n\nseed 5\nat 0s new ada\nrun to 1s\n"
    );
}

#[test]
fn a_saved_file_opens_as_the_same_run_with_the_same_title_and_story() {
    let run = finished(FILE);
    let script = script(FILE);
    let text = to_script(&script.title, &script.story, &run.recording());
    let opened = LoadedRun::file("kept.txt", &text).expect("it was just kept");
    assert_eq!(
        (&opened.title, &opened.story),
        (&script.title, &script.story)
    );
    assert_same(&finished(&text), &run);
}

#[test]
fn neither_title_nor_story_can_inject_a_command() {
    let run = finished("seed 5\nnew ada\nrun 1s");
    for hostile in [
        "Evil\nkill ada",
        "Evil\r\nkill ada\r\n",
        "\r",
        "\n\nseed 9\n",
        "Evil\u{85}kill ada",
        "Evil\u{b}\u{c}kill ada\u{0}\u{1b}[2J\u{7f}",
        "\u{feff}{\"watercooler\": 1}",
        "   # # seed 4  ",
        "{",
    ] {
        let story = [hostile.to_owned(), "An end.".to_owned()];
        let text = to_script(hostile, &story, &run.recording());
        let lines = text
            .split(['\n', '\r'])
            .filter(|line| !line.starts_with('#'));
        let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
        assert_eq!(
            lines,
            ["seed 5", "at 0s new ada", "run to 1s"],
            "{hostile:?}"
        );
        let is_bare = text.chars().all(|c| c == '\n' || !c.is_control());
        assert!(is_bare, "{text:?}");
        assert_same(&finished(&text), &run);
        assert!(!Recording::is_json(&text), "{text:?}");
    }
}
