//! The meaning of a `run` line: how long it waits, and what it says when it gives up. Files, the prompt and the page share it.

use super::WAIT_MAX;
use crate::analysis::diagnosis::{Outlook, goals, missing};
use crate::analysis::question::script::describe;
use crate::base::english::counted;
use crate::base::text::{joined, printable};
use crate::base::time::{SimTime, Span};
use crate::network::Loss;
use crate::simulation::question::{Judgement, Poll};
use crate::simulation::{Goal, Simulation, StopCondition};

/// The rounds without progress after which a wait for agreement is given up, if nothing in the network explains them.
const STUCK_ROUNDS: u64 = 1_000;
/// The same for the answers of a script, if a node is frozen or no way leads to it.
const BLOCKED_ROUNDS: u64 = 32;
/// It waits at least so many times as long as the progress so far has taken.
const STUCK_FACTOR: u64 = 10;
/// The work of a script between two looks, about 40 million steps, after which a wait is given up if no answer has changed.
const FRUITLESS_WORK_MAX: u64 = 5_000_000;
/// The most missing favourites that are named.
const NAMED_MAX: usize = 3;

impl StopCondition {
    /// Returns the instant at which waiting ends at the latest, if it begins now.
    pub(crate) fn deadline(self, run: &Simulation) -> SimTime {
        match self {
            Self::At(moment) => moment.at,
            Self::When(_) => run.now() + WAIT_MAX,
        }
    }

    /// Returns the reason why it can no longer be met. While the run `has_plans`, a planned command may still remove any obstacle.
    pub(crate) fn obstacle(self, run: &Simulation, has_plans: bool) -> Option<String> {
        match self {
            Self::When(goal) if !has_plans => run.why_unreachable(goal),
            _ => None,
        }
    }
}

/// The instants at which a wait for a goal looks whether it can still succeed: at its start, a round later, and whenever the time
/// since then, or since the last command, has doubled. So its end does not depend on slices of work.
pub(crate) struct Checks {
    goal: Goal,
    since: SimTime,
    /// The instant of the latest look.
    latest: SimTime,
    /// The answers of a script at that look, and the work of the run until then.
    answers: Option<(Poll, u64)>,
    /// The most work between two looks that may leave all answers as they were.
    work_max: u64,
}

impl Checks {
    /// Begins them for a wait that begins now.
    pub(crate) fn of(ending: StopCondition, run: &Simulation) -> Self {
        let goal = match ending {
            StopCondition::When(goal) => goal,
            StopCondition::At(_) => Goal::Nothing,
        };
        let since = run.now();
        let latest = run.now();
        Self {
            goal,
            since,
            latest,
            answers: None,
            work_max: FRUITLESS_WORK_MAX,
        }
    }

    /// Returns the instant of the next look.
    pub(crate) fn next(&self, run: &Simulation) -> SimTime {
        if self.goal == Goal::Nothing {
            return SimTime::MAX;
        }
        let commanded = run.commands().last().map(|given| given.moment.at);
        let start = self.since.max(commanded.unwrap_or(self.since));
        let waited = self.latest.max(start).since(start);
        start + (waited + waited).max(run.round())
    }

    /// Looks, if that is due and all events of the instant have happened. Returns the reason why the goal can no longer be met.
    pub(crate) fn look(&mut self, run: &Simulation, has_plans: bool) -> Option<String> {
        if run.now() != self.next(run) {
            return None;
        }
        let before = std::mem::replace(&mut self.latest, run.now());
        if has_plans {
            return None;
        }
        let certain = goals::certain(run, self.goal, self.since);
        certain
            .map(|it| it.sentence)
            .or_else(|| self.unchanged_answers(run, before))
    }

    /// Says why a wait is given up in which no answer has changed since the look `before`: for an obstacle, or for the work that it takes.
    fn unchanged_answers(&mut self, run: &Simulation, before: SimTime) -> Option<String> {
        let question = run
            .script_question()
            .filter(|_| self.goal == Goal::Agreement)?;
        let poll = run.poll(question);
        let (earlier, work) = self.answers.replace((poll.clone(), run.work()))?;
        if earlier != poll {
            return None;
        }

        let round =
            run.round().max(Span::from_secs(1)) + run.network().links.latency().usual_most();
        let rounds = run.now().since(before).as_micros() / round.as_micros();
        let is_blocked = rounds >= BLOCKED_ROUNDS
            && run.schedules().all().is_empty()
            && goals::of_answers(run, Outlook::Stopped).is_some();
        if !is_blocked && run.work() - work <= self.work_max {
            return None;
        }

        let now = run.now();
        let wrong = who_is_wrong(run);
        Some(match causes(run, self.goal) {
            Some(causes) => format!(
                "gave up at {now}: {wrong}, and no answer has changed since {before}; {causes}"
            ),
            None if rounds >= STUCK_ROUNDS => {
                format!("gave up at {now}: {wrong}, and no answer has changed since {before}")
            }
            None => format!(
                "gave up at {now}: the script is slow, and no answer has changed since {before}; {wrong}; make it faster (fn answer() is \
                 called after every change at a node), or write run 10s to stop at a fixed time"
            ),
        })
    }
}

/// Returns the causes that keep a run from a goal, as the end of a sentence; `None` if none is known.
pub(crate) fn causes(run: &Simulation, goal: Goal) -> Option<String> {
    let likely = || Some(goals::likely(run, goal)?.sentence);
    likely().or_else(|| run.why_unreachable(goal))
}

/// Says that a goal was not reached by its [deadline](StopCondition::deadline), and how far the run got.
pub(crate) fn gave_up(run: &Simulation, goal: Goal) -> String {
    let what = match goal {
        Goal::Agreement if run.script_question().is_some() => who_is_wrong(run),
        Goal::Agreement | Goal::Mistake { .. } | Goal::Nothing => {
            let (known, all) = run.coverage().pairs();
            format!("{} never arrived", counted(all - known, "favourite"))
        }
        Goal::Loss { .. } => "nothing was lost".to_owned(),
        Goal::Favourite { .. } | Goal::Title { .. } => "the news never arrived".to_owned(),
    };
    format!("gave up after a simulated day, at {}: {what}", run.now())
}

/// Returns the instant at which a run that has waited for agreement `since` then counts as stuck, unless a node learns something before.
/// `None` if schedules, heavy loss or slow links may be the reason: then only the [deadline](StopCondition::deadline) ends the wait.
pub(super) fn stuck_at(run: &Simulation, since: SimTime) -> Option<SimTime> {
    let round = run.round().max(Span::from_secs(1)).as_micros();
    let links = &run.network().links;
    let is_light = matches!(links.loss, Loss::Each(share) if share.ppm() <= 500_000);
    if !is_light || links.own_settings() > 0 || !run.schedules().all().is_empty() {
        return None;
    }
    let commanded = run.commands().last().map(|given| given.moment.at);
    let progressed = run.coverage().progressed_at().max(since);
    let latest = progressed.max(commanded.unwrap_or(since));
    let slowest = links.latency().usual_most().as_micros();
    let taken = latest.since(since).as_micros().max(slowest);
    let patience = (STUCK_ROUNDS * round).max(taken.saturating_mul(STUCK_FACTOR));
    let end = latest + Span::from_micros(patience);
    if end > run.now() {
        return Some(end);
    }
    // A message that has been in flight for long may still bring the news.
    let long = Span::from_micros(patience / STUCK_FACTOR);
    let mut flights = run.network().flights_unsorted();
    let is_on_its_way = flights.any(|flight| flight.sent_at + long < run.now());
    (end == run.now() && !is_on_its_way).then_some(end)
}

/// Says which node is not right about the question of its script.
pub(super) fn who_is_wrong(run: &Simulation) -> String {
    match run.judge() {
        Some(Judgement::Wrong(wrong) | Judgement::Bug(wrong)) => describe(run, &wrong),
        Some(Judgement::Mistake(found)) => found.mistake.text_with_script_place(),
        Some(Judgement::AllRight) | None => "a request is still to come".to_owned(),
    }
}

/// Names the first nodes that lack a favourite, and what they lack.
pub(super) fn who_lacks_what(run: &Simulation) -> String {
    let directory = run.directory();
    let named = missing(run).take(NAMED_MAX).filter_map(|(node, origin)| {
        let (book, version) = run.favourite_of(origin)?;
        let node = directory.label(node);
        let origin = directory.label(origin);
        let title = printable(directory.title(book));
        Some(format!(
            "{node} lacks {origin}'s {title} (version {version})"
        ))
    });
    let mut named: Vec<String> = named.collect();
    let (known, all) = run.coverage().pairs();
    let more = all - known - (all - known).min(named.len() as u64);
    named.extend((more > 0).then(|| format!("{more} more are missing")));
    joined(&named, "and")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_wait_ends_when_a_slow_script_changes_no_answer() {
        let reason = |steps: u32| {
            let mut run = played(&format!(
                "script slow\n```\nconst QUESTION = \"sum\";\nfn on_request(request) {{}}\n\
                 fn on_timer() {{ for peer in this.peers {{ send(peer, #{{}}); }} }}\n\
                 fn answer() {{ for step in 0..{steps} {{ let next = step + 1; }} 0 }}\n```\nnew 4\nrequest 8001 1\nrun 1s"
            ));
            let mut checks = Checks {
                work_max: 20_000,
                ..Checks::of(StopCondition::When(Goal::Agreement), &run)
            };
            (0..4).find_map(|_| {
                run.run_until(checks.next(&run), u64::MAX);
                checks.look(&run, false)
            })
        };
        assert_eq!(reason(1), None);
        assert!(reason(8_000).is_some_and(|it| it.contains("the script is slow")));
    }
}
