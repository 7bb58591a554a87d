//! The names and limits of the script language that both the engine and the tutor need.

/// The fields of `this` that the simulator sets at every node.
pub(crate) const BUILT_IN_FIELDS: [&str; 4] = ["port", "peers", "books", "seen"];

/// The functions that the simulator calls for the events of any script, with their parameters.
pub(crate) const HOOKS: [(&str, &[&str]); 6] = [
    ("on_start", &["book"]),
    ("on_message", &["m", "from"]),
    ("on_timer", &[]),
    ("on_news", &[]),
    ("on_wake", &["what"]),
    ("on_peer", &["peer", "is_peer"]),
];
/// The hook that gets a request.
pub(super) const ON_REQUEST: &str = "on_request";
/// The functions for fractions. Runs log suggestions for misspelt names, so these, which came later, are never suggested.
pub(super) const FRACTION_FUNCTIONS: [&str; 7] = [
    "round", "floor", "ceil", "to_int", "to_float", "float", "sqrt",
];
/// The beginning of the names of closures.
pub(super) const CLOSURE_PREFIX: &str = "anon$";

/// Released runs depend on this.
pub(crate) const CLOCK_CAVEAT: &str =
    "a script's clock cannot be wrong here, because the command clock does not move now()";

/// The most steps of one call.
pub(crate) const STEPS_MAX: u64 = 50_000;
/// The most bytes of a script with its comments and spaces.
pub(super) const SOURCE_BYTES_MAX: usize = 64_000;
/// How deep functions may call each other.
pub(super) const CALL_DEPTH_MAX: usize = 32;
