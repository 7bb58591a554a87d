//! Gossipsub, step by step at one node.

use super::*;
use crate::simulation::Status;
use crate::simulation::journal::EventKind;

const IHAVE: u8 = 1;
const IWANT: u8 = 2;
const GRAFT: u8 = 3;
const PRUNE: u8 = 4;
const IDONTWANT: u8 = 5;

#[test]
fn grafts_and_prunes_maintain_the_mesh() {
    // Whether 83 is in the mesh, the packet that it sends, whether it is in the mesh then, and the answer.
    // The specification, version 1.0.
    for (was, index, is, said) in [
        (false, GRAFT, true, ""),
        (true, GRAFT, true, ""),
        (true, PRUNE, false, ""),
        (false, PRUNE, false, ""),
    ] {
        let mut node = TestNode::new(A, B, "gossipsub degree 2 low 1 high 3 backoff 4");
        node.handle(Input::Link(C));
        if was {
            node.request(C, GRAFT);
        }
        assert_eq!(node.request(C, index), said);
        let role = node.inner.dissemination().role(C);
        assert_eq!(role.is_some(), is, "{was}, {index}");
    }
    // A pruned peer is refused during the backoff, which then restarts, and is grafted two heartbeats after
    // its end.
    let mut node = TestNode::new(A, B, "gossipsub degree 2 low 1 high 3 backoff 4");
    node.request(B, PRUNE);
    assert_eq!(node.round(), "");
    assert_eq!(node.request(B, GRAFT), "[prune] to 82");
    let rounds: Vec<String> = (0..6).map(|_| node.round()).collect();
    assert_eq!(rounds, ["", "", "", "", "", "[graft] to 82"]);
    // The heartbeat grafts and prunes up or down to the degree.
    for (has, grafts, prunes) in [(0, 3, 0), (1, 2, 0), (2, 0, 0), (3, 0, 0), (4, 0, 1)] {
        let mut node = TestNode::new(A, B, "gossipsub degree 3 low 2 high 4 outbound 0");
        (83..88).for_each(|id| drop(node.handle(Input::Link(NodeId(id)))));
        (82..82 + has).for_each(|id| drop(node.request(NodeId(id), GRAFT)));
        let found = grafts_and_prunes(&node.round());
        assert_eq!(found, (grafts, prunes), "with {has} in its mesh");
    }
}

fn grafts_and_prunes(said: &str) -> (usize, usize) {
    let count = |word| said.matches(word).count();
    (count("[graft]"), count("[prune]"))
}

#[test]
fn a_full_mesh_refuses_grafts_and_keeps_a_minimum_of_outbound_links() {
    // Seven others graft it, and the mesh is full with six.
    let protocol = "gossipsub degree 4 low 3 high 6 backoff 0";
    let mut node = TestNode::new(A, B, protocol);
    (83..98).for_each(|id| drop(node.handle(Input::Link(NodeId(id)))));
    let answers: Vec<String> = (82..89).map(|id| node.request(NodeId(id), GRAFT)).collect();
    assert_eq!(answers, ["", "", "", "", "", "", "[prune] to 88"]);
    // Four stay, none of them outbound, and D_out is two.
    assert_eq!(grafts_and_prunes(&node.round()), (2, 2));
    assert_eq!(node.fact(), "6 peers");
    // It keeps these two outbound links in a full mesh, whatever the others are.
    let outbound: Vec<NodeId> = node
        .sent
        .iter()
        .filter(|(_, packet)| words(packet) == "[graft]")
        .map(|(to, _)| *to)
        .collect();
    for _ in 0..8 {
        node.round();
        (82..98).for_each(|id| drop(node.request(NodeId(id), GRAFT)));
        assert_eq!(node.fact(), "6 peers");
        let is_in = |peer: &&NodeId| node.inner.dissemination().role(**peer).is_some();
        assert_eq!(outbound.iter().filter(is_in).count(), 2);
    }
}

#[test]
fn news_travels_over_the_mesh_and_is_announced_to_others_for_three_heartbeats() {
    for (variant, declines, said) in [
        ("plain", false, "learned 90@1, 90@1 to 82"),
        ("plain", true, "learned 90@1"),
        // A favourite is smaller than 1 KiB.
        ("idontwant", false, "learned 90@1, 90@1 to 82"),
        (
            "idontwant large 0",
            false,
            "learned 90@1, [idontwant] to 82, 90@1 to 82",
        ),
    ] {
        let mut node = TestNode::new(A, B, &format!("gossipsub {variant} low 0"));
        node.handle(Input::Link(C));
        node.request(B, GRAFT);
        if declines {
            node.answer(B, IDONTWANT, (X, 1));
        }
        assert_eq!(node.hear(Y, X, 1), said, "{variant}, {declines}");
        let rounds: Vec<String> = (0..4).map(|_| node.round()).collect();
        let ihave = "[ihave 90@1] to 83";
        assert_eq!(rounds, [ihave, ihave, ihave, ""], "{variant}, {declines}");
        assert_eq!(node.answer(C, IWANT, (X, 1)), "90@1 to 83");
        assert_eq!(node.answer(C, IHAVE, (X, 1)), "");
        assert_eq!(node.answer(C, IHAVE, (X, 2)), "[iwant 90@2] to 83");
        node.round();
        assert_eq!(node.answer(C, IWANT, (X, 1)), "", "it is no longer cached");
        assert_eq!(node.answer(C, IHAVE, (X, 1)), "", "but still known");
    }
}

#[test]
fn every_message_is_forwarded_once_in_any_order() {
    let mut node = TestNode::new(A, B, "gossipsub low 0");
    node.request(B, GRAFT);
    for (version, said) in [
        (70, "learned 90@70, 90@70 to 82"),
        (69, "knew 90@69, 90@69 to 82"),
        (69, "knew 90@69"),
        (7, "knew 90@7, 90@7 to 82"),
        (70, "knew 90@70"),
        (72, "learned 90@72, 90@72 to 82"),
        (71, "knew 90@71, 90@71 to 82"),
        (7, "knew 90@7"),
    ] {
        assert_eq!(node.hear(C, X, version), said);
    }
}

#[test]
fn a_node_publishes_to_its_mesh_or_to_all_its_peers() {
    for (publish, expected) in [("mesh", "81@2 to 82"), ("flood", "81@2 to 82, 81@2 to 83")] {
        let mut node = TestNode::new(A, B, &format!("gossipsub low 0 publish {publish}"));
        node.handle(Input::Link(C));
        node.request(B, GRAFT);
        assert_eq!(node.handle(Input::Pick(BookId(4))), expected);
    }
}

#[test]
fn a_subscriber_is_grafted_at_once_if_the_option_says_so_and_there_is_room() {
    for (graft, expected) in [("heartbeat", [false, false]), ("subscribe", [true, false])] {
        let mut node = TestNode::new(A, B, &format!("gossipsub degree 2 low 1 graft {graft}"));
        node.handle(Input::Link(C));
        let is_in = [B, C].map(|peer| node.inner.dissemination().role(peer).is_some());
        assert_eq!(is_in, expected, "{graft}");
    }
}

#[test]
fn a_subscriber_is_not_grafted_during_its_backoff() {
    let mut node = TestNode::new(A, B, "gossipsub graft subscribe");
    node.request(B, PRUNE);
    node.handle(Input::Unlink(B));
    let said = [B, C].map(|peer| node.handle(Input::Link(peer)));
    assert_eq!(said, ["", "[graft] to 83"]);
}

#[test]
fn four_messages_in_quick_succession_reach_everybody() {
    let run = run_script(
        "seed 1\nset topology complete\nset gossip 1s\nlatency uniform 20ms..200ms\nprotocol gossipsub over fixed\nnew 30\n\
         at 10s book 8001 \"A\"\nat 10.02s book 8001 \"B\"\nat 10.04s book 8001 \"C\"\nat 10.06s book 8001 \"D\"\nrun 20s\n",
    );
    let heard = run
        .journal()
        .entries()
        .filter_map(|entry| match &entry.what {
            EventKind::Heard { message, .. }
                if message.origin == NodeId(8001) && message.version > 1 =>
            {
                Some((entry.node, message.version))
            }
            _ => None,
        });
    let deliveries: std::collections::BTreeSet<_> = heard.collect();
    let others = deliveries.iter().filter(|(node, _)| *node != NodeId(8001));
    assert_eq!(others.count(), 4 * 29);
}

#[test]
fn a_message_is_not_forwarded_to_its_author() {
    let mut node = TestNode::new(A, B, "gossipsub low 0");
    node.handle(Input::Link(C));
    node.request(B, GRAFT);
    node.request(C, GRAFT);
    assert_eq!(node.hear(X, B, 1), "learned 82@1, 82@1 to 83");
}

#[test]
fn with_an_empty_mesh_a_message_is_only_announced() {
    let mut node = TestNode::new(A, B, "gossipsub low 0");
    assert_eq!(node.handle(Input::Pick(BookId(4))), "");
    assert_eq!(node.round(), "[ihave 81@2] to 82");
    assert_eq!(node.answer(B, IWANT, (A, 2)), "81@2 to 82");
}

#[test]
fn a_profile_has_the_defaults_of_its_source() {
    for (profile, defaults) in [
        (
            "go",
            "degree 6 low 5 high 12 outbound 2 lazy 6 history 5 factor 25 large 1024 graft heartbeat publish mesh",
        ),
        (
            "rust",
            "degree 6 low 5 high 12 outbound 2 lazy 6 history 5 factor 25 large 1000 graft subscribe publish flood",
        ),
        (
            "js",
            "degree 6 low 4 high 12 outbound 2 lazy 6 history 5 factor 25 large 512 graft subscribe publish flood",
        ),
        (
            "ethereum",
            "degree 8 low 6 high 12 lazy 6 history 6 announced 3",
        ),
        (
            "lotus",
            "degree 8 low 6 high 12 outbound 3 lazy 12 history 10 factor 10 graft heartbeat publish flood",
        ),
    ] {
        let [plain, spelled_out] = ["", defaults].map(|options| {
            let line = format!("gossipsub profile {profile} {options}");
            let words: Vec<&str> = line.split_whitespace().collect();
            ProtocolConfig::read(&words).expect(&line).to_string()
        });
        assert_eq!(plain, spelled_out);
    }
}

#[test]
fn in_a_star_of_three_only_the_profiles_that_graft_at_once_always_reach_everybody() {
    for (profile, is_reliable) in [("go", false), ("rust", true), ("js", true)] {
        let reaches_all = |seed| {
            let run = run_script(&format!(
                "seed {seed}\nlatency 10ms\nset topology star\nprotocol gossipsub profile {profile} over fixed\nnew 3\nrun 10s"
            ));
            (8001..8004).all(|id| run.coverage().holders(NodeId(id)) == 3)
        };
        assert_eq!((1..=10).all(reaches_all), is_reliable, "{profile}");
    }
}

/// Returns the number of messages that have gone to the dead, and the ports in the mesh of each running node.
fn wasted_and_meshes(run: &Simulation) -> (u64, Vec<Vec<u32>>) {
    let running = run
        .members()
        .values()
        .filter(|member| member.status != Status::Dead);
    let meshes = running.map(|member| {
        let ports =
            (8001..=8030).filter(|port| member.node.dissemination().role(NodeId(*port)).is_some());
        ports.collect()
    });
    (run.summary().dead, meshes.collect())
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_peer_that_crashes_or_leaves_is_dropped_from_every_mesh() {
    for protocol in [
        "gossipsub over fixed",
        "gossipsub profile js over fixed",
        "gossipsub over everyone",
    ] {
        for fault in [
            "kill 8007..8030",
            "remove 8007..8030",
            "freeze 8001\nkill 8007..8030\nrun 1s\nthaw 8001",
        ] {
            let room = format!(
                "seed 1\nlatency 50ms\nset topology complete\nprotocol {protocol}\nnew 30\nrun 20s\n{fault}\nrun 600s\n"
            );
            let (before, _) = wasted_and_meshes(&run_script(&room));
            let run = run_script(&format!("{room}book 8001 \"Late\"\nrun 10s"));

            let (wasted, meshes) = wasted_and_meshes(&run);
            assert_eq!(wasted, before, "{protocol}: {fault}");
            assert!(
                meshes
                    .iter()
                    .all(|mesh| mesh.len() >= 4 && mesh.iter().all(|port| *port < 8007)),
                "{meshes:?}"
            );
            assert_eq!(run.coverage().holders(NodeId(8001)), 6);
        }
    }
}

#[test]
fn a_node_that_starts_later_drops_the_dead_and_a_restarted_peer_is_taken_back() {
    let room = "latency 50ms\nset topology complete\nprotocol gossipsub over fixed\nnew 4\nrun 5s\n\
        kill 8003..8004\nrun 5s\nrestart 8003\nrun 5s\n";
    let (_, meshes) = wasted_and_meshes(&run_script(room));
    assert_eq!(meshes, [[8002, 8003], [8001, 8003], [8001, 8002]]);

    let (_, meshes) = wasted_and_meshes(&run_script(&format!("{room}restart 8004\nrun 5s")));
    assert!(meshes.iter().all(|mesh| mesh.len() == 3), "{meshes:?}");
}
