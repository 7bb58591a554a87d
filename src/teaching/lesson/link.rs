//! Links that contain a lesson or an exercise.
//!
//! A link is `lesson.2.`, the file in URL-safe base64, a dot and a checksum. The first version was `lesson.` and the file alone.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

use super::{Lesson, is_lesson};
use crate::scenario::link::checksum;
use crate::teaching::exercise::{Exercise, is_exercise};

/// The beginning of a link to a lesson or an exercise.
pub const LINK: &str = "lesson.";
/// The version that is written.
const VERSION: u32 = 2;

const CUT: &str = "the link to this lesson is cut off; copy it whole";
const DAMAGED: &str = "the link to this lesson is cut off or damaged; copy it again, whole";
const MAY_BE_CUT: &str =
    "the link ends in the middle of a line, so a part may be missing; copy it again, whole";

/// Returns a file as it is written in a link, after the link's [beginning](LINK).
#[must_use]
pub fn link_of_text(text: &str) -> String {
    let sum = checksum(VERSION, text);
    format!("{VERSION}.{}.{sum}", BASE64.encode(text))
}

/// Returns the file in a link, without the link's [beginning](LINK).
///
/// # Errors
/// One sentence if the link is cut off, damaged, or of a later version.
pub fn text_of_link(link: &str) -> Result<String, String> {
    let decoded = |payload: &str| {
        let bytes = BASE64.decode(payload).ok();
        let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
        text.ok_or(DAMAGED)
    };
    let Some((version, rest)) = link.split_once('.') else {
        return match link {
            "" => Err(CUT.to_owned()),
            _ => Ok(decoded(link)?),
        };
    };
    match version.parse::<u32>() {
        Ok(VERSION) => {}
        Ok(later) if later > VERSION => {
            return Err(format!(
                "the link to this lesson has version {later}, and this Watercooler reads versions up to {VERSION}; \
                 reload the page, or ask for the file"
            ));
        }
        _ => return Err(DAMAGED.to_owned()),
    }
    let (payload, sum) = rest.split_once('.').ok_or(CUT)?;
    let text = Some(decoded(payload)?).filter(|text| checksum(VERSION, text) == sum);
    Ok(text.ok_or(DAMAGED)?)
}

/// Returns the lesson or the exercise in a link as a file, and a warning if it looks shortened.
///
/// Links of the first version have no checksum. Those that the page wrote end with a line break; others may have been made from a file
/// without one, so they open with the warning.
#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub(crate) fn file_of_link(link: &str) -> Result<(String, Option<&'static str>), String> {
    let text = text_of_link(link)?;
    let read = if is_exercise(&text) {
        Exercise::read(&text).map(drop)
    } else if is_lesson(&text) {
        Lesson::read_all(&text).map(drop)
    } else {
        Err("it contains neither a lesson nor an exercise".to_owned())
    };
    let has_checksum = link.contains('.');
    match read {
        Ok(()) if has_checksum || text.ends_with('\n') => Ok((text, None)),
        Ok(()) => Ok((text, Some(MAY_BE_CUT))),
        Err(why) if has_checksum => Err(format!("the link to this lesson cannot be opened: {why}")),
        Err(why) => Err(format!(
            "the link to this lesson may be cut off: {why}; copy it again, whole"
        )),
    }
}

#[cfg(test)]
mod tests;
