//! Writes comma-separated values (RFC 4180, with lines that end in `\n`) that are safe in spreadsheets and terminals.

use super::text::printable;

/// The beginning of a file for a spreadsheet. Without it, Excel garbles accents.
pub(crate) const BYTE_ORDER_MARK: &str = "\u{feff}";
/// The characters with which a formula begins, also in their wide forms.
const FORMULA_SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// Puts an apostrophe before a text that a spreadsheet would compute; a negative number stays a number.
fn guarded(text: &str) -> String {
    let is_negative = text.starts_with('-') && text.parse().is_ok_and(f64::is_finite);
    let start = text.trim_start_matches(|it: char| it == '"' || it.is_whitespace());
    if start.starts_with(FORMULA_SIGNS) && !is_negative {
        format!("'{text}")
    } else {
        text.to_owned()
    }
}

/// Writes a cell on one line. Some spreadsheets begin a new cell at each semicolon.
fn cell(text: &str) -> String {
    let parts: Vec<String> = printable(text).split(';').map(guarded).collect();
    let text = parts.join(";");
    if text.contains([',', '"']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}

/// Writes some cells of a row, without the end of the line.
pub(crate) fn cells(cells: &[impl AsRef<str>]) -> String {
    let cells: Vec<String> = cells.iter().map(|text| cell(text.as_ref())).collect();
    cells.join(",")
}

/// Writes a row.
pub(crate) fn row(texts: &[impl AsRef<str>]) -> String {
    cells(texts) + "\n"
}

/// Writes a heading and the rows below it.
pub(crate) fn table(heading: &[&str], rows: impl Iterator<Item = impl AsRef<[String]>>) -> String {
    rows.fold(row(heading), |text, cells| text + &row(cells.as_ref()))
}

/// Returns whether a text begins with these headings, also after a spreadsheet has saved it.
pub(crate) fn begins_with(text: &str, headings: &[&str]) -> bool {
    let cells = text
        .split([',', ';', '\t'])
        .map(|cell| cell.trim_matches('"'));
    cells.take(headings.len()).eq(headings.iter().copied())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_stay_texts_and_numbers_stay_numbers() {
        for (text, written) in [
            ("", ""),
            ("Catch-22 = 1", "Catch-22 = 1"),
            ("War, \"and\" Peace", "\"War, \"\"and\"\" Peace\""),
            ("two\r\nlines\u{1b}[0m", "two  lines [0m"),
            ("=1+1", "'=1+1"),
            ("+1", "'+1"),
            ("-1+1", "'-1+1"),
            ("-inf", "'-inf"),
            ("@SUM(1,2)", "\"'@SUM(1,2)\""),
            ("\t=1", "' =1"),
            ("\u{200b}=1", "'=1"),
            ("＝1", "'＝1"),
            ("x;=1+1", "x;'=1+1"),
            ("a; @b;c", "a;' @b;c"),
            ("x;\"=1", "\"x;'\"\"=1\""),
            ("-3", "-3"),
            ("-0.25", "-0.25"),
            ("-1e-7", "-1e-7"),
        ] {
            assert_eq!(cell(text), written, "{text:?}");
        }
    }

    #[test]
    fn a_table_has_a_heading_and_a_line_for_each_row() {
        let rows = [["1", ""], ["=2", "x"]].map(|row| row.map(str::to_owned));
        assert_eq!(table(&["a", "b"], rows.iter()), "a,b\n1,\n'=2,x\n");
    }
}
