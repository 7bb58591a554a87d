//! Tests of every protocol with every timing of rounds under the same faults: no invariant is violated, a recording reproduces the run, and
//! protocols that guarantee convergence do converge.

use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::message::Liveness;
use crate::protocol::{Dissemination, Membership};
use crate::runs::history::History;
use crate::runs::link::{Extent, Link};
use crate::runs::loader::LoadedRun;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::{Ran, Simulation};
use rayon::prelude::*;

use crate::test_support::{command, give, set_up};

mod agents;
mod libraries;

/// The faults, two seconds apart. At the end all of them are repaired.
const FAULTS: [&str; 9] = [
    "loss 20%",
    "duplicate 20%",
    "partition 8001,8002,8003 | 8004,8005,8006,8007,8008",
    "kill 8003\nbook 8001 \"Dune\"",
    // The two messages have a TTL of 1 and 0.
    "freeze 8005\nsend 8002 \
     {\"uuid\":\"x\",\"address\":\"10.0.0.1\",\"port\":\"80\",\"version\":1,\"ttl\":1,\"payload\":\"Ulysses\"}\n\
     send 8002 {\"uuid\":\"y\",\"address\":\"10.0.0.2\",\"port\":\"80\",\"version\":1,\"ttl\":0,\"payload\":\"Ulysses\"}",
    "heal\nrestart 8003",
    "thaw 8005\nbook 8004 \"Emma\"",
    "loss 0%\nduplicate 0%",
    "book all \"Walden\"",
];

/// The protocols that guarantee convergence.
const CONVERGING: [&str; 5] = [
    "flooding",
    "anti-entropy",
    "scuttlebutt",
    "gossipsub",
    "crdt",
];

/// Runs the faults and a minute without any, in slices of `piece` milliseconds.
fn played(protocol: &str, rounds: &str, piece: u64) -> Simulation {
    let room = format!(
        "latency uniform 20ms..200ms\nset rounds {rounds}\nset gossip 1s\nset topology random 2\nprotocol {protocol}\nnew 8"
    );
    let mut run = set_up(11, &room);
    let pass = |run: &mut Simulation, seconds: u64| {
        let end = run.now() + Span::from_secs(seconds);
        while run.now() < end {
            let next = run.now() + Span::from_millis(piece);
            run.run_until(next.min(end), u64::MAX);
        }
    };
    for line in FAULTS {
        pass(&mut run, 2);
        give(&mut run, line);
    }
    pass(&mut run, 60);
    run
}

fn every_choice() -> Vec<(String, &'static str)> {
    let alone = Dissemination::ALL.iter().map(|about| about.name.to_owned());
    let members = Membership::ALL.iter();
    let members = members.map(|about| format!("anti-entropy over {}", about.name));
    // `piggyback` needs a membership protocol that sends messages.
    let riding = ["piggyback over swim".to_owned()];
    let all = alone.chain(members).chain(riding).collect::<Vec<_>>();
    let timings = ["staggered", "synchronous", "poisson"];
    let each = |protocol: String| timings.map(|rounds| (protocol.clone(), rounds));
    all.into_iter().flat_map(each).collect()
}

#[test]
fn no_invariant_is_violated_and_a_recording_reproduces_the_run() {
    every_choice()
        .into_par_iter()
        .for_each(|(protocol, rounds)| {
            let what = format!("{protocol}, {rounds}");
            let run = played(&protocol, rounds, 60_000);
            let violations: Vec<_> = run.invariants().violations().collect();
            assert!(violations.is_empty(), "{what}: {violations:?}");
            let slices = played(&protocol, rounds, 70);
            assert_eq!(slices.fingerprint(), run.fingerprint(), "{what}, in slices");
            let again = Simulation::replay(&run.recording()).expect(&what);
            assert_eq!(again.fingerprint(), run.fingerprint(), "{what}, replayed");
            if rounds == "staggered" {
                check_link_and_seeking(&what, &run);
            }
        });
}

/// Checks that a run's link gives the same run, and that seeking its middle gives the same state as playing to it.
fn check_link_and_seeking(what: &str, run: &Simulation) {
    let recording = run.recording();
    let link = Link::to(&recording, Extent::Commands, None).encode();
    let beginning = LoadedRun::link(&link).expect(what).beginning;
    let mut history = History::new(beginning.clone());
    while !history.run_to_in(recording.end, u64::MAX).expect(what) {}
    let end = history.simulation().fingerprint();
    assert_eq!(end, run.fingerprint(), "{what}, from its link");
    let middle = Moment {
        at: SimTime::from_micros(recording.end.at.as_micros() / 2),
        events: None,
    };
    let mut played = beginning;
    played.run_to(middle).expect(what);
    let seen = history.past_view(middle.at).fingerprint();
    assert_eq!(
        seen,
        played.simulation.fingerprint(),
        "{what}, after seeking"
    );
}

#[test]
fn protocols_that_guarantee_it_converge_after_the_last_fault() {
    let differ = every_choice().into_par_iter().filter(|(protocol, rounds)| {
        let name = protocol.split(' ').next().unwrap_or_default();
        // HyParView forgets unreachable nodes, so after a partition the two sides no longer know each other.
        let may_agree = CONVERGING.contains(&name) && !protocol.ends_with("hyparview");
        may_agree && !played(protocol, rounds, 60_000).coverage().is_complete()
    });
    let differ: Vec<_> = differ.collect();
    assert!(differ.is_empty(), "{differ:?}");
}

#[test]
fn unlinked_nodes_stop_talking_until_they_are_linked_again_with_any_membership() {
    for members in Membership::ALL.iter().map(|about| about.name) {
        let room = format!(
            "latency 1ms\nset gossip 1s\nset topology line\nprotocol anti-entropy over {members}\nnew 2"
        );
        let mut run = set_up(1, &room);
        let sent_in_a_minute = |run: &mut Simulation| {
            let before = run.summary().sent;
            run.run_until(run.now() + Span::from_secs(60), u64::MAX);
            run.summary().sent - before
        };
        let thought_alive = |run: &Simulation| {
            let views = run
                .members()
                .values()
                .filter_map(|member| member.node.membership().members());
            let alive = views.map(|view| {
                view.iter()
                    .filter(|belief| belief.said.is == Liveness::Alive)
                    .count()
            });
            alive.collect::<Vec<_>>()
        };
        assert!(sent_in_a_minute(&mut run) > 0, "{members}");
        let before = thought_alive(&run);

        let unlinked = run.apply(&command("unlink 8001 8002"));
        if run.choice().knows_everybody() {
            assert!(sent_in_a_minute(&mut run) > 0, "{members}: {unlinked:?}");
            continue;
        }
        unlinked.expect(members);
        assert!(
            thought_alive(&run).iter().all(|count| *count == 0),
            "{members}"
        );
        assert_eq!(sent_in_a_minute(&mut run), 0, "{members}");

        give(&mut run, "link 8001 8002");
        assert_eq!(thought_alive(&run), before, "{members}");
        assert!(sent_in_a_minute(&mut run) > 0, "{members}");
    }
}

#[test]
fn plumtree_repairs_its_tree_with_any_membership() {
    for (members, topology) in [("fixed", "complete"), ("everyone", "er 0%")] {
        let room = format!(
            "latency 20ms\nset gossip off\nset topology {topology}\nprotocol plumtree over {members}\nnew 6"
        );
        let mut run = set_up(1, &room);
        // After the first news the tree is a star around 8001. Then the cut removes one of its branches.
        for line in ["book 8001 \"Dune\"", "cut 8001 -> 8002\nbook 8001 \"Emma\""] {
            give(&mut run, line);
            let end = run.now() + Span::from_secs(5);
            run.run_until(end, u64::MAX);
            let origin = run.members().ids()[0];
            assert_eq!(run.coverage().holders(origin), 6, "{line}, over {members}");
        }
    }
}

/// Runs a protocol with random restarts, freezes and bursts of new favourites. Returns the number of messages as a
/// fraction of a generous bound: four for each rumor and link (payload, announcement, request and refusal), and twenty
/// for each node and round.
fn load(seed: u64, protocol: &str) -> f64 {
    const NODES: u32 = 8;
    const SECONDS: u32 = 30;
    let room = format!(
        "latency uniform 20ms..200ms\nset gossip 1s\nset topology random 3\nprotocol {protocol}\nnew {NODES}"
    );
    let mut run = set_up(seed, &room);
    let draws = Stream::new(Seed(seed), Purpose::Seed, 0);
    let mut links = 0;
    for second in 0..SECONDS {
        let draw = |nth: u64, bound| draws.draw(u64::from(second) * 4 + nth).below(bound);
        let port = 8001 + draw(0, NODES);
        let line = match draw(1, 8) {
            // Commands may be refused: a dead node cannot be frozen.
            _ if second > SECONDS - 10 => "thaw".to_owned(),
            0 => format!("kill {port}"),
            1 => "restart all".to_owned(),
            2 => "restart all blank".to_owned(),
            3 | 4 => format!("freeze {port}"),
            5 => "thaw".to_owned(),
            _ => (0..12)
                .map(|nth| format!("book {port} \"{nth}\"\n"))
                .collect(),
        };
        for line in line.lines() {
            let _ = run.apply(&command(line));
            // A burst takes a few milliseconds, so that copies of different rumors meet.
            let end = run.now() + Span::from_millis(2);
            run.run_until(end, u64::MAX);
        }
        let end = SimTime::ZERO + Span::from_secs(u64::from(second) + 1);
        // The limit ends the test early if messages multiply without end.
        let ran = run.run_until(end, 200_000);
        assert_eq!(
            ran,
            Ran::ToTheEnd,
            "{protocol}, seed {seed}: {:?}",
            run.summary()
        );
        let peers = run
            .members()
            .values()
            .map(|member| member.node.peers().len() as u32);
        links = links.max(peers.sum());
    }
    let what = format!("{protocol}, seed {seed}");
    let violations: Vec<_> = run.invariants().violations().collect();
    assert!(violations.is_empty(), "{what}: {violations:?}");
    assert!(run.network().is_conserved(), "{what}");
    if run.choice().knows_everybody() {
        links = NODES * (NODES - 1);
    }
    let summary = run.summary();
    let rumors = summary.rumors as f64;
    let explained = 4.0 * f64::from(links) * rumors + 20.0 * f64::from(NODES * SECONDS);
    summary.sent as f64 / explained
}

#[test]
fn no_combination_of_protocols_floods_the_network() {
    let all = Dissemination::ALL.iter();
    let pairs = all.flat_map(|news| Membership::ALL.iter().map(|who| (news.name, who.name)));
    let pairs: Vec<String> = pairs
        .map(|(news, who)| format!("{news} over {who}"))
        .collect();
    let seeds = (1..).zip(&pairs).collect::<Vec<_>>();
    let all = seeds
        .into_par_iter()
        .map(|(seed, pair)| (load(seed, pair), pair));
    let mut all: Vec<_> = all.collect();
    all.sort_by(|one, other| other.0.total_cmp(&one.0));
    println!("{all:#?}");
    assert!(all[0].0 < 1.0, "{:?}", &all[..5]);
}

#[test]
fn an_announcement_that_a_person_redirected_may_be_answered() {
    let text = include_str!("../../tests/data/cases/redirected-announcement.txt");
    let script = ScenarioFile::parse(text).expect("a scenario");
    let mut room = script.begin(None, &[]).expect("it can be set up");
    room.finish().expect("it runs to its end");
    assert_eq!(room.simulation.summary().violations, [""; 0]);
}
