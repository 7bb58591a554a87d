//! gossipsub in Go, Rust and JavaScript, and as Ethereum and Lotus set it. Its nodes only spread news.

use super::prelude::*;

#[rustfmt::skip]
const GO: &[Row] = &[
    row(Modelled, "D, GossipSubD", "6", "D", &[]),
    row(Modelled, "Dlo, GossipSubDlo", "5", "D_low", &[]),
    row(Modelled, "Dhi, GossipSubDhi", "12", "D_high", &[]),
    row(Judged, "Dscore, GossipSubDscore", "4", "D_score", &[]),
    row(Modelled, "Dout, GossipSubDout", "2", "D_out", &[]),
    row(Modelled, "Dlazy, GossipSubDlazy", "6", "D_lazy", &[]),
    row(Modelled, "GossipFactor, GossipSubGossipFactor", "0.25", "gossip-factor", &[Fraction]),
    row(Modelled, "HeartbeatInterval, GossipSubHeartbeatInterval", "1s", "mesh-heartbeat", &[]),
    row(Modelled, "HistoryLength, GossipSubHistoryLength", "5", "history-length", &[]),
    row(Modelled, "HistoryGossip, GossipSubHistoryGossip", "3", "history-gossip", &[]),
    row(Harmless, "FanoutTTL, GossipSubFanoutTTL", "60s", "fanout-ttl", &[]),
    row(Unmodelled("30s.."), "WithSeenMessagesTTL", "120s", "seen-ttl", &[]),
    row(Modelled, "PruneBackoff, GossipSubPruneBackoff", "60s", "prune-backoff", &[]),
    row(Harmless, "UnsubscribeBackoff, GossipSubUnsubscribeBackoff", "10s", "unsubscribe-backoff", &[]),
    row(Modelled, "WithFloodPublish", "false", "flood-publish", &[]),
    row(Modelled, "IDontWantMessageThreshold, GossipSubIDontWantMessageThreshold", "1024", "idontwant-size", &[]),
    row(Harmless, "WithMaxMessageSize", "1048576", "the bytes of a message", &[]),
    row(Harmless, "HeartbeatInitialDelay, GossipSubHeartbeatInitialDelay", "100ms", "first-heartbeat", &[]),
    row(Harmless, "IWantFollowupTime, GossipSubIWantFollowupTime", "3s", "iwant-followup", &[]),
    row(Harmless, "MaxIHaveLength, GossipSubMaxIHaveLength", "5000", "the ids of an announcement", &[]),
    row(Harmless, "MaxIHaveMessages, GossipSubMaxIHaveMessages", "10", "the announcements that are read in a heartbeat", &[]),
    row(Harmless, "GossipRetransmission, GossipSubGossipRetransmission", "3", "the answers for each peer and id", &[]),
    row(Harmless, "OpportunisticGraftTicks, GossipSubOpportunisticGraftTicks", "60", "graft-ticks", &[]),
];

#[rustfmt::skip]
const RUST: &[Row] = &[
    row(Modelled, "mesh_n", "6", "D", &[]),
    row(Modelled, "mesh_n_low", "5", "D_low", &[]),
    row(Modelled, "mesh_n_high", "12", "D_high", &[]),
    row(Harmless, "retain_scores", "4", "D_score", &[]),
    row(Modelled, "mesh_outbound_min", "2", "D_out", &[]),
    row(Modelled, "gossip_lazy", "6", "D_lazy", &[]),
    row(Modelled, "gossip_factor", "0.25", "gossip-factor", &[Fraction]),
    row(Modelled, "heartbeat_interval", "1s", "mesh-heartbeat", &[]),
    row(Modelled, "history_length", "5", "history-length", &[]),
    row(Modelled, "history_gossip", "3", "history-gossip", &[]),
    row(Harmless, "fanout_ttl", "60s", "fanout-ttl", &[]),
    row(Unmodelled("30s.."), "duplicate_cache_time", "60s", "seen-ttl", &[]),
    row(Modelled, "prune_backoff", "60s", "prune-backoff", &[]),
    row(Harmless, "unsubscribe_backoff", "10s", "unsubscribe-backoff", &[]),
    row(Modelled, "flood_publish", "true", "flood-publish", &[]),
    row(Modelled, "idontwant_message_size_threshold", "1000", "idontwant-size", &[]),
    row(Harmless, "max_transmit_size", "65536", "the bytes of a message", &[]),
    row(Harmless, "heartbeat_initial_delay", "5s", "first-heartbeat", &[]),
    row(Harmless, "iwant_followup_time", "3s", "iwant-followup", &[]),
    row(Harmless, "max_ihave_length, max_control_messages_sent", "5000", "the ids of an announcement", &[]),
    row(Harmless, "max_ihave_messages, max_ihave_messages_heartbeat", "10", "the announcements that are read in a heartbeat", &[]),
    row(Harmless, "gossip_retransimission", "3", "the answers for each peer and id", &[]),
    row(Harmless, "opportunistic_graft_ticks", "60", "graft-ticks", &[]),
];

#[rustfmt::skip]
const JS: &[Row] = &[
    row(Modelled, "D", "6", "D", &[]),
    row(Modelled, "Dlo", "4", "D_low", &[]),
    row(Modelled, "Dhi", "12", "D_high", &[]),
    row(Harmless, "Dscore", "4", "D_score", &[]),
    row(Modelled, "Dout", "2", "D_out", &[]),
    row(Modelled, "Dlazy", "6", "D_lazy", &[]),
    row(Modelled, "gossipFactor", "0.25", "gossip-factor", &[Fraction]),
    row(Modelled, "heartbeatInterval", "1000ms", "mesh-heartbeat", &[Bare]),
    row(Modelled, "mcacheLength", "5", "history-length", &[]),
    row(Modelled, "mcacheGossip", "3", "history-gossip", &[]),
    row(Harmless, "fanoutTTL", "60000ms", "fanout-ttl", &[Bare]),
    row(Unmodelled("30s.."), "seenTTL", "120000ms", "seen-ttl", &[Bare]),
    row(Modelled, "pruneBackoff", "60000ms", "prune-backoff", &[Bare]),
    row(Harmless, "unsubcribeBackoff", "10000ms", "unsubscribe-backoff", &[Bare]),
    row(Modelled, "floodPublish", "true", "flood-publish", &[]),
    row(Modelled, "idontwantMinDataSize", "512", "idontwant-size", &[]),
    row(Harmless, "gossipsubIWantFollowupMs", "3000ms", "iwant-followup", &[Bare]),
    row(Harmless, "opportunisticGraftTicks", "60", "graft-ticks", &[]),
];

#[rustfmt::skip]
const ETHEREUM: &[Row] = &[
    row(Modelled, "D, network.gossipsubD", "8", "D", &[]),
    row(Modelled, "D_low, network.gossipsubDLow", "6", "D_low", &[]),
    row(Modelled, "D_high, network.gossipsubDHigh", "12", "D_high", &[]),
    row(Modelled, "D_lazy", "6", "D_lazy", &[]),
    row(Modelled, "heartbeat_interval", "0.7s", "mesh-heartbeat", &[Bare, Fraction]),
    row(Modelled, "mcache_len", "6", "history-length", &[]),
    row(Modelled, "mcache_gossip", "3", "history-gossip", &[]),
    row(Harmless, "fanout_ttl", "60s", "fanout-ttl", &[Bare, Fraction]),
    row(Unmodelled("30s.."), "seen_ttl", "768s", "seen-ttl", &[Bare, Fraction]),
];

#[rustfmt::skip]
const LOTUS: &[Row] = &[
    row(Modelled, "D", "8", "D", &[Fixed]),
    row(Modelled, "Dlo", "6", "D_low", &[Fixed]),
    row(Modelled, "Dhi", "12", "D_high", &[Fixed]),
    row(Modelled, "Dout", "3", "D_out", &[Fixed]),
    row(Modelled, "Dlazy", "12", "D_lazy", &[Fixed]),
    row(Modelled, "HistoryLength", "10", "history-length", &[Fixed]),
    row(Modelled, "GossipFactor", "0.1", "gossip-factor", &[Fixed]),
    row(Unmodelled(""), "Pubsub.Bootstrapper", "false", "whether the node keeps no mesh and only introduces others", &[]),
    row(Harmless, "Pubsub.DirectPeers", "[]", "peers that always get every message", &[]),
];

const IN_GO: Release = Release {
    program: "go-libp2p-pubsub since 0.14.3",
    source: "github.com/libp2p/go-libp2p-pubsub/blob/v0.14.3/gossipsub.go",
};
const IN_RUST: Release = Release {
    program: "libp2p-gossipsub 0.49",
    source: "github.com/libp2p/rust-libp2p/blob/libp2p-gossipsub-v0.49.0/protocols/gossipsub/src/config.rs",
};

/// Go checks what `WithGossipSubParams` gets, and not the variables of its package.
const UNCHECKED: Fact = fact("is-not-validated", Holds(sets_only_variables));
const ZEROED: Fact = fact("starts-from-zero", Doubt(starts_from_zero, FROM_ZERO));
#[rustfmt::skip]
const RETIRED: &[Fact] = &[fact("needs-no-peers", Retired), fact("has-direct-peers", Retired)];

#[derive(Debug)]
pub(super) enum Gossipsub {
    Go,
    Rust,
    Js,
    Ethereum,
    Lotus,
}

impl Vendor for Gossipsub {
    fn info(&self) -> Info {
        let common = Info {
            rules: &[scores, mesh, outbound, history],
            form: Form::Code,
            ..Info::default()
        };
        match self {
            Self::Go => Info {
                name: "gossipsub (Go)",
                words: "go gossipsub",
                protocol: "gossipsub",
                marks: "GossipSubParams, DefaultGossipSubParams, NewGossipSub, WithGossipSubParams, go-libp2p-pubsub, ~pubsub.",
                keys: GO,
                facts: &[UNCHECKED, ZEROED],
                notation: Notation::Go,
                ..common
            },
            Self::Rust => Info {
                name: "gossipsub (Rust)",
                words: "rust gossipsub",
                protocol: "gossipsub profile rust",
                marks: "gossipsub::, GossipsubConfigBuilder, libp2p::gossipsub, ~ConfigBuilder, ~validation_mode",
                keys: RUST,
                notation: Notation::Rust,
                ..common
            },
            Self::Js => Info {
                name: "gossipsub (JS)",
                words: "js gossipsub",
                protocol: "gossipsub profile js",
                marks: "gossipsub(, @chainsafe/libp2p-gossipsub, @libp2p/gossipsub, allowPublishToZeroTopicPeers, fallbackToFloodsub, \
                    globalSignaturePolicy",
                keys: JS,
                facts: RETIRED,
                ..common
            },
            Self::Ethereum => Info {
                name: "Ethereum",
                words: "ethereum",
                protocol: "gossipsub profile ethereum",
                marks: "network.gossipsubD, ~lodestar",
                keys: ETHEREUM,
                form: Form::Yaml,
                ..common
            },
            Self::Lotus => Info {
                name: "Lotus",
                words: "lotus",
                protocol: "gossipsub profile lotus",
                marks: "[Libp2p], [Pubsub], DirectPeers, ~Bootstrapper, ~lotus",
                keys: LOTUS,
                facts: RETIRED,
                form: Form::Assigned,
                ..common
            },
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        if values.number("D") == 0.0 {
            return Err("a node without a mesh only introduces others; check the configuration of those that carry messages".to_owned());
        }
        let system = values.config.system;
        let heartbeat = system.setting("mesh-heartbeat");
        let round = heartbeat.map_or(Ok(1e3), |_| values.round("mesh-heartbeat"))?;
        let mut room = Room::new(system.protocol, round, None);
        if system.setting("gossip-factor").is_some() {
            let percent = (values.number("gossip-factor") * 100.0).round().min(100.0);
            values.add(&mut room, &format!("factor {percent}"), "gossip-factor")?;
        }
        Setup::of_news(values, room)
    }

    fn ladders(&self, _: &Values<'_>, _: bool) -> Vec<Ladder> {
        Vec::new()
    }

    fn statement(&self, program: &Program<'_>) -> Option<Change> {
        const CONSTRUCTOR: &[&str] = &["DefaultGossipSubParams()"];
        let (leaf, value) = (program.name.leaf, &program.value);
        let inside =
            |openers, it: String| program.inside(openers, &it).unwrap_or(Change::at_end(it));
        Some(match self {
            Self::Rust => inside(&["ConfigBuilder::default()"], format!(".{leaf}({value})")),
            _ if leaf.starts_with("With") => Change::at_end(format!("pubsub.{leaf}({value}),")),
            _ if let Some(change) = program.beside_sibling(|_| true) => change,
            Self::Js => inside(&["gossipsub({", "GossipSub({"], program.field()),
            _ if program.variable(CONSTRUCTOR).is_some() => program.assignment(CONSTRUCTOR),
            _ => Change::at_end(format!("pubsub.GossipSub{leaf} = {value}")),
        })
    }
}

/// Returns whether the library refuses a mesh whose sizes are out of order.
fn checks_mesh(config: &Configuration) -> bool {
    config.system.info.notation == Notation::Go && !config.has(&UNCHECKED)
}

/// Returns two settings and a sentence about them, if the first is more than the second.
fn exceeds(
    config: &Configuration,
    one: &str,
    other: &str,
) -> Option<(Effective, Effective, String)> {
    let (one, other) = (config.effective(one)?, config.effective(other)?);
    let cause = format!("{one} is more than {other}");
    (one.number > other.number).then_some((one, other, cause))
}

fn scores(config: &Configuration) -> Option<Mistake> {
    let (scored, high, cause) = exceeds(config, "D_score", "D_high")?;
    let fix = Amount::Number(high.number);
    checks_mesh(config).then(|| IN_GO.refuses(&cause).fixed_by(scored.name, fix))
}

fn mesh(config: &Configuration) -> Option<Mistake> {
    let (name, value, cause) = match (
        exceeds(config, "D_low", "D"),
        exceeds(config, "D", "D_high"),
    ) {
        (Some((low, wanted, cause)), _) => (low.name, wanted.number, cause),
        (_, Some((wanted, high, cause))) => (high.name, (1.5 * wanted.number).ceil(), cause),
        _ => return None,
    };
    let unsettled = format!("{cause}: the mesh never settles");
    let refusal = checks_mesh(config).then(|| IN_GO.refuses(&cause));
    let mistake = refusal.unwrap_or(failure(unsettled, "libp2p/rust-libp2p#6183"));
    Some(mistake.fixed_by(name, Amount::Number(value)))
}

fn outbound(config: &Configuration) -> Option<Mistake> {
    let (outbound, wanted, low) = (
        config.effective("D_out")?,
        config.effective("D")?,
        config.effective("D_low")?,
    );
    let (bound, limit) = match (wanted.number / 2.0).floor() {
        half if half <= low.number => (half, format!("{}/2, which is {half}", wanted.name)),
        _ => (low.number, low.to_string()),
    };
    if config.system.info.notation == Notation::Rust && outbound.number > bound {
        let effect = "versions before 0.49 refuse that, and later ones for a topic with a size limit of its own";
        let sentence = format!("{outbound} is more than {limit}: {effect}");
        return Some(caution(sentence, IN_RUST.source));
    }
    let is_bootstrapper =
        outbound.number + wanted.number + config.effective("D_high")?.number == 0.0;
    let (name, value) = match bound {
        _ if outbound.number < bound || is_bootstrapper || !checks_mesh(config) => return None,
        1.0.. => (outbound.name, Amount::Number(bound - 1.0)),
        _ if wanted.number < 2.0 => (wanted.name, config.default_amount("D")),
        _ => (low.name, Amount::Number((wanted.number / 2.0).floor())),
    };
    let mistake = IN_GO.refuses(&format!("{outbound} is not below {limit}"));
    Some(mistake.fixed_by(name, value))
}

fn history(config: &Configuration) -> Option<Mistake> {
    const SPECIFICATION: &str =
        "github.com/libp2p/specs/blob/master/pubsub/gossipsub/gossipsub-v1.0.md";
    let (announced, kept, cause) = exceeds(config, "history-gossip", "history-length")?;
    let effect = "nodes announce messages that can no longer be fetched";
    let mistake = match config.system.info.notation {
        Notation::Go => IN_GO.refuses(&cause),
        Notation::Rust => IN_RUST.refuses(&cause),
        _ => failure(format!("{cause}: {effect}"), SPECIFICATION),
    };
    Some(mistake.fixed_by(kept.name, Amount::Number(announced.number + 2.0)))
}

fn sets_only_variables(text: &Text<'_>) -> bool {
    text.has(".GossipSubD") && !text.has("GossipSubParams")
}

fn starts_from_zero(text: &Text<'_>) -> bool {
    let needed = "D Dlo Dhi Dout Dlazy HeartbeatInterval HistoryLength HistoryGossip";
    text.starts_from_zero("GossipSubParams{", needed)
}
