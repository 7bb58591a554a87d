//! Tests that the short cut for plain events leaves a run exactly as the usual way does.

use super::*;
use crate::protocol::Membership;

const A_WHILE: Span = Span::from_millis(2_150);

/// Commands that change what happens to a round or a message. Each is given for a while to a busy room.
const TROUBLES: &[(&str, &str)] = &[
    ("loss 30%", "loss 0%"),
    ("freeze 8002..8004", "thaw all"),
    ("kill 8002..8004", "restart all"),
    ("partition 8001..8004 | 8005..8012", "heal"),
    ("slow all 30ms", "slow all off"),
    ("lie 8003 version", "lie 8004 origin"),
    ("set forget 100ms", "set cache 3"),
    ("set gossip 700ms", "set rounds staggered"),
    ("protocol mail", "set gossip 10ms"),
    ("every 1s set forget 100ms", "every 1300ms set forget off"),
    ("latency 0s", "duplicate 50%"),
    // A delivery schedules a fault.
    ("poison \"Emma\" 1ms\nbook 8002 \"Emma\"", "thaw all"),
    ("latency uniform 0ms..9ms", "latency 1ms"),
    (
        "freeze 8002..8009\nset gossip 700ms\nthaw all",
        "kill 8002\nrestart 8002",
    ),
    (
        "every 500ms for 250ms kill 8005",
        "every 1s for 500ms freeze 8006",
    ),
];

/// Returns everything in a run but its log, its fingerprint and its invariants.
fn state(run: &Simulation) -> String {
    let nodes: Vec<_> = run.members.values().map(|member| &member.node).collect();
    let counts = (run.events, run.events_of_instant, run.work, run.usefulness);
    let measured = (&run.coverage, &run.series, &run.traffic);
    format!("{:?}", (nodes, counts, measured, &run.network))
}

/// Compares a run that goes event by event with runs of each kind that take the short cut, after every piece of work.
/// Time passes for `each` after each command.
fn compare(room: &str, (trouble, end): (&str, &str), each: Span) {
    let mut runs = [(); 4].map(|()| Simulation::new(Seed(7)));
    runs.iter_mut().for_each(Simulation::disable_log);
    let [usual, shorts @ ..] = &mut runs;
    shorts[1].measure_and_check();
    shorts[2].measure_only();
    for lines in [room, "book 8001 \"Dune\"", trouble, end] {
        usual.play(lines);
        shorts.iter_mut().for_each(|short| short.play(lines));
        let deadline = usual.now() + each;
        for work in [1, 1, 7, 501].into_iter().cycle() {
            let enough = usual.work + work;
            while usual.work < enough && usual.step_until(deadline) {}
            let is_over = usual.work < enough;
            if is_over {
                usual.pass(deadline);
            }
            let place = |run: &Simulation| (run.work, run.moment(), run.has_time_passed_since_step);
            for short in &mut *shorts {
                let ran = short.run_at_most(work, deadline);
                assert_eq!(
                    (is_over, place(usual)),
                    (ran == Ran::ToTheEnd, place(short)),
                    "{room}\n{lines}"
                );
            }
            if is_over {
                break;
            }
        }
        let checks = |run: &Simulation| format!("{:?}", run.invariants);
        let expected = state(usual);
        for short in &*shorts {
            assert!(state(short) == expected, "{room}\n{lines}");
            assert!(
                !short.mode.is_checked() || checks(short) == checks(usual),
                "{room}\n{lines}"
            );
        }
        assert_eq!(shorts[0].fingerprint, usual.fingerprint, "{room}\n{lines}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn plain_events_have_their_usual_effect_under_every_fault() {
    for (protocol, gossip) in [
        ("flooding", "1s"),
        ("rumor", "off"),
        ("mail over fixed", "off"),
    ] {
        let room = format!(
            "protocol {protocol}\nset rounds synchronous\nset gossip {gossip}\nset ttl 4\nlatency uniform 20ms..400ms\n\
             new 12\nset gossip 250ms"
        );
        TROUBLES
            .iter()
            .for_each(|trouble| compare(&room, *trouble, A_WHILE));
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_protocol_that_is_idle_does_nothing_in_a_round() {
    let alone = Dissemination::ALL.iter().filter(|about| !about.rides_along);
    let protocols = alone.map(|about| format!("{} over fixed", about.name));
    let over = Membership::ALL
        .iter()
        .map(|about| format!("mail over {}", about.name));
    let rumors = ["rumor pull over fixed", "rumor backed 2 over fixed"].map(str::to_owned);
    for protocol in protocols.chain(over).chain(rumors) {
        let room = format!(
            "protocol {protocol}\nset rounds synchronous\nset gossip off\nnew 12\nset gossip 250ms"
        );
        compare(&room, ("kill 8002", "restart 8002"), A_WHILE);
    }
}

#[test]
fn a_series_that_is_thinned_out_amid_idle_rounds_has_its_usual_points() {
    let room = "protocol mail over fixed\nset rounds synchronous\nset gossip 250ms\nnew 3";
    compare(room, ("loss 1%", "loss 2%"), Span::from_secs(100));
}

#[test]
fn a_measured_run_stops_at_the_first_loss() {
    let mut run = room("loss 5%\nlatency uniform 20ms..400ms\nnew 12\nrun 5s");
    run.measure_only();
    for _ in 0..20 {
        let lost = run.network().tally().lost;
        run.play("run until loss");
        assert_eq!(run.network().tally().lost, lost + 1);
    }
}

#[test]
fn first_links_have_no_effect_among_nodes_that_know_everybody() {
    // The experiments leave them out.
    for about in Dissemination::ALL.iter().filter(|about| !about.rides_along) {
        let [with, without] = ["random 1", "er 0%"].map(|topology| {
            let name = about.name;
            let run = room(&format!("set topology {topology}\nprotocol {name} over everyone\nset gossip 1s\nnew 9\nrun 4s"));
            let books: Vec<_> = run.members.values().map(|member| member.node.books()).collect();
            format!("{:?}", (run.network().tally_of_bytes(), books))
        });
        assert!(with == without, "{}", about.name);
    }
}
