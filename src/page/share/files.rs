//! The files that the page saves, and their names.

use crate::draw::svg::Svg;
use crate::page::env::Effect;
use crate::page::share::action::{FileKind, Format};

/// What a file is made from.
pub(crate) enum Content {
    Text(String),
    Picture(Svg),
}

/// Returns the effect that saves a file under a name like the run's title.
pub(crate) fn download(kind: FileKind, title: &str, content: Content) -> Effect {
    let plain = |c: char| if c.is_alphanumeric() { c } else { '-' };
    let slug: String = title.to_lowercase().chars().map(plain).take(60).collect();
    let slug = match slug.trim_matches('-') {
        "" => "run",
        slug => slug,
    };
    let (ending, media_type) = kind.ending();
    let name = format!("{slug}{}.{ending}", kind.part());

    match content {
        Content::Picture(sheet) if matches!(kind, FileKind::Picture(_, Format::Png)) => {
            Effect::DownloadPng {
                name,
                svg: sheet.svg(),
                size: sheet.pixels(),
            }
        }
        Content::Picture(sheet) => Effect::Download {
            name,
            media_type,
            text: sheet.svg(),
        },
        Content::Text(text) => Effect::Download {
            name,
            media_type,
            text,
        },
    }
}

/// Returns the clause that reports a download. The browser does not say whether it has saved the file, and a frame may forbid that.
pub(crate) fn saving_in_words(name: &str, is_in_frame: bool) -> String {
    let advice = if is_in_frame {
        "; if this frame blocks it, open the page in a tab of its own"
    } else {
        ""
    };
    format!("asked the browser to save {name}{advice}")
}
