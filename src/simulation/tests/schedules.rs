//! Tests of scheduled faults: their times, their undoing, and their independence from manual faults.

use super::*;
use crate::command::{Nemesis, SCHEDULES_MAX};
use crate::simulation::journal::ScheduleResult;

/// Three nodes that know each other and do not gossip.
const ROOM: &str = "set gossip off\nset topology complete\nset peers 0\nlatency 100ms\nnew ada:1\nnew tod:2\n\
    new flo:3\nlink ada tod\nlink tod flo\nlink ada flo";

/// Returns the actions of schedules and nodes, each as `time, node, event`.
fn actions(run: &Simulation) -> Vec<String> {
    let of = |entry: Entry| {
        let who = run.directory().name(entry.node).cloned();
        let who = who.unwrap_or_else(|| Rc::from("-"));
        let what = match entry.what {
            EventKind::Scheduled(deed) => match &deed.how {
                ScheduleResult::Done => format!("{} does {}", deed.schedule, deed.line.command),
                ScheduleResult::Undone => format!("{} undoes {}", deed.schedule, deed.line.command),
                ScheduleResult::Refused(why) => {
                    format!("{} cannot {}: {why}", deed.schedule, deed.line.command)
                }
            },
            EventKind::Killed { .. } => "killed".to_owned(),
            EventKind::Restarted { .. } => "restarted".to_owned(),
            EventKind::Frozen => "frozen".to_owned(),
            EventKind::Thawed { .. } => "thawed".to_owned(),
            EventKind::Picked { version, .. } => format!("version {version}"),
            _ => return None,
        };
        Some(format!("{} {who} {what}", entry.at))
    };
    entries(run).into_iter().filter_map(of).collect()
}

fn is_cut(run: &Simulation, from: u32, to: u32) -> bool {
    run.network().links.is_cut(NodeId(from), NodeId(to))
}

fn status(run: &Simulation, id: u32) -> Status {
    member(run, id).status
}

#[test]
fn a_schedule_strikes_after_each_period_and_undoes_its_effect() {
    let mut run = room(ROOM);
    run.play("run 500ms\nevery 1s for 300ms partition ada | tod");
    assert!(!is_cut(&run, 1, 2), "it begins at once");
    run.play("run 999ms");
    assert!(!is_cut(&run, 1, 2), "it begins too soon");
    run.play("run 1ms");
    assert!(
        is_cut(&run, 1, 2) && is_cut(&run, 2, 3),
        "it does not begin"
    );
    run.play("run 299ms");
    assert!(is_cut(&run, 1, 2), "it ends too soon");
    run.play("run 1ms");
    assert!(!is_cut(&run, 1, 2), "it does not end");
    run.play("run 1s");
    assert_eq!(
        actions(&run),
        [
            "1.5s - 1 does partition ada | tod",
            "1.8s - 1 undoes partition ada | tod",
            "2.5s - 1 does partition ada | tod",
            "2.8s - 1 undoes partition ada | tod",
        ]
    );
    let [schedule] = run.schedules().all() else {
        panic!("one schedule");
    };
    let facts = (schedule.number, schedule.strikes, schedule.in_vain);
    assert_eq!(facts, (1, 2, 0));
    assert_eq!(schedule.next_at, SimTime::from_micros(3_500_000));
}

#[test]
fn a_schedule_repeats_its_command_and_logs_refusals() {
    let mut run = room(ROOM);
    run.play("every 1s book ada Emma\nrun 1s\nfreeze ada\nrun 1s\nthaw ada\nrun 1s");
    assert_eq!(
        actions(&run),
        [
            "1s ada 1 does book ada \"Emma\"",
            "1s ada version 2",
            "1s ada frozen",
            "2s ada 1 cannot book ada \"Emma\": ada is frozen; thaw ada first",
            "2s ada thawed",
            "3s ada 1 does book ada \"Emma\"",
            "3s ada version 3",
        ]
    );
    assert_eq!(run.schedules().all()[0].in_vain, 1);
}

#[test]
fn heal_undoes_manual_cuts_and_calm_scheduled_ones() {
    let mut run = room(ROOM);
    run.play("every 1s for 600ms isolate ada\ncut ada -> tod\nrun 1s");
    run.play("heal");
    assert!(is_cut(&run, 1, 2), "heal removed a scheduled cut");
    run.play("cut ada -> tod\nisolate flo\nrun 600ms");
    assert!(
        is_cut(&run, 1, 2) && !is_cut(&run, 2, 1) && is_cut(&run, 2, 3),
        "a manual cut ended with the schedule"
    );
    run.play("run 400ms");
    assert!(is_cut(&run, 2, 1), "it does not come again");
    run.play("calm");
    assert!(
        is_cut(&run, 1, 2) && !is_cut(&run, 2, 1) && is_cut(&run, 2, 3),
        "calm removed a manual cut, or kept a scheduled one"
    );
    assert_eq!(run.schedules().all().len(), 0);
    assert_eq!(run.schedules().next_at(), None);
    run.play("heal\nrun 5s");
    assert!(run.network().links.is_whole(), "something is cut");
}

#[test]
fn calm_ends_only_the_schedule_it_names() {
    let mut run = room(ROOM);
    run.play("every 1s for 900ms isolate ada\nevery 1s for 500ms isolate ada\nrun 1.5s");
    assert!(is_cut(&run, 1, 2), "the end of one ended the other");
    run.play("calm 1");
    assert!(!is_cut(&run, 1, 2), "it is still active");
    run.play("run 500ms");
    assert!(is_cut(&run, 1, 2), "the other has ended too");
    run.play("calm\nflap tod up 1s down 1s");
    assert_eq!(
        run.schedules().all()[0].number,
        3,
        "the number of a schedule was reused"
    );
}

#[test]
fn a_link_is_held_until_person_and_schedule_both_release_it() {
    let rumor = &format!("send ada {}", rumor("r", 0, 2));
    let knows = |run: &Simulation| knows_stranger(run, 2);
    let mut run = room(ROOM);
    run.play("isolate flo\nevery 1s for 500ms hold ada -> tod\nrun 950ms");
    run.play(rumor);
    run.play("run 100ms");
    run.play("hold ada -> tod\nrun 600ms");
    assert!(
        !knows(&run),
        "the schedule released a link that a person holds"
    );
    run.play("release ada -> tod\nrun 49ms");
    assert!(!knows(&run), "half of its way was left");
    run.play("run 1ms");
    assert!(knows(&run), "it is still held");
    // The other way round: the person releases first.
    let mut run = room(ROOM);
    run.play("isolate flo\nevery 1s for 500ms hold ada -> tod\nrun 950ms");
    run.play(rumor);
    run.play("run 50ms\nhold ada -> tod\nrelease ada -> tod\nrun 499ms");
    assert!(
        !knows(&run),
        "the person released a link that the schedule holds"
    );
    run.play("run 51ms");
    assert!(knows(&run), "it is still held");
}

#[test]
fn scheduled_link_settings_override_manual_ones_until_they_end() {
    let loss = |run: &Simulation| run.network().links.loss.to_string();
    let latency = |run: &Simulation, from, to| {
        let ways = run.network().links.ways(NodeId(from), NodeId(to));
        ways.1.to_string()
    };
    let mut run = room(ROOM);
    run.play("loss 5%\nevery 10s for 4s loss 80%\nevery 10s for 6s latency 1s\nrun 10s");
    assert_eq!(
        (loss(&run), latency(&run, 1, 2)),
        ("80%".into(), "1s".into())
    );
    run.play("loss 7%\nlatency 30ms ada -> tod\nrun 1s");
    assert_eq!(
        loss(&run),
        "80%",
        "a manual setting overrode the scheduled one"
    );
    assert_eq!(latency(&run, 1, 2), "30ms", "one link affected another");
    run.play("run 3s");
    assert_eq!(loss(&run), "7%", "the manual setting was lost");
    assert_eq!(latency(&run, 2, 1), "1s", "one ended the other");
    run.play("run 2s");
    let now = [latency(&run, 1, 2), latency(&run, 2, 1)];
    assert_eq!(now, ["30ms", "100ms"]);
    run.play("run 4s");
    assert_eq!(loss(&run), "80%", "it does not come again");
    run.play("calm 1");
    assert_eq!(
        (loss(&run), latency(&run, 2, 1)),
        ("7%".into(), "1s".into())
    );
    run.play("calm");
    assert_eq!(
        (loss(&run), latency(&run, 2, 1)),
        ("7%".into(), "100ms".into())
    );
    assert_eq!(run.summary().violations, [""; 0]);
}

#[test]
fn a_schedule_restores_a_node_unless_its_state_was_changed_since() {
    // The command of a schedule from 1 s to 1.5 s, the command of a person at 1.2 s, and ada's states then and after
    // 1.5 s.
    let up = Status::Up;
    let frozen = Status::Frozen;
    let dead = Status::Dead;
    for (schedule, person, then, after) in [
        ("freeze ada", "", frozen, up),
        ("freeze ada", "freeze ada", frozen, frozen),
        ("freeze ada", "freeze", frozen, frozen),
        ("freeze ada", "thaw ada", up, up),
        ("freeze ada", "kill ada", dead, dead),
        ("freeze ada", "kill ada\nrestart ada", up, up),
        ("freeze ada", "thaw ada\nfreeze ada", frozen, frozen),
        ("kill ada", "", dead, up),
        ("kill ada", "kill ada", dead, dead),
        ("kill ada", "stop", dead, dead),
        ("kill ada", "restart ada", up, up),
        ("kill ada", "restart ada\nfreeze ada", frozen, frozen),
        ("kill ada", "restart ada\nkill ada", dead, dead),
        ("kill all", "freeze", dead, up),
    ] {
        let mut run = room(ROOM);
        run.play(&format!("every 1s for 500ms {schedule}\nrun 1.2s"));
        if person == "freeze" && schedule == "kill all" {
            run.refused(person);
        } else {
            run.play(person);
        }
        assert_eq!(status(&run, 1), then, "{schedule}, then {person}");
        run.play("run 400ms");
        assert_eq!(status(&run, 1), after, "{schedule}, {person}, and its end");
    }
    // A state set by a person stays, even if a schedule would set the same.
    for (person, schedule, state) in [
        ("freeze ada", "freeze ada", frozen),
        ("kill ada", "kill ada", dead),
        ("kill ada", "freeze ada", dead),
    ] {
        let mut run = room(ROOM);
        run.play(&format!(
            "{person}\nevery 1s for 500ms {schedule}\nrun 1.8s"
        ));
        assert_eq!(status(&run, 1), state, "{person}, then {schedule}");
        assert_eq!(run.schedules().all()[0].in_vain, 1);
    }
    // A schedule kills a node that a person has frozen, and restarts it running, not frozen.
    let mut run = room(ROOM);
    run.play("freeze ada\nevery 1s for 500ms kill ada\nrun 1.2s");
    assert_eq!(status(&run, 1), dead);
    run.play("run 400ms");
    assert_eq!(status(&run, 1), up);
}

#[test]
fn calm_restores_nodes_that_schedules_froze_or_killed() {
    let mut run = room(ROOM);
    run.play("every 1s kill ada\nevery 1s for 900ms freeze tod\nfreeze flo\nrun 1.5s");
    let all = |run: &Simulation| [1, 2, 3].map(|id| status(run, id));
    assert_eq!(all(&run), [Status::Dead, Status::Frozen, Status::Frozen]);
    run.play("calm");
    assert_eq!(all(&run), [Status::Up, Status::Up, Status::Frozen]);
    assert_eq!(
        actions(&run)[5..],
        [
            "1.5s ada restarted",
            "1.5s tod 2 undoes freeze tod",
            "1.5s tod thawed"
        ]
    );
}

#[test]
fn a_flapping_node_is_reachable_first_and_then_isolated() {
    let mut run = room(ROOM);
    run.play("flap ada up 4s down 1s\nflap tod -> flo up 1s down 2s\nrun 3.999s");
    assert!(!is_cut(&run, 1, 2), "it is up first");
    assert!(!is_cut(&run, 2, 3), "a link that flaps has come back");
    run.play("run 1ms");
    assert!(is_cut(&run, 1, 2) && is_cut(&run, 2, 1), "it does not go");
    assert!(is_cut(&run, 2, 3) && !is_cut(&run, 3, 2), "one way is cut");
    assert_eq!(status(&run, 1), Status::Up, "the node itself goes on");
    run.play("run 1s");
    assert!(!is_cut(&run, 1, 2), "it does not come back");
    run.play("run 4s");
    assert!(is_cut(&run, 1, 2), "it does not flap");
}

#[test]
fn churn_kills_random_nodes_and_restarts_each_on_time() {
    let mut run = room("set gossip off\nnew 20\nchurn 60/min down 3s");
    let mut crashes = Vec::new();
    run.play("run 1000s");
    for entry in entries(&run) {
        match entry.what {
            EventKind::Killed { .. } => crashes.push((entry.at, entry.node)),
            EventKind::Restarted { memory } => {
                assert_eq!(memory, crate::protocol::Memory::Books);
                let at = SimTime::from_micros(entry.at.as_micros() - 3_000_000);
                assert!(
                    crashes.contains(&(at, entry.node)),
                    "{entry:?} is not in its time"
                );
            }
            _ => {}
        }
    }
    // Poisson: mean 1,000, standard deviation 32.
    assert!((900..1_100).contains(&crashes.len()), "{}", crashes.len());
    let gaps: Vec<u64> = crashes
        .windows(2)
        .map(|w| w[1].0.since(w[0].0).as_micros())
        .collect();
    // Memoryless: one gap in e is longer than the mean.
    let long = gaps.iter().filter(|gap| **gap > 1_000_000).count() * 1_000 / gaps.len();
    assert!((330..405).contains(&long), "{long} in a thousand");
    let nodes: BTreeSet<NodeId> = crashes.iter().map(|(_, node)| *node).collect();
    assert_eq!(nodes.len(), 20, "some node was never drawn");
    assert_eq!(run.summary().violations, [""; 0]);
    run.play("calm");
    assert_eq!(run.coverage().up(), 20, "some node stayed dead");
}

#[test]
fn churn_does_not_restart_a_node_that_a_person_restarted() {
    let mut run = room(ROOM);
    run.play("kill tod\nkill flo\nchurn 1000/s down 5s\nrun 1s");
    assert_eq!(status(&run, 1), Status::Dead, "it was not drawn");
    assert!(run.schedules().all()[0].in_vain > 0, "no node was up");
    let first = actions(&run)
        .iter()
        .filter(|deed| deed.contains("ada killed"))
        .count();
    assert_eq!(first, 1);
    // The node dies a second time. The restart scheduled for the first death must not apply to the second.
    run.play("restart ada\nrun 1s");
    assert_eq!(status(&run, 1), Status::Dead);
    let died_at = times_of(&run, |e| {
        e.node == NodeId(1) && matches!(e.what, EventKind::Killed { .. })
    });
    run.play("run 5s");
    let back = times_of(&run, |e| matches!(e.what, EventKind::Restarted { .. }));
    assert_eq!(back[1], died_at[1] + Span::from_secs(5));
}

#[test]
fn pending_events_never_outnumber_nodes_and_schedules() {
    let mut run = room(ROOM);
    run.play("churn 1000/s down 24h\nchurn 1000/s down 23h\nevery 10ms restart all\nrun 2s");
    let crashes = actions(&run);
    let crashes = crashes.iter().filter(|deed| deed.contains("killed"));
    assert!(crashes.count() > 200, "there were too few crashes");
    let due = run.schedules().due_count();
    assert!(due <= 3 + 3, "{due} things are due");
}

#[test]
fn churn_does_not_affect_frozen_nodes() {
    let mut run = room(ROOM);
    run.play("churn 100/s down 1s\nevery 1s for 500ms cut ada -> tod\nfreeze\nrun 1.2s");
    assert!(is_cut(&run, 1, 2), "a frozen room stopped a schedule");
    assert!(
        !actions(&run).iter().any(|deed| deed.contains("killed")),
        "{:?}",
        actions(&run)
    );
}

#[test]
fn too_many_and_nested_schedules_are_refused() {
    let mut run = room(ROOM);
    for _ in 0..SCHEDULES_MAX {
        run.play("every 1s book ada Emma");
    }
    assert_eq!(
        run.refused("churn 1/s down 1s"),
        "there are 50 schedules, the limit; calm one of them first"
    );
    let nested = Command::Nemesis(Nemesis::Every {
        period: Span::from_secs(1),
        lasts: None,
        command: Box::new(Command::Nemesis(Nemesis::Calm(None))),
    });
    assert_eq!(
        run.apply(&nested).expect_err("one within another"),
        "calm cannot be scheduled; enter it when you need it"
    );
}

#[test]
fn scheduled_events_come_first_at_their_instant() {
    // A message due at the instant at which its link is cut is cut; one due at the instant of healing arrives.
    let rumor = &format!("send ada {}", rumor("r", 0, 2));
    let mut run = room(ROOM);
    run.play("isolate flo\nevery 1s for 100ms cut ada -> tod\nrun 900ms");
    run.play(rumor);
    run.play("run 100ms");
    assert_eq!(
        run.network().tally().cut,
        2,
        "to tod by the schedule, to flo by hand"
    );
    assert_eq!(run.moment().events, None, "the instant is over");
    // A run can stop between the scheduled events and the others of an instant.
    let mut run = room(ROOM);
    run.play("every 1s for 100ms cut ada -> tod\nrun 900ms");
    run.play(rumor);
    run.play("run to 1s#0");
    assert!(!is_cut(&run, 1, 2), "it has happened");
    assert_eq!(run.moment().to_string(), "1s#0");
    run.play("run to 1s#1");
    assert!(
        is_cut(&run, 1, 2) && run.network().tally().cut == 0,
        "in another order"
    );
}

#[test]
fn a_schedule_that_never_strikes_changes_nothing() {
    let lines = "latency exponential 80ms\nloss 10%\nnew 12\nset gossip 300ms";
    let with = |schedule| story(&room(&format!("{lines}\n{schedule}\nrun 5s")));
    for schedule in [
        "every 10s for 3s isolate 8001",
        "flap 8001 up 6s down 1s",
        "every 6s for 1s loss 50%",
        "churn 1/h down 1s",
    ] {
        assert_eq!(with(schedule), with(""), "{schedule}");
    }
}
