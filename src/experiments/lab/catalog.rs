//! The tables of the lab: its parameters, measures and experiments.

use super::{
    Clock, Experiment, Identity, LabMeasure, Observation, Parameter, ParameterForm, Parameters,
    Plan, Until,
};

/// All parameters, in the order in which they are printed.
#[rustfmt::skip]
pub(crate) const PARAMETERS: &[Parameter] = &[
    number("n", "nodes", 2, 100_000),
    number("k", "rumors: useless contacts before a node stops, or a 1 in k chance to stop; failure detection: \
        indirect probes, or confirmations expected", 0, 1_000),
    number("fanout", "peers contacted at a time", 1, 100),
    number("loss", "messages lost, in parts per million", 0, 900_000),
    word("style", "who starts an exchange: nodes with news (push), nodes without (pull), or both", &["push", "pull", "push-pull"]),
    word("stop", "whether the peer's answer counts (feedback) or not (blind), and whether a counter or a coin \
        decides", &["feedback-counter", "feedback-coin", "blind-counter", "blind-coin"]),
    word("ties", "who counts as useful if several nodes bring the same news in one round: all (start) or the first", &["start", "first"]),
    word("reset", "whether a useful contact resets the counter", &["yes", "no"]),
    word("pairing", "how nodes are paired for averaging", &["random", "sequential", "matching"]),
    number("confirmations", "nodes that have confirmed the suspicion", 0, 100),
    number("flood", "the broadcast that is measured, counted from 1", 1, 100),
    number("fail", "percentage of the nodes that crash", 0, 99),
    word("send", "what is sent: the whole state, a delta, or each operation once", &["state", "delta", "op"]),
    number("phi", "the value of phi at which a node is considered dead", 1, 16),
    word("law", "the assumed distribution of heartbeat intervals", &["exponential", "normal"]),
    Parameter { name: "topology", is: "the topology, as in the command set topology", form: ParameterForm::Topology },
    number("seed", "the seed of all random draws", 0, u64::MAX),
];

const fn number(name: &'static str, is: &'static str, least: u64, most: u64) -> Parameter {
    Parameter {
        name,
        is,
        form: ParameterForm::Number(least, most),
    }
}

const fn word(name: &'static str, is: &'static str, words: &'static [&'static str]) -> Parameter {
    Parameter {
        name,
        is,
        form: ParameterForm::Word(words),
    }
}

const fn measure(name: &'static str, brief: &'static str, is: &'static str) -> LabMeasure {
    LabMeasure { name, brief, is }
}

/// All measures.
#[rustfmt::skip]
pub(crate) const MEASURES: &[LabMeasure] = &[
    measure("s", "never heard", "share of the nodes that never heard the news"),
    measure("m", "messages per node", "messages with news, per node"),
    measure("t_last", "last heard in round", "round in which the last node heard; without rounds, the number of hops"),
    measure("t_ave", "mean round heard", "mean round in which a node heard; the origin counts as round 0"),
    measure("rounds", "rounds", "rounds until every node had heard"),
    measure("time", "periods", "periods until every node had heard"),
    measure("messages_per_node", "messages per node", "messages with news, per node"),
    measure("reached", "heard", "share of the nodes that heard the news"),
    measure("periods", "periods", "periods from a crash until a node detects it"),
    measure("false_per_probe", "false positives per probe", "share of the probes of live nodes that get no answer, direct or indirect"),
    measure("timer", "suspicion timeout", "suspicion timeout, in multiples of the timeout with all expected confirmations"),
    measure("threshold", "silence until declared dead", "silence after which a node is declared dead: \
        in mean intervals; for the normal distribution, in standard deviations beyond the mean"),
    measure("gaps", "gaps", "updates that a node lacks although it knows a later one from the same origin"),
    measure("rmr", "redundancy (RMR)", "relative message redundancy: messages with news per node reached, the origin not counted, minus 1"),
    measure("ldh", "last delivery hop", "last delivery hop (LDH): the most hops that the news took to a node"),
    measure("giant", "largest component", "share of the survivors in the largest connected component"),
    measure("in_degree_sd", "spread of in-degrees", "standard deviation of the in-degree: the number of nodes that know a node"),
    measure("clustering", "clustering", "clustering coefficient: share of the pairs of a node's neighbours that are neighbours themselves"),
    measure("min", "smallest mesh", "fewest links of a node in its mesh"),
    measure("max", "largest mesh", "most links of a node in its mesh"),
    measure("states", "states", "number of different states at the end"),
    measure("factor", "error left after a round", "factor by which the squared error falls in a round (with pairing matching: in two)"),
];

/// Returns the measure with this name.
///
/// # Panics
/// If there is none; experiments use only the names of [`MEASURES`].
pub(crate) fn measure_called(name: &str) -> &'static LabMeasure {
    let found = MEASURES.iter().find(|measure| measure.name == name);
    found.expect("BUG: something is measured that has no name")
}

const EPIDEMIC: &[&str] = &["s", "m", "t_last", "t_ave"];

/// All experiments.
pub(crate) const EXPERIMENTS: &[Experiment] = &[
    Experiment {
        name: "demers-table-1",
        is: "push rumors: a node stops after k useless contacts in a row (Demers 1987, table 1)",
        usual: &[("k", "1"), ("loss", "0")],
        measures: EPIDEMIC,
        plan: |set| set.rumor("push feedback counter"),
    },
    Experiment {
        name: "demers-table-2",
        is: "blind push rumors: after each push a node stops with a chance of 1 in k (Demers 1987, table 2)",
        usual: &[("k", "1"), ("loss", "0")],
        measures: EPIDEMIC,
        plan: |set| set.rumor("push blind coin"),
    },
    Experiment {
        name: "demers-table-3",
        is: "pull rumors: a node stops when no asker needed the rumor k times in a row (Demers 1987, table 3)",
        usual: &[("k", "1"), ("loss", "0")],
        measures: EPIDEMIC,
        plan: |set| set.rumor("pull feedback counter"),
    },
    Experiment {
        name: "rounds-push",
        is: "rounds until every node knows, if each node with news pushes it once a round",
        usual: &[("fanout", "1"), ("loss", "0")],
        measures: &["rounds", "messages_per_node"],
        plan: |set| set.endless("push", Clock::Synchronous),
    },
    Experiment {
        name: "rounds-pull",
        is: "rounds until every node knows, if each node pulls once a round",
        usual: &[("fanout", "1"), ("loss", "0")],
        measures: &["rounds", "messages_per_node"],
        plan: |set| set.endless("pull", Clock::Synchronous),
    },
    Experiment {
        name: "rounds-push-pull",
        is: "rounds until every node knows, if each node pushes and pulls once a round",
        usual: &[("fanout", "1"), ("loss", "0")],
        measures: &["rounds", "messages_per_node"],
        plan: |set| set.endless("push-pull", Clock::Synchronous),
    },
    Experiment {
        name: "rounds-poisson-push",
        is: "periods until every node knows by push, if each node acts at random times, once a period on average",
        usual: &[("fanout", "1"), ("loss", "0")],
        measures: &["time"],
        plan: |set| set.endless("push", Clock::Poisson),
    },
    Experiment {
        name: "rounds-poisson-push-pull",
        is: "the same with push-pull",
        usual: &[("fanout", "1"), ("loss", "0")],
        measures: &["time"],
        plan: |set| set.endless("push-pull", Clock::Poisson),
    },
    Experiment {
        name: "rumor",
        is: "rumor mongering in any of its variants (Demers 1987, section 1.4)",
        usual: &[
            ("style", "push"),
            ("stop", "feedback-counter"),
            ("k", "1"),
            ("ties", "start"),
            ("reset", "yes"),
            ("fanout", "1"),
            ("loss", "0"),
        ],
        measures: &["s", "m", "t_last", "t_ave", "reached", "messages_per_node"],
        plan: Parameters::any_rumor,
    },
    Experiment {
        name: "flood",
        is: "the exercise's flooding over a topology: 2E - n + 1 messages, and each node is reached over a shortest path",
        usual: &[("n", "25"), ("topology", "grid"), ("loss", "0")],
        measures: &["reached", "messages_per_node", "t_last", "t_ave"],
        plan: |set| {
            let identity = set.if_lossless(Identity::Flood);
            Plan::rumor(Clock::None, "flooding over fixed", Until::Quiet, identity)
        },
    },
    Experiment {
        name: "infect-and-die",
        is: "each node forwards news once, to as many peers as the fanout: fanout times reached messages",
        usual: &[("fanout", "2"), ("loss", "0")],
        measures: &["s", "reached", "messages_per_node", "t_last", "t_ave"],
        plan: |set| {
            let protocol = format!("infect-and-die fanout {} over everyone", set.get("fanout"));
            let identity = Some(Identity::Fanout(set.number("fanout")));
            Plan::rumor(Clock::None, &protocol, Until::Quiet, identity)
        },
    },
    Experiment {
        name: "median-counter",
        is: "rumors that stop by themselves, at a cost per node that hardly grows with their number (Karp 2000, section 3)",
        usual: &[("loss", "0")],
        measures: &["s", "reached", "rounds", "messages_per_node"],
        plan: |_| {
            let protocol = "median-counter over everyone";
            Plan::rumor(Clock::Synchronous, protocol, Until::Quiet, None)
        },
    },
    Experiment {
        name: "swim-detection",
        is: "periods from a crash to its detection, if each node probes one other a period (Das 2002, section 3.2)",
        usual: &[("n", "100"), ("loss", "0")],
        measures: &["periods"],
        plan: |_| Plan {
            then: &["kill 8001"],
            ..Plan::monitor(Observation::Detection, "swim random suspicion 0")
        },
    },
    Experiment {
        name: "swim-false-positive",
        is: "how often a probe of a live node fails with k indirect probes: (1 - q^2)(1 - q^4)^k, where q is the \
            probability that a message arrives",
        usual: &[("n", "100"), ("k", "3"), ("loss", "50000")],
        measures: &["false_per_probe"],
        plan: |set| {
            let members = format!("swim helpers {} suspicion 1000", set.get("k"));
            Plan::monitor(Observation::FailedProbes, &members)
        },
    },
    Experiment {
        name: "lifeguard-timer",
        is: "suspicion timeout after some of k expected confirmations: from 6 down to 1 times the shortest (Dadgar 2018)",
        usual: &[("n", "100"), ("k", "3"), ("confirmations", "0")],
        measures: &["timer"],
        plan: |set| {
            let members = format!("swim lifeguard confirmations {}", set.get("k"));
            Plan::monitor(Observation::Timer, &members)
        },
    },
    Experiment {
        name: "phi",
        is: "silence after which phi reaches a threshold (Hayashibara 2004)",
        usual: &[("n", "2"), ("phi", "8"), ("law", "exponential")],
        measures: &["threshold"],
        plan: |set| {
            let phi = set.get("phi");
            let law = set.get("law");
            let members = format!("phi threshold {phi} {law} pause 0");
            Plan::monitor(Observation::Silence, &members)
        },
    },
    Experiment {
        name: "heartbeat-reconnect",
        is: "rounds until two nodes that think each other dead talk again, if each contacts dead nodes at random: \
            geometric, 1 - (1 - 1/(n - 1))^2",
        usual: &[("n", "100")],
        measures: &["rounds"],
        plan: |_| Plan {
            // The other nodes only count as members of the two; they are dead and send nothing.
            then: &[
                "kill all",
                "restart 8001",
                "restart 8002",
                "unlink 8001 8002",
            ],
            ..Plan::monitor(
                Observation::Reconnection,
                "heartbeat fail 10000 cleanup 10000 return met dead chance",
            )
        },
    },
    Experiment {
        name: "scuttlebutt",
        is: "updates that a node lacks below the version that it claims to know: always none (van Renesse 2008, section 3.2)",
        usual: &[("n", "20"), ("loss", "100000")],
        measures: &["gaps"],
        plan: |_| {
            let protocol = "scuttlebutt budget 400 over everyone";
            Plan::observe(Observation::Gaps, protocol, &["set repick 2s"])
        },
    },
    Experiment {
        name: "plumtree",
        is: "messages and hops of a broadcast over a random graph of degree 5: the first floods, later ones need n - 1 \
            messages (Leitão 2007)",
        usual: &[("flood", "2")],
        measures: &["rmr", "ldh"],
        plan: |_| {
            let protocol = "plumtree wait 60000 over fixed";
            Plan::observe(Observation::Tree, protocol, &["set topology regular 5"])
        },
    },
    Experiment {
        name: "hyparview-failure",
        is: "connectivity ten rounds after a percentage of the nodes crashed at once (Leitão 2007, HyParView, section 5.3)",
        usual: &[("fail", "50")],
        measures: &["giant", "reached"],
        plan: |_| {
            let protocol = "plumtree over hyparview";
            Plan::observe(Observation::Failure, protocol, &["set topology regular 5"])
        },
    },
    Experiment {
        name: "cyclon",
        is: "spread of in-degrees and clustering after 50 rounds (Voulgaris 2005)",
        usual: &[],
        measures: &["in_degree_sd", "clustering"],
        plan: |_| {
            let before = &["set topology regular 20"];
            Plan::observe(Observation::Views, "mail over cyclon", before)
        },
    },
    Experiment {
        name: "gossipsub-degree",
        is: "smallest and largest mesh after each heartbeat, once meshes have settled: within 5 and 12",
        usual: &[],
        measures: &["min", "max"],
        plan: |_| {
            let before = &["set topology regular 20"];
            Plan::observe(Observation::Mesh, "gossipsub over fixed", before)
        },
    },
    Experiment {
        name: "crdt",
        is: "number of different states after all nodes have heard everything, in any order and any number of times: one (Shapiro 2011)",
        usual: &[("n", "20"), ("loss", "100000"), ("send", "state")],
        measures: &["states"],
        plan: |set| {
            let protocol = format!("crdt {} over everyone", set.get("send"));
            // Some favourites are deleted, and messages arrive out of order and twice.
            let before = &["latency uniform 1ms..3s", "duplicate 30%"];
            Plan {
                then: &["book all \"Dune\"", "delete 8002", "book 8003 \"Emma\""],
                ..Plan::observe(Observation::States, &protocol, before)
            }
        },
    },
    Experiment {
        name: "push-sum",
        is: "factor by which the squared error of an average falls in a round (Kempe 2003, protocol 1)",
        usual: &[],
        measures: &["factor"],
        plan: |_| Plan::average(Clock::Synchronous, "push-sum", 1, 6),
    },
    Experiment {
        name: "averaging",
        is: "the same for averaging in pairs (Jelasity 2005)",
        usual: &[("pairing", "random")],
        measures: &["factor"],
        plan: |set| match set.get("pairing") {
            "random" => Plan::average(Clock::Poisson, "averaging", 1, 6),
            // The order differs between trials but not between cycles: after the first cycle the results would depend on it.
            "sequential" => Plan::average(Clock::Staggered, "averaging", 1, 1),
            // In a cycle of two rounds each node is paired twice, as often as with random pairs.
            _ => Plan::average(Clock::Synchronous, "averaging matching", 2, 3),
        },
    },
];

/// Returns the experiment with that name.
pub(crate) fn experiment(name: &str) -> Option<&'static Experiment> {
    EXPERIMENTS
        .iter()
        .find(|experiment| experiment.name == name)
}
