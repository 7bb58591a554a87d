//! What is on the screen, and its address.

use std::sync::Arc;

use super::experiments::pages::{CROWD_PAGE, Experiment, ExperimentPage};
use super::lesson::open::OpenLesson;
use super::lesson::plan::LessonPlan;
use super::mode::{Mode, scenario_named};
use super::place::Place;
use crate::base::text::printable;
use crate::message::PAYLOAD_CHARS_MAX;
use crate::runs::link::{percent_encoded, query_value};
use crate::runs::scenario::SCENARIOS;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;
use crate::teaching::homework::{Homework, Student};
use crate::teaching::lesson::part::Part;
use crate::teaching::lesson::rooms::PuzzleRoom;
use crate::teaching::lesson::{LINK_PREFIX, Lesson, encode_link_body, find_built_in};

/// What is on the screen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Route {
    Place(Place),
    Experiment(&'static ExperimentPage),
    /// The crowd as the end of the first minute, with the visitor's favourite as its rumor.
    Crowd(String),
    /// A built-in lesson or a real failure, by its slug.
    Lesson(&'static str),
    Puzzle(PuzzleRoom),
    /// The only lesson of a file, and the link that contains the file.
    File(Arc<Lesson>, Arc<str>),
    /// A homework's list, or its puzzle with this index.
    Homework(Homework, Option<usize>),
    /// The teacher's view of a homework.
    Marking(Homework),
    /// The open part of a plan.
    Plan(LessonPlan),
    /// The screen after the last part.
    PlanEnd(LessonPlan),
}

impl From<Place> for Route {
    fn from(place: Place) -> Self {
        Self::Place(place)
    }
}

impl From<Experiment> for Route {
    fn from(experiment: Experiment) -> Self {
        Self::Experiment(experiment.page())
    }
}

impl Route {
    /// Returns the route of a built-in lesson, puzzle or real failure.
    pub(crate) fn built_in(slug: &'static str) -> Self {
        PuzzleRoom::named(slug).map_or(Self::Lesson(slug), Self::Puzzle)
    }

    /// Returns the route of a file with these parts, at an index. Beyond the last part is the plan's end.
    pub(crate) fn of_file(text: &str, parts: Vec<Part>, index: usize) -> Self {
        let link = format!("{LINK_PREFIX}{}", encode_link_body(text)).into();
        if let [Part::Own(lesson)] = &parts[..] {
            return Self::File(Arc::clone(lesson), link);
        }

        Self::in_plan(
            LessonPlan {
                parts,
                at: 0,
                link: Some(link),
            },
            index,
        )
    }

    /// Returns the route of a plan's part, or beyond the last one that of its end.
    pub(crate) fn in_plan(mut plan: LessonPlan, index: usize) -> Self {
        plan.at = index.min(plan.parts.len() - 1);
        if plan.at == index {
            Self::Plan(plan)
        } else {
            Self::PlanEnd(plan)
        }
    }

    /// Returns the link that contains its file, if it is from one.
    pub(crate) fn link(&self) -> Option<&Arc<str>> {
        match self {
            Self::File(_, link) => Some(link),
            Self::Plan(plan) | Self::PlanEnd(plan) => plan.link.as_ref(),
            _ => None,
        }
    }

    /// Returns the route of an open lesson, if that is built in.
    pub(crate) fn of_lesson(lesson: &OpenLesson) -> Option<Self> {
        let puzzle = lesson.room().map(Self::Puzzle);
        puzzle.or(lesson.slug().map(Self::Lesson))
    }

    /// Returns the place that it belongs to.
    pub(crate) fn place(&self) -> Place {
        match (self, self.part()) {
            (Self::Place(place), _) => *place,
            (Self::Experiment(page), _) => page.place,
            (_, Some(Part::Protocol(_))) => Place::Playground,
            (_, Some(Part::Write)) => Place::Write,
            _ => Place::Learn,
        }
    }

    pub(crate) fn plan(&self) -> Option<&LessonPlan> {
        match self {
            Self::Plan(plan) => Some(plan),
            _ => None,
        }
    }

    fn part(&self) -> Option<&Part> {
        self.plan().map(LessonPlan::part)
    }

    pub(crate) fn homework(&self) -> Option<&Homework> {
        match self {
            Self::Homework(homework, _) | Self::Marking(homework) => Some(homework),
            _ => None,
        }
    }

    pub(crate) fn experiment(&self) -> Option<&'static ExperimentPage> {
        match self {
            Self::Experiment(page) => Some(page),
            Self::Crowd(_) => Some(&CROWD_PAGE),
            _ => (self.part() == Some(&Part::Crowd)).then_some(&CROWD_PAGE),
        }
    }

    /// Returns the room to practise in next. A plan and a homework have their own way on.
    pub(crate) fn another_room(&self) -> Option<PuzzleRoom> {
        match self {
            Self::Puzzle(room) if room.has_rooms() => Some(room.next()),
            _ => None,
        }
    }

    /// Returns the protocol's scenario that a plan shows.
    pub(crate) fn showcase(&self) -> Option<Showcase> {
        match self.part()? {
            Part::Protocol(showcase) => Some(*showcase),
            _ => None,
        }
    }

    /// Returns whether it shows a lesson, a puzzle or a real failure.
    pub(crate) fn has_lesson(&self) -> bool {
        match self {
            Self::Lesson(_) | Self::Puzzle(_) | Self::File(..) | Self::Homework(_, Some(_)) => true,
            _ => matches!(self.part(), Some(Part::Lesson(_) | Part::Own(_))),
        }
    }

    /// Returns whether a room is on the screen, with its controls or in a lesson.
    pub(crate) fn shows_room(&self) -> bool {
        self.place().has_room() || self.has_lesson()
    }

    /// Returns whether the room on the screen has the playground's run.
    pub(crate) fn shows_playground_run(&self) -> bool {
        self.place().has_room() && !self.has_own_room()
    }

    /// Returns whether the playground is presented, with only what a class has to see. Plans and frames keep their own controls.
    pub(crate) fn is_on_stage(&self, mode: Mode) -> bool {
        let has_room = *self == Place::Playground.into() || self.showcase().is_some();
        mode.is_presenting && !mode.is_embedded && has_room
    }

    /// Returns the visitor's favourite, if the crowd on the screen tells of it.
    pub(crate) fn crowd_book(&self) -> Option<&str> {
        match self {
            Self::Crowd(title) => Some(title),
            _ => None,
        }
    }

    /// Returns the open plan, if it is from a file.
    pub(crate) fn lecture(&self) -> Option<&LessonPlan> {
        match self {
            Self::Plan(plan) | Self::PlanEnd(plan) => plan.link.is_some().then_some(plan),
            _ => None,
        }
    }

    /// Returns the title of the screen, if that has nothing to do with the playground's room.
    pub(crate) fn roomless_title(&self) -> Option<&'static str> {
        match self.experiment() {
            Some(page) => matches!(page.experiment, Experiment::Crowd | Experiment::Papers)
                .then_some(page.title),
            None => (*self == Place::Learn.into()).then(|| Place::Learn.label()),
        }
    }

    /// Returns the title of the tab.
    pub(crate) fn title(&self, session: &Session) -> String {
        let place = self.place();
        if place == Place::Playground || self.has_lesson() {
            let state = if session.playback.is_playing {
                "running"
            } else {
                "paused"
            };
            return format!("{} ({state}) - Watercooler", session.title);
        }
        let name = self.experiment().map_or(place.label(), |page| page.title);
        format!("{name} - Watercooler")
    }

    /// Returns whether it brings a room of its own, behind which the playground's run waits.
    pub(crate) fn has_own_room(&self) -> bool {
        self.has_lesson() || self.showcase().is_some()
    }

    /// Returns whether it begins again when the page is loaded again, so that its run is not stored.
    pub(crate) fn is_guided(&self) -> bool {
        self.has_lesson() || self.plan().is_some() || self.link().is_some()
    }

    /// Returns its lesson, at the beginning. The room of a homework's puzzle depends on the student.
    pub(crate) fn lesson(&self, student: Option<&Student>) -> Option<OpenLesson> {
        let built_in =
            |slug| find_built_in(slug).map(|(series, at)| OpenLesson::built_in(series, at));

        match (self, self.part()) {
            (&Self::Lesson(slug), _) | (_, Some(&Part::Lesson(slug))) => built_in(slug),
            (Self::Puzzle(room), _) => Some(OpenLesson::puzzle(*room)),
            (Self::File(lesson, _), _) | (_, Some(Part::Own(lesson))) => {
                Some(OpenLesson::of_file(vec![Lesson::clone(lesson)]))
            }
            (Self::Homework(homework, Some(index)), _) => {
                homework.rooms(student?).nth(*index).map(OpenLesson::puzzle)
            }
            _ => None,
        }
    }

    /// Returns the route of an address that names this one, and has a link that has led to `linked`.
    pub(crate) fn after_link(self, linked: &Self) -> Self {
        match self {
            Self::Place(Place::Write) if !linked.is_guided() => self,
            Self::Place(_) => linked.clone(),
            _ => self,
        }
    }

    /// Returns the options of its address; none for the playground.
    pub(crate) fn options(&self) -> String {
        match self {
            Self::Place(Place::Playground) => String::new(),
            Self::PlanEnd(plan) if plan.link.is_some() => plan.options(plan.parts.len()),
            Self::Place(_) | Self::File(..) | Self::PlanEnd(_) => {
                self.place().label().to_ascii_lowercase()
            }
            Self::Experiment(page) => page.option.to_owned(),
            Self::Crowd(title) => format!("{}&book={}", CROWD_PAGE.option, percent_encoded(title)),
            Self::Lesson(slug) => format!("lesson={slug}"),
            Self::Puzzle(room) => room.options(),
            Self::Homework(homework, None) => homework.options(),
            Self::Homework(homework, Some(index)) => {
                format!("{}&part={}", homework.options(), index + 1)
            }
            Self::Marking(homework) => format!("{}&marking", homework.options()),
            Self::Plan(plan) => plan.options(plan.at),
        }
    }

    /// Returns the query that leads here, and keeps those options of `query` that lie beside the route. With the index of a scenario,
    /// it names that one.
    pub(crate) fn query(&self, scenario: Option<usize>, query: &str) -> String {
        let is_replaced = |option: &str| match name_of(option) {
            "book" | "moves" | "room" | "part" | "marking" => true,
            "scenario" => scenario.is_some(),
            name => place_named(name).is_some(),
        };

        let mut all = vec![self.options()];
        all.extend(scenario.map(|index| format!("scenario={}", SCENARIOS[index].slug)));
        all.extend(
            options(query)
                .filter(|option| !is_replaced(option))
                .map(str::to_owned),
        );
        query_of(all)
    }
}

/// Returns a query with another scenario, or with none.
pub(crate) fn with_scenario(query: &str, scenario: Option<usize>) -> String {
    let named = scenario.map_or("explore".to_owned(), |index| {
        format!("scenario={}", SCENARIOS[index].slug)
    });
    let others = options(query).filter(|option| name_of(option) != "scenario" && *option != named);
    query_of(others.map(str::to_owned).chain([named.clone()]).collect())
}

/// Returns a query without the viewpoint of a link's sender, which holds only for the moment at which the link opens.
pub(crate) fn without_viewpoint(query: &str) -> String {
    query_of(
        options(query)
            .filter(|option| name_of(option) != "seen")
            .map(str::to_owned)
            .collect(),
    )
}

/// Returns a query that opens in *Present*, or one that does not; `None` if this one does so already.
pub(crate) fn with_presenting(query: &str, is_presenting: bool) -> Option<String> {
    const ON: &str = "present=1";
    if options(query).any(|option| [ON, "present"].contains(&option)) == is_presenting {
        return None;
    }

    let others = options(query).filter(|option| name_of(option) != "present");
    Some(query_of(
        others
            .chain(is_presenting.then_some(ON))
            .map(str::to_owned)
            .collect(),
    ))
}

fn query_of(mut options: Vec<String>) -> String {
    options.retain(|option| !option.is_empty());
    if options.is_empty() {
        String::new()
    } else {
        format!("?{}", options.join("&"))
    }
}

/// All that the query of an address says.
pub(crate) struct Address {
    pub(crate) route: Route,
    /// The reason why the route is only the nearest to what was asked for.
    pub(crate) refusal: Option<String>,
    /// The index of the built-in scenario that the playground begins with.
    pub(crate) scenario: Option<usize>,
    /// The moves to watch in a puzzle.
    pub(crate) moves: Option<String>,
    /// How the sender of a link has seen its run.
    pub(crate) seen: Option<String>,
    pub(crate) mode: Mode,
    /// A sentence for each option with a wrong value.
    pub(crate) notes: Vec<String>,
}

impl Address {
    /// Reads a query. If it names several screens, an experiment wins, then a lesson, then Write, and then the first.
    pub(crate) fn read(query: &str) -> Self {
        let (mode, mut notes) = Mode::parse(query);
        let (taught, refusal) = teaching_in(query, mode.lesson);

        let route = match (mode.experiment, taught) {
            (Some(&CROWD_PAGE), _) if let Some(title) = book_in(query, &mut notes) => {
                Route::Crowd(title)
            }
            (Some(page), _) => Route::Experiment(page),
            (None, Some(route))
                if !mode.is_writing || route.has_lesson() || route.place() == Place::Write =>
            {
                route
            }
            _ if mode.is_writing => Place::Write.into(),
            _ => first_place(query, mode.is_embedded).into(),
        };
        let can_watch = refusal.is_none() && route.homework().is_none();

        Self {
            route,
            refusal,
            scenario: options(query)
                .find_map(|option| option.strip_prefix("scenario="))
                .and_then(scenario_named),
            moves: query_value(query, "moves").filter(|_| can_watch),
            seen: query_value(query, "seen"),
            mode,
            notes,
        }
    }
}

/// Returns the title that a query gives the crowd's rumor. One that is too long gets a note.
fn book_in(query: &str, notes: &mut Vec<String>) -> Option<String> {
    let title = printable(query_value(query, "book")?.trim()).into_owned();
    if title.chars().count() > PAYLOAD_CHARS_MAX {
        notes.push(format!(
            "book= in the address should have at most {PAYLOAD_CHARS_MAX} characters"
        ));
        return None;
    }
    Some(title).filter(|title| !title.is_empty())
}

/// Returns the index of the part that a query names.
pub(crate) fn part_in(query: &str) -> Option<usize> {
    query_value(query, "part")?
        .parse::<usize>()
        .ok()?
        .checked_sub(1)
}

/// Returns the homework, the plan or the lesson that a query names, and what is wrong with it.
fn teaching_in(query: &str, slug: Option<&'static str>) -> (Option<Route>, Option<String>) {
    let value = |name| query_value(query, name);
    let index = part_in(query);

    match Homework::of_address(query) {
        Ok(Some(homework)) if options(query).any(|option| name_of(option) == "marking") => {
            return (Some(Route::Marking(homework)), None);
        }
        Ok(Some(homework)) => {
            let index = index.filter(|index| *index < homework.puzzles.len());
            return (Some(Route::Homework(homework, index)), None);
        }
        Err(why) => return (Some(Place::Learn.into()), Some(why)),
        Ok(None) => {}
    }

    if let Some(plan) = value("lesson").and_then(|list| LessonPlan::of(&list, index.unwrap_or(0))) {
        return (Some(Route::Plan(plan)), None);
    }

    match (slug.map(Route::built_in), value("room")) {
        (Some(Route::Puzzle(original)), Some(number)) => match original.numbered(&number) {
            Ok(room) => (Some(Route::Puzzle(room)), None),
            Err(why) => (Some(Route::Puzzle(original)), Some(why)),
        },
        (route, _) => (route, None),
    }
}

/// Returns the first place other than the playground that a query names. A frame has no list of lessons.
fn first_place(query: &str, is_embedded: bool) -> Place {
    let mut places = options(query).filter_map(|option| place_named(name_of(option)));
    let first = places.find(|place| *place != Place::Playground);

    first
        .filter(|place| !is_embedded || *place != Place::Learn)
        .unwrap_or_default()
}

/// Returns the place that an option of this name leads to.
fn place_named(name: &str) -> Option<Place> {
    match name {
        "explore" => Some(Place::Playground),
        "learn" | "lesson" | "homework" | "crowd" => Some(Place::Learn),
        "write" => Some(Place::Write),
        "check" => Some(Place::Check),
        "experiments" => Some(Place::Experiments),
        _ => None,
    }
}

fn options(query: &str) -> impl Iterator<Item = &str> {
    query.trim_start_matches('?').split('&')
}

fn name_of(option: &str) -> &str {
    option.split_once('=').map_or(option, |(name, _)| name)
}

#[cfg(test)]
mod tests;
