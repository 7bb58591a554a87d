//! Decoding of a file's bytes to text, the same in the page and in the terminal.
//!
//! Every file is read here. `chardetng` finds its encoding, and `encoding_rs` decodes it.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};

/// The domain from which the detector is told that a file comes. Without a Western one it takes short files for Baltic or Central European
/// ones, and Anaïs becomes Anaļs. A name picks the room of a homework, so that would cost marks.
const WESTERN_DOMAIN: &[u8] = b"fr";

/// The text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Text {
    /// The text, without a byte order mark and with `\n` line endings.
    pub text: String,
    /// The name of the encoding if that is a guess: the file is not UTF-8, and has no byte order mark.
    pub guessed: Option<&'static str>,
    /// Notes on what was removed, a sentence without a full stop each.
    pub notes: Vec<String>,
}

impl Text {
    /// Removes what is not part of the text: the byte order mark, `\r`, terminal colours and a Markdown fence.
    fn new(text: &str, guessed: Option<&'static str>) -> Self {
        let mut text = Self {
            text: normalised(text),
            guessed,
            notes: Vec::new(),
        };
        text.remove_colours();
        text.remove_fence();
        text
    }

    /// Returns the sentence that names a guessed encoding, without a full stop.
    pub(crate) fn guess_note(&self) -> Option<String> {
        let name = self.guessed?;
        Some(format!(
            "it is not in UTF-8, and was read as {name}; if letters look wrong, save it again as UTF-8"
        ))
    }

    fn remove_colours(&mut self) {
        const BEGIN: &str = "\u{1b}[";
        if !self.text.contains(BEGIN) {
            return;
        }
        let mut pieces = self.text.split(BEGIN);
        let mut bare = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            // An escape sequence: numbers, and a letter for the command.
            let rest = piece.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';');
            bare.push_str(
                rest.strip_prefix(|c: char| c.is_ascii_alphabetic())
                    .unwrap_or(rest),
            );
        }
        self.text = bare;
        self.notes
            .push("the colours of a terminal were left out".to_owned());
    }

    /// Blanks the fence lines around text copied from Markdown; all other lines keep their numbers.
    fn remove_fence(&mut self) {
        const FENCE: &str = "```";
        let begin = self.text.len() - self.text.trim_start().len();
        let end = self.text.trim_end().len();
        let inside = self
            .text
            .get(begin..end)
            .and_then(|text| text.strip_prefix(FENCE));
        let inside = inside.and_then(|text| text.strip_suffix(FENCE)?.split_once('\n'));
        if let Some((language, inside)) = inside
            && inside.trim_end_matches([' ', '\t']).ends_with('\n')
            && !language.contains('`')
            && !inside.contains(FENCE)
        {
            self.text = format!("{}\n{inside}", &self.text[..begin]);
            self.notes
                .push("the three backquotes around it were left out".to_owned());
        }
    }
}

/// The first bytes of binary files, and the error for each.
const BINARY: &[(&[u8], &str)] = &[
    (
        b"PK\x03\x04",
        "this is a ZIP archive and not a text; unpack it, or, if it is a spreadsheet, save that as CSV UTF-8",
    ),
    (
        b"\x1f\x8b",
        "this is packed with gzip and not a text; unpack it first",
    ),
    (
        b"BZh",
        "this is packed with bzip2 and not a text; unpack it first",
    ),
    (
        b"\xfd7zXZ",
        "this is packed with xz and not a text; unpack it first",
    ),
    (
        b"\xd0\xcf\x11\xe0",
        "this is an Excel or Word file of the old kind and not a text; save it as CSV UTF-8",
    ),
    (
        b"%PDF",
        "this is a PDF and not a text; save what is in it as a text",
    ),
    (
        b"{\\rtf",
        "this is rich text (RTF); save it again as plain text",
    ),
];

/// Decodes the bytes of a file.
///
/// # Errors
/// One sentence if they are not text.
pub(crate) fn text(bytes: &[u8]) -> Result<Text, String> {
    if let Some((_, why)) = BINARY.iter().find(|(mark, _)| bytes.starts_with(mark)) {
        return Err((*why).to_owned());
    }

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let detected = detector.guess(Some(WESTERN_DOMAIN), Utf8Detection::Allow);
    // A byte order mark overrules the detector.
    let (text, encoding, is_malformed) = detected.decode(bytes);
    let name = encoding.name();
    let is_guess = encoding != UTF_8 && Encoding::for_bom(bytes).is_none();

    // Any bytes are a text in some encoding, but no such text has these characters.
    if is_guess && text.contains(|c| matches!(c, '\0'..='\u{8}' | '\u{e}'..='\u{19}')) {
        return Err("this is not a text; save it again as plain text in UTF-8".to_owned());
    }
    if is_malformed {
        return Err(format!(
            "this begins like {name} but is not; save it again as UTF-8"
        ));
    }
    if text.contains('\0') {
        return Err("this text contains zero bytes; save it again as UTF-8".to_owned());
    }
    Ok(Text::new(&text, is_guess.then_some(name)))
}

/// Removes the byte order mark and normalises the line endings.
fn normalised(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n")
    } else {
        text.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn read(bytes: &[u8]) -> (String, Option<String>) {
        let read = text(bytes).expect("a text");
        assert!(read.notes.len() < 2, "{:?}", read.notes);
        assert_eq!(read.guessed, None);
        (read.text, read.notes.into_iter().next())
    }

    fn wide(text: &str, mark: [u8; 2], bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        let rest = text.encode_utf16().flat_map(bytes);
        mark.into_iter().chain(rest).collect()
    }

    #[test]
    fn the_encoding_and_the_line_ends_do_not_change_a_text() {
        let plain = "José,Ana\n☕ 🂡,b\n";
        for lines in [
            plain.to_owned(),
            plain.replace('\n', "\r\n"),
            plain.replace('\n', "\r"),
        ] {
            assert_eq!(read(lines.as_bytes()), (plain.to_owned(), None));
            let marked = format!("\u{feff}{lines}");
            assert_eq!(read(marked.as_bytes()), (plain.to_owned(), None));
            let little = wide(&lines, [0xff, 0xfe], u16::to_le_bytes);
            assert_eq!(read(&little), (plain.to_owned(), None));
            let big = wide(&lines, [0xfe, 0xff], u16::to_be_bytes);
            assert_eq!(read(&big), (plain.to_owned(), None));
        }
        assert_eq!(read(b""), (String::new(), None));
    }

    #[track_caller]
    fn assert_guessed(plain: &str, name: &str) {
        let encoding = Encoding::for_label(name.as_bytes()).expect(name);
        let read = text(&encoding.encode(plain).0).expect(plain);
        assert_eq!((&*read.text, read.guessed), (plain, Some(name)));
        assert!(read.guess_note().is_some_and(|note| note.contains(name)));
    }

    #[test]
    fn a_file_from_windows_is_read_in_any_script_and_names_the_guess() {
        for (plain, name) in [
            ("Ольга,Борис\nБорис,Пётр\n", "windows-1251"),
            ("Γιώργος,Ελένη\nΕλένη,Δημήτρης\n", "windows-1253"),
            ("王小明,李小红\n李小红,张伟\n张伟,刘洋\n", "GBK"),
            ("さくら,たろう\nたろう,はなこ\n", "Shift_JIS"),
            ("김민준,이서연\n이서연,박지훈\n", "EUC-KR"),
            ("// Jürgen – 5 €\n", "windows-1252"),
            ("// Jürgen\n\u{a0}fn on_timer() { }", "windows-1252"),
        ] {
            assert_guessed(plain, name);
        }
    }

    #[test]
    fn a_single_western_name_keeps_its_letters() {
        for name in [
            "Anaïs",
            "Zoë",
            "José",
            "Søren",
            "Åsa",
            "François",
            "Iñaki",
            "João",
            "Þór",
            "Hélène",
            "Jürgen",
            "Niccolò",
        ] {
            assert_guessed(&format!("name: {name}\n"), "windows-1252");
        }
    }

    #[test]
    fn additions_of_a_terminal_or_a_page_are_removed() {
        for (written, plain, note) in [
            (
                "\u{1b}[1;32mada\u{1b}[0m,tod\n",
                "ada,tod\n",
                Some("the colours of a terminal were left out"),
            ),
            (
                "```csv\nada,tod\n```\n",
                "\nada,tod\n",
                Some("the three backquotes around it were left out"),
            ),
            (
                "\n\n```\r\nkill ada\r\n```",
                "\n\n\nkill ada\n",
                Some("the three backquotes around it were left out"),
            ),
            (
                "```\na\n```\nand\n```\nb\n```",
                "```\na\n```\nand\n```\nb\n```",
                None,
            ),
            ("```", "```", None),
            ("``````", "``````", None),
        ] {
            assert_eq!(
                read(written.as_bytes()),
                (plain.to_owned(), note.map(str::to_owned)),
                "{written:?}"
            );
        }
    }

    #[test]
    fn a_binary_file_is_refused_with_its_format() {
        let odd = [0xff, 0xfe, b'a', 0, b'b'];
        let half = wide("a", [0xfe, 0xff], |_| [0xd8, 0x00]);
        let no_mark: Vec<u8> = wide("a,b", [0, b'x'], u16::to_be_bytes);
        for (bytes, why) in [
            (
                &b"\x89PNG\r\n\x1a\n\0\0"[..],
                "this is not a text; save it again as plain text in UTF-8",
            ),
            (
                b"{\\rtf1\\ansi fn on_timer()}",
                "this is rich text (RTF); save it again as plain text",
            ),
            (
                b"\xef\xbb\xbfZo\xc3\xab,J\xfcrgen",
                "this begins like UTF-8 but is not; save it again as UTF-8",
            ),
            (
                b"PK\x03\x04rest",
                "this is a ZIP archive and not a text; unpack it, or, if it is a spreadsheet, save that as CSV UTF-8",
            ),
            (
                b"\x1f\x8brest",
                "this is packed with gzip and not a text; unpack it first",
            ),
            (
                &odd,
                "this begins like UTF-16LE but is not; save it again as UTF-8",
            ),
            (
                &half,
                "this begins like UTF-16BE but is not; save it again as UTF-8",
            ),
            (
                &no_mark,
                "this text contains zero bytes; save it again as UTF-8",
            ),
        ] {
            assert_eq!(text(bytes), Err(why.to_owned()), "{bytes:?}");
        }
    }
}
