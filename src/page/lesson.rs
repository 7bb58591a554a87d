//! The open lesson: a question, captions at which time stops, an answer, and things to try.

use crate::base::time::SimTime;
use crate::page::action::LessonAction;
use crate::simulation::Simulation;
use crate::teaching::lesson::{BuiltIn, Count, FAILURES, IncidentReport, Lesson, Try, fill};

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub(crate) mod progress;

/// A point in a lesson at which time is paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    /// The question.
    Question,
    /// A caption, by its index.
    Step(usize),
    /// The answer.
    Answer,
    /// The result of something tried, by its index.
    Tried(usize),
}

/// The label of the button that leaves the lessons for the first scenario.
pub(crate) const EXPLORE: &str = "Explore freely";

/// What the app does next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cue {
    /// Begins the lesson's run again.
    Begin,
    /// Gives these commands, separated by semicolons; those after a `run` wait for it.
    Give(String),
    /// Plays up to this time.
    PlayTo(SimTime),
    /// Closes the lesson.
    Leave,
}

/// The lessons that follow each other.
#[derive(Clone, Debug)]
enum Series {
    /// Built-in ones, which are read when they are opened.
    BuiltIn(&'static [BuiltIn]),
    /// Those of a file.
    File(Vec<Lesson>),
}

/// The open lesson, and the position in it.
#[derive(Clone, Debug)]
pub struct OpenLesson {
    series: Series,
    at: usize,
    lesson: Lesson,
    place: Place,
    /// The place that playback leads to.
    towards: Option<Place>,
    guess: Option<usize>,
    /// The number at the answer.
    before: Option<String>,
}

/// The lesson as the page shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonView {
    /// The name of one lesson of the series.
    pub called: &'static str,
    /// The titles of all lessons, and the index of the open one.
    pub titles: Vec<String>,
    /// The index of the open lesson.
    pub at: usize,
    /// A sentence above the text: why the lesson matters, or the answer to the guess.
    pub lead: String,
    /// The text; words between stars are new terms.
    pub text: String,
    /// The question that leads on; empty before the answer.
    pub leads_to: String,
    /// The guesses; empty after the question.
    pub guesses: Vec<String>,
    /// The number on the screen, and the words after it.
    pub count: Option<(String, &'static str)>,
    /// Things to try.
    pub tries: Vec<String>,
    /// The report of the real failure; `None` before the answer.
    pub account: Option<IncidentReport>,
    /// The number before the last thing tried.
    pub before: Option<String>,
    /// The simulated time.
    pub clock: String,
    /// There is something to go back to.
    pub can_go_back: bool,
    /// The label of the button that goes on.
    pub next: String,
    /// The question, the guesses and the answer, for a printed worksheet.
    pub worksheet: [String; 3],
}

impl OpenLesson {
    /// Opens a built-in lesson of this series.
    #[must_use]
    pub fn built_in(series: &'static [BuiltIn], at: usize) -> Self {
        Self::new(Series::BuiltIn(series), at)
    }

    /// Opens a real failure. Not inlined for the same reason as [`named`](crate::teaching::lesson::named).
    #[inline(never)]
    #[must_use]
    pub fn failure(at: usize) -> Self {
        Self::built_in(FAILURES, at)
    }

    /// Opens the lessons of a file.
    #[must_use]
    pub fn of_file(all: Vec<Lesson>) -> Self {
        Self::new(Series::File(all), 0)
    }

    fn new(series: Series, at: usize) -> Self {
        let mut open = Self {
            series,
            at,
            lesson: Lesson::default(),
            place: Place::Question,
            towards: None,
            guess: None,
            before: None,
        };
        open.open(at);
        open
    }

    /// Returns it at its question.
    #[must_use]
    pub fn again(mut self) -> Self {
        self.open(self.at);
        self
    }

    /// Returns the open lesson.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Returns the name of the open lesson in addresses, if it is built in.
    #[must_use]
    pub fn slug(&self) -> Option<&'static str> {
        match &self.series {
            Series::BuiltIn(all) => Some(all[self.at].slug),
            Series::File(_) => None,
        }
    }

    fn count(&self) -> usize {
        match &self.series {
            Series::BuiltIn(all) => all.len(),
            Series::File(all) => all.len(),
        }
    }

    fn titles(&self) -> Vec<String> {
        match &self.series {
            Series::BuiltIn(all) => all.iter().map(BuiltIn::title).collect(),
            Series::File(all) => all.iter().map(|lesson| lesson.title.clone()).collect(),
        }
    }

    /// Returns whether the answer has been shown.
    #[must_use]
    pub fn is_done(&self) -> bool {
        matches!(self.place, Place::Answer | Place::Tried(_))
    }

    /// Carries out an action, and returns what the app does for it, in order.
    pub fn act(&mut self, action: &LessonAction) -> Vec<Cue> {
        match action {
            LessonAction::Open(at) => self.open(*at),
            LessonAction::Guess(guess) => {
                self.guess = Some(*guess);
                self.go(Place::Step(0), Vec::new())
            }
            LessonAction::Next => self.next(),
            LessonAction::Back => self.back(),
            LessonAction::Try(which) => {
                let Some(Try {
                    order,
                    begins_again,
                    ..
                }) = self.lesson().tries.get(*which)
                else {
                    return Vec::new();
                };
                let give = Cue::Give(order.commands.clone());
                let mut cues = match (begins_again, self.place) {
                    (true, _) => vec![Cue::Begin],
                    (false, Place::Answer) => Vec::new(),
                    (false, _) => self.replay(self.last_step()),
                };
                cues.push(give);
                self.go(Place::Tried(*which), cues)
            }
            // The app opens another series.
            LessonAction::Failure(_) => Vec::new(),
            LessonAction::Leave => vec![Cue::Leave],
        }
    }

    fn open(&mut self, at: usize) -> Vec<Cue> {
        self.at = at.min(self.count() - 1);
        self.lesson = match &self.series {
            Series::BuiltIn(all) => all[self.at].lesson(),
            Series::File(all) => all[self.at].clone(),
        };
        (self.guess, self.before) = (None, None);
        self.put(Place::Question);
        vec![Cue::Begin]
    }

    fn put(&mut self, place: Place) {
        (self.place, self.towards) = (place, None);
    }

    /// Plays on to a place, after these cues.
    fn go(&mut self, place: Place, mut cues: Vec<Cue>) -> Vec<Cue> {
        self.towards = Some(place);
        cues.push(Cue::PlayTo(self.time_of(place)));
        cues
    }

    fn last_step(&self) -> usize {
        self.lesson().steps.len() - 1
    }

    fn time_of(&self, place: Place) -> SimTime {
        let lesson = self.lesson();
        match place {
            Place::Question => SimTime::ZERO,
            Place::Step(at) => lesson.steps[at].at,
            Place::Answer => lesson.steps[self.last_step()].at,
            Place::Tried(which) => lesson.tries[which].result.at,
        }
    }

    fn next(&mut self) -> Vec<Cue> {
        if let Some(place) = self.towards {
            return vec![Cue::Give(format!("run to {}", self.time_of(place)))];
        }
        match self.place {
            Place::Question => self.go(Place::Step(0), Vec::new()),
            Place::Step(at) if at < self.last_step() => {
                let order = self.lesson().steps[at].order.as_ref();
                let give = order.map(|order| Cue::Give(order.commands.clone()));
                self.go(Place::Step(at + 1), give.into_iter().collect())
            }
            Place::Step(_) => {
                self.put(Place::Answer);
                Vec::new()
            }
            Place::Answer | Place::Tried(_) if self.at + 1 < self.count() => self.open(self.at + 1),
            Place::Answer | Place::Tried(_) => vec![Cue::Leave],
        }
    }

    /// Returns the thing that is tried, or was tried last.
    fn tried(&self) -> Option<&Try> {
        match self.towards.unwrap_or(self.place) {
            Place::Tried(which) => self.lesson().tries.get(which),
            _ => None,
        }
    }

    /// Returns whether playback leads to the next caption: until then, the last one keeps its numbers.
    #[must_use]
    pub fn keeps_caption(&self) -> bool {
        self.towards.is_some() && self.tried().is_none()
    }

    /// Notes the number at the answer, to be shown beside the results of what is tried.
    pub fn note_number(&mut self, shown: &LessonView) {
        if self.place == Place::Answer {
            self.before = shown.count.as_ref().map(|(number, _)| number.clone());
        }
    }

    fn back(&mut self) -> Vec<Cue> {
        let to = match (self.place, self.towards) {
            // Playback goes back to where it began.
            (place, Some(_)) => place,
            (Place::Question, None) => return self.open(self.at.saturating_sub(1)),
            (Place::Step(0), None) => Place::Question,
            (Place::Step(at), None) => Place::Step(at - 1),
            (Place::Answer, None) => {
                self.put(Place::Step(self.last_step()));
                return Vec::new();
            }
            (Place::Tried(_), None) => Place::Answer,
        };
        self.put(to);
        match to {
            Place::Question => vec![Cue::Begin],
            Place::Step(at) => self.replay(at),
            Place::Answer | Place::Tried(_) => self.replay(self.last_step()),
        }
    }

    /// Returns how to come to a caption from the beginning.
    fn replay(&self, to: usize) -> Vec<Cue> {
        let mut lines = Vec::new();
        for (at, step) in self.lesson().steps.iter().enumerate().take(to + 1) {
            lines.push(format!("run to {}", step.at));
            if let Some(order) = step.order.as_ref().filter(|_| at < to) {
                lines.push(order.commands.clone());
            }
        }
        vec![Cue::Begin, Cue::Give(lines.join("; "))]
    }

    /// Notes the time; returns whether playback has arrived where it led to.
    pub fn look(&mut self, now: SimTime) -> bool {
        let arrived = self.towards.filter(|place| now >= self.time_of(*place));
        if let Some(place) = arrived {
            self.put(place);
        }
        arrived.is_some()
    }

    /// Returns what the page shows.
    #[must_use]
    pub fn view(&self, run: &Simulation) -> LessonView {
        let lesson = self.lesson();
        let filled = |text: &str| fill(text, run, lesson.about.as_deref());
        let right = lesson.guesses.get(lesson.right).map_or("", String::as_str);
        let is_question = self.place == Place::Question && self.towards.is_none();
        let is_trying = matches!(self.towards.unwrap_or(self.place), Place::Tried(_));
        let (lead, text) = match self.place {
            // The label of the button, until its result is known.
            _ if is_trying && self.towards.is_some() => {
                let label = self.tried().map_or("", |tried| &tried.order.label);
                (String::new(), format!("{label}…"))
            }
            Place::Question => (lesson.why.clone(), lesson.question.clone()),
            Place::Step(at) => (String::new(), filled(&lesson.steps[at].text)),
            Place::Answer => {
                let guess = match self.guess {
                    None => String::new(),
                    Some(guess) if guess == lesson.right => format!("You guessed right: {right}."),
                    Some(guess) => {
                        format!("You guessed {}. It was {right}.", lesson.guesses[guess])
                    }
                };
                (guess, lesson.answer.clone())
            }
            Place::Tried(which) => (String::new(), filled(&lesson.tries[which].result.text)),
        };
        let is_done = self.is_done() && self.towards.is_none();
        let next = match self.place {
            _ if self.towards.is_some() => "Skip ahead",
            Place::Question => "Start",
            Place::Step(at) => match &lesson.steps[at].order {
                Some(order) => &order.label,
                None => "Next",
            },
            _ if self.at + 1 < self.count() => "Next lesson",
            _ => EXPLORE,
        };
        let tries = lesson.tries.iter().map(|trial| trial.order.label.clone());
        LessonView {
            called: if lesson.account.is_some() {
                "Real failure"
            } else {
                "Lesson"
            },
            account: lesson.account.clone().filter(|_| is_done),
            before: self.before.clone().filter(|_| is_trying),
            clock: format!("{:.1} s", run.now().as_micros() as f64 / 1e6),
            titles: self.titles(),
            at: self.at,
            lead,
            text,
            leads_to: if is_done {
                lesson.next.clone()
            } else {
                String::new()
            },
            guesses: if is_question {
                lesson.guesses.clone()
            } else {
                Vec::new()
            },
            count: lesson
                .count
                .map(|count: Count| count.of(run, lesson.about.as_deref())),
            tries: tries.filter(|_| is_done).collect(),
            can_go_back: self.at > 0 || !is_question,
            next: next.to_owned(),
            worksheet: [
                lesson.question.clone(),
                lesson.guesses.join("   "),
                match right {
                    "" => lesson.answer.clone(),
                    right => format!("{right}. {}", lesson.answer),
                },
            ],
        }
    }
}
