//! The meter in the time bar: how far the news has spread, and how many messages that has taken.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::snapshot::{Snapshot, bytes};
use crate::base::english::{grouped, percent};
use crate::page::room::view::{HeardCount, ProtocolRate, RoomView, SpentOn};

#[derive(PartialEq, Properties)]
pub(crate) struct MeterProps {
    pub snapshot: Rc<Snapshot>,
    pub room: Rc<RoomView>,
}

/// The number of nodes that have heard the followed news, and the share of all favourites that is known. While news is followed, only
/// screen readers get the share.
#[component]
pub(crate) fn SpreadMeter(props: &MeterProps) -> Html {
    let room = &props.room;
    if let Some(standing) = room.standing.clone() {
        return html! { <span><strong class="share">{ standing.figures }</strong>{ " " }{ standing.counted }</span> };
    }

    let count = room.heard_count(&props.snapshot);
    let heard_label = count.map(|HeardCount { heard, alive, title }| {
        html! {
            <span title={format!("The running nodes that have {title} in their tables")}>
                <strong class="heard-by">{ format!("{} of {}", grouped(heard as u64), grouped(alive as u64)) }</strong>
                { if !room.may_have_lost_news() { " heard" } else if heard == 1 { " has it" } else { " have it" } }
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

/// The chosen protocol's messages a second, or else the number of messages for the followed book, or else that of all messages.
#[component]
pub(crate) fn MessageMeter(props: &MeterProps) -> Html {
    let room = &props.room;
    let summary = &props.snapshot.summary;
    if let Some(rate) = room
        .protocol_rate
        .filter(|rate| rate.spent_on != SpentOn::Books)
    {
        return rate_meter(rate, summary.sent);
    }
    let book = room
        .followed_news
        .as_ref()
        .filter(|_| room.exchange.is_none());

    let (count, scope, title) = if let Some((book, count)) = book.zip(room.followed_messages) {
        let title = format!(
            "The messages that have carried {}. The room has sent {} in all",
            book.audience.title,
            grouped(summary.sent)
        );
        (count, " with it", title)
    } else {
        let is_about_one_book = room.heard_count(&props.snapshot).is_some();
        let riders = match summary.riders {
            0 => String::new(),
            riders => format!(". Books have ridden on them {} times", grouped(riders)),
        };
        let title = format!(
            "All messages since 0 s; {} in flight{riders}",
            summary.in_flight
        );
        (
            summary.sent,
            if is_about_one_book { " in all" } else { "" },
            title,
        )
    };
    html! {
        <>
            <span class="sent-so-far" {title}>
                <strong>{ grouped(count) }</strong>
                { if count == 1 { " message" } else { " messages" } }
                { scope }
            </span>
            if let Some(rate) = room.protocol_rate {
                <span class="further-cost" title={title_of(rate, summary.sent)}>
                    <strong>{ figure_of(rate) }</strong>
                    { "/s in all" }
                </span>
            }
        </>
    }
}

fn rate_meter(rate: ProtocolRate, sent: u64) -> Html {
    let title = title_of(rate, sent);
    let unit = if rate.spent_on == SpentOn::Members {
        " own messages/s"
    } else {
        " messages/s"
    };
    html! {
        <>
            <span class="sent-so-far" title={title.clone()}><strong>{ figure_of(rate) }</strong>{ unit }</span>
            if rate.spent_on == SpentOn::Data {
                <span class="further-cost" {title}>{ bytes(rate.bytes.round() as u64) }{ "/s" }</span>
            }
        </>
    }
}

fn figure_of(rate: ProtocolRate) -> String {
    if rate.messages < 10.0 {
        format!("{:.1}", rate.messages)
    } else {
        grouped(rate.messages.round() as u64)
    }
}

fn title_of(rate: ProtocolRate, sent: u64) -> String {
    format!(
        "The messages of {} alone, over the last 10 to 20 s. They have {} bytes a second, without headers. The room has sent {} in all",
        rate.title,
        grouped(rate.bytes.round() as u64),
        grouped(sent)
    )
}
