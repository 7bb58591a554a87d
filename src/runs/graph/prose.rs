//! Finds text around a list that is meant for people: a title, an underline, a source.

use std::collections::BTreeSet;

use super::fields::{is_data, is_whole};
use super::separator::{SEPARATORS, arrow, bare, is_comment};

/// The most lines of such text at each end.
const LINES_MAX: usize = 10;
/// The fewest lines of a text in which it is searched for: a shorter one could be anything.
const LIST_MIN: usize = 3;
/// The most words of a line that is not taken for a title above lines of words.
const SHORT_MAX: usize = 2;

/// A line with content.
#[derive(Clone, Copy)]
pub(super) struct TextLine<'a> {
    /// Its number, counted from 1.
    pub(super) number: usize,
    /// The offset of its text.
    pub(super) start: usize,
    pub(super) text: &'a str,
}

/// Returns the lines with content.
pub(super) fn lines(text: &str) -> impl Iterator<Item = TextLine<'_>> {
    let mut at = 0;
    let numbered = (1..).zip(text.split('\n'));
    numbered.filter_map(move |(number, line)| {
        let start = at + line.len() - line.trim_start().len();
        at += line.len() + 1;
        let text = line.trim();
        (!is_comment(text)).then_some(TextLine {
            number,
            start,
            text,
        })
    })
}

/// The lines of text above and below a list.
pub(super) type Around<'a> = (Vec<TextLine<'a>>, Vec<TextLine<'a>>);

/// Finds the text around a list; none if the text is no list.
pub(super) fn find(text: &str) -> Around<'_> {
    // Commas may separate the names after a colon, but not the other way round.
    use Delimiter::{Arrow, Char, Colon};
    let [tab, semicolon, comma, bar] = SEPARATORS.map(Char);
    let signs = [Colon, tab, semicolon, comma, bar, Arrow];
    // These three lines rule it out for almost all lists, which saves reading the whole text.
    let mut last = text.rsplit('\n').map(str::trim);
    let last = last.find(|line| !is_comment(line));
    let ends = lines(text).take(2).map(|line| line.text).chain(last);
    let ends: Vec<&str> = ends.collect();
    let is_in_all = |sign: &Delimiter| ends.iter().all(|line| sign.is_in(line));
    let is_short = |line: &&str| words(line) <= SHORT_MAX && !signs.iter().any(|s| s.is_in(line));
    if signs.iter().any(is_in_all) || ends.iter().all(is_short) {
        return Default::default();
    }
    let lines: Vec<TextLine<'_>> = lines(text).collect();
    if lines.len() < LIST_MIN {
        return Default::default();
    }
    let sign = signs.into_iter().find(|sign| {
        let with = lines.iter().filter(|line| sign.is_in(line.text)).count();
        with > 1 && with * 2 >= lines.len()
    });
    match sign {
        Some(sign) => around(&lines, sign),
        None => around_words(&lines),
    }
}

/// The separator of a list.
#[derive(Clone, Copy)]
enum Delimiter {
    Char(char),
    Arrow,
    /// After the first name, with its neighbours behind it.
    Colon,
}

impl Delimiter {
    fn is_in(self, line: &str) -> bool {
        match self {
            // Spreadsheets fill up short rows with separators.
            Self::Char(c) => bare(line.trim_end_matches([c, ' '])).contains(c),
            Self::Arrow => arrow(line).is_some(),
            Self::Colon => names(line).is_some(),
        }
    }

    /// Returns the number of words in the longest name of a line.
    fn longest(self, line: &str) -> usize {
        match self {
            Self::Char(c) => {
                let mut is_quoted = false;
                let fields = line.split(|next| {
                    is_quoted ^= next == '"';
                    next == c && !is_quoted
                });
                fields.map(words).max().unwrap_or(0)
            }
            Self::Arrow => match arrow(line) {
                Some((at, width)) => words(&line[..at]).max(self.longest(&line[at + width..])),
                None => words(line),
            },
            Self::Colon => names(line).map_or(0, words),
        }
    }
}

/// Returns the text before the colon of a line like `ada: tod flo`.
fn names(line: &str) -> Option<&str> {
    let (name, rest) = line.split_once(':')?;
    rest.starts_with(' ').then_some(name)
}

fn words(text: &str) -> usize {
    text.split_whitespace().count()
}

/// Returns whether a line is an underline.
fn is_drawn(line: &str) -> bool {
    line.len() > 2 && line.chars().all(|c| "=-~*_".contains(c))
}

/// Finds the text around a list with separators: lines without a separator that are longer than any
/// name.
fn around<'a>(lines: &[TextLine<'a>], sign: Delimiter) -> Around<'a> {
    let is_in = |line: &TextLine<'_>| sign.is_in(line.text);
    let begin = lines.iter().position(is_in).unwrap_or(0);
    let end = lines.iter().rposition(is_in).map_or(0, |last| last + 1);
    let names = lines[begin..end].iter();
    let longest = names.map(|line| sign.longest(line.text)).max().unwrap_or(0);
    let is_prose = |line: &TextLine<'_>, least: usize| {
        let text = line.text.trim_end_matches([',', ';', '\t', ' ']);
        let count = words(text);
        is_drawn(text) || text.ends_with(':') || count >= least && count > longest
    };
    // A quoted field may begin in one line and end in another.
    let has_open_quote = |line: &TextLine<'_>| line.text.matches('"').count() % 2 == 1;
    let kept = |lines: &[TextLine<'a>], least: usize| {
        let mut kept = lines.to_vec();
        let is_list = lines.len() > LINES_MAX || lines.iter().any(has_open_quote);
        kept.retain(|line| !is_list && is_prose(line, least));
        kept
    };
    // Below a list a name of two words may be a node without links.
    (kept(&lines[..begin], 2), kept(&lines[end..], 3))
}

/// Finds the title of a list whose names only spaces separate: a line with more words than the others
/// and none in common with them, if the others have equal lengths or contain only names that have a line
/// of their own.
fn around_words<'a>(lines: &[TextLine<'a>]) -> Around<'a> {
    let is_drawn = |line: &&TextLine<'_>| is_drawn(line.text);
    let above = 1 + lines[1..].iter().take_while(is_drawn).count();
    let last = lines[lines.len() - 1];
    let others = &lines[..lines.len() - 1];
    if above < lines.len() && is_title(lines[0].text, &lines[above..]) {
        (lines[..above].to_vec(), Vec::new())
    } else if is_title(last.text, others) {
        (Vec::new(), vec![last])
    } else {
        Default::default()
    }
}

fn is_title(title: &str, list: &[TextLine<'_>]) -> bool {
    let has_sign = |line: &TextLine<'_>| line.text.contains(SEPARATORS) || line.text.contains('"');
    if list.iter().any(has_sign) || title.contains(['\t', ';', '|', '"']) {
        return false;
    }
    let lines = || list.iter().map(|line| line.text.split_whitespace());
    let known: BTreeSet<&str> = lines().flatten().collect();
    let heads: BTreeSet<&str> = lines().filter_map(|mut words| words.next()).collect();
    let width = lines().next().map_or(0, Iterator::count);
    let is_named = |name: &&str| heads.contains(name) || is_whole(name);
    let is_even = lines().all(|words| words.count() == width);
    let mut title_words = title.split_whitespace();
    list.len() >= LIST_MIN
        && width > 1
        && (is_even || known.iter().all(is_named))
        && words(title) > width.max(SHORT_MAX)
        && !title_words.clone().any(|word| known.contains(word))
        && !title_words.all(is_data)
}
