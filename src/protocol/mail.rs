//! Direct mail: a node with news sends it to all others at once, and no other node forwards it. \[Demers87\], section 1.2.
//!
//! It costs one message for each other node. News does not reach a node if the message is lost, the node is away, or the sender
//! does not know it. The paper combines it with anti-entropy for these cases.
//!
//! # Differences
//!
//! - In the paper, a mail server keeps a message until its receiver is running again. A room has no such server, so a message to a dead
//!   node is lost.

use super::guide::{Fit, Guide, Purpose, Wiring};
use super::{
    Circumstances, Context, NodeState, Protocol, ProtocolConfig, ProtocolInfo, Reach, Report,
    Retransmission, Routes,
};
use crate::message::{NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const MAIL_ALL: u8 = 1;
    pub(super) const STORE: u8 = 2;
}

/// The state: whether the first favourite is still unsent.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    is_unsent: bool,
}

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "mail",
        version: 1,
        is: "News goes straight from its origin to everyone. Nothing is faster or cheaper, but nothing makes up for a loss.",
        paper: "Demers et al. 1987, section 1.2",
        not_yet: ["has not: only the node whose favourite it is sends it, and only once"; 2],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        title: "Direct mail",
        tagline: "tell each once",
        scenario: "one-letter-each",
        fit: |_| Fit::new("mail over everyone", Wiring::Complete, 4_000, 1_100),
        rules: &[
            "A new favourite? Send it to everyone you know.",
            "Keep what you get, and pass nothing on.",
            "Even if it is lost, send it again only if you restart.",
        ],
        needs_rounds: false,
        ..Guide::DEFAULT
    };

    /// The first favourite waits for the first round, so that nodes that start at the same moment can receive it. In the paper
    /// all sites already exist.
    fn start(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = cx.rules().gossip().is_some();
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        if self.is_unsent {
            self.news(cx);
        }
    }

    fn is_idle(&self, _: &ProtocolConfig) -> bool {
        !self.is_unsent
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = false;
        let message = cx.own_rumor();
        cx.sending_rule(rule::MAIL_ALL, "sends {book} to {to}");
        let to = cx.peers_but(None);
        cx.tell(&to, message, 1);
        cx.report(Report::Gossiped { message, to });
    }

    fn receive(&mut self, _: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        if let Some(message) = packet.rumor() {
            cx.storing_rule(rule::STORE, "keeps {book}").learn(message);
        }
    }

    fn has_news(&self) -> bool {
        self.is_unsent
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        Vec::from_iter(
            self.is_unsent
                .then(|| ("has yet to send", "its favourite".to_owned())),
        )
    }
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::PUSH
    }

    fn forwards(&self) -> bool {
        false
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        Retransmission::only_if(self.is_unsent && origin == at.me.id(), Routes::PUSH)
    }
}
