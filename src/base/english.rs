//! English for sentences: plurals, lists, large numbers and capitals.

use super::text::joined;

/// Joins a list: `a`, `a and b`, `a, b and c`, `a, b, c and 4 others`.
pub(crate) fn listed(items: &[String]) -> String {
    const SHOWN: usize = 4;
    match items {
        [] => "nobody".to_owned(),
        _ if items.len() <= SHOWN => joined(items, "and"),
        _ => {
            let shown = items[..SHOWN - 1].join(", ");
            format!("{shown} and {} others", items.len() - (SHOWN - 1))
        }
    }
}

/// Returns a number with its noun: `1 message`, `3 messages`, `1,298 messages`.
pub(crate) fn counted(n: u64, noun: &str) -> String {
    if n == 1 {
        return format!("1 {noun}");
    }
    format!("{} {noun}s", grouped(n))
}

/// Returns a number with the words for one and for other numbers: `1 message moves on`, `2 messages move on`.
pub(crate) fn plural(n: u64, one: &str, many: &str) -> String {
    format!("{} {}", grouped(n), if n == 1 { one } else { many })
}

/// Returns a number with a comma before every three digits.
pub(crate) fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut written = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            written.push(',');
        }
        written.push(digit);
    }
    written
}

/// Formats a share in percent, rounded down so that only a complete share is 100%.
pub(crate) fn percent(share: f64) -> String {
    format!("{}%", (share * 100.0).floor() as u32)
}

/// Returns a text with its first letter capitalised.
pub(crate) fn capital(text: &str) -> String {
    if text.starts_with(|c: char| !c.is_ascii() && c.is_alphabetic()) {
        return capital_beyond_ascii(text);
    }
    let mut sentence = text.to_owned();
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    sentence
}

/// Capitalises a first letter outside ASCII. This needs large Unicode tables and is rare, so it has its own function.
#[cold]
fn capital_beyond_ascii(text: &str) -> String {
    let mut chars = text.chars();
    let first = chars.next().map(|c| c.to_uppercase().to_string());
    format!("{}{}", first.unwrap_or_default(), chars.as_str())
}

/// Returns a text as a complete sentence: capitalised, with a full stop.
pub(crate) fn whole(text: &str) -> String {
    let dot = if text.ends_with(['.', '?']) { "" } else { "." };
    format!("{}{dot}", capital(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_has_one_mark_at_its_end() {
        let sentences = ["it ends", "it ends.", "does it end?"].map(whole);
        assert_eq!(sentences, ["It ends.", "It ends.", "Does it end?"]);
    }

    #[test]
    fn large_numbers_have_commas() {
        let written = [7, 999, 3_060, 1_234_567].map(grouped);
        assert_eq!(written, ["7", "999", "3,060", "1,234,567"]);
    }

    #[test]
    fn lists_and_counts_read_naturally() {
        let of = |n: usize| listed(&(0..n).map(|i| format!("n{i}")).collect::<Vec<_>>());
        assert_eq!(of(0), "nobody");
        assert_eq!(of(1), "n0");
        assert_eq!(of(2), "n0 and n1");
        assert_eq!(of(4), "n0, n1, n2 and n3");
        assert_eq!(of(9), "n0, n1, n2 and 6 others");
        assert_eq!(counted(1, "book"), "1 book");
        assert_eq!(counted(0, "book"), "0 books");
        assert_eq!(percent(0.999), "99%", "only all is all");
        assert_eq!(percent(1.0), "100%");
    }
}
