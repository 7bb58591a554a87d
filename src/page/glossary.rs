//! The glossary: each term in two sentences, with a scenario that shows it.

use crate::scenario::file::SCENARIOS;

/// A glossary entry.
#[derive(Clone, Copy, Debug)]
pub struct GlossaryEntry {
    /// The term.
    pub word: &'static str,
    /// Its meaning, in two sentences.
    pub meaning: &'static str,
    /// The slug of a built-in scenario that shows it.
    slug: &'static str,
}

impl GlossaryEntry {
    /// Returns the index of that scenario among the built-in ones.
    #[must_use]
    pub fn scenario(&self) -> Option<usize> {
        SCENARIOS
            .iter()
            .position(|scenario| scenario.slug == self.slug)
    }
}

/// The glossary, in learning order.
pub const GLOSSARY: [GlossaryEntry; 9] = [
    GlossaryEntry {
        word: "Peer",
        meaning: "A node's peers are the nodes it knows and talks to. This need not be mutual: tod can be ada's peer \
            before tod has ever heard of ada.",
        slug: "the-introducer",
    },
    GlossaryEntry {
        word: "Round",
        meaning: "A round is one gossip period: within it every node tells its peers its favourite once. \
            There is no common clock, so each node does it at its own moment of the round.",
        slug: "first-rumor",
    },
    GlossaryEntry {
        word: "Rumor",
        meaning: "A rumor is one piece of news: whose favourite, which book, which version. Everyone who hears it for \
            the first time passes it on to their own peers, so it spreads along many paths at once.",
        slug: "fifty-people",
    },
    GlossaryEntry {
        word: "UUID",
        meaning: "A rumor carries a UUID, a number that all its copies share and no other rumor has. \
            A node that has seen it before does not pass the copy on, or the rumor would go round forever.",
        slug: "the-exercise",
    },
    GlossaryEntry {
        word: "Version",
        meaning: "Each time someone picks a new favourite, its version goes up by one. Of two messages about the same \
            person, the one with the higher version wins, even if it arrives first.",
        slug: "one-who-lies",
    },
    GlossaryEntry {
        word: "TTL",
        meaning: "The time to live is the number of links a message may still cross; it drops by one at each. \
            If it is too low, news dies before it reaches the far side of the room.",
        slug: "a-slow-line",
    },
    GlossaryEntry {
        word: "Why a rumor stops",
        meaning: "A rumor stops when everyone it reaches has heard it before, or when its TTL is used up. \
            Some may still have missed it, so in the next round its owner tells the same news again, as a new rumor.",
        slug: "lossy-room",
    },
    GlossaryEntry {
        word: "Partition",
        meaning: "A partition splits the room into groups, and messages from one group to another are cut off. \
            Once it is healed, the next rounds carry the news across, and nobody has to ask for it.",
        slug: "a-wall-now-and-then",
    },
    GlossaryEntry {
        word: "Live edge and replay",
        meaning: "The live edge is the latest instant of the run; drag the strip back to replay the past. \
            Nothing there is overwritten: a command given in the past starts a new run, and the old one stays.",
        slug: "ten-cities",
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_term_has_two_sentences_and_a_scenario() {
        for notion in GLOSSARY {
            let sentences = notion.meaning.split(". ").count();
            assert_eq!(sentences, 2, "{}", notion.meaning);
            assert!(notion.meaning.ends_with('.'), "{}", notion.meaning);
            assert!(notion.scenario().is_some(), "{}", notion.slug);
        }
    }
}
