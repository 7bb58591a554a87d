//! memberlist, the library in Go, with the model and the rules that the programs built on it share.

use super::prelude::*;
use crate::protocol::{Layer, ProtocolConfig};

const KEYS: &[Row] = keys! {
    Modelled "profile" = "lan", "profile", Choices(PROFILES);
    Modelled "ProbeInterval" = "1s", "probe-interval", In("wan", "5s");
    Modelled "ProbeTimeout" = "500ms", "probe-timeout", In("wan", "3s"), In("local", "200ms");
    Modelled "IndirectChecks" = "3", "indirect-probes", In("local", "1");
    Modelled "SuspicionMult" = "4", "suspicion-mult", In("wan", "6"), In("local", "3");
    Modelled "SuspicionMaxTimeoutMult" = "6", "max-suspicion-mult";
    Modelled "AwarenessMaxMultiplier" = "8", "awareness";
    Modelled "GossipInterval" = "200ms", "gossip-interval", In("wan", "500ms"), In("local", "100ms");
    Modelled "GossipNodes" = "3", "fanout", In("wan", "4");
    Modelled "RetransmitMult" = "4", "retransmit-mult", In("local", "2");
    Modelled "GossipToTheDeadTime" = "30s", "dead-gossip", In("wan", "60s"), In("local", "15s");
    Modelled "PushPullInterval" = "30s", "push-pull", In("wan", "60s"), In("local", "15s");
    Modelled "DisableTcpPings" = "false", "tcp-fallback";
    Modelled "UDPBufferSize" = "1400", "byte-budget";
    Unmodelled("1s..5m") "TCPTimeout" = "10s", "the timeout of TCP connections", In("wan", "30s"), In("local", "1s");
    Harmless "DeadNodeReclaimTime" = "0s", "when the name of a dead node may move to another address";
    Unmodelled("1024..") "HandoffQueueDepth" = "1024", "the length of the receive queue";
    Harmless "Label" = "\"\"", "keeps clusters apart";
    Modelled "Join" = "0s", "reconnect-interval", Asked;
};

/// The constructors, and the profiles that they choose.
const CONSTRUCTORS: [&str; 3] = ["DefaultLANConfig", "DefaultWANConfig", "DefaultLocalConfig"];
pub(super) const PROFILES: &str = "lan wan local";
/// The mean bytes of a ping or an ack with its IP headers, as measured in `tests/data/agents/`.
const MESSAGE_BYTES: f64 = 134.0;
/// The bytes that both sides of an exchange of full lists send beyond two such messages, and those for each member; from the same source.
const LIST_BYTES: (f64, f64) = (1_230.0, 21.0);
const TRAFFIC: &str = "pings, acks and exchanges of the member list at rest, with IP headers. Updates, tags and the \
    application's state come on top";
/// The figures of a crash and a pause, and the evidence for the bytes in the programs that were not measured.
pub(super) const DETECTION: &[Figure] = &[
    Figure::FirstDetection,
    Figure::AllDetected,
    Figure::DeadAfterPause,
];
pub(super) const SIZES: Basis = Basis::Borrowed(
    "Serf",
    "messages are as large as Serf's, whose acks carry coordinates",
);
const RELAYED: Basis = Basis::Borrowed("Serf", "your NotifyMsg queues each new broadcast again");
/// The seconds between two calls to lost nodes in a program that has no setting for them.
const RECONNECT: f64 = 30.0;
/// The rounds that are allowed for both halves of a split to learn of each other, after a call has connected them.
const REUNION: f64 = 30.0;

/// No text shows whether a program keeps calling `Join`: the loop can stand in another file, never start, or end.
const UNSTATED: &str = "a split heals only if your program keeps calling Join with its seed nodes; state how often it does, with \
    --rejoin 30s or --rejoin never, or in the page under Rejoin";
const WITH_LOOP: &str = "This mends only a split: nodes call the lost ones again, so the halves find each other within that time. \
    With this loop, state a rejoin of 30s.";

const ZEROED: Fact = fact("starts-from-zero", Doubt(starts_from_zero, FROM_ZERO));
const EMBEDDED: Fact = fact("is-embedded", Doubt(is_embedded, IN_A_LIBRARY));
const IN_A_LIBRARY: &str = "it configures the memberlist inside another library, which has its own defaults and may call lost nodes; \
    check the settings of that library";

#[derive(Debug)]
pub(super) struct Memberlist;

impl Vendor for Memberlist {
    fn info(&self) -> Info {
        Info {
            name: "memberlist",
            words: "memberlist",
            protocol: "mail over memberlist reconnect 0",
            measured_against: Some("Serf's memberlist"),
            marks: "memberlist.Config, DefaultLANConfig, DefaultWANConfig, DefaultLocalConfig, memberlist.Create, ~hashicorp/memberlist",
            keys: KEYS,
            handover: Handover {
                makers: "DefaultLANConfig DefaultWANConfig DefaultLocalConfig memberlist.Config",
                starts: &[("memberlist.Create", 0..1)],
                getters: "EncryptionEnabled IPAllowed IPMustBeChecked",
                ..Handover::default()
            },
            facts: &[ZEROED, EMBEDDED],
            rules: &[late_probe],
            form: Form::Code,
            notation: Notation::Go,
            example: Some(Example {
                title: "memberlist",
                about: "The defaults, in Go. Does a split ever heal?",
                nodes: 10,
                pause: 2,
                text: "config := memberlist.DefaultLANConfig()\nlist, err := memberlist.Create(config)\n",
            }),
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let mut setup = probing(values)?;
        let every = values.number("Join");
        if every > 0.0 {
            setup.split = Split::Heals(Some(every));
            setup.healing_condition =
                Some("the program rejoins as stated, with the other side's addresses");
        } else {
            setup.split = Split::Stays("no node calls one that it has declared dead".to_owned());
            setup.cure("Join", Amount::Time(RECONNECT * 1e3), WITH_LOOP);
            setup.open_split = values.given.rejoin.is_none().then_some(UNSTATED);
        }
        Ok(setup.explaining("An update is a broadcast of your delegate, which also has to put it into its LocalState. memberlist does not \
            pass a broadcast on: unless NotifyMsg queues it again, most nodes wait for exchanges of the full state, which can take \
            a minute or more."))
    }

    fn bases(&self, _: &Configuration) -> Bases {
        &[
            (Basis::Measured("Serf's memberlist"), DETECTION),
            (RELAYED, &[Figure::UpdateReachedAll]),
            (SIZES, &[Figure::ByteRate]),
        ]
    }

    fn ladders(&self, values: &Values<'_>, is_too_slow: bool) -> Vec<Ladder> {
        let patient = (!is_too_slow).then(|| numbers("suspicion-mult", [3, 4, 5, 6, 7, 8, 10, 12]));
        patient.into_iter().chain([probes(values)]).collect()
    }

    /// Reads a constructor as the profile.
    fn read_idioms(&self, document: &mut Document) {
        // A type is no value.
        let is_idle = |it: &Entry| it.form == Form::Call && it.name == "Label";
        document.entries.retain(|entry| !is_idle(entry));
        document.forget_field("TransmitLimitedQueue", "RetransmitMult");

        let code = document.code.clone();
        let is_code = document.is_code;
        for (line, text) in (1..).zip(code.lines()).filter(|_| is_code) {
            for constructor in CONSTRUCTORS.into_iter().filter(|it| text.contains(it)) {
                document.add(Entry::new("", "profile", constructor, line, Form::Code));
            }
        }
    }

    fn read_word(&self, key: &Key, written: &str) -> Option<&'static str> {
        let at = CONSTRUCTORS.iter().position(|name| *name == written)?;
        let profile = PROFILES.split(' ').nth(at);
        profile.filter(|_| key.names == ["profile"])
    }

    fn write(&self, _: &Configuration, amount: &Amount) -> Option<String> {
        let mut profiles = PROFILES.split(' ').map(Amount::read);
        Some(CONSTRUCTORS[profiles.position(|it| it == *amount)?].to_owned())
    }

    fn statement(&self, program: &Program<'_>) -> Option<Amendment> {
        let value = &program.value;
        let list = program.variable(&["memberlist.Create("]);
        let list = list.unwrap_or("list");
        let repeated = |peers: &str| {
            format!("go func() {{ for range time.Tick({value}) {{ {list}.Join({peers}) }} }}()")
        };
        let sibling = program.beside_sibling(|it| it.name != "profile");
        Some(match program.name.leaf {
            "Join" => program
                .above_call(&format!("{list}.Join("), repeated)
                .unwrap_or_else(|| Amendment::at_end(repeated("peers"))),
            "profile" => Amendment::above(1, format!("config := memberlist.{value}()")),
            _ => sibling.unwrap_or_else(|| program.assignment(&CONSTRUCTORS)),
        })
    }
}

fn is_embedded(text: &Text<'_>) -> bool {
    text.has(".MemberlistConfig") && !text.has("memberlist.Create(")
}

fn starts_from_zero(text: &Text<'_>) -> bool {
    let needed = "ProbeInterval ProbeTimeout SuspicionMult GossipInterval GossipNodes RetransmitMult IndirectChecks UDPBufferSize";
    text.starts_from_zero("memberlist.Config{", needed)
}

/// Returns the model of the library with the settings that a system has. It says nothing about splits.
pub(super) fn probing(values: &Values<'_>) -> Result<Setup, String> {
    let round = values.round("probe-interval")?;
    let mut room = Room::new(values.config.system.protocol, round, None);
    if let Some(profile) = PROFILES.split(' ').find(|it| values.is("profile", it)) {
        values.add(&mut room, &format!("profile {profile}"), "profile")?;
    }
    values.add_options(&mut room, &["reconnect-interval", "forget-timeout"])?;
    let calls = (values.number_or("reconnect-interval", RECONNECT) * 1e3).round();
    let option = format!("reconnect {calls}");
    values.add(&mut room, &option, "reconnect-interval")?;

    let updates = updates_of(&room);
    let nodes = values.given.nodes;
    let list = LIST_BYTES.0 + LIST_BYTES.1 * f64::from(nodes);
    let exchanges = updates.exchange_among(nodes).map_or(0.0, f64::recip);
    room.probes = Some(Probes {
        suspicion: values.number_or("suspicion-mult", 4.0) * round / 1e3,
        longest: values.number_or("max-suspicion-mult", 6.0),
        is_fixed: false,
        reconnect: None,
        sizes: Some(Sizes {
            message: MESSAGE_BYTES,
            lists: (list * exchanges).round(),
            left_out: (2.0 * (exchanges - 1e3 / round)).max(0.0).round(),
        }),
    });
    let mut setup = Setup::new(values, Model::Room(room), "declared dead").counting(TRAFFIC);
    setup.updates = Some(updates);
    Ok(setup)
}

/// Returns how updates spread with the options of a room's protocol, those of its profile included.
fn updates_of(room: &Room) -> Updates {
    let config = ProtocolConfig::read(&Vec::from_iter(room.protocol.split(' ')));
    let config = config.expect("BUG: each option is checked when it is added");
    let number = |word| {
        let place = config
            .about_membership()
            .options
            .iter()
            .position(|it| it.words == [word]);
        let (_, number) = config.option(
            Layer::Membership,
            place.expect("BUG: memberlist has the option"),
        );
        f64::from(number)
    };
    Updates {
        interval: number("tick") / 1e3,
        fanout: number("fanout"),
        copies: number("copies"),
        probe: room.round as f64 / 1e3,
        exchange: number("exchange") / 1e3,
        is_over_tcp: false,
        renewal: None,
    }
}

/// Returns the model of a program that calls lost nodes until it forgets them. The smaller side of a split calls in every interval.
pub(super) fn reconnecting(values: &Values<'_>) -> Result<Setup, String> {
    let mut setup = probing(values)?;
    setup.remembers_for(values, "forget-timeout");
    if let (Model::Room(room), Split::Heals(within)) = (&mut setup.model, &mut setup.split)
        && let Some(probes) = &mut room.probes
    {
        let calls = values.number_or("reconnect-interval", RECONNECT);
        probes.reconnect = Some(calls);
        *within = Some(calls + REUNION * values.number("probe-interval"));
    }
    Ok(setup)
}

/// Returns the ladder of the time between two probes.
pub(super) fn probes(values: &Values<'_>) -> Ladder {
    values.keep(times("probe-interval", 100.0), "probe-timeout", 0.6, 10.0)
}

/// Finds a timeout of a probe that leaves no time for indirect ones.
pub(super) fn late_probe(config: &Configuration) -> Option<Mistake> {
    let [interval, timeout] = config.effective(["probe-interval", "probe-timeout"])?;
    let effect = "when a node does not answer, the others have no time left to check it";
    let sentence = format!("{timeout} is not below {interval}: {effect}");
    // A longer interval takes no margin away.
    let mistake = failure(sentence, "hashicorp/memberlist#149")
        .fixed_by(interval.name, Amount::Time(2.0 * timeout.number));
    (timeout.number >= interval.number && timeout.number > 0.0).then_some(mistake)
}
