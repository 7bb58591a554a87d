//! The open lesson: its question, captions, picture and buttons, and the toolbar during a lesson.

use std::collections::BTreeMap;
use std::rc::Rc;

use yew::prelude::*;

use super::figure::LessonPicture;
use super::hands::{self, Hands};
use super::learn::ways_on;
use super::text::rich;
use super::worksheet::Printer;
use crate::base::english::{capital, counted, whole};
use crate::components::widgets::controls::{button, press, toggle};
use crate::components::widgets::handlers::{send_some, store_on_click};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::animation::Animation;
use crate::display::people::{colour_class, initial};
use crate::page::action::{Action, LessonAction, TimeAction};
use crate::page::lesson::figure::Figure;
use crate::page::lesson::{LessonView, Setting};
use crate::scenario::showcase::Showcase;
use crate::teaching::lesson::IncidentReport;
use crate::teaching::lesson::directions::Usage;

/// The toolbar during a lesson.
pub fn lesson_header(dispatch: &Callback<Action>, lesson: &LessonView) -> Html {
    lesson_tools(dispatch, lesson, None)
}

/// The label of the one button that leads from a lesson to the playground.
const TO_PLAYGROUND: &str = "Open it in the playground";

/// The same, with the buttons that print the lessons of the series.
pub(crate) fn lesson_tools(
    dispatch: &Callback<Action>,
    lesson: &LessonView,
    setting: Option<&Setting>,
) -> Html {
    let lessons = lesson.titles.iter().enumerate().map(|(at, title)| {
        let action = Some(Action::Lesson(LessonAction::Open(at)));
        let label = format!("{}. {title}", at + 1);
        toggle(dispatch, "scenario", label, at == lesson.at, action)
    });
    let title = lesson.titles.get(lesson.at).cloned().unwrap_or_default();
    // It gives way to the button that the lesson itself offers, and keeps its space.
    let is_away = setting.is_some_and(|setting| setting.leads_to_playground);
    let class = if is_away { "quiet away" } else { "quiet" };
    html! {
        <section class="room-tools" aria-label="The lessons">
            <Toolbar class="lesson-tools" label="Lesson">
                <Popover
                    class="quiet"
                    title="Choose a lesson"
                    face={html! {
                    <span class="lesson-place chosen">
                        { format!("{} {} of {}", lesson.called, lesson.at + 1, lesson.titles.len()) }
                        <span class="lesson-title">{ format!(": {title}") }</span>
                    </span>
                }}
                >
                    { for lessons }
                </Popover>
                { button(dispatch, class, TO_PLAYGROUND, Action::Lesson(LessonAction::Leave)) }
                if let Some(setting) = setting { <Printer series={setting.series.clone()} at={lesson.at} /> }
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
    html! { <LessonPage {dispatch} view={lesson.clone()} trouble={trouble.map(str::to_owned)} /> }
}

#[derive(PartialEq, Properties)]
pub(crate) struct LessonPageProps {
    pub dispatch: Callback<Action>,
    pub view: LessonView,
    /// The reason why something was refused.
    pub trouble: Option<String>,
    #[prop_or_default]
    pub setting: Rc<Setting>,
    #[prop_or_default]
    pub figure: Option<Rc<Figure>>,
    /// The picture of a room that is too large for a figure.
    #[prop_or_default]
    pub large_room: Option<Html>,
    #[prop_or_default]
    pub moving: Animation,
    #[prop_or_default]
    pub is_still: bool,
    /// The text size; 1 is the default.
    #[prop_or(1.0)]
    pub text: f64,
    /// The mistakes in the lesson's file.
    #[prop_or_default]
    pub problems: Rc<[String]>,
}

/// The lesson.
#[component]
pub(crate) fn LessonPage(props: &LessonPageProps) -> Html {
    let (dispatch, view, setting) = (&props.dispatch, &props.view, &props.setting);
    let figure = props.figure.as_deref();
    // Once a teacher counts hands, every question asks for them. They are kept by question.
    let is_counting = use_state_eq(|| false);
    let raised = use_state_eq(BTreeMap::<String, Hands>::new);
    let [question, ..] = &view.worksheet;
    let hands = raised.get(question).cloned().unwrap_or_default();
    let on_hands = {
        let (raised, question) = (raised.clone(), question.clone());
        Callback::from(move |hands| {
            let mut all = (*raised).clone();
            all.insert(question.clone(), hands);
            raised.set(all);
        })
    };
    let has_guesses = !view.guesses.is_empty();
    let hands_button = has_guesses.then(|| {
        let onclick = store_on_click(&is_counting, !*is_counting);
        html! {
            <button type="button" class="quiet" aria-pressed={is_counting.to_string()} {onclick}>
                { "Show of hands" }
            </button>
        }
    });
    let is_first = view.at == 0 && setting.progress.0 == 0;
    html! {
        <>
            <section class={classes!("lesson-panel", setting.is_playing.then_some("playing"))} aria-label="Lesson">
                <div class="lesson-text">
                    if !view.lead.is_empty() {
                        <p class={classes!("lesson-lead", setting.judged.is_some().then_some("lesson-verdict"))}>
                            { rich(&view.lead, None) }
                        </p>
                    }
                    <p
                        class="lesson-main"
                    >
                        { rich(&view.text, figure) }
                    </p>
                    if let Some(trouble) = &props.trouble { <p class="lesson-trouble">{ trouble }</p> }
                    if !view.leads_to.is_empty() { <p class="lesson-lead">{ &view.leads_to }</p> }
                </div>
                if let Some((number, words)) = &view.count {
                    <p class="lesson-count">
                        <strong>{ number }</strong>
                        { " " }
                        <span>{ *words }</span>
                        <small>
                            { match &view.before {
                        Some(before) => format!("{before} before"),
                        None => view.clock.clone(),
                    } }
                        </small>
                    </p>
                }
            </section>
            if is_first && !props.problems.is_empty() { { problems(&props.problems) } }
            if let Some(story) = &setting.story {
                <section class="lesson-page" aria-label="What really happened" tabindex="0">
                    <div class="lesson-story">{ report(story) }</div>
                </section>
            } else if !setting.recap.is_empty() {
                { recap(dispatch, &setting.recap) }
            } else {
                <div class="lesson-stage">
                    if let Some(figure) = &props.figure {
                        <LessonPicture
                            {figure}
                            text={props.text}
                            moving={props.moving.clone()}
                            is_still={props.is_still}
                        />
                    }
                    { for props.large_room.clone() }
                    <div
                        class="lesson-asides"
                    >
                        if has_guesses && *is_counting { { hands::fields(&view.guesses, &hands, &on_hands) } }
                        if let Some((guesses, right)) = &setting.judged { { hands::bars(guesses, *right, &hands) } }
                        { for figure.and_then(card) }
                    </div>
                </div>
            }
            { for setting.usage.iter().map(|it| usage(dispatch, it)) }
            { buttons(props, hands_button) }
        </>
    }
}

/// The guesses and things to try, and the buttons that go back and on.
fn buttons(props: &LessonPageProps, hands: Option<Html>) -> Html {
    let (dispatch, view, setting) = (&props.dispatch, &props.view, &props.setting);
    let act = |class, label: &str, action| {
        button(dispatch, class, label.to_owned(), Action::Lesson(action))
    };
    let guesses = view.guesses.iter().enumerate();
    let guesses = guesses.map(|(at, guess)| act("guess", guess, LessonAction::Guess(at)));
    let tries = view.tries.iter().enumerate();
    let tries = tries.filter(|(at, _)| Some(*at) != setting.next_try);
    let tries = tries.map(|(at, label)| act("quiet", label, LessonAction::Try(at)));
    let can_skip = setting.next_try.is_some() && view.at + 1 < view.titles.len();
    // The first click gives the button another meaning, which the second click of a double click does not mean.
    let advance = send_some(dispatch, |event: MouseEvent| {
        (event.detail() < 2).then_some(Action::Lesson(LessonAction::Next))
    });
    let (here, stops) = setting.progress;
    let dots =
        (0..stops).map(|at| html! { <i class={classes!((at <= here).then_some("past"))} /> });
    html! {
        <Toolbar class="lesson-buttons" label="What to do next">
            <div class="lesson-choices">
                { for guesses }
                { for hands }
                { for tries }
                if let Some(account) = &view.account {
                    <Popover
                        class="quiet account upward"
                        title="The report of the real failure"
                        face={html! { { "What really happened" } }}
                    >
                        { report(account) }
                    </Popover>
                }
                if can_skip {
                    { act("quiet", "Next lesson", LessonAction::Open(view.at + 1)) }
                }
            </div>
            // They stay where they are from step to step.
            <div class="lesson-steps">
                <button
                    type="button"
                    class={classes!("quiet", (!view.can_go_back).then_some("away"))}
                    onclick={press(dispatch, Action::Lesson(LessonAction::Back))}
                >
                    { "Back" }
                </button>
                <span class="lesson-dots" role="img" aria-label={format!("Step {} of {stops}", here + 1)}>
                    { for dots }
                </span>
                <button type="button" class="primary" data-place="play" onclick={advance}>{ &view.next }</button>
            </div>
        </Toolbar>
    }
}

/// The report of the real failure, with its sources.
fn report(account: &IncidentReport) -> Html {
    let sources = account.sources.iter().map(|(address, name)| {
        html! { <li><a href={address.clone()} target="_blank" rel="noopener">{ name }</a></li> }
    });
    html! {
        <>
            <h2>{ &account.whose }</h2>
            { for account.story.lines().map(|paragraph| html! { <p>{ paragraph }</p> }) }
            <ul>{ for sources }</ul>
        </>
    }
}

/// The ideas of all lessons, and the ways on.
fn recap(dispatch: &Callback<Action>, ideas: &[(String, String)]) -> Html {
    let ideas = ideas.iter().enumerate().map(|(at, (title, terms))| {
        html! { <li><strong>{ capital(terms) }</strong><small>{ format!("{}. {title}", at + 1) }</small></li> }
    });
    html! {
        <section class="lesson-page lesson-recap" aria-label="Recap">
            <ol>{ for ideas }</ol>
            <h2>{ "Three ways on" }</h2>
            { ways_on(dispatch) }
        </section>
    }
}

/// The line that says where the idea is used, with a button that opens it in the playground: a protocol in its own scenario.
fn usage(dispatch: &Callback<Action>, usage: &Usage) -> Html {
    let (dispatch, commands) = (dispatch.clone(), usage.commands.clone());
    let onclick = Callback::from(move |_: MouseEvent| match &commands {
        Some(commands) if let Some(showcase) = Showcase::for_commands(commands) => {
            dispatch.emit(Action::Scenario(showcase.index));
            dispatch.emit(Action::Time(TimeAction::Play));
        }
        Some(commands) => {
            dispatch.emit(Action::Scenario(0));
            for command in crate::command::statements(commands) {
                dispatch.emit(Action::Command(command.text.trim().to_owned()));
            }
        }
        None => dispatch.emit(Action::Lesson(LessonAction::Leave)),
    });
    html! {
        <p class="lesson-usage">
            { &usage.text }
            { " " }
            <button type="button" class="inline" {onclick}>{ TO_PLAYGROUND }</button>
        </p>
    }
}

/// The card of a person, if the step shows one.
fn card(figure: &Figure) -> Option<Html> {
    let card = figure.card.as_ref()?;
    let person = &figure.people[card.person];
    let facts = card.facts.iter();
    let facts =
        facts.map(|(label, value)| html! { <div><dt>{ label }</dt><dd>{ value }</dd></div> });
    Some(html! {
        <section
            class={classes!("lesson-aside", "lesson-card", colour_class(person.colour))}
            aria-label={format!("The card of {}", person.name)}
        >
            <h2><span aria-hidden="true">{ initial(&person.name) }</span>{ &*person.name }</h2>
            <dl>{ for facts }</dl>
        </section>
    })
}

/// The mistakes in a teacher's file.
fn problems(problems: &[String]) -> Html {
    let rows = problems.iter().map(|it| html! { <li>{ whole(it) }</li> });
    html! {
        <details class="lesson-problems" open=true>
            <summary>{ format!("This file has {}", counted(problems.len() as u64, "problem")) }</summary>
            <ul tabindex="0">{ for rows }</ul>
        </details>
    }
}
