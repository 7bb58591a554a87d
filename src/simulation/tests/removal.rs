//! Tests of nodes that leave for good, and of new nodes on their ports.

use super::*;
use crate::command::NODES_EVER_MAX;

/// Three nodes in a line, with a latency of 100 ms, that do not gossip.
const LINE: &str = "set gossip off\nset topology line\nset peers 0\nlatency 100ms\nnew ada:1 book \"Dune\"\n\
    new tod:2 book \"Emma\"\nnew flo:3 book \"Walden\"\nlink ada tod\nlink tod flo";

const ADA: NodeId = NodeId(1);
const TOD: NodeId = NodeId(2);
const FLO: NodeId = NodeId(3);

/// Injects a rumor at a node.
fn send(run: &mut Simulation, to: &str, uuid: &str) {
    run.play(&format!("send {to} {}", rumor(uuid, 1, 9)));
}

/// Returns the outcome of each message: its number, a word, and the node concerned.
fn fates(run: &Simulation) -> Vec<(u64, &'static str, NodeId)> {
    let fate = |entry: Entry| match entry.what {
        EventKind::Heard { transit, .. } => Some((transit.number, "heard", entry.node)),
        EventKind::Dead(transit, _) => Some((transit.number, "dead", entry.node)),
        EventKind::Cut(transit, _) => Some((transit.number, "cut", entry.node)),
        _ => None,
    };
    entries(run).into_iter().filter_map(fate).collect()
}

#[test]
fn the_name_and_port_of_a_removed_node_are_free() {
    let mut run = room(&format!("{LINE}\nrun 1s\nremove tod"));
    assert_eq!((run.summary().nodes, run.summary().up), (2, 2));
    run.play("new tod:7\nnew eve:2\nkill tod\nkill 2");
    let port_of = |run: &Simulation, name| {
        let id = run.directory().named(name).expect(name);
        run.directory().address(id).1
    };
    assert_eq!((port_of(&run, "tod"), port_of(&run, "eve")), (7, 2));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn nodes_can_be_replaced_up_to_a_bound() {
    let mut run = room("new 5\nrun 1s\nremove all");
    assert_sound(&run);
    assert_eq!(run.coverage().pairs(), (0, 0));
    run.play("new 5\nrun 30s");
    assert_sound(&run);
    assert!(run.coverage().is_complete(), "{:?}", run.coverage().pairs());
    // Simulates a run that has had many more nodes.
    let directory = Rc::make_mut(&mut run.directory);
    let mut id = NodeId(9);
    while directory.ever() < NODES_EVER_MAX as usize - 1 {
        directory.add_node(id, &format!("n{}", directory.ever()));
        directory.leave(&[id]);
        id = id.successor();
    }
    run.play("new 1");
    assert_eq!(
        run.refused("new 1"),
        "this run has had 20000 nodes, and the limit is 20000; start a new run"
    );
}

#[test]
fn messages_to_a_removed_node_do_not_reach_a_new_node_on_its_port() {
    let mut run = room(LINE);
    send(&mut run, "ada", "r");
    run.play("run 50ms\nremove tod\nnew eve:2\nlink ada eve");
    let eve = run.directory().named("eve").expect("she is there");
    assert_sound(&run);
    run.play("run 1s");
    assert_eq!(fates(&run), [(1, "heard", ADA), (2, "dead", TOD)]);
    send(&mut run, "ada", "s");
    run.play("run 1s");
    assert_eq!(
        fates(&run)[2..],
        [(3, "heard", ADA), (4, "dead", TOD), (5, "heard", eve)],
        "ada has both for peers, and knows which is which"
    );
    assert_sound(&run);
    assert_eq!(run.network().tally().dead, 2);
}

#[test]
fn messages_waiting_for_a_removed_node_are_lost_and_counted() {
    let mut run = room(LINE);
    run.play("freeze tod");
    send(&mut run, "tod", "r");
    run.play("remove tod");
    let left = EventKind::Left {
        waiting: 1,
        was_up: true,
    };
    assert_eq!(entries(&run).pop().map(|e| e.what), Some(left));
    assert_sound(&run);
    assert_eq!(run.network().tally().dead, 1);
    let mut run = room(LINE);
    run.play("slow tod 1s");
    send(&mut run, "tod", "r");
    send(&mut run, "tod", "s");
    run.play("remove tod");
    assert_eq!(run.network().tally().dead, 2, "those in its queue too");
    run.play("run 5s");
    assert_sound(&run);
}

#[test]
fn rumors_of_a_removed_node_still_spread() {
    let mut run = room(LINE);
    run.play("set gossip 1s\nrun 1s\nset gossip off\nbook tod \"Dune\"\nset gossip 10ms\nrun 10ms\nremove tod\nset gossip off",
    );
    let row = |run: &Simulation, id: NodeId| {
        let row = run.members().get(id)?.node.books().get(TOD)?;
        Some((run.directory().title(row.book).to_string(), row.version))
    };
    let flights = run.network().flights_unsorted();
    assert!(
        flights.filter(|f| f.from == Some(TOD)).count() > 0,
        "it has spoken"
    );
    run.play("run 1s");
    for id in [ADA, FLO] {
        assert_eq!(row(&run, id), Some(("Dune".to_owned(), 2)));
        assert!(member(&run, id.0).node.peers().contains(&TOD));
    }
    assert!(run.directory().has_left(TOD));
    assert_sound(&run);
}

#[test]
fn a_new_node_on_an_old_port_is_news_to_all() {
    let mut run = room(LINE);
    run.play("book tod \"Dune\"\nbook tod \"Emma\"\nset gossip 500ms\nrun 3s\nremove tod\nnew eve:2 book \"Walden\" \
        join ada\nlink eve flo\nrun 3s",
    );
    let eve = run.directory().named("eve").expect("she is there");
    assert_eq!(eve.port(), Some(2));
    for id in [ADA, FLO] {
        let books = run.members().get(id).expect("it is there").node.books();
        assert_eq!(books.get(eve).map(|row| row.version), Some(1), "her first");
        assert_eq!(books.get(TOD).map(|row| row.version), Some(3), "its last");
    }
    assert!(run.coverage().is_complete(), "{:?}", run.coverage().pairs());
    assert_sound(&run);
    // A port in a message written by hand refers to its current node.
    let about = r#"{"uuid": "z", "address": "127.0.0.1", "port": 2, "version": 9, "ttl": 1, "payload": "Emma"}"#;
    run.play(&format!("send ada {about}"));
    let heard = entries(&run)
        .into_iter()
        .rev()
        .find_map(|entry| match entry.what {
            EventKind::Heard { message, .. } => Some(message.origin),
            _ => None,
        });
    assert_eq!(heard, Some(eve));
}

#[test]
fn a_new_node_on_an_old_port_has_new_random_draws() {
    let mut run = room("set repick 300ms\nset topology random 2\nnew 6\nrun 2s");
    let said = |run: &Simulation, from: u64| -> BTreeSet<uuid::Uuid> {
        let since = (from..run.journal().length()).filter_map(|number| {
            match &run.journal().get(number)?.what {
                EventKind::Gossiped { message, .. } => Some(message.uuid),
                _ => None,
            }
        });
        since.collect()
    };
    let before = said(&run, 0);
    run.play("remove all");
    let length = run.journal().length();
    run.play("new 6\nrun 2s");
    let after = said(&run, length);
    assert!(before.len() > 3 && after.len() > 3);
    assert!(before.is_disjoint(&after), "a message id is used twice");
    let first: Vec<NodeId> = (8001..8007).map(NodeId).collect();
    assert_eq!(run.gone().ids(), first);
    assert_eq!(
        run.members().ids(),
        first.iter().map(|id| id.successor()).collect::<Vec<_>>()
    );
    // Removing a node does not change the random draws of others.
    let alone = |lines: &str| {
        let mut run = room(&format!("new 3\n{lines}"));
        run.play("new zoe:99 join 8001\nrun 3s");
        said(&run, 0)
            .into_iter()
            .filter(|uuid| {
                (0..50).any(|nth| crate::node::identity(Seed(7), NodeId(99), nth) == *uuid)
            })
            .collect::<BTreeSet<_>>()
    };
    assert_eq!(alone(""), alone("new x:700\nremove x\nnew y:700\nremove y"));
}

#[test]
fn cuts_holds_and_settings_of_a_removed_node_are_removed() {
    let mut run = room(LINE);
    run.play("isolate tod\ncut ada -> tod\nloss 50% from tod\nlatency 9s tod -> flo\nheal ada -> tod\nheal\n\
        hold ada -> tod\nhold tod -> flo");
    send(&mut run, "ada", "r");
    send(&mut run, "tod", "s");
    run.play("run 1s");
    assert_eq!(
        run.network()
            .flights_unsorted()
            .filter(|f| f.is_held())
            .count(),
        2
    );
    run.play("cut flo -> tod\npartition ada | tod | flo\nremove tod");
    assert_eq!(run.network().holds(), []);
    let links = &run.network().links;
    assert_eq!((links.cuts.ways(), links.special().count()), (&[][..], 0));
    assert_eq!(links.cuts.group(TOD), None);
    assert!(
        run.network().flights_unsorted().all(|f| !f.is_held()),
        "they go on"
    );
    run.play("heal\nrun 10s");
    assert_sound(&run);
    assert_eq!(run.network().in_flight(), 0);
}

#[test]
fn a_schedule_has_no_effect_until_its_removed_node_is_replaced() {
    let mut run = room(LINE);
    run.play("every 1s for 500ms freeze tod\nevery 1s for 500ms hold ada -> tod\nevery 1s for 500ms latency 1s ada -> \
        tod\nrun 1200ms\nremove tod",
    );
    assert_eq!(run.network().held_by(), []);
    run.play("run 3s");
    let in_vain: Vec<u64> = run.schedules().all().iter().map(|s| s.in_vain).collect();
    assert_eq!(in_vain, [3, 3, 3]);
    assert_eq!(run.network().links.special().count(), 0);
    run.play("new tod:2\nrun 1s");
    let tod = run.directory().named("tod").expect("it is there");
    assert_eq!(
        run.members().get(tod).map(|m| m.status),
        Some(Status::Frozen)
    );
    let in_vain: Vec<u64> = run.schedules().all().iter().map(|s| s.in_vain).collect();
    assert_eq!(in_vain, [3, 3, 3]);
    assert_sound(&run);
    let churned = room("churn 1000/s down 100ms\nnew 5\nrun 50ms\nremove all\nnew 5\nrun 3s");
    assert_sound(&churned);
}

#[test]
fn dead_nodes_and_liars_can_be_removed() {
    let mut run = room(&format!(
        "{LINE}\nlie tod version\nset gossip 300ms\nrun 2s\nkill tod\nrun 1s\nremove tod"
    ));
    let left = EventKind::Left {
        waiting: 0,
        was_up: false,
    };
    assert_eq!(entries(&run).pop().map(|e| e.what), Some(left));
    run.play("new tod:2 join ada\nrun 2s");
    assert_sound(&run);
    let health = member(&run, id(&run, "tod").0).health.faults();
    assert_eq!(health, FaultSet::default(), "another machine");
}

#[test]
fn the_journal_of_a_removed_node_is_still_available() {
    let mut run = room(LINE);
    send(&mut run, "tod", "r");
    send(&mut run, "ada", "s");
    run.play("remove tod\nrun 1s");
    let of_tod: Vec<EventKind> = run
        .journal()
        .of_node(run.last_entry(TOD))
        .map(|(_, entry)| entry.what.clone())
        .collect();
    assert!(matches!(of_tod[0], EventKind::Dead(..)), "{of_tod:?}");
    assert_eq!(
        of_tod[1],
        EventKind::Left {
            waiting: 0,
            was_up: true
        }
    );
    assert!(matches!(of_tod[2], EventKind::Heard { .. }));
    assert_eq!(of_tod.last(), Some(&EventKind::Created));
    assert_eq!(run.favourite_of(TOD).map(|(_, version)| version), Some(1));
    let again = Simulation::replay(&run.recording()).expect("it was recorded");
    assert_eq!(again.fingerprint(), run.fingerprint());
}
