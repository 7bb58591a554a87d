//! The open lesson: a question, captions at which time stops, an answer, and things to try.
//!
//! A lesson with fixes shows its captions first. Its question, the run of each fix and the answer follow.

use std::sync::Arc;

use self::fixes::{FixOrder, FixView};
use crate::base::time::SimTime;
use crate::page::lesson::action::LessonAction;
use crate::simulation::Simulation;
use crate::teaching::lesson::built_in::{PUZZLES, named_in_line};
use crate::teaching::lesson::presentation::{LessonPresentation, PictureOptions, UsedIn};
use crate::teaching::lesson::puzzle::is_puzzle;
use crate::teaching::lesson::rooms::PuzzleRoom;
use crate::teaching::lesson::{
    BuiltInLesson, Count, IncidentReport, LESSONS, Lesson, Try, fill_placeholders, format_run_time,
};

pub(crate) mod fixes;

/// A point in a lesson at which time is paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stop {
    /// The story of a real failure.
    Story,
    /// The room at its start, with the question unless that asks for a fix.
    Question,
    /// A caption, by its index.
    Step(usize),
    /// The question of a lesson with fixes.
    Choice,
    /// The answer.
    Answer,
    /// The result of a fix or of something tried, by its index in the file.
    Tried(usize),
    /// The summary after the last lesson for newcomers.
    Recap,
}

/// The state of the room at a [`Stop`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Moment {
    Start,
    /// That of a caption, by its index.
    Caption(usize),
    /// The end of a fix or of something tried, by its index.
    Result(usize),
}

/// The heading of a story that comes last, and the button that leads to it.
const STORY: &str = "What really happened";

const RECAP: &str = "You know the ideas behind gossip in Cassandra, Consul and libp2p.";

/// The label of the button that leaves the lessons for the first scenario.
pub(crate) const EXPLORE: &str = "Explore freely";

/// What the app does next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cue {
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
pub(crate) enum Series {
    /// Built-in ones, which are read when they are opened.
    BuiltIn(&'static [BuiltInLesson]),
    /// Those of a file.
    File(Arc<[Lesson]>),
}

impl Series {
    pub(crate) fn len(&self) -> usize {
        match self {
            Self::BuiltIn(all) => all.len(),
            Self::File(all) => all.len(),
        }
    }

    pub(crate) fn lesson(&self, at: usize) -> Lesson {
        match self {
            Self::BuiltIn(all) => all[at].lesson(),
            Self::File(all) => all[at].clone(),
        }
    }
}

impl Default for Series {
    /// Returns the lessons for newcomers.
    fn default() -> Self {
        Self::BuiltIn(LESSONS)
    }
}

impl PartialEq for Series {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::BuiltIn(all), Self::BuiltIn(other)) => all
                .iter()
                .map(|it| it.slug)
                .eq(other.iter().map(|it| it.slug)),
            (Self::File(all), Self::File(other)) => Arc::ptr_eq(all, other),
            _ => false,
        }
    }
}

/// The parts of the page that [`LessonView`] does not describe.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StepContext {
    pub series: Series,
    /// The number of the current stop, from 0, and the number of stops.
    pub progress: (usize, usize),
    /// Playback leads to the next stop.
    pub is_playing: bool,
    /// The picture has moved on from what the caption says.
    pub is_caption_outdated: bool,
    /// The lesson is a part of a plan.
    pub is_in_plan: bool,
    /// The story of a real failure, a paragraph a line, while it takes the place of the picture.
    pub story: Option<IncidentReport>,
    /// The story is the last stop, and needs no other button.
    pub ends_with_story: bool,
    /// The title and the new terms of each lesson, while the recap takes the place of the picture.
    pub recap: Vec<(String, String)>,
    /// At the answer: the guesses, and the index of the right one.
    pub revealed_guesses: Option<(Vec<String>, usize)>,
    /// From the choice to the answer: the fixes.
    pub fixes: Vec<FixView>,
    /// After the answer: a system that uses the idea.
    pub used_in: Option<UsedIn>,
    /// After the answer: the index of the lesson's puzzle.
    pub puzzle: Option<usize>,
    /// The index of the thing to try that the main button runs.
    pub next_try: Option<usize>,
    /// The line about the system that uses the idea, or the main button, leads to the playground.
    pub leads_to_playground: bool,
}

/// Returns the right guess. One like `about 800` gives way to the number on the screen.
pub(super) fn result(lesson: &Lesson, run: &Simulation) -> Option<String> {
    let right = lesson.guesses.get(lesson.right)?;
    let exact = || {
        let guessed = right.strip_prefix("about ")?.replace(',', "");
        let guessed: u64 = guessed.parse().ok()?;
        let number = lesson.count?.number(run, lesson.about.as_deref());
        (number.abs_diff(guessed) <= guessed / 4).then(|| crate::base::english::grouped(number))
    };
    Some(exact().unwrap_or_else(|| right.clone()))
}

/// The open lesson, and the position in it.
#[derive(Clone, Debug)]
pub(crate) struct OpenLesson {
    series: Series,
    at: usize,
    lesson: Lesson,
    /// The room that was chosen for a puzzle.
    room: Option<PuzzleRoom>,
    presentation: LessonPresentation,
    /// The fixes or the things to try, in the order of the file.
    tries: Vec<Try>,
    fix_order: FixOrder,
    place: Stop,
    /// The place that playback leads to.
    towards: Option<Stop>,
    guess: Option<usize>,
    /// The number at the last caption.
    before: Option<String>,
    /// The messages up to the answer, if the thing that was tried last goes on from there.
    sent_before: Option<u64>,
}

/// The lesson as the page shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LessonView {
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
    pub(crate) fn built_in(series: &'static [BuiltInLesson], at: usize) -> Self {
        Self::new(Series::BuiltIn(series), at)
    }

    /// Opens a built-in puzzle.
    pub(crate) fn puzzle(room: PuzzleRoom) -> Self {
        Self {
            lesson: room.lesson(),
            room: Some(room),
            ..Self::built_in(PUZZLES, room.index)
        }
    }

    /// Returns the open puzzle and its room, if it is built in.
    pub(crate) fn room(&self) -> Option<PuzzleRoom> {
        self.room.or_else(|| PuzzleRoom::named(self.slug()?))
    }

    /// Opens the lessons of a file.
    #[must_use]
    pub(crate) fn of_file(all: Vec<Lesson>) -> Self {
        Self::new(Series::File(all.into()), 0)
    }

    fn new(series: Series, at: usize) -> Self {
        let mut open = Self {
            series,
            at,
            lesson: Lesson::default(),
            room: None,
            presentation: LessonPresentation::default(),
            tries: Vec::new(),
            fix_order: FixOrder::default(),
            place: Stop::Question,
            towards: None,
            guess: None,
            before: None,
            sent_before: None,
        };
        open.open(at);
        open
    }

    /// Returns the open lesson.
    pub(crate) fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Returns the name of the open lesson in addresses, if it is built in.
    pub(crate) fn slug(&self) -> Option<&'static str> {
        match &self.series {
            Series::BuiltIn(all) => Some(all[self.at].slug),
            Series::File(_) => None,
        }
    }

    fn count(&self) -> usize {
        self.series.len()
    }

    fn titles(&self) -> Vec<String> {
        match &self.series {
            Series::BuiltIn(all) => all.iter().map(BuiltInLesson::title).collect(),
            Series::File(all) => all.iter().map(|lesson| lesson.title.clone()).collect(),
        }
    }

    /// Returns whether the answer has been shown.
    pub(crate) fn is_done(&self) -> bool {
        match self.place {
            Stop::Question | Stop::Step(_) | Stop::Choice => false,
            Stop::Answer | Stop::Recap => true,
            Stop::Tried(_) => !self.has_fixes(),
            Stop::Story => self.first() != Stop::Story,
        }
    }

    fn has_fixes(&self) -> bool {
        !self.fix_order.is_empty()
    }

    /// Carries out an action, and returns what the app does for it, in order.
    pub(crate) fn act(&mut self, action: &LessonAction) -> Vec<Cue> {
        match action {
            LessonAction::Open(at) => self.open(*at),
            LessonAction::Guess(fix) if self.has_fixes() => {
                if self.place == Stop::Choice {
                    self.guess = Some(*fix);
                }
                self.fix_order.run_next(
                    *fix,
                    self.towards.unwrap_or(self.place),
                    self.towards.is_some(),
                );
                self.act(&LessonAction::Try(*fix))
            }
            LessonAction::Guess(guess) => {
                self.guess = Some(*guess);
                self.go(Stop::Step(0), Vec::new())
            }
            LessonAction::SkipAhead if self.towards.is_none() => Vec::new(),
            LessonAction::Next | LessonAction::SkipAhead => self.next(),
            LessonAction::Back => self.back(),
            LessonAction::Try(which) => {
                let Some(Try {
                    order,
                    begins_again,
                    ..
                }) = self.tries.get(*which)
                else {
                    return Vec::new();
                };
                self.sent_before = if *begins_again {
                    None
                } else {
                    self.lesson.sent_until_answer()
                };
                let give = Cue::Give(order.commands.clone());
                let cues = match (begins_again, self.place, self.towards) {
                    (true, ..) => vec![Cue::Begin, give],
                    (false, Stop::Answer, None) => vec![give],
                    (false, ..) => {
                        let lines = format!("{}; {}", self.lines_to(Stop::Answer), order.commands);
                        vec![Cue::Begin, Cue::Give(lines)]
                    }
                };
                self.go(Stop::Tried(*which), cues)
            }
            // The app opens another series.
            LessonAction::Failure(_) | LessonAction::Puzzle(_) => Vec::new(),
            // These are for the open puzzle.
            LessonAction::Move(_)
            | LessonAction::Finish
            | LessonAction::Again
            | LessonAction::Replay
            | LessonAction::AnotherRoom
            | LessonAction::Hint => Vec::new(),
            LessonAction::Leave => vec![Cue::Leave],
        }
    }

    fn open(&mut self, at: usize) -> Vec<Cue> {
        self.room = None;
        self.at = at.min(self.count() - 1);
        self.lesson = self.series.lesson(self.at);
        self.presentation = LessonPresentation::of(&self.lesson);
        self.tries = self.lesson.tries_as_written();
        self.fix_order = FixOrder::of(&self.lesson);
        self.guess = None;
        self.before = None;
        self.put(self.first());
        vec![Cue::Begin]
    }

    fn has_story(&self) -> bool {
        self.lesson
            .account
            .as_ref()
            .is_some_and(|account| !account.story.is_empty())
    }

    /// Returns the first stop. A story would give the answer away, so it comes last; but a file without fixes may build on it.
    fn first(&self) -> Stop {
        if self.has_story() && self.slug().is_none() && !self.has_fixes() {
            Stop::Story
        } else {
            Stop::Question
        }
    }

    /// Returns all stops, in the order in which the main button leads through them.
    fn places(&self) -> Vec<Stop> {
        let mut places = vec![self.first(), Stop::Question];
        places.dedup();
        places.extend((0..self.lesson.steps.len()).map(Stop::Step));

        if self.has_fixes() {
            places.push(Stop::Choice);
            places.extend(self.fix_order.places());
            places.push(Stop::Answer);
        } else {
            places.push(Stop::Answer);
            places.extend((0..self.tries.len()).map(Stop::Tried));
        }

        if self.has_story() && self.first() != Stop::Story {
            places.push(Stop::Story);
        }
        if self.at + 1 == self.count() && self.series == Series::default() {
            places.push(Stop::Recap);
        }
        places
    }

    /// Returns the stop that is so many after the current one.
    fn neighbour(&self, by: isize) -> Option<Stop> {
        let places = self.places();
        let at = places.iter().position(|place| *place == self.place)?;
        places.get(at.checked_add_signed(by)?).copied()
    }

    fn put(&mut self, place: Stop) {
        self.place = place;
        self.towards = None;
    }

    /// Plays on to a place, after these cues.
    fn go(&mut self, place: Stop, mut cues: Vec<Cue>) -> Vec<Cue> {
        self.towards = Some(place);
        cues.push(Cue::PlayTo(self.time_of(place)));
        cues
    }

    fn last_step(&self) -> usize {
        self.lesson().steps.len() - 1
    }

    /// Returns the moment that a stop shows. Stops that only add words share theirs with another.
    fn moment_of(&self, place: Stop) -> Moment {
        match place {
            Stop::Question => Moment::Start,
            Stop::Step(at) => Moment::Caption(at),
            Stop::Tried(which) => Moment::Result(which),
            Stop::Story if self.first() == Stop::Story => Moment::Start,
            Stop::Answer | Stop::Story | Stop::Recap if self.has_fixes() => {
                Moment::Result(self.lesson.right.min(self.tries.len() - 1))
            }
            Stop::Story | Stop::Recap if !self.tries.is_empty() => {
                Moment::Result(self.tries.len() - 1)
            }
            Stop::Choice | Stop::Answer | Stop::Story | Stop::Recap => {
                Moment::Caption(self.last_step())
            }
        }
    }

    fn time_of(&self, place: Stop) -> SimTime {
        match self.moment_of(place) {
            Moment::Start => SimTime::ZERO,
            Moment::Caption(at) => self.lesson.steps[at].at,
            Moment::Result(which) => self.tries[which].result.at,
        }
    }

    /// Goes to a stop without playback.
    fn jump(&mut self, to: Stop) -> Vec<Cue> {
        let moment = self.moment_of(to);
        let is_there = self.towards.is_none() && self.moment_of(self.place) == moment;

        self.put(to);
        if to == Stop::Choice {
            self.guess = None;
            self.fix_order = FixOrder::of(&self.lesson);
        }

        match moment {
            _ if is_there => Vec::new(),
            Moment::Start => vec![Cue::Begin],
            _ => vec![Cue::Begin, Cue::Give(self.lines_to(to))],
        }
    }

    /// Goes to its last stop before any recap.
    pub(crate) fn jump_to_end(&mut self) -> Vec<Cue> {
        let last = self
            .places()
            .into_iter()
            .rfind(|place| *place != Stop::Recap);
        if self.tries.last().is_some_and(|tried| !tried.begins_again) {
            self.sent_before = self.lesson.sent_until_answer();
        }
        self.before = self.lesson.number_at_answer();

        self.jump(last.unwrap_or(Stop::Answer))
    }

    fn next(&mut self) -> Vec<Cue> {
        if let Some(place) = self.towards {
            return vec![Cue::Give(format!("run to {}", self.time_of(place)))];
        }
        match (self.place, self.neighbour(1)) {
            (Stop::Step(at), Some(next @ Stop::Step(_))) => {
                let order = self.lesson().steps[at].order.as_ref();
                let give = order.map(|order| Cue::Give(order.commands.clone()));
                self.go(next, give.into_iter().collect())
            }
            (_, Some(next @ Stop::Step(_))) => self.go(next, Vec::new()),
            (_, Some(Stop::Tried(which))) => self.act(&LessonAction::Try(which)),
            (_, Some(next)) => self.jump(next),
            (_, None) if self.at + 1 < self.count() => self.open(self.at + 1),
            (_, None) => vec![Cue::Leave],
        }
    }

    /// Returns the thing that is tried, or was tried last.
    fn tried(&self) -> Option<&Try> {
        match self.towards.unwrap_or(self.place) {
            Stop::Tried(which) => self.tries.get(which),
            _ => None,
        }
    }

    /// Returns whether playback leads to the next caption: until then, the last one keeps its numbers.
    pub(crate) fn keeps_caption(&self) -> bool {
        self.towards.is_some() && self.tried().is_none()
    }

    /// Notes the number at the answer or the choice, to be shown beside the results of what is tried.
    pub(crate) fn note_number(&mut self, shown: &LessonView) {
        // Only once: after a step back, the run may still be on its way there.
        let place = if self.has_fixes() {
            Stop::Choice
        } else {
            Stop::Answer
        };
        if self.place == place && self.before.is_none() {
            self.before = shown.count.as_ref().map(|(number, _)| number.clone());
        }
    }

    fn back(&mut self) -> Vec<Cue> {
        // Playback goes back to where it began.
        let began = self.towards.map(|_| self.place);
        let Some(to) = began.or_else(|| self.neighbour(-1)) else {
            return self.open(self.at.saturating_sub(1));
        };
        self.jump(to)
    }

    /// Returns the commands that lead from the beginning to a stop.
    fn lines_to(&self, place: Stop) -> String {
        let lesson = self.lesson();
        let (steps, tried) = match self.moment_of(place) {
            Moment::Start => (0, None),
            Moment::Caption(at) => (at + 1, None),
            Moment::Result(which) => match &self.tries[which] {
                tried if tried.begins_again => (0, Some(tried)),
                tried => (lesson.steps.len(), Some(tried)),
            },
        };
        let mut lines = Vec::new();
        for (at, step) in lesson.steps.iter().enumerate().take(steps) {
            lines.push(format!("run to {}", step.at));
            if let Some(order) = step.order.as_ref().filter(|_| at + 1 < steps) {
                lines.push(order.commands.clone());
            }
        }
        if let Some(Try { order, result, .. }) = tried {
            lines.extend([order.commands.clone(), format!("run to {}", result.at)]);
        }
        lines.join("; ")
    }

    /// Returns the commands with which the other run begins, if the picture is a race.
    pub(crate) fn rival(&self) -> Option<&str> {
        self.presentation
            .rival
            .as_deref()
            .filter(|_| self.lesson.about.is_some())
    }

    /// Returns the choices for the picture: those of the stop that playback leads to.
    pub(crate) fn show(&self) -> PictureOptions {
        let presentation = &self.presentation;
        let show = match self.moment_of(self.towards.unwrap_or(self.place)) {
            Moment::Start => Some(&presentation.question_picture),
            Moment::Caption(at) => presentation.caption_pictures.get(at),
            Moment::Result(which) => presentation.result_pictures.get(which),
        };
        show.cloned().unwrap_or_default()
    }

    /// Returns what the page shows besides the [view](Self::view).
    pub(crate) fn step_context(&self) -> StepContext {
        let lesson = self.lesson();
        let places = self.places();
        let place = self.towards.unwrap_or(self.place);
        let at = places.iter().position(|other| *other == place);
        let is_paused = self.towards.is_none();
        let summary = |it: &BuiltInLesson| (it.title(), it.new_terms());
        let summed_up = LESSONS.iter().filter(|_| place == Stop::Recap);
        let story = lesson.account.clone().filter(|_| place == Stop::Story);
        let used_in = self
            .presentation
            .used_in
            .clone()
            .filter(|_| self.is_done() && place != Stop::Recap);
        let is_last = is_paused && self.neighbour(1).is_none() && self.at + 1 == self.count();
        // Time changes a caption's numbers, and its button changes the room.
        let is_caption_outdated = match self.place {
            Stop::Step(at) if self.keeps_caption() => {
                let step = &lesson.steps[at];
                step.text.contains('{') || step.order.is_some()
            }
            _ => false,
        };
        StepContext {
            leads_to_playground: used_in.is_some() || is_last,
            series: self.series.clone(),
            progress: (at.unwrap_or_default(), places.len()),
            is_playing: !is_paused,
            is_caption_outdated,
            is_in_plan: false,
            story: story.map(|account| IncidentReport {
                story: lesson.story.get(1..).unwrap_or_default().join("\n"),
                ..account
            }),
            ends_with_story: places[1..].contains(&Stop::Story),
            recap: summed_up.map(summary).collect(),
            revealed_guesses: (place == Stop::Answer)
                .then(|| (lesson.guesses.clone(), lesson.right)),
            fixes: self.fix_order.views(lesson, place, !is_paused),
            used_in,
            puzzle: (self.is_done() && is_paused && place != Stop::Recap)
                .then(|| named_in_line(lesson, "puzzle", PUZZLES))
                .flatten()
                .map(|(index, _)| index),
            next_try: match self.neighbour(1) {
                Some(Stop::Tried(which)) if is_paused && !self.has_fixes() => Some(which),
                _ => None,
            },
        }
    }

    /// Notes the time; returns whether playback has arrived where it led to.
    pub(crate) fn look(&mut self, now: SimTime) -> bool {
        let arrived = self.towards.filter(|place| now >= self.time_of(*place));
        if let Some(place) = arrived {
            self.put(place);
        }
        arrived.is_some()
    }

    /// Returns the sentence above the text, and the text.
    fn words(&self, run: &Simulation) -> (String, String) {
        let lesson = self.lesson();
        let filled = |text: &str| fill_placeholders(text, run, lesson.about.as_deref());

        // The label of the button, until its result is known.
        if let Some(tried) = self.tried().filter(|_| self.towards.is_some()) {
            let lead = if self.has_fixes() {
                "Once more from the start, with this fix:"
            } else {
                ""
            };
            return (lead.to_owned(), format!("{}…", tried.order.label));
        }

        match self.place {
            Stop::Story if self.is_done() => (String::new(), STORY.to_owned()),
            Stop::Story => (String::new(), lesson.why.clone()),
            Stop::Question if self.has_fixes() => (
                "You are on call. Watch what goes wrong.".to_owned(),
                lesson.why.clone(),
            ),
            // The story has said why it matters.
            Stop::Question if self.first() == Stop::Story => {
                (String::new(), filled(&lesson.question))
            }
            Stop::Question => (lesson.why.clone(), filled(&lesson.question)),
            Stop::Step(at) => (String::new(), filled(&lesson.steps[at].text)),
            Stop::Choice => (lesson.why.clone(), filled(&lesson.question)),
            Stop::Answer if self.has_fixes() => {
                (fixes::verdict(lesson, self.guess), filled(&lesson.answer))
            }
            Stop::Answer => {
                let guess = self.guess.and_then(|guess| lesson.guesses.get(guess));
                let verdict = result(lesson, run).map(|result| match guess {
                    None => format!("It was {result}."),
                    Some(_) if self.guess == Some(lesson.right) => {
                        format!("You guessed right: {result}.")
                    }
                    Some(guess) => format!("You guessed {guess}. It was {result}."),
                });
                (verdict.unwrap_or_default(), filled(&lesson.answer))
            }
            Stop::Tried(fix) if self.has_fixes() => (
                fixes::outcome(lesson, fix),
                filled(&self.tries[fix].result.text),
            ),
            Stop::Tried(which) => (String::new(), filled(&self.tries[which].result.text)),
            Stop::Recap => ("That was the last lesson.".to_owned(), RECAP.to_owned()),
        }
    }

    /// Returns whether a result is shown whose run differs from the first only by what is tried. One that begins again lacks the
    /// commands of the captions' buttons.
    fn is_comparable(&self) -> bool {
        let Moment::Result(which) = self.moment_of(self.towards.unwrap_or(self.place)) else {
            return false;
        };

        let has_buttons = self.lesson.steps[..self.last_step()]
            .iter()
            .any(|step| step.order.is_some());
        !(has_buttons && self.tries[which].begins_again)
    }

    /// Returns the label of the main button.
    fn next_label(&self) -> String {
        let label = match (self.place, self.neighbour(1)) {
            _ if self.towards.is_some() => "Skip ahead",
            (Stop::Question, _) => "Start",
            (Stop::Step(at), _) => match &self.lesson.steps[at].order {
                Some(order) => &order.label,
                None => "Next",
            },
            (_, Some(Stop::Tried(fix))) if self.has_fixes() => {
                &format!("Try fix {}", fixes::letter(fix))
            }
            (_, Some(Stop::Tried(which))) => &self.tries[which].order.label,
            (_, Some(Stop::Story)) => STORY,
            (_, Some(_)) => "Next",
            (_, None) if self.at + 1 < self.count() => "Next lesson",
            (_, None) => EXPLORE,
        };
        label.to_owned()
    }

    /// Returns what the page shows.
    pub(crate) fn view(&self, run: &Simulation) -> LessonView {
        let lesson = self.lesson();
        let filled = |text: &str| fill_placeholders(text, run, lesson.about.as_deref());
        let right = lesson.guesses.get(lesson.right).map_or("", String::as_str);
        let asks_at = if self.has_fixes() {
            Stop::Choice
        } else {
            Stop::Question
        };
        let is_question = self.place == asks_at && self.towards.is_none();
        let is_trying = matches!(
            self.moment_of(self.towards.unwrap_or(self.place)),
            Moment::Result(_)
        );
        let (lead, text) = self.words(run);
        let is_recap = self.place == Stop::Recap;
        let is_done = self.is_done() && self.towards.is_none() && !is_recap;
        let following = self.neighbour(1);
        let offers_tries = is_done && !self.has_fixes() && self.place != Stop::Story;
        let tries = self.tries.iter().map(|trial| trial.order.label.clone());
        LessonView {
            called: if lesson.account.is_some() {
                "Real failure"
            } else if is_puzzle(&lesson.text) {
                "Puzzle"
            } else {
                "Lesson"
            },
            account: lesson.account.clone().filter(|_| is_done),
            before: self.before.clone().filter(|_| self.is_comparable()),
            clock: match self.towards {
                Some(_) => format!("{:.1} s", run.now().as_micros() as f64 / 1e6),
                None => format_run_time(run),
            },
            titles: self.titles(),
            at: self.at,
            lead,
            text,
            leads_to: if is_done && !matches!(following, Some(Stop::Tried(_) | Stop::Story)) {
                filled(&lesson.next)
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
                .filter(|_| !is_recap && self.place != Stop::Story)
                .map(|count: Count| {
                    count.format_since(
                        self.sent_before.filter(|_| is_trying),
                        run,
                        lesson.about.as_deref(),
                    )
                }),
            tries: tries.filter(|_| offers_tries).collect(),
            can_go_back: self.at > 0 || self.towards.is_some() || self.place != self.first(),
            next: self.next_label(),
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

#[cfg(test)]
mod tests;
