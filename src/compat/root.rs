//! Released names at the root of the crate.

#[doc(hidden)]
pub use crate::{
    base as ground,
    compat::{lab, methods as released, session, views, views as seen},
    scenario::scheduled_run::ScenarioError as ScriptError,
    settings as knobs,
};
