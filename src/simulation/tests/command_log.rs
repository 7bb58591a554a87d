//! Checks that the journal shows every change made to a run.

use super::*;
use crate::simulation::journal::{NAMED_MAX, NOBODY};

/// Three nodes that know each other and do not gossip, with a message in flight from ada to tod.
const ROOM: &str = "set gossip off\nset topology complete\nset peers 0\nlatency 100ms\nnew ada:1\nnew tod:2\n\
    new flo:3\nlink ada tod\nlink tod flo\n\
    send ada {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}";

/// Returns the journal from entry `since` on, each entry as `node, event`.
fn told_since(run: &Simulation, since: u64) -> Vec<String> {
    let entries = (since..run.journal().length()).filter_map(|number| run.journal().get(number));
    entries
        .map(|entry| {
            let whose = run.directory().name(entry.node).cloned();
            let whose = whose.unwrap_or_else(|| Rc::from("-"));
            match &entry.what {
                EventKind::Commanded(line) => format!("{whose}, by hand: {}", line.command),
                EventKind::Scheduled(deed) => {
                    format!("{whose}, by schedule: {}", deed.line.command)
                }
                what => format!("{whose}, {what:?}"),
            }
        })
        .collect()
}

/// Applies the given lines, and returns the journal entries of the last one.
fn told(before: &str, line: &str) -> Vec<String> {
    let mut run = room(&format!("{ROOM}\n{before}"));
    let since = run.journal().length();
    run.play(line);
    told_since(&run, since)
}

#[test]
fn a_command_without_other_entries_is_logged_as_written() {
    for (before, line, whose) in [
        ("", "cut ada -> tod", "-"),
        ("", "cut ada <-> tod", "-"),
        ("", "isolate tod", "tod"),
        ("", "partition ada | tod,flo", "-"),
        ("cut ada -> tod", "heal ada -> tod", "-"),
        ("cut ada -> tod", "heal", "-"),
        ("", "hold ada -> tod", "-"),
        ("hold ada -> tod", "release ada -> tod", "-"),
        ("", "loss 10%", "-"),
        ("", "loss 10% to tod", "tod"),
        ("", "loss 10% from tod", "tod"),
        ("", "loss 10% ada -> tod", "-"),
        ("loss 10%", "loss default", "-"),
        ("", "latency uniform 20ms..200ms", "-"),
        ("", "duplicate 2%", "-"),
        ("", "bandwidth 10kB/s", "-"),
        ("", "order kept", "-"),
        ("", "place tod tokyo", "tod"),
        ("", "place all tokyo", "-"),
        ("", "set ttl 3", "-"),
        ("", "set gossip 1s", "-"),
        ("", "set repick 1s", "-"),
        ("", "set cache 10", "-"),
        ("", "set peers 5", "-"),
        ("", "set topology ring", "-"),
        ("", "slow tod 200ms", "tod"),
        ("", "slow all 200ms", "-"),
        ("", "drift tod +10%", "tod"),
        ("", "lie tod version", "tod"),
        ("", "every 10s for 3s partition ada | tod", "-"),
        ("", "every 10s for 3s kill tod", "tod"),
        ("", "flap tod up 4s down 1s", "tod"),
        ("", "flap ada -> tod up 4s down 1s", "-"),
        ("", "churn 6/min down 2s", "-"),
        ("churn 6/min down 2s", "calm 1", "-"),
    ] {
        let expected = format!("{whose}, by hand: {}", command(line));
        assert_eq!(told(before, line), [expected], "{line}");
    }
}

#[test]
fn a_command_with_other_entries_is_not_logged_twice() {
    for (before, line) in [
        ("", "new jimmy:81"),
        ("", "new 2"),
        ("", "kill tod"),
        ("", "stop"),
        ("kill tod", "restart tod"),
        ("", "freeze tod"),
        ("", "freeze"),
        ("freeze", "thaw"),
        ("", "book tod Walden"),
        ("", "join tod ada"),
        ("", "link ada flo"),
        ("", "unlink ada tod"),
        (
            "",
            "send tod {\"uuid\": \"b2\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}",
        ),
        ("", "message 2 drop"),
        ("", "message 2 delay 1s"),
        ("", "message 2 duplicate"),
        ("", "message 2 hold"),
    ] {
        let told = told(before, line);
        assert!(!told.is_empty(), "{line} leaves no trace");
        assert!(
            told.iter().all(|told| !told.contains("by hand")),
            "{line}: {told:?}"
        );
    }
}

#[test]
fn taking_a_node_over_from_a_schedule_is_logged() {
    assert_eq!(
        told("every 1s for 500ms freeze tod\nrun 1.2s", "freeze tod"),
        ["tod, by hand: freeze tod"]
    );
}

#[test]
fn calm_is_logged_before_its_effects() {
    assert_eq!(
        told("every 1s for 500ms isolate tod\nrun 1.2s", "calm"),
        ["-, by hand: calm", "tod, by schedule: isolate tod"]
    );
}

#[test]
fn refused_commands_are_not_logged() {
    let mut run = room(ROOM);
    let since = run.journal().length();
    run.refused("heal");
    assert_eq!(told_since(&run, since), [""; 0]);
}

#[test]
fn an_entry_names_the_nodes_of_its_command_up_to_a_limit() {
    let mut run = room(ROOM);
    let line = |run: &Simulation| {
        let (_, entry) = run.journal().latest_first().next().expect("an entry");
        let line = entry.what.line().expect("a command").clone();
        (line.nodes, line.ways)
    };
    let ada = NodeId(1);
    let tod = NodeId(2);
    run.play("cut tod <-> ada");
    assert_eq!(line(&run), (vec![ada, tod], vec![(tod, ada), (ada, tod)]));
    run.play("every 10s for 5s hold ada -> tod");
    assert_eq!(line(&run), (vec![ada, tod], vec![(ada, tod)]));
    run.play("loss 10% to tod");
    assert_eq!(line(&run), (vec![tod], vec![]));
    run.play("loss 10%");
    assert_eq!(line(&run), (vec![], vec![]));

    let count = NAMED_MAX + 1;
    let mut run = room(&format!("set gossip off\nnew {count}"));
    let ports = |from: usize, to: usize| {
        let ports: Vec<String> = (from..=to).map(|n| (8_000 + n).to_string()).collect();
        ports.join(",")
    };
    run.play(&format!("partition {} | 8002", ports(3, NAMED_MAX + 1)));
    assert_eq!(line(&run).0.len(), NAMED_MAX);
    run.play(&format!("partition 8001 | {}", ports(2, NAMED_MAX + 1)));
    assert_eq!(line(&run), (vec![], vec![]));
    assert_eq!(
        run.journal().latest_first().next().map(|(_, e)| e.node),
        Some(NOBODY)
    );
}
