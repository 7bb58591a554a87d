//! A comparison of Watercooler's Scuttlebutt with the crate chitchat, which runs in Tokio's virtual time and opens no socket.
//!
//! chitchat talks to three partners a second, so our rounds take a third of a second. It draws its own random numbers, so its means vary:
//! the tolerance is about five of their standard errors away.

use std::net::SocketAddr;
use std::time::Duration;

use chitchat::transport::{ChannelTransport, Transport, TransportExt};
use chitchat::{
    ChitchatConfig, ChitchatHandle, ChitchatId, FailureDetectorConfig, ProtocolVersion,
    spawn_chitchat,
};
use tokio::time::{Instant, sleep};
use watercooler::{NodeId, Seed, Simulation, Span};

use crate::give;

const NODES: u16 = 20;
/// The number of clusters, and of the updates that spread in each, one after the other.
const RUNS: u64 = 5;
const UPDATES: u16 = 20;
/// The time between two looks at the nodes.
const LOOK_MS: u64 = 20;
const SETTLING_MS: u64 = 15_000;

/// Returns the milliseconds before an update, so that updates fall on all parts of a round.
fn pause(run: u64, update: u16) -> u64 {
    (run * 211 + u64::from(update) * 379) % 1_000
}

/// Returns the seconds that each update needs until all of our nodes know it.
fn ours(loss: u32, run: u64) -> Vec<f64> {
    let lines = format!(
        "latency 0s\nloss {loss}%\nprotocol scuttlebutt over everyone\nset gossip 333ms\nnew {NODES}"
    );
    let mut room = Simulation::new(Seed(run));
    give(&mut room, &lines);
    room.run_until(room.now() + Span::from_millis(SETTLING_MS), u64::MAX);

    let spread = |update| {
        room.run_until(room.now() + Span::from_millis(pause(run, update)), u64::MAX);
        let began = room.now();
        let origin = 8001 + u32::from(update % NODES);
        give(&mut room, &format!("book {origin} \"Update {update}\""));
        while room.coverage().holders(NodeId(origin)) < NODES.into() {
            room.run_until(room.now() + Span::from_millis(LOOK_MS), u64::MAX);
            assert!(
                room.now().since(began) < Span::from_secs(60),
                "an update is stuck"
            );
        }
        room.now().since(began).as_micros() as f64 / 1e6
    };
    (0..UPDATES).map(spread).collect()
}

async fn start(number: u16, transport: &dyn Transport) -> ChitchatHandle {
    let address = |number| SocketAddr::from(([127, 0, 0, 1], 7000 + number));
    let config = ChitchatConfig {
        chitchat_id: ChitchatId::new(format!("n{number}"), 0, address(number)),
        cluster_id: "compared".into(),
        gossip_interval: Duration::from_secs(1),
        listen_addr: address(number),
        seed_nodes: vec![address(0).to_string()],
        failure_detector_config: FailureDetectorConfig::default(),
        marked_for_deletion_grace_period: Duration::from_secs(3_600),
        catchup_callback: None,
        extra_liveness_predicate: None,
        protocol_version: ProtocolVersion::V0,
    };
    spawn_chitchat(config, Vec::new(), transport)
        .await
        .expect("the address is free")
}

/// Returns the seconds that each update needs until all nodes of chitchat know it.
#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn theirs(loss: u32, run: u64) -> Vec<f64> {
    let transport = ChannelTransport::default().drop_message(f64::from(loss) / 100.0);
    let mut nodes = Vec::new();
    for number in 0..NODES {
        nodes.push(start(number, &*transport).await);
        sleep(Duration::from_millis(pause(run, number * number))).await;
    }
    sleep(Duration::from_millis(SETTLING_MS)).await;

    let mut times = Vec::new();
    for update in 0..UPDATES {
        sleep(Duration::from_millis(pause(run, update))).await;
        let began = Instant::now();
        let origin = &nodes[usize::from(update % NODES)];
        let id = origin.chitchat_id();
        let value = update.to_string();
        origin
            .with_chitchat(|node| node.self_node_state().set("book", &value))
            .await;

        for node in &nodes {
            while !node
                .with_chitchat(|node| {
                    node.node_state(id).and_then(|state| state.get("book")) == Some(&value)
                })
                .await
            {
                sleep(Duration::from_millis(LOOK_MS)).await;
                assert!(
                    began.elapsed() < Duration::from_secs(60),
                    "an update is stuck"
                );
            }
        }
        times.push(began.elapsed().as_secs_f64());
    }
    times
}

#[test]
fn an_update_reaches_everyone_as_fast_as_in_chitchat() {
    for loss in [0, 20] {
        let [ours, theirs] = [ours, theirs].map(|spread| {
            let times: Vec<f64> = (1..=RUNS).flat_map(|run| spread(loss, run)).collect();
            times.iter().sum::<f64>() / times.len() as f64
        });
        println!(
            "scuttlebutt, {loss}% loss: seconds until all know: ours {ours:.2}, chitchat {theirs:.2}"
        );
        assert!((ours / theirs - 1.0).abs() < 0.2, "{ours}, {theirs}");
    }
}
