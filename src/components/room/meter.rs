//! The meter in the time bar: how far the news has spread.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::english::{grouped, percent};
use crate::display::snapshot::{Snapshot, Status};
use crate::page::room_context::RoomContext;

#[derive(PartialEq, Properties)]
pub(crate) struct SpreadMeterProps {
    pub snapshot: Rc<Snapshot>,
}

/// The number of nodes that have heard the followed news, and the share of all favourites that is known. While news is followed, only
/// screen readers get the share.
#[component]
pub(crate) fn SpreadMeter(props: &SpreadMeterProps) -> Html {
    let RoomContext {
        followed_news: followed,
        standing,
        exchange,
        ..
    } = use_context().unwrap_or_default();
    if let Some(standing) = standing {
        return html! { <span><strong class="share">{ standing.figures }</strong>{ " " }{ standing.counted }</span> };
    }
    // The picture of an exchange has the colours of its own news.
    let of_exchange = exchange.as_ref().and_then(|exchange| {
        let (_, has_heard) = exchange.hearers.as_ref()?;
        let living = || {
            has_heard
                .iter()
                .zip(props.snapshot.nodes.iter())
                .filter(|(_, node)| node.status != Status::Dead)
        };
        Some((
            living().filter(|(has, _)| **has).count(),
            living().count(),
            &*exchange.title,
        ))
    });
    let of_news = followed
        .as_ref()
        .map(|it| (it.audience.heard, it.audience.alive, &*it.audience.title));
    let heard_label = of_exchange.or(of_news).map(|(heard, alive, title)| {
        html! {
            <span title={format!("The running nodes that have {title} in their tables")}>
                <strong class="heard-by">{ format!("{} of {}", grouped(heard as u64), grouped(alive as u64)) }</strong>
                { " heard" }
            </span>
        }
    });
    let share_class = heard_label.as_ref().map(|_| "unseen");
    html! {
        <>
            { for heard_label }
            <span class={share_class} title="100% when every node knows the newest favourite of every other">
                <strong class="share">{ percent(props.snapshot.summary.coverage) }</strong>
                { " known" }
            </span>
        </>
    }
}
