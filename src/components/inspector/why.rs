//! The answer to why a node knows something, or does not.

use yew::prelude::*;

use crate::analysis::highlight::Pointed;
use crate::analysis::snapshot::seconds;
use crate::analysis::why::Answer;
use crate::components::widgets::controls::{button, paragraph};
use crate::page::action::{Action, SelectAction};
use crate::page::time::action::TimeAction;

/// The answer, with a button to each instant it mentions.
pub(crate) fn answer_section(dispatch: &Callback<Action>, answer: &Answer) -> Html {
    let seek_button = |label: String, time| {
        button(
            dispatch,
            "small",
            label,
            Action::Time(TimeAction::Seek(time)),
        )
    };
    let hop_items = answer.chain.iter().map(|hop| {
        html! {
            <li data-point={Pointed::Message(hop.number).to_string()}>
                { seek_button(seconds(hop.at), hop.at) }
                <span>{ &hop.sentence }</span>
            </li>
        }
    });
    let missed_chance_items = answer.chances.iter().map(|missed_chance| {
        let cause = missed_chance.cause.as_ref().map(|cause| {
            let schedule_prefix = match cause.schedule {
                None => String::new(),
                Some(number) => format!("schedule {number}: "),
            };
            let label = format!("{} {schedule_prefix}{}", seconds(cause.at), cause.command);
            html! { <span class="cause">{ seek_button(label, cause.at) }</span> }
        });
        html! {
            <li>
                { seek_button(seconds(missed_chance.at), missed_chance.at) }
                <span>{ &missed_chance.sentence }{ for cause }</span>
            </li>
        }
    });
    html! {
        <section class="answer" aria-label="Why">
            <div class="run-top">
                <h2>{ &answer.question }</h2>
                { button(dispatch, "small quiet", "Close answer", Action::Select(SelectAction::Unask)) }
            </div>
            <p id="answer">{ &answer.sentence }</p>
            if !answer.chain.is_empty() {
                { paragraph("note", "The way it came:") }
                <ol class="steps">{ for hop_items }</ol>
            }
            if !answer.chances.is_empty() {
                { paragraph("note", "The latest missed chances:") }
                <ol class="steps">{ for missed_chance_items }</ol>
            }
        </section>
    }
}
