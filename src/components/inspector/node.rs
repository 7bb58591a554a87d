//! The facts about a node that its card does not show. They stand above its log.

use yew::prelude::*;

use super::why::answer_section;
use crate::analysis::snapshot::{NodeView, Status};
use crate::analysis::why::Answer;
use crate::base::english::{capital, counted, plural};
use crate::components::widgets::controls::{self, paragraph};
use crate::components::widgets::icons::{status_icon, status_word};
use crate::page::action::Action;

/// The answer to "Why?", if that was asked, and the facts about a node, if one is given.
pub(crate) fn node_panel(
    dispatch: &Callback<Action>,
    node: Option<&NodeView>,
    why_answer: Option<&Answer>,
) -> Html {
    html! {
        <>{ for why_answer.map(|why_answer| answer_section(dispatch, why_answer)) }{ for node.map(node_summary) }</>
    }
}

/// A node's name and state, its faults, its numbers and its variables.
fn node_summary(node: &NodeView) -> Html {
    let faults = node.health.signs.iter().map(|fault| {
        html! { <li><span class="sign-word">{ fault.word }</span>{ format!(" {} {}.", node.name, fault.words) }</li> }
    });
    html! {
        <>
            <h2 class={classes!("node-title", status_word(node.status))}>
                { status_icon(node.status) }
                { &*node.name }
                <span class="port" translate="no">{ format!(":{}", node.port) }</span>
                <span class="status-word">{ status_word(node.status) }</span>
            </h2>
            { for warnings(node).into_iter().map(|warning| paragraph("waits", warning)) }
            if !node.health.signs.is_empty() { <ul class="signs-list" aria-label="Faults">{ for faults }</ul> }
            { paragraph("facts", facts_text(node)) }
            { variables_table(node) }
        </>
    }
}

/// Returns sentences about the messages that wait for a node, the schedule that has stopped it, and those who doubt it.
fn warnings(node: &NodeView) -> Vec<String> {
    let name = &node.name;
    let messages_wait = |count: usize| plural(count as u64, "message waits", "messages wait");
    let by_schedule_clause = node
        .health
        .by
        .map(|number| format!(" by schedule {number}"));
    let mut warnings = Vec::new();
    if node.waiting > 0 {
        let waiting_clause = messages_wait(node.waiting);
        let frozen_word = status_word(Status::Frozen);
        warnings.push(format!(
            "{waiting_clause} for {name}: it is {frozen_word}{}.",
            by_schedule_clause.unwrap_or_default()
        ));
    } else if let Some(by_schedule_clause) = by_schedule_clause {
        warnings.push(format!(
            "It is {}{by_schedule_clause}.",
            status_word(node.status)
        ));
    }
    if node.health.in_line > 0 {
        warnings.push(format!(
            "{} in line for {name}: it is slow.",
            messages_wait(node.health.in_line)
        ));
    }
    warnings.extend(node.doubted.clone());
    warnings
}

/// The variables of a node whose protocol is a script.
pub(crate) fn variables_table(node: &NodeView) -> Html {
    if node.variables.is_empty() {
        return Html::default();
    }
    let rows = node.variables.iter().map(|(name, value)| {
        let cells = [("value", value.clone().into())];
        controls::table_row("", format!("this.{name}"), cells)
    });
    html! {
        <table class="variables">
            <caption>{ format!("What {} remembers", node.name) }</caption>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// Returns a node's numbers and the facts from its protocols, as a paragraph.
fn facts_text(node: &NodeView) -> String {
    let (remembered_count, forgotten_count) = node.seen;
    let mut text = format!(
        "Sent {}, received {}. Remembers {}",
        node.sent,
        node.delivered,
        counted(remembered_count as u64, "message")
    );
    if forgotten_count > 0 {
        text.push_str(&format!(", has forgotten {forgotten_count}"));
    }
    text.push('.');
    for (label, fact) in &node.facts {
        text.push_str(&format!(" {}: {fact}.", capital(label)));
    }
    if let Some(city) = node.city {
        text.push_str(&format!(" It is in {city}."));
    }
    if node.incarnation > 0 {
        let times = counted(node.incarnation.into(), "time");
        text.push_str(&format!(" Restarted {times}."));
    }
    text
}
