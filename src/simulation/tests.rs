use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::*;
use crate::command::{NodeRef, Statement, Target, parse};
use crate::message::Message;
use crate::node::Verdict;
use crate::protocol::{Dissemination, drawn};
use crate::simulation::invariants::Invariant;
use crate::simulation::journal::Transit;
use crate::simulation::recording::COMMANDS_MAX;

pub(super) fn statement(line: &str) -> Statement {
    parse(line).expect(line).expect(line).line.statement
}

fn command(line: &str) -> Command {
    match statement(line) {
        Statement::Do(command) => command,
        other => panic!("{other} is no command"),
    }
}

impl Simulation {
    /// Carries out lines, all of which must succeed.
    pub(super) fn play(&mut self, lines: &str) {
        for line in lines.lines().filter(|line| !line.trim().is_empty()) {
            let Statement::Run(until) = statement(line) else {
                self.apply(&command(line)).expect(line);
                continue;
            };
            match self.ending(&until).expect(line) {
                StopCondition::At(moment) => self.run_to(moment).expect(line),
                StopCondition::When(goal) => {
                    let deadline = self.now() + Span::from_secs(60);
                    let goal = [goal, Goal::Nothing];
                    assert!(self.run_until_either(goal, deadline, 100_000), "{line}");
                }
            }
        }
    }

    /// Applies a command that must be refused without a trace, and returns the reason. Most refusals are in
    /// `src/tests/simulation/faults/refusals.txt`.
    fn refused(&mut self, line: &str) -> String {
        let before = format!("{self:?}");
        let why = self.apply(&command(line)).expect_err(line);
        assert!(before == format!("{self:?}"), "{line} left a trace");
        assert_eq!(self.why_not(&command(line)).as_ref(), Some(&why), "{line}");
        why
    }
}

pub(super) fn room(lines: &str) -> Simulation {
    room_of_seed(7, lines)
}

fn room_of_seed(seed: u64, lines: &str) -> Simulation {
    let mut run = Simulation::new(Seed(seed));
    run.play(lines);
    run
}

/// Returns the journal in order, without commands that had no effect yet.
fn entries(run: &Simulation) -> Vec<Entry> {
    let is_effect = |e: &&Entry| !matches!(e.what, EventKind::Commanded(_));
    run.journal().entries().filter(is_effect).cloned().collect()
}

/// Returns the journal without freezes, thaws and entry numbers.
fn story(run: &Simulation) -> Vec<(SimTime, NodeId, EventKind)> {
    let is_told = |what: &EventKind| !matches!(what, EventKind::Frozen | EventKind::Thawed { .. });
    entries(run)
        .into_iter()
        .filter(|entry| is_told(&entry.what))
        .map(|entry| (entry.at, entry.node, entry.what))
        .collect()
}

/// Returns everything that happened in a run, apart from the commands that it was given.
fn course(run: &Simulation) -> impl PartialEq + std::fmt::Debug + use<> {
    let mut summary = run.summary();
    summary.fingerprint.clear();
    (story(run), summary)
}

/// Returns the times of the entries that fit.
fn times_of(run: &Simulation, fits: impl Fn(&Entry) -> bool) -> Vec<SimTime> {
    let found = run.journal().entries().filter(|entry| fits(entry));
    found.map(|entry| entry.at).collect()
}

fn is_news(entry: &Entry) -> bool {
    matches!(&entry.what, EventKind::Heard { verdict, .. } if matches!(verdict, Verdict::New { .. }))
}

/// Checks that every message is accounted for and that no invariant is violated.
#[track_caller]
fn assert_sound(run: &Simulation) {
    assert!(run.network().is_conserved(), "{:?}", run.network().tally());
    assert_eq!(run.summary().violations, [""; 0]);
}

fn member(run: &Simulation, port: u32) -> &NodeEntry {
    run.members().get(NodeId(port)).expect("a node")
}

/// Returns whether a node knows a book of the first unknown origin.
fn knows_stranger(run: &Simulation, port: u32) -> bool {
    let books = member(run, port).node.books();
    books.get(NodeId(NodeId::FIRST_STRANGER)).is_some()
}

/// Returns a rumor from an unknown origin, as JSON.
fn rumor(uuid: &str, version: u64, ttl: u8) -> String {
    format!(
        r#"{{"uuid": "{uuid}", "address": "10.0.0.9", "port": 9, "version": {version}, "ttl": {ttl}, "payload": "x"}}"#
    )
}

fn at(micros: u64) -> SimTime {
    SimTime::from_micros(micros)
}

fn id(run: &Simulation, name: &str) -> NodeId {
    run.directory().named(name).expect(name)
}

fn node<'a>(run: &'a Simulation, name: &str) -> &'a Node {
    let member = run.members().get(id(run, name)).expect(name);
    &member.node
}

/// Returns the times at which a node gossiped.
fn gossips(run: &Simulation, name: &str) -> Vec<SimTime> {
    let who = id(run, name);
    times_of(run, |e| {
        e.node == who && matches!(e.what, EventKind::Gossiped { .. })
    })
}

const EXAMPLE: &str = r#"{"uuid": "asdijfaojf3232", "address": "196.18.1.0", "port": "80", "ttl": 4, "payload": "bookname"}"#;

mod command_log;
mod fast_path;
mod faults;
mod node_faults;
mod pending;
mod protocol_changes;
mod ranges;
mod real_faults;
mod removal;
mod rounds_by_hand;
mod schedules;

// -- refused commands --

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn no_random_draw_is_repeated() {
    for protocol in Dissemination::ALL {
        for more in ["", " over everyone"] {
            let choice = format!("protocol {}{more}", protocol.name);
            drawn::take();
            room(&format!(
                "{choice}\nlatency uniform 1ms..300ms\nset gossip 200ms\nset repick 3s\nnew 9\nrun 9s\nkill 8002\nkill 8003\n\
                 run 1s\nrestart 8002\nrestart 8003 blank\nrun 5s\n{choice}\nrun 100ms\n{choice}\nrun 9s"
            ));
            let mut all = drawn::take();
            let count = all.len();
            all.sort_unstable();
            all.dedup();
            assert_eq!(all.len(), count, "{choice}");
        }
    }
}

#[test]
fn all_means_every_node_in_a_fitting_state() {
    let run = room("new 3\nfreeze\nstop\nrestart 8002\nfreeze\nrestart all\nfreeze");
    let states: Vec<Status> = run.members().values().map(|m| m.status).collect();
    assert_eq!(states, [Status::Frozen; 3]);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_recording_has_a_bound() {
    let mut run = Simulation::new(Seed(7));
    for _ in 0..COMMANDS_MAX / 2 {
        run.play("set ttl 4\nset ttl 5");
    }
    assert_eq!(
        run.refused("set ttl 4"),
        "this run has 20000 commands, and its recording is full; start a new run"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_recording_can_be_parsed_again() {
    let mut run = room("new ada");
    // Six characters in the recording for each one in the title.
    let title = "\u{1}".repeat(200);
    let ada = Target::Node(NodeRef::Name("ada".to_owned()));
    let book = Command::Book {
        target: ada,
        title: title.clone(),
    };
    let mut given = 1;
    let why = loop {
        match run.apply(&book) {
            Ok(()) => given += 1,
            Err(why) => break why,
        }
    };
    assert_eq!(
        why,
        format!("this run has {given} commands, and its recording is full; start a new run")
    );
    let json = run.recording().to_json();
    let bytes = json.len();
    assert!((3_500_000..4_000_000).contains(&bytes), "{bytes} bytes");
    assert_eq!(Recording::from_json(&json), Ok(run.recording()));
    let script = run.recording().to_script();
    assert!(script.len() < json.len(), "{} bytes", script.len());
}

#[test]
fn no_command_exceeds_the_limit_of_peers() {
    let mut run = room("set gossip off\nset peers 0\nset topology star");
    assert_eq!(
        run.refused("new 1002"),
        "1002 nodes in a star topology would give one of them 1001 peers; the limit is 1000"
    );
    run.play("new 1001\nnew x\nnew y");
    let hub = NodeId(8001);
    let name = run.directory().label(hub).to_string();
    let why = format!("{name} has 1000 peers, the limit; unlink one first");
    assert_eq!(run.refused("link 8001 x"), why);
    assert_eq!(run.refused("link x 8001"), why);
    run.play("unlink 8001 8002\nlink 8001 x");
    let peers = run.members().get(hub).map(|m| m.node.peers().len());
    assert_eq!(peers, Some(1_000));
    run.play("set topology complete");
    assert_eq!(run.why_not(&command("new 1000")), None);
    assert_eq!(
        run.refused("new 1002"),
        "1002 nodes in a complete topology would give one of them 1001 peers; the limit is 1000"
    );
}

#[test]
fn a_node_with_all_peers_taken_still_answers_a_new_node() {
    let run =
        room("set gossip off\nset peers 0\nset topology star\nnew 1001\nnew x join 8001\nrun 1s");
    let hub = NodeId(8001);
    let peers = member(&run, 8001).node.peers();
    assert_eq!(peers.len(), 1_000);
    assert!(peers.contains(&id(&run, "x")), "nobody talks to x");
    assert_eq!(node(&run, "x").known_version(hub), Some(1));
    assert_eq!(run.summary().violations, [""; 0]);
}

#[test]
fn a_node_with_all_peers_taken_can_still_join_through_another() {
    let star = "set gossip off\nset peers 0\nset topology star";
    for lines in [
        format!("new ada:1\n{star}\nnew 1001\nrun 1s"),
        format!("{star}\nnew 1001\nnew x:1\njoin 8001 x\nrun 1s"),
    ] {
        let run = room(&lines);
        let peers = member(&run, 8001).node.peers();
        assert_eq!(peers.len(), 1_000);
        assert!(peers.contains(&NodeId(1)), "it asked a stranger");
        assert_eq!(run.summary().violations, [""; 0]);
    }
}

// -- creating nodes --

#[test]
fn automatic_ports_count_up_from_8001_skipping_those_taken() {
    let run = room("new jimmy:8002\nnew tod\nnew sally\nnew 2");
    let ports: Vec<u32> = run.members().ids().iter().map(|id| id.0).collect();
    assert_eq!(ports, [8002, 8001, 8003, 8004, 8005]);
}

#[test]
fn nodes_created_together_know_each_other_by_the_topology() {
    let run = room("set topology ring\nset gossip off\nnew 5\nrun 1s");
    let peers: Vec<Vec<u32>> = run
        .members()
        .values()
        .map(|m| m.node.peers().iter().map(|p| p.0 - 8001).collect())
        .collect();
    assert_eq!(peers, [[1, 4], [0, 2], [1, 3], [2, 4], [0, 3]]);
    assert_eq!(
        run.summary().sent,
        0,
        "in an empty room there is nobody to ask"
    );
}

#[test]
fn the_first_of_several_new_nodes_joins_through_an_up_node() {
    let asked = |lines: &str| {
        let run = room(lines);
        let ask = |entry: Entry| match entry.what {
            EventKind::Asked { introducer } => Some((entry.node.0, introducer.0)),
            _ => None,
        };
        entries(&run)
            .into_iter()
            .filter_map(ask)
            .collect::<Vec<_>>()
    };
    let many = asked("new jimmy:1\nnew tod:2\nnew sally:3\nkill jimmy\nfreeze tod\nnew 4");
    assert_eq!(many, [(8001, 3)]);
    assert_eq!(asked("new jimmy:1\nkill jimmy\nnew 4"), []);
}

#[test]
fn new_nodes_join_a_frozen_room_when_it_thaws() {
    let mut run = room("new dead:1\nnew 3\nkill dead\nfreeze\nrun 10s\nnew 3\nrun 10s");
    let known = |run: &Simulation| {
        let newest = run.members().get(NodeId(8004));
        newest.map(|m| m.node.books().len())
    };
    assert_eq!(known(&run), Some(2), "it has heard from the frozen");
    run.play("thaw\nrun 60s");
    assert!(run.coverage().is_complete(), "{:?}", run.coverage().pairs());
    assert_eq!(known(&run), Some(5));
}

#[test]
fn the_topology_of_new_nodes_does_not_depend_on_earlier_nodes() {
    let peers = |lines: &str| {
        let run = room(lines);
        let is_new = |id: &NodeId| id.0 > 8000;
        let members = run.members().values().filter(|m| is_new(&m.node.id()));
        let peers = |m: &NodeEntry| -> Vec<NodeId> {
            m.node.peers().iter().copied().filter(is_new).collect()
        };
        members.map(peers).collect::<Vec<_>>()
    };
    let alone = peers("new 12");
    assert_eq!(peers("new hermit:1\nkill hermit\nnew 12"), alone);
    assert_eq!(peers("new a:1\nnew b:2\nnew c:3\nnew 12"), alone);
    let twice = peers("new 12\nnew 12");
    assert_eq!(twice[..12], alone);
    let shifted = |peers: &[Vec<NodeId>]| -> Vec<Vec<u32>> {
        let shifted = peers.iter().map(|ids| ids.iter().map(|id| id.0 - 12));
        shifted.map(Iterator::collect).collect()
    };
    let alone: Vec<Vec<u32>> = alone
        .iter()
        .map(|ids| ids.iter().map(|id| id.0).collect())
        .collect();
    assert_ne!(shifted(&twice[12..]), alone, "the same random draws twice");
}

#[test]
fn new_keeps_the_given_name_and_book() {
    let run = room("new jimmy:81 book Dune\nnew tod book \"A title nobody shelved\"");
    assert_eq!(node(&run, "jimmy").favourite().0, 0);
    let title = run.directory().title(node(&run, "tod").favourite());
    assert_eq!(&**title, "A title nobody shelved");
}

// -- frozen nodes --

/// A busy run: variable latency, loss, small caches, new favourites.
const LIVELY: &str = "latency uniform 20ms..700ms
    loss 15%
    set gossip 900ms
    set repick 4s
    set cache 5
    set peers 4
    new 8";

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn freezing_and_thawing_at_one_instant_changes_nothing() {
    for seed in 0..5 {
        for whom in ["", "8003"] {
            let lines = |between: &str| {
                format!("{LIVELY}\n{between}\nrun 1300ms\nbook 8001 Emma\n{between}\nrun 4s")
            };
            let plain = room_of_seed(seed, &lines(""));
            let blinking = room_of_seed(seed, &lines(&format!("freeze {whom}\nthaw {whom}")));
            assert!(
                story(&plain).len() > 100,
                "the run has too few events for this test"
            );
            assert_eq!(course(&plain), course(&blinking));
        }
    }
}

#[test]
fn freezing_and_thawing_between_events_of_an_instant_changes_nothing() {
    let play_out = |blinks: bool| {
        let mut run = busy_until(3);
        assert_eq!(run.next_at(), Some(run.now()), "the instant is over");
        if blinks {
            run.play("freeze\nthaw");
        }
        run.play("run 3s");
        course(&run)
    };
    assert_eq!(play_out(false), play_out(true));
}

#[test]
fn after_a_thaw_a_periodic_timer_fires_once_and_then_every_period() {
    let mut run = room("set gossip 1s\nset repick 1s\nnew ada\nrun 5s");
    let before = gossips(&run, "ada").len();
    let version = node(&run, "ada").version();
    run.play("freeze ada\nrun 20s");
    assert_eq!(gossips(&run, "ada").len(), before);
    run.play("thaw ada\nrun 2s");
    assert_eq!(
        gossips(&run, "ada")[before..],
        [25_000_000, 26_000_000, 27_000_000].map(at)
    );
    assert_eq!(node(&run, "ada").version(), version + 3);
}

#[test]
fn a_timer_not_due_during_a_freeze_fires_on_time() {
    let plain = room("set gossip 1s\nnew ada\nrun 10s");
    let first = gossips(&plain, "ada")[0];
    let nap = "freeze ada\nrun 1ms\nthaw ada";
    let mut napping = room("set gossip 1s\nnew ada");
    let awake = Span::from_micros(first.as_micros() + 1_000);
    napping.play(&format!("run {awake}\n{nap}"));
    napping.run_until(plain.now(), u64::MAX);
    assert_eq!(gossips(&napping, "ada"), gossips(&plain, "ada"));
}

// -- settings --

#[test]
fn a_new_gossip_period_applies_at_once() {
    let mut run = room("set gossip off\nnew ada\nrun 10s");
    assert_eq!(gossips(&run, "ada"), []);
    run.play("set gossip 1s\nset repick 2s\nrun 10s");
    assert_eq!(gossips(&run, "ada").len(), 10);
    let version = node(&run, "ada").version();
    assert!((4..=5).contains(&version), "version {version} after 10 s");
    run.play("set gossip off\nset repick off\nrun 10s");
    assert_eq!(gossips(&run, "ada").len(), 10);
    assert_eq!(node(&run, "ada").version(), version);
}

#[test]
fn changing_the_gossip_period_does_not_delay_new_favourites() {
    let picks = |lines: &str| -> Vec<SimTime> {
        let mut run = room("set repick 2s\nnew ada");
        for _ in 0..40 {
            run.play(lines);
        }
        times_of(&run, |e| matches!(e.what, EventKind::Picked { .. }))
    };
    let undisturbed = picks("run 500ms\nrun 500ms");
    assert_eq!(undisturbed.len(), 19);
    assert_eq!(picks("run 500ms\nset gossip 1s\nrun 500ms"), undisturbed);
}

#[test]
fn frozen_and_dead_nodes_adopt_a_new_period_when_they_resume() {
    let mut run = room("set gossip 1h\nnew ada\nnew bob\nfreeze ada\nkill bob");
    run.play("set gossip 1s\nrun 5s\nthaw ada\nrestart bob\nrun 5s");
    let since = gossips(&run, "ada")
        .iter()
        .filter(|t| **t > at(5_000_000))
        .count();
    assert_eq!(since, 5);
    assert_eq!(gossips(&run, "bob").len(), 5);
}

// -- killed nodes --

#[test]
fn messages_waiting_at_a_frozen_node_are_lost_when_it_is_killed() {
    let mut run = room("set gossip off\nnew ada\nfreeze ada");
    run.play(&format!("send ada {EXAMPLE}\nkill ada"));
    assert_eq!((run.summary().dead, run.summary().in_flight), (1, 0));
    let killed = entries(&run).pop().map(|entry| entry.what);
    assert_eq!(killed, Some(EventKind::Killed { waiting: 1 }));
    run.play("restart ada\nrun 1s");
    assert_eq!(
        node(&run, "ada").books().len(),
        0,
        "it received messages that waited before its death"
    );
}

#[test]
fn messages_to_an_earlier_incarnation_are_lost_and_counted() {
    let lines = format!(
        "set gossip off\nset peers 0\nnew ada\nnew bob\nlink ada bob\nsend ada {EXAMPLE}\nkill bob\nrestart bob"
    );
    let mut run = room(&format!("{lines}\nrun 1s"));
    assert_eq!((run.summary().dead, run.summary().delivered), (1, 1));
    assert_eq!(node(&run, "bob").books().len(), 0, "it heard it");
    let again = EXAMPLE.replace("asdijfaojf3232", "again");
    run.play(&format!("send ada {again}\nrun 1s"));
    assert_eq!((run.summary().dead, run.summary().delivered), (1, 3));
    let napping = room(&format!("{lines}\nfreeze bob\nrun 1s"));
    assert_eq!(napping.summary().dead, 1);
    assert_eq!(napping.network().waiting(id(&napping, "bob")), 0);
}

#[test]
fn timers_of_an_earlier_incarnation_never_fire() {
    let mut run = room("set gossip 1s\nnew ada");
    for _ in 0..5 {
        run.play("run 300ms\nkill ada\nrestart ada");
    }
    run.play("run 3s");
    let last = gossips(&run, "ada").split_off(gossips(&run, "ada").len() - 3);
    assert_eq!(last[1].since(last[0]), Span::from_secs(1));
    assert_eq!(last[2].since(last[1]), Span::from_secs(1));
    let lately = gossips(&run, "ada");
    let lately = lately.iter().filter(|t| **t > at(1_500_000)).count();
    assert_eq!(lately, 3, "in the three seconds since the last restart");
    assert_eq!(node(&run, "ada").incarnation(), 5);
}

#[test]
fn a_blank_restart_keeps_only_the_version_and_the_peers() {
    let mut run = room(
        "set gossip 1s
         new ada book Dune
         new bob book Emma join ada
         run 5s
         book bob Dune
         kill bob
         restart bob blank",
    );
    assert_eq!(node(&run, "bob").books().len(), 0, "it remembers");
    assert_eq!(node(&run, "bob").version(), 2, "a version is used twice");
    assert_eq!(run.coverage().pairs(), (2, 4));
    run.play("run until converged");
    assert_eq!(run.coverage().pairs(), (4, 4));
}

// -- coverage --

/// Recomputes the coverage: the pairs (node, origin) where the node knows the newest favourite, and all pairs.
fn recount(run: &Simulation) -> (u64, u64) {
    let up: Vec<&NodeEntry> = run
        .members()
        .values()
        .filter(|member| member.status != Status::Dead)
        .collect();
    let knows = |a: &Node, b: &Node| {
        let row = a.books().get(b.id());
        a.id() == b.id() || row.is_some_and(|r| (r.version, r.book) == (b.version(), b.favourite()))
    };
    let pairs = up
        .iter()
        .flat_map(|a| up.iter().map(move |b| (a, b)))
        .filter(|(a, b)| knows(&a.node, &b.node));
    (pairs.count() as u64, (up.len() * up.len()) as u64)
}

#[test]
fn a_forged_row_does_not_count_and_the_true_one_replaces_it() {
    let forged = r#"{"uuid": "f", "address": "127.0.0.1", "port": "81", "version": 1, "ttl": 9, "payload": "a lie"}"#;
    let mut run = room("set gossip 1s\nnew ada:81 book Dune\nnew bob:82\nlink ada bob");
    run.play(&format!("send bob {forged}"));
    assert_eq!(run.coverage().pairs(), (2, 4));
    run.play("run 3s");
    assert_eq!(
        run.coverage().pairs(),
        (3, 4),
        "bob keeps the lie: the truth has the same version"
    );
    let higher = forged
        .replace("\"f\"", "\"g\"")
        .replace("\"version\": 1", "\"version\": 5");
    run.play(&format!("send bob {higher}"));
    assert_eq!(run.coverage().pairs(), recount(&run));
    run.play("run 3s");
    assert_eq!(node(&run, "ada").version(), 6, "one past the forgery");
    assert_eq!(run.coverage().pairs(), (4, 4));
}

#[test]
fn a_favourite_picked_at_the_highest_version_never_spreads() {
    let greatest = r#"{"uuid": "r", "address": "127.0.0.1", "port": 81, "version": 9007199254740991, "ttl": 4, "payload": "p"}"#;
    let mut run = room(&format!(
        "set gossip 1s\nnew ada:81 book Dune\nnew bob:82 join ada\nnew cy:83 join ada\nrun 5s\nsend ada {greatest}\n\
         run 5s\nset gossip off\nrun 1s"
    ));
    assert_eq!(node(&run, "ada").version(), 9_007_199_254_740_991);
    assert_eq!(run.coverage().pairs(), (9, 9));
    run.play("book ada Emma");
    assert_eq!(node(&run, "ada").version(), 9_007_199_254_740_991);
    assert_eq!(run.coverage().pairs(), (7, 9));
    run.play("new dan:84 join ada\nrun 1s");
    assert_eq!(run.coverage().pairs(), recount(&run));
    for line in [
        "book ada Dune",
        "kill bob",
        "kill cy",
        "kill dan",
        "kill ada",
    ] {
        run.play(line);
        assert_eq!(run.coverage().pairs(), recount(&run), "{line}");
    }
}

#[test]
fn convergence_lasts_from_the_last_news_to_the_next_favourite() {
    let mut run = room("set gossip 2s\nset topology ring\nnew 6");
    assert_eq!(run.summary().converged_at_us, None);
    run.play("run until converged");
    let last_news = times_of(&run, is_news).pop();
    assert_eq!(run.coverage().converged_at(), last_news);
    assert_eq!(run.coverage().converged_at(), Some(run.now()));
    run.play("run 10s");
    assert_eq!(run.coverage().converged_at(), last_news, "it moved");
    run.play("book 8001 \"A new title\"");
    assert_eq!(run.coverage().converged_at(), None);
    assert_eq!(run.coverage().pairs(), (31, 36));
}

#[test]
fn a_single_node_has_full_coverage() {
    let run = room("run 1s\nnew ada");
    assert_eq!(run.coverage().converged_at(), Some(at(1_000_000)));
    let run = room("new ada\nrun 1s\nnew bob\nrun 1s\nkill bob");
    assert_eq!(run.coverage().converged_at(), Some(at(2_000_000)));
    let run = room("new ada\nkill ada");
    assert_eq!(
        run.coverage().converged_at(),
        None,
        "dead nodes cannot agree"
    );
}

// -- independence --

/// Eight nodes created by hand, in a ring with two shortcuts, in a run that uses every kind of random draw.
const BY_HAND: [&str; 18] = [
    "latency uniform 20ms..700ms",
    "loss 15%",
    "set gossip 900ms",
    "set repick 4s",
    "set peers 20",
    "new a:1",
    "new b:2 join a",
    "new c:3 join b",
    "new d:4",
    "link c d",
    "run 2s",
    "new e:5 join d",
    "new f:6",
    "link f a",
    "kill b",
    "run 3s",
    "restart b",
    "run 5s",
];

#[test]
fn adding_an_unknown_node_changes_nothing_for_others() {
    let told = |run: &Simulation| {
        let mut story = story(run);
        story.retain(|(_, who, _)| *who != NodeId(60_000));
        story
    };
    let without = room(&BY_HAND.join("\n"));
    assert!(
        story(&without).len() > 300,
        "the run has too few events for this test"
    );
    for place in [0, 6, 11, 17] {
        let mut lines = BY_HAND.to_vec();
        lines.insert(place, "new hermit:60000");
        let with = room(&lines.join("\n"));
        assert!(!gossips(&with, "hermit").is_empty(), "it never gossiped");
        assert!(told(&with) == told(&without), "added before line {place}");
    }
}

#[test]
fn a_node_that_is_cut_off_changes_no_first_arrival_of_others() {
    let arrivals = |run: &Simulation| {
        let mut news = entries(run);
        news.retain(|e| is_news(e) && e.node != NodeId(60_000));
        let facts = |entry: Entry| match entry.what {
            EventKind::Heard {
                message: m,
                transit,
                ..
            } => (entry.at, entry.node, m.origin, m.version, transit.hops),
            other => panic!("{other:?} is no news"),
        };
        news.into_iter().map(facts).collect::<Vec<_>>()
    };
    let without = room(&BY_HAND.join("\n"));
    let mut lines = BY_HAND.to_vec();
    let wall = [
        "new deaf:60000",
        "link c deaf",
        "loss 100% c -> deaf",
        "loss 100% deaf -> c",
    ];
    lines.splice(8..8, wall);
    let with = room(&lines.join("\n"));
    assert!(
        arrivals(&without).len() > 50,
        "the run has too little news for this test"
    );
    assert!(
        with.summary().sent > without.summary().sent,
        "no message was sent to it"
    );
    assert_eq!(arrivals(&with), arrivals(&without));
}

#[test]
fn a_clone_is_independent() {
    let mut run = room(LIVELY);
    run.play("run 2s");
    let mut copy = run.clone();
    copy.play("kill 8001\nrun 2s");
    let after = run.fingerprint();
    run.play("run 2s");
    let mut fresh = room(LIVELY);
    fresh.play("run 2s\nrun 2s");
    assert_ne!(run.fingerprint(), after);
    assert_eq!(run.fingerprint(), fresh.fingerprint());
    assert_ne!(copy.fingerprint(), fresh.fingerprint());
}

#[test]
fn another_seed_gives_another_run() {
    let of = |seed| room_of_seed(seed, &format!("{LIVELY}\nrun 2s"));
    assert_eq!(of(1).fingerprint(), of(1).fingerprint());
    assert_ne!(story(&of(1)), story(&of(2)));
}

// -- scales --

fn transit_mut(what: &mut EventKind) -> Option<&mut Transit> {
    match what {
        EventKind::Heard { transit, .. }
        | EventKind::Answered { transit, .. }
        | EventKind::Introduced { transit, .. }
        | EventKind::Read(transit, _)
        | EventKind::Unread(transit, _)
        | EventKind::Waits(transit, _)
        | EventKind::StandsInLine(transit, _)
        | EventKind::Lost(transit, _)
        | EventKind::Cut(transit, _)
        | EventKind::Dead(transit, _)
        | EventKind::Dropped(transit, _)
        | EventKind::Crowded(transit, _)
        | EventKind::Duplicated { transit, .. }
        | EventKind::Touched(transit, ..) => Some(transit),
        _ => None,
    }
}

#[test]
fn scaling_all_constant_times_scales_the_run() {
    let play_out = |c: u64| {
        let ms = |n: u64| format!("{}ms", n * c);
        let lines = [
            "set gossip off\nset peers 3\nloss 20%\nset topology random 2".to_owned(),
            format!("latency {}\nnew 12", ms(100)),
            format!("latency {} 8001 -> 8002", ms(37)),
            format!("send 8001 {EXAMPLE}\nrun {}", ms(150)),
            format!("new jimmy:81 join 8005\nfreeze 8003\nrun {}", ms(90)),
            format!("kill 8007\nrun {}", ms(250)),
            format!("thaw\nrestart 8007\nrun {}", ms(2_000)),
        ];
        room(&lines.join("\n"))
    };
    let one = entries(&play_out(1));
    assert!(one.len() > 60, "only {} entries", one.len());
    for c in [2, 7, 1_000] {
        let times = |t: SimTime| at(t.as_micros() * c);
        let scaled = one.iter().cloned().map(|mut entry| {
            entry.at = times(entry.at);
            if let Some(transit) = transit_mut(&mut entry.what) {
                transit.sent_at = times(transit.sent_at);
                transit.arrives_at = times(transit.arrives_at);
            }
            entry
        });
        assert_eq!(scaled.collect::<Vec<_>>(), entries(&play_out(c)), "{c}");
    }
}

#[test]
fn gossip_periods_scale_exactly_and_the_first_gossip_up_to_rounding() {
    let times = |c: u64| {
        let run = room(&format!("set gossip {}ms\nnew 20\nrun {}s", 500 * c, 5 * c));
        let ids = run.members().ids().to_vec();
        let all = ids
            .iter()
            .map(|id| gossips(&run, &run.directory().label(*id)));
        all.collect::<Vec<_>>()
    };
    let one = times(1);
    for c in [2, 7] {
        for (base, scaled) in one.iter().zip(times(c)) {
            let first = base[0].as_micros();
            let first_scaled = scaled[0].as_micros();
            assert!(
                (first * c..first * c + c).contains(&first_scaled),
                "{first} became {first_scaled}"
            );
            let steps = |times: &[SimTime]| {
                let steps = times.windows(2).map(|w| w[1].since(w[0]).as_micros());
                steps.collect::<Vec<u64>>()
            };
            let longer: Vec<u64> = steps(base).iter().map(|step| step * c).collect();
            assert_eq!(steps(&scaled), longer);
        }
    }
}

// -- spread of a rumor --

/// Returns 25 nodes in a topology, from port 8001, that neither gossip nor make peers.
fn shape(name: &str) -> Simulation {
    room(&format!(
        "set gossip off\nset peers 0\nset topology {name}\nnew 25"
    ))
}

/// Injects a rumor at a node.
fn inject(run: &mut Simulation, port: u32, ttl: u8) {
    run.play(&format!("send {port} {}", rumor("r", 1, ttl)));
}

/// Returns the number of links, both directions counted once.
fn links(run: &Simulation) -> u64 {
    let ways = run.members().values().map(|m| m.node.peers().len() as u64);
    ways.sum::<u64>() / 2
}

/// Returns the distance of each node from `start`, in links.
fn distances(run: &Simulation, start: NodeId) -> BTreeMap<NodeId, u32> {
    let mut found = BTreeMap::from([(start, 0)]);
    let mut next = VecDeque::from([start]);
    while let Some(id) = next.pop_front() {
        let hops = found[&id] + 1;
        let peers = run.members().get(id).map(|m| m.node.peers());
        for &peer in peers.unwrap_or_default() {
            if let std::collections::btree_map::Entry::Vacant(place) = found.entry(peer) {
                place.insert(hops);
                next.push_back(peer);
            }
        }
    }
    found
}

/// Returns the nodes that have heard of the unknown origin, with the number of hops.
fn heard(run: &Simulation) -> BTreeMap<NodeId, u32> {
    let stranger = NodeId(NodeId::FIRST_STRANGER);
    let row = |(id, m): (NodeId, &NodeEntry)| Some((id, m.node.books().get(stranger)?.hops));
    run.members().iter().filter_map(row).collect()
}

#[test]
fn flooding_costs_2e_minus_n_plus_1_messages_with_any_topology_and_latency() {
    // The origin is not a node, so all 25 nodes forward. The one that was given the rumor uses all its links, every
    // other all except the one it heard it on: 2E - (n - 1) messages. The injected message is one more.
    for (name, cost) in [
        ("line", 24),
        ("tree", 24),
        ("star", 24),
        ("ring", 26),
        ("grid", 56),
        ("complete", 576),
    ] {
        for latency in ["100ms", "uniform 10ms..900ms", "0s"] {
            let mut run = shape(name);
            let before = run.summary();
            run.play(&format!("latency {latency}"));
            inject(&mut run, 8001, 255);
            run.play("run 60s");
            let sent = run.summary().sent - before.sent;
            let case = format!("{name} at {latency}");
            assert_eq!(2 * links(&run) - 25 + 1, cost, "{case}");
            assert_eq!(sent, cost + 1, "{case}");
            assert_eq!(heard(&run).len(), 25, "{case}");
            assert_eq!(run.summary().new - before.new, 25, "{case}");
            assert_eq!(run.summary().in_flight, 0, "{case}");
        }
    }
}

#[test]
fn with_equal_latencies_the_first_copy_takes_a_shortest_path() {
    for name in ["ring", "tree", "grid", "random 2"] {
        let mut run = shape(name);
        run.play("latency 100ms");
        inject(&mut run, 8013, 255);
        run.play("run 60s");
        let heard = heard(&run);
        assert_eq!(heard, distances(&run, NodeId(8013)), "{name}");
        let far = heard.values().max().copied().unwrap_or_default();
        let last = times_of(&run, is_news).pop();
        let handed = run.commands().last().map(|given| given.moment.at);
        let took = last.zip(handed).map(|(last, handed)| last.since(handed));
        assert_eq!(
            took,
            Some(Span::from_millis(100 * u64::from(far))),
            "{name}"
        );
    }
}

#[test]
fn an_injected_rumor_with_ttl_t_travels_t_minus_1_links() {
    for ttl in [0, 1, 2, 5, 24] {
        let mut run = shape("line");
        inject(&mut run, 8001, ttl);
        run.play("run 60s");
        let reached = usize::from(ttl.max(1));
        assert_eq!(heard(&run).len(), reached, "ttl {ttl}");
        assert_eq!(run.summary().expired, 1, "ttl {ttl}");
    }
}

#[test]
fn gossip_with_ttl_t_travels_t_links() {
    let mut run = room("set topology line\nset peers 0\nset ttl 3\nnew 9\nrun 20s");
    for (id, member) in run.members().iter() {
        for (origin, row) in member.node.books().iter() {
            assert_eq!(row.hops, origin.0.abs_diff(id.0), "{origin:?} at {id:?}");
        }
    }
    let known = |run: &Simulation| {
        let books = run.members().values().map(|m| m.node.books().len());
        books.collect::<Vec<_>>()
    };
    assert_eq!(known(&run), [3, 4, 5, 6, 6, 6, 5, 4, 3]);
    run.play("set ttl 8\nrun until converged");
    assert_eq!(known(&run), [8; 9]);
}

#[test]
fn a_rumor_dies_out_within_its_ttl_times_the_longest_latency() {
    for (ttl, max) in [(1, 300), (3, 300), (6, 50), (255, 10)] {
        let mut run = shape("random 2");
        run.play(&format!("latency uniform 1ms..{max}ms\nset cache 2"));
        inject(&mut run, 8001, ttl);
        let handed = run.now();
        while run.step() {
            assert!(run.events() < 2_000_000, "it never ends");
        }
        let bound = Span::from_millis(u64::from(ttl) * max);
        assert!(run.now().since(handed) <= bound, "{} > {bound}", run.now());
        assert_eq!((run.next_at(), run.summary().in_flight), (None, 0));
    }
}

#[test]
fn at_full_loss_only_the_origin_knows() {
    let run = room("loss 100%\nset topology complete\nnew 6\nrun 20s");
    assert_eq!(run.coverage().pairs(), (6, 36));
    let summary = run.summary();
    assert_eq!((summary.delivered, summary.new), (0, 0));
    assert_eq!(summary.lost + summary.in_flight as u64, summary.sent);
    assert!(summary.lost > 200, "{} were lost", summary.lost);
}

// -- moments --

/// Returns a run with several events at one instant.
fn busy() -> Simulation {
    room("latency 50ms\nset topology complete\nset gossip 1s\nnew 5")
}

/// Returns that run after some of the four arrivals of one instant.
fn busy_until(delivered: u64) -> Simulation {
    let mut run = busy();
    while run.summary().delivered < delivered {
        assert!(run.step(), "nothing happens");
    }
    run
}

#[test]
fn a_moment_includes_the_number_of_events_at_its_instant() {
    assert_eq!(busy().moment().to_string(), "0s");
    let mut run = busy_until(3);
    let amid = run.moment();
    assert_eq!(amid.events, Some(3));
    run.play("run 0s");
    assert_eq!(run.moment().events, None);
    let mut again = busy();
    assert_eq!(again.run_to(amid), Ok(()));
    assert_eq!((again.moment(), again.summary().delivered), (amid, 3));
}

#[test]
fn a_past_instant_is_refused_and_a_count_of_events_means_the_nearest_moment() {
    let mut run = busy_until(3);
    let now = run.now();
    let moment = |at, events| Moment { at, events };
    let refused = |at, events| run.clone().run_to(moment(at, events)).expect_err("refused");
    let passed = format!("has passed: the run has reached {now}");
    let before = now - Span::from_micros(1);
    assert_eq!(refused(before, None), format!("{before} {passed}"));
    for (events, reached) in [(2, 3), (3, 3), (9, 4)] {
        assert_eq!(run.run_to(moment(now, Some(events))), Ok(()));
        assert_eq!(run.events_at(now), reached);
    }
    assert_eq!(run.run_to(moment(now, None)), Ok(()));
    assert_eq!(run.summary().delivered, 4);
}

#[test]
fn a_command_given_between_events_of_an_instant_is_replayed_there() {
    let mut run = busy_until(2);
    run.play("kill 8003\nrun 5s");
    let given = run.commands().last().map(|g| g.moment.events);
    assert_eq!(given, Some(Some(2)));
    let replayed = Simulation::replay(&run.recording()).expect("it was recorded");
    assert_eq!(replayed.summary(), run.summary());
}

/// Replays a run from its recording, from its JSON and from its script, and checks that each gives the same result.
fn assert_repeats(run: &Simulation) {
    let recording = run.recording();
    let whole = (run.summary(), run.moment());
    let replayed = |recording: &Recording| {
        let again = Simulation::replay(recording);
        again.map(|again| (again.summary(), again.moment()))
    };
    let script = recording.to_script();
    assert_eq!(replayed(&recording), Ok(whole.clone()), "{script}");
    let json = Recording::from_json(&recording.to_json());
    assert_eq!(json.and_then(|json| replayed(&json)), Ok(whole.clone()));
    let mut again = Simulation::new(recording.seed);
    again.play(&script_without_seed(&script));
    assert_eq!((again.summary(), again.moment()), whole, "{script}");
}

/// Returns the script of a recording, with each line applied when its moment is reached.
fn script_without_seed(script: &str) -> String {
    let lines = script.lines().filter(|line| !line.starts_with("seed"));
    let given = lines.map(|line| match line.strip_prefix("at ") {
        None => line.to_owned(),
        Some(line) => {
            let (moment, command) = line.split_once(' ').expect(line);
            format!("run to {moment}\n{command}")
        }
    });
    given.collect::<Vec<_>>().join("\n")
}

#[test]
fn a_recording_ends_at_the_latest_event() {
    let mut run = busy();
    assert_eq!(run.recording().end.to_string(), "0s");
    for delivered in 1..4 {
        while run.summary().delivered < delivered {
            assert!(run.step(), "nothing happens");
        }
        assert_eq!(run.recording().end.events, Some(delivered));
        assert_repeats(&run);
    }
    run.play("run 0s");
    assert_eq!(run.recording().end.events, None);
    assert_repeats(&run);
}

#[test]
fn a_run_that_stops_at_time_zero_is_replayed_exactly() {
    let thawed = format!("set gossip off\nnew ada\nfreeze ada\nsend ada {EXAMPLE}\nthaw ada");
    let run = room(&thawed);
    assert_eq!(run.recording().end.to_string(), "0s#0");
    assert_repeats(&run);
    let run = room(&format!("{thawed}\nrun 0s"));
    assert_eq!(
        (run.recording().end.to_string().as_str(), run.events()),
        ("0s", 1)
    );
    assert_repeats(&run);
    assert_repeats(&Simulation::new(Seed(3)));
}

#[test]
fn commands_given_between_void_timers_are_replayed_there() {
    // Ada's timer is due while she is frozen. Two commands are given at that instant, and two after it.
    let mut run = room("new ada:1\nnew bob:2");
    assert!(run.step(), "nobody gossips");
    let who = entries(&run).pop().map(|entry| entry.node);
    let other = if who == Some(NodeId(1)) { "bob" } else { "ada" };
    run.play(&format!("freeze {other}"));
    let due = run.next_at().expect("the other one gossips too");
    run.play(&format!(
        "send {other} {EXAMPLE}\nrun 1us\nrun to {due}\nthaw {other}\nset ttl 3\nrun 1s"
    ));
    assert_repeats(&run);
}

#[test]
fn a_step_without_effect_leaves_no_trace() {
    for lines in [
        "new ada\nkill ada",
        "set gossip off\nnew ada",
        "new ada\nfreeze",
    ] {
        let mut run = room(lines);
        let before = run.summary();
        assert!(!run.step(), "{lines}: something happened");
        assert_eq!((run.now(), run.summary()), (SimTime::ZERO, before));
        assert_repeats(&run);
    }
}

#[test]
fn a_search_for_the_next_step_fires_no_timer() {
    let mut run = room("set gossip 10s\nset repick 7s\nnew 3");
    let plain = {
        let mut plain = run.clone();
        plain.play("run 60s");
        story(&plain)
    };
    run.play("freeze");
    let due = run.next_at();
    assert!(!run.step(), "a frozen node acted");
    assert_eq!(run.next_at(), due);
    run.play("thaw\nrun 60s");
    assert_eq!(story(&run), plain);
    assert_repeats(&run);
}

#[test]
fn an_impossible_recording_is_refused_with_the_place_of_the_error() {
    let replay = |commands: &str, end: &str| {
        let json =
            format!(r#"{{"watercooler": 1, "seed": 7, "commands": [{commands}], "end": "{end}"}}"#);
        let recording = Recording::from_json(&json).expect(&json);
        Simulation::replay(&recording).map(|_| ()).map_err(|e| e.0)
    };
    let two = "\"at 0s new 3\", \"at 1s kill 8001\"";
    assert_eq!(replay(two, "1s"), Ok(()));
    assert_eq!(
        replay("\"at 1s kill 8001\"", "1s"),
        Err(
            "at 1s kill 8001: there is no node on port 8001; the room is empty; try new 12"
                .to_owned()
        )
    );
    // Commands after the end are planned.
    assert_eq!(replay(two, "0s"), Ok(()));
}

#[test]
fn a_future_instant_has_no_events() {
    let mut run = busy_until(3);
    let now = run.now();
    assert_eq!(run.events_at(now), 3);
    assert_eq!(run.events_at(now + Span::from_micros(1)), 0);
    assert!(run.step_until(now), "the fourth");
    assert!(!run.step_until(now), "a fifth");
    assert_eq!((run.now(), run.events_at(now)), (now, 4));
    run.play("run 1us");
    assert_eq!(run.events_at(run.now()), 0);
}

#[test]
fn changing_the_latency_at_the_instant_of_sending_is_no_violation() {
    let run = room("set gossip off\nnew a\nnew b join a\nlatency 1s\nrun 2s");
    assert_eq!(run.summary().violations, [""; 0]);
    let checked = run.invariants().standing(Invariant::Clock).checked;
    assert!(checked > 0, "nothing was checked");
}

#[test]
fn a_run_stops_at_its_work_limit() {
    let mut whole = busy();
    let end = at(3_000_000);
    let before = whole.work();
    assert_eq!(whole.run_until(end, u64::MAX), Ran::ToTheEnd);
    let work = whole.work() - before;
    assert!(work > whole.events(), "the cost of events is not counted");
    let mut run = busy();
    assert_eq!(run.run_until(end, 10), Ran::OutOfWork);
    assert!((1..10).contains(&run.events()), "{}", run.events());
    let left = before + work - run.work();
    assert_eq!(run.run_until(end, left + 1), Ran::ToTheEnd);
    assert_eq!(run.summary(), whole.summary());
    assert_eq!(run.now(), end);
    assert_eq!(run.work(), whole.work(), "the cost depends on the slicing");
}

// -- journal, revisions and invariants --

#[test]
fn the_journal_of_a_node_is_a_linked_list() {
    let run = room(&format!("{LIVELY}\nrun 3s"));
    for (id, member) in run.members().iter() {
        let mut ours: Vec<Entry> = entries(&run);
        ours.retain(|entry| entry.node == id);
        ours.reverse();
        let followed = run.journal().of_node(member.last_entry);
        assert_eq!(followed.map(|(_, e)| e.clone()).collect::<Vec<_>>(), ours);
    }
}

#[test]
fn any_change_of_a_node_increases_its_revision() {
    let mut run = room("set gossip 1s\nnew 4\nrun 1s");
    let seen = |run: &Simulation| {
        let members = run.members().values();
        members
            .map(|m| (m.revision, format!("{:?} {:?}", m.node, m.status)))
            .collect::<Vec<_>>()
    };
    let mut changes = 0;
    let mut watch = |run: &mut Simulation, act: &mut dyn FnMut(&mut Simulation)| {
        let before = seen(run);
        act(run);
        for ((old, was), (new, is)) in before.iter().zip(seen(run)) {
            assert!(new > *old || is == *was, "{was} changed to {is}");
            changes += u32::from(is != *was);
        }
    };
    for _ in 0..100 {
        watch(&mut run, &mut |run| assert!(run.step(), "nothing happens"));
    }
    for line in [
        "freeze 8001",
        "thaw",
        "kill 8002",
        "restart 8002 blank",
        "book 8003 Dune",
    ] {
        watch(&mut run, &mut |run| run.play(line));
    }
    assert!(changes > 40, "only {changes} changes");
}

#[test]
fn every_invariant_is_checked_and_holds() {
    let run = room(&format!(
        "{LIVELY}\nfreeze 8001\nrun 3s\nthaw\nkill 8002\nrun 3s\nrestart all\nrun 3s"
    ));
    assert_eq!(run.invariants().violations().count(), 0);
    for invariant in Invariant::ALL {
        let checked = run.invariants().standing(invariant).checked;
        assert!(
            checked > 50,
            "{} was checked {checked} times",
            invariant.name()
        );
    }
}

#[test]
fn a_message_that_circulates_forever_is_detected() {
    // With many messages and a memory for one, every link is crossed again and again.
    let room_with = |cache: u32| {
        room(&format!(
            "set cache {cache}\nset ttl 200\nset topology ring\nset gossip 1s\nnew 6\nrun 5s"
        ))
    };
    let standing = |run: &Simulation| run.invariants().standing(Invariant::Floods).clone();
    let found = standing(&room_with(1));
    assert!(
        found.excuse.is_some() && found.violation.is_none(),
        "{found:?}"
    );
    let mut run = room_with(1_000);
    let found = standing(&run);
    assert!(
        found.excuse.is_none() && found.violation.is_none(),
        "{found:?}"
    );
    // No node was configured to forget messages, so a protocol that does so has a bug.
    let one = run.members().ids()[0];
    let other = run.members().ids()[1];
    let message = Message {
        uuid: uuid::Uuid::nil(),
        origin: other,
        version: 7,
        ttl: 3,
        book: BookId(1),
    };
    run.check_passed_on(one, &message);
    run.check_passed_on(other, &message);
    assert_eq!(standing(&run).violation, None, "each passes it on once");
    run.check_passed_on(one, &message);
    let (_, what) = standing(&run).violation.expect("twice is once too often");
    assert!(
        what.ends_with("passed version 7 of 8002 on twice"),
        "{what}"
    );
}

#[test]
fn a_crowd_has_more_nodes_than_ports() {
    let mut run = Simulation::new(Seed(1));
    run.disable_log();
    run.play("set gossip off\nprotocol rumor over everyone\nnew 66000\nkill 65535..65535");
    assert_eq!(run.members().len(), 66_000);
    assert!(run.journal().length() < 10, "they do not fill the log");
    let dead = run
        .members()
        .values()
        .filter(|member| member.status == Status::Dead);
    assert_eq!(dead.count(), 2, "a range names all nodes on its ports");
    assert_eq!(run.directory().at_port(8001), NodeId(8001));
}

#[test]
fn a_few_floods_among_many_are_not_endless() {
    let mut run = room("protocol flooding over everyone\nset gossip off\nnew 100");
    run.disable_log();
    for nth in 0..7 {
        let message = EXAMPLE.replace("asdij", &nth.to_string());
        run.play(&format!("send 8001 {message}\nrun 1s"));
    }
    assert!(
        run.network().tally().sent > 1 << 16,
        "the total was checked"
    );
    assert_eq!(run.invariants().violations().next(), None);
}
