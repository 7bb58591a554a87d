//! The answer to why a node knows something, or does not.

use yew::prelude::*;

use crate::analysis::why::Answer;
use crate::components::widgets::controls::{button, small};
use crate::display::highlight::Pointed;
use crate::display::snapshot::seconds;
use crate::page::action::{Action, TimeAction};

/// The answer, with a button to each instant it mentions.
pub fn answer(dispatch: &Callback<Action>, answer: &Answer) -> Html {
    let chain = answer.chain.iter().map(|link| {
        let go = button(
            dispatch,
            "small",
            seconds(link.at),
            Action::Time(TimeAction::Seek(link.at)),
        );
        html! {
            <li key={link.number} data-point={Pointed::Message(link.number).to_string()}>
                { go }
                <span>{ &link.sentence }</span>
            </li>
        }
    });
    let chances = answer.chances.iter().enumerate().map(|(i, chance)| {
        let go = button(
            dispatch,
            "small",
            seconds(chance.at),
            Action::Time(TimeAction::Seek(chance.at)),
        );
        let cause = chance.cause.as_ref().map(|cause| {
            let who = match cause.schedule {
                None => String::new(),
                Some(number) => format!("schedule {number}: "),
            };
            let label = format!("{} {who}{}", seconds(cause.at), cause.line);
            html! {
                <span class="cause">
                    { button(dispatch, "small", label, Action::Time(TimeAction::Seek(cause.at))) }
                </span>
            }
        });
        html! { <li key={i}>{ go }<span>{ &chance.sentence }{ for cause }</span></li> }
    });
    html! {
        <section class="answer" aria-label="Why">
            <div class="run-top">
                <h2>{ &answer.question }</h2>
                { button(dispatch, "small quiet", "Close answer", Action::Unask) }
            </div>
            <p id="answer">{ &answer.sentence }</p>
            if !answer.chain.is_empty() { { small("note", "The way it came:") }<ol class="steps">{ for chain }</ol> }
            if !answer.chances.is_empty() {
                { small("note", "The latest missed chances:") }
                <ol class="steps">{ for chances }</ol>
            }
        </section>
    }
}
