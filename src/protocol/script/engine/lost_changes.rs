//! Finds writes to a copy that nothing reads: a parameter, a loop's variable, or a part of `this` in a variable.

use std::ops::Range;

use super::tokens::Tokens;

/// The methods that add or remove items.
pub(super) const CHANGING_METHODS: [&str; 14] = [
    "push", "append", "insert", "remove", "pop", "shift", "clear", "retain", "drain", "truncate",
    "chop", "splice", "set", "mixin",
];
/// The most tokens between the declaration of a copy and a write that gets a warning.
const DISTANCE_MAX: usize = 600;

/// The declaration of a variable.
struct Declaration {
    /// `let`, `for` or `fn`.
    keyword_index: usize,
    /// The tokens that see the variable.
    scope: Range<usize>,
}

/// Returns the warning for a statement, if it changes a copy that nothing reads afterwards.
pub(super) fn lost_change_warning(tokens: &Tokens<'_>, start: usize) -> Option<String> {
    let name = tokens.text(start);
    if name == "this" || !is_write(tokens, start) {
        return None;
    }

    let earlier = (start.saturating_sub(DISTANCE_MAX)..start).rev();
    let mut declarations = earlier
        .filter(|index| tokens.text(*index) == name)
        .filter_map(|index| declaration_at(tokens, index));
    let declaration = declarations.find(|it| it.scope.contains(&start))?;
    if may_be_read(tokens, start, &declaration) {
        return None;
    }

    let advice = match tokens.text(declaration.keyword_index) {
        "fn" => format!("return the parameter {name}, send it, or store it in this"),
        "for" => {
            format!("the loop copies each item into {name}, so write to the list or the map itself")
        }
        _ => format!(
            "store it afterwards, with {} = {name};",
            copied_path(tokens, declaration.keyword_index + 3)?
        ),
    };
    Some(format!("this changes only a copy; {advice}"))
}

/// Returns whether a statement begins at a name, and does nothing but change that variable.
fn is_write(tokens: &Tokens<'_>, start: usize) -> bool {
    if !matches!(tokens.text_before(start), "{" | "}" | ";") {
        return false;
    }

    let ends = tokens.chain_ends(start);
    let method = ends
        .iter()
        .find(|end| tokens.text(**end) == "(")
        .map(|end| tokens.text_before(*end));
    match (method, ends.last().map_or("", |end| tokens.text(*end))) {
        (None, "=" | "+=" | "-=" | "*=" | "/=") => true,
        // The last value of a block is its result.
        (Some("remove" | "pop" | "shift" | "drain" | "retain"), "}") => false,
        (Some(method), ";" | "}") => CHANGING_METHODS.contains(&method),
        _ => false,
    }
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

/// Returns whether any code may see what the statement at `start` writes.
fn may_be_read(tokens: &Tokens<'_>, start: usize, Declaration { scope, .. }: &Declaration) -> bool {
    let (name, depth) = (tokens.text(start), tokens.all[start].depth);
    let is_mention = |index: usize| {
        let text = tokens.text(index);
        let is_field =
            matches!(tokens.text_before(index), "." | "?.") || tokens.text(index + 1) == ":";
        text == name && !is_field || text.starts_with('`') && text.contains(name)
    };
    let is_end = |index: &usize| {
        tokens.all[*index].depth < depth
            || tokens.all[*index].depth == depth && tokens.text(*index) == ";"
    };
    let end = (start..scope.end).find(is_end).unwrap_or(scope.end);
    if (end..scope.end).any(is_mention) {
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

    // A condition that decides about nothing but the write makes no use of it.
    let guards_only_write = |index: &usize| {
        let is_only_write = |block: Range<usize>| {
            block.start + 1 == start && block.end <= end + 2 && tokens.text(block.end) != "else"
        };
        tokens.text(*index) == "if" && block_around(*index).is_some_and(is_only_write)
    };
    let guard = (first_repeated..start).rfind(guards_only_write);
    (first_repeated..guard.unwrap_or(start))
        .any(|index| is_mention(index) && !is_write(tokens, index))
}

/// Returns the value of a `let` that begins at `start`, if it is a part of `this`.
fn copied_path<'a>(tokens: &Tokens<'a>, start: usize) -> Option<&'a str> {
    let end = tokens.chain_ends(start).pop()?;
    let path = tokens.source_text(start..end);
    (matches!(tokens.text(end), ";" | "??") && path.starts_with("this.") && !path.contains('('))
        .then_some(path)
}
