use super::*;
use crate::simulation::Simulation;
use crate::test_support::{at, give, played};

fn see(run: &Simulation) -> Rc<Snapshot> {
    Snapshotter::default().snapshot(run)
}

#[test]
fn the_progress_of_a_message_follows_the_time() {
    let progress = |now| progress(at(100), at(300), at(now));
    assert_eq!(
        [50, 100, 150, 300, 900].map(progress),
        [0.0, 0.0, 0.25, 1.0, 1.0]
    );
    assert_eq!(
        super::progress(at(100), at(100), at(100)),
        1.0,
        "it takes no time"
    );
}

#[test]
fn faults_have_the_commands_that_undo_them() {
    let text = "new ada:1\nnew bob:2\nnew cyd:3\npartition ada | bob\nisolate cyd\ncut ada -> cyd\nhold bob -> cyd\n\
                order kept\nloss burst 10% 5 from ada\nlatency cities ada <-> bob\nbandwidth 64kB/s to cyd\nduplicate 3%\n";
    let run = &mut played(text);
    let told: Vec<String> = super::faults::faults(run)
        .into_iter()
        .map(|fault| format!("{} / {}", fault.what, fault.undo))
        .collect();
    assert_eq!(
        told,
        [
            "the room is split: 1 and 1 and 1 nodes cannot talk to each other / heal",
            "cyd is isolated / heal",
            "ada → cyd is cut / heal 1 -> 3",
            "bob → cyd is held / release 2 -> 3",
            "latency cities on ada ↔ bob / latency default 1 <-> 2",
            "loss burst 10% 5 on all links from ada / loss default from 1",
            "bandwidth 64kB/s on all links to cyd / bandwidth default to 3",
            "duplicate 3% everywhere / duplicate default",
            "order kept everywhere / order default",
        ]
    );
    let undo = super::faults::faults(run)
        .into_iter()
        .map(|fault| fault.undo);
    // A single `heal` ends the partition and the isolation.
    for line in undo
        .skip(1)
        .filter(|line| line.to_string() != "heal 1 -> 3")
    {
        give(run, &line.to_string());
    }
    assert_eq!(super::faults::faults(run), []);
}

const QUIET: &str = "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nlink ada bob\nrun 1s\nfreeze ada\n\
    run 1s\nthaw ada\nrun 1s\nfreeze bob\nrun 1s\n";

#[test]
fn the_log_of_a_range_has_only_its_own_events() {
    let run = played(QUIET);
    let told = |range: Option<(u64, u64)>, before| -> Vec<String> {
        let second = |n| SimTime::from_micros(n * 1_000_000);
        let filter = LogFilter {
            range: range.map(|(from, until)| (second(from), second(until))),
            before,
            ..LogFilter::default()
        };
        let rows = log(&run, &filter, 100);
        rows.iter()
            .map(|row| format!("{} {}", seconds(row.at), row.sentence))
            .collect()
    };
    assert_eq!(
        told(Some((1, 2)), None),
        ["2.000 s ada was thawed.", "1.000 s ada was frozen."],
        "both ends are in it"
    );
    assert_eq!(told(Some((3, 9)), None), ["3.000 s bob was frozen."]);
    assert_eq!(told(Some((4, 9)), None), [""; 0]);
    let held = run.journal().length() - 2;
    assert_eq!(
        told(Some((1, 3)), Some(held)),
        ["1.000 s ada was frozen."],
        "later entries are held back"
    );
    assert_eq!(told(None, None).len() as u64, run.journal().length());
}

#[test]
fn a_command_is_in_the_log_and_in_the_logs_of_the_nodes_it_names() {
    let run = played(&format!("{QUIET}cut ada -> bob\nslow bob 1s\n"));
    let rows = |node| {
        let filter = LogFilter {
            node,
            ..LogFilter::default()
        };
        let rows = log(&run, &filter, 2);
        rows.iter()
            .map(|row| [&*row.from, &*row.to, &row.said, &row.effect].join("|"))
            .collect::<Vec<_>>()
    };
    let cut = "you||cut ada -> bob|done";
    let slow = "you|bob|slow bob 1s|done";
    assert_eq!(rows(None), [slow, cut]);
    assert_eq!(rows(Some(NodeId(2))), [slow, cut]);
    assert_eq!(
        rows(Some(NodeId(1))),
        [cut, "ada|||thawed"].map(str::to_owned)
    );
    assert_eq!(
        caption(&run, run.journal().length() - 1).0.as_deref(),
        Some("At 4.000 s you slowed bob down to 1s per message.")
    );
}

#[test]
fn a_log_file_has_the_sentences_in_order_of_time() {
    let run = played(QUIET);
    assert_eq!(
        story(&run, "Two", None),
        "Two, seed 1: what happened from 0.000 s to 4.000 s.\n\n\
         At 0.000 s you set gossip to off.\n\
         At 0.000 s you set peers to 0.\n\
         At 0.000 s you set latency to 1s.\n\
         At 0.000 s ada joined on port 1.\n\
         At 0.000 s bob joined on port 2.\n\
         At 0.000 s ada made bob a peer.\n\
         At 0.000 s bob made ada a peer.\n\
         At 1.000 s ada was frozen.\n\
         At 2.000 s ada was thawed.\n\
         At 3.000 s bob was frozen.\n"
    );
    let range = (at(1_500), at(2_000));
    assert_eq!(
        story(&run, "Two", Some(range)),
        "Two, seed 1: what happened from 1.500 s to 2.000 s.\n\nAt 2.000 s ada was thawed.\n"
    );
}

#[test]
fn a_view_has_the_faults_that_the_user_has_set() {
    let run = played(
        "new ada\nnew tod\nslow tod 300ms\ndrift tod -50%\nlie tod ttl\nevery 1s for 500ms slow ada 2s\nrun 1.2s",
    );
    let snapshot = see(&run);

    assert!(
        !snapshot.nodes[0].health.has_faults_by_hand(),
        "a schedule is not the user"
    );
    let tod = snapshot.nodes[1].health.by_hand;
    assert_eq!(tod.slow.to_string(), "300ms");
    assert_eq!(tod.drift.to_string(), "-50%");
    assert_eq!(tod.lie, Some(crate::command::Lie::Ttl));
}

#[test]
fn faults_and_schedules_are_described_in_words() {
    let run = played(
        "set gossip off\nset peers 0\nnew ada:1\nnew tod:2\nlink ada tod\nslow tod 300ms\ndrift tod -50%\n\
         lie tod ttl\nflap tod up 4s down 1s\nevery 1s for 500ms freeze ada\nevery 1s for 500ms slow ada 2s\nrun 1.2s",
    );
    let mut snapshotter = Snapshotter::default();
    let snapshot = snapshotter.snapshot(&run);
    let words = |place: usize| {
        let signs = snapshot.nodes[place].health.signs.iter();
        signs
            .map(|sign| format!("{} {}", sign.word, sign.words))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        words(1),
        [
            "slow needs 300ms for each message",
            "drifts has a wrong clock: its periods are 50% shorter",
            "lies lies: it passes rumors on without counting the link they crossed",
            "flaps loses its connection now and then (schedule 1)",
        ]
    );
    assert_eq!(words(0), ["slow needs 2s for each message"]);
    let ada = &snapshot.nodes[0].health;
    assert_eq!(ada.by, Some(2));
    let states = snapshot.schedules.iter();
    let states = states.map(|it| {
        (
            it.number,
            it.plan.to_string(),
            it.in_force_since,
            it.next_at,
        )
    });
    let since = Some(at(1_000));
    let next = at(2_000);
    assert_eq!(
        states.collect::<Vec<_>>(),
        [
            (1, "flap tod up 4s down 1s".to_owned(), None, at(4_000)),
            (2, "every 1s for 500ms freeze ada".to_owned(), since, next),
            (3, "every 1s for 500ms slow ada 2s".to_owned(), since, next),
        ]
    );
    // An unchanged list keeps its `Rc`, and the end of a schedule shows.
    assert!(Rc::ptr_eq(
        &snapshotter.snapshot(&run).nodes[0],
        &snapshot.nodes[0]
    ));
    let mut run = run;
    give(&mut run, "calm");
    let calm = snapshotter.snapshot(&run);
    assert_eq!(calm.schedules.len(), 0);
    assert_eq!(calm.nodes[0].health.signs, []);
    assert_eq!(
        calm.nodes[1].health.signs.len(),
        3,
        "the user's faults remain"
    );
}

/// Returns a room after these commands.
fn room(lines: &str) -> Simulation {
    played(&format!(
        "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nnew cyd:3\nlink ada bob\nlink bob cyd\n{lines}"
    ))
}

const RUMOR: &str = "send ada \
    {\"uuid\": \"x\", \"address\": \"9.9.9.9\", \"port\": 9, \"version\": 1, \"ttl\": 8, \"payload\": \"Dune\"}\n";

/// Returns the distance that each message has covered, in hundredths, and whether it is lost, held, or a copy.
fn dots(run: &Simulation) -> Vec<(u32, bool, bool, bool)> {
    let dots = frame(run, SimTime::ZERO).dots;
    let hundredths = |dot: &Dot| (dot.progress * 100.0).round() as u32;
    let dots = dots.iter();
    dots.map(|dot| (hundredths(dot), dot.is_lost, dot.is_held, dot.is_copy))
        .collect()
}

#[test]
fn a_held_message_does_not_move_and_is_lost_where_it_was_dropped() {
    let held = format!("{RUMOR}run 250ms\nhold ada -> bob\nrun 3s\n");
    assert_eq!(dots(&room(&held)), [(25, false, true, false)]);
    assert_eq!(
        dots(&room(&format!("{held}message 2 drop\n"))),
        [(25, true, false, false)]
    );
    let released = format!("{held}release ada -> bob\nrun 250ms\n");
    assert_eq!(dots(&room(&released)), [(50, false, false, false)]);
    assert_eq!(
        dots(&room(&format!("{released}message 2 drop\nrun 100ms\n"))),
        [(50, true, false, false)]
    );
}

#[test]
fn a_second_copy_looks_different_from_the_first() {
    let run = room(&format!("duplicate 100%\n{RUMOR}run 500ms\n"));
    assert_eq!(
        dots(&run),
        [(50, false, false, false), (50, false, false, true)]
    );
}

#[test]
fn links_are_marked_with_the_faults_of_both_directions() {
    let run = room("cut bob -> ada\nhold bob -> cyd\nlatency 3s cyd -> bob\nlink ada cyd\n");
    let snapshot = see(&run);
    assert_eq!(*snapshot.links, [(0, 1, true), (0, 2, true), (1, 2, true)]);
    let told = snapshot.marks.iter().flat_map(|mark| {
        mark.ways.iter().map(|way| {
            let cut = u8::from(way.is_cut);
            let held = u8::from(way.is_held);
            let latency = way.latency.as_deref().unwrap_or("usual");
            format!("{} {cut} {held} {latency}", mark.link)
        })
    });
    let told: Vec<String> = told.collect();
    assert_eq!(
        told,
        ["0 0 0 usual", "0 1 0 usual", "2 0 1 usual", "2 0 0 3s"]
    );
    assert!(snapshot.marks[0].is_cut() && !snapshot.marks[0].is_held());
    assert!(snapshot.marks[1].is_held() && snapshot.marks[1].is_slow());
    let run = room("latency 3s cyd -> bob\n");
    let marks = &see(&run).marks;
    assert!(marks.len() == 1 && marks[0].is_slow(), "{marks:?}");
}

#[test]
fn the_sides_are_known_while_there_is_a_partition() {
    let sides = |lines| see(&room(lines)).sides.to_vec();
    assert_eq!(sides("partition bob | ada\n"), [1, 0, 2]);
    assert_eq!(sides("partition bob | ada,cyd\n"), [1, 0, 1]);
    assert!(sides("cut ada -> bob\n").is_empty());
}

#[test]
fn an_empty_room_has_no_links() {
    let mut snapshotter = Snapshotter::default();
    let before = snapshotter.snapshot(&room("cut ada -> bob\n"));
    assert!(!before.links.is_empty());
    let empty = Simulation::new(crate::base::rng::Seed(1));
    let snapshot = snapshotter.snapshot(&empty);
    assert!(snapshot.links.is_empty() && snapshot.marks.is_empty());
}

#[test]
fn links_are_computed_only_when_peers_have_changed() {
    let mut run = played("set peers 0\nnew 30");
    let mut snapshotter = Snapshotter::default();
    assert!(snapshotter.update_peers(&run));
    run.run_until(at(9_000), u64::MAX);
    assert!(run.events() > 1_000, "nothing happened");
    assert!(!snapshotter.update_peers(&run));
    assert!(!snapshotter.update_peers(&run.clone()), "a copy shares it");
    for line in [
        "link 8001 8015",
        "unlink 8001 8015",
        "remove 8030",
        "new zed:81",
        "protocol flooding over everyone",
        "protocol flooding over introducer",
    ] {
        give(&mut run, line);
        assert!(snapshotter.update_peers(&run), "{line}");
        assert!(!snapshotter.update_peers(&run), "{line}");
    }
}

#[test]
fn links_are_found_in_any_order_of_the_nodes() {
    // Later nodes have smaller ids, and not all peers are mutual.
    let mut run = played(
        "set topology random 2\nset peers 5\nnew 20\nnew a:90\nnew b:80 join 8003\nnew c:70 join a\nrun 4s",
    );
    for line in ["remove 8007", "new d:60 join c", "kill 8002"] {
        give(&mut run, line);
    }
    let members = run.members();
    let knows = |a: usize, b: usize| {
        let ids = members.ids();
        let node = members.get(ids[a]).map(|member| &member.node);
        node.is_some_and(|node| node.peers().contains(&ids[b]))
    };
    let mut all = Vec::new();
    for a in 0..members.len() {
        for b in 0..members.len() {
            if knows(a, b) && (a < b || !knows(b, a)) {
                all.push((a, b, knows(b, a)));
            }
        }
    }
    let mut links = super::links::links(&run);
    links.sort_unstable();
    assert_eq!(links, all);
    assert!(all.iter().any(|(_, _, both)| !both), "all know each other");
    assert!(all.len() > 40, "{}", all.len());
}

#[test]
fn the_facts_of_a_node_begin_with_the_most_telling() {
    let room = "set gossip 1s\nset topology complete\nlatency 50ms\nnew 5\n";
    for (protocol, says) in [
        (
            "gossipsub over swim",
            "its mesh has 3 peers, thinks 1 is dead, thinks 3 are alive",
        ),
        ("mail over swim", "thinks 1 is dead, thinks 3 are alive"),
    ] {
        let run = played(&format!("protocol {protocol}\n{room}kill 8005\nrun 30s"));
        let snapshot = see(&run);
        let facts = snapshot.nodes[0].facts.iter();
        let facts: Vec<String> = facts.map(|(what, fact)| format!("{what} {fact}")).collect();
        assert_eq!(facts.join(", "), says);
    }
}
