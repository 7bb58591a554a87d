//! The released module `lab`.

pub use crate::base::stats::Estimate;
pub use crate::experiments::lab::{
    EXPERIMENTS, Experiment, LabMeasure as Measure, MEASURES, Outcome, PARAMETERS, Parameter,
    ParameterForm, Parameters as Settings, Trial, experiment, kill_percent as let_die,
    measure_called,
};
pub mod published {
    pub use crate::experiments::lab::published::{Cell, ExactResult as Truth, Row, TABLES, Table};
}
