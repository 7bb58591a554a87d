//! Rewrites a line that was typed at a prompt into the usual command. Files and links are never rewritten.

use super::{Command, GRAMMAR, Known, NodeRef, Statement, Until, parse, quote};

/// The most words before a title: a verb with a list of nodes.
const WORDS_BEFORE_TITLE_MAX: usize = 30;

/// Returns the usual form of one typed command, given the names in the room. A line that has none is returned as it is.
pub(crate) fn usual_line(line: &str, names: &[&str]) -> String {
    let line = with_usual_verb(line, names).unwrap_or_else(|| line.to_owned());
    let quoted = with_quoted_title(&line);
    with_known_names(quoted.as_ref().unwrap_or(&line), names)
}

fn is_readable(line: &str) -> bool {
    parse(line).is_ok()
}

/// Returns the words of a line, each with its position in bytes.
fn words(line: &str) -> Vec<(usize, &str)> {
    let position = |word: &str| word.as_ptr() as usize - line.as_ptr() as usize;
    line.split_whitespace()
        .map(|word| (position(word), word))
        .collect()
}

/// Replaces another tool's verb with ours, and `new --help` with `help new`.
fn with_usual_verb(line: &str, names: &[&str]) -> Option<String> {
    let words = words(line);
    let is_word = |index: usize, word: &str| {
        words
            .get(index)
            .is_some_and(|(_, typed)| typed.eq_ignore_ascii_case(word))
    };

    let mut index = usize::from(is_word(0, "$"));
    index += usize::from(is_word(index, "watercooler"));
    index += 2 * usize::from(is_word(index, "at"));
    let (start, verb) = *words.get(index)?;
    let (before, rest) = (&line[..start], line[start + verb.len()..].trim());

    let usual = match (&*verb.to_lowercase(), rest) {
        (verb, "--help" | "-h") if GRAMMAR.iter().any(|form| form.verb == verb) => {
            format!("help {verb}")
        }
        ("add" | "spawn", "" | "node" | "a node") => "new 1".to_owned(),
        ("add" | "spawn", _) => format!("new {}", rest.strip_prefix("node ").unwrap_or(rest)),
        ("unfreeze", _) => format!("thaw {rest}"),
        ("start", _) if is_word(index + 1, "all") || known_name(rest, names).is_some() => {
            format!("restart {rest}")
        }
        _ => return None,
    };
    Some(format!("{before}{}", usual.trim_end()))
}

/// Puts quotes around a title of several words, or closes them; `None` unless that is all that the line lacks.
fn with_quoted_title(line: &str) -> Option<String> {
    if is_readable(line) {
        return None;
    }
    let line = line.trim_end();
    let closed = format!("{line}\"");
    if is_readable(&closed) {
        return Some(closed);
    }

    // The title ends with the line, or before the introducer of a new node.
    let words = words(line);
    let before_join = words.iter().nth_back(1).filter(|(_, word)| *word == "join");
    let ends = before_join
        .map(|(at, _)| *at)
        .into_iter()
        .chain([line.len()]);

    let starts = words.iter().take(WORDS_BEFORE_TITLE_MAX).map(|(at, _)| *at);
    let mut spans = starts.flat_map(|start| ends.clone().map(move |end| (start, end)));
    spans.find_map(|(start, end)| {
        let title = line.get(start..end)?.trim_end();
        let quoted = format!("{}{} {}", &line[..start], quote(title), &line[end..]);
        let has_own_quotes = title.starts_with(['"', '“', '„']);
        (!has_own_quotes && title_in(&quoted)? == title).then(|| quoted.trim_end().to_owned())
    })
}

/// Returns the favourite that a line gives to a node.
fn title_in(line: &str) -> Option<String> {
    match parse(line).ok()??.line.statement {
        Statement::Do(Command::Book { title, .. }) => Some(title),
        Statement::Do(Command::New { book, .. }) => book,
        _ => None,
    }
}

/// Spells each name as the room does.
fn with_known_names(line: &str, names: &[&str]) -> String {
    let Ok(Some(parsed)) = parse(line) else {
        return line.to_owned();
    };

    let mut respell = |node: &mut NodeRef| {
        if let NodeRef::Name(name) | NodeRef::Both(name, _) = node
            && let Some(known) = known_name(name, names)
        {
            known.clone_into(name);
        }
    };
    let mut usual = parsed.line.clone();
    match &mut usual.statement {
        Statement::Do(command) => command.for_each_node(&mut respell),
        Statement::Run(Until::Knows { node, what }) => {
            respell(node);
            if let Known::Node(origin) = what {
                respell(origin);
            }
        }
        _ => {}
    }

    if usual == parsed.line {
        line.to_owned()
    } else {
        usual.to_string()
    }
}

/// Returns the name that a word means: itself, or else the only one that differs from it in case alone.
fn known_name<'a>(word: &str, names: &[&'a str]) -> Option<&'a str> {
    if let Some(exact) = names.iter().find(|name| **name == word) {
        return Some(exact);
    }

    let word = word.to_lowercase();
    let mut alike = names.iter().filter(|name| name.to_lowercase() == word);
    alike.next().copied().filter(|_| alike.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMES: [&str; 6] = ["ada", "grace", "Jimmy", "tod", "Tod", "émile"];

    #[test]
    fn what_people_type_becomes_the_usual_command() {
        for (typed, usual) in [
            ("kill Ada", "kill ada"),
            ("watercooler freeze jimmy,GRACE", "freeze Jimmy,grace"),
            ("at 5s cut Ada -> Émile", "at 5s cut ada -> émile"),
            ("run until Ada knows jimmy", "run until ada knows Jimmy"),
            ("book Ada Moby Dick", "book ada \"Moby Dick\""),
            ("book ada \"Moby Dick", "book ada \"Moby Dick\""),
            ("book ada, grace Catch 22", "book ada, grace \"Catch 22\""),
            ("book ada Eats, Shoots", "book ada \"Eats, Shoots\""),
            ("book ada Alice's World", "book ada \"Alice's World\""),
            ("book ada C# in Depth", "book ada \"C# in Depth\""),
            ("book ada How to join us", "book ada \"How to join us\""),
            ("add bob", "new bob"),
            ("Spawn bob:81", "new bob:81"),
            ("add node", "new 1"),
            ("add node bob", "new bob"),
            ("watercooler at 2s add 3", "watercooler at 2s new 3"),
            (
                "add bob book Moby Dick join Ada",
                "new bob book \"Moby Dick\" join ada",
            ),
            ("unfreeze", "thaw"),
            ("unfreeze Ada", "thaw ada"),
            ("start all", "restart all"),
            ("start Ada", "restart ada"),
            ("watercooler new --help", "watercooler help new"),
        ] {
            assert_eq!(usual_line(typed, &NAMES), usual, "{typed}");
        }
    }

    #[test]
    fn a_line_that_is_right_or_unclear_stays_as_typed() {
        for typed in [
            "kill Tod",
            "kill TOD",
            "new Ada",
            "KILL ada",
            "start",
            "start bob",
            "book ada \"Emma\" now",
            "kill ada grace",
            "# add bob",
            "",
        ] {
            assert_eq!(usual_line(typed, &NAMES), typed);
        }
    }
}
