//! iroh-gossip: Plumtree over HyParView. Its nodes only spread news.

use super::prelude::*;

const KEYS: &[Row] = keys! {
    Modelled "active_view_capacity" = "5", "active-view";
    Modelled "passive_view_capacity" = "30", "passive-view";
    Unmodelled("") "active_random_walk_length" = "6", "the hops after which a newcomer becomes a neighbour";
    Harmless "passive_random_walk_length" = "3", "the hops after which a newcomer becomes a spare";
    Harmless "shuffle_interval" = "60s", "the time between two shuffles", Within("1s..1h");
    Harmless "shuffle_random_walk_length" = "6", "the hops of a shuffle";
    Harmless "shuffle_active_view_count" = "3", "the neighbours in a shuffle";
    Harmless "shuffle_passive_view_count" = "4", "the spares in a shuffle";
    Unmodelled("30s..") "message_cache_retention" = "30s", "how long a message can be fetched";
    Unmodelled("90s..24h") "message_id_retention" = "90s", "seen-ttl";
    Unmodelled("") "graft_timeout_1" = "80ms", "the wait before an announced message is fetched";
    Unmodelled("") "graft_timeout_2" = "40ms", "the wait before it is fetched from the next peer";
    Unmodelled("") "neighbor_request_timeout" = "500ms", "the wait for a spare that was asked to become a neighbour";
    Unmodelled("") "dispatch_timeout" = "5ms", "how long announcements are collected";
    Judged "max_message_size" = "4096", "the bytes of a message";
};

/// The bytes of a message that are not its content.
const HEADER: f64 = 39.0;

#[derive(Debug)]
pub(super) struct Iroh;

impl Vendor for Iroh {
    fn info(&self) -> Info {
        Info {
            name: "iroh-gossip",
            words: "iroh",
            protocol: "plumtree over hyparview",
            marks: "iroh_gossip, Gossip::builder, HyparviewConfig, PlumtreeConfig, ~iroh",
            keys: KEYS,
            harmless: "alpn",
            handover: Handover {
                makers: "Gossip::builder HyparviewConfig HyparviewConfig::default PlumtreeConfig PlumtreeConfig::default",
                parts: "membership_config broadcast_config",
                getters: "spawn",
                ..Handover::default()
            },
            rules: &[small_messages],
            form: Form::Code,
            notation: Notation::Rust,
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        Setup::of_news(values, Room::new(values.config.system.protocol, 1e3, None))
    }

    fn bases(&self, _: &Configuration) -> Bases {
        TRAFFIC_OF_NEWS
    }

    fn statement(&self, program: &Program<'_>) -> Option<Amendment> {
        let field = || program.inside(&["HyparviewConfig {"], &program.field());
        let literal = format!(
            "HyparviewConfig {{ {} ..Default::default() }}",
            program.field()
        );
        let call = program.inside(
            &["Gossip::builder()"],
            &format!(".membership_config({literal})"),
        );
        let call = call.filter(|_| !program.has("HyparviewConfig"));
        program.beside_sibling(|_| true).or_else(field).or(call)
    }
}

fn small_messages(config: &Configuration) -> Option<Mistake> {
    let [size] = config.effective(["max_message_size"])?;
    let most = (size.number - HEADER).max(0.0);
    let name = size.name;
    let sentence = format!(
        "messages of more than {most} bytes vanish without an error; split them, or raise {name} at all nodes"
    );
    let is_small = size.number < config.default_amount(name).number()?;
    is_small.then(|| caution(sentence, "n0-computer/iroh-gossip#131"))
}
