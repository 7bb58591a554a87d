//! The outline of a program in any of our languages: its calls, functions and assignments. A place is an offset in the code.

use std::collections::{BTreeMap, BTreeSet};

/// The words that begin the head of a function.
const OF_FUNCTIONS: &str = "func fn function void public private protected static";
/// The other words that can stand before the name of a variable.
const OF_VARIABLES: &str = "let mut var const final export if else";
/// The signs and words that can stand before the name of a value.
const OF_VALUES: [&str; 7] = ["&", "*", ".", "[]", "mut ", "new ", "await "];

const RETURN: &str = "return";

/// The beginning of an expression, like `a.b` in `&a.b(c)`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Value<'a> {
    /// Empty for a literal without a type.
    pub(super) name: &'a str,
    pub(super) at: usize,
    /// The signs before the name, like `&mut`.
    pub(super) before: &'a str,
    /// The code after the name, without leading spaces.
    pub(super) after: &'a str,
}

impl Value<'_> {
    /// Returns whether it is a call, or the literal of a structure.
    pub(super) fn is_call(self) -> bool {
        self.after.starts_with(['(', '{'])
    }
}

/// A variable: the place of its declaration in a function, and its name.
pub(super) type Variable<'a> = (Option<usize>, &'a str);

/// A pair of brackets.
struct Group<'a> {
    name: &'a str,
    start: usize,
    /// The places of its items.
    items: Vec<usize>,
    is_round: bool,
    /// Whether it opens in the head of a function.
    is_in_head: bool,
}

struct Function<'a> {
    at: usize,
    parameters: Vec<Variable<'a>>,
    /// Whether it is no method, so that `package.name` means another function.
    is_plain: bool,
}

#[derive(Default)]
pub(super) struct Outline<'a> {
    code: &'a str,
    /// The calls and the literals of structures.
    pub(super) calls: Vec<Value<'a>>,
    /// The parameters of the functions that the text does not call.
    pub(super) inputs: BTreeSet<Variable<'a>>,
    /// A call of one of the functions assigns its parameters, and `return` assigns its [result](Self::result).
    pub(super) assignments: Vec<(Variable<'a>, Value<'a>)>,
    functions: BTreeMap<&'a str, Function<'a>>,
    /// The places of the items after each opening bracket.
    items: BTreeMap<usize, Vec<usize>>,
    /// The place of the closing bracket of each opening one.
    ends: BTreeMap<usize, usize>,
    /// The places of the functions.
    scopes: BTreeSet<usize>,
    /// The declared variables, by their name and the place from which it means them.
    locals: BTreeMap<(&'a str, usize), Variable<'a>>,
    /// Those of the current statement, in which their names still mean the earlier ones.
    pending: Vec<Variable<'a>>,
}

impl<'a> Outline<'a> {
    pub(super) fn of(code: &'a str) -> Self {
        let mut outline = Self {
            code,
            ..Self::default()
        };
        let (mut at, mut statement, mut is_in_head) = (0, 0, false);
        let (mut open, mut last) = (Vec::new(), ("", 0));

        while let Some(next) = code[at..].chars().next() {
            let name = leading_name(&code[at..]);
            let mut end = at + name.len().max(next.len_utf8());
            match next {
                '"' => end += text_length(&code[end..]),
                '(' | '{' | '[' => open.push(Group {
                    name: last.0,
                    start: last.1,
                    items: vec![end],
                    is_round: next == '(',
                    is_in_head,
                }),
                ',' if let Some(group) = open.last_mut() => group.items.push(end),
                ')' | '}' | ']' if let Some(group) = open.pop() => outline.add_group(group, at),
                '=' if is_assignment(&code[..at], &code[end..]) => {
                    outline.add_assignment(statement, at);
                }
                _ if name == RETURN && !is_in_closure(&open) => {
                    let result = (outline.scope(at), RETURN);
                    outline.assignments.push((result, outline.value(end)));
                }
                _ => is_in_head |= is_one_of(OF_FUNCTIONS, name),
            }

            if "\n;{(=".contains(next) {
                statement = end;
                is_in_head &= next == '(';
            }
            if "\n;".contains(next) {
                outline.declare(at);
            }
            if next != ' ' {
                last = (name, at);
            }
            at = end;
        }

        // An excerpt can end within a call.
        for group in open {
            outline.add_group(group, code.len());
        }
        outline.assign_parameters();
        outline
    }

    fn add_group(&mut self, group: Group<'a>, end: usize) {
        let is_named = !group.name.is_empty() && !is_one_of(OF_FUNCTIONS, group.name);
        if is_named && !group.is_in_head {
            self.calls.push(self.value(group.start));
        } else if is_named && group.is_round {
            self.add_function(&group, end);
        }
        let bracket = group.items[0] - 1;
        self.ends.insert(bracket, end);
        self.items.insert(bracket, group.items);
    }

    fn add_function(&mut self, head: &Group<'a>, end: usize) {
        let (at, before) = (head.start, self.code[..head.start].trim_end());
        let spans = head.items.iter().zip(head.items[1..].iter().chain([&end]));
        let names = spans.filter_map(|(start, end)| declared(&self.code[*start..*end]));
        let function = Function {
            at,
            parameters: names.map(|name| (Some(at), name)).collect(),
            is_plain: before.ends_with("func") || before.ends_with("function"),
        };

        self.scopes.insert(at);
        self.pending.extend(&function.parameters);
        self.declare(end);
        self.inputs.extend(&function.parameters);
        self.functions.insert(head.name, function);
    }

    fn declare(&mut self, from: usize) {
        for variable @ (_, name) in self.pending.drain(..) {
            self.locals.insert((name, from), variable);
        }
    }

    fn add_assignment(&mut self, start: usize, sign: usize) {
        let target = &self.code[start..sign];
        let Some(name) = declared(target).filter(|name| *name != "_") else {
            return;
        };

        let first = target.split(',').next().unwrap_or_default();
        let is_declaration = target.contains(':') || first.trim().contains(' ');
        let mut variable = self.variable(name, sign);
        if is_declaration {
            variable = (self.scope(sign).map(|_| sign), name);
            self.pending.push(variable);
        }
        self.assignments.push((variable, self.value(sign + 1)));
    }

    fn assign_parameters(&mut self) {
        let mut passed = Vec::new();
        for call in &self.calls {
            if let Some(function) = self.function(call.name) {
                // From the end, since a call does not list `self`.
                let arguments = self.items(*call).into_iter().rev();
                passed.extend(function.parameters.iter().rev().copied().zip(arguments));
            }
        }

        for (parameter, _) in &passed {
            self.inputs.remove(parameter);
        }
        self.assignments.append(&mut passed);
    }

    /// Returns the function that a call names. `Other::new` is not the `new` of the text.
    fn function(&self, name: &str) -> Option<&Function<'a>> {
        let function = self.functions.get(last_part(name))?;
        let is_of_type = name.contains("::") && !name.starts_with("Self::");
        let is_of_package = function.is_plain && name.contains('.');
        (!is_of_type && !is_of_package).then_some(function)
    }

    /// Returns the variable that stands for the result of a call, if the text has that function.
    pub(super) fn result(&self, call: Value<'a>) -> Option<Variable<'a>> {
        let function = self.function(call.name).filter(|_| call.is_call())?;
        Some((Some(function.at), RETURN))
    }

    fn scope(&self, at: usize) -> Option<usize> {
        self.scopes.range(..at).next_back().copied()
    }

    /// Returns the variable that a name means in a place. Fields of the same name count as one.
    pub(super) fn variable(&self, name: &'a str, at: usize) -> Variable<'a> {
        if let Some(dot) = name.rfind('.') {
            return (None, &name[dot..]);
        }

        let in_function = (name, self.scope(at).unwrap_or(0))..=(name, at);
        let latest = self.locals.range(in_function).next_back();
        latest.map_or((None, name), |(_, variable)| *variable)
    }

    fn value(&self, start: usize) -> Value<'a> {
        let mut rest = self.code[start..].trim_start();
        while let Some(shorter) = OF_VALUES.iter().find_map(|it| rest.strip_prefix(it)) {
            rest = shorter.trim_start();
        }

        let (name, at) = (leading_name(rest), self.code.len() - rest.len());
        Value {
            name,
            at,
            before: self.code[start..at].trim(),
            after: rest[name.len()..].trim_start(),
        }
    }

    /// Returns the value of a field in a literal. A field without one takes the variable of its name.
    pub(super) fn content(&self, field: Value<'a>) -> Value<'a> {
        let content = field.after.strip_prefix(':');
        content.map_or(field, |it| self.value(self.code.len() - it.len()))
    }

    /// Returns the method that is called on the result of a call or a literal.
    pub(super) fn method_after(&self, call: Value<'a>) -> Option<Value<'a>> {
        let end = self.ends.get(&(self.code.len() - call.after.len()))? + 1;
        let has_dot = self.code.get(end..)?.trim_start().starts_with('.');
        has_dot.then(|| self.value(end)).filter(|it| it.is_call())
    }

    /// Returns the arguments of a call, or the items of a literal.
    pub(super) fn items(&self, value: Value<'a>) -> Vec<Value<'a>> {
        let places = self.items.get(&(self.code.len() - value.after.len()));
        let all = places.into_iter().flatten().map(|at| self.value(*at));
        Vec::from_iter(
            all.filter(|it| !it.name.is_empty() || !it.after.starts_with([')', '}', ']'])),
        )
    }
}

/// Returns whether the open brackets are those of a function within a function or a call.
fn is_in_closure(open: &[Group<'_>]) -> bool {
    let innermost = open.iter().rev().take(super::DEPTH_MAX);
    innermost.filter(|it| it.is_in_head || it.is_round).count() > 1
}

pub(super) fn is_one_of(words: &str, name: &str) -> bool {
    words.split_whitespace().any(|word| word == name)
}

/// Returns a name without its package, type or receiver.
pub(super) fn last_part(name: &str) -> &str {
    name.rsplit(['.', ':']).next().unwrap_or_default()
}

/// Returns the name at the beginning of a text, with its dots and double colons.
fn leading_name(text: &str) -> &str {
    let mut end = 0;
    let mut rest = text;
    loop {
        let after = rest.trim_start_matches(super::builders::is_of_word);
        if after.len() == rest.len() {
            return &text[..end];
        }
        end = text.len() - after.len();
        rest = after
            .strip_prefix('.')
            .or(after.strip_prefix("::"))
            .unwrap_or(after);
    }
}

/// Returns the bytes of a text up to its closing quote, which is included, or up to the end of its line.
fn text_length(rest: &str) -> usize {
    let mut is_escaped = false;
    for (at, c) in rest.char_indices() {
        match c {
            '\n' => return at,
            '"' if !is_escaped => return at + 1,
            _ => is_escaped = c == '\\' && !is_escaped,
        }
    }
    rest.len()
}

fn is_assignment(before: &str, after: &str) -> bool {
    !before.ends_with(['=', '!', '<', '>', '+', '-', '*', '/', '|', '&'])
        && !after.starts_with(['=', '>'])
}

/// Returns the variable in a declaration like `let mut a: B`, `var a B`, `B a` or `a, err :`.
fn declared(text: &str) -> Option<&str> {
    let untyped = text.split([':', ',', '=', '(']).next()?;
    let words = untyped
        .split_whitespace()
        .map(|word| leading_name(word.trim_start_matches(['*', '&', '.'])));
    let mut names = words.filter(|it| {
        !it.is_empty() && !is_one_of(OF_VARIABLES, it) && !is_one_of(OF_FUNCTIONS, it)
    });
    let last = names.clone().next_back();
    names
        .find(|name| !name.starts_with(char::is_uppercase))
        .or(last)
}
