//! A step of the exercise: its text, the results of its checks and rooms, and the way to the next step.

use yew::prelude::*;

use super::cost_chart::cost_chart;
use crate::base::english::counted;
use crate::components::widgets::controls::{button, press, small};
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, BugAction, DraftsAction, WriteAction};
use crate::page::writing::WritingView;
use crate::page::writing::assignment::FREE_TITLE;
use crate::page::writing::report::{Report, Row};

/// Writes the words between backquotes as code, if these come in pairs.
pub(super) fn with_code(text: &str) -> Html {
    if text.matches('`').count() % 2 == 1 {
        return html! { { text } };
    }
    let parts = text.split('`').enumerate().map(|(at, part)| match at % 2 {
        0 => html! { { part } },
        _ => html! { <code>{ part }</code> },
    });
    html! { <>{ for parts }</> }
}

/// The heading and the text of a step.
pub(super) fn task_text(step: &str, title: &str, text: &str) -> Html {
    html! {
        <>
            <h2 aria-label={(!step.is_empty()).then(|| format!("{step}: {title}"))}>
                if !step.is_empty() { <small>{ step }</small> }
                { title }
            </h2>
            <p class="task-text">{ with_code(text) }</p>
        </>
    }
}

/// What stands in the place of a step if there is no exercise.
pub(super) fn free_writing(dispatch: &Callback<Action>, report: &Report) -> Html {
    const TEXT: &str = "No checks run here. Write any protocol, and press Run it here or Find a bug. The room judges it by `this.books`, \
        unless it names another question, like `const QUESTION = \"set\";`. The Reference has all four.";
    html! {
        <>
            <div class="task-scroll" tabindex="0" role="group" aria-label="Task">
                { task_text("", FREE_TITLE, TEXT) }
            </div>
            if let Some(mistake) = report.rows.first() {
                <div class="results"><ul class="checks">{ row(dispatch, mistake, true) }</ul></div>
            }
        </>
    }
}

/// The step. The built-in exercise `has_puzzle`: an optional step after the last.
pub(super) fn task(
    dispatch: &Callback<Action>,
    view: &WritingView,
    report: &Report,
    has_puzzle: bool,
) -> Html {
    let act = |action| press(dispatch, Action::Write(action));
    let (at, all) = view.at;
    let first_hint = report.rows.iter().position(|row| row.hint.is_some());
    let rows = report.rows.iter().enumerate();
    let rows = rows.map(|(index, result)| row(dispatch, result, Some(index) == first_hint));
    let next = match (at < all, view.is_done) {
        (true, true) => Some(("Next step", WriteAction::Step(at))),
        (true, false) => Some(("Skip this step", WriteAction::Step(at))),
        (false, _) if has_puzzle => Some((
            "Optional step",
            WriteAction::Drafts(DraftsAction::Puzzle(true)),
        )),
        (false, true) if report.search.is_some() => {
            Some(("Last step", WriteAction::Bugs(BugAction::Search)))
        }
        (false, _) => None,
    };
    let is_finished = view.is_done && at == all;
    html! {
        <>
            <div key={at} class="task-scroll" tabindex="0" role="group" aria-label="Task">
                { task_text(&format!("Step {at} of {all}"), &view.task.0, &view.task.1) }
            </div>
            <div key="results" class="results" tabindex="0" role="group" aria-label="Results">
                <ul class="checks">{ for rows }</ul>
                <div role="status">
                    if let Some(hint) = &view.hint { { small("unseen", hint.clone()) } }
                    if is_finished && report.search.is_some() {
                        { small("finished", "All rooms pass. In the last step, a search tries to break it.") }
                    } else if is_finished {
                        { small("finished", "All steps pass. Now break it: press Run it here and split the room, or press Find a bug.") }
                    } else if view.is_done {
                        { small("unseen", "This step passes.") }
                    }
                </div>
                { for report.chart.iter().map(cost_chart) }
                if !view.printed.is_empty() { <pre class="printed">{ view.printed.join("\n") }</pre> }
            </div>
            <Toolbar key="buttons" class="writing-buttons" label="What to do next">
                if at > 1 { { button(dispatch, "quiet", "Back", Action::Write(WriteAction::Step(at - 2))) } }
                <span />
                if report.rooms > 0 && !view.is_done {
                    <button
                        type="button"
                        class={view.can_try.then_some("primary")}
                        data-place="next"
                        onclick={act(WriteAction::Try)}
                    >
                        if view.is_trying { { "Trying…" } } else { { format!("Try {}", counted(report.rooms, "room")) } }
                    </button>
                }
                if let Some((label, action)) = next {
                    <button
                        type="button"
                        class={if view.is_done { "primary" } else { "quiet" }}
                        data-place="next"
                        onclick={act(action)}
                    >
                        { label }
                    </button>
                }
            </Toolbar>
        </>
    }
}

/// A check or a room. Of the checks only the first has its hint open, so that there is one thing to think about.
fn row(dispatch: &Callback<Action>, row: &Row, is_first: bool) -> Html {
    let (class, word) = match row.passes {
        Some(true) => ("passes", "works: "),
        Some(false) => ("fails", "not yet: "),
        None => ("to-come", ""),
    };
    let title = html! {
        <>
            <span class="unseen">{ word }</span>
            { &row.title }
            if let Some(progress) = &row.progress { { " " }<small>{ progress }</small> }
        </>
    };
    let show = row.room.map(|room| {
        let onclick = press(dispatch, Action::Write(WriteAction::Show(room)));
        html! {
            <button type="button" class="inline" aria-label={format!("Show me: {}", row.title)} {onclick}>
                { "Show me" }
            </button>
        }
    });
    html! {
        <li {class}>
            if let Some(hint) = &row.hint {
                if is_first || show.is_some() {
                    <strong>{ title }</strong>
                    <p>{ hint }{ " " }{ for show }</p>
                } else {
                    <details><summary>{ title }</summary><p>{ hint }</p></details>
                }
            } else {
                { title }
                { " " }
                { for show }
            }
        </li>
    }
}

/// Returns as much of a report as a view has, for a panel without a [`PanelContext`](super::PanelContext).
pub(super) fn plain_report(view: &WritingView) -> Report {
    let checks = view.checks.iter().map(|(title, passes)| Row {
        title: title.clone(),
        passes: *passes,
        hint: view.hint.clone().filter(|_| *passes == Some(false)),
        ..Row::default()
    });
    let rooms = view.rooms.iter().enumerate();
    let rooms = rooms.map(|(room, (title, tried))| Row {
        title: title.clone(),
        passes: (tried.rooms > 0 && !view.is_trying).then_some(tried.failed.is_none()),
        hint: tried.failed.clone().map(|(_, why)| why),
        room: tried.failed.as_ref().map(|_| room),
        progress: None,
    });
    Report {
        rows: checks.chain(rooms).collect(),
        rooms: view.rooms.len() as u64,
        ..Report::default()
    }
}
