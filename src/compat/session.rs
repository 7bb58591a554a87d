//! The released module `session`.

pub use crate::history::session::{Passing, Session};
pub mod address {
    pub use crate::scenario::link::{
        CHARS_MAX, CHARS_SAFE, Extent, Link, LinkError, VERSION, commands,
    };
}
pub mod background {
    pub use crate::experiments::seeds::{
        BackgroundRun, BandJob, BandJob as Job, EVENTS_MAX, INSTANTS, Kept, Purposed, RUNS,
        RUNS_MIN, seed_of,
    };
}
pub mod comparison {
    pub use crate::history::comparison::{
        Comparison, Follower, command_difference, command_difference as setting,
        current_difference, current_difference as standing, first_difference,
        first_difference as parting, own, runs,
    };
}
pub mod contest {
    pub use crate::experiments::protocol_comparison::{Contest, Entrant, Round};
}
pub mod crowd {
    pub use crate::experiments::crowd::{Circumstances, Crowds, DEAD, NEVER, Outcome, SIZES, Size};
}
pub mod encoding {
    pub use crate::base::encoding::{Text, text};
}
pub mod exercise {
    pub use crate::teaching::exercise::{
        Attempt, BUILT_IN, Check, Exercise, Failure, NAME, SEEDS, Task, Trial, is_exercise,
    };
}
pub mod history {
    pub use crate::history::runs::{
        BOOKMARKS_MAX, CHECKPOINTS_BYTES_LEAST, CHECKPOINTS_BYTES_MAX, CHECKPOINTS_MAX, Comparing,
        Difference, ENTRIES_KEPT, Fork, Glimpse, Held, History, Mark, MarkKind, RUNS_MAX, Run,
        RunId, Under,
    };
}
pub mod import {
    pub use crate::graph::{
        EDGES_MAX, ENDINGS, Graph, GraphForm, ImportError, LINKS_MAX, NODES_MAX, form_of, notes,
        read, to_script,
    };
}
pub mod keeping {
    pub use crate::scenario::storage::{IN_ALL_MAX, KeptRun, LEFT_MAX, PREFIX, Shelf};
}
pub mod lesson {
    pub use crate::teaching::lesson::{
        Account, BuiltIn, Count, FAILURES, LESSONS, LINK, Lesson, Order, Stop, Try, fill, heard,
        is_lesson, link_of_text, named, node, recognise, text_of_link,
    };
}
pub mod opening {
    pub use crate::scenario::loader::{
        Content, Opened, Opening, PATIENCE, Progress, WORK_PER_LOOK, check_size, to_script,
    };
}
pub mod papers {
    pub use crate::experiments::papers::{Papers, RUNS};
}
pub mod performance {
    pub use crate::scenario::scheduled_run::{
        Refused, ScheduledRun as Performance, ScheduledRun, ScriptAction, ScriptError, Step,
        StopReason, WAIT_MAX, WORK_MAX,
    };
}
pub mod pieces {
    pub use crate::experiments::job::{
        Job, Job as Undertaking, JobSpec, JobSpec as Piecework, Shared, Workbench,
    };
}
pub mod playback {
    pub use crate::history::playback::{Playback, REAL_TIME, SPEEDS, Speed};
}
pub mod retelling {
    pub use crate::history::rumor_replay::{EVENTS_MAX, Retelling};
}
pub mod room {
    pub use crate::scenario::room::Room;
}
pub mod safety {
    pub use crate::check::safety::{
        Circumstances, Figures, Interval, LINK, Outcome, Point, Question, RUNS, Safety, Trial,
        Trouble,
    };
}
pub mod scenario {
    pub use crate::scenario::file::{
        Editions, FILE_BYTES_MAX, FORMER, Reading, SCENARIOS, SEED, STEPS_MAX, Scenario, Script,
    };
}
pub mod slices {
    pub use crate::base::time_slice::WORK_PER_LOOK;
}
pub mod survival {
    pub use crate::experiments::resilience::Survival;
}
pub mod sweep {
    pub use crate::compat::functions::MEASURES;
    pub use crate::experiments::sweep::{
        Contrast, Gauge, Grid, GridPoint, PATIENCE, RUNS_HERE, RunResult, SAFE, Sweeping, SweptRun,
        share,
    };
}
pub mod timeline {
    pub use crate::history::timeline::{
        MarkGroup, RunRow, Strip, TO_COME_MAX, curve, neighbour, next_of, runs, stops, stretch,
        strip,
    };
}
pub mod tracing {
    pub use crate::teaching::trace::{Trace, trace};
}
pub mod vendors {
    pub use crate::check::systems::{
        CONCEPTS, Concept, Configuration, Found, Key, SYSTEMS, System, Unknown, Warning,
    };
}
pub mod workshop {
    pub use crate::worker::workbench;
}
pub mod incidents {
    pub use crate::teaching::lesson::{BuiltIn as Incident, FAILURES as INCIDENTS, recognise};
}
