//! foca: SWIM with optional gossip beside the probes, without Lifeguard and TCP. Each of its constructors has its own defaults.

use super::memberlist::late_probe;
use super::prelude::*;

const KEYS: &[Row] = keys! {
    Modelled "probe_period" = "1500ms", "probe-interval", In("lan", "1s"), In("wan", "5s");
    Modelled "probe_rtt" = "500ms", "probe-timeout", In("wan", "3s");
    Modelled "num_indirect_probes" = "3", "indirect-probes";
    Modelled "suspect_to_down_after" = "3s", "suspicion-time", In("lan", "4s"), In("wan", "30s");
    Modelled "periodic_announce_to_down_members" = "0s", "reconnect-time", TimeOrOff, In("lan", "65s"), In("wan", "125s");
    Modelled "max_transmissions" = "10", "the copies that are sent of each piece of news";
    Modelled "remove_down_after" = "24h", "how long dead nodes are remembered";
    Modelled "periodic_gossip" = "0s", "the time between two rounds of gossip beside the probes",
        TimeOrOff, In("lan", "200ms"), In("wan", "500ms");
    Modelled "periodic_announce" = "0s", "exchanges of full lists", TimeOrOff, In("lan", "30s"), In("wan", "60s");
    Unmodelled("") "notify_down_members" = "false", "whether a dead node is told that it counts as dead",
        In("lan", "true"), In("wan", "true");
    Unmodelled("1024..") "max_packet_size" = "1400", "the bytes of a packet";
};

const SUSPICION: &str = "suspicion-time";
/// The size that the program gives its constructor, and whether it gives one that is not known.
const SIZE: Fact = fact("cluster-size", Number(&["new_lan", "new_wan"]));
const SIZED: Fact = fact("is-built-for-a-size", Holds(|it| it.has("Config::new_")));
#[rustfmt::skip]
const FACTS: &[Fact] = &[
    SIZE, SIZED,
    fact("has-two-profiles", Doubt(has_two_profiles, "it has two of foca's constructors; keep the one that applies")),
    fact("has-a-busy-task", Obstacle(has_busy_task, "a periodic task with a frequency of zero never rests; write None to turn it off")),
];

#[derive(Debug)]
pub(super) enum Foca {
    Simple,
    Lan,
    Wan,
}

impl Vendor for Foca {
    fn info(&self) -> Info {
        #[rustfmt::skip]
        let (name, words, profile, marks) = match self {
            Self::Simple => ("foca", "foca", "", "Config::simple, foca::, Foca::, ~foca, ~PostcardCodec"),
            Self::Lan => ("foca (LAN)", "foca lan", "lan", "Config::new_lan, foca::, Foca::, ~foca, ~PostcardCodec"),
            Self::Wan => ("foca (WAN)", "foca wan", "wan", "Config::new_wan, foca::, Foca::, ~foca, ~PostcardCodec"),
        };
        Info {
            name,
            words,
            profile,
            protocol: "mail over swim",
            marks,
            keys: KEYS,
            handover: Handover {
                makers: "foca::Config Config::simple Config::new_lan Config::new_wan",
                starts: &[
                    ("Foca::new", 1..2),
                    ("Foca::with_custom_broadcast", 1..2),
                    ("foca.set_config", 0..1),
                ],
                ..Handover::default()
            },
            facts: FACTS,
            rules: &[late_probe],
            form: Form::Code,
            notation: Notation::Rust,
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let config = values.config;
        let nodes = values.given.nodes;
        // A constructor multiplies the suspicion by log10 of its argument (`config.rs`).
        let assumed = config.has(&SIZED).then_some(nodes.into());
        let size = config.number_of(&SIZE).or(assumed);
        let size = size.filter(|_| !values.is_set(SUSPICION)).unwrap_or(1.0);
        let suspicion = values.positive(SUSPICION)? * libm::log10(size).max(1.0);
        let probes = Probes {
            suspicion,
            longest: 1.0,
            is_fixed: true,
            reconnect: None,
            sizes: None,
        };
        let protocol = "mail over memberlist udp-only awareness 1 suspicion 2 longest 1";
        let mut room = Room::new(protocol, values.round("probe-interval")?, Some(probes));
        let down = format!("down-after {}", (suspicion * 1e3).ceil());
        values.add(&mut room, &down, SUSPICION)?;
        let digits = f64::from(nodes.ilog10() + 1);
        for (option, name, scale) in [
            ("timeout", "probe_rtt", 1e3),
            ("helpers", "indirect-probes", 1.0),
            ("tick", "periodic_gossip", 1e3),
            ("exchange", "periodic_announce", 1e3),
            ("reconnect", "reconnect-time", 1e3),
            ("copies", "max_transmissions", 1.0 / digits),
        ] {
            let number = (values.number(name) * scale).ceil();
            values.add(&mut room, &format!("{option} {number}"), name)?;
        }
        let mut setup = Setup::new(values, Model::Room(room), "declared down")
            .counting("probes and announcements at rest, without your broadcasts");
        setup.remembers_for(values, "remove_down_after");
        if values.number("reconnect-time") == 0.0 {
            let why = "no node calls one that it has declared down";
            setup.never_calls("reconnect-time", 65.0, why);
        }
        let lasts = time(suspicion);
        let note = format!("For {size} nodes, its constructor lets a suspicion last {lasts}.");
        setup.method.extend((size > 10.0).then_some(note));
        Ok(setup)
    }

    fn ladders(&self, _: &Values<'_>, _: bool) -> Vec<Ladder> {
        vec![times(SUSPICION, 500.0)]
    }

    /// The frequency is the value of a periodic task.
    fn read_idioms(&self, document: &mut Document) {
        let mut task: Option<Entry> = None;
        for entry in &mut document.entries {
            let is_frequency = entry.name == "frequency";
            if entry.is_section {
                task = entry.name.contains("periodic_").then(|| entry.clone());
            } else if let Some(task) = task.take_if(|_| is_frequency) {
                entry.path = task.path;
                entry.name = task.name;
                entry.line = task.line;
            }
        }
    }

    fn write(&self, _: &Configuration, amount: &Amount) -> Option<String> {
        matches!(amount, Amount::Number(_)).then(|| format!("NonZero::new({amount}).unwrap()"))
    }

    fn expression(&self, key: &Key, value: &str) -> String {
        if key.names[0].starts_with("periodic_") {
            return format!(
                "Some(PeriodicParams {{ frequency: {value}, num_members: NonZero::new(2).unwrap() }})"
            );
        }
        value.to_owned()
    }
}

fn has_busy_task(text: &Text<'_>) -> bool {
    let is_busy = |it: &Entry| {
        it.form.is_code()
            && it.name.contains("periodic_")
            && Amount::read(&it.value) == Amount::Time(0.0)
    };
    text.entries().any(is_busy)
}

fn has_two_profiles(text: &Text<'_>) -> bool {
    let constructors = ["Config::simple", "Config::new_lan", "Config::new_wan"];
    constructors.iter().filter(|name| text.has(name)).count() > 1
}
