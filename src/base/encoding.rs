//! Decoding of a file's bytes to text, the same in the page and in the terminal.
//!
//! Every file is read here: as UTF-8, as UTF-16 with a byte order mark, or else as Windows-1252. That last one is a guess, which could
//! change names, so it comes with a note.

use std::borrow::Cow;

use super::text::printable;

/// The text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    /// The text, without a byte order mark and with `\n` line endings.
    pub text: String,
    /// Notes on the encoding and on what was removed, a sentence without a full stop each; empty for plain UTF-8.
    pub notes: Vec<String>,
}

impl Text {
    /// Removes what is not part of the text: the byte order mark, `\r`, terminal colours and a Markdown fence.
    fn new(text: &str, note: Option<String>) -> Self {
        let mut text = Self {
            text: normalised(text),
            notes: note.into_iter().collect(),
        };
        text.remove_colours();
        text.remove_fence();
        text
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

/// The characters of the bytes 80 to 9F in Windows-1252, the encoding that files declared as ISO-8859-1 really use.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}',
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

/// Decodes the bytes of a file.
///
/// # Errors
/// One sentence if they are not text, or in an unknown encoding.
pub fn text(bytes: &[u8]) -> Result<Text, String> {
    if let Some((_, why)) = BINARY.iter().find(|(mark, _)| bytes.starts_with(mark)) {
        return Err((*why).to_owned());
    }
    match bytes {
        [0xff, 0xfe, rest @ ..] => return utf_16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => return utf_16(rest, u16::from_be_bytes),
        _ => {}
    }
    if let Some(name) = declared(bytes).filter(|name| is_latin(name)) {
        let text: String = bytes.iter().map(|&byte| latin(byte)).collect();
        return Ok(Text::new(
            &text,
            Some(format!("it is in {name}, as it says")),
        ));
    }
    let (text, note) = match std::str::from_utf8(bytes) {
        Ok(text) => (Cow::Borrowed(text), None),
        Err(error) => {
            let before = &bytes[..error.valid_up_to()];
            let line = 1 + before.iter().filter(|&&byte| byte == b'\n').count();
            let is_binary = |byte: &u8| matches!(byte, 0..=8 | 0x0e..=0x19);
            if bytes.iter().any(is_binary) {
                return Err("this is not a text; save it again as plain text in UTF-8".to_owned());
            }
            if let Some(name) = declared(bytes).filter(|name| !name.eq_ignore_ascii_case("utf-8")) {
                let name = printable(name);
                return Err(format!(
                    "line {line}: the encoding {name} cannot be read; save it again as UTF-8"
                ));
            }
            let note = format!(
                "line {line} is not UTF-8, and was read as Windows-1252; if letters look wrong, save it again as UTF-8"
            );
            (Cow::Owned(utf_8_or_latin(bytes)), Some(note))
        }
    };
    if text.contains('\0') {
        let why = "this text contains zero bytes; save it again as UTF-8";
        return Err(why.to_owned());
    }
    Ok(Text::new(&text, note))
}

/// Decodes as Windows-1252 what is not UTF-8. A file that went through two editors has both.
fn utf_8_or_latin(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(|&byte| latin(byte)));
    }
    text
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<Text, String> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let units = pairs.iter().map(|&pair| unit(pair));
    let text: Result<String, _> = char::decode_utf16(units).collect();
    match text {
        Ok(text) if rest.is_empty() && !text.contains('\0') => {
            Ok(Text::new(&text, Some("it is in UTF-16".to_owned())))
        }
        _ => Err("this begins like UTF-16 but is not; save it again as UTF-8".to_owned()),
    }
}

/// Returns the encoding that an XML file declares.
fn declared(bytes: &[u8]) -> Option<&str> {
    let begin = &bytes[..bytes.len().min(200)];
    let begin = begin.trim_ascii_start().strip_prefix(b"<?xml")?;
    let end = begin.iter().position(|&byte| byte == b'>')?;
    let (_, value) = std::str::from_utf8(&begin[..end])
        .ok()?
        .split_once("encoding")?;
    let value = value.trim_start().strip_prefix('=')?.trim_start();
    value.get(1..)?.split(['"', '\'']).next()
}

fn is_latin(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    matches!(
        &*name,
        "iso-8859-1"
            | "iso8859-1"
            | "iso_8859-1"
            | "latin1"
            | "latin-1"
            | "windows-1252"
            | "cp1252"
    )
}

fn latin(byte: u8) -> char {
    match byte {
        0x80..0xa0 => WINDOWS_1252[usize::from(byte) - 0x80],
        _ => char::from(byte),
    }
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
            let note = Some("it is in UTF-16".to_owned());
            let little = wide(&lines, [0xff, 0xfe], u16::to_le_bytes);
            assert_eq!(read(&little), (plain.to_owned(), note.clone()));
            let big = wide(&lines, [0xfe, 0xff], u16::to_be_bytes);
            assert_eq!(read(&big), (plain.to_owned(), note));
        }
        assert_eq!(read(b""), (String::new(), None));
    }

    #[test]
    fn the_declared_encoding_of_an_xml_file_is_used() {
        for name in ["ISO-8859-1", "windows-1252", "latin1"] {
            let bytes = [
                format!("<?xml version='1.0' encoding='{name}'?>").as_bytes(),
                b"<a>Jos\xe9 \x80 \xc3\xa9</a>",
            ]
            .concat();
            let (text, note) = read(&bytes);
            assert!(text.ends_with("<a>José € Ã©</a>"), "{text}");
            assert_eq!(note, Some(format!("it is in {name}, as it says")));
        }
        let utf_8 = "<?xml version=\"1.0\" encoding=\"utf-8\"?><a>é</a>";
        assert_eq!(read(utf_8.as_bytes()), (utf_8.to_owned(), None));
    }

    #[test]
    fn bytes_that_are_not_utf_8_are_read_as_windows_1252_with_a_note() {
        let (text, note) = read(b"// Zo\xc3\xab\r\n// J\xfcrgen \x96 5 \x80\r\n");
        assert_eq!(text, "// Zoë\n// Jürgen – 5 €\n");
        let says = "line 2 is not UTF-8, and was read as Windows-1252;";
        assert!(note.is_some_and(|note| note.starts_with(says)));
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
                b"<?xml version='1.0' encoding='Shift_JIS'?>\n<a>\x83</a>",
                "line 2: the encoding Shift_JIS cannot be read; save it again as UTF-8",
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
                "this begins like UTF-16 but is not; save it again as UTF-8",
            ),
            (
                &half,
                "this begins like UTF-16 but is not; save it again as UTF-8",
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
