//! A step of the exercise: its text, the results of its checks and rooms, and the way to the next step.

use yew::prelude::*;

use super::cost_chart::cost_chart;
use crate::base::english::counted;
use crate::components::widgets::controls::{paragraph, send_on_click};
use crate::components::widgets::handlers::send_on_first_click;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::write::action::{BugAction, DraftsAction, WriteAction};
use crate::page::write::assignment::FREE_TITLE;
use crate::page::write::protocol_script::ProtocolScript;
use crate::page::write::report::{Report, Row};
use crate::page::write::writing::WritingView;

/// The text with the words between backquotes as code, if the backquotes come in pairs.
pub(super) fn text_with_code_spans(text: &str) -> Html {
    if text.matches('`').count() % 2 == 1 {
        return html! { { text } };
    }
    let parts = text
        .split('`')
        .enumerate()
        .map(|(index, part)| match index % 2 {
            0 => html! { { part } },
            _ => html! { <code translate="no">{ part }</code> },
        });
    html! { <>{ for parts }</> }
}

/// Each line of a text as a paragraph, and lines that begin with a dash as a list.
fn paragraphs_and_lists(text: &str) -> Html {
    const DASH: &str = "- ";

    let lines: Vec<&str> = text.lines().collect();
    let blocks = lines.chunk_by(|a, b| a.starts_with(DASH) && b.starts_with(DASH));
    let item = |line: &&str| html! { <li>{ text_with_code_spans(&line[DASH.len()..]) }</li> };

    blocks
        .map(|block| {
            if block[0].starts_with(DASH) {
                html! { <ul>{ for block.iter().map(item) }</ul> }
            } else {
                html! { <p>{ text_with_code_spans(block[0]) }</p> }
            }
        })
        .collect()
}

/// The heading and the text of a step.
pub(super) fn task_heading_and_text(step_label: &str, title: &str, text: &str) -> Html {
    html! {
        <>
            <h2 aria-label={(!step_label.is_empty()).then(|| format!("{step_label}: {title}"))}>
                if !step_label.is_empty() { <small>{ step_label }</small> }
                { title }
            </h2>
            <div class="task-text">{ paragraphs_and_lists(text) }</div>
        </>
    }
}

/// The text in place of a step if there is no exercise, and the first mistake in the code.
pub(super) fn free_writing_pane(
    dispatch: &Callback<Action>,
    report: &Report,
    protocol: Option<ProtocolScript>,
) -> Html {
    const TEXT: &str = "No checks run here. Write any protocol, and press Run it here or Find a bug. The room judges it by `this.books`, \
        unless it names another question, like `const QUESTION = \"set\";`. The Reference has them all.";
    const PROTOCOL_TEXT: &str = "Every node runs this code, which is in Rhai: see the Reference. Change it, and press Run it here. \
        To delete a rule, delete the lines below its comment.";
    let thing_to_try = |text| html! { <li>{ text_with_code_spans(text) }</li> };
    html! {
        <>
            <div class="task-scroll" tabindex="0" role="group" aria-label="Task">
                if let Some(protocol) = protocol {
                    { task_heading_and_text("", protocol.title(), PROTOCOL_TEXT) }
                    if protocol.things_to_try().next().is_some() {
                        <h3>{ "Things to try" }</h3>
                        <ul class="things-to-try">{ for protocol.things_to_try().map(thing_to_try) }</ul>
                    }
                } else {
                    { task_heading_and_text("", FREE_TITLE, TEXT) }
                }
            </div>
            if let Some(mistake) = report.rows.first() {
                <div class="results"><ul class="checks">{ result_item(dispatch, mistake, true) }</ul></div>
            }
        </>
    }
}

/// A step with its results and buttons. If the exercise `has_puzzle`, an optional step follows its last.
pub(super) fn exercise_step_pane(
    dispatch: &Callback<Action>,
    view: &WritingView,
    report: &Report,
    has_puzzle: bool,
) -> Html {
    let click_handler_for = |action| send_on_first_click(dispatch, Action::Write(action));
    // Steps are numbered from 1, and `WriteAction::Step` takes an index.
    let (step_number, step_count) = view.at;
    let previous_index = step_number.checked_sub(2);
    let next_index = step_number;
    let (title, text) = &view.task;
    let first_hint_index = report.rows.iter().position(|row| row.hint.is_some());
    let rows = report.rows.iter().enumerate();
    let rows = rows.map(|(index, row)| result_item(dispatch, row, Some(index) == first_hint_index));
    let next_label_and_action = match (step_number < step_count, view.is_done) {
        (true, true) => Some(("Next step", WriteAction::Step(next_index))),
        (true, false) => Some(("Skip this step", WriteAction::Step(next_index))),
        (false, _) if has_puzzle => Some((
            "Optional step",
            WriteAction::Drafts(DraftsAction::Puzzle(true)),
        )),
        (false, true) if report.search.is_some() => {
            Some(("Last step", WriteAction::Bugs(BugAction::Search)))
        }
        (false, _) => None,
    };
    let all_step_count = step_count + usize::from(report.has_search_step);
    let is_last_step_done = view.is_done && step_number == step_count;
    html! {
        <>
            <div key={key_of(step_number)} class="task-scroll" tabindex="0" role="group" aria-label="Task">
                { task_heading_and_text(&format!("Step {step_number} of {all_step_count}"), title, text) }
            </div>
            <div class="results" tabindex="0" role="group" aria-label="Results">
                <div role="status">
                    if let Some(hint) = &view.hint { { paragraph("unseen", hint.clone()) } }
                    if is_last_step_done && report.search.is_some() {
                        { paragraph("finished", "All rooms pass. In the last step, a search tries to break it.") }
                    } else if is_last_step_done && report.has_judge {
                        { paragraph("finished", "All steps pass.") }
                    } else if is_last_step_done {
                        { paragraph("finished", "All steps pass. Now break it: press Run it here and split the room, \
                            or press Find a bug.") }
                    } else if view.is_done {
                        { paragraph("unseen", "This step passes.") }
                    }
                </div>
                <ul class="checks">{ for rows }</ul>
                { for report.chart.iter().map(cost_chart) }
                if !view.printed.is_empty() { <pre translate="no" class="printed">{ view.printed.join("\n") }</pre> }
            </div>
            <Toolbar class="writing-buttons" label="What to do next">
                if let Some(index) = previous_index {
                    <button type="button" class="quiet" onclick={click_handler_for(WriteAction::Step(index))}>
                        { "Back" }
                    </button>
                }
                <span/>
                if report.rooms > 0 && !view.is_done {
                    <button
                        type="button"
                        class={view.can_try.then_some("primary")}
                        data-place="next"
                        onclick={click_handler_for(WriteAction::Try)}
                    >
                        if view.is_trying { { "Trying…" } } else { { format!("Try {}", counted(report.rooms, "room")) } }
                    </button>
                }
                if let Some((label, action)) = next_label_and_action {
                    <button
                        type="button"
                        class={if view.is_done { "primary" } else { "quiet" }}
                        data-place="next"
                        onclick={click_handler_for(action)}
                    >
                        { label }
                    </button>
                }
            </Toolbar>
        </>
    }
}

/// The result of a check or a room. Only the first check that has a hint shows it at once, so that there is one thing to think about.
fn result_item(dispatch: &Callback<Action>, row: &Row, is_hint_open: bool) -> Html {
    let (class, spoken_result) = match row.passes {
        Some(true) => ("passes", "works: "),
        Some(false) => ("fails", "not yet: "),
        None => ("to-come", ""),
    };
    let title = html! {
        <>
            <span class="unseen">{ spoken_result }</span>
            { &row.title }
            if let Some(progress) = &row.progress { { " " }<small>{ progress }</small> }
        </>
    };
    let show_me_button = row.room.map(|room_index| {
        let onclick = send_on_click(dispatch, Action::Write(WriteAction::Show(room_index)));
        html! {
            <button type="button" class="inline" aria-label={format!("Show me: {}", row.title)} {onclick}>
                { "Show me" }
            </button>
        }
    });
    html! {
        <li {class}>
            if let Some(hint) = &row.hint {
                if is_hint_open || show_me_button.is_some() {
                    <strong>{ title }</strong>
                    <p>
                        { text_with_code_spans(hint) }
                        { " " }
                        { for show_me_button }
                        // The picture has other people until then.
                        if row.room.is_some() { { " the room of this test." } }
                    </p>
                    { for row.more.iter().map(|sentence| html! { <p>{ text_with_code_spans(sentence) }</p> }) }
                } else {
                    <details><summary>{ title }</summary><p>{ text_with_code_spans(hint) }</p></details>
                }
            } else {
                { title }
                { " " }
                { for show_me_button }
            }
        </li>
    }
}
