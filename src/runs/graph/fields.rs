//! Recognises the content of a table's field: a number, other data, or a name.

/// Returns whether a field is a number in any common spelling: `3`, `-0.5`, `0,5`, `1e-3`, `12%`.
pub(super) fn is_number(field: &str) -> bool {
    let field = field.strip_suffix('%').unwrap_or(field).trim_end();
    let is_begin = |c: char| c.is_ascii_digit() || matches!(c, '+' | '-' | '.' | ',');
    if !field.starts_with(is_begin) {
        return false;
    }
    field.replace(',', ".").parse::<f64>().is_ok() || consists_of_digits_and(field, ".,")
}

/// Returns whether a field begins with a digit, and has nothing but digits and these signs.
fn consists_of_digits_and(field: &str, signs: &str) -> bool {
    let is_part = |c: char| c.is_ascii_digit() || signs.contains(c);
    field.starts_with(|c: char| c.is_ascii_digit()) && field.chars().all(is_part)
}

/// Returns whether a field is a whole number.
pub(super) fn is_whole(field: &str) -> bool {
    field.parse::<i64>().is_ok()
}

/// Returns whether a field is data and not a name: empty, a number, a date, a truth value or a
/// dictionary.
pub(super) fn is_data(field: &str) -> bool {
    let is_date = || consists_of_digits_and(field, "-/:. TZ+");
    let words = ["true", "false", "na", "nan", "null", "none", "inf"];
    field.is_empty()
        || field.starts_with('{')
        || words.iter().any(|word| field.eq_ignore_ascii_case(word))
        || is_number(field)
        || is_date()
}
