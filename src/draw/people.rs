//! The colour of each person: the same on the cards and in the picture.

use std::cmp::Reverse;
use std::ops::Range;
use std::rc::Rc;

use super::geometry::width_of;
use super::layout::LARGE_TEXT;
use crate::base::sort;
use crate::message::NodeId;

/// The number of colours. The style sheet has `--person-0` and the following ones.
pub(crate) const COLOURS: usize = 12;

/// The port that has the first colour: the first one that nodes are given.
const FIRST_PORT: usize = 8001;

/// Returns the colour of the node on a port, if no other node has taken it.
pub(crate) fn own_colour(port: u16) -> usize {
    (usize::from(port) + COLOURS - FIRST_PORT % COLOURS) % COLOURS
}

/// Returns the colours of the nodes on these ports, given in order of creation.
///
/// A colour follows from the port, so it stays when others come and go. No colour is used twice while one is free.
pub(crate) fn colours(ports: impl Iterator<Item = u16>) -> Vec<usize> {
    let mut is_taken = [false; COLOURS];
    let colour = |port| {
        let preferred = own_colour(port);
        let mut others = (preferred..preferred + COLOURS).map(|colour| colour % COLOURS);
        let colour = others
            .find(|colour| !is_taken[*colour])
            .unwrap_or(preferred);
        is_taken[colour] = true;
        colour
    };
    ports.map(colour).collect()
}

/// Returns the CSS class of a colour.
pub(crate) fn colour_class(colour: usize) -> String {
    format!("person-{colour}")
}

/// The colours of the nodes in a room, for views that know only their ids.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Colours(Rc<[(NodeId, usize)]>);

impl Colours {
    /// Returns the colours of nodes that are given in order of creation. In a large room they would tell nobody apart, so it has none.
    pub(crate) fn of(nodes: impl ExactSizeIterator<Item = (NodeId, u16)> + Clone) -> Self {
        if nodes.len() > 2 * COLOURS {
            return Self::default();
        }
        let colours = colours(nodes.clone().map(|(_, port)| port));
        Self(nodes.map(|(id, _)| id).zip(colours).collect())
    }

    pub(crate) fn of_ids(ids: &[NodeId]) -> Self {
        Self::of(ids.iter().map(|id| (*id, id.port().unwrap_or_default())))
    }

    /// Returns the CSS class of a node's colour.
    pub(crate) fn class(&self, node: NodeId) -> Option<String> {
        let found = self.0.iter().find(|(id, _)| *id == node);
        found.map(|(_, colour)| colour_class(*colour))
    }
}

/// Returns the first letter of a name, as a capital.
pub(crate) fn initial(name: &str) -> String {
    name.chars().take(1).flat_map(char::to_uppercase).collect()
}

/// Returns a text of at most so many letters, with an ellipsis if it was longer.
pub(crate) fn shortened(text: &str, letters: usize) -> String {
    match text.chars().nth(letters) {
        None => text.to_owned(),
        Some(_) => text.chars().take(letters - 1).chain(['…']).collect(),
    }
}

/// Returns the places in a text that name a person, in order, each with the index of the name.
pub(crate) fn mentions(text: &str, names: &[&str]) -> Vec<(Range<usize>, usize)> {
    /// Names that are common words too. Like those of a single letter, they count only with a capital.
    const WORDS: [&str; 8] = [
        "will", "may", "mark", "bill", "hope", "grace", "new", "other",
    ];
    let is_of_word = |c: char| c.is_alphanumeric() || c == '-' || c == '_';
    let mut found = Vec::new();
    let mut start = 0;
    for piece in text.split_inclusive(|c| !is_of_word(c)) {
        let word = piece.trim_end_matches(|c| !is_of_word(c));
        let is_common = WORDS.contains(&word) || word.len() == 1 && word.to_lowercase() == word;
        let lower = word.to_lowercase();
        let person = names.iter().position(|name| name.to_lowercase() == lower);
        let person = person.filter(|_| !is_common);
        found.extend(person.map(|person| (start..start + word.len(), person)));
        start += piece.len();
    }
    found
}

/// A name or a title in a text.
pub(crate) struct ProperName {
    pub range: Range<usize>,
    pub is_title: bool,
}

/// Returns where a text has names of people and titles of books, in order. Of two that overlap, the first or else the longer one counts.
pub(crate) fn proper_names<'a>(
    text: &str,
    names: &[&str],
    titles: impl Iterator<Item = &'a str>,
) -> Vec<ProperName> {
    let is_whole = |range: &Range<usize>| {
        !text[..range.start].ends_with(char::is_alphanumeric)
            && !text[range.end..].starts_with(char::is_alphanumeric)
    };
    let books = titles
        .flat_map(|title| text.match_indices(title))
        .map(|(start, title)| start..start + title.len());
    let books = books.filter(is_whole).map(|range| ProperName {
        range,
        is_title: true,
    });
    let people = mentions(text, names)
        .into_iter()
        .map(|(range, _)| ProperName {
            range,
            is_title: false,
        });

    let mut found: Vec<_> = people.chain(books).collect();
    sort::sort_by_key(&mut found, |name| {
        (name.range.start, Reverse(name.range.end))
    });
    found.dedup_by(|later, earlier| later.range.start < earlier.range.end);
    found
}

/// The most letters of a name in the picture.
pub(crate) const NAME_CHARS_MAX: usize = 12;
/// A title of up to so many letters is never cut.
pub(crate) const WHOLE_TITLE_LETTERS: usize = 18;

/// Returns a name as the picture has it. A long one keeps its end, which may be all that tells it from another.
pub(crate) fn name_in_picture(name: &str) -> String {
    const END_LETTERS: usize = 3;
    let count = name.chars().count();
    if count <= NAME_CHARS_MAX {
        return name.to_owned();
    }
    // A number that the end would push out tells more than a common suffix, as in `consul-01-dc1`.
    let mut pushed_out = name
        .chars()
        .skip(NAME_CHARS_MAX - END_LETTERS - 1)
        .take(END_LETTERS);
    let ends_in_number = name.chars().rev().take(2).all(|c| c.is_ascii_digit());
    if pushed_out.any(|c| c.is_ascii_digit()) && !ends_in_number {
        return shortened(name, NAME_CHARS_MAX);
    }

    let end: String = name.chars().skip(count - END_LETTERS).collect();
    shortened(name, NAME_CHARS_MAX - END_LETTERS) + &end
}

/// Returns the width of a name in the picture with the space around it, in CSS pixels at the default text size.
pub(crate) fn name_width(name: &str) -> f64 {
    width_of(&name_in_picture(name)) * 14.0 + 6.0
}

/// Returns the size of names for a text size: the style sheet enlarges them further on a projector.
pub(crate) fn name_scale(text: f64) -> f64 {
    if text >= LARGE_TEXT {
        text * 8.0 / 7.0
    } else {
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(ports: &[u16]) -> Vec<usize> {
        colours(ports.iter().copied())
    }

    #[test]
    fn names_and_titles_are_found_whole_and_once() {
        let text = "Jane has Jane Eyre, Grace's Dune, and no Dunes in the grace period.";
        let found = proper_names(
            text,
            &["grace", "jane"],
            ["Dune", "Jane Eyre", "Dune"].into_iter(),
        );

        let words: Vec<_> = found
            .into_iter()
            .map(|name| (&text[name.range], name.is_title))
            .collect();
        assert_eq!(
            words,
            [
                ("Jane", false),
                ("Jane Eyre", true),
                ("Grace", false),
                ("Dune", true)
            ]
        );
    }

    #[test]
    fn a_text_names_people_by_whole_words() {
        let names = ["ada", "will", "a", "node-1", "émile"];
        let text = "Ada's news will reach a Nevada node-12, Will, node-1 and Émile.";
        let found = mentions(text, &names).into_iter();
        let found: Vec<_> = found.map(|(place, at)| (&text[place], at)).collect();
        assert_eq!(
            found,
            [("Ada", 0), ("Will", 1), ("node-1", 3), ("Émile", 4)]
        );
    }

    #[test]
    fn a_colour_stays_when_others_come_and_go() {
        assert_eq!(of(&[8001, 8002, 8003]), [0, 1, 2]);
        assert_eq!(of(&[8001, 8003, 8004]), [0, 2, 3]);
    }

    #[test]
    fn colours_repeat_only_when_all_are_taken() {
        assert_eq!(of(&[8001, 8002, 81]), [0, 1, 2]);
        assert_eq!(colours(8001..=8014)[10..], [10, 11, 0, 1]);
    }

    #[test]
    fn the_style_sheet_has_every_colour_in_both_themes() {
        let css = include_str!("../../static/styles/cards.css");
        for colour in 0..COLOURS {
            assert_eq!(css.matches(&format!("--person-{colour}: #")).count(), 2);
            assert!(css.contains(&format!(".{} ", colour_class(colour))));
        }
    }

    #[test]
    fn long_names_that_differ_at_their_ends_differ_in_the_picture() {
        assert_eq!(
            ["Maximiliana-Rose", "Maximiliana-Jane", "rabindranath"].map(name_in_picture),
            ["Maximili…ose", "Maximili…ane", "rabindranath"]
        );
    }

    #[test]
    fn long_names_keep_their_numbers_in_the_picture() {
        assert_eq!(
            ["consul-01-dc1", "server-101-east", "ip-10-0-12-101"].map(name_in_picture),
            ["consul-01-d…", "server-101-…", "ip-10-0-…101"]
        );
    }
}
