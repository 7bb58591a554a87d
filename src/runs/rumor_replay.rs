//! The whole story of one rumor whose beginning the log has dropped: the run is replayed from its own
//! beginning, in time slices, and everything about the rumor is kept.
//!
//! The result is what an unbounded log would say, however the work is sliced.
//!
//! The log is bounded, and in a run with hundreds of nodes it covers a second or two. Storing every delivery of every rumor would take a
//! hundred megabytes.

use crate::analysis::spread::{BegunRumor, Spread};
use crate::base::time::SimTime;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::runs::history::RunId;
use crate::simulation::Simulation;

/// The longest run that is replayed, in events: a minute's work of a small machine.
pub(crate) const EVENTS_MAX: u64 = 30_000_000;

/// The part of a rumor's story that has been replayed.
#[derive(Clone, Debug)]
pub(crate) struct RumorReplay {
    /// The run it belongs to.
    run: RunId,
    again: Box<Simulation>,
    spread: Spread,
}

impl RumorReplay {
    /// Starts the story of a rumor; returns `None` if the run is too long to replay.
    ///
    /// `beginning` is the run at some point before the rumor began, such as after its first instant;
    /// `live` is its latest state.
    pub(crate) fn new(
        run: RunId,
        beginning: Simulation,
        live: &Simulation,
        heading: &BegunRumor,
    ) -> Option<Self> {
        (live.events() <= EVENTS_MAX).then(|| Self {
            run,
            again: Box::new(beginning),
            spread: Spread::awaited(heading),
        })
    }

    /// Lets the story include later rumors with the same news.
    pub(crate) fn with_repeats(mut self, repeats: &[u64]) -> Self {
        self.spread.set_repeats(repeats);
        self
    }

    /// Returns the run and the rumor.
    pub(crate) fn of(&self) -> (RunId, u64) {
        (self.run, self.spread.rumor)
    }

    /// Replays the run until `is_late` returns true or it reaches `live`; returns whether it has. `live`
    /// may have advanced since the last call.
    ///
    /// # Panics
    /// If `live` is another run.
    pub(crate) fn work(&mut self, live: &Simulation, is_late: &dyn Fn() -> bool) -> bool {
        let slice = || {
            let followed = (self.again).follow_until(live, SimTime::MAX, WORK_PER_LOOK);
            let is_told = followed.expect("BUG: a run does not follow itself");
            self.spread.read(self.again.journal());
            is_told.then_some(())
        };
        in_slices(is_late, slice).is_some()
    }

    /// Returns how much of the run has been replayed, in percent: 100 only at its end.
    pub(crate) fn percent(&self, live: &Simulation) -> u64 {
        self.again.steps() * 100 / live.steps().max(1)
    }

    /// Returns the rumor's story from its beginning, or, if no node began it, from its first appearance.
    pub(crate) fn told(self) -> Spread {
        self.spread.begun()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::spread::Rumors;
    use crate::message::Message;
    use crate::runs::history::History;
    use crate::simulation::journal::ENTRIES_MAX;
    use crate::test_support::sessions::{begin, run_to};

    /// Returns the history of a file's room after that time.
    fn history(text: &str, until_ms: u64) -> History {
        let mut history = History::new(begin(text));
        run_to(&mut history, until_ms);
        history
    }

    fn retold(history: &History, heading: &BegunRumor, steps_a_piece: usize) -> (Spread, usize) {
        let run = history.current();
        let beginning = history.past_view(SimTime::ZERO);
        let mut retelling =
            RumorReplay::new(run.id, beginning, run.live(), heading).expect("a short run");
        let mut pieces = 0;
        loop {
            let looks = std::cell::Cell::new(0);
            let is_late = || {
                looks.set(looks.get() + 1);
                looks.get() >= steps_a_piece
            };
            pieces += 1;
            if retelling.work(run.live(), &is_late) {
                assert_eq!(retelling.percent(run.live()), 100);
                return (retelling.told(), pieces);
            }
            assert!(retelling.percent(run.live()) < 100);
        }
    }

    const ROOM: &str =
        "loss 10%\nnew 12\nat 1s kill 8003\nat 1s book 8004 \"Dune\"\nat 2.5s restart 8003\n";

    #[test]
    fn a_replayed_rumor_equals_the_one_read_from_a_complete_log() {
        let history = history(ROOM, 5_500);
        let journal = history.current().live().journal();
        assert_eq!(journal.dropped(), 0);
        let mut rumors = Rumors::default();
        rumors.read(journal);
        let all: Vec<_> = rumors.with_news().collect();
        assert!(all.len() > 12);
        for (rumor, heading) in all {
            let spread = Spread::of(rumor, heading, journal).expect("a rumor of this log");
            assert_eq!(retold(&history, heading, usize::MAX).0, spread);
            let (in_pieces, pieces) = retold(&history, heading, 1);
            assert_eq!(in_pieces, spread);
            assert!(pieces > 10, "{pieces}");
        }
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn a_rumor_whose_beginning_the_log_has_dropped_is_complete_again() {
        // Twenty rounds a second, so that the log of two seconds is too long to be kept.
        let room = "set gossip 50ms\nnew 30\n";
        let early = history(room, 1_000);
        let mut rumors = Rumors::default();
        rumors.read(early.current().live().journal());
        let (rumor, first) = rumors.with_news().last().expect("a rumor");
        let whole = Spread::of(rumor, first, early.current().live().journal()).expect("a rumor");
        let late = history(room, 2_000);
        let journal = late.current().live().journal();
        assert!(
            journal.dropped() > 0,
            "{} entries of {ENTRIES_MAX}",
            journal.length()
        );
        assert!(Spread::of(rumor, first, journal).is_none_or(|spread| !spread.is_whole));
        // Only one copy in flight is left of it.
        let on_its_way = BegunRumor {
            message: Message {
                ttl: 1,
                ..first.message
            },
            is_whole: false,
            ..*first
        };
        let (told, _) = retold(&late, &on_its_way, usize::MAX);
        assert_eq!(told.message, whole.message);
        assert!(told.is_whole);
        assert_eq!(told.began_at, whole.began_at);
        assert_eq!(told.happened[..whole.happened.len()], whole.happened);
    }

    #[test]
    fn the_replay_follows_a_run_that_has_advanced() {
        let mut history = history(ROOM, 5_500);
        let mut rumors = Rumors::default();
        rumors.read(history.current().live().journal());
        let (rumor, heading) = rumors.with_news().next().expect("a rumor");
        let beginning = history.past_view(SimTime::ZERO);
        let run = history.current();
        let mut retelling =
            RumorReplay::new(run.id, beginning, run.live(), heading).expect("short");
        assert_eq!(retelling.of(), (run.id, rumor));
        assert!(!retelling.work(run.live(), &|| true));
        run_to(&mut history, 6_000);
        let live = history.current().live();
        assert!(retelling.work(live, &|| false));
        assert_eq!(
            retelling.told(),
            Spread::of(rumor, heading, live.journal()).expect("a rumor")
        );
    }
}
