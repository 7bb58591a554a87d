//! The meter in the time bar: how far the news has spread.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::english::{grouped, percent};
use crate::display::snapshot::Snapshot;
use crate::page::room_context::{HeardCount, RoomContext};

#[derive(PartialEq, Properties)]
pub(crate) struct SpreadMeterProps {
    pub snapshot: Rc<Snapshot>,
}

/// The number of nodes that have heard the followed news, and the share of all favourites that is known. While news is followed, only
/// screen readers get the share.
#[component]
pub(crate) fn SpreadMeter(props: &SpreadMeterProps) -> Html {
    let room: RoomContext = use_context().unwrap_or_default();
    if let Some(standing) = room.standing {
        return html! { <span><strong class="share">{ standing.figures }</strong>{ " " }{ standing.counted }</span> };
    }

    let count = room.heard_count(&props.snapshot);
    let heard_label = count.map(|HeardCount { heard, alive, title }| {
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
