//! Scripts that report which of their lines run.

use super::Tokens;

/// The function that reports a line. The engine has it for all scripts, and only marked ones call it.
pub(super) const RAN: &str = "__ran";
/// The words that continue a statement after a block.
const CONTINUATIONS: [&str; 3] = ["else", "catch", "until"];

/// Returns a script whose functions report their first line, and each line that begins with a statement.
///
/// This goes by braces and semicolons. Where it takes a part of an expression for a statement, the result cannot be compiled.
pub(super) fn with_line_reports(source: &str) -> String {
    let tokens = Tokens::of(source);
    let (mut marked, mut copied) = (String::with_capacity(source.len() * 2), 0);
    for (index, token) in tokens.all.iter().enumerate() {
        let report_at = if token.text == "{" && token.depth == 0 {
            token.at + 1
        } else if begins_line_with_statement(&tokens, index) {
            token.at
        } else {
            continue;
        };
        marked += &format!(
            "{}{RAN}({}); ",
            &source[copied..report_at],
            token.place.line
        );
        copied = report_at;
    }
    marked + &source[copied..]
}

fn begins_line_with_statement(tokens: &Tokens<'_>, index: usize) -> bool {
    let (token, Some(previous)) = (&tokens.all[index], tokens.all[..index].last()) else {
        return false;
    };
    let is_word = token
        .text
        .starts_with(|c: char| c.is_alphabetic() || matches!(c, '_' | '#'));
    let mut rest_of_line = tokens.all[index..]
        .iter()
        .take_while(|other| other.place.line == token.place.line);
    token.depth > 0
        && previous.place.line < token.place.line
        && matches!(previous.text, "{" | ";" | "}")
        && is_word
        && !CONTINUATIONS.contains(&token.text)
        && rest_of_line.all(|other| other.text != "=>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statements_are_marked_and_expressions_are_not() {
        let source = "// { a comment\nfn on_timer() {\n    let m = #{\n        a: 1,\n        b: \"; }\"\n    };\n    \
            if m.a > 1 {\n        f(m);\n    }\n    else { g(); }\n    switch m \
            {\n        1 => f(1),\n        _ => ()\n    }\n    #{ a: 1 }\n}\nfn f(m) { }\n";
        let marked = with_line_reports(source);
        let lines: Vec<usize> = marked
            .split(RAN)
            .skip(1)
            .filter_map(|part| part[1..].split(')').next()?.parse().ok())
            .collect();
        assert_eq!(lines, [2, 3, 7, 8, 11, 15, 17], "{marked}");
        assert_eq!(marked.lines().count(), source.lines().count());
    }

    #[test]
    fn texts_and_comments_are_left_alone_and_words_count_whole() {
        let source = "fn f() { /* } */\nlet text = `a;\nb`;\ncatch_up(\"=>\");\n}";
        let wanted = "fn f() {__ran(1);  /* } */\n__ran(2); let text = `a;\nb`;\n__ran(4); catch_up(\"=>\");\n}";
        assert_eq!(with_line_reports(source), wanted);
    }
}
