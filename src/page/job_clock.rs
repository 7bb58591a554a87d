//! The time that a job on the screen has taken, counted by its frames.

use crate::page::env::Env;
use crate::runs::job::AnyJob;
/// The time of the job's last frame; `None` if it has just begun or gone on.
#[derive(Default)]
pub(crate) struct JobClock(Option<f64>);

impl JobClock {
    /// Advances a job in the frame of this time. Returns whether it has stopped.
    pub(crate) fn advance(
        &mut self,
        job: &mut dyn AnyJob,
        now_ms: f64,
        is_late: &dyn Fn() -> bool,
        env: &dyn Env,
    ) -> bool {
        job.spend(now_ms - self.0.replace(now_ms).unwrap_or(now_ms));
        env.advance_job(job, is_late);
        !job.is_running()
    }
}
