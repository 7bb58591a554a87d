//! Finds changes to a copy that is not stored, sent, returned or passed on: a parameter, a loop's variable, or a part of another value.

use std::ops::Range;

use crate::protocol::script::tokens::Tokens;

/// The methods that add or remove items, in Rhai, Python and JavaScript.
const CHANGING_METHODS: [&str; 21] = [
    "push",
    "append",
    "insert",
    "remove",
    "pop",
    "shift",
    "clear",
    "retain",
    "drain",
    "truncate",
    "chop",
    "splice",
    "set",
    "mixin",
    "add",
    "update",
    "extend",
    "discard",
    "delete",
    "unshift",
    "setdefault",
];
/// The methods that return a copy of a part, where Python and JavaScript return the part itself.
const COPYING_METHODS: [&str; 3] = ["get", "find", "values"];
const ASSIGNMENTS: [&str; 5] = ["=", "+=", "-=", "*=", "/="];
/// The most tokens between the declaration of a copy and a write that gets a warning.
const DISTANCE_MAX: usize = 600;

/// The declaration of a variable.
struct Declaration {
    /// `let`, `for` or `fn`.
    keyword_index: usize,
    /// The tokens that see the variable.
    scope: Range<usize>,
}

/// Returns the warning for a statement, if its change is lost. `warned` has the declarations that have got one already.
pub(super) fn lost_change_warning(
    tokens: &Tokens<'_>,
    start: usize,
    warned: &mut Vec<usize>,
) -> Option<String> {
    if !is_write(tokens, start) {
        return None;
    }
    let advice =
        temporary_advice(tokens, start).or_else(|| variable_advice(tokens, start, warned))?;
    Some(format!("this changes only a copy; {advice}"))
}

/// Returns the advice for a write to the result of `get` or of `??`.
fn temporary_advice(tokens: &Tokens<'_>, start: usize) -> Option<String> {
    let first_end = tokens.index_after_group(start)?;
    if tokens.text(start) == "(" && (start..first_end).any(|it| tokens.text(it) == "??") {
        return Some(
            "store the default first, like map[key] = map.get(key, []); then change map[key]"
                .to_owned(),
        );
    }

    let method = methods(tokens, start).find(|it| COPYING_METHODS.contains(&tokens.text(*it)))?;
    Some(format!(
        "{} returns one, so change {} itself",
        tokens.text(method),
        original(tokens, start, method)
    ))
}

/// Returns the advice for a write to a variable, if nothing makes use of it.
fn variable_advice(tokens: &Tokens<'_>, start: usize, warned: &mut Vec<usize>) -> Option<String> {
    let name = Some(tokens.text(start)).filter(|name| *name != "this")?;
    let earlier = (start.saturating_sub(DISTANCE_MAX)..start).rev();
    let mut declarations = earlier
        .filter(|index| tokens.text(*index) == name)
        .filter_map(|index| Some((index, declaration_at(tokens, index)?)));
    let (index, declaration) = declarations.find(|(_, it)| it.scope.contains(&start))?;
    if warned.contains(&index) {
        return None;
    }

    let advice = match tokens.text(declaration.keyword_index) {
        "fn" => format!("return the parameter {name}, send it, or store it in this"),
        "for" => {
            format!("the loop copies each item into {name}, so write to the list or the map itself")
        }
        _ if is_replaced(tokens, start) && tokens.text(index + 2) != "this" => return None,
        _ => format!(
            "store it afterwards, with {} = {name};",
            copied_path(tokens, index + 2)?
        ),
    };
    if may_be_used(tokens, start, &declaration) {
        return None;
    }
    warned.push(index);
    Some(advice)
}

/// Returns the indices of the functions that a chain like `a.f().g()` calls.
fn methods(tokens: &Tokens<'_>, start: usize) -> impl Iterator<Item = usize> {
    let ends = tokens.chain_ends(start).into_iter();
    ends.filter(|end| tokens.text(*end) == "(")
        .map(|end| end - 1)
}

/// Returns whether a token is a method that changes its list or map, and no function of the script.
fn is_changing_method(tokens: &Tokens<'_>, index: usize) -> bool {
    let name = tokens.text(index);
    tokens.text_before(index) == "."
        && CHANGING_METHODS.contains(&name)
        && tokens.top_level_names("fn").all(|it| it.text != name)
}

/// Returns whether a variable gets a new value as a whole.
fn is_replaced(tokens: &Tokens<'_>, index: usize) -> bool {
    ASSIGNMENTS.contains(&tokens.text(index + 1))
}

/// Returns whether the value with that name, or a part of it, gets other items here: in Rhai, Python or JavaScript.
pub(super) fn gets_other_items(tokens: &Tokens<'_>, index: usize) -> bool {
    let next = tokens
        .chain_ends(index)
        .pop()
        .map_or("", |end| tokens.text(end));
    let method = methods(tokens, index).find(|it| tokens.text(*it) != "get");
    ASSIGNMENTS.contains(&next)
        || matches!(next, "++" | "--" | "??=" | "||=")
        || matches!(tokens.text_before(index), "++" | "--" | "del" | "delete")
        || tokens.text(index.wrapping_sub(2)) == "assign"
        || method.is_some_and(|it| is_changing_method(tokens, it))
}

/// Returns whether it gets other items, or another order.
pub(super) fn is_changed(tokens: &Tokens<'_>, index: usize) -> bool {
    let reorders = |method: usize| matches!(tokens.text(method), "sort" | "shuffle" | "reverse");
    gets_other_items(tokens, index) || methods(tokens, index).next().is_some_and(reorders)
}

/// Returns whether a name is that of a field or a method.
pub(super) fn is_field(tokens: &Tokens<'_>, index: usize) -> bool {
    let previous = tokens.text_before(index);
    matches!(previous, "." | "?.")
        || matches!(previous, "{" | "#{" | ",") && tokens.text(index + 1) == ":"
}

/// Returns whether a script may set a field of that name.
pub(super) fn sets_field(tokens: &Tokens<'_>, name: &str) -> bool {
    tokens.all.iter().enumerate().any(|(index, token)| {
        let is_set = || is_field(tokens, index) && matches!(tokens.text(index + 1), "=" | ":");
        token.text.trim_matches(['"', '\'']) == name
            && (token.is_quoted() && matches!(tokens.text(index + 1), ":" | "]" | ",") || is_set())
    })
}

/// Returns whether a script has a variable, a parameter or a function of that name.
pub(super) fn declares(tokens: &Tokens<'_>, name: &str) -> bool {
    let is_declaration = |index: usize| {
        let is_in_heading = matches!(tokens.text(index + 1), "," | ")" | "in")
            && declaration_at(tokens, index).is_some();
        is_in_heading
            || matches!(tokens.text(index + 1), "|" | "=>")
            || tokens.text(index + 1) == "=" && !is_field(tokens, index)
            || matches!(
                tokens.text_before(index),
                "let" | "const" | "var" | "fn" | "def" | "function"
            )
    };
    tokens.find_all(&[name]).any(is_declaration)
}

/// Returns the later places in its function at which a variable occurs.
pub(super) fn later_mentions(tokens: &Tokens<'_>, index: usize) -> impl Iterator<Item = usize> {
    let is_in_function = |it: &usize| {
        tokens.all[*it].depth > 0 || !matches!(tokens.text(*it), "fn" | "def" | "function")
    };
    let rest = (index + 1..tokens.all.len()).take_while(is_in_function);
    rest.filter(move |it| tokens.text(*it) == tokens.text(index) && !is_field(tokens, *it))
}

/// Returns the index of the innermost bracket that is open at a token.
pub(super) fn enclosing_bracket(tokens: &Tokens<'_>, index: usize) -> Option<usize> {
    let depth = tokens.all.get(index)?.depth.checked_sub(1)?;
    (0..index).rfind(|earlier| tokens.all[*earlier].depth <= depth)
}

/// Returns whether a statement begins at a name, and does nothing but change that variable.
fn is_write(tokens: &Tokens<'_>, start: usize) -> bool {
    if !matches!(tokens.text_before(start), "{" | "}" | ";") {
        return false;
    }

    let next = tokens
        .chain_ends(start)
        .pop()
        .map_or("", |end| tokens.text(end));
    let Some(method) =
        methods(tokens, start).find(|it| !COPYING_METHODS.contains(&tokens.text(*it)))
    else {
        return ASSIGNMENTS.contains(&next);
    };
    // The last value of a block is its result.
    let has_result = matches!(
        tokens.text(method),
        "remove" | "pop" | "shift" | "drain" | "retain"
    );
    (next == ";" || next == "}" && !has_result) && is_changing_method(tokens, method)
}

/// Returns the declaration that a name is part of, if it is.
fn declaration_at(tokens: &Tokens<'_>, index: usize) -> Option<Declaration> {
    if tokens.text_before(index) == "let" {
        let end = (index..tokens.all.len())
            .find(|later| tokens.all[*later].depth < tokens.all[index].depth)?;
        return Some(Declaration {
            keyword_index: index - 1,
            scope: index + 1..end,
        });
    }

    let is_in_heading =
        |earlier: usize| tokens.all[earlier].is_name() || matches!(tokens.text(earlier), "(" | ",");
    let keyword_index = (0..index).rfind(|earlier| !is_in_heading(*earlier))?;
    if !matches!(tokens.text(keyword_index), "fn" | "for") {
        return None;
    }
    Some(Declaration {
        keyword_index,
        scope: block_after(tokens, keyword_index)?,
    })
}

/// Returns the block that belongs to a keyword, with its braces.
fn block_after(tokens: &Tokens<'_>, keyword_index: usize) -> Option<Range<usize>> {
    let is_opening = |index: &usize| {
        tokens.text(*index) == "{" && tokens.all[*index].depth == tokens.all[keyword_index].depth
    };
    let opening = (keyword_index..tokens.all.len()).find(is_opening)?;
    Some(opening..tokens.index_after_group(opening)?)
}

/// Returns the field in `row.field` or `row["field"]`.
fn first_field<'a>(tokens: &Tokens<'a>, index: usize) -> Option<&'a str> {
    match [1, 2, 3].map(|distance| tokens.text(index + distance)) {
        [".", field, next] if next != "(" => Some(field),
        ["[", field, "]"] => field.strip_prefix('"')?.strip_suffix('"'),
        _ => None,
    }
}

/// Returns the indices before a token in its statement, the nearest first.
fn earlier_in_statement(tokens: &Tokens<'_>, index: usize) -> impl Iterator<Item = usize> {
    (0..index).rev().take_while(|it| {
        !matches!(tokens.text(*it), ";" | "{" | "}") || tokens.is_brace_in_text(*it)
    })
}

/// Returns whether a mention of a variable only decides an `if` statement, without being passed to a function.
fn is_only_tested(tokens: &Tokens<'_>, index: usize) -> bool {
    let first = earlier_in_statement(tokens, index).last();
    let is_own_function = |it: usize| {
        tokens
            .top_level_names("fn")
            .any(|function| function.text == tokens.text(it))
    };
    first.is_some_and(|it| matches!(tokens.text(it), "if" | "else"))
        && !earlier_in_statement(tokens, index)
            .chain(methods(tokens, index))
            .any(is_own_function)
}

/// Returns the tokens in a range that can run after its first: not those in the `else` of a block around that.
fn reachable(tokens: &Tokens<'_>, range: Range<usize>) -> Vec<usize> {
    let mut indices = Vec::new();
    let mut index = range.start;
    let mut depth = tokens.all[range.start].depth;
    while index < range.end {
        let leaves_block = tokens.all[index].depth < depth;
        depth = depth.min(tokens.all[index].depth);
        indices.push(index);
        index += 1;
        while leaves_block && tokens.text(index) == "else" {
            index = block_after(tokens, index).map_or(range.end, |block| block.end);
        }
    }
    indices
}

/// Returns whether any code may make use of what the statement at `start` writes. Printing it is no use.
fn may_be_used(tokens: &Tokens<'_>, start: usize, declaration: &Declaration) -> bool {
    let name = tokens.text(start);
    let depth = tokens.all[start].depth;
    let scope = &declaration.scope;
    let reads_change = |index: usize| {
        let is_other_field = || {
            first_field(tokens, start)
                .zip(first_field(tokens, index))
                .is_some_and(|(written, read)| written != read)
        };
        let is_printed = || {
            earlier_in_statement(tokens, index)
                .any(|it| matches!(tokens.text(it), "print" | "debug"))
        };
        tokens.text(index) == name
            && !is_field(tokens, index)
            && !is_write(tokens, index)
            && !is_other_field()
            && !is_printed()
    };
    let is_end = |index: &usize| {
        tokens.all[*index].depth < depth
            || tokens.all[*index].depth == depth && tokens.text(*index) == ";"
    };
    let end = (start..scope.end).find(is_end).unwrap_or(scope.end);
    // A number is a copy in any language, so a test is use enough.
    let is_use = |index: usize| {
        index >= end
            && reads_change(index)
            && (is_replaced(tokens, start) || !is_only_tested(tokens, index))
    };
    if reachable(tokens, start..scope.end).into_iter().any(is_use) {
        return true;
    }

    // Earlier lines can run again: those of a loop or a closure around the write, and a closure that is kept.
    let block_around =
        |index: usize| block_after(tokens, index).filter(|block| block.contains(&start));
    let runs_again = |index: &usize| match tokens.text(*index) {
        "|" | "||" if matches!(tokens.text_before(*index), "=" | ":") => true,
        "for" | "while" | "loop" | "do" | "|" => block_around(*index).is_some(),
        _ => false,
    };
    let Some(first_repeated) = (scope.start..start).find(runs_again) else {
        return false;
    };

    // A helper that gets a part of the state is meant to change it, so looking into the copy is no use of that.
    let is_meant_for_caller = !is_replaced(tokens, start) && gets_state(tokens, declaration, name);
    let is_use = |index: usize| {
        reads_change(index) && !(is_meant_for_caller && is_looked_into(tokens, index))
    };

    // A condition that decides about nothing but the write and a flag makes no use of it.
    let is_flag = |range: Range<usize>| {
        let texts = Vec::from_iter(range.map(|it| tokens.text(it)).filter(|it| *it != ";"));
        matches!(texts[..], [] | [_, "=", "true" | "false"])
    };
    let guards_only_write = |index: &usize| {
        let is_only_write = |block: Range<usize>| {
            is_flag(block.start + 1..start)
                && is_flag(end..block.end - 1)
                && tokens.text(block.end) != "else"
        };
        tokens.text(*index) == "if" && block_around(*index).is_some_and(is_only_write)
    };
    let guard = (first_repeated..start).rfind(guards_only_write);
    let repeated_end = block_around(first_repeated).map_or(end, |block| block.end);
    (first_repeated..guard.unwrap_or(start))
        .chain(end..repeated_end)
        .any(is_use)
}

/// Returns whether a variable is a parameter that some call fills with a part of `this`.
fn gets_state(tokens: &Tokens<'_>, declaration: &Declaration, name: &str) -> bool {
    let keyword = declaration.keyword_index;
    let arguments = |bracket: usize| {
        let depth = tokens.all[bracket].depth + 1;
        let inside = bracket + 1..tokens.index_after_group(bracket).unwrap_or_default();
        inside.filter(move |it| {
            tokens.all[*it].depth >= depth
                && tokens.all[it - 1].depth <= depth
                && (*it == bracket + 1 || tokens.text_before(*it) == ",")
        })
    };
    let Some(position) = (tokens.text(keyword) == "fn")
        .then(|| arguments(keyword + 2).position(|it| tokens.text(it) == name))
        .flatten()
    else {
        return false;
    };

    let call = [tokens.text(keyword + 1), "("];
    tokens.find_all(&call).any(|it| {
        arguments(it + 1)
            .nth(position)
            .is_some_and(|argument| tokens.text(argument) == "this")
    })
}

/// Returns whether a mention of a variable only asks for a part of it.
fn is_looked_into(tokens: &Tokens<'_>, index: usize) -> bool {
    matches!(tokens.text(index + 1), "." | "[") || tokens.text_before(index) == "in"
}

/// Returns the value of a `let` that begins at `start` in a form that can be assigned to, if it is a part of another.
pub(super) fn copied_path(tokens: &Tokens<'_>, start: usize) -> Option<String> {
    let end = tokens.chain_ends(start).pop()?;
    if !tokens.all[start].is_name() || !matches!(tokens.text(end), ";" | "??") {
        return None;
    }
    let Some(method) = methods(tokens, start).next() else {
        return Some(tokens.source_text(start..end).to_owned());
    };

    let is_last = tokens.index_after_group(method + 1) == Some(end);
    (method > start && is_last && matches!(tokens.text(method), "get" | "find"))
        .then(|| original(tokens, start, method))
}

/// Returns `map[key]` for a chain like `map.get(key)`.
fn original(tokens: &Tokens<'_>, start: usize, method: usize) -> String {
    let depth = tokens.all[method].depth;
    let is_end = |it: &usize| {
        tokens.all[*it].depth == depth
            || tokens.all[*it].depth == depth + 1 && tokens.text(*it) == ","
    };
    let end = (method + 2..tokens.all.len())
        .find(is_end)
        .filter(|_| tokens.text(method) == "get");
    let key = end.map_or("…", |end| tokens.source_text(method + 2..end));
    format!("{}[{key}]", tokens.source_text(start..method - 1))
}
