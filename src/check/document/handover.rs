//! Follows the settings of a program from their constructor to the library, and finds where they meet code that is not in the text.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::outline::{Outline, Value, Variable, is_one_of, last_part};

/// The most places that are reported.
const REPORTED_MAX: usize = 5;
/// The functions and lists whose result is made of their arguments.
const WRAPPERS: &str = "append Option Some Ok";
/// The values that set nothing.
const EMPTY: &str = "nil null undefined None Err make Default::default";
/// The packages and functions that only read their arguments, and the keywords that look like functions.
const READERS: &str =
    "fmt log logger slog logrus klog zap console println len Marshal stringify if return";

/// The way in which programs give their settings to a library. A name also stands for those that end with it; `*` is any ending.
#[derive(Debug, Default)]
pub(crate) struct Handover {
    /// The constructors and types that make settings, separated by spaces.
    pub(crate) makers: &'static str,
    /// The functions of the library that take settings, each with the positions of those arguments. A dot begins a method of settings.
    pub(crate) takers: &'static [(&'static str, Range<usize>)],
    /// The fields that hold further settings, each after a dot.
    pub(crate) fields: &'static str,
    /// Whether the settings are structures of Rust without setters, so that a method can only come from the program.
    pub(crate) is_plain: bool,
}

/// A place where code that is not in the text can set anything.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct OtherCode {
    /// The function or variable.
    pub(crate) name: String,
    /// Its line, from 1.
    pub(crate) line: usize,
    /// The variable that the function gets; `None` if the settings come from there.
    pub(crate) gets: Option<String>,
}

struct Search<'a> {
    handover: &'a Handover,
    outline: &'a Outline<'a>,
    is_rust: bool,
    /// Whether the text makes any settings.
    has_maker: bool,
    /// The packages of the takers, whose other functions are options.
    packages: BTreeSet<&'a str>,
    /// The values that each variable gets.
    values: BTreeMap<Variable<'a>, Vec<Value<'a>>>,
    /// The variables that get the value of each variable.
    copies: BTreeMap<Variable<'a>, Vec<Variable<'a>>>,
    /// The variables that hold settings.
    holders: BTreeSet<Variable<'a>>,
    /// The values of settings that have yet to be followed.
    open: Vec<Value<'a>>,
}

impl Handover {
    /// Returns the first places where the settings come from other code or go to it. In Rust, only `&mut` lets a function change them.
    pub(crate) fn other_code(&self, code: &str, is_rust: bool) -> Vec<OtherCode> {
        if self.takers.is_empty() {
            return Vec::new();
        }

        let outline = Outline::of(code);
        let mut search = Search::new(self, &outline, is_rust);
        let (mut followed, mut found) = (BTreeSet::new(), BTreeMap::new());
        while let Some(value) = search.open.pop() {
            if followed.insert(value.at) && !search.follow(value) {
                found.insert(value.at, (value.name, None));
            }
        }
        for call in &outline.calls {
            if let Some(argument) = search.changed_by(*call) {
                found.insert(call.at, (call.name, Some(argument)));
            }
        }

        let mut named = BTreeSet::new();
        let distinct = found
            .into_iter()
            .filter(|(_, (name, _))| named.insert(*name));
        let report = |(at, (name, gets)): (usize, (&str, Option<&str>))| OtherCode {
            name: super::tail(name).to_owned(),
            line: 1 + code[..at].matches('\n').count(),
            gets: gets.map(|it| super::tail(it).to_owned()),
        };
        distinct.take(REPORTED_MAX).map(report).collect()
    }

    fn is_maker(&self, value: Value<'_>) -> bool {
        let mut makers = self.makers.split_whitespace();
        value.is_call() && makers.any(|it| is_named(value.name, it))
    }
}

impl<'a> Search<'a> {
    /// Begins with everything that a maker makes or a taker gets.
    fn new(handover: &'a Handover, outline: &'a Outline<'a>, is_rust: bool) -> Self {
        let calls = outline.calls.iter().copied();
        let made = Vec::from_iter(calls.filter(|it| handover.is_maker(*it)));
        let mut search = Self {
            handover,
            outline,
            is_rust,
            has_maker: !made.is_empty(),
            packages: BTreeSet::new(),
            values: BTreeMap::new(),
            copies: BTreeMap::new(),
            holders: BTreeSet::new(),
            open: made,
        };

        for (variable, value) in &outline.assignments {
            search.values.entry(*variable).or_default().push(*value);
            let name = (!value.is_call()).then(|| outline.variable(value.name, value.at));
            if let Some(original) = name.or(outline.result(*value)) {
                search.copies.entry(original).or_default().push(*variable);
            }
        }
        for (variable, value) in &outline.assignments {
            if handover.is_maker(*value) {
                search.hold(*variable);
            }
        }

        for field in handover.fields.split_whitespace() {
            search.hold(outline.variable(field, 0));
        }

        for call in &outline.calls {
            let mut takers = handover.takers.iter();
            if let Some((_, positions)) = takers.find(|(it, _)| search.is_call_of(*call, it)) {
                let arguments = outline.items(*call).into_iter().take(positions.end);
                search.open.extend(arguments.skip(positions.start));
                search.packages.extend(owner(call.name));
            }
        }
        search
    }

    fn is_call_of(&self, call: Value<'a>, taker: &str) -> bool {
        if !taker.starts_with('.') {
            return is_named(call.name, taker);
        }

        call.name.ends_with(taker) && self.holder_of(call).is_some()
    }

    /// Returns the receiver of a call, if it holds settings.
    fn holder_of(&self, call: Value<'a>) -> Option<&'a str> {
        owner(call.name).filter(|it| self.holders.contains(&self.outline.variable(it, call.at)))
    }

    /// Notes that a variable holds settings. So do its copies, and all their values are settings.
    fn hold(&mut self, first: Variable<'a>) {
        let mut variables = vec![first];
        while let Some(variable) = variables.pop() {
            if self.holders.insert(variable) {
                self.open
                    .extend(self.values.get(&variable).into_iter().flatten());
                variables.extend(self.copies.get(&variable).into_iter().flatten());
            }
        }
    }

    /// Follows a value to those that it is made of. Returns whether the text shows them.
    fn follow(&mut self, value: Value<'a>) -> bool {
        let name = value.name;
        let is_bracketed = name.is_empty() && !value.after.starts_with('{');
        if is_bracketed || value.is_call() && is_one_of(WRAPPERS, last_part(name)) {
            self.open.extend(self.outline.items(value));
            return true;
        }

        if name.is_empty() || self.handover.is_maker(value) {
            for item in self.outline.items(value) {
                if item.before.starts_with("..") {
                    self.open.push(item);
                } else if is_one_of(self.handover.fields, &format!(".{}", item.name)) {
                    self.open.push(self.outline.content(item));
                }
            }
            let method = self.outline.method_after(value);
            self.open.extend(method.filter(|_| self.handover.is_plain));
            return true;
        }

        // Rust needs no `return`, but the maker of such a value is followed anyway.
        if let Some(result) = self.outline.result(value) {
            self.hold(result);
            return self.has_maker || self.values.contains_key(&result);
        }
        if is_one_of("if match", name) {
            return self.has_maker;
        }
        if is_one_of(EMPTY, name) || owner(name).is_some_and(|it| self.packages.contains(it)) {
            return true;
        }

        // `builder.build()` and `config.clone()` have the settings of their variable.
        let receiver = owner(name).filter(|_| self.is_rust && value.is_call());
        let variable = self.outline.variable(receiver.unwrap_or(name), value.at);
        self.hold(variable);
        self.values.contains_key(&variable) && !self.outline.inputs.contains(&variable)
    }

    /// Returns the argument of a call whose settings an unknown function can change.
    fn changed_by(&self, call: Value<'a>) -> Option<&'a str> {
        let function = last_part(call.name);
        let mut takers = self.handover.takers.iter();
        let is_known = takers.any(|(it, _)| is_named(function, last_part(it)))
            || self.outline.result(call).is_some()
            || is_one_of(WRAPPERS, function)
            || call.name.split('.').any(|part| is_one_of(READERS, part));
        if is_known || !call.after.starts_with('(') {
            return None;
        }

        let is_setter = self.handover.is_plain && function != "clone";
        if is_setter && let Some(receiver) = self.holder_of(call) {
            return Some(receiver);
        }

        let is_settings = |it: &Value<'a>| {
            let variable = self.outline.variable(it.name, it.at);
            let is_bare = it.after.starts_with([',', ')']);
            self.handover.is_maker(*it) || is_bare && self.holders.contains(&variable)
        };
        let mut arguments = self.outline.items(call).into_iter().filter(is_settings);
        let argument = arguments.find(|it| !self.is_rust || it.before.ends_with("mut"))?;
        Some(argument.name)
    }
}

/// Returns the package or the receiver in a name.
fn owner(name: &str) -> Option<&str> {
    Some(name.rsplit_once('.')?.0)
}

fn is_named(name: &str, pattern: &str) -> bool {
    if let Some(beginning) = pattern.strip_suffix('*') {
        return name.contains(beginning);
    }
    name.strip_suffix(pattern)
        .is_some_and(|rest| !rest.ends_with(super::builders::is_of_word))
}

#[cfg(test)]
mod tests;
