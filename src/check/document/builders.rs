//! Finds the calls on a builder, like `Builder::default().size(3).verbose()`, also through the variable that holds it.

/// A call in a program.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Call<'a> {
    pub(crate) name: &'a str,
    /// Its line, from 1.
    pub(crate) line: usize,
}

/// The calls that end a chain: what follows them is called on something else.
const LAST: [&str; 2] = ["build", "spawn"];

pub(super) fn is_of_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// Returns the calls on the builders that begin with one of the `openers`, like `Builder::default`, in their order. A function that
/// gets a builder as an argument counts as such a call.
pub(crate) fn setters<'a>(code: &'a str, openers: &[&str]) -> Vec<Call<'a>> {
    let (mut variables, mut calls) = (std::collections::BTreeSet::new(), Vec::new());
    let (mut at, mut line, mut statement) = (0, 1, 0);
    // The word before each bracket that is open, and the depths of those that hold the arguments of a call in a chain.
    let (mut open, mut paused) = (Vec::new(), Vec::new());
    let (mut is_in_chain, mut is_in_text) = (false, false);

    while let Some(next) = code[at..].chars().next() {
        let word = code[at..]
            .split(|c| !is_of_word(c))
            .next()
            .unwrap_or_default();
        let (before, end) = (&code[..at], at + word.len().max(next.len_utf8()));
        let is_argument = is_in_chain && !is_in_text && ",)".contains(next);
        if is_argument
            && let Some(name) = open.last().copied().filter(|name: &&str| !name.is_empty())
        {
            calls.push(Call { name, line });
        }

        match next {
            '\n' => (line, is_in_text) = (line + 1, false),
            '"' => is_in_text ^= !before.ends_with('\\'),
            _ if is_in_text || next.is_whitespace() || ".?".contains(next) => {}
            '(' => {
                open.push(before.rsplit(|c| !is_of_word(c)).next().unwrap_or_default());
                paused.extend(std::mem::take(&mut is_in_chain).then_some(open.len()));
            }
            ')' => {
                is_in_chain = paused.pop_if(|it| *it == open.len()).is_some();
                open.pop();
            }
            ';' | '{' | '}' => {
                if next == '{' {
                    open.push("");
                } else if next == '}' {
                    open.pop();
                }
                if paused.is_empty() {
                    statement = end;
                }
                is_in_chain = false;
            }
            _ if word.is_empty() => is_in_chain = false,
            _ if before.trim_end().ends_with('.') => {
                let is_last = is_in_chain && LAST.contains(&word);
                is_in_chain &= !is_last;
                calls.extend(
                    (is_in_chain && code[end..].starts_with('('))
                        .then_some(Call { name: word, line }),
                );
                // `let config = Builder::default().build()` holds no builder.
                if is_last {
                    variables.remove(assigned(&code[statement..at]));
                }
            }
            _ if openers.iter().any(|opener| code[..end].ends_with(opener)) => {
                is_in_chain = true;
                variables.insert(assigned(&code[statement..at]));
            }
            _ => is_in_chain = variables.contains(word),
        }
        at = end;
    }
    calls
}

/// Returns the variable that the beginning of a statement assigns; nothing if it assigns none.
fn assigned(statement: &str) -> &str {
    let start = &statement[..statement.floor_char_boundary(super::KEPT_MAX)];
    let (head, _) = start.split_once('=').unwrap_or_default();
    let untyped = head.split(':').next().unwrap_or_default();
    untyped.split_whitespace().next_back().unwrap_or_default()
}

/// Returns the calls of the functions whose names begin with a `prefix`, like `package.With`, in their order.
pub(crate) fn options<'a>(code: &'a str, prefix: &str) -> Vec<Call<'a>> {
    let name_start = prefix.rfind('.').map_or(0, |dot| dot + 1);
    let in_line = |(line, text): (usize, &'a str)| {
        text.match_indices(prefix).filter_map(move |(at, _)| {
            let name = text[at + name_start..].split(|c| !is_of_word(c)).next()?;
            Some(Call { name, line })
        })
    };
    (1..).zip(code.lines()).flat_map(in_line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_calls_on_the_builder_are_its_setters() {
        for (code, expected) in [
            (
                "let c = Builder::new()\n.a(1, topic.hash())\n.b()\n.build()?.c();",
                "a 2, b 3",
            ),
            (
                "let mut b: Builder = Builder::new();\nif x { b.a(\")\"); }\nother.c(b.d(1));\nb.build();",
                "a 2, d 3, c 3",
            ),
            (
                "let c = Builder::new().a(|m| { m.hash() }).b(2).build().unwrap();\nc.getter();",
                "a 1, b 1",
            ),
            ("run(Builder::new().a(1)).other();", "a 1, run 1"),
            (
                "let mut b = Builder::new();\ntune(&mut b, 3);\nuse_it(b.build(), 3);",
                "tune 2",
            ),
            (
                "run(|| { let b = Builder::new(); match x { 1 => b.a(), _ => b } })",
                "a 1",
            ),
        ] {
            let found = setters(code, &["Builder::new"])
                .into_iter()
                .map(|it| format!("{} {}", it.name, it.line));
            assert_eq!(Vec::from_iter(found).join(", "), expected, "{code}");
        }
    }
}
