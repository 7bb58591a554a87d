//! The dialog in which a teacher ticks puzzles, names the homework, and gets its link.

use std::collections::BTreeSet;

use yew::prelude::*;

use crate::base::english::whole;
use crate::components::share::address_with;
use crate::components::widgets::copy::CopyButton;
use crate::components::widgets::dialogs::ModalDialog;
use crate::components::widgets::handlers::{state_setter, store_on_click, store_on_input};
use crate::components::widgets::help::manual_link;
use crate::page::action::Action;
use crate::page::place::is_local;
use crate::teaching::homework::Homework;
use crate::teaching::lesson::built_in::chapters;
use crate::teaching::lesson::rooms::{PuzzleRoom, ROOM_COUNT};

#[derive(PartialEq, Properties)]
pub(crate) struct SetHomeworkProps {
    pub dispatch: Callback<Action>,
    pub copy_result: Option<Result<(), ()>>,
}

/// The button and its dialog.
#[component]
pub(crate) fn SetHomework(props: &SetHomeworkProps) -> Html {
    let is_open = use_state_eq(|| false);
    let title = use_state_eq(String::new);
    let ticked = use_state_eq(BTreeSet::<usize>::new);

    let tick_box = |index: usize| {
        let room = PuzzleRoom::original(index);
        let toggled = &*ticked ^ &BTreeSet::from([index]);
        html! {
            <label>
                <input
                    type="checkbox"
                    checked={ticked.contains(&index)}
                    onchange={state_setter(&ticked).reform(move |_| toggled.clone())}
                />
                <span>
                    { room.puzzle().title() }
                    if room.has_rooms() { { " " }<small>{ format!("{ROOM_COUNT} rooms") }</small> }
                </span>
            </label>
        }
    };
    let chapters = chapters().map(|(title, indexes)| {
        html! { <fieldset><legend>{ title }</legend>{ for indexes.map(tick_box) }</fieldset> }
    });
    let homework = Homework::new(
        &title,
        ticked.iter().copied().map(PuzzleRoom::original).collect(),
    );

    html! {
        <>
            <button type="button" onclick={store_on_click(&is_open, true)}>{ "Set homework…" }</button>
            if *is_open {
                // Its only action is to close.
                <ModalDialog
                    dispatch={state_setter(&is_open).reform(|_| false)}
                    class="set-homework"
                    title="Set homework"
                >
                    <label class="homework-name">
                        { "Name of the homework" }
                        <input type="text" value={(*title).clone()} oninput={store_on_input(&title)} />
                    </label>
                    <div class="homework-chapters">{ for chapters }</div>
                    <p>
                        { format!("In a puzzle with {ROOM_COUNT} rooms, a student's name picks the room. ") }
                        { "The others are the same for all. " }
                        { manual_link("manual-teachers.html#homework", "How it works") }
                    </p>
                    <div class="homework-link">
                        { match &homework {
                            Ok(homework) => link(props, &address_with(&homework.options())),
                            Err(why) => html! { <p>{ whole(why) }</p> },
                        } }
                    </div>
                </ModalDialog>
            }
        </>
    }
}

fn link(props: &SetHomeworkProps, address: &str) -> Html {
    html! {
        <>
            <a href={address.to_owned()} target="_blank" translate="no">{ address }</a>
            <CopyButton
                dispatch={&props.dispatch}
                class="primary"
                label="Copy link"
                text={address.to_owned()}
                copy_result={props.copy_result}
            />
            <p>{ "Send this link to your students, and keep it: you mark their files there." }</p>
            if is_local(address) {
                <p class="code-warning">
                    { "This address works only on this computer. Set the homework on a page that students can reach." }
                </p>
            }
        </>
    }
}
