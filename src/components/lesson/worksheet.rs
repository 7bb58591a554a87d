//! Lessons on paper: one on a page or four to a page, and their answers on a page of their own.

use std::ops::Range;

use gloo_events::EventListener;
use yew::prelude::*;

use super::text::rich_text;
use crate::components::figure::{FigureDrawing, colour_style, legend};
use crate::components::share::{address_with, qr_code, typeable_address};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::draw::geometry::Size;
use crate::page::lesson::open::Series;
use crate::page::lesson::worksheet::Worksheet;
use crate::page::place::is_local;

/// The size of the picture on paper, in CSS pixels.
const PICTURE_SIZE: Size = (690.0, 420.0);
/// The size at which it is laid out beside its question. The style sheet shrinks it.
const SMALL_PICTURE_SIZE: Size = (520.0, 300.0);
const LESSONS_PER_PAGE: usize = 4;

#[derive(PartialEq, Properties)]
pub(super) struct PrintControlsProps {
    pub series: Series,
    /// The index of the open lesson, whose worksheet the browser's own command prints too.
    #[prop_or_default]
    pub open_index: Option<usize>,
    /// The options of the address of the plan that the lessons belong to.
    #[prop_or_default]
    pub plan_options: Option<String>,
    /// The label of the button that prints several lessons.
    #[prop_or("Print the handout")]
    pub label: &'static str,
}

/// The buttons that print, and the pages for the printer.
#[component]
pub(super) fn PrintControls(props: &PrintControlsProps) -> Html {
    // The lessons that are being printed.
    let print_request = use_state(|| None::<Range<usize>>);
    let setter = print_request.setter();
    use_effect_with((*print_request).clone(), move |print_request| {
        let window = web_sys::window().filter(|_| print_request.is_some());
        let listener = window.map(|window| {
            let listener = EventListener::new(&window, "afterprint", move |_| setter.set(None));
            // It fails in a frame that may not print.
            let _ = window.print();
            listener
        });
        move || drop(listener)
    });
    let print_on_click = |lesson_range: Range<usize>| {
        let print_request = print_request.clone();
        Callback::from(move |_: MouseEvent| match web_sys::window() {
            // `afterprint` has not fired for the same pages, so the state would not change: they are printed directly.
            Some(window) if print_request.as_ref() == Some(&lesson_range) => drop(window.print()),
            _ => print_request.set(Some(lesson_range.clone())),
        })
    };
    let lesson_count = props.series.len();
    let open_lesson_range = props.open_index.map(|index| index..index + 1);
    let body = web_sys::window().and_then(|window| window.document()?.body());
    let lesson_range = (*print_request)
        .clone()
        .filter(|lesson_range| lesson_range.end <= lesson_count)
        .or(open_lesson_range.clone());
    let pages = lesson_range.zip(body).map(|(lesson_range, body)| {
        let options = match &props.series {
            Series::BuiltIn(all) if lesson_range.len() == 1 => format!("lesson={}", all[lesson_range.start].slug),
            _ => props.plan_options.clone().unwrap_or_else(|| "learn".to_owned()),
        };
        // The parts of a plan have other numbers.
        let is_numbered = lesson_count > 1 && (props.open_index.is_some() || matches!(props.series, Series::BuiltIn(_)));
        let pages = html! { <Handout series={props.series.clone()} {lesson_range} {options} {is_numbered} /> };
        create_portal(pages, body.into())
    });
    let button_content =
        |label: &'static str| html! { <>{ icon(lucide::PRINTER) }<span>{ label }</span></> };
    let controls = match open_lesson_range {
        Some(open_lesson_range) if lesson_count > 1 => html! {
            <Popover
                class="quiet at-end print-menu"
                label="Print"
                title="Print a worksheet with its answers"
                face={button_content("Print")}
            >
                <button type="button" onclick={print_on_click(open_lesson_range)}>{ "This worksheet" }</button>
                <button type="button" onclick={print_on_click(0..lesson_count)}>
                    { format!("All {lesson_count} as a handout") }
                </button>
            </Popover>
        },
        _ => html! {
            <button
                type="button"
                class="quiet"
                title="Print the questions, and their answers apart"
                onclick={print_on_click(0..lesson_count)}
            >
                { button_content(if lesson_count > 1 { props.label } else { "Print" }) }
            </button>
        },
    };
    html! { <>{ controls }{ for pages }</> }
}

#[derive(PartialEq, Properties)]
struct HandoutProps {
    series: Series,
    lesson_range: Range<usize>,
    /// The options of the address at which students find the lessons.
    options: String,
    is_numbered: bool,
}

/// The worksheets of some lessons, followed by their answers.
#[component]
fn Handout(props: &HandoutProps) -> Html {
    let numbered_sheet = |index: usize| {
        let mut sheet = Worksheet::of(&props.series.lesson(index));
        if props.is_numbered {
            sheet.title = format!("{}. {}", index + 1, sheet.title);
        }
        sheet
    };
    let sheets: Vec<Worksheet> = props.lesson_range.clone().map(numbered_sheet).collect();
    let answers = sheets.iter().map(|sheet| {
        let paragraphs = sheet.answers.iter();
        html! {
            <div>
                <h3>{ &sheet.title }</h3>
                { for paragraphs.map(|paragraph| html! { <p>{ rich_text(paragraph, None) }</p> }) }
            </div>
        }
    });
    let is_alone = sheets.len() == 1;
    let pages = sheets.chunks(LESSONS_PER_PAGE).map(|sheets| {
        html! {
            <section class={classes!("handout-page", (!is_alone).then_some("shared"))}>
                { page_top(&props.options) }
                { for sheets.iter().map(|sheet| questions(sheet, is_alone)) }
            </section>
        }
    });
    html! {
        <div class="handout">
            { for pages }
            <section class="worksheet-answers"><h2>{ "Answers" }</h2>{ for answers }</section>
        </div>
    }
}

/// The address of the lessons, and a line for the student's name.
fn page_top(options: &str) -> Html {
    let address = address_with(options);
    html! {
        <div class="handout-top">
            if !is_local(&address) { { qr_code(&address) } }
            <p class="handout-address">
                { typeable_address(&address) }
                if is_local(&address) { { " (only on a computer that serves Watercooler itself)" } }
            </p>
            <p class="blank">{ "Name" }</p>
        </div>
    }
}

/// What a student gets of one lesson. Alone on its page, it has room for the things to try.
fn questions(sheet: &Worksheet, is_alone: bool) -> Html {
    let size = if is_alone {
        PICTURE_SIZE
    } else {
        SMALL_PICTURE_SIZE
    };
    let guesses = sheet
        .guesses
        .iter()
        .map(|guess| html! { <li>{ guess }</li> });
    let things_to_try = sheet.tries.iter().filter(|_| is_alone);
    let things_to_try = things_to_try.map(
        |thing_to_try| html! { <p class="blank">{ format!("{thing_to_try}. What changes?") }</p> },
    );
    html! {
        <section class="worksheet">
            <h2>{ &sheet.title }</h2>
            <p>{ &sheet.why }</p>
            <p class="worksheet-question">{ rich_text(&sheet.question, sheet.figure.as_deref()) }</p>
            if let Some(figure) = &sheet.figure {
                <div class="worksheet-picture" style={colour_style(figure)}>
                    <FigureDrawing {figure} {size} />
                    { legend(figure) }
                </div>
            }
            if sheet.is_puzzle {
                <p>
                    { "Ada has the book, and everyone who gets it tells all their peers. Draw your moves into the picture." }
                </p>
            } else if sheet.guesses.is_empty() {
                <p class="blank">{ "Your guess" }</p>
            } else {
                <div class="worksheet-guesses"><p>{ "Tick your guess" }</p><ul>{ for guesses }</ul></div>
            }
            <p class="blank">{ if sheet.is_puzzle { "Why does it work?" } else { "What happened, and why?" } }</p>
            { for things_to_try }
        </section>
    }
}
