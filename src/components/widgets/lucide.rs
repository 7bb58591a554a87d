//! The icons of the page's controls, from Lucide (see `static/licenses.txt`): each is one path in a square of 24 units.

// Where an icon had several paths, `M0 0` returns to the origin before the relative move that begins the next.

use yew::prelude::*;

pub(crate) const ARROW_LEFT: &str = "m12 19-7-7 7-7M19 12H5";
pub(crate) const ARROW_RIGHT: &str = "M5 12h14M0 0m12 5 7 7-7 7";
pub(crate) const BOOK: &str =
    "M4 19.5v-15A2.5 2.5 0 0 1 6.5 2H19a1 1 0 0 1 1 1v18a1 1 0 0 1-1 1H6.5a1 1 0 0 1 0-5H20";
pub(crate) const BOOKMARK: &str = "M17 3a2 2 0 0 1 2 2v15a1 1 0 0 1-1.496.868l-4.512-2.578a2 2 0 0 0-1.984 0l-4.512 \
    2.578A1 1 0 0 1 5 20V5a2 2 0 0 1 2-2z";
pub(crate) const CHECK: &str = "M20 6 9 17l-5-5";
pub(crate) const CHEVRON_LEFT: &str = "m15 18-6-6 6-6";
pub(crate) const CHEVRON_RIGHT: &str = "m9 18 6-6-6-6";
pub(crate) const CIRCLE_HELP: &str =
    "M2 12a10 10 0 1 0 20 0a10 10 0 1 0 -20 0M9 9.5a3 2.5 0 0 1 6 0c0 2-2 2-3 3.5M12 17h.01";
pub(crate) const CLOCK: &str = "M2 12a10 10 0 1 0 20 0a10 10 0 1 0 -20 0M12 6v6l4 2";
pub(crate) const COPY: &str = "M10 8h10a2 2 0 0 1 2 2v10a2 2 0 0 1-2 2H10a2 2 0 0 1-2-2V10a2 2 0 0 1 2-2zM4 16c-1.1 \
    0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2";
pub(crate) const DICES: &str = "M4 10h8a2 2 0 0 1 2 2v8a2 2 0 0 1 -2 2h-8a2 2 0 0 1 -2 -2v-8a2 2 0 0 1 2 -2zM0 0m17.92 \
    14 3.5-3.5a2.24 2.24 0 0 0 0-3l-5-4.92a2.24 2.24 0 0 0-3 0L10 6M6 18h.01M10 14h.01M15 6h.01M18 9h.01";
pub(crate) const ELLIPSIS: &str = "M11 12a1 1 0 1 0 2 0a1 1 0 1 0 -2 0M18 12a1 1 0 1 0 2 0a1 1 0 1 0 -2 0M4 12a1 1 0 1 \
    0 2 0a1 1 0 1 0 -2 0";
pub(crate) const FLAME: &str =
    "M12 3q1 4 4 6.5t3 5.5a1 1 0 0 1-14 0 5 5 0 0 1 1-3 1 1 0 0 0 5 0c0-2-1.5-3-1.5-5q0-2 2.5-4";
pub(crate) const GIT_FORK: &str = "M9 18a3 3 0 1 0 6 0a3 3 0 1 0 -6 0M3 6a3 3 0 1 0 6 0a3 3 0 1 0 -6 0M15 6a3 3 0 1 0 \
    6 0a3 3 0 1 0 -6 0M18 9v2c0 .6-.4 1-1 1H7c-.6 0-1-.4-1-1V9M12 12v3";
pub(crate) const LINK: &str = "m11 6 1.5-1.5a5 5 0 0 1 8.415 3.51A5 5 0 0 1 19.5 11.5L18 13M0 0m13 18-1.5 1.5a5 5 0 0 \
    1-8.415-3.51A5 5 0 0 1 4.5 12.5L6 11M9 15l6-6";
pub(crate) const MAIL: &str = "m22 7-8.991 5.727a2 2 0 0 1-2.009 0L2 7M4 4h16a2 2 0 0 1 2 2v12a2 2 0 0 1-2 2H4a2 2 0 0 \
    1-2-2V6a2 2 0 0 1 2-2z";
pub(crate) const MAXIMIZE: &str = "M8 3H5a2 2 0 0 0-2 2v3M21 8V5a2 2 0 0 0-2-2h-3M3 16v3a2 2 0 0 0 2 2h3M16 21h3a2 2 0 0 0 2-2v-3";
pub(crate) const MENU: &str = "M4 5h16M4 12h16M4 19h16";
pub(crate) const MERGE: &str = "m8 6 4-4 4 4M12 2v10.3a4 4 0 0 1-1.172 2.872L4 22M0 0m20 22-5-5";
pub(crate) const MINUS: &str = "M5 12h14";
pub(crate) const PANEL_RIGHT: &str =
    "M5 3h14a2 2 0 0 1 2 2v14a2 2 0 0 1 -2 2h-14a2 2 0 0 1 -2 -2v-14a2 2 0 0 1 2 -2zM15 3v18";
pub(crate) const PAUSE: &str = "M15 3h3a1 1 0 0 1 1 1v16a1 1 0 0 1 -1 1h-3a1 1 0 0 1 -1 -1v-16a1 1 0 0 1 1 -1zM6 3h3a1 \
    1 0 0 1 1 1v16a1 1 0 0 1 -1 1h-3a1 1 0 0 1 -1 -1v-16a1 1 0 0 1 1 -1z";
pub(crate) const PENCIL: &str = "M21.174 6.812a1 1 0 0 0-3.986-3.987L3.842 16.174a2 2 0 0 0-.5.83l-1.321 4.352a.5.5 0 0 0 \
    .623.622l4.353-1.32a2 2 0 0 0 .83-.497zM0 0m15 5 4 4";
pub(crate) const PLAY: &str =
    "M5 5a2 2 0 0 1 3.008-1.728l11.997 6.998a2 2 0 0 1 .003 3.458l-12 7A2 2 0 0 1 5 19z";
pub(crate) const PLUS: &str = "M5 12h14M12 5v14";
pub(crate) const POWER: &str = "M12 2v10M18.4 6.6a9 9 0 1 1-12.77.04";
pub(crate) const PRESENTATION: &str =
    "M2 3h20M21 3v11a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V3M0 0m7 21 5-5 5 5";
pub(crate) const PRINTER: &str = "M6 18H4a2 2 0 0 1-2-2v-5a2 2 0 0 1 2-2h16a2 2 0 0 1 2 2v5a2 2 0 0 1-2 2h-2M6 9V3a1 1 \
    0 0 1 1-1h10a1 1 0 0 1 1 1v6M7 14h10a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1H7a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1z";
pub(crate) const QR_CODE: &str = "M4 3h3a1 1 0 0 1 1 1v3a1 1 0 0 1 -1 1h-3a1 1 0 0 1 -1 -1v-3a1 1 0 0 1 1 -1zM17 3h3a1 \
    1 0 0 1 1 1v3a1 1 0 0 1 -1 1h-3a1 1 0 0 1 -1 -1v-3a1 1 0 0 1 1 -1zM4 16h3a1 1 0 0 1 1 1v3a1 1 0 0 1 -1 1h-3a1 1 0 \
    0 1 -1 -1v-3a1 1 0 0 1 1 -1zM21 16h-3a2 2 0 0 0-2 2v3M21 21v.01M12 7v3a2 2 0 0 1-2 2H7M3 12h.01M12 3h.01M12 \
    16v.01M16 12h1M21 12v.01M12 21v-1";
pub(crate) const REDO: &str =
    "m15 14 5-5-5-5M20 9H9.5A5.5 5.5 0 0 0 4 14.5 5.5 5.5 0 0 0 9.5 20H13";
pub(crate) const ROTATE_CCW: &str = "M3 12a9 9 0 1 0 9-9 9.75 9.75 0 0 0-6.74 2.74L3 8M3 3v5h5";
pub(crate) const SCISSORS: &str = "M3 6a3 3 0 1 0 6 0a3 3 0 1 0 -6 0M8.12 8.12 12 12M20 4 8.12 15.88M3 18a3 3 0 1 0 6 \
    0a3 3 0 1 0 -6 0M14.8 14.8 20 20";
pub(crate) const SHARE: &str = "M15 5a3 3 0 1 0 6 0a3 3 0 1 0 -6 0M3 12a3 3 0 1 0 6 0a3 3 0 1 0 -6 0M15 19a3 3 0 1 0 6 \
    0a3 3 0 1 0 -6 0M8.59 13.51L15.42 17.49M15.41 6.51L8.59 10.49";
pub(crate) const SNOWFLAKE: &str = "m10 20-1.25-2.5L6 18M10 4 8.75 6.5 6 6M0 0m14 20 1.25-2.5L18 18M0 0m14 4 1.25 \
    2.5L18 6M0 0m17 21-3-6h-4M0 0m17 3-3 6 1.5 3M2 12h6.5L10 9M0 0m20 10-1.5 2 1.5 2M22 12h-6.5L14 15M0 0m4 10 1.5 2L4 \
    14M0 0m7 21 3-6-1.5-3M0 0m7 3 3 6h4";
pub(crate) const STEP_BACK: &str = "M13.971 4.285A2 2 0 0 1 17 6v12a2 2 0 0 1-3.029 1.715l-9.997-5.998a2 2 0 0 1-.003-3.432zM21 20V4";
pub(crate) const STEP_FORWARD: &str =
    "M10.029 4.285A2 2 0 0 0 7 6v12a2 2 0 0 0 3.029 1.715l9.997-5.998a2 2 0 0 0 .003-3.432zM3 4v16";
pub(crate) const TERMINAL: &str = "M12 19h8M0 0m4 17 6-6-6-6";
pub(crate) const TRIANGLE_ALERT: &str =
    "m21.73 18-8-14a2 2 0 0 0-3.48 0l-8 14A2 2 0 0 0 4 21h16a2 2 0 0 0 1.73-3M12 9v4M12 17h.01";
pub(crate) const UNDO: &str =
    "M9 14 4 9l5-5M4 9h10.5a5.5 5.5 0 0 1 5.5 5.5 5.5 5.5 0 0 1-5.5 5.5H11";
pub(crate) const X: &str = "M18 6 6 18M6 6l12 12";

/// An icon. Its meaning is beside it, or in the name of its button.
pub(crate) fn icon(path_data: &'static str) -> Html {
    html! { <svg class="lucide" viewBox="0 0 24 24" aria-hidden="true" focusable="false"><path d={path_data} /></svg> }
}
