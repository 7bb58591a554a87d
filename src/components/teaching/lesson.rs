//! The open lesson: its question, captions and buttons, and the toolbar during a lesson.

use yew::prelude::*;

use crate::components::room::caption::with_units;
use crate::components::widgets::controls::{button, press, toggle};
use crate::components::widgets::handlers::send_some;
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, LessonAction};
use crate::page::lesson::{EXPLORE, LessonView};
use crate::teaching::lesson::IncidentReport;

/// The toolbar during a lesson.
pub fn lesson_header(dispatch: &Callback<Action>, lesson: &LessonView) -> Html {
    let lessons = lesson.titles.iter().enumerate().map(|(at, title)| {
        let action = Some(Action::Lesson(LessonAction::Open(at)));
        let label = format!("{}. {title}", at + 1);
        toggle(dispatch, "scenario", label, at == lesson.at, action)
    });
    let title = lesson.titles.get(lesson.at).cloned().unwrap_or_default();
    html! {
        <section class="room-tools" aria-label="The lessons">
            <Toolbar class="lesson-tools" label="Lesson">
                <Popover title="Choose a lesson" face={html! {
                    <span class="lesson-place chosen">
                        { format!("{} {} of {}", lesson.called, lesson.at + 1, lesson.titles.len()) }
                        <span class="lesson-title">{ format!(": {title}") }</span>
                    </span>
                }}>
                    { for lessons }
                    { stay(dispatch, "narrow-only") }
                </Popover>
                { stay(dispatch, "quiet off-narrow") }
                { button(dispatch, "quiet", EXPLORE, Action::Scenario(0)) }
            </Toolbar>
        </section>
    }
}

/// The lesson's text, number and buttons; `trouble` is the reason why something was refused.
pub fn lesson_panel(
    dispatch: &Callback<Action>,
    lesson: &LessonView,
    trouble: Option<&str>,
) -> Html {
    let act = |action| Action::Lesson(action);
    let guesses = lesson.guesses.iter().enumerate();
    let guesses = guesses.map(|(at, guess)| {
        let action = act(LessonAction::Guess(at));
        button(dispatch, "guess", guess.clone(), action)
    });
    let tries = lesson.tries.iter().enumerate();
    let tries =
        tries.map(|(at, label)| button(dispatch, "", label.clone(), act(LessonAction::Try(at))));
    let [question, choices, answer] = &lesson.worksheet;
    // The first click gives the button another meaning, which the second click of a double click does not mean.
    let go_on = send_some(dispatch, |event: MouseEvent| {
        (event.detail() < 2).then_some(Action::Lesson(LessonAction::Next))
    });
    html! { <>
        <section class="lesson-panel" aria-label="Lesson">
            <div class="lesson-text">
                if !lesson.lead.is_empty() { <p class="lesson-lead">{ with_units(&lesson.lead) }</p> }
                <p class="lesson-main">{ with_terms(&lesson.text) }</p>
                if let Some(trouble) = trouble { <p class="lesson-trouble">{ trouble }</p> }
                if !lesson.leads_to.is_empty() { <p class="lesson-lead">{ &lesson.leads_to }</p> }
            </div>
            if let Some((number, words)) = &lesson.count {
                <p class="lesson-count">
                    <strong>{ number }</strong>{ " " }<span>{ *words }</span>
                    <small>{ match &lesson.before {
                        Some(before) => format!("{before} before"),
                        None => lesson.clock.clone(),
                    } }</small>
                </p>
            }
        </section>
        <Toolbar class="lesson-buttons" label="What to do next">
            <div class="lesson-choices">
                { for guesses }{ for tries }
                { for lesson.account.iter().map(account) }
                if lesson.next == EXPLORE { { stay(dispatch, "quiet stay") } }
            </div>
            // They stay where they are from step to step.
            <div class="lesson-steps">
                <button
                    type="button" class={classes!("quiet", (!lesson.can_go_back).then_some("away"))} onclick={press(dispatch, act(LessonAction::Back))}
                >{ "Back" }</button>
                <button type="button" class="primary" data-place="play" onclick={go_on}>{ &lesson.next }</button>
            </div>
        </Toolbar>
        <div class="worksheet"><p>{ question }</p><p>{ choices }</p><p class="worksheet-answer">{ with_terms(answer) }</p></div>
    </> }
}

/// The button that closes the lesson and keeps its room.
fn stay(dispatch: &Callback<Action>, class: &'static str) -> Html {
    button(
        dispatch,
        class,
        "Keep this room",
        Action::Lesson(LessonAction::Leave),
    )
}

/// The report of the real failure, with its sources.
fn account(account: &IncidentReport) -> Html {
    let sources = account.sources.iter().map(|(address, name)| {
        html! { <li><a href={address.clone()} target="_blank" rel="noopener">{ name }</a></li> }
    });
    html! {
        <Popover class="quiet account" title="The report of the real failure" face={html! { { "What really happened" } }}>
            <p><strong>{ &account.whose }</strong></p>
            <p>{ &account.story }</p>
            <ul>{ for sources }</ul>
        </Popover>
    }
}

/// Writes the words between stars in bold: the new terms.
fn with_terms(text: &str) -> Html {
    let text = with_units(text);
    let parts = text.split('*').enumerate();
    let parts = parts.map(|(at, part)| match at % 2 {
        0 => html! { { part } },
        _ => html! { <strong>{ part }</strong> },
    });
    html! { <>{ for parts }</> }
}
