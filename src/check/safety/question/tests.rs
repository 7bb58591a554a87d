use std::collections::BTreeSet;

use super::*;
use crate::check::configuration::{Doubt, Key};
use crate::check::safety::SafetyCheck;
use crate::check::systems::tests::examples;
use crate::check::systems::{SYSTEMS, System};

impl Question {
    /// Returns it as a link, without the link's [beginning](LINK). The link has the system, the circumstances, the parsed values of the
    /// known settings, and the names of other facts that the answer depends on. It has no text of the configuration.
    pub(crate) fn link(&self) -> String {
        self.link_within(None)
    }

    /// Returns the question in a link, without the link's [beginning](LINK). Its text has a line for each setting in the link.
    pub(crate) fn of_link(link: &str) -> Result<Self, String> {
        let (question, _) = Self::of_link_within(link)?;
        let given = question.given.sized();
        Ok(Self { given, ..question })
    }

    /// Reads the configuration and prepares the runs. A configuration can be readable although it cannot be simulated.
    pub(crate) fn check(&self) -> (Result<Configuration, String>, Result<SafetyCheck, String>) {
        let config = self.read();
        let safety = config.as_ref().map_err(String::clone);
        let safety = safety.and_then(|config| SafetyCheck::new(config, self.given));
        (config, safety)
    }
}

/// Ways to write the setting `NAME` with the value `VALUE`.
const SYNTAXES: [&str; 13] = [
    "NAME = \"VALUE\"",
    "NAME: VALUE",
    "\"NAME\": \"VALUE\",",
    "NAME VALUE",
    "--NAME=VALUE",
    "command: server --NAME VALUE \\",
    "-DNAME=VALUE",
    "config.NAME = VALUE",
    "builder.NAME(VALUE)",
    "config.setProperty(\"NAME\", \"VALUE\");",
    "<property name=\"NAME\">VALUE</property>",
    "[NAME]\nVALUE = 1",
    "NAME {\n  VALUE\n}",
];
/// Values that some settings can have.
const VALUES: &str = "0|1|3|6.0|12|1_0|2000|1.1s|700ms|0.07m|1h30m|2 * time.Second|Duration::from_millis(300)|off|true|WAN||-1|9094:9094";
/// Settings that rules read, although they are not about gossip.
const OTHERS: &str = "server listen_address seeds peer_seeds lua-time-limit busy-reply-threshold DirectPeers \
    downing-provider-class fact.is-a-client fact.lua-time-limit";
/// The part that every planted secret has, and one for secrets of digits.
const MARKS: [&str; 2] = ["qzxqzx", "7391846205"];
/// Secrets as they stand in files, with `@` for their marks.
const SECRETS: [&str; 9] = [
    "@",
    "@=",
    "s3://id:@/logs",
    "# @",
    "/* @ */",
    "5s @",
    "lan @",
    "requirepass @",
    "-----BEGIN PRIVATE KEY-----\n@\n-----END PRIVATE KEY-----",
];

struct Choices(Seed);

impl Choices {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = Seed(crate::base::rng::mix(self.0.0.wrapping_add(1)));
        (self.0.0 % bound as u64) as usize
    }

    fn one<T>(&mut self, all: impl IntoIterator<Item = T>) -> T {
        let mut all: Vec<T> = all.into_iter().collect();
        all.swap_remove(self.below(all.len()))
    }

    fn secret(&mut self) -> String {
        self.one(SECRETS).replace('@', &self.one(MARKS).repeat(2))
    }

    /// Returns a name that means something in a system, sometimes without its section.
    fn name(&mut self, system: &System) -> &'static str {
        let names = system.keys.iter().flat_map(|key| key.names.clone());
        match (self.one(names), self.below(6)) {
            (_, 0) => self.one(OTHERS.split(' ')),
            (name, 1) => name.rsplit('.').next().unwrap_or(name),
            (name, _) => name,
        }
    }

    fn setting(&mut self, name: &str, value: &str) -> String {
        let line = self.one(SYNTAXES).replace("NAME", name);
        format!("\n{}\n", line.replace("VALUE", value))
    }

    /// Puts a secret into a text: as a value, as a name, or between any two characters.
    fn plant(&mut self, text: &mut String, system: &System) {
        let secret = self.secret();
        let name = self.name(system);
        let anywhere = self.one(text.char_indices().map(|(at, _)| at).chain([text.len()]));
        let line = text[..anywhere].rfind('\n').unwrap_or_default();
        match self.below(4) {
            0 => text.insert_str(line, &self.setting(name, &secret)),
            1 => text.insert_str(line, &self.setting(&secret, "1s")),
            2 => text.insert_str(line, &self.setting(&format!("{secret}.{name}"), "2")),
            _ => text.insert_str(anywhere, &secret),
        }
    }
}

fn asking(text: &str) -> Question {
    Question {
        text: text.to_owned(),
        ..Question::default()
    }
}

/// Returns the question that a link opens, which has to get the same answer and the same link.
fn received(question: &Question) -> Question {
    let link = question.link();
    let received = Question::of_link(&link).unwrap_or_else(|why| panic!("{why}: {question:?}"));
    assert_eq!(answer(&received), answer(question), "{question:?}");
    assert_eq!(received.link(), link, "{question:?}");
    received
}

/// Returns what decides the answer: for each pool the system, the values in effect, the mistakes and the doubts.
fn answer(question: &Question) -> Option<String> {
    let config = question.read().ok()?;
    let of_pool = |pool: &Configuration| {
        let keys = || pool.keys();
        let value = |key: &Key| (pool.amount(key.names[0]), pool.is_certain(key.names[0]));
        let values: Vec<_> = keys().map(value).collect();
        // The name of an unknown setting is text of the configuration.
        let unknown = || pool.unknown.iter().filter(|it| it.near.is_none());
        let is_unknown = |doubt: &Doubt| unknown().any(|it| it.name == doubt.name);
        let doubted =
            |doubt: Doubt| keys().position(|key| doubt.is_about(key) && !is_unknown(&doubt));
        let doubts: BTreeSet<_> = pool.doubts().into_iter().map(doubted).collect();
        let mistakes = (pool.warnings(), pool.failures().count());
        format!("{} {values:?} {mistakes:?} {doubts:?}", pool.system.name)
    };
    Some(config.pools().map(of_pool).collect())
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_link_has_no_secret_and_gets_the_same_answer() {
    let examples = examples();
    let mut simulated = 0;
    let mut mistaken = 0;
    let count = crate::test_support::cases(40, 400);
    for seed in 0..count {
        let mut choices = Choices(Seed(1).nth(seed));
        let mut question = Question::default();
        let system = if seed % 2 == 0 {
            question.text = choices.one(&examples).to_string();
            question.read().expect("an example").system
        } else {
            let system = choices.one(SYSTEMS.iter());
            question.system = Some(system.name.to_owned());
            system
        };
        for _ in 0..choices.below(4) {
            let name = choices.name(system);
            let value = choices.one(VALUES.split('|'));
            question.text += &choices.setting(name, value);
        }
        for _ in 0..=choices.below(3) {
            choices.plant(&mut question.text, system);
        }
        if seed % 100 == 1 {
            question.system = Some(choices.secret());
        }
        question.given.nodes = 3 + choices.below(100) as u32;

        let link = question.link();
        let body = BASE64.decode(link.split('.').nth(1).expect("a body"));
        let body = String::from_utf8(body.expect("base64")).expect("JSON");
        // "See a run" opens a scenario, which goes into the address, the storage and other links.
        let (config, safety) = question.check();
        let example = |it: &SafetyCheck| it.example(0, it.variants[0].runs[0]);
        let run = safety.as_ref().map(example);
        let public = format!("{body}\n{}", run.unwrap_or_default());
        let has_secret = MARKS.iter().any(|mark| public.contains(mark));
        assert!(!has_secret, "seed {seed}: {question:?} gives {public}");

        received(&question);
        simulated += u64::from(safety.is_ok());
        mistaken += u64::from(config.is_ok_and(|config| !config.warnings().is_empty()));
    }
    assert!(
        simulated > count / 4 && mistaken > count / 8,
        "{simulated} {mistaken}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_link_keeps_every_known_mistake_and_every_setting() {
    let defaults = SYSTEMS.iter().map(|system| {
        let keys = system.keys.iter().filter(|key| !key.is_fixed);
        let lines = keys.map(|key| format!("{} = {}\n", key.names[0], key.usual));
        Question {
            system: Some(system.name.to_owned()),
            ..asking(&lines.collect::<String>())
        }
    });
    for question in examples().into_iter().map(asking).chain(defaults) {
        let config = received(&question).read().expect("it names its system");
        let is_known = config.unknown.is_empty() && config.others.is_empty();
        assert!(is_known, "{config}");
    }
}

#[test]
fn the_receiver_reads_the_settings() {
    for (text, expected) in [
        (
            "memberlist:\n  cluster_label: 12345\n  gossip_nodes: hunter\nstorage: s3://id:word@eu/logs",
            "memberlist.cluster_label = not-shared\nmemberlist.gossip_nodes = unreadable\n",
        ),
        // The first version dropped this line, because "valkey" contains "key".
        (
            "command: valkey-server --cluster-enabled yes --cluster-node-timeout 500",
            "cluster-node-timeout = 500\nfact.is-valkey = true\n",
        ),
        (
            "c := memberlist.DefaultWANConfig()\nc.ProbeTimeout = 1500 * time.Millisecond",
            "profile = wan\nProbeTimeout = 1.5s\n",
        ),
        (
            "cluster-node-timeout ${SECRET}\ncluster-enabled yes\ninclude /etc/secret.conf",
            "cluster-node-timeout = a-variable\nfact.uses-another-file = true\n",
        ),
    ] {
        assert_eq!(received(&asking(text)).text, format!("{HEADING}{expected}"));
    }
}

#[test]
fn a_link_that_is_cut_or_changed_is_refused() {
    let link = asking("gossip_lan { probe_interval = \"2s\" }").link();
    for at in 0..link.len() {
        let before = &link[..at];
        let after = &link[at + 1..];
        for wrong in [before.to_owned(), format!("{before}{after}")] {
            assert_eq!(Question::of_link(&wrong), Err(DAMAGED.into()), "{wrong}");
        }
        let other = if link[at..].starts_with('0') { 1 } else { 0 };
        let changed = Question::of_link(&format!("{before}{other}{after}"));
        assert_eq!(changed, Err(DAMAGED.into()), "{at}");
    }
}

#[test]
fn a_link_with_something_unknown_is_refused() {
    let given = r#""given":{"nodes":5,"latency":1000,"loss":0,"pause":0}"#;
    let link = |rest: &str| sealed(&format!("{{{given},{rest}}}"));
    let doubts = |rest| Question::of_link(&link(rest))?.read().map(|it| it.doubts());
    // Older links have no fact for the defaults, and facts that nothing reads now.
    assert_eq!(doubts(r#""system":"Serf","settings":[]"#), Ok(vec![]));
    assert!(doubts(r#""system":"Lotus","settings":[["fact.has-direct-peers","true"]]"#).is_ok());
    for newer in [
        "4.e30.00000000".to_owned(),
        link(r#""system":"Serf","settings":[],"repeats":5"#),
        link(r#""system":"Serf","settings":[["fact.is-new","true"]]"#),
        link(r#""system":"Riak","settings":[]"#),
    ] {
        assert_eq!(Question::of_link(&newer), Err(NEWER.into()), "{newer}");
    }
}

#[test]
fn links_that_were_sent_keep_opening() {
    let lines = include_str!("../../../../tests/data/links/check.txt").lines();
    let lines: Vec<&str> = lines.filter(|it| it.starts_with(['c', '{'])).collect();
    for pair in lines.chunks(2) {
        let link = pair[0].strip_prefix(LINK).expect("a link");
        let expected: Question = serde_json::from_str(pair[1]).expect("a question");
        assert_eq!(Question::of_link(link).as_ref(), Ok(&expected));
        assert!(answer(&expected).is_some(), "{expected:?}");
        received(&expected);
    }
}

#[test]
fn an_older_link_gets_its_rejoin_from_what_it_says_about_a_loop() {
    let given = r#""given":{"nodes":5,"latency":1000,"loss":0,"pause":0}"#;
    let rejoin = |link: &str| Question::of_link(link).expect(link).given.rejoin;
    for (settings, expected) in [
        ("", "never"),
        (r#"["Join","0ms"]"#, "never"),
        (r#"["Join","1.5s"]"#, "1500ms"),
        (r#"["fact.joins-periodically","true"]"#, "30s"),
        (
            r#"["Join","conditional"],["fact.joins-periodically","true"]"#,
            "open",
        ),
        (r#"["Join","5s"],["Join","9s"]"#, "open"),
        (r#"["fact.join-loop-has-no-period","true"]"#, "open"),
    ] {
        let body = BASE64.encode(format!(
            r#"{{"system":"memberlist",{given},"settings":[{settings}]}}"#
        ));
        let link = format!("2.{body}.{}", checksum(2, &body));
        assert_eq!(rejoin(&link), Rejoin::parse(expected).ok(), "{settings}");
    }
    for (rest, expected) in [
        ("list.Join(all)", "never"),
        ("for range tick { list.Join(all) }", "open"),
    ] {
        let text = format!("c := memberlist.DefaultLANConfig()\\n{rest}");
        let link = BASE64.encode(format!(r#"{{"text":"{text}","system":null,{given}}}"#));
        assert_eq!(rejoin(&link), Rejoin::parse(expected).ok(), "{rest}");
    }
}

#[test]
fn a_link_has_a_rejoin_only_for_a_system_that_asks_for_it() {
    let stated = Rejoin::parse("5s").ok();
    for (text, expected) in [
        ("c := memberlist.DefaultLANConfig()", stated),
        ("retry_join = []", None),
    ] {
        let mut question = asking(text);
        question.given.rejoin = stated;
        assert_eq!(received(&question).given.rejoin, expected);
    }
}

#[test]
fn a_link_keeps_the_products_that_a_text_can_be_for() {
    for (more, expected) in [
        ("", &["Mimir", "Tempo"][..]),
        (
            "ingester:\n  lifecycler:\n    heartbeat_period: 9s",
            &["Tempo"],
        ),
        ("target: all", &["Mimir"]),
        ("auth_enabled: false", &[]),
    ] {
        let question = asking(&format!(
            "memberlist:\n  join_members: [a]\n  rejoin_interval: 30s\n{more}"
        ));
        for question in [received(&question), question] {
            let others = question.read().expect(more).as_other_products();
            assert_eq!(
                Vec::from_iter(others.iter().map(|it| it.0)),
                expected,
                "{question:?}"
            );
        }
    }
}

#[test]
fn a_link_keeps_the_circumstances() {
    let mut question = asking("cluster-node-timeout 500");
    question.given = Conditions {
        nodes: 6,
        latency: Span::from_micros(1_500),
        loss: 12_345,
        pause: Span::from_millis(2_500),
        rejoin: None,
    };
    assert_eq!(received(&question).given, question.given);
    question.given.nodes = Conditions::ANY_SIZE;
    assert_eq!(
        Question::of_link(&question.link()).map(|it| it.given.nodes),
        Ok(20)
    );
    let within = Some(Span::from_secs(5));
    let (opened, time) = Question::of_link_within(&question.link_within(within)).expect("a link");
    assert_eq!((opened.given, time), (question.given, within));
}
