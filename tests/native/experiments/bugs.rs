//! Whole searches for planted bugs, and the library's call.

use watercooler::internal::experiments::bugs::{Faults, Search};
use watercooler::{Bug, BugSearch, CustomPacket, CustomProtocol, Host, Room, Seed};

use planted::{Code, PLANTED, Planted, Token, commands};

#[path = "../../bugs/planted.rs"]
mod planted;

fn planted(name: &str) -> &'static Planted {
    let mut all = PLANTED.iter();
    all.find(|planted| planted.name == name).expect(name)
}

/// Returns the bug that some lines show with a planted protocol; `None` also if they cannot be judged.
fn shown(planted: &Planted, seed: &str, protocol: &str, lines: &str) -> Option<Bug> {
    let scenario = format!("{seed}\n{protocol}{lines}");
    match planted.protocol {
        Code::Script(_) => Search::of_case(&scenario).ok()?.finished().bug,
        Code::Rust(search) => {
            let run = std::panic::catch_unwind(|| search().run_scenario(&scenario).err());
            run.ok()?.map(|bug| *bug)
        }
    }
}

#[test]
fn the_smallest_scenarios_show_their_bugs() {
    for planted in PLANTED {
        let protocol = match planted.protocol {
            Code::Script(code) => format!("script mine\n```\n{code}```\n"),
            Code::Rust(_) => "protocol custom\n".to_owned(),
        };
        let (nodes, lines) = planted.smallest;
        let bug = shown(planted, "", &protocol, lines).expect(planted.name);
        assert_eq!((bug.title(), bug.nodes()), (planted.title, nodes), "{bug}");
    }
}

/// The benchmark searches all of them.
#[test]
fn a_found_bug_is_small_fails_again_and_needs_every_line() {
    for name in [
        "resends-for-ever",
        "counts-answers",
        "complains-for-ever",
        "late-answer",
        "ack-without-version",
        "two-tokens",
        "one-answer-too-many",
    ] {
        let planted = planted(name);
        let bug = planted.search(1).expect(name);
        assert_eq!(bug.title(), planted.title, "{bug}");
        assert!(planted.is_small(&bug), "{}", bug.scenario());
        let (protocol, lines) = commands(&bug);
        let without = |gone: usize| {
            let kept = lines.iter().enumerate().filter(|(place, _)| *place != gone);
            let (seed, rest): (Vec<&str>, Vec<&str>) = kept
                .map(|(_, line)| *line)
                .partition(|line| line.starts_with("seed"));
            shown(planted, &seed.concat(), &protocol, &rest.join("\n"))
        };
        let again = without(usize::MAX).expect(name);
        assert_eq!(again.explanation(), bug.explanation());
        assert!((3..=8).contains(&bug.explanation().len()), "{bug}");
        // The last line only lets time pass.
        for (gone, line) in lines[..lines.len() - 1].iter().enumerate() {
            assert_eq!(without(gone), None, "{name} fails without {line}");
        }
        println!("{name}: {}\n{bug}\n", lines.join("; "));
    }
}

#[test]
fn right_protocols_are_not_accused() {
    for code in [
        include_str!("../../../protocols/anti-entropy.rhai"),
        include_str!("../../scripts/solution.rhai"),
        include_str!("../../bugs/slow-but-right.rhai"),
    ] {
        let search = Search::of_script(code, Faults::default(), 60, Seed(1));
        let search = search.expect("a script").finished();
        assert_eq!(search.bug.map(|bug| bug.to_string()), None);
        assert!(search.tried.runs() == 60 && search.tried.is_telling());
    }
}

/// Tells its peers its favourite once.
#[derive(Clone, Debug, Default)]
struct Once {
    has_told: bool,
}

impl CustomProtocol for Once {
    fn name(&self) -> &str {
        "once"
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        self.news(node);
    }

    fn news(&mut self, node: &mut Host<'_, '_>) {
        self.has_told = true;
        for &peer in node.peers().iter() {
            node.send(peer, CustomPacket::new("news").with_rumors(node.rumors()));
        }
    }
}

#[test]
fn a_test_fails_with_the_explanation_and_the_scenario_and_saves_the_diagram() {
    let path = format!("{}/bugs/once.svg", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_file(&path);
    let search = || {
        BugSearch::new(Once::default())
            .faults("loss")
            .save_diagram(&path)
    };
    let panic = std::panic::catch_unwind(|| search().assert_no_bug()).expect_err("it has a bug");
    let text = panic.downcast_ref::<String>().expect("a text");
    let expected = r#"The nodes never agree:

 1. Kiran and Ivo are peers.
 2. Ivo sends Kiran "news", which says "I like A Farewell to Arms (version 1)", but the message is lost.
 3. From then on Ivo sends Kiran nothing.
 4. Kiran never learns that Ivo likes A Farewell to Arms (version 1), even after 113 minutes without a fault.

# The nodes never agree

protocol custom@1 once
new 2
message 1 of ivo -> kiran drop
run to 62s
# expect: no bug

Its diagram is in FILE.
"#;
    assert_eq!(text.replace(&path, "FILE"), expected);
    let diagram = std::fs::read_to_string(&path).expect("a diagram");
    assert!(
        diagram.contains("<svg") && diagram.contains("2 lanes, 2 messages"),
        "{diagram}"
    );

    // The scenario is an ordinary one.
    let mut room = Room::new(1).with_protocol(Once::default());
    room.tell(search().run().expect_err("a bug").scenario())
        .expect("a scenario");
    assert!(!room.coverage().is_complete());
    let stuck = room
        .run("until converged")
        .expect_err("nobody tells it again");
    let lacking = "kiran lacks ivo's A Farewell to Arms (version 1)";
    assert!(stuck.sentence.contains(lacking), "{stuck}");
    assert_eq!(room.now().as_micros(), 2_062_000_000);
}

#[test]
fn a_room_gives_the_states_of_its_protocol() {
    let mut room = Room::new(1).with_protocol(Token::default());
    room.tell("new ada\nnew bob\nnew eve\nkill eve")
        .expect("three nodes");
    let has_it = |name| room.state::<Token>(name).map(|own| own.has_it);
    assert_eq!(
        ["ada", "bob", "zed"].map(has_it),
        [Some(true), Some(false), None]
    );
    let names: Vec<&str> = room.states::<Token>().map(|(name, _)| name).collect();
    assert_eq!(names, ["ada", "bob"]);
    assert!(room.state::<Once>("ada").is_none());
}
