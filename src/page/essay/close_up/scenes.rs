//! What each close-up shows, and its words. Its room is in experiments/essay/rooms.txt.

use crate::base::time::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Method {
    Flooding,
    Rumor,
    Push,
    Pull,
    Swim,
}

pub(crate) struct Scene {
    /// Its name in rooms.txt.
    pub room: &'static str,
    /// What a node does, and what the reader can try.
    pub rule: &'static str,
    pub invitation: &'static str,
    /// A seed whose run shows every case of the rule.
    pub seed: u64,
    /// The simulated seconds that play in a real one.
    pub speed: f64,
    /// An instant that shows the rule, from the start. The still and a reader who wants no motion begin there.
    pub telling_moment: Span,
}

impl Method {
    /// The close-ups in order: their names in docs/pictures/, and the method with which each begins.
    pub(crate) const FIGURES: [(Self, &str); 4] = [
        (Self::Flooding, "gossip-close-flooding"),
        (Self::Rumor, "gossip-close-rumor"),
        (Self::Push, "gossip-close-anti-entropy"),
        (Self::Swim, "gossip-close-swim"),
    ];

    /// Returns the methods that its figure offers, with their labels; none if it has only one.
    pub(crate) fn choices(self) -> &'static [(Self, &'static str)] {
        match self {
            Self::Push | Self::Pull => &[(Self::Push, "Push"), (Self::Pull, "Pull")],
            Self::Flooding | Self::Rumor | Self::Swim => &[],
        }
    }

    pub(crate) fn scene(self) -> Scene {
        match self {
            Self::Flooding => Scene {
                room: "close-flooding",
                rule: "Pass on what you hear. Ignore a message seen before.",
                invitation: "The news is a book, Emma. Click a node to kill it, or a link to cut it. Can you stop it?",
                seed: 1,
                speed: 0.4,
                telling_moment: Span::from_millis(2_600),
            },
            Self::Rumor => Scene {
                room: "close-rumor",
                rule: "Tell one node at random in each round. Stop at “I knew that”.",
                invitation: "Click a node to kill it, or a link to cut it. Who is left out?",
                seed: 8,
                speed: 0.2,
                telling_moment: Span::from_millis(1_900),
            },
            Self::Push => Scene {
                room: "close-push",
                rule: "Send all that you know to one node at random, in every round.",
                invitation: "Click a node to kill it, or a link to cut it. Can you keep anyone from hearing?",
                seed: 4,
                speed: 0.2,
                telling_moment: Span::from_millis(2_380),
            },
            Self::Pull => Scene {
                room: "close-pull",
                rule: "Ask one node at random for all that it knows, in every round.",
                invitation: "Click a node to kill it, or a link to cut it. Can you keep anyone from hearing?",
                seed: 21,
                speed: 0.17,
                telling_moment: Span::from_millis(2_280),
            },
            Self::Swim => Scene {
                room: "close-swim",
                rule: "Ping one node a round. No ack? Ask a helper, then suspect it. No objection? It is dead.",
                invitation: "Click a node to kill or revive it, or a link to cut it. Can you cause a false verdict?",
                seed: 20,
                speed: 0.1,
                telling_moment: Span::from_millis(1_300),
            },
        }
    }
}
