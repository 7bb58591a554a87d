//! Quickwit and its library chitchat: heartbeats travel by gossip, and phi is the silence in mean gaps (`failure_detector.rs`).

use super::prelude::*;
use crate::check::models::{Gossiped, Smoothing};

const KEYS: &[Row] = keys! {
    Modelled "gossip_interval, gossip_interval_ms" = "1000ms", "heartbeat-interval", Bare;
    Modelled "phi_threshold" = "8", "phi-intervals", Fraction;
    Modelled "sampling_window_size" = "1000", "phi-window";
    Modelled "max_interval" = "10s", "longer intervals are not learnt";
    Modelled "initial_interval" = "5s", "first-response";
    Harmless "dead_node_grace_period" = "24h", "how long dead nodes are remembered", Within("1m..");
    Harmless "marked_for_deletion_grace_period" = "5000", "how long deleted entries are kept", TimeOrOff;
};

/// The only setting of the library that Quickwit's file has.
const IN_FILE: &str = "gossip_interval_ms";

const RELEASE: Release = Release {
    program: "Quickwit 0.8",
    source: "github.com/quickwit-oss/quickwit/blob/v0.8.2/quickwit/quickwit-config/src/node_config/serialize.rs",
};

const PROGRAM: Fact = fact("is-a-program", Holds(is_program));
#[rustfmt::skip]
const FACTS: &[Fact] = &[
    PROGRAM, fact("seed-is-a-service", Retired),
    fact("has-no-peer", NoCluster(has_no_peer, "without peer_seeds no node has a peer; add it if a variable sets it")),
];

#[derive(Debug)]
pub(super) struct Quickwit;

impl Vendor for Quickwit {
    fn info(&self) -> Info {
        Info {
            name: "Quickwit (chitchat)",
            words: "quickwit chitchat qw",
            protocol: "mail over phi deadline",
            measured_against: Some("the chitchat crate"),
            marks: "peer_seeds, ChitchatConfig, FailureDetectorConfig, metastore_uri, gossip_listen_port, quickwit/quickwit, QW_, \
                ~quickwit, ~chitchat, ~searcher, ~cluster_id, ~node_id",
            keys: KEYS,
            handover: Handover {
                makers: "ChitchatConfig FailureDetectorConfig FailureDetectorConfig::default",
                starts: &[("spawn_chitchat", 0..1)],
                parts: "failure_detector_config",
                ..Handover::default()
            },
            facts: FACTS,
            rules: &[unknown_key],
            peers: "peer_seeds",
            port: (7280, "udp"),
            announced: &["advertise_address qw_advertise_address"],
            listens: "listen_address qw_listen_address",
            files: "quickwit.yaml node.yaml",
            reads_environment: true,
            variables: Some("QW_"),
            lacks_flags: true,
            notation: Notation::Rust,
            bad_value: BadValue::Refused(RELEASE),
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let gossiped = Gossiped {
            round: values.round("heartbeat-interval")? / 1e3,
            gaps: values.positive("phi-intervals")?,
            longest: values.positive("max_interval")?,
            smoothing: Some(Smoothing {
                window: values.positive("sampling_window_size")?,
                initial: values.positive("initial_interval")?,
            }),
        };
        if gossiped.longest < 2.0 * gossiped.round {
            let why = "max_interval is below two gossip intervals, so that few gaps are learnt, which has no model here; raise it";
            return Err(why.to_owned());
        }
        let setup = Setup::new(values, Model::Gossiped(gossiped), "declared dead")
            .counting("the three messages of each gossip exchange, without calls to seeds");
        Ok(setup.noting("In its first minutes a cluster is more patient than this."))
    }

    fn bases(&self, _: &Configuration) -> Bases {
        &[(
            Basis::Measured("chitchat"),
            &[Figure::FirstDetection, Figure::DeadAfterPause],
        )]
    }

    fn ladders(&self, values: &Values<'_>, _: bool) -> Vec<Ladder> {
        if !values.config.has(&PROGRAM) {
            return vec![times("heartbeat-interval", 100.0)];
        }
        let doubled = |power: u8| [4, 5, 6].map(|it| it << power);
        vec![numbers("phi-intervals", (0..6).flat_map(doubled))]
    }

    fn form(&self, config: &Configuration) -> Form {
        let is_program = config.has(&PROGRAM);
        if is_program { Form::Code } else { Form::Yaml }
    }

    fn spelling(&self, config: &Configuration, key: &Key) -> Option<&'static str> {
        let in_file = key.names.contains(&IN_FILE).then_some(IN_FILE);
        config.has(&PROGRAM).then_some(key.names[0]).or(in_file)
    }

    /// The fields are in two structures.
    fn statement(&self, program: &Program<'_>) -> Option<Amendment> {
        let structure = |name: &str| match name {
            "gossip_interval" => "ChitchatConfig {",
            _ => "FailureDetectorConfig {",
        };
        let opener = structure(program.name.leaf);
        let sibling = program.beside_sibling(|it| structure(&it.name) == opener);
        sibling.or_else(|| program.inside(&[opener], &program.field()))
    }
}

fn is_program(text: &Text<'_>) -> bool {
    let has_code = text.entries().any(|it| it.form.is_code());
    let has_types = text.has_one_of("Duration:: FailureDetectorConfig");
    has_code || has_types || text.is_chosen_as("chitchat")
}

/// A whole file has a version.
fn has_no_peer(text: &Text<'_>) -> bool {
    let has_peer = text.code().to_lowercase().contains("peer_seeds");
    text.is_on("version") && !text.has("image:") && !has_peer
}

fn unknown_key(config: &Configuration) -> Option<Mistake> {
    let mut understood = config.found.iter().filter(|it| it.is_understood());
    let name = understood.find(|it| it.name != IN_FILE)?.name;
    let cause = format!("{name} is an unknown key in Quickwit's file, which has only {IN_FILE}");
    (!config.has(&PROGRAM)).then(|| RELEASE.refuses(&cause))
}
