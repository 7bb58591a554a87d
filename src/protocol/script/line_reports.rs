//! Rewrites a script so that it reports which of its lines run.

use super::Tokens;

/// The function that reports a line. The engine has it for all scripts, and only rewritten ones call it.
pub(super) const REPORT_LINE_FUNCTION: &str = "__ran";
/// The words that continue a statement after a block.
const KEYWORDS_AFTER_BLOCK: [&str; 3] = ["else", "catch", "until"];

/// Returns a script whose functions report their first line, and each line that begins with a statement.
///
/// This goes by braces and semicolons. Where it takes a part of an expression for a statement, the result cannot be compiled.
pub(super) fn with_line_reports(source: &str) -> String {
    let tokens = Tokens::new(source);
    let (mut rewritten, mut copied_up_to) = (String::with_capacity(source.len() * 2), 0);
    for (index, token) in tokens.all.iter().enumerate() {
        let report_offset = if token.text == "{" && token.depth == 0 {
            token.offset + 1
        } else if begins_line_with_statement(&tokens, index) {
            token.offset
        } else {
            continue;
        };
        rewritten += &format!(
            "{}{REPORT_LINE_FUNCTION}({}); ",
            &source[copied_up_to..report_offset],
            token.place.line
        );
        copied_up_to = report_offset;
    }
    rewritten + &source[copied_up_to..]
}

/// Returns whether the token with that index is the first of its line and begins a statement inside a function.
fn begins_line_with_statement(tokens: &Tokens<'_>, index: usize) -> bool {
    let (token, Some(previous)) = (&tokens.all[index], tokens.all[..index].last()) else {
        return false;
    };
    // A statement begins with a word, or with the `#{` of a map.
    let can_begin_statement = token
        .text
        .starts_with(|c: char| c.is_alphabetic() || matches!(c, '_' | '#'));
    let mut rest_of_line = tokens.all[index..]
        .iter()
        .take_while(|later| later.place.line == token.place.line);
    // A line with `=>` is a case of a `switch`.
    token.depth > 0
        && previous.place.line < token.place.line
        && matches!(previous.text, "{" | ";" | "}")
        && can_begin_statement
        && !KEYWORDS_AFTER_BLOCK.contains(&token.text)
        && rest_of_line.all(|later| later.text != "=>" || later.depth > token.depth)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statements_are_reported_and_expressions_are_not() {
        let source = "// { a comment\nfn on_timer() {\n    let m = #{\n        a: 1,\n        b: \"; }\"\n    };\n    \
            if m.a > 1 {\n        f(m);\n    }\n    else { g(); }\n    switch m \
            {\n        1 => f(1),\n        _ => ()\n    }\n    #{ a: 1 }\n}\nfn f(m) { }\n";
        let rewritten = with_line_reports(source);
        let lines: Vec<usize> = rewritten
            .split(REPORT_LINE_FUNCTION)
            .skip(1)
            .filter_map(|part| part[1..].split(')').next()?.parse().ok())
            .collect();
        assert_eq!(lines, [2, 3, 7, 8, 11, 15, 17], "{rewritten}");
        assert_eq!(rewritten.lines().count(), source.lines().count());
    }

    #[test]
    fn texts_and_comments_are_left_alone_and_catch_up_is_not_catch() {
        let source = "fn f() { /* } */\nlet text = `a;\nb`;\ncatch_up(\"=>\");\n}";
        let expected = "fn f() {__ran(1);  /* } */\n__ran(2); let text = `a;\nb`;\n__ran(4); catch_up(\"=>\");\n}";
        assert_eq!(with_line_reports(source), expected);
    }
}
