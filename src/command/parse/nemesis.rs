//! The parser of scheduled faults, of requests, and of faults of single nodes.

use super::reader::{RATES, Read, Reader, SHARES, TIMES};
use super::unknown;
use crate::base::ratio::ClockDrift;
use crate::base::time::Span;
use crate::command::{
    Command, Flapping, Lie, LinkRef, Nemesis, NodeFault, REQUEST_VALUE_MAX, Rate, SLOW_MAX,
    Statement,
};
use crate::message::SyntaxError;

impl Reader<'_> {
    pub(super) fn every(&mut self) -> Read<Nemesis> {
        let period = self.span()?;
        let lasts = self.skip_word("for").then(|| self.span()).transpose()?;
        let first = self.word("the command to repeat, like isolate ada")?;
        let verb = self.lower(first.token.text());
        if matches!(
            &*verb,
            "every" | "flap" | "churn" | "poison" | "calm" | "requests"
        ) {
            return first.wrong(format!("{verb} cannot be scheduled; enter it on its own"));
        }
        self.next -= 1;
        let Statement::Do(command) = self.statement()? else {
            let why = "only a command can be repeated, like isolate ada";
            return Err(SyntaxError::new(first.start, self.end, why));
        };
        let command = Box::new(command);
        Ok(Nemesis::Every {
            period,
            lasts,
            command,
        })
    }

    pub(super) fn flap(&mut self) -> Read<Nemesis> {
        let node = self.nodes("the node to disconnect repeatedly")?;
        let both_ways = self.skip_mark("<->");
        let what = if both_ways || self.skip_mark("->") {
            let to = self.nodes("where the link ends")?;
            Flapping::Link(LinkRef {
                from: node,
                to,
                both_ways,
            })
        } else {
            Flapping::Node(node)
        };
        if !self.skip_word("up") {
            return self.missing("up and a time, like up 4s down 1s");
        }
        let up = self.span()?;
        let down = self.down()?;
        Ok(Nemesis::Flap { what, up, down })
    }

    pub(super) fn churn(&mut self) -> Read<Nemesis> {
        let rate = self.quantity("how often, like 6/min", RATES, Rate::parse)?;
        let down = self.down()?;
        Ok(Nemesis::Churn { rate, down })
    }

    pub(super) fn requests(&mut self) -> Read<Nemesis> {
        let rate = self.quantity("how often, like 50/s", RATES, Rate::parse)?;
        let lasts = self.skip_word("for").then(|| self.span()).transpose()?;
        Ok(Nemesis::Requests { rate, lasts })
    }

    pub(super) fn request(&mut self) -> Read<Command> {
        let target = self.target("give a request")?;
        let value = self
            .peek()
            .map(|_| self.number("the value, a whole number", 0, REQUEST_VALUE_MAX));
        Ok(Command::Request {
            target,
            value: value.transpose()?,
        })
    }

    pub(super) fn poison(&mut self) -> Read<Nemesis> {
        let title = self.title()?;
        let after = match self.peek() {
            None => Span::ZERO,
            Some(_) => self.span()?,
        };
        Ok(Nemesis::Poison { title, after })
    }

    pub(super) fn calm(&mut self) -> Read<Nemesis> {
        if self.peek().is_none() {
            return Ok(Nemesis::Calm(None));
        }
        let number = self.number("the number of a schedule", 1, u32::MAX)?;
        Ok(Nemesis::Calm(Some(number)))
    }

    pub(super) fn down(&mut self) -> Read<Span> {
        if !self.skip_word("down") {
            return self.missing("down and a time, like down 5s");
        }
        self.span()
    }

    pub(super) fn pace(&mut self) -> Read<NodeFault> {
        if self.skip_word("off") {
            return Ok(NodeFault::Slow(Span::ZERO));
        }
        let what = "the time for each message, like 300ms, or off";
        self.quantity(what, TIMES, |word| match Span::parse(word)? {
            span if span > SLOW_MAX => Err(format!("{word} should be at most {SLOW_MAX}")),
            span => Ok(NodeFault::Slow(span)),
        })
    }

    pub(super) fn drift(&mut self) -> Read<NodeFault> {
        let what = "by how much, like +10% or -5%";
        self.quantity(what, SHARES, ClockDrift::parse)
            .map(NodeFault::Drift)
    }

    pub(super) fn lie(&mut self) -> Read<NodeFault> {
        let names = Lie::ALL.map(|(name, _)| name);
        let why = |word: &str| unknown("lie", word, names.into_iter());
        let lie = self.choose("what to lie about: version, origin or ttl", &names, why)?;
        Ok(NodeFault::Lie(Some(Lie::ALL[lie].1)))
    }
}
