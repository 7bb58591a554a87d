//! The released view of a node's faults. It has the three that were released; the crate itself uses `FaultSet`, which can grow.

use crate::base::ratio::ClockDrift;
use crate::base::time::Span;
use crate::command::Lie;
use crate::simulation::{FaultSet, Health};

/// The faults of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeFaults {
    /// The time to process one message. Default: zero.
    pub slow: Span,
    /// The drift of its clock. Default: none.
    pub drift: ClockDrift,
    /// The subject of its lies; `None`, the default, if it is honest.
    pub lie: Option<Lie>,
}

impl NodeFaults {
    fn of(faults: FaultSet) -> Self {
        Self {
            slow: faults.slow,
            drift: faults.drift,
            lie: faults.lie,
        }
    }
}

// Clippy checks the crate as a test too: so our own code cannot use these, and other programs get no warning.
impl Health {
    /// Returns the combined faults.
    #[must_use]
    #[cfg_attr(test, deprecated)]
    pub fn now(&self) -> NodeFaults {
        NodeFaults::of(self.faults())
    }

    /// Returns the faults set by a person, including those that a schedule overrides.
    #[must_use]
    #[cfg_attr(test, deprecated)]
    pub fn by_hand(&self) -> NodeFaults {
        NodeFaults::of(self.manual_faults())
    }
}
