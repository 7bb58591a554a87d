//! Akka and Pekko: phi makes a node unreachable, which is undone. It is downed only when the split brain resolver has waited.

use super::prelude::*;
use crate::base::sort;
use crate::check::configuration::facts::STATED;

const KEYS: &[Row] = keys! {
    ["cluster.failure-detector."]
    Modelled "heartbeat-interval" = "1s", "heartbeat-interval", Bounds("1ms..");
    Modelled "threshold" = "8", "phi-threshold", Fraction;
    Modelled "acceptable-heartbeat-pause" = "3s", "acceptable-pause";
    Unmodelled("100..") "max-sample-size" = "1000", "phi-window", Bounds("1..");
    Modelled "min-std-deviation" = "100ms", "min-std", Bounds("1ms..");
    Unmodelled("1s..1m") "expected-response-after" = "1s", "first-response", Bounds("1ms..");
    Modelled "monitored-by-nr-of-members" = "9", "the nodes that watch a node", Bounds("1..");
    Unmodelled("") "implementation-class" = "PhiAccrualFailureDetector", "the failure detector", Choices(DETECTORS);
    ["cluster.multi-data-center.failure-detector."]
    Unmodelled("") "acceptable-heartbeat-pause" = "10s", "the same between data centres";
    ["cluster."]
    Modelled "unreachable-nodes-reaper-interval" = "1s", "the time between two looks at the detector";
    Unmodelled("10ms..1s") "leader-actions-interval" = "1s", "the time between two actions of the leader";
    Unmodelled("10ms..1s") "gossip-interval" = "1s", "the time between two rounds of gossip about members";
    Unmodelled("2s..") "gossip-time-to-live" = "2s", "older gossip is ignored", Bounds("1ms..");
    Harmless "gossip-different-view-probability" = "0.8", "how often a node prefers partners that know other things", Fraction;
    Harmless "prune-gossip-tombstones-after" = "24h", "how long removed members are remembered", Within("1h..");
    Modelled "downing-provider-class" = "\"\"", "who removes members that cannot be reached";
    Modelled "auto-down-unreachable-after" = "off", "when each side of a split removes the other", TimeOrOff;
    ["cluster.split-brain-resolver."]
    Modelled "stable-after" = "20s", "stable-after";
    Modelled "active-strategy" = "keep-majority", "which side of a split survives",
        Choices("keep-majority static-quorum keep-oldest down-all lease-majority");
    Unmodelled("4s..") "down-all-when-unstable" = "on", "whether all nodes are downed when the cluster does not calm down", TimeOrOff;
    ["cluster.split-brain-resolver.keep-oldest."]
    Modelled "down-if-alone" = "on", "whether a lone oldest node is downed";
    ["cluster.split-brain-resolver.lease-majority."]
    Judged "lease-implementation" = "\"\"", "the lease of the resolver";
};

/// The setting that names the downing provider, and the provider that comes with the library.
const PROVIDER: &str = "downing-provider-class";
const RESOLVER: &str = "SplitBrainResolverProvider";
const DETECTORS: &str = "PhiAccrualFailureDetector DeadlineFailureDetector";
const AUTO_DOWN: &str = "auto-down-unreachable-after";
const PEKKO: &str = "org.apache.pekko.";
/// The least `stable-after` that the manual gives, up to a number of nodes. Above 100 nodes it asks for more than the default.
const STABLE_AFTER: [(u32, f64); 4] = [(5, 7.0), (10, 10.0), (20, 13.0), (50, 17.0)];

const RELEASE: Release = Release {
    program: "Akka 2.6, like Pekko 1.7,",
    source: "github.com/akka/akka-core/tree/v2.6.21/akka-cluster/src/main/scala/akka/cluster",
};

const CLUSTER: Fact = fact("has-a-cluster", Holds(has_cluster));
const DOWNING: Fact = fact("has-a-downing-provider", Holds(has_provider));
const WRONG_PACKAGE: Fact = fact("provider-is-of-the-other", Holds(has_wrong_package));
const DOWNS_AT_ONCE: Fact = fact("downs-at-once", Holds(downs_at_once));
/// The first line whose path repeats the name of the library. [`Akka::read_idioms`] states it.
const DOUBLED: Fact = fact("doubled-prefix-in-line", Number(&[]));
#[rustfmt::skip]
const FACTS: &[Fact] = &[
    CLUSTER, DOWNING, WRONG_PACKAGE, DOWNS_AT_ONCE, DOUBLED,
    fact("is-for-dotnet", NoCluster(|text| text.has("dot-netty") || text.has(", Akka."), "it configures Akka.NET, \
        which has defaults of its own and no model here; test it in a real cluster")),
    fact("does-not-gossip", NoCluster(lacks_cluster, "nothing in it configures a cluster; paste the file with the section akka.cluster")),
    fact("provider-is-not-cluster", NoCluster(lacks_cluster_provider, "it does not set actor.provider to cluster, without which it does \
        not gossip; add that if another file sets it")),
    fact("has-both-libraries", Doubt(has_both_libraries, "it has settings of both Akka and Pekko, and each ignores \
        those of the other; keep those of the library that you run")),
    fact("has-a-cluster-elsewhere", Doubt(has_cluster_elsewhere, "a section cluster does not stand directly in akka or pekko, so its \
        settings are ignored; move it there")),
    fact("has-its-own-provider", Doubt(|text| text.config.is(PROVIDER, NOT_SHARED), "only the split brain \
        resolver is modelled, and not this downing provider; test it in a real cluster")),
    fact("class-lacks-its-package", Doubt(lacks_package, "the class of the resolver or of the failure detector lacks its package; write \
        its full name, like akka.cluster.sbr.SplitBrainResolverProvider, or with org.apache.pekko in place of akka")),
    fact("has-a-static-quorum", Doubt(|text| text.config.is("active-strategy", "static-quorum"), "static-quorum \
        is not modelled, and one crash downs all nodes unless quorum-size is more than half of the members and at most all but one; \
        compare these yourself, or use keep-majority")),
];

const TRAFFIC: &str =
    "heartbeats, their answers and a gossip message a second, without the messages of actors";

#[derive(Debug)]
pub(super) struct Akka;

impl Vendor for Akka {
    fn info(&self) -> Info {
        Info {
            name: "Akka, Pekko",
            words: "akka pekko",
            protocol: "mail over phi normal",
            marks: "akka {, akka., pekko {, pekko., seed-nodes, downing-provider-class, split-brain-resolver, ~akka, ~pekko, \
                ~failure-detector, ~cluster.failure-detector",
            foreign: "remote client distributed-data pub-sub metrics multi-data-center sharding singleton kafka http \
                coordination management discovery watch-failure-detector transport-failure-detector",
            keys: KEYS,
            sections: "akka.cluster. pekko.cluster.",
            harmless: "sharding singleton* sharded-* distributed-data pub-sub client metrics typed http bootstrap seed-node* \
                retry-unsuccessful-* shutdown-after-* down-removal-margin quarantine-* allow-weakly-up-members roles min-nr-of-members \
                run-coordinated-* app-version log-* jmx debug periodic-tasks-* publish-stats-interval use-dispatcher reduce-gossip-* \
                configuration-compatibility-check cross-data-center-* quorum-size lease-name acquire-lease-* release-after",
            facts: FACTS,
            rules: &[
                wrong_package,
                lacks_lease,
                lacks_resolver,
                hasty_resolver,
                doubled_prefix,
            ],
            announced: &["canonical.hostname netty.tcp.hostname"],
            form: Form::Assigned,
            notation: Notation::Hocon,
            bad_value: BadValue::Refused(RELEASE),
            example: Some(Example {
                title: "Akka",
                about: "Patient with pauses, but quick to down a node.",
                nodes: 20,
                pause: 8,
                text: "akka.cluster {\n  downing-provider-class = \"akka.cluster.sbr.SplitBrainResolverProvider\"\n  \
                    failure-detector {\n    acceptable-heartbeat-pause = 10s\n  }\n  \
                    split-brain-resolver {\n    stable-after = 5s\n  }\n}\n",
            }),
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let period = values.positive("heartbeat-interval")?;
        let given = values.given;
        let threshold = values.positive("phi-threshold")?;
        let deviation = values.number("min-std");
        let margin = Deadline::phi_margin(threshold, deviation, given);
        let watchers = values.positive("monitored-by-nr-of-members")? as u32;
        let watchers = watchers.clamp(1, given.nodes - 1);
        let is_on = |it: &f64| *it > 0.0 || values.config.has(&DOWNS_AT_ONCE);
        let auto_down = values.amount(AUTO_DOWN).number().filter(is_on);
        let stable = has_resolver(values).then(|| values.number("stable-after"));
        let wait = stable.or(auto_down.map(|millis| millis / 1e3));
        let deadline = Deadline {
            period,
            grace: values.number("acceptable-pause") + margin,
            watchers,
            check: values.positive("unreachable-nodes-reaper-interval")?,
            wait,
            // Each watcher has to take its word back, and gossip has to tell the leader.
            recovery: wait.map_or(0.0, |wait| wait.min(2.0)),
            messages: Some(2.0 * f64::from(watchers) / period + 1.0),
            ..Deadline::default()
        };
        // In a split, the resolver's wait begins anew with each node that becomes unreachable. The last has just sent a heartbeat.
        let last_detection = deadline.grace.max(0.0) + deadline.check;
        let unreachable = time(deadline.grace.max(0.0));
        let model = Model::Deadline(deadline);
        let Some(wait) = wait else {
            return Ok(Setup::new(values, model, "marked unreachable").counting(TRAFFIC));
        };
        let undone = format!("That is undone if it answers within {}.", time(wait));
        let mut setup = Setup::new(values, model, "downed")
            .counting(TRAFFIC)
            .without("shards, singletons")
            .noting(format!(
                "A pause of more than {unreachable} can make a node unreachable. {undone}"
            ));
        setup.suspect = Some("unreachable".to_owned());
        let why = "with auto-down each side removes the other, and two clusters go on";
        setup.split = Split::Stays(why.to_owned());
        if let Some(stable) = stable {
            setup.split = Split::Downs(last_detection + stable);
            weigh_patience(stable, &mut setup);
            if watchers < given.nodes - 1 {
                weigh_late_watchers(stable, values.number("acceptable-pause"), &mut setup);
            }
            weigh_strategy(values, &mut setup);
        }
        Ok(setup)
    }

    fn ladders(&self, values: &Values<'_>, _: bool) -> Vec<Ladder> {
        if has_resolver(values) {
            let pause = values.number("acceptable-pause") * 1e3;
            vec![times("stable-after", pause + 1.0)]
        } else {
            vec![times("acceptable-pause", 1e3)]
        }
    }

    fn reads_inside(&self, _: Name, outer: &str) -> bool {
        ["akka.", "pekko."].contains(&outer)
    }

    /// Leaves out the settings with a doubled prefix, as the libraries do.
    fn read_idioms(&self, document: &mut Document) {
        // The values of a chart can have a section with the name of the library around its settings.
        let is_parsed = document.is_parsed;
        let is_ignored =
            |it: &Entry| has_doubled_prefix(it) && !(is_parsed && it.form == Form::Yaml);
        if let Some(line) = document.forget(is_ignored) {
            let name = format!("{STATED}{}", DOUBLED.name);
            document.add(Entry::new(
                "",
                &name,
                &line.to_string(),
                line,
                Form::Assigned,
            ));
        }
    }

    /// The keys of serializers and loggers are the names of classes.
    fn is_outside(&self, entry: &Entry) -> bool {
        entry.path.contains(char::is_uppercase)
    }

    /// The file that says how the cluster forms is the place where a resolver is missed.
    fn is_piece(&self, text: &Text<'_>) -> bool {
        let has_formation = text.has_one_of("seed-nodes bootstrap discovery");
        text.is_of_chart()
            || has_cluster(text)
                && !has_formation
                && !is_from_link(text)
                && text.found(PROVIDER).is_none()
    }

    /// Returns the short name of a class of the libraries. [`lacks_package`] doubts one that is not written in full.
    fn read_word(&self, key: &Key, written: &str) -> Option<&'static str> {
        let inside = written
            .strip_prefix("akka.")
            .or(written.strip_prefix(PEKKO));
        match inside.unwrap_or(written) {
            _ if !key.names[0].ends_with("-class") => None,
            "cluster.sbr.SplitBrainResolverProvider" | RESOLVER => Some(RESOLVER),
            "cluster.NoDowning" => Some(EMPTY),
            class => DETECTORS
                .split(' ')
                .find(|it| class.strip_prefix("remote.") == Some(it)),
        }
    }

    fn path(&self, config: &Configuration, name: Name) -> Vec<&'static str> {
        let library = if is_pekko(config) { "pekko" } else { "akka" };
        [vec![library], name.path()].concat()
    }

    fn flag(&self, config: &Configuration, name: Name) -> String {
        self.path(config, name).join(".")
    }

    fn write(&self, config: &Configuration, amount: &Amount) -> Option<String> {
        let package = if is_pekko(config) { PEKKO } else { "akka." };
        match amount {
            Amount::Word(it) if it == RESOLVER => Some(format!("{package}cluster.sbr.{RESOLVER}")),
            _ => (*amount == Amount::Flag(false)).then(|| "off".to_owned()),
        }
    }
}

/// Returns whether a setting has its whole path, although it stands inside a section of the library.
fn has_doubled_prefix(entry: &Entry) -> bool {
    let Some((library @ ("akka" | "pekko"), inner)) = entry.path.split_once('.') else {
        return false;
    };
    let starts = |path: &str| {
        ["cluster.", "actor.", "remote."]
            .iter()
            .any(|it| path.starts_with(it))
    };
    let repeated = inner.split_once(&format!("{library}."));
    let is_repeated = |(outer, rest): (&str, &str)| {
        (outer.is_empty() || starts(outer) && outer.ends_with('.')) && starts(rest)
    };
    !Akka.is_outside(entry) && repeated.is_some_and(is_repeated)
}

fn doubled_prefix(config: &Configuration) -> Option<Mistake> {
    let line = config.number_of(&DOUBLED)?;
    let sentence = format!(
        "line {line} of the file repeats the prefix of its section, as in akka.akka.cluster, and such a setting is not read; \
        remove the prefix there"
    );
    Some(caution(
        sentence,
        "github.com/lightbend/config/blob/main/HOCON.md",
    ))
}

fn is_pekko(config: &Configuration) -> bool {
    let mut entries = config.document.entries.iter();
    entries.any(|it| it.after("pekko.").is_some())
}

fn has_resolver(values: &Values<'_>) -> bool {
    values.changed(PROVIDER).is_some() || values.config.has(&DOWNING)
}

fn weigh_patience(stable: f64, setup: &mut Setup) {
    let nodes = setup.given.nodes;
    let row = STABLE_AFTER.iter().find(|(most, _)| nodes <= *most);
    let (size, least) = *row.unwrap_or(&(100, 20.0));
    if stable < least {
        let stable = write_time(stable * 1e3);
        let least = time(least);
        setup.flaw = Some(format!(
            "stable-after {stable} is too short: for {size} nodes the manual recommends at least {least}, or both sides of a split may \
             be downed"
        ));
    } else if nodes >= 1_000 && stable < 30.0 {
        let flaw = "is too short: for 1,000 nodes the manual recommends at least 30 s, or both sides of a split may be downed";
        setup.flaw = Some(format!("stable-after {} {flaw}", write_time(stable * 1e3)));
    } else if nodes > 100 && stable < 30.0 {
        let note = "For 1,000 nodes the manual asks for a stable-after of 30 s.";
        setup.notes.push(note.to_owned());
    }
    if setup.flaw.is_some() {
        let why = "This mends only a split: the resolver then waits until all nodes see the same.";
        setup.cure("stable-after", Amount::Time(advised_millis(nodes)), why);
    }
}

/// Returns the shortest `stable-after` that is advised.
fn advised_millis(nodes: u32) -> f64 {
    if nodes >= 1_000 { 30e3 } else { 20e3 }
}

/// Nodes that did not watch the other side of a split begin to when its first nodes are unreachable, and notice it one pause later.
fn weigh_late_watchers(stable: f64, pause: f64, setup: &mut Setup) {
    if stable <= pause {
        let [calm, forgiven] = [stable * 1e3, pause * 1e3].map(write_time);
        setup.flaw = Some(format!(
            "stable-after {calm} is too short for acceptable-heartbeat-pause {forgiven}: the resolver decides before all nodes have \
             noticed a split, and can down them all"
        ));
        let why =
            "This mends only a split: the resolver then waits until all nodes have noticed it.";
        let enough = (2e3 * pause).max(advised_millis(setup.given.nodes));
        setup.cure("stable-after", Amount::Time(enough), why);
    }
}

/// Finds the strategies with which the crash of one node downs all others (`reference.conf`).
fn weigh_strategy(values: &Values<'_>, setup: &mut Setup) {
    let is = |strategy| values.is("active-strategy", strategy);
    let keeps_lone = values.amount("down-if-alone") == Amount::Flag(false);
    if is("down-all") {
        let why = "down-all downs both sides, and the whole cluster when one node crashes";
        setup.split = Split::Stays(why.to_owned());
        let why = "This mends only splits and crashes: the larger side goes on. Keep down-all if each should restart the whole cluster.";
        setup.cure("active-strategy", Amount::read("keep-majority"), why);
    } else if is("keep-oldest") && keeps_lone {
        let flaw = "without down-if-alone, a crash of the oldest node downs all";
        setup.flaw = Some(flaw.to_owned());
        let why = "This mends only the loss of the oldest node: the others then remove it.";
        setup.cure("down-if-alone", Amount::Flag(true), why);
    } else if values.given.nodes == 2 && (is("keep-majority") || is("keep-oldest")) {
        let kept = ["lowest address", "oldest node"][usize::from(is("keep-oldest"))];
        let flaw =
            format!("of two equal halves the one with the {kept} is kept, also if it has crashed");
        setup.flaw = Some(flaw + "; run three nodes or more");
    }
}

fn has_cluster(text: &Text<'_>) -> bool {
    text.has("cluster") || !text.config.readings.is_empty()
}

fn has_provider(text: &Text<'_>) -> bool {
    text.found(PROVIDER).is_some_and(|it| it.plain != EMPTY)
}

/// Older links have 0s for `off`, without the section of a library.
fn downs_at_once(text: &Text<'_>) -> bool {
    let is_zero = |it: &Entry| Amount::read(&it.value).number() == Some(0.0);
    let mut all = text.all(AUTO_DOWN);
    all.any(|it| is_zero(it) && !it.path.starts_with("cluster."))
}

fn has_wrong_package(text: &Text<'_>) -> bool {
    let is =
        |it: &Entry, section, package| it.after(section).is_some() && it.value.starts_with(package);
    let mut providers = text.all(PROVIDER);
    !has_both_libraries(text)
        && providers.any(|it| is(it, "pekko.", "akka.") || is(it, "akka.", PEKKO))
}

fn is_from_link(text: &Text<'_>) -> bool {
    text.entries().any(|it| it.name.ends_with(CLUSTER.name))
}

/// The libraries load a class by its full name. Only links have short names, and without the section of a library.
fn lacks_package(text: &Text<'_>) -> bool {
    let is_incomplete = |class: &str| {
        let (package, name) = class.rsplit_once('.').unwrap_or(("", class));
        let is_known = name == RESOLVER || DETECTORS.split(' ').any(|it| it == name);
        is_known
            && matches!(
                package,
                "" | "akka" | "org.apache.pekko" | "cluster.sbr" | "remote"
            )
    };
    let is_shared = |entry: &Entry| entry.path.starts_with("cluster.") && is_from_link(text);

    let mut classes = text.all(PROVIDER).chain(text.all("implementation-class"));
    classes.any(|entry| is_incomplete(&entry.value) && !is_shared(entry))
}

fn has_cluster_elsewhere(text: &Text<'_>) -> bool {
    let is_in = |it: &Entry, sections: [&str; 2]| {
        sections.iter().any(|section| it.after(section).is_some())
    };
    let has_library = text.entries().any(|it| is_in(it, ["akka.", "pekko."]));
    let mut read = text
        .modelled()
        .filter(|(found, entry)| found.is_understood() && !entry.is_loose());
    has_library && read.any(|(_, entry)| !is_in(entry, ["akka.cluster.", "pekko.cluster."]))
}

fn has_both_libraries(text: &Text<'_>) -> bool {
    let is_of_cluster = |path: &str| path.starts_with("cluster.") || path == "actor.provider";
    let entries = || text.entries().filter(|it| !Akka.is_outside(it));
    let has = |library| entries().any(|it| it.after(library).is_some_and(is_of_cluster));
    has("akka.") && has("pekko.")
}

fn lacks_cluster(text: &Text<'_>) -> bool {
    text.is_only_named() && !text.has_one_of("cluster seed-nodes")
}

fn lacks_cluster_provider(text: &Text<'_>) -> bool {
    let is_outside = |entry: &Entry| {
        let inner = entry.after("akka.").or(entry.after("pekko."));
        inner.is_some_and(|inner| !inner.starts_with("cluster."))
    };
    // A file can have several actor systems. The last value of each counts.
    let providers = sort::map_of(text.all("actor.provider").map(|it| (&it.path, &it.value)));
    let is_set = providers
        .values()
        .any(|it| it.to_lowercase().contains("cluster"));
    let is_whole = !providers.is_empty() || text.others().any(is_outside);
    is_whole && !is_set && !lacks_cluster(text)
}

fn with_resolver(mistake: Mistake) -> Mistake {
    mistake.fixed_by(PROVIDER, Amount::Word(RESOLVER.to_owned()))
}

fn wrong_package(config: &Configuration) -> Option<Mistake> {
    let cause = "the class of the resolver is in the package of the other library, akka or org.apache.pekko";
    let mistake = with_resolver(RELEASE.refuses(cause));
    config.has(&WRONG_PACKAGE).then_some(mistake)
}

fn lacks_lease(config: &Configuration) -> Option<Mistake> {
    const LEASE: &str = "lease-implementation";
    let needs_lease = config.has(&DOWNING) && config.is("active-strategy", "lease-majority");
    let is_missing = config.is_certain(LEASE) && config.amount(LEASE) == Amount::read(EMPTY);
    (needs_lease && is_missing).then(|| RELEASE.refuses(&format!("lease-majority has no {LEASE}")))
}

fn lacks_resolver(config: &Configuration) -> Option<Mistake> {
    const MANUAL: &str = "doc.akka.io/libraries/akka-core/current/split-brain-resolver.html";
    if config.has(&DOWNING) || !config.is_certain(AUTO_DOWN) {
        return None;
    }
    if config.amount(AUTO_DOWN).number() > Some(0.0) || config.has(&DOWNS_AT_ONCE) {
        let sentence = "with auto-down-unreachable-after, each side of a split removes the other before Akka 2.6, and later nobody is \
            removed; delete it, and set the split brain resolver, which needs Akka 2.6.6 or Pekko";
        // A piece has this mistake whatever the rest is, but the rest may have the resolver.
        let mut mistake = with_resolver(failure(sentence, MANUAL));
        mistake.fix.take_if(|_| config.has(&PIECE));
        return Some(mistake);
    }
    let sentence = format!(
        "without {PROVIDER}, a crashed member is never removed, and keeps others from joining; set the split brain \
        resolver, which needs Akka 2.6.6 or Pekko"
    );
    let mistake = with_resolver(failure(sentence, "akka/akka-core#18067"));
    (config.has(&CLUSTER) && config.is_certain(PROVIDER)).then_some(mistake)
}

fn hasty_resolver(config: &Configuration) -> Option<Mistake> {
    let [stable, pause] = config.effective(["stable-after", "acceptable-pause"])?;
    let sentence = format!(
        "with {stable} and {pause}, the resolver can down all nodes once not every node watches every other"
    );
    let is_hasty = stable.number <= pause.number && config.has(&DOWNING);
    is_hasty.then(|| caution(sentence, "akka/akka-core#29540"))
}
