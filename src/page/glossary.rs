//! The glossary: each term in two sentences, many with a scenario that shows it. docs/glossary.md is generated from it.

use crate::scenario::file::SCENARIOS;

/// A glossary entry.
#[derive(Clone, Copy, Debug)]
pub struct GlossaryEntry {
    /// The term.
    pub word: &'static str,
    /// Its meaning, in two sentences.
    pub meaning: &'static str,
    /// The slug of a built-in scenario that shows it.
    slug: Option<&'static str>,
}

impl GlossaryEntry {
    /// Returns the index of that scenario among the built-in ones.
    #[must_use]
    pub fn scenario(&self) -> Option<usize> {
        let slug = self.slug?;
        SCENARIOS.iter().position(|scenario| scenario.slug == slug)
    }
}

/// The glossary. Add terms at the end: the first nine are a released constant, and the manual sorts them all.
pub const GLOSSARY: &[GlossaryEntry] = &[
    GlossaryEntry {
        word: "Peer",
        meaning: "A node's peers are the nodes that it knows and talks to. This need not be mutual: Ada can list Grace as a peer \
            although Grace has never heard of Ada.",
        slug: Some("the-introducer"),
    },
    GlossaryEntry {
        word: "Round",
        meaning: "A round is one gossip period, in which every node takes one turn to talk. There is no common clock: by default, \
            each node takes its turn at its own moment.",
        slug: Some("first-rumor"),
    },
    GlossaryEntry {
        word: "Rumor",
        meaning: "A rumor is one piece of news: whose favourite, which book, which version. Nodes that hear it pass it on, so it \
            spreads along many paths at once.",
        slug: Some("fifty-people"),
    },
    GlossaryEntry {
        word: "UUID",
        meaning: "A UUID is the ID that all copies of a message share and no other message has. With flooding, a node that has \
            seen it before does not pass the copy on.",
        slug: Some("the-exercise"),
    },
    GlossaryEntry {
        word: "Version",
        meaning: "Each time a node picks a new favourite, its version goes up by one. Of two messages about the same node, the one \
            with the higher version wins, whichever arrives first.",
        slug: Some("one-who-lies"),
    },
    GlossaryEntry {
        word: "TTL",
        meaning: "The time to live is the number of links that a message may still cross; it drops by one at each. If it is too \
            low, news dies before it reaches the far side of the room.",
        slug: Some("a-slow-line"),
    },
    GlossaryEntry {
        word: "Why a rumor stops",
        meaning: "With flooding, a rumor stops when every node that it reaches has heard it before, or when its TTL is used up. \
            Some may have missed it, so its origin tells the same news again in the next round.",
        slug: Some("lossy-room"),
    },
    GlossaryEntry {
        word: "Partition",
        meaning: "A partition splits the room into groups that cannot reach each other. To heal it is to let messages cross again.",
        slug: Some("a-wall-now-and-then"),
    },
    GlossaryEntry {
        word: "Live edge and replay",
        meaning: "The live edge is the latest instant of the run; drag the timeline back to replay the past. A command given in the \
            past starts a new run, and the old one stays.",
        slug: Some("ten-cities"),
    },
    GlossaryEntry {
        word: "Room",
        meaning: "A room is a set of simulated nodes and the network between them. The playground shows one room.",
        slug: None,
    },
    GlossaryEntry {
        word: "Node",
        meaning: "A node is one simulated computer, drawn as a person. It has a name, a port, a favourite book, peers, and a table \
            of the others' favourites.",
        slug: None,
    },
    GlossaryEntry {
        word: "Favourite",
        meaning: "A node's favourite book is the data that gossip spreads. It stands for anything that a real node tells about \
            itself, such as its address or its load.",
        slug: None,
    },
    GlossaryEntry {
        word: "Origin",
        meaning: "The origin of a rumor is the node whose favourite it tells. The sender of a message is often another node, which \
            only passes it on.",
        slug: None,
    },
    GlossaryEntry {
        word: "Run",
        meaning: "A run is what happens in a room over time. Its recording is the seed and the commands with their times, which is \
            enough to repeat it exactly.",
        slug: None,
    },
    GlossaryEntry {
        word: "Seed",
        meaning: "The seed is the number from which all random draws of a run follow. Another seed gives the same room with other \
            luck: other delays, losses and choices of peers.",
        slug: None,
    },
    GlossaryEntry {
        word: "Fingerprint",
        meaning: "A fingerprint is a checksum of all events of a run so far. If two people see the same one, they have the same \
            run, in any browser or in the terminal.",
        slug: None,
    },
    GlossaryEntry {
        word: "Scenario",
        meaning: "A scenario is a text file with commands that set up a room and plan what happens in it. Lessons and exercises \
            are scenarios with a few more comments.",
        slug: None,
    },
    GlossaryEntry {
        word: "Question",
        meaning: "A room's question is what its protocol tries to find out: who likes which book, who is alive, or what the \
            average or a value is. Each node has an answer, and the meter says how many are right, \
            or how many agree if the room knows no truth.",
        slug: Some("giving-half-away"),
    },
    GlossaryEntry {
        word: "Fork",
        meaning: "A fork is a new run that shares its past with another one. The view What if shows the two side by side.",
        slug: None,
    },
    GlossaryEntry {
        word: "Link",
        meaning: "A link carries messages from one node to another, with its own loss and latency. The other kind of link is an \
            address that opens a run, which Share gives you.",
        slug: None,
    },
    GlossaryEntry {
        word: "Hop",
        meaning: "A hop is a message's way across one link. News from a peer's peer has made two hops.",
        slug: Some("a-slow-line"),
    },
    GlossaryEntry {
        word: "Latency",
        meaning: "Latency is the time that a message takes on a link. If it varies, later messages can overtake earlier ones.",
        slug: Some("ten-cities"),
    },
    GlossaryEntry {
        word: "In flight",
        meaning: "A message is in flight from when it is sent until it is delivered or lost. That includes the time that it waits \
            at a frozen node.",
        slug: None,
    },
    GlossaryEntry {
        word: "Duplicate",
        meaning: "A duplicate is a message whose ID the node has seen before: it came by a second path, or the network made it. \
            To a protocol that remembers no IDs, its news is simply known.",
        slug: None,
    },
    GlossaryEntry {
        word: "Repeat",
        meaning: "A repeat is a message that tells a node nothing new. It is either a duplicate, or a new message whose news is \
            already known.",
        slug: None,
    },
    GlossaryEntry {
        word: "Freeze and thaw",
        meaning: "A frozen node does nothing, like a process in a long pause, and messages wait for it. When it thaws, it reads \
            them all.",
        slug: None,
    },
    GlossaryEntry {
        word: "Kill and restart",
        meaning: "A killed node has crashed, and messages to it are lost. After a restart it has what it had stored, and nothing \
            else.",
        slug: None,
    },
    GlossaryEntry {
        word: "Coverage",
        meaning: "Coverage is the share of all newest favourites that the nodes know; dead nodes do not count. The meter shows it \
            as \"72% known\".",
        slug: None,
    },
    GlossaryEntry {
        word: "Convergence",
        meaning: "A room has converged when its coverage is 100%: every node knows every newest favourite. The time until then is \
            the convergence time.",
        slug: None,
    },
    GlossaryEntry {
        word: "Residue",
        meaning: "The residue is the share of nodes that never hear a rumor. It is the price of a protocol that stops talking.",
        slug: Some("knowing-when-to-stop"),
    },
    GlossaryEntry {
        word: "Redundancy",
        meaning: "Redundancy is the number of needless messages for each one that brought news. Papers call it RMR, relative \
            message redundancy.",
        slug: Some("a-tree-from-a-flood"),
    },
    GlossaryEntry {
        word: "Fanout",
        meaning: "The fanout is the number of peers that a node tells at a time. A higher one is faster and safer, and costs more \
            messages.",
        slug: Some("tell-a-few"),
    },
    GlossaryEntry {
        word: "Flooding",
        meaning: "With flooding, a node passes each new message on to all its peers. It is fast and simple, and most of its \
            messages are repeats.",
        slug: Some("a-flood"),
    },
    GlossaryEntry {
        word: "Push and pull",
        meaning: "To push is to tell a peer, and to pull is to ask one. Push is better while few know the news, and pull once most \
            do.",
        slug: Some("to-tell-or-to-ask"),
    },
    GlossaryEntry {
        word: "Rumor mongering",
        meaning: "With rumor mongering, a node tells random peers its news until it loses interest. It is cheap, but can leave \
            some nodes out.",
        slug: Some("knowing-when-to-stop"),
    },
    GlossaryEntry {
        word: "Anti-entropy",
        meaning: "With anti-entropy, two nodes regularly compare all that they know and repair the differences. It never stops, so \
            it makes up for any lost message.",
        slug: Some("comparing-notes"),
    },
    GlossaryEntry {
        word: "Digest and delta",
        meaning: "A digest is a short summary of what a node knows, such as its versions. A delta is only the part that the other \
            node lacks.",
        slug: Some("only-what-is-missing"),
    },
    GlossaryEntry {
        word: "Death certificate",
        meaning: "A death certificate, or tombstone, is the news that something was deleted. Without it, a node that missed the \
            deletion brings the data back.",
        slug: Some("the-deleted-book"),
    },
    GlossaryEntry {
        word: "CRDT",
        meaning: "A conflict-free replicated data type is a set, counter or register whose copies can be merged in any order. \
            Nodes that have received the same changes have the same value.",
        slug: Some("sets-that-merge"),
    },
    GlossaryEntry {
        word: "Membership",
        meaning: "A membership protocol decides which nodes a node knows, and which of them it thinks alive. Each node runs one \
            beside its protocol for news.",
        slug: Some("swapping-peers"),
    },
    GlossaryEntry {
        word: "Introducer",
        meaning: "An introducer is the node through which a newcomer joins, and its first peer. Real systems call it a seed node.",
        slug: Some("the-introducer"),
    },
    GlossaryEntry {
        word: "Failure detector",
        meaning: "A failure detector guesses from silence that a node has crashed: it seems alive, then suspect, then dead. A \
            false alarm is such a guess about a node that still runs.",
        slug: Some("ping-ask-suspect"),
    },
    GlossaryEntry {
        word: "Incarnation",
        meaning: "An incarnation number is a counter that only its node may raise. A node that hears that it is suspected raises \
            it, which overrules the suspicion.",
        slug: Some("a-false-alarm"),
    },
    GlossaryEntry {
        word: "Invariant",
        meaning: "An invariant is a condition that has to hold after every event. A run checks some by itself, and your protocol \
            can add its own.",
        slug: None,
    },
    GlossaryEntry {
        word: "Sweep",
        meaning: "A sweep runs one scenario with many settings and seeds. It shows whether a result is the rule or luck.",
        slug: None,
    },
    GlossaryEntry {
        word: "Port",
        meaning: "A port, such as 8001, is a node's address. Messages and scripts name nodes by their ports.",
        slug: None,
    },
    GlossaryEntry {
        word: "Meter",
        meaning: "The meter in the last row says how far the room has come, such as \"72% known\". What it counts depends on \
            the protocol: known favourites, right answers, or nodes that agree.",
        slug: None,
    },
    GlossaryEntry {
        word: "Timeline",
        meaning: "The bar at the bottom of the page is the run from its start to now. Drag its handle to go back in time.",
        slug: None,
    },
    GlossaryEntry {
        word: "Exchange",
        meaning: "An exchange is one message with everything that it causes: replies, forwarded copies and timeouts. The page can \
            follow one step by step through the rules of its protocol.",
        slug: Some("ping-ask-suspect"),
    },
    GlossaryEntry {
        word: "Puzzle",
        meaning: "A puzzle is a small room with a goal, such as keeping a book from one node. You play the network, and have up to \
            three moves, such as dropping a message or cutting a link.",
        slug: None,
    },
    GlossaryEntry {
        word: "Unit of work",
        meaning: "A unit of work is the simulator's measure of computing effort: about one for each event, input to a node and \
            message. Limits count these units instead of seconds, so a run reaches them at the same point on every computer.",
        slug: None,
    },
    GlossaryEntry {
        word: "Exercise",
        meaning: "The exercise is the programming assignment that Watercooler grew from: processes on different ports flood their \
            favourite books as JSON messages with a UUID, an origin, a version and a TTL. In Write you solve it in five graded \
            steps, and teachers can add exercises of their own.",
        slug: Some("the-exercise"),
    },
    GlossaryEntry {
        word: "Gossip",
        meaning: "In a gossip protocol, each node regularly tells a few other nodes what it knows, and they do the same. So news reaches \
            everyone although no node is in charge, and although some nodes crash and some messages are lost.",
        slug: Some("fifty-people"),
    },
    GlossaryEntry {
        word: "Eventual consistency",
        meaning: "Nodes are eventually consistent if they all come to agree once the changes stop and their messages get through. \
            Until then, two nodes can give different answers, and neither knows which is out of date.",
        slug: Some("a-rumor-at-a-wall"),
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_term_has_two_sentences_and_names_a_scenario_that_exists() {
        for entry in GLOSSARY {
            let sentences = entry.meaning.split(". ").count();
            assert_eq!(sentences, 2, "{}", entry.meaning);
            assert!(entry.meaning.ends_with('.'), "{}", entry.meaning);
            assert_eq!(
                entry.scenario().is_some(),
                entry.slug.is_some(),
                "{}",
                entry.word
            );
        }
    }
}
