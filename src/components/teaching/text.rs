//! The text of a lesson, with its new terms in bold and its people in their colours.

use yew::prelude::*;

use crate::components::room::caption::with_units;
use crate::display::people::{colour_class, mentions};
use crate::page::lesson::figure::Figure;

/// Writes the words between stars in bold, and the names of the people in a picture in their colours.
pub(super) fn rich(text: &str, figure: Option<&Figure>) -> Html {
    let text = with_units(text);
    let parts = text.split('*').enumerate();
    let parts = parts.map(|(at, part)| match at % 2 {
        0 => with_people(part, figure),
        _ => html! { <strong>{ part }</strong> },
    });
    html! { <>{ for parts }</> }
}

fn with_people(text: &str, figure: Option<&Figure>) -> Html {
    let people = figure.map_or(&[][..], |figure| &figure.people);
    let names: Vec<&str> = people.iter().map(|person| &*person.name).collect();
    let (mut parts, mut done) = (Vec::new(), 0);
    for (place, at) in mentions(text, &names) {
        let class = classes!("named", colour_class(people[at].colour));
        parts.push(
            html! { <>{ &text[done..place.start] }<b {class}>{ &text[place.clone()] }</b></> },
        );
        done = place.end;
    }
    html! { <>{ for parts }{ &text[done..] }</> }
}
