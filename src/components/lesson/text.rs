//! The text of a lesson, with its new terms in bold and its people in their colours.

use yew::prelude::*;

use crate::components::caption::bind_units_to_numbers;
use crate::components::widgets::sentence::sentence;
use crate::draw::people::{colour_class, mentions};
use crate::page::figure::Figure;

/// The text with the words between stars in bold, and the names of the people in a picture in their colours.
pub(super) fn rich_text(text: &str, figure: Option<&Figure>) -> Html {
    let text = bind_units_to_numbers(text);
    let parts = text.split('*').enumerate();
    let parts = parts.map(|(index, part)| match index % 2 {
        0 => with_coloured_names(part, figure),
        _ => html! { <strong>{ part }</strong> },
    });
    html! { <>{ for parts }</> }
}

/// The text with the names of the people in a picture in their colours.
fn with_coloured_names(text: &str, figure: Option<&Figure>) -> Html {
    let people = figure.map_or(&[][..], |figure| &figure.people);
    let names: Vec<&str> = people.iter().map(|person| &*person.name).collect();
    let mut parts = Vec::new();
    let mut written_up_to = 0;
    for (range, person_index) in mentions(text, &names) {
        let class = classes!("named", colour_class(people[person_index].colour));
        parts.push(html! {
            <>{ sentence(&text[written_up_to..range.start]) }<b {class} translate="no">{ &text[range.clone()] }</b></>
        });
        written_up_to = range.end;
    }
    html! { <>{ for parts }{ sentence(&text[written_up_to..]) }</> }
}
