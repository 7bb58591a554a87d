//! A person, as the lessons and the picture of the room draw them. All shapes are centred on the origin.

use yew::prelude::*;

use super::lucide;
use crate::analysis::snapshot::Status;
use crate::draw::geometry::{Size, px};

/// A rectangle with round corners.
pub(crate) fn rounded_rect(class: &'static str, (width, height): Size, radius: f64) -> Html {
    html! {
        <rect {class} x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(radius)} />
    }
}

/// A line around a person of that size.
pub(crate) fn outline(class: &'static str, (width, height): Size, gap: f64) -> Html {
    rounded_rect(
        class,
        (width + 2.0 * gap, height + 2.0 * gap),
        height / 2.0 + gap,
    )
}

/// A pill with a name, or a dot without one. `corner` is the radius of its corners, relative to its height.
pub(crate) fn body(size @ (width, height): Size, corner: f64, name: &str, status: Status) -> Html {
    /// The size of an icon's drawing.
    const ICON_SIZE: f64 = 24.0;
    let icon = match status {
        Status::Up => None,
        Status::Frozen => Some(lucide::SNOWFLAKE),
        Status::Dead => Some(lucide::X),
    };

    // The badge fills a dot, and sits on the round end of a pill, where no letter is.
    let (x, y, scale) = if name.is_empty() {
        (0.0, 0.0, height * 0.8 / ICON_SIZE)
    } else {
        (
            width / 2.0 - height * 0.08,
            -height * 0.33,
            height * 0.45 / ICON_SIZE,
        )
    };
    html! {
        <>
            { rounded_rect("disc", size, height * corner) }
            if !name.is_empty() { <text translate="no" class="name inside">{ name }</text> }
            if let Some(icon) = icon {
                <g
                    class="status-badge"
                    transform={format!("translate({} {}) scale({scale:.2}) translate(-12 -12)", px(x), px(y))}
                >
                    <circle cx="12" cy="12" r="15" />
                    <path d={icon} />
                </g>
            }
        </>
    }
}
