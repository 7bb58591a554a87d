//! The words of a command's line, including references to nodes.

use std::fmt;
use std::slice::from_mut;

use super::{
    Command, Flapping, LinkRef, Nemesis, NodeRef, Scope, Statement, Target, parse_recorded,
};

/// A part of a line.
pub(super) enum Word<'a> {
    /// Plain text.
    Text(String),
    /// The nodes that the command applies to.
    Whom(&'a mut Target),
    /// Every node, for commands whose line does not mention them.
    Everyone,
    /// Nodes that the line names, separated by commas.
    Nodes(&'a mut [NodeRef]),
}

/// The words of a line.
pub(super) struct Line<'a>(pub(super) Vec<Word<'a>>);

pub(super) fn line<'a>(verb: impl fmt::Display) -> Line<'a> {
    Line(Vec::new()).say(verb)
}

impl<'a> Line<'a> {
    pub(super) fn and(mut self, word: Word<'a>) -> Self {
        self.0.push(word);
        self
    }

    pub(super) fn say(self, text: impl fmt::Display) -> Self {
        self.and(Word::Text(text.to_string()))
    }

    pub(super) fn whom(self, target: &'a mut Target) -> Self {
        self.and(Word::Whom(target))
    }

    pub(super) fn node(self, node: &'a mut NodeRef) -> Self {
        self.and(Word::Nodes(from_mut(node)))
    }

    pub(super) fn link(self, link: &'a mut LinkRef) -> Self {
        let arrow = if link.both_ways { "<->" } else { "->" };
        self.node(&mut link.from).say(arrow).node(&mut link.to)
    }

    pub(super) fn scope(self, scope: &'a mut Scope) -> Self {
        match scope {
            Scope::Everywhere => self,
            Scope::To(node) => self.say("to").node(node),
            Scope::From(node) => self.say("from").node(node),
            Scope::Link(link) => self.link(link),
        }
    }

    pub(super) fn flapping(self, what: &'a mut Flapping) -> Self {
        match what {
            Flapping::Node(node) => self.node(node),
            Flapping::Link(link) => self.link(link),
        }
    }

    pub(super) fn join(self, introducer: &'a mut Option<NodeRef>) -> Self {
        match introducer {
            None => self,
            Some(introducer) => self.say("join").node(introducer),
        }
    }
}

impl Command {
    /// Returns whether the command applies to every node.
    #[must_use]
    pub fn is_for_all(&self) -> bool {
        let is_all = |word: &_| matches!(word, Word::Everyone | Word::Whom(Target::All));
        self.clone().words().0.iter().any(is_all)
    }

    /// Returns every node that the command names, in order.
    pub(crate) fn nodes(&self) -> Vec<NodeRef> {
        let mut nodes = Vec::new();
        self.clone()
            .for_each_node(&mut |node| nodes.push(node.clone()));
        nodes
    }

    /// Returns the command with each range of ports narrowed to those that have nodes. A schedule keeps its ranges.
    pub(crate) fn narrowed(&self, has_node: &dyn Fn(u16) -> bool) -> Self {
        let is_schedule = matches!(self, Self::Nemesis(_));
        if is_schedule || !self.nodes().iter().any(|node| node.count() > 1) {
            return self.clone();
        }

        let mut narrowed = self.clone();
        narrowed.for_each_node(&mut |node| {
            if let NodeRef::Ports(from, to) = *node {
                let ports = Vec::from_iter((from..=to).filter(|port| has_node(*port)));
                let ranges = ports.chunk_by(|port, next| port + 1 == *next);
                *node = NodeRef::Several(ranges.map(NodeRef::spanning).collect());
            }
        });

        // A recording is stored as text, so the command takes the form in which its line is read back.
        match parse_recorded(&narrowed.to_string()).map(|read| Some(read?.line.statement)) {
            Ok(Some(Statement::Do(recorded))) => recorded,
            _ => self.clone(),
        }
    }

    /// Calls `see` with every node that the command names, in order. `see` may replace the reference.
    pub(crate) fn for_each_node(&mut self, see: &mut dyn FnMut(&mut NodeRef)) {
        fn each(node: &mut NodeRef, see: &mut dyn FnMut(&mut NodeRef)) {
            match node {
                NodeRef::Several(all) => all.iter_mut().for_each(|node| each(node, see)),
                node => see(node),
            }
        }
        for word in self.words().0 {
            match word {
                Word::Whom(Target::Node(node)) => each(node, see),
                Word::Nodes(nodes) => nodes.iter_mut().for_each(|node| each(node, see)),
                Word::Whom(Target::All) | Word::Everyone | Word::Text(_) => {}
            }
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.clone().words().fmt(f)
    }
}

impl fmt::Display for Nemesis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.clone().words().fmt(f)
    }
}

impl fmt::Display for Scope {
    /// Writes it as it follows a setting: with a space before it, or nothing for all links.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        line("").scope(&mut self.clone()).fmt(f)
    }
}

impl fmt::Display for Flapping {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Line(Vec::new()).flapping(&mut self.clone()).fmt(f)
    }
}

impl fmt::Display for Line<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, word) in self.0.iter().enumerate() {
            let space = if place > 0 { " " } else { "" };
            match word {
                Word::Everyone => {}
                Word::Text(text) if text.is_empty() => {}
                Word::Text(text) => write!(f, "{space}{text}")?,
                Word::Whom(target) => write!(f, "{space}{target}")?,
                Word::Nodes(nodes) => {
                    let nodes: Vec<String> = nodes.iter().map(ToString::to_string).collect();
                    write!(f, "{space}{}", nodes.join(","))?;
                }
            }
        }
        Ok(())
    }
}
#[cfg(test)]
mod tests {
    use crate::command::{Command, GRAMMAR, NodeRef, Statement, parse};

    #[test]
    fn a_range_is_narrowed_to_its_nodes_except_in_a_schedule() {
        let narrowed = |line: &str| {
            let command: Command = line.parse().expect(line);
            command.narrowed(&|port| port <= 8003).to_string()
        };
        assert_eq!(narrowed("kill 8002..8009"), "kill 8002..8003");
        assert!(narrowed("every 10s for 2s freeze 8002..8009").contains("8002..8009"));
    }

    #[test]
    fn every_node_of_every_example_is_seen() {
        for form in GRAMMAR {
            let read = parse(form.example).expect(form.example);
            let statement = read.map(|read| read.line.statement);
            let Some(Statement::Do(mut command)) = statement else {
                continue;
            };
            let names = ["ada", "tod", "grace", "alan", "8001"];
            let before = command.to_string();
            command.for_each_node(&mut |node| *node = NodeRef::Port(9));
            let after = command.to_string();
            let words_of = |text: &str| {
                let words = text.split([' ', ',']);
                // A created node keeps its name, and the content of a message is not a reference.
                words.filter(|word| names.contains(word)).count()
            };
            assert_eq!(words_of(&after), 0, "{before} became {after}");
            assert_eq!(after == before, words_of(&before) == 0, "{before}");
        }
    }
}
