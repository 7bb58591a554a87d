//! The place of a protocol of another crate among the built-in ones: passes everything that happens to the node's copy of the run's
//! [`CustomProtocol`].

use super::host::Counts;
use super::script::{Budget, Script};
use super::{
    Context, CustomProtocol, Host, NodeEnv, NodeState, PacketKind, Protocol, ProtocolInfo,
    ProtocolTimer, Reach,
};
use crate::base::time::SimTime;
use crate::message::{CustomPacket, NodeId, Packet};

/// The timers that have fired at a node lately.
#[derive(Clone, Copy, Debug, Default)]
struct TimerStreak {
    latest: SimTime,
    /// Their number since the latest pause, and at the latest instant.
    since_pause: u32,
    at_instant: u32,
}

impl TimerStreak {
    fn count(&mut self, now: SimTime) {
        let continued =
            |count: u32, goes_on: bool| if goes_on { count.saturating_add(1) } else { 1 };
        *self = Self {
            latest: now,
            since_pause: continued(
                self.since_pause,
                now.since(self.latest) < Budget::TIMER_PAUSE_MIN,
            ),
            at_instant: continued(self.at_instant, now == self.latest),
        };
    }
}

/// The node's copy, from its start on.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    protocol: Option<Box<dyn CustomProtocol>>,
    counts: Counts,
    timers: TimerStreak,
}

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "custom",
        version: 1,
        is: "A protocol of the program that runs this room.",
        paper: "",
        kinds: &[PacketKind::news("{}", "{}")],
        not_yet: ["has not yet"; 2],
        is_custom: true,
        writes_to_strangers: true,
        ..ProtocolInfo::DISSEMINATION
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        self.protocol = cx.env.custom.map(|protocol| protocol.boxed());
        self.call(cx, |protocol, node| protocol.start(node));
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        self.call(cx, |protocol, node| protocol.news(node));
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        self.call(cx, |protocol, node| protocol.round(node));
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        self.call(cx, |protocol, node| match packet {
            Packet::Custom(_, packet) => protocol.receive(from, packet, node),
            packet => {
                let rumors = packet.rumors().to_vec();
                protocol.receive(from, &CustomPacket::new("rumor").with_rumors(rumors), node);
            }
        });
    }

    fn wake(&mut self, what: u8, _: NodeId, nth: u32, cx: &mut Context<'_>) {
        if what == ProtocolTimer::REQUEST {
            return self.give_request(nth, cx);
        }
        self.timers.count(cx.now);
        if self.timers.since_pause >= Budget::TIMER_FIRINGS_UNTIL_BUSY {
            cx.out.protocol_status.busy_node.get_or_insert(cx.me.id());
        }
        if self.timers.at_instant > Budget::TIMER_FIRINGS_PER_INSTANT_MAX {
            cx.out.protocol_status.latest_dropped_timer = Some((cx.me.id(), cx.now));
            return;
        }
        self.call(cx, |protocol, node| protocol.timer(nth, node));
    }

    fn linked(&mut self, peer: NodeId, is_peer: bool, cx: &mut Context<'_>) {
        self.call(cx, |protocol, node| protocol.peer(peer, is_peer, node));
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let Some(protocol) = &self.protocol else {
            return Vec::new();
        };
        let mut facts = protocol.facts();
        facts.push(("runs", protocol.name().to_owned()));
        facts
    }

    fn variables(&self) -> serde_json::Value {
        let protocol = self.protocol.as_deref();
        protocol.map_or(serde_json::Value::Null, CustomProtocol::variables)
    }

    fn heap_bytes(&self) -> usize {
        let protocol = self.protocol.as_deref();
        protocol.map_or(0, |protocol| size_of_val(protocol) + protocol.heap_bytes())
    }
}

impl Reach for State {}

impl super::Dissemination {
    /// Returns the node's copy of a protocol of another crate, once it has started.
    pub(crate) fn custom_protocol(&self) -> Option<&dyn CustomProtocol> {
        match self {
            Self::custom(state) => state.protocol.as_deref(),
            _ => None,
        }
    }

    /// Returns the node's copy of a script, once it has started.
    pub(crate) fn script(&self) -> Option<&Script> {
        self.custom_protocol()?.protocol_as_any().downcast_ref()
    }
}

impl NodeEnv<'_> {
    /// Returns whether the nodes run a script that names a question.
    pub(super) fn has_script_question(&self) -> bool {
        let protocol = self.custom.filter(|_| self.choice.about().is_custom);
        let script = protocol.and_then(|protocol| protocol.protocol_as_any().downcast_ref());
        script.is_some_and(Script::has_question)
    }
}

impl State {
    /// Gives a script a request that has waited like a timer. Another protocol may have taken its place meanwhile.
    fn give_request(&mut self, value: u32, cx: &mut Context<'_>) {
        if cx.env.has_script_question() {
            self.call(cx, |script, node| {
                node.request = Some(value);
                script.timer(0, node);
            });
        }
    }

    /// Calls a method of the protocol, unless it has not started.
    fn call(
        &mut self,
        cx: &mut Context<'_>,
        act: impl FnOnce(&mut dyn CustomProtocol, &mut Host<'_, '_>),
    ) {
        let Some(protocol) = &mut self.protocol else {
            return;
        };
        let mut node = Host::new(cx, &mut self.counts);
        act(&mut **protocol, &mut node);
        if std::mem::take(&mut node.has_news) {
            protocol.news(&mut node);
        }
    }
}
