//! The open lesson: its question, captions, picture and buttons, and the toolbar during a lesson.

use std::collections::BTreeMap;
use std::rc::Rc;

use yew::prelude::*;

use super::fixes::fix_list;
use super::learn::follow_up_gallery;
use super::show_of_hands::{self, HandCounts};
use super::text::rich_text;
use super::worksheet::PrintControls;
use crate::base::english::{capital, counted, whole};
use crate::components::figure::FigurePicture;
use crate::components::widgets::controls::{button, send_on_click, toggle_button};
use crate::components::widgets::handlers::{send_on_first_click, store_on_click};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::sentence::sentence;
use crate::components::widgets::toolbar::Toolbar;
use crate::draw::people::{colour_class, initial};
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::figure::Figure;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::{LessonView, StepContext};
use crate::page::picture::animation::Animation;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::runs::showcase::Showcase;
use crate::teaching::lesson::IncidentReport;
use crate::teaching::lesson::presentation::UsedIn;

/// The label of the one button that leads from a lesson to the playground.
pub(crate) const PLAYGROUND_LABEL: &str = "Open it in the playground";

/// The toolbar during a lesson. With a `step_context` it also has the buttons that print the lessons of the series.
pub(crate) fn lesson_toolbar(
    dispatch: &Callback<Action>,
    lesson: &LessonView,
    step_context: Option<&StepContext>,
) -> Html {
    let lessons = lesson.titles.iter().enumerate().map(|(index, title)| {
        let action = Some(Action::Lesson(LessonAction::Open(index)));
        let label = format!("{}. {title}", index + 1);
        toggle_button(dispatch, "scenario", label, index == lesson.at, action)
    });
    let title = lesson.titles.get(lesson.at).cloned().unwrap_or_default();
    let button_content = html! {
        <span class="lesson-place chosen">
            { format!("{} {} of {}", lesson.called, lesson.at + 1, lesson.titles.len()) }
            <span class="lesson-title">{ format!(": {title}") }</span>
        </span>
    };
    // The button to the playground gives way to the button that the lesson itself offers, and keeps its space.
    let hides_playground_button =
        step_context.is_some_and(|step_context| step_context.leads_to_playground);
    let class = if hides_playground_button {
        "quiet away"
    } else {
        "quiet"
    };
    html! {
        <section class="room-tools" aria-label="The lessons">
            <Toolbar class="lesson-tools" label="Lesson">
                <Popover class="quiet" title="Choose a lesson" face={button_content}>{ for lessons }</Popover>
                { button(dispatch, class, PLAYGROUND_LABEL, Action::Lesson(LessonAction::Leave)) }
                if let Some(step_context) = step_context {
                    <PrintControls series={step_context.series.clone()} open_index={lesson.at} />
                }
            </Toolbar>
        </section>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct LessonPageProps {
    pub dispatch: Callback<Action>,
    pub view: LessonView,
    /// The reason why something was refused.
    pub refusal: Option<String>,
    /// What the page knows about the step beyond `view`.
    pub step_context: Rc<StepContext>,
    pub figure: Option<Rc<Figure>>,
    /// The picture of a room that is too large for a figure.
    pub large_room_picture: Option<Html>,
    /// The messages in flight.
    pub animation: Animation,
    pub is_motion_reduced: bool,
    /// The text size; 1 is the default.
    pub text_scale: f64,
    /// The mistakes in the lesson's file.
    pub file_errors: Rc<[String]>,
}

/// The lesson: its text, its picture or its report or recap, and its buttons.
#[component]
pub(crate) fn LessonPage(props: &LessonPageProps) -> Html {
    let dispatch = &props.dispatch;
    let view = &props.view;
    let step_context = &props.step_context;
    let figure = props.figure.as_deref();
    use_top_for_new(&view.text);
    // Once a teacher counts hands, every question asks for them. They are kept by question.
    let is_counting_hands = use_state_eq(|| false);
    let hands_by_question = use_state_eq(BTreeMap::<String, HandCounts>::new);
    // Several lessons may ask the same, with other answers.
    let question = view.worksheet.concat();
    let hands = hands_by_question
        .get(&question)
        .cloned()
        .unwrap_or_default();
    let on_hands = {
        let hands_by_question = hands_by_question.clone();
        Callback::from(move |hands| {
            let mut updated = (*hands_by_question).clone();
            updated.insert(question.clone(), hands);
            hands_by_question.set(updated);
        })
    };
    let has_guesses = !view.guesses.is_empty();
    let asks_for_hands = has_guesses && *is_counting_hands;
    let hands_button = has_guesses.then(|| {
        let onclick = store_on_click(&is_counting_hands, !*is_counting_hands);
        html! {
            <button type="button" class="quiet count-hands" aria-pressed={is_counting_hands.to_string()} {onclick}>
                { "Show of hands" }
            </button>
        }
    });
    let (step_index, _) = step_context.progress;
    let is_first_step = view.at == 0 && step_index == 0;
    html! {
        <>
            { text_panel(props) }
            if is_first_step && !props.file_errors.is_empty() { { file_error_list(&props.file_errors) } }
            if let Some(incident) = &step_context.story {
                <section class="lesson-page" aria-label="What really happened" tabindex="0">
                    <div class="lesson-story">{ incident_report(incident) }</div>
                </section>
            } else if !step_context.recap.is_empty() {
                { recap_page(dispatch, &step_context.recap) }
            } else {
                <div class="lesson-stage">
                    if let Some(figure) = &props.figure {
                        <FigurePicture
                            {figure}
                            text_scale={props.text_scale}
                            animation={props.animation.clone()}
                            is_motion_reduced={props.is_motion_reduced}
                        />
                    }
                    { for props.large_room_picture.clone() }
                    <div
                        class="lesson-asides"
                    >
                        if step_context.fixes.is_empty() {
                            if asks_for_hands { { show_of_hands::hand_count_inputs(&view.guesses, &hands, &on_hands) } }
                            if let Some((guesses, right_index)) = &step_context.revealed_guesses {
                                { show_of_hands::result_bars(guesses, *right_index, &hands) }
                            }
                            { for figure.and_then(person_card) }
                        } else {
                            { fix_list(dispatch, &step_context.fixes, &hands, asks_for_hands.then_some(&on_hands)) }
                        }
                    </div>
                </div>
            }
            { for step_context.used_in.iter().map(|used_in| usage_line(dispatch, used_in)) }
            { button_bar(props, hands_button) }
        </>
    }
}

/// Scrolls to the top whenever the text there changes. In a small window the buttons that change it are far below.
#[hook]
pub(super) fn use_top_for_new(text: &str) {
    use_effect_with(text.to_owned(), |_| {
        if let Some(window) = web_sys::window() {
            window.scroll_to_with_x_and_y(0.0, 0.0);
        }
    });
}

/// The step's text, and beside it the number to watch.
fn text_panel(props: &LessonPageProps) -> Html {
    let view = &props.view;
    let step_context = &props.step_context;
    let count_note = match &view.before {
        None => view.clock.clone(),
        Some(before) if step_context.fixes.is_empty() => format!("{before} before"),
        // A fix may only delay the failure.
        Some(before) => format!("{} · {before} before", view.clock),
    };
    let shown_fix = step_context.fixes.iter().find(|fix| fix.is_shown);
    let lead_class = match shown_fix.and_then(|fix| fix.works) {
        _ if step_context.revealed_guesses.is_some() => Some("lesson-verdict"),
        Some(true) => Some("fix-works"),
        Some(false) => Some("fix-fails"),
        None => None,
    };

    html! {
        <section class={classes!("lesson-panel", step_context.is_playing.then_some("playing"))} aria-label="Lesson">
            <div class="lesson-text">
                if !view.lead.is_empty() {
                    <p class={classes!("lesson-lead", lead_class)}>{ rich_text(&view.lead, None) }</p>
                }
                <p
                    class={classes!("lesson-main", step_context.is_caption_outdated.then_some("outdated"))}
                >
                    { rich_text(&view.text, props.figure.as_deref()) }
                </p>
                if let Some(error) = &props.refusal { <p class="lesson-trouble">{ error }</p> }
                if !view.leads_to.is_empty() { <p class="lesson-lead">{ &view.leads_to }</p> }
            </div>
            if let Some((number, label)) = &view.count {
                <p class="lesson-count">
                    <strong>{ number }</strong>
                    { " " }
                    <span>{ *label }</span>
                    <small>{ count_note }</small>
                </p>
            }
        </section>
    }
}

/// The guesses and things to try, and the buttons that go back and on.
fn button_bar(props: &LessonPageProps, hands_button: Option<Html>) -> Html {
    let dispatch = &props.dispatch;
    let view = &props.view;
    let step_context = &props.step_context;
    let lesson_button = |class, label: &str, action| {
        button(dispatch, class, label.to_owned(), Action::Lesson(action))
    };
    // Fixes have their buttons beside the picture.
    let guesses = view
        .guesses
        .iter()
        .enumerate()
        .filter(|_| step_context.fixes.is_empty());
    let guesses =
        guesses.map(|(index, guess)| lesson_button("guess", guess, LessonAction::Guess(index)));
    let tries = view.tries.iter().enumerate();
    let tries = tries.filter(|(index, _)| Some(*index) != step_context.next_try);
    let try_buttons =
        tries.map(|(index, label)| lesson_button("quiet", label, LessonAction::Try(index)));
    let can_skip = step_context.next_try.is_some() && view.at + 1 < view.titles.len();
    let skip_label = if step_context.is_in_plan {
        "Next part"
    } else {
        "Next lesson"
    };
    // Playback may end before the button is drawn again.
    let next = if step_context.is_playing {
        LessonAction::SkipAhead
    } else {
        LessonAction::Next
    };
    let on_next = send_on_first_click(dispatch, Action::Lesson(next));
    let (step_index, step_count) = step_context.progress;
    let step_dots = (0..step_count)
        .map(|index| html! { <i class={classes!((index <= step_index).then_some("past"))} /> });
    html! {
        <Toolbar class="lesson-buttons" label="What to do next">
            <div class="lesson-choices">
                { for guesses }
                { for hands_button }
                { for try_buttons }
                if let Some(incident) = view.account.as_ref().filter(|_| !step_context.ends_with_story) {
                    <Popover
                        class="quiet account upward"
                        title="The report of the real failure"
                        face={html! { { "What really happened" } }}
                    >
                        { incident_report(incident) }
                    </Popover>
                }
                if let Some(index) = &step_context.puzzle {
                    { lesson_button("", "Solve its puzzle", LessonAction::Puzzle(*index)) }
                }
                if can_skip { { lesson_button("quiet", skip_label, LessonAction::Open(view.at + 1)) } }
            </div>
            // These buttons stay where they are from step to step.
            <div class="lesson-steps">
                <button
                    type="button"
                    class={classes!("quiet", (!view.can_go_back).then_some("away"))}
                    onclick={send_on_click(dispatch, Action::Lesson(LessonAction::Back))}
                >
                    { "Back" }
                </button>
                <span class="lesson-dots" role="img" aria-label={format!("Step {} of {step_count}", step_index + 1)}>
                    { for step_dots }
                </span>
                <button type="button" class="primary" data-place="play" onclick={on_next}>{ &view.next }</button>
            </div>
        </Toolbar>
    }
}

/// The report of the real failure, with its sources.
fn incident_report(incident: &IncidentReport) -> Html {
    let sources = incident.sources.iter().map(|(address, name)| {
        html! { <li><a href={address.clone()} target="_blank" rel="noopener">{ name }</a></li> }
    });
    html! {
        <>
            <h2>{ &incident.whose }</h2>
            { for incident.story.lines().map(|paragraph| html! { <p>{ paragraph }</p> }) }
            <ul>{ for sources }</ul>
        </>
    }
}

/// The ideas of all lessons, each as the lesson's title and its terms, and what to do next.
fn recap_page(dispatch: &Callback<Action>, ideas: &[(String, String)]) -> Html {
    html! {
        <section class="lesson-page lesson-recap" aria-label="Recap">
            { idea_list(ideas) }
            <h2>{ "Three ways on" }</h2>
            { follow_up_gallery(dispatch) }
        </section>
    }
}

/// The new terms of lessons, each with the lesson's number and title.
pub(super) fn idea_list(ideas: &[(String, String)]) -> Html {
    let ideas = ideas.iter().enumerate().map(|(index, (title, terms))| {
        html! { <li><strong>{ capital(terms) }</strong><small>{ format!("{}. {title}", index + 1) }</small></li> }
    });
    html! { <ol>{ for ideas }</ol> }
}

/// The line that says where the idea is used, with a button that opens it in the playground: a protocol in its own scenario.
fn usage_line(dispatch: &Callback<Action>, used_in: &UsedIn) -> Html {
    let dispatch = dispatch.clone();
    let commands = used_in.commands.clone();
    let onclick = Callback::from(move |_: MouseEvent| match &commands {
        // The commands choose a protocol that has a scenario of its own.
        Some(commands) if let Some(showcase) = Showcase::for_commands(commands) => {
            dispatch.emit(Action::Runs(RunAction::Scenario(showcase.index)));
            dispatch.emit(Action::Time(TimeAction::Play));
        }
        // Other commands are given in the default room, which is the first scenario.
        Some(commands) => {
            dispatch.emit(Action::Runs(RunAction::Scenario(0)));
            dispatch.emit(Action::Bar(BarAction::Enter(commands.clone())));
        }
        // Without commands, the lesson's own room opens.
        None => dispatch.emit(Action::Lesson(LessonAction::Leave)),
    });
    html! {
        <p class="lesson-usage">
            { &used_in.text }
            { " " }
            <button type="button" class="inline" {onclick}>{ PLAYGROUND_LABEL }</button>
        </p>
    }
}

/// The card of a person, if the step shows one.
fn person_card(figure: &Figure) -> Option<Html> {
    let card = figure.card.as_ref()?;
    let person = &figure.people[card.person];
    let facts = card.facts.iter();
    let facts = facts
        .map(|(label, value)| html! { <div><dt>{ label }</dt><dd>{ sentence(value) }</dd></div> });
    Some(html! {
        <section
            class={classes!("lesson-aside", "lesson-card", colour_class(person.colour))}
            aria-label={format!("The card of {}", person.name)}
        >
            <h2 translate="no"><span aria-hidden="true">{ initial(&person.name) }</span>{ &*person.name }</h2>
            <dl>{ for facts }</dl>
        </section>
    })
}

/// The mistakes in a teacher's file.
pub(super) fn file_error_list(errors: &[String]) -> Html {
    let rows = errors
        .iter()
        .map(|error| html! { <li>{ whole(error) }</li> });
    html! {
        <details class="lesson-problems" open=true>
            <summary>{ format!("This file has {}", counted(errors.len() as u64, "problem")) }</summary>
            <ul tabindex="0">{ for rows }</ul>
        </details>
    }
}
