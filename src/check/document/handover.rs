//! Follows the settings of a program back from the library to their constructor. Any form that is not listed here is a doubt.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;
use std::rc::Rc;

use super::helper::fields_set_by_helper;
use super::tokens::{Tokens, is_word};
use super::{Call, Entry, Form, tail};
use crate::base::sort;

/// The most variables and functions that are looked up.
const LOOKUPS_MAX: usize = 100;
/// The signs and words that can stand before a value.
const PREFIXES: &str = "& * [] .. ... mut new return";
/// The functions and lists whose result is made of their arguments.
const WRAPPERS: &str = "append Option Some Ok";
/// The methods that return the same settings.
const COPIERS: &str = "clone to_owned into build unwrap expect map_err context with_context";
/// The values that set nothing.
const EMPTY: &str = "nil null undefined None Err make Default::default";
/// The functions that only read their arguments.
const READERS: &str =
    "Print* Sprint* print* Debug* debug Info* info trace console.log len Marshal* stringify";

/// The way in which programs give their settings to a library. A name also stands for the paths that end with it; `*` is any ending.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Handover {
    /// The constructors and types that make settings, the outermost first.
    pub(crate) makers: &'static str,
    /// The functions that start the library, each with the positions of the arguments that are settings.
    pub(crate) starts: &'static [(&'static str, Range<usize>)],
    /// The fields that hold further settings, and the calls whose first argument does.
    pub(crate) parts: &'static str,
    /// The other methods that change no timer: those that return the settings, and those that return something else.
    pub(crate) setters: &'static str,
    pub(crate) getters: &'static str,
    /// The names through which the library takes values without an object.
    pub(crate) globals: &'static str,
}

/// What is not understood about a name in a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Unclear {
    /// The settings come from it.
    Source,
    /// It has the settings, and is used in an unknown way.
    Mention,
    /// It is a setting whose value may not reach the library.
    Value,
    /// It makes or takes a second object.
    Second,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct OtherCode {
    pub(crate) kind: Unclear,
    pub(crate) name: String,
    /// Its line, from 1.
    pub(crate) line: usize,
}

#[derive(Default)]
struct Search<'a> {
    handover: Handover,
    code: Rc<Tokens<'a>>,
    is_rust: bool,
    /// The variable of which the settings are a field, in a fragment without a constructor.
    owner: Option<&'a str>,
    /// The call that starts the library. A fragment has none.
    start: Option<usize>,
    /// The expressions to follow, each with whether the library certainly gets it.
    open: VecDeque<(usize, bool)>,
    followed: BTreeSet<usize>,
    lookups: usize,
    /// The fields and calls whose values the library certainly gets.
    applied: BTreeSet<usize>,
    methods: BTreeSet<usize>,
    unclear: BTreeSet<(Unclear, usize)>,
}

impl Handover {
    /// Returns what is not understood in a program that sets these `values`, and the further methods that it calls on its settings.
    pub(crate) fn follow<'a>(
        &self,
        code: &'a str,
        values: &[&Entry],
        is_rust: bool,
    ) -> (Vec<OtherCode>, Vec<Call<'a>>) {
        if self.starts.is_empty() && self.makers.is_empty() {
            return Default::default();
        }

        let mut search = Search {
            handover: *self,
            code: Rc::new(Tokens::of(code)),
            is_rust,
            ..Search::default()
        };
        let code = &Rc::clone(&search.code);
        search.run(&places(code, values));

        let unclear = search.unclear.iter().map(|&(kind, at)| OtherCode {
            kind,
            name: tail(code.path(at).0.trim_matches('"')).to_owned(),
            line: code.get(at).line.max(code.get(at - 1).line),
        });
        let methods = search.methods.iter().map(|at| Call {
            name: code.text(*at),
            line: code.get(*at).line,
        });
        (unclear.collect(), methods.collect())
    }
}

/// Returns the tokens that set these values. A constructor that chooses a profile is a value itself.
fn places(code: &Tokens<'_>, values: &[&Entry]) -> Vec<usize> {
    let leaf = |name: &str| name.trim_matches('"').rsplit('.').next().map(str::to_owned);
    let forms = sort::map_of(values.iter().map(|it| match &*it.name {
        "profile" => ((it.line, leaf(&it.value)), Form::Call),
        name => ((it.line, leaf(name)), it.form),
    }));
    let is_value = |&at: &usize| match forms.get(&(code.get(at).line, leaf(code.text(at)))) {
        Some(Form::Call) => code.is(at + 1, "( ,"),
        Some(_) => code.is(at + 1, "= : '") || code.is(at + 1, ",") && code.is(at - 1, "."),
        None => false,
    };
    code.inside(0).filter(is_value).collect()
}

impl Search<'_> {
    fn run(&mut self, values: &[usize]) {
        let code = Rc::clone(&self.code);
        let makers = self.handover.makers.split_whitespace();
        let makers = Vec::from_iter(makers.flat_map(|it| self.calls(it)));
        let has_receiver = |at: &&usize| code.root(**at) < **at && !self.is_global(**at);
        let receiver = values.iter().find(has_receiver).map(|at| at - 2);

        self.begin_at_starts();
        match (self.start, makers.first(), receiver) {
            (None, Some(&maker), _) => {
                let end = self.made(maker, true);
                self.mention(maker, end);
            }
            (None, None, Some(at)) => {
                let block = code.inside(code.get(at).parent);
                self.owner = code.owner(at);
                self.hold(code.text(at), block.clone(), Some(block.end));
            }
            _ => {}
        }
        while let Some((at, applies)) = self.open.pop_front() {
            let at = (at..).find(|it| !code.is(*it, PREFIXES)).unwrap_or(at);
            let is_whole = |end| code.ends_value(end);
            if self.followed.insert(at) && !self.source(at, applies).is_some_and(is_whole) {
                self.unclear.insert((Unclear::Source, at));
            }
        }

        // A mention on the way to the library is understood.
        for at in &self.followed {
            self.unclear.remove(&(Unclear::Mention, *at));
        }

        for &at in values {
            let is_loose = self.start.is_none() && makers.is_empty() && code.root(at) == at;
            if !self.applied.contains(&at) && !is_loose && !self.is_global(at) {
                self.unclear.insert((Unclear::Value, at));
            }
        }

        let mut names = BTreeSet::new();
        let second = makers.iter().find(|at| !names.insert(code.path(**at).0));
        self.unclear.extend(second.map(|at| (Unclear::Second, *at)));
    }

    /// Returns the calls and literals with a name. Without any, Rust may have imported it from its module.
    fn calls(&self, name: &str) -> Vec<usize> {
        let code = &self.code;
        let is_call = |&at: &usize| {
            let (path, after) = code.path(at);
            let is_type = code.is(after, "{") && code.is(at - 1, "struct impl for class -> * )");
            is_named(&path, name) && !is_type && code.body(at).is_none()
        };
        let is_whole = |at: &usize| code.path(*at).0.len() + 1 >= name.len();
        let brackets = code.inside(0).skip(1).filter(|at| code.is(*at, "( {"));
        let calls = brackets.map(|at| code.root(at - 1)).filter(is_call);
        let (whole, short): (Vec<_>, _) = calls.partition(is_whole);
        if whole.is_empty() { short } else { whole }
    }

    /// Begins with the arguments of the calls that start the library. All must have the same.
    fn begin_at_starts(&mut self) {
        let code = Rc::clone(&self.code);
        let mut first = None;
        for (name, positions) in self.handover.starts {
            for at in self.calls(name) {
                let arguments = code.items(code.path(at).1).take(positions.end);
                let arguments = Vec::from_iter(arguments.skip(positions.start));
                let names = Vec::from_iter(arguments.iter().map(|it| code.text(*it)));
                let is_literal = first.is_some() && names == ["{"];
                if is_literal || *first.get_or_insert(names.clone()) != names {
                    self.unclear.insert((Unclear::Second, at));
                }

                self.start.get_or_insert(at);
                self.open.extend(arguments.iter().map(|it| (*it, true)));
            }
        }
    }

    /// Returns whether a value is set for the whole process, before the library starts.
    fn is_global(&self, value: usize) -> bool {
        let code = &self.code;
        let call = code.callee(value).filter(|_| !is_word(code.text(value)));
        let at = call.unwrap_or(code.root(value));
        let is_in_init = code.is(code.get(at).parent.saturating_sub(3), "init");
        let is_early = |it| code.begins_statement(at) && (is_in_init || code.leads_to(at, it));
        is_named(&code.path(at).0, self.handover.globals) && self.start.is_none_or(is_early)
    }

    /// Follows an expression whose value is settings. Returns the place after it, if it is understood.
    fn source(&mut self, at: usize, applies: bool) -> Option<usize> {
        let code = Rc::clone(&self.code);
        let (name, after) = code.path(at);
        let is_call = code.is(after, "( {");
        let end = if is_call { code.get(after).next } else { after };
        let is_of_library = self.start.is_some_and(|it| code.text(it) == code.text(at));
        let is_option = is_of_library && is_named(&name, "With* Default*");
        let is_key = name.ends_with(".getName") && is_named(&name, self.handover.globals);

        if code.is(at, "{") {
            if self.is_rust {
                self.result(at, applies)?;
            } else {
                self.literal(at, applies);
            }
            return Some(code.get(at).next);
        }
        if is_call && is_named(&name, WRAPPERS) {
            self.open.extend(code.items(after).map(|it| (it, applies)));
            return Some(end);
        }
        if is_call && (is_option || is_named(&name, self.handover.makers)) {
            return self.made(at, applies);
        }
        if name.starts_with('"') || is_named(&name, EMPTY) || is_key {
            self.applied.extend(applies.then_some(at));
            return Some(end);
        }

        self.lookups += 1;
        (self.lookups <= LOOKUPS_MAX).then_some(())?;
        if is_call && let Some(body) = self.function(at, after - 1) {
            self.result(body, applies)?;
            return self.chain(end, applies);
        }
        (after == at + 1 || self.is_rust && is_call).then_some(())?;
        self.variable(at, applies)?;
        self.chain(at + 1, applies)
    }

    /// Reads a constructor, an option or a literal of the library, and the [chain](Self::chain) after it.
    fn made(&mut self, at: usize, applies: bool) -> Option<usize> {
        let (name, bracket) = self.code.path(at);
        self.applied.extend(applies.then_some(bracket - 1));
        if self.code.is(bracket, "{") {
            self.literal(bracket, applies);
        } else if is_named(&name, self.handover.parts) {
            self.open.push_back((bracket + 1, applies));
        }
        self.chain(self.code.get(bracket).next, applies)
    }

    fn literal(&mut self, brace: usize, applies: bool) {
        let code = Rc::clone(&self.code);
        for item in code.items(brace) {
            let key = item + usize::from(code.is(item, "'"));
            self.applied.extend(applies.then_some(key));
            if code.is(key, ".. ... [") || is_named(code.text(key), self.handover.parts) {
                let value = if code.is(key + 1, ":") { key + 2 } else { key };
                self.open.push_back((value, applies));
            }
        }
    }

    /// Reads the fields and methods after settings. Returns the place after them, if their result is still settings.
    fn chain(&mut self, mut at: usize, applies: bool) -> Option<usize> {
        let code = Rc::clone(&self.code);
        let handover = self.handover;
        loop {
            at += usize::from(code.is(at, "?"));
            if !code.is(at, ".") {
                return Some(at);
            }

            let name = code.text(at + 1);
            let is_call = code.is(at + 2, "(");
            self.applied.extend(applies.then_some(at + 1));
            if is_named(name, handover.parts) {
                let has_value = code.is(at + 2, "( =") && !code.is(at + 3, ")");
                self.open.extend(has_value.then_some((at + 3, applies)));
            } else if !is_call || is_named(name, handover.getters) {
                return None;
            } else if !is_named(name, COPIERS) && !is_named(name, handover.setters) {
                self.methods.insert(at + 1);
            }
            at = code.get(at + 1 + usize::from(is_call)).next.max(at + 2);
        }
    }

    /// Returns the body of the one function in the text that a call can mean.
    fn function(&self, call: usize, name: usize) -> Option<usize> {
        let code = &self.code;
        let is_own = call == name || code.is(call, "self Self this");
        let fits = |&at: &usize| code.is(at, code.text(name)) && (is_own || code.is(at - 1, ")"));
        let mut bodies = code.inside(0).filter(fits).filter_map(|at| code.body(at));
        bodies.next().filter(|_| bodies.next().is_none())
    }

    /// Follows the last statement of a block, if no earlier one returns other settings.
    fn result(&mut self, block: usize, applies: bool) -> Option<()> {
        let code = Rc::clone(&self.code);
        let is_statement = |at: &usize| is_word(code.text(*at)) && code.begins_statement(*at);
        let last = code.onward(block + 1).filter(is_statement).last()?;
        let returns = |at| code.is(at, "return") && !code.is(at + 1, EMPTY);
        (!(block..last).any(returns)).then(|| self.open.push_back((last, applies)))
    }

    /// Follows a variable from the assignment that gave it the value which is `used`.
    fn variable(&mut self, used: usize, applies: bool) -> Option<()> {
        let code = Rc::clone(&self.code);
        let name = self.code.text(used);
        let is_list = |at| code.is(at - 1, "var") && code.is(at + 1, "[]");
        let is_new = |value| !self.extends(value, name);
        let earlier = (1..used).filter(|&at| self.is_variable(at, name) && code.leads_to(at, used));
        let mut values = earlier.map(|at| (at, code.assigned(at)));
        let (origin, value) = values.rfind(|(at, value)| value.map_or(is_list(*at), is_new))?;

        if self.followed.insert(origin) {
            self.open.extend(value.map(|it| (it, applies)));
            self.hold(name, code.scope(origin), applies.then_some(used));
        }
        Some(())
    }

    fn is_variable(&self, at: usize, name: &str) -> bool {
        let code = &self.code;
        let is_key = || code.is(at + 1, ":") && code.is(at - 1, "{ ,");
        let is_module = || self.is_rust && code.is(at + 1, "::");
        code.text(at) == name && code.owner(at) == self.owner && !is_key() && !is_module()
    }

    /// Returns whether a value is made from a variable, like `name.size(3)` or `append(name, more)`.
    fn extends(&self, value: usize, name: &str) -> bool {
        let first = value + 2 * usize::from(self.code.is(value, "append"));
        self.is_variable(first, name) && !self.code.is(first + 1, "(")
    }

    /// Reads each mention of a variable that holds the settings. Only the statements on the way to where it is `used` apply.
    fn hold(&mut self, name: &str, scope: Range<usize>, used: Option<usize>) {
        let code = Rc::clone(&self.code);
        for at in Vec::from_iter(scope.filter(|at| self.is_variable(*at, name))) {
            let is_direct = code.is(code.root(at) - 1, "let mut , = return");
            let is_statement = is_direct || code.begins_statement(code.root(at));
            let applies = is_statement && used.is_some_and(|used| code.leads_to(at, used));
            match code.assigned(at) {
                Some(value) if self.extends(value, name) => self.open.push_back((value, applies)),
                Some(value) => _ = self.unclear.insert((Unclear::Source, value)),
                None if let Some(fields) =
                    used.and_then(|used| fields_set_by_helper(&code, at, used)) =>
                {
                    self.applied.extend(fields);
                }
                None => {
                    let end = self.chain(at + 1, applies);
                    self.mention(at, end);
                }
            }
        }
    }

    /// Notes a mention of the whole object, unless it only reads it or sets its values. A fragment may also name or return it.
    fn mention(&mut self, at: usize, end: Option<usize>) {
        let code = Rc::clone(&self.code);
        let Some(end) = end else {
            return;
        };
        let callee = code.callee(at);
        let called = |names| callee.filter(|it| is_named(&code.path(*it).0, names));
        let is_lent = self.is_rust && code.is(at - 1, "&");
        let is_read = is_lent || called(READERS).is_some() || code.is(end, "== !=");
        let is_tail = self.is_rust && code.is(end, "} )");
        let is_statement = code.begins_statement(at) && code.ends_value(end) && !code.is(end, ",");
        if is_read || code.is(end, "=") || is_statement && end > at + 1 && !is_tail {
            return;
        }

        let first = called("Ok Some").unwrap_or(at - usize::from(code.is(at - 1, "& new")));
        let is_returned = code.is(first - 1, "return") || is_tail && code.begins_statement(first);
        self.lookups += 1;
        let is_free = self.start.is_none() && code.ends_value(end) && self.lookups <= LOOKUPS_MAX;
        match code.target(first) {
            Some(target) if is_free && end > at + 2 && !code.is(end - 3, "clone") => {
                let scope = code.scope(target);
                self.hold(code.text(target), scope.clone(), Some(scope.end));
            }
            _ if is_free && is_returned && code.is_uncalled(code.get(first).parent) => {}
            _ => _ = self.unclear.insert((Unclear::Mention, at)),
        }
    }
}

/// Returns whether a path has one of some names. That of a module of Rust can be left out.
fn is_named(path: &str, names: &str) -> bool {
    names.split_whitespace().any(|name| {
        let fits = |it: &str, name: &str| match name.strip_suffix('*') {
            Some(beginning) => it.starts_with(beginning),
            None => it == name,
        };
        let rest = name.trim_start_matches(char::is_lowercase);
        let is_imported = rest.strip_prefix("::").is_some_and(|it| fits(path, it));
        let mut separators = path.match_indices(['.', ':']);
        fits(path, name) || is_imported || separators.any(|(at, _)| fits(&path[at + 1..], name))
    })
}

#[cfg(test)]
mod tests;
