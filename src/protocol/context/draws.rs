//! The random draws of a protocol.

use super::Context;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::SimTime;
use crate::message::{Message, NodeId};
use crate::protocol::Dissemination;

/// The number that seeds the draws of scripts and protocols of other crates. It stays when their place after the built-in ones moves.
const CUSTOM: u8 = 13;

/// The key of a random draw. Equal keys give equal results, whatever else happens, so each key must serve one purpose only.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DrawKey {
    /// The purpose, a number that the protocol chooses.
    pub what: u8,
    /// The origin of the news that the draw is about, or the node itself for a draw about a round.
    pub whose: NodeId,
    /// The version of that news, or the number of the round.
    pub nth: u64,
    /// Distinguishes several draws for the same news or round.
    pub draw: u32,
}

/// The purpose of drawing the partners of a round, under every protocol.
const PARTNERS: u8 = 0;

impl DrawKey {
    /// Returns the key of a draw about a rumor.
    #[must_use]
    pub(crate) fn about(what: u8, rumor: &Message) -> Self {
        Self {
            what,
            whose: rumor.origin,
            nth: rumor.version,
            draw: 0,
        }
    }
}

/// The random draws of a node for one protocol.
#[derive(Clone, Copy, Debug)]
pub(in crate::protocol) struct Draws {
    seed: Seed,
    protocol: u8,
    id: NodeId,
    /// The node's start count, which gives a restarted protocol new draws for the same keys.
    begun: u32,
    /// Whether the nodes to choose from include the node itself.
    is_in_pool: bool,
}

impl Draws {
    /// Returns the draws of an exercise's judge, and the key of its first draw at an instant. No node has the same.
    pub(in crate::protocol) fn of_judge(seed: Seed, now: SimTime) -> (Self, DrawKey) {
        let nobody = NodeId(u32::MAX);
        let draws = Self {
            seed,
            protocol: CUSTOM,
            id: nobody,
            begun: 0,
            is_in_pool: false,
        };
        let key = DrawKey {
            what: 0,
            whose: nobody,
            nth: now.as_micros(),
            draw: 0,
        };
        (draws, key)
    }

    pub(in crate::protocol) fn draw(self, key: DrawKey, bound: u32) -> u32 {
        self.draw_from(self.stream(self.stream_key(), key), key, bound)
    }

    fn stream_key(self) -> u64 {
        u64::from(self.id.0) | u64::from(self.begun) << 32
    }

    /// Returns the random draws for all keys that differ only in the number of the draw.
    fn stream(self, stream_key: u64, key: DrawKey) -> Stream {
        let about = Stream::new(self.seed, Purpose::Choice, stream_key);
        let what = u64::from(key.what) << 8 | u64::from(self.protocol);
        let about = about.inner(u64::from(key.whose.0) << 16 | what);
        about.inner(key.nth)
    }

    /// Returns a random number below `bound` from the [stream](Self::stream) for that key.
    fn draw_from(self, stream: Stream, key: DrawKey, bound: u32) -> u32 {
        #[cfg(test)]
        drawn::note((self.id, self.begun, self.protocol, key));
        stream.draw(key.draw.into()).below(bound)
    }

    /// Returns the number of these nodes, without the node itself.
    fn others(self, pool: &[NodeId]) -> u32 {
        u32::try_from(pool.len() - usize::from(self.is_in_pool)).unwrap_or(u32::MAX)
    }

    /// Returns one of these nodes by its index.
    fn other(self, pool: &[NodeId], index: u32) -> Option<NodeId> {
        let chosen = *pool.get(index as usize)?;
        // The last entry takes the place of the node itself.
        let chosen = if chosen == self.id {
            *pool.last()?
        } else {
            chosen
        };
        (chosen != self.id).then_some(chosen)
    }

    /// See [`Context::some_others`].
    pub(in crate::protocol) fn some_others(
        self,
        pool: &[NodeId],
        count: u32,
        key: DrawKey,
    ) -> Vec<NodeId> {
        let others = self.others(pool);
        let count = count.min(others);
        // The indices drawn so far, in order. Usual fanouts need no allocation for them.
        let mut few = [0; 8];
        let mut many = Vec::new();
        let drawn = few.get_mut(..count as usize).unwrap_or_else(|| {
            many.resize(count as usize, 0);
            &mut many
        });
        let mut chosen = Vec::with_capacity(count as usize);
        let stream = self.stream(self.stream_key(), key);
        for nth in 0..count {
            let draw = key.draw + nth;
            // First an index among the nodes not yet chosen, then among all.
            let free = self.draw_from(stream, DrawKey { draw, ..key }, others - nth);
            let is_before = |(before, rank): &(&u32, u32)| *before - rank <= free;
            let at = drawn.iter().zip(0..nth).filter(is_before).count();
            if at < nth as usize {
                drawn.copy_within(at..nth as usize, at + 1);
            }
            drawn[at] = free + at as u32;
            if let Some(other) = self.other(pool, drawn[at]) {
                chosen.push(other);
            }
        }
        chosen
    }
}

impl Context<'_> {
    /// Returns the random draws of the node for the protocol with that number.
    #[must_use]
    pub(in crate::protocol) fn draws(&self, protocol: u8) -> Draws {
        Draws {
            seed: self.env.seed,
            protocol: if usize::from(protocol) == Dissemination::ALL.len() {
                CUSTOM
            } else {
                protocol
            },
            id: self.me.id,
            begun: self.me.begun,
            is_in_pool: self.env.everybody.is_some(),
        }
    }

    /// Returns the random number below `bound` for this key. Each key must be drawn only once.
    pub(crate) fn draw(&self, key: DrawKey, bound: u32) -> u32 {
        self.draws(self.protocol).draw(key, bound)
    }

    /// Returns the random number below `bound` for this key that is the same at all nodes.
    pub(crate) fn common_draw(&self, key: DrawKey, bound: u32) -> u32 {
        let stream = self.draws(self.protocol).stream(u64::MAX, key);
        stream.draw(key.draw.into()).below(bound)
    }

    /// Returns the key of a draw about the current round.
    pub(crate) fn round_key(&self, what: u8) -> DrawKey {
        DrawKey {
            what,
            whose: self.me.id,
            nth: self.me.rounds(),
            draw: 0,
        }
    }

    /// Returns the partner of this round, picked uniformly from the nodes that this node can contact.
    pub(crate) fn partner(&self) -> Option<NodeId> {
        let draws = self.draws(self.protocol);
        let key = self.round_key(PARTNERS);
        let others = Some(draws.others(self.pool())).filter(|others| *others > 0)?;
        draws.other(self.pool(), draws.draw(key, others))
    }

    /// Returns `count` distinct partners for this round, picked uniformly, or all nodes if there are fewer. The first one is the
    /// [partner](Self::partner) of this round.
    pub(crate) fn partners(&self, count: u32) -> Vec<NodeId> {
        self.some_others(count, self.round_key(PARTNERS))
    }

    /// Returns `count` distinct other nodes, picked uniformly, or all if there are fewer. Uses one draw for each, from `key.draw` on.
    /// That is peer sampling.
    pub(crate) fn some_others(&self, count: u32, key: DrawKey) -> Vec<NodeId> {
        self.draws(self.protocol)
            .some_others(self.pool(), count, key)
    }

    /// Returns `count` elements in random order, picked uniformly, or all if there are fewer. Uses one draw for each, from 0 on.
    pub(crate) fn sample<T>(&self, mut all: Vec<T>, count: usize, key: DrawKey) -> Vec<T> {
        let count = count.min(all.len());
        for index in 0..count {
            let draw = u32::try_from(index).unwrap_or(u32::MAX);
            let left = u32::try_from(all.len() - index).unwrap_or(u32::MAX);
            all.swap(
                index,
                index + self.draw(DrawKey { draw, ..key }, left) as usize,
            );
        }
        all.truncate(count);
        all
    }

    /// Returns a random node, picked uniformly from the node itself and all nodes that it can contact.
    pub(crate) fn anybody(&self, key: DrawKey) -> Option<NodeId> {
        let pool = self.pool();
        let has_me = self.env.everybody.is_some();
        let all = pool.len() + usize::from(!has_me);
        let chosen = self.draw(key, u32::try_from(all).unwrap_or(u32::MAX));
        Some(pool.get(chosen as usize).copied().unwrap_or(self.me.id))
    }
}

/// A record of all draws in a test, to check that no key is used twice.
#[cfg(test)]
pub(crate) mod drawn {
    use std::cell::RefCell;

    use super::{DrawKey, NodeId};

    /// The node, its start count, the protocol and the key.
    pub(crate) type Key = (NodeId, u32, u8, DrawKey);

    thread_local! {
        static ALL: RefCell<Vec<Key>> = const { RefCell::new(Vec::new()) };
    }

    pub(super) fn note(key: Key) {
        ALL.with_borrow_mut(|all| all.push(key));
    }

    pub(crate) fn take() -> Vec<Key> {
        ALL.take()
    }
}
