//! Earlier names of types and functions, so that programs written against commit 556c16f still compile.

/// Defines the earlier names of a module, inside that module.
macro_rules! earlier_names {
    (session) => {
        #[doc(hidden)]
        pub mod incidents {
            pub use super::lesson::{BuiltIn as Incident, FAILURES as INCIDENTS, recognise};
        }
    };
    (page) => {
        #[doc(hidden)]
        pub mod first_minute {
            pub use super::notices::Words;
        }
    };
    (components) => {
        #[doc(hidden)]
        pub mod ailments {
            pub use super::node_faults::{
                NodeFaults as Ailments, NodeFaultsProps as AilmentsProps, node_faults as ailments,
            };
        }
    };
    (sign) => {
        #[doc(hidden)]
        pub use self::{ENVELOPE as LETTER, EXCLAMATION as ALARM};
    };
    (verbs) => {
        #[doc(hidden)]
        pub use self::frequent as at_hand;
    };
    (network) => {
        #[doc(hidden)]
        pub use self::{
            DeliveryOutcome as LinkFate, Flights as Air, LinkSelector as Reach,
            NetworkEvent as Occurrence, OutgoingMessage as Letter, Ratio as Share,
            SendOutcome as Departure, Transmission as Passage,
        };
    };
    (command) => {
        #[doc(hidden)]
        pub use self::NodeFault as Ailment;
    };
    (ppm) => {
        #[doc(hidden)]
        pub use self::{ClockDrift as Drift, Ratio as Share};
    };
    (simulation) => {
        #[doc(hidden)]
        pub use self::{
            Goal as Awaited, NodeEntry as Member, NodeFaults as Ailments, StopCondition as Ending,
        };
    };
    (protocol) => {
        #[doc(hidden)]
        pub use self::{
            Context as Io, DrawKey as Lot, MemberView as Members, NodeState as Me,
            ProtocolConfig as Choice, ProtocolInfo as About, ProtocolOption as Choosing,
            ProtocolTimer as Alarm,
        };
    };
    (node) => {
        #[doc(hidden)]
        pub use self::{NodeState as Me, ProtocolTimer as Alarm};
    };
    (background) => {
        #[doc(hidden)]
        pub use self::BandJob as Job;
    };
    (layout) => {
        #[doc(hidden)]
        pub fn circle(n: usize, size: (f64, f64)) -> Seating {
            circular(n, size, 1.0)
        }
    };
    (settings) => {
        #[doc(hidden)]
        pub use self::{
            SETTINGS as KNOBS, SettingId as KnobId, SettingInfo as Knob, Settings as Rules,
        };
    };
    (performance) => {
        #[doc(hidden)]
        pub use self::ScheduledRun as Performance;
    };
    (pieces) => {
        #[doc(hidden)]
        pub use self::{Job as Undertaking, JobSpec as Piecework};
    };
    (snapshot) => {
        #[doc(hidden)]
        pub use self::Snapshotter as Camera;
    };
    (comparison) => {
        #[doc(hidden)]
        pub use self::{
            command_difference as setting, current_difference as standing,
            first_difference as parting,
        };
    };
    (caption) => {
        #[doc(hidden)]
        pub use self::{command_caption as done, paused_caption as standing};
    };
    (sweep) => {
        #[doc(hidden)]
        pub const MEASURES: [(&str, &str); 4] = {
            let [a, b, c, d, ..] = &measures::MEASURES;
            [
                (a.name, a.is),
                (b.name, b.is),
                (c.name, c.is),
                (d.name, d.is),
            ]
        };
    };
}
