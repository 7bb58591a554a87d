//! Tests of commands that name many nodes at once: by ranges of ports, and by lists.

use super::*;

/// Five nodes on the ports from 8001 to 8005, of which 8003 has left.
const FIVE: &str = "set gossip off\nset topology line\nset peers 0\nnew 5\nremove 8003";

fn recorded(run: &Simulation) -> String {
    let last = run.commands().last().expect("a command was given");
    last.command.to_string()
}

#[test]
fn a_range_names_the_nodes_that_exist_and_is_recorded_as_such() {
    for (line, then) in [
        ("kill 8001..8004", "kill 8001..8002,8004"),
        ("freeze 8002..8003,8005", "freeze 8002,8005"),
        ("isolate 8001..8005", "isolate 8001..8002,8004..8005"),
        (
            "partition 8001..8003 | 8004..9000",
            "partition 8001..8002 | 8004..8005",
        ),
        (
            "cut 8001..8002 -> 8004..8005",
            "cut 8001..8002 -> 8004..8005",
        ),
        ("hold 8001 <-> 8002..8004", "hold 8001 <-> 8002,8004"),
        ("loss 10% from 8003..8004", "loss 10% from 8004"),
        ("slow 8001..8003 20ms", "slow 8001..8002 20ms"),
        ("link 8001 8002..8005", "link 8001 8002,8004..8005"),
        (
            "every 2s for 1s isolate 8001..8003",
            "every 2s for 1s isolate 8001..8003",
        ),
    ] {
        let mut run = room(&format!("{FIVE}\n{line}"));
        assert_eq!(recorded(&run), then, "{line}");
        let mut again = room(&format!("{FIVE}\n{then}"));
        run.play("run 5s");
        again.play("run 5s");
        assert_eq!(again.recording(), run.recording(), "{line}");
        assert_eq!(again.summary(), run.summary(), "{line}");
    }
}

#[test]
fn a_command_for_several_nodes_applies_to_each_that_it_fits() {
    let status = |run: &Simulation| -> String {
        let all = run.members().iter();
        all.map(|(_, member)| match member.status {
            Status::Up => 'u',
            Status::Frozen => 'f',
            Status::Dead => 'd',
        })
        .collect()
    };
    let mut run = room(FIVE);
    for (line, then) in [
        ("kill 8001..8002", "dduu"),
        ("freeze 8001..8004", "ddfu"),
        ("restart 8001,8005", "udfu"),
        ("thaw 8001..8005", "uduu"),
        ("kill 8004,8001..8005,8004", "dddd"),
    ] {
        // A running node cannot be restarted, but the others can.
        run.play(line);
        assert_eq!(status(&run), then, "{line}");
    }
    let log = entries(&run);
    let killed = log
        .iter()
        .filter(|entry| matches!(entry.what, EventKind::Killed { .. }));
    assert_eq!(
        killed.count(),
        5,
        "each dies once, however often it is named"
    );
    run.play("restart all\ncut 8001..8002 -> 8004..8005");
    assert_eq!(run.network().links.cuts.ways().len(), 4);
}

#[test]
fn a_range_of_a_schedule_names_the_nodes_of_that_time() {
    let mut run = room(&format!(
        "{FIVE}\nevery 2s kill 8001..8009\nrun 1s\nnew late:8009"
    ));
    run.play("run 2s");
    let dead = run
        .members()
        .values()
        .filter(|member| member.status == Status::Dead);
    assert_eq!(dead.count(), 5);
}

#[test]
fn invalid_ranges_are_refused_with_advice() {
    for (line, why) in [
        (
            "kill 8005..8001",
            "8005 is more than 8001; write the lower port first: 8001..8005",
        ),
        (
            "kill 1..60000,1..60000",
            "these are 120000 ports; the limit for a command is 65535",
        ),
        ("new 8001..8003", "new 3 creates 3 nodes"),
    ] {
        assert_eq!(parse(line).expect_err(line).sentence, why);
    }
}
