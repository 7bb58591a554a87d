//! The released module `session`.

pub use crate::history::session::{Progress as Passing, Session};
pub mod address {
    pub use crate::scenario::link::{
        CHARS_MAX, CHARS_SAFE, Extent, Link, LinkError, VERSION, commands,
    };
}
pub mod background {
    pub use crate::experiments::seeds::{
        BackgroundRun, BandJob, BandJob as Job, EVENTS_MAX, INSTANTS, RUNS, RUNS_MIN,
        SeedResult as Kept, SeedsKey as Purposed, seed_of,
    };
}
pub mod comparison {
    pub use crate::history::comparison::{
        Comparison, Follower, current_difference, current_difference as standing, first_difference,
        first_difference as parting, runs,
    };
    use crate::history::comparison::{describe_differences, own_commands};
    use crate::history::runs::Run;
    pub use command_difference as setting;

    /// Returns the commands, given or planned, that only one of two runs has, each with its time.
    #[must_use]
    pub fn own(a: &Run, b: &Run) -> [Vec<String>; 2] {
        own_commands(a, b, |command| Some(command.to_string()))
    }

    /// Describes the different commands of two runs.
    #[must_use]
    pub fn command_difference(names: [&str; 2], only_in: &[Vec<String>; 2]) -> String {
        describe_differences(names, only_in, "you gave the command")
    }
}
pub mod contest {
    pub use crate::compat::contest::Contest;
    pub use crate::experiments::protocol_comparison::{
        Candidate as Entrant, CandidateRun as Round,
    };
}
pub mod crowd {
    pub use crate::experiments::crowd::{
        CrowdConditions as Circumstances, CrowdSpread as Outcome, Crowds, DEAD, NEVER, SIZES, Size,
    };
}
pub mod encoding {
    pub use crate::base::encoding::{Text, text};
}
pub mod exercise {
    pub use crate::teaching::exercise::{
        BUILT_IN_EXERCISE as BUILT_IN, Check, DEFAULT_SEED_COUNT as SEEDS, Exercise,
        ExerciseStep as Task, Failure, PROTOCOL_NAME as NAME, RoomAttempt as Attempt,
        TestRoom as Trial, is_exercise,
    };
}
pub mod history {
    pub use crate::history::runs::{
        BOOKMARKS_MAX, CHECKPOINTS_BYTES_LEAST, CHECKPOINTS_BYTES_MAX, CHECKPOINTS_MAX,
        CheckpointUsage as Held, Difference, DifferenceSearch as Comparing, ENTRIES_KEPT, Fork,
        History, Mark, MarkKind, PastView as Glimpse, RUNS_MAX, RestartCommands as Under, Run,
        RunId,
    };
}
pub mod import {
    pub use crate::compat::functions::ENDINGS;
    pub use crate::graph::{
        EDGES_MAX, Graph, GraphForm, ImportError, LINKS_MAX, NODES_MAX, form_of, notes, read,
        to_script,
    };
}
pub mod keeping {
    pub use crate::scenario::storage::{
        IN_ALL_MAX, PREFIX, SavedRun as KeptRun, SavedRuns as Shelf,
    };

    /// The most runs kept per page, besides the open one.
    pub const LEFT_MAX: usize = IN_ALL_MAX - 1;
}
pub mod lesson {
    pub use crate::teaching::lesson::{
        BuiltInLesson as BuiltIn, CommandButton as Order, Count, FAILURE_LESSONS as FAILURES,
        IncidentReport as Account, LESSONS, LINK_PREFIX as LINK, Lesson, Stop, Try,
        decode_link_body as text_of_link, encode_link_body as link_of_text,
        fill_placeholders as fill, find_built_in as named, find_node as node,
        informed_nodes as heard, is_lesson, restore_failure_story as recognise,
    };
}
pub mod opening {
    pub use crate::scenario::loader::{
        Content, LoadProgress as Progress, LoadedRun as Opened, Loader as Opening, PATIENCE,
        WORK_PER_LOOK, check_size, to_script,
    };
}
pub mod papers {
    pub use crate::experiments::papers::{Papers, RUNS};
}
pub mod performance {
    pub use crate::scenario::scheduled_run::{
        Refused, ScenarioAction as ScriptAction, ScenarioError as ScriptError,
        ScheduledRun as Performance, ScheduledRun, Step, StopReason, WAIT_MAX, WORK_MAX,
    };
}
pub mod pieces {
    pub use crate::experiments::job::{
        AnyJob as Shared, Job, Job as Undertaking, JobRunner as Workbench, JobSpec,
        JobSpec as Piecework,
    };
}
pub mod playback {
    pub use crate::history::playback::{Playback, REAL_TIME, SPEEDS, Speed};
}
pub mod retelling {
    pub use crate::history::rumor_replay::{EVENTS_MAX, RumorReplay as Retelling};
}
pub mod room {
    pub use crate::scenario::room::Room;
}
pub mod safety {
    pub use crate::base::stats::Interval;
    pub use crate::check::safety::{
        Conditions as Circumstances, Fault as Trouble, Figures, LINK, Point, Question, RUNS,
        SafetyCheck as Safety, SafetyOutcome as Outcome, SafetyTrial as Trial,
    };
}
pub mod scenario {
    pub use crate::scenario::file::{
        Editions, FILE_BYTES_MAX, FORMER, SCENARIOS, SEED, STEPS_MAX, Scenario,
        ScenarioFile as Script, ScenarioParser as Reading,
    };
}
pub mod slices {
    pub use crate::base::time_slice::WORK_PER_LOOK;
}
pub mod survival {
    pub use crate::experiments::resilience::Resilience as Survival;
}
pub mod sweep {
    pub use crate::base::stats::share;
    pub use crate::compat::functions::MEASURES;
    pub use crate::experiments::sweep::{
        Contrast, Gauge, Grid, GridPoint, PATIENCE, RUNS_HERE, RunResult, SAFE,
        SweepJob as Sweeping, SweptRun,
    };
}
pub mod timeline {
    pub use crate::compat::functions::curve;
    pub use crate::history::timeline::{
        MarkGroup, RunRow, Strip, TO_COME_MAX, neighbour, next_of, runs, stops, stretch, strip,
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
    pub use crate::worker::job_runner as workbench;
}
pub mod incidents {
    pub use crate::teaching::lesson::{
        BuiltInLesson as Incident, FAILURE_LESSONS as INCIDENTS, restore_failure_story as recognise,
    };
}
