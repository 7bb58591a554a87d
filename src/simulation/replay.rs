//! Following another run: repeating its commands at their moments.

use super::Simulation;
use crate::base::time::SimTime;
use crate::simulation::recording::TimedCommand;

impl Simulation {
    /// Takes the next step of another run, of which this one is an earlier state. Returns whether there was one.
    ///
    /// # Errors
    /// Returns one sentence if the other run's command is refused here, which only happens if it is not a later state.
    pub fn follow(&mut self, other: &Self) -> Result<bool, String> {
        let has_followed = self.begin_following(other)?;
        self.finish_command();
        Ok(has_followed)
    }

    /// Does the same as [`follow`](Self::follow), but leaves a long command pending.
    ///
    /// # Errors
    /// The same as [`follow`](Self::follow).
    pub fn begin_following(&mut self, other: &Self) -> Result<bool, String> {
        self.finish_command();
        match self.due_command(other) {
            Some(given) => {
                self.run_to(given.moment)?;
                self.begin(&given.command)?;
                Ok(true)
            }
            _ if self.events < other.events => Ok(self.step()),
            _ => Ok(false),
        }
    }

    /// Returns the next command of another run, if it was given before the next event.
    fn due_command<'a>(&self, other: &'a Self) -> Option<&'a TimedCommand> {
        let next = self.commands.len();
        let given = other.commands.get(next)?;
        (other.given_after[next] == self.events).then_some(given)
    }

    /// Follows another run, of which this one is an earlier state, up to an instant, or to the other's state if that is
    /// earlier. Stops when the work limit is reached. Returns whether it arrived.
    ///
    /// # Errors
    /// The same as [`follow`](Self::follow).
    pub fn follow_until(
        &mut self,
        other: &Self,
        instant: SimTime,
        work_max: u64,
    ) -> Result<bool, String> {
        self.follow_to(other, instant, work_max, &|_| false)
    }

    /// Does the same as [`follow_until`](Self::follow_until), but arrives as soon as `is_there` returns true.
    ///
    /// # Errors
    /// The same as [`follow`](Self::follow).
    pub fn follow_to(
        &mut self,
        other: &Self,
        instant: SimTime,
        work_max: u64,
        is_there: &dyn Fn(&Self) -> bool,
    ) -> Result<bool, String> {
        let enough = self.work.saturating_add(work_max);
        loop {
            if !self.advance_command(enough) {
                return Ok(false);
            }
            if is_there(self) {
                return Ok(true);
            }
            if self.work >= enough {
                return Ok(false);
            }
            if let Some(given) = self.due_command(other) {
                if given.moment.at > instant {
                    break;
                }
                self.run_to(given.moment)?;
                self.begin(&given.command)?;
            } else if self.events >= other.events || !self.step_until(instant) {
                break;
            }
        }
        if instant < other.now() {
            self.run_until(instant, u64::MAX);
        } else {
            self.run_to(other.moment())?;
        }
        Ok(true)
    }
}
