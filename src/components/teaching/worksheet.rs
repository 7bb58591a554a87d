//! Lessons on paper: a worksheet for each, and their answers on a page of their own.

use std::ops::Range;

use gloo_events::EventListener;
use yew::prelude::*;

use super::figure::{Drawing, colours, legend};
use super::text::rich;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::display::geometry::Size;
use crate::page::lesson::Series;
use crate::page::lesson::worksheet::Worksheet;

/// The size of the picture on paper, in CSS pixels.
const PICTURE: Size = (690.0, 420.0);

#[derive(PartialEq, Properties)]
pub(super) struct PrinterProps {
    pub series: Series,
    /// The open lesson, whose worksheet the browser's own command prints too.
    #[prop_or_default]
    pub at: Option<usize>,
}

/// The buttons that print, and the pages for the printer.
#[component]
pub(super) fn Printer(props: &PrinterProps) -> Html {
    // The lessons that were asked for.
    let asked = use_state(|| None::<Range<usize>>);
    let setter = asked.setter();
    use_effect_with((*asked).clone(), move |asked| {
        let window = web_sys::window().filter(|_| asked.is_some());
        let listener = window.map(|window| {
            let listener = EventListener::new(&window, "afterprint", move |_| setter.set(None));
            // It fails in a frame that may not print.
            let _ = window.print();
            listener
        });
        move || drop(listener)
    });
    let ask = |lessons: Range<usize>| {
        let asked = asked.clone();
        Callback::from(move |_: MouseEvent| match web_sys::window() {
            // The browser has not said that it is done with the same pages.
            Some(window) if asked.as_ref() == Some(&lessons) => drop(window.print()),
            _ => asked.set(Some(lessons.clone())),
        })
    };
    let count = props.series.len();
    let open = props.at.map(|at| at..at + 1);
    let body = web_sys::window().and_then(|window| window.document()?.body());
    let lessons = (*asked)
        .clone()
        .filter(|it| it.end <= count)
        .or(open.clone());
    let pages = lessons.zip(body).map(|(lessons, body)| {
        let pages = html! { <Handout series={props.series.clone()} {lessons} /> };
        create_portal(pages, body.into())
    });
    let face = |label: &'static str| html! { <>{ icon(lucide::PRINTER) }<span>{ label }</span></> };
    html! {
        <>
            { match open {
            Some(open) if count > 1 => html! {
                <Popover class="quiet at-end print-menu" label="Print" title="Print a worksheet with its answers" face={face("Print")}>
                    <button type="button" onclick={ask(open)}>{ "This worksheet" }</button>
                    <button type="button" onclick={ask(0..count)}>{ format!("All {count} as a handout") }</button>
                </Popover>
            },
            _ => html! {
                <button type="button" class="quiet" onclick={ask(0..count)}>
                    { face(if count > 1 { "Print the handout" } else { "Print" }) }
                </button>
            },
        } }
            { for pages }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct HandoutProps {
    series: Series,
    lessons: Range<usize>,
}

#[component]
fn Handout(props: &HandoutProps) -> Html {
    let numbered = |at: usize| {
        let mut sheet = Worksheet::of(&props.series.lesson(at));
        if props.series.len() > 1 {
            sheet.title = format!("{}. {}", at + 1, sheet.title);
        }
        sheet
    };
    let sheets: Vec<Worksheet> = props.lessons.clone().map(numbered).collect();
    let answers = sheets.iter().map(|sheet| {
        let paragraphs = sheet.answers.iter();
        html! { <div><h3>{ &sheet.title }</h3>{ for paragraphs.map(|it| html! { <p>{ rich(it, None) }</p> }) }</div> }
    });
    html! {
        <div class="handout">
            { for sheets.iter().map(page) }
            <section class="worksheet-answers"><h2>{ "Answers" }</h2>{ for answers }</section>
        </div>
    }
}

/// The page for a student.
fn page(sheet: &Worksheet) -> Html {
    let guesses = sheet.guesses.iter().map(|it| html! { <li>{ it }</li> });
    let tries = sheet.tries.iter();
    let tries = tries.map(|it| html! { <p class="blank">{ format!("{it}. What changes?") }</p> });
    html! {
        <section class="worksheet">
            <div class="worksheet-top"><h2>{ &sheet.title }</h2><p class="blank">{ "Name" }</p></div>
            <p>{ &sheet.why }</p>
            <p class="worksheet-question">{ rich(&sheet.question, sheet.figure.as_deref()) }</p>
            if let Some(figure) = &sheet.figure {
                <div style={colours(figure)}><Drawing {figure} size={PICTURE} />{ legend(figure) }</div>
            }
            if sheet.guesses.is_empty() {
                <p class="blank">{ "Your guess" }</p>
            } else {
                <div class="worksheet-guesses"><p>{ "Tick your guess" }</p><ul>{ for guesses }</ul></div>
            }
            <p class="blank">{ "What happened, and why?" }</p>
            { for tries }
        </section>
    }
}
