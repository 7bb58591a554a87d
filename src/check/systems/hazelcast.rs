//! Hazelcast: the master looks at the age of each member's heartbeat whenever it sends its own (`ClusterHeartbeatManager.java`).

use super::prelude::*;

const KEYS: &[Row] = keys! {
    ["hazelcast."]
    Modelled "heartbeat.interval.seconds" = "5s", "heartbeat-interval", Bare;
    Modelled "max.no.heartbeat.seconds" = "60s", "failure-timeout", Bare;
    Modelled "heartbeat.failuredetector.type" = "deadline", "the failure detector", Choices("deadline phi-accrual");
    Modelled "heartbeat.phiaccrual.failuredetector.threshold" = "10", "the threshold of the detector phi-accrual";
    Unmodelled("100..") "heartbeat.phiaccrual.failuredetector.sample.size" = "200", "phi-window";
    Modelled "heartbeat.phiaccrual.failuredetector.min.std.dev.millis" = "100ms", "min-std", Bare, Lazy;
    Modelled "merge.first.run.delay.seconds" = "300s", "the wait before a split cluster is merged", Bare;
    Modelled "merge.next.run.delay.seconds" = "120s", "merge-interval", Bare;
    Unmodelled("30s..") "mastership.claim.timeout.seconds" = "120s", "the silence that excludes a member when the master changes", Bare;
    Unmodelled("") "icmp.enabled, failure-detector.icmp.enabled" = "false", "whether hosts are also pinged, with limits of their own";
};

#[rustfmt::skip]
const FACTS: &[Fact] = &[
    fact("is-a-client", NoCluster(is_client, "it configures a client, and only members watch each other; \
        check the configuration of a member")),
    fact("has-no-peer", NoCluster(has_no_peer, "every way to join is turned off, so no member has a peer; turn on the one that you use")),
    fact("has-a-setting-under-join", Doubt(|text| text.modelled().any(|(_, it)| it.after("join.").is_some()), "a setting stands among \
        the properties of a way to join, which the failure detector does not read; move it to hazelcast.properties")),
];

#[derive(Debug)]
pub(super) struct Hazelcast;

impl Vendor for Hazelcast {
    fn info(&self) -> Info {
        Info {
            name: "Hazelcast",
            words: "hazelcast",
            protocol: "mail over phi deadline",
            marks: "hazelcast:, <hazelcast, com.hazelcast, hazelcast/hazelcast, HZ_, Hazelcast., ~hazelcast, ~hz",
            foreign: "client",
            keys: KEYS,
            sections: "hazelcast.heartbeat. hazelcast.max.no. hazelcast.merge. hazelcast.mastership. hazelcast.partial.member. \
                hazelcast.connection.monitor.",
            handover: Handover {
                makers: "Config",
                starts: &[
                    ("newHazelcastInstance", 0..1),
                    ("getOrCreateHazelcastInstance", 0..1),
                ],
                parts: "setProperty setProperties getProperties",
                setters: "set* add*",
                getters: "get* find* is* toString",
                globals: "System.setProperty ClusterProperty.* GroupProperty.*",
            },
            facts: FACTS,
            rules: &[one_heartbeat],
            files: "hazelcast.xml hazelcast.yaml",
            port: (5701, "tcp"),
            announced: &["public-address hz_network_publicaddress"],
            reads_environment: true,
            bad_value: BadValue::Refused(Release {
                program: "Hazelcast 5",
                source: "github.com/hazelcast/hazelcast/blob/master/hazelcast/src/main/java/com/hazelcast/spi/properties/\
                    HazelcastProperties.java",
            }),
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let period = values.positive("heartbeat-interval")?;
        let given = values.given;
        let threshold = values.positive("threshold");
        let deviation = values.positive("min-std");
        let mut margin = -period;
        if values.is("failuredetector.type", "phi-accrual") {
            margin = Deadline::phi_margin(threshold?, deviation?, given);
        }
        let deadline = Deadline {
            period,
            grace: values.number("failure-timeout") + margin,
            watchers: 1,
            check: period,
            messages: Some(f64::from(given.nodes - 1) / period),
            ..Deadline::default()
        };
        let mut setup = Setup::new(values, Model::Deadline(deadline), "removed")
            .counting("a heartbeat to every other member, and nothing else");
        // With the default, the first merge comes while the cluster is still starting.
        let [first, next] =
            ["first.run.delay.seconds", "merge-interval"].map(|it| values.number(it));
        setup.split = Split::Heals(Some(if first > 300.0 { first.max(next) } else { next }));
        let first = time(first);
        Ok(setup.noting(format!(
            "These times are for a silent host. A killed process whose host refuses connections is removed within seconds. No split is \
             merged in the first {first} after a member has started; until the merge, both sides accept writes."
        )))
    }

    fn ladders(&self, values: &Values<'_>, _: bool) -> Vec<Ladder> {
        let timeouts = times("failure-timeout", 3e3);
        vec![values.keep(timeouts, "heartbeat-interval", 1.0 / 3.0, 1e3)]
    }

    fn form(&self, config: &Configuration) -> Form {
        let has_code = config.document.entries.iter().any(|it| it.form.is_code());
        let is_xml = config.document.code.contains("</");
        let in_file = if is_xml { Form::Xml } else { Form::Yaml };
        if has_code { Form::Call } else { in_file }
    }

    /// Spring and the operator have the properties in sections of their own.
    fn reads_inside(&self, _: Name, outer: &str) -> bool {
        outer.ends_with("properties.")
    }

    fn path(&self, _: &Configuration, name: Name) -> Vec<&'static str> {
        vec!["hazelcast", "properties", name.whole]
    }

    fn statement(&self, program: &Program<'_>) -> Option<Amendment> {
        let name = program.name.whole;
        let value = &program.value;
        let owner = program.variable(&["= new Config("]);
        let is_started = program.has("HazelcastInstance(");
        let owner = owner.unwrap_or(if is_started { "System" } else { "config" });
        let call = format!("{owner}.setProperty(\"{name}\", \"{value}\");");
        Some(program.before(
            &[
                ".newHazelcastInstance(",
                ".getOrCreateHazelcastInstance(",
                &format!("return {owner};"),
            ],
            &call,
        ))
    }
}

fn is_client(text: &Text<'_>) -> bool {
    text.has("<hazelcast-client") || text.has("hazelcast-client:") && !text.has("hazelcast:")
}

fn has_no_peer(text: &Text<'_>) -> bool {
    let switches = || text.all("enabled").filter(|it| it.after("join.").is_some());
    let has_multicast = switches().any(|it| it.after("multicast.").is_some());
    has_multicast && switches().all(|it| it.value == "false") && !text.has("discovery-strateg")
}

fn one_heartbeat(config: &Configuration) -> Option<Mistake> {
    let [interval, timeout] = config.effective(["heartbeat-interval", "failure-timeout"])?;
    let sentence = format!("with {timeout} and {interval}, one late heartbeat removes a member");
    let mistake = failure(sentence, "apereo/cas#1818")
        .fixed_by(timeout.name, Amount::Time(4.0 * interval.number));
    // The other detector adds the timeout to the interval.
    let is_deadline = config.amount("type") == config.default_amount("type");
    (is_deadline && timeout.number < 2.0 * interval.number).then_some(mistake)
}
