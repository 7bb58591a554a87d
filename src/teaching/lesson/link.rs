//! Links that contain a lesson or an exercise.
//!
//! A link is `lesson.2.`, the file in URL-safe base64, a dot and a checksum. The first version was `lesson.` and the file alone.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

use super::lecture::{is_lecture, read_parts};
use crate::runs::link::checksum;
use crate::teaching::exercise::{Exercise, is_exercise};

/// The beginning of a link to a lesson or an exercise.
pub(crate) const LINK_PREFIX: &str = "lesson.";
/// The version that is written.
const VERSION: u32 = 2;

/// The error for a link that lacks a part.
const CUT_OFF_ERROR: &str = "the link to this lesson is cut off; copy it whole";
/// The error for a link that does not decode or does not match its checksum.
const DAMAGED_ERROR: &str = "the link to this lesson is cut off or damaged; copy it again, whole";
/// The warning for a link without a checksum that looks shortened.
const MAY_BE_CUT_WARNING: &str =
    "the link ends in the middle of a line, so a part may be missing; copy it again, whole";

/// Encodes the text of a file for a link, without the link's [beginning](LINK_PREFIX).
pub(crate) fn encode_link_body(text: &str) -> String {
    let text_checksum = checksum(VERSION, text);
    format!("{VERSION}.{}.{text_checksum}", BASE64.encode(text))
}

/// Decodes the text of the file in a link, which is given without its [beginning](LINK_PREFIX).
///
/// # Errors
/// One sentence if the link is cut off, damaged, or of a later version.
pub(crate) fn decode_link_body(body: &str) -> Result<String, String> {
    let decode = |payload: &str| {
        let bytes = BASE64.decode(payload).ok();
        let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
        text.ok_or(DAMAGED_ERROR)
    };
    let Some((version, rest)) = body.split_once('.') else {
        // The first version.
        return match body {
            "" => Err(CUT_OFF_ERROR.to_owned()),
            _ => Ok(decode(body)?),
        };
    };
    match version.parse::<u32>() {
        Ok(VERSION) => {}
        Ok(later_version) if later_version > VERSION => {
            return Err(format!(
                "the link to this lesson has version {later_version}, and this Watercooler reads versions up to {VERSION}; \
                 reload the page, or ask for the file"
            ));
        }
        _ => return Err(DAMAGED_ERROR.to_owned()),
    }
    let (payload, expected_checksum) = rest.split_once('.').ok_or(CUT_OFF_ERROR)?;
    let text = decode(payload)?;
    if checksum(VERSION, &text) != expected_checksum {
        return Err(DAMAGED_ERROR.to_owned());
    }
    Ok(text)
}

/// Decodes a link like [`decode_link_body`], and checks that it holds a lesson or an exercise. Also returns a warning
/// if it looks shortened.
///
/// Links of the first version have no checksum. The files that the page put into them end with a line break; others may be made from a file
/// without one, so they open with the warning.
pub(crate) fn open_link_body(body: &str) -> Result<(String, Option<&'static str>), String> {
    let text = decode_link_body(body)?;
    let validation = if is_exercise(&text) {
        Exercise::read(&text).map(drop)
    } else if is_lecture(&text) {
        read_parts(&text).map(drop)
    } else {
        Err("it contains neither a lesson nor an exercise".to_owned())
    };
    // Base64 has no dots, so only a link with a version has one.
    let has_checksum = body.contains('.');
    match validation {
        Ok(()) if has_checksum || text.ends_with('\n') => Ok((text, None)),
        Ok(()) => Ok((text, Some(MAY_BE_CUT_WARNING))),
        Err(error) if has_checksum => {
            Err(format!("the link to this lesson cannot be opened: {error}"))
        }
        Err(error) => Err(format!(
            "the link to this lesson may be cut off: {error}; copy it again, whole"
        )),
    }
}

/// Returns whether a link has lessons or a lecture, and not an exercise or a run.
pub(crate) fn is_link_to_lessons(link: &str) -> bool {
    let text = link
        .strip_prefix(LINK_PREFIX)
        .and_then(|body| decode_link_body(body).ok());
    text.is_some_and(|text| !is_exercise(&text))
}

#[cfg(test)]
mod tests;
