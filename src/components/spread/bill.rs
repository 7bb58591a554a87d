//! The panel with the cost of the followed book. Its number of messages is the meter's.

use yew::prelude::*;

use crate::analysis::highlight::Pointed;
use crate::base::english::{counted, grouped, plural};
use crate::components::side_views::panel;
use crate::components::widgets::controls::paragraph;
use crate::draw::people::Colours;
use crate::page::spread::book_curve::Bill;

pub(super) fn bill_panel(bill: Option<&Bill>, colours: &Colours) -> Html {
    let content = match bill {
        Some(bill) => html! { <>{ outcomes(bill) }{ senders(bill, colours) }</> },
        None => paragraph(
            "note",
            "Messages are counted only for a person's newest book, and this is another.",
        ),
    };
    let body = html! {
        <div class="view-scroll" tabindex="0" role="region" aria-label="What it has cost">{ content }</div>
    };
    panel("bill", "What it has cost", Html::default(), body)
}

fn outcomes(bill: &Bill) -> Html {
    let parts = [
        ("of-news", bill.outcomes.news, "was news", "were news"),
        ("", bill.no_news, "was no news", "were no news"),
        (
            "of-loss",
            bill.outcomes.lost,
            "never arrived",
            "never arrived",
        ),
        (
            "under-way",
            bill.in_flight,
            "on its way or unread",
            "on their way or unread",
        ),
    ];
    let most = parts.iter().map(|(_, count, ..)| *count).max().unwrap_or(0);
    let rows = parts.map(|(class, count, one, many)| {
        html! { <li {class}><span>{ plural(count, one, many) }</span>{ bar(count, most) }</li> }
    });

    let copies = plural(bill.outcomes.duplicated, "extra copy", "extra copies");
    let with_copies = bill.messages + bill.outcomes.duplicated;
    let questions = counted(bill.questions, "message");

    html! {
        <>
            <p class="bill-total"><strong>{ counted(bill.messages, "message") }</strong>{ " " }{ bill.scope() }</p>
            if bill.outcomes.duplicated > 0 {
                { paragraph("note", format!("The network added {copies}. Of all {}:", grouped(with_copies))) }
            }
            <ul
                class="bill-bars"
            >
                { for rows }
            </ul>
            if bill.questions > 0 {
                { paragraph("note", format!("Not counted: {questions} that only asked for news or announced it.")) }
            }
        </>
    }
}

fn senders(bill: &Bill, colours: &Colours) -> Html {
    let Some((.., most)) = bill.senders.first() else {
        return Html::default();
    };
    let rows = bill.senders.iter().map(|(id, name, count)| html! {
        <li class={colours.class(*id)} data-point={Pointed::Node(*id).to_string()}>
            <span><span class="who" translate="no">{ &**name }</span>{ " " }<span>{ grouped(*count) }</span></span>
            { bar(*count, *most) }
        </li>
    });
    html! { <><h3>{ "Who sent them" }</h3><ul class="bill-bars">{ for rows }</ul></> }
}

fn bar(count: u64, most: u64) -> Html {
    html! { <span class="bill-bar" style={format!("width: {}%", (100 * count).div_ceil(most.max(1)))} /> }
}
