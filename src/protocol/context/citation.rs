//! What a protocol says about its own outputs, so that an exchange can be followed. Only a run that keeps a trail listens.

use super::Context;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::{Layer, Membership};

/// A remark on the outputs that follow it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Citation {
    /// They are by this rule of the layer's protocol, and the phrase says what the node does.
    Rule(Layer, u8, &'static str, Effect),
    /// This line of a script sends them.
    Line(usize),
    /// They concern this node, or its news.
    Concerns(NodeId),
    /// They continue what last concerned this node.
    Continues(NodeId),
    /// The node now waits so long for word of this node, or for its news.
    Awaits(NodeId, Span),
}

/// What a node has to do for the phrase of a rule to be true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    Any,
    Sending,
    Storing,
}

impl Context<'_> {
    /// Says that the node acts by the [rule](crate::protocol::Guide::rules) with this number from here on; 0 stands for none. `does`
    /// follows the node's name in a sentence. It may contain `{from}`, `{about}` and `{book}`.
    #[inline]
    pub(in crate::protocol) fn rule(&mut self, number: u8, does: &'static str) -> &mut Self {
        debug_assert!(
            !does.contains("{to}"),
            "a rule with receivers is a sending_rule: {does}"
        );
        self.cite_rule(number, does, Effect::Any)
    }

    /// The same for a phrase that is true only if the node sends something. It may also contain `{to}`.
    #[inline]
    pub(in crate::protocol) fn sending_rule(
        &mut self,
        number: u8,
        does: &'static str,
    ) -> &mut Self {
        self.cite_rule(number, does, Effect::Sending)
    }

    /// The same for a phrase that is true only if the node stores news.
    #[inline]
    pub(in crate::protocol) fn storing_rule(
        &mut self,
        number: u8,
        does: &'static str,
    ) -> &mut Self {
        self.cite_rule(number, does, Effect::Storing)
    }

    #[inline(always)]
    fn cite_rule(&mut self, number: u8, does: &'static str, needs: Effect) -> &mut Self {
        let layer = if self.protocol < Membership::FIRST {
            Layer::Dissemination
        } else {
            Layer::Membership
        };
        self.cite(Citation::Rule(layer, number, does, needs))
    }

    /// Says which line of a script sends the next message.
    #[inline]
    pub(in crate::protocol) fn line(&mut self, line: usize) -> &mut Self {
        self.cite(Citation::Line(line))
    }

    /// Says that this application of a rule concerns a node or its news. Storing news says so by itself.
    #[inline]
    pub(in crate::protocol) fn concerns(&mut self, about: NodeId) -> &mut Self {
        self.cite(Citation::Concerns(about))
    }

    /// Says that its cause is the last one that concerned a node or its news, and not the round or the message at hand.
    #[inline]
    pub(in crate::protocol) fn continues(&mut self, about: NodeId) -> &mut Self {
        self.cite(Citation::Continues(about))
    }

    /// Says that the node now waits for word of a node, or for its news.
    #[inline]
    pub(in crate::protocol) fn awaits(&mut self, about: NodeId, at_most: Span) -> &mut Self {
        self.cite(Citation::Awaits(about, at_most))
    }

    #[inline(always)]
    fn cite(&mut self, citation: Citation) -> &mut Self {
        if self.out.keeps_citations {
            self.out.cite(citation);
        }
        self
    }
}
