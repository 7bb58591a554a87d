//! Silences nodes of a chitchat cluster, in Tokio's virtual time, and prints the trials as JSON. benches/agents/others.mjs starts it.
//!
//!     cluster AGENTS GOSSIP_INTERVAL_MS AGE_S TRIALS [PAUSE_S]

use std::net::SocketAddr;
use std::time::Duration;

use chitchat::transport::ChannelTransport;
use chitchat::{
    ChitchatConfig, ChitchatHandle, ChitchatId, FailureDetectorConfig, ProtocolVersion,
    spawn_chitchat,
};
use tokio::time::{Instant, sleep};

const STEP: Duration = Duration::from_millis(20);

/// Starts a node with the default detector. Its address is only a name: the transport opens no socket.
async fn start(
    number: u16,
    gossip_interval: Duration,
    transport: &ChannelTransport,
) -> ChitchatHandle {
    let address = |number| SocketAddr::from(([127, 0, 0, 1], 7000 + number));
    let config = ChitchatConfig {
        chitchat_id: ChitchatId::new(format!("n{number}"), 0, address(number)),
        cluster_id: "measured".into(),
        gossip_interval,
        listen_addr: address(number),
        seed_nodes: vec![address(0).to_string()],
        failure_detector_config: FailureDetectorConfig::default(),
        marked_for_deletion_grace_period: Duration::from_secs(3600),
        catchup_callback: None,
        extra_liveness_predicate: None,
        protocol_version: ProtocolVersion::V0,
    };
    spawn_chitchat(config, Vec::new(), transport)
        .await
        .expect("the address is free")
}

/// Stops a node for `pause`, or until all others list it as dead. Returns after how many seconds each of them did.
async fn silence(
    victim: &ChitchatHandle,
    nodes: &[ChitchatHandle],
    pause: Option<Duration>,
) -> Vec<f64> {
    let id = victim.chitchat_id();
    let state = victim.chitchat();
    // A node does nothing without this lock, and what arrives meanwhile waits for it.
    let mut stopped = Some(state.lock().await);
    let start = Instant::now();
    let mut others: Vec<_> = nodes
        .iter()
        .filter(|node| node.chitchat_id() != id)
        .collect();
    let mut failed = Vec::new();
    while !others.is_empty() && pause.is_none_or(|pause| start.elapsed() < pause * 2) {
        sleep(STEP).await;
        stopped.take_if(|_| pause.is_some_and(|pause| start.elapsed() >= pause));
        for node in std::mem::take(&mut others) {
            if node
                .with_chitchat(|node| node.dead_nodes().any(|dead| dead == id))
                .await
            {
                failed.push(start.elapsed().as_secs_f64());
            } else {
                others.push(node);
            }
        }
    }
    failed
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() {
    let numbers: Vec<f64> = std::env::args()
        .skip(1)
        .map(|word| word.parse().expect("a number"))
        .collect();
    let [agents, interval, age, trials, ref pause @ ..] = numbers[..] else {
        panic!("too few arguments")
    };
    let interval = Duration::from_secs_f64(interval / 1000.0);
    let pause = pause.first().copied().map(Duration::from_secs_f64);
    let transport = ChannelTransport::default();
    let mut nodes = Vec::new();
    for number in 0..agents as u16 {
        nodes.push(start(number, interval, &transport).await);
        sleep(interval.mul_f64(rand::random())).await;
    }
    sleep(Duration::from_secs_f64(age)).await;
    let mut runs = Vec::new();
    // The first node is the seed, which gets more gossip than the others.
    for victim in nodes.iter().skip(1).take(trials as usize) {
        sleep(interval.mul_f64(5.0 + rand::random::<f64>())).await;
        runs.push(format!(
            r#"{{"failed": {:.3?}}}"#,
            silence(victim, &nodes, pause).await
        ));
    }
    println!("[{}]", runs.join(", "));
}
