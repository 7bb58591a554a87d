//! The parts of private modules that this package's own programs, benchmarks and integration tests use. Other programs must not rely on
//! these paths: they change with the folders.

pub mod analysis {
    pub mod detection {
        pub use crate::analysis::detection::{Absences, Detection};
    }
    pub mod measures {
        pub use crate::analysis::measures::Values;
    }
    pub mod narration {
        pub use crate::analysis::narration::{MessageOutcomes, Narrator};
    }
    pub mod prediction {
        pub use crate::analysis::prediction::{Prediction, TheoryKind, predict};
    }
    pub mod spread {
        pub use crate::analysis::spread::{CurveStep, Rumors, Spread, in_flight};
    }
    pub mod theory {
        pub use crate::analysis::theory::BirthProcess;
    }
    pub mod why {
        pub use crate::analysis::why::{Cause, why};
    }
}

pub mod base {
    pub mod encoding {
        pub use crate::base::encoding::text;
    }
    pub mod english {
        pub use crate::base::english::{grouped, percent};
    }
    pub mod sort {
        pub use crate::base::sort::{sort, sort_by_key};
    }
    pub mod time_slice {
        pub use crate::base::time_slice::WORK_PER_LOOK;
    }
}

pub mod check {
    pub mod safety {
        pub use crate::check::safety::{Conditions, Figures, LINK, Question, RUNS, SafetyCheck};
    }
    pub mod systems {
        pub use crate::check::systems::Configuration;
    }
}

pub mod command {
    pub use crate::command::placeholders::PLACEHOLDERS;
}

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub mod components {
    pub mod knowledge {
        pub use crate::compat::charts::{MatrixView, MatrixViewProps};
    }
    pub mod messages {
        pub use crate::compat::charts::LanesViewProps;
        pub use crate::compat::charts::TreeViewProps;
        pub use crate::compat::charts::{LanesView, TreeView};
    }
    pub mod spread {
        pub use crate::compat::charts::CurvesViewProps;
        pub use crate::compat::charts::{CurvesView, rumor_select as rumor_choice};
        pub use crate::page::panels::SeedRunsStatus;
    }
    pub mod inspector {
        pub mod history {
            pub use crate::components::inspector::history::history_panel;
        }
        pub mod panel {
            pub use crate::components::inspector::panel::{InspectorProps, MessageDraft};
            pub use crate::page::panels::PanelData;
        }
        pub mod run {
            pub use crate::components::inspector::run::run_panel;
        }
    }
    pub mod room {
        pub mod card {
            pub use crate::compat::components::card::{Card, CardProps};
        }
        pub mod command_bar {
            pub use crate::components::room::command_bar::{CommandBar, CommandBarProps, Echo};
        }
        pub mod picture {
            pub use crate::compat::wrappers::Picture;
        }
    }
    pub mod share {
        pub use crate::components::share::share_dialog;
        pub use crate::page::panels::ShareData;
    }
    pub mod time {
        pub mod comparison {
            pub use crate::compat::wrappers::{CompareView, CompareViewProps};
        }
        pub mod playback {
            pub use crate::compat::wrappers::{Transport, TransportProps};
        }
    }
}

pub mod display {
    pub mod animation {
        pub use crate::display::animation::Animation;
    }
    pub mod caption {
        pub use crate::display::caption::{YOU, paused_caption};
    }
    pub mod chart {
        pub use crate::display::chart::Chart;
    }
    pub mod geometry {
        pub use crate::display::geometry::Density;
    }
    pub mod highlight {
        pub use crate::display::highlight::Highlights;
    }
    pub mod knowledge {
        pub use crate::display::knowledge::{RowOrder, Topic, matrix};
    }
    pub mod layout {
        pub use crate::display::layout::Layout;
    }
    pub mod messages {
        pub use crate::display::chart::tree::Across;
        pub use crate::display::messages::tree::Tree;
        pub use crate::display::messages::{
            Arrangement, Aspect, EventStep, LINES_MAX, LaneLog, LaneOptions, LaneSeat, Lanes,
            MessageOutcome, REPEATS_MAX, TOLD_MAX, Zoom, followed, lanes,
        };
    }
    pub mod snapshot {
        pub use crate::display::snapshot::{
            LogFilter, NodeView, ScheduleView, Snapshot, Snapshotter, flights, happened, log,
            preview, seconds,
        };
    }
    pub mod spread {
        pub use crate::display::spread::band::CoverageCurve;
        pub use crate::display::spread::{ChartInputs, Curves};
    }
}

pub mod experiments {
    pub mod job {
        pub use crate::experiments::job::{JobRunner, JobSpec};
    }
    pub mod lab {
        pub use crate::experiments::lab::{
            EXPERIMENTS, Outcome, PARAMETERS, Parameters, Trial, experiment,
        };
        pub mod published {
            pub use crate::experiments::lab::published::TABLES;
        }
    }
    pub mod sweep {
        pub use crate::experiments::sweep::{Grid, PATIENCE};
    }
}

pub mod graph {
    pub use crate::graph::{Graph, GraphForm, form_of, read};
}

pub mod history {
    pub mod comparison {
        pub use crate::history::comparison::Comparison;
    }
    pub mod playback {
        pub use crate::history::playback::REAL_TIME;
    }
    pub mod runs {
        pub use crate::history::runs::{
            CHECKPOINTS_BYTES_LEAST, History, Mark, MarkKind, Run, RunId,
        };
    }
    pub mod session {
        pub use crate::history::session::{Progress, Session};
    }
    pub mod timeline {
        pub use crate::history::timeline::{RunRow, Strip};
    }
}

pub mod page {
    pub mod glossary {
        pub use crate::page::glossary::GLOSSARY;
    }
    pub mod mode {
        pub use crate::page::mode::Mode;
    }
}

pub mod scenario {
    pub mod file {
        pub use crate::scenario::file::{SCENARIOS, ScenarioFile};
    }
    pub mod link {
        pub use crate::scenario::link::{CHARS_MAX, Extent, Link, VERSION};
    }
    pub mod loader {
        pub use crate::scenario::loader::{
            LoadProgress, LoadedRun, Loader, PATIENCE, WORK_PER_LOOK, to_script,
        };
    }
    pub mod room {
        pub use crate::scenario::room::Room;
    }
    pub mod scheduled_run {
        pub use crate::scenario::scheduled_run::{
            ScenarioAction, ScenarioError, ScheduledRun, StopReason,
        };
    }
}

pub mod search {
    pub use crate::search::{
        BugKind, DEFAULT_RUNS, Faults, PUZZLE_SCRIPT, PUZZLE_TASK, PUZZLE_TITLE, Search,
    };
}

pub mod teaching {
    pub mod lesson {
        pub use crate::teaching::lesson::{
            BuiltInLesson, FAILURE_LESSONS, LESSONS, fill_placeholders,
        };
    }
}

pub mod worker {
    pub use crate::worker::job_runner;
}
