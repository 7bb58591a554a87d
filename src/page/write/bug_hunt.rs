//! "Find a bug" as the page has it: the chosen faults, the search in its stages, and the case that it found.

use std::rc::Rc;

use crate::analysis::lanes::Lanes;
use crate::base::english::{capital, counted};
use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::command::Moment;
use crate::protocol::Question;
use crate::runs::job::Job;
use crate::runs::scenario::ScenarioFile;
use crate::search::{Bug, DEFAULT_RUNS, Detail, Faults, Search, Tried, Vacuity};

/// The runs after which a search says what it has tried. It goes on, and a later bug takes that back.
const RUNS_TO_PASS: u64 = 300;

const FIRST_STEP: &str = "Your script sends nothing so far. First let on_timer send the node's favourite to its peers, and let \
                          on_message store what arrives in this.books. Then the search can look for a room in which a book gets lost.";

/// What is searched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Searched {
    Script(String),
    /// A scenario, which has the protocol and its settings.
    Scenario(String),
}

/// A small run that shows a bug, or that showed it before the code was changed.
#[derive(Debug, PartialEq)]
pub(crate) struct Case {
    pub(crate) bug: Bug,
    /// The scenario with the changed code, if the case passes with it.
    pub(crate) fixed_scenario: Option<String>,
    /// Whether it was run again, and has failed again.
    pub(crate) still_fails: bool,
    /// Its space-time diagram.
    pub(crate) lanes: Lanes,
}

impl Case {
    fn of(bug: Bug, fixed_scenario: Option<String>) -> Result<Self, String> {
        let text = fixed_scenario.as_ref().unwrap_or(&bug.scenario);
        let run = ScenarioFile::parse(text).and_then(|file| file.begin(None, &[]));
        let mut run = run.map_err(|why| why.sentence)?;
        run.run_to(Moment::end_of(bug.until))
            .map_err(|why| why.sentence)?;
        let lanes = bug.lanes(&run.simulation, None);
        Ok(Self {
            bug,
            fixed_scenario,
            still_fails: false,
            lanes,
        })
    }

    /// Returns the numbered sentences with their times; none if the case passes now.
    pub(crate) fn sentences(&self) -> impl Iterator<Item = (&String, SimTime)> {
        let all = (self.bug.explanation.iter()).zip(self.bug.times.iter().copied());
        all.filter(|_| self.fixed_scenario.is_none())
    }
}

/// A result that is not a bug.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    pub(crate) ending: Ending,
    pub(crate) sentences: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    NoBug,
    CannotTell,
    /// The script in the editor is hardly begun: it keeps no books, and sends no message.
    NothingToTest,
    Cancelled,
}

impl Ending {
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::NoBug => "No bug found",
            Self::CannotTell => "Cannot tell",
            Self::NothingToTest => "Nothing to test yet",
            Self::Cancelled => "Cancelled",
        }
    }

    fn with(self, sentences: Vec<String>) -> Answer {
        Answer {
            ending: self,
            sentences,
        }
    }
}

/// What a search is doing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Progress {
    pub(crate) activity: String,
    /// `None` if the runs cannot be counted.
    pub(crate) runs: Option<Runs>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Runs {
    pub(crate) done: u64,
    pub(crate) planned: u64,
}

/// The search and its result.
#[derive(Debug, Default)]
pub(crate) struct BugHunt {
    faults: Faults,
    /// The question of the latest search, on which the usual faults depend.
    question: Option<Question>,
    /// The commands that come before a script.
    pub(crate) settings: Option<String>,
    /// The index of the chosen protocol in its list.
    pub(crate) protocol: usize,
    /// The sentence that the user has chosen.
    pub(crate) sentence: Option<usize>,
    job: Option<Job<Search>>,
    /// The scenario of the case that the job runs again.
    replayed: Option<String>,
    case: Option<Rc<Case>>,
    answer: Option<Answer>,
    /// The subject of the latest search or replay.
    subject: Option<Searched>,
    /// The number of searches of this subject, each with a seed of its own.
    searches: u64,
}

/// What the page shows of a search.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct HuntView {
    pub(crate) faults: Faults,
    /// The faults that a search needs in order to pass.
    usual_faults: Faults,
    pub(crate) progress: Option<Progress>,
    pub(crate) case: Option<Rc<Case>>,
    pub(crate) answer: Option<Answer>,
    /// The time of the diagram's cursor.
    pub(crate) now: SimTime,
    /// The index of the sentence that the cursor has reached.
    pub(crate) current: Option<usize>,
    /// Whether the subject has changed since the result.
    pub(crate) is_stale: bool,
}

impl HuntView {
    /// Returns whether a search with at least the usual faults has found nothing in the present code.
    pub(crate) fn has_passed(&self) -> bool {
        let is_tried = |name: &&str| self.faults.has(name) || !self.usual_faults.has(name);
        let is_clean = self
            .answer
            .as_ref()
            .is_some_and(|answer| answer.ending == Ending::NoBug);
        is_clean && !self.is_stale && Faults::NAMES.iter().all(is_tried)
    }

    /// Returns the code and the data behind the current sentence, while the room is at its moment and the code is the same.
    pub(crate) fn detail(&self) -> Option<&Detail> {
        let case = self.case.as_ref()?;
        let index = self.current?;
        let (_, at) = case.sentences().nth(index)?;
        case.bug
            .details
            .get(index)
            .filter(|_| at == self.now && !self.is_stale)
    }

    /// Returns the sentence about the faults that a search has not tried, if it has found nothing.
    pub(crate) fn untried_faults(&self) -> Option<String> {
        self.answer
            .as_ref()
            .filter(|answer| answer.ending == Ending::NoBug)?;
        self.faults.untried_sentence()
    }

    /// Returns whether no search has begun.
    pub(crate) fn is_untried(&self) -> bool {
        self.progress.is_none() && self.case.is_none() && self.answer.is_none()
    }
}

impl BugHunt {
    /// Returns a search that has not begun, with these faults chosen.
    pub(crate) fn with_faults(faults: Faults) -> Self {
        Self {
            faults,
            ..Self::default()
        }
    }

    /// Starts a search. That of an unchanged subject goes on with other rooms, unless it has found something.
    pub(crate) fn search(&mut self, subject: Searched) {
        let is_continued = self.subject.as_ref() == Some(&subject) && self.case.is_none();
        self.searches = if is_continued { self.searches + 1 } else { 1 };
        let seed = Seed(self.searches);
        let search = match &subject {
            Searched::Script(code) => Search::of_script_with_settings(
                self.settings.as_deref(),
                code,
                self.faults,
                DEFAULT_RUNS,
                seed,
            ),
            Searched::Scenario(text) => Search::of_scenario(text, self.faults, DEFAULT_RUNS, seed),
        };
        if let Ok(search) = &search {
            self.question = search.question();
            self.case = None;
        }
        self.begin(search, subject, None);
    }

    /// Chooses every kind of fault, and starts a search.
    pub(crate) fn search_with_all_faults(&mut self, subject: Searched) {
        self.faults = Faults::every_kind();
        self.search(subject);
    }

    /// Runs the case again with other code.
    pub(crate) fn again(&mut self, code: &str) {
        let Some(case) = &self.case else { return };
        let text = case.bug.scenario_with_script(code);
        // The line of a mistake is that in the editor, not that in the scenario.
        let search = Search::compile_script(code).and_then(|_| Search::of_single_run(&text));
        self.begin(search, Searched::Script(code.to_owned()), Some(text));
    }

    fn begin(&mut self, search: Result<Search, String>, subject: Searched, replay: Option<String>) {
        self.replayed = replay;
        self.sentence = None;
        self.job = None;
        self.answer = None;
        match search {
            Ok(search) => (self.job, self.subject) = (Some(Job::of(search)), Some(subject)),
            Err(why) => self.refuse(&why),
        }
    }

    fn refuse(&mut self, why: &str) {
        let why = format!("{}.", capital(why.trim_end_matches('.')));
        self.answer = Some(Ending::CannotTell.with(vec![why]));
    }

    /// Ends the search, and says how far it has come.
    pub(crate) fn cancel(&mut self) {
        let Some(job) = self.job.take() else { return };
        if self.replayed.is_some() {
            self.subject = None;
        } else if job.work.is_shrinking() {
            // The next search has the same seed, and so finds that bug again.
            self.searches -= 1;
        }
        let said = match &job.work {
            _ if self.replayed.is_some() => Vec::new(),
            search if search.is_shrinking() => {
                vec!["A bug was found. Search again to see it.".to_owned()]
            }
            search => search.tried.sentences(),
        };
        let ending = if self.answer.is_some() {
            Ending::NoBug
        } else {
            Ending::Cancelled
        };
        self.answer = Some(ending.with(said));
    }

    /// Says what was tried once that is enough to pass, and takes it back if the search finds something or can no longer tell.
    fn update_early_answer(&mut self) {
        let Some(Job { work: search, .. }) = &self.job else {
            return;
        };
        if search.is_shrinking()
            || search.tried.runs < RUNS_TO_PASS
            || !search.tried.is_conclusive()
        {
            self.answer = None;
        } else {
            // The sentences stay as they are while the user reads them.
            self.answer
                .get_or_insert_with(|| Ending::NoBug.with(search.tried.sentences()));
        }
    }

    /// Turns a kind of fault on or off. What the search has not found with other faults says nothing about these.
    pub(crate) fn toggle(&mut self, fault: &str) {
        self.faults = self.faults.resolved(self.question).toggled(fault);
        self.answer = None;
    }

    /// Forgets the search and its result, because they are about another protocol.
    pub(crate) fn clear(&mut self) {
        self.job = None;
        self.case = None;
        self.answer = None;
    }

    pub(crate) fn is_running(&self) -> bool {
        self.job.is_some()
    }

    pub(crate) fn case(&self) -> Option<&Rc<Case>> {
        self.case.as_ref()
    }

    /// Lets `advance` work on the job, and goes to the next stage when that is over. Returns whether there is a new case.
    pub(crate) fn work(&mut self, advance: impl FnOnce(&mut Job<Search>)) -> bool {
        if let Some(job) = &mut self.job {
            advance(job);
        }
        let Some(Job { work: search, .. }) = self.job.take_if(|job| job.is_over()) else {
            self.update_early_answer();
            return false;
        };
        self.answer = None;
        if let Some(next) = search.shrink_job() {
            self.job = Some(Job::of(next));
            return false;
        }
        let before = self.case.as_ref().map(|case| case.bug.clone());
        let still_fails = self.replayed.is_some();
        let case = match (search.bug, before.zip(self.replayed.take())) {
            (Some(bug), _) => Case::of(bug, None).map(|case| Case {
                still_fails,
                ..case
            }),
            (None, Some((bug, text))) if search.tried.is_conclusive() => Case::of(bug, Some(text)),
            (None, _) if self.is_unwritten(&search.tried) => {
                self.answer = Some(Ending::NothingToTest.with(vec![FIRST_STEP.to_owned()]));
                return false;
            }
            (None, _) => {
                let ending = if search.tried.is_conclusive() {
                    Ending::NoBug
                } else {
                    Ending::CannotTell
                };
                self.answer = Some(ending.with(search.tried.sentences()));
                return false;
            }
        };
        match case {
            Ok(case) => self.case = Some(Rc::new(case)),
            Err(why) => self.refuse(&why),
        }
        self.answer.is_none()
    }

    fn is_unwritten(&self, tried: &Tried) -> bool {
        let is_script = matches!(self.subject, Some(Searched::Script(_)));
        is_script && tried.messages == 0 && tried.vacuity() == Some(Vacuity::NoCriterion)
    }

    fn progress(&self) -> Option<Progress> {
        let search = &self.job.as_ref()?.work;
        let done = search.tried.runs;
        let planned = search.run_count();
        let count = counted(done, "run");
        let runs = Some(Runs { done, planned });
        let (activity, runs) = match &self.replayed {
            Some(_) => ("Running the case again…".to_owned(), None),
            None if search.is_shrinking() => {
                (format!("Found a bug in {count}. Making it small…"), None)
            }
            None if self.answer.is_some() => (format!("Still searching: {count}"), runs),
            None => (format!("{count} so far"), runs),
        };
        Some(Progress { activity, runs })
    }

    /// Returns what the page shows; `code` is that in the editor, if the search is about it, and `now` the time
    /// of the room, if it has the case.
    pub(crate) fn view(&self, code: Option<&str>, now: Option<SimTime>) -> HuntView {
        let bug = self.case.as_ref().map(|case| &case.bug);
        let times = self.case.as_ref().map_or(&[][..], |case| &case.bug.times);
        let chosen = self.sentence.and_then(|at| times.get(at).copied());
        let now = now.or(chosen).or(bug.map(|bug| bug.at));
        let now = now.unwrap_or(SimTime::ZERO);
        let chosen = self.sentence.filter(|_| chosen == Some(now));
        let decisive = bug.filter(|bug| bug.line.is_some()).and_then(|bug| {
            let mut sentences = bug.details.iter().zip(times);
            sentences.position(|(detail, at)| detail.line == bug.line && *at == now)
        });
        let is_searched =
            |code| matches!(&self.subject, Some(Searched::Script(searched)) if searched == code);
        HuntView {
            faults: self.faults.resolved(self.question),
            usual_faults: Faults::default().resolved(self.question),
            progress: self.progress(),
            case: self.case.clone(),
            answer: self.answer.clone(),
            now,
            current: chosen
                .or(decisive)
                .or_else(|| times.iter().rposition(|time| *time <= now)),
            is_stale: code.is_some_and(|code| !is_searched(code)),
        }
    }
}

#[cfg(test)]
mod tests;
