//! Parses whole statements, and the parts of commands that are not nodes or links.

use super::grammar::{MESSAGE_ACTIONS, TOPOLOGY, setting_names};
use super::reader::{Read, Reader, TIMES, whole};
use super::{no_command, unknown, usage, verbs};
use crate::base::rng::Seed;
use crate::base::text::{printable, quoted};
use crate::base::time::Span;
use crate::command::CHOSEN;
use crate::command::NONE;
use crate::command::lexer::{Placed, Token};
use crate::command::{
    Command, CommandLine, GRAMMAR, Known, MessageAction, NAMES, NodeRef, OWN, RANGE_MAX,
    ROUNDS_MAX, Setting, Statement, Until,
};
use crate::message::SyntaxError;
use crate::protocol::guide::entries;
use crate::protocol::settings::{SettingId, TTL, Values, one_of, period};

/// The most commands inside each other, as in `every 1s set loss 5%`. Without a limit a long line would overflow the stack.
const DEPTH_MAX: u32 = 8;

impl Reader<'_> {
    pub(super) fn line(&mut self) -> Read<Option<CommandLine>> {
        self.program();
        let at = if self.skip_word("at") {
            Some(self.moment()?)
        } else {
            None
        };
        if self.next == self.tokens.len() && at.is_none() {
            return match self.next {
                0 => Ok(None),
                _ => self.trouble("say what to do: new 12, kill ada, help"),
            };
        }
        let statement = self.statement()?;
        if let Some(extra) = self.tokens.get(self.next) {
            let why = self.why_too_long(&statement, extra);
            return Err(SyntaxError::new(extra.start, self.end, why));
        }
        if let Statement::Do(command) = &statement {
            let named = command.nodes();
            let ranges = named.iter().map(NodeRef::count);
            let ports: usize = ranges.filter(|count| *count > 1).sum();
            if ports > RANGE_MAX {
                let limit = format!("the limit for a command is {RANGE_MAX}");
                return Err(SyntaxError::new(
                    0,
                    self.end,
                    format!("these are {ports} ports; {limit}"),
                ));
            }
        }
        Ok(Some(CommandLine { at, statement }))
    }

    /// Returns the reason why a word after a complete statement is wrong.
    fn why_too_long(&self, statement: &Statement, extra: &Placed) -> String {
        let line = statement.to_string();
        let verb = line.split(' ').next().unwrap_or_default();
        let word = |back: usize| self.tokens.get(self.next.wrapping_sub(back))?.word();
        let is_book = |word: &str| word.eq_ignore_ascii_case("book");
        let is_title = (verb == "book" || verb == "new" && word(2).is_some_and(is_book))
            && word(1).is_some_and(|word| !word.starts_with(|c: char| c.is_ascii_digit()))
            && word(0).is_some();
        let is_and = matches!(extra.token, Token::Mark(","))
            || word(0).is_some_and(|word| word.eq_ignore_ascii_case("and"));
        let is_for_several = matches!(
            verb,
            "kill" | "remove" | "delete" | "restart" | "freeze" | "thaw" | "gossip"
        );
        if is_title {
            "a title of several words needs quotes, like \"The Idiot\"".to_owned()
        } else if verb == "new" && is_and {
            "new creates one named node, or a number of nodes; write one line for each name"
                .to_owned()
        } else if is_for_several && !matches!(extra.token, Token::Mark("|" | "->" | "<->")) {
            format!("separate several nodes with commas, like {verb} ada,tod")
        } else if self.next + 1 == self.tokens.len() {
            let extra = quoted(extra.token.text());
            format!("{extra} is one word too many: {}", usage(verb))
        } else {
            format!("too many words for {verb}: {}", usage(verb))
        }
    }

    pub(super) fn statement(&mut self) -> Read<Statement> {
        let first = self.word("a command, like new 12 or help")?;
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return first
                .wrong("too many commands begin here; write each on a line of its own".to_owned());
        }
        let word = first.token.text();
        let verb = self.lower(word);
        let verb = verb.as_ref();
        if verbs().any(|known| known == verb) {
            self.note_taken(word, verb);
        }
        let mut forms = GRAMMAR.iter().filter(|form| form.verb == verb);
        if let Some(read) = forms.find_map(|form| form.read) {
            let statement = read(self)?;
            if let Statement::Do(Command::Nemesis(nemesis)) = &statement {
                nemesis
                    .check()
                    .map_err(|why| SyntaxError::new(first.start, self.end, why))?;
            }
            return Ok(statement);
        }
        if self.is_exact || !matches!(verb, "?" | "man" | "--help" | "-h" | "h") {
            return first.wrong(no_command(word));
        }
        self.note(format!("{verb} was taken for help"));
        self.help().map(Statement::Help)
    }

    // -- other accepted spellings --

    /// Skips the program's name and any shell prompt or launcher before it.
    fn program(&mut self) {
        let is_program = |at: &usize| {
            self.word_after(*at)
                .is_some_and(|word| self.is_program(word))
        };
        let Some(at) = (0..4).find(is_program) else {
            return;
        };
        let is_command = |word: &str| verbs().any(|verb| verb == word) || word == "at";
        let before: Vec<&str> = (0..at).filter_map(|at| self.word_after(at)).collect();
        let is_launcher = before.len() == at && !before.iter().any(|word| is_command(word));
        if at > 0 && (self.is_exact || !is_launcher) {
            return;
        }
        self.next = at + 1;
        if at > 0 {
            self.note(format!("{} was left out", printable(&before.join(" "))));
        }
    }

    /// Returns whether a word is the program's name, including a path or a file extension.
    fn is_program(&self, word: &str) -> bool {
        let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
        let name = match name.rsplit_once('.') {
            Some((name, "exe" | "py" | "js" | "sh" | "jar")) => name,
            _ => name,
        };
        word == "watercooler" || !self.is_exact && name.eq_ignore_ascii_case("watercooler")
    }

    /// Reads a command after a superfluous `set`.
    pub(super) fn without_set(&mut self) -> Read<Statement> {
        self.note("set was left out");
        self.statement()
    }

    /// Returns whether the next word is a command but not a setting, like loss.
    pub(super) fn is_command_next(&self) -> bool {
        let is_one = |word: &str| {
            let word = self.lower(word);
            verbs().any(|verb| verb == word) && !setting_names().any(|name| name == word)
        };
        !self.is_exact && self.word_after(0).is_some_and(is_one)
    }

    // -- parts of commands --

    /// Reads the words after `message`: about one in flight, or about some of a link.
    pub(super) fn message_command(&mut self) -> Read<Command> {
        let second = self.word_after(1);
        if !second.is_some_and(|word| word.eq_ignore_ascii_case("of")) {
            return Ok(Command::Message {
                number: self.number("the number of a message in flight", 1, u64::MAX)?,
                action: self.message_action()?,
            });
        }
        let what = "the number of a message on its link";
        let messages = self.value(what, |word| {
            let (first, last) = word.split_once("..").unwrap_or((word, word));
            let first = whole(first, what, 1, u64::MAX)?;
            Ok((first, whole(last, "the end of the range", first, u64::MAX)?))
        })?;
        self.skip_word("of");
        let link = self.link()?;
        let what = "drop, duplicate or delay";
        let why = |word: &str| format!("{word} should be {what}");
        let action = match self.choose(what, &["drop", "duplicate", "delay"], why)? {
            0 => MessageAction::Drop,
            1 => MessageAction::Duplicate,
            _ => MessageAction::Delay(self.span()?),
        };
        Ok(Command::Intercept {
            messages,
            link,
            action,
        })
    }

    fn message_action(&mut self) -> Read<MessageAction> {
        let what = "drop, deliver, duplicate, hold, release, swap, delay, to, edit or flip";
        let why = |word: &str| unknown("message action", word, MESSAGE_ACTIONS.into_iter());
        match MESSAGE_ACTIONS[self.choose(what, &MESSAGE_ACTIONS, why)?] {
            "drop" => Ok(MessageAction::Drop),
            "deliver" => Ok(MessageAction::Deliver),
            "delay" => self.span().map(MessageAction::Delay),
            "duplicate" => Ok(MessageAction::Duplicate),
            "hold" => Ok(MessageAction::Hold),
            "release" => Ok(MessageAction::Release),
            "swap" => Ok(MessageAction::Swap),
            "to" => self.node("the new receiver").map(MessageAction::Redirect),
            "edit" => self.message().map(MessageAction::Edit),
            _ => Ok(MessageAction::Flip),
        }
    }

    pub(super) fn setting(&mut self) -> Read<Setting> {
        let names: Vec<&str> = setting_names().collect();
        let word = self.word(&format!("a setting: {}", one_of(&names)))?;
        let name = word.token.text();
        let lower = self.lower(name);
        if lower == NAMES {
            let what = "the seed that names are drawn from, or own";
            return self.value(what, |word| match (word, word.parse()) {
                (OWN, _) => Ok(Setting::Names(None)),
                (_, Ok(seed)) => Ok(Setting::Names(Some(Seed(seed)))),
                _ => Err(format!("{word} should be {what}")),
            });
        }
        if lower == CHOSEN {
            let what = "the name of a built-in protocol, or none";
            return self.value(what, |word| {
                match entries().find(|entry| entry.about.name == word) {
                    Some(entry) => Ok(Setting::Chosen(Some(entry.about.name))),
                    None if word == NONE => Ok(Setting::Chosen(None)),
                    None => Err(format!("{word} should be {what}")),
                }
            });
        }
        if lower == TOPOLOGY {
            self.note_taken(name, TOPOLOGY);
            return self.topology().map(Setting::Topology);
        }
        let Some(id) =
            SettingId::meant_by(&lower).filter(|id| !self.is_exact || id.info().name == lower)
        else {
            return word.wrong(unknown("setting", name, setting_names()));
        };
        self.note_taken(name, id.info().name);
        if id == TTL && self.peek().is_some_and(|next| next.text() == "off") {
            return self.trouble(
                "the TTL is a number from 1 to 255; set expire off lets flooding ignore it",
            );
        }
        let value = match id.info().values {
            Values::Count { asks, min, max } => self.number(asks, min, max)?,
            Values::Every { min, max } => self.period(min, max).map(period)?,
            Values::Words(words) => {
                let what = one_of(words);
                let why = |word: &str| format!("{word} should be {what}");
                self.choose(&what, words, why)? as u64
            }
        };
        Ok(Setting::Number(id, value))
    }

    fn period(&mut self, min: Span, max: Span) -> Read<Option<Span>> {
        if self.skip_word("off") {
            return Ok(None);
        }
        self.quantity("a time, like 2s, or off", TIMES, |word| {
            let span = Span::parse(word)?;
            if (min..=max).contains(&span) {
                Ok(Some(span))
            } else {
                Err(format!("{word} should be from {min} to {max}, or off"))
            }
        })
    }

    pub(super) fn until(&mut self) -> Read<Until> {
        if self.skip_word("to") {
            return self.moment().map(Until::To);
        }
        if !self.is_exact {
            self.skip_word("for");
        }
        if !self.skip_word("until") {
            let unit = self.word_after(1).map(|word| self.lower(word));
            if matches!(unit.as_deref(), Some("rounds" | "round")) {
                let rounds = self.number("how many rounds", 1, ROUNDS_MAX)?;
                self.next += 1;
                return Ok(Until::Rounds(rounds));
            }
            let what = "how long, like 5s, 3 rounds, or until converged";
            return self.quantity(what, TIMES, Span::parse).map(Until::For);
        }
        let is_last = self.next + 1 == self.tokens.len();
        let is_time = |word: &str| word.starts_with(|c: char| c.is_ascii_digit());
        if is_last && self.word_after(0).is_some_and(is_time) {
            self.note("until was taken for to");
            return self.moment().map(Until::To);
        }
        // A node may have this name in capitals.
        for (word, until) in [("converged", Until::Converged), ("loss", Until::Loss)] {
            if (is_last || self.word_after(0) == Some(word)) && self.skip_word(word) {
                return Ok(until);
            }
        }
        let what = "converged, loss, or the node that must know something";
        if let Some(Token::Text(_)) = self.peek() {
            return self.missing(&format!("{what}: a name, a port, or name:port"));
        }
        let node = self.node(what)?;
        if !self.skip_word("knows") {
            return self.missing(&format!(
                "knows; a run goes until converged, until loss, or until {node} knows something"
            ));
        }
        let what = match self.peek() {
            Some(Token::Text(_)) => Known::Book(self.title()?),
            _ => Known::Node(self.node("whom, or a title in quotes")?),
        };
        Ok(Until::Knows { node, what })
    }

    pub(super) fn help(&mut self) -> Read<Option<&'static str>> {
        if self.peek().is_none() {
            return Ok(None);
        }
        let protocols = crate::protocol::guide::entries().map(|entry| entry.about.name);
        let topics: Vec<&'static str> = verbs().chain(protocols).chain([TOPOLOGY]).collect();
        let word = self
            .peek()
            .map(|next| next.text().to_lowercase())
            .unwrap_or_default();
        if let Some(setting) =
            SettingId::meant_by(&word).filter(|_| !topics.contains(&word.as_str()))
        {
            self.next += 1;
            return Ok(Some(setting.info().name));
        }
        let topic = self.choose("a command", &topics, no_command)?;
        Ok(Some(topics[topic]))
    }
}
