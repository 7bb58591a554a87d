//! Released names in modules that are still in their place. Each of those modules exports its part of this file.

pub(crate) mod base {
    pub mod order {
        pub use crate::base::sort::{sort, sort_by, sort_by_key};
    }
    pub mod ppm {
        pub use crate::base::ratio::{ClockDrift, ClockDrift as Drift, Ratio, Ratio as Share};
    }
}

pub(crate) mod command {
    pub use crate::command::NodeFault as Ailment;
}

pub(crate) mod network {
    pub use crate::network::{
        DeliveryOutcome as LinkFate, Flights as Air, LinkSelector as Reach,
        NetworkEvent as Occurrence, OutgoingMessage as Letter, Ratio as Share,
        SendOutcome as Departure, Transmission as Passage,
    };
}

pub(crate) mod node {
    pub use crate::node::{NodeState as Me, ProtocolTimer as Alarm};
}

pub(crate) mod page {
    pub mod dials {
        pub use crate::page::sliders::{Dial, dials};
    }
    pub mod notions {
        pub use crate::page::glossary::{NOTIONS, Notion};
    }
    pub mod pen {
        pub use crate::page::drawing::{CUTS_MAX, NAMED_MAX, Paper, Stroke, Tool, halves};
    }
    pub mod first_minute {
        pub use crate::page::notices::Words;
    }
}

pub(crate) mod protocol {
    pub use crate::protocol::{
        Context as Io, DrawKey as Lot, MemberView as Members, NodeState as Me,
        ProtocolConfig as Choice, ProtocolInfo as About, ProtocolOption as Choosing,
        ProtocolTimer as Alarm,
    };
}

pub(crate) mod settings {
    pub use crate::settings::{
        SETTINGS as KNOBS, SettingId as KnobId, SettingInfo as Knob, Settings as Rules,
    };
}

pub(crate) mod simulation {
    pub use crate::simulation::{
        Goal as Awaited, NodeEntry as Member, NodeFaults as Ailments, StopCondition as Ending,
    };
}
