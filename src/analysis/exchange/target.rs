//! Which exchange is wanted: that of a message, of a line of a log, or the one that a scenario promises.

use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::protocol::Layer;
use crate::simulation::Simulation;
use crate::simulation::trail::{Act, By};

/// The longest wait for an exchange that is easier to read.
const PATIENCE: Span = Span::from_secs(2);

/// The description of an exchange in a scenario, like `after 2s ada 1 2 3 lost`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Promise {
    /// The time before which it does not begin.
    pub after: Span,
    /// The name or the port of the node that begins it.
    pub node: Option<&'static str>,
    /// Rules that are applied in this order, each because of the one before. Others may come between them.
    pub rules: Vec<u8>,
    /// A message that the last of them sends does not arrive.
    pub ends_in_loss: bool,
    /// The last of them gives its node a new link.
    pub ends_in_link: bool,
}

impl Promise {
    pub(crate) fn parse(text: &'static str) -> Self {
        let mut promise = Self::default();
        let mut words = text.split_whitespace();
        while let Some(word) = words.next() {
            match (word, word.parse()) {
                (_, Ok(rule)) => promise.rules.push(rule),
                ("after", _) => {
                    promise.after = words
                        .next()
                        .and_then(|span| Span::parse(span).ok())
                        .unwrap_or(Span::ZERO);
                }
                ("lost", _) => promise.ends_in_loss = true,
                ("linked", _) => promise.ends_in_link = true,
                (node, _) => promise.node = Some(node),
            }
        }
        promise
    }

    /// Returns the first act that fulfils it after `since`. An exchange that begins after that is preferred, and so is one that is
    /// easier to read and hardly later.
    fn act(&self, replay: &Simulation, layer: Layer, since: SimTime) -> Option<usize> {
        let trail = replay.trail()?;
        let acts = &trail.acts;
        let since = since + self.after;
        let is_lost = |number| {
            trail
                .journeys
                .get(number)
                .is_some_and(|journey| journey.loss.is_some())
        };
        let is_named = |id: NodeId| {
            self.node.is_none_or(|node| {
                *replay.directory().label(id) == *node || node.parse().ok() == id.port()
            })
        };
        // For each act the first of its exchange, and the number of the promised rules on the way to it.
        let mut ways: Vec<(usize, usize)> = Vec::with_capacity(acts.len());
        let mut found = Vec::new();
        for (index, act) in acts.iter().enumerate() {
            let (root, before) = act.cause.map_or((index, 0), |cause| ways[cause]);
            let is_next = |place: usize| {
                act.layer == layer
                    && self
                        .rules
                        .get(place)
                        .is_some_and(|rule| act.by == By::Rule(*rule))
            };
            let count = before + usize::from(is_next(before) && act.has_effect());
            ways.push((root, count));
            let is_last =
                count == self.rules.len() && is_next(count.wrapping_sub(1)) && act.has_effect();
            let ends_so = (!self.ends_in_loss || act.sent.iter().any(|sent| is_lost(sent.number)))
                && (!self.ends_in_link || act.links.iter().any(|(_, is_gained)| *is_gained));
            if is_last && ends_so && act.at >= since && is_named(acts[root].node) {
                found.push((index, &acts[root]));
            }
        }
        if found.iter().any(|(_, root)| root.at >= since) {
            found.retain(|(_, root)| root.at >= since);
        }
        let (first, _) = *found.first()?;
        let mut soon = found
            .iter()
            .take_while(|(index, _)| acts[*index].at <= acts[first].at + PATIENCE);
        Some(
            soon.find(|(_, root)| is_legible(replay, root))
                .map_or(first, |(index, _)| *index),
        )
    }

    /// Returns the promise without its ending, or else without its last rule, unless that is all of it.
    fn weaker(&self) -> Option<Self> {
        let kept = self.rules.len() - usize::from(!self.ends_in_loss && !self.ends_in_link);
        (kept > 0).then(|| Self {
            after: self.after,
            node: self.node,
            rules: self.rules[..kept].to_vec(),
            ..Self::default()
        })
    }
}

/// Returns whether the messages of an act have space for their words: they go to several nodes, or not to a neighbour on the ring.
fn is_legible(run: &Simulation, act: &Act) -> bool {
    let members = run.members();
    let [sent] = &*act.sent else {
        return true;
    };
    let apart = members
        .place(act.node)
        .zip(members.place(sent.to))
        .map_or(0, |(from, to)| from.abs_diff(to));
    apart.min(members.len() - apart) > members.len() / 5
}

/// An exchange that is wanted.
#[derive(Clone, Debug, PartialEq, Eq, serde::Deserialize, serde::Serialize)]
pub(crate) enum Target {
    /// The one with this message.
    Message { number: u64, sent_at: SimTime },
    /// The one in which a node did something at an instant.
    Deed { node: NodeId, at: SimTime },
    /// The one with which a node began to join at an instant.
    Join { node: NodeId, at: SimTime },
    /// The first one on a layer that keeps a promise, from an instant on.
    #[serde(skip)]
    Promise {
        promise: Promise,
        layer: Layer,
        since: SimTime,
    },
}

impl Target {
    /// Returns the target that promises less, if there is one.
    pub(crate) fn weaker(&self) -> Option<Self> {
        let Self::Promise {
            promise,
            layer,
            since,
        } = self
        else {
            return None;
        };
        Some(Self::Promise {
            promise: promise.weaker()?,
            layer: *layer,
            since: *since,
        })
    }

    /// Returns an instant within or just before the exchange.
    pub(crate) fn at(&self) -> SimTime {
        match *self {
            Self::Message { sent_at: at, .. }
            | Self::Deed { at, .. }
            | Self::Join { at, .. }
            | Self::Promise { since: at, .. } => at,
        }
    }

    /// Returns the index of the act that it means in the trail of a replay.
    pub(crate) fn act(&self, replay: &Simulation) -> Option<usize> {
        let trail = replay.trail()?;
        match self {
            Self::Message { number, .. } => trail.sender(*number),
            Self::Deed { node, at } => {
                let is_it = |act: &Act| {
                    (act.node, act.at) == (*node, *at)
                        && !(act.does.is_empty() && act.sent.is_empty())
                };
                trail.acts.iter().position(is_it)
            }
            Self::Join { node, at } => trail.acts.iter().position(|act| {
                (act.node, act.layer) == (*node, Layer::Membership)
                    && act.at >= *at
                    && !act.sent.is_empty()
            }),
            Self::Promise {
                promise,
                layer,
                since,
            } => promise.act(replay, *layer, *since),
        }
    }
}
