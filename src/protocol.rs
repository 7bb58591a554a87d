//! The gossip protocols, one file each, and the interface between a protocol and its host node.
//!
//! A node runs two protocols side by side. The *dissemination* protocol decides which news is sent to which nodes. The
//! *membership* protocol decides which nodes it knows. Each is a state type that implements [`Protocol`]. Its hooks receive a
//! [`Context`], their only means to read and change the node and to request actions.
//!
//! To add a protocol, write its file and its scenario, and add its name to the modules and the list at the end of this file. Everything
//! else (the command `protocol`, help, logs, pictures, lying nodes) reads [`ProtocolInfo`], the [`Guide`], the [`Question`] and the
//! contents of a [`Packet`], and names no protocol.

use std::fmt;

use crate::base::time::{SimTime, Span};
use crate::message::{Kind, Mass, NodeId, Packet};

pub(crate) use books::{Books, KnownBook, Source};
pub use config::ProtocolConfig;
pub(crate) use config::{
    Layer, Profile, ProtocolOption, forms, numbered_words, own_rounds, words_after,
};
pub(crate) use context::{
    Arrival, Context, DrawKey, Forwarding, NodeEnv, Output, ProtocolTimer, Report, Timer, Verdict,
};
pub(crate) use context::{Citation, Effect, Outbox};
pub(crate) use guide::Guide;
pub use host::{CustomProtocol, Host};
pub(crate) use mark::{Circumstances, Mark};
pub(crate) use members::{Belief, MemberView, Reason};
pub use node_state::Memory;
pub(crate) use node_state::{NodeState, PEERS_MAX, identity};
pub(crate) use question::{Answer, Question};
pub(crate) use reach::{GossipDirection, Peering, Reach, Retransmission, Routes};
pub(crate) use records::Records;
pub(crate) use seen::SeenCache;

mod books;
mod config;
mod context;
pub(crate) mod guide;
mod mark;
mod members;
mod node_state;
mod origins;
mod probing;
mod question;
mod reach;
mod records;
pub(crate) mod safeguard;
pub(crate) mod script;
mod seen;
pub(crate) mod settings;

/// The name of the protocol that is offered where news was missed and nobody repeats it.
pub(crate) const REPAIR_PROTOCOL: &str = "anti-entropy";
/// The name of the membership protocol that is offered where another keeps dropping links.
pub(crate) const FULL_MEMBERSHIP_PROTOCOL: &str = "everyone";

/// The description of a protocol: its texts, its options and the properties that other modules depend on.
#[derive(Debug)]
pub(crate) struct ProtocolInfo {
    /// The name in the command language.
    pub name: &'static str,
    /// The version of the behaviour. Increase it whenever a change makes the same recording give a different run.
    pub version: u8,
    /// The version of a recording that states none. Never change it: the first release did not write every version.
    pub unsaid_version: u8,
    /// A description of a few sentences, shown to the user.
    pub is: &'static str,
    /// The paper that it implements, with the section.
    pub paper: &'static str,
    /// Its packet kinds, indexed by [`Kind::index`].
    pub kinds: &'static [PacketKind],
    /// Its options. A [`ProtocolConfig`] stores their values in this order.
    pub options: &'static [ProtocolOption],
    /// The profiles that the words of its option `profile` choose, if it has one.
    pub profiles: &'static [Profile],
    /// Pairs of option words. The first option's number must not exceed the second's.
    pub in_order: &'static [(&'static str, &'static str)],
    /// Dissemination: whether a node forwards a new rumor at once to all its peers, and ignores one that it has seen. Predictions
    /// from the link topology apply only to such protocols.
    pub floods: bool,
    /// Dissemination: the reason why a node that has a favourite has not yet passed it on to a node that lacks it. `{}` stands
    /// for the node whose favourite it is. The first text is for when that node is in the room, the second for when it has left.
    pub not_yet: [&'static str; 2],
    /// Dissemination: whether its purpose is to spread favourites, not to compute an aggregate.
    pub tells_favourites: bool,
    /// Dissemination: whether nodes choose the links over which they push news, so that its cost changes over time. Those are Plumtree's
    /// eager peers, and gossipsub's mesh.
    pub chooses_links: bool,
    /// Dissemination: whether its news is [piggybacked](Protocol::ride) on the membership protocol's packets.
    pub rides_along: bool,
    /// Dissemination: whether it stands for a protocol of [another crate](CustomProtocol).
    pub is_custom: bool,
    /// Membership: whether a node adds the nodes that it hears of to its peers.
    pub learns_peers: bool,
    /// Membership: whether every node knows all others without any messages. That is full membership.
    pub knows_everybody: bool,
    /// Membership: whether it detects failures, so that each node has a [`MemberView`].
    pub keeps_watch: bool,
    /// The default [round length](crate::protocol::settings::GOSSIP), for protocols that have another one in practice than the exercise.
    /// That of the dissemination protocol takes precedence over that of the membership protocol.
    pub round: Option<Span>,
    /// The effect of answers that take longer than a round, if there is one.
    pub late_answers: Option<&'static str>,
    /// Whether nodes send packets to nodes that they know only by hearsay.
    pub writes_to_strangers: bool,
    /// Whether nodes have connections to their peers. Such a node notices when a peer to which it sends is gone. A dissemination
    /// protocol also notices when a peer crashes or restarts.
    pub is_connected: bool,
    /// Membership: the probability that some node has detected a failure by itself, `rounds` rounds after it, if `watchers` nodes
    /// with unsynchronised rounds each watch `watched` nodes.
    pub noticed: Option<fn(rounds: f64, watchers: f64, watched: f64) -> f64>,
}

impl ProtocolInfo {
    /// The defaults for a dissemination protocol.
    const DISSEMINATION: Self = Self {
        name: "",
        version: 1,
        unsaid_version: 1,
        is: "",
        paper: "",
        kinds: &[],
        options: &[],
        profiles: &[],
        in_order: &[],
        floods: false,
        not_yet: ["has not yet: a node talks to one other per round, picked at random"; 2],
        tells_favourites: true,
        chooses_links: false,
        rides_along: false,
        is_custom: false,
        learns_peers: false,
        knows_everybody: false,
        keeps_watch: false,
        round: None,
        late_answers: None,
        writes_to_strangers: false,
        is_connected: false,
        noticed: None,
    };
    /// The defaults for a membership protocol.
    const MEMBERSHIP: Self = Self::DISSEMINATION;

    /// Returns its name as its paper spells it, if [`paper`](Self::paper) has the name.
    pub(crate) fn display_name(&self) -> &'static str {
        let mut words = self
            .paper
            .split(' ')
            .filter_map(|word| word.get(..self.name.len()));
        words
            .find(|word| word.eq_ignore_ascii_case(self.name))
            .unwrap_or(self.name)
    }

    /// Returns whether it is a membership protocol that gives each node a changing, partial view of the room.
    pub(crate) fn has_partial_views(&self) -> bool {
        self.writes_to_strangers && !self.keeps_watch
    }

    /// Returns whether it is about who is alive or who knows whom, and works on that in every round. Books are then only its cargo.
    pub(crate) fn is_about_members(&self) -> bool {
        self.keeps_watch || self.has_partial_views()
    }
}

/// The description of a packet kind.
#[derive(Debug)]
pub(crate) struct PacketKind {
    /// The phrase for it in a sentence. `{}` stands for the contents: `a list of {}`.
    pub says: &'static str,
    /// The same for a narrow column.
    pub brief: &'static str,
    /// The shape in pictures.
    pub mark: PacketMark,
    is_set: bool,
}

impl PacketKind {
    /// Returns the same for a packet whose few elements are what matters, so that a line names them and counts each once.
    const fn of_set(self) -> Self {
        Self {
            is_set: true,
            ..self
        }
    }

    /// Describes a packet with news.
    const fn news(says: &'static str, brief: &'static str) -> Self {
        let mark = PacketMark::News;
        Self {
            says,
            brief,
            mark,
            is_set: false,
        }
    }

    /// Describes a request.
    const fn question(says: &'static str, brief: &'static str) -> Self {
        let mark = PacketMark::Question;
        Self {
            says,
            brief,
            mark,
            is_set: false,
        }
    }

    /// Describes an answer without news.
    const fn answer(says: &'static str, brief: &'static str) -> Self {
        let mark = PacketMark::Answer;
        Self {
            says,
            brief,
            mark,
            is_set: false,
        }
    }
}

/// The shape of a packet in pictures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PacketMark {
    /// It contains news.
    News,
    /// It requests something.
    Question,
    /// It is an answer without news.
    Answer,
}

/// The history of a node's suspicion of another node, for failure detectors with a continuous suspicion level.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SuspicionHistory {
    /// The protocol's name for the level.
    pub name: &'static str,
    /// Its meaning, in a sentence.
    pub is: &'static str,
    /// The levels in order of time. Between two points the level changes linearly.
    pub levels: Vec<(SimTime, f64)>,
    /// The level from which the other node is considered dead.
    pub threshold: f64,
    /// The times at which the level reached the threshold, in order.
    pub crossed: Vec<SimTime>,
}

/// The state of a protocol at one node, and its event hooks. By default every hook does nothing.
///
/// Hooks cannot fail: a protocol must cope with any packet. The state is plain data, so that cloning a run clones it.
pub(crate) trait Protocol: Clone + fmt::Debug + Default {
    /// The protocol's description.
    const ABOUT: ProtocolInfo;
    /// Its purpose and its scenario.
    const GUIDE: Guide = Guide::DEFAULT;
    /// Dissemination: the question that it sets for the room.
    const QUESTION: Question = Question::Books;

    /// Handles the start of the protocol: the node has started, or the run has switched to this protocol.
    fn start(&mut self, _: &mut Context<'_>) {}

    /// Dissemination: returns the state with which it starts after a restart that keeps the node's books.
    fn saved(&self) -> Self {
        Self::default()
    }

    /// Handles the start of a round, whichever way rounds are timed.
    fn round(&mut self, _: &mut Context<'_>) {}

    /// Returns whether a [round](Self::round) would now change nothing and have no outputs. Such rounds are much faster.
    fn is_idle(&self, _: &ProtocolConfig) -> bool {
        false
    }

    /// Handles a new favourite of the node.
    fn news(&mut self, _: &mut Context<'_>) {}

    /// Handles a packet of one of its own kinds, or a plain [rumor](Kind::RUMOR). `from` is `None` if a person injected the
    /// packet.
    fn receive(&mut self, _from: Option<NodeId>, _: &Packet, _: &mut Context<'_>) {}

    /// Handles the command to join the room through `introducer`.
    fn join(&mut self, _introducer: NodeId, _: &mut Context<'_>) {}

    /// Handles a timer that it has [set](Context::wake), with the same arguments.
    fn wake(&mut self, _what: u8, _about: NodeId, _nth: u32, _: &mut Context<'_>) {}

    /// Handles a peer that a person has added or removed. A dissemination protocol is also notified of every peer that the membership
    /// protocol has removed, and must drop the state that it keeps for that peer. Plumtree calls this `NeighborUp` and `NeighborDown`.
    fn linked(&mut self, _peer: NodeId, _is_peer: bool, _: &mut Context<'_>) {}

    /// Handles a jump of the node's clock. The timers that it has set still fire at their original times.
    fn clock_ahead(&mut self, _by: Span, _: &mut Context<'_>) {}

    /// Handles a packet of `used` bytes that the membership protocol has just sent to a peer. News may be
    /// [piggybacked](ProtocolInfo::rides_along) on it.
    fn ride(&mut self, _to: NodeId, _used: u32, _: &mut Context<'_>) {}

    /// Returns whether the node will still send favourites even if nothing new arrives.
    fn has_news(&self) -> bool {
        true
    }

    /// Returns the node's view of which others are alive, if the protocol detects failures.
    fn members(&self) -> Option<&MemberView> {
        None
    }

    /// Returns the history of the node's suspicion of `about`, as far back as it is kept, if suspicion has levels. `round` is the round
    /// length. The level is the phi of an accrual detector.
    fn doubt(
        &self,
        _about: NodeId,
        _now: SimTime,
        _: &ProtocolConfig,
        _round: Span,
    ) -> Option<SuspicionHistory> {
        None
    }

    /// Returns the count by which the node shows that it is alive, if it has one that begins again after a restart.
    fn heartbeat(&self) -> Option<u32> {
        None
    }

    /// Returns the figure by which the node judges whether `about` is alive, in a few characters, if it has one.
    fn evidence(
        &self,
        _about: NodeId,
        _now: SimTime,
        _: &ProtocolConfig,
        _round: Span,
    ) -> Option<String> {
        None
    }

    /// Returns all records that it keeps of each origin, if it keeps more than the newest favourite.
    fn records(&self) -> Option<&Records> {
        None
    }

    /// Returns whether the last packet that it has read changed its data, even if the table of books had nothing to learn.
    fn has_merged(&self) -> bool {
        false
    }

    /// Returns a word for the role of a peer, if the protocol distinguishes roles.
    fn role(&self, _peer: NodeId) -> Option<&'static str> {
        None
    }

    /// Returns its state with regard to a node or its news, for the rows of its card and the picture of an exchange.
    fn mark(&self, _about: NodeId, _: Circumstances<'_>) -> Option<Mark> {
        None
    }

    /// Returns the nodes that it keeps in reserve for lost peers. HyParView calls them the passive view.
    fn spares(&self) -> &[NodeId] {
        &[]
    }

    /// Returns the node's answer, if its question [has one](Question::has_one_answer).
    fn answer(&self) -> Option<Answer> {
        None
    }

    /// Returns the answer that all these nodes should arrive at.
    fn truth(_nodes: &[&Self]) -> Option<Answer> {
        None
    }

    /// Returns the node that one of its packets is about, or whose favourite it is about, if that is a single one.
    fn subject(_: &Packet) -> Option<NodeId> {
        None
    }

    /// Returns further facts for the node's card. Each is a phrase about the node, in two parts: `still tells` and `2 rumors`.
    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        Vec::new()
    }

    /// Returns its whole state as JSON, if it [has one for readers](CustomProtocol::variables).
    fn variables(&self) -> serde_json::Value {
        serde_json::Value::Null
    }

    /// Returns the node's share of the total that is being averaged, if the protocol averages.
    fn mass(&self) -> Option<Mass> {
        None
    }

    /// Returns the heap size of its state in bytes.
    fn heap_bytes(&self) -> usize {
        0
    }
}

/// Gives names to the numbers of a protocol. Packet kinds, as in its [`ProtocolInfo`], and the purposes of its timers and random draws are
/// numbered in order, and `_` skips a number. Options and their words are looked up by their text, so a wrong one does not compile.
macro_rules! names {
    (kinds: $($name:tt),+) => { names!(@ Kind, State::kind, 0; $($name)+); };
    (options: $($name:ident = $word:literal),+) => {
        $(const $name: usize = crate::protocol::config::option_index(State::ABOUT.options, $word);)+
    };
    (words of $option:ident: $($name:ident = $word:literal),+) => {
        $(const $name: usize = State::ABOUT.options[$option].word_index($word);)+
    };
    (timers: $($name:tt),+) => { names!(@ u8, std::convert::identity, 0; $($name)+); };
    // Purpose 0 is the choice of partners.
    (draws: $($name:tt),+) => { names!(@ u8, std::convert::identity, 1; $($name)+); };
    (@ $type:ty, $make:path, $number:expr; $name:tt $($rest:tt)*) => {
        const $name: $type = $make($number);
        names!(@ $type, $make, $number + 1; $($rest)*);
    };
    (@ $type:ty, $make:path, $number:expr;) => {};
}

/// Registers the protocols by the names of their files. Each file defines a type `State`. Packet kinds contain a protocol's
/// position in the list, so append new protocols at the end; `custom` stays last.
macro_rules! protocols {
    ($($layer:ident $first:literal: $($name:ident),+;)+) => {
        $(
            const _: () = {
                #[expect(non_camel_case_types, reason = "a protocol is registered by the name of its file alone")]
                enum Number { $($name),+ }

                $(impl $name::State {
                    /// Returns its packet kind with that index.
                    #[allow(dead_code, reason = "some protocols send only plain rumors")]
                    const fn kind(index: u8) -> Kind {
                        Kind { protocol: $first + Number::$name as u8, index }
                    }
                })+
            };

            /// The state of the protocol that a node runs on this layer. Boxed, because the states of some protocols are large.
            #[derive(Clone, Debug)]
            #[expect(non_camel_case_types, reason = "a protocol is registered by the name of its file alone")]
            pub(crate) enum $layer { $(#[doc = concat!("See `protocol/", stringify!($name), ".rs`.")] $name(Box<$name::State>)),+ }

            #[allow(dead_code, reason = "some questions are only put to one of the layers")]
            impl $layer {
                /// The descriptions of this layer's protocols by their numbers, a custom protocol included.
                pub(crate) const ALL_WITH_CUSTOM: &[ProtocolInfo] = &[$($name::State::ABOUT),+];
                /// The descriptions of this layer's built-in protocols, in the order of their numbers.
                pub(crate) const ALL: &[ProtocolInfo] = built_in(Self::ALL_WITH_CUSTOM);
                /// Their introductions, by the same numbers.
                const GUIDES: &[Guide] = &[$($name::State::GUIDE),+];
                /// Their questions.
                const QUESTIONS: &[Question] = &[$($name::State::QUESTION),+];
                /// Their functions that find the subject of a packet.
                const SUBJECTS: &[fn(&Packet) -> Option<NodeId>] = &[$($name::State::subject),+];
                /// The protocol number of the first protocol of this layer in packet kinds.
                pub(crate) const FIRST: u8 = $first;

                /// Returns the initial state of the protocol with that number on this layer.
                #[must_use]
                pub(crate) fn new(number: u8) -> Self {
                    let all: &[fn() -> Self] = &[$(|| Self::$name(Box::default())),+];
                    all[usize::from(number)]()
                }

                pub(crate) fn saved(&self) -> Self {
                    match self { $(Self::$name(state) => Self::$name(Box::new(state.saved()))),+ }
                }

                #[inline]
                pub(crate) fn start(&mut self, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.start(cx)),+ }
                }

                #[inline]
                pub(crate) fn round(&mut self, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => call_out_of_line(move || state.round(cx))),+ }
                }

                #[inline]
                pub(crate) fn is_idle(&self, choice: &ProtocolConfig) -> bool {
                    match self { $(Self::$name(state) => state.is_idle(choice)),+ }
                }

                #[inline]
                pub(crate) fn news(&mut self, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.news(cx)),+ }
                }

                #[inline]
                pub(crate) fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => call_out_of_line(move || state.receive(from, packet, cx))),+ }
                }

                #[inline]
                pub(crate) fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.join(introducer, cx)),+ }
                }

                pub(crate) fn wake(&mut self, timer: ProtocolTimer, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.wake(timer.what, timer.about, timer.nth, cx)),+ }
                }

                pub(crate) fn linked(&mut self, peer: NodeId, is_peer: bool, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.linked(peer, is_peer, cx)),+ }
                }

                pub(crate) fn clock_ahead(&mut self, by: Span, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.clock_ahead(by, cx)),+ }
                }

                pub(crate) fn mark(&self, about: NodeId, circumstances: Circumstances<'_>) -> Option<Mark> {
                    match self { $(Self::$name(state) => state.mark(about, circumstances)),+ }
                }

                pub(crate) fn take_gossip_targets(&mut self) -> Vec<NodeId> {
                    match self { $(Self::$name(state) => state.take_gossip_targets()),+ }
                }

                pub(crate) fn on_pending_broadcasts(&mut self, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.on_pending_broadcasts(cx)),+ }
                }

                pub(crate) fn spares(&self) -> &[NodeId] {
                    match self { $(Self::$name(state) => state.spares()),+ }
                }

                pub(crate) fn routes(&self, config: &ProtocolConfig) -> Routes {
                    match self { $(Self::$name(state) => state.routes(config)),+ }
                }

                pub(crate) fn random_calls(&self, config: &ProtocolConfig) -> Option<GossipDirection> {
                    match self { $(Self::$name(state) => state.random_calls(config)),+ }
                }

                pub(crate) fn is_push_pull(&self, packet: &Packet, config: &ProtocolConfig) -> bool {
                    match self { $(Self::$name(state) => state.is_push_pull(packet, config)),+ }
                }

                pub(crate) fn forwards(&self) -> bool {
                    match self { $(Self::$name(state) => state.forwards()),+ }
                }

                pub(crate) fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
                    match self { $(Self::$name(state) => state.retransmission(origin, at)),+ }
                }

                pub(crate) fn is_fetching(&self, origin: Option<NodeId>) -> bool {
                    match self { $(Self::$name(state) => state.is_fetching(origin)),+ }
                }

                pub(crate) fn has_forgotten_own_deletion(&self, at: Circumstances<'_>) -> bool {
                    match self { $(Self::$name(state) => state.has_forgotten_own_deletion(at)),+ }
                }

                pub(crate) fn may_trigger_resend(&self, packet: &Packet, origin: Option<NodeId>) -> bool {
                    match self { $(Self::$name(state) => state.may_trigger_resend(packet, origin)),+ }
                }

                pub(crate) fn peering(&self) -> Peering {
                    match self { $(Self::$name(state) => state.peering()),+ }
                }

                pub(crate) fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
                    match self { $(Self::$name(state) => state.contacts(at)),+ }
                }

                pub(crate) fn join_answer(&self) -> Option<Kind> {
                    match self { $(Self::$name(state) => state.join_answer()),+ }
                }

                pub(crate) fn repeat_join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.repeat_join(introducer, cx)),+ }
                }

                pub(crate) fn has_stopped_introducing(&self) -> bool {
                    match self { $(Self::$name(state) => state.has_stopped_introducing()),+ }
                }

                /// Lets the protocol piggyback news on a packet of `used` bytes that the membership protocol has sent to a peer.
                pub(crate) fn ride(&mut self, to: NodeId, used: u32, cx: &mut Context<'_>) {
                    match self { $(Self::$name(state) => state.ride(to, used, cx)),+ }
                }

                /// Returns the node's view of which others are alive, if the protocol detects failures.
                pub(crate) fn members(&self) -> Option<&MemberView> {
                    match self { $(Self::$name(state) => state.members()),+ }
                }

                /// Returns the history of the node's suspicion of `about`, as far back as it is kept, if suspicion has levels.
                /// `round` is the round length.
                pub(crate) fn doubt(&self, about: NodeId, now: SimTime, choice: &ProtocolConfig, round: Span) -> Option<SuspicionHistory> {
                    match self { $(Self::$name(state) => state.doubt(about, now, choice, round)),+ }
                }

                /// Returns the figure by which the node judges whether `about` is alive, in a few characters, if it has one.
                pub(crate) fn evidence(&self, about: NodeId, now: SimTime, choice: &ProtocolConfig, round: Span) -> Option<String> {
                    match self { $(Self::$name(state) => state.evidence(about, now, choice, round)),+ }
                }

                /// Returns the count by which the node shows that it is alive, if it has one that begins again after a restart.
                pub(crate) fn heartbeat(&self) -> Option<u32> {
                    match self { $(Self::$name(state) => state.heartbeat()),+ }
                }

                /// Returns whether the node will still send favourites even if nothing new arrives.
                pub(crate) fn has_news(&self) -> bool {
                    match self { $(Self::$name(state) => state.has_news()),+ }
                }

                /// Returns all records that it keeps of each origin, if it keeps more than the newest favourite.
                pub(crate) fn records(&self) -> Option<&Records> {
                    match self { $(Self::$name(state) => state.records()),+ }
                }

                /// Returns whether the last packet that it has read changed its data.
                pub(crate) fn has_merged(&self) -> bool {
                    match self { $(Self::$name(state) => state.has_merged()),+ }
                }

                /// Returns a word for the role of a peer, if the protocol distinguishes roles.
                pub(crate) fn role(&self, peer: NodeId) -> Option<&'static str> {
                    match self { $(Self::$name(state) => state.role(peer)),+ }
                }

                /// Returns the node's answer, if its question [has one](Question::has_one_answer).
                pub(crate) fn answer(&self) -> Option<Answer> {
                    match self { $(Self::$name(state) => state.answer()),+ }
                }

                /// Returns the answer that all these nodes should arrive at. Those that run another protocol than the first do not count.
                pub(crate) fn truth(nodes: &[&Self]) -> Option<Answer> {
                    match nodes.first()? {
                        $(Self::$name(_) if const { !matches!($name::State::QUESTION, Question::Books) } => {
                            let states = nodes.iter().filter_map(|node| match node {
                                Self::$name(state) => Some(&**state),
                                _ => None,
                            });
                            $name::State::truth(&states.collect::<Vec<_>>())
                        })+
                        _ => None,
                    }
                }

                /// Returns further facts for the node's card, each a phrase in two parts.
                pub(crate) fn facts(&self, me: &NodeState) -> Vec<(&'static str, String)> {
                    match self { $(Self::$name(state) => state.facts(me)),+ }
                }

                /// Returns its whole state as JSON, if it [has one for readers](CustomProtocol::variables).
                pub(crate) fn variables(&self) -> serde_json::Value {
                    match self { $(Self::$name(state) => state.variables()),+ }
                }

                /// Returns the node's share of the total that is being averaged, if the protocol averages.
                pub(crate) fn mass(&self) -> Option<Mass> {
                    match self { $(Self::$name(state) => state.mass()),+ }
                }

                /// Returns the heap size of its state in bytes.
                pub(crate) fn heap_bytes(&self) -> usize {
                    match self { $(Self::$name(state) => size_of_val(&**state) + state.heap_bytes()),+ }
                }
            }
        )+
    };
}

/// Keeps the code of a protocol in a function of its own. In a common one, every call would set up the largest stack frame of all.
#[inline(never)]
fn call_out_of_line(call: impl FnOnce()) {
    call();
}

/// Returns the protocols without the custom one, which is the last.
const fn built_in(all: &'static [ProtocolInfo]) -> &'static [ProtocolInfo] {
    match all.split_last() {
        Some((last, others)) if last.is_custom => others,
        _ => all,
    }
}

mod host;

// Declared outside the macro, where the formatter would not see them.
mod anti_entropy;
mod averaging;
mod crdt;
mod custom;
mod cyclon;
mod everyone;
mod fixed;
mod flooding;
mod gossipsub;
mod heartbeat;
mod hyparview;
mod infect_and_die;
mod introducer;
mod mail;
mod median_counter;
mod memberlist;
mod phi;
mod piggyback;
mod plumtree;
mod push_sum;
mod rumor;
mod scuttlebutt;
mod swim;

protocols! {
    Dissemination 0: flooding, rumor, anti_entropy, push_sum, mail, infect_and_die, averaging, median_counter,
        scuttlebutt, plumtree, gossipsub, crdt, piggyback, custom;
    Membership 128: introducer, fixed, everyone, heartbeat, phi, swim, hyparview, cyclon, memberlist;
}

/// Returns the description of a packet kind.
pub(crate) fn kind(kind: Kind) -> &'static PacketKind {
    let (all, first) = if kind.protocol < Membership::FIRST {
        (Dissemination::ALL_WITH_CUSTOM, Dissemination::FIRST)
    } else {
        (Membership::ALL, Membership::FIRST)
    };
    &all[usize::from(kind.protocol - first)].kinds[usize::from(kind.index)]
}

impl Kind {
    /// Returns whether it belongs to a protocol for news, not to one for membership.
    pub(crate) fn is_of_dissemination(self) -> bool {
        self.protocol < Membership::FIRST
    }

    pub(crate) fn layer(self) -> Layer {
        if self.is_of_dissemination() {
            Layer::Dissemination
        } else {
            Layer::Membership
        }
    }

    /// Returns whether its books or nodes are a set. A book that several nodes have picked then counts once.
    pub(crate) fn carries_set(self) -> bool {
        kind(self).is_set
    }
}

/// Returns whether a packet asks for news or compares versions. A custom protocol is taken to do so with each packet without a favourite.
pub(crate) fn is_question_about_news(packet: &Packet) -> bool {
    let asks =
        || matches!(packet, Packet::Custom(..)) || kind(packet.kind()).mark == PacketMark::Question;
    packet.rumors().is_empty() && packet.kind().is_of_dissemination() && asks()
}

/// Returns the node that a packet is about, or whose favourite it is about, if its protocol names one.
pub(crate) fn subject(packet: &Packet) -> Option<NodeId> {
    let protocol = packet.kind().protocol;
    let find = match protocol.checked_sub(Membership::FIRST) {
        Some(number) => Membership::SUBJECTS[usize::from(number)],
        None => Dissemination::SUBJECTS[usize::from(protocol)],
    };
    find(packet)
}

#[cfg(test)]
pub(crate) use context::draws::drawn;
#[cfg(test)]
pub(crate) use introducer::packets;

#[cfg(test)]
mod tests;
