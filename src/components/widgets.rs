//! Buttons, menus, dialogs, icons and hooks that several parts of the page share.

pub(crate) mod context;
pub(crate) mod controls;
pub(crate) mod copy;
pub(crate) mod deferred;
pub(crate) mod dialogs;
pub(crate) mod disclosure;
pub(crate) mod fitted;
pub(crate) mod floating;
pub(crate) mod handlers;
pub(crate) mod help;
pub(crate) mod icons;
pub(crate) mod keys;
pub(crate) mod live_region;
pub(crate) mod lucide;
pub(crate) mod person;
pub(crate) mod picture_controls;
pub(crate) mod popover;
pub(crate) mod sentence;
pub(crate) mod shapes;
pub(crate) mod size;
pub(crate) mod storage_expiry;
pub(crate) mod toolbar;
