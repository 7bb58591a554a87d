//! The place Learn: basics, puzzles, protocols, real failures and writing, with ticks for those that are done.

use yew::prelude::*;

use super::thumbnail::{ProtocolThumbnail, PuzzleThumbnail, Thumbnail, crowd_thumbnail};
use super::worksheet::PrintControls;
use crate::components::homework::SetHomework;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::deferred::use_deferred;
use crate::components::widgets::help::{has_manual, manual_link};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::sentence::sentence;
use crate::page::action::Action;
use crate::page::experiments::pages::Experiment;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::Series;
use crate::page::lesson::plan::LessonPlan;
use crate::page::lesson::progress::{CROWD, EXERCISE, next_lesson};
use crate::page::lesson::worksheet::suits_paper;
use crate::page::toolbar::action::RunAction;
use crate::page::write::action::{DraftsAction, WriteAction};
use crate::page::write::assignment::Assignment;
use crate::protocol::guide::{Purpose, entries};
use crate::runs::showcase::Showcase;
use crate::teaching::exercise::challenges::{CHALLENGES, Challenge};
use crate::teaching::lesson::built_in::{PUZZLES, chapters};
use crate::teaching::lesson::part::Part;
use crate::teaching::lesson::{BuiltInLesson, FAILURE_LESSONS, LESSONS};

/// What each lesson is about.
const LESSON_SUBTITLES: [&str; LESSONS.len()] = [
    "How long until everyone has heard?",
    "What if people repeat old news?",
    "What does a TTL count?",
    "Does gossip survive lost messages?",
    "How many messages does a rumor take?",
    "What if tellers lose interest?",
    "What happens in a partition?",
    "Slow, or gone for good?",
    "Is it faster to tell, or to ask?",
];

#[derive(PartialEq, Properties)]
pub(crate) struct LearnProps {
    pub(crate) dispatch: Callback<Action>,
    /// The slugs of the finished lessons.
    pub(crate) finished_slugs: Vec<String>,
    /// Whether the page's last copying worked.
    pub(crate) copy_result: Option<Result<(), ()>>,
}

/// The galleries, in the order in which to take them.
#[component]
pub(crate) fn Learn(props: &LearnProps) -> Html {
    let dispatch = &props.dispatch;
    let finished_slugs = &props.finished_slugs;
    let next_index = next_lesson(finished_slugs);
    let open_lesson_action = |index| Action::Lesson(LessonAction::Open(index));
    let lessons = LESSONS.iter().enumerate().map(|(index, lesson)| {
        let tile = Tile {
            title: format!("{}. {}", index + 1, lesson.title()),
            subtitle: LESSON_SUBTITLES[index],
            picture: html! { <Thumbnail slug={lesson.slug} /> },
            is_done: is_done(lesson.slug, finished_slugs),
            is_next: next_index == Some(index),
        };
        tile.into_list_item(dispatch, open_lesson_action(index))
    });
    let resume_button = next_index.map(|index| {
        let verb = if index == 0 { "Begin" } else { "Continue" };
        button(
            dispatch,
            "primary",
            format!("{verb} with lesson {}", index + 1),
            open_lesson_action(index),
        )
    });
    let done_label = |lessons: &[BuiltInLesson]| {
        let count = lessons
            .iter()
            .filter(|lesson| is_done(lesson.slug, finished_slugs))
            .count();
        html! { <small>{ format!(" {count} of {} done", lessons.len()) }</small> }
    };
    html! {
        <>
            <div class="place-top">
                <div>
                    <h2>{ "How computers spread news" }</h2>
                    if has_manual() {
                        <p>
                            { "New to this? Begin with " }
                            <strong>{ manual_link("manual-gossip.html", "How gossip works") }</strong>
                            { ", an essay with figures that you can touch." }
                        </p>
                    }
                    <p>
                        { "Guess what will happen, watch it, and learn what it is called. Each lesson takes about a minute." }
                    </p>
                </div>
                <div class="learn-actions">
                    <PrintControls series={Series::default()} />
                    { button(dispatch, "", "Open a file…", Action::Runs(RunAction::AskForFile)) }
                    { manual_link("manual-teachers.html", "For teachers") }
                    { for resume_button }
                </div>
            </div>
            <h3>{ "The basics" }{ done_label(LESSONS) }</h3>
            <ul class="gallery">{ for lessons }{ crowd_tile(dispatch, finished_slugs) }</ul>
            <div class="puzzles-top">
                <h3>{ "Puzzles: you are the network" }{ done_label(PUZZLES) }</h3>
                <PrintPuzzles />
                <SetHomework {dispatch} copy_result={props.copy_result} />
            </div>
            <div class="chapters">{ puzzle_galleries(dispatch, finished_slugs) }</div>
            <h3>{ "Protocols: watch one, then break it" }</h3>
            { for Purpose::ALL.map(|purpose| protocol_gallery(dispatch, purpose)) }
            <h3>{ "Real failures" }{ done_label(FAILURE_LESSONS) }</h3>
            { failure_gallery(dispatch, finished_slugs) }
            <h3>{ "Writing" }<small>{ " an exercise, then four challenges" }</small></h3>
            <ul class="gallery">
                { exercise_tile(dispatch, finished_slugs) }
                { challenge_tiles(dispatch, finished_slugs) }
            </ul>
        </>
    }
}

/// The button that prints the puzzles that suit a pencil.
#[component]
fn PrintPuzzles() -> Html {
    // Each puzzle has to be set up to tell.
    use_deferred(("button", "print puzzles"), print_puzzles_button).unwrap_or_default()
}

fn print_puzzles_button() -> Html {
    let puzzles = PUZZLES
        .iter()
        .filter(|puzzle| suits_paper(&puzzle.lesson()));
    let plan = LessonPlan {
        parts: puzzles.map(|puzzle| Part::Lesson(puzzle.slug)).collect(),
        at: 0,
        link: None,
    };
    let series = Series::File(plan.printed_lessons().into());

    html! { <PrintControls {series} plan_options={plan.options(0)} label="Print puzzles" /> }
}

/// The chapters of the puzzles. Each tile has its room and its task.
fn puzzle_galleries(dispatch: &Callback<Action>, finished_slugs: &[String]) -> Html {
    let tile = |index: usize| {
        let puzzle = &PUZZLES[index];
        let tile = Tile {
            picture: html! { <PuzzleThumbnail {index} /> },
            is_done: is_done(puzzle.slug, finished_slugs),
            ..Tile::plain(
                &format!("{}. {}", index + 1, puzzle.title()),
                puzzle.question(),
            )
        };
        tile.into_list_item(dispatch, Action::Lesson(LessonAction::Puzzle(index)))
    };
    chapters()
        .map(|(title, indexes)| titled_gallery(title, indexes.map(tile)))
        .collect()
}

/// The protocols with one purpose, under its heading. Each opens its scenario.
fn protocol_gallery(dispatch: &Callback<Action>, purpose: Purpose) -> Html {
    let tiles = entries()
        .filter(|entry| entry.guide.purpose == purpose)
        .map(|entry| {
            let showcase = Showcase::of(&entry);
            let tile = Tile {
                picture: html! { <ProtocolThumbnail {showcase} /> },
                ..Tile::plain(entry.guide.title, entry.guide.tagline)
            };
            tile.into_list_item(dispatch, Action::Runs(RunAction::Scenario(showcase.index)))
        });
    titled_gallery(purpose.heading(), tiles)
}

fn titled_gallery(title: &'static str, tiles: impl Iterator<Item = Html>) -> Html {
    html! { <><h4 class="gallery-heading">{ title }</h4><ul class="gallery">{ for tiles }</ul></> }
}

fn crowd_tile(dispatch: &Callback<Action>, finished_slugs: &[String]) -> Html {
    let tile = Tile {
        picture: crowd_thumbnail(),
        is_done: is_done(CROWD, finished_slugs),
        ..Tile::plain(&Part::Crowd.title(), "How much longer than among 10?")
    };
    tile.into_list_item(dispatch, Action::Experiment(Experiment::Crowd))
}

fn exercise_tile(dispatch: &Callback<Action>, finished_slugs: &[String]) -> Html {
    let tile = Tile {
        is_done: is_done(EXERCISE, finished_slugs),
        ..Tile::plain(&Part::Write.title(), "Five steps to your own protocol")
    };
    let open_action = DraftsAction::Assignment(Assignment::BUILT_IN);
    tile.into_list_item(dispatch, Action::Write(WriteAction::Drafts(open_action)))
}

/// The tiles of the challenges. Each opens in Write.
fn challenge_tiles(dispatch: &Callback<Action>, finished_slugs: &[String]) -> Html {
    let tile = |(index, challenge): (usize, &Challenge)| {
        let tile = Tile {
            is_done: is_done(challenge.name, finished_slugs),
            ..Tile::plain(challenge.title(), challenge.topic)
        };
        let open_action = DraftsAction::Assignment(Assignment::FIRST_CHALLENGE + index);
        tile.into_list_item(dispatch, Action::Write(WriteAction::Drafts(open_action)))
    };
    CHALLENGES.iter().enumerate().map(tile).collect()
}

/// The three tiles that are offered after the last lesson, all without ticks.
pub(super) fn follow_up_gallery(dispatch: &Callback<Action>) -> Html {
    let puzzles = Tile::plain("Puzzles", "You are the network");
    let failures = Tile::plain(
        "Real failures",
        "How gossip broke Amazon S3, Consul and others",
    );
    html! {
        <ul class="gallery">
            { crowd_tile(dispatch, &[]) }
            { puzzles.into_list_item(dispatch, Action::Lesson(LessonAction::Puzzle(0))) }
            { failures.into_list_item(dispatch, Action::Lesson(LessonAction::Failure(0))) }
        </ul>
    }
}

/// The list of real failures. Each opens as a lesson.
pub(crate) fn failure_gallery(dispatch: &Callback<Action>, finished_slugs: &[String]) -> Html {
    let tiles = FAILURE_LESSONS.iter().enumerate().map(|(index, failure)| {
        let tile = Tile {
            title: failure.title(),
            subtitle: failure.reported_for(),
            picture: html! { <Thumbnail slug={failure.slug} /> },
            is_done: is_done(failure.slug, finished_slugs),
            is_next: false,
        };
        tile.into_list_item(dispatch, Action::Lesson(LessonAction::Failure(index)))
    });
    html! { <ul class="gallery">{ for tiles }</ul> }
}

fn is_done(slug: &str, finished_slugs: &[String]) -> bool {
    finished_slugs
        .iter()
        .any(|finished_slug| finished_slug == slug)
}

/// An entry of a gallery.
#[derive(Default)]
struct Tile {
    title: String,
    subtitle: &'static str,
    picture: Html,
    is_done: bool,
    /// It is the lesson to take next.
    is_next: bool,
}

impl Tile {
    /// Returns a tile without a picture.
    fn plain(title: &str, subtitle: &'static str) -> Self {
        let title = title.to_owned();
        Self {
            title,
            subtitle,
            ..Self::default()
        }
    }

    /// The tile as a list item, whose button sends `action`.
    fn into_list_item(self, dispatch: &Callback<Action>, action: Action) -> Html {
        let class = classes!(
            self.is_done.then_some("done"),
            self.is_next.then_some("next")
        );
        html! {
            <li>
                <button type="button" {class} onclick={send_on_click(dispatch, action)}>
                    { self.picture }
                    <span>
                        <strong>
                            { self.title }
                            if self.is_done { { icon(lucide::CHECK) }<span class="unseen">{ ", done" }</span> }
                        </strong>
                        <small>{ sentence(self.subtitle) }</small>
                    </span>
                </button>
            </li>
        }
    }
}
