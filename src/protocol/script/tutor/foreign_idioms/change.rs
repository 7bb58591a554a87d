//! A change that *Apply* makes.

use std::ops::Range;

/// A replacement in the text of a script.
pub(crate) struct TextEdit {
    /// As JavaScript counts.
    pub(crate) utf16_offset: usize,
    pub(crate) old: String,
    pub(crate) new: String,
    /// Whether it only adds a [note](super::notes). Those come last.
    pub(crate) is_note: bool,
    #[cfg(all(test, not(target_arch = "wasm32")))]
    pub(super) row_index: usize,
}

impl TextEdit {
    /// Replaces some bytes of a text.
    pub(super) fn make(text: &mut String, range: Range<usize>, new: String) -> Self {
        let utf16_offset = text[..range.start].encode_utf16().count();
        let old = text[range.clone()].to_owned();
        text.replace_range(range, &new);
        Self {
            utf16_offset,
            old,
            new,
            is_note: false,
            #[cfg(all(test, not(target_arch = "wasm32")))]
            row_index: 0,
        }
    }
}
