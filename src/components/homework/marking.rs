//! The teacher's side of a homework: the buttons for files, and the table of marks.

use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::base::english::counted;
use crate::components::share::address_with;
use crate::components::widgets::controls::button;
use crate::components::widgets::lucide::{self, icon};
use crate::page::action::Action;
use crate::page::homework::action::HomeworkAction;
use crate::page::homework::marking::Marking;
use crate::teaching::homework::Homework;
use crate::teaching::homework::marks::{Mark, Marks};

/// The student's side, with the way to marking below it.
pub(crate) fn students_page(dispatch: &Callback<Action>, students_side: Html) -> Html {
    html! {
        <div class="homework">
            { students_side }
            <p class="homework-teacher">
                { "Are you the teacher? " }
                { button(dispatch, "inline", "Mark this homework", Action::Homework(HomeworkAction::Mark)) }
            </p>
        </div>
    }
}

/// The request for files, the progress of marking, and then the table.
pub(crate) fn marks_page(
    dispatch: &Callback<Action>,
    homework: &Homework,
    marking: Option<&Marking>,
    on_files: &Callback<Vec<File>>,
) -> Html {
    let status = match marking {
        None => {
            "For the teacher. Nothing is handed in here, and no file leaves this device.".to_owned()
        }
        Some(Marking { marks, found, done }) if done == found => format!(
            "{}{}. Every solution was played again in its student's room. The table is not stored.",
            counted(marks.rows().count() as u64, "student"),
            match marks.wrong_file_count() {
                0 => String::new(),
                count => format!(", and {} not marked", counted(count as u64, "file")),
            }
        ),
        Some(_) => "Playing the solutions again…".to_owned(),
    };

    html! {
        <>
            <div class="place-top">
                <div><h2>{ format!("Marks for {}", homework.title()) }</h2><p role="status">{ status }</p></div>
                <div class="learn-actions">
                    { button(dispatch, "quiet", "Back to the homework", Action::Homework(HomeworkAction::List)) }
                    { pickers(on_files) }
                    if let Some(download) = marking.and_then(Marking::download) {
                        { button(dispatch, "primary", "Download CSV", Action::Homework(download)) }
                    }
                </div>
            </div>
            { match marking {
                None => html! {
                    <p class="marks-drop">{ "Drop the students' files here: the zip from your course site, a folder, or single files." }</p>
                },
                Some(Marking { marks, found, done }) if done == found => html! { <>{ notes(marks) }{ table(marks) }</> },
                Some(Marking { found, done, .. }) => html! {
                    <label class="marks-progress">
                        <progress max={found.to_string()} value={done.to_string()} />
                        { format!("{done} of {found} files") }
                    </label>
                },
            } }
        </>
    }
}

/// The files that need a look, and those of the course site, folded.
fn notes(marks: &Marks) -> Html {
    let notes = marks.notes();
    html! {
        <>
            if !notes.is_empty() {
                <div class="marks-notes" role="region" aria-label="Files to look at" tabindex="0">
                    <ul>{ for notes.into_iter().map(|note| html! { <li>{ note }</li> }) }</ul>
                </div>
            }
            if let Some((sentence, names)) = marks.left_out() {
                <details class="marks-left-out">
                    <summary>{ sentence }</summary>
                    <ul translate="no">{ for names.into_iter().map(|name| html! { <li>{ name }</li> }) }</ul>
                </details>
            }
        </>
    }
}

fn pickers(on_files: &Callback<Vec<File>>) -> Html {
    html! { <><Picker {on_files} is_for_folder=false /><Picker {on_files} is_for_folder=true /></> }
}

#[derive(PartialEq, Properties)]
struct PickerProps {
    on_files: Callback<Vec<File>>,
    is_for_folder: bool,
}

/// A button that asks for files, or for a folder.
#[component]
fn Picker(props: &PickerProps) -> Html {
    let input = use_node_ref();
    let onclick = {
        let input = input.clone();
        move |_| {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                input.click();
            }
        }
    };
    let onchange = props.on_files.reform(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let files = input.files().map(|list| {
            (0..list.length())
                .filter_map(|index| list.get(index))
                .collect()
        });
        // Allows the same files to be chosen again.
        input.set_value("");
        files.unwrap_or_default()
    });

    html! {
        <>
            <button type="button" {onclick}>
                { if props.is_for_folder { "Add a folder…" } else { "Add files…" } }
            </button>
            <input ref={input} type="file" hidden=true multiple=true webkitdirectory={props.is_for_folder} {onchange} />
        </>
    }
}

fn table(marks: &Marks) -> Html {
    let headings = marks.homework.puzzles.iter().map(|room| {
        html! {
            <th scope="col">{ room.puzzle().title() }if !room.has_rooms() { <small>{ "the same for all" }</small> }</th>
        }
    });
    let rows = marks.rows().map(|row| {
        html! {
            <tr>
                <th scope="row" title={row.file.clone()}>
                    <span translate="no">{ &row.student.name }</span>
                    if row.file.is_empty() { <small>{ "in several files" }</small> }
                </th>
                <td><strong>{ format!("{} of {}", row.points(), row.marks.len()) }</strong></td>
                { for row.marks.iter().map(cell) }
            </tr>
        }
    });
    let counts = marks.solved_by().map(|count| html! { <td>{ count }</td> });

    html! {
        <div class="marks-table" role="region" aria-label="Marks" tabindex="0">
            <table>
                <thead>
                    <tr><th scope="col">{ "Student" }</th><th scope="col">{ "Points" }</th>{ for headings }</tr>
                </thead>
                <tbody>{ for rows }</tbody>
                <tfoot><tr><th scope="row" colspan="2">{ "Solved by" }</th>{ for counts }</tr></tfoot>
            </table>
        </div>
    }
}

/// A mark. Its link opens another tab, so that the table stays.
fn cell(mark: &Mark) -> Html {
    let (options, sign, title) = match mark {
        Mark::Missing => return html! { <td title="Not handed in">{ mark.words() }</td> },
        Mark::Won(options) => (options, lucide::CHECK, "Watch these moves"),
        Mark::Lost(options) => (options, lucide::X, "Watch these moves"),
        Mark::Misfit(options) => (
            options,
            lucide::X,
            "These moves cannot be made in this student's room. Open the room",
        ),
    };

    html! {
        <td>
            <a class={(!mark.is_won()).then_some("failed")} href={address_with(options)} target="_blank" {title}>
                { icon(sign) }
                { mark.words() }
            </a>
        </td>
    }
}
