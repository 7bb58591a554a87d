//! The released module `lab`.

pub use crate::experiments::lab::{
    EXPERIMENTS, Estimate, Experiment, MEASURES, Measure, Outcome, PARAMETERS, Parameter,
    ParameterForm, Settings, Trial, experiment, let_die, measure_called,
};
pub mod published {
    pub use crate::experiments::lab::published::{Cell, Row, TABLES, Table, Truth};
}
