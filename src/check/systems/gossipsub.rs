//! gossipsub in Go, Rust and JavaScript, and as Ethereum and Lotus set it. Its nodes only spread news.

use super::prelude::*;
use crate::check::document::options;

const GO: &[Row] = keys! {
    Modelled "D, GossipSubD" = "6", "D";
    Modelled "Dlo, GossipSubDlo" = "5", "D_low";
    Modelled "Dhi, GossipSubDhi" = "12", "D_high";
    Judged "Dscore, GossipSubDscore" = "4", "D_score";
    Modelled "Dout, GossipSubDout" = "2", "D_out";
    Modelled "Dlazy, GossipSubDlazy" = "6", "D_lazy";
    Modelled "GossipFactor, GossipSubGossipFactor" = "0.25", "gossip-factor", Fraction;
    Modelled "HeartbeatInterval, GossipSubHeartbeatInterval" = "1s", "mesh-heartbeat";
    Modelled "HistoryLength, GossipSubHistoryLength" = "5", "history-length";
    Modelled "HistoryGossip, GossipSubHistoryGossip" = "3", "history-gossip";
    Harmless "FanoutTTL, GossipSubFanoutTTL" = "60s", "fanout-ttl";
    Unmodelled("30s..") "WithSeenMessagesTTL" = "120s", "seen-ttl";
    Modelled "PruneBackoff, GossipSubPruneBackoff" = "60s", "prune-backoff";
    Harmless "UnsubscribeBackoff, GossipSubUnsubscribeBackoff" = "10s", "unsubscribe-backoff";
    Modelled "WithFloodPublish" = "false", "flood-publish";
    Modelled "IDontWantMessageThreshold, GossipSubIDontWantMessageThreshold" = "1024", "idontwant-size";
    Harmless "WithMaxMessageSize" = "1048576", "the bytes of a message";
    Harmless "HeartbeatInitialDelay, GossipSubHeartbeatInitialDelay" = "100ms", "first-heartbeat", Within("..1m");
    Harmless "IWantFollowupTime, GossipSubIWantFollowupTime" = "3s", "iwant-followup", Within("500ms..");
    Harmless "MaxIHaveLength, GossipSubMaxIHaveLength" = "5000", "the ids of an announcement", Within("100..");
    Harmless "MaxIHaveMessages, GossipSubMaxIHaveMessages" = "10", "the announcements that are read in a heartbeat", Within("1..");
    Harmless "GossipRetransmission, GossipSubGossipRetransmission" = "3", "the answers for each peer and id";
    Harmless "OpportunisticGraftTicks, GossipSubOpportunisticGraftTicks" = "60", "graft-ticks", Within("1..");
};

const RUST: &[Row] = keys! {
    Modelled "mesh_n, mesh_n_for_topic" = "6", "D";
    Modelled "mesh_n_low, mesh_n_low_for_topic" = "5", "D_low";
    Modelled "mesh_n_high, mesh_n_high_for_topic" = "12", "D_high";
    Harmless "retain_scores" = "4", "D_score";
    Modelled "mesh_outbound_min, mesh_outbound_min_for_topic" = "2", "D_out";
    Modelled "gossip_lazy" = "6", "D_lazy";
    Modelled "gossip_factor" = "0.25", "gossip-factor", Fraction;
    Modelled "heartbeat_interval" = "1s", "mesh-heartbeat";
    Modelled "history_length" = "5", "history-length";
    Modelled "history_gossip" = "3", "history-gossip";
    Harmless "fanout_ttl" = "60s", "fanout-ttl";
    Unmodelled("30s..") "duplicate_cache_time" = "60s", "seen-ttl";
    Modelled "prune_backoff" = "60s", "prune-backoff";
    Harmless "unsubscribe_backoff" = "10s", "unsubscribe-backoff", Bare, Within("1ms..");
    Modelled "flood_publish" = "true", "flood-publish";
    Modelled "idontwant_message_size_threshold" = "1000", "idontwant-size";
    Harmless "max_transmit_size" = "65536", "the bytes of a message";
    Harmless "heartbeat_initial_delay" = "5s", "first-heartbeat", Within("..1m");
    Harmless "iwant_followup_time" = "3s", "iwant-followup", Within("500ms..1m");
    Harmless "max_ihave_length, max_control_messages_sent" = "5000", "the ids of an announcement", Within("100..");
    Harmless "max_ihave_messages, max_ihave_messages_heartbeat" = "10", "the announcements that are read in a heartbeat", Within("1..");
    Harmless "gossip_retransimission" = "3", "the answers for each peer and id";
    Harmless "opportunistic_graft_ticks" = "60", "graft-ticks", Within("1..");
};

const JS: &[Row] = keys! {
    Modelled "D" = "6", "D";
    Modelled "Dlo" = "4", "D_low";
    Modelled "Dhi" = "12", "D_high";
    Harmless "Dscore" = "4", "D_score";
    Modelled "Dout" = "2", "D_out";
    Modelled "Dlazy" = "6", "D_lazy";
    Modelled "gossipFactor" = "0.25", "gossip-factor", Fraction;
    Modelled "heartbeatInterval" = "1000ms", "mesh-heartbeat", Bare;
    Modelled "mcacheLength" = "5", "history-length";
    Modelled "mcacheGossip" = "3", "history-gossip";
    Harmless "fanoutTTL" = "60000ms", "fanout-ttl", Bare;
    Unmodelled("30s..") "seenTTL" = "120000ms", "seen-ttl", Bare;
    Modelled "pruneBackoff" = "60000ms", "prune-backoff", Bare;
    Harmless "unsubcribeBackoff" = "10000ms", "unsubscribe-backoff", Bare;
    Modelled "floodPublish" = "true", "flood-publish";
    Modelled "idontwantMinDataSize" = "512", "idontwant-size";
    Harmless "gossipsubIWantFollowupMs" = "3000ms", "iwant-followup", Bare, Within("500ms..");
    Harmless "opportunisticGraftTicks" = "60", "graft-ticks";
};

/// The options of JavaScript that can keep a message from its receivers, and have no model.
const UNMODELLED_IN_JS: &str = "scoreParams scoreThresholds asyncValidation messageCache allowedTopics dataTransform \
    maxOutboundBufferSize maxInboundDataLength decodeRpcLimits maxInboundStreams maxOutboundStreams";

const ETHEREUM: &[Row] = keys! {
    Modelled "D, network.gossipsubD" = "8", "D";
    Modelled "D_low, network.gossipsubDLow" = "6", "D_low";
    Modelled "D_high, network.gossipsubDHigh" = "12", "D_high";
    Modelled "D_lazy" = "6", "D_lazy";
    Modelled "heartbeat_interval" = "0.7s", "mesh-heartbeat", Bare, Fraction;
    Modelled "mcache_len" = "6", "history-length";
    Modelled "mcache_gossip" = "3", "history-gossip";
    Harmless "fanout_ttl" = "60s", "fanout-ttl", Bare, Fraction;
    Unmodelled("30s..") "seen_ttl" = "768s", "seen-ttl", Bare, Fraction;
};

const LOTUS: &[Row] = keys! {
    Modelled "D" = "8", "D", Fixed;
    Modelled "Dlo" = "6", "D_low", Fixed;
    Modelled "Dhi" = "12", "D_high", Fixed;
    Modelled "Dout" = "3", "D_out", Fixed;
    Modelled "Dlazy" = "12", "D_lazy", Fixed;
    Modelled "HistoryLength" = "10", "history-length", Fixed;
    Modelled "GossipFactor" = "0.1", "gossip-factor", Fixed;
    ["Pubsub."]
    Unmodelled("") "Bootstrapper" = "false", "whether the node keeps no mesh and only introduces others";
    Harmless "DirectPeers" = "[]", "peers that always get every message";
};

/// The peers of a node in the topic. With links to all, a publisher that floods would reach everyone without a mesh.
const PEERS: u32 = 20;
/// The longest heartbeat that gets no caution.
const SLOW_HEARTBEAT_MS: f64 = 10e3;

const SPECIFICATION: &str =
    "github.com/libp2p/specs/blob/master/pubsub/gossipsub/gossipsub-v1.0.md";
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
const MIXED_MESHES: Fact = fact("mixes-meshes", Doubt(mixes_meshes, "it sets the mesh of one topic and that of all others, and the \
    topic's starts from the library's defaults; check each by itself"));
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
            rules: &[scores, mesh, outbound, history, slow_heartbeat],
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
                harmless: "WithDirectPeers WithDirectConnectTicks WithPeerExchange WithDiscovery* WithDiscoverConnector \
                    WithMessageSign* WithStrictSignatureVerification WithMessageAuthor WithMessageIdFn WithTopicMessageIdFn WithNoAuthor \
                    WithEventTracer WithRawTracer WithLogger WithRPCLogger WithPeerScoreInspect WithProtocolMatchFn WithReadiness \
                    WithSeenMessagesStrategy WithValidatorInline WithValidatorData WithSecretKeyAndPeerId",
                handover: Handover {
                    makers: "WithGossipSubParams DefaultGossipSubParams GossipSubParams",
                    starts: &[
                        ("NewGossipSub", 2..usize::MAX),
                        ("NewGossipSubWithRouter", 2..usize::MAX),
                    ],
                    parts: "WithGossipSubParams",
                    globals: "GossipSub* WithFloodPublish WithSeenMessagesTTL",
                    ..Handover::default()
                },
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
                harmless: "validation_mode message_id_fn fast_message_id_fn protocol_id* support_floodsub do_px prune_peers \
                    graft_flood_threshold opportunistic_graft_peers allow_self_origin published_message_ids_cache_time \
                    idontwant_on_publish max_transmit_size_for_topic set_topic_max_transmit_size",
                handover: Handover {
                    makers: "gossipsub::ConfigBuilder::* GossipsubConfigBuilder::* gossipsub::Config::default GossipsubConfig::default",
                    starts: &[
                        ("gossipsub::Behaviour::new*", 1..2),
                        ("Gossipsub::new*", 1..2),
                    ],
                    parts: "from",
                    ..Handover::default()
                },
                facts: &[MIXED_MESHES],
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
                handover: Handover {
                    starts: &[("gossipsub", 0..1), ("GossipSub", 1..2)],
                    ..Handover::default()
                },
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
        room.peers = Some(PEERS);

        let mut setup = Setup::of_news(values, room)?;
        setup.assumption = Some(if values.given.nodes - 1 > PEERS {
            format!("{PEERS} peers for each node")
        } else {
            "links between all nodes".to_owned()
        });

        let mesh = values.number("D");
        if mesh > f64::from(PEERS) && values.given.nodes - 1 > PEERS {
            setup = setup.noting(format!(
                "A mesh of {mesh} was not simulated, because a node has {PEERS} peers here. Yours sends more repeats."
            ));
        }
        Ok(setup)
    }

    fn bases(&self, _: &Configuration) -> Bases {
        TRAFFIC_OF_NEWS
    }

    fn setters<'a>(&self, code: &'a str) -> Vec<Call<'a>> {
        match self {
            Self::Go => {
                // A program can import the package under any name.
                let (before, _) = code.split_once(".NewGossipSub").unwrap_or(("pubsub", ""));
                let package = before
                    .rsplit(|c: char| !c.is_alphanumeric() && c != '_')
                    .next();
                let mut all = options(code, &format!("{}.With", package.unwrap_or_default()));
                // Its fields are read.
                all.retain(|call| call.name != "WithGossipSubParams");
                all
            }
            Self::Rust => options(code, ".with_peer_score"),
            Self::Js => Vec::from_iter(
                UNMODELLED_IN_JS
                    .split_whitespace()
                    .flat_map(|name| options(code, name)),
            ),
            Self::Ethereum | Self::Lotus => Vec::new(),
        }
    }

    /// The setters for one topic take the value first.
    fn read_idioms(&self, document: &mut Document) {
        for entry in document.entries.iter_mut().filter(|it| is_for_topic(it)) {
            let end = entry.value.find(',').unwrap_or(entry.value.len());
            entry.value.truncate(end);
        }
    }

    fn statement(&self, program: &Program<'_>) -> Option<Amendment> {
        const CONSTRUCTOR: &[&str] = &["DefaultGossipSubParams()"];
        let leaf = program.name.leaf;
        let value = &program.value;
        let inside = |openers, it: String| {
            program
                .inside(openers, &it)
                .unwrap_or(Amendment::at_end(it))
        };
        Some(match self {
            Self::Rust => inside(&["ConfigBuilder::default()"], format!(".{leaf}({value})")),
            _ if leaf.starts_with("With") => Amendment::at_end(format!("pubsub.{leaf}({value}),")),
            _ if let Some(change) = program.beside_sibling(|_| true) => change,
            Self::Js => inside(&["gossipsub({", "GossipSub({"], program.field()),
            _ if program.variable(CONSTRUCTOR).is_some() => program.assignment(CONSTRUCTOR),
            _ => program.before(
                &["NewGossipSub("],
                &format!("pubsub.GossipSub{leaf} = {value}"),
            ),
        })
    }
}

/// Returns whether the library refuses a mesh whose sizes are out of order.
fn checks_mesh(config: &Configuration) -> bool {
    config.system.info.notation == Notation::Go && !config.has(&UNCHECKED)
}

fn scores(config: &Configuration) -> Option<Mistake> {
    let [scored, high] = config.effective(["D_score", "D_high"])?;
    let mistake = IN_GO.refuses(&format!("{scored} is more than {high}"));
    let is_refused = scored.number > high.number && checks_mesh(config);
    is_refused.then(|| mistake.fixed_by(scored.name, Amount::Number(high.number)))
}

fn mesh(config: &Configuration) -> Option<Mistake> {
    let disordered = |names| {
        config
            .effective(names)
            .filter(|[one, next]| one.number > next.number)
    };
    let (name, value, [one, next]) = match [["D_low", "D"], ["D", "D_high"]].map(disordered) {
        [Some([low, wanted]), _] => (low.name, wanted.number, [low, wanted]),
        [_, Some([wanted, high])] => (high.name, (1.5 * wanted.number).ceil(), [wanted, high]),
        _ => return None,
    };
    let cause = format!("{one} is more than {next}");
    let unsettled = format!("{cause}: the mesh never settles");
    let refusal = checks_mesh(config).then(|| IN_GO.refuses(&cause));
    let mistake = refusal.unwrap_or(failure(unsettled, "libp2p/rust-libp2p#6183"));
    Some(mistake.fixed_by(name, Amount::Number(value)))
}

fn outbound(config: &Configuration) -> Option<Mistake> {
    let [outbound, wanted, low] = config.effective(["D_out", "D", "D_low"])?;
    let (bound, limit) = match (wanted.number / 2.0).floor() {
        half if half <= low.number => (half, format!("{}/2, which is {half}", wanted.name)),
        _ => (low.number, low.to_string()),
    };
    if config.system.info.notation == Notation::Rust && outbound.number > bound {
        let effect = "versions before 0.49 refuse that, and later ones for a topic with a size limit of its own";
        let sentence = format!("{outbound} is more than {limit}: {effect}");
        return Some(caution(sentence, IN_RUST.source));
    }
    let [high] = config.effective(["D_high"])?;
    let is_bootstrapper = outbound.number + wanted.number + high.number == 0.0;
    let (name, value) = match bound {
        _ if outbound.number < bound || is_bootstrapper || !checks_mesh(config) => return None,
        1.0.. => (outbound.name, Amount::Number(bound - 1.0)),
        _ if wanted.number < 2.0 => (wanted.name, config.default_amount("D")),
        _ => (low.name, Amount::Number((wanted.number / 2.0).floor())),
    };
    let mistake = IN_GO.refuses(&format!("{outbound} is not below {limit}"));
    Some(mistake.fixed_by(name, value))
}

fn slow_heartbeat(config: &Configuration) -> Option<Mistake> {
    let [heartbeat] = config.effective(["mesh-heartbeat"])?;
    let effect = "meshes are repaired and missed messages announced only once in that time";
    let sentence = format!("{heartbeat} is very long: {effect}; check the value and its unit");
    (heartbeat.number > SLOW_HEARTBEAT_MS).then(|| caution(sentence, SPECIFICATION))
}

fn history(config: &Configuration) -> Option<Mistake> {
    let [announced, kept] = config.effective(["history-gossip", "history-length"])?;
    let cause = format!("{announced} is more than {kept}");
    let effect = "nodes announce messages that can no longer be fetched";
    let mistake = match config.system.info.notation {
        Notation::Go => IN_GO.refuses(&cause),
        Notation::Rust => IN_RUST.refuses(&cause),
        _ => failure(format!("{cause}: {effect}"), SPECIFICATION),
    };
    let enough = Amount::Number(announced.number + 2.0);
    (announced.number > kept.number).then(|| mistake.fixed_by(kept.name, enough))
}

fn is_for_topic(entry: &Entry) -> bool {
    entry.form == Form::Call && entry.name.ends_with("_for_topic")
}

fn mixes_meshes(text: &Text<'_>) -> bool {
    let sizes = || {
        text.modelled()
            .map(|(_, entry)| entry)
            .filter(|it| it.name.starts_with("mesh_"))
    };
    sizes().any(is_for_topic) && !sizes().all(is_for_topic)
}

fn sets_only_variables(text: &Text<'_>) -> bool {
    text.has(".GossipSubD") && !text.has("GossipSubParams")
}

fn starts_from_zero(text: &Text<'_>) -> bool {
    let needed = "D Dlo Dhi Dout Dlazy HeartbeatInterval HistoryLength HistoryGossip";
    text.starts_from_zero("GossipSubParams{", needed)
}
