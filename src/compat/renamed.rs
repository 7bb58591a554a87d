//! Released names in modules that are still in their place. Each of those modules exports its part of this file.

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) mod app {
    pub use crate::compat::app::{App, Msg};
}

pub(crate) mod base {
    pub mod order {
        pub use crate::base::sort::{sort, sort_by, sort_by_key};
    }
    pub mod ppm {
        pub use crate::base::ratio::{ClockDrift, ClockDrift as Drift, Ratio, Ratio as Share};
    }
}

pub(crate) mod base_text {
    pub use crate::base::text::{
        is_invisible as is_unseen, printable as shown, strip_invisible as seen,
    };
}

pub(crate) mod command {
    pub use crate::command::NodeFault as Ailment;
}

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) mod components_stage {
    pub use crate::compat::stage::{Scene, stage};
    pub use crate::components::stage::{
        ComparisonData as Beside, ComparisonData as ComparisonView,
    };
}

pub(crate) mod invariants {
    pub use crate::invariants::InvariantResult as Standing;
}

pub(crate) mod journal {
    pub use crate::journal::{
        EventKind as What, Intervention as Touch, ScheduleAction as Deed, ScheduleResult as Done,
    };
}

pub(crate) mod network {
    pub use crate::network::{
        DeliveryOutcome as LinkFate, Flights as Air, LinkSelector as Reach,
        NetworkEvent as Occurrence, OutgoingMessage as Letter, Ratio as Share,
        SendOutcome as Departure, Transmission as Passage,
    };
}

pub(crate) mod node {
    pub use crate::node::{
        Forwarding as Onward, NodeEnv as Surroundings, NodeState as Me, ProtocolTimer as Alarm,
    };
}

pub(crate) mod page {
    pub mod dials {
        pub use crate::page::sliders::{Slider as Dial, sliders as dials};
    }
    pub mod notions {
        use crate::page::glossary::GLOSSARY;
        pub use crate::page::glossary::GlossaryEntry as Notion;

        /// The terms that Help listed.
        pub const NOTIONS: [Notion; 9] = *GLOSSARY.first_chunk().expect("nine terms");
    }
    pub mod pen {
        pub use crate::compat::strokes::{CUTS_MAX, DrawingArea as Paper, Stroke, Tool};
        pub use crate::page::drawing::{NAMED_MAX, halves};
    }
}

pub(crate) mod page_first_minute {
    #[doc(hidden)]
    pub use crate::page::notices::Words;
}

pub(crate) mod page_keys {
    pub use crate::page::keys::KeyContext as Situation;
}

pub(crate) mod page_writing {
    pub use crate::page::writing::RoomResult as Tried;
}

pub(crate) mod protocol {
    pub use crate::protocol::{
        ConfigError as ChoiceError, Context as Io, DrawKey as Lot, Forwarding as Onward,
        MemberView as Members, NodeEnv as Surroundings, NodeState as Me, ProtocolConfig as Choice,
        ProtocolInfo as About, ProtocolOption as Choosing, ProtocolTimer as Alarm,
        Reason as Grounds, SuspicionHistory as Doubt,
    };
}

pub(crate) mod protocol_script {
    pub use crate::protocol::script::{
        CODE_BYTES_MAX as BYTES_MAX, CallState as Turn, UncheckedMessage as Outgoing,
        UnmetExpectation as Unmet,
    };
}

pub(crate) mod protocol_script_values {
    pub use crate::protocol::script::values::{brief_fields as variables, json_text as written};
}

pub(crate) mod recording {
    pub use crate::recording::TimedCommand as Given;
}

pub(crate) mod settings {
    pub use crate::settings::{
        SETTINGS as KNOBS, SettingId as KnobId, SettingInfo as Knob, Settings as Rules,
    };
}

pub(crate) mod simulation {
    pub use crate::compat::node_faults::{NodeFaults, NodeFaults as Ailments};
    pub use crate::simulation::{
        CompactRun as Stored, DepartedNode as Gone, Goal as Awaited, NodeEntry as Member,
        StopCondition as Ending,
    };
}
