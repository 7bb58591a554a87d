//! Whole searches for planted bugs, and the library's call.

use std::cell::Cell;
use std::rc::Rc;

use crate::search::{Faults, Search};
use crate::{Bug, BugSearch, CustomPacket, CustomProtocol, Host, NodeId, Room, Seed};

use planted::{Code, PLANTED, Planted, Token, commands};

#[path = "../../tests/bugs/planted.rs"]
mod planted;

fn planted(name: &str) -> &'static Planted {
    let mut all = PLANTED.iter();
    all.find(|planted| planted.name == name).expect(name)
}

/// Returns the bug that some lines show with a planted protocol; `None` also if they cannot be judged.
fn shown(planted: &Planted, seed: &str, protocol: &str, lines: &str) -> Option<Bug> {
    let scenario = format!("{seed}\n{protocol}{lines}");
    match planted.protocol {
        Code::Script(_) => Search::of_single_run(&scenario).ok()?.run_to_end().bug,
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
            Code::Rust(_) => String::new(),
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
        assert!((3..=16).contains(&bug.explanation().len()), "{bug}");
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
        include_str!("../../protocols/anti-entropy.rhai"),
        include_str!("../../tests/protocols/solution.rhai"),
        include_str!("../../tests/bugs/slow-but-right.rhai"),
    ] {
        let search = Search::of_script(code, Faults::default(), 60, Seed(1));
        let search = search.expect("a script").run_to_end();
        assert_eq!(search.bug.map(|bug| bug.to_string()), None);
        assert!(search.tried.runs() == 60 && search.tried.is_conclusive());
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
    let path = format!("{}/target/tmp/bugs/once.svg", env!("CARGO_MANIFEST_DIR"));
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
 4. Kiran never learns that Ivo likes A Farewell to Arms (version 1), even after 113 minutes without a fault. CAUSE

# A test for this bug: the nodes never agree

protocol custom@1 once
new 2
message 1 of ivo -> kiran drop
run to 62s
# expect: no bug

Its diagram is in FILE.
"#;
    let cause = "1 message was lost on the way to Kiran.";
    assert_eq!(
        *text,
        expected.replace("FILE", &path).replace("CAUSE", cause)
    );
    let diagram = std::fs::read_to_string(&path).expect("a diagram");
    assert!(
        diagram.contains("2 lanes, 2 messages")
            && diagram.contains(">From then on Ivo sends Kiran nothing.<"),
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
    let lacking = "1 message was lost on the way to kiran";
    assert!(stuck.sentence.contains(lacking), "{stuck}");
    assert_eq!(room.now().as_micros(), 2_062_000_000);
}

/// Returns the text with which a search panics.
fn panic_of(search: impl FnOnce()) -> String {
    let panic = std::panic::catch_unwind(std::panic::AssertUnwindSafe(search));
    *panic.expect_err("it fails").downcast().expect("a text")
}

#[test]
fn a_scenario_of_your_own_runs_with_your_protocol_and_settings() {
    let search = BugSearch::new(Once::default());
    assert!(
        search
            .run_scenario("new 2; message 1 of 8001 -> 8002 drop")
            .is_err()
    );
    let sparse = search
        .clone()
        .settings("set topology line")
        .run_scenario("new 3");
    assert_eq!(sparse.map_err(|bug| bug.nodes()), Err(3));
    assert!(search.run_scenario("new 3").is_ok());
    let other = panic_of(|| drop(search.run_scenario("protocol anti-entropy; new 3")));
    assert!(other.contains("another protocol than yours"), "{other}");
}

/// Does something with the number of rounds that all its copies have had.
#[derive(Clone, Debug)]
struct Sharing(Rc<Cell<u64>>, fn(u64, &mut Host<'_, '_>));

impl CustomProtocol for Sharing {
    fn name(&self) -> &str {
        "sharing"
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        self.1(self.0.replace(self.0.get() + 1), node);
    }
}

#[test]
fn a_protocol_that_does_not_repeat_its_runs_never_passes() {
    // Before its first run, the search watches quiet rooms for 72,000 rounds in all.
    let once = Sharing(Rc::default(), |rounds, _| assert_ne!(rounds, 72_100));
    let text = panic_of(|| BugSearch::new(once).without_agreement().assert_no_bug());
    let failed =
        "cannot tell: The last run failed (\"The protocol panics\"), but not when it was repeated.";
    assert!(text.starts_with(failed), "{text}");

    let varying = Sharing(Rc::default(), |rounds, node| {
        node.send(
            node.peers()[0],
            CustomPacket::new("count").with_data(rounds.to_le_bytes()),
        );
    });
    let bug = BugSearch::new(varying)
        .run_scenario("new 2")
        .expect_err("nobody tells anything");
    assert!(
        bug.explanation()[1].contains("does not give the same run twice"),
        "{bug}"
    );
}

#[test]
fn a_panic_is_told_with_its_place() {
    let bug = planted("one-answer-too-many").search(1).expect("a bug");
    let text = bug.to_string();
    let (_, place) = text.split_once(" panics at ").expect(&text);
    assert!(place.contains("tests/bugs/planted.rs:"), "{bug}");
}

/// Ivo and Alba ask Kiran for a lock, which Kiran grants once, and once more after a restart.
#[derive(Clone, Debug, Default)]
struct Lock {
    is_granted: bool,
    has_it: bool,
}

impl CustomProtocol for Lock {
    fn name(&self) -> &str {
        "lock"
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        if node.id() != NodeId(8001) && !self.has_it {
            node.send(NodeId(8001), CustomPacket::new("ask"));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        self.has_it |= packet.name == "grant";
        if packet.name == "ask" && !std::mem::replace(&mut self.is_granted, true) {
            node.send(
                from.expect("a node"),
                CustomPacket::new("grant").with_data([7]),
            );
        }
    }
}

#[test]
fn a_broken_rule_is_told_with_the_earlier_messages_that_it_depends_on() {
    let holders = |room: &Room| {
        room.states::<Lock>()
            .filter(|(_, lock)| lock.has_it)
            .count()
    };
    let search = BugSearch::new(Lock::default()).without_agreement();
    let search = search.invariant("one holder", move |room| holders(room) <= 1);
    let bug = search
        .run_scenario("new 3; at 1s kill 8001; at 1s restart 8001")
        .expect_err("two holders");
    for name in ["Ivo", "Alba"] {
        let granted = format!("Kiran sends {name} \"grant\" with the bytes [7].");
        assert!(bug.explanation().contains(&granted), "{bug}");
    }
}

#[test]
fn a_room_gives_the_states_of_its_protocol() {
    let mut room = Room::new(1).with_protocol(Token::default());
    room.tell("new ada\nnew bob\nnew eve\nkill eve")
        .expect("three nodes");
    let has_it = |name| room.state::<Token>(name).map(|token| token.has_it);
    assert_eq!(
        ["ada", "Bob", "8001", "zed"].map(has_it),
        [Some(true), Some(false), Some(true), None]
    );
    let names: Vec<&str> = room.states::<Token>().map(|(name, _)| name).collect();
    assert_eq!(names, ["ada", "bob"]);
    assert!(room.state::<Once>("ada").is_none());
}
