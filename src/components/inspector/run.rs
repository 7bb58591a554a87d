//! The Run tab: the scenario's story, numbers, invariants, memory, settings and commands.

use std::rc::Rc;

use yew::prelude::*;

use super::traffic::BudgetView;
use crate::analysis::narration::MessageOutcomes;
use crate::base::english::percent;
use crate::base::time::SimTime;
use crate::components::widgets::controls::{button, row, small};
use crate::display::snapshot::{Snapshot, TrafficView, bytes, seconds};
use crate::history::runs::CheckpointUsage;
use crate::history::timeline::Strip;
use crate::page::action::{Action, View};
use crate::page::notices::state;

/// The Run tab. `held` are the snapshots for going back, and the memory of the page in bytes.
pub fn run_panel(
    dispatch: &Callback<Action>,
    snapshot: &Snapshot,
    (title, story, switched): (&str, &[String], &[String]),
    is_untouched: bool,
    strip: &Strip,
    budget: Option<&Rc<TrafficView>>,
    held: Option<(CheckpointUsage, u64)>,
) -> Html {
    let (to_come, to_come_count) = &strip.to_come;
    let (refused, refused_count) = &strip.refused;
    let settings = snapshot.settings.iter().map(|(name, value)| {
        html! { <span key={*name} class="chip"><span class="chip-name">{ *name }</span>{ format!(" {value}") }</span> }
    });
    let commands = snapshot.commands.iter().map(|(at, command)| {
        html! { <li><span class="at">{ seconds(*at) }</span><code>{ command }</code></li> }
    });
    let coming = to_come.iter().map(|(at, command)| {
        html! { <li><span class="at">{ seconds(*at) }</span><code>{ command }</code></li> }
    });
    let refused = refused.iter().map(|(at, command, why)| {
        html! {
            <li><span class="at">{ seconds(*at) }</span><code>{ command }</code>{ small("why-not", why.clone()) }</li>
        }
    });
    html! {
        <>
            <h2>{ title }</h2>
            if !is_untouched || snapshot.summary.events > 0 {
                { small("room-state", state(&snapshot.summary, snapshot.round)) }
            }
            { for switched.iter().map(|protocol| small("story", protocol.clone())) }
            // The story describes the room at the start of the run.
            if !is_untouched && !story.is_empty() {
                <h3>{ "How it began" }</h3>
            }
            { for story.iter().map(|paragraph| small("story", paragraph.clone())) }
            <p>{ button(dispatch, "small", "Show as charts", Action::View(View::Curves)) }</p>
            { numbers(snapshot) }
            { for budget.map(|budget| html! { <BudgetView {dispatch} budget={Rc::clone(budget)} /> }) }
            <h3>{ "Invariants" }</h3>
            { invariants(snapshot) }
            { for held.map(|(held, page)| memory(held, page)) }
            <h3>{ "Settings" }</h3>
            <p class="settings">{ for settings }</p>
            if *to_come_count > 0 {
                <h3>{ format!("Planned commands: {to_come_count}") }</h3>
                <ol class="planned">{ for coming }</ol>
            }
            if *refused_count > 0 {
                <h3>{ format!("Failed commands: {refused_count}") }</h3>
                <ol class="planned refused">{ for refused }</ol>
            }
            <h3>{ format!("Commands given: {}", snapshot.commands_given) }</h3>
            <ol class="commands">{ for commands }</ol>
            <p class="fingerprint" title="Equal runs have equal fingerprints, in every browser and in the terminal">
                { "Fingerprint " }
                <code id="fingerprint">{ &snapshot.summary.fingerprint }</code>
            </p>
        </>
    }
}

/// The table of the run's numbers. Rare ones are left out while they are zero.
fn numbers(snapshot: &Snapshot) -> Html {
    let summary = &snapshot.summary;
    let converged = summary
        .converged_at_us
        .map_or("not yet".to_owned(), |at| seconds(SimTime::from_micros(at)));
    let after = |us: Option<u64>| us.map_or(String::new(), |us| seconds(SimTime::from_micros(us)));
    let per_rumor = summary
        .sent_per_rumor
        .map_or(String::new(), |n| format!("{n:.1}"));
    let count = |n: u64| n.to_string();
    let mut rows = vec![
        ("", "Agreement", percent(summary.coverage)),
        ("", "All agree since", converged),
        (
            "rare",
            "Until all know, median",
            after(summary.latency_median_us),
        ),
        ("rare of-which", "at most", after(summary.latency_max_us)),
        (
            "",
            "Nodes up",
            format!("{} of {}", summary.up, summary.nodes),
        ),
        ("rare", "Frozen", count(summary.frozen as u64)),
        ("", "Sent", count(summary.sent)),
        ("rare of-which", "per rumor", per_rumor),
        ("", "Delivered", count(summary.delivered)),
        ("of-which", "news", count(summary.new)),
        ("of-which", "stale", count(summary.stale)),
        ("of-which", "duplicates", count(summary.duplicates)),
        ("rare of-which", "forged", count(summary.forged)),
        (
            "rare of-which",
            "about peers",
            count(MessageOutcomes::from(summary).introductions),
        ),
        ("of-which", "TTL spent", count(summary.expired)),
        ("rare", "Questions, answers", count(summary.control)),
        ("rare", "Second copies", count(summary.duplicated)),
        ("", "Lost on the way", count(summary.lost)),
        ("rare", "Cut off", count(summary.cut)),
        ("", "Undeliverable", count(summary.dead)),
        ("rare", "Dropped", count(summary.dropped)),
        ("", "In flight", count(summary.in_flight as u64)),
        ("", "Events", count(summary.events)),
    ];
    rows.retain(|(class, _, value)| {
        !(class.starts_with("rare") && (value == "0" || value.is_empty()))
    });
    let rows = rows
        .into_iter()
        .map(|(class, name, value)| row(class, name, [("", value.into())]));
    html! { <table class="numbers"><caption><h3>{ "Numbers" }</h3></caption><tbody>{ for rows }</tbody></table> }
}

/// The memory of the page, and the part of it that holds snapshots for going back.
fn memory(held: CheckpointUsage, page: u64) -> Html {
    let of_snapshots = format!(
        "{} of at most {}",
        bytes(held.bytes as u64),
        bytes(held.bytes_max as u64)
    );
    let rows = [
        ("", "Used by the page", bytes(page)),
        ("", "Snapshots for going back", of_snapshots),
        ("of-which", "snapshots of this run", held.copies.to_string()),
        ("of-which", "most steps between two", held.apart.to_string()),
    ];
    let rows = rows.map(|(class, name, value)| row(class, name, [("", value.into())]));
    html! {
        <>
            <table class="numbers" id="memory">
                <caption><h3>{ "Memory" }</h3></caption>
                <tbody>{ for rows }</tbody>
            </table>
            { small("", "When memory runs short, some snapshots are dropped. You can still go back to any instant, but \
                it takes longer. The page reuses its memory, and frees it only when you close it.") }
        </>
    }
}

/// The list of invariants, each with its state and its number of checks.
fn invariants(snapshot: &Snapshot) -> Html {
    let items = snapshot.invariants.iter().map(|(invariant, standing)| {
        let excuse = standing.excuse.as_ref();
        let (class, word) = match (&standing.violation, excuse, standing.checked) {
            (Some(_), ..) => ("broken", "broken".to_owned()),
            (None, Some((_, because)), _) => ("expected", format!("expected: {because}")),
            (None, None, 0) => ("unchecked", "not checked yet".to_owned()),
            (None, None, _) => ("holds", "holds".to_owned()),
        };
        let excused = excuse.map(|(at, _)| format!("It has not held since {}. This is not a bug in Watercooler.", seconds(*at)));
        let broken = standing.violation.as_ref();
        html! {
            <li key={invariant.name()} {class} title={invariant.why()}>
                <span class="invariant-name">{ invariant.name() }</span>
                <span class="invariant-state">{ format!("{word}, {} checks", standing.checked) }</span>
                { for excused.map(|sentence| small("", sentence)) }
                { for broken.map(|(at, what)| small("", format!("At {}: {what}", seconds(*at)))) }
            </li>
        }
    });
    html! { <ul class="invariants">{ for items }</ul> }
}
