//! The place Learn: the lessons, what goes further, and the real failures, with what is done.

use yew::prelude::*;

use super::worksheet::Printer;
use crate::components::widgets::controls::{button, press};
use crate::components::widgets::lucide::{self, icon};
use crate::page::action::{Action, Dialog, LessonAction, Place};
use crate::page::lesson::progress::{CROWD, EXERCISE, next_lesson};
use crate::page::lesson::{EXPLORE, Series};
use crate::teaching::lesson::{BuiltIn, FAILURES, LESSONS};

/// What each lesson is about.
const TOPICS: [&str; LESSONS.len()] = [
    "How long until everyone has heard?",
    "What if people repeat old news?",
    "What does a TTL count?",
    "Does gossip survive lost messages?",
    "How many messages does a rumor take?",
    "What if tellers lose interest?",
    "What happens in a partition?",
    "Slow, or gone for good?",
];

/// Seven people in a ring, in a square of 56 units.
const RING: [(u8, u8); 7] = [
    (28, 7),
    (45, 15),
    (49, 34),
    (38, 49),
    (18, 49),
    (7, 34),
    (11, 15),
];

#[derive(PartialEq, Properties)]
pub(crate) struct LearnProps {
    pub(crate) dispatch: Callback<Action>,
    /// The names of the finished lessons.
    pub(crate) finished: Vec<String>,
}

#[component]
pub(crate) fn Learn(props: &LearnProps) -> Html {
    let (dispatch, finished) = (&props.dispatch, &props.finished);
    let next = next_lesson(finished);
    let open = |at| Action::Lesson(LessonAction::Open(at));
    let lessons = LESSONS.iter().enumerate().map(|(at, lesson)| {
        let title = format!("{}. {}", at + 1, lesson.title());
        let state = match is_done(lesson, finished) {
            true => DONE,
            false if next == Some(at) => "next",
            false => "",
        };
        tile(dispatch, at, state, title, TOPICS[at], open(at))
    });
    let done = |all: &[BuiltIn]| {
        let count = all.iter().filter(|it| is_done(it, finished)).count();
        html! { <small>{ format!(" {count} of {} done", all.len()) }</small> }
    };
    html! {
        <>
            <div class="place-top">
                <div>
                    <h2>{ "How computers spread news" }</h2>
                    <p>{ "Guess, watch, and get the idea by its name. Each lesson takes about a minute." }</p>
                </div>
                <div class="learn-actions">
                    <Printer series={Series::default()} />
                    <a href="./manual.html#teachers" target="_blank" rel="noopener">{ "For teachers" }</a>
                    if let Some(at) = next {
                        { button(dispatch, "primary", format!("{} with lesson {}", if at == 0 { "Begin" } else { "Continue" }, at + 1), open(at)) }
                    }
                </div>
            </div>
            <h3>{ "The basics" }{ done(LESSONS) }</h3>
            <ul class="gallery">{ for lessons }</ul>
            <h3>{ "Going further" }</h3>
            <ul class="gallery">{ further(dispatch, finished) }</ul>
            <h3>{ "Real failures" }{ done(FAILURES) }</h3>
            { failures(dispatch, finished) }
        </>
    }
}

/// The crowd and the exercise.
fn further(dispatch: &Callback<Action>, finished: &[String]) -> Html {
    let state = |slug: &str| {
        if finished.iter().any(|it| it == slug) {
            DONE
        } else {
            ""
        }
    };
    html! {
        <>
            { tile(dispatch, 3, state(CROWD), "A rumor among 100,000".to_owned(), "How much longer than among 10?", Action::Dialog(Some(Dialog::Crowd))) }
            { tile(dispatch, 5, state(EXERCISE), "Write it yourself".to_owned(), "Five steps to your own protocol", Action::Go(Place::Write)) }
        </>
    }
}

/// The four ways on after the last lesson.
pub(super) fn ways_on(dispatch: &Callback<Action>) -> Html {
    let failures = Action::Lesson(LessonAction::Failure(0));
    html! {
        <ul class="gallery">
            { tile(dispatch, 0, "", EXPLORE.to_owned(), "Add, kill and freeze nodes in the playground", Action::Scenario(0)) }
            { further(dispatch, &[]) }
            { tile(dispatch, 1, "", "Real failures".to_owned(), "How gossip broke Amazon S3, Consul and others", failures) }
        </ul>
    }
}

/// The list of real failures. Each opens as a lesson.
pub(crate) fn failures(dispatch: &Callback<Action>, finished: &[String]) -> Html {
    let all = FAILURES.iter().enumerate().map(|(at, failure)| {
        let state = if is_done(failure, finished) { DONE } else { "" };
        let action = Action::Lesson(LessonAction::Failure(at));
        tile(
            dispatch,
            at + 1,
            state,
            failure.title(),
            failure.whose(),
            action,
        )
    });
    html! { <ul class="gallery">{ for all }</ul> }
}

/// The class of a finished lesson.
const DONE: &str = "done";

fn is_done(lesson: &BuiltIn, finished: &[String]) -> bool {
    finished.iter().any(|slug| slug == lesson.slug)
}

/// A button with a title, a line of text and an ornament, which `variant` chooses.
fn tile(
    dispatch: &Callback<Action>,
    variant: usize,
    state: &'static str,
    title: String,
    text: &'static str,
    action: Action,
) -> Html {
    let corners = (0..RING.len()).map(|at| RING[at * (1 + variant % 3) % RING.len()]);
    let corners: Vec<String> = corners.map(|(x, y)| format!("{x},{y}")).collect();
    let people = RING.iter().enumerate().map(|(at, (x, y))| {
        let class = (at <= (2 + variant * 4) % RING.len()).then_some("told");
        html! { <circle {class} cx={x.to_string()} cy={y.to_string()} r="5" /> }
    });
    html! {
        <li>
            <button type="button" class={state} onclick={press(dispatch, action)}>
                <svg
                    class={format!("ornament side-{}", variant % 6)}
                    viewBox="0 0 56 56"
                    aria-hidden="true"
                    focusable="false"
                >
                    <polygon points={corners.join(" ")} />
                    { for people }
                </svg>
                <span>
                    <strong>
                        { title }
                        if state == DONE { { icon(lucide::CHECK) }<span class="unseen">{ ", done" }</span> }
                    </strong>
                    <small>{ text }</small>
                </span>
            </button>
        </li>
    }
}
