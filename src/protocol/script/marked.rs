//! Scripts that report which of their lines run.

/// The function that reports a line. The engine has it for all scripts, and only marked ones call it.
pub(super) const RAN: &str = "__ran";

/// Returns a script whose functions report their first line, and each line that begins with a statement.
///
/// This reads braces and semicolons only. Where it takes a part of an expression for a statement, the result cannot be compiled.
pub(super) fn marked(source: &str) -> String {
    let mut out = String::with_capacity(source.len() * 2);
    let mut depth = 0_usize;
    // The last two characters of the program, without spaces and comments.
    let mut last = [' '; 2];
    for (place, line) in source.lines().enumerate() {
        let report = format!("{RAN}({}); ", place + 1);
        let mut is_first = true;
        let mut rest = line;
        while let Some(c) = rest.chars().next() {
            let length = match c {
                '/' if rest.starts_with("//") => rest.len(),
                '"' | '\'' | '`' => text_length(rest),
                _ => c.len_utf8(),
            };
            let (token, after) = rest.split_at(length);
            if !c.is_whitespace() && !token.starts_with("//") {
                let is_block = last[1] == '{' && last[0] != '#';
                let begins = is_block || matches!(last[1], ';' | '}');
                if is_first && depth > 0 && begins && begins_statement(rest) {
                    out.push_str(&report);
                }
                is_first = false;
                last = [last[1], c];
            }
            out.push_str(token);
            match c {
                '{' => {
                    if depth == 0 && last[0] != '#' {
                        out.push_str(&report);
                    }
                    depth += 1;
                }
                '}' => depth = depth.saturating_sub(1),
                _ => {}
            }
            rest = after;
        }
        out.push('\n');
    }
    out
}

/// Returns whether a line can begin with a statement.
fn begins_statement(line: &str) -> bool {
    let is_word = line.starts_with(|c: char| c.is_alphabetic() || matches!(c, '_' | '#'));
    let goes_on = ["else", "catch", "until"];
    is_word && !goes_on.iter().any(|word| line.starts_with(word)) && !line.contains("=>")
}

/// Returns the length of a text in quotes, up to the end of the line if it does not end there.
fn text_length(rest: &str) -> usize {
    let quote = rest.chars().next();
    let mut is_escaped = false;
    let end = rest.char_indices().skip(1).find(|(_, c)| {
        let ends = !is_escaped && Some(*c) == quote;
        is_escaped = !is_escaped && *c == '\\';
        ends
    });
    end.map_or(rest.len(), |(at, c)| at + c.len_utf8())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statements_are_marked_and_expressions_are_not() {
        let source = "// { a comment\nfn on_timer() {\n    let m = #{\n        a: 1,\n        b: \"; }\"\n    };\n    \
            if m.a > 1 {\n        f(m);\n    }\n    else { g(); }\n    switch m \
            {\n        1 => f(1),\n        _ => ()\n    }\n    #{ a: 1 }\n}\nfn f(m) { }\n";
        let marked = marked(source);
        let lines: Vec<usize> = marked
            .split(RAN)
            .skip(1)
            .filter_map(|part| part[1..].split(')').next()?.parse().ok())
            .collect();
        assert_eq!(lines, [2, 3, 7, 8, 11, 15, 17], "{marked}");
        assert_eq!(marked.lines().count(), source.lines().count());
    }
}
