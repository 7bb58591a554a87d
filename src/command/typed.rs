//! Rewrites a line that was typed at a prompt into the usual command. Files and links are never rewritten.

use super::{
    Command, GRAMMAR, Known, Nemesis, NodeRef, Piece, Statement, Until, parse, quote, statements,
};
use crate::base::text::{nearest, printable};

/// The most words before a title: a verb with a list of nodes.
const WORDS_BEFORE_TITLE_MAX: usize = 30;
/// The most words of a clause at the end of a title.
const CLAUSE_WORDS_MAX: usize = 8;

/// A typed command as the prompt takes it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct UsualLine {
    pub(crate) line: String,
    /// What to type if something else was meant.
    pub(crate) advice: Option<String>,
}

/// Returns the usual form of one typed command, given the names in the room. A line that has none stays as it is, and so does one that
/// can work in a file. `works_now` tells whether the room accepts a command.
///
/// # Errors
/// One sentence with both readings, if the end of a title can also be a clause.
pub(crate) fn usual_line(
    typed: &str,
    names: &[&str],
    works_now: impl Fn(&Command) -> bool,
) -> Result<UsualLine, String> {
    let mut line = typed.to_owned();
    if !is_readable(typed) {
        line = with_usual_verb(typed, names).unwrap_or(line);
        if let Some(quoted) = with_quoted_title(&line, names)? {
            refuse_command_in_title(&quoted)?;
            line = quoted;
        }
    }

    let advice = advice_on_comment(&line);
    let respelt = with_known_names(&line, names);
    match parse(&line).ok().flatten().map(|parsed| parsed.line) {
        Some(read)
            if read.at.is_none()
                && let Some(why) = why_stranger(&line, names) =>
        {
            return Err(why);
        }
        _ if respelt == line => {}
        // A node of that name may exist by then, so the run decides.
        Some(read) if read.at.is_some() => {}
        Some(read) if matches!(&read.statement, Statement::Do(command) if works_now(command)) => {}
        _ => line = respelt,
    }
    Ok(UsualLine { line, advice })
}

/// Refuses a line whose title got its quotes from us, and has a command after a semicolon.
fn refuse_command_in_title(line: &str) -> Result<(), String> {
    let title = title_in(line).unwrap_or_default();
    let mut splits = title
        .match_indices(';')
        .map(|(at, _)| (&title[..at], title[at + 1..].trim()));
    let Some((short, command)) = splits.find(|(_, rest)| is_command(rest)) else {
        return Ok(());
    };

    let first = line.replacen(&quote(&title), &quote(short), 1);
    Err(both_readings(command, line, &format!("{first}; {command}")))
}

fn both_readings(end: &str, whole: &str, other: &str) -> String {
    let [end, whole, other] = [end, whole, other].map(printable);
    format!("{end} may or may not belong to the title; write {whole}, or {other}")
}

fn no_introducer(node: &str, whole: &str) -> String {
    let [node, whole] = [node, whole].map(printable);
    format!("there is no node named {node}; if that belongs to the title, write {whole}")
}

/// Returns whether a text after a semicolon is meant as a command, even with a mistake. Commands are in small letters, and what follows a
/// semicolon in a title is often not.
fn is_command(text: &str) -> bool {
    let Some(word) = text
        .split_whitespace()
        .next()
        .filter(|word| !word.starts_with(char::is_uppercase))
    else {
        return false;
    };

    let verbs = || GRAMMAR.iter().map(|form| form.verb);
    let is_misspelt =
        nearest(word, verbs()).is_some_and(|verb| is_readable(&text.replacen(word, verb, 1)));
    verbs().any(|verb| verb == word)
        || is_misspelt
        || with_usual_verb(text, &[]).is_some()
        || is_readable(text)
}

/// Returns the part of a line before its title, if the line ends with a title without quotes.
fn before_bare_title(line: &str) -> Option<&str> {
    let title = title_in(line)?;
    let line = line.trim_end();
    line.strip_suffix(&title)
        .filter(|before| before.ends_with(char::is_whitespace))
}

/// Returns the line that begins with `before` and has all of `rest` for its title, except for the introducer of a new node.
fn with_whole_title(before: &str, rest: &str) -> String {
    let joined = rest
        .rsplit_once(" join ")
        .map(|(title, node)| format!("{before}{} join {node}", quote(title)));
    let line = joined.filter(|line| is_readable(line));
    printable(&line.unwrap_or_else(|| format!("{before}{}", quote(rest)))).into_owned()
}

/// Returns the advice to use quotes, if a comment cuts a title that has none.
fn advice_on_comment(line: &str) -> Option<String> {
    let (command, _) = line.split_once(" #")?;
    let before = before_bare_title(command)?;
    let whole = with_whole_title(before, line[before.len()..].trim_end());
    Some(format!(
        "# begins a comment; if that belongs to the title, write {whole}"
    ))
}

/// Returns why a new node is refused whose title has no quotes, and whose introducer does not exist: both may be one title.
fn why_stranger(line: &str, names: &[&str]) -> Option<String> {
    let (at, _) = *words(line)
        .iter()
        .nth_back(1)
        .filter(|(_, word)| word.eq_ignore_ascii_case("join"))?;
    let before = before_bare_title(&line[..at])?;
    let node = line[at + "join".len()..].trim();
    let whole = format!("{before}{}", quote(line[before.len()..].trim_end()));
    known_nodes(node, names)
        .is_none()
        .then(|| no_introducer(node, &whole))
}

/// A title without quotes that `;` seems to cut.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct SplitTitle {
    /// The number of its line.
    pub(crate) line: usize,
    pub(crate) advice: String,
    /// Whether the line cannot work in a file, and so is refused.
    pub(crate) is_refused: bool,
}

/// Returns the titles in a text that a semicolon splits. `is_prompt_word` recognises the words of a prompt that are no commands.
pub(crate) fn split_titles(text: &str, is_prompt_word: impl Fn(&str) -> bool) -> Vec<SplitTitle> {
    let ends_title = |text: &str| {
        let word = text.split_whitespace().next().unwrap_or("#");
        word.starts_with('#')
            || !word.starts_with(char::is_uppercase) && is_prompt_word(word)
            || is_command(text)
    };
    let pieces = Vec::from_iter(statements(text));
    let in_line = |pieces: &[Piece<'_>]| {
        let is_cut = |at: &usize| !ends_title(pieces[*at].text);
        let start = (1..pieces.len()).find(is_cut)?;
        let rest = pieces[start..]
            .iter()
            .map(|piece| piece.text.trim())
            .take_while(|text| !ends_title(text));
        let typed = pieces[start - 1].text.trim();
        let rest = Vec::from_iter(rest);

        let quoted = with_quoted_title(&format!("{typed} …"), &[]).ok()??;
        let title = title_in(&quoted)?.replace(" …", "");
        let whole = with_whole_title(
            typed.strip_suffix(&title)?,
            &format!("{title}; {}", rest.join("; ")),
        );
        Some(SplitTitle {
            line: pieces[0].line,
            advice: format!(
                "a semicolon ends a command; if it belongs to the title, write {whole}"
            ),
            is_refused: !rest.iter().all(|text| is_readable(text)),
        })
    };
    pieces
        .chunk_by(|one, next| one.line == next.line)
        .filter_map(in_line)
        .collect()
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

/// Replaces another tool's verb with ours, `cut ada grace` with `cut ada <-> grace`, and `new --help` with `help new`.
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
    let before = &line[..start];
    let rest = line[start + verb.len()..].trim();

    let usual = match (&*verb.to_lowercase(), rest) {
        (verb, "--help" | "-h") if GRAMMAR.iter().any(|form| form.verb == verb) => {
            format!("help {verb}")
        }
        ("add" | "spawn", "" | "node" | "a node") => "new 1".to_owned(),
        ("add" | "spawn", _) => format!("new {}", rest.strip_prefix("node ").unwrap_or(rest)),
        ("cut" | "heal" | "hold" | "release", _)
            if let [(_, a), (_, b)] = words[index + 1..]
                && known_nodes(rest, names).is_some() =>
        {
            format!("{verb} {a} <-> {b}")
        }
        ("unfreeze", _) => format!("thaw {rest}"),
        ("start", _) if is_word(index + 1, "all") || known_name(rest, names).is_some() => {
            format!("restart {rest}")
        }
        _ => return None,
    };
    Some(format!("{before}{}", usual.trim_end()))
}

/// Puts quotes around a title of several words, or closes them; `None` unless that is all that the line lacks.
///
/// # Errors
/// One sentence with the line to type, if the end of the title can also be a clause, or if the title begins with a quotation.
fn with_quoted_title(line: &str, names: &[&str]) -> Result<Option<String>, String> {
    if is_readable(line) {
        return Ok(None);
    }
    let line = line.trim_end();
    let closed = format!("{line}\"");
    if is_readable(&closed) {
        return Ok(Some(closed));
    }

    let words = words(line);
    let quoted = |start: usize, end: usize| {
        let title = line.get(start..end)?.trim_end();
        let quoted = format!("{}{} {}", &line[..start], quote(title), &line[end..]);
        (title_in(&quoted)? == title).then(|| quoted.trim_end().to_owned())
    };
    let mut starts = words.iter().take(WORDS_BEFORE_TITLE_MAX).map(|(at, _)| *at);
    let Some((start, whole)) = starts.find_map(|start| Some((start, quoted(start, line.len())?)))
    else {
        return Ok(None);
    };

    if let Some(after) = line[start..].strip_prefix(['"', '“', '„']) {
        // Small letters after the quotation are more likely a clause, whose mistake the parser knows.
        let (_, rest) = after.split_once(['"', '”', '“']).unwrap_or_default();
        if !rest.trim_start().starts_with(char::is_uppercase) {
            return Ok(None);
        }
        return Err(format!(
            "more follows the closing quote; if that belongs to the title, write {}",
            printable(&whole)
        ));
    }

    let last_words = words
        .iter()
        .rev()
        .take(CLAUSE_WORDS_MAX)
        .filter(|(at, _)| *at > start);
    for &(end, word) in last_words {
        let clause = &line[end..];
        let after = line[end + word.len()..].trim();
        let short = with_whole_title(&line[..start], line[start..end].trim_end());
        let other = match &*word.to_lowercase() {
            "at" if is_readable(&format!("{clause} {short}")) => format!("at {after} {short}"),
            "#" => format!("{short} {clause}"),
            "join" => match (known_nodes(after, names).as_deref(), quoted(start, end)) {
                (None, Some(_)) => return Err(no_introducer(after, &whole)),
                (None, None) => continue,
                // The introducer of a new node. With a capital letter, it looks like a word of the title.
                (Some([_]), Some(joined)) if word != "Join" => return Ok(Some(joined)),
                (Some([first, ..]), _) if is_readable(&format!("{short} join {first}")) => {
                    format!("{short} join {first}")
                }
                _ => short,
            },
            // The time after the title of `poison`.
            _ if let Some(timed) = quoted(start, end) => timed,
            _ => continue,
        };
        let [whole, other] = [&whole, &other].map(|line| with_known_names(line, names));
        return Err(both_readings(clause, &whole, &other));
    }
    Ok(Some(whole))
}

/// Returns the words of a list, if each is a port or a node of the room.
fn known_nodes<'a>(list: &'a str, names: &[&str]) -> Option<Vec<&'a str>> {
    let words = list
        .split([',', ' '])
        .filter(|word| !word.is_empty() && *word != "and");
    let nodes: Vec<&str> = words.collect();
    let is_known = |node: &&str| {
        let name = node.split(':').next().unwrap_or_default();
        name.parse::<u16>().is_ok() || known_name(name, names).is_some()
    };
    (!nodes.is_empty() && nodes.iter().all(is_known)).then_some(nodes)
}

/// Returns the title in a line that changes the room.
fn title_in(line: &str) -> Option<String> {
    match parse(line).ok()??.line.statement {
        Statement::Do(command) => title_of(command),
        _ => None,
    }
}

fn title_of(command: Command) -> Option<String> {
    match command {
        Command::Book { title, .. } | Command::Nemesis(Nemesis::Poison { title, .. }) => {
            Some(title)
        }
        Command::New { book, .. } => book,
        Command::Nemesis(Nemesis::Every { command, .. }) => title_of(*command),
        _ => None,
    }
}

/// Spells each name as the room does.
fn with_known_names(line: &str, names: &[&str]) -> String {
    let Ok(Some(parsed)) = parse(line) else {
        return line.to_owned();
    };

    let mut respell = |node: &mut NodeRef| node.respell(names);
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

impl NodeRef {
    /// Spells its name as the room does.
    pub(crate) fn respell(&mut self, names: &[&str]) {
        if let Self::Name(name) | Self::Both(name, _) = self
            && let Some(known) = known_name(name, names)
        {
            known.clone_into(name);
        }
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

    fn taken(typed: &str) -> Result<UsualLine, String> {
        usual_line(typed, &NAMES, |_| false)
    }

    #[test]
    fn what_people_type_becomes_the_usual_command() {
        for (typed, usual) in [
            ("kill Ada", "kill ada"),
            ("watercooler freeze jimmy,GRACE", "freeze Jimmy,grace"),
            ("cut Ada -> Émile", "cut ada -> émile"),
            ("book ada The Jungle Book", "book ada \"The Jungle Book\""),
            (
                "book ada Breakfast at Tiffany's",
                "book ada \"Breakfast at Tiffany's\"",
            ),
            ("book ada Dinner at 8", "book ada \"Dinner at 8\""),
            ("poison Moby Dick", "poison \"Moby Dick\""),
            (
                "every 1s book ada Moby Dick",
                "every 1s book ada \"Moby Dick\"",
            ),
            (
                "book ada The 12\" Single; Side A",
                "book ada \"The 12\\\" Single; Side A\"",
            ),
            (
                "new bob book Moby Dick JOIN ada",
                "new bob book \"Moby Dick\" JOIN ada",
            ),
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
            assert_eq!(taken(typed).expect(typed).line, usual, "{typed}");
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
            assert_eq!(
                taken(typed),
                Ok(UsualLine {
                    line: typed.to_owned(),
                    advice: None
                })
            );
        }
    }

    #[test]
    fn a_line_that_may_mean_something_else_stays_and_gets_advice() {
        for (typed, other) in [
            ("poison The #1 Ladies", "poison \"The #1 Ladies\""),
            (
                "book ada The #1 Ladies Agency",
                "book ada \"The #1 Ladies Agency\"",
            ),
        ] {
            let UsualLine { line, advice } = taken(typed).expect(typed);
            assert_eq!(line, typed);
            assert!(advice.expect(typed).ends_with(other), "{typed}");
        }
        assert_eq!(
            taken("book ada \"Emma\" # again").expect("a line").advice,
            None
        );
        assert_eq!(
            usual_line("kill Ada", &NAMES, |_| true)
                .expect("a line")
                .line,
            "kill Ada"
        );
    }

    #[test]
    fn a_title_that_ends_like_a_clause_is_refused_with_both_readings() {
        for (typed, both) in [
            ("book Ada Death at 5s", "or at 5s book ada \"Death\""),
            (
                "poison Moby Dick 5s",
                "poison \"Moby Dick 5s\", or poison \"Moby Dick\" 5s",
            ),
            (
                "book ada 'Salem's Lot; kill tod",
                "or book ada \"'Salem's Lot\"; kill tod",
            ),
            (
                "book ada Emma;kill tod",
                "book ada \"Emma;kill tod\", or book ada \"Emma\"; kill tod",
            ),
            (
                "book ada \"Moby Dick; kill tod",
                "or book ada \"Moby Dick\"; kill tod",
            ),
            (
                "book ada \"A\" Is for Alibi",
                "write book ada \"\\\"A\\\" Is for Alibi\"",
            ),
            (
                "new bob book Why We Join Ada",
                "or new bob book \"Why We\" join ada",
            ),
            (
                "new bob book Moby Dick join adda",
                "no node named adda; if that belongs to the title, write new bob book \"Moby Dick join adda\"",
            ),
            (
                "book ada Dune at 5s",
                "book ada \"Dune at 5s\", or at 5s book ada \"Dune\"",
            ),
            (
                "book ada Dune join grace",
                "book ada \"Dune join grace\", or book ada \"Dune\"",
            ),
            (
                "book ada Moby Dick # long",
                "book ada \"Moby Dick # long\", or book ada \"Moby Dick\" # long",
            ),
            (
                "new bob book Come Join Us",
                "write new bob book \"Come Join Us\"",
            ),
            (
                "new bob book Moby Dick join ada at 5s",
                "or at 5s new bob book \"Moby Dick\" join ada",
            ),
            (
                "new bob book Dune join ada, grace",
                "new bob book \"Dune join ada, grace\", or new bob book \"Dune\" join ada",
            ),
        ] {
            let why = taken(typed).expect_err(typed);
            assert!(why.ends_with(both), "{why}");
        }
    }

    #[test]
    fn a_semicolon_in_a_title_gets_the_advice_to_use_quotes() {
        let cuts = |text| split_titles(text, |word| word.eq_ignore_ascii_case("show"));
        for (text, is_refused, whole) in [
            (
                "new ada\nbook ada Catch; Show",
                true,
                "book ada \"Catch; Show\"",
            ),
            (
                "new ada\nbook ada Moby Dick; or, The Whale; run 1s",
                true,
                "book ada \"Moby Dick; or, The Whale\"",
            ),
            (
                "new ada\nbook ada Live; Love; Laugh",
                true,
                "book ada \"Live; Love; Laugh\"",
            ),
            (
                "new ada\nbook ada Beowulf; An Epic",
                true,
                "book ada \"Beowulf; An Epic\"",
            ),
            (
                "new ada\nnew bob book Walden; or, Life join ada",
                true,
                "new bob book \"Walden; or, Life\" join ada",
            ),
            (
                "new ada\nbook ada Dracula; New Edition",
                false,
                "book ada \"Dracula; New Edition\"",
            ),
        ] {
            let [cut] = &cuts(text)[..] else {
                panic!("{text}")
            };
            assert_eq!((cut.line, cut.is_refused), (2, is_refused), "{text}");
            assert!(cut.advice.ends_with(whole), "{}", cut.advice);
        }

        for text in [
            "book ada Dune; run 5s",
            "book ada Dune; run 5x",
            "book ada Dune; add bob",
            "book ada Dune; show",
            "book ada Moby Dick; kil tod",
            "book ada \"Dune\"; or",
            "book ada Dune\nor",
            "kill ada; or",
            "book ada Dune;",
        ] {
            assert_eq!(cuts(text), [], "{text}");
        }
    }
}
