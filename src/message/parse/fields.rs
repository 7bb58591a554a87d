//! Turns written fields into a message, whatever the fields are called.

use std::net::IpAddr;

use super::cursor::{Value, WrittenField, WrittenValue};
use super::roles::{ORIGINATOR, ROLES, Role, normalized, role};
use super::{ParseResult, fail};
use crate::base::text::{joined, printable, quoted};
use crate::message::{HOME, NAME_CHARS_MAX, PAYLOAD_CHARS_MAX, VERSION_MAX, WireMessage};

/// The fields of a message by meaning.
pub(super) struct TakenFields {
    found: [Option<WrittenValue>; 6],
    end: usize,
    /// The unknown fields, which may be missing ones under another name.
    unknown: Vec<WrittenField>,
    pub(super) has_bare_texts: bool,
    pub(super) notes: Vec<String>,
}

impl TakenFields {
    pub(super) fn new(
        fields: Vec<WrittenField>,
        end: usize,
        notes: Vec<String>,
    ) -> ParseResult<Self> {
        let mut taken = Self {
            found: [const { None }; 6],
            end,
            unknown: Vec::new(),
            has_bare_texts: false,
            notes,
        };
        // The exercise's own names take precedence. Other names replace missing fields.
        let mut others = Vec::new();
        let mut renamed = Vec::new();
        for field in fields {
            match role(&field.name) {
                Some((role, true)) => {
                    if taken.of(role).is_some() {
                        let name = quoted(&field.name);
                        let why = format!("the field {name} is there twice; keep one");
                        return fail(field.start, field.node.end, why);
                    }
                    if field.name != role.name() {
                        renamed.push((field.name, role.name()));
                    }
                    taken.put(role, field.node);
                }
                other => others.push((field, other)),
            }
        }
        let is_exact = taken.found.each_ref().map(Option::is_some);
        let mut rest = Vec::new();
        for (field, role) in others {
            match role {
                Some((role, _)) if taken.of(role).is_none() => {
                    renamed.push((field.name, role.name()));
                    taken.put(role, field.node);
                }
                // An `id` beside a `uuid` is something else, but the origin has only one port.
                Some((role, _))
                    if !is_exact[role as usize]
                        || normalized(&field.name).starts_with("origin") =>
                {
                    taken.put_same(role, &field.node)?;
                }
                _ => rest.push(field),
            }
        }
        for field in rest {
            let name = quoted(&field.name);
            if let Some(what) = taken.take_originator(&field)? {
                taken.notes.push(format!("{name} was taken for {what}"));
            } else {
                let note = format!("the field {name} is not part of a message and was left out");
                taken.notes.push(note);
                taken.unknown.push(field);
            }
        }
        if !renamed.is_empty() {
            let were = if renamed.len() == 1 { "was" } else { "were" };
            let (written, meant): (Vec<String>, Vec<&str>) = renamed
                .iter()
                .map(|(name, field)| (quoted(name), *field))
                .unzip();
            let written = joined(&written, "and");
            let meant = joined(&meant, "and");
            let note = format!("{written} {were} taken for {meant}");
            taken.notes.insert(0, note);
        }
        Ok(taken)
    }

    fn of(&self, role: Role) -> Option<&WrittenValue> {
        self.found[role as usize].as_ref()
    }

    fn put(&mut self, role: Role, node: WrittenValue) {
        self.found[role as usize] = Some(node);
    }

    /// Takes a value that the message may have already. Refuses it if the two differ.
    fn put_same(&mut self, role: Role, node: &WrittenValue) -> ParseResult<()> {
        let known = self.found[role as usize].get_or_insert_with(|| node.clone());
        if is_same(&known.value, &node.value) {
            return Ok(());
        }
        let name = role.name();
        let first = value_text(&known.value);
        let second = value_text(&node.value);
        let why = format!("the {name} is there twice, as {first} and as {second}; keep one");
        fail(node.start, node.end, why)
    }

    /// Extracts address and port from a field for the origin. Returns what it was taken for, if it is one.
    fn take_originator(&mut self, field: &WrittenField) -> ParseResult<Option<&'static str>> {
        if !ORIGINATOR.contains(&normalized(&field.name).as_str())
            || self.of(Role::Address).is_some()
        {
            return Ok(None);
        }
        match &field.node.value {
            value if parse_integer(value).is_some() => self.put_same(Role::Port, &field.node)?,
            Value::Object(inner) => {
                for inner in inner {
                    if let Some((role @ (Role::Address | Role::Port), _)) = role(&inner.name) {
                        self.put_same(role, &inner.node)?;
                    } else {
                        self.unknown.push(inner.clone());
                    }
                }
            }
            Value::Text(word) | Value::Bare(word)
                if !word.contains(['.', ':']) && !is_localhost(word) =>
            {
                let name = quoted(&field.name);
                let why = format!(
                    "{name} may name a node or a computer; for a node give only its \"port\", and for a computer its \"address\" too"
                );
                return fail(field.start, field.node.end, why);
            }
            _ => self.put(Role::Address, field.node.clone()),
        }
        Ok(match self.of(Role::Address) {
            Some(_) => Some("address and port"),
            None => self.of(Role::Port).map(|_| "the port"),
        })
    }

    pub(super) fn message(&mut self, is_exact: bool) -> ParseResult<WireMessage> {
        let uuid = self.text(Role::Uuid, NAME_CHARS_MAX)?;
        let (address, port) = self.address_and_port(is_exact)?;
        let version = match self.of(Role::Version) {
            Some(node) if !is_null(&node.value) => self.number(Role::Version, 0, VERSION_MAX)?,
            _ => {
                let note = "there is no version, so it counts as version 0";
                self.notes.push(note.to_owned());
                0
            }
        };
        let ttl = self.number(Role::Ttl, 0, u8::MAX.into())?;
        self.unwrap_payload();
        let payload = self.text(Role::Payload, PAYLOAD_CHARS_MAX)?;
        Ok(WireMessage {
            uuid,
            address,
            port,
            version,
            ttl: u8::try_from(ttl).unwrap_or(u8::MAX),
            payload,
        })
    }

    /// Returns the name of an unknown field that may be meant for a missing one.
    fn meant_for(&self, role: Role) -> Option<&str> {
        let is_meant = |field: &&WrittenField| {
            let name = field.name.to_lowercase();
            strsim::damerau_levenshtein(&name, role.name()) <= 2
                || role == Role::Address && (name.contains("addr") || is_address(&field.node.value))
        };
        Some(&self.unknown.iter().find(is_meant)?.name)
    }

    fn get(&self, role: Role) -> ParseResult<WrittenValue> {
        if let Some(node) = self.of(role) {
            return Ok(node.clone());
        }
        let (_, name, example, _) = ROLES[role as usize];
        let near = self.meant_for(role);
        let near = near.map_or(String::new(), |near| {
            format!(" (perhaps {} is meant for it)", quoted(near))
        });
        let why = format!("the message has no {name}; add \"{name}\": {example}{near}");
        fail(0, self.end, why)
    }

    fn text(&mut self, role: Role, chars_max: usize) -> ParseResult<String> {
        let (_, name, example, _) = ROLES[role as usize];
        let node = self.get(role)?;
        let text = match node.value {
            Value::Text(text) => text,
            Value::Bare(word) if word.parse::<f64>().is_ok() => {
                let note = format!("the {name} {word} was taken for the text \"{word}\"");
                self.notes.push(note);
                word
            }
            Value::Bare(word)
                if !NULL_WORDS.contains(&&*word) && !BOOLEAN_WORDS.contains(&&*word) =>
            {
                self.has_bare_texts = true;
                word
            }
            _ => return node.wrong(role, &format!("a text, like {example}")),
        };
        let chars = text.chars().count();
        if text.trim().is_empty() {
            let why = format!("the {name} is empty; write something like {example}");
            return fail(node.start, node.end, why);
        }
        if chars > chars_max {
            let why = format!("the {name} is {chars} characters long; the limit is {chars_max}");
            return fail(node.start, node.end, why);
        }
        Ok(text)
    }

    fn number(&mut self, role: Role, min: u64, max: u64) -> ParseResult<u64> {
        let node = self.get(role)?;
        let Some(number) = parse_integer(&node.value).filter(|number| (min..=max).contains(number))
        else {
            return node.wrong(role, &format!("a whole number from {min} to {max}"));
        };
        let is_plain = match &node.value {
            // The exercise writes ports as texts.
            Value::Text(word) | Value::Bare(word) if role == Role::Port => {
                word.bytes().all(|b| b.is_ascii_digit())
            }
            Value::Bare(word) => *word == number.to_string(),
            _ => false,
        };
        if !is_plain {
            let name = role.name();
            let value_text = value_text(&node.value);
            let note = format!("the {name} {value_text} was taken for {number}");
            self.notes.push(note);
        }
        Ok(number)
    }

    fn address_and_port(&mut self, is_exact: bool) -> ParseResult<(String, u16)> {
        // The exercise also has messages of five fields, in which the port alone names a node of the room.
        if self.of(Role::Address).is_none() && self.meant_for(Role::Address).is_none() {
            let port = self.number(Role::Port, 1, u16::MAX.into())?;
            return Ok((HOME.to_owned(), u16::try_from(port).unwrap_or_default()));
        }
        self.split_address()?;
        let given = self.text(Role::Address, NAME_CHARS_MAX)?;
        let WrittenValue { start, end, .. } = self.get(Role::Address)?;
        let (address, port) = if is_exact {
            (&*given, None)
        } else {
            host_and_port(&given)
        };
        let wrong = match address {
            "" => Some("names no computer"),
            _ if address.contains(char::is_whitespace) => Some("has a space in it"),
            _ if address.contains(char::is_control) => Some("has an invisible character in it"),
            _ => None,
        };
        if let Some(wrong) = wrong {
            let why = format!("the address {} {wrong}", quoted(&given));
            return fail(start, end, why);
        }
        let written = match self.of(Role::Port) {
            None if port.is_some() => None,
            _ => u16::try_from(self.number(Role::Port, 1, u16::MAX.into())?).ok(),
        };
        if let (Some(port), Some(written)) = (port, written)
            && port != written
        {
            let what = format!("the address says port {port}, and the port says {written}");
            return fail(start, end, format!("{what}; keep one"));
        }
        let port = written.or(port).unwrap_or_default();
        if address != given {
            let given = quoted(&given);
            let note = format!("the address {given} was taken for {address} and port {port}");
            self.notes.push(note);
        }
        if is_exact || address == HOME || !is_localhost(address) {
            return Ok((address.to_owned(), port));
        }
        self.notes.push(format!(
            "{address} is this machine, {HOME}, so it is about the node on port {port}"
        ));
        Ok((HOME.to_owned(), port))
    }

    /// Splits a list of address and port, as a Python tuple has them.
    fn split_address(&mut self) -> ParseResult<()> {
        if let Some(node) = self.of(Role::Address)
            && let Value::List(both) = &node.value
            && let [address, port, ..] = &both[..]
            && parse_integer(&port.value).is_some()
        {
            let address = address.clone();
            let port = port.clone();
            self.notes
                .push("the address was taken for address and port".to_owned());
            self.put(Role::Address, address);
            self.put_same(Role::Port, &port)?;
        }
        Ok(())
    }

    /// Extracts the title from a payload that is an object, if it is unambiguous.
    fn unwrap_payload(&mut self) {
        let Some(Value::Object(fields)) = self.of(Role::Payload).map(|node| &node.value) else {
            return;
        };
        let is_title =
            |field: &&WrittenField| matches!(role(&field.name), Some((Role::Payload, _)));
        let is_name = |field: &&WrittenField| normalized(&field.name) == "name";
        let titles: Vec<&WrittenField> = fields.iter().filter(is_title).collect();
        let one = match (&fields[..], &titles[..]) {
            ([one], _) | (_, &[one]) => Some(one),
            (_, []) => fields.iter().find(is_name),
            _ => None,
        };
        if let Some(field) = one
            && let Value::Text(_) | Value::Bare(_) = field.node.value
        {
            let left_out = match fields.len() {
                1 => "",
                _ => ", and the rest of it left out",
            };
            let name = quoted(&field.name);
            let node = field.node.clone();
            let note = format!("the {name} in the payload was taken for the payload{left_out}");
            self.notes.push(note);
            self.put(Role::Payload, node);
        }
    }
}

impl WrittenValue {
    /// Returns an error about a value of the wrong type.
    fn wrong<T>(&self, role: Role, wanted: &str) -> ParseResult<T> {
        let name = role.name();
        let value_text = value_text(&self.value);
        let why = format!("the {name} is {value_text}, but must be {wanted}");
        fail(self.start, self.end, why)
    }
}

/// Words for a missing value, and for truth values, in JSON and in programs.
const NULL_WORDS: [&str; 4] = ["null", "None", "nil", "undefined"];
const BOOLEAN_WORDS: [&str; 4] = ["true", "false", "True", "False"];

fn is_null(value: &Value) -> bool {
    matches!(value, Value::Bare(word) if NULL_WORDS.contains(&word.as_str()))
}

/// Returns whether two values are the same text or number, with or without quotes.
fn is_same(a: &Value, b: &Value) -> bool {
    matches!((a, b), (Value::Text(a) | Value::Bare(a), Value::Text(b) | Value::Bare(b)) if a == b)
}

/// Returns whether a value is an IP address or has a port, as only the address of a computer does.
fn is_address(value: &Value) -> bool {
    let (Value::Text(word) | Value::Bare(word)) = value else {
        return false;
    };
    let (host, port) = host_and_port(word);
    // A time of day has a colon too.
    let is_host_name = host.starts_with(char::is_alphabetic) && !host.contains(' ');
    host.parse::<IpAddr>().is_ok() || port.is_some() && is_host_name
}

/// Parses a whole number in any notation: `4`, `"4"`, `+4`, `4.0`.
fn parse_integer(value: &Value) -> Option<u64> {
    let (Value::Text(word) | Value::Bare(word)) = value else {
        return None;
    };
    let word = word.trim();
    let word = word.strip_prefix('+').unwrap_or(word);
    if let Ok(number) = word.parse() {
        return Some(number);
    }
    if !word.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let number: f64 = word.parse().ok()?;
    let is_exact = number.fract() == 0.0 && number <= VERSION_MAX as f64;
    is_exact.then_some(number as u64)
}

fn value_text(value: &Value) -> String {
    match value {
        Value::Bare(word) => printable(word).into_owned(),
        Value::Text(text) => quoted(text),
        Value::List(_) => "a list".to_owned(),
        Value::Object(_) => "an object".to_owned(),
    }
}

/// Splits an address that contains a port, or is a whole URL.
fn host_and_port(address: &str) -> (&str, Option<u16>) {
    let port = |text: &str| text.parse::<u16>().ok().filter(|port| *port > 0);
    let host = address.split_once("://").map_or(address, |(_, rest)| rest);
    let host = host.split(['/', '?']).next().unwrap_or(host);
    if let Some((inner, after)) = host.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        return (inner, after.strip_prefix(':').and_then(port));
    }
    match host.split_once(':') {
        // With more than one colon it is an IPv6 address.
        Some((name, after)) if !name.is_empty() && !after.contains(':') => {
            port(after).map_or((address, None), |port| (name, Some(port)))
        }
        _ => (host, None),
    }
}

/// Returns whether an address is any name of this machine.
fn is_localhost(address: &str) -> bool {
    let octets: Vec<Option<u8>> = address.split('.').map(|part| part.parse().ok()).collect();
    let is_loopback = matches!(octets[..], [Some(127), Some(_), Some(_), Some(_)]);
    let is_other = matches!(
        address,
        "0.0.0.0" | "::1" | "::" | "0:0:0:0:0:0:0:1" | "::ffff:127.0.0.1"
    );
    is_loopback || is_other || address.eq_ignore_ascii_case("localhost")
}
