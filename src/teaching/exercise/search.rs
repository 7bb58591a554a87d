//! The search for bugs as a part of an exercise's last step: always the same runs, so that every machine gives the same grade.

use std::ops::Range;

use super::{Exercise, GradedSearch};
use crate::base::rng::Seed;
use crate::runs::job::JobSpec as _;
use crate::search::{Bug, Faults, Piece, Search};

/// The numbers of its runs. Earlier ones have only the smallest rooms.
const RUNS: Range<u64> = 120..220;
pub(super) const RUN_COUNT: u64 = RUNS.end - RUNS.start;
const SEED: Seed = Seed(1);
/// The nodes of the largest room. Among more, a right script may reach its limits.
const NODES_MAX: u32 = 8;
/// The messages of all runs, after which it cannot tell.
const MESSAGES_MAX: u64 = 3_000_000;

/// A search in a solution.
#[derive(Debug)]
pub(super) struct SearchAttempt {
    search: Search,
    piece: Option<Piece>,
}

/// Why a solution does not pass the search.
pub(super) enum SearchFailure {
    Bug(Box<Bug>),
    /// The reason is in whole sentences.
    CannotTell(String),
}

impl SearchAttempt {
    pub(super) fn start(
        exercise: &Exercise,
        graded: &GradedSearch,
        code: &str,
    ) -> Result<Self, String> {
        let settings = exercise.round_length_commands();
        let search = Search::of_script_with_settings(
            Some(&settings),
            code,
            Faults::default(),
            RUN_COUNT,
            SEED,
        )?;
        let search = search.with_runs(RUNS).with_nodes_max(NODES_MAX)?;
        Ok(Self {
            search: search
                .with_lasting_agreement_after(graded.within)
                .beginning_with(&graded.extremes),
            piece: None,
        })
    }

    /// Returns the number of random runs that have passed.
    pub(super) fn passed_run_count(&self) -> u64 {
        let has_failed = self.search.is_shrinking() || self.search.bug.is_some();
        let extreme_count = self.search.run_count() - RUN_COUNT;
        self.search
            .tried
            .runs()
            .saturating_sub(extreme_count + u64::from(has_failed))
    }

    /// Goes on for a short slice. Returns the result once there is one.
    pub(super) fn advance(&mut self) -> Option<Result<(), SearchFailure>> {
        let search = &mut self.search;
        let piece = self.piece.get_or_insert_with(|| {
            search.begin(if search.is_shrinking() {
                0
            } else {
                search.tried.runs()
            })
        });
        let outcome = search.go_on(piece)?;
        self.piece = None;
        search.take(outcome);
        if let Some(shrinking) = search.shrink_job() {
            *search = shrinking;
            return None;
        }
        let tried = &search.tried;
        Some(match &search.bug {
            Some(bug) => Err(SearchFailure::Bug(Box::new(bug.clone()))),
            None if tried.messages > MESSAGES_MAX => Err(SearchFailure::CannotTell(
                "The script sends too many messages for all runs to be tried. Send fewer."
                    .to_owned(),
            )),
            None if !search.is_shrinking() && search.needs(tried.runs()) => return None,
            None if tried.is_conclusive() => Ok(()),
            None => Err(SearchFailure::CannotTell(tried.sentences().join(" "))),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teaching::exercise::challenges::Challenge;

    fn passes_extreme_rooms(name: &str, code: &str) -> bool {
        let exercise = Exercise::read(Challenge::named(name).expect(name).text).expect(name);
        let graded = exercise.graded_search.as_ref().expect(name);
        let mut attempt = SearchAttempt::start(&exercise, graded, code).expect(name);
        while attempt.passed_run_count() == 0 && !attempt.search.is_shrinking() {
            attempt.advance();
        }
        assert_eq!(attempt.search.tried.unclear, 0, "{code}");
        !attempt.search.is_shrinking()
    }

    #[test]
    #[ignore = "slow"]
    fn steady_loss_shows_misses_that_add_up() {
        let code = include_str!("../../../tests/protocols/wrong/alive-misses-add-up.rhai");
        let forgiving = code.replace("this.meet(from);", "this.misses[from] = 0;");
        assert!(!passes_extreme_rooms("alive", code));
        assert!(passes_extreme_rooms("alive", &forgiving));
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn a_long_cut_shows_a_backoff_without_a_bound() {
        let code = include_str!("../../../tests/protocols/wrong/broadcast-endless-backoff.rhai");
        let bounded = code.replace("*= 2", "= min(2 * it.pause, 16000)");
        assert!(!passes_extreme_rooms("broadcast", code));
        assert!(passes_extreme_rooms("broadcast", &bounded));
    }

    #[test]
    fn a_quiet_cut_shows_a_backoff_that_news_resets() {
        let code = include_str!("../../../tests/protocols/wrong/broadcast-quiet-backoff.rhai");
        let bounded = code.replace("*= 2", "= min(2 * this.pause, 16)");
        assert!(!passes_extreme_rooms("broadcast", code));
        assert!(passes_extreme_rooms("broadcast", &bounded));
    }
}
