//! Recognises the content of a table's field: a number, other data, or a name.

/// Returns whether a field is a number in any common spelling: `3`, `-0.5`, `0,5`, `1e-3`, `12%`.
pub(super) fn is_number(field: &str) -> bool {
    let field = field.strip_suffix('%').unwrap_or(field).trim_end();
    let is_begin = |c: char| c.is_ascii_digit() || matches!(c, '+' | '-' | '.' | ',');
    if !field.starts_with(is_begin) {
        return false;
    }
    let with_points = field.replace(',', ".");
    with_points.parse::<f64>().is_ok()
        || field
            .chars()
            .all(|c| c.is_ascii_digit() || matches!(c, '.' | ','))
            && field.starts_with(|c: char| c.is_ascii_digit())
}

/// Returns whether a field is a whole number.
pub(super) fn is_whole(field: &str) -> bool {
    field.parse::<i64>().is_ok()
}

/// Returns whether a field is data and not a name: empty, a number, a date, a truth value or a
/// dictionary.
pub(super) fn is_data(field: &str) -> bool {
    let is_date = || {
        field.starts_with(|c: char| c.is_ascii_digit())
            && field.chars().all(|c| {
                c.is_ascii_digit() || matches!(c, '-' | '/' | ':' | '.' | ' ' | 'T' | 'Z' | '+')
            })
    };
    let words = ["true", "false", "na", "nan", "null", "none", "inf"];
    field.is_empty()
        || field.starts_with('{')
        || words.iter().any(|word| field.eq_ignore_ascii_case(word))
        || is_number(field)
        || is_date()
}
