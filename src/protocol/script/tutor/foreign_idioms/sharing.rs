//! Finds a change that Python and JavaScript show under two names, because they share a list or a map where Rhai copies it.

use std::ops::Range;

use super::structure::{
    begins_line, function_around, function_named, indented_block, is_literal_brace, line_start,
    mentions, parameters, value_before, with_callees,
};
use super::types::{Type, type_of};
use crate::protocol::script::language::{HOOKS, ON_REQUEST};
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor::lost_changes::{enclosing_bracket, is_changed, is_field};

/// Stands for a key that is only known when the script runs.
const ANY_KEY: &str = "*";

/// A variable or `this`, and the keys that lead to a part of it.
#[derive(Clone)]
struct Path<'a> {
    keys: Vec<&'a str>,
    /// The index after its last token.
    end: usize,
    /// Whether a function of the script returns it.
    is_returned: bool,
}

/// A place at which a value gets a second name.
struct Share<'a> {
    index: usize,
    source: Path<'a>,
    target: Path<'a>,
}

/// Returns the first token of such a change, if the function with these tokens makes it or shares the value.
pub(super) fn shared_change(tokens: &Tokens<'_>, function: &Range<usize>) -> Option<usize> {
    let shares = Vec::from_iter(function.clone().filter_map(|index| share_at(tokens, index)));
    (0..tokens.all.len()).find(|&index| {
        let Some(changed) = change_at(tokens, index) else {
            return false;
        };
        let is_lost_to_caller = changed.is_returned || is_callers(tokens, function, &changed);
        function.contains(&index) && is_lost_to_caller
            || shares
                .iter()
                .any(|share| shows(tokens, &shares, share, &changed, index))
    })
}

/// Returns whether a change at an index shows under the other name of a share, and somebody can look there.
fn shows(
    tokens: &Tokens<'_>,
    shares: &[Share<'_>],
    share: &Share<'_>,
    changed: &Path<'_>,
    index: usize,
) -> bool {
    let other = match (
        changed.is_part_of(&share.source),
        changed.is_part_of(&share.target),
    ) {
        (true, _) => &share.target,
        (_, true) => &share.source,
        _ => return false,
    };
    if changed.keys[0] == "this" && other.keys[0] == "this" {
        return true;
    }

    let function = function_around(tokens, share.index);
    // A change of `this` in another function happens at each call that leads there.
    if !function.contains(&index) {
        let leads_there = |call: &usize| {
            let callee = function_named(tokens, tokens.text(*call))
                .filter(|_| tokens.text(call + 1) == "(" && *call > function.start + 1);
            callee.is_some_and(|callee| with_callees(tokens, callee).contains(&index))
        };
        let mut calls = function.clone().filter(leads_there);
        return changed.keys[0] == "this"
            && calls.any(|call| shows(tokens, shares, share, changed, call));
    }

    let has_both = |keyword: &usize| {
        let block = || indented_block(tokens, *keyword, keyword + 1);
        matches!(tokens.text(*keyword), "for" | "while")
            && block().contains(&index)
            && block().contains(&share.index)
    };
    let common_loop = function.clone().find(has_both);
    // In a loop, a change before the share follows that of the round before.
    let Some(since) = Some(share.index).filter(|it| *it < index).or(common_loop) else {
        return false;
    };
    let is_replaced =
        mentions(tokens, since..index, changed.keys[0]).any(|it| tokens.text(it + 1) == "=");
    let is_stored_back = shares.iter().any(|later| {
        share.index < index
            && later.index > index
            && changed.is_part_of(&later.source)
            && later.target.is_part_of(other)
            && !(index..later.index)
                .any(|it| matches!(tokens.text(it), "return" | "continue" | "break" | "if"))
    });
    let is_shared_again = |it: &Share<'_>| {
        it.index != share.index
            && [&it.source, &it.target]
                .iter()
                .any(|it| it.keys[0] == other.keys[0])
    };
    let is_seen = other.keys[0] == "this"
        || shares.iter().any(is_shared_again)
        || is_callers(tokens, &function, other)
        || mentions(tokens, index..function.end, other.keys[0])
            .next()
            .is_some();
    is_seen && !is_replaced && !is_stored_back
}

/// Returns whether a path is in a parameter that another function of the script fills.
fn is_callers(tokens: &Tokens<'_>, function: &Range<usize>, path: &Path<'_>) -> bool {
    let name = tokens.text(function.start + 1);
    let is_hook = name == ON_REQUEST || HOOKS.iter().any(|(hook, _)| *hook == name);
    let is_called = || {
        tokens
            .find_all(&[name, "("])
            .any(|it| it != function.start + 1)
    };
    parameters(tokens, function.start).contains(&path.keys[0]) && (!is_hook || is_called())
}

/// Returns the list or the map whose items a statement changes, given the first token of that.
fn change_at<'a>(tokens: &Tokens<'a>, index: usize) -> Option<Path<'a>> {
    let mut path = Path::at(tokens, index)?;
    let is_list = |range: Range<usize>| type_of(tokens, range) == Some(Type::List);
    let is_extended = tokens.text(path.end) == "+="
        && (is_list(index..path.end) || tokens.text(path.end + 1) == "[");
    if is_extended
        || tokens.text(index.wrapping_sub(2)) == "shuffle" && tokens.text_before(index) == "("
    {
        return Some(path);
    }
    // After a call, only the rest of the chain shows the change.
    let is_changed_by_call = path.is_returned && calls_changing_method(tokens, path.end);
    if !is_changed(tokens, index) && !is_changed(tokens, path.end - 1) && !is_changed_by_call {
        return None;
    }

    if tokens.text(path.end) != "." {
        path.keys.pop();
    }
    Some(path).filter(|it| !it.keys.is_empty())
}

fn calls_changing_method(tokens: &Tokens<'_>, dot: usize) -> bool {
    tokens.text(dot) == "." && is_changed(tokens, dot + 1)
}

/// Returns the share of the value that begins at a token, if it is assigned, or put into a list or a map.
fn share_at<'a>(tokens: &Tokens<'a>, index: usize) -> Option<Share<'a>> {
    let mut source = Path::at(tokens, index)?;
    let mut nesting = 0;
    // These make a new list of the same items.
    if tokens.text(source.end) == "."
        && matches!(tokens.text(source.end + 1), "filter" | "extract" | "order")
    {
        source.keys.push(ANY_KEY);
        source.end = tokens.index_after_group(source.end + 2)?;
        nesting = 1;
    }
    let ends_value = matches!(
        tokens.text(source.end),
        ";" | "," | ")" | "]" | "}" | "#" | ":" | "??" | "||" | "or" | "if" | "else" | ""
    );
    let begins_value = matches!(
        tokens.text_before(index),
        "=" | ":" | "[" | "," | "(" | "{" | "?" | "??" | "||" | "or" | "&&" | "and" | "else"
    );
    if !begins_value || !ends_value && !begins_line(tokens, source.end) {
        return None;
    }

    let mut start = index;
    let mut target = loop {
        let earlier = (line_start(tokens, start)..start)
            .rev()
            .take_while(|it| tokens.all[*it].depth >= tokens.all[start].depth);
        let mut signs = earlier.filter(|it| tokens.all[*it].depth == tokens.all[start].depth);
        if let Some(sign) = signs
            .find(|it| matches!(tokens.text(*it), "=" | ";"))
            .filter(|it| tokens.text(*it) == "=")
        {
            break Path::at(tokens, value_before(tokens, sign)?.start)?;
        }

        start = enclosing_bracket(tokens, start)?;
        let callee = value_before(tokens, start);
        let function = tokens.text_before(start);
        match (tokens.text(start), callee) {
            ("(", Some(callee))
                if matches!(function, "push" | "append" | "add" | "insert" | "set") =>
            {
                nesting += 1;
                break Path::at(tokens, callee.start)?;
            }
            ("(", Some(_)) if returns_parameter(tokens, function) => {}
            ("(" | "[", Some(_)) => return None,
            ("[" | "#{", _) => nesting += 1,
            _ => nesting += usize::from(is_literal_brace(tokens, start)),
        }
    };
    target.keys.extend(std::iter::repeat_n(ANY_KEY, nesting));
    let is_plain = type_of(tokens, index..source.end).is_some_and(Type::is_plain);
    (!is_plain).then_some(Share {
        index,
        source,
        target,
    })
}

impl<'a> Path<'a> {
    /// Reads the path that begins at a token. It ends before the first method that returns no part of its value.
    fn at(tokens: &Tokens<'a>, start: usize) -> Option<Self> {
        let is_root = tokens.all.get(start)?.is_name() && !is_field(tokens, start);
        if !is_root || matches!(tokens.text_before(start), "fn" | "def" | "function") {
            return None;
        }

        let mut path = Self::without_call(tokens, start, start + 1, vec![root(tokens.text(start))]);
        let callee = if tokens.text(path.end) == "(" {
            start
        } else {
            path.end + 1
        };
        if tokens.text(callee + 1) == "("
            && let Some(returned) = returned_part(tokens, tokens.text(callee))
        {
            path = Self::without_call(
                tokens,
                start,
                tokens.index_after_group(callee + 1)?,
                returned,
            );
            path.is_returned = true;
        }
        Some(path)
    }

    /// Reads further keys of the chain that begins at `start`, from `end` on.
    fn without_call(
        tokens: &Tokens<'a>,
        start: usize,
        mut end: usize,
        mut keys: Vec<&'a str>,
    ) -> Self {
        let ends = tokens.chain_ends(start);
        loop {
            let (key, last) = match [0, 1, 2].map(|distance| tokens.text(end + distance)) {
                [".", "get" | "find" | "setdefault", "("] => (ANY_KEY, end + 2),
                [".", field, next] if next != "(" => (field, end + 1),
                ["[", key, "]"] if key.starts_with(['"', '\'']) => {
                    (key.trim_matches(['"', '\'']), end)
                }
                ["[", ..] => (ANY_KEY, end),
                _ => break,
            };
            let Some(next_end) = ends.iter().find(|it| **it > last) else {
                break;
            };
            keys.push(key);
            end = *next_end;
        }
        Self {
            keys,
            end,
            is_returned: false,
        }
    }

    /// Returns whether it may be the same as another, or lie inside it.
    fn is_part_of(&self, other: &Self) -> bool {
        let may_be_equal = |(key, other_key): (&&str, &&str)| {
            key == other_key || [*key, *other_key].contains(&ANY_KEY)
        };
        self.keys.len() >= other.keys.len() && self.keys.iter().zip(&other.keys).all(may_be_equal)
    }
}

fn root(name: &str) -> &str {
    if name == "self" { "this" } else { name }
}

/// Returns the keys of the part of `this` that a function of the script returns, if it returns one.
fn returned_part<'a>(tokens: &Tokens<'a>, function: &str) -> Option<Vec<&'a str>> {
    let start = function_named(tokens, function)?
        .find(|it| tokens.text_before(*it) == "return" && root(tokens.text(*it)) == "this")?;
    Some(Path::without_call(tokens, start, start + 1, vec!["this"]).keys)
}

/// Returns whether a function of the script may return one of its parameters, or a part of one.
fn returns_parameter(tokens: &Tokens<'_>, function: &str) -> bool {
    function_named(tokens, function).is_some_and(|mut code| {
        let parameters = parameters(tokens, code.start);
        code.any(|it| tokens.text_before(it) == "return" && parameters.contains(&tokens.text(it)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_within_a_value_is_shared_but_its_replacement_is_not() {
        let is_shared = |change: &str| {
            let source =
                format!("fn on_timer() {{ let row = this.top.row; {change}; print(row); }}");
            let tokens = Tokens::new(&source);
            shared_change(&tokens, &(0..tokens.all.len())).is_some()
        };

        assert!(is_shared("this.top.row.count = 1"));
        assert!(is_shared("this.top.row.push(1)"));
        assert!(is_shared(
            "this.last = this.seen; } fn f() { this.seen.push(1)"
        ));
        assert!(!is_shared("this.top.row = 1"));
        assert!(!is_shared("other.row.push(1)"));
    }
}
