//! The parser of sweeps.

use super::grammar::setting_names;
use super::parse;
use super::reader::{Read, Reader};
use crate::base::text::nearest;
use crate::command::lexer::Token;
use crate::command::sweep::{Axis, RUNS_MAX, SEEDS_USUAL, Sweep, Value, Variation, range};
use crate::command::{CROWD_MAX, Command, Scope, Statement};
use crate::message::SyntaxError;
use crate::protocol::numbered_words;

/// The hint in errors about a missing axis.
const EXAMPLE: &str = "what to vary, like loss 0%..50% by 10%";

/// The settings that apply to links.
const OF_LINKS: [&str; 5] = ["loss", "duplicate", "latency", "bandwidth", "order"];

/// Returns the names of everything that can be varied.
pub(in crate::command) fn names() -> impl Iterator<Item = &'static str> {
    let others = ["n", "protocol"].into_iter();
    others
        .chain(OF_LINKS)
        .chain(setting_names())
        .chain(numbered_words())
}

/// Returns the name of an axis. Accepts a few synonyms.
fn named(word: &str) -> Option<&'static str> {
    let meant = match word {
        "nodes" | "size" => "n",
        "period" => "gossip",
        _ => word,
    };
    names().find(|name| *name == meant)
}

/// Returns the change that sets something to a value: a setting, or anything else that a sweep can vary.
///
/// # Errors
/// Returns one sentence if there is no such name or value.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
pub(crate) fn variation(name: &str, value: &str) -> Result<Variation, String> {
    match named(&name.to_lowercase()) {
        Some(name) => change(name, value),
        None => Err(match nearest(name, names()) {
            Some(near) => format!("there is no setting {name}; did you mean {near}?"),
            None => {
                let all: Vec<&str> = names().collect();
                format!(
                    "there is no setting {name}; choose one of {}",
                    all.join(", ")
                )
            }
        }),
    }
}

/// Returns the change that a value makes.
///
/// # Errors
/// Returns one sentence if there is no such value.
fn change(name: &'static str, text: &str) -> Result<Variation, String> {
    if name == "n" {
        let count = text
            .parse()
            .ok()
            .filter(|count| (1..=CROWD_MAX).contains(count));
        return count
            .map(Variation::Nodes)
            .ok_or_else(|| format!("{text} should be how many nodes there are, 1 to {CROWD_MAX}"));
    }
    let is_command = name == "protocol" || OF_LINKS.contains(&name);
    if !is_command && !setting_names().any(|setting| setting == name) {
        let number = text.parse().ok();
        return number
            .map(|number| Variation::Protocol(name, number))
            .ok_or_else(|| format!("{text} should be a whole number, the value of {name}"));
    }
    let line = if is_command {
        format!("{name} {text}")
    } else {
        format!("set {name} {text}")
    };
    let parsed = parse(&line).map_err(|error| error.sentence)?;
    match parsed.map(|parsed| parsed.line.statement) {
        Some(Statement::Do(Command::Links(_, scope))) if scope != Scope::Everywhere => Err(
            format!("{name} is varied on all links at once; leave the nodes out"),
        ),
        Some(Statement::Do(command)) => Ok(Variation::Command(command)),
        _ => Err(format!("{text} is not a value of {name}")),
    }
}

impl Reader<'_> {
    pub(super) fn sweep(&mut self) -> Read<Sweep> {
        let mut sweep = Sweep {
            axes: Vec::new(),
            seeds: SEEDS_USUAL,
        };
        loop {
            if self.skip_word("seeds") {
                let seeds = self.number("how many seeds each point is run with", 1, RUNS_MAX)?;
                sweep.seeds = u32::try_from(seeds).unwrap_or(u32::MAX);
            } else {
                let placed = self.word(EXAMPLE)?;
                let word = placed.token.text();
                let Some(name) = named(&word.to_lowercase()) else {
                    return placed.wrong(format!(
                        "{word} cannot be varied; choose n, protocol, loss, duplicate, latency, bandwidth, order, a \
                         setting, or an option of the protocol that takes a number, like fanout"
                    ));
                };
                if sweep.axes.iter().any(|axis| axis.name == name) {
                    return placed.wrong(format!("{name} is already varied"));
                }
                sweep.axes.push(self.axis(name)?);
            }
            if !self.skip_mark(",") {
                break;
            }
        }
        if sweep.axes.is_empty() {
            return self.missing(EXAMPLE);
        }
        if sweep.runs() > RUNS_MAX {
            let why = format!("these are {} runs; the limit is {RUNS_MAX}", sweep.runs());
            return Err(SyntaxError::new(0, self.end, why));
        }
        Ok(sweep)
    }

    /// Reads the values of one axis, up to the comma before the next axis.
    fn axis(&mut self, name: &'static str) -> Read<Axis> {
        let mut values = Vec::new();
        let mut said = Vec::new();
        loop {
            let first = self.next;
            while !matches!(self.peek(), None | Some(Token::Mark(","))) {
                self.next += 1;
            }
            let tokens = &self.tokens[first..self.next];
            let (Some(begin), Some(end)) = (tokens.first(), tokens.last()) else {
                return self.missing(&format!("the values of {name}, like 1..6"));
            };
            let at = |sentence| SyntaxError::new(begin.start, end.end, sentence);
            let words: Vec<&str> = tokens.iter().map(|located| located.token.text()).collect();
            let text = words.join(" ");
            let by = text.split_once(" by ");
            let (ends, step) = match by.or_else(|| text.split_once(" step ")) {
                Some((ends, step)) => (ends, Some(step.trim())),
                None => (text.as_str(), None),
            };
            let is_one = |end: &str| !end.is_empty() && !end.contains(' ');
            // People also write 1-3. No other value begins with a digit and contains a dash.
            let dash = || {
                let is_number = |end: &str| end.trim().starts_with(|c: char| c.is_ascii_digit());
                let ends = ends.split_once('-');
                ends.filter(|(from, to)| is_number(from) && is_number(to))
            };
            let ends = ends.split_once("..").or_else(dash);
            let ends = ends.map(|(from, to)| (from.trim(), to.trim()));
            let texts = match ends.filter(|(from, to)| is_one(from) && is_one(to)) {
                Some((from, to)) => {
                    let (texts, written) = range(from, to, step).map_err(at)?;
                    said.push(written);
                    texts
                }
                None => {
                    said.push(text.clone());
                    vec![text]
                }
            };
            for text in texts {
                let change = change(name, &text).map_err(at)?;
                values.push(Value { text, change });
            }
            // After a comma, the values continue unless another axis begins.
            let is_value = |word: &str| {
                named(&word.to_lowercase()).is_none() && !word.eq_ignore_ascii_case("seeds")
            };
            if !self.word_after(1).is_some_and(is_value) {
                break;
            }
            self.next += 1;
        }
        let said = said.join(", ");
        Ok(Axis { name, values, said })
    }
}
