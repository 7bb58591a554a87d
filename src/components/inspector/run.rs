//! The Run tab: the scenario's story, numbers, invariants, memory, settings and commands.

use std::rc::Rc;

use yew::prelude::*;

use super::traffic::TrafficTables;
use crate::analysis::narration::MessageOutcomes;
use crate::analysis::notices::state_with_question;
use crate::analysis::snapshot::{Snapshot, Summary, TrafficView, bytes, seconds};
use crate::base::english::percent;
use crate::base::time::SimTime;
use crate::components::question::use_question;
use crate::components::widgets::controls::{button, paragraph, table_row};
use crate::page::action::{Action, StageAction, View};
use crate::runs::history::CheckpointUsage;
use crate::runs::timeline::Strip;

#[derive(PartialEq, Properties)]
struct RoomStateProps {
    summary: Summary,
    round: u64,
}

/// The state of the room in words.
#[component]
fn RoomState(props: &RoomStateProps) -> Html {
    let question = use_question();
    paragraph(
        "room-state",
        state_with_question(&props.summary, Some(props.round), question.as_deref()),
    )
}

/// The Run tab. `switch_sentences` has a sentence for each change of protocol. `memory_usage` is that of the snapshots
/// for going back, and the bytes of the whole page.
pub(crate) fn run_panel(
    dispatch: &Callback<Action>,
    snapshot: &Snapshot,
    (title, story, switch_sentences): (&str, &[String], &[String]),
    is_untouched: bool,
    strip: &Strip,
    traffic: Option<&Rc<TrafficView>>,
    memory_usage: Option<(CheckpointUsage, u64)>,
) -> Html {
    let (planned, planned_count) = &strip.to_come;
    let (refused, refused_count) = &strip.refused;
    let settings = snapshot.settings.iter().map(|(name, value)| {
        html! { <span class="chip"><span class="chip-name">{ *name }</span>{ format!(" {value}") }</span> }
    });
    let command_item = |(time, command): &(SimTime, String)| {
        html! { <li><span class="at">{ seconds(*time) }</span><code translate="no">{ command }</code></li> }
    };
    let commands = snapshot.commands.iter().map(command_item);
    let planned = planned.iter().map(command_item);
    let refused = refused.iter().map(|(time, command, reason)| {
        html! {
            <li>
                <span class="at">{ seconds(*time) }</span>
                <code translate="no">{ command }</code>
                { paragraph("why-not", reason.clone()) }
            </li>
        }
    });
    html! {
        <>
            <h2>{ title }</h2>
            if !is_untouched || snapshot.summary.events > 0 {
                <RoomState summary={snapshot.summary.clone()} round={snapshot.round} />
            }
            { for switch_sentences.iter().map(|sentence| paragraph("story", sentence.clone())) }
            // The story describes the room at the start of the run.
            if !is_untouched && !story.is_empty() {
                <h3>{ "How it began" }</h3>
            }
            { for story.iter().map(|text| paragraph("story", text.clone())) }
            <p>{ button(dispatch, "small", "Show as charts", Action::Stage(StageAction::View(View::Curves))) }</p>
            { numbers_table(snapshot) }
            { for traffic.map(|traffic| html! { <TrafficTables {dispatch} budget={Rc::clone(traffic)} /> }) }
            <h3>{ "Invariants" }</h3>
            { invariant_list(snapshot) }
            { for memory_usage.map(|(checkpoints, page_bytes)| memory_table(checkpoints, page_bytes)) }
            <h3>{ "Settings" }</h3>
            <p class="settings">{ for settings }</p>
            if *planned_count > 0 {
                <h3>{ format!("Planned commands: {planned_count}") }</h3>
                <ol class="planned">{ for planned }</ol>
            }
            if *refused_count > 0 {
                <h3>{ format!("Failed commands: {refused_count}") }</h3>
                <ol class="planned refused">{ for refused }</ol>
            }
            <h3>{ format!("Commands given: {}", snapshot.commands_given) }</h3>
            <ol class="commands">{ for commands }</ol>
            <p class="fingerprint" title="Equal runs have equal fingerprints, in every browser and in the terminal">
                { "Fingerprint " }
                <code translate="no" id="fingerprint">{ &snapshot.summary.fingerprint }</code>
            </p>
        </>
    }
}

/// The table of the run's numbers. Rare ones are left out while they are zero.
fn numbers_table(snapshot: &Snapshot) -> Html {
    let summary = &snapshot.summary;
    let converged_text = summary
        .converged_at_us
        .map_or("not yet".to_owned(), |time| {
            seconds(SimTime::from_micros(time))
        });
    let format_duration = |micros: Option<u64>| {
        micros.map_or(String::new(), |micros| {
            seconds(SimTime::from_micros(micros))
        })
    };
    let per_rumor = summary
        .sent_per_rumor
        .map_or(String::new(), |mean| format!("{mean:.1}"));
    let format_count = |number: u64| number.to_string();
    // The CSS class, the label and the value. The class `rare` also marks the rows that are left out while they are zero.
    let mut rows = vec![
        ("", "Agreement", percent(summary.coverage)),
        ("", "All agree since", converged_text),
        (
            "rare",
            "Until all know, median",
            format_duration(summary.latency_median_us),
        ),
        (
            "rare of-which",
            "at most",
            format_duration(summary.latency_max_us),
        ),
        (
            "",
            "Nodes up",
            format!("{} of {}", summary.up, summary.nodes),
        ),
        ("rare", "Frozen", format_count(summary.frozen as u64)),
        ("", "Sent", format_count(summary.sent)),
        ("rare of-which", "per rumor", per_rumor),
        ("", "Delivered", format_count(summary.delivered)),
        ("of-which", "news", format_count(summary.new)),
        ("of-which", "no news", format_count(summary.stale)),
        ("of-which", "duplicates", format_count(summary.duplicates)),
        ("rare of-which", "forged", format_count(summary.forged)),
        (
            "rare of-which",
            "about peers",
            format_count(MessageOutcomes::from(summary).introductions),
        ),
        ("of-which", "TTL spent", format_count(summary.expired)),
        ("rare", "Questions, answers", format_count(summary.control)),
        ("rare", "Riders", format_count(summary.riders)),
        ("rare", "Second copies", format_count(summary.duplicated)),
        ("", "Lost on the way", format_count(summary.lost)),
        ("rare", "Cut off", format_count(summary.cut)),
        ("", "Undeliverable", format_count(summary.dead)),
        ("rare", "Dropped", format_count(summary.dropped)),
        ("", "In flight", format_count(summary.in_flight as u64)),
        ("", "Events", format_count(summary.events)),
    ];
    rows.retain(|(class, _, value)| {
        !(class.starts_with("rare") && (value == "0" || value.is_empty()))
    });
    let rows = rows
        .into_iter()
        .map(|(class, name, value)| table_row(class, name, [("", value.into())]));
    html! { <table class="numbers"><caption><h3>{ "Numbers" }</h3></caption><tbody>{ for rows }</tbody></table> }
}

/// The memory of the page, and the part of it that holds snapshots for going back.
fn memory_table(checkpoints: CheckpointUsage, page_bytes: u64) -> Html {
    let checkpoint_usage_text = format!(
        "{} of at most {}",
        bytes(checkpoints.bytes as u64),
        bytes(checkpoints.bytes_max as u64)
    );
    let rows = [
        ("", "Used by the page", bytes(page_bytes)),
        ("", "Snapshots for going back", checkpoint_usage_text),
        (
            "of-which",
            "snapshots of this run",
            checkpoints.copies.to_string(),
        ),
        (
            "of-which",
            "most steps between two",
            checkpoints.apart.to_string(),
        ),
    ];
    let rows = rows.map(|(class, name, value)| table_row(class, name, [("", value.into())]));
    html! {
        <>
            <table class="numbers" id="memory">
                <caption><h3>{ "Memory" }</h3></caption>
                <tbody>{ for rows }</tbody>
            </table>
            { paragraph("", "When memory runs short, some snapshots are dropped. You can still go back to any instant, but \
                it takes longer. The page reuses its memory, and frees it only when you close it.") }
        </>
    }
}

/// The list of invariants, each with its state and its number of checks.
fn invariant_list(snapshot: &Snapshot) -> Html {
    let items = snapshot.invariants.iter().map(|(invariant, record)| {
        // A fault that the user has caused can make a violation expected.
        let expected_violation = record.excuse.as_ref();
        let (class, state) = match (&record.violation, expected_violation, record.checked) {
            (Some(_), ..) => ("broken", "broken".to_owned()),
            (None, Some((_, reason)), _) => ("expected", format!("expected: {reason}")),
            (None, None, 0) => ("unchecked", "not checked yet".to_owned()),
            (None, None, _) => ("holds", "holds".to_owned()),
        };
        let expected_note = expected_violation.map(|(time, _)| {
            format!("It has not held since {}. This is not a bug in Watercooler.", seconds(*time))
        });
        let violation = record.violation.as_ref();
        html! {
            <li {class} title={invariant.why()}>
                <span class="invariant-name">{ invariant.name() }</span>
                <span class="invariant-state">{ format!("{state}, {} checks", record.checked) }</span>
                { for expected_note.map(|sentence| paragraph("", sentence)) }
                { for violation.map(|(time, description)| paragraph("", format!("At {}: {description}", seconds(*time)))) }
            </li>
        }
    });
    html! { <ul class="invariants">{ for items }</ul> }
}
