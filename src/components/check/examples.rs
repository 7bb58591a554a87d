//! Configurations to start with.

use yew::prelude::*;

use crate::base::time::Span;
use crate::check::safety::{Conditions, Question};
use crate::components::widgets::controls::{button, press};
use crate::components::widgets::popover::Popover;
use crate::page::action::{Action, SafetyAction};

struct Example {
    system: &'static str,
    about: &'static str,
    nodes: u32,
    /// The longest pause in seconds.
    pause: u64,
    text: &'static str,
}

const EXAMPLES: [Example; 6] = [
    Example {
        system: "Consul",
        about: "Tuned for speed. Does a node survive a pause of 5 s?",
        nodes: 20,
        pause: 5,
        text: "datacenter = \"north\"\nserver     = true\n\ngossip_lan {\n  probe_interval = \"700ms\"\n  suspicion_mult = 3\n}\n",
    },
    Example {
        system: "Valkey",
        about: "A timeout of 5 s. How long until a crash is a FAIL?",
        nodes: 6,
        pause: 4,
        text: "port 6379\ncluster-enabled yes\ncluster-node-timeout 5000\n",
    },
    Example {
        system: "Akka",
        about: "Patient with pauses, but quick to down a node.",
        nodes: 20,
        pause: 8,
        text: "akka.cluster {\n  downing-provider-class = \"akka.cluster.sbr.SplitBrainResolverProvider\"\n  \
            failure-detector {\n    acceptable-heartbeat-pause = 10s\n  }\n  split-brain-resolver {\n    stable-after = 5s\n  }\n}\n",
    },
    Example {
        system: "Nomad",
        about: "Do clients keep their jobs if they stall for 15 s?",
        nodes: 50,
        pause: 15,
        text: "server {\n  enabled          = true\n  bootstrap_expect = 3\n  heartbeat_grace  = \"10s\"\n}\n",
    },
    Example {
        system: "Alertmanager",
        about: "Three replicas, with flags from a command line.",
        nodes: 3,
        pause: 2,
        text: "alertmanager \\\n  --cluster.peer=alerts-1:9094 \\\n  --cluster.peer=alerts-2:9094 \\\n  \
            --cluster.probe-interval=2s \\\n  --cluster.reconnect-timeout=5m\n",
    },
    Example {
        system: "memberlist",
        about: "The defaults, in Go. Does a split ever heal?",
        nodes: 10,
        pause: 2,
        text: "config := memberlist.DefaultLANConfig()\nlist, err := memberlist.Create(config)\n",
    },
];

impl Example {
    fn action(&self) -> Action {
        Action::Safety(SafetyAction::Begin(Question {
            text: self.text.to_owned(),
            system: None,
            given: Conditions {
                nodes: self.nodes,
                pause: Span::from_secs(self.pause),
                ..Conditions::default()
            },
        }))
    }
}

/// The menu of examples. It offers the user's own question again, if an example has replaced it.
pub(super) fn menu(choose: &Callback<Action>, own: Option<Action>) -> Html {
    let rows = EXAMPLES.iter();
    let rows = rows.map(|example| button(choose, "", example.system, example.action()));
    let own = own.map(|own| button(choose, "", "Back to your own", own));
    html! {
        <Popover class="quiet at-end" title="Replace the configuration with an example" face={html! { "Examples" }}>
            { for rows.chain(own) }
        </Popover>
    }
}

/// Returns whether a text is that of an example.
pub(super) fn is_example(text: &str) -> bool {
    EXAMPLES.iter().any(|example| example.text == text)
}

/// The explanation and the examples, in place of an answer.
pub(super) fn invitation(dispatch: &Callback<Action>) -> Html {
    let cards = EXAMPLES.iter().map(|example| {
        let onclick = press(dispatch, example.action());
        html! {
            <li>
                <button type="button" {onclick}>
                    <span><strong>{ example.system }</strong><small>{ example.about }</small></span>
                </button>
            </li>
        }
    });
    html! {
        <div class="check-invitation">
            <p class="check-verdict" aria-hidden="true">{ "Is my setting safe?" }</p>
            <p>
                { "Paste the configuration of a system that gossips, or drop its file here. You learn the longest \
                   pause that a node survives, how soon a crash is noticed, and what happens after a split. \
                   Nothing leaves this page." }
            </p>
            <h3>{ "Or start with an example" }</h3>
            <ul class="gallery">{ for cards }</ul>
        </div>
    }
}
